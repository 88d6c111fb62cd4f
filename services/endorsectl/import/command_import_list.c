/* endorsectl import list, release, and undo.  Releasing an import lets its emails go out, and undoing takes it back;
 * both are planned by the shared import code and carried out by intake as a bulk act.  What is known of an import
 * comes from two sources.  `import` is renewal's view of an import of endorsements, wherever it was made.
 * `history` sums up intake's bulk acts of the last month, for any kind of import.  After one question fails, the run
 * asks no more, and callers check run->is_unanswered at the end. */
#include "import.h"

#include "ctl_installation.h"
#include "ctl_locale.h"
#include "ctl_record.h"
#include "ctl_rows.h"
#include "mail_titles.h"
#include "wf_wait.h"

#include "endorse/v1/ops.pb-c.h"

#include <string.h>

#include "import_bulk_texts.def"
#include "import_texts.def"

/* Returns a new array of the IDs in all slices of a view, which is empty after a failure. It takes over the
 * reference to `arguments`. */
static json_t *ask_ids(struct import_run *run, const char *view, json_t *arguments)
{
    struct wf_bulk_port port = import_port(run);
    json_t *ids = wf_bulk_rows(&port, WF_MESSAGE_RENEWALS_READ, view, arguments);
    return ids ? ids : json_array();
}

/* A new object, as import_histories() makes it. */
static json_t *ask_histories(struct import_run *run)
{
    struct wf_bulk_port port = import_port(run);
    wf_time now = 0;
    run->is_unanswered = run->is_unanswered || ctl_business_time(run->ctl, &now, run->error);
    json_auto_t *bulks = wf_bulk_rows(&port, WF_MESSAGE_BULKS_READ, "list", json_object());
    json_t *histories = import_histories(bulks, now - (IMPORT_UNDO_DAYS + 1) * WF_DAY);
    (void)import_pass_on_waiting(&port, histories); /* the run keeps a failure */
    return histories;
}

/* Renewal's view "imports" of the run's import.  It has "at" if there is such an import. */
static const json_t *ask_import(struct import_run *run, bool must_be_whole)
{
    json_t *import =
        import_ask(run, WF_MESSAGE_RENEWALS_READ, "imports",
                   json_pack("{s:s s:b}", "import", run->id, "mustBeWhole", must_be_whole));
    if (import)
        import_take_old_file(run, import);
    return import;
}

static bool is_undone(const json_t *import)
{
    return !wf_number_in(import, "endorsements") && wf_number_in(import, "undone");
}

bool import_is_undone(struct import_run *run)
{
    return is_undone(ask_import(run, false));
}

bool import_is_on_registry(struct import_run *run)
{
    return wf_number_in(ask_import(run, false), "endorsements") > 0;
}

wf_time import_begun_at(struct import_run *run, wf_time now)
{
    json_auto_t *histories = ask_histories(run);
    return import_undo_from(json_object_get(histories, run->id), now);
}

/* Calls `visit` for each association, with the run set to it. */
static int visit_associations(struct import_run *run, void (*visit)(struct import_run *, json_t *),
                              json_t *found)
{
    struct ctl *ctl = run->ctl;
    if (ctl_installation_read(ctl, run->error) || ctl_policies_open(ctl, run->error))
        return -1;
    for (int32_t i = 0; i < ctl->policies->count; i++) {
        run->association = ctl->policies->associations[i].id;
        visit(run, found);
    }
    return run->is_unanswered ? -1 : 0;
}

/* ---- list ---- */

static const char *state_of(const json_t *import, const json_t *history)
{
    bool was_undone = wf_flag_in(history, "isUndone");
    if (import_waiting(import, history))
        return was_undone ? "partly undone, the rest unreleased" : "waits for its release";
    if (wf_number_in(import, "endorsements"))
        return !was_undone ? "released" : import_can_undo(history) ? "partly undone" : "undone";
    return is_undone(import) ? "undone" : "nothing left";
}

/* The list's row for an import that brought no endorsements, such as one of payments. Only its rows
 * are counted, so the table shows no number of people. */
static json_t *row_of_entries(const struct import_run *run, const json_t *history)
{
    if (!wf_number_in(history, "at"))
        return NULL;
    return json_pack("{s:s s:s s:O s:O* s:i s:s s:O}", "import", run->id, "association",
                     run->association, "at", json_object_get(history, "at"), "count",
                     run->ctl->json ? json_object_get(history, "rows") : NULL, "endorsements", 0,
                     "state",
                     wf_flag_in(history, "isRunning")   ? "in progress"
                     : import_waiting(NULL, history)    ? state_of(NULL, history)
                     : !wf_flag_in(history, "isUndone") ? "imported"
                     : import_can_undo(history)         ? "partly undone"
                                                        : "undone",
                     "kind", json_object_get(history, "kind"));
}

