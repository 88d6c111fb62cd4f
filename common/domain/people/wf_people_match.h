/* wf_people_match.h - matches people without revealing names, by digests of their normalized name or
 * address under the caller's salt. */
#ifndef WF_PEOPLE_MATCH_H
#define WF_PEOPLE_MATCH_H

#include <stdint.h>

enum { WF_PEOPLE_SALT = 16, WF_PEOPLE_DIGEST = 16 };

/* For names, ignores case, accents, punctuation, initials, and word order: "García, María L." equals
 * "maria garcia".  For addresses, ignores only case and surrounding spaces. */
void wf_people_digest(const uint8_t salt[static WF_PEOPLE_SALT], const char *text,
                      uint8_t digest[static WF_PEOPLE_DIGEST]);

#endif
