/* own_case.h - which records are a staff member's own. */
#ifndef OWN_CASE_H
#define OWN_CASE_H

#include "account.h"

struct application_state;
struct person_entry;
struct person_state;

/* How a person's record relates to the staff member who asks. */
enum own_kind {
    OWN_OTHER,    /* someone else's, so the member may work on it */
    OWN_NAMESAKE, /* has or had the member's name, and is not confirmed as another's */
    OWN_TIED,
    OWN_OUTSIDE /* the member is a stand-in, and the record is no coordinator's */
};

/* One staff member at one association or other scope, for the length of one request. */
struct own {
    struct intake *intake;
    const char *scope;
    GHashTable *members;
    const struct account_member *member;
    GHashTable *tied;    /* the member's own records, by their IDs after joins */
    GHashTable *served;  /* for a stand-in, the coordinators' records; otherwise NULL */
    GPtrArray *names;    /* the names of the account and, past or present, of `tied` */
    GHashTable *once;    /* IDs of the records that had one of these names */
    GHashTable *alike;   /* the entries with the member's name; NULL until own_find_namesakes */
    char *const *closed; /* borrowed: a cached own_closed_records(), or NULL */
};

/* Borrows `scope`.  After a failure it holds nothing. */
int own_open(struct own *own, struct intake *intake, const char *account, const char *scope,
             struct wf_error *error) WF_MUST_CHECK;
/* Opens `own` for another member or scope, reusing the accounts that `beside` has read. */
void own_open_beside(struct own *own, const struct own *beside, const struct account_member *member,
                     const char *scope);
/* The two halves of own_open(), for many requests in a row. */
int own_refresh(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
void own_open_as_read(struct own *own, struct intake *intake, const char *account,
                      const char *scope);
void own_close(struct own *own);
/* Call it before judging many people: one search then replaces a comparison for each. */
void own_find_namesakes(struct own *own);
enum own_kind own_person(const struct own *own, const char *person);
/* Whether own_person() is OWN_OUTSIDE.  It compares no names, so it is cheap. */
bool own_is_outside(const struct own *own, const char *person);
/* Like own_person(), but never OWN_OUTSIDE. */
enum own_kind own_relation(const struct own *own, const char *person);
/* True if the member has denied that the record is theirs, and no one else has confirmed that
 * yet. */
bool own_is_denied(const struct own *own, const char *person);
/* A new array of the IDs that are OWN_TIED or OWN_NAMESAKE. */
GPtrArray *own_closed_records(struct own *own);
/* The relation to the subject "person/N" or "application/N".  Any other subject is OWN_OTHER. */
int own_subject(const struct own *own, const char *subject, enum own_kind *kind,
                struct wf_error *error) WF_MUST_CHECK;
/* The person, or the applicant of an application at this scope; "" for anything else, and if it cannot be read. */
void own_subject_person(const struct own *own, const char *subject,
                        char person[static WF_ID_MAX + 1]);
/* Whether the subject's person is a rater, supervisor, or advisor on an open application of the
 * member's own or of a namesake.  For someone without a case here, such a record's renewal hours
 * count too. */
int own_is_helped_by(struct own *own, const char *subject, bool *is,
                     struct wf_error *error) WF_MUST_CHECK;
/* Whether an open application of the member's own, or of a namesake, could get this exam.  A sample is no secret. */
int own_could_need(struct own *own, const struct wf_material *exam, bool *could,
                   struct wf_error *error) WF_MUST_CHECK;
/* Sets `part` to OWN_TIED if, by a record or an address, the member is a rater, a provider, or a
 * present or former advisor.  OWN_NAMESAKE: one of these, or a work supervisor, has the member's
 * name. */
int own_has_part(const struct own *own, const char *application,
                 const struct application_state *state, enum own_kind *part,
                 struct wf_error *error) WF_MUST_CHECK;
int own_has_stored_part(const struct own *own, const char *application, enum own_kind *part,
                        struct wf_error *error) WF_MUST_CHECK;
/* Loads the person's record, following joins.  The state stays empty if there is none. */
int own_load_person(const struct own *own, const char *id, struct person_state *person,
                    struct wf_error *error) WF_MUST_CHECK;
/* Whether the member's role covers the ratings or the standing at `to`.  Intake checks this because
 * reference and renewal know nothing of roles. */
int own_works_on(const struct own *own, const struct wf_address *to, bool *does,
                 struct wf_error *error) WF_MUST_CHECK;
/* True if someone else here can handle the member's own case. */
bool own_has_colleague(const struct own *own);

/* A new array of the IDs that are tied to the member, by an answer or by one of their addresses. */
GPtrArray *own_ties(const struct intake *intake, const struct account_member *member);
/* True if a record of the member's has a death and is at an association where they have a role, so
 * that one association cannot stop the letters to another's staff.  Refresh the directory first. */
bool own_has_died(const struct intake *intake, const struct account_member *member);
/* True if the record is within the member's scope, or the member audits all associations. */
bool own_sees(const struct own *own, const struct person_entry *entry);
/* True if the name may be the member's. */
bool own_has_name(const struct own *own, const char *name);
/* True if the address is the account's, or a tied record has or had it. */
bool own_has_address(const struct own *own, const char *email);

#endif
