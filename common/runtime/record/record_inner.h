/* record_inner.h - setters that both record readers share.  They return false if the value does not fit
 * the member. */
#ifndef RECORD_INNER_H
#define RECORD_INNER_H

#include "record.h"

/* Sets the nonzero defaults in a zeroed object. */
void record_defaults(struct record_table table, void *object);
const struct record_member *record_find(struct record_table table, uint64_t number);
bool record_put_integer(const struct record_member *member, uint8_t *at, int64_t value);
/* Of a TEXT, NAMED or BYTES. */
bool record_put_run(const struct record_member *member, uint8_t *at, struct wf_bytes run);

#endif
