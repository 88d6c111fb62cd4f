/* links: wf_kit wf_renewal standing_core wf_policy wf_base */
/* Random lives of a standing at every association that is shipped: invariants hold after each step, a
 * step that is not applied writes nothing, the history replayed gives the same state, every running
 * state has a deadline that a tick moves, the registry shows exactly what is active, and rules that begin
 * later leave everything as it was decided before. */
#include "check_main.h"
#include "kit/standing/policy_copy.h"
#include "standing_history.h"
#include "standing_registry.h"
#include "standing_rules.h"
#include "standing_statement.h"

#include "kit/one_material.h"
#include "wf_ethics.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WALKS = 200, STEPS = 80, ORDERLY_STEPS = 16, ASSOCIATIONS = 14 };

static struct wf_policy_book *book;
static struct standing_policy policy;
static uint64_t seed;

static uint32_t draw(uint32_t below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(seed >> 33) % below;
}

static void setup(void)
{
    struct wf_error error = {.code = WF_OK};
    book = calloc(1, sizeof *book);
    ck_assert_ptr_nonnull(book);
    ck_assert_msg(wf_policy_read(WF_SOURCE_DIR "/deploy/policy", book, &error) == 0, "%s",
                  error.text);
    static struct wf_ethics code = {.version = "2026"};
    policy = (struct standing_policy){.book = book,
                                      .ethics = one_material(WF_MATERIAL_ETHICS, "2026", 0, &code)};
}

static void teardown(void)
{
    free(book);
}

static bool is_zero(const void *memory, size_t size)
{
    const uint8_t *bytes = memory;
    return bytes[0] == 0 && memcmp(bytes, bytes + 1, size - 1) == 0;
}

static struct standing_activity activity_draw(wf_date today)
{
    struct standing_activity activity = {.topic = 1 + (int32_t)draw(3),
                                         .training_hundredths = (int32_t)draw(3) * 1000,
                                         .rsc_hundredths = (int32_t)draw(3) * 1000,
                                         .until = today - (wf_date)draw(200)};
    activity.from = activity.until - (wf_date)draw(200);
    activity.peer = draw(4) == 0;
    activity.reviewing = draw(4) == 0;
    activity.provider_named = draw(2) != 0;
    activity.provider_categories = (uint16_t)draw(512);
    (void)snprintf(activity.id, sizeof activity.id, "h%u", (unsigned)draw(100000));
    return activity;
}

static const char *const requirements[] = {"renewal-fee", "training", "membership", "nothing"};

/* Random values for an event of any kind.  A check may change them, and the kind, before event_of() picks those of the kind. */
struct drawn {
    struct standing_event head;
    wf_date on, until, applied_on;
    char id[WF_ID_MAX + 1];
    char target[sizeof((struct wf_association *)0)->id];
    const char *version;
    bool gives_rsc, is_satisfied, is_return, is_transfer, is_asked, is_unlisted;
    struct standing_paid payment;
    struct standing_activity activity;
    struct standing_exception exception;
    struct standing_granted correction;
    enum standing_change change;
    enum standing_ending ending;
    enum standing_status imported_as;
};

static struct drawn event_draw(const struct wf_association *association, wf_date today)
{
    static const enum standing_status statuses[6] = {STANDING_IS_LAPSED, STANDING_IS_ON_LEAVE,
                                                     STANDING_IS_EMERITUS};
    struct drawn drawn = {0};
    struct standing_event *head = &drawn.head;
    head->category = 1 + (int32_t)draw(8);
    head->age_line = 1 + (int32_t)draw(2);
    drawn.on = today + 1 - (wf_date)draw(40);
    drawn.applied_on = today - (wf_date)draw(400);
    /* Ends of the life are rare, so that lives are long. */
    enum standing_kind kind = (enum standing_kind)draw(STANDING_EVENT_COUNT);
    bool ends = kind == STANDING_ON_ERASED || kind == STANDING_ON_SANCTIONED ||
                kind == STANDING_ON_RETIRED || kind == STANDING_ON_JOINED;
    ends |= kind == STANDING_ON_ENDED || kind == STANDING_ON_AUDIT_ORDERED;
    if (ends && draw(12) != 0)
        kind = STANDING_ON_SUBMITTED;
    head->kind = kind;
    drawn.until = today + (wf_date)draw(800);
    if (draw(2) != 0)
        head->category = 2;
    if (kind == STANDING_ON_MEMBER)
        drawn.on = today + (wf_date)draw(800);
    strcpy(head->association, association->id);
    strcpy(head->person, "p1");
    drawn.id[0] = (char)('a' + draw(26));
    head->is_unmarked = kind == STANDING_ON_EMERGING_ENDED;
    strcpy(drawn.payment.currency, association->editions[0].currency);
    drawn.payment.kind = 3 + (int32_t)draw(3);
    drawn.payment.amount_minor = draw(3) * 2500;
    drawn.gives_rsc = draw(2) != 0;
    drawn.is_satisfied = draw(2) != 0;
    for (size_t i = 0; i < sizeof head->meta.entropy; i++)
        head->meta.entropy[i] = (uint8_t)draw(256);
    strcpy(drawn.target, book->associations[draw((uint32_t)book->count)].id);
    drawn.activity = activity_draw(today);
    drawn.change = (enum standing_change)(1 + draw(5));
    drawn.ending = (enum standing_ending)(1 + draw(4));
    drawn.correction =
        (struct standing_granted){1 + (int32_t)draw(8), head->age_line, drawn.on - 400, 0, 0};
    head->is_by_staff = head->age_line == 1;
    head->is_by_coordinator = head->is_by_staff && kind != STANDING_ON_TICK;
    if (kind == STANDING_ON_CORRECTED || kind == STANDING_ON_MISTAKEN || kind == STANDING_ON_PAPER)
        head->is_undone = drawn.is_satisfied;
    if (kind == STANDING_ON_FEE_RETURNED || kind == STANDING_ON_CREDIT_DECIDED ||
        kind == STANDING_ON_NOTICE_REFUSED || kind == STANDING_ON_AUDIT_RECORDS)
        head->is_undone = drawn.payment.kind == STANDING_FEE_LATE;
    drawn.exception.id[0] = (char)('a' + draw(26));
    strcpy(drawn.exception.requirement, requirements[draw(4)]);
    drawn.is_return = draw(2) != 0;
    drawn.is_asked = drawn.gives_rsc;
    drawn.is_transfer = !drawn.is_asked && drawn.is_satisfied;
    drawn.is_return &= !drawn.is_transfer;
    drawn.version = draw(8) != 0 ? "2026" : "odd";
    drawn.is_unlisted = drawn.activity.peer;
    drawn.payment.is_for_earlier = head->category == 1;
    if (kind != STANDING_ON_IMPORTED)
        return drawn;
    drawn.on = drawn.on < today ? drawn.on : today;
    drawn.imported_as = statuses[draw(6)];
    return drawn;
}

