/* Turns a decided step of a standing into what the runtime commits with it: the judgement for the journal, reports to
 * intake, letters for the courier, messages to another standing after a transfer or a join, and changes to the indexes.
 * standing_plan(), at the end, gives the order. It reads the effects that the core asked for, and finds the rest by
 * comparing the standing before and after. A refused event gets only its judgement and the answers to its senders. */
#include "standing_registry.h"
#include "standing_roster.h"
#include "standing_rules.h"

#include "wf_bulk_key.h"
#include "wf_fees.h"

#include <stdlib.h>
#include <string.h>

/* ---- reports to intake ---- */

/* The last day on the registry, for a report. It is 0 unless a deadline has moved, and intake then
 * computes it from the policy. A fixed date would go stale, since no report follows a policy
 * change. */
static wf_date listed_until(const struct standing_case *at, int32_t index)
{
    const struct standing_designation *one = &at->standing->designations[index];
    wf_date endorsed_until = standing_valid_until(at->standing, index);
    if (at->association == NULL || one->status != STANDING_IS_ACTIVE ||
        (endorsed_until == one->term.due &&
         standing_dates_of(at->standing, one->term.due).late_days == 0))
        return 0;
    return standing_later(standing_listed_until(VIEW_OF(at), one->term.due), endorsed_until);
}

/* Who asked for the transfer that the event is a part of, or "". */
static const char *mover_of(const struct standing_event *event)
{
    if (event->kind == STANDING_ON_TRANSFERRED)
        return event->transfer.mover;
    return event->kind == STANDING_ON_GRANTED ? event->grant.mover : "";
}

/* Reports one designation to intake. `mistaken` is its state before a correction, or NULL. */
static void report(const struct standing_case *at, const struct standing_event *event,
                   int32_t index, const struct standing_designation *mistaken, struct wf_plan *plan)
{
    const struct standing *standing = at->standing;
    const struct standing_designation *one = &standing->designations[index];
    struct standing_period period = standing_last_period(one);
    Endorse__V1__StandingChanged message = ENDORSE__V1__STANDING_CHANGED__INIT;
    message.association = standing->association;
    message.person_id = standing->person;
    message.category = (Endorse__V1__Category)one->category;
    message.age_line = (Endorse__V1__AgeLine)one->age_line;
    message.status = (Endorse__V1__StandingStatus)one->status;
    message.since_on = DATE_TEXT(one->since);
    message.renewal_due_on =
        DATE_TEXT(one->status == STANDING_IS_ACTIVE ? standing_valid_until(standing, index) : 0);
    message.listed_until_on = DATE_TEXT(listed_until(at, index));
    message.held_from_on = DATE_TEXT(period.from);
    message.gone_on = DATE_TEXT(period.gone);
    message.endorsed_on = DATE_TEXT(standing_first_day(one));
    message.is_emerging = standing_is_emerging(one);
    message.application_id = one->imported_on == 0 ? one->application : "";
    message.has_moved = standing_has_moved(one);
    message.ended_by = (Endorse__V1__EndingCause)one->ended.by;
    Endorse__V1__MistakenEndorsement corrects = ENDORSE__V1__MISTAKEN_ENDORSEMENT__INIT;
    corrects.endorsed_on = DATE_TEXT(mistaken != NULL ? mistaken->endorsed_on : 0);
    corrects.corrected_on = DATE_TEXT(one->endorsed_on);
    if (mistaken != NULL) {
        corrects.category = (Endorse__V1__Category)mistaken->category;
        corrects.age_line = (Endorse__V1__AgeLine)mistaken->age_line;
        message.corrects = &corrects;
    }
    /* Both standings report the transfer, since either report may reach intake first. */
    Endorse__V1__TransferMade transfer = ENDORSE__V1__TRANSFER_MADE__INIT;
    const char *other = standing_other_association(event);
    if (mover_of(event)[0] != '\0' && other[0] != '\0') {
        bool leaves = event->kind == STANDING_ON_TRANSFERRED;
        transfer.from_association = leaves ? standing->association : other;
        transfer.to_association = leaves ? other : standing->association;
        transfer.sender = mover_of(event);
        message.transfer = &transfer;
    }
    wf_plan_send(plan, WF_MESSAGE_STANDING_CHANGED, standing->person, &message.base);
}

