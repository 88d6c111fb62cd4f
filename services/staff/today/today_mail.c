/* The daily email.  Each hour, everyone's Today is gathered as if they had opened it; their account
 * decides whether anything is new and whether it has written today. */
#include "today.h"

enum {
    LINES_MOST = 200,
    FIRST_HOUR = 8,
    LAST_HOUR = 17,
    EPOCH_WEEKDAY = 3 /* from Monday */,
    WORKING_DAYS = 5
};

static bool is_working_time(const struct page *page)
{
    wf_time midnight = page->policy ? wf_policy_midnight(page->book, page->policy, page->today)
                                    : wf_time_from_utc_date(page->today);
    wf_time hour = (page->web.now - midnight) / WF_HOUR;
    return (page->today + EPOCH_WEEKDAY) % 7 < WORKING_DAYS && hour >= FIRST_HOUR &&
           hour <= LAST_HOUR;
}

static void tell_member(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    uint32_t numbers[LINES_MOST];
    char day[WF_DATE_TEXT];
    if ((!page->policy && strcmp(page->association, STAFF_NETWORK) != 0) || !is_working_time(page))
        return;
    page->role = STAFF_COORDINATOR;
    const json_t *account = page->me = staff_ask_account(page, json_object());
    if (!account || wf_number_in(account, "toldOn") >= page->today ||
        wf_number_in(account, "mailsOff") & STAFF_MAIL_WAITING)
        return;
    unsigned roles = staff_roles_here(page) & STAFF_WITH_TODAY;
    page->is_stand_in = roles & STAFF_STAND_IN;
    if (!page->is_stand_in)
        page->role = roles & -roles;
    struct today_lines lines = today_gather(page);
    /* The newest lines are last. */
    for (size_t i = json_array_size(lines.open); i-- > 0 && act.n_lines < LINES_MOST;)
        numbers[act.n_lines++] = (uint32_t)wf_number_in(json_array_get(lines.open, i), "line");
    wf_date_format(page->today, day);
    act.kind = ACCOUNT_ACT(TELL_WAITING);
    act.association = (char *)page->association;
    act.day = day;
    act.lines = numbers;
    act.line = (uint32_t)json_array_size(lines.open);
    if (lines.is_whole && act.n_lines)
        (void)staff_account_act(page, page->account, &act);
}

static void list_members(struct page *page)
{
    const json_t *team = staff_team(page, STAFF_WITH_TODAY, true);
    for (size_t i = 0; i < json_array_size(team); i++) {
        const json_t *member = json_array_get(team, i);
        json_array_append_new(visit_of(page)->server->to_tell,
                              json_pack("{s:s, s:s}", "account", wf_text_in(member, "account"),
                                        "association", wf_text_in(member, "association")));
    }
}

static bool is_at_it(const struct staff_server *server)
{
    for (const GList *link = server->site.pages.head; link; link = link->next) {
        const struct staff_visit *visit = link->data;
        if (visit->page.web.serve == tell_member || visit->page.web.serve == list_members)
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

/* One at a time, so that people at work do not notice. */
void staff_daily_turn(struct staff_server *server)
{
    wf_time hour = wf_worker_now(server->site.worker) / WF_HOUR;
    while (json_array_size(server->to_tell) && !is_at_it(server)) {
        const json_t *next = json_array_get(server->to_tell, 0);
        begin(server, tell_member, wf_text_in(next, "association"), wf_text_in(next, "account"));
        json_array_remove(server->to_tell, 0);
    }
    if (hour == server->told_hour || is_at_it(server))
        return;
    if (server->told_hour) /* at the start, the owners may not be there yet */
        begin(server, list_members, STAFF_OPS, "");
    server->told_hour = hour;
}
