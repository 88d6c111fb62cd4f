#include "people.h"

#include "inactive_texts.def"
#include "people_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR };

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/renewals", READERS, renewals_page},
    STAFF_GET_AND_POST("/A/renewals/remind", STAFF_COORDINATOR, people_bulk_page),
    STAFF_GET_AND_POST("/A/renewals/extend", STAFF_COORDINATOR, people_bulk_page),
    STAFF_GET_AND_POST("/A/renewals/bring-back", STAFF_COORDINATOR, people_bulk_page),
    STAFF_GET_AND_POST("/A/renewals/waive", STAFF_COORDINATOR, people_bulk_page),
    STAFF_GET_AND_POST("/A/renewals/notices", STAFF_COORDINATOR, renewal_notices_page),
    {STAFF_POST, "/A/renewals/unremind", STAFF_COORDINATOR, people_bulk_page},
    {STAFF_GET, "/A/people", READERS, people_page},
    {STAFF_SEARCH, "/A/people", READERS, people_page},
    {STAFF_GET, "/A/people/{}", READERS, person_page},
    STAFF_GET_AND_POST("/A/people/{}/join", STAFF_COORDINATOR, person_join_page),
    {STAFF_POST, "/A/people/{}/undo-join", STAFF_COORDINATOR, person_undo_join},
    {STAFF_GET, "/A/people/{}/download", STAFF_COORDINATOR, person_copy_page},
    {STAFF_GET, "/A/people/{}/download/file", STAFF_COORDINATOR, person_copy_download},
    {STAFF_GET, "/A/people/{}/credential", STAFF_COORDINATOR, person_credential_download},
    STAFF_GET_AND_POST("/A/people/{}/erase", STAFF_COORDINATOR, person_erase_page),
    {STAFF_POST, "/A/people/{}/undo-erasure", STAFF_COORDINATOR, person_undo_erasure},
    STAFF_GET_AND_POST("/A/people/{}/{}", STAFF_COORDINATOR, person_act_page),
    {STAFF_GET, "/A/inactive-registry", READERS, inactive_page},
    {STAFF_POST, "/A/inactive-registry", STAFF_COORDINATOR, inactive_page},
    {STAFF_GET, "/A/lists", READERS, lists_page},
    {STAFF_GET, "/A/lists/{}", READERS, lists_download},
    {STAFF_GET, "/A/everything", STAFF_COORDINATOR, workbook_download},
    {STAFF_GET, "/A/figures", READERS, figures_page},
    {STAFF_GET, "/A/figures-explained", READERS, figures_explained_page},
    {STAFF_GET, "/A/figures/{}", READERS, figures_list_page},
    {STAFF_GET, "/A/import", READERS, import_page},
    {STAFF_UPLOAD, "/A/import", STAFF_COORDINATOR, import_page},
    {STAFF_GET, "/A/import/sample", READERS, import_sample},
    STAFF_GET_AND_POST("/A/import/{}/release", STAFF_COORDINATOR, import_act_page),
    STAFF_GET_AND_POST("/A/import/{}/undo", STAFF_COORDINATOR, import_act_page),
    {0},
};

static const struct staff_link links[] = {
    {STAFF_MENU, 30, "/A/renewals", TEXT_RENEWALS, NULL},
    {STAFF_MENU, 40, "/A/people", TEXT_PEOPLE_TITLE, NULL},
    {STAFF_MORE_LISTS, 10, "/A/import", TEXT_IMPORT, TEXT_IMPORT_HINT},
    {STAFF_MORE_LISTS, 20, "/A/lists", TEXT_LISTS, TEXT_LISTS_HINT},
    {STAFF_MORE_LISTS, 30, "/A/figures", TEXT_FIGURES, TEXT_FIGURES_HINT},
    {STAFF_MORE_ASSOCIATION, 25, "/A/inactive-registry", TEXT_INACTIVE_REGISTRY,
     TEXT_INACTIVE_REGISTRY_HINT},
    {0},
};

const struct staff_area people_area = {
    .routes = routes, .links = links, .today = people_today, .is_for_stand_ins = true};
