/* links: intake_witness intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* Portals: every cell of their grid, keys that overlap while they change, numbers. */
#include "application_script.h"
#include "check_main.h"
#include "portal_codec.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct application_script rules;
static struct portal_state state;
static struct portal_effects effects;
static struct wf_verdict verdict;
static struct portal_event *event; /* big: an outcome's data is inside */

static void open_portal(void)
{
    application_script_open(&rules);
    memset(&state, 0, sizeof state);
    event = calloc(1, sizeof *event);
    ck_assert_ptr_nonnull(event);
}
static void close_portal(void)
{
    application_script_close(&rules);
    free(event);
}

static void begin(enum portal_event_id kind)
{
    memset(event, 0, sizeof *event);
    event->kind = kind;
    event->meta.self = wf_address_make(WF_INTAKE, "portal", "MA");
}

static void assert_stored(void)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    struct portal_state read = {0};
    portal_write(&state, &fields);
    ck_assert_msg(portal_read(&fields, &read, &error) == 0, "%s", error.text);
    ck_assert_mem_eq(&read, &state, sizeof read);
    wf_fields_fini(&fields);
}

static void step(void)
{
    struct portal_state after = {0};
    const char *broken = "";
    memset(&effects, 0, sizeof effects);
    verdict = portal_step(&rules.policy, &state, event, rules.now, &after, &effects);
    if (verdict.step == WF_APPLIED)
        state = after;
    ck_assert_msg(portal_is_valid(&state, &broken), "%s", broken);
    ck_assert(portal_next_deadline(&rules.policy, &state) == WF_NEVER);
    assert_stored();
}

static void put(const char *association, char key, const char *url)
{
    begin(PORTAL_EVENT_PUT);
    event->is.put.association_count = 1;
    (void)snprintf(event->is.put.associations[0].id, sizeof event->is.put.associations[0].id, "%s",
                   association);
    if (key)
        memset(event->is.put.key.z85, key, PORTAL_KEY);
    (void)snprintf(event->is.put.webhook_url, sizeof event->is.put.webhook_url, "%s", url);
    step();
}

static void rotate(char key, uint8_t token)
{
    begin(PORTAL_EVENT_ROTATE);
    if (key)
        memset(event->is.put.key.z85, key, PORTAL_KEY);
    event->is.put.has_token = token != 0;
    memset(event->is.put.token.sha256, token, PORTAL_TOKEN);
    step();
}

static void simple(enum portal_event_id kind)
{
    begin(kind);
    step();
}

static void assert_refused(enum portal_reason_id reason)
{
    ck_assert_int_eq(verdict.step, WF_REFUSED);
    ck_assert_str_eq(portal_reasons[verdict.reason].code, portal_reasons[reason].code);
}

START_TEST(nothing_is_done_to_a_portal_that_is_not_there)
{
    rotate('A', 0);
    assert_refused(PORTAL_REASON_UNKNOWN);
    simple(PORTAL_EVENT_REVOKE);
    assert_refused(PORTAL_REASON_UNKNOWN);
    simple(PORTAL_EVENT_TICK);
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    simple(PORTAL_EVENT_WEBHOOK_REPORTED);
    ck_assert_int_eq(verdict.step, WF_IGNORED);
}
END_TEST

START_TEST(a_portal_needs_a_key_and_known_associations)
{
    put("One", 0, "");
    assert_refused(PORTAL_REASON_NO_KEY);
    put("Nowhere", 'A', "");
    assert_refused(PORTAL_REASON_ASSOCIATION_UNKNOWN);
    begin(PORTAL_EVENT_PUT);
    memset(event->meta.self.id, 'x', PORTAL_ID_MAX + 1);
    step();
    assert_refused(PORTAL_REASON_ID_LONG);
    put("One", 'A', "");
    ck_assert_int_eq(state.state, PORTAL_ACTIVE);
    ck_assert_int_eq(effects.list[0], PORTAL_CARD);
    ck_assert_int_eq(effects.list[1], PORTAL_ENDPOINT);
    put("Two", 0, ""); /* the key stays */
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(state.keys[0].z85[0], 'A');
    ck_assert_str_eq(state.associations[0].id, "Two");
}
END_TEST

