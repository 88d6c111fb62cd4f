/* Renewal's part of the cash book, which lists the money that came in and went out within a span of days. Most payments
 * are read from the standings. Those that an erasure or a full list takes off an account are first written to the index
 * "paid:<association>:<year>", which the board's figures read too. Each member of that index is a person's ID, followed
 * by the PAID_... numbers. standing_view_book() gathers both sources, sorts them by person, and answers one slice. */
#include "standing_roster.h"

#include "standing_rules.h"

#include "wf_cash_row.h"
#include "wf_sorted_list.h"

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

struct book {
    const struct roster *roster;
    const json_t *asked;
    /* Each is a person with the index of one of their payments, or a whole member of the index with -1. */
    struct wf_sorted_list *sources;
};

static void take_member(void *context, struct wf_bytes member, struct wf_bytes value)
{
    const struct book *book = context;
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    g_autofree char *person = g_strndup(text, strcspn(text, " "));
    wf_date on = (wf_date)g_ascii_strtoll(text + strlen(person), NULL, 10);
    (void)value;
    if (wf_cash_is_asked(book->asked, on, on) &&
        g_hash_table_contains(book->roster->entries, person))
        wf_sorted_list_add(book->sources, text, -1);
}

static void take_entry(void *person, void *item, void *context)
{
    const struct book *book = context;
    const GArray *payments = ((const struct roster_entry *)item)->payments;
    for (guint i = 0; i < payments->len; i++) {
        const struct roster_payment *one = &g_array_index(payments, struct roster_payment, i);
        if (wf_cash_is_asked(book->asked, one->first_on, one->last_on))
            wf_sorted_list_add(book->sources, person, (int32_t)i);
    }
}

/* A member from an earlier release has only the net amount of the payment. */
static json_t *member_row(const char *member)
{
    g_auto(GStrv) words = g_strsplit(member, " ", 0);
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
    return json_pack("{s:s s:i s:i s:b s:[o*]}", "person", words[0], "kind",
                     (int)MAX(numbers[PAID_FEE_KIND], STANDING_FEE_RENEWAL), "method",
                     (int)numbers[PAID_METHOD], "isForEarlier", numbers[PAID_IS_FOR_EARLIER] != 0,
                     "lines", line.minor != 0 ? wf_cash_line_json(line) : NULL);
}

static json_t *payment_row(const struct book *book, const struct wf_sorted_row *source)
{
    if (!roster_open(book->roster, source->key))
        return json_object();
    const struct standing_payment *payment = &book->roster->at.standing->payments[source->index];
    struct wf_payment money = standing_money(payment);
    json_t *row = wf_cash_row(book->asked, payment->id, standing_method(payment), &money);
    wf_put_text(row, "person", source->key);
    wf_put_number(row, "kind", MAX(payment->kind, STANDING_FEE_RENEWAL));
    wf_put_flag(row, "isForEarlier", payment->is_for_earlier);
    wf_put_optional(row, "reference", payment->check);
    return row;
}

static int find_sources(void *context, struct wf_sorted_list *sources, struct wf_error *error)
{
    struct book *book = context;
    book->sources = sources;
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
    g_hash_table_foreach(roster->entries, take_entry, book);
    wf_sorted_list_by_key(sources);
    return 0;
}

json_t *standing_view_book(void *roster, const json_t *asked, struct wf_error *error)
{
    struct book book = {roster, asked, NULL};
    struct wf_sorted_source from = {book.roster->mirror, book.roster->at.association->id,
                                    WF_CASH_ROWS_MAX, find_sources, &book};
    struct wf_slice slice;
    g_autoptr(wf_sorted_list) sources = wf_sorted_list_slice(&from, asked, &slice, error);
    if (!sources)
        return NULL;
    for (size_t i = slice.from; i < slice.to; i++) {
        const struct wf_sorted_row *source = wf_sorted_list_at(sources, i);
        wf_append(slice.rows,
                  source->index < 0 ? member_row(source->key) : payment_row(&book, source));
    }
    if (book.roster->is_incomplete)
        wf_put_flag(slice.answer, "isIncomplete", true);
    return slice.answer;
}
