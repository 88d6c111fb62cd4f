/* Decides the life of one exam paper, without any I/O.  Intake sends the sealed text, and the pool chooses readers for
 * places 1 and 2.  Each reader gets a seat, which reports back with a sheet of scores.  If the two sheets disagree, a
 * third reader or a committee decides.  After a hold, the release gate recomputes the result, and the paper is
 * released.  An appeal can start a new round, and a released paper can be "lent" to other readers to calibrate them.
 *
 * paper_step runs the rule_ function that paper_transitions.def names for the event and the state.  A rule changes
 * `turn->after` and notes in `turn->effects` what paper_plan.c must send: "orders" go to seats, and `needs` sends the
 * pool the paper's current places. */
#include "paper_core.h"

#include "wf_grid.h"

struct paper_turn {
    const struct exam_policy *policy;
    const struct paper_event *event;
    wf_time now;
    struct paper *after;
    struct paper_effects *effects;
};

const char *paper_state_name(int state)
{
    static const char *const names[PAPER_STATE_COUNT] = {
#define PAPER_STATE(symbol, name, word) [PAPER_##symbol] = name,
#include "paper_states.def"
#undef PAPER_STATE
    };
    return names[state];
}

static const char *word_of(enum paper_state_id state)
{
    static const char *const words[PAPER_STATE_COUNT] = {
#define PAPER_STATE(symbol, name, word) [PAPER_##symbol] = word,
#include "paper_states.def"
#undef PAPER_STATE
    };
    return words[state];
}

/* A suspended paper is reported as held, unless it is released or void. */
static enum paper_state_id reported_state(const struct paper *paper)
{
    bool over = paper->state == PAPER_RELEASED || paper->state == PAPER_VOID;
    return paper->suspended && !over ? PAPER_HELD : paper->state;
}

const char *paper_word(const struct paper *paper)
{
    return word_of(reported_state(paper));
}

/* ---- time ---- */

static bool all_attested(const struct paper *paper)
{
    for (int32_t i = 0; i < paper->seat_count; i++) {
        const struct paper_seat *seat = &paper->seats[i];
        bool is_counted = seat->round == paper->round && seat->counted;
        if (is_counted && seat->state == PAPER_SEAT_LOCKED && !seat->known)
            return false;
    }
    return true;
}

/* The hold lasts gate_hold_hours. If a counted reader has not yet said whether they know the writer, it lasts
 * attestation_hours, if that is longer. */
static wf_time end_of_hold(const struct exam_policy *policy, const struct paper *paper)
{
    wf_time min = paper->resolved_at + policy->gate_hold_hours * WF_HOUR;
    wf_time max = paper->resolved_at + policy->attestation_hours * WF_HOUR;
    return all_attested(paper) || max < min ? min : max;
}

static wf_time end_of_keeping(const struct exam_policy *policy, const struct paper *paper)
{
    wf_time since =
        paper->released_at > paper->resolved_at ? paper->released_at : paper->resolved_at;
    return paper->forgotten || !policy->keep_text_days
               ? WF_NEVER
               : since + (policy->keep_text_days + EXAM_LATE_APPEAL_DAYS) * WF_DAY;
}

/* A resolved paper asks the gate when its hold ends, and again each minute without an answer. A paper that the gate
 * holds asks again daily, and a released one waits until its text is dropped. */
static wf_time deadline_of_state(const struct exam_policy *policy, const struct paper *paper)
{
    if (paper->suspended || paper_is_asked(paper))
        return WF_NEVER;
    if (paper->state == PAPER_HELD)
        return paper->gate_at + WF_DAY;
    if (paper->state == PAPER_RELEASED)
        return end_of_keeping(policy, paper);
    if (paper->state != PAPER_RESOLVED)
        return WF_NEVER;
    wf_time hold = end_of_hold(policy, paper);
    return paper->gate_at && paper->gate_at + WF_MINUTE > hold ? paper->gate_at + WF_MINUTE : hold;
}

/* Feedback waits while an operator holds the paper, but not for an appeal. */
static wf_time deadline_of_feedback(const struct paper *paper)
{
    return paper->feedback.send_at && !paper->suspended ? paper->feedback.send_at : WF_NEVER;
}

wf_time paper_next_deadline(const void *policy, const void *state)
{
    wf_time own = deadline_of_state(policy, state), feedback = deadline_of_feedback(state);
    return feedback < own ? feedback : own;
}

/* ---- seats ---- */

bool paper_leaves_out(const struct paper_seat *seat)
{
    return seat->avoids && seat->state == PAPER_SEAT_LOCKED;
}

int32_t paper_seat_at(const struct paper *paper, int32_t place)
{
    for (int32_t i = paper->seat_count - 1; i >= 0; i--) {
        const struct paper_seat *seat = &paper->seats[i];
        if (seat->round == paper->round && seat->place == place &&
            seat->state <= PAPER_SEAT_LOCKED && !paper_leaves_out(seat))
            return i;
    }
    return -1;
}

bool paper_ever_seated(const struct paper *paper, const char *reader)
{
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (strcmp(paper->seats[i].reader, reader) == 0)
            return true;
    for (int32_t i = 0; i < paper->lent_count; i++)
        if (strcmp(paper->lent[i].reader, reader) == 0)
            return true;
    return false;
}

bool paper_lacks(const struct paper *paper)
{
    bool pair = paper_seat_at(paper, 1) < 0 || paper_seat_at(paper, 2) < 0;
    return pair || (paper->third && !paper->third_lost && paper_seat_at(paper, 3) < 0);
}

bool paper_is_reading(const struct paper *paper)
{
    return paper->state >= PAPER_ASSIGNING && paper->state <= PAPER_IN_THIRD;
}

