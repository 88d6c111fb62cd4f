/* standing_registry.h - what the public registry shows of a standing. Pure. */
#ifndef STANDING_REGISTRY_H
#define STANDING_REGISTRY_H

#include "standing_core.h"

enum { STANDING_MEMBER_TEXT = 128, STANDING_VALUE_TEXT = 96 };

/* "<association>~<person>~<CATEGORY>~<LINE>" */
void standing_registry_member(const struct standing *standing, int32_t designation,
                              char member[static STANDING_MEMBER_TEXT]);
/* "active|<since>|<due>"; false: the designation has no entry.  This value and the next end in "|unlisted" for someone who is. */
bool standing_registry_value(const struct standing *standing, int32_t designation,
                             char value[static STANDING_VALUE_TEXT]);
/* "ended|<endorsed since>|<off the registry since>" when an entry goes, and "|inactive" behind it while the
 * inactive registry lists it; "" when it comes back, is erased, or was a mistake.  False: its row in `registry-ended` stays as it is. */
bool standing_registry_ending(const struct standing *before, const struct standing *after,
                              int32_t designation, char value[static STANDING_VALUE_TEXT]);

#endif
