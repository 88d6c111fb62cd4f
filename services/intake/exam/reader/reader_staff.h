/* reader_staff.h - keeps staff from reading the papers that their role rules out. */
#ifndef READER_STAFF_H
#define READER_STAFF_H

#include "conflict_tokens.h"

/* What keeps a reader from papers. */
struct reader_bars {
    struct conflict_set conflicts; /* of their staff roles and their record */
    struct conflict_set avoids;    /* people they know; these end no seat. */
    bool is_double, is_registrar;
    bool is_for_committee; /* then a registrar's role counts as a conflict too */
};
int reader_find_bars(struct intake *intake, const char *reader, struct reader_bars *bars,
                     struct wf_error *error) WF_MUST_CHECK;

/* Adds the conflicts that a person or an account has as a reader.  `team` is from account_members(). */
int reader_tokens_among(struct intake *intake, GHashTable *team, const char *person,
                        struct conflict_set *set, struct wf_error *error) WF_MUST_CHECK;

/* Whether someone with this address is or was a registrar.  `team` is from account_members(). */
bool reader_address_is_registrars(GHashTable *team, const char *email);
/* Fails if the account, the address, or the person is or was a reader's. */
int reader_admit_registrar(struct intake *intake, const char *account, const char *email,
                           const char *person, struct wf_error *error) WF_MUST_CHECK;

/* Tells an account that its person has changed, or was erased.  Nothing retries this. */
void reader_touch(const struct intake *intake, const char *reader, char *person, bool erased);

/* A job: recomputes the tokens of this reader (NULL: every reader) and of any doubles, if they are
 * out of date.  Failures are logged. */
void reader_recheck(struct intake *intake, const char *reader);

#endif
