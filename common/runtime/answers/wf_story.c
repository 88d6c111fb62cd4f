/* Answers `endorsectl show` with an aggregate's story: its present state, what it waits for, and its journal lines as
 * sentences, which the aggregate's machine words.  Old lines come from the audit copy, and the rest from a scan of the
 * partition's journal in Redis.  Where lines are missing, the story says so.  wf_story_read passes the same lines to a
 * callback instead.
 *
 * Both entry points return 1 if the question is suspended until the old lines arrive; it then runs again. */
#include "wf_answers.h"
#include "wf_archive.h"
#include "wf_format_text.h"
#include "wf_journal.h"
#include "wf_trail.h"

#include <stdio.h>
#include <string.h>

#include "runtime_story_texts.def"

enum { LINES_DEFAULT = 200, LINES_MAX = 400, REPLY_MAX = 100 * 1024 };

struct story {
    struct wf_worker *worker;
    char kind[WF_KIND_MAX + 1]; /* "": any */
    char id[WF_ID_MAX + 1];
    GPtrArray *lines;                     /* of StoryLine, in the turn's pool */
    const struct wf_story_reader *reader; /* gets the lines instead, or NULL */
    size_t limit;
    const struct wf_archived *archived; /* NULL: no audit copy serves it, so no gap is reported */
    struct wf_trail trail;
    bool is_unproved; /* the current line is not covered by a signed checkpoint */
    const char *locale;
    uint64_t after_ms, after_n; /* only later entries are read from Redis */
    struct wf_error failure;    /* of opening a text */
};

static bool is_about(const struct story *story, struct wf_bytes line)
{
    size_t id_length = strlen(story->id);
    struct wf_bytes aggregate = wf_journal_aggregate(line);
    if (aggregate.length < id_length + 2)
        return false;
    const char *text = (const char *)aggregate.data;
    const char *slash = text + aggregate.length - id_length - 1;
    return *slash == '/' && memcmp(slash + 1, story->id, id_length) == 0 &&
           (!story->kind[0] || ((size_t)(slash - text) == strlen(story->kind) &&
                                memcmp(text, story->kind, (size_t)(slash - text)) == 0));
}

/* Moves what a machine wrote into worker->kept to the turn's pool. */
static const char *take_text(struct wf_worker *worker)
{
    const char *text = wf_pool_text(&worker->pool, wf_buffer_string(&worker->kept));
    wf_buffer_clear(&worker->kept);
    return text;
}

static const char *describe_repair(struct wf_worker *worker, const Endorse__V1__JournalLine *line)
{
    const Endorse__V1__DeadMend *repair = (const Endorse__V1__DeadMend *)wf_unpack(
        &endorse__v1__dead_mend__descriptor,
        (struct wf_bytes){line->payload.data, line->payload.len}, &worker->frames);
    if (repair && repair->step == ENDORSE__V1__MEND_STEP__MEND_DISCARD)
        return TEXT_DISCARDED;
    if (repair && repair->step == ENDORSE__V1__MEND_STEP__MEND_RESTORE)
        return TEXT_RESTORED;
    return line->reason[0] ? TEXT_REPAIRED : TEXT_RETRIED;
}

/* Returns the machine's sentence about the event, or `type` if it has none. */
static const char *describe(struct story *story, const Endorse__V1__JournalLine *line,
                            const char *type)
{
    struct wf_worker *worker = story->worker;
    struct wf_bytes payload = {.data = line->payload.data, .length = line->payload.len};
    struct wf_error undecoded = {0};
    uint8_t entropy[32] = {0};
    char address[WF_ADDRESS_MAX + 1 + WF_SERVICE_MAX];
    struct wf_work work = {.type = line->type,
                           .message_id = line->message_id,
                           .actor = line->actor,
                           .from_text = line->from,
                           .happened = line->happened_ms,
                           .source = line->from[0] ? WF_WORK_LANE : WF_WORK_ACT};
    if (strcmp(line->type, wf_message_row(WF_MESSAGE_TICK)->type) == 0)
        return TEXT_DEADLINE;
    if (strcmp(line->type, wf_message_row(WF_MESSAGE_DEAD_MEND)->type) == 0)
        return describe_repair(worker, line);
    wf_buffer_clear(&worker->kept);
    wf_buffer_format(&worker->kept, "%s/%s", wf_service_name(worker->domain->service),
                     line->aggregate);
    if (worker->kept.length >= sizeof address)
        return type;
    memcpy(address, worker->kept.data, worker->kept.length);
    address[worker->kept.length] = '\0';
    if (!wf_address_parse(address, &work.self) ||
        (line->from[0] && !wf_address_parse(line->from, &work.from)))
        return type;
    work.is_kept = true;
    wf_work_route(worker, &work);
    if (!work.machine || !work.machine->format_event ||
        wf_shown_payload(worker, &work.self, type, &payload, &story->failure))
        return type;
    /* An event whose content was erased still says what happened. */
    if (wf_event_decode(worker, &work, payload, entropy, &undecoded) &&
        undecoded.code != WF_NOT_FOUND)
        return type;
    wf_buffer_clear(&worker->kept);
    work.machine->format_event(worker->event, story->locale, &worker->kept);
    return worker->kept.length ? take_text(worker) : type;
}

