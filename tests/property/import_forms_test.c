/* links: wf_import */
/* Random lists of every kind, in the forms that people and programs give them.  Each row is made from facts.  A row
 * that is ready must have exactly those facts, one that does not count is never ready, and one in a form that we
 * promise to read needs no question.  A row with a note, or with a mark, a date, or an address under an invented heading,
 * is ready only after an answer or under a stated assumption.  ENDORSE_SEED gives other lists. */
#include "check_main.h"
#include "import_entries_on_record.h"

#include <stdlib.h>
#include <string.h>

enum { LISTS = 400 / WF_FEWER, ROWS = 10, COLUMNS_MAX = 20, TODAY = 20805 /* 2026-12-18 */ };

static GRand *dice;
static GStringChunk *texts;
static struct wf_policy_book *book;

static int roll(int sides)
{
    return g_rand_int_range(dice, 0, sides);
}

#define PICK(...)                                                                                  \
    ((const char *const[]){                                                                        \
        __VA_ARGS__})[roll(sizeof(const char *const[]){__VA_ARGS__} / sizeof(char *))]

static const char *keep(char *text)
{
    const char *kept = g_string_chunk_insert(texts, text);
    g_free(text);
    return kept;
}
#define SAY(...) keep(g_strdup_printf(__VA_ARGS__))

/* What a row means, and how it is written. */
struct line {
    unsigned number;
    const char *name, *email;
    struct {
        int32_t category, age_line;
    } held[2];
    size_t count; /* of rows that it becomes */
    wf_date on, until;
    int32_t hundredths;
    enum import_standing standing;
    enum import_purpose purpose;
    enum import_topic topic;
    bool is_void, is_unclear, has_note;
    const char *cells[COLUMNS_MAX];
    size_t width;
};

/* The choices that hold for a whole list. */
struct style {
    enum import_kind kind;
    int names, days;
    bool has_status, has_zone;
    struct line headings;
};

static void put(struct line *line, const char *cell)
{
    line->cells[line->width++] = cell;
}

/* ---- cells ---- */

static const char *day_cell(const struct style *style, struct line *line, wf_date day)
{
    static const char *const months[] = {"Jan",  "February", "Mar",  "April",   "May", "Jun",
                                         "July", "Aug",      "Sept", "October", "Nov", "Dec"};
    struct wf_civil date = wf_date_to_civil(day);
    int year = (int)date.year, month = (int)date.month, number = (int)date.day;
    line->is_unclear |= style->days < 2 && number <= 12;
    switch (style->days) {
    case 0:
        return SAY("%d/%d/%02d", month, number, year % 100);
    case 1:
        return SAY("%02d/%02d/%d", number, month, year);
    case 2:
        return SAY("%s %d, %d", months[month - 1], number, year);
    case 3:
        return SAY("%d-%s-%d", number, months[month - 1], year);
    default:
        return SAY("%d-%02d-%02d", year, month, number);
    }
}

/* No list of words could tell which of these matter. */
static const char *any_note(struct line *line)
{
    line->has_note = true;
    return SAY("%s %s", PICK("prefers", "went to", "bank sent back", "keep off", "ask"),
               PICK("mornings", "Ohio", "no. 1204", "the website", "Robin"));
}

static const char *noted(struct line *line, const char *cell)
{
    return roll(25) ? cell : SAY("%s (%s)", cell, any_note(line));
}

static void put_person(const struct style *style, struct line *line, int place)
{
    const char *first = PICK("Avery", "Mary Ann", "José", "Ed", "JoAnn", "MJ");
    const char *last = SAY("%s%c", PICK("Sample", "O'Mock", "Exemplar-Prob", "Ñand"), 'a' + place);
    const char *letters = PICK("", "", ", MSW", ", Ph.D., IMH-E®", ", MA, LPC-S", ", Jr.");
    line->name = SAY("%s %s%s", first, last, letters);
    line->email = SAY("p%d@home.example", place);
    if (style->names == 2)
        put(line, first);
    put(line, noted(line, style->names == 0   ? line->name
                          : style->names == 1 ? SAY("%s, %s%s", last, first, letters)
                                              : SAY("%s%s", last, letters)));
    put(line, roll(5) ? line->email : SAY("%s <%s>", first, line->email));
}

