/* Redacts all answers of a paper.  The first section fills the dictionary with the names in people's records.
 * redact_essay() then searches each answer, and writes it again with a placeholder for each passage that goes.  A hit
 * is such a passage, as byte offsets in one answer.  It is either a match with the dictionary, or a proposal: something
 * that only looks as if it identified someone.  Certain hits are removed unless a redactor has put them back, and the
 * others if a redactor has said so.  Where no one checks (`unattended`), uncertain hits count as certain, except names
 * that are used as ordinary words or are the vignette's, whose gaps would tell them.  See SPEC.md, "Redaction".
 *
 * An answer with nothing left reads [REMOVED], and never falls back to the original. A paper holds 400 passages, and
 * an answer that would use them up is removed whole. Proposals are added only until the paper has 200. New proposals
 * and short forms do not take an unchanged text away from readers who already have it. */
#include "intake_paper_redact.h"

#include "redact_fold.h"
#include "wf_arena.h"
#include "wf_seal.h"
#include "wf_wipe.h"

#include "endorse/v1/exam.pb-c.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* ---- learning ---- */

static void learn_names(struct redact_dictionary *dictionary, enum redact_kind kind,
                        const struct intake_paper_record *record)
{
    const Endorse__V1__PersonProfileChanged *profile = record->profile;
    if (record->card.name[0])
        (void)redact_learn(dictionary, kind, record->card.name, true);
    for (size_t i = 0; i < profile->n_former_names; i++)
        (void)redact_learn(dictionary, kind, profile->former_names[i], true);
    for (size_t i = 0; i < profile->n_nicknames; i++)
        (void)redact_learn(dictionary, kind, profile->nicknames[i], true);
}

void redact_learn_companion(struct redact_dictionary *dictionary,
                            const struct intake_paper_record *person)
{
    learn_names(dictionary, REDACT_PERSON, person);
}

/* Learns each comma-separated part of an address, such as street and town.  Short parts such as a
 * state's code or "Apt 4" are skipped, because they would match common words.  A part with a number, such as the
 * street, is a contact detail too. */
static void learn_address(struct redact_dictionary *dictionary, const char *address)
{
    enum { LETTERS_MIN = 4 };
    g_auto(GStrv) parts = g_strsplit_set(address, ",;\n", 0);
    for (char **part = parts; *part; part++) {
        int letters = 0;
        for (const char *at = *part; *at; at = g_utf8_next_char(at))
            letters += g_unichar_isalpha(g_utf8_get_char(at)) != 0;
        if (letters >= LETTERS_MIN)
            (void)redact_learn(dictionary, REDACT_PLACE, *part, false);
        if (letters >= LETTERS_MIN && strpbrk(*part, "0123456789"))
            (void)redact_learn(dictionary, REDACT_CONTACT, *part, false);
        explicit_bzero(*part, strlen(*part));
    }
}

void redact_learn_writer(struct redact_dictionary *dictionary,
                         const struct intake_paper_record *writer)
{
    const Endorse__V1__PersonProfileChanged *profile = writer->profile;
    const char *at = strchr(writer->card.email, '@');
    char local[WF_EMAIL_MAX + 1] = "";
    learn_names(dictionary, REDACT_NAME, writer);
    for (size_t i = 0; i < profile->n_supervisors; i++)
        (void)redact_learn(dictionary, REDACT_PERSON, profile->supervisors[i], true);
    for (size_t i = 0; i < profile->n_employers; i++)
        (void)redact_learn(dictionary, REDACT_EMPLOYER, profile->employers[i], false);
    for (size_t i = 0; i < profile->n_places; i++)
        (void)redact_learn(dictionary, REDACT_PLACE, profile->places[i], false);
    for (size_t i = 0; i < profile->n_programmes; i++)
        (void)redact_learn(dictionary, REDACT_PROGRAMME, profile->programmes[i], false);
    for (size_t i = 0; i < profile->n_phones; i++)
        (void)redact_learn_phone(dictionary, profile->phones[i]);
    for (size_t i = 0; i < profile->n_addresses; i++)
        learn_address(dictionary, profile->addresses[i]);
    if (at && at > writer->card.email) {
        memcpy(local, writer->card.email, (size_t)(at - writer->card.email));
        (void)redact_learn(dictionary, REDACT_CONTACT, local, false);
    }
    explicit_bzero(local, sizeof local);
}

