/* Reads a message from the mailbox for returned mail, and decides whether it is a bounce, which of our letters it is
 * about, and whose fault that is.  wf_mail_return_read walks the MIME parts and gathers evidence in a struct reading.
 * The letter's ID, 32 hexadecimal digits before an "@", comes from the address that the report was sent to, or from the
 * enclosed letter's headers.  The verdict comes from the delivery status part (RFC 3464), which is judged like an SMTP
 * reply.  A message that names none of our letters has the kind WF_MAIL_RETURN_NONE. */
#include "wf_mail_return.h"

#include "wf_mime.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { ID_LENGTH = 32, BLOCKS_MAX = 64, CONTENT_MAX = 32 * 1024, PROSE_MAX = 1024 };

struct reading {
    struct wf_mail_return *result;
    unsigned blocks;               /* of headers, read from the contents of parts */
    struct wf_buffer rest;         /* what follows the last of them */
    bool is_from_server;           /* a mail server seems to have written it */
    bool names_limit;              /* its prose begins by naming our sending limit */
    bool has_letter;               /* it encloses a message that has a Message-ID */
    char quoted_id[WF_ID_MAX + 1]; /* the ID of a letter that it answers or quotes */
    char *prose;                   /* the opening of its first text, which is for people */
    char *to;                      /* of the enclosed message; NULL: there is none */
    char *failed_recipients;       /* as the report names them; NULL: it has no block for one */
};

/* ---- which letter bounced ---- */

static const char hex[] = "0123456789abcdefABCDEF";

/* Copies to `id` the first run of exactly ID_LENGTH hexadecimal digits that ends at an '@', unless `id` is already
 * set. It is copied in lowercase, because mail servers may change the case of a local part. `id` must begin zeroed,
 * since no terminator is written. */
static void find_id(const char *text, char id[static WF_ID_MAX + 1])
{
    for (const char *at = strchr(text, '@'); at && !id[0]; at = strchr(at + 1, '@')) {
        const char *begin = at - text < ID_LENGTH ? at : at - ID_LENGTH;
        bool is_id = at - begin == ID_LENGTH && strspn(begin, hex) == ID_LENGTH &&
                     (begin == text || !memchr(hex, begin[-1], sizeof hex - 1));
        for (size_t i = 0; is_id && i < ID_LENGTH; i++)
            id[i] = (char)(begin[i] >= 'A' && begin[i] <= 'F' ? begin[i] - 'A' + 'a' : begin[i]);
    }
}

static void take_id(const struct wf_mime_part *part, const char *header,
                    char id[static WF_ID_MAX + 1])
{
    g_autofree char *text = wf_mime_header(part, header);
    find_id(text, id);
}

/* Reads prose as the words of a reply that begins with `codes`.  Folded lines have runs of white space between words. */
static struct wf_mail_reply reply_of(const char *codes, const char *prose, size_t length)
{
    struct wf_mail_reply reply = {0};
    char line[512];
    size_t end = g_strlcpy(line, codes, sizeof line);
    for (size_t i = 0; i < length && end < sizeof line; i++) {
        if (!g_ascii_isspace(prose[i]))
            line[end++] = prose[i];
        else if (end && line[end - 1] != ' ')
            line[end++] = ' ';
    }
    wf_mail_reply_line(&reply, line, end);
    return reply;
}

/* Whether the report's opening says that we exceeded a sending limit. It is judged like an SMTP
 * reply, but must also name a limit, because words like "sender" are in any report. */
static bool names_our_limit(const char *prose, size_t length)
{
    struct wf_mail_reply reply = reply_of("550 ", prose, length);
    return reply.limit == WF_MAIL_LIMIT_DAY && wf_mail_blame(&reply) == WF_MAIL_BLAME_US;
}

/* Reads a plain text part: its prose, and the letter's ID if our header is quoted there. Some servers write only
 * prose, with the letter's headers below it. */
