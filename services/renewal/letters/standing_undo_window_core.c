/* Letters about a coordinator's act wait for 30 minutes, and an Undo in that time cancels them.
 *
 * No table pairs an act with its Undo, since removing a form also takes back the renewal that a
 * check completed. Each recent act keeps digests of the standing before it instead. An Undo cancels
 * an act's letters if the topics that the act changed are as they were. */
#include "standing_rules.h"

#include <string.h>

#define TOPIC(name) (1u << STANDING_DIGEST_##name)
#define ALL_TOPICS ((1u << STANDING_DIGEST_COUNT) - 1)
/* The first bytes of an event's entropy draw audits, and no letter's ID may reveal them. */
enum { SEED_OFFSET = 16 };

/* ---- digests ---- */

/* Hashes a few values. Callers add up the digests of list entries, so that their order does not matter. */
static uint32_t digest_of(const int64_t *values, size_t count)
{
    uint64_t digest = 0;
    for (size_t i = 0; i < count; i++) {
        digest = (digest + (uint64_t)values[i] + 1) * 0x9e3779b97f4a7c15u;
        digest ^= digest >> 29;
    }
    return (uint32_t)(digest >> 16);
}
#define DIGEST(...)                                                                                \
    digest_of((const int64_t[]){__VA_ARGS__},                                                      \
              sizeof((const int64_t[]){__VA_ARGS__}) / sizeof(int64_t))

static uint32_t status_digest(const struct standing *standing)
{
    uint32_t digest = DIGEST(standing->return_on, standing->died_on, standing->leave_until);
    FOR_EACH (one, designations, standing) {
        if (one->status == STANDING_IS_NOTHING || standing_was_sent_back(one))
            continue;
        wf_date until = one->status == STANDING_IS_ACTIVE
                            ? standing_valid_until(standing, INDEX_OF(one, designations, standing))
                            : 0;
        digest += DIGEST(one->category, one->age_line, one->status, one->since, until);
    }
    const struct standing_planned *planned = &standing->planned;
    if (planned->on != 0)
        digest += DIGEST(planned->change, planned->by, planned->on, planned->until);
    FOR_EACH (one, sanctions, standing)
        digest += DIGEST(one->on, one->lifted_on);
    return digest;
}

static uint32_t cycle_digest(const struct standing_cycle *cycle)
{
    return DIGEST(cycle->ethics_on, cycle->no_sanction_on, cycle->doubted.state,
                  cycle->notices[STANDING_NOTICE_FEE].state,
                  cycle->notices[STANDING_NOTICE_MEMBERSHIP].state);
}

static uint32_t facts_digest(const struct standing *standing)
{
    int64_t unchecked = 0;
    FOR_EACH (one, activities, standing)
        unchecked += standing_is_unchecked(one);
    uint32_t digest = DIGEST(standing_later(standing->member_until, 0), standing->activity_count,
                             unchecked, standing->exception_count, cycle_digest(&standing->cycle));
    FOR_EACH (one, designations, standing) {
        if (one->term.renewal_on != 0)
            digest += DIGEST(one->category, one->age_line, standing_form_day(&one->term));
    }
    FOR_EACH (one, payments, standing)
        digest += DIGEST(one->amount_minor, one->paid_on, one->returned_on, one->refunded_minor,
                         one->gift_minor, one->is_freed);
    return digest;
}

static struct standing_digests digests_of(const struct standing *standing)
{
    bool is_audited = standing->audit >= STANDING_AUDIT_ASKED;
    return (struct standing_digests){
        {[STANDING_DIGEST_STATUS] = status_digest(standing),
         [STANDING_DIGEST_AUDIT] =
             DIGEST(is_audited ? standing->audit : 0, standing_audit_last_day(standing)),
         [STANDING_DIGEST_FACTS] = facts_digest(standing)}};
}

static unsigned same_topics(struct standing_digests a, struct standing_digests b)
{
    unsigned same = 0;
    for (unsigned i = 0; i < STANDING_DIGEST_COUNT; i++)
        same |= (a.of[i] == b.of[i] ? 1u : 0u) << i;
    return same;
}

