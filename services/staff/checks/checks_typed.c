/* A check or hours as they are typed, and the reasons to ask about them. */
#include "checks.h"

#include "import_entries_on_record.h"
#include "people/import_trial.h"
#include "people/person_payment.h"
#include "wf_validate.h"

#include "checks_texts.def"
#include "page_kit_texts.def"
#include "people/people_texts.def"

enum { EARLIEST_YEAR = 2000 }; /* as in fields.def */

struct wf_value checks_read(struct page *page, struct checks_fields fields, struct import_row *row)
{
    const char *number = page_field(page, fields.number);
    row->hundredths = import_hundredths(page_field(page, fields.amount));
    if (row->hundredths == 0)
        return (struct wf_value){fields.amount, TEXT_ENTER_AMOUNT};
    if (!wf_date_parse(page_field(page, fields.date), &row->on) ||
        wf_date_to_civil(row->on).year < EARLIEST_YEAR)
        return (struct wf_value){fields.date, TEXT_NO_DATE};
    row->until = row->on;
    row->title = number;
    if (row->on > page->today)
        return (struct wf_value){fields.date, TEXT_CHECK_AHEAD};
    if (number[0] && !wf_text_is_clean(number, strlen(number), WF_MAX_fee_paid_reference))
        return (struct wf_value){fields.number, TEXT_CHECK_NUMBER_LONG};
    return (struct wf_value){0};
}

const char *checks_mark(struct page *page, const json_t *seen)
{
    char mac[PAGE_HEX + 1];
    char *text = json_dumps(seen, JSON_COMPACT);
    page_mac(page, page_format(page, "checks %s", text ? text : ""), mac);
    free(text);
    return page_format(page, "%.*s", CHECKS_KEY_DIGITS, mac);
}

const char *checks_key(struct page *page, const char *field)
{
    const char *key = page_field(page, field);
    if (strlen(key) == CHECKS_KEY_DIGITS && wf_id_is_valid(key))
        return key;
    return checks_mark(page, page_keep(page, json_pack("[s s]", page->web.form_id, field)));
}

void checks_doubt_repeat(struct page *page, const struct import_row *row, const char *key,
                         json_t *doubts)
{
    struct import_source source = people_source(page);
    const json_t *alike = json_object_get(
        page_keep(page,
                  import_ask_alike(&source, row->topic ? IMPORT_HOURS : IMPORT_PAYMENTS, row)),
        "alike");
    FOR_EACH_IN (one, alike) {
        int64_t amount = wf_required_number(one, "amount");
        if (g_str_has_prefix(wf_text_in(one, "id"), key) ||
            (!row->topic && payment_is_other_check(people_one(page, row->id), wf_text_in(one, "id"),
                                                   row->title, row->hundredths)))
            continue;
        const char *words =
            row->topic ? wf_hundredths(amount, TEXT_HOUR, TEXT_HOURS) : staff_money(page, amount);
        wf_append(doubts,
                  json_string(page_format_text(page, TEXT_DOUBT_ON_RECORD, {"amount", words},
                                               {"date", people_day(page, one, "on")})));
    }
}

void checks_doubt_slip(struct page *page, const struct import_row *row, int64_t owed,
                       json_t *doubts)
{
    if (import_is_far_above(row->hundredths, owed))
        wf_append(doubts,
                  json_string(page_format_text(page, TEXT_DOUBT_MUCH,
                                               {"amount", staff_money(page, row->hundredths)})));
    if (import_is_long_before(row->on, page->today))
        wf_append(doubts, json_string(page_format_text(page, TEXT_DOUBT_OLD,
                                                       {"date", staff_day(page, row->on)})));
}