/* Whether this step changed a designation's last day. Many rules move that day, so comparing it
 * here is safer than having each of them request a report. */
static bool has_last_day_changed(const struct standing_case *at, const struct standing *before,
                                 int32_t index)
{
    struct standing_case earlier = {at->policy, at->association, before, at->today};
    return before->designations[index].status == STANDING_IS_ACTIVE &&
           at->standing->designations[index].status == STANDING_IS_ACTIVE &&
           (standing_valid_until(before, index) != standing_valid_until(at->standing, index) ||
            listed_until(&earlier, index) != listed_until(at, index));
}

static bool has_period_changed(const struct standing_designation *was,
                               const struct standing_designation *is)
{
    struct standing_period old = standing_last_period(was), new = standing_last_period(is);
    return old.from != new.from || old.gone != new.gone;
}

/* A corrected designation goes first, so that it takes over the periods of the mistaken one. */
static void report_all(const struct standing_case *at, const struct standing *before,
                       const struct standing_event *event, const struct standing_effects *done,
                       struct wf_plan *plan)
{
    if (done->corrected != 0)
        report(at, event, __builtin_ctz(done->corrected), STANDING_LIKE(before, event), plan);
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        if ((done->corrected >> i & 1) == 0 &&
            ((done->reports >> i & 1) != 0 || has_last_day_changed(at, before, i) ||
             has_period_changed(&before->designations[i], &at->standing->designations[i])))
            report(at, event, i, NULL, plan);
    }
}

bool standing_is_awaited(const struct standing_event *event)
{
    return (g_str_has_prefix(event->fact_portal, "portal/") ||
            wf_awaits_result(event->fact_portal, event->fact_event)) &&
           event->kind != STANDING_ON_MEMBER && event->kind != STANDING_ON_MEMBER_ENDED &&
           event->kind != STANDING_ON_ACTIVITY && event->kind != STANDING_ON_ACTIVITY_WITHDRAWN;
}

/* The portal hears of a fact that a rule refused, that changed nothing, or that is kept but not enough.  If it
 * awaits an answer, it also hears that the fact was applied. */
static void report_reason(const struct standing_case *at, const struct standing_event *event,
                          uint16_t reason_index, bool is_unchanged, struct wf_plan *plan)
{
    const struct wf_reason *reason = &standing_machine.reasons[reason_index];
    bool is_applied = reason_index == STANDING_BECAUSE_NONE;
    if (event->fact_event[0] == '\0' || (is_applied && !standing_is_awaited(event)))
        return;
    Endorse__V1__StandingFactAnswered message = ENDORSE__V1__STANDING_FACT_ANSWERED__INIT;
    message.association = event->association;
    message.type = event->fact_type;
    message.event_id = event->fact_event;
    message.portal = event->fact_portal;
    message.reason = is_applied ? "" : reason->code;
    struct wf_buffer text = {0};
    wf_buffer_text(&text, reason->text);
    if (reason_index == STANDING_BECAUSE_ETHICS_VERSION)
        standing_format_versions(at, &text);
    message.text = wf_buffer_string(&text);
    message.applied = is_applied;
    message.unchanged = is_unchanged;
    struct standing_refusal refusal = {.edition = ""};
    if (!is_applied && standing_refusal_note(at, event, &refusal)) {
        message.requirements_json = refusal.requirements;
        message.not_counted_json = refusal.not_counted;
        message.edition = refusal.edition;
    }
    wf_plan_send(plan, WF_MESSAGE_STANDING_FACT_ANSWERED, event->person, &message.base);
    wf_buffer_fini(&text);
    free(refusal.requirements);
    free(refusal.not_counted);
}

