/* Checks a request's header block before any other code parses it.  The server calls http_guard_within with all bytes
 * so far, and the verdict is to wait for more, to refuse with a status and a sentence, or to pass.  A pass comes with a
 * struct http_frame, which says where the header block ends and how the body is delimited.
 *
 * The checks are strict, so that a proxy and this server cannot read one request in two ways.  They cover line ends and
 * sizes, the request line, each header, the target, the host, and last the body's length.  No state is kept. */
#include "http_guard.h"

#include "wf_format_text.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "http_texts.def"

/* A slice of the header block; never NULL or out of bounds. */
struct slice {
    const uint8_t *at;
    size_t length;
};

/* Repeating one of these headers would make the request ambiguous. */
#define SINGLE_HEADERS(X)                                                                          \
    X(SINGLE_HOST, "host")                                                                         \
    X(SINGLE_LENGTH, "content-length")                                                             \
    X(SINGLE_CODING, "transfer-encoding")                                                          \
    X(SINGLE_TYPE, "content-type")                                                                 \
    X(SINGLE_ENCODING, "content-encoding")                                                         \
    X(SINGLE_AUTHORIZATION, "authorization")                                                       \
    X(SINGLE_KEY, "idempotency-key")                                                               \
    X(SINGLE_EXPECT, "expect")

enum single {
#define X(symbol, name) symbol,
    SINGLE_HEADERS(X)
#undef X
        SINGLE_COUNT
};

static const char *const single_names[SINGLE_COUNT] = {
#define X(symbol, name) [symbol] = name,
    SINGLE_HEADERS(X)
#undef X
};

enum { METHOD_READ, METHOD_POST, METHOD_OTHER };

struct head {
    int method;
    struct slice target;
    bool version_1_1;
    struct slice values[SINGLE_COUNT];
    bool seen[SINGLE_COUNT];
    struct slice event_names[HTTP_GUARD_HEADERS_MAX]; /* the "ce-" ones */
    size_t event_count;
    bool closes;
};

static struct http_guard_verdict refuse(unsigned status, const char *text)
{
    return (struct http_guard_verdict){.step = HTTP_GUARD_REFUSE, .status = status, .text = text};
}

static const struct http_guard_verdict pass = {.step = HTTP_GUARD_PASS};

static bool slice_is(struct slice slice, const char *text)
{
    return slice.length == strlen(text) && memcmp(slice.at, text, slice.length) == 0;
}

static bool slice_is_any_case(struct slice slice, const char *text)
{
    return slice.length == strlen(text) &&
           strncasecmp((const char *)slice.at, text, slice.length) == 0;
}

static bool is_token_character(uint8_t c)
{
    return g_ascii_isalnum(c) || (c != '\0' && strchr("!#$%&'*+-.^_`|~", c) != NULL);
}

/* Decodes the target's next character.  Returns -1 if it is not allowed. */
static int target_character(struct slice target, size_t *i)
{
    uint8_t c = target.at[(*i)++];
    if (c != '%')
        return c > ' ' && c < 0x7f && strchr("\"<>\\^`{|}#", c) == NULL ? c : -1;
    if (target.length - *i < 2)
        return -1;
    int high = g_ascii_xdigit_value((char)target.at[*i]);
    int low = g_ascii_xdigit_value((char)target.at[*i + 1]);
    *i += 2;
    if (high < 0 || low < 0)
        return -1;
    int value = high * 16 + low;
    return value < ' ' || value == 0x7f ? -1 : value;
}

/* Allows visible ASCII except the four characters that browsers always escape.  Percent signs are not checked, since
 * browsers leave a lone one as it is. */
static bool query_is_clean(struct slice query)
{
    for (size_t i = 0; i < query.length; i++) {
        if (query.at[i] <= ' ' || query.at[i] >= 0x7f || strchr("\"#<>", query.at[i]))
            return false;
    }
    return true;
}

/* Refuses a forbidden character, a backslash, an encoded slash, and the segments "." and "..".  Those are recognized
 * after decoding, so that an encoded dot does not hide one.  `dots` and `others` count within one segment. */
static bool path_is_clean(struct slice path)
{
    size_t dots = 0, others = 0;
    for (size_t i = 0; i < path.length;) {
        bool plain_slash = path.at[i] == '/';
        int c = target_character(path, &i);
        if (c < 0 || c == '\\' || (c == '/' && !plain_slash))
            return false;
        if (!plain_slash) {
            dots += c == '.';
            others += c != '.';
            continue;
        }
        if (!others && (dots == 1 || dots == 2))
            return false;
        dots = others = 0;
    }
    return others || dots == 0 || dots > 2;
}

