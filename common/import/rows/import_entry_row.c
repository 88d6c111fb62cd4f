/* Reads one row of an imported list of memberships, payments, or hours; import_fact_read() is the entry point.  This
 * file reads the dates, and for hours their amount and their kind, the "topic", such as training or reflective
 * supervision.  import_payment_row.c reads the rest of a payment.  What is unclear becomes a question for the
 * coordinator.  The import_pasted_* functions tell the kind of hours that people paste into their own pages. */
#include "import_person_and_events.h"
#include "import_reading.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

static void read_period(const struct import_reading *reading, struct import_row *row)
{
    unsigned before = row->questions;
    row->until = 0;
    import_day_cell(reading, row, IMPORT_DATE, &row->on);
    row->until = row->until ? row->until : row->on; /* A range has set its last day. */
    if (*import_cell(reading, row->index, IMPORT_UNTIL))
        import_day_cell(reading, row, IMPORT_UNTIL, &row->until);
    if (row->questions == before && row->until < row->on)
        import_ask_cell(reading, row, IMPORT_UNTIL, "days-reversed", TEXT_CORRECT_CELL,
                        TEXT_FACT_REVERSED);
    if (row->questions == before && row->until > reading->answers->today)
        import_ask_cell(reading, row,
                        row->on > reading->answers->today ? IMPORT_DATE : IMPORT_UNTIL,
                        "day-implausible", TEXT_CORRECT_CELL, TEXT_FACT_IN_FUTURE);
}

/* Whether the title suggests a kind of hours that the rules count separately, such as diversity. */
static bool names_other_topic(const char *title, enum import_topic topic)
{
    g_autofree char *words = import_words(title);
    if (topic == IMPORT_SUPERVISION)
        return import_has_any(words, "peer|peers") ||
               (import_has_any(words, "clinical|administrative|licensure") &&
                !import_has_any(words, "reflective|rsc"));
    return topic == IMPORT_TRAINING &&
           import_has_any(words, "dei|deib|deia|edi|jedi|diversity|equity|inclusion|racism|"
                                 "antiracism|racist|antiracist|racial|bias|cultural|culturally|"
                                 "reflective|rsc|rs c|reviewing|reviewer|advising|advisor|"
                                 "diversidad|equidad|inclusión|racismo|reflexiva");
}

enum import_topic import_pasted_topic(const char *cell, const char *title)
{
    enum import_topic topic = import_topic_read(cell);
    if (topic == IMPORT_DIVERSITY || topic == IMPORT_PROVIDING)
        return topic;
    return topic > IMPORT_TRAINING || names_other_topic(cell, IMPORT_TRAINING) ||
                   names_other_topic(title, IMPORT_TRAINING)
               ? IMPORT_NO_TOPIC
               : IMPORT_TRAINING;
}

/* A title means supervision only if it says nothing more, unlike that of a training about it. */
enum import_topic import_pasted_kind(const char *cell, const char *title)
{
    g_autofree char *words = import_words(cell[0] ? cell : title);
    enum import_topic topic = import_topic_read(cell);
    if (import_has_only(words, "supervision|consultation|rsc|supervisión",
                        "reflective|reflexiva|individual|group|monthly|weekly|session"))
        return IMPORT_SUPERVISION;
    return topic == IMPORT_TRAINING ? import_pasted_topic(cell, title) : topic;
}

static void ask_topic(const struct import_reading *reading, struct import_row *row,
                      const char *code, const char *scope, const char *about, const char *text)
{
    import_ask_cell(reading, row, IMPORT_TOPIC, code, "", text);
    import_ask_for_all(reading, scope, about, "Training\" (or RSC, DEI, leave-out, ...)");
}

/* A title is no proof of the kind, so it is one question for all rows of that kind and title. */
static void judge_title(const struct import_reading *reading, struct import_row *row)
{
    if (!names_other_topic(row->title, row->topic))
        return;
    const char *kind = import_topic_name(row->topic),
               *title = import_short(reading->list, row->title, 200),
               *about = import_format_text(reading->list, "{{kind}} titled {{title}}",
                                           {"kind", kind}, {"title", title}),
               *meant = import_answer_for(reading, "topic-unclear", about);
    if (g_strcmp0(meant, IMPORT_LEAVE_OUT) == 0)
        import_leave_out(row, TEXT_OUT_ASKED);
    else if (meant && import_topic_read(meant))
        row->topic = import_topic_read(meant);
    else
        ask_topic(reading, row, "topic-unclear", NULL, about,
                  import_format_text(reading->list, TEXT_TITLE_NAMES_KIND, {"kind", kind},
                                     {"title", title}));
}

