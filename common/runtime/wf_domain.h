/* wf_domain.h - what a service tells the runtime: its machines, handlers, questions and settings.
 *
 *   <machine>_core.c    pure decisions (wf_step.h)
 *   <machine>_codec.c   messages and stored fields <-> the core's structs
 *   <machine>_plan.c    decisions -> messages, index rows, and jobs
 *   main.c              these tables, and nothing else
 *
 * The runtime does the rest: frames, gates, loading, journal, outbox, timers, parking, answers. */
#ifndef WF_DOMAIN_H
#define WF_DOMAIN_H

#include "wf_arena.h"
#include "wf_bytes.h"
#include "wf_condition.h"
#include "wf_error.h"
#include "wf_messages.h"
#include "wf_queue.h"
#include "wf_sparse.h"
#include "wf_step.h"
#include "wf_store.h"

struct wf_config;
struct wf_worker;
struct wf_plan;
struct wf_waits;

/* ---- a state machine: one kind of aggregate ---- */
struct wf_machine {
    const char *kind;
    bool is_ruled;     /* it decides by rules, so `policy dry-run` replays it */
    size_t state_size; /* of the plain structs the core works on */
    size_t event_size; /* begins with struct wf_event_meta */
    size_t effects_size;
    /* Zeroing large structs would be most of a step's work.  So the runtime leaves alone the last bytes of the event and
     * of the effects, which their writers zero as far as they use them. */
    size_t event_tail, effects_tail;
    const struct wf_sparse *layout; /* of a large state; NULL: it is cleared whole */
    /* true: an aggregate takes one message of one lane in its life (a mail); senders then keep no
     * sequence for it and always send 1. */
    bool one_shot;
    /* true: nobody is told its story or state, whoever asks (a half-scored exam); the service answers
     * its own questions about it. */
    bool discreet;

