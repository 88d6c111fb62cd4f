/* mail_letter.h - one letter, ready to send: its template, filled from the request, the people's
 * records, and the association's branding. */
#ifndef MAIL_LETTER_H
#define MAIL_LETTER_H

#include "mail_branding.h"
#include "news_core.h"

struct mail_letter {
    const char *id;
    const struct effect *effect;
    const char *address;
    const char *name, *about_name; /* "" if unknown */
    const char *joined;            /* the recipient's surviving record after a join, or NULL */
    const struct mail_look *look;
    const char *words; /* the argument "sealed-words", opened; or NULL */
    bool is_preview;   /* personal links are stand-ins */
    struct news_verdict news;
    const char *about_email; /* or NULL */
    const char *check_number,
        *check_writer; /* of a returned check, opened; NULL or "" if unknown */
};

enum mail_value {
#define MAIL_VALUE(symbol, placeholder, in_subject) VALUE_##symbol,
#include "mail_placeholders.def"
#undef MAIL_VALUE
    VALUE_COUNT
};
enum { MAIL_VALUES_MAX = VALUE_COUNT + EFFECT_ARGUMENTS_MAX };

/* A letter in words, and what its placeholders stood for. */
struct mail_filled {
    struct wf_buffer subject, body;
    struct wf_value values[MAIL_VALUES_MAX];
    size_t count;
    struct wf_buffer texts[MAIL_VALUES_MAX]; /* the memory of the values */
    struct effect_mail mail;                 /* ... and of their names */
};
/* The letter's look must have a template.  Free the result with mail_filled_free. */
struct mail_filled *mail_letter_fill(const struct courier *courier,
                                     const struct mail_letter *letter);
void mail_filled_free(struct mail_filled *filled);
/* The name before the sender's address; NULL if the setting mail_from has its own. */
const char *mail_sender_name(const struct courier *courier, const struct mail_look *look);

/* Appends the message.  False if there is no such template: a newer release stored the request. */
bool mail_letter_write(const struct courier *courier, const struct mail_letter *letter,
                       struct wf_buffer *message);

#endif
