/* "Enter checks", the page on which a coordinator types a stack of checks, one on each line.  Every POST judges all
 * lines again (checks_line.c), and shows what each would pay.  Save goes ahead only if that still matches the preview,
 * whose digest the form carries as "seen".  The lines that are ready go as one bulk act, and those with a problem stay
 * on the page. */
#include "checks.h"

#include "people/payment/payment_entry.h"
#include "people/people.h"
#include "staff_work.h"

#include "checks_texts.def"

enum { LINES_MAX = 50, LINES_AT_FIRST = 8, EMPTY_LINES = 4 };

static void add_item(struct page *page, struct wf_bulk *bulk, const json_t *line)
{
    const json_t *payments = json_object_get(line, "payments");
    const char *application = wf_text_in(line, "application");
    if (payments)
        wf_bulk_add_item(bulk, application[0] ? application : wf_text_in(line, "id"),
                         (unsigned)wf_number_in(line, "line"));
    FOR_EACH_IN (payment, payments) {
        Endorse__V1__FeePaid fee = ENDORSE__V1__FEE_PAID__INIT;
        fee.payment_id = wf_text_in(payment, "id");
        fee.kind = (Endorse__V1__FeeKind)wf_number_in(payment, "kind");
        fee.amount_minor = wf_required_number(payment, "amount");
        fee.currency = staff_edition(page)->currency;
        fee.paid_on = staff_iso(page, people_int(payment, "on"));
        fee.association = application[0] ? "" : page->association;
        fee.reference = wf_text_in(line, "number");
        fee.method = (Endorse__V1__PaymentMethod)protobuf_c_enum_descriptor_get_value_by_name(
                         &endorse__v1__payment_method__descriptor, wf_text_in(line, "method"))
                         ->value;
        fee.set_aside_minor = wf_number_in(payment, "setAside");
        fee.for_earlier = wf_flag_in(payment, "isForEarlier");
        wf_bulk_add_step(bulk, &(struct wf_bulk_step){application[0] ? WF_MESSAGE_FEE_PAID
                                                                     : WF_MESSAGE_STANDING_FEE_PAID,
                                                      .payload = &fee.base});
    }
}

/* Why the line's check is not known to be saved; NULL if it is. */
static const char *refusal_of(const json_t *results, const json_t *line)
{
    FOR_EACH_IN (result, results) {
        if (wf_number_in(result, "row") == wf_number_in(line, "line") &&
            !wf_bulk_is_pending(result))
            return wf_flag_in(result, "isRefused") ? wf_text_in(result, "text") : NULL;
    }
    return TEXT_CHECK_UNSURE;
}

/* "6 checks, $285" of the lines that are ready; "" if none is. Unless `model` is NULL, it also gets them as "total". */
static const char *total_of(struct page *page, const json_t *lines, json_t *model)
{
    int64_t count = SUM_IN(line, lines, json_object_get(line, "payments") != NULL);
    int64_t sum = SUM_IN(line, lines, wf_number_in(line, "sum"));
    const char *checks = page_format(page, "%s", wf_counted(count, TEXT_CHECK, TEXT_CHECKS));
    if (count > 0 && model)
        wf_put(model, "total",
               json_pack("{s:s s:s}", "checks", checks, "money", staff_money(page, sum)));
    return count > 0 ? page_format(page, "%s, %s", checks, staff_money(page, sum)) : "";
}

/* Returns the lines that stay on the page, or NULL if there is no more to do.  If saving is slow, we do not
 * lead to the bulk act's progress page, since the lines that need correcting would be lost. */