static void take_quoted_letter(struct reading *reading, const struct wf_mime_part *part)
{
    struct wf_buffer text = {0};
    wf_mime_content(part, &text);
    const char *prose = wf_buffer_string(&text);
    const char *header = strcasestr(prose, WF_MAIL_ID_HEADER ":");
    size_t length = header ? (size_t)(header - prose) : text.length;
    reading->names_limit |= names_our_limit(prose, length);
    if (!reading->prose)
        reading->prose = g_strndup(prose, MIN(length, PROSE_MAX));
    if (header)
        find_id(header, reading->quoted_id);
    wf_buffer_fini(&text);
}

static void take_returned_letter(void *context, const struct wf_mime_part *letter, unsigned depth)
{
    struct reading *reading = context;
    if (depth > 0)
        return;
    g_autofree char *message_id = wf_mime_header(letter, "Message-ID");
    reading->has_letter |= message_id[0] != '\0';
    if (!reading->to)
        reading->to = wf_mime_header(letter, "To");
    take_id(letter, WF_MAIL_ID_HEADER, reading->result->id);
    find_id(message_id, reading->result->id);
}

/* ---- the report itself ---- */

/* Decides whose fault the bounce is. The remote server's own code takes precedence over the
 * report's Status, which Exim always gives as 5.0.0. If no server answered, the Status and the
 * report's words decide. */
static void judge(const char *diagnosis, const char *status, const char *prose,
                  struct wf_mail_return *result)
{
    const char *type_end = strchr(diagnosis, ';'),
               *explanation = type_end ? type_end + 1 : diagnosis;
    char codes[32];
    /* Makes the start of an SMTP reply from the Status: "5.1.1" becomes "500 5.1.1 ". */
    (void)snprintf(codes, sizeof codes, "%.1s00 %.15s ", status, status);
    struct wf_mail_reply stated = reply_of(codes, "", 0),
                         reply = reply_of("", explanation, strlen(explanation));
    bool has_answer =
        strncasecmp(diagnosis, "smtp", 4) == 0 && reply.code >= 400 && reply.code <= 599;
    if (!has_answer) {
        /* Google gives 4.0.0 for a domain that does not exist, although it has given up. */
        bool is_blank = !stated.enhanced[0] || strcmp(stated.enhanced, "4.0.0") == 0;
        explanation = diagnosis[0] ? explanation : prose;
        reply = reply_of(is_blank ? "500 " : codes, explanation, strlen(explanation));
        /* Drops a hint that blames us, because words like "relay" and "sender" are in any report. */
        reply.hint = reply.hint == WF_MAIL_BLAME_US ? WF_MAIL_BLAME_EITHER : reply.hint;
        (void)g_strlcpy(result->detail, stated.enhanced, sizeof result->detail);
    } else {
        if (!reply.enhanced[0])
            memcpy(reply.enhanced, stated.enhanced, sizeof reply.enhanced);
        (void)snprintf(result->detail, sizeof result->detail, "%d%s%s", reply.code,
                       reply.enhanced[0] ? " " : "", reply.enhanced);
    }
    if (strcmp(reply.enhanced, "5.0.0") == 0)
        reply.enhanced[0] = '\0';
    /* Some servers only defer mail to an unknown user. A bounce means that delivery was retried for
     * days, so it counts as permanent. */
    if (strcmp(reply.enhanced, "4.1.1") == 0 && reply.hint == WF_MAIL_BLAME_ADDRESS) {
        reply.code = 550;
        reply.enhanced[0] = '5';
    }
    result->blame = wf_mail_may_be_narrow(&reply) ? WF_MAIL_BLAME_EITHER : wf_mail_blame(&reply);
}

/* Reads one block of headers of the delivery status part, and leaves the later blocks in reading->rest. The first
 * block is about the report, and each other is about one recipient; the first failure decides. Our letters have one
 * recipient unless they were forwarded. */
