/* Compares the memberships, payments, and hours of an imported list with what their people have on record, so that
 * nothing comes in twice.  import_judge_entries() runs once the rows have their people.  It gives each payment or entry
 * of hours an ID that is made from its facts.  A row whose ID is on record is left out, and one that only resembles an
 * entry is a question for the coordinator.  Each payment is then matched with a fee.  For a list of endorsed people, it
 * compares memberships and contact details, and asks about sanctions and other endings.
 *
 * import_judge_fees() runs later, and has renewal try the payments on the people's accounts.  To "share" an entry is to
 * note that a row relies on it, so that the Undo of an earlier import leaves it in place.  See ../SPEC.md. */
#include "import_entries_on_record.h"
#include "import_reading.h"

#include "wf_labels.h"
#include "wf_locale.h"
#include "wf_member.h"
#include "wf_validate.h"

#include <string.h>

#include "import_row_texts.def"
#include "import_whose_texts.def"

#define FEE(name) ENDORSE__V1__FEE_KIND__FEE_##name

enum { MARK_DIGITS = 12, PHONE_MAX = 40, POSTAL_MAX = 200, EARLY_DAYS = 90 };
enum { PARTS_MAX = 8 }; /* payments of one day; every subset is summed */

struct entry_comparison {
    const struct import_source *source;
    const struct import_answers *answers;
    struct import_list *list;
    GPtrArray *rows;  /* those that are compared */
    json_t *people;   /* intake's answer for each */
    json_t *own_keys; /* "<person> <entry ID>": true, or "<person> <contact detail>": its text */
    json_t
        *paid_fees; /* by fee_value(): true if an earlier row pays it; by "sum <fee>": how much */
    json_t *shared; /* "<person> <ID>" of entries that an earlier row may duplicate */
    json_t *listed; /* by person: [{row, on, amount}] */
    GHashTable *on_record, *fees; /* answers->on_record and answers->fees, by row */
    GHashTable *meanings;         /* answers->readings, by key */
    bool skips_all;               /* an answer says to skip every possible duplicate */
};

/* ---- words ---- */

const char *import_locale(const struct import_source *source)
{
    return source->policy ? source->policy->locale : "en-US";
}

static const char *format_day(const struct entry_comparison *comparison, int64_t date)
{
    return g_string_chunk_insert_const(comparison->list->texts,
                                       wf_day(import_locale(comparison->source), (wf_date)date));
}

static int64_t amount_for_fees(const struct import_row *row)
{
    return row->hundredths - row->set_aside;
}

static const char *format_amount(const struct entry_comparison *comparison, int64_t hundredths)
{
    return g_string_chunk_insert_const(comparison->list->texts,
                                       comparison->answers->kind == IMPORT_HOURS
                                           ? wf_hundredths(hundredths, "hour", "hours")
                                           : wf_money(import_locale(comparison->source),
                                                      comparison->source->currency, hundredths));
}

const char *import_fee_name(int64_t kind)
{
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value(&endorse__v1__fee_kind__descriptor, (int)kind);
    return wf_label("fee", value ? value->name : "",
                    kind == FEE(LATE) ? TEXT_FEE_LATE : TEXT_FEE_RENEWAL);
}

static bool is_confirmed(const struct entry_comparison *comparison, struct import_row *row,
                         const char *code, const char *about, const char *text)
{
    return import_confirm(
        &(struct import_reading){.list = comparison->list, .meanings = comparison->meanings}, row,
        code, about, text);
}

/* ---- a row that may be on record ---- */

/* True if the row is to come in.  Otherwise it is left out, or has the question. */
static bool import_confirm_not_duplicate(const struct entry_comparison *comparison,
                                         struct import_row *row, const char *text, bool was_removed)
{
    const char *answer = import_indexed_answer(comparison->on_record, row->number);
    bool is_membership = comparison->answers->kind == IMPORT_MEMBERSHIPS;
    if (g_strcmp0(answer, "take") == 0)
        return true;
    if (g_strcmp0(answer, "skip") == 0 || comparison->skips_all) {
        import_leave_out(row, was_removed ? TEXT_OUT_REMOVED : TEXT_OUT_HERE);
        return false;
    }
    g_autofree char *option =
        g_strdup_printf("--on-record %u=skip (or %u=take, or rest=skip)", row->number, row->number);
    import_list_ask(comparison->list, row, "on-record", option, text);
    import_offer(comparison->list, row, "skip",
                 is_membership ? TEXT_RECORD_IS_RIGHT : TEXT_SAME_ONE);
    import_offer(comparison->list, row, "take",
                 is_membership ? TEXT_ROW_IS_RIGHT
                 : was_removed ? TEXT_COUNTS_AFTER_ALL
                               : TEXT_ANOTHER_ONE);
    import_offer(comparison->list, row, "skip-rest",
                 is_membership ? TEXT_RECORD_ALL : TEXT_SAME_ALL);
    return false;
}

static bool skips_all(const GPtrArray *answers)
{
    bool does = g_strcmp0(import_answer(answers, "rest"), "skip") == 0;
    for (guint i = 0; answers && i < answers->len; i++)
        does |= g_str_has_suffix(answers->pdata[i], "=skip-rest");
    return does;
}

/* ---- memberships ---- */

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
static void import_compare_memberships(const struct entry_comparison *comparison)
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

static void import_note_replaced_days(const struct entry_comparison *comparison,
                                      const GPtrArray *rows)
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
static bool import_may_bypass_reinstatement(const struct import_row *row)
{
    return row->category && row->standing == IMPORT_ACTIVE && row->is_endorsed &&
           !row->is_on_record && !row->whose.has_active;
}

/* Renewal keeps an endorsement inactive if it arrives during a sanction, but not after the sanction
 * was lifted. In that case, this asks whether the person still needs a reinstatement. */
static void import_judge_sanctions(const struct entry_comparison *comparison)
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
static void import_ask_endings(const struct entry_comparison *comparison, const GPtrArray *ready)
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

static void import_compare_contacts(const struct entry_comparison *comparison)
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

/* ---- the IDs of payments and hours ---- */

static char *digest_of(const struct wf_table *table)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    for (size_t row = 0; row < wf_table_rows(table); row++) {
        for (size_t i = 0; i < wf_table_cells(table, row); i++) {
            const char *cell = wf_table_cell(table, row, i);
            g_checksum_update(sum, (const guchar *)cell, (gssize)strlen(cell) + 1);
        }
    }
    return g_strdup(g_checksum_get_string(sum));
}

static char *facts_of(const struct import_row *row)
{
    g_autofree char *title = g_utf8_casefold(row->title, -1);
    return g_strdup_printf("%d %d %d %d %s", (int)row->on, (int)row->until, (int)row->topic,
                           (int)row->hundredths, title);
}

