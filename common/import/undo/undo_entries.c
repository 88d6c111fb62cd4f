/* Finds the imported payments and hours that an Undo cannot remove, because something was built on them since.
 *
 * Each entry that a step would remove becomes a question to its owners.  If the entry will stay, the same JSON object
 * is later shown to the coordinator as a row of import_undo.built_on, which describes the flags that it gets here. */
#include "undo_facts.h"

#include "import_entries_on_record.h"

#include <string.h>

char *undo_entry_key(const char *id, const char *entry)
{
    return g_strconcat(id, " ", entry, NULL);
}

/* An imported entry has its date in its ID: "list-2026-03-04-...". */
static bool read_date(const char *entry, wf_date *on)
{
    char day[sizeof "2000-01-01"];
    if (!g_str_has_prefix(entry, "list-"))
        return false;
    (void)g_strlcpy(day, entry + strlen("list-"), sizeof day);
    return wf_date_parse(day, on);
}

/* NULL unless the step removes a payment or hours. */
static json_t *question_about(const struct import_undo *undo, const struct undo_record *record,
                              const struct undo_step *step)
{
    bool is_hours = step->message == WF_MESSAGE_ACTIVITY_WITHDRAWN;
    bool is_for_application = undo_step_is_for_application(step);
    bool is_payment = is_for_application || step->message == WF_MESSAGE_STANDING_FEE_WITHDRAWN;
    wf_date on = 0;
    if ((!is_hours && !is_payment) || !read_date(step->what, &on))
        return NULL;
    const char *id = import_whom(undo, record->id);
    const char *person =
        is_for_application ? import_whom(undo, wf_text_in(undo->applicants, id)) : id;
    return json_pack("{s:s s:s s:s s:i s:i s:b}", "id", id, "entry", step->what, "person", person,
                     "on", on, "until", on, "isHours", is_hours);
}

static void add_questions(json_t *questions, const struct import_undo *undo,
                          const struct undo_records *records)
{
    for (guint i = 0; i < records->list->len; i++) {
        const struct undo_record *record = records->list->pdata[i];
        for (guint k = 0; k < record->steps->len; k++)
            wf_append(questions, question_about(undo, record, record->steps->pdata[k]));
    }
}

/* What the owners know of one entry.  These members of their answers are read:
 *   alike         the payments of that day, and the one with the entry's ID
 *   firstAmount   what a payment with that ID came to before it was withdrawn, if it was
 *   editedFrom    intake: the first day of hours that were edited since
 *   inFull        renewal: the IDs of the hours that an exception rests on */
struct answer {
    const json_t *of_intake, *of_renewal;
    const json_t *payer; /* the payer's row at renewal, with their endorsements; NULL for hours */
};

/* The flag that says why the owner will refuse to remove a payment, or NULL.  A reinstatement fee stays once the
 * person is active again. */
static const char *why_kept(const json_t *payment, const json_t *payer)
{
    bool is_active = ANY_IN(endorsement, json_object_get(payer, "endorsements"),
                            wf_number_in(endorsement, "status") ==
                                ENDORSE__V1__STANDING_STATUS__STANDING_ACTIVE);
    if (wf_flag_in(payment, "isApprovedWith"))
        return "isApprovedWith";
    if (is_active && !json_object_get(payment, "application") &&
        wf_number_in(payment, "kind") == ENDORSE__V1__FEE_KIND__FEE_REINSTATEMENT)
        return "isReturnedWith";
    return wf_number_in(payment, "refunded") ? "isRefunded" : NULL;
}

/* Whether the payment's amount or day is no longer the imported one.  A portal corrects a payment by withdrawing it
 * and reporting it again, perhaps under the same ID. */
static bool is_reported_anew(const json_t *entry, const json_t *payment,
                             const struct answer *answer)
{
    const json_t *owner =
        json_object_get(payment, "application") ? answer->of_intake : answer->of_renewal;
    return json_object_get(owner, "firstAmount") &&
           (wf_number_in(payment, "amount") != wf_number_in(owner, "firstAmount") ||
            wf_number_in(payment, "on") != wf_number_in(entry, "on"));
}

static void judge_entry(const struct undo_facts *facts, json_t *entry, const struct answer *answer)
{
    const char *entry_id = wf_text_in(entry, "entry");
    g_autofree char *key = undo_entry_key(wf_text_in(entry, "id"), entry_id);
    json_auto_t *payments_of_that_day = import_both_alike(answer->of_intake, answer->of_renewal);
    bool stays = wf_flag_in(json_object_get(answer->of_renewal, "inFull"), entry_id);
    FOR_EACH_IN (payment, payments_of_that_day) {
        if (strcmp(wf_text_in(payment, "id"), entry_id) != 0)
            continue;
        const char *why = why_kept(payment, answer->payer);
        if (is_reported_anew(entry, payment, answer)) {
            why = "isEdited";
            wf_put_number(entry, "on", wf_number_in(payment, "on"));
        }
        wf_put_flag(facts->ended_a_lapse, key, !why && wf_flag_in(payment, "reopensLapsed"));
        if (!why)
            continue;
        stays = true;
        wf_put_flag(entry, why, true);
        wf_put_number(entry, "amount", wf_number_in(payment, "amount"));
    }
    if (json_object_get(answer->of_intake, "editedFrom")) {
        stays = true;
        wf_put_flag(entry, "isEdited", true);
        wf_put_number(entry, "on", wf_number_in(answer->of_intake, "editedFrom"));
    }
    if (stays)
        (void)json_object_set(facts->entries_in_use, key, entry);
}

bool undo_find_entries_in_use(const struct undo_facts *facts)
{
    const struct import_source source = {.ask = facts->port->ask, .context = facts->port->context};
    json_auto_t *entries = json_array(), *payer_ids = json_array();
    add_questions(entries, facts->undo, &facts->own);
    add_questions(entries, facts->undo, &facts->inherited);
    FOR_EACH_IN (entry, entries) {
        if (!wf_flag_in(entry, "isHours"))
            (void)json_array_append(payer_ids, json_object_get(entry, "person"));
    }
    json_auto_t *payers = import_ask_by_id(&source, WF_MESSAGE_RENEWALS_READ, payer_ids);
    /* The question about payments also answers for hours, by the ID of their entry. */
    json_auto_t *from_intake = NULL, *from_renewal = NULL;
    if (!payers ||
        !import_ask_entries(&source, IMPORT_PAYMENTS, entries, &from_intake, &from_renewal))
        return false;
    for (size_t i = 0; i < json_array_size(entries); i++) {
        json_t *entry = json_array_get(entries, i);
        const struct answer answer = {.of_intake = json_array_get(from_intake, i),
                                      .of_renewal = json_array_get(from_renewal, i),
                                      .payer =
                                          json_object_get(payers, wf_text_in(entry, "person"))};
        judge_entry(facts, entry, &answer);
    }
    return true;
}
