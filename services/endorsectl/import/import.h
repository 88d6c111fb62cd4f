/* import.h - the terminal's way to ask and to send for an import.  What the answers mean is in common/domain/import,
 * and renewal keeps the list of imports. */
#ifndef IMPORT_H
#define IMPORT_H

#include "ctl.h"
#include "import_ask.h"

enum { IMPORT_UNDO_DAYS = 30 };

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
    struct wf_error error;
};

/* ---- import_send.c ---- */
/* The `ask` of struct import_source, for a struct import_run.  Answers live until the program ends. */
json_t *import_ask(void *run, enum wf_message owner, const char *view, json_t *arguments);
/* Sends every row that is neither left out nor in question.  A refused row is left out, with the reason. */
int import_send(struct import_run *run, struct import_list *list) WF_MUST_CHECK;
/* Releases or undoes the import for each of these people.  *refusal is the last one, if there is any. */
int import_tell(struct import_run *run, const json_t *people, bool is_undo,
                const char **refusal) WF_MUST_CHECK;
/* Renewal judges a standing after intake has answered.  Waits a moment, and returns false once it has judged all, or
 * after a minute.  *waited begins at 0. */
bool import_is_under_way(struct ctl *ctl, int *waited);

/* ---- import_people.c ---- */
int import_key_read(struct import_run *run) WF_MUST_CHECK;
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
bool import_is_held(struct import_run *run);

#endif
