/* Decides the desk's side of a seat, which is one reader's work on one exam text, without any I/O.  Exam offers the
 * seat, and the reader accepts it, reads the text, saves drafts, and locks their sheet of scores.  Exam can pause,
 * extend, unlock, or close it.  The state has only the length and hash of the sealed text and sheet.
 *
 * desk_seat_step runs the rule_ function that desk_seat_transitions.def names for the event and the state.  A rule changes
 * `work->after`, and notes in `work->effects` what desk_seat_plan.c must do: `report` tells exam, and `list` updates the
 * reader's list.  See SPEC.md, "A seat". */
#include "desk_seat_core.h"

#include "wf_grid.h"

#include <string.h>

struct work {
    const struct wf_exam_form *form; /* of the seat; NULL: unknown */
    const struct desk_seat_event *event;
    wf_time now;
    struct desk_seat_state *after;
    struct desk_seat_effects *effects;
};

bool desk_seat_is_there(const struct desk_seat_state *state)
{
    return state->state == DESK_SEAT_OFFERED || state->state == DESK_SEAT_ACCEPTED ||
           state->state == DESK_SEAT_OPENED || state->state == DESK_SEAT_LOCKED;
}

const char *desk_seat_listed_state(const struct desk_seat_state *state)
{
    if (!desk_seat_is_there(state))
        return "";
    if (state->paused && state->state != DESK_SEAT_LOCKED)
        return "paused";
    if (state->state == DESK_SEAT_OFFERED)
        return "offered";
    if (state->state == DESK_SEAT_ACCEPTED)
        return "accepted";
    return state->state == DESK_SEAT_OPENED ? "opened" : "locked";
}

/* ---- from exam ---- */

static void take_text(struct work *work)
{
    const struct desk_seat_event *event = work->event;
    struct desk_seat_state *seat = work->after;
    seat->text_version = event->text_version;
    seat->text = event->text;
    memcpy(seat->text_sha256, event->text_sha256, sizeof seat->text_sha256);
    seat->paused = false;
    work->effects->text = DESK_SEAT_PUT;
    work->effects->list = true;
}

static struct wf_verdict rule_offer(struct work *work)
{
    const struct desk_seat_event *event = work->event;
    struct desk_seat_state *seat = work->after;
    if (!work->form)
        return wf_refused(DESK_SEAT_FORM_UNKNOWN);
    seat->state = DESK_SEAT_OFFERED;
    memcpy(seat->reader, event->reader, sizeof seat->reader);
    memcpy(seat->form, event->form, sizeof seat->form);
    memcpy(seat->language, event->language, sizeof seat->language);
    seat->respond_by = event->respond_by;
    seat->due = event->due;
    seat->pass_rule = event->pass_rule;
    seat->sheet_version = 1;
    seat->offered_at = work->now;
    take_text(work);
    return wf_applied();
}

static struct wf_verdict rule_replace_text(struct work *work)
{
    if (work->event->text_version <= work->after->text_version)
        return wf_ignored();
    work->effects->forget_below = work->event->text_version;
    take_text(work);
    return wf_applied();
}

static struct wf_verdict rule_pause(struct work *work)
{
    if (work->after->paused)
        return wf_ignored();
    work->after->paused = true;
    work->effects->list = true;
    return wf_applied();
}

static struct wf_verdict rule_extend(struct work *work)
{
    work->after->respond_by = work->event->respond_by;
    work->after->due = work->event->due;
    work->after->moved = true;
    work->effects->list = true;
    return wf_applied();
}

/* Ends the seat for its reader: drops the text and its key, and takes the seat off their list. */
static struct wf_verdict leave(struct work *work, enum desk_seat_state_name state)
{
    struct desk_seat_state *seat = work->after;
    work->effects->list = desk_seat_is_there(seat);
    work->effects->text = seat->text.length ? DESK_SEAT_DROP : DESK_SEAT_KEEP;
    work->effects->forget_below = seat->text_version + 1;
    seat->text = (struct desk_seat_paper){0};
    seat->state = state;
    seat->wipe_at = work->now + DESK_SEAT_WIPE_AGAIN;
    return wf_applied();
}

