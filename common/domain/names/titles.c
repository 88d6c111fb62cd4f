#include "wf_titles.h"

#include "wf_names.h"

#include <glib.h>
#include <string.h>

/* The folded words, with a space before and after each.  A title without words is a space, which every other has. */
static GString *words_of(const char *title)
{
    g_autofree char *folded = wf_name_folded(title);
    GString *words = g_string_new(" ");
    for (const char *at = folded; *at; at = g_utf8_next_char(at)) {
        if (g_unichar_isalnum(g_utf8_get_char(at)))
            g_string_append_unichar(words, g_utf8_get_char(at));
        else if (!g_str_has_suffix(words->str, " "))
            g_string_append_c(words, ' ');
    }
    return g_str_has_suffix(words->str, " ") ? words : g_string_append_c(words, ' ');
}

bool wf_titles_plainly_differ(const char *one, const char *other)
{
    g_autoptr(GString) first = words_of(one), second = words_of(other);
    if (strstr(first->str, second->str) || strstr(second->str, first->str))
        return false;
    (void)g_string_replace(first, " ", "", 0);
    (void)g_string_replace(second, " ", "", 0);
    return !g_string_equal(first, second);
}
