/* Keeps every staff account in memory, with its name and email address decrypted, to answer who has which role.  A
 * mirror (wf_mirror.h) reloads the accounts that account_team_touch() has marked.  account_members() gives them by ID,
 * and account_team() gives a JSON row for each role that matches. */
#include "account.h"

#include "intake_part.h"
#include "wf_member.h"
#include "wf_mirror.h"

struct account_tier {
    struct wf_mirror *mirror;
    GHashTable *members;
};

json_t *account_grants(const char *id, const struct account_state *account)
{
    json_t *rows = json_array();
    FOR_EACH (grant, grants, account)
        wf_append(rows, json_pack("{s:s, s:s, s:i, s:s, s:I}", "account", id, "association",
                                  grant->association, "role", (int)grant->role, "person",
                                  grant->person[0] ? grant->person : id, "since",
                                  (json_int_t)grant->since));
    return rows;
}

static void free_member(void *member)
{
    explicit_bzero(member, sizeof(struct account_member));
    g_free(member);
}

/* Decrypts the member's names and address.  WF_BROKEN is ignored, since one key that does not open must not hide
 * everyone else. */
static int open_texts(const struct intake *intake, struct account_member *member,
                      struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    const struct account_sealed *invited = &member->state.invited_name;
    struct wf_buffer name = {0};
    struct wf_error failure = {0};
    if (wf_people_read(store, intake->person_key, &member->card, 1, &failure) == 0 &&
        invited->length &&
        wf_people_open(store, intake->person_key, member->card.id, "name",
                       (struct wf_bytes){invited->bytes, invited->length}, &name, &failure) == 0)
        (void)g_strlcpy(member->invited_name, wf_buffer_string(&name), sizeof member->invited_name);
    wf_buffer_fini(&name);
    if (failure.code == WF_OK || failure.code == WF_BROKEN)
        return 0;
    return wf_fail(error, failure.code, "%s", failure.text);
}

/* A damaged account is left out.  Operations sees it among the dead letters. */
static int take_accounts(void *context, const struct wf_load *loads, size_t count,
                         struct wf_error *error)
{
    const struct intake *intake = context;
    int result = 0;
    for (size_t i = 0; i < count && result == 0; i++) {
        struct account_member *member = g_new0(struct account_member, 1);
        (void)g_strlcpy(member->card.id, loads[i].id, sizeof member->card.id);
        bool is_whole = account_read(&loads[i].fields, &member->state, NULL) == 0;
        if (!is_whole)
            wf_mirror_damaged(intake->account->mirror, loads[i].id);
        result = is_whole ? open_texts(intake, member, error) : 0;
        if (is_whole && result == 0)
            (void)g_hash_table_replace(intake->account->members, member->card.id, member);
        else
            free_member(member);
    }
    return result;
}

static const struct wf_mirror_source source = {
    .kind = "account", .index = "accounts", .take = take_accounts};

void account_team_touch(struct wf_plan *plan, const char *id)
{
    wf_mirror_touch(plan, &source, id);
}

static void add_matching(json_t *team, const json_t *grants, const char *association,
                         uint32_t roles)
{
    FOR_EACH_IN (grant, grants) {
        const char *scope = json_string_value(json_object_get(grant, "association"));
        if ((wf_required_number(grant, "role") & roles) &&
            (!association[0] || strcmp(scope, association) == 0))
            wf_append(team, json_copy(grant));
    }
}

/* Adds who gave each role, unless that account was erased since, even if its ID is in use again. */
static void add_givers(json_t *grants, GHashTable *members, const struct account_state *account)
{
    for (int32_t i = 0; i < account->grant_count; i++) {
        const struct account_grant *grant = &account->grants[i];
        const struct account_member *giver = g_hash_table_lookup(members, grant->given_by);
        if (giver && giver->state.erased_at < grant->since &&
            strcmp(grant->association, STAFF_OPS) != 0)
            wf_put(json_array_get(grants, (size_t)i), "givenBy", json_string(giver->card.name));
    }
}

/* An account that has no role left gets a STAFF_FORMER row for each scope in which it had one. */
static void add_former_scopes(json_t *grants, const char *id, const struct account_state *account)
{
    for (int32_t i = 0; !account->grant_count && i < account->former_count; i++)
        wf_append(grants, json_pack("{s:s, s:s, s:i, s:I}", "account", id, "association",
                                    account->former[i].association, "role", STAFF_FORMER, "eraseAt",
                                    (json_int_t)account->erase_at));
}

GHashTable *account_members(struct intake *intake, struct wf_error *error)
{
    if (!intake->account->mirror) {
        intake->account->members =
            g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_member);
        intake->account->mirror = wf_mirror_create(&source, intake);
    }
    if (wf_mirror_refresh(intake->account->mirror, wf_worker_store(intake->worker), error))
        return NULL;
    return account_members_read(intake);
}

GHashTable *account_members_read(const struct intake *intake)
{
    return intake->account->members;
}

/* In the order of their IDs, so that a list can be read in parts. */
json_t *account_team(struct intake *intake, const char *association, uint32_t roles,
                     struct wf_error *error)
{
    GHashTable *members = account_members(intake, error);
    if (!members)
        return NULL;
    json_t *team = json_array();
    g_autoptr(GList) ids = g_list_sort(g_hash_table_get_keys(members), (GCompareFunc)strcmp);
    for (const GList *id = ids; id; id = id->next) {
        const struct account_member *member = g_hash_table_lookup(members, id->data);
        json_auto_t *grants = account_grants(id->data, &member->state);
        add_givers(grants, members, &member->state);
        add_former_scopes(grants, id->data, &member->state);
        add_matching(team, grants, association, roles);
    }
    return team;
}

static bool is_same(const void *wanted, const char *id)
{
    return strcmp(wanted, id) == 0;
}

int account_team_require(const struct intake *intake, const char *id, struct wf_error *error)
{
    return wf_mirror_require(intake->account->mirror, is_same, id, error);
}

static void close_team(struct intake *intake)
{
    wf_mirror_destroy(&intake->account->mirror);
    g_clear_pointer(&intake->account->members, g_hash_table_destroy);
}

/* The account machine is declared in staff/, because its steps read cases and exam readers. */
const struct intake_part account_part = {.state_size = sizeof(struct account_tier),
                                         .closes = {close_team}};
