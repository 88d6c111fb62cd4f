/* The book of materials: a program's versions of the Code of Ethics, the agreement, competencies, rating forms, and
 * exams.  This file owns the book's memory, and fills it from folders through the parser that `kinds` names for each
 * kind.  wf_materials_read() reads into a fresh book, so a mistake leaves the old one intact, and it keeps the versions
 * that were published in the workspace (material_store.c).
 *
 * A "sample" is an invented text that Endorse ships.  It is recognized by its digest. */
#include "wf_materials.h"

#include "wf_competencies.h"
#include "wf_conf_folder.h"
#include "wf_conf_text.h"
#include "wf_ethics.h"
#include "wf_exam_form.h"
#include "wf_form.h"
#include "wf_format_text.h"

#include <glib.h>
#include <string.h>

#include "material_kind_texts.def"

static const struct {
    const char *ending;
    /* Fills the material from its sources.  `others` are the files that were read before it. */
    int (*parse)(struct wf_material *material, const struct wf_materials *others,
                 struct wf_error *error);
} kinds[WF_MATERIAL_KINDS] = {
    [WF_MATERIAL_ETHICS] = {".txt", wf_ethics_parse},
    [WF_MATERIAL_AGREEMENT] = {".agreement", wf_ethics_parse},
    [WF_MATERIAL_COMPETENCIES] = {".competencies", wf_competencies_parse},
    [WF_MATERIAL_RATING] = {".conf", wf_form_parse},
    [WF_MATERIAL_EXAM] = {".conf", wf_exam_form_parse},
};

const char *wf_material_ending(enum wf_material_kind kind)
{
    return kinds[kind].ending;
}

const char *wf_material_kind_name(enum wf_material_kind kind)
{
    static const char *const names[WF_MATERIAL_KINDS] = {TEXT_KIND_ETHICS, TEXT_KIND_AGREEMENT,
                                                         TEXT_KIND_COMPETENCIES, TEXT_KIND_RATING,
                                                         TEXT_KIND_EXAM};
    return names[kind];
}

static void drop_sources(struct wf_material *material)
{
    g_clear_pointer(&material->source.path, g_free);
    g_clear_pointer(&material->source.text, g_free);
    g_clear_pointer(&material->spanish_source.path, g_free);
    g_clear_pointer(&material->spanish_source.text, g_free);
}

void wf_material_free(struct wf_material *material)
{
    if (!material)
        return;
    drop_sources(material);
    if (material->kind == WF_MATERIAL_COMPETENCIES)
        json_decref(material->body);
    else
        g_free(material->body);
    g_free(material->spanish);
    g_free(material);
}

struct wf_materials *wf_materials_new(void)
{
    return g_new0(struct wf_materials, 1);
}

void wf_materials_free(struct wf_materials *book)
{
    if (!book)
        return;
    for (size_t i = 0; i < book->count; i++)
        wf_material_free(book->all[i]);
    g_free(book->all);
    g_free(book->had_work);
    g_free(book);
}

void wf_materials_add(struct wf_materials *book, struct wf_material *material)
{
    book->all = g_renew(struct wf_material *, book->all, book->count + 1);
    book->all[book->count++] = material;
}

void wf_materials_mark_samples(struct wf_materials *book)
{
    book->marks_samples = true;
    for (size_t i = 0; i < book->count; i++)
        book->all[i]->is_marked = book->all[i]->origin == WF_MATERIAL_SAMPLE;
}

/* A copy is still the sample after an editor has changed its comments or spacing. */
static uint8_t sample_row(const struct wf_material *material)
{
    static const char *const samples[] = {
#define WF_SAMPLE(digest) digest,
#include "samples.def"
#undef WF_SAMPLE
        NULL};
    g_autofree char *text = g_strdup(material->source.text);
    gssize length = 0;
    if (kinds[material->kind].parse != wf_ethics_parse)
        wf_conf_text_blank(text);
    for (const char *at = text; *at; at++) {
        if (!g_ascii_isspace(*at))
            text[length++] = *at;
    }
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, length);
    for (uint8_t row = 0; samples[row]; row++) {
        if (strcmp(samples[row], digest) == 0)
            return row + 1;
    }
    return 0;
}

struct wf_material *wf_material_parse(const char *id, const char *text, const char *spanish,
                                      struct wf_error *error)
{
    WF_ASSERT(wf_material_kind_of(id) != WF_MATERIAL_KINDS);
    struct wf_material *material = g_new0(struct wf_material, 1);
    material->kind = wf_material_kind_of(id);
    material->origin = WF_MATERIAL_PUBLISHED;
    (void)g_strlcpy(material->name, id, sizeof material->name);
    material->source = (struct wf_material_source){g_strdup(id), g_strdup(text)};
    if (spanish[0])
        material->spanish_source =
            (struct wf_material_source){g_strconcat("es/", id, NULL), g_strdup(spanish)};
    if (kinds[material->kind].parse(material, NULL, error)) {
        wf_material_free(material);
        return NULL;
    }
    material->sample = sample_row(material);
    drop_sources(material);
    material->association[0] = '\0';
    material->from = 0;
    return material;
}

