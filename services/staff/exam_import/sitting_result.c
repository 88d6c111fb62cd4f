/* The registrar's page after an import of a sitting's scores and essays: what came in, what was refused, and the form
 * that takes it back.  Only what is still on record as it was imported is taken back; obstacle_to() decides that.
 *
 * The import was a bulk act, and the route's `second_id` is its ID.  An `entry` stands for one of its items, that is,
 * one examinee's score or essays.  entries_of() says how each went, and describe() adds what it brought and its
 * examinee, on a GET only for the entries that are shown.  The Undo is another bulk act, sent from a thread, whose
 * items have the same row numbers.  A "mark" of essays is a fingerprint by which a change is noticed. */
#include "sitting_import.h"

struct undoing {
    struct staff_work work;
    struct wf_bulk *bulk;
    char *title, *reason, *kind, *import;
    json_t *people;
};

const json_t *sitting_undos_of(struct page *page, const json_t *bulks, const char *import)
{
    return page_keep(page, THOSE_IN(bulk, bulks, staff_is(bulk, "import", import)));
}

/* It takes over `asked`. */
static json_t *rows_of(struct page *page, const char *bulk, const char *view, json_t *asked)
{
    wf_put_text(asked, "view", view);
    wf_put_text(asked, "bulk", bulk);
    return json_object_get(staff_ask_list(page, WF_MESSAGE_BULKS_READ, "intake", asked), "rows");
}

static const char *word_of(const json_t *shared, size_t index)
{
    const char *word = json_string_value(json_array_get(json_object_get(shared, "what"), index));
    return word ? word : "";
}

/* `examinee` is NULL for the asker, who must not see the score, and for someone who has left the sitting. */
static json_t *entry_of(const json_t *shared, json_t *examinee)
{
    const char *value = examinee ? word_of(shared, BROUGHT_VALUE) : "",
               *id = wf_text_in(shared, "id");
    bool is_score = strtol(word_of(shared, BROUGHT_PART), NULL, 10) == SITTING_SCORE;
    return json_pack("{s:O* s:s s:s s:b s:s s:s}", "examinee", examinee, "application", id, "name",
                     examinee ? wf_text_in(examinee, "name") : id, "is_score", is_score,
                     is_score ? "score" : "mark", value, "before", word_of(shared, BROUGHT_BEFORE));
}

/* The element of `entries` with the row number of `item`. Rows count from 1. */
static json_t *entry_for(const json_t *entries, const json_t *item)
{
    return json_array_get(entries, (size_t)wf_number_in(item, "row") - 1);
}

static void add_results(const json_t *entries, const json_t *items, const json_t *undone)
{
    FOR_EACH_IN (item, items) {
        (void)json_object_update_new(
            entry_for(entries, item),
            json_pack("{s:b s:b s:b s:s}", "is_pending", wf_bulk_is_pending(item), "is_refused",
                      wf_flag_in(item, "isRefused"), "was_known", !wf_number_in(item, "changed"),
                      "text", wf_text_in(item, "text")));
    }
    FOR_EACH_IN (item, undone) {
        (void)json_object_update_new(entry_for(entries, item),
                                     wf_flag_in(item, "isRefused")
                                         ? json_pack("{s:s}", "refusal", wf_text_in(item, "text"))
                                         : json_pack("{s:b}", "is_undone", true));
    }
}

static void free_entries(void *entries)
{
    json_decref(entries);
}

/* An entry for each item of the import, with its row and how it went; NULL: not yet. */
static json_t *entries_of(struct page *page, const json_t *bulk, const json_t *undos)
{
    const json_t *items = rows_of(page, page->second_id, "items",
                                  json_pack("{s:b}", "onlyNoted", !page->web.is_post));
    json_t *undone = page_keep(page, json_array()), *entries = page_keep(page, json_array());
    FOR_EACH_IN (one, undos)
        (void)json_array_extend(undone,
                                rows_of(page, wf_text_in(one, "id"), "items", json_object()));
    if (page_is_waiting(page))
        return NULL;
    if (!page->web.is_post && page_stashed(page))
        return page_stashed(page);
    for (int row = 1; row <= wf_number_in(bulk, "items"); row++)
        wf_append(entries, json_pack("{s:i}", "row", row));
    add_results(entries, items, undone);
    if (!page->web.is_post)
        page_stash(page, json_incref(entries), free_entries);
    return entries;
}

