/* What is left of an import to release or to undo.  Renewal knows its endorsements, wherever they were imported, and its
 * bulk acts know the rest. */
#include "import_bulk.h"

#include <string.h>

#include "import_bulk_texts.def"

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
    if (strcmp(kind, IMPORT_RELEASE) == 0)
        return;
    wf_put_flag(history, "isUndone", strcmp(kind, IMPORT_UNDO) == 0);
    if (wf_flag_in(history, "isUndone"))
        (void)json_array_clear(runs);
    if (wf_flag_in(history, "isUndone") || wf_number_in(bulk, "begunAt") < since)
        return;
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
        if (import[0] && !json_object_get(all, import))
            wf_put(all, import, json_pack("{s:[]}", "runs"));
        if (import[0])
            add_bulk(json_object_get(all, import), json_array_get(bulks, i), since);
    }
    return all;
}

struct planning {
    const struct wf_bulk_port *port;
    const char *association, *import;
    bool adds_people; /* it is a list of endorsed people */
    json_t *records; /* "person/ID" or "application/ID" -> {id, isApplication, isEndorsed, steps} */
    struct import_undo *undo;
};

static json_t *record_of(const struct planning *plan, const char *id, bool is_application)
{
    g_autofree char *key = g_strconcat(is_application ? "application/" : "person/", id, NULL);
    if (!json_object_get(plan->records, key)) {
        wf_put(plan->records, key, json_pack("{s:s s:[]}", "id", id, "steps"));
        (void)json_array_append_new(
            plan->undo->items, json_pack("{s:s s:b}", "id", id, "isApplication", is_application));
    }
    return json_object_get(plan->records, key);
}

static void add_letters(struct import_undo *undo, const char *id, const json_t *letters)
{
    for (size_t i = 0; i < json_array_size(letters); i++) {
        const char *letter = json_string_value(json_array_get(letters, i));
        if (!json_object_get(undo->letters, letter))
            wf_put(undo->letters, letter, json_object());
        wf_put_flag(json_object_get(undo->letters, letter), id, true);
    }
}

static bool add_endorsed(const struct planning *plan, bool only_unreleased)
{
    json_auto_t *ids = wf_bulk_rows(
        plan->port, WF_MESSAGE_RENEWALS_READ, "ids",
        json_pack("{s:s s:b}", "import", plan->import, "onlyUnreleased", only_unreleased));
    for (size_t i = 0; i < json_array_size(ids); i++)
        wf_put_flag(record_of(plan, json_string_value(json_array_get(ids, i)), false), "isEndorsed",
                    true);
    return ids != NULL;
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

static bool add_run(const struct planning *plan, const char *run)
{
    json_auto_t *items = wf_bulk_rows(plan->port, WF_MESSAGE_BULKS_READ, "items",
                                      json_pack("{s:s s:b}", "bulk", run, "withUndo", true));
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i), *steps = json_object_get(item, "undo");
        if (!steps)
            continue;
        json_t *record = record_of(plan, wf_text_in(item, "id"), wf_flag_in(item, "isApplication"));
        for (size_t k = 0; k < json_array_size(steps); k++)
            add_once(json_object_get(record, "steps"), json_array_get(steps, k));
        add_letters(plan->undo, wf_text_in(item, "id"), json_object_get(item, "letters"));
    }
    return items != NULL;
}

static bool add_renewals_letters(const struct planning *plan, wf_time since)
{
    const struct import_source source = {.ask = plan->port->ask, .context = plan->port->context};
    json_auto_t *people = json_array();
    for (size_t i = 0; i < json_array_size(plan->undo->items); i++) {
        const json_t *item = json_array_get(plan->undo->items, i);
        if (!wf_flag_in(item, "isApplication"))
            (void)json_array_append(people, json_object_get(item, "id"));
    }
    json_auto_t *all =
        import_ask_rows(&source, WF_MESSAGE_RENEWALS_READ, "letters",
                        json_pack("{s:O s:I}", "rows", people, "since", (json_int_t)since));
    for (size_t i = 0; i < json_array_size(all); i++)
        add_letters(plan->undo, json_string_value(json_array_get(people, i)),
                    json_array_get(all, i));
    return all != NULL;
}

/* `step` is [type, payload, tolerates]. */
static void add_stored(struct wf_bulk *bulk, const json_t *step, Endorse__V1__BulkWhen when)
{
    gsize length = 0;
    g_autofree guchar *payload =
        g_base64_decode(json_string_value(json_array_get(step, 1)), &length);
    wf_bulk_add_step(
        bulk, &(struct wf_bulk_step){wf_message_find(json_string_value(json_array_get(step, 0))),
                                     .packed = {payload, length}, .when = when,
                                     .tolerates = json_string_value(json_array_get(step, 2))});
}

static bool brings_back(const json_t *step)
{
    return wf_message_find(json_string_value(json_array_get(step, 0))) ==
           WF_MESSAGE_STANDING_IMPORTED;
}

