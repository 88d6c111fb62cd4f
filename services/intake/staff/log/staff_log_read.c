/* Reading the Record, newest first and in slices.
 *
 * Arguments: {word?, about?, roles?, since?, afterWall?, most?, next?}.  Answer: {rows, next?, brokenAt?}.
 * `next` carries what newer entries said about older ones: which have ended, and which were undone. */
#include "staff_log.h"

#include "outcome_plan.h"
#include "wf_json.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define STATE(name) ENDORSE__V1__DEED_STATE__DEED_##name
enum { CHUNK = 128, CHUNKS_MOST = 16, ROW_BYTES = 200, ANSWER_BYTES = 40 * 1024, OPEN_MOST = 64 };

struct reading {
    const struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
    const char *word, *about;
    json_int_t roles, since, after_wall, most;
    json_int_t number; /* of the next entry; 0: the reading is over */
    json_t *rows, *ended, *undone;
    size_t bytes;
    wf_time
        broken_at; /* when the last good entry before a bad one was written; -1: none has come yet */
    int64_t first; /* number of chunk[0] */
    const Endorse__V1__Deed *chunk[CHUNK];
    struct wf_arena arena;
    struct wf_error *error;
    bool has_failed;
};

static void take_entry(void *context, uint64_t number, struct wf_bytes entry)
{
    struct reading *reading = context;
    int64_t place = (int64_t)number - reading->first;
    uint8_t tag[DEEDS_TAG];
    if (place < 0 || place >= CHUNK || entry.length <= DEEDS_TAG)
        return;
    struct wf_bytes packed = {entry.data + DEEDS_TAG, entry.length - DEEDS_TAG};
    deeds_tag(reading->intake, reading->question->association, (int64_t)number, packed, tag);
    if (memcmp(tag, entry.data, DEEDS_TAG) == 0)
        reading->chunk[place] =
            (const void *)wf_unpack(&endorse__v1__deed__descriptor, packed, &reading->arena);
}

/* Operations reads only the reasons of operations. */
static bool may_read_reason(const struct reading *reading, const Endorse__V1__Deed *deed)
{
    return reading->question->role != STAFF_OPERATIONS || deed->role == STAFF_OPERATIONS ||
           strcmp(deed->association, STAFF_OPS) == 0;
}

/* An entry that is filed elsewhere is also about the one person whom its reason names. */
static bool is_about(const Endorse__V1__Deed *deed, const char *about)
{
    return strcmp(about, deed->about) == 0 ||
           (deed->n_people == 1 && g_str_has_prefix(about, "person/") &&
            strcmp(about + strlen("person/"), deed->people[0]) == 0);
}

static bool is_asked_for(const struct reading *reading, const Endorse__V1__Deed *deed)
{
    uint32_t role = deed->role ? deed->role : STAFF_OPERATIONS;
    return (!reading->roles || reading->roles & role) &&
           (!reading->about[0] || is_about(deed, reading->about));
}

static bool matches(const struct reading *reading, const Endorse__V1__Deed *deed,
                    const char *reason)
{
    if (!is_asked_for(reading, deed))
        return false;
    if (!reading->word[0])
        return true;
    g_autofree char *text = g_strjoin(" ", deed->what, deed->about, deed->result, reason, NULL);
    return g_str_match_string(reading->word, text, TRUE);
}

static json_t *people_of(const Endorse__V1__Deed *deed)
{
    json_t *people = json_array();
    for (size_t i = 0; i < deed->n_people; i++)
        json_array_append_new(people, json_string(deed->people[i]));
    return people;
}

static void add_row(struct reading *reading, const Endorse__V1__Deed *deed, json_int_t undone_at)
{
    struct wf_buffer reason = {0};
    /* Opening takes round trips, so it is left out for entries about someone else. */
    if (is_asked_for(reading, deed) && may_read_reason(reading, deed) && !reading->has_failed)
        reading->has_failed = deeds_open_reason(reading->intake, deed, &reason, reading->error) < 0;
    if (matches(reading, deed, wf_buffer_string(&reason))) {
        json_t *row = json_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "id", deed->id, "actor",
                                deed->actor, "association", deed->association, "what", deed->what,
                                "about", deed->about, "result", deed->result);
        json_member(row, "state", json_integer(deed->state));
        json_member(row, "role", json_integer(deed->role));
        json_member(row, "time", json_integer(deed->time_ms));
        json_member(row, "undoneAt", json_integer(undone_at));
        json_member(row, "reason", json_string(wf_buffer_string(&reason)));
        json_member(row, "isWithheld", json_boolean(deeds_has_reason(deed) && !reason.length));
        json_member(row, "people", people_of(deed)); /* for deeds_screen */
        json_array_append_new(reading->rows, row);
        reading->bytes += ROW_BYTES + protobuf_c_message_get_packed_size(&deed->base);
    }
    wf_buffer_fini(&reason);
}

