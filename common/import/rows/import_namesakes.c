/* Tells people of one name apart when a list of endorsed people is imported.  The file has three sections.
 *
 * The first sorts the list's own rows into people, by ID, by email address, or by details such as the phone number, and
 * asks the coordinator if these do not settle it.  A row with only a name gets a "mark", a digest of its details and
 * endorsements, which stands in for an ID.  The second weighs the people on record who share only a name with a row.
 * The third looks on record for someone who has changed both their last name and their email address. */
#include "import_entries_on_record.h"
#include "import_reading.h"

#include "wf_bulk.h"
#include "wf_email.h"
#include "wf_names.h"
#include "wf_people.h"

#include "import_row_texts.def"
#include "import_whose_texts.def"

enum { PHONE_DIGITS = 10, MARK_DIGITS = 24, DETAIL_MAX = 240 };

/* Without punctuation, and for a phone number without the country's code. */
static void plain_detail(const char *text, bool is_phone, char plain[static DETAIL_MAX])
{
    import_plain(text, plain, DETAIL_MAX);
    if (is_phone && plain[0] == '1' && strspn(plain, "0123456789") > PHONE_DIGITS)
        memmove(plain, plain + 1, strlen(plain));
}

/* Sets neither flag if one of the two is missing. */
static void compare_detail(const char *one, const char *other, bool is_phone, bool *agrees,
                           bool *differs)
{
    char left[DETAIL_MAX], right[DETAIL_MAX];
    plain_detail(one, is_phone, left);
    plain_detail(other, is_phone, right);
    if (left[0] && right[0])
        *(strcmp(left, right) == 0 ? agrees : differs) = true;
}

bool import_is_name_only(const struct import_row *row)
{
    return row->category && !row->given_id[0] && !row->email[0];
}

/* ---- between the rows of one list ---- */

/* The code relies on this order: index 0 is the phone number, and only the first two can tie a row to a person. */
static const enum import_column details[] = {IMPORT_PHONE, IMPORT_STREET, IMPORT_STREET_2,
                                             IMPORT_CITY,  IMPORT_STATE,  IMPORT_ZIP};

struct person {
    const struct import_row *first;
    const char *id, *email, *details[G_N_ELEMENTS(details)]; /* the first that any row gives */
    bool is_apart; /* has only a name, as does an earlier person of that name */
};

/* A row is compared with only the first few people of its name, so the work grows with the rows. */
struct namesakes {
    struct person *first[IMPORT_NAMESAKES_MAX], *without_id[IMPORT_NAMESAKES_MAX];
    bool has_name_only;
};

struct row_sorter {
    const struct import_reading *reading;
    GPtrArray *people;
    GHashTable *names; /* -> struct namesakes */
    GHashTable *ties;  /* name plus ID, address, or mark -> the person, or NULL if ambiguous */
    GHashTable *endorsements; /* a person's endorsement -> the first row with it */
    int32_t town;             /* the index of that column, or -1 */
};

/* A town without a street is not imported, but it still tells people apart. */
static int32_t find_town(const struct import_reading *reading)
{
    const struct import_list *list = reading->list;
    for (size_t i = 0; i < wf_table_cells(reading->table, list->header); i++) {
        g_autofree char *words = import_words(wf_table_cell(reading->table, list->header, i));
        if (import_has_only(words, "city|town", "address|primary|home|mailing"))
            return (int32_t)i;
    }
    return -1;
}

static const char *detail_of(const struct row_sorter *sorter, const struct import_row *row,
                             size_t which)
{
    if (details[which] == IMPORT_PHONE)
        return row->phone;
    if (details[which] == IMPORT_CITY && sorter->reading->list->columns[IMPORT_CITY] < 0 &&
        sorter->town >= 0)
        return wf_table_cell(sorter->reading->table, row->index, (size_t)sorter->town);
    return import_cell(sorter->reading, row->index, details[which]);
}

/* The endorsements of one row of the file. */
struct line {
    struct import_row *rows;
    size_t count;
    char *name, *by_id, *by_email, *by_mark;
};

