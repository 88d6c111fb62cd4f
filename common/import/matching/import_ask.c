/* Compares the rows of an imported list with what is on record, for the workspace and endorsectl alike.  The "owners"
 * of the records are asked a few rows at a time, and answer in JSON: intake knows the people, and renewal their
 * endorsements.  A function that asks returns NULL or false if an owner does not answer.
 *
 * import_judge_people() finds each row's person.  import_judge_standings() then checks whether the row's endorsement is
 * new, is on record, corrects an earlier list, or follows an ending such as a resignation.  The results go into the
 * row, as flags in `whose`, notes, questions, or a reason to leave it out.
 *
 * Except in a list of endorsed people, a name or an address alone matches a person if the row has nothing else and
 * only one person fits. */
#include "import_ask.h"

#include "endorse/v1/internal.pb-c.h"
#include "import_entries_on_record.h"
#include "import_reading.h"
#include "wf_category_names.h"
#include "wf_locale.h"
#include "wf_member.h"
#include "wf_name_letters.h"
#include "wf_names.h"
#include "wf_people.h"
#include "wf_validate.h"

#include <string.h>

#include "import_row_texts.def"
#include "import_whose_texts.def"

enum { ROWS_AT_ONCE = 20 };         /* kept small, since other users' requests wait meanwhile */
enum { BYTES_AT_ONCE = 16 * 1024 }; /* leaves room in a question for one more row of any size */
enum { YEAR_2000 = 10957 };         /* the first day that an event takes as a renewal date */

#define STATUS(name) ENDORSE__V1__STANDING_STATUS__STANDING_##name

static void show_progress(const struct import_source *source, size_t done, size_t all)
{
    if (source->show_progress)
        source->show_progress(source->context, done, all);
}

json_t *import_ask_rows(const struct import_source *source, enum wf_message owner, const char *view,
                        json_t *arguments)
{
    json_auto_t *asked = arguments, *all = json_array();
    const json_t *rows = json_object_get(asked, "rows");
    for (size_t from = 0; from < json_array_size(rows);) {
        json_t *some = json_array(), *part = json_copy(asked);
        size_t end = MIN(from + ROWS_AT_ONCE, json_array_size(rows));
        for (size_t bytes = 0; from < end && bytes < BYTES_AT_ONCE; from++) {
            bytes += json_dumpb(json_array_get(rows, from), NULL, 0, JSON_COMPACT);
            (void)json_array_append(some, json_array_get(rows, from));
        }
        wf_put(part, "rows", some);
        (void)json_array_extend(
            all, json_object_get(source->ask(source->context, owner, view, part), "rows"));
        show_progress(source, json_array_size(all), json_array_size(rows));
    }
    return json_array_size(all) == json_array_size(rows) ? json_incref(all) : NULL;
}

/* ---- whose row it is ---- */

enum { WITH_MARK = true }; /* for match_query() */

static const char *if_clean(const char *text, size_t max)
{
    return wf_text_is_clean(text, strlen(text), max) ? text : "";
}

json_t *import_row_json(const struct import_row *row, const char *id)
{
    const char *name = if_clean(row->name, WF_NAME_MAX);
    char bare[WF_NAME_MAX + 1];
    wf_name_bare(name, bare, sizeof bare);
    return json_pack("{s:s s:s s:s* s:s}", "id", if_clean(id, WF_ID_MAX), "name", name, "bare",
                     strcmp(bare, name) != 0 ? bare : NULL, "email",
                     if_clean(row->email, WF_EMAIL_MAX));
}

/* Builds the query that matches a row. `with_mark` gives a namesake an ID of their own: the query
 * then has a made-up ID and name, from which intake derives a new ID, while it still searches for
 * the real name in `bare`. */
static json_t *match_query(const struct import_row *row, bool with_mark)
{
    json_t *asked = import_row_json(row, row->given_id);
    if (row->category)
        wf_put_flag(asked, "isEndorsed", true);
    if (!with_mark)
        return asked;
    g_autofree char *name = import_name_key(wf_text_in(asked, "name")),
                    *made_up = row->given_id[0]
                                   ? g_strjoin(" ", "namesake", wf_text_in(asked, "id"), name, NULL)
                                   : g_strconcat("namesake ", row->mark, NULL);
    if (!json_object_get(asked, "bare"))
        (void)json_object_set(asked, "bare", json_object_get(asked, "name"));
    wf_put_text(asked, "id", made_up);
    wf_put_text(asked, "name", made_up);
    return asked;
}

json_t *import_ask_people(const struct import_source *source, enum import_kind kind, json_t *rows)
{
    return import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "match",
                           json_pack("{s:o s:o*}", "rows", rows, "arePayments",
                                     kind == IMPORT_PAYMENTS ? json_true() : NULL));
}

