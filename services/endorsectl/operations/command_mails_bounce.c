/* endorsectl mails bounce: reads one message that a relay's alias pipes in.  Exit code 75 asks the relay to
 * retry; 1 leaves the message to its postmaster. */
#include "ctl.h"
#include "wf_mail_return.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdio.h>

#include "repair_texts.def"

/* Reads to the end, so that the relay gets no broken pipe, but keeps only the beginning. */
static void read_message(struct wf_buffer *message)
{
    char piece[16384];
    size_t length;
    while ((length = fread(piece, 1, sizeof piece, stdin)) > 0) {
        if (message->length < WF_MAIL_RETURN_MAX)
            wf_buffer_append(message, piece, length);
    }
}

static int tell(struct ctl *ctl, struct wf_mail_return *found, struct wf_error *error)
{
    Endorse__V1__MailReturned payload = ENDORSE__V1__MAIL_RETURNED__INIT;
    char told[WF_MAIL_DETAIL];
    struct ctl_answer answer;
    wf_mail_return_encode(found, told);
    payload.detail = told;
    const char *to = ctl_format("courier/effect/%s", found->id);
    if (ctl_ask(ctl, WF_MESSAGE_MAIL_RETURNED, to, 0, found->key, &payload.base, &answer, error) <
        0)
        return -1;
    if (!answer.ok)
        return ctl_refuse(CTL_NO, answer.text);
    return ctl_done(ctl, ctl_format("Letter %s came back: %s.", found->id, found->detail));
}

static int tell_of_test(struct ctl *ctl, const struct wf_mail_return *found, struct wf_error *error)
{
    if (!ctl_view(ctl, WF_MESSAGE_MAIL_TEST, "courier", "", 0,
                  json_pack("{s:s,s:s}", "returned", found->id, "code", found->detail), error))
        return -1;
    return ctl_done(ctl, TEXT_TEST_CAME_BACK);
}

int ctl_mails_bounce(struct ctl *ctl, struct wf_error *error)
{
    struct wf_buffer message = {0};
    struct wf_mail_return found;
    read_message(&message);
    wf_mail_return_read(wf_buffer_bytes(&message), &found);
    wf_buffer_fini(&message);
    if (found.kind == WF_MAIL_RETURN_FAILED)
        return g_str_has_prefix(found.id, WF_MAIL_TEST_ID) ? tell_of_test(ctl, &found, error)
                                                           : tell(ctl, &found, error);
    if (found.kind == WF_MAIL_RETURN_NO_NEWS)
        return ctl_done(ctl, "This message does not report a permanent failure.");
    return ctl_refuse(CTL_NO, "This message has no report about one of our emails.");
}
