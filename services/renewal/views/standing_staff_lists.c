/* Answers what the staff workspace, the terminal, and the renewal page ask of renewal. Questions and answers are JSON,
 * and nothing here changes a standing. standing_lists_answer() takes questions about a whole association: it refreshes
 * the roster, which has every standing and its summary in memory, and calls the view that the question names.
 * standing_detail_answer() takes questions about one standing. A comment such as `"rows" {ids}` gives a view's name and
 * the members of its question, and after a colon, its answer. */
#include "standing_payable.h"
#include "standing_roster.h"
#include "standing_rules.h"

#include "wf_fees.h"
#include "wf_views.h"
#include "wf_worker.h"

#include <string.h>

/* Each stage is a list too, so the others follow the stages. */
enum list {
    LIST_LAST_STAGE = STANDING_STAGE_COUNT - 1,
#define STANDING_LIST(symbol, name, is_on) LIST_##symbol,
#include "standing_lists.def"
#undef STANDING_LIST
    LIST_COUNT
};

static const char *const list_names[LIST_COUNT] = {
#define STANDING_X(symbol, name) name,
    STANDING_STAGES(STANDING_X)
#define STANDING_LIST(symbol, name, is_on) name,
#include "standing_lists.def"
#undef STANDING_LIST
};

static bool is_on(const struct standing_summary *summary, int list)
{
    switch (list) {
#define STANDING_LIST(symbol, name, is_on)                                                         \
    case LIST_##symbol:                                                                            \
        return (is_on);
#include "standing_lists.def"
#undef STANDING_LIST
    default:
        return (int)summary->stage == list ||
               (list == STANDING_STAGE_LAPSED && summary->has_lapsed);
    }
}

/* ---- "summary" {since}: the size of each list, the next due date, and the imports ---- */

/* The people who share a due date. */
struct season {
    wf_date due;
    int owing;
    wf_date in_time_until, listed_until, last_day; /* the earliest among those who owe */
    int64_t late_minor;                            /* the highest among them */
};

struct tally {
    const struct roster *roster;
    wf_date since;
    int counts[LIST_COUNT], completed;
    wf_date reminded_on, waits_since, doubted_since, audit_until, reopened_on, paid_return_on;
    GHashTable *seasons; /* by due date */
    wf_date arrived_on, unsettled_on, left_on, fee_noted_on, noticed_since, audit_waits_since;
    wf_date plan_refused_on;
    wf_time first_reminder_at;
    json_t *imports;
    wf_date undo_ended; /* the latest import whose time to undo ran out since the visit */
    bool has_settled;   /* also those that can be neither released nor undone */
};

static void tally_import(struct tally *tally, const struct roster_import *import)
{
    wf_date undo_until = import->on + STANDING_UNDO_DAYS;
    bool is_undoable = tally->roster->at.today <= undo_until;
    if (!is_undoable && undo_until >= tally->since)
        tally->undo_ended = MAX(tally->undo_ended, import->on);
    if (!import->is_unreleased && !is_undoable && !tally->has_settled)
        return;
    json_t *row = json_object_get(tally->imports, import->id);
    if (row == NULL) {
        row = json_pack("{s:i s:i}", "on", import->on, "undoUntil", undo_until);
        wf_put(tally->imports, import->id, row);
    }
    wf_put_more(row, "endorsements", 1);
    if (import->is_unreleased)
        wf_put_more(row, "unreleased", 1);
    if (is_undoable)
        wf_put_more(row, "undoable", 1);
}

static void tally_season(GHashTable *seasons, const struct standing_summary *summary)
{
    if (seasons == NULL || summary->due == 0)
        return;
    struct season *season = g_hash_table_lookup(seasons, &summary->due);
    if (season == NULL) {
        season = g_new0(struct season, 1);
        season->due = summary->due;
        (void)g_hash_table_insert(seasons, &season->due, season);
    }
    season->owing += summary->is_owing;
    season->late_minor = MAX(season->late_minor, summary->late_minor);
    season->in_time_until = (wf_date)wf_earlier(season->in_time_until, summary->in_time_until);
    season->listed_until = (wf_date)wf_earlier(season->listed_until, summary->listed_until);
    season->last_day = (wf_date)wf_earlier(season->last_day, summary->last_day);
}

