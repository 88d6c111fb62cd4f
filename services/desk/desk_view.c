/* Builds the JSON models from which the desk's templates are rendered.  desk_view_model serves every page of a seat:
 * the writer's answers, the rubric with the reader's sheet in it, deadlines, and errors.  desk_list_model serves the
 * reader's list, sorted by a hash of each code so that the order reveals nothing.  A reader must not learn who wrote a
 * text, so the models hold only what desk_view.def lists.  See SPEC.md, "Pages". */
#include "desk_view.h"

#include "adjudicate_core.h"
#include "wf_exam_page.h"
#include "wf_locale.h"
#include "wf_member.h"
#include "wf_seal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The desk is never told the association: its locale would hint at the writer. */
static const char locale[] = "en-US";

static void model_day(json_t *object, const char *name, wf_date date)
{
    wf_put_optional(object, name, wf_day(locale, date));
}

/* The reader's own acts are shown to the minute, in UTC. */
static void model_time(json_t *object, const char *name, wf_time time)
{
    struct wf_buffer text = {0};
    char clock[24];
    if (!time)
        return;
    int minutes = (int)(time % WF_DAY / WF_MINUTE), hour = minutes / 60;
    (void)snprintf(clock, sizeof clock, "%d:%02d", (hour + 11) % 12 + 1, minutes % 60);
    wf_format_text(&text, TEXT_TIME, {"date", wf_day(locale, wf_time_to_utc_date(time))},
                   {"clock", clock}, {"half", hour < 12 ? TEXT_BEFORE_NOON : TEXT_AFTER_NOON});
    wf_put_text(object, name, wf_buffer_string(&text));
    wf_buffer_fini(&text);
}

/* ---- text as headings and paragraphs ---- */

/* NULL if the writer chose other vignettes. */
static const char *answer_of(const Endorse__V1__PaperText *text, const char *prompt)
{
    for (size_t i = 0; i < text->n_answers; i++)
        if (strcmp(text->answers[i]->prompt, prompt) == 0)
            return text->answers[i]->text;
    return NULL;
}

static int64_t count_words(const char *text)
{
    static const char space[] = "\n\r\t ";
    int64_t count = 0;
    for (text += strspn(text, space); *text; text += strspn(text, space)) {
        text += strcspn(text, space);
        count++;
    }
    return count;
}

struct desk_length desk_length_of(const struct wf_exam_form *form,
                                  const Endorse__V1__PaperText *text)
{
    struct desk_length length = {0};
    for (int32_t i = 0; i < form->prompt_count; i++) {
        const char *answer = answer_of(text, form->prompts[i].id);
        if (!answer)
            continue;
        length.written += count_words(answer);
        length.given += count_words(form->prompts[i].vignette);
    }
    length.written = length.written < DESK_WORDS_STEP ? 0
                                                      : (length.written + DESK_WORDS_STEP / 2) /
                                                            DESK_WORDS_STEP * DESK_WORDS_STEP;
    return length;
}

static void model_words(json_t *object, struct desk_length length)
{
    if (length.written)
        wf_put_formatted(object, "words", TEXT_ABOUT_WORDS, {"count", wf_number(length.written)});
    else
        wf_put_formatted(object, "words", TEXT_FEW_WORDS, {"count", wf_number(DESK_WORDS_STEP)});
}

/* Estimates the work, rounded up to half hours.  It assumes that everything is read twice, and that
 * each criterion takes ten minutes. */
static void add_length(json_t *model, const struct desk_view *view)
{
    enum { WORDS_A_MINUTE = 150, CRITERION_MINUTES = 10 };
    struct desk_length length = desk_length_of(view->form, view->text);
    int64_t minutes = 2 * (length.written + length.given) / WORDS_A_MINUTE +
                      (int64_t)view->form->criterion_count * CRITERION_MINUTES;
    model_words(model, length);
    /* Each half hour that is begun counts as 50 hundredths of an hour. */
    wf_put_text(model, "effort", wf_hundredths((minutes + 29) / 30 * 50, TEXT_HOUR, TEXT_HOURS));
}

