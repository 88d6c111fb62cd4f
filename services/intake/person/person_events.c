/* Decodes protobuf messages into the fixed-size struct person_event that the person's core takes.  person_decode() is
 * the entry point, and the table `decodings` near the end gives each message its decoder and its kind of event.  A
 * decoder reports a bad field by marking the reader.  Most messages about renewals become PERSON_EVENT_STANDING_FACT
 * and stay packed, since the record passes them on to the renewal program.  Names, addresses, and profiles are already
 * sealed when they get here. */
#include "person_codec.h"

#include "paper_key.h"
#include "person_belonging_core.h"
#include "person_hours_details.h"
#include "person_seal.h"
#include "person_sender.h"
#include "wf_arena.h"
#include "wf_messages.h"
#include "wf_payload.h"
#include "wf_staff.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

enum { PERSON_ARENA = 64 * 1024 };
enum { LONG_AGO = 1 }; /* a wf_date before any membership */
#define FROM_OUTSIDE (WF_FROM_PORTAL | WF_FROM_ENDORSECTL | WF_FROM_STAFF | WF_FROM_GATEWAY)

typedef void decode_f(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      struct person_event *event);

/* DECODING(name, message) { ... } defines decode_<name>: `from` is the message, and `event` is to be filled. */
#define DECODING(name, message)                                                                    \
    static void fill_##name(struct wf_payload_reader *reader, const Endorse__V1__##message *from,  \
                            struct person_event *event);                                           \
    static void decode_##name(struct wf_payload_reader *reader, const ProtobufCMessage *payload,   \
                              struct person_event *event)                                          \
    {                                                                                              \
        fill_##name(reader, (const Endorse__V1__##message *)payload, event);                       \
    }                                                                                              \
    static void fill_##name(struct wf_payload_reader *reader, const Endorse__V1__##message *from,  \
                            struct person_event *event)

static void refuse(struct wf_payload_reader *reader, const char *why)
{
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s", why);
}

/* Packs the message as it came, for another program.  Returns its size. */
static uint32_t keep_packed(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            uint8_t *to, size_t room)
{
    if (protobuf_c_message_get_packed_size(payload) <= room)
        return (uint32_t)protobuf_c_message_pack(payload, to);
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "the event is longer than %zu bytes", room);
    return 0;
}

DECODING(name, PersonNameChanged)
{
    if (!person_from_hex(from->display_name, &event->is.sealed))
        refuse(reader, "a name or an address came unsealed");
}

DECODING(address, PersonAddressChanged)
{
    if (!person_from_hex(from->email, &event->is.sealed))
        refuse(reader, "a name or an address came unsealed");
}

DECODING(residence, PersonResidenceChanged)
{
    PAYLOAD_FIELD(reader, event->is.residence.region, person_residence_changed, from, region);
    PAYLOAD_FIELD(reader, event->is.residence.country, person_residence_changed, from, country);
}

DECODING(language, PersonLanguageChosen)
{
    PAYLOAD_FIELD(reader, event->is.language, person_language_chosen, from, language);
}

DECODING(contact, PersonContactChanged)
{
    struct person_contact *texts = &event->is.contact.texts;
    PAYLOAD_FIELD(reader, texts->association, person_contact_changed, from, association);
    PAYLOAD_FIELD(reader, texts->phone, person_contact_changed, from, phone);
    PAYLOAD_FIELD(reader, texts->postal, person_contact_changed, from, postal);
    event->is.contact.removes = from->removes;
}

DECODING(history, HistoryClaimed)
{
    struct person_history_claim *claim = &event->is.history_claim;
    PAYLOAD_FIELD(reader, claim->association, history_claimed, from, association);
    PAYLOAD_FIELD(reader, claim->name, history_claimed, from, earlier_name);
    PAYLOAD_FIELD(reader, claim->email, history_claimed, from, earlier_email);
}

DECODING(remark, PersonNoted)
{
    PAYLOAD_FIELD(reader, event->is.remark.association, person_noted, from, association);
    PAYLOAD_FIELD(reader, event->is.remark.id, person_noted, from, note_id);
    PAYLOAD_FIELD(reader, event->is.remark.text, person_noted, from, note);
}

DECODING(enrolled, ReviewerEnrolled)
{
    PAYLOAD_FIELD(reader, event->is.enrolment.association, reviewer_enrolled, from, association);
    event->is.enrolment.category = (int32_t)from->category;
    event->is.enrolment.age_line = (int32_t)from->age_line;
    PAYLOAD_DATE(reader, event->is.enrolment.until, from, until_on);
}

