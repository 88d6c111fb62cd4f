/* Decodes the messages to a standing into a struct standing_event; standing_decode() is the entry point. Most are
 * facts: events of a portal or of staff, which intake wraps in a StandingFact. Each row of standing_facts.def expands
 * here into the reader of one fact. Messages come from our own programs, so a bad field is a bug and parks the
 * standing. A portal's mistake goes on to the core, which refuses it with a reason. */
#include "standing_service.h"

#include "wf_bulk_key.h"
#include "wf_payload.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

#define IS_THE_WIRES(ours, theirs)                                                                 \
    static_assert((int)STANDING_##ours == (int)ENDORSE__V1__##theirs,                              \
                  #ours " has the wire's number")
IS_THE_WIRES(TOPIC_IMH, TRAINING_TOPIC__TRAINING_IMH);
IS_THE_WIRES(TOPIC_DEI, TRAINING_TOPIC__TRAINING_DEI);
IS_THE_WIRES(TOPIC_GIVING_RSC, TRAINING_TOPIC__TRAINING_GIVING_RSC);
IS_THE_WIRES(IS_ACTIVE, STANDING_STATUS__STANDING_ACTIVE);
IS_THE_WIRES(IS_LAPSED, STANDING_STATUS__STANDING_LAPSED);
IS_THE_WIRES(IS_ON_LEAVE, STANDING_STATUS__STANDING_INACTIVE_VOLUNTARY);
IS_THE_WIRES(IS_SANCTIONED, STANDING_STATUS__STANDING_INACTIVE_SANCTION);
IS_THE_WIRES(IS_ARCHIVED, STANDING_STATUS__STANDING_ARCHIVED);
IS_THE_WIRES(IS_EMERITUS, STANDING_STATUS__STANDING_EMERITUS);
IS_THE_WIRES(IS_ERASED, STANDING_STATUS__STANDING_ERASED);
IS_THE_WIRES(FEE_RENEWAL, FEE_KIND__FEE_RENEWAL);
IS_THE_WIRES(FEE_LATE, FEE_KIND__FEE_LATE);
IS_THE_WIRES(FEE_REINSTATEMENT, FEE_KIND__FEE_REINSTATEMENT);
IS_THE_WIRES(CHANGE_SANCTION, STANDING_CHANGE__CHANGE_SANCTION);
IS_THE_WIRES(CHANGE_LEAVE, STANDING_CHANGE__CHANGE_LEAVE);
IS_THE_WIRES(CHANGE_RETIREMENT, STANDING_CHANGE__CHANGE_RETIREMENT);
IS_THE_WIRES(CHANGE_LIFT, STANDING_CHANGE__CHANGE_LIFT);
IS_THE_WIRES(CHANGE_RETURN, STANDING_CHANGE__CHANGE_RETURN);
IS_THE_WIRES(CHANGE_AUDIT_RESULT, STANDING_CHANGE__CHANGE_AUDIT_RESULT);
IS_THE_WIRES(ENDED_BY_DEATH, ENDING_CAUSE__ENDING_DEATH);
IS_THE_WIRES(ENDED_BY_MOVE, ENDING_CAUSE__ENDING_MOVE);

/* ---- parts of a message ---- */

static void refuse(struct wf_payload_reader *reader, const char *what)
{
    if (!reader->bad)
        (void)wf_fail(reader->error, WF_INVALID, "%s", what);
    reader->bad = true;
}

/* Reads a date field. A missing date becomes 0. */
static void read_day(struct wf_payload_reader *reader, wf_date *to, const char *from,
                     const char *member)
{
    wf_payload_date(reader, to, from, member);
    if (*to == WF_NO_DATE)
        *to = 0;
}
/* The rows of standing_facts.def use these macros to copy a field of the fact into the event. */
#define DAY(to, field) read_day(reader, &event->to, from->field, #field)
#define TEXT(to, row, field) PAYLOAD_FIELD(reader, event->to, row, from, field)
#define COPY(to, field) event->to = from->field
#define NUMBER(to, field) event->to = (typeof(event->to))from->field
#define KIND read_kind(reader, (int)from->category, (int)from->age_line, event)
#define HERE(field) check_self(reader, event, from->field, NULL)

static void read_kind(struct wf_payload_reader *reader, int category, int age_line,
                      struct standing_event *event)
{
    if (category < 1 || category >= WF_CATEGORIES || age_line < 1 || age_line > 2)
        refuse(reader, "category or ageLine is none");
    event->category = category;
    event->age_line = age_line;
}

/* Splits the standing's ID, <association>~<person>, into the event's two members. */
static void read_self(struct wf_payload_reader *reader, struct standing_event *event)
{
    const char *id = event->meta.self.id;
    const char *separator = strchr(id, '~');
    size_t length = separator != NULL ? (size_t)(separator - id) : 0;
    if (length == 0 || length >= sizeof event->association || separator[1] == '\0') {
        refuse(reader, "a standing is named <association>~<person>");
        return;
    }
    memcpy(event->association, id, length);
    event->association[length] = '\0';
    memcpy(event->person, separator + 1, strlen(separator + 1) + 1);
}

static void check_self(struct wf_payload_reader *reader, const struct standing_event *event,
                       const char *association, const char *person)
{
    if (strcmp(association, event->association) != 0 ||
        (person != NULL && strcmp(person, event->person) != 0))
        refuse(reader, "association or personId is not that of the standing");
}

/* ---- facts: what a portal told of a person ---- */

/* A fact that names an association must be about this standing. */
static void check_association(struct wf_payload_reader *reader, const ProtobufCMessage *fact,
                              const struct standing_event *event)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(fact->descriptor, "association");
    if (field != NULL)
        check_self(reader, event, G_STRUCT_MEMBER(const char *, fact, field->offset), NULL);
}

