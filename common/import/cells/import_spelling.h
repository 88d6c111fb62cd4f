/* import_spelling.h - the question whether a list was read in the right encoding, if that was named in a command.  A page shows
 * the readings before it lets anyone choose (page_encoding.h). */
#ifndef IMPORT_SPELLING_H
#define IMPORT_SPELLING_H

#define IMPORT_ENCODING "file/encoding" /* the key in `readings` for the encoding that was named */
#define IMPORT_SPELLING "spelling"      /* the code of the question */

struct import_reading;
/* Once all rows are read, asks one question for all whose names depend on a named encoding. */
void import_spelling_judge(const struct import_reading *reading);

#endif
