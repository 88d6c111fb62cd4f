/* Checks the mail relay when the courier runs with check_config and check_relay, as before an upgrade.  The check fails
 * only if the relay offers no TLS, so that the password or token would be withheld.  Other findings are printed as
 * notes. */
#include "relay_login_check.h"

#include "bounce_mailbox.h"
#include "missing_settings.h"
#include "relay_provider.h"
#include "relay_settings.h"
#include "wf_mail_condition.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

static void note_return_path(const struct courier *courier)
{
    const char *company = mail_provider_of(courier->config).company;
    if (courier->bounce_domain[0] &&
        (strcmp(company, "google") == 0 || strcmp(company, "microsoft") == 0))
        (void)puts("note: this provider refuses or rewrites a return path that is not the login; "
                   "remove mail_bounce_domain");
    else if (courier->bounce_domain[0] && mail_ignores_bounces(courier->config))
        (void)puts("note: mail_bounce_domain is set, but nothing reads bounces; set bounce_maildir "
                   "or imap_url, which is none if you pipe them to `endorsectl mails bounce`");
}

static void note_links(const struct wf_config *config)
{
    static const char *const names[] = {"public_url", "desk_url", "staff_url"};
    g_autofree char *missing = missing_settings(config);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strstr(missing, names[i]))
            (void)printf("note: emails that need %s wait until it is set\n", names[i]);
        else if (mail_relay_is_here(wf_config_text(config, names[i])))
            (void)printf("note: emails link to %s, which opens only on this machine; set it to "
                         "the address that people use\n",
                         names[i]);
    }
}

static void note_answer(const struct wf_mail_answer *answer)
{
    if (answer->result == WF_MAIL_ACCEPTED || answer->fault == WF_FAULT_LOGIN_WITHHELD)
        return;
    if (answer->fault || answer->step == WF_MAIL_STEP_LOGIN)
        (void)printf("note: signing in at the relay failed (%s). %s\n", answer->detail,
                     wf_condition_row(wf_mail_condition(answer))->remedy);
    else
        (void)printf("note: the relay could not be reached (%s); emails will wait until it can\n",
                     answer->detail);
}

static bool is_withheld(struct curl_mailer_settings relay, mail_probe_f *probe)
{
    struct wf_mail_answer answer = probe(&relay);
    note_answer(&answer);
    /* Getting the token failed before the relay was contacted, so probe it without a login. */
    if (answer.step == WF_MAIL_STEP_TOKEN) {
        relay.login.user = NULL;
        answer = probe(&relay);
    }
    return answer.fault == WF_FAULT_LOGIN_WITHHELD;
}

int mail_check_relay(const struct courier *courier, mail_probe_f *probe, struct wf_error *error)
{
    const struct wf_config *config = courier->config;
    if (!wf_config_flag(config, "check_config") || !wf_config_flag(config, "check_relay") ||
        !wf_config_text(config, "smtp_url")[0])
        return 0;
    note_return_path(courier);
    note_links(config);
    struct wf_buffer url = {0};
    struct curl_mailer_settings relay = mail_relay_of(config, courier->mail_domain, &url);
    bool has_oauth = relay.login.client_id[0] != '\0';
    bool fails = (relay.login_needs_tls || has_oauth) && is_withheld(relay, probe);
    wf_buffer_fini(&url);
    if (!fails)
        return 0;
    (void)fflush(stdout); /* the check shows the last line as the reason */
    return wf_fail(error, WF_CONFIG,
                   "the relay offers no TLS, so its %s would be withheld and no email "
                   "sent; use a port with TLS in smtp_url, or set smtp_tls to never",
                   has_oauth ? "token" : "password");
}