/* Numbers the paragraphs of one answer.  `count` continues from one answer to the next. */
static json_t *numbered_paragraphs(const struct desk_view *view, const char *text, int32_t *count)
{
    json_t *paragraphs = wf_exam_paragraphs(text);
    for (size_t i = 0; i < json_array_size(paragraphs); i++) {
        bool has_mark = *count < DESK_MARKS_MAX;
        json_t *row = json_pack("{s:O}", "text", json_array_get(paragraphs, i));
        wf_put_text(row, "ranges", has_mark ? view->sheet.marks[*count].ranges : NULL);
        wf_put_text(row, "note", has_mark ? view->sheet.marks[*count].note : NULL);
        wf_put_flag(row, "markable",
                    has_mark && view->seat->state == DESK_SEAT_OPENED && !view->print);
        wf_put_number(row, "number", ++*count);
        (void)json_array_set_new(paragraphs, i, row);
    }
    return paragraphs;
}

static json_t *answers_model(const struct desk_view *view)
{
    json_t *answers = json_array();
    int32_t paragraphs = 0;
    bool shown = view->text && view->seat->state >= DESK_SEAT_OPENED;
    for (int32_t i = 0; shown && i < view->form->prompt_count; i++) {
        const struct wf_exam_prompt *prompt = &view->form->prompts[i];
        const char *text = answer_of(view->text, prompt->id);
        if (!text)
            continue;
        json_t *row = wf_exam_prompt_model(view->form, i);
        /* A reader scores many answers to one vignette, so the answer comes into view first. */
        wf_put_flag(row, "is_folded", !view->print);
        wf_put_text(row, "words", wf_counted(count_words(text), TEXT_WORD, TEXT_WORDS));
        wf_put(row, "paragraphs", numbered_paragraphs(view, text, &paragraphs));
        wf_append(answers, row);
    }
    return answers;
}

/* ---- the rubric with the reader's sheet in it ---- */

static json_t *comments_model(const struct wf_exam_form *form, const char *criterion,
                              uint64_t chosen)
{
    json_t *comments = json_array();
    for (int32_t i = 0; i < form->comment_count; i++) {
        if (strcmp(form->comments[i].criterion, criterion) != 0)
            continue;
        json_t *row = json_object();
        wf_put_text(row, "comment", form->comments[i].id);
        wf_put_text(row, "text", form->comments[i].text);
        wf_put_flag(row, "checked", (chosen >> i & 1) != 0);
        wf_append(comments, row);
    }
    return comments;
}

static const char *finding_of(const struct desk_view *view, const char *field)
{
    for (size_t i = 0; view->findings && i < view->findings->count; i++)
        if (strcmp(view->findings->rows[i].field, field) == 0)
            return view->findings->rows[i].text;
    return NULL;
}

static json_t *criterion_model(const struct desk_view *view, int32_t index)
{
    const struct wf_exam_criterion *criterion = &view->form->criteria[index];
    const char *finding = finding_of(view, criterion->id);
    const struct desk_seat_pass_rule *rule = &view->seat->pass_rule;
    json_t *row = wf_exam_criterion_model(view->form, index, view->sheet.points[index]);
    json_t *comments = comments_model(view->form, criterion->id, view->sheet.comments);
    wf_put_flag(row, "has_comments", json_array_size(comments) > 0);
    wf_put(row, "comments", comments);
    wf_put_text(row, "note", view->sheet.notes[index]);
    wf_put_flag(row, "noted", *view->sheet.notes[index] != '\0');
    if (view->sheet.points[index] != DESK_SEAT_NO_POINTS) {
        json_t *given = json_object();
        wf_put_number(given, "points", view->sheet.points[index]);
        wf_put_text(given, "text", criterion->levels[view->sheet.points[index] - criterion->min]);
        wf_put(row, "given", given);
    }
    wf_put_optional(row, "error", finding);
    wf_put_number(row, "weight", rule->weights[index]);
    wf_put_flag(row, "is_weighted", rule->weights[index] > 1);
    wf_put_number(row, "floor", rule->floors[index]);
    wf_put_flag(row, "has_floor", rule->floors[index] > criterion->min);
    return row;
}

static json_t *criteria_model(const struct desk_view *view)
{
    json_t *criteria = json_array();
    for (int32_t i = 0; i < view->form->criterion_count; i++)
        wf_append(criteria, criterion_model(view, i));
    return criteria;
}

