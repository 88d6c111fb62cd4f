/* webhook_notice.h - the letters that tell a portal's contact of its webhook's outage. */
#ifndef WEBHOOK_NOTICE_H
#define WEBHOOK_NOTICE_H

#include "courier.h"
#include "wf_people.h"

bool webhook_notice_is(const struct effect_mail *mail);
/* Fills in the letter from the webhook's present state, and puts the contact's address into `to`.  Sets `is_outdated`
 * instead if the outage or the contact has changed since the letter was requested. */
int webhook_notice_prepare(struct courier *courier, struct effect_mail *mail,
                           struct wf_person_card *to, bool *is_outdated,
                           struct wf_error *error) WF_MUST_CHECK;

#endif
