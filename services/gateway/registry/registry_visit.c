#include "registry_visit.h"

#include "wf_arena.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

#include "page_texts.def"
#include "registry_texts.def"

struct registry_page gateway_registry_page(struct gateway *gateway,
                                           const struct wf_association *association,
                                           const char *locale)
{
    wf_time now = wf_worker_now(gateway->worker);
    wf_date today = wf_policy_local_date(gateway->policies, association, now);
    struct registry_list *list =
        gateway->registry.lists[association - gateway->policies->associations];
    return (struct registry_page){.id = association->id,
                                  .name = gateway_branding(gateway, association)->name,
                                  .disclaimer = association->disclaimer,
                                  .locale = locale,
                                  .edition = wf_policy_edition(association, today),
                                  .shows_inactive = registry_feed_shows_inactive(
                                      &gateway->registry, gateway->policies, association),
                                  .hides_due = registry_list_has_overdue(list, today),
                                  .namesakes_by = association->namesakes_by,
                                  .preferences = gateway->preferences,
                                  .public_url = wf_config_text(gateway->config, "public_url"),
                                  .now = now,
                                  .time_zone = association->time_zone};
}

const struct registry_entry *gateway_find_entry(struct gateway *gateway, const char *digits)
{
    const struct registry_entry *entry = NULL;
    for (int i = 0; !entry && i < gateway->policies->count; i++)
        entry = registry_list_find(gateway->registry.lists[i], digits);
    return entry;
}

struct visit visit_begin(struct gateway *gateway, const struct wf_http_request *request,
                         const char *template_name, const char *title)
{
    return (struct visit){.gateway = gateway,
                          .ticket = request->ticket,
                          .frame = gateway_visitor_frame(gateway, request, title),
                          .template_name = template_name,
                          .model = json_object()};
}

void visit_about(struct visit *visit, const struct registry_entry *entry)
{
    struct gateway *gateway = visit->gateway;
    const struct wf_association *association =
        wf_policy_association(gateway->policies, entry->row.association);
    gateway_frame_for(gateway, &visit->frame, association);
    struct registry_page page = gateway_registry_page(gateway, association, visit->frame.locale);
    (void)json_object_update_new(visit->model, registry_entry_model(entry, &page));
    visit->frame.is_unlisted = true;
}

bool visit_is_ready(struct visit *visit)
{
    if (!visit->gateway->registry.ready)
        visit_message(visit, 503, TEXT_NOT_NOW, TEXT_LOADING);
    return visit->gateway->registry.ready;
}

const struct registry_entry *visit_entry(struct visit *visit, const struct http_params *params)
{
    struct gateway *gateway = visit->gateway;
    struct registry_list *list =
        registry_feed_list(&gateway->registry, gateway->policies, params->values[0]);
    const struct registry_entry *entry = list ? registry_list_find(list, params->values[1]) : NULL;
    gateway_frame_for(gateway, &visit->frame,
                      registry_association(gateway->policies, params->values[0]));
    if (!visit_is_ready(visit))
        return NULL;
    if (entry)
        visit_about(visit, entry);
    else
        visit_message(visit, 404, TEXT_NO_ENTRY, TEXT_NO_ENTRY_HELP);
    return entry;
}

void visit_show(struct visit *visit, unsigned status, const char *problem)
{
    wf_put_text(visit->model, "problem", wf_in(visit->frame.locale, problem));
    gateway_send_html(visit->gateway, visit->ticket, status, visit->template_name, visit->model,
                      &visit->frame);
}

void visit_message(struct visit *visit, unsigned status, const char *heading, const char *text)
{
    json_decref(visit->model);
    visit->frame.title = heading;
    gateway_send_message(visit->gateway, visit->ticket, status, &visit->frame, heading, text, NULL);
}

void gateway_ask_intake(struct gateway *gateway, enum wf_message message, const char *id,
                        const ProtobufCMessage *payload, wf_act_done_f *done, void *context)
{
    g_autofree char *to = g_strdup_printf("intake/%s/%s", wf_message_row(message)->kind, id);
    g_autofree char *key = g_uuid_string_random();
    struct wf_buffer packed = {0};
    wf_pack(payload, &packed);
    wf_worker_ask(gateway->worker, &(struct wf_ask){.message = message,
                                                    .to = to,
                                                    .actor = "",
                                                    .key = key,
                                                    .traceparent = "",
                                                    .payload = wf_buffer_bytes(&packed),
                                                    .timeout = GATEWAY_ASK_MS,
                                                    .done = done,
                                                    .context = context});
    wf_buffer_fini(&packed);
}

static void note_answer(json_t *model, struct wf_bytes payload)
{
    struct wf_arena arena;
    wf_arena_init(&arena, 1024);
    const Endorse__V1__BadgeText *answer = (const Endorse__V1__BadgeText *)wf_unpack(
        &endorse__v1__badge_text__descriptor, payload, &arena);
    wf_put_flag(model, "done", true);
    if (answer && answer->text[0])
        wf_put_flag(model, answer->text, true);
    wf_arena_fini(&arena);
}

static void on_answer(void *context, const struct wf_outcome *outcome)
{
    g_autofree struct visit *visit = context;
    if (outcome->reply == WF_REPLY_OK || outcome->reply == WF_REPLY_DUPLICATE) {
        note_answer(visit->model, outcome->payload);
        visit_show(visit, 200, NULL);
    } else if (outcome->reply == WF_REPLY_REFUSED) {
        visit_show(visit, 409, outcome->text);
    } else {
        visit_show(visit, 503, TEXT_NOT_DONE);
    }
}

void visit_ask(struct visit *visit, enum wf_message message, const char *id,
               const ProtobufCMessage *payload)
{
    struct gateway *gateway = visit->gateway;
    if (gateway_kept_may_ask(&gateway->badges, gateway->monotonic))
        gateway_ask_intake(gateway, message, id, payload, on_answer,
                           g_memdup2(visit, sizeof *visit));
    else
        visit_show(visit, 503, TEXT_NOT_DONE);
}