static const char *endorsement_cell(struct line *line, size_t place)
{
    static const struct {
        int32_t category, age_line;
        const char *forms[4];
    } all[] = {
        {1, 1, {"IFA", "Infant Family Associate", "Level I (IMH-E)", "Infant Family Worker"}},
        {2,
         1,
         {"IFS", "Infant Family Specialist (IFS)", "Level II - Infant Family Specialist",
          "IMH-E® Family Specialist"}},
        {2, 2, {"ECFS", "Early Childhood Family Specialist", "ecfs", "ECFS (ECMH-E®)"}},
        {5, 1, {"IMHS", "Infant Mental Health Specialist", "Category 3: IMHS", "IMHS, IMH-E"}},
        {6,
         1,
         {"IMHM-C", "Infant Mental Health Mentor - Clinical",
          "Infant Mental Health Mentor, Clinical", "Level IV-C (IMH-E)"}},
        {8,
         2,
         {"ECMHM-R/F", "Early Childhood Mental Health Mentor-Research/Faculty", "ECMHM-RF",
          "ECMHM (Research)"}}};
    int chosen = roll(3) + (place || (line->count == 1 && roll(2)) ? 3 : 0);
    line->held[place].category = all[chosen].category;
    line->held[place].age_line = all[chosen].age_line;
    return all[chosen].forms[roll(4)];
}

/* ---- rows ---- */

static void put_endorsed(const struct style *style, struct line *line)
{
    static const char *const standings[] = {"Active", "Lapsed", "INACTIVE", "Emeritus"};
    line->count = roll(4) ? 1 : 2;
    const char *cell = endorsement_cell(line, 0),
               *status = PICK("Active", "Current", "In good standing");
    if (line->count == 2)
        cell =
            SAY("%s%s%s", cell, PICK(", ", "; ", " and ", " & ", "\n"), endorsement_cell(line, 1));
    if (roll(4) == 0) {
        line->standing = (enum import_standing)(1 + roll(3));
        line->is_unclear |= !style->has_status && line->count == 2;
        status = standings[line->standing];
        cell = style->has_status ? cell : SAY("%s (%s)", cell, status);
    } else if (roll(6) == 0) {
        line->is_void = true;
        status = PICK("Deceased", "Sanctioned", "pending", "Moved to Ohio", "working on it");
        cell = style->has_status ? cell : SAY("%s - %s", cell, status);
    }
    line->on = TODAY - 400 - roll(4000);
    line->until = TODAY + roll(400);
    if (line->standing == IMPORT_LAPSED) /* with a later date it is a question */
        line->until -= 400;
    put(line, cell);
    put(line, day_cell(style, line, line->on));
    put(line, day_cell(style, line, line->until));
    if (style->has_status)
        put(line, status);
}

static void put_membership(const struct style *style, struct line *line)
{
    line->until = TODAY + roll(400);
    line->is_void = style->has_status && roll(4) == 0;
    put(line, day_cell(style, line, line->until));
    if (style->has_status)
        put(line, line->is_void ? PICK("Lapsed", "Pending - New", "Suspended")
                                : PICK("Active", "Graced"));
}

/* 3:30 in UTC is the evening before in Massachusetts, in summer and in winter. */
static void put_payment(const struct style *style, struct line *line)
{
    static const char *const purposes[] = {"",
                                           "2026 Endorsement Renewal",
                                           "Late fee",
                                           "Reinstatement",
                                           "Application fee",
                                           "Registration fee",
                                           "Processing fee"};
    int flaw = roll(14);
    line->on = line->until = TODAY - 2 - roll(300);
    line->hundredths = 100 * (10 + roll(90)) + 50 * roll(2);
    line->purpose = (enum import_purpose)roll(7);
    line->is_void = flaw < 4 || (flaw == 4 && style->has_status);
    put(line, style->has_zone ? SAY("%s %s", day_cell(style, line, line->on + 1),
                                    PICK("03:30:00", "3:30 AM", "11:30 +08:00"))
                              : day_cell(style, line, line->on));
    line->is_unclear |= style->has_zone && style->days < 2;
    put(line, noted(line, SAY("%s%s%d.%02d", flaw == 0 ? "-" : "", PICK("", "$", "USD "),
                              line->hundredths / 100, line->hundredths % 100)));
    put(line, flaw == 1 ? PICK("5.00", "yes", "100") : PICK("", "0.00"));
    put(line, flaw == 2 ? PICK("MXN", "eur", "€") : PICK("USD", "usd"));
    put(line, flaw == 3 ? PICK("Conference ticket", "Membership renewal", "Thanks!",
                               "Renewal for Kim Other")
                        : purposes[line->purpose]);
    if (style->has_status)
        put(line, flaw == 4 ? PICK("Failed", "Denied", "Pending", "Held", "No")
                            : PICK("Paid", "Completed", "Yes"));
}

