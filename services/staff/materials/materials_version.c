/* Loads and saves the versions of materials, an association's own texts such as its Code of Ethics or an exam, for the
 * other pages of this folder.  The catalog has a "head" for each version that is no draft: all about it but its text.
 * A version is a sample, a file of the installation, or one that was published here.  materials_open() adds the text of
 * the one that the route names.  A route with only the name of a kind opens an empty version, from which a new draft
 * begins. */
#include "materials.h"

#include "wf_outline.h"

#include "materials_texts.def"

/* ---- the catalog ---- */

static void *allocate(struct page *page, size_t size)
{
    return (void *)page_own(page, g_malloc0(size));
}

static struct wf_material *head_of(struct page *page, const json_t *row)
{
    struct wf_material *head = allocate(page, sizeof *head);
    head->kind = wf_material_kind_of(wf_text_in(row, "kind"));
    head->origin = staff_is(row, "origin", "published") ? WF_MATERIAL_PUBLISHED
                   : staff_is(row, "origin", "sample")  ? WF_MATERIAL_SAMPLE
                                                        : WF_MATERIAL_FILE;
    (void)g_strlcpy(head->name, wf_text_in(row, "id"), sizeof head->name);
    (void)g_strlcpy(head->title, wf_text_in(row, "title"), sizeof head->title);
    (void)g_strlcpy(head->association, wf_text_in(row, "association"), sizeof head->association);
    head->version = (int32_t)wf_number_in(row, "number");
    head->categories = (uint16_t)wf_number_in(row, "categories");
    head->age_lines = (uint8_t)wf_number_in(row, "ageLines");
    for (size_t line = 0; line < WF_AGE_LINES; line++)
        head->gaps[line] =
            (uint16_t)json_integer_value(json_array_get(json_object_get(row, "gaps"), line));
    head->from = (wf_date)wf_number_in(row, "from");
    head->since = wf_number_in(row, "since");
    head->until = wf_number_in(row, "until");
    return head;
}

bool materials_ask_catalog(struct page *page, struct materials_catalog *catalog)
{
    const json_t *rows = staff_ask_rows(page, WF_MESSAGE_MATERIALS_ASKED, "intake",
                                        json_pack("{ss}", "view", "list"));
    *catalog = (struct materials_catalog){
        .book.all = allocate(page, (json_array_size(rows) + 1) * sizeof(struct wf_material *)),
        .drafts = page_keep(page, THOSE_IN(row, rows, staff_is(row, "origin", "draft")))};
    FOR_EACH_IN (row, rows) {
        if (!staff_is(row, "origin", "draft"))
            catalog->book.all[catalog->book.count++] = head_of(page, row);
    }
    return rows != NULL;
}

const char *materials_key(struct page *page, const struct wf_material *head)
{
    if (head->origin == WF_MATERIAL_PUBLISHED)
        return head->name;
    const char *name = page_format(page, "%s %d %s", head->association, head->version, head->name);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, name, -1);
    return page_format(page, "%s-file-%.12s", wf_material_kind_code(head->kind), digest);
}

struct wf_material *materials_find(struct page *page, const struct wf_materials *book,
                                   const char *key)
{
    for (size_t i = 0; i < book->count; i++) {
        if (strcmp(materials_key(page, book->all[i]), key) == 0)
            return book->all[i];
    }
    return NULL;
}

/* ---- one version ---- */

json_t *materials_ask_stored(struct page *page, const char *id)
{
    return staff_ask_list(page, WF_MESSAGE_MATERIAL_ASKED,
                          page_format(page, "intake/material/%s", id),
                          json_pack("{ss}", "view", "one"));
}

static json_t *ask_version(struct page *page, const struct materials_version *version,
                           const char *key)
{
    const struct wf_material *file = version->head;
    const char *kind = wf_material_kind_code(version->kind);
    if (wf_material_is_id(key))
        return materials_ask_stored(page, key);
    if (file)
        return staff_ask_list(page, WF_MESSAGE_MATERIALS_ASKED, "intake",
                              json_pack("{ss ss ss si ss}", "view", "file", "kind", kind, "id",
                                        file->name, "number", file->version, "association",
                                        file->association));
    return strcmp(key, kind) == 0 ? page_keep(page, json_object()) : NULL;
}

static const char *part_of(struct page *page, const json_t *answer, const char *part)
{
    struct wf_buffer words = {0};
    FOR_EACH_IN (piece, json_object_get(answer, "rows")) {
        if (staff_is(piece, "part", part))
            wf_buffer_text(&words, wf_text_in(piece, "words"));
    }
    return page_own_buffer(page, &words);
}

