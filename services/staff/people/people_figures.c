/* The figures of one year that a coordinator reports to the association's board, and the list behind each figure.  Two
 * programs supply them: renewal counts endorsements and their fees, and intake counts applications ("files").  enum
 * figure names them all, with renewal's first.  A `kind` is one endorsement, that is, a category with an age line.
 *
 * Each count links to its list.  The lists of renewal's figures are served here, as a page or a spreadsheet; intake's
 * lead to the list of applications. */
#include "people.h"

#include "wf_branding.h"

#include "figures_texts.def"

enum { BAR_HEIGHT = 100 };

enum figure {
    START,
    ENDORSED,
    REINSTATED,
    MOVED_IN,
    LAPSED,
    LEFT,
    END,
    LISTED,
    RENEWED,
    OPEN,
    PAID,
    PAID_RETURN,
    APPLIED, /* intake's from here on */
    REAPPLIED,
    DEFERRED,
    FILES_PAID,
    FILES_PAID_RETURN,
    FIGURES
};
static const struct {
    const char *name, *label, *day; /* `day` heads the dates of its list */
} figures[FIGURES] = {[START] = {"start", TEXT_START, TEXT_SINCE},
                      [ENDORSED] = {"endorsed", TEXT_NEWLY, TEXT_ON},
                      [REINSTATED] = {"reinstated", TEXT_REINSTATED, TEXT_ON},
                      [MOVED_IN] = {"moved-in", TEXT_MOVED_IN, TEXT_ON},
                      [LAPSED] = {"lapsed", TEXT_MISSED, TEXT_OFF},
                      [LEFT] = {"left", TEXT_LEFT, TEXT_OFF},
                      [END] = {"end", TEXT_END, TEXT_SINCE},
                      [LISTED] = {"listed", TEXT_LISTED, TEXT_SINCE},
                      [RENEWED] = {"renewed", TEXT_RENEWED, TEXT_DUE_ON},
                      [OPEN] = {"open", TEXT_STILL_OPEN, TEXT_DUE_ON},
                      [PAID] = {"paid", TEXT_PAID_RENEWALS, TEXT_ON},
                      [PAID_RETURN] = {"paid-return", TEXT_PAID_RETURNS, TEXT_ON},
                      [APPLIED] = {"applied", TEXT_APPLIED, NULL},
                      [REAPPLIED] = {"reapplied", TEXT_REAPPLIED, NULL},
                      [DEFERRED] = {"deferred", TEXT_DEFERRED, NULL},
                      [FILES_PAID] = {"paid", TEXT_PAID_FILES, NULL},
                      [FILES_PAID_RETURN] = {"paid-return", TEXT_PAID_FILES_RETURNS, NULL}};

static bool is_money(enum figure figure)
{
    return figure == PAID || figure == PAID_RETURN;
}

static bool is_running(const struct page *page, int year)
{
    return year >= wf_date_to_civil(page->today).year;
}

static const char *label_of(const struct page *page, enum figure figure, int year)
{
    return figure == END && is_running(page, year) ? TEXT_NOW : figures[figure].label;
}

/* ---- the page ---- */

struct year {
    int number;
    const json_t *renewals, *files; /* renewal's counts, and intake's rows */
};

/* `kind` is {"category", "ageLine"}, or NULL for all. */
static const char *code_of(struct page *page, const json_t *kind)
{
    return kind ? people_kind_of(page, kind) : "";
}

static int64_t of_files(struct page *page, const struct year *year, const char *name,
                        const json_t *kind)
{
    int64_t sum = 0;
    FOR_EACH_IN (row, year->files) {
        const char *code =
            page_format(page, "%s-%s", wf_text_in(row, "category"), wf_text_in(row, "ageLine"));
        if (!kind || strcmp(code, code_of(page, kind)) == 0)
            sum += wf_number_in(row, name);
    }
    return sum;
}

static int64_t count_of(struct page *page, const struct year *year, enum figure figure,
                        const json_t *kind)
{
    const char *name = figures[figure].name;
    if (figure >= APPLIED)
        return of_files(page, year, name, kind);
    if (kind)
        name = page_format(page, "%s %d %d", name, (int)people_int(kind, "category"),
                           (int)people_int(kind, "ageLine"));
    return wf_number_in(year->renewals, name);
}