static void tally_entry(void *person, void *item, void *context)
{
    const struct roster_entry *entry = item;
    const struct standing_summary *summary = &entry->summary;
    struct tally *tally = context;
    (void)person;
    for (int list = 0; list < LIST_COUNT; list++)
        tally->counts[list] += is_on(summary, list);
    for (guint i = 0; i < entry->imports->len; i++)
        tally_import(tally, &g_array_index(entry->imports, struct roster_import, i));
    tally->completed += summary->completed_on >= tally->since;
    tally->first_reminder_at = wf_earlier(tally->first_reminder_at, summary->reminds_at);
    tally_season(tally->seasons, summary);
    tally->audit_until = (wf_date)wf_earlier(tally->audit_until, summary->audit_until);
    tally->audit_waits_since =
        (wf_date)wf_earlier(tally->audit_waits_since, summary->audit_waits_since);
    tally->doubted_since = (wf_date)wf_earlier(tally->doubted_since, summary->doubted_since);
    tally->noticed_since = (wf_date)wf_earlier(tally->noticed_since, summary->noticed_since);
    tally->paid_return_on = (wf_date)wf_earlier(tally->paid_return_on, summary->paid_return_on);
    tally->reopened_on = MAX(tally->reopened_on, summary->reopened_on);
    tally->arrived_on = MAX(tally->arrived_on, summary->arrived_on);
    tally->left_on = MAX(tally->left_on, summary->left_on);
    tally->fee_noted_on = MAX(tally->fee_noted_on, summary->fee_noted_on);
    tally->unsettled_on = MAX(tally->unsettled_on, summary->unsettled_on);
    tally->plan_refused_on = MAX(tally->plan_refused_on, summary->plan_refused_on);
    if (summary->is_owing && /* an earlier reminder was about the renewal before */
        summary->reminded_on >=
            wf_fee_cycle_begins(standing_edition(tally->roster->at.association, summary->due),
                                summary->due))
        tally->reminded_on = MAX(tally->reminded_on, summary->reminded_on);
    if (summary->is_to_confirm)
        tally->waits_since = (wf_date)wf_earlier(tally->waits_since, summary->form_on);
}

/* Whether season `one` ranks above `other`: more people owe it, or else its date is a usual one, or else it is
 * earlier. An unusual date that only one person owes, as after a transfer, counts as owed by no one, so that it is
 * not shown as the association's calendar. */
static bool goes_before(const struct wf_association *association, const struct season *one,
                        const struct season *other)
{
    bool is_usual = wf_policy_edition_of_due(association, one->due) != NULL,
         is_other_usual = wf_policy_edition_of_due(association, other->due) != NULL;
    int owing = is_usual || one->owing > 1 ? one->owing : 0,
        others = is_other_usual || other->owing > 1 ? other->owing : 0;
    if (owing != others)
        return owing > others;
    return is_usual != is_other_usual ? is_usual : one->due < other->due;
}

/* The dates of the main season. If everyone who owes its renewal has an extension, these are the
 * earliest extended dates. */
