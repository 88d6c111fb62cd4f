/* Pure functions over a rating form, on which a rater scores an applicant: finding the form, narrowing it to the items
 * for one category and age line, and checking a rater's answers.  wf_form_check() returns the first problem.  A draft
 * may lack answers and the recommendation, but what it has must be valid. */
#include "wf_form.h"

#include <stddef.h>
#include <string.h>

bool wf_form_recommendation_find(const char *name, enum wf_form_recommendation *recommendation)
{
    if (!strcmp(name, ""))
        *recommendation = WF_FORM_NO_RECOMMENDATION;
    else if (!strcmp(name, "recommend"))
        *recommendation = WF_FORM_RECOMMEND;
    else if (!strcmp(name, "do-not-recommend"))
        *recommendation = WF_FORM_DO_NOT_RECOMMEND;
    else
        return false;
    return true;
}

const struct wf_form *wf_form_for(const struct wf_materials *book,
                                  const struct wf_material_need *need)
{
    const struct wf_material *material = wf_material_choose(book, WF_MATERIAL_RATING, need);
    return material ? material->body : NULL;
}

const struct wf_form *wf_form_named(const struct wf_materials *book, const char *name,
                                    int32_t version)
{
    const struct wf_material *material = wf_material_named(book, WF_MATERIAL_RATING, name, version);
    return material ? material->body : NULL;
}

/* Whether the set `bits` has this value.  An empty set stands for all values, and the value 0 fits any set. */
static bool includes(unsigned bits, int value)
{
    return bits == 0 || value == 0 || (value > 0 && value < 32 && (bits >> value & 1) != 0);
}

bool wf_form_item_is_for(const struct wf_form_item *item, int category, int age_line)
{
    return includes(item->categories, category) && includes(item->age_lines, age_line);
}

const struct wf_form *wf_form_select(const struct wf_form *form, int category, int age_line,
                                     struct wf_form *copy)
{
    if (!form)
        return NULL;
    *copy = *form;
    copy->item_count = 0;
    for (int32_t i = 0; i < form->item_count; i++) {
        if (wf_form_item_is_for(&form->items[i], category, age_line))
            copy->items[copy->item_count++] = form->items[i];
    }
    return copy;
}

/* This is an estimate, so it is rounded up to five minutes. */
int32_t wf_form_minutes(const struct wf_form *form)
{
    enum { BASE_SECONDS = 300, ITEM_SECONDS = 35, STEP_SECONDS = 300 };
    int32_t seconds = BASE_SECONDS + ITEM_SECONDS * form->item_count;
    return (seconds + STEP_SECONDS - 1) / STEP_SECONDS * STEP_SECONDS / 60;
}

const struct wf_form_item *wf_form_item_find(const struct wf_form *form, const char *id)
{
    for (int32_t i = 0; i < form->item_count; i++)
        if (!strcmp(form->items[i].id, id))
            return &form->items[i];
    return NULL;
}

const char *wf_form_privacy(const struct wf_form *form, bool waived, enum wf_form_promise promise)
{
    if (waived)
        return form->privacy_waived;
    if (promise == WF_FORM_PROMISE_NOTHING)
        return form->privacy_nothing;
    return promise == WF_FORM_PROMISE_FORM ? form->privacy_form : form->privacy_not_waived;
}

const char *wf_form_problem_sentence(enum wf_form_problem problem)
{
    static const char *const sentences[] = {
#define FORM_REASON(symbol, code, sentence) sentence,
#include "wf_form_reasons.def"
#undef FORM_REASON
    };
    return problem < WF_FORM_PROBLEM_COUNT ? sentences[problem] : "";
}

static bool is_on_scale(const struct wf_form *form, int32_t score)
{
    if (score == WF_FORM_NOT_ENOUGH)
        return true;
    for (int32_t i = 0; i < form->scale_count; i++)
        if (form->scale[i].value == score)
            return true;
    return false;
}

static const struct wf_form_answer *answer_to(const struct wf_form_answers *answers, int32_t until,
                                              const char *item)
{
    for (int32_t i = 0; i < until; i++)
        if (!strcmp(answers->rows[i].item, item))
            return &answers->rows[i];
    return NULL;
}

static enum wf_form_problem check_answer(const struct wf_form *form,
                                         const struct wf_form_answers *answers, int32_t row)
{
    const struct wf_form_answer *answer = &answers->rows[row];
    if (!wf_form_item_find(form, answer->item))
        return WF_FORM_UNKNOWN_ITEM;
    if (answer_to(answers, row, answer->item))
        return WF_FORM_TWICE;
    if (!is_on_scale(form, answer->score))
        return WF_FORM_OUT_OF_SCALE;
    if (answer->remark_bytes > 0 && !form->item_remarks)
        return WF_FORM_REMARK_NOT_ASKED;
    if (answer->remark_bytes > form->item_remark_max)
        return WF_FORM_REMARK_TOO_LONG;
    return WF_FORM_OK;
}

enum wf_form_problem wf_form_check(const struct wf_form *form,
                                   const struct wf_form_answers *answers, bool draft,
                                   const char **item)
{
    const char *ignored = NULL;
    if (!item)
        item = &ignored;
    *item = "";
    int64_t total = answers->remarks_bytes;
    for (int32_t i = 0; i < answers->count; i++) {
        enum wf_form_problem problem = check_answer(form, answers, i);
        if (problem != WF_FORM_OK) {
            *item = answers->rows[i].item;
            return problem;
        }
        total += answers->rows[i].remark_bytes;
    }
    if (answers->remarks_bytes > form->remarks_max)
        return WF_FORM_REMARKS_TOO_LONG;
    if (total > WF_FORM_REMARKS_TOTAL_MAX)
        return WF_FORM_TOTAL_TOO_LONG;
    if (draft)
        return WF_FORM_OK;
    for (int32_t i = 0; i < form->item_count; i++)
        if (!answer_to(answers, answers->count, form->items[i].id)) {
            *item = form->items[i].id;
            return WF_FORM_MISSING;
        }
    if (answers->recommendation == WF_FORM_NO_RECOMMENDATION)
        return WF_FORM_RECOMMENDATION_MISSING;
    return WF_FORM_OK;
}

int32_t wf_form_not_enough(const struct wf_form_answers *answers)
{
    int32_t count = 0;
    for (int32_t i = 0; i < answers->count; i++)
        count += answers->rows[i].score == WF_FORM_NOT_ENOUGH;
    return count;
}
