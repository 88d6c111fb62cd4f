/* Staff are often applicants themselves, and must not work on their own cases.  This file finds out whether a
 * person's record or an application is a staff member's own, and whether they have a part in someone else's.
 *
 * own_open() fills a struct own for one request, from the accounts and the directory of people.  A record is tied to
 * the member if their account names it or they share an email address.  It is a namesake if it has or had their name
 * and is not confirmed as someone else's.  Both kinds are "closed" to the member.  Records are compared by the ID
 * under which they continue after a join. */
#include "own_case.h"

#include "application_briefs.h"
#include "application_codec.h"
#include "application_details.h"
#include "application_judge.h"
#include "application_staff.h"
#include "person_codec.h"
#include "person_directory.h"
#include "wf_email.h"
#include "wf_member.h"

static void add_tie(GPtrArray *ids, const struct account_state *account, const char *person)
{
    if (person[0] && account_tie_of(account, person) != ACCOUNT_UNTIED &&
        !g_ptr_array_find_with_equal_func(ids, person, g_str_equal, NULL))
        g_ptr_array_add(ids, (char *)person);
}

static void add_addressed(GPtrArray *ids, const struct intake *intake,
                          const struct account_state *account, const char *email)
{
    for (const GSList *at = person_directory_ever_at(intake, email); at; at = at->next)
        add_tie(ids, account, ((const struct person_entry *)at->data)->id);
}

GPtrArray *own_ties(const struct intake *intake, const struct account_member *member)
{
    const struct account_state *account = &member->state;
    GPtrArray *ids = g_ptr_array_new();
    FOR_EACH (tie, ties, account) {
        if (tie->kind == ACCOUNT_TIED)
            add_tie(ids, account, tie->person);
    }
    FOR_EACH (grant, grants, account)
        add_tie(ids, account, grant->person);
    add_addressed(ids, intake, account, member->card.email);
    /* Records that share an address with a tied record are tied too, as after a second sign-up. */
    for (guint i = 0; i < ids->len; i++) {
        const GPtrArray *addresses = person_directory_get(intake, ids->pdata[i])->addresses;
        for (guint n = 0; addresses && n < addresses->len; n++)
            add_addressed(ids, intake, account, addresses->pdata[n]);
    }
    return ids;
}

bool own_has_died(const struct intake *intake, const struct account_member *member)
{
    if (!member)
        return false;
    g_autoptr(GPtrArray) ids = own_ties(intake, member);
    bool has = false;
    for (guint i = 0; i < ids->len; i++) {
        const struct person_entry *entry =
            person_directory_get(intake, person_directory_continued(intake, ids->pdata[i]));
        for (int32_t n = 0; entry->has_died && n < member->state.grant_count; n++)
            has |= person_entry_is_at(entry, member->state.grants[n].association);
    }
    return has;
}

static void add_continued(GHashTable *set, const struct intake *intake,
                          const struct account_member *member)
{
    g_autoptr(GPtrArray) ids = own_ties(intake, member);
    for (guint i = 0; i < ids->len; i++)
        (void)g_hash_table_add(set, (char *)person_directory_continued(intake, ids->pdata[i]));
}

/* The coordinators' own records, which a stand-in handles.  A record that a coordinator has denied
 * being theirs is included until that is confirmed, so that its case need not wait. */
static GHashTable *coordinators_records(const struct own *own)
{
    GHashTable *set = g_hash_table_new(g_str_hash, g_str_equal);
    GHashTableIter all;
    void *member = NULL;
    g_hash_table_iter_init(&all, own->members);
    while (g_hash_table_iter_next(&all, NULL, &member)) {
        const struct account_state *account = &((struct account_member *)member)->state;
        if (!(account_roles_at(account, own->scope) & STAFF_COORDINATOR))
            continue;
        add_continued(set, own->intake, member);
        FOR_EACH (tie, ties, account) {
            if (tie->kind == ACCOUNT_DENIED)
                (void)g_hash_table_add(set, (char *)tie->person);
        }
    }
    return set;
}

/* A search matches only names that have all of its words, so each word is searched alone. */
static void search_words(struct own *own, void (*search)(struct own *own, const char *word))
{
    g_autoptr(GHashTable) done = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < own->names->len; i++) {
        g_auto(GStrv) words = g_strsplit(own->names->pdata[i], " ", 0);
        for (char **word = words; *word; word++) {
            if (strlen(*word) > 1 && g_hash_table_add(done, g_strdup(*word)))
                search(own, *word);
        }
    }
}

