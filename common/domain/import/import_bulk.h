/* import_bulk.h - an import, its release, and its Undo as bulk acts (wf_bulk.h), for the workspace and the terminal. */
#ifndef IMPORT_BULK_H
#define IMPORT_BULK_H

#include "import_ask.h"
#include "wf_bulk.h"

enum { IMPORT_UNDO_DAYS = 30 };
#define IMPORT_RELEASE "release"
#define IMPORT_UNDO "undo"
/* Words of BulkShared.  The first five are an Undo's, for its `spared`, `returned`, `moved`, and `built_on`.
 * The last stands before a word of import_share(), for what a row replaces. */
#define IMPORT_SPARED "joined"
#define IMPORT_RETURNED_SINCE "returned"
#define IMPORT_MOVED_SINCE "moved"
#define IMPORT_EXCEPTED "excepted"
#define IMPORT_EDITED "edited"
#define IMPORT_REPLACES "replaces-"
/* The first word of a row that was not imported because of an open question.  Such a row holds nothing. */
#define IMPORT_IN_QUESTION "in-question"

/* As in a command and in a bulk act: "endorsed". */
const char *import_kind_name(enum import_kind kind);
/* What the Record and the bulk act are called: "Imported payments". */
const char *import_kind_title(enum import_kind kind);

/* ---- import_bulk.c ---- */
/* A new bulk act with the rows that are neither left out nor in question. */
struct wf_bulk *import_bulk_of(const struct import_list *list, const struct import_terms *terms);
/* Reads its "items".  A refused row is left out, with the reason, and with `way_back` if its new person stays. */
void import_take_results(struct import_list *list, const struct import_terms *terms,
                         const json_t *items, const char *way_back);

/* ---- import_undo.c ---- */
/* A new object, from the association's "list" of bulk acts.  For each import it has:
 *   kind, at, rows   of its last runs, the latest of which began `lastAt`
 *   runs             the IDs of those that began from `since` on and have not been undone
 *   unanswered       how many rows its last run left with a question; 0 after an Undo
 *   undos            [{id, at}]
 *   rest             the ID of its last Undo, if that was refused for some or left some out, and can be repeated
 *   last             the ID of its last bulk act of any kind, or of one that `isRunning`, with its `done` and `items`
 *   isUndone         no run came after its last Undo
 *   isReleased       no run came after its last release */
json_t *import_histories(const json_t *bulks, wf_time since);
/* What an Undo has left to a later import waits for the release of that one.  This notes it in the histories, for
 * import_waiting().  False: an owner did not answer. */
bool import_pass_on_waiting(const struct wf_bulk_port *port, json_t *histories);
/* How many endorsements wait for its release.  `held` is what renewal has of it.  Either may be NULL. */
static inline int64_t import_waiting(const json_t *held, const json_t *history)
{
    return (wf_flag_in(history, "isPassedOn") ? 0 : wf_number_in(held, "unreleased")) +
           wf_number_in(history, "inherited");
}
/* When the days for the Undo begin, if more of its rows come in `now`. */
static inline wf_time import_undo_from(const json_t *history, wf_time now)
{
    return json_array_size(json_object_get(history, "runs")) > 0 ? wf_number_in(history, "at")
                                                                 : now;
}
static inline bool import_can_undo(const json_t *history)
{
    return json_array_size(json_object_get(history, "runs")) > 0 ||
           json_object_get(history, "rest");
}

struct import_undo {
    struct wf_bulk *bulk;
    json_t *items;   /* [{id, isApplication}], whom it is for */
    json_t *letters; /* by template: the IDs of those who have got it since the import */
    json_t *
        kept; /* by later import: the IDs of those for whom something stays, because that has it too */
    json_t
        *asked; /* as keys, those who lose something that a later list has an open question about */
    json_t *losing;  /* as keys, those for whom something goes, whatever else stays */
    json_t *lapsing; /* as keys, those who lapse again without a payment that goes */
    json_t *spared;  /* as keys, those for whom everything stays, because they were joined since */
    json_t *joined;  /* for import_whom() */
    json_t *applications; /* as keys, those of all these IDs that are no person's */
    json_t *applicants;   /* by application: the person's ID */
    json_t *
        returned; /* as keys, those whose hours or membership stay, because they were reinstated since */
    json_t *moved; /* as keys, those whose entries stay, because a transfer took a renewal along */
    /* [{id, on, amount, isHours}]: hours that stay for an exception, and payments that stay.  One of those also
     * `isRefunded`, `isApprovedWith`, or `isReturnedWith`.  Either kind also stays if it `isEdited`. */
    json_t *built_on;
    size_t left_out;  /* how much it stores for a repeated Undo; the `unanswered` of its head */
    bool ends_import; /* so it is to be sent even without items */
};
/* The ID of the record in which one has ended, or else its own.  The members above have only such IDs. */
const char *import_whom(const struct import_undo *undo, const char *id);
/* Of a stored step, which may be NULL. */
bool import_is_for_application(const json_t *step);
/* False: an owner did not answer. */
bool import_plan_undo(const struct wf_bulk_port *port, const char *association, const char *import,
                      json_t *histories, struct import_undo *undo);
/* The same for the release, which has no letters yet.  Its `kept` has those who also wait for another import. */
bool import_plan_release(const struct wf_bulk_port *port, const char *association,
                         const char *import, json_t *histories, struct import_undo *release);
void import_undo_free(struct import_undo *undo);

#endif
