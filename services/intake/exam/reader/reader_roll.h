/* reader_roll.h - everyone who works at the desk, in memory and by name. */
#ifndef READER_ROLL_H
#define READER_ROLL_H

#include "account.h"
#include "person_core.h"
#include "reader_core.h"

struct reader_entry {
    char id[WF_ID_MAX + 1]; /* the random name */
    struct wf_person_card
        card; /* can be out of date for a redactor, whose record does not know the account */
    char *sort_key;
    char enroller[WF_ID_MAX + 1];
    struct person_associations belongs_to;
    struct reader_state state;
};

/* All entries as they are committed, in no order.  NULL on failure. */
const GPtrArray *reader_roll(struct intake *intake, struct wf_error *error);
/* The entry with this random name; NULL and WF_NOT_FOUND if there is none. */
const struct reader_entry *reader_roll_find(struct intake *intake, const char *id,
                                            struct wf_error *error);
void reader_roll_touch(struct wf_plan *plan, const char *id);
/* Tells the roll that a reader exists.  By itself, it finds only those that are stamped or indexed. */
void reader_roll_meet(struct intake *intake, const char *id);
void reader_roll_close(struct intake *intake);

bool reader_has_address(const struct reader_entry *entry, const char *email);
/* Whether the reader already works at the desk under another random name, by the cached roll. */
bool reader_is_double(const struct intake *intake, const struct reader_entry *reader);
bool reader_is_account_of(const struct account_member *member, const struct wf_person_card *person);
/* The random names under which a staff account reads, for g_strfreev().  NULL on failure. */
char **reader_names_of_account(struct intake *intake, const struct account_member *member,
                               struct wf_error *error);

#endif
