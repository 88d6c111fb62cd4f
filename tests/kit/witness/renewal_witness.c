/* The witness of endorse-renewal. */
#include "standing_summary.h"
#include "witness.h"

#include "wf_show.h"

static void *service(const void *policy)
{
    static struct standing_service renewal;
    renewal.policy = *(const struct standing_policy *)policy;
    return &renewal;
}

static void views(const void *policy, const void *state, wf_time now)
{
    struct standing_case at = standing_case_at(policy, state, now);
    if (!at.association)
        return;
    witness_view("coordinator", standing_shown(&at, TO_COORDINATOR, now));
    witness_view("list", standing_shown(&at, TO_COORDINATOR_LIST, now));
    witness_view("portal", standing_shown(&at, TO_PORTAL, now));
    witness_view("copy", standing_shown(&at, TO_APPLICANT, now));
    witness_view("page", standing_shown(&at, TO_RENEWING, now));
    struct standing_summary summary = standing_summarize(&at);
    json_t *ends = json_object(), *ended = json_object();
    for (int i = 0; i < STANDING_DEADLINE_COUNT; i++) {
        wf_put_when(ends, standing_deadline_names[i], summary.ends[i]);
        wf_put_when(ended, standing_deadline_names[i], summary.ended[i]);
    }
    witness_result("deadlines",
                   json_pack("{s:s s:o s:o}", "stage", standing_stage_names[summary.stage], "ends",
                             ends, "ended", ended));
}

WITNESS(standing, service, views);

enum wf_service witness_open(void)
{
    return WF_RENEWAL;
}
