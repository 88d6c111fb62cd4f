/* Puts a person's record into words, for `endorsectl show`: a sentence for each event of the journal, and one for what
 * the record waits for.  The sentences are in person_texts.def.  The JSON of a standing, which portals also get, and of
 * the record's links is made here too. */

#include "outcome_plan.h"
#include "person_belonging_core.h"
#include "person_plan.h"
#include "wf_format_text.h"
#include "wf_messages.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

#include "person_texts.def"

static json_t *status_name(int32_t status)
{
    if (status == STANDING_WITHDRAWN)
        return json_string("STANDING_WITHDRAWN");
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value(&endorse__v1__standing_status__descriptor, status);
    return value ? json_string(value->name) : NULL;
}

json_t *person_standing_json(const struct person_standing *standing)
{
    static const char *const causes[] = {"", "death", "resignation", "retirement", "move"};
    json_t *data = json_object();
    wf_put(data, "association", json_string(standing->association));
    wf_put(data, "category", json_category(standing->category));
    wf_put(data, "ageLine", json_age_line(standing->age_line));
    wf_put(data, "status", status_name(standing->status));
    wf_put(data, "since", json_date(standing->since));
    wf_put(data, "renewalDue", json_date(standing->renewal_due));
    if (standing->application[0])
        wf_put(data, "applicationId", json_string(standing->application));
    if (standing->ended_by > 0 && standing->ended_by <= ENDORSE__V1__ENDING_CAUSE__ENDING_MOVE)
        wf_put(data, "endedBy", json_string(causes[standing->ended_by]));
    return data;
}

/* The value of "as" in the JSON of a link. */
static const char *person_role_name(int32_t role)
{
    static const char *const roles[] = {
        "",         "applicant",    "rater",         "reviewer",
        "named in", "RSC provider", "supervisor of", "also named as"};
    return role > 0 && role <= LINKED_RECOGNIZED ? roles[role] : roles[0];
}

void person_format_link(const struct person_link *link, bool ended, struct wf_buffer *out)
{
    static const char *const texts[][2] = {
        [LINKED_APPLICANT] = {TEXT_NOW_APPLICANT, TEXT_NO_LONGER_APPLICANT},
        [LINKED_RATER] = {TEXT_NOW_RATER, TEXT_NO_LONGER_RATER},
        [LINKED_REVIEWER] = {TEXT_NOW_REVIEWER, TEXT_NO_LONGER_REVIEWER},
        [LINKED_PAPER] = {TEXT_NOW_PAPER, TEXT_NO_LONGER_PAPER},
        [LINKED_PROVIDER] = {TEXT_NOW_PROVIDER, TEXT_NO_LONGER_PROVIDER},
        [LINKED_SUPERVISED] = {TEXT_NOW_SUPERVISED, TEXT_NO_LONGER_SUPERVISED},
        [LINKED_RECOGNIZED] = {TEXT_NOW_RECOGNIZED, TEXT_NO_LONGER_RECOGNIZED},
    };
    if (link->role >= LINKED_APPLICANT && link->role <= LINKED_RECOGNIZED)
        wf_format_text(out, texts[link->role][ended], {"id", link->application});
}

static void format_recognized(const struct person_event *event, struct wf_buffer *out)
{
    const struct person_recognition *recognition = &event->is.recognized.entry;
    wf_format_text(out,
                   event->kind == PERSON_EVENT_PICKED ? TEXT_PICKED_FROM_REGISTRY
                   : event->is.recognized.is_undone   ? TEXT_RECOGNITION_UNDONE
                   : recognition->as[0]               ? TEXT_RECOGNIZED
                                                      : TEXT_NOT_RECOGNIZED,
                   {"association", recognition->association}, {"record", recognition->as});
}

