/* wf_rehearsal.h - whether the installation is a restored copy for practice, which must not speak for the real one.
 * The mark is a file and no setting, so that neither the backup's settings nor the environment can undo it.  See
 * services/admin/README.md, "A rehearsal". */
#ifndef WF_REHEARSAL_H
#define WF_REHEARSAL_H

#include <glib.h>

static inline bool wf_is_rehearsal(const char *state_dir)
{
    g_autofree char *mark = g_build_filename(state_dir, "is-rehearsal", NULL);
    return g_file_test(mark, G_FILE_TEST_EXISTS);
}

#endif
