/* The page that shows how far a bulk act is, and for whom it failed.  A bulk act is many acts, such as an import or its
 * Undo, that intake stores as one and then finishes by itself.  The page reloads until it is done, and then lists the
 * "noted" items, such as those that were refused.  Today, the home page, gets a line for each bulk act that is still
 * running, or whose refusals its sender may have missed. */
#include "people/people.h"
#include "staff_work.h"

#include "import_bulk.h"

#include "people/people_texts.def"
#include "progress_texts.def"

enum { NOTED_SHOWN = 500, WATCHED_ITEMS = 500, REFUSALS_SHOWN_DAYS = 14 };
static const wf_time watched_for = 10 * WF_SECOND, stalls_after = WF_MINUTE;

static bool is_import(const json_t *bulk)
{
    const char *kind = wf_text_in(bulk, "kind");
    return wf_text_in(bulk, "import")[0] && strcmp(kind, IMPORT_RELEASE) != 0 &&
           strcmp(kind, IMPORT_UNDO) != 0;
}

static json_t *noted_row(struct page *page, const json_t *item)
{
    const char *id = wf_text_in(item, "id");
    bool is_application = wf_flag_in(item, "isApplication");
    const char *applicant = wf_text_in(item, "applicant"),
               *name = !is_application ? staff_name(page, id)
                       : applicant[0]  ? staff_name(page, applicant)
                                       : "";
    if (is_application)
        name = page_format_text(page, name[0] ? TEXT_NOTED_APPLICANT : TEXT_NOTED_APPLICATION,
                                {"id", id}, {"name", name});
    return json_pack(
        "{s:s s:s* s:s s:s}", "row",
        wf_number_in(item, "row") ? wf_number(wf_number_in(item, "row")) : "", "url",
        is_application ? staff_url(page, "/%s/%s",
                                   page->role == STAFF_REGISTRAR ? "examinees" : "applications", id)
        : name[0]      ? staff_url(page, "/people/%s", id)
                       : NULL,
        "name", name[0] ? name : id, "text", wf_text_in(item, "text"));
}

/* What an Undo has left to a later import, or with a record that was joined since. */
static void add_kept(struct page *page, json_t *rows)
{
    const json_t *all =
        staff_ask_rows(page, WF_MESSAGE_BULKS_READ, "intake",
                       json_pack("{s:s s:s s:b s:i}", "view", "shared", "bulk", page->id, "isOwn",
                                 page->is_stand_in, "limit", NOTED_SHOWN));
    json_t *seen = page_keep(page, json_object());
    for (size_t i = 0; i < json_array_size(all) && json_array_size(rows) < NOTED_SHOWN; i++) {
        json_t *item = page_keep(page, json_copy(json_array_get(all, i)));
        const char *why = json_string_value(json_array_get(json_object_get(item, "what"), 0));
        wf_put_text(item, "text",
                    g_strcmp0(why, IMPORT_SPARED) == 0           ? TEXT_JOINED_SINCE
                    : g_strcmp0(why, IMPORT_RETURNED_SINCE) == 0 ? TEXT_RETURNED_SINCE
                    : g_strcmp0(why, IMPORT_MOVED_SINCE) == 0    ? TEXT_MOVED_SINCE
                    : g_strcmp0(why, IMPORT_EXCEPTED) == 0       ? TEXT_EXCEPTED_SINCE
                    : g_strcmp0(why, IMPORT_EDITED) == 0         ? TEXT_EDITED_SINCE
                                                                 : TEXT_LATER_HAS_IT);
        wf_put_flag(item, "isApplication",
                    import_is_for_application(json_array_get(json_object_get(item, "undo"), 0)));
        if (!json_object_get(seen, wf_text_in(item, "id")))
            wf_append(rows, noted_row(page, item));
        wf_put_flag(seen, wf_text_in(item, "id"), true);
    }
}

static void add_noted(struct page *page, json_t *model)
{
    const json_t *items = staff_ask_rows(page, WF_MESSAGE_BULKS_READ, "intake",
                                         json_pack("{s:s s:s s:b s:b s:i}", "view", "items", "bulk",
                                                   page->id, "onlyNoted", true, "isOwn",
                                                   page->is_stand_in, "limit", NOTED_SHOWN));
    json_t *rows = staff_put_list(model, "noted");
    FOR_EACH_IN (item, items) {
        wf_append(rows, noted_row(page, item));
        if (wf_bulk_is_pending(item))
            wf_put_flag(model, "has_pending", true);
    }
    if (wf_flag_in(model, "is_undo"))
        add_kept(page, rows);
    wf_put_flag(model, "has_more", json_array_size(rows) >= NOTED_SHOWN);
}

