/* wf_form_message.h - turns a RatingForm message into the answers that wf_form_check judges. */
#ifndef WF_FORM_MESSAGE_H
#define WF_FORM_MESSAGE_H

#include "wf_form.h"

#include "endorse/v1/internal.pb-c.h"

/* Copies scores and lengths; false if the message has more answers than any form or an item id
 * longer than any, or a recommendation of another name; *problem then says which. */
bool wf_form_answers_from(const Endorse__V1__RatingForm *message, struct wf_form_answers *answers,
                          enum wf_form_problem *problem);

#endif
