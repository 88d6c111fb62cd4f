/* golden_stored.h - what must hold of the stored fields of every machine. */
#ifndef GOLDEN_STORED_H
#define GOLDEN_STORED_H

#include "wf_domain.h"

/* Aborts the test if the machine reads its fields although this one is damaged, or is the head and is missing. */
void told_check_damage(const struct wf_machine *machine, const struct wf_fields *fields,
                       size_t place);

#endif
