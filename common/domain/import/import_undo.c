/* Plans the Undo or the release of an import, as a bulk act for the caller to send.  An Undo takes back what a list
 * brought, and a release lets renewal begin to email the people of an imported list.
 *
 * import_plan_undo() first gathers what the import brought: renewal knows its endorsements, and the import's own bulk
 * acts, its "runs", store the undo steps for everything else.  plan_record() then takes each person or application.
 * A step is sent; or it is left out, because something has been built on it since; or it is handed on to a later import
 * that has the same thing.  That import is its "heir", whose own Undo removes it. */
#include "import_bulk.h"

#include "import_entries_on_record.h"
#include "wf_arena.h"
#include "wf_staff.h"

#include <string.h>

#include "import_bulk_texts.def"

/* Adds one bulk act to the history of its import.  The acts come oldest first.  A history has these members:
 *   last, isRunning, done, items   of the first act that is not done, or else of the newest
 *   isReleased, isUndone           whether a release, or an Undo, came after the last run
 *   runs                           the IDs of the runs since the last Undo, without those before `since`
 *   kind, at, lastAt, rows         their kind, when the first and the last began, and the items not refused
 *   undos                          {id, at} of each Undo
 *   rest                           the ID of the last Undo, if it left something to try again */
static void add_bulk(json_t *history, const json_t *bulk, wf_time since)
{
    const char *kind = wf_text_in(bulk, "kind");
    json_t *runs = json_object_get(history, "runs");
    if (!wf_flag_in(history, "isRunning")) {
        wf_put_text(history, "last", wf_text_in(bulk, "id"));
        wf_put_flag(history, "isRunning", !wf_flag_in(bulk, "isDone"));
        wf_put_number(history, "done", wf_number_in(bulk, "done"));
        wf_put_number(history, "items", wf_number_in(bulk, "items"));
    }
    if (strcmp(kind, IMPORT_UNDO) != 0)
        wf_put_flag(history, "isReleased", strcmp(kind, IMPORT_RELEASE) == 0);
    if (strcmp(kind, IMPORT_RELEASE) == 0)
        return;
    wf_put_flag(history, "isUndone", strcmp(kind, IMPORT_UNDO) == 0);
    wf_put_number(history, "unanswered",
                  wf_flag_in(history, "isUndone") ? 0 : wf_number_in(bulk, "unanswered"));
    if (wf_flag_in(history, "isUndone")) {
        (void)json_array_clear(runs);
        wf_append(json_object_get(history, "undos"),
                  json_pack("{s:s s:I}", "id", wf_text_in(bulk, "id"), "at",
                            (json_int_t)wf_number_in(bulk, "begunAt")));
        (void)json_object_del(history, "rest");
        if ((wf_number_in(bulk, "refused") || wf_number_in(bulk, "unanswered")) &&
            wf_number_in(history, "at"))
            wf_put_text(history, "rest", wf_text_in(bulk, "id"));
    }
    if (wf_flag_in(history, "isUndone") || wf_number_in(bulk, "begunAt") < since)
        return;
    wf_put_number(history, "lastAt", wf_number_in(bulk, "begunAt"));
    if (json_array_size(runs) == 0) {
        wf_put_text(history, "kind", kind);
        wf_put_number(history, "at", wf_number_in(bulk, "begunAt"));
        wf_put_number(history, "rows", 0);
    }
    wf_put_number(history, "rows",
                  wf_number_in(history, "rows") + wf_number_in(bulk, "done") -
                      wf_number_in(bulk, "refused"));
    (void)json_array_append(runs, json_object_get(bulk, "id"));
}

json_t *import_histories(const json_t *bulks, wf_time since)
{
    json_t *all = json_object();
    for (size_t i = 0; i < json_array_size(bulks); i++) {
        const char *import = wf_text_in(json_array_get(bulks, i), "import");
        if (g_str_has_prefix(wf_text_in(json_array_get(bulks, i), "kind"), STAFF_EXAM_IMPORT))
            continue;
        if (import[0] && !json_object_get(all, import))
            wf_put(all, import, json_pack("{s:[] s:[]}", "runs", "undos"));
        if (import[0])
            add_bulk(json_object_get(all, import), json_array_get(bulks, i), since);
    }
    return all;
}

/* A step is [type, payload, tolerates].  A record is {id, since, steps, isEndorsed}: what an import that began at `since`
 * has brought to one person or application. */
struct undo_plan {
    const struct wf_bulk_port *port;
    const char *association, *import;
    wf_time since;
    json_t *histories;
    json_t *records;  /* what this import brought, by ID */
    json_t *handed;   /* records that an earlier import's Undo handed on to this one */
    json_t *shared;   /* by import, then by ID: the words of what its rows found on record */
    json_t *named;    /* the IDs in the Undo's items */
    json_t *heirs;    /* by ID: the import that inherits a person's endorsements */
    json_t *joins;    /* by ID: when another record was last joined into this one */
    json_t *moves;    /* by ID: the end of the day on which a transfer took a renewal along */
    json_t *built_on; /* by "<ID> <entry>": a payment or hours that will stay */
    json_t *lapses;   /* the same keys: a payment that has ended a lapse */
    json_t *withdrawal, *removal; /* the steps that remove an endorsement, and an added person */
    struct import_undo *undo;
};

const char *import_whom(const struct import_undo *undo, const char *id)
{
    return json_object_get(undo->joined, id) ? wf_text_in(undo->joined, id) : id;
}

static json_t *object_in(json_t *parent, const char *name)
{
    if (!json_object_get(parent, name))
        wf_put(parent, name, json_object());
    return json_object_get(parent, name);
}

/* ---- steps ---- */

static json_t *step_of(enum wf_message message, const ProtobufCMessage *payload)
{
    struct wf_buffer packed = {0};
    wf_pack(payload, &packed);
    g_autofree char *text = g_base64_encode(packed.data, packed.length);
    wf_buffer_fini(&packed);
    return json_pack("[s s s]", wf_message_row(message)->type, text, "");
}

static enum wf_message message_of(const json_t *step)
{
    return wf_message_find(json_string_value(json_array_get(step, 0)));
}

static json_t *release_of(const char *association, const char *import)
{
    Endorse__V1__ImportReleased released = ENDORSE__V1__IMPORT_RELEASED__INIT;
    released.association = (char *)association;
    released.import_id = (char *)import;
    return step_of(WF_MESSAGE_IMPORT_RELEASED, &released.base);
}

