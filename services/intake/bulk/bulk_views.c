/* Answers what the workspace and the terminal ask about an association's bulk acts, such as imports: the list, the
 * progress of one, and its items with their results and the steps that would undo them.  The states are kept in
 * memory by a wf_mirror, which reloads those that changed, while items are read from the store a few parts at a
 * time.  The comment on each view gives its "name" and its JSON {arguments}.  "Shared" rows are what an import has
 * in common with another. */
#include "bulk.h"

#include "application_briefs.h"
#include "bulk_tier.h"
#include "person_log.h"
#include "wf_activity.h"
#include "wf_slice.h"
#include "wf_staff.h"
#include "wf_views.h"

#include <glib.h>

enum { LISTED_AT_ONCE = 100, PARTS_AT_ONCE = 20, ROWS_ENOUGH = 20 };
/* A sitting's rows are short, so a slice can have this many times more of them. */
enum { SITTING_FACTOR = 12 };

struct bulk_list {
    struct wf_mirror *mirror;
    GHashTable *bulks; /* by ID: those that have begun */
};

struct viewing {
    struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
};

static int take_bulks(void *context, const struct wf_load *loads, size_t count,
                      struct wf_error *error)
{
    const struct bulk_list *list = context;
    (void)error;
    for (size_t i = 0; i < count; i++) {
        struct bulk bulk = {0};
        if (bulk_machine.read(&loads[i].fields, &bulk, &(struct wf_error){0}))
            wf_mirror_damaged(list->mirror, loads[i].id);
        if (bulk.begun_at)
            (void)g_hash_table_replace(list->bulks, g_strdup(loads[i].id),
                                       g_memdup2(&bulk, sizeof bulk));
        else
            (void)g_hash_table_remove(list->bulks, loads[i].id);
    }
    return 0;
}

const struct wf_mirror_source bulk_list_source = {
    .kind = "bulk", .index = "bulks", .take = take_bulks};

/* Returns the bulk act with this ID, or NULL if the asker may not see it.  A stand-in gets here only with
 * "isOwn".  A registrar sees their own, and the imports of sittings. */
static const struct bulk *find_visible(const struct viewing *viewing, const json_t *asked,
                                       const char *id)
{
    const struct bulk *bulk = g_hash_table_lookup(viewing->intake->bulk->bulks->bulks, id);
    if (!bulk || strcmp(bulk->head.association, viewing->question->association) != 0)
        return NULL;
    bool must_be_own =
        wf_flag_in(asked, "isOwn") || (viewing->question->role == STAFF_REGISTRAR &&
                                       !g_str_has_prefix(bulk->head.kind, STAFF_EXAM_IMPORT));
    return must_be_own && strcmp(wf_staff_account(bulk->actor), viewing->question->account) != 0
               ? NULL
               : bulk;
}

static json_t *head_json(const char *id, const struct bulk *bulk)
{
    return json_pack("{s:s s:s s:s s:s s:s s:i s:i s:i s:I s:I s:b s:i}", "id", id, "kind",
                     bulk->head.kind, "title", bulk->head.title, "import", bulk->head.import,
                     "actor", bulk->actor, "items", bulk->head.items, "done", bulk->items_done,
                     "refused", bulk->items_refused, "begunAt", (json_int_t)bulk->begun_at,
                     "touchedAt", (json_int_t)bulk->touched_at, "isDone", bulk->state == BULK_DONE,
                     "unanswered", bulk->head.unanswered);
}

static int by_beginning(const void *left, const void *right, void *bulks)
{
    const char *one = *(char *const *)left, *other = *(char *const *)right;
    wf_time ahead = ((const struct bulk *)g_hash_table_lookup(bulks, one))->begun_at -
                    ((const struct bulk *)g_hash_table_lookup(bulks, other))->begun_at;
    return ahead ? (ahead > 0) - (ahead < 0) : strcmp(one, other);
}

