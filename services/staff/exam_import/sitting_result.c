/* The registrar's page after an import of a sitting's scores and essays: what came in, what was refused, and the form
 * that takes it back.  Only what is still on record as it was imported is taken back; obstacle_to() decides that.
 *
 * The import was a bulk act, and the route's `second_id` is its ID.  A struct entry stands for one of its items, that is,
 * one examinee's score or essays.  read_entries() says how each went, and describe() adds what it brought and its
 * examinee, on a GET only for the entries that are shown.  The Undo is another bulk act, sent from a thread, whose
 * items have the same row numbers.  A "mark" of essays is a fingerprint by which a change is noticed. */
#include "sitting_import.h"

enum { NO_SCORE = -1 };

struct entry {
    /* How it went, from read_entries(). */
    unsigned row; /* of its item, from 1 */
    bool is_pending, is_refused, is_undone;
    bool was_known;           /* it was on record before the import */
    const char *outcome;      /* what the import says of it, or NULL */
    const char *undo_refusal; /* why an Undo was refused, or NULL */

    /* What it brought, and to whom, from describe(). */
    bool is_described;
    const char *application;
    enum sitting_part part;
    int64_t score, replaced_score; /* either may be NO_SCORE */
    const char *essays_mark;
    json_t *
        roster_row; /* NULL for the asker, who must not see the score, and for someone who has left the sitting */
    struct exam_record examinee; /* what `roster_row` says */
};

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

static int64_t score_in(const json_t *shared, size_t index)
{
    const char *word = word_of(shared, index);
    return word[0] ? strtol(word, NULL, 10) : NO_SCORE;
}

/* The entry with the row number of a bulk act's item, or NULL. */
static struct entry *entry_for(const GPtrArray *entries, const json_t *item)
{
    int64_t row = wf_number_in(item, "row");
    return row >= 1 && row <= entries->len ? entries->pdata[row - 1] : NULL;
}

static void note_import(const GPtrArray *entries, const json_t *items)
{
    FOR_EACH_IN (item, items) {
        struct entry *entry = entry_for(entries, item);
        if (!entry)
            continue;
        entry->is_pending = wf_bulk_is_pending(item);
        entry->is_refused = wf_flag_in(item, "isRefused");
        entry->was_known = !wf_number_in(item, "changed");
        entry->outcome = wf_text_in(item, "text");
    }
}

static void note_undo(const GPtrArray *entries, const json_t *items)
{
    FOR_EACH_IN (item, items) {
        struct entry *entry = entry_for(entries, item);
        if (entry && wf_flag_in(item, "isRefused"))
            entry->undo_refusal = wf_text_in(item, "text");
        else if (entry)
            entry->is_undone = true;
    }
}

/* A new list with an entry for each item of the import, in their order; NULL: not yet. */
static GPtrArray *read_entries(struct page *page, const json_t *bulk, const json_t *undos)
{
    g_autoptr(GPtrArray) entries = g_ptr_array_new_with_free_func(g_free);
    for (unsigned row = 1; row <= wf_number_in(bulk, "items"); row++)
        g_ptr_array_add(entries, g_memdup2(&(struct entry){.row = row}, sizeof(struct entry)));
    note_import(entries, rows_of(page, page->second_id, "items",
                                 json_pack("{s:b}", "onlyNoted", !page->web.is_post)));
    FOR_EACH_IN (one, undos)
        note_undo(entries, rows_of(page, wf_text_in(one, "id"), "items", json_object()));
    return page_is_waiting(page) ? NULL : g_steal_pointer(&entries);
}

/* Adds to each entry what the import stored of it.  False: not yet. */
static bool read_brought(struct page *page, const GPtrArray *entries)
{
    json_int_t last_row = 1;
    for (guint i = 0; i < entries->len; i++) {
        const struct entry *entry = entries->pdata[i];
        last_row = MAX(last_row, entry->row);
    }
    const json_t *rows = rows_of(page, page->second_id, "shared",
                                 json_pack("{s:b s:I}", "onlyWhat", true, "limit", last_row));
    for (guint i = 0; i < entries->len; i++) {
        struct entry *entry = entries->pdata[i];
        const json_t *shared = json_array_get(rows, entry->row - 1);
        bool is_score = strtol(word_of(shared, BROUGHT_PART), NULL, 10) == SITTING_SCORE;
        entry->application = wf_text_in(shared, "id");
        entry->part = is_score ? SITTING_SCORE : SITTING_ESSAYS;
        entry->score = is_score ? score_in(shared, BROUGHT_VALUE) : NO_SCORE;
        entry->replaced_score = score_in(shared, BROUGHT_BEFORE);
        entry->essays_mark = is_score ? "" : word_of(shared, BROUGHT_VALUE);
    }
    return !page_is_waiting(page);
}

