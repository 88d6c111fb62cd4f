/* The page and the download of the cash book: each payment, refund, and returned check of a period on its own date,
 * with totals by method of payment.  book_ask.c gets the lines.  Amounts are in minor units, and money that goes out is
 * negative.  A POST searches for a check's number. */
#include "book.h"

#include "people/people.h"
#include "wf_payment.h"

#include "book_texts.def"

static const char *const kind_names[] = {[WF_CASH_PAYMENT] = TEXT_PAYMENT,
                                         [WF_CASH_REFUND] = TEXT_REFUND,
                                         [WF_CASH_REVERSAL] = TEXT_REVERSAL,
                                         [WF_CASH_RETURNED] = TEXT_RETURNED};

static const char *method_of(struct page *page, const json_t *payment)
{
    const char *name = wf_method_name((enum wf_method)people_int(payment, "method"));
    return name[0] ? page_format(page, "%c%s", g_ascii_toupper(name[0]), name + 1) : TEXT_NO_METHOD;
}

static json_t *line_model(struct page *page, const json_t *line)
{
    json_t *model = json_incref((json_t *)line); /* it is this run's copy */
    book_add_person(page, model);
    bool is_named = wf_text_in(model, "url")[0],
         is_payment = people_int(line, "cashKind") == WF_CASH_PAYMENT;
    bool can_return = is_named && is_payment && wf_text_in(line, "id")[0] &&
                      !people_int(line, "returnedOn") &&
                      people_int(line, "method") == WF_METHOD_CHECK;
    (void)json_object_update_new(
        model,
        json_pack("{s:s s:s s:s s:s s:s s:s s:s s:s s:s}", "what",
                  is_payment ? "" : kind_names[people_int(line, "cashKind")], "day",
                  people_short_day(page, people_int(line, "on")), "purpose", book_purpose(line),
                  "paid_by", method_of(page, line), "number",
                  is_named ? wf_text_in(line, "number") : "", "application",
                  is_named ? wf_text_in(line, "application") : "", "amount",
                  book_money(page, wf_required_number(line, "minor")), "set_aside",
                  wf_number_in(line, "aside") ? book_money(page, wf_number_in(line, "aside")) : "",
                  "return_url", can_return ? book_returned_url(page, line) : ""));
    return model;
}

/* NULL: the lines, the names, or the numbers have not come. */
static json_t *line_models(struct page *page, const json_t *lines)
{
    /* The names are asked for first, so that thousands of models are made in one run only. */
    FOR_EACH_IN (line, lines)
        (void)staff_name(page, wf_text_in(line, "person"));
    if (!lines || !book_open_numbers(page, lines) || page_is_waiting(page))
        return NULL;
    return page_keep(page, staff_models(page, lines, line_model));
}

/* It has no row of totals, so that a spreadsheet can add up its columns. */
static void download(struct page *page, const json_t *rows, const json_t *model)
{
    const json_t *unlisted = people_unlisted(page);
    if (!unlisted)
        return;
    struct wf_sheet *sheet = wf_sheet_create(TEXT_BOOK);
    people_sheet_row(sheet, page_join(page, TEXT_BOOK_COLUMNS, "|", people_unlisted_heading()));
    FOR_EACH_IN (row, rows) {
        wf_sheet_date(sheet, staff_iso(page, people_int(row, "on")));
        wf_sheet_text(sheet, wf_text_in(row, "what")[0] ? wf_text_in(row, "what") : TEXT_PAYMENT);
        wf_sheet_text(sheet, wf_text_in(row, "name"));
        wf_sheet_text(sheet, wf_text_in(row, "purpose"));
        wf_sheet_text(sheet, wf_text_in(row, "paid_by"));
        wf_sheet_text(sheet, wf_text_in(row, "number"));
        wf_sheet_number(sheet, (double)wf_required_number(row, "minor") / 100);
        wf_sheet_number(sheet, (double)wf_number_in(row, "aside") / 100);
        wf_sheet_text(sheet, wf_text_in(row, "application"));
        people_mark_unlisted(sheet, wf_flag_in(unlisted, wf_text_in(row, "person")));
        wf_sheet_end_row(sheet);
    }
    people_download(page,
                    page_format(page, "cash-book-%s-to-%s-as-of", wf_text_in(model, "from"),
                                wf_text_in(model, "until")),
                    &sheet);
}