/* Adds the holder of the row's ID to the matches. Intake stops searching once someone has both the
 * name and the address, so it can miss that person. */
static void add_numbered(json_t *found)
{
    json_t *matches = json_object_get(found, "matches");
    const char *id = wf_text_in(found, "id");
    if (wf_flag_in(found, "isOfNumber") && json_object_get(found, "name") &&
        !json_object_get(matches, id))
        wf_put(matches, id,
               json_pack("{s:s s:s s:b}", "name", wf_text_in(found, "name"), "email",
                         wf_text_in(found, "email"), "hasDied", wf_flag_in(found, "hasDied")));
}

/* Whether the ID derived from the row's name may belong to a namesake. It does not if a match
 * `isTied` to the row, since an earlier import of this row made that record. */
static bool is_name_taken(const json_t *found)
{
    bool is_taken = wf_flag_in(found, "isThere");
    const char *id = NULL;
    const json_t *person = NULL;
    json_object_foreach(json_object_get(found, "matches"), id, person)
    {
        if (wf_flag_in(person, "isTied"))
            return false;
        is_taken |= wf_flag_in(person, "hasName") && !wf_text_in(person, "email")[0];
    }
    return is_taken;
}

/* Whether the row's ID belongs to someone else, so that a row answered as "new" needs a derived ID.
 * That holds even while the ID from its name and address is free, so that importing again with the
 * same answer finds the same record. */
static bool is_number_taken(const struct import_row *row, const json_t *found)
{
    json_t *matches = json_object_get(found, "matches");
    const json_t *own = json_object_get(matches, wf_text_in(found, "id"));
    if (wf_flag_in(found, "isOfNumber"))
        return json_object_get(found, "name") &&
               !(wf_flag_in(own, "hasName") && (wf_flag_in(own, "hasEmail") || !row->email[0]));
    bool is_taken = false;
    for (void *at = json_object_iter(matches); at; at = json_object_iter_next(matches, at))
        is_taken |= wf_flag_in(json_object_iter_value(at), "hasId");
    return is_taken;
}

/* Whether a row that was answered as "new" may need an ID of its own: the ID that it gives is someone else's, or it
 * has only a name and is not set apart yet. */
static bool may_need_mark(const struct import_row *row, const json_t *found)
{
    if (row->is_answered_new && row->given_id[0])
        return is_number_taken(row, found);
    return row->is_answered_new && !row->is_apart && row->mark && import_is_name_only(row);
}

/* Gives a separate ID to each row that was answered as "another person" but whose name or ID would
 * lead to someone on record. */
static bool separate_from_namesakes(const struct import_source *source, enum import_kind kind,
                                    const struct import_list *list, json_t *found)
{
    json_t *rows = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        if (may_need_mark(import_row_at(list, i), json_array_get(found, i)))
            wf_append(rows, match_query(import_row_at(list, i), WITH_MARK));
    }
    json_auto_t *marked = import_ask_people(source, kind, rows);
    for (guint i = 0, next = 0; marked && i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        const json_t *first = json_array_get(found, i);
        json_t *own = may_need_mark(row, first) ? json_array_get(marked, next++) : NULL;
        if (own && (row->given_id[0] || wf_flag_in(own, "isThere") || is_name_taken(first)))
            (void)json_array_set(found, i, own);
    }
    return marked != NULL;
}

json_t *import_ask_matches(const struct import_source *source, enum import_kind kind,
                           const struct import_list *list)
{
    json_t *rows = json_array();
    for (guint i = 0; i < list->rows->len; i++)
        wf_append(rows, match_query(import_row_at(list, i), import_row_at(list, i)->is_apart));
    json_auto_t *found = import_ask_people(source, kind, rows);
    if (!found || !import_compare_namesakes(source, list, found) ||
        !separate_from_namesakes(source, kind, list, found) ||
        !import_find_renamed(source, list, found))
        return NULL;
    for (size_t i = 0; i < json_array_size(found); i++)
        add_numbered(json_array_get(found, i));
    return json_incref(found);
}

static bool is_number(const char *id)
{
    return id[0] && !id[strspn(id, "0123456789")];
}

/* Whether two names differ only by titles such as "Dr.". "Mr. Ben Sample" and "Mrs. Ben Sample" do
 * not count: they may be a couple with one address. */
static bool differ_by_titles(const char *one, const char *other)
{
    g_autofree char *both = g_strjoin(" ", one, other, NULL), *words = import_words(both);
    return !(import_has_any(words, "mr") && import_has_any(words, "mrs|ms")) &&
           wf_names_are_same(wf_name_after_titles(one), wf_name_after_titles(other));
}

/* Whether the person has or had the row's name. Names are compared again here, because intake
 * cannot tell a credential such as "MSW" from a "Jr.". */
