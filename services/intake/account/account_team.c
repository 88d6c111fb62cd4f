/* Who has which role, over all accounts. */
#include "account.h"

#include "wf_mirror.h"

#include <glib.h>

struct account_view {
    struct wf_mirror *mirror;
    json_t *grants; /* by account */
};

json_t *account_grants(const char *id, const struct account_state *account)
{
    json_t *rows = json_array();
    for (int32_t i = 0; i < account->grant_count; i++) {
        const struct account_grant *grant = &account->grants[i];
        json_array_append_new(rows,
                              json_pack("{s:s, s:s, s:i, s:s, s:I}", "account", id, "association",
                                        grant->association, "role", (int)grant->role, "person",
                                        grant->person[0] ? grant->person : id, "since",
                                        (json_int_t)grant->since));
    }
    return rows;
}

/* A damaged account is left out: its next act parks it, and that is how operations hears of it. */
static int take(void *context, const struct wf_load *loads, size_t count, struct wf_error *error)
{
    struct account_view *view = context;
    (void)error;
    for (size_t i = 0; i < count; i++) {
        g_autofree struct account_state *account = g_new0(struct account_state, 1);
        if (account_read(&loads[i].fields, account, NULL) == 0)
            json_object_set_new(view->grants, loads[i].id, account_grants(loads[i].id, account));
    }
    return 0;
}

static const struct wf_mirror_source source = {
    .kind = "account", .index = "accounts", .take = take};

void account_team_touch(struct wf_plan *plan, const char *id)
{
    wf_mirror_touch(plan, &source, id);
}

static void add_matching(json_t *team, const json_t *grants, const char *association,
                         uint32_t roles)
{
    for (size_t i = 0; i < json_array_size(grants); i++) {
        json_t *grant = json_array_get(grants, i);
        const char *place = json_string_value(json_object_get(grant, "association"));
        if ((json_integer_value(json_object_get(grant, "role")) & roles) &&
            (!association[0] || strcmp(place, association) == 0))
            json_array_append_new(team, json_copy(grant));
    }
}

json_t *account_team(struct intake *intake, const char *association, uint32_t roles,
                     struct wf_error *error)
{
    if (!intake->accounts) {
        intake->accounts = g_new0(struct account_view, 1);
        intake->accounts->grants = json_object();
        intake->accounts->mirror = wf_mirror_create(&source, intake->accounts);
    }
    if (wf_mirror_refresh(intake->accounts->mirror, wf_worker_store(intake->worker), error))
        return NULL;
    json_t *team = json_array(), *all = intake->accounts->grants;
    for (void *at = json_object_iter(all); at; at = json_object_iter_next(all, at))
        add_matching(team, json_object_iter_value(at), association, roles);
    return team;
}

void account_team_close(struct intake *intake)
{
    if (!intake->accounts)
        return;
    wf_mirror_destroy(&intake->accounts->mirror);
    json_decref(intake->accounts->grants);
    g_clear_pointer(&intake->accounts, g_free);
}
