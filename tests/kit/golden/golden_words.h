/* golden_words.h - how golden.h says types and payloads in a line. */
#ifndef GOLDEN_WORDS_H
#define GOLDEN_WORDS_H

#include "wf_messages.h"

#include <jansson.h>

enum { SHORT_TEXT = 100 }; /* what is longer is told by its length and a hash */

/* "exam.paper.sealed" of "endorse.exam.paper.sealed.v1". */
const char *golden_type(const char *type, char text[static 80]);
/* And back; aborts the test where there is none. */
enum wf_message told_message(const char *name);
/* A copy with its long texts shortened. */
json_t *golden_shortened(const json_t *value);
/* Compares the text with a file, and prints all lines that differ.  GOLDEN_WRITE=1 writes the file first. */
bool golden_is_as_kept(const char *path, const char *text);
/* The same, but a difference fails the program only at its end, so that its other golden files are compared too. */
void golden_expect(const char *path, const char *text);

#endif