/* A new array of the IDs of those that the asker may see. */
static GPtrArray *oldest_first(const struct viewing *viewing, const json_t *asked)
{
    GHashTable *bulks = viewing->intake->bulk->bulks->bulks;
    GPtrArray *ids = g_ptr_array_new();
    GHashTableIter all;
    void *id = NULL;
    for (g_hash_table_iter_init(&all, bulks); g_hash_table_iter_next(&all, &id, NULL);) {
        if (find_visible(viewing, asked, id))
            g_ptr_array_add(ids, id);
    }
    g_ptr_array_sort_with_data(ids, by_beginning, bulks);
    return ids;
}

/* "list": a slice of them, oldest first */
static json_t *view_list(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    GHashTable *bulks = viewing->intake->bulk->bulks->bulks;
    g_autoptr(GPtrArray) ids = oldest_first(viewing, asked);
    (void)error;
    struct wf_slice slice = wf_slice_of(asked, ids->len, LISTED_AT_ONCE,
                                        ids->len ? wf_slice_mark(0, ids->pdata[0]) : 0);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, head_json(ids->pdata[i], g_hash_table_lookup(bulks, ids->pdata[i])));
    return slice.answer;
}

/* "layouts" {kind}: {rows}, the layouts of the latest imports of that kind, newest first.  An import that was undone
 * may have been misread, so it is left out. */
static json_t *view_layouts(void *context, const json_t *asked, struct wf_error *error)
{
    enum { LAYOUTS_MAX = 12 };
    const struct viewing *viewing = context;
    g_autoptr(GPtrArray) ids = oldest_first(viewing, asked);
    json_auto_t *undone = json_object();
    json_t *rows = json_array();
    (void)error;
    for (guint i = ids->len; i-- > 0 && json_array_size(rows) < LAYOUTS_MAX;) {
        const struct bulk *bulk = find_visible(viewing, asked, ids->pdata[i]);
        WF_ASSERT(bulk); /* oldest_first() lists only those */
        const struct bulk_head *head = &bulk->head;
        if (strcmp(head->kind, "undo") == 0)
            wf_put_flag(undone, head->import, true);
        if (head->layout[0] && strcmp(head->kind, wf_text_in(asked, "kind")) == 0 &&
            !wf_flag_in(undone, head->import))
            wf_append(rows, json_string(head->layout));
    }
    return json_pack("{s:o}", "rows", rows);
}

/* "one" {bulk}: how far it is; empty if there is none */
static json_t *view_one(void *context, const json_t *asked, struct wf_error *error)
{
    const struct bulk *bulk = find_visible(context, asked, wf_text_in(asked, "bulk"));
    (void)error;
    return bulk ? head_json(wf_text_in(asked, "bulk"), bulk) : json_object();
}

/* ---- "items" {bulk, onlyNoted, withUndo, withRest}: a slice of those that are done, with their results.  `undo` is that
 * of the steps that changed something, or `withRest` of the other steps of a refused item. ---- */

static void add_undo(json_t *steps, Endorse__V1__BulkUndo *const *undo, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        g_autofree char *payload = g_base64_encode(undo[i]->payload.data, undo[i]->payload.len);
        wf_append(steps, json_pack("[s s s]", undo[i]->type, payload, undo[i]->tolerates));
    }
}

/* Returns the acts that undo the item's steps in `step_bits`, last step first. */
static json_t *undo_json(const Endorse__V1__BulkItem *item, uint32_t step_bits)
{
    json_t *steps = json_array();
    for (size_t i = item->n_steps; i-- > 0;) {
        if (step_bits >> i & 1)
            add_undo(steps, item->steps[i]->undo, item->steps[i]->n_undo);
    }
    return steps;
}

static int add_letters(const struct viewing *viewing, const struct bulk *bulk, json_t *row,
                       struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(viewing->intake->worker);
    const char *id = wf_text_in(row, "id");
    json_t *letters = json_array();
    wf_put(row, "letters", letters);
    return wf_flag_in(row, "isApplication")
               ? wf_activity_letters(store, "file", id, bulk->begun_at, letters, error)
               : person_log_letters(store, bulk->head.association, id, bulk->begun_at, letters,
                                    error);
}

