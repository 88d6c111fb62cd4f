/* What applicants do for themselves, and what they leave to the coordinator to confirm.
 * See SPEC-applicant.md, "The applicant's own acts". */
#include "application_judge.h"
#include "application_rules.h"

#include <string.h>

enum { REMINDERS_MOST = 3 };
#define REMINDER_GAP (3 * WF_DAY)  /* between two reminders to a rater (assumed) */
#define GATHERING (10 * WF_MINUTE) /* in which confirmations share a letter (assumed) */

/* ---- what an applicant may send ---- */

/* True if the event claims something that someone else must vouch for.  Backdating could bring
 * older rules and fees; one day is allowed for time zones. */
static bool needs_confirmation(const struct application_work *work)
{
    const union application_content *is = &work->event->is;
    switch ((int)work->event->kind) {
    case APPLICATION_EVENT_REGISTERED:
        return is->registration.imported || is->registration.on < application_today(work) - 1;
    case APPLICATION_EVENT_TRANSCRIPT:
        return is->transcript.official;
    case APPLICATION_EVENT_RATER_NAMED:
    case APPLICATION_EVENT_RATER_REPLACED:
        return is->rater.endorsed || is->rater.endorsed_category != 0;
    default:
        return false;
    }
}

enum application_reason_id application_why_applicant_may_not(const struct application_work *work)
{
    const struct application_event *event = work->event;
    const struct application_state *state = work->after;
    const struct application_registration *whose =
        event->kind == APPLICATION_EVENT_REGISTERED && state->state == APPLICATION_NONE
            ? &event->is.registration
            : &state->registration;
    if (!wf_is_applicant(event->meta.actor))
        return APPLICATION_REASON_NONE;
    if (state->portal[0] ||
        !wf_is_applicant_of(event->meta.actor, whose->association, whose->person))
        return APPLICATION_REASON_OTHER_PORTAL;
    if (event->kind == APPLICATION_EVENT_ENTRY && application_is_with_reviewers(state->state))
        return APPLICATION_REASON_SUBMITTED;
    return needs_confirmation(work) ? APPLICATION_REASON_NOT_OWN_WORD : APPLICATION_REASON_NONE;
}

/* ---- reminding a rater ---- */

wf_time application_remindable_at(const struct application_rater *rater)
{
    wf_time last = rater->reminded_at > rater->named_at ? rater->reminded_at : rater->named_at;
    return application_can_resend(rater) && rater->reminders < REMINDERS_MOST ? last + REMINDER_GAP
                                                                              : WF_NEVER;
}

struct wf_verdict application_rule_rater_reminded(struct application_work *work)
{
    int32_t place = application_find_rater(work->after, work->event->is.rater.rater);
    if (place < 0)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    struct application_rater *rater = &work->after->raters[place];
    if (!application_can_resend(rater))
        return application_refuse(APPLICATION_REASON_NOT_AWAITED);
    if (work->now < application_remindable_at(rater))
        return application_refuse(APPLICATION_REASON_REMINDED_LATELY);
    rater->reminders++;
    rater->reminded_at = work->now;
    application_push(work, APPLICATION_RESEND)->index = place;
    return wf_applied();
}

/* ---- notices ---- */

enum application_topic application_topic_of(enum requirement_id requirement)
{
    const struct requirement_row *row = requirement_row(requirement);
    if (row->of == REQUIREMENT_OF_FEES)
        return NOTICE_FEES;
    if (row->of == REQUIREMENT_OF_RATERS)
        return NOTICE_RATERS;
    if (requirement == REQUIREMENT_MEMBERSHIP)
        return NOTICE_MEMBERSHIP;
    if (requirement == REQUIREMENT_TRANSCRIPTS)
        return NOTICE_TRANSCRIPTS;
    return requirement == REQUIREMENT_RETURN_PROVIDER ||
                   (requirement >= REQUIREMENT_RSC && requirement <= REQUIREMENT_RSC_PROVIDERS)
               ? NOTICE_SUPERVISION
               : NOTICE_NONE;
}

bool application_is_reported(const struct application_state *state, enum application_topic topic)
{
    return (topic == NOTICE_FEES || topic == NOTICE_MEMBERSHIP || topic == NOTICE_TRANSCRIPTS) &&
           state->noticed_at[topic];
}

wf_time application_first_notice(const struct application_state *state)
{
    wf_time first = 0;
    for (int topic = NOTICE_FEES; topic < NOTICE_ANSWER; topic++) {
        if (state->noticed_at[topic] && (!first || state->noticed_at[topic] < first))
            first = state->noticed_at[topic];
    }
    return first;
}

