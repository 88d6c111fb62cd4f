/* wf_payload.h - copies fields of an unpacked message into fixed-size event structs.  Portals' fields
 * were already validated (fields.def); these checks also cover messages between programs. */
#ifndef WF_PAYLOAD_H
#define WF_PAYLOAD_H

#include "wf_error.h"
#include "wf_fields.h"
#include "wf_sealed_text.h"
#include "wf_time.h"

#include <stddef.h>

/* The most bytes that each field of fields.def may have as it is kept, for the compiler. */
enum {
#define WF_FIELD(message, field, rule, min, max, items, presence)                                  \
    WF_MAX_##message##_##field = (int)((max) > INT32_MAX ? INT32_MAX : (max)),
#define WF_TEXT_FIELD(message, field, rule, min, max, items, presence, privacy)                    \
    WF_MAX_##message##_##field =                                                                   \
        WF_PRIVACY_##privacy == WF_PRIVACY_SEALED ? WF_SEALED_MAX(max) : (max),
#include "endorse/v1/fields.def"
#undef WF_TEXT_FIELD
#undef WF_FIELD
};

/* Keeps the first error and sets `bad`. */
struct wf_payload_reader {
    struct wf_error *error;
    bool bad;
};

/* Copies a text into a zeroed array that must hold it with its NUL. */
void wf_payload_text(struct wf_payload_reader *reader, char *to, size_t size, const char *from,
                     const char *member);
/* Empty is WF_NO_DATE. */
void wf_payload_date(struct wf_payload_reader *reader, wf_date *to, const char *from,
                     const char *member);

/* Copies a text field of an internal message. */
#define PAYLOAD_TEXT(reader, to, message, member)                                                  \
    wf_payload_text(reader, to, sizeof(to), (message)->member, #member)
/* Copies a text field of an external message, named as in fields.def.  The build fails if the array is
 * shorter than the doors allow. */
#define PAYLOAD_FIELD(reader, to, row, message, member)                                            \
    do {                                                                                           \
        static_assert(sizeof(to) > (size_t)WF_MAX_##row##_##member,                                \
                      #row "." #member " may be longer than " #to);                                \
        PAYLOAD_TEXT(reader, to, message, member);                                                 \
    } while (0)
/* The same for item `i` of a repeated field. */
#define PAYLOAD_ITEM(reader, to, row, message, member, i)                                          \
    do {                                                                                           \
        static_assert(sizeof(to) > (size_t)WF_MAX_##row##_##member,                                \
                      #row "." #member " may be longer than " #to);                                \
        wf_payload_text(reader, to, sizeof(to), (message)->member[i], #member);                    \
    } while (0)
#define PAYLOAD_DATE(reader, to, message, member)                                                  \
    wf_payload_date(reader, &(to), (message)->member, #member)

#endif
