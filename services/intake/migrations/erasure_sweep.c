/* Releases before 0.4 destroyed only a person's own key.  This finds whom they erased, and does the rest, but
 * takes no evidence.  A mark in the store ends the search for good, once a start has found nobody left. */
#include "erasure.h"

#include "application_codec.h"
#include "erasure_tier.h"
#include "person_codec.h"
#include "wf_config.h"
#include "wf_log.h"

#define SWEPT "texts:swept"

struct search {
    GHashTable *people; /* those of this instance */
    int64_t instance, instances;
};

static void take_person(void *context, struct wf_bytes id, struct wf_bytes)
{
    const struct search *search = context;
    g_autofree char *person = g_strndup((const char *)id.data, id.length);
    if (wf_partition(person) % search->instances == search->instance)
        (void)g_hash_table_add(search->people, g_steal_pointer(&person));
}

/* A row of APPLICATION_INDEX ends in "person/<ID>". */
static void take_applicant(void *context, struct wf_bytes id, struct wf_bytes owner_text)
{
    const uint8_t *slash = memrchr(owner_text.data, '/', owner_text.length);
    if (slash)
        take_person(
            context,
            (struct wf_bytes){slash + 1, (size_t)(owner_text.data + owner_text.length - slash - 1)},
            id);
}

/* Adds the person to `left` if their record is erased but has no erasure aggregate, which only the newer releases
 * create.  A damaged record is skipped. */
static int add_if_half_erased(struct wf_store *store, const char *id, GPtrArray *left,
                              struct wf_error *error)
{
    struct wf_load loads[] = {{.kind = "person", .id = id},
                              {.kind = erasure_machine.kind, .id = id}};
    struct person_state *person = g_new0(struct person_state, 1);
    int result = wf_store_load(store, loads, G_N_ELEMENTS(loads), error);
    if (!result && !loads[1].fields.count &&
        !person_read(&loads[0].fields, person, &(struct wf_error){0}) &&
        person->state == PERSON_ERASED)
        g_ptr_array_add(left, g_strdup(id));
    for (size_t i = 0; i < G_N_ELEMENTS(loads); i++)
        wf_fields_fini(&loads[i].fields);
    g_free(person);
    return result;
}

static void drop_person(void *context, struct wf_bytes id, struct wf_bytes)
{
    const struct search *search = context;
    g_autofree char *person = g_strndup((const char *)id.data, id.length);
    (void)g_hash_table_remove(search->people, person);
}

/* Finds candidates for an old erasure: people with a portal or an application, but no name. */
static int find_left(struct wf_store *store, struct search *search, GPtrArray *left,
                     struct wf_error *error)
{
    static const struct {
        const char *index;
        wf_store_hash_f *take;
    } lists[] = {{PERSON_PORTALS_INDEX, take_person},
                 {APPLICATION_INDEX, take_applicant},
                 {"people", drop_person}};
    GHashTableIter all;
    void *id = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        if (wf_store_hashes(store, NULL, lists[i].index, lists[i].take, search, error))
            return -1;
    }
    g_hash_table_iter_init(&all, search->people);
    while (g_hash_table_iter_next(&all, &id, NULL)) {
        if (add_if_half_erased(store, id, left, error))
            return -1;
    }
    return 0;
}

/* Fills `unswept` with this instance's half-erased people, and stores the mark SWEPT if there are none.  If the
 * mark is there already, the list stays empty. */
static int begin_sweep(struct intake *intake, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(intake->worker);
    struct wf_store *store = wf_worker_store(intake->worker);
    g_autoptr(GHashTable) people = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GPtrArray) left = g_ptr_array_new_with_free_func(g_free);
    struct search search = {people, wf_config_number(config, "instance"),
                            wf_config_instances(config, WF_INTAKE)};
    struct wf_secret_read mark = {.partition = (unsigned)search.instance, .name = SWEPT};
    int result = wf_store_secrets(store, &mark, 1, error);
    if (!result && !mark.value.length)
        result = find_left(store, &search, left, error);
    if (!result && !mark.value.length && !left->len)
        result = wf_store_accepted_secret(store, mark.partition, SWEPT,
                                          (struct wf_bytes){(const uint8_t *)"1", 1}, &mark.value,
                                          error);
    if (!result)
        intake->erasure->unswept = g_steal_pointer(&left);
    wf_buffer_fini(&mark.value);
    return result;
}

/* Searches in the first call, and completes one person's erasure in each later one.  A failure is retried after a
 * minute. */
wf_time erasure_sweep_turn(struct intake *intake, wf_time now)
{
    struct wf_error error = {0};
    GPtrArray *left = intake->erasure->unswept;
    if (left && !left->len)
        return WF_NEVER;
    if (now < intake->erasure->sweep_again_at)
        return intake->erasure->sweep_again_at;
    if (left ? erasure_destroy(intake, left->pdata[left->len - 1], "", ERASURE_BY_UPGRADE, &error)
             : begin_sweep(intake, &error)) {
        wf_log(WF_LOG_ERASURE, "cause=%s", error.text);
        return intake->erasure->sweep_again_at = now + WF_MINUTE;
    }
    if (left)
        (void)g_ptr_array_remove_index(left, left->len - 1);
    wf_worker_still_working(intake->worker, true);
    return now;
}

void erasure_sweep_close(struct intake *intake)
{
    g_clear_pointer(&intake->erasure->unswept, g_ptr_array_unref);
}