struct total {
    int64_t received, refunded, returned;
};

static json_t *total_model(struct page *page, const char *label, struct total total)
{
    return json_pack("{s:s s:s s:s s:s s:s}", "label", label, "received",
                     book_money(page, total.received), "refunded", book_money(page, total.refunded),
                     "returned", book_money(page, total.returned), "net",
                     book_money(page, total.received + total.refunded + total.returned));
}

static void add_to(struct total *total, const json_t *line)
{
    /* A reversal of a refund counts among the refunds. */
    int32_t kind = people_int(line, "cashKind");
    *(kind == WF_CASH_PAYMENT    ? &total->received
      : kind == WF_CASH_RETURNED ? &total->returned
                                 : &total->refunded) += wf_required_number(line, "minor");
}

/* Checks and cards reach the bank in different ways, so each method has its own total. */
static void add_totals(struct page *page, json_t *model, const json_t *lines)
{
    struct total all = {0}, by_method[WF_METHOD_UNKNOWN + 1] = {0};
    const json_t *examples[WF_METHOD_UNKNOWN + 1] = {0};
    json_t *methods = staff_put_list(model, "methods");
    int64_t aside = SUM_IN(line, lines, wf_number_in(line, "aside"));
    FOR_EACH_IN (line, lines) {
        int32_t method = CLAMP(people_int(line, "method"), 0, WF_METHOD_UNKNOWN);
        examples[method] = line;
        add_to(&by_method[method], line);
        add_to(&all, line);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(examples); i++) {
        if (examples[i])
            wf_append(methods, total_model(page, method_of(page, examples[i]), by_method[i]));
    }
    wf_put(model, "total", total_model(page, TEXT_ALL_METHODS, all));
    wf_put_flag(model, "has_methods", json_array_size(methods) > 1);
    wf_put_flag(model, "has_stripe", examples[WF_METHOD_CHECKOUT] != NULL);
    wf_put_text(model, "aside_in_all", aside ? book_money(page, aside) : "");
}

static json_t *lines_with_number(struct page *page, struct book_period period, const char *wanted,
                                 json_t *model)
{
    const json_t *lines = book_ask_lines(page, period, "", model);
    if (!lines || !book_open_numbers(page, lines))
        return NULL;
    return page_keep(
        page, THOSE_IN(one, lines, wf_is_same_check_number(wf_text_in(one, "number"), wanted)));
}

void book_page(struct page *page)
{
    json_t *model = page_keep(page, json_object());
    const char *wanted = page->web.is_post ? page_field(page, "number") : "";
    struct book_period period = book_read_period(page, model);
    struct book_summary summary;
    if (!book_ask_summary(page, period, &summary, model))
        return;
    /* With a problem or an incomplete list, show the page instead, since a download has no place for a warning. */
    bool is_download = page_field(page, "format")[0] && !page_has_problems(page) &&
                       !wf_flag_in(model, "is_incomplete");
    if (is_download && !people_unlisted(page))
        return;
    const json_t *lines =
        wanted[0]     ? lines_with_number(page, period, wanted, model)
        : is_download ? book_ask_lines(page, period, NULL, model)
                      : book_ask_range(page, &summary, staff_offset(page), staff_page_rows(page));
    json_t *rows = line_models(page, lines);
    is_download &= !wf_flag_in(model, "is_incomplete");
    if (rows && is_download)
        download(page, rows, model);
    if (!rows || is_download)
        return;
    size_t count = wanted[0] ? json_array_size(lines) : summary.count;
    add_totals(page, model, wanted[0] ? lines : summary.sums);
    wf_put(model, "rows", json_incref(rows));
    wf_put_text(model, "count", wf_counted(count, TEXT_LINE, TEXT_LINES));
    wf_put_text(model, "pages", wanted[0] ? "" : staff_pages(page, count));
    wf_put_text(model, "wanted", wanted);
    page_show(page, "book.html", TEXT_BOOK, json_incref(model));
}