static void put_hours(const struct style *style, struct line *line)
{
    int minutes = 15 * (1 + roll(24)), flaw = roll(8);
    line->on = line->until = TODAY - roll(300);
    line->hundredths = minutes * 100 / 60;
    line->topic = roll(2) ? IMPORT_TRAINING : IMPORT_SUPERVISION;
    line->is_void = flaw == 0 || (flaw == 1 && style->has_status);
    put(line, day_cell(style, line, line->on));
    put(line,
        PICK(SAY("%d:%02d", minutes / 60, minutes % 60), SAY("%d min", minutes),
             SAY("%d.%02d hrs", line->hundredths / 100, line->hundredths % 100),
             minutes % 60 ? SAY("%dh %dm", minutes / 60, minutes % 60) : SAY("%d", minutes / 60)));
    put(line, flaw == 0 ? PICK("Clinical supervision", "Supervision", "Providing RSC")
              : line->topic == IMPORT_TRAINING ? PICK("Training", "Workshop")
                                               : PICK("RSC", "Reflective Supervision"));
    if (style->has_status)
        put(line,
            flaw == 1 ? PICK("No show", "Registered", "Cancelled") : PICK("Attended", "Completed"));
}

/* Under a heading that no table knows, words may say what a row is for, and an amount that it is not paid. */
static const char *strange_cell(const struct style *style, struct line *line)
{
    if (style->kind < IMPORT_PAYMENTS || roll(8))
        return PICK("", "", "A-1204");
    line->has_note = true;
    return style->kind == IMPORT_HOURS
               ? PICK("Registered", "No", "Signed up only")
               : PICK("Annual dues", "T-shirt", "Family", "25.00", "Not yet");
}

/* No table can know this heading. */
static const char *invented_heading(void)
{
    return SAY("%s%s%s%s", PICK("Zor", "Quil", "Bex", "Date vam", "New fli"),
               PICK("ba", "nu", "ki"), PICK("x", "med", "th"),
               PICK("", "?", " on", " date", " email"));
}

/* Under such a heading, a mark may say that the row does not count, and a date or an address may be the right one. */
static const char *doubtful_cell(const struct style *style, struct line *line)
{
    if (roll(6))
        return "";
    line->has_note = true;
    if (roll(2))
        return PICK("2009-01-05", "Jan 8, 2009", "1/28/2009", "new@home.example");
    return style->kind == IMPORT_HOURS ? PICK("No", "X", "40%")
                                       : PICK("No", "N", "FALSE", "Yes", "X", "✓");
}

/* Someone else's columns, and a note that may take the row back. */
static void put_others(struct line *line)
{
    bool is_flagged = roll(12) == 0;
    line->is_void |= is_flagged;
    put(line, "boss@clinic.example");
    put(line, "1984-03-22");
    put(line, "Bright Start Clinic");
    put(line, is_flagged ? PICK("Duplicate of above", "canceled by phone")
              : roll(3)  ? ""
                         : any_note(line));
}

