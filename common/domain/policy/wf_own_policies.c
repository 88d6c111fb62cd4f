#include "wf_own_policies.h"

#include "wf_config.h"
#include "wf_policy_figures.h"
#include "wf_worker.h"

#include <glib.h>
#include <string.h>

/* A hash of intake, whose members are the names of files without ".conf". */
#define OWN_INDEX "own-policies"

static int add_file(void *ids, const char *path, const char *name, struct wf_error *error)
{
    (void)path, (void)error;
    g_ptr_array_add(ids, g_strndup(name, strlen(name) - strlen(".conf")));
    return 0;
}

static void add_noted(void *ids, struct wf_bytes member, struct wf_bytes value)
{
    (void)value;
    g_ptr_array_add(ids, g_strndup((const char *)member.data, member.length));
}

static bool has(GPtrArray *ids, const char *id)
{
    return g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL);
}

static int by_name(const void *one, const void *other)
{
    return strcmp(*(char *const *)one, *(char *const *)other);
}

/* Lists the own files that are there, and those that were noted. */
static int list_own(struct wf_worker *worker, GPtrArray *present, GPtrArray *noted,
                    struct wf_error *error)
{
    const char *folder = wf_config_text(wf_worker_config(worker), "own_policy_dir");
    if ((folder[0] && wf_policy_each_file(folder, add_file, present, error)) ||
        wf_store_hash_of(wf_worker_store(worker), WF_INTAKE, wf_partition(OWN_INDEX), OWN_INDEX,
                         add_noted, noted, error))
        return -1;
    g_ptr_array_sort(noted, by_name);
    return 0;
}

/* The notes belong to no aggregate, so this commit only changes the index. */
static int write_note(struct wf_worker *worker, enum wf_index_op op, const char *id,
                      struct wf_error *error)
{
    struct wf_index index = {op, wf_bytes_of(OWN_INDEX), wf_bytes_of(id), wf_bytes_of("own"), 0};
    struct wf_commit commit = {
        .kind = "policies", .id = OWN_INDEX, .indexes = &index, .index_count = 1};
    if (wf_store_commit(wf_worker_store(worker), &commit, 1, error))
        return -1;
    return commit.result == WF_COMMIT_OK ? 0 : wf_fail(error, WF_AGAIN, "cannot note %s.conf", id);
}

int wf_own_policies_withhold(struct wf_worker *worker, void *book, struct wf_error *error)
{
    struct wf_policy_book *policies = book;
    g_autoptr(GPtrArray) present = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) noted = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) gone = g_string_new("");
    if (list_own(worker, present, noted, error))
        return -1;
    for (guint i = 0; wf_worker_store(worker)->service == WF_INTAKE && i < present->len; i++) {
        if (!has(noted, present->pdata[i]) &&
            write_note(worker, WF_INDEX_HASH_PUT, present->pdata[i], error))
            return -1;
    }
    for (guint i = 0; i < noted->len; i++) {
        const char *id = noted->pdata[i];
        if (has(present, id))
            continue;
        g_string_append_printf(gone, "%s%s.conf", gone->len ? ", " : "", id);
        wf_policy_withhold(policies, id);
        while (strcmp(id, "network") == 0 && policies->count > 0)
            wf_policy_withhold(policies, policies->associations[policies->count - 1].id);
    }
    (void)g_strlcpy(policies->gone_files, gone->str, sizeof policies->gone_files);
    return 0;
}

bool wf_own_policy_is_gone(const struct wf_policy_book *book, const char *association)
{
    for (int32_t i = 0; i < book->gone_count; i++) {
        if (strcmp(book->gone[i], association) == 0)
            return true;
    }
    return false;
}

int wf_own_policy_give_up(struct wf_worker *worker, const char *id, struct wf_error *error)
{
    g_autoptr(GPtrArray) present = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) noted = g_ptr_array_new_with_free_func(g_free);
    if (list_own(worker, present, noted, error))
        return -1;
    if (has(present, id))
        return wf_fail(error, WF_INVALID, "Your file %s.conf is there. Move it away first.", id);
    if (!has(noted, id))
        return wf_fail(error, WF_INVALID, "%s.conf is not a lost file of yours.", id);
    return write_note(worker, WF_INDEX_HASH_DROP, id, error);
}
