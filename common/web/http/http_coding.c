#include "http_coding.h"

#include "http_guard.h"
#include "http_text.h"
#include "wf_format_text.h"

#include <strings.h>
#define ZLIB_CONST
#include <zlib.h>

#include "http_texts.def"

enum { GZIP_ONLY = 16 + MAX_WBITS };

/* Stops one byte past `max`.  A body can have several members (RFC 1952 2.2). */
static bool gunzip(struct wf_bytes packed, size_t max, struct wf_buffer *out)
{
    wf_buffer_reserve(out, max + 1);
    z_stream stream = {.next_in = packed.data,
                       .avail_in = (uInt)packed.length,
                       .next_out = out->data,
                       .avail_out = (uInt)max + 1};
    WF_ASSERT(inflateInit2(&stream, GZIP_ONLY) == Z_OK);
    int status;
    while ((status = inflate(&stream, Z_FINISH)) == Z_STREAM_END && stream.avail_in)
        (void)inflateReset(&stream);
    out->length = max + 1 - stream.avail_out;
    (void)inflateEnd(&stream);
    return status == Z_STREAM_END;
}

static bool refuse(struct wf_http_response *refusal, struct wf_buffer *room, unsigned status,
                   const char *text, const char *reason)
{
    wf_buffer_clear(room);
    http_problem(refusal, room, status, text, status == 413 ? NULL : "Content-Encoding", reason);
    if (status == 415)
        http_field(refusal, "Accept-Encoding", "gzip");
    return false;
}

/* Some clients name their character set here. */
static bool is_plain(const char *coding)
{
    return !coding || !*coding || strcasecmp(coding, "identity") == 0 ||
           strcasecmp(coding, "utf-8") == 0;
}

bool http_decode(const char *coding, size_t max, struct wf_bytes *body, struct wf_buffer *room,
                 struct wf_http_response *refusal)
{
    bool looks_packed = body->length > 2 && body->data[0] == 0x1f && body->data[1] == 0x8b;
    if (is_plain(coding))
        return !looks_packed || refuse(refusal, room, 400, TEXT_UNDECLARED_GZIP, "invalid");
    if (strcasecmp(coding, "gzip") != 0 && strcasecmp(coding, "x-gzip") != 0)
        return refuse(refusal, room, 415, TEXT_UNKNOWN_ENCODING, "unknown-encoding");
    bool is_whole = gunzip(*body, max, room);
    if (room->length > max)
        return refuse(refusal, room, 413, http_guard_too_large(max), "too-large");
    *body = wf_buffer_bytes(room);
    return is_whole || refuse(refusal, room, 400, TEXT_BAD_GZIP, "bad-gzip");
}
