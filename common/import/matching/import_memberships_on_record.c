/* Compares the memberships of an imported list with those on record.  It asks about a slip of the year, and whether
 * one began in time for a missed renewal. */
#include "import_entry_comparison.h"

#include "wf_member.h"

#include "import_row_texts.def"
#include "import_whose_texts.def"

static wf_date membership_of(const struct entry_comparison *comparison,
                             const struct import_row *row)
{
    return comparison->answers->kind == IMPORT_MEMBERSHIPS ? row->until : row->member_until;
}

struct import_missed import_missed_of(const json_t *standing)
{
    const json_t *missed = json_object_get(standing, "missed");
    return (struct import_missed){(wf_date)wf_number_in(missed, "through"),
                                  (wf_date)wf_number_in(missed, "memberBy"),
                                  wf_flag_in(missed, "lacksNoMore")};
}

/* Whether the person was a member by the day `by`: "yes" or "no", from the row's dates or an
 * answer. NULL if the row has that question, or is left out. */
static const char *was_member(const struct entry_comparison *comparison, struct import_row *row,
                              wf_date by)
{
    if (row->joined.first > by)
        return "no";
    if (row->joined.is_of_term && row->joined.last <= by &&
        row->joined.last > wf_date_add_months(row->whose.missed.through, -12))
        return "yes";
    char iso[WF_DATE_TEXT];
    wf_date_format(by, iso);
    return import_choose(
        &(struct import_reading){.list = comparison->list, .meanings = comparison->meanings}, row,
        &(struct import_question){
            .code = "member-in-time",
            .about = import_format_text(comparison->list, "row {{row}} member by {{date}}",
                                        {"row", wf_number(row->number)}, {"date", iso}),
            .text = import_format_text(comparison->list, TEXT_WAS_MEMBER,
                                       {"person", import_row_person(comparison->list, row)},
                                       {"date", format_day(comparison, by)}),
            .choices = {{"no", TEXT_MEMBER_LATER},
                        {"yes", row->whose.missed.lacks_no_more ? TEXT_MEMBER_ENDS_LAPSE
                                                                : TEXT_MEMBER_IN_TIME}}});
}

/* Checks whether the membership began in time for a missed renewal. Renewal assumes so unless it
 * gets a purchase date, so a late one is sent in `whose.bought`. */
static void judge_missed(const struct entry_comparison *comparison, struct import_row *row)
{
    const struct import_missed *missed = &row->whose.missed;
    if (!missed->through || membership_of(comparison, row) < missed->through)
        return;
    wf_date by = missed->member_by, today = comparison->answers->today;
    const char *answer = by ? was_member(comparison, row, by) : "yes";
    if (g_strcmp0(answer, "no") == 0) {
        row->whose.bought = row->joined.first > by ? MIN(row->joined.first, today) : today;
        import_add_note(comparison->list, row,
                        import_format_text(comparison->list, TEXT_LAPSE_STAYS,
                                           {"date", format_day(comparison, by)}));
    } else if (answer) {
        import_add_note(comparison->list, row,
                        missed->lacks_no_more ? TEXT_LAPSE_ENDS : TEXT_COUNTS_FOR_MISSED);
    }
}

/* A past last day is usual in a list, which may have former members.  It suggests a slip of the year if the row says
 * that the term was paid or began in the year after it.  False: the row has that question, or is left out. */
static bool is_year_sure(const struct entry_comparison *comparison, struct import_row *row)
{
    wf_date until = membership_of(comparison, row), began = row->joined.last;
    if (!row->joined.is_of_term || began > wf_date_add_months(until, 12))
        return true;
    struct wf_plausible_days plausible = {
        .first = began,
        .last = INT32_MAX,
        .if_early = import_format_text(comparison->list, TEXT_ENDS_BEFORE_START,
                                       {"date", format_day(comparison, began)})};
    struct wf_typed typed = wf_typed_judge_day(until, plausible, NULL);
    import_take(
        &(struct import_reading){.list = comparison->list, .meanings = comparison->meanings}, row,
        IMPORT_UNTIL, "day-implausible", "member through {{value}}", &typed);
    return !row->questions && !row->is_left_out;
}

/* Only a list of memberships can shorten a membership. A list of endorsed people only extends
 * it. */
static void compare_membership(const struct entry_comparison *comparison, struct import_row *row,
                               wf_date recorded_until)
{
    wf_date until = membership_of(comparison, row);
    if (comparison->answers->kind != IMPORT_MEMBERSHIPS) {
        row->whose.takes_membership = until > recorded_until;
        const char *note = import_format_text(
            comparison->list,
            until > recorded_until ? TEXT_MEMBERSHIP_TAKEN : TEXT_MEMBERSHIP_NOT_TAKEN,
            {"date", format_day(comparison, MAX(until, recorded_until))});
        if (until != recorded_until)
            import_add_note(comparison->list, row, note);
        if (until < recorded_until)
            row->whose.hint = note;
        return;
    }
    if (until == recorded_until && row->whose.takes_address)
        row->is_outdated = true; /* only the address is sent */
    else if (until == recorded_until)
        import_leave_out(row, TEXT_OUT_HERE);
    else if (until < recorded_until)
        row->whose.shortens_membership = import_confirm_not_duplicate(
            comparison, row,
            import_format_text(comparison->list, TEXT_LASTS_LONGER,
                               {"person", import_row_person(comparison->list, row)},
                               {"date", format_day(comparison, recorded_until)},
                               {"earlier", format_day(comparison, until)}),
            false);
}

/* Compares memberships with those on record. Of a person's rows, only the one that lasts longest counts. */
void import_compare_memberships(const struct entry_comparison *comparison)
{
    g_autoptr(GHashTable) latest = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i],
                          *best = g_hash_table_lookup(latest, row->id);
        if (!best || membership_of(comparison, row) > membership_of(comparison, best))
            (void)g_hash_table_insert(latest, row->id, row);
    }
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i],
                          *best = g_hash_table_lookup(latest, row->id);
        wf_date recorded_until =
            (wf_date)wf_number_in(json_array_get(comparison->people, i), "memberUntil");
        if (row == best && membership_of(comparison, row)) {
            /* A day before the one on record has its own question or note. */
            if (membership_of(comparison, row) >= recorded_until && !is_year_sure(comparison, row))
                continue;
            compare_membership(comparison, row, recorded_until);
            if (membership_of(comparison, row) > recorded_until)
                judge_missed(comparison, row);
            else if (!row->whose.shortens_membership)
                import_share(comparison->list, row, IMPORT_SHARES_MEMBERSHIP);
        } else if (comparison->answers->kind == IMPORT_MEMBERSHIPS) {
            import_leave_out(row, import_format_text(comparison->list, TEXT_OUT_LATER_ROW,
                                                     {"row", wf_number(best->number)}));
        }
    }
}
