/* Keeps a copy of every standing in memory, by association, so that the staff's lists need not load each one. A step
 * marks its standing as changed, and roster_read() has the mirror (wf_mirror.h) fetch what changed. An entry holds the
 * stored fields, and a summary that is made again each day and after each change. roster_open() decodes one entry into
 * a single shared struct, which the next call overwrites. The file also has the daily round, which finds what changed
 * fees or rules have completed, and the helpers for indexes of past facts. */
#include "standing_roster.h"
#include "standing_rules.h"

#include "wf_config.h"
#include "wf_loading.h"
#include "wf_member.h"
#include "wf_mirror.h"
#include "wf_worker.h"

#include <string.h>

struct standing_rosters {
    struct wf_mirror *mirror;
    GHashTable *associations; /* code -> its entries */
    GHashTable *payers;       /* the hash of a payment's ID -> a list of entries */
    struct standing standing; /* room to read one */
    char changed[32];         /* the association that changed last */
    GHashTable *summarized;   /* an association's entries -> the key of all their summaries */
};

static void free_entry(void *item)
{
    struct roster_entry *entry = item;
    g_free(entry->person);
    wf_fields_fini(&entry->fields);
    g_free(entry->joined_to);
    g_array_unref(entry->designations);
    g_array_unref(entry->payments);
    g_array_unref(entry->payment_ids);
    g_array_unref(entry->cash);
    g_array_unref(entry->imports);
    g_free(entry);
}

static GHashTable *entries_of(struct standing_rosters *rosters, const char *association)
{
    GHashTable *entries = g_hash_table_lookup(rosters->associations, association);
    if (entries == NULL) {
        entries = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_entry);
        (void)g_hash_table_insert(rosters->associations, g_strdup(association), entries);
    }
    return entries;
}

static bool read_standing(const struct wf_fields *fields, struct standing *standing)
{
    struct wf_error damage = {0};
    const char *broken = NULL;
    wf_sparse_clear(&standing_layout, standing);
    return standing_read(fields, standing, &damage) == 0 && standing->person[0] != '\0' &&
           standing_is_valid(standing, &broken);
}

static GArray *imports_of(const struct standing *standing)
{
    GArray *imports = g_array_new(FALSE, FALSE, sizeof(struct roster_import));
    FOR_EACH (one, designations, standing) {
        struct roster_import import = {.on = one->imported_on, .is_unreleased = one->unreleased};
        memcpy(import.id, one->application, sizeof import.id);
        if (one->imported_on != 0 && one->status != STANDING_IS_NOTHING)
            g_array_append_val(imports, import);
    }
    return imports;
}

static GArray *payment_ids_of(const struct standing *standing)
{
    GArray *hashes = g_array_new(FALSE, FALSE, sizeof(guint));
    FOR_EACH (one, payments, standing) {
        guint hash = g_str_hash(one->id);
        g_array_append_val(hashes, hash);
    }
    return hashes;
}

static int by_person(const void *one, const void *other)
{
    return strcmp(((const struct roster_entry *)one)->person,
                  ((const struct roster_entry *)other)->person);
}

/* Lists the entry under each of its payments or, if it `is_gone`, takes it off. */
static void index_payments(GHashTable *payers, struct roster_entry *entry, bool is_gone)
{
    for (guint i = 0; entry && i < entry->payment_ids->len; i++) {
        void *key = GUINT_TO_POINTER(g_array_index(entry->payment_ids, guint, i)), *list = NULL;
        (void)g_hash_table_steal_extended(payers, key, NULL, &list);
        list =
            is_gone ? g_slist_remove(list, entry) : g_slist_insert_sorted(list, entry, by_person);
        if (list)
            (void)g_hash_table_insert(payers, key, list);
    }
}

const GSList *roster_payers(const struct roster *roster, const char *payment)
{
    return g_hash_table_lookup(roster->payers, GUINT_TO_POINTER(g_str_hash(payment)));
}

