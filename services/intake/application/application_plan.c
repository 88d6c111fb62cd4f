/* Turns a step of an application into a plan: the messages and index writes that are committed with the new state.
 * The runtime calls application_plan() after the pure rules have decided.  A refused event yields a refusal for its
 * sender.  Otherwise each effect becomes a message, such as an outcome for the portal, a rating request, a grant to
 * the standing, or a letter.  Then comes what follows from comparing the two states, such as the log and the
 * indexes.  The file ends with application_machine, which declares applications to the runtime. */
#include "application_plan.h"

#include "account.h"
#include "application_briefs.h"
#include "application_codec.h"
#include "application_details.h"
#include "application_exam.h"
#include "application_exam_plan.h"
#include "application_judge.h"
#include "application_mail_facts.h"
#include "application_outcomes.h"
#include "application_overdue.h"
#include "application_retention.h"
#include "application_same_reviewer.h"
#include "application_scored_papers.h"
#include "application_staff.h"
#include "application_words.h"
#include "intake.h"
#include "outcome_plan.h"
#include "own_case.h"
#include "person_codec.h"
#include "person_core.h"
#include "requirements_core.h"
#include "wf_arena.h"
#include "wf_current.h"
#include "wf_documents.h"
#include "wf_json_array.h"
#include "wf_member.h"
#include "wf_payment.h"
#include "wf_personal.h"
#include "wf_wipe.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <string.h>

struct planning {
    struct outcome_plan outcomes;
    struct intake *intake;
    const struct application_event *event;
    const struct application_state *before, *after;
    const char *id; /* of the application */
};

static void send_outcome(struct planning *planning, const struct application_effect *effect)
{
    const struct intake_policy *policy = &planning->intake->policy;
    outcome_plan_add(
        &planning->outcomes,
        (struct outcome_report){
            .outcome = effect->outcome.id,
            .portal = effect->outcome.portal[0] ? effect->outcome.portal : planning->after->portal,
            .cause = effect->event,
            .data = application_outcome(policy, planning->after, effect, planning->event,
                                        wf_plan_now(planning->outcomes.plan))});
}

/* ---- reference ---- */

static bool awaits_submission(const struct application_state *state)
{
    return state->state == APPLICATION_REGISTERED || state->state == APPLICATION_MORE_INFORMATION ||
           state->state == APPLICATION_DEFERRED || state->state == APPLICATION_EMERGING;
}

/* Raters can change their answers until the application is submitted or ends. */
static void close_ratings(struct planning *planning, const struct application_state *before)
{
    Endorse__V1__RatingsClosed message = ENDORSE__V1__RATINGS_CLOSED__INIT;
    if (before->rater_count && awaits_submission(before) && !awaits_submission(planning->after))
        wf_plan_send(planning->outcomes.plan, WF_MESSAGE_RATINGS_CLOSED, planning->id,
                     &message.base);
}

static void ask_rater(struct planning *planning, const struct application_rater *rater)
{
    const struct application_registration *registration = &planning->after->registration;
    Endorse__V1__RatingRequested message = ENDORSE__V1__RATING_REQUESTED__INIT;
    message.request = rater->request;
    message.rater_id = rater->id;
    message.applicant_id = registration->person;
    message.association = registration->association;
    message.category = (Endorse__V1__Category)registration->category;
    message.age_line = (Endorse__V1__AgeLine)registration->age_line;
    message.role = (Endorse__V1__RaterRole)rater->role;
    message.waived = rater->waived;
    message.may_change = awaits_submission(planning->after);
    message.not_before_ms = rater->ask_at;
    message.language = rater->language;
    message.is_corrected = planning->after->is_recategorized;
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_RATING_REQUESTED, planning->id, &message.base);
}

static void change_waiver(struct planning *planning, const struct application_rater *rater)
{
    Endorse__V1__RatingWaiverChanged message = ENDORSE__V1__RATING_WAIVER_CHANGED__INIT;
    message.request = rater->request;
    message.waived = rater->waived;
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_RATING_WAIVER_CHANGED, planning->id,
                 &message.base);
}

