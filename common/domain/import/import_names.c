/* Names as people write them: with letters after them, or with the last name first. */
#include "import_list.h"

#include <string.h>

enum { NAME_MAX_READ = 400 }; /* a longer text is no name, and is left as it is */

/* Degrees, licenses, and the endorsement's own marks, in lower case and without signs. */
static const char known_letters[] =
    " aa aas ba bs bsc bsn bsw bed ma ms msc msn msw mssw mssa med msed mat mba mdiv mfa mha mpa "
    "mph mps mft "
    "edm eds edd phd psyd dsw dnp drph dpt otd md do jd rn aprn np cnm cpnp pmhnp faap lcsw licsw "
    "lisw lmsw "
    "llmsw lsw lgsw lbsw lscsw lcswc acsw csw lpc lpcc lcpc lmhc lcmhc lmhp limhp lmft lp llp ncc "
    "ncsp abpp bcba "
    "ot otr otrl pt slp ccc cccslp ibclc clc cda ccls rpt rpts ceim imh ecmh imhe ecmhe iecmhe "
    "fimhe ifa ifs ifrs "
    "imhs imhm imhmc imhmp imhmrf ecfa ecfs ecfrs ecmhs ecmhm ecmhmc ecmhmp ecmhmrf ers ";

struct word {
    const char *start;
    size_t length;
    unsigned capitals, smalls;
    char key[16]; /* " phd " */
};

/* The last word of the first `end` bytes. */
static struct word last_word(const char *name, size_t end)
{
    struct word word = {.key = " "};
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

static bool is_generation(const struct word *word)
{
    return strstr(" jr sr ii iii iv ", word->key) != NULL;
}

/* "LPC-S" and "MSW/MPH" are known by their first part. */
static bool is_known(const struct word *word)
{
    size_t first = strcspn(word->start, "-/");
    return strstr(known_letters, word->key) ||
           (first > 2 && first < word->length &&
            strstr(known_letters, last_word(word->start, first).key));
}

/* "Ma" is a name and "MA" a degree, unless the whole name is in capitals.  Unknown capitals count only behind a
 * comma that follows a whole name, since "Sample, MJ" is a name too. */
static bool is_letters(const char *name, const struct word *word)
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
    if (words == 0 || is_generation(word))
        return false;
    bool has_comma = before > name && strchr(",;", before[-1]);
    if (is_known(word) && count > 2)
        return (words > 1 || has_comma) && (word->capitals > 1 || (has_comma && words > 1));
    if (words < 2 || word->capitals < 2 ||
        (smalls == 0 && !(is_known(word) && commas > 0 && has_comma)))
        return false;
    return is_known(word) ||
           (has_comma && word->capitals > word->smalls && count > 2 && count <= 10);
}

/* How many bytes the name has without the letters after it. */
static size_t bare_length(const char *name)
{
    size_t end = strlen(name);
    for (struct word word;
         end <= NAME_MAX_READ && (word = last_word(name, end), is_letters(name, &word));) {
        word = last_word(name, (size_t)(word.start - name));
        end = (size_t)(word.start - name) + word.length;
    }
    return end;
}

void import_name_bare(const char *name, char *bare, size_t size)
{
    const char *end = name;
    (void)g_utf8_validate_len(name, MIN(bare_length(name), size - 1), &end);
    memmove(bare, name, (size_t)(end - name));
    bare[end - name] = '\0';
}
