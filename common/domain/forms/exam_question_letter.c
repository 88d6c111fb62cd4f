/* Recognizes the label of a vignette's question in an essay, for the import and for redaction. */
#include "wf_exam_form.h"

#include <glib.h>
#include <string.h>

size_t wf_exam_letter_length(const char *text)
{
    const char *start = text + (*text == '(');
    size_t digits = strspn(start, "0123456789"), roman = strspn(start, "ivx");
    size_t length = roman ? roman : digits + (g_ascii_isalpha(start[digits]) ? 1 : 0);
    const char *end = start + length;
    if (length == 0 || length > 3 || (*end != ')' && *end != '.') ||
        (end[1] && !g_ascii_isspace(end[1])))
        return 0;
    return (size_t)(end + 1 - text);
}