/* Returns 0 if the address never changed, or the record cannot be read. */
static wf_time addressed_at(const struct planning *planning, const char *id)
{
    struct wf_worker *worker = planning->intake->worker;
    struct person_state *person = g_malloc0(sizeof *person);
    bool is_read =
        worker && wf_current_read(worker, &person_machine, id, person, &(struct wf_error){0}) == 0;
    wf_time at = is_read ? person->addressed_at : 0;
    g_free(person);
    return at;
}

/* Repeats the request too, so that a rater whom reference never asked is asked now.  It goes last, or that rater would
 * get two letters. */
static void resend(struct planning *planning, const struct application_rater *rater)
{
    Endorse__V1__RatingLinkWanted message = ENDORSE__V1__RATING_LINK_WANTED__INIT;
    message.request = rater->request;
    message.addressed_ms = addressed_at(planning, rater->id);
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_RATING_RESENT, planning->id, &message.base);
    ask_rater(planning, rater);
}

/* The language is sent only if it changed, since the rater may have chosen their own. */
static void correct_rater(struct planning *planning, const struct application_rater *rater)
{
    const struct application_rater *was = &planning->before->raters[rater->request - 1];
    Endorse__V1__RatingCorrected message = ENDORSE__V1__RATING_CORRECTED__INIT;
    message.request = rater->request;
    message.role = (Endorse__V1__RaterRole)rater->role;
    if (strcmp(rater->language, was->language) != 0)
        message.language = rater->language;
    message.addressed_ms = addressed_at(planning, rater->id);
    message.not_before_ms = rater->ask_at;
    message.is_after_answer = application_rating_is_given(rater);
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_RATING_CORRECTED, planning->id, &message.base);
}

static void cancel_rater(struct planning *planning, const struct application_rater *rater,
                         enum application_cancel cause)
{
    static const char *const reasons[] = {[CANCEL_REPLACED] = "replaced",
                                          [CANCEL_WITHDRAWN] = "withdrawn",
                                          [CANCEL_CLOSED] = "closed"};
    Endorse__V1__RatingCancelled message = ENDORSE__V1__RATING_CANCELLED__INIT;
    message.request = rater->request;
    message.reason = reasons[cause];
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_RATING_CANCELLED, planning->id, &message.base);
}

/* ---- persons, renewal ---- */

static const char *linked_person(const struct application_state *state,
                                 const struct application_effect *effect)
{
    if (effect->link.role == ROLE_RATER)
        return state->raters[effect->link.index].id;
    if (effect->link.role == ROLE_REVIEWER)
        return state->reviewers[effect->link.index].id;
    if (effect->link.role == ROLE_PROVIDER)
        return state->providers[effect->link.index].id;
    return state->registration.person;
}

static void link_person(struct planning *planning, const struct application_effect *effect)
{
    Endorse__V1__ApplicationLinked message = ENDORSE__V1__APPLICATION_LINKED__INIT;
    message.application_id = planning->id;
    message.association = planning->after->registration.association;
    message.portal = planning->after->portal;
    message.role = (Endorse__V1__LinkRole)effect->link.role;
    message.ended = effect->link.ended;
    message.is_unproven =
        application_is_unproven(planning->after, linked_person(planning->after, effect));
    message.gets_letters = effect->link.role == ROLE_RATER &&
                           application_rating_is_open(&planning->after->raters[effect->link.index]);
    message.is_opposed =
        effect->link.role == ROLE_APPLICANT && application_is_opposed(planning->after);
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_APPLICATION_LINKED,
                 linked_person(planning->after, effect), &message.base);
}

enum { STANDING = 32 + WF_ID_MAX + 2 };

/* The applicant's ID or, after a join, that of the surviving record, which has the endorsements. */
static const char *holder_id(const struct application_state *state)
{
    return state->continues_as[0] ? state->continues_as : state->registration.person;
}

static void name_standing(const struct application_state *state, char standing[static STANDING])
{
    (void)snprintf(standing, STANDING, "%s~%s", state->registration.association, holder_id(state));
}

