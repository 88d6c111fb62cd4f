/* The lines about endorsed people on Today, the coordinator's home page.  People are on lists: one for each task that
 * waits for the coordinator, one for each kind of deadline, and last "owing", those who have not renewed.  Someone may
 * be on several lists, but only the first one counts them, and its line links to the others.
 *
 * sort_people() asks for the lists and divides the people in that order.  people_lines_today() then makes the line of
 * each list that has anyone left.  A line's `key` identifies it: when the key changes, the line is news, and comes back
 * if it was set aside.  See SPEC.md, "Today". */
#include "people_lines.h"

#include "today/today.h"

#include "wf_lists.h"

#include "people/deadlines_texts.def"
#include "people/people_texts.def"

enum { NAMED_LINES_MAX = 3, ASKED_IDS_MAX = 500 };

/* What waits for the coordinator, with whatever holds up a renewal first.  `since` is a day of the summary. */
static const struct task {
    const char *list, *title, *detail, *button, *since;
    bool is_each_news; /* a line that was put aside comes back with a later day */
} tasks[] = {
    {"died", TEXT_TODO_DEATHS, TEXT_TODO_DEATH_DETAIL, TEXT_OPEN, NULL, false},
    {"noticed", TEXT_TODO_NOTICED, TEXT_TODO_NOTICED_DETAIL, TEXT_TODO_ANSWER, "noticedSince",
     false},
    {"to-decide", TEXT_TODO_SIGNATURE, TEXT_TODO_SIGNATURE_DETAIL, TEXT_DECIDE, "toDecideSince",
     false},
    {"to-check", TEXT_TODO_PROVIDER, TEXT_TODO_PROVIDER_DETAIL, TEXT_DECIDE, NULL, false},
    {"audited", TEXT_TODO_AUDIT, TEXT_TODO_AUDIT_DETAIL, TEXT_OPEN, NULL, false},
    {"to-confirm", TEXT_TODO_CONFIRM, TEXT_TODO_CONFIRM_DETAIL, TEXT_OPEN, "toConfirmSince", false},
    {"paid-unsent", TEXT_TODO_PAID_UNSENT, TEXT_TODO_PAID_UNSENT_DETAIL, TEXT_OPEN, NULL, false},
    {"reopened", TEXT_TODO_REOPENED, TEXT_TODO_REOPENED_DETAIL, TEXT_OPEN, "reopenedOn", false},
    {"unreachable", TEXT_TODO_UNREACHABLE, TEXT_TODO_UNREACHABLE_DETAIL, TEXT_CORRECT, NULL, false},
    {"return-paid", TEXT_TODO_RETURN_PAID, TEXT_TODO_RETURN_PAID_DETAIL, TEXT_OPEN,
     "returnPaidSince", false},
    {"plan-refused", TEXT_TODO_PLAN_REFUSED, TEXT_TODO_PLAN_REFUSED_DETAIL, TEXT_OPEN,
     "planRefusedOn", true},
    {"unsettled", TEXT_TODO_UNSETTLED, TEXT_TODO_UNSETTLED_DETAIL, TEXT_OPEN, "unsettledOn", true},
    {"money-left", TEXT_TODO_MONEY_LEFT, TEXT_TODO_MONEY_LEFT_DETAIL, TEXT_OPEN, "moneyLeftOn",
     true},
    {"debt", TEXT_TODO_DEBT, TEXT_TODO_DEBT_DETAIL, TEXT_OPEN, NULL, false},
    {"fee-noted", TEXT_TODO_FEE_NOTED, TEXT_TODO_FEE_NOTED_DETAIL, TEXT_OPEN, "feeNotedOn", true},
    {"arrived", TEXT_TODO_ARRIVED, TEXT_TODO_ARRIVED_DETAIL, TEXT_OPEN, "arrivedOn", true},
    {0}};

/* ---- who is counted where ---- */

/* A set of people is {ID: true}. */
struct sorting {
    json_t *lists,
        *lines; /* by the name of a list, the set of all who are on it, and of those whom its line counts */
    json_t *counted, *remindable; /* sets */
};

static const char *first_of(json_t *set)
{
    return json_object_iter_key(json_object_iter(set));
}

