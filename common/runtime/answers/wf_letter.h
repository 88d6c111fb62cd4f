/* wf_letter.h - a dead letter, and the aggregate that it blocks. In this folder, "letter" means a
 * dead letter and never an email. See proto/SPEC.md, "Mending". */
#ifndef WF_LETTER_H
#define WF_LETTER_H

#include "wf_replay.h"

#include <jansson.h>

#define WF_DISCARDED_INDEX "discarded"
#define WF_DISCARDED_KEPT (30 * WF_DAY)
#define WF_CAUSE_RESTORED "brought back after a discard"

/* Texts and bytes live in the turn's pool. */
struct wf_letter {
    const char *id, *type, *from, *cause;
    struct wf_address aggregate;
    wf_time since; /* wall clock */
    struct wf_bytes frame;
    bool is_confidential; /* it could reveal something about an exam paper or its readers */
};

/* ---- wf_letter.c ---- */
/* Appends the letters of this instance to an array of struct wf_letter. */
int wf_letters_all(struct wf_worker *worker, GArray *letters, struct wf_error *error) WF_MUST_CHECK;
/* WF_INVALID: the ID is malformed. WF_NOT_FOUND: there is no such dead letter, or the copy of the
 * discarded one has expired. */
int wf_letter_find(struct wf_worker *worker, const char *id, bool is_discarded,
                   struct wf_letter *letter, struct wf_error *error) WF_MUST_CHECK;
struct wf_bytes wf_letter_pack(struct wf_worker *worker, const struct wf_letter *letter);
/* The name of the index that holds the copy of a discarded letter. */
const char *wf_letter_copy_name(struct wf_worker *worker, const char *id);
/* Appends the JSON text and releases the value. */
void wf_letter_reply(json_t *value, struct wf_buffer *reply);

/* ---- wf_repair.c ---- */
enum wf_repair_reason {
#define REPAIR_REASON(symbol, code, text, help) REPAIR_##symbol,
#include "repair_reasons.def"
#undef REPAIR_REASON
};
/* Why a dead letter's message cannot be applied; zeroed if it can. */
struct wf_obstacle {
    enum wf_repair_reason code;
    const char *detail;
};
/* Whether the stored record cannot be read, or breaks its machine's invariants. */
int wf_repair_is_needed(struct wf_worker *worker, const struct wf_address *aggregate,
                        bool *is_damaged, struct wf_error *error) WF_MUST_CHECK;
/* Suspends the question until endorse-audit has sent the aggregate's old journal lines. False if
 * there is nothing to wait for. */
bool wf_repair_awaits_lines(struct wf_worker *worker, const struct wf_ask_in *ask,
                            const struct wf_address *aggregate);
/* Rebuilds the state from the journal, or names the obstacle. `old` may be NULL. Writes nothing;
 * the caller frees the state's fields. */
int wf_repair_rebuild(struct wf_worker *worker, const struct wf_address *aggregate,
                      const struct wf_archived *old, struct wf_replayed *state,
                      struct wf_obstacle *obstacle, struct wf_error *error) WF_MUST_CHECK;
/* Judges the letter against a rebuilt state, or with NULL against the stored one, which wf_repair_is_needed has
 * loaded.  Writes nothing. */
struct wf_obstacle wf_repair_try(struct wf_worker *worker, const struct wf_letter *letter,
                                 const struct wf_replayed *rebuilt);

#endif
