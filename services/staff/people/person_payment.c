/* A person's payments as the coordinator sees them.  In order: the models that show a payment; the facts and fields of
 * the form that enters one, which proposes what it is for and how much is owed; and the sentence that says afterward
 * what the payment did.  `person` is the JSON of people_one(), and amounts are in minor units.
 *
 * A "return" is the reinstatement of a lapsed endorsement, and the person's "wayBack" says what it costs.  It is
 * reached either by a request, which is paid here, or by an application (a "file"), which takes its own fees.  Only in
 * a payment's own members, such as "returnedOn", does the word mean a check that the bank sent back. */
#include "person_payment.h"

#include "wf_payment.h"

#include "applications/applications.h"
#include "payment/payment_entry.h"
#include "people.h"
#include "people_form.h"

#include "payment_texts.def"

#define FEE(name) ENDORSE__V1__FEE_KIND__FEE_##name

enum {
    LATE_CHECK_DAYS =
        60, /* A check that comes this long after a last day was probably written for it. */
    READ_AFTER = 100 /* tells the question after an act from those before it */
};

static const json_t *return_of(const json_t *person)
{
    return json_object_get(person, "wayBack");
}

int64_t payment_sum(const json_t *person, const char *name)
{
    return wf_number_in(json_object_get(person, "account"), name);
}

const char *payment_money(struct page *page, int64_t minor)
{
    return minor > 0 ? staff_money(page, minor) : "";
}

static const char *purpose(struct page *page, const json_t *payment)
{
    if (people_int(payment, "kind") == FEE(REINSTATEMENT))
        return TEXT_FOR_RETURN;
    return people_int(payment, "due") != 0
               ? page_format_text(page, TEXT_FOR_RENEWAL, {"due", people_day(page, payment, "due")})
               : "";
}

/* Tells apart payments of one day and amount; "" if there is no other. */
static const char *format_index_among_alike(struct page *page, const json_t *person,
                                            const json_t *payment)
{
    const json_t *payments = json_object_get(person, "payments");
    int count = 0, index = 0;
    FOR_EACH_IN (one, payments) {
        count += people_int(one, "on") == people_int(payment, "on") &&
                 wf_required_number(one, "amount") == wf_required_number(payment, "amount");
        index = one == payment ? count : index;
    }
    return count > 1 ? page_format_text(page, TEXT_PLACE, {"place", page_format(page, "%d", index)},
                                        {"count", page_format(page, "%d", count)})
                     : "";
}

json_t *payment_model(struct page *page, const json_t *person, const json_t *payment)
{
    int64_t amount = wf_required_number(payment, "amount"),
            refunded = wf_required_number(payment, "refunded");
    enum wf_method method = (enum wf_method)people_int(payment, "method");
    return json_pack(
        "{s:b s:b s:b s:s s:s s:s s:s s:s s:s s:s s:s}", "is_by_card", method == WF_METHOD_CHECKOUT,
        "can_return", wf_method_can_bounce(method), "can_refund",
        refunded < amount && people_int(payment, "returnedOn") == 0, "place",
        format_index_among_alike(page, person, payment), "entry", wf_text_in(payment, "id"),
        "amount", staff_money(page, amount), "refunded", payment_money(page, refunded), "day",
        people_day(page, payment, "on"), "purpose", purpose(page, payment), "reference",
        wf_text_in(payment, "reference"), "returned", people_day(page, payment, "returnedOn"));
}

struct payment_request payment_request_of(const json_t *person)
{
    return (struct payment_request){.is_open = staff_is(person, "state", "returning"),
                                    .is_enough = wf_flag_in(person, "isReturn"),
                                    .paid = wf_number_in(person, "returnPaid")};
}

const char *payment_return_file(const json_t *person)
{
    return wf_flag_in(person, "hasTwoWays") ? wf_text_in(person, "openReturn") : "";
}