bool import_is_for_application(const json_t *step)
{
    return step && message_of(step) == WF_MESSAGE_APPLICATION_FEE_WITHDRAWN;
}

/* The caller frees *payload. */
static struct wf_bulk_step read_step(const json_t *step, guchar **payload)
{
    gsize length = 0;
    *payload = g_base64_decode(json_string_value(json_array_get(step, 1)), &length);
    return (struct wf_bulk_step){message_of(step), .packed = {*payload, length},
                                 .tolerates = json_string_value(json_array_get(step, 2))};
}

/* What the step takes back, as import_share() calls it, or "".  For an endorsement, it is the ID of its import. */
static void name_step(const json_t *step, char what[static WF_ID_MAX + 1])
{
    static const char *const parts[] = {"", IMPORT_SHARES_MEMBERSHIP, IMPORT_SHARES_PHONE,
                                        IMPORT_SHARES_POSTAL, IMPORT_SHARES_EMAIL};
    g_autofree guchar *payload = NULL;
    struct wf_bulk_step read = read_step(step, &payload);
    ProtobufCMessage *act = protobuf_c_message_unpack(wf_message_row(read.message)->descriptor,
                                                      NULL, read.packed.length, payload);
    const char *name = "";
    if (act && act->descriptor == &endorse__v1__fee_withdrawn__descriptor)
        name = ((Endorse__V1__FeeWithdrawn *)act)->payment_id;
    else if (act && read.message == WF_MESSAGE_ACTIVITY_WITHDRAWN)
        name = ((Endorse__V1__ActivityWithdrawn *)act)->activity_id;
    else if (act && read.message == WF_MESSAGE_IMPORT_WITHDRAWN)
        name = ((Endorse__V1__ImportWithdrawn *)act)->import_id;
    else if (act && read.message == WF_MESSAGE_STANDING_IMPORTED)
        name = ((Endorse__V1__StandingImported *)act)->import_id;
    else if (act && read.message == WF_MESSAGE_IMPORT_UNDONE &&
             (size_t)((Endorse__V1__ImportUndone *)act)->part < G_N_ELEMENTS(parts))
        name = parts[((Endorse__V1__ImportUndone *)act)->part];
    (void)g_strlcpy(what, name, WF_ID_MAX + 1);
    protobuf_c_message_free_unpacked(act, NULL);
}

/* The first step of that kind, or NULL. */
static json_t *find_step(const json_t *steps, enum wf_message message)
{
    return FIRST_IN(one, steps, message_of(one) == message);
}

/* Two rows of one person can both have changed the same thing. */
static void add_once(json_t *steps, json_t *step)
{
    for (size_t i = 0; i < json_array_size(steps); i++) {
        if (json_equal(json_array_get(steps, i), step))
            return;
    }
    (void)json_array_append(steps, step);
}

/* ---- what the import has brought ---- */

/* Finds or creates the record for this ID and `since`, and adds the steps that it lacks.  Steps for an application
 * get a record of their own.  Returns a borrowed reference. */
static json_t *record_in(json_t *records, const char *id, wf_time since, const json_t *steps)
{
    g_autofree char *key = g_strdup_printf("%s %lld %d", id, (long long)since,
                                           import_is_for_application(json_array_get(steps, 0)));
    if (!json_object_get(records, key))
        wf_put(records, key,
               json_pack("{s:s s:I s:[]}", "id", id, "since", (json_int_t)since, "steps"));
    json_t *record = json_object_get(records, key);
    for (size_t i = 0; i < json_array_size(steps); i++)
        add_once(json_object_get(record, "steps"), json_array_get(steps, i));
    return record;
}

static void add_letters(struct import_undo *undo, const char *id, const json_t *letters)
{
    for (size_t i = 0; i < json_array_size(letters); i++)
        wf_put_flag(object_in(undo->letters, json_string_value(json_array_get(letters, i))),
                    import_whom(undo, id), true);
}

static void note_applicant(const struct undo_plan *plan, const json_t *row)
{
    wf_put_optional(plan->undo->applicants, wf_text_in(row, "id"), wf_text_in(row, "applicant"));
}

static json_t *ask_endorsed(const struct wf_bulk_port *port, const char *import,
                            bool only_unreleased)
{
    return wf_bulk_rows(
        port, WF_MESSAGE_RENEWALS_READ, "ids",
        json_pack("{s:s s:b}", "import", import, "onlyUnreleased", only_unreleased));
}

static bool add_endorsed(const struct undo_plan *plan)
{
    json_auto_t *ids = ask_endorsed(plan->port, plan->import, false);
    for (size_t i = 0; i < json_array_size(ids); i++)
        wf_put_flag(
            record_in(plan->records, json_string_value(json_array_get(ids, i)), plan->since, NULL),
            "isEndorsed", true);
    return ids != NULL;
}

static bool add_run(const struct undo_plan *plan, const char *run)
{
    json_auto_t *items = wf_bulk_rows(plan->port, WF_MESSAGE_BULKS_READ, "items",
                                      json_pack("{s:s s:b}", "bulk", run, "withUndo", true));
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i), *steps = json_object_get(item, "undo");
        if (!steps)
            continue;
        note_applicant(plan, item);
        (void)record_in(plan->records, wf_text_in(item, "id"), plan->since, steps);
        add_letters(plan->undo, wf_text_in(item, "id"), json_object_get(item, "letters"));
    }
    return items != NULL;
}

/* Adds the steps that an earlier Undo stored in `row`.  They go to `handed` if they withdraw another import's
 * endorsement, and otherwise to `records`. */
static void add_stored_row(const struct undo_plan *plan, const json_t *row, wf_time since)
{
    const json_t *steps = json_object_get(row, "undo"),
                 *withdrawal = find_step(steps, WF_MESSAGE_IMPORT_WITHDRAWN);
    note_applicant(plan, row);
    (void)record_in(withdrawal && !json_equal(withdrawal, plan->withdrawal) ? plan->handed
                                                                            : plan->records,
                    wf_text_in(row, "id"), since, steps);
}

/* Takes up the steps that the last Undo had refused. Only those are retried, since another list may
 * have imported the other entries again by now. */
static bool add_rest(const struct undo_plan *plan, const char *undo)
{
    json_auto_t *items =
        wf_bulk_rows(plan->port, WF_MESSAGE_BULKS_READ, "items",
                     json_pack("{s:s s:b s:b}", "bulk", undo, "onlyNoted", true, "withRest", true));
    for (size_t i = 0; i < json_array_size(items); i++) {
        if (json_array_size(json_object_get(json_array_get(items, i), "undo")) > 0)
            add_stored_row(plan, json_array_get(items, i), plan->since);
    }
    return items != NULL;
}

