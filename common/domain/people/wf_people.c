/* Seals and opens people's names and email addresses in intake's store.  Each person has a key of their own, which is
 * stored wrapped under the installation's master key.  Deleting it, as wf_people_forget() does, makes all that it
 * sealed unreadable.  Each text is bound to a label, "<person>/<what>", so it opens nowhere else.
 *
 * Names and addresses are read into "cards", many at once: first the records, and then all the keys in one round
 * trip. */
#include "wf_people.h"

#include "wf_address.h"
#include "wf_entry.h"
#include "wf_keyring.h"
#include "wf_seal.h"
#include "wf_staff.h"
#include "wf_wipe.h"

#include <glib.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

enum { KEY_SIZE = 32, LABEL_MAX = WF_KEY_NAME };

static void format_label(char label[static LABEL_MAX], const char *person_id, const char *what)
{
    (void)snprintf(label, LABEL_MAX, "%s/%s", person_id, what);
}

/* Watchers and staff accounts have their own kinds of aggregate, so a portal's events about a
 * person can never change the address to which a sign-in link goes. */
static const char *kind_of(const char *id)
{
    if (wf_is_watcher(id))
        return "watcher";
    return wf_is_staff_account(id) ? "account" : "person";
}

void wf_people_key_name(char name[static WF_KEY_NAME], const char *person_id)
{
    (void)snprintf(name, WF_KEY_NAME, "%s:%s", kind_of(person_id), person_id);
}

/* services/admin/keys/rewrap.py must agree with this format, and with the kinds in kind_of(). */
static int unwrap(const uint8_t *master_key, const char *person_id, struct wf_bytes wrapped,
                  uint8_t key[static KEY_SIZE], struct wf_error *error)
{
    char label[LABEL_MAX];
    struct wf_buffer opened = {0};
    int result = 0;
    format_label(label, person_id, "key");
    if (wf_keyring_unseal(master_key, WF_KEY_WRAPS, label, wrapped, &opened) &&
        opened.length == KEY_SIZE)
        memcpy(key, opened.data, KEY_SIZE);
    else
        result = wf_fail(error, WF_BROKEN, "the key of person %s does not open with person-key",
                         person_id);
    wf_buffer_wipe(&opened);
    return result;
}

int wf_people_key(struct wf_store *intake, const uint8_t master_key[static 32],
                  const char *person_id, const uint8_t fresh[static 32], uint8_t key[static 32],
                  struct wf_error *error)
{
    char label[LABEL_MAX];
    char name[LABEL_MAX];
    struct wf_buffer wrapped = {0};
    struct wf_buffer stored = {0};
    format_label(label, person_id, "key");
    wf_seal(wf_keyring_newest(master_key, WF_KEY_WRAPS), label,
            (struct wf_bytes){.data = fresh, .length = KEY_SIZE}, &wrapped);
    wf_people_key_name(name, person_id);
    int result = wf_store_secret(intake, wf_partition(person_id), name, wf_buffer_bytes(&wrapped),
                                 &stored, error);
    if (!result)
        result = unwrap(master_key, person_id, wf_buffer_bytes(&stored), key, error);
    wf_buffer_fini(&stored);
    wf_buffer_fini(&wrapped);
    return result;
}

/* Whether `sealed` opens to this text.  wf_people_seal() then keeps the stored bytes, so an unchanged text stays the
 * same. */
static bool opens_to(const uint8_t *key, const char *label, struct wf_bytes sealed,
                     struct wf_bytes text)
{
    struct wf_buffer opened = {0};
    bool same = wf_unseal(key, label, sealed, &opened) && opened.length == text.length &&
                memcmp(opened.data, text.data, text.length) == 0;
    wf_buffer_wipe(&opened);
    return same;
}

/* The nonce is derived from the text under the person's key, so different texts never share one. */
int wf_people_seal(struct wf_store *intake, const uint8_t master_key[static 32],
                   const char *person_id, const struct wf_fields *record, const char *what,
                   struct wf_bytes text, const uint8_t fresh[static 32], struct wf_buffer *sealed,
                   struct wf_error *error)
{
    struct wf_load load = {.kind = "person", .id = person_id};
    char label[LABEL_MAX];
    uint8_t key[KEY_SIZE];
    int result = wf_people_key(intake, master_key, person_id, fresh, key, error);
    if (!result && !record)
        result = wf_store_load(intake, &load, 1, error);
    const struct wf_field *stored =
        result ? NULL : wf_fields_find(record ? record : &load.fields, what);
    format_label(label, person_id, what);
    if (stored && opens_to(key, label, stored->value, text))
        wf_buffer_append(sealed, stored->value.data, stored->value.length);
    else if (!result)
        wf_seal_deterministic(key, label, text, sealed);
    explicit_bzero(key, sizeof key);
    wf_fields_fini(&load.fields);
    return result;
}

