#include "standing_registry.h"

#include "wf_category_names.h"

#include <stdio.h>

const char *standing_age_line_code(int32_t age_line)
{
    static const char *const codes[] = {"", "IMH", "ECMH"};
    return age_line > 0 && age_line < 3 ? codes[age_line] : "";
}

void standing_registry_member(const struct standing *standing, int32_t designation,
                              char member[static STANDING_MEMBER_TEXT])
{
    const struct standing_designation *one = &standing->designations[designation];
    (void)snprintf(member, STANDING_MEMBER_TEXT, "%s~%s~%s~%s", standing->association,
                   standing->person, wf_category_code(one->category),
                   standing_age_line_code(one->age_line));
}

bool standing_registry_value(const struct standing *standing, int32_t designation,
                             bool shows_inactive, char value[static STANDING_VALUE_TEXT])
{
    const struct standing_designation *one = &standing->designations[designation];
    char since[WF_DATE_TEXT];
    char due[WF_DATE_TEXT];
    bool active = one->status == STANDING_IS_ACTIVE;
    bool inactive = one->status == STANDING_IS_ON_LEAVE || one->status == STANDING_IS_SANCTIONED;
    if (!active && !(inactive && shows_inactive))
        return false;
    wf_date_format(one->since, since);
    wf_date_format(standing_held_until(standing, designation), due);
    (void)snprintf(value, STANDING_VALUE_TEXT, "%s|%s|%s", active ? "active" : "inactive", since,
                   active ? due : "");
    return true;
}

bool standing_registry_ending(const struct standing *before, const struct standing *after,
                              int32_t designation, bool shows_inactive,
                              char value[static STANDING_VALUE_TEXT])
{
    const struct standing_designation *old = &before->designations[designation];
    const struct standing_designation *new = &after->designations[designation];
    char since[WF_DATE_TEXT], ended[WF_DATE_TEXT];
    if (designation >= before->designation_count || old->status == new->status)
        return false;
    bool was_listed = standing_registry_value(before, designation, shows_inactive, value);
    if (standing_registry_value(after, designation, shows_inactive, value) ||
        new->status == STANDING_IS_ERASED || new->status == STANDING_IS_NOTHING) {
        value[0] = '\0';
        return old->status != STANDING_IS_ACTIVE;
    }
    wf_date_format(old->status == STANDING_IS_ACTIVE ? old->since : old->endorsed_on, since);
    wf_date_format(new->since, ended);
    (void)snprintf(value, STANDING_VALUE_TEXT, "ended|%s|%s", since, ended);
    return was_listed; /* a later step, such as from a sanction to a lapse, must not move the date */
}
