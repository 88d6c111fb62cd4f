/* Sets a page's response: a template inside layout.html, any other body, or a redirect after an act.  A page function
 * may run several times, so these functions do nothing in a run that still waits for an answer, has failed, or has a
 * response already.  A redirect can leave a sentence in a cookie, which the next page shows once. */
#include "page_site.h"

#include "wf_config.h"
#include "wf_json.h"
#include "wf_language.h"
#include "wf_rehearsal.h"
#include "wf_seal.h"

enum { SENTENCE_MAX = 600 /* characters; it must fit a cookie */ };

bool page_may_answer(const struct page *page)
{
    const struct page_run *run = &page_base(page)->run;
    return !page_is_waiting(page) && !run->failure && !run->response.status;
}

void page_not_found(struct page *page)
{
    if (page_may_answer(page))
        page_base(page)->run.failure = PAGE_NOTHING;
}

bool page_send(struct page *page, unsigned status, const char *type, struct wf_bytes body)
{
    struct wf_http_response *response = &page_base(page)->run.response;
    if (!page_may_answer(page))
        return false;
    response->status = status;
    response->type = page_own(page, g_strdup(type));
    response->body = (struct wf_bytes){
        (const uint8_t *)page_own(page, g_memdup2(body.data, body.length)), body.length};
    return true;
}

/* ---- the sentence after an act.  It may have names, so the browser keeps it, sealed. ---- */

void page_done_undo(struct page *page, const char *url, const char *sentence, const char *undo_url)
{
    struct page_base *web = page_base(page);
    struct wf_buffer text = {0}, sealed = {0};
    if (!page_may_answer(page))
        return;
    web->run.response.status = 303;
    web->run.leads_to = page_own(page, g_uri_escape_string(url, PAGE_URL_MARKS, FALSE));
    http_field(&web->run.response, "Location", web->run.leads_to);
    if (!sentence || !sentence[0])
        return;
    if (g_utf8_strlen(sentence, -1) > SENTENCE_MAX)
        sentence =
            page_format(page, "%s…", page_own(page, g_utf8_substring(sentence, 0, SENTENCE_MAX)));
    json_t *done = page_keep(page, json_object());
    wf_put_text(done, "sentence", sentence);
    wf_put_text(done, "undo", undo_url);
    wf_json_dump(done, &text);
    wf_seal(web->site->key, page_base(page)->owner, wf_buffer_bytes(&text), &sealed);
    page_set_cookie(page, "done", page_own(page, g_base64_encode(sealed.data, sealed.length)),
                    WF_MINUTE);
    wf_buffer_fini(&text);
    wf_buffer_fini(&sealed);
}

void page_done(struct page *page, const char *url, const char *sentence)
{
    page_done_undo(page, url, sentence, NULL);
}

static void add_done(struct page *page, json_t *frame)
{
    struct wf_buffer text = {0};
    gsize length = 0;
    g_autofree guchar *sealed = g_base64_decode(page_cookie(page, "done"), &length);
    if (page_base(page)->is_post || !length ||
        !wf_unseal(page_base(page)->site->key, page_base(page)->owner,
                   (struct wf_bytes){sealed, length}, &text)) {
        wf_buffer_fini(&text);
        return;
    }
    wf_put(frame, "done", json_loads(page_own_buffer(page, &text), 0, NULL));
    page_set_cookie(page, "done", "", 0);
}

/* ---- the layout ---- */

static const char *bind_switch(struct page *page, const char *name, const char *content,
                               json_t *frame)
{
    struct wf_error error = {0};
    GString *html = g_string_new(content);
    /* The fault is ours to mend, and the visitor still gets the page. */
    if (page_find_kept_form(html, page_base(page)->run.carries_form, frame, &error))
        page_report_failure(page, "template=%s why=%s", name, error.text);
    return page_own(page, g_string_free(html, false));
}

void page_show_status(struct page *page, unsigned status, const char *name, const char *title,
                      json_t *model)
{
    struct page_base *web = page_base(page);
    const struct page_style *style = web->site->style;
    (void)page_keep(page, model);
    if (!page_may_answer(page))
        return;
    json_t *frame = page_keep(page, json_object());
    wf_put_text(frame, "title", wf_in(web->locale, title));
    wf_put_flag(frame, "is_sandbox", wf_config_flag(wf_worker_config(web->worker), "sandbox"));
    wf_put_flag(frame, "is_rehearsal",
                wf_is_rehearsal(wf_config_text(wf_worker_config(web->worker), "state_dir")));
    if (style->frame)
        style->frame(page, frame, model);
    if (web->owner)
        add_done(page, frame);
    const char *content =
        page_restore_form(page, page_add_boxes(page, page_render(page, name, model)));
    if (json_object_get(frame, "other_language"))
        content = bind_switch(page, name, content, frame);
    /* The HTML is the page's own already, so it is neither checked nor copied again. */
    wf_put(frame, "content", json_string_nocheck(content));
    const char *html = page_render(page, "layout.html", frame);
    if (page_send(page, status, "text/html; charset=utf-8", (struct wf_bytes){0}))
        web->run.response.body = wf_bytes_of(html);
}

void page_show(struct page *page, const char *name, const char *title, json_t *model)
{
    unsigned trouble = page_base(page)->acts_unsure ? 503 : 422;
    page_show_status(page, page_has_problems(page) ? trouble : 200, name, title, model);
}
