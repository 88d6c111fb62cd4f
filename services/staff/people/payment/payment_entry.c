/* Every page on which staff type a payment draws and reads it here, so all have the same fields and ask the same.  What
 * the payment is for, and how it is sent, is the page's own matter.  Amounts are in minor units. */
#include "payment_entry.h"

#include "checks/checks.h"
#include "import_entries_on_record.h"
#include "people/import_trial.h"
#include "people/people.h"
#include "people/person_payment.h"
#include "wf_payment.h"

#include "payment_entry_texts.def"

enum {
    EARLIEST_YEAR = 2000, /* as in fields.def */
    PLAUSIBLE_MONTHS = 6, /* a check from the start of a season may be entered after its end */
    DAYS_BEFORE_APPLYING = 90
};

static const struct wf_value methods[] = {{"METHOD_CHECK", TEXT_BY_CHECK},
                                          {"METHOD_CARD", TEXT_BY_CARD},
                                          {"METHOD_TRANSFER", TEXT_BY_TRANSFER},
                                          {"METHOD_CASH", TEXT_BY_CASH},
                                          {"METHOD_OTHER", TEXT_BY_OTHER}};

struct payment_fields payment_line_fields(struct page *page, const char *key, const char *whose)
{
    return (struct payment_fields){.amount = page_format(page, "amount-%s", key),
                                   .day = page_format(page, "date-%s", key),
                                   .method = page_format(page, "method-%s", key),
                                   .number = page_format(page, "number-%s", key),
                                   .aside = page_format(page, "aside-%s", key),
                                   .another = page_format(page, "another-%s", key),
                                   .meant = page_format(page, "meant-%s", key),
                                   .whose = whose};
}

/* ---- the values ---- */

/* What an import also learns from renewal: the most that a payment could be meant to cover ("owed"), and the last day on
 * which it could be for an earlier renewal ("earlierUntil"). */
const json_t *payment_account_of(struct page *page, const char *person)
{
    json_t *asked = json_pack("{s:[{s:s s:i s:i s:i}]}", "rows", "person", person, "amount", 0,
                              "on", 0, "until", 0);
    const json_t *answer = people_view(page, WF_MESSAGE_RENEWALS_READ, "payments", asked);
    return json_array_get(json_object_get(answer, "rows"), 0);
}

/* Before a renewal opens, a payment is compared with its fee, although the person's page says that they owe nothing. */
static bool is_above_future_fee(struct page *page, const char *field,
                                const struct payment_entry *entry,
                                struct wf_plausible_amount plausible)
{
    struct wf_typed typed = wf_typed_amount(page_field(page, field), plausible, NULL);
    if (entry->application || entry->owed <= 0 || typed.verdict != WF_TYPED_QUESTION ||
        typed.hundredths < entry->owed)
        return false;
    const json_t *person = people_one(page, entry->person);
    return payment_sum(person, "owedMinor") == 0 && !json_object_get(person, "wayBack");
}

static bool read_money(struct page *page, struct payment_fields fields, struct payment_entry *entry)
{
    entry->amount = entry->owed;
    if (!fields.amount)
        return entry->amount > 0;
    struct wf_plausible_amount plausible = {staff_edition(page)->currency, entry->owed,
                                            .is_payment = true};
    const char *typed = page_field(page, fields.aside);
    struct wf_typed aside = wf_typed_amount(
        typed[0] ? typed : "0",
        (struct wf_plausible_amount){.currency = plausible.currency, .takes_zero = true}, NULL);
    plausible.set_aside = entry->aside = aside.hundredths;
    plausible.is_payment = !is_above_future_fee(page, fields.amount, entry, plausible);
    entry->amount = page_amount_field(page, fields.amount, plausible);
    if (entry->amount > 0 && entry->aside >= entry->amount)
        page_problem(page, fields.aside, TEXT_ASIDE_UNFIT);
    else
        (void)page_typed(page, fields.aside, aside);
    return entry->amount > entry->aside;
}

static struct wf_plausible_days usual_days(const struct page *page, const char *if_early)
{
    return (struct wf_plausible_days){.first = wf_date_add_months(page->today, -PLAUSIBLE_MONTHS),
                                      .last = page->today,
                                      .if_early = if_early};
}

