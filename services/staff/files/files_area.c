#include "files.h"

#include "files_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR };

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/applications", READERS, files_list},
    {STAFF_SEARCH, "/A/applications", READERS, files_search},
    {STAFF_POST, "/A/applications-chosen", STAFF_COORDINATOR, files_chosen},
    STAFF_GET_AND_POST("/A/paper", STAFF_COORDINATOR, files_paper),
    STAFF_GET_AND_POST("/A/supervisor", STAFF_COORDINATOR, files_supervisor),
    STAFF_GET_AND_POST("/A/supervisor/{}/{}", STAFF_COORDINATOR, files_named),
    {STAFF_GET, "/A/applications/{}", READERS, files_file},
    {STAFF_POST, "/A/applications/{}", STAFF_COORDINATOR, files_note},
    {STAFF_GET, "/A/applications/{}/raters", READERS, files_raters},
    {STAFF_GET, "/A/applications/{}/exceptions", READERS, files_exceptions},
    STAFF_GET_AND_POST("/A/applications/{}/confirm", STAFF_COORDINATOR, files_confirm),
    {STAFF_GET, "/A/applications/{}/enter", STAFF_COORDINATOR, files_enter},
    {STAFF_GET, "/A/applications/{}/reviewers", READERS, files_reviewers},
    {STAFF_POST, "/A/applications/{}/reviewers", STAFF_COORDINATOR, files_assign},
    {STAFF_GET, "/A/applications/{}/decision", STAFF_COORDINATOR, files_decision},
    {STAFF_POST, "/A/applications/{}/decision", STAFF_COORDINATOR, files_record},
    {STAFF_GET, "/A/applications/{}/decision/check", STAFF_COORDINATOR, files_decision},
    {STAFF_POST, "/A/applications/{}/decision/check", STAFF_COORDINATOR, files_check},
    {STAFF_POST, "/A/applications/{}/decision/undo", STAFF_COORDINATOR, files_undo},
    STAFF_GET_AND_POST("/A/applications/{}/correction", STAFF_COORDINATOR, files_correction),
    STAFF_GET_AND_POST("/A/applications/{}/do/{}", STAFF_COORDINATOR, files_form),
    {STAFF_GET, "/A/reviews", STAFF_REVIEWER, files_reviews},
    {STAFF_GET, "/A/reviews/{}", STAFF_REVIEWER, files_review},
    {STAFF_POST, "/A/reviews/{}", STAFF_REVIEWER, files_send_review},
    {STAFF_POST, "/A/reviews/{}/undo", STAFF_REVIEWER, files_undo_review},
    {STAFF_POST, "/A/reviews/{}/back", STAFF_REVIEWER, files_hand_back},
    {STAFF_GET, "/A/advising", STAFF_ADVISOR, files_advising},
    STAFF_GET_AND_POST("/A/advising/{}", STAFF_ADVISOR, files_advise),
    {STAFF_POST, "/A/advising/{}/answer", STAFF_ADVISOR, files_answer_question},
    {0},
};

static const struct staff_link links[] = {
    {STAFF_MENU, 20, "/A/applications", TEXT_APPLICATIONS, NULL},
    {STAFF_MENU, 20, "/A/reviews", TEXT_MY_FILES, NULL},
    {STAFF_MENU, 20, "/A/advising", TEXT_MY_APPLICANTS, NULL},
    {0},
};

const struct staff_area files_area = {
    .routes = routes, .links = links, .today = files_today, .is_for_stand_ins = true};