static void put_headings(struct style *style)
{
    struct line *line = &style->headings;
    if (style->names == 2)
        put(line, PICK("First Name", "[Name | First]", "Given name"));
    put(line, style->names == 2 ? PICK("Last Name", "Surname")
                                : PICK("Name", "FULL NAME", "Member Name", "Participant"));
    put(line, PICK("Email", "E-mail Address", "Work email", "[Email | Primary]"));
    if (style->kind == IMPORT_ENDORSEMENTS) {
        put(line, PICK("Endorsement", "Category", "Endorsement Level(s)"));
        put(line, PICK("Endorsed on", "Date Earned", "Original Endorsement Date"));
        put(line, PICK("Renewed through", "Expires", "Valid until"));
    } else if (style->kind == IMPORT_MEMBERSHIPS) {
        put(line, PICK("Member through", "Renewal due", "[Expiration Date]"));
    } else if (style->kind == IMPORT_PAYMENTS) {
        put(line, style->has_zone ? "Created date (UTC)" : PICK("Date", "Paid on"));
        put(line, PICK("Amount", "Gross", "Amount paid"));
        put(line, PICK("Amount Refunded", "Refund"));
        put(line, "Currency");
        put(line, PICK("Item Title", "Description", "For"));
    } else {
        put(line, PICK("Date", "Date of training"));
        put(line, PICK("Hours", "Duration", "Total hours"));
        put(line, PICK("Kind", "Type"));
    }
    if (style->has_status)
        put(line, "Status");
    put(line, invented_heading());
    put(line, PICK("Bucket", "Plan name", "Ledger line", "Stage"));
    put(line, PICK("Supervisor's Email Address", "To Email Address", "Employer email"));
    put(line, PICK("Date of birth", "License expiration date", "Hire date"));
    put(line, PICK("Name of Employer", "Agency name", "License type"));
    put(line, PICK("Notes", "Comments"));
}

/* ---- a list ---- */

static void write_line(GString *file, const struct line *line, const size_t *order, char separator)
{
    for (size_t i = 0; i < line->width; i++)
        g_string_append_printf(file, "\"%s\"%c", line->cells[order[i]],
                               i + 1 < line->width ? separator : '\n');
}

static GString *make_list(struct style *style, struct line lines[static ROWS])
{
    static void (*const puts_of[])(const struct style *, struct line *) = {
        put_endorsed, put_membership, put_payment, put_hours};
    GString *file = g_string_new(NULL);
    size_t order[COLUMNS_MAX] = {0};
    char separator = *PICK(",", ";", "\t");
    unsigned number = 1;
    int section = roll(3) ? ROWS : roll(ROWS);
    put_headings(style);
    for (size_t i = 0; i < style->headings.width; i++) {
        size_t other = (size_t)roll((int)i + 1);
        order[i] = order[other];
        order[other] = i;
    }
    for (; roll(3) == 0; number++)
        (void)g_string_append(file, PICK("Our list\n", "\n"));
    write_line(file, &style->headings, order, separator);
    for (int i = 0; i < ROWS; i++) {
        if (i == section) {
            (void)g_string_append(file,
                                  PICK("DECEASED\n", "Do not import\n", "Ask Robin about these\n"));
            number++;
        }
        lines[i] = (struct line){.number = ++number, .count = 1};
        put_person(style, &lines[i], i);
        puts_of[style->kind](style, &lines[i]);
        put(&lines[i], doubtful_cell(style, &lines[i]));
        put(&lines[i], strange_cell(style, &lines[i]));
        put_others(&lines[i]);
        lines[i].is_void |= i >= section;
        write_line(file, &lines[i], order, separator);
    }
    return file;
}

static bool is_right(const struct import_row *row, const struct line *line, enum import_kind kind,
                     size_t place)
{
    return !line->is_void && place < line->count && strcmp(row->name, line->name) == 0 &&
           strcmp(row->email, line->email) == 0 && row->category == line->held[place].category &&
           row->age_line == line->held[place].age_line &&
           (kind == IMPORT_ENDORSEMENTS ? row->endorsed : row->on) == line->on &&
           row->until == line->until && row->hundredths == line->hundredths &&
           row->standing == line->standing && row->purpose == line->purpose &&
           row->topic == line->topic;
}

/* Says of the first note in each column that none there matters, and the same of a second date or address. */
static void answer_notes(const struct import_list *list, GPtrArray *readings)
{
    g_autoptr(GHashTable) columns = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < list->questions->len; i++) {
        const struct import_question *one =
            &g_array_index(list->questions, struct import_question, i);
        if (g_strcmp0(one->about, "all notes") == 0)
            g_ptr_array_add(readings, g_strdup("all notes=import"));
        else if (strcmp(one->code, "note-unclear") == 0 &&
                 g_hash_table_add(columns, g_strndup(one->about, strcspn(one->about, ":"))))
            g_ptr_array_add(readings, g_strconcat(one->about, "=import-all", NULL));
        if (strcmp(one->code, "column-unclear") == 0)
            g_ptr_array_add(readings, g_strconcat(one->about, "=import", NULL));
    }
}

