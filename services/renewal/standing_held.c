/* A standing as part of a person's copy of their data (wf_held.h).  The members' names are public. */
#include "standing_service.h"

#include "wf_category_names.h"
#include "wf_member.h"

static void put_date(json_t *object, const char *name, wf_date date)
{
    char text[WF_DATE_TEXT];
    if (date == 0 || date == WF_NO_DATE)
        return;
    wf_date_format(date, text);
    wf_put(object, name, json_string(text));
}

static json_t *endorsement_json(const struct standing_case *at,
                                const struct standing_designation *one)
{
    static const char *const statuses[] = {
        [STANDING_IS_ACTIVE] = "active",     [STANDING_IS_LAPSED] = "lapsed",
        [STANDING_IS_ON_LEAVE] = "on-leave", [STANDING_IS_SANCTIONED] = "inactive-after-a-sanction",
        [STANDING_IS_ARCHIVED] = "archived", [STANDING_IS_EMERITUS] = "emeritus",
        [STANDING_IS_ERASED] = "erased"};
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    json_t *row =
        json_pack("{s:s s:s}", "title", wf_category_title(edition, one->category, one->age_line),
                  "status", statuses[one->status]);
    put_date(row, "sinceOn", one->since);
    put_date(row, "untilOn", one->status == STANDING_IS_ACTIVE ? one->term.due : 0);
    put_date(row, "endorsedOn", one->endorsed_on);
    put_date(row, "formOn", one->term.renewal_on ? one->term.renewal_on : one->last.renewal_on);
    put_date(row, "leaveOn", one->leave_on);
    put_date(row, "leaveUntilOn", one->leave_until);
    put_date(row, "retiredOn", one->retired_on);
    put_date(row, "sanctionedOn", one->sanctioned_on);
    return row;
}

static json_t *payments_json(const struct standing *standing)
{
    json_t *rows = json_array();
    for (int32_t i = 0; i < standing->payment_count; i++) {
        const struct standing_payment *one = &standing->payments[i];
        json_t *row = json_object();
        put_date(row, "paidOn", one->paid_on);
        wf_put_number(row, "amountMinor", one->amount_minor);
        if (one->refunded_minor)
            wf_put_number(row, "refundedMinor", one->refunded_minor);
        (void)json_array_append_new(rows, row);
    }
    return rows;
}

static json_t *exceptions_json(const struct standing *standing)
{
    json_t *rows = json_array();
    for (int32_t i = 0; i < standing->exception_count; i++) {
        const struct standing_exception *one = &standing->exceptions[i];
        (void)json_array_append_new(rows, json_pack("{s:s s:s}", "requirement",
                                                    one->entry[0] ? one->entry : one->requirement,
                                                    "reason", one->why));
    }
    return rows;
}

static void put_sanctions(json_t *held, const struct standing *standing)
{
    json_auto_t *rows = json_array();
    for (int32_t i = 0; i < standing->sanction_count; i++) {
        json_t *row = json_object();
        put_date(row, "sanctionedOn", standing->sanctions[i].on);
        put_date(row, "liftedOn", standing->sanctions[i].lifted_on);
        (void)json_array_append_new(rows, row);
    }
    if (standing->sanction_count != 0)
        (void)json_object_set(held, "sanctions", rows);
}

static void put_cycle(json_t *held, const struct standing *standing)
{
    const struct standing_cycle *cycle = &standing->cycle, *last = &standing->last;
    put_date(held, "ethicsOn", cycle->ethics_on ? cycle->ethics_on : last->ethics_on);
    put_date(held, "noSanctionOn",
             cycle->no_sanction_on ? cycle->no_sanction_on : last->no_sanction_on);
    put_date(held, "extendedUntilOn", cycle->extended_until);
    put_date(held, "liftedOn", standing->lifted_on);
    put_date(held, "remindedOn", standing->reminded_on);
    if (standing->gives_rsc)
        wf_put_flag(held, "givesSupervision", true);
    if (standing->audit == STANDING_AUDIT_ASKED || standing->audit == STANDING_AUDIT_FAILED)
        wf_put(held, "audit",
               json_string(standing->audit == STANDING_AUDIT_ASKED ? "open" : "not-passed"));
}

json_t *standing_held_json(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    json_auto_t *endorsements = json_array();
    struct wf_buffer waiting = {0};
    for (int32_t i = 0; i < standing->designation_count; i++) {
        if (standing->designations[i].status != STANDING_IS_NOTHING)
            (void)json_array_append_new(endorsements,
                                        endorsement_json(at, &standing->designations[i]));
    }
    if (json_array_size(endorsements) == 0 && standing->payment_count == 0 &&
        standing->sanction_count == 0)
        return json_object();
    standing_say_waiting_on(at, &waiting);
    json_t *held = json_pack("{s:O s:s s:o s:o}", "endorsements", endorsements, "standing",
                             wf_buffer_string(&waiting), "payments", payments_json(standing),
                             "exceptions", exceptions_json(standing));
    put_cycle(held, standing);
    put_sanctions(held, standing);
    wf_buffer_fini(&waiting);
    return held;
}