static struct standing_grant grant_of(const struct drawn *drawn)
{
    struct standing_grant grant = {.applied_on = drawn->applied_on,
                                   .endorsed_on = drawn->on,
                                   .renewed_until = drawn->until,
                                   .asked = drawn->is_asked,
                                   .is_return = drawn->is_return,
                                   .is_emerging = drawn->is_asked && drawn->is_unlisted,
                                   .is_transfer = drawn->is_transfer,
                                   .is_unlisted = drawn->is_unlisted,
                                   .gives_rsc = drawn->gives_rsc};
    strcpy(grant.application, drawn->id);
    strcpy(grant.from_association, drawn->target);
    return grant;
}

static struct standing_import import_of(const struct drawn *drawn)
{
    struct standing_import import = {
        .endorsed_on = drawn->on,
        .renewed_until = drawn->imported_as && drawn->gives_rsc ? 0 : drawn->until,
        .leave_until = drawn->imported_as == STANDING_IS_ON_LEAVE ? drawn->until : 0,
        .status = drawn->imported_as,
        .is_unlisted = drawn->is_unlisted,
        .spares_changed = drawn->is_satisfied};
    strcpy(import.id, drawn->id);
    return import;
}

static struct standing_event event_of(const struct drawn *drawn)
{
    struct standing_event event = drawn->head;
    event.dated_on = drawn->on;
    switch ((int)event.kind) {
    case STANDING_ON_GRANTED:
        event.grant = grant_of(drawn);
        break;
    case STANDING_ON_GRANT_WITHDRAWN:
        event.grant_withdrawal.endorsed_on = drawn->on;
        break;
    case STANDING_ON_IMPORTED:
    case STANDING_ON_IMPORT_RELEASED:
    case STANDING_ON_IMPORT_WITHDRAWN:
        event.import = import_of(drawn);
        break;
    case STANDING_ON_CORRECTED:
        event.correction = drawn->correction;
        break;
    case STANDING_ON_SUBMITTED:
        event.form.gives_rsc = drawn->gives_rsc;
        break;
    case STANDING_ON_PAPER:
        strcpy(event.paper.id, drawn->id);
        event.paper.member_until = drawn->until;
        break;
    case STANDING_ON_ETHICS:
        strcpy(event.signature.version, drawn->version);
        break;
    case STANDING_ON_SIGNATURE_DECIDED:
        event.signature_decision.is_accepted = drawn->is_satisfied;
        break;
    case STANDING_ON_MEMBER:
        event.membership.until = drawn->on;
        break;
    case STANDING_ON_MEMBER_ENDED:
        event.membership_end.expired_on = drawn->on;
        break;
    case STANDING_ON_ACTIVITY:
        event.hours.entry = drawn->activity;
        break;
    case STANDING_ON_ACTIVITY_WITHDRAWN:
        strcpy(event.hours.entry.id, drawn->id);
        break;
    case STANDING_ON_AUDIT:
        event.audit.is_satisfied = drawn->is_satisfied;
        break;
    case STANDING_ON_EXCEPTION:
        event.exception = drawn->exception;
        break;
    case STANDING_ON_EXCEPTION_WITHDRAWN:
        strcpy(event.exception.id, drawn->id);
        break;
    case STANDING_ON_EXTENDED:
        event.extension.until = drawn->until;
        break;
    case STANDING_ON_LEAVE:
        event.leave.until = drawn->until;
        break;
    case STANDING_ON_NOTICE:
    case STANDING_ON_NOTICE_REFUSED:
        event.notice.needs = drawn->gives_rsc ? WF_NEED_FEE : WF_NEED_FEE | WF_NEED_MEMBERSHIP;
        break;
    case STANDING_ON_FEE:
    case STANDING_ON_FEE_WITHDRAWN:
    case STANDING_ON_FEE_RETURNED:
        event.payment = drawn->payment;
        strcpy(event.payment.id, drawn->id);
        break;
    case STANDING_ON_FEE_REFUNDED:
        strcpy(event.refund.payment, drawn->id);
        event.refund.amount_minor = drawn->payment.amount_minor;
        break;
    case STANDING_ON_AUDIT_RECORDS:
        event.records.is_upload = drawn->gives_rsc && !event.is_undone;
        break;
    case STANDING_ON_CREDIT_DECIDED:
        event.credit.is_gift = drawn->gives_rsc;
        break;
    case STANDING_ON_ARCHIVED:
        event.archive.can_be_undone = drawn->is_satisfied;
        break;
    case STANDING_ON_TRANSFERRED:
        strcpy(event.transfer.to_association, drawn->target);
        break;
    case STANDING_ON_CHANGE_WITHDRAWN:
        event.withdrawn_change = drawn->change;
        break;
    case STANDING_ON_ENDED:
    case STANDING_ON_END_WITHDRAWN:
        event.ending = drawn->ending;
        break;
    case STANDING_ON_LISTING:
        event.listing.is_unlisted = drawn->is_unlisted;
        break;
    case STANDING_ON_JOINED:
        strcpy(event.join.continues_as, drawn->id);
        break;
    case STANDING_ON_MAIL:
        strcpy(event.mail.id, drawn->id);
        event.mail.is_bounced = drawn->is_satisfied;
        break;
    default: /* A rule that reads the member of another kind must not find zeros there. */
        memset(&event.grant, 0x5a, sizeof event - offsetof(struct standing_event, grant));
    }
    return event;
}

