/* Checks an imported list of hours against its times of day, as on a sign-in sheet or in Zoom's report.  The times are
 * not stored.  A row is a question if it claims more hours than lie between its two times, or if it overlaps another
 * row of the same person, since no one attends twice at once.  Times are minutes after midnight. */
#include "import_person_and_events.h"
#include "import_reading.h"
#include "wf_hours.h"

#include <string.h>

#include "import_times_texts.def"

enum { HALF_DAY = 12 * 60, DAWN = 7 * 60, ROUNDING_MINUTES = 5 };

void import_times_survey(struct import_reading *reading)
{
    static const char harmless[] =
        "time|sign|signed|check|checked|clock|log|at|of|first|last|session|utc";
    int32_t both = -1;
    reading->time_in = reading->time_out = -1;
    for (size_t index = wf_table_cells(reading->table, reading->list->header); index-- > 0;) {
        g_autofree char *words =
            import_words(wf_table_cell(reading->table, reading->list->header, index));
        bool is_own =
            import_has_any(words, "join|joined|in|arrival|arrived|leave|left|out|departure");
        /* The person's own times go before those of the session. */
        if (import_has_only(words, "join|joined|in|arrival|arrived|start|begin|from", harmless) &&
            (is_own || reading->time_in < 0))
            reading->time_in = (int32_t)index;
        else if (import_has_only(words, "leave|left|out|departure|end|finish|to", harmless) &&
                 (is_own || reading->time_out < 0))
            reading->time_out = (int32_t)index;
        else if (import_has_only(words, "time|times", "session|of|day"))
            both = (int32_t)index;
    }
    if (reading->time_in < 0 || reading->time_out < 0)
        reading->time_in = reading->time_out = both;
}

/* A sign-in sheet leaves out AM and PM, so its "1:00" is in the afternoon.  False: the row has no two times. */
static bool read_span(const struct import_reading *reading, size_t row, int32_t *from, int32_t *to)
{
    g_autoptr(GString) first =
        g_string_new(wf_table_cell(reading->table, row, (size_t)reading->time_in));
    const char *second = wf_table_cell(reading->table, row, (size_t)reading->time_out);
    if (reading->time_in == reading->time_out) {
        (void)g_string_replace(first, "–", "-", 1);
        (void)g_string_replace(first, " to ", "-", 1);
        char *dash = strchr(first->str, '-');
        if (!dash)
            return false;
        *dash = '\0';
        second = dash + 1;
    }
    bool is_from_sure = false, is_to_sure = false;
    *from = import_clock_read(first->str, &is_from_sure);
    *to = import_clock_read(second, &is_to_sure);
    if (*from < 0 || *to < 0)
        return false;
    /* A start without AM or PM is in the afternoon if that is still not after a sure end, or, without a sure end,
     * if it would be before DAWN. The end then moves forward until it is not before the start. */
    if (!is_from_sure && (is_to_sure ? *from + HALF_DAY <= *to : *from < DAWN))
        *from += HALF_DAY;
    while (*to < *from)
        *to += is_to_sure ? 2 * HALF_DAY : HALF_DAY;
    return true;
}

static const char *hours_in(struct import_list *list, int32_t hundredths)
{
    return g_string_chunk_insert_const(list->texts, wf_hundredths(hundredths, "hour", "hours"));
}

void import_times_read(const struct import_reading *reading, struct import_row *row)
{
    struct import_list *list = reading->list;
    int32_t from = 0, to = 0;
    if (reading->time_in < 0 || row->questions || row->is_left_out ||
        !read_span(reading, row->index, &from, &to))
        return;
    if (row->on == row->until) {
        row->times.from = from;
        row->times.to = to;
    }
    int32_t minutes = (to - from) * (row->until - row->on + 1);
    int64_t listed = ((int64_t)row->hundredths * 60 + 50) / 100;
    if (listed <= minutes + ROUNDING_MINUTES)
        return;
    const char *hours = hours_in(list, row->hundredths),
               *time = hours_in(list, (int32_t)wf_hundredths_of_minutes(minutes));
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "hours-above-times",
            .about =
                import_format_text(list, "{{listed}} minutes in {{time}}",
                                   {"listed", wf_number(listed)}, {"time", wf_number(minutes)}),
            .text = import_format_text(list, TEXT_ABOVE_TIMES, {"hours", hours}, {"time", time}),
            .choices = {{"import", import_format_text(list, TEXT_HOURS_RIGHT, {"hours", hours})},
                        {minutes ? "times" : NULL,
                         import_format_text(list, TEXT_TIMES_RIGHT, {"time", time})}}});
    if (g_strcmp0(answer, "times") != 0)
        return;
    row->hundredths = (int32_t)wf_hundredths_of_minutes(minutes);
    import_add_note(list, row, import_format_text(list, TEXT_BY_TIMES, {"time", time}));
}

/* ---- rows of one person at one time ---- */

static int64_t start_of(const struct import_row *row)
{
    return (int64_t)row->on * 2 * HALF_DAY + row->times.from;
}

static int64_t end_of(const struct import_row *row)
{
    return (int64_t)row->on * 2 * HALF_DAY + row->times.to;
}

/* Of two that begin together, the longer comes first, so that it stays whole. */
static int by_start(const void *left, const void *right)
{
    const struct import_row *one = *(void *const *)left, *other = *(void *const *)right;
    int order = strcmp(one->id, other->id);
    if (order)
        return order;
    if (start_of(one) != start_of(other))
        return start_of(one) < start_of(other) ? -1 : 1;
    return other->times.to - one->times.to;
}

static void judge_overlap(const struct import_reading *reading, struct import_row *row,
                          const struct import_row *before)
{
    struct import_list *list = reading->list;
    const char *answer =
        import_choose(reading, row,
                      &(struct import_question){
                          .code = "times-overlap",
                          .about = "overlapping times",
                          .text = import_format_text(list, TEXT_TIMES_OVERLAP,
                                                     {"row", wf_number(before->number)}),
                          .choices = {{"once", TEXT_COUNT_ONCE}, {"each", TEXT_COUNT_EACH}}});
    if (g_strcmp0(answer, "once") != 0)
        return;
    int32_t rest = (int32_t)wf_hundredths_of_minutes(MAX(end_of(row) - end_of(before), 0));
    if (rest == 0) {
        import_leave_out(
            row, import_format_text(list, TEXT_OUT_COUNTED, {"row", wf_number(before->number)}));
    } else if (rest < row->hundredths) {
        row->hundredths = rest;
        import_add_note(list, row,
                        import_format_text(list, TEXT_ONLY_REST, {"time", hours_in(list, rest)},
                                           {"row", wf_number(before->number)}));
    }
}

void import_times_judge(const struct import_answers *answers, struct import_list *list)
{
    g_autoptr(GPtrArray) rows = import_ready_rows(list);
    g_autoptr(GHashTable) meanings = import_answers_index(answers->readings);
    /* Of the person's rows so far, this one ends last. */
    const struct import_row *latest = NULL;
    g_ptr_array_sort(rows, by_start);
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        if (!row->times.to)
            continue;
        if (latest && strcmp(latest->id, row->id) != 0)
            latest = NULL;
        if (latest && start_of(row) < end_of(latest))
            judge_overlap(&(struct import_reading){.list = list, .meanings = meanings}, row,
                          latest);
        if (!row->is_left_out && (!latest || end_of(row) > end_of(latest)))
            latest = row;
    }
}
