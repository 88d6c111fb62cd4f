#include "relay_provider.h"

#include "relay_settings.h"

#include <glib.h>
#include <string.h>

enum { LIMIT_MAX = 1000000 };

static const struct {
    const char *hosts, *logins;
    struct mail_provider provider;
} rows[] = {
#define WF_MAIL_PROVIDER(name, company, hosts, logins, ...)                                        \
    {hosts, logins, {name, company, __VA_ARGS__}},
#include "wf_mail_providers.def"
#undef WF_MAIL_PROVIDER
};

/* "auto" leaves the limit as it is.  False if the setting is not valid. */
static bool read_limit(const struct wf_config *config, const char *setting, unsigned *limit)
{
    const char *text = wf_config_text(config, setting);
    guint64 number = 0;
    if (strcmp(text, "auto") == 0)
        return true;
    if (strcmp(text, "none") != 0 &&
        !g_ascii_string_to_unsigned(text, 10, 1, LIMIT_MAX, &number, NULL))
        return false;
    *limit = (unsigned)number;
    return true;
}

static int check_name(const char *name, struct wf_error *error)
{
    char known[128] = "";
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (strcmp(name, rows[i].provider.name) == 0)
            return 0;
        (void)g_strlcat(known, ", ", sizeof known);
        (void)g_strlcat(known, rows[i].provider.name, sizeof known);
    }
    if (strcmp(name, "auto") == 0 || strcmp(name, "other") == 0)
        return 0;
    return wf_fail(error, WF_CONFIG, "mail_provider must be auto%s or other", known);
}

int mail_provider_check(const struct wf_config *config, struct wf_error *error)
{
    static const char *const limits[] = {"mails_per_minute", "mails_per_day"};
    for (size_t i = 0; i < G_N_ELEMENTS(limits); i++) {
        if (!read_limit(config, limits[i], &(unsigned){0}))
            return wf_fail(error, WF_CONFIG, "%s must be auto, none or a number from 1 to %d",
                           limits[i], LIMIT_MAX);
    }
    return check_name(wf_config_text(config, "mail_provider"), error);
}

static struct mail_provider find_row(const struct wf_config *config)
{
    const char *name = wf_config_text(config, "mail_provider");
    g_autofree char *host = mail_relay_host(wf_config_text(config, "smtp_url"));
    g_autofree char *login = g_ascii_strdown(wf_config_text(config, "smtp_user"), -1);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        bool fits = g_pattern_match_simple(rows[i].hosts, host) &&
                    g_pattern_match_simple(rows[i].logins, login);
        if (strcmp(name, rows[i].provider.name) == 0 || (strcmp(name, "auto") == 0 && fits))
            return rows[i].provider;
    }
    return (struct mail_provider){.name = "other", .company = "other"};
}

struct mail_provider mail_provider_of(const struct wf_config *config)
{
    struct mail_provider provider = find_row(config);
    if (wf_config_number(config, "smtp_connections"))
        provider.connections = (unsigned)wf_config_number(config, "smtp_connections");
    (void)read_limit(config, "mails_per_minute", &provider.per_minute);
    (void)read_limit(config, "mails_per_day", &provider.per_day);
    return provider;
}

unsigned mail_provider_part(const struct wf_config *config, unsigned limit)
{
    unsigned instances = wf_config_instances(config, WF_COURIER);
    unsigned instance = (unsigned)wf_config_number(config, "instance");
    unsigned part = limit / instances + (instance < limit % instances);
    return limit ? MAX(part, 1) : 0;
}
