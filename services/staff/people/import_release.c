/* What a coordinator can do after importing a spreadsheet: release the import, which lets letters, lapses, and
 * renewals begin, or undo it.  The first part lists the imports and their lines on Today, the home page.  It joins an
 * import's `history`, made from intake's bulk acts, with what renewal has of it.
 *
 * The second part is the page for both acts.  A thread (staff_work.h) makes a plan of whom the act touches and what
 * must stay, such as a payment that has been refunded since.  A GET shows the plan; a POST plans again and sends it as
 * a bulk act.  struct act_state holds this work while the page function is run again for each answer.  Sets of IDs are
 * JSON objects with the IDs as keys. */
#include "import_bulk.h"
#include "mail_titles.h"
#include "people.h"
#include "staff_work.h"

#include "import_bulk_texts.def"
#include "import_page_texts.def"

enum { NAMES_SHOWN = 200 };

/* ---- what each import offers ---- */

static json_t *ask(void *page, enum wf_message owner, const char *view, json_t *arguments)
{
    wf_put_text(arguments, "view", view);
    return page_ask(page, owner, wf_service_name(wf_message_row(owner)->to), arguments);
}

static json_t *plain_histories(struct page *page)
{
    const json_t *bulks = staff_bulks(page);
    wf_time since = wf_policy_midnight(page->book, page->policy, page->today - IMPORT_UNDO_DAYS);
    return bulks ? page_keep(page, import_histories(bulks, since)) : NULL;
}

static json_t *histories_of(struct page *page)
{
    json_t *histories = plain_histories(page);
    const struct wf_bulk_port port = {.ask = ask, .context = page};
    if (!histories || page->is_stand_in) /* A stand-in sees only their own bulk acts. */
        return histories;
    return import_pass_on_waiting(&port, histories) ? histories : NULL;
}

/* The model of what can be done with one import.  `at_renewal` is what renewal has of it, and `history` what
 * intake has.  Either may be NULL. */
static json_t *offers_of(struct page *page, const char *id, const json_t *at_renewal,
                         const json_t *history)
{
    bool has_runs = import_can_undo(history);
    bool is_running = wf_flag_in(history, "isRunning");
    wf_date on =
        has_runs ? staff_date_of(page, wf_number_in(history, "at")) : people_int(at_renewal, "on");
    wf_date until = has_runs ? on + IMPORT_UNDO_DAYS : people_int(at_renewal, "undoUntil");
    int64_t left = people_int(at_renewal, "endorsements"), rows = wf_number_in(history, "rows");
    const char *kind = has_runs ? wf_text_in(history, "kind") : "";
    if (!at_renewal && !has_runs && !is_running)
        return NULL;
    return json_pack("{s:s s:b s:s s:i s:s s:s s:s s:b s:b s:b s:s s:s s:s}", "id", id,
                     "is_partly_undone", wf_flag_in(history, "isUndone"), "left",
                     rows != left && people_list_kind(kind) == IMPORT_ENDORSEMENTS
                         ? wf_counted(left, TEXT_ONE_ENDORSEMENT, TEXT_ENDORSEMENTS)
                         : "",
                     "on", on, "day", on ? staff_day(page, on) : "", "kind",
                     people_list_label(kind), "rows",
                     rows ? wf_counted(rows, TEXT_ROW, TEXT_ROWS) : "", "is_held",
                     at_renewal != NULL, "is_running", is_running, "is_unreleased",
                     !is_running && import_waiting(at_renewal, history) > 0, "undo_until",
                     !is_running && until >= page->today ? staff_day(page, until) : "", "result",
                     history ? staff_progress_url(page, wf_text_in(history, "last")) : "",
                     "how_far", staff_how_far(page, history));
}

json_t *people_import_offers(struct page *page, const char *id)
{
    const json_t *at_renewal = json_object_get(people_summary(page), "imports");
    return offers_of(page, id, json_object_get(at_renewal, id),
                     json_object_get(histories_of(page), id));
}

const char *people_undo_until(struct page *page, const char *id)
{
    wf_time from = import_undo_from(json_object_get(plain_histories(page), id), 0);
    return staff_day(page, (from ? staff_date_of(page, from) : page->today) + IMPORT_UNDO_DAYS);
}

