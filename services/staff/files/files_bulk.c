/* Assigning reviewers and sending reminders, for one file or many: choose, check, do, count. */
#include "files.h"

#include <glib.h>

#include "files_texts.def"

enum { CHOSEN_MOST = 150 }; /* the longest list on a page */

/* ---- reviewers ---- */

/* An application knows its people by ID; intake also knows which records are a reviewer's own, and their names. */
static const json_t *conflict_of(struct page *page, const json_t *file, const json_t *colleague)
{
    return staff_own_view(page, wf_text_in(colleague, "account"), "conflict",
                          json_pack("{s:O*}", "people", json_object_get(file, "involved")));
}

static bool is_involved(struct page *page, const json_t *file, const json_t *colleague)
{
    const json_t *people = json_object_get(file, "involved");
    bool found = wf_flag_in(conflict_of(page, file, colleague), "isInvolved");
    for (size_t i = 0; i < json_array_size(people); i++)
        found |= files_is(colleague, "person", json_string_value(json_array_get(people, i)));
    return found;
}

/* The name of someone in the file who may be this reviewer; "" if there is none. */
static const char *namesake_of(struct page *page, const json_t *file, const json_t *colleague)
{
    return staff_name(page, wf_text_in(conflict_of(page, file, colleague), "namesake"));
}

static const json_t *colleague_named(struct page *page, const char *person)
{
    return files_find(staff_colleagues(page, STAFF_REVIEWER), "person",
                      page_keep(page, json_string(person)));
}

void files_reviewers(struct page *page)
{
    json_t *file = files_open(page);
    if (!file)
        return;
    const json_t *colleagues = staff_colleagues(page, STAFF_REVIEWER);
    json_t *candidates = json_array();
    for (size_t i = 0; i < json_array_size(colleagues); i++) {
        json_t *candidate = page_keep(page, json_copy(json_array_get(colleagues, i)));
        wf_put_flag(candidate, "is_involved", is_involved(page, file, candidate));
        wf_put_text(candidate, "namesake",
                    wf_flag_in(candidate, "is_involved") ? "" : namesake_of(page, file, candidate));
        if (!files_find(json_object_get(file, "reviews"), "reviewer_id",
                        json_object_get(candidate, "person")))
            files_append(candidates, json_incref(candidate));
    }
    wf_put_flag(file, "has_candidates", json_array_size(candidates) > 0);
    wf_put(file, "candidates", candidates);
    wf_put_flag(file, "can_assign",
                wf_flag_in(file, "is_open") && json_object_get(file, "submitted_on"));
    wf_put_flag(file, "can_remind", json_array_size(json_object_get(file, "reminded")) > 0);
    wf_put_flag(file, "narrow", true);
    files_show(page, "files_reviewers.html", TEXT_REVIEWERS, file);
}

/* The answer names the reviewer, so one answer does not pass another. */
static void ask_about_namesake(struct page *page, const json_t *file, const json_t *colleague)
{
    const char *namesake = namesake_of(page, file, colleague),
               *field = page_format(page, "other-%s", wf_text_in(colleague, "person"));
    if (namesake[0] && page_field(page, field)[0])
        staff_record_result(page, TEXT_DID_ASSIGN_NAMESAKE);
    else if (namesake[0])
        page_problem(
            page, field,
            page_format(page, "%s %s",
                        page_say(page, TEXT_NAMESAKE, {"reviewer", wf_text_in(colleague, "name")},
                                 {"name", namesake}),
                        TEXT_NAMESAKE_NEXT));
}