/* Fills a version that has its kind and its catalog. */
static bool load(struct page *page, struct materials_version *version, const char *key)
{
    version->head = materials_find(page, &version->catalog.book, key);
    const json_t *answer = ask_version(page, version, key);
    if (!answer)
        return false;
    version->title = wf_text_in(answer, "title");
    version->outline = part_of(page, answer, "outline");
    version->text = part_of(page, answer, "text");
    version->spanish = part_of(page, answer, "spanish");
    version->refusal = wf_text_in(answer, "refusal");
    version->revision = (uint32_t)wf_number_in(answer, "version");
    version->is_ours = wf_flag_in(answer, "isOurs");
    version->is_retired = wf_number_in(answer, "until") != 0;
    version->is_draft = version->is_ours && !version->is_retired && !wf_number_in(answer, "since");
    return true;
}

bool materials_open(struct page *page, struct materials_version *version)
{
    *version = (struct materials_version){.kind = wf_material_kind_of(page->id)};
    if (version->kind != WF_MATERIAL_KINDS && materials_ask_catalog(page, &version->catalog) &&
        load(page, version, page->id))
        return true;
    page_not_found(page);
    return false;
}

bool materials_open_other(struct page *page, const struct materials_version *version,
                          const char *key, struct materials_version *other)
{
    *other = (struct materials_version){.kind = version->kind, .catalog = version->catalog};
    return materials_find(page, &other->catalog.book, key) && load(page, other, key);
}

bool materials_may_change(const struct page *page, enum wf_material_kind kind)
{
    return page->role != STAFF_AUDITOR &&
           (kind == WF_MATERIAL_EXAM) == (page->role == STAFF_CHIEF_READER);
}

bool materials_open_to_change(struct page *page, struct materials_version *version)
{
    if (materials_may_change(page, wf_material_kind_of(page->id)))
        return materials_open(page, version);
    page_not_found(page);
    return false;
}

struct wf_material *materials_parse(const struct materials_version *version)
{
    if (!version->text[0])
        return NULL;
    return wf_material_parse(wf_material_kind_code(version->kind), version->text, version->spanish,
                             NULL);
}

json_t *materials_typed(struct page *page, const struct materials_version *version)
{
    json_t *typed = page_keep(page, json_loads(version->outline, 0, NULL));
    if (json_is_object(typed))
        return typed;
    struct wf_material *material = materials_parse(version);
    typed = page_keep(page, material ? wf_outline_of(material) : json_object());
    wf_material_free(material);
    return typed;
}

/* ---- saving ---- */

const char *materials_new_id(struct page *page, enum wf_material_kind kind)
{
    char id[WF_MATERIAL_NAME_MAX + 1];
    wf_material_make_id(kind, page->web.form_id, id);
    return page_format(page, "%s", id);
}

uint32_t materials_revision_sent(struct page *page)
{
    return (uint32_t)g_ascii_strtoull(page_field(page, "revision"), NULL, 10);
}

/* A title that is too long is a problem of the draft, but must not keep it from being saved. */
static const char *short_title(struct page *page, const char *title)
{
    const char *end = NULL;
    (void)g_utf8_validate_len(title, strnlen(title, WF_MATERIAL_TITLE_MAX), &end);
    char *cut = g_strdelimit(g_strndup(title, (size_t)(end - title)), "\t\n", ' ');
    return page_own(page, g_strstrip(cut));
}

static ProtobufCBinaryData data_of(const char *text)
{
    return (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
}

bool materials_save(struct page *page, const char *id, const struct materials_version *draft)
{
    Endorse__V1__MaterialSaved saved = ENDORSE__V1__MATERIAL_SAVED__INIT;
    saved.title = short_title(page, draft->title);
    saved.outline = data_of(draft->outline);
    saved.text = data_of(draft->text);
    saved.spanish = data_of(draft->spanish);
    saved.version = draft->revision;
    size_t size = saved.outline.len + saved.text.len + saved.spanish.len;
    if (size > WF_MATERIAL_BYTES_MAX) {
        page_problem(page, NULL, TEXT_TOO_MUCH_TEXT);
        return false;
    }
    struct page_call call = {.message = WF_MESSAGE_MATERIAL_SAVED,
                             .to = page_format(page, "intake/material/%s", id),
                             .payload = &saved.base};
    return page_act(page, &call)->is_ok;
}

void materials_record(struct page *page, const char *what, const char *id, const char *title)
{
    enum wf_material_kind kind = wf_material_kind_of(id);
    const char *name = kind == WF_MATERIAL_EXAM || !title[0] ? materials_kind_name(kind)
                                                             : short_title(page, title);
    staff_record(
        page, &(struct staff_record_entry){.what = page_format_text(page, what, {"material", name}),
                                           .about = page_format(page, "material/%s", id),
                                           .is_independent = true});
}
