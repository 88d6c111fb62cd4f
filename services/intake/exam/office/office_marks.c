/* Adds to a question for the exam program what it needs to keep an office's members from papers with which they have a
 * conflict.  Exam knows no association or person, so all of this is sent as marks: words in a space-separated list,
 * each a conflict token in hexadecimal, a reader's random name, or an operator's ID.  The question gets the office's
 * own token, the marks of each chief reader and committee member, and the tokens that the asker's own papers would
 * have.  A struct own is a staff account with the records that are its holder's. */
#include "office.h"

#include "exam_tier.h"
#include "operator_seal.h"
#include "person_core.h"
#include "reader_knows.h"
#include "reader_roll.h"
#include "reader_staff.h"
#include "wf_member.h"

#include <sodium.h>

static void mark(GString *marks, const char *word)
{
    if (word[0])
        g_string_append_printf(marks, "%s%s", marks->len ? " " : "", word);
}

static void mark_tokens(GString *marks, const struct conflict_set *set)
{
    char hex[2 * INTAKE_PAPER_TOKEN + 1];
    for (int32_t i = 0; i < set->count; i++)
        mark(marks, sodium_bin2hex(hex, sizeof hex, set->tokens[i].bytes, INTAKE_PAPER_TOKEN));
}

static void put_tokens(json_t *asked, const char *name, const struct conflict_set *set)
{
    g_autoptr(GString) marks = g_string_new("");
    mark_tokens(marks, set);
    wf_put_text(asked, name, marks->str);
}

static void add_as_writer(struct conflict_set *set, const GPtrArray *ids)
{
    static const Endorse__V1__PersonProfileChanged none = ENDORSE__V1__PERSON_PROFILE_CHANGED__INIT;
    for (guint i = 0; i < ids->len; i++) {
        struct intake_paper_record record = {.profile = &none};
        (void)g_strlcpy(record.card.id, ids->pdata[i], sizeof record.card.id);
        conflict_of_writer(set, &record);
    }
}

/* Sets "own": the tokens that a paper would have if one of the member's records, or one tied to their account, had
 * written it. */
static void put_own(json_t *asked, const struct own *member, const GPtrArray *records)
{
    struct conflict_set written = {.key = member->intake->exam->conflict_key};
    g_autoptr(GPtrArray) ties = own_ties(member->intake, member->member);
    add_as_writer(&written, records);
    add_as_writer(&written, ties);
    put_tokens(asked, "own", &written);
}

/* Sets "office": the token of the office's association, or "" for the network's office. */
static void put_office(json_t *asked, const struct own *own)
{
    struct conflict_set office = {.key = own->intake->exam->conflict_key};
    if (strcmp(own->scope, STAFF_NETWORK) != 0)
        conflict_of_staff(&office, own->scope);
    put_tokens(asked, "office", &office);
}

/* Maps operators' IDs to their person IDs, for the operators who have one. */
static int list_operators(const struct intake *intake, json_t *persons, struct wf_error *error)
{
    g_auto(GStrv) ids = operator_ids(intake, error);
    for (size_t i = 0; ids && ids[i]; i++) {
        struct operator_state state = {0};
        struct intake_paper_signer signer = {0};
        if (operator_load(intake, ids[i], &state, &signer, error))
            return -1;
        wf_put_optional(persons, ids[i], state.person);
    }
    return ids ? 0 : -1;
}

/* Adds a member's random names as a reader, and the people whom they listed at the desk. */
static int mark_as_reader(const struct own *member, GString *marks, struct conflict_set *conflicts,
                          struct wf_error *error)
{
    g_auto(GStrv) names = reader_names_of_account(member->intake, member->member, error);
    for (size_t i = 0; names && names[i]; i++) {
        const struct reader_entry *reader = reader_roll_find(member->intake, names[i], error);
        if (!reader || reader_knows_tokens(member->intake, &reader->state.knows, conflicts, error))
            return -1;
        mark(marks, names[i]);
    }
    return names ? 0 : -1;
}

/* Puts the member's marks under their account's ID in "members", and also sets "own" if they are the asker.  A
 * member has the conflicts that they would have as a reader.  A record with their name counts as theirs. */
static int mark_member(struct own *member, json_t *operators, json_t *asked, bool is_asker,
                       struct wf_error *error)
{
    struct intake *intake = member->intake;
    struct conflict_set conflicts = {.key = intake->exam->conflict_key};
    g_autoptr(GPtrArray) records = own_closed_records(member);
    g_autoptr(GString) marks = g_string_new("");
    const char *account = member->member->card.id, *id;
    const json_t *person_id;
    if (reader_tokens_among(intake, member->members, account, &conflicts, error))
        return -1;
    for (guint i = 0; i < records->len; i++) {
        g_autofree struct person_state *person = g_new0(struct person_state, 1);
        if (own_load_person(member, records->pdata[i], person, error) ||
            reader_tokens_among(intake, member->members, records->pdata[i], &conflicts, error))
            return -1;
        mark(marks, person->reader);
    }
    json_object_foreach(operators, id, person_id)
    {
        if (own_relation(member, json_string_value(person_id)) != OWN_OTHER)
            mark(marks, id);
    }
    if (mark_as_reader(member, marks, &conflicts, error))
        return -1;
    conflict_add_short_names(&conflicts, INTAKE_PAPER_TOKENS);
    mark_tokens(marks, &conflicts);
    wf_put_text(json_object_get(asked, "members"), account, marks->str);
    if (is_asker)
        put_own(asked, member, records);
    return 0;
}

int office_mark_question(const struct own *own, json_t *asked, struct wf_error *error)
{
    json_auto_t *operators = json_object();
    put_office(asked, own);
    wf_put(asked, "members", json_object());
    int result = list_operators(own->intake, operators, error);
    g_autoptr(GList) all = g_hash_table_get_values(own->members);
    for (const GList *at = all; at && result == 0; at = at->next) {
        const struct account_member *account = at->data;
        struct own member;
        if (!(account_roles_at(&account->state, own->scope) & STAFF_BLIND))
            continue;
        own_open_beside(&member, own, account, own->scope);
        result = mark_member(&member, operators, asked, account == own->member, error);
        own_close(&member);
    }
    return result;
}

static void add_chiefs(json_t *chiefs, const struct own *own, const char *scope)
{
    g_autoptr(GList) all = g_hash_table_get_values(own->members);
    for (const GList *at = all; at; at = at->next) {
        const struct account_member *account = at->data;
        struct own chief;
        if (!(account_roles_at(&account->state, scope) & STAFF_CHIEF_READER))
            continue;
        own_open_beside(&chief, own, account, scope);
        g_autoptr(GPtrArray) records = own_closed_records(&chief);
        json_t *row = json_object();
        put_office(row, &chief);
        put_own(row, &chief, records);
        wf_append(chiefs, row);
        own_close(&chief);
    }
}

void office_mark_chiefs(const struct own *own, json_t *asked)
{
    const struct wf_policy_book *book = own->intake->policy.book;
    json_t *chiefs = json_array();
    add_chiefs(chiefs, own, STAFF_NETWORK);
    for (int32_t i = 0; i < book->count; i++)
        if (wf_office_serves(own->scope, book->associations[i].id))
            add_chiefs(chiefs, own, book->associations[i].id);
    put_office(asked, own);
    wf_put(asked, "chiefs", chiefs);
}