bool paper_is_in_recount(const struct paper *paper)
{
    return paper->recounted && paper->result.decided;
}

static void paper_order(const struct paper_turn *turn, const char *code, enum paper_order_kind kind,
                        const char *why)
{
    struct paper_effects *effects = turn->effects;
    if (effects->order_count == PAPER_ORDERS_MAX)
        return;
    struct paper_order *order = &effects->orders[effects->order_count++];
    memcpy(order->code, code, sizeof order->code);
    order->kind = kind;
    memcpy(order->why, why, strlen(why) + 1);
}

/* Sets the state of a paper whose round has no result yet, from the places that are filled. */
static void set_reading_state(struct paper *paper)
{
    bool lacks = paper_lacks(paper);
    if (!lacks)
        paper->certified = false;
    if (lacks && (paper->certified || paper->seat_count == PAPER_SEATS_MAX))
        paper->state = PAPER_UNASSIGNABLE;
    else if (paper_seat_at(paper, 1) < 0 || paper_seat_at(paper, 2) < 0)
        paper->state = PAPER_ASSIGNING;
    else if (paper->third)
        paper->state = lacks ? PAPER_NEEDS_THIRD : PAPER_IN_THIRD;
    else
        paper->state = PAPER_IN_REVIEW;
}

static bool is_locked(const struct paper *paper, int32_t place)
{
    int32_t seat = paper_seat_at(paper, place);
    return seat >= 0 && paper->seats[seat].state == PAPER_SEAT_LOCKED;
}

static bool pair_is_locked(const struct paper *paper)
{
    return is_locked(paper, 1) && is_locked(paper, 2);
}

/* The round has a result, and the hold before its release begins. */
static void paper_resolve(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    paper_settle(paper);
    paper->state = PAPER_RESOLVED;
    paper->resolved_at = turn->now;
    paper->gate_at = 0;
}

static void close_third(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    int32_t third = paper_seat_at(paper, 3);
    if (third < 0 || paper->seats[third].counted)
        return;
    paper_order(turn, paper->seats[third].code, PAPER_ORDER_CLOSE, "not-needed");
    paper->seats[third].state = PAPER_SEAT_GONE;
}

static void accept_result(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    for (int32_t place = 1; place <= EXAM_SLOTS; place++) {
        int32_t seat = paper_seat_at(paper, place);
        if (seat >= 0 && paper->seats[seat].counted)
            paper_order(turn, paper->seats[seat].code, PAPER_ORDER_COUNT, "");
    }
    close_third(turn);
    turn->effects->needs = true; /* no more readers; the pool keeps the current ones */
    paper_resolve(turn);
}

/* Resolves the round, or asks for a third reader or a committee, if its sheets allow that.  Sheets
 * are compared only when both are locked (invariant E3). */
static void advance(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    struct adjudicate_result result = {0};
    bool compared = pair_is_locked(paper) && !paper_is_asked(paper);
    if (compared)
        paper_compare(paper, &result);
    if (compared && result.decided) {
        accept_result(turn);
        return;
    }
    if (compared && (result.path == ADJUDICATE_PATH_COMMITTEE_WANTED || paper->third_lost)) {
        paper->state = PAPER_COMMITTEE;
        return;
    }
    if (compared && !paper->third) {
        paper->third = true;
        turn->effects->needs = true;
    }
    set_reading_state(paper);
}

/* ---- the pool's choice ---- */

static void open_place(const struct paper_turn *turn, const struct paper_slot *slot)
{
    struct paper *paper = turn->after;
    struct paper_effects *effects = turn->effects;
    struct paper_seat *seat = &paper->seats[paper->seat_count];
    exam_code(turn->event->meta.entropy + 8 * effects->opened_count, seat->code);
    memcpy(seat->reader, slot->reader, sizeof seat->reader);
    seat->place = slot->place;
    seat->round = paper->round;
    seat->state = PAPER_SEAT_OFFERED;
    effects->opened[effects->opened_count++] = paper->seat_count++;
}

static void set_aside(const struct paper_turn *turn, struct paper_seat *seat, const char *why)
{
    bool unopened = seat->state == PAPER_SEAT_OFFERED;
    paper_order(turn, seat->code, unopened ? PAPER_ORDER_CLOSE : PAPER_ORDER_SET_ASIDE, why);
    if (seat->place == 3 && seat->state == PAPER_SEAT_LOCKED && !seat->avoids)
        turn->after->third_lost = true;
    if (seat->counted)
        turn->after->result = (struct paper_result){0};
    seat->state = unopened ? PAPER_SEAT_GONE : PAPER_SEAT_ASIDE;
    seat->counted = false;
}

/* Sets aside the sheets of readers who know the writer.  An answer that came while a committee had
 * the paper takes effect here, when the paper goes back to readers. */
static void set_knowing_aside(const struct paper_turn *turn)
{
    for (int32_t place = 1; place <= EXAM_SLOTS; place++) {
        int32_t at = paper_seat_at(turn->after, place);
        if (at >= 0 && turn->after->seats[at].known == EXAM_KNOWN_YES)
            set_aside(turn, &turn->after->seats[at], "knows-the-writer");
    }
}

/* A reader who has left cannot finish, but a sheet that they locked still counts. */
static void release_departed_reader(const struct paper_turn *turn, int32_t seat_index,
                                    const struct paper_slot *slot)
{
    struct paper_seat *seat = seat_index >= 0 ? &turn->after->seats[seat_index] : NULL;
    if (seat && seat->state != PAPER_SEAT_LOCKED && strcmp(seat->reader, slot->reader) == 0)
        set_aside(turn, seat, slot->why);
}

/* Leaves out the locked sheet of a reader who has listed the writer as someone they know.  This
 * waits until they lock: if the paper vanished as they listed a name, they would know its
 * writer. */
