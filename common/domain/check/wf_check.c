/* The form on which a redactor removes from an exam paper whatever would identify its writer.  The paper comes with
 * "hits", passages that may do so.  A settled hit cannot be put back, any other has a checkbox, and the redactor can
 * type further words to remove.
 *
 * check_choose() turns the posted form into "spans", the byte ranges to replace.  check_model() makes the page or its
 * preview from them, and check_act() the message that releases the paper. */
#include "wf_check.h"

#include "wf_format_text.h"
#include "wf_json_array.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "check_texts.def"

enum { WORDS_MAX = 8000, LINES_MAX = 100 };

/* ---- choosing ---- */

static bool is_settled(const Endorse__V1__RedactionHit *hit)
{
    return hit->certain;
}

/* Whether it is the writer's name, which someone in the vignette has too. */
static bool is_shared_name(const Endorse__V1__RedactionHit *hit)
{
    return !is_settled(hit) && strcmp(hit->rule, "also-in-the-vignette") == 0;
}

/* Whether a box starts checked.  That of ordinary words does not: removing "May" from "May I come in?" would reveal
 * the name, and the gap in "a therapist in private practice" the employer. */
static bool is_advised(const Endorse__V1__RedactionHit *hit)
{
    return hit->removed ||
           (!hit->kept && strcmp(hit->rule, "used-as-a-word") != 0 && !is_shared_name(hit));
}

static bool was_posted(const json_t *post, const char *name, size_t number)
{
    g_autofree char *value = g_strdup_printf("%zu", number);
    return wf_array_has(json_object_get(post, name), value);
}

static void add_span(struct check_choice *choice, const char *prompt, uint32_t begin, uint32_t end,
                     const char *placeholder)
{
    Endorse__V1__RedactionSpan *span = &choice->spans[choice->span_count++];
    endorse__v1__redaction_span__init(span);
    choice->list[choice->span_count - 1] = span;
    span->prompt = prompt;
    span->begin = begin;
    span->end = end;
    span->placeholder = placeholder;
}

/* Whole words, in any case, however the lines break.  NULL: too long to search for. */
static GRegex *pattern_of(const char *line)
{
    g_autofree char *escaped = g_regex_escape_string(line, -1);
    g_auto(GStrv) words = g_regex_split_simple("\\s+", escaped, 0, 0);
    g_autofree char *joined = g_strjoinv("\\s+", words);
    g_autofree char *pattern = g_strconcat("(?<!\\pL)", joined, "(?!\\pL)", NULL);
    return g_regex_new(pattern, G_REGEX_CASELESS, 0, NULL);
}

/* Adds a span for each occurrence of a line that the redactor typed.  It is a mistake if there is none. */
static void add_line(struct check_choice *choice, const char *line)
{
    static char removed[] = "[REMOVED]";
    g_autoptr(GRegex) pattern = pattern_of(line);
    size_t before = choice->added;
    for (size_t i = 0; pattern && i < choice->paper->n_answers; i++) {
        const Endorse__V1__PaperAnswer *answer = choice->paper->answers[i];
        g_autoptr(GMatchInfo) match = NULL;
        int begin = 0, end = 0;
        bool found = g_regex_match(pattern, answer->text, 0, &match);
        for (; found; found = g_match_info_next(match, NULL)) {
            if (choice->paper->n_hits + ++choice->added > CHECK_SPANS_MAX) {
                wf_buffer_text(&choice->mistake, TEXT_CHECK_TOO_MANY);
                return;
            }
            (void)g_match_info_fetch_pos(match, 0, &begin, &end);
            add_span(choice, answer->prompt, (uint32_t)begin, (uint32_t)end, removed);
        }
    }
    if (choice->added == before)
        wf_format_text(&choice->mistake, TEXT_CHECK_NOT_FOUND, {"words", line});
}

