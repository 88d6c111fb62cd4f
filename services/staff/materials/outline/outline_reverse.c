/* The reverse of wf_outline_convert(): wf_outline_of() gives the fields that someone would have typed to get a
 * material, so that a new version can start from an existing one.  Each field is built up in `job->text`, and fill()
 * moves it into the result. */
#include "outline.h"

#include "wf_ethics.h"
#include "wf_exam_form.h"
#include "wf_form.h"

/* Moves the text that was written so far into a field. */
static void fill(struct outline *job, json_t *typed, const char *field)
{
    wf_put_text(typed, field, g_strstrip(job->text->str));
    g_string_truncate(job->text, 0);
}

/* A file may break a paragraph into lines, while each line of an outline is one. */
static const char *unwrapped(struct outline *job, const char *text)
{
    text = outline_replace(job, "(?m)^# .*\n(*SKIP)(*FAIL)|(?<=.)\n *+(?!$|(?:[#*•]|" MARKER ") )",
                           text, " ");
    return outline_replace(job, "\\|", text, "\\\\|");
}

static const char *names_cell(struct outline *job, unsigned categories, unsigned age_lines)
{
    unsigned audience = audience_of(categories, age_lines);
    if (audience == EVERYONE)
        return "all";
    if (!categories)
        return audience_age_line_codes(job, age_lines);
    const char *words = audience_words(job, audience);
    return audience_named(words) == audience
               ? words
               : outline_format(job, "%s (%s)", words, audience_age_line_codes(job, age_lines));
}

static void write_competencies(struct outline *job, const json_t *list, bool is_spanish)
{
    g_string_append(job->text,
                    is_spanish ? "Code | Competency\n" : "Code | Competency | Categories\n");
    FOR_EACH_IN (area, json_object_get(list, "areas")) {
        g_string_append_printf(job->text, "\n# %s\n",
                               outline_as_cell(job, wf_text_in(area, is_spanish ? "es" : "title")));
        FOR_EACH_IN (item, json_object_get(list, "items")) {
            if (strcmp(wf_text_in(item, "area"), wf_text_in(area, "code")) != 0)
                continue;
            g_string_append_printf(
                job->text, "%s | %s", wf_text_in(item, "code"),
                outline_as_cell(job, wf_text_in(item, is_spanish ? "es" : "text")));
            if (!is_spanish)
                g_string_append_printf(job->text, " | %s",
                                       names_cell(job, (unsigned)wf_number_in(item, "categories"),
                                                  (unsigned)wf_number_in(item, "age_lines")));
            g_string_append_c(job->text, '\n');
        }
    }
}

static void fill_competencies(struct outline *job, json_t *typed, const json_t *list)
{
    if (!wf_text_in(typed, "title")[0])
        wf_put_text(typed, "title", TEXT_OUTLINE_COMPETENCIES);
    write_competencies(job, list, false);
    fill(job, typed, "outline");
    if (ANY_IN(item, json_object_get(list, "items"), json_object_get(item, "es"))) {
        write_competencies(job, list, true);
        fill(job, typed, "spanish");
    }
}

static void fill_prose(struct outline *job, json_t *typed, const struct wf_ethics *text,
                       const char *box, const char *title)
{
    if (!text)
        return;
    wf_put_text(typed, title, text->title);
    wf_put_text(typed, box, unwrapped(job, text->text));
}

/* An item that raters score today stays one, however it is worded. */
static const char *scored(struct outline *job, const char *text)
{
    return outline_join(job, outline_as_cell(job, text), " ",
                        outline_why_unscored(text) ? "(scored)" : "");
}

static void fill_rating(struct outline *job, json_t *typed, const struct wf_form *form,
                        const char *box, const char *title, const char *scale)
{
    bool is_table = false;
    if (!form)
        return;
    wf_put_text(typed, title, form->title);
    for (int32_t i = 0; i < form->scale_count; i++)
        g_string_append_printf(job->text, "%d = %s\n", form->scale[i].value,
                               outline_as_cell(job, form->scale[i].label));
    fill(job, typed, scale);
    for (int32_t i = 0; i < form->item_count; i++)
        is_table |= form->items[i].categories || form->items[i].age_lines;
    g_string_append_printf(job->text, "%s\n%s", unwrapped(job, form->introduction),
                           is_table ? "\nItem | Categories\n" : "");
    for (int32_t i = 0; i < form->section_count; i++) {
        const struct wf_form_section *section = &form->sections[i];
        g_string_append_printf(job->text, "\n# %s\n",
                               outline_join(job, outline_as_cell(job, section->title), "\n",
                                            unwrapped(job, section->guidance)));
        for (const struct wf_form_item *item = form->items; item < form->items + form->item_count;
             item++) {
            if (item->section == i && is_table)
                g_string_append_printf(
                    job->text, "%s | %s\n", scored(job, item->text),
                    names_cell(job, item->categories,
                               item->age_lines ? item->age_lines : form->material->age_lines));
            else if (item->section == i)
                g_string_append_printf(job->text, "- %s\n", scored(job, item->text));
        }
    }
    fill(job, typed, box);
}