/* Sends intake a note about a renewal, and frees the JSON. NULL sends nothing. */
static void send_note(const struct standing *standing, const char *about, char *data_json,
                      struct wf_plan *plan)
{
    if (data_json == NULL)
        return;
    Endorse__V1__RenewalNoted message = ENDORSE__V1__RENEWAL_NOTED__INIT;
    message.association = standing->association;
    message.person_id = standing->person;
    message.about = about;
    message.data_json = data_json;
    wf_plan_send(plan, WF_MESSAGE_RENEWAL_NOTED, standing->person, &message.base);
    free(data_json);
}

/* Tells intake that the association has nothing of the person but undone transfers.  A report of a designation
 * makes intake forget that, so this follows each. */
static void report_sent_back(const struct standing *before, const struct standing *after,
                             const struct standing_effects *done, struct wf_plan *plan)
{
    if (after->sent_back == STANDING_NOT_SENT_BACK ||
        (after->sent_back == before->sent_back && done->reports == 0))
        return;
    send_note(after, after->sent_back == STANDING_SENT_BACK ? "sent-back" : "sent-back-paid",
              strdup("{}"), plan);
}

/* Tells a portal that the form which it sent short of hours has enough now. */
static void report_form_applied(const struct standing *standing,
                                const struct standing_designation *was, struct wf_plan *plan)
{
    Endorse__V1__StandingFactAnswered message = ENDORSE__V1__STANDING_FACT_ANSWERED__INIT;
    message.association = standing->association;
    message.type = wf_message_row(WF_MESSAGE_RENEWAL_SUBMITTED)->type;
    message.event_id = was->short_form.event;
    message.portal = was->short_form.portal;
    message.applied = true;
    wf_plan_send(plan, WF_MESSAGE_STANDING_FACT_ANSWERED, standing->person, &message.base);
}

/* Reports each form that became received or accepted, whichever fact completed it. */
static void report_forms(const struct standing_case *at, const struct standing *before,
                         struct wf_plan *plan)
{
    const struct standing *after = at->standing;
    for (int32_t i = 0; i < before->designation_count; i++) {
        const struct standing_designation *was = &before->designations[i];
        const struct standing_designation *is = &after->designations[i];
        bool is_accepted = is->term.due > was->term.due && is->last.due == was->term.due &&
                           is->last.renewal_on != 0;
        bool is_received = standing_form_of(at->policy, after, i) == STANDING_FORM_RECEIVED &&
                           standing_form_of(at->policy, before, i) != STANDING_FORM_RECEIVED;
        if (!is_accepted && !is_received)
            continue;
        send_note(after, "judged", standing_judged_note(*at, i, is_accepted), plan);
        if (was->short_form.event[0] != '\0')
            report_form_applied(after, was, plan);
    }
}

/* Reports that a renewal opened, also when a correction or an extension reopens it. */
static void report_opening(const struct standing_case *at, const struct standing *before,
                           struct wf_plan *plan)
{
    const struct standing *after = at->standing;
    bool was_open = before->phase == STANDING_OPEN && before->cycle.due == after->cycle.due;
    if (at->association == NULL || after->phase != STANDING_OPEN || was_open)
        return;
    for (int32_t i = 0; i < after->designation_count; i++) {
        const struct standing_designation *one = &after->designations[i];
        if (standing_is_due(one, after->cycle.due))
            send_note(after, "opened", standing_opened_note(at, i), plan);
    }
}

/* What a transfer takes along of a term. Only an open renewal has `due`. The date in `brought` is the earliest on
 * which it may be due there, or 0 for a first renewal with exemptions. If the term came with a transfer, that is
 * still the date that it brought. Otherwise a move to a longer cycle and back would skip renewals. */
