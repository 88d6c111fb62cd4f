/* Checks the smtp_ settings, and turns them into what the mailer needs: the URL, the use of TLS, the login, and the
 * number of connections.  A relay "is here" if it is on this machine.  By default, such a relay may have any
 * certificate, and may get the login without TLS. */
#include "relay_settings.h"

#include "courier.h"
#include "relay_login.h"
#include "relay_provider.h"
#include "wf_log.h"

#include <glib.h>
#include <string.h>
#include <unistd.h>

/* Returns false for "auto" and for an unknown word. */
static bool find_tls(const struct wf_config *config, enum curl_mailer_tls *tls)
{
    static const char *const words[] = {[CURL_MAILER_TLS_NEVER] = "never",
                                        [CURL_MAILER_TLS_OFFERED] = "offered",
                                        [CURL_MAILER_TLS_ALWAYS] = "always",
                                        [CURL_MAILER_TLS_UNCHECKED] = "unchecked"};
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (strcmp(wf_config_text(config, "smtp_tls"), words[i]) == 0) {
            *tls = (enum curl_mailer_tls)i;
            return true;
        }
    }
    return false;
}

enum curl_mailer_tls mail_relay_tls(const struct wf_config *config, const char *url)
{
    enum curl_mailer_tls tls;
    if (find_tls(config, &tls))
        return tls;
    return mail_relay_is_here(url) ? CURL_MAILER_TLS_UNCHECKED : CURL_MAILER_TLS_OFFERED;
}

/* Returns NULL if it is no URL.  Like libcurl, it allows a password that is not escaped. */
static GUri *parse(const char *url)
{
    return g_uri_parse(url, G_URI_FLAGS_PARSE_RELAXED | G_URI_FLAGS_ENCODED, NULL);
}

char *mail_relay_host(const char *url)
{
    g_autoptr(GUri) uri = parse(url);
    return g_ascii_strdown(uri && g_uri_get_host(uri) ? g_uri_get_host(uri) : "", -1);
}

int mail_relay_check(const struct wf_config *config, struct wf_error *error)
{
    enum curl_mailer_tls tls;
    const char *url = wf_config_text(config, "smtp_url");
    if (!find_tls(config, &tls) && strcmp(wf_config_text(config, "smtp_tls"), "auto") != 0)
        return wf_fail(error, WF_CONFIG,
                       "smtp_tls must be auto, never, offered, unchecked or always");
    if (mail_provider_check(config, error))
        return -1;
    if (!url[0])
        return 0;
    if (!g_str_has_prefix(url, "smtp://") && !g_str_has_prefix(url, "smtps://"))
        return wf_fail(error, WF_CONFIG, "smtp_url must begin with smtp:// or smtps://");
    if (strcmp(wf_config_text(config, "mail_from"), MAIL_NO_SENDER) == 0)
        return wf_fail(error, WF_CONFIG, "mail_from must be set when smtp_url is");
    return mail_login_check(config, error);
}

bool mail_relay_is_here(const char *url)
{
    g_autofree char *host = mail_relay_host(url);
    return strcmp(host, "localhost") == 0 || strcmp(host, "::1") == 0 ||
           (g_str_has_prefix(host, "127.") && !host[strspn(host, "0123456789.")]);
}

bool mail_relay_login_needs_tls(const struct wf_config *config)
{
    const char *url = wf_config_text(config, "smtp_url");
    /* Any @ counts, because libcurl may find a login in a URL where GLib finds none. */
    bool has_login = wf_config_text(config, "smtp_user")[0] || strchr(url, '@');
    return url[0] && has_login && !mail_relay_is_here(url) &&
           strcmp(wf_config_text(config, "smtp_tls"), "never") != 0;
}

void mail_relay_write_url(const char *url, const char *machine, const char *domain,
                          struct wf_buffer *out)
{
    g_autoptr(GUri) uri = parse(url);
    const char *path = uri ? g_uri_get_path(uri) : "";
    bool is_qualified = strchr(machine, '.') && !g_str_has_suffix(machine, ".localdomain");
    wf_buffer_format(out, "%s", url);
    /* libcurl greets the relay with the URL's path.  If the URL has none, this adds the machine's name if it is
     * fully qualified, and otherwise the domain. */
    if (uri && !strpbrk(url, "?#") && (!path[0] || strcmp(path, "/") == 0))
        wf_buffer_format(out, "%s%s", path[0] ? "" : "/", is_qualified ? machine : domain);
}

unsigned mail_relay_connections(const struct wf_config *config)
{
    unsigned chosen = mail_provider_part(config, mail_provider_of(config).connections);
    return chosen ? MIN(chosen, COURIER_MAILS_AT_ONCE) : COURIER_MAILS_AT_ONCE;
}

struct curl_mailer_settings mail_relay_of(const struct wf_config *config, const char *domain,
                                          struct wf_buffer *url)
{
    const char *given = wf_config_text(config, "smtp_url");
    char machine[256] = "";
    (void)gethostname(machine, sizeof machine - 1);
    mail_relay_write_url(given, machine, domain, url);
    return (struct curl_mailer_settings){
        .url = wf_buffer_string(url),
        .tls = mail_relay_tls(config, given),
        .login = mail_login_of(config),
        .login_needs_tls = mail_relay_login_needs_tls(config),
        .max = mail_relay_connections(config),
    };
}

void mail_relay_log(const struct wf_config *config)
{
    const char *url = wf_config_text(config, "smtp_url"), *tls = wf_config_text(config, "smtp_tls");
    bool is_here = mail_relay_is_here(url);
    bool is_required = strcmp(tls, "always") == 0 || strncmp(url, "smtps", 5) == 0 ||
                       mail_relay_login_needs_tls(config);
    unsigned connections = mail_relay_connections(config);
    if (!url[0])
        wf_log(WF_LOG_MAIL_WAY, "relay=none mailbox=sandbox");
    else if (strcmp(tls, "never") == 0 && !is_required)
        wf_log(WF_LOG_MAIL_WAY, "relay=%s tls=never connections=%u", is_here ? "here" : "elsewhere",
               connections);
    else
        wf_log(WF_LOG_MAIL_WAY, "relay=%s tls=%s certificate=%s connections=%u",
               is_here ? "here" : "elsewhere", is_required ? "always" : "when-offered",
               mail_relay_tls(config, url) == CURL_MAILER_TLS_UNCHECKED ? "any" : "valid",
               connections);
}
