/* Makes the work of an association wait while it has no rules.  See proto/SPEC.md, "Reloading".
 *
 * If an association's own policy file is gone, the programs do not fall back on the shipped file. Its messages get
 * BUSY with the reason `rules-missing`, and its deadlines wait. After the next reload, the waiting messages come
 * first, and then the deadlines. */
#include "wf_commit_path.h"
#include "wf_format_text.h"
#include "wf_named_field.h"

#include <string.h>

#include "result_texts.def"

static bool does_state_wait(const struct wf_worker *worker, const struct wf_work *work)
{
    const char *association =
        work->machine->ruled_by ? work->machine->ruled_by(worker->before) : "";
    return association[0] && worker->domain->rules->lacks(worker->rules, association, true);
}

/* An operator's own command does not wait for the association that it names, so that a restore can still repeat its
 * erasures, and a role can be ended. */
static bool does_message_wait(struct wf_worker *worker, const struct wf_work *work,
                              struct wf_bytes kept)
{
    static const char *const fields[] = {"association", "to_association"};
    bool is_command = work->source == WF_WORK_ACT && !work->slot && !work->is_from_parked &&
                      g_str_has_prefix(work->actor, "operator/");
    if (!work->handler || is_command || !worker->domain->rules->gone(worker->rules))
        return false;
    wf_arena_clear(&worker->payload);
    const ProtobufCMessage *message =
        wf_unpack(wf_message_row(work->handler->message)->descriptor, kept, &worker->payload);
    for (size_t i = 0; message && i < G_N_ELEMENTS(fields); i++) {
        if (worker->domain->rules->lacks(worker->rules, wf_named_text(message, fields[i]), false))
            return true;
    }
    return false;
}

bool wf_await_rules(struct wf_worker *worker, struct wf_work *work, struct wf_bytes kept)
{
    const struct wf_rules *kind = worker->domain->rules;
    if (!kind || !kind->lacks ||
        !(does_state_wait(worker, work) || does_message_wait(worker, work, kept)))
        return false;
    if (work->source == WF_WORK_TICK)
        wf_work_hold_tick(worker, work);
    /* A request is not ours yet, and its sender may never repeat it. */
    worker->catch_up.has_turned_away |= work->source != WF_WORK_ACT || work->slot;
    wf_work_busy(worker, work, WF_BUSY_MS);
    work->reason = WF_REASON_NO_RULES;
    work->text = TEXT_RESULT_NO_RULES;
    return true;
}
