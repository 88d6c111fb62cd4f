/* wf_pick.h - the ID of a pick, which is one person's word that someone on the registry supervised them.  Pure.
 *
 * Hours name the pick as their provider, so its ID alone tells that they wait for the coordinator. */
#ifndef WF_PICK_H
#define WF_PICK_H

#include <string.h>

#define WF_PICK_PREFIX "P-picked-"
enum { WF_PICK_DIGITS = 20 };

static inline bool wf_is_pick(const char *id)
{
    return strncmp(id, WF_PICK_PREFIX, strlen(WF_PICK_PREFIX)) == 0 &&
           strlen(id) == strlen(WF_PICK_PREFIX) + WF_PICK_DIGITS;
}

#endif
