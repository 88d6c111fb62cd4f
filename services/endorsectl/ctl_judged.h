/* ctl_judged.h - requirements and results in words, for show, decision explain and policy dry-run.  All strings
 * live until the program ends. */
#ifndef CTL_JUDGED_H
#define CTL_JUDGED_H

#include "ctl.h"

/* The name of a code in labels.def; for any other code, the code with spaces for hyphens. */
const char *ctl_name(const char *group, const char *code);
/* "Infant Family Specialist" for "FS" and "IMH"; "" if there is no such category. */
const char *ctl_category_name(const char *category, const char *age_line);
/* "training: 24.00 of 30.00 hours (FS.training_hours)  by T-1, T-2".  The form is part of `policy dry-run --json`. */
void ctl_judged_rule_words(const json_t *rule, char *text, size_t size);
/* Both print nothing for an empty array.  `with_rules` adds the keys of the policy file. */
void ctl_print_requirements(const struct ctl *ctl, const json_t *requirements, bool with_rules);
void ctl_print_doubts(const struct ctl *ctl, const json_t *doubts, bool of_standing,
                      bool with_rules);

#endif
