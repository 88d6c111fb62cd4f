/* Converts an exam reader to and from their stored fields, and decodes the messages that they receive into events.  The
 * tables at the top give each member its stored number; never change or reuse a number or a name.  `decodings` at the
 * end maps each message to its decoder.  A reader's terms are their qualifications, languages, capacity, and days
 * away. */
#include "reader_codec.h"

#include "record_collection.h"
#include "wf_messages.h"
#include "wf_payload.h"

#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"
#include "intake_paper_codec.h"

#include <string.h>

static const struct record_member head[] = {
    RECORD_ENUM(1, reader_state, state, reader_state_name, READER_STATE_COUNT),
    RECORD(2, TEXT, reader_state, person),
    RECORD(3, LONG, reader_state, due),
    RECORD(4, INT, reader_state, gathering),
    RECORD(5, BOOL, reader_state, erased),
    RECORD(6, INT, reader_state, link),
    RECORD(7, DATE, reader_state, links_on),
    RECORD(8, INT, reader_state, links_today),
    RECORD(9, INT, reader_state, enrolment.capacity),
    RECORD(10, INT, reader_state, enrolment.window_days),
    RECORD(11, BOOL, reader_state, enrolment.active),
    RECORD(12, BOOL, reader_state, redacts),
    RECORD(13, LONG, reader_state, called_at),
    RECORD(14, BOOL, reader_state, call_waits),
    RECORD(15, BOOL, reader_state, is_unconfirmed),
    RECORD(16, INT, reader_state, confirmations),
    RECORD(17, TEXT, reader_state, office),
    RECORD(18, LONG, reader_state, invited_at),
    RECORD(19, LONG, reader_state, answered_at),
    RECORD(20, BOOL, reader_state, is_paused),
    RECORD(21, BOOL, reader_state, has_ended),
    RECORD(22, BOOL, reader_state, is_double),
    RECORD(23, BOOL, reader_state, has_bounced),
    RECORD(24, INT, reader_state, former_link),
    RECORD(25, INT, reader_state, own_parts),
    RECORD(26, INT, reader_state, revision),
    RECORD(27, TEXT, reader_state, knows.people),
    RECORD(28, TEXT, reader_state, knows.workplaces),
    RECORD(29, BOOL, reader_state, is_registrar),
    RECORD(30, BOOL, reader_state, is_limited),
};
static const struct record_member qualification[] = {
    RECORD(1, INT, reader_qualification, category),
    RECORD(2, TEXT, reader_qualification, form),
    RECORD(3, DATE, reader_qualification, until),
};
static const struct record_member language[] = {RECORD(1, TEXT, reader_language, code)};
static const struct record_member span[] = {
    RECORD(1, DATE, reader_span, from),
    RECORD(2, DATE, reader_span, until),
};
static const struct record_member token[] = {
    RECORD(1, INT, intake_paper_token, kind),
    RECORD(2, BYTES, intake_paper_token, bytes),
};
static const struct record_member agreement[] = {
    RECORD(1, TEXT, reader_agreement, association),
    RECORD(2, BOOL, reader_agreement, agrees),
};
static const struct record_collection collections[] = {
    RECORD_COLLECTION("qualification", reader_state, enrolment.qualification_count,
                      enrolment.qualifications, READER_QUALIFICATIONS, qualification, NULL),
    RECORD_COLLECTION("language", reader_state, enrolment.language_count, enrolment.languages,
                      READER_LANGUAGES, language, NULL),
    RECORD_COLLECTION("unavailable", reader_state, enrolment.span_count, enrolment.spans,
                      READER_SPANS, span, NULL),
    RECORD_COLLECTION("token", reader_state, token_count, tokens, INTAKE_PAPER_TOKENS, token, NULL),
    RECORD_COLLECTION("avoids", reader_state, avoid_count, avoids, READER_AVOIDS, token, NULL),
    RECORD_COLLECTION("agreement", reader_state, agreement_count, agreements, READER_OFFICES,
                      agreement, NULL),
    RECORD_COLLECTION("office", reader_state, office_count, offices, READER_OFFICES, token, NULL),
};
enum { COLLECTIONS = sizeof collections / sizeof collections[0] };

void reader_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

int reader_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *head_field = wf_fields_find(fields, "head");
    if (fields->count == 0)
        return 0;
    if (!head_field)
        return wf_fail(error, WF_BROKEN, "reader has fields but no head");
    if (record_read(RECORD_TABLE(head), head_field->value, state, error) < 0)
        return -1;
    return record_read_collections(collections, COLLECTIONS, fields, state, error);
}