static json_t *cell_of(struct page *page, const struct year *year, enum figure figure,
                       const json_t *kind)
{
    int64_t count = count_of(page, year, figure, kind);
    const char *url = staff_url(
        page, figure >= APPLIED ? "/applications?event=%s&year=%d%s%s" : "/figures/%s?year=%d%s%s",
        figures[figure].name, year->number, kind ? "&endorsement=" : "", code_of(page, kind));
    return json_pack("{s:s s:s s:s}", "count", wf_number(count), "url", count ? url : "", "label",
                     label_of(page, figure, year->number));
}

/* The columns end with FIGURES. */
static json_t *cells_of(struct page *page, const struct year *year, const enum figure *columns,
                        const json_t *kind)
{
    json_t *cells = json_array();
    for (; *columns != FIGURES; columns++)
        wf_append(cells, cell_of(page, year, *columns, kind));
    return cells;
}

/* A row for each endorsement that has a number, and one for all. */
static const char *table_of(struct page *page, const struct year *year, const char *caption,
                            const enum figure *columns)
{
    json_t *rows = json_array();
    for (int32_t line = ENDORSE__V1__AGE_LINE__IMH; line <= ENDORSE__V1__AGE_LINE__ECMH; line++) {
        for (int32_t category = 1; category < WF_CATEGORIES; category++) {
            const json_t *kind = people_kind_read(page, people_kind(page, category, line));
            int64_t all = 0;
            for (const enum figure *column = columns; *column != FIGURES; column++)
                all += count_of(page, year, *column, kind);
            if (all > 0)
                wf_append(rows, json_pack("{s:s s:o}", "heading", people_title(page, kind), "cells",
                                          cells_of(page, year, columns, kind)));
        }
    }
    json_t *totals = cells_of(page, year, columns, NULL);
    wf_append(rows, json_pack("{s:s s:O}", "heading", TEXT_ALL, "cells", totals));
    return page_render(page, "people_figures_table.html",
                       page_keep(page, json_pack("{s:s s:o s:o}", "caption", caption, "columns",
                                                 totals, "rows", rows)));
}

/* The share of the year's renewals that came in, rounded to the nearest percent; "" until one has come in or lapsed.
 * Rounding never gives 100% unless everyone renewed, or 0% unless no one did. */
static const char *rate_of(struct page *page, const struct year *year)
{
    int64_t renewed = count_of(page, year, RENEWED, NULL),
            settled = renewed + wf_number_in(year->renewals, "missed");
    int64_t all = settled + count_of(page, year, OPEN, NULL);
    if (!settled)
        return "";
    int64_t nearest = (200 * renewed + all) / (2 * all);
    return page_format(page, "%d%%",
                       (int)CLAMP(nearest, renewed > 0 ? 1 : 0, renewed < all ? 99 : 100));
}

/* The oldest first.  Before the records begin, only those who stayed are known, so those years are left out. */
static json_t *years_of(struct page *page, const json_t *answer, int last)
{
    static const enum figure columns[] = {ENDORSED, RENEWED, LAPSED, END, FIGURES};
    const json_t *all = json_object_get(answer, "years");
    int first = wf_date_to_civil(people_int(answer, "knownSince")).year;
    json_t *rows = json_array();
    int64_t max = 1;
    for (int i = 0; i < (int)json_array_size(all) && last - i >= first; i++)
        max = MAX(max, wf_number_in(json_array_get(all, (size_t)i), figures[END].name));
    for (int i = 0; i < (int)json_array_size(all) && last - i >= first; i++) {
        struct year year = {last - i, json_array_get(all, (size_t)i), NULL};
        int64_t end = count_of(page, &year, END, NULL),
                came = count_of(page, &year, ENDORSED, NULL);
        (void)json_array_insert_new(rows, 0,
                                    json_pack("{s:i s:o s:s s:s s:I s:I}", "number", year.number,
                                              "cells", cells_of(page, &year, columns, NULL), "rate",
                                              rate_of(page, &year), "total", wf_number(end), "bar",
                                              (json_int_t)(BAR_HEIGHT * end / max), "new_bar",
                                              (json_int_t)(BAR_HEIGHT * MIN(came, end) / max)));
    }
    return rows;
}

