/* Decides the life of one seat, which is one reader's assignment to one paper, without any I/O.  A seat is offered,
 * accepted, opened, submitted, and counted; or it ends early, as when the reader declines or runs out of time.  The
 * reader's acts come from the desk, and orders come from the paper.  The seat keeps the deadlines and reminders.  A
 * calibration is a seat on a released paper: it looks the same to the reader, but its result goes to the pool.
 *
 * seat_step runs the rule_ function that seat_transitions.def names for the event and the state.  A rule changes
 * `step->after`, and notes in `step->effects` what seat_plan.c must send. */
#include "seat_core.h"

#include "wf_grid.h"

/* The wire's ReaderNoticeKind. */
enum {
    NOTICE_OFFERED = 1,
    NOTICE_REMINDER,
    NOTICE_LAST,
    NOTICE_UNLOCKED,
    NOTICE_ANSWERED,
    NOTICE_CLOSED,
    NOTICE_OVERDUE,
    NOTICE_EXTENDED
};

const char *seat_state_name(int state)
{
    static const char *const names[SEAT_STATE_COUNT] = {
#define SEAT_STATE(symbol, name) [SEAT_##symbol] = name,
#include "seat_states.def"
#undef SEAT_STATE
    };
    return names[state];
}

/* The inputs and outputs of one step. */
struct step {
    const struct exam_policy *policy;
    const struct seat_event *event;
    wf_time now;
    struct seat *after;
    struct seat_effects *effects;
};

bool seat_is_live(const struct seat *seat)
{
    return seat->state == SEAT_OFFERED || seat->state == SEAT_ACCEPTED ||
           seat->state == SEAT_OPENED;
}

bool seat_is_asking(const struct seat *seat)
{
    return (seat->correction_wanted || seat->asked_at) && !seat->forgotten &&
           (seat->state == SEAT_SUBMITTED || seat->state == SEAT_COUNTED);
}

bool seat_is_final(const struct seat *seat)
{
    return seat->released || (seat->calibration && seat->state == SEAT_COUNTED);
}

static bool is_unseen(const struct seat *seat)
{
    return seat->state == SEAT_OFFERED || seat->state == SEAT_ACCEPTED;
}

/* ---- time ---- */

wf_time seat_until(const struct seat *seat)
{
    return seat->state == SEAT_OFFERED ? seat->respond_until : seat->due_until;
}

wf_time seat_late_at(const struct seat *seat)
{
    return seat_until(seat) + EXAM_DEADLINE_HOUR * WF_HOUR;
}

/* The times at which a reminder can be due.  Point 0 precedes the deadline for answering an offer, and points 1 to 3
 * lie around the deadline for scores.  seat->points_passed has a bit for each. */
enum { REMINDER_POINTS = 4 };

/* When a reminder is due; WF_NEVER if it does not apply in this state. */
static wf_time reminder_at(const struct seat *seat, int point)
{
    static const int32_t days[REMINDER_POINTS] = {2, 5, 1, -1}; /* before the last day */
    wf_time end = point == 0 ? seat->respond_until : seat->due_until;
    if ((point == 0) != (seat->state == SEAT_OFFERED))
        return WF_NEVER;
    return end - (days[point] + 1) * WF_DAY + EXAM_REMINDER_HOUR * WF_HOUR;
}

static wf_time next_reminder(const struct seat *seat)
{
    wf_time first = WF_NEVER;
    for (int i = 0; i < REMINDER_POINTS && seat->reminders < EXAM_REMINDERS_MAX; i++) {
        wf_time at = reminder_at(seat, i);
        if (at < first && at > seat->offered_at && !(seat->points_passed & 1u << i))
            first = at;
    }
    return first;
}

static wf_time end_of_grace(const struct exam_policy *policy, const struct seat *seat)
{
    return seat_late_at(seat) + (seat->state == SEAT_OFFERED ? 0 : policy->grace_days * WF_DAY);
}

