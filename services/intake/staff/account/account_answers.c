/* Answers what every page of the staff's workspace may ask: who is signed in, who works here, people's names, and an
 * act's result.  Each *_answer function takes its arguments as JSON in a StaffQuestion, and the braces in the comment
 * above it list them.  Today is the page of waiting work, for which an account remembers its visits and the lines that
 * were set aside. */
#include "account_acts.h"

#include "own_witness.h"
#include "person_directory.h"
#include "person_visible_names.h"
#include "portal_admit.h"
#include "wf_email.h"
#include "wf_json.h"
#include "wf_people.h"
#include "wf_pick.h"
#include "wf_results.h"
#include "wf_slice.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <sodium.h>

/* Adds name and email to each row, by the id in its member `key`. */
static int add_names(struct intake *intake, json_t *rows, const char *key, struct wf_error *error)
{
    size_t count = json_array_size(rows);
    g_autofree struct wf_person_card *cards = g_new0(struct wf_person_card, count + 1);
    for (size_t i = 0; i < count; i++)
        (void)g_strlcpy(cards[i].id, wf_text_in(json_array_get(rows, i), key), sizeof cards[i].id);
    if (wf_people_read(wf_worker_store(intake->worker), intake->person_key, cards, count, error))
        return -1;
    for (size_t i = 0; i < count; i++) {
        wf_put(json_array_get(rows, i), "name", json_string(cards[i].name));
        wf_put(json_array_get(rows, i), "email", json_string(cards[i].email));
    }
    return 0;
}

static void add_today(json_t *answer, const struct account_state *account, const char *association)
{
    json_t *aside = json_array();
    for (int32_t i = 0; i < account->aside_count; i++) {
        const struct account_mark *mark = &account->aside[i];
        if (strcmp(mark->association, association) == 0)
            wf_append(aside, json_pack("{s:I, s:i}", "line", (json_int_t)mark->line, "until",
                                       mark->until));
    }
    wf_put(answer, "aside", aside);
    FOR_EACH (grant, grants, account) {
        if (grant->role != account_today_role(account, association) ||
            strcmp(grant->association, association) != 0)
            continue;
        wf_put_number(answer, "visit", grant->visit);
        wf_put_number(answer, "visitBefore", grant->visit_before);
        wf_put_number(answer, "toldOn", grant->notified_on);
    }
}

/* Operations has no Today, but its account remembers which conditions it was told of. */
static void add_conditions_notified(json_t *answer, const struct account_state *account)
{
    FOR_EACH (grant, grants, account) {
        if (grant->role == STAFF_OPERATIONS)
            wf_put_number(answer, "toldOn", grant->notified_on);
    }
    for (int32_t i = 0; i < account->notified_count; i++) {
        if (strcmp(account->emailed[i].association, STAFF_OPS) == 0)
            wf_put_flag(answer, "wasTold", true);
    }
}

static void add_checks(json_t *answer, const struct account_state *account, const json_t *asked)
{
    struct account_link link = {(uint32_t)wf_number_in(asked, "link"),
                                wf_number_in(asked, "until")};
    const char *hex = wf_text_in(asked, "session");
    wf_time wall = wf_number_in(asked, "wall");
    uint8_t session[32] = {0};
    bool is_given =
        hex[0] && sodium_hex2bin(session, sizeof session, hex, strlen(hex), NULL, NULL, NULL) == 0;
    wf_put_flag(answer, "isSignedIn", is_given && account_has_session(account, session, wall));
    wf_put_flag(answer, "mailsLink", account_mails_link(account, wall));
    wf_put_flag(answer, "takesLink", account_takes_link(account, link, wall));
}

/* An account's ID comes from its address, which an earlier release may have stored with invisible marks.  Such an
 * account is {storedAs}, unless there is one without them too. */
static int add_stored_as(struct intake *intake, const char *email, json_t *answer,
                         struct wf_error *error)
{
    GHashTable *members = account_members(intake, error);
    g_autoptr(GList) all = members ? g_hash_table_get_values(members) : NULL;
    for (const GList *at = all; at; at = at->next) {
        const struct account_member *member = at->data;
        if (wf_email_is_same(member->card.email, email) &&
            (!json_object_get(answer, "storedAs") ||
             g_ascii_strcasecmp(member->card.email, email) == 0))
            wf_put_text(answer, "storedAs", member->card.id);
    }
    return members ? 0 : -1;
}