static void add_fees(struct page *page, json_t *model, const struct year *year)
{
    static const enum figure kinds[] = {PAID, FILES_PAID, PAID_RETURN, FILES_PAID_RETURN};
    json_t *fees = staff_put_list(model, "fees");
    int64_t all = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        const char *sum = page_format(page, "%sMinor", figures[kinds[i]].name);
        bool is_renewals = kinds[i] < APPLIED;
        int64_t count = count_of(page, year, kinds[i], NULL),
                minor = is_renewals ? wf_number_in(year->renewals, sum)
                                    : of_files(page, year, sum, NULL);
        /* Most years have no reinstatement, or only one of the two kinds. */
        if (count == 0 && kinds[i] != PAID && kinds[i] != FILES_PAID)
            continue;
        json_t *cell = cell_of(page, year, kinds[i], NULL);
        wf_put_text(cell, "amount", staff_money(page, minor));
        wf_put_text(cell, "count",
                    is_renewals ? wf_counted(count, TEXT_PAYMENT, TEXT_PAYMENTS)
                                : wf_counted(count, TEXT_FILE, TEXT_FILES));
        wf_append(fees, cell);
        all += minor;
    }
    wf_put_text(model, "received", staff_money(page, all));
}

static const char *association_name(struct page *page)
{
    struct wf_branding branding;
    struct wf_error error = {0};
    return wf_branding_read(page->intake, page->policy, &branding, &error) == 0
               ? page_format(page, "%s", branding.name)
               : page->policy->name;
}

static const json_t *ask_files(struct page *page, int year)
{
    return page_ask(
        page, WF_MESSAGE_FILES_ASKED, "intake",
        json_pack("{s:s s:s}", "view", "figures", "year", page_format(page, "%d", year)));
}

static const json_t *ask_renewals(struct page *page, int year)
{
    return people_view(page, WF_MESSAGE_RENEWALS_READ, "figures", json_pack("{s:i}", "year", year));
}

/* The last year in which something happened, or else this one.  An import's old dates are no such thing. */
static int last_year_with_figures(struct page *page)
{
    static const enum figure events[] = {ENDORSED, REINSTATED, MOVED_IN,         LAPSED,  LEFT,
                                         RENEWED,  PAID,       PAID_RETURN,      APPLIED, REAPPLIED,
                                         DEFERRED, FILES_PAID, FILES_PAID_RETURN};
    int now = people_year(page);
    const json_t *renewals = ask_renewals(page, now), *years = json_object_get(renewals, "years");
    int first = wf_date_to_civil(people_int(renewals, "knownSince")).year;
    for (int back = 0; back < (int)json_array_size(years) && !page_is_waiting(page); back++) {
        struct year year = {now - back,
                            now - back < first ? NULL : json_array_get(years, (size_t)back),
                            json_object_get(ask_files(page, now - back), "rows")};
        for (size_t i = 0; i < G_N_ELEMENTS(events); i++) {
            if (count_of(page, &year, events[i], NULL) > 0)
                return year.number;
        }
    }
    return now;
}

void figures_explained_page(struct page *page)
{
    page_show(page, "people_figures_explained.html", TEXT_EXPLAINED,
              json_pack("{s:i s:b}", "year", people_year(page), "narrow", true));
}

void figures_page(struct page *page)
{
    static const enum figure registry[] = {START,  ENDORSED, REINSTATED, MOVED_IN,
                                           LAPSED, LEFT,     END,        FIGURES},
                             work[] = {APPLIED, REAPPLIED, DEFERRED, RENEWED, OPEN, FIGURES};
    static const enum figure past[] = {START, LISTED, END, FIGURES},
                             running[] = {START, END, FIGURES};
    int number = page_field(page, "year")[0] ? people_year(page) : last_year_with_figures(page);
    const json_t *files = ask_files(page, number), *renewals = ask_renewals(page, number);
    if (!files || !renewals || page_is_waiting(page))
        return;
    struct year year = {number, json_array_get(json_object_get(renewals, "years"), 0),
                        json_object_get(files, "rows")};
    json_t *years = years_of(page, renewals, number);
    json_t *model = json_pack(
        "{s:i s:i s:s s:s s:o s:o s:s s:o s:b}", "year", number, "earlier", number - 1, "day",
        staff_day(page, page->today), "association_name", association_name(page), "headline",
        cells_of(page, &year, is_running(page, number) ? running : past, NULL), "work",
        cells_of(page, &year, work, NULL), "renewal_rate", rate_of(page, &year), "years", years,
        "is_known", json_array_size(years) > 0);
    if (!is_running(page, number))
        wf_put_number(model, "later", number + 1);
    wf_put_flag(model, "has_years", json_array_size(years) > 1);
    wf_put_flag(model, "has_missed",
                !is_running(page, number) &&
                    count_of(page, &year, LISTED, NULL) > count_of(page, &year, END, NULL));
    wf_put_flag(model, "is_open",
                count_of(page, &year, OPEN, NULL) + wf_number_in(year.renewals, "late") > 0);
    wf_put_flag(model, "is_final", !is_running(page, number) && !wf_flag_in(model, "is_open"));
    wf_put_flag(model, "is_first",
                number == wf_date_to_civil(people_int(renewals, "knownSince")).year);
    wf_put_flag(model, "is_incomplete",
                wf_flag_in(files, "isIncomplete") || wf_flag_in(renewals, "isIncomplete"));
    wf_put_text(model, "known_since", people_day(page, renewals, "knownSince"));
    wf_put_text(model, "registry_part", table_of(page, &year, TEXT_REGISTRY, registry));
    wf_put_text(model, "work_part", table_of(page, &year, TEXT_WORK, work));
    add_fees(page, model, &year);
    page_show(page, "people_figures.html", TEXT_BOARD, model);
}

