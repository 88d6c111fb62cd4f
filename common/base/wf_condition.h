/* wf_condition.h - conditions that an operator should know about; wf_conditions.def lists them. */
#ifndef WF_CONDITION_H
#define WF_CONDITION_H

#include <stdint.h>

enum wf_condition {
#define WF_CONDITION(symbol, kind, id, sentence, remedy) WF_CONDITION_##symbol,
#include "wf_conditions.def"
#undef WF_CONDITION
    WF_CONDITION_COUNT
};

struct wf_condition_row {
    bool is_trouble, is_note;
    const char *id, *sentence, *remedy;
};

const struct wf_condition_row *wf_condition_row(enum wf_condition condition);
/* Removes a UTF-8 character that was cut off at the end of a full buffer. */
void wf_condition_trim(char *detail);
/* A hash of the condition's ID, by which a staff account remembers that it was notified. Unlike the
 * enum value, it stays the same in every release. */
uint32_t wf_condition_line(enum wf_condition condition);
/* False if no condition has this id. */
bool wf_condition_find(const char *id, enum wf_condition *condition);

#endif