static bool is_assumed(const struct import_list *list, unsigned row)
{
    for (guint i = 0; i < list->remarks->len; i++) {
        const struct import_remark *remark = list->remarks->pdata[i];
        for (guint k = 0; remark->quotes->len && k < remark->rows->len; k++) {
            if (g_array_index(remark->rows, unsigned, k) == row)
                return true;
        }
    }
    return false;
}

/* Returns how many rows are ready, and adds the answers about notes if there are none yet. */
static unsigned check_list(const struct style *style, const struct line *lines, const GString *file,
                           GPtrArray *readings)
{
    bool is_answered = readings->len > 0;
    struct import_answers answers = {.kind = style->kind,
                                     .today = TODAY,
                                     .book = book,
                                     .readings = readings,
                                     .policy = wf_policy_association(book, "MassAIMH")};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    unsigned ready = 0;
    guint at = 0;
    if (wf_table_read(wf_bytes_of(file->str), NULL, &table, &error) ||
        import_list_read(table, &answers, &list, &error))
        ck_abort_msg("%s\n%s", error.text, file->str);
    for (const struct line *line = lines; line < lines + ROWS; line++) {
        size_t place = 0, taken = 0;
        for (; at < list.rows->len && import_row_at(&list, at)->number == line->number;
             at++, place++) {
            const struct import_row *row = import_row_at(&list, at);
            bool is_ready = !row->questions && !row->is_left_out;
            taken += is_ready;
            bool waits = line->has_note && !is_answered;
            /* No answer for a whole column covers a note that may be about being listed. */
            bool may_wait = waits || (row->listing_question && line->has_note);
            if (is_ready ? (waits && !is_assumed(&list, row->number)) ||
                               !is_right(row, line, style->kind, place)
                         : !line->is_void && (row->is_left_out || !(line->is_unclear || may_wait)))
                ck_abort_msg("row %u, %s, is %s %s\n%s", line->number, row->name,
                             is_ready ? "wrong" : "not ready", row->why, file->str);
        }
        if (place == 0 || (taken > 0 && place != line->count))
            ck_abort_msg("row %u lost something\n%s", line->number, file->str);
        ready += taken > 0;
    }
    g_autoptr(GString) remarks = g_string_new(NULL);
    for (guint i = 0; i < list.remarks->len; i++)
        (void)g_string_append(remarks, import_format_remark(&list, list.remarks->pdata[i]));
    for (size_t i = style->headings.width - 4; i < style->headings.width; i++)
        ck_assert_msg(strstr(remarks->str, style->headings.cells[i]), "%s is not named",
                      style->headings.cells[i]);
    if (!is_answered)
        answer_notes(&list, readings);
    import_list_free(&list);
    wf_table_free(&table);
    return ready;
}

START_TEST(each_row_is_right_or_asked_about)
{
    const char *seed = getenv("ENDORSE_SEED");
    struct wf_error error = {0};
    unsigned ready = 0;
    book = g_new0(struct wf_policy_book, 1);
    ck_assert_msg(!wf_policy_read(WF_SOURCE_DIR "/deploy/policy", book, &error), "%s", error.text);
    dice = g_rand_new_with_seed(seed ? (guint32)strtoul(seed, NULL, 10) : 1);
    texts = g_string_chunk_new(4096);
    for (int i = 0; i < LISTS; i++) {
        struct style style = {.kind = (enum import_kind)(i % IMPORT_KIND_COUNT)};
        struct line lines[ROWS];
        style.names = roll(3);
        style.days = roll(6);
        style.has_status = roll(2);
        style.has_zone = roll(2);
        g_autoptr(GString) file = make_list(&style, lines);
        g_autoptr(GPtrArray) readings = g_ptr_array_new_with_free_func(g_free);
        unsigned unasked = check_list(&style, lines, file, readings);
        ready += readings->len ? check_list(&style, lines, file, readings) : unasked;
        g_string_chunk_clear(texts);
    }
    ck_assert_uint_gt(ready, LISTS * ROWS / 2);
    g_string_chunk_free(texts);
    g_rand_free(dice);
    g_free(book);
}
END_TEST