void import_name_entry(struct import_row *row, const char *file, int index)
{
    char on[WF_DATE_TEXT];
    g_autofree char *facts = facts_of(row),
                    *text = g_strdup_printf("%s\n%s %d", facts, file, index),
                    *mark = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
    wf_date_format(row->on, on);
    (void)g_snprintf(row->whose.entry, sizeof row->whose.entry, "list-%s-%.*s", on, MARK_DIGITS,
                     mark);
}

/* Returns the first row with this person, day, and title (or kind, if there is no title), or 0, and adds this row
 * to `sessions`. A row with times of day matches only a row without them, which has a second key with a leading
 * space. Two rows that both have times are left to import_times_judge(). */
static unsigned find_session(json_t *sessions, const struct import_row *row)
{
    g_autofree char *title = g_utf8_casefold(row->title, -1),
                    *any = g_strdup_printf("%s %d %d %s", row->id, (int)row->on,
                                           title[0] ? 0 : (int)row->topic, title),
                    *untimed = g_strconcat(" ", any, NULL);
    unsigned first = (unsigned)wf_number_in(sessions, row->times.to ? untimed : any);
    if (!json_object_get(sessions, any))
        wf_put_number(sessions, any, row->number);
    if (!row->times.to && !json_object_get(sessions, untimed))
        wf_put_number(sessions, untimed, row->number);
    return first;
}

/* Gives each row its entry ID. With a title or reference, the ID is the same in any file, so a
 * second import is idempotent. Without one, it depends on this file and the row's position, and the
 * same facts in another file are a question. Sets `same_as` if an earlier row has the same
 * facts. */
static void import_name_entries(const struct entry_comparison *comparison)
{
    g_autofree char *file_digest = digest_of(comparison->source->table);
    json_auto_t *seen = json_object(), *first = json_object(), *sessions = json_object();
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i];
        g_autofree char *facts = facts_of(row), *key = g_strconcat(row->id, " ", facts, NULL);
        int64_t earlier_count = wf_number_in(seen, key);
        wf_put_number(seen, key, earlier_count + 1);
        row->same_as = (unsigned)wf_number_in(first, key);
        /* Same-day hours with one supervisor are no question: import_judge_overlaps() drops
         * them. */
        bool is_supervised = row->topic >= IMPORT_SUPERVISION && row->provider_id[0];
        unsigned session = row->topic && !is_supervised ? find_session(sessions, row) : 0;
        row->whose.repeats = row->same_as && !row->times.to ? row->same_as : session;
        if (!earlier_count)
            wf_put_number(first, key, row->number);
        import_name_entry(row, row->title[0] ? "" : file_digest,
                          row->title[0] ? (int)earlier_count : (int)row->index);
        g_autofree char *own = g_strconcat(row->id, " ", row->whose.entry, NULL);
        wf_put_flag(comparison->own_keys, own, true);
        if (!json_object_get(comparison->listed, row->id))
            wf_put(comparison->listed, row->id, json_array());
        wf_append(json_object_get(comparison->listed, row->id),
                  json_pack("{s:i s:i s:i}", "row", (int)row->number, "on", row->on, "amount",
                            row->hundredths));
    }
}

/* ---- what is alike: one rule for the rows of lists and for forms ---- */

static json_t *import_entry_query(enum import_kind kind, const struct import_row *row)
{
    int32_t days = kind == IMPORT_PAYMENTS ? IMPORT_NEAR_DAYS : 0;
    return json_pack("{s:s s:i s:i s:i s:s s:b s:s*}", "person", row->id, "on", row->on - days,
                     "until", row->until + days, "amount", row->hundredths, "provider",
                     row->provider_id, "isSupervision", row->topic >= IMPORT_SUPERVISION,
                     "application", row->whose.application);
}

bool import_ask_entries(const struct import_source *source, enum import_kind kind, json_t *asked,
                        json_t **people, json_t **standings)
{
    const char *of = kind == IMPORT_PAYMENTS ? "payments"
                     : kind == IMPORT_HOURS  ? "hours"
                                             : "memberships";
    *people = import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "entries",
                              json_pack("{s:O s:s}", "rows", asked, "of", of));
    *standings =
        import_ask_rows(source, WF_MESSAGE_RENEWALS_READ, "payments",
                        json_pack("{s:O*}", "rows", kind == IMPORT_PAYMENTS ? asked : NULL));
    return *people && *standings;
}

json_t *import_both_alike(const json_t *found, const json_t *standing)
{
    json_t *alike = json_array();
    (void)json_array_extend(alike, json_object_get(found, "alike"));
    (void)json_array_extend(alike, json_object_get(standing, "alike"));
    return alike;
}

/* Returns a new array of payments from the day `on`, without `other_than`, that add up to `sum`, or NULL. `set`
 * has a bit for each payment, and runs through all subsets. */
static json_t *parts_of(int64_t sum, const json_t *payments, int64_t on, const json_t *other_than)
{
    json_t *of_day[PARTS_MAX];
    unsigned count = 0;
    for (size_t i = 0; i < json_array_size(payments) && count < PARTS_MAX; i++) {
        json_t *one = json_array_get(payments, i);
        if (one != other_than && wf_number_in(one, "on") == on)
            of_day[count++] = one;
    }
    for (unsigned set = 1; set < 1u << count; set++) {
        int64_t rest = sum;
        for (unsigned i = 0; i < count; i++)
            rest -= set >> i & 1 ? wf_number_in(of_day[i], "amount") : 0;
        if (rest != 0)
            continue;
        json_t *parts = json_array();
        for (unsigned i = 0; i < count; i++) {
            if (set >> i & 1)
                (void)json_array_append(parts, of_day[i]);
        }
        return parts;
    }
    return NULL;
}

/* Whether two amounts differ by at most 5% plus 50 cents. One list may have a card payment before the processor's
 * fee, and another after it. */
static bool differ_by_card_fee(int64_t one, int64_t other)
{
    enum { FEE_PERCENT = 5, FEE_FIXED = 50 };
    return ABS(one - other) <= MAX(one, other) * FEE_PERCENT / 100 + FEE_FIXED;
}

/* A new array of the entries that the row may duplicate. For hours, the owners have already
 * compared the days. A payment is compared by day and amount, never by purpose, since two people
 * may label one check differently. The row may also be the sum of one day's payments, or a part of
 * a payment whose other parts are on record or among the rows `beside`. Each part of a sum lists
 * the others as `with`, and an amount that differs by a card fee has `isClose`. */
static json_t *import_near_entries(enum import_kind kind, const struct import_row *row,
                                   json_t *entries, json_t *beside)
{
    if (kind == IMPORT_HOURS)
        return json_copy(entries);
    json_t *near = json_array();
    json_auto_t *others = json_array();
    (void)json_array_extend(others, beside);
    (void)json_array_extend(others, entries);
    FOR_EACH_IN (one, entries) {
        int64_t on = wf_number_in(one, "on"), rest = row->hundredths - wf_number_in(one, "amount");
        if (ABS(on - row->on) > IMPORT_NEAR_DAYS)
            continue;
        json_auto_t *parts =
            rest > 0 ? parts_of(rest, entries, on, one) : parts_of(-rest, others, row->on, one);
        if (!parts && !differ_by_card_fee(row->hundredths, row->hundredths - rest))
            continue;
        json_t *found = json_copy(one);
        if (rest != 0 && !parts)
            wf_put_flag(found, "isClose", true);
        else if (rest > 0)
            (void)json_object_set(found, "with", parts);
        wf_append(near, found);
    }
    return near;
}

