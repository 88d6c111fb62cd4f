/* The page "Fees and how to pay", on which a coordinator sees the association's fees, and its forms.  The policy sets
 * the fees, and the coordinator's changes override them from a given day.  Intake keeps those changes as a numbered
 * list, along with the words and links that tell people how to pay.
 *
 * A fee has a kind and a category, where category 0 stands for all.  Amounts are in minor units.  The forms are rows of
 * association_forms.def, which staff_form.c reads and sends. */
#include "association_pages.h"

#include "people/people.h"
#include "staff_form.h"
#include "wf_branding_data.h"
#include "wf_fees.h"
#include "wf_text.h"

#include <stdlib.h>

#include "association_texts.def"

static const char *const fee_names[WF_FEE_KINDS] = {[WF_FEE_REGISTRATION] = TEXT_REGISTRATION_FEE,
                                                    [WF_FEE_PROCESSING] = TEXT_PROCESSING_FEE,
                                                    [WF_FEE_RENEWAL] = TEXT_RENEWAL_FEE,
                                                    [WF_FEE_LATE] = TEXT_LATE_FEE,
                                                    [WF_FEE_REINSTATEMENT] =
                                                        TEXT_REINSTATEMENT_FEE};

static const char *address(struct page *page)
{
    return page_format(page, "intake/fees/%s", page->association);
}

json_t *fees_ask(struct page *page, struct wf_fees *fees)
{
    json_t *kept = page_ask(page, WF_MESSAGE_FEES_ASKED, address(page), NULL);
    const json_t *changes = json_object_get(kept, "changes");
    FOR_EACH_IN (change, changes)
        (void)wf_fees_take(fees, wf_text_in(change, "line"));
    return kept;
}

/* ---- showing ---- */

static const char *money(struct page *page, const char *currency, int64_t minor)
{
    return minor ? page_format(page, "%s", wf_money(page->locale, currency, minor)) : TEXT_NO_FEE;
}

static const char *category_name(const struct page *page, int category)
{
    return category ? staff_edition(page)->categories[category].label : TEXT_EVERY_CATEGORY;
}

static const char *fee_name(struct page *page, enum wf_fee_kind kind, int category)
{
    return category ? page_format_text(page, TEXT_FEE_OF, {"fee", fee_names[kind]},
                                       {"category", category_name(page, category)})
                    : fee_names[kind];
}

static const char *field_name(struct page *page, enum wf_fee_kind kind, int category)
{
    return page_format(page, "fee-%d-%d", (int)kind, category);
}

static json_t *cell_model(struct page *page, const struct wf_fees *fees, enum wf_fee_kind kind,
                          int category)
{
    struct wf_fee_case at = wf_fee_case_on(page->policy, fees, kind, page->today);
    const char *key = field_name(page, kind, category);
    bool has_amount = category != 0 || !wf_fee_has_categories(kind);
    /* Amounts are read as of tomorrow, to include the changes that were made or withdrawn today. */
    at.today++;
    return json_pack(
        "{ss ss ss ss ss ss ss}", "fee", fee_names[kind], "label", fee_name(page, kind, category),
        "amount",
        has_amount ? money(page, at.edition->currency, wf_fee_of(&at, kind, category).minor) : "",
        "key", key, "entered", page_field(page, key), "problem", page_error_of(page, key), "marks",
        page_invalid_of(page, key));
}

/* The due date of the first renewal that opens on that day or later. */
static wf_date first_due_from(const struct page *page, wf_date from)
{
    wf_date due = from - 1;
    do
        due = wf_policy_next_due(wf_policy_edition(page->policy, due + 1), due);
    while (wf_fee_cycle_begins(wf_policy_edition(page->policy, due), due) < from);
    return due;
}

/* Adds the table of fees. `first_category` is 0 to include the row for all categories, as the forms do, and else 1.
 * A late fee is left out where no one can renew late. */
static void put_amounts(struct page *page, const struct wf_fees *fees, int first_category,
                        json_t *model)
{
    const struct wf_edition *edition = staff_edition(page);
    struct wf_fee_case next = wf_fee_case_on(page->policy, fees, WF_FEE_RENEWAL, page->today);
    json_t *rows = staff_put_list(model, "rows"), *others = staff_put_list(model, "others");
    for (int category = first_category; category < WF_CATEGORIES; category++) {
        if (category != 0 && !edition->categories[category].offered)
            continue;
        wf_append(rows, json_pack("{ss s[ooo]}", "category", category_name(page, category), "cells",
                                  cell_model(page, fees, WF_FEE_REGISTRATION, category),
                                  cell_model(page, fees, WF_FEE_PROCESSING, category),
                                  cell_model(page, fees, WF_FEE_RENEWAL, category)));
    }
    if (next.edition->grace_until.month != 0)
        wf_append(others, cell_model(page, fees, WF_FEE_LATE, 0));
    wf_append(others, cell_model(page, fees, WF_FEE_REINSTATEMENT, 0));
    wf_put_flag(model, "returns_pay_processing", edition->reinstate_processing_fee);
    wf_put_flag(model, "is_renewal_open", next.began <= page->today);
    wf_put_text(model, "opens", staff_day(page, next.began));
    wf_put_text(model, "due", staff_day(page, wf_policy_next_due(edition, page->today - 1)));
}