static const char *mark_of(const struct row_sorter *sorter, const struct line *line)
{
    g_autoptr(GString) all = g_string_new(line->name);
    char plain[DETAIL_MAX];
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++) {
        plain_detail(detail_of(sorter, line->rows, i), i == 0, plain);
        g_string_append_printf(all, "\n%s", plain);
    }
    for (const struct import_row *row = line->rows; row < line->rows + line->count; row++)
        g_string_append_printf(all, "\n%d %d %d %d", (int)row->category, (int)row->age_line,
                               (int)row->endorsed, (int)row->until);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, all->str, -1);
    return g_string_chunk_insert_len(sorter->reading->list->texts, digest, MARK_DIGITS);
}

static char *endorsement_key(const struct person *person, const struct import_row *row)
{
    return g_strdup_printf("%u %d %d", person->first->number, (int)row->category,
                           (int)row->age_line);
}

static bool is_repeat(const struct import_row *one, const struct import_row *other)
{
    return one->endorsed == other->endorsed && one->until == other->until &&
           one->standing == other->standing && one->leave_until == other->leave_until;
}

/* Whether a line with only a name can be this person: nothing may differ, and if the name has
 * several people (not `is_alone`), the phone number or street must agree too. */
static bool fits(const struct row_sorter *sorter, const struct line *line,
                 const struct person *person, bool is_alone)
{
    bool agrees = false, differs = person->id[0] || person->email[0], tells_little = false;
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++)
        compare_detail(detail_of(sorter, line->rows, i), person->details[i], i == 0,
                       i < 2 ? &agrees : &tells_little, &differs);
    for (size_t i = 0; i < line->count; i++) {
        g_autofree char *key = endorsement_key(person, line->rows + i);
        const struct import_row *other = g_hash_table_lookup(sorter->endorsements, key);
        differs |= other && !is_repeat(other, line->rows + i);
    }
    return !differs && (is_alone || agrees);
}

/* Returns the person of an earlier row whom this line is surely about, or NULL. It goes by ID, then by email
 * address unless both have an ID, and for a line with only a name by its mark or its details. */
static struct person *find_tied(const struct row_sorter *sorter, const struct line *line,
                                const struct namesakes *same)
{
    const struct import_row *row = line->rows;
    struct person *person =
        row->given_id[0] ? g_hash_table_lookup(sorter->ties, line->by_id) : NULL;
    if (person)
        return person;
    if (row->given_id[0] || row->email[0]) {
        person = row->email[0] ? g_hash_table_lookup(sorter->ties, line->by_email) : NULL;
        return person && !(person->id[0] && row->given_id[0]) ? person : NULL;
    }
    person = g_hash_table_lookup(sorter->ties, line->by_mark);
    for (size_t i = 0; !person && i < IMPORT_NAMESAKES_MAX && same->first[i]; i++)
        person = fits(sorter, line, same->first[i], !same->first[1]) ? same->first[i] : NULL;
    return person;
}

static const char *about_row(struct import_list *list, const struct import_row *row)
{
    return import_format_text(list, "row {{row}} person", {"row", wf_number(row->number)});
}

/* The person whom an answer names, or NULL. Without an answer, the candidates go to `namesakes`. */
static struct person *find_by_answer(const struct row_sorter *sorter, const struct line *line,
                                     const struct namesakes *same)
{
    bool has_id = line->rows->given_id[0];
    struct person *const *others = has_id ? same->without_id : same->first;
    const char *answer = others[0] ? import_answer_for(sorter->reading, "name-shared",
                                                       about_row(sorter->reading->list, line->rows))
                                   : NULL;
    unsigned numbers[IMPORT_NAMESAKES_MAX] = {0};
    for (size_t i = 0, count = 0; i < IMPORT_NAMESAKES_MAX && others[i]; i++) {
        if (has_id && others[i]->id[0])
            continue;
        numbers[count++] = others[i]->first->number;
        if (g_strcmp0(answer, wf_number(others[i]->first->number)) == 0)
            return others[i];
    }
    for (size_t i = 0; i < line->count; i++) {
        if (g_strcmp0(answer, IMPORT_LEAVE_OUT) == 0)
            import_leave_out(line->rows + i, TEXT_OUT_ASKED);
        else if (g_strcmp0(answer, "new") != 0)
            memcpy(line->rows[i].namesakes, numbers, sizeof numbers);
    }
    return NULL;
}

