/* links: import_witness wf_import */
/* Name, email address, and ID, each the same, different, or missing: between two rows, and between a row and the
 * record.  No cell merges or doubles people without a question. */
#include "check_main.h"
#include "import_entries_on_record.h"

#include <stdlib.h>

enum { TODAY = 20805 }; /* 2026-12-18 */

/* Rows and records are "ID,name,email,phone".  A row may go on with its endorsement and date. */
#define JANE "701,Jane Sample,j1@x.example,"
#define TWIN "702,Jane Sample,j2@x.example,"
#define KIM "702,Kim Mockup,k@x.example,"
#define BARE ",Jane Sample,,"
#define IFA ",IFA,2016-03-15"

/* For each row: the ID on record, "new", "with" an earlier row, "out", or the question. */
static const struct between_rows {
    const char *first, *second, *outcome, *answer;
} rows[] = {
    {JANE, "701,Jane Sample,j1@x.example,", "new; with 2", NULL},
    {JANE, "701,Jane Sample,j2@x.example,", "new; with 2 (address not taken)", NULL},
    {JANE, "701,Jane Sample,,", "new; with 2", NULL},
    {JANE, "702,Jane Sample,j1@x.example,", "new; new", NULL},
    {JANE, "702,Jane Sample,j2@x.example,", "new; new", NULL},
    {JANE, "702,Jane Sample,,", "new; new", NULL},
    {JANE, ",Jane Sample,j1@x.example,", "new; with 2", NULL},
    {JANE, ",Jane Sample,j2@x.example,", "new; name-shared", NULL},
    {JANE, ",Jane Sample,,", "new; name-shared", NULL},
    {JANE, "701,Kim Mockup,j1@x.example,", "id-shared; id-shared", NULL},
    {JANE, "701,Kim Mockup,k@x.example,", "id-shared; id-shared", NULL},
    {JANE, "701,Kim Mockup,,", "id-shared; id-shared", NULL},
    {JANE, "702,Kim Mockup,j1@x.example,", "new; new", NULL},
    {JANE, "702,Kim Mockup,k@x.example,", "new; new", NULL},
    {JANE, "702,Kim Mockup,,", "new; new", NULL},
    {JANE, ",Kim Mockup,j1@x.example,", "new; address-shared", NULL},
    {JANE, ",Kim Mockup,k@x.example,", "new; new", NULL},
    {JANE, ",Kim Mockup,,", "new; new", NULL},
    {JANE, "701,,j1@x.example,", "new; out", NULL},
    {",Jane Sample,j1@x.example,", JANE, "new; with 2", NULL},
    {",Kim Mockup,j1@x.example,", JANE, "new; address-shared", NULL},
    {",Jane Sample,j1@x.example,555-0101", ",Jane Sample,J1@x.example,555-0102", "new; with 2",
     NULL},
    {",Jane Sample,j1@x.example,", ",Jane Sample,j2@x.example,", "new; name-shared", NULL},
    {",Jane Sample,j1@x.example,", ",Jane Sample,j2@x.example," IFA, "new; name-shared", NULL},
    {",Jane Sample,j1@x.example,", ",Jane Sample,j2@x.example,", "new; new", "new"},
    {",Jane Sample,j1@x.example,", ",Jane Sample,j2@x.example,", "new; with 2 (address not taken)",
     "2"},
    {",Jane Sample,j1@x.example,", ",Jane Sample,j2@x.example," IFA, "new; out", "2"},
    {",Jane Sample,j1@x.example,", BARE, "new; name-shared", NULL},
    {BARE, JANE, "new; name-shared", NULL},
    {BARE, JANE, "new; with 2", "2"},
    {BARE, BARE, "new; with 2", NULL},
    {BARE, ",Jane Sample MSW,,555-0101", "new; with 2", NULL},
    {BARE, BARE IFA, "new; out", NULL},
    {BARE "804-555-0101", BARE "1 (804) 555 0101", "new; with 2", NULL},
    {BARE "555-0101", BARE "555-0102", "new; name-shared", NULL},
    {BARE "555-0101", BARE "555-0102" IFA, "new; name-shared", NULL},
    {BARE "555-0101", BARE "555-0102" IFA, "new; new", "new"},
    {BARE "555-0101", BARE "555-0102", "new; with 2", "2"},
    {BARE "555-0101", BARE "555-0102", "new; out", "leave-out"},
    {BARE IFA ",Richmond", BARE ",IFS,2020-03-15,Norfolk", "new; name-shared", NULL},
    {BARE, BARE ",IFA,2020-03-15", "new; name-shared", NULL},
    {BARE, BARE ",IFA,2020-03-15", "new; new", "new"},
    {BARE, BARE ",IFA,2020-03-15", "twice; twice", "2"},
    {JANE, JANE ",IFA,2020-03-15", "twice; twice", NULL},
    {",王芳,,555-0101", ",李娜,,555-0102", "new; new", NULL},
};

