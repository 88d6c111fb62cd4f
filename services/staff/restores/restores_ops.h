/* restores_ops.h - what operations is told of a restore beyond its own lost work. */
#ifndef RESTORES_OPS_H
#define RESTORES_OPS_H

#include "staff_page.h"

/* Adds "associations" and "portals" to operations' notice of a restore: how far each is with what it lost. */
void restores_add_others(struct page *page, json_t *notice);
/* Adds "restores", [{"from", "until", "id"}], for those that happened after `time`. */
void restores_add_since(struct page *page, wf_time time, json_t *model);

/* Health and every timeline mention a restore for this long. */
#define RESTORES_RECENT (14 * WF_DAY)

#endif
