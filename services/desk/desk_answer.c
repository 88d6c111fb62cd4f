/* What the desk's pages share: calls to its machines and to intake, short pages such as "gone" and "try again", and the
 * hooks for the page kit (page_site.h).  A page function runs again each time that an answer arrives, and desk_once
 * keeps it from repeating its call.  An error page shows back what the reader typed, so that their work is not lost. */
#include "desk.h"

#include "desk_assets.h"

/* ---- calls ---- */

const struct page_answer *desk_act(struct page *page, const struct wf_machine *machine,
                                   const char *id, struct page_call call)
{
    page->actor = "reader";
    call.to = page_format(page, "desk/%s/%s", machine->kind, id);
    call.is_optional = true;
    return page_act(page, &call);
}

struct page_call desk_call_intake(struct page *page, enum wf_message message, const char *handle,
                                  const ProtobufCMessage *payload)
{
    page->actor = "desk";
    return (struct page_call){.message = message,
                              .to =
                                  handle ? page_format(page, "intake/paper/%s", handle) : "intake",
                              .payload = payload,
                              .is_optional = true};
}

const struct page_answer *desk_once(struct page *page, page_f *begin)
{
    if (!page->sent)
        begin(page);
    return page->sent && page->sent->has_come ? page->sent : NULL;
}

/* ---- what was posted, shown back ---- */

/* Which posted fields an error page shows for copying: scores and notes, but not the stock
 * comments, which take only a moment to choose again. */
static bool is_shown_back(const char *name)
{
    return g_str_has_prefix(name, "score:") || g_str_has_prefix(name, "note:") ||
           g_str_has_prefix(name, "passage:") || strcmp(name, "remarks") == 0 ||
           strcmp(name, "feedback") == 0 || strcmp(name, "committee_note") == 0 ||
           strcmp(name, "people") == 0 || strcmp(name, "workplaces") == 0;
}

/* Labels a field that is_shown_back() accepts.  The first letter tells "passage:", "score:", and "note:" apart.  The
 * exam form is not known here, so a criterion goes by the number in its ID: "score:trait3" is score 3. */
static const char *label_of(struct page *page, const char *name)
{
    static const char trait[] = "trait";
    const char *id = strchr(name, ':');
    if (strcmp(name, "feedback") == 0)
        return TEXT_KEPT_FEEDBACK;
    if (strcmp(name, "committee_note") == 0)
        return TEXT_KEPT_COMMITTEE_NOTE;
    if (!id)
        return strcmp(name, "remarks") == 0 ? TEXT_KEPT_NOTES : TEXT_TITLE_DETAILS;
    if (*name == 'p')
        return page_format_text(page, TEXT_KEPT_PASSAGE, {"number", id + 1});
    id += g_str_has_prefix(id + 1, trait) ? sizeof trait : 1;
    return page_format_text(page, *name == 's' ? TEXT_KEPT_SCORE : TEXT_KEPT_NOTE, {"number", id});
}

static void add_kept(struct page *page, json_t *model)
{
    json_t *fields = page->web.fields, *rows = page_keep(page, json_array());
    for (void *at = json_object_iter(fields); at; at = json_object_iter_next(fields, at)) {
        const char *name = json_object_iter_key(at), *value = page_field(page, name);
        if (value[0] && is_shown_back(name))
            wf_append(rows, json_pack("{s:s, s:s}", "name", label_of(page, name), "value", value));
    }
    if (json_array_size(rows))
        wf_put(model, "kept", json_pack("{s:O}", "rows", rows));
}

/* ---- short pages ---- */

static void add_visitor(const struct page *page, json_t *model)
{
    bool is_signed_in = page->visitor == DESK_SIGNED_IN;
    wf_put_flag(model, "signed_in", is_signed_in);
    wf_put_flag(model, "redactor", is_signed_in && page->pass[0]);
}

void desk_show_message(struct page *page, unsigned status, struct desk_message message)
{
    json_t *model = json_pack("{s:s, s:[s, s*]}", "heading", message.heading, "paragraphs",
                              message.first, message.second);
    add_visitor(page, model);
    if (message.shows_post)
        add_kept(page, model);
    page_show_status(page, status, "message.html", message.title ? message.title : message.heading,
                     model);
}

void desk_show_gone(struct page *page)
{
    desk_show_message(page, 404,
                      (struct desk_message){.title = TEXT_TITLE_GONE,
                                            .heading = TEXT_GONE_HEADING,
                                            .first = TEXT_GONE,
                                            .shows_post = true});
}

void desk_show_denied(struct page *page)
{
    page->visitor = DESK_STRANGER; /* show no session data to a forged form */
    desk_show_message(page, 403,
                      (struct desk_message){.heading = TEXT_DENIED_HEADING,
                                            .first = TEXT_DENIED,
                                            .second = TEXT_DENIED_NEXT,
                                            .shows_post = true});
}

void desk_show_again(struct page *page)
{
    page->visitor = DESK_UNKNOWN; /* so the page looks the same whichever step failed */
    http_field(&page->web.run.response, "Retry-After", "5");
    if (strcmp(page_field(page, "do"), "autosave") == 0)
        desk_send_plain(page, 503, "not saved: try again\n");
    else if (page->web.is_post)
        page_show_status(page, 503, "again.html", TEXT_TITLE_AGAIN,
                         json_pack("{s:s}", "fields", page_carry_form(page)));
    else
        desk_show_message(page, 503,
                          (struct desk_message){.title = TEXT_TITLE_AGAIN,
                                                .heading = TEXT_AGAIN_HEADING,
                                                .first = TEXT_AGAIN});
}

void desk_send_plain(struct page *page, unsigned status, const char *text)
{
    (void)page_send(page, status, status == 204 ? NULL : "text/plain; charset=utf-8",
                    wf_bytes_of(text));
}

/* ---- the style ---- */

/* Pages handle their own failed calls, so this is reached only on a bug or at shutdown. */
static void show_failure(struct page *page, enum page_failure failure)
{
    if (failure == PAGE_UNAVAILABLE)
        desk_show_again(page);
    else
        desk_send_plain(page, 500, TEXT_BROKEN);
}

static void add_frame(struct page *page, json_t *frame, const json_t *model)
{
    (void)model;
    add_visitor(page, frame);
    wf_put_text(frame, "kind", page->is_wide ? "wide" : "");
    wf_put_flag(frame, "script", page->has_script);
    wf_put_flag(frame, "home", page->is_home);
    wf_put_flag(frame, "details", page->is_details);
    wf_put_text(frame, "csrf", page->csrf);
}

static const char *actor(struct page *page)
{
    return page->actor;
}

const struct page_style desk_style = {.size = sizeof(struct page),
                                      .assets = desk_assets,
                                      .show_failure = show_failure,
                                      .frame = add_frame,
                                      .actor = actor,
                                      .cookie_prefix = "endorse-",
                                      .cookie_path = "/"};
