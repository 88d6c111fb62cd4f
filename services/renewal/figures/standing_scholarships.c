/* Renewal's part of the report of scholarships: what each waiver that names a fund has forgiven. Most are read from the
 * standings, so they follow an Undo or a join. Those that an erasure or a full list takes off an account are first
 * written to the index "funded:<association>". Each member of that index is a person's ID, the FUNDED_... numbers, and
 * the fund's name. */
#include "standing_roster.h"

#include "standing_rules.h"

#include "wf_cash_row.h"
#include "wf_sorted_list.h"

#include <string.h>

enum { /* stored */
       FUNDED_ON,
       FUNDED_MINOR,
       FUNDED_KIND,
       FUNDED_DUE,
       FUNDED_OPENS,
       FUNDED_MARK,
       FUNDED_IS_OPEN,
       FUNDED_NUMBERS
};

static char *index_of(const char *association)
{
    return g_strconcat("funded:", association, NULL);
}

/* Whether a full list has summed this stored charge into the opening line. An Undo removes a charge too, but only
 * a newer one. */
static bool is_folded(const struct standing *after, const struct standing_line *line)
{
    const struct standing_charge *charge = &line->charge;
    return !line->is_open && after->charges[0].kind == STANDING_CHARGE_EARLIER &&
           charge->last_day <= after->charges[0].last_day &&
           !ANY(one, charges, after,
                one->kind == charge->kind && one->due == charge->due &&
                    (one->kind != STANDING_CHARGE_RETURN || one->opens == charge->opens));
}

bool standing_drops_scholarship(enum standing_kind kind, const struct standing *after,
                                const struct standing_exception *waiver,
                                const struct standing_line *line)
{
    bool may_drop = kind == STANDING_ON_ERASED || kind == STANDING_ON_EXCEPTION;
    if (may_drop && WITH_ID(exceptions, after, waiver->id) == NULL)
        return true;
    if (line->charge.kind != STANDING_CHARGE_BOUNCED)
        return is_folded(after, line);
    /* The debt of a returned check leaves with that check, when the account needs its room. */
    return kind != STANDING_ON_FEE_WITHDRAWN &&
           !ANY(one, payments, after,
                (one->is_for_earlier || line->paid_back > 0) && one->paid_on == line->charge.opens);
}

static void keep(struct wf_plan *plan, const struct standing *standing,
                 const struct standing_exception *waiver, const struct standing_line *line)
{
    const int64_t numbers[FUNDED_NUMBERS] = {[FUNDED_ON] = waiver->on,
                                             [FUNDED_MINOR] =
                                                 standing_funded(standing, waiver, line),
                                             [FUNDED_KIND] = line->charge.kind,
                                             [FUNDED_DUE] = line->charge.due,
                                             [FUNDED_OPENS] = line->charge.opens,
                                             [FUNDED_MARK] = figures_mark(waiver->id),
                                             [FUNDED_IS_OPEN] = line->is_open};
    if (numbers[FUNDED_MINOR] == 0)
        return;
    g_autofree char *index = index_of(standing->association);
    g_autoptr(GString) member = g_string_new(standing->person);
    for (int i = 0; i < FUNDED_NUMBERS; i++)
        g_string_append_printf(member, " %lld", (long long)numbers[i]);
    g_string_append_printf(member, " %s", waiver->fund);
    roster_index_put(plan, index, member->str, 1);
}

void standing_plan_dropped_scholarships(struct wf_plan *plan, const struct standing_event *event,
                                        const struct standing *before,
                                        const struct standing_case *at)
{
    if (at->association == NULL || !ANY(one, exceptions, before, one->fund[0] != '\0'))
        return;
    const struct standing_case earlier = {at->policy, at->association, before, at->today};
    struct standing_account account = standing_account(VIEW_OF(&earlier));
    FOR_EACH (waiver, exceptions, before) {
        FOR_EACH (line, lines, &account) {
            if (standing_drops_scholarship(event->kind, at->standing, waiver, line))
                keep(plan, before, waiver, line);
        }
    }
}

/* ---- the view ---- */

static void take_member(void *sources, struct wf_bytes member, struct wf_bytes value)
{
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    (void)value;
    wf_sorted_list_add(sources, text, -1);
}