static void grant(struct planning *planning, const struct application_effect *effect)
{
    const struct application_registration *registration = &planning->after->registration;
    Endorse__V1__EndorsementGranted message = ENDORSE__V1__ENDORSEMENT_GRANTED__INIT;
    char submitted[WF_DATE_TEXT];
    char endorsed[WF_DATE_TEXT];
    char emerging_until[WF_DATE_TEXT] = "";
    char standing[STANDING];
    wf_date_format(planning->after->submitted_on, submitted);
    wf_date_format(effect->grant.endorsed_on, endorsed);
    if (planning->after->emerging)
        wf_date_format(planning->after->emerging_until, emerging_until);
    name_standing(planning->after, standing);
    message.emerging = planning->after->emerging;
    message.emerging_until_on = emerging_until;
    message.association = registration->association;
    message.person_id = holder_id(planning->after);
    message.category = (Endorse__V1__Category)registration->category;
    message.age_line = (Endorse__V1__AgeLine)registration->age_line;
    message.application_id = planning->id;
    message.submitted_on = submitted;
    message.endorsed_on = endorsed;
    message.edition = planning->after->edition;
    message.is_return = registration->returning;
    if (effect->grant.outcome != INTAKE_OUTCOME_NONE) {
        message.asked = planning->after->grant.asked;
        message.needs_statement = requirements_would_need_statement(planning->after);
    }
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_ENDORSEMENT_GRANTED, standing, &message.base);
}

static void send_standing_fact(struct planning *planning, const char *type, struct wf_bytes data)
{
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    char standing[STANDING];
    message.type = type;
    message.application_id = planning->id;
    message.data = (ProtobufCBinaryData){.data = (uint8_t *)data.data, .len = data.length};
    name_standing(planning->after, standing);
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_STANDING_FACT, standing, &message.base);
}

/* Marks or ends emerging status. */
static void tell_emerging(struct planning *planning, enum wf_message change)
{
    const struct application_registration *registration = &planning->after->registration;
    Endorse__V1__CategoryChanged category = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    struct wf_buffer packed = {0};
    category.association = registration->association;
    category.category = (Endorse__V1__Category)registration->category;
    category.age_line = (Endorse__V1__AgeLine)registration->age_line;
    wf_pack(&category.base, &packed);
    send_standing_fact(planning, wf_message_row(change)->type, wf_buffer_bytes(&packed));
    wf_buffer_fini(&packed);
}

/* Revokes a mistaken grant, with the same fact that portals use to withdraw an endorsement. */
static void ungrant(struct planning *planning, const struct application_effect *effect)
{
    const struct application_registration *registration = &planning->after->registration;
    Endorse__V1__EndorsementWithdrawn grant = ENDORSE__V1__ENDORSEMENT_WITHDRAWN__INIT;
    struct wf_buffer packed = {0};
    char on[WF_DATE_TEXT];
    wf_date_format(effect->ungrant.endorsed_on, on);
    grant.association = registration->association;
    grant.category = (Endorse__V1__Category)registration->category;
    grant.age_line = (Endorse__V1__AgeLine)registration->age_line;
    grant.from_on = on;
    grant.reason = planning->event->kind == APPLICATION_EVENT_TICK
                       ? APPLICATION_STAFF_REASON
                       : planning->event->is.correction.reason;
    wf_pack(&grant.base, &packed);
    send_standing_fact(planning, "org.endorse.person.endorsement.withdrawn.v1",
                       wf_buffer_bytes(&packed));
    wf_buffer_fini(&packed);
}

/* An erasure misses an application that is registered after it.  So when the applicant's record
 * reports an erasure, the application sends itself the message to delete its contents. */
static void follow_erasure(const struct planning *planning)
{
    Endorse__V1__Empty message = ENDORSE__V1__EMPTY__INIT;
    const struct application_event *event = planning->event;
    if (event->kind == APPLICATION_EVENT_PERSON_FACTS && event->is.facts.erased &&
        event->is.facts.role == ROLE_APPLICANT)
        wf_plan_send(planning->outcomes.plan, WF_MESSAGE_APPLICATION_ERASED, planning->id,
                     &message.base);
}

