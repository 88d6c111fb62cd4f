/* The parts of template models that several pages about materials share.  A material is one of an association's own
 * texts, such as its Code of Ethics or an exam.  Here are the model of a kind and of a version, a version's row in a
 * list, the findings of the outline's conversion in words, and the warnings about an exam. */
#include "materials.h"

#include "samples/samples.h"

#include "wf_branding.h"
#include "wf_config.h"
#include "wf_exam_page.h"
#include "wf_outline.h"

#include "materials_texts.def"

const char *materials_kind_name(enum wf_material_kind kind)
{
    static const char *const names[WF_MATERIAL_KINDS] = {TEXT_KIND_ETHICS, TEXT_KIND_AGREEMENT,
                                                         TEXT_KIND_COMPETENCIES, TEXT_KIND_RATING,
                                                         TEXT_KIND_EXAM};
    return names[kind];
}

json_t *materials_kind_model(struct page *page, enum wf_material_kind kind)
{
    const char *code = wf_material_kind_code(kind);
    json_t *model = json_pack("{ss ss}", "kind", code, "kind_name", materials_kind_name(kind));
    wf_put_flag(model, page_format(page, "is_%s", code), true);
    wf_put_flag(model, "is_signed", kind == WF_MATERIAL_ETHICS || kind == WF_MATERIAL_AGREEMENT);
    wf_put_flag(model, "has_items", kind == WF_MATERIAL_COMPETENCIES || kind == WF_MATERIAL_RATING);
    wf_put_flag(model, "may_change", materials_may_change(page, kind));
    wf_put_flag(model, "is_for_all", !page->policy);
    return model;
}

json_t *materials_version_model(struct page *page, const struct materials_version *version)
{
    json_t *model = materials_kind_model(page, version->kind);
    wf_put_text(model, "title",
                version->title[0] ? version->title : materials_kind_name(version->kind));
    wf_put_text(model, "url", staff_url(page, "/materials/%s", page->id));
    wf_put_text(model, "refusal", version->refusal);
    wf_put_number(model, "revision", version->revision);
    wf_put_flag(model, "is_draft", version->is_draft);
    wf_put_flag(model, "narrow", true);
    return model;
}

static const char *history_of(struct page *page, const struct wf_material *head)
{
    wf_time published = head->since - WF_MATERIAL_DELAY;
    if (head->origin == WF_MATERIAL_SAMPLE)
        return "";
    if (head->origin == WF_MATERIAL_FILE)
        return page_format_text(page, TEXT_FROM_FILE,
                                {"date", head->from > 0 ? staff_day(page, head->from) : ""});
    return page_format_text(
        page, page->policy && !head->association[0] ? TEXT_PUBLISHED_FOR_ALL : TEXT_PUBLISHED_ON,
        {"date", staff_day_of(page, published)}, {"time", staff_clock(page, published)},
        {"retired", head->until ? staff_day_of(page, head->until - WF_MATERIAL_DELAY) : ""});
}

json_t *materials_row(struct page *page, const struct wf_material *head, const char *audiences)
{
    json_t *row = json_object();
    wf_put_text(row, "title", head->title[0] ? head->title : materials_kind_name(head->kind));
    wf_put_text(row, "url", staff_url(page, "/materials/%s", materials_key(page, head)));
    wf_put_text(row, "key", materials_key(page, head));
    wf_put_text(row, "history", history_of(page, head));
    wf_put_text(row, "audiences", audiences);
    wf_put_flag(row, "is_sample", head->origin == WF_MATERIAL_SAMPLE);
    wf_put_flag(row, "is_starting", head->since > page->web.now && !head->until);
    wf_put_number(row, "age", page->web.now - head->since);
    return row;
}

json_t *materials_status_row(struct page *page, const struct wf_materials *book,
                             const struct materials_usage *usage, const struct wf_material *head)
{
    uint32_t audiences = materials_audiences(page, book, usage, head);
    json_t *row = materials_row(page, head, materials_audience_names(page, usage, audiences));
    wf_put_flag(row, "is_used", audiences != 0);
    wf_put_flag(row, "is_unchosen",
                head->origin == WF_MATERIAL_SAMPLE && wf_flag_in(samples_ask(page), "waits"));
    wf_put_flag(row, "may_adopt",
                audiences && head->origin == WF_MATERIAL_SAMPLE &&
                    !materials_would_displace(page, usage, head));
    return row;
}