    struct wf_verdict (*step)(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
    /* WF_NEVER is an explicit none. */
    wf_time (*next_deadline)(const void *policy, const void *state);
    /* Calls wf_waits_add for each of the state's waits for an Undo (wf_undo.h).  NULL: it never has one. */
    void (*waits)(void *state, struct wf_waits *waits);
    /* Invariants; *broken then names the first that fails. */
    bool (*is_valid)(const void *state, const char **broken);
    const struct wf_reason *reasons; /* indexed by wf_verdict.reason */
    size_t reason_count;

    /* Stored fields <-> state.  read gets a zeroed state.  write adds one head field and one per
     * item; the runtime stores only those that changed. */
    int (*read)(const struct wf_fields *fields, void *state, struct wf_error *error);
    void (*write)(const void *state, struct wf_fields *fields);

    /* Turns what was decided into messages, index changes, jobs and the answer.  Called for
     * WF_APPLIED (after and effects hold) and WF_REFUSED (after is NULL: tell the sender).
     * Deterministic. */
    int (*plan)(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error);

    /* The association whose rules the state waits for if they are missing, or "".  NULL: it never has one. */
    const char *(*ruled_by)(const void *state);
    /* The locale in which its story is told; NULL: "en-US". */
    const char *(*locale)(const void *policy, const void *state);
    /* Appends the story's sentence about an event, without personal data.  NULL, or nothing appended: the
     * story shows the event's type. */
    void (*format_event)(const void *event, const char *locale, struct wf_buffer *out);
    /* Appends what it waits for, until when, and what happens then. */
    void (*format_waiting)(const void *policy, const void *state, struct wf_buffer *out);
    /* Head of the state as a JSON object (references only), owned by the caller's buffer. */
    void (*show)(const void *state, struct wf_buffer *json);
    /* Each requirement as it stands now, as a JSON object: "requirements" (how much is needed,
     * what meets it, by which rule) and "notCounted".  Nothing is written where nothing is judged. */
    void (*judged)(const void *policy, const void *state, wf_time now, struct wf_buffer *json);
    /* What the case has been charged by now, as a JSON object of amounts in words, by what each is for.  A dry run
     * compares these.  Nothing is written where no fees apply. */
    void (*charges)(const void *policy, const void *state, wf_time now, struct wf_buffer *json);
    /* `pin` appends the figures that a step took from the rules and that no later rules may change, such as the fees of
     * an open renewal.  The journal keeps them, and a replay puts them in the event with `recall`.  NULL: it has none. */
    void (*pin)(const void *policy, const void *state, wf_time now, struct wf_buffer *pinned);
    void (*recall)(struct wf_bytes pinned, void *event);
};

/* Only inside wf_machine.waits.  It may move `*due` to the wait's real end, in a copy of the state that is not stored.
 * `association` is the one whose pages have the Undo, or NULL if that may be any. */
void wf_waits_add(struct wf_waits *waits, wf_time *due, const char *association,
                  enum wf_undo_kind kind);

/* The memory must be zeroed, or hold an earlier state of this machine. */
static inline void wf_machine_clear(const struct wf_machine *machine, void *memory)
{
    if (machine->layout)
        wf_sparse_clear(machine->layout, memory);
    else
        memset(memory, 0, machine->state_size);
}

/* ---- what a message does ---- */
struct wf_handler {
    enum wf_message message;
    const struct wf_machine *machine;
    /* Packed payload -> what is kept in the journal and decoded (names sealed).  NULL: as it came.
     */
    int (*seal)(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                struct wf_buffer *kept, struct wf_error *error);
    /* Unpacked kept payload -> event, which is zeroed but for its meta.  WF_INVALID names the
     * field. */
    int (*decode)(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error);
    /* Only where the message's kind is "token": finds the aggregate's id from the payload.  Any
     * failure is answered alike. */
    int (*resolve)(void *service, const ProtobufCMessage *payload, char id[static WF_ID_MAX + 1],
                   struct wf_error *error);
};

/* ---- what a question answers; nothing changes ---- */
struct wf_question {
    enum wf_message message;
    const struct wf_machine *machine; /* NULL: about the program, state is NULL */
    int (*resolve)(void *service, const ProtobufCMessage *payload, char id[static WF_ID_MAX + 1],
                   struct wf_error *error);
    /* Fills *reply with a packed message; WF_NOT_FOUND and WF_DENIED are answers too. */
    int (*answer)(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error);
};

/* ---- settings of a service beyond the common ones (wf_config.h) ---- */
enum wf_setting_type { WF_SETTING_TEXT, WF_SETTING_NUMBER, WF_SETTING_FLAG };
struct wf_setting {
    const char *name; /* "smtp_url": file key, --smtp-url, ENDORSE_SMTP_URL */
    enum wf_setting_type type;
    const char *fallback; /* default; NULL: must be given */
    int64_t min, max;     /* numbers only */
    const char *sentence; /* for --help and the README */
};

/* ---- rules, which the worker loads, reloads, and swaps for a replay ---- */
struct wf_rules {
    /* Reads a whole folder (NULL: the one in the settings) into one block, to be freed. */
    int (*open)(const struct wf_config *config, const char *folder, void **rules,
                struct wf_error *error);
    const char *(*digest)(const void *rules);
    /* Adds rules that are kept in the store, such as fees, to those from the files. It runs before
     * anything is decided or answered, unless it ran in the last second. NULL: the files hold all
     * rules. */
    int (*amend)(struct wf_store *store, void *rules, struct wf_error *error);
    /* Before rules from the settings' folder take effect: takes out those that stand in for an own file that is gone.
     * NULL: it has no own files, and then the next two are NULL too. */
    int (*withhold)(struct wf_worker *worker, void *rules, struct wf_error *error);
    const char *(*gone)(const void *rules); /* the names of those files, or NULL */
    /* Whether the association's work must wait for its rules.  `is_known`: it has records, so it is no typing mistake. */
    bool (*lacks)(const void *rules, const char *association, bool is_known);
};

/* ---- aggregates that wait for longer than they should ---- */
struct wf_watched {
    enum wf_condition condition;
    const char *noun; /* of one of them: "application" */
    const char *
        index; /* a ZSET index of its own, by the business time since when; NULL: of wf_plan_watch */
    bool is_number_secret; /* only that there are any is told */
    wf_time timeout;       /* how long one may wait before it counts */
};

/* ---- a request of the workspace, before it is served or passed on ---- */
struct wf_staff_request {
    enum wf_message message;
    const char *actor, *key;
    struct wf_address to;            /* kind and id are "" in a question to the program */
    const ProtobufCMessage *payload; /* not validated yet */
    bool is_bulk_step, is_dry;
    const char *reason;       /* set with a refusal: its stable code */
    struct wf_buffer *passed; /* if filled, another program gets this in place of the payload */
};

/* ---- forms that hold sealed text; the first two end with a NUL that their length omits ---- */
enum wf_shown_as { WF_SHOWN_AS_TEXT, WF_SHOWN_AS_JSON, WF_SHOWN_AS_JUDGEMENT };

/* ---- the whole of a service ---- */
struct wf_domain {
    enum wf_service service;
    const char *program; /* "endorse-intake" */
    const char *summary; /* one line for --help */
    /* true: its heartbeat counts trouble alone, neither work done nor deadlines that wait; either would
     * tell how far a paper's readers are. */
    bool is_discreet;
    const struct wf_handler *handlers;
    size_t handler_count;
    const struct wf_question *questions;
    size_t question_count;
    const struct wf_setting *settings;
    size_t setting_count;
    const struct wf_watched *watched; /* conditions that plans count for: wf_plan_watch */
    size_t watched_count;

