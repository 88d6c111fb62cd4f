#include "wf_titles.h"

#include "name_words.h"
#include "typo/wf_typo.h"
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

static GString *keep_digits(GString *text)
{
    (void)g_strcanon(text->str, "0123456789", ' ');
    (void)g_string_replace(text, " ", "", 0);
    return text;
}

/* Whether `words` has a word of four or more letters that `other` lacks.  A shorter one is a label, as in "Part II". */
static bool has_own_long_word(const char *words, const char *other)
{
    for (const char *end = NULL; (end = strchr(words + 1, ' ')); words = end) {
        g_autofree char *word = g_strndup(words, (size_t)(end - words) + 1);
        unsigned letters = 0;
        for (const char *at = word; *at; at = g_utf8_next_char(at))
            letters += g_unichar_isalpha(g_utf8_get_char(at)) != 0;
        if (letters >= NAME_TYPO_LETTERS_MIN && !strstr(other, word))
            return true;
    }
    return false;
}

bool wf_titles_plainly_differ(const char *one, const char *other)
{
    g_autoptr(GString) first = words_of(one), second = words_of(other);
    if (strstr(first->str, second->str) || strstr(second->str, first->str))
        return false;
    bool may_be_mistyped =
        has_own_long_word(first->str, second->str) || has_own_long_word(second->str, first->str);
    (void)g_string_replace(first, " ", "", 0);
    (void)g_string_replace(second, " ", "", 0);
    if (g_string_equal(first, second))
        return false;
    if (!may_be_mistyped || !wf_is_one_edit_apart(first->str, first->len, second->str, second->len))
        return true;
    /* A list may come again with a typing error corrected, but "Day 1" is not "Day 2". */
    return !g_string_equal(keep_digits(first), keep_digits(second));
}

bool wf_hours_may_replace(struct wf_hours_mark row, struct wf_hours_mark old, bool is_same_day)
{
    if (row.is_supervision || old.is_supervision)
        return row.is_supervision == old.is_supervision &&
               strcmp(row.supervisor, old.supervisor) == 0;
    return is_same_day ||
           (row.title[0] && old.title[0] && !wf_titles_plainly_differ(row.title, old.title));
}
