/* command_exam.h - what the parts of `endorsectl exam` share. */
#ifndef COMMAND_EXAM_H
#define COMMAND_EXAM_H

#include "ctl.h"

/* `exam stats` without a score file. */
int ctl_exam_stats_running(struct ctl *ctl, struct wf_error *error);
/* Fails unless the pool knows this reader. */
int ctl_exam_reader(struct ctl *ctl, const char *reader, struct wf_error *error) WF_MUST_CHECK;

/* A new array of the readers and redactors at the exam desk: the rows of one person or, with "", of
 * all redactors and of readers with an unconfirmed address. NULL on error. */
json_t *ctl_desk_people(struct ctl *ctl, const char *person, struct wf_error *error);
/* Says on standard error what the person's erasure means for the exam desk, if anything. */
int ctl_desk_warn_of_erasure(struct ctl *ctl, const char *person,
                             struct wf_error *error) WF_MUST_CHECK;
/* Adds their work at the desk, if any, to a person's copy (wf_own_data.h). */
int ctl_desk_add_to_copy(struct ctl *ctl, const char *person, json_t *data,
                         struct wf_error *error) WF_MUST_CHECK;

/* Writes what `stats --json` prints as a page with plots. */
int ctl_exam_page(const json_t *value, const char *path, struct wf_error *error) WF_MUST_CHECK;

struct scores_file;
/* Prints the file's warnings on standard error and, if there are any, adds them to `answer` as "warnings". */
void ctl_exam_warn(struct scores_file *file, json_t *answer);

/* A coefficient; null where the data do not define it. */
void ctl_exam_set(json_t *object, const char *key, double value);

#endif
