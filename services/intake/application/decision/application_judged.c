/* An application's requirements as they stand, for operators. */
#include "application_plan.h"

#include "application_judge.h"
#include "requirements_words.h"
#include "wf_json.h"

void application_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    const struct application_state *application = state;
    struct requirement_list list;
    bool decided = application->decided_on != WF_NO_DATE && application->submitted_on != WF_NO_DATE;
    wf_date on = application->form.event[0] ? application->form.on
                 : decided                  ? application->submitted_on
                                            : WF_NO_DATE; /* today */
    if (application->state == APPLICATION_NONE || application->state == APPLICATION_HELD ||
        application->removed_on || !application_judge_on(policy, application, on, now, &list))
        return;
    json_auto_t *object = json_object();
    requirements_put_outcome(object, application, &list, REQUIREMENTS_ALL_BYTES);
    wf_json_dump(object, json);
}