struct history {
    struct standing_event events[STEPS * ORDERLY_STEPS];
    wf_time times[STEPS * ORDERLY_STEPS];
    int count;
};

/* What the walks of one association have met, lest they go where nothing happens. */
static struct {
    bool phases[STANDING_STATE_COUNT];
    int renewed, audited, bounced, decided;
} met;

static void registry_agrees(const struct standing *state)
{
    for (int32_t i = 0; i < state->designation_count; i++) {
        char value[STANDING_VALUE_TEXT];
        standing_registry_value(state, i, value);
        bool shown = value[0] != '\0';
        bool active = state->designations[i].status == STANDING_IS_ACTIVE;
        ck_assert_int_eq(shown && strncmp(value, "active|", 7) == 0, active);
        ck_assert(!shown || (strstr(value, "|unlisted") != NULL) == state->is_unlisted);
    }
}

static void statement_agrees(const struct standing *state, wf_time now)
{
    struct standing_case at = standing_case_at(&policy, state, now);
    struct standing_statement *all = standing_statement_new(&at);
    ck_assert_int_eq(all->count > 0 ? all->rows[all->count - 1].balance : 0,
                     all->account.owed - all->account.credit - all->account.undecided);
    free(all);
}

/* Whatever blocks a renewal, on time or late, is shown: an audit runs for whoever is active, or staff can settle it. */
static void nothing_blocks_in_secret(const struct standing *state, wf_date today)
{
    bool is_running = state->cycle.due != 0;
    ck_assert_msg(!is_running || state->aside.audit < STANDING_AUDIT_ASKED,
                  "an audit is hidden in %s", standing_phase_name(state->phase));
    for (int32_t i = 0; is_running && i < state->designation_count; i++) {
        int64_t fee = 0;
        if ((standing_missing(&policy, state, i, today, &fee) & WF_NEED_AUDIT) != 0)
            ck_assert_int_eq(state->audit, STANDING_AUDIT_FAILED);
    }
}

static void deadline_agrees(const struct standing *state, wf_time deadline)
{
    bool running = state->phase == STANDING_CURRENT || state->phase == STANDING_OPEN ||
                   state->phase == STANDING_GRACE || state->leave_until != 0;
    /* Only reminders go on while a renewal waits for the office to answer a notice. */
    if (standing_is_paused(&policy, state) && deadline != WF_NEVER &&
        state->phase == STANDING_OPEN && standing_noticed_needs(&state->cycle) != 0)
        return;
    running &= !standing_is_paused(&policy, state);
    running |= state->asks_at != 0 || state->reminds_at != 0 || state->late_reminder_at != 0;
    running |= state->audit == STANDING_AUDIT_ASKED; /* a pause is only the renewal's */
    for (int32_t i = 0; i < state->designation_count; i++)
        running &=
            !state->designations[i].unreleased || standing_is_taken_out(&state->designations[i]);
    ck_assert_int_eq(deadline != WF_NEVER, running);
}

/* A tick at its deadline is always applied and moves on. */
static void tick_moves(const struct standing *state, wf_time deadline)
{
    struct standing_event tick = {.kind = STANDING_ON_TICK};
    struct standing after = {0};
    struct standing_effects effects = {0};
    if (deadline == WF_NEVER)
        return;
    ck_assert_msg(standing_step(&policy, state, &tick, deadline, &after, &effects).step ==
                      WF_APPLIED,
                  "%s, due %d, asks at %lld: nothing at %lld", standing_phase_name(state->phase),
                  (int)state->cycle.due, (long long)state->asks_at, (long long)deadline);
    ck_assert(memcmp(&after, state, sizeof after) != 0);
    wf_time next = standing_next_deadline(&policy, &after);
    /* The letter about missing items can be due in the same moment as another deadline. */
    /* An audit that runs out ends a wait for the office, and a reminder that the wait held back is then overdue. */
    bool ends_wait = standing_is_paused(&policy, state) && !standing_is_paused(&policy, &after) &&
                     state->audit != after.audit;
    ck_assert_msg(next > deadline || ends_wait ||
                      (next == deadline && state->asks_at == deadline && after.asks_at != deadline),
                  "%s at %lld: %s, next %lld", standing_phase_name(state->phase),
                  (long long)deadline, standing_phase_name(after.phase), (long long)next);
    ck_assert_int_eq(standing_step(&policy, state, &tick, deadline - 1, &after, &effects).step,
                     WF_IGNORED);
}

