/* person_payment.h - a person's payments: their words, the form that enters one, and what it did. */
#ifndef PERSON_PAYMENT_H
#define PERSON_PAYMENT_H

#include "staff_form.h"

json_t *payment_model(struct page *page, const json_t *person, const json_t *payment);
/* A member of the person's account, such as "owedMinor". */
int64_t payment_sum(const json_t *person, const char *name);
const char *payment_money(struct page *page, int64_t minor); /* "" unless it is above 0 */
/* The "debts" of those among the person's applications that were approved and owe a fee again. */
void payment_add_debts(struct page *page, const json_t *files, json_t *model);
/* The applications that are open or in debt, which take their own fees.  It follows payment_add_facts(). */
void payment_add_open_files(struct page *page, const json_t *person, json_t *facts);
/* The choices, what is "owed" for the likeliest, and the sums that the other forms on money name. */
void payment_add_facts(struct page *page, const json_t *person, json_t *facts);
/* Asks for the account again after an act, and says where it stands.  The answer may not have come yet. */
const char *payment_effect(struct page *page, const json_t *before);
/* The payment of "Enter a payment", with what it is for. */
extern const struct staff_field payment_field;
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
