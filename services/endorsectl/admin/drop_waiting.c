/* After a restore: calls off the joins and decisions that were waiting for an Undo. */
#include "ctl_drop.h"
#include "ctl_record.h"
#include "wf_staff.h"

#include "endorse/v1/staff.pb-c.h"

#include "ctl_staff_texts.def"

/* Returns 1 if the row's act is called off now, 0 if it did not wait, and -1 on failure. */
typedef int drop_f(struct ctl *ctl, const char *association, const json_t *row, json_t *dropped,
                   struct wf_error *error);

static int drop_join(struct ctl *ctl, const char *association, const json_t *row, json_t *dropped,
                     struct wf_error *error)
{
    Endorse__V1__JoinUndone act = ENDORSE__V1__JOIN_UNDONE__INIT;
    const char *id = wf_text_in(row, "id"), *into = wf_text_in(row, "into");
    if (!wf_flag_in(row, "waits"))
        return 0;
    act.other_person_id = (char *)into;
    if (ctl_send(ctl, WF_MESSAGE_JOIN_UNDONE, ctl_address(WF_INTAKE, "person", id), &act.base,
                 error))
        return -1;
    ctl_record(ctl, association, TEXT_RECORD_JOIN_DROPPED, ctl_format("person/%s", into), NULL);
    wf_append(dropped, json_pack("{s:s s:s s:s s:s}", "kind", "join", "id", id, "into", into,
                                 "association", association));
    return 1;
}

static int drop_decision(struct ctl *ctl, const char *association, const json_t *row,
                         json_t *dropped, struct wf_error *error)
{
    Endorse__V1__DecisionDropped act = ENDORSE__V1__DECISION_DROPPED__INIT;
    const char *id = wf_text_in(row, "id");
    struct ctl_answer answer;
    if (ctl_ask(ctl, WF_MESSAGE_DECISION_DROPPED, ctl_address(WF_INTAKE, "application", id), 0,
                ctl_random_key(), &act.base, &answer, error))
        return -1;
    if (!answer.ok)
        return 0;
    ctl_record(ctl, association, TEXT_RECORD_DECISION_DROPPED, ctl_format("application/%s", id),
               NULL);
    wf_append(dropped,
              json_pack("{s:s s:s s:s}", "kind", "decision", "id", id, "association", association));
    return 1;
}

/* One answer lists only some, so it asks until none is left.  An association without rules has no list. */
static int drop_all(struct ctl *ctl, const char *association, enum wf_message message,
                    const char *view, drop_f *drop, json_t *dropped, struct wf_error *error)
{
    for (bool has_dropped = true; has_dropped;) {
        const json_t *list = ctl_view(ctl, message, "intake", association, STAFF_COORDINATOR,
                                      json_pack("{s:s}", "view", view), error);
        if (!list)
            return error->code == WF_NOT_FOUND ? 0 : -1;
        has_dropped = false;
        FOR_EACH_IN (row, json_object_get(list, "rows")) {
            int done = drop(ctl, association, row, dropped, error);
            if (done < 0)
                return -1;
            has_dropped |= done;
        }
    }
    return 0;
}

int ctl_drop_joins_and_decisions(struct ctl *ctl, const char *association, json_t *dropped,
                                 struct wf_error *error)
{
    if (drop_all(ctl, association, WF_MESSAGE_PEOPLE_READ, "joins", drop_join, dropped, error))
        return -1;
    return drop_all(ctl, association, WF_MESSAGE_FILES_ASKED, "held", drop_decision, dropped,
                    error);
}
