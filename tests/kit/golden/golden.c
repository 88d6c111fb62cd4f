#include "golden.h"

#include "golden_stored.h"
#include "golden_words.h"
#include "mem_store.h"
#include "wf_arena.h"
#include "wf_json.h"
#include "wf_plan.h"
#include "wf_seal.h"

#include "endorse/v1/envelope.pb-c.h"

#include <check.h>
#include <inttypes.h>
#include <malloc.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { AGGREGATES = 64, QUEUE = 400, LINE = 256 * 1024, ARENA = 1024 * 1024 };

struct aggregate {
    struct wf_address address;
    const struct wf_machine *machine;
    struct wf_cache cache; /* of this one alone */
    struct wf_entity *entity;
    char shown[4096]; /* what was said of its state last */
};

/* One thing to do to an aggregate. */
struct work {
    enum wf_message message; /* WF_TICK: a deadline */
    struct wf_address from;  /* kind "": an act */
    char actor[WF_ID_MAX + 1];
    struct wf_address to;
    struct wf_buffer payload;
    bool is_kept;
};

struct golden {
    const struct golden_program *program;
    wf_time now;
    uint64_t random;
    struct aggregate aggregates[AGGREGATES];
    size_t aggregate_count;
    struct work queue[QUEUE];
    size_t first, last;
    struct wf_pool pool;
    struct wf_arena arena;
    struct wf_buffer text; /* the file as it should be */
    bool in_tick;
};

void golden_say(struct golden *golden, const char *format, ...)
{
    char *line = NULL;
    va_list arguments;
    va_start(arguments, format);
    ck_assert_int_ge(vasprintf(&line, format, arguments), 0);
    va_end(arguments);
    wf_buffer_text(&golden->text, "  ");
    wf_buffer_text(&golden->text, line);
    wf_buffer_text(&golden->text, "\n");
    free(line);
}

/* ---- words ---- */

static void say_message(struct golden *golden, const char *to, const char *type,
                        const ProtobufCMessage *message)
{
    char name[80];
    json_t *json = wf_json_write(message), *shown = golden_shortened(json);
    char *text = json_dumps(shown, JSON_COMPACT);
    golden_say(golden, "-> %s %s %s", to, golden_type(type, name), text);
    free(text);
    json_decref(shown);
    json_decref(json);
}

/* ---- aggregates ---- */

static const struct wf_machine *machine_of(const struct golden *golden, const char *kind)
{
    for (size_t i = 0; i < golden->program->handler_count; i++)
        if (strcmp(golden->program->handlers[i].machine->kind, kind) == 0)
            return golden->program->handlers[i].machine;
    ck_abort_msg("there is no machine %s", kind);
}

static struct aggregate *find(struct golden *golden, const struct wf_address *address)
{
    for (size_t i = 0; i < golden->aggregate_count; i++)
        if (strcmp(golden->aggregates[i].address.kind, address->kind) == 0 &&
            strcmp(golden->aggregates[i].address.id, address->id) == 0)
            return &golden->aggregates[i];
    ck_assert_uint_lt(golden->aggregate_count, AGGREGATES);
    struct aggregate *added = &golden->aggregates[golden->aggregate_count++];
    added->address = *address;
    added->machine = machine_of(golden, address->kind);
    wf_cache_init(&added->cache, SIZE_MAX);
    added->entity = wf_cache_get(&added->cache, address->kind, address->id);
    added->entity->incarnation = 1;
    return added;
}

static void *read_state(const struct aggregate *aggregate)
{
    struct wf_error error = {0};
    void *state = calloc(1, aggregate->machine->state_size);
    if (aggregate->entity->fields.count)
        ck_assert_msg(aggregate->machine->read(&aggregate->entity->fields, state, &error) == 0,
                      "%s", error.text);
    return state;
}

void *told_state(struct golden *golden, const struct wf_address *aggregate)
{
    return read_state(find(golden, aggregate));
}

/* ---- what comes out ---- */

static void push(struct golden *golden, enum wf_message message, const struct wf_address *from,
                 const char *actor, const struct wf_address *to, struct wf_bytes payload)
{
    ck_assert_uint_lt(golden->last, QUEUE);
    struct work *work = &golden->queue[golden->last++];
    *work = (struct work){.message = message, .to = *to};
    if (from)
        work->from = *from;
    (void)snprintf(work->actor, sizeof work->actor, "%s", actor);
    wf_buffer_append(&work->payload, payload.data, payload.length);
}

