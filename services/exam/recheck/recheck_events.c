/* The input side of the release gate's second implementation.  It reads the JSON events of a paper, which give its
 * rounds and any committee's points, and those of each seat, which give its sheet.  recheck_settle then finds the one
 * sheet that counts in each place of each round.  On input that cannot be right, a function records why with
 * recheck_unsound, and returns false. */
#include "recheck_inner.h"

#include <string.h>

/* ---- points ---- */

bool recheck_read_points(const json_t *json, struct recheck_exam *exam,
                         struct recheck_points *points)
{
    const struct recheck_pack *pack = &exam->pack;
    if (json_object_size(json) != pack->criteria_count)
        return recheck_unsound(exam, "a sheet does not have exactly the pack's criteria");
    for (size_t i = 0; i < pack->criteria_count; i++) {
        const struct recheck_criterion *criterion = &pack->criteria[i];
        const json_t *value = json_object_get(json, criterion->name);
        if (!json_is_integer(value))
            return recheck_unsound(exam, "a sheet has no points for %s", criterion->name);
        points->of[i] = json_integer_value(value);
        if (points->of[i] < criterion->min || points->of[i] > criterion->max)
            return recheck_unsound(exam, "points for %s are outside the rubric", criterion->name);
    }
    return true;
}

static const char *type_of(const json_t *event)
{
    const char *type = json_string_value(json_object_get(event, "type"));
    return type ? type : "";
}

static bool is_one_of(const char *type, const char *const *types)
{
    for (; *types; types++) {
        if (strcmp(type, *types) == 0)
            return true;
    }
    return false;
}

/* ---- the paper ---- */

static json_int_t time_of(const json_t *event)
{
    return json_integer_value(json_object_get(event, "at"));
}

static bool begin_round(struct recheck_exam *exam)
{
    if (exam->round_count == RECHECK_ROUNDS)
        return recheck_unsound(exam, "more than %d rounds", RECHECK_ROUNDS);
    exam->round_count++;
    return true;
}

static bool take_appeal(const json_t *event, struct recheck_exam *exam)
{
    const char *kind = json_string_value(json_object_get(event, "kind"));
    if (kind && strcmp(kind, "clerical") == 0)
        return true;
    if (!kind || strcmp(kind, "rescore") != 0)
        return recheck_unsound(exam, "an appeal is neither clerical nor rescore");
    return begin_round(exam);
}

/* A vote with "scores" makes a new proposal and restarts the count; one without supports the last proposal.  The
 * proposal is the round's split (the committee's result) while a quorum of different members has voted for it. */
static bool take_vote(const json_t *event, struct recheck_exam *exam)
{
    struct recheck_round *round = &exam->rounds[exam->round_count - 1];
    const json_t *scores = json_object_get(event, "scores");
    const char *member = json_string_value(json_object_get(event, "member"));
    json_int_t quorum = json_integer_value(json_object_get(event, "quorum"));
    if (!member || quorum < 1 || (!scores && round->voter_count == 0))
        return recheck_unsound(exam, "a vote lacks its member, its quorum, or a proposal");
    if (scores && !recheck_read_points(scores, exam, &round->proposed))
        return false;
    if (scores)
        round->voter_count = 0;
    size_t at = 0;
    while (at < round->voter_count && strcmp(round->voters[at], member) != 0)
        at++;
    if (at == round->voter_count && at < RECHECK_VOTERS)
        round->voters[round->voter_count++] = member;
    round->has_split = round->voter_count >= (size_t)quorum;
    round->split = round->proposed;
    return true;
}

static bool take_paper_event(const json_t *event, bool is_first, struct recheck_exam *exam)
{
    const char *type = type_of(event);
    if (is_first != (strcmp(type, "sealed") == 0))
        return recheck_unsound(exam,
                               "sealing must be the paper's first event, and happen only once");
    if (is_first) {
        exam->round_count = 1;
        return true;
    }
    struct recheck_round *round = &exam->rounds[exam->round_count - 1];
    /* A round that a reread ends counts only as it was at its last appeal, and not at all if it had none. */
    if (strcmp(type, "reread") == 0) {
        round->is_reread = true;
        round->has_split &= round->is_appealed;
        return begin_round(exam);
    }
    if (strcmp(type, "appealed") == 0) {
        round->is_appealed = true;
        round->is_dropped = json_is_true(json_object_get(event, "by_office"));
        round->appealed_at = time_of(event);
        return take_appeal(event, exam);
    }
    if (strcmp(type, "voted") == 0)
        return take_vote(event, exam);
    if (strcmp(type, "voided") == 0)
        return recheck_unsound(exam, "the paper is voided");
    if (strcmp(type, "split") != 0)
        return recheck_unsound(exam, "the paper has an event of unknown type");
    round->has_split = true;
    return recheck_read_points(json_object_get(event, "scores"), exam, &round->split);
}

static bool read_paper(const json_t *events, struct recheck_exam *exam)
{
    if (json_array_size(events) == 0)
        return recheck_unsound(exam, "the paper has no events");
    for (size_t i = 0; i < json_array_size(events); i++) {
        if (!take_paper_event(json_array_get(events, i), i == 0, exam))
            return false;
    }
    return true;
}