static void add_if_room(struct person **people, struct person *person)
{
    size_t count = 0;
    while (count < IMPORT_NAMESAKES_MAX && people[count])
        count++;
    if (count < IMPORT_NAMESAKES_MAX)
        people[count] = person;
}

static struct person *add_person(const struct row_sorter *sorter, const struct import_row *row,
                                 struct namesakes *same)
{
    struct person *person = g_new(struct person, 1);
    bool is_name_only = !row->given_id[0] && !row->email[0];
    *person = (struct person){row, "", "", .is_apart = is_name_only && same->has_name_only};
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++)
        person->details[i] = "";
    same->has_name_only |= is_name_only;
    g_ptr_array_add(sorter->people, person);
    add_if_room(same->first, person);
    if (!row->given_id[0])
        add_if_room(same->without_id, person);
    return person;
}

/* Maps the key to the person. A key that two people share maps to NULL, and so matches neither. */
static void tie(const struct row_sorter *sorter, const char *key, struct person *person)
{
    bool is_shared = g_hash_table_contains(sorter->ties, key) &&
                     g_hash_table_lookup(sorter->ties, key) != person;
    (void)g_hash_table_insert(sorter->ties, g_strdup(key), is_shared ? NULL : person);
}

static void learn(const struct row_sorter *sorter, const struct line *line, struct person *person)
{
    const struct import_row *row = line->rows;
    if (row->given_id[0])
        tie(sorter, line->by_id, person);
    if (row->email[0])
        tie(sorter, line->by_email, person);
    if (!row->given_id[0] && !row->email[0])
        tie(sorter, line->by_mark, person);
    person->id = person->id[0] ? person->id : row->given_id;
    person->email = person->email[0] ? person->email : row->email;
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++) {
        if (!person->details[i][0])
            person->details[i] = detail_of(sorter, row, i);
    }
}

static void ask_twice(struct import_list *list, struct import_row *row, unsigned other)
{
    g_autofree char *leave =
        g_strdup_printf("--leave-out %u (or %u)", MAX(row->number, other), MIN(row->number, other));
    row->same_as = other;
    import_list_ask(list, row, "twice", leave,
                    import_format_text(list, TEXT_TWICE, {"row", wf_number(other)}));
}

/* Handles one endorsement listed twice. An exact repeat is left out. If the rows differ, either may
 * be wrong, so both get a question. */
static void judge_twice(const struct row_sorter *sorter, const struct person *person,
                        struct import_row *row)
{
    g_autofree char *key = endorsement_key(person, row);
    struct import_row *first = g_hash_table_lookup(sorter->endorsements, key);
    if (!first) {
        (void)g_hash_table_insert(sorter->endorsements, g_steal_pointer(&key), row);
    } else if (is_repeat(first, row)) {
        row->same_as = first->number;
        import_leave_out(row, TEXT_OUT_REPEATED);
    } else {
        if (!first->same_as && first->number != row->number)
            ask_twice(sorter->reading->list, first, row->number);
        ask_twice(sorter->reading->list, row, first->number);
    }
}

static bool is_left_out(const struct line *line)
{
    bool are_all_out = true;
    for (size_t i = 0; i < line->count; i++)
        are_all_out &= line->rows[i].is_left_out;
    return are_all_out;
}

