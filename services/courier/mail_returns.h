/* mail_returns.h - reads the bounces that the relay delivers to a maildir.  SPEC 5.3. */
#ifndef MAIL_RETURNS_H
#define MAIL_RETURNS_H

#include "courier.h"

/* NULL: there is no such maildir. */
struct mail_returns *mail_returns_create(struct courier *courier, const char *folder);
/* Scans every ten seconds; returns the time of the next scan. */
wf_time mail_returns_turn(struct mail_returns *returns, wf_time now);
void mail_returns_destroy(struct mail_returns **returns);

#endif
