/* Opens the texts that earlier releases sealed under the person's own key: a coordinator's words in hexadecimal, and a
 * location in base64. */
#include "wf_personal.h"

#include "wf_people.h"

#include <glib.h>
#include <sodium.h>

int wf_personal_open_words(struct wf_store *intake, const uint8_t master_key[static 32],
                           const struct wf_about *about, const char *what, const char *stored,
                           struct wf_buffer *text, struct wf_error *error)
{
    size_t length = strlen(stored) / 2;
    bool is_erased = false;
    if (!length || wf_sealed_head(stored))
        return wf_personal_open(intake, master_key, stored, text, error);
    if (wf_personal_is_erased(intake, about, &is_erased, error))
        return -1;
    if (is_erased)
        return 0;
    uint8_t *sealed = g_malloc(length);
    int result = sodium_hex2bin(sealed, length, stored, strlen(stored), NULL, NULL, NULL) != 0
                     ? wf_fail(error, WF_BROKEN, "the sealed %s are not hexadecimal", what)
                     : wf_people_open(intake, master_key, about->person, what,
                                      (struct wf_bytes){sealed, length}, text, error);
    g_free(sealed);
    return result;
}

int wf_personal_open_location(struct wf_store *intake, const uint8_t master_key[static 32],
                              const char *person, const char *stored, struct wf_buffer *location,
                              struct wf_error *error)
{
    gsize length = 0;
    if (!stored[0] || wf_sealed_head(stored))
        return wf_personal_open(intake, master_key, stored, location, error);
    uint8_t *sealed = g_base64_decode(stored, &length);
    int result = wf_people_open(intake, master_key, person, "place",
                                (struct wf_bytes){sealed, length}, location, error);
    g_free(sealed);
    return result;
}
