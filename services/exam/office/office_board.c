/* Keeps the "board": a summary of every paper and its seats in memory, sorted by handle.  The plan of each paper and
 * seat marks it as changed (office_plan_paper and office_plan_seat), and office_board reloads what has changed before
 * it returns the tree.  The same two functions set the times at which a long wait becomes a condition for operators. */
#include "office_board.h"

#include "wf_mirror.h"

enum { CORRECTION_DAYS = 3, OVERDUE_DAYS = 3 };

struct office_board {
    struct wf_mirror *paper_mirror, *seat_mirror;
    GTree *papers;
};

const char *const office_wait_words[PAPER_WAIT_COUNT] = {
#define PAPER_WAIT(symbol, word, ...) word,
#include "paper_waits.def"
#undef PAPER_WAIT
};

static struct board_paper *entry_of(struct office_board *board, const char *handle)
{
    struct board_paper *entry = g_tree_lookup(board->papers, handle);
    if (entry)
        return entry;
    entry = g_new0(struct board_paper, 1);
    (void)g_strlcpy(entry->handle, handle, sizeof entry->handle);
    entry->seats = g_array_new(false, false, sizeof(struct board_seat));
    g_tree_insert(board->papers, entry->handle, entry);
    return entry;
}

static void free_entry(void *thing)
{
    struct board_paper *entry = thing;
    g_array_unref(entry->seats);
    g_free(entry->whole);
    g_free(entry);
}

static void take_paper(struct office_board *board, const char *handle, const struct paper *paper)
{
    struct board_paper *entry = entry_of(board, handle);
    /* Earlier releases did not stamp seats for the mirror, so a new paper has its seats loaded. */
    for (int32_t i = 0; entry->state == PAPER_UNKNOWN && i < paper->seat_count; i++)
        wf_mirror_invalidate(board->seat_mirror, paper->seats[i].code);
    memcpy(entry->form, paper->form, sizeof entry->form);
    memcpy(entry->language, paper->language, sizeof entry->language);
    entry->state = paper->state;
    entry->category = paper->category;
    entry->pack = paper->pack;
    entry->is_forgotten = paper->forgotten;
    entry->round = paper->round;
    entry->waits = paper_waits(paper) | (unsigned)paper_awaits_feedback(paper)
                                            << PAPER_WAITS_FEEDBACK;
    entry->takes_feedback = paper_takes_feedback(paper);
    entry->is_feedback_done = entry->takes_feedback && paper->feedback.is_done;
    entry->sealed_at = paper->sealed_at;
    entry->since = paper->since;
    entry->released_at = paper->released_at;
    entry->may_call = paper_may_call(paper);
    entry->is_spent = paper->seat_count == PAPER_SEATS_MAX;
    entry->has_half_pin = entry->has_lost_sheet = false;
    for (const struct paper_seat *seat = paper->seats; seat < paper->seats + paper->seat_count;
         seat++)
        entry->has_lost_sheet |= seat->round == paper->round &&
                                 (seat->state == PAPER_SEAT_ASIDE || paper_leaves_out(seat)) &&
                                 seat->sheet.version;
    for (int32_t i = 0; i < paper->pin_count; i++)
        entry->has_half_pin |= !paper->pins[i].settled;
    entry->office = paper->tokens[EXAM_OFFICE_TOKEN];
    for (int32_t i = 0; i < paper->token_count; i++)
        if (paper->tokens[i].kind == EXAM_TOKEN_AUTHOR)
            entry->author = paper->tokens[i];
    g_free(entry->whole);
    entry->whole = paper->state == PAPER_COMMITTEE ? g_memdup2(paper, sizeof *paper) : NULL;
}

static int take_papers(void *context, const struct wf_load *loads, size_t count,
                       struct wf_error *error)
{
    struct office_board *board = context;
    for (size_t i = 0; i < count; i++) {
        g_autofree struct paper *paper = g_new0(struct paper, 1);
        if (paper_read(&loads[i].fields, paper, error))
            wf_mirror_damaged(board->paper_mirror, loads[i].id);
        else
            take_paper(board, loads[i].id, paper);
    }
    return 0;
}