static void format_fact(const struct person_event *event, struct wf_buffer *out)
{
    static const char *const texts[WF_MESSAGE_COUNT] = {
        [WF_MESSAGE_STANDING_FEE_PAID] = TEXT_STANDING_FEE_PAID,
        [WF_MESSAGE_RENEWAL_SUBMITTED] = TEXT_RENEWAL_SUBMITTED,
        [WF_MESSAGE_RENEWAL_ETHICS_SIGNED] = TEXT_RENEWAL_ETHICS_SIGNED,
        [WF_MESSAGE_NO_SANCTION_ATTESTED] = TEXT_NO_SANCTION_ATTESTED,
        [WF_MESSAGE_AUDIT_ANSWERED] = TEXT_AUDIT_ANSWERED,
        [WF_MESSAGE_CATEGORY_ADDED] = TEXT_CATEGORY_ADDED,
        [WF_MESSAGE_CATEGORY_ARCHIVED] = TEXT_CATEGORY_ARCHIVED,
        [WF_MESSAGE_SANCTION_REPORTED] = TEXT_SANCTION_REPORTED,
        [WF_MESSAGE_SANCTION_LIFTED] = TEXT_SANCTION_LIFTED,
        [WF_MESSAGE_REINSTATEMENT_REQUESTED] = TEXT_REINSTATEMENT_REQUESTED,
        [WF_MESSAGE_STANDING_FEE_WITHDRAWN] = TEXT_STANDING_FEE_WITHDRAWN,
        [WF_MESSAGE_STANDING_FEE_REFUNDED] = TEXT_STANDING_FEE_REFUNDED,
        [WF_MESSAGE_STANDING_PAYMENT_RETURNED] = TEXT_STANDING_PAYMENT_RETURNED,
        [WF_MESSAGE_STANDING_CREDIT_DECIDED] = TEXT_STANDING_CREDIT_DECIDED,
        [WF_MESSAGE_STANDING_REFUND_WITHDRAWN] = TEXT_STANDING_REFUND_WITHDRAWN,
        [WF_MESSAGE_RENEWAL_WITHDRAWN] = TEXT_RENEWAL_WITHDRAWN,
        [WF_MESSAGE_STANDING_CHANGE_WITHDRAWN] = TEXT_STANDING_CHANGE_WITHDRAWN,
        [WF_MESSAGE_STANDING_EXTENDED] = TEXT_STANDING_EXTENDED,
        [WF_MESSAGE_STANDING_EXCEPTION_GRANTED] = TEXT_STANDING_EXCEPTION_GRANTED,
        [WF_MESSAGE_STANDING_EXCEPTION_WITHDRAWN] = TEXT_STANDING_EXCEPTION_WITHDRAWN,
        [WF_MESSAGE_STANDING_IMPORTED] = TEXT_STANDING_IMPORTED,
        [WF_MESSAGE_IMPORT_RELEASED] = TEXT_IMPORT_RELEASED,
        [WF_MESSAGE_IMPORT_WITHDRAWN] = TEXT_IMPORT_WITHDRAWN,
        [WF_MESSAGE_RENEWAL_REMINDED] = TEXT_RENEWAL_REMINDED,
        [WF_MESSAGE_RENEWAL_REMINDER_WITHDRAWN] = TEXT_RENEWAL_REMINDER_WITHDRAWN,
        [WF_MESSAGE_STANDING_EXTENSION_WITHDRAWN] = TEXT_STANDING_EXTENSION_WITHDRAWN,
        [WF_MESSAGE_RENEWAL_SIGNATURE_ACCEPTED] = TEXT_RENEWAL_SIGNATURE_ACCEPTED,
        [WF_MESSAGE_RENEWAL_SIGNATURE_REFUSED] = TEXT_RENEWAL_SIGNATURE_REFUSED,
        [WF_MESSAGE_RENEWAL_PAPER_ENTERED] = TEXT_RENEWAL_PAPER_ENTERED,
        [WF_MESSAGE_RENEWAL_NOTICE_REFUSED] = TEXT_RENEWAL_NOTICE_REFUSED,
        [WF_MESSAGE_LEAVE_STARTED] = TEXT_LEAVE_STARTED,
        [WF_MESSAGE_STANDING_ENDED] = TEXT_STANDING_ENDED,
        [WF_MESSAGE_STANDING_CORRECTED] = TEXT_STANDING_CORRECTED,
        [WF_MESSAGE_AUDIT_ORDERED] = TEXT_AUDIT_ORDERED,
        [WF_MESSAGE_AUDIT_WITHDRAWN] = TEXT_AUDIT_WITHDRAWN,
        [WF_MESSAGE_AUDIT_RECORDS_RECEIVED] = TEXT_AUDIT_RECORDS_RECEIVED,
        [WF_MESSAGE_RETIRED] = TEXT_RETIRED,
        [WF_MESSAGE_REGISTRY_CHOSEN] = TEXT_REGISTRY_CHOSEN,
    };
    if (texts[event->meta.message])
        wf_format_text(out, texts[event->meta.message],
                       {"association", event->is.fact.association});
}

static const char *note_text(const char *about)
{
    if (strcmp(about, "opened") == 0)
        return TEXT_RENEWAL_OPENED;
    if (strstr(about, "sent-back"))
        return TEXT_SENT_BACK;
    return strcmp(about, "audit") == 0 ? TEXT_AUDIT_NOTED : TEXT_RENEWAL_NOTED;
}

