/* Converts a reader's sheet of scores and notes between three shapes: the posted fields, a `struct desk_sheet`, and the
 * SeatSheet message.  A desk_sheet borrows its texts from its source.  `form` is the exam form with its criteria, not
 * the HTML form.  A "mark" is the highlighted ranges and the note of one paragraph.  Mistakes are collected as
 * "findings", so that the page can show them all at once.  See SPEC.md, "A seat" and "Pages". */
#include "desk_view.h"

#include "page_merge.h"

#include <stdlib.h>
#include <string.h>

enum { RANGES_MAX = 400, MARKS_BYTES_MAX = 20000 };

static void clear(struct desk_sheet *sheet)
{
    *sheet = (struct desk_sheet){.remarks = "", .feedback = "", .committee_note = ""};
    for (int i = 0; i < WF_EXAM_CRITERIA_MAX; i++) {
        sheet->points[i] = DESK_SEAT_NO_POINTS;
        sheet->notes[i] = "";
    }
}

static void add_finding(struct desk_findings *findings, const char *field, const char *text)
{
    if (findings->count < DESK_FINDINGS_MAX)
        findings->rows[findings->count++] = (struct desk_finding){.field = field, .text = text};
}

static const char *after_prefix(const char *name, const char *prefix)
{
    size_t length = strlen(prefix);
    return strncmp(name, prefix, length) == 0 ? name + length : NULL;
}

static bool read_points(const char *text, int32_t *points)
{
    size_t digits = strspn(text, "0123456789");
    if (!digits || digits > 4 || text[digits])
        return false;
    *points = (int32_t)strtol(text, NULL, 10);
    return true;
}

static void take_score(const struct wf_exam_form *form, const char *id, const char *value,
                       struct desk_sheet *sheet, struct desk_findings *findings)
{
    int32_t index = wf_exam_criterion_find(form, id), points = DESK_SEAT_NO_POINTS;
    if (index < 0 || sheet->points[index] != DESK_SEAT_NO_POINTS) {
        add_finding(findings, "", TEXT_SCORE_UNKNOWN);
        return;
    }
    const struct wf_exam_criterion *criterion = &form->criteria[index];
    if (!read_points(value, &points) || points < criterion->min || points > criterion->max)
        add_finding(findings, criterion->id, TEXT_SCORE_OUTSIDE);
    else
        sheet->points[index] = points;
}

/* The mark of a field such as "passage:3", or NULL. */
static struct desk_mark *mark_of(struct desk_sheet *sheet, const char *name, const char *prefix)
{
    const char *digits = after_prefix(name, prefix);
    int32_t number = 0;
    return digits && read_points(digits, &number) && number >= 1 && number <= DESK_MARKS_MAX
               ? &sheet->marks[number - 1]
               : NULL;
}

static bool take_mark(const char *name, const char *value, struct desk_sheet *sheet)
{
    struct desk_mark *noted = mark_of(sheet, name, "passage:");
    struct desk_mark *marked = mark_of(sheet, name, "mark:");
    size_t length = strspn(value, "0123456789,-");
    if (noted)
        noted->note = value;
    else if (marked && length <= RANGES_MAX && !value[length])
        marked->ranges = value;
    else
        return false;
    return true;
}

/* Form fields that are not part of the sheet. */
static bool is_about_the_page(const char *name)
{
    static const char *const names[] = {
        "do", "csrf", "text_version", "sheet_version", PAGE_SEEN_FIELD, NULL};
    for (const char *const *at = names; *at; at++)
        if (strcmp(name, *at) == 0)
            return true;
    return false;
}

/* A blank text would count as feedback, and ask the chief reader to edit it. */
static const char *unless_blank(const char *text)
{
    return text[strspn(text, " \t\r\n")] ? text : "";
}

