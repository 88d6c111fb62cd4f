/* wf_slice.h - the one way to ask for a list that may not fit one answer.
 *
 * An answer is {rows, next?}.  The asker sends `next` back unread as the argument `after`, until there is none.
 * Three more arguments are optional: `limit`, the most rows wanted, and either `page`, which begins at that page of
 * so many rows, counted from 1, or `skip`, which begins after so many rows.  An answer with `isAnew` begins the list again, because it has changed.
 *
 * A list that stays in the store has an ID as its cursor: wf_store_after.h for its owner, and ctl_query_slices for
 * the terminal. */
#ifndef WF_SLICE_H
#define WF_SLICE_H

#include "wf_member.h"
#include "wf_messages.h"

/* The owner appends to `rows` those from `from` up to `to`, and releases `answer`, which holds them. */
struct wf_slice {
    size_t from, to;
    json_t *answer, *rows;
};
/* Chooses the slice of a list of `count` rows, of which `max` fit one answer. `mark` is a checksum
 * that detects a changed list: begin with 0, and add each row's ID with wf_slice_mark(). */
struct wf_slice wf_slice_of(const json_t *asked, size_t count, size_t max, uint32_t mark);
uint32_t wf_slice_mark(uint32_t mark, const char *id);

/* Parses a URL's parameter `page`: 1 if it is "", and 0 if it is no valid page number. */
size_t wf_slice_page(const char *parameter);

/* Asks a StaffQuestion. Takes ownership of the arguments, and returns a borrowed answer, or NULL if
 * that has not arrived. */
typedef json_t *wf_ask_f(void *context, enum wf_message message, const char *to, json_t *arguments);
/* Asks for every slice of a list, and takes ownership of the arguments. Returns a new object with
 * the `rows` of all slices, and each other member from the last slice that had it. NULL if an
 * answer is missing. */
json_t *wf_slices_ask(wf_ask_f *ask, void *context, enum wf_message message, const char *to,
                      json_t *arguments);
/* One step of that, where `whole` begins as an empty object.  Returns the next arguments, or NULL at the list's end. */
json_t *wf_slices_add(json_t *whole, const json_t *first, json_t *slice);

#endif
