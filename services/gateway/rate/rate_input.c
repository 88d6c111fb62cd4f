/* A rater's answers to a rating form, held as a struct rate_input: a score and a remark for each item, a
 * recommendation, and closing remarks.  This file reads them from a posted form or a stored draft, checks them
 * against the form's definition, and puts them into the message for endorse-reference.  Each fault becomes a
 * "finding" that is shown to the rater.  A draft is checked like a final rating, except that it may lack answers. */
#include "rate_input.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NO_ITEM = -1 };

static void clear(struct rate_input *input)
{
    input->recommendation = input->remarks = "";
    for (int i = 0; i < WF_FORM_ITEMS_MAX; i++) {
        input->scores[i] = RATE_UNANSWERED;
        input->item_remarks[i] = "";
    }
}

static int item_number(const struct wf_form *form, const char *id)
{
    const struct wf_form_item *item = wf_form_item_find(form, id);
    return item ? (int)(item - form->items) : NO_ITEM;
}

/* Adds a finding for the field named `prefix` plus `id`.  If both are "", it is about the whole form. */
static void add_finding(struct rate_findings *findings, int item, const char *prefix,
                        const char *id, const char *text)
{
    if (findings->count == RATE_FINDINGS_MAX)
        return; /* more than there are fields: the first ones are enough */
    struct rate_finding *row = &findings->rows[findings->count++];
    row->item = item;
    row->text = text;
    (void)snprintf(row->field, sizeof row->field, "%s%s", prefix, id);
}

void rate_input_from_draft(const struct wf_form *form, const Endorse__V1__RatingForm *draft,
                           struct rate_input *input)
{
    clear(input);
    if (!draft)
        return;
    for (size_t i = 0; i < draft->n_answers; i++) {
        int item = item_number(form, draft->answers[i]->item);
        if (item < 0)
            continue;
        input->scores[item] =
            draft->answers[i]->unanswered ? RATE_UNANSWERED : draft->answers[i]->score;
        input->item_remarks[item] = draft->answers[i]->remark;
    }
    input->recommendation = draft->recommendation;
    input->remarks = draft->remarks;
}

static bool score_read(const char *text, int32_t *score)
{
    size_t digits = strspn(text, "0123456789");
    if (!digits || digits > 3 || text[digits])
        return false;
    *score = (int32_t)strtol(text, NULL, 10);
    return true;
}

static bool strip_prefix(const char *name, const char *prefix, const char **rest)
{
    size_t length = strlen(prefix);
    *rest = name + length;
    return strncmp(name, prefix, length) == 0;
}

/* Reads one field.  Returns an error message, or NULL. */
static const char *read_field(const struct wf_form *form, const char *name, const char *value,
                              struct rate_input *input)
{
    const char *id;
    /* These fields are not answers, and rate_routes.c reads them. */
    if (strcmp(name, "do") == 0 || strcmp(name, "seen") == 0 || strcmp(name, "unwarned") == 0)
        return NULL;
    if (strcmp(name, "recommendation") == 0) {
        input->recommendation = value;
        return NULL;
    }
    if (strcmp(name, "remarks") == 0) {
        input->remarks = value;
        return NULL;
    }
    if (strip_prefix(name, "item:", &id)) {
        int item = item_number(form, id);
        if (item < 0)
            return wf_form_problem_sentence(WF_FORM_UNKNOWN_ITEM);
        if (input->scores[item] != RATE_UNANSWERED)
            return wf_form_problem_sentence(WF_FORM_TWICE);
        return score_read(value, &input->scores[item])
                   ? NULL
                   : wf_form_problem_sentence(WF_FORM_OUT_OF_SCALE);
    }
    int item = strip_prefix(name, "remark:", &id) ? item_number(form, id) : NO_ITEM;
    if (item < 0)
        return wf_form_problem_sentence(WF_FORM_UNKNOWN_ITEM);
    input->item_remarks[item] = value;
    return NULL;
}