static json_t *item_json(const Endorse__V1__BulkItem *item, const Endorse__V1__BulkResult *result)
{
    const char *kind = wf_message_row(wf_message_find(item->steps[0]->type))->kind;
    json_t *row = json_pack("{s:s s:i s:I}", "id", item->id, "row", (int)item->row, "changed",
                            (json_int_t)result->changed);
    wf_put_optional(row, "reason", result->reason);
    wf_put_optional(row, "text", result->text);
    wf_put(row, "isRefused", result->is_refused ? json_true() : NULL);
    wf_put(row, "isApplication", g_strcmp0(kind, "application") == 0 ? json_true() : NULL);
    return row;
}

/* Appends a row for each result of part `number`.  The part itself is read only if a row needs it. */
static int add_items(const struct viewing *viewing, const json_t *asked, int32_t number,
                     json_t *rows, struct wf_error *error)
{
    const char *id = wf_text_in(asked, "bulk");
    Endorse__V1__BulkPart *part = NULL;
    Endorse__V1__BulkProgress *done = NULL;
    struct wf_arena arena;
    wf_arena_init(&arena, BULK_ARENA);
    int failed = bulk_read_results(viewing->intake, id, number, &arena, &done, error);
    for (size_t i = 0; !failed && done && i < done->n_results; i++) {
        const Endorse__V1__BulkResult *result = done->results[i];
        if (wf_flag_in(asked, "onlyNoted") && !result->is_refused && !result->text[0])
            continue;
        if (!part)
            failed = bulk_read_part(viewing->intake, id, number, &arena, &part, error);
        if (!part || i >= part->n_items)
            break;
        json_t *row = item_json(part->items[i], result);
        wf_append(rows, row);
        if (wf_flag_in(asked, "withRest") && result->is_refused)
            wf_put(row, "undo", undo_json(part->items[i], ~result->changed));
        if (wf_flag_in(asked, "withUndo") && result->changed) {
            wf_put(row, "undo", undo_json(part->items[i], result->changed));
            failed = add_letters(viewing, find_visible(viewing, asked, id), row, error);
        }
    }
    wf_arena_fini(&arena);
    return failed;
}

/* "shared" {bulk, onlyWhat}: a slice of {id, row, what, since, undo}, also while it runs */
static int add_shared(const struct viewing *viewing, const json_t *asked, int32_t number,
                      json_t *rows, struct wf_error *error)
{
    Endorse__V1__BulkPart *part = NULL;
    struct wf_arena arena;
    wf_arena_init(&arena, BULK_ARENA);
    int failed =
        bulk_read_part(viewing->intake, wf_text_in(asked, "bulk"), number, &arena, &part, error);
    for (size_t i = 0; part && i < part->n_shared; i++) {
        const Endorse__V1__BulkShared *shared = part->shared[i];
        json_t *what = json_array();
        for (size_t k = 0; k < shared->n_what; k++)
            wf_append(what, json_string(shared->what[k]));
        json_t *row =
            json_pack("{s:s s:i s:o}", "id", shared->id, "row", (int)shared->row, "what", what);
        wf_append(rows, row);
        if (wf_flag_in(asked, "onlyWhat"))
            continue;
        wf_put_number(row, "since", shared->since_ms);
        wf_put(row, "undo", json_array());
        add_undo(json_object_get(row, "undo"), shared->undo, shared->n_undo);
    }
    wf_arena_fini(&arena);
    return failed;
}

static void note_applicant(void *applicants, const char *id, const struct read_brief *brief)
{
    if (json_object_get(applicants, id))
        wf_put_text(applicants, id, brief->applicant);
}

/* Sets `applicant` in each row about an application.  A shared row has no "isApplication", and is recognized by its
 * first undo step, which withdraws an application's fee. */
