/* Adds `causedBy` to an outcome for a portal, so that the portal learns what led to it.  The runtime carries the origin
 * of a chain of messages along, which for a portal's event is the words "<portal> <subject> <event ID>".  A portal is
 * told the ID only of its own event, and otherwise just the kind of cause.  See intake/SPEC.md, "Outcomes". */
#include "cause.h"

#include <glib.h>
#include <string.h>

enum { PORTAL, SUBJECT, EVENT, WORDS }; /* of an origin that is a portal's event */

/* The kinds are public: never change one. */
static const char *kind_of(const char *origin)
{
    static const struct {
        const char *origin, *kind;
    } kinds[] = {{"portal/", "other-portal"}, {"operator", "operator"}, {"deadline", "deadline"},
                 {"reference", "rater"},      {"courier", "delivery"},  {"exam", "exam"}};
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        if (g_str_has_prefix(origin, kinds[i].origin))
            return kinds[i].kind;
    }
    return "service";
}

/* An event that the machine names wins over the origin: a held event, or a submission that a later fact completed. */
const char *cause_add(const struct outcome_plan *outcomes, const struct outcome_report *report,
                      char room[static WF_ORIGIN])
{
    const struct wf_address *self = &outcomes->meta->self;
    char **origin = g_strsplit(wf_plan_origin(outcomes->plan, room), " ", WORDS);
    bool is_own = g_strv_length(origin) == WORDS && strcmp(origin[PORTAL], report->portal) == 0 &&
                  (!report->cause[0] || strcmp(report->cause, origin[EVENT]) == 0);
    (void)g_strlcpy(room, is_own ? origin[EVENT] : report->cause, WF_ORIGIN);
    json_t *cause = json_pack("{s:s}", "kind", room[0] ? "event" : kind_of(origin[PORTAL]));
    if (room[0]) {
        wf_put(cause, "event", json_string(room));
        wf_put(cause, "subject",
               is_own ? json_string(origin[SUBJECT]) : json_sprintf("%s/%s", self->kind, self->id));
    }
    wf_put(report->data, "causedBy", cause);
    g_strfreev(origin);
    return room;
}