/* The Undo of an ending puts what was imported as inactive beside a lifted sanction under that sanction. */
static bool has_import_beside_lift(const struct standing *state)
{
    return state->lifted_on != 0 && ANY(one, designations, state, one->imported_as);
}

/* Wherever a walk has come, an ending leaves nothing on either registry, and its Undo brings every status back. */
static void ending_goes_back(const struct standing *state, wf_time now)
{
    static struct standing ended, back;
    struct standing_effects effects = {0};
    struct standing_event event = {.kind = STANDING_ON_ENDED};
    const char *broken = NULL;
    event.ending = (enum standing_ending)(1 + now / WF_DAY % 2);
    event.dated_on = wf_time_to_utc_date(now) - 1;
    if (state->died_on != 0 || has_import_beside_lift(state) ||
        standing_step(&policy, state, &event, now, &ended, &effects).step != WF_APPLIED)
        return;
    ck_assert_msg(standing_is_valid(&ended, &broken), "%s", broken);
    ck_assert(standing_has_ended(&ended) && ended.cycle.due == 0 && ended.leave_until == 0);
    for (int32_t i = 0; i < ended.designation_count; i++)
        ck_assert(!standing_is_inactive(&ended, i));
    event.kind = STANDING_ON_END_WITHDRAWN;
    ck_assert_int_eq(standing_step(&policy, &ended, &event, now, &back, &effects).step, WF_APPLIED);
    ck_assert_msg(standing_is_valid(&back, &broken), "%s", broken);
    for (int32_t i = 0; i < state->designation_count; i++) {
        const struct standing_designation *was = &state->designations[i],
                                          *is = &back.designations[i];
        /* The Undo tries the renewal or the return, which may be complete by now. */
        bool is_complete = is->status == STANDING_IS_ACTIVE && is->term.due > was->term.due;
        ck_assert(is_complete || (is->status == was->status && is->since == was->since));
    }
}

/* Wherever a walk has come, a due date that is corrected breaks no rule, and its Undo brings the old one back. */
static void due_date_goes_back(const struct standing *state, wf_time now)
{
    static struct standing moved, back;
    const struct standing_designation *one = &state->designations[0];
    struct standing_effects effects = {0};
    struct standing_event event = {
        .kind = STANDING_ON_CORRECTED, .category = one->category, .age_line = one->age_line};
    const char *broken = NULL;
    if (one->term.due == 0 || one->granted.category != 0) /* the Undo takes back every correction */
        return;
    event.correction.due = wf_date_add_months(one->term.due, now / WF_DAY % 2 ? 12 : -12);
    if (standing_step(&policy, state, &event, now, &moved, &effects).step != WF_APPLIED)
        return;
    ck_assert_msg(standing_is_valid(&moved, &broken), "%s", broken);
    if (moved.designations[0].term.due != event.correction.due)
        return; /* the renewal was complete */
    event.is_undone = true;
    event.correction.due = 0;
    ck_assert_int_eq(standing_step(&policy, &moved, &event, now, &back, &effects).step, WF_APPLIED);
    ck_assert_msg(standing_is_valid(&back, &broken), "%s", broken);
    ck_assert(back.designations[0].term.due == one->term.due ||
              back.designations[0].last.due == one->term.due);
}

static const struct {
    enum standing_kind act, undo;
    enum standing_change change;
} mistakes[] = {{STANDING_ON_SANCTIONED, STANDING_ON_CHANGE_WITHDRAWN, STANDING_CHANGE_SANCTION},
                {STANDING_ON_LIFTED, STANDING_ON_CHANGE_WITHDRAWN, STANDING_CHANGE_LIFT},
                {STANDING_ON_LEAVE, STANDING_ON_CHANGE_WITHDRAWN, STANDING_CHANGE_LEAVE},
                {STANDING_ON_RETIRED, STANDING_ON_CHANGE_WITHDRAWN, STANDING_CHANGE_RETIREMENT},
                {STANDING_ON_REINSTATEMENT, STANDING_ON_CHANGE_WITHDRAWN, STANDING_CHANGE_RETURN},
                {STANDING_ON_ENDED, STANDING_ON_END_WITHDRAWN, 0},
                {STANDING_ON_TRANSFERRED, STANDING_ON_GRANTED, 0},
                {STANDING_ON_CORRECTED, STANDING_ON_CORRECTED, 0},
                {STANDING_ON_AUDIT_ORDERED, STANDING_ON_AUDIT_WITHDRAWN, 0},
                {STANDING_ON_EXCEPTION, STANDING_ON_EXCEPTION_WITHDRAWN, 0},
                {STANDING_ON_FEE, STANDING_ON_FEE_WITHDRAWN, 0}};

