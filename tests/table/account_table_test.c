/* links: intake_witness case_table_kit wf_intake wf_intake_core wf_policy wf_record wf_port wf_base */
/* Plays account.cases, storing the state between two lines.
 *
 * An event is "grant|end ROLE PLACE [the actor's place, or self]", or a verb with a number: that of a link, a line,
 * a record, the emails turned off, or 1 for a reminder.  All links were made in minute 0. */
#include "account.h"
#include "case_table.h"
#include "check_main.h"
#include "shipped_policies.h"

#define SELF "staff.00000000000000000001"
#define COLLEAGUE "staff.00000000000000000002"

static const wf_time start = 20800 * WF_DAY;
static const uint8_t first_session[32] = {1};
static struct account_state state;

static void read_event(const char *words, wf_time now, struct account_event *event)
{
    static const char *const verbs[ACCOUNT_EVENT_COUNT] = {
        "tick",        "grant",    "end",          "mail-link",   "sign-in",
        "sign-out",    "visit",    "set-aside",    "choose",      "tell-waiting",
        "tell-review", "tie",      "untie",        "answer",      "erase",
        "keep",        "key-gone", "tell-webhook", "erase-again", "tell-conditions"};
    char verb[20] = "", first[20] = "1", by[17] = "";
    *event = (struct account_event){.meta.self.id = SELF,
                                    .wall = now,
                                    .grant.association = "MassAIMH",
                                    .name.length = 1,
                                    .email.length = 1,
                                    .day = wf_time_to_utc_date(now),
                                    .line_count = 1};
    ck_assert(sscanf(words, "%19s %19s %16s %16s", verb, first, event->grant.association, by) >= 1);
    while (strcmp(verbs[event->kind], verb) != 0)
        ck_assert(++event->kind < ACCOUNT_EVENT_COUNT);
    if (strcmp(by, "self") == 0)
        strcpy(event->meta.actor, "staff/MassAIMH/" SELF);
    else if (by[0])
        (void)snprintf(event->meta.actor, sizeof event->meta.actor, "staff/%s/" COLLEAGUE, by);
    uint32_t number = (uint32_t)strtoul(first, NULL, 10);
    event->grant.role = wf_role_of(first);
    event->link = (struct account_link){number, start + STAFF_LINK_LIFE};
    event->session[0] = (uint8_t)number;
    event->line = event->lines[0] = event->mails_off = number;
    event->is_reminder = number;
    event->line_count -= event->kind == ACCOUNT_EVENT_TELL_CONDITIONS && !number;
    event->coordinator_count = event->kind == ACCOUNT_EVENT_TELL_WEBHOOK && number;
    if (event->kind == ACCOUNT_EVENT_TIE || event->kind == ACCOUNT_EVENT_UNTIE)
        strcpy(event->grant.person, first);
}

static void store(const struct account_state *after)
{
    struct wf_fields fields = {0};
    const char *broken = "";
    ck_assert_msg(account_is_valid(after, &broken), "%s", broken);
    account_write(after, &fields);
    memset(&state, 0, sizeof state);
    ck_assert(account_read(&fields, &state, NULL) == 0);
    wf_fields_fini(&fields);
}

static const char *play(const char *words, long minutes)
{
    static const char *const mails[] = {"",         ": invitation",  ": link",    ": waiting",
                                        ": review", ": review over", ": printed", ": conditions"};
    static struct account_state after;
    static char said[80];
    struct intake_policy policy = {.book = shipped_policies()};
    struct account_effects effects = {0};
    struct account_event event;
    wf_time now = start + minutes * WF_MINUTE;
    read_event(words, now, &event);
    struct wf_verdict verdict = account_step(&policy, &state, &event, now, &after, &effects);
    if (verdict.step == WF_IGNORED)
        return "ignored";
    if (verdict.step == WF_REFUSED) {
        (void)snprintf(said, sizeof said, "refused %s", account_reasons[verdict.reason].code);
        return said;
    }
    store(&after);
    (void)snprintf(said, sizeof said, "applied%s%s%s", mails[effects.mail],
                   effects.destroys_key ? ": key" : "",
                   account_has_session(&state, first_session, now) ? "; signed in" : "");
    return said;
}

static void begin(const char *given)
{
    if (strcmp(given, "then") != 0)
        memset(&state, 0, sizeof state);
    if (strcmp(given, "in active") == 0) {
        (void)play("grant coordinator MassAIMH", 0);
        (void)play("sign-in 1", 0);
    }
}

START_TEST(every_case)
{
    struct case_table table;
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/account.cases");
    for (int i = 0; i < table.count; i++) {
        const struct case_row *row = &table.rows[i];
        begin(row->column[0]);
        const char *said = play(row->column[1], strtol(row->column[2], NULL, 10));
        ck_assert_msg(strcmp(said, row->column[3]) == 0, "line %d: %s", row->line, said);
    }
    case_table_free(&table);
}
END_TEST

static const char *play_many(const char *verb, int count)
{
    const char *said = "";
    char words[40];
    for (int i = 1; i <= count; i++) {
        (void)snprintf(words, sizeof words, "%s %d", verb, i);
        said = play(words, 0);
    }
    return said;
}

START_TEST(full_lists_revive_no_link_and_lose_no_line)
{
    begin("in active");
    (void)play_many("sign-in", ACCOUNT_LINKS + 1);
    ck_assert_str_eq(play("sign-in 1", 0), "refused link-dead");
    ck_assert_str_eq(play_many("set-aside", ACCOUNT_MARKS + 1), "refused aside-full");
}
END_TEST

START_TEST(a_session_too_many_ends_the_oldest)
{
    begin("in active");
    ck_assert_str_eq(play_many("sign-in", ACCOUNT_SESSIONS), "applied; signed in");
    ck_assert_str_eq(play("sign-in 98", 0), "applied");
    ck_assert(account_has_session(&state, (const uint8_t[32]){2}, start));
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("cases", .load = load);
