/* told_words.h - how told.h says types and payloads in a line. */
#ifndef TOLD_WORDS_H
#define TOLD_WORDS_H

#include "wf_messages.h"

#include <jansson.h>

enum { SHORT_TEXT = 100 }; /* what is longer is told by its length and a hash */

/* "exam.paper.sealed" of "endorse.exam.paper.sealed.v1". */
const char *told_type(const char *type, char text[static 80]);
/* And back; aborts the test where there is none. */
enum wf_message told_message(const char *name);
/* A copy with its long texts shortened. */
json_t *told_shortened(const json_t *value);
/* Compares the text with a file, and prints all lines that differ.  TOLD_WRITE=1 writes the file first. */
bool told_is_as_kept(const char *path, const char *text);
/* The same, but a difference fails the program only at its end, so that its other transcripts are compared too. */
void told_expect(const char *path, const char *text);

#endif