/* Notes that never find their entry make room, oldest first. */
static void note(json_t *notes, const char *key, wf_time time)
{
    if (json_object_size(notes) >= OPEN_MOST)
        json_object_del(notes, json_object_iter_key(json_object_iter(notes)));
    json_object_set_new(notes, key, json_integer(time));
}

/* Returns when this deed was undone, or 0. */
static json_int_t follow_undoing(struct reading *reading, const Endorse__V1__Deed *deed)
{
    g_autofree char *own = g_strjoin(" ", deed->association, deed->about, deed->what, NULL);
    g_autofree char *other = g_strjoin(" ", deed->association, deed->about, deed->undoes, NULL);
    json_int_t undone_at = json_integer_value(json_object_get(reading->undone, own));
    json_object_del(reading->undone, own);
    if (deed->undoes[0])
        note(reading->undone, other, deed->time_ms);
    return undone_at;
}

static void read_deed(struct reading *reading, const Endorse__V1__Deed *deed)
{
    if (!deed || reading->broken_at < 0)
        reading->broken_at = deed ? deed->time_ms : -1;
    if (!deed)
        return;
    if (deed->time_ms < reading->since || deed->wall_ms < reading->after_wall) {
        reading->number = 0;
        return;
    }
    if (json_object_get(reading->ended, deed->id)) {
        if (deed->state == STATE(BEGUN))
            json_object_del(reading->ended, deed->id);
        return;
    }
    if (deed->role && (deed->state == STATE(DONE) || deed->state == STATE(REFUSED)))
        note(reading->ended, deed->id, 0);
    add_row(reading, deed, deed->state == STATE(DONE) ? follow_undoing(reading, deed) : 0);
}

static bool has_room(const struct reading *reading)
{
    return reading->bytes < ANSWER_BYTES &&
           (json_int_t)json_array_size(reading->rows) < reading->most;
}

static int read_chunk(struct reading *reading, int64_t oldest, struct wf_error *error)
{
    const char *place = reading->question->association;
    g_autofree char *name = g_strconcat(DEEDS_LOG, place, NULL);
    uint64_t last = 0;
    reading->first = MAX(reading->number - CHUNK + 1, oldest);
    memset(reading->chunk, 0, sizeof reading->chunk);
    wf_arena_clear(&reading->arena);
    if (wf_store_log(wf_worker_store(reading->intake->worker), wf_partition(place), name,
                     (uint64_t)reading->first - 1, CHUNK, take_entry, reading, &last, error))
        return -1;
    while (reading->number >= reading->first && has_room(reading))
        read_deed(reading, reading->chunk[reading->number-- - reading->first]);
    return reading->has_failed ? -1 : 0;
}

int deeds_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                 const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    int64_t count = ((const struct deeds_state *)state)->count,
            oldest = MAX(count - DEEDS_KEPT + 1, 1);
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    json_auto_t *rows = json_array();
    json_auto_t *ended = json_object();
    json_auto_t *undone = json_object();
    struct reading reading = {.intake = service,
                              .question = question,
                              .error = error,
                              .word = "",
                              .about = "",
                              .most = ANSWER_BYTES,
                              .number = count,
                              .rows = rows,
                              .ended = ended,
                              .undone = undone};
    int result = 0;
    (void)worker;
    if (strcmp(id, question->association) != 0 || question->role == STAFF_REVIEWER)
        return wf_fail(error, WF_DENIED, "this record is not yours");
    if (json_unpack(asked, "{s?s, s?s, s?I, s?I, s?I, s?I, s?[I, o, o]}", "word", &reading.word,
                    "about", &reading.about, "roles", &reading.roles, "since", &reading.since,
                    "afterWall", &reading.after_wall, "most", &reading.most, "next",
                    &reading.number, &reading.ended, &reading.undone))
        return wf_fail(error, WF_INVALID, "the arguments cannot be read");
    wf_arena_init(&reading.arena, CHUNK * 5 * WF_KIB);
    for (int i = 0; !result && i < CHUNKS_MOST && reading.number >= oldest && has_room(&reading);
         i++)
        result = read_chunk(&reading, oldest, error);
    wf_arena_fini(&reading.arena);
    if (result ||
        deeds_screen(service, question->account, id, reading.word[0] || reading.roles, rows, error))
        return -1;
    json_auto_t *answer =
        json_pack("{s:O, s:I}", "rows", rows, "brokenAt", (json_int_t)reading.broken_at);
    if (reading.number >= oldest)
        json_member(answer, "next",
                    json_pack("[I, O, O]", reading.number, reading.ended, reading.undone));
    wf_json_dump(answer, reply);
    return result;
}
