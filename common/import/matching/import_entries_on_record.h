/* import_entries_on_record.h - the payments and hours on record that a row of a list, or a form, may repeat or take back. */
#ifndef IMPORT_ENTRIES_ON_RECORD_H
#define IMPORT_ENTRIES_ON_RECORD_H

#include "import_ask.h"

#include "wf_member.h"

#include <string.h>

enum { IMPORT_NEAR_DAYS = 31 }; /* a check is often entered weeks before the bank has it */

/* Finds entries on record that a form may duplicate. The row needs the person's `id`,
 * `whose.entry`, a training's `title`, and for an application `whose.application`. Returns a new {alike: [{id, on,
 * until, amount, title, application, kind}], answer}. `answer` is a digest of these entries, so a confirmation
 * covers only them. The object is empty if nothing is alike, if this very form is on record, or if
 * the owner will refuse it anyway. NULL: an owner did not answer. */
json_t *import_ask_alike(const struct import_source *source, enum import_kind kind,
                         const struct import_row *row);
/* True if import_ask_alike() found nothing, or the form's `field` confirms just what it found. */
static inline bool import_is_another(const json_t *found, const char *field)
{
    return !json_object_get(found, "alike") || strcmp(wf_text_in(found, "answer"), field) == 0;
}
/* Reads a standing as renewal shows it. */
struct import_missed import_missed_of(const json_t *standing);
/* The name of a FeeKind. */
const char *import_fee_name(int64_t kind);

/* ---- shared by the files of the import ---- */

const char *import_locale(const struct import_source *source);
/* Sets `whose.entry` from the row's facts and its title. */
void import_name_entry(struct import_row *row, const char *file, int index);
/* Sets two new arrays, or NULL, with intake's and renewal's answer for each of `asked`. */
bool import_ask_entries(const struct import_source *source, enum import_kind kind, json_t *asked,
                        json_t **people, json_t **standings);
/* A new array that joins the "alike" entries of intake's answer and renewal's. */
json_t *import_both_alike(const json_t *found, const json_t *standing);
/* import_payers.c: `found` has intake's match for each row. If a match is ambiguous and just one
 * candidate already has a payment with the row's reference, day, and amount, that candidate is
 * chosen. False: an owner did not answer. */
bool import_find_payers(const struct import_source *source, const struct import_answers *answers,
                        const struct import_list *list, json_t *found);
/* import_payers.c: asks whom the payment is for, after the sentence `seen`, which may be "". */
void import_ask_whom_for(struct import_list *list, struct import_row *row, const char *seen);
const char *import_whom_for_key(struct import_list *list,
                                /* the key of that question's answer */
                                const struct import_row *row);
/* Tells each row of money that went back whose account may have the payment.  As import_judge_f. */
bool import_judge_returns(const struct import_source *source, struct import_list *list);
/* import_corrected_entries.c: gives `whose.corrects` to each of the rows that has the reference or title of an entry on record,
 * with other facts.  `own` has "<person> <ID>" for the rows themselves.  False: an owner did not answer. */
bool import_find_corrected(const struct import_source *source, enum import_kind kind,
                           struct import_list *list, const GPtrArray *rows, const json_t *own);
/* import_corrected_entries.c: a new array with the {payers} who have each payment {id, on, amount} of `asked`, or NULL. */
json_t *import_ask_payers(const struct import_source *source, json_t *asked);
/* import_corrected_entries.c: a question about correcting the entry, with a warning if a refund would go with it. */
const char *import_with_refund(const struct import_source *source, struct import_list *list,
                               const char *question, const json_t *entry);
/* import_namesakes.c: annotates the matches in `found` that share only a name with their row.
 * `isTied`: an endorsement, phone, or address agrees. `isInDoubt`: it may be a namesake. `detail`:
 * a text that tells them apart. False: an owner did not answer. */
bool import_compare_namesakes(const struct import_source *source, const struct import_list *list,
                              json_t *found);
/* import_namesakes.c: for a row that matches no one, adds an `isRenamed` match for each person with
 * the same first name and the same phone, mailing address, or endorsement and date. */
bool import_find_renamed(const struct import_source *source, const struct import_list *list,
                         json_t *found);
/* import_ask.c: a new object with the owner's row for each of the IDs, or NULL. */
json_t *import_ask_by_id(const struct import_source *source, enum wf_message owner,
                         const json_t *ids);
/* import_ask.c: whether a person whom intake found for a row has its address, or has or had that name. */
bool import_is_named(const char *name, const json_t *person);
/* import_deaths.c: names those on record whom a row calls dead, unless their death is recorded.  As import_judge_f. */
bool import_judge_deaths(const struct import_source *source, struct import_list *list);

#endif