static void leave_out_if_avoided(const struct paper_turn *turn, struct paper_seat *seat)
{
    if (!paper_leaves_out(seat))
        return;
    paper_order(turn, seat->code, PAPER_ORDER_SET_ASIDE, "avoids");
    turn->after->result = (struct paper_result){0};
    seat->counted = false;
    turn->effects->needs = true;
}

/* Notes that a seat's reader has listed the writer.  The pool repeats this after each report from
 * the paper, so only a change leads to a new report. */
static void note_avoiding(const struct paper_turn *turn, const struct paper_slot *slot)
{
    int32_t seat_index = paper_seat_at(turn->after, slot->place);
    if (seat_index < 0 || strcmp(turn->after->seats[seat_index].reader, slot->reader) != 0)
        return;
    turn->after->seats[seat_index].avoids = true;
    leave_out_if_avoided(turn, &turn->after->seats[seat_index]);
}

/* Applies the pool's choice for one place. Returns false if the pool needs the paper's current state, as after an
 * outdated choice. slot->why says what happens to the present reader, before any new one is seated:
 *   ""       nothing; the place must be empty
 *   "left"   slot->reader has left, and loses the seat unless it is locked; no one is seated
 *   "moved"  they lose the seat, but only if they have not opened it
 *   other    they lose the seat for that reason, such as a conflict */
static bool take_slot(const struct paper_turn *turn, const struct paper_slot *slot)
{
    struct paper *paper = turn->after;
    int32_t seat_index = paper_seat_at(paper, slot->place);
    bool moved = strcmp(slot->why, "moved") == 0;
    if (strcmp(slot->why, "left") == 0) {
        release_departed_reader(turn, seat_index, slot);
        return false;
    }
    if (slot->why[0] && seat_index >= 0) {
        if (moved && paper->seats[seat_index].state != PAPER_SEAT_OFFERED)
            return false;
        set_aside(turn, &paper->seats[seat_index], slot->why);
        seat_index = -1;
    }
    if (!slot->reader[0])
        return true;
    bool is_place_needed = slot->place < 3 || (paper->third && !paper->third_lost);
    if (slot->place == 3)
        is_place_needed &= paper_is_reading(paper); /* the result may have come first */
    if (seat_index >= 0 || !is_place_needed || paper->paused ||
        paper->seat_count == PAPER_SEATS_MAX || paper_ever_seated(paper, slot->reader))
        return false;
    open_place(turn, slot);
    return true;
}

/* Applies the pool's choice of readers.  Choices are numbered, and `seen` is the latest that the paper has taken. */
static struct wf_verdict rule_choose(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    const struct paper_event *event = turn->event;
    bool is_past_reading = paper->state == PAPER_RESOLVED || paper->state == PAPER_HELD ||
                           paper->state == PAPER_COMMITTEE;
    bool is_pool_current = true;
    if (event->round != paper->round || event->choice <= paper->seen)
        return wf_ignored();
    paper->seen = event->choice;
    if (paper_is_in_recount(paper)) {
        turn->effects->needs = true;
        return wf_applied();
    }
    int32_t orders_before = turn->effects->order_count;
    for (int32_t i = 0; i < event->slot_count; i++) {
        if (strcmp(event->slots[i].why, "avoids") == 0)
            note_avoiding(turn, &event->slots[i]);
        else
            is_pool_current =
                take_slot(turn, &event->slots[i]) && !event->slots[i].why[0] && is_pool_current;
    }
    if (event->lacking[0]) {
        memcpy(paper->certificate, event->lacking, sizeof paper->certificate);
        paper->certified = true;
    }
    turn->effects->needs |= !is_pool_current;
    /* A paper that is past reading is judged again only if this choice took a seat or a sheet away, which shows as a
     * new order. */
    if (is_past_reading && turn->effects->order_count > orders_before)
        set_knowing_aside(turn);
    if (!is_past_reading || turn->effects->order_count > orders_before)
        advance(turn);
    return wf_applied();
}

/* ---- calibrations: kept apart from the seats behind the result ---- */

bool paper_calibrates(const struct paper *paper)
{
    const struct paper_result *result = &paper->result;
    return paper->state == PAPER_RELEASED && !paper->suspended && !paper->forgotten &&
           result->decided && !result->by_committee && !result->kept && paper->pack.unit_total;
}

int64_t paper_key_total(const struct paper *paper)
{
    return paper->result.score * paper->pack.total_max / paper_max(&paper->pack);
}

static int32_t lent_to(const struct paper *paper, const char *reader)
{
    for (int32_t i = 0; i < paper->lent_count; i++)
        if (strcmp(paper->lent[i].reader, reader) == 0)
            return i;
    return -1;
}

static bool paper_has_lent(const struct paper *paper, const char *code)
{
    for (int32_t i = 0; i < paper->lent_count; i++)
        if (strcmp(paper->lent[i].code, code) == 0)
            return true;
    return false;
}

static void paper_order_lent(const struct paper_turn *turn, enum paper_order_kind kind,
                             const char *why)
{
    for (int32_t i = 0; i < turn->after->lent_count; i++)
        paper_order(turn, turn->after->lent[i].code, kind, why);
}

