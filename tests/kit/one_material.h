/* one_material.h - a book whose only version is made up by a test.  The next call in the same file replaces it. */
#ifndef ONE_MATERIAL_H
#define ONE_MATERIAL_H

#include "wf_material.h"

#include <stdio.h>

static inline struct wf_materials *one_material(enum wf_material_kind kind, const char *name,
                                                int32_t version, void *body)
{
    static struct wf_material material, *all[] = {&material};
    static struct wf_materials book = {.all = all, .count = 1};
    material = (struct wf_material){.kind = kind, .version = version, .body = body};
    (void)snprintf(material.name, sizeof material.name, "%s", name);
    return &book;
}

#endif
