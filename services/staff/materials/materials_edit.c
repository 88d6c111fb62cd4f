/* The two pages that make a draft of a material, which is one of an association's own texts, such as its Code of Ethics
 * or an exam: the upload and the editor.  They are separate, because the server cannot read anything of a form whose
 * file is too large.
 *
 * Both fill `typed`, a JSON object of the editor's fields.  save() stores it as the draft's outline, together with the
 * text that wf_outline_convert() makes of it.  A draft with mistakes is saved too, and the editor then lists them. */
#include "materials.h"

#include "page_encoding.h"
#include "wf_json.h"
#include "wf_labels.h"
#include "wf_outline.h"

#include "materials_texts.def"

/* The editor's fields have the names of wf_outline.h. */
static const struct wf_value fields[] = {{"title", TEXT_FIELD_TITLE},
                                         {"categories", TEXT_FIELD_CATEGORIES},
                                         {"ageLines", TEXT_FIELD_AGES},
                                         {"language", TEXT_FIELD_LANGUAGE},
                                         {"outline", TEXT_FIELD_OUTLINE},
                                         {"scale", TEXT_FIELD_SCALE},
                                         {"rubric", TEXT_FIELD_RUBRIC},
                                         {"pass", TEXT_FIELD_PASS},
                                         {"minimums", TEXT_FIELD_MINIMUMS},
                                         {"answer", TEXT_FIELD_ANSWER},
                                         {"required", TEXT_FIELD_REQUIRED},
                                         {"names", TEXT_FIELD_NAMES},
                                         {"keepsRubricOut", TEXT_FIELD_KEEPS_RUBRIC_OUT},
                                         {"spanishTitle", TEXT_FIELD_SPANISH_TITLE},
                                         {"spanish", TEXT_FIELD_SPANISH},
                                         {"spanishScale", TEXT_FIELD_SPANISH_SCALE},
                                         {0}};

/* A version that is not editable is saved as a new draft, so typing is not lost if a colleague has
 * published or discarded this one. */
static bool is_editable(const struct materials_version *version)
{
    return version->is_draft && !version->refusal[0];
}

static json_t *starting_fields(struct page *page, const struct materials_version *version)
{
    json_t *typed = materials_typed(page, version);
    if (!version->is_draft) {
        (void)json_object_del(typed, "leftOut");
        (void)json_object_del(typed, "guessed");
        (void)json_object_del(typed, "spanishGuessed");
    }
    /* The authors of an exam from before this box existed never agreed to letters that quote its rubric. */
    if (version->kind == WF_MATERIAL_EXAM && !json_object_get(typed, "keepsRubricOut"))
        wf_put_text(typed, "keepsRubricOut", json_object_size(typed) ? "yes" : "");
    if (version->kind == WF_MATERIAL_EXAM && version->head)
        wf_put_text(typed, "corrects", version->is_ours ? page->id : "");
    else if (version->head)
        wf_put_text(typed, "startedFrom", page->id);
    return typed;
}

/* Saves the draft, and leads to its page `step`, such as "/edit". With "", it leads to the preview, or to the editor
 * if the outline gave no text. False: it is not saved. */
static bool save(struct page *page, const struct materials_version *version, json_t *typed,
                 const char *step)
{
    struct wf_buffer outline = {0};
    wf_outline_prepare(version->kind, typed);
    /* The registrar tells exams apart by their titles, so those get no default. */
    if (version->kind != WF_MATERIAL_EXAM && staff_is(typed, "title", "") &&
        !staff_is(typed, "outline", ""))
        wf_put_text(typed, "title", materials_kind_name(version->kind));
    wf_json_dump(typed, &outline);
    const json_t *result = page_keep(page, wf_outline_convert(version->kind, typed));
    const char *id = is_editable(version) ? page->id : materials_new_id(page, version->kind);
    struct materials_version draft = {.title = wf_text_in(typed, "title"),
                                      .outline = page_own_buffer(page, &outline),
                                      .text = wf_text_in(result, "text"),
                                      .spanish = wf_text_in(result, "spanish"),
                                      .revision =
                                          is_editable(version) ? materials_revision_sent(page) : 0};
    materials_record(page, TEXT_RECORD_SAVED, id, draft.title);
    if (!materials_save(page, id, &draft))
        return false;
    bool was_closed = !is_editable(version) && materials_revision_sent(page) != version->revision;
    page_done(page,
              staff_url(page, "/materials/%s%s", id, step[0] || draft.text[0] ? step : "/edit"),
              was_closed ? TEXT_SAVED_AS_NEW : TEXT_DRAFT_SAVED);
    return true;
}

static json_t *form_model(struct page *page, const struct materials_version *version)
{
    json_t *model = materials_version_model(page, version);
    wf_put_flag(model, "has_source", version->outline[0] || version->text[0]);
    return model;
}

/* ---- uploading ---- */

/* Each input of the form, and the field that its file fills. */
static const struct wf_value inputs[] = {
    {"file", "outline"}, {"rubric_file", "rubric"}, {"spanish_file", "spanish"}, {0}};

/* False: the page has asked for a file's encoding. */
static bool read_files(struct page *page, json_t *typed)
{
    bool has_file = false;
    if (page_upload(page, "file").bytes.length)
        (void)json_object_del(typed, "leftOut");
    for (const struct wf_value *input = inputs; input->name; input++) {
        struct page_file file = page_upload(page, input->name);
        if (file.bytes.length == 0)
            continue;
        has_file = true;
        struct wf_encoding encoding = page_encoding(page, input->name);
        json_auto_t *found =
            wf_outline_upload(typed, input->value, file.name, file.bytes, &encoding);
        if (page_ask_encoding(page, input->name, &encoding))
            return false;
        FOR_EACH_IN (problem, json_object_get(found, "problems"))
            page_problem(page, input->name, materials_finding(page, problem));
        FOR_EACH_IN (unused, json_object_get(found, "unused"))
            wf_put_text(typed, "leftOut",
                        page_join(page, wf_text_in(typed, "leftOut"), "\n",
                                  materials_finding(page, unused)));
    }
    if (!has_file)
        page_problem(page, "file", TEXT_NO_FILE);
    return true;
}

