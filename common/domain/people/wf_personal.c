/* Seals free text about a person, such as the reason for a decision, so that an erasure destroys it.  derive() starts
 * from the person's key, or from a key of the installation if there is no person, and mixes in the secrets of the
 * association and the application that the text is about.  An erasure first stores a "mark" and then deletes one
 * secret; the mark keeps it from being made again.
 *
 * `fresh` is random bytes from which missing secrets are made when sealing, and is NULL when opening.  A text whose key
 * is gone is no error: the output stays empty.  See proto/SPEC.md, "Personal data". */
#include "wf_personal.h"

#include "wf_keyring.h"
#include "wf_people.h"
#include "wf_seal.h"
#include "wf_store_round.h"

#include <glib.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

enum { KEY_SIZE = 32, NAME_SIZE = 2 * WF_ID_MAX + 32, HEAD_SIZE = WF_SEALED_MAX(0) };
enum { BASE64 = sodium_base64_VARIANT_URLSAFE_NO_PADDING };
enum secret { AT_ASSOCIATION, OF_APPLICATION, SECRETS };

/* False if the text needs no such secret. */
static bool find_secret(const struct wf_about *about, enum secret secret,
                        char name[static NAME_SIZE], unsigned *partition)
{
    if (secret == OF_APPLICATION) {
        (void)snprintf(name, NAME_SIZE, "texts:application/%s", about->application);
        *partition = wf_partition(about->application);
        return about->application[0];
    }
    (void)snprintf(name, NAME_SIZE, "texts:person/%s/%s", about->person, about->association);
    *partition = wf_partition(about->person);
    return about->person[0] && about->association[0];
}

/* Mixes the secrets into `key`.  Without `fresh` none is made, and a missing one is WF_NOT_FOUND. */
static int mix_secrets(struct wf_store *intake, const struct wf_about *about, const uint8_t *fresh,
                       uint8_t key[static KEY_SIZE], struct wf_error *error)
{
    int result = 0;
    for (enum secret secret = 0; !result && secret < SECRETS; secret++) {
        char name[NAME_SIZE];
        unsigned partition = 0;
        uint8_t made[KEY_SIZE];
        struct wf_buffer stored = {0};
        if (!find_secret(about, secret, name, &partition))
            continue;
        if (fresh) /* derived by name, so that one secret reveals no other */
            wf_hmac(fresh, wf_bytes_of(name), made);
        result =
            fresh ? wf_store_accepted_secret(intake, partition, name,
                                             (struct wf_bytes){made, KEY_SIZE}, &stored, error)
                  : wf_store_secret(intake, partition, name, (struct wf_bytes){0}, &stored, error);
        if (!result) {
            wf_hmac(key, wf_buffer_bytes(&stored), made);
            memcpy(key, made, KEY_SIZE);
            explicit_bzero(stored.data, stored.length);
        }
        explicit_bzero(made, sizeof made);
        wf_buffer_fini(&stored);
    }
    return result;
}

/* ---- marks ---- */

enum mark { EVERYWHERE, ONE_ASSOCIATION, APPLICATION, MARKS };

/* False if `about` lacks that part. */
static bool find_mark(const struct wf_about *about, enum mark mark, char name[static NAME_SIZE],
                      unsigned *partition)
{
    if (mark == APPLICATION) {
        (void)snprintf(name, NAME_SIZE, "texts:erased/application/%s", about->application);
        *partition = wf_partition(about->application);
        return about->application[0];
    }
    (void)snprintf(name, NAME_SIZE, "texts:erased/person/%s/%s", about->person,
                   mark == ONE_ASSOCIATION ? about->association : "");
    *partition = wf_partition(about->person);
    return about->person[0] && (mark == EVERYWHERE || about->association[0]);
}

int wf_personal_is_erased(struct wf_store *intake, const struct wf_about *about, bool *is_erased,
                          struct wf_error *error)
{
    char names[MARKS][NAME_SIZE];
    struct wf_secret_read reads[MARKS] = {0};
    size_t count = 0;
    for (enum mark mark = 0; mark < MARKS; mark++) {
        reads[count].name = names[mark];
        count += find_mark(about, mark, names[mark], &reads[count].partition);
    }
    int result = count ? wf_store_secrets(intake, reads, count, error) : 0;
    *is_erased = false;
    for (size_t i = 0; i < count; i++) {
        *is_erased |= reads[i].value.length > 0;
        wf_buffer_fini(&reads[i].value);
    }
    return result;
}