static json_t *dates_json(const struct tally *tally)
{
    const struct season *season = NULL;
    g_autoptr(GList) all = g_hash_table_get_values(tally->seasons);
    for (const GList *one = all; one != NULL; one = one->next) {
        if (season == NULL || goes_before(tally->roster->at.association, one->data, season))
            season = one->data;
    }
    if (season == NULL)
        return NULL;
    const struct wf_edition *edition = standing_edition(tally->roster->at.association, season->due);
    struct wf_fee_case fees = {&tally->roster->at.association->fees, edition,
                               wf_fee_cycle_begins(edition, season->due), tally->roster->at.today};
    json_t *reminders = json_array();
    wf_date opens = wf_policy_window_opens(edition, season->due);
    wf_date due = MAX(season->due, season->in_time_until);
    for (int32_t i = 0; i < edition->renewal_reminders; i++) {
        if (due - edition->renewal_reminder_days[i] >= opens)
            wf_append(reminders, json_integer(due - edition->renewal_reminder_days[i]));
    }
    return json_pack(
        "{s:i s:i s:i s:o s:i s:i s:I}", "due", due, "usualDue", season->due, "opensOn",
        opens == WF_NO_DATE ? 0 : opens, "reminders", reminders, "listedUntil",
        MAX(wf_policy_listed_until(edition, season->due), season->listed_until), "lastDay",
        MAX(wf_policy_grace_end(edition, season->due), season->last_day), "lateFee",
        (json_int_t)(season->owing > 0 ? season->late_minor
                                       : wf_fee_of(&fees, WF_FEE_LATE, 0).minor));
}

static json_t *view_summary(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    g_autoptr(GHashTable) seasons = g_hash_table_new_full(g_int_hash, g_int_equal, NULL, g_free);
    struct tally tally = {.roster = roster,
                          .seasons = seasons,
                          .since = (wf_date)MAX(wf_number_in(asked, "since"), 1),
                          .imports = json_object()};
    json_t *counts = json_object();
    (void)error;
    g_hash_table_foreach(roster->entries, tally_entry, &tally);
    for (int list = 0; list < LIST_COUNT; list++)
        wf_put_number(counts, list_names[list], tally.counts[list]);
    return json_pack(
        "{s:o s:i s:i s:i s:i s:i s:i s:i s:i s:i s:o s:i s:i s:i s:i s:i s:i s:I s:o*}", "counts",
        counts, "planRefusedOn", tally.plan_refused_on, "noticedSince", tally.noticed_since,
        "feeNotedOn", tally.fee_noted_on, "moneyLeftOn", tally.left_on, "unsettledOn",
        tally.unsettled_on, "arrivedOn", tally.arrived_on, "returnPaidSince", tally.paid_return_on,
        "reopenedOn", tally.reopened_on, "undoEnded", tally.undo_ended, "imports", tally.imports,
        "auditUntil", tally.audit_until, "auditWaitsSince", tally.audit_waits_since, "completed",
        tally.completed, "remindedOn", tally.reminded_on, "toConfirmSince", tally.waits_since,
        "toDecideSince", tally.doubted_since, "heldUntil", (json_int_t)tally.first_reminder_at,
        "dates", dates_json(&tally));
}

/* "imports" {}: the IDs of all that there ever were.  {import}: its counts, when it came, and the IDs of the people for
 * whom it was undone. */
static json_t *view_imports(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    json_auto_t *imports = json_object();
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    const char *wanted = wf_text_in(asked, "import"), *id = NULL;
    const json_t *value = NULL;
    if (roster_past_imports(roster, imports, error))
        return NULL;
    g_hash_table_foreach(
        roster->entries, tally_entry,
        &(struct tally){.roster = roster, .imports = imports, .has_settled = true});
    json_t *import = json_object_get(imports, wanted);
    json_t *listed = wanted[0] ? json_object_get(import, "people") : imports;
    json_object_foreach(listed, id, value) g_ptr_array_add(ids, (char *)id);
    json_t *answer = wf_view_ids(asked, (const char *const *)ids->pdata, ids->len);
    /* What an Undo has put back counts as imported that day.  That gives its list no more time to be undone, since
     * the steps that restore what this list replaced are gone by then. */
    wf_time last_at = wf_number_in(import, "lastAt");
    if (last_at && wf_policy_local_date(roster->at.policy->book, roster->at.association, last_at) +
                           STANDING_UNDO_DAYS <
                       roster->at.today)
        (void)json_object_del(import, "undoable");
    (void)json_object_del(import, "lastAt");
    (void)json_object_del(import, "people");
    (void)json_object_update(answer, import);
    if (import && !wf_number_in(import, "at")) /* a stored row may have only the day */
        wf_put_number(answer, "at", wf_required_number(import, "on") * WF_DAY);
    return answer;
}