static json_t *intersection(struct page *page, json_t *one, json_t *two)
{
    json_t *set = json_object_size(one) < json_object_size(two) ? one : two,
           *other = set == one ? two : one;
    json_t *common = page_keep(page, json_object());
    for (void *at = json_object_iter(set); at; at = json_object_iter_next(set, at)) {
        if (json_object_get(other, json_object_iter_key(at)))
            wf_put_flag(common, json_object_iter_key(at), true);
    }
    return common;
}

/* Takes `ids`.  A page that waits runs again, so the set stays empty until then: a list can have thousands. */
static json_t *set_of(struct page *page, GPtrArray *ids)
{
    g_autoptr(GPtrArray) taken = ids;
    json_t *set = page_keep(page, json_object());
    for (guint i = 0; taken && !page_is_waiting(page) && i < taken->len; i++)
        wf_put_flag(set, taken->pdata[i], true);
    return set;
}

/* Intake knows of deaths and addresses.  The summary says which of renewal's lists are worth asking for. */
static GPtrArray *ids_on(struct page *page, const json_t *summary, const char *list)
{
    if (strcmp(list, "died") == 0 || strcmp(list, "unreachable") == 0)
        return people_list(page, list);
    return people_count(summary, list) > 0
               ? people_ids(page, WF_MESSAGE_RENEWALS_READ, json_pack("{s:s}", "list", list))
               : NULL;
}

/* Renewal's "summary" or "deadlines" of these people.  With NULL, or too many for one question, it is of everyone. */
static json_t *view_of(struct page *page, const char *view, json_t *set)
{
    struct staff_span span = staff_deadline_span(page);
    return people_view(page, WF_MESSAGE_RENEWALS_READ, view,
                       json_pack("{s:i s:i s:i s:O*}", "firstDay", span.from, "visit", span.visit,
                                 "lastDay", span.until, "only",
                                 json_object_size(set) <= ASKED_IDS_MAX ? set : NULL));
}

/* The {count, first, last, fresh} of one kind. */
static json_t *found_in(const json_t *deadlines, const struct staff_deadline *deadline)
{
    return json_object_get(json_object_get(deadlines, deadline->is_past ? "ended" : "ends"),
                           strchr(deadline->name, '-') + 1);
}

static void add_list(struct sorting *sorting, const char *list, json_t *set)
{
    json_t *line = json_object();
    for (void *at = json_object_iter(set); at; at = json_object_iter_next(set, at)) {
        if (!json_object_get(sorting->counted, json_object_iter_key(at)))
            wf_put_flag(line, json_object_iter_key(at), true);
    }
    (void)json_object_update(sorting->counted, line);
    (void)json_object_set(sorting->lists, list, set);
    wf_put(sorting->lines, list, line);
}

/* The set of people who can be reminded.  Like the reminders' check page, it leaves out the dead, the unreachable,
 * and the coordinator's own records. */
static json_t *remindable_of(struct page *page, const json_t *summary, const json_t *lists)
{
    json_t *set = set_of(page, ids_on(page, summary, "remindable"));
    json_t *out[] = {json_object_get(lists, "died"), json_object_get(lists, "unreachable"),
                     people_count(summary, "remindable") > 0 && page->role != STAFF_AUDITOR
                         ? people_barred(page)
                         : NULL};
    for (size_t i = 0; i < G_N_ELEMENTS(out); i++) {
        for (void *at = json_object_iter(out[i]); at; at = json_object_iter_next(out[i], at))
            (void)json_object_del(set, json_object_iter_key(at));
    }
    return set;
}

/* A task comes before a deadline, and a deadline before "not renewed".  False: the answers have not come. */
static bool sort_people(struct page *page, struct sorting *sorting)
{
    const json_t *summary = people_summary(page), *deadlines = view_of(page, "deadlines", NULL);
    *sorting = (struct sorting){page_keep(page, json_object()), page_keep(page, json_object()),
                                page_keep(page, json_object()), NULL};
    for (const struct task *task = tasks; task->list; task++)
        add_list(sorting, task->list, set_of(page, ids_on(page, summary, task->list)));
    for (const struct staff_deadline *one = people_deadlines; one->name; one++) {
        if (one->detail && wf_number_in(found_in(deadlines, one), "count") > 0)
            add_list(sorting, one->name, set_of(page, people_deadline_ids(page, one->name)));
    }
    /* These get no line, since neither they nor the coordinator has to act before the last day. */
    add_list(sorting, "with-office", set_of(page, ids_on(page, summary, "with-office")));
    add_list(sorting, "owing", set_of(page, ids_on(page, summary, "owing")));
    sorting->remindable = remindable_of(page, summary, sorting->lists);
    return summary && deadlines && !page_is_waiting(page);
}

