/* Reads the parts and headers of a MIME message (wf_mime.h) with GMime.
 *
 * GMime only parses here.  It starts gpg only for a crypto context, and nothing here makes one: signed and
 * encrypted parts are parts like any other. */
#include "wf_mime.h"

#include <gmime/gmime.h>
#include <string.h>

#ifdef WF_FINDS_LEAKS
#include <sanitizer/lsan_interface.h>
#define LEAKING(call) (__lsan_disable(), (call), __lsan_enable())
#else
#define LEAKING(call) (call)
#endif

struct wf_mime_part {
    GMimeObject *object;
};

/* Initializes GMime to read every enclosed message as a plain part. Otherwise it parses the
 * message's addresses, with unbounded recursion and in quadratic time. GMime leaks the four
 * registrations that this replaces. */
static void start_once(void)
{
    static const char *const enclosed[] = {"rfc822", "rfc2822", "global", "news"};
    static bool is_started;
    if (is_started)
        return;
    is_started = true;
    LEAKING(g_mime_init());
    for (size_t i = 0; i < G_N_ELEMENTS(enclosed); i++)
        g_mime_object_register_type("message", enclosed[i], GMIME_TYPE_PART);
}

/* Skips a first line of the form "From sender date". A relay's pipe adds it, and GMime accepts it in a message but
 * not in a part. */
static struct wf_bytes without_mbox_line(struct wf_bytes message)
{
    bool has_one = message.length > 5 && memcmp(message.data, "From ", 5) == 0;
    const uint8_t *end = has_one ? memchr(message.data, '\n', message.length) : NULL;
    return end ? (struct wf_bytes){end + 1, message.length - (size_t)(end + 1 - message.data)}
               : message;
}

/* Returns the length of the message up to the first boundary line ("--...") beyond WF_MIME_BOUNDARIES_MAX. The rest
 * is hidden from GMime, for which each part costs an object and each level a stack frame. */
static size_t length_to_read(struct wf_bytes message)
{
    const uint8_t *at = message.data, *end = at + message.length;
    for (unsigned i = 0; at && i <= WF_MIME_BOUNDARIES_MAX; i++)
        at = memmem(at + 1, (size_t)(end - at - 1), "\n--", 3);
    return at ? (size_t)(at + 1 - message.data) : message.length;
}

static void walk(GMimeObject *object, unsigned depth, wf_mime_f *visit, void *context)
{
    visit(context, &(struct wf_mime_part){object}, depth);
    if (!GMIME_IS_MULTIPART(object) || depth == WF_MIME_DEPTH_MAX)
        return;
    GMimeMultipart *parts = (GMimeMultipart *)object;
    for (int i = 0; i < g_mime_multipart_get_count(parts); i++)
        walk(g_mime_multipart_get_part(parts, i), depth + 1, visit, context);
}

void wf_mime_read(struct wf_bytes message, wf_mime_f *visit, void *context)
{
    message = without_mbox_line(message);
    if (!message.length)
        return;
    start_once();
    GMimeStream *stream =
        g_mime_stream_mem_new_with_buffer((const char *)message.data, length_to_read(message));
    GMimeParser *parser = g_mime_parser_new_with_stream(stream);
    GMimeObject *object = g_mime_parser_construct_part(parser, NULL);
    if (object)
        walk(object, 0, visit, context);
    g_clear_object(&object);
    g_object_unref(parser);
    g_object_unref(stream);
    /* Resets GMime's cache of character sets, which would grow with each name a sender invents. */
    g_mime_charset_map_shutdown();
    g_mime_charset_map_init();
}

bool wf_mime_is(const struct wf_mime_part *part, const char *type, const char *subtype)
{
    return g_mime_content_type_is_type(g_mime_object_get_content_type(part->object), type, subtype);
}

char *wf_mime_header(const struct wf_mime_part *part, const char *name)
{
    GMimeHeaderList *headers = g_mime_object_get_header_list(part->object);
    GString *values = g_string_new("");
    for (int i = 0; i < g_mime_header_list_get_count(headers); i++) {
        GMimeHeader *header = g_mime_header_list_get_header_at(headers, i);
        if (g_ascii_strcasecmp(g_mime_header_get_name(header), name) != 0)
            continue;
        g_autofree char *value = g_mime_utils_header_unfold(g_mime_header_get_raw_value(header));
        g_string_append_printf(values, "%s%s", values->len ? " " : "", value);
    }
    return g_string_free(values, FALSE);
}

char *wf_mime_words(const struct wf_mime_part *part, const char *name)
{
    g_autofree char *value = wf_mime_header(part, name);
    return g_mime_utils_header_decode_text(NULL, value);
}

void wf_mime_content(const struct wf_mime_part *part, struct wf_buffer *content)
{
    GMimeDataWrapper *encoded =
        GMIME_IS_PART(part->object) ? g_mime_part_get_content((GMimePart *)part->object) : NULL;
    if (!encoded)
        return;
    GMimeStream *stream = g_mime_stream_mem_new();
    (void)g_mime_data_wrapper_write_to_stream(encoded, stream);
    const GByteArray *bytes = g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream);
    wf_buffer_append(content, bytes->data, bytes->len);
    g_object_unref(stream);
}
