#include "wf_mail_cause.h"

#include <glib.h>

static const char *const refused[] = {"refused-us", NULL};
static const char *const failed[] = {"waiting", "given-up", "no-address", NULL};
static const char *const uncertain[] = {"uncertain", NULL};
static const char *const withdrawn[] = {"withdrawn", NULL};

/* The first row that fits counts. */
static const struct {
    const char *const *states;
    const char *result;
    enum wf_mail_cause cause;
} rows[] = {
    {refused, "* not set", WF_CAUSE_SETTING},
    {refused, "*tls*", WF_CAUSE_TLS},
    {refused, "53*", WF_CAUSE_LOGIN},
    {refused, "login*", WF_CAUSE_LOGIN},
    {refused, "*token*", WF_CAUSE_LOGIN},
    {refused, "*password*", WF_CAUSE_LOGIN},
    {refused, "* 5.4.5", WF_CAUSE_LIMIT},
    {refused, "* 5.1.90", WF_CAUSE_LIMIT},
    {refused, "4*", WF_CAUSE_NONE},
    {refused, "5*", WF_CAUSE_NONE},
    {refused, "*", WF_CAUSE_RELAY_DOWN},
    {failed, "person in doubt", WF_CAUSE_IN_DOUBT},
    {failed, "no address", WF_CAUSE_NO_ADDRESS},
    {failed, "no template", WF_CAUSE_NO_TEMPLATE},
    {failed, "records not readable", WF_CAUSE_UNREADABLE},
    {failed, "could not start", WF_CAUSE_NOT_STARTED},
    {failed, "no result", WF_CAUSE_NO_RESULT},
    {uncertain, "no result", WF_CAUSE_NO_RESULT},
    {failed, "letter refused*", WF_CAUSE_UNFIT},
    {failed, "sender refused*", WF_CAUSE_BLOCKED},
    {failed, "* ?.2.2", WF_CAUSE_FULL},
    {failed, "came back*", WF_CAUSE_CAME_BACK},
    {withdrawn, "outdated", WF_CAUSE_OUTDATED},
    {withdrawn, "link expired", WF_CAUSE_EXPIRED},
};

enum wf_mail_cause wf_mail_cause_of(const char *state, const char *result)
{
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (g_strv_contains(rows[i].states, state) &&
            g_pattern_match_simple(rows[i].result, result))
            return rows[i].cause;
    }
    return WF_CAUSE_NONE;
}
