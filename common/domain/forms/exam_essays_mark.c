#include "wf_exam_answer_mark.h"

#include <glib.h>
#include <string.h>

static void add(GChecksum *sum, const char *text)
{
    g_checksum_update(sum, (const guchar *)text, (gssize)strlen(text) + 1);
}

void wf_exam_essays_mark(const char *form, const char *language, const char *const *answers,
                         size_t count, char mark[static WF_EXAM_MARK + 1])
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    add(sum, form);
    add(sum, language);
    for (size_t i = 0; i < count; i++)
        add(sum, answers[i]);
    (void)g_strlcpy(mark, g_checksum_get_string(sum), WF_EXAM_MARK + 1);
}

void wf_exam_answer_mark(const char *answer, char mark[static WF_EXAM_MARK + 1])
{
    g_autoptr(GString) letters = g_string_new(NULL);
    for (const char *at = answer; *at; at = g_utf8_next_char(at)) {
        if (g_ascii_isalnum(*at))
            g_string_append_c(letters, g_ascii_tolower(*at));
        else if (g_unichar_isalnum(g_utf8_get_char(at)))
            g_string_append_unichar(letters, g_unichar_tolower(g_utf8_get_char(at)));
    }
    wf_exam_essays_mark("", "", (const char *const[]){letters->str}, 1, mark);
}
