/* Finds the "look" of a letter: the association's branding, the language, and the association's own wording if it has
 * one.  These are read from intake's store, and cached briefly by association, template, and language. */
#include "mail_branding.h"

#include "mail_own_wording.h"
#include "wf_language.h"
#include "wf_locale_choice.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

#include "courier_texts.def"

/* How long branding is cached, which saves two round trips for each letter of a burst. */
#define FRESH_FOR WF_SECOND

struct mail_looks {
    GHashTable *by_letter;
    wf_time until; /* monotonic */
};

/* A letter without a Spanish text is English throughout. */
static void choose_language(const struct courier *courier, const struct effect_mail *mail,
                            struct mail_look *look)
{
    const struct mail_template *english =
        mail_template_find(courier->templates, mail->template_name);
    const char *wanted = mail->language[0] ? mail->language : look->branding.language;
    bool is_spanish = english && english->spanish && strcmp(wanted, "es") == 0;
    look->standard = is_spanish ? english->spanish : english;
    look->locale = wf_locale_choose(is_spanish ? "es" : "en", look->association, NULL);
}

void mail_look_standard(const struct courier *courier, const struct effect_mail *mail,
                        struct mail_look *look)
{
    *look = (struct mail_look){.association =
                                   wf_policy_association(courier->policies, mail->association)};
    if (look->association)
        wf_branding_default(look->association, &look->branding);
    else if (strcmp(mail->association, STAFF_OPS) == 0 ||
             strcmp(mail->association, STAFF_NETWORK) == 0)
        (void)g_strlcpy(look->branding.name, TEXT_PRODUCT, sizeof look->branding.name);
    else
        (void)g_strlcpy(look->branding.name, mail->association, sizeof look->branding.name);
    choose_language(courier, mail, look);
}

/* Reads the association's own text.  If it no longer fits the template, the standard one is
 * used. */
static int read_wording(struct wf_store *intake, const struct effect_mail *mail,
                        struct mail_look *look, struct wf_error *error)
{
    char id[WF_ID_MAX + 1];
    struct wf_buffer text = {0}, problem = {0};
    wf_branding_wording_id(mail->association, mail->template_name, wf_language_known(look->locale),
                           id);
    int result = wf_branding_wording(intake, id, &text, NULL, error);
    if (!result && text.length)
        (void)mail_wording_take(look->standard, wf_buffer_string(&text), &look->own, &problem);
    wf_buffer_fini(&text);
    wf_buffer_fini(&problem);
    return result;
}

static int read_look(struct courier *courier, const struct effect_mail *mail,
                     struct mail_look *look, struct wf_error *error)
{
    mail_look_standard(courier, mail, look);
    if (!look->association || !look->standard)
        return 0;
    if (wf_branding_read(courier->people, look->association, &look->branding, error))
        return -1;
    choose_language(courier, mail, look);
    return mail_title_of(mail->template_name) ? read_wording(courier->people, mail, look, error)
                                              : 0;
}

static void free_look(void *look)
{
    g_free(((struct mail_look *)look)->own.text);
    g_free(look);
}

void mail_looks_forget(struct courier *courier)
{
    if (courier->looks)
        g_hash_table_destroy(courier->looks->by_letter);
    g_free(courier->looks);
    courier->looks = NULL;
}

static GHashTable *fresh_looks(struct courier *courier)
{
    struct wf_clock *clock = wf_worker_clock(courier->worker);
    wf_time now = clock->monotonic(clock);
    if (!courier->looks || now >= courier->looks->until) {
        mail_looks_forget(courier);
        courier->looks = g_new(struct mail_looks, 1);
        courier->looks->by_letter =
            g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_look);
        courier->looks->until = now + FRESH_FOR;
    }
    return courier->looks->by_letter;
}

const struct mail_look *mail_look_of(struct courier *courier, const struct effect_mail *mail,
                                     struct wf_error *error)
{
    g_autofree char *key =
        g_strjoin(" ", mail->association, mail->template_name, mail->language, NULL);
    GHashTable *looks = fresh_looks(courier);
    struct mail_look *look = g_hash_table_lookup(looks, key);
    if (look)
        return look;
    look = g_new0(struct mail_look, 1);
    if (read_look(courier, mail, look, error) &&
        (wf_store_reconnect(courier->people, error) || read_look(courier, mail, look, error))) {
        free_look(look);
        return NULL;
    }
    (void)g_hash_table_insert(looks, g_strdup(key), look);
    return look;
}