/* A new array without the returned checks of applications that are dated before the row, which replaces them.  A
 * renewer's payments stay, since the forms tell those apart by their numbers. */
static json_t *without_replaced(const struct import_row *row, const json_t *entries)
{
    json_t *kept = json_array();
    FOR_EACH_IN (one, entries) {
        if (!json_object_get(one, "application") || !wf_number_in(one, "returnedOn") ||
            wf_number_in(one, "on") >= row->on)
            (void)json_array_append(kept, one);
    }
    return kept;
}

json_t *import_ask_alike(const struct import_source *source, enum import_kind kind,
                         const struct import_row *row)
{
    json_auto_t *asked = json_pack("[o]", import_entry_query(kind, row)), *people = NULL,
                *standings = NULL;
    if (!import_ask_entries(source, kind, asked, &people, &standings))
        return NULL;
    json_auto_t *alike = import_both_alike(json_array_get(people, 0), json_array_get(standings, 0)),
                *kept = without_replaced(row, alike),
                *near = import_near_entries(kind, row, kept, NULL);
    FOR_EACH_IN (one, alike) {
        if (strcmp(wf_text_in(one, "id"), row->whose.entry) == 0 ||
            wf_flag_in(one, "isSameProvider"))
            return json_object();
    }
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    for (size_t i = 0; i < json_array_size(near); i++) {
        const char *id = wf_text_in(json_array_get(near, i), "id");
        g_checksum_update(sum, (const guchar *)id, (gssize)strlen(id) + 1);
    }
    return json_array_size(near) == 0 ? json_object()
                                      : json_pack("{s:O s:s#}", "alike", near, "answer",
                                                  g_checksum_get_string(sum), (int)MARK_DIGITS);
}

/* Whether another row's entry may stand for this row too. Joining two records merges entries with
 * the same day and amount, whatever their titles. A row that repeats an earlier row is excluded,
 * since it has its own question. */
static bool may_be_joined(const struct import_row *row, const json_t *entry)
{
    return !(row->same_as && row->whose.repeats) && wf_number_in(entry, "on") == row->on &&
           wf_number_in(entry, "amount") == row->hundredths;
}

/* A late fee often costs as much as the renewal.  It is surely another payment than an imported renewal fee if it is
 * later and has another reference. */
static bool is_later_fee(const struct import_row *row, const json_t *entry)
{
    struct import_row same = *row;
    same.on = same.until = (wf_date)wf_number_in(entry, "on");
    if (row->purpose != IMPORT_FOR_LATE || !row->title[0] || row->on <= same.on ||
        wf_number_in(entry, "kind") != FEE(RENEWAL) ||
        wf_number_in(entry, "amount") != row->hundredths ||
        !g_str_has_prefix(wf_text_in(entry, "id"), "list-"))
        return false;
    import_name_entry(&same, "", 0);
    return strcmp(same.whose.entry, wf_text_in(entry, "id")) != 0;
}

/* A new array of the entries that the row may duplicate, without those of this list's other
 * rows. */
static json_t *near_in_list(const struct entry_comparison *comparison, const struct import_row *row,
                            const json_t *entries)
{
    json_auto_t *foreign = json_array(), *beside = json_array();
    FOR_EACH_IN (one, entries) {
        g_autofree char *key = g_strconcat(row->id, " ", wf_text_in(one, "id"), NULL);
        if (is_later_fee(row, one))
            continue;
        if (!json_object_get(comparison->own_keys, key) ||
            strcmp(wf_text_in(one, "id"), row->whose.entry) == 0 || may_be_joined(row, one))
            (void)json_array_append(foreign, one);
    }
    const json_t *listed = json_object_get(comparison->listed, row->id);
    for (size_t i = 0; json_array_size(foreign) > 0 && i < json_array_size(listed); i++) {
        if (wf_number_in(json_array_get(listed, i), "row") != row->number)
            (void)json_array_append(beside, json_array_get(listed, i));
    }
    return import_near_entries(comparison->answers->kind, row, foreign, beside);
}

/* Picks the entry that the row most likely duplicates: its own, or else the nearest in date,
 * preferring one that no earlier row was matched with. */
static const json_t *likeliest_duplicate(const struct entry_comparison *comparison,
                                         const struct import_row *row, const json_t *entries)
{
    const json_t *other = NULL;
    int64_t min = INT64_MAX;
    FOR_EACH_IN (one, entries) {
        g_autofree char *key = g_strconcat(row->id, " ", wf_text_in(one, "id"), NULL);
        /* The lowest distance wins. Being shared weighs most, then each day apart, then a different amount. */
        int64_t distance = (json_object_get(comparison->shared, key) ? INT32_MAX : 0) +
                           2 * ABS(wf_number_in(one, "on") - row->on) +
                           (wf_number_in(one, "amount") != row->hundredths);
        if (strcmp(wf_text_in(one, "id"), row->whose.entry) == 0)
            return one;
        if (distance > min)
            continue;
        other = one;
        min = distance;
    }
    return other;
}

static void share_entry(const struct entry_comparison *comparison, struct import_row *row,
                        const json_t *one)
{
    g_autofree char *key = g_strconcat(row->id, " ", wf_text_in(one, "id"), NULL);
    wf_put_flag(comparison->shared, key, true);
    import_share(comparison->list, row, wf_text_in(one, "id"));
    if (json_object_get(one, "application"))
        row->whose.shared_with =
            g_string_chunk_insert_const(comparison->list->texts, wf_text_in(one, "application"));
}

static const char *question_about(const struct entry_comparison *comparison,
                                  const struct import_row *row, const json_t *other,
                                  bool was_removed)
{
    int64_t entry_amount = wf_number_in(other, "amount");
    size_t other_parts = json_array_size(json_object_get(other, "with"));
    const char *application = wf_text_in(other, "application");
    const char *text = was_removed ? TEXT_HOURS_WERE_REMOVED : TEXT_MAY_BE_ENTERED;
    if (comparison->answers->kind == IMPORT_PAYMENTS)
        text = was_removed                         ? TEXT_PAYMENT_WAS_REMOVED
               : wf_number_in(other, "returnedOn") ? TEXT_PAYMENT_WAS_RETURNED
               : other_parts                       ? TEXT_MAY_BE_SUM
               : wf_flag_in(other, "isClose")      ? TEXT_MAY_BE_NET
               : entry_amount > row->hundredths    ? TEXT_MAY_BE_PART
               : application[0]                    ? TEXT_MAY_BE_FEE
                                                   : TEXT_MAY_BE_PAID;
    return import_format_text(
        comparison->list, text, {"person", import_row_person(comparison->list, row)},
        {"amount", format_amount(comparison, other_parts ? row->hundredths : entry_amount)},
        {"date", format_day(comparison, wf_number_in(other, "on"))},
        {"count", wf_number((int64_t)other_parts + 1)}, {"application", application},
        {"fee", import_fee_name(wf_number_in(other, "kind"))});
}

