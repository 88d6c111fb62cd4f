/* Finds names in an exam answer that no record holds, in English or Spanish.  redact_find_name(), at the end, is asked
 * at a token.  It takes a run of capitalized words as a name if one of them is no ordinary word or stands where a name
 * would, unless it cites an author or a method.  Without capitals, it goes by the spelling and the words around.  The
 * rest of the file is those cues, as small tests on token indexes; `at` and `end` bound the candidate.  IS() tests a
 * token against a list in redact_words.def.  reading_match() takes a pattern of words, in which "|" separates choices,
 * "?" marks an optional word, "!" a forbidden one, "~2" skips up to two words, and "^" is a break in the sentence.  The
 * vignette is the exam's case story, whose names are harmless. */
#include "redact_reading.h"

enum { NAME_WORDS = 12, HEADING_WORDS = 12, SLIP_LETTERS = 7, UNKNOWN_LETTERS = 4 };

/* ---- one word ---- */

/* Whether the word is a name from the vignette, also in the plural or with a typo. */
static bool is_of_vignette(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    for (int32_t i = 0; i < in->allowed->count; i++) {
        const struct redact_word *name = &in->allowed->words[i];
        bool may_differ =
            (!token->is.proper && name->length >= REDACT_NEAR_MIN) ||
            (token->word.length > name->length && token->word.letters[name->length] == 's');
        if (may_differ ? redact_is_near(name, &token->word) : redact_is_same(name, &token->word))
            return true;
    }
    return false;
}

/* Whether the word says what kind of place or organization a name stands for, as "Street" does in "Main Street". */
static bool is_head_noun(const struct reading *in, uint32_t index)
{
    return IS(in, index, OF_PLACE) || IS(in, index, OF_ORGANIZATION);
}

/* Whether this is a function word.  "Will" and "May" are not, if capitalized inside a sentence. */
static bool is_function_word(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    if (!IS(in, index, SMALL))
        return false;
    if (!token->capital || token->capitals || !IS(in, index, ALSO_NAME) ||
        reading_match(in, index, "ALSO_NAME i|we|she|he|they|you").to)
        return true;
    return reading_opens(in, index) && !IS(in, index + 1, AFTER_PERSON) &&
           reading_at(in, index + 1)->sign != ',';
}

/* Whether the token by itself is no sign of a name: a number, a single letter, a term of the field, a common word or
 * a title from the lists, a name from the vignette, or a month ("in May"). */
static bool is_harmless_word(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    return token->kind != REDACT_LETTERS || token->word.length < 2 || token->term_words ||
           is_function_word(in, index) || IS(in, index, HARMLESS) || IS(in, index, TITLE) ||
           IS(in, index, LONG_TITLE) || is_head_noun(in, index) ||
           (IS(in, index, GENERIC) && (token->is.ordinary || !token->is.proper)) ||
           is_of_vignette(in, index) ||
           reading_match(in, index - 1, "in|since|by|until|last april|may|june|august").to;
}

/* Whether the word stands where any word may be capitalized, as at the start of a sentence. */
static bool is_capital_expected(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    return reading_opens(in, index) || token->sign == ')' ||
           (token->gap == REDACT_GAP_HARD && token->sign != ',') ||
           (token->gap == REDACT_GAP_SPACE && token->sign == '-');
}

/* Whether the words from `end` on say that the candidate is a name: "X, my supervisor" or "X is what they call me". */
static bool is_described(const struct reading *in, uint32_t end)
{
    char sign = reading_at(in, end)->sign;
    return ((sign == ',' || sign == '(') && reading_match(in, end, "MY ~2 RELATION").to &&
            (!reading_goes_on(in, end + 2) || !reading_goes_on(in, end + 3) ||
             reading_match(in, end, "MY ~2 RELATION at|of|for|from|de|en").to)) ||
           reading_match(in, end, "is|was what ~4 call|calls|called me").to ||
           reading_match(in, end, "is|was the|my name|nickname !of|for").to ||
           reading_match(in, end, "es como me").to ||
           (reading_at(in, end - 1)->is.proper &&
            reading_match(in, end, "^ me digo|decia|dijo").to) ||
           reading_match(in, end, "as ~3 call|calls me").to ||
           reading_match(in, end, "?como me llaman|dicen !que").to;
}