static bool has_name(const struct import_row *row, const json_t *person)
{
    char listed[WF_NAME_MAX + 1], on_record[WF_NAME_MAX + 1];
    wf_name_bare(if_clean(row->name, WF_NAME_MAX), listed, sizeof listed);
    wf_name_bare(wf_text_in(person, "name"), on_record, sizeof on_record);
    return wf_names_are_same(listed, on_record) || wf_flag_in(person, "hadName") ||
           (wf_flag_in(person, "hasEmail") && differ_by_titles(listed, on_record));
}

/* Whether the best match can be taken unasked. An endorsement needs both name and address to agree,
 * since a new person may share one of them. Other rows are for people on record, so it is enough
 * that exactly one person fits all that the row says. */
static bool is_exact(const struct import_answers *answers, const struct import_row *row,
                     const struct import_match *match)
{
    bool is_part_enough =
        answers->kind != IMPORT_ENDORSEMENTS && !match->is_id_taken && !match->has_other_number;
    const json_t *matches = json_object_get(match->found, "matches");
    if (!match->similar ||
        (match->is_id_taken && !wf_flag_in(json_object_get(matches, match->similar), "hasId")))
        return false;
    return !match->is_one_of_several && (match->has_name || match->has_email) &&
           (match->has_name || (is_part_enough && !row->name[0])) &&
           (match->has_email || (is_part_enough && !row->email[0]));
}

struct import_match import_match_of(const struct import_answers *answers,
                                    const struct import_row *row, const json_t *found)
{
    json_t *matches = json_object_get(found, "matches");
    const char *answer = import_person_answer(answers, row), *id = NULL;
    const json_t *person = NULL;
    int best = -1;
    struct import_match match = {.id = wf_text_in(found, "id"),
                                 .is_there = wf_flag_in(found, "isThere"),
                                 .is_answer_there = answer && json_object_get(matches, answer),
                                 .found = found};
    json_object_foreach(matches, id, person)
    {
        /* An address outranks a name. If one person has two records, the one that the association
         * lists outranks their record as a rater. */
        bool is_named = has_name(row, person), is_addressed = wf_flag_in(person, "hasEmail");
        int rank = 4 * is_addressed + 2 * is_named +
                   (is_named && is_addressed && wf_flag_in(person, "isListed"));
        match.is_id_taken |= wf_flag_in(person, "hasId");
        if (rank < best || (!is_named && !import_person_may_be(answers, person)))
            continue;
        match.is_one_of_several = rank == best;
        if (rank == best)
            continue;
        best = rank;
        match.similar = id;
        match.has_name = is_named;
        match.has_email = is_addressed;
    }
    match.has_other_number = match.similar && is_number(row->given_id) &&
                             is_number(match.similar) &&
                             strcmp(row->given_id + strspn(row->given_id, "0"),
                                    match.similar + strspn(match.similar, "0")) != 0;
    /* An ID that was made from a name alone does not tell namesakes apart. */
    if (answers->kind != IMPORT_ENDORSEMENTS && !wf_flag_in(found, "isOfNumber") && match.similar)
        match.is_there = false;
    if (!match.is_there && !answer && is_exact(answers, row, &match)) {
        match.id = match.similar;
        match.is_there = true;
    }
    return match;
}

const char *import_ask_supervisor(const struct import_source *source, const char *typed,
                                  const char **problem, const char **similar)
{
    g_autofree char *search = g_utf8_make_valid(typed, (gssize)strnlen(typed, WF_EMAIL_MAX));
    g_autofree char *whole = g_strdup(g_strstrip(search));
    wf_name_bare(whole, search, strlen(search) + 1);
    const json_t *found = source->ask(source->context, WF_MESSAGE_PEOPLE_READ, "provider",
                                      json_pack("{s:s s:s}", "find", search, "whole", whole));
    int64_t count = wf_number_in(found, "count");
    *similar = wf_text_in(found, "similar");
    *problem = count > 0   ? TEXT_MANY_SUPERVISORS
               : **similar ? TEXT_SIMILAR_SUPERVISOR
                           : TEXT_NO_SUPERVISOR;
    if (!found)
        return NULL;
    return count == 1 ? wf_text_in(found, "id") : "";
}

/* A new object with {id, problem, similar} for each supervisor as the list names them, or NULL. */
static json_t *ask_supervisors(const struct import_source *source, const struct import_list *list)
{
    json_auto_t *all = json_object();
    bool is_answered = true;
    for (guint i = 0; i < list->rows->len; i++) {
        const char *typed = import_row_at(list, i)->provider, *problem = NULL, *similar = NULL;
        if (!typed[0] || json_object_get(all, typed))
            continue;
        const char *id = import_ask_supervisor(source, typed, &problem, &similar);
        is_answered &= id != NULL;
        (void)json_object_set_new_nocheck(
            all, typed,
            json_pack("{s:s* s:s s:s}", "id", id, "problem", problem, "similar", similar));
    }
    return is_answered ? json_incref(all) : NULL;
}