/* An attendance list has no column for the kind, so one answer is for all rows with the same title.  An answer for
 * the whole list never makes supervision of a row with a title. */
static void read_topic(const struct import_reading *reading, struct import_row *row)
{
    const char *text =
        import_short(reading->list, import_cell(reading, row->index, IMPORT_TOPIC), 200);
    const char *shown = *text ? text : import_short(reading->list, row->title, 200);
    const char *scope = *text ? "kind" : *shown ? "title" : "list";
    const char *about = *shown ? shown : "kind of hours",
               *meant = import_answer_for(reading, scope, about),
               *for_all = *text ? NULL : import_answer_for(reading, "list", "kind of hours");
    if (!meant && for_all && import_topic_read(for_all) < IMPORT_SUPERVISION)
        meant = for_all;
    row->topic = import_topic_read(meant ? meant : text);
    if (g_strcmp0(meant, IMPORT_LEAVE_OUT) == 0)
        import_leave_out(row, TEXT_OUT_ASKED);
    if (!row->topic)
        ask_topic(reading, row, "topic-unknown", scope, about,
                  import_format_text(reading->list, TEXT_BAD_TOPIC, {"text", shown}));
    else if (*text || !import_answer_for(reading, scope, about))
        judge_title(reading, row);
    if (row->topic >= IMPORT_SUPERVISION)
        row->provider = import_cell(reading, row->index, IMPORT_PROVIDER);
    else if (row->topic && *import_cell(reading, row->index, IMPORT_PROVIDER))
        import_remark(reading->list, row->number, TEXT_UNUSED_PROVIDER);
    if (row->topic == IMPORT_SUPERVISION && !*row->provider)
        import_add_note(reading->list, row, TEXT_NO_PROVIDER);
}

/* Asks whether the two digits after the point are minutes: "1.30" may be an hour and a half. Only multiples of 5
 * below 60 raise the question, except for "1.25" and "1.50". Once there is an answer, it applies to all from .01
 * to .59. */
static void read_point(const struct import_reading *reading, struct import_row *row,
                       const char *text)
{
    const char *point = text + strspn(text, "0123456789"), *about = "hours with a point";
    int32_t part = row->hundredths % 100;
    if ((*point != '.' && *point != ',') || strspn(point + 1, "0123456789") != 2 || part == 0 ||
        part >= 60 ||
        (!import_answer_or_last(
             reading, &(struct import_question){.code = "unit-unclear", .about = about}) &&
         (part % 5 != 0 || part % 25 == 0)))
        return;
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "unit-unclear",
            .about = about,
            .text = import_format_text(reading->list, TEXT_WHICH_POINT, {"text", text}),
            .choices = {{"decimal", TEXT_AS_DECIMAL}, {"minutes", TEXT_AS_MINUTES}}});
    if (g_strcmp0(answer, "minutes") == 0)
        row->hundredths += (part * 100 + 30) / 60 - part;
}

/* Asks what a bare number means: how many hours make a unit if the heading's `words` name units, and otherwise
 * what its point means. A cell that names its own unit is clear. */
static void read_unit(const struct import_reading *reading, struct import_row *row,
                      const char *words, const char *text)
{
    const char *heading = import_heading(reading, IMPORT_AMOUNT);
    bool is_units = import_is_units(words);
    if (!is_units && !import_has_any(words, "minutes|min|mins") && !strpbrk(text, "mM"))
        read_point(reading, row, text);
    if (!is_units || text[strspn(text, "0123456789.,/ ")])
        return;
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "unit-unclear",
            .about = "hours per unit",
            .text = import_format_text(reading->list, TEXT_WHICH_UNIT, {"column", heading}),
            .choices = {{"1", TEXT_ONE_HOUR}, {"10", TEXT_TEN_HOURS}}});
    if (g_strcmp0(answer, "10") == 0)
        row->hundredths *= 10;
}

