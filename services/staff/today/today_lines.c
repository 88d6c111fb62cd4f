/* Builds Today, the home page's list of what waits for someone.  today_gather() calls each area's `today` function,
 * which adds lines with staff_todo() and side notes with staff_beside().  It then sorts the lines by rank, and parts
 * the open ones from those that the person has set aside.  The page and the daily email both use it.
 *
 * No line is stored.  A line is known by a number made from its key and the start of its wait, and the account keeps
 * the numbers that are set aside.  So a line whose key changes comes back. */
#include "today.h"

#include "today_texts.def"

enum { SOON_DAYS = 14, LONG_DAYS = 30, FIRST_VISIT_DAYS = 7, UNSEEN_DAYS = 366 };

static const char *time_left(struct page *page, wf_date due)
{
    wf_date days = due - page->today;
    if (!days)
        return TEXT_DUE_TODAY;
    return page_format(page, "%s",
                       days > 0 ? wf_counted(days, TEXT_DAY_LEFT, TEXT_DAYS_LEFT)
                                : wf_counted(-days, TEXT_DAY_LATE, TEXT_DAYS_LATE));
}

void staff_todo(struct page *page, const struct staff_todo *todo)
{
    bool has_due = todo->due > 0, is_soon = has_due && todo->due - page->today <= SOON_DAYS;
    wf_time since = todo->since ? todo->since : page->web.now;
    json_t *line = json_object();
    char mac[PAGE_HEX + 1];
    page_mac(page, page_format(page, "line %s %lld", todo->key, (long long)todo->since), mac);
    wf_put_number(line, "line", g_ascii_strtoll(mac + PAGE_HEX - 8, NULL, 16) & INT32_MAX);
    /* The daily email goes by this number, which the links below a line do not change. */
    wf_put_number(line, "news", wf_number_in(line, "line"));
    wf_put_text(line, "title", todo->title);
    if (todo->person && todo->person[0] && todo->name[0]) {
        g_autoptr(GString) again = g_string_new(todo->title);
        (void)g_string_replace(again, todo->name, TEXT_SAME_PERSON, 1);
        again->str[0] = g_ascii_toupper(again->str[0]);
        wf_put_text(line, "person", todo->person);
        wf_put_text(line, "title_again", again->str);
    }
    wf_put_flag(line, "lacks_registrar", todo->lacks_registrar);
    wf_put_text(line, "detail", todo->detail);
    wf_put_text(line, "url", todo->url ? todo->url : todo->button_url);
    wf_put_text(line, "button", todo->button);
    wf_put_text(line, "button_url", todo->button_url ? todo->button_url : todo->url);
    /* A date is a smaller number than any time, so near deadlines come before the longest wait.  A line of unknown
     * age comes last, even behind a wait that began after this page read the clock. */
    wf_time began = todo->since ? todo->since : WF_NEVER;
    wf_put_number(line, "rank", todo->has_ended ? 0 : is_soon ? todo->due : began);
    wf_put_flag(line, "is_due", !todo->has_ended && (!has_due || todo->due < page->today));
    wf_put_flag(line, "is_late",
                todo->has_ended || is_soon || page->web.now - since >= LONG_DAYS * WF_DAY);
    if (todo->has_ended)
        wf_put_text(line, "age", staff_day_of(page, since));
    else if (is_soon || (has_due && !todo->since))
        wf_put_text(line, "age", time_left(page, todo->due));
    else
        wf_put_text(line, "age", todo->since ? staff_age(page, since) : "");
    if (todo->is_outage) {
        wf_put_number(line, "rank", -1);
        wf_put_flag(line, "is_late", true);
        wf_put_text(line, "age", TEXT_RIGHT_NOW);
    }
    wf_append(visit_of(page)->run.todos, line);
}

void today_add_link(struct page *page, const char *key, const char *label, const char *url)
{
    json_t *lines = visit_of(page)->run.todos,
           *line = json_array_get(lines, json_array_size(lines) - 1);
    json_t *links = json_object_get(line, "links");
    wf_append(links ? links : staff_put_list(line, "links"),
              json_pack("{s:s s:s}", "label", label, "link_url", url));
    if (key)
        wf_put_number(line, "line", (wf_number_in(line, "line") ^ g_str_hash(key)) & INT32_MAX);
}

void staff_beside(struct page *page, const struct staff_beside *line)
{
    json_t *row = json_pack("{s:i, s:i}", "side", (int)line->side, "date", line->date);
    wf_put_text(row, "label", line->label);
    wf_put_text(row, "url", line->url);
    wf_put_text(row, "figure",
                line->side == STAFF_DATES && !line->figure ? staff_day(page, line->date)
                                                           : line->figure);
    wf_append(visit_of(page)->run.besides, row);
}

wf_time today_visit_before(const struct page *page)
{
    const json_t *account = page->me;
    wf_time latest = wf_number_in(account, "visit");
    return page->web.now - latest >= STAFF_VISIT_PAUSE ? latest
                                                       : wf_number_in(account, "visitBefore");
}

wf_time staff_last_visit(const struct page *page)
{
    wf_time visit = today_visit_before(page);
    return visit ? visit : page->web.now - FIRST_VISIT_DAYS * WF_DAY;
}

/* The days whose deadlines Today reports.  A past deadline stays for at least SOON_DAYS, even after
 * it was seen, so that it can be dealt with later.  On a coordinator's first visit the span goes
 * back a year.  Auditors' visits are not stored. */
struct staff_span staff_deadline_span(const struct page *page)
{
    wf_date visit = staff_date_of(page, staff_last_visit(page));
    bool is_first = page->role == STAFF_COORDINATOR && !today_visit_before(page);
    return (struct staff_span){MIN(visit, page->today - (is_first ? UNSEEN_DAYS : SOON_DAYS)),
                               visit, page->today + SOON_DAYS};
}