static struct standing_term term_taken_along(const struct standing_case *at,
                                             const struct standing *before, int32_t index)
{
    const struct standing_designation *one = &before->designations[index];
    const struct wf_edition *edition = standing_edition(at->association, one->term.due);
    int32_t exemptions = (int32_t)standing_first_exemptions(one, edition);
    wf_date brought = one->term.brought != 0 || exemptions != 0 ? one->term.brought : one->term.due;
    if (one->term.renewal_on == 0 && at->today < wf_fee_cycle_begins(edition, one->term.due))
        return (struct standing_term){.brought = brought};
    wf_date hours_from = standing_hours_of(at->policy, before, index, false).first;
    return (struct standing_term){one->term.due, hours_from, .brought = brought,
                                  .exemptions = exemptions};
}

/* Sends each designation in `moves` to another standing as a grant, with its original dates. There are three
 * cases:
 *   is_joined  this record has ended, and forwards the grant that has just reached it to the one that continues
 *   is_undo    a transfer goes back; with `keeps_own`, this association's own designation stays active here
 *   neither    an ordinary transfer to another association */
static void send_grants(const struct standing_case *at, const struct standing *before,
                        const struct standing_event *event, uint16_t moves, struct wf_plan *plan)
{
    static const struct standing_grant no_grant;
    const struct standing *after = at->standing;
    bool is_joined = after->joined_to[0] != '\0';
    const struct standing_grant *grant =
        event->kind == STANDING_ON_GRANTED ? &event->grant : &no_grant;
    const char *association = is_joined ? after->association : standing_other_association(event);
    const char *person = is_joined ? after->joined_to : after->person;
    g_autofree char *target = g_strdup_printf("%s~%s", association, person);
    for (int32_t i = 0; i < after->designation_count; i++) {
        const struct standing_designation *was = &before->designations[i];
        bool is_undo = standing_goes_back(event, was, at->today);
        bool keeps_own = is_undo && was->moved.found == STANDING_IS_ACTIVE;
        const struct standing_designation *one = is_undo ? was : &after->designations[i];
        if ((moves >> i & 1) == 0)
            continue;
        struct standing_term kept = is_joined ? grant->kept : term_taken_along(at, before, i);
        wf_date due = is_joined ? one->term.due : kept.brought;
        /* The first association still has its due date. Only a renewal made here replaces it. */
        if (is_undo && (keeps_own || was->last.renewal_on == 0)) {
            kept = (struct standing_term){.due = was->term.brought};
            due = 0;
        }
        Endorse__V1__EndorsementGranted message = ENDORSE__V1__ENDORSEMENT_GRANTED__INIT;
        message.association = association;
        message.person_id = person;
        message.category = (Endorse__V1__Category)one->category;
        message.age_line = (Endorse__V1__AgeLine)one->age_line;
        message.application_id = one->application;
        message.submitted_on = DATE_TEXT(one->applied_on);
        message.endorsed_on = DATE_TEXT(one->endorsed_on);
        message.endorsed_on_assumed = standing_is_assumed_start(one, one->endorsed_on);
        message.edition = one->edition;
        message.renewed_until_on = DATE_TEXT(due);
        message.undoes_transfer = is_undo;
        message.is_unlisted = before->is_unlisted || grant->is_unlisted;
        message.due_before_on = DATE_TEXT(kept.due);
        message.hours_from_on = DATE_TEXT(kept.hours_from);
        message.exemptions = (uint32_t)kept.exemptions;
        wf_date transferred_on = 0, extended_until = grant->extended_until;
        if (!is_joined && !is_undo && one->moved.on != 0) {
            message.transferred_from = after->association;
            transferred_on = MAX(one->since, one->active_since);
            if (standing_valid_until(before, i) > one->left.due)
                extended_until = standing_valid_until(before, i);
        }
        /* A joined record forwards what a transfer brought. The receiver tells that from an
         * approval by `transferred_on` or `active_since_on`, so one of them must be set. */
        if (is_joined && grant->active_since == 0 && !standing_is_approval(event))
            transferred_on = at->today;
        message.transferred_on = DATE_TEXT(transferred_on);
        message.active_since_on = DATE_TEXT(is_joined   ? grant->active_since
                                            : keeps_own ? 0
                                                        : was->since);
        message.began_earlier = is_joined ? grant->began_earlier : one->began_earlier;
        message.gives_rsc = is_joined ? grant->gives_rsc : before->gives_rsc;
        if (!is_joined && mover_of(event)[0] != '\0') {
            message.transferred_by = mover_of(event);
            message.is_audited = before->audit >= STANDING_AUDIT_ASKED && after->cycle.due == 0;
        }
        message.extended_until_on = DATE_TEXT(extended_until);
        message.asked = grant->asked;
        message.needs_statement = grant->needs_statement;
        message.is_return = grant->is_return;
        message.emerging = grant->is_emerging;
        wf_plan_send(plan, WF_MESSAGE_ENDORSEMENT_GRANTED, target, &message.base);
    }
}

