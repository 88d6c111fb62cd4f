/* Finds the header row and the meaning of its columns, from common headings or from --column. */
#include "import_list.h"

#include <stdio.h>
#include <string.h>

#include "import_row_texts.def"

enum { LOOKED_AT = 30 }; /* the header is within this many rows */

const char *import_column_meaning(enum import_column column)
{
    static const char *const meanings[] = {
#define IMPORT_X(symbol, meaning) meaning,
        IMPORT_COLUMNS(IMPORT_X)
#undef IMPORT_X
    };
    return meanings[column];
}

#define BIT(column) (1u << IMPORT_##column)
static const struct {
    unsigned needed, optional; /* besides the columns that name the person */
} kinds[IMPORT_KIND_COUNT] = {
    [IMPORT_ENDORSEMENTS] = {BIT(CATEGORY) | BIT(ENDORSED), BIT(AGE_LINE) | BIT(UNTIL)},
    [IMPORT_MEMBERSHIPS] = {BIT(UNTIL), 0},
    [IMPORT_PAYMENTS] = {BIT(DATE) | BIT(AMOUNT), 0},
    [IMPORT_HOURS] = {BIT(DATE) | BIT(AMOUNT) | BIT(TOPIC), BIT(UNTIL) | BIT(PROVIDER)},
};

bool import_column_is_of(enum import_column column, enum import_kind kind)
{
    return column <= IMPORT_ID || ((kinds[kind].needed | kinds[kind].optional) >> column & 1);
}

enum import_column import_column_missing(const struct import_list *list, enum import_kind kind)
{
    int column = 0;
    if (list->columns[IMPORT_NAME] < 0 && list->columns[IMPORT_LAST] < 0)
        return IMPORT_NAME;
    while (column < IMPORT_COLUMN_COUNT &&
           (list->columns[column] >= 0 || !(kinds[kind].needed >> column & 1)))
        column++;
    return (enum import_column)column;
}

/* Headings are compared without spaces, punctuation and capitals.  "=" must match the whole heading, the
 * others any part of it.  The first match wins. */
static const struct {
    const char *words;
    enum import_column column;
} headers[] = {
    {"=id", IMPORT_ID},
    {"memberid", IMPORT_ID},
    {"personid", IMPORT_ID},
    {"membernumber", IMPORT_ID},
    {"memberno", IMPORT_ID},
    {"portalid", IMPORT_ID},
    {"supervisor", IMPORT_PROVIDER},
    {"provider", IMPORT_PROVIDER},
    {"mail", IMPORT_EMAIL},
    {"firstname", IMPORT_FIRST},
    {"givenname", IMPORT_FIRST},
    {"=first", IMPORT_FIRST},
    {"lastname", IMPORT_LAST},
    {"surname", IMPORT_LAST},
    {"familyname", IMPORT_LAST},
    {"=last", IMPORT_LAST},
    {"renewaldate", IMPORT_UNTIL},
    {"renewaldue", IMPORT_UNTIL},
    {"nextrenewal", IMPORT_UNTIL},
    {"until", IMPORT_UNTIL},
    {"thru", IMPORT_UNTIL},
    {"through", IMPORT_UNTIL},
    {"expir", IMPORT_UNTIL},
    {"=due", IMPORT_UNTIL},
    {"duedate", IMPORT_UNTIL},
    {"enddate", IMPORT_UNTIL},
    {"ageline", IMPORT_AGE_LINE},
    {"agegroup", IMPORT_AGE_LINE},
    {"=line", IMPORT_AGE_LINE},
    {"=ages", IMPORT_AGE_LINE},
    {"endorsedon", IMPORT_ENDORSED},
    {"endorsementdate", IMPORT_ENDORSED},
    {"dateendorsed", IMPORT_ENDORSED},
    {"dateofendorsement", IMPORT_ENDORSED},
    {"dateearned", IMPORT_ENDORSED},
    {"dateawarded", IMPORT_ENDORSED},
    {"origdate", IMPORT_ENDORSED},
    {"originaldate", IMPORT_ENDORSED},
    {"startdate", IMPORT_ENDORSED},
    {"issue", IMPORT_ENDORSED},
    {"=endorsed", IMPORT_ENDORSED},
    {"endorsedsince", IMPORT_ENDORSED},
    {"=since", IMPORT_ENDORSED},
    {"=earned", IMPORT_ENDORSED},
    {"=endorsement", IMPORT_CATEGORY},
    {"endorsementtype", IMPORT_CATEGORY},
    {"endorsementlevel", IMPORT_CATEGORY},
    {"endorsementcategory", IMPORT_CATEGORY},
    {"category", IMPORT_CATEGORY},
    {"level", IMPORT_CATEGORY},
    {"=lvl", IMPORT_CATEGORY},
    {"=credential", IMPORT_CATEGORY},
    {"=type", IMPORT_CATEGORY},
    {"=name", IMPORT_NAME},
    {"fullname", IMPORT_NAME},
    {"nameof", IMPORT_NAME},
    {"displayname", IMPORT_NAME},
    {"endorseename", IMPORT_NAME},
    {"=endorsee", IMPORT_NAME},
    {"=person", IMPORT_NAME},
    {"=member", IMPORT_NAME},
    {"date", IMPORT_DATE},
    {"paidon", IMPORT_DATE},
    {"=from", IMPORT_DATE},
    {"kind", IMPORT_TOPIC},
    {"topic", IMPORT_TOPIC},
    {"type", IMPORT_TOPIC},
    {"amount", IMPORT_AMOUNT},
    {"hours", IMPORT_AMOUNT},
    {"=fee", IMPORT_AMOUNT},
    {"=paid", IMPORT_AMOUNT},
};