#define ASKS "person-known"
#define MADE "e-jane sample-,Jane Sample,,555-0101"
/* `others` is for memberships, payments, and hours. */
static const struct with_record {
    const char *records, *row, *endorsed, *others, *answer;
} records[] = {
    {JANE, "701,Jane Sample,j1@x.example,", "701", "701", NULL},
    {JANE, "701,Jane Sample,j2@x.example,", ASKS, "701", NULL},
    {JANE, "701,Jane Sample,,", "701", "701", NULL},
    {JANE, "703,Jane Sample,j1@x.example,", "701", "701", NULL},
    {JANE, "703,Jane Sample,j2@x.example,", ASKS, ASKS, NULL},
    {JANE, "703,Jane Sample,,", ASKS, ASKS, NULL},
    {JANE, ",Jane Sample,j1@x.example,", "701", "701", NULL},
    {JANE, ",Jane Sample,j2@x.example,", ASKS, ASKS, NULL},
    {JANE, ",Jane Sample,,", ASKS, "701", NULL},
    {JANE, "701,Kim Mockup,j1@x.example,", "701", "701", NULL},
    {JANE, "701,Kim Mockup,k@x.example,", ASKS, ASKS, NULL},
    {JANE, "701,Kim Mockup,,", ASKS, ASKS, NULL},
    {JANE, "703,Kim Mockup,j1@x.example,", ASKS, ASKS, NULL},
    {JANE, "703,Kim Mockup,k@x.example,", "new", "out", NULL},
    {JANE, "703,Kim Mockup,,", "new", "out", NULL},
    {JANE, ",Kim Mockup,j1@x.example,", ASKS, ASKS, NULL},
    {JANE, ",Kim Mockup,k@x.example,", "new", "out", NULL},
    {JANE, ",Kim Mockup,,", "new", "out", NULL},
    {JANE, "701,,j1@x.example,", "out", "701", NULL},
    {JANE, "703,,j1@x.example,", "out", ASKS, NULL},
    {JANE, ",,j1@x.example,", "out", "701", NULL},
    {JANE ";" TWIN, "701,Jane Sample,j2@x.example,", ASKS, ASKS, NULL},
    {JANE ";" TWIN, "701,Jane Sample,j2@x.example,", "701", "701", "701"},
    {JANE ";" TWIN, "701,Jane Sample,j2@x.example,", "702", "702", "702"},
    {JANE ";" TWIN, "701,Jane Sample,,", "701", "701", NULL},
    {JANE ";" TWIN, BARE, ASKS, ASKS, NULL},
    {JANE ";" TWIN, ",Jane Sample,j1@x.example," IFA "\n,Jane Sample,j2@x.example,", "701; 702",
     NULL, NULL},
    {JANE ";" KIM, "702,Jane Sample,j1@x.example,", ASKS, ASKS, NULL},
    {JANE ";" KIM, "701,Jane Sample,k@x.example,", ASKS, ASKS, NULL},
    {MADE ";" KIM, "702,Jane Sample,,", ASKS, ASKS, NULL},
    {MADE ";" KIM, "702,Jane Sample,,", "e-jane sample-", "e-jane sample-", "e-jane sample-"},
    {MADE ";" KIM, "702,Jane Sample,,", "new", "out", "new"},
    {JANE, "701,Jane Sample,j2@x.example,", "new", "out", "new"},
    {JANE, "701,Kim Mockup,j1@x.example,", "new", "out", "new"},
    {JANE, "701,Jane Sample,j1@x.example,", "701", NULL, "new"}, /* the same import again */
    {JANE "555-0101", ",Jane Wed,w@x.example,555 0101", ASKS, NULL, NULL},
    {JANE "555-0101", ",Jane Wed,w@x.example,555-0101", "701", NULL, "701"},
    {JANE "555-0101", ",Jane Wed,w@x.example,555-0101", "new", NULL, "new"},
    {JANE "555-0101", ",Jane Wed,w@x.example,555-0102", "new", NULL, NULL},
    {JANE "555-0101", ",Jan Wed,w@x.example,555-0101", "new", NULL, NULL},
    {JANE "555-0101", JANE IFA "\n,Jane Wed,w@x.example,555-0101", "701; new", NULL, NULL},
    {MADE, BARE, "e-jane sample-", "e-jane sample-", NULL},
    {MADE, BARE "555-0101", "e-jane sample-", NULL, NULL},
    {MADE, BARE "555-0102", ASKS, NULL, NULL},
    {MADE, BARE "555-0102", "new", NULL, "new"},
    {MADE ";" TWIN, BARE, ASKS, ASKS, NULL},
    {MADE ";" TWIN, BARE "555-0101", "e-jane sample-", NULL, NULL},
};