static void take_block(void *context, const struct wf_mime_part *block, unsigned depth)
{
    struct reading *reading = context;
    struct wf_mail_return *result = reading->result;
    g_autofree char *action = wf_mime_header(block, "Action");
    g_autofree char *status = wf_mime_header(block, "Status");
    if (depth > 0 || result->kind == WF_MAIL_RETURN_FAILED)
        return;
    wf_mime_content(block, &reading->rest);
    take_id(block, "X-Original-Message-ID", reading->quoted_id);
    if (!action[0])
        return;
    result->kind =
        strncasecmp(action, "failed", 6) == 0 ? WF_MAIL_RETURN_FAILED : WF_MAIL_RETURN_NO_NEWS;
    g_autofree char *diagnosis = wf_mime_header(block, "Diagnostic-Code");
    judge(diagnosis, status, reading->prose ? reading->prose : "", result);
    g_autofree char *first = wf_mime_header(block, "Original-Recipient");
    g_autofree char *last = wf_mime_header(block, "Final-Recipient");
    g_free(reading->failed_recipients);
    reading->failed_recipients = g_strconcat(first, " ", last, NULL);
}

/* Whether the report is about another recipient than the letter's, as when a forwarded copy failed
 * although the letter arrived. Servers rewrite domains and encode non-ASCII characters, so only a
 * plain local part is compared. */
static bool blames_another(const struct reading *reading)
{
    const char *at = reading->to ? strchr(reading->to, '@') : NULL;
    if (!at || !reading->failed_recipients || !strchr(reading->failed_recipients, '@'))
        return false;
    for (; at; at = strchr(at + 1, '@')) {
        const char *begin = at;
        while (begin > reading->to && !strchr("<@, \t", begin[-1]))
            begin--;
        g_autofree char *local = g_strndup(begin, strcspn(begin, "+@"));
        if (!g_str_is_ascii(local) || strcasestr(reading->failed_recipients, local))
            return false;
    }
    return true;
}

/* ---- the parts around it ---- */

/* Reads the content as a message, and then whatever `take` leaves in `rest`. */
static void read_content(struct reading *reading, const struct wf_mime_part *part, wf_mime_f *take)
{
    wf_mime_content(part, &reading->rest);
    reading->rest.length = MIN(reading->rest.length, CONTENT_MAX);
    while (reading->rest.length && reading->blocks++ < BLOCKS_MAX) {
        struct wf_buffer text = reading->rest;
        reading->rest = (struct wf_buffer){0};
        wf_mime_read(wf_buffer_bytes(&text), take, reading);
        wf_buffer_fini(&text);
    }
    wf_buffer_clear(&reading->rest);
}

static bool names_a_server(const char *text)
{
    return strcasestr(text, "mailer-daemon") || strcasestr(text, "postmaster@");
}

bool wf_mail_return_is_likely(struct wf_bytes headers)
{
    g_autofree char *text = g_strndup((const char *)headers.data, headers.length);
    return text && (names_a_server(text) || strcasestr(text, "multipart/report") ||
                    strcasestr(text, "X-Failed-Recipients:"));
}

static void make_key(struct wf_bytes bytes, struct wf_mail_return *result)
{
    g_autofree char *sum = g_compute_checksum_for_data(G_CHECKSUM_SHA256, bytes.data, bytes.length);
    (void)snprintf(result->key, sizeof result->key, "report-%.24s", sum);
}

/* Derives the report's idempotency key from its Message-ID and Date, if it has a Message-ID. A
 * server need not return the same bytes for a message twice. */
static void take_key(const struct wf_mime_part *message, struct wf_mail_return *result)
{
    g_autofree char *message_id = wf_mime_header(message, "Message-ID");
    g_autofree char *date = wf_mime_header(message, "Date");
    g_autofree char *name = g_strconcat(message_id, date, NULL);
    if (message_id[0])
        make_key(wf_bytes_of(name), result);
}

