/* Asks intake and renewal for the payments or hours on record that resemble a new one.  The rule is the same for the
 * rows of lists and for forms. */
#include "import_entry_comparison.h"

#include "import_person_and_events.h"
#include "wf_member.h"

#include <string.h>

enum { PARTS_MAX = 8 }; /* payments of one day; every subset is summed */

json_t *import_entry_query(enum import_kind kind, const struct import_row *row)
{
    int32_t days = kind == IMPORT_PAYMENTS ? IMPORT_NEAR_DAYS : 0;
    bool is_training = kind == IMPORT_HOURS && row->topic < IMPORT_SUPERVISION;
    struct import_act stored; /* A long title is compared as it would be stored, which is cut. */
    static_assert(sizeof stored.title > WF_MAX_training_added_title);
    if (is_training)
        import_act_fill(&stored, row, IMPORT_PART_FACT, &(struct import_terms){.kind = kind});
    return json_pack("{s:s s:i s:i s:i s:s s:b s:s* s:s*}", "person", row->id, "on", row->on - days,
                     "until", row->until + days, "amount", row->hundredths, "provider",
                     row->provider_id, "isSupervision", row->topic >= IMPORT_SUPERVISION,
                     "application", row->whose.application, "title",
                     is_training ? stored.title : NULL);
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
 * compared the days and titles. A payment is compared by day and amount, never by purpose, since two people
 * may label one check differently. The row may also be the sum of one day's payments, or a part of
 * a payment whose other parts are on record or among the rows `beside`. Each part of a sum lists
 * the others as `with`, and an amount that differs by a card fee has `isClose`. */
json_t *import_near_entries(enum import_kind kind, const struct import_row *row, json_t *entries,
                            json_t *beside)
{
    json_t *near = json_array();
    if (kind == IMPORT_HOURS) {
        FOR_EACH_IN (one, entries) {
            if (!wf_flag_in(one, "isOtherTitle"))
                (void)json_array_append(near, one);
        }
        return near;
    }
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
        /* An entry that gets another title is compared anew. */
        if ((strcmp(wf_text_in(one, "id"), row->whose.entry) == 0 &&
             !wf_flag_in(one, "isOtherTitle")) ||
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