/* A text that fails to decrypt or is too long counts as unknown.  The caller shows the ID instead.
 * False: it is there, and fails to decrypt. */
static bool open_text(const uint8_t *key, const char *person_id, const char *what,
                      const struct wf_field *field, char *text, size_t size)
{
    char label[LABEL_MAX];
    struct wf_buffer opened = {0};
    if (!field)
        return true;
    format_label(label, person_id, what);
    bool opens = wf_unseal(key, label, field->value, &opened);
    if (opens && opened.length < size) {
        memcpy(text, opened.data, opened.length);
        text[opened.length] = '\0';
    }
    wf_buffer_wipe(&opened);
    return opens;
}

/* One person's record, card, and key lookup.  Without a key name there is nothing to decrypt. */
struct card_request {
    const struct wf_load *load;
    struct wf_person_card *card;
    char key_name[LABEL_MAX];
};

static int open_card(const uint8_t *master_key, const struct card_request *request,
                     struct wf_bytes wrapped, struct wf_error *error)
{
    struct wf_person_card *card = request->card;
    const struct wf_fields *fields = &request->load->fields;
    uint8_t key[KEY_SIZE];
    if (!wrapped.length) /* erased: no one can read it again */
        return 0;
    if (unwrap(master_key, card->id, wrapped, key, error))
        return -1;
    card->is_damaged |= !open_text(key, card->id, "name", wf_fields_find(fields, "name"),
                                   card->name, sizeof card->name);
    card->is_damaged |= !open_text(key, card->id, "email", wf_fields_find(fields, "email"),
                                   card->email, sizeof card->email);
    const struct wf_field *sign_in = wf_fields_find(fields, "sign-in");
    if (sign_in)
        (void)open_text(key, card->id, "email", sign_in, card->sign_in, sizeof card->sign_in);
    else
        memcpy(card->sign_in, card->email, sizeof card->sign_in);
    explicit_bzero(key, sizeof key);
    return 0;
}

/* Reads all keys in one round trip. */
static int open_cards(struct wf_store *intake, const uint8_t *master_key,
                      const struct card_request *requests, size_t count, struct wf_error *error)
{
    g_autofree struct wf_secret_read *reads = g_new0(struct wf_secret_read, count);
    for (size_t i = 0; i < count; i++)
        reads[i] = (struct wf_secret_read){.partition = wf_partition(requests[i].card->id),
                                           .name = requests[i].key_name};
    int result = count ? wf_store_secrets(intake, reads, count, error) : 0;
    for (size_t i = 0; i < count && result == 0; i++)
        result = open_card(master_key, &requests[i], wf_buffer_bytes(&reads[i].value), error);
    for (size_t i = 0; i < count; i++)
        wf_buffer_fini(&reads[i].value);
    return result;
}

/* The fields "erased" and "withheld" list associations, each followed by a space. */
static bool lists(const struct wf_fields *fields, const char *name, const char *association)
{
    const struct wf_field *field = association ? wf_fields_find(fields, name) : NULL;
    for (size_t from = 0, at = 0; field && at < field->value.length; at++) {
        if (field->value.data[at] != ' ')
            continue;
        if (at - from == strlen(association) &&
            memcmp(field->value.data + from, association, at - from) == 0)
            return true;
        from = at + 1;
    }
    return false;
}

int wf_people_load(struct wf_store *intake, const uint8_t master_key[static 32],
                   struct wf_person_card *cards, struct wf_load *loads, size_t count,
                   struct wf_error *error)
{
    for (size_t i = 0; i < count; i++)
        loads[i] = (struct wf_load){.kind = kind_of(cards[i].id), .id = cards[i].id};
    if (count > 0 && wf_store_load(intake, loads, count, error))
        return -1;
    return wf_people_read_loaded(intake, master_key, cards, loads, count, error);
}