/* Whether the words from `end` on treat the candidate as a person: "X and I" or "X, who". */
static bool acts_as_person(const struct reading *in, uint32_t end)
{
    return (IS(in, end, AFTER_PERSON) && reading_goes_on(in, end)) ||
           reading_match(in, end, "and|y i|yo").to ||
           reading_match(in, end, "?was|is|era|fue MY ~2 RELATION").to ||
           reading_match(in, end, "me|would dijo|decia|enseno|say|ask").to ||
           reading_match(in, end, "who|quien").to;
}

/* Whether the words before `index` treat it as a person: "told X" or "spoke with X". */
static bool is_spoken_to(const struct reading *in, uint32_t index)
{
    return reading_is(in, index - 1, "told|asked|texted|don|miss") ||
           reading_match(in, index - 2, "talked|spoke|hable|pregunte|me to|with|con|a|and").to;
}

/* Whether the writer recommends the thing named here ("I would use ...").  It is then a method or a
 * book, and not a place where they have been. */
static bool is_advice(const struct reading *in, uint32_t at)
{
    if (IS(in, at - 1, BEFORE_NAME) || IS(in, at - 1, MY) || reading_is(in, at - 2, "at"))
        return false;
    for (uint32_t i = at; at - i < NAME_WORDS && !reading_opens(in, i); i--) {
        if (reading_is(in, i - 1,
                       "use|using|suggest|propose|recommend|offer|consider|screen|maybe|calls|"
                       "usaria|utilizaria|propondria|aplicaria"))
            return true;
    }
    return reading_is(in, at - 1, "an|un|una") ||
           (reading_is(in, at - 1, "a") && !reading_at(in, at)->is.proper);
}

static uint8_t kind_of(const struct reading *in, uint32_t at, uint32_t end)
{
    for (uint32_t i = at; i < end; i++) {
        if (IS(in, i, OF_ORGANIZATION))
            return REDACT_EMPLOYER;
    }
    if (IS(in, at, TITLE) || IS(in, at - 1, TITLE) || IS(in, at - 1, RELATION))
        return REDACT_PERSON;
    return IS(in, end - 1, OF_PLACE) || IS(in, at - 1, BEFORE_PLACE) ? REDACT_PLACE : REDACT_OTHER;
}

/* ---- initials ---- */

static bool is_letter(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    return token->kind == REDACT_LETTERS && token->word.length == 1 && token->sign != '\'';
}

static bool abbreviates_vignette(const struct reading *in, const struct redact_word *letters)
{
    for (int32_t i = 0; i + letters->length <= in->allowed->count; i++) {
        uint8_t same = 0;
        while (same < letters->length &&
               in->allowed->words[i + same].letters[0] == letters->letters[same])
            same++;
        if (same == letters->length)
            return true;
    }
    return false;
}

/* Returns the index after the initials that begin here, or 0 if there are none. */
static uint32_t end_of_initials(const struct reading *in, uint32_t at)
{
    const struct redact_token *first = reading_at(in, at);
    struct redact_word letters = {0};
    uint32_t end = at;
    while (letters.length < 4 && is_letter(in, end) &&
           (end == at ||
            (reading_at(in, end - 1)->stop &&
             (reading_at(in, end)->stop || reading_at(in, end)->gap == REDACT_GAP_TIGHT))))
        letters.letters[letters.length++] = reading_at(in, end++)->word.letters[0];
    /* Letters are no initials if they are joined to the word before them, or belong to a term or an author of the
     * field. */
    if (end == at || first->term_words || (at > 0 && first->gap <= REDACT_GAP_TIGHT) ||
        (reading_at(in, end)->term_words && reading_at(in, end)->capital))
        return 0;
    bool is_word =
        letters.length == 1 && !first->stop && (!first->capital || reading_is(in, at, "i|a|y"));
    bool is_titled = IS(in, at - 1, TITLE) || (IS(in, at - 1, LONG_TITLE) && first->capital);
    /* Nor are words of one letter, "e.g.", or "i.e.". */
    if (is_word || (reading_is(in, at, "e|i") && reading_is(in, at + 1, "g|e") &&
                    !reading_at(in, at + 1)->capital))
        return 0;
    if (is_described(in, end) ||
        (reading_is_introduced(in, at) && !reading_is(in, at - 1, "mr|mrs|ms|sr|sra")))
        return end;
    /* Without a cue, they must sign the answer, or be several or follow a title and not stand for a vignette's name. */
    bool is_signature = first->capital && end == in->text->count && is_capital_expected(in, at);
    return is_signature ||
                   ((letters.length > 1 || is_titled) && !abbreviates_vignette(in, &letters))
               ? end
               : 0;
}