/* Any fact would complete or end something here, and the walk has merely not sent one yet. */
static bool is_unsettled(const struct standing *state, wf_date today)
{
    bool is_so = state->phase == STANDING_RETURNING;
    for (int32_t i = 0; i < state->designation_count; i++) {
        const struct standing_designation *one = &state->designations[i];
        int64_t fee = 0;
        is_so |= one->status == STANDING_IS_ON_LEAVE && one->leave_until < today;
        is_so |= one->leave_on >= today || one->retired_on >= today; /* known only by its day */
        is_so |= one->ended.status == STANDING_IS_SANCTIONED;        /* that Undo must come first */
        is_so |= (one->status == STANDING_IS_ACTIVE || one->overdue) &&
                 (standing_missing(&policy, state, i, today, &fee) & ~WF_NEED_ETHICS) == 0;
    }
    return is_so;
}

/* Wherever a walk has come, an act and its Undo leave every status, every date, and an open audit as they were. */
static void mistake_goes_back(const struct wf_association *association,
                              const struct standing *state, wf_time now)
{
    static struct standing wrong, back;
    struct standing_effects effects = {0}, ignored = {0};
    wf_date today = wf_policy_local_date(book, association, now);
    size_t which = draw(sizeof mistakes / sizeof mistakes[0]);
    struct drawn drawn = event_draw(association, today);
    const char *broken = NULL;
    if (state->designation_count == 0 || state->died_on != 0 || state->joined_to[0] != '\0' ||
        standing_next_deadline(&policy, state) <= now || is_unsettled(state, today))
        return;
    const struct standing_designation *first = &state->designations[0];
    drawn.head.kind = mistakes[which].act;
    drawn.on = today;
    drawn.head.category = first->category;
    drawn.head.age_line = first->age_line;
    drawn.correction = (struct standing_granted){.endorsed_on = today - (wf_date)draw(400)};
    drawn.head.is_undone = drawn.is_transfer = drawn.is_return = false;
    drawn.is_asked = false;
    drawn.change = 0;
    strcpy(drawn.exception.id, strcpy(drawn.id, "slip"));
    if (drawn.head.kind == STANDING_ON_ENDED && has_import_beside_lift(state))
        return;
    if (drawn.head.kind == STANDING_ON_EXCEPTION &&
        strcmp(drawn.exception.requirement, "membership") == 0 && state->member_until < today)
        return; /* a membership that has ended since counts against a renewal that is judged again */
    const struct standing_event slip = event_of(&drawn);
    if ((drawn.head.kind == STANDING_ON_CORRECTED && first->granted.category != 0) ||
        standing_step(&policy, state, &slip, now, &wrong, &effects).step != WF_APPLIED)
        return;
    if (drawn.head.kind == STANDING_ON_REINSTATEMENT && wrong.phase == STANDING_RETURNING)
        return; /* only a complete one can be undone */
    drawn.head.kind = mistakes[which].undo;
    drawn.change = mistakes[which].change;
    drawn.head.is_undone = drawn.is_transfer = true;
    drawn.target[0] = '\0';
    for (int32_t i = 0; i < state->designation_count; i++) {
        const struct standing_designation *one = &state->designations[i];
        if (drawn.head.kind != STANDING_ON_GRANTED ? i > 0 : (effects.moves >> i & 1) == 0)
            continue;
        if (standing_goes_back(&slip, one, today))
            return; /* that was itself an Undo */
        drawn.head.category = one->category;
        drawn.head.age_line = one->age_line;
        drawn.on = one->endorsed_on;
        drawn.until = 0;
        struct standing_event event = event_of(&drawn);
        struct wf_verdict verdict = standing_step(&policy, &wrong, &event, now, &back, &ignored);
        ck_assert_msg(verdict.step == WF_APPLIED, "mistake %zu: reason %d", which, verdict.reason);
        wrong = back;
    }
    ck_assert_msg(standing_is_valid(&back, &broken), "mistake %zu: %s", which, broken);
    for (int32_t i = 0; i < state->designation_count; i++) {
        const struct standing_designation *was = &state->designations[i],
                                          *is = &back.designations[i];
        if (was->overdue && is->reopened.on == today)
            continue; /* whoever was told of a renewal gets time to finish it */
        if (was->overdue && state->payment_count > 0 &&
            ANY(one, charges, &back, one->due == was->term.due && one->lost_on == today))
            continue; /* in that time, money that had come too late may finish it at once */
        ck_assert_msg(is->status == was->status && is->since == was->since &&
                          is->term.due == was->term.due && is->endorsed_on == was->endorsed_on,
                      "mistake %zu in %s", which, standing_phase_name(state->phase));
    }
    if (state->audit >= STANDING_AUDIT_ASKED || back.audit >= STANDING_AUDIT_ASKED)
        ck_assert_msg(back.audit == state->audit, "mistake %zu: audit %d", which, back.audit);
}

static void must_apply(struct standing *state, const struct standing_event *event, wf_time now)
{
    static struct standing next;
    struct standing_effects ignored = {0};
    struct wf_verdict verdict = standing_step(&policy, state, event, now, &next, &ignored);
    ck_assert_msg(verdict.step == WF_APPLIED, "event %d: reason %d", event->kind, verdict.reason);
    *state = next;
}