DECODING(linked, ApplicationLinked)
{
    PAYLOAD_TEXT(reader, event->is.linked.link.application, from, application_id);
    PAYLOAD_TEXT(reader, event->is.linked.link.association, from, association);
    PAYLOAD_TEXT(reader, event->is.linked.portal, from, portal);
    event->is.linked.link.role = (int32_t)from->role;
    event->is.linked.ended = from->ended;
    event->is.linked.is_opposed = from->is_opposed;
    event->is.linked.is_unproven = from->is_unproven;
    event->is.linked.gets_letters = from->gets_letters;
    event->is.linked.asked = from->asked;
}

DECODING(standing, StandingChanged)
{
    PAYLOAD_TEXT(reader, event->is.standing.association, from, association);
    event->is.standing.category = (int32_t)from->category;
    event->is.standing.age_line = (int32_t)from->age_line;
    event->is.standing.status = (int32_t)from->status;
    PAYLOAD_DATE(reader, event->is.standing.since, from, since_on);
    PAYLOAD_DATE(reader, event->is.standing.renewal_due, from, renewal_due_on);
    PAYLOAD_TEXT(reader, event->is.standing.application, from, application_id);
    if (from->listed_until_on[0])
        PAYLOAD_DATE(reader, event->is.standing.listed_until, from, listed_until_on);
    if (from->held_from_on[0])
        PAYLOAD_DATE(reader, event->is.standing.held_from, from, held_from_on);
    if (from->gone_on[0])
        PAYLOAD_DATE(reader, event->gone_on, from, gone_on);
    if (from->endorsed_on[0])
        PAYLOAD_DATE(reader, event->is.standing.endorsed_on, from, endorsed_on);
    event->is.standing.is_emerging = from->is_emerging;
    event->is.standing.ended_by = (int32_t)from->ended_by;
    event->is.standing.has_moved = from->has_moved;
    if (from->transfer) {
        PAYLOAD_TEXT(reader, event->transfer.from, from->transfer, from_association);
        PAYLOAD_TEXT(reader, event->transfer.to, from->transfer, to_association);
        PAYLOAD_TEXT(reader, event->transfer.sender, from->transfer, sender);
    }
    if (!from->corrects)
        return;
    event->mistake.category = (int32_t)from->corrects->category;
    event->mistake.age_line = (int32_t)from->corrects->age_line;
    PAYLOAD_DATE(reader, event->mistake.from, from->corrects, endorsed_on);
    PAYLOAD_DATE(reader, event->mistake.corrected_from, from->corrects, corrected_on);
}

DECODING(death, DeathRecorded)
{
    PAYLOAD_FIELD(reader, event->is.death.entry.association, death_recorded, from, association);
    PAYLOAD_DATE(reader, event->is.death.entry.on, from, on);
    PAYLOAD_TEXT(reader, event->is.death.watcher, from, watcher_id);
    event->is.death.is_undone = from->is_undone;
}

DECODING(sanction_told, SanctionTold)
{
    PAYLOAD_TEXT(reader, event->is.sanction.association, from, association);
    PAYLOAD_DATE(reader, event->is.sanction.ended_on, from, ended_on);
    event->is.sanction.state = (int32_t)from->state;
    event->is.sanction.as_of = from->as_of_ms;
}

DECODING(fact_answered, StandingFactAnswered)
{
    PAYLOAD_TEXT(reader, event->is.answer.portal, from, portal);
    PAYLOAD_TEXT(reader, event->is.answer.event, from, event_id);
    PAYLOAD_TEXT(reader, event->is.answer.type, from, type);
    PAYLOAD_TEXT(reader, event->is.answer.reason, from, reason);
    PAYLOAD_TEXT(reader, event->is.answer.text, from, text);
    event->is.answer.unchanged = from->unchanged;
    event->is.answer.applied = from->applied;
    PAYLOAD_TEXT(reader, event->is.answer.edition, from, edition);
    PAYLOAD_TEXT(reader, event->is.answer.requirements, from, requirements_json);
    PAYLOAD_TEXT(reader, event->is.answer.not_counted, from, not_counted_json);
}

