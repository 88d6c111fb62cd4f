/* Handles the courier's reports that a letter is delayed, was sent, or bounced; standing_hear_mail() is the rule for
 * them. A deadline pauses while the letter that announces it is unsent, and the person gets the lost days back.
 * `late[]` holds the awaited letter for each of three deadlines: the end of a renewal, of an audit, and of a leave. Its
 * `given_on` keeps the same days from being given twice. A deadline also moves if it is earlier than the date that the
 * delayed letter named. */
#include "standing_rules.h"

#include <string.h>

/* Which deadline a letter announces. Each macro expands to the three members of a row of `letters`. */
#define ANNOUNCES_NONE STANDING_END_RENEWAL, false, false
#define ANNOUNCES_RENEWAL STANDING_END_RENEWAL, true, false
#define ANNOUNCES_MISSED STANDING_END_RENEWAL, true, true
#define ANNOUNCES_AUDIT STANDING_END_AUDIT, true, false
#define ANNOUNCES_LEAVE STANDING_END_LEAVE, true, false
static const struct {
    enum standing_end end;
    bool is_announced;
    bool is_missed; /* it is about the renewal that led to a lapse */
} letters[STANDING_MAIL_COUNT] = {
#define LETTER(symbol, name, deadline, ...) {ANNOUNCES_##deadline},
#include "standing_letters.def"
#undef LETTER
};

bool standing_waits(const struct standing *standing, enum standing_end end)
{
    const struct standing_late *late = &standing->late[end];
    return late->letter[0] != '\0' &&
           (end != STANDING_END_RENEWAL || late->due == standing->cycle.due);
}

/* ---- the days of a renewal ---- */

wf_date standing_add_running_delay(const struct standing_work *work, wf_date due, wf_date day)
{
    const struct standing_late *late = &work->after->late[STANDING_END_RENEWAL];
    const struct standing_deadline *deadline = &standing_cycle_of(work->after, due)->deadline;
    if (late->letter[0] != '\0' && late->due == due)
        day += standing_deadline_unmade_days(deadline, work->today - late->since, work->today);
    if (work->after->gives_all_days || deadline->time_count == 0)
        return day;
    wf_date next = standing_due_after(work->association, due);
    wf_date undelayed = day - standing_deadline_dates(deadline, due).given;
    return day < next ? day : standing_later(undelayed, next - 1);
}

/* ---- reports of the courier ---- */

static void give_days(struct standing_work *work, const struct standing_late *was, int32_t days)
{
    struct standing *after = work->after;
    enum standing_end end = letters[work->event->mail.letter].end;
    if (end == STANDING_END_RENEWAL) {
        standing_make_up_days(work, was->due, STANDING_FOR_LETTER, days);
        standing_follow_dates(work, was->due);
    } else if (end == STANDING_END_AUDIT && standing_audit_last_day(after) != 0) {
        after->audit_until += days;
        work->effects->audit_changed = true;
    } else if (end == STANDING_END_LEAVE && after->leave_until != 0) {
        if (after->reminded_of == after->leave_until &&
            work->event->mail.letter == STANDING_MAIL_LEAVE_ENDING)
            after->reminded_of += days; /* the reminder has named the later day */
        standing_end_leave_on(after, after->leave_until + days);
    }
}

/* Gives back the days lost so far. The deadline stays paused, and counts anew from today. */
static void give_days_so_far(struct standing_work *work, struct standing_late *late, int32_t days)
{
    late->since = late->given_on = work->today;
    give_days(work, late, days);
}

int32_t standing_restart_wait(struct standing_work *work, enum standing_end end)
{
    struct standing_late *late = &work->after->late[end];
    if (!standing_waits(work->after, end) || work->today <= late->since)
        return 0;
    int32_t days = work->today - late->since;
    late->since = late->given_on = work->today;
    return days;
}

/* Pauses the deadline that a delayed letter announces, if that deadline is running. The newest letter takes over
 * the wait, because the courier may drop the older one as outdated. */