/* ---- money that must not come in unasked ---- */

/* Stands for the owners.  Avery Sample and Kim are endorsed, and each owes `owed`. */
struct ledger {
    json_t *lent, *payments; /* [{person, id, on, amount}] */
    int32_t owed;
};

static json_t *answer_of(const struct ledger *ledger, const char *view, const json_t *row)
{
    const char *name = wf_text_in(row, "name");
    if (strcmp(view, "match") == 0)
        return json_pack("{s:s s:{s:{s:s}}}", "id", "new", "matches",
                         strchr(name, ' ') ? "p1" : "p2", "name", name);
    json_t *answer =
        json_pack("{s:b s:[] s:[] s:i}", "isTaken", true, "alike", "payers", "owed", ledger->owed);
    for (size_t i = 0; i < json_array_size(ledger->payments); i++) {
        json_t *one = json_array_get(ledger->payments, i);
        if (strcmp(view, "payments") == 0 &&
            strcmp(wf_text_in(one, "person"), wf_text_in(row, "person")) == 0 &&
            wf_number_in(one, "on") >= wf_number_in(row, "on") &&
            wf_number_in(one, "on") <= wf_number_in(row, "until"))
            (void)json_array_append(json_object_get(answer, "alike"), one);
        if (strcmp(wf_text_in(one, "id"), wf_text_in(row, "id")) == 0)
            (void)json_array_append(json_object_get(answer, "payers"), one);
    }
    return answer;
}

static json_t *ask_ledger(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    const struct ledger *ledger = context;
    json_auto_t *asked = arguments;
    const json_t *rows = json_object_get(asked, "rows");
    json_t *answer = json_pack("{s:[]}", "rows");
    (void)owner;
    for (size_t i = 0; i < json_array_size(rows); i++)
        (void)json_array_append_new(json_object_get(answer, "rows"),
                                    answer_of(ledger, view, json_array_get(rows, i)));
    (void)json_array_append_new(ledger->lent, answer);
    return answer;
}

/* Enters the rows that are ready, and returns their sum. */
static int32_t import_money(struct ledger *ledger, const char *file, const char *answer)
{
    g_autoptr(GPtrArray) readings = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(readings, g_strdup(answer));
    struct import_answers answers = {.kind = IMPORT_PAYMENTS, .today = TODAY, .readings = readings};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    int32_t sum = 0;
    if (wf_table_read(wf_bytes_of(file), NULL, &table, &error) ||
        import_list_read(table, &answers, &list, &error))
        ck_abort_msg("%s\n%s", error.text, file);
    const struct import_source source = {ask_ledger, ledger, NULL, "USD", .table = table};
    ck_assert(import_judge_people(&source, &answers, &list));
    for (guint i = 0; i < list.rows->len; i++)
        import_row_at(&list, i)->is_endorsed = true;
    ck_assert(import_judge_entries(&source, &answers, &list));
    g_autoptr(GPtrArray) ready = import_ready_rows(&list);
    for (guint i = 0; i < ready->len; i++) {
        const struct import_row *row = ready->pdata[i];
        sum += row->hundredths;
        (void)json_array_append_new(ledger->payments,
                                    json_pack("{s:s s:s s:i s:i}", "person", row->id, "id",
                                              row->whose.entry, "on", row->on, "amount",
                                              row->hundredths));
    }
    import_list_free(&list);
    wf_table_free(&table);
    return sum;
}

struct money {
    const char *name, *reference;
    wf_date on;
    int32_t dollars;
};

/* `rest` has the status, the type, and the memo. */
static const char *money_line(struct money money, const char *rest)
{
    char on[WF_DATE_TEXT];
    wf_date_format(money.on, on);
    return SAY("%s,%s,%s,%d,%s\n", money.name, money.reference, on, (int)money.dollars, rest);
}

