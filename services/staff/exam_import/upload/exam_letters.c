/* The letters of a vignette's questions, such as "a)". */
#include "exam_reading.h"

const char *exam_after_letter(const char *text)
{
    size_t length = wf_exam_letter_length(text);
    return length ? text + length + strspn(text + length, " ") : text;
}

char exam_letter_in(const char *heading)
{
    const char *number = strpbrk(heading, "123456");
    const char *letter = number ? number + 1 + strspn(number + 1, " (.-_") : "";
    if (!*letter || !strchr("abcdefghABCDEFGH", *letter) || letter[1 + strspn(letter + 1, ").")])
        return '\0';
    return g_ascii_tolower(*letter);
}

char *exam_without_letters(const char *text, enum exam_letters which)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", 0);
    GString *bare = g_string_new(NULL);
    for (char **line = lines; *line; line++) {
        const char *rest = exam_after_letter(*line);
        g_string_append(bare, line > lines ? "\n" : "");
        g_string_append(bare, which == EXAM_ALL_LETTERS || !*rest ? rest : *line);
    }
    return g_string_free(bare, FALSE);
}
