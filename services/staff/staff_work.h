/* staff_work.h - how a page's thread (page_await_work) asks the owners, and hands intake a bulk act.
 * See SPEC.md, "Writing a page". */
#ifndef STAFF_WORK_H
#define STAFF_WORK_H

#include "staff_page.h"
#include "wf_bulk.h"

struct staff_work {
    /* The page sets these before its thread begins. */
    char id[PAGE_HEX + 1], association[STAFF_SCOPE_MAX + 1];
    void (*record)(struct page *page, void *context); /* calls staff_record(); may be NULL */
    void *context;

    struct page_work *thread;
    json_t *answers; /* that were lent */
    unsigned acts;
    unsigned rounds; /* of a trial run's checks, as far as they have ended */
    char *problem;   /* why an act did not go through */
    size_t begun;    /* the items of the bulk act, once intake has it */
    json_t *results; /* its "items", if it is small and has finished */
};

void staff_work_open(struct staff_work *work, const struct page *page);
void staff_work_close(struct staff_work *work);

/* On the thread. */
struct wf_bulk_port staff_work_port(struct staff_work *work, struct page_work *thread);
/* Begins the bulk act, whose ID is the form's.  If it is small, waits for its results. */
void staff_work_do(struct staff_work *work, const struct wf_bulk *bulk, struct wf_bulk_head head);
/* Frees what was lent, which for a long list takes time too. */
void staff_work_end(struct staff_work *work);

/* After the thread: completes the entry in the Record, and notes a problem.  True if the page may go on, and false if it
 * has led to the page of a bulk act that is still running. */
bool staff_work_settle(struct page *page, struct staff_work *work);

/* A bulk act whose items the page adds itself.  It becomes the page's stash. */
struct staff_sending {
    struct staff_work work;
    struct wf_bulk *bulk;
    const char *title;
};
struct staff_sending *staff_sending_create(struct page *page, const char *title);
bool staff_sending_await(struct page *page, struct staff_sending *sending); /* false: not yet */

/* What has become of this very form, if it began a bulk act before. */
enum staff_sent { STAFF_UNSENT, STAFF_RUNNING, STAFF_FINISHED };
enum staff_sent staff_bulk_sent(struct page *page);
const char *staff_progress_url(struct page *page, const char *bulk);
const char *staff_how_far(struct page *page, const json_t *bulk); /* "40 of 600 done" */
/* The association's bulk acts, oldest first.  NULL: not yet. */
const json_t *staff_bulks(struct page *page);
/* progress/progress.c: their lines on Today. */
page_f progress_today;

#endif
