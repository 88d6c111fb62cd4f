/* person_belonging_core.h - which associations a person belongs to, and so what portals and staff
 * may read and change.  Pure.  See SPEC.md, "Whose person it is". */
#ifndef PERSON_BELONGING_CORE_H
#define PERSON_BELONGING_CORE_H

#include "person_core.h"

#define PERSON_SELF "self" /* the actor of hours that someone enters through their renewal link */

/* What a person is to one association, from least to most.  Stored: never change a number. */
enum person_tie {
    PERSON_MISTAKEN, /* it means someone else by this ID */
    PERSON_STRANGER, /* at most it has named them as a rater, reviewer, or supervisor */
    PERSON_UNPROVEN, /* it has a case on the record, but nothing shows that it means this person */
    PERSON_ENTERED,  /* its portal entered them, and they have no case there */
    PERSON_OWN
};

bool person_associations_have(const struct person_associations *list, const char *association);
void person_associations_add(struct person_associations *list, const char *association);

/* Whose act the event is, also where renewal or another record passes it on. */
const char *person_actor_of(const struct person_event *event);

/* Lists the associations where the person applied, is endorsed or a member, or was entered by staff or an import.
 * One that means someone else by the ID is left out. */
void person_associations(const struct person_state *state, struct person_associations *list);
bool person_belongs_to(const struct person_state *state, const char *association);
/* True if all that the association has is an account with payments, left from an undone transfer.  Its tie is then
 * PERSON_UNPROVEN: it sees the name, and can change only that account. */
bool person_has_only_account(const struct person_state *state, const char *association);
/* True for the associations of the keeper's portal or, without a keeper, for the first one on the record. */
bool person_is_home(const struct person_state *state, const char *association,
                    const struct person_associations *keeper_serves);
enum person_tie person_tie_to(const struct person_state *state, const char *association,
                              const struct person_associations *keeper_serves);
/* True if the association, or the portal through which it names the person, means someone else. */
bool person_is_mistaken_at(const struct person_state *state, const char *association);
/* Whether the association's staff see the name.  The email and home address need PERSON_ENTERED or more. */
bool person_shows_name(const struct person_state *state, const char *association,
                       const struct person_associations *keeper_serves);
/* True while the association may have named someone else's person by mistake, so that it sees the ID for the name.
 * `proven` are the associations of the portals that are known to mean this person. */
bool person_name_is_in_doubt(const struct person_state *state, const char *association,
                             const struct person_associations *keeper_serves,
                             const struct person_associations *proven);
/* True if the association has named them as a rater or a provider, and they have no endorsement, membership,
 * enrollment, or open application there. */
bool person_is_only_named(const struct person_state *state, const char *association);
/* The association whose coordinator has yet to say whether this rater or provider is endorsed, or
 * "". */
const char *person_unchecked_at(const struct person_state *state);
/* Whether the association had this record before it was joined into another. */
bool person_was_known_at(const struct person_state *ended, const char *association,
                         const struct person_associations *keeper_serves);
/* True if the record has no name, address, keeper, or association, as when it was only named. */
bool person_is_unclaimed(const struct person_state *state);

/* Returns the index of what is known of a portal, with `association` "", or of an association.  -1: nothing is. */
int32_t person_find_claim(const struct person_state *state, const char *portal,
                          const char *association);
/* The association that a claim is about, or else its portal. */
const char *person_claim_party(const struct person_claim *claim);
/* Whether a portal ("portal/<id>"), or an association, means this person by the ID. */
enum person_finding person_portal_finding(const struct person_state *state, const char *portal);
enum person_finding person_association_finding(const struct person_state *state,
                                               const char *association);
/* True if the portal has had an application or a transfer of theirs at the association. */
bool person_has_portal(const struct person_state *state, const char *portal,
                       const char *association);

/* Whether the sender of the event may change or erase what the association holds of the person. */
bool person_speaks_for(const struct person_state *state, const struct person_event *event,
                       const char *association);
/* Returns why the actor cannot open a case for the person at the association, or NONE.  `transfer_from` is the
 * association from which the case brings an endorsement, or "". */
enum person_reason_id person_may_enter(const struct person_state *state, const char *actor,
                                       const struct person_sender *sender, const char *association,
                                       const char *transfer_from);
/* Whether the association may withdraw the hours.  They count for all, but are managed by those who entered them. */
bool person_manages_hours(const struct person_state *state, const struct person_activity *activity,
                          const char *association, const struct person_associations *keeper_serves);
/* True if the actor, or the association for which they act, means someone else by this ID. */
bool person_is_mistaken(const struct person_state *state, const char *actor,
                        const char *association);

/* The stored name or address to compare the actor's with, or NULL if no comparison is needed. */
const struct person_sealed *person_compared_with(const struct person_state *state,
                                                 const char *actor, bool is_name);

/* True while the association's letters do not go to the address on record. */
bool person_is_held_at(const struct person_state *state, const char *association);
/* The portal whose name or address caused the association's letters to be held, or "". */
const char *person_held_by(const struct person_state *state, const char *association);
/* True if the portal names, by ID alone, someone whom neither it nor the association is known to have. */
bool person_is_undescribed(const struct person_state *state, const char *portal,
                           const char *association,
                           const struct person_associations *keeper_serves);

/* True if the record is someone else's, and nothing proves that the portal, or the association for which it acts,
 * means this person. */
bool person_needs_proof(const struct person_state *state, const char *portal,
                        const char *association);
/* True if the association has used the ID for a rater or a supervisor, and person_needs_proof(). */
bool person_is_unproven_at(const struct person_state *state, const char *association);

/* Why an operator should look at a record. */
enum person_doubt {
    PERSON_NO_DOUBT,
    PERSON_DOUBT_UNPROVEN, /* the association may mean someone else */
    PERSON_DOUBT_LEFT      /* it means someone else, but still has an open case here */
};
enum person_doubt person_doubt_at(const struct person_state *state, const char *association,
                                  const struct person_associations *keeper_serves);
/* Like person_associations(), but also with those that mean someone else. */
void person_associations_on_record(const struct person_state *state,
                                   struct person_associations *list);

#endif
