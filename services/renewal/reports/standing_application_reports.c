/* Sends the two messages that applications wait for. GrantAnswered tells an approved application that its endorsement
 * is on record, or what stopped it; `grant.asked` is not 0 if the application wants that answer. SanctionTold says
 * whether a sanction, or a statement that is still owed after one, bars the person. It is sent when that changes, when
 * it stops a grant, or on request. */
#include "standing_service.h"

#include <string.h>

struct sanction {
    Endorse__V1__SanctionTold message;
    char ended[WF_DATE_TEXT];
};

static void describe(const struct standing_case *at, const struct standing *standing, wf_time now,
                     struct sanction *sanction)
{
    wf_date ended = standing->lifted_on;
    endorse__v1__sanction_told__init(&sanction->message);
    if (ended != 0 && standing->cycle.no_sanction_on > ended)
        ended = standing->cycle.no_sanction_on;
    wf_date_format(ended != 0 ? ended : WF_NO_DATE, sanction->ended);
    if (standing->phase == STANDING_SANCTIONED)
        sanction->message.state = ENDORSE__V1__SANCTION_STATE__SANCTION_IN_FORCE;
    else if (at->association != NULL && standing_owes_statement(at->policy, standing, at->today))
        sanction->message.state = ENDORSE__V1__SANCTION_STATE__SANCTION_STATEMENT_OWED;
    sanction->message.association = standing->association;
    sanction->message.ended_on = sanction->ended;
    sanction->message.as_of_ms = now;
}

void standing_notify_applications(const struct standing_case *at, const struct standing *before,
                                  const struct standing_event *event, struct wf_verdict verdict,
                                  struct wf_plan *plan)
{
    Endorse__V1__GrantAnswered answer = ENDORSE__V1__GRANT_ANSWERED__INIT;
    struct sanction was, is;
    bool is_applied = verdict.step == WF_APPLIED;
    uint32_t asked = event->kind == STANDING_ON_GRANTED ? event->grant.asked : 0;
    /* An application can act on these answers alone.  After any other refusal it keeps waiting. */
    bool is_stopped = asked != 0 && !is_applied &&
                      (verdict.reason == STANDING_BECAUSE_SANCTIONED ||
                       verdict.reason == STANDING_BECAUSE_STATEMENT_OWED ||
                       verdict.reason == STANDING_BECAUSE_ERASED);
    /* After two records were joined, the standing that takes over the grant answers it. */
    bool is_listed = asked != 0 && is_applied && at->standing->joined_to[0] == '\0';
    describe(at, before, wf_plan_now(plan), &was);
    describe(at, at->standing, wf_plan_now(plan), &is);
    bool is_barred =
        is_stopped && is.message.state != ENDORSE__V1__SANCTION_STATE__SANCTION_STATE_UNSPECIFIED;
    if (is_stopped && !is_barred)
        is.message.state = was.message.state = ENDORSE__V1__SANCTION_STATE__SANCTION_BEING_ASKED;
    /* The letter of a decision must name the dates that the registry has. */
    const struct standing_designation *held = NULL;
    FOR_EACH (one, designations, at->standing) {
        /* An emerging approval is not kept beside two others, of which one is full. */
        bool is_second =
            strcmp(one->also.application, event->grant.application) == 0 ||
            (IS_SAME_KIND(one, event) && strcmp(one->application, event->grant.application) != 0);
        if (is_listed && one->also.on != 0 && is_second)
            held = one;
    }
    answer.held_since_on = DATE_TEXT(held ? held->endorsed_on : 0);
    answer.renewal_due_on = DATE_TEXT(
        held ? standing_valid_until(at->standing, INDEX_OF(held, designations, at->standing)) : 0);
    answer.asked = asked;
    answer.is_unlisted = at->standing->is_unlisted;
    answer.stopped_by = is_stopped ? &is.message : NULL;
    if (is_stopped || is_listed)
        wf_plan_send(plan, WF_MESSAGE_GRANT_ANSWERED, event->grant.application, &answer.base);
    bool has_changed = was.message.state != is.message.state || strcmp(was.ended, is.ended) != 0;
    if (is_barred || has_changed || (is_applied && event->kind == STANDING_ON_SANCTION_ASKED))
        wf_plan_send(plan, WF_MESSAGE_SANCTION_TOLD, at->standing->person, &is.message.base);
}