/* The topics that the letters of this step are about. A letter that announces neither a status nor
 * an audit lists what is missing, so it is about all topics. */
static unsigned topics_of_step(const struct standing_work *work)
{
    unsigned changed = ~same_topics(digests_of(work->before), digests_of(work->after));
    unsigned announced = changed & (TOPIC(STATUS) | TOPIC(AUDIT));
    return announced != 0 ? announced : ALL_TOPICS;
}

/* ---- which steps wait ---- */

static bool can_cancel(const struct standing_work *work, const struct standing_recent_act *act)
{
    return !wf_undo_is_over(&work->event->meta.undo, act->letters_at - STANDING_UNDO_MARGIN,
                            work->now);
}

/* A held letter leaves with the present amounts and items, so it may name what a later act changed.  Such an act is
 * then kept only if it has letters to cancel. */
static bool is_recent(const struct standing_work *work, const struct standing_recent_act *act)
{
    return can_cancel(work, act) &&
           (act->letter_count > 0 ||
            !ANY(one, recent_acts, work->after, one->letter_count > 0 && !can_cancel(work, one)));
}

wf_time standing_letters_due(const struct standing *standing)
{
    wf_time due = 0;
    FOR_EACH (act, recent_acts, standing)
        due = wf_max(due, act->letters_at);
    return due;
}

bool standing_letters_are_held(const struct standing_work *work)
{
    return ANY(act, recent_acts, work->before,
               wf_undo_is_held(&work->event->meta.undo, act->letters_at));
}

wf_time standing_running_deadline(const struct standing_work *work, const struct standing *standing)
{
    if (work->event->meta.undo.held_from == 0)
        return standing_next_deadline(work->policy, standing);
    struct standing running = *standing;
    if (wf_undo_is_held(&work->event->meta.undo, running.reminds_at))
        running.reminds_at = 0;
    if (standing_letters_are_held(work))
        running.asks_at = 0;
    return standing_next_deadline(work->policy, &running);
}

/* The act that put this tick's deadline in the past, such as a corrected due date that opens the
 * renewal at once. NULL: the step is no such tick. */
static const struct standing_recent_act *cause_of_tick(const struct standing_work *work)
{
    const struct standing *before = work->before;
    if (work->event->kind != STANDING_ON_TICK || before->recent_act_count == 0)
        return NULL;
    const struct standing_recent_act *last = &before->recent_acts[before->recent_act_count - 1];
    return can_cancel(work, last) && standing_running_deadline(work, before) <= last->at ? last
                                                                                         : NULL;
}

/* Whether a coordinator's act of this kind sends its letters at once. A reminder waits before it is written. The
 * others have no Undo, or are a person's first link. */
static bool is_exempt(enum standing_kind kind)
{
    return kind == STANDING_ON_REMINDED || kind == STANDING_ON_REMINDER_WITHDRAWN ||
           kind == STANDING_ON_JOINED || kind == STANDING_ON_IMPORTED ||
           kind == STANDING_ON_IMPORT_RELEASED;
}

static bool is_undo(const struct standing_event *event)
{
    switch ((int)event->kind) {
    case STANDING_ON_ACTIVITY_WITHDRAWN:
    case STANDING_ON_AUDIT_WITHDRAWN:
    case STANDING_ON_CHANGE_WITHDRAWN:
    case STANDING_ON_CORRECTED:
    case STANDING_ON_END_WITHDRAWN:
    case STANDING_ON_EXCEPTION_WITHDRAWN:
    case STANDING_ON_EXTENSION_WITHDRAWN:
    case STANDING_ON_FEE_WITHDRAWN:
    case STANDING_ON_FORM_WITHDRAWN:
    case STANDING_ON_MEMBER_ENDED:
    case STANDING_ON_UNARCHIVED:
        return true;
    case STANDING_ON_ACTIVITY:
        return event->is_undone || event->hours.replaces;
    default:
        return event->is_undone;
    }
}

/* The Undo of an import does not always name its sender, as when it restores a membership. So it counts as a
 * coordinator's act while the letters of one still wait. */