/* ---- events ---- */

typedef void decode_f(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      struct reader_event *event);

static void take_terms(struct wf_payload_reader *reader,
                       const Endorse__V1__ExamReaderEnrolled *enrolled, struct reader_enrolment *to)
{
    if (!enrolled)
        return;
    to->capacity = (int32_t)enrolled->capacity;
    to->window_days = (int32_t)enrolled->window_days;
    to->active = enrolled->active;
    for (size_t i = 0; i < enrolled->n_qualifications && i < READER_QUALIFICATIONS; i++) {
        to->qualifications[i].category = (int32_t)enrolled->qualifications[i]->category;
        PAYLOAD_FIELD(reader, to->qualifications[i].form, reader_qualification,
                      enrolled->qualifications[i], form);
        PAYLOAD_DATE(reader, to->qualifications[i].until, enrolled->qualifications[i], until_on);
        to->qualification_count++;
    }
    for (size_t i = 0; i < enrolled->n_languages && i < READER_LANGUAGES; i++) {
        PAYLOAD_ITEM(reader, to->languages[i].code, exam_reader_enrolled, enrolled, languages, i);
        to->language_count++;
    }
    for (size_t i = 0; i < enrolled->n_unavailable && i < READER_SPANS; i++) {
        PAYLOAD_DATE(reader, to->spans[i].from, enrolled->unavailable[i], from_on);
        PAYLOAD_DATE(reader, to->spans[i].until, enrolled->unavailable[i], until_on);
        to->span_count++;
    }
}

static void take_agreement(struct wf_payload_reader *reader,
                           const Endorse__V1__ReaderAgreement *from, struct reader_event *event)
{
    if (!from)
        return;
    PAYLOAD_TEXT(reader, event->agreement.association, from, association);
    event->agreement.agrees = from->agrees;
}

static void decode_put(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                       struct reader_event *event)
{
    const Endorse__V1__ReaderPut *from = (const Endorse__V1__ReaderPut *)payload;
    struct reader_enrolment *to = &event->is.put.enrolment;
    PAYLOAD_TEXT(reader, event->is.put.person, from, person_id);
    if (from->change) {
        event->is.put.is_change = true;
        event->is.put.sets_active = from->change->sets_active;
        event->is.put.sets_capacity = from->change->sets_capacity;
        to->active = from->change->active;
        to->capacity = (int32_t)from->change->capacity;
        take_agreement(reader, from->change->agreement, event);
    }
    event->is.put.is_limited = from->is_limited;
    PAYLOAD_TEXT(reader, event->is.put.office, from, office);
    take_terms(reader, from->enrolled, to);
}

static void decode_ordered(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct reader_event *event)
{
    const Endorse__V1__ReaderOrdered *from = (const Endorse__V1__ReaderOrdered *)payload;
    event->is.set.order = (enum reader_order)from->kind;
    event->is.set.revision = from->revision;
    take_terms(reader, from->terms, &event->is.set.terms);
    take_agreement(reader, from->agreement, event);
    if (event->is.set.order == READER_SET_TERMS && !from->terms) {
        reader->bad = true;
        (void)wf_fail(reader->error, WF_INVALID, "terms are missing");
    }
}

static void decode_details(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct reader_event *event)
{
    const Endorse__V1__ReaderDetailsSet *from = (const Endorse__V1__ReaderDetailsSet *)payload;
    event->is.set.revision = from->revision;
    take_terms(reader, from->terms, &event->is.set.terms);
    PAYLOAD_TEXT(reader, event->is.set.knows.people, from, people);
    PAYLOAD_TEXT(reader, event->is.set.knows.workplaces, from, workplaces);
}

static void decode_bounced(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct reader_event *event)
{
    (void)reader;
    event->is.link = ((const Endorse__V1__MailReported *)payload)->link_generation;
}

static void decode_touched(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct reader_event *event)
{
    (void)reader;
    event->is.erased = ((const Endorse__V1__PersonTouched *)payload)->erased;
    event->is_readdressed = ((const Endorse__V1__PersonTouched *)payload)->readdressed;
}