/* A payment that is removed and entered again leaves every renewal as it was, also if an audit has failed since. */
static void payment_comes_back(const struct wf_association *association,
                               const struct standing *state, wf_time now)
{
    static struct standing start, back;
    wf_date today = wf_policy_local_date(book, association, now);
    struct standing_event event = {.dated_on = today};
    if (state->phase != STANDING_CURRENT || state->payment_count == 0 ||
        standing_is_unreleased(state) || standing_next_deadline(&policy, state) <= now ||
        is_unsettled(state, today))
        return;
    const struct standing_payment *payment = &state->payments[state->payment_count - 1];
    if (standing_payment_net(payment) != payment->amount_minor || payment->decided_on != 0 ||
        payment->kind == STANDING_FEE_REINSTATEMENT)
        return;
    if (state->member_until < today || state->member_until < state->last.due)
        return; /* a membership that has ended since counts against a renewal that is open */
    start = *state;
    strcpy(event.association, association->id);
    strcpy(event.person, "p1");
    event.kind = STANDING_ON_AUDIT_ORDERED;
    if (start.audit < STANDING_AUDIT_ASKED)
        must_apply(&start, &event, now);
    event.kind = STANDING_ON_AUDIT;
    if (start.audit == STANDING_AUDIT_ASKED && !wf_policy_edition(association, today)->audit_lapses)
        must_apply(&start, &event, now);
    back = start;
    strcpy(event.payment.id, payment->id);
    event.kind = STANDING_ON_FEE_WITHDRAWN;
    must_apply(&back, &event, now);
    /* A lapse that comes back puts the audit off, so it starts again with the renewal. */
    bool is_put_off = back.cycle.due == 0 && start.audit == STANDING_AUDIT_FAILED;
    event.kind = STANDING_ON_FEE;
    event.dated_on = payment->paid_on;
    event.payment.kind = payment->kind;
    event.is_by_staff = payment->is_by_staff;
    event.payment.is_for_earlier = payment->is_for_earlier;
    event.payment.amount_minor = payment->amount_minor;
    strcpy(event.payment.currency, association->editions[0].currency);
    must_apply(&back, &event, now);
    for (int32_t i = 0; i < start.designation_count; i++) {
        int64_t fee = 0;
        ck_assert_msg(back.designations[i].status == start.designations[i].status &&
                          back.designations[i].term.due == start.designations[i].term.due,
                      "%s lacks %x", association->id,
                      standing_missing(&policy, &back, i, today, &fee));
    }
    ck_assert_int_eq(back.audit, is_put_off ? STANDING_AUDIT_ASKED : start.audit);
}

/* What the board's figures keep of each designation. */
static struct {
    struct standing_point points[64];
    size_t count;
} kept[STANDING_DESIGNATIONS_MAX];

static void count_figure(void *counts, enum standing_figure figure,
                         const struct standing_point *point)
{
    (void)point;
    ((int *)counts)[figure]++;
}

/* Start, plus arrivals, less departures, is the end; the next year starts there; and the last end is the registry. */
static void figures_agree(const struct standing *before, const struct standing_event *event,
                          const struct standing *after, wf_date today)
{
    for (int32_t i = 0; i < after->designation_count; i++) {
        struct standing_point passed[2], points[66];
        size_t found = standing_points_passed(event, before, after, i, today, passed);
        int end = 0;
        if (i >= before->designation_count)
            kept[i].count = 0;
        else if (found == 0)
            continue;
        ck_assert_uint_lt(kept[i].count, 60);
        for (size_t n = 0; n < found; n++)
            kept[i].count = standing_history_add(kept[i].points, kept[i].count, passed[n]);
        memcpy(points, kept[i].points, sizeof kept[i].points);
        size_t count =
            standing_history_add(points, kept[i].count, standing_point_of(&after->designations[i]));
        int32_t last = wf_date_to_civil(count > 0 ? points[count - 1].on : today).year;
        for (int32_t year = count > 0 ? wf_date_to_civil(points[0].on).year : last; year <= last;
             year++) {
            int is[STANDING_FIGURE_COUNT] = {0};
            standing_history_count(points, count, year, count_figure, is);
            bool starts_there = is[STANDING_FIGURE_START] == end;
            end += is[STANDING_FIGURE_ENDORSED] + is[STANDING_FIGURE_REINSTATED] +
                   is[STANDING_FIGURE_MOVED_IN] - is[STANDING_FIGURE_LAPSED] -
                   is[STANDING_FIGURE_LEFT];
            if (!starts_there || is[STANDING_FIGURE_END] != end)
                ck_abort_msg("the figures of %d do not add up", (int)year);
        }
        ck_assert_int_eq(end, after->designations[i].status == STANDING_IS_ACTIVE);
    }
}

