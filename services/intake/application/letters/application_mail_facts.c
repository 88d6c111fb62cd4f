/* A letter can wait at the courier while its application changes.  So each step notes the changes that would make
 * such a letter outdated, with their time: a closing, the loss or change of an advisor, news of a rater, and a
 * new category.  An empty value removes a note. */
#include "application_mail_facts.h"

#include "application_words.h"
#include "wf_mail_facts.h"

#include <inttypes.h>
#include <string.h>

static bool is_closed(const struct application_state *state)
{
    return state->state == APPLICATION_WITHDRAWN || state->state == APPLICATION_EXPIRED;
}

static void add_title(const struct intake_policy *policy, const struct application_state *state,
                      wf_time now, struct wf_buffer *out)
{
    const struct application_registration *registration = &state->registration;
    const struct wf_association *association =
        wf_policy_association(policy->book, registration->association);
    application_format_category(
        association ? wf_policy_edition(association, application_day(policy, state, now)) : NULL,
        registration->category, registration->age_line, out);
}

static void note_title(const struct intake_policy *policy, const char *id,
                       const struct application_state *state, const char *value,
                       struct wf_plan *plan)
{
    struct wf_buffer member = {0};
    wf_buffer_text(&member, WF_FACT_TITLE);
    add_title(policy, state, wf_plan_now(plan), &member);
    wf_plan_mail_fact(plan, id, wf_buffer_string(&member), value);
    wf_buffer_fini(&member);
}

/* Whether the applicant may have been sent a letter about this request that the step makes untrue.  An ordinary
 * rating has no such letter, and so stores no note. */
static bool outdates_letter(const struct application_rater *was, const struct application_rater *is)
{
    if (!application_rating_is_open(was))
        return was->state != RATING_IS_COMPLETED && was->state != is->state;
    if (application_rating_is_open(is))
        return was->is_notified && !is->is_notified;
    return was->is_notified || was->was_overdue;
}

void application_mail_facts(const struct intake_policy *policy, const char *id,
                            const struct application_state *before,
                            const struct application_state *after, struct wf_plan *plan)
{
    const struct application_registration *was = &before->registration, *is = &after->registration;
    char now[24];
    (void)snprintf(now, sizeof now, "%" PRId64, wf_plan_now(plan));
    if (is_closed(before) != is_closed(after))
        wf_plan_mail_fact(plan, id, WF_FACT_CLOSED, is_closed(after) ? now : "");
    if (before->advisor[0] && strcmp(before->advisor, after->advisor) != 0)
        wf_plan_mail_fact(plan, id, WF_FACT_ADVISOR, now);
    for (int32_t i = 0; i < before->rater_count && i < after->rater_count; i++) {
        char member[24];
        (void)snprintf(member, sizeof member, WF_FACT_RATER "%d", i + 1);
        if (outdates_letter(&before->raters[i], &after->raters[i]))
            wf_plan_mail_fact(plan, id, member, now);
    }
    if (!was->category || !is->category ||
        (was->category == is->category && was->age_line == is->age_line))
        return;
    struct wf_buffer value = {0};
    wf_buffer_format(&value, "%s ", now);
    add_title(policy, after, wf_plan_now(plan), &value);
    note_title(policy, id, before, wf_buffer_string(&value), plan);
    note_title(policy, id, after, "", plan);
    wf_buffer_fini(&value);
}
