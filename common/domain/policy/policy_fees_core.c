/* Works out what a fee costs, without any I/O.  The amount starts as that of the policy files.  The changes that were
 * made in the workspace are then tried in order, and the last that applies wins.  A "case" is what the fee is for, with
 * the day on which it began; for a renewal, that is the start of its season. */
#include "wf_fees.h"

#include <string.h>

static int64_t fee_of_files(const struct wf_edition *edition, enum wf_fee_kind kind, int category)
{
    const struct wf_category_policy *own = &edition->categories[category];
    const int64_t amounts[WF_FEE_KINDS] = {[WF_FEE_REGISTRATION] = own->registration_fee_minor,
                                           [WF_FEE_PROCESSING] = own->processing_fee_minor,
                                           [WF_FEE_RENEWAL] = own->renewal_fee_minor,
                                           [WF_FEE_LATE] = edition->renewal_late_fee_minor,
                                           [WF_FEE_REINSTATEMENT] = edition->reinstate_fee_minor};
    return amounts[kind];
}

/* A withdrawn fee change still applies to a case that began under it, if it is the lower fee. */
struct wf_fee wf_fee_of(const struct wf_fee_case *at, enum wf_fee_kind kind, int category)
{
    struct wf_fee fee = {.minor = fee_of_files(at->edition, kind, category)};
    for (int32_t i = 0; i < at->fees->count; i++) {
        const struct wf_fee_change *change = &at->fees->changes[i];
        const int32_t *amounts = change->minor[kind];
        int32_t minor = amounts[category] != WF_FEE_KEPT ? amounts[category] : amounts[0];
        bool applies = change->covers_season && (kind == WF_FEE_RENEWAL || kind == WF_FEE_LATE)
                           ? change->set_on <= at->today
                           : change->from <= at->began && change->set_on < at->today;
        if (minor == WF_FEE_KEPT || !applies ||
            strcmp(change->currency, at->edition->currency) != 0)
            continue;
        bool is_withdrawn = change->withdrawn_on != 0 && change->withdrawn_on < at->today;
        if (!is_withdrawn || (at->began <= change->withdrawn_on && minor < fee.minor))
            fee = (struct wf_fee){minor, change};
    }
    return fee;
}

wf_date wf_fee_cycle_begins(const struct wf_edition *edition, wf_date due)
{
    wf_date opens = wf_policy_window_opens(edition, due);
    if (opens != WF_NO_DATE)
        return opens;
    return edition->renewal_reminders > 0 ? due - edition->renewal_reminder_days[0] : due;
}

struct wf_fee_case wf_fee_case_on(const struct wf_association *association,
                                  const struct wf_fees *fees, enum wf_fee_kind kind, wf_date on)
{
    struct wf_fee_case at = {fees, wf_policy_edition(association, on), on, on};
    if (kind != WF_FEE_RENEWAL && kind != WF_FEE_LATE)
        return at;
    wf_date due = wf_policy_next_due(at.edition, on - 1);
    const struct wf_edition *later = wf_policy_edition(association, due);
    if (wf_policy_next_due(later, due - 1) == due) /* a later edition may have no such deadline */
        at.edition = later;
    at.began = wf_fee_cycle_begins(at.edition, due);
    return at;
}

enum wf_fee_kind wf_fee_of_key(const char *key)
{
    static const char *const keys[WF_FEE_KINDS] = {[WF_FEE_REGISTRATION] = "registration_fee",
                                                   [WF_FEE_PROCESSING] = "processing_fee",
                                                   [WF_FEE_RENEWAL] = "renewal_fee",
                                                   [WF_FEE_LATE] = "renewal_late_fee",
                                                   [WF_FEE_REINSTATEMENT] = "reinstate_fee"};
    enum wf_fee_kind kind = WF_FEE_REINSTATEMENT;
    while (kind != 0 && strcmp(keys[kind], key) != 0)
        kind--;
    return kind;
}