static void expect(struct ledger *ledger, const char *rows, const char *answer, int32_t dollars)
{
    const char *file = SAY("Name,%s,Date,Amount,Status,Type,Memo\n%s",
                           PICK("Check #", "Transaction ID", "Reference"), rows);
    int32_t sum = import_money(ledger, file, answer);
    ck_assert_msg(sum == 100 * dollars, "%d cents are ready, and not $%d\n%s", sum, dollars, file);
}

static void check_return(struct ledger *ledger, struct money paid)
{
    struct money back = paid, other = {"Kim", "77", paid.on, paid.dollars + 1};
    bool has_section = roll(5) == 0;
    back.on += roll(20);
    back.reference = PICK(paid.reference, "", "R9");
    back.name = PICK(paid.name, paid.name, "", "A. Sample");
    const char *says =
        has_section ? "Paid,,"
                    : PICK("Returned,,", "Refunded,,", "Chargeback,,", "Reversed,,", "Void,,",
                           "NSF,,", "Rtn,,", "Completed,Refund,", "Paid,,check bounced");
    const char *good = SAY("%s%s", money_line(paid, "Deposited,,"), money_line(other, "Paid,,")),
               *bad = !has_section && roll(9) == 0 ? PICK(SAY("Check %s bounced\n", paid.reference),
                                                          "Avery's check was returned\n")
                                                   : money_line(back, says);
    bool is_last = roll(2) || !strchr(bad, ','); /* a note would be the heading of the rows below */
    expect(ledger,
           has_section ? SAY("%s%s\n%s", good, PICK("Refunds", "Returned by bank"), bad)
           : is_last   ? SAY("%s%s", good, bad)
                       : SAY("%s%s", bad, good),
           "", other.dollars);
}

static void check_second_try(struct ledger *ledger, struct money paid)
{
    struct money first = {paid.name, "R9", paid.on - 1 - roll(9), paid.dollars};
    expect(ledger,
           SAY("%s%s", money_line(first, PICK("Failed,,", "Declined,,", "Returned,,")),
               money_line(paid, "Paid,,")),
           "", paid.dollars);
}

static void check_correction(struct ledger *ledger, struct money paid)
{
    struct money again = paid;
    int fact = roll(4);
    again.dollars += fact == 0 || fact == 3 ? 1 + roll(20) : 0;
    again.on -= fact == 1 || fact == 3 ? 1 + roll(365) : 0;
    again.name = fact == 2 ? "Kim" : paid.name;
    expect(ledger, money_line(paid, "Paid,,"), "", paid.dollars);
    expect(ledger, money_line(again, "Paid,,"), "", 0);
    again.reference = "R9";
    again.dollars += again.dollars != paid.dollars ? 10 : 0; /* more than a card fee */
    if (fact != 1)
        expect(ledger, money_line(again, "Paid,,"), "", again.dollars);
}

static void check_slip(struct ledger *ledger, struct money paid)
{
    struct money slip = paid;
    slip.dollars *= roll(2) ? 10 : 100;
    expect(ledger, money_line(slip, "Paid,,"), "", 0);
    if (slip.dollars == 100 * paid.dollars)
        expect(ledger, money_line(slip, "Paid,,"), "unit of the amounts=cents", paid.dollars);
}

START_LOOP_TEST(no_return_correction_or_slip_comes_in_unasked, 0, 4)
{
    static void (*const checks[])(struct ledger *, struct money) = {check_return, check_second_try,
                                                                    check_correction, check_slip};
    const char *seed = getenv("ENDORSE_SEED");
    dice = g_rand_new_with_seed(seed ? (guint32)strtoul(seed, NULL, 10) : 1);
    texts = g_string_chunk_new(4096);
    for (int i = 0; i < LISTS / 2; i++) {
        struct money paid = {"Avery Sample", SAY("%s%d", PICK("", "9XK", "ch_"), 300 + roll(600)),
                             TODAY - 30 - roll(200), 15 + roll(140)};
        json_auto_t *lent = json_array(), *payments = json_array();
        checks[_i](&(struct ledger){lent, payments, 100 * paid.dollars}, paid);
    }
    g_string_chunk_free(texts);
    g_rand_free(dice);
}
END_TEST

TEST_MAIN("lists", .timeout = 60);