static void read_hours(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_amount_cell(reading, row);
    g_autofree char *heading = import_words(import_heading(reading, IMPORT_AMOUNT));
    struct wf_plausible_hours plausible = {.is_minutes =
                                               import_has_any(heading, "minutes|min|mins")};
    struct wf_typed typed = wf_typed_hours(text, plausible, NULL);
    row->hundredths = typed.hundredths;
    if (!row->hundredths)
        import_take(reading, row, IMPORT_AMOUNT, "number-invalid", "", &typed);
    else
        read_unit(reading, row, heading, text);
    read_topic(reading, row);
    /* What is plausible depends on the days, the unit, and the kind, so those questions come first. */
    if (row->questions || row->is_left_out)
        return;
    plausible.of = row->topic < IMPORT_SUPERVISION ? WF_HOURS_TRAINING : WF_HOURS_SUPERVISION;
    plausible.days = (struct wf_range){row->on, row->until};
    typed = wf_typed_judge_hours(row->hundredths, plausible, NULL);
    import_take(reading, row, IMPORT_AMOUNT, "hours-implausible", "{{value}} hours", &typed);
}

/* Leaves out a row without an end date, since a membership program exports nonmembers too. */
static void read_membership(const struct import_reading *reading, struct import_row *row)
{
    if (!*import_cell(reading, row->index, IMPORT_UNTIL) && !reading->answers->until)
        import_leave_out(row, TEXT_OUT_NO_MEMBER);
    else
        import_day_cell(reading, row, IMPORT_UNTIL, &row->until);
}

/* Leaves out a row whose cells all equal those of an earlier row. Two rows with the same facts both count if any
 * cell differs, such as the title of a training. `reading->persons` serves as the set of rows seen. */
static void judge_repeat(struct import_reading *reading, struct import_row *row)
{
    GString *cells = g_string_new(NULL);
    for (size_t i = 0; i < wf_table_cells(reading->table, row->index); i++)
        (void)g_string_append(g_string_append_c(cells, '\t'),
                              wf_table_cell(reading->table, row->index, i));
    if (!g_hash_table_insert(reading->persons, g_string_free(cells, FALSE), NULL))
        import_leave_out(row, TEXT_OUT_REPEATED);
}

/* A total may carry the name and date of the row above it.  A row with another question gets this one afterward. */
static void judge_total(const struct import_reading *reading, struct import_row *row)
{
    for (size_t i = 0; i < wf_table_cells(reading->table, row->index); i++) {
        const char *text = wf_table_cell(reading->table, row->index, i);
        g_autofree char *words = import_words(text);
        if (row->is_left_out || row->questions || strchr(text, '@') ||
            !import_has_any(words, IMPORT_TOTALS))
            continue;
        const char *heading = import_column_title(reading->table, reading->list, i);
        (void)import_confirm(
            reading, row, "total-unclear", import_form(reading, heading, text),
            import_format_text(reading->list, TEXT_MAY_BE_TOTAL,
                               {"seen", import_format_column_quote(reading, heading, text)}));
    }
}

void import_fact_read(struct import_reading *reading, struct import_row *row)
{
    enum import_kind kind = reading->answers->kind;
    row->title = import_cell(reading, row->index, IMPORT_TITLE);
    g_autofree char *title_heading = import_words(import_heading(reading, IMPORT_TITLE));
    row->has_check_number =
        import_has_any(title_heading, "check|cheque|chk|ck") && import_is_reference(row->title);
    if (kind == IMPORT_MEMBERSHIPS)
        read_membership(reading, row);
    else
        read_period(reading, row);
    if (kind == IMPORT_HOURS) {
        read_hours(reading, row);
        import_times_read(reading, row);
    }
    if (kind == IMPORT_PAYMENTS)
        import_payment_read(reading, row);
    else
        import_status_read(reading, row);
    if (kind != IMPORT_MEMBERSHIPS)
        judge_total(reading, row);
    if (!row->is_left_out)
        judge_repeat(reading, row);
    g_array_append_val(reading->list->rows, *row);
}