/* Finds or adds the person whom a row of the file is about. NULL if the row is left out. */
static struct person *sort_line(const struct row_sorter *sorter, struct import_row *rows,
                                size_t count)
{
    struct line line = {rows, count, NULL, NULL, NULL, NULL};
    if (is_left_out(&line))
        return NULL;
    g_autofree char *name = line.name = import_name_key(rows->name),
                    *email = wf_email_key(rows->email);
    const char *mark = rows->given_id[0] || email[0] ? "" : mark_of(sorter, &line);
    g_autofree char *by_id = g_strconcat(name, "\nid ", rows->given_id, NULL),
                    *by_email = g_strconcat(name, "\nemail ", email, NULL),
                    *by_mark = g_strconcat(name, "\nmark ", mark, NULL);
    line = (struct line){rows, count, name, by_id, by_email, by_mark};
    struct namesakes *same = g_hash_table_lookup(sorter->names, name);
    if (!same)
        (void)g_hash_table_insert(sorter->names, g_strdup(name),
                                  same = g_new0(struct namesakes, 1));
    struct person *person = find_tied(sorter, &line, same);
    person = person ? person : find_by_answer(sorter, &line, same);
    if (is_left_out(&line))
        return NULL;
    person = person ? person : add_person(sorter, rows, same);
    learn(sorter, &line, person);
    for (size_t i = 0; i < count; i++) {
        rows[i].mark = mark;
        if (!rows[i].is_left_out && rows[i].category > 0)
            judge_twice(sorter, person, rows + i);
    }
    return person;
}

/* Gives the row its person's ID, address, name, and mark. Intake finds a record by ID, or else by name and
 * address, so all rows of a person must say the same. */
static void unite(struct import_list *list, struct import_row *row, const struct person *person)
{
    if (!person->id[0] && row->email[0] && !wf_email_is_same(row->email, person->email)) {
        row->whose.hint = import_format_text(list, TEXT_ADDRESS_NOT_TAKEN, {"email", row->email});
        import_add_note(list, row, row->whose.hint);
    }
    if (!person->id[0] || !row->email[0])
        row->email = person->email;
    if (!row->given_id[0])
        row->name = person->first->name;
    row->given_id = person->id;
    row->mark = person->first->mark;
    row->is_apart = person->is_apart && import_is_name_only(row);
    if (row->number != person->first->number && person->first->namesakes[0]) {
        memcpy(row->namesakes, person->first->namesakes, sizeof row->namesakes);
        row->asked_with = person->first->number;
    }
}

static int by_row(const void *left, const void *right)
{
    const struct import_question *one = left, *other = right;
    return (one->row > other->row) - (one->row < other->row); /* GLib's sort is stable */
}

/* Applies one row's wish not to be listed, or its question about that, to all rows of the same person. `whose` has
 * each row's person, or NULL. */
static void share_listings(struct import_list *list, const GPtrArray *whose)
{
    g_autoptr(GHashTable) choices = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        const struct import_row *known = g_hash_table_lookup(choices, whose->pdata[i]);
        if (whose->pdata[i] && (row->is_unlisted || (row->listing_question && !known)))
            (void)g_hash_table_insert(choices, whose->pdata[i], row);
    }
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *other = g_hash_table_lookup(choices, whose->pdata[i]);
        if (other)
            import_listing_share(list, import_row_at(list, i), other);
    }
}

void import_namesakes_judge(const struct import_reading *reading)
{
    struct import_list *list = reading->list;
    g_autoptr(GPtrArray) people = g_ptr_array_new_with_free_func(g_free), whose = g_ptr_array_new();
    g_autoptr(GHashTable) names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                          ties = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                          endorsements =
                              g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    const struct row_sorter sorter = {reading, people,       names,
                                      ties,    endorsements, find_town(reading)};
    for (guint from = 0, to = 0; from < list->rows->len; from = to) {
        while (++to < list->rows->len && import_row_at(list, to)->sibling)
            continue;
        struct person *person = sort_line(&sorter, import_row_at(list, from), to - from);
        while (whose->len < to)
            g_ptr_array_add(whose, person);
    }
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        if (whose->pdata[i])
            unite(list, row, whose->pdata[i]);
        row->is_answered_new =
            g_strcmp0(import_indexed_answer(reading->answers->people, row->number), "new") == 0;
    }
    share_listings(list, whose);
    g_array_sort(list->questions, by_row);
}

