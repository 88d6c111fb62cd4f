/* wf_conf_folder.h - reads every file of a folder: forms, rule packs, policies, codes of ethics. */
#ifndef WF_CONF_FOLDER_H
#define WF_CONF_FOLDER_H

#include "wf_error.h"

enum { WF_CONF_PATH_MAX = 4096 };

/* Reads one file: its path for opening and for errors, its name within the folder.  -1 ends the
 * reading. */
typedef int wf_conf_each_f(void *context, const char *path, const char *name,
                           struct wf_error *error);

/* Calls `each` for every file that ends in `ending` (".conf") and is not hidden, sorted by name so that the
 * result does not depend on the disk.  An empty folder is fine.  WF_CONFIG if the folder cannot be read. */
int wf_conf_folder_read(const char *folder, const char *ending, wf_conf_each_f *each, void *context,
                        struct wf_error *error) WF_MUST_CHECK;

#endif