/* Sends the application a message that comes back with the applicant's current record. */
static void request_fresh_findings(const struct planning *planning,
                                   const struct application_state *before)
{
    Endorse__V1__Empty message = ENDORSE__V1__EMPTY__INIT;
    if (planning->after->pending.look == LOOK_ASKED && before->pending.look != LOOK_ASKED)
        wf_plan_send(planning->outcomes.plan, WF_MESSAGE_APPLICATION_HOLD_ENDED, planning->id,
                     &message.base);
}

/* Whoever can read an application must not score its applicant's exam.  So a new application,
 * reviewer, or advisor has the conflicts of the applicant's papers checked again. */
static int recheck_paper_conflicts(const struct planning *planning,
                                   const struct application_state *before, struct wf_error *error)
{
    const struct application_state *after = planning->after;
    Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
    bool has_new_reader = after->reviewer_count > before->reviewer_count ||
                          strcmp(after->advisor, before->advisor) != 0 ||
                          !before->registration.person[0];
    if (!has_new_reader || !after->registration.person[0] || after->removed_on ||
        !planning->intake->worker)
        return 0;
    g_autofree struct person_state *person = g_malloc0(sizeof *person);
    if (wf_current_read(planning->intake->worker, &person_machine, holder_id(after), person, error))
        return error->code == WF_BROKEN ? 0 : -1;
    message.person_id = holder_id(after);
    FOR_EACH (one, links, person) {
        if (one->role == LINKED_PAPER)
            wf_plan_send(planning->outcomes.plan, WF_MESSAGE_PERSON_TOUCHED_PAPER, one->application,
                         &message.base);
    }
    return 0;
}

/* Whether the reviewer is also a rater, provider, or advisor here.  Having the same name counts
 * too, until someone has confirmed that it is another person. */
static int has_part(const struct planning *planning, const json_t *team,
                    const struct application_reviewer *reviewer, bool *has, struct wf_error *error)
{
    struct application_twins twins = {0};
    enum own_kind part = OWN_OTHER;
    int result = reviewer->by_staff ? 0
                                    : application_find_twins(planning->intake, planning->after,
                                                             reviewer->id, &twins, error);
    for (size_t i = 0; result == 0 && reviewer->by_staff && i < json_array_size(team); i++) {
        const json_t *member = json_array_get(team, i);
        struct own own;
        if (strcmp(wf_text_in(member, "person"), reviewer->id) != 0)
            continue;
        if (own_open(&own, planning->intake, wf_text_in(member, "account"),
                     planning->after->registration.association, error))
            return -1;
        result = own_has_part(&own, planning->id, planning->after, &part, error);
        own_close(&own);
    }
    *has = twins.has_part || part == OWN_TIED ||
           (part == OWN_NAMESAKE && planning->event->kind != APPLICATION_EVENT_REVIEW);
    return result;
}

/* Finds reviewers who have a part in the application under another ID, which the core cannot see.
 * Each review triggers the check too, since an address can arrive at any time. */
static int check_reviewers(const struct planning *planning, const struct application_state *before,
                           struct wf_error *error)
{
    const struct application_state *after = planning->after;
    enum application_event_id kind = planning->event->kind;
    bool needs_check = !application_is_with_reviewers(before->state) ||
                       after->rater_count != before->rater_count ||
                       (kind == APPLICATION_EVENT_ENTRY && planning->event->is.entry.provider[0]) ||
                       kind == APPLICATION_EVENT_ADVISOR || kind == APPLICATION_EVENT_REVIEW;
    if (!planning->intake->worker || after->reviewer_count == 0 ||
        !application_is_with_reviewers(after->state) || !needs_check)
        return 0;
    json_auto_t *team =
        account_team(planning->intake, after->registration.association, STAFF_REVIEWER, error);
    for (int32_t i = 0; team && i < after->reviewer_count; i++) {
        Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
        bool has = false;
        if (!after->reviewers[i].withdrawn &&
            has_part(planning, team, &after->reviewers[i], &has, error))
            return -1;
        message.person_id = after->reviewers[i].id;
        if (has)
            wf_plan_send(planning->outcomes.plan, WF_MESSAGE_HELPER_DROPPED, planning->id,
                         &message.base);
    }
    return team ? 0 : -1;
}