/* Returns the list's row for the run's import, or NULL if nothing is known of it. It counts the endorsements that
 * are on record or, if there are none, those that were undone. */
static json_t *row_of(struct import_run *run, const json_t *history)
{
    const json_t *import = ask_import(run, false), *file = json_object_get(import, "file");
    int64_t on_record = wf_number_in(import, "endorsements"),
            count = on_record ? on_record : wf_number_in(import, "undone");
    if (!wf_number_in(import, "at"))
        return row_of_entries(run, history);
    json_auto_t *people =
        file ? json_incref(json_object_get(file, "people"))
             : ask_ids(run, on_record ? "ids" : "imports", json_pack("{s:s}", "import", run->id));
    return json_pack("{s:s s:s s:I s:i s:I s:s s:O* s:s*}", "import", run->id, "association",
                     run->association, "at", (json_int_t)wf_number_in(import, "at"), "count",
                     (int)json_array_size(people), "endorsements",
                     (json_int_t)(file ? wf_number_in(file, "endorsements") : count), "state",
                     wf_flag_in(history, "isRunning") ? "in progress" : state_of(import, history),
                     "people", run->ctl->json ? people : NULL, "kind",
                     run->ctl->json ? NULL : import_kind_name(IMPORT_ENDORSEMENTS));
}

/* Adds a row for each import of the run's association. Their IDs come from several sources, and can repeat. */
static void add_rows(struct import_run *run, json_t *rows)
{
    json_auto_t *ids = ask_ids(run, "imports", json_object()), *seen = json_object();
    json_auto_t *histories = ask_histories(run);
    for (void *at = json_object_iter(histories); at; at = json_object_iter_next(histories, at))
        wf_append(ids, json_string(json_object_iter_key(at)));
    import_list_old_files(run, ids);
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        if (!wf_id_is_valid(id) || json_object_get(seen, id))
            continue;
        wf_put_flag(seen, id, true);
        (void)g_strlcpy(run->id, id, sizeof run->id);
        json_t *history = json_object_get(histories, id), *row = row_of(run, history);
        /* The other counts are of what is on record, so a join or an erasure lowers them. */
        if (row)
            wf_put(row, "rows", json_incref(json_object_get(history, "rows")));
        wf_append(rows, row);
    }
}

int ctl_import_list(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {
        "import", "import",  "association", "association",  "at",           "imported", "rows",
        "rows",   "count",   "people",      "endorsements", "endorsements", "state",    "state",
        "kind",   "list of", NULL};
    struct import_run run = {.ctl = ctl, .error = error};
    json_auto_t *rows = json_array();
    if (visit_associations(&run, add_rows, rows))
        return -1;
    ctl_sort(rows, "at");
    FOR_EACH_IN (row, rows) {
        wf_put_text(row, "at", ctl_moment(wf_number_in(row, "at")));
    }
    ctl_table(ctl, rows, TEXT_NO_IMPORTS, columns);
    return CTL_OK;
}

/* ---- release and undo ---- */

static void add_owner(struct import_run *run, json_t *owners)
{
    json_auto_t *histories = ask_histories(run);
    if (wf_number_in(ask_import(run, false), "at") || json_object_get(histories, run->id))
        wf_append(owners, json_string(run->association));
}

/* Sets the run to the import with this ID and to its association. It fails if several associations have the ID,
 * which can happen because portals name their imports themselves. */
static int find_import(struct import_run *run, const char *id)
{
    json_auto_t *owners = json_array();
    (void)g_strlcpy(run->id, id, sizeof run->id);
    if (wf_id_is_valid(id) && visit_associations(run, add_owner, owners))
        return -1;
    if (json_array_size(owners) == 0)
        return wf_fail(run->error, WF_NOT_FOUND, "%s", ctl_fill(TEXT_NO_IMPORT, {"id", id}));
    if (json_array_size(owners) > 1)
        return wf_fail(run->error, WF_INVALID, "%s",
                       ctl_fill(TEXT_SEVERAL_IMPORTS, {"associations", ctl_list(owners)}));
    run->association = g_intern_string(json_string_value(json_array_get(owners, 0)));
    return 0;
}

