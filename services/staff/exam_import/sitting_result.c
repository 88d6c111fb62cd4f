/* What an import brought, and the way back.  Only what is still on record as it was imported is taken back. */
#include "sitting_import.h"

struct undoing {
    struct staff_work work;
    struct wf_bulk *bulk;
    char *title, *reason;
    json_t *people;
};

static const json_t *rows_of(struct page *page, const char *view)
{
    return json_object_get(
        staff_ask_list(page, WF_MESSAGE_BULKS_READ, "intake",
                       json_pack("{s:s s:s}", "view", view, "bulk", page->second_id)),
        "rows");
}

static const char *word_of(const json_t *shared, size_t index)
{
    const char *word = json_string_value(json_array_get(json_object_get(shared, "what"), index));
    return word ? word : "";
}

static json_t *entry_of(const json_t *item, const json_t *shared, json_t *examinee)
{
    const char *value = word_of(shared, BROUGHT_VALUE);
    bool is_score = strtol(word_of(shared, BROUGHT_PART), NULL, 10) == SITTING_SCORE;
    bool is_there = is_score ? wf_flag_in(examinee, "hasOne") &&
                                   wf_number_in(examinee, "correct") == strtol(value, NULL, 10)
                             : wf_flag_in(examinee, "hasEssays") &&
                                   strcmp(wf_text_in(examinee, "essaysMark"), value) == 0;
    bool is_refused = wf_flag_in(item, "isRefused");
    return json_pack("{s:O s:s s:s s:s s:b s:b s:b}", "examinee", examinee, "score",
                     is_score ? value : "", "before", word_of(shared, BROUGHT_BEFORE), "text",
                     wf_text_in(item, "text"), "is_refused", is_refused, "is_there", is_there,
                     "can_go", is_there && !is_refused && wf_number_in(item, "changed"));
}

/* One for each item, except the asker's own and those of people who have left the sitting. */
static json_t *entries_of(struct page *page, const struct sitting_roster *roster)
{
    const json_t *items = rows_of(page, "items"), *shared = rows_of(page, "shared");
    json_t *by_id = page_keep(page, json_object()), *entries = page_keep(page, json_array());
    for (size_t i = 0; items && shared && i < json_array_size(roster->examinees); i++)
        (void)json_object_set(by_id, wf_text_in(json_array_get(roster->examinees, i), "id"),
                              json_array_get(roster->examinees, i));
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        json_t *examinee = json_object_get(by_id, wf_text_in(item, "id"));
        if (examinee)
            (void)json_array_append_new(
                entries,
                entry_of(item, json_array_get(shared, (size_t)wf_number_in(item, "row") - 1),
                         examinee));
    }
    return entries;
}

/* ---- taking it back ---- */

static void free_undoing(void *pointer)
{
    struct undoing *undoing = pointer;
    staff_work_close(&undoing->work);
    wf_bulk_free(&undoing->bulk);
    json_decref(undoing->people);
    g_free(undoing->title);
    g_free(undoing->reason);
    g_free(undoing);
}

static void record(struct page *page, void *context)
{
    const struct undoing *undoing = context;
    staff_record(page, &(struct staff_record_entry){.what = undoing->title,
                                                    .reason = undoing->reason,
                                                    .people = undoing->people});
}

static void undo(struct page_work *thread, void *context)
{
    struct undoing *undoing = context;
    (void)staff_work_port(&undoing->work, thread);
    staff_work_do(&undoing->work, undoing->bulk,
                  (struct wf_bulk_head){.kind = "act", .title = undoing->title});
    staff_work_end(&undoing->work);
}

