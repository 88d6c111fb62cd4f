/* Finds bounce reports in an IMAP mailbox (wf_mailbox.h), and changes nothing there: what has been handled is
 * remembered only in memory, by UID.  A scan lists the recent messages, reads a few headers of those that are new to
 * it, and fetches what looks like a report.  The server searches only by date, because Gmail and Exchange each search
 * headers in their own way. */
#include "curl_mailbox.h"

#include "curl_imap.h"
#include "wf_mail_return.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum {
    /* How far back a scan looks. A restart rereads these days, so in every time zone they must be
     * fewer than the 30 for which idempotency keys stop a bounce from counting twice. */
    RECENT_DAYS = 28,
    HEADERS_AT_ONCE = 200,
    MESSAGES_MAX = 1000 * 1000
};

struct message {
    uint32_t uid;
    enum {
        NEW,    /* its headers have not been read; must be 0 */
        REPORT, /* it looks like a bounce report, and is still to be offered */
        DONE,   /* it is no report, or has been handled */
        UNREAD  /* it was offered, and not understood */
    } state;
    char arrived[sizeof "21-Dec-2026 09:00:00 +0000"];
};

struct curl_mailbox {
    struct wf_mailbox port;
    struct curl_imap *imap;
    char *examine;     /* the EXAMINE command for our folder */
    uint32_t validity; /* the folder's UIDVALIDITY */
    GArray *messages;  /* by UID */
};

/* ---- responses ---- */

static uint32_t number_after(const char *line, const char *word)
{
    const char *at = strcasestr(line, word);
    return at ? (uint32_t)strtoul(at + strlen(word), NULL, 10) : 0;
}

static int by_uid(const void *one, const void *other)
{
    const struct message *left = one, *right = other;
    return (left->uid > right->uid) - (left->uid < right->uid);
}

static struct message *message_at(const GArray *messages, unsigned index)
{
    return &g_array_index(messages, struct message, index);
}

static struct message *find(GArray *messages, uint32_t uid)
{
    unsigned index = 0;
    bool is_there = g_array_binary_search(messages, &(struct message){.uid = uid}, by_uid, &index);
    return is_there ? message_at(messages, index) : NULL;
}

static void take_validity(void *context, const char *line, const struct wf_bytes *literal)
{
    struct curl_mailbox *box = context;
    uint32_t validity = number_after(line, "[UIDVALIDITY ");
    (void)literal;
    if (!validity || validity == box->validity)
        return;
    /* UIDVALIDITY has changed, so the known UIDs mean nothing. */
    box->validity = validity;
    g_array_set_size(box->messages, 0);
}

static void take_list(void *context, const char *line, const struct wf_bytes *literal)
{
    static const char head[] = "* SEARCH";
    GArray *listed = context;
    struct message message = {0};
    (void)literal;
    if (g_ascii_strncasecmp(line, head, strlen(head)) != 0)
        return;
    line += strlen(head);
    for (char *end;
         listed->len <= MESSAGES_MAX && (message.uid = (uint32_t)strtoul(line, &end, 10));
         line = end)
        g_array_append_val(listed, message);
}

static void take_headers(void *context, const char *line, const struct wf_bytes *literal)
{
    struct message *message = find(context, number_after(line, "UID "));
    const char *date = strcasestr(line, "INTERNALDATE ");
    /* The server also sends unrequested FETCH responses when someone else changes flags. */
    if (!message || message->state != NEW || !literal)
        return;
    message->state = wf_mail_return_is_likely(*literal) ? REPORT : DONE;
    if (date)
        (void)sscanf(date, "%*s \"%26[0-9A-Za-z :+-]", message->arrived);
}

static void take_text(void *context, const char *line, const struct wf_bytes *literal)
{
    (void)line;
    if (!literal)
        return;
    wf_buffer_clear(context);
    wf_buffer_append(context, literal->data, literal->length);
}

/* ---- a scan ---- */

/* Whether a command succeeded. If not, this writes `refusal`, or that the connection was lost, to found->trouble. */
static bool is_ok(enum curl_imap_end end, const char *refusal, struct wf_mailbox_scan *found)
{
    if (end != CURL_IMAP_OK)
        (void)g_strlcpy(found->trouble, end == CURL_IMAP_LOST ? "connection lost" : refusal,
                        sizeof found->trouble);
    return end == CURL_IMAP_OK;
}

/* EXAMINE opens the folder read-only.  Exchange takes the login of an account without IMAP, and then answers BAD. */
static bool open_folder(struct curl_mailbox *box, struct wf_mailbox_scan *found)
{
    enum curl_imap_end end = curl_imap_ask(box->imap, box->examine, take_validity, box);
    found->is_refused = end == CURL_IMAP_BAD;
    return is_ok(
        end, found->is_refused ? "signed in, but not let in" : "folder not found or closed", found);
}