static bool is_coordinators_act(const struct standing_work *work)
{
    return work->event->is_by_coordinator ||
           (work->event->undoes_import &&
            ANY(act, recent_acts, work->before, can_cancel(work, act)));
}

/* The record of this step. Its `letters_at` is 0 if its letters leave at once. */
static struct standing_recent_act act_of_step(const struct standing_work *work)
{
    const struct standing_recent_act *cause = cause_of_tick(work);
    const struct standing *before = work->before;
    struct standing_recent_act act;
    memset(&act, 0, sizeof act);
    if (cause == NULL && (!is_coordinators_act(work) || is_exempt(work->event->kind)))
        return act;
    act.at = work->now;
    act.letters_at = cause != NULL ? cause->letters_at : act.at + WF_UNDO_WINDOW;
    act.is_undo = cause != NULL ? cause->is_undo : is_undo(work->event);
    act.topics = cause != NULL ? cause->topics : (int32_t)topics_of_step(work);
    act.digests = digests_of(before);
    act.asks_at = before->asks_at;
    act.bounced_at = before->bounced_at;
    act.asked_on = before->asked_on;
    act.reminded_on = before->reminded_on;
    act.withdrawn_until = before->withdrawn_until;
    act.return_notified = before->return_notified;
    act.is_wait_notified = before->is_wait_notified;
    act.was_current = before->phase == STANDING_CURRENT;
    act.unnotified_reopened =
        (int32_t)THOSE(one, before, standing_is_reopened(one) && !one->reopened.is_notified);
    return act;
}

/* ---- an Undo ---- */

/* Whether all topics of the act are among the `restored` ones. */
static bool covers(unsigned restored, const struct standing_recent_act *act)
{
    return ((unsigned)act->topics & ~restored) == 0;
}

/* Forgets what the canceled letters told, so that later letters neither repeat nor correct it. */
static void restore_letter_state(struct standing_work *work, const struct standing_recent_act *act,
                                 unsigned restored)
{
    struct standing *after = work->after;
    if (restored == ALL_TOPICS)
        after->asks_at = act->asks_at;
    /* A canceled letter took the place of the opening's, so the opening is still to come. */
    if (restored == ALL_TOPICS && act->was_current && after->phase == STANDING_OPEN) {
        after->phase = STANDING_CURRENT;
        after->cycle.reminders = 0;
    }
    after->bounced_at = act->bounced_at;
    after->asked_on = act->asked_on;
    after->reminded_on = act->reminded_on;
    after->withdrawn_until = act->withdrawn_until;
    after->return_notified = act->return_notified;
    after->is_wait_notified = act->is_wait_notified;
    FOR_EACH_OF (one, after, (restored & TOPIC(STATUS)) != 0 ? ~0u : 0u) {
        if (!standing_is_reopened(one))
            continue;
        one->reopened.is_notified =
            ((unsigned)act->unnotified_reopened & standing_bit(after, one)) == 0;
        if (one->reopened.on == work->today)
            one->last_lapsed_on = 0; /* A later lapse must not apologize for this renewal. */
    }
}

/* A canceled letter no longer serves as a receipt, or as the notice of a returned check.  If that very return is
 * undone, there is nothing left to tell. */
static void owe_receipts_again(struct standing_work *work, const struct standing_recent_act *act)
{
    FOR_EACH (one, payments, work->after) {
        if (one->confirmed_at != act->at)
            continue;
        one->confirmed_at = 0;
        one->is_notice_unsent = work->event->kind != STANDING_ON_FEE_RETURNED ||
                                strcmp(one->id, work->event->payment.id) != 0;
    }
}

/* Cancels each act that the step takes back, and the later ones about the same topics. Returns true
 * if the step's own letters would only correct letters that never leave. */