/* ---- what the ID of an entry does not say: its supervisor, or its fee ---- */

/* The fee of an application that the row's purpose names, or 0. */
static int import_named_fee(const struct import_row *row)
{
    static const int kinds[] = {[IMPORT_FOR_REINSTATEMENT] = FEE(REINSTATEMENT),
                                [IMPORT_FOR_REGISTRATION] = FEE(REGISTRATION),
                                [IMPORT_FOR_PROCESSING] = FEE(PROCESSING)};
    return kinds[row->purpose];
}

/* The fee of any kind that the row's purpose names, or 0. */
static int import_purpose_fee(const struct import_row *row)
{
    return row->purpose == IMPORT_FOR_RENEWAL ? FEE(RENEWAL)
           : row->purpose == IMPORT_FOR_LATE  ? FEE(LATE)
                                              : import_named_fee(row);
}

static const char *listed_fee(const struct import_row *row)
{
    return import_purpose_fee(row) ? import_fee_name(import_purpose_fee(row))
                                   : TEXT_APPLICATION_FEE;
}

/* Whether the entry names another supervisor or fee than the row. A row for an application or a reinstatement fits
 * any fee of an application. */
static bool has_other_details(const struct import_row *row, const json_t *entry)
{
    int64_t kind = wf_number_in(entry, "kind");
    if (row->topic >= IMPORT_SUPERVISION)
        return strcmp(wf_text_in(entry, "provider"), row->provider_id) != 0;
    if (json_object_get(entry, "application") &&
        (row->purpose == IMPORT_FOR_APPLICATION || row->purpose == IMPORT_FOR_REINSTATEMENT))
        return false;
    return row->purpose && kind && kind != import_purpose_fee(row);
}

/* Returns the entry that has the row's ID but another supervisor or fee, or NULL. The row then gets
 * an ID that includes those details, so that both can be on record and a second import finds it
 * again. */
static const json_t *separate_from_same_id(struct import_row *row, const json_t *entries)
{
    FOR_EACH_IN (one, entries) {
        if (strcmp(wf_text_in(one, "id"), row->whose.entry) != 0 || !has_other_details(row, one))
            continue;
        g_autofree char *details = g_strconcat(row->whose.entry, " ", row->provider_id, NULL);
        import_name_entry(row, details, (int)row->purpose);
        return one;
    }
    return NULL;
}

static const char *difference_from(const struct entry_comparison *comparison,
                                   const struct import_row *row, const json_t *entry)
{
    const char *name = wf_text_in(entry, "providerName");
    if (!name[0])
        name = wf_text_in(entry, "provider")[0] ? TEXT_SOMEONE_ELSE : TEXT_NOT_NAMED;
    return import_format_text(
        comparison->list, row->topic ? TEXT_OTHER_SUPERVISOR : TEXT_OTHER_FEE,
        {"person", import_row_person(comparison->list, row)},
        {"amount", format_amount(comparison, wf_number_in(entry, "amount"))},
        {"date", format_day(comparison, wf_number_in(entry, "on"))},
        {"kept", row->topic ? name : import_fee_name(wf_number_in(entry, "kind"))},
        {"listed",
         row->topic ? (row->provider_id[0] ? row->provider : TEXT_NOT_NAMED) : listed_fee(row)});
}

/* Adds to the question that the row and the entry name different fees. They may still be one
 * payment, since two people may label one check differently. */
static const char *with_fees(const struct entry_comparison *comparison,
                             const struct import_row *row, const char *question,
                             const json_t *entry)
{
    if (comparison->answers->kind != IMPORT_PAYMENTS || !has_other_details(row, entry))
        return question;
    return import_format_text(comparison->list, TEXT_FEES_DIFFER, {"question", question},
                              {"kept", import_fee_name(wf_number_in(entry, "kind"))},
                              {"listed", listed_fee(row)});
}

/* A row gets only one answer, so this adds its other possible duplicates to the question: a
 * `removed` entry (may be NULL), and an earlier row. */
static const char *with_other_doubts(const struct entry_comparison *comparison,
                                     const struct import_row *row, const char *question,
                                     const json_t *removed)
{
    if (removed)
        question = import_format_text(
            comparison->list, TEXT_OR_REMOVED, {"question", question},
            {"amount", format_amount(comparison, wf_number_in(removed, "amount"))},
            {"date", format_day(comparison, wf_number_in(removed, "on"))});
    if (row->whose.repeats)
        question = import_format_text(comparison->list, TEXT_OR_REPEAT, {"question", question},
                                      {"row", wf_number(row->whose.repeats)});
    return question;
}

/* Asks about a row that differs from an entry only in its supervisor or fee, and returns true if it
 * is to come in. "Skip the rest" does not answer this, since someone has to see the difference. */
static bool confirm_separate_entry(const struct entry_comparison *comparison,
                                   struct import_row *row, const json_t *entry,
                                   const json_t *removed)
{
    const char *answer = import_indexed_answer(comparison->on_record, row->number);
    if (g_strcmp0(answer, "take") == 0) {
        import_share(comparison->list, row, row->whose.entry);
        return true;
    }
    if (g_strcmp0(answer, "correct") == 0) {
        import_leave_out(row, TEXT_OUT_CORRECTS_ENTRY);
        return false;
    }
    share_entry(comparison, row, entry);
    if (g_strcmp0(answer, "skip") == 0) {
        import_leave_out(row, TEXT_OUT_HERE);
        return false;
    }
    g_autofree char *option = g_strdup_printf("--on-record %u=take (or %u=correct, or %u=skip)",
                                              row->number, row->number, row->number);
    import_list_ask(
        comparison->list, row, "on-record", option,
        with_other_doubts(comparison, row,
                          import_with_refund(comparison->source, comparison->list,
                                             difference_from(comparison, row, entry), entry),
                          removed));
    import_offer(comparison->list, row, "take", TEXT_IS_ANOTHER_ENTRY);
    import_offer(comparison->list, row, "correct", TEXT_CORRECTS_ENTRY);
    import_offer(comparison->list, row, "skip", TEXT_IS_SAME_ENTRY);
    return false;
}

/* Compares a payment or hours with the answers of intake (`found`) and renewal (`standing`, NULL for hours), and
 * returns true if the row is to come in. The first case that applies decides:
 *   its ID or its supervision is on record                the row is left out
 *   an entry differs only in its supervisor or fee        confirm_separate_entry() asks
 *   it resembles a live or removed entry, may correct
 *   one, or repeats an earlier row                        import_confirm_not_duplicate() asks
 *   none of these                                         the row comes in */
