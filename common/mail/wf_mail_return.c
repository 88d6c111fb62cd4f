#include "wf_mail_return.h"

#include "wf_mail_judge.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { DEPTH_MOST = 4, BOUNDARY_MOST = 70, VALUE_MOST = 512, ID_LENGTH = 32 };

struct reader {
    const char *at, *end;
    char boundaries[DEPTH_MOST][BOUNDARY_MOST + 1];
    unsigned depth;
};

struct line {
    const char *text;
    size_t length;
};

static bool next_line(struct reader *reader, struct line *line)
{
    if (reader->at == reader->end)
        return false;
    const char *end = memchr(reader->at, '\n', (size_t)(reader->end - reader->at));
    const char *next = end ? end + 1 : reader->end;
    end = end ? end : reader->end;
    *line = (struct line){reader->at, (size_t)(end - reader->at)};
    if (line->length && line->text[line->length - 1] == '\r')
        line->length--;
    reader->at = next;
    return true;
}

struct header {
    char name[40];
    char value[VALUE_MOST]; /* unfolded; what is longer is cut */
    size_t length;
};

static void append(struct header *header, const char *text, size_t length)
{
    size_t room = sizeof header->value - 1 - header->length;
    length = length < room ? length : room;
    memcpy(header->value + header->length, text, length);
    header->length += length;
    header->value[header->length] = '\0';
}

/* False at the end of a block of headers; an odd line gives a header without a name. */
static bool next_header(struct reader *reader, struct header *header)
{
    struct line line;
    *header = (struct header){0};
    if (!next_line(reader, &line) || line.length == 0)
        return false;
    const char *colon = memchr(line.text, ':', line.length);
    size_t name = colon ? (size_t)(colon - line.text) : 0;
    if (name < sizeof header->name)
        memcpy(header->name, line.text, name);
    if (colon)
        append(header, colon + 1, line.length - name - 1);
    while (reader->at < reader->end && (*reader->at == ' ' || *reader->at == '\t') &&
           next_line(reader, &line))
        append(header, line.text, line.length);
    return true;
}

static bool is_named(const struct header *header, const char *name)
{
    return strcasecmp(header->name, name) == 0;
}

static const char *skip_spaces(const char *text)
{
    return text + strspn(text, " \t");
}

/* ---- whose letter it is ---- */

static const char hex[] = "0123456789abcdefABCDEF";

/* Mail servers may change the case of the local part. */
static void take_id(const char *text, char id[static WF_ID_MAX + 1])
{
    for (const char *at = strchr(text, '@'); at && !id[0]; at = strchr(at + 1, '@')) {
        const char *begin = at - text < ID_LENGTH ? at : at - ID_LENGTH;
        bool is_id = at - begin == ID_LENGTH && strspn(begin, hex) == ID_LENGTH &&
                     (begin == text || !memchr(hex, begin[-1], sizeof hex - 1));
        for (size_t i = 0; is_id && i < ID_LENGTH; i++)
            id[i] = (char)(begin[i] >= 'A' && begin[i] <= 'F' ? begin[i] - 'A' + 'a' : begin[i]);
    }
}

static void look_for_id(const struct header *header, char id[static WF_ID_MAX + 1])
{
    static const char *const names[] = {"Delivered-To", "X-Original-To", "Envelope-To", "To"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (is_named(header, names[i]))
            take_id(header->value, id);
    }
}

/* ---- the report itself ---- */

/* What it says about one recipient. */
struct recipient {
    char action[16];
    struct wf_mail_reply status;
    int code; /* of the last server's answer */
};

static void take_field(const struct header *header, struct recipient *recipient)
{
    const char *value = skip_spaces(header->value);
    char line[32];
    if (is_named(header, "Action")) {
        (void)snprintf(recipient->action, sizeof recipient->action, "%.15s", value);
    } else if (is_named(header, "Status") && value[0]) {
        int length = snprintf(line, sizeof line, "%c00 %.15s", value[0], value);
        wf_mail_reply_line(&recipient->status, line, (size_t)length);
    } else if (is_named(header, "Diagnostic-Code") && strncasecmp(value, "smtp", 4) == 0) {
        const char *said = strchr(value, ';');
        if (!said || sscanf(said + 1, " %3d", &recipient->code) != 1 || recipient->code < 400 ||
            recipient->code > 599)
            recipient->code = 0;
    }
}

/* One block about the report, then one per recipient.  Our letters have one recipient unless they were
 * forwarded. */
