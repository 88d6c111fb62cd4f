/* Renewal's part of the cash book, which lists the money that came in and went out within a span of days. Most payments
 * are read from the standings. Those that an erasure or a full list takes off an account are first written to the index
 * "paid:<association>:<year>", which the board's figures read too. Each member of that index is a person's ID, followed
 * by the PAID_... numbers. standing_view_book() gathers both sources, sorts them by day, and answers one slice. */
#include "standing_roster.h"

#include "standing_rules.h"

#include "wf_cash_list.h"

#include <string.h>

enum { FIRST_YEAR = 2000 }; /* no payment is dated earlier */

static char *index_of(const char *association, int32_t year)
{
    return g_strdup_printf("paid:%s:%d", association, (int)year);
}

static void keep_line(struct wf_plan *plan, const struct standing *standing,
                      const struct standing_payment *payment, struct wf_cash_line line,
                      int32_t position)
{
    const int64_t numbers[PAID_NUMBERS] = {
        [PAID_ON] = line.on,
        [PAID_NET] = line.kind == WF_CASH_PAYMENT ? standing_payment_net(payment) : 0,
        [PAID_MARK] = figures_mark(payment->id),
        [PAID_IS_FOR_RETURN] = payment->kind == STANDING_FEE_REINSTATEMENT,
        [PAID_INDEX] = position,
        [PAID_LINE_KIND] = line.kind,
        [PAID_MINOR] = line.minor,
        [PAID_SET_ASIDE] = line.set_aside_minor,
        [PAID_METHOD] = standing_method(payment),
        [PAID_FEE_KIND] = payment->kind,
        [PAID_IS_FOR_EARLIER] = payment->is_for_earlier};
    g_autofree char *index = index_of(standing->association, wf_date_to_civil(line.on).year);
    g_autoptr(GString) member = g_string_new(standing->person);
    for (int i = 0; i < PAID_NUMBERS; i++)
        g_string_append_printf(member, " %lld", (long long)numbers[i]);
    roster_index_put(plan, index, member->str, 1);
}

void standing_plan_dropped_payments(struct wf_plan *plan, const struct standing_event *event,
                                    const struct standing *before, const struct standing *after)
{
    bool may_drop = event->kind == STANDING_ON_ERASED || event->kind == STANDING_ON_FEE;
    FOR_EACH (was, payments, before) {
        if (!may_drop || WITH_ID(payments, after, was->id) != NULL)
            continue;
        struct wf_payment money = standing_money(was);
        struct wf_cash_lines lines = wf_cash_lines_of(&money);
        for (int32_t i = 0; i < lines.count; i++)
            keep_line(plan, after, was, lines.each[i], i);
    }
}

/* ---- the view ---- */

GArray *standing_cash_items(const struct standing *standing)
{
    GArray *items = g_array_new(FALSE, FALSE, sizeof(struct wf_cash_item));
    FOR_EACH (payment, payments, standing) {
        struct wf_payment money = standing_money(payment);
        wf_cash_items_add(items,
                          (struct wf_cash_item){.method = standing_method(payment),
                                                .payment = (uint8_t)(payment - standing->payments),
                                                .has_reference = payment->check[0] != '\0'},
                          &money);
    }
    return items;
}

/* A record in its list is a person, or a whole member of the index. */
struct book {
    const struct roster *roster;
    const json_t *asked;
    struct wf_cash_list lines;
};

struct member {
    struct wf_cash_item item;
    int32_t fee_kind;
    bool is_for_earlier;
};

/* A member from an earlier release has only the net amount of the payment. */
static struct member parse_member(const char *text)
{
    g_auto(GStrv) words = g_strsplit(text, " ", 0);
    int64_t numbers[PAID_NUMBERS] = {0};
    for (int i = 0; i < PAID_NUMBERS && words[i + 1] != NULL; i++)
        numbers[i] = g_ascii_strtoll(words[i + 1], NULL, 10);
    if (numbers[PAID_LINE_KIND] == 0) {
        numbers[PAID_LINE_KIND] = WF_CASH_PAYMENT;
        numbers[PAID_MINOR] = numbers[PAID_NET];
        numbers[PAID_METHOD] = WF_METHOD_UNKNOWN;
        numbers[PAID_FEE_KIND] = numbers[PAID_IS_FOR_RETURN] ? STANDING_FEE_REINSTATEMENT : 0;
    }
    struct wf_cash_line line = {(enum wf_cash_kind)numbers[PAID_LINE_KIND],
                                (wf_date)numbers[PAID_ON], numbers[PAID_MINOR],
                                numbers[PAID_SET_ASIDE]};
    return (struct member){{.line = line, .method = (enum wf_method)numbers[PAID_METHOD]},
                           (int32_t)numbers[PAID_FEE_KIND],
                           numbers[PAID_IS_FOR_EARLIER] != 0};
}

static void take_member(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct book *book = context;
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    g_autofree char *person = g_strndup(text, strcspn(text, " "));
    struct wf_cash_item item = parse_member(text).item;
    (void)value;
    if (item.line.minor != 0 && g_hash_table_contains(book->roster->entries, person))
        wf_cash_list_add(&book->lines, text, &item);
}

static void take_entry(void *person, void *item, void *lines)
{
    const GArray *cash = ((const struct roster_entry *)item)->cash;
    for (guint i = 0; i < cash->len; i++)
        wf_cash_list_add(lines, person, &g_array_index(cash, struct wf_cash_item, i));
}

