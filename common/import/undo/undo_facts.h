/* undo_facts.h - all that the Undo of an import must know before it decides anything.
 *
 * An Undo "hands on" what a later list has too: it leaves the thing in place, and stores its steps for that list's
 * own Undo.  So the facts include what earlier Undos have handed on to this import.
 *
 * Say that list A brings Ann's endorsement, and list B corrects its date.  B's row stores the word "A", and the step
 * that restores A's endorsement.  The Undo of A finds that word, sends nothing for Ann, and stores A's withdrawal.  The
 * Undo of B then withdraws its own endorsement, restores A's, and sends the withdrawal that it has inherited.
 *
 * An Undo stores three kinds of BulkShared row, and its result page lists them all:
 *                what         since   undo
 *   handed on    empty        set     the steps; the first is what a later list has too
 *   left out     the reason   set     the steps, for a repeated Undo
 *   replaced     empty        0       none: a later list has overwritten the value, so the row is only listed */
#ifndef UNDO_FACTS_H
#define UNDO_FACTS_H

#include "undo_overlap.h"
#include "undo_result.h"
#include "undo_steps.h"

struct undo_facts {
    const struct wf_bulk_port *port;
    const char *association, *import;
    json_t *histories; /* of all the association's imports, from import_histories() */
    wf_time since;     /* when this import began */
    bool is_settled;   /* its time to be undone is over */
    /* The result.  Gathering already fills its `joined`, `applicants`, `reinstated`, and `letters`. */
    struct import_undo *undo;

    struct undo_step_pool pool;
    const struct undo_step *withdrawal; /* removes an endorsement that this import brought */
    const struct undo_step *removal;    /* removes a person whom this import added */
    struct undo_records own;            /* what this import brought */
    struct undo_records inherited;      /* what was handed on to it */
    struct undo_overlap overlap;

    json_t *joined_at; /* by person: when another record was last joined into theirs */
    json_t *moved_at;  /* by person: the end of the day on which a transfer took a renewal along */
    /* The keys of these two come from undo_entry_key(). */
    json_t *entries_in_use; /* payments and hours that will stay, as in import_undo.built_on */
    json_t *ended_a_lapse;  /* flags: the person lapses again without this payment */
};

/* Asks intake and renewal.  False: one did not answer.  Free the facts in either case. */
bool undo_facts_gather(struct undo_facts *facts, const struct wf_bulk_port *port,
                       const char *association, const char *import, json_t *histories,
                       struct import_undo *undo);
void undo_facts_free(struct undo_facts *facts);

/* Whether `import` ran after the record was brought, and has a row in that state which names what the step would
 * remove.  The step may be NULL. */
bool undo_facts_has_too(const struct undo_facts *facts, const char *import,
                        enum undo_row_state state, const struct undo_record *record,
                        const struct undo_step *step);
/* Once the Undo is planned, adds the letters that renewal has sent to the people in it.  False: it did not answer. */
bool undo_facts_add_renewals_letters(const struct undo_facts *facts);

/* ---- also for a release ---- */

/* A new array with the IDs of those whose endorsement the import brought.  NULL: renewal did not answer. */
json_t *undo_ask_endorsed(const struct wf_bulk_port *port, const char *import,
                          bool only_unreleased);
/* Fills undo->joined, and `joined_at` unless it is NULL.  False: intake did not answer. */
bool undo_ask_joined(const struct wf_bulk_port *port, struct import_undo *undo, json_t *joined_at);

/* ---- undo_entries.c ---- */

/* Names a payment or an entry of hours of one person or application.  The caller frees the key. */
char *undo_entry_key(const char *id, const char *entry);
/* Fills `entries_in_use` and `ended_a_lapse`.  False: an owner did not answer. */
bool undo_find_entries_in_use(const struct undo_facts *facts);

#endif
