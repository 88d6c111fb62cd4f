/* renew_ethics.h - the Code of Ethics and the agreement, for the pages on which they are signed. */
#ifndef RENEW_ETHICS_H
#define RENEW_ETHICS_H

#include "gateway.h"

json_t *gateway_ethics(const struct wf_ethics *code);

#endif