static void open_undoing(struct page *page, const json_t *entries, wf_date on, const char *reason)
{
    struct undoing *undoing = g_new(struct undoing, 1);
    *undoing = (struct undoing){
        .bulk = wf_bulk_create(),
        .title = g_strdup(page_say(page, TEXT_SITTING_UNDONE, {"day", staff_day(page, on)})),
        .reason = g_strdup(reason),
        .people = json_array()};
    staff_work_open(&undoing->work, page);
    undoing->work.record = record;
    undoing->work.context = undoing;
    for (size_t i = 0; i < json_array_size(entries); i++) {
        const json_t *entry = json_array_get(entries, i),
                     *examinee = json_object_get(entry, "examinee");
        if (!wf_flag_in(entry, "can_go"))
            continue;
        wf_bulk_add_item(undoing->bulk, wf_text_in(examinee, "id"), 0);
        const char *before = wf_text_in(entry, "before");
        if (!before[0] || sitting_verdict_turns(examinee, strtol(before, NULL, 10)))
            sitting_add_withdrawal(undoing->bulk, examinee,
                                   wf_text_in(entry, "score")[0] ? SITTING_SCORE : SITTING_ESSAYS,
                                   reason);
        if (before[0])
            sitting_add_score(undoing->bulk, examinee, strtol(before, NULL, 10));
        (void)json_array_append_new(undoing->people,
                                    json_pack("{s:s}", "id", wf_text_in(examinee, "person")));
    }
    page_stash(page, undoing, free_undoing);
}

/* False if the form has a problem to show. */
static bool take_back(struct page *page, const json_t *entries, wf_date on)
{
    const char *reason = staff_reason(page);
    bool is_sent = staff_bulk_sent(page) != STAFF_UNSENT;
    if (!page_may_answer(page) || page_has_problems(page))
        return false;
    if (!page_stashed(page))
        open_undoing(page, is_sent ? NULL : entries, on, reason);
    struct undoing *undoing = page_stashed(page);
    if (!page_await_work(page, undo, undoing) || !staff_work_settle(page, &undoing->work))
        return true;
    if (is_sent || undoing->work.begun)
        page_done(page, staff_progress_url(page, undoing->work.id), NULL);
    else if (!page_has_problems(page))
        page_problem(page, NULL, TEXT_SITTING_NOTHING_BACK);
    return !page_has_problems(page);
}

/* ---- the page ---- */

static void show_result(struct page *page, const struct sitting_roster *roster, const json_t *bulk,
                        json_t *entries)
{
    json_t *model = sitting_roster_model(page, roster);
    int64_t refused = wf_number_in(bulk, "refused"), unanswered = wf_number_in(bulk, "unanswered");
    for (size_t i = 0; i < json_array_size(entries); i++) {
        if (wf_flag_in(json_array_get(entries, i), "can_go"))
            wf_put_flag(model, "can_undo", true);
    }
    wf_put_text(model, "went", wf_number(wf_number_in(bulk, "items") - refused));
    wf_put_text(model, "all", wf_number(wf_number_in(bulk, "items")));
    wf_put_flag(model, "has_refused", refused > 0);
    wf_put_text(model, "unanswered", unanswered ? wf_number(unanswered) : "");
    wf_put(model, "entries", json_incref(entries));
    page_show(page, "sitting_result.html", TEXT_SITTING_RESULT, model);
}

void sitting_import_result(struct page *page)
{
    struct sitting_roster roster;
    const json_t *bulk = page_ask(page, WF_MESSAGE_BULKS_READ, "intake",
                                  json_pack("{s:s s:s}", "view", "one", "bulk", page->second_id));
    if (strcmp(wf_text_in(bulk, "kind"), page_format(page, STAFF_EXAM_IMPORT "%s", page->id)) !=
        0) {
        page_not_found(page);
    } else if (!wf_flag_in(bulk, "isDone")) {
        page_done(page, staff_progress_url(page, page->second_id), NULL);
    } else if (sitting_roster_read(page, true, &roster)) {
        json_t *entries = entries_of(page, &roster);
        if (!page->web.is_post || !take_back(page, entries, roster.on))
            show_result(page, &roster, bulk, entries);
    }
}
