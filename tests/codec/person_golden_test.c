/* links: intake_witness intake_world_kit wf_intake wf_intake_core wf_people wf_kit wf_runtime wf_wire wf_policy wf_base */
/* Message in, all that comes out: each input of person_golden.txt is played into the whole program, and every line that
 * it journals, every message for another program and every outcome must be what stands behind the input.  "? person/p"
 * shows a record and its index rows.  GOLDEN_WRITE=1 writes the file anew. */
#include "check_main.h"
#include "golden_words.h"
#include "intake_world.h"
#include "links_core.h"
#include "person_codec.h"
#include "person_plan.h"
#include "read_view.h"
#include "wf_bulk_key.h"
#include "wf_json.h"
#include "wf_messages.h"
#include "wf_sealed_text.h"

#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/journal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ARENA = 1 << 20, LINES = 4000, ID = 80 };
static struct intake_world world;
static struct wf_buffer golden;       /* what came out, as text */
static struct wf_arena arena, memory; /* for a payload, and for what it came in */

/* ---- what is new, in an order that does not depend on partitions ---- */

struct line {
    uint64_t at;
    char text[6000];
};
static struct line lines[200];
static size_t line_count;
static char seen[LINES][ID];
static size_t seen_count;

static bool is_new(const char *id)
{
    for (size_t i = 0; i < seen_count; i++) {
        if (strcmp(seen[i], id) == 0)
            return false;
    }
    ck_assert_uint_lt(seen_count, LINES);
    (void)snprintf(seen[seen_count++], ID, "%s", id);
    return true;
}

/* Without what only names or seals: it is another one in each installation. */
static void strip(json_t *json)
{
    static const char *const drop[] = {"id",   "timeMs", "displayName", "email",
                                       "kept", "fields", "happenedMs"};
    for (size_t i = 0; i < sizeof drop / sizeof drop[0]; i++)
        (void)json_object_del(json, drop[i]);
    json_t *data = json_object_get(json, "data");
    if (json_is_string(data)) /* packed */
        (void)json_object_del(json, "data");
    const char *reason = json_string_value(json_object_get(json, "reason"));
    if (reason && wf_sealed_head(reason)) /* only whose it is */
        (void)json_object_set_new(json, "reason", json_stringn(reason, wf_sealed_head(reason)));
}

static void add_line(uint64_t at, const char *where, const char *type, const char *how,
                     struct wf_bytes payload)
{
    const struct wf_message_row *row = wf_message_row(wf_message_find(type));
    struct wf_buffer text = {0};
    wf_arena_clear(&arena);
    if (row->descriptor) {
        json_t *json = wf_json_write(wf_unpack(row->descriptor, payload, &arena));
        strip(json);
        wf_json_dump(json, &text);
        json_decref(json);
    }
    wf_buffer_append(&text, "", 1);
    ck_assert_uint_lt(line_count, sizeof lines / sizeof lines[0]);
    lines[line_count].at = at;
    (void)snprintf(lines[line_count++].text, sizeof lines[0].text, "  %s %s%s %s\n", where, type,
                   how, text.data);
    wf_buffer_fini(&text);
}

static bool take_journal(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    char id[ID], how[80];
    wf_arena_clear(&memory);
    const Endorse__V1__JournalLine *line = (const Endorse__V1__JournalLine *)wf_unpack(
        &endorse__v1__journal_line__descriptor, bytes, &memory);
    ck_assert_ptr_nonnull(line);
    (void)snprintf(id, sizeof id, "%s %llu", line->aggregate, (unsigned long long)line->version);
    (void)snprintf(how, sizeof how, "%s%s", line->reason[0] ? " refused: " : "", line->reason);
    if (is_new(id))
        add_line(ms * 1000 + n, line->aggregate, line->type, how,
                 (struct wf_bytes){.data = line->payload.data, .length = line->payload.len});
    (void)context;
    return true;
}