static void walk_step(struct standing *state, struct history *history, wf_time now,
                      const struct standing_event *event)
{
    struct standing after = {0};
    struct standing again = {0};
    struct standing_effects effects = {0};
    struct standing_effects effects_again = {0};
    struct wf_verdict verdict = standing_step(&policy, state, event, now, &after, &effects);
    struct wf_verdict same = standing_step(&policy, state, event, now, &again, &effects_again);
    ck_assert_int_eq(verdict.step, same.step);
    ck_assert_int_eq(memcmp(&after, &again, sizeof after), 0);
    ck_assert_int_eq(memcmp(&effects, &effects_again, sizeof effects), 0);
    if (verdict.step != WF_APPLIED) {
        ck_assert(is_zero(&after, sizeof after) && is_zero(&effects, sizeof effects));
        return;
    }
    const char *broken = NULL;
    ck_assert_msg(standing_is_valid(&after, &broken), "event %d in %s: %s", (int)event->kind,
                  standing_phase_name(state->phase), broken);
    ck_assert_int_le(effects.mail_count, STANDING_MAILS_MAX);
    met.phases[after.phase] = true;
    met.bounced += event->kind == STANDING_ON_FEE_RETURNED;
    met.decided += event->kind == STANDING_ON_CREDIT_DECIDED;
    for (int32_t i = 0; i < effects.mail_count; i++) {
        const struct standing_mail *mail = &effects.mails[i];
        ck_assert_msg(mail->cycle_due == 0 || mail->missing != 0 ||
                          mail->template == STANDING_MAIL_UNCONFIRMED,
                      "letter %d asks for nothing", (int)mail->template);
        met.renewed += effects.mails[i].template == STANDING_MAIL_ACCEPTED;
        /* One that staff started may have moved to this renewal, whatever the policy draws. */
        met.audited +=
            effects.mails[i].template == STANDING_MAIL_AUDIT && state->audit != STANDING_AUDIT_NEXT;
    }
    if (after.died_on != 0)
        ck_assert(effects.mail_count == 0 && standing_has_ended(&after));
    figures_agree(state, event, &after, (wf_date)(now / WF_DAY));
    *state = after;
    history->events[history->count] = *event;
    history->times[history->count++] = now;
    wf_time deadline = standing_next_deadline(&policy, state);
    registry_agrees(state);
    statement_agrees(state, now);
    nothing_blocks_in_secret(state, (wf_date)(now / WF_DAY));
    deadline_agrees(state, deadline);
    tick_moves(state, deadline);
}

static void replay_agrees(const struct standing *state, const struct history *history)
{
    struct standing replayed = {0};
    for (int i = 0; i < history->count; i++) {
        struct standing after = {0};
        struct standing_effects effects = {0};
        ck_assert_int_eq(standing_step(&policy, &replayed, &history->events[i], history->times[i],
                                       &after, &effects)
                             .step,
                         WF_APPLIED);
        replayed = after;
    }
    ck_assert_int_eq(memcmp(&replayed, state, sizeof replayed), 0);
}

/* An edition that begins on a day and changes every figure about renewal. */
static void change_rules(struct wf_policy_book *changed, const char *id, wf_date from)
{
    for (int32_t i = 0; i < changed->count; i++) {
        struct wf_association *association = &changed->associations[i];
        if (strcmp(association->id, id) != 0 || association->edition_count == WF_EDITIONS_MAX)
            continue;
        while (association->edition_count > 1 &&
               association->editions[association->edition_count - 1].from >= from)
            association->edition_count--;
        struct wf_edition *last = &association->editions[association->edition_count - 1];
        struct wf_edition *added = &association->editions[association->edition_count++];
        *added = *last;
        added->from = from;
        added->due = (struct wf_month_day){3, 31};
        added->grace_until = (struct wf_month_day){5, 31};
        added->renewal_attested = !last->renewal_attested;
        added->audit_percent = 100 - last->audit_percent;
        added->renewal_late_fee_minor += 1000;
        for (int c = 0; c < WF_CATEGORIES; c++) {
            added->categories[c].renewal_training_hundredths += 1000;
            added->categories[c].renewal_fee_minor += 1000;
        }
    }
}

/* Whether a step is decided by nothing that begins on the day or later. */
static bool is_before(const struct standing *state, wf_date from)
{
    bool before = state->cycle.due < from - 1;
    for (int32_t i = 0; i < state->designation_count; i++)
        before = before && state->designations[i].term.due < from - 1;
    return before;
}

/* A rule change never alters a decision already made: what came before it comes out the same. */
static void later_rules_change_nothing(const struct wf_association *association,
                                       const struct history *history)
{
    static struct wf_policy_book changed;
    struct standing old = {0};
    struct standing new = {0};
    if (history->count == 0)
        return;
    wf_date from =
        wf_policy_local_date(book, association, history->times[0]) + 400 + (wf_date)draw(400);
    policy_copy(&changed, book);
    change_rules(&changed, association->id, from);
    struct standing_policy later = {.book = &changed, .ethics = policy.ethics};
    for (int i = 0; i < history->count; i++) {
        struct standing after = {0};
        struct standing again = {0};
        struct standing_effects effects = {0};
        wf_date today = wf_policy_local_date(book, association, history->times[i]);
        (void)standing_step(&policy, &old, &history->events[i], history->times[i], &after,
                            &effects);
        if (today >= from - 1 || !is_before(&old, from) || !is_before(&after, from))
            return;
        (void)standing_step(&later, &new, &history->events[i], history->times[i], &again, &effects);
        ck_assert_int_eq(memcmp(&after, &again, sizeof after), 0);
        old = after;
        new = again;
    }
}

