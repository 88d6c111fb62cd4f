/* The page Renewals, which shows a coordinator who still owes a renewal: the counts, the coming dates, and one list of
 * people, chosen by ?list=.  The counts and dates are from the `summary` that the renewal program gives of the
 * association.
 *
 * people_today(), at the end, gathers all that this area puts on Today, the home page.  Most of its lines are made in
 * other files; those for duplicate records, and the figures and dates beside the lines, are made here. */
#include "lines/people_lines.h"

#include "applications/applications.h"
#include "today/today.h"

#include "deadlines_texts.def"
#include "people_texts.def"

/* ---- what happens by itself ---- */

static void add_date(struct page *page, json_t *dates, const char *label, wf_date date)
{
    if (date >= page->today)
        wf_append(dates, json_pack("{s:s s:s s:i}", "label", label, "day", staff_day(page, date),
                                   "date", date));
}

/* The due date that the page shows for the association.  If most people owe a renewal, it is their
 * actual date, since an import extends everyone's.  Otherwise it is the policy's date: the
 * extensions of a few late payers must not look like the association's deadline. */
static wf_date common_due(const json_t *summary)
{
    int64_t owing = people_count(summary, "owing");
    bool is_most = owing > 1 && 2 * owing > people_count(summary, "endorsed");
    return people_int(json_object_get(summary, "dates"), is_most ? "due" : "usualDue");
}

static json_t *next_dates(struct page *page, const json_t *summary, bool with_reminders)
{
    const json_t *cycle = json_object_get(summary, "dates"),
                 *reminders = json_object_get(cycle, "reminders");
    wf_date due = people_int(cycle, "due"), last_day = people_int(cycle, "lastDay"),
            listed_until = people_int(cycle, "listedUntil");
    json_t *dates = page_keep(page, json_array());
    add_date(page, dates, TEXT_OPENS, people_int(cycle, "opensOn"));
    for (size_t i = 0; with_reminders && i < json_array_size(reminders); i++)
        add_date(page, dates, TEXT_REMINDER,
                 (wf_date)json_integer_value(json_array_get(reminders, i)));
    add_date(page, dates, TEXT_DUE, common_due(summary));
    if (last_day > due && people_int(cycle, "lateFee") > 0)
        add_date(page, dates,
                 page_format_text(page, TEXT_LATE_FEE,
                                  {"amount", staff_money(page, people_int(cycle, "lateFee"))}),
                 due + 1);
    add_date(page, dates, TEXT_NAMES_LEAVE, listed_until + 1);
    if (last_day > listed_until)
        add_date(page, dates, TEXT_LAST_DAY, last_day);
    return dates;
}

/* ---- the page ---- */

static json_t *tabs_model(struct page *page, const json_t *summary, const char *current)
{
    static const char *const lists[] = {"endorsed",  "owing", "not-begun", "missing",
                                        "more-time", "late",  "lapsed",    "inactive"};
    json_t *tabs = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
        wf_append(tabs, json_pack("{s:s s:s s:I s:b}", "list", lists[i], "label",
                                  people_list_title(page, lists[i]), "count",
                                  (json_int_t)people_count(summary, lists[i]), "is_current",
                                  strcmp(lists[i], current) == 0));
    return tabs;
}

