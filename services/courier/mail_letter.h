/* mail_letter.h - one letter, ready to send: its template, filled from the request, the people's records,
 * and the association's policy.  SPEC 2.2 and 2.8. */
#ifndef MAIL_LETTER_H
#define MAIL_LETTER_H

#include "courier.h"

struct mail_letter {
    const char *id;
    const struct effect *effect;
    const char *address;
    const char *name, *about_name; /* "" if unknown */
};

/* Appends the message.  False if there is no such template: a newer release stored the request. */
bool mail_letter_write(const struct courier *courier, const struct mail_letter *letter,
                       struct wf_buffer *message);

#endif
