#include "sittings.h"

#include "sittings_texts.def"

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/sittings", STAFF_REGISTRAR, sittings_list},
    {STAFF_GET, "/A/sittings-schedule", STAFF_REGISTRAR, sittings_schedule},
    {STAFF_POST, "/A/sittings-schedule", STAFF_REGISTRAR, sittings_schedule},
    {STAFF_GET, "/A/sittings/{}", STAFF_REGISTRAR, sittings_one},
    {STAFF_GET, "/A/sittings/{}/do/{}", STAFF_REGISTRAR, sittings_act_on_many},
    {STAFF_POST, "/A/sittings/{}/do/{}", STAFF_REGISTRAR, sittings_act_on_many},
    {STAFF_GET, "/A/examinees", STAFF_REGISTRAR, sittings_examinees},
    {STAFF_SEARCH, "/A/examinees", STAFF_REGISTRAR, sittings_examinees},
    {STAFF_GET, "/A/examinees/{}", STAFF_REGISTRAR, sittings_examinee},
    {STAFF_GET, "/A/examinees/{}/do/{}", STAFF_REGISTRAR, sittings_form},
    {STAFF_POST, "/A/examinees/{}/do/{}", STAFF_REGISTRAR, sittings_form},
    {0},
};

static const struct staff_link links[] = {
    {STAFF_MENU, 60, "/A/sittings", TEXT_SITTINGS, NULL},
    {0},
};

const struct staff_area sittings_area = {
    .routes = routes, .links = links, .today = sittings_today, .exam_roles = STAFF_REGISTRAR};