START_TEST(the_newest_two_keys_and_tokens_are_good)
{
    put("One", 'A', "");
    rotate('B', 1);
    ck_assert_int_eq(state.key_count, 2);
    ck_assert_int_eq(state.token_count, 1);
    rotate('B', 2); /* said again */
    ck_assert_int_eq(state.keys[1].z85[0], 'A');
    rotate('C', 3);
    ck_assert_int_eq(state.keys[0].z85[0], 'C');
    ck_assert_int_eq(state.keys[1].z85[0], 'B');
    ck_assert_uint_eq(state.tokens[0].sha256[0], 3);
    ck_assert_uint_eq(state.tokens[1].sha256[0], 2);
    rotate(0, 0);
    assert_refused(PORTAL_REASON_NO_KEY);
}
END_TEST

START_TEST(a_revoked_portal_keeps_nothing_but_its_log)
{
    put("One", 'A', "https://portal.example/hook");
    simple(PORTAL_EVENT_OUTCOME);
    simple(PORTAL_EVENT_REVOKE);
    ck_assert_int_eq(state.state, PORTAL_REVOKED);
    ck_assert_int_eq(state.key_count + state.token_count, 0);
    ck_assert_int_eq(effects.list[1], PORTAL_ENDPOINT);
    rotate('B', 0);
    assert_refused(PORTAL_REASON_REVOKED);
    simple(PORTAL_EVENT_REVOKE);
    assert_refused(PORTAL_REASON_REVOKED);
    simple(PORTAL_EVENT_OUTCOME);
    ck_assert_uint_eq(state.outcomes, 2);
    ck_assert_int_eq(effects.count, 1); /* logged, not pushed */
    put("One", 'D', "");
    ck_assert_int_eq(state.state, PORTAL_ACTIVE);
    ck_assert_int_eq(state.key_count, 1);
    ck_assert_uint_eq(state.outcomes, 2);
}
END_TEST

START_TEST(outcomes_are_pushed_while_the_webhook_lives)
{
    put("One", 'A', "https://portal.example/hook");
    simple(PORTAL_EVENT_OUTCOME);
    ck_assert_int_eq(effects.count, 2);
    ck_assert_int_eq(effects.list[1], PORTAL_PUSH);
    begin(PORTAL_EVENT_WEBHOOK_REPORTED);
    event->is.webhook.sequence = 1;
    step();
    ck_assert_uint_eq(state.delivered, 1);
    step();
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    event->is.webhook.disabled = true;
    step();
    ck_assert(state.webhook_off);
    ck_assert_int_eq(effects.list[0], PORTAL_GIVEN_UP); /* the portal is told */
    step();
    ck_assert_int_eq(verdict.step, WF_IGNORED);   /* once */
    put("One", 0, "https://portal.example/hook"); /* set again: it lives */
    ck_assert(!state.webhook_off);
    ck_assert_uint_eq(state.delivered, 1);
    ck_assert_uint_eq(effects.next, 0); /* where it was */
}
END_TEST

static void set_part(enum portal_part part, const char *url, uint64_t next)
{
    begin(PORTAL_EVENT_SET);
    event->is.put.part = part;
    event->is.put.next = next;
    (void)snprintf(event->is.put.webhook_url, sizeof event->is.put.webhook_url, "%s", url);
    event->is.put.reach = wf_reach_of_url(url);
    step();
}

/* Operators hear of it long before it is given up, and that it is over. */
START_TEST(a_failing_webhook_is_told_and_forgotten)
{
    put("One", 'A', "https://portal.example/hook");
    simple(PORTAL_EVENT_OUTCOME);
    begin(PORTAL_EVENT_WEBHOOK_REPORTED);
    event->is.webhook.failing = true;
    strcpy(event->is.webhook.answer, "timeout");
    step();
    ck_assert(state.webhook_failing && !state.webhook_off);
    ck_assert_str_eq(state.webhook_answer, "timeout");
    ck_assert_int_eq(effects.list[0], PORTAL_CARD);
    ck_assert_int_eq(effects.count, 1);
    begin(PORTAL_EVENT_WEBHOOK_REPORTED);
    event->is.webhook.sequence = 1;
    step();
    ck_assert(!state.webhook_failing);
    ck_assert_str_eq(state.webhook_answer, "");
    ck_assert_int_eq(effects.list[0], PORTAL_CARD);
}
END_TEST

