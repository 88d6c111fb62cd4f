/* Front page, files and health. */

#include "gateway.h"
#include "gateway_assets.h"
#include "http_asset.h"
#include "wf_say.h"

#include <glib.h>
#include <string.h>

#include "registry_texts.def"

void serve_front(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    json_t *model = json_object();
    json_t *associations = json_array();
    page->frame.here = "/";
    for (int i = 0; i < gateway->policies->count; i++) {
        json_t *row = json_object();
        wf_put_text(row, "id", gateway->policies->associations[i].id);
        wf_put_text(row, "name",
                    gateway_branding(gateway, &gateway->policies->associations[i])->name);
        (void)json_array_append_new(associations, row);
    }
    wf_put(model, "associations", associations);
    wf_put_flag(model, "local", page->frame.local);
    wf_put_flag(model, "sandbox", page->frame.sandbox);
    page_show(page, "front.html", TEXT_FRONT, model);
}

static const char *asset_type(const char *name)
{
    if (g_str_has_suffix(name, ".css"))
        return "text/css; charset=utf-8";
    if (g_str_has_suffix(name, ".js"))
        return "text/javascript; charset=utf-8";
    return g_str_has_suffix(name, ".svg") ? "image/svg+xml" : NULL;
}

void serve_asset(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct gateway *gateway = context;
    const struct wf_asset *asset = gateway_assets;
    while (asset->name && strcmp(asset->name, params->values[0]) != 0)
        asset++;
    if (asset->name && asset_type(asset->name))
        http_asset_answer(gateway->site.http, request, gateway_assets, asset->name,
                          asset_type(asset->name));
    else
        gateway_send_not_found(gateway, request);
}

void serve_icon_again(struct page *page)
{
    page_done(page, "/assets/icon.svg", NULL);
}

/* Search engines must not index a rater's page, because its address is the token. */
void serve_robots(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    struct gateway *gateway = context;
    (void)params;
    page_site_send_plain(&gateway->site, request->ticket, 200,
                         "User-agent: *\nDisallow: /rate/\nDisallow: /rated/\nDisallow: /ops\n"
                         "Disallow: /watcher/\nDisallow: /listing/\nDisallow: /renew/\n"
                         "Disallow: /sandbox/\nDisallow: /v1/\n");
}

void serve_livez(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct gateway *gateway = context;
    (void)params;
    page_site_send_plain(&gateway->site, request->ticket, 200, "the loop turns\n");
}