/* ---- one answer ---- */

struct answer {
    int32_t prompt;
    const char *text;
    uint32_t length;
};

static bool is_same_span(const struct intake_paper_hit *a, const struct intake_paper_hit *b)
{
    return a->prompt == b->prompt && a->begin == b->begin && a->end == b->end;
}

static const struct intake_paper_hit *find_stored_hit(const struct intake_paper_state *state,
                                                      const struct intake_paper_hit *hit)
{
    return FIRST(known, hits, state, is_same_span(known, hit));
}

static bool add_hit(struct redact_result *result, const struct intake_paper_hit *hit)
{
    if (result->hit_count == INTAKE_PAPER_HITS)
        return false;
    result->hits[result->hit_count++] = *hit;
    return true;
}

/* With too many hits to store, the whole answer is removed. */
static void remove_whole(struct redact_result *result, const struct answer *answer)
{
    while (result->hit_count > 0 && result->hits[result->hit_count - 1].prompt == answer->prompt)
        result->hit_count--;
    struct intake_paper_hit whole = {.prompt = answer->prompt,
                                     .end = answer->length,
                                     .kind = REDACT_OTHER,
                                     .rule = REDACT_BY_LONG,
                                     .certain = true};
    (void)add_hit(result, &whole);
}

/* Proposals are kept here until all answers are searched, so that they never crowd out a match. */
struct proposals {
    int32_t count;
    struct intake_paper_hit hits[INTAKE_PAPER_PROPOSALS];
};

static struct intake_paper_hit hit_of(const struct redact_span *span, const struct answer *answer,
                                      bool unattended)
{
    return (struct intake_paper_hit){.prompt = answer->prompt,
                                     .begin = span->begin,
                                     .end = span->end,
                                     .kind = span->kind,
                                     .rule = span->rule,
                                     .certain = span->certain || unattended};
}

/* Searches one answer.  Matches with the dictionary go into `result`, and proposals into `proposals`.  In `spans`,
 * the first `found` are the matches, and the rest up to `count` are the proposals. */
static void find_hits(const struct redact_dictionary *dictionary, const struct wf_exam_form *form,
                      const struct answer *answer, struct redact_result *result,
                      struct proposals *proposals)
{
    struct redact_tokens cut = {0};
    redact_cut(wf_bytes_of(answer->text), &cut);
    redact_look_up(wf_bytes_of(answer->text), result->terms, &cut);
    struct redact_text text = {.tokens = cut.tokens, .count = cut.count};
    g_autofree struct redact_span *spans = g_new0(struct redact_span, cut.count + 1);
    g_autofree struct redact_allowed *allowed = g_new0(struct redact_allowed, 1);
    redact_allow_prompt(allowed, &form->prompts[answer->prompt]);
    uint32_t found = redact(dictionary, allowed, &text, spans);
    for (int32_t i = 0; i < form->prompt_count; i++) { /* an answer may cite any vignette */
        if (i != answer->prompt)
            redact_allow_prompt(allowed, &form->prompts[i]);
    }
    uint32_t count = redact_propose(allowed, &text, spans, found);
    /* Each later answer needs one row, so that it can be removed whole. */
    int32_t room = INTAKE_PAPER_HITS - (form->prompt_count - 1 - answer->prompt);
    for (uint32_t i = 0; i < count; i++) {
        if (result->unattended &&
            (spans[i].rule == REDACT_BY_AS_WORD || spans[i].rule == REDACT_BY_ALLOWED))
            continue;
        struct intake_paper_hit hit = hit_of(&spans[i], answer, result->unattended);
        if (i >= found && proposals->count < INTAKE_PAPER_PROPOSALS) {
            proposals->hits[proposals->count++] = hit;
        } else if (i >= found) {
            result->crowded = true;
        } else if (result->hit_count >= room || !add_hit(result, &hit)) {
            remove_whole(result, answer);
            break;
        }
    }
    redact_tokens_fini(&cut);
}

