/* wf_bytes.h - a borrowed run of bytes, and a growing buffer. */
#ifndef WF_BYTES_H
#define WF_BYTES_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* Borrowed; valid as long as its owner says. */
struct wf_bytes {
    const uint8_t *data;
    size_t length;
};

/* Owned; grows by doubling.  Zero-initialize it; fini frees and zeroes it.  Running out of memory aborts
 * (the supervisor restarts us), so every caller bounds what it appends. */
struct wf_buffer {
    uint8_t *data;
    size_t length;
    size_t capacity;
};

void wf_buffer_reserve(struct wf_buffer *buffer, size_t more);
void wf_buffer_append(struct wf_buffer *buffer, const void *data, size_t length);
void wf_buffer_text(struct wf_buffer *buffer, const char *text);
void wf_buffer_format(struct wf_buffer *buffer, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* The content as a C string, valid until the buffer changes.  The NUL does not count as content. */
const char *wf_buffer_string(struct wf_buffer *buffer);
void wf_buffer_clear(struct wf_buffer *buffer); /* keeps the memory */
void wf_buffer_fini(struct wf_buffer *buffer);

static inline struct wf_bytes wf_bytes_of(const char *text)
{
    return (struct wf_bytes){.data = (const uint8_t *)text, .length = strlen(text)};
}

static inline struct wf_bytes wf_buffer_bytes(const struct wf_buffer *buffer)
{
    return (struct wf_bytes){.data = buffer->data, .length = buffer->length};
}

#endif
