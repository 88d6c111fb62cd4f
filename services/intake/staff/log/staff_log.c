/* Writes the Record, the log of what staff and operators did.  Each association has one, and every entry (a Deed) is
 * also copied to that of operations.  The machine refuses nothing and only counts entries, so it has no table of rules.
 * An entry is stored behind a keyed hash of its scope, number, and content, so that tampering shows.  Because this is
 * the one aggregate at which an application can reach an association's staff, it also passes news of a review on to the
 * reviewer's account. */
#include "staff_log.h"

#include "record_collection.h"
#include "wf_arena.h"
#include "wf_payload.h"
#include "wf_people.h"
#include "wf_seal.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

enum { PEOPLE_IN_ENTRY = 25 }; /* A longer list is kept only for erasures. */

struct staff_log_event {
    struct wf_event_meta meta;
    const Endorse__V1__Deed *entered; /* borrowed for the step; NULL for a copy */
    size_t length;                    /* 0: news of a review */
    uint8_t line[8 * WF_KIB];
    char account[STAFF_ACCOUNT_LENGTH + 1], due[WF_DATE_TEXT];
    bool is_reminder, is_over;
};

static int seal_line(struct intake *intake, const struct wf_event_meta *meta,
                     Endorse__V1__Deed line, struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_buffer reason = {0};
    if (wf_is_staff(meta->actor) && !wf_is_staff_of(meta->actor, meta->self.id) &&
        !wf_is_staff_of(meta->actor, STAFF_OPS) && !wf_is_staff_of(meta->actor, STAFF_NETWORK))
        return wf_fail(error, WF_DENIED, "this is the record of another association");
    line.actor = meta->actor;
    line.association = meta->self.id;
    line.time_ms = wf_worker_now(intake->worker);
    int result = staff_log_seal_reason(intake, &line, &reason, error);
    if (!result)
        wf_pack(&line.base, kept);
    wf_buffer_fini(&reason);
    return result;
}

/* Packs the note with the account of the reviewer whom it names.  No account is set if the reviewer has died, or is
 * the one who ended the review.  A damaged record of the person is ignored. */
static int find_reviewer(struct intake *intake, const char *association,
                         Endorse__V1__StaffReviewNoted note, struct wf_buffer *kept,
                         struct wf_error *error)
{
    struct wf_person_card card = {0};
    (void)g_strlcpy(card.id, note.person, sizeof card.id);
    if (wf_people_read(wf_worker_store(intake->worker), intake->person_key, &card, 1, error) &&
        error->code != WF_BROKEN)
        return -1;
    bool has_died = card.has_died; /* also if the record is at no association */
    explicit_bzero(&card, sizeof card);
    json_auto_t *team = account_team(intake, association, STAFF_REVIEWER, error);
    for (size_t i = 0; i < json_array_size(team) && !has_died; i++) {
        const json_t *grant = json_array_get(team, i);
        if (strcmp(json_string_value(json_object_get(grant, "person")), note.person) == 0 &&
            strcmp(json_string_value(json_object_get(grant, "account")), note.ended_by) != 0)
            note.account = json_string_value(json_object_get(grant, "account"));
    }
    wf_pack(&note.base, kept);
    return team ? 0 : -1;
}

int staff_log_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_arena arena;
    wf_arena_init(&arena, 512 * WF_KIB);
    void *message = wf_unpack(wf_message_row(meta->message)->descriptor, payload, &arena);
    WF_ASSERT(message); /* the runtime has validated it */
    int result = meta->message == WF_MESSAGE_DEED_ENTERED
                     ? seal_line(service, meta, *(Endorse__V1__Deed *)message, kept, error)
                     : find_reviewer(service, meta->self.id,
                                     *(Endorse__V1__StaffReviewNoted *)message, kept, error);
    wf_arena_fini(&arena);
    return result;
}

int staff_log_decode(void *service, const ProtobufCMessage *payload, void *event,
                     struct wf_error *error)
{
    struct staff_log_event *to = event;
    struct wf_payload_reader reader = {.error = error};
    Endorse__V1__Deed entry;
    (void)service;
    if (to->meta.message == WF_MESSAGE_DEED_ENTERED) {
        to->entered = (const void *)payload;
        entry = *to->entered;
        entry.n_people = entry.n_people > PEOPLE_IN_ENTRY ? 0 : entry.n_people;
        payload = &entry.base;
    }
    if (protobuf_c_message_get_packed_size(payload) > sizeof to->line)
        return wf_fail(error, WF_INVALID, "the entry is too long");
    if (to->meta.message == WF_MESSAGE_DEED_ENTERED) {
        to->length = protobuf_c_message_pack(payload, to->line);
    } else if (to->meta.message == WF_MESSAGE_DEED_COPIED) {
        const Endorse__V1__DeedCopied *copy = (const void *)payload;
        to->length = copy->deed.len;
        if (to->length)
            memcpy(to->line, copy->deed.data, to->length);
    } else {
        const Endorse__V1__StaffReviewNoted *note = (const void *)payload;
        PAYLOAD_TEXT(&reader, to->account, note, account);
        PAYLOAD_TEXT(&reader, to->due, note, due_date);
        to->is_reminder = note->is_reminder;
        to->is_over = note->is_over;
    }
    return reader.bad ? -1 : 0;
}

