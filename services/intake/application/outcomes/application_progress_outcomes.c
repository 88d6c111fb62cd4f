/* Sends the outcomes that no rule asks for, because they follow from comparing an application's states before and
 * after a step (struct application_news).  They tell the portal that an event which had waited is applied, that a
 * waiting submission came to nothing, that a rater will not answer, or that a draft is complete. */
#include "application_plan.h"

#include "application_codec.h"
#include "application_judge.h"
#include "application_outcomes.h"
#include "requirements_words.h"
#include "wf_format_text.h"

#include <string.h>

#include "application_texts.def"

static void send_outcome(const struct application_news *news, enum intake_outcome outcome,
                         const char *cause, json_t *data)
{
    outcome_plan_add(news->outcomes, (struct outcome_report){.outcome = outcome,
                                                             .portal = news->after->portal,
                                                             .cause = cause,
                                                             .data = data});
}

/* ---- events that end later than their receipt ---- */

/* Whether the owning portal has been told how the event ended, or will be with the submission. */
static bool has_its_answer(const struct application_news *news, const char *event)
{
    for (int32_t i = 0; i < news->effects->count; i++) {
        const struct application_effect *effect = &news->effects->list[i];
        if (effect->kind != APPLICATION_SEND_OUTCOME)
            continue;
        bool is_answer = effect->outcome.id == INTAKE_OUTCOME_EVENT_REFUSED ||
                         effect->outcome.id == INTAKE_OUTCOME_EVENT_UNCHANGED ||
                         effect->outcome.id == INTAKE_OUTCOME_SUBMISSION_ACCEPTED;
        bool is_to_owner =
            !effect->outcome.portal[0] || strcmp(effect->outcome.portal, news->after->portal) == 0;
        if (is_answer && is_to_owner && strcmp(effect->event, event) == 0)
            return true;
    }
    for (int32_t i = 0; i < news->after->early_count; i++) {
        if (strcmp(news->after->early[i].event, event) == 0)
            return true;
    }
    return strcmp(news->after->form.event, event) == 0;
}

static void report_applied(const struct application_news *news, const char *event,
                           enum application_event_id kind, uint8_t entry)
{
    if (!has_its_answer(news, event))
        outcome_plan_applied(news->outcomes, news->after->portal, event,
                             application_event_type(kind, entry));
}

static void report_held_events(const struct application_news *news)
{
    FOR_EACH (held, held, news->before) {
        uint8_t entry = held->kind == APPLICATION_EVENT_ENTRY ? held->is.entry.kind : 0;
        if (strcmp(held->portal, news->after->portal) == 0)
            report_applied(news, held->event, held->kind, entry);
    }
    for (int32_t i = 0; i < news->before->early_count; i++)
        report_applied(news, news->before->early[i].event, news->before->early[i].kind, 0);
}

/* Marks this event as pending if it is a submission that waits for people's records.  Refuses a submission that was
 * waiting and is now gone without an answer, as when the application ended first. */
static void report_submission(const struct application_news *news)
{
    const struct application_form *old_form = &news->before->form, *new_form = &news->after->form;
    const struct wf_reason *reason =
        &application_reasons[application_state_is_final(news->after->state)
                                 ? APPLICATION_REASON_ENDED
                                 : APPLICATION_REASON_SUBMITTED];
    if (new_form->notify_by != 0 && strcmp(new_form->event, news->outcomes->meta->message_id) == 0)
        outcome_plan_pending(news->outcomes, NULL);
    if (old_form->notify_by == 0 || has_its_answer(news, old_form->event))
        return;
    const char *type = application_event_type(
        old_form->amends ? APPLICATION_EVENT_AMENDED : APPLICATION_EVENT_SUBMITTED, 0);
    send_outcome(news, INTAKE_OUTCOME_EVENT_REFUSED, old_form->event,
                 outcome_plan_refusal(old_form->event, type, reason->code, reason->text));
}

/* ---- a rater who will not answer ---- */

static void report_raters(const struct application_news *news)
{
    static const struct {
        int32_t state;
        enum intake_outcome outcome;
        const char *text;
    } troubles[] = {{RATING_IS_SILENT, INTAKE_OUTCOME_RATER_SILENT, TEXT_NEWS_SILENT},
                    {RATING_IS_DECLINED, INTAKE_OUTCOME_RATER_DECLINED, TEXT_NEWS_DECLINED},
                    {RATING_IS_BOUNCED, INTAKE_OUTCOME_RATER_UNREACHABLE, TEXT_NEWS_UNREACHABLE},
                    {RATING_IS_CANCELLED, INTAKE_OUTCOME_RATER_UNREACHABLE, TEXT_NEWS_RATER_GONE}};
    for (int32_t i = 0; i < news->before->rater_count; i++) {
        const struct application_rater *rater = &news->after->raters[i];
        for (size_t t = 0; t < sizeof troubles / sizeof troubles[0]; t++) {
            if (rater->replaced || rater->state != troubles[t].state ||
                rater->state == news->before->raters[i].state)
                continue;
            json_t *data = application_rater_json(rater);
            wf_put(data, "text",
                   json_string(rater->had_bounced ? TEXT_NEWS_UNREACHABLE : troubles[t].text));
            send_outcome(news, troubles[t].outcome, "", data);
        }
    }
}

/* ---- a file that is ready to be submitted ---- */

/* The first day to submit it, or WF_NO_DATE if it lacks more than the waiting time after its registration. */
static wf_date ready_from(const struct application_news *news,
                          const struct application_state *state, struct requirement_list *list)
{
    if (!application_judge(news->policy, state, wf_plan_now(news->outcomes->plan), list))
        return WF_NO_DATE;
    wf_date from = list->on;
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *result = &list->results[i];
        if (result->met)
            continue;
        if (result->id != REQUIREMENT_REGISTER_LEAD)
            return WF_NO_DATE;
        from += (wf_date)(result->needed - result->have);
    }
    return from;
}

static void report_completion(const struct application_news *news)
{
    struct requirement_list list, earlier;
    if (!application_is_draft(news->after->state))
        return;
    wf_date from = ready_from(news, news->after, &list);
    if (from == WF_NO_DATE || ready_from(news, news->before, &earlier) != WF_NO_DATE)
        return;
    json_t *data = json_object();
    wf_put(data, "edition", json_string(list.edition));
    wf_put(data, "judgedOn", json_date(list.on));
    wf_put(data, "submitFrom", json_date(from));
    requirements_put_outcome(data, news->after, &list, REQUIREMENTS_OUTCOME_BYTES);
    send_outcome(news, INTAKE_OUTCOME_FILE_COMPLETED, "", data);
}

void application_send_news(const struct application_news *news)
{
    report_held_events(news);
    report_submission(news);
    report_raters(news);
    report_completion(news);
}
