/* Makes one slice of a portal's list of applications or people; a struct read_list says which.  It walks an index by
 * partition and then by ID, loads the records that the index marks as possibly the portal's, and keeps the rows that
 * pass the filters.  A slice ends at a limit of rows, loads, bytes, or partitions, so it can be empty although more
 * follow.  The answer says where to go on. */
#include "read.h"

#include "intake.h"
#include "wf_store_after.h"

#include <glib.h>
#include <string.h>

/* Events wait while a slice is read, so it is short. */
enum { SLICE_LOADS = 50, SLICE_PARTITIONS = 16, SLICE_BYTES = 64 * 1024 };

struct slice {
    const struct read_list *list;
    const struct intake *intake;
    const Endorse__V1__PortalRead *asked;
    char *owner, *applicant; /* as the index names them; the applicant may be NULL */
    void *state;
    json_t *rows;
    size_t loaded, bytes;
    unsigned partition;
    char after[WF_ID_MAX + 1], last_own[WF_ID_MAX + 1];
};

/* The first node from this one on whose index row names the portal, and the applicant if one is asked for; or NULL.
 * A row of just "1" names no one, so its record has to be loaded. */
static GTreeNode *candidate(const struct slice *slice, GTreeNode *node)
{
    for (; node; node = g_tree_node_next(node)) {
        struct wf_bytes value = wf_store_after_value(node);
        g_autofree char *text = g_strndup((const char *)value.data, value.length);
        g_auto(GStrv) split = g_strsplit(text ? text : "", " ", 0);
        const char *const *words = (const char *const *)split;
        if (g_strcmp0(text, "1") == 0 ||
            (g_strv_contains(words, slice->owner) &&
             (!slice->applicant || g_strv_contains(words, slice->applicant))))
            break;
    }
    return node;
}

static bool is_full(const struct slice *slice)
{
    return json_array_size(slice->rows) >= slice->asked->limit || slice->loaded >= SLICE_LOADS ||
           slice->bytes >= SLICE_BYTES;
}

/* A damaged record has no known owner, so it is on no portal's list. */
static void examine(struct slice *slice, const struct wf_load *load)
{
    const struct wf_machine *machine = slice->list->machine;
    struct wf_error damage = {0};
    slice->loaded++;
    (void)g_strlcpy(slice->after, load->id, sizeof slice->after);
    memset(slice->state, 0, machine->state_size);
    if (machine->read(&load->fields, slice->state, &damage) < 0)
        return;
    json_t *row = slice->list->row(&slice->intake->policy, slice->asked, load->id, slice->state);
    if (!row)
        return;
    (void)g_strlcpy(slice->last_own, load->id, sizeof slice->last_own);
    if (slice->list->matches(slice->asked, row)) {
        slice->bytes += json_dumpb(row, NULL, 0, JSON_COMPACT);
        (void)json_array_append(slice->rows, row);
    }
    json_decref(row);
}

/* Moves on to the next partition when this one is used up. */
static int walk_partition(struct slice *slice, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(slice->intake->worker);
    struct wf_load loads[SLICE_LOADS];
    size_t count = 0;
    g_autoptr(GTree) ids =
        wf_store_after(store, slice->partition, slice->list->index, slice->after, error);
    if (!ids)
        return -1;
    GTreeNode *node = candidate(slice, g_tree_node_first(ids));
    for (; node && slice->loaded + count < SLICE_LOADS;
         node = candidate(slice, g_tree_node_next(node)))
        loads[count++] =
            (struct wf_load){.kind = slice->list->machine->kind, .id = g_tree_node_key(node)};
    int result = count > 0 ? wf_store_load(store, loads, count, error) : 0;
    bool has_more = node != NULL;
    for (size_t i = 0; i < count; i++) {
        if (result == 0 && !is_full(slice))
            examine(slice, &loads[i]);
        else
            has_more = true;
        wf_fields_fini(&loads[i].fields);
    }
    if (!has_more) {
        slice->partition++;
        slice->after[0] = '\0';
    }
    return result;
}

int read_slice(const struct read_list *list, void *service, const ProtobufCMessage *payload,
               struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__PortalRead *asked = (const Endorse__V1__PortalRead *)payload;
    const char *applicant = read_parameter(asked, "personId");
    Endorse__V1__PortalReadAnswer rest = ENDORSE__V1__PORTAL_READ_ANSWER__INIT;
    if (read_refuses(asked, reply))
        return 0;
    struct slice slice = {.list = list,
                          .intake = service,
                          .asked = asked,
                          .owner = g_strconcat("portal/", asked->portal, NULL),
                          .applicant = applicant ? g_strconcat("person/", applicant, NULL) : NULL,
                          .state = g_malloc(list->machine->state_size),
                          .rows = json_array(),
                          .partition = asked->partition};
    unsigned end = MIN(asked->partition + SLICE_PARTITIONS, (unsigned)WF_PARTITIONS);
    int result = 0;
    (void)g_strlcpy(slice.after, asked->after, sizeof slice.after);
    while (result == 0 && slice.partition < end && !is_full(&slice))
        result = walk_partition(&slice, error);
    rest.more = slice.partition < WF_PARTITIONS;
    rest.partition = slice.partition;
    rest.after = slice.after;
    rest.last_own = slice.last_own;
    if (result == 0)
        result = wf_read_reply(json_incref(slice.rows), &rest, reply, error);
    json_decref(slice.rows);
    g_free(slice.state);
    g_free(slice.applicant);
    g_free(slice.owner);
    return result;
}
