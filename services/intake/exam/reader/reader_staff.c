#include "reader_staff.h"

#include "account.h"
#include "reader_codec.h"
#include "wf_arena.h"
#include "wf_log.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

/* ---- who is staff ---- */

static bool is_account_of(const struct account_member *member, const struct wf_person_card *person)
{
    return account_tie_of(&member->state, person->id) == ACCOUNT_TIED ||
           (person->email[0] && g_ascii_strcasecmp(member->card.email, person->email) == 0) ||
           (person->sign_in[0] && g_ascii_strcasecmp(member->card.email, person->sign_in) == 0);
}

static void add_place(struct conflict_set *set, const char *place)
{
    conflict_of_staff(set, strcmp(place, STAFF_NETWORK) == 0 ? STAFF_OPS : place);
}

/* No one forgets a portfolio when their role ends.  Applications know a reviewer or an advisor by the account's ID, or
 * by one that is tied to it. */
static void add_account(struct conflict_set *set, const struct account_member *member)
{
    enum { READ_PORTFOLIOS = STAFF_COORDINATOR | STAFF_STAND_IN | STAFF_AUDITOR | STAFF_REGISTRAR };
    const struct account_state *account = &member->state;
    for (int32_t i = 0; i < account->grant_count; i++) {
        if (account->grants[i].role & (READ_PORTFOLIOS | STAFF_OPERATIONS))
            add_place(set, account->grants[i].association);
    }
    for (int32_t i = 0; i < account->former_count; i++) {
        if (account->former[i].roles & READ_PORTFOLIOS)
            add_place(set, account->former[i].association);
    }
    conflict_of_id(set, member->card.id);
    for (int32_t i = 0; i < account->grant_count; i++)
        conflict_of_id(set, account->grants[i].person);
    for (int32_t i = 0; i < account->tie_count; i++) {
        if (account->ties[i].kind == ACCOUNT_TIED)
            conflict_of_id(set, account->ties[i].person);
    }
}

/* The accounts come in the order of their IDs, so that the same tokens compare as equal. */
static int add_tokens(struct intake *intake, GHashTable *team, const char *person,
                      struct conflict_set *set, struct wf_error *error)
{
    struct paper_record record;
    if (paper_record_open(intake, person, &record, error) < 0)
        return -1;
    g_autoptr(GList) ids = g_list_sort(g_hash_table_get_keys(team), (GCompareFunc)strcmp);
    for (const GList *id = ids; id; id = id->next) {
        if (is_account_of(g_hash_table_lookup(team, id->data), &record.card))
            add_account(set, g_hash_table_lookup(team, id->data));
    }
    conflict_of_reader(set, &record);
    paper_record_close(&record);
    return 0;
}

int reader_tokens(struct intake *intake, const char *person, struct conflict_set *set,
                  struct wf_error *error)
{
    GHashTable *team = account_members(intake, error);
    return team ? add_tokens(intake, team, person, set, error) : -1;
}

/* ---- when roles change ---- */

static void on_touched(void *context, const struct wf_outcome *outcome)
{
    (void)context;
    (void)outcome;
}

/* As a request, because the reader may belong to another instance. */
void reader_touch(const struct intake *intake, const char *reader, char *person, bool erased)
{
    Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
    struct wf_buffer packed = {0};
    g_autofree char *to = g_strconcat("intake/reader/", reader, NULL);
    g_autofree char *key = g_uuid_string_random();
    message.person_id = person;
    message.erased = message.readdressed = erased;
    wf_pack(&message.base, &packed);
    wf_worker_ask(intake->worker, &(struct wf_ask){.message = WF_MESSAGE_PERSON_TOUCHED_READER,
                                                   .to = to,
                                                   .actor = "account",
                                                   .key = key,
                                                   .traceparent = "",
                                                   .payload = wf_buffer_bytes(&packed),
                                                   .timeout = 10 * WF_SECOND,
                                                   .done = on_touched});
    wf_buffer_fini(&packed);
}

static int recheck_one(struct intake *intake, GHashTable *team, const char *reader,
                       struct wf_error *error)
{
    struct reader_state state = {0};
    struct conflict_set set = {.key = intake->conflict_key};
    if (reader_load(intake, reader, &state, error) < 0)
        return -1;
    if (state.state != READER_KNOWN || state.redacts || state.erased)
        return 0;
    if (add_tokens(intake, team, state.person, &set, error) < 0)
        return -1;
    /* A job that is under way may have seen the old roles. */
    if (state.due != 0 || memcmp(set.tokens, state.tokens, sizeof set.tokens) != 0)
        reader_touch(intake, reader, state.person, false);
    return 0;
}

/* One that cannot be read does not stop the others. */
static int recheck_all(struct intake *intake, GHashTable *team, struct wf_error *error)
{
    g_auto(GStrv) readers = reader_index(intake, READER_INDEX, error);
    int result = readers ? 0 : -1;
    for (size_t i = 0; readers && readers[i]; i++)
        result |= recheck_one(intake, team, readers[i], error);
    return result;
}

void reader_recheck(struct intake *intake, const char *reader)
{
    struct wf_error error = {0};
    GHashTable *team = account_members(intake, &error);
    if (!team || (reader ? recheck_one(intake, team, reader, &error)
                         : recheck_all(intake, team, &error)) < 0)
        wf_log(WF_LOG_PAPER_JOB, "cause=%s", error.text);
}