json_t *people_imports(struct page *page)
{
    json_t *at_renewal = json_object_get(people_summary(page), "imports"),
           *histories = histories_of(page);
    json_t *ids = page_keep(page, json_object()), *all = page_keep(page, json_array()),
           *value = NULL;
    json_t *newest_first = json_array();
    const char *id = NULL;
    (void)json_object_update(ids, histories);
    (void)json_object_update(ids, at_renewal);
    json_object_foreach(ids, id, value)
    {
        wf_append(all, offers_of(page, id, json_object_get(at_renewal, id),
                                 json_object_get(histories, id)));
    }
    const json_t *sorted = staff_sorted(page, all, "on");
    for (size_t i = json_array_size(sorted); i-- > 0;)
        (void)json_array_append(newest_first, json_array_get(sorted, i));
    return newest_first;
}

/* Reminds a coordinator that their own row was left out of an import.  That row made no record, so
 * the only trace of it is the title of the bulk act. */
static void add_own_row(struct page *page, const json_t *histories)
{
    const json_t *bulks = staff_bulks(page);
    wf_time since = 0;
    FOR_EACH_IN (bulk, bulks) {
        if (strcmp(wf_text_in(bulk, "title"), TEXT_IMPORTED_BUT_OWN) == 0 &&
            strcmp(wf_staff_account(wf_text_in(bulk, "actor")), page->account) == 0 &&
            !wf_flag_in(json_object_get(histories, wf_text_in(bulk, "import")), "isUndone"))
            since = wf_number_in(bulk, "begunAt");
    }
    const json_t *own = since ? staff_own_view(page, page->account, "records", NULL) : NULL;
    if (own && json_array_size(json_object_get(own, "cases")) == 0)
        staff_todo(page,
                   &(struct staff_todo){.key = "own-row",
                                        .title = TEXT_TODO_OWN_ROW,
                                        .detail = TEXT_TODO_OWN_ROW_DETAIL,
                                        .url = staff_url(page, "/staff/invite?role=coordinator"),
                                        .button = TEXT_INVITE_COORDINATOR,
                                        .since = since});
}

/* A line on Today for rows whose questions were left unanswered.  The uploaded file is not kept, so
 * the coordinator must choose it again. */
static void add_unanswered(struct page *page, const char *id, const json_t *history)
{
    int64_t count = wf_number_in(history, "unanswered");
    wf_time at = wf_number_in(history, "lastAt");
    if (count == 0 || at == 0)
        return;
    const char *title = page_format(page, "%s", wf_counted(count, TEXT_TODO_ROW, TEXT_TODO_ROWS));
    const char *detail = page_format_text(
        page, TEXT_TODO_ROWS_DETAIL, {"kind", people_list_label(wf_text_in(history, "kind"))},
        {"day", staff_day(page, staff_date_of(page, at))}, {"time", staff_clock(page, at)});
    staff_todo(page, &(struct staff_todo){.key = page_format(page, "unanswered/%s", id),
                                          .title = title,
                                          .detail = detail,
                                          .url = staff_url(page, "/import"),
                                          .button = TEXT_CHOOSE_AGAIN,
                                          .since = at});
}

void people_imports_today(struct page *page, json_t *standings)
{
    json_t *histories = histories_of(page), *ids = page_keep(page, json_object());
    if (!histories)
        return;
    add_own_row(page, histories);
    (void)json_object_update(ids, histories);
    (void)json_object_update(ids, standings);
    for (void *at = json_object_iter(ids); at; at = json_object_iter_next(ids, at)) {
        const char *id = json_object_iter_key(at);
        const json_t *import = json_object_get(standings, id),
                     *history = json_object_get(histories, id);
        wf_time begun = wf_number_in(history, "at");
        wf_date on = import ? people_int(import, "on") : staff_date_of(page, begun);
        int64_t count = import_waiting(import, history);
        add_unanswered(page, id, history);
        if (count == 0)
            continue;
        /* An import without a bulk act has no time of day, so the line identifies it by its ID. */
        const char *detail = page_format_text(
            page, begun ? TEXT_TODO_IMPORT_AT : TEXT_TODO_IMPORT_NAMED,
            {"day", staff_day(page, begun ? staff_date_of(page, begun) : on)},
            {"which", begun ? staff_clock(page, begun) : id},
            {"endorsements", wf_counted(count, TEXT_ONE_ENDORSEMENT, TEXT_ENDORSEMENTS)});
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "import/%s", id),
                             .title = TEXT_TODO_IMPORT,
                             .detail = page_format(page, "%s %s", detail, TEXT_TODO_IMPORT_DETAIL),
                             .url = staff_url(page, "/import"),
                             .button = TEXT_RELEASE,
                             .button_url = staff_url(page, "/import/%s/release", id),
                             .since = wf_policy_midnight(page->book, page->policy, on)});
    }
}