static void add_summary(struct page *page, json_t *model, const json_t *summary)
{
    static const char *const labels[] = {TEXT_SHARE_COMPLETE, TEXT_SHARE_BEGUN,
                                         TEXT_SHARE_NOT_BEGUN};
    wf_date due = common_due(summary);
    int64_t owing = people_count(summary, "owing"), held = people_count(summary, "held");
    int64_t begun = people_count(summary, "missing") + people_count(summary, "more-time");
    const int64_t shares[] = {people_count(summary, "complete"), begun, owing - begun};
    wf_put_formatted(
        model, "stamp", due < page->today ? TEXT_STAMP_PASSED : TEXT_STAMP,
        {"people", wf_counted(people_count(summary, "endorsed"), TEXT_PERSON_IS, TEXT_PEOPLE_ARE)},
        {"date", due ? staff_day(page, due) : ""});
    wf_put_text(model, "shares", owing > 0 ? people_shares(page, shares, labels) : "");
    int64_t unconfirmed = people_count(summary, "unconfirmed");
    wf_put_text(model, "unconfirmed", unconfirmed > 0 ? people_counted(page, unconfirmed) : "");
    wf_put_flag(model, "is_stand_in", page->is_stand_in);
    wf_put_flag(model, "is_new",
                !page->is_stand_in &&
                    people_count(summary, "endorsed") + people_count(summary, "lapsed") + owing ==
                        0);
    wf_put_text(model, "held",
                held > 0 ? wf_counted(held, TEXT_REMINDER_LEAVES, TEXT_REMINDERS_LEAVE) : "");
    wf_put_text(model, "held_until",
                staff_undo_clock(page, wf_number_in(summary, "heldUntil"), WF_UNDO_PLAIN));
    (void)json_object_set(model, "dates", next_dates(page, summary, true));
}

/* What narrows a list, for the links that lead on from it. */
static const char *filter_of(struct page *page)
{
    static const char *const names[] = {"year", "endorsement", "import", "from", "line"};
    const char *filter = "";
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        if (wf_id_is_valid(page_field(page, names[i])))
            filter = page_format(page, "%s&%s=%s", filter, names[i], page_field(page, names[i]));
    }
    return filter;
}

/* Shows a person's own due date where it differs from the usual one.  An import extends dates
 * without a grant by staff, and reminders name the extended date. */
static void add_own_dates(struct page *page, json_t *models, const json_t *rows,
                          const json_t *summary)
{
    wf_date due = people_int(json_object_get(summary, "dates"), "usualDue");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *person = json_array_get(rows, i);
        bool is_late = people_int(person, "due") < page->today;
        if (is_late || people_int(person, "due") != due)
            wf_put_text(json_array_get(models, i), is_late ? "own_last_day" : "own_due",
                        people_day(page, person, "finishBy"));
    }
}

void renewals_page(struct page *page)
{
    static const char *const owing[] = {"owing", "not-begun", "missing", "more-time", "late", NULL};
    const json_t *summary = people_summary(page);
    const char *list = page_field(page, "list");
    if (list[0] && !people_list_title(page, list)) {
        page_not_found(page);
        return;
    }
    if (!list[0] && !summary)
        return;
    if (!list[0])
        list = people_count(summary, "owing") > 0 ? "owing" : "endorsed";
    g_autoptr(GPtrArray) ids = people_list_on_line(page, list);
    const json_t *rows = people_rows(page, ids, staff_offset(page), staff_page_rows(page));
    if (!rows || !summary)
        return;
    json_t *model = json_pack("{s:o s:o s:s s:s s:s}", "tabs", tabs_model(page, summary, list),
                              "rows", people_row_models(page, rows), "list", list, "filter",
                              filter_of(page), "pages", staff_pages(page, ids->len));
    add_summary(page, model, summary);
    add_own_dates(page, json_object_get(model, "rows"), rows, summary);
    wf_put_flag(model, "is_of_line", page_field(page, "line")[0]);
    wf_put_text(model, "list_title", people_list_title(page, list));
    wf_put_text(model, "list_kind",
                page_field(page, "endorsement")[0]
                    ? people_title(page, people_kind_read(page, page_field(page, "endorsement")))
                    : "");
    wf_put_text(model, "people", ids->len > 0 ? people_counted(page, ids->len) : "");
    wf_put_flag(model, "is_owing", g_strv_contains(owing, list));
    wf_put_flag(model, "can_remind",
                g_strv_contains(owing, list) && people_count(summary, "remindable") > 0);
    wf_put_flag(model, "has_owing", staff_find(rows, "isOwing", json_true()) != NULL);
    wf_put_flag(model, "has_overdue", ANY_IN(row, rows, people_is_overdue(row)));
    wf_put_flag(model, "is_debt", strcmp(list, "debt") == 0 || strcmp(list, "return-fee") == 0);
    wf_put_flag(model, "is_lapsed",
                strcmp(list, "lapsed") == 0 || strcmp(list, "ended-listing") == 0 ||
                    g_str_has_suffix(list, "-late"));
    wf_put_flag(model, "all_renewed",
                !page->is_stand_in && g_strv_contains(owing, list) &&
                    people_count(summary, "owing") == 0);
    page_show(page, "people_renewals.html", TEXT_RENEWALS, model);
}