/* Opens or sets aside a calibration.  An outdated choice is answered with the paper's current state. */
static struct wf_verdict rule_lend(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    const struct paper_event *event = turn->event;
    int32_t lent_index = lent_to(paper, event->reader);
    if (event->choice <= paper->seen)
        return wf_ignored();
    paper->seen = event->choice;
    if (event->why[0]) {
        if (lent_index >= 0)
            paper_order(turn, paper->lent[lent_index].code, PAPER_ORDER_SET_ASIDE, event->why);
        return wf_applied();
    }
    if (!paper_calibrates(paper) || paper->paused || paper->lent_count == EXAM_LENT_MAX ||
        paper_ever_seated(paper, event->reader)) {
        turn->effects->needs = true;
        return wf_applied();
    }
    struct paper_lent *lent = &paper->lent[paper->lent_count++];
    exam_code(event->meta.entropy, lent->code);
    memcpy(lent->reader, event->reader, sizeof lent->reader);
    turn->effects->lends = true;
    return wf_applied();
}

/* ---- reports from seats ---- */

/* The seat that sent the event; NULL if it is a calibration or unknown. */
static struct paper_seat *sender_of(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (strcmp(paper->seats[i].code, turn->event->meta.from.id) == 0)
            return &paper->seats[i];
    return NULL;
}

static struct wf_verdict rule_open(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    if (!seat || seat->state != PAPER_SEAT_OFFERED)
        return wf_ignored();
    seat->state = PAPER_SEAT_OPENED;
    turn->effects->needs = true; /* the pool must not move an opened seat */
    return wf_applied();
}

static struct wf_verdict rule_lock(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    struct exam_sheet sheet = turn->event->sheet;
    if (!seat || seat->state > PAPER_SEAT_OPENED || seat->round != turn->after->round ||
        exam_scores_take(&turn->after->pack, &turn->event->scores, sheet.points) != EXAM_SCORES_OK)
        return wf_ignored();
    turn->effects->needs = seat->state == PAPER_SEAT_OFFERED;
    seat->sheet = sheet;
    seat->has_feedback = turn->event->has_feedback;
    seat->state = PAPER_SEAT_LOCKED;
    leave_out_if_avoided(turn, seat);
    advance(turn);
    return wf_applied();
}

static struct wf_verdict rule_lose(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    if (!seat || seat->state > PAPER_SEAT_OPENED)
        return wf_ignored();
    seat->state = PAPER_SEAT_GONE;
    turn->effects->needs = true;
    set_reading_state(turn->after);
    return wf_applied();
}

static struct wf_verdict forget_lent(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    for (int32_t i = 0; i < paper->lent_count; i++) {
        if (strcmp(paper->lent[i].code, turn->event->meta.from.id) != 0)
            continue;
        paper->lent[i] = paper->lent[--paper->lent_count];
        memset(&paper->lent[paper->lent_count], 0, sizeof paper->lent[0]);
        turn->effects->needs = true;
        return wf_applied();
    }
    return wf_ignored();
}

/* The paper forgets a seat whose reader never saw the text, so it bars no one and uses up no row. */
static struct wf_verdict rule_unseat(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    struct paper_seat *seat = sender_of(turn);
    if (!seat)
        return forget_lent(turn);
    if (seat->state != PAPER_SEAT_OFFERED && seat->state != PAPER_SEAT_GONE)
        return wf_ignored();
    paper->missed += seat->state == PAPER_SEAT_OFFERED;
    for (paper->seat_count--; seat < paper->seats + paper->seat_count; seat++)
        seat[0] = seat[1];
    memset(seat, 0, sizeof *seat);
    turn->effects->needs = true;
    if (paper_is_reading(paper))
        set_reading_state(paper);
    return wf_applied();
}

/* Notes whether a reader knows the writer, when it is too late to set their sheet aside.  After a
 * "yes", a committee must vote again, and a released result is in doubt until the chief reader
 * answers. */
static struct wf_verdict rule_note(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    if (!seat)
        return wf_ignored();
    struct paper *paper = turn->after;
    bool newly_knows = turn->event->known == EXAM_KNOWN_YES && seat->known != EXAM_KNOWN_YES;
    seat->known = turn->event->known;
    if (!newly_knows || seat->avoids || seat->state != PAPER_SEAT_LOCKED ||
        seat->round != paper->round || paper->forgotten)
        return wf_applied();
    if (paper->state == PAPER_COMMITTEE) {
        paper->vote_count = 0;
    } else {
        seat->is_late_doubt = seat->doubts = true;
        paper_order(turn, seat->code, PAPER_ORDER_LATE, "knows-the-writer");
    }
    return wf_applied();
}

/* A reader who knows the writer loses their sheet, and the place opens again. */
static struct wf_verdict rule_know(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    if (!seat)
        return wf_ignored();
    if (paper_is_in_recount(turn->after))
        return rule_note(turn);
    /* The sheet may have been unlocked for a correction while this answer was on its way. */
    bool has_sheet = seat->state == PAPER_SEAT_LOCKED ||
                     (seat->state == PAPER_SEAT_OPENED && seat->sheet.version);
    seat->known = turn->event->known;
    if (seat->known == EXAM_KNOWN_YES && has_sheet && seat->round == turn->after->round) {
        set_aside(turn, seat, "knows-the-writer");
        /* If the reader avoids the writer, their sheet was already left out, so a result or a committee is not
         * disturbed. */
        if (!seat->avoids)
            set_knowing_aside(turn);
        turn->effects->needs = true;
        if (!seat->avoids || paper_is_reading(turn->after))
            advance(turn);
    }
    return wf_applied();
}

static struct wf_verdict rule_pause(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (!sender_of(turn) && !paper_has_lent(paper, turn->event->meta.from.id))
        return wf_ignored();
    if (paper->paused || turn->event->text_version != paper->text_version)
        return wf_ignored();
    paper->paused = true;
    turn->effects->questioned = !paper->forgotten;         /* a deleted text just stays hidden */
    turn->effects->needs = paper->state == PAPER_RELEASED; /* no new calibrations */
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (paper->seats[i].state <= PAPER_SEAT_LOCKED)
            paper_order(turn, paper->seats[i].code, PAPER_ORDER_PAUSE, "");
    paper_order_lent(turn, PAPER_ORDER_PAUSE, "");
    return wf_applied();
}

