/* The money in "Download everything".  Renewal keeps each person's account and intake each application's, and this
 * file only copies their rows. */
#include "workbook.h"

#include "workbook_texts.def"

void workbook_add_accounts(struct workbook *book, const json_t *people, const json_t *lines)
{
    FOR_EACH_IN (line, lines) {
        const json_t *person = json_object_get(people, wf_text_in(line, "person"));
        const char *item = person_account_item(wf_text_in(line, "item"));
        if (!item)
            item = staff_is(line, "item", "returned") ? TEXT_CELL_RETURNED : TEXT_CELL_PAYMENT;
        if (person)
            ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff s]", WHO(person), people_int(line, "on"), item,
                    people_int(line, "due"), "", wf_text_in(line, "number"),
                    in_units(wf_required_number(line, "chargedMinor")),
                    in_units(wf_required_number(line, "paidMinor")), wf_text_in(line, "fund"));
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