static void take_supervisor(struct import_list *list, struct import_row *row, const json_t *found)
{
    (void)g_strlcpy(row->provider_id, wf_text_in(found, "id"), sizeof row->provider_id);
    if (row->provider_id[0])
        return;
    import_list_ask(list, row, "supervisor-unknown", TEXT_CORRECT_CELL,
                    import_format_text(list, wf_text_in(found, "problem"),
                                       {"name", wf_text_in(found, "similar")}));
    import_list_about(list, IMPORT_PROVIDER, row->provider);
}

/* Each part of a split payment must match one person exactly, since the parts share a row number
 * and cannot be asked about separately. If one does not, all wait, since the next answer may divide
 * the money differently. */
static void judge_parts(const struct import_answers *answers, struct import_list *list, guint first,
                        const json_t *found)
{
    g_autoptr(GHashTable) people = g_hash_table_new(g_str_hash, g_str_equal);
    const char *fault = NULL;
    guint end = first;
    for (; end < list->rows->len &&
           import_row_at(list, end)->number == import_row_at(list, first)->number;
         end++) {
        const struct import_row *row = import_row_at(list, end);
        struct import_match match = import_match_of(answers, row, json_array_get(found, end));
        json_t *all = json_object_get(match.found, "matches");
        g_autoptr(GString) near = g_string_new(NULL);
        if (match.is_there && g_hash_table_add(people, (char *)match.id))
            continue;
        for (void *at = json_object_iter(all); at; at = json_object_iter_next(all, at)) {
            const json_t *one = json_object_iter_value(at);
            const char *email = wf_text_in(one, "email");
            g_string_append_printf(
                near, "%s%s", near->len ? "; " : "",
                import_format_text(list, TEXT_PERSON_AT, {"name", wf_text_in(one, "name")},
                                   {"email", email[0] ? email : TEXT_NO_ADDRESS}));
        }
        fault = import_format_text(list, match.is_there ? TEXT_PART_TWICE : TEXT_PART_UNKNOWN,
                                   {"name", row->name[0] ? row->name : row->email});
        if (near->len && !match.is_there)
            fault = import_format_text(list, TEXT_KNOWN_ARE, {"question", fault},
                                       {"people", near->str});
    }
    for (guint i = first; fault && i < end; i++) {
        import_row_at(list, i)->name = import_row_at(list, i)->payer;
        import_ask_whom_for(list, import_row_at(list, i), fault);
    }
}

static void take_person(const struct import_source *source, const struct import_answers *answers,
                        struct import_list *list, struct import_row *row, const json_t *found)
{
    struct import_match match = import_match_of(answers, row, found);
    unsigned questions = row->questions;
    bool is_answered_new = g_strcmp0(import_person_answer(answers, row), "new") == 0;
    match.asks_address = answers->kind == IMPORT_ENDORSEMENTS;
    import_person_decide(list, row, answers, &match);
    const json_t *person = json_object_get(json_object_get(found, "matches"), row->id);
    if (match.asks_address && row->is_there && wf_text_in(person, "name")[0] &&
        !has_name(row, person))
        import_add_note(list, row,
                        row->whose.hint = import_format_text(list, TEXT_NAME_NOT_TAKEN,
                                                             {"name", wf_text_in(person, "name")}));
    /* What is on record stays.  A missing address is added, also after an import that was cut short. */
    row->is_known |= row->is_there &&
                     (answers->kind != IMPORT_ENDORSEMENTS || !wf_flag_in(found, "isIncomplete"));
    bool is_stranger = !is_answered_new && !row->is_there && row->questions == questions;
    if (is_stranger && answers->kind == IMPORT_PAYMENTS && answers->is_on_page && row->hundredths)
        import_ask_whom_for(
            list, row,
            import_format_text(
                list, TEXT_PAYER_UNKNOWN,
                {"amount", wf_money(import_locale(source), source->currency, row->hundredths)}));
    else if (answers->kind != IMPORT_ENDORSEMENTS && (is_answered_new || is_stranger))
        import_leave_out(row, TEXT_OUT_STRANGER);
}

bool import_judge_people(const struct import_source *source, const struct import_answers *answers,
                         struct import_list *list)
{
    json_auto_t *found = import_ask_matches(source, answers->kind, list),
                *supervisors = ask_supervisors(source, list);
    if (found && answers->kind == IMPORT_PAYMENTS &&
        !import_find_payers(source, answers, list, found))
        return false;
    for (guint i = 0; found && supervisors && i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        /* Two real payments or trainings can look exactly alike, so import_judge_entries() asks. */
        if (answers->kind >= IMPORT_PAYMENTS && strcmp(row->why, TEXT_OUT_REPEATED) == 0) {
            row->is_left_out = false;
            row->why = "";
        }
        if (row->payer && !row->sibling)
            judge_parts(answers, list, i, found);
        if (!row->is_left_out && !row->is_unplaced)
            take_person(source, answers, list, row, json_array_get(found, i));
        if (!row->is_left_out && row->provider[0])
            take_supervisor(list, row, json_object_get(supervisors, row->provider));
    }
    return found && supervisors;
}

