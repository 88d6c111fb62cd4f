/* An owner's part of a timeline: what came from outside, and what of the record is still in its outbox. */
#include "wf_answers.h"
#include "wf_staff.h"
#include "wf_timeline.h"

#include <string.h>

#include "timeline_row_texts.def"

/* One question looks at this many lanes and messages of the outbox, and only at those in memory.
 * Beyond that, the answer says that more may be waiting. */
enum { OUTBOX_LOOKS_MAX = 50000 };

struct timeline {
    struct wf_worker *worker;
    const Endorse__V1__TimelineAsked *asked;
    const char *record;
    const char *whole; /* the application or person that the record is part of */
    wf_time accepted;  /* when the sought event came for that record */
    unsigned matches;  /* records with an event of that ID */
    json_t *rows;
};

static int admit(const struct wf_ask_in *ask, struct wf_error *error)
{
    if (ask->from == WF_ENDORSECTL || wf_is_staff_of(ask->actor, STAFF_OPS))
        return 0;
    return wf_fail(error, WF_DENIED, "only operations may ask for a timeline");
}

int wf_timeline_admit(const struct wf_worker *worker, struct wf_error *error)
{
    return admit(worker->asking, error);
}

/* Notes the record of an accepted event that has the sought ID; of several, the newest wins. A member is "<subject>
 * <event id>". See proto/SPEC.md, "Stored formats". */
static void take_accepted(void *context, struct wf_bytes member, int64_t accepted)
{
    struct timeline *timeline = context;
    size_t length = strlen(timeline->asked->event), subject = member.length - length - 1;
    if (member.length <= length || member.data[subject] != ' ' ||
        memcmp(member.data + subject + 1, timeline->asked->event, length) != 0)
        return;
    timeline->matches++;
    if (accepted < timeline->accepted)
        return;
    timeline->accepted = accepted;
    timeline->record =
        wf_pool_format(&timeline->worker->pool, "%.*s", (int)subject, (const char *)member.data);
}

/* Reads all that the portal sent in 30 days, because an index would cost every event a write. */
static int find_record(struct timeline *timeline, struct wf_error *error)
{
    struct wf_worker *worker = timeline->worker;
    bool owned[WF_PARTITIONS];
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++)
        owned[partition] = wf_owns(worker, partition);
    return wf_store_zsets(worker->store, owned,
                          wf_pool_format(&worker->pool, "held:%s", timeline->asked->portal), 0,
                          SIZE_MAX, take_accepted, timeline, error);
}

/* Adds a row for a journal line that came from outside. Deadlines and messages between programs stay out, because
 * their pattern shows what was decided. So do the exam's events. */
static void take_event(void *context, const Endorse__V1__JournalLine *line)
{
    const struct timeline *timeline = context;
    const char *kind = wf_timeline_kind(line->type), *portal = wf_actor_portal(line->actor);
    bool is_refused = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED;
    if (line->from[0] || wf_type_is_of_exam(line->type) ||
        (!kind && !g_str_has_prefix(line->type, "org.endorse.")))
        return;
    json_t *row = json_pack("{s:I s:s s:s s:s s:s*}", "at", (json_int_t)line->time_ms, "what",
                            kind ? kind : TEXT_ANY_EVENT, "state",
                            is_refused ? TEXT_EVENT_REFUSED : TEXT_EVENT_RECEIVED, "tone",
                            is_refused ? "bad" : "none", "portal", portal);
    if (g_strcmp0(portal, timeline->asked->portal) == 0 &&
        strcmp(line->message_id, timeline->asked->event) == 0)
        wf_put_flag(row, "isSought", true);
    wf_append(timeline->rows, row);
}

static bool is_part(const struct timeline *timeline, const struct wf_address *aggregate)
{
    g_autofree char *whole = wf_timeline_record(aggregate);
    return g_strcmp0(whole, timeline->whole) == 0;
}

/* The courier's report on an email of the exam follows no step of the exam, but would show that the email exists. */
static bool reports_exam_email(const Endorse__V1__Envelope *envelope, struct wf_arena *arena)
{
    const ProtobufCMessageDescriptor *report = &endorse__v1__mail_reported__descriptor;
    if (wf_message_row(wf_message_find(envelope->type))->descriptor != report)
        return false;
    const Endorse__V1__MailReported *reported = (const void *)wf_unpack(
        report, (struct wf_bytes){envelope->payload.data, envelope->payload.len}, arena);
    return !reported || wf_template_is_of_exam(reported->template_name);
}

