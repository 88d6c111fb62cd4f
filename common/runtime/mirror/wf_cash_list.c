/* A row's key is its day in a fixed number of digits, followed by the record.  Its index holds the payment and the
 * position. */
#include "wf_cash_list.h"

#include <stdlib.h>
#include <string.h>

enum { DAY_DIGITS = 8, DAY_SHIFT = 10000000 /* days before 1970 are negative */, POSITIONS = 256 };

void wf_cash_items_add(GArray *items, struct wf_cash_item item, const struct wf_payment *money)
{
    struct wf_cash_lines lines = wf_cash_lines_of(money);
    for (int32_t i = 0; i < lines.count; i++) {
        item.line = lines.each[i];
        item.position = (uint8_t)i;
        g_array_append_val(items, item);
    }
}

struct wf_cash_list wf_cash_list_begin(struct wf_sorted_list *list, const json_t *asked)
{
    return (struct wf_cash_list){.list = list,
                                 .from = (wf_date)wf_required_number(asked, "from"),
                                 .until = (wf_date)wf_required_number(asked, "until"),
                                 .besides = wf_text_in(asked, "besides"),
                                 .is_numbered = wf_flag_in(asked, "numbered"),
                                 .is_summed = wf_flag_in(asked, "summed")};
}

void wf_cash_list_add(struct wf_cash_list *book, const char *record,
                      const struct wf_cash_item *item)
{
    const struct wf_cash_line *line = &item->line;
    bool has_number = item->has_reference || item->method == WF_METHOD_CHECKOUT;
    if (line->on < book->from || line->on > book->until ||
        (book->is_numbered && !has_number && strcmp(record, book->besides) != 0))
        return;
    g_autofree char *key = g_strdup_printf("%0*d %s", DAY_DIGITS, line->on + DAY_SHIFT, record);
    wf_sorted_list_add(book->list, key, item->payment * POSITIONS + item->position);
    struct wf_cash_line *sum =
        &book->sums[MIN(item->method, WF_METHOD_UNKNOWN)][MIN(line->kind, WF_CASH_RETURNED)];
    sum->kind = line->kind;
    sum->minor += line->minor;
    sum->set_aside_minor += line->set_aside_minor;
}

static wf_date day_at(const struct wf_sorted_list *list, size_t index)
{
    return (wf_date)strtol(wf_sorted_list_at(list, index)->key, NULL, 10) - DAY_SHIFT;
}

void wf_cash_list_end(const struct wf_cash_list *book)
{
    struct wf_sorted_list *list = book->list;
    wf_sorted_list_by_key(list);
    if (!book->is_summed)
        return;
    json_t *days = json_array(), *sums = json_array();
    for (size_t first = 0, end = 0; first < list->rows->len; first = end) {
        wf_date day = day_at(list, first);
        while (end < list->rows->len && day_at(list, end) == day)
            end++;
        wf_append(days, json_pack("[i i]", day, (int)(end - first)));
    }
    for (enum wf_method method = 0; method <= WF_METHOD_UNKNOWN; method++) {
        for (enum wf_cash_kind kind = WF_CASH_PAYMENT; kind <= WF_CASH_RETURNED; kind++) {
            if (book->sums[method][kind].kind)
                wf_append(sums, wf_cash_line_json(book->sums[method][kind], method));
        }
    }
    wf_put(list->counts, "days", days);
    wf_put(list->counts, "sums", sums);
}

struct wf_cash_source wf_cash_list_at(const struct wf_sorted_list *list, size_t index)
{
    const struct wf_sorted_row *row = wf_sorted_list_at(list, index);
    return (struct wf_cash_source){row->key + DAY_DIGITS + 1, row->index / POSITIONS,
                                   row->index % POSITIONS};
}
