/* import_bulk.h - an import, its release, and its Undo as bulk acts (wf_bulk.h), for the workspace and the terminal. */
#ifndef IMPORT_BULK_H
#define IMPORT_BULK_H

#include "import_ask.h"
#include "wf_bulk.h"

enum { IMPORT_UNDO_DAYS = 30 };
#define IMPORT_RELEASE "release"
#define IMPORT_UNDO "undo"
/* Words stored in BulkShared. The first five say why an Undo left something in place: the person's
 * records were joined, the person was reinstated, a transfer took a renewal along, an exception
 * rests on the hours, or the entry was edited. IMPORT_REPLACES is a prefix for a word of
 * import_share(): "replaces-phone" says that the row overwrote the phone number. */
#define IMPORT_SPARED "joined"
#define IMPORT_RETURNED_SINCE "returned"
#define IMPORT_MOVED_SINCE "moved"
#define IMPORT_EXCEPTED "excepted"
#define IMPORT_EDITED "edited"
#define IMPORT_REPLACES "replaces-"
/* Marks a row that was not imported because of an open question. It blocks no Undo. */
#define IMPORT_IN_QUESTION "in-question"

/* As in a command and in a bulk act: "endorsed". */
const char *import_kind_name(enum import_kind kind);
/* What the Record and the bulk act are called: "Imported payments". */
const char *import_kind_title(enum import_kind kind);

/* ---- import_bulk.c ---- */
/* A new bulk act with the rows that are neither left out nor in question. */
struct wf_bulk *import_bulk_of(const struct import_list *list, const struct import_terms *terms);
/* Applies the "items" of the finished bulk act to the rows. A refused row is left out with its
 * reason. If that row has already created a person, `way_back` says how to remove them. */
void import_take_results(struct import_list *list, const struct import_terms *terms,
                         const json_t *items, const char *way_back);

/* ---- undo/ ---- */
/* Groups the association's "list" of bulk acts by import, in a new object.  A run is one bulk act
 * that imports rows.  For each import it has:
 *   kind, at, rows   of its runs since the last Undo, or of those before it if none has followed
 *   lastAt           when its latest run began
 *   runs             the IDs of those that began from `since` on and have not been undone
 *   unanswered       how many rows its last run left with a question; 0 after an Undo
 *   undos            [{id, at}]
 *   rest             the ID of its last Undo, if that was refused for some or left some out, and can be repeated
 *   last             the ID of its last bulk act of any kind, or of one that `isRunning`, with its `done` and `items`
 *   isUndone         no run came after its last Undo
 *   isReleased       no run came after its last release */
json_t *import_histories(const json_t *bulks, wf_time since);
/* An Undo keeps endorsements that a later list has too, and they then wait for that list's release.
 * This counts them in the histories, for import_waiting(). False: an owner did not answer. */
bool import_pass_on_waiting(const struct wf_bulk_port *port, json_t *histories);
/* How many endorsements wait for the import's release. `standings` is renewal's summary of the import.
 * Either argument may be NULL. */
static inline int64_t import_waiting(const json_t *standings, const json_t *history)
{
    return (wf_flag_in(history, "isPassedOn") ? 0 : wf_number_in(standings, "unreleased")) +
           wf_number_in(history, "inherited");
}
/* When the Undo period begins if the import runs `now`: at its first run that is not undone. */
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
    json_t *items;        /* [{id, isApplication}]: the people and applications that it changes */
    json_t *letters;      /* by template: the IDs of those who got that letter since the import */
    json_t *kept;         /* by later import: IDs of those who keep something that it has too */
    json_t *asked;        /* a set of IDs: a later list has an open question about what they lose */
    json_t *losing;       /* a set of IDs: they lose at least one thing */
    json_t *lapsing;      /* a set of IDs: they lapse again when their payment is removed */
    json_t *joined_since; /* a set of IDs: they keep everything, since their records were joined */
    json_t *joined;       /* for import_whom() */
    json_t *applications; /* a set: which IDs in these members are of applications */
    json_t *applicants;   /* by application: the person's ID */
    json_t *reinstated;   /* a set of IDs: they keep their hours or membership */
    json_t *moved; /* a set of IDs: they keep their entries, since a transfer used a renewal */
    /* The entries that stay, as [{id, on, amount, isHours}]. Hours stay if an exception rests on
     * them. A payment stays if it `isRefunded`, `isApprovedWith`, or `isReturnedWith` (it paid for
     * a reinstatement). Either kind stays if it `isEdited`. */
    json_t *built_on;
    size_t left_out;  /* how many things it stores for a repeated Undo; sent as `unanswered` */
    bool ends_import; /* the bulk act must be sent even if it has no items */
};
/* The ID of the record that `id` was joined into, or else `id`. The members above use these IDs, except
 * `reinstated` and `moved`, which have the imported ones. */
const char *import_whom(const struct import_undo *undo, const char *id);
/* Whether a stored step, which may be NULL, withdraws the fee of an application. */
bool import_is_for_application(const json_t *step);
/* Builds the bulk act that undoes an import, and lists what stays. False: an owner did not
 * answer. */
bool import_plan_undo(const struct wf_bulk_port *port, const char *association, const char *import,
                      json_t *histories, struct import_undo *undo);
/* Builds the bulk act that releases an import. `letters` stays empty, and `kept` has the people who
 * also wait for the release of another import. */
bool import_plan_release(const struct wf_bulk_port *port, const char *association,
                         const char *import, json_t *histories, struct import_undo *release);
void import_undo_free(struct import_undo *undo);

#endif
