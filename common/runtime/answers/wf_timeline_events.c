/* An owner's part of a timeline: what came from outside, and what of the record is still in its outbox. */
#include "wf_answers.h"
#include "wf_results.h"
#include "wf_staff.h"
#include "wf_validate.h"

#include <string.h>

#include "timeline_row_texts.def"

/* One question looks at this many lanes and messages of the outbox, and only at those in memory.
 * Beyond that, the answer says that more may be waiting. */
#define RESULT(name) ENDORSE__V1__RESULT_KIND__RESULT_KIND_##name

/* Its texts live in the turn's pool. */
struct event {
    wf_time at;
    const char *type, *actor, *key;
    const char *refused_for; /* by its journal line; NULL: it was not */
    bool is_sought;
};

struct timeline {
    struct wf_worker *worker;
    const Endorse__V1__TimelineAsked *asked;
    const char *record;
    wf_time accepted; /* when the sought event came for that record */
    unsigned matches; /* records with an event of that ID */
    GArray *events;
    struct wf_arena results;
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

/* Notes a journal line that came from outside. Deadlines and messages between programs stay out, because
 * their pattern shows what was decided. So do the exam's events. */
static void take_line(void *context, const Endorse__V1__JournalLine *line)
{
    struct timeline *timeline = context;
    struct wf_pool *pool = &timeline->worker->pool;
    bool is_refused = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED;
    if (line->from[0] || wf_type_is_of_exam(line->type) ||
        (!wf_timeline_kind(line->type) && !g_str_has_prefix(line->type, "org.endorse.")))
        return;
    struct event event = {
        .at = line->time_ms,
        .type = wf_pool_text(pool, line->type),
        .actor = wf_pool_text(pool, line->actor),
        .key = wf_pool_text(pool, line->key),
        .refused_for = is_refused ? wf_pool_text(pool, line->reason) : NULL,
        .is_sought = g_strcmp0(wf_actor_portal(line->actor), timeline->asked->portal) == 0 &&
                     strcmp(line->message_id, timeline->asked->event) == 0};
    g_array_append_val(timeline->events, event);
}

/* A journal line tells only of the first step.  A held event may be refused later, and renewal judges some events about
 * a person.  So the result is read as its sender would read it, for the 30 days that it is kept. */
static int read_result(struct timeline *timeline, const struct event *event,
                       Endorse__V1__EventResult *result, struct wf_error *error)
{
    Endorse__V1__EventRequest request = ENDORSE__V1__EVENT_REQUEST__INIT;
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    struct wf_address subject;
    endorse__v1__event_result__init(result);
    if (event->refused_for) {
        result->kind = RESULT(REFUSED);
        result->reason = event->refused_for;
    } else if (timeline->worker->domain->service != WF_INTAKE) {
        result->kind = RESULT(APPLIED);
    }
    if (!event->key[0] || !wf_subject_parse(timeline->record, subject.kind, subject.id))
        return 0;
    request.subject = timeline->record;
    request.id = event->key;
    wf_arena_clear(&timeline->results);
    if (wf_result_read(timeline->worker->store, event->actor, &request, &timeline->results,
                       &receipt, error))
        return error->code == WF_NOT_FOUND ? 0 : -1;
    if (receipt.result)
        *result = *receipt.result;
    return 0;
}

/* The sentence is the machine's own, since that of a result may have details. */
static void put_reason(const struct wf_machine *machine, const char *code, json_t *row)
{
    const char *sentence = "";
    if (!wf_timeline_gives_reason(code))
        return;
    for (size_t i = 0; i < machine->reason_count; i++) {
        if (strcmp(machine->reasons[i].code, code) == 0)
            sentence = machine->reasons[i].text;
    }
    wf_put_formatted(row, "cause", TEXT_REFUSED_FOR, {"code", code}, {"sentence", sentence});
}

static int add_event(struct timeline *timeline, const struct wf_machine *machine,
                     const struct event *event, struct wf_error *error)
{
    static const struct {
        const char *state, *tone, *cause;
    } kinds[] = {[RESULT(UNSPECIFIED)] = {TEXT_EVENT_RECEIVED, "none", ""},
                 [RESULT(APPLIED)] = {TEXT_EVENT_APPLIED, "ok", ""},
                 [RESULT(HELD)] = {TEXT_EVENT_HELD, "watch", TEXT_WHY_EVENT_HELD},
                 [RESULT(REFUSED)] = {TEXT_EVENT_REFUSED, "bad", TEXT_REFUSED_BY_RULE},
                 [RESULT(UNCHANGED)] = {TEXT_EVENT_UNCHANGED, "none", TEXT_WAS_ON_RECORD},
                 [RESULT(PENDING)] = {TEXT_EVENT_PENDING, "watch", ""}};
    Endorse__V1__EventResult result;
    if (read_result(timeline, event, &result, error))
        return -1;
    size_t kind = (size_t)result.kind < G_N_ELEMENTS(kinds) ? (size_t)result.kind : 0;
    json_t *row = json_pack("{s:I s:s s:s s:s s:s s:s* s:s*}", "at", (json_int_t)event->at, "what",
                            wf_timeline_name(event->type), "state", kinds[kind].state, "tone",
                            kinds[kind].tone, "cause", kinds[kind].cause, "portal",
                            wf_actor_portal(event->actor), "sought",
                            event->is_sought ? timeline->asked->event : NULL);
    if (result.kind == RESULT(REFUSED))
        put_reason(machine, result.reason, row);
    wf_append(timeline->rows, row);
    return 0;
}

/* Returns 1 if the question was suspended. */
static int add_events(struct timeline *timeline, const struct wf_ask_in *ask,
                      const struct wf_address *self, struct wf_story_reader *reader,
                      struct wf_error *error)
{
    struct wf_worker *worker = timeline->worker;
    int result = wf_story_read(worker, ask, self, reader, error);
    for (guint i = 0; !result && i < timeline->events->len; i++)
        result = add_event(timeline, wf_work_machine(worker, self->kind),
                           &g_array_index(timeline->events, struct event, i), error);
    return result;
}

static int fail_unknown(struct wf_error *error)
{
    return wf_fail(error, WF_NOT_FOUND, "nothing here has that ID");
}

static int answer(struct timeline *timeline, const struct wf_ask_in *ask, struct wf_buffer *reply,
                  struct wf_error *error)
{
    struct wf_worker *worker = timeline->worker;
    struct wf_story_reader reader = {.each = take_line, .context = timeline};
    struct wf_address self;
    const char *address = wf_pool_format(
        &worker->pool, "%s/%s", wf_service_name(worker->domain->service), timeline->record);
    g_autofree char *whole = wf_address_parse(address, &self) ? wf_timeline_record(&self) : NULL;
    /* Any outbox may hold a message for the record, but only its owner has its journal. */
    if (!whole || worker->domain->is_discreet ||
        (!timeline->asked->only_emails && !wf_work_machine(worker, self.kind)))
        return fail_unknown(error);
    int result =
        timeline->asked->only_emails ? 0 : add_events(timeline, ask, &self, &reader, error);
    if (result)
        return result;
    /* An event of the exam must look like one that never came. */
    if (timeline->asked->event[0] && !ANY_IN(row, timeline->rows, *wf_text_in(row, "sought")))
        return fail_unknown(error);
    bool is_whole = wf_timeline_outbox(worker, whole, timeline->rows);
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
    if (payload->queue[0])
        return worker->domain->is_discreet ? fail_unknown(error)
                                           : wf_queue_list_answer(worker, payload, reply, error);
    /* Reading the journal reuses the payload's arena. */
    Endorse__V1__TimelineAsked asked = *payload;
    asked.portal = wf_pool_text(&worker->pool, payload->portal);
    asked.event = wf_pool_text(&worker->pool, payload->event);
    json_auto_t *rows = json_array();
    g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(struct event));
    struct timeline timeline = {.worker = worker,
                                .asked = &asked,
                                .record = wf_pool_text(&worker->pool, payload->record),
                                .events = events,
                                .rows = rows};
    wf_arena_init(&timeline.results, WF_RESULT_ARENA);
    int result =
        asked.event[0] && find_record(&timeline, error) ? -1 : answer(&timeline, ask, reply, error);
    wf_arena_fini(&timeline.results);
    return result;
}