/* Everything that a renewal can want, in one go: else hardly a walk would renew anything. */
static void renew_orderly(const struct wf_association *association, struct standing *state,
                          struct history *history, wf_time now)
{
    static const enum standing_kind kinds[] = {
        STANDING_ON_TICK,     STANDING_ON_ACTIVITY, STANDING_ON_ACTIVITY,    STANDING_ON_ACTIVITY,
        STANDING_ON_ACTIVITY, STANDING_ON_ETHICS,   STANDING_ON_NO_SANCTION, STANDING_ON_MEMBER,
        STANDING_ON_FEE,      STANDING_ON_SUBMITTED};
    wf_date today = wf_policy_local_date(book, association, now);
    if (state->cycle.due == 0)
        return;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        struct drawn drawn = event_draw(association, today);
        const struct standing_designation *one = &state->designations[0];
        drawn.head.kind = kinds[i];
        drawn.on = kinds[i] == STANDING_ON_MEMBER ? today + 800 : today;
        drawn.head.category = one->category;
        drawn.head.age_line = one->age_line;
        drawn.payment.kind = STANDING_FEE_RENEWAL;
        drawn.payment.is_for_earlier = false;
        if (draw(4) == 0) /* drawn, wherever there are audits */
            memset(drawn.head.meta.entropy, 0, sizeof drawn.head.meta.entropy);
        drawn.payment.amount_minor = 100000;
        drawn.activity.topic = (int32_t)i < 4 ? (int32_t)i : STANDING_TOPIC_IMH;
        drawn.activity.training_hundredths = 5000;
        drawn.activity.rsc_hundredths = 5000;
        drawn.activity.provider_categories = 511;
        drawn.activity.peer = drawn.activity.reviewing = false;
        drawn.activity.from = one->term.hours_from;
        drawn.activity.until = today < one->term.due ? today : one->term.due;
        struct standing_event event = event_of(&drawn);
        walk_step(state, history, now, &event);
    }
}

static void walk(const struct wf_association *association)
{
    static struct history history;
    struct standing state = {0};
    wf_time now = wf_time_from_utc_date(
        wf_date_from_civil((struct wf_civil){2019 + (int32_t)draw(9), 1, 1}) + (wf_date)draw(365));
    history.count = 0;
    for (int i = 0; i < STEPS; i++) {
        struct drawn drawn = event_draw(association, wf_policy_local_date(book, association, now));
        wf_time deadline = standing_next_deadline(&policy, &state);
        if (i == 1 && draw(2) == 0) { /* else few lives are long enough for a renewal */
            if (drawn.head.kind == STANDING_ON_MEMBER) /* no grant is dated that far ahead */
                drawn.on = drawn.applied_on;
            drawn.head.kind = STANDING_ON_GRANTED;
        }
        if (drawn.head.kind == STANDING_ON_TICK && deadline != WF_NEVER && deadline > now)
            now = deadline;
        else
            now += (wf_time)draw(20) * WF_DAY;
        bool is_about_payment = drawn.head.kind == STANDING_ON_FEE_RETURNED ||
                                drawn.head.kind == STANDING_ON_FEE_REFUNDED;
        if (is_about_payment && state.payment_count > 0)
            strcpy(drawn.id, state.payments[i % state.payment_count].id);
        struct standing_event event = event_of(&drawn);
        if (draw(9) == 0)
            renew_orderly(association, &state, &history, now);
        else
            walk_step(&state, &history, now, &event);
        if (i % 8 == 7)
            ending_goes_back(&state, now);
        due_date_goes_back(&state, now);
        mistake_goes_back(association, &state, now);
        payment_comes_back(association, &state, now);
    }
    replay_agrees(&state, &history);
    later_rules_change_nothing(association, &history);
}

/* Leave and emeritus are not offered everywhere. */
static bool is_reachable(const struct wf_association *association, enum standing_phase phase)
{
    const struct wf_edition *last = &association->editions[association->edition_count - 1];
    if (phase == STANDING_LEAVE)
        return last->leave_months_max > 0;
    if (phase == STANDING_EMERITUS)
        return last->emeritus;
    if (phase == STANDING_GRACE)
        return last->grace_until.month != 0;
    if (phase == STANDING_RETURNING)
        return last->leave_months_max > 0 || last->reinstate_ratings == 0;
    return true;
}

START_LOOP_TEST(walks_hold_at_the_association, 0, ASSOCIATIONS / WF_FEWER)
{
    ck_assert_int_eq(book->count, ASSOCIATIONS);
    const struct wf_association *association = &book->associations[_i];
    memset(&met, 0, sizeof met);
    /* A request to return is rare where there is no leave, so it may take more walks to meet. */
    bool can_return = is_reachable(association, STANDING_RETURNING);
    for (unsigned n = 0;
         n < WALKS || (can_return && !met.phases[STANDING_RETURNING] && n < 3 * WALKS); n++) {
        seed = n * 1000003u + (unsigned)_i;
        walk(association);
    }
    ck_assert_msg(met.renewed > WALKS / 10, "%s: only %d renewals", association->id, met.renewed);
    ck_assert(met.bounced > 0 && met.decided > 0);
    const struct wf_edition *last = &association->editions[association->edition_count - 1];
    ck_assert_msg(last->audit_percent > 0 ? met.audited > 0
                                          : last->renewal_attested || met.audited == 0,
                  "%s: %d audits", association->id, met.audited);
    for (int phase = 0; phase < STANDING_STATE_COUNT; phase++)
        ck_assert_msg(met.phases[phase] || !is_reachable(association, (enum standing_phase)phase),
                      "%s: never %s", association->id,
                      standing_phase_name((enum standing_phase)phase));
}
END_TEST

TEST_MAIN("walk", .before_all = setup, .after_all = teardown, .timeout = 60);
