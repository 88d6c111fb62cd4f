/* The daily email.  Each hour, everyone's Today is gathered as if they had opened it; their account
 * decides whether anything is new and whether it has written today.  Operations has no Today, and gets the conditions
 * that need a person in the same way, from rounds that are closer together. */
#include "today.h"

#include "ops/ops.h"

enum {
    LINES_MAX = 200,
    FIRST_HOUR = 8,
    LAST_HOUR = 17,
    EPOCH_WEEKDAY = 3 /* from Monday */,
    WORKING_DAYS = 5
};

static const wf_time alert_every = 10 * WF_MINUTE;
static const wf_time head_start = 10 * WF_SECOND; /* for the owners' deadlines of that hour */

static wf_time hour_of(const struct page *page, wf_date day, int hour)
{
    return hour * WF_HOUR + (page->policy ? wf_policy_midnight(page->book, page->policy, day)
                                          : wf_time_from_utc_date(day));
}

/* The last working day that has begun; WF_NO_DATE if it is over and its last hour had a round. */
static wf_date day_to_notify(struct page *page)
{
    wf_date day = page->today;
    while ((day + EPOCH_WEEKDAY) % 7 >= WORKING_DAYS ||
           page->web.now < hour_of(page, day, FIRST_HOUR))
        day--;
    bool was_missed = visit_of(page)->server->notified_before < hour_of(page, day, LAST_HOUR);
    return was_missed || page->web.now < hour_of(page, day, LAST_HOUR + 1) ? day : WF_NO_DATE;
}

static void notify_member(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    uint32_t numbers[LINES_MAX];
    if (!page->policy && strcmp(page->association, STAFF_NETWORK) != 0)
        return;
    wf_date due = day_to_notify(page);
    if (due == WF_NO_DATE)
        return;
    page->role = STAFF_COORDINATOR;
    const json_t *account = page->me = staff_ask_account(page, json_object());
    if (!account || wf_number_in(account, "toldOn") >= due ||
        wf_number_in(account, "mailsOff") & STAFF_MAIL_WAITING)
        return;
    unsigned roles = staff_roles_here(page) & STAFF_WITH_TODAY;
    page->is_stand_in = roles & STAFF_STAND_IN;
    if (!page->is_stand_in)
        page->role = roles & -roles; /* the lowest bit */
    struct today_lines lines = today_gather(page);
    /* The newest lines are last. */
    for (size_t i = json_array_size(lines.open); i-- > 0 && act.n_lines < LINES_MAX;)
        numbers[act.n_lines++] = (uint32_t)wf_number_in(json_array_get(lines.open, i), "news");
    act.is_reminder |= ANY_IN(line, lines.open, wf_flag_in(line, "reminds"));
    if (ANY_IN(line, lines.open, wf_flag_in(line, "lacks_registrar")))
        act.role = STAFF_REGISTRAR; /* the email names the role that no one has */
    act.kind = ACCOUNT_ACT(TELL_WAITING);
    act.association = page->association;
    act.day = staff_iso(page, page->today);
    act.lines = numbers;
    act.line = (uint32_t)json_array_size(lines.open);
    if (lines.is_whole && act.n_lines)
        (void)staff_account_act(page, page->account, &act);
}

/* An account that was told of something also hears that it has ended. */
static void notify_operations(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    uint32_t numbers[WF_CONDITION_COUNT];
    struct wf_health health;
    page->role = STAFF_OPERATIONS;
    const json_t *account = staff_ask_account(page, json_object());
    if (!account || wf_number_in(account, "toldOn") >= page->today)
        return;
    ops_look(page, &health);
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        if (ops_needs_person(&health, (enum wf_condition)i))
            numbers[act.n_lines++] = wf_condition_line((enum wf_condition)i);
    }
    act.kind = ACCOUNT_ACT(TELL_CONDITIONS);
    act.association = page->association;
    act.day = staff_iso(page, page->today);
    act.lines = numbers;
    if (json_array_size(health.rows) && (act.n_lines || wf_flag_in(account, "wasTold")))
        (void)staff_account_act(page, page->account, &act);
}

static void list_team(struct page *page, unsigned roles)
{
    const json_t *team = staff_team(page, roles, true);
    FOR_EACH_IN (member, team) {
        wf_append(visit_of(page)->server->to_notify,
                  json_pack("{s:s, s:s}", "account", wf_text_in(member, "account"), "association",
                            wf_text_in(member, "association")));
    }
}

static void list_members(struct page *page)
{
    list_team(page, STAFF_WITH_TODAY);
}

static void list_operations(struct page *page)
{
    list_team(page, STAFF_OPERATIONS);
}

static bool is_round_running(const struct staff_server *server)
{
    for (const GList *link = server->site.pages.head; link; link = link->next) {
        page_f *work = ((const struct staff_visit *)link->data)->page.web.serve;
        if (work == notify_member || work == list_members || work == notify_operations ||
            work == list_operations)
            return true;
    }
    return false;
}

static void begin(struct staff_server *server, page_f *work, const char *association,
                  const char *account)
{
    struct staff_visit *visit = staff_visit_create(server, work);
    (void)g_strlcpy(visit->association, association, sizeof visit->association);
    (void)g_strlcpy(visit->account, account, sizeof visit->account);
    page_run(&visit->page);
}

/* Gathers one account's email at a time, so that pages stay fast for people at work. */
void staff_daily_turn(struct staff_server *server, wf_time monotonic)
{
    struct wf_worker *worker = server->site.worker;
    wf_time now = wf_worker_now(worker);
    while (json_array_size(server->to_notify) && !is_round_running(server)) {
        const json_t *next = json_array_get(server->to_notify, 0);
        const char *scope = wf_text_in(next, "association");
        begin(server, strcmp(scope, STAFF_OPS) == 0 ? notify_operations : notify_member, scope,
              wf_text_in(next, "account"));
        json_array_remove(server->to_notify, 0);
    }
    if (!server->notified_at) /* at the start, the owners may not be there yet */
        server->notified_at = server->alerted_at = now;
    if (ABS(now - server->alerted_at) >= alert_every && !is_round_running(server)) {
        server->alerted_at = now;
        begin(server, list_operations, STAFF_OPS, "");
    }
    if (now / WF_HOUR != server->notified_at / WF_HOUR && !is_round_running(server)) {
        server->notified_before = server->round_at ? server->notified_before : server->notified_at;
        server->notified_at = now;
        server->round_at = monotonic + head_start;
    }
    if (server->round_at && wf_worker_is_time(worker, server->round_at) &&
        !is_round_running(server)) {
        server->round_at = 0;
        begin(server, list_members, STAFF_OPS, "");
    }
    wf_worker_still_working(worker, is_round_running(server) || json_array_size(server->to_notify));
}