/* ---- files ---- */

static int load_source(const char *path, struct wf_material_source *source, struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result = wf_conf_text_load(path, path, &text, error);
    if (result == 0)
        *source = (struct wf_material_source){g_strdup(path), g_strdup((char *)text.data)};
    wf_buffer_fini(&text);
    return result;
}

/* A translation lies beside its file, so an own file with a sample's name never gets the sample's.  An exam has one
 * language. */
static int load_sources(const char *path, const char *name, struct wf_material *material,
                        struct wf_error *error)
{
    g_autofree char *folder = g_path_get_dirname(path);
    g_autofree char *spanish = g_build_filename(folder, "es", name, NULL);
    if (load_source(path, &material->source, error))
        return -1;
    material->sample = sample_row(material);
    material->origin = material->sample ? WF_MATERIAL_SAMPLE : WF_MATERIAL_FILE;
    if (material->kind == WF_MATERIAL_EXAM || !g_file_test(spanish, G_FILE_TEST_EXISTS))
        return 0;
    return load_source(spanish, &material->spanish_source, error);
}

struct reading {
    struct wf_materials *book;
    enum wf_material_kind kind;
    const char *folders;
};

static int read_file(void *context, const char *path, const char *name, struct wf_error *error)
{
    const struct reading *reading = context;
    struct wf_material *material = g_new0(struct wf_material, 1);
    material->kind = reading->kind;
    if (load_sources(path, name, material, error) ||
        kinds[reading->kind].parse(material, reading->book, error)) {
        wf_material_free(material);
        return -1;
    }
    wf_materials_add(reading->book, material);
    return 0;
}

/* An own file hides the shipped file of its name.  Open work and other associations still need that sample, so it stays
 * unless another file has its name and version inside too. */
static int keep_hidden_sample(void *context, const char *path, const char *name,
                              struct wf_error *error)
{
    const struct reading *reading = context;
    g_autofree char *first = wf_conf_folder_find(reading->folders, name);
    (void)error;
    if (strcmp(first, path) == 0)
        return 0;
    struct wf_material *sample = g_new0(struct wf_material, 1);
    sample->kind = reading->kind;
    bool stays = load_sources(path, name, sample, NULL) == 0 &&
                 sample->origin == WF_MATERIAL_SAMPLE &&
                 kinds[sample->kind].parse(sample, NULL, NULL) == 0;
    for (size_t i = 0; stays && i < reading->book->count; i++) {
        struct wf_material *other = reading->book->all[i];
        if (other->kind == sample->kind && other->version == sample->version &&
            strcmp(other->name, sample->name) == 0) {
            other->poses_as_sample = other->origin == WF_MATERIAL_FILE;
            stays = false;
        }
    }
    if (stays)
        wf_materials_add(reading->book, sample);
    else
        wf_material_free(sample);
    return 0;
}

static int read_kind(struct wf_materials *book, enum wf_material_kind kind, const char *folders,
                     struct wf_error *error)
{
    size_t before = book->count;
    struct reading reading = {book, kind, folders};
    g_auto(GStrv) list = wf_conf_folder_split(folders);
    if (wf_conf_folder_read(folders, kinds[kind].ending, read_file, &reading, error) ||
        wf_conf_folder_read(list[g_strv_length(list) - 1], kinds[kind].ending, keep_hidden_sample,
                            &reading, error))
        return -1;
    if (kind == WF_MATERIAL_ETHICS && !wf_ethics_of(book, "", 0))
        return wf_fail(error, WF_CONFIG, "%s/network.txt is missing", folders);
    if (kind == WF_MATERIAL_RATING && book->count == before)
        return wf_fail(error, WF_CONFIG, "%s holds no form (*.conf)", folders);
    if (kind == WF_MATERIAL_EXAM && book->count == before)
        return wf_fail(error, WF_CONFIG, "%s holds no exam form (*.conf)", folders);
    return 0;
}

int wf_materials_read(struct wf_materials *book, struct wf_material_folders folders,
                      struct wf_error *error)
{
    const char *const lists[WF_MATERIAL_KINDS] = {
        folders.ethics, folders.agreement, folders.competencies, folders.rating, folders.exam};
    struct wf_materials *fresh = wf_materials_new();
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        if (!lists[kind])
            continue;
        fresh->kinds |= 1u << kind;
        if (read_kind(fresh, kind, lists[kind], error)) {
            wf_materials_free(fresh);
            return -1;
        }
    }
    for (size_t i = 0; i < book->count; i++) {
        if (book->all[i]->origin == WF_MATERIAL_PUBLISHED)
            wf_materials_add(fresh, book->all[i]);
        else
            wf_material_free(book->all[i]);
    }
    if (book->marks_samples)
        wf_materials_mark_samples(fresh);
    fresh->withholds_samples = book->withholds_samples;
    fresh->had_work = book->had_work;
    g_free(book->all);
    *book = *fresh;
    g_free(fresh);
    return 0;
}
