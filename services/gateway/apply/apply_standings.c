/* Where a person's endorsements stand, and the way back to one that is not active. */
#include "apply_trainings.h"

#include "registry_pages.h"
#include "wf_renew_link.h"

#include "endorse/v1/internal.pb-c.h"

#include "apply_trainings_texts.def"

#define STATUS(name) ENDORSE__V1__STANDING_STATUS__STANDING_##name

static const char *standing_id(const struct visit *visit)
{
    return page_format(visit->page, "%s~%s", visit->association->id,
                       wf_text_in(visit->person, "id"));
}

const json_t *apply_renewal(struct visit *visit)
{
    struct page *page = visit->page;
    if (json_array_size(json_object_get(visit->person, "standings")) == 0)
        return page_keep(page, json_object());
    return page_ask(page, WF_MESSAGE_RENEWAL_READ,
                    page_format(page, "renewal/standing/%s", standing_id(visit)), NULL);
}

static const char *status_words(int64_t status)
{
    static const char *const words[] = {[STATUS(ACTIVE)] = TEXT_HELD_ACTIVE,
                                        [STATUS(LAPSED)] = TEXT_HELD_LAPSED,
                                        [STATUS(INACTIVE_VOLUNTARY)] = TEXT_HELD_INACTIVE,
                                        [STATUS(INACTIVE_SANCTION)] = TEXT_HELD_INACTIVE,
                                        [STATUS(EMERITUS)] = TEXT_HELD_EMERITUS};
    return status < (int64_t)G_N_ELEMENTS(words) && words[status] ? words[status] : TEXT_HELD_ENDED;
}

static void add_registry_link(struct visit *visit, json_t *row)
{
    struct page *page = visit->page;
    const struct registry_entry *entry =
        registry_entry_held(page, wf_text_in(visit->person, "id"),
                            (int)wf_number_in(row, "category"), (int)wf_number_in(row, "age_line"));
    if (!entry)
        return;
    wf_put_text(row, "entry_url",
                page_format(page, "/registry/%s/entry/%s", visit->association->id, entry->handle));
    wf_put_flag(row, "has_certificate", registry_shown(entry) == WF_SHOWN_ACTIVE);
}

/* Whether renewal sets `mark` on its own row for this endorsement. */
static bool is_marked(const json_t *renewal, const json_t *row, const char *mark)
{
    const json_t *all = json_object_get(renewal, "endorsements");
    return ANY_IN(one, all,
                  wf_flag_in(one, mark) &&
                      wf_number_in(one, "category") == wf_number_in(row, "category") &&
                      wf_number_in(one, "ageLine") == wf_number_in(row, "age_line"));
}

/* Whether the renewal that is due next is for this endorsement. */
static bool is_of_renewal(const json_t *renewal, const json_t *row)
{
    return wf_number_in(renewal, "due") && is_marked(renewal, row, "isDue");
}

/* Marks how an endorsement that is not active can become active again.  Only the first way that applies is shown,
 * because each has its own fee:
 *   is_with_office  Its late renewal waits only for the office.
 *   lateOn          It can still be renewed late, which leaves no break and costs the least.
 *   is_requested    A return has been requested.
 *   has_applied     An application for it is open.
 *   by_request      A return can be requested on the renewal page.
 *   by_application  It has lapsed or its sanction is lifted, and it takes an application.
 *   by_asking       Any other status, or a category that is no longer offered: the person has to ask. */
static void add_way_back(struct visit *visit, const json_t *renewal, json_t *row)
{
    const json_t *applications = json_object_get(visit->person, "applications");
    int64_t status = wf_number_in(row, "status");
    bool has_applied = false;
    FOR_EACH_IN (one, applications) {
        has_applied |= wf_flag_in(one, "is_open") &&
                       (strcmp(apply_category_code(visit, one), wf_text_in(row, "code")) == 0 ||
                        (wf_flag_in(one, "is_return") && wf_flag_in(renewal, "hasTwoWays")));
    }
    if (status == STATUS(ACTIVE) || status >= STATUS(ARCHIVED))
        return;
    wf_date last = (wf_date)wf_number_in(renewal, "finishBy");
    bool may_return = status == STATUS(LAPSED) || is_marked(renewal, row, "isLifted");
    bool is_offered = wf_policy_offers(visit->edition, (int)wf_number_in(row, "category"),
                                       (int)wf_number_in(row, "age_line"));
    wf_put_flag(row, "has_way_back", true);
    if (is_of_renewal(renewal, row) && wf_flag_in(renewal, "isWaiting"))
        wf_put_flag(row, "is_with_office", true);
    else if (is_of_renewal(renewal, row) && may_return && last != 0)
        wf_put_text(row, "lateOn", apply_iso(visit, last));
    else if (wf_flag_in(renewal, "isReturn") && !wf_flag_in(renewal, "lacksForm"))
        wf_put_flag(row, "is_requested", true);
    else if (has_applied)
        wf_put_flag(row, "has_applied", true);
    else if (wf_flag_in(renewal, "isReturn"))
        wf_put_flag(row, "by_request", true);
    else
        wf_put_flag(row, may_return && is_offered ? "by_application" : "by_asking", true);
}

void apply_add_standings(struct visit *visit, json_t *standings)
{
    struct page *page = visit->page;
    const json_t *renewal = apply_renewal(visit);
    char token[WF_LINK_TEXT];
    if (json_array_size(json_object_get(visit->person, "standings")) == 0)
        return;
    FOR_EACH_IN (row, standings) {
        const char *due = wf_text_in(row, "dueOn");
        if (due[0] && is_of_renewal(renewal, row)) {
            /* An import can put it off, and someone who plans to leave first does not owe it. */
            due = wf_flag_in(json_object_get(renewal, "planned"), "sparesRenewal")
                      ? ""
                      : apply_iso(visit, (wf_date)wf_number_in(renewal, "due"));
            wf_put_text(row, "dueOn", due);
        }
        wf_put_text(row, "status_words",
                    apply_in(visit, status_words(wf_number_in(row, "status"))));
        wf_put_flag(row, "is_late", due[0] && strcmp(due, apply_iso(visit, visit->today)) < 0);
        add_registry_link(visit, row);
        add_way_back(visit, renewal, row);
    }
    wf_renew_link_make(page->gateway->person_key, standing_id(visit),
                       wf_text_in(visit->person, "email"), page->web.now, token);
    wf_put(visit->model, "standings", json_incref(standings));
    wf_put_text(visit->model, "renewal_url", page_format(page, "/renew/%s", token));
    wf_put_flag(visit->model, "counts_hours", wf_number_in(renewal, "hoursFrom") != 0);
}
