/* The rules for applicants who work on their own pages: what they may send, reminding a rater, and notices.  A
 * notice asks the coordinator to confirm something that applicants cannot vouch for, such as a payment, and waits in
 * `noticed_at` under its topic.
 *
 * After each step, application_update_notices() compares a struct draft_summary from before and after.
 * It ends the notices that are settled, and tells the applicant if someone else has changed what the draft lacks.
 * Changes by staff are gathered into one letter, which waits for an Undo after the last of them. */
#include "application_judge.h"
#include "application_rules.h"

#include "wf_bulk_key.h"
#include "wf_card.h"

#include <string.h>

enum { REMINDERS_MAX = 3 };
#define REMINDER_GAP (3 * WF_DAY) /* between two reminders to a rater (assumed) */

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
        return is->transcript.official && !work->event->is_confirmed;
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
    return application_can_resend(rater) && rater->reminders < REMINDERS_MAX ? last + REMINDER_GAP
                                                                             : WF_NEVER;
}

struct wf_verdict application_rule_rater_reminded(struct application_work *work)
{
    int32_t index = application_find_rater(work->after, work->event->is.rater.rater);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    struct application_rater *rater = &work->after->raters[index];
    if (!application_can_resend(rater))
        return application_refuse(APPLICATION_REASON_NOT_AWAITED);
    if (work->now < application_remindable_at(rater))
        return application_refuse(APPLICATION_REASON_REMINDED_LATELY);
    rater->reminders++;
    rater->reminded_at = work->now;
    application_push(work, APPLICATION_RESEND)->rater = index;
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
    for (int topic = NOTICE_FEES; topic < NOTICE_TOPICS; topic++) {
        if (state->noticed_at[topic] && (!first || state->noticed_at[topic] < first))
            first = state->noticed_at[topic];
    }
    return first;
}

/* Whether what staff change reaches the applicant in one collected letter. */
static bool gathers_letter(const struct application_state *state)
{
    return state->by_applicant && !state->portal[0] && application_is_draft(state->state) &&
           requirements_bar(state) == SANCTION_NONE;
}

static bool has_words_of_staff(const struct application_work *work)
{
    return application_by_staff(work) && work->event->note && work->event->note[0];
}

/* The topics before NOTICE_ANSWER are notices: the event opens one, or closes it if it has `ends`.  NOTICE_ANSWER
 * stores nothing, and the topics after it are questions. */
struct wf_verdict application_rule_notice(struct application_work *work)
{
    const struct application_notice *notice = &work->event->is.notice;
    if (notice->topic > NOTICE_ANSWER)
        return application_take_question(work);
    if (notice->topic == NOTICE_ANSWER)
        return application_is_draft(work->after->state) ? wf_applied()
                                                        : application_rule_refuse_submitted(work);
    wf_time *since = &work->after->noticed_at[notice->topic];
    /* Staff may confirm a thing and answer about it in one form, and the confirmation can end the notice first. */
    if (notice->ends && !*since && !has_words_of_staff(work))
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (notice->ends && application_by_staff(work) && !work->after->portal[0] &&
        !gathers_letter(work->after))
        application_mail(work, APPLICATION_MAIL_ANSWERED, WF_NO_DATE);
    if (notice->ends || !*since)
        *since = notice->ends ? 0 : work->now;
    return wf_applied();
}

/* The draft as a whole is a thing too, in the place of no topic.  It counts if it lacks nothing. */
enum { THING_DRAFT = NOTICE_NONE };

/* What the applicant's pages show of a draft. */
struct draft_summary {
    unsigned lacks;   /* a bit for each topic with an unmet requirement */
    wf_date ready_on; /* the waiting time after the registration moves this, and sets no bit */
    bool needs_consent;
    char stands[THINGS + 1]; /* enum application_stand: by topic, then by rater, then by entry */
};

/* Summarizes a draft.  Any other application, or one that cannot be judged, gets only the bit of NOTICE_NONE, so it
 * never looks complete.  With `ignores_waiting`, what merely waits for the coordinator to confirm it does not count
 * as lacking. */