/* A new array with the letters that renewal has sent to each of the people since the import, or with
 * their "returns" or "moves".  NULL: it did not answer. */
static json_t *ask_log(const struct undo_plan *plan, json_t *people, const char *what)
{
    const struct import_source source = {.ask = plan->port->ask, .context = plan->port->context};
    return import_ask_rows(
        &source, WF_MESSAGE_RENEWALS_READ, "letters",
        json_pack("{s:O s:I s:b}", "rows", people, "since", (json_int_t)plan->since, what, true));
}

/* Renewal also writes about what an application has granted. */
static bool add_renewals_letters(const struct undo_plan *plan)
{
    json_auto_t *people = json_array();
    FOR_EACH_IN (item, plan->undo->items) {
        (void)json_array_append(
            people, wf_flag_in(item, "isApplication")
                        ? json_object_get(plan->undo->applicants, wf_text_in(item, "id"))
                        : json_object_get(item, "id"));
    }
    for (void *at = json_object_iter(plan->undo->returned); at;
         at = json_object_iter_next(plan->undo->returned, at))
        wf_append(people, json_string(json_object_iter_key(at)));
    for (void *at = json_object_iter(plan->undo->moved); at;
         at = json_object_iter_next(plan->undo->moved, at))
        wf_append(people, json_string(json_object_iter_key(at)));
    for (size_t i = 0; i < json_array_size(plan->undo->built_on); i++)
        add_once(people, json_object_get(json_array_get(plan->undo->built_on, i), "person"));
    json_auto_t *all = ask_log(plan, people, "letters");
    for (size_t i = 0; i < json_array_size(all); i++)
        add_letters(plan->undo, json_string_value(json_array_get(people, i)),
                    json_array_get(all, i));
    return all != NULL;
}

static json_t *ids_of_records(const struct undo_plan *plan)
{
    json_t *ids = json_array();
    json_auto_t *records = json_copy(plan->records);
    (void)json_object_update(records, plan->handed);
    for (void *at = json_object_iter(records); at; at = json_object_iter_next(records, at))
        (void)json_array_append(ids, json_object_get(json_object_iter_value(at), "id"));
    return ids;
}

static bool find_moves(const struct undo_plan *plan)
{
    json_auto_t *people = ids_of_records(plan), *all = ask_log(plan, people, "moves");
    for (size_t i = 0; i < json_array_size(all); i++)
        wf_put_number(plan->moves, json_string_value(json_array_get(people, i)),
                      json_integer_value(json_array_get(json_array_get(all, i), 0)));
    return all != NULL;
}

/* Spares the hours and memberships of people who were reinstated since, because a reinstatement
 * cannot be reopened. Payments need no such check here: their owner refuses to remove them. */
static bool spare_reinstated(const struct undo_plan *plan, const char *kind)
{
    if (strcmp(kind, import_kind_name(IMPORT_HOURS)) != 0 &&
        strcmp(kind, import_kind_name(IMPORT_MEMBERSHIPS)) != 0)
        return true;
    json_auto_t *people = ids_of_records(plan);
    json_auto_t *all = ask_log(plan, people, "returns");
    for (size_t i = 0; i < json_array_size(all); i++) {
        const char *id = json_string_value(json_array_get(people, i));
        if (json_array_size(json_array_get(all, i)) > 0)
            wf_put_flag(plan->undo->returned, id, true);
    }
    return all != NULL;
}

/* Builds the query about the payment or hours that a step would remove; NULL for other steps. The
 * entry's date comes from its ID, "list-2026-03-04-...". */
static json_t *entry_of(const struct undo_plan *plan, const json_t *record, const json_t *step)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    bool is_hours = message_of(step) == WF_MESSAGE_ACTIVITY_WITHDRAWN,
         is_for_application = import_is_for_application(step);
    char entry[WF_ID_MAX + 1], day[WF_DATE_TEXT];
    wf_date on = 0;
    name_step(step, entry);
    if ((!is_hours && !is_for_application &&
         message_of(step) != WF_MESSAGE_STANDING_FEE_WITHDRAWN) ||
        !g_str_has_prefix(entry, "list-"))
        return NULL;
    (void)g_strlcpy(day, entry + strlen("list-"), sizeof "2000-01-01");
    if (!wf_date_parse(day, &on))
        return NULL;
    return json_pack(
        "{s:s s:s s:s s:i s:i s:b}", "id", id, "entry", entry, "person",
        is_for_application ? import_whom(plan->undo, wf_text_in(plan->undo->applicants, id)) : id,
        "on", on, "until", on, "isHours", is_hours);
}

static void add_entries(const struct undo_plan *plan, json_t *records, json_t *asked)
{
    for (void *at = json_object_iter(records); at; at = json_object_iter_next(records, at)) {
        const json_t *record = json_object_iter_value(at),
                     *steps = json_object_get(record, "steps");
        for (size_t i = 0; i < json_array_size(steps); i++)
            wf_append(asked, entry_of(plan, record, json_array_get(steps, i)));
    }
}

/* The flag that says why the owner will refuse to remove a payment, or NULL. A reinstatement fee
 * stays once the person is active again. */
static const char *why_kept(const json_t *payment, const json_t *standing)
{
    const json_t *endorsements = json_object_get(standing, "endorsements");
    bool is_active = false;
    for (size_t i = 0; i < json_array_size(endorsements); i++)
        is_active |= wf_number_in(json_array_get(endorsements, i), "status") ==
                     ENDORSE__V1__STANDING_STATUS__STANDING_ACTIVE;
    if (wf_flag_in(payment, "isApprovedWith"))
        return "isApprovedWith";
    if (is_active && !json_object_get(payment, "application") &&
        wf_number_in(payment, "kind") == ENDORSE__V1__FEE_KIND__FEE_REINSTATEMENT)
        return "isReturnedWith";
    return wf_number_in(payment, "refunded") ? "isRefunded" : NULL;
}

/* Whether the payment's amount or day is no longer the imported one.  A portal corrects a payment by withdrawing it
 * and reporting it again, perhaps under the same ID. */
static bool is_reported_anew(const json_t *row, const json_t *payment, const json_t *owner)
{
    return json_object_get(owner, "firstAmount") &&
           (wf_number_in(payment, "amount") != wf_number_in(owner, "firstAmount") ||
            wf_number_in(payment, "on") != wf_number_in(row, "on"));
}

