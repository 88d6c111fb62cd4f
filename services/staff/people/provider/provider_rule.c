/* Whether a renewer's supervision would count, before the answer about its provider is saved. */
#include "applications/applications.h"
#include "people/people.h"

#include "wf_renewal_rules.h"

#include "provider_texts.def"

/* Staff are not shown the day of an endorsement's application, so the day
 * of the endorsement stands for it.  That is never earlier, so the error is a warning too many. */
static bool qualifies(const struct page *page, const json_t *endorsement, const json_t *entry,
                      int category, bool is_covered)
{
    return wf_policy_provider_counts(page->policy, people_int(endorsement, "category"),
                                     people_int(endorsement, "endorsedOn"),
                                     people_int(entry, "from"), is_covered ? 1u << category : 0);
}

static bool is_renewed(const json_t *endorsement)
{
    return people_is_active(endorsement) || wf_flag_in(endorsement, "isOverdue");
}

/* Someone who has no endorsement to renew may be on their way back to any. */
const char *provider_why_not(struct page *page, const json_t *renewer, const json_t *entry,
                             const struct provider_answer *answer)
{
    const json_t *held = json_object_get(renewer, "endorsements");
    bool is_early =
        people_int(entry, "from")<answer->from, is_late = people_int(entry, "until")> answer->until,
         renews = ANY_IN(one, held, is_renewed(one));
    FOR_EACH_IN (one, held) {
        if ((renews && !is_renewed(one)) ||
            qualifies(page, one, entry, answer->category, !is_early && !is_late))
            continue;
        if (qualifies(page, one, entry, answer->category, true))
            return is_early ? TEXT_WAITING_EARLY : TEXT_WAITING_LATE;
        return page_format_text(page,
                                answer->category ? TEXT_WAITING_CATEGORY : TEXT_WAITING_VETTED,
                                {"endorsement", people_title(page, one)});
    }
    return NULL;
}
