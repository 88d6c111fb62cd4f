/* How a seat, a paper, and an operator's card are stored; pool_records.c does the same for the pool.  A state is a few
 * named fields, such as "head" and "pack".  Each field is written and read from a table, whose RECORD rows give a
 * member's stored number, its type, and its place in the struct.  Stored data depends on these numbers and names, so
 * never change one. */
#include "exam_stored_fields.h"

#include <string.h>

static_assert(
    WF_EXAM_CRITERIA_MAX == 12,
    "each criterion needs its rows in a pack, a sheet, a result, a split, and a proposal");

/* ---- the rule pack, which is fixed when the paper arrives ---- */

#define CRITERION(first, index)                                                                    \
    RECORD(first, TEXT, adjudicate_pack, criteria[index].name),                                    \
        RECORD(first + 1, INT, adjudicate_pack, criteria[index].min),                              \
        RECORD(first + 2, INT, adjudicate_pack, criteria[index].max),                              \
        RECORD(first + 3, INT, adjudicate_pack, criteria[index].weight),                           \
        RECORD(first + 4, INT, adjudicate_pack, criteria[index].floor),                            \
        RECORD(first + 5, BOOL, adjudicate_pack, criteria[index].core)

static const struct record_member pack_rows[] = {
    RECORD(1, TEXT, adjudicate_pack, name),
    RECORD(2, INT, adjudicate_pack, version),
    RECORD(3, INT, adjudicate_pack, criteria_count),
    RECORD(4, INT, adjudicate_pack, total_column),
    RECORD(5, INT, adjudicate_pack, total_min),
    RECORD(6, INT, adjudicate_pack, total_max),
    RECORD(7, BOOL, adjudicate_pack, unit_criterion),
    RECORD(8, BOOL, adjudicate_pack, unit_total),
    RECORD(9, INT, adjudicate_pack, criterion_tolerance),
    RECORD(10, INT, adjudicate_pack, total_tolerance),
    RECORD(11, INT, adjudicate_pack, cusp),
    RECORD(12, INT, adjudicate_pack, cusp_level),
    RECORD(13, INT, adjudicate_pack, within),
    RECORD(14, INT, adjudicate_pack, combine),
    RECORD(15, INT, adjudicate_pack, absent),
    RECORD(16, INT, adjudicate_pack, unasked),
    RECORD(17, INT, adjudicate_pack, committee_span),
    RECORD(18, INT, adjudicate_pack, pass_percent),
    RECORD(19, INT, adjudicate_pack, part_one_percent),
    RECORD(20, BOOL, adjudicate_pack, carry_forward),
    RECORD(21, BOOL, adjudicate_pack, never_lower),
    CRITERION(30, 0),
    CRITERION(40, 1),
    CRITERION(50, 2),
    CRITERION(60, 3),
    CRITERION(70, 4),
    CRITERION(80, 5),
    CRITERION(90, 6),
    CRITERION(100, 7),
    CRITERION(110, 8),
    CRITERION(120, 9),
    CRITERION(130, 10),
    CRITERION(140, 11),
};

void exam_pack_write(const struct adjudicate_pack *pack, struct wf_buffer *bytes)
{
    record_write(RECORD_TABLE(pack_rows), pack, bytes);
}

int exam_pack_read(struct wf_bytes bytes, struct adjudicate_pack *pack, struct wf_error *error)
{
    if (record_read(RECORD_TABLE(pack_rows), bytes, pack, error))
        return -1;
    if (pack->criteria_count < 0 || pack->criteria_count > WF_EXAM_CRITERIA_MAX)
        return wf_fail(error, WF_BROKEN, "a stored rule pack has %d criteria",
                       pack->criteria_count);
    return 0;
}

/* Reads the record in the named field.  If there is no such field, the object is unchanged. */
static int read_field(const struct wf_fields *fields, const char *name, struct record_table table,
                      void *object, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, name);
    if (!field && strcmp(name, "head") == 0)
        return record_read_headless(fields, error);
    return field ? record_read(table, field->value, object, error) : 0;
}

/* ---- sheets ---- */

#define COMMENT(object, index) RECORD(110 + index, TEXT, object, sheet.comments[index].code)
#define FIVE_COMMENTS(object, first)                                                               \
    COMMENT(object, first), COMMENT(object, first + 1), COMMENT(object, first + 2),                \
        COMMENT(object, first + 3), COMMENT(object, first + 4)