/* Asks the owners about each payment and entry of hours that a step would remove.  Fills `built_on` with those that
 * will stay, each with a flag that says why, and `lapses` with the payments that ended a lapse.  False: an owner did
 * not answer. */
static bool find_entries_in_use(const struct undo_plan *plan)
{
    const struct import_source source = {.ask = plan->port->ask, .context = plan->port->context};
    json_auto_t *asked = json_array(), *payers = json_array(), *applications = NULL,
                *standings = NULL;
    add_entries(plan, plan->records, asked);
    add_entries(plan, plan->handed, asked);
    for (size_t i = 0; i < json_array_size(asked); i++) {
        if (!wf_flag_in(json_array_get(asked, i), "isHours"))
            (void)json_array_append(payers, json_object_get(json_array_get(asked, i), "person"));
    }
    json_auto_t *payer_standings = import_ask_by_id(&source, WF_MESSAGE_RENEWALS_READ, payers);
    if (!payer_standings ||
        !import_ask_entries(&source, IMPORT_PAYMENTS, asked, &applications, &standings))
        return false;
    for (size_t i = 0; i < json_array_size(asked); i++) {
        json_t *row = json_array_get(asked, i), *standing = json_array_get(standings, i);
        const char *entry = wf_text_in(row, "entry");
        const json_t *application = json_array_get(applications, i);
        json_auto_t *all = import_both_alike(application, standing);
        bool is_built_on = wf_flag_in(json_object_get(standing, "inFull"), entry);
        g_autofree char *key = g_strconcat(wf_text_in(row, "id"), " ", entry, NULL);
        FOR_EACH_IN (one, all) {
            const char *why =
                why_kept(one, json_object_get(payer_standings, wf_text_in(row, "person")));
            if (strcmp(wf_text_in(one, "id"), entry) != 0)
                continue;
            if (is_reported_anew(row, one,
                                 json_object_get(one, "application") ? application : standing)) {
                why = "isEdited";
                wf_put_number(row, "on", wf_number_in(one, "on"));
            }
            wf_put_flag(plan->lapses, key, !why && wf_flag_in(one, "reopensLapsed"));
            if (!why)
                continue;
            is_built_on = true;
            wf_put_flag(row, why, true);
            wf_put_number(row, "amount", wf_number_in(one, "amount"));
        }
        if (json_object_get(application, "editedFrom")) {
            is_built_on = true;
            wf_put_flag(row, "isEdited", true);
            wf_put_number(row, "on", wf_number_in(application, "editedFrom"));
        }
        if (is_built_on)
            (void)json_object_set(plan->built_on, key, row);
    }
    return true;
}

static bool add_joined(const struct undo_plan *plan)
{
    json_auto_t *rows = wf_bulk_rows(plan->port, WF_MESSAGE_PEOPLE_READ, "ended", json_object());
    FOR_EACH_IN (row, rows) {
        wf_put_text(plan->undo->joined, wf_text_in(row, "id"), wf_text_in(row, "into"));
        wf_put_number(plan->joins, wf_text_in(row, "into"), wf_number_in(row, "at"));
    }
    return rows != NULL;
}

/* ---- what it shares with other imports ---- */

static json_t *ask_shared(const struct undo_plan *plan, const char *bulk)
{
    return wf_bulk_rows(plan->port, WF_MESSAGE_BULKS_READ, "shared",
                        json_pack("{s:s}", "bulk", bulk));
}

/* Why an Undo left this row in place; NULL if it handed the row on to a later import. */
static const char *why_left(const json_t *row)
{
    return json_string_value(json_array_get(json_object_get(row, "what"), 0));
}

/* Takes up what the last Undo left in place, to judge it again. A reinstatement since the first
 * import still protects the person, even if the file was imported again afterward. */
static bool add_left_out(const struct undo_plan *plan, const char *undo)
{
    json_auto_t *rows = ask_shared(plan, undo);
    FOR_EACH_IN (row, rows) {
        if (!why_left(row) || !wf_number_in(row, "since"))
            continue;
        add_stored_row(plan, row, wf_number_in(row, "since"));
        if (strcmp(why_left(row), IMPORT_RETURNED_SINCE) == 0)
            wf_put_flag(plan->undo->returned, wf_text_in(row, "id"), true);
    }
    return rows != NULL;
}

/* Loads into `plan->shared` what the rows of an import's runs found on record.  What a later run of the same file
 * says of a row replaces what an earlier one said, so the runs are read newest first. */
static bool add_shared(const struct undo_plan *plan, const char *import, const json_t *runs)
{
    json_auto_t *seen = json_object();
    for (size_t run = json_array_size(runs); run-- > 0;) {
        json_auto_t *rows = ask_shared(plan, json_string_value(json_array_get(runs, run)));
        if (!rows)
            return false;
        for (size_t i = 0; i < json_array_size(rows); i++) {
            const json_t *row = json_array_get(rows, i), *what = json_object_get(row, "what");
            const char *number = wf_number(wf_number_in(row, "row"));
            if (wf_number_in(seen, number) > (int64_t)run)
                continue;
            wf_put_number(seen, number, (int64_t)run);
            json_t *words = object_in(object_in(plan->shared, import),
                                      import_whom(plan->undo, wf_text_in(row, "id")));
            if (g_strcmp0(json_string_value(json_array_get(what, 0)), IMPORT_IN_QUESTION) == 0)
                words = object_in(words, IMPORT_IN_QUESTION);
            for (size_t k = 0; k < json_array_size(what); k++)
                wf_put_flag(words, json_string_value(json_array_get(what, k)), true);
        }
    }
    return true;
}

static const json_t *words_of(const struct undo_plan *plan, const char *import,
                              const json_t *record)
{
    return json_object_get(json_object_get(plan->shared, import),
                           import_whom(plan->undo, wf_text_in(record, "id")));
}

/* Whether `import` ran after the import that brought the record, and `words` (what its rows found
 * on record) include the thing that the step would remove. */
static bool names_step(const struct undo_plan *plan, const char *import, const json_t *words,
                       const json_t *record, const json_t *step)
{
    char what[WF_ID_MAX + 1];
    if (!words || !step || message_of(step) == WF_MESSAGE_STANDING_IMPORTED ||
        wf_number_in(json_object_get(plan->histories, import), "lastAt") <=
            wf_number_in(record, "since"))
        return false;
    name_step(step, what);
    return json_object_get(words, what) || (message_of(step) == WF_MESSAGE_IMPORT_WITHDRAWN &&
                                            json_object_get(words, IMPORT_SHARES_ENDORSEMENT));
}