/* A damaged standing is left out.  Operations sees it among the dead letters. */
static int take_standings(void *context, const struct wf_load *loads, size_t count,
                          struct wf_error *error)
{
    struct standing_rosters *rosters = context;
    (void)error;
    for (size_t i = 0; i < count; i++) {
        if (!read_standing(&loads[i].fields, &rosters->standing)) {
            if (wf_fields_find(&loads[i].fields, "head"))
                wf_mirror_damaged(rosters->mirror, loads[i].id);
            continue;
        }
        struct roster_entry *entry = g_new0(struct roster_entry, 1);
        entry->person = g_strdup(rosters->standing.person);
        entry->imports = imports_of(&rosters->standing);
        entry->payment_ids = payment_ids_of(&rosters->standing);
        entry->cash = standing_cash_items(&rosters->standing);
        for (int32_t n = 0; n < rosters->standing.exception_count; n++)
            entry->funded |= (uint32_t)(rosters->standing.exceptions[n].fund[0] != '\0') << n;
        figures_note(entry, &rosters->standing);
        standing_write(&rosters->standing, &entry->fields);
        memcpy(rosters->changed, rosters->standing.association, sizeof rosters->changed);
        GHashTable *entries = entries_of(rosters, rosters->standing.association);
        index_payments(rosters->payers, g_hash_table_lookup(entries, entry->person), true);
        index_payments(rosters->payers, entry, false);
        (void)g_hash_table_replace(entries, entry->person, entry);
        (void)g_hash_table_remove(rosters->summarized, entries);
    }
    return 0;
}

/* deploy/migrations/list-applications.lua names the index too. */
static const struct wf_mirror_source source = {
    .kind = "standing", .index = "standings", .take = take_standings, .gradual = "endorsements"};

bool roster_open(const struct roster *roster, const char *person)
{
    const struct roster_entry *entry = g_hash_table_lookup(roster->entries, person);
    return entry != NULL && read_standing(&entry->fields, (struct standing *)roster->at.standing);
}

/* A change of fees can count at once (wf_fees.h), so it outdates the summaries as a new day does. */
static int32_t summary_key(const struct roster *roster)
{
    return roster->at.today * (WF_FEE_CHANGES_MAX + 1) + roster->at.association->fees.count;
}

static void summarize(void *person, void *item, void *context)
{
    const struct roster *roster = context;
    struct roster_entry *entry = item;
    if (entry->summary_key == summary_key(roster) || !roster_open(roster, person))
        return;
    entry->summary = standing_summarize(&roster->at);
    entry->summary_key = summary_key(roster);
}

int roster_read(struct standing_service *service, struct wf_store *store, wf_time now,
                const char *association, struct roster *roster, struct wf_error *error)
{
    const struct wf_association *known = wf_policy_association(service->policy.book, association);
    if (known == NULL)
        return wf_fail(error, WF_NOT_FOUND, "there is no such association");
    if (service->rosters == NULL) {
        service->rosters = g_new0(struct standing_rosters, 1);
        (void)g_strlcpy(service->rosters->changed, association, sizeof service->rosters->changed);
        service->rosters->mirror = wf_mirror_create(&source, service->rosters);
        service->rosters->summarized = g_hash_table_new(NULL, NULL);
        service->rosters->payers =
            g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_slist_free);
        service->rosters->associations = g_hash_table_new_full(
            g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_hash_table_destroy);
    }
    *roster = (struct roster){.store = store,
                              .mirror = service->rosters->mirror,
                              .now = now,
                              .entries = entries_of(service->rosters, association),
                              .payers = service->rosters->payers};
    roster->at =
        (struct standing_case){&service->policy, known, &service->rosters->standing,
                               wf_policy_local_date(service->policy.book, known, roster->now)};
    if (wf_mirror_refresh(service->rosters->mirror, roster->store, error))
        return -1;
    /* Skip the walk if all summaries are of today and nothing has changed. An Undo asks about its people a few at a
     * time, and each question would otherwise go through all entries. */
    void *key = GINT_TO_POINTER(summary_key(roster));
    if (g_hash_table_lookup(service->rosters->summarized, roster->entries) != key)
        g_hash_table_foreach(roster->entries, summarize, roster);
    (void)g_hash_table_insert(service->rosters->summarized, roster->entries, key);
    return 0;
}

/* The standings that a question needs: these people of one association, or all of them if `people` is empty. */
struct needed {
    const char *prefix;
    const char *const *people;
};

static bool is_needed(const void *context, const char *id)
{
    const struct needed *needed = context;
    return g_str_has_prefix(id, needed->prefix) &&
           (!needed->people[0] || g_strv_contains(needed->people, id + strlen(needed->prefix)));
}

int roster_require(const struct standing_service *service, const struct roster *roster,
                   const char *ids, struct wf_error *error)
{
    g_autofree char *prefix = g_strconcat(roster->at.association->id, "~", NULL);
    g_auto(GStrv) people = g_strsplit(ids, " ", 0);
    return wf_mirror_require(service->rosters->mirror, is_needed,
                             &(struct needed){prefix, (const char *const *)people}, error);
}