static GPtrArray *names_of(const struct intake *intake, const struct account_member *member)
{
    g_autoptr(GPtrArray) ids = own_ties(intake, member);
    GPtrArray *names = g_ptr_array_new();
    g_ptr_array_add(names, (char *)member->card.name);
    g_ptr_array_add(names, (char *)member->invited_name);
    for (guint i = 0; i < ids->len; i++) {
        const char *continued = person_directory_continued(intake, ids->pdata[i]);
        g_ptr_array_add(names, (char *)person_directory_get(intake, continued)->name);
        person_earlier_names_list(intake, ids->pdata[i], names);
        if (strcmp(continued, ids->pdata[i]) != 0)
            person_earlier_names_list(intake, continued, names);
    }
    return names;
}

static void take_earlier(void *context, const char *person, const char *name)
{
    const struct own *own = context;
    if (own_has_name(own, name))
        (void)g_hash_table_add(own->once, (char *)person_directory_continued(own->intake, person));
}

static void search_earlier(struct own *own, const char *word)
{
    person_earlier_names_search(own->intake, word, take_earlier, own);
}

void own_open_beside(struct own *own, const struct own *beside, const struct account_member *member,
                     const char *scope)
{
    *own = (struct own){.intake = beside->intake,
                        .scope = scope,
                        .members = beside->members,
                        .member = member,
                        .names = names_of(beside->intake, member),
                        .tied = g_hash_table_new(g_str_hash, g_str_equal),
                        .once = g_hash_table_new(g_str_hash, g_str_equal)};
    add_continued(own->tied, own->intake, member);
    search_words(own, search_earlier);
    /* A record that the member denied being theirs stays a namesake, even if it is renamed. */
    for (int32_t i = 0; i < member->state.tie_count; i++) {
        const struct account_tie *tie = &member->state.ties[i];
        if (tie->kind == ACCOUNT_DENIED)
            (void)g_hash_table_add(own->once,
                                   (char *)person_directory_continued(own->intake, tie->person));
    }
    if (account_roles_at(&member->state, scope) & STAFF_STAND_IN)
        own->served = coordinators_records(own);
}

int own_refresh(struct intake *intake, struct wf_error *error)
{
    return !account_members(intake, error) || person_directory_refresh(intake, error) ||
                   person_earlier_names_refresh(intake, error)
               ? -1
               : 0;
}

void own_open_as_read(struct own *own, struct intake *intake, const char *account,
                      const char *scope)
{
    static const struct account_member no_one;
    const struct own read = {
        .intake = intake, .scope = scope, .members = account_members_read(intake)};
    const struct account_member *member = g_hash_table_lookup(read.members, account);
    own_open_beside(own, &read, member ? member : &no_one, scope);
}

int own_open(struct own *own, struct intake *intake, const char *account, const char *scope,
             struct wf_error *error)
{
    *own = (struct own){.intake = intake, .scope = scope};
    if (own_refresh(intake, error))
        return -1;
    own_open_as_read(own, intake, account, scope);
    return 0;
}

void own_close(struct own *own)
{
    g_clear_pointer(&own->tied, g_hash_table_destroy);
    g_clear_pointer(&own->served, g_hash_table_destroy);
    g_clear_pointer(&own->names, g_ptr_array_unref);
    g_clear_pointer(&own->once, g_hash_table_destroy);
    g_clear_pointer(&own->alike, g_hash_table_destroy);
}

bool own_has_name(const struct own *own, const char *name)
{
    bool has = false;
    for (guint i = 0; i < own->names->len && !has; i++)
        has = wf_names_are_alike(own->names->pdata[i], name);
    return has;
}

bool own_has_address(const struct own *own, const char *email)
{
    bool has = email[0] && wf_email_is_same(email, own->member->card.email);
    for (const GSList *at = person_directory_ever_at(own->intake, email); at; at = at->next) {
        const struct person_entry *entry = at->data;
        has |= g_hash_table_contains(own->tied, person_directory_continued(own->intake, entry->id));
    }
    return has;
}

static void take_found(void *context, void *found, enum wf_name_match match)
{
    struct own *own = context;
    const struct person_entry *entry = found;
    (void)match;
    if (own_sees(own, entry) && own_has_name(own, entry->name))
        (void)g_hash_table_add(own->alike, found);
}

static void search_directory(struct own *own, const char *word)
{
    person_directory_search(own->intake, word, take_found, own);
}

void own_find_namesakes(struct own *own)
{
    g_autoptr(GList) once = g_hash_table_get_keys(own->once);
    if (own->alike)
        return;
    own->alike = g_hash_table_new(NULL, NULL);
    search_words(own, search_directory);
    for (const GList *id = once; id; id = id->next) {
        const struct person_entry *entry = person_directory_get(own->intake, id->data);
        if (own_sees(own, entry))
            (void)g_hash_table_add(own->alike, (void *)entry);
    }
}