/* Renewal gets the event as it came. */
static void keep_data(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      struct person_event *event)
{
    event->is.fact.size =
        keep_packed(reader, payload, event->is.fact.data, sizeof event->is.fact.data);
}

DECODING(membership_verified, MembershipVerified)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, membership_verified, from, association);
    PAYLOAD_DATE(reader, event->is.fact.until, from, until_on);
    PAYLOAD_DATE(reader, event->is.fact.bought, from, bought_on);
    keep_data(reader, &from->base, event);
}

DECODING(membership_expired, MembershipExpired)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, membership_expired, from, association);
    PAYLOAD_DATE(reader, event->is.fact.until, from, expired_on);
    keep_data(reader, &from->base, event);
}

/* For an event that is only passed to renewal: reads the association and keeps the rest packed. */
static void decode_fact(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                        struct person_event *event)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(payload->descriptor, "association");
    WF_ASSERT(field);
    wf_payload_text(reader, event->is.fact.association, sizeof event->is.fact.association,
                    G_STRUCT_MEMBER(const char *, payload, field->offset), field->name);
    keep_data(reader, payload, event);
}

DECODING(paper_renewal, PaperRenewal)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, paper_renewal, from, association);
    wf_payload_date(reader, &event->is.fact.until, from->former_member_until_on,
                    "former_member_until_on");
    if (from->is_undone)
        PAYLOAD_FIELD(reader, event->is.fact.undone_paper, paper_renewal, from, paper_id);
    event->is.fact.restores_membership = from->is_undone && from->member_until_on[0] != '\0';
    keep_data(reader, &from->base, event);
}

DECODING(import_withdrawn, ImportWithdrawn)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, import_withdrawn, from, association);
    event->is.fact.undoes_import = true;
    keep_data(reader, &from->base, event);
}

/* An act of staff without data is about the standing at their own association. */
static void decode_staff_act(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                             struct person_event *event)
{
    (void)reader, (void)payload;
    (void)wf_staff_association(event->meta.actor, event->is.fact.association);
}

DECODING(transferred, Transferred)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, transferred, from, from_association);
    PAYLOAD_FIELD(reader, event->is.fact.target, transferred, from, to_association);
    event->is.fact.undoes_transfer = from->is_mistake;
    keep_data(reader, &from->base, event);
}

DECODING(activity, ActivityAdded)
{
    struct person_activity *activity = &event->is.activity;
    PAYLOAD_FIELD(reader, activity->id, activity_added, from, activity_id);
    activity->topic = (int32_t)from->topic;
    activity->training = from->training_hundredths;
    activity->rsc = from->rsc_hundredths;
    activity->peer = from->peer;
    activity->reviewing = from->reviewing;
    PAYLOAD_DATE(reader, activity->from, from, from_on);
    PAYLOAD_DATE(reader, activity->until, from, until_on);
    PAYLOAD_FIELD(reader, activity->provider, activity_added, from, provider_id);
    event->is.hours.replaces = from->replaces;
    if (!from->kept || !from->kept->details[0])
        return;
    PAYLOAD_TEXT(reader, event->is.hours.details, from->kept, details);
    activity->details = person_details_digest(from->kept->details);
}

DECODING(verified, EndorsementVerified)
{
    struct person_span *span = &event->is.verified;
    PAYLOAD_FIELD(reader, span->association, endorsement_verified, from, association);
    span->category = (int32_t)from->category;
    span->age_line = (int32_t)from->age_line;
    PAYLOAD_DATE(reader, span->from, from, from_on);
    PAYLOAD_DATE(reader, span->until, from, until_on);
    span->is_verified = true;
}

DECODING(verified_withdrawn, EndorsementWithdrawn)
{
    struct person_span *span = &event->is.verified;
    PAYLOAD_FIELD(reader, span->association, endorsement_withdrawn, from, association);
    span->category = (int32_t)from->category;
    span->age_line = (int32_t)from->age_line;
    PAYLOAD_DATE(reader, span->from, from, from_on);
}

DECODING(recognized, PersonRecognized)
{
    struct person_recognition *recognition = &event->is.recognized.entry;
    PAYLOAD_FIELD(reader, recognition->association, person_recognized, from, association);
    PAYLOAD_FIELD(reader, recognition->as, person_recognized, from, endorsed_id);
    event->is.recognized.is_undone = from->is_undone;
}

