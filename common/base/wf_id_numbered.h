/* wf_id_numbered.h - a new ID for an entry whose own is taken on the record that it moves to.  Pure. */
#ifndef WF_ID_NUMBERED_H
#define WF_ID_NUMBERED_H

#include "wf_address.h"

#include <string.h>

/* "payment-1" and 2 give "payment-1.002".  A long ID loses its end. */
static inline void wf_id_numbered(const char *id, unsigned number, char made[static WF_ID_MAX + 1])
{
    const char end[] = {'.', (char)('0' + number / 100 % 10), (char)('0' + number / 10 % 10),
                        (char)('0' + number % 10)};
    size_t length = strlen(id) < WF_ID_MAX - sizeof end ? strlen(id) : WF_ID_MAX - sizeof end;
    memset(made, 0, WF_ID_MAX + 1);
    memcpy(made, id, length);
    memcpy(made + length, end, sizeof end);
}

#endif