void import_ask_namesakes(struct import_list *list, struct import_row *row)
{
    const struct import_row asked = import_row_new(row->asked_with ? row->asked_with : row->number);
    struct import_question question = {
        .code = "name-shared",
        .about = about_row(list, &asked),
        .text = import_format_text(list, TEXT_SHARED_NAME, {"row", wf_number(row->namesakes[0])})};
    size_t count = 0;
    for (; count < IMPORT_NAMESAKES_MAX && row->namesakes[count]; count++) {
        const char *number =
            g_string_chunk_insert_const(list->texts, wf_number(row->namesakes[count]));
        question.choices[count] =
            (struct wf_value){number, import_format_text(list, TEXT_SAME_AS_ROW, {"row", number})};
    }
    question.choices[count] = (struct wf_value){"new", TEXT_NOT_SAME_AS_ROW};
    g_autoptr(GHashTable) none = g_hash_table_new(NULL, NULL);
    (void)import_choose(&(struct import_reading){.list = list, .meanings = none}, row, &question);
}

void import_note_same_records(struct import_list *list)
{
    g_autoptr(GHashTable) firsts = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        if (row->is_there || !import_has_part(row, IMPORT_PART_FACT))
            continue;
        const struct import_row *first = g_hash_table_lookup(firsts, row->id);
        if (!first)
            (void)g_hash_table_insert(firsts, row->id, row);
        if (!first || first->number == row->number)
            continue;
        row->whose.new_with = first->number;
        if (!first->email[0] || wf_email_is_same(row->email, first->email))
            continue;
        import_add_note(list, row,
                        import_format_text(list, TEXT_ADDRESS_NOT_TAKEN, {"email", row->email}));
        row->email = first->email;
    }
}

/* ---- between a row and the people on record ---- */

static size_t count_namesakes(json_t *matches)
{
    size_t count = 0;
    for (void *at = json_object_iter(matches); at; at = json_object_iter_next(matches, at))
        count += wf_flag_in(json_object_iter_value(at), "hasName");
    return count;
}

/* Whether the person has an endorsement of this row of the file, from the same day. */
static bool holds(const struct import_list *list, guint index, const json_t *standing)
{
    const json_t *endorsements = json_object_get(standing, "endorsements");
    const struct import_row *line = import_row_at(list, index);
    for (guint i = index - line->sibling;
         i < list->rows->len && import_row_at(list, i)->number == line->number; i++) {
        const struct import_row *row = import_row_at(list, i);
        FOR_EACH_IN (one, endorsements) {
            if (wf_number_in(one, "category") == row->category &&
                wf_number_in(one, "ageLine") == row->age_line &&
                wf_number_in(one, "endorsedOn") == row->endorsed)
                return true;
        }
    }
    return false;
}

/* A new array of {person, place, match} for the matches that have only a name to go by.  `place` is the row's index. */
static json_t *find_namesakes(const struct import_list *list, const json_t *found)
{
    json_t *all = json_array(), *person = NULL;
    const char *id = NULL;
    for (guint i = 0; i < list->rows->len; i++) {
        json_t *matches = json_object_get(json_array_get(found, i), "matches");
        bool is_name_only = import_is_name_only(import_row_at(list, i)),
             are_several = count_namesakes(matches) > 1;
        json_object_foreach(matches, id, person)
        {
            if (wf_flag_in(person, "hasName") &&
                (is_name_only || (are_several && !wf_text_in(person, "email")[0])))
                wf_append(all, json_pack("{s:s s:i s:O s:b}", "person", id, "place", (int)i,
                                         "match", person, "areSeveral", are_several));
        }
    }
    return all;
}

