/* The letters of a vignette's questions, such as "a)", and how an answer is known again without them. */
#include "exam_reading.h"

#include "wf_exam_answer_mark.h"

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

GStrv exam_marks_of(const char *text)
{
    g_autofree char *fewer = exam_without_letters(text, EXAM_LONE_LETTERS),
                    *none = exam_without_letters(text, EXAM_ALL_LETTERS);
    const char *const variants[] = {text, fewer, none};
    GStrv marks = g_new0(char *, G_N_ELEMENTS(variants) + 1);
    size_t count = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(variants); i++) {
        char mark[WF_EXAM_MARK + 1];
        if (i > 0 && strcmp(variants[i], variants[i - 1]) == 0)
            continue;
        wf_exam_answer_mark(variants[i], mark);
        marks[count++] = g_strdup(mark);
    }
    return marks;
}
