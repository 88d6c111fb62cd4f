/* office_scales.h - finds papers that are not scored as their form says.  See exam/SPEC.md, "Rule packs". */
#ifndef OFFICE_SCALES_H
#define OFFICE_SCALES_H

#include "office_board.h"

/* Keeps only the name and the numbers of each form in these folders ("": none).  NULL after an error. */
struct exam_scales *office_scales_read(const char *folders, struct wf_error *error);
void office_scales_free(struct exam_scales *scales);
/* Adds "wrong_scale" to the row of such a paper, which may be NULL. */
void office_scales_mark(const struct exam_service *service, const struct board_paper *paper,
                        json_t *row);
/* wf_domain.turn: keeps the condition `paper-scale` up to date. */
wf_time office_scales_turn(void *service, struct wf_worker *worker, wf_time now);

#endif