void payment_add_return_files(struct page *page, const json_t *person, json_t *model)
{
    const json_t *files = json_object_get(person, "paidReturns"), *way_back = return_of(person);
    const char *open = payment_return_file(person);
    bool is_asked_for =
        wf_flag_in(person, "isReturn") && wf_required_number(way_back, "owed") > 0 && !open[0];
    json_t *paid = staff_put_list(model, "paid_on_files");
    for (size_t i = 0; is_asked_for && i < json_array_size(files); i++) {
        const json_t *file = json_array_get(files, i);
        if (people_int(file, "on") >= people_int(way_back, "since"))
            wf_append(paid, json_pack("{s:s s:s}", "file", wf_text_in(file, "id"), "amount",
                                      staff_money(page, wf_required_number(file, "paid"))));
    }
    wf_put_text(model, "leave_ended", people_day(page, way_back, "leaveEndedOn"));
    wf_put_text(model, "return_file", open);
}

/* ---- the form ---- */

static const json_t *missed_of(const json_t *person)
{
    return staff_find(json_object_get(person, "endorsements"), "isMissed", json_true());
}

static bool is_just_missed(const struct page *page, const json_t *person)
{
    wf_date until = people_int(person, "missedUntil");
    return missed_of(person) && (until == 0 || page->today <= until + LATE_CHECK_DAYS);
}

static bool returns_on_file(const json_t *person)
{
    return wf_flag_in(return_of(person), "isByApplication") || payment_return_file(person)[0];
}

/* True if a payment is taken to be for a return unless someone says otherwise.  The return must have a fee that is
 * owed and is paid here.  Either a request is open, or no just-missed renewal or debt could be meant instead. */
static bool is_likely_return(const struct page *page, const json_t *person)
{
    return wf_required_number(return_of(person), "owed") > 0 && !returns_on_file(person) &&
           (payment_request_of(person).is_open ||
            (!is_just_missed(page, person) && payment_sum(person, "debtMinor") == 0));
}

/* The amount that a payment is expected to have: the cost of the return, or the fee of a missed renewal plus any
 * debt, or what the account owes, or else the coming fee.  The account alone is not enough, because it charges
 * neither a renewal whose last day has passed, nor one that has not opened. */
static int64_t expected_amount(const struct page *page, const json_t *person, bool is_for_return)
{
    int64_t missed = wf_number_in(person, "missedOwed"), owed = payment_sum(person, "owedMinor");
    if (is_for_return && return_of(person))
        return wf_required_number(return_of(person), "owed");
    if (missed > 0 && people_int(person, "missedUntil") != 0 &&
        (is_just_missed(page, person) || people_int(person, "due") == 0))
        return missed + payment_sum(person, "debtMinor");
    return owed > 0 ? owed : wf_number_in(person, "feeOwed");
}

static void add_choice(json_t *choices, const char *value, const char *words, const char *state,
                       bool is_likeliest)
{
    wf_append(choices, json_pack("{s:s s:s s:s s:b}", "value", value, "purpose", words, "state",
                                 state, "is_likeliest", is_likeliest));
}

/* The choices of what a payment is for.  Money goes to a reinstatement first, so there are choices
 * only if the payment could be for either a reinstatement or something else. */
static json_t *choices_of(struct page *page, const json_t *person)
{
    const json_t *missed = missed_of(person);
    int64_t debt = payment_sum(person, "debtMinor");
    bool is_return = is_likely_return(page, person);
    json_t *choices = json_array();
    if (!return_of(person) || !(missed || debt > 0 || returns_on_file(person)))
        return choices;
    if (missed)
        add_choice(
            choices, page_format(page, "renewal-%s", staff_iso(page, people_int(missed, "dueOn"))),
            page_format_text(page, TEXT_FOR_RENEWAL, {"due", people_day(page, missed, "dueOn")}),
            page_format_text(page, TEXT_IS_OWED,
                             {"amount", staff_money(page, wf_number_in(person, "missedOwed"))},
                             {"until", people_day(page, person, "missedUntil")}),
            !is_return);
    else
        add_choice(choices, "before", TEXT_FOR_OTHER,
                   page_format_text(page, TEXT_IS_OTHER, {"debt", payment_money(page, debt)}),
                   !is_return);
    add_choice(
        choices, "reinstatement", TEXT_FOR_RETURN,
        returns_on_file(person)
            ? TEXT_IS_ON_FILE
            : page_format_text(page, TEXT_IS_OWED,
                               {"amount", staff_money(page, expected_amount(page, person, true))},
                               {"until", ""}),
        is_return);
    return choices;
}

