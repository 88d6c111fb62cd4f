/* application_tier.h - what the application tier keeps outside its machines. */
#ifndef APPLICATION_TIER_H
#define APPLICATION_TIER_H

#include "application_core.h"
#include "intake.h"

struct application_tier {
    struct read_shelves *files;              /* owned; NULL until someone needs the briefs */
    struct application_retention *retention; /* owned; NULL until a policy limits what is kept */
    struct application_state looked_up;      /* room that each lookup reuses (wf_sparse.h) */
    struct wf_mirror *marking; /* owned, while application_marking_turn() looks through all */
    bool has_marked;  /* since the start, every application that owes a mark was given a step */
    wf_time marks_at; /* the monotonic time of the next try */
};

/* Whether this instance of intake keeps the application. */
bool application_is_ours(const struct intake *intake, const char *id);
/* application_marking.c.  Returns the monotonic time of its next turn. */
wf_time application_marking_turn(struct intake *intake, wf_time now);
void application_marking_close(struct intake *intake);
/* application_briefs.c: where all applications are listed. */
extern const struct wf_mirror_source read_files_source;

#endif
