/* Loads the materials that were published in the workspace, such as rating forms and exams, from intake's indexes into
 * a program's book, and makes their IDs.  wf_materials_load() returns early if the index of changes shows nothing new.
 * Otherwise it parses the new versions, and updates the times at which the known ones begin and end.  An exam's text is
 * sealed, and opens only with the desk's key. */
#include "wf_materials.h"

#include "wf_seal.h"
#include "wf_store.h"

#include "endorse/v1/face.pb-c.h"

#include <glib.h>
#include <string.h>

enum { ID_DIGITS = 14 };

void wf_material_make_id(enum wf_material_kind kind, const char *random_seed,
                         char id[static WF_MATERIAL_NAME_MAX + 1])
{
    unsigned attempt = 0;
    do {
        g_autofree char *input = g_strdup_printf("%u %s", attempt++, random_seed);
        g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, input, -1);
        (void)g_snprintf(id, WF_MATERIAL_NAME_MAX + 1, "%s-%.*s", wf_material_kind_code(kind),
                         ID_DIGITS, digest);
    } while (wf_partition(id) != WF_MATERIALS_PARTITION);
}

bool wf_material_is_id(const char *id)
{
    const char *dash = strchr(id, '-');
    return dash && wf_material_kind_of(id) != WF_MATERIAL_KINDS &&
           strspn(dash + 1, "0123456789abcdef") == ID_DIGITS && !dash[1 + ID_DIGITS] &&
           wf_partition(id) == WF_MATERIALS_PARTITION;
}

struct loading {
    const uint8_t *desk_key;
    GHashTable *known; /* the book's published versions by ID */
    GHashTable *added; /* the same for new ones, which join the book once their owners are known */
    char change[WF_MATERIAL_CHANGE_MAX + 1];
    struct wf_materials *book;
    struct wf_error broken;
};

static char *text_of(struct wf_bytes bytes)
{
    return g_strndup(bytes.length ? (const char *)bytes.data : "", bytes.length);
}

static struct wf_material *parse_row(const struct loading *loading, const char *id,
                                     const Endorse__V1__MaterialIndexed *row)
{
    struct wf_bytes stored = {row->text.data, row->text.len};
    struct wf_buffer opened = {0};
    if (wf_material_kind_of(id) == WF_MATERIAL_EXAM) {
        if (!loading->desk_key || !wf_unseal(loading->desk_key, id, stored, &opened))
            return NULL;
        stored = wf_buffer_bytes(&opened);
    }
    g_autofree char *text = text_of(stored);
    g_autofree char *spanish = text_of((struct wf_bytes){row->spanish.data, row->spanish.len});
    wf_buffer_fini(&opened);
    return wf_material_parse(id, text, spanish, NULL);
}

static void take_version(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct loading *loading = context;
    g_autofree char *id = text_of(member);
    Endorse__V1__MaterialIndexed *row =
        endorse__v1__material_indexed__unpack(NULL, value.length, value.data);
    struct wf_material *material = g_hash_table_lookup(loading->known, id);
    if (row && !material && wf_material_is_id(id)) {
        material = parse_row(loading, id, row);
        if (material)
            (void)g_hash_table_replace(loading->added, material->name, material);
    }
    if (row && material) {
        material->since = row->since_ms;
        material->until = row->until_ms;
    } else {
        (void)wf_fail(&loading->broken, WF_BROKEN, "the published version %s cannot be read", id);
    }
    endorse__v1__material_indexed__free_unpacked(row, NULL);
}

static void take_owner(void *context, struct wf_bytes member, struct wf_bytes value)
{
    g_autofree char *id = text_of(member), *association = text_of(value);
    struct wf_material *material = g_hash_table_lookup(((struct loading *)context)->added, id);
    if (material)
        (void)g_strlcpy(material->association, association, sizeof material->association);
}

static void take_change(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct loading *loading = context;
    g_autofree char *name = text_of(member), *change = text_of(value);
    if (strcmp(name, "marks-samples") == 0)
        wf_materials_mark_samples(loading->book);
    else if (strcmp(name, "last") == 0)
        (void)g_strlcpy(loading->change, change, sizeof loading->change);
    if (strcmp(name, "had-work") == 0) {
        g_free(loading->book->had_work);
        loading->book->had_work = g_steal_pointer(&change);
    }
}

static int read_index(struct wf_store *store, const char *name, wf_store_hash_f *each,
                      struct loading *loading, struct wf_error *error)
{
    return wf_store_hash_of(store, WF_INTAKE, WF_MATERIALS_PARTITION, name, each, loading, error);
}

static int read_versions(unsigned kinds, struct wf_store *store, struct loading *loading,
                         struct wf_error *error)
{
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        g_autofree char *name = g_strconcat(WF_MATERIALS_INDEX, wf_material_kind_code(kind), NULL);
        if (kinds >> kind & 1 && read_index(store, name, take_version, loading, error))
            return -1;
    }
    if (loading->broken.code != WF_OK)
        return wf_fail(error, WF_BROKEN, "%s", loading->broken.text);
    /* The desk does not load which association owns a version. */
    if (store->service == WF_DESK)
        return 0;
    return read_index(store, WF_MATERIALS_OWNERS, take_owner, loading, error);
}

static gboolean add_to_book(void *id, void *material, void *book)
{
    (void)id;
    wf_materials_add(book, material);
    return true;
}

int wf_materials_load(struct wf_materials *book, struct wf_store *store, const uint8_t *desk_key,
                      struct wf_error *error)
{
    struct loading loading = {.desk_key = desk_key, .book = book};
    if (read_index(store, WF_MATERIALS_CHANGE, take_change, &loading, error))
        return -1;
    if (strcmp(loading.change, book->change) == 0)
        return 0;
    g_autoptr(GHashTable) known = loading.known = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) added = loading.added =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)wf_material_free);
    for (size_t i = 0; i < book->count; i++) {
        if (book->all[i]->origin == WF_MATERIAL_PUBLISHED)
            (void)g_hash_table_insert(known, book->all[i]->name, book->all[i]);
    }
    if (read_versions(book->kinds, store, &loading, error))
        return -1;
    (void)g_hash_table_foreach_steal(added, add_to_book, book);
    memcpy(book->change, loading.change, sizeof book->change);
    return 0;
}
