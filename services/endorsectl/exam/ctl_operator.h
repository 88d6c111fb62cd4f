/* ctl_operator.h - acts under an operator's signature. See services/exam/SPEC.md, "Operators". */
#ifndef CTL_OPERATOR_H
#define CTL_OPERATOR_H

#include "ctl.h"

/* Who signs: --as OPERATOR, and --key FILE (default: secrets/operator-<OPERATOR>.key of the state folder, one
 * line "secret" and 128 hexadecimal digits). */
struct ctl_operator {
    const char *id, *key_file;
};
int ctl_operator_option(struct ctl *ctl, struct ctl_operator *who,
                        struct wf_error *error) WF_MUST_CHECK;
/* Runs a signed command on the paper that its word names.  `act` returns an exit code, or -1 with an error. */
typedef int ctl_paper_f(struct ctl *ctl, const struct ctl_operator *who, const char *handle,
                        struct wf_error *error);
int ctl_on_paper(struct ctl *ctl, ctl_paper_f *act, struct wf_error *error);
/* Signs the act, whose member "seal" must be there and NULL, and sends it to `to`, an aggregate's address.
 * -1: not signed, not sent, or refused. */
int ctl_operator_act(struct ctl *ctl, const struct ctl_operator *who, enum wf_message message,
                     const char *to, ProtobufCMessage *act, struct wf_error *error) WF_MUST_CHECK;
/* The same for a question that is answered to an operator alone.  The answer is as that of ctl_query. */
const void *ctl_operator_ask(struct ctl *ctl, const struct ctl_operator *who,
                             enum wf_message message, const char *to, ProtobufCMessage *question,
                             const ProtobufCMessageDescriptor *type, struct wf_error *error);

#endif
