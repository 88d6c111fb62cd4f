/* Decides what the desk stores about one exam reader, without any I/O: the list of their seats, their sessions, and
 * which sign-in links are used.  Links are numbered and work once; bit n of `links_used` stands for link number
 * `link_highest` - n, and any older link counts as used.  desk_reader_step runs the rule_ function that desk_reader_transitions.def
 * names for the event and the state.  See SPEC.md, "A reader".
 *
 * When the list of seats is full, a locked seat makes room. If none is locked, the new seat waits. */
#include "desk_reader_core.h"

#include "wf_grid.h"

#include <string.h>

struct work {
    const struct desk_reader_event *event;
    wf_time now;
    struct desk_reader_state *after;
    struct desk_reader_effects *effects;
};

/* ---- the list ---- */

/* The index of the code in the reader's sorted list, or the index at which to insert it. */
static int32_t index_of(const struct desk_reader_state *state, const char *code)
{
    int32_t index = 0;
    while (index < DESK_READER_SEATS_MAX && state->seats[index].code[0] &&
           strcmp(state->seats[index].code, code) < 0)
        index++;
    return index;
}

static bool is_at(const struct desk_reader_state *state, int32_t index, const char *code)
{
    return index < DESK_READER_SEATS_MAX && state->seats[index].code[0] &&
           strcmp(state->seats[index].code, code) == 0;
}

const struct desk_reader_seat *desk_reader_seat_find(const struct desk_reader_state *state,
                                                     const char *code)
{
    int32_t index = index_of(state, code);
    return is_at(state, index, code) ? &state->seats[index] : NULL;
}

static struct wf_verdict remove_seat(struct desk_reader_state *state, int32_t index)
{
    size_t behind = (size_t)(DESK_READER_SEATS_MAX - 1 - index);
    memmove(&state->seats[index], &state->seats[index + 1], behind * sizeof state->seats[0]);
    memset(&state->seats[DESK_READER_SEATS_MAX - 1], 0, sizeof state->seats[0]);
    return wf_applied();
}

/* If the list is full, drops the locked seat that was due first.  Returns false if none is
 * locked. */
static bool make_room(struct desk_reader_state *state)
{
    int32_t oldest = -1;
    if (!state->seats[DESK_READER_SEATS_MAX - 1].code[0])
        return true;
    for (int32_t i = 0; i < DESK_READER_SEATS_MAX; i++)
        if (strcmp(state->seats[i].state, "locked") == 0 &&
            (oldest < 0 || state->seats[i].due < state->seats[oldest].due))
            oldest = i;
    if (oldest >= 0)
        (void)remove_seat(state, oldest);
    return oldest >= 0;
}

/* Adds or updates a seat's line in the list.  A line with an empty state removes the seat. */
static struct wf_verdict rule_list(const struct work *work)
{
    struct desk_reader_state *state = work->after;
    const struct desk_reader_seat *seat = &work->event->seat;
    int32_t index = index_of(state, seat->code);
    bool known = is_at(state, index, seat->code);
    if (!seat->state[0])
        return known ? remove_seat(state, index) : wf_ignored();
    if (!known && !make_room(state))
        return wf_later(DESK_READER_FULL_MS);
    index = index_of(state, seat->code);
    if (!known)
        memmove(&state->seats[index + 1], &state->seats[index],
                (size_t)(DESK_READER_SEATS_MAX - 1 - index) * sizeof state->seats[0]);
    state->seats[index] = *seat;
    return wf_applied();
}

/* ---- links and sessions ---- */

static bool is_used(const struct desk_reader_state *state, uint32_t link)
{
    if (link > state->link_highest)
        return false;
    uint32_t back = state->link_highest - link;
    return back >= DESK_READER_LINKS_REMEMBERED || (state->links_used >> back & 1);
}

bool desk_reader_link_is_good(const struct desk_reader_state *state, uint32_t link,
                              uint32_t until_day, wf_time now)
{
    return link > 0 && now < ((wf_time)until_day + 1) * WF_DAY && !is_used(state, link);
}

static void mark_used(struct desk_reader_state *state, uint32_t link)
{
    if (link > state->link_highest) {
        uint32_t step = link - state->link_highest;
        state->links_used = step >= DESK_READER_LINKS_REMEMBERED ? 0 : state->links_used << step;
        state->link_highest = link;
    }
    state->links_used |= UINT64_C(1) << (state->link_highest - link);
}

const struct desk_reader_session *desk_reader_session_find(const struct desk_reader_state *state,
                                                           const uint8_t sha256[static 32],
                                                           wf_time now)
{
    const struct desk_reader_session *found = NULL;
    /* Compares every session in constant time. */
    for (int32_t i = 0; i < DESK_READER_SESSIONS_MAX; i++) {
        uint8_t differs = 0;
        for (int32_t b = 0; b < 32; b++)
            differs = (uint8_t)(differs | (state->sessions[i].sha256[b] ^ sha256[b]));
        if (!differs && now < state->sessions[i].until)
            found = &state->sessions[i];
    }
    return found;
}