/* When run_out() is next due: at the end of the grace period, or at `replace_at` if that is later. */
static wf_time run_out_at(const struct exam_policy *policy, const struct seat *seat)
{
    wf_time end = end_of_grace(policy, seat);
    return seat->replace_at > end ? seat->replace_at : end;
}

/* When the desk's copy of the text is deleted.  This counts from locking, because counting from the
 * paper's release would reveal which seats are calibrations. */
static wf_time text_retention_end(const struct exam_policy *policy, const struct seat *seat)
{
    bool kept = !seat->locked_at || seat->forgotten || !policy->keep_text_days;
    return kept ? WF_NEVER : seat->locked_at + policy->keep_text_days * WF_DAY;
}

wf_time seat_next_deadline(const void *policy, const void *state)
{
    const struct seat *seat = state;
    if (seat->state == SEAT_SUBMITTED && seat->calibration)
        return seat->asked_at ? WF_NEVER : seat->judge_at;
    if (seat->state == SEAT_COUNTED)
        return text_retention_end(policy, seat);
    if (!seat_is_live(seat) || seat->paused_at || seat->notice.waiting)
        return WF_NEVER;
    wf_time reminder = next_reminder(seat), end = run_out_at(policy, seat);
    return reminder < end ? reminder : end;
}

/* ---- actions ---- */

/* Reports to the paper.  A calibration reports only a text that identifies someone, or one that was never seen. */
static void notify_paper(const struct step *step, enum seat_notice_kind kind, const char *why)
{
    if (step->after->calibration && kind != SEAT_NOTICE_QUESTIONED && kind != SEAT_NOTICE_UNSEEN)
        return;
    step->effects->notice_kind = kind;
    memcpy(step->effects->why, why, strlen(why) + 1);
}

static void report_calibration(const struct step *step, enum seat_calibration what)
{
    if (step->after->calibration)
        step->effects->calibration = what;
}

static void notify_reader(const struct step *step, int32_t notice)
{
    struct seat *seat = step->after;
    wf_time until = seat_until(seat);
    seat->notice =
        (struct seat_notice){.due = (wf_date)((until - 1) / WF_DAY), .due_until = seat->due_until};
    step->effects->notice = notice;
}

/* Emails the reader that their seat was closed, if they were working on it, awaited an answer, or
 * had an offer that is no longer needed. */
static void notify_of_end(const struct step *step)
{
    const struct seat *seat = step->after;
    bool is_needless = seat->state == SEAT_OFFERED && strcmp(step->event->why, "not-needed") == 0;
    if (is_needless || seat->state == SEAT_ACCEPTED || seat->state == SEAT_OPENED ||
        seat->correction_wanted)
        step->effects->notice = NOTICE_CLOSED;
}

/* Ends the seat in `state`, and reports to the paper that its place is free.  The report is SEAT_NOTICE_UNSEEN,
 * which lets the reader be asked again, if they never saw the text and did not refuse it for more than lack of time. */
static struct wf_verdict vacate(const struct step *step, enum seat_state_id state, const char *why)
{
    bool refuses =
        state == SEAT_RECUSED || (state == SEAT_DECLINED && strcmp(step->event->why, "time") != 0);
    notify_paper(step, is_unseen(step->after) && !refuses ? SEAT_NOTICE_UNSEEN : SEAT_NOTICE_GONE,
                 why);
    if (is_unseen(step->after) && (state == SEAT_DECLINED || state == SEAT_RECUSED))
        step->effects->pool = SEAT_POOL_DECLINED;
    if (state == SEAT_TAKEN_OVER)
        notify_of_end(step);
    step->after->state = state;
    step->effects->desk = SEAT_DESK_CLOSED;
    report_calibration(step, SEAT_CALIBRATION_GONE);
    return wf_applied();
}

