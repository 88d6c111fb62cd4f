/* intake_paper_queue.h - the papers that wait for a check, and who there is to check them.
 * See SPEC.md, "Redaction". */
#ifndef INTAKE_PAPER_QUEUE_H
#define INTAKE_PAPER_QUEUE_H

#include "intake.h"
#include "intake_paper_core.h"

#include <glib.h>

/* Sorted sets, scored by when each member was added.  Never change their stored names. */
#define INTAKE_PAPER_INDEX_WAITING "redaction"   /* handles */
#define INTAKE_PAPER_INDEX_HELD "paper-held"     /* "<association>/<handle>" */
#define INTAKE_PAPER_INDEX_EXAMINING "examining" /* the associations that have had a paper */
#define INTAKE_PAPER_CHECK_TIMEOUT (3 * WF_DAY)

struct intake_paper_queued {
    char handle[WF_ID_MAX + 1];
    char alias[WF_ID_MAX + 1]; /* for registrars, who know the writer and so never get the handle */
    char application[WF_ID_MAX + 1];
    char person[WF_ID_MAX + 1];
    char association[32];
    char form[EXAM_FORM + 1];
    wf_time since;
    bool is_questioned, is_canary;
};

/* Returns a new array of all instances' waiting papers except the canary's, oldest first.  Its rows
 * are valid until the next call.  NULL on failure. */
GPtrArray *intake_paper_queue_read(struct intake *intake, struct wf_error *error);
void intake_paper_queue_close(struct intake *intake);

/* Whether one of these accounts (account_members) is a registrar for the association. */
bool intake_paper_has_registrar(GHashTable *members, const char *association);
/* Which rule decides now whether a person checks this paper.  Never WF_CHECK_STAFFED. */
int intake_paper_check_now(struct intake *intake, const struct intake_paper_state *paper,
                           enum wf_redaction_check *check, struct wf_error *error) WF_MUST_CHECK;
/* Brings the conditions desk-no-redactor and only-doubts-checked up to date. */
int intake_paper_queue_look(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;

#endif