START_TEST(only_the_first_webhook_begins_with_what_comes)
{
    put("One", 'A', "");
    simple(PORTAL_EVENT_OUTCOME);
    simple(PORTAL_EVENT_OUTCOME);
    set_part(PORTAL_PART_WEBHOOK, "https://portal.example/hook", 0);
    ck_assert_uint_eq(effects.next, 3);
    ck_assert_uint_eq(state.delivered, 2);
    simple(PORTAL_EVENT_OUTCOME);
    set_part(PORTAL_PART_WEBHOOK, "", 0);
    simple(PORTAL_EVENT_OUTCOME);
    set_part(PORTAL_PART_WEBHOOK, "https://portal.example/hook", 0);
    ck_assert_uint_eq(effects.next, 0); /* what came in between is not passed over */
    ck_assert_uint_eq(state.delivered, 2);
}
END_TEST

/* The report was on its way when the webhook was set again; the endpoint goes on, and says so. */
START_TEST(a_report_that_came_late_stops_nothing)
{
    put("One", 'A', "https://portal.example/hook");
    simple(PORTAL_EVENT_OUTCOME);
    begin(PORTAL_EVENT_WEBHOOK_REPORTED);
    event->is.webhook.disabled = true;
    step();
    ck_assert(state.webhook_off);
    simple(PORTAL_EVENT_OUTCOME);
    ck_assert_int_eq(effects.list[1], PORTAL_PUSH); /* the endpoint knows better */
    begin(PORTAL_EVENT_WEBHOOK_REPORTED);
    event->is.webhook.sequence = 2;
    step();
    ck_assert(!state.webhook_off);
    ck_assert_int_eq(effects.list[0], PORTAL_CARD);
}
END_TEST

START_TEST(outcomes_are_pushed_again_from_any_number)
{
    put("One", 'A', "");
    set_part(PORTAL_PART_NEXT, "", 1);
    assert_refused(PORTAL_REASON_NO_WEBHOOK);
    set_part(PORTAL_PART_WEBHOOK, "https://portal.example/hook", 0);
    simple(PORTAL_EVENT_OUTCOME);
    simple(PORTAL_EVENT_OUTCOME);
    static const struct {
        uint64_t next;
        enum portal_reason_id reason;
    } cases[] = {
        {0, PORTAL_REASON_OUTCOME_UNKNOWN}, {1, 0}, {3, 0}, {4, PORTAL_REASON_OUTCOME_UNKNOWN}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        set_part(PORTAL_PART_NEXT, "", cases[i].next);
        if (cases[i].reason) {
            assert_refused(cases[i].reason);
            continue;
        }
        ck_assert_uint_eq(effects.next, cases[i].next);
        ck_assert_uint_eq(state.delivered, cases[i].next - 1);
        ck_assert_str_eq(state.webhook_url, "https://portal.example/hook");
    }
}
END_TEST

static void begin_order(const char *actor, enum portal_order order, const char *url)
{
    begin(PORTAL_EVENT_ORDER);
    (void)snprintf(event->meta.actor, sizeof event->meta.actor, "%s", actor);
    (void)snprintf(event->is.put.webhook_url, sizeof event->is.put.webhook_url, "%s", url);
    event->is.put.order = order;
    event->is.put.sets_url = true;
    event->is.put.reach = wf_reach_of_url(url);
}

START_TEST(what_will_never_be_called_is_refused)
{
    static const struct {
        enum wf_reach allowed;
        const char *url;
        bool taken;
    } cases[] = {
        {WF_REACH_PUBLIC, "http://127.0.0.1:9000/", false},
        {WF_REACH_PUBLIC, "http://portal.example/", false},
        {WF_REACH_PUBLIC, "", true},
        {WF_REACH_LOOPBACK, "http://127.0.0.1:9000/", true},
        {WF_REACH_LOOPBACK, "https://10.1.2.3/", false},
        {WF_REACH_PRIVATE, "https://10.1.2.3/", true},
    };
    put("One", 'A', "https://portal.example/hook");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        rules.policy.webhooks = cases[i].allowed;
        begin_order("portal/MA", PORTAL_ORDER_ENDPOINT, cases[i].url);
        step();
        ck_assert_int_eq(verdict.step, cases[i].taken ? WF_APPLIED : WF_REFUSED);
        set_part(PORTAL_PART_WEBHOOK, cases[i].url, 0);
        if (cases[i].taken)
            ck_assert_str_eq(state.webhook_url, cases[i].url);
        else
            assert_refused(PORTAL_REASON_WEBHOOK_REFUSED);
    }
    ck_assert_ptr_nonnull(
        strstr(portal_reasons[PORTAL_REASON_WEBHOOK_REFUSED].text, "webhook_allow_private"));
}
END_TEST

