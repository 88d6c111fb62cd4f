/* cells.h - plays a .cases file (case_table.h) that has a line for every event in every state:
 *
 *     in opened | submit | day 0 | applied locked: list, report */
#ifndef CELLS_H
#define CELLS_H

#include "wf_bytes.h"
#include "wf_step.h"

struct cell {
    int line, state, event, day;
};
/* Takes the step and writes what came of it, with cell_verdict and cell_effect. */
typedef void cell_play_f(const struct cell *cell, struct wf_buffer *then);

/* Prints every line that fails and every cell that has no line.  The lists of names end with NULL;
 * "signed-in" in the file matches "SIGNED_IN". */
bool cells_hold(const char *path, const char *const *states, const char *const *events,
                cell_play_f *play);
void cell_verdict(struct wf_buffer *then, struct wf_verdict verdict, const char *const *codes,
                  const char *state);
void cell_effect(struct wf_buffer *then, bool happened, const char *words);

#endif