static struct draft_summary summarize_draft(const struct application_work *work,
                                            const struct application_state *state,
                                            bool ignores_waiting)
{
    struct requirement_list list;
    struct draft_summary summary = {.lacks = 1u << NOTICE_NONE};
    memset(summary.stands, STAND_NONE, THINGS);
    if (!application_is_draft(state->state) ||
        !application_judge(work->policy, state, work->now, &list))
        return summary;
    if (ignores_waiting)
        (void)application_count_waiting(work->policy, state, work->now, true, &list);
    summary.lacks =
        application_awaits_competencies(work->policy, state, work->now) ? 1u << NOTICE_NONE : 0;
    /* A sanction keeps a fee off the list, and that is no confirmation of it. */
    summary.lacks |= list.hides_owed_fee ? 1u << NOTICE_FEES : 0;
    summary.ready_on = list.on;
    for (int32_t i = 0; i < list.count; i++) {
        const struct requirement_result *result = &list.results[i];
        summary.needs_consent |= !result->met && result->id == REQUIREMENT_DEGREE_WITHDRAWN;
        if (!result->met && result->id == REQUIREMENT_REGISTER_LEAD)
            summary.ready_on += (wf_date)(result->needed - result->have);
        else if (!result->met)
            summary.lacks |= 1u << application_topic_of(result->id);
    }
    if (state->member_known)
        summary.stands[THING_DRAFT] = summary.lacks ? STAND_LACKS : STAND_COUNTS;
    for (int i = NOTICE_FEES; i < THING_RATERS && state->member_known; i++)
        summary.stands[i] = (char)(!(summary.lacks >> i & 1) ? STAND_COUNTS
                                   : state->noticed_at[i]    ? STAND_WAITS
                                                             : STAND_LACKS);
    for (int32_t i = 0; i < state->rater_count; i++)
        summary.stands[THING_RATERS + i] = (char)requirements_stand_of_rater(state, &list, i);
    for (int32_t i = 0; i < state->entry_count; i++)
        summary.stands[THING_ENTRIES + i] = (char)requirements_stand_of_entry(state, &list, i);
    return summary;
}

/* Judges a copy in which an exception confirms each entry that the coordinator is asked about. */
bool application_count_waiting(const struct intake_policy *policy,
                               const struct application_state *state, wf_time now,
                               bool with_questions, struct requirement_list *list)
{
    struct application_state hoped = *state;
    struct requirement_list hoped_list;
    bool any = false, asks = requirements_ask_coordinator(state, list, REQUIREMENT_OF_RATERS);
    for (int32_t i = 0; with_questions && i < hoped.entry_count; i++) {
        if (hoped.exception_count < APPLICATION_EXCEPTIONS &&
            requirements_question_of_entry(state, list, i) == QUESTION_OPEN)
            memcpy(hoped.exceptions[hoped.exception_count++].entry, hoped.entries[i].id,
                   sizeof hoped.entries[i].id);
    }
    bool has_hoped_results = hoped.exception_count > state->exception_count &&
                             application_judge(policy, &hoped, now, &hoped_list);
    if (has_hoped_results)
        list->better_period = hoped_list.better_period;
    for (int32_t i = 0; i < list->count; i++) {
        struct requirement_result *one = &list->results[i];
        if (one->met)
            continue;
        one->is_hoped = has_hoped_results && hoped_list.results[i].have > one->have;
        one->have = one->is_hoped ? hoped_list.results[i].have : one->have;
        one->met = (has_hoped_results && hoped_list.results[i].met) ||
                   application_is_reported(state, application_topic_of(one->id)) ||
                   (one->id == REQUIREMENT_ENDORSED_RATERS && with_questions && asks);
        any |= one->met || one->is_hoped;
    }
    return any;
}

/* Judges a copy in which every awaited rater has answered, and assumes that they are endorsed. */
bool application_is_coming(const struct intake_policy *policy,
                           const struct application_state *state, wf_time now,
                           const struct requirement_list *list, int32_t index)
{
    enum requirement_id id = list->results[index].id;
    if (requirement_row(id)->of != REQUIREMENT_OF_RATERS)
        return false;
    struct application_state hoped = *state;
    struct requirement_list hoped_list;
    bool is_awaited = false;
    FOR_EACH (rater, raters, &hoped) {
        if (!application_rating_is_open(rater) || rater->state == RATING_IS_BOUNCED)
            continue;
        is_awaited = true;
        rater->state = RATING_IS_COMPLETED;
    }
    return is_awaited &&
           (id == REQUIREMENT_ENDORSED_RATERS ||
            (application_judge(policy, &hoped, now, &hoped_list) && hoped_list.results[index].met));
}

