/* mail_probe_report.h - puts what became of a test email into words, for the terminal and the
 * workspace alike.  Pure but for memory. */
#ifndef MAIL_PROBE_REPORT_H
#define MAIL_PROBE_REPORT_H

#include "wf_mailer.h"

#include <jansson.h>

struct mail_probe_facts {
    enum {
        MAIL_PROBE_WAITING, /* for a free connection */
        MAIL_PROBE_SENDING,
        MAIL_PROBE_CROWDED_OUT, /* none became free */
        MAIL_PROBE_ANSWERED
    } stage;
    struct wf_mail_answer answer;
    bool has_returned;
    char returned[WF_MAIL_DETAIL]; /* the codes of the bounce */

    const char *file;    /* where it is kept while no relay is set; otherwise NULL */
    bool has_login;      /* in the settings */
    const char *missing; /* a setting that all other emails wait for, or NULL */
    bool is_relay_here;
    bool is_paused; /* the courier's queue */
};

/* A new object: {"result", "summary", "steps": [{"step", "label", "state", "note"}], "failedStep", "code", "meaning",
 * "advice": [sentences]}. */
json_t *mail_probe_report(const struct mail_probe_facts *facts);

#endif