static size_t scheme_length(struct slice target)
{
    if (target.length > 7 && slice_is_any_case((struct slice){target.at, 7}, "http://"))
        return 7;
    return target.length > 8 && slice_is_any_case((struct slice){target.at, 8}, "https://") ? 8 : 0;
}

size_t http_guard_origin_length(const uint8_t *target, size_t length)
{
    size_t end = scheme_length((struct slice){target, length});
    while (end && end < length && target[end] != '/' && target[end] != '?')
        end++;
    return end;
}

static struct http_guard_verdict judge_target(const struct head *head)
{
    struct slice target = head->target, host = head->values[SINGLE_HOST];
    size_t origin = http_guard_origin_length(target.at, target.length);
    if (!target.at || (!origin && (!target.length || target.at[0] != '/')))
        return refuse(400, TEXT_BAD_TARGET);
    /* The host in a target such as "http://host/path" must equal the Host header, since a proxy may go by either. */
    if (origin && host.length &&
        (origin != scheme_length(target) + host.length ||
         strncasecmp((const char *)target.at + scheme_length(target), (const char *)host.at,
                     host.length) != 0))
        return refuse(400, TEXT_OTHER_HOST);
    target = (struct slice){target.at + origin, target.length - origin};
    const uint8_t *mark = memchr(target.at, '?', target.length);
    struct slice path = {target.at, mark ? (size_t)(mark - target.at) : target.length};
    struct slice query = {target.at + path.length, target.length - path.length};
    if (!path_is_clean(path))
        return refuse(400, TEXT_BAD_PATH);
    if (!query_is_clean(query))
        return refuse(400, TEXT_BAD_QUERY);
    return pass;
}

static struct http_guard_verdict judge_method(struct slice method, struct head *head)
{
    if (!method.length)
        return refuse(400, TEXT_NO_METHOD);
    for (size_t i = 0; i < method.length; i++) {
        if (!is_token_character(method.at[i]))
            return refuse(400, TEXT_BAD_REQUEST_LINE);
    }
    if (slice_is(method, "POST"))
        head->method = METHOD_POST;
    else if (slice_is(method, "GET") || slice_is(method, "HEAD") || slice_is(method, "OPTIONS"))
        head->method = METHOD_READ;
    else
        head->method = METHOD_OTHER;
    return pass;
}

static struct http_guard_verdict judge_request_line(struct slice line, struct head *head)
{
    const uint8_t *first = memchr(line.at, ' ', line.length);
    if (!first)
        return refuse(400, TEXT_BAD_REQUEST_LINE);
    struct slice method = {line.at, (size_t)(first - line.at)};
    const uint8_t *rest = first + 1;
    size_t left = line.length - method.length - 1;
    const uint8_t *second = memchr(rest, ' ', left);
    if (!second)
        return refuse(400, TEXT_BAD_REQUEST_LINE);
    head->target = (struct slice){rest, (size_t)(second - rest)};
    struct slice version = {second + 1, left - head->target.length - 1};
    struct http_guard_verdict verdict = judge_method(method, head);
    if (verdict.step != HTTP_GUARD_PASS)
        return verdict;
    head->version_1_1 = slice_is(version, "HTTP/1.1");
    if (!head->version_1_1 && !slice_is(version, "HTTP/1.0"))
        return version.length >= 5 && memcmp(version.at, "HTTP/", 5) == 0
                   ? refuse(505, TEXT_BAD_VERSION)
                   : refuse(400, TEXT_BAD_REQUEST_LINE);
    return pass;
}

static bool value_is_clean(struct slice value)
{
    for (size_t i = 0; i < value.length; i++) {
        if ((value.at[i] < ' ' && value.at[i] != '\t') || value.at[i] == 0x7f)
            return false;
    }
    return true;
}

static struct slice trimmed(struct slice value)
{
    while (value.length && (value.at[0] == ' ' || value.at[0] == '\t')) {
        value.at++;
        value.length--;
    }
    while (value.length &&
           (value.at[value.length - 1] == ' ' || value.at[value.length - 1] == '\t'))
        value.length--;
    return value;
}

