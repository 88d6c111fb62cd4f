#include "ctl_locale.h"

#include "command_policy.h"
#include "ctl_installation.h"
#include "wf_locale.h"

#include <glib.h>

#include "story_texts.def"

int ctl_policies_open(struct ctl *ctl, struct wf_error *error)
{
    const char *folder = ctl_installation_text(ctl, "policy_dir");
    return ctl->policies
               ? 0
               : wf_policy_open(*folder ? folder : ctl_policy_usual(ctl), &ctl->policies, error);
}

void ctl_locale_use(struct ctl *ctl, const char *association)
{
    if (*association && ctl_policies_open(ctl, &(struct wf_error){0}) == 0)
        ctl->association = wf_policy_association(ctl->policies, association);
}

static const char *locale_of(const struct ctl *ctl)
{
    return ctl->association ? ctl->association->locale : "en-US";
}

const char *ctl_locale_day(const struct ctl *ctl, const char *date)
{
    wf_date day;
    return wf_date_parse(date, &day) ? g_intern_string(wf_day(locale_of(ctl), day)) : date;
}

const char *ctl_locale_moment(const struct ctl *ctl, int64_t milliseconds)
{
    g_autoptr(GTimeZone) zone =
        g_time_zone_new_identifier(ctl->association ? ctl->association->time_zone : "UTC");
    g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc(milliseconds / WF_SECOND);
    g_autoptr(GDateTime) local = utc && zone ? g_date_time_to_timezone(utc, zone) : NULL;
    if (!local || milliseconds <= 0)
        return ctl_moment(milliseconds);
    g_autofree char *date = g_date_time_format(local, "%F");
    g_autofree char *clock = g_date_time_format(local, "%-I:%M:%S");
    return ctl_fill(g_date_time_get_hour(local) < 12 ? TEXT_MORNING : TEXT_AFTERNOON,
                    {"date", ctl_locale_day(ctl, date)}, {"clock", clock},
                    {"zone", g_date_time_get_timezone_abbreviation(local)});
}

const char *ctl_locale_fee(const struct ctl *ctl, const char *edition, int64_t minor)
{
    const struct wf_edition *rules =
        ctl->association ? wf_policy_edition_named(ctl->association, edition) : NULL;
    if (!rules)
        return ctl_format("%lld.%02lld", (long long)(minor / 100), (long long)(minor % 100));
    return g_intern_string(wf_money(locale_of(ctl), rules->currency, minor));
}