/* Whether the answer spells out this abbreviation in harmless words: "home visitor (HV)". */
static bool is_explained(const struct reading *in, uint32_t index)
{
    const struct redact_word *letters = &reading_at(in, index)->word;
    uint32_t first = reading_at(in, index)->is.first_index, at = first;
    if (reading_at(in, first)->sign != '(')
        return false;
    for (uint8_t left = letters->length; left > 0; left--) {
        const struct redact_token *word = reading_at(in, --at);
        if (word->word.letters[0] != letters->letters[left - 1] ||
            (word->capital && is_head_noun(in, at)) || reading_is_found(in, at) ||
            (word->capital && !is_harmless_word(in, at) && !IS(in, first - 1, OF_IDEA)))
            return false;
    }
    return true;
}

/* ---- with capitals ---- */

static bool is_capitalized(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    bool is_stressed = token->capitals && token->is.ordinary && token->word.length > 2;
    bool is_initial = token->word.length == 1 && token->stop;
    return token->kind == REDACT_LETTERS && token->capital && !is_stressed &&
           (is_initial || !is_function_word(in, index)) && !reading_is_found(in, index);
}

/* Returns the index after the run of capitalized words that begins at `at`.  The run may contain joining words, as
 * in "de la", but does not end with one. */
static uint32_t end_of_capitals(const struct reading *in, uint32_t at)
{
    uint32_t end = at + 1;
    for (uint32_t next = end;
         next < at + NAME_WORDS && reading_goes_on(in, next) && reading_at(in, next)->sign != '(';
         next++) {
        if (next > end && (is_of_vignette(in, next) || reading_at(in, next)->term_words))
            break;
        if (is_capitalized(in, next))
            end = next + 1;
        else if (!IS(in, next, JOINING) && !reading_match(in, next - 1, "de la|las|los").to &&
                 reading_at(in, next)->gap > REDACT_GAP_TIGHT)
            break;
    }
    return end;
}

/* A line's or a quotation's first words, all of them with capitals: a heading, or the title of a work. */
static bool is_in_heading(const struct reading *in, uint32_t at)
{
    uint32_t from = at;
    while (at - from < HEADING_WORDS && !reading_opens(in, from))
        from--;
    uint32_t end = from;
    do {
        const struct redact_token *token = reading_at(in, end);
        if (token->kind == REDACT_LETTERS && !token->capital && !IS(in, end, SMALL))
            return false;
    } while (++end < from + HEADING_WORDS && !reading_opens(in, end));
    return end < in->text->count &&
           (!reading_at(in, end - 1)->stop || reading_at(in, from)->new_line) &&
           !reading_is(in, from, "i|yo");
}

static bool is_author(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    return token->term_words && token->capital && !token->capitals &&
           (token->term_words == 1 || !token->is.ordinary);
}

/* "Zeanah and Smyke", "Carter, Osofsky": a name that is listed with one of the field's. */
static bool is_coauthor(const struct reading *in, uint32_t at, uint32_t end)
{
    return (reading_is(in, at - 1, "and|y") && reading_goes_on(in, at - 1) &&
            is_author(in, at - 2)) ||
           (reading_is(in, end, "and|y") && reading_goes_on(in, end) && is_author(in, end + 1)) ||
           (end == at + 1 && reading_at(in, end)->sign == ',' && is_author(in, end));
}