bool import_compare_namesakes(const struct import_source *source, const struct import_list *list,
                              json_t *found)
{
    json_auto_t *all = find_namesakes(list, found), *asked = json_array(), *ids = json_array();
    for (size_t i = 0; i < json_array_size(all); i++) {
        json_t *id = json_object_get(json_array_get(all, i), "person");
        (void)json_array_append(ids, id);
        wf_append(asked, json_pack("{s:O}", "person", id));
    }
    json_auto_t *kept = import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "entries",
                                        json_pack("{s:O s:s}", "rows", asked, "of", "memberships")),
                *standings = import_ask_by_id(source, WF_MESSAGE_RENEWALS_READ, ids);
    for (size_t i = 0; kept && standings && i < json_array_size(all); i++) {
        const json_t *one = json_array_get(all, i);
        json_t *match = json_object_get(one, "match");
        guint index = (guint)wf_number_in(one, "place");
        const char *id = wf_text_in(one, "person"),
                   *phone = wf_text_in(json_array_get(kept, i), "phone"),
                   *postal = wf_text_in(json_array_get(kept, i), "postal");
        bool agrees = false, differs = false, are_several = wf_flag_in(one, "areSeveral");
        compare_detail(import_row_at(list, index)->phone, phone, true, &agrees, &differs);
        compare_detail(import_row_at(list, index)->postal, postal, false, &agrees, &differs);
        bool is_tied = holds(list, index, json_object_get(standings, id)) || (agrees && !differs);
        wf_put_flag(match, "isTied", is_tied);
        wf_put_flag(match, "isInDoubt", !is_tied && (differs || are_several));
        wf_put_optional(match, "detail",
                        phone[0]      ? phone
                        : postal[0]   ? postal
                        : are_several ? id
                                      : "");
    }
    return kept && standings;
}

/* ---- someone with a new last name and a new email address ---- */

static char *first_name(const char *name)
{
    name = wf_name_after_titles(name);
    g_autofree char *first = g_utf8_make_valid(name, (gssize)MIN(strcspn(name, " "), WF_NAME_MAX));
    return wf_name_folded(first);
}

static void add_trait(GPtrArray *traits, const char *first, const char *text, bool is_phone)
{
    char plain[DETAIL_MAX];
    plain_detail(text, is_phone, plain);
    if (plain[0])
        g_ptr_array_add(traits, g_strconcat(first, "\n", plain, NULL));
}

/* A new array of keys: the first name with the phone number, with the mailing address, and with each endorsement. */
static GPtrArray *traits_of(const char *name, const char *phone, const char *postal,
                            const json_t *endorsements)
{
    GPtrArray *traits = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *first = first_name(name);
    add_trait(traits, first, phone, true);
    add_trait(traits, first, postal, false);
    FOR_EACH_IN (one, endorsements) {
        g_ptr_array_add(traits,
                        g_strdup_printf("%s\n%d %d %d", first, (int)wf_number_in(one, "category"),
                                        (int)wf_number_in(one, "ageLine"),
                                        (int)wf_number_in(one, "endorsedOn")));
    }
    return traits;
}

/* Whether the row has the ID, the name, or the address of someone on record, who becomes a key of `named`. */
static bool names_someone(const json_t *found, json_t *named)
{
    json_t *matches = json_object_get(found, "matches"), *person = NULL;
    const char *id = NULL;
    bool does = wf_flag_in(found, "isThere");
    wf_put_flag(named, wf_text_in(found, "id"), true);
    json_object_foreach(matches, id, person)
    {
        if (!wf_flag_in(person, "hasName") && !wf_flag_in(person, "hasEmail"))
            continue;
        wf_put_flag(named, id, true);
        does = true;
    }
    return does;
}

/* A new array of the IDs that a search for the keys of `firsts` finds, except those in `named`; or NULL. */
static json_t *ask_by_first_name(const struct import_source *source, json_t *firsts, json_t *named)
{
    const struct wf_bulk_port port = {.ask = source->ask, .context = source->context};
    json_auto_t *ids = json_array();
    for (void *at = json_object_iter(firsts); at; at = json_object_iter_next(firsts, at)) {
        json_auto_t *some = wf_bulk_rows(
            &port, WF_MESSAGE_PEOPLE_READ, "ids",
            json_pack("{s:s s:b}", "find", json_object_iter_key(at), "mustBeWhole", true));
        if (!some)
            return NULL;
        for (size_t i = 0; i < json_array_size(some); i++) {
            const char *id = json_string_value(json_array_get(some, i));
            if (!json_object_get(named, id))
                wf_append(ids, json_string(id));
            wf_put_flag(named, id, true);
        }
    }
    return json_incref(ids);
}

