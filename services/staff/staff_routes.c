/* Finds the route of a request, and the links of the menus, among those that the areas declare.  An area is a folder of
 * pages, and the build lists them all.  A path is /staff/<scope>/..., and in a route's pattern "/A" stands for any
 * association or the network, and "/ops" for operations.  A link is shown only to those whose role may open its
 * route. */
#include "staff_visit.h"

#define STAFF_AREA(name) extern const struct staff_area name##_area;
#include "staff_areas.def"
#undef STAFF_AREA

const struct staff_area *const staff_areas[] = {
#define STAFF_AREA(name) &name##_area,
#include "staff_areas.def"
#undef STAFF_AREA
    NULL};

static bool matches(const struct staff_route *route, const char *path, struct http_params *params)
{
    unsigned status = 0;
    *params = (struct http_params){0};
    if (!http_route_find(&(struct http_route){.pattern = route->pattern}, 1, WF_HTTP_GET, path,
                         params, &status))
        return false;
    for (size_t i = 0; i < HTTP_PARAMS_MAX && route->roles; i++) {
        if (params->values[i][0] && !wf_id_is_valid(params->values[i]))
            return false;
    }
    return true;
}

static const struct staff_route *find(bool is_post, const char *path, struct http_params *params)
{
    for (const struct staff_area *const *area = staff_areas; *area; area++) {
        for (const struct staff_route *route = (*area)->routes; route->pattern; route++) {
            if ((route->method != STAFF_GET) == is_post && matches(route, path, params))
                return route;
        }
    }
    return NULL;
}

const struct staff_route *staff_route_find(bool is_post, const char *path,
                                           char association[static STAFF_SCOPE_MAX + 1],
                                           struct http_params *params)
{
    association[0] = '\0';
    if (!g_str_has_prefix(path, "/staff"))
        return NULL;
    const struct staff_route *unscoped = find(is_post, path, params);
    if (unscoped || !g_str_has_prefix(path, "/staff/"))
        return unscoped;
    const char *scope = path + strlen("/staff/");
    size_t length = strcspn(scope, "/");
    if (!length || length > STAFF_SCOPE_MAX)
        return NULL;
    (void)g_strlcpy(association, scope, length + 1);
    g_autofree char *general =
        g_strconcat(strcmp(association, STAFF_OPS) == 0 ? "/ops" : "/A", scope + length, NULL);
    return find(is_post, general, params);
}

bool staff_route_is_for_stand_ins(const struct staff_route *route)
{
    static const char *const beginnings[] = {"/A/today",        "/A/my-records", "/A/namesakes",
                                             "/A/applications", "/A/people/{}",  "/A/renewals",
                                             "/A/progress/",    "/A/restores/"};
    bool is_theirs = strcmp(route->pattern, "/A") == 0;
    for (size_t i = 0; i < G_N_ELEMENTS(beginnings); i++)
        is_theirs |= g_str_has_prefix(route->pattern, beginnings[i]);
    return is_theirs && route->roles & STAFF_COORDINATOR;
}

static gint by_order(gconstpointer one, gconstpointer other)
{
    return ((const struct staff_link *)one)->order - ((const struct staff_link *)other)->order;
}

/* The chief reader has no page More, so what they may open of the association is in their menu. */
static bool is_listed(const struct staff_link *link, unsigned where, unsigned roles)
{
    return link->where == where || (where == STAFF_MENU && roles & STAFF_CHIEF_READER &&
                                    link->where == STAFF_MORE_ASSOCIATION);
}

json_t *staff_links(struct page *page, unsigned where)
{
    const char *scope = staff_is_at_ops(page) ? "/ops" : "/A";
    /* A coordinator who is the registrar too has one menu. */
    unsigned roles = page->role;
    if (roles & STAFF_WITH_TODAY)
        roles |= staff_roles_here(page) & STAFF_WITH_TODAY;
    g_autoptr(GSList) found = NULL;
    struct http_params params;
    for (const struct staff_area *const *area = staff_areas; *area; area++) {
        for (const struct staff_link *link = (*area)->links; link && link->path; link++) {
            const struct staff_route *route =
                is_listed(link, where, roles) && g_str_has_prefix(link->path, scope)
                    ? find(false, link->path, &params)
                    : NULL;
            if (route && route->roles & roles &&
                (!page->is_stand_in || staff_route_is_for_stand_ins(route)))
                found = g_slist_insert_sorted(found, (gpointer)link, by_order);
        }
    }
    json_t *rows = page_keep(page, json_array());
    for (const GSList *each = found; each; each = each->next) {
        const struct staff_link *link = each->data;
        wf_append(rows, json_pack("{s:s, s:s, s:s}", "url",
                                  staff_url(page, "%s", link->path + strlen(scope)), "label",
                                  link->label, "hint", link->hint ? link->hint : ""));
    }
    return rows;
}

const char *staff_home(struct page *page, const char *association, unsigned role)
{
    if (strcmp(association, STAFF_OPS) == 0)
        return "/staff/ops";
    return page_format(page, "/staff/%s/%s", association,
                       role == STAFF_REVIEWER  ? "reviews"
                       : role == STAFF_ADVISOR ? "advising"
                                               : "today");
}
