/* wf_account.h - what intake, the workspace, and endorsectl agree on about staff accounts.
 *
 * A sign-in link is a wf_link under "staff-link-key": the account, the second at which it ends (request), and
 * a number (generation) that the account remembers once it is used. */
#ifndef WF_ACCOUNT_H
#define WF_ACCOUNT_H

#include "wf_staff.h"
#include "wf_time.h"

#define STAFF_LINK_LIFE (15 * WF_MINUTE)
#define STAFF_SESSION_LIFE (12 * WF_HOUR)
#define STAFF_VISIT_PAUSE (4 * WF_HOUR) /* after this pause, opening Today is a new visit */

enum {
    STAFF_ANY_ROLE = 31 | STAFF_ADVISOR | STAFF_EXAM_OFFICE,
    STAFF_FORMER = 32 /* in a question about the team: those whose last role has ended */,
    STAFF_NAMES_MAX = 160 /* in one answer */,
    STAFF_LINK_PRINTED = 1 /* a bit in a link's number: the link was printed, not mailed */
};
/* Emails that can be turned off.  Stored: never change a number. */
enum staff_mail { STAFF_MAIL_WAITING = 1, STAFF_MAIL_FILE = 2, STAFF_MAIL_DUE = 4 };

/* A keyed hash of the address, whatever its case. */
void wf_account_id(const uint8_t link_key[static 32], const char *email,
                   char id[static STAFF_ACCOUNT_LENGTH + 1]);
uint32_t wf_account_link_end(wf_time wall);
uint32_t wf_account_link_number(const uint8_t random[static 4], bool is_printed);

const char *wf_role_code(uint32_t role);  /* "coordinator"; "" if it is none */
const char *wf_role_words(uint32_t role); /* "chief reader", for a sentence */
uint32_t wf_role_of(const char *code);    /* 0 if it is none */

#endif