/* ---- courier ---- */

/* Whether the advisor can open the draft in the workspace.  If the roles cannot be read, their letter has no link. */
static bool advisor_reads(const struct planning *planning)
{
    const struct application_state *state = planning->after;
    if (!planning->intake->worker || !application_is_draft(state->state))
        return false;
    json_auto_t *team = account_team(planning->intake, state->registration.association,
                                     STAFF_ADVISOR, &(struct wf_error){0});
    return wf_array_find(team, "person", state->advisor) != NULL;
}

/* Has the courier name the rater as the applicant typed it, from the sealed text in the log.  If the log cannot be
 * read, the letter names no one. */
static void name_rater(const struct planning *planning, int32_t index,
                       struct application_letter *letter)
{
    const struct application_rater *rater = &planning->after->raters[index];
    struct wf_worker *worker = planning->intake->worker;
    json_auto_t *log = json_array();
    wf_put_text(letter->arguments, "request", wf_number(rater->request));
    /* Only the rater's erasure cancels a request that the application has not given up itself. */
    if (!worker || (rater->state == RATING_IS_CANCELLED && !rater->replaced))
        return;
    if (application_log_read(wf_worker_store(worker), planning->id, log, &(struct wf_error){0}))
        letter->about = "";
    const json_t *typed = application_log_rater(log, planning->after, index);
    if (typed) {
        wf_put_text(letter->arguments, "sealed-about", wf_text_in(typed, "name"));
        letter->about = rater->id;
    }
}

static void mail(struct planning *planning, const struct application_effect *effect)
{
    enum { ARGUMENTS = 26 }; /* the courier's limit */
    struct application_letter letter =
        application_letter(&planning->intake->policy, planning->id, planning->after, effect,
                           wf_plan_now(planning->outcomes.plan));
    Endorse__V1__MailRequested message = ENDORSE__V1__MAIL_REQUESTED__INIT;
    Endorse__V1__MailArgument arguments[ARGUMENTS], *list[ARGUMENTS];
    const char *name;
    json_t *value;
    char id[33];
    if (letter.to == planning->after->advisor && advisor_reads(planning))
        wf_put_text(letter.arguments, "reads-draft", "yes");
    if (effect->mail.id == APPLICATION_MAIL_RATER)
        name_rater(planning, effect->mail.rater, &letter);
    if (effect->mail.id == APPLICATION_MAIL_EXAM_FEEDBACK)
        application_letter_add_rubric(&planning->intake->policy, planning->after, effect, &letter);
    if (effect->mail.id == APPLICATION_MAIL_WRITTEN_FEEDBACK && effect->mail.is_in_event)
        application_put_written_feedback(letter.arguments, &planning->event->is.written_feedback);
    json_object_foreach(letter.arguments, name, value)
    {
        WF_ASSERT(message.n_arguments < ARGUMENTS);
        Endorse__V1__MailArgument *argument = &arguments[message.n_arguments];
        endorse__v1__mail_argument__init(argument);
        argument->name = name;
        argument->value = json_string_value(value);
        list[message.n_arguments++] = argument;
    }
    message.arguments = list;
    message.template_name = letter.template_name;
    message.to_person_id = letter.to;
    message.about_person_id = letter.about;
    message.has_no_portal = !planning->after->portal[0];
    message.association = planning->after->registration.association;
    outcome_plan_effect_id(&planning->outcomes, id);
    wf_plan_send(planning->outcomes.plan, WF_MESSAGE_MAIL_REQUESTED, id, &message.base);
    json_decref(letter.arguments);
}

/* Sends one letter for each check among the returned fees that waited until this step.  The numbers are sealed, so the
 * core cannot tell which are one check.  Without a number, the date must tell. */