static bool event_name_is_new(struct head *head, struct slice name)
{
    for (size_t i = 0; i < head->event_count; i++) {
        if (head->event_names[i].length == name.length &&
            strncasecmp((const char *)head->event_names[i].at, (const char *)name.at,
                        name.length) == 0)
            return false;
    }
    head->event_names[head->event_count++] = name;
    return true;
}

/* One of the words of a list such as "keep-alive, close". */
static bool has_word(struct slice list, const char *word)
{
    while (list.length) {
        const uint8_t *comma = memchr(list.at, ',', list.length);
        size_t length = comma ? (size_t)(comma - list.at) : list.length;
        if (slice_is_any_case(trimmed((struct slice){list.at, length}), word))
            return true;
        length += comma != NULL;
        list.at += length;
        list.length -= length;
    }
    return false;
}

static struct http_guard_verdict note_header(struct slice name, struct slice value,
                                             struct head *head)
{
    head->closes |= slice_is_any_case(name, "connection") && has_word(value, "close");
    for (unsigned i = 0; i < SINGLE_COUNT; i++) {
        if (!slice_is_any_case(name, single_names[i]))
            continue;
        if (head->seen[i])
            return refuse(400, TEXT_HEADER_TWICE);
        head->seen[i] = true;
        head->values[i] = value;
        return pass;
    }
    bool event = name.length > 3 && strncasecmp((const char *)name.at, "ce-", 3) == 0;
    if (event && !event_name_is_new(head, name))
        return refuse(400, TEXT_HEADER_TWICE);
    return pass;
}

static struct http_guard_verdict judge_header(struct slice line, struct head *head)
{
    const uint8_t *colon = memchr(line.at, ':', line.length);
    if (!colon || colon == line.at)
        return refuse(400, TEXT_NO_HEADER_NAME);
    struct slice name = {line.at, (size_t)(colon - line.at)};
    for (size_t i = 0; i < name.length; i++) {
        if (!is_token_character(name.at[i]))
            return refuse(400, TEXT_BAD_HEADER_NAME);
    }
    struct slice value = {colon + 1, line.length - name.length - 1};
    if (!value_is_clean(value))
        return refuse(400, TEXT_BAD_HEADER_VALUE);
    return note_header(name, trimmed(value), head);
}

static struct http_guard_verdict judge_host(const struct head *head)
{
    if (!head->seen[SINGLE_HOST])
        return head->version_1_1 ? refuse(400, TEXT_NO_HOST) : pass;
    struct slice host = head->values[SINGLE_HOST];
    for (size_t i = 0; i < host.length; i++) {
        uint8_t c = host.at[i];
        if (!g_ascii_isalnum(c) && (c == '\0' || !strchr(".-:[]_", c)))
            return refuse(400, TEXT_BAD_HOST);
    }
    return host.length ? pass : refuse(400, TEXT_EMPTY_HOST);
}

const char *http_guard_too_large(size_t max)
{
    if (max == HTTP_BODY_MAX)
        return TEXT_BODY_TOO_LARGE;
    if (max == HTTP_UPLOAD_MAX)
        return TEXT_UPLOAD_TOO_LARGE;
    return max == HTTP_BATCH_MAX ? TEXT_BATCH_TOO_LARGE : TEXT_TOO_LARGE_HERE;
}

static struct http_guard_verdict judge_length(struct slice value, struct http_frame *frame)
{
    if (!value.length || value.length > 10)
        return refuse(400, TEXT_BAD_LENGTH);
    for (size_t i = 0; i < value.length; i++) {
        if (!g_ascii_isdigit(value.at[i]))
            return refuse(400, TEXT_BAD_LENGTH);
        frame->length = frame->length * 10 + (size_t)(value.at[i] - '0');
    }
    return frame->length > frame->max ? refuse(413, http_guard_too_large(frame->max)) : pass;
}

static bool has_type(const struct head *head, const char *wanted)
{
    struct slice type = head->values[SINGLE_TYPE];
    if (type.length > strlen(wanted) && strchr("; \t", type.at[strlen(wanted)]))
        type.length = strlen(wanted);
    return slice_is_any_case(type, wanted);
}

static size_t longest_body(const struct head *head, size_t body, size_t upload)
{
    if (upload && has_type(head, "multipart/form-data"))
        return upload;
    if (body)
        return body;
    return has_type(head, "application/cloudevents-batch+json") ? HTTP_BATCH_MAX : HTTP_BODY_MAX;
}

