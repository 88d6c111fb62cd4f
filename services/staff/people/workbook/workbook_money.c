/* The money in "Download everything".  Renewal keeps each person's account and intake each application's, and this
 * file only copies their rows. */
#include "workbook.h"

#include "workbook_texts.def"

void workbook_add_account(struct workbook *book, const json_t *person)
{
    const json_t *entries = json_object_get(json_object_get(person, "account"), "entries");
    FOR_EACH_IN (entry, entries) {
        const json_t *payment = staff_find(json_object_get(person, "payments"), "id",
                                           json_object_get(entry, "paymentId"));
        const char *item = person_account_item(wf_text_in(entry, "item"));
        if (!item)
            item = staff_is(entry, "item", "returned") ? TEXT_CELL_RETURNED : TEXT_CELL_PAYMENT;
        ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff s]", WHO(person), people_int(entry, "on"), item,
                people_int(payment ? payment : entry, "due"), "", wf_text_in(payment, "reference"),
                in_units(wf_required_number(entry, "chargedMinor")),
                in_units(wf_required_number(entry, "paidMinor")), wf_text_in(entry, "fund"));
    }
}

void workbook_add_fees(struct page *page, struct workbook *book, const json_t *file,
                       const json_t *evidence)
{
    const json_t *account = json_object_get(evidence, "account"),
                 *entries = json_object_get(account, "entries");
    FOR_EACH_IN (entry, entries)
        ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff s]", wf_text_in(account, "person"),
                wf_text_in(file, "applicant_name"), people_int(entry, "on"),
                person_file_item(page, entry), 0, wf_text_in(file, "id"),
                wf_text_in(entry, "reference"), in_units(wf_required_number(entry, "chargedMinor")),
                in_units(wf_required_number(entry, "paidMinor")), wf_text_in(entry, "fund"));
}

json_t *workbook_owed(const json_t *evidence)
{
    const json_t *account = json_object_get(evidence, "account");
    return account ? json_real(in_units(wf_required_number(account, "owedMinor")))
                   : json_string("");
}