/* The day decides whether a fee was on time, so last year typed for this one must not pass. */
static bool read_day(struct page *page, const char *field, struct payment_entry *entry,
                     wf_date earlier_until)
{
    struct wf_plausible_days days = usual_days(page, TEXT_PAID_LONG_AGO);
    if (entry->applied_on) {
        days.first = entry->applied_on - DAYS_BEFORE_APPLYING;
        days.if_early =
            page_format_text(page, TEXT_PAID_EARLY, {"date", staff_day(page, entry->applied_on)});
    }
    if (!page_required(page, field, SIZE_MAX, TEXT_ENTER_CHECK_DATE)[0])
        return false;
    entry->on = page_date_field(page, field, page_days(page, WF_ANY_DAY));
    if (entry->on == WF_NO_DATE)
        return false;
    int year = wf_date_to_civil(entry->on).year;
    if (entry->on > page->today || year < EARLIEST_YEAR) {
        page_problem(page, field,
                     year < EARLIEST_YEAR
                         ? page_format_text(page, TEXT_PAID_TOO_EARLY,
                                            {"year", page_format(page, "%d", year)})
                         : TEXT_PAID_AHEAD);
        return false;
    }
    page_check_day(page, field, entry->on,
                   entry->on <= earlier_until ? page_days(page, WF_RECENT) : days);
    return true;
}

/* The answer is bound to the payment's date, so the page asks again if the date changes. */
static void ask_meant(struct page *page, const char *field, struct payment_entry *entry,
                      wf_date earlier_until, json_t *model)
{
    const char *answer = staff_iso(page, entry->on);
    bool is_answered = g_str_has_suffix(page_field(page, field), answer);
    entry->is_for_earlier = is_answered && g_str_has_prefix(page_field(page, field), "earlier-");
    wf_put(model, "meant",
           json_pack("{s:s s:s s:b s:b}", "key", field, "answer", answer, "is_later",
                     is_answered && !entry->is_for_earlier, "is_earlier", entry->is_for_earlier));
    if (is_answered)
        return;
    const char *question =
        page_format_text(page, TEXT_MAY_BE_EARLIER, {"until", staff_day(page, earlier_until)});
    struct wf_typed year = wf_typed_judge_day(entry->on, usual_days(page, question), NULL);
    /* A day that is not even recent has been asked about already. */
    bool doubts_year =
        year.verdict == WF_TYPED_QUESTION && entry->on >= page_days(page, WF_RECENT).first;
    page_problem(page, field, doubts_year ? year.sentence : question);
}

static const char *read_method(struct page *page, const char *field)
{
    for (size_t i = 0; i < G_N_ELEMENTS(methods); i++) {
        if (strcmp(methods[i].name, page_field(page, field)) == 0)
            return methods[i].name;
    }
    return methods[0].name;
}

/* ---- whether it was entered before ---- */

static const char *describe(struct page *page, const struct payment_entry *entry, const json_t *one)
{
    const char *application = wf_text_in(one, "application");
    int64_t amount = wf_required_number(one, "amount"), kind = wf_number_in(one, "kind");
    const char *description = page_format_text(
        page, application[0] ? TEXT_ALIKE_FEE : TEXT_ALIKE_PAYMENT,
        {"amount", staff_money(page, amount)}, {"date", people_day(page, one, "on")},
        {"fee", import_fee_name(kind)}, {"application", application});
    if (wf_flag_in(one, "isClose"))
        return page_format(page, "%s. %s", description, TEXT_ALIKE_CLOSE);
    if (amount != entry->amount)
        return page_format(page, "%s. %s", description,
                           amount < entry->amount ? TEXT_ALIKE_PART : TEXT_ALIKE_WHOLE);
    if (!kind || !entry->kind || kind == entry->kind)
        return description;
    return page_format(page, "%s. %s", description,
                       page_format_text(page, TEXT_ALIKE_OTHER_FEE, {"kept", import_fee_name(kind)},
                                        {"entered", import_fee_name(entry->kind)}));
}