struct wf_verdict application_rule_notice(struct application_work *work)
{
    const struct application_notice *notice = &work->event->is.notice;
    if (notice->topic == NOTICE_ANSWER)
        return application_is_draft(work->after->state) ? wf_applied()
                                                        : application_rule_refuse_submitted(work);
    wf_time *since = &work->after->noticed_at[notice->topic];
    if (notice->ends && !*since)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (notice->ends && application_by_staff(work) && work->after->gathered.until)
        work->after->gathered.topics |= 1 << NOTICE_ANSWER;
    else if (notice->ends && application_by_staff(work) && !work->after->portal[0])
        application_mail(work, APPLICATION_MAIL_ANSWERED, WF_NO_DATE);
    if (notice->ends || !*since)
        *since = notice->ends ? 0 : work->now;
    return wf_applied();
}

/* Returns a bit for each topic with an unmet requirement.  The waiting time after the registration
 * sets no bit, since it passes by itself; it moves *ready_on instead. */
static unsigned unmet_topics(const struct application_work *work,
                             const struct application_state *state, bool only_theirs,
                             wf_date *ready_on)
{
    struct requirement_list list;
    unsigned lacks = 0;
    if (!application_is_draft(state->state) ||
        !application_judge(work->policy, state, work->now, &list))
        return 1u << NOTICE_NONE;
    if (only_theirs)
        (void)application_count_waiting(work->policy, state, work->now, true, &list);
    *ready_on = list.on;
    for (int32_t i = 0; i < list.count; i++) {
        const struct requirement_result *result = &list.results[i];
        if (!result->met && result->id == REQUIREMENT_REGISTER_LEAD)
            *ready_on += (wf_date)(result->needed - result->have);
        else if (!result->met)
            lacks |= 1u << application_topic_of(result->id);
    }
    return lacks;
}

/* Judges a copy in which an exception confirms each entry that the coordinator is asked about. */
bool application_count_waiting(const struct intake_policy *policy,
                               const struct application_state *state, wf_time now,
                               bool with_questions, struct requirement_list *list)
{
    struct application_state hoped = *state;
    struct requirement_list then;
    bool any = false, asks = requirements_ask_coordinator(state, list, REQUIREMENT_OF_RATERS);
    for (int32_t i = 0; with_questions && i < hoped.entry_count; i++) {
        if (hoped.exception_count < APPLICATION_EXCEPTIONS &&
            requirements_question_of_entry(state, list, i) == QUESTION_OPEN)
            memcpy(hoped.exceptions[hoped.exception_count++].entry, hoped.entries[i].id,
                   sizeof hoped.entries[i].id);
    }
    bool hopes = hoped.exception_count > state->exception_count &&
                 application_judge(policy, &hoped, now, &then);
    for (int32_t i = 0; i < list->count; i++) {
        struct requirement_result *one = &list->results[i];
        if (one->met)
            continue;
        one->is_hoped = hopes && then.results[i].have > one->have;
        one->have = one->is_hoped ? then.results[i].have : one->have;
        one->met = (hopes && then.results[i].met) ||
                   application_is_reported(state, application_topic_of(one->id)) ||
                   (one->id == REQUIREMENT_ENDORSED_RATERS && with_questions && asks);
        any |= one->met || one->is_hoped;
    }
    return any;
}

/* Judges a copy in which every awaited rater has answered, and assumes that they are endorsed. */
bool application_is_coming(const struct intake_policy *policy,
                           const struct application_state *state, wf_time now,
                           const struct requirement_list *list, int32_t place)
{
    enum requirement_id id = list->results[place].id;
    if (requirement_row(id)->of != REQUIREMENT_OF_RATERS)
        return false;
    struct application_state hoped = *state;
    struct requirement_list then;
    bool is_awaited = false;
    FOR_EACH (rater, raters, &hoped) {
        if (!application_rating_is_open(rater) || rater->state == RATING_IS_BOUNCED)
            continue;
        is_awaited = true;
        rater->state = RATING_IS_COMPLETED;
    }
    return is_awaited &&
           (id == REQUIREMENT_ENDORSED_RATERS ||
            (application_judge(policy, &hoped, now, &then) && then.results[place].met));
}

static bool mails_applicant(const struct application_work *work)
{
    bool does = false;
    for (int32_t i = 0; i < work->effects->count; i++)
        does |= work->effects->list[i].kind == APPLICATION_MAIL;
    return does;
}

static bool awaits_raters(const struct application_state *state)
{
    return ANY(rater, raters, state, application_rating_is_open(rater));
}