/* ---- release and Undo ---- */

struct act_state {
    struct staff_work work;
    char import[WF_ID_MAX + 1];
    bool is_undo, is_sent;
    json_t *histories, *history, *barred; /* `history` is among the first, or NULL */
    json_t *left_out;                     /* the IDs of those in `barred` whom it would be for */
    struct import_undo plan;
};

static void free_act_state(void *thing)
{
    struct act_state *act = thing;
    staff_work_close(&act->work);
    json_decref(act->histories);
    json_decref(act->barred);
    json_decref(act->left_out);
    import_undo_free(&act->plan);
    g_free(act);
}

static const char *title_of(const struct act_state *act)
{
    return act->is_undo ? TEXT_UNDID_IMPORT : TEXT_RELEASED_IMPORT;
}

static void record(struct page *page, void *context)
{
    const struct act_state *act = context;
    /* Names are fetched before the act: the result page shows them, and the Undo erases some. */
    for (size_t i = 0; i < MIN(json_array_size(act->plan.items), (size_t)NAMES_SHOWN); i++)
        (void)staff_name(page, wf_text_in(json_array_get(act->plan.items, i), "id"));
    staff_record(page, &(struct staff_record_entry){
                           .what = title_of(act),
                           .about = page_format(page, STAFF_IMPORT "%s", act->import),
                           .reason = act->is_undo ? staff_reason(page) : NULL,
                           .people = act->plan.items,
                           .undoes = act->is_undo ? import_kind_title(people_list_kind(
                                                        wf_text_in(act->history, "kind")))
                                                  : NULL});
}

/* Runs in the thread.  It makes the plan, and sends it as a bulk act if the form was posted without a problem. */
static void plan_and_send(struct page_work *thread, void *context)
{
    struct act_state *act = context;
    struct wf_bulk_port port = staff_work_port(&act->work, thread);
    const char *association = act->work.association;
    bool is_planned =
        act->is_undo
            ? import_plan_undo(&port, association, act->import, act->histories, &act->plan)
            : import_plan_release(&port, association, act->import, act->histories, &act->plan);
    FOR_EACH_IN (item, act->plan.items) {
        if (!wf_flag_in(item, "isApplication") &&
            json_object_get(act->barred, wf_text_in(item, "id")))
            (void)json_array_append(act->left_out, json_object_get(item, "id"));
    }
    FOR_EACH_IN (left, act->left_out)
        (void)json_object_del(act->plan.lapsing, json_string_value(left));
    /* If the plan includes the asker's own record among others, it is sent anyway.  Intake refuses
     * that item, and the result lists the refusal. */
    if (is_planned && act->is_sent &&
        json_array_size(act->left_out) < MAX(json_array_size(act->plan.items), 1))
        staff_work_do(&act->work, act->plan.bulk,
                      (struct wf_bulk_head){.kind = act->is_undo ? IMPORT_UNDO : IMPORT_RELEASE,
                                            .title = title_of(act),
                                            .import = act->import,
                                            .unanswered = act->plan.left_out,
                                            .needs_no_item = act->plan.ends_import});
    wf_bulk_free(&act->plan.bulk);
    staff_work_end(&act->work);
}

static struct act_state *open_act_state(struct page *page, json_t *histories, json_t *barred)
{
    if (page_stashed(page))
        return page_stashed(page);
    struct act_state *act = g_new0(struct act_state, 1);
    staff_work_open(&act->work, page);
    act->work.record = record;
    act->work.context = act;
    (void)g_strlcpy(act->import, page->id, sizeof act->import);
    act->is_undo = g_str_has_suffix(page->web.path, "/undo");
    act->is_sent = page->web.is_post && !page_has_problems(page);
    act->histories = json_deep_copy(histories);
    act->history = json_object_get(act->histories, act->import);
    act->barred = json_deep_copy(barred);
    act->left_out = json_array();
    page_stash(page, act, free_act_state);
    return act;
}

