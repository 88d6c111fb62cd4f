/* door.h - the portals' ZeroMQ door.  See proto/SPEC.md, "The portals' doors". */
#ifndef DOOR_H
#define DOOR_H

#include "intake.h"

struct door;

/* Reads the cards and opens the door on the endpoint with our CURVE secret key. */
int door_open(struct door **door, struct intake *intake, const char *endpoint,
              const char *secret_key_z85, struct wf_error *error) WF_MUST_CHECK;
/* Handles one frame from a portal. */
void door_frame(struct door *door, const struct wf_frame *frame);
/* Invalidates the cached cards after this instance changed a portal. */
void door_cards_changed(struct door *door);
/* Has the portal's waiting requests read its log again.  "" is every portal. */
void door_portal_changed(struct door *door, const char *portal);
/* Call once a turn.  Answers waiting requests, and polls for the cards of portals that other instances own.  Returns when
 * it wants the next turn. */
wf_time door_turn(struct door *door, wf_time now);
void door_close(struct door **door);
/* door_news.c, in every worker.  Passes on to the door that a portal has a new outcome or a new card. */
void door_news_add(struct intake *intake, const char *portal);
wf_time door_news_turn(struct intake *intake, wf_time now);
int door_news_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error) WF_MUST_CHECK;

/* wf_domain.door (portal_part.c) */
void portal_at_door(void *service, struct wf_worker *worker, const void *frame);

#endif
