/* ctl_materials.h - what intake knows of samples in use, and of files without effect. */
#ifndef CTL_MATERIALS_H
#define CTL_MATERIALS_H

#include "ctl.h"
#include "wf_staff.h"

/* The borrowed answer of material_notices(), or NULL.  The commands that ask already report a silent intake. */
static inline json_t *ctl_material_notices(struct ctl *ctl)
{
    return ctl_view(ctl, WF_MESSAGE_MATERIALS_ASKED, "intake", STAFF_OPS, 0,
                    json_pack("{ss}", "view", "notices"), &(struct wf_error){0});
}

#endif