static const char *name_of(struct page *page, const struct act_state *act, const char *id)
{
    const char *applicant = wf_text_in(act->plan.applicants, id);
    if (json_object_get(act->plan.applications, id)) {
        const char *whose = applicant[0] ? staff_name(page, applicant) : "";
        return page_format_text(page, whose[0] ? TEXT_APPLICANT : TEXT_APPLICATION_NUMBER,
                                {"id", id}, {"name", whose});
    }
    const char *name = staff_name(page, id);
    return name[0] ? name : page_format_text(page, TEXT_PERSON_NUMBER, {"id", id});
}

/* `ids` has people and applications as its keys, at least one. */
static const char *counted(struct page *page, const struct act_state *act, json_t *ids)
{
    int64_t all = (int64_t)json_object_size(ids), files = 0;
    if (all == 1)
        return name_of(page, act, json_object_iter_key(json_object_iter(ids)));
    for (void *at = json_object_iter(ids); at; at = json_object_iter_next(ids, at))
        files += json_object_get(act->plan.applications, json_object_iter_key(at)) != NULL;
    if (files == 0)
        return people_counted(page, all);
    return page_format_text(
        page, files == all ? "{{applications}}" : TEXT_PEOPLE_AND_APPLICATIONS,
        {"people", people_counted(page, all - files)},
        {"applications", wf_counted(files, TEXT_ONE_APPLICATION, TEXT_SOME_APPLICATIONS)});
}

/* The model of people_named.html, or false. */
static json_t *named_in(struct page *page, const struct act_state *act, json_t *ids)
{
    size_t count = json_object_size(ids);
    if (count == 0)
        return json_false();
    json_t *rows = page_keep(page, json_array()), *names = json_array();
    for (void *at = json_object_iter(ids); at && json_array_size(rows) < NAMES_SHOWN;
         at = json_object_iter_next(ids, at))
        wf_append(rows, json_pack("{s:s}", "name", name_of(page, act, json_object_iter_key(at))));
    const json_t *sorted = staff_sorted(page, rows, "name");
    FOR_EACH_IN (row, sorted)
        (void)json_array_append(names, json_object_get(row, "name"));
    return json_pack("{s:o s:b s:s s:s}", "names", names, "are_many", count > 1, "counted",
                     counted(page, act, ids), "more",
                     count > NAMES_SHOWN ? wf_number(count - NAMES_SHOWN) : "");
}

/* The set of IDs for which the plan leaves at least part of the import in place. */
static json_t *staying(struct page *page, const struct act_state *act)
{
    json_t *all = page_keep(page, json_copy(act->plan.joined_since)), *kept = act->plan.kept;
    (void)json_object_update(all, act->plan.reinstated);
    (void)json_object_update(all, act->plan.moved);
    FOR_EACH_IN (item, act->plan.built_on)
        wf_put_flag(all, wf_text_in(item, "id"), true);
    for (void *at = json_object_iter(kept); at; at = json_object_iter_next(kept, at))
        (void)json_object_update(all, json_object_iter_value(at));
    return all;
}

/* The set of IDs for which the plan changes nothing. */
static json_t *untouched(struct page *page, const struct act_state *act)
{
    json_t *all = staying(page, act), *losing = act->plan.losing;
    for (void *at = json_object_iter(losing); at; at = json_object_iter_next(losing, at))
        (void)json_object_del(all, json_object_iter_key(at));
    return all;
}

/* The set of the IDs of the plan's items, without those in `except`. */
static json_t *item_ids_except(struct page *page, const struct act_state *act, const json_t *except)
{
    json_t *ids = page_keep(page, json_object());
    FOR_EACH_IN (item, act->plan.items) {
        const char *id = wf_text_in(item, "id");
        if (!json_object_get(except, id))
            wf_put_flag(ids, id, true);
    }
    return ids;
}