/* ---- what the outline's reader found ---- */

const char *materials_finding(struct page *page, const json_t *finding)
{
    static const struct wf_value lines[] = {{"spanish", TEXT_SPANISH_LINE},
                                            {"scale", TEXT_SCALE_LINE},
                                            {"spanishScale", TEXT_SPANISH_SCALE_LINE},
                                            {"rubric", TEXT_RUBRIC_LINE},
                                            {NULL, TEXT_OUTLINE_LINE}};
    const char *quote = wf_text_in(finding, "quote"), *where = "";
    int64_t line = wf_number_in(finding, "line");
    if (line)
        where = page_format_text(page, staff_look_up(lines, wf_text_in(finding, "field")),
                                 {"number", wf_number(line)});
    if (quote[0])
        where = page_join(page, where, ", ", page_format(page, "“%s”", quote));
    return page_join(page, where, ": ", wf_text_in(finding, "message"));
}

const json_t *materials_put_findings(struct page *page, json_t *model, enum wf_material_kind kind,
                                     const json_t *typed)
{
    const json_t *result = page_keep(page, wf_outline_convert(kind, typed));
    json_t *unused = staff_put_list(model, "unused");
    g_auto(GStrv) left_out = g_strsplit(wf_text_in(typed, "leftOut"), "\n", -1);
    const char *counts = "";
    for (char **line = left_out; *line; line++)
        wf_append(unused, json_string(*line));
    FOR_EACH_IN (finding, json_object_get(result, "unused"))
        wf_append(unused, json_string(materials_finding(page, finding)));
    json_t *notices = staff_put_list(model, "to_check");
    FOR_EACH_IN (finding, json_object_get(result, "notices"))
        wf_append(notices, json_string(materials_finding(page, finding)));
    FOR_EACH_IN (count, json_object_get(result, "counts"))
        counts = page_join(page, counts, " · ", json_string_value(count));
    wf_put_text(model, "counts", counts);
    return json_object_get(result, "problems");
}

/* ---- exams ---- */

json_t *materials_exam_model(struct page *page, const struct wf_material *exam)
{
    const char *rules = wf_config_text(wf_worker_config(page->web.worker), "rules_dir");
    return page_keep(page, wf_exam_preview(exam->body, rules));
}

static void flag_if_named(json_t *model, const char *text, const char *name,
                          GRegexCompileFlags flags)
{
    /* People write the code "PrairieAIMH" as "Prairie AIMH", and "CT-AIMH" as "CT AIMH". */
    g_autoptr(GRegex) seams = g_regex_new("(?<=\\p{Ll})(?=\\p{Lu})|\\\\?-", 0, 0, NULL);
    g_autofree char *literal = g_regex_escape_string(name, -1);
    g_autofree char *escaped = g_regex_replace_literal(seams, literal, -1, 0, "[ -]?", 0, NULL);
    /* In the stored text, a line break before the name may be written as \n. */
    g_autofree char *pattern = g_strdup_printf("(^|\\W|\\\\n)%s(?!\\w)", escaped);
    if (name[0] && g_regex_match_simple(pattern, text, flags, 0))
        wf_put_text(model, "named_association", name);
}

void materials_put_exam_notes(struct page *page, json_t *model,
                              const struct materials_version *version)
{
    struct wf_branding branding;
    if (version->kind != WF_MATERIAL_EXAM || !version->is_ours || !version->text[0])
        return;
    struct wf_material *exam = materials_parse(version);
    wf_put_text(model, "unexamined", exam ? materials_unexamined(page, exam) : "");
    wf_material_free(exam);
    if (!page->policy)
        return;
    /* Readers serve all associations, so a name in the exam would tell them where the writer applied. */
    flag_if_named(model, version->text, page->association, 0);
    flag_if_named(model, version->text, page->policy->name, G_REGEX_CASELESS);
    if (staff_read_branding(page, &branding))
        flag_if_named(model, version->text, branding.name, G_REGEX_CASELESS);
}
