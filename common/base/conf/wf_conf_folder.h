/* wf_conf_folder.h - reads every file of a folder: forms, rule packs, policies, codes of ethics.
 *
 * `folders` is one folder, or several with colons between them, such as an association's own and the shipped
 * one.  Of files with the same name, the first counts. */
#ifndef WF_CONF_FOLDER_H
#define WF_CONF_FOLDER_H

#include "wf_error.h"

/* Reads one file: its path for opening and for errors, its name within the folder.  -1 ends the
 * reading. */
typedef int wf_conf_each_f(void *context, const char *path, const char *name,
                           struct wf_error *error);

/* Calls `each` for every file that ends in `ending` (".conf") and is not hidden, sorted by name so that the
 * result does not depend on the disk.  An empty folder is fine.  WF_CONFIG if a folder cannot be read. */
int wf_conf_folder_read(const char *folders, const char *ending, wf_conf_each_f *each,
                        void *context, struct wf_error *error) WF_MUST_CHECK;

/* Splits a list of folders at its colons, unless the whole text names a folder that has a colon.  Free it with
 * g_strfreev. */
char **wf_conf_folder_split(const char *folders);
/* The path of the file `name`; if no folder has it, its place in the first.  Free it with g_free. */
char *wf_conf_folder_find(const char *folders, const char *name);

#endif
