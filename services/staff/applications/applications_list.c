/* The list of applications ("files"), as a page or a spreadsheet.  It shows the coordinator each one's stage, whom it
 * waits for, and for how long.  Intake filters and counts the rows; this file passes the filters on and adds the words.
 * The same list serves a search by name and, with ?event=, the applications behind a figure or a deadline. */
#include "applications.h"

#include "people/people.h"
#include "wf_sheet.h"

#include "applications_texts.def"

enum { FILTER_MAX = 254, FOUND_MAX = 150, LONG_WAIT_DAYS = 28, ROWS_AT_ONCE = 200 };
static const char *const filters[] = {"endorsement", "waits", "year", "event",
                                      "person",      "from",  "until"};

/* The list's address with its filters, and without the name that was searched for. */
static const char *list_url(struct page *page, const char *stage)
{
    const char *url = staff_url(page, "/applications?stage=%s", wf_id_is_valid(stage) ? stage : "");
    for (size_t i = 0; i < G_N_ELEMENTS(filters); i++) {
        if (wf_id_is_valid(page_field(page, filters[i])))
            url = page_format(page, "%s&%s=%s", url, filters[i], page_field(page, filters[i]));
    }
    return url;
}

static const char *filter(struct page *page, const char *name)
{
    const char *value = page_field(page, name);
    return strlen(value) > FILTER_MAX ? "?" : value; /* matches nothing */
}

/* A search, and the list behind a figure, take in closed files too. */
static const char *stage_wanted(struct page *page)
{
    const char *stage = filter(page, "stage");
    return filter(page, "name")[0] || (!stage[0] && filter(page, "event")[0]) ? "any" : stage;
}

static json_t *with_filters(struct page *page, json_t *arguments)
{
    wf_put_text(arguments, "find", filter(page, "name"));
    wf_put_text(arguments, "stage", stage_wanted(page));
    for (size_t i = 0; i < G_N_ELEMENTS(filters); i++)
        wf_put_optional(arguments, filters[i], filter(page, filters[i]));
    return arguments;
}

/* The list behind a figure of fees has the amounts that make up its sum. */
static bool shows_fees(struct page *page)
{
    return g_str_has_prefix(filter(page, "event"), "paid");
}

/* ---- as a spreadsheet ---- */

static void write_row(struct page *page, struct wf_sheet *sheet, const json_t *row,
                      const json_t *unlisted)
{
    wf_sheet_text(sheet, wf_text_in(row, "id"));
    wf_sheet_text(sheet, wf_text_in(row, "applicant_name"));
    wf_sheet_text(sheet, staff_email(page, wf_text_in(row, "applicant_id")));
    wf_sheet_text(sheet, wf_text_in(row, "endorsement"));
    wf_sheet_text(sheet, applications_stage_name(row));
    wf_sheet_text(sheet, applications_format_wait(page, row));
    wf_sheet_date(sheet, staff_iso(page, staff_date_of(page, wf_number_in(row, "since_at"))));
    wf_sheet_number(sheet, (double)wf_number_in(row, "rated"));
    wf_sheet_date(sheet, staff_iso(page, (wf_date)wf_number_in(row, "registered_on")));
    wf_sheet_date(sheet, staff_iso(page, (wf_date)wf_number_in(row, "submitted_on")));
    wf_sheet_text(sheet, wf_text_in(row, "sector"));
    wf_sheet_text(sheet, wf_text_in(row, "discipline"));
    if (shows_fees(page))
        wf_sheet_number(sheet, (double)wf_number_in(row, "paid_minor") / 100);
    people_mark_unlisted(sheet, wf_flag_in(unlisted, wf_text_in(row, "applicant_id")));
    wf_sheet_end_row(sheet);
}

/* A thread has the page write a few rows at a time, so that other pages come between. */
struct download {
    enum wf_sheet_format format;
    json_t *rows, *unlisted;
    size_t next; /* the first row that is not written yet */
    struct wf_sheet *sheet;
    struct wf_buffer file;
    bool is_written;
};

static void free_download(void *thing)
{
    struct download *download = thing;
    json_decref(download->rows);
    json_decref(download->unlisted);
    wf_sheet_free(&download->sheet);
    wf_buffer_fini(&download->file);
    g_free(download);
}

static void begin_sheet(struct page *page, void *argument)
{
    struct download *download = argument;
    json_t *list = applications_ask_bare_list(page, with_filters(page, json_object())),
           *unlisted = people_unlisted(page);
    if (page_is_waiting(page) || !list || !unlisted)
        return;
    download->rows = json_incref(json_object_get(list, "rows"));
    download->unlisted = json_incref(unlisted);
    const json_t *headings = page_keep(page, applications_choices("column", ""));
    FOR_EACH_IN (heading, headings)
        wf_sheet_text(download->sheet, wf_text_in(heading, "label"));
    if (shows_fees(page))
        wf_sheet_text(download->sheet, TEXT_PAID_COLUMN);
    wf_sheet_text(download->sheet, people_unlisted_heading());
    wf_sheet_end_row(download->sheet);
}

