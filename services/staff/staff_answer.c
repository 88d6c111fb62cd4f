/* The answers: a page in its layout, a redirection with its sentence, a download, a failure. */
#include "staff_visit.h"

#include "wf_config.h"
#include "wf_json.h"
#include "wf_seal.h"

#include "staff_texts.def"

enum { SENTENCE_MOST = 600 /* characters; it must fit a cookie */ };

static bool may_answer(const struct staff_page *page)
{
    const struct staff_run *run = &visit_of(page)->run;
    return !staff_is_waiting(page) && !run->failure && !run->response.status;
}

/* ---- the sentence after an act.  It may have names, so the browser keeps it, sealed. ---- */

void staff_done_undo(struct staff_page *page, const char *url, const char *sentence,
                     const char *undo_url)
{
    struct staff_visit *visit = visit_of(page);
    struct wf_buffer text = {0}, sealed = {0};
    if (!may_answer(page))
        return;
    visit->run.response.status = 303;
    visit->run.leads_to = staff_own(page, g_uri_escape_string(url, "/?&=%#+:,", FALSE));
    http_field(&visit->run.response, "Location", visit->run.leads_to);
    if (!sentence || !sentence[0])
        return;
    if (g_utf8_strlen(sentence, -1) > SENTENCE_MOST)
        sentence = staff_format(page, "%s…",
                                staff_own(page, g_utf8_substring(sentence, 0, SENTENCE_MOST)));
    json_t *done = staff_keep(page, json_object());
    wf_put_text(done, "sentence", sentence);
    wf_put_text(done, "undo", undo_url);
    wf_json_dump(done, &text);
    wf_seal(visit->server->key, page->account, wf_buffer_bytes(&text), &sealed);
    staff_set_cookie(page, "done", staff_own(page, g_base64_encode(sealed.data, sealed.length)),
                     WF_MINUTE);
    wf_buffer_fini(&text);
    wf_buffer_fini(&sealed);
}

void staff_done(struct staff_page *page, const char *url, const char *sentence)
{
    staff_done_undo(page, url, sentence, NULL);
}

static void add_done(struct staff_page *page, json_t *frame)
{
    struct wf_buffer text = {0};
    gsize length = 0;
    g_autofree guchar *sealed = g_base64_decode(staff_cookie(page, "done"), &length);
    if (page->is_post || !wf_unseal(visit_of(page)->server->key, page->account,
                                    (struct wf_bytes){sealed, length}, &text)) {
        wf_buffer_fini(&text);
        return;
    }
    wf_put(frame, "done", json_loads(staff_own_buffer(page, &text), 0, NULL));
    staff_set_cookie(page, "done", "", 0);
}

/* ---- the layout ---- */

void staff_alarm(struct staff_page *page, const char *headline, const char *more, const char *url)
{
    json_t *alarm = json_object();
    wf_put_text(alarm, "headline", headline);
    wf_put_text(alarm, "more", more);
    wf_put_text(alarm, "url", url);
    json_array_append_new(visit_of(page)->run.alarms, alarm);
}

void staff_question(struct staff_page *page, const char *question, const char *url)
{
    visit_of(page)->run.question =
        staff_keep(page, json_pack("{s:s, s:s}", "sentence", question, "url", url));
}

void staff_place_name(struct staff_page *page, const char *name)
{
    visit_of(page)->run.place_name = staff_format(page, "%s", name);
}

/* The current area is the last whose address begins the page's; any other page is under More. */
static json_t *menu_of(struct staff_page *page)
{
    json_t *menu = staff_links(page, STAFF_MENU), *current = NULL;
    for (size_t i = 0; i < json_array_size(menu); i++) {
        const char *url = wf_text_in(json_array_get(menu, i), "url");
        if (g_str_has_prefix(visit_of(page)->path, url) ||
            (!current && g_str_has_suffix(url, "/more")))
            current = json_array_get(menu, i);
    }
    if (current)
        wf_put_flag(current, "is_current", true);
    return menu;
}

static void add_place(struct staff_page *page, json_t *frame)
{
    struct staff_run *run = &visit_of(page)->run;
    for (const struct staff_area *const *area = staff_areas; *area; area++) {
        if ((*area)->frame)
            (*area)->frame(page);
    }
    wf_put_text(frame, "place",
                run->place_name ? run->place_name
                                : staff_association_name(page, page->association));
    wf_put_text(frame, "role", staff_role_name(page->is_stand_in ? STAFF_STAND_IN : page->role));
    wf_put_text(frame, "home", staff_home(page, page->association, page->role));
    wf_put_flag(frame, "finds_people",
                page->policy && page->role != STAFF_REVIEWER && !page->is_stand_in);
    wf_put_flag(frame, "finds_numbers", !page->policy);
    json_object_set(frame, "menu", menu_of(page));
    json_object_set(frame, "alarms", run->alarms);
    json_object_set(frame, "question", run->question ? run->question : json_false());
}

