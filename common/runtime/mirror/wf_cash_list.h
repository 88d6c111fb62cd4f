/* wf_cash_list.h - an owner's side of the view "book" (wf_cash_row.h).
 *
 * Its mirror keeps every line's day and amount.  So it can sort and sum up years of them from memory, and reads only the
 * records of the rows that it sends. */
#ifndef WF_CASH_LIST_H
#define WF_CASH_LIST_H

#include "wf_cash_row.h"
#include "wf_sorted_list.h"

struct wf_cash_item {
    struct wf_cash_line line;
    enum wf_method method;
    uint8_t payment, position; /* among the record's payments, and among that payment's lines */
    bool has_reference;
};
/* Appends a copy of `item` for each of the payment's lines. */
void wf_cash_items_add(GArray *items, struct wf_cash_item item, const struct wf_payment *money);

/* For the `fill` of a wf_sorted_source: begin, add each item, and end. */
struct wf_cash_list {
    struct wf_sorted_list *list;
    wf_date from, until;
    const char *besides;
    bool is_numbered, is_summed;
    struct wf_cash_line sums[WF_METHOD_UNKNOWN + 1][WF_CASH_RETURNED + 1];
};
struct wf_cash_list wf_cash_list_begin(struct wf_sorted_list *list, const json_t *asked);
/* Leaves out an item that is not asked for. */
void wf_cash_list_add(struct wf_cash_list *book, const char *record,
                      const struct wf_cash_item *item);
void wf_cash_list_end(const struct wf_cash_list *book);

struct wf_cash_source {
    const char *record;
    int32_t payment, position;
};
struct wf_cash_source wf_cash_list_at(const struct wf_sorted_list *list, size_t index);

#endif
