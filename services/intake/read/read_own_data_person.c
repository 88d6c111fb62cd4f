/* Makes the head of a person's copy, the data that an association holds about them and hands over on request.  The
 * record alone is not enough, so read_own_data_person() first gathers the rest into `opened`: the sealed profile and
 * contact details, the IDs of joined records, and the choices for the registry.  It also lists the ratings that the
 * person declined, their staff accounts, and whether they are the association's contact. */
#include "read_view.h"

#include "account_acts.h"
#include "listing_codec.h"
#include "own_case.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_contact_view.h"
#include "person_directory.h"
#include "person_sender.h"
#include "wf_arena.h"
#include "wf_branding.h"
#include "wf_email.h"
#include "wf_json.h"
#include "wf_json_array.h"
#include "wf_names.h"
#include "wf_people.h"
#include "wf_personal.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

enum { PROFILE_ARENA = 128 * 1024 };

static int add_profile(const struct person_showing *at, json_t *person, struct wf_error *error)
{
    const struct intake *intake = at->intake;
    const char *postal = at->entry->postal;
    struct person_associations keeper_serves;
    struct wf_buffer packed = {0};
    struct wf_arena arena;
    /* If another association's portal sent the profile, this one gets only the mailing address. */
    person_served_by(intake, at->state->keeper, &keeper_serves);
    if (!person_is_home(at->state, at->association, &keeper_serves)) {
        wf_put(person, "addresses", postal[0] ? json_pack("[s]", postal) : NULL);
        return 0;
    }
    if (wf_people_profile(wf_worker_store(intake->worker), intake->person_key, at->id, &packed,
                          error))
        return -1;
    wf_arena_init(&arena, PROFILE_ARENA);
    const ProtobufCMessage *profile = wf_unpack(&endorse__v1__person_profile_changed__descriptor,
                                                wf_buffer_bytes(&packed), &arena);
    if (profile)
        (void)json_object_update_new(person, wf_json_write(profile));
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_fini(&packed);
    return 0;
}

/* Appends `text` to the list `name`, unless it is empty, equals `unless`, or is there already. */
static void add_once(json_t *person, const char *name, const char *text, const char *unless)
{
    if (!text[0] || strcmp(text, unless) == 0 || wf_array_has(json_object_get(person, name), text))
        return;
    if (!json_object_get(person, name))
        wf_put(person, name, json_array());
    wf_append(json_object_get(person, name), json_string(text));
}

/* What staff entered, and what this or a joined record had before, go into the lists of the profile. */
static int add_opened(const struct person_showing *at, json_t *person, struct wf_error *error)
{
    if (person_open(at->intake, at->association, at->entry, at->state, person, error))
        return -1;
    const json_t *ended = json_object_get(person, "ended");
    add_once(person, "phones", wf_text_in(person, "phone"), "");
    add_once(person, "addresses", wf_text_in(person, "postal"), "");
    FOR_EACH_IN (one, ended) {
        add_once(person, "formerNames", wf_text_in(one, "name"), at->entry->name);
        add_once(person, "formerEmails", wf_text_in(one, "email"), at->entry->email);
    }
    if (!at->is_open)
        return 0;
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    person_earlier_names_list(at->intake, at->id, names);
    for (guint i = 0; i < names->len; i++)
        add_once(person, "formerNames", names->pdata[i], at->entry->name);
    for (guint i = 0; at->entry->addresses && i < at->entry->addresses->len; i++) {
        if (!wf_email_is_same(at->entry->addresses->pdata[i], at->entry->email))
            add_once(person, "formerEmails", at->entry->addresses->pdata[i], "");
    }
    return 0;
}

static int add_choice(const struct person_showing *at, const struct person_standing *standing,
                      json_t *choices, struct wf_error *error)
{
    const struct intake *intake = at->intake;
    char handle[WF_HANDLE_TEXT];
    struct wf_load load = {.kind = "listing", .id = handle};
    struct listing listing = {0};
    struct wf_buffer location = {0};
    wf_people_handle(intake->person_key, standing->association, at->id, standing->category,
                     standing->age_line, handle);
    int result = wf_store_load(wf_worker_store(intake->worker), &load, 1, error);
    if (result == 0)
        result = listing_read(&load.fields, &listing, error);
    if (result == 0)
        result = wf_personal_open_location(wf_worker_store(intake->worker), intake->person_key,
                                           at->id, listing.choice.location, &location, error);
    if (location.length > 0 || listing.choice.shows_number)
        wf_append(choices, json_pack("{s:s* s:b}", "place",
                                     location.length ? wf_buffer_string(&location) : NULL,
                                     "showsNumber", listing.choice.shows_number));
    wf_buffer_fini(&location);
    wf_fields_fini(&load.fields);
    return result;
}

static int add_choices(const struct person_showing *at, json_t *person, struct wf_error *error)
{
    json_t *choices = json_array();
    wf_put(person, "registryChoices", choices);
    FOR_EACH (standing, standings, at->state) {
        if (strcmp(standing->association, at->association) == 0 &&
            add_choice(at, standing, choices, error))
            return -1;
    }
    return 0;
}

/* Adds the IDs of joined records, except those that only another association had. */
static int add_joined_ids(const struct person_showing *at, json_t *ids, struct wf_error *error)
{
    struct person_state *ended = g_new0(struct person_state, 1);
    int result = person_check_refresh(at->intake, error);
    for (int32_t i = 0; i < at->state->other_count && result == 0; i++) {
        struct wf_load load = {.kind = "person", .id = at->state->others[i].id};
        struct person_associations keeper_serves;
        memset(ended, 0, sizeof *ended);
        result = wf_store_load(wf_worker_store(at->intake->worker), &load, 1, error);
        if (result == 0 && person_read(&load.fields, ended, &(struct wf_error){0}) == 0) {
            person_served_by(at->intake, ended->keeper, &keeper_serves);
            if (person_was_known_at(ended, at->association, &keeper_serves))
                wf_append(ids, json_string(load.id));
        }
        wf_fields_fini(&load.fields);
    }
    g_free(ended);
    return result;
}

