/* draw_queue.h - has endorse-draw make files, one at a time, without ever waiting for it.  The latest files
 * are kept, because a badge in an email signature is fetched again and again. */
#ifndef DRAW_QUEUE_H
#define DRAW_QUEUE_H

#include "wf_bytes.h"

#include <jansson.h>

enum draw_result { DRAW_DONE, DRAW_BUSY, DRAW_NO_FONT, DRAW_FAILED };
/* Called once for each order.  The file is borrowed for the call. */
typedef void draw_done_f(void *context, enum draw_result result, struct wf_bytes file);

struct draw_queue;
struct draw_queue *draw_queue_create(void);
/* Orders that are left end as DRAW_BUSY. */
void draw_queue_destroy(struct draw_queue **queue);
/* Borrows the order (services/draw/draw.h).  One `client` cannot fill the queue. */
void draw_queue_add(struct draw_queue *queue, const json_t *order, uint64_t client,
                    draw_done_f *done, void *context);
/* Returns true while orders are left: call it again soon. */
bool draw_queue_turn(struct draw_queue *queue);

#endif
