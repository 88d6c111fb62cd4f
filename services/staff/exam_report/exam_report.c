/* The registrar's report to the board on one sitting of the exam, or one year: pass rates, the time to a result, and
 * how often readers agree.  Intake gives a row for each attempt, and the rates and times are counted here.  The exam
 * program counts the agreement, and the page does without it if that program is silent.  Part one of the exam is scored
 * by its correct answers, and part two is the essays.  See SPEC.md, "The exam's report". */
#include "exam_report.h"

#include "wf_category_names.h"

#include "report_texts.def"

struct period {
    const char *from, *until, *title;
};

static wf_date day_in(const json_t *row, const char *name)
{
    wf_date day = 0;
    return wf_date_parse(wf_text_in(row, name), &day) ? day : 0;
}

/* The percentage, rounded to the nearest whole number; 0 if `all` is 0. */
static int percent_of(int64_t part, int64_t all)
{
    return all ? (int)((200 * part + all) / (2 * all)) : 0;
}

/* ---- pass rates ---- */

static void count_in(json_t *table, const char *label, const json_t *attempt)
{
    if (!json_object_get(table, label))
        wf_put(table, label, json_pack("{s:s}", "label", label));
    json_t *row = json_object_get(table, label);
    bool sat_one = wf_flag_in(attempt, "satOne"), sat_two = wf_flag_in(attempt, "satTwo");
    wf_put_more(row, "all", 1);
    wf_put_more(row, "all_passed", wf_flag_in(attempt, "passed"));
    wf_put_more(row, "one", sat_one);
    wf_put_more(row, "one_passed",
                sat_one && strcmp(wf_text_in(attempt, "partOne"), "passed") == 0);
    wf_put_more(row, "two", sat_two);
    wf_put_more(row, "two_passed",
                sat_two && strcmp(wf_text_in(attempt, "partTwo"), "passed") == 0);
}

static void add_rows(struct page *page, json_t *rows, json_t *table)
{
    static const char *const columns[] = {"all", "one", "two"};
    const char *label = NULL;
    json_t *row = NULL;
    json_object_foreach(table, label, row)
    {
        wf_put_number(row, "bar",
                      percent_of(wf_number_in(row, "all_passed"), wf_number_in(row, "all")));
        for (size_t i = 0; i < G_N_ELEMENTS(columns); i++) {
            int64_t all = wf_number_in(row, columns[i]),
                    passed = wf_number_in(row, page_format(page, "%s_passed", columns[i]));
            wf_put_formatted(row, page_format(page, "%s_rate", columns[i]),
                             all ? TEXT_REPORT_RATE : TEXT_REPORT_NONE, {"part", wf_number(passed)},
                             {"all", wf_number(all)},
                             {"percent", wf_number(percent_of(passed, all))});
        }
        (void)json_array_append(rows, row);
    }
}

/* Adds the pass rates of all attempts, and then each breakdown that has more than one row. */
static void add_rates(struct page *page, json_t *model, const json_t *attempts)
{
    enum { ALL, BY_ATTEMPT, BY_CATEGORY, BY_ASSOCIATION, BY_SITTING, TABLES };
    json_t *tables = page_keep(page, json_pack("[{}{}{}{}{}]")), *rows = json_array();
    FOR_EACH_IN (attempt, attempts) {
        const char *const labels[TABLES] = {
            TEXT_REPORT_ALL,
            wf_number_in(attempt, "attempt") > 1 ? TEXT_REPORT_RETAKE : TEXT_REPORT_FIRST,
            wf_category_title(page->policy ? wf_policy_edition(page->policy, page->today) : NULL,
                              (int)wf_number_in(attempt, "categoryNumber"),
                              wf_age_line_find(wf_text_in(attempt, "ageLine"))),
            wf_text_in(attempt, "association"), staff_day(page, day_in(attempt, "on"))};
        for (size_t k = 0; k < TABLES; k++)
            count_in(json_array_get(tables, k), labels[k], attempt);
    }
    for (size_t k = 0; k < TABLES; k++) {
        if (k == ALL || json_object_size(json_array_get(tables, k)) > 1)
            add_rows(page, rows, json_array_get(tables, k));
    }
    wf_put(model, "rates", rows);
    wf_put(model, "everyone", json_incref(json_array_get(rows, 0)));
}

/* ---- time to result ---- */

static const char *format_days(struct page *page, int64_t hundredths)
{
    return page_format(page, "%s", wf_hundredths(hundredths, TEXT_REPORT_DAY, TEXT_REPORT_DAYS));
}

/* The {days} from a day of each attempt to its result, in order. */
static const json_t *waits_since(struct page *page, const json_t *attempts, const char *since)
{
    json_t *waits = page_keep(page, json_array());
    FOR_EACH_IN (attempt, attempts) {
        wf_date from = day_in(attempt, since), result = day_in(attempt, "firstResultOn");
        if (from && result)
            wf_append(waits, json_pack("{s:i}", "days", MAX(result - from, 0)));
    }
    return staff_sorted(page, waits, "days");
}