static void take_outgoing(void *context, enum wf_queue queue, struct wf_bytes packed)
{
    const struct timeline *timeline = context;
    struct wf_arena *arena = &timeline->worker->payload;
    struct wf_address from, to;
    wf_arena_clear(arena);
    const Endorse__V1__Envelope *envelope =
        (const void *)wf_unpack(&endorse__v1__envelope__descriptor, packed, arena);
    if (!envelope || !wf_address_parse(envelope->from, &from) ||
        !wf_address_parse(envelope->to, &to) ||
        (!is_part(timeline, &from) && !is_part(timeline, &to)))
        return;
    if (queue != WF_QUEUE_EMAIL) {
        if (!envelope->follows_exam && !reports_exam_email(envelope, arena))
            wf_timeline_add_waiting(timeline->rows, queue, envelope->time_ms);
        return;
    }
    const Endorse__V1__MailRequested *mail = (const void *)wf_unpack(
        &endorse__v1__mail_requested__descriptor,
        (struct wf_bytes){envelope->payload.data, envelope->payload.len}, arena);
    if (mail)
        wf_append(timeline->rows, wf_timeline_email(to.id, mail->template_name, mail->link_request,
                                                    envelope->time_ms));
}

static int fail_unknown(struct wf_error *error)
{
    return wf_fail(error, WF_NOT_FOUND, "nothing here has that ID");
}

static int answer(struct timeline *timeline, const struct wf_ask_in *ask, struct wf_buffer *reply,
                  struct wf_error *error)
{
    struct wf_worker *worker = timeline->worker;
    struct wf_story_reader reader = {.each = take_event, .context = timeline};
    struct wf_address self;
    const char *address = wf_pool_format(
        &worker->pool, "%s/%s", wf_service_name(worker->domain->service), timeline->record);
    g_autofree char *whole = wf_address_parse(address, &self) ? wf_timeline_record(&self) : NULL;
    /* Any outbox may hold a message for the record, but only its owner has its journal. */
    if (!whole || worker->domain->is_discreet ||
        (!timeline->asked->only_emails && !wf_work_machine(worker, self.kind)))
        return fail_unknown(error);
    timeline->whole = wf_pool_text(&worker->pool, whole);
    int result =
        timeline->asked->only_emails ? 0 : wf_story_read(worker, ask, &self, &reader, error);
    if (result)
        return result;
    /* An event of the exam must look like one that never came. */
    if (timeline->asked->event[0] && !ANY_IN(row, timeline->rows, wf_flag_in(row, "isSought")))
        return fail_unknown(error);
    bool is_whole = wf_outbox_visit(&worker->outbox, strchr(whole, '/') + 1, OUTBOX_LOOKS_MAX,
                                    take_outgoing, timeline);
    json_auto_t *summary =
        json_pack("{s:s s:b s:b s:b}", "record", timeline->record, "isCut", reader.is_cut,
                  "isAmbiguous", timeline->matches > 1, "isOutboxCut", !is_whole);
    wf_timeline_reply(summary, timeline->rows, reply);
    return 0;
}

int wf_timeline_events(struct wf_worker *worker, const struct wf_ask_in *ask,
                       struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__TimelineAsked *payload = wf_operator_payload(worker, ask, error);
    if (!payload || admit(ask, error))
        return -1;
    /* Reading the journal reuses the payload's arena. */
    Endorse__V1__TimelineAsked asked = *payload;
    asked.portal = wf_pool_text(&worker->pool, payload->portal);
    asked.event = wf_pool_text(&worker->pool, payload->event);
    json_auto_t *rows = json_array();
    struct timeline timeline = {.worker = worker,
                                .asked = &asked,
                                .record = wf_pool_text(&worker->pool, payload->record),
                                .rows = rows};
    return asked.event[0] && find_record(&timeline, error) ? -1
                                                           : answer(&timeline, ask, reply, error);
}