static int mail_returned_checks(struct planning *planning, struct wf_error *error)
{
    const struct application_state *before = planning->before;
    struct wf_buffer numbers[APPLICATION_FEES] = {0};
    bool is_untold[APPLICATION_FEES] = {0};
    int result = 0;
    for (int32_t i = 0; !result && i < before->fee_count; i++) {
        is_untold[i] = before->fees[i].notify_at != 0;
        if (is_untold[i])
            result = wf_personal_open(wf_worker_store(planning->intake->worker),
                                      planning->intake->person_key, before->fees[i].reference,
                                      &numbers[i], error);
    }
    for (int32_t i = 0; !result && i < before->fee_count; i++) {
        if (!is_untold[i])
            continue;
        const struct application_fee *fee = &before->fees[i];
        struct application_effect letter = {
            .kind = APPLICATION_MAIL,
            .mail = {.id = APPLICATION_MAIL_CHECK_RETURNED, .day = fee->paid_on}};
        memcpy(letter.mail.payment.currency, fee->currency, sizeof letter.mail.payment.currency);
        memcpy(letter.mail.payment.id, fee->payment, sizeof letter.mail.payment.id);
        for (int32_t part = i; part < before->fee_count; part++) {
            bool is_same = numbers[i].length || numbers[part].length
                               ? wf_is_same_check_number(wf_buffer_string(&numbers[i]),
                                                         wf_buffer_string(&numbers[part]))
                               : before->fees[part].paid_on == fee->paid_on;
            if (!is_untold[part] || !is_same)
                continue;
            letter.mail.payment.minor += before->fees[part].amount_minor;
            is_untold[part] = false;
        }
        mail(planning, &letter);
    }
    for (int32_t i = 0; i < before->fee_count; i++)
        wf_buffer_wipe(&numbers[i]);
    return result;
}

/* ---- the plan ---- */

static void carry_out(struct planning *planning, const struct application_effect *effect)
{
    const struct application_rater *raters = planning->after->raters;
    switch (effect->kind) {
    case APPLICATION_SEND_OUTCOME:
        send_outcome(planning, effect);
        break;
    case APPLICATION_ASK_RATER:
        ask_rater(planning, &raters[effect->rater]);
        break;
    case APPLICATION_CHANGE_WAIVER:
        change_waiver(planning, &raters[effect->rater]);
        break;
    case APPLICATION_CORRECT_RATER:
        correct_rater(planning, &raters[effect->rater]);
        break;
    case APPLICATION_CANCEL_RATER:
        cancel_rater(planning, &raters[effect->cancel.rater], effect->cancel.cause);
        break;
    case APPLICATION_RESEND:
        resend(planning, &raters[effect->rater]);
        break;
    case APPLICATION_REMIND_REVIEWER:
        application_note_review(planning->outcomes.plan, planning->after, effect->reviewer, true);
        break;
    case APPLICATION_LINK:
        link_person(planning, effect);
        break;
    case APPLICATION_GRANT:
        grant(planning, effect);
        break;
    case APPLICATION_ARCHIVE:
        tell_emerging(planning, WF_MESSAGE_CATEGORY_ARCHIVED);
        break;
    case APPLICATION_MARK:
        tell_emerging(planning, WF_MESSAGE_EMERGING_MARKED);
        break;
    case APPLICATION_UNGRANT:
        ungrant(planning, effect);
        break;
    case APPLICATION_MAIL:
        mail(planning, effect);
        break;
    case APPLICATION_PAPER:
        application_send_paper(planning->outcomes.plan, planning->after, planning->event);
        break;
    case APPLICATION_PAPER_APPEAL:
        application_appeal_paper(planning->outcomes.plan,
                                 application_exam_at(planning->after, effect->attempt).paper,
                                 effect->appeal_kind);
        break;
    case APPLICATION_PAPER_END:
        application_end_paper(planning->outcomes.plan,
                              application_exam_at(planning->before, effect->attempt).paper,
                              planning->after->state);
        break;
    case APPLICATION_EFFECT_NONE:
        break;
    }
}