static int put_mark(struct wf_store *intake, const struct wf_about *about, enum mark mark,
                    struct wf_error *error)
{
    char name[NAME_SIZE];
    unsigned partition = 0;
    struct wf_buffer stored = {0};
    WF_ASSERT(find_mark(about, mark, name, &partition));
    int result = wf_store_accepted_secret(
        intake, partition, name, (struct wf_bytes){(const uint8_t *)"1", 1}, &stored, error);
    wf_buffer_fini(&stored);
    return result;
}

/* ---- texts ---- */

static void write_head(const struct wf_about *about, char head[static HEAD_SIZE])
{
    (void)snprintf(head, HEAD_SIZE, WF_SEALED_PREFIX "%s/%s/%s/", about->person, about->association,
                   about->application);
}

void wf_personal_foresee(struct wf_store *intake, const struct wf_about *about)
{
    char name[NAME_SIZE];
    unsigned partition = 0;
    wf_people_key_name(name, about->person);
    if (about->person[0])
        wf_store_foresee(intake, wf_partition(about->person), name);
    for (enum mark mark = 0; mark < MARKS; mark++) {
        if (find_mark(about, mark, name, &partition))
            wf_store_foresee(intake, partition, name);
    }
    for (enum secret secret = 0; secret < SECRETS; secret++) {
        if (find_secret(about, secret, name, &partition))
            wf_store_foresee(intake, partition, name);
    }
}

/* Derives a text's key. If the text has no person, `key` must hold an installation key on entry. */
static int derive(struct wf_store *intake, const uint8_t *master_key, const struct wf_about *about,
                  const uint8_t *fresh, uint8_t key[static KEY_SIZE], struct wf_error *error)
{
    uint8_t own[KEY_SIZE];
    bool is_erased = false;
    wf_personal_foresee(intake, about);
    if (fresh && wf_personal_is_erased(intake, about, &is_erased, error))
        return -1;
    if (is_erased)
        return wf_fail(error, WF_NOT_FOUND, "no key is made after an erasure");
    int result = 0;
    if (about->person[0] && fresh) {
        wf_hmac(fresh, (struct wf_bytes){0}, own);
        result = wf_people_key(intake, master_key, about->person, own, key, error);
        explicit_bzero(own, sizeof own);
    } else if (about->person[0]) {
        result = wf_people_read_key(intake, master_key, about->person, key, error);
    }
    return result ? -1 : mix_secrets(intake, about, fresh, key, error);
}

int wf_personal_seal(struct wf_store *intake, const uint8_t master_key[static 32],
                     const struct wf_about *about, const char *text, const uint8_t fresh[static 32],
                     struct wf_buffer *sealed, struct wf_error *error)
{
    char head[HEAD_SIZE];
    uint8_t key[KEY_SIZE];
    struct wf_buffer bytes = {0};
    struct wf_error cause = {0};
    memcpy(key, wf_keyring_newest(master_key, WF_KEY_SEALS), KEY_SIZE);
    int result = derive(intake, master_key, about, fresh, key, &cause);
    if (!result) {
        write_head(about, head);
        wf_seal_deterministic(key, head, wf_bytes_of(text), &bytes);
        size_t size = sodium_base64_ENCODED_LEN(bytes.length, BASE64);
        char *digits = g_malloc(size);
        wf_buffer_text(sealed, head);
        wf_buffer_text(sealed, sodium_bin2base64(digits, size, bytes.data, bytes.length, BASE64));
        g_free(digits);
    }
    explicit_bzero(key, sizeof key);
    wf_buffer_fini(&bytes);
    return result && cause.code != WF_NOT_FOUND ? wf_fail(error, cause.code, "%s", cause.text) : 0;
}

static bool read_id(const char **at, char id[static WF_ID_MAX + 1])
{
    size_t length = strcspn(*at, "/");
    if (length > WF_ID_MAX || (*at)[length] != '/')
        return false;
    memcpy(id, *at, length);
    id[length] = '\0';
    *at += length + 1;
    return !length || wf_id_is_valid(id);
}

/* False for a text that is not sealed. */
static bool take_apart(const char *sealed, struct wf_about *about, struct wf_buffer *bytes)
{
    if (!g_str_has_prefix(sealed, WF_SEALED_PREFIX))
        return false;
    const char *at = sealed + strlen(WF_SEALED_PREFIX);
    if (!read_id(&at, about->person) || !read_id(&at, about->association) ||
        !read_id(&at, about->application))
        return false;
    wf_buffer_reserve(bytes, strlen(at) + 1);
    return sodium_base642bin(bytes->data, strlen(at), at, strlen(at), NULL, &bytes->length, NULL,
                             BASE64) == 0 &&
           bytes->length >= WF_SEAL_EXTRA;
}