/* ---- the daily round: no event tells a standing that fees or rules now ask for less ---- */

/* What the round needs while it goes through the standings of one association. */
struct round_visit {
    struct roster roster;
    struct wf_worker *worker;
    struct standing after;
    bool is_first;
};

/* Tries the daily step on a copy, and sends the message only to a standing that it changes. */
static void send_daily_step(void *person, void *item, void *context)
{
    static const struct standing_event event = {.kind = STANDING_ON_INDEXED};
    struct round_visit *visit = context;
    const struct roster *roster = &visit->roster;
    const struct wf_config *config = wf_worker_config(visit->worker);
    struct standing_effects effects = {0};
    g_autofree char *id = g_strdup_printf("%s~%s", roster->at.association->id, (char *)person);
    (void)item;
    if (wf_partition(id) % wf_config_instances(config, WF_RENEWAL) !=
            wf_config_number(config, "instance") ||
        !roster_open(roster, person))
        return;
    if (visit->is_first && !standing_lacks_kept_fees(VIEW_OF(&roster->at)))
        return;
    ((struct standing *)roster->at.standing)->is_indexed = true; /* ignore a stale index */
    struct wf_verdict verdict = standing_step(roster->at.policy, roster->at.standing, &event,
                                              roster->now, &visit->after, &effects);
    if (verdict.step == WF_APPLIED)
        (void)wf_worker_submit(visit->worker,
                               &(struct wf_act){.message = WF_MESSAGE_STANDING_INDEXED,
                                                .to = wf_address_make(WF_RENEWAL, source.kind, id),
                                                .actor = "",
                                                .key = "",
                                                .message_id = "daily-round",
                                                .happened = roster->now});
}

/* Begins a round on each new day, and when the rules have changed. The round at startup only stores the fees of the
 * renewals that an earlier release opened, before a new policy file can raise them. */
static int round_begin(struct standing_service *service, struct wf_worker *worker,
                       struct wf_error *error)
{
    const struct wf_policy_book *book = service->policy.book;
    struct standing_round *round = &service->round;
    /* The sum of the local dates changes whenever any association passes midnight. `round->days` is 0 at startup. */
    int64_t days = 0;
    for (int32_t i = 0; i < book->count; i++)
        days += wf_policy_local_date(book, &book->associations[i], wf_worker_now(worker));
    if (round->days == days && strcmp(round->digest, book->digest) == 0)
        return 0;
    /* The runtime reads changed fees only when a message or a question comes. */
    if (wf_worker_domain(worker)->rules->amend(wf_worker_store(worker), (void *)book, error))
        return -1;
    round->left = book->count;
    round->is_first = round->days == 0;
    round->days = days;
    (void)g_strlcpy(round->digest, book->digest, sizeof round->digest);
    return 0;
}

/* Handles one association for each call, so that other work does not wait for all of them. */
static int visit_next_association(struct standing_service *service, struct wf_worker *worker,
                                  struct wf_error *error)
{
    struct standing_round *round = &service->round;
    g_autofree struct round_visit *visit = g_new0(struct round_visit, 1);
    visit->worker = worker;
    visit->is_first = round->is_first;
    if (roster_read(service, wf_worker_store(worker), wf_worker_now(worker),
                    service->policy.book->associations[round->left - 1].id, &visit->roster, error))
        return -1;
    g_hash_table_foreach(visit->roster.entries, send_daily_step, visit);
    if (--round->left == 0 && !round->keeps_lists)
        roster_forget(service);
    return 0;
}

/* Does background work about once a second, unless the worker is busy: it visits the round's next association, or
 * else refreshes the roster that changed last. Returns when to call again. That is at once after a visit or while
 * the mirror is loading, and in a minute after a failure other than WF_AGAIN. */
wf_time roster_turn(void *context, struct wf_worker *worker, wf_time now)
{
    struct standing_service *service = context;
    struct standing_round *round = &service->round;
    struct wf_error error = {0};
    struct roster roster;
    if (!wf_worker_is_time(worker, round->at))
        return round->at;
    round->at = now + WF_SECOND;
    if (wf_worker_is_busy(worker) || wf_worker_is_draining(worker))
        return round->at;
    int failed = round_begin(service, worker, &error);
    if (!failed && round->left > 0 && !wf_worker_is_paused(worker)) {
        failed = visit_next_association(service, worker, &error);
        round->at = failed ? round->at : now;
    } else if (!failed && service->rosters) {
        failed = roster_read(service, wf_worker_store(worker), wf_worker_now(worker),
                             service->rosters->changed, &roster, &error);
    }
    if (failed && error.code != WF_AGAIN)
        round->at = now + WF_MINUTE;
    else if (failed && wf_loading_percent(error.text) >= 0)
        round->at = now;
    bool is_put_off = round->is_first && wf_worker_is_paused(worker);
    wf_worker_still_working(worker,
                            round->left > 0 && !is_put_off && (!failed || error.code == WF_AGAIN));
    return round->at;
}