static void add_words(struct check_choice *choice)
{
    g_auto(GStrv) lines = g_strsplit(choice->words, "\n", LINES_MAX + 1);
    if (strlen(choice->words) > WORDS_MAX || g_strv_length(lines) > LINES_MAX)
        wf_buffer_text(&choice->mistake, TEXT_CHECK_TOO_LONG);
    for (char **line = lines; *line && !choice->mistake.length; line++) {
        if (*g_strstrip(*line))
            add_line(choice, *line);
    }
}

static enum check_step step_of(const struct check_choice *choice, const json_t *post)
{
    const char *action = json_string_value(json_array_get(json_object_get(post, "do"), 0));
    if (choice->stale || choice->mistake.length)
        return CHECK_WRONG;
    if (g_strcmp0(action, "release") == 0)
        return CHECK_RELEASE;
    return g_strcmp0(action, "preview") == 0 ? CHECK_PREVIEW : CHECK_EDIT;
}

void check_choose(const Endorse__V1__RedactionShown *paper, const json_t *post,
                  struct check_choice *choice)
{
    const char *words = json_string_value(json_array_get(json_object_get(post, "words"), 0));
    WF_ASSERT(paper->n_hits <= CHECK_SPANS_MAX);
    choice->paper = paper;
    choice->words = words ? words : "";
    choice->stale = post && !was_posted(post, "gathering", paper->gathering);
    for (size_t i = 0; i < paper->n_hits; i++) {
        const Endorse__V1__RedactionHit *hit = paper->hits[i];
        choice->chosen[i] =
            post && !choice->stale ? was_posted(post, "remove", i) : is_advised(hit);
        if (is_settled(hit) || choice->chosen[i])
            add_span(choice, hit->prompt, hit->begin, hit->end, hit->placeholder);
    }
    add_words(choice);
    choice->step = step_of(choice, post);
}

Endorse__V1__CheckDone check_act(struct check_choice *choice)
{
    Endorse__V1__CheckDone done = ENDORSE__V1__CHECK_DONE__INIT;
    done.text_version = choice->paper->text_version;
    done.gathering = choice->paper->gathering;
    done.accepted = choice->list;
    done.n_accepted = choice->span_count;
    return done;
}

/* ---- showing: an answer is a row of pieces ---- */

struct cut {
    uint32_t begin, end;
    size_t index; /* the index of its hit, or in a preview of its span */
};

/* Orders cuts by their beginning, and the longer one first. */
static int by_position(const void *one, const void *other)
{
    const struct cut *a = one, *b = other;
    return a->begin != b->begin ? (int)a->begin - (int)b->begin : (int)b->end - (int)a->end;
}

static size_t cuts_of(const struct check_choice *choice, const char *prompt, bool preview,
                      struct cut cuts[static CHECK_SPANS_MAX])
{
    size_t count = 0;
    for (size_t i = 0; preview && i < choice->span_count; i++) {
        if (strcmp(choice->spans[i].prompt, prompt) == 0)
            cuts[count++] = (struct cut){choice->spans[i].begin, choice->spans[i].end, i};
    }
    for (size_t i = 0; !preview && i < choice->paper->n_hits; i++) {
        const Endorse__V1__RedactionHit *hit = choice->paper->hits[i];
        if (strcmp(hit->prompt, prompt) == 0)
            cuts[count++] = (struct cut){hit->begin, hit->end, i};
    }
    qsort(cuts, count, sizeof *cuts, by_position);
    return count;
}

/* A passage given by its bytes in endorsectl may end inside a character. */
static json_t *add_piece(json_t *pieces, const char *kind, const char *text, size_t length)
{
    g_autofree char *valid = g_utf8_make_valid(text, (gssize)length);
    json_t *piece = json_pack("{s:b,s:s}", kind, true, "text", valid);
    wf_append(pieces, piece);
    return piece;
}

