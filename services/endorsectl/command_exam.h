/* command_exam.h - what the parts of `endorsectl exam` share. */
#ifndef COMMAND_EXAM_H
#define COMMAND_EXAM_H

#include "ctl.h"

/* `exam stats` without a score file. */
int ctl_exam_stats_running(struct ctl *ctl, int argc, char **argv);
/* Fails unless the pool knows this reader. */
int ctl_exam_reader(struct ctl *ctl, const char *reader, struct wf_error *error) WF_MUST_CHECK;

/* Writes what `stats --json` prints as a page with plots. */
int ctl_exam_page(const json_t *value, const char *path, struct wf_error *error) WF_MUST_CHECK;

struct scores_file;
/* Prints the file's warnings on standard error and, if there are any, adds them to `answer` as "warnings". */
void ctl_exam_warn(struct scores_file *file, json_t *answer);

/* A coefficient; null where the data do not define it. */
void ctl_exam_set(json_t *object, const char *key, double value);

#endif
