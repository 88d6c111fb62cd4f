/* Lists to download. */
#include "lines/people_lines.h"

#include "people_texts.def"

void lists_page(struct page *page)
{
    page_show(page, "people_lists.html", TEXT_LISTS,
              json_pack("{s:b s:o}", "narrow", true, "left_out", workbook_left_out()));
}

/* ---- downloads ---- */

const char *people_unlisted_heading(void)
{
    return TEXT_UNLISTED_HEADING;
}

/* The others get no "No", which would claim a choice that an applicant may never have made. */
void people_mark_unlisted(struct wf_sheet *sheet, bool is_unlisted)
{
    wf_sheet_text(sheet, is_unlisted ? TEXT_UNLISTED_MARK : "");
}

json_t *people_unlisted(struct page *page)
{
    g_autoptr(GPtrArray) ids =
        people_ids(page, WF_MESSAGE_RENEWALS_READ, json_pack("{s:s}", "list", "unlisted"));
    json_t *unlisted = ids ? page_keep(page, json_object()) : NULL;
    for (guint i = 0; ids && i < ids->len; i++)
        wf_put_flag(unlisted, ids->pdata[i], true);
    return unlisted;
}

static void write_label(struct wf_sheet *sheet, const json_t *person)
{
    wf_sheet_text(sheet, wf_text_in(person, "name"));
    wf_sheet_text(sheet, wf_text_in(person, "postal"));
    wf_sheet_text(sheet, wf_text_in(person, "email"));
    people_mark_unlisted(sheet, wf_flag_in(person, "unlisted"));
    wf_sheet_end_row(sheet);
}

static void write_endorsements(struct page *page, struct wf_sheet *sheet, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    bool has_email = wf_text_in(person, "email")[0] != '\0';
    wf_date last_day = MAX(people_int(person, "finishBy"), people_int(person, "lateUntil"));
    FOR_EACH_IN (one, held) {
        if ((strcmp(page->id, "endorsed") == 0 && !people_is_active(one)) ||
            (strcmp(page->id, "lapsed") == 0 && people_int(one, "status") != PEOPLE_STATUS(LAPSED)))
            continue;
        wf_sheet_text(sheet, wf_text_in(person, "name"));
        wf_sheet_text(sheet, wf_text_in(person, "email"));
        wf_sheet_text(sheet, people_title(page, one));
        wf_sheet_date(sheet, staff_iso(page, people_endorsed_on(one)));
        wf_sheet_date(sheet, staff_iso(page, people_due(one)));
        wf_sheet_text(sheet, people_status(one));
        wf_sheet_text(sheet, people_stage(page, person));
        wf_sheet_text(sheet, people_still_missing(page, person));
        wf_sheet_date(sheet, staff_iso(page, has_email ? people_int(person, "remindedOn") : 0));
        wf_sheet_text(sheet, wf_text_in(person, "id"));
        wf_sheet_date(sheet, staff_iso(page, wf_flag_in(person, "isWaiting") ? 0 : last_day));
        people_mark_unlisted(sheet, wf_flag_in(person, "unlisted"));
        wf_sheet_end_row(sheet);
    }
}

void people_sheet_row(struct wf_sheet *sheet, const char *cells)
{
    g_auto(GStrv) texts = g_strsplit(cells, "|", 0);
    for (char **text = texts; *text; text++)
        wf_sheet_date(sheet, *text);
    wf_sheet_end_row(sheet);
}

void lists_download(struct page *page)
{
    bool is_labels = strcmp(page->id, "labels") == 0;
    const char *list = is_labels ? "endorsed" : page->id;
    if (!people_list_title(page, list)) {
        page_not_found(page);
        return;
    }
    g_autoptr(GPtrArray) ids = people_list_on_line(page, list);
    const json_t *rows = people_rows(page, ids, 0, ids ? ids->len : 0);
    if (!rows)
        return;
    struct wf_sheet *sheet = wf_sheet_create(people_list_title(page, list));
    people_sheet_row(sheet, page_join(page, is_labels ? TEXT_LABEL_HEADINGS : TEXT_LIST_HEADINGS,
                                      "|", people_unlisted_heading()));
    FOR_EACH_IN (row, rows) {
        if (is_labels)
            write_label(sheet, row);
        else
            write_endorsements(page, sheet, row);
    }
    people_download(page, page->id, &sheet);
}