static bool shares(const struct undo_plan *plan, const char *import, const json_t *record,
                   const json_t *step)
{
    return names_step(plan, import, words_of(plan, import, record), record, step);
}

/* For the Undo's preview: notes that the person loses something by this step, whether they lapse
 * without it, and whether a later list has an open question about it. */
static void note_loss(const struct undo_plan *plan, const json_t *record, const json_t *step)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    char entry[WF_ID_MAX + 1];
    name_step(step, entry);
    g_autofree char *key = g_strconcat(id, " ", entry, NULL);
    wf_put_flag(plan->undo->losing, id, true);
    if (wf_flag_in(plan->lapses, key))
        wf_put_flag(plan->undo->lapsing, id, true);
    for (void *at = json_object_iter(plan->shared); at;
         at = json_object_iter_next(plan->shared, at)) {
        const char *import = json_object_iter_key(at);
        if (strcmp(import, plan->import) != 0 &&
            names_step(plan, import,
                       json_object_get(words_of(plan, import, record), IMPORT_IN_QUESTION), record,
                       step))
            wf_put_flag(plan->undo->asked, id, true);
    }
}

/* A later import whose list also has what the step would remove, or NULL. */
static const char *heir_of(const struct undo_plan *plan, const json_t *record, const json_t *step)
{
    for (void *at = json_object_iter(plan->shared); at;
         at = json_object_iter_next(plan->shared, at)) {
        const char *import = json_object_iter_key(at);
        if (strcmp(import, plan->import) != 0 && shares(plan, import, record, step))
            return import;
    }
    return NULL;
}

/* Collects what these Undos handed on to this import. A stored row's first step says what was
 * handed on. An endorsement is collected with the earlier endorsements that it corrected. */
static bool add_handed(const struct undo_plan *plan, const json_t *undos)
{
    for (size_t i = 0; i < json_array_size(undos); i++) {
        if (wf_number_in(json_array_get(undos, i), "at") < plan->since)
            continue;
        json_auto_t *rows = ask_shared(plan, wf_text_in(json_array_get(undos, i), "id"));
        if (!rows)
            return false;
        json_auto_t *endorsed = json_object();
        for (size_t k = 0; k < json_array_size(rows); k++) {
            const json_t *row = json_array_get(rows, k), *steps = json_object_get(row, "undo");
            const char *id = wf_text_in(row, "id");
            bool withdraws = find_step(steps, WF_MESSAGE_IMPORT_WITHDRAWN) != NULL;
            if (why_left(row) || (!shares(plan, plan->import, row, json_array_get(steps, 0)) &&
                                  !(withdraws && json_object_get(endorsed, id))))
                continue;
            note_applicant(plan, row);
            (void)record_in(plan->handed, id, wf_number_in(row, "since"), steps);
            if (withdraws)
                wf_put_flag(endorsed, id, true);
        }
    }
    return true;
}

/* Loads what other imports share with this one. Earlier imports matter only if something was handed
 * on to this one. */
static bool add_other_imports(const struct undo_plan *plan)
{
    const char *import = NULL;
    const json_t *history = json_object_get(plan->histories, plan->import);
    bool is_answered = add_shared(plan, plan->import, json_object_get(history, "runs"));
    json_object_foreach(plan->histories, import, history)
    {
        if (is_answered && json_object_get(plan->shared, plan->import))
            is_answered = add_handed(plan, json_object_get(history, "undos"));
    }
    json_object_foreach(plan->histories, import, history)
    {
        if (is_answered && strcmp(import, plan->import) != 0 &&
            (wf_number_in(history, "lastAt") > plan->since || json_object_size(plan->handed) > 0))
            is_answered = add_shared(plan, import, json_object_get(history, "runs"));
    }
    return is_answered;
}

/* ---- the bulk act ---- */

static void add_item(const struct undo_plan *plan, const json_t *record, const json_t *step)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    wf_bulk_add_item(plan->undo->bulk, wf_text_in(record, "id"), 0);
    if (!json_object_get(plan->named, id))
        wf_append(plan->undo->items, json_pack("{s:s s:b}", "id", id, "isApplication",
                                               import_is_for_application(step)));
    wf_put_flag(plan->named, id, true);
    if (import_is_for_application(step))
        wf_put_flag(plan->undo->applications, id, true);
}

/* True if a later import has overwritten the value that the step would restore. The owner then
 * silently keeps the newer value, so this lists the person under `kept`. */
static bool note_replaced(const struct undo_plan *plan, const json_t *record, const json_t *step)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id")), *import = NULL;
    const json_t *people = NULL;
    char what[WF_ID_MAX + 1];
    if (message_of(step) != WF_MESSAGE_IMPORT_UNDONE)
        return false;
    bool is_replaced = false;
    name_step(step, what);
    g_autofree char *word = g_strconcat(IMPORT_REPLACES, what, NULL);
    json_object_foreach(plan->shared, import, people)
    {
        if (strcmp(import, plan->import) == 0 ||
            !json_object_get(json_object_get(people, id), word) ||
            wf_number_in(json_object_get(plan->histories, import), "at") <=
                wf_number_in(record, "since"))
            continue;
        wf_put_flag(object_in(plan->undo->kept, import), id, true);
        wf_bulk_add_shared(plan->undo->bulk, id, 0, "", 0);
        is_replaced = true;
    }
    return is_replaced;
}

/* Adds a step, and stores it as its own undo, where a repeated Undo finds it if it is refused. */
static void add_step(const struct undo_plan *plan, const json_t *step, Endorse__V1__BulkWhen when)
{
    g_autofree guchar *payload = NULL;
    struct wf_bulk_step read = read_step(step, &payload);
    read.when = when;
    wf_bulk_add_step(plan->undo->bulk, &read);
    wf_bulk_add_undo(plan->undo->bulk, &read);
}

static void store_step(const struct undo_plan *plan, const json_t *step)
{
    g_autofree guchar *payload = NULL;
    struct wf_bulk_step read = read_step(step, &payload);
    wf_bulk_add_shared_undo(plan->undo->bulk, &read);
}

static void hand_on(const struct undo_plan *plan, const json_t *record, const char *heir,
                    const json_t *steps)
{
    const char *id = wf_text_in(record, "id");
    wf_put_flag(object_in(plan->undo->kept, heir), import_whom(plan->undo, id), true);
    if (import_is_for_application(json_array_get(steps, 0)))
        wf_put_flag(plan->undo->applications, id, true);
    wf_bulk_add_shared(plan->undo->bulk, id, 0, "", wf_number_in(record, "since"));
    for (size_t i = 0; i < json_array_size(steps); i++)
        store_step(plan, json_array_get(steps, i));
}

