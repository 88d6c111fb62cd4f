/* The pure machine of an exam reader, who is known to the exam program only by a random name.  It holds their terms of
 * enrollment, and sends every email with a sign-in link for the desk.  After a change, gather() requests a job that
 * computes the reader's conflict tokens, the keyed hashes that keep them from the papers of people they know.  The
 * job's report sends exam the reader's card, and a deadline repeats a job that does not report.  A redactor's desk
 * account is a reader with `redacts` set, which only sends emails.  reader_transitions.def names the rule for each event and
 * state. */
#include "reader_core.h"

#include "wf_grid.h"

#include <string.h>

const struct wf_reason reader_reasons[READER_REASON_COUNT] = {
#define READER_REASON(symbol, code, text) {code, text},
#include "reader_reasons.def"
#undef READER_REASON
};

bool reader_gets_papers(const struct reader_state *state)
{
    return state->enrolment.active && !state->invited_at && !state->is_paused &&
           !state->has_ended && !state->is_double && !state->is_registrar;
}

/* An unanswered invitation may have gone to a stranger.  Someone who was entered twice goes on reading. */
bool reader_hears_of_end(const struct reader_state *state)
{
    return (!state->invited_at || state->answered_at) && !state->has_ended && !state->is_double &&
           !state->is_registrar;
}

bool reader_has_offices(const struct reader_state *state)
{
    return state->is_limited || state->agreement_count > 0;
}

const char *reader_state_name(int state)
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
    work->after->due = work->now + INTAKE_PAPER_JOB_TIMEOUT;
    push(work, READER_GATHER);
}

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