static void take(const struct wf_exam_form *form, const char *name, const char *value,
                 struct desk_sheet *sheet, struct desk_findings *findings)
{
    const char *id;
    if (is_about_the_page(name) || take_mark(name, value, sheet))
        return;
    if (strcmp(name, "remarks") == 0) {
        sheet->remarks = value;
    } else if (strcmp(name, "feedback") == 0) {
        sheet->feedback = unless_blank(value);
    } else if (strcmp(name, "committee_note") == 0) {
        sheet->committee_note = unless_blank(value);
    } else if ((id = after_prefix(name, "score:")) != NULL) {
        take_score(form, id, value, sheet, findings);
    } else if ((id = after_prefix(name, "note:")) != NULL &&
               wf_exam_criterion_find(form, id) >= 0) {
        sheet->notes[wf_exam_criterion_find(form, id)] = value;
    } else if (strcmp(name, "comment") == 0 && wf_exam_comment_find(form, value) >= 0) {
        sheet->comments |= UINT64_C(1) << wf_exam_comment_find(form, value);
    } else { /* never echo an unknown name */
        add_finding(findings, "", TEXT_FIELD_UNKNOWN);
    }
}

void desk_sheet_from_post(const struct wf_exam_form *form, json_t *post, struct desk_sheet *sheet,
                          struct desk_findings *findings)
{
    clear(sheet);
    for (void *at = json_object_iter(post); at; at = json_object_iter_next(post, at)) {
        const json_t *values = json_object_iter_value(at);
        for (size_t i = 0; i < json_array_size(values); i++)
            take(form, json_object_iter_key(at), json_string_value(json_array_get(values, i)),
                 sheet, findings);
    }
}

void desk_sheet_from_message(const struct wf_exam_form *form, const Endorse__V1__SeatSheet *from,
                             struct desk_sheet *sheet)
{
    clear(sheet);
    for (size_t i = 0; from && i < from->n_scores; i++) {
        int32_t index = wf_exam_criterion_find(form, from->scores[i]->criterion);
        if (index < 0)
            continue;
        sheet->points[index] = from->scores[i]->points;
        sheet->notes[index] = from->scores[i]->remark;
    }
    for (size_t i = 0; from && i < from->n_comments; i++) {
        int32_t index = wf_exam_comment_find(form, from->comments[i]);
        if (index >= 0)
            sheet->comments |= UINT64_C(1) << index;
    }
    if (from) {
        sheet->remarks = from->remarks;
        sheet->feedback = from->feedback;
        sheet->committee_note = from->committee_note;
    }
    desk_sheet_keep(from, sheet);
}

/* Fills in from the stored draft what a post may lack: the marks, and the answer that the writer is unknown. */
void desk_sheet_keep(const Endorse__V1__SeatSheet *stored, struct desk_sheet *sheet)
{
    sheet->writer_unknown = stored && stored->writer_unknown;
    for (size_t i = 0; stored && i < stored->n_marks; i++) {
        const Endorse__V1__SheetMark *from = stored->marks[i];
        if (from->paragraph < 1 || from->paragraph > DESK_MARKS_MAX)
            continue;
        struct desk_mark *mark = &sheet->marks[from->paragraph - 1];
        mark->ranges = mark->ranges ? mark->ranges : from->ranges;
        mark->note = mark->note ? mark->note : from->note;
    }
}

static void put_field(json_t *fields, const char *prefix, const char *id, json_t *value)
{
    g_autofree char *name = g_strconcat(prefix, id, NULL);
    wf_put(fields, name, value);
}

json_t *desk_sheet_fields(const struct wf_exam_form *form, const struct desk_sheet *sheet)
{
    json_t *fields = json_pack("{s:s s:s s:s s:[]}", "remarks", sheet->remarks, "feedback",
                               sheet->feedback, "committee_note", sheet->committee_note, "comment");
    for (int32_t i = 0; i < form->criterion_count; i++) {
        put_field(fields, "score:", form->criteria[i].id,
                  json_string(
                      sheet->points[i] == DESK_SEAT_NO_POINTS ? "" : wf_number(sheet->points[i])));
        put_field(fields, "note:", form->criteria[i].id, json_string(sheet->notes[i]));
    }
    for (int32_t i = 0; i < form->comment_count; i++)
        if (sheet->comments >> i & 1)
            wf_append(json_object_get(fields, "comment"), json_string(form->comments[i].id));
    for (int i = 0; i < DESK_MARKS_MAX; i++) {
        const struct desk_mark *mark = &sheet->marks[i];
        put_field(fields, "passage:", wf_number(i + 1), json_string(mark->note ? mark->note : ""));
        put_field(fields, "mark:", wf_number(i + 1), json_pack("[s*]", mark->ranges));
    }
    return fields;
}

