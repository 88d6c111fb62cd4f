#include "wf_name_letters.h"

#include "wf_name_lists.h"

#include <glib.h>
#include <string.h>

/* Degrees, licenses, and the endorsement's own marks, in lower case and without signs. */
static const char known_letters[] =
    " " WF_NAME_CREDENTIALS WF_NAME_ENDORSEMENTS
    "aa aas ba bs bsc bsn bsw bed ma ms msc msn mssw mssa med msed mat mba mdiv mfa mha mpa mph "
    "mps mft edm eds dsw dnp drph dpt otd md do jd aprn np cnm cpnp pmhnp faap lisw llmsw lsw "
    "lgsw lbsw lscsw lcswc acsw csw lpcc lcpc lmhc lcmhc lmhp limhp lp llp ncc ncsp abpp bcba "
    "ot otr otrl pt slp ccc cccslp ibclc clc cda ccls rpt rpts ceim ifa ifs ers ";

struct wf_name_word wf_name_last_word(const char *name, size_t end)
{
    struct wf_name_word word = {.key = " "};
    size_t length = 1;
    while (end > 0 && strchr(" ,;", name[end - 1]))
        end--;
    for (word.start = name + end; word.start > name && !strchr(" ,;", word.start[-1]);)
        word.start--;
    word.length = (size_t)(name + end - word.start);
    for (size_t i = 0; i < word.length; i++) {
        word.capitals += g_ascii_isupper(word.start[i]);
        word.smalls += g_ascii_islower(word.start[i]);
        if (g_ascii_isalpha(word.start[i]) && length + 2 < sizeof word.key)
            word.key[length++] = g_ascii_tolower(word.start[i]);
    }
    word.key[length] = ' ';
    return word;
}

bool wf_name_is_generation(const struct wf_name_word *word)
{
    return strstr(" " WF_NAME_GENERATIONS, word->key) != NULL;
}

bool wf_name_is_credential(const struct wf_name_word *word)
{
    size_t first = strcspn(word->start, "-/");
    return strstr(known_letters, word->key) ||
           (first > 2 && first < word->length &&
            strstr(known_letters, wf_name_last_word(word->start, first).key));
}

/* Whether the word is a credential after the name.  "Ma" is a name and "MA" a degree, unless the whole name is in
 * capitals.  Unknown capitals count only after a comma that follows a whole name, since "Sample, MJ" is a name too.
 * `words`, `smalls` (lower-case letters), and `commas` count what comes before the word. */
static bool is_letters(const char *name, const struct wf_name_word *word)
{
    unsigned words = 0, smalls = 0, commas = 0;
    for (const char *at = name; at < word->start; at++) {
        words += !strchr(" ,;", at[0]) && strchr(" ,;", at[1]);
        smalls += g_ascii_islower(*at);
        commas += *at == ',';
    }
    unsigned count = word->capitals + word->smalls;
    const char *before = word->start;
    while (before > name && before[-1] == ' ')
        before--;
    if (words == 0 || wf_name_is_generation(word))
        return false;
    bool has_comma = before > name && strchr(",;", before[-1]);
    /* A known word of three or more letters needs any two of these: two capitals, two words before it, a comma. */
    if (wf_name_is_credential(word) && count > 2)
        return (words > 1 || has_comma) && (word->capitals > 1 || (has_comma && words > 1));
    if (words < 2 || word->capitals < 2 ||
        (smalls == 0 && !(wf_name_is_credential(word) && commas > 0 && has_comma)))
        return false;
    return wf_name_is_credential(word) ||
           (has_comma && word->capitals > word->smalls && count > 2 && count <= 10);
}

size_t wf_name_bare_length(const char *name)
{
    size_t end = strlen(name);
    for (struct wf_name_word word; end <= WF_NAME_READ_MAX && (word = wf_name_last_word(name, end),
                                                              is_letters(name, &word));) {
        word = wf_name_last_word(name, (size_t)(word.start - name));
        end = (size_t)(word.start - name) + word.length;
    }
    return end;
}

void wf_name_bare(const char *name, char *bare, size_t size)
{
    const char *end = name;
    (void)g_utf8_validate_len(name, MIN(wf_name_bare_length(name), size - 1), &end);
    memmove(bare, name, (size_t)(end - name));
    bare[end - name] = '\0';
}
