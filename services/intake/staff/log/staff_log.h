/* staff_log.h - the Record: who did what, and why.  One log for each association, and one of all, deeds/ops.
 *
 * An entry is a tag and a packed Deed.  The tag binds it to its log and its number, so an entry that was changed,
 * moved, or taken out shows.  Redis keeps the newest STAFF_LOG_KEPT; the audit copy has all. */
#ifndef STAFF_LOG_H
#define STAFF_LOG_H

#include "account.h"

#include "endorse/v1/staff.pb-c.h"

enum { STAFF_LOG_KEPT = 200000, STAFF_LOG_TAG = 32 };
#define STAFF_LOG "deeds:"

struct staff_log_state {
    int64_t count;
};

extern const struct wf_machine staff_log_machine;
intake_seal_f staff_log_seal;
intake_decode_f staff_log_decode;
void staff_log_tag(const struct intake *intake, const char *scope, int64_t number,
                   struct wf_bytes line, uint8_t tag[static STAFF_LOG_TAG]);
intake_answer_f staff_log_answer;
/* Takes out of the rows of an answer what is about the asker's own case, and the accounts that were erased since.
 * An association's own staff get "aboutName" for the rest. */
int staff_log_screen(struct intake *intake, const Endorse__V1__StaffQuestion *question,
                     bool is_search, json_t *rows, struct wf_error *error) WF_MUST_CHECK;

/* ---- staff_log_reason.c ---- */
static inline bool staff_log_has_reason(const Endorse__V1__Deed *line)
{
    return line->reason[0] || line->sealed_reason.len;
}
/* Replaces the entry's reason by a sealed one, which lives in `sealed`. */
int staff_log_seal_reason(const struct intake *intake, Endorse__V1__Deed *line,
                          struct wf_buffer *sealed, struct wf_error *error) WF_MUST_CHECK;
/* Tells later erasures whom a sealed reason for several records is about. */
void staff_log_list_group(const Endorse__V1__Deed *line, struct wf_plan *plan);
int staff_log_open_reason(const struct intake *intake, const Endorse__V1__Deed *line,
                          struct wf_buffer *reason, struct wf_error *error) WF_MUST_CHECK;

#endif