void staff_show_status(struct staff_page *page, unsigned status, const char *name,
                       const char *title, json_t *model)
{
    struct staff_run *run = &visit_of(page)->run;
    (void)staff_keep(page, model);
    if (!may_answer(page))
        return;
    json_t *frame =
        staff_keep(page, json_pack("{s:s, s:O}", "home", "/staff", "problems", run->problems));
    if (page->role)
        add_place(page, frame);
    add_done(page, frame);
    wf_put_text(frame, "title", title);
    wf_put_flag(frame, "narrow",
                json_object_get(model, "narrow") &&
                    !json_is_false(json_object_get(model, "narrow")));
    wf_put_flag(frame, "is_sandbox", wf_config_flag(wf_worker_config(page->worker), "sandbox"));
    wf_put_flag(frame, "has_problems", staff_has_problems(page));
    wf_put_flag(frame, "is_signed_in", run->account != NULL);
    wf_put_text(frame, "me", wf_text_in(run->account, "name"));
    wf_put_text(frame, "content", staff_restore_choices(page, staff_render(page, name, model)));
    run->response.status = status;
    run->response.type = "text/html; charset=utf-8";
    run->response.body = wf_bytes_of(staff_render(page, "layout.html", frame));
}

void staff_show(struct staff_page *page, const char *name, const char *title, json_t *model)
{
    unsigned trouble = visit_of(page)->acts_unsure ? 503 : 422;
    staff_show_status(page, staff_has_problems(page) ? trouble : 200, name, title, model);
}

void staff_download(struct staff_page *page, const char *file_name, const char *type,
                    struct wf_bytes bytes)
{
    struct wf_http_response *response = &visit_of(page)->run.response;
    if (!may_answer(page))
        return;
    response->status = 200;
    response->type = staff_format(page, "%s", type);
    response->body = (struct wf_bytes){
        (const uint8_t *)staff_own(page, g_memdup2(bytes.data, bytes.length)), bytes.length};
    if (!file_name)
        return;
    g_autofree char *plain =
        g_strcanon(g_strdup(file_name), G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS ". -", '_');
    visit_of(page)->run.is_download = true;
    if (!visit_of(page)->run.logged.what)
        staff_record(page, &(struct staff_record_entry){
                               .what = staff_say(page, TEXT_DOWNLOADED, {"file", plain})});
    http_field(response, "Content-Disposition",
               staff_format(page, "attachment; filename=\"%s\"", plain));
}

/* ---- failures ---- */

void staff_not_found(struct staff_page *page)
{
    if (may_answer(page))
        visit_of(page)->run.failure = STAFF_NOTHING;
}

/* What reads like a person's words, as opposed to a choice or a number. */
static json_t *typed_words(const struct staff_visit *visit)
{
    json_t *words = json_array();
    for (void *at = json_object_iter(visit->fields); at;
         at = json_object_iter_next(visit->fields, at)) {
        json_t *value = json_array_get(json_object_iter_value(at), 0);
        if (json_is_string(value) && strchr(json_string_value(value), ' '))
            json_array_append(words, value);
    }
    return words;
}

void staff_show_again(struct staff_page *page, unsigned status, const char *title,
                      const char *sentence)
{
    const struct staff_visit *visit = visit_of(page);
    json_t *model = json_pack("{s:b, s:s, s:s, s:b}", "narrow", true, "title", title, "sentence",
                              sentence, "signs_in", status == 401);
    if (page->is_post && !visit->is_from_elsewhere && g_str_has_prefix(visit->path, "/staff")) {
        wf_put(model, "words", typed_words(visit));
        wf_put_flag(model, "has_words", json_array_size(json_object_get(model, "words")) > 0);
        wf_put_flag(model, "has_file", g_hash_table_size(visit->uploads) > 0);
        wf_put_optional(model, "carried", status == 403 ? NULL : staff_carry_form(page));
    }
    staff_show_status(page, status, "again.html", title, model);
}

static void show_own_case(struct staff_page *page, enum staff_failure failure, unsigned role)
{
    json_t *model =
        json_pack("{s:b, s:b, s:b, s:s}", "narrow", true, "is_own", failure == STAFF_OWN,
                  "can_invite", role == STAFF_COORDINATOR && !page->is_stand_in, "back",
                  staff_home(page, page->association, role));
    staff_show_status(page, 403, "own_case.html",
                      failure == STAFF_OWN ? TEXT_TITLE_OWN : TEXT_TITLE_NAMESAKE, model);
}

/* Without a place or a menu, so the page of nothing is the same wherever it is. */
void staff_show_failure(struct staff_page *page)
{
    struct staff_run *run = &visit_of(page)->run;
    enum staff_failure failure = run->failure;
    unsigned role = page->role;
    run->failure = STAFF_NO_FAILURE;
    run->response = (struct wf_http_response){0};
    json_array_clear(run->problems);
    page->role = 0;
    if (failure == STAFF_NOTHING)
        staff_show_status(page, 404, "nothing.html", TEXT_TITLE_NOTHING,
                          json_pack("{s:b}", "narrow", true));
    else if (failure == STAFF_OWN || failure == STAFF_NAMESAKE)
        show_own_case(page, failure, role);
    else if (failure == STAFF_UNAVAILABLE)
        staff_show_again(page, 503, TEXT_TITLE_UNAVAILABLE, TEXT_TRY_AGAIN);
    else
        staff_show_again(page, 500, TEXT_TITLE_BROKEN, TEXT_BROKEN);
}