/* Whether the aggregate's machine is discreet, which means that no one is shown its story. */
static bool is_discreet(const struct story *story, const char *aggregate)
{
    const struct wf_domain *domain = story->worker->domain;
    for (size_t i = 0; i < domain->handler_count; i++) {
        const struct wf_machine *machine = domain->handlers[i].machine;
        size_t length = strlen(machine->kind);
        if (machine->discreet && strncmp(aggregate, machine->kind, length) == 0 &&
            aggregate[length] == '/')
            return true;
    }
    return false;
}

/* A discreet sender is named by its kind alone ("intake/paper"): its ID would tie it to this story. */
static const char *actor_of(const struct story *story, const Endorse__V1__JournalLine *line)
{
    const char *kind = strchr(line->from, '/'), *id = kind ? strchr(kind + 1, '/') : NULL;
    if (id && is_discreet(story, kind + 1))
        return wf_pool_format(&story->worker->pool, "%.*s", (int)(id - line->from), line->from);
    return wf_pool_text(&story->worker->pool, line->from[0] ? line->from : line->actor);
}

static Endorse__V1__StoryLine *last_line(const struct story *story)
{
    return story->lines->len ? story->lines->pdata[story->lines->len - 1] : NULL;
}

/* Adds a story line that says that journal lines are missing, if any are. It first takes back the last gap.untrusted
 * story lines, and a report of a gap (a line without a type) just before them. `next` is the time of the line after
 * the gap. */
static void report_gap(struct story *story, struct wf_gap gap, wf_time next)
{
    struct wf_worker *worker = story->worker;
    g_ptr_array_set_size(story->lines, (gint)(story->lines->len - gap.untrusted));
    if (gap.untrusted && last_line(story) && !last_line(story)->type[0])
        g_ptr_array_set_size(story->lines,
                             (gint)story->lines->len - 1); /* this gap includes that one */
    /* A gap before the first line is no loss if audit has more: of a long story, only the newest were asked for. */
    if (!gap.count || (story->archived->has_next && !story->lines->len && !gap.untrusted))
        return;
    Endorse__V1__StoryLine *row = wf_pool_take(&worker->pool, sizeof *row);
    endorse__v1__story_line__init(row);
    row->time_ms = last_line(story) ? last_line(story)->time_ms : next;
    row->version = gap.first;
    row->result = "missing";
    wf_buffer_clear(&worker->kept);
    wf_format_text(&worker->kept, TEXT_LINES_LOST,
                   {"lines", wf_counted(gap.count, "line", "lines")});
    row->text = story->archived->is_away ? TEXT_LINES_AWAY : take_text(worker);
    g_ptr_array_add(story->lines, row);
}

