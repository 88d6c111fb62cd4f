/* Answers the gateway whether a case is a portal's own. */
#include "portal_admit.h"

#include "application_core.h"
#include "person_belonging_core.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

#include "portal_admit_texts.def"

/* ---- for whom a portal may read ratings ---- */

static bool reviews(const struct application_state *application, const char *person)
{
    enum { IS_ENROLLED = 2 };
    FOR_EACH (reviewer, reviewers, application) {
        if (strcmp(reviewer->id, person) == 0)
            return !reviewer->withdrawn && reviewer->enrolled == IS_ENROLLED;
    }
    return false;
}

/* Every refusal reads the same, so a portal cannot probe for other portals' applications. */
int portal_reviewer_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                           const char *id, const void *state, struct wf_buffer *reply,
                           struct wf_error *error)
{
    const Endorse__V1__ReviewerAsked *asked = (const Endorse__V1__ReviewerAsked *)payload;
    const struct application_state *application = state;
    (void)service, (void)worker, (void)id, (void)reply;
    if (application && portal_is_actor(asked->portal, application->portal) &&
        !application_state_is_final(application->state) && reviews(application, asked->reviewer_id))
        return 0;
    return wf_fail(error, WF_DENIED, "%s", TEXT_NOT_ASSIGNED);
}

/* ---- whose emails a portal may read in a sandbox ---- */

int portal_owns_application(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__OwnerAsked *asked = (const Endorse__V1__OwnerAsked *)payload;
    const struct application_state *application = state;
    (void)service, (void)worker, (void)id, (void)reply;
    bool owns = application && portal_is_actor(asked->portal, application->portal);
    return owns ? 0 : wf_fail(error, WF_DENIED, "not this portal's application");
}

/* The portals of the person's applications at the association, or their keeper if there are none. */
static bool hears_of(const struct person_state *person, const Endorse__V1__OwnerAsked *asked)
{
    bool has_any = false;
    FOR_EACH (known, portals, person) {
        if (strcmp(known->association, asked->association) != 0)
            continue;
        if (portal_is_actor(asked->portal, known->portal))
            return !person_is_mistaken(person, known->portal, known->association);
        has_any = has_any || person_is_portal(known->portal);
    }
    return !has_any && portal_is_actor(asked->portal, person->keeper);
}

int portal_owns_standing(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    (void)service, (void)worker, (void)id, (void)reply;
    bool owns = state && hears_of(state, (const Endorse__V1__OwnerAsked *)payload);
    return owns ? 0 : wf_fail(error, WF_DENIED, "not this portal's standing");
}
