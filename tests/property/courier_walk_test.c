/* links: wf_courier_core wf_base */
/* Random walks through both machines: invariants hold after every step, a step that is not applied
 * writes nothing, the same step gives the same result, every mail ends, and webhooks are delivered
 * in order without a gap. */
#include "check_main.h"
#include "effect_core.h"
#include "endpoint_core.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WALKS = 3000, STEPS = 60 };

static uint64_t seed;
static uint32_t draw(uint32_t below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(seed >> 33) % below;
}

static void fill_entropy(struct wf_event_meta *meta)
{
    for (size_t i = 0; i < sizeof meta->entropy; i++)
        meta->entropy[i] = (uint8_t)draw(256);
}

static bool is_zero(const void *memory, size_t size)
{
    const uint8_t *bytes = memory;
    return bytes[0] == 0 && memcmp(bytes, bytes + 1, size - 1) == 0;
}

static bool effect_walk_step(struct effect *state, wf_time *now, unsigned *reports)
{
    struct effect_policy policy = {.full = draw(8) == 0};
    struct effect_event event = {.kind = (enum effect_kind)draw(EFFECT_KIND_COUNT),
                                 .attempt = draw(4) ? state->attempt : draw(10)};
    fill_entropy(&event.meta);
    if (event.kind == EFFECT_ON_REQUESTED) {
        strcpy(event.mail.template_name, draw(4) ? "t" : "staff-link");
        strcpy(event.mail.to_person, "p");
        event.mail.never_resends = draw(2);
        event.mail.announces = draw(2);
        event.mail.not_before = draw(3) ? 0 : *now + (wf_time)draw(1000) * WF_MINUTE;
        if (!draw(3)) {
            strcpy(event.mail.link_application, "MA-1");
            event.mail.asker = wf_address_make(WF_REFERENCE, "ratings", "MA-1");
        }
    }
    event.is_our_fault = draw(2);
    event.is_unfit = !draw(4);
    event.is_paced = draw(2);
    event.is_delayed = draw(2);
    event.state = draw(2) ? EFFECT_SENT : EFFECT_WITHDRAWN;
    wf_time due = effect_next_deadline(&policy, state);
    if (event.kind == EFFECT_ON_TICK && due != WF_NEVER && draw(3))
        *now = due > *now ? due : *now;
    struct effect after = {0}, again = {0};
    struct effect_effects effects = {0}, effects_again = {0};
    struct wf_verdict verdict = effect_step(&policy, state, &event, *now, &after, &effects);
    struct wf_verdict same = effect_step(&policy, state, &event, *now, &again, &effects_again);
    ck_assert_int_eq(verdict.step, same.step);
    ck_assert(memcmp(&after, &again, sizeof after) == 0);
    if (verdict.step != WF_APPLIED) {
        ck_assert(is_zero(&after, sizeof after) && is_zero(&effects, sizeof effects));
        return true;
    }
    const char *broken = NULL;
    ck_assert_msg(effect_is_valid(&after, &broken), "%s", broken);
    ck_assert_int_eq(effects.send, after.attempt == state->attempt + 1);
    /* An end is told; after it only what comes back, is sent again or withdrawn. */
    bool is_later = event.kind == EFFECT_ON_RETURNED || event.kind == EFFECT_ON_WITHDRAWN;
    if (event.kind == EFFECT_ON_SENT_BACK)
        ck_assert_int_eq(effects.report, after.state == EFFECT_GIVEN_UP && !event.is_our_fault);
    else if (!is_later)
        ck_assert_int_eq(effects.report, effect_ended(after.state) && !effect_ended(state->state));
    ck_assert_int_eq(effects.ask_anew,
                     after.state == EFFECT_ASKED_ANEW && state->state != EFFECT_ASKED_ANEW);
    ck_assert(!effects.notifies_late || (after.late && after.mail.announces &&
                                         (!state->late || event.kind == EFFECT_ON_SENT_BACK)));
    if (event.kind == EFFECT_ON_REFUSED_US) /* nothing ends, and nothing is counted */
        ck_assert(!effects.report || state->unwanted);
    *reports = effects.send ? 0 : *reports + effects.report;
    *state = after;
    return !effects.end;
}

START_TEST(every_mail_is_reported_once_and_ends)
{
    for (unsigned walk = 0; walk < WALKS; walk++) {
        seed = walk + 1;
        struct effect state = {0};
        wf_time now = 1700000000000;
        unsigned reports = 0;
        bool lives = true;
        for (unsigned i = 0; lives && i < STEPS; i++)
            lives = effect_walk_step(&state, &now, &reports);
        /* left alone, its deadlines carry it to its end */
        for (unsigned i = 0; lives && state.state != EFFECT_NONE; i++) {
            ck_assert_uint_lt(i, 3 * EFFECT_ATTEMPTS_MAX);
            struct effect after = {0};
            struct effect_effects effects = {0};
            struct effect_event tick = {.kind = EFFECT_ON_TICK};
            now = effect_next_deadline(NULL, &state);
            ck_assert_int_eq(
                effect_step(&(struct effect_policy){0}, &state, &tick, now, &after, &effects).step,
                WF_APPLIED);
            reports = effects.send ? 0 : reports + effects.report;
            lives = !effects.end;
            state = after;
        }
        if (state.state != EFFECT_NONE && state.attempt > 0)
            ck_assert_msg(reports >= 1 || state.state == EFFECT_WITHDRAWN ||
                              state.mail.instead_of[0] || state.mail.link_application[0],
                          "walk %u: %d", walk, (int)state.state);
    }
}
END_TEST

