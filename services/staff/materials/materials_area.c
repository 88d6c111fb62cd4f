#include "materials.h"

#include "materials_texts.def"

enum { PUBLISHERS = STAFF_COORDINATOR | STAFF_CHIEF_READER };

/* The editor takes no file, but a long paste must not be lost to the limit of an ordinary form. */
static const struct staff_route routes[] = {
    {STAFF_GET, "/A/materials", PUBLISHERS | STAFF_AUDITOR, materials_list},
    {STAFF_GET, "/A/materials/{}", PUBLISHERS | STAFF_AUDITOR, materials_preview},
    {STAFF_GET, "/A/materials/{}/upload", PUBLISHERS, materials_upload},
    {STAFF_DOCUMENT, "/A/materials/{}/upload", PUBLISHERS, materials_upload},
    {STAFF_GET, "/A/materials/{}/edit", PUBLISHERS, materials_edit},
    {STAFF_UPLOAD, "/A/materials/{}/edit", PUBLISHERS, materials_edit},
    STAFF_GET_AND_POST("/A/materials/{}/publish", PUBLISHERS, materials_publish),
    STAFF_GET_AND_POST("/A/materials/{}/retire", PUBLISHERS, materials_retire),
    {STAFF_GET, "/ops/materials", STAFF_OPERATIONS | STAFF_AUDITOR, materials_list},
    {STAFF_GET, "/ops/materials/{}", STAFF_OPERATIONS | STAFF_AUDITOR, materials_preview},
    {STAFF_GET, "/ops/materials/{}/upload", STAFF_OPERATIONS, materials_upload},
    {STAFF_DOCUMENT, "/ops/materials/{}/upload", STAFF_OPERATIONS, materials_upload},
    {STAFF_GET, "/ops/materials/{}/edit", STAFF_OPERATIONS, materials_edit},
    {STAFF_UPLOAD, "/ops/materials/{}/edit", STAFF_OPERATIONS, materials_edit},
    STAFF_GET_AND_POST("/ops/materials/{}/publish", STAFF_OPERATIONS, materials_publish),
    STAFF_GET_AND_POST("/ops/materials/{}/retire", STAFF_OPERATIONS, materials_retire),
    {0},
};

static const struct staff_link links[] = {
    {STAFF_MORE_ASSOCIATION, 70, "/A/materials", TEXT_MATERIALS, TEXT_MATERIALS_HINT},
    {STAFF_MENU, 70, "/ops/materials", TEXT_MATERIALS, NULL},
    {0},
};

const struct staff_area materials_area = {.routes = routes, .links = links};