static json_t *save(struct page *page, const json_t *lines, json_t *model)
{
    struct staff_sending *saving = page_stashed(page);
    json_t *saved = page_keep(page, json_array()), *kept = page_keep(page, json_array());
    staff_record(page, &(struct staff_record_entry){.what = TEXT_RECORD_CHECKS});
    if (!saving) {
        saving = staff_sending_create(page, TEXT_RECORD_CHECKS);
        FOR_EACH_IN (line, lines)
            add_item(page, saving->bulk, line);
    }
    if (!staff_sending_await(page, saving))
        return NULL;
    if (saving->work.results || !saving->work.begun)
        (void)staff_work_settle(page, &saving->work);
    FOR_EACH_IN (line, lines) {
        const char *refusal = refusal_of(saving->work.results, line);
        /* A line with "payments" was sent. If it is not known to be saved, it loses them and gets a problem. */
        if (json_object_get(line, "payments") && !refusal) {
            (void)json_array_append(saved, line);
        } else if (json_object_del(line, "payments") == 0) {
            (void)json_object_update_new(line, json_pack("{s:s s:s s:[] s:i}", "refusal", refusal,
                                                         "does", "", "notes", "sum", 0));
            page_problem(page, checks_field(page, "person", line), refusal);
            payment_hold_problems(page, line);
        }
        if (json_array_size(json_object_get(line, "problems")) > 0)
            (void)json_array_append(kept, line);
    }
    const char *sentence =
        page_format_text(page, TEXT_CHECKS_SAVED, {"total", total_of(page, saved, NULL)});
    if (json_array_size(kept) == 0) {
        page_done(page, page->web.path, sentence);
        return NULL;
    }
    page_problem(
        page, NULL,
        page_format_text(page, TEXT_CHECKS_KEPT, {"total", total_of(page, saved, NULL)},
                         {"kept", wf_counted(json_array_size(kept), TEXT_CHECK, TEXT_CHECKS)}));
    wf_put_flag(model, "has_saved", json_array_size(saved) > 0);
    return kept;
}

/* What Save must find unchanged: the payments, and what the preview said about them. */
static const char *mark_of(struct page *page, const json_t *lines)
{
    json_t *typed = page_keep(page, THOSE_IN(line, lines, json_object_get(line, "payments")));
    return checks_mark(page, typed);
}

/* New lines begin with the last date that was typed.  `last` is the highest line that was sent. */
static void add_empty_lines(struct page *page, json_t *lines, int last, json_t *model)
{
    const char *date = staff_iso(page, page->today);
    int wanted = last == 0 ? LINES_AT_FIRST : EMPTY_LINES;
    FOR_EACH_IN (line, lines) {
        wanted -= wf_flag_in(line, "is_empty");
        if (!wf_flag_in(line, "is_empty") && wf_text_in(line, "date")[0])
            date = wf_text_in(line, "date");
    }
    for (; wanted > 0 && last < LINES_MAX; wanted--)
        checks_add_line(page, lines, ++last, date);
    wf_put_flag(model, "is_full", wanted > 0);
}

static void show(struct page *page, json_t *lines, json_t *model)
{
    wf_put_text(model, "seen", mark_of(page, lines));
    (void)total_of(page, lines, model);
    FOR_EACH_IN (line, lines)
        payment_list_problems(
            page, line,
            wf_text_in(line, "person")[0]
                ? wf_text_in(line, "person")
                : page_format_text(page, TEXT_CHECK_LINE,
                                   {"line", wf_number(wf_number_in(line, "line"))}));
    wf_put(model, "lines", json_incref(lines));
    page_show(page, "checks.html", TEXT_CHECKS_TITLE, json_incref(model));
}

/* Stand-ins do not get this page: they may not search people, and have too few checks to need
 * it. */
static void checks_page(struct page *page)
{
    json_t *model = page_keep(page, json_object()), *lines = page_keep(page, json_array());
    int last = 0;
    if (page->is_stand_in) {
        page_not_found(page);
        return;
    }
    for (int number = 1; page->web.is_post && number <= LINES_MAX; number++) {
        if (json_object_get(page->web.fields, page_format(page, "person-%d", number)))
            checks_add_line(page, lines, last = number, "");
    }
    if (page_is_waiting(page) || page->web.run.failure)
        return;
    if (page->web.is_post && strcmp(page_field(page, "do"), "save") == 0) {
        if (total_of(page, lines, NULL)[0] &&
            strcmp(page_field(page, "seen"), mark_of(page, lines)) == 0)
            lines = save(page, lines, model);
        else
            page_problem(page, NULL, TEXT_CHECKS_CHANGED);
    }
    if (!lines)
        return;
    add_empty_lines(page, lines, last, model);
    show(page, lines, model);
}

static const struct staff_route routes[] = {
    STAFF_GET_AND_POST("/A/renewals/checks", STAFF_COORDINATOR, checks_page),
    {0},
};

const struct staff_area checks_area = {.routes = routes};
