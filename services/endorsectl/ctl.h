/* ctl.h - endorsectl: operations from a terminal.
 *
 * Questions and acts are messages to the program that owns a record; nothing here writes to Redis.  Every
 * command prints text, or one JSON value with --json.  Exit codes: 0 done, 1 refused, not found or invalid,
 * 2 a replayed decision does not agree with the journal, 75 no answer, 78 wrong usage. */
#ifndef CTL_H
#define CTL_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_format_text.h"
#include "wf_json_array.h"
#include "wf_member.h"
#include "wf_messages.h"
#include "wf_typed.h"

#include <jansson.h>
#include <protobuf-c/protobuf-c.h>

enum { CTL_OK = 0, CTL_NO = 1, CTL_DISAGREES = 2, CTL_UNAVAILABLE = 75, CTL_USAGE = 78 };

struct ctl_given {
    const char *name, *value; /* "--reason"; a flag has no value */
};

struct ctl {
    const char *state_dir; /* folder of the installation */
    bool json;
    const char *command; /* the words that name it: "portals add" */
    char **words;        /* those that follow, without the options; NULL ends them */
    int word_count;
    struct ctl_given *options;       /* in the order given; one without a name ends them */
    const char *actor;               /* "operator/<user>": who acts, for the audit chain */
    struct ctl_client *client;       /* opened at the first question */
    json_t *installation;            /* <state>/installation.json, read when needed */
    struct wf_policy_book *policies; /* this and the next are for ctl_locale.h */
    const struct wf_association *association;
    const char *to; /* address of the aggregate being asked, or NULL */
};

/* ---- commands (ctl_commands.c) ---- */

/* A command returns its exit code, or -1 with an error, which is then printed and decides the code. */
typedef int ctl_command_f(struct ctl *ctl, struct wf_error *error);
#define CTL_COMMAND(words, function, min, max, usage, text) ctl_command_f function;
#define CTL_GROUP(words, usual, text)
#define CTL_NOTE(words, heading, text)
#include "ctl_commands.def"
#undef CTL_COMMAND
#undef CTL_GROUP
#undef CTL_NOTE

/* Reads the command line of main(), runs the command that it names, and returns the exit code.  A command runs only
 * if its row in ctl_commands.def allows every word. */
int ctl_run(struct ctl *ctl, char **arguments);
/* The value of an option such as "--reason", or NULL if it was not given.  tests/lint/rows.py fails if a command asks
 * for one that its row does not declare. */
char *ctl_value(const struct ctl *ctl, const char *name);
char *ctl_value_or(const struct ctl *ctl, const char *name, const char *otherwise);
/* For an option that may be repeated; NULL after the last. */
char *ctl_value_at(const struct ctl *ctl, const char *name, unsigned index);
bool ctl_flag(const struct ctl *ctl, const char *name);
/* Fails on a reader's problem, and on its question unless `is_sure`, which the command takes from --yes. */
int ctl_typed(struct wf_typed typed, bool is_sure, struct wf_error *error) WF_MUST_CHECK;
/* Prints the help of the running command on standard error and returns CTL_USAGE. */
int ctl_usage(const struct ctl *ctl);

/* ---- asking (ctl_client.c) ---- */

/* The answer to a question or an act.  payload lives until the next ask. */
struct ctl_answer {
    bool ok;        /* done, or done before under the same key */
    bool is_absent; /* there is no such record */
    char reason[64];
    char text[256];
    struct wf_bytes payload;
};

/* Sends a request to `to` ("intake/application/MA-1", or "intake" with a partition).  With a `key` it is an
 * act, without one a question.  WF_AGAIN: no answer in time. */
int ctl_ask(struct ctl *ctl, enum wf_message message, const char *to, unsigned partition,
            const char *key, const ProtobufCMessage *payload, struct ctl_answer *answer,
            struct wf_error *error) WF_MUST_CHECK;
/* The same to a given instance of a program. */
int ctl_ask_instance(struct ctl *ctl, enum wf_message message, enum wf_service service,
                     unsigned instance, unsigned partition, const char *key,
                     const ProtobufCMessage *payload, struct ctl_answer *answer,
                     struct wf_error *error) WF_MUST_CHECK;
/* Asks a question and unpacks the answer, which lives until the next request.  NULL: no answer, a refusal
 * (WF_INVALID), or an answer that cannot be read. */
const void *ctl_query(struct ctl *ctl, enum wf_message message, const char *to, unsigned partition,
                      const ProtobufCMessage *question, const ProtobufCMessageDescriptor *type,
                      struct wf_error *error);
/* The same for an answer in JSON, as a new reference.  `key` is as for ctl_ask. */
json_t *ctl_ask_json(struct ctl *ctl, enum wf_message message, const char *to, unsigned partition,
                     const char *key, const ProtobufCMessage *payload, struct wf_error *error);
/* A new object with the state of a record, as `show` has it.  NULL: as for ctl_query. */
json_t *ctl_state_of(struct ctl *ctl, const char *address, struct wf_error *error);
/* A list in slices (wf_slice.h) whose question has a field for the cursor. */
struct ctl_slices {
    enum wf_message message;
    const ProtobufCMessage *question;
    const char **after;                     /* the question's field */
    const ProtobufCMessageDescriptor *type; /* of the answers; NULL: they are JSON */
    /* Takes an answer's rows, and returns its cursor, which is "" at the end. */
    const char *(*take)(void *context, const void *answer);
    void *context;
};
int ctl_query_slices(struct ctl *ctl, const struct ctl_slices *list, const char *to,
                     unsigned partition, struct wf_error *error) WF_MUST_CHECK;