/* Adds to each entry what it brought, and its examinee.  False: not yet. */
static bool describe(struct page *page, const json_t *entries, struct sitting_roster *roster)
{
    json_t *by_id = page_keep(page, json_object());
    json_int_t last = MAX_IN(entry, entries, wf_number_in(entry, "row"));
    const json_t *shared = rows_of(page, page->second_id, "shared",
                                   json_pack("{s:b s:I}", "onlyWhat", true, "limit", MAX(last, 1)));
    /* A question has room for the IDs of one page, but not for those of "Show all". */
    bool is_one_page = !page->web.is_post && json_array_size(entries) <= STAFF_PAGE_ROWS;
    json_t *among = is_one_page ? page_keep(page, json_object()) : NULL;
    for (size_t i = 0; among && i < json_array_size(entries); i++)
        wf_put_flag(among, wf_text_in(entry_for(shared, json_array_get(entries, i)), "id"), true);
    if (page_is_waiting(page) ||
        !sitting_roster_read(page, page->web.is_post ? ROSTER_WHOLE : ROSTER_BRIEF, among, roster))
        return false;
    FOR_EACH_IN (examinee, roster->examinees)
        (void)json_object_set(by_id, wf_text_in(examinee, "id"), examinee);
    FOR_EACH_IN (entry, entries) {
        json_t *row = entry_for(shared, entry);
        (void)json_object_update_new(entry,
                                     entry_of(row, json_object_get(by_id, wf_text_in(row, "id"))));
    }
    return true;
}

/* Why the entry cannot be taken back, or NULL if it can.
 * Essays count as unchanged until their mark is read. */
static const char *obstacle_to(const json_t *entry)
{
    const json_t *examinee = json_object_get(entry, "examinee"),
                 *mark = json_object_get(examinee, "essaysMark");
    bool is_score = wf_flag_in(entry, "is_score");
    if (!examinee)
        return TEXT_SITTING_NOT_LISTED;
    if (is_score ? wf_number_in(examinee, "correct") != strtol(wf_text_in(entry, "score"), NULL, 10)
                 : mark && !json_equal(mark, json_object_get(entry, "mark")))
        return TEXT_SITTING_CHANGED;
    if (!wf_flag_in(examinee, is_score ? "hasOne" : "hasEssays"))
        return TEXT_SITTING_CHANGED;
    if (!wf_flag_in(examinee, "canCorrect"))
        return TEXT_SITTING_CLOSED;
    return wf_flag_in(entry, "was_known") ? TEXT_SITTING_NOT_BROUGHT : NULL;
}

static bool is_still_imported(const json_t *entry)
{
    return !wf_flag_in(entry, "is_refused") && !wf_flag_in(entry, "is_undone");
}

static bool can_take_back(const json_t *entry)
{
    return is_still_imported(entry) && !obstacle_to(entry);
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
    g_free(undoing->kind);
    g_free(undoing->import);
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
                  (struct wf_bulk_head){
                      .kind = undoing->kind, .import = undoing->import, .title = undoing->title});
    staff_work_end(&undoing->work);
}