static void decode_gathered(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            struct reader_event *event)
{
    const Endorse__V1__ReaderGathered *from = (const Endorse__V1__ReaderGathered *)payload;
    event->is.gathered.gathering = from->gathering;
    event->is.gathered.is_unconfirmed = from->is_unconfirmed;
    event->is.gathered.is_double = from->is_double;
    event->is.gathered.is_registrar = from->is_registrar;
    event->is.gathered.token_count = intake_paper_take_tokens(
        reader, from->tokens, from->n_tokens, event->is.gathered.tokens, INTAKE_PAPER_TOKENS);
    event->is.gathered.avoid_count = intake_paper_take_tokens(
        reader, from->avoids, from->n_avoids, event->is.gathered.avoids, READER_AVOIDS);
    event->is.gathered.office_count = intake_paper_take_tokens(
        reader, from->offices, from->n_offices, event->is.gathered.offices, READER_OFFICES);
}

static void decode_notice(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                          struct reader_event *event)
{
    const Endorse__V1__ReaderNotice *from = (const Endorse__V1__ReaderNotice *)payload;
    if ((int)from->kind < READER_NOTICE_OFFERED || (int)from->kind >= READER_NOTICE_LINK) {
        reader->bad = true;
        (void)wf_fail(reader->error, WF_INVALID, "kind: no notice of that kind");
        return;
    }
    event->is.notice.kind = (enum reader_notice_id)from->kind;
    PAYLOAD_DATE(reader, event->is.notice.due, from, due_on);
    PAYLOAD_DATE(reader, event->is.notice.scores_due, from, scores_due_on);
}

static void decode_delayed(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct reader_event *event)
{
    const Endorse__V1__NoticeDelayed *from = (const Endorse__V1__NoticeDelayed *)payload;
    PAYLOAD_DATE(reader, event->is.delay.due, from, due_on);
    event->is.delay.waiting = from->waiting;
    event->is.delay.days = from->days;
}

static void decode_called(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                          struct reader_event *event)
{
    const Endorse__V1__RedactorCalled *from = (const Endorse__V1__RedactorCalled *)payload;
    PAYLOAD_TEXT(reader, event->is.called.person, from, person_id);
    event->is.called.welcome = from->welcome;
    event->is.called.confirmations = from->confirmations;
}

static void decode_ended_again(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                               struct reader_event *event)
{
    const Endorse__V1__EndedAgain *from = (const void *)payload;
    PAYLOAD_TEXT(reader, event->agreement.association, from, association);
    event->is.set.order = from->association[0]  ? READER_AGREE
                          : from->is_enrollment ? READER_DISENROLL
                                                : READER_END;
}

static void decode_nothing(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct reader_event *event)
{
    (void)reader, (void)payload, (void)event;
}

static const struct {
    enum reader_event_id kind;
    decode_f *decode; /* NULL: not a message of the reader */
} decodings[WF_MESSAGE_COUNT] = {
    [WF_MESSAGE_READER_PUT] = {READER_EVENT_PUT, decode_put},
    [WF_MESSAGE_PERSON_TOUCHED_READER] = {READER_EVENT_TOUCHED, decode_touched},
    [WF_MESSAGE_READER_GATHERED] = {READER_EVENT_GATHERED, decode_gathered},
    [WF_MESSAGE_READER_NOTICE] = {READER_EVENT_NOTICE, decode_notice},
    [WF_MESSAGE_NOTICE_DELAYED_READER] = {READER_EVENT_DELAYED, decode_delayed},
    [WF_MESSAGE_READER_LINK_WANTED] = {READER_EVENT_LINK_WANTED, decode_nothing},
    [WF_MESSAGE_REDACTOR_CALLED] = {READER_EVENT_CALLED, decode_called},
    [WF_MESSAGE_READER_ORDERED] = {READER_EVENT_ORDERED, decode_ordered},
    [WF_MESSAGE_READER_ENDED_AGAIN] = {READER_EVENT_ORDERED, decode_ended_again},
    [WF_MESSAGE_READER_DETAILS_SET] = {READER_EVENT_DETAILS, decode_details},
    [WF_MESSAGE_MAIL_REPORTED_READER] = {READER_EVENT_BOUNCED, decode_bounced},
};

int reader_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error)
{
    struct reader_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    if (!decodings[decoded->meta.message].decode)
        return wf_fail(error, WF_INVALID, "no message for a reader");
    decoded->kind = decodings[decoded->meta.message].kind;
    decodings[decoded->meta.message].decode(&reader, payload, decoded);
    return reader.bad ? -1 : 0;
}