/* ---- "deadlines" {firstDay, visit, lastDay}: {ended, ends}, each with {count, first, last, fresh} by kind, of the last days
 * in that span.  `fresh` counts from `visit` on. ---- */

/* The deadline of this kind if it lies from the question's firstDay through its lastDay; else 0. */
static wf_date deadline_within(const wf_date *days, int kind, const json_t *asked)
{
    bool is_within = days[kind] != 0 && days[kind] >= wf_required_number(asked, "firstDay") &&
                     days[kind] <= wf_required_number(asked, "lastDay");
    return is_within ? days[kind] : 0;
}

static json_t *deadlines_json(const struct roster *roster, const json_t *asked, bool is_past)
{
    struct {
        int count, fresh;
        wf_date first, last;
    } found[STANDING_DEADLINE_COUNT] = {0};
    int64_t visit = wf_number_in(asked, "visit");
    json_t *kinds = json_object();
    GHashTableIter all;
    void *item = NULL;
    for (g_hash_table_iter_init(&all, roster->entries);
         g_hash_table_iter_next(&all, NULL, &item);) {
        const struct standing_summary *summary = &((const struct roster_entry *)item)->summary;
        for (int kind = 0; kind < STANDING_DEADLINE_COUNT; kind++) {
            wf_date day = deadline_within(is_past ? summary->ended : summary->ends, kind, asked);
            found[kind].count += day != 0;
            found[kind].fresh += day != 0 && day >= visit;
            found[kind].first = (wf_date)wf_earlier(found[kind].first, day);
            found[kind].last = MAX(found[kind].last, day);
        }
    }
    for (int kind = 0; kind < STANDING_DEADLINE_COUNT; kind++)
        wf_put(kinds, standing_deadline_names[kind],
               json_pack("{s:i s:i s:i s:i}", "count", found[kind].count, "fresh",
                         found[kind].fresh, "first", found[kind].first, "last", found[kind].last));
    return kinds;
}

static json_t *view_deadlines(void *roster, const json_t *asked, struct wf_error *error)
{
    (void)error;
    return json_pack("{s:o s:o}", "ended", deadlines_json(roster, asked, true), "ends",
                     deadlines_json(roster, asked, false));
}

/* ---- "ids" {list}, {completedSince}, {import, onlyUnreleased}, {deadline, isPast, firstDay, lastDay}, or {figure, ...} ---- */

struct choice {
    const json_t *asked;
    const char *import;
    int list, deadline; /* LIST_COUNT and STANDING_DEADLINE_COUNT stand for none */
    GPtrArray *people;
};

/* Adds the person if they match the question. "completedSince" overrides "deadline", which overrides "list" and
 * "import". */
static void choose_entry(void *person, void *item, void *context)
{
    const struct roster_entry *entry = item;
    struct choice *choice = context;
    bool is_chosen = is_on(&entry->summary, choice->list);
    for (guint i = 0; choice->import[0] && i < entry->imports->len; i++) {
        const struct roster_import *import =
            &g_array_index(entry->imports, struct roster_import, i);
        if (import->is_unreleased || !wf_flag_in(choice->asked, "onlyUnreleased"))
            is_chosen |= strcmp(import->id, choice->import) == 0;
    }
    if (choice->deadline < STANDING_DEADLINE_COUNT)
        is_chosen = deadline_within(wf_flag_in(choice->asked, "isPast") ? entry->summary.ended
                                                                        : entry->summary.ends,
                                    choice->deadline, choice->asked) != 0;
    if (json_object_get(choice->asked, "completedSince"))
        is_chosen =
            entry->summary.completed_on >= MAX(wf_number_in(choice->asked, "completedSince"), 1);
    if (is_chosen)
        g_ptr_array_add(choice->people, g_strdup(person));
}

