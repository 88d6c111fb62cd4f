/* standing_registry.h - what the public registry shows of a standing. Pure. */
#ifndef STANDING_REGISTRY_H
#define STANDING_REGISTRY_H

#include "standing_core.h"

enum { STANDING_MEMBER_TEXT = 128, STANDING_VALUE_TEXT = 96 };

/* "<association>~<person>~<CATEGORY>~<LINE>" */
void standing_registry_member(const struct standing *standing, int32_t designation,
                              char member[static STANDING_MEMBER_TEXT]);
/* "active|<since>|<due>", and "|emerging" behind it with that status; "": the designation has no entry.  This value and
 * the next end in "|unlisted" for someone who is. */
void standing_registry_value(const struct standing *standing, int32_t designation,
                             char value[static STANDING_VALUE_TEXT]);
/* "ended|<active since>|<off the registry since>" for an entry that has gone, then "|inactive" while the inactive
 * registry lists it, then "|emerging" if it had that status; "" while it is active, and if it is erased or was a mistake. */
void standing_registry_ending(const struct standing *standing, int32_t designation,
                              char value[static STANDING_VALUE_TEXT]);
/* The day of the endorsement, as its credential has it; 0: not known. */
wf_date standing_first_day(const struct standing_designation *one);
/* That day, if the entry's own period began later; else "". */
void standing_registry_first(const struct standing *standing, int32_t designation,
                             char value[static STANDING_VALUE_TEXT]);

#endif
