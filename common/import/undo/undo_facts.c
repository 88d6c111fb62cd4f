/* Gathers the facts for an Undo.  Renewal knows which endorsements an import brought.  The steps that take back
 * everything else are stored with the import's own bulk acts, its "runs", or with earlier Undos. */
#include "undo_facts.h"

#include <string.h>

#include "import_bulk_texts.def"

static const json_t *history_of(const struct undo_facts *facts, const char *import)
{
    return json_object_get(facts->histories, import);
}

static void add_letters(struct import_undo *undo, const char *id, const json_t *templates)
{
    FOR_EACH_IN (template, templates)
        import_undo_add_to_group(undo->letters, json_string_value(template), import_whom(undo, id));
}

/* Adds the steps of a stored row to the record of its person or application. */
static struct undo_record *add_row(struct undo_facts *facts, struct undo_records *records,
                                   const json_t *row, wf_time since, const GPtrArray *steps)
{
    wf_put_optional(facts->undo->applicants, wf_text_in(row, "id"), wf_text_in(row, "applicant"));
    return undo_records_add(records, wf_text_in(row, "id"), since, steps);
}

/* ---- what the import has brought ---- */

json_t *undo_ask_endorsed(const struct wf_bulk_port *port, const char *import, bool only_unreleased)
{
    return wf_bulk_rows(
        port, WF_MESSAGE_RENEWALS_READ, "ids",
        json_pack("{s:s s:b}", "import", import, "onlyUnreleased", only_unreleased));
}

static bool add_endorsed(struct undo_facts *facts)
{
    if (facts->is_settled)
        return true;
    json_auto_t *ids = undo_ask_endorsed(facts->port, facts->import, false);
    FOR_EACH_IN (id, ids)
        undo_records_add(&facts->own, json_string_value(id), facts->since, NULL)->is_endorsed =
            true;
    return ids != NULL;
}

static bool add_run(struct undo_facts *facts, const char *run)
{
    json_auto_t *items = wf_bulk_rows(facts->port, WF_MESSAGE_BULKS_READ, "items",
                                      json_pack("{s:s s:b}", "bulk", run, "withUndo", true));
    FOR_EACH_IN (item, items) {
        if (!json_object_get(item, "undo"))
            continue;
        g_autoptr(GPtrArray) steps = undo_steps_read(&facts->pool, item);
        add_row(facts, &facts->own, item, facts->since, steps);
        add_letters(facts->undo, wf_text_in(item, "id"), json_object_get(item, "letters"));
    }
    return items != NULL;
}

static bool add_runs(struct undo_facts *facts)
{
    FOR_EACH_IN (run, json_object_get(history_of(facts, facts->import), "runs")) {
        if (!add_run(facts, json_string_value(run)))
            return false;
    }
    return true;
}

/* ---- what its last Undo left ---- */

/* The row counts as inherited if it withdraws another import's endorsement. */
static void add_row_again(struct undo_facts *facts, const json_t *row, wf_time since, bool was_sent)
{
    g_autoptr(GPtrArray) steps = undo_steps_read(&facts->pool, row);
    const struct undo_step *withdrawal = undo_steps_find(steps, WF_MESSAGE_IMPORT_WITHDRAWN);
    bool is_inherited = withdrawal && withdrawal != facts->withdrawal;
    struct undo_record *record =
        add_row(facts, is_inherited ? &facts->inherited : &facts->own, row, since, steps);
    record->is_withdrawn |= was_sent && !withdrawal;
}

/* Takes up the steps that an owner refused.  Only those are retried, since another list may have imported the other
 * entries again by now. */
static bool add_refused(struct undo_facts *facts, const char *last_undo)
{
    json_auto_t *items = wf_bulk_rows(
        facts->port, WF_MESSAGE_BULKS_READ, "items",
        json_pack("{s:s s:b s:b}", "bulk", last_undo, "onlyNoted", true, "withRest", true));
    FOR_EACH_IN (item, items) {
        if (json_array_size(json_object_get(item, "undo")) > 0)
            add_row_again(facts, item, facts->since, true);
    }
    return items != NULL;
}

