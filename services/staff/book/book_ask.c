/* What the pages of the cash book share: the period that is asked for, its payments, and some words.  The payments come
 * from two programs: renewal has those for renewals and reinstatements, and intake has the fees of applications.  Check
 * numbers are stored sealed, so book_open_numbers() has intake open them. */
#include "book.h"

#include "people/people.h"
#include "wf_card.h"
#include "wf_payment.h"
#include "wf_sealed_text.h"

#include "book_texts.def"

#define FEE(name) ENDORSE__V1__FEE_KIND__FEE_##name

enum { NUMBERS_AT_ONCE = 100 };
enum book_owner { BOOK_RENEWAL, BOOK_INTAKE, BOOK_OWNERS };

struct book_period book_read_period(struct page *page, json_t *model)
{
    struct book_period period = {wf_date_add_months(page->today, -12) + 1, page->today};
    wf_date from = page_field(page, "from")[0]
                       ? page_date_field(page, "from", page_days(page, WF_ANY_DAY))
                       : period.from,
            until = page_field(page, "until")[0]
                        ? page_date_field(page, "until", page_days(page, WF_ANY_DAY))
                        : period.until;
    if (!page_has_problems(page) && until < from)
        page_problem(page, "until", TEXT_DAYS_REVERSED);
    if (!page_has_problems(page))
        period = (struct book_period){from, until};
    wf_put_text(model, "from", staff_iso(page, period.from));
    wf_put_text(model, "until", staff_iso(page, period.until));
    wf_put_text(model, "first_day", staff_day(page, period.from));
    wf_put_text(model, "last_day", staff_day(page, period.until));
    return period;
}

/* Takes the further arguments. */
static const json_t *ask_owner(struct page *page, enum book_owner owner, struct book_period period,
                               json_t *asked)
{
    wf_put_number(asked, "from", period.from);
    wf_put_number(asked, "until", period.until);
    if (owner == BOOK_RENEWAL)
        return people_view_list(page, WF_MESSAGE_RENEWALS_READ, "book", asked);
    wf_put_text(asked, "view", "book");
    return staff_ask_list(page, WF_MESSAGE_FILES_ASKED, "intake", asked);
}

/* Copies of both answers' rows, each of which comes sorted by day. */
static json_t *merged(struct page *page, const json_t *const parts[static BOOK_OWNERS])
{
    json_t *lines = page_keep(page, json_array());
    const json_t *renewals = json_object_get(parts[BOOK_RENEWAL], "rows"),
                 *fees = json_object_get(parts[BOOK_INTAKE], "rows");
    for (size_t r = 0, f = 0; r + f < json_array_size(renewals) + json_array_size(fees);) {
        json_t *renewal = json_array_get(renewals, r), *fee = json_array_get(fees, f);
        bool is_fee = !renewal || (fee && wf_number_in(fee, "on") < wf_number_in(renewal, "on"));
        wf_append(lines, json_copy(is_fee ? fee : renewal));
        ++*(is_fee ? &f : &r);
    }
    return lines;
}

json_t *book_ask_lines(struct page *page, struct book_period period, const char *besides,
                       json_t *model)
{
    const json_t *parts[BOOK_OWNERS];
    for (enum book_owner owner = 0; owner < BOOK_OWNERS; owner++) {
        parts[owner] =
            ask_owner(page, owner, period,
                      json_pack("{s:b s:s*}", "numbered", besides != NULL, "besides", besides));
        if (wf_flag_in(parts[owner], "isIncomplete"))
            wf_put_flag(model, "is_incomplete", true);
    }
    return parts[BOOK_RENEWAL] && parts[BOOK_INTAKE] ? merged(page, parts) : NULL;
}

bool book_ask_summary(struct page *page, struct book_period period, struct book_summary *summary,
                      json_t *model)
{
    json_t *days = page_keep(page, json_array());
    bool has_come = true;
    *summary = (struct book_summary){.period = period, .sums = page_keep(page, json_array())};
    for (enum book_owner owner = 0; owner < BOOK_OWNERS; owner++) {
        const json_t *part =
            ask_owner(page, owner, period, json_pack("{s:b s:i}", "summed", true, "limit", 1));
        has_come &= part != NULL;
        (void)json_array_extend(summary->sums, json_object_get(part, "sums"));
        FOR_EACH_IN (day, json_object_get(part, "days"))
            wf_append(days, json_pack("{s:O s:O s:i}", "on", json_array_get(day, 0), "count",
                                      json_array_get(day, 1), "owner", owner));
        if (wf_flag_in(part, "isIncomplete"))
            wf_put_flag(model, "is_incomplete", true);
    }
    summary->days = staff_sorted(page, days, "on");
    summary->count = (size_t)SUM_IN(day, days, wf_number_in(day, "count"));
    return has_come;
}

