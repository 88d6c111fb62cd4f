#include "reader_staff.h"

#include "account.h"
#include "reader_codec.h"
#include "wf_arena.h"
#include "wf_log.h"
#include "wf_member.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

/* ---- who is staff ---- */

struct team {
    json_t *grants;
    struct wf_person_card *cards; /* of each grant's account */
    size_t count;
};

static const char *grant_text(const struct team *team, size_t i, const char *name)
{
    return json_string_value(json_object_get(json_array_get(team->grants, i), name));
}

/* Close it after a failure too. */
static int team_open(struct intake *intake, struct team *team, struct wf_error *error)
{
    team->grants = account_team(intake, "", STAFF_ANY_ROLE, error);
    team->count = json_array_size(team->grants);
    team->cards = g_new0(struct wf_person_card, team->count + 1);
    if (!team->grants)
        return -1;
    for (size_t i = 0; i < team->count; i++)
        (void)g_strlcpy(team->cards[i].id, grant_text(team, i, "account"),
                        sizeof team->cards[i].id);
    return wf_people_read(wf_worker_store(intake->worker), intake->person_key, team->cards,
                          team->count, error);
}

static void team_close(struct team *team)
{
    explicit_bzero(team->cards, team->count * sizeof *team->cards);
    g_free(team->cards);
    json_decref(team->grants);
}

static bool is_granted_to(const struct team *team, size_t i, const struct wf_person_card *person)
{
    return strcmp(grant_text(team, i, "person"), person->id) == 0 ||
           (person->email[0] && g_ascii_strcasecmp(team->cards[i].email, person->email) == 0) ||
           (person->sign_in[0] && g_ascii_strcasecmp(team->cards[i].email, person->sign_in) == 0);
}

static void add_roles(struct conflict_set *set, const struct team *team, const char *account)
{
    for (size_t i = 0; i < team->count; i++) {
        json_int_t role = wf_number_in(json_array_get(team->grants, i), "role");
        if (role & (STAFF_COORDINATOR | STAFF_AUDITOR | STAFF_OPERATIONS) &&
            strcmp(team->cards[i].id, account) == 0)
            conflict_of_staff(set, grant_text(team, i, "association"));
    }
}

static int add_tokens(struct intake *intake, const struct team *team, const char *person,
                      struct conflict_set *set, struct wf_error *error)
{
    struct paper_record record;
    if (paper_record_open(intake, person, &record, error) < 0)
        return -1;
    for (size_t i = 0; i < team->count; i++) {
        if (is_granted_to(team, i, &record.card))
            add_roles(set, team, team->cards[i].id);
    }
    conflict_of_reader(set, &record);
    paper_record_close(&record);
    return 0;
}

int reader_tokens(struct intake *intake, const char *person, struct conflict_set *set,
                  struct wf_error *error)
{
    struct team team;
    bool failed = team_open(intake, &team, error) || add_tokens(intake, &team, person, set, error);
    team_close(&team);
    return failed ? -1 : 0;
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

static int recheck_one(struct intake *intake, const struct team *team, const char *reader,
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
static int recheck_all(struct intake *intake, const struct team *team, struct wf_error *error)
{
    g_auto(GStrv) readers = reader_index(intake, READER_INDEX, error);
    int result = readers ? 0 : -1;
    for (size_t i = 0; readers && readers[i]; i++)
        result |= recheck_one(intake, team, readers[i], error);
    return result;
}

void reader_recheck(struct intake *intake, const char *reader)
{
    struct team team;
    struct wf_error error = {0};
    int result = team_open(intake, &team, &error);
    if (result == 0)
        result = reader ? recheck_one(intake, &team, reader, &error)
                        : recheck_all(intake, &team, &error);
    if (result < 0)
        wf_log(WF_LOG_PAPER_JOB, "cause=%s", error.text);
    team_close(&team);
}
