#include "applications.h"

#include "applications_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR };

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/applications", READERS, applications_list},
    {STAFF_SEARCH, "/A/applications", READERS, applications_search},
    {STAFF_POST, "/A/applications-chosen", STAFF_COORDINATOR, applications_chosen},
    STAFF_GET_AND_POST("/A/paper", STAFF_COORDINATOR, applications_paper),
    STAFF_GET_AND_POST("/A/supervisor", STAFF_COORDINATOR, applications_supervisor),
    STAFF_GET_AND_POST("/A/supervisor/{}/{}", STAFF_COORDINATOR, applications_named),
    {STAFF_GET, "/A/applications/{}", READERS, applications_page},
    {STAFF_POST, "/A/applications/{}", STAFF_COORDINATOR, applications_note},
    {STAFF_GET, "/A/applications/{}/raters", READERS, applications_raters},
    {STAFF_GET, "/A/applications/{}/exceptions", READERS, applications_exceptions},
    STAFF_GET_AND_POST("/A/applications/{}/confirm", STAFF_COORDINATOR, applications_confirm),
    {STAFF_GET, "/A/applications/{}/enter", STAFF_COORDINATOR, applications_enter},
    {STAFF_GET, "/A/applications/{}/reviewers", READERS, applications_reviewers},
    {STAFF_POST, "/A/applications/{}/reviewers", STAFF_COORDINATOR, applications_assign},
    {STAFF_GET, "/A/applications/{}/decision", STAFF_COORDINATOR, applications_decision},
    {STAFF_POST, "/A/applications/{}/decision", STAFF_COORDINATOR, applications_record},
    {STAFF_GET, "/A/applications/{}/decision/check", STAFF_COORDINATOR, applications_decision},
    {STAFF_POST, "/A/applications/{}/decision/check", STAFF_COORDINATOR, applications_check},
    {STAFF_POST, "/A/applications/{}/decision/undo", STAFF_COORDINATOR, applications_undo},
    STAFF_GET_AND_POST("/A/applications/{}/correction", STAFF_COORDINATOR, applications_correction),
    STAFF_GET_AND_POST("/A/applications/{}/do/{}", STAFF_COORDINATOR, applications_form),
    {STAFF_GET, "/A/reviews", STAFF_REVIEWER, applications_reviews},
    {STAFF_GET, "/A/reviews/{}", STAFF_REVIEWER, applications_review},
    {STAFF_POST, "/A/reviews/{}", STAFF_REVIEWER, applications_send_review},
    {STAFF_POST, "/A/reviews/{}/undo", STAFF_REVIEWER, applications_undo_review},
    {STAFF_POST, "/A/reviews/{}/back", STAFF_REVIEWER, applications_hand_back},
    {STAFF_GET, "/A/advising", STAFF_ADVISOR, applications_advising},
    STAFF_GET_AND_POST("/A/advising/{}", STAFF_ADVISOR, applications_advise),
    {STAFF_POST, "/A/advising/{}/answer", STAFF_ADVISOR, applications_answer_question},
    {0},
};

static const struct staff_link links[] = {
    {STAFF_MENU, 20, "/A/applications", TEXT_APPLICATIONS, NULL},
    {STAFF_MENU, 20, "/A/reviews", TEXT_MY_FILES, NULL},
    {STAFF_MENU, 20, "/A/advising", TEXT_MY_APPLICANTS, NULL},
    {0},
};

const struct staff_area applications_area = {
    .routes = routes, .links = links, .today = applications_today, .is_for_stand_ins = true};