DECODING(activity_withdrawn, ActivityWithdrawn)
{
    PAYLOAD_FIELD(reader, event->is.withdrawn.activity, activity_withdrawn, from, activity_id);
    PAYLOAD_FIELD(reader, event->is.withdrawn.reason, activity_withdrawn, from, reason);
}

DECODING(joined, PersonJoined)
{
    PAYLOAD_FIELD(reader, event->is.join.person, person_joined, from, other_person_id);
    /* Only the record that is to end sends a join with itself on behalf of staff. */
    event->is.join.has_waited = strcmp(event->sent_to, event->is.join.person) == 0;
    event->same_payments = from->same_payments;
    event->same_hours = from->same_hours;
}

DECODING(joining, PersonJoining)
{
    memcpy(event->is.join.person, event->meta.from.id, sizeof event->is.join.person);
    PAYLOAD_TEXT(reader, event->is.join.portal, from, portal);
    PAYLOAD_TEXT(reader, event->is.join.event, from, event_id);
    event->same_payments = from->same_payments;
    event->same_hours = from->same_hours;
    event->is.join.has_waited = from->has_waited;
    event->is.join.holdings = from->holdings;
    for (size_t i = 0; i < from->n_erased_at; i++)
        person_associations_add(&event->is.join.erased, from->erased_at[i]);
    for (size_t i = 0; i < from->n_belongs_to; i++)
        person_associations_add(&event->is.join.own, from->belongs_to[i]);
}

DECODING(join_undone, JoinUndone)
{
    PAYLOAD_FIELD(reader, event->is.join.person, join_undone, from, other_person_id);
}

DECODING(provider_asked, ProviderAsked)
{
    PAYLOAD_TEXT(reader, event->is.asked.link.application, from, person_id);
    PAYLOAD_TEXT(reader, event->is.asked.link.association, from, linked_at);
    event->is.asked.link.role = from->linked_at[0] ? LINKED_RECOGNIZED : LINKED_SUPERVISED;
    event->is.asked.ended = from->ended;
    PAYLOAD_TEXT(reader, event->is.asked.unproven.association, from, unproven_at);
    PAYLOAD_TEXT(reader, event->is.asked.unproven.portal, from, portal);
    PAYLOAD_TEXT(reader, event->is.asked.activity, from, activity_id);
    PAYLOAD_DATE(reader, event->is.asked.on, from, on);
}

DECODING(provider_told, ProviderTold)
{
    PAYLOAD_TEXT(reader, event->is.provided.activity, from, activity_id);
    event->is.provided.categories = from->categories;
    PAYLOAD_TEXT(reader, event->is.provided.provider, from, provider_id);
    PAYLOAD_TEXT(reader, event->is.provided.linked_at, from, linked_at);
    PAYLOAD_TEXT(reader, event->is.provided.continues_as, from, continues_as);
    PAYLOAD_TEXT(reader, event->is.provided.unchecked_at, from, unchecked_at);
    for (size_t i = 0; i < from->n_unproven; i++)
        person_associations_add(&event->is.provided.unproven, from->unproven[i]);
    for (size_t i = 0; i < from->n_endorsed && i < PERSON_SPANS; i++) {
        struct person_span *span = &event->is.provided.spans[event->is.provided.span_count++];
        span->category = (int32_t)from->endorsed[i]->category;
        span->age_line = (int32_t)from->endorsed[i]->age_line;
        PAYLOAD_TEXT(reader, span->association, from->endorsed[i], association);
        PAYLOAD_TEXT(reader, span->linked_at, from->endorsed[i], linked_at);
        PAYLOAD_DATE(reader, span->from, from->endorsed[i], from_on);
        PAYLOAD_DATE(reader, span->until, from->endorsed[i], until_on);
    }
}

DECODING(noted, RenewalNoted)
{
    PAYLOAD_TEXT(reader, event->is.note.association, from, association);
    PAYLOAD_TEXT(reader, event->is.note.about, from, about);
    PAYLOAD_TEXT(reader, event->is.note.data, from, data_json);
}

static_assert((int)PERSON_READER_NAME == (int)PAPER_NAME, "papers and readers are named alike");

DECODING(profile, PersonProfileChanged)
{
    struct person_profile *profile = &event->is.profile;
    if (!from->kept || from->kept->sealed.len == 0 ||
        from->kept->sealed.len > sizeof profile->bytes) {
        refuse(reader, "a profile came unsealed");
        return;
    }
    profile->length = (uint16_t)from->kept->sealed.len;
    memcpy(profile->bytes, from->kept->sealed.data, profile->length);
}

