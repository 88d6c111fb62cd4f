/* Reads and writes a seat's stored state, which is the single field "head". */
#include "desk_service.h"

#include "record_words.h"

static const char *const state_texts[DESK_SEAT_STATE_COUNT] = {
#define DESK_SEAT_STATE(symbol, name) [DESK_SEAT_##symbol] = (name),
#include "desk_seat_states.def"
#undef DESK_SEAT_STATE
};

const char *desk_seat_state_text(enum desk_seat_state_name state)
{
    return state < DESK_SEAT_STATE_COUNT ? state_texts[state] : state_texts[DESK_SEAT_UNKNOWN];
}

static const char *state_name(int state)
{
    return desk_seat_state_text((enum desk_seat_state_name)state);
}

#define CRITERION(at)                                                                              \
    RECORD(30 + 2 * (at), INT, desk_seat_state, pass_rule.weights[at]),                            \
        RECORD(31 + 2 * (at), INT, desk_seat_state, pass_rule.floors[at])
static const struct record_member head_rows[] = {
    RECORD_ENUM(1, desk_seat_state, state, state_name, DESK_SEAT_STATE_COUNT),
    RECORD(2, TEXT, desk_seat_state, reader),
    RECORD(3, TEXT, desk_seat_state, form),
    RECORD(4, TEXT, desk_seat_state, language),
    RECORD(5, BOOL, desk_seat_state, paused),
    RECORD(6, INT, desk_seat_state, text_version),
    RECORD(7, INT, desk_seat_state, text.length),
    RECORD(8, BYTES, desk_seat_state, text.sha256),
    RECORD(9, BYTES, desk_seat_state, text_sha256),
    RECORD(10, DATE, desk_seat_state, respond_by),
    RECORD(11, DATE, desk_seat_state, due),
    RECORD(12, INT, desk_seat_state, sheet_version),
    RECORD(13, INT, desk_seat_state, sheet.length),
    RECORD(14, BYTES, desk_seat_state, sheet.sha256),
    RECORD(15, BYTES, desk_seat_state, sheet_sha256),
    RECORD(16, LONG, desk_seat_state, offered_at),
    RECORD(17, LONG, desk_seat_state, saved_at),
    RECORD(18, LONG, desk_seat_state, locked_at),
    RECORD(19, INT, desk_seat_state, known),
    RECORD(20, BOOL, desk_seat_state, correction_asked),
    RECORD(21, LONG, desk_seat_state, wipe_at),
    RECORD(22, BOOL, desk_seat_state, moved),
    RECORD(23, TEXT, desk_seat_state, answer),
    RECORD(24, BOOL, desk_seat_state, took_time),
    RECORD(25, INT, desk_seat_state, pass_rule.pass_percent),
    RECORD(26, INT, desk_seat_state, pass_rule.total_max),
    CRITERION(0),
    CRITERION(1),
    CRITERION(2),
    CRITERION(3),
    CRITERION(4),
    CRITERION(5),
    CRITERION(6),
    CRITERION(7),
    CRITERION(8),
    CRITERION(9),
    CRITERION(10),
    CRITERION(11),
};
static_assert(WF_EXAM_CRITERIA_MAX == 12, "each criterion needs its rows above");

void desk_seat_write(const void *state, struct wf_fields *fields)
{
    const struct desk_seat_state *seat = state;
    if (seat->state != DESK_SEAT_UNKNOWN)
        record_write_field(RECORD_TABLE(head_rows), "head", seat, fields);
}

#include "migrations/desk_seat_format1.def"

int desk_seat_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *head = wf_fields_find(fields, "head");
    if (!head)
        return 0; /* never offered */
    return record_is_words(fields, "head")
               ? record_read_words(format_1, 1, fields, state, error)
               : record_read(RECORD_TABLE(head_rows), head->value, state, error);
}

void desk_seat_show(const void *state, struct wf_buffer *json)
{
    const struct desk_seat_state *seat = state;
    char due[WF_DATE_TEXT];
    wf_date_format(seat->due, due);
    wf_buffer_format(json,
                     "{\"state\":\"%s\",\"form\":\"%s\",\"paused\":%s,\"textVersion\":%u,"
                     "\"sheetVersion\":%u,\"due\":\"%s\"}",
                     desk_seat_state_text(seat->state), seat->form, seat->paused ? "true" : "false",
                     seat->text_version, seat->sheet_version, due);
}