/* ---- what renewal has ---- */

const char *import_title(const struct import_source *source, const struct import_answers *answers,
                         const json_t *endorsement)
{
    return wf_category_title(
        source->policy ? wf_policy_edition(source->policy, answers->today) : NULL,
        (int)wf_number_in(endorsement, "category"), (int)wf_number_in(endorsement, "ageLine"));
}

static enum import_standing standing_of(const json_t *one)
{
    int64_t status = wf_number_in(one, "status");
    return status == STATUS(EMERITUS)             ? IMPORT_EMERITUS
           : status == STATUS(LAPSED)             ? IMPORT_LAPSED
           : status == STATUS(INACTIVE_VOLUNTARY) ? IMPORT_ON_LEAVE
                                                  : IMPORT_ACTIVE;
}

static wf_date until_of(const json_t *one)
{
    return wf_flag_in(one, "isDueAssumed") ? 0 : (wf_date)wf_number_in(one, "heldUntil");
}

/* Whether the endorsement on record has the row's status. An active row also fits a released
 * endorsement that has ended since: the list is merely older. */
static bool has_status(const struct import_row *row, const json_t *one)
{
    bool is_same =
        standing_of(one) == (row->standing == IMPORT_INACTIVE ? IMPORT_LAPSED : row->standing);
    if (!wf_flag_in(one, "isReplaceable"))
        return is_same || row->standing == IMPORT_ACTIVE;
    return is_same && wf_number_in(one, "leaveEndsOn") == row->leave_until;
}

static void note_replaced(struct import_list *list, struct import_row *row, const json_t *one)
{
    row->whose.replaces.import =
        g_string_chunk_insert_const(list->texts, wf_text_in(one, "importId"));
    row->whose.replaces.endorsed = (wf_date)wf_number_in(one, "endorsedOn");
    row->whose.replaces.is_start_assumed = wf_flag_in(one, "isStartAssumed");
    row->whose.replaces.until = until_of(one);
    row->whose.replaces.standing = standing_of(one);
    row->whose.replaces.leave_until = (wf_date)wf_number_in(one, "leaveEndsOn");
    if (wf_number_in(one, "status") == STATUS(ACTIVE) &&
        wf_number_in(one, "since") > row->whose.replaces.endorsed)
        row->whose.replaces.reinstated = (wf_date)wf_number_in(one, "since");
}

/* Compares the row with the person's endorsement of the same category and age line.  The first case that fits
 * decides:
 *   the same dates and status                  the row is on record
 *   the one on record "isReplaceable"          the row corrects it
 *   the same, but on record for longer         the row is on record, and outdated
 *   anything else                              the row is left out
 * A row that is not on record is also left out if the policy has no emeritus status for it, or if its renewal date
 * is too long ago. */
