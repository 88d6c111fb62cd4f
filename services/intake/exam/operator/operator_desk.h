/* operator_desk.h - redactors at the exam desk: their accounts, passes, and emails. */
#ifndef OPERATOR_DESK_H
#define OPERATOR_DESK_H

#include "intake.h"
#include "operator_core.h"

/* The name under which the desk and the machine `reader` know an operator. */
void operator_account(const struct intake *intake, const char *operator_id,
                      char account[static WF_ID_MAX + 1]);
/* What a redactor's sign-in link carries in place of the account; `until` is the link's last day. */
void operator_pass(const struct intake *intake, const char *account, uint32_t confirmations,
                   wf_date until, char pass[static WF_ID_MAX + 1]);

/* Whether a redactor can check papers, or why not. */
enum operator_access {
    OPERATOR_CHECKS,
    OPERATOR_UNCONFIRMED,
    OPERATOR_ERASED,
    OPERATOR_READS,
    OPERATOR_NO_REDACTOR
};
struct operator_redactor {
    struct operator_state state;
    struct intake_paper_signer signer;
    enum operator_access access;
    char record[WF_ID_MAX + 1]; /* their person's ID after any joins; "": they have only a key */
};
int operator_load_redactor(const struct intake *intake, const char *id,
                           struct operator_redactor *redactor,
                           struct wf_error *error) WF_MUST_CHECK;

struct operator_redactors {
    bool has[OPERATOR_NO_REDACTOR + 1]; /* whether some operator has that access */
    bool has_any; /* whether any is a redactor; this reveals no change to a person's record */
};
int operator_find_redactors(const struct intake *intake, struct operator_redactors *found,
                            struct wf_error *error) WF_MUST_CHECK;

/* Finds whose pass this is.  WF_DENIED: it is forged or too old, or its operator may not redact. */
int operator_check_pass(const struct intake *intake, const char *pass,
                        struct intake_paper_signer *signer, struct wf_error *error) WF_MUST_CHECK;
/* wf_handler.seal of CheckDone: names the operator of the pass, or the registrar's account. */
intake_seal_f operator_seal_check;
/* Emails every redactor that a paper waits.  This is not retried; if it fails, the condition
 * paper-unchecked still reports the paper later. */
int operator_call_redactors(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;

#endif