static bool import_compare_entry(const struct entry_comparison *comparison, struct import_row *row,
                                 const json_t *found, const json_t *standing)
{
    json_auto_t *alike = import_both_alike(found, standing), *removed = json_array();
    (void)json_array_extend(removed, json_object_get(found, "removed"));
    (void)json_array_extend(removed, json_object_get(standing, "removed"));
    const json_t *twin = separate_from_same_id(row, alike);
    FOR_EACH_IN (one, alike) {
        if (strcmp(wf_text_in(one, "id"), row->whose.entry) == 0)
            import_leave_out(row, TEXT_OUT_HERE);
        else if (wf_flag_in(one, "isSameProvider"))
            import_leave_out(row, TEXT_OUT_SUPERVISED);
        else
            continue;
        share_entry(comparison, row, one);
    }
    json_auto_t *near = near_in_list(comparison, row, alike),
                *near_removed = near_in_list(comparison, row, removed);
    const json_t *live_match = likeliest_duplicate(comparison, row, near),
                 *removed_match = likeliest_duplicate(comparison, row, near_removed),
                 *match = live_match ? live_match : removed_match;
    if (!twin && live_match && row->topic && has_other_details(row, live_match))
        twin = live_match;
    if (!row->is_left_out && twin)
        return confirm_separate_entry(comparison, row, twin, removed_match);
    if (!row->is_left_out && row->whose.corrects && !match)
        return import_confirm_not_duplicate(comparison, row, row->whose.corrects, false);
    if (row->is_left_out || (!match && !row->whose.repeats))
        return !row->is_left_out;
    if (!match)
        return import_confirm_not_duplicate(
            comparison, row,
            import_format_text(comparison->list,
                               row->same_as ? TEXT_MAY_BE_ROW : TEXT_MAY_BE_SESSION,
                               {"row", wf_number(row->whose.repeats)}),
            false);
    const char *question =
        live_match && row->whose.corrects
            ? row->whose.corrects
            : with_fees(comparison, row, question_about(comparison, row, match, !live_match),
                        match);
    bool comes_in = import_confirm_not_duplicate(
        comparison, row,
        with_other_doubts(comparison, row, question, live_match ? removed_match : NULL),
        !live_match);
    /* Share the entry even while the question is open, so that its Undo can warn about this row. */
    if (live_match && comes_in)
        import_share(comparison->list, row, row->whose.entry);
    else if (live_match)
        share_entry(comparison, row, live_match);
    for (size_t i = 0; !comes_in && i < json_array_size(json_object_get(live_match, "with")); i++)
        share_entry(comparison, row, json_array_get(json_object_get(live_match, "with"), i));
    return comes_in;
}

static void compare_hours(const struct entry_comparison *comparison, struct import_row *row,
                          const json_t *found)
{
    if (json_object_get(found, "refusal")) { /* so that no row is asked about and then refused */
        import_leave_out(row, g_string_chunk_insert_const(comparison->list->texts,
                                                          wf_text_in(found, "refusal")));
        return;
    }
    if (!import_compare_entry(comparison, row, found, NULL))
        return;
    if (wf_text_in(found, "providerName")[0])
        import_add_note(comparison->list, row,
                        import_format_text(comparison->list, TEXT_SUPERVISED_BY,
                                           {"name", wf_text_in(found, "providerName")}));
    if (row->until < row->whose.hours_from)
        import_add_note(comparison->list, row, TEXT_HOURS_TOO_OLD);
    if (wf_flag_in(found, "isApplying") &&
        (row->is_endorsed || is_confirmed(comparison, row, "hours-of-applicant",
                                          "hours of applicants", TEXT_ONLY_APPLICANT)))
        import_add_note(comparison->list, row, TEXT_NOT_FOR_APPLICATION);
}

/* ---- which fee a payment is for ---- */

/* "renewal", or "A-7:processing" */
static const char *fee_value(const struct entry_comparison *comparison, const json_t *fee)
{
    static const char *const words[] = {[FEE(REGISTRATION)] = "registration",
                                        [FEE(PROCESSING)] = "processing",
                                        [FEE(RENEWAL)] = "renewal",
                                        [FEE(LATE)] = "late",
                                        [FEE(REINSTATEMENT)] = "reinstatement"};
    const char *application = wf_text_in(fee, "application");
    g_autofree char *value =
        g_strconcat(application, application[0] ? ":" : "", words[wf_number_in(fee, "kind")], NULL);
    return g_string_chunk_insert_const(comparison->list->texts, value);
}

static const char *fee_label(const struct entry_comparison *comparison, const json_t *fee)
{
    const char *name = import_fee_name(wf_number_in(fee, "kind"));
    if (!json_object_get(fee, "application"))
        return name;
    return import_format_text(
        comparison->list, TEXT_FEE_OF_APPLICATION, {"fee", name},
        {"endorsement", import_title(comparison->source, comparison->answers, fee)});
}

/* A new array of the fees that the row may pay. If a reinstatement requires an application, its fee
 * can be paid only on that application, and *lacks_application is set for such a row. */
static json_t *candidate_fees(const struct import_row *row, const json_t *application_fees,
                              const json_t *standing, bool *lacks_application)
{
    json_t *fees = json_array();
    const json_t *way_back = json_object_get(standing, "wayBack");
    bool has_no_purpose = row->purpose == IMPORT_FOR_UNSAID;
    bool must_apply = wf_flag_in(way_back, "isByApplication");
    bool can_renew =
        row->is_endorsed && (!must_apply || row->on <= wf_number_in(standing, "lastDay"));
    FOR_EACH_IN (fee, application_fees) {
        /* A closed application's fee is skipped if a row without a purpose pays another amount than it owes, or if
         * the row is for a reinstatement and the standing has a "wayBack".  A debt may be paid in parts. */
        bool is_for_another = has_no_purpose ? !wf_flag_in(fee, "isDebt") &&
                                                   wf_number_in(fee, "owed") != amount_for_fees(row)
                                             : row->purpose == IMPORT_FOR_REINSTATEMENT && way_back;
        if (wf_flag_in(fee, "isClosed") && is_for_another)
            continue;
        if (row->purpose == IMPORT_FOR_APPLICATION ||
            wf_number_in(fee, "kind") == import_named_fee(row) ||
            (row->purpose == IMPORT_FOR_REINSTATEMENT && wf_flag_in(fee, "isReturn")) ||
            (has_no_purpose && (wf_number_in(fee, "owed") > 0 || !can_renew)))
            (void)json_array_append(fees, fee);
    }
    *lacks_application = row->purpose == IMPORT_FOR_REINSTATEMENT && must_apply;
    /* An endorsed person's row may also pay a fee of their standing, unless it must be for an application. */
    bool is_of_application = row->purpose >= IMPORT_FOR_APPLICATION || *lacks_application ||
                             (has_no_purpose && !can_renew && json_array_size(fees) > 0);
    if (row->is_endorsed && !is_of_application)
        wf_append(fees, json_pack("{s:i}", "kind",
                                  has_no_purpose ? FEE(RENEWAL) : import_purpose_fee(row)));
    return fees;
}