/* Leaves the steps out of this Undo, but stores them: by a repeated Undo, `why` may no longer
 * hold. */
static void leave_out(const struct undo_plan *plan, const json_t *record, const char *why,
                      const json_t *steps)
{
    enum { STEPS_IN_A_ROW = 32 };
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    plan->undo->left_out++;
    wf_bulk_add_shared(plan->undo->bulk, id, 0, why, wf_number_in(record, "since"));
    for (size_t i = 0; i < json_array_size(steps); i++) {
        if (i > 0 && i % STEPS_IN_A_ROW == 0)
            wf_bulk_add_shared(plan->undo->bulk, id, 0, why, wf_number_in(record, "since"));
        store_step(plan, json_array_get(steps, i));
    }
}

static bool removes_person(const json_t *step)
{
    g_autofree guchar *payload = NULL;
    struct wf_bulk_step read = read_step(step, &payload);
    Endorse__V1__ImportUndone *undone =
        read.message == WF_MESSAGE_IMPORT_UNDONE
            ? endorse__v1__import_undone__unpack(NULL, read.packed.length, payload)
            : NULL;
    bool is_removal = undone && undone->part == ENDORSE__V1__IMPORTED_PART__IMPORTED_RECORD;
    endorse__v1__import_undone__free_unpacked(undone, NULL);
    return is_removal;
}

/* Undoing a correction restores the earlier list's endorsement as unreleased. It is released again
 * only if both lists had been released, so that an Undo never starts anyone's emails. */
static void add_release_again(const struct undo_plan *plan, const json_t *step)
{
    char import[WF_ID_MAX + 1];
    name_step(step, import);
    const json_t *earlier = json_object_get(plan->histories, import);
    if (!wf_flag_in(earlier, "isReleased") || wf_flag_in(earlier, "isUndone") ||
        !wf_flag_in(json_object_get(plan->histories, plan->import), "isReleased"))
        return;
    json_auto_t *release = release_of(plan->association, import);
    add_step(plan, release, WF_BULK_WHEN(AFTER_FIRST));
}

/* Withdraws the endorsement first. If that is refused, the other steps are skipped, so everything
 * that came with it stays. A person whom the import added is removed last. */
static void add_endorsements_undo(const struct undo_plan *plan, const json_t *record,
                                  const json_t *steps, const json_t *withdrawal,
                                  const json_t *removal)
{
    Endorse__V1__BulkWhen when = withdrawal ? WF_BULK_WHEN(AFTER_FIRST) : WF_BULK_WHEN(ALWAYS);
    add_item(plan, record, NULL);
    if (withdrawal)
        add_step(plan, withdrawal, WF_BULK_WHEN(ALWAYS));
    for (size_t i = 0; withdrawal && i < json_array_size(steps); i++) {
        if (message_of(json_array_get(steps, i)) == WF_MESSAGE_STANDING_IMPORTED)
            add_step(plan, json_array_get(steps, i), WF_BULK_WHEN(AFTER_SUCCESS));
    }
    for (size_t i = 0; i < json_array_size(steps); i++) {
        if (message_of(json_array_get(steps, i)) != WF_MESSAGE_STANDING_IMPORTED)
            add_step(plan, json_array_get(steps, i), when);
    }
    for (size_t i = 0; withdrawal && i < json_array_size(steps); i++) {
        if (message_of(json_array_get(steps, i)) == WF_MESSAGE_STANDING_IMPORTED)
            add_release_again(plan, json_array_get(steps, i));
    }
    if (removal)
        add_step(plan, removal, when);
}

/* Spares a person whose record was joined with another after the import. A join merges duplicate
 * entries, so an imported entry may now stand for one of the other record too. */
static bool spare_joined(const struct undo_plan *plan, const json_t *record)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    if (wf_number_in(plan->joins, id) <= wf_number_in(record, "since") ||
        import_is_for_application(json_array_get(json_object_get(record, "steps"), 0)))
        return false;
    wf_put_flag(plan->undo->spared, id, true);
    return true;
}

/* Spares a person who transferred with a completed renewal after the import. The renewal would go
 * on counting at the new association without the hours or payment behind it. */
static bool spare_transferred(const struct undo_plan *plan, const json_t *record)
{
    const char *id = wf_text_in(record, "id");
    if (wf_number_in(plan->moves, id) <= wf_number_in(record, "since") ||
        import_is_for_application(json_array_get(json_object_get(record, "steps"), 0)))
        return false;
    wf_put_flag(plan->undo->moved, id, true);
    return true;
}

/* True if the step must not be sent: its entry was edited, or an exception rests on its hours,
 * which the person's record does not know. A payment that stays for another reason is still sent,
 * and its owner's refusal lets the Undo be repeated. */
static bool spare_entry_in_use(const struct undo_plan *plan, const json_t *record,
                               const json_t *step)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    char entry[WF_ID_MAX + 1];
    name_step(step, entry);
    g_autofree char *key = g_strconcat(id, " ", entry, NULL);
    json_t *found = json_object_get(plan->built_on, key);
    (void)json_array_append(plan->undo->built_on, found);
    if (!wf_flag_in(found, "isEdited") && !wf_flag_in(found, "isHours"))
        return false;
    if (import_is_for_application(step))
        wf_put_flag(plan->undo->applications, id, true);
    json_auto_t *steps = json_pack("[O]", step);
    leave_out(plan, record, wf_flag_in(found, "isEdited") ? IMPORT_EDITED : IMPORT_EXCEPTED, steps);
    return true;
}

/* Plans the Undo of one record.  `withdrawal` removes its endorsement, and `removal` its person.  Either may be
 * NULL, and replaces any such step among the record's own.  The first case that fits decides:
 *   1. The person was reinstated, joined, or transferred since: the whole record is left out.
 *   2. A later import has the endorsement too: the whole record is handed on to it.
 *   3. Each step that a later import shares is handed on.  The others are sent, unless their entry is in use. */