/* Why an Undo left this row out; NULL if it handed the row on to a later import. */
static const char *why_left_out(const json_t *row)
{
    return json_string_value(json_array_get(json_object_get(row, "what"), 0));
}

/* Takes up what was left out, to judge it again.  A reinstatement since the first import still protects the person,
 * even if the file was imported again afterward. */
static bool add_left_out(struct undo_facts *facts, const char *last_undo)
{
    json_auto_t *rows = undo_ask_shared(facts->port, last_undo);
    FOR_EACH_IN (row, rows) {
        if (!why_left_out(row) || !wf_number_in(row, "since"))
            continue;
        add_row_again(facts, row, wf_number_in(row, "since"), false);
        if (strcmp(why_left_out(row), IMPORT_RETURNED_SINCE) == 0)
            wf_put_flag(facts->undo->reinstated, wf_text_in(row, "id"), true);
    }
    return rows != NULL;
}

static bool add_rest_of_last_undo(struct undo_facts *facts)
{
    const char *last_undo = wf_text_in(history_of(facts, facts->import), "rest");
    return !last_undo[0] || (add_refused(facts, last_undo) && add_left_out(facts, last_undo));
}

/* ---- what it shares with other imports ---- */

bool undo_facts_has_too(const struct undo_facts *facts, const char *import,
                        enum undo_row_state state, const struct undo_record *record,
                        const struct undo_step *step)
{
    const char *id = import_whom(facts->undo, record->id);
    /* A step STANDING_IMPORTED removes nothing: it puts back an endorsement that the list had corrected. */
    if (!step || step->message == WF_MESSAGE_STANDING_IMPORTED ||
        wf_number_in(history_of(facts, import), "lastAt") <= record->since)
        return false;
    return undo_overlap_has(&facts->overlap, import, id, state, step->what) ||
           (step->message == WF_MESSAGE_IMPORT_WITHDRAWN &&
            undo_overlap_has(&facts->overlap, import, id, state, IMPORT_SHARES_ENDORSEMENT));
}

/* Collects what one Undo handed on to this import.  A stored row's first step says what was handed on.  An endorsement
 * is collected with the earlier endorsements that it corrected, which follow it. */
static bool inherit_from(struct undo_facts *facts, const char *earlier_undo)
{
    json_auto_t *rows = undo_ask_shared(facts->port, earlier_undo);
    json_auto_t *with_endorsement = json_object();
    FOR_EACH_IN (row, rows) {
        const struct undo_record record = {.id = (char *)wf_text_in(row, "id"),
                                           .since = wf_number_in(row, "since")};
        g_autoptr(GPtrArray) steps = undo_steps_read(&facts->pool, row);
        bool is_endorsement = undo_steps_find(steps, WF_MESSAGE_IMPORT_WITHDRAWN) != NULL;
        bool is_ours = undo_facts_has_too(facts, facts->import, UNDO_ROW_IMPORTED, &record,
                                          undo_steps_first(steps)) ||
                       (is_endorsement && wf_flag_in(with_endorsement, record.id));
        if (why_left_out(row) || !is_ours)
            continue;
        add_row(facts, &facts->inherited, row, record.since, steps);
        if (is_endorsement)
            wf_put_flag(with_endorsement, record.id, true);
    }
    return rows != NULL;
}

static bool add_inherited(struct undo_facts *facts)
{
    const char *import = NULL;
    const json_t *history = NULL;
    if (!undo_overlap_load(&facts->overlap, facts->port, facts->undo, facts->import,
                           history_of(facts, facts->import)))
        return false;
    if (!undo_overlap_has_import(&facts->overlap, facts->import))
        return true;
    json_object_foreach(facts->histories, import, history)
    {
        FOR_EACH_IN (undo, json_object_get(history, "undos")) {
            if (wf_number_in(undo, "at") >= facts->since &&
                !inherit_from(facts, wf_text_in(undo, "id")))
                return false;
        }
    }
    return true;
}

