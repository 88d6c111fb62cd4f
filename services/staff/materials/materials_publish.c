/* The pages that publish a draft of a material (one of an association's own texts), adopt a sample, retire a version,
 * or discard a draft.  Each first shows what will change.  It makes the change in the page's copy of the catalog, and
 * compares who gets which version before and after.  `audiences` is a set of bits, one for each category and age
 * line. */
#include "materials.h"

#include "materials_texts.def"

static bool act(struct page *page, enum wf_message message, const char *id, uint32_t revision)
{
    Endorse__V1__MaterialAct seen = ENDORSE__V1__MATERIAL_ACT__INIT;
    seen.version = revision;
    struct page_call call = {.message = message,
                             .to = page_format(page, "intake/material/%s", id),
                             .payload = &seen.base};
    return page_act(page, &call)->is_ok;
}

static void lead_to_version(struct page *page, const char *sentence)
{
    page_done(page, staff_url(page, "/materials/%s", page->id), sentence);
}

/* Rows for the versions that these audiences get. */
static json_t *rows_for(struct page *page, const struct materials_version *version,
                        uint32_t audiences)
{
    const struct wf_materials *book = &version->catalog.book;
    struct materials_usage usage = materials_usage(page, book, version->kind);
    json_t *rows = page_keep(page, json_array());
    FOR_EACH_MATERIAL (head, book, version->kind) {
        uint32_t its = materials_audiences(page, book, &usage, head) & audiences;
        if (its)
            wf_append(rows, materials_row(page, head, materials_audience_names(page, &usage, its)));
    }
    return rows;
}

/* ---- publishing ---- */

/* Adds who would get `material` and what it would replace. An own exam stays beside a new one, since a category can
 * have several. */
static void put_changes(struct page *page, json_t *model, const struct materials_version *version,
                        struct wf_material *material)
{
    struct wf_materials after = version->catalog.book;
    material->since = materials_soon(page);
    (void)g_strlcpy(material->association, materials_need(page, 0).association,
                    sizeof material->association);
    after.all[after.count++] = material;
    struct materials_usage usage = materials_usage(page, &after, version->kind);
    uint32_t audiences = materials_audiences(page, &after, &usage, material), on_samples = 0;
    const json_t *before = rows_for(page, version, audiences);
    FOR_EACH_IN (row, before) {
        bool stays = !wf_flag_in(row, "is_sample") && version->kind == WF_MATERIAL_EXAM;
        wf_append(staff_list_in(model, stays ? "staying" : "replaced"), json_incref(row));
    }
    for (int i = 0; i < MATERIALS_AUDIENCES; i++) {
        if (usage.chosen[i] && usage.chosen[i]->origin == WF_MATERIAL_SAMPLE)
            on_samples |= 1u << i;
    }
    wf_put_flag(model, "is_needed", audiences != 0);
    wf_put_flag(model, "has_spanish", version->spanish[0] != '\0');
    wf_put_text(model, "receivers", materials_audience_names(page, &usage, audiences));
    wf_put_text(model, "on_samples", materials_audience_names(page, &usage, on_samples));
    materials_put_exam_notes(page, model, version);
}

/* The exam from which this draft was begun, unless it is retired already. */
static const struct wf_material *corrected_by(struct page *page,
                                              const struct materials_version *version)
{
    const struct wf_material *exam = materials_find(
        page, &version->catalog.book, wf_text_in(materials_typed(page, version), "corrects"));
    return exam && !exam->until ? exam : NULL;
}

/* A form that is sent twice finds the copy that it made, and must get the same answer again. */
static bool would_displace(struct page *page, const struct materials_version *sample)
{
    const struct wf_materials *book = &sample->catalog.book;
    struct materials_usage usage = materials_usage(page, book, sample->kind);
    return materials_would_displace(page, &usage, sample->head) &&
           !(page->web.is_post && materials_find(page, book, materials_new_id(page, sample->kind)));
}

static bool adopt(struct page *page, const struct materials_version *sample)
{
    const char *id = materials_new_id(page, sample->kind);
    materials_record(page, TEXT_RECORD_ADOPTED, id, sample->title);
    enum { FIRST_REVISION = 1 };
    return materials_save(page, id, sample) &&
           act(page, WF_MESSAGE_MATERIAL_PUBLISHED, id, FIRST_REVISION);
}