void files_assign(struct page *page)
{
    const json_t *file = files_open(page), *chosen = page_fields(page, "reviewer");
    bool is_done = true;
    if (!file)
        return;
    bool is_fit = json_array_size(chosen) > 0 && json_array_size(chosen) <= CHOSEN_MOST;
    for (size_t i = 0; is_fit && i < json_array_size(chosen); i++) {
        const json_t *colleague =
            colleague_named(page, json_string_value(json_array_get(chosen, i)));
        is_fit = colleague && !is_involved(page, file, colleague);
        if (is_fit)
            ask_about_namesake(page, file, colleague);
    }
    if (!is_fit)
        page_problem(page, "reviewer", TEXT_CHOOSE_REVIEWER);
    files_log(page, (struct staff_record_entry){.what = TEXT_DID_ASSIGN});
    for (size_t i = 0; is_fit && i < json_array_size(chosen); i++)
        is_done &= page_act(page, &(struct page_call){.message = WF_MESSAGE_REVIEWER_ASSIGNED,
                                                      .to = files_address(page, page->id),
                                                      .data = json_pack("{s:O}", "reviewerId",
                                                                        json_array_get(chosen, i)),
                                                      .number = (unsigned)i})
                       ->is_ok;
    if (is_fit && is_done)
        page_done(page, files_url(page, "/reviewers"), TEXT_ASSIGNED);
    else
        files_reviewers(page);
}

/* ---- many files ---- */

static const struct bulk {
    const char *act, *title;
    enum wf_message message;
    struct staff_record_entry logged;
} bulks[] = {
    {"assign", TEXT_ASSIGN, WF_MESSAGE_REVIEWER_ASSIGNED, {.what = TEXT_DID_ASSIGN}},
    {"unassign",
     TEXT_UNDO,
     WF_MESSAGE_REVIEWER_WITHDRAWN,
     {.what = TEXT_DID_UNASSIGN, .undoes = TEXT_DID_ASSIGN}},
    {"remind", TEXT_REMIND, WF_MESSAGE_FILE_ACT, {.what = TEXT_DID_REMIND}},
    {"unremind",
     TEXT_UNDO,
     WF_MESSAGE_FILE_ACT,
     {.what = TEXT_DID_UNREMIND, .undoes = TEXT_DID_REMIND}},
};

static const struct bulk *bulk_named(const char *act)
{
    for (size_t i = 0; i < G_N_ELEMENTS(bulks); i++) {
        if (strcmp(bulks[i].act, act) == 0)
            return &bulks[i];
    }
    return NULL;
}

static json_t *row_of(struct page *page, const json_t *file, const json_t *reviewer)
{
    const json_t *people = json_object_get(file, "reminded");
    wf_date last = (wf_date)wf_number_in(file, "last_on");
    json_t *reminded = json_array();
    for (size_t i = 0; i < json_array_size(people); i++)
        files_append(
            reminded,
            json_pack("{s:O s:b}", "person_id", json_array_get(people, i), "has_address",
                      staff_email(page, json_string_value(json_array_get(people, i)))[0] != '\0'));
    json_t *row = json_pack("{s:s s:s s:o}", "id", wf_text_in(file, "id"), "applicant_id",
                            wf_text_in(file, "applicant_id"), "reminded", reminded);
    wf_put_flag(row, "at_once", last && staff_date_of(page, page->web.now + FILES_HOLD) > last);
    if (reviewer && is_involved(page, file, reviewer))
        wf_put_text(row, "refusal", TEXT_INVOLVED);
    else if (reviewer && namesake_of(page, file, reviewer)[0])
        wf_put_text(
            row, "refusal",
            page_say(page, TEXT_NAMESAKE_ALONE, {"name", namesake_of(page, file, reviewer)}));
    files_dress(page, row);
    return row;
}

static json_t *chosen_rows(struct page *page, const json_t *reviewer)
{
    const json_t *ids = page_fields(page, "file");
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        if (!wf_id_is_valid(id) || files_find(rows, "id", json_array_get(ids, i)))
            continue;
        struct page_call call = {
            .message = WF_MESSAGE_FILE_ASKED, .to = files_address(page, id), .is_optional = true};
        const struct page_answer *answer = page_query(page, &call);
        if (staff_is_own_case(answer)) {
            files_append(rows, json_pack("{s:s s:s s:s}", "id", id, "refusal", answer->text,
                                         "applicant_name",
                                         page_say(page, TEXT_FILE_NUMBER, {"number", id})));
            continue;
        }
        const json_t *file = page_ask(page, call.message, call.to, NULL);
        if (file)
            files_append(rows, row_of(page, file, reviewer));
    }
    return rows;
}