/* Sends this standing to the record that continues, except the hours, which intake sends. */
static void hand_on(const struct standing *before, const struct standing_event *event,
                    const struct standing *after, struct wf_plan *plan)
{
    bool is_join = event->kind == STANDING_ON_JOINED;
    const struct standing *all =
        is_join && event->join.ended_person[0] != '\0' ? event->join.ended : before;
    g_autofree char *target = g_strdup_printf("%s~%s", after->association, after->joined_to);
    g_autofree struct standing *handed = g_memdup2(all, sizeof *all);
    Endorse__V1__PersonSaid message = ENDORSE__V1__PERSON_SAID__INIT;
    struct wf_fields fields = {0};
    handed->activity_count = 0;
    standing_write(handed, &fields);
    g_autofree Endorse__V1__StoredField *rows = g_new(Endorse__V1__StoredField, fields.count + 1);
    Endorse__V1__StoredField **list = g_new(Endorse__V1__StoredField *, fields.count + 1);
    for (size_t i = 0; i < fields.count; i++) {
        const struct wf_field *field = &fields.rows[i];
        endorse__v1__stored_field__init(list[i] = &rows[i]);
        rows[i].name = (ProtobufCBinaryData){field->name.length, (uint8_t *)field->name.data};
        rows[i].value = (ProtobufCBinaryData){field->value.length, (uint8_t *)field->value.data};
    }
    message.person_id = handed->person;
    message.alike_are_same = is_join && event->join.same_payments;
    message.fields = list;
    message.n_fields = fields.count;
    if (fields.count > 0)
        wf_plan_send(plan, WF_MESSAGE_STANDING_HANDED, target, &message.base);
    g_free(list);
    wf_fields_fini(&fields);
}

static void pass_on_as(enum wf_message type, const ProtobufCMessage *fact,
                       const struct standing *standing, const struct standing_event *event,
                       struct wf_plan *plan)
{
    g_autofree char *target = g_strdup_printf("%s~%s", standing->association, standing->joined_to);
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    struct wf_buffer packed = {0};
    wf_pack(fact, &packed);
    message.type = wf_message_row(type)->type;
    message.data = (ProtobufCBinaryData){packed.length, (uint8_t *)packed.data};
    message.application_id = event->application;
    wf_plan_send(plan, WF_MESSAGE_STANDING_FACT, target, &message.base);
    wf_buffer_fini(&packed);
}

