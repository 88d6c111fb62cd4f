/* audit_survey.h - lists the damage in an audit folder, from the walks of its files. The program
 * and endorsectl share this code, so they report the same damage. See SPEC.md, "Damage". */
#ifndef AUDIT_SURVEY_H
#define AUDIT_SURVEY_H

#include "audit_walk.h"

/* The file `reached`.  Zeros if it is missing or damaged.  With a file but no records, the folder was filled from
 * another one, and nobody knows how far the lost one went. */
struct audit_mark audit_reached_read(int folder);
int audit_reached_write(int folder, const struct audit_mark *reached,
                        struct wf_error *error) WF_MUST_CHECK;
/* Opens a file for writing.  If root makes it, it goes to the folder's owner. */
int audit_folder_create(int folder, const char *name, int flags);
/* The IDs of the files, in order; NULL if the folder cannot be listed. */
GArray *audit_folder_list(int folder, struct wf_error *error);

/* After a folder is lost, the copy goes on at generation 101, 201, ... See SPEC.md, "Damage". */
enum { AUDIT_SEAM = 100 };
/* The highest generation that the checks of this state folder have seen; 0: none. */
uint64_t audit_generation_seen(const char *state_dir);

struct audit_survey {
    GPtrArray *files; /* of struct audit_file, in order */
    struct audit_mark reached;
    GArray *notes, *damage; /* of struct audit_mark; audit_survey_judge fills them */
};
void audit_survey_init(struct audit_survey *survey);
void audit_survey_fini(struct audit_survey *survey);
/* Walks all files, and judges them.  `each` may be NULL. */
int audit_survey_take(struct audit_survey *survey, int folder, const uint8_t *public_key,
                      audit_walked_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;
/* Takes ownership of `file`, which replaces any file with the same ID. */
void audit_survey_put(struct audit_survey *survey, struct audit_file *file);
struct audit_file *audit_survey_file(const struct audit_survey *survey, uint64_t id);
void audit_survey_judge(struct audit_survey *survey);
/* The ID of the newest file that exists or that `reached` names; 0 if there is none. */
uint64_t audit_survey_newest(const struct audit_survey *survey);
/* A point that the file is known to have reached, or NULL. */
const struct audit_point *audit_survey_end(const struct audit_survey *survey, uint64_t id);
/* Whether this file may continue an older generation whose end is not recorded anywhere. */
bool audit_survey_may_go_on(const struct audit_survey *survey, uint64_t id);
/* The first damage that is not given up, in the file `from` or a later one; or NULL. */
const struct audit_mark *audit_survey_open(const struct audit_survey *survey, uint64_t from);
const char *audit_damage_why(const struct audit_mark *damage);

#endif