    /* After the configuration is read and checked, before anything is opened: keys, forms. */
    int (*open)(struct wf_worker *worker, void **service, struct wf_error *error);
    /* After resuming, before READY: doors, watches. */
    int (*start)(void *service, struct wf_worker *worker, struct wf_error *error);
    void (*close)(void **service);
    /* What step() gets as policy; asked at every step, so a reload takes effect between two. */
    const void *(*policy)(void *service);
    const struct wf_rules *rules; /* NULL: it has none */
    /* Lends the rules in force: after `open`, and whenever they change.  The old ones live until it returns. */
    void (*use_rules)(void *service, const void *rules);
    /* At SIGHUP: reloads its other files, such as forms.  -1: they and the rules stay as they were, and the
     * error is logged.  NULL: it has no others. */
    int (*reload)(void *service, struct wf_error *error);
    /* Like wf_rules.amend, and at the same times, for what the store adds to those other files.  NULL: nothing. */
    int (*amend)(void *service, struct wf_store *store, struct wf_error *error);
    /* A job of a plan, after its commit is durable (wf_plan_perform).  After a crash a job may not
     * have been given: the machine's deadline must repair that. */
    void (*perform)(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                    const void *job, size_t size);
    /* Can refuse an act, based on other aggregates, before any of it is sealed or stored. With
     * WF_DENIED, *reason is the code for the sender. NULL: every act passes. */
    int (*screen)(void *service, const struct wf_event_meta *meta, const ProtobufCMessage *payload,
                  const char **reason, struct wf_error *error);
    /* Splits off the part of a message that must never be journaled because it has to be
     * destroyable, such as the key of an exam text. No decision may depend on that part. The plan
     * gets it from wf_plan_aside, and a parked message keeps it until it is decided. Appends
     * nothing if the message has no such part. NULL: no message has one. */
    int (*aside)(void *service, enum wf_message message, ProtobufCMessage *payload,
                 struct wf_buffer *aside, struct wf_error *error);
    /* Appends the sealed form of a field that fields.def marks SEALED. It runs after the handler's
     * own `seal`, and appends nothing for someone who was erased. NULL: the service has no such
     * field. */
    int (*seal_text)(void *service, const struct wf_event_meta *meta,
                     const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                     struct wf_error *error);
    /* Calls wf_store_foresee() for the keys with which this act, and those right after it for the same aggregate, may be
     * sealed.  The payload is not validated yet.  NULL: each key is read when it is needed. */
    void (*foresee_keys)(void *service, const struct wf_address *aggregate, const char *actor,
                         enum wf_message message, struct wf_bytes payload);
    /* Appends a stored value as a reader may see it: sealed texts are opened, except those of
     * someone who was erased. NULL: values are shown as stored. */
    int (*show)(void *service, const struct wf_address *aggregate, enum wf_shown_as form,
                struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error);
    /* The same for a packed Outcome that wf_outcomes_read() gives. */
    int (*show_outcome)(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                        struct wf_error *error);
    /* Destroys what a handler's `seal` stored outside the commit, such as a paper's key. It is
     * called when the sealed payload will not be used: the event was refused, was a repeat, or is
     * decided again. It is not called if the commit's result is unknown. NULL: no `seal` stores
     * anything. */
    void (*discard)(void *service, enum wf_message message, struct wf_bytes kept);
    /* Whether jobs are still running. A drain waits for their results, so that a restart does not
     * leave it unknown whether an email was sent. NULL: never. */
    bool (*is_engaged)(void *service);
    /* Whether a paused program still takes this message from another one. NULL: it takes none. */
    bool (*passes_pause)(const char *type, struct wf_bytes payload, struct wf_arena *arena);
    /* Whether the act depends on facts from other aggregates. It then waits until this program's
     * earlier messages to or from its aggregate have arrived. NULL: no act does. */
    bool (*judges)(enum wf_message message);
    /* Judges each act, dry run, and question of the workspace, also those about a case that another
     * program answers (intake only).  WF_DENIED refuses it; after any other failure it is asked again. */
    int (*admit)(void *service, struct wf_staff_request *request, struct wf_error *error);
    /* A frame of the portals' door (intake only). */
    void (*door)(void *service, struct wf_worker *worker, const void *frame);
    /* Calls wf_worker_pending for each stored aggregate that has something to send, before `start` and after each loss of the store.  NULL: none has. */
    int (*find_pending)(struct wf_worker *worker, struct wf_error *error);
    /* Appends further members of the heartbeat row, each with a comma before it.  NULL: none. */
    void (*report)(const void *service, struct wf_buffer *json);
    /* Once a turn of the loop, with the monotonic time; returns when it wants the next turn at the
     * latest.  Its jobs use wf_worker_is_time and wf_worker_still_working.  NULL: never. */
    wf_time (*turn)(void *service, struct wf_worker *worker, wf_time now);
};

/* ---- making a plan (within machine.plan only) ---- */

/* To the aggregate `id` of the service and kind that messages.def names for the message. */
void wf_plan_send(struct wf_plan *plan, enum wf_message message, const char *id,
                  const ProtobufCMessage *payload);
/* Deterministic id of the n-th effect of this decision: 32 hexadecimal digits. */
void wf_plan_effect_id(const struct wf_plan *plan, unsigned ordinal, char id[static 33]);
void wf_plan_index(struct wf_plan *plan, const struct wf_index *index);
/* Counts this aggregate toward a condition of domain.watched from the business time `due` on;
 * WF_NEVER stops counting it. `was_due` is the value for the previous state: if both are equal,
 * nothing is written. */
void wf_plan_watch(struct wf_plan *plan, enum wf_condition condition, wf_time was_due, wf_time due);
/* For the queues' figures: what the aggregate has left to send, and whether this step finished one. */
void wf_plan_pending(struct wf_plan *plan, struct wf_pending pending, bool is_one_done);
/* For operations' history, which names the aggregate: this step passes over work that was owed (wf_loss.h). */
void wf_plan_skip(struct wf_plan *plan);
/* Copied; handed to domain.perform after the commit. */
void wf_plan_perform(struct wf_plan *plan, const void *job, size_t size);
/* What became of the act that `actor` sent under `key`, as an EventResult (door.proto).  That of the act in
 * hand goes into its answer; that of an earlier act is stored for wf_results.h.  The last call counts. */
void wf_plan_result(struct wf_plan *plan, const char *actor, const char *key,
                    const ProtobufCMessage *result);
/* True in a dry run, whose plan is never carried out. */
bool wf_plan_is_dry(const struct wf_plan *plan);
/* Name of the policy edition that decided; kept in the journal line. */
void wf_plan_edition(struct wf_plan *plan, const char *edition);
/* Stores a Judgement (journal.proto), the account of which rules were met, in the journal line. */
void wf_plan_judgement(struct wf_plan *plan, const ProtobufCMessage *judgement);
/* Ends the aggregate: this commit deletes its Redis keys, including the counters of its incoming
 * lanes. Use it only if no one sends to the aggregate again, or that lane would have a gap
 * forever. */
void wf_plan_end(struct wf_plan *plan);
/* Declares that this step erases data from the state, so that the checkpoint is replaced too.
 * See proto/SPEC.md, "Checkpoints". */
void wf_plan_erase(struct wf_plan *plan);
/* What domain.aside took out of this message; empty in a replay. */
struct wf_bytes wf_plan_aside(const struct wf_plan *plan);
/* What began the chain of messages that led to this decision: "portal/<id> <subject> <event>", "operator",
 * "deadline", or else the name of the program where its trace ends.  Journals do not keep it, so it must
 * decide nothing.  `text` is room for the result. */
enum { WF_ORIGIN = 4 * (WF_ID_MAX + 1) };
const char *wf_plan_origin(const struct wf_plan *plan, char text[static WF_ORIGIN]);
uint64_t wf_plan_version(const struct wf_plan *plan); /* after this commit */
uint64_t wf_plan_lane_sequence(const struct wf_plan *plan,
                               const struct wf_address *to); /* last sent */
wf_time wf_plan_now(const struct wf_plan *plan);

#endif