/* ---- corrections ---- */

/* If the seat's result was already released or rescored, tells the seat so and returns true. */
static bool order_if_late(const struct paper_turn *turn, const struct paper_seat *seat)
{
    const struct paper *paper = turn->after;
    if (seat->round != paper->round)
        paper_order(turn, seat->code, PAPER_ORDER_RESCORED, "");
    else if (paper->state == PAPER_RELEASED || paper->recounted)
        paper_order(turn, seat->code, PAPER_ORDER_LATE, "");
    return turn->effects->order_count > 0;
}

static struct wf_verdict rule_ask(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    if (!seat || seat->state != PAPER_SEAT_LOCKED || seat->asking || seat->doubts)
        return wf_ignored();
    seat->is_late_doubt = order_if_late(turn, seat);
    seat->asking = !seat->is_late_doubt;
    seat->doubts = seat->is_late_doubt;
    return wf_applied();
}

/* Unlocks a sheet for a correction.  No reader has seen another's sheet, so the result of comparing
 * the sheets can safely be dropped. */
static struct wf_verdict rule_reopen(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    struct paper_seat *seat = sender_of(turn);
    if (!seat || seat->state != PAPER_SEAT_LOCKED || seat->is_late_doubt)
        return wf_ignored();
    seat->is_late_doubt = order_if_late(turn, seat);
    if (seat->is_late_doubt)
        return wf_applied();
    seat->asking = false;
    seat->state = PAPER_SEAT_OPENED;
    paper_order(turn, seat->code, PAPER_ORDER_CORRECT, "");
    if (paper->paused)
        paper_order(turn, seat->code, PAPER_ORDER_PAUSE, "");
    if (seat->avoids) { /* the next sheet is left out too, so nothing waits for it */
        seat->state = PAPER_SEAT_LOCKED;
        if (paper_is_reading(paper))
            advance(turn);
        return wf_applied();
    }
    for (int32_t place = 1; place <= EXAM_SLOTS; place++) {
        int32_t at = paper_seat_at(paper, place);
        if (at >= 0)
            paper->seats[at].counted = false;
    }
    set_knowing_aside(turn);
    paper->result = (struct paper_result){0};
    paper->has_split = false;
    paper->third = paper->third_lost || paper_seat_at(paper, 3) >= 0;
    turn->effects->needs = true;
    set_reading_state(paper);
    return wf_applied();
}

static struct wf_verdict rule_keep(const struct paper_turn *turn)
{
    struct paper_seat *seat = sender_of(turn);
    if (!seat || !(seat->asking || seat->doubts))
        return wf_ignored();
    bool was_asking = seat->asking;
    seat->asking = seat->doubts = false;
    if (was_asking && paper_is_reading(turn->after))
        advance(turn);
    return wf_applied();
}

/* ---- operators' acts ---- */

static bool is_excluded(const struct paper *paper, const char *id)
{
    for (int32_t i = 0; i < paper->excluded_count; i++)
        if (strcmp(paper->excluded[i].id, id) == 0)
            return true;
    return false;
}

static bool is_committee(const struct paper_turn *turn)
{
    const struct paper_event *event = turn->event;
    if (event->member_count < turn->policy->committee_members || !event->by.members_known)
        return false;
    for (int32_t i = 0; i < event->member_count; i++)
        for (int32_t j = 0; j < i; j++)
            if (strcmp(event->members[i].id, event->members[j].id) == 0)
                return false;
    return true;
}

static struct wf_verdict accept_split(const struct paper_turn *turn)
{
    turn->after->has_split = true;
    paper_split(turn->after);
    paper_resolve(turn);
    return wf_applied();
}

static struct wf_verdict rule_split(const struct paper_turn *turn)
{
    const struct paper_event *event = turn->event;
    struct paper *paper = turn->after;
    if (!event->by.roles)
        return wf_refused(PAPER_BECAUSE_NOT_AN_OPERATOR);
    if (!(event->by.roles & EXAM_COORDINATOR))
        return wf_refused(PAPER_BECAUSE_WRONG_ROLE);
    bool excluded = is_excluded(paper, event->by.id);
    for (int32_t i = 0; i < event->member_count; i++)
        excluded = excluded || is_excluded(paper, event->members[i].id);
    if (excluded)
        return wf_refused(PAPER_BECAUSE_OPERATOR_EXCLUDED);
    if (!is_committee(turn))
        return wf_refused(PAPER_BECAUSE_MEMBERS);
    enum paper_reason reason = paper_take_points(paper, &event->scores, paper->split);
    return reason ? wf_refused((uint16_t)reason) : accept_split(turn);
}

static struct wf_verdict rule_vote(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    struct wf_verdict verdict = paper_vote(paper, turn->event);
    if (verdict.step != WF_APPLIED || (uint32_t)paper->vote_count < turn->event->quorum)
        return verdict;
    memcpy(paper->split, paper->proposal.points, sizeof paper->split);
    return accept_split(turn);
}

bool paper_may_call(const struct paper *paper)
{
    bool is_spent = paper->seat_count == PAPER_SEATS_MAX;
    for (int32_t i = 0; i < paper->seat_count; i++)
        is_spent &= paper->seats[i].state >= PAPER_SEAT_LOCKED;
    return paper->state == PAPER_UNASSIGNABLE && !paper_is_asked(paper) &&
           (pair_is_locked(paper) || is_spent);
}