#define SHEET(object)                                                                              \
    RECORD(100, INT, object, sheet.version), RECORD(101, INT, object, sheet.text_version),         \
        RECORD(102, INT, object, sheet.points[0]), RECORD(103, INT, object, sheet.points[1]),      \
        RECORD(104, INT, object, sheet.points[2]), RECORD(105, INT, object, sheet.points[3]),      \
        RECORD(106, INT, object, sheet.points[4]), RECORD(107, INT, object, sheet.points[5]),      \
        RECORD(108, BYTES, object, sheet.sha256), RECORD(109, INT, object, sheet.comment_count),   \
        FIVE_COMMENTS(object, 0), FIVE_COMMENTS(object, 5), FIVE_COMMENTS(object, 10),             \
        FIVE_COMMENTS(object, 15), FIVE_COMMENTS(object, 20), FIVE_COMMENTS(object, 25),           \
        FIVE_COMMENTS(object, 30), FIVE_COMMENTS(object, 35),                                      \
        RECORD(150, INT, object, sheet.points[6]), RECORD(151, INT, object, sheet.points[7]),      \
        RECORD(152, INT, object, sheet.points[8]), RECORD(153, INT, object, sheet.points[9]),      \
        RECORD(154, INT, object, sheet.points[10]), RECORD(155, INT, object, sheet.points[11])

/* ---- seat ---- */

static const struct record_member seat_rows[] = {
    RECORD_ENUM(1, seat, state, seat_state_name, SEAT_STATE_COUNT),
    RECORD(2, TEXT, seat, handle),
    RECORD(3, TEXT, seat, reader),
    RECORD(4, INT, seat, place),
    RECORD(5, INT, seat, round),
    RECORD(6, BOOL, seat, calibration),
    RECORD(7, LONG, seat, key_hundredths),
    RECORD(8, INT, seat, text_version),
    RECORD(9, LONG, seat, offered_at),
    RECORD(10, LONG, seat, respond_until),
    RECORD(11, LONG, seat, due_until),
    RECORD(12, INT, seat, reminders),
    RECORD(13, INT, seat, points_passed),
    RECORD(14, LONG, seat, paused_at),
    RECORD(15, BOOL, seat, correction_wanted),
    RECORD(16, INT, seat, known),
    RECORD(17, LONG, seat, judge_at),
    RECORD(18, LONG, seat, locked_at),
    RECORD(19, BOOL, seat, forgotten),
    RECORD(20, INT, seat, notice.due),
    RECORD(21, LONG, seat, notice.due_until),
    RECORD(22, BOOL, seat, notice.waiting),
    RECORD(23, LONG, seat, reminded_at),
    RECORD(24, LONG, seat, asked_at),
    RECORD(25, BOOL, seat, released),
    RECORD(26, BOOL, seat, is_left_out),
    RECORD(27, LONG, seat, replace_at),
    RECORD(28, LONG, seat, overdue_at),
};
static const struct record_member seat_sheet_rows[] = {
    RECORD(1, TEXT, seat, words.feedback),
    RECORD(2, TEXT, seat, words.committee_note),
    SHEET(seat),
};

void seat_write(const void *state, struct wf_fields *fields)
{
    const struct seat *seat = state;
    if (seat->state == SEAT_UNKNOWN)
        return;
    record_write_field(RECORD_TABLE(seat_rows), "head", seat, fields);
    record_write_field(RECORD_TABLE(pack_rows), "pack", &seat->pack, fields);
    if (seat->sheet.version)
        record_write_field(RECORD_TABLE(seat_sheet_rows), "sheet", seat, fields);
    wf_fields_sort(fields);
}

int seat_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct seat *seat = state;
    if (read_field(fields, "head", RECORD_TABLE(seat_rows), seat, error) ||
        read_field(fields, "pack", RECORD_TABLE(pack_rows), &seat->pack, error))
        return -1;
    return read_field(fields, "sheet", RECORD_TABLE(seat_sheet_rows), seat, error);
}

/* ---- paper ---- */