static void refuse(struct planning *planning, const struct application_state *before,
                   enum application_reason_id reason)
{
    const struct application_event *event = planning->event;
    const char *type = wf_message_row((enum wf_message)event->meta.message)->type;
    struct application_effect refusal = {.outcome = {.reason = reason, .about = event->kind}};
    if (event->kind == APPLICATION_EVENT_ENTRY)
        refusal.outcome.entry_kind = event->is.entry.kind;
    if (event->kind == APPLICATION_EVENT_SUBMITTED)
        refusal.outcome.day = event->is.submission.on;
    memcpy(refusal.event, event->meta.message_id, sizeof refusal.event);
    outcome_plan_add(&planning->outcomes,
                     (struct outcome_report){
                         .outcome = INTAKE_OUTCOME_EVENT_REFUSED,
                         .portal = event->meta.actor,
                         .cause = event->meta.message_id,
                         .data = application_answer(&planning->intake->policy, before, &refusal,
                                                    type, wf_plan_now(planning->outcomes.plan))});
}

/* The index holds only what never changes, so only the registration pays for a write. */
static void list_application(struct wf_plan *plan, const char *id,
                             const struct application_state *before,
                             const struct application_state *after)
{
    if (application_is_registered(before) || !application_is_registered(after))
        return;
    char *whose = g_strdup_printf("%s person/%s", after->portal, after->registration.person);
    struct wf_index row = {.op = WF_INDEX_HASH_PUT,
                           .name = wf_bytes_of(APPLICATION_INDEX),
                           .member = wf_bytes_of(id),
                           .value = wf_bytes_of(whose)};
    wf_plan_index(plan, &row);
    g_free(whose);
}

/* Lays aside the document's ID of an official transcript, for mark_transcript() to read in the plan. */
void application_lay_aside(const ProtobufCMessage *transcript, struct wf_buffer *aside)
{
    const Endorse__V1__TranscriptReceived *received = (const void *)transcript;
    if (received->official)
        wf_buffer_text(aside, received->document_id);
}

/* Tells the application's shelf that the document whose ID was laid aside, if any, is official. */
static void mark_transcript(struct wf_plan *plan, const char *application, const char *entry)
{
    Endorse__V1__DocumentNamed official = ENDORSE__V1__DOCUMENT_NAMED__INIT;
    struct wf_bytes aside = wf_plan_aside(plan);
    char shelf[WF_DOCUMENT_HEX + 1];
    if (!aside.length)
        return;
    g_autofree char *id = g_strndup((const char *)aside.data, aside.length);
    official.document_id = id;
    official.entry_id = entry;
    wf_documents_shelf((struct wf_documents_of){application, "", ""}, shelf);
    wf_plan_send(plan, WF_MESSAGE_DOCUMENT_OFFICIAL, shelf, &official.base);
}

/* These rows are much of a plan's work, and decide nothing, so dry runs and replays leave them out. */
static void update_indexes(const struct planning *planning, const struct application_news *news)
{
    const struct application_state *before = planning->before, *after = planning->after;
    struct wf_plan *plan = planning->outcomes.plan;
    if (application_is_folded(after) && !application_is_folded(before))
        application_log_fold(plan, wf_worker_store(planning->intake->worker), planning->id);
    application_log_plan(news, planning->event);
    application_details_plan(planning->intake, plan, planning->event, before, after);
    report_note_result(planning->intake, plan, planning->event->kind, before, after);
    read_files_plan(plan, news->policy, planning->id, before, after, wf_plan_now(plan));
}

