/* person_payment.h - what a payment is for: the choices of its form, and the words on the person's page. */
#ifndef PERSON_PAYMENT_H
#define PERSON_PAYMENT_H

#include "staff_form.h"

json_t *payment_model(struct page *page, const json_t *person, const json_t *payment);
/* What the form says first: why nothing can be paid on it, and which applications take their own fees. */
void payment_add_bar(struct page *page, const json_t *person, json_t *facts);
/* The choices, and what is "owed" for the likeliest. */
void payment_add_facts(struct page *page, const json_t *person, json_t *facts);
/* Its row must follow that of "paidOn". */
extern const struct staff_field purpose_field;
/* How far a reinstatement by request has come. */
struct payment_request {
    bool is_open;
    bool is_enough; /* the rules ask for no application */
    int64_t paid;
};
struct payment_request payment_request_of(const json_t *person);
/* The ID of the open application for reinstatement that stands in the way of a request; "": there is none. */
const char *payment_return_file(const json_t *person);
/* Adds what people_return_files.html shows: that application, or the money on others that a request would ask for again. */
void payment_add_return_files(struct page *page, const json_t *person, json_t *model);

#endif
