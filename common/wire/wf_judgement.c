/* Builds a Judgement, the stored account of a decision: each rule with what it needed, what the person had, and which
 * items counted, and then any doubts and reasons.  The functions at the end write its parts as JSON. */
#include "wf_judgement.h"

#include "wf_member.h"

#include <glib.h>

/* Everything is allocated as protobuf-c allocates an unpacked message, so protobuf-c can free it. */
#define APPEND(message, list, type, item)                                                          \
    do {                                                                                           \
        (message)->list = g_renew(type, (message)->list, (message)->n_##list + 1);                 \
        (message)->list[(message)->n_##list++] = (item);                                           \
    } while (0)

Endorse__V1__Judgement *wf_judgement_new(struct wf_judgement_head head)
{
    Endorse__V1__Judgement *judgement = g_new(Endorse__V1__Judgement, 1);
    char on[WF_DATE_TEXT];
    endorse__v1__judgement__init(judgement);
    wf_date_format(head.on, on);
    judgement->decision = g_strdup(head.decision);
    judgement->result = g_strdup(head.result);
    judgement->association = g_strdup(head.association);
    judgement->edition = g_strdup(head.edition);
    judgement->category = (uint32_t)head.category;
    judgement->age_line = (uint32_t)head.age_line;
    judgement->judged_on = g_strdup(on);
    judgement->at_ms = head.at;
    return judgement;
}

void wf_judgement_free(Endorse__V1__Judgement *judgement)
{
    endorse__v1__judgement__free_unpacked(judgement, NULL);
}

Endorse__V1__JudgedRule *wf_judgement_rule(Endorse__V1__Judgement *judgement,
                                           const char *requirement, const char *rule,
                                           const char *unit, int64_t needed, int64_t have, bool met)
{
    Endorse__V1__JudgedRule *added = g_new(Endorse__V1__JudgedRule, 1);
    endorse__v1__judged_rule__init(added);
    added->requirement = g_strdup(requirement);
    added->rule = g_strdup(rule);
    added->unit = g_strdup(unit);
    added->needed = needed;
    added->have = have;
    added->met = met;
    APPEND(judgement, rules, Endorse__V1__JudgedRule *, added);
    return added;
}

void wf_judgement_by(Endorse__V1__JudgedRule *rule, const char *id)
{
    APPEND(rule, by, const char *, g_strdup(id));
}

void wf_judgement_doubt(Endorse__V1__Judgement *judgement, const char *id, const char *why,
                        const char *rule, const char *edition)
{
    Endorse__V1__JudgedDoubt *added = g_new(Endorse__V1__JudgedDoubt, 1);
    endorse__v1__judged_doubt__init(added);
    added->id = g_strdup(id);
    added->why = g_strdup(why);
    added->rule = g_strdup(rule);
    added->edition = g_strdup(edition);
    APPEND(judgement, doubts, Endorse__V1__JudgedDoubt *, added);
}

void wf_judgement_reason(Endorse__V1__Judgement *judgement, const char *reason)
{
    APPEND(judgement, reasons, const char *, g_strdup(reason));
}

int64_t wf_judged_short(const Endorse__V1__JudgedRule *rule)
{
    return rule->met || rule->have >= rule->needed ? 0 : rule->needed - rule->have;
}

json_t *wf_judged_rule_json(const Endorse__V1__JudgedRule *rule, const char *text,
                            const char *edition)
{
    return json_pack("{s:s,s:b,s:I,s:I,s:I,s:s,s:s,s:s,s:s}", "requirement", rule->requirement,
                     "met", rule->met, "needed", (json_int_t)rule->needed, "have",
                     (json_int_t)rule->have, "short", (json_int_t)wf_judged_short(rule), "unit",
                     rule->unit, "text", text, "rule", rule->rule, "edition", edition);
}

void wf_judged_by_json(json_t *object, const Endorse__V1__JudgedRule *rule, size_t max)
{
    json_t *ids = json_array();
    for (size_t i = 0; i < rule->n_by && i < max; i++)
        wf_append(ids, json_string(rule->by[i]));
    wf_put_number(object, "items", (json_int_t)rule->n_by);
    wf_put(object, "by", ids);
    if (rule->n_by > max)
        wf_put_number(object, "byLeftOut", (json_int_t)(rule->n_by - max));
}

json_t *wf_judged_doubt_json(const Endorse__V1__JudgedDoubt *doubt, const char *text)
{
    bool is_ruled = doubt->rule[0];
    return json_pack("{s:s,s:s,s:s,s:s*,s:s*}", "id", doubt->id, "why", doubt->why, "text", text,
                     "rule", is_ruled ? doubt->rule : NULL, "edition",
                     is_ruled ? doubt->edition : NULL);
}
