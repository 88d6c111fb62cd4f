/* A reader's own details, and their copy of them.  Intake has them, and the desk stores none.  See SPEC.md, "Pages". */
#include "desk.h"

#include "page_merge.h"
#include "wf_names.h"
#include "wf_own_data_page.h"
#include "wf_reader_form.h"

enum {
    PEOPLE_MAX = 48,
    WORKPLACES_MAX = 12,
    LIST_BYTES = 2000,
    PAIRS_MAX = 8 /* name pairs that intake matches */
};

static struct page_call call_about_reader(struct page *page, enum wf_message message, json_t *data)
{
    struct page_call call = desk_call_intake(page, message, NULL, NULL);
    call.to = page_format(page, "intake/reader/%s", page->reader);
    call.data = data;
    return call;
}

/* Checks a list of known people or workplaces.  A line that could never match a name is refused,
 * because the reader would otherwise rely on it. */
static const char *read_lines(struct page *page, const char *field, int max, bool are_names)
{
    g_auto(GStrv) lines = g_strsplit_set(page_field(page, field), "\r\n", 0);
    struct wf_buffer text = {0};
    int count = 0;
    for (char **line = lines; *line && count <= max; line++) {
        if (!g_strstrip(*line)[0])
            continue;
        g_auto(GStrv) pairs = wf_name_pairs(strlen(*line) <= LIST_BYTES ? *line : "");
        if (are_names && (strpbrk(*line, ";@(") || !pairs[0] || g_strv_length(pairs) > PAIRS_MAX))
            page_problem(page, field, page_format_text(page, TEXT_DETAILS_NAME, {"line", *line}));
        wf_buffer_format(&text, "%s%s", count++ ? "\n" : "", *line);
    }
    if (count > max || text.length > LIST_BYTES)
        page_problem(page, field,
                     page_format_text(page, TEXT_DETAILS_LONG, {"most", wf_number(max)}));
    return page_own_buffer(page, &text);
}

static void save(struct page *page)
{
    json_t *data = json_pack("{s:I s:o}", "revision", wf_reader_form_revision(page), "terms",
                             wf_reader_form_read(page));
    wf_put_optional(data, "people", read_lines(page, "people", PEOPLE_MAX, true));
    wf_put_optional(data, "workplaces", read_lines(page, "workplaces", WORKPLACES_MAX, false));
    struct page_call call = call_about_reader(page, WF_MESSAGE_READER_DETAILS_SET, data);
    call.is_optional = false;
    if (page_act(page, &call)->is_ok)
        desk_show_message(page, 200,
                          (struct desk_message){.heading = TEXT_DETAILS_SAVED_HEADING,
                                                .first = TEXT_DETAILS_SAVED,
                                                .second = TEXT_DETAILS_SAVED_MORE});
}

/* NULL: they have not come, or the page has answered. */
static json_t *ask_details(struct page *page)
{
    struct page_call call = call_about_reader(page, WF_MESSAGE_READER_DETAILS_ASKED, json_object());
    const struct page_answer *answer = page_query(page, &call);
    if (answer->is_ok)
        return answer->json;
    if (answer->reply == WF_REPLY_NOT_FOUND)
        page_done(page, "/", NULL);
    else if (answer->has_come)
        desk_show_again(page);
    return NULL;
}

static void show_details(struct page *page, json_t *details)
{
    json_t *model = json_copy(details);
    wf_put_text(model, "seen_fields",
                page_merge(page, json_pack("{s:s s:s}", "people", wf_text_in(model, "knownPeople"),
                                           "workplaces", wf_text_in(model, "workplaces"))));
    if (page->web.is_post)
        save(page);
    wf_reader_form_draw(page, model);
    wf_put_text(model, "csrf", page->csrf);
    wf_put_text(model, "typed_people", wf_text_in(model, "knownPeople"));
    wf_put_text(model, "typed_workplaces", wf_text_in(model, "workplaces"));
    page->is_details = true;
    page_show(page, "details.html",
              page_has_problems(page) ? TEXT_TITLE_PROBLEM : TEXT_TITLE_DETAILS, model);
}

static void send_copy(struct page *page, json_t *details)
{
    json_auto_t *copy = wf_own_data_of_reader(json_object_get(details, "held"));
    wf_own_data_send(page, copy, wf_text_in(json_object_get(copy, "examWork"), "name"));
}

static void serve_to_reader(struct page *page, void (*serve)(struct page *page, json_t *details))
{
    json_t *details = NULL;
    if (desk_visit(page) == DESK_UNKNOWN)
        desk_show_again(page);
    else if (page->visitor == DESK_STRANGER || page->pass[0] ||
             (page->web.is_post && !desk_form_is_ours(page)))
        desk_show_denied(page);
    else if ((details = ask_details(page)))
        serve(page, details);
}

void serve_details(struct page *page)
{
    serve_to_reader(page, show_details);
}

void serve_copy(struct page *page)
{
    serve_to_reader(page, send_copy);
}