/* ---- Today ---- */

static void todo_doubles(struct page *page, const json_t *pairs)
{
    FOR_EACH_IN (pair, pairs) {
        const char *url = staff_url(page, "/people/%s/join?other=%s", wf_text_in(pair, "id"),
                                    wf_text_in(pair, "other"));
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "twice/%s", wf_text_in(pair, "other")),
                             .title = page_format_text(page, TEXT_TODO_TWICE,
                                                       {"name", people_name(page, pair)}),
                             .detail = TEXT_TODO_TWICE_DETAIL,
                             .url = staff_url(page, "/people/%s", wf_text_in(pair, "id")),
                             .button = TEXT_COMPARE,
                             .person = wf_text_in(pair, "id"),
                             .name = people_name(page, pair),
                             .button_url = url});
    }
}

/* A caveat for the count of renewals since the last visit.  Renewal stores only the day of a
 * completion, so the coordinator may already have seen those from the day of that visit. */
static const char *maybe_seen(struct page *page, int64_t completed)
{
    wf_date visit = staff_deadline_span(page).visit;
    if (!today_visit_before(page))
        return NULL;
    const json_t *later = people_view(page, WF_MESSAGE_RENEWALS_READ, "summary",
                                      json_pack("{s:i}", "since", visit + 1));
    int64_t count = later ? completed - wf_number_in(later, "completed") : 0;
    return count > 0 ? TEXT_MAYBE_SEEN : NULL;
}

static void add_beside(struct page *page, const json_t *summary)
{
    const json_t *dates = next_dates(page, summary, false);
    int64_t completed = wf_number_in(summary, "completed"), owing = people_count(summary, "owing");
    if (completed > 0)
        staff_beside(
            page, &(struct staff_beside){.side = STAFF_CHANGED,
                                         .url = staff_url(page, "/renewals?list=completed&from=%d",
                                                          (int)staff_deadline_span(page).visit),
                                         .figure = maybe_seen(page, completed),
                                         .label = wf_counted(completed, TEXT_RENEWAL_COMPLETED,
                                                             TEXT_RENEWALS_COMPLETED)});
    if (owing > 0)
        staff_beside(page, &(struct staff_beside){.side = STAFF_OTHERS,
                                                  .url = staff_url(page, "/renewals?list=owing"),
                                                  .label = TEXT_RENEWALS,
                                                  .figure = people_counted(page, owing)});
    FOR_EACH_IN (one, dates) {
        staff_beside(page, &(struct staff_beside){.side = STAFF_DATES,
                                                  .label = wf_text_in(one, "label"),
                                                  .date = people_int(one, "date")});
    }
}

void people_today(struct page *page)
{
    person_erasures_today(page);
    person_joins_today(page);
    const json_t *summary = people_summary(page);
    const json_t *doubles = people_view(page, WF_MESSAGE_PEOPLE_READ, "doubles", NULL);
    people_lines_today(page);
    if (!summary || !doubles)
        return;
    if (!page->is_stand_in)
        people_imports_today(page, json_object_get(summary, "imports"));
    todo_doubles(page, json_object_get(doubles, "pairs"));
    if (!page->is_stand_in)
        inactive_today(page, summary);
    people_deadlines_today(page, summary);
    add_beside(page, summary);
}