/* Adds to each entry what it brought, and its examinee.  False: not yet. */
static bool describe(struct page *page, const GPtrArray *entries, struct sitting_roster *roster)
{
    if (!read_brought(page, entries))
        return false;
    /* A question has room for the IDs of one page, but not for those of "Show all". */
    bool is_one_page = !page->web.is_post && entries->len <= STAFF_PAGE_ROWS;
    json_t *among = is_one_page ? page_keep(page, json_object()) : NULL;
    for (guint i = 0; among && i < entries->len; i++) {
        const struct entry *entry = entries->pdata[i];
        wf_put_flag(among, entry->application, true);
    }
    if (!sitting_roster_read(page, page->web.is_post ? ROSTER_WHOLE : ROSTER_BRIEF, among, roster))
        return false;
    g_autoptr(GHashTable) by_application = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_EACH_IN (row, roster->examinees)
        g_hash_table_insert(by_application, (void *)wf_text_in(row, "id"), row);
    for (guint i = 0; i < entries->len; i++) {
        struct entry *entry = entries->pdata[i];
        entry->roster_row = g_hash_table_lookup(by_application, entry->application);
        entry->examinee = exam_record_of(entry->roster_row);
        entry->is_described = true;
    }
    return true;
}

/* Whether what the entry brought is what is on record.  Essays count as unchanged until their mark is read. */
static bool is_unchanged(const struct entry *entry)
{
    const struct exam_record *examinee = &entry->examinee;
    if (entry->part == SITTING_SCORE)
        return examinee->part_one.is_on_record && examinee->correct == entry->score;
    return examinee->essays.is_on_record &&
           (!examinee->essays_mark || strcmp(examinee->essays_mark, entry->essays_mark) == 0);
}

/* Why the entry cannot be taken back, or NULL if it can. */
static const char *obstacle_to(const struct entry *entry)
{
    if (!entry->roster_row)
        return TEXT_SITTING_NOT_LISTED;
    if (!is_unchanged(entry))
        return TEXT_SITTING_CHANGED;
    if (!entry->examinee.can_correct)
        return TEXT_SITTING_CLOSED;
    return entry->was_known ? TEXT_SITTING_NOT_BROUGHT : NULL;
}

static bool is_still_imported(const struct entry *entry)
{
    return !entry->is_refused && !entry->is_undone;
}

static bool can_take_back(const struct entry *entry)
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

/* Withdraws what the import brought, and enters the score that it replaced, if any. That score needs no
 * withdrawal first unless it changes whether the examinee passed. */
static void add_to_undoing(struct undoing *undoing, const struct entry *entry)
{
    const struct exam_record *examinee = &entry->examinee;
    bool restores = entry->replaced_score != NO_SCORE;
    wf_bulk_add_item(undoing->bulk, examinee->id, entry->row);
    if (!restores || sitting_needs_withdrawal(examinee, entry->replaced_score))
        sitting_add_withdrawal(undoing->bulk, examinee, entry->part, undoing->reason);
    if (restores)
        sitting_add_score(undoing->bulk, examinee, entry->replaced_score);
    wf_append(undoing->people, json_pack("{s:s}", "id", examinee->person));
}

/* With NULL for `entries`, it takes nothing back. */
static void open_undoing(struct page *page, const GPtrArray *entries, wf_date on,
                         const char *reason)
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
    for (guint i = 0; entries && i < entries->len; i++) {
        if (can_take_back(entries->pdata[i]))
            add_to_undoing(undoing, entries->pdata[i]);
    }
    page_stash(page, undoing, free_undoing);
}

/* False if the form has a problem to show. */
static bool take_back(struct page *page, const GPtrArray *entries, wf_date on)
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

/* A new list of the entries on this page.  Those that failed to be imported, or to be undone, come
 * first. */
static GPtrArray *slice_of(struct page *page, const GPtrArray *entries, bool is_undone)
{
    g_autoptr(GPtrArray) sorted = g_ptr_array_new(), rest = g_ptr_array_new();
    GPtrArray *shown = g_ptr_array_new();
    for (guint i = 0; i < entries->len; i++) {
        struct entry *entry = entries->pdata[i];
        bool is_plain =
            is_undone ? entry->is_undone : is_still_imported(entry) && !entry->was_known;
        g_ptr_array_add(is_plain ? rest : sorted, entry);
    }
    g_ptr_array_extend(sorted, rest, NULL, NULL);
    size_t from = staff_offset(page);
    for (size_t i = from; i < MIN(from + staff_page_rows(page), sorted->len); i++)
        g_ptr_array_add(shown, sorted->pdata[i]);
    return shown;
}