/* {wall, session?, link?, until?, email?}, or a {view} of own_answers.c */
int account_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                   const char *id, const void *state, struct wf_buffer *reply,
                   struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    const struct account_state *account = state;
    (void)worker;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    if (json_object_get(asked, "view"))
        return own_answer(service, payload, id, reply, error);
    json_auto_t *rows = json_pack("[{s:s, s:o, s:i}]", "account", id, "grants",
                                  account_grants(id, account), "mailsOff", (int)account->mails_off);
    json_t *answer = json_array_get(rows, 0);
    if (add_names(service, rows, "account", error) ||
        (wf_text_in(asked, "email")[0] &&
         !wf_email_is_same(wf_text_in(answer, "email"), wf_text_in(asked, "email")) &&
         add_stored_as(service, wf_text_in(asked, "email"), answer, error)))
        return -1;
    wf_put_flag(answer, "isUnanswered", !account->answered_at);
    add_checks(answer, account, asked);
    add_today(answer, account, question->association);
    if (strcmp(question->association, STAFF_OPS) == 0)
        add_conditions_notified(answer, account);
    wf_json_dump(answer, reply);
    return 0;
}

/* Flags the association's staff who have died, so that a colleague there can end their roles. */
static int add_deaths(struct intake *intake, const char *association, const json_t *rows,
                      struct wf_error *error)
{
    GHashTable *members = account_members(intake, error);
    if (!members || person_directory_refresh(intake, error))
        return -1;
    FOR_EACH_IN (row, rows) {
        if (strcmp(wf_text_in(row, "association"), association) == 0 &&
            own_has_died(intake, g_hash_table_lookup(members, wf_text_in(row, "account"))))
            wf_put_flag(row, "hasDied", true);
    }
    return 0;
}

/* Keeps the rows of the accounts whose own record the person's is, or may be, as `isNamesake` then says. */
static int keep_accounts_of(struct intake *intake, const char *association, const char *person,
                            json_t *team, struct wf_error *error)
{
    if (own_refresh(intake, error))
        return -1;
    bool is_known = person_entry_is_known_at(person_directory_get(intake, person), association);
    for (size_t i = json_array_size(team); i-- > 0;) {
        json_t *row = json_array_get(team, i);
        struct own own;
        own_open_as_read(&own, intake, wf_text_in(row, "account"), association);
        enum own_kind kind = is_known ? own_relation(&own, person) : OWN_OTHER;
        own_close(&own);
        if (kind == OWN_OTHER)
            (void)json_array_remove(team, i);
        else
            wf_put_flag(row, "isNamesake", kind == OWN_NAMESAKE);
    }
    return 0;
}

/* {roles, everywhere?, needs?, person?, leftContacts?}: the staff with these roles, or account_left_contacts(), in slices.
 * With a {person}, only the accounts at
 * this association that may be theirs.  With {everywhere}, operations gets the staff
 * of all scopes.  Any other scope gets its own, the auditors of all associations, and the network's exam office.
 * "hasOperations" says only whether operations has anyone.  The question is refused if the account {needs} is
 * damaged. */
int account_team_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    (void)worker, (void)id, (void)state;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    bool asks_everywhere = wf_flag_in(asked, "everywhere") && !wf_text_in(asked, "person")[0];
    bool gets_all_staff = asks_everywhere && strcmp(question->association, STAFF_OPS) == 0;
    const char *scope = gets_all_staff ? "" : question->association;
    json_auto_t *team =
        wf_flag_in(asked, "leftContacts")
            ? account_left_contacts(service, scope, error)
            : account_team(service, scope, (uint32_t)wf_number_in(asked, "roles"), error);
    const char *person = wf_text_in(asked, "person");
    if (team && person[0] && keep_accounts_of(service, question->association, person, team, error))
        return -1;
    json_auto_t *auditors =
        team && asks_everywhere && !gets_all_staff
            ? account_team(service, STAFF_OPS,
                           (uint32_t)wf_number_in(asked, "roles") & STAFF_AUDITOR, error)
            : json_array();
    json_auto_t *office =
        team && asks_everywhere && !gets_all_staff &&
                strcmp(question->association, STAFF_NETWORK) != 0
            ? account_team(service, STAFF_NETWORK,
                           (uint32_t)wf_number_in(asked, "roles") & STAFF_EXAM_OFFICE, error)
            : json_array();
    json_auto_t *operations =
        team ? account_team(service, STAFF_OPS, STAFF_OPERATIONS, error) : NULL;
    uint32_t mark = 0;
    json_array_extend(team, office);
    json_array_extend(team, auditors);
    for (size_t i = 0; i < json_array_size(team); i++)
        mark = wf_slice_mark(mark, wf_text_in(json_array_get(team, i), "account"));
    struct wf_slice slice = wf_slice_of(asked, json_array_size(team), STAFF_NAMES_MAX, mark);
    json_auto_t *answer = slice.answer;
    for (size_t i = slice.from; i < slice.to; i++)
        json_array_append(slice.rows, json_array_get(team, i));
    wf_put_flag(answer, "hasOperations", json_array_size(operations) > 0);
    if (!operations || !auditors || !office ||
        account_team_require(service, wf_text_in(asked, "needs"), error) ||
        add_names(service, slice.rows, "account", error) ||
        add_deaths(service, question->association, slice.rows, error))
        return -1;
    wf_json_dump(answer, reply);
    return 0;
}

