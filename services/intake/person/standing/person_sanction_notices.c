/* Works out who is told of another association's sanction.  A notice is never stored, so it ends with the sanction,
 * and with the endorsement that it concerns. */
#include "person_sanction_notices.h"

#include "person_belonging_core.h"
#include "person_sender.h"
#include "wf_json_array.h"
#include "wf_member.h"

#include <string.h>

/* Whether the association has an endorsement that a sanction of its own would make inactive. */
static bool endorses(const struct person_state *state, const char *association)
{
    return ANY(one, standings, state,
               strcmp(one->association, association) == 0 &&
                   (one->status == STANDING_ACTIVE || one->status == PERSON_ON_LEAVE ||
                    one->status == PERSON_EMERITUS));
}

/* Both associations need proof that they mean this person, or the notice might be about someone else. */
static json_t *notices_for(const struct person_state *state, const char *association,
                           const struct person_associations *keeper_serves)
{
    json_t *notices = json_array();
    for (int32_t i = 0; i < state->sanction_count; i++) {
        const struct person_sanction *one = &state->sanctions[i];
        if (one->state == SANCTION_IN_FORCE && strcmp(one->association, association) != 0 &&
            person_tie_to(state, one->association, keeper_serves) == PERSON_OWN &&
            person_tie_to(state, association, keeper_serves) == PERSON_OWN)
            wf_append(notices, json_pack("{s:s s:I}", "association", one->association, "toldAt",
                                         (json_int_t)one->as_of));
    }
    return notices;
}

json_t *person_sanction_notices(const struct intake *intake, const struct person_state *state)
{
    struct person_associations own, keeper_serves;
    if (state->sanction_count == 0 || state->state != PERSON_KNOWN)
        return NULL;
    json_t *all = json_object();
    person_served_by(intake, state->keeper, &keeper_serves);
    person_associations(state, &own);
    for (int32_t i = 0; i < own.count; i++) {
        json_auto_t *notices = notices_for(state, own.ids[i], &keeper_serves);
        if (json_array_size(notices) > 0 && endorses(state, own.ids[i]))
            wf_put(all, own.ids[i], json_incref(notices));
    }
    return all;
}

/* States start zeroed and are copied whole, so their padding is equal. */
bool person_sanction_notices_may_differ(const struct person_state *before,
                                        const struct person_state *after)
{
    return (before->sanction_count > 0 || after->sanction_count > 0) &&
           (memcmp(before->sanctions, after->sanctions, sizeof after->sanctions) != 0 || // NOLINT
            memcmp(before->standings, after->standings, sizeof after->standings) != 0);  // NOLINT
}