static void open_undoing(struct page *page, const json_t *entries, wf_date on, const char *reason)
{
    struct undoing *undoing = g_new(struct undoing, 1);
    *undoing = (struct undoing){.bulk = wf_bulk_create(),
                                .title = g_strdup(page_format_text(page, TEXT_SITTING_UNDONE,
                                                                   {"day", staff_day(page, on)})),
                                .reason = g_strdup(reason),
                                .kind = g_strconcat(STAFF_EXAM_IMPORT, page->id, NULL),
                                .import = g_strdup(page->second_id),
                                .people = json_array()};
    staff_work_open(&undoing->work, page);
    undoing->work.record = record;
    undoing->work.context = undoing;
    FOR_EACH_IN (entry, entries) {
        const json_t *examinee = json_object_get(entry, "examinee");
        if (!can_take_back(entry))
            continue;
        wf_bulk_add_item(undoing->bulk, wf_text_in(examinee, "id"),
                         (unsigned)wf_number_in(entry, "row"));
        const char *before = wf_text_in(entry, "before");
        /* Withdraw what the import brought, and enter the score that it replaced, if any. That score needs no
         * withdrawal first unless it changes whether the examinee passed. */
        if (!before[0] || sitting_needs_withdrawal(examinee, strtol(before, NULL, 10)))
            sitting_add_withdrawal(undoing->bulk, examinee,
                                   wf_text_in(entry, "score")[0] ? SITTING_SCORE : SITTING_ESSAYS,
                                   reason);
        if (before[0])
            sitting_add_score(undoing->bulk, examinee, strtol(before, NULL, 10));
        wf_append(undoing->people, json_pack("{s:s}", "id", wf_text_in(examinee, "person")));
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

/* The entries on this page of the list.  Those that failed to be imported, or to be undone, come
 * first. */
static json_t *slice_of(struct page *page, const json_t *entries, bool is_undone)
{
    json_t *sorted = page_keep(page, json_array()), *rest = page_keep(page, json_array()),
           *shown = page_keep(page, json_array());
    FOR_EACH_IN (entry, entries) {
        bool is_plain = is_undone ? wf_flag_in(entry, "is_undone")
                                  : is_still_imported(entry) && !wf_flag_in(entry, "was_known");
        (void)json_array_append(is_plain ? rest : sorted, entry);
    }
    (void)json_array_extend(sorted, rest);
    size_t from = staff_offset(page);
    for (size_t i = from; i < MIN(from + staff_page_rows(page), json_array_size(sorted)); i++)
        (void)json_array_append(shown, json_array_get(sorted, i));
    return shown;
}

static void add_marks(struct page *page, const json_t *shown)
{
    json_t *writers = page_keep(page, json_array());
    FOR_EACH_IN (entry, shown) {
        if (!wf_flag_in(entry, "is_score") && can_take_back(entry))
            (void)json_array_append(writers, json_object_get(entry, "examinee"));
    }
    sitting_add_marks(page, ROSTER_BRIEF, writers);
}

/* Puts it into the model's list "refused", "undone", "pending", "staying", or "current". */
static void list_entry(struct page *page, json_t *model, json_t *entry, bool is_undone)
{
    const char *why = obstacle_to(entry), *refusal = wf_text_in(entry, "refusal");
    if (refusal[0])
        why = page_format_text(page, TEXT_SITTING_UNDO_REFUSED, {"why", refusal});
    else if (!why && is_undone)
        why = TEXT_SITTING_TRY_AGAIN;
    const char *list = wf_flag_in(entry, "is_refused")                 ? "refused"
                       : wf_flag_in(entry, "is_undone")                ? "undone"
                       : wf_flag_in(entry, "is_pending") && !is_undone ? "pending"
                       : why                                           ? "staying"
                                                                       : "current";
    wf_put_optional(entry, "why", why);
    if (!json_object_get(model, list))
        wf_put(model, list, json_pack("{s:[]}", "entries"));
    (void)json_array_append(json_object_get(json_object_get(model, list), "entries"), entry);
}

/* `undone` is the last bulk act that took it back, or NULL. */
static void show_result(struct page *page, const json_t *bulk, const json_t *undone,
                        const json_t *entries)
{
    const json_t *shown = slice_of(page, entries, undone != NULL);
    struct sitting_roster roster;
    if (!describe(page, shown, &roster))
        return;
    add_marks(page, shown);
    if (page_is_waiting(page))
        return;
    json_t *model = sitting_roster_model(page, &roster);
    int64_t refused = wf_number_in(bulk, "refused"), unanswered = wf_number_in(bulk, "unanswered"),
            accepted = wf_number_in(bulk, "items") - refused, taken_back = 0, pending = 0;
    FOR_EACH_IN (entry, entries) {
        pending += wf_flag_in(entry, "is_pending") && !wf_flag_in(entry, "is_refused");
        taken_back += wf_flag_in(entry, "is_undone");
        /* Entries on other pages of the list are checked in full only when the Undo is sent. */
        if (json_object_get(entry, "name") ? can_take_back(entry) : is_still_imported(entry))
            wf_put_flag(model, "can_undo", true);
    }
    FOR_EACH_IN (one, shown)
        list_entry(page, model, one, undone != NULL);
    if (undone)
        wf_put(model, "undo",
               json_pack("{s:s s:s s:s}", "taken", wf_number(taken_back), "date",
                         staff_day(page, staff_date_of(page, wf_number_in(undone, "begunAt"))),
                         "by", staff_actor_name(page, wf_text_in(undone, "actor"))));
    wf_put_text(model, "went", wf_number(undone ? accepted : accepted - pending));
    wf_put_text(model, "all", wf_number(wf_number_in(bulk, "items")));
    wf_put_flag(model, "is_partial", undone ? taken_back < accepted : refused + pending > 0);
    wf_put_text(model, "unanswered", unanswered && !undone ? wf_number(unanswered) : "");
    wf_put_text(model, "pages", staff_pages(page, json_array_size(entries)));
    page_show(page, "sitting_result.html", TEXT_SITTING_RESULT, model);
}

void sitting_import_result(struct page *page)
{
    struct sitting_roster roster;
    const json_t *bulk = page_ask(page, WF_MESSAGE_BULKS_READ, "intake",
                                  json_pack("{s:s s:s}", "view", "one", "bulk", page->second_id));
    const json_t *undos = sitting_undos_of(page, staff_bulks(page), page->second_id),
                 *undone = json_array_get(undos, json_array_size(undos) - 1),
                 *last = undone ? undone : bulk;
    if (strcmp(wf_text_in(bulk, "kind"), page_format(page, STAFF_EXAM_IMPORT "%s", page->id)) !=
            0 ||
        wf_text_in(bulk, "import")[0]) {
        page_not_found(page);
    } else if (!wf_flag_in(last, "isDone")) {
        page_done(page, staff_progress_url(page, wf_text_in(last, "id")), NULL);
    } else {
        const json_t *entries = entries_of(page, bulk, undos);
        /* A GET shows the result. A POST is the Undo, and shows the result again only if take_back() returns false. */
        if (entries && (!page->web.is_post ||
                        (describe(page, entries, &roster) && !take_back(page, entries, roster.on))))
            show_result(page, bulk, undone, entries);
    }
}
