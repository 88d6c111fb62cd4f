#include "wf_people_match.h"

#include "wf_error.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

static int by_text(const void *left, const void *right)
{
    return strcmp(*(char *const *)left, *(char *const *)right);
}

/* Keeps letters and digits without their accents; anything else separates words. */
static void append_letters(const char *text, GString *plain)
{
    for (const char *at = text; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (g_unichar_isalnum(c))
            (void)g_string_append_unichar(plain, c);
        else if (!g_unichar_ismark(c) && c != '\'')
            (void)g_string_append_c(plain, ' ');
    }
}

static void fold_name(const char *text, GString *folded)
{
    GString *plain = g_string_new(NULL);
    append_letters(text, plain);
    char **words = g_strsplit(plain->str, " ", -1);
    qsort(words, g_strv_length(words), sizeof *words, by_text);
    for (char **word = words; *word; word++) {
        if (g_utf8_strlen(*word, -1) > 1)
            g_string_append_printf(folded, "%s ", *word);
    }
    g_strfreev(words);
    (void)g_string_free(plain, TRUE);
}

static void wipe(char *text)
{
    explicit_bzero(text, strlen(text));
    g_free(text);
}

void wf_people_digest(const uint8_t salt[static WF_PEOPLE_SALT], const char *text,
                      uint8_t digest[static WF_PEOPLE_DIGEST])
{
    GString *folded = g_string_new(NULL);
    char *valid = g_utf8_make_valid(text, -1);
    char *spread = g_utf8_normalize(valid, -1, G_NORMALIZE_ALL);
    char *small = g_utf8_casefold(spread, -1);
    if (strchr(small, '@'))
        (void)g_string_append(folded, g_strstrip(small));
    else
        fold_name(small, folded);
    WF_ASSERT(sodium_init() >= 0);
    WF_ASSERT(crypto_generichash(digest, WF_PEOPLE_DIGEST, (const uint8_t *)folded->str,
                                 folded->len, salt, WF_PEOPLE_SALT) == 0);
    wipe(valid);
    wipe(spread);
    wipe(small);
    explicit_bzero(folded->str, folded->len);
    (void)g_string_free(folded, TRUE);
}