static void judge_endorsement(const struct import_source *source, struct import_list *list,
                              struct import_row *row, const json_t *endorsements, wf_date today)
{
    const struct wf_association *policy = source->policy;
    for (size_t i = 0; i < json_array_size(endorsements); i++) {
        const json_t *one = json_array_get(endorsements, i),
                     *granted = json_object_get(one, "granted");
        /* A row that has the endorsement as it was first granted would take back a correction made since. */
        if (wf_number_in(granted, "category") == row->category &&
            wf_number_in(granted, "ageLine") == row->age_line &&
            wf_number_in(granted, "endorsedOn") == row->endorsed)
            import_leave_out(row, TEXT_OUT_CORRECTED);
        if (wf_number_in(one, "category") != row->category ||
            wf_number_in(one, "ageLine") != row->age_line)
            continue;
        wf_date until = until_of(one);
        /* A list that does not know the day agrees with any that is on record. */
        if (row->is_start_assumed) {
            row->endorsed = (wf_date)wf_number_in(one, "endorsedOn");
            row->is_start_assumed = wf_flag_in(one, "isStartAssumed");
        }
        bool has_same_start = wf_number_in(one, "endorsedOn") == row->endorsed &&
                              wf_flag_in(one, "isStartAssumed") == row->is_start_assumed;
        row->has_ended =
            row->standing == IMPORT_ACTIVE && wf_number_in(one, "status") != STATUS(ACTIVE);
        row->is_on_record = has_same_start && until == row->until && has_status(row, one);
        if (row->is_on_record)
            return;
        if (wf_flag_in(one, "isReplaceable"))
            note_replaced(list, row, one);
        else if (has_status(row, one) && has_same_start && until > row->until)
            row->is_on_record = row->is_outdated = true;
        else if (!has_status(row, one) || row->has_ended)
            import_leave_out(row, TEXT_OUT_OTHER_STATUS);
        else
            import_leave_out(row, TEXT_OUT_KNOWN);
        if (row->is_on_record)
            return;
        if (strcmp(row->why, TEXT_OUT_KNOWN) == 0 && until)
            row->whose.hint =
                import_format_text(list, TEXT_HAS_DAYS,
                                   {"date", wf_flag_in(one, "isStartAssumed")
                                                ? TEXT_SOME_DAY
                                                : wf_day(import_locale(source),
                                                         (wf_date)wf_number_in(one, "endorsedOn"))},
                                   {"until", wf_day(import_locale(source), until)});
    }
    if (policy && row->standing == IMPORT_EMERITUS && !wf_policy_edition(policy, today)->emeritus)
        import_leave_out(row, TEXT_OUT_NO_EMERITUS);
    if (policy && row->standing == IMPORT_ACTIVE && !row->is_renewing && row->until < today &&
        wf_policy_grace_end(wf_policy_edition(policy, row->until), row->until) < today)
        import_leave_out(row, TEXT_OUT_OVER);
    if (row->until != 0 && row->until < YEAR_2000)
        import_leave_out(row, TEXT_OUT_TOO_OLD);
    if (strcmp(row->why, TEXT_OUT_OVER) == 0)
        row->whose.hint = TEXT_COULD_BE_LAPSED;
}

static char *kind_key(const struct import_row *row, int64_t category, int64_t age_line)
{
    return g_strdup_printf("%s %d %d", row->id, (int)category, (int)age_line);
}

void import_ask_corrections(struct import_list *list)
{
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        if (!row->whose.doubt || !import_has_part(row, IMPORT_PART_FACT))
            continue;
        g_autofree char *option =
            g_strdup_printf("--on-record %u=skip (or %u=take)", row->number, row->number);
        import_list_ask(list, row, "on-record", option, row->whose.doubt);
        import_offer(list, row, "skip", TEXT_IS_CORRECTION);
        import_offer(list, row, "take", TEXT_IS_SECOND);
    }
}

/* Asks whether a new endorsement corrects one on record that this list lacks. That is suspected if
 * the old one has the same date, or came from a list that is not released yet. `listed` has the
 * kind_key() of every row. */
static void judge_addition(const struct import_source *source, const struct import_answers *answers,
                           struct import_list *list, struct import_row *row,
                           const json_t *endorsements, GHashTable *listed, GHashTable *on_record)
{
    const json_t *dropped = NULL;
    FOR_EACH_IN (one, endorsements) {
        int64_t category = wf_number_in(one, "category"), age_line = wf_number_in(one, "ageLine");
        g_autofree char *key = kind_key(row, category, age_line);
        if (category == row->category && age_line == row->age_line)
            return;
        if (!g_hash_table_contains(listed, key) &&
            (wf_number_in(one, "endorsedOn") == row->endorsed || wf_flag_in(one, "isReplaceable")))
            dropped = one;
    }
    const char *answer = dropped ? import_indexed_answer(on_record, row->number) : "take";
    if (g_strcmp0(answer, "skip") == 0)
        import_leave_out(row, TEXT_OUT_CORRECTION);
    else if (g_strcmp0(answer, "take") != 0)
        row->whose.doubt = import_format_text(
            list, TEXT_MAY_BE_CORRECTION, {"person", import_row_person(list, row)},
            {"endorsement", import_title(source, answers, dropped)},
            {"date", wf_day(import_locale(source), (wf_date)wf_number_in(dropped, "endorsedOn"))});
    else if (json_array_size(endorsements) > 0)
        import_add_note(list, row, TEXT_COMES_BESIDE);
}

/* The phrase for how an endorsement on record ended, if importing the row would bypass a
 * reinstatement; else NULL. */
