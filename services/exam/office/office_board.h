/* office_board.h - all papers and their seats in memory, for the chief reader, the committee, and
 * `exam list`. */
#ifndef OFFICE_BOARD_H
#define OFFICE_BOARD_H

#include "exam_service.h"

#include <glib.h>

struct board_seat {
    char code[EXAM_CODE + 1], reader[EXAM_ID_MAX + 1];
    enum seat_state_id state;
    bool is_live, is_asking, is_final, is_resting, is_calibration, is_overdue;
    bool wants_correction, knows_writer; /* why it is asking */
    uint32_t round;
    wf_time until, late_at, reminded_at;
};
struct board_paper {
    char handle[EXAM_ID_MAX + 1], form[EXAM_NAME_MAX + 1], language[EXAM_LANGUAGE_MAX + 1];
    enum paper_state_id state;
    int32_t category;
    uint32_t round;
    unsigned waits;
    bool may_call, is_spent, has_half_pin, has_lost_sheet, is_forgotten;
    bool takes_feedback, is_feedback_done;
    wf_time sealed_at, since, released_at; /* as in struct paper */
    struct adjudicate_pack pack;
    struct exam_token office, author;
    GArray *seats;       /* of struct board_seat: those that are live or locked */
    struct paper *whole; /* only while a committee has it */
};

/* Adds to a commit what keeps the board and the conditions up to date. */
void office_plan_paper(struct wf_plan *plan, const char *handle, const struct paper *before,
                       const struct paper *after);
void office_plan_seat(struct wf_plan *plan, const char *code, const struct seat *before,
                      const struct seat *after);

/* The papers by handle, valid until the next call.  NULL on failure. */
GTree *office_board(struct exam_service *service, struct wf_error *error);
void office_board_close(struct exam_service *service);
/* A bit for each enum paper_wait, including those that delay no release. */
unsigned office_waits(const struct board_paper *paper);
extern const char *const office_wait_words[PAPER_WAIT_COUNT];

/* office_answers.c: answers PAPERS_READ. */
int office_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error);

#endif