/* The fee that the answer names, or else the only fee that the row can mean, or NULL. An
 * application's fee is recognized by the row's purpose or by the amount owed. */
static const json_t *fee_meant(const struct entry_comparison *comparison,
                               const struct import_row *row, const json_t *fees, const char *answer)
{
    const json_t *meant = NULL;
    size_t count = 0;
    FOR_EACH_IN (fee, fees) {
        bool is_standing_fee = !json_object_get(fee, "application");
        if (g_strcmp0(answer, fee_value(comparison, fee)) == 0)
            return fee;
        if (is_standing_fee && json_array_size(fees) > 1)
            count += 2; /* beside other fees, it always makes the row ambiguous */
        bool is_named =
            wf_number_in(fee, "kind") == import_named_fee(row) && wf_number_in(fee, "owed") > 0;
        if (is_standing_fee ||
            ((is_named || wf_number_in(fee, "owed") == amount_for_fees(row)) &&
             !json_object_get(comparison->paid_fees, fee_value(comparison, fee)))) {
            meant = fee;
            count++;
        }
    }
    /* An answer that names none of these fees rules out a guess, except for a part of a split payment
     * (`row->payer`): the parts share one answer, which may be about another part. A withdrawn or expired
     * application ("isGivenUp") is never guessed, since the money may be meant for a new one. */
    bool may_guess = !answer || row->payer;
    return count == 1 && may_guess && !wf_flag_in(meant, "isGivenUp") ? meant : NULL;
}

/* Chooses the wording of the question which fee is meant. If the amount is the sum of two fees, it
 * warns that a payment counts for only one, except that a reinstatement fee covers processing. */
static const char *fee_question(const struct import_row *row, const json_t *fees)
{
    json_auto_t *sums = json_object();
    FOR_EACH_IN (fee, fees) {
        const char *application = wf_text_in(fee, "application");
        int64_t before = wf_number_in(sums, application), owed = wf_number_in(fee, "owed");
        if (before > 0 && owed > 0 && before + owed == amount_for_fees(row))
            return wf_flag_in(fee, "isReturn") ? TEXT_WHICH_FEE_OF_RETURN : TEXT_WHICH_FEE_OF_TWO;
        wf_put_number(sums, application, before + owed);
    }
    return TEXT_WHICH_FEE;
}

static void ask_fee(const struct entry_comparison *comparison, struct import_row *row,
                    const json_t *fees)
{
    g_autoptr(GString) option = g_string_new(NULL);
    g_string_printf(option, "--fee %u=", row->number);
    for (size_t i = 0; i < json_array_size(fees); i++) {
        const json_t *fee = json_array_get(fees, i);
        int64_t owed = wf_number_in(fee, "owed");
        g_string_append_printf(option, "%s%s", fee_value(comparison, fee), i ? ", " : " (or ");
        import_offer(comparison->list, row, fee_value(comparison, fee),
                     owed > 0 ? import_format_text(comparison->list, TEXT_FEE_OWED,
                                                   {"fee", fee_label(comparison, fee)},
                                                   {"amount", format_amount(comparison, owed)})
                              : fee_label(comparison, fee));
    }
    import_offer(comparison->list, row, "skip", TEXT_NO_FEE);
    import_list_ask(comparison->list, row, "which-fee", g_string_append(option, "skip)")->str,
                    import_format_text(comparison->list, fee_question(row, fees),
                                       {"person", import_row_person(comparison->list, row)},
                                       {"amount", format_amount(comparison, row->hundredths)}));
}

/* Prepares a question if the payment may be for an earlier renewal that the account never charged,
 * such as one before the import. It would become a credit. Rows of one month share the question. */
static void judge_earlier(const struct entry_comparison *comparison, struct import_row *row,
                          const json_t *standing)
{
    char on[WF_DATE_TEXT], due[WF_DATE_TEXT];
    if (row->on > wf_number_in(standing, "earlierUntil"))
        return;
    wf_date_format(row->on, on);
    wf_date_format((wf_date)wf_number_in(standing, "due"), due);
    g_autofree char *about = g_strdup_printf("paid in %.7s, due %s", on, due);
    row->whose.doubt_about = g_string_chunk_insert_const(comparison->list->texts, about);
    row->whose.renewal_doubt = import_format_text(comparison->list, TEXT_MAY_BE_EARLIER,
                                                  {"date", format_day(comparison, row->on)});
}

/* ---- an amount that does not fit ---- */

bool import_is_far_above(int64_t amount, int64_t owed)
{
    enum { FAR_TIMES = 3, FAR_BY = 10000, FAR_WITHOUT_DEBT = 24900 };
    return amount > (owed > 0 ? FAR_TIMES * owed : FAR_WITHOUT_DEBT) && amount >= owed + FAR_BY;
}

bool import_is_long_before(wf_date paid, wf_date registered)
{
    return paid + EARLY_DAYS < registered;
}

static void judge_day(const struct entry_comparison *comparison, struct import_row *row,
                      const json_t *fee)
{
    wf_date registered = (wf_date)wf_number_in(fee, "registeredOn");
    if (import_is_long_before(row->on, registered))
        (void)is_confirmed(comparison, row, "paid-early",
                           import_format_text(comparison->list, "row {{row}} paid early",
                                              {"row", wf_number(row->number)}),
                           import_format_text(comparison->list, TEXT_PAID_EARLY,
                                              {"date", format_day(comparison, row->on)},
                                              {"registered", format_day(comparison, registered)}));
}

/* Asks about an amount far above the debt. Rows with the same amount and debt share the answer. */
static void judge_amount(const struct entry_comparison *comparison, struct import_row *row,
                         int64_t owed)
{
    if (!row->has_more_than_fee && import_is_far_above(amount_for_fees(row), owed))
        (void)is_confirmed(
            comparison, row, "amount-high",
            import_format_text(comparison->list, "{{amount}} for {{owed}}",
                               {"amount", wf_hundredths(row->hundredths, "", "")},
                               {"owed", wf_hundredths(owed, "", "")}),
            import_format_text(comparison->list,
                               owed > 0 ? TEXT_FAR_TOO_MUCH : TEXT_MUCH_FOR_NOTHING,
                               {"amount", format_amount(comparison, row->hundredths)},
                               {"owed", format_amount(comparison, owed)}));
}

/* Returns what is owed on `fee`. For a reinstatement fee it adds the other fees of the same application, since the
 * rest of that payment counts for them. */
static int64_t owed_in_all(const struct import_row *row, const json_t *fee, const json_t *open)
{
    int64_t owed = wf_number_in(fee, "owed");
    for (size_t i = 0; row->whose.fee_kind == FEE(REINSTATEMENT) && i < json_array_size(open);
         i++) {
        const json_t *one = json_array_get(open, i);
        if (one != fee && strcmp(wf_text_in(one, "application"), row->whose.application) == 0)
            owed += wf_number_in(one, "owed");
    }
    return owed;
}

