#include "bounce_mailbox.h"

#include "relay_login.h"
#include "relay_settings.h"

#include <glib.h>
#include <string.h>

/* Whether the operator has said that bounces are piped in, or read by a person. */
static bool is_declined(const struct wf_config *config)
{
    return strcmp(wf_config_text(config, "imap_url"), "none") == 0;
}

const char *mail_default_imap_url(const char *smtp_url, const char *user)
{
    static const struct {
        const char *hosts, *url;
    } providers[] = {{"smtp*.gmail.com", "imaps://imap.gmail.com"},
                     {"smtp.googlemail.com", "imaps://imap.gmail.com"},
                     {"smtp*.office365.com", "imaps://outlook.office365.com"},
                     {"smtp-mail.outlook.com", "imaps://outlook.office365.com"}};
    g_autofree char *host = mail_relay_host(smtp_url);
    for (size_t i = 0; user[0] && i < G_N_ELEMENTS(providers); i++) {
        if (g_pattern_match_simple(providers[i].hosts, host))
            return providers[i].url;
    }
    return "";
}

/* The folder stays empty if the URL is not valid.  It goes into a command between quotes. */
static void take_folder(struct curl_mailbox_settings *settings)
{
    g_autofree char *path = NULL;
    if (g_regex_match_simple("^imaps?://[^\\s/@?#;]+(/[^\\s?#;]*)?\\z", settings->url, G_REGEX_RAW,
                             0) &&
        g_uri_split(settings->url, G_URI_FLAGS_NONE, NULL, NULL, NULL, NULL, &path, NULL, NULL,
                    NULL) &&
        !g_regex_match_simple("[^ -~]|[\"\\\\]", path, G_REGEX_RAW, 0) &&
        strlen(path) <= sizeof settings->folder)
        (void)g_strlcpy(settings->folder, path[0] && path[1] ? path + 1 : "INBOX",
                        sizeof settings->folder);
}

struct curl_mailbox_settings mail_hosted_of(const struct wf_config *config)
{
    const char *url = wf_config_text(config, "imap_url"),
               *user = wf_config_text(config, "imap_user");
    bool is_default = !url[0];
    if (is_default)
        url = mail_default_imap_url(wf_config_text(config, "smtp_url"),
                                    wf_config_text(config, "smtp_user"));
    else if (is_declined(config))
        url = "";
    struct curl_mailbox_settings settings = {.url = url,
                                             .is_default = is_default,
                                             .tls = mail_relay_tls(config, url),
                                             .login = mail_login_of(config)};
    settings.login_needs_tls = !mail_relay_is_here(url) && settings.tls != CURL_MAILER_TLS_NEVER;
    if (user[0] && !is_default)
        settings.login =
            (struct wf_mail_login){.user = user,
                                   .password = wf_config_secret(config, "imap-password"),
                                   .ca_file = settings.login.ca_file};
    take_folder(&settings);
    return settings;
}

int mail_hosted_check(const struct wf_config *config, struct wf_error *error)
{
    struct curl_mailbox_settings settings = mail_hosted_of(config);
    if (!settings.url[0] || settings.is_default)
        return 0;
    if (!settings.folder[0])
        return wf_fail(error, WF_CONFIG,
                       "imap_url must be like imaps://host or imap://host:143/folder, in ASCII, "
                       "without a login, and with %%20 for a space; or else none");
    if (!settings.login.user[0])
        return wf_fail(error, WF_CONFIG, "imap_url needs a login; set smtp_user or imap_user");
    if (!wf_config_text(config, "imap_user")[0])
        return mail_login_check(config, error);
    if (!settings.login.password)
        return wf_fail(
            error, WF_CONFIG,
            "imap_user is set, so add the line 'imap-password VALUE' to courier.secrets");
    return 0;
}

bool mail_ignores_bounces(const struct wf_config *config)
{
    return wf_config_text(config, "smtp_url")[0] && !wf_config_text(config, "bounce_maildir")[0] &&
           !is_declined(config) && !mail_hosted_of(config).url[0];
}