static void plan_record(const struct undo_plan *plan, const json_t *record, json_t *withdrawal,
                        json_t *removal)
{
    const json_t *all = json_object_get(record, "steps");
    const char *id = wf_text_in(record, "id"), *heir = heir_of(plan, record, withdrawal);
    const char *why = json_object_get(plan->undo->returned, id) ? IMPORT_RETURNED_SINCE
                      : spare_joined(plan, record)              ? IMPORT_SPARED
                      : spare_transferred(plan, record)         ? IMPORT_MOVED_SINCE
                                                                : NULL;
    if (why) {
        leave_out(plan, record, why, all);
        return;
    }
    json_auto_t *steps = json_array();
    FOR_EACH_IN (step, all) {
        if (removes_person(step))
            removal = removal ? removal : step;
        else if (message_of(step) != WF_MESSAGE_IMPORT_WITHDRAWN &&
                 message_of(step) != WF_MESSAGE_IMPORT_RELEASED)
            (void)json_array_append(steps, step);
    }
    if (withdrawal && json_object_get(plan->heirs, id))
        heir = wf_text_in(plan->heirs, id);
    if (heir) {
        if (!json_object_get(plan->heirs, id))
            wf_put_text(plan->heirs, id, heir);
        (void)json_array_insert(steps, 0, withdrawal);
        (void)json_array_append(steps, removal);
        hand_on(plan, record, heir, steps);
        return;
    }
    for (size_t i = json_array_size(steps); i-- > 0;) {
        json_auto_t *one = json_pack("[O O*]", json_array_get(steps, i), removal);
        if ((heir = heir_of(plan, record, json_array_get(steps, i)))) {
            hand_on(plan, record, heir, one);
            (void)json_array_remove(steps, i);
            continue;
        }
        size_t built_on = json_array_size(plan->undo->built_on);
        bool is_replaced = note_replaced(plan, record, json_array_get(steps, i));
        /* With a withdrawal or a removal, the steps are sent below as one item.  Otherwise each is its own item. */
        if (!withdrawal && !removal &&
            !spare_entry_in_use(plan, record, json_array_get(steps, i))) {
            add_item(plan, record, json_array_get(steps, i));
            add_step(plan, json_array_get(steps, i), WF_BULK_WHEN(ALWAYS));
        }
        /* spare_entry_in_use() appends to `built_on` if the entry will stay, and then nothing is lost. */
        if (!is_replaced && json_array_size(plan->undo->built_on) == built_on)
            note_loss(plan, record, json_array_get(steps, i));
    }
    if (withdrawal)
        note_loss(plan, record, withdrawal);
    if (withdrawal || removal)
        add_endorsements_undo(plan, record, steps, withdrawal, removal);
}

/* Whether a later list has corrected this import's endorsement. That list's Undo would restore the
 * endorsement, so its withdrawal must be handed on to that list. */
static bool is_corrected(const struct undo_plan *plan, const json_t *record)
{
    const char *id = import_whom(plan->undo, wf_text_in(record, "id"));
    for (void *at = json_object_iter(plan->shared); at;
         at = json_object_iter_next(plan->shared, at)) {
        if (json_object_get(json_object_get(json_object_iter_value(at), id), plan->import))
            return heir_of(plan, record, plan->withdrawal) != NULL;
    }
    return false;
}

static int latest_first(const void *left, const void *right)
{
    int64_t ahead = wf_number_in(*(json_t *const *)right, "since") -
                    wf_number_in(*(json_t *const *)left, "since");
    return (ahead > 0) - (ahead < 0);
}

static void plan_records(const struct undo_plan *plan, bool adds_people)
{
    const char *key = NULL;
    const json_t *record = NULL;
    json_object_foreach(plan->records, key, record)
    {
        bool is_endorsed = wf_flag_in(record, "isEndorsed") || is_corrected(plan, record);
        plan_record(plan, record, is_endorsed ? plan->withdrawal : NULL,
                    is_endorsed || adds_people ? plan->removal : NULL);
    }
    g_autoptr(GPtrArray) handed = g_ptr_array_new();
    json_object_foreach(plan->handed, key, record) g_ptr_array_add(handed, (void *)record);
    g_ptr_array_sort(handed, latest_first);
    for (guint i = 0; i < handed->len; i++) {
        record = handed->pdata[i];
        plan_record(plan, record,
                    find_step(json_object_get(record, "steps"), WF_MESSAGE_IMPORT_WITHDRAWN), NULL);
    }
}

static struct import_undo new_undo(void)
{
    return (struct import_undo){wf_bulk_create(),
                                json_array(),
                                json_object(),
                                json_object(),
                                .asked = json_object(),
                                .losing = json_object(),
                                .lapsing = json_object(),
                                .spared = json_object(),
                                .joined = json_object(),
                                .applications = json_object(),
                                .applicants = json_object(),
                                .returned = json_object(),
                                .moved = json_object(),
                                .built_on = json_array()};
}

bool import_plan_undo(const struct wf_bulk_port *port, const char *association, const char *import,
                      json_t *histories, struct import_undo *undo)
{
    Endorse__V1__ImportWithdrawn withdrawn = ENDORSE__V1__IMPORT_WITHDRAWN__INIT;
    Endorse__V1__ImportUndone added = ENDORSE__V1__IMPORT_UNDONE__INIT;
    withdrawn.association = added.association = (char *)association;
    withdrawn.import_id = added.import_id = (char *)import;
    withdrawn.reason = (char *)TEXT_UNDONE_BECAUSE;
    added.part = ENDORSE__V1__IMPORTED_PART__IMPORTED_RECORD;
    json_auto_t *records = json_object(), *handed = json_object(), *shared = json_object(),
                *named = json_object(), *heirs = json_object(), *joins = json_object(),
                *built_on = json_object(), *lapses = json_object(), *moves = json_object(),
                *removal = step_of(WF_MESSAGE_IMPORT_UNDONE, &added.base),
                *withdrawal = step_of(WF_MESSAGE_IMPORT_WITHDRAWN, &withdrawn.base);
    const json_t *history = json_object_get(histories, import),
                 *runs = json_object_get(history, "runs");
    *undo = new_undo();
    undo->ends_import = json_array_size(runs) > 0;
    const json_t *renewal_summary = port->ask(port->context, WF_MESSAGE_RENEWALS_READ, "imports",
                                              json_pack("{s:s}", "import", import));
    const struct undo_plan plan = {
        port,       association,
        import,     wf_number_in(wf_number_in(history, "at") ? history : renewal_summary, "at"),
        histories,  records,
        handed,     shared,
        named,      heirs,
        joins,      moves,
        built_on,   lapses,
        withdrawal, removal,
        undo};
    const char *rest = wf_text_in(history, "rest");
    bool is_answered = renewal_summary && add_joined(&plan) &&
                       (!rest[0] || (add_rest(&plan, rest) && add_left_out(&plan, rest)));
    for (size_t i = 0; is_answered && i < json_array_size(runs); i++)
        is_answered = add_run(&plan, json_string_value(json_array_get(runs, i)));
    if (!is_answered || !add_endorsed(&plan) || !add_other_imports(&plan) ||
        !spare_reinstated(&plan, wf_text_in(history, "kind")) || !find_moves(&plan) ||
        !find_entries_in_use(&plan))
        return false;
    plan_records(&plan,
                 strcmp(wf_text_in(history, "kind"), import_kind_name(IMPORT_ENDORSEMENTS)) == 0);
    /* Send even an Undo without items, since a later import inherits only what is stored. */
    undo->ends_import |= rest[0] && json_object_size(undo->kept) > 0;
    return add_renewals_letters(&plan);
}

