/* period_model.h - what an endorsement's status and active days should be, worked out from the list of its changes.
 * The product keeps no such list, so this is an independent account of it. */
#ifndef PERIOD_MODEL_H
#define PERIOD_MODEL_H

#include "standing_core.h"

enum { MODEL_CHANGES_MAX = 32 };

enum change_kind {
    CHANGE_NONE,
    CHANGE_GRANTED,
    CHANGE_RETURNED,
    CHANGE_LEAVE,
    CHANGE_EMERITUS,
    CHANGE_MISSED,
    CHANGE_LEAVE_OVER,
    CHANGE_SANCTION,
    CHANGE_LIFT,
    CHANGE_ENDED,
    CHANGE_DIED
};
/* In the order of entry. */
struct changes {
    struct change {
        enum change_kind kind;
        wf_date on;
    } list[MODEL_CHANGES_MAX];
    size_t count;
};
struct history {
    enum standing_status status;
    struct standing_period periods[MODEL_CHANGES_MAX];
    size_t count;
};

void model_add(struct changes *changes, enum change_kind kind, wf_date on);
/* An Undo removes the last change of its kind, and a late renewal the last CHANGE_MISSED. */
void model_remove(struct changes *changes, enum change_kind kind);
struct history model_fold(const struct changes *changes);
bool model_is_active_on(const struct history *history, wf_date on);

#endif