static const char *ending_of(const struct import_row *row, const json_t *one)
{
    int64_t status = wf_number_in(one, "status"), cause = wf_number_in(one, "endedBy");
    bool is_older = row->endorsed <= wf_number_in(one, "since"),
         brings_back = row->standing == IMPORT_ACTIVE && !row->whose.has_active;
    if (status == STATUS(ARCHIVED) && (cause || wf_flag_in(one, "hasMoved")) &&
        (is_older || brings_back))
        return cause == ENDORSE__V1__ENDING_CAUSE__ENDING_RESIGNATION  ? TEXT_DID_RESIGN
               : cause == ENDORSE__V1__ENDING_CAUSE__ENDING_RETIREMENT ? TEXT_DID_RETIRE
               : cause == ENDORSE__V1__ENDING_CAUSE__ENDING_MOVE       ? TEXT_DID_MOVE
               : cause                                                 ? TEXT_DID_END
                                                                       : TEXT_DID_TRANSFER;
    if (!brings_back || status == STATUS(INACTIVE_SANCTION))
        return NULL;
    /* Until the release, a list may correct the status that a list brought. */
    if (status == STATUS(INACTIVE_VOLUNTARY))
        return row->whose.replaces.import ? NULL : TEXT_DID_LEAVE;
    if (status == STATUS(EMERITUS))
        return row->whose.replaces.import ? NULL : TEXT_DID_EMERITUS;
    if (status == STATUS(LAPSED))
        return is_older && !wf_flag_in(one, "isReplaceable") ? TEXT_DID_LAPSE : NULL;
    return is_older ? TEXT_DID_END : NULL;
}

/* The question names the latest ending. */
static void note_ending(const struct import_source *source, const struct import_answers *answers,
                        struct import_list *list, struct import_row *row,
                        const json_t *endorsements)
{
    const json_t *last = NULL;
    FOR_EACH_IN (one, endorsements) {
        if (ending_of(row, one) && wf_number_in(one, "since") >= wf_number_in(last, "since"))
            last = one;
    }
    if (row->whose.has_died)
        row->whose.ending =
            import_format_text(list, TEXT_AFTER_DEATH, {"person", import_row_person(list, row)});
    else if (last)
        row->whose.ending = import_format_text(
            list, wf_flag_in(last, "isUndated") ? TEXT_AFTER_UNDATED_ENDING : TEXT_AFTER_ENDING,
            {"person", import_row_person(list, row)}, {"ended", ending_of(row, last)},
            {"date", wf_day(import_locale(source), (wf_date)wf_number_in(last, "since"))},
            {"endorsement", import_title(source, answers, last)},
            {"effect", row->standing == IMPORT_ACTIVE ? TEXT_WOULD_BE_LISTED : TEXT_WOULD_OUTLAST});
}

static void note_standing(const struct import_source *source, const struct import_answers *answers,
                          struct import_list *list, struct import_row *row, const json_t *standing)
{
    const json_t *endorsements = json_object_get(standing, "endorsements");
    g_autoptr(GString) titles = g_string_new(NULL);
    row->whose.missed = import_missed_of(standing);
    for (size_t i = 0; i < json_array_size(endorsements); i++) {
        const json_t *one = json_array_get(endorsements, i);
        const char *title = import_title(source, answers, one);
        wf_date from = (wf_date)wf_number_in(one, "hoursFrom");
        row->whose.hours_from = i ? MIN(row->whose.hours_from, from) : from;
        bool is_active = wf_number_in(one, "status") == STATUS(ACTIVE);
        row->whose.has_active |= is_active;
        g_string_append_printf(
            titles, "%s%s", i ? ", " : "",
            is_active ? title : import_format_text(list, TEXT_HAS_ENDED, {"endorsement", title}));
    }
    if (titles->len && answers->kind == IMPORT_ENDORSEMENTS)
        row->whose.has =
            import_format_text(list, TEXT_HAS_ENDORSEMENTS, {"endorsements", titles->str});
    if (!row->whose.has)
        row->whose.has = "";
    row->is_endorsed = titles->len > 0;
    row->whose.is_unlisted = wf_flag_in(standing, "unlisted");
    row->whose.takes_listing = row->is_unlisted && row->is_endorsed && !row->whose.is_unlisted;
}

json_t *import_ask_by_id(const struct import_source *source, enum wf_message owner,
                         const json_t *ids)
{
    json_auto_t *all = json_object();
    g_autoptr(GString) some = g_string_new(NULL);
    bool is_answered = true;
    for (size_t i = 1; i <= json_array_size(ids); i++) {
        g_string_append_printf(some, "%s ", json_string_value(json_array_get(ids, i - 1)));
        /* Sends the IDs when ROWS_AT_ONCE are collected, and after the last one. */
        if (i % ROWS_AT_ONCE && i < json_array_size(ids))
            continue;
        is_answered &= json_object_update(all, source->ask(source->context, owner, "rows",
                                                           json_pack("{s:s s:b}", "ids", some->str,
                                                                     "mustBeWhole", true))) == 0;
        (void)g_string_truncate(some, 0);
        show_progress(source, i, json_array_size(ids));
    }
    return is_answered ? json_incref(all) : NULL;
}

/* A new person has no standing. */
static json_t *ask_standings(const struct import_source *source, const struct import_list *list)
{
    json_auto_t *ids = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        if (import_has_part(row, IMPORT_PART_FACT) && row->is_there)
            wf_append(ids, json_string(row->id));
    }
    return import_ask_by_id(source, WF_MESSAGE_RENEWALS_READ, ids);
}