static void take_outbox(void *context, unsigned partition, struct wf_entry entry,
                        struct wf_bytes bytes)
{
    wf_arena_clear(&memory);
    const Endorse__V1__Envelope *sent = (const Endorse__V1__Envelope *)wf_unpack(
        &endorse__v1__envelope__descriptor, bytes, &memory);
    ck_assert_ptr_nonnull(sent);
    /* What persons, their pages and portals are told is in their own journal. */
    bool is_journalled = strncmp(sent->to, "intake/", 7) == 0 && !strstr(sent->to, "/application/");
    if (!is_journalled && is_new(sent->message_id))
        add_line((uint64_t)sent->time_ms * 1000 + 999, sent->to, sent->type, " sent",
                 (struct wf_bytes){.data = sent->payload.data, .length = sent->payload.len});
    (void)context;
    (void)partition;
    (void)entry;
}

static int by_text(const void *left, const void *right)
{
    return strcmp(((const struct line *)left)->text, ((const struct line *)right)->text);
}

static void tell_news(void)
{
    struct wf_error error = {0};
    line_count = 0;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        ck_assert_int_eq(wf_store_journal(world.store, partition, 0, take_journal, NULL, &error),
                         0);
        ck_assert_int_eq(wf_store_outbox(world.store, partition, take_outbox, NULL, &error), 0);
    }
    qsort(lines, line_count, sizeof lines[0], by_text);
    for (size_t i = 0; i < line_count; i++)
        wf_buffer_text(&golden, lines[i].text);
}

static void open_all(void)
{
    intake_world_open(&world);
    wf_arena_init(&arena, ARENA);
    wf_arena_init(&memory, ARENA);
    golden = (struct wf_buffer){0};
    const char *associations[] = {"MassAIMH", "VAIMH"};
    Endorse__V1__PortalPut put = ENDORSE__V1__PORTAL_PUT__INIT;
    put.n_associations = 2;
    put.associations = associations;
    put.curve_public_key = "0123456789012345678901234567890123456789";
    ck_assert(intake_world_operate(&world, WF_MESSAGE_PORTAL_PUT, "MA", &put.base) == WF_REPLY_OK);
    tell_news(); /* of the portal: not our business */
    wf_buffer_clear(&golden);
}
static void close_all(void)
{
    wf_buffer_fini(&golden);
    wf_arena_fini(&arena);
    wf_arena_fini(&memory);
    intake_world_close(&world);
}

/* ---- inputs ---- */

static void take_reply(void *context, const struct wf_outcome *outcome)
{
    (void)context;
    if (outcome->reply != WF_REPLY_OK)
        wf_buffer_format(&golden, "  answered %d: %s\n", (int)outcome->reply, outcome->text);
}

/* "> portal/MA person/p1 org.endorse.person.name.changed.v1 {...}"; "-": another program.  "ACTOR@i1": in a
 * row of that import. */
static void play(const char *input)
{
    static unsigned events;
    char actor[70], to[140], type[130], key[WF_ID_MAX], path[WF_PATH_MAX];
    int json_at = 0;
    struct wf_error error = {0};
    struct wf_address address;
    struct wf_buffer packed = {0};
    ck_assert_int_eq(sscanf(input, "> %69s %130s %129s %n", actor, to, type, &json_at), 3);
    (void)snprintf(key, sizeof key, "e%u", ++events);
    char *import = strchr(actor, '@');
    if (import) {
        *import++ = '\0';
        (void)snprintf(key, sizeof key, WF_BULK_KEY "e%u:%.20s", events, import);
    }
    (void)memmove(to + strlen("intake/"), to, strlen(to) + 1);
    (void)memcpy(to, "intake/", strlen("intake/"));
    ck_assert(wf_address_parse(to, &address));
    enum wf_message message = wf_message_find(type);
    struct wf_bytes text = {.data = (const uint8_t *)input + json_at,
                            .length = strlen(input + json_at)};
    json_t *json = wf_json_load(text, &error);
    ck_assert_msg(json != NULL, "%s: %s", input, error.text);
    wf_arena_clear(&arena);
    const ProtobufCMessage *payload =
        wf_json_read(json, wf_message_row(message)->descriptor, &arena, path, &error);
    ck_assert_msg(payload != NULL, "%s: %s %s", input, path, error.text);
    wf_pack(payload, &packed);
    json_decref(json);
    bool is_outside = strcmp(actor, "-") != 0;
    struct wf_act act = {.message = message,
                         .to = address,
                         .actor = is_outside ? actor : "",
                         .key = is_outside ? key : "",
                         .message_id = key,
                         .payload = wf_buffer_bytes(&packed),
                         .done = take_reply};
    ck_assert(wf_worker_submit(world.worker, &act));
    wf_buffer_fini(&packed);
    intake_world_settle(&world);
    tell_news();
}