void told_act(struct golden *golden, enum wf_message message, const struct wf_address *to,
              struct wf_bytes payload)
{
    push(golden, message, NULL, "", to, payload);
}

static bool hears(const struct golden_program *program, const struct wf_message_row *row)
{
    bool named = !program->kinds;
    for (size_t i = 0; !named && program->kinds[i]; i++)
        named = strcmp(program->kinds[i], row->kind) == 0;
    return named && row->to == program->service;
}

static void send_all(struct golden *golden, const struct aggregate *aggregate,
                     const struct wf_plan *plan)
{
    for (size_t i = 0; i < plan->send_count; i++) {
        const struct wf_plan_send *send = &plan->sends[i];
        const Endorse__V1__Envelope *envelope = (const Endorse__V1__Envelope *)wf_unpack(
            &endorse__v1__envelope__descriptor, send->envelope, &golden->arena);
        enum wf_message message = wf_message_find(envelope->type);
        const struct wf_message_row *row = wf_message_row(message);
        struct wf_bytes payload = {envelope->payload.data, envelope->payload.len};
        ck_assert_msg(payload.length <= row->bytes_max, "%s has %zu bytes", row->type,
                      payload.length);
        say_message(golden, send->to_text, row->type,
                    wf_unpack(row->descriptor, payload, &golden->arena));
        if (hears(golden->program, row))
            push(golden, message, &aggregate->address, "", &send->to, payload);
    }
}

/* One commit, which also makes the next version. */
static void put_indexes(struct golden *golden, const struct aggregate *aggregate,
                        const struct wf_plan *plan)
{
    static const char *const ops[] = {
        [WF_INDEX_HASH_PUT] = "put",       [WF_INDEX_HASH_DROP] = "drop",
        [WF_INDEX_ZSET_PUT] = "put",       [WF_INDEX_ZSET_DROP] = "drop",
        [WF_INDEX_LOG_APPEND] = "log",     [WF_INDEX_COUNT_UP] = "count",
        [WF_INDEX_HASH_NUMBER] = "number", [WF_INDEX_VALUE_PUT] = "put"};
    struct wf_error error = {0};
    for (size_t i = 0; i < plan->index_count; i++) {
        const struct wf_index *index = &plan->indexes[i];
        char value[SHORT_TEXT + 1] = "";
        bool is_text = index->value.length <= SHORT_TEXT;
        for (size_t k = 0; is_text && k < index->value.length; k++)
            is_text = index->value.data[k] >= ' ' && index->value.data[k] < 127;
        if (is_text && index->value.length)
            memcpy(value, index->value.data, index->value.length);
        else if (index->value.length) /* sealed: other bytes each time */
            (void)snprintf(value, sizeof value, "(%zu bytes)", index->value.length);
        golden_say(golden, "index %s %.*s %.*s%s%s", ops[index->op], (int)index->name.length,
                   (const char *)index->name.data, (int)index->member.length,
                   (const char *)index->member.data, value[0] ? " " : "", value);
    }
    struct wf_commit commit = {.kind = aggregate->address.kind,
                               .id = aggregate->address.id,
                               .version_before = aggregate->entity->stamp,
                               .version_after = aggregate->entity->stamp + (1 << 20),
                               .indexes = plan->indexes,
                               .index_count = plan->index_count};
    aggregate->entity->stamp = commit.version_after;
    if (!golden->program->store)
        return;
    ck_assert_int_eq(wf_store_commit(golden->program->store, &commit, 1, &error), 0);
    ck_assert_int_eq(commit.result, WF_COMMIT_OK);
}

static void give_jobs(struct golden *golden, const struct aggregate *aggregate,
                      const struct wf_plan *plan)
{
    for (const struct wf_plan_job *job = plan->first_job; job; job = job->next) {
        if (golden->program->job)
            golden->program->job(golden, &aggregate->address, job->bytes.data, job->bytes.length);
        else
            golden_say(golden, "job of %zu bytes", job->bytes.length);
    }
}