GPtrArray *people_list_on_line(struct page *page, const char *list)
{
    g_autoptr(GPtrArray) all = people_list(page, list);
    struct sorting sorting;
    if (!page_field(page, "line")[0])
        return g_steal_pointer(&all);
    if (!sort_people(page, &sorting) || !all)
        return NULL;
    const json_t *line = json_object_get(sorting.lines, page_field(page, "line"));
    GPtrArray *ids = g_ptr_array_new();
    for (guint i = 0; i < all->len; i++) {
        if (json_object_get(line, all->pdata[i]))
            g_ptr_array_add(ids, all->pdata[i]);
    }
    return ids;
}

/* ---- what every line has ---- */

struct line {
    struct page *page;
    const struct sorting *sorting;
    const char *list;
    json_t *people; /* the set that it counts */
};

static struct line line_of(struct page *page, const struct sorting *sorting, const char *list)
{
    return (struct line){page, sorting, list, json_object_get(sorting->lines, list)};
}

static json_t *those_on(const struct line *line, const char *list)
{
    return intersection(line->page, line->people, json_object_get(line->sorting->lists, list));
}

static const json_t *rows_of(const struct line *line)
{
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    for (void *at = json_object_iter(line->people); at;
         at = json_object_iter_next(line->people, at))
        g_ptr_array_add(ids, (char *)json_object_iter_key(at));
    return people_rows(line->page, ids, 0, PEOPLE_BULK_MAX);
}

/* The row of a line's only person; or NULL. */
static const json_t *the_one(const struct line *line)
{
    return json_object_size(line->people) == 1 ? json_array_get(rows_of(line), 0) : NULL;
}

/* True if the line counts everyone who is on `list`. */
static bool counts_all_of(const struct line *line, const char *list)
{
    return json_object_size(those_on(line, list)) ==
           json_object_size(json_object_get(line->sorting->lists, list));
}

/* The address of a page about those of the line's people who are on `list`. */
static const char *url_of(const struct line *line, const char *path, const char *list)
{
    return staff_url(line->page, "%s?list=%s%s", path, list,
                     counts_all_of(line, list) ? ""
                                               : page_format(line->page, "&line=%s", line->list));
}

/* The list of a deadline also needs its first day. */
static const char *dated_url(const struct line *line, const char *path, const char *list)
{
    const char *url = url_of(line, path, list);
    return people_deadline_title(list) ? page_format(line->page, "%s&from=%d", url,
                                                     (int)staff_deadline_span(line->page).from)
                                       : url;
}

static void add_also(const struct line *line, const char *list, const char *words)
{
    struct page *page = line->page;
    bool is_one = json_object_size(line->people) == 1;
    today_add_link(
        page, list,
        page_format_text(page, is_one ? TEXT_ALSO_ONE : TEXT_ALSO_SOME, {"words", words}),
        is_one ? staff_url(page, "/people/%s", first_of(line->people))
               : dated_url(line, "/renewals", list));
}

/* Below the last line, links to the other tasks and deadlines of its people, and to their reminders. */
static void add_links(const struct line *line)
{
    struct page *page = line->page;
    bool is_one = json_object_size(line->people) == 1;
    for (const struct task *task = tasks; task->list; task++) {
        size_t count =
            strcmp(task->list, line->list) != 0 ? json_object_size(those_on(line, task->list)) : 0;
        if (count > 0)
            add_also(line, task->list,
                     page_format_text(page, task->title,
                                      {"people", is_one ? TEXT_PERSON_HAS
                                                        : wf_counted(count, TEXT_PERSON_HAS,
                                                                     TEXT_PEOPLE_HAVE)}));
    }
    for (const struct staff_deadline *one = people_deadlines; one->name; one++) {
        size_t count =
            strcmp(one->name, line->list) != 0 ? json_object_size(those_on(line, one->name)) : 0;
        if (count > 0)
            add_also(line, one->name, is_one ? one->one : wf_counted(count, one->one, one->many));
    }
    size_t count = json_object_size(intersection(page, line->people, line->sorting->remindable));
    if (count > 0 && page->role != STAFF_AUDITOR)
        today_add_link(page, NULL,
                       is_one ? TEXT_REMIND_ONE
                              : page_format_text(page, TEXT_REMIND_SOME,
                                                 {"people", people_counted(page, (int64_t)count)}),
                       dated_url(line, "/renewals/remind", line->list));
}