START_TEST(a_portal_changes_only_its_own_webhook)
{
    put("One", 'A', "https://portal.example/hook");
    for (enum portal_order order = PORTAL_ORDER_ENDPOINT; order <= PORTAL_ORDER_PUSH; order++) {
        begin_order("portal/MA2", order, "");
        step();
        assert_refused(PORTAL_REASON_OTHER_PORTAL);
        begin_order("portal/MA", order, "https://portal.example/new");
        event->is.put.next = 1;
        event->is.put.part = PORTAL_PART_RATINGS;
        event->is.put.reads_ratings = event->is.put.has_token = true;
        strcpy(event->is.put.sealed_secret, "5ea1ed");
        step();
        ck_assert_int_eq(verdict.step, WF_APPLIED);
        ck_assert(!state.reads_ratings && !state.token_count && state.association_count == 1);
    }
    ck_assert_str_eq(state.sealed_secret, "5ea1ed");
    simple(PORTAL_EVENT_REVOKE);
    ck_assert_str_eq(state.sealed_secret, "");
    begin_order("portal/MA", PORTAL_ORDER_ENDPOINT, "https://portal.example/new");
    step();
    assert_refused(PORTAL_REASON_REVOKED);
}
END_TEST

START_TEST(a_changed_secret_overlaps_and_a_revoked_one_does_not)
{
    put("One", 'A', "https://portal.example/hook");
    ck_assert_uint_eq(state.webhook_secret, 0); /* what portals have had since the first release */
    set_part(PORTAL_PART_SECRET, "", 0);
    ck_assert_uint_eq(state.webhook_secret, 1);
    ck_assert_int_eq(state.former_secret_until, rules.now + 7 * WF_DAY);
    ck_assert_str_eq(state.webhook_url, "https://portal.example/hook");
    simple(PORTAL_EVENT_REVOKE);
    put("One", 'B', "https://portal.example/hook");
    ck_assert_uint_eq(state.webhook_secret, 2);
    ck_assert_int_eq(state.former_secret_until, 0);
}
END_TEST

/* The backup has the keys and the tokens B and A.  Each letter stands for one, the newest first in what is left. */
START_TEST(keys_from_after_a_backup_only_push_older_ones_out)
{
    static const struct {
        char keys[3], tokens[3], keys_left[3], tokens_left[3];
    } rows[] = {{"", "", "BA", "BA"}, {"B", "B", "BA", "BA"}, {"C", "", "B", "BA"},
                {"", "C", "BA", "B"}, {"CD", "CA", "", "A"},  {"AC", "CD", "A", ""}};
    put("One", 'A', "");
    rotate(0, 'A');
    rotate('B', 'B');
    const struct portal_state backup = state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        state = backup;
        begin(PORTAL_EVENT_REPLACED);
        for (const char *key = rows[i].keys; *key; key++)
            memset(event->is.later.keys[event->is.later.key_count++].z85, *key, PORTAL_KEY);
        for (const char *token = rows[i].tokens; *token; token++)
            memset(event->is.later.tokens[event->is.later.token_count++].sha256, *token,
                   PORTAL_TOKEN);
        step();
        for (int n = 0; n < PORTAL_GOOD; n++)
            ck_assert(state.keys[n].z85[0] == rows[i].keys_left[n] &&
                      state.tokens[n].sha256[0] == (uint8_t)rows[i].tokens_left[n]);
        ck_assert_int_eq(verdict.step, i < 2 ? WF_IGNORED : WF_APPLIED);
        ck_assert_int_eq(effects.count, i >= 2);
    }
}
END_TEST

TEST_MAIN("portal", .before_each = open_portal, .after_each = close_portal);