static void read_report(const struct reader *reader, struct wf_mail_return *result)
{
    const char *end = memmem(reader->at, (size_t)(reader->end - reader->at), "\n--", 3);
    struct reader part = {.at = reader->at, .end = end ? end + 1 : reader->end};
    while (part.at < part.end && result->kind != WF_MAIL_RETURN_FAILED) {
        struct recipient recipient = {0};
        struct header header;
        while (next_header(&part, &header))
            take_field(&header, &recipient);
        if (!recipient.action[0])
            continue;
        bool has_failed = strncasecmp(recipient.action, "failed", 6) == 0;
        result->kind = has_failed ? WF_MAIL_RETURN_FAILED : WF_MAIL_RETURN_NO_NEWS;
        const char *enhanced = recipient.status.enhanced;
        if (recipient.code)
            (void)snprintf(result->detail, sizeof result->detail, "%d%s%s", recipient.code,
                           enhanced[0] ? " " : "", enhanced);
        else
            (void)snprintf(result->detail, sizeof result->detail, "%s", enhanced);
    }
}

/* ---- the parts around it ---- */

static void enter_multipart(struct reader *reader, const char *type)
{
    const char *at = strcasestr(type, "boundary=");
    if (!at || reader->depth == DEPTH_MOST)
        return;
    at += strlen("boundary=");
    size_t length = *at == '"' ? strcspn(++at, "\"") : strcspn(at, "; \t");
    if (length == 0 || length > BOUNDARY_MOST)
        return;
    memcpy(reader->boundaries[reader->depth], at, length);
    reader->boundaries[reader->depth++][length] = '\0';
}

/* How a line ends the part before it: as a boundary, as the last one, or not at all. */
enum border { NO_BORDER, NEXT_PART, LAST_PART };

static enum border border_of(const struct line *line, const char *boundary)
{
    size_t length = strlen(boundary);
    if (line->length < 2 + length || memcmp(line->text, "--", 2) != 0 ||
        memcmp(line->text + 2, boundary, length) != 0)
        return NO_BORDER;
    const char *rest = line->text + 2 + length;
    size_t left = line->length - 2 - length;
    if (left >= 2 && memcmp(rest, "--", 2) == 0)
        return LAST_PART;
    return left == 0 || *rest == ' ' || *rest == '\t' ? NEXT_PART : NO_BORDER;
}

/* Advances to the next part; false if there is none. */
static bool next_part(struct reader *reader)
{
    struct line line;
    while (next_line(reader, &line)) {
        for (unsigned i = reader->depth; i-- > 0;) {
            enum border border = border_of(&line, reader->boundaries[i]);
            if (border == NO_BORDER)
                continue;
            reader->depth = border == LAST_PART ? i : i + 1;
            if (border == NEXT_PART)
                return true;
            break;
        }
    }
    return false;
}

void wf_mail_return_read(struct wf_bytes message, struct wf_mail_return *result)
{
    size_t length = message.length < WF_MAIL_RETURN_MOST ? message.length : WF_MAIL_RETURN_MOST;
    struct reader reader = {.at = (const char *)message.data,
                            .end = (const char *)message.data + length};
    bool is_outermost = true, is_automatic = false;
    *result = (struct wf_mail_return){0};
    do {
        struct header header;
        char type[VALUE_MOST] = "";
        while (next_header(&reader, &header)) {
            if (is_named(&header, "Content-Type"))
                memcpy(type, header.value, sizeof type);
            if (is_outermost)
                look_for_id(&header, result->id);
            is_automatic = is_automatic || (is_outermost && is_named(&header, "Auto-Submitted") &&
                                            strcasestr(header.value, "auto-replied"));
        }
        const char *kind = skip_spaces(type);
        /* "I am away": RFC 3834. */
        if (is_outermost && is_automatic && strncasecmp(kind, "multipart/report", 16) != 0)
            result->kind = WF_MAIL_RETURN_NO_NEWS;
        is_outermost = false;
        if (strncasecmp(kind, "multipart/", 10) == 0) {
            enter_multipart(&reader, kind);
        } else if (strncasecmp(kind, "message/delivery-status", 23) == 0 ||
                   strncasecmp(kind, "message/global-delivery-status", 30) == 0) {
            read_report(&reader, result);
        } else if (strncasecmp(kind, "message/", 8) == 0 ||
                   strncasecmp(kind, "text/rfc822-headers", 19) == 0) {
            while (!result->id[0] && next_header(&reader, &header)) {
                if (is_named(&header, "Message-ID"))
                    take_id(header.value, result->id);
            }
        }
    } while (next_part(&reader));
    if (!result->id[0])
        result->kind = WF_MAIL_RETURN_NONE;
}