static int add_applicants(const struct viewing *viewing, const json_t *rows, struct wf_error *error)
{
    json_auto_t *applicants = json_object();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i),
                     *step = json_array_get(json_object_get(row, "undo"), 0);
        if (wf_flag_in(row, "isApplication") ||
            g_strcmp0(json_string_value(json_array_get(step, 0)),
                      wf_message_row(WF_MESSAGE_APPLICATION_FEE_WITHDRAWN)->type) == 0)
            wf_put_flag(applicants, wf_text_in(row, "id"), true);
    }
    if (json_object_size(applicants) > 0 &&
        read_files_each(viewing->intake, viewing->question->association, note_applicant, applicants,
                        error))
        return -1;
    FOR_EACH_IN (row, rows) {
        wf_put_optional(row, "applicant", wf_text_in(applicants, wf_text_in(row, "id")));
    }
    return 0;
}

/* Serves both "items" and "shared".  Reads whole parts from part number `after` on, until it has enough rows or has
 * read its share of parts.  `next` in the answer is the part with which to go on. */
static json_t *view_parts(void *context, const json_t *asked, struct wf_error *error)
{
    bool is_shared = wf_view_asked(WF_MESSAGE_BULKS_READ, asked) == WF_VIEW_BULKS_SHARED;
    const struct bulk *bulk = find_visible(context, asked, wf_text_in(asked, "bulk"));
    int32_t number = (int32_t)CLAMP(wf_number_in(asked, "after"), 0, INT16_MAX);
    json_auto_t *rows = json_array();
    if (!bulk) {
        (void)wf_fail(error, WF_NOT_FOUND, "the association has no such bulk act");
        return NULL;
    }
    int32_t parts = is_shared ? bulk->head.parts : bulk->parts_done;
    int32_t factor = g_str_has_prefix(bulk->head.kind, STAFF_EXAM_IMPORT) ? SITTING_FACTOR : 1;
    size_t enough = ROWS_ENOUGH * (size_t)(is_shared ? factor : 1);
    if (wf_number_in(asked, "limit") > 0)
        enough = MIN(enough, (size_t)wf_number_in(asked, "limit"));
    for (int32_t end = MIN(number + factor * PARTS_AT_ONCE, parts);
         number < end && json_array_size(rows) < enough; number++) {
        if ((is_shared ? add_shared : add_items)(context, asked, number, rows, error))
            return NULL;
    }
    if (add_applicants(context, rows, error))
        return NULL;
    return json_pack("{s:O s:o*}", "rows", rows, "next",
                     number < parts ? json_integer(number) : NULL);
}

int bulk_views_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    static const struct wf_view_handler views[] = {
        {WF_VIEW_BULKS_LIST, view_list},       {WF_VIEW_BULKS_ONE, view_one},
        {WF_VIEW_BULKS_LAYOUTS, view_layouts}, {WF_VIEW_BULKS_ITEMS, view_parts},
        {WF_VIEW_BULKS_SHARED, view_parts},    {0}};
    struct viewing viewing = {service, (const void *)payload};
    struct intake *intake = service;
    (void)id, (void)state;
    if (!intake->bulk->bulks) {
        intake->bulk->bulks = g_new(struct bulk_list, 1);
        intake->bulk->bulks->mirror = wf_mirror_create(&bulk_list_source, intake->bulk->bulks);
        intake->bulk->bulks->bulks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    }
    if (wf_mirror_refresh(intake->bulk->bulks->mirror, wf_worker_store(worker), error))
        return -1;
    return wf_view_answer(views, &viewing, viewing.question, reply, error);
}

void bulk_list_close(struct intake *intake)
{
    if (!intake->bulk->bulks)
        return;
    wf_mirror_destroy(&intake->bulk->bulks->mirror);
    g_hash_table_destroy(intake->bulk->bulks->bulks);
    g_clear_pointer(&intake->bulk->bulks, g_free);
}
