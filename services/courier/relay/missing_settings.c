#include "missing_settings.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

static const char *const names[] = {"smtp_url", "public_url", "desk_url", "staff_url"};
enum { RELAY, PUBLIC_PAGES, DESK, WORKSPACE };

static bool is_missing(const struct wf_config *config, size_t index)
{
    if (wf_config_flag(config, "sandbox"))
        return false;
    return index == RELAY ? !wf_config_text(config, "smtp_url")[0]
                          : strstr(wf_config_text(config, "default_urls"), names[index]) != NULL;
}

static bool needs(const struct effect_mail *mail, size_t index)
{
    if (index <= PUBLIC_PAGES)
        return true;
    if (!mail)
        return false;
    int purpose = mail->link_application[0] ? mail->link_purpose : 0;
    if (index == DESK)
        return purpose == ENDORSE__V1__LINK_PURPOSE__LINK_DESK;
    return purpose == ENDORSE__V1__LINK_PURPOSE__LINK_STAFF || effect_value(mail, "reads-draft");
}

const char *missing_setting(const struct wf_config *config, const struct effect_mail *mail)
{
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        if (needs(mail, i) && is_missing(config, i))
            return names[i];
    }
    return NULL;
}

const char *missing_setting_report(struct wf_worker *worker, const struct effect_mail *mail)
{
    const struct wf_config *config = wf_worker_config(worker);
    const char *name = missing_setting(config, mail);
    if (!name)
        return NULL;
    g_autofree char *all = missing_settings(config);
    wf_worker_condition(worker,
                        missing_setting(config, NULL) ? WF_CONDITION_MAIL_SETTING_MISSING
                                                      : WF_CONDITION_MAILS_LINK_MISSING,
                        all);
    return name;
}

char *missing_settings(const struct wf_config *config)
{
    GString *all = g_string_new("");
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        if (is_missing(config, i))
            g_string_append_printf(all, "%s%s", all->len ? ", " : "", names[i]);
    }
    return g_string_free(all, FALSE);
}
