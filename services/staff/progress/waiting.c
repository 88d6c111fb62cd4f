/* The page that stands in for a download or a trial run that takes more than a few seconds (page_work.c).  It has the
 * address of that page, so the gate asks for the same role at each visit. */
#include "staff_visit.h"

#include "progress_texts.def"

static const char *count_of(struct page *page, const struct page_progress *progress)
{
    if (!progress->all)
        return progress->step[0] ? progress->step : TEXT_WAITING_STEP;
    return page_format_text(page, TEXT_WAITING_COUNT, {"step", progress->step},
                            {"done", wf_number(progress->done)}, {"all", wf_number(progress->all)});
}

/* The address that began the work. */
static const char *first_url(struct page *page)
{
    const char *query = page->web.query, *end = g_strrstr(query, "&" PAGE_WAITING "=");
    return end ? page_format(page, "%s?%.*s", page->web.path, (int)(end - query), query)
               : page->web.path;
}

/* A browser that gets a file keeps showing the page before it.  So that page says that the wait is over, and only then
 * fetches the result. */
void staff_show_waiting(struct page *page)
{
    struct page *detached = page_visit_detached(page, page_field(page, PAGE_WAITING));
    if (!detached) {
        page_show_status(page, 410, "waiting.html", TEXT_WAITING_GONE,
                         json_pack("{s:b s:s}", "narrow", true, "first_url", first_url(page)));
        return;
    }
    struct page_progress progress = page_work_progress(detached);
    if (progress.is_over && page_field(page, "fetch")[0]) {
        page_hand_over(page, detached);
        return;
    }
    const char *fetch_url = page_format(page, "%s?%s&fetch=1", page->web.path, page->web.query);
    page_show(page, "waiting.html", progress.is_over ? TEXT_WAITING_OVER : TEXT_WAITING,
              json_pack("{s:b s:b s:s* s:s s:b s:I s:I}", "narrow", true, "is_working",
                        !progress.is_over, "fetch_url", progress.is_over ? fetch_url : NULL,
                        "count", count_of(page, &progress), "has_count", progress.all > 0, "done",
                        (json_int_t)progress.done, "all", (json_int_t)progress.all));
    if (page->web.run.response.status == 200)
        http_field(&page->web.run.response, "Refresh",
                   progress.is_over ? page_format(page, "0; url=%s", fetch_url) : "1");
}