/* Emails the reader a notice with the next numbered sign-in link, up to the daily limit. */
static struct wf_verdict mail(struct work *work, enum reader_notice_id notice, wf_date due,
                              wf_date scores_due)
{
    struct reader_state *after = work->after;
    wf_date today = wf_time_to_utc_date(work->now);
    if (after->links_on != today)
        after->links_today = 0;
    if (after->erased || after->is_registrar || after->links_today >= READER_LINKS_A_DAY)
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

static void invite(struct work *work)
{
    work->after->invited_at = work->now;
    work->after->links_today = 0; /* the new address has had no links yet */
    (void)mail(work, READER_NOTICE_INVITED, WF_NO_DATE, WF_NO_DATE);
}

static void copy_parts(struct reader_enrolment *to, const struct reader_enrolment *from,
                       uint32_t parts)
{
    if (parts & READER_PART_QUALIFICATIONS) {
        to->qualification_count = from->qualification_count;
        memcpy(to->qualifications, from->qualifications, sizeof to->qualifications);
    }
    if (parts & READER_PART_LANGUAGES) {
        to->language_count = from->language_count;
        memcpy(to->languages, from->languages, sizeof to->languages);
    }
    if (parts & READER_PART_CAPACITY) {
        to->capacity = from->capacity;
        to->window_days = from->window_days;
    }
    if (parts & READER_PART_AWAY) {
        to->span_count = from->span_count;
        memcpy(to->spans, from->spans, sizeof to->spans);
    }
}

/* The enrollment after this event.  Parts that the reader or a chief reader set are kept, unless
 * window_days is 0, which ends the reader of a record that was joined into another. */
static struct reader_enrolment enrolment_after(const struct work *work)
{
    const struct reader_enrolment *put = &work->event->is.put.enrolment;
    struct reader_enrolment enrolment =
        work->event->is.put.is_change ? work->after->enrolment : *put;
    if (enrolment.window_days)
        copy_parts(&enrolment, &work->after->enrolment, work->after->own_parts);
    if (work->event->is.put.sets_active)
        enrolment.active = put->active;
    if (work->event->is.put.sets_capacity)
        enrolment.capacity = put->capacity;
    return enrolment;
}

/* Keeps the event's word on an association's papers.  A word on all of them replaces every earlier one. */
static void take_agreement(struct work *work)
{
    const struct reader_agreement *word = &work->event->agreement;
    struct reader_state *after = work->after;
    int32_t at = 0;
    if (strcmp(word->association, STAFF_NETWORK) == 0) {
        after->is_limited = !word->agrees;
        after->agreement_count = 0;
        memset(after->agreements, 0, sizeof after->agreements);
        return;
    }
    while (at < after->agreement_count &&
           strcmp(after->agreements[at].association, word->association) != 0)
        at++;
    if (!word->association[0] || at == READER_OFFICES)
        return;
    after->agreements[at] = *word;
    after->agreement_count += at == after->agreement_count;
}

static struct wf_verdict rule_put(struct work *work)
{
    struct reader_state *after = work->after;
    if (after->state == READER_NONE) {
        after->links_on = WF_NO_DATE;
        after->is_limited = work->event->is.put.is_limited;
    }
    take_agreement(work);
    after->state = READER_KNOWN;
    memcpy(after->person, work->event->is.put.person, sizeof after->person);
    after->enrolment = enrolment_after(work);
    if (work->event->is.put.sets_active && after->enrolment.active)
        after->is_paused = after->has_ended = false;
    if (!work->event->is.put.is_change)
        memcpy(after->office, work->event->is.put.office, sizeof after->office);
    gather(work);
    if (work->event->is.put.office[0])
        invite(work);
    return wf_applied();
}

static struct wf_verdict rule_unknown(struct work *work)
{
    (void)work;
    return wf_refused(READER_BECAUSE_UNKNOWN);
}

/* Applies terms that the reader or a chief reader set, in the parts from `first_part` up.  A reader starts after
 * READER_PART_QUALIFICATIONS, and so cannot set those.  The parts that differ join `own_parts`, which a portal can
 * no longer change.  A change that is based on an old revision is refused. */
static struct wf_verdict set_terms(struct work *work, uint32_t first_part)
{
    struct reader_state *after = work->after;
    uint32_t changed = 0;
    for (uint32_t part = first_part; part <= READER_PART_AWAY; part <<= 1) {
        struct reader_enrolment before;
        memcpy(&before, &after->enrolment, sizeof before);
        copy_parts(&after->enrolment, &work->event->is.set.terms, part);
        /* Events and states start zeroed, so their padding is equal. */
        changed |= memcmp(&before, &after->enrolment, sizeof before) ? part : 0; // NOLINT
    }
    if (changed && work->event->is.set.revision != after->revision)
        return wf_refused(READER_BECAUSE_CHANGED);
    after->own_parts |= changed;
    after->revision += changed != 0;
    gather(work);
    return wf_applied();
}

static struct wf_verdict rule_details(struct work *work)
{
    struct reader_state *after = work->after;
    if (after->redacts || after->erased || !after->enrolment.window_days)
        return rule_unknown(work);
    after->knows = work->event->is.set.knows;
    after->invited_at = 0;
    after->answered_at = work->now;
    after->has_bounced = false;
    return set_terms(work, READER_PART_LANGUAGES);
}

/* Emails the reader a request for their details.  Half of the day's links are kept for offers. */
static struct wf_verdict ask_for_details(struct work *work)
{
    struct reader_state *after = work->after;
    if (after->links_on == wf_time_to_utc_date(work->now) &&
        after->links_today >= READER_LINKS_A_DAY / 2)
        return wf_refused(READER_BECAUSE_MAILED);
    after->has_bounced = false;
    return mail(work, after->invited_at ? READER_NOTICE_INVITED : READER_NOTICE_DETAILS, WF_NO_DATE,
                WF_NO_DATE);
}

static struct wf_verdict rule_ordered(struct work *work)
{
    struct reader_state *after = work->after;
    enum reader_order order = work->event->is.set.order;
    if (after->redacts || after->erased)
        return rule_unknown(work);
    if (order == READER_SET_TERMS)
        return set_terms(work, READER_PART_QUALIFICATIONS);
    if (order == READER_WRITE)
        return ask_for_details(work);
    if (order == READER_FOLLOW) {
        /* From now on, a portal can set all parts of the terms again. */
        after->own_parts = 0;
        return wf_applied();
    }
    if (order == READER_AGREE) {
        take_agreement(work);
        gather(work);
        return wf_applied();
    }
    if (order == READER_DISENROLL) {
        after->enrolment.active = false;
        gather(work);
        return wf_applied();
    }
    /* What is left is READER_PAUSE, READER_END, or READER_RESUME. */
    if (order == READER_END && reader_hears_of_end(after)) {
        after->links_today = 0; /* the page has promised this email */
        (void)mail(work, READER_NOTICE_ENDED, WF_NO_DATE, WF_NO_DATE);
    }
    after->is_paused = order == READER_PAUSE;
    after->has_ended = order == READER_END;
    after->enrolment.active |= order == READER_RESUME;
    gather(work);
    return wf_applied();
}

/* Notes that an email bounced, unless its link is one that has been ended, as after a change of address. */
static struct wf_verdict rule_bounced(struct work *work)
{
    if (work->after->has_bounced || work->event->is.link <= work->after->former_link)
        return wf_ignored();
    work->after->has_bounced = true;
    return wf_applied();
}

/* Ends the links to the old address.  An invited reader's lists are cleared too: a chief reader
 * chose the new address, and could otherwise read there whom the reader knows. */
static void readdress(struct work *work)
{
    struct reader_state *after = work->after;
    after->former_link = after->link;
    after->has_bounced = false;
    push(work, READER_END_LINKS);
    if (after->office[0]) {
        memset(&after->knows, 0, sizeof after->knows);
        invite(work);
    }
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
        readdress(work);
    return wf_applied();
}

static struct wf_verdict rule_gathered(struct work *work)
{
    struct reader_state *after = work->after;
    if (work->event->is.gathered.gathering != after->gathering)
        return wf_ignored();
    after->due = 0;
    after->is_unconfirmed = work->event->is.gathered.is_unconfirmed;
    after->is_double = work->event->is.gathered.is_double;
    if (work->event->is.gathered.is_registrar && !after->is_registrar && after->link > 0) {
        after->former_link = after->link;
        push(work, READER_END_LINKS);
    }
    after->is_registrar = work->event->is.gathered.is_registrar;
    /* An invited reader has no tokens until they answer.  Otherwise a chief reader could type a
     * name, see which paper is taken away, and so learn its writer. */
    if (!after->invited_at || after->erased) {
        after->token_count = work->event->is.gathered.token_count;
        memcpy(after->tokens, work->event->is.gathered.tokens, sizeof after->tokens);
        after->avoid_count = work->event->is.gathered.avoid_count;
        memcpy(after->avoids, work->event->is.gathered.avoids, sizeof after->avoids);
    }
    after->office_count = work->event->is.gathered.office_count;
    memcpy(after->offices, work->event->is.gathered.offices, sizeof after->offices);
    push(work, READER_SEND_CARD);
    return wf_applied();
}

/* The end of someone's reading closes all their seats, and has its own email. */
static struct wf_verdict rule_notice(struct work *work)
{
    if (work->after->has_ended && work->event->is.notice.kind == READER_NOTICE_CLOSED)
        return wf_ignored();
    return mail(work, work->event->is.notice.kind, work->event->is.notice.due,
                work->event->is.notice.scores_due);
}

static struct wf_verdict rule_link_wanted(struct work *work)
{
    return mail(work, READER_NOTICE_LINK, WF_NO_DATE, WF_NO_DATE);
}

/* Passes an email's delay on to exam, even for an erased reader, whose seats would wait forever. */
static struct wf_verdict rule_delayed(struct work *work)
{
    push(work, READER_SEND_DELAY);
    return wf_applied();
}

/* Emails a redactor that papers wait, at most once in READER_CALL_PAUSE, so that the papers of one
 * sitting share an email. */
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
static rule_f *const transitions[READER_EVENT_COUNT][READER_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(READER_STATE_COUNT, rule_, __VA_ARGS__),
#include "reader_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict reader_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    const struct reader_state *reader = before;
    struct work work = {.event = event, .now = now, .after = after, .effects = effects};
    (void)policy;
    *work.after = *reader;
    struct wf_verdict verdict = transitions[work.event->kind][reader->state](&work);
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

bool reader_is_valid(const void *state, const char **broken)
{
    const struct reader_state *r = state;
    bool bounded = r->token_count <= INTAKE_PAPER_TOKENS && r->avoid_count <= READER_AVOIDS &&
                   r->agreement_count <= READER_OFFICES && r->office_count <= READER_OFFICES &&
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