/* ---- a seat ---- */

static bool take_name(const json_t *json, const char *member, struct recheck_exam *exam,
                      char name[static RECHECK_NAME])
{
    const char *text = json_string_value(json_object_get(json, member));
    if (!text || !text[0] || strlen(text) >= RECHECK_NAME)
        return recheck_unsound(exam, "a seat has no \"%s\"", member);
    memcpy(name, text, strlen(text) + 1);
    return true;
}

static bool take_wanted(const json_t *event, struct recheck_exam *exam, struct recheck_seat *seat)
{
    const json_t *place = json_object_get(event, "place"), *round = json_object_get(event, "round");
    seat->place = json_integer_value(place);
    seat->round = json_integer_value(round);
    if (seat->place < 1 || seat->place > RECHECK_SLOTS)
        return recheck_unsound(exam, "seat %s has an impossible place", seat->code);
    if (seat->round < 1 || (size_t)seat->round > exam->round_count)
        return recheck_unsound(exam, "seat %s is of a round that has not begun", seat->code);
    return take_name(event, "reader", exam, seat->reader);
}

static bool take_seat_event(const json_t *event, struct recheck_exam *exam,
                            struct recheck_seat *seat)
{
    static const char *const leaving[] = {"declined", "recused", "closed", "set-aside", NULL};
    static const char *const without_effect[] = {"accepted",
                                                 "opened",
                                                 "questioned",
                                                 "correction-requested",
                                                 "correction-approved",
                                                 "paused",
                                                 "resumed",
                                                 "counted",
                                                 NULL};
    const char *type = type_of(event);
    const struct recheck_round *round = &exam->rounds[seat->round - 1];
    /* In a round that was reread, ignore the events after its last appeal, or all if it had none. */
    if (round->is_reread && (!round->is_appealed || time_of(event) > round->appealed_at))
        return true;
    if (strcmp(type, "submitted") == 0) {
        seat->has_sheet = true;
        return recheck_read_points(json_object_get(event, "scores"), exam, &seat->sheet);
    }
    if (strcmp(type, "correct") == 0) {
        seat->has_sheet = false;
        return true;
    }
    if (strcmp(type, "known") == 0) {
        const char *known = json_string_value(json_object_get(event, "known"));
        if (known && strcmp(known, "yes") == 0 && !round->is_appealed)
            seat->is_out = true;
        return true;
    }
    if (is_one_of(type, leaving)) {
        seat->is_out = true;
        return true;
    }
    return is_one_of(type, without_effect) ||
           recheck_unsound(exam, "seat %s has an event of unknown type", seat->code);
}

static bool read_seat(const json_t *json, struct recheck_exam *exam, struct recheck_seat *seat)
{
    const json_t *events = json_object_get(json, "events");
    if (!take_name(json, "code", exam, seat->code))
        return false;
    for (size_t i = 0; i < json_array_size(events); i++) {
        const json_t *event = json_array_get(events, i);
        if ((i == 0) != (strcmp(type_of(event), "wanted") == 0))
            return recheck_unsound(
                exam, "`wanted` must be the first event of seat %s, and happen only once",
                seat->code);
        if (!(i == 0 ? take_wanted(event, exam, seat) : take_seat_event(event, exam, seat)))
            return false;
    }
    return json_array_size(events) > 0 ||
           recheck_unsound(exam, "seat %s has no events", seat->code);
}

bool recheck_read(const json_t *json, struct recheck_exam *exam)
{
    const json_t *seats = json_object_get(json, "seats");
    if (!recheck_read_pack(json_object_get(json, "pack"), exam) ||
        !read_paper(json_object_get(json, "paper"), exam))
        return false;
    if (!json_is_array(seats) || json_array_size(seats) > RECHECK_SEATS)
        return recheck_unsound(exam, "\"seats\" is not a list of at most %d", RECHECK_SEATS);
    for (size_t i = 0; i < json_array_size(seats); i++) {
        if (!read_seat(json_array_get(seats, i), exam, &exam->seats[exam->seat_count++]))
            return false;
    }
    return true;
}

/* ---- which count ---- */

static bool has_unique_reader_and_code(struct recheck_exam *exam, size_t number)
{
    const struct recheck_seat *seat = &exam->seats[number];
    for (size_t i = 0; i < number; i++) {
        if (strcmp(exam->seats[i].reader, seat->reader) == 0)
            return recheck_unsound(exam, "one reader has seats %s and %s", exam->seats[i].code,
                                   seat->code);
        if (strcmp(exam->seats[i].code, seat->code) == 0)
            return recheck_unsound(exam, "two seats are named %s", seat->code);
    }
    return true;
}

bool recheck_settle(struct recheck_exam *exam)
{
    for (size_t i = 0; i < exam->seat_count; i++) {
        const struct recheck_seat *seat = &exam->seats[i];
        if (!has_unique_reader_and_code(exam, i))
            return false;
        if (seat->is_out || !seat->has_sheet)
            continue;
        const struct recheck_seat **in = &exam->rounds[seat->round - 1].in[seat->place - 1];
        if (*in)
            return recheck_unsound(exam, "seats %s and %s both count in one place", (*in)->code,
                                   seat->code);
        *in = seat;
    }
    return true;
}
