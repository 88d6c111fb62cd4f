/* links: standing_core wf_policy wf_base */
/* Random lives of one endorsement, in which money and waivers come and are taken back, and the laws of an account. */
#include "check_main.h"
#include "standing_rules.h"

#include "wf_bytes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LIVES = 16, STEPS = 60, ASSOCIATIONS = 14, FACTS_MAX = 5, ORDERS = 4 };

static struct wf_policy_book *book;
static struct standing_policy policy;
static const struct wf_association *association;
static uint64_t seed;
static unsigned life;

static struct standing state;
static wf_date today;
static int entries, reopened, renewed_in_any_order;
static int64_t received; /* by the test's own books: payments less refunds, of those that stand */
static struct wf_buffer story;

#define HOLDS(truth, what)                                                                         \
    if (!(truth))                                                                                  \
    ck_abort_msg("%s, life %u: %s%s", association->id, life, what, wf_buffer_string(&story))

static uint32_t draw(uint32_t below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(seed >> 33) % below;
}

/* Only the form and the money are missing from any renewal. */
static void setup(void)
{
    book = calloc(1, sizeof *book);
    WF_ASSERT(book &&
              wf_policy_read(WF_SOURCE_DIR "/deploy/policy", book, &(struct wf_error){0}) == 0);
    for (int32_t a = 0; a < book->count; a++) {
        for (int32_t e = 0; e < book->associations[a].edition_count; e++) {
            struct wf_edition *edition = &book->associations[a].editions[e];
            edition->renewal_attested = true;
            edition->renewal_ethics = edition->membership_required = false;
            edition->no_sanction_from = WF_NO_DATE;
            edition->audit_percent = 0;
        }
    }
    policy = (struct standing_policy){.book = book};
    check_set_max_msg_size(1 << 16);
}

static void teardown(void)
{
    free(book);
    wf_buffer_fini(&story);
}

static wf_time noon(void)
{
    return wf_policy_midnight(book, association, today) + 12 * WF_HOUR;
}

static bool step(struct standing *standing, const struct standing_event *event, wf_time now)
{
    struct standing_effects effects;
    return standing_step(&policy, standing, event, now, standing, &effects).step == WF_APPLIED;
}

/* The ID of the payment or exception that the event is about, or NULL. */
static char *id_in(const struct standing_event *event)
{
    if (event->kind == STANDING_ON_EXCEPTION || event->kind == STANDING_ON_EXCEPTION_WITHDRAWN)
        return (char *)event->exception.id;
    bool is_money = event->kind == STANDING_ON_FEE || event->kind == STANDING_ON_FEE_WITHDRAWN ||
                    event->kind == STANDING_ON_FEE_RETURNED ||
                    event->kind == STANDING_ON_FEE_REFUNDED;
    return is_money ? (char *)standing_payment_named(event) : NULL;
}

static struct standing_event event_of(enum standing_kind kind, const char *id)
{
    struct standing_event event = {.kind = kind,
                                   .category = 2,
                                   .age_line = 1,
                                   .dated_on = today,
                                   .is_by_staff = true,
                                   .person = "p1"};
    char *own_id = id_in(&event);
    strcpy(event.association, association->id);
    if (kind == STANDING_ON_FEE) {
        event.payment.kind = STANDING_FEE_RENEWAL;
        strcpy(event.payment.currency, association->editions[0].currency);
    }
    if (kind == STANDING_ON_EXCEPTION)
        strcpy(event.exception.requirement, STANDING_FEE_CODE);
    if (own_id != NULL && id != NULL)
        strcpy(own_id, id);
    else if (own_id != NULL)
        (void)snprintf(own_id, WF_ID_MAX + 1, "%d", entries++);
    return event;
}

static int64_t owed_by(const struct standing *standing)
{
    int64_t owed = 0;
    (void)standing_missing(&policy, standing, 0, today, &owed);
    return owed;
}

static const struct standing_account *account_of(const struct standing *standing)
{
    static struct standing_account account;
    struct standing_work view = standing_view(&policy, standing, today);
    account = standing_account(&view);
    return &account;
}

/* What the person and the coordinator can see of a standing. */
struct seen {
    int64_t status, since, due, in_time_until, last_day, owed, balance, is_late;
};