static json_t *deed_model(struct page *page, const json_t *deed)
{
    return deed ? json_pack("{ss ss ss}", "day", staff_day(page, (wf_date)wf_number_in(deed, "on")),
                            "by", staff_name(page, wf_text_in(deed, "account")), "why",
                            wf_text_in(deed, "reason"))
                : NULL;
}

static json_t *change_model(struct page *page, const json_t *kept,
                            const struct wf_fee_change *change)
{
    const json_t *row =
        json_array_get(json_object_get(kept, "changes"), (size_t)change->number - 1);
    json_t *amounts = json_array();
    bool is_for_renewals = false;
    for (enum wf_fee_kind kind = WF_FEE_REGISTRATION; kind < WF_FEE_KINDS; kind++) {
        for (int category = 0; category < WF_CATEGORIES; category++) {
            int32_t minor = change->minor[kind][category];
            if (minor == WF_FEE_KEPT)
                continue;
            is_for_renewals |= kind == WF_FEE_RENEWAL || kind == WF_FEE_LATE;
            wf_append(amounts, json_pack("{ss ss}", "label", fee_name(page, kind, category),
                                         "amount", money(page, change->currency, minor)));
        }
    }
    return json_pack("{sb si ss so ss sb so so*}", "covers_season", change->covers_season, "number",
                     change->number, "from", staff_day(page, change->from), "amounts", amounts,
                     "first_due",
                     is_for_renewals && !change->covers_season
                         ? staff_day(page, first_due_from(page, change->from))
                         : "",
                     "has_begun", change->covers_season || change->from <= page->today, "set",
                     deed_model(page, json_object_get(row, "set")), "withdrawn",
                     deed_model(page, json_object_get(row, "withdrawn")));
}

void fees_show(struct page *page)
{
    g_autofree struct wf_fees *fees = g_new0(struct wf_fees, 1);
    json_t *kept = fees_ask(page, fees);
    if (!kept)
        return;
    json_t *changes = json_array();
    for (int32_t i = fees->count; i-- > 0;)
        wf_append(changes, change_model(page, kept, &fees->changes[i]));
    json_t *model = json_pack("{so ss ss so*}", "changes", changes, "pay_text",
                              wf_text_in(kept, "text"), "pay_link", wf_text_in(kept, "link"),
                              "paying_set", deed_model(page, json_object_get(kept, "payingSet")));
    wf_put_text(model, "join_link", wf_text_in(kept, "joinLink"));
    put_amounts(page, fees, 1, model);
    page_show(page, "association_fees.html", TEXT_FEES, model);
}

/* ---- the forms ---- */

struct fees_form {
    struct staff_form form;
    const struct wf_fees *fees;
};

static void read_count(struct staff_form *form, const struct staff_row *row)
{
    wf_put_number(form->data, row->name,
                  (uint32_t)strtoul(page_field(form->page, row->name), NULL, 10));
}

/* For all categories, the highest of their fees is the usual one. */
static int64_t fee_today(const struct fees_form *own, enum wf_fee_kind kind, int category)
{
    const struct page *page = own->form.page;
    struct wf_fee_case at = wf_fee_case_on(page->policy, own->fees, kind, page->today);
    int64_t minor = wf_fee_of(&at, kind, category).minor;
    for (int each = 1; !category && wf_fee_has_categories(kind) && each < WF_CATEGORIES; each++)
        minor = MAX(minor, wf_fee_of(&at, kind, each).minor);
    return minor;
}

static void read_amount(const struct fees_form *own, enum wf_fee_kind kind, int category,
                        json_t *amounts)
{
    struct page *page = own->form.page;
    const char *key = field_name(page, kind, category);
    struct wf_plausible_amount plausible = {staff_edition(page)->currency,
                                            fee_today(own, kind, category), .takes_zero = true};
    if (page_field(page, key)[0])
        wf_append(amounts, json_pack("{si si si}", "kind", kind, "category", category,
                                     "amountMinor", page_amount_field(page, key, plausible)));
}

