/* wf_format_text.h - what people read: texts with {{placeholders}}, kept apart from the code that fills them.
 * A text without a value for one of its placeholders loses the whole sentence that names it, so that
 * no one reads a hole.
 *
 * The texts of a part are in its <part>_texts.def, which a translator can edit and the code includes:
 *
 *     WF_TEXT(DUE, "The renewal is due by {{due-date}}.")      whole sentences
 *     WF_PHRASE(MORE_HOURS, "{{hours}} of training")           a list item, a label, or a value of another text
 *
 *     wf_format_text(out, TEXT_DUE, {"due-date", wf_day(locale, due)});
 *
 * A text without placeholders is an ordinary string.  tests/lint/texts.py checks calls against their texts. */
#ifndef WF_FORMAT_TEXT_H
#define WF_FORMAT_TEXT_H

#include "wf_bytes.h"

enum { WF_PLACEHOLDER_MAX = 48, WF_FIGURE = 96 };

#define WF_TEXT(name, text) static const char TEXT_##name[] __attribute__((unused)) = text;
#define WF_PHRASE(name, text) static const char TEXT_##name[] __attribute__((unused)) = text;

struct wf_value {
    const char *name;
    const char *value; /* NULL or "": there is none */
};

/* Appends the filled text. A line that loses all its sentences is dropped, with the empty line
 * after it. */
void wf_format_values(struct wf_buffer *out, const char *text, const struct wf_value *values,
                      size_t count);
#define wf_format_text(out, text, ...)                                                             \
    wf_format_values(out, text, (const struct wf_value[]){__VA_ARGS__},                            \
                     sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))

/* Figures as values; each lives until the end of the enclosing block.  Dates and money: wf_locale.h. */
#define wf_number(number) wf_figure(100 * (int64_t)(number), "", "", (char[WF_FIGURE]){0})
/* "1 rating", "3 ratings" */
#define wf_counted(count, one, many)                                                               \
    wf_figure(100 * (int64_t)(count), one, many, (char[WF_FIGURE]){0})
/* "1 hour", "12.5 hours"; with "" for both nouns "12.5" */
#define wf_hundredths(hundredths, one, many) wf_figure(hundredths, one, many, (char[WF_FIGURE]){0})
const char *wf_figure(int64_t hundredths, const char *one, const char *many,
                      char text[static WF_FIGURE]);

/* Appends "a", "a and b" or "a, b, and c"; empty parts are left out. */
void wf_format_list(struct wf_buffer *out, const char *const *parts, size_t count);

/* Finds the next "{{name}}" from `at`; *begin and *end are around it.  False: there is none, or it is
 * not closed or named properly (then *begin is where it begins, else NULL). */
bool wf_next_placeholder(const char *at, const char **begin, const char **end,
                         char name[static WF_PLACEHOLDER_MAX + 1]);

#endif