static struct wf_verdict rule_call(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (!(turn->event->by.roles & EXAM_CHIEF_READER))
        return wf_refused(PAPER_BECAUSE_BARRED);
    if (!paper_may_call(paper) || turn->event->rescore)
        return wf_refused(PAPER_BECAUSE_NO_CALL);
    paper->third_lost = true;
    paper->certified = false;
    paper->state = PAPER_COMMITTEE;
    turn->effects->needs = true;
    return wf_applied();
}

/* Clearing a conflict takes two operators with different roles; one with both roles counts once. */
static struct wf_verdict rule_pin(const struct paper_turn *turn)
{
    const struct paper_event *event = turn->event;
    struct paper *paper = turn->after;
    if (!event->by.roles)
        return wf_refused(PAPER_BECAUSE_NOT_AN_OPERATOR);
    if (is_excluded(paper, event->by.id))
        return wf_refused(PAPER_BECAUSE_OPERATOR_EXCLUDED);
    for (int32_t i = 0; i < paper->pin_count; i++) {
        struct paper_pin *before = &paper->pins[i];
        if (strcmp(before->reader, event->reader) != 0)
            continue;
        if (before->settled)
            return wf_ignored();
        if (strcmp(before->by, event->by.id) == 0 || !(event->by.roles & ~before->roles))
            return wf_refused(PAPER_BECAUSE_PIN_TWICE);
        before->settled = true;
        turn->effects->needs = true;
        return wf_applied();
    }
    if (paper->pin_count == PAPER_PINS_MAX)
        return wf_refused(PAPER_BECAUSE_PINS_FULL);
    struct paper_pin *first = &paper->pins[paper->pin_count++];
    memcpy(first->reader, event->reader, sizeof first->reader);
    memcpy(first->by, event->by.id, sizeof first->by);
    first->roles = event->by.roles;
    return wf_applied();
}

static struct wf_verdict rule_exclude(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (is_excluded(paper, turn->event->operator_id) || paper->excluded_count == PAPER_EXCLUDED_MAX)
        return wf_ignored();
    memcpy(paper->excluded[paper->excluded_count++].id, turn->event->operator_id,
           sizeof turn->event->operator_id);
    paper->vote_count = 0; /* a member who voted may be barred now */
    return wf_applied();
}

/* ---- release ---- */

/* Starts the gate's job.  If no answer comes in a minute, the deadline retries it. */
static struct wf_verdict rule_ask_gate(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (turn->now < paper_next_deadline(turn->policy, paper))
        return wf_ignored();
    paper->gate_at = turn->now;
    turn->effects->gate = true;
    return wf_applied();
}

static struct wf_verdict rule_pass_gate(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    const struct paper_event *event = turn->event;
    bool asked = paper->gate_at && event->resolution == paper->resolution + 1;
    if (!asked || paper->suspended || paper_is_asked(paper))
        return wf_ignored();
    memcpy(paper->gate_why, event->gate_why, sizeof paper->gate_why);
    if (!event->agrees) {
        paper->state = PAPER_HELD;
        return wf_applied();
    }
    paper->resolution++;
    paper->rereading = false;
    paper->state = PAPER_RELEASED;
    paper->released_at = turn->now;
    paper_open_feedback(paper);
    turn->effects->released = true;
    turn->effects->needs = true; /* offer it for calibration */
    return wf_applied();
}

/* The time for appeals is over: drop the text.  See exam/SPEC.md, "The sealed text". */
static struct wf_verdict rule_forget(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (turn->now < paper_next_deadline(turn->policy, paper))
        return wf_ignored();
    paper->forgotten = true;
    paper->paused = false;
    /* Only a counted seat deletes its text after keep_text_days, so the other locked seats, such as
     * those of a paper that a committee decided, are marked as counted now. */
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (paper->seats[i].state == PAPER_SEAT_LOCKED && !paper->seats[i].counted)
            paper_order(turn, paper->seats[i].code, PAPER_ORDER_COUNT, "");
    paper_order_lent(turn, PAPER_ORDER_WITHDRAW, "forgotten");
    turn->effects->drop_text = turn->effects->needs = true;
    return wf_applied();
}

/* ---- feedback ---- */

static struct wf_verdict rule_edit_feedback(const struct paper_turn *turn)
{
    const struct paper_feedback *feedback = &turn->after->feedback;
    turn->effects->withdraws =
        feedback->was_sent && feedback->is_done && turn->event->action != PAPER_FEEDBACK_SEND;
    return paper_edit_feedback(turn->after, turn->event, turn->now);
}

static struct wf_verdict send_feedback(const struct paper_turn *turn)
{
    turn->after->feedback.send_at = 0;
    turn->after->feedback.was_sent = turn->effects->feedback = true;
    return wf_applied();
}

/* ---- from intake ---- */

static struct wf_verdict rule_seal(const struct paper_turn *turn)
{
    const struct paper_event *event = turn->event;
    struct paper *paper = turn->after;
    if (!event->pack.criteria_count || event->pack.total_column)
        return wf_refused(PAPER_BECAUSE_PACK);
    paper->category = event->category;
    paper->age_line = event->age_line;
    memcpy(paper->form, event->form, sizeof paper->form);
    memcpy(paper->language, event->language, sizeof paper->language);
    paper->pack = event->pack;
    paper->text_version = event->text.version;
    memcpy(paper->text_sha256, event->text.sha256, sizeof paper->text_sha256);
    paper->token_count = event->token_count;
    memcpy(paper->tokens, event->tokens, sizeof paper->tokens);
    paper->sealed_at = turn->now;
    paper->round = 1;
    paper->state = PAPER_ASSIGNING;
    turn->effects->put_text = true;
    turn->effects->needs = true;
    return wf_applied();
}

