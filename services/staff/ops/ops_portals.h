/* ops_portals.h - the retry of one webhook, for other areas. */
#ifndef OPS_PORTALS_H
#define OPS_PORTALS_H

#include "staff_page.h"

/* True if intake took the order. It waits a few seconds for the update `from` to arrive. */
bool ops_portals_retry(struct page *page, const char *portal, uint64_t from);

#endif