/* Notes what a payment leaves owed or over. import_judge_fees() repeats that as a remark, since a
 * long list hides its ready rows. */
static void import_note_balance(const struct import_source *source, struct import_list *list,
                                struct import_row *row, const char *text, int64_t balance)
{
    if (balance <= 0)
        return;
    row->whose.balance = import_format_text(
        list, text, {"amount", wf_money(import_locale(source), source->currency, balance)});
    import_add_note(list, row, row->whose.balance);
}

/* Sets aside what a payment has too much, if an answer asks for that, and says what is set aside.  A payment that no fee needs
 * at all is left as it is, so that the list shows what it leaves over.  Returns what this added. */
static int64_t import_set_rest_aside(const struct import_source *source, struct import_list *list,
                                     struct import_row *row, int64_t extra)
{
    bool sets_extra_aside =
        row->has_more_than_fee && !row->set_aside && extra > 0 && extra < row->hundredths;
    row->set_aside += sets_extra_aside ? (int32_t)extra : 0;
    if (row->set_aside)
        import_add_note(list, row,
                        import_format_text(list, TEXT_SETS_ASIDE,
                                           {"amount", wf_money(import_locale(source),
                                                               source->currency, row->set_aside)}));
    return sets_extra_aside ? extra : 0;
}

/* Notes what remains owed or overpaid on an application's fee, counting the list's earlier rows. */
static void note_excess(const struct entry_comparison *comparison, struct import_row *row,
                        const json_t *fee, int64_t owed)
{
    if (!import_has_part(row, IMPORT_PART_FACT))
        return;
    g_autofree char *key = g_strconcat("sum ", fee_value(comparison, fee), NULL);
    (void)import_set_rest_aside(comparison->source, comparison->list, row,
                                wf_number_in(comparison->paid_fees, key) + row->hundredths - owed);
    int64_t paid = amount_for_fees(row), sum = wf_number_in(comparison->paid_fees, key) + paid,
            excess = MIN(sum - owed, paid);
    wf_put_number(comparison->paid_fees, key, sum);
    import_note_balance(comparison->source, comparison->list, row, TEXT_PAYS_TOO_MUCH, excess);
    import_note_balance(comparison->source, comparison->list, row, TEXT_LEAVES_OWED, owed - sum);
}

/* Sets *owes if any of the debts is open.  True if the amount is 100 times one of them, or their sum. */
static bool is_hundredfold(const struct import_row *row, const json_t *debts, bool *owes)
{
    int64_t sum = 0;
    bool matches = false;
    for (size_t i = 0; i < json_array_size(debts); i++) {
        int64_t owed = wf_number_in(json_array_get(debts, i), "owed");
        sum += owed;
        matches |= row->hundredths == 100 * owed || row->hundredths == 100 * sum;
    }
    *owes |= sum > 0;
    return matches;
}

/* Asks whether the amounts are cents, if each row that has a debt pays 100 times as much.
 * import_payment_row.c applies the answer. */
static void import_ask_cents(const struct entry_comparison *comparison, const json_t *standings)
{
    const struct import_reading reading = {.list = comparison->list,
                                           .meanings = comparison->meanings};
    const struct import_row *example = NULL;
    for (guint i = 0; i < comparison->rows->len; i++) {
        const struct import_row *row = comparison->rows->pdata[i];
        json_auto_t *own = json_pack("[O]", json_array_get(standings, i));
        bool owes = false;
        if (is_hundredfold(row, json_object_get(json_array_get(comparison->people, i), "fees"),
                           &owes) ||
            is_hundredfold(row, own, &owes))
            example = example ? example : row;
        else if (owes || row->hundredths % 100 != 0)
            return;
    }
    if (!example)
        return;
    const struct import_question question = {
        .code = "unit-unclear",
        .about = IMPORT_AMOUNTS_UNIT,
        .text = import_format_text(comparison->list, TEXT_MAY_BE_CENTS,
                                   {"amount", format_amount(comparison, example->hundredths)},
                                   {"owed", format_amount(comparison, example->hundredths / 100)}),
        .choices = {{"cents", TEXT_IN_CENTS}, {"dollars", TEXT_IN_DOLLARS}}};
    for (guint i = 0; i < comparison->rows->len; i++)
        (void)import_choose(&reading, comparison->rows->pdata[i], &question);
}

static void import_choose_fee(const struct entry_comparison *comparison, struct import_row *row,
                              const json_t *open, const json_t *standing)
{
    const char *answer = import_indexed_answer(comparison->fees, row->number);
    bool lacks_application = false;
    json_auto_t *fees = candidate_fees(row, open, standing, &lacks_application);
    const json_t *fee = fee_meant(comparison, row, fees, answer);
    if (json_array_size(fees) == 0 && lacks_application) {
        import_leave_out(row, TEXT_OUT_RETURN_APPLICATION);
    } else if (json_array_size(fees) == 0) {
        import_leave_out(row, row->purpose >= IMPORT_FOR_APPLICATION ? TEXT_OUT_NO_APPLICATION
                                                                     : TEXT_OUT_NOT_ENDORSED);
    } else if (g_strcmp0(answer, "skip") == 0) {
        import_leave_out(row, TEXT_OUT_ASKED);
    } else if (!fee) {
        ask_fee(comparison, row, fees);
    } else {
        row->whose.fee_kind = (int32_t)wf_number_in(fee, "kind");
        if (json_object_get(fee, "application"))
            row->whose.application = g_string_chunk_insert_const(comparison->list->texts,
                                                                 wf_text_in(fee, "application"));
        wf_put_flag(comparison->paid_fees, fee_value(comparison, fee), true);
        if (row->whose.fee_kind != FEE(RENEWAL) && row->whose.fee_kind != FEE(LATE))
            import_add_note(comparison->list, row,
                            import_format_text(comparison->list, TEXT_PAYS_FOR,
                                               {"fee", fee_label(comparison, fee)}));
        else
            judge_earlier(comparison, row, standing);
        judge_day(comparison, row, fee);
        int64_t owed =
            row->whose.application ? owed_in_all(row, fee, open) : wf_number_in(standing, "owed");
        judge_amount(comparison, row, owed);
        if (row->whose.application)
            note_excess(comparison, row, fee, owed);
    }
}

static void compare_payment(const struct entry_comparison *comparison, struct import_row *row,
                            const json_t *found, const json_t *standing)
{
    if (import_has_part(row, IMPORT_PART_FACT) &&
        import_compare_entry(comparison, row, found, standing))
        import_choose_fee(comparison, row, json_object_get(found, "fees"), standing);
}

/* ---- the steps ---- */

