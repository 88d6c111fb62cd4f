/* The pool's tests of who may read a paper and who has room, shared by the pool's machine and the job that chooses
 * readers.  A reader must be qualified, available, new to the writer, and free of conflicts.  Tokens stand for such
 * things as a person or an employer, and one that reader and paper share is a conflict unless operators have "pinned"
 * the reader.  `rules.version` keeps the older rules, so that old plans can be replayed. */
#include "pool_core.h"

struct pool_token pool_token_of(const struct exam_token *token)
{
    struct pool_token own = {.kind = (uint8_t)token->kind};
    memcpy(own.bytes, token->bytes, sizeof own.bytes);
    return own;
}

bool pool_tokens_common(const struct pool_token *a, int32_t a_count, const struct pool_token *b,
                        int32_t b_count)
{
    for (int32_t i = 0; i < a_count; i++)
        for (int32_t j = 0; j < b_count; j++)
            if (memcmp(&a[i], &b[j], sizeof a[i]) == 0)
                return true;
    return false;
}

struct pool_rules pool_newest_rules(const struct exam_policy *policy)
{
    return (struct pool_rules){POOL_RULES_NEWEST, policy->respond_days, policy->due_days};
}

/* One letter of a language tag's first part in lowercase, or 0 at the end of that part. */
static int language_letter(char letter)
{
    if (letter == '-' || letter == '_')
        return 0;
    return letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter;
}

static bool is_same_language(const struct pool *pool, const char *one, const char *other)
{
    if (pool->rules.version < POOL_RULES_FREEING)
        return strcmp(one, other) == 0;
    size_t at = 0;
    while (language_letter(one[at]) && language_letter(one[at]) == language_letter(other[at]))
        at++;
    return language_letter(one[at]) == language_letter(other[at]);
}

bool pool_may_score(const struct pool_reader *reader, const struct pool_paper *paper, wf_date today)
{
    const struct pool_card *card = &reader->card;
    bool qualified = false;
    for (int32_t i = 0; i < card->qualification_count && !qualified; i++) {
        const struct pool_qualification *row = &card->qualifications[i];
        qualified = row->category == paper->category &&
                    (!row->form[0] || strcmp(row->form, paper->form) == 0) &&
                    (row->until == WF_NO_DATE || today <= row->until);
    }
    return card->active && qualified;
}

bool pool_is_able(const struct pool *pool, const struct pool_reader *reader,
                  const struct pool_paper *paper, wf_date today)
{
    const struct pool_card *card = &reader->card;
    bool speaks = card->language_count == 0;
    for (int32_t i = 0; i < card->language_count && !speaks; i++)
        speaks = is_same_language(pool, card->languages[i].code, paper->language);
    return speaks && pool_may_score(reader, paper, today);
}

bool pool_is_qualified(const struct pool *pool, const struct pool_reader *reader,
                       const struct pool_paper *paper, wf_date today)
{
    const struct pool_card *card = &reader->card;
    return pool_is_able(pool, reader, paper, today) &&
           (!card->has_offices || pool_tokens_common(card->offices, card->office_count,
                                                     &paper->tokens[EXAM_OFFICE_TOKEN], 1));
}

static bool is_present(const struct pool_reader *reader, wf_date today)
{
    for (int32_t i = 0; i < reader->card.span_count; i++)
        if (today >= reader->card.spans[i].from && today <= reader->card.spans[i].until)
            return false;
    return true;
}

/* A reader must not be away on the day of the offer, on either deadline, or for more than half of
 * the time, so a weekend away is fine.  Version 0 of the rules has no days, and checks only
 * today. */
static bool is_available(const struct pool_rules *rules, const struct pool_reader *reader,
                         wf_date today)
{
    int32_t away = 0;
    for (int32_t day = 1; reader->card.span_count > 0 && day < rules->due_days; day++)
        away += !is_present(reader, today + day);
    return is_present(reader, today) && is_present(reader, today + rules->respond_days) &&
           is_present(reader, today + rules->due_days) && 2 * away <= rules->due_days;
}

static bool lists_reader(const struct pool_seating *rows, int32_t count, int32_t reader)
{
    for (int32_t i = 0; i < count; i++)
        if (rows[i].reader == reader)
            return true;
    return false;
}

bool pool_has_conflict(const struct pool *pool, const struct pool_paper *paper, int32_t reader)
{
    const struct pool_card *card = &pool->readers[reader].card;
    return !lists_reader(paper->pinned, paper->pinned_count, reader) &&
           pool_tokens_common(card->tokens, card->token_count, paper->tokens, paper->token_count);
}

int32_t pool_passed_at(const struct pool_paper *paper, int32_t reader)
{
    for (int32_t i = 0; i < paper->passed_count; i++)
        if (paper->passed[i].reader == reader)
            return i;
    return -1;
}

bool pool_avoids(const struct pool *pool, const struct pool_paper *paper, int32_t reader)
{
    const struct pool_card *card = &pool->readers[reader].card;
    int32_t at = pool_passed_at(paper, reader);
    return !lists_reader(paper->pinned, paper->pinned_count, reader) &&
           ((at >= 0 && paper->passed[at].again_on == POOL_NEVER_AGAIN) ||
            pool_tokens_common(card->avoids, card->avoid_count, paper->tokens, paper->token_count));
}

