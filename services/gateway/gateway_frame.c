/* Whom a page is for: the visitor's language and the association. */

#include "gateway.h"

#include "wf_applicant.h"
#include "wf_locale_choice.h"

#include <glib.h>
#include <string.h>

/* Takes `lang` from the query, and keeps the rest for the link to the other language. */
static void read_query(struct gateway_frame *frame, const char *query)
{
    char **pairs = g_strsplit(query, "&", -1);
    for (char **pair = pairs; *pair; pair++) {
        if (g_str_has_prefix(*pair, "lang=")) {
            frame->chosen = wf_language_known(*pair + strlen("lang="));
        } else if (g_str_is_ascii(*pair) &&
                   strlen(frame->query) + strlen(*pair) + 1 < sizeof frame->query) {
            (void)g_strlcat(frame->query, *pair, sizeof frame->query);
            (void)g_strlcat(frame->query, "&", sizeof frame->query);
        }
    }
    g_strfreev(pairs);
}

void gateway_keep_place(struct page *page)
{
    static const char *const places[] = {"of",      "item", "entry",   "area",
                                         "section", "key",  "category"};
    for (size_t i = 0; i < G_N_ELEMENTS(places); i++) {
        g_autofree char *value = g_uri_escape_string(page_field(page, places[i]), NULL, false);
        if (value[0])
            read_query(&page->frame, page_format(page, "%s=%s", places[i], value));
    }
}

struct gateway_frame gateway_visitor_frame(const struct gateway *gateway,
                                           const struct wf_http_request *request)
{
    char remembered[8];
    struct gateway_frame frame = {.local = gateway_is_operator(gateway, request),
                                  .is_sandbox = gateway->is_sandbox,
                                  .sandbox = gateway->sandbox_mail};
    read_query(&frame, request->query);
    frame.remembers = frame.chosen != NULL;
    if (!frame.chosen &&
        http_cookie(wf_http_header(request, "Cookie"), "lang", remembered, sizeof remembered))
        frame.chosen = wf_language_known(remembered);
    frame.browser = wf_language_accepted(wf_http_header(request, "Accept-Language"));
    frame.locale = wf_locale_choose(frame.chosen, NULL, frame.browser);
    return frame;
}

void gateway_page_for(struct page *page, const struct wf_association *association)
{
    struct gateway_frame *frame = &page->frame;
    frame->policy = association;
    frame->branding = association ? gateway_branding(page->gateway, association) : NULL;
    const char *language =
        frame->chosen || !frame->branding ? frame->chosen : frame->branding->language;
    if (frame->locale)
        frame->locale = wf_locale_choose(language, association, frame->browser);
    page->web.locale = frame->locale;
}

bool gateway_share_language(struct page *page, const json_t *person)
{
    struct gateway_frame *frame = &page->frame;
    const char *id = wf_text_in(person, "id"), *actor = page->actor;
    const char *own = wf_language_known(wf_text_in(person, "language"));
    const char *letters = own ? own : wf_language_known(frame->branding->language);
    if (own && !frame->chosen)
        page->web.locale = frame->locale = wf_locale_choose(own, frame->policy, NULL);
    if (page->web.is_post || !frame->chosen ||
        strcmp(frame->chosen, letters ? letters : "en") == 0 ||
        !gateway_take(page, LIMIT_FORMS, wf_text_in(person, "email"), 1))
        return false;
    page->actor = page_format(page, APPLICANT_ACTOR "%s/%s", frame->policy->id, id);
    const struct page_answer *answer = page_side_act(
        page, &(struct page_call){.message = WF_MESSAGE_PERSON_LANGUAGE_CHOSEN,
                                  .to = page_format(page, "intake/person/%s", id),
                                  .data = json_pack("{s:s}", "language", frame->chosen)});
    page->actor = actor;
    return answer->is_ok;
}

void gateway_page_in_english(struct page *page, const char *here)
{
    page->web.locale = page->frame.locale = NULL;
    page->frame.remembers = false;
    page->frame.here = here;
}