/* ---- the release ---- */

/* A new object with the IDs of those who wait for a release, by import; or NULL. */
static json_t *ask_waiting(const struct undo_plan *plan, bool only_undone)
{
    const json_t *summary =
        plan->port->ask(plan->port->context, WF_MESSAGE_RENEWALS_READ, "summary", json_object());
    json_auto_t *imports = json_incref(json_object_get(summary, "imports")), *all = json_object();
    const char *import = NULL;
    const json_t *counts = NULL;
    json_object_foreach(imports, import, counts)
    {
        if (!wf_number_in(counts, "unreleased") ||
            (only_undone && !wf_flag_in(json_object_get(plan->histories, import), "isUndone")))
            continue;
        json_t *ids = ask_endorsed(plan->port, import, true);
        if (!ids)
            return NULL;
        wf_put(all, import, ids);
    }
    return imports ? json_incref(all) : NULL;
}

/* Whether a row of `import` found the person's endorsement on record, or corrected one that `other` had brought. */
static bool has_found(const struct undo_plan *plan, const char *import, const char *id,
                      const char *other)
{
    const json_t *words = json_object_get(json_object_get(plan->shared, import), id);
    return json_object_get(words, IMPORT_SHARES_ENDORSEMENT) || json_object_get(words, other);
}

/* Counts, as "inherited" in the history of each later list of endorsed people, those of `ids` whom that list has
 * too.  `ids` wait for a release under the import `undone`, which gets "isPassedOn" if all of them were found. */
static bool pass_on(const struct undo_plan *plan, const char *undone, const json_t *ids)
{
    json_t *own = json_object_get(plan->histories, undone), *history = NULL;
    json_auto_t *passed = json_object();
    const char *import = NULL;
    json_object_foreach(plan->histories, import, history)
    {
        if (wf_number_in(history, "lastAt") <= wf_number_in(own, "at") ||
            strcmp(wf_text_in(history, "kind"), import_kind_name(IMPORT_ENDORSEMENTS)) != 0)
            continue;
        if (!add_shared(plan, import, json_object_get(history, "runs")))
            return false;
        for (size_t i = 0; i < json_array_size(ids); i++) {
            const char *id = json_string_value(json_array_get(ids, i));
            if (!has_found(plan, import, id, undone))
                continue;
            wf_put_flag(passed, id, true);
            wf_put_number(history, "inherited", wf_number_in(history, "inherited") + 1);
        }
    }
    wf_put_flag(own, "isPassedOn", json_object_size(passed) == json_array_size(ids));
    return true;
}

bool import_pass_on_waiting(const struct wf_bulk_port *port, json_t *histories)
{
    struct import_undo unjoined = {0};
    json_auto_t *shared = json_object();
    const struct undo_plan plan = {port, .histories = histories, .shared = shared,
                                   .undo = &unjoined};
    const char *import = NULL;
    const json_t *value = NULL;
    bool is_any_undone = false;
    json_object_foreach(histories, import, value) is_any_undone |= wf_flag_in(value, "isUndone");
    json_auto_t *waiting = is_any_undone ? ask_waiting(&plan, true) : json_object();
    json_object_foreach(waiting, import, value)
    {
        if (!pass_on(&plan, import, value))
            return false;
    }
    return waiting != NULL;
}

/* Adds the steps that release `import` for those of `ids` who are in the list being released. If
 * `import` is another list that was not undone, no one has approved it yet, so they are only listed
 * under `kept`. */
static void add_releases(const struct undo_plan *plan, const char *import, const json_t *ids)
{
    json_auto_t *step = release_of(plan->association, import);
    g_autofree guchar *payload = NULL;
    const struct wf_bulk_step read = read_step(step, &payload);
    bool may_release = strcmp(import, plan->import) == 0 ||
                       wf_flag_in(json_object_get(plan->histories, import), "isUndone");
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        if (!json_object_get(plan->records, id) && !has_found(plan, plan->import, id, import))
            continue;
        if (!may_release) {
            wf_put_flag(object_in(plan->undo->kept, import), id, true);
            continue;
        }
        add_item(plan, record_in(plan->handed, id, 0, NULL), NULL);
        wf_bulk_add_step(plan->undo->bulk, &read);
    }
}

bool import_plan_release(const struct wf_bulk_port *port, const char *association,
                         const char *import, json_t *histories, struct import_undo *release)
{
    json_auto_t *own = json_object(), *handed = json_object(), *shared = json_object(),
                *named = json_object(), *joins = json_object();
    const struct undo_plan plan = {
        port,           association,      import,           .histories = histories,
        .records = own, .handed = handed, .shared = shared, .named = named,
        .joins = joins, .undo = release};
    *release = new_undo();
    json_auto_t *ids = ask_endorsed(port, import, false), *waiting = ask_waiting(&plan, false);
    if (!ids || !waiting || !add_joined(&plan) ||
        !add_shared(&plan, import, json_object_get(json_object_get(histories, import), "runs")))
        return false;
    for (size_t i = 0; i < json_array_size(ids); i++)
        wf_put_flag(own, json_string_value(json_array_get(ids, i)), true);
    for (void *at = json_object_iter(waiting); at; at = json_object_iter_next(waiting, at))
        add_releases(&plan, json_object_iter_key(at), json_object_iter_value(at));
    return true;
}

void import_undo_free(struct import_undo *undo)
{
    wf_bulk_free(&undo->bulk);
    json_decref(undo->items);
    json_decref(undo->letters);
    json_decref(undo->kept);
    json_decref(undo->asked);
    json_decref(undo->losing);
    json_decref(undo->lapsing);
    json_decref(undo->spared);
    json_decref(undo->joined);
    json_decref(undo->applications);
    json_decref(undo->applicants);
    json_decref(undo->returned);
    json_decref(undo->moved);
    json_decref(undo->built_on);
    *undo = (struct import_undo){0};
}
