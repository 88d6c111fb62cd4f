/* rule_pack_file.h - a rule pack of deploy/exam/rules, read with libconfuse and checked.
 * See services/exam/SPEC.md, "Rule packs". */
#ifndef RULE_PACK_FILE_H
#define RULE_PACK_FILE_H

#include "adjudicate_core.h"
#include "wf_error.h"

#include <stddef.h>

/* WF_CONFIG names the file and line: a key that is unknown, missing, out of range or without effect. */
int rules_file_read(const char *path, struct adjudicate_pack *pack,
                    struct wf_error *error) WF_MUST_CHECK;

enum { RULE_PACKS_MAX = 64 };
struct rule_packs {
    struct adjudicate_pack all[RULE_PACKS_MAX];
    size_t count;
};
/* Reads the folders of the setting `rules_dir`.  Free the result with g_free().  NULL after an error. */
struct rule_packs *rule_packs_read(const char *folders, struct wf_error *error);
/* NULL if there is none, or if `packs` is NULL. */
const struct adjudicate_pack *rule_pack_named(const struct rule_packs *packs, const char *name);

#endif