void materials_upload(struct page *page)
{
    struct materials_version version;
    if (!materials_open_to_change(page, &version))
        return;
    if (page->web.is_post) {
        json_t *typed = starting_fields(page, &version);
        if (!read_files(page, typed))
            return;
        if (!page_has_problems(page) && save(page, &version, typed, "/edit"))
            return;
    } else if (page_field(page, STAFF_TOO_LARGE)[0]) {
        page_problem(page, "file", TEXT_FILE_TOO_LARGE);
    }
    json_t *model = form_model(page, &version);
    for (const struct wf_value *input = inputs; input->name; input++) {
        struct page_file file = page_upload(page, input->name);
        if (file.bytes.length && !page_error_of(page, input->name)[0])
            wf_append(staff_list_in(model, "kept"),
                      json_pack("{ss ss}", "name", file.name, "carried",
                                page_carry_upload(page, input->name)));
    }
    page_show(page, "materials_upload.html", TEXT_UPLOAD, model);
}

/* ---- editing ---- */

static json_t *sent_fields(struct page *page, const struct materials_version *version)
{
    json_t *typed = starting_fields(page, version);
    for (const struct wf_value *field = fields; field->name; field++) {
        struct wf_buffer text = {0};
        FOR_EACH_IN (value, page_fields(page, field->name)) {
            wf_buffer_text(&text, text.length ? " " : "");
            wf_buffer_text(&text, json_string_value(value));
        }
        wf_put_text(typed, field->name, page_own_buffer(page, &text));
    }
    return typed;
}

static bool has_code(const json_t *typed, const char *field, const char *code)
{
    g_auto(GStrv) codes = g_strsplit(wf_text_in(typed, field), " ", -1);
    return g_strv_contains((const char *const *)codes, code);
}

static void put_choices(struct page *page, json_t *model, enum wf_material_kind kind,
                        const json_t *typed)
{
    json_t *categories = staff_put_list(model, "categories"), *ages = staff_put_list(model, "ages");
    uint32_t needed = materials_usage(page, NULL, kind).needed;
    for (int category = 1; category < WF_CATEGORIES; category++) {
        const char *code = wf_category_code(category);
        bool is_chosen = has_code(typed, "categories", code);
        /* Offer the chosen categories and those that need this kind, or all if none does. An association without
         * exams may prepare one before its rules change. */
        if (is_chosen || !needed || needed & materials_audiences_of(category))
            wf_put_flag(
                staff_add_choice(categories, code, materials_category_name(page, category, 0)),
                "is_chosen", is_chosen);
    }
    for (int line = 1; line < WF_AGE_LINES; line++) {
        const char *code = wf_age_line_code(line);
        wf_put_flag(staff_add_choice(ages, code, wf_label("ages", code, "")), "is_chosen",
                    has_code(typed, "ageLines", code));
    }
    wf_put_flag(model, "keeps_rubric_out", !staff_is(typed, "keepsRubricOut", ""));
    wf_put_flag(model, "is_in_spanish", staff_is(typed, "language", "es"));
}

static void put_differences(json_t *model, const json_t *typed, const json_t *stored)
{
    for (const struct wf_value *field = fields; field->name; field++) {
        const char *theirs = wf_text_in(stored, field->name);
        if (!staff_is(typed, field->name, theirs))
            (void)staff_add_choice(staff_list_in(model, "theirs"), theirs, field->value);
    }
}

void materials_edit(struct page *page)
{
    struct materials_version version;
    if (!materials_open_to_change(page, &version))
        return;
    bool is_post = page->web.is_post;
    if (version.refusal[0] && !is_post) {
        page_done(page, staff_url(page, "/materials/%s", page->id), NULL);
        return;
    }
    json_t *typed = is_post ? sent_fields(page, &version) : starting_fields(page, &version);
    if (is_post && save(page, &version, typed, page_field(page, "uploads")[0] ? "/upload" : ""))
        return;
    json_t *model = form_model(page, &version);
    wf_put_flag(model, "narrow", false);
    for (const struct wf_value *field = fields; field->name; field++) {
        wf_put_text(model, page_format(page, "typed_%s", field->name),
                    wf_text_in(typed, field->name));
        wf_put_text(model, page_format(page, "label_%s", field->name), field->value);
    }
    put_choices(page, model, version.kind, typed);
    wf_put_flag(model, "has_spanish",
                wf_text_in(typed, "spanish")[0] || wf_text_in(typed, "spanishTitle")[0] ||
                    wf_text_in(typed, "spanishScale")[0]);
    if (is_post && is_editable(&version) && materials_revision_sent(page) != version.revision)
        put_differences(model, typed, materials_typed(page, &version));
    if (!is_post && version.is_draft) {
        const json_t *problems = materials_put_findings(page, model, version.kind, typed);
        FOR_EACH_IN (problem, problems)
            page_problem(page, wf_text_in(problem, "field"), materials_finding(page, problem));
    }
    if (is_post)
        page_show(page, "materials_edit.html", TEXT_EDIT, model);
    else
        page_show_status(page, 200, "materials_edit.html", TEXT_EDIT, model);
}