static void decode_reader(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                          struct person_event *event)
{
    event->is.reader.size =
        keep_packed(reader, payload, event->is.reader.data, sizeof event->is.reader.data);
    paper_name_make(event->meta.entropy, "reader", event->is.reader.name);
}

DECODING(invited, ReaderInvited)
{
    event->is.reader.erases = event->meta.message == WF_MESSAGE_READER_ERASED;
    if (event->is.reader.erases)
        return;
    if (!person_from_hex(from->name, &event->is.reader.known_as) ||
        !person_from_hex(from->email, &event->is.reader.email)) {
        refuse(reader, "an invitation came unsealed");
    } else if (from->terms) {
        decode_reader(reader, &from->terms->base, event);
    }
}

DECODING(amended, ReaderAmended)
{
    const Endorse__V1__SealChecked *signer = from->checked;
    struct person_amendment *amendment = &event->is.amendment;
    for (size_t i = 0; signer && !signer->reads && i < signer->n_roles; i++)
        amendment->is_by_exam_staff |=
            signer->roles[i] == ENDORSE__V1__OPERATOR_ROLE__OPERATOR_COORDINATOR ||
            signer->roles[i] == ENDORSE__V1__OPERATOR_ROLE__OPERATOR_OPERATIONS;
    amendment->confirms_address = from->confirms_address;
    if (from->portal[0])
        (void)snprintf(amendment->enroller, sizeof amendment->enroller, "portal/%s", from->portal);
    if (!from->change)
        return;
    amendment->sets_active = from->change->sets_active;
    amendment->active = from->change->active;
    amendment->sets_capacity = from->change->sets_capacity;
    amendment->capacity = from->change->capacity;
    if (!from->change->agreement)
        return;
    PAYLOAD_TEXT(reader, amendment->papers_of, from->change->agreement, association);
    amendment->agrees = from->change->agreement->agrees;
}

DECODING(claimed, ImportClaimed)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, import_claimed, from, association);
}

/* If the Undo removes a membership, the standing is told that it expired on `until`, long ago. */
DECODING(import_undone, ImportUndone)
{
    PAYLOAD_FIELD(reader, event->is.fact.association, import_undone, from, association);
    PAYLOAD_FIELD(reader, event->is.fact.import, import_undone, from, import_id);
    event->is.fact.part = (int32_t)from->part;
    event->is.fact.until = LONG_AGO;
}

DECODING(bounced, MailReported)
{
    (void)reader;
    event->is.sent_at = from->at_ms;
}

DECODING(said, PersonSaid)
{
    struct wf_fields fields = {0};
    for (size_t i = 0; i < from->n_fields; i++)
        wf_fields_add(&fields,
                      (struct wf_bytes){.data = from->fields[i]->name.data,
                                        .length = from->fields[i]->name.len},
                      (struct wf_bytes){.data = from->fields[i]->value.data,
                                        .length = from->fields[i]->value.len});
    wf_fields_sort(&fields);
    event->same_hours = from->alike_are_same;
    memset(&event->joined, 0, sizeof event->joined);
    if (person_read(&fields, &event->joined, reader->error))
        reader->bad = true;
    wf_fields_fini(&fields);
}

DECODING(ruled, PersonRuled)
{
    struct person_claim *ruled = &event->is.ruled;
    PAYLOAD_FIELD(reader, ruled->association, person_ruled, from, association);
    if (from->portal[0])
        (void)snprintf(ruled->portal, sizeof ruled->portal, "portal/%s", from->portal);
    ruled->finding = from->is_same ? PERSON_SAME : PERSON_DIFFERENT;
}

DECODING(erasure, ErasureRequested)
{
    PAYLOAD_FIELD(reader, event->is.erasure.association, erasure_requested, from, association);
    if (!from->association[0])
        (void)wf_staff_association(event->meta.actor, event->is.erasure.association);
}

DECODING(scheduled, ErasureScheduled)
{
    PAYLOAD_FIELD(reader, event->is.erasure.association, erasure_scheduled, from, association);
    event->is.erasure.is_undone = from->is_undone;
}

DECODING(key_destroyed, PersonKeyDestroyed)
{
    PAYLOAD_TEXT(reader, event->is.erasure.association, from, association);
}

