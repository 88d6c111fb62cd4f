/* Works out what has happened to each import from the association's list of bulk acts.  An import has no record of its
 * own: each of its runs, its releases, and its Undos is a bulk act that names it. */
#include "import_bulk.h"

#include "wf_staff.h"

#include <glib.h>
#include <string.h>

static void add_undo(json_t *history, const json_t *bulk)
{
    /* An Undo counts what it has left out as "unanswered". */
    bool has_left_something = wf_number_in(bulk, "refused") || wf_number_in(bulk, "unanswered");
    wf_put_flag(history, "isUndone", true);
    wf_put_number(history, "unanswered", 0);
    (void)json_array_clear(json_object_get(history, "runs"));
    wf_append(json_object_get(history, "undos"),
              json_pack("{s:s s:I}", "id", wf_text_in(bulk, "id"), "at",
                        (json_int_t)wf_number_in(bulk, "begunAt")));
    (void)json_object_del(history, "rest");
    if (has_left_something && wf_number_in(history, "at"))
        wf_put_text(history, "rest", wf_text_in(bulk, "id"));
}

static void add_run(json_t *history, const json_t *bulk, wf_time since)
{
    json_t *runs = json_object_get(history, "runs");
    wf_time begun_at = wf_number_in(bulk, "begunAt");
    wf_put_flag(history, "isReleased", false);
    wf_put_flag(history, "isUndone", false);
    wf_put_number(history, "unanswered", wf_number_in(bulk, "unanswered"));
    if (begun_at < since)
        return;
    wf_put_number(history, "lastAt", begun_at);
    if (json_array_size(runs) == 0) {
        wf_put_text(history, "kind", wf_text_in(bulk, "kind"));
        wf_put_number(history, "at", begun_at);
        wf_put_number(history, "rows", 0);
    }
    wf_put_number(history, "rows",
                  wf_number_in(history, "rows") + wf_number_in(bulk, "done") -
                      wf_number_in(bulk, "refused"));
    (void)json_array_append(runs, json_object_get(bulk, "id"));
}

/* The bulk acts come oldest first.  The history shows the progress of the first that is not done, or else of the newest. */
static void add_bulk(json_t *history, const json_t *bulk, wf_time since)
{
    const char *kind = wf_text_in(bulk, "kind");
    if (!wf_flag_in(history, "isRunning")) {
        wf_put_text(history, "last", wf_text_in(bulk, "id"));
        wf_put_flag(history, "isRunning", !wf_flag_in(bulk, "isDone"));
        wf_put_number(history, "done", wf_number_in(bulk, "done"));
        wf_put_number(history, "items", wf_number_in(bulk, "items"));
    }
    if (strcmp(kind, IMPORT_RELEASE) == 0)
        wf_put_flag(history, "isReleased", true);
    else if (strcmp(kind, IMPORT_UNDO) == 0)
        add_undo(history, bulk);
    else
        add_run(history, bulk, since);
}

json_t *import_histories(const json_t *bulks, wf_time since)
{
    json_t *histories = json_object();
    FOR_EACH_IN (bulk, bulks) {
        const char *import = wf_text_in(bulk, "import");
        if (!import[0] || g_str_has_prefix(wf_text_in(bulk, "kind"), STAFF_EXAM_IMPORT))
            continue;
        if (!json_object_get(histories, import))
            wf_put(histories, import, json_pack("{s:[] s:[]}", "runs", "undos"));
        add_bulk(json_object_get(histories, import), bulk, since);
    }
    return histories;
}
