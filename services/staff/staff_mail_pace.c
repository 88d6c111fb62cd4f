/* How long the emails of a bulk act will take. */
#include "staff_page.h"

#include "wf_wait.h"

#include "endorse/v1/ops.pb-c.h"

#include "staff_texts.def"

/* The act works while the courier is away, so its page does not wait long for it. */
enum { TIMEOUT_MS = 2000 };

static const char *say_wait(struct page *page, size_t count, wf_time wait)
{
    return page_format_text(page, TEXT_PACE_TAKES,
                            {"emails", wf_counted(count, TEXT_PACE_EMAIL, TEXT_PACE_EMAILS)},
                            {"time", wf_wait_words(wait)});
}

void staff_put_mail_pace(struct page *page, json_t *model, const char *letter, size_t count)
{
    Endorse__V1__MailPace question = ENDORSE__V1__MAIL_PACE__INIT;
    if (!letter || count == 0 || page_is_waiting(page))
        return;
    question.template_name = letter;
    question.count = (uint32_t)count;
    struct page_call call = {.message = WF_MESSAGE_MAIL_PACE,
                             .to = "courier",
                             .payload = &question.base,
                             .timeout = TIMEOUT_MS,
                             .is_optional = true};
    const Endorse__V1__MailPaceTold *told =
        page_unpack(page_query(page, &call), &endorse__v1__mail_pace_told__descriptor);
    if (!told)
        wf_put_text(model, "mail_pace", TEXT_PACE_UNKNOWN);
    else if (told->is_refused)
        wf_put_text(model, "mail_pace", TEXT_PACE_STOPPED);
    else if (told->wait_ms > 0)
        wf_put_text(model, "mail_pace", say_wait(page, count, told->wait_ms));
}