/* The row gets a refusal if it did not go through, or would not. */
static void act_on(struct page *page, const struct bulk *bulk, json_t *row, bool is_dry)
{
    if (json_object_get(row, "refusal"))
        return;
    json_t *data =
        bulk->message == WF_MESSAGE_FILE_ACT
            ? json_pack("{s:s s:b}", "kind", "FILE_REMIND", "undone", bulk->logged.undoes != NULL)
            : json_pack("{s:s}", "reviewerId", page_field(page, "reviewer"));
    const struct page_answer *answer =
        page_act(page, &(struct page_call){.message = bulk->message,
                                           .to = files_address(page, wf_text_in(row, "id")),
                                           .data = data,
                                           .is_dry = is_dry,
                                           .is_optional = true});
    if (!answer->is_ok)
        wf_put_text(row, "refusal", answer->text[0] ? answer->text : TEXT_NO_ANSWER);
}

/* A form that is sent again after its Undo is answered as the first time, and does nothing. */
static void check_effect(struct page *page, const struct bulk *bulk, json_t *row)
{
    if (bulk->logged.undoes || json_object_get(row, "refusal") || wf_flag_in(row, "at_once"))
        return;
    const json_t *file =
        page_ask(page, WF_MESSAGE_FILE_ASKED, files_address(page, wf_text_in(row, "id")),
                 json_pack("{s:s}", "part", "after"));
    const json_t *reviewer = json_array_get(page_fields(page, "reviewer"), 0);
    const json_t *effect =
        bulk->message == WF_MESSAGE_FILE_ACT
            ? json_object_get(file, "nudge_at")
            : files_find(json_object_get(file, "reviews"), "reviewer_id", reviewer);
    if (!effect)
        wf_put_text(row, "refusal", TEXT_FORM_USED);
}

static void act_on_all(struct page *page, const struct bulk *bulk, json_t *model)
{
    json_t *rows = json_object_get(model, "rows");
    bool is_dry = !page_field(page, "confirmed")[0];
    int64_t count = 0;
    if (!is_dry)
        staff_record(page, &bulk->logged);
    for (size_t i = 0; i < json_array_size(rows); i++)
        act_on(page, bulk, json_array_get(rows, i), is_dry);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        if (!is_dry)
            check_effect(page, bulk, json_array_get(rows, i));
        bool is_in = !json_object_get(json_array_get(rows, i), "refusal");
        count += is_in;
        if (is_in && wf_flag_in(json_array_get(rows, i), "at_once"))
            wf_put_flag(model, "any_at_once", true);
    }
    wf_put_flag(model, is_dry ? "is_check" : "is_result", true);
    wf_put_flag(model, "has_any", count > 0);
    wf_put_number(model, "count", count);
    wf_put_number(model, "total", (int64_t)json_array_size(rows));
    wf_put_text(model, "clock", staff_clock(page, page->web.now + FILES_HOLD));
}

void files_chosen(struct page *page)
{
    const struct bulk *bulk = bulk_named(page_field(page, "act"));
    size_t count = json_array_size(page_fields(page, "file"));
    if (!bulk || count == 0 || count > CHOSEN_MOST) {
        page_problem(page, NULL,
                     page_say(page, TEXT_CHOOSE_FILES, {"most", wf_number(CHOSEN_MOST)}));
        files_list(page);
        return;
    }
    bool assigns = bulk->message == WF_MESSAGE_REVIEWER_ASSIGNED;
    const json_t *reviewer = colleague_named(page, page_field(page, "reviewer"));
    json_t *model = page_keep(
        page, json_pack("{s:o s:b s:b s:s}", "rows", chosen_rows(page, assigns ? reviewer : NULL),
                        bulk->act, true, "narrow", true, "heading", bulk->title));
    if (page_is_waiting(page))
        return;
    if (assigns && !reviewer) {
        if (page_field(page, "asked")[0])
            page_problem(page, "reviewer", TEXT_CHOOSE_REVIEWER);
        wf_put(model, "candidates", json_incref(staff_colleagues(page, STAFF_REVIEWER)));
        files_show(page, "files_choose.html", bulk->title, model);
        return;
    }
    wf_put_text(model, "reviewer_name", wf_text_in(reviewer, "name"));
    act_on_all(page, bulk, model);
    files_show(page, "files_bulk.html", bulk->title, model);
}