static bool mails_applicant(const struct application_work *work)
{
    bool does = false;
    for (int32_t i = 0; i < work->effects->count; i++)
        does |= work->effects->list[i].kind == APPLICATION_MAIL;
    return does;
}

static int32_t ratings_in(const struct application_state *state)
{
    int32_t count = 0;
    FOR_EACH (rater, raters, state)
        count += rater->state == RATING_IS_COMPLETED;
    return count;
}

/* True if this step ended the last open rating, and enough raters are named.  An applicant who has named too few
 * knows that more is to do, and needs no letter. */
static bool is_last_rating_in(const struct application_work *work)
{
    struct requirement_list list;
    bool is = ANY(rater, raters, work->before, application_rating_is_open(rater)) &&
              !ANY(rater, raters, work->after, application_rating_is_open(rater)) &&
              application_judge(work->policy, work->after, work->now, &list);
    for (int32_t i = 0; is && i < list.count; i++)
        is = application_topic_of(list.results[i].id) != NOTICE_RATERS ||
             work->after->rater_count >= list.results[i].needed;
    return is;
}

/* Whether a rater is endorsed may still be for the coordinator to confirm, so that does not count here. */
static bool lacks_rating(const struct application_work *work)
{
    struct requirement_list list;
    bool lacks = !application_judge(work->policy, work->after, work->now, &list);
    for (int32_t i = 0; !lacks && i < list.count; i++)
        lacks = application_topic_of(list.results[i].id) == NOTICE_RATERS &&
                list.results[i].id != REQUIREMENT_ENDORSED_RATERS &&
                list.results[i].have < list.results[i].needed;
    return lacks;
}

/* ---- one letter about what staff changed ---- */

/* The differences as bits of APPLICATION_NEWS.  A thing that never counted and is no longer asked
 * about is no news.  Transcripts, providers, and raters are news one by one, and not as topics. */
static int32_t news_between(const struct application_entry *entries, const char *was,
                            const char *is)
{
    int32_t news = 0;
    for (int i = NOTICE_FEES; i < THINGS; i = i == NOTICE_MEMBERSHIP ? THING_RATERS : i + 1) {
        if (was[i] == is[i] || was[i] <= STAND_NONE || is[i] == STAND_NONE ||
            (is[i] == STAND_LACKS && was[i] != STAND_COUNTS))
            continue;
        int topic = i < THING_RATERS ? i : NOTICE_RATERS;
        if (i >= THING_ENTRIES)
            topic = entries[i - THING_ENTRIES].kind == ENTRY_EDUCATION ? NOTICE_TRANSCRIPTS
                                                                       : NOTICE_SUPERVISION;
        news |= APPLICATION_NEWS(topic, is[i]) |
                (was[i] == STAND_COUNTS ? APPLICATION_NEWS(topic, STAND_NONE) : 0);
    }
    return news;
}

/* A stack of checks and a scholarship for many are typed by hand.  Other bulk acts, such as imports, are quiet. */
static bool is_quiet_step(const struct application_event *event)
{
    enum application_event_id kind = event->kind;
    bool is_typed = kind == APPLICATION_EVENT_FEE || kind == APPLICATION_EVENT_FEE_RETURNED ||
                    kind == APPLICATION_EVENT_EXCEPTION ||
                    kind == APPLICATION_EVENT_EXCEPTION_WITHDRAWN;
    return is_typed ? wf_bulk_import(event->meta.actor, event->meta.message_id)[0] != '\0'
                    : wf_is_bulk_step(event->meta.actor, event->meta.message_id);
}

/* Whether the step's news is in a letter that waits for an Undo, or the step is that Undo. */
static bool changes_waiting_letter(const struct application_work *work)
{
    return work->before->bar_letter_at != work->after->bar_letter_at ||
           work->before->no_transfer_at != work->after->no_transfer_at;
}