static bool owes_now(const struct page *page, const json_t *person, int64_t expected)
{
    return expected > 0 && (is_just_missed(page, person) || payment_sum(person, "owedMinor") > 0);
}

static const char *outlook(struct page *page, const json_t *person, int64_t owed)
{
    const char *amount = payment_money(page, owed);
    if (is_likely_return(page, person))
        return page_format_text(page, TEXT_OWES_RETURN, {"amount", amount});
    if (owed == 0)
        return people_int(person, "due") != 0 ? TEXT_OWES_NOTHING : TEXT_OWES_NO_RENEWAL;
    if (owes_now(page, person, owed))
        return page_format_text(
            page, TEXT_IS_OWED, {"amount", amount},
            {"until", is_just_missed(page, person) ? people_day(page, person, "missedUntil") : ""});
    return page_format_text(page, TEXT_OWES_LATER, {"amount", amount},
                            {"due", people_day(page, person, "due")});
}

/* The sum that is paid toward the next renewal or left over from earlier ones.  A transfer takes no payments along,
 * so whoever records one must know of it. */
static int64_t paid_ahead(const json_t *person)
{
    const json_t *payments = json_object_get(person, "payments"),
                 *held = json_object_get(person, "endorsements");
    int64_t sum = 0;
    wf_date due = 0;
    FOR_EACH_IN (one, held) {
        if (people_is_active(one) && (due == 0 || people_int(one, "dueOn") < due))
            due = people_int(one, "dueOn");
    }
    for (size_t i = 0; due != 0 && i < json_array_size(payments); i++) {
        const json_t *one = json_array_get(payments, i);
        if (people_int(one, "due") < due)
            sum += wf_number_in(one, "left");
        else
            sum += wf_required_number(one, "heldMinor");
    }
    return sum;
}

void payment_add_facts(struct page *page, const json_t *person, json_t *facts)
{
    int64_t owed = expected_amount(page, person, is_likely_return(page, person));
    json_t *choices = choices_of(page, person);
    payment_add_return_files(page, person, facts);
    wf_put_text(facts, "outlook", json_array_size(choices) > 0 ? "" : outlook(page, person, owed));
    wf_put(facts, "purposes", choices);
    wf_put_text(facts, "paid_ahead", payment_money(page, paid_ahead(person)));
    wf_put_flag(facts, "returns_by_application", wf_flag_in(return_of(person), "isByApplication"));
    wf_put_text(facts, "owed", owed > 0 ? wf_hundredths(owed, "", "") : "");
    wf_put_text(facts, "debt_sum", payment_money(page, payment_sum(person, "debtMinor")));
    wf_put_text(facts, "left_over",
                payment_money(page, payment_sum(person, "creditMinor") +
                                        payment_sum(person, "surplusMinor")));
}

void payment_add_debts(struct page *page, const json_t *files, json_t *model)
{
    json_t *debts = staff_put_list(model, "debts");
    FOR_EACH_IN (file, files) {
        int64_t owed = wf_number_in(file, "owed_minor");
        if (owed > 0)
            wf_append(debts, json_pack("{s:s s:s s:s}", "file", wf_text_in(file, "id"),
                                       "endorsement", wf_text_in(file, "endorsement"), "amount",
                                       staff_money(page, owed)));
    }
}

void payment_add_open_files(struct page *page, const json_t *person, json_t *facts)
{
    const json_t *files = people_files_by(page, "person", wf_text_in(person, "id"));
    wf_put(facts, "open_files",
           THOSE_IN(file, files,
                    !staff_is(file, "stage", "closed") && wf_number_in(file, "owed_minor") <= 0));
    payment_add_debts(page, files, facts);
    /* The outlook knows only of renewals, and must not say that someone with a debt owes nothing. */
    if (json_array_size(json_object_get(facts, "debts")) > 0 && !is_likely_return(page, person) &&
        !owes_now(page, person, expected_amount(page, person, false)))
        wf_put_text(facts, "outlook", "");
}

