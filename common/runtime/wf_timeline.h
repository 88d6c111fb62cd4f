/* wf_timeline.h - the rows that owners give operations about one record. See
 * services/staff/SPEC.md, "What operations must never learn". A row is a JSON object:
 *
 *   at, what       when it began, and its neutral kind
 *   state, tone    a word or two, and "ok", "watch", "bad", or "none"
 *   cause          why it has not left, as sentences
 *   ended, nextTry when it reached a final state, and when it is tried next
 *   email          an email's ID; with canRetry, MailResend takes it
 *   queue          the word of the queue in which other work of the record waits
 *   column         the figure of its queue in which it counts, if any (wf_queue_list.h)
 *   portal         who sent an event, or gets an outcome; with retryFrom, its oldest waiting one */
#ifndef WF_TIMELINE_H
#define WF_TIMELINE_H

#include "wf_member.h"
#include "wf_queue.h"
#include "wf_worker.h"

/* The programs whose outboxes can hold a message from or for an application or a person. */
#define WF_TIMELINE_SENDERS                                                                        \
    {                                                                                              \
        WF_INTAKE, WF_REFERENCE, WF_RENEWAL, WF_COURIER                                            \
    }

/* Whether such a message or email could reveal something about an exam paper or its readers. */
bool wf_type_is_of_exam(const char *type);
bool wf_template_is_of_exam(const char *template_name);
/* Whose timeline an aggregate is part of, "application/N" or "person/N", for g_free. NULL if it is
 * part of none, like an exam reader. */
char *wf_timeline_record(const struct wf_address *aggregate);
/* NULL if wf_timeline_kinds.def does not name this type of message or template. */
const char *wf_timeline_kind(const char *name);
/* That name, or words that fit any other message. */
const char *wf_timeline_name(const char *type);
/* Whether wf_timeline_codes.def allows this reason for a refusal. */
bool wf_timeline_gives_reason(const char *code);
/* A new row, for an email that has not reached the courier. */
json_t *wf_timeline_email(const char *id, const char *template_name, uint32_t rater, wf_time at);
/* Notes a message that waits. A queue has one row, with its oldest time, since a count could reveal a decision. */
void wf_timeline_add_waiting(json_t *rows, enum wf_queue queue, wf_time at);
/* False for a row that is marked "isOfExam", and for those of the same instant, since they would tell of the same step. */
bool wf_timeline_shows(const json_t *rows, const json_t *row);
/* Writes the answer with the newest of the rows that are shown. */
void wf_timeline_reply(json_t *answer, const json_t *rows, struct wf_buffer *reply);
/* Adds an answer's rows. Those of the courier come last, and replace what the asker of an email
 * said about it. */
void wf_timeline_merge(json_t *rows, const json_t *answer);
/* Only inside wf_question.answer: WF_DENIED unless the terminal or staff at operations ask. */
int wf_timeline_admit(const struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

#endif