/* Reads the marks of the essays on record, where they decide whether an entry can be taken back. */
static void read_marks(struct page *page, const GPtrArray *shown)
{
    json_t *rows = page_keep(page, json_array());
    for (guint i = 0; i < shown->len; i++) {
        const struct entry *entry = shown->pdata[i];
        if (entry->part == SITTING_ESSAYS && can_take_back(entry))
            (void)json_array_append(rows, entry->roster_row);
    }
    sitting_add_marks(page, ROSTER_BRIEF, rows);
    for (guint i = 0; i < shown->len; i++) {
        struct entry *entry = shown->pdata[i];
        entry->examinee = exam_record_of(entry->roster_row);
    }
}

static const char *score_text(struct page *page, int64_t score)
{
    return score == NO_SCORE ? "" : page_format(page, "%d", (int)score);
}

static json_t *entry_model(struct page *page, const struct entry *entry, const char *why)
{
    bool is_listed = entry->roster_row != NULL;
    return json_pack("{s:O* s:s s:s s:b s:s s:s s:s* s:s*}", "examinee", entry->roster_row,
                     "application", entry->application, "name",
                     is_listed ? entry->examinee.name : entry->application, "is_score",
                     entry->part == SITTING_SCORE, "score",
                     is_listed ? score_text(page, entry->score) : "", "before",
                     score_text(page, entry->replaced_score), "text", entry->outcome, "why", why);
}

/* Puts it into the model's list "refused", "undone", "pending", "staying", or "current". */
static void list_entry(struct page *page, json_t *model, const struct entry *entry, bool is_undone)
{
    const char *why = obstacle_to(entry);
    if (entry->undo_refusal && entry->undo_refusal[0])
        why = page_format_text(page, TEXT_SITTING_UNDO_REFUSED, {"why", entry->undo_refusal});
    else if (!why && is_undone)
        why = TEXT_SITTING_TRY_AGAIN;
    const char *list = entry->is_refused                 ? "refused"
                       : entry->is_undone                ? "undone"
                       : entry->is_pending && !is_undone ? "pending"
                       : why                             ? "staying"
                                                         : "current";
    if (!json_object_get(model, list))
        wf_put(model, list, json_pack("{s:[]}", "entries"));
    wf_append(json_object_get(json_object_get(model, list), "entries"),
              entry_model(page, entry, why));
}

/* `undone` is the last bulk act that took it back, or NULL. */
static void show_result(struct page *page, const json_t *bulk, const json_t *undone,
                        const GPtrArray *entries)
{
    g_autoptr(GPtrArray) shown = slice_of(page, entries, undone != NULL);
    struct sitting_roster roster;
    if (!describe(page, shown, &roster))
        return;
    read_marks(page, shown);
    if (page_is_waiting(page))
        return;
    json_t *model = sitting_roster_model(page, &roster);
    int64_t refused = wf_number_in(bulk, "refused"), unanswered = wf_number_in(bulk, "unanswered"),
            accepted = wf_number_in(bulk, "items") - refused, taken_back = 0, pending = 0;
    for (guint i = 0; i < entries->len; i++) {
        const struct entry *entry = entries->pdata[i];
        pending += entry->is_pending && !entry->is_refused;
        taken_back += entry->is_undone;
        /* Entries on other pages of the list are checked in full only when the Undo is sent. */
        if (entry->is_described ? can_take_back(entry) : is_still_imported(entry))
            wf_put_flag(model, "can_undo", true);
    }
    for (guint i = 0; i < shown->len; i++)
        list_entry(page, model, shown->pdata[i], undone != NULL);
    if (undone)
        wf_put(model, "undo",
               json_pack("{s:s s:s s:s}", "taken", wf_number(taken_back), "date",
                         staff_day(page, staff_date_of(page, wf_number_in(undone, "begunAt"))),
                         "by", staff_actor_name(page, wf_text_in(undone, "actor"))));
    wf_put_text(model, "went", wf_number(undone ? accepted : accepted - pending));
    wf_put_text(model, "all", wf_number(wf_number_in(bulk, "items")));
    wf_put_flag(model, "is_partial", undone ? taken_back < accepted : refused + pending > 0);
    wf_put_text(model, "unanswered", unanswered && !undone ? wf_number(unanswered) : "");
    wf_put_text(model, "pages", staff_pages(page, entries->len));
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
        g_autoptr(GPtrArray) entries = read_entries(page, bulk, undos);
        /* A GET shows the result. A POST is the Undo, and shows the result again only if take_back() returns false. */
        if (entries && (!page->web.is_post ||
                        (describe(page, entries, &roster) && !take_back(page, entries, roster.on))))
            show_result(page, bulk, undone, entries);
    }
}