static struct wf_verdict rule_replace_text(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (turn->event->text.version <= paper->text_version || paper->forgotten)
        return wf_ignored();
    paper->text_version = turn->event->text.version;
    memcpy(paper->text_sha256, turn->event->text.sha256, sizeof paper->text_sha256);
    turn->effects->put_text = true;
    turn->effects->needs = paper->paused; /* empty places may be filled again */
    paper->paused = false;
    /* Readers of earlier rounds can still read the text, and report it. */
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (paper->seats[i].state <= PAPER_SEAT_LOCKED)
            paper_order(turn, paper->seats[i].code, PAPER_ORDER_RESUME, "");
    paper_order_lent(turn, PAPER_ORDER_RESUME, "");
    return wf_applied();
}

static struct wf_verdict rule_keep_tokens(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    paper->vote_count = 0; /* a member who voted may be barred now */
    paper->token_count = turn->event->token_count;
    memcpy(paper->tokens, turn->event->tokens, sizeof paper->tokens);
    turn->effects->needs = true;
    return wf_applied();
}

static struct wf_verdict rule_hold(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    if (paper->suspended == turn->event->held)
        return wf_ignored();
    paper->suspended = turn->event->held;
    if (paper->state != PAPER_RELEASED)
        return wf_applied();
    turn->effects->needs = true;
    if (paper->suspended)
        paper_order_lent(turn, PAPER_ORDER_WITHDRAW, "held");
    return wf_applied();
}

static struct wf_verdict rule_void(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    for (int32_t i = 0; i < paper->seat_count; i++) {
        if (paper->seats[i].state > PAPER_SEAT_LOCKED)
            continue;
        /* This includes seats of earlier rounds, for which the desk still has the text's key. */
        paper_order(turn, paper->seats[i].code, PAPER_ORDER_CLOSE, "void");
        paper->seats[i].state = PAPER_SEAT_GONE;
    }
    paper_order_lent(turn, PAPER_ORDER_CLOSE, "void");
    paper->state = PAPER_VOID;
    paper_drop_feedback(paper);
    turn->effects->needs = turn->effects->drop_text = true;
    return wf_applied();
}

/* A new round answers all open requests about this round.  The result stays in doubt until the new
 * round ends. */
static void answer_open_requests(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    for (struct paper_seat *seat = paper->seats; seat < paper->seats + paper->seat_count; seat++) {
        if (!seat->doubts || seat->round != paper->round || seat == sender_of(turn))
            continue;
        paper->rereading = true;
        paper_order(turn, seat->code, PAPER_ORDER_RESCORED, "");
    }
}

static struct wf_verdict begin_round(const struct paper_turn *turn)
{
    struct paper *paper = turn->after;
    answer_open_requests(turn);
    paper->round++;
    paper->result = (struct paper_result){0};
    paper->third = paper->third_lost = paper->certified = paper->has_split = false;
    paper->recounted = false;
    paper->state = PAPER_ASSIGNING;
    set_reading_state(paper); /* all its seats may be used up */
    turn->effects->needs = true;
    return wf_applied();
}

/* The chief reader has a held paper read anew.  The result that the gate could not confirm is
 * dropped, but a result that was released before still counts. */
static struct wf_verdict rule_reread(const struct paper_turn *turn)
{
    if (!turn->event->rescore)
        return wf_refused(PAPER_BECAUSE_NO_CALL);
    if (!(turn->event->by.roles & EXAM_CHIEF_READER))
        return wf_refused(PAPER_BECAUSE_BARRED);
    if (turn->after->forgotten)
        return wf_refused(PAPER_BECAUSE_FORGOTTEN);
    if (paper_is_asked(turn->after))
        return wf_refused(PAPER_BECAUSE_RESTING);
    memset(turn->after->gate_why, 0, sizeof turn->after->gate_why);
    return begin_round(turn);
}

/* A clerical appeal recomputes from the same sheets; a rescore starts a new round. */
static struct wf_verdict appeal(const struct paper_turn *turn, bool rescore)
{
    struct paper *paper = turn->after;
    if (rescore && paper->forgotten)
        return wf_refused(PAPER_BECAUSE_FORGOTTEN);
    paper->earlier = paper->result;
    paper->recounted = !rescore;
    turn->effects->needs = true; /* a result in doubt cannot calibrate */
    paper_order_lent(turn, PAPER_ORDER_WITHDRAW, "appealed");
    if (rescore)
        return begin_round(turn);
    struct adjudicate_result result;
    if (paper->result.by_committee)
        paper_split(paper);
    else
        paper_compare(paper, &result);
    paper_resolve(turn);
    return wf_applied();
}

static struct wf_verdict rule_appeal(const struct paper_turn *turn)
{
    return appeal(turn, turn->event->rescore);
}

/* Rescores a released paper at a reader's request.  Unlike an appeal, this drops the earlier
 * result.  Intake keeps that result if the examinee already has it. */
static struct wf_verdict rule_rescore(const struct paper_turn *turn)
{
    const struct paper_seat *seat = sender_of(turn);
    if (!seat || !seat->is_late_doubt || seat->round != turn->after->round)
        return wf_ignored();
    turn->after->rereading = true;
    turn->after->result = (struct paper_result){0};
    paper_recall_feedback(turn->after);
    turn->effects->withdraws = turn->after->feedback.was_sent;
    return appeal(turn, true);
}

/* Passes a late email's delay on to the reader's seat; they have at most one. */
static struct wf_verdict rule_pass_delay(const struct paper_turn *turn)
{
    const struct paper *paper = turn->after;
    const char *reader = turn->event->delay.reader, *code = NULL;
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (strcmp(paper->seats[i].reader, reader) == 0)
            code = paper->seats[i].code;
    for (int32_t i = 0; i < paper->lent_count; i++)
        if (strcmp(paper->lent[i].reader, reader) == 0)
            code = paper->lent[i].code;
    if (!code)
        return wf_ignored();
    memcpy(turn->effects->delayed, code, sizeof turn->effects->delayed);
    return wf_applied();
}

