/* The money in "Download everything": the sheet of accounts, and what an application still owes. */
#include "workbook.h"

#include "wf_labels.h"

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
        ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff]", WHO(person), people_int(entry, "on"), item,
                people_int(payment ? payment : entry, "due"), "", wf_text_in(payment, "reference"),
                in_units(wf_required_number(entry, "chargedMinor")),
                in_units(wf_required_number(entry, "paidMinor")));
    }
}

void workbook_add_fees(struct workbook *book, const json_t *file, const json_t *evidence)
{
    const json_t *fees = json_object_get(evidence, "fees");
    FOR_EACH_IN (fee, fees) {
        wf_date on = staff_date_in(fee, "paidOn", 0);
        double paid = in_units(wf_required_number(fee, "amountMinor")),
               back = in_units(wf_required_number(fee, "refundedMinor"));
        ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff]", APPLICANT(file), on,
                wf_label("fee", wf_text_in(fee, "kind"), TEXT_CELL_PAYMENT), 0,
                wf_text_in(file, "id"), wf_text_in(fee, "reference"), paid, paid);
        if (json_object_get(fee, "returnedOn"))
            ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff]", APPLICANT(file),
                    staff_date_in(fee, "returnedOn", on), TEXT_CELL_RETURNED, 0,
                    wf_text_in(file, "id"), wf_text_in(fee, "reference"), -paid, -paid);
        if (back > 0)
            ADD_ROW(book, ACCOUNTS, "[ss i s i ss ff]", APPLICANT(file),
                    staff_date_in(fee, "refundedOn", on), TEXT_CELL_REFUND, 0,
                    wf_text_in(file, "id"), "", -back, -back);
    }
}

json_t *workbook_owed(const json_t *file, const json_t *evidence)
{
    (void)evidence;
    return json_real(in_units(wf_number_in(file, "owed_minor")));
}
