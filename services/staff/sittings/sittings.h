/* sittings.h - the registrar's pages of sittings and examinees. */
#ifndef SITTINGS_H
#define SITTINGS_H

#include "staff_form.h"

page_f sittings_list, sittings_one, sittings_examinees, sittings_examinee;
page_f sittings_form, sittings_schedule, sittings_act_on_many, sittings_today;

/* A view of intake/read/read_examinees.c, with words for its rows.  It takes `arguments`, and the page keeps the answer.
 * NULL: it has not come. */
json_t *sittings_ask(struct page *page, const char *view, json_t *arguments);
/* The current attempt of the route's application, with the others in "earlier".  NULL: return. */
json_t *sittings_open_examinee(struct page *page);
/* 0 unless the text is a date in its one spelling, "2027-03-02". */
wf_date sittings_date(const char *text);
const struct page_answer *sittings_send(struct staff_form *form, struct page_call call);
/* Intake names the fields of a refusal as portals know them. */
const char *sittings_refusal(struct page *page, const char *text);
extern const struct staff_field venue_field;
/* Reads the day of a sitting into an ExamScheduled. */
extern const struct staff_field sitting_field;

/* ---- sittings_undelivered.c ---- */

/* Adds a line to Today for each examinee whose result, correction, or feedback did not arrive. */
page_f sittings_add_undelivered;
/* Sets "result_fate" in the attempts of the route's application, which are newest first.  It is "" if the result left. */
void sittings_mark_undelivered(struct page *page, json_t *attempts);

/* ---- sittings_exam_forms.c ---- */

/* If the form schedules, this adds the menu for the examinee's category to {{>sittings_menus.html}}.  `on` is the day of the
 * sitting, or "" if that is still to be typed. */
void sittings_offer_forms(const struct staff_form *form, const json_t *examinee, const char *on);
/* The name that was chosen in that menu, or "". */
const char *sittings_chosen_form(const struct staff_form *form, const json_t *examinee);
extern const struct staff_field exam_form_field; /* It must follow "sittingOn". */

#endif