static struct seen seen_of(const struct standing *standing)
{
    const struct standing_designation *one = &standing->designations[0];
    struct standing_work view = standing_view(&policy, standing, today);
    const struct standing_account *account = account_of(standing);
    return (struct seen){one->status,
                         one->since,
                         one->term.due,
                         standing_in_time_until(&view, one->term.due),
                         standing_last_day(&view, one->term.due),
                         owed_by(standing),
                         account->owed - account->credit - account->undecided,
                         standing->phase == STANDING_GRACE};
}

static void tell(const struct standing_event *event, const struct standing *after)
{
    char day[WF_DATE_TEXT];
    struct seen seen = seen_of(after);
    int64_t amount = event->kind == STANDING_ON_FEE            ? event->payment.amount_minor
                     : event->kind == STANDING_ON_FEE_REFUNDED ? event->refund.amount_minor
                                                               : 0;
    wf_date on = event->kind == STANDING_ON_EXTENDED ? event->extension.until : event->dated_on;
    wf_date_format(today, day);
    wf_buffer_format(&story, "\n%s %s event %d%s #%s $%d %+d: %s %d %+d, owed $%d, balance $%d",
                     day, event->is_by_staff ? "staff" : "portal", (int)event->kind,
                     event->is_undone ? " undone" : "", id_in(event) ? id_in(event) : "",
                     (int)(amount / 100), (int)(on - today), standing_phase_name(after->phase),
                     (int)wf_date_to_civil((wf_date)seen.due).year,
                     (int)(seen.in_time_until - today), (int)(seen.owed / 100),
                     (int)(seen.balance / 100));
}

static bool is_same(struct seen one, struct seen other)
{
    return memcmp(&one, &other, sizeof one) == 0;
}

static int64_t amount_draw(void)
{
    static const int64_t amounts[] = {1000, 1500, 2500, 2600, 4000, 5000};
    return draw(2) && owed_by(&state) ? owed_by(&state) : amounts[draw(6)];
}

/* ---- the laws ---- */

static void all_money_is_accounted_for(void)
{
    const struct standing_account *account = account_of(&state);
    int64_t spent = account->credit + account->undecided;
    for (int32_t i = 0; i < account->line_count; i++) {
        const struct standing_line *line = &account->lines[i];
        spent += line->paid;
        HOLDS(line->owed >= 0 && line->charge.fee_minor + line->late ==
                                     line->waived + line->paid + line->given_back + line->owed,
              "a charge does not add up");
    }
    int64_t paid_back = 0;
    for (int32_t i = 0; i < state.payment_count; i++) {
        spent += account->uses[i].surcharge + account->uses[i].gift;
        paid_back += state.payments[i].returned_on != 0 ? state.payments[i].refunded_minor : 0;
    }
    FOR_EACH (line, lines, account)
        paid_back -= line->charge.kind == STANDING_CHARGE_BOUNCED ? line->charge.fee_minor : 0;
    HOLDS(paid_back == 0, "the refunds of returned checks are not what is charged for them");
    HOLDS(spent == received, "payments less refunds are not what was taken, left, and given");
    HOLDS(account->debt == 0 || account->credit == 0, "a debt stands beside a credit");
}

static void a_slip_and_its_undo_are_no_slip(const struct standing_event *event)
{
    static const enum standing_kind undos[STANDING_EVENT_COUNT] = {
        [STANDING_ON_FEE] = STANDING_ON_FEE_WITHDRAWN,
        [STANDING_ON_EXCEPTION] = STANDING_ON_EXCEPTION_WITHDRAWN,
        [STANDING_ON_SUBMITTED] = STANDING_ON_FORM_WITHDRAWN,
        [STANDING_ON_CREDIT_DECIDED] = STANDING_ON_CREDIT_DECIDED};
    static struct standing tried;
    struct standing_event undo = event_of(undos[event->kind], id_in(event));
    size_t length = story.length;
    /* A form replaces the one before.  And a renewal that has waited behind another is completed by any event. */
    bool is_repeat = state.designations[0].term.renewal_on != 0 &&
                     (event->kind == STANDING_ON_SUBMITTED || owed_by(&state) == 0);
    for (int32_t i = 0; event->kind == STANDING_ON_CREDIT_DECIDED && i < state.payment_count; i++)
        is_repeat |= state.payments[i].decided_on != 0;
    undo.is_undone = true;
    if (event->kind == STANDING_ON_CREDIT_DECIDED)
        undo.credit = event->credit;
    tried = state;
    if (!event->is_by_staff || undo.kind == STANDING_ON_TICK || is_repeat ||
        !step(&tried, event, noon()))
        return;
    tell(event, &tried);
    HOLDS(step(&tried, &undo, noon()), "a slip cannot be taken back");
    tell(&undo, &tried);
    HOLDS(is_same(seen_of(&tried), seen_of(&state)), "a slip and its Undo leave a trace");
    story.length = length;
}