/* A text arrived after the seat ended.  Its key was stored before this step, so delete it. */
static struct wf_verdict rule_late_text(struct work *work)
{
    struct desk_seat_state *seat = work->after;
    if (work->event->text_version > seat->text_version)
        seat->text_version = work->event->text_version;
    seat->wipe_at = work->now + DESK_SEAT_WIPE_AGAIN;
    work->effects->forget_below = seat->text_version + 1;
    return wf_applied();
}

static struct wf_verdict rule_wipe(struct work *work)
{
    if (!work->after->wipe_at || work->now < work->after->wipe_at)
        return wf_ignored();
    work->after->wipe_at = 0;
    work->effects->forget_below = work->after->text_version + 1;
    return wf_applied();
}

static struct wf_verdict rule_allow(struct work *work)
{
    struct desk_seat_state *seat = work->after;
    if (work->event->sheet_version != seat->sheet_version + 1)
        return wf_ignored();
    seat->state = DESK_SEAT_OPENED;
    seat->sheet_version++;
    seat->locked_at = 0;
    seat->known = DESK_SEAT_KNOWN_NONE;
    seat->correction_asked = false;
    memset(seat->sheet_sha256, 0, sizeof seat->sheet_sha256);
    work->effects->list = true;
    return wf_applied();
}

/* Records the answer to a request for a correction.  Unless the paper is being rescored, the reader
 * can ask again, since a request may be declined by mistake. */
static struct wf_verdict rule_answer(struct work *work)
{
    memcpy(work->after->answer, work->event->reason, sizeof work->after->answer);
    work->after->correction_asked = strcmp(work->after->answer, "rescored") == 0;
    return wf_applied();
}

/* ---- the reader's acts ---- */

static struct wf_verdict move_and_report(struct work *work, enum desk_seat_state_name state)
{
    work->after->state = state;
    work->effects->list = work->effects->report = true;
    return wf_applied();
}

/* Ends the seat for a reader who declines or steps back, if desk_seat_choices.def lists their reason for that act. */
static struct wf_verdict give_back(struct work *work, enum desk_seat_state_name state)
{
    static const struct {
        enum desk_seat_event_kind kind;
        const char *code;
    } choices[] = {
#define DESK_SEAT_CHOICE(event, code, label) {DESK_SEAT_EVENT_##event, code},
#include "desk_seat_choices.def"
#undef DESK_SEAT_CHOICE
    };
    for (size_t i = 0; i < sizeof choices / sizeof choices[0]; i++)
        if (choices[i].kind == work->event->kind &&
            strcmp(choices[i].code, work->event->reason) == 0) {
            work->effects->report = true;
            return leave(work, state);
        }
    return wf_refused(DESK_SEAT_REASON_WANTED);
}

static struct wf_verdict rule_decline(struct work *work)
{
    return give_back(work, DESK_SEAT_DECLINED);
}

static struct wf_verdict rule_recuse(struct work *work)
{
    return give_back(work, DESK_SEAT_RECUSED);
}

static struct wf_verdict rule_open(struct work *work)
{
    return work->after->paused ? wf_refused(DESK_SEAT_PAUSED)
                               : move_and_report(work, DESK_SEAT_OPENED);
}

static enum desk_seat_reason check_score(const struct wf_exam_form *form,
                                         const struct seat_score *score, unsigned *seen)
{
    int32_t index = wf_exam_criterion_find(form, score->criterion);
    if (index < 0)
        return DESK_SEAT_CRITERION_UNKNOWN;
    const struct wf_exam_criterion *criterion = &form->criteria[index];
    bool scored = score->points != DESK_SEAT_NO_POINTS;
    if (*seen & 1u << index)
        return DESK_SEAT_CRITERION_TWICE;
    if (scored && (score->points < criterion->min || score->points > criterion->max))
        return DESK_SEAT_OUT_OF_RUBRIC;
    if (scored)
        *seen |= 1u << index;
    return DESK_SEAT_NO_REASON;
}

