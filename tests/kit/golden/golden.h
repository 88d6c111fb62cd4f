/* golden.h - the machines of one program, from a message to all that comes out of it, as text that a golden
 * file holds.  The runtime's own plans; no bus, no Redis.  What a program sends to itself arrives at once, in order.
 *
 * A golden file is what was told and what came of it.  Lines of input:
 *
 *   # remark
 *   @ 2026-03-02T12:00:00Z                          business time
 *   > intake/reader/R1 pool/readers exam.reader.card {"reader":"R1"}
 *                                                   sender (or an actor, "ann"), receiver, type, payload
 *   >> ...                                          the same as the journal keeps it: sealed, checked
 *   ! paper/H1                                      its deadline comes
 *
 * `seat/~2` is the second seat that there was.  Everything else is output, indented.  Endorse's own words around a type may be left out, `$NAME` stands for a
 * variable, long texts and bytes for their length and the beginning of their SHA-256.  GOLDEN_WRITE=1 in the
 * environment writes the files anew: read the difference before it is committed. */
#ifndef GOLDEN_H
#define GOLDEN_H

#include "wf_domain.h"

struct golden;

struct golden_program {
    enum wf_service service;
    void *context; /* the service, as handlers get it */
    const void *policy;
    const struct wf_handler *handlers;
    size_t handler_count;
    const char *const *
        kinds; /* of aggregates that hear what the program sends to itself; ends with NULL.  NULL: all */
    struct wf_store *store; /* takes the index rows; NULL: none */
    int (*aside)(void *service, enum wf_message message, ProtobufCMessage *payload,
                 struct wf_buffer *aside, struct wf_error *error); /* or NULL */
    /* A job of a plan: says what it is, may give its result.  NULL: only its size is told. */
    void (*job)(struct golden *golden, const struct wf_address *aggregate, const void *job,
                size_t size);
    const char *const (*variables)[2]; /* name, value; ends with NULL */
};

/* Fails the program where what comes out is not what the file says.  Always held: the state that is read back is the
 * state; after a deadline the next one is later; a message is not longer than its row allows. */
void golden_play(const struct golden_program *program, const char *path);
/* The same for a file that says of each message: its sentence in a story, the fields whose value never reaches the
 * event ("unread"), and those that are refused when they are far too long or do not fit the rest ("checked").
 * Under "limits", "<=8" means that 8 is taken and 9 is refused, "~8" that the event no longer changes after 8, and "!0"
 * that 0 is refused.  These count items for "name[]" and bytes for a text, and are otherwise the value. */
void golden_decoders(const struct golden_program *program, const char *path);

/* For jobs. */
void golden_say(struct golden *golden, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void told_act(struct golden *golden, enum wf_message message, const struct wf_address *to,
              struct wf_bytes payload);
/* The state of an aggregate as it is stored, zeroed if there is none; the caller frees it. */
void *told_state(struct golden *golden, const struct wf_address *aggregate);

#endif
