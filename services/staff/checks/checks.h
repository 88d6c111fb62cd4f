/* checks.h - what comes by mail: a stack of checks, and a paper renewal. */
#ifndef CHECKS_H
#define CHECKS_H

#include "staff_form.h"

enum { CHECKS_KEY_DIGITS = 16 };

/* ---- checks_marks.c ---- */
/* The random mark that a form carries in this field from one try to the next, so that its entries keep their IDs. */
const char *checks_key(struct page *page, const char *field);
/* A digest of `seen`.  A form sends it back to prove that the coordinator saw exactly that. */
const char *checks_mark(struct page *page, const json_t *seen);

/* ---- checks_line.c ---- */
/* Reads a line of the stack, and appends its model to `lines`.  It then has "problems", or "payments" to send, or
 * neither.  A line that was not sent starts with the date `first_day`. */
void checks_add_line(struct page *page, json_t *lines, int number, const char *first_day);
const char *checks_field(struct page *page, const char *name, const json_t *line);

/* ---- paper_renewal.c: for the rows of "Enter a renewal" in people_forms.def ---- */
extern const struct staff_field paper_hours_field, paper_member_field, paper_check_field;
bool paper_send(struct staff_form *form, struct page_call call);
bool paper_send_hours(struct staff_form *form, struct page_call call);
bool paper_has_entries(struct page *page);
bool paper_refuse_early_form(const struct staff_form *form); /* true if it did */
void paper_ask_if_late(const struct staff_form *form);
/* Before the form is shown. */
void paper_add_facts(const struct staff_form *form);

/* ---- paper_undo.c: for the first row of "Enter a renewal", and those of "Remove the renewal form" ---- */
extern const struct staff_field paper_whole_field;
bool paper_announce(struct staff_form *form, struct page_call call);
bool paper_remove_form_alone(struct staff_form *form, struct page_call call);
void paper_add_undo_facts(const struct staff_form *form);

#endif
