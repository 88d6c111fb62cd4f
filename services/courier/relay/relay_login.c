/* Builds the login at the mail relay from the settings and secrets, and checks that they are complete.  It uses OAuth
 * if oauth_client_id is set, and otherwise a password.  oauth_tenant selects Microsoft 365; without it, the token comes
 * from Google, unless oauth_token_url names another server. */
#include "relay_login.h"

#include "relay_provider.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* The email manual has the sources.  Google takes the scope from the refresh token. */
#define GOOGLE_TOKEN_URL "https://oauth2.googleapis.com/token"
#define MICROSOFT_TOKEN_URL "https://login.microsoftonline.com/%s/oauth2/v2.0/token"
#define MICROSOFT_SCOPE "https://outlook.office365.com/.default"

struct wf_mail_login mail_login_of(const struct wf_config *config)
{
    const char *tenant = wf_config_text(config, "oauth_tenant");
    const char *url = wf_config_text(config, "oauth_token_url");
    const char *scope = wf_config_text(config, "oauth_scope");
    struct wf_mail_login login = {
        .user = wf_config_text(config, "smtp_user"),
        .password = wf_config_secret(config, "smtp-password"),
        .ca_file = wf_config_text(config, "mail_ca_file"),
        .client_id = wf_config_text(config, "oauth_client_id"),
        .client_secret = wf_config_secret(config, "smtp-client-secret"),
        /* A refresh token that is left over from Google must not go to Microsoft. */
        .refresh_token = tenant[0] ? NULL : wf_config_secret(config, "smtp-refresh-token"),
        .scope = tenant[0] && !scope[0] ? MICROSOFT_SCOPE : scope,
    };
    if (tenant[0] && !url[0])
        (void)snprintf(login.token_url, sizeof login.token_url, MICROSOFT_TOKEN_URL, tenant);
    else
        (void)g_strlcpy(login.token_url, url[0] ? url : GOOGLE_TOKEN_URL, sizeof login.token_url);
    return login;
}

static int require_secret(const struct wf_config *config, const char *name, struct wf_error *error)
{
    const char *value = wf_config_secret(config, name);
    if (value && value[0])
        return 0;
    return wf_fail(error, WF_CONFIG,
                   "oauth_client_id is set, so add the line '%s VALUE' to courier.secrets", name);
}

static int check_token_url(const struct wf_config *config, struct wf_error *error)
{
    const char *tenant = wf_config_text(config, "oauth_tenant");
    const char *url = wf_config_text(config, "oauth_token_url");
    bool is_google = strcmp(mail_provider_of(config).company, "google") == 0;
    if (!g_regex_match_simple("^[A-Za-z0-9.-]{0,253}$", tenant, G_REGEX_RAW, 0))
        return wf_fail(error, WF_CONFIG,
                       "oauth_tenant must be the directory (tenant) ID, or its domain");
    if (url[0] && (!g_str_has_prefix(url, "https://") || strlen(url) > 500))
        return wf_fail(error, WF_CONFIG,
                       "oauth_token_url must begin with https:// and have at most 500 characters");
    /* The secrets of one provider must never go to another. */
    if (is_google && tenant[0])
        return wf_fail(error, WF_CONFIG, "oauth_tenant is for Microsoft 365; remove it for Google");
    if (!is_google && !tenant[0] && !url[0])
        return wf_fail(error, WF_CONFIG,
                       "oauth_client_id needs oauth_tenant for Microsoft 365, mail_provider = "
                       "\"google\" for Google, or else oauth_token_url");
    return is_google ? require_secret(config, "smtp-refresh-token", error) : 0;
}

int mail_login_check(const struct wf_config *config, struct wf_error *error)
{
    struct wf_mail_login login = mail_login_of(config);
    if (login.ca_file[0] && (login.ca_file[0] != '/' || access(login.ca_file, R_OK) != 0))
        return wf_fail(error, WF_CONFIG,
                       "mail_ca_file must be the full path of a file that the courier can read");
    if (!login.client_id[0] && login.user[0] && !login.password)
        return wf_fail(error, WF_CONFIG,
                       "smtp_user is set, but the secrets file has no smtp-password; add it, or "
                       "set oauth_client_id");
    if (!login.client_id[0])
        return 0;
    if (!login.user[0])
        return wf_fail(error, WF_CONFIG,
                       "oauth_client_id is set, so set smtp_user to the mailbox's address");
    if (check_token_url(config, error))
        return -1;
    return require_secret(config, "smtp-client-secret", error);
}
