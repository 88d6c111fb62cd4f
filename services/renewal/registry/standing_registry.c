/* Formats a designation (one endorsement) as the key and the values that the public registry's indexes store. An active
 * one has a value in `registry`. One that has left the registry has a value in `registry-ended`, so that an old link
 * can say since when it is gone. After a return, `registry-first` has the day of the endorsement. A first or last day
 * that an import did not know is left out. standing_registry_plan.c writes the values, and standing_registry.h gives
 * their formats. */
#include "standing_registry.h"

#include "wf_category_names.h"

#include <stdio.h>

void standing_registry_member(const struct standing *standing, int32_t designation,
                              char member[static STANDING_MEMBER_TEXT])
{
    const struct standing_designation *one = &standing->designations[designation];
    (void)snprintf(member, STANDING_MEMBER_TEXT, "%s~%s~%s~%s", standing->association,
                   standing->person, wf_category_code(one->category),
                   wf_age_line_code(one->age_line));
}

static const char *listing_mark(const struct standing *standing)
{
    return standing->is_unlisted ? "|unlisted" : "";
}

static const char *emerging_mark(const struct standing_designation *one)
{
    return standing_is_emerging(one) ? "|emerging" : "";
}

static void format_start(const struct standing_designation *one, char text[static WF_DATE_TEXT])
{
    wf_date from = standing_last_period(one).from;
    wf_date_format(standing_is_assumed_start(one, from) ? WF_NO_DATE : from, text);
}

void standing_registry_value(const struct standing *standing, int32_t designation,
                             char value[static STANDING_VALUE_TEXT])
{
    const struct standing_designation *one = &standing->designations[designation];
    char since[WF_DATE_TEXT], due[WF_DATE_TEXT];
    value[0] = '\0';
    if (one->status != STANDING_IS_ACTIVE)
        return;
    format_start(one, since);
    wf_date_format(standing_valid_until(standing, designation), due);
    (void)snprintf(value, STANDING_VALUE_TEXT, "active|%s|%s%s%s", since, due, emerging_mark(one),
                   listing_mark(standing));
}

/* An import does not say since when someone is on leave, or has left before their due date. */
static bool is_assumed_end(const struct standing_designation *one, wf_date gone)
{
    return one->imported_as && gone == one->imported_on &&
           (one->imported_as == STANDING_IS_ON_LEAVE || one->term.due >= one->imported_on);
}

void standing_registry_ending(const struct standing *standing, int32_t designation,
                              char value[static STANDING_VALUE_TEXT])
{
    const struct standing_designation *one = &standing->designations[designation];
    wf_date gone = standing_last_period(one).gone;
    char since[WF_DATE_TEXT], ended[WF_DATE_TEXT];
    value[0] = '\0';
    if (one->category != 0 && one->status == STANDING_IS_NOTHING && standing->joined_to[0] != '\0')
        (void)snprintf(value, STANDING_VALUE_TEXT, "ended|||joined:%s", standing->joined_to);
    if (gone == 0)
        return;
    format_start(one, since);
    wf_date_format(is_assumed_end(one, gone) ? WF_NO_DATE : gone, ended);
    (void)snprintf(value, STANDING_VALUE_TEXT, "ended|%s|%s%s%s%s", since, ended,
                   standing_is_inactive(standing, designation) ? "|inactive" : "",
                   emerging_mark(one), listing_mark(standing));
}

wf_date standing_first_day(const struct standing_designation *one)
{
    return one->began_earlier || standing_is_assumed_start(one, one->endorsed_on)
               ? 0
               : one->endorsed_on;
}

void standing_registry_first(const struct standing *standing, int32_t designation,
                             char value[static STANDING_VALUE_TEXT])
{
    const struct standing_designation *one = &standing->designations[designation];
    wf_date first = standing_first_day(one);
    value[0] = '\0';
    if (first != 0 && first < standing_last_period(one).from)
        wf_date_format(first, value);
}