/* The second half of ctl_query, for an answer that was requested in another way. */
const void *ctl_unpack(struct ctl *ctl, const struct ctl_answer *answer,
                       const ProtobufCMessageDescriptor *type, struct wf_error *error);
/* Asks a StaffQuestion for an association, as staff of `role` or, with 0, as an operator.  Takes the arguments.  The
 * answer lives until the program ends.  NULL: no answer, or a refusal (WF_NOT_FOUND, WF_INVALID). */
json_t *ctl_view(struct ctl *ctl, enum wf_message message, const char *to, const char *association,
                 uint32_t role, json_t *arguments, struct wf_error *error);
/* Asks each instance of a program in turn; `add` appends what one of them answered to `rows`. */
typedef void ctl_add_rows_f(json_t *rows, const void *answer);
int ctl_query_each(struct ctl *ctl, enum wf_message message, enum wf_service service,
                   const ProtobufCMessage *question, const ProtobufCMessageDescriptor *type,
                   ctl_add_rows_f *add, json_t *rows, struct wf_error *error) WF_MUST_CHECK;
/* Sends an act under a new random key, so that it never counts as a repeat.  WF_INVALID: it was refused. */
int ctl_send(struct ctl *ctl, enum wf_message message, const char *to, const ProtobufCMessage *act,
             struct wf_error *error) WF_MUST_CHECK;
/* "intake/application/MA-1".  Like the key, it lives until the program ends. */
const char *ctl_address(enum wf_service service, const char *kind, const char *id);
const char *ctl_random_key(void);
int64_t ctl_monotonic_ms(void);
/* Asks many instances at once; `answered` is called for each that answers in time. */
struct ctl_instance {
    enum wf_service service;
    unsigned instance;
};
typedef void ctl_answered_f(void *context, size_t index, const struct ctl_answer *answer);
int ctl_ask_everybody(struct ctl *ctl, enum wf_message message,
                      const struct ctl_instance *instances, size_t count,
                      const ProtobufCMessage *payload, ctl_answered_f *answered, void *context,
                      struct wf_error *error) WF_MUST_CHECK;
/* Sends many acts, 256 at a time and in no guaranteed order.  `make` fills in each act, including its own
 * key, and `done` gets its answer.  WF_AGAIN: some were not answered; it is safe to resend them under the
 * same keys. */
struct ctl_act {
    enum wf_message message;
    char to[WF_ADDRESS_MAX + 1];
    char key[WF_ID_MAX + 1];
    struct wf_buffer payload;
};
typedef void ctl_act_make_f(void *context, size_t index, struct ctl_act *act);
typedef void ctl_act_done_f(void *context, size_t index, const struct ctl_answer *answer);
int ctl_act_all(struct ctl *ctl, size_t count, ctl_act_make_f *make, ctl_act_done_f *done,
                void *context, struct wf_error *error) WF_MUST_CHECK;
/* How many instances of a program run here; 0: none is known. */
unsigned ctl_instances(struct ctl *ctl, enum wf_service service);
void ctl_client_close(struct ctl_client **client);

/* Prints `sentence`, or {"done": true} with --json.  Returns CTL_OK. */
int ctl_done(const struct ctl *ctl, const char *sentence);
/* Prints what went wrong and gives the exit code. */
int ctl_complain(const struct wf_error *error);
/* Prints the text as an error and returns `code`. */
int ctl_refuse(int code, const char *text);

/* ---- printing (ctl_output.c) ---- */

/* A table from a JSON array of objects: the columns are name and heading pairs, ended by NULL.  With
 * --json the array itself is printed.  `empty` is said when there are no rows. */
void ctl_table(const struct ctl *ctl, const json_t *rows, const char *empty,
               const char *const *columns);
void ctl_json(const json_t *value);
/* Prints the value and releases it. */
void ctl_json_new(json_t *value);

/* A text with its placeholders filled (wf_format_text.h).  Like all strings below, it lives until the program ends. */
#define ctl_fill(text, ...)                                                                        \
    ctl_fill_values(text, (const struct wf_value[]){__VA_ARGS__},                                  \
                    sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))
const char *ctl_fill_values(const char *text, const struct wf_value *values, size_t count);
/* Prints a filled text as a line of its own, or nothing if no sentence is left. */
#define ctl_print_text(text, ...) ctl_line(0, ctl_fill(text, __VA_ARGS__))
void ctl_line(int margin, const char *text);
/* Tells a person at a terminal how far the command is.  Each line replaces the one before, and "" clears it. */
void ctl_progress(const struct ctl *ctl, const char *line);
/* Prints indented text, wrapped between words. */
void ctl_prose(FILE *out, int margin, const char *text);
const char *ctl_format(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* "a, b, and c" from an array of strings. */
const char *ctl_list(const json_t *texts);
const char *ctl_moment(int64_t milliseconds);

/* Sorts an array of objects by a number they hold.  Equal ones keep their order. */
void ctl_sort(json_t *rows, const char *name);

#endif