static void show_progress(struct page *page)
{
    const json_t *bulk = page_ask(
        page, WF_MESSAGE_BULKS_READ, "intake",
        json_pack("{s:s s:s s:b}", "view", "one", "bulk", page->id, "isOwn", page->is_stand_in));
    if (json_object_size(bulk) == 0) {
        page_not_found(page);
        return;
    }
    bool is_done = wf_flag_in(bulk, "isDone");
    const char *kind = wf_text_in(bulk, "kind");
    bool is_of_sitting = g_str_has_prefix(kind, STAFF_EXAM_IMPORT);
    /* An import's page also shows how it was taken back, for as long as it is kept. */
    const char *import = wf_text_in(bulk, "import")[0] ? wf_text_in(bulk, "import") : page->id;
    if (is_done && is_of_sitting && staff_roles_here(page) & STAFF_REGISTRAR &&
        json_object_size(page_ask(page, WF_MESSAGE_BULKS_READ, "intake",
                                  json_pack("{s:s s:s}", "view", "one", "bulk", import)))) {
        page_done(
            page,
            staff_url(page, "/sittings/%s/import/%s", kind + strlen(STAFF_EXAM_IMPORT), import),
            NULL);
        return;
    }
    /* The page does not refresh itself for an auditor, since each of their page views adds an entry
     * to the Record. */
    bool refreshes = !is_done && !page_field(page, "still")[0] && page->role != STAFF_AUDITOR;
    int64_t refused = wf_number_in(bulk, "refused"), unanswered = wf_number_in(bulk, "unanswered");
    wf_time begun = wf_number_in(bulk, "begunAt");
    json_t *model =
        json_pack("{s:b s:s s:b s:b s:O s:O s:s s:b}", "narrow", true, "title",
                  wf_text_in(bulk, "title"), "is_done", is_done, "refreshes", refreshes, "done",
                  json_object_get(bulk, "done"), "items", json_object_get(bulk, "items"), "how_far",
                  staff_how_far(page, bulk), "is_undo", staff_is(bulk, "kind", IMPORT_UNDO));
    wf_put_text(model, "begun",
                page_format_text(page, TEXT_BEGUN_BY,
                                 {"name", staff_actor_name(page, wf_text_in(bulk, "actor"))},
                                 {"date", staff_day_of(page, begun)},
                                 {"time", staff_clock(page, begun)}));
    wf_put_text(model, "went", wf_number(wf_number_in(bulk, "items") - refused));
    /* An Undo has an item for each entry, and its result counts people. */
    wf_put_flag(model, "has_items",
                wf_number_in(bulk, "items") > 0 && !wf_flag_in(model, "is_undo"));
    wf_put_text(model, "refused", refused ? wf_number(refused) : "");
    wf_put_text(model, "unanswered",
                unanswered && !is_of_sitting ? wf_counted(unanswered, TEXT_ROW_HAS, TEXT_ROWS_HAVE)
                                             : "");
    wf_put_flag(model, "is_slow", !is_done && page->web.now - begun > stalls_after);
    wf_put_flag(model, "is_of_import", !is_of_sitting && wf_text_in(bulk, "import")[0]);
    wf_put_flag(model, "is_reminding", staff_is(bulk, "title", TEXT_RECORD_REMIND));
    if (is_done)
        add_noted(page, model);
    if (is_done && !is_of_sitting && (is_import(bulk) || wf_flag_in(model, "is_undo")))
        wf_put(model, "import", people_import_offers(page, wf_text_in(bulk, "import")));
    page_show(page, "progress.html", wf_text_in(bulk, "title"), model);
    if (refreshes && page->web.run.response.status == 200)
        http_field(&page->web.run.response, "Refresh", "2");
}

/* Whether the sender may have missed the result.  A small bulk act shows its result at once, unless
 * it took long. */
static bool may_be_unseen(const json_t *bulk)
{
    return wf_number_in(bulk, "items") > WATCHED_ITEMS ||
           wf_number_in(bulk, "touchedAt") - wf_number_in(bulk, "begunAt") > watched_for;
}

void progress_today(struct page *page)
{
    const json_t *bulks = staff_bulks(page);
    FOR_EACH_IN (bulk, bulks) {
        wf_time begun = wf_number_in(bulk, "begunAt");
        bool is_done = wf_flag_in(bulk, "isDone");
        if (is_done && (!wf_number_in(bulk, "refused") || !may_be_unseen(bulk) ||
                        page->web.now - begun > REFUSALS_SHOWN_DAYS * WF_DAY))
            continue;
        const char *status =
            is_done ? page_format_text(page, TEXT_SOME_FAILED,
                                       {"count", wf_number(wf_number_in(bulk, "refused"))},
                                       {"all", wf_number(wf_number_in(bulk, "items"))})
                    : staff_how_far(page, bulk);
        staff_todo(page,
                   &(struct staff_todo){
                       .key = page_format(page, "bulk/%s/%d", wf_text_in(bulk, "id"), is_done),
                       .title = page_format(page, "%s: %s", wf_text_in(bulk, "title"), status),
                       .detail = is_done ? TEXT_SEE_WHY : TEXT_GOES_ON,
                       .url = staff_progress_url(page, wf_text_in(bulk, "id")),
                       .button = is_done ? TEXT_SEE_RESULT : TEXT_SEE_PROGRESS,
                       .since = begun});
    }
}

static const struct staff_route routes[] = {{STAFF_GET, "/A/progress/{}",
                                             STAFF_COORDINATOR | STAFF_AUDITOR | STAFF_REGISTRAR,
                                             show_progress},
                                            {0}};

const struct staff_area progress_area = {
    .routes = routes, .today = progress_today, .is_for_stand_ins = true};
