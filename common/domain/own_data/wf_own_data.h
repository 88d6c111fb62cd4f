/* wf_own_data.h - a person's copy of what one association holds about them, and what an erasure would take.
 *
 * own_data_kinds.def lists the kinds, and their owners decide the details.  This gathers their answers into one JSON document, and puts all of that
 * document into words, so the two forms cannot differ. */
#ifndef WF_OWN_DATA_H
#define WF_OWN_DATA_H

#include "wf_messages.h"
#include "wf_policy.h"

#include <jansson.h>

struct wf_own_data_source {
    /* Asks a StaffQuestion, takes the arguments, and lends the answer.  NULL: it has not come. */
    json_t *(*ask)(void *context, enum wf_message message, const char *to, json_t *arguments);
    void *context;
    const struct wf_policy_book *book;
    const struct wf_association *association;
    const char *person;
    /* Records the reading of one request at "reference/ratings/<application>", and lends the list of its answers,
     * or the code of a failure as a string.  NULL: it has not come.  Without this, reasons for declining are left out. */
    json_t *(*read_rating)(void *context, const char *to, uint32_t request);
};

/* A new document, or NULL if any answer is missing. */
json_t *wf_own_data_gather(const struct wf_own_data_source *source);
/* Only for the terminal: what is held about them as an exam reader or redactor. */
void wf_own_data_add_exam_work(json_t *data, json_t *work);
/* A new copy for a reader at the desk, from intake's {madeOn, locale, examWork}. */
json_t *wf_own_data_of_reader(const json_t *held);
/* A new array of all that we can hold about anyone, as the coordinator's copy has it: [{kind, seenBy, isInCopy, erasedBy}]. */
json_t *wf_own_data_kinds(void);
/* A new array: [{title, rows: [{label, lines: [text]}]}]. */
json_t *wf_own_data_sections(const json_t *data);

/* What an erasure takes and leaves, as a new object: {goes: [text], stays: [text]}. */
json_t *wf_own_data_erasure(const json_t *data);
/* A new copy for a download that no one of the staff reads first. */
json_t *wf_own_data_without_notes(const json_t *data);

#endif