/* If the endorsement stays, so does all that came with it.  Someone new goes last. */
static void add_endorsements_undo(const struct planning *plan, const json_t *record)
{
    Endorse__V1__ImportWithdrawn withdrawn = ENDORSE__V1__IMPORT_WITHDRAWN__INIT;
    Endorse__V1__ImportUndone added = ENDORSE__V1__IMPORT_UNDONE__INIT;
    const json_t *steps = json_object_get(record, "steps");
    struct wf_bulk *bulk = plan->undo->bulk;
    bool is_endorsed = wf_flag_in(record, "isEndorsed");
    Endorse__V1__BulkWhen when = is_endorsed ? WF_BULK_WHEN(AFTER_FIRST) : WF_BULK_WHEN(ALWAYS);
    withdrawn.association = added.association = (char *)plan->association;
    withdrawn.import_id = added.import_id = (char *)plan->import;
    withdrawn.reason = (char *)TEXT_UNDONE_BECAUSE;
    added.part = ENDORSE__V1__IMPORTED_PART__IMPORTED_RECORD;
    wf_bulk_add_item(bulk, wf_text_in(record, "id"), 0);
    if (is_endorsed)
        wf_bulk_add_step(
            bulk, &(struct wf_bulk_step){WF_MESSAGE_IMPORT_WITHDRAWN, .payload = &withdrawn.base});
    for (size_t i = 0; is_endorsed && i < json_array_size(steps); i++) {
        if (brings_back(json_array_get(steps, i)))
            add_stored(bulk, json_array_get(steps, i), WF_BULK_WHEN(AFTER_SUCCESS));
    }
    for (size_t i = 0; i < json_array_size(steps); i++) {
        if (!brings_back(json_array_get(steps, i)))
            add_stored(bulk, json_array_get(steps, i), when);
    }
    wf_bulk_add_step(bulk,
                     &(struct wf_bulk_step){WF_MESSAGE_IMPORT_UNDONE, &added.base, .when = when});
}

static void add_undo(const struct planning *plan, const json_t *record)
{
    const json_t *steps = json_object_get(record, "steps");
    if (plan->adds_people || wf_flag_in(record, "isEndorsed")) {
        add_endorsements_undo(plan, record);
        return;
    }
    for (size_t i = json_array_size(steps); i-- > 0;) {
        wf_bulk_add_item(plan->undo->bulk, wf_text_in(record, "id"), 0);
        add_stored(plan->undo->bulk, json_array_get(steps, i), WF_BULK_WHEN(ALWAYS));
    }
}

bool import_plan_undo(const struct wf_bulk_port *port, const char *association, const char *import,
                      const json_t *history, struct import_undo *undo)
{
    json_auto_t *records = json_object();
    const json_t *runs = json_object_get(history, "runs"), *record = NULL;
    const char *key = NULL;
    const struct planning plan = {
        port,    association,
        import,  strcmp(wf_text_in(history, "kind"), import_kind_name(IMPORT_ENDORSEMENTS)) == 0,
        records, undo};
    *undo = (struct import_undo){wf_bulk_create(), json_array(), json_object()};
    const json_t *known = port->ask(port->context, WF_MESSAGE_RENEWALS_READ, "imports",
                                    json_pack("{s:s}", "import", import));
    wf_time since = wf_number_in(json_array_size(runs) ? history : known, "at");
    bool have_come = known != NULL;
    for (size_t i = 0; have_come && i < json_array_size(runs); i++)
        have_come = add_run(&plan, json_string_value(json_array_get(runs, i)));
    if (!have_come || !add_endorsed(&plan, false) || !add_renewals_letters(&plan, since))
        return false;
    json_object_foreach(records, key, record) add_undo(&plan, record);
    return true;
}

bool import_plan_release(const struct wf_bulk_port *port, const char *association,
                         const char *import, struct import_undo *release)
{
    Endorse__V1__ImportReleased released = ENDORSE__V1__IMPORT_RELEASED__INIT;
    json_auto_t *records = json_object();
    *release = (struct import_undo){wf_bulk_create(), json_array(), json_object()};
    released.association = (char *)association;
    released.import_id = (char *)import;
    bool have_come =
        add_endorsed(&(struct planning){port, association, import, false, records, release}, true);
    for (size_t i = 0; i < json_array_size(release->items); i++) {
        wf_bulk_add_item(release->bulk, wf_text_in(json_array_get(release->items, i), "id"), 0);
        wf_bulk_add_step(release->bulk, &(struct wf_bulk_step){WF_MESSAGE_IMPORT_RELEASED,
                                                               .payload = &released.base});
    }
    return have_come;
}

void import_undo_free(struct import_undo *undo)
{
    wf_bulk_free(&undo->bulk);
    json_decref(undo->items);
    json_decref(undo->letters);
    *undo = (struct import_undo){0};
}