/* The key that opened the last text.  Deriving one takes three round trips. */
struct last_key {
    char head[HEAD_SIZE];
    uint8_t key[KEY_SIZE];
};

/* A text without a person rests on a key of the installation, which may have been rotated since. */
static int unseal(struct wf_store *intake, const uint8_t *master_key, const struct wf_about *about,
                  struct wf_bytes bytes, struct last_key *last, struct wf_buffer *text,
                  struct wf_error *error)
{
    struct wf_keyring ring = wf_keyring_of(master_key, WF_KEY_SEALS);
    char head[HEAD_SIZE];
    uint8_t key[KEY_SIZE];
    int result = 0;
    write_head(about, head);
    if (strcmp(last->head, head) == 0 && wf_unseal(last->key, head, bytes, text))
        return 0;
    for (unsigned i = 0; !result && i < (about->person[0] ? 1 : ring.count); i++) {
        memcpy(key, ring.keys[i], KEY_SIZE);
        result = derive(intake, master_key, about, NULL, key, error);
        if (!result && wf_unseal(key, head, bytes, text)) {
            memcpy(last->head, head, HEAD_SIZE);
            memcpy(last->key, key, KEY_SIZE);
            break;
        }
    }
    explicit_bzero(key, sizeof key);
    return result;
}

static int open_text(struct wf_store *intake, const uint8_t *master_key, const char *sealed,
                     struct last_key *last, struct wf_buffer *text, struct wf_error *error)
{
    struct wf_about about;
    struct wf_buffer bytes = {0};
    struct wf_error cause = {0};
    int result = 0;
    if (take_apart(sealed, &about, &bytes))
        result = unseal(intake, master_key, &about, wf_buffer_bytes(&bytes), last, text, &cause);
    else
        wf_buffer_text(text, sealed);
    wf_buffer_fini(&bytes);
    return result && cause.code != WF_NOT_FOUND ? wf_fail(error, cause.code, "%s", cause.text) : 0;
}

int wf_personal_open(struct wf_store *intake, const uint8_t master_key[static 32],
                     const char *sealed, struct wf_buffer *text, struct wf_error *error)
{
    struct last_key last = {0};
    int result = open_text(intake, master_key, sealed, &last, text, error);
    explicit_bzero(&last, sizeof last);
    return result;
}

int wf_personal_open_objects(struct wf_store *intake, const uint8_t master_key[static 32],
                             json_t *sealed, struct wf_error *error)
{
    struct last_key last = {0};
    struct wf_buffer text = {0};
    int result = 0;
    for (void *at = json_object_iter(sealed); at && !result;
         at = json_object_iter_next(sealed, at)) {
        wf_buffer_clear(&text);
        result = open_text(intake, master_key, json_string_value(json_object_iter_value(at)), &last,
                           &text, error);
        json_t *opened = json_loads(wf_buffer_string(&text), 0, NULL);
        (void)json_object_iter_set_new(sealed, at, opened ? opened : json_object());
    }
    explicit_bzero(&last, sizeof last);
    wf_buffer_fini(&text);
    return result;
}

bool wf_personal_owner(const char *sealed, struct wf_about *about)
{
    struct wf_buffer bytes = {0};
    bool is_sealed = take_apart(sealed, about, &bytes);
    wf_buffer_fini(&bytes);
    return is_sealed;
}

int wf_personal_forget(struct wf_store *intake, const struct wf_about *about,
                       struct wf_error *error)
{
    char name[NAME_SIZE];
    unsigned partition = 0;
    enum mark mark = about->application[0]   ? APPLICATION
                     : about->association[0] ? ONE_ASSOCIATION
                                             : EVERYWHERE;
    if (put_mark(intake, about, mark, error))
        return -1;
    if (mark == EVERYWHERE)
        return wf_people_forget(intake, about->person, error);
    (void)find_secret(about, mark == ONE_ASSOCIATION ? AT_ASSOCIATION : OF_APPLICATION, name,
                      &partition);
    return wf_store_forget(intake, partition, name, error) < 0 ? -1 : 0;
}

int wf_personal_admit(struct wf_store *intake, const char *account, struct wf_error *error)
{
    struct wf_about about = {0};
    char name[NAME_SIZE];
    unsigned partition = 0;
    (void)g_strlcpy(about.person, account, sizeof about.person);
    (void)find_mark(&about, EVERYWHERE, name, &partition);
    return wf_store_forget(intake, partition, name, error) < 0 ? -1 : 0;
}
