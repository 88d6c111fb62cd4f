/* Counts how many writers of a cohort each reader may read. */
#include "exam_anonymity.h"

#include "wf_error.h"

#include <glib.h>
#include <string.h>

struct exam_anonymity {
    const struct pool *pool;
    wf_date today;
    struct pool_paper like; /* only the fields that a qualification checks */
    struct stats_writer *writers;
    bool *excluded; /* a matrix: a row per writer, a column per reader */
    size_t count, room, readers;
};

struct exam_anonymity *exam_anonymity_new(const struct pool *pool, wf_date today)
{
    struct exam_anonymity *anonymity = g_new0(struct exam_anonymity, 1);
    anonymity->pool = pool;
    anonymity->today = today;
    anonymity->readers = (size_t)pool->reader_count;
    return anonymity;
}

static void grow(struct exam_anonymity *anonymity)
{
    if (anonymity->count < anonymity->room)
        return;
    anonymity->room = anonymity->room ? 2 * anonymity->room : 64;
    anonymity->writers =
        g_realloc_n(anonymity->writers, anonymity->room, sizeof *anonymity->writers);
    anonymity->excluded = g_realloc_n(anonymity->excluded, anonymity->room,
                                      (anonymity->readers + 1) * sizeof *anonymity->excluded);
}

void exam_anonymity_add(struct exam_anonymity *anonymity, const struct paper *paper,
                        uint32_t cohort, uint32_t shared)
{
    struct pool_paper *like = &anonymity->like;
    struct pool_token tokens[EXAM_TOKENS_MAX];
    grow(anonymity);
    for (int32_t i = 0; i < paper->token_count; i++)
        tokens[i] = pool_token_of(&paper->tokens[i]);
    like->category = paper->category;
    like->tokens[EXAM_OFFICE_TOKEN] = pool_token_of(&paper->tokens[EXAM_OFFICE_TOKEN]);
    memcpy(like->form, paper->form, sizeof like->form);
    memcpy(like->language, paper->language, sizeof like->language);
    for (size_t i = 0; i < anonymity->readers; i++) {
        const struct pool_reader *reader = &anonymity->pool->readers[i];
        anonymity->excluded[anonymity->count * anonymity->readers + i] =
            !pool_is_qualified(anonymity->pool, reader, like, anonymity->today) ||
            pool_tokens_common(reader->card.tokens, reader->card.token_count, tokens,
                               paper->token_count);
    }
    anonymity->writers[anonymity->count++] = (struct stats_writer){cohort, shared};
}

void exam_anonymity_gauge(const struct exam_anonymity *anonymity, uint32_t cohorts,
                          struct stats_gauge *result)
{
    stats_gauge(anonymity->writers, anonymity->count, anonymity->excluded, anonymity->readers,
                cohorts, result);
}

void exam_anonymity_free(struct exam_anonymity **anonymity)
{
    if (!*anonymity)
        return;
    g_free((*anonymity)->writers);
    g_free((*anonymity)->excluded);
    g_clear_pointer(anonymity, g_free);
}
