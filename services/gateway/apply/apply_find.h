/* apply_find.h - what "Find my category" lends to the association's page. */
#ifndef APPLY_FIND_H
#define APPLY_FIND_H

#include "gateway.h"

/* Intake's answer for someone who has said nothing, which has the fees in force.  NULL while intake is away or slow. */
const json_t *find_ask_fees(struct page *page, int age_line);
/* A new list of a category's fees in such an answer, each with "what" and "words". */
json_t *find_fees_model(struct page *page, const json_t *answer, int category);

#endif
