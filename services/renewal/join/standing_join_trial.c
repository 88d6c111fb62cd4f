/* Shows staff what a join of two records would give, on the page that confirms it. standing_view_joined() copies both
 * standings, runs the real step on the copies, and stores nothing. It returns the result as a coordinator would see it,
 * with two warnings: that the join makes someone active again, and that one record has a payment that was removed from
 * the other. */
#include "standing_roster.h"
#include "standing_rules.h"

#include "wf_id_numbered.h"
#include "wf_member.h"
#include "wf_show.h"

#include <string.h>

/* Adds the other record's hours as intake would, so that exceptions find their entries. `doubles` has the IDs of
 * the duplicates, separated by spaces. Those are not added, but only named in their twin's `former`. */
static void add_hours(struct standing *sum, const struct standing *theirs, const char *doubles)
{
    g_auto(GStrv) ids = g_strsplit(doubles, " ", 0);
    for (int32_t i = 0; i < theirs->activity_count; i++) {
        const struct standing_activity *one = &theirs->activities[i];
        int32_t index = 0;
        if (g_strv_contains((const char *const *)ids, one->id)) {
            while (index < sum->activity_count &&
                   !standing_has_same_figures(&sum->activities[index], one))
                index++;
        } else {
            bool is_full = sum->activity_count == STANDING_ACTIVITIES_MAX;
            const struct standing_activity *oldest = standing_oldest_hours(sum);
            if (is_full && one->until <= oldest->until)
                continue;
            index = is_full ? (int32_t)(oldest - sum->activities) : sum->activity_count++;
            sum->activities[index] = *one;
            if (ANY(own, activities, sum,
                    own != &sum->activities[index] && strcmp(own->id, one->id) == 0))
                wf_id_numbered(one->id, 2, sum->activities[index].id);
        }
        if (index < sum->activity_count)
            wf_former_take(&sum->activities[index].former, theirs->person, one->id, &one->former);
    }
}

/* The date of a payment that matches one removed from the other record, or 0. Only staff can know
 * whether it was removed as a duplicate or because it bounced. */
static wf_date removed_from_other(const struct standing *record, const struct standing *other)
{
    wf_date first = 0;
    for (int32_t k = 0; k < other->removed_payments.count; k++) {
        const struct wf_removed_entry *gone = &other->removed_payments.entries[k];
        if (ANY(one, payments, record,
                one->paid_on == gone->on && one->amount_minor == gone->amount))
            first = (wf_date)wf_earlier(first, gone->on);
    }
    return first;
}

/* Whether the join overrides a leave, a retirement, a transfer, or an ending of this record. */
static bool makes_active(const struct standing *record, const struct standing *sum)
{
    bool is_overridden = false;
    FOR_EACH (was, designations, record) {
        const struct standing_designation *one = STANDING_LIKE(sum, was);
        /* The statuses above LAPSED are leave, sanction, archived, emeritus, and erased. A
         * record with nothing active is overridden by any active designation, and another only
         * by one of the same kind. */
        is_overridden |=
            was->status > STANDING_IS_LAPSED && !standing_was_sent_back(was) &&
            (record->cycle.due == 0 ? sum->cycle.due != 0
                                    : one != NULL && one->status == STANDING_IS_ACTIVE);
    }
    return is_overridden;
}

json_t *standing_view_joined(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    const char *person = wf_text_in(asked, "person");
    g_autofree struct standing_event *event = g_new0(struct standing_event, 1);
    g_autofree struct standing_effects *effects = g_new0(struct standing_effects, 1);
    g_autofree struct standing *sum = g_new0(struct standing, 1);
    g_autofree struct standing *other = g_new0(struct standing, 1);
    (void)error;
    event->kind = STANDING_ON_JOINED;
    event->join.same_payments = wf_flag_in(asked, "samePayments");
    (void)g_strlcpy(event->person, person, sizeof event->person);
    memcpy(event->association, roster->at.association->id, sizeof event->association);
    if (roster_open(roster, wf_text_in(asked, "other")))
        *other = *roster->at.standing;
    memcpy(event->join.ended_person, other->person, sizeof other->person);
    event->join.ended = other;
    if (roster_open(roster, person))
        *sum = *roster->at.standing;
    wf_date doubted = MAX(removed_from_other(sum, other), removed_from_other(other, sum));
    add_hours(sum, other, wf_text_in(asked, "doubles"));
    if (event->join.ended_person[0] != '\0')
        (void)standing_step(roster->at.policy, sum, event, roster->now, sum, effects);
    struct standing_case at = standing_case_at(roster->at.policy, sum, roster->now);
    json_t *shown =
        at.association != NULL ? standing_shown(&at, TO_COORDINATOR, roster->now) : json_object();
    if (makes_active(other, sum) ||
        (roster_open(roster, person) && makes_active(roster->at.standing, sum)))
        wf_put_flag(shown, "makesActive", true);
    if (doubted != 0)
        wf_put_number(shown, "halfRemovedOn", doubted);
    return shown;
}