/* With isMistake, archiving removes a category as never held, and adding it is the Undo.  A fact that is an act, and that no
 * record has passed on, comes from the person's renewal page.  They can only give one up. */
static void read_change(bool is_mistake, struct standing_event *event)
{
    bool is_act = event->meta.from.kind[0] == '\0' && event->meta.actor[0] != '\0';
    if (event->kind == STANDING_ON_ARCHIVED && is_act) {
        event->archive.is_own = event->archive.can_be_undone = true;
        return;
    }
    event->is_undone = is_mistake && event->kind == STANDING_ON_UNARCHIVED;
    event->kind = is_mistake ? STANDING_ON_MISTAKEN : event->kind;
    if (event->kind == STANDING_ON_ARCHIVED && event->is_of_application)
        event->kind = STANDING_ON_EMERGING_ENDED;
    if (event->kind == STANDING_ON_ARCHIVED)
        event->archive.can_be_undone = wf_is_staff(event->fact_portal);
}

static enum standing_status imported_as(Endorse__V1__ImportedStatus status)
{
    return status == ENDORSE__V1__IMPORTED_STATUS__IMPORTED_LAPSED     ? STANDING_IS_LAPSED
           : status == ENDORSE__V1__IMPORTED_STATUS__IMPORTED_EMERITUS ? STANDING_IS_EMERITUS
           : status == ENDORSE__V1__IMPORTED_STATUS__IMPORTED_ON_LEAVE ? STANDING_IS_ON_LEAVE
                                                                       : STANDING_IS_NOTHING;
}

static uint16_t needs_of_notice(const Endorse__V1__RenewalNotice *notice)
{
    return (uint16_t)((notice->about_fee ? WF_NEED_FEE : 0) |
                      (notice->about_membership ? WF_NEED_MEMBERSHIP : 0));
}

#define FACT(message, its_kind, type, ...)                                                         \
    static void read_##message(struct wf_payload_reader *reader, const void *payload,              \
                               struct standing_event *event)                                       \
    {                                                                                              \
        const Endorse__V1__##type *from = payload;                                                 \
        (void)reader, (void)from;                                                                  \
        event->kind = STANDING_ON_##its_kind;                                                      \
        __VA_ARGS__;                                                                               \
    }
#include "standing_facts.def"
#undef FACT

typedef void read_f(struct wf_payload_reader *reader, const void *payload,
                    struct standing_event *event);
static read_f *const facts[WF_MESSAGE_COUNT] = {
#define FACT(message, ...) [WF_MESSAGE_##message] = read_##message,
#include "standing_facts.def"
#undef FACT
};

/* A refusal is reported only if the fact names both its event and its portal. */
static void read_sender(struct wf_payload_reader *reader, const Endorse__V1__StandingFact *from,
                        struct standing_event *event)
{
    if (from->event_id[0] == '\0' || from->portal[0] == '\0')
        return;
    PAYLOAD_TEXT(reader, event->fact_type, from, type);
    PAYLOAD_TEXT(reader, event->fact_portal, from, portal);
    PAYLOAD_TEXT(reader, event->fact_event, from, event_id);
    event->is_by_staff = wf_awaits_result(event->fact_portal, event->fact_event);
    event->is_by_coordinator = wf_is_staff(event->fact_portal);
    event->is_imported = wf_bulk_import(event->fact_portal, event->fact_event)[0] != '\0';
}