static void read_amounts(struct staff_form *form, const struct staff_row *row)
{
    json_t *amounts = json_array();
    for (enum wf_fee_kind kind = WF_FEE_REGISTRATION; kind < WF_FEE_KINDS; kind++) {
        for (int category = 0; category < (wf_fee_has_categories(kind) ? WF_CATEGORIES : 1);
             category++)
            read_amount((struct fees_form *)form, kind, category, amounts);
    }
    if (json_array_size(amounts) == 0)
        page_problem(form->page, field_name(form->page, WF_FEE_REGISTRATION, 0), TEXT_NO_AMOUNT);
    wf_put(form->data, row->name, amounts);
}

/* Sets the flag that applies the change to the current season too: no one has been charged for a renewal yet, and
 * the change sets a renewal or late fee from tomorrow or earlier. Its row must follow those of the amounts and the
 * first day. */
static void read_season(struct staff_form *form, const struct staff_row *row)
{
    const json_t *amounts = json_object_get(form->data, "amounts");
    wf_date from = 0;
    if (wf_flag_in(form->facts, "is_uncharged") &&
        wf_date_parse(wf_text_in(form->data, "fromOn"), &from) && from <= form->page->today + 1 &&
        ANY_IN(one, amounts,
               wf_number_in(one, "kind") == WF_FEE_RENEWAL ||
                   wf_number_in(one, "kind") == WF_FEE_LATE))
        wf_put_flag(form->data, row->name, true);
}

static void read_prose(struct staff_form *form, const struct staff_row *row)
{
    const size_t max = sizeof((struct wf_paying *)0)->text - 1;
    const char *text = page_field(form->page, row->name);
    if (strlen(text) > max)
        page_problem(form->page, row->name,
                     page_format_text(form->page, TEXT_LONG_PAYING, {"most", wf_number(max)}));
    wf_put_optional(form->data, row->name, text);
}

static void read_link(struct staff_form *form, const struct staff_row *row)
{
    const char *link =
        staff_typed(form, row, sizeof((struct wf_paying *)0)->link - sizeof "https://");
    if (link[0] && !strchr(link, ':'))
        link = page_format(form->page, "https://%s", link);
    if (link[0] && !wf_text_is_url(link))
        page_problem(form->page, row->name, TEXT_BAD_WEBSITE);
    wf_put_optional(form->data, row->name, link);
}

static const struct staff_field count_field = {.read = read_count};
static const struct staff_field amounts_field = {.read = read_amounts};
static const struct staff_field season_field = {.read = read_season};
static const struct staff_field prose_field = {.read = read_prose};
static const struct staff_field link_field = {read_link, .input = "url"};

static const struct staff_row rows[] = {
#include "association_forms.def"
    {0}};

static const struct page_answer *send_act(struct staff_form *form, struct page_call call)
{
    call.to = address(form->page);
    return page_act(form->page, &call);
}

static json_t *facts_of(struct page *page, const json_t *kept, const struct wf_fees *fees)
{
    json_t *facts = page_keep(
        page, json_pack("{sI ss ss}", "version", (json_int_t)wf_number_in(kept, "version"),
                        "typed_text", wf_text_in(kept, "text"), "link", wf_text_in(kept, "link")));
    for (int32_t i = 0; i < fees->count; i++) {
        if (strcmp(wf_number(fees->changes[i].number), page_field(page, "number")) == 0)
            wf_put(facts, "change", change_model(page, kept, &fees->changes[i]));
    }
    wf_put_text(facts, "joinLink", wf_text_in(kept, "joinLink"));
    put_amounts(page, fees, 0, facts);
    return facts;
}

static bool carry_out(struct staff_form *form)
{
    if (!staff_form_read(form))
        return false;
    staff_record(form->page,
                 &(struct staff_record_entry){.what = form->row->did, .reason = form->reason});
    return staff_form_send(form);
}

void fees_form(struct page *page)
{
    g_autofree struct wf_fees *fees = g_new0(struct wf_fees, 1);
    json_t *kept = fees_ask(page, fees);
    const json_t *renewals = strcmp(page->id, "change") == 0 ? people_summary(page) : NULL;
    if (!kept || page_is_waiting(page))
        return;
    struct fees_form own = {{page, facts_of(page, kept, fees), .send = send_act}, fees};
    struct staff_form *form = &own.form;
    wf_put_flag(form->facts, "is_uncharged", renewals && people_count(renewals, "charged") == 0);
    bool lacks_change =
        strcmp(page->id, "withdraw") == 0 && !json_object_get(form->facts, "change");
    if (lacks_change || !staff_form_open(form, rows, page->id))
        page_not_found(page);
    else if (carry_out(form))
        page_done(page, staff_url(page, "/more/fees"), form->done);
    else
        staff_form_show(form, "association_form");
}
