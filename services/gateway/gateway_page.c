/* Makes the model of the layout around each HTML page: navigation, the association's branding, the language switch,
 * and the footer, all from a struct gateway_frame.  The page kit calls gateway_frame_model() for its pages, and
 * gateway_page() renders a template inside the layout for an answer that is made without the kit. */
#include "gateway_page.h"

#include "gateway_assets.h"
#include "page_site.h"
#include "wf_format_text.h"

#include <glib.h>
#include <string.h>

#include "gateway_texts.def"

static void add_link(json_t *links, const struct gateway_frame *frame, const char *href,
                     const char *text)
{
    json_t *link = json_object();
    wf_put_text(link, "href", href);
    wf_put_text(link, "text", wf_in(frame->locale, text));
    wf_put_flag(link, "here", frame->here && strcmp(frame->here, href) == 0);
    wf_append(links, link);
}

static void add_language(json_t *model, const struct gateway_frame *frame)
{
    const char *language = frame->locale ? wf_language_known(frame->locale) : "en";
    wf_put_text(model, "language", language);
    wf_put_flag(model, "is_spanish", strcmp(language, "es") == 0);
    if (frame->locale)
        wf_put(model, "other_language",
               json_pack("{s:s s:s++}", "path", frame->path ? frame->path : "", "query", "?",
                         frame->query, strcmp(language, "es") == 0 ? "lang=en" : "lang=es"));
}

static void add_branding(json_t *model, const struct wf_association *association,
                         const struct wf_branding *branding)
{
    json_t *shown = json_object();
    wf_put_text(shown, "id", association->id);
    wf_put_text(shown, "name", branding->name);
    wf_put_text(shown, "color", branding->color);
    wf_put_number(shown, "version", branding->version);
    wf_put_text(shown, "person", branding->contact.name);
    wf_put_text(shown, "phone", branding->contact.phone);
    wf_put_text(shown, "email", branding->contact.email);
    wf_put_text(shown, "website", branding->contact.website);
    wf_put_text(shown, "trademark", association->trademark_line);
    wf_put_text(shown, "copyright", association->copyright_line);
    wf_put(model, "branding", shown);
    if (branding->logo[0])
        wf_put(model, "logo",
               json_sprintf("/registry/%s/logo?v=%s", association->id, branding->logo));
}

void gateway_frame_model(const struct gateway_frame *frame, json_t *model)
{
    json_t *links = json_array();
    wf_put_text(model, "picture", frame->picture);
    wf_put_flag(model, "is_sandbox", frame->is_sandbox);
    wf_put_flag(model, "is_unlisted", frame->is_unlisted);
    wf_put_flag(model, "is_embedded", frame->is_embedded);
    wf_put_flag(model, "is_product", !frame->branding && !frame->locale && !frame->quiet);
    if (frame->branding)
        add_branding(model, frame->policy, frame->branding);
    wf_put_text(model, "kind", frame->wide ? "wide" : "");
    wf_put_flag(model, "quiet", frame->quiet);
    /* Leaving a personal page could lose what was typed, and a frame can show no other page. */
    wf_put_flag(model, "stays_open", frame->quiet || frame->is_embedded);
    add_link(links, frame, "/", TEXT_HOME);
    add_link(links, frame, "/check", TEXT_CHECK);
    if (frame->local && !frame->branding)
        add_link(links, frame, "/ops", TEXT_OPERATIONS);
    if (frame->local && !frame->branding && frame->sandbox)
        add_link(links, frame, "/sandbox/mail", TEXT_MAIL);
    json_t *wrapper = json_object();
    wf_put(wrapper, "each", links);
    wf_put(model, "links", wrapper);
    wf_put_text(model, "footer",
                wf_in(frame->locale, frame->quiet && !frame->is_own && !frame->is_for_passing_on
                                         ? TEXT_FOOTER_PRIVATE
                                         : TEXT_FOOTER));
    wf_put_flag(model, "is_own", frame->is_own);
    wf_put_text(model, "script", frame->script);
    wf_put_text(model, "style", frame->style);
    add_language(model, frame);
}

int gateway_page(const char *name, json_t *model, const struct gateway_frame *frame,
                 struct wf_buffer *html, struct wf_error *error)
{
    struct wf_buffer content = {0};
    int result = page_template(gateway_assets, name, frame->locale, model, &content, error);
    json_decref(model);
    json_auto_t *outer = json_object();
    g_autoptr(GString) bound = g_string_new(wf_buffer_string(&content));
    if (result == 0)
        result = page_find_kept_form(bound, false, outer, error);
    if (result == 0) {
        gateway_frame_model(frame, outer);
        wf_put_text(outer, "title", wf_in(frame->locale, frame->title));
        wf_put(outer, "content", json_string_nocheck(bound->str));
        result = page_template(gateway_assets, "layout.html", frame->locale, outer, html, error);
    }
    wf_buffer_fini(&content);
    return result;
}

json_t *gateway_paragraph(const char *text)
{
    json_t *parts = json_array();
    for (bool is_code = false; *text; is_code = !is_code) {
        size_t length = strcspn(text, "`");
        wf_append(parts, json_pack("{s:s%}", is_code ? "code" : "words", text, length));
        text += length + (text[length] != '\0');
    }
    return json_pack("{s:o}", "parts", parts);
}

json_t *gateway_message(const struct gateway_frame *frame, const char *heading, const char *first,
                        const char *second)
{
    json_t *model = json_object();
    json_t *paragraphs = json_array();
    wf_put_text(model, "heading", wf_in(frame->locale, heading));
    wf_append(paragraphs, gateway_paragraph(wf_in(frame->locale, first)));
    if (second)
        wf_append(paragraphs, gateway_paragraph(wf_in(frame->locale, second)));
    wf_put(model, "paragraphs", paragraphs);
    return model;
}