/* Reads what intake has added to a fact of this kind. */
static void read_additions(struct wf_payload_reader *reader, const Endorse__V1__StandingFact *from,
                           struct standing_event *event)
{
    if (event->kind == STANDING_ON_MEMBER_ENDED)
        event->membership_end.corrects_date = from->corrects_date;
    PAYLOAD_TEXT(reader, event->application, from, application_id);
    /* Format 8 did not name the application, but it is the sender. */
    if (event->application[0] == '\0' && strcmp(event->meta.from.kind, "application") == 0) {
        (void)g_strlcpy(event->application, event->meta.from.id, sizeof event->application);
        event->is_unmarked = event->kind == STANDING_ON_EMERGING_ENDED;
    }
    if (event->kind == STANDING_ON_TRANSFERRED)
        PAYLOAD_TEXT(reader, event->transfer.mover, from, portal);
    if (event->kind != STANDING_ON_ACTIVITY)
        return;
    event->hours.entry.provider_categories = from->provider_categories;
    DAY(hours.closed_before, closed_before_on);
    if (from->former_ids.len > sizeof event->hours.entry.former)
        refuse(reader, "formerIds is too long");
    else if (from->former_ids.len > 0)
        memcpy(&event->hours.entry.former, from->former_ids.data, from->former_ids.len);
}

static void read_fact(struct standing_service *service, struct wf_payload_reader *reader,
                      const Endorse__V1__StandingFact *from, struct standing_event *event)
{
    enum wf_message message = wf_message_find(from->type);
    struct wf_bytes data = {.data = from->data.data, .length = from->data.len};
    if (message >= WF_MESSAGE_COUNT || facts[message] == NULL) {
        refuse(reader, "type is no event of a standing");
        return;
    }
    read_sender(reader, from, event);
    /* When another standing sends a fact, it is forwarding one from an application. */
    event->is_of_application = strcmp(event->meta.from.kind, "application") == 0 ||
                               strcmp(event->meta.from.kind, standing_machine.kind) == 0;
    event->undoes_import = from->undoes_import;
    PAYLOAD_TEXT(reader, event->sent_to, from, sent_to);
    ProtobufCMessage *inner = wf_unpack(wf_message_row(message)->descriptor, data, &service->arena);
    if (inner != NULL) {
        check_association(reader, inner, event);
        facts[message](reader, inner, event);
        read_additions(reader, from, event);
    } else {
        refuse(reader, "data is not what type says");
    }
    wf_arena_clear(&service->arena);
}

/* ---- messages of intake ---- */

static void read_granted(struct wf_payload_reader *reader,
                         const Endorse__V1__EndorsementGranted *from, struct standing_event *event)
{
    event->kind = STANDING_ON_GRANTED;
    check_self(reader, event, from->association, from->person_id);
    KIND;
    DAY(grant.applied_on, submitted_on);
    DAY(grant.endorsed_on, endorsed_on);
    PAYLOAD_TEXT(reader, event->grant.application, from, application_id);
    PAYLOAD_TEXT(reader, event->grant.edition, from, edition);
    DAY(grant.renewed_until, renewed_until_on);
    DAY(grant.extended_until, extended_until_on);
    DAY(grant.moved_on, transferred_on);
    PAYLOAD_TEXT(reader, event->grant.from_association, from, transferred_from);
    PAYLOAD_TEXT(reader, event->grant.mover, from, transferred_by);
    DAY(grant.active_since, active_since_on);
    DAY(grant.kept.due, due_before_on);
    DAY(grant.kept.hours_from, hours_from_on);
    event->grant.kept.exemptions = (int32_t)from->exemptions;
    event->is_undone = from->undoes_transfer;
    event->is_by_coordinator = wf_is_staff(event->grant.mover);
    event->is_by_staff = event->is_undone && event->is_by_coordinator;
    event->grant.began_earlier = from->began_earlier;
    event->grant.gives_rsc = from->gives_rsc;
    event->grant.is_audited = from->is_audited;
    event->grant.is_unlisted = from->is_unlisted;
    event->grant.is_start_assumed = from->endorsed_on_assumed;
    event->grant.is_return = from->is_return;
    event->grant.is_emerging = from->emerging;
    /* A transfer comes from a standing whose ID begins with another "<association>~". */
    event->grant.is_transfer =
        strcmp(event->meta.from.kind, event->meta.self.kind) == 0 &&
        strncmp(event->meta.from.id, event->meta.self.id, strlen(event->association) + 1) != 0;
    event->grant.asked = from->asked;
    event->grant.needs_statement = from->needs_statement;
    if (event->grant.endorsed_on == 0)
        refuse(reader, "endorsed_on is empty");
}