/* ---- webhooks: one portal's log, its endpoint, and a receiver that answers as it likes ---- */

enum { OUTCOMES = 2 * STEPS + 2, CALLS = 4 };

static struct world {
    struct endpoint endpoint;
    struct endpoint_event event;
    uint64_t outcomes;
    uint8_t received[OUTCOMES]; /* times */
    struct call {
        uint32_t attempt; /* 0: none */
        uint64_t sequence;
    } calls[CALLS];
    wf_time now;
} world;

/* As the desk does it: what stands behind the cursor, and it may arrive although no answer comes. */
static void send_next(void)
{
    struct call *call = &world.calls[world.endpoint.attempt % CALLS];
    *call = (struct call){world.endpoint.attempt, world.endpoint.delivered + 1};
    ck_assert_uint_le(call->sequence, world.outcomes);
    world.received[call->sequence]++;
}

static enum wf_step tell_endpoint(enum endpoint_kind kind, struct endpoint_effects *effects)
{
    static struct endpoint after;
    const char *broken = NULL;
    memset(&after, 0, sizeof after);
    memset(effects, 0, sizeof *effects);
    world.event.kind = kind;
    fill_entropy(&world.event.meta);
    struct wf_verdict verdict =
        endpoint_step(NULL, &world.endpoint, &world.event, world.now, &after, effects);
    if (verdict.step != WF_APPLIED) {
        ck_assert(is_zero(&after, sizeof after));
        return verdict.step;
    }
    ck_assert_msg(endpoint_is_valid(&after, &broken), "%s", broken);
    ck_assert(!effects->send || after.attempt == world.endpoint.attempt + 1);
    ck_assert(!effects->send || after.state == ENDPOINT_SENDING);
    /* Nothing is passed over: the cursor moves behind what the receiver has got, or back. */
    for (uint64_t n = world.endpoint.delivered + 1; n <= after.delivered; n++)
        ck_assert_msg(world.received[n], "outcome %u was passed over", (unsigned)n);
    world.endpoint = after;
    if (effects->send)
        send_next();
    return verdict.step;
}

static void choose_event(enum endpoint_kind kind)
{
    struct call *call = &world.calls[draw(CALLS)];
    memset(&world.event, 0, sizeof world.event);
    world.event.retry_after_s = draw(4) ? 0 : draw(100000);
    (void)snprintf(world.event.url, sizeof world.event.url, "https://portal.example/%u", draw(2));
    if (kind == ENDPOINT_ON_REQUESTED) {
        world.event.sequence = ++world.outcomes;
    } else if (kind == ENDPOINT_ON_SET_ON) {
        world.event.latest = world.outcomes;
        world.event.next = draw(3) ? 0 : 1 + draw((uint32_t)world.endpoint.delivered + 1);
    } else {
        world.event.attempt = call->attempt;
        world.event.sequence = call->sequence;
        *call = (struct call){0};
    }
    wf_time due = endpoint_next_deadline(NULL, &world.endpoint);
    if (kind == ENDPOINT_ON_TICK && due != WF_NEVER && due > world.now)
        world.now = due;
}

/* Whatever happened: set again, and with a receiver that is well, everything arrives. */
static void repair(void)
{
    struct endpoint_effects effects;
    choose_event(ENDPOINT_ON_SET_ON);
    world.event.next = 0;
    (void)tell_endpoint(ENDPOINT_ON_SET_ON, &effects);
    for (unsigned i = 0; world.endpoint.state != ENDPOINT_IDLE; i++) {
        ck_assert_uint_lt(i, 2 * OUTCOMES);
        memset(&world.event, 0, sizeof world.event);
        world.event.attempt = world.endpoint.attempt;
        world.event.sequence = world.endpoint.delivered + 1;
        ck_assert_int_eq(tell_endpoint(ENDPOINT_ON_ACCEPTED, &effects), WF_APPLIED);
    }
    for (uint64_t n = 1; n <= world.outcomes; n++)
        ck_assert_msg(world.received[n], "outcome %u never arrived", (unsigned)n);
}

START_TEST(webhooks_pass_nothing_over_and_end_with_everything_delivered)
{
    for (unsigned walk = 0; walk < WALKS / 20; walk++) {
        struct endpoint_effects effects;
        seed = walk + 77;
        memset(&world, 0, sizeof world);
        world.now = 1700000000000;
        choose_event(ENDPOINT_ON_SET_ON);
        (void)tell_endpoint(ENDPOINT_ON_SET_ON, &effects);
        for (unsigned i = 0; i < STEPS; i++) {
            uint32_t dice = draw(20);
            enum endpoint_kind kind = dice < 6    ? ENDPOINT_ON_REQUESTED
                                      : dice < 12 ? ENDPOINT_ON_ACCEPTED
                                                  : (enum endpoint_kind)draw(ENDPOINT_KIND_COUNT);
            choose_event(kind);
            (void)tell_endpoint(kind, &effects);
        }
        repair();
    }
}
END_TEST

/* The timeout leaves room for a busy machine. */
TEST_MAIN("walks", .timeout = 120);
