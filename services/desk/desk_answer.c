/* How the handlers answer. */
#include "desk.h"

#include "desk_assets.h"
#include "wf_log.h"
#include "wf_member.h"
#include "wf_template.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

static json_t *frame_model(const struct desk_page *page, const struct wf_buffer *content)
{
    struct wf_buffer title = {0};
    json_t *model = json_object();
    wf_say(&title, TEXT_TITLE, {"page", page->title});
    wf_put_text(model, "title", wf_buffer_string(&title));
    wf_buffer_fini(&title);
    wf_put_text(model, "kind", page->wide ? "wide" : "");
    wf_put_flag(model, "script", page->script);
    wf_put_flag(model, "home", page->home);
    wf_put_flag(model, "signed_in", page->visit != NULL);
    wf_put_flag(model, "redactor", page->visit && page->visit->pass[0]);
    wf_put_text(model, "csrf", page->visit ? page->visit->csrf : "");
    wf_put(model, "content", json_stringn_nocheck((const char *)content->data, content->length));
    return model;
}

static int render(const char *name, const json_t *model, struct wf_buffer *html,
                  struct wf_error *error)
{
    return wf_template_render(wf_asset_bytes(desk_assets, name), model, html, error);
}

static int make_page(const struct desk *desk, const char *name, const json_t *model,
                     const struct desk_page *page, struct wf_buffer *html, struct wf_error *error)
{
    struct wf_buffer content = {0};
    int result = render(name, model, &content, error);
    if (!result) {
        json_t *outer = frame_model(page, &content);
        wf_put_flag(outer, "is_sandbox", wf_config_flag(desk->config, "sandbox"));
        result = render("layout.html", outer, html, error);
        json_decref(outer);
    }
    wf_buffer_fini(&content);
    return result;
}

void desk_embed(json_t *model, const char *name, const char *template_name)
{
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    if (render(template_name, model, &html, &error))
        wf_log(WF_LOG_PAGE_BROKEN, "why=%s", error.text);
    else
        wf_put(model, name, json_stringn_nocheck((const char *)html.data, html.length));
    wf_buffer_fini(&html);
}

void desk_send(struct desk *desk, uint64_t ticket, unsigned status, const char *template_name,
               json_t *model, const struct desk_page *page)
{
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    int made = make_page(desk, template_name, model, page, &html, &error);
    json_decref(model);
    struct wf_http_response response = {.status = made ? 500 : status,
                                        .type = "text/html; charset=utf-8"};
    if (made) {
        wf_log(WF_LOG_PAGE_BROKEN, "why=%s", error.text);
        wf_buffer_clear(&html);
        wf_buffer_text(&html, TEXT_BROKEN);
    }
    response.body = wf_buffer_bytes(&html);
    if (page->cookie)
        http_field(&response, "Set-Cookie", page->cookie);
    if (page->allow)
        http_field(&response, "Allow", page->allow);
    if (status == 503)
        http_field(&response, "Retry-After", "5");
    wf_http_answer(desk->http, ticket, &response);
    wf_buffer_fini(&html);
}

/* ---- what was posted, shown back ---- */

/* Scores and notes are worth copying; comments take only a moment to choose again. */
static bool is_shown_back(const struct http_pair *pair)
{
    return *pair->value &&
           (strncmp(pair->name, "score:", 6) == 0 || strncmp(pair->name, "note:", 5) == 0 ||
            strncmp(pair->name, "passage:", 8) == 0 || strcmp(pair->name, "remarks") == 0);
}

/* Labels a field.  The form is not known here, so a criterion goes by the number in its ID, trait1
 * to trait6. */
static void write_name(const char *name, struct wf_buffer *text)
{
    static const char trait[] = "trait";
    const char *id = strchr(name, ':');
    if (!id) {
        wf_buffer_text(text, TEXT_KEPT_NOTES);
        return;
    }
    if (*name == 'p') {
        wf_say(text, TEXT_KEPT_PASSAGE, {"number", id + 1});
        return;
    }
    id += strncmp(id + 1, trait, sizeof trait - 1) == 0 ? sizeof trait : 1;
    wf_say(text, *name == 's' ? TEXT_KEPT_SCORE : TEXT_KEPT_NOTE, {"number", id});
}