const char *intake_paper_answer_to(const Endorse__V1__EssaySubmitted *essay, int32_t index,
                                   const char *id)
{
    for (size_t i = 0; i < essay->n_answers; i++)
        if (i < essay->n_prompts ? strcmp(essay->prompts[i], id) == 0 : i == (size_t)index)
            return essay->answers[i];
    return NULL;
}

static struct answer answer_of(const Endorse__V1__EssaySubmitted *essay,
                               const struct wf_exam_form *form, int32_t prompt)
{
    const char *text = intake_paper_answer_to(essay, prompt, form->prompts[prompt].id);
    return (struct answer){
        .prompt = prompt, .text = text, .length = text ? (uint32_t)strlen(text) : 0};
}

static void find_all(const struct redact_dictionary *dictionary, const struct wf_exam_form *form,
                     const Endorse__V1__EssaySubmitted *essay, struct redact_result *result)
{
    struct proposals proposals = {0};
    for (int32_t i = 0; i < form->prompt_count; i++) {
        struct answer answer = answer_of(essay, form, i);
        if (answer.text)
            find_hits(dictionary, form, &answer, result, &proposals);
    }
    for (int32_t i = 0; i < proposals.count; i++)
        result->crowded |=
            result->hit_count >= INTAKE_PAPER_PROPOSALS || !add_hit(result, &proposals.hits[i]);
}

/* Keeps removing the passages that a redactor removed or that readers never saw, even if a later
 * release's rules no longer find them. */
static void keep_removed(const struct intake_paper_state *state, struct redact_result *result)
{
    for (const struct intake_paper_hit *old = state->hits; old < state->hits + state->hit_count;
         old++) {
        if (intake_paper_hit_lasts(old) ||
            !(old->judgement == HIT_GOES || (old->certain && state->text.version > 0)))
            continue;
        struct intake_paper_hit *hit = result->hits, *end = hit + result->hit_count;
        while (hit < end && !is_same_span(hit, old))
            hit++;
        if (hit < end)
            hit->certain |= old->certain;
        else
            (void)add_hit(result, old);
    }
}

/* ---- writing the redacted text ---- */

/* Orders hits by where they begin, and the longer one first. */
static int by_position(const void *one, const void *other)
{
    const struct intake_paper_hit *a = one;
    const struct intake_paper_hit *b = other;
    if (a->begin != b->begin)
        return a->begin < b->begin ? -1 : 1;
    return a->end > b->end ? -1 : a->end < b->end;
}

/* Collects the passages to remove, in order: those found, as a redactor judged them, and those added. */
static size_t collect_going(const struct intake_paper_state *state,
                            const struct redact_result *result, const struct answer *answer,
                            struct intake_paper_hit *going)
{
    size_t count = 0;
    FOR_EACH (hit, hits, result) {
        const struct intake_paper_hit *known = find_stored_hit(state, hit);
        struct intake_paper_hit judged = *hit;
        judged.judgement = known ? known->judgement : HIT_OPEN;
        judged.blank = known && known->blank;
        if (hit->prompt == answer->prompt && intake_paper_hit_goes(&judged))
            going[count++] = judged;
    }
    FOR_EACH (hit, hits, state) {
        if (hit->prompt == answer->prompt && intake_paper_hit_lasts(hit) &&
            hit->end <= answer->length)
            going[count++] = *hit;
    }
    qsort(going, count, sizeof *going, by_position);
    return count;
}

static bool is_blank(const struct wf_buffer *text)
{
    for (size_t i = 0; i < text->length; i++) {
        if (!strchr(" \t\r\n", text->data[i]))
            return false;
    }
    return true;
}

