/* Earlier releases imported essays without the letters of their questions, so those have other marks. */
#include "exam_reading.h"
#include "wf_exam_answer_mark.h"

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

bool exam_lack_only_letters(const struct examinee *examinee, const char *const *texts,
                            const char *language)
{
    bool lack = false;
    for (size_t i = 0; texts[i]; i++) {
        g_auto(GStrv) marks = exam_marks_of(texts[i]);
        const char *stored = exam_text_at(examinee->record.answer_marks, i);
        if (!g_strv_contains((const char *const *)marks, stored))
            return false;
        lack |= strcmp(marks[0], stored) != 0;
    }
    return lack && strcmp(language, examinee->record.essays_language) == 0 &&
           strcmp(examinee->form->name, examinee->record.form) == 0;
}
