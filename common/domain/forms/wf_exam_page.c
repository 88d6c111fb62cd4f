/* Makes the JSON models from which templates show an exam form: its vignettes, its rubric, and a preview of the whole.
 * The preview also says in sentences how a paper is scored: the pass mark, how two readers' scores are combined, and
 * when a third reader or the committee is called.  These sentences describe what adjudicate_core.c does with the form's
 * rule pack. */
#include "wf_exam_page.h"

#include "wf_exam_scoring.h"
#include "wf_format_text.h"
#include "wf_member.h"

#include <glib.h>
#include <string.h>

#include "exam_page_texts.def"

#define POINTS(count) wf_counted(count, TEXT_EXAM_POINT, TEXT_EXAM_POINTS)

/* ---- vignettes and rubric ---- */

static size_t paragraph_length(const char *text)
{
    for (const char *end = strchr(text, '\n'); end; end = strchr(end + 1, '\n')) {
        if (end[1 + strspn(end + 1, "\r\t ")] == '\n')
            return (size_t)(end - text);
    }
    return strlen(text);
}

json_t *wf_exam_paragraphs(const char *text)
{
    json_t *paragraphs = json_array();
    while (*text) {
        text += strspn(text, "\n\r\t ");
        size_t length = paragraph_length(text);
        if (length)
            wf_append(paragraphs, json_stringn(text, length));
        text += length;
    }
    return paragraphs;
}

json_t *wf_exam_questions(const char *text)
{
    g_auto(GStrv) questions =
        g_regex_split_simple("\n(?= *\\(?(?:[A-Za-z]|[0-9]{1,2})[.)] )", text, G_REGEX_RAW, 0);
    g_autofree char *spaced = g_strjoinv("\n\n", questions);
    return wf_exam_paragraphs(spaced);
}

json_t *wf_exam_prompt_model(const struct wf_exam_form *form, int32_t index)
{
    const struct wf_exam_prompt *prompt = &form->prompts[index];
    json_t *model = json_object();
    wf_put_text(model, "id", prompt->id);
    /* Where examinees choose, the instructions call vignettes by their numbers. */
    if (form->answer_count < form->prompt_count &&
        !g_regex_match_simple("^Vignette|^(Case|Scenario|Viñeta|Caso) \\w\\b", prompt->title, 0, 0))
        wf_put_formatted(model, "title", TEXT_EXAM_NUMBERED, {"number", wf_number(index + 1)},
                         {"title", prompt->title});
    else
        wf_put_text(model, "title", prompt->title);
    wf_put(model, "vignette", wf_exam_paragraphs(prompt->vignette));
    wf_put(model, "question", wf_exam_questions(prompt->question));
    return model;
}

json_t *wf_exam_criterion_model(const struct wf_exam_form *form, int32_t index, int32_t points)
{
    const struct wf_exam_criterion *criterion = &form->criteria[index];
    json_t *model = json_object(), *levels = json_array();
    for (int32_t i = criterion->min; i <= criterion->max; i++) {
        json_t *level = json_object();
        wf_put_number(level, "points", i);
        wf_put_text(level, "text", criterion->levels[i - criterion->min]);
        wf_put_flag(level, "checked", i == points);
        wf_append(levels, level);
    }
    wf_put_text(model, "id", criterion->id);
    wf_put_number(model, "number", index + 1);
    wf_put_text(model, "title", criterion->title);
    wf_put_text(model, "guidance", criterion->guidance);
    wf_put_number(model, "most", criterion->max);
    wf_put(model, "levels", levels);
    return model;
}

/* ---- the rules in words, one paragraph each ---- */

static struct wf_buffer *separate(struct wf_buffer *text, const char *separator)
{
    if (text->length)
        wf_buffer_text(text, separator);
    return text;
}

static void describe_pass(const struct wf_exam_form *form, const struct adjudicate_pack *pack,
                          struct wf_buffer *rules)
{
    int64_t sheets = pack->within == ADJUDICATE_WITHIN_SUM ? 2 : 1, max = sheets * pack->total_max;
    int64_t points = adjudicate_lowest_pass(pack->pass_percent, (int32_t)max, pack->combine);
    wf_format_text(rules, TEXT_EXAM_PASSES, {"points", wf_hundredths(points, "", "")},
                   {"max", wf_number(max)}, {"percent", wf_number(pack->pass_percent)});
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        const struct adjudicate_criterion *criterion = &pack->criteria[i];
        const char *title = form->criteria[wf_exam_criterion_find(form, criterion->name)].title;
        if (criterion->weight != 1)
            wf_format_text(separate(rules, "\n\n"), TEXT_EXAM_WEIGHT, {"title", title},
                           {"weight", wf_number(criterion->weight)});
        if (adjudicate_result_floor(pack, i))
            wf_format_text(separate(rules, "\n\n"), TEXT_EXAM_FLOOR, {"title", title},
                           {"points", POINTS(adjudicate_result_floor(pack, i))});
    }
}

