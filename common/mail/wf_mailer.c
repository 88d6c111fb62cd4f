#include "wf_mailer.h"

#include <string.h>

bool wf_mail_address_is_safe(const char *address)
{
    size_t length = strnlen(address, 255);
    const char *at = strchr(address, '@');
    if (length > 254 || !at || at == address || !at[1] || strchr(at + 1, '@'))
        return false;
    for (const char *next = address; *next; next++) {
        bool is_beyond_ascii = *next & 0x80;
        if (is_beyond_ascii ? next > at
                            : *next <= ' ' || *next > '~' || strchr("<>()[]\"\\,;:", *next))
            return false;
    }
    return true;
}

int wf_mailer_send(struct wf_mailer *mailer, const struct wf_mail *mail, wf_mail_done_f *done,
                   void *context, struct wf_error *error)
{
    return mailer->ops->send(mailer, mail, done, context, error);
}

wf_time wf_mailer_turn(struct wf_mailer *mailer, wf_time now)
{
    return mailer->ops->turn(mailer, now);
}

bool wf_mailer_is_stuck(struct wf_mailer *mailer)
{
    return mailer->ops->is_stuck && mailer->ops->is_stuck(mailer);
}

void wf_mailer_destroy(struct wf_mailer **mailer)
{
    if (*mailer)
        (*mailer)->ops->destroy(mailer);
}
