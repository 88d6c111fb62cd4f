/* links: wf_mailbox_adapters wf_mail wf_base */
/* What mail servers answer: all of an IMAP scan after the login, an OAuth token, and an SMTP reply. */
#include "fuzz.h"

#include "imap_script.h"
#include "wf_mail_judge.h"
#include "wf_mail_token.h"

/* However the bytes are cut, the same commands are sent and the same reports are offered. */
static void as_imap(struct wf_bytes bytes)
{
    struct wf_buffer whole = {0}, cut = {0};
    struct wf_mailbox_scan one = imap_script_play(bytes, SIZE_MAX, &whole),
                           other = imap_script_play(bytes, 1 + bytes.length % 9, &cut);
    fuzz_same(&whole, &cut);
    WF_ASSERT(strcmp(one.trouble, other.trouble) == 0 && strcmp(one.unread, other.unread) == 0);
    WF_ASSERT(g_str_is_ascii(one.unread) && !strpbrk(one.unread, "@<\"\r\n"));
    wf_buffer_fini(&whole);
    wf_buffer_fini(&cut);
}

static void as_token(struct wf_bytes bytes, long status)
{
    struct wf_mail_token token = {0};
    wf_mail_token_take(&token, status, bytes, 0);
    WF_ASSERT(token.ask_at > 0 && token.ask_at <= WF_DAY);
    if (token.serial)
        WF_ASSERT(status == 200 && token.text[0] && token.ask_at < token.expires_at);
    else
        WF_ASSERT(!token.text[0] && token.failure.result == WF_MAIL_REFUSED_US);
    for (const char *at = token.text; *at; at++)
        WF_ASSERT(g_ascii_isgraph(*at));
    WF_ASSERT(!strpbrk(token.failure.detail, "@\r\n"));
}

static void as_smtp(const char *at, const char *end)
{
    struct wf_mail_reply reply = {0};
    for (const char *next; at < end; at = next) {
        next = memchr(at, '\n', (size_t)(end - at));
        next = next ? next + 1 : end;
        wf_mail_reply_line(&reply, at, (size_t)(next - at));
    }
    if (reply.code < 400 || reply.code > 599)
        return;
    WF_ASSERT(!reply.enhanced[strspn(reply.enhanced, "0123456789.")] && wf_mail_why(&reply));
    struct wf_mail_answer answer = wf_mail_judge(WF_MAIL_RECIPIENT_NAMED, &reply);
    WF_ASSERT(!strpbrk(answer.detail, "@\r\n"));
    WF_ASSERT(reply.code >= 500 || answer.result != WF_MAIL_REJECTED || answer.is_unfit);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    as_imap((struct wf_bytes){data, size});
    as_token((struct wf_bytes){data, size}, 200);
    as_token((struct wf_bytes){data, size}, 400);
    as_smtp((const char *)data, (const char *)data + size);
    return 0;
}
