/* api_result.h - an event's result as JSON. */
#ifndef API_RESULT_H
#define API_RESULT_H

#include "wf_results.h"

#include <jansson.h>

/* Adds `result`, with `reason`, `text`, and `details` where it has them.  NULL adds nothing. */
void gateway_result_add(json_t *object, const Endorse__V1__EventResult *result);

#endif
