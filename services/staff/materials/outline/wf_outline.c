/* wf_outline_convert() turns an outline, the fields that someone typed for a material such as a rating form, into the
 * text that the material's parser reads.  It calls the converter for the kind, and the rest of this file is what the
 * converters share: checks of size, quoting for libconfuse, and "findings".  A finding names a line, and is a
 * problem, which withholds the text, a note that the line was not used, or a notice to check it. */
#include "outline.h"

#include "wf_materials.h"

enum { QUOTE_MAX = 60, LINES_MAX = 2000, SIGNS_MAX = 1000, FINDINGS_MAX = 2 * LINES_MAX };

/* Findings stay in the order of their lines. */
static size_t index_for(const json_t *findings, const struct line *line)
{
    FOR_EACH_IN (finding, findings) {
        if (wf_number_in(finding, "line") > line->number &&
            strcmp(wf_text_in(finding, "field"), line->field) == 0)
            return finding_at;
    }
    return json_array_size(findings);
}

void outline_report(json_t *findings, const struct line *line, const char *text,
                    const struct wf_value *values, size_t count)
{
    if (json_array_size(findings) == FINDINGS_MAX)
        return;
    glong length = g_utf8_strlen(line->whole, -1);
    g_autofree char *start = g_utf8_substring(line->whole, 0, MIN(length, QUOTE_MAX));
    json_t *finding = json_pack("{s:s s:i s:s+}", "field", line->field, "line", line->number,
                                "quote", start, length > QUOTE_MAX ? "…" : "");
    wf_put_formatted_values(finding, "message", text, values, count);
    (void)json_array_insert_new(findings, index_for(findings, line), finding);
}

void outline_count(struct outline *job, size_t count, const char *one, const char *many)
{
    if (count)
        wf_append(job->counts, json_string(wf_counted(count, one, many)));
}

/* Refuses a field with too many lines, or with too many separators (`signs`) in one line. The time to split a line
 * grows with the square of its parts. */
static bool check_field_size(struct outline *job, const char *field)
{
    struct line line = {.field = field, .whole = "", .number = 1};
    int signs = 0;
    for (const char *at = outline_clean(job, wf_text_in(job->typed, field)); *at; at++) {
        line.number += *at == '\n' && at[1];
        signs = *at == '\n' ? 0 : signs + (strchr("|\t,;=\"", *at) != NULL);
        if (signs > SIGNS_MAX) {
            problem_report(job, &line, TEXT_OUTLINE_LONG_LINE);
            return false;
        }
    }
    if (line.number > LINES_MAX)
        problem_report(job, FIELD(field), TEXT_OUTLINE_TOO_MANY,
                       {"count", wf_counted(line.number, "line", "lines")},
                       {"max", wf_number(LINES_MAX)});
    return line.number <= LINES_MAX;
}

bool outline_check_size(struct outline *job)
{
    size_t bytes =
        json_dumpb(job->typed, NULL, 0, JSON_COMPACT) + job->text->len + job->spanish->len;
    const char *field;
    json_t *value;
    if (bytes > WF_MATERIAL_BYTES_MAX) {
        problem_report(job, FIELD("outline"), TEXT_OUTLINE_TOO_LARGE,
                       {"percent", wf_number(100 - 100 * (size_t)WF_MATERIAL_BYTES_MAX / bytes)});
        return false;
    }
    json_object_foreach((json_t *)job->typed, field, value)
    {
        if (!check_field_size(job, field))
            return false;
    }
    return true;
}

const char *outline_check_length(struct outline *job, const struct line *line, const char *what,
                                 const char *text, size_t max)
{
    if (strlen(text) > max)
        problem_report(job, line, TEXT_OUTLINE_TOO_LONG, {"what", what},
                       {"excess", wf_counted(strlen(text) - max, "character", "characters")});
    return text;
}

bool outline_is_paper_blank(const struct line *line)
{
    if (line->type != LINE_TEXT && line->type != LINE_ROW)
        return false;
    if (outline_matches("^(?:(?:\\S+ )?(?:name|date|signature|applicant):|[_ |-])++$", line->whole))
        return true;
    return outline_matches("sign|name|date|firma|nombre|fecha|comment|title", line->whole) &&
           outline_matches("^(?:[^_,.]{1,40}+__[ /_]*+)+$", line->whole);
}

