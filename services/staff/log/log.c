/* The page and the downloads of the Record, the log of who on the staff did what, and why.  Each association has its
 * own Record, and so has operations.  Intake keeps the entries (its messages call them "deeds"), filters them, and
 * flags what the reader may not see.  This file puts them in words and groups them by day.  staff_record.c writes them.
 * See SPEC.md, "The Record". */
#include "staff_subject.h"

#include "wf_sheet.h"

#include "log_texts.def"

enum { ROWS_MAX = 10000, DAYS_MAX = 3660 };

static json_t *filter_of(struct page *page)
{
    guint64 days = 0;
    (void)g_ascii_string_to_unsigned(page_field(page, "days"), 10, 1, DAYS_MAX, &days, NULL);
    return json_pack("{s:s, s:s, s:i, s:I}", "word", page_field(page, "word"), "about",
                     page_field(page, "about"), "roles", (int)wf_role_of(page_field(page, "who")),
                     "since", (json_int_t)(days ? page->web.now - (wf_time)days * WF_DAY : 0));
}

/* The newest entries that match, at most `max`.  NULL: not yet. */
static json_t *read_entries(struct page *page, size_t max)
{
    json_t *filter = filter_of(page);
    wf_put_number(filter, "limit", (int64_t)max);
    const json_t *list =
        staff_ask_list(page, WF_MESSAGE_DEEDS_ASKED,
                       page_format(page, "intake/deeds/%s", page->association), filter);
    wf_time broken_at = wf_number_in(list, "brokenAt");
    if (broken_at)
        staff_alarm(page, TEXT_BROKEN,
                    page_format_text(page, TEXT_BROKEN_SINCE,
                                     {"date", broken_at > 0 ? staff_day_of(page, broken_at) : ""}),
                    NULL);
    return json_object_get(list, "rows");
}

void log_add_subject(struct page *page, json_t *row, const json_t *entry)
{
    const char *about = wf_text_in(entry, "about"), *url = "";
    const char *id = strchr(about, '/') ? strchr(about, '/') + 1 : about;
    const char *name = wf_text_in(entry, "aboutName");
    if (g_str_has_prefix(about, "application/")) {
        about = name[0] ? page_format_text(page, TEXT_NAMED_FILE, {"name", name}, {"number", id})
                        : page_format_text(page, TEXT_FILE, {"number", id});
        url = staff_url(page, "/applications/%s", id);
    } else if (g_str_has_prefix(about, "person/")) {
        about = name[0] ? name : page_format_text(page, TEXT_PERSON, {"number", id});
        url = staff_url(page, "/people/%s", id);
    } else if (g_str_has_prefix(about, "material/")) {
        about = TEXT_MATERIAL_VERSION;
        url = staff_url(page, "/materials/%s", id);
    } else if (g_str_has_prefix(about, "restore/")) {
        wf_put_text(row, "about", TEXT_WHAT_WAS_LOST);
        wf_put_text(row, "url", staff_url(page, "/restores/%s", id));
        return;
    } else if (json_object_get(entry, "isAboutErased")) {
        about = TEXT_ERASED;
    } else {
        about = g_str_has_prefix(about, "account/") ? staff_name(page, id) : id;
    }
    wf_put_text(row, "about", about);
    wf_put_text(row, "url", page->policy ? url : "");
}

static const char *mark_of(struct page *page, const json_t *entry)
{
    wf_time undone = wf_number_in(entry, "undoneAt");
    if (undone)
        return page_format_text(page, TEXT_UNDONE, {"date", staff_day_of(page, undone)},
                                {"time", staff_clock(page, undone)});
    if (wf_number_in(entry, "state") == RECORD_STATE(BEGUN))
        return TEXT_UNFINISHED;
    return wf_number_in(entry, "state") == RECORD_STATE(REFUSED) ? TEXT_REFUSED : "";
}

static void hide_row(json_t *row, bool is_own)
{
    (void)json_object_update_new(
        row, json_pack("{s:s, s:s, s:s, s:s, s:s, s:b}", "who", TEXT_SOMEONE, "role", "", "what",
                       is_own ? TEXT_OWN_CASE : TEXT_OWN_NAME, "result", "", "reason",
                       TEXT_CONFIDENTIAL, "isWithheld", true));
}

static json_t *row_of(struct page *page, json_t *entry)
{
    const char *association = wf_text_in(entry, "association");
    const char *role = staff_role_name((unsigned)wf_number_in(entry, "role"));
    json_t *row = json_copy(entry);
    wf_put_text(row, "clock", staff_clock(page, wf_number_in(entry, "time")));
    wf_put_text(row, "who",
                json_object_get(entry, "isByErased")
                    ? TEXT_ERASED
                    : staff_actor_name(page, wf_text_in(entry, "actor")));
    wf_put_text(row, "role",
                strcmp(association, page->association) == 0
                    ? role
                    : page_format(page, "%s, %s", role, association));
    wf_put_text(row, "mark", mark_of(page, entry));
    if (wf_flag_in(entry, "isWithheld"))
        wf_put_text(row, "reason", TEXT_WITHHELD);
    if (json_object_get(entry, "hidden"))
        hide_row(row, staff_is(entry, "hidden", STAFF_OWN_CASE));
    log_add_subject(page, row, entry);
    return row;
}

