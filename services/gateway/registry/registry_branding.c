/* An association's color and logo, which the layout asks for. */

#include "gateway.h"

const struct wf_branding *gateway_branding(const struct gateway *gateway,
                                           const struct wf_association *association)
{
    return wf_brandings_of(gateway->brandings, gateway->intake.lost ? NULL : gateway->intake.store,
                           association, gateway->monotonic);
}

bool gateway_logo(struct gateway *gateway, const struct wf_association *association,
                  struct wf_buffer *logo)
{
    struct wf_error error = {0};
    return !gateway->intake.lost &&
           gateway_read_went(gateway, &gateway->intake,
                             wf_branding_logo(gateway->intake.store, association->id, logo, &error),
                             &error);
}

/* The layout puts a version into the address, so browsers may keep the file.  Frees it. */
static void send_file(struct page *page, const char *type, struct wf_buffer *file)
{
    if (!file->length && page->gateway->intake.lost)
        gateway_show_unread(page);
    else if (!type || !file->length)
        page_not_found(page);
    else if (page_send(page, 200, type, wf_buffer_bytes(file)))
        http_field(&page->web.run.response, "Cache-Control", "public, max-age=86400");
    wf_buffer_fini(file);
}

static void write_colors(struct wf_buffer *css, const char *media, const char *color)
{
    wf_buffer_format(css, "@media %s { :root { --accent: %s; } }\n", media, color);
}

void serve_branding_style(struct page *page)
{
    struct wf_buffer css = {0};
    gateway_page_for(page,
                     registry_association(page->gateway->policies, page->web.params.values[0]));
    const struct wf_branding *branding = page->frame.branding;
    if (branding && branding->color[0]) {
        write_colors(&css, "all", branding->color);
        write_colors(&css, "(prefers-color-scheme: dark)", branding->dark_color);
    }
    send_file(page, "text/css; charset=utf-8", &css);
}

void serve_logo(struct page *page)
{
    struct wf_buffer logo = {0};
    const struct wf_association *association =
        registry_association(page->gateway->policies, page->web.params.values[0]);
    bool is_read = association && gateway_logo(page->gateway, association, &logo) && logo.length;
    send_file(page, is_read ? wf_branding_logo_type(wf_buffer_bytes(&logo)) : NULL, &logo);
}