static json_t *view_ids(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    g_autoptr(GPtrArray) people = g_ptr_array_new_with_free_func(g_free);
    struct choice choice = {
        .asked = asked, .import = wf_text_in(asked, "import"), .people = people};
    if (wf_text_in(asked, "figure")[0])
        return figures_list(roster, asked, error);
    while (choice.deadline < STANDING_DEADLINE_COUNT &&
           strcmp(standing_deadline_names[choice.deadline], wf_text_in(asked, "deadline")) != 0)
        choice.deadline++;
    while (choice.list < LIST_COUNT &&
           strcmp(list_names[choice.list], wf_text_in(asked, "list")) != 0)
        choice.list++;
    g_hash_table_foreach(roster->entries, choose_entry, &choice);
    return wf_view_ids(asked, (const char *const *)people->pdata, people->len);
}

/* ---- "rows" {ids, forBulk} and "fees" ---- */

static json_t *view_rows(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    g_auto(GStrv) ids = g_strsplit(wf_text_in(asked, "ids"), " ", 0);
    json_t *rows = json_object();
    bool is_for_bulk = roster->audience == TO_COORDINATOR_LIST && wf_flag_in(asked, "forBulk");
    enum wf_audience audience = is_for_bulk ? TO_BULK_CHECK : roster->audience;
    (void)error;
    for (char **id = ids; *id; id++) {
        const struct roster_entry *entry = g_hash_table_lookup(roster->entries, *id);
        if (roster_open(roster, *id))
            wf_put(rows, *id,
                   standing_shown_with(&roster->at, &entry->summary, audience, roster->now));
    }
    return rows;
}

static json_t *entries_in_full(const struct standing *standing)
{
    json_t *entries = json_object();
    FOR_EACH (one, exceptions, standing) {
        if (standing_excepted_entry(one)[0])
            wf_put_flag(entries, one->entry, true);
    }
    return entries;
}

/* The most that a payment could be meant to cover: what is charged, a renewal that has not opened, or a return. */
static int64_t max_owed(const json_t *shown)
{
    int64_t charged = wf_required_number(json_object_get(shown, "account"), "owedMinor"),
            to_return = wf_required_number(json_object_get(shown, "wayBack"), "owed");
    return MAX(charged > 0 ? charged : to_return, wf_number_in(shown, "feeOwed"));
}

/* The first day whose hours can still count: for a renewal that is to come, was missed, or is audited, or for a return.
 * One that was completed early can open again until it is due. */
static wf_date hours_count_from(const struct standing_case *at, bool is_audited)
{
    wf_date first = 0, today = at->today;
    FOR_EACH (one, designations, at->standing) {
        wf_date from = one->status == STANDING_IS_ACTIVE
                           ? one->term.hours_from
                           : standing_return_hours_from(at->standing, today);
        if (one->overdue)
            from = MIN(from, one->term.hours_from);
        if (one->last.due != 0 && (today <= one->last.due || is_audited))
            from = MIN(from, one->last.hours_from);
        if (one->status != STANDING_IS_NOTHING && (first == 0 || from < first))
            first = from;
    }
    return first;
}

/* "payments" {rows: [{person, amount, on, until}]}: {rows}, with what is {owed}, the {due} date that comes next and its {lastDay},
 * {earlierUntil} and {wayBack} as a standing has them, all payments from these days as {alike}, and the
 * {removed} ones of that amount.  {inFull} has the IDs of the hours that an exception counts in full.  The payment that a
 * row names as its {entry} is alike on any day.  Hours before {hoursFrom} count for nothing. */
