#include "wf_mail_return.h"

#include "wf_mail_judge.h"
#include "wf_mime.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { ID_LENGTH = 32, BLOCKS_MOST = 64, CONTENT_MOST = 32 * 1024 };

struct reading {
    struct wf_mail_return *result;
    unsigned blocks;       /* of headers, read from the contents of parts */
    struct wf_buffer rest; /* what follows the last of them */
};

/* ---- whose letter it is ---- */

static const char hex[] = "0123456789abcdefABCDEF";

/* Mail servers may change the case of the local part. */
static void take_id(const struct wf_mime_part *part, const char *header,
                    char id[static WF_ID_MAX + 1])
{
    g_autofree char *text = wf_mime_header(part, header);
    for (const char *at = strchr(text, '@'); at && !id[0]; at = strchr(at + 1, '@')) {
        const char *begin = at - text < ID_LENGTH ? at : at - ID_LENGTH;
        bool is_id = at - begin == ID_LENGTH && strspn(begin, hex) == ID_LENGTH &&
                     (begin == text || !memchr(hex, begin[-1], sizeof hex - 1));
        for (size_t i = 0; is_id && i < ID_LENGTH; i++)
            id[i] = (char)(begin[i] >= 'A' && begin[i] <= 'F' ? begin[i] - 'A' + 'a' : begin[i]);
    }
}

static void take_returned_letter(void *context, const struct wf_mime_part *letter, unsigned depth)
{
    struct reading *reading = context;
    if (depth == 0)
        take_id(letter, "Message-ID", reading->result->id);
}

/* ---- the report itself ---- */

/* The code of the last server's answer, or 0. */
static int code_of(const struct wf_mime_part *block)
{
    g_autofree char *diagnosis = wf_mime_header(block, "Diagnostic-Code");
    const char *said = strncasecmp(diagnosis, "smtp", 4) == 0 ? strchr(diagnosis, ';') : NULL;
    int code = 0;
    return said && sscanf(said + 1, " %3d", &code) == 1 && code >= 400 && code <= 599 ? code : 0;
}

/* One block is about the report, then one about each recipient.  Our letters have one recipient unless they were
 * forwarded. */
static void take_block(void *context, const struct wf_mime_part *block, unsigned depth)
{
    struct reading *reading = context;
    struct wf_mail_return *result = reading->result;
    g_autofree char *action = wf_mime_header(block, "Action");
    g_autofree char *status = wf_mime_header(block, "Status");
    if (depth > 0 || result->kind == WF_MAIL_RETURN_FAILED)
        return;
    wf_mime_content(block, &reading->rest);
    if (!action[0])
        return;
    result->kind =
        strncasecmp(action, "failed", 6) == 0 ? WF_MAIL_RETURN_FAILED : WF_MAIL_RETURN_NO_NEWS;
    struct wf_mail_reply reply = {0};
    char line[32];
    int length = snprintf(line, sizeof line, "%.1s00 %.15s", status, status), code = code_of(block);
    if (status[0])
        wf_mail_reply_line(&reply, line, (size_t)length);
    if (code)
        (void)snprintf(result->detail, sizeof result->detail, "%d%s%s", code,
                       reply.enhanced[0] ? " " : "", reply.enhanced);
    else
        (void)snprintf(result->detail, sizeof result->detail, "%s", reply.enhanced);
}

/* ---- the parts around it ---- */

/* Reads the content as a message, and then whatever `take` leaves in `rest`. */
static void read_content(struct reading *reading, const struct wf_mime_part *part, wf_mime_f *take)
{
    wf_mime_content(part, &reading->rest);
    reading->rest.length = MIN(reading->rest.length, CONTENT_MOST);
    while (reading->rest.length && reading->blocks++ < BLOCKS_MOST) {
        struct wf_buffer text = reading->rest;
        reading->rest = (struct wf_buffer){0};
        wf_mime_read(wf_buffer_bytes(&text), take, reading);
        wf_buffer_fini(&text);
    }
    wf_buffer_clear(&reading->rest);
}

static void take_envelope(const struct wf_mime_part *message, struct wf_mail_return *result)
{
    static const char *const names[] = {"Delivered-To", "X-Original-To", "Envelope-To", "To"};
    g_autofree char *automatic = wf_mime_header(message, "Auto-Submitted");
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        take_id(message, names[i], result->id);
    /* "I am away": RFC 3834. */
    if (strcasestr(automatic, "auto-replied") && !wf_mime_is(message, "multipart", "report"))
        result->kind = WF_MAIL_RETURN_NO_NEWS;
}

static void take_part(void *context, const struct wf_mime_part *part, unsigned depth)
{
    struct reading *reading = context;
    if (depth == 0)
        take_envelope(part, reading->result);
    if (wf_mime_is(part, "message", "delivery-status") ||
        wf_mime_is(part, "message", "global-delivery-status"))
        read_content(reading, part, take_block);
    else if (!reading->result->id[0] &&
             (wf_mime_is(part, "message", "*") || wf_mime_is(part, "text", "rfc822-headers")))
        read_content(reading, part, take_returned_letter);
}

void wf_mail_return_read(struct wf_bytes message, struct wf_mail_return *result)
{
    struct reading reading = {.result = result};
    *result = (struct wf_mail_return){0};
    message.length = MIN(message.length, WF_MAIL_RETURN_MOST);
    wf_mime_read(message, take_part, &reading);
    wf_buffer_fini(&reading.rest);
    if (!result->id[0])
        result->kind = WF_MAIL_RETURN_NONE;
}