static void read_handed(struct standing *handed, struct wf_payload_reader *reader,
                        const Endorse__V1__PersonSaid *from, struct standing_event *event)
{
    struct wf_fields fields = {0};
    event->kind = STANDING_ON_JOINED;
    for (size_t i = 0; i < from->n_fields; i++) {
        const Endorse__V1__StoredField *field = from->fields[i];
        wf_fields_add(&fields, (struct wf_bytes){field->name.data, field->name.len},
                      (struct wf_bytes){field->value.data, field->value.len});
    }
    wf_fields_sort(&fields);
    memset(handed, 0, sizeof *handed);
    reader->bad |= standing_read(&fields, handed, reader->error) != 0;
    check_self(reader, event, handed->association, NULL);
    memcpy(event->join.ended_person, handed->person, sizeof handed->person);
    event->join.ended = handed;
    event->join.same_payments = from->alike_are_same;
    wf_fields_fini(&fields);
}

/* The courier's report that a letter is delayed, was sent, or failed. */
static void read_mail(struct wf_payload_reader *reader, const Endorse__V1__MailReported *from,
                      struct standing_event *event)
{
    event->kind = STANDING_ON_MAIL;
    event->mail.is_late = from->state == ENDORSE__V1__MAIL_STATE__MAIL_LATE;
    event->mail.is_bounced = from->state == ENDORSE__V1__MAIL_STATE__MAIL_BOUNCED;
    event->mail.is_dropped = from->state == ENDORSE__V1__MAIL_STATE__MAIL_WITHDRAWN;
    event->mail.is_sent = from->state == ENDORSE__V1__MAIL_STATE__MAIL_SENT;
    event->mail.sent_at = from->sent_at_ms;
    if (from->named)
        event->mail.named =
            (struct wf_named_days){from->named->last, from->named->on_time, from->named->listed};
    event->mail.days = from->days_late < INT16_MAX ? (int32_t)from->days_late : INT16_MAX;
    PAYLOAD_TEXT(reader, event->mail.id, from, effect_id);
    while (event->mail.letter < STANDING_MAIL_COUNT &&
           strcmp(standing_template_name((enum standing_template)event->mail.letter),
                  from->template_name) != 0)
        event->mail.letter++;
    if (event->mail.letter == STANDING_MAIL_COUNT)
        refuse(reader, "templateName is not a letter about a standing");
}

int standing_decode(void *service, const ProtobufCMessage *payload, void *event,
                    struct wf_error *error)
{
    struct standing_event *standing = event;
    struct wf_payload_reader reader = {.error = error};
    read_self(&reader, standing);
    /* The last `else` reads WF_MESSAGE_PERSON_ERASED, the only other message in
     * standing_handlers. */
    if (standing->meta.message == WF_MESSAGE_ENDORSEMENT_GRANTED) {
        read_granted(&reader, (const Endorse__V1__EndorsementGranted *)payload, standing);
    } else if (standing->meta.message == WF_MESSAGE_STANDING_FACT) {
        read_fact(service, &reader, (const Endorse__V1__StandingFact *)payload, standing);
    } else if (standing->meta.message == WF_MESSAGE_STANDING_HANDED) {
        read_handed(&((struct standing_service *)service)->handed, &reader,
                    (const Endorse__V1__PersonSaid *)payload, standing);
    } else if (standing->meta.message == WF_MESSAGE_MAIL_REPORTED_STANDING) {
        read_mail(&reader, (const Endorse__V1__MailReported *)payload, standing);
    } else if (standing->meta.message == WF_MESSAGE_ADDRESS_REPLACED) {
        const Endorse__V1__AddressReplaced *from = (const Endorse__V1__AddressReplaced *)payload;
        standing->kind = STANDING_ON_ADDRESS_REPLACED;
        PAYLOAD_TEXT(&reader, standing->former_address, from, sealed_address);
    } else if (standing->meta.message == WF_MESSAGE_RENEWAL_LINK_WANTED) {
        standing->kind = STANDING_ON_LINK_WANTED;
    } else if (standing->meta.message == WF_MESSAGE_RENEWAL_NOTICE_GIVEN) {
        standing->kind = STANDING_ON_NOTICE;
        standing->notice.needs = needs_of_notice((const Endorse__V1__RenewalNotice *)payload);
        check_association(&reader, payload, standing);
    } else if (standing->meta.message == WF_MESSAGE_STANDING_INDEXED) {
        standing->kind = STANDING_ON_INDEXED;
    } else if (standing->meta.message == WF_MESSAGE_SANCTION_ASKED) {
        standing->kind = STANDING_ON_SANCTION_ASKED;
    } else {
        standing->kind = STANDING_ON_ERASED;
        check_self(&reader, standing, standing->association,
                   ((const Endorse__V1__PersonErased *)payload)->person_id);
    }
    return reader.bad ? -1 : 0;
}