static struct wf_verdict step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    const struct staff_log_event *input = event;
    (void)policy, (void)now, (void)effects;
    if (!input->length && !input->account[0])
        return wf_ignored();
    ((struct staff_log_state *)after)->count =
        ((const struct staff_log_state *)before)->count + (input->length > 0);
    return wf_applied();
}

void staff_log_tag(const struct intake *intake, const char *scope, int64_t number,
                   struct wf_bytes line, uint8_t tag[static STAFF_LOG_TAG])
{
    struct wf_buffer text = {0};
    wf_buffer_format(&text, STAFF_LOG "%s %lld ", scope, (long long)number);
    wf_buffer_append(&text, line.data, line.length);
    wf_hmac(intake->person_key, wf_buffer_bytes(&text), tag);
    wf_buffer_fini(&text);
}

static void append(const struct intake *intake, const struct staff_log_event *event, int64_t number,
                   struct wf_plan *plan)
{
    Endorse__V1__DeedCopied copy = ENDORSE__V1__DEED_COPIED__INIT;
    const char *scope = event->meta.self.id;
    g_autofree char *name = g_strconcat(STAFF_LOG, scope, NULL);
    g_autofree char *oldest = g_strdup_printf("%lld", (long long)MAX(number - STAFF_LOG_KEPT, 1));
    uint8_t entry[STAFF_LOG_TAG + sizeof event->line];
    staff_log_tag(intake, scope, number, (struct wf_bytes){event->line, event->length}, entry);
    memcpy(entry + STAFF_LOG_TAG, event->line, event->length);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_LOG_APPEND,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(oldest),
                                           .value = {entry, STAFF_LOG_TAG + event->length},
                                           .score = number});
    copy.deed = (ProtobufCBinaryData){event->length, entry + STAFF_LOG_TAG};
    if (strcmp(scope, STAFF_OPS) != 0)
        wf_plan_send(plan, WF_MESSAGE_DEED_COPIED, STAFF_OPS, &copy.base);
}

static void notify_reviewer(const struct staff_log_event *event, struct wf_plan *plan)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_TELL_REVIEW;
    act.association = event->meta.self.id;
    act.day = event->due;
    act.is_reminder = event->is_reminder;
    act.is_over = event->is_over;
    /* The courier only needs to tell one reviewer's cases apart, so it gets a hash of the ID. */
    g_autofree char *digest =
        g_compute_checksum_for_string(G_CHECKSUM_SHA256, event->meta.from.id, -1);
    act.line = g_str_hash(digest);
    wf_plan_send(plan, WF_MESSAGE_ACCOUNT_ACT, event->account, &act.base);
}

static int staff_log_plan(void *service, const void *before, const void *event,
                          struct wf_verdict verdict, const void *after, const void *effects,
                          struct wf_plan *plan, struct wf_error *error)
{
    const struct staff_log_event *input = event;
    (void)before, (void)verdict, (void)effects, (void)error;
    if (input->entered)
        staff_log_list_group(input->entered, plan);
    if (input->length)
        append(service, input, ((const struct staff_log_state *)after)->count, plan);
    else
        notify_reviewer(input, plan);
    return 0;
}

static const struct record_member head[] = {RECORD(1, LONG, staff_log_state, count)};

static void write_state(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
}

static int read_state(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    return field ? record_read(RECORD_TABLE(head), field->value, state, error)
                 : wf_fail(error, WF_BROKEN, "deeds has fields but no head");
}

static bool is_valid(const void *state, const char **broken)
{
    *broken = "the count is not negative";
    return ((const struct staff_log_state *)state)->count >= 0;
}

const struct wf_machine staff_log_machine = {
    .kind = "deeds",
    .discreet = true,
    .state_size = sizeof(struct staff_log_state),
    .event_size = sizeof(struct staff_log_event),
    .step = step,
    .next_deadline = intake_no_deadline,
    .is_valid = is_valid,
    .read = read_state,
    .write = write_state,
    .plan = staff_log_plan,
};