static json_t *member_row(const char *text)
{
    struct member member = parse_member(text);
    json_t *row = wf_cash_line_json(member.item.line, member.item.method);
    wf_put(row, "person", json_stringn(text, strcspn(text, " ")));
    wf_put_number(row, "kind", MAX(member.fee_kind, STANDING_FEE_RENEWAL));
    wf_put_flag(row, "isForEarlier", member.is_for_earlier);
    return row;
}

static json_t *payment_row(const struct roster *roster, struct wf_cash_source source)
{
    if (!roster_open(roster, source.record))
        return NULL;
    const struct standing_payment *payment = &roster->at.standing->payments[source.payment];
    struct wf_payment money = standing_money(payment);
    json_t *row = wf_cash_row(payment->id, standing_method(payment), &money, source.position);
    wf_put_text(row, "person", source.record);
    wf_put_number(row, "kind", MAX(payment->kind, STANDING_FEE_RENEWAL));
    wf_put_flag(row, "isForEarlier", payment->is_for_earlier);
    wf_put_optional(row, "reference", payment->check);
    return row;
}

static int find_sources(void *context, struct wf_sorted_list *sources, struct wf_error *error)
{
    struct book *book = context;
    book->lines = wf_cash_list_begin(sources, book->asked);
    const struct roster *roster = book->roster;
    wf_date until =
                (wf_date)CLAMP(wf_required_number(book->asked, "until"), 0, roster->at.today + 1),
            from = (wf_date)CLAMP(wf_required_number(book->asked, "from"), 0, until);
    for (int32_t year = MAX(wf_date_to_civil(from).year, FIRST_YEAR);
         year <= wf_date_to_civil(until).year; year++) {
        g_autofree char *index = index_of(roster->at.association->id, year);
        if (roster_index_read(roster, index, take_member, book, error))
            return -1;
    }
    g_hash_table_foreach(roster->entries, take_entry, &book->lines);
    wf_cash_list_end(&book->lines);
    return 0;
}

json_t *standing_view_book(void *roster, const json_t *asked, struct wf_error *error)
{
    struct book book = {.roster = roster, .asked = asked};
    struct wf_sorted_source from = {book.roster->mirror, book.roster->at.association->id,
                                    WF_CASH_ROWS_MAX, find_sources, &book};
    struct wf_slice slice;
    g_autoptr(wf_sorted_list) sources = wf_sorted_list_slice(&from, asked, &slice, error);
    if (!sources)
        return NULL;
    for (size_t i = slice.from; i < slice.to; i++) {
        struct wf_cash_source source = wf_cash_list_at(sources, i);
        wf_append(slice.rows, strchr(source.record, ' ') ? member_row(source.record)
                                                         : payment_row(roster, source));
    }
    (void)json_object_update(slice.answer, sources->counts);
    if (book.roster->is_incomplete)
        wf_put_flag(slice.answer, "isIncomplete", true);
    return slice.answer;
}

/* ---- a person's copy ---- */

struct own_lines {
    const char *prefix; /* of the person's members */
    GPtrArray *members;
};

static void take_own_member(void *context, struct wf_bytes member, struct wf_bytes value)
{
    const struct own_lines *own = context;
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    (void)value;
    if (g_str_has_prefix(text, own->prefix) && parse_member(text).item.line.minor != 0)
        g_ptr_array_add(own->members, g_steal_pointer(&text));
}

static int by_day(const void *first, const void *second)
{
    const char *one = *(char *const *)first, *other = *(char *const *)second;
    struct wf_cash_line left = parse_member(one).item.line, right = parse_member(other).item.line;
    return left.on != right.on       ? left.on - right.on
           : left.kind != right.kind ? (int)left.kind - (int)right.kind
                                     : strcmp(one, other);
}

static json_t *own_row(const char *text)
{
    static const char *const amounts[] = {[WF_CASH_PAYMENT] = "amountMinor",
                                          [WF_CASH_REFUND] = "refundedMinor",
                                          [WF_CASH_REVERSAL] = "refundReturnedMinor",
                                          [WF_CASH_RETURNED] = "returnedMinor"};
    struct wf_cash_item item = parse_member(text).item;
    json_t *row = json_pack("{s:o}", "paidOn", json_date(item.line.on));
    wf_put_number(row, amounts[CLAMP(item.line.kind, WF_CASH_PAYMENT, WF_CASH_RETURNED)],
                  ABS(item.line.minor));
    wf_put_optional(row, "method", wf_method_name(item.method));
    if (item.line.set_aside_minor != 0)
        wf_put_number(row, "setAsideMinor", ABS(item.line.set_aside_minor));
    return row;
}

json_t *standing_dropped_payments(struct wf_store *store, const struct standing_case *at,
                                  const json_t *asked, struct wf_error *error)
{
    g_autofree char *prefix = g_strconcat(at->standing->person, " ", NULL);
    g_autoptr(GPtrArray) members = g_ptr_array_new_with_free_func(g_free);
    /* The book has an erased person's lines under no name, so they are no one's. */
    int32_t last =
        at->standing->phase == STANDING_ERASED ? 0 : wf_date_to_civil(at->today + 1).year;
    for (int32_t year = FIRST_YEAR; year <= last; year++) {
        g_autofree char *index = index_of(at->association->id, year);
        if (roster_index_read(&(struct roster){.store = store}, index, take_own_member,
                              &(struct own_lines){prefix, members}, error))
            return NULL;
    }
    g_ptr_array_sort(members, by_day);
    /* The index only grows, so its count tells whether it has changed. */
    struct wf_slice slice = wf_slice_of(asked, members->len, WF_CASH_ROWS_MAX, members->len);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, own_row(members->pdata[i]));
    return slice.answer;
}