/* An applicant who has named too few raters knows that more is to do, and needs no letter. */
static bool has_named_enough(const struct application_work *work)
{
    struct requirement_list list;
    bool has = application_judge(work->policy, work->after, work->now, &list);
    for (int32_t i = 0; has && i < list.count; i++)
        has = application_topic_of(list.results[i].id) != NOTICE_RATERS ||
              work->after->rater_count >= list.results[i].needed;
    return has;
}

static bool asks_coordinator(const struct application_work *work,
                             const struct application_state *state, enum requirement_of of)
{
    struct requirement_list list;
    return application_judge(work->policy, state, work->now, &list) &&
           requirements_ask_coordinator(state, &list, of);
}

/* The coordinator has answered the last question about raters, or about providers, and the rest is the applicant's. */
static bool is_handed_back(const struct application_work *work, unsigned lacks)
{
    const struct application_facts *facts = &work->event->is.facts;
    if (work->event->kind != APPLICATION_EVENT_PERSON_FACTS || !facts->is_checked)
        return false;
    bool is_rater = facts->role == ROLE_RATER;
    enum requirement_of of = is_rater ? REQUIREMENT_OF_RATERS : REQUIREMENT_OF_ENTRIES;
    return lacks &
               (is_rater ? 1u << NOTICE_RATERS : 1u << NOTICE_SUPERVISION | 1u << NOTICE_NONE) &&
           asks_coordinator(work, work->before, of) && !asks_coordinator(work, work->after, of);
}

/* A requirement that rests on the coordinator's word was met, and this step took some of that away. */
static bool is_taken_back(const struct application_work *work)
{
    struct requirement_list was, is;
    bool is_taken = false;
    if (strcmp(work->before->registration.person, work->after->registration.person) != 0 ||
        !application_judge(work->policy, work->before, work->now, &was) ||
        !application_judge(work->policy, work->after, work->now, &is))
        return false;
    for (int32_t i = 0; i < was.count && i < is.count; i++) {
        const struct requirement_result *then = &was.results[i], *now = &is.results[i];
        enum application_topic topic = application_topic_of(now->id);
        is_taken |= then->id == now->id && then->met && !now->met && now->have < then->have &&
                    (topic == NOTICE_MEMBERSHIP || topic == NOTICE_TRANSCRIPTS ||
                     topic == NOTICE_SUPERVISION || now->id == REQUIREMENT_ENDORSED_RATERS);
    }
    return is_taken;
}

/* The last awaited rating is in. */
static bool is_last_rating_in(const struct application_work *work)
{
    return awaits_raters(work->before) && !awaits_raters(work->after) && has_named_enough(work);
}

/* Opens or restarts the window in which staff's confirmations are collected for one letter.  A
 * timer closes it, because a confirmation that goes to a person's record arrives here later. */
struct wf_verdict application_gather(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!after->by_applicant || after->portal[0] || !application_is_draft(after->state) ||
        requirements_bar(after) != SANCTION_NONE)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (!after->gathered.until)
        after->gathered.topics = after->gathered.fees = 0;
    after->gathered.until = work->now + GATHERING;
    return wf_applied();
}

/* Someone who is both a rater and a supervisor is reported twice, and only the first report brings their endorsement. */
static int32_t topics_of_person(const struct application_work *work)
{
    const struct application_state *after = work->after;
    const struct application_facts *facts = &work->event->is.facts;
    int32_t roles = application_is_rater(after, facts->person) << NOTICE_RATERS |
                    (application_provider_of(after, facts->person) != NULL) << NOTICE_SUPERVISION;
    if (application_has_history(after, facts->person) &&
        (after->span_count > work->before->span_count || after->gathered.topics & roles))
        return roles;
    return facts->is_checked ? roles << GATHERED_DENIED : 0;
}

/* Adds what this step confirmed to the collected letter.  True if that letter has news so far, in
 * which case the step needs no letter of its own. */
static bool gather_step(struct application_work *work)
{
    const struct application_event *event = work->event;
    struct application_state *after = work->after;
    int32_t *topics = &after->gathered.topics;
    if (!after->gathered.until)
        return false;
    *topics |= (after->fee_count > work->before->fee_count) << NOTICE_FEES;
    *topics |= (after->member_until != work->before->member_until) << NOTICE_MEMBERSHIP;
    if (event->kind == APPLICATION_EVENT_TRANSCRIPT && event->is.transcript.official)
        *topics |= 1 << NOTICE_TRANSCRIPTS;
    if (event->kind == APPLICATION_EVENT_PERSON_FACTS)
        *topics |= topics_of_person(work);
    return *topics % (1 << GATHERED_SETTLED) != 0;
}