/* Stands for the owners.  It finds people as intake does, whose search ends with one who has name and address. */
struct owners {
    json_t *people, *lent; /* the first by ID */
};

static json_t *match_of(const struct owners *owners, const json_t *row)
{
    const char *given = wf_text_in(row, "id"), *email = wf_text_in(row, "email"), *id = NULL,
               *name = wf_text_in(row, json_object_get(row, "bare") ? "bare" : "name");
    const json_t *holder = json_object_get(owners->people, given);
    bool is_of_number = given[0] && (!holder || strcmp(wf_text_in(holder, "name"), name) == 0 ||
                                     strcmp(wf_text_in(holder, "email"), email) == 0),
         is_found = false;
    g_autofree char *text = g_strdup_printf("e-%s-%s", wf_text_in(row, "name"), email),
                    *made = g_ascii_strdown(text, -1);
    json_t *matches = json_object(), *person = NULL;
    for (int by_name = 0; by_name < 2; by_name++) {
        json_object_foreach(owners->people, id, person)
        {
            bool has_name = strcmp(wf_text_in(person, "name"), name) == 0,
                 has_email = email[0] && strcmp(wf_text_in(person, "email"), email) == 0,
                 has_id = person == holder && !is_of_number;
            is_found |= has_name && has_email;
            if (!has_email && !has_id && !(by_name && has_name && !is_found))
                continue;
            wf_put(matches, id,
                   json_pack("{s:s s:s s:b s:b s:b}", "name", wf_text_in(person, "name"), "email",
                             wf_text_in(person, "email"), "hasName", has_name, "hasEmail",
                             has_email, "hasId", has_id));
        }
    }
    json_t *there = json_object_get(owners->people, is_of_number ? given : made),
           *answer = json_pack("{s:s s:b s:b s:o}", "id", is_of_number ? given : made, "isOfNumber",
                               is_of_number, "isThere", there != NULL, "matches", matches);
    (void)json_object_update(answer, there);
    return answer;
}

static GString *loaded; /* whose records were read: contacts as " 701", and standings as " ~701" */

static json_t *ask(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    const struct owners *owners = context;
    json_auto_t *asked = arguments;
    json_t *answers = json_array(), *answer = json_pack("{s:o}", "rows", answers);
    const char *id = NULL;
    json_t *one = NULL;
    if (loaded && owner == WF_MESSAGE_RENEWALS_READ)
        g_string_append_printf(loaded, " ~%s", wf_text_in(asked, "ids"));
    json_object_foreach(owners->people, id, one)
    {
        if (strcmp(view, "ids") == 0 &&
            strcasestr(wf_text_in(one, "name"), wf_text_in(asked, "find")))
            (void)json_array_append_new(answers, json_string(id));
        if (strcmp(view, "rows") == 0 && owner == WF_MESSAGE_PEOPLE_READ)
            (void)json_object_set(answer, id, one);
    }
    for (size_t i = 0; i < json_array_size(json_object_get(asked, "rows")); i++) {
        const json_t *row = json_array_get(json_object_get(asked, "rows"), i),
                     *person = json_object_get(owners->people, wf_text_in(row, "person"));
        if (loaded && person)
            g_string_append_printf(loaded, " %s", wf_text_in(row, "person"));
        (void)json_array_append_new(answers,
                                    strcmp(view, "match") == 0
                                        ? match_of(owners, row)
                                        : json_pack("{s:s}", "phone", wf_text_in(person, "phone")));
    }
    (void)json_array_append_new(owners->lent, answer);
    return answer;
}

static void say_row(GString *said, struct import_list *list, const struct import_row *row)
{
    const struct import_row *first = import_row_at(list, 0);
    const char *code = NULL;
    for (guint i = list->questions->len; i-- > 0;) {
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, i);
        code = question->row == row->number ? question->code : code;
    }
    bool is_with = row != first && !row->is_there && strcmp(row->id, first->id) == 0;
    g_string_append_printf(said, "%s%s", row == first ? "" : "; ",
                           row->is_left_out ? "out"
                           : code           ? code
                           : row->is_there  ? row->id
                           : is_with        ? "with 2"
                                            : "new");
    if (row->is_left_out || code || !is_with)
        return;
    if (!strstr(import_row_record(list, row), "same new record as row 2"))
        g_string_append(said, " (in silence)");
    if (row->note && strstr(row->note, "j2@x.example, is not taken") &&
        !strcmp(row->email, first->email))
        g_string_append(said, " (address not taken)");
}