void rate_input_from_post(const struct wf_form *form, json_t *post, struct rate_input *input,
                          struct rate_findings *findings)
{
    clear(input);
    for (void *at = json_object_iter(post); at; at = json_object_iter_next(post, at)) {
        const json_t *values = json_object_iter_value(at);
        for (size_t i = 0; i < json_array_size(values); i++) {
            const char *problem = read_field(form, json_object_iter_key(at),
                                             json_string_value(json_array_get(values, i)), input);
            if (problem) /* an unknown field name is never echoed */
                add_finding(findings, NO_ITEM, "", "", problem);
        }
    }
}

static bool on_scale(const struct wf_form *form, int32_t score)
{
    for (int32_t i = 0; i < form->scale_count; i++) {
        if (form->scale[i].value == score)
            return true;
    }
    return score == WF_FORM_NOT_ENOUGH;
}

static void check_item(const struct wf_form *form, const struct rate_input *input, int item,
                       bool draft, struct rate_findings *findings)
{
    const char *id = form->items[item].id;
    size_t remark = strlen(input->item_remarks[item]);
    if (input->scores[item] == RATE_UNANSWERED) {
        if (!draft)
            add_finding(findings, item, "item:", id, wf_form_problem_sentence(WF_FORM_MISSING));
    } else if (!on_scale(form, input->scores[item])) {
        add_finding(findings, item, "item:", id, wf_form_problem_sentence(WF_FORM_OUT_OF_SCALE));
    }
    if (remark && !form->item_remarks)
        add_finding(findings, item, "item:", id,
                    wf_form_problem_sentence(WF_FORM_REMARK_NOT_ASKED));
    else if (remark > (size_t)form->item_remark_max)
        add_finding(findings, item, "remark:", id,
                    wf_form_problem_sentence(WF_FORM_REMARK_TOO_LONG));
}

static size_t remarks_total(const struct wf_form *form, const struct rate_input *input)
{
    size_t total = strlen(input->remarks);
    for (int item = 0; item < form->item_count; item++)
        total += strlen(input->item_remarks[item]);
    return total;
}

void rate_input_check(const struct wf_form *form, const struct rate_input *input, bool draft,
                      struct rate_findings *findings)
{
    enum wf_form_recommendation recommendation = WF_FORM_NO_RECOMMENDATION;
    for (int section = 0; section < form->section_count; section++) {
        for (int item = 0; item < form->item_count; item++) {
            if (form->items[item].section == section)
                check_item(form, input, item, draft, findings);
        }
    }
    if (!wf_form_recommendation_find(input->recommendation, &recommendation))
        add_finding(findings, NO_ITEM, "recommendation", "",
                    wf_form_problem_sentence(WF_FORM_RECOMMENDATION_UNKNOWN));
    else if (recommendation == WF_FORM_NO_RECOMMENDATION && !draft)
        add_finding(findings, NO_ITEM, "recommendation", "",
                    wf_form_problem_sentence(WF_FORM_RECOMMENDATION_MISSING));
    if (strlen(input->remarks) > (size_t)form->remarks_max)
        add_finding(findings, NO_ITEM, "remarks", "",
                    wf_form_problem_sentence(WF_FORM_REMARKS_TOO_LONG));
    if (remarks_total(form, input) > WF_FORM_REMARKS_TOTAL_MAX)
        add_finding(findings, NO_ITEM, "", "", wf_form_problem_sentence(WF_FORM_TOTAL_TOO_LONG));
}

void rate_message_make(const struct wf_form *form, const struct rate_input *input,
                       struct rate_message *made)
{
    endorse__v1__rating_form__init(&made->form);
    made->form.answers = made->pointers;
    made->form.recommendation = input->recommendation;
    made->form.remarks = input->remarks;
    for (int item = 0; item < form->item_count; item++) {
        Endorse__V1__RatingAnswer *answer = &made->answers[item];
        endorse__v1__rating_answer__init(answer);
        answer->item = form->items[item].id;
        answer->unanswered = input->scores[item] == RATE_UNANSWERED;
        answer->score = answer->unanswered ? 0 : input->scores[item];
        answer->remark = input->item_remarks[item];
        if (!answer->unanswered || answer->remark[0])
            made->pointers[made->form.n_answers++] = answer;
    }
}