static json_t *letters_of(struct page *page, const struct act_state *act)
{
    json_t *all = json_array(), *got = NULL;
    const char *letter = NULL;
    json_object_foreach(act->plan.letters, letter, got)
    {
        json_t *row = named_in(page, act, got);
        wf_put_text(row, "letter", mail_letter_title(letter));
        wf_append(all, row);
    }
    return all;
}

static json_t *kept_of(struct page *page, const struct act_state *act)
{
    json_t *all = json_array(), *people = NULL;
    const char *import = NULL;
    json_object_foreach(act->plan.kept, import, people)
    {
        const json_t *later = json_object_get(act->histories, import);
        json_t *row = named_in(page, act, people);
        wf_put_text(row, "import", import);
        wf_put_text(row, "kind", people_list_label(wf_text_in(later, "kind")));
        wf_put_text(row, "day", staff_day(page, staff_date_of(page, wf_number_in(later, "at"))));
        wf_put_text(row, "time", staff_clock(page, wf_number_in(later, "at")));
        wf_append(all, row);
    }
    return all;
}

static json_t *built_on_of(struct page *page, const struct act_state *act)
{
    json_t *all = json_array();
    for (size_t i = 0; i < MIN(json_array_size(act->plan.built_on), (size_t)NAMES_SHOWN); i++) {
        const json_t *one = json_array_get(act->plan.built_on, i);
        bool is_hours = wf_flag_in(one, "isHours");
        const char *why = wf_flag_in(one, "isEdited")         ? TEXT_STAYS_EDITED
                          : is_hours                          ? TEXT_STAYS_EXCEPTED
                          : wf_flag_in(one, "isApprovedWith") ? TEXT_STAYS_APPROVED
                          : wf_flag_in(one, "isReturnedWith") ? TEXT_STAYS_RETURNED
                                                              : TEXT_STAYS_REFUNDED;
        wf_append(all,
                  json_pack("{s:s s:s s:s s:s}", "why", why, "name",
                            name_of(page, act, wf_text_in(one, "id")), "day",
                            staff_day(page, people_int(one, "on")), "paid",
                            is_hours ? "" : staff_money(page, wf_required_number(one, "amount"))));
    }
    return all;
}

static void show_check(struct page *page, const struct act_state *act)
{
    enum import_kind kind = people_list_kind(wf_text_in(act->history, "kind"));
    const json_t *stays = staying(page, act);
    json_t *model =
        json_pack("{s:b s:o s:o s:b s:b}", "narrow", true, "whom",
                  named_in(page, act, item_ids_except(page, act, untouched(page, act))), "letters",
                  letters_of(page, act), "has_letters", json_object_size(act->plan.letters) > 0,
                  page_format(page, "is_%s", import_kind_name(kind)), true);
    json_t *out = json_array();
    FOR_EACH_IN (left, act->left_out) {
        const char *id = json_string_value(left);
        wf_append(out, json_pack("{s:s s:s}", "name", name_of(page, act, id), "refusal",
                                 wf_text_in(act->barred, id)));
        if (act->is_sent)
            page_problem(page, NULL, wf_text_in(act->barred, id));
    }
    wf_put(model, "out", out);
    wf_put(model, "kept", kept_of(page, act));
    wf_put(model, "asked", named_in(page, act, act->plan.asked));
    wf_put(model, "lapsing", named_in(page, act, act->plan.lapsing));
    wf_put(model, "spared", named_in(page, act, act->plan.joined_since));
    wf_put(model, "returned", named_in(page, act, act->plan.reinstated));
    wf_put(model, "moved", named_in(page, act, act->plan.moved));
    wf_put(model, "built_on", built_on_of(page, act));
    wf_put_flag(model, "has_kept", json_object_size(stays) > 0);
    wf_put_flag(model, "has_items", json_array_size(act->plan.items) > 0);
    wf_put_flag(model, "tells_letters",
                wf_flag_in(model, "has_items") || json_object_size(act->plan.reinstated) > 0 ||
                    json_object_size(act->plan.moved) > 0);
    wf_put_flag(model, "is_again", wf_flag_in(act->history, "isUndone"));
    wf_put_flag(model, "can_send", json_array_size(act->plan.items) > 0 || act->plan.ends_import);
    if (!act->is_undo)
        staff_put_mail_pace(page, model, "renewal-opened", json_array_size(act->plan.items));
    if (act->is_undo)
        page_show(page, "people_import_undo.html", TEXT_UNDO_TITLE, model);
    else
        page_show(page, "people_import_release.html", TEXT_RELEASE_TITLE, model);
}