bool own_sees(const struct own *own, const struct person_entry *entry)
{
    if (strcmp(own->scope, STAFF_NETWORK) == 0)
        return entry->associations[0];
    if (strcmp(own->scope, STAFF_OPS) != 0)
        return person_entry_is_at(entry, own->scope);
    return entry->associations[0] &&
           account_roles_at(&own->member->state, STAFF_OPS) & STAFF_AUDITOR;
}

enum own_kind own_relation(const struct own *own, const char *person)
{
    const char *id = person_directory_continued(own->intake, person);
    const struct person_entry *entry = person_directory_get(own->intake, id);
    if (g_hash_table_contains(own->tied, id))
        return OWN_TIED;
    bool is_alike = own->alike ? g_hash_table_contains(own->alike, entry)
                               : own_sees(own, entry) && (g_hash_table_contains(own->once, id) ||
                                                          own_has_name(own, entry->name));
    return is_alike && account_tie_of(&own->member->state, id) != ACCOUNT_UNTIED ? OWN_NAMESAKE
                                                                                 : OWN_OTHER;
}

bool own_is_outside(const struct own *own, const char *person)
{
    if (!own->served)
        return false;
    const char *id = person_directory_continued(own->intake, person);
    return !g_hash_table_contains(own->served, id) && !g_hash_table_contains(own->tied, id);
}

enum own_kind own_person(const struct own *own, const char *person)
{
    return own_is_outside(own, person) ? OWN_OUTSIDE : own_relation(own, person);
}

bool own_is_denied(const struct own *own, const char *person)
{
    return account_tie_of(&own->member->state, person_directory_continued(own->intake, person)) ==
               ACCOUNT_DENIED &&
           own_person(own, person) == OWN_NAMESAKE;
}

GPtrArray *own_closed_records(struct own *own)
{
    GPtrArray *ids = g_ptr_array_new();
    GHashTableIter all;
    void *item = NULL;
    for (size_t i = 0; own->closed && own->closed[i]; i++)
        g_ptr_array_add(ids, own->closed[i]);
    if (own->closed)
        return ids;
    g_hash_table_iter_init(&all, own->tied);
    while (g_hash_table_iter_next(&all, &item, NULL))
        g_ptr_array_add(ids, item);
    own_find_namesakes(own);
    g_hash_table_iter_init(&all, own->alike);
    while (g_hash_table_iter_next(&all, &item, NULL)) {
        const struct person_entry *entry = item;
        if (own_person(own, entry->id) == OWN_NAMESAKE)
            g_ptr_array_add(ids, (char *)entry->id);
    }
    return ids;
}

/* The state stays empty if there is no such application. */
static int load_application(const struct own *own, const char *id, struct application_state *state,
                            struct wf_error *error)
{
    struct wf_load load = {.kind = "application", .id = id};
    int result = wf_store_load(wf_worker_store(own->intake->worker), &load, 1, error);
    if (result == 0 && load.fields.count)
        result = application_read(&load.fields, state, error);
    wf_fields_fini(&load.fields);
    return result;
}

/* An application never changes its applicant, so its brief need not be fresh. */
static int judge_application(const struct own *own, const char *id, enum own_kind *kind,
                             struct wf_error *error)
{
    const struct read_brief *brief = read_files_brief(own->intake, id);
    if (brief && brief->applicant[0]) {
        *kind = own_person(own, brief->applicant);
        return 0;
    }
    struct application_state *state = g_new0(struct application_state, 1);
    int result = load_application(own, id, state, error);
    if (result == 0)
        *kind = own_person(own, state->registration.person);
    g_free(state);
    return result;
}

int own_subject(const struct own *own, const char *subject, enum own_kind *kind,
                struct wf_error *error)
{
    const char *id = strchr(subject, '/') ? strchr(subject, '/') + 1 : "";
    *kind = OWN_OTHER;
    if (g_str_has_prefix(subject, "person/"))
        *kind = own_person(own, id);
    return g_str_has_prefix(subject, "application/") && wf_id_is_valid(id)
               ? judge_application(own, id, kind, error)
               : 0;
}

void own_subject_person(const struct own *own, const char *subject,
                        char person[static WF_ID_MAX + 1])
{
    const char *id = strchr(subject, '/') ? strchr(subject, '/') + 1 : "";
    (void)g_strlcpy(person, g_str_has_prefix(subject, "person/") ? id : "", WF_ID_MAX + 1);
    if (!g_str_has_prefix(subject, "application/") || !wf_id_is_valid(id))
        return;
    g_autofree struct application_state *state = g_new0(struct application_state, 1);
    if (load_application(own, id, state, &(struct wf_error){0}) == 0 &&
        strcmp(state->registration.association, own->scope) == 0)
        (void)g_strlcpy(person, state->registration.person, WF_ID_MAX + 1);
}