/* Fails with the reason if the import cannot be undone, or released, at this time. */
static int check_import(struct import_run *run, const json_t *history, bool is_undo)
{
    const json_t *import = ask_import(run, true);
    if (!import)
        return -1;
    if (wf_flag_in(history, "isRunning"))
        return wf_fail(run->error, WF_AGAIN, "%s", ctl_fill(TEXT_GOES_ON, {"id", run->id}));
    if (is_undo ? import_can_undo(history) : import_waiting(import, history) > 0)
        return 0;
    bool is_gone = is_undone(import) || wf_flag_in(history, "isUndone");
    /* Without endorsements on record, the import was undone, has nothing left, or never brought any. In the last
     * case a release is needless, and an undo goes on to the check of its age. */
    if (!wf_number_in(import, "endorsements") &&
        (is_gone || wf_number_in(import, "at") || !is_undo))
        return wf_fail(run->error, WF_INVALID, "%s",
                       is_gone                      ? TEXT_ALREADY_UNDONE
                       : wf_number_in(import, "at") ? TEXT_NOTHING_LEFT
                                                    : TEXT_NEEDS_NO_RELEASE);
    if (is_undo && !wf_number_in(import, "undoable"))
        return wf_fail(
            run->error, WF_INVALID, "%s",
            ctl_fill(TEXT_TOO_OLD, {"days", wf_counted(IMPORT_UNDO_DAYS, "day", "days")}));
    return 0;
}

/* The operator's reason goes to the Record, where it is erased with its people. */
static void record_undo(const struct import_run *run, const struct import_undo *undo,
                        const char *reason)
{
    json_auto_t *ids = json_array();
    for (size_t i = 0; i < json_array_size(undo->items); i++)
        (void)json_array_append(ids, json_object_get(json_array_get(undo->items, i), "id"));
    ctl_record_group(run->ctl, run->association, TEXT_UNDID_IMPORT, NULL, ids, reason);
}

static void print_letters(const struct import_run *run, json_t *letters)
{
    const char *letter = NULL;
    const json_t *people = NULL;
    json_object_foreach(letters, letter, people)
    {
        ctl_prose(run->ctl->json ? stderr : stdout, 0,
                  ctl_fill(TEXT_LETTER_LEFT, {"letter", mail_letter_title(letter)},
                           {"people", wf_counted(json_object_size(people), "person", "people")}));
    }
}

/* Returns "e-12ab (Ana Sample)", or only the ID if the name cannot be had. That failure is ignored,
 * because the command's work is already done. */
static const char *id_with_name(const struct import_run *run, const char *id)
{
    struct import_run aside = *run;
    aside.error = &(struct wf_error){0};
    const json_t *rows =
        import_ask(&aside, WF_MESSAGE_PEOPLE_READ, "rows", json_pack("{s:s}", "ids", id));
    const char *name = wf_text_in(json_object_get(rows, id), "name");
    return name[0] ? ctl_format("%s (%s)", id, name) : id;
}

static void print_each_person(const struct import_run *run, json_t *people, const char *text)
{
    for (void *at = json_object_iter(people); at; at = json_object_iter_next(people, at))
        ctl_prose(run->ctl->json ? stderr : stdout, 0,
                  ctl_fill(text, {"id", id_with_name(run, json_object_iter_key(at))}));
}

/* Prints a line for each person whom the undo or release treats specially. `text` is the line for those in
 * undo->kept, whom another import also has. */
static void print_exceptions(const struct import_run *run, const struct import_undo *undo,
                             const char *text)
{
    const char *import = NULL;
    json_t *people = NULL;
    print_each_person(run, undo->joined_since, TEXT_JOINED_SINCE);
    print_each_person(run, undo->reinstated, TEXT_RETURNED_SINCE);
    print_each_person(run, undo->moved, TEXT_MOVED_SINCE);
    print_each_person(run, undo->asked, TEXT_LATER_ASKED);
    print_each_person(run, undo->lapsing, TEXT_LAPSED_AGAIN);
    FOR_EACH_IN (one, undo->built_on) {
        char day[WF_DATE_TEXT];
        wf_date_format((wf_date)wf_number_in(one, "on"), day);
        if (wf_flag_in(one, "isEdited"))
            ctl_prose(run->ctl->json ? stderr : stdout, 0,
                      ctl_fill(TEXT_EDITED_SINCE,
                               {"id", id_with_name(run, wf_text_in(one, "person"))}, {"day", day}));
        else if (wf_flag_in(one, "isHours")) /* any other payment is among the refusals */
            ctl_prose(
                run->ctl->json ? stderr : stdout, 0,
                ctl_fill(TEXT_EXCEPTED_SINCE, {"id", id_with_name(run, wf_text_in(one, "id"))}));
    }
    json_object_foreach(undo->kept, import, people)
    {
        for (void *at = json_object_iter(people); at; at = json_object_iter_next(people, at))
            ctl_prose(run->ctl->json ? stderr : stdout, 0,
                      ctl_fill(text, {"id", id_with_name(run, json_object_iter_key(at))},
                               {"import", import}));
    }
}