static void take_seat(struct office_board *board, const char *code, const struct seat *seat)
{
    GArray *seats = entry_of(board, seat->handle)->seats;
    struct board_seat row = {.state = seat->state,
                             .is_live = seat_is_live(seat),
                             .is_asking = seat_is_asking(seat),
                             .wants_correction = seat->correction_wanted,
                             .knows_writer =
                                 seat->known == ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_YES,
                             .is_final = seat_is_final(seat),
                             .is_resting = seat->paused_at || seat->notice.waiting,
                             .is_calibration = seat->calibration,
                             .is_overdue = seat->overdue_at,
                             .round = seat->round,
                             .until = seat_until(seat),
                             .late_at = seat_late_at(seat),
                             .reminded_at = seat->reminded_at};
    (void)g_strlcpy(row.code, code, sizeof row.code);
    memcpy(row.reader, seat->reader, sizeof row.reader);
    for (guint i = seats->len; i-- > 0;)
        if (strcmp(g_array_index(seats, struct board_seat, i).code, code) == 0)
            g_array_remove_index(seats, i);
    if (seat->state <= SEAT_COUNTED && !seat->forgotten)
        g_array_append_val(seats, row);
}

static int take_seats(void *context, const struct wf_load *loads, size_t count,
                      struct wf_error *error)
{
    struct office_board *board = context;
    for (size_t i = 0; i < count; i++) {
        struct seat seat = {0};
        if (seat_read(&loads[i].fields, &seat, error))
            wf_mirror_damaged(board->seat_mirror, loads[i].id);
        else if (seat.state != SEAT_UNKNOWN)
            take_seat(board, loads[i].id, &seat);
    }
    return 0;
}

static const struct wf_mirror_source paper_source = {
    .kind = "paper", .index = "board-papers", .seeds = {"papers"}, .take = take_papers};
static const struct wf_mirror_source seat_source = {
    .kind = "seat", .index = "board-seats", .take = take_seats};

static int by_handle(const void *one, const void *other, void *context)
{
    (void)context;
    return strcmp(one, other);
}

GTree *office_board(struct exam_service *service, struct wf_error *error)
{
    struct office_board *board = service->board;
    if (!board) {
        board = service->board = g_new(struct office_board, 1);
        board->paper_mirror = wf_mirror_create(&paper_source, board);
        board->seat_mirror = wf_mirror_create(&seat_source, board);
        board->papers = g_tree_new_full(by_handle, NULL, NULL, free_entry);
    }
    if (wf_mirror_refresh(board->paper_mirror, service->store, error) ||
        wf_mirror_refresh(board->seat_mirror, service->store, error))
        return NULL;
    return board->papers;
}

void office_board_close(struct exam_service *service)
{
    if (!service->board)
        return;
    wf_mirror_destroy(&service->board->paper_mirror);
    wf_mirror_destroy(&service->board->seat_mirror);
    g_tree_destroy(service->board->papers);
    g_free(service->board);
}

unsigned office_waits(const struct board_paper *paper)
{
    unsigned waits = paper->waits & ~(1u << PAPER_WAITS_CORRECTION);
    for (guint i = 0; i < paper->seats->len; i++) {
        const struct board_seat *seat = &g_array_index(paper->seats, struct board_seat, i);
        waits |= (unsigned)seat->is_asking << PAPER_WAITS_CORRECTION;
        waits |= (unsigned)seat->is_overdue << PAPER_WAITS_OVERDUE;
    }
    return waits;
}

static wf_time due_after(wf_time since, int days)
{
    return since ? since + days * WF_DAY : WF_NEVER;
}

void office_plan_paper(struct wf_plan *plan, const char *handle, const struct paper *before,
                       const struct paper *after)
{
    static const struct {
        enum wf_condition condition;
        int days;
    } rows[PAPER_WAIT_COUNT] = {
#define PAPER_WAIT(symbol, word, condition, days) {WF_CONDITION_##condition, days},
#include "paper_waits.def"
#undef PAPER_WAIT
    };
    /* Ends the watch that an earlier release began without setting waits_since. */
    if (before->state == PAPER_UNASSIGNABLE && !before->waits_since[PAPER_WAITS_READER])
        wf_plan_watch(plan, WF_CONDITION_PAPER_UNASSIGNABLE, before->since, WF_NEVER);
    for (int i = 0; i < PAPER_WAIT_COUNT; i++)
        if (rows[i].condition != WF_CONDITION_COUNT)
            wf_plan_watch(plan, rows[i].condition, due_after(before->waits_since[i], rows[i].days),
                          due_after(after->waits_since[i], rows[i].days));
    wf_mirror_touch(plan, &paper_source, handle);
}

void office_plan_seat(struct wf_plan *plan, const char *code, const struct seat *before,
                      const struct seat *after)
{
    wf_plan_watch(plan, WF_CONDITION_PAPER_CORRECTION, due_after(before->asked_at, CORRECTION_DAYS),
                  due_after(after->asked_at, CORRECTION_DAYS));
    wf_plan_watch(plan, WF_CONDITION_PAPER_UNASSIGNABLE,
                  due_after(before->overdue_at, OVERDUE_DAYS),
                  due_after(after->overdue_at, OVERDUE_DAYS));
    wf_mirror_touch(plan, &seat_source, code);
}