static struct wf_verdict rule_offer(const struct step *step)
{
    const struct seat_event *event = step->event;
    struct seat *seat = step->after;
    memcpy(seat->handle, event->handle, sizeof seat->handle);
    memcpy(seat->reader, event->reader, sizeof seat->reader);
    seat->place = event->place;
    seat->round = event->round;
    seat->calibration = event->calibration;
    seat->key_hundredths = event->key_hundredths;
    seat->pack = event->pack;
    seat->text_version = event->text.version;
    seat->offered_at = step->now;
    seat->respond_until = exam_end_of_day(step->now, step->policy->respond_days);
    seat->due_until = exam_end_of_day(step->now, step->policy->due_days);
    seat->state = SEAT_OFFERED;
    step->effects->desk = SEAT_DESK_OFFERED;
    notify_reader(step, NOTICE_OFFERED);
    return wf_applied();
}

/* A paper that was begun stays with its reader until the pool has another for it. */
static struct wf_verdict run_out(const struct step *step)
{
    struct seat *seat = step->after;
    if (seat->state == SEAT_OFFERED)
        return vacate(step, SEAT_EXPIRED, "expired");
    if (seat->state == SEAT_ACCEPTED || seat->calibration)
        return vacate(step, SEAT_TAKEN_OVER, "taken-over");
    seat->replace_at = step->now + WF_DAY;
    step->effects->pool = SEAT_POOL_OVERDUE;
    return wf_applied();
}

static struct wf_verdict rule_pass_time(const struct step *step)
{
    struct seat *seat = step->after;
    bool due = false;
    if (seat->paused_at || seat->notice.waiting)
        return wf_ignored();
    if (step->now >= run_out_at(step->policy, seat))
        return run_out(step);
    while (next_reminder(seat) <= step->now) {
        for (int i = 0; i < REMINDER_POINTS; i++)
            if (reminder_at(seat, i) <= step->now)
                seat->points_passed |= 1u << i;
        due = true;
    }
    if (!due)
        return wf_ignored();
    seat->reminders++;
    bool last = seat->reminders == EXAM_REMINDERS_MAX || next_reminder(seat) == WF_NEVER;
    notify_reader(step, last && seat->state != SEAT_OFFERED ? NOTICE_LAST : NOTICE_REMINDER);
    return wf_applied();
}

static struct wf_verdict enter(const struct step *step, enum seat_state_id state)
{
    step->after->state = state;
    return wf_applied();
}

/* Accepted even while paused: the desk enforces pauses, and may not have heard of this one yet. */
static struct wf_verdict rule_open(const struct step *step)
{
    notify_paper(step, SEAT_NOTICE_OPENED, "");
    report_calibration(step, SEAT_CALIBRATION_OPENED);
    return enter(step, SEAT_OPENED);
}

/* Closes the seat at the desk.  The reader may have opened the text while the paper's order was on
 * its way, so only the seat knows whether the text was seen. */
static struct wf_verdict close_at_desk(const struct step *step, enum seat_state_id state)
{
    if (is_unseen(step->after))
        notify_paper(step, SEAT_NOTICE_UNSEEN, "closed");
    notify_of_end(step);
    step->after->asked_at = 0;
    step->effects->desk = SEAT_DESK_CLOSED;
    return enter(step, state);
}

/* A calibration is good if its total is within the pack's tolerance of the released result. */
static struct wf_verdict judge(const struct step *step)
{
    const struct seat *seat = step->after;
    int64_t total = (int64_t)100 * adjudicate_total(&seat->pack, seat->sheet.points);
    int64_t distance =
        total > seat->key_hundredths ? total - seat->key_hundredths : seat->key_hundredths - total;
    report_calibration(step, distance <= seat->pack.total_tolerance ? SEAT_CALIBRATION_WITHIN
                                                                    : SEAT_CALIBRATION_OUTSIDE);
    return enter(step, SEAT_COUNTED);
}

/* A calibration waits as long as a real result would for the reader to say if they know the writer. */
static struct wf_verdict rule_judge(const struct step *step)
{
    if (!step->after->calibration || step->now < seat_next_deadline(step->policy, step->after))
        return wf_ignored();
    return judge(step);
}

