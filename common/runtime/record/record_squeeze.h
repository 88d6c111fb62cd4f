/* record_squeeze.h - compresses any bytes, and does best on lists of records.  The result is stored data. */
#ifndef RECORD_SQUEEZE_H
#define RECORD_SQUEEZE_H

#include "record.h"

/* A size is three bytes, the highest first. */
enum { RECORD_SIZE_BYTES = 3 };
void record_put_size(struct wf_buffer *bytes, size_t size);
size_t record_size_at(const uint8_t *bytes);

void record_squeeze(struct wf_bytes plain, struct wf_buffer *squeezed);
/* False: the bytes are damaged. */
bool record_unsqueeze(struct wf_bytes squeezed, struct wf_buffer *plain);

#endif