static int64_t wait_at(const json_t *waits, size_t index)
{
    return wf_number_in(json_array_get(waits, index), "days");
}

/* The median in words, or "". The sum of the two middle waits times 50 is their mean in hundredths. */
static const char *median_of(struct page *page, const json_t *waits)
{
    size_t count = json_array_size(waits);
    return count ? format_days(page,
                               50 * (wait_at(waits, (count - 1) / 2) + wait_at(waits, count / 2)))
                 : "";
}

static void add_times(struct page *page, json_t *model, const json_t *attempts)
{
    static const int starts[] = {0, 15, 29, 43, 57, INT_MAX};
    const json_t *waits = waits_since(page, attempts, "on");
    size_t count = json_array_size(waits), at = 0;
    json_t *spans = json_array();
    for (const int *start = starts; *start != INT_MAX; start++) {
        int64_t within = 0;
        for (; at < count && wait_at(waits, at) < start[1]; at++)
            within++;
        wf_append(spans,
                  json_pack("{s:s s:i s:i}", "label",
                            page_format_text(
                                page, start[1] == INT_MAX ? TEXT_REPORT_LONGER : TEXT_REPORT_WITHIN,
                                {"from", wf_number(*start)}, {"through", wf_number(start[1] - 1)}),
                            "count", (int)within, "bar", percent_of(within, (int64_t)count)));
    }
    wf_put(model, "spans", spans);
    wf_put_text(model, "median", median_of(page, waits));
    wf_put_text(model, "longest", format_days(page, 100 * wait_at(waits, count - 1)));
    wf_put_text(model, "median_scoring", median_of(page, waits_since(page, attempts, "essaysOn")));
    wf_put_optional(model, "undated",
                    count < json_array_size(attempts) ? wf_number(json_array_size(attempts) - count)
                                                      : NULL);
}

/* ---- agreement ---- */

json_t *exam_report_range(struct page *page, const json_t *criterion, const char *name)
{
    const json_t *range = json_object_get(criterion, name);
    int min = percent_of(wf_number_in(range, "least"), wf_number_in(criterion, "papers")),
        max = percent_of(wf_number_in(range, "most"), wf_number_in(criterion, "papers"));
    return json_pack("{s:i s:i s:s}", "least", min, "most", max, "said",
                     min == max
                         ? page_format(page, "%d%%", min)
                         : page_format_text(page, TEXT_REPORT_RANGE, {"least", wf_number(min)},
                                            {"most", wf_number(max)}));
}

/* Forms that share their rules may still give a criterion different titles. */
static const char *title_of(struct page *page, const json_t *forms, const json_t *rubric,
                            const char *criterion)
{
    const char *titles = "";
    FOR_EACH_IN (form, forms) {
        const char *title = wf_text_in(json_object_get(form, "criteria"), criterion);
        if (wf_flag_in(json_object_get(rubric, "forms"), wf_text_in(form, "name")) &&
            !strstr(titles, title))
            titles = page_join(page, titles, " / ", title);
    }
    return titles[0] ? titles : criterion;
}

static void put_count(json_t *model, const char *name, int64_t count)
{
    wf_put_text(model, name, count > 0 ? wf_number(count) : "");
}

static void add_agreement(struct page *page, json_t *model, const struct period *period)
{
    const json_t *forms = json_object_get(
        page_ask(page, WF_MESSAGE_ESSAYS_ASKED, "intake", json_pack("{s:s}", "view", "forms")),
        "rows");
    const json_t *answer =
        page_query(page, &(struct page_call){WF_MESSAGE_EXAM_AGREEMENT_ASKED, "exam/office/report",
                                             .is_optional = true,
                                             .data = json_pack("{s:s s:s}", "from", period->from,
                                                               "until", period->until)})
            ->json;
    json_t *rows = json_array(), *rubric = NULL, *criterion = NULL;
    const char *pack = NULL, *id = NULL;
    json_object_foreach(json_object_get(answer, "rubrics"), pack, rubric)
    {
        json_object_foreach(json_object_get(rubric, "criteria"), id, criterion)
        {
            wf_append(rows,
                      json_pack("{s:s s:s s:o s:o}", "label", title_of(page, forms, rubric, id),
                                "papers", wf_number(wf_number_in(criterion, "papers")), "same",
                                exam_report_range(page, criterion, "same"), "near",
                                exam_report_range(page, criterion, "near")));
        }
    }
    wf_put(model, "criteria", rows);
    wf_put_flag(model, "is_silent", !answer);
    put_count(model, "others", wf_number_in(answer, "papers") - wf_number_in(answer, "counted"));
    put_count(model, "waiting", wf_number_in(answer, "waiting"));
    put_count(model, "beyond", wf_number_in(answer, "beyond"));
}