static struct wf_verdict rule_forget(const struct step *step)
{
    if (step->now < text_retention_end(step->policy, step->after))
        return wf_ignored();
    step->after->forgotten = true;
    return close_at_desk(step, SEAT_COUNTED);
}

/* Accepts a sheet that the desk locked before a pause or a new text reached it: the reader has
 * already been told that it is locked. */
static struct wf_verdict rule_submit(const struct step *step)
{
    static const uint16_t reasons[] = {[EXAM_SCORES_OK] = SEAT_BECAUSE_NONE,
                                       [EXAM_SCORES_UNKNOWN] = SEAT_BECAUSE_CRITERION,
                                       [EXAM_SCORES_MISSING] = SEAT_BECAUSE_MISSING,
                                       [EXAM_SCORES_RANGE] = SEAT_BECAUSE_RANGE};
    struct seat *seat = step->after;
    struct exam_sheet sheet = step->event->sheet;
    if (sheet.text_version > seat->text_version)
        return wf_refused(SEAT_BECAUSE_NOT_THIS_TEXT);
    uint16_t reason = reasons[exam_scores_take(&seat->pack, &step->event->scores, sheet.points)];
    if (reason != SEAT_BECAUSE_NONE)
        return wf_refused(reason);
    seat->sheet = sheet;
    seat->words = step->event->words;
    seat->correction_wanted = false;
    seat->locked_at = step->now;
    seat->judge_at = seat->calibration ? step->now + step->policy->attestation_hours * WF_HOUR : 0;
    notify_paper(step, SEAT_NOTICE_SUBMITTED, "");
    if (seat->state != SEAT_OPENED)
        report_calibration(step, SEAT_CALIBRATION_OPENED);
    return enter(step, seat->is_left_out ? SEAT_COUNTED : SEAT_SUBMITTED);
}

static struct wf_verdict rule_question(const struct step *step)
{
    notify_paper(step, SEAT_NOTICE_QUESTIONED, "");
    return wf_applied();
}

/* Records whether the reader knows the writer.  A calibration then judges itself or sets itself
 * aside; for any other seat, the paper decides. */
static struct wf_verdict rule_know(const struct step *step)
{
    struct seat *seat = step->after;
    if (seat->known == step->event->known)
        return wf_ignored();
    seat->known = step->event->known;
    notify_paper(step, SEAT_NOTICE_KNOWN, "");
    if (!seat->calibration || seat->state != SEAT_SUBMITTED)
        return wf_applied();
    if (seat->known != EXAM_KNOWN_YES)
        return seat->asked_at ? wf_applied() : judge(step);
    report_calibration(step, SEAT_CALIBRATION_GONE);
    return close_at_desk(step, SEAT_SET_ASIDE);
}

static struct wf_verdict rule_pause(const struct step *step)
{
    if (step->after->paused_at)
        return wf_ignored();
    step->after->paused_at = step->now;
    step->effects->desk = SEAT_DESK_PAUSED;
    return wf_applied();
}

/* Pauses a locked seat too, because its reader can still read the text. */
static struct wf_verdict rule_hide(const struct step *step)
{
    if (step->after->forgotten)
        return wf_ignored();
    return rule_pause(step);
}

/* Extends the deadlines by the pause, rounded up to whole days, so that they still end at midnight. */
static struct wf_verdict rule_resume(const struct step *step)
{
    struct seat *seat = step->after;
    bool paused = seat->paused_at != 0; /* then the desk is paused too, even if locked */
    if (step->event->text.version <= seat->text_version)
        return wf_ignored();
    if (paused) {
        wf_time longer = (step->now - seat->paused_at + WF_DAY - 1) / WF_DAY * WF_DAY;
        seat->respond_until += longer;
        seat->due_until += longer;
        seat->paused_at = 0;
    }
    /* A locked seat needs the new text too: a report paused it, and a correction may follow. */
    if (seat->forgotten)
        return wf_ignored();
    seat->text_version = step->event->text.version;
    step->effects->desk = SEAT_DESK_TEXT;
    return wf_applied();
}