/* Returns the sentence for the next page, or NULL if nothing was published. */
static const char *publish(struct page *page, const struct materials_version *version,
                           const struct wf_material *corrected)
{
    if (!version->is_draft)
        return adopt(page, version) ? TEXT_ADOPTED : NULL;
    bool retires = corrected && page_field(page, "retires")[0];
    const json_t *old = retires ? materials_ask_stored(page, corrected->name) : NULL;
    materials_record(page, retires ? TEXT_RECORD_CORRECTED : TEXT_RECORD_PUBLISHED, page->id,
                     version->title);
    if (!act(page, WF_MESSAGE_MATERIAL_PUBLISHED, page->id, materials_revision_sent(page)))
        return NULL;
    if (retires && !act(page, WF_MESSAGE_MATERIAL_RETIRED, corrected->name,
                        (uint32_t)wf_number_in(old, "version")))
        return TEXT_ONLY_PUBLISHED;
    return TEXT_PUBLISHED;
}

void materials_publish(struct page *page)
{
    struct materials_version version;
    if (!materials_open_to_change(page, &version))
        return;
    bool is_sample = version.head && version.head->origin == WF_MATERIAL_SAMPLE;
    if (is_sample && would_displace(page, &version)) {
        lead_to_version(page, TEXT_WOULD_DISPLACE);
        return;
    }
    bool has_changed =
        page_field(page, "revision")[0] && materials_revision_sent(page) != version.revision;
    struct wf_material *material =
        (version.is_draft || is_sample) && !has_changed ? materials_parse(&version) : NULL;
    if (!material) {
        lead_to_version(page, has_changed ? TEXT_LOOK_AGAIN : NULL);
        return;
    }
    const struct wf_material *corrected = corrected_by(page, &version);
    const json_t *exam =
        version.kind == WF_MATERIAL_EXAM ? materials_exam_model(page, material) : NULL;
    if (wf_text_in(exam, "problem")[0])
        page_problem(page, NULL, wf_text_in(exam, "problem"));
    json_t *model = page_keep(page, materials_version_model(page, &version));
    put_changes(page, model, &version, material);
    const char *lone_change =
        materials_lone_change(page, &version, json_object_get(model, "replaced"));
    if (lone_change && page->web.is_post && !page_field(page, "compared")[0])
        page_problem(page, "compared", TEXT_COMPARE_FIRST);
    const char *sentence = page->web.is_post ? publish(page, &version, corrected) : NULL;
    if (sentence) {
        page_done(page, staff_url(page, "/materials"), sentence);
    } else {
        wf_put_optional(model, "lone_change", lone_change);
        wf_put(model, "scoring", json_incref(json_object_get(exam, "scoring")));
        wf_put_text(model, "choice", wf_text_in(exam, "choice"));
        wf_put(model, "corrected", corrected ? materials_row(page, corrected, "") : NULL);
        page_show(page, "materials_publish.html", is_sample ? TEXT_ADOPT : TEXT_PUBLISH,
                  json_incref(model));
    }
    wf_material_free(material);
}

/* ---- retiring ---- */

static void put_successors(struct page *page, json_t *model,
                           const struct materials_version *version)
{
    const struct wf_materials *book = &version->catalog.book;
    struct materials_usage usage = materials_usage(page, book, version->kind);
    uint32_t audiences = materials_audiences(page, book, &usage, version->head);
    version->head->until = page->web.now;
    usage = materials_usage(page, book, version->kind);
    uint32_t unserved = materials_audiences(page, book, &usage, NULL) & audiences;
    wf_put_flag(model, "is_needed", audiences != 0);
    wf_put(model, "successors", json_incref(rows_for(page, version, audiences)));
    wf_put_text(model, "unserved", materials_audience_names(page, &usage, unserved));
}

void materials_retire(struct page *page)
{
    struct materials_version version;
    if (!materials_open_to_change(page, &version))
        return;
    bool has_changed = page->web.is_post && materials_revision_sent(page) != version.revision;
    if (!version.is_ours || version.is_retired || has_changed) {
        lead_to_version(page, has_changed ? TEXT_LOOK_AGAIN : NULL);
        return;
    }
    if (page->web.is_post) {
        materials_record(page, version.is_draft ? TEXT_RECORD_DISCARDED : TEXT_RECORD_RETIRED,
                         page->id, version.title);
        if (act(page, WF_MESSAGE_MATERIAL_RETIRED, page->id, version.revision)) {
            lead_to_version(page, version.is_draft ? TEXT_DISCARDED : TEXT_RETIRED);
            return;
        }
    }
    json_t *model = materials_version_model(page, &version);
    if (version.head)
        put_successors(page, model, &version);
    page_show(page, "materials_retire.html", version.is_draft ? TEXT_DISCARD : TEXT_RETIRE, model);
}
