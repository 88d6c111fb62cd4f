/* record_words.h - what format 1 of the stored data kept as words of text, read into the structs of
 * today's tables.  Nothing writes words any more.
 *
 * A field was one line, "1 waiting MassAIMH 2026-12-18 0": words with single blanks between.  A list
 * names the member that each word goes to; the member's type says how the word is read:
 *   INT, BYTE, BOOL, LONG   a decimal number; INT also a date (2026-12-18)
 *   DATE                    a date or its number; "0" is no date
 *   TEXT                    the word; "-" is no text
 *   NAMED                   the name or the number of a value
 *   BYTES                   two hexadecimal digits a byte
 * A field tells by its first byte which of the two it is: as the tag of a record, the digit 1 would
 * announce a fixed64, which is never written. */
#ifndef RECORD_WORDS_H
#define RECORD_WORDS_H

#include "record_collection.h"

/* One word: the number of its member, with one of these added. */
enum {
    RECORD_FORMAT = 0,      /* alone: the word is the format number, 1 */
    RECORD_HEX = 1 << 16,   /* of a LONG: hexadecimal digits */
    RECORD_BIT = 1 << 17,   /* such members next to each other share one number, lowest bit first */
    RECORD_MAYBE = 1 << 18, /* this word and all later ones may be missing */
    RECORD_KEY = 1 << 19    /* not a word: the field name's suffix after the name below */
};

struct record_words {
    const char *name;                    /* the field's name, or a list's prefix */
    const struct record_member *members; /* today's table */
    size_t member_count;
    const uint32_t *words;
    size_t word_count;
    const struct record_collection *list; /* NULL: the words are of the state itself */
};
#define RECORD_WORDS(label, rows, order, collection)                                               \
    {                                                                                              \
        label, rows, sizeof(rows) / sizeof(rows)[0], order, sizeof(order) / sizeof(order)[0],      \
            collection                                                                             \
    }

/* Was this field stored as words?  False if it is absent. */
bool record_is_words(const struct wf_fields *fields, const char *name);
/* Fills a zeroed state from sorted fields.  An unknown field is WF_BROKEN, except the runtime's own,
 * which start with '_'. */
int record_read_words(const struct record_words *rows, size_t count, const struct wf_fields *fields,
                      void *state, struct wf_error *error) WF_MUST_CHECK;

#endif
