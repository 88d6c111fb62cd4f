/* Keeps a brief (a summary) of every application in memory, so that lists need not load whole applications.  A shelf
 * is the table of one association's briefs, and a "file" is an application.  A step that changes a brief marks the
 * application in an index, and a wf_mirror reloads the marked ones before the shelves are read.  The first load goes
 * in steps, which read_files_turn() continues between other work. */
#include "application_briefs.h"

#include "application_codec.h"
#include "application_tier.h"
#include "person_directory.h"
#include "wf_cash_list.h"
#include "wf_loading.h"
#include "wf_sorted_list.h"
#include "wf_staff.h"

#include <string.h>

struct read_shelves {
    const struct intake *intake;
    struct wf_mirror *mirror;
    wf_time go_on_at;               /* monotonic; WF_NEVER once all have been read */
    GHashTable *shelves;            /* association -> application ID -> brief */
    GHashTable *applicants;         /* person ID -> the IDs of their applications, as a GStrv */
    GHashTable *paid;               /* paid_key() -> likewise */
    GHashTable *cash;               /* application ID -> GArray of struct wf_cash_item */
    GHashTable *judged;             /* shelf -> the day on which its judgements were last checked */
    struct application_state state; /* room to read one */
};

static GHashTable *shelf_of(struct read_shelves *all, const char *association)
{
    GHashTable *shelf = g_hash_table_lookup(all->shelves, association);
    if (!shelf) {
        shelf = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        (void)g_hash_table_insert(all->shelves, g_strdup(association), shelf);
    }
    return shelf;
}

static void list_under(GHashTable *index, const char *key, const char *id)
{
    const char **known = g_hash_table_lookup(index, key);
    if (known && g_strv_contains(known, id))
        return;
    g_autoptr(GStrvBuilder) ids = g_strv_builder_new();
    if (known)
        g_strv_builder_addv(ids, known);
    g_strv_builder_add(ids, id);
    (void)g_hash_table_replace(index, g_strdup(key), g_strv_builder_end(ids));
}

/* A portal may give the payments of all its applications one ID, so the day keeps each list short. */
static char *paid_key(wf_date on, const char *payment)
{
    return g_strdup_printf("%d %s", (int)on, payment);
}

static GArray *cash_items(const struct application_state *state)
{
    GArray *items = g_array_new(FALSE, FALSE, sizeof(struct wf_cash_item));
    FOR_EACH (fee, fees, state) {
        struct wf_payment money = application_fee_money(fee);
        wf_cash_items_add(items,
                          (struct wf_cash_item){.method = application_fee_method(fee),
                                                .payment = (uint8_t)(fee - state->fees),
                                                .has_reference = fee->reference[0] != '\0'},
                          &money);
    }
    return items;
}

/* A damaged application keeps its last brief.  Operations sees it among the dead letters. */
static int take_files(void *context, const struct wf_load *loads, size_t count,
                      struct wf_error *error)
{
    struct read_shelves *all = context;
    (void)error;
    for (size_t i = 0; i < count; i++) {
        struct wf_error damage = {0};
        wf_sparse_clear(&application_layout, &all->state);
        if (application_read(&loads[i].fields, &all->state, &damage)) {
            wf_mirror_damaged(all->mirror, loads[i].id);
            continue;
        }
        struct read_brief *brief =
            read_brief_new(&all->intake->policy, &all->state, wf_worker_now(all->intake->worker));
        (void)g_hash_table_replace(shelf_of(all, all->state.registration.association),
                                   g_strdup(loads[i].id), brief);
        list_under(all->applicants, brief->applicant, loads[i].id);
        for (int32_t k = 0; k < all->state.fee_count; k++) {
            g_autofree char *key = paid_key(all->state.fees[k].paid_on, all->state.fees[k].payment);
            list_under(all->paid, key, loads[i].id);
        }
        (void)g_hash_table_replace(all->cash, g_strdup(loads[i].id), cash_items(&all->state));
    }
    return 0;
}

const struct wf_mirror_source read_files_source = {.kind = "application",
                                                   .index = "file-stamps",
                                                   .seeds = {APPLICATION_INDEX},
                                                   .take = take_files,
                                                   .gradual = "applications"};

