/* Makes the JSON models for the templates of a rater's pages: the introduction, the form, the list of questions, the
 * page for declining, and the "door", which a link shows in place of the form once it is answered or closed.  The
 * input is a struct rate_view, which describes the request, and for the form also the answers and their "findings"
 * (faults to show).  Nothing here asks another program or sends a reply. */
#include "rate_model.h"

#include "gateway_page.h"
#include "wf_category_names.h"
#include "wf_form_page.h"
#include "wf_format_text.h"
#include "wf_json_array.h"
#include "wf_locale.h"
#include "wf_policy.h"

#include <stdio.h>
#include <string.h>

#include "rate_texts.def"

static void put_translated(json_t *model, const char *name, const struct rate_view *view,
                           const char *english)
{
    wf_put_text(model, name, english && english[0] ? wf_in(view->locale, english) : "");
}

static json_t *link_model(const struct rate_view *view)
{
    const char *locale = view->locale ? view->locale : "";
    wf_date answered = WF_NO_DATE;
    json_t *model = json_object();
    if (view->answered_on)
        (void)wf_date_parse(view->answered_on, &answered);
    wf_put_text(model, "token", view->token);
    wf_put_text(model, "association", view->association);
    wf_put_text(model, "due", wf_day(locale, view->due));
    wf_put_text(model, "answered", wf_day(locale, answered));
    wf_put_text(model, "device_key", view->device_key);
    wf_put_flag(model, "may_change", view->may_change);
    return model;
}

/* By the number of the proto enum RaterRole.  These words speak to the rater and are translated, unlike labels.def. */
static const char *role_of(int role)
{
    static const char *const roles[] = {"",
                                        TEXT_ROLE_SUPERVISOR,
                                        TEXT_ROLE_PROVIDER,
                                        TEXT_ROLE_TEACHER,
                                        TEXT_ROLE_COLLEAGUE,
                                        TEXT_ROLE_SUPERVISEE,
                                        TEXT_ROLE_PARENT,
                                        TEXT_ROLE_OTHER};
    return role > 0 && role < (int)(sizeof roles / sizeof roles[0]) ? roles[role] : "";
}

static json_t *base_model(const struct rate_view *view)
{
    json_t *model = link_model(view);
    wf_put_text(model, "applicant", view->applicant);
    wf_put_text(model, "category",
                wf_category_title(view->edition, view->category, view->age_line));
    wf_put_text(model, "short",
                wf_category_abbreviation(view->edition, view->category, view->age_line));
    put_translated(model, "role", view, role_of(view->role));
    (void)json_object_update_new(model, wf_form_model(view->form));
    wf_put_flag(model, "is_sample", view->form->material && view->form->material->is_marked);
    wf_put_text(model, "decline_question", view->form->decline_question);
    wf_put_text(model, "privacy", wf_form_privacy(view->form, view->waived, view->promise));
    return model;
}

json_t *rate_intro_model(const struct rate_view *view, const char *problem)
{
    json_t *model = base_model(view);
    put_translated(model, "problem", view, problem);
    return model;
}

/* The finding of a field, or "". */
static const char *finding_of(const struct rate_findings *findings, const char *kind,
                              const char *id)
{
    char field[RATE_FIELD_MAX];
    (void)snprintf(field, sizeof field, "%s%s", kind, id);
    for (unsigned i = 0; i < findings->count; i++) {
        if (strcmp(findings->rows[i].field, field) == 0)
            return findings->rows[i].text;
    }
    return "";
}

static void fill_item(json_t *item, const struct wf_form *form, const struct rate_input *input,
                      const struct rate_findings *findings)
{
    int64_t index = wf_number_in(item, "index");
    const char *remark_error = finding_of(findings, "remark:", form->items[index].id);
    const char *error = finding_of(findings, "item:", form->items[index].id);
    wf_put_text(item, "error", *error ? error : remark_error);
    FOR_EACH_IN (choice, json_object_get(item, "choices"))
        wf_put_flag(choice, "checked", wf_number_in(choice, "value") == input->scores[index]);
    if (!form->item_remarks)
        return;
    json_t *remark = json_object_get(item, "remark");
    wf_put_text(remark, "value", input->item_remarks[index]);
    wf_put_text(remark, "error", remark_error);
    wf_put_flag(remark, "open", *input->item_remarks[index] || *remark_error);
}

static void fill_answers(json_t *model, const struct wf_form *form, const struct rate_input *input,
                         const struct rate_findings *findings)
{
    FOR_EACH_IN (section, json_object_get(model, "sections")) {
        FOR_EACH_IN (item, json_object_get(section, "items"))
            fill_item(item, form, input, findings);
    }
    FOR_EACH_IN (choice, json_object_get(model, "recommendations"))
        wf_put_flag(choice, "checked",
                    strcmp(wf_text_in(choice, "value"), input->recommendation) == 0);
}