/* Refunds are entered last, since one that is entered before the renewal is complete comes before it. */
static bool enter_in_some_order(struct standing *tried, const struct standing_event *facts,
                                int count)
{
    bool is_in[FACTS_MAX] = {false};
    int refunds = 0;
    for (int i = 0; i < count; i++)
        refunds += facts[i].kind == STANDING_ON_FEE_REFUNDED;
    for (int left = count; left > 0;) {
        int i = (int)draw((uint32_t)count);
        if (is_in[i] || (facts[i].kind == STANDING_ON_FEE_REFUNDED && left > refunds))
            continue;
        if (!step(tried, &facts[i], noon()) && facts[i].kind != STANDING_ON_SUBMITTED)
            return false;
        tell(&facts[i], tried);
        is_in[i] = true;
        left--;
    }
    return true;
}

static void the_order_of_entry_decides_nothing(void)
{
    static struct standing tried;
    static struct standing_event facts[FACTS_MAX];
    struct seen first = {0};
    size_t length = story.length;
    int count = 0;
    /* While a renewal is open again, the form of the next one is refused, with the reason. */
    if (standing_is_reopened(&state.designations[0]))
        return;
    if (state.designations[0].term.renewal_on == 0) {
        facts[count] = event_of(STANDING_ON_SUBMITTED, NULL);
        facts[count++].dated_on -= (wf_date)draw(30);
    }
    for (uint32_t payments = 1 + draw(2); payments-- > 0;) {
        struct standing_event *payment = &facts[count++];
        *payment = event_of(STANDING_ON_FEE, NULL);
        payment->payment.amount_minor = amount_draw();
        payment->dated_on -= (wf_date)draw(40);
        if (draw(2))
            continue;
        facts[count] = event_of(STANDING_ON_FEE_REFUNDED, payment->payment.id);
        facts[count].refund.amount_minor = payment->payment.amount_minor / (1 + draw(2));
        facts[count++].dated_on -= (wf_date)draw((uint32_t)(today - payment->dated_on + 1));
    }
    for (int order = 0; order < ORDERS; order++) {
        tried = state;
        wf_buffer_text(&story, "\nin one order:");
        if (!enter_in_some_order(&tried, facts, count))
            break;
        first = order == 0 ? seen_of(&tried) : first;
        HOLDS(is_same(seen_of(&tried), first), "the order of entry decides");
    }
    renewed_in_any_order += first.due > state.designations[0].term.due;
    story.length = length;
}

/* The payment is dated today, or on the last day that counts. */
static void what_is_asked_for_is_just_enough(void)
{
    static struct standing tried;
    struct standing_work view = standing_view(&policy, &state, today);
    struct standing_event fee = event_of(STANDING_ON_FEE, "enough");
    wf_date due = state.designations[0].term.due, last_day = standing_last_day(&view, due);
    fee.dated_on = today < last_day ? today : last_day;
    if (owed_by(&state) == 0 || state.designations[0].term.renewal_on == 0 ||
        today > standing_next_due(&view, due))
        return;
    for (int less = 0; less < 2; less++) {
        tried = state;
        fee.payment.amount_minor = owed_by(&state) - less;
        if (step(&tried, &fee, noon()))
            HOLDS((tried.designations[0].term.due > due) == (less == 0),
                  less ? "less than is asked for renews" : "what is asked for does not renew");
    }
}

/* ---- lives ---- */

