#include "wf_exam_form.h"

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