/* ---- tasks ---- */

static bool has_paid_after_lapsing(const json_t *person)
{
    const json_t *payments = json_object_get(person, "payments");
    wf_date last_day = people_int(person, "missedUntil");
    return last_day && ANY_IN(one, payments, people_int(one, "on") > last_day);
}

/* A line about one person names them, and its button says the act. */
static void name_the_one(struct page *page, const char *list, const json_t *person,
                         struct staff_todo *todo)
{
    const char *id = todo->person = wf_text_in(person, "id");
    todo->name = people_name(page, person);
    if (strcmp(list, "to-confirm") == 0) {
        bool owes = wf_number_in(person, "feeOwed") > 0;
        todo->button = owes ? TEXT_ENTER_PAYMENT : TEXT_ENTER_MEMBERSHIP;
        todo->button_url = staff_url(page, "/people/%s/%s", id, owes ? "payment" : "membership");
    } else if (strcmp(list, "money-left") == 0 && people_is_overdue(person) &&
               has_paid_after_lapsing(people_one(page, id))) {
        todo->title = TEXT_TODO_PAID_LAPSED;
        todo->detail = TEXT_TODO_PAID_LAPSED_DETAIL;
        todo->button = TEXT_TODO_BRING_BACK;
        todo->button_url = staff_url(page, "/renewals/bring-back?person=%s", id);
    } else if (!todo->button_url) {
        todo->button_url = staff_url(page, "/people/%s", id);
    }
}

/* The first near deadline of the line's people, so that a task is as urgent as the line that it replaces.  0: none. */
static wf_date near_deadline(const struct line *line)
{
    wf_date first = 0;
    for (const struct staff_deadline *one = people_deadlines; one->name; one++) {
        json_t *those = one->is_past ? NULL : those_on(line, one->name);
        if (json_object_size(those) > 0)
            first = (wf_date)wf_earlier(
                first, people_int(found_in(view_of(line->page, "deadlines", those), one), "first"));
    }
    return first;
}

static void todo_list(const struct line *line, struct staff_todo todo)
{
    struct page *page = line->page;
    size_t count = json_object_size(line->people);
    const json_t *person = the_one(line);
    /* The key has the size of the whole list, so someone who only changes lines is no news. */
    int listed = (int)json_object_size(json_object_get(line->sorting->lists, line->list));
    todo.key = page_format(page, "%s/%d%s", line->list, todo.due ? (int)todo.due : listed,
                           todo.key ? todo.key : "");
    todo.url = url_of(line, "/renewals", line->list);
    todo.due = (wf_date)wf_earlier(todo.due, near_deadline(line));
    if (strcmp(line->list, "money-left") == 0 && ANY_IN(row, rows_of(line), people_is_overdue(row)))
        todo.detail = page_format(page, "%s %s", TEXT_TODO_SOME_LAPSED, todo.detail);
    if (person)
        name_the_one(page, line->list, person, &todo);
    todo.title = page_format_text(
        page, todo.title,
        {"people", todo.name ? page_format_text(page, TEXT_NAME_HAS, {"name", todo.name})
                             : wf_counted(count, TEXT_PERSON_HAS, TEXT_PEOPLE_HAVE)});
    /* The acts are on a person's page, and a list of several only leads there. */
    if (!todo.button_url)
        todo.button = TEXT_SEE_PEOPLE;
    staff_todo(page, &todo);
}