/* Gives each row of a pick the supervisor's ID, and keeps the ID that was asked for as "pick". */
static int follow_picks(struct intake *intake, const char *association, json_t *rows,
                        struct wf_error *error)
{
    if (ANY_IN(row, rows, wf_is_pick(wf_text_in(row, "id"))) &&
        person_directory_refresh(intake, error) < 0)
        return -1;
    FOR_EACH_IN (row, rows) {
        if (!wf_is_pick(wf_text_in(row, "id")))
            continue;
        wf_put_text(row, "pick", wf_text_in(row, "id"));
        wf_put_text(row, "id",
                    person_directory_picked(intake, wf_text_in(row, "pick"), association));
    }
    return 0;
}

/* {ids} */
int account_names_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    (void)worker, (void)id, (void)state;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    json_auto_t *rows = json_array();
    const json_t *ids = json_object_get(asked, "ids");
    for (size_t i = 0; i < MIN(json_array_size(ids), STAFF_NAMES_MAX); i++) {
        const char *person = json_string_value(json_array_get(ids, i));
        if (person && wf_id_is_valid(person) &&
            (!(question->role & (STAFF_OPERATIONS | STAFF_BLIND)) || wf_is_staff_account(person)))
            wf_append(rows, json_pack("{s:s}", "id", person));
    }
    if (follow_picks(service, question->association, rows, error) ||
        person_cards_fill(service, question->association, rows, error))
        return -1;
    FOR_EACH_IN (row, rows) {
        if (json_object_get(row, "pick"))
            wf_put_text(row, "id", wf_text_in(row, "pick"));
    }
    wf_json_dump(rows, reply);
    return 0;
}

/* {subject, key}: a packed EventResult. */
int account_result_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    Endorse__V1__EventRequest event = ENDORSE__V1__EVENT_REQUEST__INIT;
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    struct wf_arena arena;
    char path[WF_PATH_MAX];
    (void)service, (void)id, (void)state;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    g_autofree char *actor =
        g_strdup_printf(STAFF_ACTOR "%s/%s", question->association, question->account);
    event.subject = wf_text_in(asked, "subject");
    event.id = wf_text_in(asked, "key");
    if (wf_validate(&event.base, path, error))
        return -1;
    wf_arena_init(&arena, WF_RESULT_ARENA);
    int result = wf_result_read(wf_worker_store(worker), actor, &event, &arena, &receipt, error);
    if (result == 0 && receipt.result)
        wf_pack(&receipt.result->base, reply);
    wf_arena_fini(&arena);
    return result;
}

json_t *account_served(struct intake *intake, struct wf_error *error)
{
    const struct portal_cards *cards = portal_cards_now(intake, error);
    json_auto_t *team = cards ? account_team(intake, "", ~(uint32_t)STAFF_FORMER, error) : NULL;
    if (!team)
        return NULL;
    json_t *associations = json_object();
    for (size_t i = 0; i < json_array_size(team); i++)
        wf_put_flag(associations, wf_text_in(json_array_get(team, i), "association"), true);
    for (size_t i = 0; i < cards->count; i++) {
        const struct portal_card *card = &cards->list[i];
        for (int32_t index = 0; !card->revoked && index < card->association_count; index++)
            wf_put_flag(associations, card->associations[index].id, true);
    }
    return associations;
}

int account_served_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    (void)worker, (void)payload, (void)id, (void)state;
    json_auto_t *associations = account_served(service, error);
    if (!associations)
        return -1;
    wf_json_dump(associations, reply);
    return 0;
}