static struct payment_fields fields_of(const struct staff_form *form)
{
    return (struct payment_fields){"amount",
                                   "on",
                                   "method",
                                   "reference",
                                   "aside",
                                   "another",
                                   "meant",
                                   .first_amount = wf_text_in(form->facts, "owed"),
                                   .first_day = wf_text_in(form->facts, "paid_on")};
}

static void read_payment(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    const json_t *person = person_of(form);
    const char *chosen = page_field(page, "fee");
    bool is_return =
        chosen[0] ? strcmp(chosen, "reinstatement") == 0 : is_likely_return(page, person);
    struct payment_entry entry = {.person = wf_text_in(person, "id"),
                                  .id = page->web.form_id,
                                  .kind = is_return                          ? FEE(REINSTATEMENT)
                                          : g_str_has_prefix(chosen, "late") ? FEE(LATE)
                                                                             : FEE(RENEWAL)};
    (void)row;
    if (is_return && returns_on_file(person))
        page_problem(page, "fee",
                     payment_return_file(person)[0] ? TEXT_PAY_ON_FILE : TEXT_ONLY_BY_FILE);
    if (payment_read(page, fields_of(form), &entry, form->facts))
        payment_put(page, &entry, form->data);
}

static const char *draw_payment(const struct staff_form *form, const struct staff_row *row)
{
    (void)row;
    return payment_draw(form->page, fields_of(form), form->facts);
}

const struct staff_field payment_field = {read_payment, .draw = draw_payment};

/* ---- what a payment did ---- */

/* "" if no endorsement runs longer than before. */
static const char *completed(const json_t *before, const json_t *after)
{
    const json_t *was = json_object_get(before, "endorsements"),
                 *is = json_object_get(after, "endorsements");
    for (size_t i = 0; i < json_array_size(was); i++) {
        const json_t *old = json_array_get(was, i), *one = json_array_get(is, i);
        if (!people_is_active(one))
            continue;
        if (people_int(after, "returnedOn") > people_int(before, "returnedOn"))
            return TEXT_THEIR_RETURN;
        if (people_int(one, "dueOn") > people_int(old, "dueOn"))
            return TEXT_THEIR_RENEWAL;
    }
    return "";
}

const char *payment_effect(struct page *page, const json_t *before)
{
    struct page_call call = {.message = WF_MESSAGE_RENEWAL_READ,
                             .to = page_format(page, "renewal/standing/%s~%s", page->association,
                                               wf_text_in(before, "id")),
                             .number = READ_AFTER,
                             .is_optional = true};
    const json_t *after = page_query(page, &call)->json;
    int64_t owed = payment_sum(after, "owedMinor"), credit = payment_sum(after, "creditMinor"),
            missed = wf_number_in(after, "missedOwed");
    const char *until = people_day(page, after, "missedUntil");
    bool is_active = people_int(after, "due") != 0;
    /* Past its last day, a renewal may be off the account, so what was paid toward it can look like a credit. */
    if (until[0] && missed < wf_number_in(before, "missedOwed"))
        return page_format_text(page, TEXT_EFFECT_MISSED, {"owed", payment_money(page, missed)},
                                {"items", wf_text_in(after, "missing")});
    bool is_too_late = missed > 0 && credit > payment_sum(before, "creditMinor");
    return page_format_text(page, TEXT_EFFECT, {"completed", completed(before, after)},
                            {"owed", payment_money(page, owed)},
                            {"paid", after && owed + credit + missed == 0 ? TEXT_NOTHING_MORE : ""},
                            {"credit", payment_money(page, is_active ? credit : 0)},
                            {"unused", payment_money(page, is_active ? 0 : credit)},
                            {"until", is_too_late ? until : ""});
}
