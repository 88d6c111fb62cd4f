/* own_case.h - whose record is a staff member's own, and the gate that keeps them off it.  SPEC.md, "Own cases". */
#ifndef OWN_CASE_H
#define OWN_CASE_H

#include "account.h"

struct person_entry;
struct person_state;

/* How a record stands to the staff member who asks. */
enum own_kind {
    OWN_OTHER,    /* someone else's: they work on it */
    OWN_NAMESAKE, /* it has their name, and they have not said whether it is theirs */
    OWN_TIED,
    OWN_OUTSIDE /* they are a stand-in, and it is no coordinator's */
};

/* One staff member at one place, for the length of one request. */
struct own {
    struct intake *intake;
    const char *place;
    GHashTable *members;
    const struct account_member *member;
    GHashTable *tied;   /* IDs of the records that continue; so are those of `served` */
    GHashTable *served; /* a stand-in's: those of the coordinators.  NULL for anyone else */
    GHashTable *alike;  /* the entries with the member's name; NULL until own_find_namesakes */
};

/* Borrows `place`.  After a failure it holds nothing. */
int own_open(struct own *own, struct intake *intake, const char *account, const char *place,
             struct wf_error *error) WF_MUST_CHECK;
void own_close(struct own *own);
/* Call it before judging many people: one search then replaces a comparison for each. */
void own_find_namesakes(struct own *own);
enum own_kind own_person(const struct own *own, const char *person);
/* Of "person/N" or "application/N"; anything else is OWN_OTHER. */
int own_subject(const struct own *own, const char *subject, enum own_kind *kind,
                struct wf_error *error) WF_MUST_CHECK;
/* Whether an open application of the member names the person as rater, supervisor, or advisor. */
int own_is_helped_by(const struct own *own, const char *person, bool *is,
                     struct wf_error *error) WF_MUST_CHECK;
/* Of the record that continues.  The state stays empty if there is none. */
int own_load_person(const struct own *own, const char *id, struct person_state *person,
                    struct wf_error *error) WF_MUST_CHECK;
/* Whether the member works on the ratings or the standing at this address, whose owners know nothing of roles. */
int own_works_on(const struct own *own, const struct wf_address *to, bool *does,
                 struct wf_error *error) WF_MUST_CHECK;
/* True if someone else here can handle the member's own case. */
bool own_has_colleague(const struct own *own);

/* The ID of the record in which this one continues after joins. */
const char *own_continued(const struct intake *intake, const char *person);
/* A new array of the IDs that are tied to the member, by an answer or by their address. */
GPtrArray *own_ties(const struct intake *intake, const struct account_member *member);
/* True if the record is at the member's place, or they audit all. */
bool own_sees(const struct own *own, const struct person_entry *entry);
/* True if the name may be the member's. */
bool own_has_name(const struct account_member *member, const char *name);

/* own_gate.c: wf_domain.admit. */
int own_admit(void *service, struct wf_staff_request *request, struct wf_error *error);
/* own_answers.c: the views of a question about an account. */
int own_answer(struct intake *intake, const ProtobufCMessage *payload, const char *account,
               struct wf_buffer *reply, struct wf_error *error);

#endif