static size_t length_of(const char *text)
{
    return text ? strlen(text) : 0;
}

static bool marks_fit(const struct desk_sheet *sheet)
{
    size_t bytes = 0;
    for (const struct desk_mark *mark = sheet->marks; mark < sheet->marks + DESK_MARKS_MAX;
         mark++) {
        if (length_of(mark->note) > WF_EXAM_REMARK_MAX)
            return false;
        bytes += length_of(mark->note) + length_of(mark->ranges);
    }
    return bytes <= MARKS_BYTES_MAX;
}

static bool has_finding(const struct desk_findings *findings, const char *field)
{
    for (size_t i = 0; i < findings->count; i++)
        if (strcmp(findings->rows[i].field, field) == 0)
            return true;
    return false;
}

void desk_sheet_check(const struct wf_exam_form *form, const struct desk_sheet *sheet, bool draft,
                      struct desk_findings *findings)
{
    for (int32_t i = 0; i < form->criterion_count; i++) {
        if (!draft && sheet->points[i] == DESK_SEAT_NO_POINTS &&
            !has_finding(findings, form->criteria[i].id))
            add_finding(findings, form->criteria[i].id, TEXT_SCORE_MISSING);
        if (strlen(sheet->notes[i]) > WF_EXAM_REMARK_MAX)
            add_finding(findings, form->criteria[i].id, TEXT_NOTE_LONG);
    }
    if (strlen(sheet->remarks) > WF_EXAM_REMARKS_MAX)
        add_finding(findings, "remarks", TEXT_NOTES_LONG);
    if (strlen(sheet->feedback) > WF_READER_FEEDBACK_MAX)
        add_finding(findings, "feedback", TEXT_FEEDBACK_LONG);
    if (strlen(sheet->committee_note) > WF_COMMITTEE_NOTE_MAX)
        add_finding(findings, "committee_note", TEXT_COMMITTEE_NOTE_LONG);
    if (!marks_fit(sheet))
        add_finding(findings, "", TEXT_PASSAGE_LONG);
}

static void add_marks(const struct desk_sheet *sheet, struct desk_sheet_message *message)
{
    message->sheet.marks = message->mark_list;
    for (uint32_t i = 0; i < DESK_MARKS_MAX; i++) {
        const struct desk_mark *mark = &sheet->marks[i];
        Endorse__V1__SheetMark *row = &message->marks[i];
        endorse__v1__sheet_mark__init(row);
        row->paragraph = i + 1;
        row->ranges = mark->ranges;
        row->note = mark->note;
        if (length_of(mark->ranges) || length_of(mark->note))
            message->mark_list[message->sheet.n_marks++] = row;
    }
}

void desk_sheet_to_message(const struct wf_exam_form *form, const struct desk_sheet *sheet,
                           struct desk_sheet_message *message)
{
    endorse__v1__seat_sheet__init(&message->sheet);
    message->sheet.scores = message->score_list;
    message->sheet.comments = message->comments;
    message->sheet.remarks = sheet->remarks;
    message->sheet.writer_unknown = sheet->writer_unknown;
    add_marks(sheet, message);
    for (int32_t i = 0; i < form->criterion_count; i++) {
        Endorse__V1__SheetScore *score = &message->scores[i];
        endorse__v1__sheet_score__init(score);
        score->criterion = form->criteria[i].id;
        score->points = sheet->points[i];
        score->remark = sheet->notes[i];
        message->score_list[message->sheet.n_scores++] = score;
    }
    for (int32_t i = 0; i < form->comment_count; i++)
        if (sheet->comments >> i & 1)
            message->comments[message->sheet.n_comments++] = form->comments[i].id;
}
