#include "wf_store_after.h"

#include <string.h>

struct reading {
    const char *after;
    GTree *members;
};

static int by_id(const void *left, const void *right, void *unused)
{
    (void)unused;
    return strcmp(left, right);
}

static void take(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    g_autofree char *id = g_strndup((const char *)member.data, member.length);
    if (strcmp(id, reading->after) > 0)
        g_tree_insert(reading->members, g_steal_pointer(&id),
                      g_bytes_new(value.data, value.length));
}

GTree *wf_store_after(struct wf_store *store, unsigned partition, const char *name,
                      const char *after, struct wf_error *error)
{
    g_autoptr(GTree) members = g_tree_new_full(by_id, NULL, g_free, (GDestroyNotify)g_bytes_unref);
    if (wf_store_hash(store, partition, name, take, &(struct reading){after, members}, error))
        return NULL;
    return g_steal_pointer(&members);
}

struct wf_bytes wf_store_after_value(GTreeNode *node)
{
    struct wf_bytes value = {0};
    value.data = g_bytes_get_data(g_tree_node_value(node), &value.length);
    return value;
}
