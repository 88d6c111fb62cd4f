/* outcome_plan.h - adds to a plan what portals read: outcomes, and the index of accepted events.
 * See intake/SPEC.md, "Outcomes". */
#ifndef OUTCOME_PLAN_H
#define OUTCOME_PLAN_H

#include "intake_outcome.h"
#include "wf_domain.h"
#include "wf_member.h"

#include <jansson.h>

/* One plan while it is being filled. */
struct outcome_plan {
    struct wf_plan *plan;
    const struct wf_event_meta *meta;
    unsigned ordinal; /* of the next effect that needs an id */
    bool is_answered; /* an outcome says what became of the current event, or a later one will */
};

struct outcome_report {
    enum intake_outcome outcome;
    const char *portal; /* "portal/<id>"; a staff actor gets only the result, others nothing */
    const char *cause;  /* id of the portal's event, or "" */
    json_t *data;       /* taken */
};

const char *intake_outcome_type(enum intake_outcome outcome);

/* Lists the current event among its portal's accepted events, in held:<portal>. Its result is
 * "applied" unless the plan later says otherwise. */
void outcome_plan_accept(struct outcome_plan *outcomes);
/* The current event is judged later: in this aggregate (NULL), or in the record `judge` of the same kind. */
void outcome_plan_pending(struct outcome_plan *outcomes, const char *judge);
/* Adds an outcome.  One that reports on the event that caused it also becomes that event's
 * result. */
void outcome_plan_add(struct outcome_plan *outcomes, struct outcome_report report);
/* Tells a portal that its event, whose receipt left the result open, is applied now. */
void outcome_plan_applied(struct outcome_plan *outcomes, const char *portal, const char *event,
                          const char *type);
/* Does that for the current event if it waited for a repair and has no other answer.  Call it after
 * the plan's other outcomes about events. */
void outcome_plan_answer_retried(struct outcome_plan *outcomes);
/* Tells the owning portal of an applied act, if the actor is staff. */
void outcome_plan_staff_act(struct outcome_plan *outcomes, const char *portal, const char *actor,
                            const char *type);
/* Returns the members that every EVENT_REFUSED has. */
json_t *outcome_plan_refusal(const char *event, const char *type, const char *reason,
                             const char *text);
/* Id for the next effect of this decision. */
void outcome_plan_effect_id(struct outcome_plan *outcomes, char id[static 33]);

/* JSON values for outcomes.  Each returns a new reference, or NULL for a missing value. */
json_t *json_time(wf_time time);
json_t *json_category(int32_t category);
json_t *json_age_line(int32_t age_line);
/* The name of an enum's value; NULL for 0 or an unknown number. */
json_t *json_enum_name(const ProtobufCEnumDescriptor *descriptor, int32_t number);

#endif