/* Deadlines stop while an email is late, and are then extended: if an offer of March 1 leaves on
 * March 3, a deadline of March 6 becomes March 8.  Counting from the deadline at the time of the
 * notice gives those days only once if two emails were late together. */
static struct wf_verdict rule_delay(const struct step *step)
{
    const struct exam_delay *delay = &step->event->delay;
    struct seat *seat = step->after;
    wf_time longer = seat->notice.due_until + delay->days * WF_DAY - seat->due_until;
    if (delay->due != seat->notice.due || (delay->waiting == seat->notice.waiting && longer <= 0))
        return wf_ignored();
    seat->notice.waiting = delay->waiting;
    if (longer > 0) {
        seat->respond_until += longer;
        seat->due_until += longer;
    }
    return wf_applied();
}

static struct wf_verdict rule_accept(const struct step *step)
{
    return enter(step, SEAT_ACCEPTED);
}

static struct wf_verdict rule_decline(const struct step *step)
{
    return vacate(step, SEAT_DECLINED, "declined");
}

static struct wf_verdict rule_recuse(const struct step *step)
{
    return vacate(step, SEAT_RECUSED, "recused");
}

static struct wf_verdict rule_close(const struct step *step)
{
    return close_at_desk(step, SEAT_CLOSED);
}

/* A reader who has listed the writer as someone they know must not notice that their sheet is left
 * out, so their seat ends as a counted one does. */
static struct wf_verdict rule_set_aside(const struct step *step)
{
    if (strcmp(step->event->why, "avoids") != 0)
        return close_at_desk(step, SEAT_SET_ASIDE);
    step->after->is_left_out = true;
    return step->after->state == SEAT_SUBMITTED ? enter(step, SEAT_COUNTED) : wf_applied();
}

static struct wf_verdict rule_count(const struct step *step)
{
    return enter(step, SEAT_COUNTED);
}

/* ---- corrections ---- */

static struct wf_verdict rule_ask(const struct step *step)
{
    struct seat *seat = step->after;
    if (seat->correction_wanted || seat->forgotten)
        return wf_ignored();
    seat->correction_wanted = true;
    seat->asked_at = step->now;
    notify_paper(step, SEAT_NOTICE_ASKED, "");
    return wf_applied();
}

static struct wf_verdict rule_correct(const struct step *step)
{
    struct seat *seat = step->after;
    seat->state = SEAT_OPENED;
    seat->due_until = exam_end_of_day(step->now, step->policy->respond_days);
    seat->notice = (struct seat_notice){0};
    if (seat->paused_at) /* only the pause from now on extends the new deadline */
        seat->paused_at = step->now;
    seat->reminders = 0;
    seat->points_passed = 1u << 1; /* this email stands for the first reminder */
    notify_reader(step, NOTICE_UNLOCKED);
    seat->correction_wanted = false;
    seat->asked_at = 0;
    step->effects->desk = SEAT_DESK_CORRECTION;
    return wf_applied();
}

/* Why the signer may not act on this seat.  Intake has checked that the named paper is the chief
 * reader's, so the seat checks only that it belongs to that paper. */
static uint16_t why_not_theirs(const struct step *step)
{
    const struct seat_event *event = step->event;
    if (!event->by.roles)
        return SEAT_BECAUSE_NOT_AN_OPERATOR;
    bool is_chief =
        event->by.roles & EXAM_CHIEF_READER && strcmp(event->handle, step->after->handle) == 0;
    return is_chief || event->by.roles & EXAM_COORDINATOR ? SEAT_BECAUSE_NONE
                                                          : SEAT_BECAUSE_WRONG_ROLE;
}

static uint16_t why_no_answer(const struct step *step)
{
    uint16_t reason = why_not_theirs(step);
    return reason || seat_is_asking(step->after) ? reason : SEAT_BECAUSE_NO_CORRECTION;
}

