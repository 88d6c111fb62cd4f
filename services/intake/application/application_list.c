#include "application_list.h"

#include "application_codec.h"
#include "wf_arena.h"
#include "wf_worker.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { PAGE = 50 }; /* whole applications are loaded, and other work waits meanwhile */

static bool is_registered(const struct application_state *state)
{
    return state->state != APPLICATION_NONE && state->state != APPLICATION_HELD;
}

void application_list_plan(struct wf_plan *plan, const char *id,
                           const struct application_state *before,
                           const struct application_state *after)
{
    if (is_registered(before) || !is_registered(after))
        return;
    char *whose = g_strdup_printf("%s person/%s", after->portal, after->registration.person);
    struct wf_index row = {.op = WF_INDEX_HASH_PUT,
                           .name = wf_bytes_of(APPLICATION_INDEX),
                           .member = wf_bytes_of(id),
                           .value = wf_bytes_of(whose)};
    wf_plan_index(plan, &row);
    g_free(whose);
}

static int by_id(const void *left, const void *right, void *unused)
{
    (void)unused;
    return strcmp(left, right);
}

static void take_id(void *ids, struct wf_bytes member, struct wf_bytes value)
{
    (void)value;
    g_tree_insert(ids, g_strndup((const char *)member.data, member.length), NULL);
}

struct row {
    Endorse__V1__ApplicationRow message;
    struct application_registration registration;
    char registered_on[WF_DATE_TEXT];
};

/* False if the application is not registered.  One that cannot be read is listed as damaged. */
static bool fill_row(const struct wf_load *load, struct application_state *state, struct row *row)
{
    struct wf_error error = {0};
    endorse__v1__application_row__init(&row->message);
    row->message.id = (char *)load->id;
    row->message.state = (char *)"damaged";
    memset(state, 0, sizeof *state);
    if (application_read(&load->fields, state, &error) < 0)
        return true;
    row->registration = state->registration;
    wf_date_format(row->registration.on, row->registered_on);
    row->message.state = (char *)application_state_name(state->state);
    row->message.association = row->registration.association;
    row->message.person_id = row->registration.person;
    row->message.category = (Endorse__V1__Category)row->registration.category;
    row->message.age_line = (Endorse__V1__AgeLine)row->registration.age_line;
    row->message.registered_on = row->registered_on;
    row->message.sector = (Endorse__V1__Sector)row->registration.sector;
    row->message.discipline = row->registration.discipline;
    return is_registered(state);
}

static void write_page(const struct wf_load *loads, size_t count, const char *next,
                       struct wf_buffer *reply)
{
    Endorse__V1__ApplicationPage page = ENDORSE__V1__APPLICATION_PAGE__INIT;
    Endorse__V1__ApplicationRow *list[PAGE];
    struct row rows[PAGE];
    struct application_state *state = g_new(struct application_state, 1);
    for (size_t i = 0; i < count; i++) {
        if (fill_row(&loads[i], state, &rows[i]))
            list[page.n_rows++] = &rows[i].message;
    }
    page.rows = list;
    page.next = (char *)next;
    wf_pack(&page.base, reply);
    g_free(state);
}

int application_list_answer(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__ApplicationList *asked = (const Endorse__V1__ApplicationList *)payload;
    struct wf_store *store = wf_worker_store(worker);
    GTree *ids = g_tree_new_full(by_id, NULL, g_free, NULL);
    struct wf_load loads[PAGE];
    size_t count = 0;
    (void)service;
    (void)id;
    (void)state;
    int result = wf_store_hash(store, asked->partition, APPLICATION_INDEX, take_id, ids, error);
    GTreeNode *node = g_tree_upper_bound(ids, asked->after);
    for (; node && count < PAGE; node = g_tree_node_next(node))
        loads[count++] = (struct wf_load){.kind = "application", .id = g_tree_node_key(node)};
    if (result == 0 && count > 0)
        result = wf_store_load(store, loads, count, error);
    if (result == 0 && count > 0)
        write_page(loads, count, node ? loads[count - 1].id : "", reply);
    for (size_t i = 0; i < count; i++)
        wf_fields_fini(&loads[i].fields);
    g_tree_destroy(ids);
    return result;
}