static json_t *by_day(struct page *page, const json_t *entries, size_t from, size_t end)
{
    json_t *days = json_array(), *rows = NULL;
    wf_date last = WF_NO_DATE;
    for (size_t i = from; i < end; i++) {
        json_t *entry = json_array_get(entries, i);
        wf_date date = staff_date_of(page, wf_number_in(entry, "time"));
        if (date != last) {
            rows = json_array();
            wf_append(days, json_pack("{s:s, s:o}", "day", staff_day(page, date), "rows", rows));
        }
        wf_append(rows, row_of(page, entry));
        last = date;
    }
    return days;
}

static void show_record(struct page *page)
{
    size_t offset = MIN(staff_offset(page), ROWS_MAX - STAFF_PAGE_ROWS),
           end = MIN(offset + staff_page_rows(page), ROWS_MAX);
    const json_t *entries = read_entries(page, end + 1);
    if (!entries)
        return;
    if (json_array_size(entries) > ROWS_MAX)
        staff_alarm(page, "", page_format_text(page, TEXT_TOO_DEEP, {"most", wf_number(ROWS_MAX)}),
                    NULL);
    json_t *model = json_pack("{s:o}", "days",
                              by_day(page, entries, offset, MIN(end, json_array_size(entries))));
    wf_put_text(model, "query", page->web.query);
    wf_put_text(model, "all", staff_all_url(page));
    wf_put_optional(model, "previous", offset ? staff_page_url(page, offset - 1) : NULL);
    wf_put_optional(model, "next",
                    end < MIN(json_array_size(entries), ROWS_MAX) ? staff_page_url(page, end)
                                                                  : NULL);
    wf_put_text(model, "pages",
                offset || end < json_array_size(entries) ? page_render(page, "pages.html", model)
                                                         : "");
    page_show(page, "record.html", TEXT_TITLE, model);
}

static struct wf_sheet *sheet_of(struct page *page, const json_t *entries)
{
    static const struct wf_value columns[] = {
        {"clock", TEXT_COLUMN_TIME}, {"who", TEXT_COLUMN_WHO},     {"role", TEXT_COLUMN_ROLE},
        {"what", TEXT_COLUMN_WHAT},  {"about", TEXT_COLUMN_ABOUT}, {"result", TEXT_COLUMN_RESULT},
        {"mark", TEXT_COLUMN_MARK},  {"reason", TEXT_COLUMN_WHY}};
    struct wf_sheet *sheet = wf_sheet_create(TEXT_MENU);
    wf_sheet_text(sheet, TEXT_COLUMN_DAY);
    for (size_t k = 0; k < G_N_ELEMENTS(columns); k++)
        wf_sheet_text(sheet, columns[k].value);
    wf_sheet_end_row(sheet);
    FOR_EACH_IN (entry, entries) {
        json_auto_t *row = row_of(page, entry);
        wf_sheet_date(sheet, staff_iso(page, staff_date_of(page, wf_number_in(row, "time"))));
        for (size_t k = 0; k < G_N_ELEMENTS(columns); k++)
            wf_sheet_text(sheet, wf_text_in(row, columns[k].name));
        wf_sheet_end_row(sheet);
    }
    return sheet;
}

static void download_record(struct page *page)
{
    const char *name = strrchr(page->web.path, '/') + 1;
    enum wf_sheet_format format = g_str_has_suffix(name, ".csv") ? WF_SHEET_CSV : WF_SHEET_XLSX;
    const json_t *entries = read_entries(page, ROWS_MAX + 1);
    struct wf_buffer file = {0};
    if (json_array_size(entries) > ROWS_MAX) {
        page_problem(page, "days",
                     page_format_text(page, TEXT_TOO_MANY, {"most", wf_number(ROWS_MAX)}));
        show_record(page);
        return;
    }
    struct wf_sheet *sheet = sheet_of(page, entries);
    staff_record(page, &(struct staff_record_entry){.what = TEXT_RECORD_DOWNLOAD});
    if (!page_is_waiting(page) && wf_sheet_write(sheet, format, &file, NULL) == 0)
        staff_download(page, name, wf_sheet_media_type(format), wf_buffer_bytes(&file));
    wf_sheet_free(&sheet);
    wf_buffer_fini(&file);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/record", STAFF_COORDINATOR | STAFF_AUDITOR, show_record},
    {STAFF_GET, "/A/record.xlsx", STAFF_COORDINATOR | STAFF_AUDITOR, download_record},
    {STAFF_GET, "/A/record.csv", STAFF_COORDINATOR | STAFF_AUDITOR, download_record},
    {STAFF_GET, "/ops/record", STAFF_OPERATIONS | STAFF_AUDITOR, show_record},
    {STAFF_GET, "/ops/record.xlsx", STAFF_OPERATIONS | STAFF_AUDITOR, download_record},
    {STAFF_GET, "/ops/record.csv", STAFF_OPERATIONS | STAFF_AUDITOR, download_record},
    {0},
};
static const struct staff_link links[] = {
    {STAFF_MORE_PEOPLE, 90, "/A/record", TEXT_TITLE, TEXT_HINT},
    {STAFF_MENU, 90, "/ops/record", TEXT_MENU, NULL},
    {0},
};

const struct staff_area log_area = {.routes = routes, .links = links};