static void end_session(struct desk_reader_state *state, int32_t index)
{
    size_t behind = (size_t)(DESK_READER_SESSIONS_MAX - 1 - index);
    memmove(&state->sessions[index], &state->sessions[index + 1],
            behind * sizeof state->sessions[0]);
    memset(&state->sessions[DESK_READER_SESSIONS_MAX - 1], 0, sizeof state->sessions[0]);
}

static struct wf_verdict rule_sign_in(const struct work *work)
{
    struct desk_reader_state *state = work->after;
    if (!desk_reader_link_is_good(state, work->event->link, work->event->until_day, work->now))
        return wf_refused(DESK_READER_LINK_NOT_VALID);
    mark_used(state, work->event->link);
    if (state->sessions[DESK_READER_SESSIONS_MAX - 1].until)
        end_session(state, 0);
    int32_t index = 0;
    while (state->sessions[index].until)
        index++;
    memcpy(state->sessions[index].sha256, work->event->session_sha256, 32);
    state->sessions[index].until = work->now + DESK_READER_SESSION;
    return wf_applied();
}

static struct wf_verdict rule_sign_out(const struct work *work)
{
    struct desk_reader_state *state = work->after;
    for (int32_t i = 0; i < DESK_READER_SESSIONS_MAX; i++)
        if (state->sessions[i].until &&
            memcmp(state->sessions[i].sha256, work->event->session_sha256, 32) == 0) {
            end_session(state, i);
            return wf_applied();
        }
    return wf_ignored();
}

/* After a change of the reader's address, ends all sessions, and marks every link up to the event's
 * number as used.  See SPEC.md, "Sign-in". */
static struct wf_verdict rule_end_links(const struct work *work)
{
    struct desk_reader_state *state = work->after;
    mark_used(state,
              work->event->link > state->link_highest ? work->event->link : state->link_highest);
    uint32_t newer = state->link_highest - work->event->link;
    if (newer < DESK_READER_LINKS_REMEMBERED)
        state->links_used |= UINT64_MAX << newer;
    memset(state->sessions, 0, sizeof state->sessions);
    state->link_asked_at = 0;
    return wf_applied();
}

static struct wf_verdict rule_expire(const struct work *work)
{
    struct desk_reader_state *state = work->after;
    bool any = false;
    while (state->sessions[0].until && state->sessions[0].until <= work->now) {
        end_session(state, 0);
        any = true;
    }
    return any ? wf_applied() : wf_ignored();
}

static struct wf_verdict rule_ask_link(const struct work *work)
{
    struct desk_reader_state *state = work->after;
    if (state->link_asked_at && work->now < state->link_asked_at + DESK_READER_LINK_PAUSE)
        return wf_ignored();
    state->link_asked_at = work->now;
    work->effects->want_link = true;
    return wf_applied();
}

/* ---- the grid ---- */

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[DESK_READER_EVENT_COUNT][DESK_READER_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(DESK_READER_STATE_COUNT, rule_, __VA_ARGS__),
#include "desk_reader_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict desk_reader_step(const void *policy, const void *before, const void *event,
                                   wf_time now, void *after, void *effects)
{
    struct desk_reader_state next = *(const struct desk_reader_state *)before;
    struct desk_reader_effects done = {0};
    const struct work work = {.event = event, .now = now, .after = &next, .effects = &done};
    (void)policy;
    struct wf_verdict verdict = transitions[work.event->kind][next.state](&work);
    if (verdict.step == WF_APPLIED) {
        next.state = DESK_READER_KNOWN;
        *(struct desk_reader_state *)after = next;
        *(struct desk_reader_effects *)effects = done;
    }
    return verdict;
}

wf_time desk_reader_next_deadline(const void *policy, const void *state)
{
    const struct desk_reader_state *reader = state;
    (void)policy;
    return reader->sessions[0].until ? reader->sessions[0].until : WF_NEVER;
}

bool desk_reader_is_valid(const void *state, const char **broken)
{
    const struct desk_reader_state *reader = state;
    *broken = NULL;
    if (reader->state != DESK_READER_KNOWN)
        *broken = "what is stored is known";
    for (int32_t i = 1; i < DESK_READER_SEATS_MAX && !*broken; i++) {
        const struct desk_reader_seat *before = &reader->seats[i - 1], *seat = &reader->seats[i];
        if (seat->code[0] && (!before->code[0] || strcmp(before->code, seat->code) >= 0))
            *broken = "the list is by code, without gaps";
    }
    for (int32_t i = 1; i < DESK_READER_SESSIONS_MAX && !*broken; i++) {
        wf_time before = reader->sessions[i - 1].until, until = reader->sessions[i].until;
        if (until && (!before || before > until))
            *broken = "sessions are oldest first, without gaps";
    }
    if (!*broken && reader->link_highest && !(reader->links_used & 1))
        *broken = "the highest link is a used one";
    return !*broken;
}