static void take_entry(void *person, void *item, void *sources)
{
    const struct roster_entry *entry = item;
    for (int i = 0; i < STANDING_EXCEPTIONS_MAX; i++) {
        if (entry->funded >> i & 1)
            wf_sorted_list_add(sources, person, i);
    }
}

/* A row is a person with the index of one of their exceptions, or a whole member of the index with -1. */
static int find_sources(void *context, struct wf_sorted_list *sources, struct wf_error *error)
{
    const struct roster *roster = context;
    g_autofree char *index = index_of(roster->at.association->id);
    if (roster_index_read(roster, index, take_member, sources, error))
        return -1;
    g_hash_table_foreach(roster->entries, take_entry, sources);
    wf_sorted_list_by_key(sources);
    return 0;
}

static json_t *row_of(const char *person, const char *fund, wf_date on, int64_t minor,
                      const struct standing_charge *charge, const char *status)
{
    return json_pack("{s:s s:s s:i s:I s:b s:i s:s}", "person", person, "fund", fund, "on", on,
                     "minor", (json_int_t)minor, "isReturn", charge->kind == STANDING_CHARGE_RETURN,
                     "due", charge->due, "status", status);
}

/* A renewal that was still open at an erasure will never be complete, so its row is closed. */
static void add_member(json_t *rows, const struct roster *roster, const char *member)
{
    g_auto(GStrv) words = g_strsplit(member, " ", FUNDED_NUMBERS + 2);
    const struct roster_entry *entry = g_hash_table_lookup(roster->entries, words[0]);
    int64_t numbers[FUNDED_NUMBERS];
    if (entry == NULL || g_strv_length(words) != FUNDED_NUMBERS + 2)
        return;
    for (int i = 0; i < FUNDED_NUMBERS; i++)
        numbers[i] = g_ascii_strtoll(words[i + 1], NULL, 10);
    for (guint left = g_hash_table_size(roster->entries); left > 0 && entry->joined_to; left--) {
        const struct roster_entry *next = g_hash_table_lookup(roster->entries, entry->joined_to);
        if (next == NULL)
            break;
        entry = next;
    }
    const struct standing_charge charge = {.kind = (enum standing_charge_kind)numbers[FUNDED_KIND],
                                           .due = (wf_date)numbers[FUNDED_DUE]};
    wf_append(rows, row_of(entry->person, words[FUNDED_NUMBERS + 1], (wf_date)numbers[FUNDED_ON],
                           numbers[FUNDED_MINOR], &charge,
                           numbers[FUNDED_IS_OPEN] ? "closed" : "renewed"));
}

static void add_waiver(json_t *rows, const struct roster *roster,
                       const struct wf_sorted_row *source)
{
    if (!roster_open(roster, source->key))
        return;
    const struct standing *standing = roster->at.standing;
    const struct standing_exception *waiver = &standing->exceptions[source->index];
    struct standing_account account = standing_account(VIEW_OF(&roster->at));
    FOR_EACH (line, lines, &account) {
        int64_t minor = standing_funded(standing, waiver, line);
        if (minor == 0)
            continue;
        json_t *row = row_of(source->key, waiver->fund, waiver->on, minor, &line->charge,
                             line->is_open ? "open" : "renewed");
        wf_put_text(row, "id", waiver->id);
        wf_append(rows, row);
    }
}

json_t *standing_view_scholarships(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    struct wf_sorted_source from = {roster->mirror, roster->at.association->id, WF_CASH_ROWS_MAX,
                                    find_sources, context};
    struct wf_slice slice;
    g_autoptr(wf_sorted_list) sources = wf_sorted_list_slice(&from, asked, &slice, error);
    if (!sources)
        return NULL;
    for (size_t i = slice.from; i < slice.to; i++) {
        const struct wf_sorted_row *source = wf_sorted_list_at(sources, i);
        if (source->index < 0)
            add_member(slice.rows, roster, source->key);
        else
            add_waiver(slice.rows, roster, source);
    }
    if (roster->is_incomplete)
        wf_put_flag(slice.answer, "isIncomplete", true);
    return slice.answer;
}