static struct http_guard_verdict judge_body(const struct head *head, struct http_frame *frame)
{
    bool coded = head->seen[SINGLE_CODING], counted = head->seen[SINGLE_LENGTH];
    if (coded && counted)
        return refuse(400, TEXT_LENGTH_AND_CODING);
    if (coded && !head->version_1_1)
        return refuse(400, TEXT_CODING_IN_1_0);
    if (coded && !slice_is_any_case(head->values[SINGLE_CODING], "chunked"))
        return refuse(501, TEXT_BAD_CODING);
    if (counted) {
        struct http_guard_verdict verdict = judge_length(head->values[SINGLE_LENGTH], frame);
        if (verdict.step != HTTP_GUARD_PASS)
            return verdict;
    }
    if (head->method == METHOD_READ && (coded || frame->length))
        return refuse(400, TEXT_BODY_NOT_ALLOWED);
    if (head->seen[SINGLE_EXPECT] &&
        !slice_is_any_case(head->values[SINGLE_EXPECT], "100-continue"))
        return refuse(417, TEXT_BAD_EXPECT);
    frame->chunked = coded;
    frame->expects = head->seen[SINGLE_EXPECT] && head->version_1_1;
    frame->keeps = head->version_1_1 && !head->closes;
    return pass;
}

static struct http_guard_verdict judge_block(struct slice block, size_t body, size_t upload)
{
    size_t whole = block.length + 2; /* with its empty line */
    struct head head = {0};
    size_t lines = 0;
    while (block.length) {
        const uint8_t *end = memmem(block.at, block.length, "\r\n", 2);
        size_t length = (size_t)(end - block.at); /* the block ends with a line end */
        struct slice line = {block.at, length};
        if (lines > HTTP_GUARD_HEADERS_MAX)
            return refuse(431, TEXT_TOO_MANY_HEADERS);
        struct http_guard_verdict verdict =
            lines++ ? judge_header(line, &head) : judge_request_line(line, &head);
        if (verdict.step != HTTP_GUARD_PASS)
            return verdict;
        block.at += length + 2;
        block.length -= length + 2;
    }
    struct http_frame frame = {.block = whole, .max = longest_body(&head, body, upload)};
    struct http_guard_verdict verdict =
        head.method == METHOD_OTHER ? refuse(405, TEXT_BAD_METHOD) : judge_target(&head);
    if (verdict.step == HTTP_GUARD_PASS)
        verdict = judge_host(&head);
    if (verdict.step == HTTP_GUARD_PASS)
        verdict = judge_body(&head, &frame);
    verdict.frame = frame;
    return verdict;
}

/* Rejects NUL and unpaired CR or LF early, even in an incomplete block. */
static bool line_ends_are_clean(struct slice bytes)
{
    for (size_t i = 0; i < bytes.length; i++) {
        bool lone_cr = bytes.at[i] == '\r' && i + 1 < bytes.length && bytes.at[i + 1] != '\n';
        bool lone_lf = bytes.at[i] == '\n' && (i == 0 || bytes.at[i - 1] != '\r');
        if (lone_cr || lone_lf || bytes.at[i] == '\0')
            return false;
    }
    return true;
}

struct http_guard_verdict http_guard(const uint8_t *bytes, size_t length)
{
    return http_guard_within(bytes, length, 0, 0);
}

struct http_guard_verdict http_guard_within(const uint8_t *bytes, size_t length, size_t body,
                                            size_t upload)
{
    const uint8_t *end = length ? memmem(bytes, length, "\r\n\r\n", 4) : NULL;
    size_t block = end ? (size_t)(end - bytes) + 4 : length;
    const uint8_t *line = length ? memmem(bytes, length, "\r\n", 2) : NULL;
    size_t line_length = line ? (size_t)(line - bytes) : length;
    if (!line_ends_are_clean((struct slice){bytes, block}))
        return refuse(400, TEXT_BAD_LINE_END);
    if (line && line_length == 0)
        return refuse(400, TEXT_EMPTY_LINE);
    if (line_length > HTTP_GUARD_LINE_MAX)
        return refuse(414, TEXT_LINE_TOO_LONG);
    if (block > HTTP_GUARD_BLOCK_MAX)
        return refuse(431, TEXT_HEADERS_TOO_LONG);
    if (!end)
        return (struct http_guard_verdict){.step = HTTP_GUARD_MORE};
    return judge_block((struct slice){bytes, block - 2}, body, upload);
}