#define RESULT(first, object, member)                                                              \
    RECORD(first, BOOL, object, member.decided), RECORD(first + 1, INT, object, member.path),      \
        RECORD(first + 2, BOOL, object, member.by_committee),                                      \
        RECORD(first + 3, BOOL, object, member.kept),                                              \
        RECORD(first + 4, LONG, object, member.score),                                             \
        RECORD(first + 5, BOOL, object, member.passed),                                            \
        RECORD(first + 6, LONG, object, member.criteria[0]),                                       \
        RECORD(first + 7, LONG, object, member.criteria[1]),                                       \
        RECORD(first + 8, LONG, object, member.criteria[2]),                                       \
        RECORD(first + 9, LONG, object, member.criteria[3]),                                       \
        RECORD(first + 10, LONG, object, member.criteria[4]),                                      \
        RECORD(first + 11, LONG, object, member.criteria[5]),                                      \
        RECORD(first + 12, LONG, object, member.criteria[6]),                                      \
        RECORD(first + 13, LONG, object, member.criteria[7]),                                      \
        RECORD(first + 14, LONG, object, member.criteria[8]),                                      \
        RECORD(first + 15, LONG, object, member.criteria[9]),                                      \
        RECORD(first + 16, LONG, object, member.criteria[10]),                                     \
        RECORD(first + 17, LONG, object, member.criteria[11])

static const struct record_member paper_rows[] = {
    RECORD_ENUM(1, paper, state, paper_state_name, PAPER_STATE_COUNT),
    RECORD(2, INT, paper, category),
    RECORD(3, INT, paper, age_line),
    RECORD(4, TEXT, paper, form),
    RECORD(5, TEXT, paper, language),
    RECORD(6, INT, paper, text_version),
    RECORD(7, BYTES, paper, text_sha256),
    RECORD(8, LONG, paper, sealed_at),
    RECORD(9, INT, paper, round),
    RECORD(10, INT, paper, resolution),
    RECORD(11, LONG, paper, seen),
    RECORD(12, BOOL, paper, suspended),
    RECORD(13, BOOL, paper, paused),
    RECORD(14, BOOL, paper, third),
    RECORD(15, BOOL, paper, third_lost),
    RECORD(16, BOOL, paper, certified),
    RECORD(17, TEXT, paper, certificate),
    RECORD_ENUM(18, paper, reported, paper_state_name, PAPER_STATE_COUNT),
    RECORD(19, LONG, paper, since),
    RECORD(20, LONG, paper, resolved_at),
    RECORD(21, LONG, paper, gate_at),
    RECORD(22, TEXT, paper, gate_why),
    RECORD(23, BOOL, paper, has_split),
    RECORD(24, INT, paper, split[0]),
    RECORD(25, INT, paper, split[1]),
    RECORD(26, INT, paper, split[2]),
    RECORD(27, INT, paper, split[3]),
    RECORD(28, INT, paper, split[4]),
    RECORD(29, INT, paper, split[5]),
    RECORD(30, LONG, paper, released_at),
    RECORD(31, BOOL, paper, forgotten),
    RECORD(32, BOOL, paper, recounted),
    RECORD(33, INT, paper, missed),
    RECORD(34, BOOL, paper, rereading),
    RESULT(40, paper, result),
    RESULT(60, paper, earlier),
    RECORD(80, INT, paper, proposal.number),
    RECORD(81, BOOL, paper, proposal.stands),
    RECORD(82, TEXT, paper, proposal.reason),
    RECORD(83, INT, paper, proposal.points[0]),
    RECORD(84, INT, paper, proposal.points[1]),
    RECORD(85, INT, paper, proposal.points[2]),
    RECORD(86, INT, paper, proposal.points[3]),
    RECORD(87, INT, paper, proposal.points[4]),
    RECORD(88, INT, paper, proposal.points[5]),
    RECORD(90, LONG, paper, waits_since[PAPER_WAITS_READER]),
    RECORD(91, LONG, paper, waits_since[PAPER_WAITS_ANSWER]),
    RECORD(92, LONG, paper, waits_since[PAPER_WAITS_COMMITTEE]),
    RECORD(93, LONG, paper, waits_since[PAPER_WAITS_GATE]),
    RECORD(94, LONG, paper, waits_since[PAPER_WAITS_CORRECTION]),
    RECORD(95, LONG, paper, waits_since[PAPER_WAITS_REDACTOR]),
    RECORD(96, LONG, paper, waits_since[PAPER_WAITS_HOLD]),
    RECORD(106, INT, paper, split[6]),
    RECORD(107, INT, paper, split[7]),
    RECORD(108, INT, paper, split[8]),
    RECORD(109, INT, paper, split[9]),
    RECORD(110, INT, paper, split[10]),
    RECORD(111, INT, paper, split[11]),
    RECORD(126, INT, paper, proposal.points[6]),
    RECORD(127, INT, paper, proposal.points[7]),
    RECORD(128, INT, paper, proposal.points[8]),
    RECORD(129, INT, paper, proposal.points[9]),
    RECORD(130, INT, paper, proposal.points[10]),
    RECORD(131, INT, paper, proposal.points[11]),
};
static const struct record_member feedback_rows[] = {
    RECORD(1, INT, paper_feedback, round),       RECORD(2, INT, paper_feedback, version),
    RECORD(3, BOOL, paper_feedback, is_done),    RECORD(4, BOOL, paper_feedback, was_sent),
    RECORD(5, LONG, paper_feedback, send_at),    RECORD(6, TEXT, paper_feedback, text),
    RECORD(7, BOOL, paper_feedback, is_earlier),
};
static const struct record_member token_rows[] = {
    RECORD(1, INT, exam_token, kind),
    RECORD(2, BYTES, exam_token, bytes),
};
static const struct record_member paper_seat_rows[] = {
    RECORD(1, TEXT, paper_seat, code),          RECORD(2, TEXT, paper_seat, reader),
    RECORD(3, INT, paper_seat, place),          RECORD(4, INT, paper_seat, round),
    RECORD(5, INT, paper_seat, state),          RECORD(6, BOOL, paper_seat, counted),
    RECORD(7, INT, paper_seat, known),          RECORD(8, BOOL, paper_seat, asking),
    RECORD(9, BOOL, paper_seat, is_late_doubt), RECORD(10, BOOL, paper_seat, doubts),
    RECORD(11, BOOL, paper_seat, avoids),       RECORD(12, BOOL, paper_seat, has_feedback),
    RECORD(13, BOOL, paper_seat, is_source),    SHEET(paper_seat),
};
static const struct record_member lent_rows[] = {
    RECORD(1, TEXT, paper_lent, code),
    RECORD(2, TEXT, paper_lent, reader),
};
static const struct record_member operator_id_rows[] = {RECORD(1, TEXT, paper_operator, id)};
static const struct record_member pin_rows[] = {
    RECORD(1, TEXT, paper_pin, reader),
    RECORD(2, TEXT, paper_pin, by),
    RECORD(3, INT, paper_pin, roles),
    RECORD(4, BOOL, paper_pin, settled),
};
static const struct record_collection paper_collections[] = {
    RECORD_COLLECTION("excluded", paper, excluded_count, excluded, PAPER_EXCLUDED_MAX,
                      operator_id_rows, NULL),
    RECORD_COLLECTION("lent", paper, lent_count, lent, EXAM_LENT_MAX, lent_rows, NULL),
    RECORD_COLLECTION("pin", paper, pin_count, pins, PAPER_PINS_MAX, pin_rows, NULL),
    RECORD_COLLECTION("seat", paper, seat_count, seats, PAPER_SEATS_MAX, paper_seat_rows, NULL),
    RECORD_COLLECTION("token", paper, token_count, tokens, EXAM_TOKENS_MAX, token_rows, NULL),
    RECORD_COLLECTION("vote", paper, vote_count, votes, PAPER_MEMBERS_MAX, operator_id_rows, NULL),
};
enum { PAPER_COLLECTIONS = sizeof paper_collections / sizeof paper_collections[0] };