static bool take_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct story *story = context;
    struct wf_worker *worker = story->worker;
    bool is_known = ms < story->after_ms || (ms == story->after_ms && n <= story->after_n);
    if (is_known || !is_about(story, bytes))
        return true;
    wf_arena_clear(&worker->frames);
    Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &worker->frames);
    if (!line || is_discreet(story, line->aggregate))
        return true;
    if (story->archived)
        report_gap(story, wf_trail_take(&story->trail, bytes, line, story->is_unproved),
                   line->time_ms);
    if (line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_CHECKPOINT)
        return true;
    if (story->reader) {
        story->reader->each(story->reader->context, line);
        return true;
    }
    struct wf_address self = {0};
    (void)wf_address_parse(wf_pool_format(&worker->pool, "%s/%s",
                                          wf_service_name(worker->domain->service),
                                          line->aggregate),
                           &self);
    Endorse__V1__StoryLine *row = wf_pool_take(&worker->pool, sizeof *row);
    endorse__v1__story_line__init(row);
    row->time_ms = line->time_ms;
    row->version = line->version;
    row->type = wf_pool_text(&worker->pool, line->type);
    row->actor = actor_of(story, line);
    bool is_refused = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED;
    row->result = is_refused ? wf_pool_format(&worker->pool, "refused: %s", line->reason)
                  : line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_OPERATOR ? "operator"
                                                                                   : "applied";
    row->text = describe(story, line, row->type);
    struct wf_bytes judgement =
        wf_pool_copy(&worker->pool, (struct wf_bytes){.data = line->judgement.data,
                                                      .length = line->judgement.len});
    row->judgement =
        (ProtobufCBinaryData){.data = (uint8_t *)judgement.data, .len = judgement.length};
    g_ptr_array_add(story->lines, row);
    return !wf_shown_judgement(worker, &self, &row->judgement, &story->failure);
}

/* Fills in the reply from a readable state, which is in worker->before. */
static int fill_readable_state(struct story *story, const struct wf_machine *machine,
                               Endorse__V1__Story *reply, struct wf_error *error)
{
    struct wf_worker *worker = story->worker;
    struct wf_address self = wf_address_make(worker->domain->service, machine->kind, story->id);
    const void *policy = worker->domain->policy(worker->service);
    wf_buffer_clear(&worker->kept);
    if (machine->show)
        machine->show(worker->before, &worker->kept);
    reply->state_json = take_text(worker);
    if (machine->format_waiting)
        machine->format_waiting(policy, worker->before, &worker->kept);
    reply->waiting = take_text(worker);
    if (machine->judged)
        machine->judged(policy, worker->before, wf_worker_now(worker), &worker->kept);
    reply->judged_json = take_text(worker);
    if (machine->locale)
        story->locale = machine->locale(policy, worker->before);
    if (wf_shown_json(worker, &self, &reply->state_json, error))
        return -1;
    return wf_shown_json(worker, &self, &reply->judged_json, error);
}

/* Fills in the reply's state from the first machine that has an aggregate with this ID. A damaged or parked
 * aggregate has a story too: that is when operators need it most. */
static int fill_state(struct story *story, Endorse__V1__Story *reply, struct wf_error *error)
{
    struct wf_worker *worker = story->worker;
    for (size_t i = 0; i < worker->domain->handler_count; i++) {
        const struct wf_machine *machine = worker->domain->handlers[i].machine;
        struct wf_entity *entity = NULL;
        if (machine->discreet || (story->kind[0] && strcmp(story->kind, machine->kind) != 0))
            continue;
        if (wf_batch_state(worker, machine, story->id, &entity, error)) {
            if (!entity->is_loaded)
                return -1;
            if (wf_owns(worker, entity->partition))
                wf_step_expose_damage(worker, entity);
            wf_buffer_clear(&worker->kept);
            wf_format_text(&worker->kept, TEXT_DAMAGED, {"cause", error->text});
            reply->waiting = take_text(worker);
            break;
        }
        if (entity->stamp && fill_readable_state(story, machine, reply, error))
            return -1;
        if (entity->is_parked)
            reply->waiting = TEXT_PARKED;
        if (entity->stamp || entity->is_parked)
            break;
    }
    return 0;
}

/* Parses "<id>" or "<kind>/<id>" into `story`, which must be zeroed: no terminator is copied. */
static bool read_wanted(const Endorse__V1__Show *show, struct story *story)
{
    const char *slash = strchr(show->id, '/');
    const char *id = slash ? slash + 1 : show->id;
    size_t kind = slash ? (size_t)(slash - show->id) : 0;
    if (!wf_id_is_valid(id) || kind > WF_KIND_MAX)
        return false;
    memcpy(story->kind, show->id, kind);
    memcpy(story->id, id, strlen(id));
    story->limit = show->limit ? show->limit : LINES_DEFAULT;
    if (story->limit > LINES_MAX)
        story->limit = LINES_MAX;
    return true;
}

