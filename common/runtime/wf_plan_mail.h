/* wf_plan_mail.h - asks the courier for a letter, within a machine's plan. */
#ifndef WF_PLAN_MAIL_H
#define WF_PLAN_MAIL_H

#include "wf_domain.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"

enum { WF_MAIL_VALUES_MAX = 8 };

/* The values become the letter's arguments.  `ordinal` tells it from the decision's other effects. */
static inline void wf_plan_mail(struct wf_plan *plan, unsigned ordinal,
                                Endorse__V1__MailRequested mail, const struct wf_value *values,
                                size_t count)
{
    Endorse__V1__MailArgument rows[WF_MAIL_VALUES_MAX], *list[WF_MAIL_VALUES_MAX];
    char id[33];
    WF_ASSERT(count <= WF_MAIL_VALUES_MAX);
    for (size_t i = 0; i < count; i++) {
        endorse__v1__mail_argument__init(list[i] = &rows[i]);
        rows[i].name = (char *)values[i].name;
        rows[i].value = (char *)values[i].value;
    }
    mail.arguments = list;
    mail.n_arguments = count;
    wf_plan_effect_id(plan, ordinal, id);
    wf_plan_send(plan, WF_MESSAGE_MAIL_REQUESTED, id, &mail.base);
}

#endif
