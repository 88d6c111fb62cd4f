#include "wf_condition.h"

#include "wf_error.h"

#include <string.h>

enum { NOTE, WATCH, TROUBLE };

static const struct wf_condition_row rows[WF_CONDITION_COUNT] = {
#define WF_CONDITION(symbol, kind, its_id, its_sentence, its_remedy)                               \
    [WF_CONDITION_##symbol] = {.is_trouble = (kind) == TROUBLE,                                    \
                               .is_note = (kind) == NOTE,                                          \
                               .id = its_id,                                                       \
                               .sentence = its_sentence,                                           \
                               .remedy = its_remedy},
#include "wf_conditions.def"
#undef WF_CONDITION
};

const struct wf_condition_row *wf_condition_row(enum wf_condition condition)
{
    WF_ASSERT((unsigned)condition < WF_CONDITION_COUNT);
    return &rows[condition];
}

void wf_condition_trim(char *detail)
{
    size_t length = strlen(detail);
    size_t first = length;
    while (first > 0 && ((unsigned char)detail[first - 1] & 0xc0u) == 0x80u)
        first--;
    if (first == 0 || (unsigned char)detail[first - 1] < 0xc0u)
        return; /* ends in ASCII, or is not UTF-8 */
    unsigned lead = (unsigned char)detail[first - 1];
    size_t wanted = lead >= 0xf0u ? 4 : lead >= 0xe0u ? 3 : 2;
    if (length - first + 1 < wanted)
        detail[first - 1] = '\0';
}

uint32_t wf_condition_line(enum wf_condition condition)
{
    uint32_t line = 0;
    for (const char *at = wf_condition_row(condition)->id; *at; at++)
        line = (uint32_t)(((uint64_t)line * 31 + (unsigned char)*at) % INT32_MAX);
    return line;
}

bool wf_condition_find(const char *id, enum wf_condition *condition)
{
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        if (strcmp(rows[i].id, id) == 0) {
            *condition = (enum wf_condition)i;
            return true;
        }
    }
    return false;
}