enum desk_seat_reason desk_seat_check_sheet(const struct wf_exam_form *form,
                                            const struct seat_sheet *sheet, bool draft)
{
    unsigned scored = 0;
    uint64_t chosen = 0;
    for (int32_t i = 0; i < sheet->score_count; i++) {
        enum desk_seat_reason reason = check_score(form, &sheet->scores[i], &scored);
        if (reason)
            return reason;
    }
    for (int32_t i = 0; i < sheet->comment_count; i++) {
        int32_t index = wf_exam_comment_find(form, sheet->comments[i]);
        if (index < 0)
            return DESK_SEAT_COMMENT_UNKNOWN;
        if (chosen & UINT64_C(1) << index)
            return DESK_SEAT_COMMENT_TWICE;
        chosen |= UINT64_C(1) << index;
    }
    bool whole = scored == (1u << form->criterion_count) - 1;
    return draft || whole ? DESK_SEAT_NO_REASON : DESK_SEAT_SCORE_MISSING;
}

static enum desk_seat_reason why_not_taken(const struct work *work, bool draft)
{
    if (!work->form)
        return DESK_SEAT_FORM_UNKNOWN;
    if (work->event->sheet_version != work->after->sheet_version)
        return DESK_SEAT_SHEET_CHANGED;
    if (!draft && work->after->paused)
        return DESK_SEAT_PAUSED;
    if (!draft && work->event->text_version != work->after->text_version)
        return DESK_SEAT_TEXT_CHANGED;
    return desk_seat_check_sheet(work->form, &work->event->entered, draft);
}

static struct wf_verdict rule_save(struct work *work)
{
    enum desk_seat_reason reason = why_not_taken(work, true);
    if (reason)
        return wf_refused((uint16_t)reason);
    work->after->sheet = work->event->sheet;
    work->after->saved_at = work->now;
    work->effects->sheet = DESK_SEAT_PUT;
    return wf_applied();
}

static struct wf_verdict rule_lock(struct work *work)
{
    enum desk_seat_reason reason = why_not_taken(work, false);
    if (reason)
        return wf_refused((uint16_t)reason);
    work->after->sheet = work->event->sheet;
    work->after->saved_at = work->after->locked_at = work->now;
    memcpy(work->after->sheet_sha256, work->event->sheet_sha256, sizeof work->after->sheet_sha256);
    work->effects->sheet = DESK_SEAT_PUT;
    return move_and_report(work, DESK_SEAT_LOCKED);
}

/* The same sheet again is a double click, not an attempt to change it. */
static struct wf_verdict rule_repeat(struct work *work)
{
    bool same = work->event->sheet_version == work->after->sheet_version &&
                memcmp(work->event->sheet_sha256, work->after->sheet_sha256,
                       sizeof work->after->sheet_sha256) == 0;
    return same ? wf_ignored() : wf_refused(DESK_SEAT_IS_LOCKED);
}

static struct wf_verdict rule_question(struct work *work)
{
    if (work->after->paused)
        return wf_ignored();
    if (!work->form || wf_exam_prompt_find(work->form, work->event->prompt) < 0)
        return wf_refused(DESK_SEAT_PROMPT_UNKNOWN);
    work->after->paused = true;
    work->effects->list = work->effects->report = true;
    return wf_applied();
}

static struct wf_verdict rule_known(struct work *work)
{
    /* A reader can change their answer only to "yes, I know the writer". */
    bool knows_now =
        work->event->known == DESK_SEAT_KNOWN_YES && work->after->known != DESK_SEAT_KNOWN_YES;
    if (work->after->known && !knows_now)
        return work->after->known == work->event->known ? wf_ignored()
                                                        : wf_refused(DESK_SEAT_ANSWERED_ALREADY);
    if (work->event->known < DESK_SEAT_KNOWN_NO || work->event->known > DESK_SEAT_KNOWN_YES)
        return wf_refused(DESK_SEAT_KNOWN_WANTED);
    work->after->known = work->event->known;
    work->effects->report = true;
    return wf_applied();
}

static struct wf_verdict rule_ask(struct work *work)
{
    if (work->after->correction_asked)
        return wf_refused(DESK_SEAT_ASKED_ALREADY);
    work->after->correction_asked = true;
    memset(work->after->answer, 0, sizeof work->after->answer);
    work->effects->report = true;
    return wf_applied();
}

/* For a reader who is late already, the week counts from today. */
static struct wf_verdict rule_take_time(struct work *work)
{
    struct desk_seat_state *seat = work->after;
    wf_date today = wf_time_to_utc_date(work->now);
    if (seat->took_time)
        return wf_ignored();
    seat->took_time = true;
    seat->due = (seat->due > today ? seat->due : today) + DESK_SEAT_EXTRA_DAYS;
    return move_and_report(work, seat->state);
}