/* Returns how many comments the row has. */
static int write_criterion(struct outline *job, const struct wf_exam_form *form,
                           const struct wf_exam_criterion *criterion, int min, int max)
{
    int comments = 0;
    g_string_append_printf(job->text, "\n%s | %s", outline_as_cell(job, criterion->title),
                           outline_as_cell(job, criterion->guidance));
    for (int score = min; score <= max; score++) {
        bool has_score = score >= criterion->min && score <= criterion->max;
        g_string_append_printf(
            job->text, " | %s",
            has_score ? outline_as_cell(job, criterion->levels[score - criterion->min]) : "-");
    }
    for (int32_t i = 0; i < form->comment_count; i++) {
        if (strcmp(form->comments[i].criterion, criterion->id) == 0) {
            g_string_append_printf(job->text, " | %s",
                                   outline_as_cell(job, form->comments[i].text));
            comments++;
        }
    }
    return comments;
}

static void write_rubric(struct outline *job, const struct wf_exam_form *form)
{
    g_autoptr(GString) header = g_string_new("Criterion | Look for");
    int min = G_MAXINT, max = 0, columns = 0;
    for (int32_t i = 0; i < form->criterion_count; i++) {
        min = MIN(min, form->criteria[i].min);
        max = MAX(max, form->criteria[i].max);
    }
    for (int score = min; score <= max; score++)
        g_string_append_printf(header, " | %d", score);
    for (int32_t i = 0; i < form->criterion_count; i++) {
        for (int comments = write_criterion(job, form, &form->criteria[i], min, max);
             columns < comments; columns++)
            g_string_append(header, " | Comment");
    }
    g_string_prepend(job->text, header->str);
}

static void fill_exam(struct outline *job, json_t *typed, const struct wf_exam_form *form)
{
    const char *names = "", *required = "";
    g_string_append(job->text, unwrapped(job, form->introduction));
    for (int32_t i = 0; i < form->prompt_count; i++) {
        const struct wf_exam_prompt *prompt = &form->prompts[i];
        g_string_append_printf(job->text, "\n\n# %s\n%s\n\nQuestions:\n%s",
                               outline_as_cell(job, prompt->title),
                               unwrapped(job, prompt->vignette), unwrapped(job, prompt->question));
        for (int32_t k = 0; k < prompt->name_count; k++)
            names = outline_join(job, names, ", ", prompt->names[k]);
        if (prompt->is_required)
            required = outline_join(job, required, ", ", wf_number(i + 1));
    }
    fill(job, typed, "outline");
    write_rubric(job, form);
    fill(job, typed, "rubric");
    wf_put_text(typed, "language", form->language);
    wf_put_text(typed, "names", names);
    wf_put_text(typed, "keepsRubricOut", form->has_rubric_in_letter ? "" : "yes");
    bool has_choice = form->answer_count < form->prompt_count;
    wf_put_text(typed, "required", has_choice && !required[0] ? "none" : required);
    wf_put_text(typed, "answer", has_choice ? wf_number(form->answer_count) : "all");
    for (int32_t i = 0; i < form->criterion_count; i++)
        if (form->criteria[i].floor)
            g_string_append_printf(job->text, "%s: %d\n",
                                   outline_one_line(job, form->criteria[i].title),
                                   form->criteria[i].floor);
    fill(job, typed, "minimums");
    if (form->pass_percent)
        wf_put_text(typed, "pass", outline_format(job, "%d%%", form->pass_percent));
}

json_t *wf_outline_of(const struct wf_material *material)
{
    json_t *typed = json_pack("{s:s}", "title", material->title);
    struct outline job = outline_open(material->kind, typed);
    if (material->kind == WF_MATERIAL_EXAM || material->kind == WF_MATERIAL_RATING)
        wf_put_text(typed, "categories", audience_category_codes(&job, material->categories));
    if (material->kind == WF_MATERIAL_EXAM) {
        fill_exam(&job, typed, material->body);
    } else if (material->kind == WF_MATERIAL_RATING) {
        wf_put_text(typed, "ageLines", audience_age_line_codes(&job, material->age_lines));
        fill_rating(&job, typed, material->body, "outline", "title", "scale");
        fill_rating(&job, typed, material->spanish, "spanish", "spanishTitle", "spanishScale");
    } else if (material->kind == WF_MATERIAL_COMPETENCIES) {
        fill_competencies(&job, typed, material->body);
    } else {
        fill_prose(&job, typed, material->body, "outline", "title");
        fill_prose(&job, typed, material->spanish, "spanish", "spanishTitle");
    }
    outline_close(&job);
    return typed;
}