/* ---- the grid ---- */

static struct wf_verdict rule_nothing(const struct paper_turn *turn)
{
    (void)turn;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_absent(const struct paper_turn *turn)
{
    (void)turn;
    return wf_refused(PAPER_BECAUSE_ABSENT);
}

static struct wf_verdict rule_refuse_exists(const struct paper_turn *turn)
{
    (void)turn;
    return wf_refused(PAPER_BECAUSE_EXISTS);
}

static struct wf_verdict rule_refuse_early(const struct paper_turn *turn)
{
    (void)turn;
    return wf_refused(PAPER_BECAUSE_TOO_EARLY);
}

static struct wf_verdict rule_refuse_split(const struct paper_turn *turn)
{
    (void)turn;
    return wf_refused(PAPER_BECAUSE_NO_SPLIT);
}

static struct wf_verdict rule_refuse_call(const struct paper_turn *turn)
{
    (void)turn;
    return wf_refused(PAPER_BECAUSE_NO_CALL);
}

static struct wf_verdict rule_refuse_ended(const struct paper_turn *turn)
{
    (void)turn;
    return wf_refused(PAPER_BECAUSE_ENDED);
}

typedef struct wf_verdict rule_f(const struct paper_turn *turn);
static rule_f *const transitions[PAPER_EVENT_COUNT][PAPER_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(PAPER_STATE_COUNT, rule_, __VA_ARGS__),
#include "paper_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict paper_step(const void *policy, const void *before, const void *event, wf_time now,
                             void *after, void *effects)
{
    struct paper next = *(const struct paper *)before;
    struct paper_effects done = {0};
    struct paper_turn turn = {
        .policy = policy, .event = event, .now = now, .after = &next, .effects = &done};
    bool is_feedback_due = turn.event->kind == PAPER_EVENT_TICK &&
                           now >= deadline_of_feedback(&next) &&
                           !wf_undo_is_held(&turn.event->meta.undo, next.feedback.send_at);
    struct wf_verdict verdict =
        is_feedback_due ? send_feedback(&turn) : transitions[turn.event->kind][next.state](&turn);
    if (verdict.step != WF_APPLIED)
        return verdict;
    if (next.state != PAPER_COMMITTEE) {
        next.proposal = (struct paper_proposal){.number = next.proposal.number};
        next.vote_count = 0;
    }
    memset(next.votes + next.vote_count, 0,
           (size_t)(PAPER_MEMBERS_MAX - next.vote_count) * sizeof next.votes[0]);
    paper_note_waits(before, &next, now);
    if (strcmp(paper_word(&next), word_of(next.reported)) != 0) {
        next.reported = reported_state(&next);
        next.since = now;
        done.waiting = paper_word(&next)[0] != '\0';
    }
    *(struct paper *)after = next;
    *(struct paper_effects *)effects = done;
    return verdict;
}

/* ---- invariants.  See exam/SPEC.md, "Invariants" ---- */

static const char *broken_seat(const struct paper *paper, int32_t at)
{
    const struct paper_seat *seat = &paper->seats[at];
    if (seat->state == PAPER_SEAT_LOCKED && !seat->sheet.version)
        return "what is locked has a sheet";
    if (seat->place < 1 || seat->place > EXAM_SLOTS || seat->round > paper->round)
        return "a seat is of a place and a round";
    for (int32_t i = 0; i < at; i++) {
        const struct paper_seat *other = &paper->seats[i];
        bool both_in = seat->state <= PAPER_SEAT_LOCKED && other->state <= PAPER_SEAT_LOCKED &&
                       !paper_leaves_out(other);
        if (strcmp(seat->reader, other->reader) == 0)
            return "E2: nobody holds two seats of a paper";
        if (strcmp(seat->code, other->code) == 0)
            return "a code is never used again";
        if (both_in && seat->round == other->round && seat->place == other->place)
            return "a place has one reader";
    }
    return NULL;
}

/* A reader who calibrates on a paper holds no other seat of it. */
static const char *broken_lent(const struct paper *paper)
{
    for (int32_t i = 0; i < paper->lent_count; i++) {
        const struct paper_lent *lent = &paper->lent[i];
        for (int32_t j = 0; j < paper->seat_count; j++)
            if (strcmp(lent->reader, paper->seats[j].reader) == 0 ||
                strcmp(lent->code, paper->seats[j].code) == 0)
                return "E2: a calibration is no second seat of a paper";
        for (int32_t j = 0; j < i; j++)
            if (strcmp(lent->reader, paper->lent[j].reader) == 0 ||
                strcmp(lent->code, paper->lent[j].code) == 0)
                return "E2: nobody is measured twice by a paper";
    }
    return NULL;
}

bool paper_is_valid(const void *state, const char **broken)
{
    const struct paper *paper = state;
    bool has_result = paper->state == PAPER_RESOLVED || paper->state == PAPER_HELD ||
                      paper->state == PAPER_RELEASED;
    *broken = NULL;
    for (int32_t i = 0; i < paper->seat_count && !*broken; i++)
        *broken = broken_seat(paper, i);
    if (!*broken)
        *broken = broken_lent(paper);
    if (!*broken && has_result && !paper->result.decided)
        *broken = "what is resolved has a result";
    if (!*broken && has_result && !paper->result.by_committee && !pair_is_locked(paper))
        *broken = "E1, E3: behind a result stand two locked sheets";
    if (!*broken && paper->third && paper->state != PAPER_VOID && !paper->third_lost &&
        paper->state == PAPER_IN_REVIEW)
        *broken = "a wanted third is waited for";
    return !*broken;
}