int wf_people_read_loaded(struct wf_store *intake, const uint8_t master_key[static 32],
                          struct wf_person_card *cards, const struct wf_load *loads, size_t count,
                          struct wf_error *error)
{
    g_autofree struct card_request *requests = g_new0(struct card_request, count);
    size_t known = 0;
    for (size_t i = 0; i < count; i++) {
        cards[i].name[0] = cards[i].email[0] = cards[i].sign_in[0] = cards[i].language[0] = '\0';
        cards[i].is_damaged = false;
        cards[i].has_died = wf_fields_find(&loads[i].fields, "died") != NULL;
        cards[i].is_in_doubt = lists(&loads[i].fields, "withheld", cards[i].association);
        if (!wf_fields_find(&loads[i].fields, "name") && !wf_fields_find(&loads[i].fields, "email"))
            continue;
        if (lists(&loads[i].fields, "erased", cards[i].association))
            continue;
        const struct wf_field *language = wf_fields_find(&loads[i].fields, "language");
        if (language)
            (void)snprintf(cards[i].language, sizeof cards[i].language, "%.*s",
                           (int)language->value.length, (const char *)language->value.data);
        requests[known] = (struct card_request){.load = &loads[i], .card = &cards[i]};
        wf_people_key_name(requests[known++].key_name, cards[i].id);
    }
    return open_cards(intake, master_key, requests, known, error);
}

int wf_people_read(struct wf_store *intake, const uint8_t master_key[static 32],
                   struct wf_person_card *cards, size_t count, struct wf_error *error)
{
    g_autofree struct wf_load *loads = g_new0(struct wf_load, count);
    int result = wf_people_load(intake, master_key, cards, loads, count, error);
    for (size_t i = 0; i < count; i++)
        wf_fields_fini(&loads[i].fields);
    return result;
}

int wf_people_read_key(struct wf_store *intake, const uint8_t master_key[static 32],
                       const char *person_id, uint8_t key[static KEY_SIZE], struct wf_error *error)
{
    char name[LABEL_MAX];
    struct wf_buffer stored = {0};
    wf_people_key_name(name, person_id);
    int result = wf_store_secret(intake, wf_partition(person_id), name, (struct wf_bytes){0},
                                 &stored, error);
    if (!result)
        result = unwrap(master_key, person_id, wf_buffer_bytes(&stored), key, error);
    wf_buffer_fini(&stored);
    return result;
}

int wf_people_open(struct wf_store *intake, const uint8_t master_key[static 32],
                   const char *person_id, const char *what, struct wf_bytes sealed,
                   struct wf_buffer *text, struct wf_error *error)
{
    struct wf_error absent = {0};
    char label[LABEL_MAX];
    uint8_t key[KEY_SIZE];
    format_label(label, person_id, what);
    if (wf_people_read_key(intake, master_key, person_id, key, &absent)) {
        if (absent.code != WF_NOT_FOUND && error)
            *error = absent;
        return absent.code == WF_NOT_FOUND ? 0 : -1;
    }
    (void)wf_unseal(key, label, sealed, text); /* a text that does not open is no error */
    explicit_bzero(key, sizeof key);
    return 0;
}

int wf_people_profile(struct wf_store *intake, const uint8_t master_key[static 32],
                      const char *person_id, struct wf_buffer *profile, struct wf_error *error)
{
    struct wf_load load = {.kind = "person", .id = person_id};
    int result = wf_store_load(intake, &load, 1, error);
    const struct wf_field *field = result ? NULL : wf_fields_find(&load.fields, "profile");
    if (field)
        result =
            wf_people_open(intake, master_key, person_id, "profile", field->value, profile, error);
    wf_fields_fini(&load.fields);
    return result;
}

int wf_people_forget(struct wf_store *intake, const char *person_id, struct wf_error *error)
{
    char name[LABEL_MAX];
    wf_people_key_name(name, person_id);
    return wf_store_forget(intake, wf_partition(person_id), name, error) < 0 ? -1 : 0;
}

void wf_people_handle(const uint8_t master_key[static 32], const char *association,
                      const char *person_id, int category, int age_line,
                      char handle[static WF_HANDLE_TEXT])
{
    static const char purpose[] = "registry entry";
    uint8_t digest[(WF_HANDLE_TEXT - 1) / 2];
    struct wf_buffer text = {0};
    wf_buffer_append(&text, purpose, sizeof purpose);
    wf_buffer_append(&text, association, strlen(association) + 1);
    wf_buffer_append(&text, person_id, strlen(person_id) + 1);
    wf_buffer_format(&text, "%d %d", category, age_line);
    WF_ASSERT(crypto_generichash(digest, sizeof digest, text.data, text.length, master_key,
                                 KEY_SIZE) == 0);
    (void)sodium_bin2hex(handle, WF_HANDLE_TEXT, digest, sizeof digest);
    wf_buffer_fini(&text);
}