static void write_some_rows(struct page *page, void *argument)
{
    struct download *download = argument;
    size_t end = MIN(download->next + ROWS_AT_ONCE, json_array_size(download->rows));
    for (size_t i = download->next; i < end; i++)
        applications_dress(page, json_array_get(download->rows, i));
    if (page_is_waiting(page))
        return;
    for (size_t i = download->next; i < end; i++)
        write_row(page, download->sheet, json_array_get(download->rows, i), download->unlisted);
    download->next = end;
}

static void write_file(struct page_work *thread, void *context)
{
    struct download *download = context;
    bool goes_on = page_work_call(thread, begin_sheet, download);
    while (goes_on && download->next < json_array_size(download->rows))
        goes_on = page_work_call(thread, write_some_rows, download);
    download->is_written = goes_on && wf_sheet_write(download->sheet, download->format,
                                                     &download->file, &(struct wf_error){0}) == 0;
}

static void send_file(struct page *page, bool is_csv)
{
    struct download *download = page_stashed(page);
    if (!download) {
        download = g_new(struct download, 1);
        *download = (struct download){.format = is_csv ? WF_SHEET_CSV : WF_SHEET_XLSX,
                                      .sheet = wf_sheet_create(TEXT_APPLICATIONS)};
        page_stash(page, download, free_download);
    }
    if (!page_await_work(page, write_file, download))
        return;
    if (download->is_written)
        staff_download(page,
                       page_format(page, "applications-%s.%s", staff_iso(page, page->today),
                                   is_csv ? "csv" : "xlsx"),
                       wf_sheet_media_type(download->format), wf_buffer_bytes(&download->file));
    else
        page_done(page, list_url(page, stage_wanted(page)), TEXT_NO_DOWNLOAD);
}

/* ---- as a page ---- */

static void add_words(struct page *page, json_t *row)
{
    wf_time since = wf_number_in(row, "since_at");
    bool is_open = !staff_is(row, "stage", "closed");
    wf_put_text(row, "stage_name", applications_stage_name(row));
    wf_put_text(row, "waits_for", applications_format_wait(page, row));
    wf_put_text(row, "age", staff_age(page, since));
    wf_put_text(row, "paid", staff_money(page, wf_number_in(row, "paid_minor")));
    wf_put_flag(row, "is_mine", staff_is(row, "side", "me"));
    wf_put_flag(row, "is_late", is_open && page->web.now - since > LONG_WAIT_DAYS * WF_DAY);
    if (wf_number_in(row, "against") > 0)
        wf_put_text(row, "warning",
                    wf_counted(wf_number_in(row, "against"), TEXT_AGAINST_ONE, TEXT_AGAINST_MANY));
}

static json_t *tabs(struct page *page, const json_t *counts)
{
    json_t *list = applications_choices("stage", stage_wanted(page));
    FOR_EACH_IN (tab, list) {
        const char *stage = wf_text_in(tab, "value");
        wf_put_text(tab, "url", list_url(page, stage));
        wf_put_number(tab, "count", wf_number_in(counts, stage[0] ? stage : "open"));
    }
    return list;
}

void applications_list(struct page *page)
{
    bool is_search = filter(page, "name")[0];
    if (page_field(page, "format")[0]) {
        send_file(page, strcmp(page_field(page, "format"), "csv") == 0);
        return;
    }
    json_t *list = applications_ask_bare_list(
        page, with_filters(page, is_search ? json_pack("{s:i}", "limit", FOUND_MAX)
                                           : staff_this_page(page)));
    json_t *rows = json_object_get(list, "rows");
    size_t total = (size_t)wf_number_in(list, "total");
    applications_dress(page, rows); /* in place, since each run adds the same members */
    if (!list || page_is_waiting(page) ||
        (is_search && staff_open_only(page, rows, "applications", "id")))
        return;
    FOR_EACH_IN (row, rows)
        add_words(page, row);
    wf_put_flag(list, "is_search", is_search);
    wf_put_flag(list, "is_cut", is_search && total > json_array_size(rows));
    wf_put_text(list, "found", wf_counted(total, TEXT_APPLICATION_ONE, TEXT_APPLICATION_MANY));
    wf_put_formatted(list, "figure", applications_name("event", filter(page, "event")),
                     {"year", filter(page, "year")});
    wf_put_text(list, "sum",
                shows_fees(page)
                    ? staff_money(page, wf_number_in(json_object_get(list, "counts"), "paidMinor"))
                    : "");
    wf_put_text(list, "list_url", list_url(page, stage_wanted(page)));
    wf_put_text(list, "pages", is_search ? "" : staff_pages(page, total));
    wf_put(list, "tabs", tabs(page, json_object_get(list, "counts")));
    wf_put(list, "endorsements", applications_endorsements(page, filter(page, "endorsement")));
    wf_put(list, "sides", applications_choices("side", filter(page, "waits")));
    applications_show(page, "applications_list.html", TEXT_APPLICATIONS, list);
}

/* Filters go into the address, so that a bookmark is a saved view.  A name never does. */
void applications_search(struct page *page)
{
    if (filter(page, "name")[0])
        applications_list(page);
    else
        page_done(page, list_url(page, stage_wanted(page)), NULL);
}