/* "* 66 person/b1 TYPE {...}": 66 times, "#" numbered; told is only what the last one did. */
static void play_often(const char *input)
{
    char line[600];
    int times = 0, rest = 0;
    ck_assert_int_eq(sscanf(input, "* %d %n", &times, &rest), 1);
    const char *number = strchr(input, '#');
    size_t before = golden.length;
    for (int i = 1; i <= times; i++) {
        golden.length = before;
        (void)snprintf(line, sizeof line, "> - %.*s%d%s", (int)(number - input - rest),
                       input + rest, i, number + 1);
        play(line);
    }
}

static void tell_row(void *context, struct wf_bytes member, struct wf_bytes value)
{
    wf_buffer_format(&golden, "  %s %.*s = %.*s\n", (const char *)context, (int)member.length,
                     (const char *)member.data, (int)value.length, (const char *)value.data);
}

/* "+" */
static void pass_undo_window(void)
{
    virtual_clock_advance(&world.clock, WF_UNDO_WINDOW);
    intake_world_settle(&world);
    tell_news();
}

/* "? person/p1" */
static void show(const char *input)
{
    static const char *const hashes[] = {"people", "badge:MassAIMH", "badge-off:MassAIMH"};
    char kind[20], id[WF_ID_MAX + 1];
    struct wf_error error = {0};
    uint64_t marks[WF_PARTITIONS];
    ck_assert_int_eq(sscanf(input, "? %19[a-z]/%64s", kind, id), 2);
    bool is_page = strcmp(kind, page_machine.kind) == 0;
    struct wf_load load = {.kind = kind, .id = id};
    void *state = calloc(1, sizeof(struct person_state));
    ck_assert(state && wf_store_load(world.store, &load, 1, &error) == 0);
    int result = is_page ? page_machine.read(&load.fields, state, &error)
                         : person_read(&load.fields, state, &error);
    ck_assert_msg(result == 0, "%s", error.text);
    wf_buffer_text(&golden, "  ");
    (is_page ? page_machine.show : person_show)(state, &golden);
    wf_buffer_text(&golden, "\n  ");
    (is_page ? page_machine.format_waiting : person_format_waiting)(NULL, state, &golden);
    wf_buffer_text(&golden, "\n");
    for (size_t i = 0; i < sizeof hashes / sizeof hashes[0]; i++)
        ck_assert_int_eq(wf_store_hash(world.store, wf_partition(id), hashes[i], tell_row,
                                       (void *)hashes[i], &error),
                         0);
    ck_assert_int_eq(wf_store_counts(world.store, "name-mark", marks, &error), 0);
    wf_buffer_format(&golden, "  name-mark %llu\n", (unsigned long long)marks[wf_partition(id)]);
    wf_fields_fini(&load.fields);
    free(state);
}

/* ---- the text ---- */

static char *read_text(const char *path)
{
    static char text[400000];
    FILE *file = fopen(path, "r");
    ck_assert_msg(file != NULL, "%s", path);
    size_t length = fread(text, 1, sizeof text - 1, file);
    text[length] = '\0';
    ck_assert_int_eq(fclose(file), 0);
    return text;
}

START_TEST(spec_3_all_that_comes_of_each_message)
{
    const char *path = WF_SOURCE_DIR "/tests/codec/person_golden.txt";
    char *inputs = strdup(read_text(path));
    char *rest = NULL;
    for (char *line = strtok_r(inputs, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        if (line[0] == ' ')
            continue;
        wf_buffer_format(&golden, "%s\n", line);
        if (line[0] == '>')
            play(line);
        else if (line[0] == '*')
            play_often(line);
        else if (line[0] == '+')
            pass_undo_window();
        else if (line[0] == '?')
            show(line);
    }
    free(inputs);
    golden_expect(path, wf_buffer_string(&golden));
}
END_TEST

TEST_MAIN("person", .before_each = open_all, .after_each = close_all, .timeout = 60);