/* Asks the audit copy for the aggregate's newest lines, which saves reading the whole journal. */
static void want_lines(const struct story *story, const struct wf_ask_in *ask)
{
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    char aggregate[WF_KIND_MAX + WF_ID_MAX + 2];
    (void)snprintf(aggregate, sizeof aggregate, "%s/%s", story->kind, story->id);
    wanted.partition = wf_partition(story->id);
    wanted.aggregate = aggregate;
    wanted.newest_first = true;
    wf_archive_suspend(story->worker, ask, &wanted, story->limit);
}

static int read_lines(struct story *story, const struct wf_archived *archived,
                      struct wf_error *error)
{
    /* Audit sent the newest line first. The entry ID 1-0 only gets a line past take_line's check against after_ms,
     * which is still 0. */
    for (size_t i = archived ? archived->count : 0; i-- > 0;) {
        story->is_unproved = archived->is_unproved[i];
        (void)take_line(story, 1, 0, wf_archived_line(archived, i));
    }
    story->is_unproved = false;
    if (archived) {
        story->after_ms = archived->through_ms;
        story->after_n = archived->through_n;
    }
    if (wf_store_journal(story->worker->store, wf_partition(story->id), story->after_ms, take_line,
                         story, error))
        return -1;
    if (story->failure.code)
        return wf_fail(error, story->failure.code, "%s", story->failure.text);
    if (story->archived)
        report_gap(story,
                   wf_trail_end(&story->trail,
                                wf_cache_get(&story->worker->cache, story->kind, story->id)),
                   wf_worker_now(story->worker));
    return 0;
}

int wf_story_read(struct wf_worker *worker, const struct wf_ask_in *ask,
                  const struct wf_address *aggregate, struct wf_story_reader *reader,
                  struct wf_error *error)
{
    const struct wf_archived *old = ask->archived;
    struct story story = {.worker = worker, .reader = reader, .limit = LINES_MAX};
    (void)g_strlcpy(story.kind, aggregate->kind, sizeof story.kind);
    (void)g_strlcpy(story.id, aggregate->id, sizeof story.id);
    if (!old && wf_archive_is_there(worker)) {
        want_lines(&story, ask);
        return 1;
    }
    reader->is_cut = old && (old->has_next || old->is_away || old->has_gaps);
    return read_lines(&story, old, error);
}

int wf_operator_story(struct wf_worker *worker, const struct wf_ask_in *ask,
                      const Endorse__V1__Show *show, struct wf_buffer *reply,
                      struct wf_error *error)
{
    struct story story = {.worker = worker, .locale = "en-US"};
    Endorse__V1__Story answer = ENDORSE__V1__STORY__INIT;
    if (!read_wanted(show, &story))
        return wf_fail(error, WF_INVALID, "id: \"<id>\" or \"<kind>/<id>\"");
    if (story.kind[0] && !ask->archived && wf_archive_is_there(worker)) {
        want_lines(&story, ask);
        return 1;
    }
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    const struct wf_machine *machine = wf_work_machine(worker, story.kind);
    story.lines = all;
    if (ask->archived && !ask->archived->is_refused && machine && !machine->discreet)
        story.archived = ask->archived;
    if (fill_state(&story, &answer, error) || read_lines(&story, ask->archived, error))
        return -1;
    size_t count = MIN(all->len, story.limit);
    Endorse__V1__StoryLine **lines =
        wf_pool_take(&worker->pool, (count + 1) * sizeof(Endorse__V1__StoryLine *));
    for (size_t i = 0; i < count; i++)
        lines[i] = all->pdata[all->len - count + i];
    answer.lines = lines;
    answer.n_lines = count;
    while (answer.n_lines > 1 && protobuf_c_message_get_packed_size(&answer.base) > REPLY_MAX) {
        answer.lines++; /* too long: drop the oldest line */
        answer.n_lines--;
    }
    bool is_known = count > 0 || answer.state_json[0] || answer.waiting[0];
    if (is_known)
        wf_pack(&answer.base, reply);
    return is_known ? 0 : wf_fail(error, WF_NOT_FOUND, "nothing here has that ID");
}