static char *judged(enum import_kind kind, const char *csv, const char *on_record,
                    const char *answer)
{
    json_auto_t *people = json_object(), *lent = json_array();
    g_auto(GStrv) all = g_strsplit(on_record, ";", 0);
    for (char **one = all; *one; one++) {
        g_auto(GStrv) cells = g_strsplit(*one, ",", 0);
        wf_put(people, cells[0],
               json_pack("{s:s s:s s:s}", "name", cells[1], "email", cells[2], "phone", cells[3]));
    }
    g_autoptr(GPtrArray) readings = g_ptr_array_new_with_free_func(g_free),
                         who = g_ptr_array_new_with_free_func(g_free);
    if (answer)
        g_ptr_array_add(*on_record ? who : readings,
                        g_strconcat(*on_record ? "2=" : "row 3 person=", answer, NULL));
    g_autoptr(GHashTable) by_row = import_answers_index(who);
    const struct import_answers answers = {
        .kind = kind, .today = TODAY, .until = TODAY + 13, .readings = readings, .people = by_row};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    if (wf_table_read(wf_bytes_of(csv), NULL, &table, &error) ||
        import_list_read(table, &answers, &list, &error))
        ck_abort_msg("%s\n%s", error.text, csv);
    const struct import_source source = {ask, &(struct owners){people, lent}, NULL, "USD",
                                         .table = table};
    ck_assert(import_judge_people(&source, &answers, &list));
    import_add_notes(&list);
    GString *said = g_string_new(NULL);
    for (guint i = 0; i < list.rows->len; i++)
        say_row(said, &list, import_row_at(&list, i));
    import_list_free(&list);
    wf_table_free(&table);
    return g_string_free(said, FALSE);
}

#define WHO "Member ID,Name,Email,Phone,"
#define ENDORSED WHO "Endorsement,Endorsed on,City,Renewed through\n"

START_LOOP_TEST(two_rows_are_one_person_two_people_or_a_question, 0, G_N_ELEMENTS(rows))
{
    const struct between_rows *test = &rows[_i];
    g_autofree char *csv = g_strconcat(ENDORSED, test->first, strstr(test->first, ",IF") ? "" : IFA,
                                       "\n", test->second,
                                       strstr(test->second, ",IF") ? "" : ",IFS,2020-03-15", NULL),
                    *said = judged(IMPORT_ENDORSEMENTS, csv, "", test->answer);
    ck_assert_msg(strcmp(said, test->outcome) == 0, "%s | %s: %s", test->first, test->second, said);
}
END_TEST

START_LOOP_TEST(a_new_row_is_compared_only_with_people_of_its_first_name, 0, 2)
{
    g_autoptr(GString) seen = loaded = g_string_new(NULL);
    g_autofree char *csv =
        g_strconcat(ENDORSED ",Jan Newcomer,new@x.example,", _i ? "555-010-0100" : "", IFA, NULL);
    g_free(judged(IMPORT_ENDORSEMENTS, csv, JANE ";703,Jan Mockup,jm@x.example,", NULL));
    loaded = NULL;
    ck_assert_str_eq(g_strstrip(seen->str), _i ? "703 ~703" : "~703");
}
END_TEST

START_LOOP_TEST(a_row_is_on_record_someone_else_or_a_question, 0, G_N_ELEMENTS(records))
{
    static const char *const lists[IMPORT_KIND_COUNT][2] = {
        {ENDORSED, IFA},
        {WHO "Member through\n", ",2027-12-31"},
        {WHO "Amount,Date\n", ",40,2026-12-10"},
        {WHO "Kind,Hours,Date\n", ",Training,2,2026-12-10"}};
    const struct with_record *test = &records[_i];
    for (enum import_kind kind = 0; kind < (test->others ? IMPORT_KIND_COUNT : 1); kind++) {
        g_autofree char *csv = g_strconcat(lists[kind][0], test->row, lists[kind][1], NULL),
                        *said = judged(kind, csv, test->records, test->answer);
        ck_assert_msg(strcmp(said, kind ? test->others : test->endorsed) == 0,
                      "%s | %s, kind %d: %s", test->records, test->row, kind, said);
    }
}
END_TEST

TEST_MAIN("all");