/* If a redactor's offset falls inside a character, the whole character is removed. */
static uint32_t letter_begin(const struct answer *answer, uint32_t at)
{
    while (at > 0 && at < answer->length && ((unsigned char)answer->text[at] & 0xc0) == 0x80)
        at--;
    return at;
}
static uint32_t letter_end(const struct answer *answer, uint32_t at)
{
    while (at < answer->length && ((unsigned char)answer->text[at] & 0xc0) == 0x80)
        at++;
    return at;
}

/* Writes the redacted answer, with a terminating NUL.  Overlapping passages share the first one's placeholder, and
 * an answer of which nothing is left becomes a single placeholder. */
static void write_answer(const struct intake_paper_state *state, const struct redact_result *result,
                         const struct answer *answer, bool has_old_mark, struct wf_buffer *text)
{
    struct intake_paper_hit going[2 * INTAKE_PAPER_HITS];
    size_t count = collect_going(state, result, answer, going);
    uint32_t at = 0;
    for (size_t i = 0; i < count; i++) {
        uint32_t begin = letter_begin(answer, going[i].begin);
        uint32_t end = letter_end(answer, going[i].end);
        if (begin >= at) {
            wf_buffer_append(text, answer->text + at, begin - at);
            if (!going[i].blank)
                wf_buffer_text(text, has_old_mark && going[i].kind == REDACT_PROGRAMME
                                         ? REDACT_OLD_PROGRAM_MARK
                                         : redact_placeholder((enum redact_kind)going[i].kind));
        }
        at = end > at ? end : at;
    }
    wf_buffer_append(text, answer->text + at, answer->length - at);
    if (is_blank(text)) {
        wf_buffer_clear(text);
        wf_buffer_text(text, redact_placeholder(REDACT_OTHER));
    }
    wf_buffer_append(text, "", 1);
}

static void write_text(const struct wf_exam_form *form, const struct intake_paper_state *state,
                       const Endorse__V1__EssaySubmitted *essay, bool has_old_mark,
                       struct redact_result *result)
{
    Endorse__V1__PaperText message = ENDORSE__V1__PAPER_TEXT__INIT;
    Endorse__V1__PaperAnswer answers[INTAKE_PAPER_PROMPTS];
    Endorse__V1__PaperAnswer *list[INTAKE_PAPER_PROMPTS];
    struct wf_buffer texts[INTAKE_PAPER_PROMPTS] = {{0}};
    for (int32_t i = 0; i < form->prompt_count; i++) {
        const struct wf_exam_prompt *prompt = &form->prompts[i];
        struct answer answer = answer_of(essay, form, i);
        if (!answer.text)
            continue;
        write_answer(state, result, &answer, has_old_mark, &texts[i]);
        endorse__v1__paper_answer__init(&answers[i]);
        answers[i].prompt = prompt->id;
        answers[i].text = (char *)texts[i].data;
        list[message.n_answers++] = &answers[i];
        result->lengths[i] = answer.length;
    }
    message.answers = list;
    wf_pack(&message.base, &result->text);
    for (size_t i = 0; i < INTAKE_PAPER_PROMPTS; i++)
        wf_buffer_wipe(&texts[i]);
}

void redact_essay(const struct redact_dictionary *dictionary, const struct wf_exam_form *form,
                  const struct intake_paper_state *state, const Endorse__V1__EssaySubmitted *essay,
                  struct redact_result *result)
{
    uint8_t digest[sizeof state->text.sha256];
    find_all(dictionary, form, essay, result);
    keep_removed(state, result);
    /* The spelling of a mark is no reason to replace a text that readers have. */
    if (state->text.version > 0) {
        write_text(form, state, essay, true, result);
        wf_sha256(wf_buffer_bytes(&result->text), digest);
        if (memcmp(digest, state->text.sha256, sizeof digest) == 0)
            return;
        wf_buffer_wipe(&result->text);
    }
    write_text(form, state, essay, false, result);
}

void redact_result_fini(struct redact_result *result)
{
    wf_buffer_wipe(&result->text);
}