static json_t *view_payments(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    const json_t *rows = json_object_get(asked, "rows");
    json_t *answers = json_array();
    (void)error;
    FOR_EACH_IN (row, rows) {
        json_auto_t *shown = roster_open(roster, wf_text_in(row, "person"))
                                 ? standing_shown(&roster->at, TO_COORDINATOR, roster->now)
                                 : NULL;
        json_t *all = json_object_get(shown, "payments"), *alike = json_array();
        FOR_EACH_IN (payment, all) {
            if (g_strcmp0(wf_text_in(payment, "id"),
                          json_string_value(json_object_get(row, "entry"))) == 0 ||
                (wf_required_number(payment, "on") >= wf_required_number(row, "on") &&
                 wf_required_number(payment, "on") <= wf_required_number(row, "until")))
                (void)json_array_append(alike, payment);
        }
        json_t *answer =
            json_pack("{s:o s:O*}", "alike", alike, "wayBack", json_object_get(shown, "wayBack"));
        wf_append(answers, answer);
        if (!shown)
            continue;
        wf_put_number(answer, "owed", max_owed(shown));
        wf_put_number(answer, "due", standing_next_paid_due(&roster->at));
        wf_put_number(answer, "lastDay",
                      MAX(wf_number_in(shown, "lastDay"), wf_number_in(shown, "missedUntil")));
        wf_put_number(answer, "earlierUntil", wf_number_in(shown, "earlierUntil"));
        wf_put_number(answer, "hoursFrom",
                      hours_count_from(&roster->at, wf_flag_in(shown, "isAudited")));
        wf_view_removed(answer, &roster->at.standing->removed_payments, row, false);
        wf_put(answer, "inFull", entries_in_full(roster->at.standing));
    }
    return json_pack("{s:o}", "rows", answers);
}

/* "payers" {rows: [{id}]}: {rows}, with the {people} who have a payment of that ID, as keys. */
static json_t *view_payers(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    const json_t *rows = json_object_get(asked, "rows");
    json_t *answers = json_array();
    (void)error;
    FOR_EACH_IN (row, rows) {
        const char *id = wf_text_in(row, "id");
        json_t *people = json_object();
        for (const GSList *at = roster_payers(roster, id); at; at = at->next) {
            const struct roster_entry *payer = at->data;
            if (roster_open(roster, payer->person) &&
                WITH_ID(payments, roster->at.standing, id) != NULL)
                wf_put_flag(people, payer->person, true);
        }
        wf_append(answers, json_pack("{s:o}", "people", people));
    }
    return json_pack("{s:o}", "rows", answers);
}

/* What a new fee has done to a copy of the standing. */
static void put_effect(json_t *answer, const struct roster *roster, const struct standing *after,
                       const struct standing_account *was, const struct standing_event *fee,
                       const struct standing_effects *effects)
{
    struct standing_case at = {roster->at.policy, roster->at.association, after, roster->at.today};
    struct standing_account account = standing_account(VIEW_OF(&at));
    json_auto_t *shown = standing_shown(&at, TO_COORDINATOR_LIST, roster->now);
    const struct standing_payment *kept = WITH_ID(payments, after, fee->payment.id);
    if (kept != NULL) {
        int32_t i = INDEX_OF(kept, payments, after);
        struct standing_excess excess = standing_excess(was, &account, i);
        wf_put_number(answer, "due", standing_payment_due(&at, &account, i));
        wf_put_number(answer, "left", excess.minor);
        wf_put_flag(answer, "paysTwice", excess.pays_twice);
    }
    wf_put_number(answer, "credit", account.credit);
    bool completes =
        ANY(mail, mails, effects,
            mail->template == STANDING_MAIL_ACCEPTED || mail->template == STANDING_MAIL_REINSTATED);
    wf_put_flag(answer, "completes", completes);
    wf_put_number(answer, "owed", account.owed);
    wf_put_text(answer, "missing", wf_text_in(shown, "missing"));
}

/* "fees" {rows: [{person, id, kind, amount, setAside, on, isForEarlier}]}: {rows}, with {isTaken, text} for each fee, as renewal
 * would answer staff.  One that is taken has the {due} date that it is for, what it has {left} over, whether it {completes} a
 * renewal or return or {paysTwice}, and what is then {owed}, {missing}, and their {credit}.
 * A dry run cannot tell, since it ends at the person's record. */