void person_format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct person_event *person_event = event;
    /* If intake looked up the sender, the name or address may have been compared and not stored. */
    bool is_compared =
        person_is_portal(person_event->meta.actor) && person_event->sender.serves.count > 0;
    (void)locale;
    switch (person_event->kind) {
    case PERSON_EVENT_TICK:
        wf_buffer_text(out, TEXT_TICK);
        break;
    case PERSON_EVENT_NAME:
        wf_buffer_text(out, is_compared ? TEXT_NAME_COMPARED : TEXT_NAME);
        break;
    case PERSON_EVENT_ADDRESS:
        wf_buffer_text(out, is_compared ? TEXT_ADDRESS_COMPARED : TEXT_ADDRESS);
        break;
    case PERSON_EVENT_LANGUAGE:
        wf_buffer_text(out, TEXT_LANGUAGE);
        break;
    case PERSON_EVENT_RESIDENCE:
        wf_buffer_text(out, TEXT_RESIDENCE);
        break;
    case PERSON_EVENT_PROFILE:
        wf_buffer_text(out, TEXT_PROFILE);
        break;
    case PERSON_EVENT_CONTACT:
        wf_format_text(out, TEXT_CONTACT,
                       {"association", person_event->is.contact.texts.association});
        break;
    case PERSON_EVENT_REMARK:
        wf_format_text(out, person_event->is.remark.text[0] ? TEXT_REMARK : TEXT_REMARK_REMOVED,
                       {"association", person_event->is.remark.association});
        break;
    case PERSON_EVENT_READER:
        wf_buffer_text(out, TEXT_READER);
        break;
    case PERSON_EVENT_INVITED:
    case PERSON_EVENT_READER_AMENDED:
        wf_buffer_text(out, TEXT_READER_AMENDED);
        break;
    case PERSON_EVENT_IMPORT_CLAIMED:
        wf_format_text(out, TEXT_IMPORT_CLAIMED,
                       {"association", person_event->is.fact.association});
        break;
    case PERSON_EVENT_IMPORT_UNDONE:
        wf_format_text(out, TEXT_IMPORT_UNDONE, {"association", person_event->is.fact.association},
                       {"import", person_event->is.fact.import});
        break;
    case PERSON_EVENT_DEATH:
        wf_format_text(out,
                       person_event->is.death.is_undone ? TEXT_DEATH_UNDONE : TEXT_DEATH_RECORDED,
                       {"association", person_event->is.death.entry.association});
        break;
    case PERSON_EVENT_BOUNCED:
        wf_buffer_text(out, TEXT_BOUNCED);
        break;
    case PERSON_EVENT_MEMBERSHIP_VERIFIED:
        wf_format_text(out, TEXT_MEMBERSHIP_VERIFIED,
                       {"association", person_event->is.fact.association});
        break;
    case PERSON_EVENT_MEMBERSHIP_EXPIRED:
        wf_format_text(out, TEXT_MEMBERSHIP_EXPIRED,
                       {"association", person_event->is.fact.association});
        break;
    case PERSON_EVENT_ENROLLED:
        wf_format_text(out, TEXT_ENROLLED, {"association", person_event->is.enrolment.association});
        break;
    case PERSON_EVENT_TRANSFERRED:
        wf_format_text(out, TEXT_TRANSFERRED, {"association", person_event->is.fact.association},
                       {"target", person_event->is.fact.target});
        break;
    case PERSON_EVENT_VERIFIED:
        wf_format_text(out, TEXT_VERIFIED, {"association", person_event->is.verified.association});
        break;
    case PERSON_EVENT_RECOGNIZED:
    case PERSON_EVENT_PICKED:
        format_recognized(person_event, out);
        break;
    case PERSON_EVENT_VERIFIED_WITHDRAWN:
        wf_format_text(out, TEXT_VERIFIED_WITHDRAWN,
                       {"association", person_event->is.verified.association});
        break;
    case PERSON_EVENT_ACTIVITY:
        wf_format_text(out, TEXT_ACTIVITY, {"entry", person_event->is.activity.id});
        break;
    case PERSON_EVENT_ACTIVITY_WITHDRAWN:
        wf_format_text(out, TEXT_ACTIVITY_WITHDRAWN, {"entry", person_event->is.withdrawn.activity},
                       {"reason", person_event->is.withdrawn.reason});
        break;
    case PERSON_EVENT_ERASURE:
        wf_buffer_text(out, TEXT_ERASURE);
        break;
    case PERSON_EVENT_SCHEDULED:
        wf_format_text(
            out, person_event->is.erasure.is_undone ? TEXT_ERASURE_UNDONE : TEXT_ERASURE_SCHEDULED,
            {"association", person_event->is.erasure.association});
        break;
    case PERSON_EVENT_KEY_DESTROYED:
        wf_format_text(
            out, person_event->is.erasure.association[0] ? TEXT_ERASED_AT : TEXT_KEY_DESTROYED,
            {"association", person_event->is.erasure.association});
        break;
    case PERSON_EVENT_STANDING_CHANGED:
        wf_format_text(out, TEXT_STANDING_CHANGED,
                       {"association", person_event->is.standing.association});
        break;
    case PERSON_EVENT_SANCTION_TOLD:
        wf_format_text(out, TEXT_STANDING_CHANGED,
                       {"association", person_event->is.sanction.association});
        break;
    case PERSON_EVENT_JOINED:
        wf_format_text(out, TEXT_JOINED, {"record", person_event->is.join.person});
        break;
    case PERSON_EVENT_JOINING:
        wf_format_text(out,
                       person_only_orders_join(person_event) ? TEXT_JOIN_ORDERED : TEXT_JOINING,
                       {"record", person_event->is.join.person});
        break;
    case PERSON_EVENT_JOIN_UNDONE:
        wf_format_text(out, TEXT_JOIN_UNDONE, {"record", person_event->is.join.person});
        break;
    case PERSON_EVENT_REVERSAL_ACCEPTED:
        wf_buffer_text(out, TEXT_REVERSAL_ACCEPTED);
        break;
    case PERSON_EVENT_HISTORY_CLAIMED:
        wf_buffer_text(out, TEXT_HISTORY_CLAIMED);
        break;
    case PERSON_EVENT_HISTORY_DISMISSED:
        wf_buffer_text(out, TEXT_HISTORY_DISMISSED);
        break;
    case PERSON_EVENT_SAID:
        wf_format_text(out, TEXT_SAID, {"record", person_event->meta.from.id});
        break;
    case PERSON_EVENT_STANDING_FACT:
        format_fact(person_event, out);
        break;
    case PERSON_EVENT_FACT_ANSWERED:
        if (person_event->is.answer.applied)
            wf_format_text(out, TEXT_FACT_APPLIED, {"event", person_event->is.answer.event});
        else
            wf_format_text(out, TEXT_FACT_REFUSED, {"event", person_event->is.answer.event},
                           {"reason", person_event->is.answer.text});
        break;
    case PERSON_EVENT_NOTED:
        wf_format_text(out, note_text(person_event->is.note.about),
                       {"association", person_event->is.note.association});
        break;
    case PERSON_EVENT_LINKED:
        person_format_link(&person_event->is.linked.link, person_event->is.linked.ended, out);
        break;
    case PERSON_EVENT_PROVIDER_ASKED:
        if (person_event->is.asked.ended || person_event->is.asked.link.role == LINKED_RECOGNIZED)
            person_format_link(&person_event->is.asked.link, person_event->is.asked.ended, out);
        else
            wf_format_text(out, TEXT_PROVIDER_ASKED, {"entry", person_event->is.asked.activity});
        break;
    case PERSON_EVENT_PROVIDER_TOLD:
        if (person_event->is.provided.provider[0])
            wf_format_text(
                out, person_event->is.provided.linked_at[0] ? TEXT_LINKED_TOLD : TEXT_PROVIDER_TOLD,
                {"provider", person_event->is.provided.provider},
                {"count", wf_number(person_event->is.provided.span_count)});
        else
            wf_format_text(out,
                           person_event->is.provided.categories ? TEXT_PROVIDER_ENDORSED
                                                                : TEXT_PROVIDER_NOT_ENDORSED,
                           {"entry", person_event->is.provided.activity});
        break;
    case PERSON_EVENT_RULED:
        wf_format_text(out,
                       person_event->is.ruled.finding == PERSON_SAME ? TEXT_RULED_SAME
                                                                     : TEXT_RULED_DIFFERENT,
                       {"party", person_claim_party(&person_event->is.ruled)});
        break;
    case PERSON_EVENT_COUNT:
        break;
    }
}

void person_format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    const struct person_state *person = state;
    (void)policy;
    bool is_erasing = person->key_due != 0;
    FOR_EACH (erasure, erasures, person)
        is_erasing |= erasure->key_due != 0;
    if (person_erasure_due(person, NULL) != WF_NEVER)
        wf_buffer_text(out, TEXT_ERASURE_WAITS);
    else if (person_join_due(person) != WF_NEVER)
        wf_buffer_text(out, TEXT_JOIN_WAITS);
    else if (is_erasing)
        wf_buffer_text(out, TEXT_ERASING);
    else
        wf_format_text(out, person->pages ? TEXT_IDLE_PAGED : TEXT_IDLE,
                       {"count", wf_number(person->link_count)});
}

json_t *person_links_json(const struct person_link *links, int32_t count)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < count; i++) {
        json_t *object = json_object();
        /* A paper's handle is hidden: linking it to its writer takes two exam operators. */
        wf_put(object, "application",
               json_string(links[i].role == LINKED_PAPER ? "" : links[i].application));
        wf_put(object, "as", json_string(person_role_name(links[i].role)));
        wf_append(list, object);
    }
    return list;
}