/* Lists each record of the person with the ratings that it declined, for building the copy. */
static int add_records(const struct person_showing *at, json_t *records, struct wf_error *error)
{
    /* Index -1 stands for the person's own record, and the others for the records that were joined to it. */
    for (int32_t i = -1; i < at->state->other_count; i++) {
        const char *id = i < 0 ? at->id : at->state->others[i].id;
        json_t *declined = json_array();
        wf_append(records, json_pack("{s:s s:o}", "id", id, "declined", declined));
        if (read_files_declined(at->intake, id, at->association, declined, error))
            return -1;
    }
    return 0;
}

/* A mailbox can pass to a colleague, so an address alone does not put an account into someone's copy. */
static bool is_their_account(const struct person_showing *at, struct intake *intake,
                             const json_t *role)
{
    struct own own;
    own_open_as_read(&own, intake, wf_text_in(role, "account"), at->association);
    const struct account_member *member = own.member;
    bool is =
        own_relation(&own, at->id) == OWN_TIED &&
        (account_tie_of(&member->state, at->id) == ACCOUNT_TIED ||
         strcmp(person_directory_continued(intake, wf_text_in(role, "person")), at->id) == 0 ||
         wf_names_are_alike(member->card.name, at->entry->name) ||
         wf_names_are_alike(member->invited_name, at->entry->name));
    own_close(&own);
    return is;
}

/* A new array of the person's accounts, from the rows of `team`, in which an account's roles follow each other. */
static json_t *accounts_json(const struct person_showing *at, struct intake *intake,
                             const json_t *team)
{
    json_t *accounts = json_array(), *account = NULL;
    const struct account_member *last = NULL;
    FOR_EACH_IN (role, team) {
        if (!is_their_account(at, intake, role))
            continue;
        const struct account_member *member =
            g_hash_table_lookup(account_members_read(intake), wf_text_in(role, "account"));
        if (member != last) {
            account =
                json_pack("{s:s s:s}", "name", member->card.name, "email", member->card.email);
            add_once(account, "formerNames", member->invited_name, member->card.name);
            wf_append(accounts, account);
        }
        uint32_t code = (uint32_t)wf_required_number(role, "role");
        add_once(account, "roles", code == STAFF_FORMER ? "former-staff" : wf_role_code(code), "");
        last = member;
    }
    return accounts;
}

/* Puts what the association's contact has of this name or address.  The phone goes with the name. */
static void put_contact(json_t *contact, const struct wf_branding *branding, const json_t *whose)
{
    const char *name = wf_text_in(whose, "name"), *email = wf_text_in(whose, "email");
    if (name[0] && wf_names_differ_only_in_titles(name, branding->contact.name)) {
        wf_put_text(contact, "name", branding->contact.name);
        wf_put_optional(contact, "phone", branding->contact.phone);
        wf_put_optional(contact, "email", branding->contact.email);
    }
    if (account_is_contacts_address(branding, email))
        wf_put_text(contact, "email", email);
}

static void add_office(json_t *head, json_t *accounts, const struct wf_branding *branding)
{
    json_auto_t *contact = json_object();
    put_contact(contact, branding, json_object_get(head, "person"));
    FOR_EACH_IN (account, accounts)
        put_contact(contact, branding, account);
    if (json_array_size(accounts) > 0)
        (void)json_object_set(head, "staffAccounts", accounts);
    if (json_object_size(contact) > 0)
        (void)json_object_set(head, "asContact", contact);
}

json_t *read_own_data_person(struct intake *intake, const char *association, const char *id,
                             const struct person_state *state, struct wf_error *error)
{
    const struct wf_association *here = wf_policy_association(intake->policy.book, association);
    if (!here) {
        (void)wf_fail(error, WF_NOT_FOUND, "there is no such association");
        return NULL;
    }
    struct wf_branding branding;
    if (own_refresh(intake, error) || person_earlier_names_refresh(intake, error) ||
        wf_branding_read(wf_worker_store(intake->worker), here, &branding, error))
        return NULL;
    json_auto_t *team = account_team(intake, association, STAFF_ANY_ROLE | STAFF_FORMER, error);
    if (!team)
        return NULL;
    wf_date today = wf_policy_local_date(intake->policy.book, here, wf_worker_now(intake->worker));
    const struct person_entry *entry = person_directory_get(intake, id);
    json_auto_t *opened = json_pack("{s:[s]}", "ids", id), *records = json_array();
    struct person_showing at = {.audience = TO_APPLICANT,
                                .id = id,
                                .state = state,
                                .intake = intake,
                                .association = association,
                                .entry = entry,
                                .is_open = person_entry_is_open_to(entry, association),
                                .edition = wf_policy_edition(here, today),
                                .opened = opened};
    if ((at.is_open && add_profile(&at, opened, error)) || add_opened(&at, opened, error) ||
        add_joined_ids(&at, json_object_get(opened, "ids"), error) ||
        add_choices(&at, opened, error) || add_records(&at, records, error))
        return NULL;
    json_t *head = json_pack("{s:s s:s s:o s:s s:s s:o s:O s:b}", "association", association,
                             "associationName", here->name, "madeOn", json_date(today), "locale",
                             here->locale, "currency", at.edition->currency, "person",
                             person_view(at), "records", records, "showsHours", at.is_open);
    json_auto_t *accounts = accounts_json(&at, intake, team);
    add_office(head, accounts, &branding);
    return head;
}