/* A few deaths or addresses get a line each. */
static void todo_each(const struct line *line, struct staff_todo todo)
{
    struct page *page = line->page;
    bool has_died = strcmp(line->list, "died") == 0;
    const char *detail = todo.detail;
    const json_t *rows = rows_of(line);
    FOR_EACH_IN (person, rows) {
        todo.person = wf_text_in(person, "id");
        todo.name = people_name(page, person);
        todo.key = page_format(page, "%s/%s", has_died ? "died" : "address", todo.person);
        todo.title = page_format_text(page, has_died ? TEXT_TODO_DEATH : TEXT_TODO_NO_ADDRESS,
                                      {"name", todo.name});
        todo.url = staff_url(page, "/people/%s", todo.person);
        struct line own = {page, line->sorting, line->list,
                           page_keep(page, json_pack("{s:b}", todo.person, true))};
        if (!has_died) {
            todo.detail = page_format(page, "%s %s", people_unreachable(person), detail);
            todo.button_url = staff_url(page, "/people/%s/contact", todo.person);
        }
        todo.due = has_died ? near_deadline(&own) : people_int(person, "finishBy");
        staff_todo(page, &todo);
        add_links(&own);
    }
}

static void describe_audits(struct page *page, const json_t *summary, struct staff_todo *todo)
{
    int64_t short_ones = people_count(summary, "short"),
            failed = people_count(summary, "audit-failed"),
            waiting = people_count(summary, "audit-waits");
    wf_date since = people_int(summary, "auditWaitsSince");
    todo->key = failed ? page_format(page, "/%d", (int)failed) : ""; /* a failure is news */
    if (waiting) { /* So are records, since no deadline will bring the line back. */
        todo->key = page_format(page, "%s/records/%d/%d", todo->key, (int)waiting, (int)since);
        todo->since = wf_policy_midnight(page->book, page->policy, since);
    }
    todo->detail = page_format_text(page, todo->detail,
                                    {"people", short_ones ? people_counted(page, short_ones) : ""},
                                    {"failed", failed ? people_counted(page, failed) : ""},
                                    {"waiting", waiting ? people_counted(page, waiting) : ""});
    todo->due = people_int(summary, "auditUntil");
}

static void todo_task(const struct line *line, const struct task *task)
{
    struct page *page = line->page;
    bool is_unreachable = strcmp(task->list, "unreachable") == 0;
    const json_t *summary = counts_all_of(line, line->list)
                                ? people_summary(page)
                                : view_of(page, "summary", line->people);
    wf_date day = task->since ? people_int(summary, task->since) : 0;
    struct staff_todo todo = {.key = task->is_each_news ? page_format(page, "/%d", (int)day) : "",
                              .title = task->title,
                              .detail = task->detail,
                              .button = task->button,
                              .since = day ? wf_policy_midnight(page->book, page->policy, day) : 0};
    if ((is_unreachable || strcmp(task->list, "died") == 0) &&
        json_object_size(line->people) <= NAMED_LINES_MAX) {
        todo_each(line, todo);
        return;
    }
    const json_t *unreachable = is_unreachable ? rows_of(line) : NULL;
    FOR_EACH_IN (person, unreachable)
        todo.due = (wf_date)wf_earlier(todo.due, people_int(person, "finishBy"));
    if (strcmp(task->list, "noticed") == 0)
        todo.button_url = staff_url(page, "/renewals/notices");
    if (strcmp(task->list, "audited") == 0)
        describe_audits(page, summary, &todo);
    todo_list(line, todo);
    add_links(line);
}

/* Each sanction at another association has a line of its own, which takes the person off no other line.  A later
 * sanction has another key, so it is news even if the first was set aside. */
static void todo_sanctions_elsewhere(struct page *page, const json_t *person,
                                     struct staff_todo todo)
{
    const json_t *sanctions = json_object_get(person, "sanctionsElsewhere");
    todo.detail = TEXT_TODO_SANCTION_DETAIL;
    FOR_EACH_IN (one, sanctions) {
        const char *code = wf_text_in(one, "association");
        const struct wf_association *other = wf_policy_association(page->book, code);
        todo.key = page_format(page, "sanction/%s/%s/%lld", todo.person, code,
                               (long long)wf_number_in(one, "toldAt"));
        todo.title = page_format_text(page, TEXT_TODO_SANCTION, {"name", todo.name},
                                      {"association", other ? other->name : code});
        staff_todo(page, &todo);
    }
}

