/* outline.h - what the files of this library share. */
#ifndef OUTLINE_H
#define OUTLINE_H

#include "wf_member.h"
#include "wf_outline.h"

#include <glib.h>
#include <string.h>

#include "outline_texts.def"

/* The bytes that fit a text member of a struct. */
#define ROOM(type, member) (sizeof(((struct type *)NULL)->member) - 1)

/* Patterns.  They ignore case. */
#define MARKER "(?:-|\\(?(?:\\d{1,3}|[a-z]|[ivx]{2,6})[.)]|\\d{1,3}(?:\\.\\d{1,3}){1,4}\\.?)"
#define QUESTIONS_LINE "^(?:(?:discussion |essay |reflection )?questions?|preguntas?):?$"
#define INSTRUCTIONS "^(?:instructions|directions|introduction|instrucciones):?$"
#define VIGNETTE "(?:vignette|case|scenario|viñeta|caso)"
#define REQUIRED_NOTE "[(\\[](?:required|obligatori[ao])[)\\]]$"
/* Text that is pasted from Word has the boxes of the font Wingdings as private characters. */
#define EMPTY_BOX "(?:[☐□❏❐❑❒▢○◯❍◻◽⬜\\x{f06f}\\x{f071}\\x{f072}\\x{f0a8}]\\x{fe0f}?|\\[ \\])"
#define BOX "(?:" EMPTY_BOX "|[☑☒\\x{f0fd}\\x{f0fe}]\\x{fe0f}?)"
#define BULLET "[•·▪■◦○●‣➢➤►❖\\x{f000}-\\x{f0ff}]"
#define SCALE_LINE "^(?:- )?([0-9]{1,3})(?: ?[=|:.)–—-] ?| )(?![0-9]+ )(\\S.*)$"

/* ---- outline_lines.c ---- */

enum line_type { LINE_END, LINE_TEXT, LINE_HEADING, LINE_ITEM, LINE_ROW, LINE_TITLE, LINE_SHEET };

struct line {
    const char *field;
    const char *whole; /* as typed, without its indent */
    int number;        /* 0: it stands for the whole field */
    enum line_type type;
    const char *marker, *text;
    int level;
    char **cells;
    size_t cell_count;
    bool follows_gap, is_removed;
};
#define FIELD(name) (&(const struct line){.field = (name), .whole = ""})

/* One call of the library.  It owns all strings and lines that functions return for it. */
struct outline {
    enum wf_material_kind kind;
    const json_t *typed;
    json_t *problems, *unused, *notices, *counts;
    GString *text, *spanish;
    GPtrArray *memory;
};
struct outline outline_open(enum wf_material_kind kind, const json_t *typed);
void outline_close(struct outline *job);
void *outline_keep(struct outline *job, void *memory);
#define outline_format(job, ...) ((char *)outline_keep(job, g_strdup_printf(__VA_ARGS__)))
/* Both texts, with the separator if neither is empty. */
const char *outline_join(struct outline *job, const char *first, const char *separator,
                         const char *second);

/* Joins in place, and frees the old text if the job owns it. */
void outline_extend(struct outline *job, const char **text, const char *separator,
                    const char *more);

/* A pattern must be a literal. */
bool outline_matches(const char *pattern, const char *text);
/* A group of the first match, or NULL without a match. */
const char *outline_capture(struct outline *job, const char *pattern, const char *text, int group);
char *outline_replace(struct outline *job, const char *pattern, const char *text, const char *with);
char **outline_split(struct outline *job, const char *pattern, const char *text);
int outline_number(const char *digits); /* 0 for NULL */

/* Without invisible characters, and with only "\n" between lines. */
char *outline_clean(struct outline *job, const char *text);
/* Clean, trimmed, and with single spaces. */
char *outline_one_line(struct outline *job, const char *text);
/* The same, with a backslash before each bar. */
char *outline_as_cell(struct outline *job, const char *text);
char *outline_without_boxes(struct outline *job, const char *text); /* as one line */
const char *outline_field(struct outline *job, const char *field);  /* as one line */
struct line outline_line(struct outline *job, const char *text);
/* The lines that are not empty.  One of LINE_END comes before and after them. */
struct line *outline_lines(struct outline *job, const char *field);
const char *outline_cell(const struct line *line, size_t column);
/* The line's text, behind its marker if it has one. */
const char *outline_words(struct outline *job, const struct line *line);

/* ---- wf_outline.c: findings and generated text ---- */

void outline_report(json_t *findings, const struct line *line, const char *text,
                    const struct wf_value *values, size_t count);
