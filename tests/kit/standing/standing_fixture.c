#include "policy_copy.h"
#include "wf_ethics.h" /* before the fixture's `association`, which a parameter of it would shadow */

#include "standing_fixture.h"

#include "../one_material.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

static struct wf_policy_book *book;
static bool is_stopped;
static bool
    has_skipped; /* A case went past a deadline to save words, and means no outage by that. */
struct standing_policy policy;
const char *association = "SCIMHA";
struct standing state;
struct standing_effects effects;
void (*on_step)(const struct standing_event *event, wf_time now);

wf_date day(const char *text)
{
    wf_date date = 0;
    ck_assert_msg(wf_date_parse(text, &date), "%s", text);
    return date;
}

/* Noon in the east of America. */
wf_time noon(const char *text)
{
    return wf_time_from_utc_date(day(text)) + 17 * WF_HOUR;
}

/* Read once, before the tests fork: each begins with a copy that it may change. */
static struct wf_policy_book *shipped;

static void read_shipped(void)
{
    struct wf_error error = {.code = WF_OK};
    shipped = calloc(1, sizeof *shipped);
    WF_ASSERT(shipped != NULL);
    WF_ASSERT(wf_policy_read(WF_SOURCE_DIR "/deploy/policy", shipped, &error) == 0);
}

void add_tests_of_standing(TCase *cases)
{
    tcase_add_checked_fixture(cases, setup, teardown);
    if (shipped == NULL)
        read_shipped();
}

void free_supervision(struct wf_policy_book *rules)
{
    for (int32_t a = 0; a < rules->count; a++) {
        struct wf_association *one = &rules->associations[a];
        for (int32_t e = 0; strcmp(one->id, "SCIMHA") == 0 && e < one->edition_count; e++) {
            if (one->editions[e].from >= day("2023-01-01"))
                one->editions[e].first_renewal_free |= WF_NEED_RSC;
        }
    }
}

/* No shipped policy offers both a leave and emeritus status, but an association can. */
static void offer_leave_beside_emeritus(struct wf_policy_book *rules)
{
    for (int32_t a = 0; a < rules->count; a++) {
        struct wf_association *one = &rules->associations[a];
        for (int32_t e = 0; e < one->edition_count; e++) {
            if (one->editions[e].emeritus)
                one->editions[e].leave_months_max = 24;
        }
    }
}

void setup(void)
{
    if (shipped == NULL)
        read_shipped();
    book = malloc(sizeof *book);
    ck_assert_ptr_nonnull(book);
    policy_copy(book, shipped);
    free_supervision(book);
    offer_leave_beside_emeritus(book);
    static struct wf_ethics code = {.version = "2026", .earlier = "2024"};
    policy = (struct standing_policy){.book = book,
                                      .ethics = one_material(WF_MATERIAL_ETHICS, "2026", 0, &code)};
    association = "SCIMHA";
    state = (struct standing){0};
    is_stopped = has_skipped = false;
}

void teardown(void)
{
    free(book);
}

wf_date *day_in(struct standing_event *event)
{
    switch ((int)event->kind) {
    case STANDING_ON_GRANTED:
        return &event->grant.endorsed_on;
    case STANDING_ON_GRANT_WITHDRAWN:
        return &event->grant_withdrawal.endorsed_on;
    case STANDING_ON_IMPORTED:
        return &event->import.endorsed_on;
    case STANDING_ON_MEMBER:
        return &event->membership.until;
    case STANDING_ON_MEMBER_ENDED:
        return &event->membership_end.expired_on;
    default:
        return &event->dated_on;
    }
}

struct standing_event event_of(enum standing_kind kind, const char *on)
{
    struct standing_event event = {.kind = kind, .category = FS, .age_line = IMH};
    strcpy(event.association, association);
    strcpy(event.person, "p1");
    *day_in(&event) = on == NULL ? 0 : day(on);
    if (kind == STANDING_ON_ETHICS)
        strcpy(event.signature.version, "2026");
    if (kind == STANDING_ON_GRANTED) {
        strcpy(event.grant.application, "app-1");
        strcpy(event.grant.edition, "2025-01-01");
        event.grant.applied_on = event.grant.endorsed_on - 40;
    }
    if (kind == STANDING_ON_IMPORTED)
        event.import.renewed_until = event.import.endorsed_on + 300;
    if (kind == STANDING_ON_LEAVE)
        event.leave.until = event.dated_on + 300;
    if (kind == STANDING_ON_FEE) {
        strcpy(event.payment.id, "pay-1");
        strcpy(event.payment.currency, "USD");
        event.payment.kind = STANDING_FEE_RENEWAL;
        event.payment.amount_minor = 2500;
    }
    return event;
}

