#include "renew_visit.h"

#include "wf_json.h"

#include "renew_texts.def"

static void end(struct renew_visit *visit)
{
    http_form_fini(&visit->form);
    json_decref(visit->person);
    json_decref(visit->standing);
    json_decref(visit->problems);
    json_decref(visit->answer);
    json_decref(visit->queue);
    g_free(visit);
}

struct renew_visit *renew_begin(struct gateway *gateway, const struct wf_http_request *request,
                                renew_step_f *show)
{
    struct renew_visit *visit = g_new(struct renew_visit, 1);
    struct wf_bytes query = wf_bytes_of(request->query);
    struct wf_error error = {0};
    *visit =
        (struct renew_visit){.gateway = gateway,
                             .ticket = request->ticket,
                             .frame = gateway_visitor_frame(gateway, request, TEXT_RENEW_TITLE),
                             .is_post = request->method == WF_HTTP_POST,
                             .problems = json_object(),
                             .queue = json_array(),
                             .show = show};
    visit->frame.quiet = true;
    visit->frame.style = "renew.css";
    if (http_form_read(&visit->form, visit->is_post ? request->body : query, &error) == 0)
        return visit;
    gateway_send_message(gateway, request->ticket, 400, &visit->frame, TEXT_RENEW_TITLE,
                         TEXT_RENEW_UNREADABLE, NULL);
    end(visit);
    return NULL;
}

void renew_choose_association(struct renew_visit *visit, const char *code)
{
    const struct gateway *gateway = visit->gateway;
    visit->association = wf_policy_association(gateway->policies, code);
    gateway_frame_for(gateway, &visit->frame, visit->association);
    if (visit->association)
        visit->today = wf_policy_local_date(gateway->policies, visit->association,
                                            wf_worker_now(gateway->worker));
}

const char *renew_field(const struct renew_visit *visit, const char *name)
{
    const char *value = http_form_value(&visit->form, name);
    return value ? value : "";
}

void renew_problem(struct renew_visit *visit, const char *field, const char *sentence)
{
    wf_put_text(visit->problems, field, sentence);
}

/* ---- asking and acting ---- */

static void go_on(void *context, const struct wf_outcome *outcome)
{
    struct renew_visit *visit = context;
    bool is_ok = outcome->reply == WF_REPLY_OK || outcome->reply == WF_REPLY_DUPLICATE;
    renew_choose_association(visit, visit->frame.association);
    json_decref(visit->answer);
    visit->answer =
        is_ok ? json_loadb((const char *)outcome->payload.data, outcome->payload.length, 0, NULL)
              : NULL;
    (void)g_strlcpy(visit->refusal, is_ok ? "" : outcome->reason, sizeof visit->refusal);
    if (outcome->reply != WF_REPLY_BUSY && strcmp(outcome->reason, "parked") != 0 &&
        strcmp(outcome->reason, wf_error_name(WF_BROKEN)) != 0 && visit->association) {
        visit->next(visit);
        return;
    }
    visit->status = 503;
    renew_problem(visit, "send", TEXT_RENEW_AWAY);
    visit->show(visit);
}

static void call(struct renew_visit *visit, struct wf_ask ask, const ProtobufCMessage *payload,
                 renew_step_f *next)
{
    struct wf_buffer packed = {0};
    wf_pack(payload, &packed);
    visit->next = next;
    ask.actor = "self"; /* intake's PERSON_SELF */
    ask.traceparent = "";
    ask.payload = wf_buffer_bytes(&packed);
    ask.timeout = GATEWAY_ASK_MS;
    ask.done = go_on;
    ask.context = visit;
    wf_worker_ask(visit->gateway->worker, &ask);
    wf_buffer_fini(&packed);
}

void renew_ask(struct renew_visit *visit, enum wf_message message, const char *to,
               json_t *arguments, renew_step_f *next)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    struct wf_buffer text = {0};
    wf_json_dump(arguments, &text);
    question.association = visit->frame.association;
    question.json = (char *)wf_buffer_string(&text);
    call(visit, (struct wf_ask){.message = message, .to = to, .key = ""}, &question.base, next);
    wf_buffer_fini(&text);
    json_decref(arguments);
}

void renew_act(struct renew_visit *visit, enum wf_message message, const char *id, const char *key,
               const ProtobufCMessage *payload, renew_step_f *next)
{
    const struct wf_message_row *row = wf_message_row(message);
    g_autofree char *to = g_strdup_printf("%s/%s/%s", wf_service_name(row->to), row->kind, id);
    g_autofree char *fresh = g_uuid_string_random();
    call(visit, (struct wf_ask){.message = message, .to = to, .key = key ? key : fresh}, payload,
         next);
}

/* ---- answering ---- */

void renew_send(struct renew_visit *visit, const char *template_name, json_t *model)
{
    json_t *problems = json_array();
    const char *field = NULL;
    const json_t *english = NULL;
    json_object_foreach(visit->problems, field, english)
    {
        g_autofree char *name = g_strconcat("error_", field, NULL);
        const char *sentence = wf_in(visit->frame.locale, json_string_value(english));
        wf_put_text(model, name, sentence);
        (void)json_array_append_new(problems,
                                    json_pack("{s:s s:s}", "field", field, "sentence", sentence));
    }
    bool has_problems = json_array_size(problems) > 0;
    (void)json_object_update_new(model,
                                 json_pack("{s:o s:b s:s}", "problems", problems, "has_problems",
                                           has_problems, "path", visit->path));
    if (!visit->status)
        visit->status = has_problems ? 422 : 200;
    gateway_send_html(visit->gateway, visit->ticket, visit->status, template_name, model,
                      &visit->frame);
    end(visit);
}

void renew_redirect(struct renew_visit *visit, const char *path, const char *done)
{
    g_autofree char *location = g_strdup_printf("%s?done=%s", path, done);
    gateway_redirect(visit->gateway, visit->ticket, location);
    end(visit);
}