/* A check that is all owed is no repeat of one with another number. */
static bool is_other_check(const struct payment_entry *entry, const char *number, int64_t owed)
{
    return entry->number[0] && number[0] && !wf_is_same_check_number(number, entry->number) &&
           entry->amount <= owed;
}

static void doubt_record(struct page *page, const struct payment_entry *entry, json_t *doubts)
{
    struct import_source source = people_source(page);
    struct import_row row = import_row_new(0);
    row.on = row.until = entry->on;
    row.hundredths = (int32_t)entry->amount;
    row.whose.application = entry->application;
    (void)g_strlcpy(row.id, entry->person, sizeof row.id);
    (void)g_strlcpy(row.whose.entry, entry->id, sizeof row.whose.entry);
    const json_t *found = page_keep(page, import_ask_alike(&source, IMPORT_PAYMENTS, &row)),
                 *alike = json_object_get(found, "alike"),
                 *person = entry->number[0] ? people_one(page, entry->person) : NULL,
                 *payments = json_object_get(person, "payments");
    FOR_EACH_IN (one, alike) {
        const char *id = wf_text_in(one, "id");
        if (!g_str_has_prefix(id, entry->id) &&
            !is_other_check(entry, wf_text_in(wf_array_find(payments, "id", id), "reference"),
                            payment_sum(person, "owedMinor")))
            wf_append(doubts, json_string(describe(page, entry, one)));
    }
    FOR_EACH_IN (one, payments) {
        if (!g_str_has_prefix(wf_text_in(one, "id"), entry->id) &&
            wf_is_same_check_number(wf_text_in(one, "reference"), entry->number))
            wf_append(doubts, json_string(page_format_text(page, TEXT_ALIKE_NUMBER,
                                                           {"date", people_day(page, one, "on")})));
    }
}

static void doubt_above(struct page *page, const struct payment_entry *entry, json_t *doubts)
{
    int64_t owed = entry->owed - SUM_IN(line, entry->above, wf_required_number(line, "sum"));
    FOR_EACH_IN (line, entry->above) {
        const char *number = wf_text_in(line, "number");
        if (wf_is_same_check_number(number, entry->number) ||
            (wf_required_number(line, "sum") == entry->amount &&
             !is_other_check(entry, number, owed)))
            wf_append(doubts,
                      json_string(page_format_text(
                          page, TEXT_ALIKE_LINE, {"line", wf_number(wf_number_in(line, "line"))})));
    }
}

/* The answer is bound to the person and the doubts, so the page asks again if either changes. */
static void ask_repeat(struct page *page, const char *field, const struct payment_entry *entry,
                       json_t *model)
{
    json_t *doubts = page_keep(page, json_array());
    doubt_record(page, entry, doubts);
    doubt_above(page, entry, doubts);
    if (json_array_size(doubts) == 0)
        return;
    const char *answer =
        checks_mark(page, page_keep(page, json_pack("[s O]", entry->person, doubts)));
    wf_put(model, "repeat", json_pack("{s:O s:s}", "alike", doubts, "answer", answer));
    if (strcmp(page_field(page, field), answer) != 0)
        page_problem(page, field, TEXT_PAYMENT_AGAIN);
}

bool payment_read(struct page *page, struct payment_fields fields, struct payment_entry *entry,
                  json_t *model)
{
    const json_t *account = entry->application ? NULL : payment_account_of(page, entry->person);
    if (!entry->application)
        entry->owed = wf_number_in(account, "owed");
    wf_date earlier_until = entry->kind == ENDORSE__V1__FEE_KIND__FEE_REINSTATEMENT
                                ? 0
                                : people_int(account, "earlierUntil");
    bool has_money = read_money(page, fields, entry),
         has_day = read_day(page, fields.day, entry, earlier_until);
    if (has_day && entry->on <= earlier_until)
        ask_meant(page, fields.meant, entry, earlier_until, model);
    entry->method = read_method(page, fields.method);
    entry->number = page_check_number_field(page, fields.number);
    if (has_money && has_day)
        ask_repeat(page, fields.another, entry, model);
    return has_money && has_day;
}

