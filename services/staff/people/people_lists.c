/* Lists to download, and the board's figures of a year. */
#include "people.h"

#include "wf_branding.h"

#include "people_texts.def"

void lists_page(struct page *page)
{
    page_show(page, "people_lists.html", TEXT_LISTS, json_pack("{s:b}", "narrow", true));
}

/* ---- downloads ---- */

static void write_label(struct wf_sheet *sheet, const json_t *person)
{
    wf_sheet_text(sheet, wf_text_in(person, "name"));
    wf_sheet_text(sheet, wf_text_in(person, "postal"));
    wf_sheet_text(sheet, wf_text_in(person, "email"));
    wf_sheet_end_row(sheet);
}

static void write_endorsements(struct page *page, struct wf_sheet *sheet, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    for (size_t i = 0; i < json_array_size(held); i++) {
        const json_t *one = json_array_get(held, i);
        if (strcmp(page->id, "endorsed") == 0 && people_int(one, "status") != PEOPLE_STATUS(ACTIVE))
            continue;
        wf_sheet_text(sheet, wf_text_in(person, "name"));
        wf_sheet_text(sheet, wf_text_in(person, "email"));
        wf_sheet_text(sheet, people_title(page, one));
        wf_sheet_date(sheet, people_iso(page, people_int(one, "endorsedOn")));
        wf_sheet_date(sheet, people_iso(page, people_int(one, "heldUntil")));
        wf_sheet_text(sheet, people_status(one));
        wf_sheet_text(sheet, people_list_title(page, wf_text_in(person, "stage")));
        wf_sheet_text(sheet, wf_text_in(person, "missing"));
        wf_sheet_date(sheet, people_iso(page, people_int(person, "remindedOn")));
        wf_sheet_text(sheet, wf_text_in(person, "id"));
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
    g_autoptr(GPtrArray) ids = people_list(page, list);
    const json_t *rows = people_rows(page, ids, 0, ids ? ids->len : 0);
    if (!rows)
        return;
    struct wf_sheet *sheet = wf_sheet_create(people_list_title(page, list));
    people_sheet_row(sheet, is_labels ? TEXT_LABEL_HEADINGS : TEXT_LIST_HEADINGS);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        if (is_labels)
            write_label(sheet, json_array_get(rows, i));
        else
            write_endorsements(page, sheet, json_array_get(rows, i));
    }
    people_download(page, page->id, &sheet);
}

/* ---- the figures ---- */

static const struct figure {
    const char *name, *list;
} figures[] = {{"applied", "/applications?event=applied"},
               {"endorsed", "/applications?event=endorsed"},
               {"deferred", "/applications?event=deferred"},
               {"renewed", "/renewals?list=renewed"},
               {"lapsed", "/renewals?list=lapsed-in"}};
enum { FIGURES = G_N_ELEMENTS(figures) };

struct year {
    const json_t *files, *renewals;
    int64_t totals[FIGURES];
    json_t *rows;
};

static json_t *cells_model(struct page *page, const int64_t counts[static FIGURES],
                           const char *filter)
{
    json_t *cells = json_array();
    for (size_t i = 0; i < FIGURES; i++) {
        const char *url =
            staff_url(page, "%s&year=%d%s", figures[i].list, (int)people_year(page), filter);
        (void)json_array_append_new(
            cells, json_pack("{s:I s:s s:s}", "count", (json_int_t)counts[i], "url",
                             counts[i] ? url : "", "label", figures[i].name));
    }
    return cells;
}

static const json_t *files_of_kind(struct page *page, const json_t *rows, const char *kind)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        if (strcmp(
                page_format(page, "%s-%s", wf_text_in(row, "category"), wf_text_in(row, "ageLine")),
                kind) == 0)
            return row;
    }
    return NULL;
}

static void add_kind(struct page *page, struct year *year, int32_t category, int32_t age_line)
{
    const char *kind = people_kind(page, category, age_line);
    const json_t *files = files_of_kind(page, json_object_get(year->files, "rows"), kind);
    int64_t counts[FIGURES], all = 0;
    for (size_t i = 0; i < FIGURES; i++) {
        const char *of_renewals =
            page_format(page, "%s %d %d", figures[i].name, (int)category, (int)age_line);
        counts[i] =
            wf_number_in(files, figures[i].name) + wf_number_in(year->renewals, of_renewals);
        year->totals[i] += counts[i];
        all += counts[i];
    }
    if (all > 0)
        (void)json_array_append_new(
            year->rows,
            json_pack("{s:s s:o}", "endorsement", people_title(page, people_kind_read(page, kind)),
                      "cells",
                      cells_model(page, counts, page_format(page, "&endorsement=%s", kind))));
}

static const char *association_name(struct page *page)
{
    struct wf_branding branding;
    struct wf_error error = {0};
    return wf_branding_read(page->intake, page->policy, &branding, &error) == 0
               ? page_format(page, "%s", branding.name)
               : page->policy->name;
}

void figures_page(struct page *page)
{
    int number = people_year(page);
    const json_t *summary = people_summary(page);
    struct year year = {.files = page_ask(page, WF_MESSAGE_FILES_ASKED, "intake",
                                          json_pack("{s:s s:s}", "view", "figures", "year",
                                                    page_format(page, "%d", number))),
                        .renewals = people_view(page, WF_MESSAGE_RENEWALS_READ, "figures",
                                                json_pack("{s:i}", "year", number))};
    if (!summary || !year.files || !year.renewals)
        return;
    year.rows = json_array();
    for (int32_t line = ENDORSE__V1__AGE_LINE__IMH; line <= ENDORSE__V1__AGE_LINE__ECMH; line++) {
        for (int32_t category = 1; category < WF_CATEGORIES; category++)
            add_kind(page, &year, category, line);
    }
    json_t *model =
        json_pack("{s:o s:o s:i s:i s:s s:s}", "rows", year.rows, "totals",
                  cells_model(page, year.totals, ""), "year", number, "earlier", number - 1, "day",
                  staff_day(page, page->today), "association_name", association_name(page));
    if (number < wf_date_to_civil(page->today).year)
        wf_put_number(model, "later", number + 1);
    wf_put_text(model, "endorsed",
                wf_counted(people_count(summary, "endorsed"), TEXT_PERSON_IS, TEXT_PEOPLE_ARE));
    page_show(page, "people_figures.html", TEXT_FIGURES, model);
}
