/* audit_index_pages.h - an SQLite file whose pages carry a checksum.  SQLite alone would answer
 * wrongly from a page with a flipped bit.  */
#ifndef AUDIT_INDEX_PAGES_H
#define AUDIT_INDEX_PAGES_H

#include <sqlite3.h>

/* As sqlite3_open.  Reading a changed page of a file named *.sqlite fails with SQLITE_CORRUPT. */
int audit_pages_open(const char *path, sqlite3 **data);

#endif
