/* door.h - the portals' ZeroMQ door.  See proto/SPEC-doors.md, "The portals' doors". */
#ifndef DOOR_H
#define DOOR_H

#include "wf_worker.h"

struct door;

/* Reads the cards and opens the door on the endpoint with our CURVE secret key. */
int door_open(struct door **door, struct wf_worker *worker, const char *endpoint,
              const char *secret_key_z85, struct wf_error *error) WF_MUST_CHECK;
/* Handles one frame from a portal. */
void door_frame(struct door *door, const struct wf_frame *frame);
/* Invalidates the cached cards after this instance changed a portal. */
void door_cards_changed(struct door *door);
/* Call once a turn.  Polls for changes to portals that other instances own, and returns the time of
 * the next poll. */
wf_time door_turn(struct door *door, wf_time now);
void door_close(struct door **door);
/* wf_domain.door (portal_part.c) */
void portal_at_door(void *service, struct wf_worker *worker, const void *frame);

#endif