static struct standing_event about_a_payment(uint32_t what)
{
    static const enum standing_kind kinds[] = {STANDING_ON_FEE_WITHDRAWN, STANDING_ON_FEE_RETURNED,
                                               STANDING_ON_FEE_REFUNDED};
    int32_t recent = state.payment_count < 4 ? state.payment_count : 4;
    const struct standing_payment *payment =
        &state.payments[state.payment_count - 1 - (int32_t)draw((uint32_t)recent)];
    struct standing_event event = event_of(kinds[what], payment->id);
    if (event.kind == STANDING_ON_FEE_REFUNDED)
        event.refund.amount_minor = payment->amount_minor / 2;
    event.is_undone = event.kind != STANDING_ON_FEE_WITHDRAWN && draw(4) == 0;
    event.is_by_staff = event.kind == STANDING_ON_FEE_RETURNED || event.is_undone || draw(3);
    return event;
}

static struct standing_event event_draw(void)
{
    struct standing_event event = event_of(STANDING_ON_SUBMITTED, NULL);
    uint32_t what = draw(16);
    if (what < 3 && state.payment_count > 0)
        return about_a_payment(what);
    if (what < 8) {
        event = event_of(STANDING_ON_FEE, NULL);
        event.payment.amount_minor = amount_draw();
        event.dated_on -= draw(3) ? 0 : (wf_date)draw(25);
        event.is_by_staff = draw(4);
    } else if (what == 8 && state.exception_count > 0 && draw(3)) {
        event = event_of(STANDING_ON_EXCEPTION_WITHDRAWN,
                         state.exceptions[state.exception_count - 1].id);
    } else if (what == 8) {
        event = event_of(STANDING_ON_EXCEPTION, NULL);
    } else if (what == 9) {
        event.kind = draw(3) ? STANDING_ON_EXTENDED : STANDING_ON_EXTENSION_WITHDRAWN;
        event.extension.until = today + 10 + (wf_date)draw(60);
    } else if (what == 10) {
        event.kind = STANDING_ON_CREDIT_DECIDED;
        event.credit.is_gift = draw(3);
    }
    return event;
}

/* Most of a life is spent around its due dates. */
static void let_time_pass(void)
{
    struct standing_event tick = {.kind = STANDING_ON_TICK};
    today += 1 + (wf_date)draw(5);
    if (state.cycle.due - today > 40 && draw(4) == 0)
        today = state.cycle.due - 25 + (wf_date)draw(35);
    for (wf_time at; (at = standing_next_deadline(&policy, &state)) <= noon();)
        HOLDS(step(&state, &tick, at), "a deadline does nothing");
}

static int64_t held_of(const char *id)
{
    for (int32_t i = 0; i < state.payment_count; i++) {
        const struct standing_payment *one = &state.payments[i];
        if (strcmp(one->id, id) == 0)
            return one->returned_on != 0 ? 0 : one->amount_minor - one->refunded_minor;
    }
    return 0;
}

static void act(const struct standing_event *event)
{
    wf_date due = state.designations[0].term.due;
    int64_t held = held_of(standing_payment_named(event));
    if (!step(&state, event, noon()))
        return;
    tell(event, &state);
    received += held_of(standing_payment_named(event)) - held;
    reopened += state.designations[0].term.due < due;
}

static void live(void)
{
    state = (struct standing){0};
    entries = 0;
    received = 0;
    wf_buffer_clear(&story);
    today = wf_date_from_civil((struct wf_civil){2026, 3, 1});
    struct standing_event event = event_of(STANDING_ON_GRANTED, NULL);
    event.grant.applied_on = event.grant.endorsed_on = today - 1500;
    act(&event);
    for (int i = 0; i < STEPS; i++) {
        let_time_pass();
        what_is_asked_for_is_just_enough();
        the_order_of_entry_decides_nothing();
        event = event_draw();
        a_slip_and_its_undo_are_no_slip(&event);
        act(&event);
        all_money_is_accounted_for();
    }
}

START_LOOP_TEST(an_account_keeps_its_laws, 0, ASSOCIATIONS)
{
    association = &book->associations[_i];
    reopened = renewed_in_any_order = 0;
    for (life = 0; life < LIVES; life++) {
        seed = life * 1000003u + (unsigned)_i;
        live();
    }
    const struct wf_edition *last = &association->editions[association->edition_count - 1];
    ck_assert(reopened > 0 || last->categories[2].renewal_fee_minor == 0);
    ck_assert_int_gt(renewed_in_any_order, 0);
}
END_TEST

TEST_MAIN("money", .before_all = setup, .after_all = teardown, .timeout = 60);