static struct wf_verdict rule_close(struct work *work)
{
    return leave(work, DESK_SEAT_CLOSED);
}

/* Accepting opens the paper.  During a pause its text is hidden, so the reader opens it later. */
static struct wf_verdict rule_accept(struct work *work)
{
    return move_and_report(work, work->after->paused ? DESK_SEAT_ACCEPTED : DESK_SEAT_OPENED);
}

/* ---- the grid ---- */

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_gone(struct work *work)
{
    (void)work;
    return wf_refused(DESK_SEAT_GONE);
}

static struct wf_verdict rule_refuse_unaccepted(struct work *work)
{
    (void)work;
    return wf_refused(DESK_SEAT_ACCEPT_FIRST);
}

static struct wf_verdict rule_refuse_unopened(struct work *work)
{
    (void)work;
    return wf_refused(DESK_SEAT_OPEN_FIRST);
}

static struct wf_verdict rule_refuse_accepted(struct work *work)
{
    (void)work;
    return wf_refused(DESK_SEAT_RECUSE_INSTEAD);
}

static struct wf_verdict rule_refuse_locked(struct work *work)
{
    (void)work;
    return wf_refused(DESK_SEAT_IS_LOCKED);
}

static struct wf_verdict rule_refuse_unlocked(struct work *work)
{
    (void)work;
    return wf_refused(DESK_SEAT_NOT_LOCKED);
}

typedef struct wf_verdict rule_f(struct work *work);
static rule_f *const transitions[DESK_SEAT_EVENT_COUNT][DESK_SEAT_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(DESK_SEAT_STATE_COUNT, rule_, __VA_ARGS__),
#include "desk_seat_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict desk_seat_step(const void *policy, const void *before, const void *event,
                                 wf_time now, void *after, void *effects)
{
    const struct desk_seat_policy *rules = policy;
    const struct desk_seat_event *what = event;
    struct desk_seat_state next = *(const struct desk_seat_state *)before;
    struct desk_seat_effects done = {0};
    struct work work = {.event = what, .now = now, .after = &next, .effects = &done};
    bool is_act = what->kind >= DESK_SEAT_EVENT_ACCEPT;
    work.form = wf_exam_form_named(rules->book,
                                   what->kind == DESK_SEAT_EVENT_OFFERED ? what->form : next.form);
    if (is_act && (strcmp(what->reader, next.reader) != 0 || !next.reader[0]))
        return wf_refused(DESK_SEAT_GONE);
    struct wf_verdict verdict = transitions[what->kind][next.state](&work);
    if (verdict.step == WF_APPLIED) {
        *(struct desk_seat_state *)after = next;
        *(struct desk_seat_effects *)effects = done;
    }
    return verdict;
}

wf_time desk_seat_next_deadline(const void *policy, const void *state)
{
    const struct desk_seat_state *seat = state;
    (void)policy;
    return seat->wipe_at ? seat->wipe_at : WF_NEVER;
}

bool desk_seat_is_valid(const void *state, const char **broken)
{
    const struct desk_seat_state *seat = state;
    bool is_there = desk_seat_is_there(seat);
    *broken = NULL;
    if (seat->state == DESK_SEAT_UNKNOWN || seat->state >= DESK_SEAT_STATE_COUNT)
        *broken = "a seat has a state";
    else if (!seat->reader[0] || !seat->form[0] || !seat->sheet_version || !seat->text_version)
        *broken = "a seat has a reader, a form, a text and a sheet";
    else if (is_there != (seat->text.length > 0))
        *broken = "a text is there as long as its reader may see it";
    else if (seat->state == DESK_SEAT_LOCKED && (!seat->locked_at || !seat->sheet.length))
        *broken = "what is locked has a sheet and a time";
    else if (seat->locked_at && seat->state < DESK_SEAT_LOCKED)
        *broken = "what is not locked has no time of locking";
    else if (seat->known && !seat->locked_at)
        *broken = "only after locking is it asked whether the writer is known";
    else if (is_there && seat->wipe_at)
        *broken = "only what is gone is wiped";
    return !*broken;
}