/* The days tell which of each owner's lines fall into the range of the merged book. */
json_t *book_ask_range(struct page *page, const struct book_summary *summary, size_t from,
                       size_t max)
{
    size_t skip[BOOK_OWNERS] = {0}, limit[BOOK_OWNERS] = {0}, first = 0;
    FOR_EACH_IN (day, summary->days) {
        size_t end = first + (size_t)wf_number_in(day, "count");
        skip[wf_number_in(day, "owner")] += CLAMP(from, first, end) - first;
        limit[wf_number_in(day, "owner")] +=
            CLAMP(from + max, first, end) - CLAMP(from, first, end);
        first = end;
    }
    const json_t *parts[BOOK_OWNERS] = {0};
    bool have_come = true;
    for (enum book_owner owner = 0; owner < BOOK_OWNERS; owner++) {
        if (limit[owner] == 0)
            continue;
        parts[owner] = ask_owner(page, owner, summary->period,
                                 json_pack("{s:I s:I}", "skip", (json_int_t)skip[owner], "limit",
                                           (json_int_t)limit[owner]));
        have_come &= parts[owner] != NULL;
    }
    return have_come ? merged(page, parts) : NULL;
}

/* Has intake open up to NUMBERS_AT_ONCE check numbers, beginning at `from`, and puts each in its payment's "number".
 * Renewal has no key for them. False: the answer has not come. */
static bool open_some(struct page *page, const json_t *sealed, size_t from)
{
    json_t *rows = json_array();
    for (size_t i = from; i < MIN(from + NUMBERS_AT_ONCE, json_array_size(sealed)); i++)
        wf_append(rows, json_pack("{s:s}", "reference",
                                  wf_text_in(json_array_get(sealed, i), "reference")));
    const json_t *opened =
        page_ask(page, WF_MESSAGE_TEXTS_ASKED, "intake", json_pack("{s:o}", "rows", rows));
    FOR_EACH_IN (row, json_object_get(opened, "rows")) {
        if (!staff_is(row, "reference", WF_ERASED_TEXT))
            wf_put_text(json_array_get(sealed, from + row_at), "number",
                        wf_text_in(row, "reference"));
    }
    return opened != NULL;
}

bool book_open_numbers(struct page *page, const json_t *payments)
{
    json_t *sealed = page_keep(page, json_array());
    bool have_come = true;
    FOR_EACH_IN (payment, payments) {
        const char *id = wf_text_in(payment, "id");
        /* The ID of a checkout's fee is Stripe's, a dash, and the kind (CARD_FEE_ID). */
        int length =
            wf_number_in(payment, "method") == WF_METHOD_CHECKOUT ? (int)strcspn(id, "-") : 0;
        wf_put_text(payment, "number", page_format(page, "%.*s", length, id));
        if (json_object_get(payment, "reference"))
            (void)json_array_append(sealed, payment);
    }
    for (size_t from = 0; from < json_array_size(sealed); from += NUMBERS_AT_ONCE)
        have_come &= open_some(page, sealed, from);
    return have_come;
}

void book_add_person(struct page *page, json_t *row)
{
    const char *name = staff_name(page, wf_text_in(row, "person")),
               *application = wf_text_in(row, "application");
    wf_put_text(row, "name", name[0] ? name : TEXT_NO_NAME);
    wf_put_text(row, "url",
                !name[0]         ? ""
                : application[0] ? staff_url(page, "/applications/%s", application)
                                 : staff_url(page, "/people/%s", wf_text_in(row, "person")));
}

/* What a payment was entered for.  The charge that it pays can change later, and a line must not. */
const char *book_purpose(const json_t *payment)
{
    static const char *const purposes[] = {[FEE(REGISTRATION)] = TEXT_FOR_REGISTRATION,
                                           [FEE(PROCESSING)] = TEXT_FOR_PROCESSING,
                                           [FEE(RENEWAL)] = TEXT_FOR_RENEWAL,
                                           [FEE(LATE)] = TEXT_FOR_LATE,
                                           [FEE(REINSTATEMENT)] = TEXT_FOR_REINSTATEMENT};
    if (wf_flag_in(payment, "isForEarlier"))
        return TEXT_FOR_EARLIER;
    return purposes[CLAMP(wf_number_in(payment, "kind"), FEE(REGISTRATION), FEE(REINSTATEMENT))];
}

const char *book_money(struct page *page, int64_t minor)
{
    return page_format(page, "%s%s", minor < 0 ? "−" : "", staff_money(page, ABS(minor)));
}