static int application_plan(void *service, const void *before, const void *event,
                            struct wf_verdict verdict, const void *after, const void *effects,
                            struct wf_plan *plan, struct wf_error *error)
{
    const struct application_event *step_event = event;
    const struct application_effects *list = effects;
    struct planning planning = {.outcomes = {.plan = plan, .meta = &step_event->meta},
                                .intake = service,
                                .event = step_event,
                                .before = before,
                                .after = after,
                                .id = step_event->meta.self.id};
    outcome_plan_accept(&planning.outcomes);
    if (verdict.step == WF_REFUSED) {
        refuse(&planning, before, (enum application_reason_id)verdict.reason);
        return 0;
    }
    if (list->overflow)
        return wf_fail(error, WF_BROKEN, "application %s has more effects than fit", planning.id);
    for (int32_t i = 0; i < list->count; i++) {
        const struct application_effect *effect = &list->list[i];
        if (effect->kind != APPLICATION_MAIL || effect->mail.id != APPLICATION_MAIL_CHECK_RETURNED)
            carry_out(&planning, effect);
        else if (mail_returned_checks(&planning, error))
            return -1;
    }
    application_mail_facts(&planning.intake->policy, planning.id, before, after, plan);
    close_ratings(&planning, before);
    follow_erasure(&planning);
    request_fresh_findings(&planning, before);
    const struct application_news news = {&planning.outcomes, &planning.intake->policy, before,
                                          after, list};
    if (step_event->kind == APPLICATION_EVENT_REMOVAL) {
        wf_plan_erase(plan);
        application_removal_plan(plan, planning.id, before, after);
    }
    if (step_event->kind == APPLICATION_EVENT_TRANSCRIPT)
        mark_transcript(plan, planning.id, step_event->is.transcript.entry);
    if (!planning.after->removed_on)
        application_send_news(&news);
    outcome_plan_answer_retried(&planning.outcomes);
    application_notify_of_staff(&news, step_event);
    if (!wf_plan_is_dry(plan))
        update_indexes(&planning, &news);
    if (planning.after->edition[0])
        wf_plan_edition(plan, planning.after->edition);
    application_record(plan, &planning.intake->policy, planning.after, list);
    list_application(plan, planning.id, before, planning.after);
    intake_watch_application(plan, before, planning.after);
    return check_reviewers(&planning, before, error)
               ? -1
               : recheck_paper_conflicts(&planning, before, error);
}

static const char *ruled_by(const void *state)
{
    return ((const struct application_state *)state)->registration.association;
}

static void name_waits(void *state, struct wf_waits *waits)
{
    struct application_state *application = state;
    const char *association = ruled_by(state);
    wf_waits_add(waits, &application->pending.until, association,
                 application->pending.kind == PENDING_RESUMPTION ? WF_UNDO_UNTIL_SEEN
                                                                 : WF_UNDO_PLAIN);
    wf_waits_add(waits, &application->free_from, association, WF_UNDO_UNTIL_SEEN);
    wf_waits_add(waits, &application->bar_letter_at, association, WF_UNDO_UNTIL_SEEN);
    wf_waits_add(waits, &application->no_transfer_at, association, WF_UNDO_UNTIL_SEEN);
    wf_waits_add(waits, &application->paper_ends_at, association, WF_UNDO_UNTIL_SEEN);
    wf_waits_add(waits, &application->nudge_at, association, WF_UNDO_PLAIN);
    wf_waits_add(waits, &application->advice_at, association, WF_UNDO_PLAIN);
    wf_waits_add(waits, &application->gathered.until, association, WF_UNDO_PLAIN);
    FOR_EACH (fee, fees, application)
        wf_waits_add(waits, &fee->notify_at, association, WF_UNDO_PLAIN);
}

const struct wf_machine application_machine = {
    .kind = "application",
    .is_ruled = true,
    .ruled_by = ruled_by,
    .state_size = sizeof(struct application_state),
    .event_size = sizeof(struct application_event),
    .effects_size = sizeof(struct application_effects),
    .effects_tail = sizeof(struct application_effects) - offsetof(struct application_effects, list),
    .layout = &application_layout,
    .step = application_step,
    .next_deadline = application_next_deadline,
    .waits = name_waits,
    .is_valid = application_is_valid,
    .reasons = application_reasons,
    .reason_count = APPLICATION_REASON_COUNT,
    .read = application_read,
    .write = application_write,
    .plan = application_plan,
    .locale = application_locale,
    .format_event = application_format_event,
    .format_waiting = application_format_waiting,
    .judged = application_judged,
    .charges = application_charges,
};