static void todo_reversals(struct page *page, const json_t *person, struct staff_todo todo)
{
    const json_t *reversals = page_keep(page, people_reversals(page, person));
    todo.detail = TEXT_TODO_REVERSAL_DETAIL;
    FOR_EACH_IN (one, reversals) {
        todo.key = page_format(page, "reversal/%s/%s", todo.person, wf_text_in(one, "what"));
        todo.title = page_format_text(page, TEXT_TODO_REVERSAL, {"name", todo.name},
                                      {"what", wf_text_in(one, "what")});
        todo.since = wf_number_in(one, "at");
        staff_todo(page, &todo);
    }
}

static void todo_notices(struct page *page)
{
    g_autoptr(GPtrArray) ids =
        people_ids(page, WF_MESSAGE_PEOPLE_READ, json_pack("{s:b}", "withNotices", true));
    const json_t *rows = people_rows(page, ids, 0, PEOPLE_BULK_MAX);
    FOR_EACH_IN (person, rows) {
        const char *id = wf_text_in(person, "id");
        struct staff_todo todo = {.url = staff_url(page, "/people/%s", id),
                                  .button = TEXT_OPEN,
                                  .person = id,
                                  .name = people_name(page, person)};
        todo_sanctions_elsewhere(page, person, todo);
        todo_reversals(page, person, todo);
        if (wf_flag_in(person, "claimsHistory"))
            person_history_claim_today(page, todo);
    }
}

/* ---- deadlines, and all others who have not renewed ---- */

static void todo_deadline(const struct line *line, const struct staff_deadline *deadline)
{
    struct page *page = line->page;
    const json_t *person = the_one(line);
    const json_t *days =
        found_in(view_of(page, "deadlines", counts_all_of(line, line->list) ? NULL : line->people),
                 deadline);
    json_t *found =
        json_pack("{s:I s:i s:i s:s s:s}", "count", (json_int_t)json_object_size(line->people),
                  "first", people_int(days, "first"), "last", people_int(days, "last"), "person",
                  wf_text_in(person, "id"), "name", person ? people_name(page, person) : "");
    staff_deadline(page, deadline, url_of(line, "/renewals", line->list), page_keep(page, found));
    add_links(line);
}

/* The news and the dates beside the lines are about everyone. */
static void add_deadline_beside(struct page *page, struct staff_deadline deadline)
{
    if (deadline.detail && !deadline.is_past)
        return;
    deadline.detail = NULL;
    staff_deadline(page, &deadline, staff_url(page, "/renewals?list=%s", deadline.name),
                   found_in(view_of(page, "deadlines", NULL), &deadline));
}

static void todo_owing(const struct line *line)
{
    struct page *page = line->page;
    const json_t *summary = people_summary(page), *cycle = json_object_get(summary, "dates");
    wf_date due = people_int(cycle, people_int(cycle, "due") < page->today ? "lastDay" : "due");
    if (due < page->today)
        due = 0; /* only people with more time are left, each with their own date */
    if (json_object_size(intersection(page, line->people, line->sorting->remindable)) == 0)
        return;
    todo_list(line, (struct staff_todo){.title = TEXT_TODO_OWING,
                                        .detail = page_format_text(
                                            page, TEXT_TODO_OWING_DETAIL,
                                            {"date", due ? staff_day(page, due) : ""},
                                            {"reminded", people_day(page, summary, "remindedOn")}),
                                        .button = TEXT_REMIND_THEM,
                                        .button_url = url_of(line, "/renewals/remind", line->list),
                                        .due = due});
}

void people_lines_today(struct page *page)
{
    struct sorting sorting;
    todo_notices(page);
    if (!sort_people(page, &sorting))
        return;
    for (const struct task *task = tasks; task->list; task++) {
        struct line line = line_of(page, &sorting, task->list);
        if (json_object_size(line.people) > 0)
            todo_task(&line, task);
    }
    for (const struct staff_deadline *one = people_deadlines; one->name; one++) {
        struct line line = line_of(page, &sorting, one->name);
        if (json_object_size(line.people) > 0)
            todo_deadline(&line, one);
        add_deadline_beside(page, *one);
    }
    struct line rest = line_of(page, &sorting, "owing");
    todo_owing(&rest);
}