struct decoding {
    decode_f *decode; /* NULL: not a message of the person */
    enum person_event_id kind;
    enum wf_message as; /* for an operator's message, the equivalent portal event */
};
static const struct decoding decodings[WF_MESSAGE_COUNT] = {
    [WF_MESSAGE_PERSON_NAME_CHANGED] = {decode_name, PERSON_EVENT_NAME},
    [WF_MESSAGE_PERSON_ADDRESS_CHANGED] = {decode_address, PERSON_EVENT_ADDRESS},
    [WF_MESSAGE_PERSON_RESIDENCE_CHANGED] = {decode_residence, PERSON_EVENT_RESIDENCE},
    [WF_MESSAGE_PERSON_LANGUAGE_CHOSEN] = {decode_language, PERSON_EVENT_LANGUAGE},
    [WF_MESSAGE_PERSON_CONTACT_CHANGED] = {decode_contact, PERSON_EVENT_CONTACT},
    [WF_MESSAGE_PERSON_NOTED] = {decode_remark, PERSON_EVENT_REMARK},
    [WF_MESSAGE_MEMBERSHIP_VERIFIED] = {decode_membership_verified,
                                        PERSON_EVENT_MEMBERSHIP_VERIFIED},
    [WF_MESSAGE_MEMBERSHIP_EXPIRED] = {decode_membership_expired, PERSON_EVENT_MEMBERSHIP_EXPIRED},
    [WF_MESSAGE_REVIEWER_ENROLLED] = {decode_enrolled, PERSON_EVENT_ENROLLED},
    [WF_MESSAGE_STANDING_FEE_PAID] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_SUBMITTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_ETHICS_SIGNED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_PERSON_PROFILE_CHANGED] = {decode_profile, PERSON_EVENT_PROFILE},
    [WF_MESSAGE_EXAM_READER_ENROLLED] = {decode_reader, PERSON_EVENT_READER},
    [WF_MESSAGE_READER_INVITED] = {decode_invited, PERSON_EVENT_INVITED},
    [WF_MESSAGE_READER_ERASED] = {decode_invited, PERSON_EVENT_INVITED},
    [WF_MESSAGE_READER_AMENDED] = {decode_amended, PERSON_EVENT_READER_AMENDED},
    [WF_MESSAGE_IMPORT_CLAIMED] = {decode_claimed, PERSON_EVENT_IMPORT_CLAIMED},
    [WF_MESSAGE_MAIL_REPORTED_PERSON] = {decode_bounced, PERSON_EVENT_BOUNCED},
    [WF_MESSAGE_NO_SANCTION_ATTESTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_AUDIT_ANSWERED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_CATEGORY_ADDED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_CATEGORY_ARCHIVED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_SANCTION_REPORTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_SANCTION_LIFTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_REINSTATEMENT_REQUESTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_FEE_WITHDRAWN] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_FEE_REFUNDED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_PAYMENT_RETURNED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_CREDIT_DECIDED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_PAPER_ENTERED] = {decode_paper_renewal, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_NOTICE_REFUSED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_REFUND_WITHDRAWN] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_WITHDRAWN] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_CHANGE_WITHDRAWN] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_EXTENDED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_EXCEPTION_GRANTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_EXCEPTION_WITHDRAWN] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_IMPORTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_IMPORT_RELEASED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_IMPORT_WITHDRAWN] = {decode_import_withdrawn, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_PERSON_NAMED] = {decode_name, PERSON_EVENT_NAME,
                                 .as = WF_MESSAGE_PERSON_NAME_CHANGED},
    [WF_MESSAGE_PERSON_ADDRESSED] = {decode_address, PERSON_EVENT_ADDRESS,
                                     .as = WF_MESSAGE_PERSON_ADDRESS_CHANGED},
    [WF_MESSAGE_IMPORT_ORDERED] = {decode_fact, PERSON_EVENT_STANDING_FACT,
                                   .as = WF_MESSAGE_STANDING_IMPORTED},
    [WF_MESSAGE_IMPORT_UNDONE] = {decode_import_undone, PERSON_EVENT_IMPORT_UNDONE},
    [WF_MESSAGE_IMPORT_RELEASE_ORDERED] = {decode_fact, PERSON_EVENT_STANDING_FACT,
                                           .as = WF_MESSAGE_IMPORT_RELEASED},
    [WF_MESSAGE_IMPORT_WITHDRAWAL_ORDERED] = {decode_import_withdrawn, PERSON_EVENT_STANDING_FACT,
                                              .as = WF_MESSAGE_IMPORT_WITHDRAWN},
    [WF_MESSAGE_RENEWAL_REMINDED] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_REMINDER_WITHDRAWN] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_EXTENSION_WITHDRAWN] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_SIGNATURE_ACCEPTED] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_RENEWAL_SIGNATURE_REFUSED] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_OWN_HOURS_ADDED] = {decode_activity, PERSON_EVENT_ACTIVITY,
                                    .as = WF_MESSAGE_ACTIVITY_ADDED},
    [WF_MESSAGE_OWN_HOURS_WITHDRAWN] = {decode_activity_withdrawn, PERSON_EVENT_ACTIVITY_WITHDRAWN,
                                        .as = WF_MESSAGE_ACTIVITY_WITHDRAWN},
    [WF_MESSAGE_LEAVE_STARTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_ENDED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_STANDING_CORRECTED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_AUDIT_ORDERED] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_AUDIT_WITHDRAWN] = {decode_staff_act, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_AUDIT_RECORDS_RECEIVED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_DEATH_RECORDED] = {decode_death, PERSON_EVENT_DEATH},
    [WF_MESSAGE_RETIRED] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_REGISTRY_CHOSEN] = {decode_fact, PERSON_EVENT_STANDING_FACT},
    [WF_MESSAGE_ENDORSEMENT_WITHDRAWN] = {decode_verified_withdrawn,
                                          PERSON_EVENT_VERIFIED_WITHDRAWN},
    [WF_MESSAGE_ACTIVITY_WITHDRAWN] = {decode_activity_withdrawn, PERSON_EVENT_ACTIVITY_WITHDRAWN},
    [WF_MESSAGE_ENDORSEMENT_VERIFIED] = {decode_verified, PERSON_EVENT_VERIFIED},
    [WF_MESSAGE_PERSON_RECOGNIZED] = {decode_recognized, PERSON_EVENT_RECOGNIZED},
    [WF_MESSAGE_SUPERVISOR_PICKED] = {decode_recognized, PERSON_EVENT_PICKED},
    [WF_MESSAGE_ACTIVITY_ADDED] = {decode_activity, PERSON_EVENT_ACTIVITY},
    [WF_MESSAGE_TRANSFERRED] = {decode_transferred, PERSON_EVENT_TRANSFERRED},
    [WF_MESSAGE_ERASURE_REQUESTED] = {decode_erasure, PERSON_EVENT_ERASURE},
    [WF_MESSAGE_ERASURE_REPEATED] = {decode_scheduled, PERSON_EVENT_ERASURE},
    [WF_MESSAGE_ERASURE_SCHEDULED] = {decode_scheduled, PERSON_EVENT_SCHEDULED},
    [WF_MESSAGE_PERSON_RULED] = {decode_ruled, PERSON_EVENT_RULED},
    [WF_MESSAGE_PERSON_JOINED] = {decode_joined, PERSON_EVENT_JOINED},
    [WF_MESSAGE_PERSON_JOINING] = {decode_joining, PERSON_EVENT_JOINING},
    [WF_MESSAGE_JOIN_UNDONE] = {decode_join_undone, PERSON_EVENT_JOIN_UNDONE},
    [WF_MESSAGE_REVERSAL_ACCEPTED] = {decode_staff_act, PERSON_EVENT_REVERSAL_ACCEPTED},
    [WF_MESSAGE_HISTORY_CLAIMED] = {decode_history, PERSON_EVENT_HISTORY_CLAIMED},
    [WF_MESSAGE_HISTORY_DISMISSED] = {decode_staff_act, PERSON_EVENT_HISTORY_DISMISSED},
    [WF_MESSAGE_PERSON_SAID] = {decode_said, PERSON_EVENT_SAID},
    [WF_MESSAGE_PROVIDER_ASKED] = {decode_provider_asked, PERSON_EVENT_PROVIDER_ASKED},
    [WF_MESSAGE_PROVIDER_TOLD] = {decode_provider_told, PERSON_EVENT_PROVIDER_TOLD},
    [WF_MESSAGE_PERSON_KEY_DESTROYED] = {decode_key_destroyed, PERSON_EVENT_KEY_DESTROYED},
    [WF_MESSAGE_RENEWAL_NOTED] = {decode_noted, PERSON_EVENT_NOTED},
    [WF_MESSAGE_APPLICATION_LINKED] = {decode_linked, PERSON_EVENT_LINKED},
    [WF_MESSAGE_STANDING_CHANGED] = {decode_standing, PERSON_EVENT_STANDING_CHANGED},
    [WF_MESSAGE_SANCTION_TOLD] = {decode_sanction_told, PERSON_EVENT_SANCTION_TOLD},
    [WF_MESSAGE_STANDING_FACT_ANSWERED] = {decode_fact_answered, PERSON_EVENT_FACT_ANSWERED},
};