/* What operations see, where it is something else than before. */
static void say_state(struct golden *golden, struct aggregate *aggregate, const void *state)
{
    const struct wf_machine *machine = aggregate->machine;
    char shown[sizeof aggregate->shown], due[WF_TIME_TEXT] = "never", waits[2048] = "";
    struct wf_buffer json = {0};
    wf_time deadline = machine->next_deadline(golden->program->policy, state);
    if (golden->in_tick)
        ck_assert_msg(deadline > golden->now, "%s/%s: its deadline comes again at once",
                      aggregate->address.kind, aggregate->address.id);
    if (deadline != WF_NEVER)
        wf_time_format(deadline, due);
    if (machine->format_waiting) {
        machine->format_waiting(golden->program->policy, state, &json);
        (void)snprintf(waits, sizeof waits, "%s", wf_buffer_string(&json));
        wf_buffer_clear(&json);
    }
    if (machine->show)
        machine->show(state, &json);
    (void)snprintf(shown, sizeof shown, "due %s%s%s%s%.*s", due, waits[0] ? "; " : "", waits,
                   json.length ? " " : "", (int)json.length,
                   json.data ? (const char *)json.data : "");
    wf_buffer_fini(&json);
    if (strcmp(shown, aggregate->shown) == 0)
        return;
    golden_say(golden, "%s", shown);
    memcpy(aggregate->shown, shown, sizeof shown);
}

/* ---- one step ---- */

static void keep(struct golden *golden, struct aggregate *aggregate, const void *after)
{
    struct wf_fields fields = {0};
    aggregate->machine->write(after, &fields);
    wf_fields_sort(&fields);
    for (size_t i = aggregate->entity->fields.count; i < fields.count; i++)
        told_check_damage(aggregate->machine, &fields, i);
    wf_fields_fini(&aggregate->entity->fields);
    aggregate->entity->fields = fields;
    void *again = read_state(aggregate);
    const uint8_t *one = again, *other = after;
    size_t same = 0;
    while (same < aggregate->machine->state_size && one[same] == other[same])
        same++;
    ck_assert_msg(same == aggregate->machine->state_size,
                  "%s/%s: byte %zu of its state is not stored", aggregate->address.kind,
                  aggregate->address.id, same);
    free(again);
    (void)golden;
}

/* From the packed payload to the event; false: it would be parked, or answered as invalid. */
static bool decode(struct golden *golden, struct work *work, const struct wf_handler *handler,
                   struct wf_work *inner, void *event, struct wf_error *error)
{
    struct wf_buffer aside = {0}, kept = {0};
    char path[WF_PATH_MAX] = "";
    ProtobufCMessage *message = wf_unpack(wf_message_row(work->message)->descriptor,
                                          wf_buffer_bytes(&work->payload), &golden->arena);
    ck_assert_ptr_nonnull(message);
    if (!work->is_kept && wf_validate(message, path, error)) {
        golden_say(golden, "invalid %s: %s", path, error->text);
        return false;
    }
    int result = golden->program->aside
                     ? golden->program->aside(golden->program->context, work->message, message,
                                              &aside, error)
                     : 0;
    inner->aside = wf_pool_copy(&golden->pool, wf_buffer_bytes(&aside));
    wf_buffer_fini(&aside);
    if (result == 0 && handler->seal && !work->is_kept) {
        wf_buffer_clear(&work->payload);
        wf_pack(message, &work->payload);
        result = handler->seal(golden->program->context, event, wf_buffer_bytes(&work->payload),
                               &kept, error);
        if (result == 0)
            message = wf_unpack(wf_message_row(work->message)->descriptor, wf_buffer_bytes(&kept),
                                &golden->arena);
        wf_buffer_fini(&kept);
    }
    if (result == 0)
        result = handler->decode(golden->program->context, message, event, error);
    if (result)
        golden_say(golden, "not taken: %s", error->text);
    return result == 0;
}

static void fill_meta(struct golden *golden, const struct work *work, struct wf_event_meta *meta)
{
    meta->message = work->message;
    meta->self = work->to;
    meta->from = work->from;
    meta->happened = golden->now;
    memcpy(meta->actor, work->actor, sizeof meta->actor);
    (void)snprintf(meta->message_id, sizeof meta->message_id, "m%" PRIu64, golden->random);
    golden->random++;
    wf_sha256((struct wf_bytes){(const uint8_t *)&golden->random, sizeof golden->random},
              meta->entropy);
}

static void say_verdict(struct golden *golden, const struct aggregate *aggregate,
                        struct wf_verdict verdict)
{
    const char *id = aggregate->address.id, *kind = aggregate->address.kind;
    if (verdict.step == WF_REFUSED)
        golden_say(golden, "%s/%s refused %s: %s", kind, id,
                   aggregate->machine->reasons[verdict.reason].code,
                   aggregate->machine->reasons[verdict.reason].text);
    else
        golden_say(golden, "%s/%s %s", kind, id,
                   verdict.step == WF_APPLIED   ? "applied"
                   : verdict.step == WF_IGNORED ? "ignored"
                                                : "later");
}

