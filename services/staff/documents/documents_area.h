/* documents_area.h - the documents of an application or a person.  services/intake/documents/SPEC.md. */
#ifndef DOCUMENTS_AREA_H
#define DOCUMENTS_AREA_H

#include "staff_page.h"

/* Adds `documents_part` to the model of an application, which must have its evidence.  False: not yet. */
bool documents_add_part(struct page *page, json_t *file);

#endif