void read_files_plan(struct wf_plan *plan, const struct intake_policy *policy, const char *id,
                     const struct application_state *before, const struct application_state *after,
                     wf_time now)
{
    struct read_brief *was = read_brief_new(policy, before, now),
                      *is = read_brief_new(policy, after, now);
    if (is->association[0] && !read_brief_equal(was, is))
        wf_mirror_touch(plan, &read_files_source, id);
    g_free(was);
    g_free(is);
}

static void free_shelf(void *shelf)
{
    g_hash_table_destroy(shelf);
}

static int refresh(struct intake *intake, struct wf_error *error)
{
    if (!intake->application->files) {
        intake->application->files = g_new0(struct read_shelves, 1);
        intake->application->files->intake = intake;
        intake->application->files->shelves =
            g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_shelf);
        intake->application->files->applicants =
            g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_strfreev);
        intake->application->files->paid =
            g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_strfreev);
        intake->application->files->cash =
            g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_array_unref);
        intake->application->files->judged = g_hash_table_new(NULL, NULL);
        intake->application->files->mirror =
            wf_mirror_create(&read_files_source, intake->application->files);
    }
    return wf_mirror_refresh(intake->application->files->mirror, wf_worker_store(intake->worker),
                             error);
}

/* Invalidates cached judgements after a day, since dates and rules change them without an event. */
static void invalidate_old_judgements(const struct read_asked *asked)
{
    struct read_shelves *all = asked->intake->application->files;
    GHashTableIter files;
    void *id, *brief;
    if (!all)
        return;
    GHashTable *shelf = shelf_of(all, asked->association->id);
    if (g_hash_table_lookup(all->judged, shelf) == GINT_TO_POINTER(asked->today))
        return;
    (void)g_hash_table_insert(all->judged, shelf, GINT_TO_POINTER(asked->today));
    g_hash_table_iter_init(&files, shelf);
    while (g_hash_table_iter_next(&files, &id, &brief)) {
        wf_date on = ((const struct read_brief *)brief)->judged_on;
        if (on != 0 && on != asked->today)
            wf_mirror_invalidate(all->mirror, id);
    }
}

GHashTable *read_files_shelf(const struct read_asked *asked, struct wf_error *error)
{
    invalidate_old_judgements(asked);
    return refresh(asked->intake, error) < 0
               ? NULL
               : shelf_of(asked->intake->application->files, asked->association->id);
}

struct wf_sorted_list *read_files_slice(const struct read_asked *asked,
                                        struct wf_sorted_source from, struct wf_slice *slice,
                                        struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = asked->question;
    g_autofree char *asker = g_strdup_printf("%s %s %s %u", question->association,
                                             question->account, question->person, question->role);
    from.mirror = asked->intake->application->files->mirror;
    from.asker = asker;
    return wf_sorted_list_slice(&from, asked->arguments, slice, error);
}

const struct read_brief *read_files_brief(const struct intake *intake, const char *id)
{
    GHashTableIter shelves;
    void *shelf, *brief = NULL;
    if (!intake->application->files)
        return NULL;
    g_hash_table_iter_init(&shelves, intake->application->files->shelves);
    while (!brief && g_hash_table_iter_next(&shelves, NULL, &shelf))
        brief = g_hash_table_lookup(shelf, id);
    return brief;
}

const GArray *read_files_cash(const struct intake *intake, const char *id)
{
    return g_hash_table_lookup(intake->application->files->cash, id);
}

bool read_files_are_incomplete(const struct intake *intake)
{
    return wf_mirror_is_incomplete(intake->application->files->mirror);
}

wf_time read_files_turn(struct intake *intake, wf_time now)
{
    struct wf_error error = {0};
    if (!intake->application->files)
        return WF_NEVER;
    if (now >= intake->application->files->go_on_at) {
        /* Tries again if the worker is busy or the refresh says WF_AGAIN: at once if the error reports the progress
         * of the first load, and otherwise after a second.  Any other failure ends these attempts, and the next
         * reader refreshes. */
        bool must_retry = wf_worker_is_busy(intake->worker) ||
                          (refresh(intake, &error) && error.code == WF_AGAIN);
        wf_time pause = wf_loading_percent(error.text) < 0 ? WF_SECOND : 0;
        intake->application->files->go_on_at = must_retry ? now + pause : WF_NEVER;
    }
    return intake->application->files->go_on_at;
}

