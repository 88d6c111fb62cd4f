/* Reports on the portals that this instance of intake owns.  portal_list() answers the query for their list, with each
 * one's settings and the time of its last event.  portal_watch() raises a condition for the webhooks that fail or have
 * stopped. */

#include "portal_codec.h"
#include "portal_plan.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_log.h"
#include "wf_outcomes.h"
#include "wf_personal.h"
#include "wf_worker.h"

#include "wf_member.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <inttypes.h>
#include <jansson.h>
#include <string.h>

#include "portal_texts.def"

enum { PORTALS_LISTED = 256 };

static void take_id(void *context, struct wf_bytes member, struct wf_bytes value)
{
    GPtrArray *ids = context;
    (void)value;
    if (ids->len < PORTALS_LISTED && member.length <= WF_ID_MAX)
        g_ptr_array_add(ids, g_strndup((const char *)member.data, member.length));
}

struct answering {
    const struct intake *intake;
    json_t *heard; /* portal -> time of its last event */
    struct wf_buffer *reply;
};

static void take_heard(void *heard, struct wf_bytes portal, int64_t time)
{
    const char *id = (const char *)portal.data;
    if (time > json_integer_value(json_object_getn(heard, id, portal.length)))
        (void)json_object_setn_new(heard, id, portal.length, json_integer(time));
}

static void append_row(const char *id, const struct portal_state *state, void *context)
{
    const struct answering *answering = context;
    Endorse__V1__PortalPage page = ENDORSE__V1__PORTAL_PAGE__INIT;
    Endorse__V1__PortalRow row = ENDORSE__V1__PORTAL_ROW__INIT;
    Endorse__V1__PortalRow *rows[] = {&row};
    const char *associations[PORTAL_ASSOCIATIONS];
    for (int32_t i = 0; i < state->association_count; i++)
        associations[i] = state->associations[i].id;
    row.id = id;
    row.n_associations = (size_t)state->association_count;
    row.associations = associations;
    row.keys = (uint32_t)state->key_count;
    row.tokens = (uint32_t)state->token_count;
    row.webhook_url = state->webhook_url;
    row.revoked = state->state == PORTAL_REVOKED;
    row.outcomes = state->outcomes;
    row.delivered = state->delivered;
    row.webhook_off = state->webhook_off;
    row.reads_ratings = state->reads_ratings;
    row.id_prefix = state->id_prefix;
    row.is_vendor = state->is_vendor;
    row.bars_readers = state->bars_readers;
    row.webhook_answer = state->webhook_answer;
    row.webhook_secret = state->webhook_secret;
    row.webhook_secret_chosen = state->sealed_secret[0] != '\0';
    row.former_secret_until_ms = state->former_secret_until;
    row.webhook_failing = state->webhook_failing;
    row.last_heard_ms = wf_number_in(answering->heard, id);
    struct wf_buffer contact = {0};
    if (!wf_personal_open(wf_worker_store(answering->intake->worker), answering->intake->person_key,
                          state->contact, &contact, &(struct wf_error){0}))
        row.contact = wf_buffer_string(&contact);
    page.n_portals = 1;
    page.portals = rows;
    /* Concatenated messages of one type parse as a single message with all their items. */
    wf_pack(&page.base, answering->reply);
    wf_buffer_fini(&contact);
}

/* An unreadable record is passed as empty, so that it and all later ones are still listed. */
typedef void each_f(const char *id, const struct portal_state *state, void *context);

static int each_portal(struct wf_worker *worker, each_f *each, void *context,
                       struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct wf_store *store = wf_worker_store(worker);
    unsigned instances = wf_config_instances(config, WF_INTAKE);
    unsigned instance = (unsigned)wf_config_number(config, "instance");
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    bool owned[WF_PARTITIONS] = {false};
    for (unsigned partition = instance; partition < WF_PARTITIONS; partition += instances)
        owned[partition] = true;
    int result = wf_store_hashes(store, owned, "portals", take_id, ids, error);
    for (guint i = 0; result == 0 && i < ids->len; i++) {
        struct wf_load load = {.kind = "portal", .id = ids->pdata[i]};
        struct portal_state state = {0};
        result = wf_store_load(store, &load, 1, error);
        if (result == 0 && portal_read(&load.fields, &state, error)) {
            memset(&state, 0, sizeof state);
            wf_log(WF_LOG_FRAME_BAD, "what=portal id=%s", load.id);
        }
        if (result == 0)
            each(load.id, &state, context);
        wf_fields_fini(&load.fields);
    }
    return result;
}

int portal_list(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    (void)payload, (void)id, (void)state;
    json_auto_t *heard = json_object();
    if (wf_store_zsets(wf_worker_store(worker), NULL, WF_HEARD_INDEX, 0, SIZE_MAX, take_heard,
                       heard, error))
        return -1;
    return each_portal(worker, append_row, &(struct answering){service, heard, reply}, error);
}

static void name_if_dead(const char *id, const struct portal_state *state, void *text)
{
    struct wf_buffer *detail = text;
    if (!(state->webhook_off || state->webhook_failing) || !state->webhook_url[0])
        return;
    wf_buffer_format(detail, "%s%s from outcome %" PRIu64 " on", detail->length ? ", " : "", id,
                     state->delivered + 1);
    if (strncmp(state->webhook_answer, WF_OUTCOMES_LOST, strlen(WF_OUTCOMES_LOST)) == 0)
        wf_buffer_format(detail, " (our audit copy lacks it; if no repair helps, push --from %s)",
                         state->webhook_answer + strlen(WF_OUTCOMES_LOST));
}

int portal_watch(struct wf_worker *worker, struct wf_error *error)
{
    struct wf_buffer detail = {0};
    int result = each_portal(worker, name_if_dead, &detail, error);
    bool any = detail.length > 0;
    wf_buffer_append(&detail, "", 1);
    if (result == 0)
        wf_worker_condition(worker, WF_CONDITION_WEBHOOK_DEAD,
                            any ? (const char *)detail.data : NULL);
    wf_buffer_fini(&detail);
    return result;
}
