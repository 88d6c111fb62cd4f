/* audit_stitch.h - makes one file of two versions that may each be damaged or short.  It touches no
 * disk. See SPEC.md, "Damage". */
#ifndef AUDIT_STITCH_H
#define AUDIT_STITCH_H

#include "audit_walk.h"

struct audit_stitching {
    uint64_t file;
    const uint8_t *public_key;
    struct wf_bytes ours, theirs;
    const struct audit_point *end; /* a point that the file is known to have reached, or NULL */
    bool may_grow;                 /* our version may lack its end */
};
/* Appends the file.  Where neither version can be proved, our bytes stay. */
void audit_stitch(struct audit_stitching stitching, struct wf_buffer *made);

#endif
