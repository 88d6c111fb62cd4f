#include "page_mail.h"

#include "page_site.h"
#include "wf_language.h"

#include "endorse/v1/ops.pb-c.h"

#include "page_mail_texts.def"

enum { TIMEOUT_MS = 2000, USUAL_WAIT_MINUTES = 5 };
enum { SCARCE_WAIT_MINUTES = 15, SPARE_PART = 25, SPARE_MAX = 20 };

static const Endorse__V1__MailPaceTold *ask(struct page *page, const char *letter, unsigned count)
{
    Endorse__V1__MailPace question = ENDORSE__V1__MAIL_PACE__INIT;
    question.template_name = letter;
    question.count = count;
    struct page_call call = {.message = WF_MESSAGE_MAIL_PACE,
                             .to = "courier",
                             .payload = &question.base,
                             .timeout = TIMEOUT_MS,
                             .is_optional = true};
    return page_unpack(page_query(page, &call), &endorse__v1__mail_pace_told__descriptor);
}

const char *page_mail_letter_delay(struct page *page, const char *letter)
{
    const char *locale = page_base(page)->locale;
    const Endorse__V1__MailPaceTold *told = ask(page, letter, 1);
    if (!told || told->is_refused)
        return wf_in(locale, TEXT_LETTER_TROUBLE);
    return told->wait_ms > USUAL_WAIT_MINUTES * WF_MINUTE ? wf_in(locale, TEXT_LETTER_AT_LIMIT)
                                                          : "";
}

/* The delay shown is always that of an applicant's link, which anyone can measure with their own
 * address.  The staff's share of the mail limit is used only by known addresses, so showing its
 * state would reveal whether an address is known. */
const char *page_mail_delay(struct page *page, enum page_link link)
{
    const char *locale = page_base(page)->locale;
    const Endorse__V1__MailPaceTold *told = ask(page, "applicant-link", 1);
    if (!told || told->is_refused)
        return wf_in(locale, TEXT_MAIL_TROUBLE);
    if (told->wait_ms > USUAL_WAIT_MINUTES * WF_MINUTE)
        return wf_in(locale, TEXT_MAIL_AT_LIMIT);
    return link == PAGE_STAFF_LINK && told->per_day ? wf_in(locale, TEXT_MAIL_HAS_LIMIT) : "";
}

bool page_mail_is_scarce(struct page *page, unsigned *per_day)
{
    const Endorse__V1__MailPaceTold *told = ask(page, "applicant-link", 1);
    if (!told)
        return false;
    *per_day = told->per_day;
    told = ask(page, "applicant-link", 1 + MIN(*per_day / SPARE_PART, SPARE_MAX));
    return told && told->wait_ms > SCARCE_WAIT_MINUTES * WF_MINUTE;
}