bool outline_is_page_number(const struct line *line)
{
    return outline_matches("^(?:(?:page|página) \\d+(?: ?(?:of|de|/) ?\\d+)?|- \\d+ -)$",
                           line->whole) ||
           (line->type == LINE_TEXT &&
            outline_matches("^.{1,80} (?-i:Page|Página) \\d+ (?:of|de) \\d+$", line->whole));
}

bool outline_is_answer_row(const struct line *line)
{
    if (line->type == LINE_ROW)
        return outline_matches("^(?:[ |]*+" BOX " ?\\w[^|]*+){2,}+[ |]*$", line->text);
    return (line->type == LINE_TEXT || line->type == LINE_ITEM) &&
           outline_matches("^(?:(?:\\d ){2,10}(?:\\d|\\?|n/?[ao])$|(?:\\d ?|yes )?" BOX
                           "(?: ?(?:\\d|n/?[ao])?$|.*" BOX "))",
                           line->text);
}

bool outline_skips(struct outline *job, const struct line *line)
{
    if (line->type == LINE_TITLE)
        unused_report(job, line, TEXT_OUTLINE_OTHER_TITLE);
    else if (outline_is_paper_blank(line))
        unused_report(job, line, TEXT_OUTLINE_PAPER_ONLY);
    else if (outline_is_page_number(line))
        unused_report(job, line, TEXT_OUTLINE_PAGE_NUMBER);
    else
        return false;
    return true;
}

const char *outline_title(struct outline *job, const char *field, size_t max)
{
    const char *title = outline_field(job, field);
    if (!title[0])
        problem_report(job, FIELD(field), TEXT_OUTLINE_NO_TITLE);
    return outline_check_length(job, FIELD(field), TEXT_OUTLINE_THE_TITLE, title, max);
}

bool outline_has_spanish(struct outline *job)
{
    bool has_text = outline_field(job, "spanish")[0];
    if (!has_text &&
        (outline_field(job, "spanishTitle")[0] || outline_field(job, "spanishScale")[0]))
        unused_report(job, FIELD("spanish"), TEXT_OUTLINE_NO_SPANISH);
    return has_text;
}

bool outline_check_same(struct outline *job, const struct line *line, const char *what,
                        size_t english, size_t spanish)
{
    if (english != spanish)
        problem_report(job, line, TEXT_OUTLINE_OTHER_STRUCTURE, {"what", what},
                       {"english", wf_number(english)}, {"spanish", wf_number(spanish)});
    return english == spanish;
}

/* Without its backslash, libconfuse would replace "${NAME}" from the environment. */
static void quote(GString *out, const char *text)
{
    g_string_append_c(out, '"');
    for (; *text; text++) {
        if (strchr("\"\\$", *text))
            g_string_append_c(out, '\\');
        g_string_append_c(out, *text);
    }
    g_string_append_c(out, '"');
}

void outline_write(GString *out, const char *key, const char *text)
{
    if (!text[0])
        return;
    g_string_append_printf(out, "%s = ", key);
    quote(out, text);
    g_string_append_c(out, '\n');
}

void outline_write_more(GString *out, const char *key, const char *text)
{
    g_string_append_printf(out, "%s += {", key);
    quote(out, text);
    g_string_append(out, "}\n");
}

json_t *wf_outline_convert(enum wf_material_kind kind, const json_t *typed)
{
    static void (*const generate[WF_MATERIAL_KINDS])(struct outline *) = {
        [WF_MATERIAL_ETHICS] = outline_prose,
        [WF_MATERIAL_AGREEMENT] = outline_prose,
        [WF_MATERIAL_COMPETENCIES] = outline_competencies,
        [WF_MATERIAL_RATING] = outline_rating,
        [WF_MATERIAL_EXAM] = outline_exam};
    struct outline job = outline_open(kind, typed);
    if (outline_check_size(&job)) {
        generate[kind](&job);
        outline_report_guesses(&job);
        (void)outline_check_size(&job);
    }
    bool is_sound = json_array_size(job.problems) == 0;
    json_t *result =
        json_pack("{s:s s:s s:O s:O s:O s:O}", "text", is_sound ? job.text->str : "", "spanish",
                  is_sound ? job.spanish->str : "", "problems", job.problems, "unused", job.unused,
                  "notices", job.notices, "counts", job.counts);
    outline_close(&job);
    return result;
}
