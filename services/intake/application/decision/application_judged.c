/* An application's requirements and fees as they stand, for operators. */
#include "application_plan.h"

#include "application_judge.h"
#include "requirements_words.h"
#include "wf_json.h"
#include "wf_locale.h"

/* False: there is nothing to judge. */
static bool judge(const void *policy, const struct application_state *application, wf_time now,
                  struct requirement_list *list)
{
    bool decided = application->decided_on != WF_NO_DATE && application->submitted_on != WF_NO_DATE;
    wf_date on = application->form.event[0] ? application->form.on
                 : decided                  ? application->submitted_on
                                            : WF_NO_DATE; /* today */
    return application->state != APPLICATION_NONE && application->state != APPLICATION_HELD &&
           !application->removed_on && application_judge_on(policy, application, on, now, list);
}

void application_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    struct requirement_list list;
    if (!judge(policy, state, now, &list))
        return;
    json_auto_t *object = json_object();
    requirements_put_outcome(object, state, &list, REQUIREMENTS_ALL_BYTES);
    wf_json_dump(object, json);
}

void application_charges(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    struct requirement_list list;
    if (!judge(policy, state, now, &list))
        return;
    json_auto_t *charges = json_object();
    for (const struct requirement_result *one = list.results; one < list.results + list.count;
         one++) {
        const struct requirement_row *row = requirement_row(one->id);
        if (row->of == REQUIREMENT_OF_FEES)
            wf_put_text(charges, row->code,
                        wf_money(list.locale, list.currency, one->needed + one->covered));
    }
    wf_json_dump(charges, json);
}
