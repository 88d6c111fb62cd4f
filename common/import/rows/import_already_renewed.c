/* Moves the renewal date of someone who has already renewed, while their list still shows the old date.  A cell such as
 * "Yes" under "Renewed for 2028?" may also mean an older renewal, so only the coordinator's answer moves a date.
 *
 * A cell that is a question anyway gets one more answer there.  A cell that passes for a good status is asked about
 * here, once the row's date is known, and only if the answer would move that date. */
#include "import_reading.h"

#include "wf_locale.h"

#include <stdlib.h>
#include <string.h>

#include "import_reading_texts.def"

/* Without a year, "already renewed" is about a renewal that is due within this many months, or was due before. */
enum { SEASON_MONTHS = 6 };

bool import_may_say_renewed(const char *text)
{
    g_autofree char *words = import_words(text);
    return import_has_any(words, "renewed|renewal") &&
           !import_has_any(words, "no|not|never|false|empty|membership|dues|license|auto");
}

bool import_renewed_is_column(const struct import_reading *reading, size_t index)
{
    const char *heading = wf_table_cell(reading->table, reading->list->header, index);
    g_autofree char *words = import_words(heading);
    return reading->answers->kind == IMPORT_ENDORSEMENTS && import_has_any(words, "renewed") &&
           import_may_say_renewed(heading) && import_status_is_good(reading, index, "yes");
}

/* The year in "renewed for 2028", the later one in "for 2027-28", or 0. */
static int32_t year_named(const char *text)
{
    g_autofree char *words = import_words(text);
    g_auto(GStrv) each = g_strsplit(g_strstrip(words), " ", 0);
    for (char **word = each; word[0] && word[1]; word++) {
        long year = strtol(word[1], NULL, 10), next = word[2] ? strtol(word[2], NULL, 10) : 0;
        if (import_rank(*word, "for|through|thru|until") && year >= 2000 && year < 2100)
            return (int32_t)year + (next % 100 == (year + 1) % 100);
    }
    return 0;
}

/* Whether the row's date already includes the renewal for that year, or with 0 this season's. */
static bool is_covered(const struct import_reading *reading, wf_date until, int32_t year)
{
    if (year != 0 && until >= wf_date_from_civil((struct wf_civil){year, 12, 31}))
        return true;
    return wf_date_to_civil(until).year >= year &&
           until > wf_date_add_months(reading->answers->today, SEASON_MONTHS);
}

static wf_date one_cycle_later(const struct wf_association *policy, wf_date until)
{
    if (!policy)
        return wf_date_add_months(until, 12);
    const struct wf_edition *next = wf_policy_edition(policy, until + 1);
    if (wf_policy_next_due(wf_policy_edition(policy, until), until - 1) == until)
        return wf_policy_next_due(next, until);
    return wf_date_add_months(until,
                              12 * (next->renewal == WF_RENEWAL_FIXED ? next->cycle_years : 1));
}

void import_renewed_take(struct import_row *row, const char *seen, const char *answer)
{
    if (g_strcmp0(answer, IMPORT_AS_RENEWED) != 0 || row->already.is_said)
        return;
    row->already.is_said = true;
    row->already.year = year_named(seen);
}

void import_renewed_apply(const struct import_reading *reading, struct import_row *row)
{
    if (!row->already.is_said || row->already.is_applied || row->until == 0)
        return;
    row->already.is_applied = true;
    if (is_covered(reading, row->until, row->already.year)) {
        import_remark(reading->list, row->number, TEXT_RENEWAL_COVERED);
        return;
    }
    wf_date listed = row->until;
    row->until = one_cycle_later(reading->answers->policy, listed);
    row->is_renewing = false;
    import_remark(reading->list, row->number,
                  import_format_text(reading->list, TEXT_RENEWAL_ADDED,
                                     {"listed", wf_day(import_locale_of(reading), listed)},
                                     {"until", wf_day(import_locale_of(reading), row->until)}));
}

/* Asks about the bare word "renewed", or about a cell that `is_yes` under a heading with that word. */
static void ask(const struct import_reading *reading, struct import_row *row, const char *heading,
                const char *text, bool is_yes)
{
    g_autofree char *words = import_words(text);
    if (row->questions || row->is_left_out || row->already.is_said ||
        !(import_rank(words, "renewed") || is_yes))
        return;
    const char *seen = import_format_column_quote(reading, heading, text),
               *about = import_form(reading, heading, text);
    if (!import_may_say_renewed(about) || is_covered(reading, row->until, year_named(seen)))
        return;
    const struct import_question question = {
        .code = "renewal-unclear",
        .about = about,
        .text = import_format_text(reading->list, TEXT_MAY_HAVE_RENEWED, {"seen", seen}),
        .choices = {{IMPORT_AS_RENEWED, TEXT_AS_RENEWED}, {"import", TEXT_KEEP_DATE}}};
    import_renewed_take(row, seen, import_choose(reading, row, &question));
}

void import_renewed_read(const struct import_reading *reading, struct import_row *row)
{
    if (row->standing == IMPORT_ACTIVE && row->until != 0) {
        for (size_t index = 0; index < wf_table_cells(reading->table, row->index); index++) {
            const char *text = wf_table_cell(reading->table, row->index, index);
            if (*text)
                ask(reading, row, import_column_title(reading->table, reading->list, index), text,
                    import_renewed_is_column(reading, index) &&
                        import_status_is_good(reading, index, text));
        }
        ask(reading, row, IMPORT_COMMENT, wf_table_comment(reading->table, row->index), false);
        if (reading->addition)
            ask(reading, row, TEXT_AFTER_NAME, reading->addition, false);
    }
    import_renewed_apply(reading, row);
}