/* "In our own study (Vantrell, 2021)" names the writer. */
static bool is_own_work(const struct reading *in, uint32_t at)
{
    for (uint32_t i = at; at - i < NAME_WORDS && !reading_opens(in, i); i--) {
        if (reading_match(in, i - 1, "MY own|study|paper|article|chapter|estudio|articulo").to)
            return true;
    }
    return false;
}

/* Whether the candidate cites an author or a method: it has a year in parentheses, a known coauthor, "et al.", or a
 * word for an idea next to it.  Cues for a person or a place in the writer's life take precedence. */
static bool is_cited(const struct reading *in, uint32_t at, uint32_t end)
{
    if (reading_is_introduced(in, at) || is_described(in, end) || is_head_noun(in, end - 1) ||
        IS(in, at, TITLE) || reading_is(in, at - 1, "at|in|my|our"))
        return false;
    uint32_t last =
        reading_is(in, end, "and|y") && reading_at(in, end + 1)->capital ? end + 2 : end;
    bool is_dated = reading_is(in, last, "#") &&
                    (reading_at(in, last)->sign == '(' || reading_at(in, last + 1)->sign == ')');
    return (is_dated && !is_own_work(in, at)) || (end <= at + 2 && is_coauthor(in, at, end)) ||
           reading_is(in, at - 1, "escala|modelo|metodo|cuestionario") ||
           IS(in, end - 1, OF_IDEA) || IS(in, at, BEFORE_IDEA) ||
           reading_match(in, at - 2, "BEFORE_IDEA de").to ||
           (reading_goes_on(in, end) &&
            (reading_match(in, end, "?s OF_IDEA !me|to").to ||
             reading_match(in, end, "et|and|y al|colleagues|colaboradores").to));
}

/* Whether a capitalized word is no ordinary word, and so counts as a name without any other cue. */
static bool is_unusual_word(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    if (token->capitals)
        return !is_explained(in, index) && (token->word.length == 2 || !is_advice(in, index)) &&
               !abbreviates_vignette(in, &token->word);
    if (token->is.ordinary)
        return false;
    return token->is.proper || !is_capital_expected(in, index) ||
           !(token->is.derived || (token->is.slip && token->word.length >= SLIP_LETTERS));
}

/* Whether the sentence tells of the writer's real life, and not of what they would do. */
static bool is_autobiographical(const struct reading *in, uint32_t at)
{
    uint32_t index = at;
    bool has_self = false;
    while (at - index < SENTENCE_WORDS && !reading_opens(in, index))
        index--;
    do {
        if (reading_is(in, index,
                       "would|d|could|might|should|think|wonder|reminds|reminded|pienso"))
            return false;
        has_self |= IS(in, index, SELF);
    } while (++index < at + SENTENCE_WORDS && !reading_opens(in, index));
    return has_self;
}

/* Writers also capitalize ideas and titles, so an ordinary word counts as a name only where one is
 * expected, as after "at". */
static bool stands_as_name(const struct reading *in, uint32_t index, uint32_t at, uint32_t end)
{
    const struct redact_token *token = reading_at(in, index);
    if (IS(in, index, ALSO_NAME) || reading_is(in, at - 1, "at|BEFORE_PLACE|our|joined|left") ||
        reading_match(in, at - 2, "at the").to || acts_as_person(in, end) ||
        is_described(in, end) || is_spoken_to(in, at) ||
        reading_is(in, end, "office|site|staff|where|donde"))
        return true;
    if (reading_is_found(in, at - 1) || (reading_goes_on(in, end) && reading_is_found(in, end)))
        return true;
    if (token->is.seen_lower && end == at + 1)
        return false;
    return !is_advice(in, at) &&
           (token->is.proper || is_autobiographical(in, at) ||
            reading_is(in, at - 1, "con|OF_PLACE|OF_ORGANIZATION|LONG_TITLE"));
}