/* Imports that ended before this one began matter only for what it has inherited, which is older. */
static bool add_other_imports(struct undo_facts *facts)
{
    const char *import = NULL;
    const json_t *history = NULL;
    json_object_foreach(facts->histories, import, history)
    {
        bool matters =
            wf_number_in(history, "lastAt") > facts->since || facts->inherited.list->len > 0;
        if (matters && strcmp(import, facts->import) != 0 &&
            !undo_overlap_load(&facts->overlap, facts->port, facts->undo, import, history))
            return false;
    }
    return true;
}

/* ---- what has happened to its people since ---- */

bool undo_ask_joined(const struct wf_bulk_port *port, struct import_undo *undo, json_t *joined_at)
{
    json_auto_t *rows = wf_bulk_rows(port, WF_MESSAGE_PEOPLE_READ, "ended", json_object());
    FOR_EACH_IN (row, rows) {
        wf_put_text(undo->joined, wf_text_in(row, "id"), wf_text_in(row, "into"));
        if (joined_at)
            wf_put_number(joined_at, wf_text_in(row, "into"), wf_number_in(row, "at"));
    }
    return rows != NULL;
}

/* A new array with a list for each of the people, of their "letters", "returns", or "moves" since the import.
 * NULL: renewal did not answer. */
static json_t *ask_log(const struct undo_facts *facts, json_t *people, const char *what)
{
    const struct import_source source = {.ask = facts->port->ask, .context = facts->port->context};
    return import_ask_rows(
        &source, WF_MESSAGE_RENEWALS_READ, "letters",
        json_pack("{s:O s:I s:b}", "rows", people, "since", (json_int_t)facts->since, what, true));
}

static void append_ids(json_t *ids, const struct undo_records *records)
{
    for (guint i = 0; i < records->list->len; i++) {
        const struct undo_record *record = records->list->pdata[i];
        wf_append(ids, json_string(record->id));
    }
}

static json_t *ids_of_records(const struct undo_facts *facts)
{
    json_t *ids = json_array();
    append_ids(ids, &facts->own);
    append_ids(ids, &facts->inherited);
    return ids;
}

/* People who were reinstated since keep their hours and memberships, because a reinstatement cannot be reopened.
 * Payments need no such check here: their owner refuses to remove them. */
static bool find_reinstated(const struct undo_facts *facts)
{
    const char *kind = wf_text_in(history_of(facts, facts->import), "kind");
    if (strcmp(kind, import_kind_name(IMPORT_HOURS)) != 0 &&
        strcmp(kind, import_kind_name(IMPORT_MEMBERSHIPS)) != 0)
        return true;
    json_auto_t *people = ids_of_records(facts);
    json_auto_t *returns = ask_log(facts, people, "returns");
    for (size_t i = 0; i < json_array_size(returns); i++) {
        if (json_array_size(json_array_get(returns, i)) > 0)
            wf_put_flag(facts->undo->reinstated, json_string_value(json_array_get(people, i)),
                        true);
    }
    return returns != NULL;
}

static bool find_moves(const struct undo_facts *facts)
{
    json_auto_t *people = ids_of_records(facts);
    json_auto_t *moves = ask_log(facts, people, "moves");
    for (size_t i = 0; i < json_array_size(moves); i++)
        wf_put_number(facts->moved_at, json_string_value(json_array_get(people, i)),
                      json_integer_value(json_array_get(json_array_get(moves, i), 0)));
    return moves != NULL;
}