/* ---- the list behind a figure ---- */

/* Renewal's lines as rows, in intake's order of names.  People whom intake no longer knows stay, and come last. */
static json_t *rows_of(struct page *page, const GPtrArray *lines, const GPtrArray *people)
{
    g_autoptr(GHashTable) ranks = g_hash_table_new(g_str_hash, g_str_equal);
    json_t *rows = page_keep(page, json_array());
    for (guint i = 0; i < people->len; i++)
        (void)g_hash_table_insert(ranks, people->pdata[i], &people->pdata[i]);
    for (guint i = 0; i < lines->len; i++) {
        static const char *const names[] = {"category", "ageLine", "on", "detail"};
        g_auto(GStrv) words = g_strsplit(lines->pdata[i], " ", 0);
        void **slot = g_hash_table_lookup(ranks, words[0]);
        json_t *row = json_pack("{s:s}", "id", slot ? words[0] : "");
        wf_put_number(row, "rank", slot ? slot - people->pdata : (int64_t)people->len);
        for (size_t n = 0; n < G_N_ELEMENTS(names) && words[n + 1]; n++)
            wf_put_number(row, names[n], g_ascii_strtoll(words[n + 1], NULL, 10));
        wf_append(rows, row);
    }
    return staff_sorted(page, rows, "rank");
}

/* In words, how an endorsement left the registry.  While it still has that status, the person's
 * record gives more detail than the figure's row, such as the cause of an ending. */
static const char *how_left(json_t *row, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    FOR_EACH_IN (one, held) {
        if (people_int(one, "category") == people_int(row, "category") &&
            people_int(one, "ageLine") == people_int(row, "ageLine") &&
            people_int(one, "since") == people_int(row, "on") &&
            people_int(one, "status") == people_int(row, "detail"))
            return people_status(one);
    }
    wf_put_number(row, "status", wf_number_in(row, "detail"));
    return people_status(row);
}

/* Some of the rows, in words.  NULL: the names have not come. */
static json_t *in_words(struct page *page, enum figure figure, const json_t *rows, size_t from,
                        size_t max)
{
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    json_t *shown = page_keep(page, json_array()), *by_id = page_keep(page, json_object());
    for (size_t i = from; i < MIN(json_array_size(rows), from + max); i++) {
        (void)json_array_append(shown, json_array_get(rows, i));
        g_ptr_array_add(ids, (char *)wf_text_in(json_array_get(rows, i), "id"));
    }
    const json_t *people = people_rows(page, ids, 0, ids->len);
    FOR_EACH_IN (person, people)
        wf_put(by_id, wf_text_in(person, "id"), json_incref(person));
    for (size_t i = 0; people && i < json_array_size(shown); i++) {
        json_t *row = json_array_get(shown, i);
        const json_t *person = json_object_get(by_id, wf_text_in(row, "id"));
        wf_put_text(row, "name", person ? people_name(page, person) : TEXT_ERASED_PERSON);
        wf_put_flag(row, "is_unlisted", wf_flag_in(person, "unlisted"));
        wf_put_flag(row, "has_page", person != NULL);
        wf_put_text(row, "what",
                    is_money(figure) ? staff_money(page, wf_number_in(row, "detail"))
                                     : people_title(page, row));
        bool is_after_leave =
            figure == LAPSED && people_int(row, "detail") == PEOPLE_STATUS(INACTIVE_VOLUNTARY);
        wf_put_text(row, "how",
                    figure == LEFT   ? how_left(row, person)
                    : is_after_leave ? TEXT_AFTER_LEAVE
                                     : "");
        wf_put_text(row, "date", people_day(page, row, "on"));
    }
    return people ? shown : NULL;
}