/* A title makes a name of the next word, even in a heading.  "Doctor" and "Sister" also begin topics. */
static bool follows_title(const struct reading *in, uint32_t index)
{
    return reading_goes_on(in, index) &&
           (IS(in, index - 1, TITLE) ||
            (IS(in, index - 1, LONG_TITLE) && reading_at(in, index - 1)->capital &&
             !reading_is(in, index - 1, "doctor|sister")));
}

/* Whether an ordinary word in the capitalized run from `at` to `end` is used as a name. */
static bool is_used_as_name(const struct reading *in, uint32_t index, uint32_t at, uint32_t end)
{
    const struct redact_token *token = reading_at(in, index);
    if (token->capitals)
        return false;
    if (is_head_noun(in, at) || (is_head_noun(in, end - 1) && is_capitalized(in, index + 1)) ||
        reading_is_introduced(in, at) || follows_title(in, index))
        return true;
    if (IS(in, index, ABSTRACT) || IS(in, end - 1, ABSTRACT))
        return reading_is(in, at - 1, "at");
    if (!is_capital_expected(in, index))
        return !is_in_heading(in, at) && stands_as_name(in, index, at, end);
    /* Any word could have a capital here, so it needs a cue after it, or the answer must capitalize it inside a
     * sentence too and never write it in lowercase. */
    return is_described(in, end) || (token->is.proper && reading_is(in, index + 1, "said|dijo")) ||
           (IS(in, index, ALSO_NAME) &&
            (acts_as_person(in, end) || end == in->text->count || reading_is(in, end, "s") ||
             reading_match(in, end, "^ me|my|you|i|she|he").to)) ||
           (token->is.seen_capital && !token->is.seen_lower && token->sign != ')' &&
            !is_in_heading(in, at));
}

/* Plain words still name something in "my supervisor, Dr. Perry", "Main Street", and "at Family Services". */
static bool is_named_by_context(const struct reading *in, uint32_t at, uint32_t end)
{
    const struct redact_token *last = reading_at(in, end - 1);
    if (is_of_vignette(in, end - 1) || is_of_vignette(in, at) || last->capitals)
        return false;
    if (!is_head_noun(in, end - 1))
        return (last->is.proper && !IS(in, end - 1, HARMLESS) && reading_is_introduced(in, at) &&
                reading_at(in, at)->sign != ',') ||
               (end - at > 1 && IS(in, at, TITLE) &&
                (reading_is_introduced(in, at) || (!last->term_words && last->word.length > 1)));
    return end - at > 1 && !last->term_words &&
           (IS(in, end - 1, OF_PLACE) || reading_is(in, at - 1, "at"));
}

static bool is_name(const struct reading *in, uint32_t at, uint32_t end)
{
    for (uint32_t i = at; i < end; i++) {
        if (end_of_initials(in, i) || (reading_at(in, i)->capital && !is_harmless_word(in, i) &&
                                       (is_unusual_word(in, i) || is_used_as_name(in, i, at, end))))
            return !is_cited(in, at, end);
    }
    return is_named_by_context(in, at, end);
}

/* ---- in lowercase ---- */

static bool is_unknown(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    return !token->is.ordinary && !token->is.foreign && !token->is.derived &&
           !is_harmless_word(in, index);
}

/* Whether a word without a capital is a name.  An ordinary word must also be a known name or follow a title, and
 * needs a cue.  A word that no dictionary has needs less, except that a likely typo needs a surname after it. */