/* Whether the person is the application's advisor, or one of its raters or providers. */
static bool names_helper(const struct own *own, const struct application_state *state,
                         const char *person)
{
    bool does = strcmp(person_directory_continued(own->intake, state->advisor), person) == 0;
    FOR_EACH (rater, raters, state)
        does |= strcmp(person_directory_continued(own->intake, rater->id), person) == 0 ||
                strcmp(rater->continues_as, person) == 0;
    FOR_EACH (provider, providers, state)
        does |= strcmp(person_directory_continued(own->intake, provider->id), person) == 0 ||
                strcmp(provider->continues_as, person) == 0;
    return does;
}

/* Raises `*part` to OWN_TIED if the person is the member, or from OWN_OTHER to OWN_NAMESAKE if they are a namesake. */
static void raise_part(const struct own *own, const char *person, enum own_kind *part)
{
    const char *id = person_directory_continued(own->intake, person);
    if (id[0] && (g_hash_table_contains(own->tied, id) || strcmp(id, own->member->card.id) == 0))
        *part = OWN_TIED;
    else if (*part == OWN_OTHER && account_tie_of(&own->member->state, id) != ACCOUNT_UNTIED &&
             own_has_name(own, person_directory_get(own->intake, id)->name))
        *part = OWN_NAMESAKE;
}

int own_has_part(const struct own *own, const char *application,
                 const struct application_state *state, enum own_kind *part, struct wf_error *error)
{
    json_auto_t *log = json_array();
    *part = OWN_OTHER;
    if (strcmp(state->registration.association, own->scope) != 0)
        return 0;
    json_auto_t *entries = application_supervision_open(own->intake, application, state, error);
    if (!entries ||
        application_log_read(wf_worker_store(own->intake->worker), application, log, error))
        return -1;
    raise_part(own, state->advisor, part);
    for (size_t i = 0; i < json_array_size(log); i++)
        raise_part(own, wf_text_in(json_array_get(log, i), "former_advisor"), part);
    FOR_EACH (rater, raters, state) {
        raise_part(own, rater->id, part);
        raise_part(own, rater->continues_as, part);
    }
    FOR_EACH (provider, providers, state) {
        raise_part(own, provider->id, part);
        raise_part(own, provider->continues_as, part);
    }
    for (void *at = json_object_iter(entries); at; at = json_object_iter_next(entries, at)) {
        if (own_has_address(own, wf_text_in(json_object_iter_value(at), "providerEmail")))
            *part = OWN_TIED;
        else if (*part == OWN_OTHER &&
                 own_has_name(own, wf_text_in(json_object_iter_value(at), "supervisorName")))
            *part = OWN_NAMESAKE;
    }
    return 0;
}

int own_has_stored_part(const struct own *own, const char *application, enum own_kind *part,
                        struct wf_error *error)
{
    struct application_state *state = g_new0(struct application_state, 1);
    int result = load_application(own, application, state, error)
                     ? -1
                     : own_has_part(own, application, state, part, error);
    g_free(state);
    return result;
}

int own_load_person(const struct own *own, const char *id, struct person_state *person,
                    struct wf_error *error)
{
    struct wf_load load = {.kind = "person", .id = person_directory_continued(own->intake, id)};
    int result = wf_store_load(wf_worker_store(own->intake->worker), &load, 1, error);
    if (result == 0 && load.fields.count)
        result = person_read(&load.fields, person, error);
    wf_fields_fini(&load.fields);
    return result;
}

/* Sets `*helps` if the person has a part in one of the applicant's open applications or in their supervision hours. */
static int find_helper(const struct own *own, const struct person_state *applicant,
                       const char *person, bool *helps, struct wf_error *error)
{
    int result = 0;
    const struct person_link *open = NULL;
    /* Supervision hours stay on a record for years, so they count only against a provider who has
     * no case of their own here. */
    if (person_entry_is_named_at(person_directory_get(own->intake, person), own->scope)) {
        FOR_EACH (activity, activities, applicant)
            *helps |= strcmp(activity->provider, person) == 0;
    }
    for (int32_t at = 0; result == 0 && (open = person_next_application(applicant, &at));) {
        struct application_state *state = g_new0(struct application_state, 1);
        result = load_application(own, open->application, state, error);
        *helps |= result == 0 && names_helper(own, state, person);
        g_free(state);
    }
    return result;
}