static bool differs_in_readiness(const char *was, const char *is)
{
    return was[THING_DRAFT] > STAND_NONE && is[THING_DRAFT] > STAND_NONE &&
           was[THING_DRAFT] != is[THING_DRAFT];
}

/* Tells the applicant that the draft became complete, or that they have something to do, now that it is no longer
 * complete or no rating is open. */
static void mail_readiness(struct application_work *work, bool was_complete,
                           const struct draft_summary *is)
{
    if (!was_complete && !is->lacks)
        application_mail(work, APPLICATION_MAIL_READY, is->ready_on);
    else if ((was_complete || is_last_rating_in(work)) &&
             summarize_draft(work, work->after, true).lacks)
        application_queue_mail(
            work, (struct application_mail_effect){APPLICATION_MAIL_REMINDER,
                                                   application_last_day(work->policy, work->after),
                                                   .was_complete = was_complete});
}

/* Opens or restarts the window if staff changed how something stands, and then returns true.  What
 * they record about a person arrives as that person's facts.  The applicant knows of any other
 * change, or gets another letter about it. */
static bool gather(struct application_work *work, const char *was, const char *is)
{
    const struct application_event *event = work->event;
    struct application_gathered *gathered = &work->after->gathered;
    bool by_staff = event->kind == APPLICATION_EVENT_PERSON_FACTS ||
                    (application_by_staff(work) && !wf_is_card_actor(event->meta.actor) &&
                     !is_quiet_step(event));
    bool answers_notice =
        event->kind == APPLICATION_EVENT_NOTICE && event->is.notice.ends &&
        event->is.notice.topic < NOTICE_ANSWER &&
        (work->before->noticed_at[event->is.notice.topic] || has_words_of_staff(work));
    /* A record may decide whether the draft is complete, as when it ends the endorsement that an add-on needs. */
    bool gathers_readiness =
        event->kind == APPLICATION_EVENT_PERSON_FACTS && !changes_waiting_letter(work);
    bool opens_window = by_staff && gathers_letter(work->after) &&
                        (answers_notice || work->after->fee_count > work->before->fee_count ||
                         news_between(work->after->entries, was, is) ||
                         (gathers_readiness && differs_in_readiness(was, is)));
    if (opens_window && !gathered->until) {
        memset(gathered, 0, sizeof *gathered);
        memcpy(gathered->known, was, THINGS);
    }
    /* The letter lists what is missing, so it also waits for the Undo of a sanction that came meanwhile. */
    if (opens_window || (gathered->until && changes_waiting_letter(work)))
        gathered->until = work->now + WF_UNDO_WINDOW;
    gathered->has_answer |= opens_window && answers_notice;
    /* `known` is what the applicant is taken to know, and the letter reports how things differ from it.  A change
     * goes straight into `known` if staff did not make it, if their answer covers it, or if the thing is new. */
    for (int i = 0; gathered->until && i < THINGS; i++) {
        bool is_answered = answers_notice && gathered->known[i] == STAND_WAITS;
        bool is_gathered = i == THING_DRAFT ? gathers_readiness || opens_window : by_staff;
        if (was[i] != is[i] && (!is_gathered || is_answered || was[i] == STAND_NONE))
            gathered->known[i] = is[i];
    }
    return opens_window;
}

/* The letter's day is the first on which the draft can be submitted, if it lacks nothing. */
void application_send_gathered(struct application_work *work)
{
    struct application_gathered *gathered = &work->after->gathered;
    struct draft_summary is = summarize_draft(work, work->after, false);
    int32_t news = news_between(work->after->entries, gathered->known, is.stands);
    gathered->until = 0;
    if (news || gathered->fees || gathered->has_answer)
        application_queue_mail(work,
                               (struct application_mail_effect){APPLICATION_MAIL_CHECKED,
                                                                is.lacks ? WF_NO_DATE : is.ready_on,
                                                                .checked_news = news});
    else if (gathers_letter(work->after) && differs_in_readiness(gathered->known, is.stands))
        mail_readiness(work, gathered->known[THING_DRAFT] == STAND_COUNTS, &is);
    memset(gathered->known, 0, THINGS);
}