static struct wf_verdict wait_for_letter(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing_event *event = work->event;
    enum standing_end end = letters[event->mail.letter].end;
    struct standing_late *late = &after->late[end];
    wf_date due = letters[event->mail.letter].is_missed ? after->last.due : after->cycle.due;
    bool has_deadline = end == STANDING_END_AUDIT   ? standing_audit_last_day(after) != 0
                        : end == STANDING_END_LEAVE ? after->leave_until != 0
                                                    : due != 0;
    bool was_waiting = late->letter[0] != '\0';
    if (!has_deadline || (was_waiting && strcmp(late->letter, event->mail.id) == 0))
        return wf_ignored();
    if (was_waiting && work->today > late->since)
        give_days_so_far(work, late, work->today - late->since);
    memcpy(late->letter, event->mail.id, sizeof late->letter);
    late->since = work->today;
    late->due = due;
    return wf_applied();
}

/* Starts the wait for a letter that is delayed. Any other report ends a delay, and gives back its days:
 *   the awaited letter                 ends the wait, and gives its days
 *   another letter, during a wait      gives its days or those waited so far, whichever is more; the wait goes on
 *   another letter, and nothing waits  gives its days
 * A letter's days are capped at those since `given_on`, so two letters that were delayed together count once.
 * The renewal's deadline knows more exactly which days it has made up for. */
static struct wf_verdict hear_delay(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    if (work->association == NULL || !letters[event->mail.letter].is_announced)
        return wf_ignored();
    work->after->gives_all_days = true;
    if (event->mail.is_late)
        return wait_for_letter(work);
    struct standing_late *late = &work->after->late[letters[event->mail.letter].end];
    struct standing_late was = *late;
    bool is_awaited = was.letter[0] != '\0' && strcmp(was.letter, event->mail.id) == 0;
    /* A dropped letter may be about a completed renewal, and the next one has lost no day. */
    if (!is_awaited && event->mail.is_dropped)
        return wf_ignored();
    int32_t days = event->mail.days;
    bool is_checked_by_deadline = is_awaited && late == &work->after->late[STANDING_END_RENEWAL];
    if (!is_checked_by_deadline && late->given_on != 0 && work->today - late->given_on < days)
        days = work->today - late->given_on;
    if (!is_awaited && days > 0 && was.letter[0] != '\0') {
        int32_t waited = work->today - was.since;
        give_days_so_far(work, late, days > waited ? days : waited);
        return wf_applied();
    }
    if (!is_awaited && (days <= 0 || was.letter[0] != '\0'))
        return wf_ignored();
    if (!is_awaited)
        was.due =
            letters[event->mail.letter].is_missed ? work->after->last.due : work->after->cycle.due;
    *late = (struct standing_late){.given_on = days > 0 ? work->today : late->given_on,
                                   .withdrawn_on = late->withdrawn_on};
    if (days > 0)
        give_days(work, &was, days);
    return wf_applied();
}

/* Whether a renewal was missed. The person may hold another endorsement, or be returning. */
static bool has_missed(const struct standing_work *work)
{
    return standing_has_overdue(work->after) || work->after->phase == STANDING_LAPSED;
}

/* The days by which the deadline falls before the date that the letter named. */
static int32_t days_short(const struct standing_work *work, enum standing_end end, wf_date due)
{
    const struct standing *after = work->after;
    struct wf_named_days named = work->event->mail.named;
    if (end == STANDING_END_AUDIT)
        return wf_days_short(after->audit_until, named.last);
    if (end == STANDING_END_LEAVE)
        return wf_days_short(after->leave_until, named.last);
    /* If staff have undone an extension, the next letter corrects the date instead. */
    if (due == 0 || after->withdrawn_until != 0)
        return 0;
    int32_t last = wf_days_short(standing_last_day(work, due), named.last);
    int32_t on_time = wf_days_short(standing_in_time_until(work, due), named.on_time);
    int32_t listed = wf_days_short(standing_listed_until(work, due), named.listed);
    return standing_later(standing_later(last, on_time), listed);
}

