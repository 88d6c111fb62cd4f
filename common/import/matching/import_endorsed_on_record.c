/* Compares a list of endorsed people with their records: the dates that a row replaces, sanctions and other endings,
 * and contact details. */
#include "import_entry_comparison.h"

#include "wf_member.h"
#include "wf_validate.h"

#include <string.h>

#include "import_whose_texts.def"

enum { PHONE_MAX = 40, POSTAL_MAX = 200 };

void import_note_replaced_days(const struct entry_comparison *comparison, const GPtrArray *rows)
{
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        wf_date endorsed = row->whose.replaces.endorsed, until = row->whose.replaces.until;
        if (row->whose.replaces.import && (endorsed != row->endorsed || until != row->until))
            import_add_note(comparison->list, row,
                            import_format_text(comparison->list,
                                               until ? TEXT_REPLACES_DAYS : TEXT_REPLACES_DAY,
                                               {"date", row->whose.replaces.is_start_assumed
                                                            ? TEXT_SOME_DAY
                                                            : format_day(comparison, endorsed)},
                                               {"until", format_day(comparison, until)}));
    }
}

/* ---- a sanction, or another ending ---- */

/* Whether the row would give an active endorsement to someone whose endorsements here have all ceased to be active. */
bool import_may_bypass_reinstatement(const struct import_row *row)
{
    return row->category && row->standing == IMPORT_ACTIVE && row->is_endorsed &&
           !row->is_on_record && !row->whose.has_active;
}

/* Renewal keeps an endorsement inactive if it arrives during a sanction, but not after the sanction
 * was lifted. In that case, this asks whether the person still needs a reinstatement. */
void import_judge_sanctions(const struct entry_comparison *comparison)
{
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i];
        const json_t *found = json_array_get(comparison->people, i);
        if (!import_may_bypass_reinstatement(row))
            continue;
        const struct import_question question = {
            .code = "status-unclear",
            .about = import_format_text(comparison->list, "row {{row}} after a sanction",
                                        {"row", wf_number(row->number)}),
            .text = import_format_text(comparison->list, TEXT_WAS_SANCTIONED,
                                       {"person", import_row_person(comparison->list, row)}),
            .choices = {{"lapsed", TEXT_AWAITS_RETURN}, {"active", TEXT_SKIPS_RETURN}}};
        const struct import_reading reading = {.list = comparison->list,
                                               .meanings = comparison->meanings};
        if (wf_flag_in(found, "isSanctioned") && !row->whose.has_died)
            row->whose.ending = NULL; /* it stays off the registry anyway */
        if (wf_flag_in(found, "isSanctioned"))
            import_add_note(comparison->list, row, TEXT_UNDER_SANCTION);
        else if (row->endorsed <= wf_number_in(found, "sanctionEnded") &&
                 g_strcmp0(import_choose(&reading, row, &question), "lapsed") == 0)
            row->standing = IMPORT_LAPSED;
    }
}

/* Asks the questions in `whose.ending`, except for rows that may be corrections, which come
 * first. */
void import_ask_endings(const struct entry_comparison *comparison, const GPtrArray *ready)
{
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        if (row->whose.ending && !row->whose.doubt && import_has_part(row, IMPORT_PART_FACT))
            (void)is_confirmed(comparison, row, "status-unclear",
                               import_format_text(comparison->list, "row {{row}} after an ending",
                                                  {"row", wf_number(row->number)}),
                               row->whose.ending);
    }
}

/* ---- phone numbers and mailing addresses ---- */

/* Returns the text if it is to be sent, or else "", which keeps what is on record. */
static const char *compare_contact(const struct entry_comparison *comparison,
                                   struct import_row *row, const char *what, const char *text,
                                   size_t max, const char *kept)
{
    g_autofree char *key = g_strconcat(row->id, " ", what, NULL);
    const char *earlier = wf_text_in(comparison->own_keys, key);
    if (!text[0] || strcmp(text, earlier) == 0)
        return "";
    if (earlier[0] || !wf_text_is_clean(text, strlen(text), max)) {
        import_add_note(comparison->list, row,
                        import_format_text(comparison->list,
                                           earlier[0] ? TEXT_CONTACT_OTHER_ROW : TEXT_CONTACT_UNFIT,
                                           {"what", what}));
        return "";
    }
    wf_put_text(comparison->own_keys, key, text);
    if (strcmp(text, kept) == 0)
        return "";
    row->whose.takes_contact = true;
    import_add_note(comparison->list, row,
                    import_format_text(comparison->list,
                                       kept[0] ? TEXT_CONTACT_REPLACED : TEXT_CONTACT_TAKEN,
                                       {"what", what}, {"text", text}, {"old", kept}));
    return text;
}

void import_compare_contacts(const struct entry_comparison *comparison)
{
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i];
        const json_t *kept = json_array_get(comparison->people, i);
        if (!import_has_part(row, IMPORT_PART_FACT))
            continue;
        if (row->phone[0] && strcmp(row->phone, wf_text_in(kept, "phone")) == 0)
            import_share(comparison->list, row, IMPORT_SHARES_PHONE);
        if (row->postal[0] && strcmp(row->postal, wf_text_in(kept, "postal")) == 0)
            import_share(comparison->list, row, IMPORT_SHARES_POSTAL);
        row->phone = compare_contact(comparison, row, TEXT_PHONE, row->phone, PHONE_MAX,
                                     wf_text_in(kept, "phone"));
        row->postal = compare_contact(comparison, row, TEXT_POSTAL, row->postal, POSTAL_MAX,
                                      wf_text_in(kept, "postal"));
    }
}
