/* Plans the release of an import, which lets renewal begin to email the people of an imported list.
 *
 * An endorsement waits under the import that first brought it.  If that import was undone and a later list has the
 * person too, the endorsement stays, and it is the later list's release that ends the wait. */
#include "undo_facts.h"

#include <string.h>

/* A new object with the IDs of those who wait for a release, by import.  NULL: renewal did not answer. */
static json_t *ask_waiting(const struct wf_bulk_port *port, const json_t *histories,
                           bool only_undone)
{
    const json_t *summary =
        port->ask(port->context, WF_MESSAGE_RENEWALS_READ, "summary", json_object());
    json_auto_t *imports = json_incref(json_object_get(summary, "imports")),
                *waiting = json_object();
    const char *import = NULL;
    const json_t *counts = NULL;
    json_object_foreach(imports, import, counts)
    {
        if (!wf_number_in(counts, "unreleased") ||
            (only_undone && !wf_flag_in(json_object_get(histories, import), "isUndone")))
            continue;
        json_t *ids = undo_ask_endorsed(port, import, true);
        if (!ids)
            return NULL;
        wf_put(waiting, import, ids);
    }
    return imports ? json_incref(waiting) : NULL;
}

/* Whether a row of `import` found the person's endorsement on record, or corrected one that `earlier` had brought. */
static bool has_person_too(const struct undo_overlap *overlap, const char *import, const char *id,
                           const char *earlier)
{
    return undo_overlap_has(overlap, import, id, UNDO_ROW_IMPORTED, IMPORT_SHARES_ENDORSEMENT) ||
           undo_overlap_has(overlap, import, id, UNDO_ROW_IMPORTED, earlier);
}

/* ---- who waits for which release ---- */

/* Counts, as "inherited" in the history of each later list of endorsed people, those of `ids` whom that list has
 * too.  `ids` wait for a release under the import `undone`, which gets "isPassedOn" if all of them were found. */
static bool pass_on(const struct wf_bulk_port *port, json_t *histories,
                    struct undo_overlap *overlap, const char *undone, const json_t *ids)
{
    static const struct import_undo without_joins;
    json_t *own = json_object_get(histories, undone), *history = NULL;
    json_auto_t *passed = json_object();
    const char *import = NULL;
    json_object_foreach(histories, import, history)
    {
        if (wf_number_in(history, "lastAt") <= wf_number_in(own, "at") ||
            strcmp(wf_text_in(history, "kind"), import_kind_name(IMPORT_ENDORSEMENTS)) != 0)
            continue;
        if (!undo_overlap_load(overlap, port, &without_joins, import, history))
            return false;
        FOR_EACH_IN (id, ids) {
            if (!has_person_too(overlap, import, json_string_value(id), undone))
                continue;
            wf_put_flag(passed, json_string_value(id), true);
            wf_put_number(history, "inherited", wf_number_in(history, "inherited") + 1);
        }
    }
    wf_put_flag(own, "isPassedOn", json_object_size(passed) == json_array_size(ids));
    return true;
}

bool import_pass_on_waiting(const struct wf_bulk_port *port, json_t *histories)
{
    const char *import = NULL;
    const json_t *history = NULL, *ids = NULL;
    bool is_any_undone = false;
    json_object_foreach(histories, import, history) is_any_undone |=
        wf_flag_in(history, "isUndone");
    if (!is_any_undone)
        return true;
    json_auto_t *waiting = ask_waiting(port, histories, true);
    struct undo_overlap overlap = undo_overlap_new();
    bool is_answered = waiting != NULL;
    json_object_foreach(waiting, import, ids)
    {
        is_answered = is_answered && pass_on(port, histories, &overlap, import, ids);
    }
    undo_overlap_free(&overlap);
    return is_answered;
}

/* ---- the release ---- */

struct plan {
    const char *association, *import;
    const json_t *histories;
    json_t *brought; /* the set of those whose endorsement this import brought */
    json_t *listed;  /* the set of the IDs in release->items */
    struct undo_overlap overlap;
    struct undo_step_pool pool;
    struct import_undo *release;
};

/* Releases those of `ids`, who wait under the import `waited_for`, whom our list has.  If `waited_for` is another list
 * that was not undone, no one has approved it yet, so they are only listed under `kept`. */
static void release_waiting(struct plan *plan, const char *waited_for, const json_t *ids)
{
    const struct wf_bulk_step step = undo_step_for_bulk(
        undo_step_release(&plan->pool, plan->association, waited_for), WF_BULK_WHEN(AFTER_SUCCESS));
    bool may_release = strcmp(waited_for, plan->import) == 0 ||
                       wf_flag_in(json_object_get(plan->histories, waited_for), "isUndone");
    FOR_EACH_IN (each, ids) {
        const char *id = json_string_value(each);
        if (!wf_flag_in(plan->brought, id) &&
            !has_person_too(&plan->overlap, plan->import, id, waited_for))
            continue;
        if (!may_release) {
            import_undo_add_to_group(plan->release->kept, waited_for, id);
            continue;
        }
        import_undo_add_item(plan->release, plan->listed, id, false);
        wf_bulk_add_step(plan->release->bulk, &step);
    }
}

static bool plan_release(struct plan *plan, const struct wf_bulk_port *port)
{
    json_auto_t *brought = undo_ask_endorsed(port, plan->import, false);
    json_auto_t *waiting = ask_waiting(port, plan->histories, false);
    const char *waited_for = NULL;
    const json_t *ids = NULL;
    if (!brought || !waiting || !undo_ask_joined(port, plan->release, NULL) ||
        !undo_overlap_load(&plan->overlap, port, plan->release, plan->import,
                           json_object_get(plan->histories, plan->import)))
        return false;
    FOR_EACH_IN (id, brought)
        wf_put_flag(plan->brought, json_string_value(id), true);
    json_object_foreach(waiting, waited_for, ids) release_waiting(plan, waited_for, ids);
    return true;
}

bool import_plan_release(const struct wf_bulk_port *port, const char *association,
                         const char *import, json_t *histories, struct import_undo *release)
{
    json_auto_t *brought = json_object(), *listed = json_object();
    struct plan plan = {.association = association,
                        .import = import,
                        .histories = histories,
                        .brought = brought,
                        .listed = listed,
                        .overlap = undo_overlap_new(),
                        .pool = undo_step_pool_new(),
                        .release = release};
    *release = import_undo_new();
    bool is_answered = plan_release(&plan, port);
    undo_overlap_free(&plan.overlap);
    undo_step_pool_free(&plan.pool);
    return is_answered;
}
