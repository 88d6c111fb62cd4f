/* imap_script.h - plays given bytes to the real IMAP mailbox.  It defines the functions of libcurl that use the
 * network, so no connection is ever made.  Include it once in a program. */
#ifndef IMAP_SCRIPT_H
#define IMAP_SCRIPT_H

#include "curl_mailbox.h"
#include "wf_mail_return.h"

#include <curl/curl.h>
#include <glib.h>
#include <string.h>

static struct {
    struct wf_bytes rest;
    size_t piece;
    struct wf_buffer *told;
} imap_script;

CURLMcode curl_multi_perform(CURLM *multi_handle, int *running_handles)
{
    (void)multi_handle;
    *running_handles = 0;
    return CURLM_OK;
}

CURLMsg *curl_multi_info_read(CURLM *multi_handle, int *msgs_in_queue)
{
    static CURLMsg signed_in = {.msg = CURLMSG_DONE};
    (void)multi_handle;
    *msgs_in_queue = 0;
    return &signed_in;
}

/* Whatever the server says, a command is one line, and changes nothing in the mailbox. */
CURLcode curl_easy_send(CURL *curl, const void *buffer, size_t buflen, size_t *n)
{
    const char *command = buffer;
    bool is_fetch = g_str_has_prefix(command, "e UID FETCH ") && strstr(command, "BODY.PEEK[");
    (void)curl;
    WF_ASSERT(strcspn(command, "\r\n") == buflen - 2);
    WF_ASSERT(is_fetch || g_str_has_prefix(command, "e EXAMINE ") ||
              g_str_has_prefix(command, "e UID SEARCH ") || g_str_has_prefix(command, "e LOGOUT"));
    if (is_fetch)
        wf_buffer_text(imap_script.told, command);
    *n = buflen;
    return CURLE_OK;
}

CURLcode curl_easy_recv(CURL *curl, void *buffer, size_t buflen, size_t *n)
{
    (void)curl;
    *n = MIN(MIN(buflen, imap_script.piece), imap_script.rest.length);
    memcpy(buffer, imap_script.rest.data, *n);
    imap_script.rest.data += *n;
    imap_script.rest.length -= *n;
    return CURLE_OK;
}

static enum wf_mailbox_fate imap_script_offer(void *told, struct wf_bytes message)
{
    WF_ASSERT(message.length > 0 && message.length <= WF_MAIL_RETURN_MAX);
    wf_buffer_append(told, message.data, message.length);
    return message.length % 2 ? WF_MAILBOX_UNREAD : WF_MAILBOX_DONE;
}

/* One scan, whose answers arrive `piece` bytes at a time.  `told` gets what is fetched and offered. */
static struct wf_mailbox_scan imap_script_play(struct wf_bytes answers, size_t piece,
                                               struct wf_buffer *told)
{
    static const struct curl_mailbox_settings settings = {.url = "", .folder = "INBOX"};
    struct wf_mailbox_scan found = {0};
    /* This keeps libcurl from being set up anew for each mailbox. */
    WF_ASSERT(imap_script.piece || curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
    imap_script.rest = answers;
    imap_script.piece = piece;
    imap_script.told = told;
    struct wf_mailbox *box = curl_mailbox_create(&settings);
    box->scan(box, imap_script_offer, told, &found);
    box->destroy(box);
    return found;
}

#endif
