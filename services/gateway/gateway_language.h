/* gateway_language.h - a person's own pages and their letters have one language.  GATEWAY, "Branding and language". */
#ifndef GATEWAY_LANGUAGE_H
#define GATEWAY_LANGUAGE_H

#include "gateway.h"

/* `person` has the "id", "email", and "language" of their record.  True: this request changed their letters' language. */
bool gateway_share_language(struct page *page, const json_t *person);

#endif
