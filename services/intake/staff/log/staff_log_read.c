/* Reading the Record, newest first and in slices (wf_slice.h).
 *
 * Arguments: {word?, about?, roles?, since?, afterWall?, limit?, after?}.  Answer: {rows, next?, brokenAt?}.
 * `next` carries what newer entries said about older ones: which have ended, and which were undone. */
#include "staff_log.h"

#include "wf_json.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define STATE(name) ENDORSE__V1__DEED_STATE__DEED_##name
enum {
    CHUNK = 128,
    CHUNKS_MAX = 16,
    ROW_BYTES = 200,
    ANSWER_BYTES = 40 * 1024,
    OPEN_COUNT_MAX = 64
};

struct reading {
    const struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
    const char *word, *about;
    json_int_t roles, since, after_wall, max;
    json_int_t number; /* of the next entry; 0: the reading is over */
    json_t *rows;
    json_t *ended; /* IDs of acts whose end was read, so that their older entries are skipped */
    json_t *
        undone; /* the time of each Undo that was read, by "<association> <about> <what it undoes>" */
    size_t bytes;
    /* The time of the last good entry before a bad one.  0: none was bad; -1: no good one has been read since. */
    wf_time broken_at;
    int64_t first; /* number of chunk[0] */
    const Endorse__V1__Deed *chunk[CHUNK];
    struct wf_arena arena;
    struct wf_error *error;
    bool has_failed;
};

/* Puts the entry into `chunk` if its tag is right.  Otherwise its slot stays NULL, which marks it as bad. */
static void take_entry(void *context, uint64_t number, struct wf_bytes entry)
{
    struct reading *reading = context;
    int64_t index = (int64_t)number - reading->first;
    uint8_t tag[STAFF_LOG_TAG];
    if (index < 0 || index >= CHUNK || entry.length <= STAFF_LOG_TAG)
        return;
    struct wf_bytes packed = {entry.data + STAFF_LOG_TAG, entry.length - STAFF_LOG_TAG};
    staff_log_tag(reading->intake, reading->question->association, (int64_t)number, packed, tag);
    if (memcmp(tag, entry.data, STAFF_LOG_TAG) == 0)
        reading->chunk[index] =
            (const void *)wf_unpack(&endorse__v1__deed__descriptor, packed, &reading->arena);
}

/* Operations reads only the reasons of operations. */
static bool may_read_reason(const struct reading *reading, const Endorse__V1__Deed *line)
{
    return reading->question->role != STAFF_OPERATIONS || line->role == STAFF_OPERATIONS ||
           strcmp(line->association, STAFF_OPS) == 0;
}

/* An entry that is filed elsewhere is also about the one person whom its reason names. */
static bool is_about(const Endorse__V1__Deed *line, const char *about)
{
    return strcmp(about, line->about) == 0 ||
           (line->n_people == 1 && g_str_has_prefix(about, "person/") &&
            strcmp(about + strlen("person/"), line->people[0]) == 0);
}

static bool is_asked_for(const struct reading *reading, const Endorse__V1__Deed *line)
{
    uint32_t role = line->role ? line->role : STAFF_OPERATIONS;
    if (role == STAFF_STAND_IN)
        role |= STAFF_COORDINATOR;
    return (!reading->roles || reading->roles & role) &&
           (!reading->about[0] || is_about(line, reading->about));
}

static bool matches(const struct reading *reading, const Endorse__V1__Deed *line,
                    const char *reason)
{
    if (!is_asked_for(reading, line))
        return false;
    if (!reading->word[0])
        return true;
    g_autofree char *text = g_strjoin(" ", line->what, line->about, line->result, reason, NULL);
    return g_str_match_string(reading->word, text, TRUE);
}

static json_t *people_of(const Endorse__V1__Deed *line)
{
    json_t *people = json_array();
    for (size_t i = 0; i < line->n_people; i++)
        wf_append(people, json_string(line->people[i]));
    return people;
}

static void add_row(struct reading *reading, const Endorse__V1__Deed *line, json_int_t undone_at)
{
    struct wf_buffer reason = {0};
    /* Opening takes round trips, so it is left out for entries about someone else. */
    if (is_asked_for(reading, line) && may_read_reason(reading, line) && !reading->has_failed)
        reading->has_failed =
            staff_log_open_reason(reading->intake, line, &reason, reading->error) < 0;
    if (matches(reading, line, wf_buffer_string(&reason))) {
        json_t *row = json_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "id", line->id, "actor",
                                line->actor, "association", line->association, "what", line->what,
                                "about", line->about, "result", line->result);
        wf_put_number(row, "state", line->state);
        wf_put_number(row, "role", line->role);
        wf_put_number(row, "time", line->time_ms);
        wf_put_number(row, "undoneAt", undone_at);
        wf_put(row, "reason", json_string(wf_buffer_string(&reason)));
        wf_put_flag(row, "isWithheld", staff_log_has_reason(line) && !reason.length);
        wf_put(row, "people", people_of(line)); /* for staff_log_screen */
        wf_append(reading->rows, row);
        reading->bytes += ROW_BYTES + protobuf_c_message_get_packed_size(&line->base);
    }
    wf_buffer_fini(&reason);
}

