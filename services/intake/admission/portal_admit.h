/* portal_admit.h - what an operator has reserved for a portal or withdrawn from it: its ID prefix,
 * and the right to enroll exam readers.  Acts are checked where they are decided, so both doors,
 * the workspace, and imports share one rule. */
#ifndef PORTAL_ADMIT_H
#define PORTAL_ADMIT_H

#include "portal_cards.h"

/* wf_domain.screen: refuses an act before it is stored, and sets `reason`. */
int portal_admit(void *service, const struct wf_event_meta *meta, const ProtobufCMessage *payload,
                 const char **reason, struct wf_error *error);
/* True if the portal may mean its own person by an ID that another portal uses too, since no prefix tells them apart. */
bool portal_id_may_clash(const struct portal_cards *cards, const char *actor, const char *id);
/* The events of a testing vendor. */
bool portal_vendor_sends(enum wf_message message);
/* For a PortalPut or a PortalSet: WF_DENIED if its prefix overlaps another, or if others use such IDs. */
int portal_prefix_admit(struct intake *intake, const struct wf_event_meta *meta,
                        const ProtobufCMessage *payload, const char **reason,
                        struct wf_error *error) WF_MUST_CHECK;

/* ---- portal_owns.c ---- */

/* Answers ReviewerAsked: whether the portal may read this application's ratings for the reviewer. */
intake_answer_f portal_reviewer_answer;

/* Answer OwnerAsked: WF_DENIED unless the portal gets the outcomes of this application, or of this person's
 * standing at the association. */
intake_answer_f portal_owns_application, portal_owns_standing;

#endif