/* Moves the deadline if it is earlier than the date that a delayed letter named. */
static bool honor_dates_in_letter(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing_event *event = work->event;
    wf_date named =
        event->mail.named.last != 0 ? event->mail.named.last : event->mail.named.on_time;
    if (named == 0 || work->association == NULL || !letters[event->mail.letter].is_announced)
        return false;
    enum standing_end end = letters[event->mail.letter].end;
    struct standing_late *late = &after->late[end];
    /* Settle a running delay first, since its final report may count fewer days. */
    bool has_running_delay = late->letter[0] != '\0' && work->today > late->since;
    if (has_running_delay)
        give_days_so_far(work, late, work->today - late->since);
    wf_date due = after->cycle.due;
    if (letters[event->mail.letter].is_missed || due == 0 || named < due)
        due = has_missed(work) ? after->last.due : 0;
    int32_t days = days_short(work, end, due);
    if (days == 0)
        return has_running_delay;
    late->given_on = work->today;
    /* These days keep the letter's word, so they count even if they overlap others. */
    if (end == STANDING_END_RENEWAL)
        standing_add_time(work, due,
                          (struct standing_time){.cause = STANDING_FOR_LETTER, .days = days});
    give_days(work, &(struct standing_late){.due = due}, end == STANDING_END_RENEWAL ? 0 : days);
    return true;
}

/* A new letter clears the bounce mark. While that letter is delayed, it has not tested the address,
 * so the earlier bounce is restored until it is sent. */
static bool restore_old_bounce(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->had_bounced_at == 0 || after->bounced_at > after->had_bounced_at ||
        !(work->event->mail.is_late || work->event->mail.is_sent))
        return false;
    if (work->event->mail.is_sent)
        after->had_bounced_at = 0;
    after->bounced_at = after->had_bounced_at;
    return true;
}

/* Whether a delayed renewal letter was just sent. The next reminder is spaced from today. */
static bool has_just_asked(const struct standing_work *work)
{
    return work->event->mail.is_sent &&
           letters[work->event->mail.letter].end == STANDING_END_RENEWAL;
}

struct wf_verdict standing_hear_mail(struct standing_work *work)
{
    struct wf_verdict verdict = hear_delay(work);
    if (honor_dates_in_letter(work))
        verdict = wf_applied();
    if (verdict.step == WF_APPLIED && has_just_asked(work))
        work->after->asked_on = work->today;
    if (restore_old_bounce(work))
        verdict = wf_applied();
    if (!work->event->mail.is_bounced)
        return verdict;
    wf_time sent_at = work->event->mail.sent_at;
    if (sent_at == 0 || sent_at > work->after->bounced_at)
        work->after->bounced_at = sent_at != 0 ? sent_at : work->now;
    return wf_applied();
}

/* Withdraws unsent letters whose deadline no longer applies. */
void standing_withdraw_outdated_letters(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_late *late = after->late;
    const struct standing_late *renewal = &late[STANDING_END_RENEWAL];
    bool is_over =
        renewal->due != after->cycle.due && !(has_missed(work) && renewal->due == after->last.due);
    const bool ended[STANDING_END_COUNT] = {
        [STANDING_END_RENEWAL] = is_over || standing_leaves_before(work, renewal->due),
        [STANDING_END_AUDIT] = standing_audit_last_day(after) == 0,
        [STANDING_END_LEAVE] = after->leave_until == 0};
    for (int i = 0; i < STANDING_END_COUNT; i++) {
        if (late[i].letter[0] == '\0' || !ended[i])
            continue;
        memcpy(work->effects->recall[i], late[i].letter, sizeof late[i].letter);
        if (i == STANDING_END_RENEWAL) /* An Undo may bring that cycle back. */
            standing_make_up_days(work, renewal->due, STANDING_FOR_LETTER,
                                  work->today - renewal->since);
        /* The courier's report is still to come. `given_on` keeps its days from the next
         * deadline. */
        late[i] = (struct standing_late){.given_on = work->today, .withdrawn_on = work->today};
    }
}