/* Forwards what an application says about its approval to the record that continues. */
static void pass_on(const struct standing *standing, const struct standing_event *event,
                    struct wf_plan *plan)
{
    Endorse__V1__EndorsementWithdrawn grant = ENDORSE__V1__ENDORSEMENT_WITHDRAWN__INIT;
    Endorse__V1__CategoryChanged change = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    grant.association = change.association = standing->association;
    grant.category = change.category = (Endorse__V1__Category)event->category;
    grant.age_line = change.age_line = (Endorse__V1__AgeLine)event->age_line;
    grant.from_on = DATE_TEXT(event->grant_withdrawal.endorsed_on);
    if (event->kind == STANDING_ON_GRANT_WITHDRAWN)
        pass_on_as(WF_MESSAGE_ENDORSEMENT_WITHDRAWN, &grant.base, standing, event, plan);
    if (event->kind == STANDING_ON_EMERGING_MARKED || event->is_unmarked)
        pass_on_as(WF_MESSAGE_EMERGING_MARKED, &change.base, standing, event, plan);
    if (event->kind == STANDING_ON_EMERGING_ENDED)
        pass_on_as(WF_MESSAGE_CATEGORY_ARCHIVED, &change.base, standing, event, plan);
}

/* ---- the plan ---- */

static void journal_judgement(struct wf_plan *plan, Endorse__V1__Judgement *judgement)
{
    if (judgement != NULL)
        wf_plan_judgement(plan, &judgement->base);
    wf_judgement_free(judgement);
}

int standing_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                  const void *after, const void *effects, struct wf_plan *plan,
                  struct wf_error *error)
{
    static const Endorse__V1__MailWithdrawn withdrawn = ENDORSE__V1__MAIL_WITHDRAWN__INIT;
    const struct standing_event *step_event = event;
    const struct standing_effects *done = effects;
    const struct standing_policy *policy = &((struct standing_service *)service)->policy;
    bool is_applied = verdict.step == WF_APPLIED;
    const struct standing *standing = is_applied ? after : before;
    struct standing_case at = standing_case_at(policy, standing, wf_plan_now(plan));
    (void)error;
    if (!is_applied || done->reason != STANDING_BECAUSE_UNCHANGED)
        journal_judgement(plan, standing_judge_event(policy, before, event,
                                                     is_applied ? after : NULL, wf_plan_now(plan)));
    if (!is_applied) {
        report_reason(&at, event, verdict.reason, /* is_unchanged */ false, plan);
        standing_notify_applications(&at, before, event, verdict, plan);
        return 0;
    }
    if (step_event->kind == STANDING_ON_ERASED)
        wf_plan_erase(plan);
    /* Applications hear of a sanction before its effects, or they would write about those at once. */
    bool is_sanctioned = standing->phase == STANDING_SANCTIONED;
    if (is_sanctioned)
        standing_notify_applications(&at, before, event, verdict, plan);
    report_all(&at, before, event, done, plan);
    report_sent_back(before, standing, done, plan);
    send_grants(&at, before, event, done->moves, plan);
    if (done->hands_on)
        hand_on(before, step_event, standing, plan);
    if (standing_passes_on(standing, step_event))
        pass_on(standing, step_event, plan);
    report_opening(&at, before, plan);
    report_forms(&at, before, plan);
    report_reason(&at, event, done->reason, done->reported_unchanged, plan);
    if (done->audit_changed)
        send_note(standing, "audit", standing_audit_note(standing, event, done), plan);
    for (int32_t i = 0; i < done->mail_count; i++)
        standing_letter(&at, event, done, i, plan);
    if (!is_sanctioned)
        standing_notify_applications(&at, before, event, verdict, plan);
    for (int i = 0; i < STANDING_END_COUNT; i++) {
        if (done->recall[i][0] != '\0')
            wf_plan_send(plan, WF_MESSAGE_MAIL_WITHDRAWN, done->recall[i], &withdrawn.base);
    }
    standing_registry_plan(before, standing, plan);
    roster_plan(plan, event, before, standing);
    figures_plan(plan, event, before, &at);
    standing_plan_dropped_scholarships(plan, event, before, &at);
    standing_log_plan(&at, before, event, done, plan);
    standing_mail_facts(&at, before, done, step_event->meta.self.id, plan);
    if (done->edition[0] != '\0')
        wf_plan_edition(plan, done->edition);
    return 0;
}