static int by_words(const char *header, enum import_kind kind)
{
    char plain[120];
    import_plain(header, plain, sizeof plain);
    for (size_t i = 0; *plain && i < sizeof headers / sizeof *headers; i++) {
        const char *words = headers[i].words;
        if (!import_column_is_of(headers[i].column, kind))
            continue;
        if (*words == '=' ? strcmp(words + 1, plain) == 0 : strstr(plain, words) != NULL)
            return (int)headers[i].column;
    }
    return -1;
}

static int by_answer(const char *header, const struct import_answers *answers)
{
    const char *meaning = import_answer(answers->columns, header);
    for (int i = 0; meaning && i < IMPORT_COLUMN_COUNT; i++)
        if (strcmp(import_column_meaning((enum import_column)i), meaning) == 0)
            return i;
    return -1;
}

/* Returns how many columns the row names.  The first column with a meaning wins, unless --column names
 * another. */
static unsigned name_columns(const struct wf_table *table, size_t row,
                             const struct import_answers *answers,
                             int32_t columns[static IMPORT_COLUMN_COUNT])
{
    bool answered[IMPORT_COLUMN_COUNT] = {false};
    unsigned found = 0;
    for (int i = 0; i < IMPORT_COLUMN_COUNT; i++)
        columns[i] = -1;
    for (size_t place = 0; place < wf_table_cells(table, row); place++) {
        const char *header = wf_table_cell(table, row, place);
        int answer = by_answer(header, answers);
        int column = answer >= 0 ? answer : by_words(header, answers->kind);
        if (column < 0 || answered[column] || (columns[column] >= 0 && answer < 0))
            continue;
        found += columns[column] < 0;
        columns[column] = (int32_t)place;
        answered[column] = answer >= 0;
    }
    return found;
}

static int check_answers(const struct import_answers *answers, struct wf_error *error)
{
    for (guint i = 0; answers->columns && i < answers->columns->len; i++) {
        const char *answer = answers->columns->pdata[i], *equals = strrchr(answer, '=');
        bool known = false;
        for (int c = 0; equals && c < IMPORT_COLUMN_COUNT; c++)
            known =
                known || (import_column_is_of((enum import_column)c, answers->kind) &&
                          strcmp(import_column_meaning((enum import_column)c), equals + 1) == 0);
        if (!known)
            return wf_fail(error, WF_CONFIG, "%s", TEXT_BAD_MEANING);
    }
    return 0;
}

int import_columns_find(const struct wf_table *table, const struct import_answers *answers,
                        struct import_list *list, struct wf_error *error)
{
    unsigned best = 0;
    memset(list->columns, -1, sizeof list->columns);
    if (check_answers(answers, error))
        return -1;
    for (size_t row = 0; row < wf_table_rows(table) && row < LOOKED_AT; row++) {
        int32_t columns[IMPORT_COLUMN_COUNT];
        unsigned found = name_columns(table, row, answers, columns);
        if (found <= best)
            continue;
        best = found;
        list->header = row;
        memcpy(list->columns, columns, sizeof columns);
    }
    if (answers->places)
        memcpy(list->columns, answers->places, sizeof list->columns);
    enum import_column missing = import_column_missing(list, answers->kind);
    if (missing == IMPORT_COLUMN_COUNT)
        return 0;
    const char *meaning = import_column_meaning(missing);
    return wf_fail(error, WF_INVALID, "%s",
                   import_say(list, TEXT_NO_COLUMN,
                              {"column", missing == IMPORT_ENDORSED ? TEXT_ENDORSED_DATE : meaning},
                              {"meaning", meaning}));
}
