/* Reads an association's branding from the hashes that intake keeps in its store: its name, color, and contact, its
 * logo, and its own wording of letters.  The stored details are laid over defaults from the policy.  wf_brandings_of()
 * caches them for a second, and keeps the last good ones if the store cannot be read. */
#include "wf_branding.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define FRESH_FOR WF_SECOND

static bool begins_with(struct wf_bytes bytes, const char *text)
{
    return bytes.length >= strlen(text) && memcmp(bytes.data, text, strlen(text)) == 0;
}

static bool equals(struct wf_bytes bytes, const char *text)
{
    return bytes.length == strlen(text) && begins_with(bytes, text);
}

static int read_index(struct wf_store *intake, const char *index, const char *id,
                      wf_store_hash_f *each, void *context, struct wf_error *error)
{
    g_autofree char *name = g_strconcat(index, id, NULL);
    return wf_store_hash(intake, wf_partition(id), name, each, context, error);
}

/* ---- name, color, contact ---- */

void wf_branding_default(const struct wf_association *association, struct wf_branding *branding)
{
    static const char *const languages[] = {
        [WF_LANGUAGE_OF_BROWSER] = "", [WF_LANGUAGE_ENGLISH] = "en", [WF_LANGUAGE_SPANISH] = "es"};
    *branding = (struct wf_branding){.contact = association->contact};
    (void)g_strlcpy(branding->name, association->name, sizeof branding->name);
    (void)g_strlcpy(branding->reply_to, association->contact.email, sizeof branding->reply_to);
    (void)g_strlcpy(branding->language, languages[association->language],
                    sizeof branding->language);
}

/* Copies one member of the stored hash into the branding.  An empty value leaves the default in place. */
static void take_detail(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct wf_branding *branding = context;
    if (!value.length)
        return;
    g_autofree char *text = g_strndup((const char *)value.data, value.length);
    const struct {
        const char *name;
        char *to;
        size_t size;
    } fields[] = {
#define BRANDING_FIELD(number, field, place) {#field, branding->place, sizeof branding->place},
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
        {"pay-text", branding->paying.text, sizeof branding->paying.text},
        {"pay-link", branding->paying.link, sizeof branding->paying.link},
        {"join-link", branding->paying.join_link, sizeof branding->paying.join_link},
        {"logo", branding->logo, sizeof branding->logo}};
    for (size_t i = 0; i < G_N_ELEMENTS(fields); i++) {
        if (equals(member, fields[i].name))
            (void)g_strlcpy(fields[i].to, text, fields[i].size);
    }
    if (equals(member, "version"))
        branding->version = (uint32_t)strtoul(text, NULL, 10);
    branding->has_own_pages |= equals(member, "own-pages");
    if (equals(member, "inactive-list"))
        branding->inactive_list =
            equals(value, "shown") ? WF_INACTIVE_LIST_SHOWN : WF_INACTIVE_LIST_HIDDEN;
}

struct association_search {
    const char *association;
    bool is_found;
};

static void take_from_start(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct association_search *search = context;
    (void)value;
    search->is_found |= equals(member, search->association);
}

/* The inactive registry is shown only if the policy allows it and a coordinator has confirmed it.
 * No confirmation is needed if the policy allowed it from the installation's first day. */
static int settle_inactive_list(struct wf_store *intake, const struct wf_association *association,
                                struct wf_branding *branding, struct wf_error *error)
{
    struct association_search search = {.association = association->id};
    if (!association->shows_inactive && branding->inactive_list == WF_INACTIVE_LIST_SHOWN)
        branding->inactive_list = WF_INACTIVE_LIST_HIDDEN;
    if (!association->shows_inactive || branding->inactive_list != WF_INACTIVE_LIST_UNDECIDED)
        return 0;
    int result =
        wf_store_hash(intake, 0, WF_BRANDING_INACTIVE_FROM_START, take_from_start, &search, error);
    if (search.is_found)
        branding->inactive_list = WF_INACTIVE_LIST_SHOWN;
    return result;
}

int wf_branding_read(struct wf_store *intake, const struct wf_association *association,
                     struct wf_branding *branding, struct wf_error *error)
{
    wf_branding_default(association, branding);
    /* Unless one is stored, `reply_to` follows the contact's address, which the stored details may change. */
    branding->reply_to[0] = '\0';
    if (read_index(intake, WF_BRANDING_DETAILS, association->id, take_detail, branding, error) ||
        settle_inactive_list(intake, association, branding, error)) {
        wf_branding_default(association, branding);
        return -1;
    }
    if (!branding->reply_to[0])
        (void)g_strlcpy(branding->reply_to, branding->contact.email, sizeof branding->reply_to);
    wf_color_on_dark(branding->color, branding->dark_color);
    wf_color_on_light(branding->color, branding->color);
    return 0;
}

/* The association's cache slot. One that has none yet takes the slot that expired first. */
static struct wf_kept_branding *slot_of(struct wf_brandings *brandings,
                                        const struct wf_association *association)
{
    struct wf_kept_branding *stalest = brandings->kept;
    for (size_t i = 0; i < G_N_ELEMENTS(brandings->kept); i++) {
        if (strcmp(brandings->kept[i].id, association->id) == 0)
            return &brandings->kept[i];
        if (brandings->kept[i].until < stalest->until)
            stalest = &brandings->kept[i];
    }
    (void)g_strlcpy(stalest->id, association->id, sizeof stalest->id);
    stalest->until = 0;
    wf_branding_default(association, &stalest->branding);
    return stalest;
}

const struct wf_branding *wf_brandings_of(struct wf_brandings *brandings, struct wf_store *intake,
                                          const struct wf_association *association, wf_time now)
{
    struct wf_kept_branding *kept = slot_of(brandings, association);
    struct wf_error error = {0};
    struct wf_branding fresh;
    if (now < kept->until)
        return &kept->branding;
    kept->until = now + FRESH_FOR;
    if (intake && wf_branding_read(intake, association, &fresh, &error) == 0)
        kept->branding = fresh;
    return &kept->branding;
}

/* ---- logo and texts ---- */

struct reading {
    struct wf_buffer *value;
    size_t begin;
    bool has_draft;
};

static void take_value(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    reading->has_draft |= equals(member, "draft");
    if (!equals(member, "value"))
        return;
    reading->value->length = reading->begin; /* a member may come twice */
    wf_buffer_append(reading->value, value.data, value.length);
}

int wf_branding_logo(struct wf_store *intake, const char *association, struct wf_buffer *picture,
                     struct wf_error *error)
{
    struct reading reading = {.value = picture, .begin = picture->length};
    return read_index(intake, WF_BRANDING_LOGO, association, take_value, &reading, error);
}

const char *wf_branding_logo_type(struct wf_bytes picture)
{
    if (begins_with(picture, "\x89PNG\r\n\x1a\n"))
        return "image/png";
    return begins_with(picture, "\xff\xd8\xff") ? "image/jpeg" : NULL;
}

void wf_branding_wording_id(const char *association, const char *letter, const char *language,
                            char id[static WF_ID_MAX + 1])
{
    (void)g_snprintf(id, WF_ID_MAX + 1, "%s~%s~%s", association, language, letter);
}

int wf_branding_wording(struct wf_store *intake, const char *id, struct wf_buffer *text,
                        bool *has_draft, struct wf_error *error)
{
    struct reading reading = {.value = text, .begin = text->length};
    int result = read_index(intake, WF_BRANDING_WORDING, id, take_value, &reading, error);
    if (has_draft)
        *has_draft = reading.has_draft;
    return result;
}