/* What this sheet alone would give.  A missing score counts as none so far. */
static json_t *total_model(const struct desk_view *view)
{
    const struct desk_seat_pass_rule *rule = &view->seat->pass_rule;
    struct adjudicate_pack pack = {.criteria_count = view->form->criterion_count,
                                   .total_max = rule->total_max,
                                   .pass_percent = rule->pass_percent};
    struct adjudicate_sheet sheet = {0};
    if (!rule->total_max)
        return json_false();
    for (int32_t i = 0; i < pack.criteria_count; i++) {
        pack.criteria[i].weight = rule->weights[i];
        pack.criteria[i].floor = rule->floors[i];
        sheet.criteria[i] =
            view->sheet.points[i] == DESK_SEAT_NO_POINTS ? 0 : view->sheet.points[i];
    }
    sheet.total = adjudicate_total(&pack, sheet.criteria);
    return json_pack("{s:i s:i s:i s:b}", "sum", sheet.total, "max", rule->total_max, "pass_mark",
                     adjudicate_pass_mark(&pack), "passes", adjudicate_passes(&pack, &sheet));
}

/* ---- the rest ---- */

static json_t *reasons_model(enum desk_seat_state_name state)
{
    static const struct {
        enum desk_seat_event_kind kind;
        const char *code, *label;
    } choices[] = {
#define DESK_SEAT_CHOICE(event, code, label) {DESK_SEAT_EVENT_##event, code, label},
#include "desk_seat_choices.def"
#undef DESK_SEAT_CHOICE
    };
    json_t *reasons = json_array();
    for (size_t i = 0; i < sizeof choices / sizeof choices[0]; i++) {
        if (choices[i].kind !=
            (state == DESK_SEAT_OFFERED ? DESK_SEAT_EVENT_DECLINE : DESK_SEAT_EVENT_RECUSE))
            continue;
        json_t *row = json_object();
        wf_put_text(row, "reason", choices[i].code);
        wf_put_text(row, "text", choices[i].label);
        wf_append(reasons, row);
    }
    return reasons;
}

static json_t *errors_model(const struct desk_view *view)
{
    json_t *errors = json_object(), *rows = json_array();
    for (size_t i = 0; i < view->findings->count; i++) {
        const struct desk_finding *finding = &view->findings->rows[i];
        int32_t index = wf_exam_criterion_find(view->form, finding->field);
        char text[2 * WF_EXAM_TITLE_MAX];
        json_t *row = json_object();
        (void)snprintf(text, sizeof text, "%s%s%s",
                       index < 0 ? "" : view->form->criteria[index].title, index < 0 ? "" : ": ",
                       finding->text);
        wf_put_optional(row, "field", finding->field);
        wf_put_text(row, "text", text);
        wf_append(rows, row);
    }
    wf_put(errors, "rows", rows);
    return errors;
}