static json_t *view_fees(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    const json_t *rows = json_object_get(asked, "rows");
    g_autofree struct standing *after = g_new(struct standing, 1);
    g_autofree struct standing_effects *effects = g_new0(struct standing_effects, 1);
    json_t *answers = json_array();
    const char *previous_person = NULL;
    (void)error;
    FOR_EACH_IN (row, rows) {
        const char *person = wf_text_in(row, "person");
        json_t *answer = json_object();
        struct wf_verdict verdict = wf_applied();
        struct standing_event fee = {
            .kind = STANDING_ON_FEE,
            .is_by_staff = true,
            .payment = {.kind = (int32_t)MAX(wf_number_in(row, "kind"), STANDING_FEE_RENEWAL),
                        .amount_minor = wf_required_number(row, "amount"),
                        .set_aside_minor = wf_number_in(row, "setAside"),
                        .is_for_earlier = wf_flag_in(row, "isForEarlier")},
            .dated_on = (wf_date)wf_required_number(row, "on")};
        (void)g_strlcpy(fee.payment.id, wf_text_in(row, "id"), sizeof fee.payment.id);
        (void)g_strlcpy(fee.payment.currency, wf_required_text(asked, "currency"),
                        sizeof fee.payment.currency);
        if (roster_open(roster, person)) {
            /* A person's rows are adjacent, and each is judged after those before it. */
            if (g_strcmp0(previous_person, person) != 0)
                *after = *roster->at.standing;
            struct standing_work view = standing_view(roster->at.policy, after, roster->at.today);
            struct standing_account was = standing_account(&view);
            verdict = standing_step(roster->at.policy, after, &fee, roster->now, after, effects);
            if (verdict.step == WF_APPLIED)
                put_effect(answer, roster, after, &was, &fee, effects);
            previous_person = person;
        }
        wf_put_flag(answer, "isTaken", verdict.step == WF_APPLIED);
        wf_put_text(answer, "text",
                    verdict.reason ? standing_machine.reasons[verdict.reason].text : "");
        wf_append(answers, answer);
    }
    return json_pack("{s:o}", "rows", answers);
}

/* With {only: {ID: true}}, returns just those people's entries. NULL: the question is about all. */
static GHashTable *named_entries(const struct roster *roster, const json_t *asked)
{
    json_t *only = json_object_get(asked, "only");
    GHashTable *some = only ? g_hash_table_new(g_str_hash, g_str_equal) : NULL;
    const char *id = NULL;
    const json_t *value = NULL;
    json_object_foreach(only, id, value)
    {
        struct roster_entry *entry = g_hash_table_lookup(roster->entries, id);
        if (entry)
            (void)g_hash_table_insert(some, entry->person, entry);
    }
    return some;
}

int standing_lists_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    static const struct wf_view_handler views[] = {
        {WF_VIEW_RENEWALS_SUMMARY, view_summary},
        {WF_VIEW_RENEWALS_IDS, view_ids},
        {WF_VIEW_RENEWALS_ROWS, view_rows},
        {WF_VIEW_RENEWALS_FEES, view_fees},
        {WF_VIEW_RENEWALS_PAYMENTS, view_payments},
        {WF_VIEW_RENEWALS_PAYERS, view_payers},
        {WF_VIEW_RENEWALS_FIGURES, figures_view},
        {WF_VIEW_RENEWALS_BOOK, standing_view_book},
        {WF_VIEW_RENEWALS_SCHOLARSHIPS, standing_view_scholarships},
        {WF_VIEW_RENEWALS_DEADLINES, view_deadlines},
        {WF_VIEW_RENEWALS_IMPORTS, view_imports},
        {WF_VIEW_RENEWALS_JOINED, standing_view_joined},
        {WF_VIEW_RENEWALS_LETTERS, standing_view_letters},
        {0}};
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    struct roster roster;
    (void)id, (void)state;
    ((struct standing_service *)service)->round.keeps_lists = true;
    if (roster_read(service, wf_worker_store(worker), wf_worker_now(worker), question->association,
                    &roster, error))
        return -1;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    /* Imports set "mustBeWhole" (import_ask.c) to fail unless the roster has all of "ids", or without them everyone.
     * Other questions are answered from what it has. */
    if (wf_flag_in(asked, "mustBeWhole") &&
        roster_require(service, &roster, wf_text_in(asked, "ids"), error))
        return -1;
    roster.is_incomplete = roster_require(service, &roster, "", &(struct wf_error){0}) != 0;
    roster.audience = question->account[0] ? TO_COORDINATOR_LIST : TO_OPERATOR_LIST;
    g_autoptr(GHashTable) named = named_entries(&roster, asked);
    if (named)
        roster.entries = named;
    return wf_view_answer(views, &roster, question, reply, error);
}

