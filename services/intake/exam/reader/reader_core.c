/* Exam readers.  SPEC 12. */
#include "reader_core.h"

#include "wf_grid.h"

#include <string.h>

const struct wf_reason reader_reasons[1] = {{"none", "Nothing was refused."}};

const char *reader_state_name(enum reader_state_id state)
{
    static const char *const names[READER_STATE_COUNT] = {
#define READER_STATE(symbol, name) [READER_##symbol] = name,
#include "reader_states.def"
#undef READER_STATE
    };
    return names[state];
}

struct work {
    const struct reader_event *event;
    wf_time now;
    struct reader_state *after;
    struct reader_effects *effects;
};

static void push(struct work *work, enum reader_effect_id effect)
{
    work->effects->list[work->effects->count++] = effect;
}

static void gather(struct work *work)
{
    work->after->gathering++;
    work->after->due = work->now + PAPER_JOB_PATIENCE;
    push(work, READER_GATHER);
}

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct reader_enrolment enrolment_after(const struct work *work)
{
    const struct reader_enrolment *put = &work->event->is.put.enrolment;
    struct reader_enrolment enrolment =
        work->event->is.put.is_change ? work->after->enrolment : *put;
    if (work->event->is.put.sets_active)
        enrolment.active = put->active;
    if (work->event->is.put.sets_capacity)
        enrolment.capacity = put->capacity;
    return enrolment;
}

static struct wf_verdict rule_put(struct work *work)
{
    struct reader_state *after = work->after;
    if (after->state == READER_NONE)
        after->links_on = WF_NO_DATE;
    after->state = READER_KNOWN;
    memcpy(after->person, work->event->is.put.person, sizeof after->person);
    after->enrolment = enrolment_after(work);
    gather(work);
    return wf_applied();
}

/* An erased reader becomes inactive. */
static struct wf_verdict rule_touched(struct work *work)
{
    struct reader_state *after = work->after;
    after->erased |= work->event->is.erased;
    if (after->erased)
        after->enrolment.active = after->call_waits = false;
    if (!after->redacts)
        gather(work);
    if (work->event->is_readdressed && after->link > 0)
        push(work, READER_END_LINKS);
    return wf_applied();
}

static struct wf_verdict rule_gathered(struct work *work)
{
    struct reader_state *after = work->after;
    if (work->event->is.gathered.gathering != after->gathering)
        return wf_ignored();
    after->due = 0;
    after->is_unconfirmed = work->event->is.gathered.is_unconfirmed;
    after->token_count = work->event->is.gathered.token_count;
    memcpy(after->tokens, work->event->is.gathered.tokens, sizeof after->tokens);
    push(work, READER_SEND_CARD);
    return wf_applied();
}

/* Links are numbered upward.  Using one invalidates all older ones. */
static struct wf_verdict mail(struct work *work, enum reader_notice_id notice, wf_date due,
                              wf_date scores_due)
{
    struct reader_state *after = work->after;
    wf_date today = wf_time_to_utc_date(work->now);
    if (after->links_on != today)
        after->links_today = 0;
    if (after->erased || after->links_today >= READER_LINKS_A_DAY)
        return wf_ignored();
    after->links_on = today;
    after->links_today++;
    after->link++;
    work->effects->notice = notice;
    work->effects->due = due;
    work->effects->scores_due = scores_due;
    work->effects->until = today + READER_LINK_DAYS;
    push(work, READER_MAIL);
    return wf_applied();
}

static struct wf_verdict rule_notice(struct work *work)
{
    return mail(work, work->event->is.notice.kind, work->event->is.notice.due,
                work->event->is.notice.scores_due);
}

static struct wf_verdict rule_link_wanted(struct work *work)
{
    return mail(work, READER_NOTICE_LINK, WF_NO_DATE, WF_NO_DATE);
}

/* Also for an erased reader, whose seats would otherwise wait forever. */
static struct wf_verdict rule_delayed(struct work *work)
{
    push(work, READER_SEND_DELAY);
    return wf_applied();
}

/* The papers of one sitting share an email. */
static struct wf_verdict call(struct work *work)
{
    struct reader_state *after = work->after;
    after->call_waits = work->now < after->called_at + READER_CALL_PAUSE;
    if (!after->call_waits) {
        after->called_at = work->now;
        after->call_waits =
            mail(work, READER_NOTICE_CHECK, WF_NO_DATE, WF_NO_DATE).step != WF_APPLIED;
    }
    return wf_applied();
}

static struct wf_verdict rule_called(struct work *work)
{
    struct reader_state *after = work->after;
    if (after->state == READER_KNOWN && !after->redacts)
        return wf_ignored();
    after->state = READER_KNOWN;
    after->redacts = true;
    memcpy(after->person, work->event->is.called.person, sizeof after->person);
    if (!work->event->is.called.welcome)
        return call(work);
    after->confirmations = work->event->is.called.confirmations;
    struct wf_verdict verdict = mail(work, READER_NOTICE_WELCOME, WF_NO_DATE, WF_NO_DATE);
    /* A confirmation counts even if the day's links are used up. */
    return after->confirmations > 0 ? wf_applied() : verdict;
}

static struct wf_verdict rule_pass_time(struct work *work)
{
    if (work->now < reader_next_deadline(NULL, work->after))
        return wf_ignored();
    if (work->after->call_waits)
        return call(work);
    gather(work);
    return wf_applied();
}

typedef struct wf_verdict rule_f(struct work *work);
static rule_f *const cells[READER_EVENT_COUNT][READER_STATE_COUNT] = {
#define WF_CELLS(event, ...) WF_ROW(READER_STATE_COUNT, rule_, __VA_ARGS__),
#include "reader_cells.def"
#undef WF_CELLS
};

struct wf_verdict reader_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    const struct reader_state *reader = before;
    struct work work = {.event = event, .now = now, .after = after, .effects = effects};
    (void)policy;
    *work.after = *reader;
    struct wf_verdict verdict = cells[work.event->kind][reader->state](&work);
    if (verdict.step != WF_APPLIED)
        memset(after, 0, sizeof *work.after);
    return verdict;
}

wf_time reader_next_deadline(const void *policy, const void *state)
{
    const struct reader_state *reader = state;
    (void)policy;
    if (reader->call_waits)
        return reader->called_at + READER_CALL_PAUSE;
    return reader->due == 0 ? WF_NEVER : reader->due;
}

bool reader_holds(const void *state, const char **broken)
{
    const struct reader_state *r = state;
    bool bounded = r->token_count <= PAPER_TOKENS &&
                   r->enrolment.qualification_count <= READER_QUALIFICATIONS &&
                   r->enrolment.language_count <= READER_LANGUAGES &&
                   r->enrolment.span_count <= READER_SPANS;
    if (!bounded)
        *broken = "every collection is bounded";
    else if ((r->state == READER_KNOWN) != (r->person[0] != '\0'))
        *broken = "a known reader is a person";
    else
        return true;
    return false;
}
