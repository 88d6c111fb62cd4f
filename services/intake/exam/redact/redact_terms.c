/* Finds the field's own terms in an answer.
 *
 * A term is still uncertain if someone in the writer's records has that name, or after a cue such as "my
 * supervisor". */
#include "redact_fold.h"

#include "redact_reading.h"

#include <glib.h>
#include <string.h>

static const char *const shipped[] = {
#define REDACT_TERMS(terms) terms,
#include "redact_terms.def"
#undef REDACT_TERMS
};

static bool stands_at(const struct redact_tokens *term, const struct redact_tokens *answer,
                      uint32_t at)
{
    const struct reading in = {.text = &(struct redact_text){answer->tokens, answer->count}};
    for (uint32_t i = 0; i < term->count; i++) {
        if (!redact_is_same(&term->tokens[i].word, &answer->tokens[at + i].word) ||
            (i > 0 && !term->tokens[i - 1].stop && reading_follows_full_stop(&in, at + i)))
            return false;
    }
    return true;
}

static void mark_term(const char *text, struct redact_tokens *answer)
{
    struct redact_tokens term = {0};
    redact_cut(wf_bytes_of(text), &term);
    for (uint32_t at = 0; term.count && at + term.count <= answer->count; at++) {
        struct redact_token *here = &answer->tokens[at];
        if (here->word.letters[0] != term.tokens->word.letters[0] || !stands_at(&term, answer, at))
            continue;
        for (uint32_t i = 0; i < term.count; i++)
            here[i].term_words = MAX(here[i].term_words, term.count);
    }
    redact_tokens_fini(&term);
}

static void mark_list(const char *list, struct redact_tokens *answer)
{
    g_auto(GStrv) terms = g_strsplit(list, ",", 0);
    for (char **term = terms; *term; term++) {
        mark_term(*term, answer);
        if (strchr(*term, ')'))
            mark_term(strchr(*term, ')'), answer);
    }
}

void redact_mark_terms(const char *more, struct redact_tokens *answer)
{
    for (size_t i = 0; i < G_N_ELEMENTS(shipped); i++)
        mark_list(shipped[i], answer);
    if (more)
        mark_list(more, answer);
}
