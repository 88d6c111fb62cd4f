/* read_people_pages.h - the views that answer PEOPLE_READ, and what they share. */
#ifndef READ_PEOPLE_PAGES_H
#define READ_PEOPLE_PAGES_H

#include "person_directory.h"
#include "read_view.h"
#include "wf_views.h"

#include <string.h>

struct viewing {
    struct intake *intake;
    const char *association;
    bool is_staff; /* or the gateway, which checks a person's link against their address */
    struct person_state *state; /* room to read one record */
    const char *account;
    const Endorse__V1__StaffQuestion *question;
    struct wf_error *unread; /* set if the store did not answer, which voids the view */
};

/* NULL: the association has no page for this ID. */
const struct person_entry *viewing_entry(const struct viewing *viewing, const char *id);
/* These return a new array of entries. */
GPtrArray *viewing_entries(const struct viewing *viewing);
GPtrArray *viewing_find(const struct viewing *viewing, const char *association, const char *typed,
                        enum wf_name_match wanted);
GPtrArray *viewing_find_unsorted(const struct viewing *viewing, const char *association,
                                 const char *typed, enum wf_name_match wanted);
GPtrArray *viewing_quoted(const struct viewing *viewing, const char *typed, struct wf_error *error);
GPtrArray *viewing_ever_at(const struct viewing *viewing, const char *email);
/* Reads a record into the viewing's state. */
int viewing_load(const struct viewing *viewing, const char *id, struct wf_error *error);
bool viewing_is_open(const struct viewing *viewing, const struct person_entry *entry);
/* Whether they are only someone's rater or supervisor here.  Call read_files_refresh() first. */
bool viewing_is_only_named(const struct viewing *viewing, const struct person_entry *entry);
const char *viewing_email(const struct viewing *viewing, const struct person_entry *entry);
const char *viewing_meant(const struct viewing *viewing, const struct person_entry *entry);
json_t *viewing_show(const struct viewing *viewing, const struct person_entry *entry,
                     enum wf_audience audience, struct wf_error *error);
/* read_people_others.c */
GPtrArray *viewing_other_records(const struct viewing *viewing, const char *id);

typedef json_t *viewing_f(void *viewing, const json_t *asked, struct wf_error *error);
viewing_f viewing_ids, viewing_rows, viewing_doubles, viewing_ended, viewing_joins,
    viewing_erasures;                                     /* read_people_lists.c */
viewing_f viewing_provider, viewing_named, viewing_match; /* read_people_matches.c */
viewing_f viewing_supervisors;                            /* read_people_supervisors.c */
viewing_f viewing_workbook, viewing_logged;               /* read_people_workbook.c */

#endif