/* Returns `sentence`, followed by who has lapsed by the Undo.  It must fit a message, so it names only the first
 * few. */
static const char *with_lapses(struct page *page, const struct act_state *act, const char *sentence)
{
    enum { NAMED = 5 };
    g_autoptr(GString) names = g_string_new(NULL);
    json_t *ids = act->plan.lapsing;
    size_t count = 0;
    for (void *at = json_object_iter(ids); at; at = json_object_iter_next(ids, at)) {
        if (count++ < NAMED)
            g_string_append_printf(names, "%s%s", names->len ? "; " : "",
                                   name_of(page, act, json_object_iter_key(at)));
    }
    return count == 0 ? sentence
                      : page_format_text(page, count > NAMED ? TEXT_MANY_LAPSED : TEXT_SOME_LAPSED,
                                         {"said", sentence}, {"names", names->str},
                                         {"count", wf_number(count)});
}

static void show_result(struct page *page, const struct act_state *act)
{
    json_t *stays = staying(page, act), *not_done = untouched(page, act);
    const char *if_none_undone = TEXT_NOTHING_UNDONE;
    FOR_EACH_IN (item, act->work.results) {
        if_none_undone = wf_number_in(item, "changed") ? TEXT_UNDONE_FOR_NONE : if_none_undone;
        if (wf_text_in(item, "text")[0])
            wf_put_flag(not_done, import_whom(&act->plan, wf_text_in(item, "id")), true);
    }
    (void)json_object_update(stays, not_done);
    json_t *done = item_ids_except(page, act, not_done);
    /* If someone lost only part of their import, no one is listed as undone.  A list without that
     * person would suggest that nothing was taken from them. */
    for (size_t i = 0; act->is_undo && i < json_array_size(act->work.results); i++) {
        const json_t *item = json_array_get(act->work.results, i);
        if (wf_number_in(item, "changed") &&
            json_object_get(stays, import_whom(&act->plan, wf_text_in(item, "id"))))
            (void)json_object_clear(done);
    }
    const char *sentence = json_object_size(stays) ? if_none_undone : TEXT_IS_ENDED;
    if (json_object_size(done))
        sentence = page_format_text(page, act->is_undo ? TEXT_IS_UNDONE : TEXT_IS_RELEASED,
                                    {"people", counted(page, act, done)});
    else if (!act->is_undo)
        sentence = TEXT_RELEASED_FOR_NONE;
    if (!act->is_undo && json_object_size(act->plan.kept)) {
        const char *rest = page_format_text(page, TEXT_OTHERS_WAIT,
                                            {"people", counted(page, act, staying(page, act))});
        sentence = json_object_size(done) ? page_format(page, "%s %s", sentence, rest) : rest;
    }
    page_done(page,
              json_object_size(stays) ? staff_progress_url(page, act->work.id)
                                      : staff_url(page, "/import"),
              with_lapses(page, act, sentence));
}

void import_act_page(struct page *page)
{
    json_t *histories = histories_of(page), *history = json_object_get(histories, page->id);
    json_t *barred = people_barred(page);
    const json_t *known = page_ask(
        page, WF_MESSAGE_RENEWALS_READ, "renewal",
        json_pack("{s:s s:s s:b}", "view", "imports", "import", page->id, "mustBeWhole", true));
    if (!histories || !barred || !known)
        return;
    if (!history && !wf_number_in(known, "at")) {
        page_show_status(page, 404, "people_import_gone.html", TEXT_GONE_TITLE,
                         json_pack("{s:b}", "narrow", true));
        return;
    }
    if (wf_flag_in(history, "isRunning")) {
        page_done(page, staff_progress_url(page, wf_text_in(history, "last")), TEXT_STILL_RUNNING);
        return;
    }
    if (page->web.is_post && g_str_has_suffix(page->web.path, "/undo"))
        (void)staff_reason(page);
    struct act_state *act = open_act_state(page, histories, barred);
    if (!page_await_work(page, plan_and_send, act) || !staff_work_settle(page, &act->work))
        return;
    if (act->work.results)
        show_result(page, act);
    else
        show_check(page, act);
}
