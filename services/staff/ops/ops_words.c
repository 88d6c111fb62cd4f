/* Small pieces of the models. */
#include "ops.h"

const char *ops_moment(struct page *page, wf_time time)
{
    if (!time)
        return "";
    return page_format_text(page, TEXT_MOMENT, {"date", staff_day_of(page, time)},
                            {"time", staff_clock(page, time)});
}

json_t *ops_with_code(const char *sentence)
{
    g_auto(GStrv) pieces = g_strsplit(sentence, "`", -1);
    json_t *parts = json_array();
    for (size_t i = 0; pieces[i]; i++)
        wf_append(parts, json_pack("{s:s}", i % 2 ? "code" : "words", pieces[i]));
    return parts;
}

json_t *ops_add_row(json_t *model, const char *list)
{
    json_t *row = json_object();
    wf_append(staff_list_in(model, list), row);
    return row;
}

const char *ops_sought(struct page *page)
{
    const char *find = page_field(page, "find");
    return !*find || wf_id_is_valid(find) ? find : "?";
}

void ops_add_weeks(struct page *page, json_t *counts, json_t *model)
{
    const char *monday = NULL;
    json_t *count = NULL;
    json_object_foreach(counts, monday, count)
    {
        wf_date date = wf_day_to_look_up(monday);
        json_t *week = ops_add_row(model, "weeks");
        wf_put_text(week, "monday", date != WF_NO_DATE ? staff_day(page, date) : "");
        wf_put_formatted(week, "about", json_integer_value(count) ? TEXT_AT_LEAST : TEXT_A_FEW,
                         {"count", wf_number(json_integer_value(count))});
        wf_put_flag(model, "any_weeks", true);
    }
}

const char *ops_unless_zero(struct page *page, int64_t count)
{
    return count ? page_format(page, "%s", wf_number(count)) : "";
}

/* Each page view of an auditor is an entry in the Record, so theirs stand still.  A session ends
 * at a fixed time, which refreshing does not move. */
void ops_show_live(struct page *page, const char *name, const char *title, const char *query,
                   json_t *model)
{
    struct wf_clock *clock = wf_worker_clock(page->web.worker);
    bool refreshes = !page_field(page, "still")[0] && page->role != STAFF_AUDITOR;
    wf_put_text(model, "heading", title);
    wf_put_text(model, "checked", ops_moment(page, clock->wall(clock)));
    wf_put_text(model, "choices", query);
    wf_put_flag(model, "refreshes", refreshes);
    page_show(page, name, title, model);
    if (refreshes && page->web.run.response.status == 200)
        http_field(&page->web.run.response, "Refresh", "30");
}