static wf_time stepped_at;

void endorse_stops(void)
{
    is_stopped = true;
}

void endorse_starts(const char *today)
{
    is_stopped = false;
    stepped_at = noon(today);
}

struct wf_verdict step(const struct standing_event *event, wf_time now)
{
    struct standing after = {0};
    effects = (struct standing_effects){0};
    has_skipped |= !is_stopped && event->kind != STANDING_ON_TICK &&
                   standing_next_deadline(&policy, &state) < now;
    struct wf_verdict verdict = standing_step(&policy, &state, event, now, &after, &effects);
    if (verdict.step == WF_APPLIED) {
        const char *broken = NULL;
        ck_assert_msg(standing_is_valid(&after, &broken), "%s", broken);
        state = after;
        stepped_at = now;
        if (on_step != NULL)
            on_step(event, now);
    }
    return verdict;
}

void applied(enum standing_kind kind, const char *on, const char *today)
{
    struct standing_event event = event_of(kind, on);
    struct wf_verdict verdict = step(&event, noon(today));
    ck_assert_msg(verdict.step == WF_APPLIED, "event %d on %s: step %d reason %d", kind, today,
                  verdict.step, verdict.reason);
}

void refused(enum standing_kind kind, const char *on, const char *today,
             enum standing_reason reason)
{
    struct standing_event event = event_of(kind, on);
    struct wf_verdict verdict = step(&event, noon(today));
    ck_assert_int_eq(verdict.step, WF_REFUSED);
    ck_assert_int_eq(verdict.reason, reason);
}

/* Ticks at each deadline up to a day, as the runtime does: at once for one that an event has put in the past. */
void ticks_until(const char *today)
{
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    while (!is_stopped) {
        wf_time due = standing_next_deadline(&policy, &state);
        if (due > noon(today))
            return;
        bool is_overdue = due < stepped_at && stepped_at <= noon(today);
        tick.meta.happened = has_skipped ? 0 : due;
        ck_assert_int_eq(step(&tick, is_overdue ? stepped_at : due).step, WF_APPLIED);
        ck_assert_int_gt(standing_next_deadline(&policy, &state), due);
    }
}

int64_t fee_missing(const char *today)
{
    int64_t fee = 0;
    (void)standing_missing(&policy, &state, 0, day(today), &fee);
    return fee;
}

void deadline_is(const char *expected)
{
    char text[WF_TIME_TEXT];
    wf_time_format(standing_next_deadline(&policy, &state), text);
    ck_assert_str_eq(text, expected);
}

void letter_comes(void)
{
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    ck_assert_int_ne(state.asks_at, 0);
    ck_assert_int_eq(step(&tick, state.asks_at).step, WF_APPLIED);
}

void mail_is(int32_t number, enum standing_template template)
{
    ck_assert_int_lt(number, effects.mail_count);
    ck_assert_int_eq(effects.mails[number].template, template);
}

/* Leave and retirement are offered elsewhere than in South Carolina. */
static const char *const where[STANDING_STATE_COUNT] = {
    [STANDING_LEAVE] = "VAIMH", [STANDING_RETURNING] = "VAIMH", [STANDING_EMERITUS] = "CT-AIMH"};

static void bring_out(enum standing_phase phase)
{
    if (phase == STANDING_LEAVE || phase == STANDING_RETURNING)
        applied(STANDING_ON_LEAVE, "2025-04-01", "2025-04-01");
    if (phase == STANDING_RETURNING) {
        applied(STANDING_ON_REINSTATEMENT, "2025-05-01", "2025-05-01");
        letter_comes();
    }
    if (phase == STANDING_SANCTIONED || phase == STANDING_LIFTED)
        applied(STANDING_ON_SANCTIONED, "2025-04-01", "2025-04-01");
    if (phase == STANDING_LIFTED)
        applied(STANDING_ON_LIFTED, "2025-05-01", "2025-05-01");
    if (phase == STANDING_EMERITUS)
        applied(STANDING_ON_RETIRED, "2025-04-01", "2025-04-01");
}

void bring_to(enum standing_phase phase)
{
    if (where[phase] != NULL)
        association = where[phase];
    if (phase == STANDING_NONE)
        return;
    applied(STANDING_ON_GRANTED, "2025-03-01", "2025-03-02");
    if (phase == STANDING_OPEN)
        ticks_until("2025-10-15");
    else if (phase == STANDING_GRACE)
        ticks_until("2026-01-15");
    else if (phase == STANDING_LAPSED)
        ticks_until("2026-02-15");
    else if (phase == STANDING_ERASED)
        applied(STANDING_ON_ERASED, NULL, "2025-03-03");
    else
        bring_out(phase);
    ck_assert_int_eq(state.phase, phase);
}