void paper_write(const void *state, struct wf_fields *fields)
{
    const struct paper *paper = state;
    record_write_field(RECORD_TABLE(paper_rows), "head", paper, fields);
    record_write_field(RECORD_TABLE(pack_rows), "pack", &paper->pack, fields);
    if (paper->feedback.version)
        record_write_field(RECORD_TABLE(feedback_rows), "feedback", &paper->feedback, fields);
    record_write_collections(paper_collections, PAPER_COLLECTIONS, paper, fields);
    wf_fields_sort(fields);
}

int paper_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct paper *paper = state;
    if (fields->count == 0)
        return 0;
    if (read_field(fields, "head", RECORD_TABLE(paper_rows), paper, error) ||
        read_field(fields, "pack", RECORD_TABLE(pack_rows), &paper->pack, error) ||
        read_field(fields, "feedback", RECORD_TABLE(feedback_rows), &paper->feedback, error))
        return -1;
    return record_read_collections(paper_collections, PAPER_COLLECTIONS, fields, paper, error);
}

/* ---- operator ---- */

static const struct record_member operator_rows[] = {
    RECORD(1, BOOL, exam_operator_card, known),
    RECORD(2, INT, exam_operator_card, roles),
    RECORD(3, BYTES, exam_operator_card, public_key),
    RECORD(4, BOOL, exam_operator_card, revoked),
};

void exam_operator_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(operator_rows), "head", state, fields);
    wf_fields_sort(fields);
}

int exam_operator_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    return read_field(fields, "head", RECORD_TABLE(operator_rows), state, error);
}