static struct wf_verdict rule_allow(const struct step *step)
{
    uint16_t reason = why_no_answer(step);
    if (reason == SEAT_BECAUSE_NO_CORRECTION && step->after->state == SEAT_COUNTED)
        reason = SEAT_BECAUSE_TOO_LATE;
    if (reason || seat_is_final(step->after))
        return wf_refused(reason ? reason : SEAT_BECAUSE_TOO_LATE);
    if (step->after->calibration)
        return rule_correct(step);
    notify_paper(step, SEAT_NOTICE_ALLOWED, "");
    return enter(step, SEAT_CORRECTING);
}

/* Answers a request without unlocking the sheet.  The reader is told only if they asked for a
 * correction; one who only said that they know the writer must not learn the outcome. */
static struct wf_verdict answer_request(const struct step *step, enum seat_notice_kind kind,
                                        const char *word)
{
    notify_paper(step, kind, word);
    memcpy(step->effects->why, word, strlen(word) + 1);
    if (step->after->correction_wanted) {
        step->effects->desk = SEAT_DESK_ANSWER;
        step->effects->notice = NOTICE_ANSWERED;
    }
    step->after->correction_wanted = false;
    step->after->asked_at = 0;
    return wf_applied();
}

static struct wf_verdict rule_keep(const struct step *step)
{
    uint16_t reason = why_no_answer(step);
    return reason ? wf_refused(reason)
                  : answer_request(step, SEAT_NOTICE_KEPT,
                                   seat_is_final(step->after) ? "late" : "declined");
}

static struct wf_verdict rule_rescore(const struct step *step)
{
    uint16_t reason = why_no_answer(step);
    if (reason || !step->after->released)
        return wf_refused(reason ? reason : SEAT_BECAUSE_NO_RESULT);
    return answer_request(step, SEAT_NOTICE_RESCORE, "rescored");
}

/* The paper has been released, so the seat is final.  If the reader's knowing the writer is the cause of this order,
 * a request is opened for the chief reader to answer. */
static struct wf_verdict rule_late(const struct step *step)
{
    if (strcmp(step->event->why, "knows-the-writer") == 0 && !step->after->asked_at) {
        /* The seat may have been answered or closed meanwhile, so the paper gets its current
         * state. */
        step->after->asked_at = step->after->forgotten ? 0 : step->now;
        notify_paper(step, step->after->forgotten ? SEAT_NOTICE_KEPT : SEAT_NOTICE_ASKED, "");
    }
    step->after->released = true;
    return enter(step, SEAT_COUNTED);
}

static struct wf_verdict rule_rescored(const struct step *step)
{
    if (!step->after->correction_wanted && !step->after->asked_at)
        return wf_ignored();
    (void)rule_late(step);
    return answer_request(step, SEAT_NOTICE_NOTHING, "rescored");
}

/* ---- a late reader ---- */

static struct wf_verdict rule_remind(const struct step *step)
{
    struct seat *seat = step->after;
    uint16_t reason = why_not_theirs(step);
    if (reason)
        return wf_refused(reason);
    if (seat->paused_at || seat->notice.waiting)
        return wf_refused(SEAT_BECAUSE_RESTING);
    if (seat->reminded_at / WF_DAY == step->now / WF_DAY)
        return wf_refused(SEAT_BECAUSE_REMINDED);
    seat->reminded_at = step->now;
    notify_reader(step, step->now >= seat_late_at(seat) ? NOTICE_OVERDUE : NOTICE_REMINDER);
    return wf_applied();
}

static struct wf_verdict rule_take_back(const struct step *step)
{
    uint16_t reason = why_not_theirs(step);
    if (reason)
        return wf_refused(reason);
    step->effects->notice = NOTICE_CLOSED;
    return vacate(step, SEAT_TAKEN_OVER, "taken-back");
}

/* ---- more time ---- */

static void extend(struct seat *seat, wf_time longer)
{
    if (seat->state == SEAT_OFFERED)
        seat->respond_until += longer;
    seat->due_until += longer;
    seat->reminders = 0;
    seat->points_passed = 0;
}

/* The reader has taken more time: moves the deadline to the end of the event's `due` day.  The desk has counted the
 * week, and already shows the new day. */