static void add_hit(json_t *pieces, const struct check_choice *choice, size_t index,
                    const char *text, size_t length)
{
    json_t *piece = add_piece(
        pieces, is_settled(choice->paper->hits[index]) ? "settled" : "proposed", text, length);
    wf_put_number(piece, "number", (int64_t)index);
    wf_put_flag(piece, "is_shared_name", is_shared_name(choice->paper->hits[index]));
    wf_put_flag(piece, "checked", choice->chosen[index]);
}

/* Splits an answer into plain text and cuts.  The form shows each hit's text, and the preview each span's
 * placeholder.  A cut that overlaps an earlier one loses the overlap, and in the preview gets no placeholder of its
 * own. */
static json_t *pieces_of(const struct check_choice *choice, const Endorse__V1__PaperAnswer *answer,
                         bool preview)
{
    struct cut cuts[CHECK_SPANS_MAX];
    size_t count = cuts_of(choice, answer->prompt, preview, cuts);
    size_t at = 0, length = strlen(answer->text);
    json_t *pieces = json_array();
    for (const struct cut *cut = cuts; cut < cuts + count; cut++) {
        size_t begin = MAX(cut->begin, at);
        if (cut->end <= begin || cut->end > length)
            continue;
        (void)add_piece(pieces, "plain", answer->text + at, begin - at);
        if (!preview) {
            add_hit(pieces, choice, cut->index, answer->text + begin, cut->end - begin);
        } else if (cut->begin >= at) {
            const char *placeholder = choice->spans[cut->index].placeholder;
            (void)add_piece(pieces, "replaced", placeholder, strlen(placeholder));
        }
        at = cut->end;
    }
    (void)add_piece(pieces, "plain", answer->text + at, length - at);
    return pieces;
}

static json_t *answer_model(const json_t *form, const struct check_choice *choice,
                            const Endorse__V1__PaperAnswer *answer, bool preview)
{
    const json_t *prompt = json_object_get(json_object_get(form, "prompts"), answer->prompt);
    return json_pack("{s:s,s:s,s:b,s:o}", "title",
                     prompt ? wf_text_in(prompt, "title") : answer->prompt, "vignette",
                     wf_text_in(prompt, "vignette"), "questioned",
                     strcmp(choice->paper->questioned, answer->prompt) == 0, "pieces",
                     pieces_of(choice, answer, preview));
}

json_t *check_model(const json_t *form, struct check_choice *choice)
{
    bool preview = choice->step == CHECK_PREVIEW;
    const Endorse__V1__RedactionShown *paper = choice->paper;
    json_t *answers = json_array(), *chosen = json_array();
    for (size_t i = 0; i < paper->n_answers; i++)
        wf_append(answers, answer_model(form, choice, paper->answers[i], preview));
    bool has_shared_name = false;
    for (size_t i = 0; i < paper->n_hits; i++) {
        has_shared_name |= is_shared_name(paper->hits[i]);
        if (choice->chosen[i])
            wf_append(chosen, json_pack("{s:i}", "number", (int)i));
    }
    json_t *model = json_pack("{s:o,s:o}", "answers", answers, "chosen", chosen);
    wf_put_text(model, "form_title", wf_text_in(form, "title"));
    wf_put_flag(model, "has_shared_name", has_shared_name);
    wf_put_flag(model, "stale", choice->stale);
    wf_put_optional(model, "mistake", wf_buffer_string(&choice->mistake));
    wf_put_number(model, "gathering", paper->gathering);
    wf_put_text(model, "words", choice->words);
    return model;
}

json_t *check_form_words(const struct wf_materials *book, const char *name)
{
    const struct wf_exam_form *form = wf_exam_form_named(book, name);
    json_t *prompts = json_object();
    for (int32_t i = 0; form && i < form->prompt_count; i++)
        wf_put(prompts, form->prompts[i].id,
               json_pack("{s:s,s:s}", "title", form->prompts[i].title, "vignette",
                         form->prompts[i].vignette));
    return json_pack("{s:s,s:o}", "title", form ? form->title : name, "prompts", prompts);
}