/* Sets `*helps` if the person helps with the case of any record that is closed to the member. */
static int helps_closed_case(struct own *own, const char *person, bool *helps,
                             struct wf_error *error)
{
    g_autoptr(GPtrArray) closed = own_closed_records(own);
    int result = 0;
    for (guint i = 0; result == 0 && person[0] && i < closed->len; i++) {
        struct person_state *applicant = g_new0(struct person_state, 1);
        result = own_load_person(own, closed->pdata[i], applicant, error);
        if (result == 0)
            result = find_helper(own, applicant, person_directory_continued(own->intake, person),
                                 helps, error);
        g_free(applicant);
    }
    return result;
}

/* A damaged application counts as unrelated, since it accepts no act anyway. */
int own_is_helped_by(struct own *own, const char *subject, bool *is, struct wf_error *error)
{
    const char *id = strchr(subject, '/') + 1;
    *is = false;
    if (g_str_has_prefix(subject, "person/"))
        return helps_closed_case(own, id, is, error);
    struct application_state *state = g_new0(struct application_state, 1);
    int result = load_application(own, id, state, error);
    if (result == 0)
        result = helps_closed_case(own, state->registration.person, is, error);
    else if (error->code == WF_BROKEN)
        result = 0;
    g_free(state);
    return result;
}

/* Sets `*could` if the exam form serves the association and category of one of the applicant's open applications. */
static int find_need(const struct own *own, const struct person_state *applicant,
                     const struct wf_material *exam, bool *could, struct wf_error *error)
{
    int result = 0;
    const struct person_link *open = NULL;
    for (int32_t at = 0; result == 0 && (open = person_next_application(applicant, &at));) {
        struct application_state *state = g_new0(struct application_state, 1);
        result = load_application(own, open->application, state, error);
        *could |= wf_material_serves(exam, state->registration.association) &&
                  (!exam->categories || exam->categories >> state->registration.category & 1);
        g_free(state);
    }
    return result;
}

int own_could_need(struct own *own, const struct wf_material *exam, bool *could,
                   struct wf_error *error)
{
    *could = false;
    if (exam->origin == WF_MATERIAL_SAMPLE)
        return 0;
    g_autoptr(GPtrArray) closed = own_closed_records(own);
    int result = 0;
    for (guint i = 0; result == 0 && i < closed->len; i++) {
        struct person_state *applicant = g_new0(struct person_state, 1);
        result = own_load_person(own, closed->pdata[i], applicant, error);
        if (result == 0)
            result = find_need(own, applicant, exam, could, error);
        g_free(applicant);
    }
    return result;
}

static bool is_reviewing(const struct own *own, const struct application_state *state)
{
    const struct account_state *account = &own->member->state;
    const char *reviewer = "";
    FOR_EACH (grant, grants, account) {
        if (grant->role == STAFF_REVIEWER && strcmp(grant->association, own->scope) == 0)
            reviewer = grant->person[0] ? grant->person : own->member->card.id;
    }
    FOR_EACH (one, reviewers, state) {
        if (!one->withdrawn && strcmp(one->id, reviewer) == 0)
            return application_is_with_reviewers(state->state);
    }
    return false;
}

int own_works_on(const struct own *own, const struct wf_address *to, bool *does,
                 struct wf_error *error)
{
    const struct account_state *account = &own->member->state;
    bool sees_all = account_roles_at(account, own->scope) &
                        (STAFF_COORDINATOR | STAFF_STAND_IN | STAFF_AUDITOR) ||
                    account_roles_at(account, STAFF_OPS) & STAFF_AUDITOR;
    if (to->service == WF_RENEWAL) {
        g_autofree char *prefix = g_strconcat(own->scope, "~", NULL);
        *does = sees_all && g_str_has_prefix(to->id, prefix);
        return 0;
    }
    struct application_state *state = g_new0(struct application_state, 1);
    int result = load_application(own, to->id, state, error);
    *does = result == 0 && own->scope[0] &&
            strcmp(state->registration.association, own->scope) == 0 &&
            (sees_all || is_reviewing(own, state));
    g_free(state);
    return result;
}

bool own_has_colleague(const struct own *own)
{
    GHashTableIter all;
    void *member = NULL;
    g_hash_table_iter_init(&all, own->members);
    while (g_hash_table_iter_next(&all, NULL, &member)) {
        if (member != own->member &&
            account_roles_at(&((struct account_member *)member)->state, own->scope) &
                (STAFF_COORDINATOR | STAFF_STAND_IN))
            return true;
    }
    return false;
}
