/* table_zip.h - what the readers of workbooks, Word documents, and zip archives share. */
#ifndef TABLE_ZIP_H
#define TABLE_ZIP_H

#include "wf_bytes.h"

#include <glib.h>
#include <string.h>
#include <zip.h>

/* Names may carry a prefix: "x:row". */
static inline bool is(const char *name, const char *wanted)
{
    const char *colon = strrchr(name, ':');
    return strcmp(colon ? colon + 1 : name, wanted) == 0;
}

static inline const char *attribute(const char **attributes, const char *name)
{
    for (size_t i = 0; attributes[i]; i += 2)
        if (is(attributes[i], name))
            return attributes[i + 1];
    return "";
}

static inline bool is_on(const char **attributes)
{
    return !g_strv_contains((const char *const[]){"0", "false", "off", NULL},
                            attribute(attributes, "val"));
}

/* Appends a raised text.  Its digits stay raised, so that a note's mark or a power does not join the number before it. */
static inline void append_raised(GString *out, const char *text, size_t length)
{
    static const char *const digits[] = {"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹"};
    for (size_t i = 0; i < length; i++) {
        if (g_ascii_isdigit(text[i]))
            g_string_append(out, digits[text[i] - '0']);
        else
            g_string_append_c(out, text[i]);
    }
}

static inline bool is_raising(const char *name, const char **attributes)
{
    return is(name, "vertAlign") && strcmp(attribute(attributes, "val"), "superscript") == 0;
}

/* NULL if it is damaged. */
static inline zip_t *open_archive(struct wf_bytes file)
{
    zip_error_t reason;
    zip_error_init(&reason);
    zip_source_t *source = zip_source_buffer_create(file.data, file.length, 0, &reason);
    zip_t *archive = source ? zip_open_from_source(source, ZIP_RDONLY, &reason) : NULL;
    if (source && !archive)
        zip_source_free(source);
    zip_error_fini(&reason);
    return archive;
}

#endif
