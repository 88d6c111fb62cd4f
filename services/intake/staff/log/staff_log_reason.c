/* Seals and opens the reason of an entry in the Record, the log of staff's acts.  A reason may speak of a person, so it
 * is sealed under the key of whomever the entry is about, and their erasure destroys it.  An entry about several people
 * gets a key for the group, and one about no one gets the installation's key. */
#include "staff_log.h"

#include "erasure.h"
#include "wf_keyring.h"
#include "wf_seal.h"

#define SEAL_LABEL "deeds/reason"

static void name_association(const Endorse__V1__Deed *line, struct wf_about *about)
{
    if (strcmp(line->association, STAFF_OPS) != 0 && strcmp(line->association, STAFF_NETWORK) != 0)
        (void)g_strlcpy(about->association, line->association, sizeof about->association);
}

static int find_owner(const struct intake *intake, const Endorse__V1__Deed *line,
                      struct wf_about *about, struct wf_error *error)
{
    g_auto(GStrv) words = g_strsplit(line->about, "/", 2);
    *about = (struct wf_about){0};
    if (g_strv_length(words) < 2 || !wf_id_is_valid(words[1]))
        return 0;
    int result = erasure_find_owner(intake, words[0], words[1], false, about, error);
    if (strcmp(words[0], "person") == 0)
        name_association(line, about);
    return result;
}

/* A standing is "<association>~<person>". */
static const char *subject_of(const Endorse__V1__Deed *line, size_t i)
{
    const char *tilde = strchr(line->people[i], '~');
    return tilde ? tilde + 1 : line->people[i];
}

static struct wf_about about_one(const Endorse__V1__Deed *line, size_t i)
{
    struct wf_about one = {0};
    (void)g_strlcpy(one.person, subject_of(line, i), sizeof one.person);
    memcpy(one.application, one.person, sizeof one.application);
    name_association(line, &one);
    return one;
}

/* Names a key of its own in `about` for a reason about several people.  The reason may name any of them, so the
 * erasure of any destroys that key.  `about` stays empty if one of them was erased already. */
static int find_group(const struct intake *intake, const Endorse__V1__Deed *line,
                      struct wf_about *about, struct wf_error *error)
{
    g_autofree char *entry = g_strconcat(line->association, "/", line->id, NULL);
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, entry, -1);
    bool is_erased = false;
    for (size_t i = 0; i < line->n_people; i++) {
        struct wf_about one = about_one(line, i);
        wf_personal_foresee(wf_worker_store(intake->worker), &one);
    }
    for (size_t i = 0; i < line->n_people && !is_erased; i++) {
        struct wf_about one = about_one(line, i);
        if (wf_personal_is_erased(wf_worker_store(intake->worker), &one, &is_erased, error))
            return -1;
    }
    if (!is_erased)
        (void)g_snprintf(about->application, sizeof about->application, "group-%.32s", hash);
    return 0;
}

void staff_log_list_group(const Endorse__V1__Deed *line, struct wf_plan *plan)
{
    struct wf_about owner, scope = {0};
    if (!line->n_people || !wf_personal_owner(line->reason, &owner))
        return;
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    for (size_t i = 0; i < line->n_people; i++)
        g_ptr_array_add(ids, (char *)subject_of(line, i));
    /* Why an account was tied to a record also speaks of the account's owner. */
    if (g_str_has_prefix(line->about, "account/"))
        g_ptr_array_add(ids, (char *)line->about + strlen("account/"));
    name_association(line, &scope);
    erasure_list_group(plan, owner.application, scope.association, ids);
}

int staff_log_seal_reason(const struct intake *intake, Endorse__V1__Deed *line,
                          struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_bytes reason = wf_bytes_of(line->reason);
    struct wf_about about = {0};
    if (!reason.length)
        return 0;
    if (line->n_people ? find_group(intake, line, &about, error)
                       : find_owner(intake, line, &about, error))
        return -1;
    if (about.person[0] || about.application[0] || line->n_people) {
        int result = erasure_seal(intake, &about, line->reason, sealed, error);
        line->reason = wf_buffer_string(sealed);
        return result;
    }
    line->reason = "";
    wf_seal(wf_keyring_newest(intake->person_key, WF_KEY_SEALS), SEAL_LABEL, reason, sealed);
    line->sealed_reason = (ProtobufCBinaryData){sealed->length, sealed->data};
    return 0;
}

/* Opens a reason that is sealed under the installation's key, unless its subject was erased.  Earlier releases
 * sealed every reason that way, and no erasure destroys that key. */
static int open_sealed(const struct intake *intake, const Endorse__V1__Deed *line,
                       struct wf_buffer *reason, struct wf_error *error)
{
    struct wf_bytes sealed = {line->sealed_reason.data, line->sealed_reason.len};
    struct wf_about about;
    bool is_erased = false;
    if (find_owner(intake, line, &about, error) ||
        wf_personal_is_erased(wf_worker_store(intake->worker), &about, &is_erased, error))
        return -1;
    if (!is_erased)
        (void)wf_keyring_unseal(intake->person_key, WF_KEY_SEALS, SEAL_LABEL, sealed, reason);
    return 0;
}

int staff_log_open_reason(const struct intake *intake, const Endorse__V1__Deed *line,
                          struct wf_buffer *reason, struct wf_error *error)
{
    int result = line->sealed_reason.len
                     ? open_sealed(intake, line, reason, error)
                     : wf_personal_open(wf_worker_store(intake->worker), intake->person_key,
                                        line->reason, reason, error);
    if (staff_log_has_reason(line) && !reason->length)
        wf_buffer_text(reason, WF_ERASED_TEXT);
    return result;
}