static const char *span_url(struct page *page, const char *url, wf_date from)
{
    return page_format(page, "%s&from=%d&until=%d", url, (int)from,
                       (int)staff_deadline_span(page).until);
}

void staff_deadline(struct page *page, const struct staff_deadline *deadline, const char *url,
                    const json_t *found)
{
    struct staff_span span = staff_deadline_span(page);
    int64_t count = wf_number_in(found, "count"), fresh = wf_number_in(found, "fresh");
    wf_date day = (wf_date)wf_number_in(found, deadline->is_past ? "last" : "first");
    const char *title = page_format(page, "%s", wf_counted(count, deadline->one, deadline->many));
    struct staff_todo todo = {.key = page_format(page, "%s/%d", deadline->name, (int)day),
                              .title = title,
                              .detail = deadline->detail,
                              .url = span_url(page, url, span.from),
                              .button = TEXT_SEE_WHO,
                              .person = wf_text_in(found, "person"),
                              .name = wf_text_in(found, "name"),
                              .has_ended = deadline->is_past};
    if (count == 0)
        return;
    if (todo.name[0]) { /* The name takes the place of "1 person". */
        todo.title = page_format(page, "%s%s", todo.name, strchr(deadline->one, ' '));
        todo.button = TEXT_OPEN_PERSON;
        todo.button_url = staff_url(page, "/people/%s", todo.person);
    }
    wf_date last = (wf_date)wf_number_in(found, "last");
    if (deadline->detail && last > day)
        todo.detail =
            page_format(page, "%s %s",
                        page_format_text(page, TEXT_DAYS_DIFFER, {"first", staff_day(page, day)},
                                         {"last", staff_day(page, last)}),
                        deadline->detail);
    if (deadline->is_past)
        todo.since = wf_policy_midnight(page->book, page->policy, day + 1);
    else
        todo.due = day;
    if (deadline->detail)
        staff_todo(page, &todo);
    else if (!deadline->is_past)
        staff_beside(page, &(struct staff_beside){STAFF_DATES, title, todo.url, NULL, day});
    if (deadline->is_past && fresh > 0)
        staff_beside(
            page, &(struct staff_beside){.side = STAFF_CHANGED,
                                         .label = wf_counted(fresh, deadline->one, deadline->many),
                                         .url = span_url(page, url, span.visit)});
}

/* Has one area add its lines.  If it fails, this clears the failure, raises an alarm unless there is one, and
 * returns false, so that the other areas are still shown. */
static bool read_area(struct page *page, size_t area)
{
    struct staff_visit *visit = visit_of(page);
    const char *key = page_format(page, "%s %zu", page->association, area);
    wf_time last = wf_number_in(visit->server->today_read, key);
    page->web.run.timeout = 3 * WF_SECOND;
    staff_areas[area]->today(page);
    page->web.run.timeout = 0;
    if (!page->web.run.failure) {
        if (!page_is_waiting(page))
            staff_remember(visit->server->today_read, key, json_integer(page->web.now));
        return true;
    }
    const char *loading = page->web.run.loading;
    page->web.run.failure = PAGE_NO_FAILURE;
    page->web.run.failure_reason = page->web.run.loading = NULL;
    if (!json_array_size(visit->run.alarms))
        staff_alarm(page, TEXT_INCOMPLETE,
                    loading ? page_format_text(page, TEXT_PART_LOADING, {"progress", loading})
                            : page_format_text(page, TEXT_PART_UNREAD,
                                               {"date", last ? staff_day_of(page, last) : ""},
                                               {"time", staff_clock(page, last)}),
                    NULL);
    return false;
}

static wf_date aside_until(const struct page *page, const json_t *line)
{
    const json_t *marks = json_object_get(page->me, "aside");
    FOR_EACH_IN (mark, marks) {
        if (wf_number_in(mark, "line") == wf_number_in(line, "line"))
            return (wf_date)wf_number_in(mark, "until");
    }
    return WF_NO_DATE;
}

/* The role in which the person gets the area's lines; 0: they get none. */
static unsigned role_for(const struct page *page, const struct staff_area *area)
{
    unsigned exam_roles = staff_roles_here(page) & area->exam_roles;
    if (area->is_for_everyone)
        return page->role;
    if (area->exam_roles)
        return exam_roles & -exam_roles; /* the lowest bit */
    if (page->role & STAFF_EXAM_OFFICE || (page->is_stand_in && !area->is_for_stand_ins))
        return 0;
    return page->role;
}

struct today_lines today_gather(struct page *page)
{
    struct today_lines lines = {page_keep(page, json_array()), page_keep(page, json_array()), true};
    for (size_t area = 0; staff_areas[area]; area++) {
        enum staff_role role = page->role;
        size_t first = json_array_size(visit_of(page)->run.todos);
        page->role = role_for(page, staff_areas[area]);
        if (staff_areas[area]->today && page->role && !read_area(page, area))
            lines.is_whole = false;
        page->role = role;
        for (json_t *line; (line = json_array_get(visit_of(page)->run.todos, first)); first++)
            wf_put_flag(line, "reminds",
                        staff_areas[area]->exam_roles && wf_flag_in(line, "is_due"));
    }
    const json_t *all = staff_sorted(page, visit_of(page)->run.todos, "rank");
    FOR_EACH_IN (line, all) {
        wf_date until = aside_until(page, line);
        wf_put_text(line, "until", staff_day(page, until));
        json_array_append(until > page->today ? lines.aside : lines.open, line);
    }
    return lines;
}