static bool is_degree_on_file(const struct application_state *state, const char *id)
{
    bool is = false;
    for (int32_t i = 0; i < state->entry_count; i++)
        is |= !state->entries[i].withdrawn && strcmp(state->entries[i].id, id) == 0;
    return is;
}

/* The bits of `gathered.topics` that are still true, since staff may have undone something. */
static int32_t topics_still_true(const struct application_state *state, unsigned lacks)
{
    int32_t topics = 1 << NOTICE_ANSWER | (state->gathered.fees > 0) << NOTICE_FEES |
                     !(lacks >> NOTICE_MEMBERSHIP & 1) << NOTICE_MEMBERSHIP;
    FOR_EACH (one, transcripts, state)
        topics |= (one->official && is_degree_on_file(state, one->entry)) << NOTICE_TRANSCRIPTS;
    FOR_EACH (one, providers, state)
        topics |= (application_has_history(state, one->id) | one->is_checked << GATHERED_DENIED)
                  << NOTICE_SUPERVISION;
    FOR_EACH (one, raters, state)
        topics |= (application_has_history(state, one->id) | one->is_checked << GATHERED_DENIED)
                  << NOTICE_RATERS;
    return topics;
}

/* The letter's day is the first on which the draft can be submitted, if it lacks nothing. */
void application_send_gathered(struct application_work *work)
{
    wf_date ready_on = WF_NO_DATE;
    unsigned lacks = unmet_topics(work, work->after, false, &ready_on);
    work->after->gathered.topics &= topics_still_true(work->after, lacks);
    work->after->gathered.until = 0;
    if (work->after->gathered.topics)
        application_mail(work, APPLICATION_MAIL_CHECKED, lacks ? WF_NO_DATE : ready_on);
}

void application_update_notices(struct application_work *work)
{
    const struct application_state *before = work->before;
    struct application_state *after = work->after;
    bool is_theirs = wf_is_applicant(work->event->meta.actor);
    wf_date ready_on = WF_NO_DATE;
    if (is_theirs) {
        after->by_applicant = true;
        after->registration.imported = false; /* so that the applicant gets letters */
    }
    if (!after->by_applicant && !application_first_notice(after))
        return;
    if (application_state_is_final(after->state))
        memset(after->noticed_at, 0, sizeof after->noticed_at);
    if (after->exam.step != before->exam.step)
        after->noticed_at[NOTICE_EXAM] = 0;
    unsigned lacked = unmet_topics(work, before, false, &ready_on),
             lacks = unmet_topics(work, after, false, &ready_on);
    for (int topic = NOTICE_FEES; topic < NOTICE_EXAM; topic++) {
        wf_time *since = &after->noticed_at[topic];
        int32_t settled = after->gathered.until ? 1 << (GATHERED_SETTLED + topic) : 0;
        if ((lacked & ~lacks) >> topic & 1 && *since) {
            *since = 0;
            after->gathered.topics |= settled;
        } else if ((lacks & ~lacked) >> topic & 1 && !*since && after->gathered.topics & settled) {
            *since = work->now; /* reopens the notice; no letter had closed it */
        }
    }
    if (is_theirs && work->event->kind == APPLICATION_EVENT_TRANSCRIPT &&
        lacks >> NOTICE_TRANSCRIPTS & 1 && !after->noticed_at[NOTICE_TRANSCRIPTS])
        after->noticed_at[NOTICE_TRANSCRIPTS] =
            work->now; /* only the coordinator can make it official */
    /* Someone else's step can complete the draft or make it incomplete.  The applicant learns that
     * only from a letter. */
    if (gather_step(work) || !after->by_applicant || after->portal[0] || is_theirs ||
        before->state != after->state || !application_is_draft(after->state) ||
        mails_applicant(work))
        return;
    unsigned theirs = unmet_topics(work, after, true, &ready_on);
    if (lacked && !lacks)
        application_mail(work, APPLICATION_MAIL_READY, ready_on);
    else if (lacks && (!lacked || is_taken_back(work)))
        application_mail_about(work, APPLICATION_MAIL_REMINDER,
                               application_last_day(work->policy, after),
                               lacked ? REMINDER_TAKEN_BACK : REMINDER_WAS_COMPLETE);
    else if (theirs && (is_last_rating_in(work) || is_handed_back(work, theirs)))
        application_mail(work, APPLICATION_MAIL_REMINDER,
                         application_last_day(work->policy, after));
}