/* An approval does not answer a question, so questions outlast it. */
static void end_notices(struct application_state *state)
{
    bool keeps_questions = state->state == APPLICATION_ENDORSED && !state->removed_on;
    for (int topic = 0; topic < (keeps_questions ? NOTICE_ANSWER : NOTICE_TOPICS); topic++)
        state->noticed_at[topic] = 0;
}

/* Whether staff have just made an uploaded transcript official, and no other copy waits for them. */
static bool confirms_last_copy(const struct application_work *work)
{
    return work->event->kind == APPLICATION_EVENT_TRANSCRIPT && application_by_staff(work) &&
           ANY(copy, transcripts, work->before, !copy->official) &&
           !ANY(copy, transcripts, work->after, !copy->official);
}

void application_update_notices(struct application_work *work)
{
    const struct application_state *before = work->before;
    struct application_state *after = work->after;
    bool is_by_applicant = wf_is_applicant(work->event->meta.actor);
    if (is_by_applicant) {
        after->by_applicant = true;
        after->registration.imported = false; /* so that the applicant gets letters */
    }
    if (!after->by_applicant && !application_first_notice(after))
        return;
    if (application_state_is_final(after->state))
        end_notices(after);
    if (after->exam.step != before->exam.step)
        after->noticed_at[NOTICE_EXAM] = 0;
    struct draft_summary was = summarize_draft(work, before, false),
                         is = summarize_draft(work, after, false);
    /* A notice ends when its topic stops lacking.  It opens again if the topic lacks again before the gathered
     * letter has reported that. */
    for (int topic = NOTICE_FEES; topic < NOTICE_EXAM; topic++) {
        wf_time *since = &after->noticed_at[topic];
        if ((was.lacks & ~is.lacks) >> topic & 1)
            *since = 0;
        else if ((is.lacks & ~was.lacks) >> topic & 1 && !*since &&
                 after->gathered.known[topic] == STAND_WAITS)
            *since = work->now; /* reopens the notice; no letter had closed it */
    }
    if (is_by_applicant && work->event->kind == APPLICATION_EVENT_TRANSCRIPT &&
        !work->event->is.transcript.official && is.lacks >> NOTICE_TRANSCRIPTS & 1 &&
        !after->noticed_at[NOTICE_TRANSCRIPTS])
        after->noticed_at[NOTICE_TRANSCRIPTS] = work->now; /* only staff can make it official */
    if (confirms_last_copy(work))
        after->noticed_at[NOTICE_TRANSCRIPTS] = 0; /* what still lacks is the applicant's to send */
    if (memcmp(before->noticed_at, after->noticed_at, sizeof after->noticed_at) != 0)
        is = summarize_draft(work, after, false);
    /* Someone else's step can complete the draft or make it incomplete.  The applicant learns that
     * only from a letter. */
    if (gather(work, was.stands, is.stands) || !after->by_applicant || after->portal[0] ||
        is_by_applicant || before->state != after->state || !application_is_draft(after->state) ||
        mails_applicant(work) || changes_waiting_letter(work))
        return;
    /* At most one letter goes out, for the first of these that holds: an exception gave the consent that was needed;
     * the last rating came in; or the draft's readiness changed. */
    if (was.needs_consent && !is.needs_consent && work->event->kind == APPLICATION_EVENT_EXCEPTION)
        application_queue_mail(work,
                               (struct application_mail_effect){APPLICATION_MAIL_CHECKED,
                                                                is.lacks ? WF_NO_DATE : is.ready_on,
                                                                .checked_news = CHECKED_CONSENT});
    else if (ratings_in(after) > ratings_in(before) && is_last_rating_in(work) &&
             !lacks_rating(work))
        application_mail(work, APPLICATION_MAIL_RATED, is.lacks ? WF_NO_DATE : is.ready_on);
    else
        mail_readiness(work, !was.lacks, &is);
    /* That letter rests on what staff changed, so an undo from now on needs a letter of its own. */
    if (after->gathered.until && mails_applicant(work))
        after->gathered.until = work->now;
}