/* A new array of those `ids` whose first name is a key of `firsts`.  A search for "Ann" also finds Joanna. */
static json_t *with_first_name(const json_t *ids, const json_t *people, const json_t *firsts)
{
    json_t *kept = json_array();
    FOR_EACH_IN (id, ids) {
        g_autofree char *first =
            first_name(wf_text_in(json_object_get(people, json_string_value(id)), "name"));
        if (!first[0] || json_object_get(firsts, first))
            (void)json_array_append(kept, id);
    }
    return kept;
}

/* A new object that has, for each of these people's traits, the first few with it as matches; or NULL.  Their records
 * are read only if the list `has_contacts` to compare. */
static json_t *ask_traits(const struct import_source *source, const json_t *found,
                          const json_t *firsts, bool has_contacts)
{
    json_auto_t *people = import_ask_by_id(source, WF_MESSAGE_PEOPLE_READ, found),
                *ids = with_first_name(found, people, firsts);
    json_t *asked = json_array();
    for (size_t i = 0; has_contacts && i < json_array_size(ids); i++)
        wf_append(asked, json_pack("{s:O}", "person", json_array_get(ids, i)));
    json_auto_t *kept = import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "entries",
                                        json_pack("{s:o s:s}", "rows", asked, "of", "memberships")),
                *standings = import_ask_by_id(source, WF_MESSAGE_RENEWALS_READ, ids);
    json_t *all = kept && people && standings ? json_object() : NULL;
    for (size_t i = 0; all && i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        const json_t *person = json_object_get(people, id), *contact = json_array_get(kept, i);
        g_autoptr(GPtrArray) traits = traits_of(
            wf_text_in(person, "name"), wf_text_in(contact, "phone"), wf_text_in(contact, "postal"),
            json_object_get(json_object_get(standings, id), "endorsements"));
        for (guint k = 0; k < traits->len; k++) {
            if (!json_object_get(all, traits->pdata[k]))
                (void)json_object_set_new_nocheck(all, traits->pdata[k], json_object());
            json_t *matches = json_object_get(all, traits->pdata[k]);
            if (json_object_size(matches) < IMPORT_NAMESAKES_MAX)
                wf_put(matches, id,
                       json_pack("{s:s s:s s:b s:b}", "name", wf_text_in(person, "name"), "email",
                                 wf_text_in(person, "email"), "isAlike", true, "isRenamed", true));
        }
    }
    return all;
}

/* Many are endorsed on one day, so whoever has a row of their own in the list is not suggested for another. */
bool import_find_renamed(const struct import_source *source, const struct import_list *list,
                         json_t *found)
{
    json_auto_t *named = json_object(), *firsts = json_object(), *row_indexes = json_array();
    bool has_contacts = false;
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        if (!row->category || names_someone(json_array_get(found, i), named))
            continue;
        g_autofree char *first = first_name(row->name);
        if (first[0])
            wf_put_flag(firsts, first, true);
        has_contacts |= row->phone[0] || row->postal[0];
        wf_append(row_indexes, json_integer(i));
    }
    json_auto_t *ids = ask_by_first_name(source, firsts, named),
                *all = ids ? ask_traits(source, ids, firsts, has_contacts) : NULL;
    for (size_t i = 0; json_object_size(all) > 0 && i < json_array_size(row_indexes); i++) {
        guint index = (guint)json_integer_value(json_array_get(row_indexes, i));
        const struct import_row *row = import_row_at(list, index);
        json_auto_t *endorsements = json_array();
        for (guint k = index - row->sibling;
             k < list->rows->len && import_row_at(list, k)->number == row->number; k++) {
            const struct import_row *one = import_row_at(list, k);
            wf_append(endorsements, json_pack("{s:i s:i s:i}", "category", one->category, "ageLine",
                                              one->age_line, "endorsedOn", one->endorsed));
        }
        g_autoptr(GPtrArray) traits = traits_of(row->name, row->phone, row->postal, endorsements);
        for (guint k = 0; k < traits->len; k++)
            (void)json_object_update_missing(
                json_object_get(json_array_get(found, index), "matches"),
                json_object_get(all, traits->pdata[k]));
    }
    return all != NULL;
}