/* Fails unless the bulk act succeeded for every person. */
static int judge_results(struct import_run *run, const json_t *items)
{
    const json_t *last = NULL;
    size_t refused = 0;
    for (size_t i = 0; i < json_array_size(items); i++) {
        if (!wf_text_in(json_array_get(items, i), "text")[0])
            continue;
        last = json_array_get(items, i);
        refused++;
        ctl_prose(stderr, 0,
                  ctl_format("%s: %s",
                             wf_flag_in(last, "isApplication")
                                 ? ctl_format("%s, %s", wf_text_in(last, "id"),
                                              id_with_name(run, wf_text_in(last, "applicant")))
                                 : id_with_name(run, wf_text_in(last, "id")),
                             wf_text_in(last, "text")));
    }
    if (!last)
        return items ? 0 : -1;
    return wf_fail(run->error, WF_INVALID, "%s",
                   ctl_fill(TEXT_SOME_REFUSED, {"count", wf_number(refused)},
                            {"people", wf_counted(json_array_size(items), "person", "people")},
                            {"reason", wf_text_in(last, "text")}));
}

/* Prints how long the release's emails will take to send. Call it before the release, or the courier would count
 * them twice. If the courier does not answer, or the mail server refuses us, it prints that emails are stopped. */
static void print_pace(struct ctl *ctl, size_t people)
{
    Endorse__V1__MailPace question = ENDORSE__V1__MAIL_PACE__INIT;
    struct wf_error ignored = {0};
    if (ctl->json || !people)
        return;
    question.count = (uint32_t)people;
    const Endorse__V1__MailPaceTold *pace =
        ctl_query(ctl, WF_MESSAGE_MAIL_PACE, "courier", 0, &question.base,
                  &endorse__v1__mail_pace_told__descriptor, &ignored);
    if (!pace || pace->is_refused)
        (void)puts(TEXT_EMAILS_STOPPED);
    else if (pace->wait_ms > 0)
        (void)puts(ctl_fill(TEXT_EMAILS_TAKE, {"time", wf_wait_words(pace->wait_ms)}));
}

static const char *how_undone(const struct import_undo *undo, const json_t *items)
{
    if (!undo->left_out && json_object_size(undo->kept) == 0)
        return TEXT_UNDONE;
    for (size_t i = 0; i < json_array_size(items); i++) {
        if (wf_number_in(json_array_get(items, i), "changed"))
            return TEXT_PARTLY_UNDONE;
    }
    return TEXT_NOTHING_UNDONE;
}

/* Undoes the import, or releases it if `reason` is NULL. It changes the closing message *done if
 * that would claim more than was done. */
static int undo_or_release(struct import_run *run, const char *reason, const char **done)
{
    struct wf_bulk_port port = import_port(run);
    struct import_undo plan = {0};
    json_auto_t *items = NULL;
    if (find_import(run, run->ctl->words[0]))
        return -1;
    json_auto_t *histories = ask_histories(run);
    const json_t *history = json_object_get(histories, run->id);
    if (check_import(run, history, reason != NULL))
        return -1;
    if (reason && import_plan_undo(&port, run->association, run->id, histories, &plan)) {
        items = import_carry_out(run, plan.bulk, IMPORT_UNDO, TEXT_UNDID_IMPORT, &plan);
        if (plan.ends_import || json_array_size(plan.items) > 0)
            record_undo(run, &plan, reason);
        print_exceptions(run, &plan, TEXT_LATER_HAS_IT);
        print_letters(run, plan.letters);
        *done = how_undone(&plan, items);
    } else if (!reason && import_plan_release(&port, run->association, run->id, histories, &plan)) {
        print_pace(run->ctl, json_array_size(plan.items));
        items = import_carry_out(run, plan.bulk, IMPORT_RELEASE, TEXT_RELEASED_IMPORT, NULL);
        if (items)
            ctl_record(run->ctl, run->association, TEXT_RELEASED_IMPORT, NULL, NULL);
        print_exceptions(run, &plan, TEXT_STILL_WAITS);
        if (json_object_size(plan.kept) > 0)
            *done = TEXT_RELEASED_FOR_OTHERS;
    }
    import_undo_free(&plan);
    return judge_results(run, items);
}

int ctl_import_release(struct ctl *ctl, struct wf_error *error)
{
    struct import_run run = {.ctl = ctl, .error = error};
    const char *done = TEXT_RELEASED;
    return undo_or_release(&run, NULL, &done) ? -1 : ctl_done(ctl, done);
}

int ctl_import_undo(struct ctl *ctl, struct wf_error *error)
{
    struct import_run run = {.ctl = ctl, .error = error};
    const char *reason = ctl_value_or(ctl, "--reason", ""), *done = TEXT_UNDONE;
    if (!*reason)
        return ctl_usage(ctl);
    return undo_or_release(&run, reason, &done) ? -1 : ctl_done(ctl, done);
}