bool import_judge_entries(const struct import_source *source, const struct import_answers *answers,
                          struct import_list *list)
{
    bool is_payments = answers->kind == IMPORT_PAYMENTS, is_hours = answers->kind == IMPORT_HOURS;
    if (is_hours)
        import_times_judge(answers, list);
    g_autoptr(GPtrArray) ready = import_ready_rows(list), rows = g_ptr_array_new();
    json_auto_t *asked = json_array(), *people = NULL, *standings = NULL;
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        if (answers->kind == IMPORT_ENDORSEMENTS && !row->member_until && !row->phone[0] &&
            !row->postal[0] && !import_may_bypass_reinstatement(row))
            continue;
        g_ptr_array_add(rows, row);
        wf_append(asked, import_entry_query(answers->kind, row));
    }
    if (!import_ask_entries(source, answers->kind, asked, &people, &standings) ||
        !import_judge_returns(source, list) || !import_judge_deaths(source, list))
        return false;
    json_auto_t *own = json_object(), *paid = json_object(), *shared = json_object(),
                *listed = json_object();
    g_autoptr(GHashTable) on_record = import_answers_index(answers->on_record),
                          fees = import_answers_index(answers->fees),
                          meanings = import_answers_index(answers->readings);
    struct entry_comparison comparison = {source,
                                          answers,
                                          list,
                                          rows,
                                          people,
                                          own,
                                          paid,
                                          shared,
                                          listed,
                                          on_record,
                                          fees,
                                          meanings,
                                          skips_all(answers->on_record)};
    if (!is_payments && !is_hours) {
        import_note_replaced_days(&comparison, ready);
        import_judge_sanctions(&comparison);
        import_ask_endings(&comparison, ready);
        import_compare_memberships(&comparison);
        import_compare_contacts(&comparison);
        return true;
    }
    import_name_entries(&comparison);
    if (!import_find_corrected(source, answers->kind, list, rows, own))
        return false;
    if (is_payments)
        import_ask_cents(&comparison, standings);
    for (guint i = 0; i < rows->len; i++) {
        if (is_hours)
            compare_hours(&comparison, rows->pdata[i], json_array_get(people, i));
        else
            compare_payment(&comparison, rows->pdata[i], json_array_get(people, i),
                            json_array_get(standings, i));
    }
    return true;
}

static int by_person(const void *left, const void *right)
{
    const struct import_row *one = *(void *const *)left, *other = *(void *const *)right;
    return strcmp(one->id, other->id); /* GLib's sort is stable */
}

/* Asks whether payments are for an earlier renewal. It runs after the dry runs, so that no row is
 * asked about and then refused. It runs before the payments are tried on the accounts, where each
 * affects the next. */
static void ask_earlier(const struct import_reading *reading)
{
    g_autoptr(GPtrArray) ready = import_ready_rows(reading->list);
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        const struct import_question question = {
            .code = "which-renewal",
            .about = row->whose.doubt_about,
            .text = row->whose.renewal_doubt,
            .choices = {{"earlier", TEXT_FOR_EARLIER}, {"import", TEXT_FOR_NEXT}}};
        row->is_for_earlier =
            question.text && g_strcmp0(import_choose(reading, row, &question), "earlier") == 0;
    }
}

/* Asks about a payment for a renewal that is already paid, and returns true if the row may come in.
 * It does not ask if an answer has already called the row a separate payment. */
static bool is_no_repeat(const struct import_reading *reading, GHashTable *on_record,
                         struct import_row *row, const json_t *tried)
{
    int64_t before = wf_number_in(tried, "paidBefore");
    return before == 0 || row->hundredths < before || row->whose.renewal_doubt ||
           import_indexed_answer(on_record, row->number) ||
           import_confirm(reading, row, "paid-twice",
                          import_format_text(reading->list, "row {{row}} paid twice",
                                             {"row", wf_number(row->number)}),
                          TEXT_MAY_BE_TWICE);
}

bool import_judge_fees(const struct import_source *source, const struct import_answers *answers,
                       struct import_list *list)
{
    g_autoptr(GHashTable) meanings = import_answers_index(answers->readings),
                          on_record = import_answers_index(answers->on_record);
    const struct import_reading reading = {.list = list, .meanings = meanings};
    ask_earlier(&reading);
    g_autoptr(GPtrArray) ready = import_ready_rows(list), paying = g_ptr_array_new();
    json_t *rows = json_array();
    g_ptr_array_sort(ready, by_person);
    for (guint i = 0; answers->kind == IMPORT_PAYMENTS && i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        if (row->whose.application)
            continue;
        g_ptr_array_add(paying, row);
        wf_append(rows, json_pack("{s:i s:b s:s s:s s:i s:i s:i}", "setAside", row->set_aside,
                                  "isForEarlier", row->is_for_earlier, "person", row->id, "id",
                                  row->whose.entry, "kind", row->whose.fee_kind, "amount",
                                  row->hundredths, "on", row->on));
    }
    json_auto_t *trials =
        import_ask_rows(source, WF_MESSAGE_RENEWALS_READ, "fees",
                        json_pack("{s:o s:s}", "rows", rows, "currency", source->currency));
    /* By person: the amounts that were tried, and will not reach the account. */
    json_auto_t *not_credited = json_object();
    for (guint i = 0; trials && i < paying->len; i++) {
        struct import_row *row = paying->pdata[i];
        const json_t *trial = json_array_get(trials, i);
        const char *why = wf_text_in(trial, "text");
        wf_put_more(not_credited, row->id,
                    import_set_rest_aside(source, list, row, wf_number_in(trial, "left")));
        int64_t spared = wf_number_in(not_credited, row->id),
                credit = wf_number_in(trial, "credit") - spared;
        if (!wf_flag_in(trial, "isTaken"))
            import_leave_out(row, why[0] ? import_format_text(list, TEXT_OUT_REFUSED, {"why", why})
                                         : TEXT_OUT_HERE);
        else if (!is_no_repeat(&reading, on_record, row, trial))
            wf_put_number(not_credited, row->id, spared + row->hundredths);
        else if (row->is_for_earlier)
            row->whose.pays = TEXT_PAYS_EARLIER;
        else if (credit > 0)
            import_note_balance(source, list, row, TEXT_LEAVES_CREDIT, credit);
        /* What is still owed is noted only on a person's last row. */
        else if (i + 1 == paying->len || by_person(paying->pdata + i, paying->pdata + i + 1))
            import_note_balance(source, list, row, TEXT_LEAVES_OWED, wf_number_in(trial, "owed"));
        wf_date due = (wf_date)wf_number_in(trial, "due");
        if (due && !row->whose.balance)
            row->whose.pays = import_format_text(list, TEXT_PAYS_RENEWAL,
                                                 {"due", wf_day(import_locale(source), due)});
    }
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        const char *paid = wf_money(import_locale(source), source->currency, row->hundredths);
        if (row->whose.balance && !row->is_left_out)
            import_remark(
                list, row->number,
                import_format_text(list, TEXT_PAID_AND,
                                   {"name", row->whose.name ? row->whose.name : row->name},
                                   {"amount", paid}, {"balance", row->whose.balance}));
    }
    return trials != NULL;
}
