/* What the workspace puts around a page, or in its place.  staff_frame() fills the layout's model with the menu, the
 * alarms, and the name of the scope.  staff_download() sends a file, with an entry in the Record, the log of what staff
 * did.  The pages of failure give back what was typed into a form, so that it is not lost. */
#include "staff_visit.h"

#include "page_kit_texts.def"
#include "staff_texts.def"

/* ---- the layout ---- */

void staff_alarm(struct page *page, const char *headline, const char *more, const char *url)
{
    json_t *alarm = json_object();
    wf_put_text(alarm, "headline", headline);
    wf_put_text(alarm, "more", more);
    wf_put_text(alarm, "url", url);
    wf_append(visit_of(page)->run.alarms, alarm);
}

void staff_question(struct page *page, const char *question, const char *url)
{
    visit_of(page)->run.question =
        page_keep(page, json_pack("{s:s, s:s}", "sentence", question, "url", url));
}

void staff_scope_name(struct page *page, const char *name)
{
    visit_of(page)->run.scope_name = page_format(page, "%s", name);
}

/* The current area is the last whose address begins the page's; any other page is under More. */
static json_t *menu_of(struct page *page)
{
    json_t *menu = staff_links(page, STAFF_MENU), *current = NULL;
    FOR_EACH_IN (one, menu) {
        const char *url = wf_text_in(one, "url");
        if (g_str_has_prefix(page->web.path, url) || (!current && g_str_has_suffix(url, "/more")))
            current = one;
    }
    if (current)
        wf_put_flag(current, "is_current", true);
    return menu;
}

static void add_scope(struct page *page, json_t *frame)
{
    struct staff_run *run = &visit_of(page)->run;
    for (const struct staff_area *const *area = staff_areas; *area; area++) {
        if ((*area)->frame)
            (*area)->frame(page);
    }
    wf_put_text(frame, "place",
                run->scope_name ? run->scope_name
                                : staff_association_name(page, page->association));
    wf_put_text(frame, "role", staff_role_name(page->is_stand_in ? STAFF_STAND_IN : page->role));
    wf_put_text(frame, "home", staff_home(page, page->association, page->role));
    wf_put_flag(frame, "finds_people",
                page->policy &&
                    !(page->role & (STAFF_REVIEWER | STAFF_ADVISOR | STAFF_EXAM_OFFICE)) &&
                    !page->is_stand_in);
    wf_put_flag(frame, "finds_numbers", staff_is_at_ops(page));
    json_object_set(frame, "menu", menu_of(page));
    json_object_set(frame, "alarms", run->alarms);
    json_object_set(frame, "question", run->question ? run->question : json_false());
}

void staff_frame(struct page *page, json_t *frame, const json_t *model)
{
    const json_t *narrow = json_object_get(model, "narrow");
    wf_put_text(frame, "home", "/staff");
    if (page->role)
        add_scope(page, frame);
    wf_put_flag(frame, "narrow", narrow && !json_is_false(narrow));
    wf_put_flag(frame, "is_signed_in", page->me != NULL);
    wf_put_text(frame, "me", wf_text_in(page->me, "name"));
}

void staff_download(struct page *page, const char *file_name, const char *type,
                    struct wf_bytes bytes)
{
    if (!page_send(page, 200, type, bytes) || !file_name)
        return;
    g_autofree char *plain =
        g_strcanon(g_strdup(file_name), G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS ". -", '_');
    struct staff_visit *visit = visit_of(page);
    visit->run.is_download = true;
    if (!visit->run.logged.what && !page->web.is_post && !visit->download.name) {
        visit->download.name = g_strdup(file_name);
        visit->download.type = g_strdup(type);
        wf_buffer_append(&visit->download.bytes, bytes.data, bytes.length);
    }
    if (!visit->run.logged.what)
        staff_record(page, &(struct staff_record_entry){
                               .what = page_format_text(page, TEXT_DOWNLOADED, {"file", plain})});
    http_field(&page->web.run.response, "Content-Disposition",
               page_format(page, "attachment; filename=\"%s\"", plain));
}

/* ---- failures ---- */

/* The values of the form's fields that have a space, and so are probably a person's words and not a choice or a
 * number. */
static json_t *typed_words(const struct page *page)
{
    json_t *words = json_array();
    for (void *at = json_object_iter(page->web.fields); at;
         at = json_object_iter_next(page->web.fields, at)) {
        json_t *value = json_array_get(json_object_iter_value(at), 0);
        if (json_is_string(value) && strchr(json_string_value(value), ' '))
            json_array_append(words, value);
    }
    return words;
}

void staff_show_again(struct page *page, unsigned status, const char *title, const char *sentence)
{
    json_t *model = json_pack("{s:b, s:s, s:s, s:b}", "narrow", true, "title", title, "sentence",
                              sentence, "signs_in", status == 401);
    if (page->web.is_post && !page->web.is_from_elsewhere &&
        g_str_has_prefix(page->web.path, "/staff")) {
        wf_put(model, "words", typed_words(page));
        wf_put_flag(model, "has_file", g_hash_table_size(page->web.uploads) > 0);
        wf_put_optional(model, "carried", status == 403 ? NULL : page_carry_form(page));
    }
    page_show_status(page, status, "again.html", title, model);
}

static void show_own_case(struct page *page, bool is_own, unsigned role)
{
    json_t *model = json_pack("{s:b, s:b, s:b, s:s}", "narrow", true, "is_own", is_own,
                              "can_invite", role == STAFF_COORDINATOR && !page->is_stand_in, "back",
                              staff_home(page, page->association, role));
    page_show_status(page, 403, "own_case.html", is_own ? TEXT_TITLE_OWN : TEXT_TITLE_NAMESAKE,
                     model);
}

/* The page names no scope and has no menu, so that "not found" looks the same at every address. */
void staff_show_failure(struct page *page, enum page_failure failure)
{
    const char *reason = page->web.run.failure_reason;
    unsigned role = page->role;
    page->role = 0;
    if (g_strcmp0(reason, STAFF_OWN_CASE) == 0 || g_strcmp0(reason, STAFF_OWN_NAME) == 0)
        show_own_case(page, strcmp(reason, STAFF_OWN_CASE) == 0, role);
    else if (failure == PAGE_NOTHING)
        page_show_status(page, 404, "nothing.html", TEXT_TITLE_NOTHING,
                         json_pack("{s:b}", "narrow", true));
    else if (g_strcmp0(reason, wf_error_name(WF_BROKEN)) == 0)
        staff_show_again(page, 503, TEXT_TITLE_UNAVAILABLE, TEXT_NEEDS_REPAIR);
    else if (page->web.run.loading)
        staff_show_again(page, 503, TEXT_TITLE_LOADING,
                         page_format_text(page, TEXT_RELOAD, {"progress", page->web.run.loading}));
    else if (failure == PAGE_UNAVAILABLE)
        staff_show_again(page, 503, TEXT_TITLE_UNAVAILABLE, TEXT_TRY_AGAIN);
    else
        staff_show_again(page, 500, TEXT_TITLE_BROKEN, TEXT_BROKEN);
}