/* ---- the page ---- */

/* Unless one is asked for, it is the year of the last sitting that has been held. */
static bool read_period(struct page *page, const json_t *sittings, struct period *period)
{
    const char *sitting = page_field(page, "sitting"), *year = page_field(page, "year");
    wf_date day = 0;
    /* Take the first sitting not in the future. Past the end, `day` is 0, which gives the current year. */
    for (size_t i = 0; !year[0]; i++) {
        day = day_in(json_array_get(sittings, i), "on");
        if (day <= page->today)
            year = page_format(page, "%d", (int)wf_date_to_civil(day ? day : page->today).year);
    }
    period->from = sitting[0] ? sitting : page_format(page, "%s-01-01", year);
    period->until = sitting[0] ? sitting : page_format(page, "%s-12-31", year);
    day = wf_day_to_look_up(period->from);
    if (day == WF_NO_DATE)
        return false;
    period->title =
        page_format_text(page, sitting[0] ? TEXT_REPORT_OF_SITTING : TEXT_REPORT_OF_YEAR,
                         {"year", year}, {"day", staff_day(page, day)});
    return true;
}

static void add_sittings(struct page *page, json_t *model, const json_t *sittings,
                         const struct period *period)
{
    static const char *const open[] = {"missing", "held", "slow", "scoring", "appeal", "lost"};
    json_t *years = json_array(), *days = json_array();
    int64_t pending = 0, absent = 0;
    for (size_t i = 0; i < json_array_size(sittings); i++) {
        const json_t *sitting = json_array_get(sittings, i),
                     *stages = json_object_get(sitting, "stages");
        const char *on = wf_text_in(sitting, "on");
        if (strncmp(on, wf_text_in(json_array_get(sittings, i - 1), "on"), strlen("2026")) != 0)
            wf_append(years, json_string(page_format(page, "%.4s", on)));
        if (strncmp(on, period->from, strlen("2026")) == 0)
            wf_append(days, json_pack("{s:s s:s}", "on", on, "label",
                                      staff_day(page, day_in(sitting, "on"))));
        if (strcmp(on, period->from) < 0 || strcmp(on, period->until) > 0)
            continue;
        absent += wf_number_in(stages, "absent");
        for (size_t k = 0; k < G_N_ELEMENTS(open); k++)
            pending += wf_number_in(stages, open[k]);
    }
    wf_put(model, "years", years);
    wf_put(model, "days", days);
    put_count(model, "pending", pending);
    put_count(model, "absent", absent);
}

/* Returns the attempts that count for the rates, by date, and adds the numbers of the others to the model. An exam
 * taken elsewhere, and a failure that only a deadline gave, say nothing about this one. */
static const json_t *counted_of(struct page *page, json_t *model, const json_t *all)
{
    json_t *counted = page_keep(page, json_array());
    int64_t elsewhere = 0, lapsed = 0, appealed = 0;
    FOR_EACH_IN (attempt, all) {
        elsewhere += wf_flag_in(attempt, "isElsewhere");
        lapsed += wf_flag_in(attempt, "isLapsed");
        appealed += wf_number_in(attempt, "appeals") > 0;
        if (!wf_flag_in(attempt, "isElsewhere") && !wf_flag_in(attempt, "isLapsed"))
            (void)json_array_append(counted, attempt);
    }
    put_count(model, "elsewhere", elsewhere);
    put_count(model, "lapsed", lapsed);
    put_count(model, "appealed", appealed);
    return staff_sorted(page, counted, "on");
}

static void show_report(struct page *page)
{
    struct period period = {0};
    const json_t *sittings =
        json_object_get(staff_ask_list(page, WF_MESSAGE_EXAMINEES_ASKED, "intake",
                                       json_pack("{s:s}", "view", "sittings")),
                        "rows");
    if (!sittings || !read_period(page, sittings, &period)) {
        page_not_found(page);
        return;
    }
    const json_t *all = staff_ask_list(
        page, WF_MESSAGE_EXAMINEES_ASKED, "intake",
        json_pack("{s:s s:s s:s}", "view", "attempts", "from", period.from, "until", period.until));
    json_t *model =
        json_pack("{s:s s:s s:s}", "heading", period.title, "day", staff_day(page, page->today),
                  "office", staff_association_name(page, page->association));
    add_agreement(page, model, &period);
    add_sittings(page, model, sittings, &period);
    const json_t *attempts = counted_of(page, model, json_object_get(all, "rows"));
    add_rates(page, model, attempts);
    add_times(page, model, attempts);
    page_show(page, "exam_report.html", period.title, model);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/exam-report", STAFF_REGISTRAR, show_report}, {0}};
static const struct staff_link links[] = {{STAFF_MENU, 64, "/A/exam-report", TEXT_REPORT_MENU, ""},
                                          {0}};

const struct staff_area exam_report_area = {.routes = routes, .links = links};
