/* The routes and the menu of operations' pages, and of the coordinator's page of undelivered emails.  This area also
 * warns others.  It adds lines to Today, the coordinator's home page, about email, and about any condition that needs a
 * person if the installation has no operations staff.  While queues are halted, it puts an alarm above every page. */
#include "ops.h"

enum { WATCHERS = STAFF_OPERATIONS | STAFF_AUDITOR };

static const struct staff_route routes[] = {
    {STAFF_GET, "/ops", WATCHERS, ops_health},
    {STAFF_GET, "/ops/dead", WATCHERS, ops_dead},
    {STAFF_GET, "/ops/dead/trial", WATCHERS, ops_dead_trial},
    {STAFF_POST, "/ops/dead/trial", STAFF_OPERATIONS, ops_dead_retry},
    STAFF_GET_AND_POST("/ops/dead/{}/discard", STAFF_OPERATIONS, ops_dead_discard),
    {STAFF_POST, "/ops/dead/{}/restore", STAFF_OPERATIONS, ops_dead_restore},
    {STAFF_GET, "/ops/mail", WATCHERS, ops_mail},
    {STAFF_POST, "/ops/mail", STAFF_OPERATIONS, ops_mail_resend},
    {STAFF_POST, "/ops/mail/test", STAFF_OPERATIONS, ops_mail_probe_send},
    {STAFF_GET, "/ops/mail/test/{}", STAFF_OPERATIONS, ops_mail_probe},
    {STAFF_GET, "/ops/portals", WATCHERS, ops_portals},
    {STAFF_POST, "/ops/portals", STAFF_OPERATIONS, ops_portals_resend},
    {STAFF_GET, "/ops/portals/{}", WATCHERS, ops_portal},
    STAFF_GET_AND_POST("/ops/portals/{}/{}", STAFF_OPERATIONS, ops_portal_change),
    {STAFF_GET, "/ops/history", WATCHERS, ops_history},
    {STAFF_GET, "/ops/queues", WATCHERS, ops_queues},
    {STAFF_GET, "/ops/queues/{}/list/{}", WATCHERS, ops_queue_list},
    STAFF_GET_AND_POST("/ops/queues/{}/{}", STAFF_OPERATIONS, ops_queue_change),
    {STAFF_GET, "/A/undelivered", STAFF_COORDINATOR | STAFF_AUDITOR, ops_undelivered},
    {STAFF_POST, "/A/undelivered", STAFF_COORDINATOR, ops_mail_resend},
    {STAFF_POST, "/A/undelivered/test", STAFF_COORDINATOR, ops_mail_probe_send},
    {STAFF_GET, "/A/undelivered/test/{}", STAFF_COORDINATOR, ops_mail_probe},
    {0}};

static const struct staff_link links[] = {
    {STAFF_MENU, 10, "/ops", TEXT_HEALTH, NULL},
    {STAFF_MENU, 12, "/ops/queues", TEXT_QUEUES, NULL},
    {STAFF_MENU, 14, "/ops/history", TEXT_HISTORY, NULL},
    {STAFF_MENU, 20, "/ops/dead", TEXT_DEAD_LETTERS, NULL},
    {STAFF_MENU, 30, "/ops/mail", TEXT_EMAIL, NULL},
    {STAFF_MENU, 40, "/ops/portals", TEXT_PORTALS, NULL},
    {STAFF_MORE_LISTS, 80, "/A/undelivered", TEXT_UNDELIVERED, TEXT_UNDELIVERED_HINT},
    {0}};

static bool lacks_operations(struct page *page)
{
    const json_t *team = page_ask(page, WF_MESSAGE_TEAM_ASKED, "intake", json_object());
    return team && !wf_flag_in(team, "hasOperations");
}

/* Adds a condition to Today without the finding's detail, which can name paths or another
 * association's records. */
static void add_condition(struct page *page, const struct wf_health *health,
                          enum wf_condition condition)
{
    const struct wf_condition_row *row = wf_condition_row(condition);
    g_autofree char *detail =
        g_strdup(page_format_text(page, TEXT_TODAY_CONDITION, {"name", row->id},
                                  {"remedy", wf_health_remedy(condition, health->is_container)}));
    staff_todo(page, &(struct staff_todo){.key = page_format(page, "condition/%s", row->id),
                                          .title = row->sentence,
                                          .detail = g_strdelimit(detail, "`", '"')});
}

static void today(struct page *page)
{
    struct wf_health health;
    if (page_is_waiting(page))
        return; /* the look holds up all pages, and this run will be repeated anyway */
    ops_look(page, &health);
    ops_mail_today(page, &health);
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        if (ops_needs_person(&health, (enum wf_condition)i) && lacks_operations(page))
            add_condition(page, &health, (enum wf_condition)i);
    }
}

static void frame(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    ops_queues_alarm(page, &health);
    if (staff_is_at_ops(page) && ops_mail_trouble(&health))
        staff_alarm(page, TEXT_NO_MAIL_LEAVES, NULL, staff_url(page, "/mail"));
}

const struct staff_area ops_area = {
    .routes = routes, .links = links, .today = today, .frame = frame, .turn = ops_sample};