/* "accounts" {cases}: a list of the lines of these people's accounts.  A slice has whole accounts, and its cursor counts
 * people.  The question goes to the standing "<association>~", so that it passes intake's gate, which checks each case. */
static int answer_accounts(void *service, struct wf_worker *worker, const char *id,
                           const json_t *asked, struct wf_buffer *reply, struct wf_error *error)
{
    enum { LINES_MAX = 150 };
    struct roster roster;
    g_autofree char *association = g_strndup(id, strcspn(id, "~"));
    /* The workbook would call someone whose standing is damaged "Not endorsed". */
    if (roster_read(service, wf_worker_store(worker), wf_worker_now(worker), association, &roster,
                    error) ||
        roster_require(service, &roster, "", error))
        return -1;
    const json_t *cases = json_object_get(asked, "cases");
    json_t *rows = json_array(), *answer = json_pack("{s:o}", "rows", rows);
    for (size_t i = (size_t)wf_number_in(asked, "after"); i < json_array_size(cases); i++) {
        const char *person = json_string_value(json_array_get(cases, i));
        json_auto_t *shown = person && roster_open(&roster, person)
                                 ? standing_shown(&roster.at, TO_WORKBOOK, roster.now)
                                 : NULL;
        json_t *lines = json_object_get(json_object_get(shown, "account"), "entries");
        if (json_array_size(rows) > 0 &&
            json_array_size(rows) + json_array_size(lines) > LINES_MAX) {
            wf_put_number(answer, "next", (int64_t)i);
            break;
        }
        (void)json_array_extend(rows, lines);
    }
    return wf_view_reply(answer, reply, error);
}

/* Without a standing, the answer is an empty object. The view "held" is the person's copy, and its part
 * "cash-book" has the payments that the account no longer lists.
 * Otherwise, a question with a staff account is the workspace's, and one without is the renewal
 * page's. */
int standing_detail_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                           const char *id, const void *state, struct wf_buffer *reply,
                           struct wf_error *error)
{
    wf_time now = wf_worker_now(worker);
    struct standing_case at =
        standing_case_at(&((struct standing_service *)service)->policy, state, now);
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    enum wf_view view = wf_view_asked(WF_MESSAGE_RENEWAL_READ, asked);
    if (view == WF_VIEW_UNKNOWN)
        return wf_view_refuse(error);
    if (question->account[0] && view == WF_VIEW_RENEWAL_ACCOUNTS)
        return answer_accounts(service, worker, id, asked, reply, error);
    if (question->account[0] && view == WF_VIEW_RENEWAL_LOG) {
        json_t *log = standing_log_answer(wf_worker_store(worker), state, id, asked, error);
        return log != NULL ? wf_view_reply(log, reply, error) : -1;
    }
    if (at.association == NULL)
        return wf_view_reply(json_object(), reply, error);
    if (view == WF_VIEW_RENEWAL_HELD && strcmp(wf_text_in(asked, "part"), "cash-book") == 0) {
        json_t *lines = standing_dropped_payments(wf_worker_store(worker), &at, asked, error);
        return lines != NULL ? wf_view_reply(lines, reply, error) : -1;
    }
    enum wf_audience audience = question->account[0] ? TO_COORDINATOR : TO_RENEWING;
    if (view == WF_VIEW_RENEWAL_HELD)
        audience = TO_APPLICANT;
    return wf_view_reply(standing_shown(&at, audience, now), reply, error);
}
