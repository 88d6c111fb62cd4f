/* ops_portals.h - what other areas need of webhooks. */
#ifndef OPS_PORTALS_H
#define OPS_PORTALS_H

#include "staff_page.h"

/* True if intake took the order. It waits a few seconds for the outcome `from` to arrive. */
bool ops_portals_retry(struct page *page, const char *portal, uint64_t from);
/* [{"id", "has_webhook", "delivered", "outcomes"}], which belongs to the page.  NULL while an answer is missing. */
const json_t *ops_portals_progress(struct page *page);

#endif
