/* Completes a letter to a portal's contact just before it leaves.  The endpoint decides on a notice (endpoint_core.c),
 * and the portal requests the letter if it has a contact.  That request names only the portal and a "case": one outage,
 * as one address hears of it.  All else is read here, so a letter that has waited is still true. */
#include "webhook_notice.h"

#include "courier_codec.h"
#include "endpoint_codec.h"
#include "webhook_source.h"
#include "wf_format_text.h"
#include "wf_personal.h"

#include <glib.h>

#include "courier_texts.def"

static enum endpoint_notice notice_of(const struct effect_mail *mail)
{
    if (g_str_equal(mail->template_name, "portal-webhook-failing"))
        return ENDPOINT_NOTICE_FAILING;
    if (g_str_equal(mail->template_name, "portal-webhook-stopped"))
        return ENDPOINT_NOTICE_STOPPED;
    if (g_str_equal(mail->template_name, "portal-webhook-recovered"))
        return ENDPOINT_NOTICE_RECOVERED;
    return ENDPOINT_NOTICE_NONE;
}

bool webhook_notice_is(const struct effect_mail *mail)
{
    return notice_of(mail) != ENDPOINT_NOTICE_NONE;
}

static int read_endpoint(struct courier *courier, const char *portal, struct endpoint *endpoint,
                         struct wf_error *error)
{
    struct wf_load load = {.kind = endpoint_machine.kind, .id = portal};
    int result = wf_store_load(wf_worker_store(courier->worker), &load, 1, error);
    if (!result && load.fields.count)
        result = endpoint_machine.read(&load.fields, endpoint, error);
    wf_fields_fini(&load.fields);
    return result;
}

static void fill_in(const struct endpoint *endpoint, struct effect_mail *mail)
{
    struct wf_buffer since = {0};
    effect_set_value(mail, "since", courier_moment(endpoint->outage_since, &since));
    if (endpoint->notice != ENDPOINT_NOTICE_RECOVERED) {
        g_autofree char *next = g_strdup_printf("%" G_GUINT64_FORMAT, endpoint->delivered + 1);
        effect_set_value(mail, "next", next);
    }
    if (endpoint->notice == ENDPOINT_NOTICE_STOPPED)
        effect_set_value(mail, "status",
                         endpoint_is_given_up(endpoint) ? TEXT_HOOK_STAYS_STOPPED
                                                        : TEXT_HOOK_RESTARTED);
    if (endpoint->notice == ENDPOINT_NOTICE_RECOVERED)
        effect_set_value(mail, "status",
                         endpoint_is_failing(endpoint) ? TEXT_HOOK_FAILS_AGAIN
                                                       : TEXT_HOOK_STAYS_WELL);
    wf_buffer_fini(&since);
}

int webhook_notice_prepare(struct courier *courier, struct effect_mail *mail,
                           struct wf_person_card *to, bool *is_outdated, struct wf_error *error)
{
    const char *portal = effect_value(mail, "portal");
    struct webhook_push card = {0};
    struct endpoint endpoint = {0};
    if (webhook_source_read(courier->people, portal, NULL, &card, error) ||
        read_endpoint(courier, portal, &endpoint, error)) {
        *is_outdated = error->code == WF_DENIED; /* the portal has no webhook any more */
        return *is_outdated ? 0 : -1;
    }
    *is_outdated = card.contact_case != g_ascii_strtoull(effect_value(mail, "case"), NULL, 10) ||
                   !endpoint_notice_holds(&endpoint, notice_of(mail));
    if (*is_outdated)
        return 0;
    fill_in(&endpoint, mail);
    g_autofree char *guide = g_strconcat(courier->public_url, "/docs/guide#webhooks", NULL);
    effect_set_value(mail, "guide-link", guide);
    struct wf_buffer address = {0};
    int result = wf_personal_open(courier->people, courier->person_key, card.sealed_contact,
                                  &address, error);
    (void)g_strlcpy(to->email, wf_buffer_string(&address), sizeof to->email);
    wf_buffer_fini(&address);
    return result;
}