static int decode_as(enum wf_message message, const ProtobufCMessage *payload,
                     struct person_event *event, struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    const struct decoding *decoding = &decodings[message];
    if (!decoding->decode)
        return wf_fail(error, WF_INVALID, "persons take no such message");
    event->kind = decoding->kind;
    event->meta.message = decoding->as ? decoding->as : message;
    /* External events are also kept packed, so that a joined record can forward them. */
    if (wf_message_row(message)->from & FROM_OUTSIDE)
        event->raw_size = keep_packed(&reader, payload, event->raw, sizeof event->raw);
    if (reader.bad)
        return -1;
    decoding->decode(&reader, payload, event);
    if (event->kind == PERSON_EVENT_STANDING_FACT) {
        event->is.fact.imports = event->meta.message == WF_MESSAGE_STANDING_IMPORTED;
        event->is.fact.releases = event->meta.message == WF_MESSAGE_IMPORT_RELEASED;
        event->is.fact.withdraws_fee = event->meta.message == WF_MESSAGE_STANDING_FEE_WITHDRAWN;
        event->is.fact.sanctions = event->meta.message == WF_MESSAGE_SANCTION_REPORTED;
    }
    return reader.bad ? -1 : 0;
}

/* Decodes a forwarded event as if the portal had sent it to this record. */
static int decode_forwarded(const Endorse__V1__PersonForwarded *from, struct person_event *event,
                            struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    struct wf_arena arena;
    enum wf_message message = wf_message_find(from->type);
    const struct wf_message_row *row = wf_message_row(message);
    struct wf_bytes data = {.data = from->data.data, .length = from->data.len};
    if (!(row->from & FROM_OUTSIDE))
        return wf_fail(error, WF_INVALID, "%s is no event of a portal", from->type);
    memset(event->meta.actor, 0, sizeof event->meta.actor);
    memset(event->meta.message_id, 0, sizeof event->meta.message_id);
    PAYLOAD_TEXT(&reader, event->meta.actor, from, portal);
    PAYLOAD_TEXT(&reader, event->meta.message_id, from, event_id);
    PAYLOAD_TEXT(&reader, event->sent_to, from, sent_to);
    event->meta.happened = from->happened_ms;
    wf_arena_init(&arena, PERSON_ARENA);
    const ProtobufCMessage *payload = wf_unpack(row->descriptor, data, &arena);
    int result = reader.bad ? -1
                 : payload  ? decode_as(message, payload, event, error)
                            : wf_fail(error, WF_INVALID, "a forwarded event cannot be read");
    wf_arena_fini(&arena);
    return result;
}

static void decode_sender(const ProtobufCMessage *payload, struct person_sender *sender)
{
    Endorse__V1__SenderChecked *found = person_check_take(payload);
    if (!found)
        return;
    sender->passes_keeper = found->passes_keeper;
    sender->clock_ahead = found->clock_ahead_ms;
    sender->is_alike = found->is_alike;
    sender->names_different = found->is_different;
    (void)snprintf(sender->unproven_at, sizeof sender->unproven_at, "%s", found->unproven_at);
    for (size_t i = 0; i < found->n_serves; i++)
        person_associations_add(&sender->serves, found->serves[i]);
    for (size_t i = 0; i < found->n_keeper_serves; i++)
        person_associations_add(&sender->keeper_serves, found->keeper_serves[i]);
    endorse__v1__sender_checked__free_unpacked(found, NULL);
}

int person_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error)
{
    struct person_event *decoded = event;
    (void)service;
    decode_sender(payload, &decoded->sender);
    if (decoded->meta.message == WF_MESSAGE_PERSON_FORWARDED)
        return decode_forwarded((const Endorse__V1__PersonForwarded *)payload, decoded, error);
    return decode_as((enum wf_message)decoded->meta.message, payload, decoded, error);
}