/* Whatever a step leaves where the layout does not look would turn up in the next record. */
static void check_layout(const struct wf_machine *machine, const void *state)
{
    g_autofree uint8_t *copy = g_memdup2(state, machine->state_size);
    wf_machine_clear(machine, copy);
    ck_assert_msg(wf_is_zeros(copy, machine->state_size), "a %s has bytes outside its layout",
                  machine->kind);
}

static void decide(struct golden *golden, struct aggregate *aggregate, struct wf_work *inner,
                   const void *event)
{
    const struct wf_machine *machine = aggregate->machine;
    void *before = read_state(aggregate), *after = calloc(1, machine->state_size);
    void *effects = calloc(1, machine->effects_size);
    const char *broken = "";
    struct wf_error error = {0};
    struct wf_verdict verdict =
        machine->step(golden->program->policy, before, event, golden->now, after, effects);
    bool applied = verdict.step == WF_APPLIED;
    say_verdict(golden, aggregate, verdict);
    check_layout(machine, after);
    if (applied || verdict.step == WF_REFUSED) {
        ck_assert_msg(!applied || machine->is_valid(after, &broken), "%s", broken);
        struct wf_plan *plan = wf_plan_begin(&golden->pool, inner, aggregate->entity, golden->now);
        ck_assert_msg(machine->plan(golden->program->context, before, event, verdict,
                                    applied ? after : NULL, applied ? effects : NULL, plan,
                                    &error) == 0,
                      "%s", error.text);
        if (applied)
            keep(golden, aggregate, after);
        put_indexes(golden, aggregate, plan);
        send_all(golden, aggregate, plan);
        give_jobs(golden, aggregate, plan);
    }
    say_state(golden, aggregate, applied ? after : before);
    free(before);
    free(after);
    free(effects);
}

static const struct wf_handler *handler_of(const struct golden *golden, enum wf_message message)
{
    for (size_t i = 0; i < golden->program->handler_count; i++)
        if (golden->program->handlers[i].message == message)
            return &golden->program->handlers[i];
    ck_abort_msg("nobody handles %s", wf_message_row(message)->type);
}

static void do_work(struct golden *golden, struct work *work)
{
    struct aggregate *aggregate = find(golden, &work->to);
    void *event = calloc(1, aggregate->machine->event_size);
    struct wf_error error = {0};
    struct wf_work inner = {.self = work->to,
                            .message_id = "",
                            .causation = "",
                            .correlation = "",
                            .traceparent = "",
                            .type = ""};
    fill_meta(golden, work, event);
    golden->in_tick = work->message == WF_MESSAGE_TICK;
    if (golden->in_tick ||
        decode(golden, work, handler_of(golden, work->message), &inner, event, &error))
        decide(golden, aggregate, &inner, event);
    free(event);
    wf_pool_clear(&golden->pool);
    wf_arena_clear(&golden->arena);
}

static void do_all(struct golden *golden)
{
    for (; golden->first < golden->last; golden->first++) {
        do_work(golden, &golden->queue[golden->first]);
        wf_buffer_fini(&golden->queue[golden->first].payload);
    }
    golden->first = golden->last = 0;
}

/* ---- lines of input ---- */

static void replace_variables(const struct golden *golden, const char *from, struct wf_buffer *to)
{
    while (*from) {
        const char *const *found = NULL;
        for (size_t i = 0; *from == '$' && golden->program->variables[i][0]; i++)
            if (strncmp(from + 1, golden->program->variables[i][0],
                        strlen(golden->program->variables[i][0])) == 0)
                found = golden->program->variables[i];
        if (found)
            wf_buffer_text(to, found[1]);
        else
            wf_buffer_append(to, from, 1);
        from += found ? 1 + strlen(found[0]) : 1;
    }
}

/* "seat/~2" is the second seat that there was: codes are drawn. */
static void find_nth(const struct golden *golden, struct wf_address *address)
{
    long number = strtol(address->id + 1, NULL, 10);
    for (size_t i = 0; i < golden->aggregate_count; i++)
        if (strcmp(golden->aggregates[i].address.kind, address->kind) == 0 && --number == 0)
            memcpy(address->id, golden->aggregates[i].address.id, sizeof address->id);
    ck_assert_msg(number <= 0, "there are not so many of %s", address->kind);
}