void roster_forget(struct standing_service *service)
{
    if (service->rosters == NULL)
        return;
    wf_mirror_destroy(&service->rosters->mirror);
    g_hash_table_destroy(service->rosters->summarized);
    g_hash_table_destroy(service->rosters->payers);
    g_hash_table_destroy(service->rosters->associations);
    g_free(service->rosters);
    service->rosters = NULL;
}

/* ---- what the state no longer shows: indexes ---- */

#define IMPORTS_INDEX "imports:"

/* Also raises the index's counter, which tells readers that this partition has members. */
void roster_index_put(struct wf_plan *plan, const char *name, const char *member, int64_t number)
{
    g_autofree char *value = g_strdup_printf("%lld", (long long)number);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(value)});
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_COUNT_UP, .name = wf_bytes_of(name)});
}

/* Indexes imports. The member "<import>" holds the time of the import, and
 * "<import> <person> <slot>" the import date of an endorsement that was undone. */
static void plan_import(struct wf_plan *plan, const struct standing_event *event,
                        const struct standing *before, const struct standing *after)
{
    g_autofree char *name = g_strconcat(IMPORTS_INDEX, after->association, NULL);
    if (event->kind == STANDING_ON_IMPORTED && !event->import.is_restored)
        roster_index_put(plan, name, event->import.id, wf_plan_now(plan));
    for (int32_t i = 0;
         event->kind == STANDING_ON_IMPORT_WITHDRAWN && i < before->designation_count; i++) {
        g_autofree char *member =
            g_strdup_printf("%s %s %d", event->import.id, after->person, (int)i);
        if (before->designations[i].imported_on != after->designations[i].imported_on)
            roster_index_put(plan, name, member, before->designations[i].imported_on);
    }
}

void roster_plan(struct wf_plan *plan, const struct standing_event *event,
                 const struct standing *before, const struct standing *after)
{
    g_autofree char *id = g_strdup_printf("%s~%s", after->association, after->person);
    wf_mirror_touch(plan, &source, id);
    plan_import(plan, event, before, after);
}

int roster_index_read(const struct roster *roster, const char *name,
                      void (*take)(void *, struct wf_bytes, struct wf_bytes), void *context,
                      struct wf_error *error)
{
    uint64_t counts[WF_PARTITIONS];
    bool has_any[WF_PARTITIONS];
    if (wf_store_counts(roster->store, name, counts, error))
        return -1;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++)
        has_any[partition] = counts[partition] > 0;
    return wf_store_hashes(roster->store, has_any, name, take, context, error);
}

/* Adds one member of the index that plan_import() writes to `imports`, as {<import>: {at, lastAt, on, undone, people}}.
 * Several partitions can have a time for one import, and the earliest and the latest are kept. */
static void take_import(void *imports, struct wf_bytes member, struct wf_bytes value)
{
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    g_autofree char *digits = g_strndup((const char *)value.data, value.length);
    g_auto(GStrv) words = g_strsplit(text, " ", 0);
    int64_t number = g_ascii_strtoll(digits, NULL, 10);
    if (!json_object_get(imports, words[0]))
        wf_put(imports, words[0], json_pack("{s:{}}", "people"));
    json_t *import = json_object_get(imports, words[0]);
    if (words[1]) {
        wf_put_number(import, "on", number);
        wf_put_number(import, "undone", wf_number_in(import, "undone") + 1);
        wf_put_flag(json_object_get(import, "people"), words[1], true);
        return;
    }
    if (!wf_number_in(import, "at") || number < wf_number_in(import, "at"))
        wf_put_number(import, "at", number);
    wf_put_number(import, "lastAt", MAX(number, wf_number_in(import, "lastAt")));
}

int roster_past_imports(const struct roster *roster, json_t *imports, struct wf_error *error)
{
    g_autofree char *name = g_strconcat(IMPORTS_INDEX, roster->at.association->id, NULL);
    return roster_index_read(roster, name, take_import, imports, error);
}