static void note_shared(const struct import_answers *answers, struct import_list *list,
                        struct import_row *row)
{
    if (answers->kind != IMPORT_ENDORSEMENTS || !import_has_part(row, IMPORT_PART_FACT))
        return;
    if (row->is_on_record || row->whose.replaces.import)
        import_share(list, row,
                     row->is_on_record ? IMPORT_SHARES_ENDORSEMENT : row->whose.replaces.import);
    if (row->email[0] && row->whose.email && wf_email_is_same(row->email, row->whose.email))
        import_share(list, row, IMPORT_SHARES_EMAIL);
}

bool import_judge_standings(const struct import_source *source,
                            const struct import_answers *answers, struct import_list *list)
{
    json_auto_t *all = ask_standings(source, list);
    g_autoptr(GHashTable) listed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                          on_record = import_answers_index(answers->on_record);
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        if (row->is_there)
            (void)g_hash_table_add(listed, kind_key(row, row->category, row->age_line));
    }
    for (guint i = 0; all && i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        const json_t *endorsements = json_object_get(json_object_get(all, row->id), "endorsements");
        note_standing(source, answers, list, row, json_object_get(all, row->id));
        if (answers->kind == IMPORT_ENDORSEMENTS && import_has_part(row, IMPORT_PART_FACT))
            judge_endorsement(source, list, row, endorsements, answers->today);
        if (answers->kind == IMPORT_ENDORSEMENTS && import_has_part(row, IMPORT_PART_FACT))
            judge_addition(source, answers, list, row, endorsements, listed, on_record);
        if (answers->kind == IMPORT_ENDORSEMENTS && !row->is_on_record)
            note_ending(source, answers, list, row, endorsements);
        note_shared(answers, list, row);
    }
    return all != NULL;
}

/* Takes back in a row that was left out for disagreeing with the record about a day or a status, if it also takes
 * its person off the registry.  The row then changes only the listing. */
static void bring_only_listing(struct import_list *list, struct import_row *row)
{
    if (!row->is_left_out || row->questions || !row->is_known || !row->whose.takes_listing ||
        (strcmp(row->why, TEXT_OUT_KNOWN) != 0 && strcmp(row->why, TEXT_OUT_OTHER_STATUS) != 0 &&
         strcmp(row->why, TEXT_OUT_CORRECTED) != 0))
        return;
    import_add_note(list, row, TEXT_ONLY_LISTING);
    row->why = "";
    row->is_left_out = row->has_ended = false;
    row->is_on_record = row->is_outdated = true;
    row->whose.takes_address = row->whose.takes_contact = row->whose.takes_membership = false;
}

void import_add_notes(struct import_list *list)
{
    static const char *const standings[] = {[IMPORT_ACTIVE] = "",
                                            [IMPORT_LAPSED] = TEXT_COMES_LAPSED,
                                            [IMPORT_INACTIVE] = TEXT_COMES_INACTIVE,
                                            [IMPORT_EMERITUS] = TEXT_COMES_EMERITUS,
                                            [IMPORT_ON_LEAVE] = TEXT_COMES_ON_LEAVE};
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        bring_only_listing(list, row);
        bool differs = row->is_on_record && row->has_ended;
        if ((row->is_outdated || differs) && !import_brings_more(row))
            import_leave_out(row, differs ? TEXT_OUT_OTHER_STATUS : TEXT_OUT_HERE);
        if (row->is_unlisted && !row->questions && (!row->is_left_out || row->whose.takes_listing))
            import_remark(list, row->number,
                          row->is_left_out ? TEXT_STAYS_LISTED : TEXT_COMES_UNLISTED);
        if (row->category && row->whose.is_unlisted && !row->is_unlisted && !row->questions)
            import_remark(list, row->number, TEXT_STAYS_UNLISTED);
        import_add_note(list, row, row->is_unlisted ? TEXT_COMES_UNLISTED : "");
        if (row->is_left_out && row->whose.takes_address && !row->whose.hint)
            row->whose.hint =
                import_format_text(list, TEXT_ADDRESS_NOT_TAKEN, {"email", row->email});
        import_add_note(list, row,
                        differs             ? TEXT_ENDORSEMENT_ENDED
                        : row->is_on_record ? TEXT_ENDORSEMENT_HERE
                                            : standings[row->standing]);
    }
    import_note_same_records(list);
}

bool import_is_named(const char *name, const json_t *person)
{
    char listed[WF_NAME_MAX + 1], on_record[WF_NAME_MAX + 1];
    wf_name_bare(name, listed, sizeof listed);
    wf_name_bare(wf_text_in(person, "name"), on_record, sizeof on_record);
    return wf_flag_in(person, "hasEmail") || wf_flag_in(person, "hadName") ||
           (listed[0] && wf_names_are_same(listed, on_record));
}