static json_t *kept_model(const struct http_form *post)
{
    json_t *kept = json_object(), *rows = json_array();
    for (size_t i = 0; i < post->count; i++) {
        if (!is_shown_back(&post->pairs[i]))
            continue;
        struct wf_buffer name = {0};
        json_t *row = json_object();
        write_name(post->pairs[i].name, &name);
        wf_put_text(row, "name", wf_buffer_string(&name));
        wf_buffer_fini(&name);
        wf_put_text(row, "value", post->pairs[i].value);
        (void)json_array_append_new(rows, row);
    }
    wf_put(kept, "rows", rows);
    if (json_array_size(rows) == 0) {
        json_decref(kept);
        return NULL;
    }
    return kept;
}

void desk_send_message(struct desk *desk, uint64_t ticket, unsigned status,
                       const struct desk_message *message, const struct desk_page *page)
{
    json_t *model = json_object(), *paragraphs = json_array();
    wf_put_text(model, "heading", message->heading);
    (void)json_array_append_new(paragraphs, json_string(message->first));
    if (message->second)
        (void)json_array_append_new(paragraphs, json_string(message->second));
    wf_put(model, "paragraphs", paragraphs);
    wf_put_flag(model, "home", page->visit != NULL);
    wf_put_flag(model, "redactor", page->visit && page->visit->pass[0]);
    json_t *kept = message->post ? kept_model(message->post) : NULL;
    if (kept)
        wf_put(model, "kept", kept);
    desk_send(desk, ticket, status, "message.html", model, page);
}

void desk_send_gone(struct desk *desk, uint64_t ticket, const struct desk_visit *visit,
                    const struct http_form *post)
{
    const struct desk_page page = {.title = TEXT_TITLE_GONE, .visit = visit};
    desk_send_message(
        desk, ticket, 404,
        &(struct desk_message){.heading = TEXT_GONE_HEADING, .first = TEXT_GONE, .post = post},
        &page);
}

void desk_send_denied(struct desk *desk, uint64_t ticket, const struct http_form *post)
{
    const struct desk_page page = {.title = TEXT_DENIED_HEADING};
    desk_send_message(desk, ticket, 403,
                      &(struct desk_message){.heading = TEXT_DENIED_HEADING,
                                             .first = TEXT_DENIED,
                                             .second = TEXT_DENIED_NEXT,
                                             .post = post},
                      &page);
}

void desk_send_again(struct desk *desk, uint64_t ticket, const char *action,
                     const struct http_form *post)
{
    const struct desk_page page = {.title = TEXT_TITLE_AGAIN};
    json_t *model = json_object(), *fields = json_array();
    if (!post) {
        json_decref(fields);
        json_decref(model);
        desk_send_message(
            desk, ticket, 503,
            &(struct desk_message){.heading = TEXT_AGAIN_HEADING, .first = TEXT_AGAIN}, &page);
        return;
    }
    for (size_t i = 0; i < post->count; i++) {
        json_t *field = json_object();
        wf_put_text(field, "name", post->pairs[i].name);
        wf_put_text(field, "value", post->pairs[i].value);
        (void)json_array_append_new(fields, field);
    }
    wf_put_text(model, "action", action);
    wf_put(model, "fields", fields);
    desk_send(desk, ticket, 503, "again.html", model, &page);
}

void desk_redirect(struct desk *desk, uint64_t ticket, const char *location, const char *cookie)
{
    struct wf_http_response response = {.status = 303};
    http_field(&response, "Location", location);
    if (cookie)
        http_field(&response, "Set-Cookie", cookie);
    wf_http_answer(desk->http, ticket, &response);
}

void desk_send_plain(struct desk *desk, uint64_t ticket, unsigned status, const char *text)
{
    struct wf_http_response response = {.status = status,
                                        .type = status == 204 ? NULL : "text/plain; charset=utf-8",
                                        .body = wf_bytes_of(text)};
    wf_http_answer(desk->http, ticket, &response);
}

bool desk_read_post(struct desk *desk, const struct wf_http_request *request,
                    struct http_form *post)
{
    struct wf_error error = {0};
    const struct desk_page page = {.title = TEXT_TITLE_UNREADABLE};
    const char *type = wf_http_header(request, "Content-Type");
    bool is_form = type && strncasecmp(type, "application/x-www-form-urlencoded", 33) == 0;
    if ((is_form || !request->body.length) && !http_form_read(post, request->body, &error))
        return true;
    desk_send_message(
        desk, request->ticket, is_form ? 400 : 415,
        &(struct desk_message){.heading = TEXT_UNREADABLE_HEADING, .first = TEXT_UNREADABLE},
        &page);
    return false;
}