static struct wf_verdict rule_take_time(const struct step *step)
{
    wf_time longer = (step->event->due + 1) * WF_DAY - step->after->due_until;
    if (longer <= 0)
        return wf_ignored();
    extend(step->after, longer);
    return wf_applied();
}

static struct wf_verdict rule_give_time(const struct step *step)
{
    struct seat *seat = step->after;
    uint16_t reason = why_not_theirs(step);
    if (reason)
        return wf_refused(reason);
    wf_time lost = exam_end_of_day(step->now, 0) - seat_until(seat);
    extend(seat, (lost > 0 ? lost : 0) + step->event->days * WF_DAY);
    notify_reader(step, NOTICE_EXTENDED);
    return wf_applied();
}

/* The seat may have got more time, or a pause, while the pool's answer was on its way. */
static bool is_still_overdue(const struct step *step)
{
    const struct seat *seat = step->after;
    return !seat->paused_at && !seat->notice.waiting &&
           step->now >= end_of_grace(step->policy, seat);
}

static struct wf_verdict rule_replace(const struct step *step)
{
    return is_still_overdue(step) ? vacate(step, SEAT_TAKEN_OVER, "taken-over") : wf_ignored();
}

static struct wf_verdict rule_stay(const struct step *step)
{
    if (!is_still_overdue(step) || step->after->overdue_at)
        return wf_ignored();
    step->after->overdue_at = step->now;
    return wf_applied();
}

/* ---- the grid ---- */

static struct wf_verdict rule_nothing(const struct step *step)
{
    (void)step;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_gone(const struct step *step)
{
    (void)step;
    return wf_refused(SEAT_BECAUSE_GONE);
}

static struct wf_verdict rule_refuse_exists(const struct step *step)
{
    (void)step;
    return wf_refused(SEAT_BECAUSE_EXISTS);
}

static struct wf_verdict rule_refuse_locked(const struct step *step)
{
    (void)step;
    return wf_refused(SEAT_BECAUSE_LOCKED);
}

static struct wf_verdict rule_refuse_unasked(const struct step *step)
{
    (void)step;
    return wf_refused(SEAT_BECAUSE_NO_CORRECTION);
}

static struct wf_verdict rule_refuse_late(const struct step *step)
{
    (void)step;
    return wf_refused(SEAT_BECAUSE_TOO_LATE);
}

typedef struct wf_verdict rule_f(const struct step *step);
static rule_f *const transitions[SEAT_EVENT_COUNT][SEAT_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(SEAT_STATE_COUNT, rule_, __VA_ARGS__),
#include "seat_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict seat_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects)
{
    struct seat next = *(const struct seat *)before;
    struct seat_effects done = {0};
    struct step step = {
        .policy = policy, .event = event, .now = now, .after = &next, .effects = &done};
    struct wf_verdict verdict = transitions[step.event->kind][next.state](&step);
    if (next.overdue_at && (next.state != SEAT_OPENED || !is_still_overdue(&step)))
        next.overdue_at = 0;
    if (verdict.step == WF_APPLIED) {
        *(struct seat *)after = next;
        *(struct seat_effects *)effects = done;
    }
    return verdict;
}

bool seat_is_valid(const void *state, const char **broken)
{
    const struct seat *seat = state;
    bool locked = seat->state == SEAT_SUBMITTED || seat->state == SEAT_CORRECTING ||
                  seat->state == SEAT_COUNTED;
    *broken = NULL;
    if (seat->state == SEAT_UNKNOWN)
        return true;
    if (!seat->handle[0] || !seat->reader[0])
        *broken = "a seat has a paper and a reader";
    else if (locked && !seat->sheet.version)
        *broken = "what is locked has a sheet";
    else if (seat->reminders > EXAM_REMINDERS_MAX)
        *broken = "reminders are bounded";
    else if (seat->respond_until <= seat->offered_at || seat->due_until <= seat->offered_at)
        *broken = "a seat ends after it was offered";
    return !*broken;
}