/* Names the smallest differences above `percent` of the tolerances, unless the scale is too short for them. */
static void describe_differences(const struct adjudicate_pack *pack, int64_t percent,
                                 struct wf_buffer *cases)
{
    /* Both results are whole points.  `total_tolerance` is in hundredths of a point, and `criterion_tolerance` in
     * points. */
    int64_t total = percent * pack->total_tolerance / 10000 + 1;
    int64_t criterion = percent * pack->criterion_tolerance / 100 + 1, widest = 0;
    for (int32_t i = 0; i < pack->criteria_count; i++)
        widest = MAX(widest, pack->criteria[i].max - pack->criteria[i].min);
    if (pack->unit_total && total <= pack->total_max - pack->total_min)
        wf_format_text(cases, TEXT_EXAM_TOTALS_DIFFER, {"points", POINTS(total)});
    if (pack->unit_criterion && criterion <= widest)
        wf_format_text(separate(cases, TEXT_EXAM_OR_IF), TEXT_EXAM_CRITERIA_DIFFER,
                       {"points", POINTS(criterion)});
}

static void describe_readings(const struct adjudicate_pack *pack, struct wf_buffer *rules)
{
    static const char *const of_two[] = {[ADJUDICATE_WITHIN_MEAN] = TEXT_EXAM_MEAN,
                                         [ADJUDICATE_WITHIN_SUM] = TEXT_EXAM_SUM,
                                         [ADJUDICATE_WITHIN_HIGHER] = TEXT_EXAM_HIGHER,
                                         [ADJUDICATE_WITHIN_FIRST] = TEXT_EXAM_FIRST};
    static const char *const of_three[] = {[ADJUDICATE_COMBINE_MEDIAN] = TEXT_EXAM_MEDIAN,
                                           [ADJUDICATE_COMBINE_REPLACE] = TEXT_EXAM_REPLACE,
                                           [ADJUDICATE_COMBINE_MEAN3] = TEXT_EXAM_MEAN3,
                                           [ADJUDICATE_COMBINE_NEAREST_PAIR] = TEXT_EXAM_NEAREST};
    struct wf_buffer third = {0}, committee = {0};
    describe_differences(pack, 100, &third);
    if (pack->cusp == ADJUDICATE_CUSP_SIDES)
        wf_buffer_text(separate(&third, TEXT_EXAM_OR_IF), TEXT_EXAM_SIDES);
    if (pack->cusp == ADJUDICATE_CUSP_CORE)
        wf_format_text(separate(&third, TEXT_EXAM_OR_IF), TEXT_EXAM_CORE,
                       {"points", POINTS(pack->cusp_level)});
    if (pack->committee_span)
        describe_differences(pack, pack->committee_span, &committee);
    wf_format_text(separate(rules, "\n\n"), TEXT_EXAM_PAIR, {"result", of_two[pack->within]});
    if (third.length)
        wf_format_text(separate(rules, "\n\n"), TEXT_EXAM_THIRD,
                       {"cases", wf_buffer_string(&third)}, {"result", of_three[pack->combine]});
    if (third.length && committee.length)
        wf_format_text(separate(rules, "\n\n"), TEXT_EXAM_COMMITTEE,
                       {"cases", wf_buffer_string(&committee)});
    wf_buffer_fini(&third);
    wf_buffer_fini(&committee);
}

static void add_rules(json_t *model, const struct wf_exam_form *form, const char *rules_dir)
{
    g_autofree struct rule_packs *packs = rule_packs_read(rules_dir, &(struct wf_error){0});
    struct adjudicate_pack pack;
    struct wf_buffer rules = {0};
    if (wf_exam_scoring(form, packs, &pack)) {
        describe_pass(form, &pack, &rules);
        describe_readings(&pack, &rules);
    } else {
        wf_put_formatted(model, "problem", TEXT_EXAM_NO_RULES, {"pack", form->rule_pack});
    }
    wf_put(model, "scoring", wf_exam_paragraphs(wf_buffer_string(&rules)));
    wf_buffer_fini(&rules);
}

json_t *wf_exam_preview(const struct wf_exam_form *form, const char *rules_dir)
{
    json_t *model = json_object(), *prompts = json_array(), *criteria = json_array();
    bool has_choice = form->answer_count < form->prompt_count;
    const char *required[G_N_ELEMENTS(form->prompts)] = {0};
    struct wf_buffer titles = {0};
    for (int32_t i = 0; i < form->prompt_count; i++) {
        json_t *prompt = wf_exam_prompt_model(form, i);
        wf_put_flag(prompt, "is_required", has_choice && form->prompts[i].is_required);
        required[i] = form->prompts[i].is_required ? wf_text_in(prompt, "title") : "";
        wf_append(prompts, prompt);
    }
    wf_format_list(&titles, required, (size_t)form->prompt_count);
    for (int32_t i = 0; i < form->criterion_count; i++)
        wf_append(criteria, wf_exam_criterion_model(form, i, -1));
    if (has_choice)
        wf_put_formatted(
            model, "choice", TEXT_EXAM_CHOICE, {"count", wf_number(form->answer_count)},
            {"total", wf_number(form->prompt_count)},
            {"required", titles.length ? wf_buffer_string(&titles) : TEXT_EXAM_NONE_REQUIRED});
    else if (form->prompt_count > 1)
        wf_put_text(model, "choice", TEXT_EXAM_NO_CHOICE);
    wf_buffer_fini(&titles);
    wf_put(model, "introduction", wf_exam_paragraphs(form->introduction));
    wf_put(model, "prompts", prompts);
    wf_put(model, "criteria", criteria);
    wf_put_flag(model, "has_rubric_in_letter", form->has_rubric_in_letter);
    add_rules(model, form, rules_dir);
    return model;
}