/* Remembers a time for an older entry that is yet to be read.  A full list drops its oldest
 * note. */
static void note(json_t *notes, const char *key, wf_time time)
{
    if (json_object_size(notes) >= OPEN_COUNT_MAX)
        json_object_del(notes, json_object_iter_key(json_object_iter(notes)));
    wf_put_number(notes, key, time);
}

/* Returns when this entry was undone, or 0. */
static json_int_t follow_undoing(struct reading *reading, const Endorse__V1__Deed *line)
{
    g_autofree char *own = g_strjoin(" ", line->association, line->about, line->what, NULL);
    g_autofree char *other = g_strjoin(" ", line->association, line->about, line->undoes, NULL);
    json_int_t undone_at = wf_number_in(reading->undone, own);
    json_object_del(reading->undone, own);
    if (line->undoes[0])
        note(reading->undone, other, line->time_ms);
    return undone_at;
}

/* Handles the next older entry.  `line` is NULL if that is missing or was tampered with. */
static void read_line(struct reading *reading, const Endorse__V1__Deed *line)
{
    if (!line || reading->broken_at < 0)
        reading->broken_at = line ? line->time_ms : -1;
    if (!line)
        return;
    if (line->time_ms < reading->since || line->wall_ms < reading->after_wall) {
        reading->number = 0;
        return;
    }
    if (json_object_get(reading->ended, line->id)) {
        if (line->state == STATE(BEGUN))
            json_object_del(reading->ended, line->id);
        return;
    }
    if (line->role && (line->state == STATE(DONE) || line->state == STATE(REFUSED)))
        note(reading->ended, line->id, 0);
    add_row(reading, line, line->state == STATE(DONE) ? follow_undoing(reading, line) : 0);
}

static bool has_room(const struct reading *reading)
{
    return reading->bytes < ANSWER_BYTES &&
           (json_int_t)json_array_size(reading->rows) < reading->max;
}

static int read_chunk(struct reading *reading, int64_t oldest, struct wf_error *error)
{
    const char *scope = reading->question->association;
    g_autofree char *name = g_strconcat(STAFF_LOG, scope, NULL);
    uint64_t last = 0;
    reading->first = MAX(reading->number - CHUNK + 1, oldest);
    memset(reading->chunk, 0, sizeof reading->chunk);
    wf_arena_clear(&reading->arena);
    if (wf_store_log(wf_worker_store(reading->intake->worker), wf_partition(scope), name,
                     (uint64_t)reading->first - 1, CHUNK, take_entry, reading, &last, error))
        return -1;
    while (reading->number >= reading->first && has_room(reading))
        read_line(reading, reading->chunk[reading->number-- - reading->first]);
    return reading->has_failed ? -1 : 0;
}

int staff_log_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    int64_t count = ((const struct staff_log_state *)state)->count,
            oldest = MAX(count - STAFF_LOG_KEPT + 1, 1);
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    json_auto_t *rows = json_array();
    json_auto_t *ended = json_object();
    json_auto_t *undone = json_object();
    struct reading reading = {.intake = service,
                              .question = question,
                              .error = error,
                              .word = "",
                              .about = "",
                              .max = ANSWER_BYTES,
                              .number = count,
                              .rows = rows,
                              .ended = ended,
                              .undone = undone};
    int result = 0;
    (void)worker;
    if (strcmp(id, question->association) != 0 || question->role & (STAFF_REVIEWER | STAFF_ADVISOR))
        return wf_fail(error, WF_DENIED, "this record is not yours");
    json_t *after = json_object_get(asked, "after");
    if (json_unpack(asked, "{s?s, s?s, s?I, s?I, s?I, s?I}", "word", &reading.word, "about",
                    &reading.about, "roles", &reading.roles, "since", &reading.since, "afterWall",
                    &reading.after_wall, "limit", &reading.max) ||
        (json_is_array(after) &&
         json_unpack(after, "[I, o, o]", &reading.number, &reading.ended, &reading.undone)))
        return wf_fail(error, WF_INVALID, "the arguments cannot be read");
    wf_arena_init(&reading.arena, CHUNK * 5 * WF_KIB);
    for (int i = 0; !result && i < CHUNKS_MAX && reading.number >= oldest && has_room(&reading);
         i++)
        result = read_chunk(&reading, oldest, error);
    wf_arena_fini(&reading.arena);
    if (result ||
        staff_log_screen(service, question, reading.word[0] || reading.roles, rows, error))
        return -1;
    json_auto_t *answer = json_pack("{s:O}", "rows", rows);
    if (reading.broken_at)
        wf_put_number(answer, "brokenAt", reading.broken_at);
    if (reading.number >= oldest)
        wf_put(answer, "next",
               json_pack("[I, O, O]", reading.number, reading.ended, reading.undone));
    wf_json_dump(answer, reply);
    return result;
}