/* The summary links to each field by its question; the error itself is shown at the field. */
static void add_findings(json_t *model, const struct rate_view *view,
                         const struct rate_findings *findings)
{
    json_t *list = json_array();
    for (unsigned i = 0; i < findings->count; i++) {
        const struct rate_finding *finding = &findings->rows[i];
        json_t *row = json_object();
        wf_put_text(row, "field", finding->field);
        wf_put_text(row, "text",
                    finding->item >= 0 ? view->form->items[finding->item].text : finding->text);
        wf_append(list, row);
    }
    wf_put(model, "errors", list);
    wf_put_flag(model, "errors_any", findings->count > 0);
    wf_put_formatted(model, "errors_title",
                     wf_in(view->locale, findings->count == 1 ? TEXT_ONE_FINDING : TEXT_FINDINGS),
                     {"count", wf_number(findings->count)});
}

static void add_progress(json_t *model, const struct wf_form *form, const struct rate_input *input)
{
    int done = 0;
    for (int item = 0; item < form->item_count; item++)
        done += input->scores[item] != RATE_UNANSWERED;
    wf_put_number(model, "done", done);
}

/* A rating does not count if too many of its answers say "not enough information". */
bool rate_will_not_count(const struct rate_view *view, const struct rate_input *input)
{
    uint32_t count = 0;
    for (int item = 0; item < view->form->item_count; item++)
        count += input->scores[item] == WF_FORM_NOT_ENOUGH;
    return view->uncounted_from && count >= view->uncounted_from;
}

json_t *rate_form_model(const struct rate_view *view, const struct rate_input *input,
                        const struct rate_findings *findings, struct rate_notice notice)
{
    json_t *model = base_model(view);
    struct rate_findings translated = *findings;
    for (unsigned i = 0; i < translated.count; i++)
        translated.rows[i].text = wf_in(view->locale, translated.rows[i].text);
    add_findings(model, view, &translated);
    fill_answers(model, view->form, input, &translated);
    add_progress(model, view->form, input);
    wf_put_text(model, "recommendation_error", finding_of(&translated, "recommendation", ""));
    wf_put_text(model, "remarks", input->remarks);
    wf_put_text(model, "remarks_error", finding_of(&translated, "remarks", ""));
    wf_put_text(model, "saved", notice.done);
    put_translated(model, "problem", view, notice.problem);
    wf_put_text(model, "seen", notice.seen);
    wf_put_flag(model, "is_unsaved", notice.is_unsaved);
    wf_put_flag(model, "is_changed", notice.is_changed);
    wf_put_flag(model, "will_not_count", rate_will_not_count(view, input));
    wf_put_number(model, "uncounted_from", view->uncounted_from);
    wf_put_text(model, "not_enough_label", view->form->not_enough_label);
    return model;
}

/* Adds the posted remarks ("remarks" and each "remark:<item>"), so that the door can show what the rater typed. */
static void add_typed_words(json_t *model, json_t *post)
{
    json_t *words = json_array();
    for (void *at = json_object_iter(post); at; at = json_object_iter_next(post, at)) {
        json_t *value = json_array_get(json_object_iter_value(at), 0);
        if (strncmp(json_object_iter_key(at), "remark", strlen("remark")) == 0 &&
            json_string_length(value))
            (void)json_array_append(words, value);
    }
    wf_put(model, "words", words);
}

json_t *rate_door_model(const struct rate_view *view, const Endorse__V1__RatingPage *page,
                        json_t *post, const char *problem)
{
    const struct wf_contact *contact = view->contact;
    json_t *model = link_model(view);
    wf_put_flag(model, "is_open", page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_UNSPECIFIED);
    wf_put_flag(model, "is_final", page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_ANSWERED);
    wf_put_flag(model, "is_declined", page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_DECLINED);
    wf_put_flag(model, "is_not_needed",
                page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_NOT_NEEDED);
    wf_put_flag(model, "is_expired", page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_EXPIRED);
    wf_put_flag(model, "is_replaced", page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_REPLACED);
    wf_put_flag(model, "has_changes", page->has_changes);
    wf_put_flag(model, "offers_link", page->offers_link);
    wf_put_flag(model, "link_just_sent", page->link_just_sent);
    wf_put_text(model, "contact", contact && contact->name[0] ? contact->name : view->association);
    wf_put_text(model, "email", contact ? contact->email : "");
    wf_put_text(model, "phone", contact ? contact->phone : "");
    put_translated(model, "problem", view, problem);
    add_typed_words(model, post);
    return model;
}

json_t *rate_questions_model(const struct rate_view *view)
{
    json_t *model = base_model(view);
    wf_put_flag(model, "has_link", *view->token != '\0');
    return model;
}

json_t *rate_decline_model(const struct rate_view *view, const char *reason, const char *error)
{
    json_t *model = base_model(view);
    wf_put_text(model, "reason", reason);
    put_translated(model, "error", view, error);
    return model;
}
