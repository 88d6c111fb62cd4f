/* Stored fields of a reader: "head", one for each session and one for each line of the list. */
#include "desk_service.h"

#include "record_words.h"

/* A reader's lists end at the first free slot; record tables need counts. */
struct counted {
    struct desk_reader_state reader;
    int32_t line_count, session_count;
};

static const struct record_member head_rows[] = {
    RECORD(1, INT, counted, reader.state),
    RECORD(2, INT, counted, reader.link_highest),
    RECORD(3, LONG, counted, reader.links_used),
    RECORD(4, LONG, counted, reader.link_asked_at),
};
static const struct record_member session_rows[] = {
    RECORD(1, BYTES, desk_reader_session, sha256),
    RECORD(2, LONG, desk_reader_session, until),
};
static const struct record_member line_rows[] = {
    RECORD(1, TEXT, desk_reader_seat, code),
    RECORD(2, TEXT, desk_reader_seat, state),
    RECORD(3, DATE, desk_reader_seat, due),
    RECORD(4, DATE, desk_reader_seat, respond_by),
};
static const struct record_collection lists[] = {
    RECORD_COLLECTION("line", counted, line_count, reader.seats, DESK_READER_SEATS_MAX, line_rows,
                      NULL),
    RECORD_COLLECTION("session", counted, session_count, reader.sessions, DESK_READER_SESSIONS_MAX,
                      session_rows, NULL),
};
enum { LISTS = sizeof lists / sizeof lists[0] };

void desk_reader_write(const void *state, struct wf_fields *fields)
{
    struct counted counted = {.reader = *(const struct desk_reader_state *)state};
    if (counted.reader.state == DESK_READER_NEW)
        return;
    while (counted.line_count < DESK_READER_SEATS_MAX &&
           counted.reader.seats[counted.line_count].code[0])
        counted.line_count++;
    while (counted.session_count < DESK_READER_SESSIONS_MAX &&
           counted.reader.sessions[counted.session_count].until)
        counted.session_count++;
    record_write_field(RECORD_TABLE(head_rows), "head", &counted, fields);
    record_write_collections(lists, LISTS, &counted, fields);
}

#include "migrations/desk_reader_format1.def"

int desk_reader_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct counted counted = {0};
    const struct wf_field *head = wf_fields_find(fields, "head");
    int result = 0;
    if (!head)
        return record_read_headless(fields, error);
    if (record_is_words(fields, "head")) {
        result = record_read_words(format_1, sizeof format_1 / sizeof format_1[0], fields, &counted,
                                   error);
        counted.reader.state = DESK_READER_KNOWN;
    } else {
        result = record_read(RECORD_TABLE(head_rows), head->value, &counted, error);
        if (result == 0)
            result = record_read_collections(lists, LISTS, fields, &counted, error);
    }
    *(struct desk_reader_state *)state = counted.reader;
    return result;
}

/* Leaves out the list: only the reader may know how many seats they have. */
void desk_reader_show(const void *state, struct wf_buffer *json)
{
    const struct desk_reader_state *reader = state;
    wf_buffer_format(json, "{\"signedIn\":%s}", reader->sessions[0].until ? "true" : "false");
}