static void download(struct page *page, enum figure figure, const json_t *rows)
{
    struct wf_sheet *sheet = wf_sheet_create(TEXT_BOARD);
    people_sheet_row(sheet, page_format(page, "%s|%s|%s|%s|%s", TEXT_NAME,
                                        is_money(figure) ? TEXT_AMOUNT : TEXT_ENDORSEMENT,
                                        figures[figure].day,
                                        figure == LEFT || figure == LAPSED ? TEXT_STATUS : "",
                                        people_unlisted_heading()));
    FOR_EACH_IN (row, rows) {
        wf_sheet_text(sheet, wf_text_in(row, "name"));
        if (is_money(figure))
            wf_sheet_number(sheet, (double)wf_number_in(row, "detail") / 100);
        else
            wf_sheet_text(sheet, wf_text_in(row, "what"));
        wf_sheet_date(sheet, staff_iso(page, people_int(row, "on")));
        wf_sheet_text(sheet, wf_text_in(row, "how"));
        people_mark_unlisted(sheet, wf_flag_in(row, "is_unlisted"));
        wf_sheet_end_row(sheet);
    }
    people_download(page, page_format(page, "%s-%d", page->id, (int)people_year(page)), &sheet);
}

void figures_list_page(struct page *page)
{
    enum figure figure = START;
    int year = people_year(page);
    bool is_download = page_field(page, "format")[0];
    while (figure < APPLIED && strcmp(figures[figure].name, page->id) != 0)
        figure++;
    if (figure == APPLIED) {
        page_not_found(page);
        return;
    }
    json_t *kind = people_kind_read(page, page_field(page, "endorsement"));
    json_t *asked = json_pack("{s:s s:i}", "figure", page->id, "year", year);
    (void)json_object_update(asked, kind);
    /* A download has no place for the warning. */
    wf_put_flag(asked, "mustBeWhole", is_download);
    bool is_incomplete = false;
    g_autoptr(GPtrArray) lines =
        people_ids_noting(page, WF_MESSAGE_RENEWALS_READ, asked, &is_incomplete);
    g_autoptr(GPtrArray) people =
        people_ids_noting(page, WF_MESSAGE_PEOPLE_READ, NULL, &is_incomplete);
    if (!lines || !people)
        return;
    json_t *rows =
        in_words(page, figure, rows_of(page, lines, people), is_download ? 0 : staff_offset(page),
                 is_download ? lines->len : staff_page_rows(page));
    if (rows && is_download)
        download(page, figure, rows);
    if (!rows || is_download)
        return;
    bool has_kind = json_object_size(kind) > 0;
    json_t *model = json_pack("{s:O s:i s:s s:s s:s s:s s:s s:s s:b}", "rows", rows, "year", year,
                              "label", label_of(page, figure, year), "what_heading",
                              is_money(figure) ? TEXT_AMOUNT : TEXT_ENDORSEMENT, "day_heading",
                              figures[figure].day, "kind", has_kind ? people_title(page, kind) : "",
                              "code", code_of(page, has_kind ? kind : NULL), "pages",
                              staff_pages(page, lines->len), "has_rows", lines->len > 0);
    wf_put_text(model, "count",
                is_money(figure) ? wf_counted(lines->len, TEXT_PAYMENT, TEXT_PAYMENTS)
                                 : wf_counted(lines->len, TEXT_HELD_ONE, TEXT_HELD_MANY));
    wf_put_flag(model, "is_incomplete", is_incomplete);
    int64_t sum = 0;
    for (guint i = 0; i < lines->len; i++)
        sum += g_ascii_strtoll(strrchr(lines->pdata[i], ' ') + 1, NULL, 10);
    wf_put_text(model, "sum", is_money(figure) ? staff_money(page, sum) : "");
    page_show(page, "people_figure.html", label_of(page, figure, year), model);
}