static void take_envelope(const struct wf_mime_part *message, struct reading *reading)
{
    struct wf_mail_return *result = reading->result;
    static const char *const names[] = {"Delivered-To", "X-Original-To", "Envelope-To", "To"};
    g_autofree char *automatic = wf_mime_header(message, "Auto-Submitted");
    g_autofree char *from = wf_mime_header(message, "From");
    g_autofree char *failed_recipients = wf_mime_header(message, "X-Failed-Recipients");
    reading->is_from_server =
        names_a_server(from) || failed_recipients[0] || wf_mime_is(message, "multipart", "report");
    take_key(message, result);
    take_id(message, "In-Reply-To", reading->quoted_id);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        take_id(message, names[i], result->id);
    /* "I am away": RFC 3834. */
    if (strcasestr(automatic, "auto-replied") && !reading->is_from_server)
        result->kind = WF_MAIL_RETURN_NO_NEWS;
}

static void take_part(void *context, const struct wf_mime_part *part, unsigned depth)
{
    struct reading *reading = context;
    if (depth == 0)
        take_envelope(part, reading);
    if (wf_mime_is(part, "message", "delivery-status") ||
        wf_mime_is(part, "message", "global-delivery-status"))
        read_content(reading, part, take_block);
    else if (wf_mime_is(part, "message", "disposition-notification") && !reading->result->kind)
        reading->result->kind = WF_MAIL_RETURN_NO_NEWS; /* a read receipt */
    else if (wf_mime_is(part, "text", "plain"))
        take_quoted_letter(reading, part);
    else if ((!reading->result->id[0] || !reading->to) &&
             (wf_mime_is(part, "message", "*") || wf_mime_is(part, "text", "rfc822-headers")))
        read_content(reading, part, take_returned_letter);
}

void wf_mail_return_read(struct wf_bytes message, struct wf_mail_return *result)
{
    struct reading reading = {.result = result};
    *result = (struct wf_mail_return){0};
    message.length = MIN(message.length, WF_MAIL_RETURN_MAX);
    wf_mime_read(message, take_part, &reading);
    wf_buffer_fini(&reading.rest);
    if (!result->key[0])
        make_key(message, result);
    /* Falls back on the quoted ID only for a server's message that encloses no other. An enclosed message that is not
     * ours is a person's own, even if it answers or forwards a letter. */
    if (!result->id[0] && reading.is_from_server && !reading.has_letter)
        memcpy(result->id, reading.quoted_id, sizeof result->id);
    if (result->kind == WF_MAIL_RETURN_NONE && reading.is_from_server && reading.names_limit) {
        result->kind = WF_MAIL_RETURN_FAILED;
        result->blame = WF_MAIL_BLAME_US;
        (void)g_strlcpy(result->detail, "over limit", sizeof result->detail);
    }
    bool is_dead = result->kind == WF_MAIL_RETURN_FAILED && result->blame == WF_MAIL_BLAME_ADDRESS;
    if (!result->id[0] || (is_dead && blames_another(&reading)))
        result->kind = WF_MAIL_RETURN_NONE;
    g_free(reading.prose);
    g_free(reading.to);
    g_free(reading.failed_recipients);
}

/* ---- the judgment, as journals hold it ---- */

static const char prefix_us[] = "sender refused", prefix_letter[] = "letter refused",
                  prefix_later[] = "came back";

void wf_mail_return_encode(const struct wf_mail_return *found, char detail[static WF_MAIL_DETAIL])
{
    const char *words = found->blame == WF_MAIL_BLAME_LETTER ? prefix_letter : prefix_later;
    if (found->blame == WF_MAIL_BLAME_ADDRESS)
        memcpy(detail, found->detail, WF_MAIL_DETAIL);
    else
        (void)snprintf(detail, WF_MAIL_DETAIL, "%s%s%.20s",
                       found->blame == WF_MAIL_BLAME_US ? prefix_us : words,
                       found->detail[0] ? " " : "", found->detail);
}

enum wf_mail_blame wf_mail_return_decode(const char *detail)
{
    if (g_str_has_prefix(detail, prefix_us))
        return WF_MAIL_BLAME_US;
    if (g_str_has_prefix(detail, prefix_letter))
        return WF_MAIL_BLAME_LETTER;
    return g_str_has_prefix(detail, prefix_later) ? WF_MAIL_BLAME_LATER : WF_MAIL_BLAME_ADDRESS;
}