static bool was_just_asked(const struct pool_paper *paper, int32_t reader, wf_date today)
{
    int32_t at = pool_passed_at(paper, reader);
    return at >= 0 && paper->passed[at].again_on != POOL_NEVER_AGAIN &&
           today < paper->passed[at].again_on;
}

bool pool_may_read(const struct pool *pool, const struct pool_paper *paper, int32_t reader,
                   wf_date today)
{
    return !pool->readers[reader].recalibrating && pool_may_calibrate(pool, paper, reader, today);
}

bool pool_may_calibrate(const struct pool *pool, const struct pool_paper *paper, int32_t reader,
                        wf_date today)
{
    const struct pool_reader *who = &pool->readers[reader];
    return pool_is_qualified(pool, who, paper, today) && is_available(&pool->rules, who, today) &&
           pool->author_count < POOL_AUTHORS_MAX - POOL_AUTHORS_SPARE &&
           !pool_was_seated(pool, paper, reader) && !pool_has_conflict(pool, paper, reader) &&
           !pool_avoids(pool, paper, reader) && !was_just_asked(paper, reader, today);
}

/* Whether the reader has had a paper by this writer.  A reader has hundreds of writers, but a paper
 * has only one author token. */
static bool has_read(const struct pool *pool, const struct pool_reader *who,
                     const struct pool_paper *paper)
{
    for (int32_t i = 0; i < paper->token_count; i++)
        if (paper->tokens[i].kind == EXAM_TOKEN_AUTHOR &&
            pool_tokens_common(&pool->authors[who->author_at], who->author_count, &paper->tokens[i],
                               1))
            return true;
    return false;
}

bool pool_was_seated(const struct pool *pool, const struct pool_paper *paper, int32_t reader)
{
    const struct pool_reader *who = &pool->readers[reader];
    return lists_reader(paper->seatings, paper->seating_count, reader) ||
           has_read(pool, who, paper);
}

bool pool_is_silent(const struct pool *pool, const struct pool_reader *reader, wf_date today)
{
    return reader->missed > 0 &&
           (pool->rules.version >= POOL_RULES_SILENT_UNTIL_ANSWER || today < reader->silent_until);
}

/* `spare` starts at minus the number of wanted places that are empty or were replaced today.  Each reader who may
 * read the paper, has room, and is not silent adds one. */
bool pool_has_spare_reader(const struct pool *pool, const struct pool_paper *paper, wf_date today)
{
    int32_t spare = 0;
    for (const struct pool_slot *slot = paper->slots; slot < paper->slots + EXAM_SLOTS; slot++)
        spare -= slot->wanted && (slot->reader == POOL_NOBODY || slot->replaced_on == today);
    for (int32_t i = 0; i < pool->reader_count && spare <= 0; i++)
        spare += pool_may_read(pool, paper, i, today) && pool_room(&pool->readers[i], today) > 0 &&
                 !pool_is_silent(pool, &pool->readers[i], today);
    return spare > 0;
}

/* Whether a plan may move this place to another reader.  Only version 0 of the rules does so,
 * because an offer is emailed at once and its reader may be accepting it at this moment. */
bool pool_may_move(const struct pool *pool, const struct pool_slot *slot)
{
    return !slot->opened &&
           (slot->reader == POOL_NOBODY || pool->rules.version < POOL_RULES_FREEING);
}

enum pool_why pool_why_not(const struct pool *pool, const struct pool_paper *paper, int32_t reader,
                           wf_date given_on, wf_date today)
{
    /* A qualification that runs out after the offer takes nothing away. */
    wf_date on = pool->rules.version < POOL_RULES_FREEING ? today : given_on;
    if (pool_has_conflict(pool, paper, reader))
        return POOL_WHY_CONFLICT;
    return pool_is_qualified(pool, &pool->readers[reader], paper, on) ? POOL_WHY_NONE
                                                                      : POOL_WHY_UNQUALIFIED;
}

int32_t pool_load(const struct pool_reader *reader, wf_date today)
{
    int32_t load = 0;
    if (today == WF_NO_DATE) /* no date, so no window */
        return 0;
    for (int32_t i = 0; i < reader->given_count; i++)
        if (reader->given[i].on > today - reader->card.window_days)
            load += reader->given[i].seats;
    return load;
}

int32_t pool_room(const struct pool_reader *reader, wf_date today)
{
    int32_t load = pool_load(reader, today);
    return reader->card.capacity > load ? reader->card.capacity - load : 0;
}

bool pool_is_open(const struct pool_paper *paper)
{
    for (int32_t i = 0; i < EXAM_SLOTS; i++)
        if (paper->slots[i].wanted && paper->slots[i].reader == POOL_NOBODY)
            return true;
    return false;
}

bool pool_has_slot(const struct pool_paper *paper, int32_t reader)
{
    for (int32_t i = 0; i < EXAM_SLOTS; i++)
        if (paper->slots[i].reader == reader)
            return true;
    return false;
}