void payment_put(struct page *page, const struct payment_entry *entry, json_t *data)
{
    wf_put_text(data, "paymentId", entry->id);
    if (entry->kind)
        wf_put_number(data, "kind", entry->kind);
    wf_put_text(data, "currency", staff_edition(page)->currency);
    wf_put_number(data, "amountMinor", entry->amount);
    wf_put_number(data, "setAsideMinor", entry->aside);
    wf_put_text(data, "paidOn", staff_iso(page, entry->on));
    wf_put_text(data, "method", entry->method);
    wf_put_optional(data, "reference", entry->number);
    if (entry->is_for_earlier)
        wf_put_flag(data, "forEarlier", true);
}

/* ---- the page ---- */

bool payment_is_typed(struct page *page, struct payment_fields fields)
{
    const char *amount = page_field(page, fields.amount);
    return (amount[0] && g_strcmp0(amount, fields.first_amount) != 0) ||
           (!fields.first_day && page_field(page, fields.day)[0]) ||
           page_field(page, fields.number)[0] || page_field(page, fields.aside)[0];
}

/* Returns the field's model, or NULL if the page has no such field. */
static json_t *add_field(struct page *page, json_t *list, const char *name, const char *first,
                         struct wf_value words, const char *type)
{
    if (!name)
        return NULL;
    json_t *field = json_pack("{s:s s:s s:s s:b s:s s:s}", "key", name, "label", words.name, "hint",
                              words.value, type, true, "problem", page_error_of(page, name),
                              "marks", page_invalid_of(page, name));
    wf_put_text(field, "entered",
                json_object_get(page->web.fields, name) ? page_field(page, name) : first);
    wf_append(list, field);
    return field;
}

const char *payment_draw(struct page *page, struct payment_fields fields, const json_t *model)
{
    json_t *shown = page_keep(page, json_object()), *list = staff_put_list(shown, "inputs");
    (void)add_field(page, list, fields.amount, fields.first_amount,
                    (struct wf_value){TEXT_FIELD_AMOUNT, ""}, "is_money");
    (void)add_field(page, list, fields.aside, "",
                    (struct wf_value){TEXT_FIELD_ASIDE, TEXT_HINT_ASIDE}, "is_money");
    (void)add_field(page, list, fields.day, fields.first_day,
                    (struct wf_value){TEXT_FIELD_DAY, TEXT_HINT_DAY}, "is_day");
    json_t *choices = staff_put_list(
        add_field(page, list, fields.method, "",
                  (struct wf_value){TEXT_FIELD_METHOD, TEXT_HINT_METHOD}, "is_method"),
        "choices");
    for (size_t i = 0; i < G_N_ELEMENTS(methods); i++)
        (void)staff_add_choice(choices, methods[i].name, methods[i].value);
    (void)add_field(page, list, fields.number, "",
                    (struct wf_value){TEXT_FIELD_NUMBER, TEXT_HINT_NUMBER}, "is_number");
    wf_put_text(shown, "whose", fields.whose);
    wf_put_text(shown, "another", fields.another);
    wf_put_text(shown, "another_problem", page_error_of(page, fields.another));
    wf_put(shown, "repeat", json_incref(json_object_get(model, "repeat")));
    wf_put(shown, "meant", json_incref(json_object_get(model, "meant")));
    wf_put_text(shown, "meant_problem", fields.meant ? page_error_of(page, fields.meant) : "");
    return page_render(page, "payment_fields.html", shown);
}

void payment_hold_problems(struct page *page, json_t *line)
{
    (void)json_array_extend(staff_list_in(line, "problems"), page->web.run.problems);
    (void)json_array_clear(page->web.run.problems);
    /* The line has drawn its boxes, and takes them along if it is saved and leaves the page. */
    (void)json_array_clear(page->web.run.boxes);
}

void payment_list_problems(struct page *page, const json_t *line, const char *name)
{
    const json_t *problems = json_object_get(line, "problems");
    FOR_EACH_IN (one, problems)
        page_problem(page, wf_text_in(one, "field"),
                     page_format(page, "%s: %s", name, wf_text_in(one, "sentence")));
}