/* Renewal also writes about what an application has granted, so an application stands for its applicant. */
bool undo_facts_add_renewals_letters(const struct undo_facts *facts)
{
    struct import_undo *undo = facts->undo;
    json_auto_t *people = json_array();
    const char *id = NULL;
    const json_t *flag = NULL;
    FOR_EACH_IN (item, undo->items)
        (void)json_array_append(people,
                                wf_flag_in(item, "isApplication")
                                    ? json_object_get(undo->applicants, wf_text_in(item, "id"))
                                    : json_object_get(item, "id"));
    json_object_foreach(undo->reinstated, id, flag) wf_append(people, json_string(id));
    json_object_foreach(undo->moved, id, flag) wf_append(people, json_string(id));
    FOR_EACH_IN (entry, undo->built_on) {
        if (!ANY_IN(person, people, json_equal(person, json_object_get(entry, "person"))))
            (void)json_array_append(people, json_object_get(entry, "person"));
    }
    json_auto_t *letters = ask_log(facts, people, "letters");
    for (size_t i = 0; i < json_array_size(letters); i++)
        add_letters(undo, json_string_value(json_array_get(people, i)), json_array_get(letters, i));
    return letters != NULL;
}

/* ---- all of it ---- */

static void make_common_steps(struct undo_facts *facts)
{
    Endorse__V1__ImportWithdrawn withdrawn = ENDORSE__V1__IMPORT_WITHDRAWN__INIT;
    Endorse__V1__ImportUndone undone = ENDORSE__V1__IMPORT_UNDONE__INIT;
    withdrawn.association = undone.association = facts->association;
    withdrawn.import_id = undone.import_id = facts->import;
    withdrawn.reason = TEXT_UNDONE_BECAUSE;
    undone.part = ENDORSE__V1__IMPORTED_PART__IMPORTED_RECORD;
    facts->withdrawal = undo_step_make(&facts->pool, WF_MESSAGE_IMPORT_WITHDRAWN, &withdrawn.base);
    facts->removal = undo_step_make(&facts->pool, WF_MESSAGE_IMPORT_UNDONE, &undone.base);
}

/* If the history has no run of the import, renewal knows when its endorsements came. */
static bool find_beginning(struct undo_facts *facts)
{
    const json_t *at_renewal =
        facts->port->ask(facts->port->context, WF_MESSAGE_RENEWALS_READ, "imports",
                         json_pack("{s:s}", "import", facts->import));
    facts->since = wf_number_in(history_of(facts, facts->import), "at");
    if (!facts->since)
        facts->since = wf_number_in(at_renewal, "at");
    facts->is_settled =
        !import_can_undo(history_of(facts, facts->import)) && !wf_number_in(at_renewal, "undoable");
    return at_renewal != NULL;
}

bool undo_facts_gather(struct undo_facts *facts, const struct wf_bulk_port *port,
                       const char *association, const char *import, json_t *histories,
                       struct import_undo *undo)
{
    *facts = (struct undo_facts){.port = port,
                                 .association = association,
                                 .import = import,
                                 .histories = histories,
                                 .undo = undo,
                                 .pool = undo_step_pool_new(),
                                 .own = undo_records_new(),
                                 .inherited = undo_records_new(),
                                 .overlap = undo_overlap_new(),
                                 .joined_at = json_object(),
                                 .moved_at = json_object(),
                                 .entries_in_use = json_object(),
                                 .ended_a_lapse = json_object()};
    make_common_steps(facts);
    if (!find_beginning(facts) || !undo_ask_joined(port, undo, facts->joined_at))
        return false;
    if (!add_rest_of_last_undo(facts) || !add_runs(facts) || !add_endorsed(facts))
        return false;
    if (!add_inherited(facts) || !add_other_imports(facts))
        return false;
    return find_reinstated(facts) && find_moves(facts) && undo_find_entries_in_use(facts);
}

void undo_facts_free(struct undo_facts *facts)
{
    undo_records_free(&facts->own);
    undo_records_free(&facts->inherited);
    undo_overlap_free(&facts->overlap);
    undo_step_pool_free(&facts->pool);
    json_decref(facts->joined_at);
    json_decref(facts->moved_at);
    json_decref(facts->entries_in_use);
    json_decref(facts->ended_a_lapse);
}
