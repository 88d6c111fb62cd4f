/* The reason of an entry in the Record, under the key of whomever the entry is about. */
#include "deeds.h"

#include "erasure.h"
#include "wf_keyring.h"
#include "wf_seal.h"

#define PLACE "deeds/reason"

static void name_association(const Endorse__V1__Deed *deed, struct wf_about *about)
{
    if (strcmp(deed->association, STAFF_OPS) != 0)
        (void)g_strlcpy(about->association, deed->association, sizeof about->association);
}

static int find_owner(const struct intake *intake, const Endorse__V1__Deed *deed,
                      struct wf_about *about, struct wf_error *error)
{
    g_auto(GStrv) words = g_strsplit(deed->about, "/", 2);
    *about = (struct wf_about){0};
    if (g_strv_length(words) < 2 || !wf_id_is_valid(words[1]))
        return 0;
    int result =
        erasure_find_owner(wf_worker_store(intake->worker), words[0], words[1], about, error);
    if (strcmp(words[0], "person") == 0)
        name_association(deed, about);
    return result;
}

/* One reason for several people may name any of them, so it needs the keys of all.  WF_NOT_FOUND: one was erased. */
static int join_keys(const struct intake *intake, const Endorse__V1__Deed *deed, bool may_make,
                     uint8_t key[static 32], struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    uint8_t fresh[32], own[32], joined[32];
    int result = 0;
    memset(key, 0, sizeof own);
    for (size_t i = 0; !result && i < deed->n_people; i++) {
        struct wf_about about = {0};
        (void)g_strlcpy(about.person, deed->people[i], sizeof about.person);
        name_association(deed, &about);
        clock->entropy(clock, fresh, sizeof fresh);
        result = wf_personal_key(wf_worker_store(intake->worker), intake->person_key, &about,
                                 may_make ? fresh : NULL, own, error);
        if (result)
            break;
        wf_hmac(own, (struct wf_bytes){key, sizeof own}, joined);
        memcpy(key, joined, sizeof joined);
    }
    explicit_bzero(fresh, sizeof fresh);
    explicit_bzero(own, sizeof own);
    explicit_bzero(joined, sizeof joined);
    return result;
}

static int fail_unless_erased(const struct wf_error *cause, struct wf_error *error)
{
    return cause->code == WF_NOT_FOUND ? 0 : wf_fail(error, cause->code, "%s", cause->text);
}

int deeds_seal_reason(const struct intake *intake, Endorse__V1__Deed *deed,
                      struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_bytes reason = {(const uint8_t *)deed->reason, strlen(deed->reason)};
    struct wf_error cause = {0};
    struct wf_about about;
    uint8_t key[32];
    if (!reason.length)
        return 0;
    if (find_owner(intake, deed, &about, error))
        return -1;
    if (about.person[0] || about.application[0]) {
        int result = erasure_seal(intake, &about, deed->reason, sealed, error);
        deed->reason = (char *)wf_buffer_string(sealed);
        return result;
    }
    deed->reason = (char *)"";
    memcpy(key, wf_keyring_newest(intake->person_key, WF_KEY_SEALS), sizeof key);
    if (deed->n_people && join_keys(intake, deed, true, key, &cause))
        return fail_unless_erased(&cause, error);
    wf_seal(key, PLACE, reason, sealed);
    explicit_bzero(key, sizeof key);
    deed->sealed_reason = (ProtobufCBinaryData){sealed->length, sealed->data};
    return 0;
}

/* Earlier releases sealed every reason under a key of the installation, which no erasure destroys. */
static int open_sealed(const struct intake *intake, const Endorse__V1__Deed *deed,
                       struct wf_buffer *reason, struct wf_error *error)
{
    struct wf_bytes sealed = {deed->sealed_reason.data, deed->sealed_reason.len};
    struct wf_error cause = {0};
    struct wf_about about;
    uint8_t key[32];
    bool is_erased = false;
    if (deed->n_people) {
        if (join_keys(intake, deed, false, key, &cause))
            return fail_unless_erased(&cause, error);
        (void)wf_unseal(key, PLACE, sealed, reason);
        explicit_bzero(key, sizeof key);
        return 0;
    }
    if (find_owner(intake, deed, &about, error) ||
        wf_personal_is_erased(wf_worker_store(intake->worker), &about, &is_erased, error))
        return -1;
    if (!is_erased)
        (void)wf_keyring_unseal(intake->person_key, WF_KEY_SEALS, PLACE, sealed, reason);
    return 0;
}

int deeds_open_reason(const struct intake *intake, const Endorse__V1__Deed *deed,
                      struct wf_buffer *reason, struct wf_error *error)
{
    int result = deed->sealed_reason.len
                     ? open_sealed(intake, deed, reason, error)
                     : wf_personal_open(wf_worker_store(intake->worker), intake->person_key,
                                        deed->reason, reason, error);
    if (deeds_has_reason(deed) && !reason->length)
        wf_buffer_text(reason, WF_ERASED_TEXT);
    return result;
}