static bool is_lowercase_name(const struct reading *in, uint32_t at)
{
    const struct redact_token *token = reading_at(in, at);
    bool has_surname =
        reading_goes_on(in, at + 1) && !reading_at(in, at + 1)->capital && is_unknown(in, at + 1);
    if (token->capital ||
        (token->is.ordinary && !IS(in, at, ALSO_NAME) && !IS(in, at - 1, TITLE)) ||
        is_harmless_word(in, at))
        return false;
    if (reading_is_introduced(in, at) || is_described(in, at + 1) || is_spoken_to(in, at))
        return !token->is.derived;
    if (token->is.ordinary)
        return has_surname ||
               (acts_as_person(in, at + 1) && !IS(in, at - 1, BEFORE_WORD) && token->is_careless);
    if (is_unknown(in, at) && (acts_as_person(in, at + 1) || is_head_noun(in, at - 1)) &&
        !IS(in, at - 1, BEFORE_WORD))
        return true;
    if (!is_unknown(in, at) || token->word.length < UNKNOWN_LETTERS - token->is.proper)
        return false;
    if (token->is.proper || is_head_noun(in, at + 1))
        return true;
    bool is_slip = token->is.slip &&
                   (token->word.length >= SLIP_LETTERS || !IS(in, at - 1, BEFORE_NAME)) &&
                   !IS(in, at - 1, PLACE_PREFIX);
    return is_slip
               ? has_surname && !reading_at(in, at + 1)->is.slip
               : has_surname ||
                     (token->is_careless && !is_advice(in, at) && !IS(in, at - 1, BEFORE_WORD)) ||
                     IS(in, at - 1, BEFORE_NAME) || IS(in, at - 1, PLACE_PREFIX) ||
                     reading_is(in, at - 1, "as|como");
}

static uint32_t end_of_lowercase(const struct reading *in, uint32_t at)
{
    uint32_t end = at + 1;
    for (; end < at + NAME_WORDS && reading_goes_on(in, end); end++) {
        bool may_be_surname =
            end == at + 1 && !is_harmless_word(in, end) && !IS(in, end, AFTER_PERSON) &&
            (reading_at(in, end)->is.proper ||
             (reading_at(in, at)->sign == ',' && reading_at(in, end + 1)->sign == ','));
        if (!may_be_surname && !is_unknown(in, end) && !is_head_noun(in, end))
            break;
    }
    return end;
}

/* Without an article, ordinary words before "center" or "falls" are a name: "at little acorns family center". */
static uint32_t end_of_plain_place(const struct reading *in, uint32_t at)
{
    bool is_workplace =
        reading_match(in, at - 2, "worked|job|years|interned|internship|here at").to;
    if (!reading_is(in, at - 1, "at|in|from|near|outside|on") || is_harmless_word(in, at) ||
        !reading_goes_on(in, at))
        return 0;
    uint32_t end = at + 1;
    for (; end < at + 4 && reading_goes_on(in, end) && !IS(in, end, SMALL); end++) {
        if (is_head_noun(in, end) && (reading_at(in, at)->is_careless || IS(in, end, OF_PLACE)))
            return end + 1;
    }
    is_workplace |= reading_is(in, at - 1, "at") && reading_is(in, end, "we|where");
    return is_workplace && end > at + 1 && reading_at(in, at)->is_careless ? end : 0;
}

/* Returns the index after the initials, place, or lowercase name that begins at `at`, or 0 if there is none. */
static uint32_t end_without_capital(const struct reading *in, uint32_t at)
{
    uint32_t end = end_of_initials(in, at);
    if (!end)
        end = end_of_plain_place(in, at);
    uint32_t name =
        at + ((IS(in, at, PLACE_PREFIX) || IS(in, at, TITLE)) && reading_goes_on(in, at + 1));
    if (!end && is_lowercase_name(in, name))
        end = end_of_lowercase(in, name);
    return end;
}

struct passage redact_find_name(const struct reading *in, uint32_t at)
{
    /* A number before a capitalized word may be a house number, as in "12 Main Street". */
    bool has_number = reading_at(in, at)->kind == REDACT_DIGITS && reading_goes_on(in, at + 1) &&
                      is_capitalized(in, at + 1);
    uint32_t first = at + has_number;
    if (!is_capitalized(in, first)) {
        uint32_t end = end_without_capital(in, at);
        return end ? (struct passage){at, end, kind_of(in, at, end), REDACT_BY_SPELLING}
                   : (struct passage){0};
    }
    uint32_t end = end_of_capitals(in, first);
    if (has_number && !IS(in, end - 1, OF_PLACE))
        return (struct passage){0};
    /* A run that is no name gives an empty passage at its end, so that the caller skips the whole run. */
    return (struct passage){is_name(in, first, end) ? at : end, end, kind_of(in, at, end),
                            REDACT_BY_CAPITALS};
}
