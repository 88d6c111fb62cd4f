/* restores.h - what staff are told after a restore. */
#ifndef RESTORES_H
#define RESTORES_H

#include "account.h"
#include "restores_core.h"

#include "endorse/v1/staff.pb-c.h"

extern const struct wf_machine restores_machine;
intake_decode_f restores_decode;
intake_seal_f restores_seal;
/* Ending an exam operator or a reader takes a signature, except on a restore's copy of the data. */
intake_seal_f restores_admit_unsigned;
/* The name of the log whose entries are the packed parts of a list.  Free it with g_free(). */
char *restores_log(const char *scope, wf_time restored_at);
intake_answer_f restores_answer;

#endif
