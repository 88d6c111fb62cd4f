/* import.h - the terminal's way to ask and to send for an import.  What the answers mean, and what is
 * sent, is in common/import. */
#ifndef IMPORT_H
#define IMPORT_H

#include "ctl.h"
#include "import_bulk.h"

/* One command's work at one association. */
struct import_run {
    struct ctl *ctl;
    const char *association;
    enum import_kind kind;
    const char *currency;
    char id[WF_ID_MAX + 1]; /* of the import */
    uint8_t key
        [32]; /* the installation's secret, so that no one else can derive the IDs of people and imports */
    bool is_unanswered; /* a question failed, and no more are asked */
    unsigned rounds;    /* the long rounds of questions that are over */
    struct wf_error *error;
};

/* ---- import_send.c ---- */
/* The `ask` of struct import_source, for a struct import_run.  Answers live until the program ends. */
json_t *import_ask(void *run, enum wf_message owner, const char *view, json_t *arguments);
/* Its `show_progress`. */
void import_show_checking(void *run, size_t done, size_t all);
struct wf_bulk_port import_port(struct import_run *run);
/* Hands intake the bulk act, and waits for it.  Returns a new array of its "items", or NULL with the run's error.
 * `undo` is NULL for any other kind. */
json_t *import_carry_out(struct import_run *run, const struct wf_bulk *bulk, const char *kind,
                         const char *title, const struct import_undo *undo);

/* ---- import_people.c ---- */
/* "<before><2 * bytes hexadecimal digits>": the same for the same text. */
void import_key_name(const struct import_run *run, const char *before, const char *text,
                     size_t bytes, char name[static WF_ID_MAX + 1]);
/* Gives each row its person's ID, or a question. */
int import_people_find(struct import_run *run, const struct import_answers *answers,
                       struct import_list *list) WF_MUST_CHECK;

/* ---- command_import_list.c ---- */
/* Whether all of the run's import was taken back. */
bool import_is_undone(struct import_run *run);
/* Whether anything of it is on the registry. */
bool import_is_on_registry(struct import_run *run);
/* The time from which the period for undoing the import counts, if rows are imported `now`. */
wf_time import_begun_at(struct import_run *run, wf_time now);

/* ---- migrations/import_old_files.c ---- */
/* Completes renewal's view of the run's import.  It gets a "file" if that still has the right people. */
void import_take_old_file(const struct import_run *run, json_t *import);
void import_list_old_files(const struct import_run *run, json_t *ids);

#endif