/* Replaces box->messages with the server's list of recent messages. Those that were known keep their state. */
static bool list_recent(struct curl_mailbox *box, struct wf_mailbox_scan *found)
{
    g_autoptr(GArray) listed = g_array_new(FALSE, FALSE, sizeof(struct message));
    time_t since = time(NULL) - RECENT_DAYS * WF_DAY / WF_SECOND;
    struct tm day;
    char command[64];
    (void)strftime(command, sizeof command, "UID SEARCH UNDELETED SINCE %d-%b-%Y",
                   gmtime_r(&since, &day));
    if (!is_ok(curl_imap_ask(box->imap, command, take_list, listed), "search refused", found))
        return false;
    if (listed->len > MESSAGES_MAX)
        return is_ok(CURL_IMAP_NO, "over a million recent messages; use another folder", found);
    g_array_sort(listed, by_uid);
    for (unsigned i = 0; i < listed->len; i++) {
        const struct message *known = find(box->messages, message_at(listed, i)->uid);
        if (known)
            *message_at(listed, i) = *known;
    }
    g_array_unref(box->messages);
    box->messages = g_steal_pointer(&listed);
    return true;
}

static void read_headers(struct curl_mailbox *box, struct wf_mailbox_scan *found)
{
    for (unsigned next = 0; next < box->messages->len;) {
        g_autoptr(GString) command = g_string_new("UID FETCH");
        unsigned count = 0;
        for (; next < box->messages->len && count < HEADERS_AT_ONCE; next++) {
            const struct message *message = message_at(box->messages, next);
            if (message->state == NEW)
                g_string_append_printf(command, "%c%u", count++ ? ',' : ' ', message->uid);
        }
        g_string_append(command,
                        " (INTERNALDATE BODY.PEEK[HEADER.FIELDS (" WF_MAIL_RETURN_HEADERS ")])");
        if (count)
            (void)is_ok(curl_imap_ask(box->imap, command->str, take_headers, box->messages),
                        "the server withholds a message", found);
    }
}

/* Fetches each likely bounce report and offers it. One that the server refuses to send does not
 * block the others. */
static void offer_reports(struct curl_mailbox *box, wf_mailbox_offer_f *offer, void *context,
                          struct wf_mailbox_scan *found)
{
    for (unsigned i = 0; i < box->messages->len; i++) {
        struct message *message = message_at(box->messages, i);
        struct wf_buffer text = {0};
        char command[64];
        if (message->state != REPORT)
            continue;
        (void)snprintf(command, sizeof command, "UID FETCH %u (BODY.PEEK[]<0.%d>)", message->uid,
                       WF_MAIL_RETURN_MAX);
        bool is_given = is_ok(curl_imap_ask(box->imap, command, take_text, &text),
                              "the server withholds a report", found);
        enum wf_mailbox_fate fate =
            is_given && text.length ? offer(context, wf_buffer_bytes(&text)) : WF_MAILBOX_LATER;
        if (fate != WF_MAILBOX_LATER)
            message->state = fate == WF_MAILBOX_UNREAD ? UNREAD : DONE;
        wf_buffer_fini(&text);
    }
}

/* Counts the reports that could not be read. Mail programs show no UID, so the text gives a time of
 * arrival, by which a person can find the message. */
static void count_unread(const struct curl_mailbox *box, struct wf_mailbox_scan *found)
{
    for (unsigned i = 0, count = 0; i < box->messages->len; i++) {
        const struct message *message = message_at(box->messages, i);
        if (message->state == UNREAD)
            (void)snprintf(found->unread, sizeof found->unread,
                           "%u in the mailbox, the latest from %s", ++count, message->arrived);
    }
}

static void scan(struct wf_mailbox *port, wf_mailbox_offer_f *offer, void *context,
                 struct wf_mailbox_scan *found)
{
    struct curl_mailbox *box = (struct curl_mailbox *)port;
    if (curl_imap_open(box->imap, found) && open_folder(box, found) && list_recent(box, found)) {
        read_headers(box, found);
        offer_reports(box, offer, context, found);
    }
    curl_imap_close(box->imap);
    count_unread(box, found);
}

/* ---- the mailbox ---- */

static void cut(struct wf_mailbox *port)
{
    curl_imap_cut(((struct curl_mailbox *)port)->imap);
}

static void destroy(struct wf_mailbox *port)
{
    struct curl_mailbox *box = (struct curl_mailbox *)port;
    curl_imap_destroy(&box->imap);
    g_array_unref(box->messages);
    g_free(box->examine);
    g_free(box);
}

struct wf_mailbox *curl_mailbox_create(const struct curl_mailbox_settings *settings)
{
    struct curl_mailbox *box = g_new0(struct curl_mailbox, 1);
    box->port = (struct wf_mailbox){
        .scan = scan, .cut = cut, .destroy = destroy, .is_default = settings->is_default};
    box->imap = curl_imap_create(settings);
    box->examine = g_strdup_printf("EXAMINE \"%s\"", settings->folder);
    box->messages = g_array_new(FALSE, FALSE, sizeof(struct message));
    return &box->port;
}