static bool read_address(const struct golden *golden, const char *text, struct wf_address *address)
{
    bool is_one = wf_address_parse(text, address);
    if (is_one && address->id[0] == '~')
        find_nth(golden, address);
    return is_one;
}

static void read_own(const struct golden *golden, const char *text, struct wf_address *address)
{
    char whole[WF_ADDRESS_MAX + 20];
    (void)snprintf(whole, sizeof whole, "%s/%s", wf_service_name(golden->program->service), text);
    ck_assert_msg(read_address(golden, whole, address), "%s is no aggregate", text);
}

static void take_message(struct golden *golden, const char *line, bool is_kept)
{
    char from[100], to[100], type[80], path[WF_PATH_MAX];
    int end = 0;
    struct wf_error error = {0};
    struct wf_address sender = {0}, receiver;
    struct wf_buffer text = {0}, packed = {0};
    ck_assert_msg(sscanf(line, "%99s %99s %79s %n", from, to, type, &end) == 3, "%s", line);
    enum wf_message message = told_message(type);
    bool is_lane = read_address(golden, from, &sender);
    read_own(golden, to, &receiver);
    replace_variables(golden, line[end] ? line + end : "{}", &text);
    json_t *json = wf_json_load(wf_buffer_bytes(&text), &error);
    ck_assert_msg(json != NULL, "%s: %s", line, error.text);
    const ProtobufCMessage *payload =
        wf_json_read(json, wf_message_row(message)->descriptor, &golden->arena, path, &error);
    ck_assert_msg(payload != NULL, "%s: %s: %s", line, path, error.text);
    wf_pack(payload, &packed);
    push(golden, message, is_lane ? &sender : NULL, is_lane ? "" : from, &receiver,
         wf_buffer_bytes(&packed));
    golden->queue[golden->last - 1].is_kept = is_kept;
    json_decref(json);
    wf_buffer_fini(&text);
    wf_buffer_fini(&packed);
    wf_arena_clear(&golden->arena);
    do_all(golden);
}

static void take_deadline(struct golden *golden, const char *line)
{
    struct wf_address address;
    read_own(golden, line, &address);
    struct aggregate *aggregate = find(golden, &address);
    void *state = read_state(aggregate);
    wf_time due = aggregate->machine->next_deadline(golden->program->policy, state);
    free(state);
    ck_assert_msg(due != WF_NEVER, "%s has no deadline", line);
    golden->now = due > golden->now ? due : golden->now;
    push(golden, WF_MESSAGE_TICK, NULL, "", &address, (struct wf_bytes){0});
    do_all(golden);
}

static void take_line(struct golden *golden, char *line)
{
    line[strcspn(line, "\n")] = '\0';
    if (line[0] == ' ')
        return; /* output */
    wf_buffer_text(&golden->text, line);
    wf_buffer_text(&golden->text, "\n");
    if (line[0] == '@')
        ck_assert_msg(wf_time_parse(line + 2, &golden->now), "%s", line);
    else if (line[0] == '!')
        take_deadline(golden, line + 2);
    else if (line[0] == '>')
        take_message(golden, line + (line[1] == '>' ? 3 : 2), line[1] == '>');
    else
        ck_assert_msg(!line[0] || line[0] == '#', "%s", line);
}

/* ---- the file ---- */

static void finish(struct golden *golden, const char *path)
{
    golden_expect(path, wf_buffer_string(&golden->text));
    for (size_t i = 0; i < golden->aggregate_count; i++)
        wf_cache_fini(&golden->aggregates[i].cache);
    wf_pool_fini(&golden->pool);
    wf_arena_fini(&golden->arena);
    wf_buffer_fini(&golden->text);
    free(golden);
}

void golden_play(const struct golden_program *program, const char *path)
{
    static const char *const none[][2] = {{NULL, NULL}};
    struct golden_program filled = *program;
    struct golden *golden = calloc(1, sizeof *golden);
    FILE *file = fopen(path, "r");
    char *line = malloc(LINE);
    ck_assert_msg(file != NULL, "%s cannot be read", path);
    filled.variables = program->variables ? program->variables : none;
    (void)mallopt(M_MMAP_THRESHOLD, 1 << 30); /* large states come and go: their pages stay */
    (void)mallopt(M_TRIM_THRESHOLD, 1 << 30);
    golden->program = &filled;
    golden->now = 20500 * WF_DAY;
    wf_arena_init(&golden->arena, ARENA);
    while (fgets(line, LINE, file))
        take_line(golden, line);
    free(line);
    (void)fclose(file);
    finish(golden, path);
}