#define finding_report(findings, line, text, ...)                                                  \
    outline_report(findings, line, text, (const struct wf_value[]){{"", ""}, __VA_ARGS__},         \
                   sizeof(const struct wf_value[]){{"", ""}, __VA_ARGS__} /                        \
                       sizeof(struct wf_value))
#define problem_report(job, ...) finding_report((job)->problems, __VA_ARGS__)
#define unused_report(job, ...) finding_report((job)->unused, __VA_ARGS__)
#define notice_report(job, ...) finding_report((job)->notices, __VA_ARGS__)
void outline_count(struct outline *job, size_t count, const char *one, const char *many);
/* False, with a problem, if what was typed is too much to be read at all. */
bool outline_check_size(struct outline *job);
/* Returns the text.  `what` is a phrase such as "This heading". */
const char *outline_check_length(struct outline *job, const struct line *line, const char *what,
                                 const char *text, size_t max);
bool outline_is_paper_blank(const struct line *line); /* "Signature: ____" */
bool outline_is_page_number(const struct line *line);
bool outline_is_answer_row(const struct line *line); /* "1 2 3 4 5 N/A", "☐ Yes ☐ No" */
/* Reports a second title, a page number, or a blank to fill in on paper as unused, and returns whether it is one. */
bool outline_skips(struct outline *job, const struct line *line);
const char *outline_title(struct outline *job, const char *field, size_t max);
bool outline_has_spanish(struct outline *job);
/* False, with a problem, unless both languages have as many of `what`. */
bool outline_check_same(struct outline *job, const struct line *line, const char *what,
                        size_t english, size_t spanish);
/* Writes `key = "text"`, unless the text is empty. */
void outline_write(GString *out, const char *key, const char *text);
/* Adds the text to the list `key`. */
void outline_write_more(GString *out, const char *key, const char *text);

/* ---- outline_prepare.c ---- */

/* Adds a notice that lists the headings that wf_outline_prepare() guessed, if they still are headings. */
void outline_report_guesses(struct outline *job);

/* ---- outline_audience.c: an audience has a bit for each pair of category and age line ---- */

unsigned audience_of(unsigned categories, unsigned age_lines); /* 0 stands for all */
#define EVERYONE audience_of(0, 0)
unsigned audience_categories(unsigned audience);
unsigned audience_age_lines(unsigned audience);
/* Of one name ("IFA", "Family Associate", "ECMH") or a list of them.  0 if any is unknown. */
unsigned audience_named(const char *text);
unsigned audience_in_title(const char *title);
/* Of a field, or everyone if it is empty. */
unsigned audience_chosen(struct outline *job, const char *field);
/* "FA FS" and "IMH"; "" for no bits. */
const char *audience_category_codes(struct outline *job, unsigned categories);
const char *audience_age_line_codes(struct outline *job, unsigned age_lines);
const char *audience_words(struct outline *job, unsigned audience); /* "IFA, IFS" */
/* Writes the keys `categories` and `age_lines` where they differ from those of `implied`. */
void audience_write(struct outline *job, GString *out, unsigned audience, unsigned implied);

/* ---- outline_items.c: what competencies and rating forms have in common ---- */

struct item_group {
    const struct line *line;
    const char *title, *guidance;
    size_t item_count;
    const struct item_group *spanish;
};

struct item {
    const struct line *line;
    struct item_group *group;
    const char *code, *text;
    unsigned audience;
    const struct item *spanish;
};

struct item_list {
    const char *introduction;
    struct item_group *groups;
    struct item *items;
    size_t group_count, item_count;
};
struct item_list outline_items(struct outline *job, const char *field);
/* The right cell of a row of two columns, as one line. If it lists an area's items, it is a line for each. */
const char *outline_item_lines(struct outline *job, const char *left, const char *right);
/* The lines of the scale that a row's cells name, or "". */
const char *outline_header_scale(struct outline *job, const struct line *row);
/* The finding for a text that is an open question or a lead-in on a rating form, or NULL. */
const char *outline_why_unscored(const char *text);

/* ---- the kinds ---- */

void outline_prose(struct outline *job);
void outline_competencies(struct outline *job);
void outline_rating(struct outline *job);
/* Whether the labels of the lowest and the highest score plainly put the best one lowest. */
bool outline_is_reversed(const char *lowest, const char *highest);
void outline_exam(struct outline *job);
void outline_rubric(struct outline *job);
bool outline_is_rubric_header(struct outline *job, const struct line *line);
/* What a line plainly states: a pass mark or NULL, and the vignettes to answer or 0. */
const char *outline_stated_pass(struct outline *job, const struct line *line);
int outline_stated_answers(struct outline *job, const struct line *line);
bool outline_begins_vignette(const struct line *line);

#endif