void read_files_close(struct intake *intake)
{
    if (!intake->application->files)
        return;
    wf_mirror_destroy(&intake->application->files->mirror);
    g_hash_table_destroy(intake->application->files->shelves);
    g_hash_table_destroy(intake->application->files->applicants);
    g_hash_table_destroy(intake->application->files->paid);
    g_hash_table_destroy(intake->application->files->cash);
    g_hash_table_destroy(intake->application->files->judged);
    g_clear_pointer(&intake->application->files, g_free);
}

int read_files_each(struct intake *intake, const char *association, read_brief_f *each,
                    void *context, struct wf_error *error)
{
    GHashTableIter shelves, files;
    void *shelf_association, *shelf, *id, *brief;
    if (refresh(intake, error) < 0)
        return -1;
    g_hash_table_iter_init(&shelves, intake->application->files->shelves);
    while (g_hash_table_iter_next(&shelves, &shelf_association, &shelf)) {
        if (!wf_office_serves(association, shelf_association))
            continue;
        g_hash_table_iter_init(&files, shelf);
        while (g_hash_table_iter_next(&files, &id, &brief))
            each(context, id, brief);
    }
    return 0;
}

static void each_of_record(struct read_shelves *all, const char *association, const char *record,
                           read_brief_f *each, void *context)
{
    for (char **id = g_hash_table_lookup(all->applicants, record); id && *id; id++) {
        const struct read_brief *brief = g_hash_table_lookup(shelf_of(all, association), *id);
        if (brief && strcmp(brief->applicant, record) == 0)
            each(context, *id, brief);
    }
}

int read_files_refresh(struct intake *intake, struct wf_error *error)
{
    return refresh(intake, error) < 0 ? -1 : 0;
}

void read_files_paid(struct intake *intake, const char *association, wf_date on,
                     const char *payment, read_brief_f *each, void *context)
{
    struct read_shelves *all = intake->application->files;
    g_autofree char *key = paid_key(on, payment);
    for (char **id = g_hash_table_lookup(all->paid, key); id && *id; id++) {
        const struct read_brief *brief = g_hash_table_lookup(shelf_of(all, association), *id);
        if (brief)
            each(context, *id, brief);
    }
}

void read_files_of_as_read(struct intake *intake, const char *association, const char *person,
                           read_brief_f *each, void *context)
{
    g_autoptr(GPtrArray) joined = person_directory_joined(intake, person, NULL);
    each_of_record(intake->application->files, association, person, each, context);
    for (guint i = 0; i < joined->len; i++) {
        const struct person_entry *entry = joined->pdata[i];
        each_of_record(intake->application->files, association, entry->id, each, context);
    }
}

int read_files_of(struct intake *intake, const char *association, const char *person,
                  read_brief_f *each, void *context, struct wf_error *error)
{
    if (refresh(intake, error) < 0)
        return -1;
    read_files_of_as_read(intake, association, person, each, context);
    return 0;
}

static void add_declined(GHashTable *shelf, uint32_t person_hash, json_t *list)
{
    GHashTableIter files;
    void *id, *brief;
    g_hash_table_iter_init(&files, shelf);
    while (g_hash_table_iter_next(&files, &id, &brief)) {
        for (int i = 0; i < APPLICATION_RATERS; i++) {
            if (((const struct read_brief *)brief)->decliners[i] == person_hash)
                wf_append(list, json_pack("{s:s s:i}", "application", id, "request", i + 1));
        }
    }
}

int read_files_declined(struct intake *intake, const char *person, const char *association,
                        json_t *list, struct wf_error *error)
{
    GHashTableIter shelves;
    void *shelf_association, *shelf;
    if (refresh(intake, error) < 0)
        return -1;
    g_hash_table_iter_init(&shelves, intake->application->files->shelves);
    while (g_hash_table_iter_next(&shelves, &shelf_association, &shelf)) {
        if (!association[0] || strcmp(shelf_association, association) == 0)
            add_declined(shelf, read_brief_person_hash(person), list);
    }
    return 0;
}
