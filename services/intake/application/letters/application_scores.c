#include "application_scores.h"

#include "wf_exam_scoring.h"
#include "wf_format_text.h"
#include "wf_text.h"

#include <glib.h>

#include "applicant_texts.def"

const char *application_scores_note(const struct application_exam *exam)
{
    int64_t sum = 0;
    for (int32_t i = 0; i < exam->criterion_count; i++)
        sum += exam->criteria[i].hundredths;
    return exam->criterion_count && sum != exam->score_hundredths ? TEXT_SETTLED_SEPARATELY : "";
}

/* A form may have line breaks, and invisible characters for which the courier would refuse the whole letter.  Each
 * becomes a space. */
static void format_on_one_line(const char *text, struct wf_buffer *out)
{
    while (*text) {
        int length = (int)(g_utf8_find_next_char(text, NULL) - text);
        if (wf_text_is_readable(text, (size_t)length, false))
            wf_buffer_format(out, "%.*s", length, text);
        else
            wf_buffer_text(out, " ");
        text += length;
    }
}

/* Returns NULL if the form was edited after the scoring, so that its sentences belong to another scale. */
static const struct wf_exam_criterion *
criterion_of(const struct wf_exam_form *form, const struct application_criterion *score, int sheets)
{
    int32_t index = wf_exam_criterion_find(form, score->id);
    if (index < 0)
        return NULL;
    const struct wf_exam_criterion *criterion = &form->criteria[index];
    bool fits = score->max == sheets * criterion->max &&
                score->hundredths >= 100 * sheets * criterion->min &&
                score->hundredths <= 100 * score->max;
    return fits ? criterion : NULL;
}

static void format_levels(const struct wf_exam_criterion *criterion, int32_t hundredths, int sheets,
                          struct wf_buffer *out)
{
    int32_t step = 100 * sheets;
    wf_buffer_text(out, "\n\n");
    format_on_one_line(criterion->title, out);
    for (int32_t level = hundredths / step; level <= (hundredths + step - 1) / step; level++) {
        wf_buffer_format(out, "\n- %d: ", sheets * level);
        format_on_one_line(criterion->levels[level - criterion->min], out);
    }
}

void application_format_rubric(const struct intake_policy *policy,
                               const struct application_exam *exam, struct wf_buffer *out)
{
    const struct wf_exam_form *form =
        policy->materials ? wf_exam_form_named(policy->materials, exam->form) : NULL;
    if (!form || !form->has_rubric_in_letter)
        return;
    /* A pack that adds up two sheets doubles the scale, and the levels are numbered on the letter's scale. */
    const struct adjudicate_pack *pack = rule_pack_named(policy->packs, form->rule_pack);
    int sheets = pack && pack->within == ADJUDICATE_WITHIN_SUM ? 2 : 1;
    size_t start = out->length;
    for (int32_t i = 0; i < exam->criterion_count; i++) {
        const struct wf_exam_criterion *criterion = criterion_of(form, &exam->criteria[i], sheets);
        if (!criterion)
            continue;
        if (out->length == start)
            wf_buffer_format(out, "\n\n%s", TEXT_RUBRIC_SAYS);
        format_levels(criterion, exam->criteria[i].hundredths, sheets, out);
    }
}