/* The label of a listed state. */
static const char *status_words(const char *state)
{
    static const struct {
        const char *state, *words;
    } rows[] = {{"offered", TEXT_OFFERED},
                {"accepted", TEXT_ACCEPTED},
                {"opened", TEXT_OPENED},
                {"paused", TEXT_PAUSED},
                {"locked", TEXT_LOCKED}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (strcmp(rows[i].state, state) == 0)
            return rows[i].words;
    return "";
}

static void add_locked(json_t *model, const struct desk_seat_state *seat)
{
    static const char *const known_texts[] = {"", TEXT_SAID_NO, TEXT_SAID_SUSPECT, TEXT_SAID_YES};
    model_time(model, "locked", seat->locked_at);
    wf_put_flag(model, "ask_known", seat->state == DESK_SEAT_LOCKED && !seat->known);
    wf_put_optional(model, "said_known", known_texts[seat->known]);
    wf_put_flag(model, "may_know", seat->known && seat->known != DESK_SEAT_KNOWN_YES);
    wf_put_flag(model, "may_ask", seat->state == DESK_SEAT_LOCKED && !seat->correction_asked);
    wf_put_flag(model, "asked", seat->correction_asked && !seat->answer[0]);
    wf_put(model, "answered",
           seat->answer[0] ? json_pack("{s:b}", seat->answer, true) : json_false());
}

/* Shows the problem at its field, or at the top of the page. */
static void add_problem(json_t *model, const struct desk_view *view)
{
    char name[32] = "problem";
    if (view->problem_field)
        (void)snprintf(name, sizeof name, "%s_error", view->problem_field);
    wf_put_optional(model, name, view->problem);
    wf_put_optional(model, "remarks_error", finding_of(view, "remarks"));
    wf_put_optional(model, "feedback_error", finding_of(view, "feedback"));
    wf_put_optional(model, "committee_note_error", finding_of(view, "committee_note"));
}

json_t *desk_view_model(const struct desk_view *view)
{
    const struct desk_seat_state *seat = view->seat;
    json_t *model = json_object();
    wf_put_text(model, "code", view->code);
    wf_put_text(model, "csrf", view->csrf);
    wf_put_text(model, "form_title", view->form->title);
    wf_put_flag(model, "is_sample", view->form->material->is_marked);
    wf_put(model, "introduction", wf_exam_paragraphs(view->form->introduction));
    wf_put_text(model, "status", status_words(desk_seat_listed_state(seat)));
    model_day(model, "respond_by",
              seat->state == DESK_SEAT_OFFERED ? seat->respond_by : WF_NO_DATE);
    model_day(model, "due", seat->due);
    wf_put_flag(model, "moved", seat->moved);
    wf_put_flag(model, "took_time", seat->took_time);
    if (view->text)
        add_length(model, view);
    wf_put_flag(model, "ask_first",
                view->text && seat->sheet_version == 1 && !view->sheet.writer_unknown);
    wf_put_flag(model, "unsaved", view->unsaved);
    wf_put_flag(model, "paused", seat->paused);
    wf_put_number(model, "text_version", seat->text_version);
    wf_put_number(model, "sheet_version", seat->sheet_version);
    wf_put_text(model, "seen_fields", view->seen);
    wf_put(model, "answers", answers_model(view));
    wf_put(model, "criteria", criteria_model(view));
    wf_put_flag(model, "has_comments", view->form->comment_count > 0);
    wf_put_flag(model, "chosen", view->sheet.comments != 0);
    wf_put_text(model, "remarks", view->sheet.remarks);
    wf_put_text(model, "feedback", view->sheet.feedback);
    wf_put_text(model, "committee_note", view->sheet.committee_note);
    wf_put(model, "total", total_model(view));
    model_time(model, "saved", seat->saved_at);
    add_locked(model, seat);
    wf_put(model, "reasons", reasons_model(seat->state));
    add_problem(model, view);
    if (view->findings && view->findings->count)
        wf_put(model, "errors", errors_model(view));
    return model;
}

/* ---- the reader's list ---- */

struct line {
    const struct desk_reader_seat *seat;
    const struct desk_summary *summary;
    uint8_t digest[32]; /* SHA-256 of the code */
};

static int by_digest(const void *one, const void *other)
{
    const struct line *first = one, *second = other;
    return memcmp(first->digest, second->digest, sizeof first->digest);
}

static json_t *line_model(const struct desk_reader_seat *seat, const struct desk_summary *summary)
{
    json_t *row = json_object();
    wf_put_text(row, "code", seat->code);
    wf_put_optional(row, "form_title", summary->form ? summary->form->title : NULL);
    if (summary->has_text)
        model_words(row, summary->length);
    wf_put_text(row, "status", status_words(seat->state));
    wf_put_flag(row, "waits",
                strcmp(seat->state, "locked") != 0 && strcmp(seat->state, "paused") != 0);
    model_day(row, "respond_by",
              strcmp(seat->state, "offered") == 0 ? seat->respond_by : WF_NO_DATE);
    model_day(row, "due", strcmp(seat->state, "locked") != 0 ? seat->due : WF_NO_DATE);
    return row;
}

json_t *desk_list_model(const struct desk_reader_state *reader,
                        const struct desk_summary *summaries, const char *csrf)
{
    struct line lines[DESK_READER_SEATS_MAX];
    size_t count = 0;
    for (; count < DESK_READER_SEATS_MAX && reader->seats[count].code[0]; count++) {
        const char *code = reader->seats[count].code;
        lines[count].seat = &reader->seats[count];
        lines[count].summary = &summaries[count];
        wf_sha256(wf_bytes_of(code), lines[count].digest);
    }
    qsort(lines, count, sizeof lines[0], by_digest);
    json_t *model = json_object(), *rows = json_array();
    for (size_t i = 0; i < count; i++)
        wf_append(rows, line_model(lines[i].seat, lines[i].summary));
    wf_put(model, "seats", rows);
    wf_put_flag(model, "any", count > 0);
    wf_put_text(model, "csrf", csrf);
    return model;
}