static bool cancel_undone(struct standing_work *work, const struct standing_recent_act *step)
{
    struct standing *after = work->after;
    struct standing_digests now = digests_of(after);
    bool is_silent = false;
    for (int32_t first = after->recent_act_count; first-- > 0;) {
        const struct standing_recent_act *undone = &after->recent_acts[first];
        unsigned restored = same_topics(undone->digests, now);
        if (!is_recent(work, undone) || !covers(restored, undone))
            continue;
        for (int32_t i = first; i < after->recent_act_count; i++) {
            if (!covers(restored, &after->recent_acts[i]))
                continue;
            work->effects->canceled |= 1u << i;
            owe_receipts_again(work, &after->recent_acts[i]);
        }
        if (covers(restored, step)) {
            is_silent = true;
            restore_letter_state(work, undone, restored);
        }
    }
    return is_silent;
}

/* ---- the step ---- */

static void drop_acts(struct standing *after, unsigned dropped)
{
    int32_t kept = 0;
    for (int32_t i = 0; i < after->recent_act_count; i++) {
        if ((dropped >> i & 1) == 0)
            memmove(&after->recent_acts[kept++], &after->recent_acts[i],
                    sizeof *after->recent_acts);
    }
    memset(&after->recent_acts[kept], 0,
           (size_t)(after->recent_act_count - kept) * sizeof *after->recent_acts);
    after->recent_act_count = kept;
}

/* The index of the act to drop from a full list: the latest one without letters, or else the first. One answer
 * about a provider is a step for each entry of hours, and may fill the list. The first act is spared if
 * possible, since it knows the standing before them all, and an act with letters is needed to cancel them. */
static int32_t least_needed_act(const struct standing *standing)
{
    int32_t index = standing->recent_act_count - 1;
    while (index > 0 && standing->recent_acts[index].letter_count > 0)
        index--;
    return index;
}

static void keep_act(struct standing_work *work, struct standing_recent_act *act)
{
    struct standing *after = work->after;
    act->letter_count = work->effects->mail_count;
    if (act->letter_count > 0)
        memcpy(act->letter_seed, work->event->meta.entropy + SEED_OFFSET, sizeof act->letter_seed);
    if (after->recent_act_count == STANDING_RECENT_ACTS_MAX)
        drop_acts(after, 1u << least_needed_act(after));
    memcpy(&after->recent_acts[after->recent_act_count++], act, sizeof *act);
    work->effects->not_before = act->letters_at;
}

void standing_delay_or_cancel_letters(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_recent_act act = act_of_step(work);
    /* If a deadline is due now, the Undo is complete only after its tick. */
    bool is_silent = act.is_undo && standing_running_deadline(work, after) > work->now &&
                     cancel_undone(work, &act);
    if (is_silent) {
        work->effects->mail_count = 0;
        after->asks_at = after->asks_at != 0 ? act.letters_at : 0;
    }
    /* A letter that leaves now may name what a recent act changed. All acts are then forgotten,
     * so that an Undo sends a correction and cancels nothing. */
    bool sends_letter_now = act.letters_at == 0 && ANY(mail, mails, work->effects,
                                                       mail->template != STANDING_MAIL_LINK &&
                                                           mail->template != STANDING_MAIL_FORMER);
    unsigned dropped = sends_letter_now ? ~0u : work->effects->canceled;
    FOR_EACH (one, recent_acts, after)
        dropped |= (is_recent(work, one) ? 0u : 1u) << INDEX_OF(one, recent_acts, after);
    drop_acts(after, dropped);
    if (act.letters_at != 0 && !is_silent && !standing_is_unreleased(after) &&
        after->phase != STANDING_ERASED)
        keep_act(work, &act);
}

void standing_delay_missing_letter(struct standing_work *work)
{
    wf_time until = standing_letters_due(work->after);
    if (work->after->asks_at != 0 && work->after->asks_at < until)
        work->after->asks_at = until;
}

void standing_letter_id(const struct standing_recent_act *act, int32_t ordinal, char id[static 33])
{
    static const char digits[] = "0123456789abcdef";
    for (size_t i = 0; i <= sizeof act->letter_seed; i++) {
        unsigned byte = i < sizeof act->letter_seed ? act->letter_seed[i] : (unsigned)ordinal;
        id[2 * i] = digits[byte >> 4 & 15];
        id[2 * i + 1] = digits[byte & 15];
    }
    id[32] = '\0';
}
