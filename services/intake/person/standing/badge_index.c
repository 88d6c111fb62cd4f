/* Keeps the indexes behind the status lists, from which a verifier learns whether a credential still holds.  When a
 * standing changes, badge_index() gives an active endorsement its number in the association's lists, and sets or clears
 * its bits for "suspended" and "revoked".  A standing's `ended` counts how often its credential has been revoked. */
#include "badge_index.h"

#include <stdio.h>
#include <string.h>

const struct badge_kind badge_kinds[] = {[BADGE_REVOKED] = {"revoked", "revocation", "badge-ended"},
                                         [BADGE_SUSPENDED] = {"status", "suspension", "badge-off"}};

void badge_member(const char *person, const struct person_standing *standing, int32_t ended,
                  char member[static BADGE_MEMBER_MAX])
{
    int length = snprintf(member, BADGE_MEMBER_MAX, "%s~%d~%d", person, standing->category,
                          standing->age_line);
    if (ended)
        (void)snprintf(member + length, BADGE_MEMBER_MAX - (size_t)length, "~%d", ended);
}

static void set_bit(enum badge_purpose purpose, const char *association, const char *member,
                    bool is_set, struct wf_plan *plan)
{
    char name[64];
    (void)snprintf(name, sizeof name, "%s:%s", badge_kinds[purpose].index, association);
    const struct wf_index change = {.op = is_set ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                    .name = wf_bytes_of(name),
                                    .member = wf_bytes_of(member),
                                    .value = wf_bytes_of(is_set ? "1" : "")};
    wf_plan_index(plan, &change);
}

static void number(const char *association, const char *member, struct wf_plan *plan)
{
    char name[64];
    (void)snprintf(name, sizeof name, "badge:%s", association);
    const struct wf_index change = {
        .op = WF_INDEX_HASH_NUMBER, .name = wf_bytes_of(name), .member = wf_bytes_of(member)};
    wf_plan_index(plan, &change);
}

/* Revocation is permanent, so someone who is reinstated gets a new index member and number. */
void badge_index(const struct person_standing *standing, const char *person, struct wf_plan *plan)
{
    char always[BADGE_MEMBER_MAX], member[BADGE_MEMBER_MAX];
    const char *association = standing->association;
    bool is_active = standing->status == STANDING_ACTIVE;
    badge_member(person, standing, 0, always);
    set_bit(BADGE_SUSPENDED, association, always, !is_active, plan);
    if (is_active) {
        badge_member(person, standing, standing->ended, member);
        number(association, always, plan);
        if (standing->ended)
            number(association, member, plan);
        set_bit(BADGE_REVOKED, association, member, false, plan);
    } else if (standing->ended) {
        badge_member(person, standing, standing->ended - 1, member);
        set_bit(BADGE_REVOKED, association, member, true, plan);
    }
}
