/* A person's record in their copy.  Whether they read exams is left out, since staff hand the copy over. */
#include "read_held.h"

#include "listing_codec.h"
#include "person_belonging_core.h"
#include "person_cards.h"
#include "person_check.h"
#include "person_codec.h"
#include "person_directory.h"
#include "wf_arena.h"
#include "wf_category_names.h"
#include "wf_json.h"
#include "wf_people.h"
#include "wf_personal.h"
#include "wf_say.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

#include "read_texts.def"

enum { PROFILE_ARENA = 128 * 1024 };

struct holding {
    struct intake *intake;
    const struct wf_association *association;
    const struct wf_edition *edition;
    const char *id;
    const struct person_state *state;
    bool
        is_open; /* false: nothing shows that the association means the person whom the record describes */
};

static bool is_here(const struct holding *holding, const char *association)
{
    return strcmp(association, holding->association->id) == 0;
}

static int add_profile(const struct holding *holding, json_t *person, struct wf_error *error)
{
    const struct intake *intake = holding->intake;
    const char *postal = person_directory_get(intake, holding->id)->postal;
    struct person_associations keeper_serves;
    struct wf_buffer packed = {0};
    struct wf_arena arena;
    /* Another association's portal told it.  Of that, this one has only the mailing address. */
    person_served_by(intake, holding->state->keeper, &keeper_serves);
    if (!person_is_home(holding->state, holding->association->id, &keeper_serves)) {
        wf_put(person, "addresses", postal[0] ? json_pack("[s]", postal) : NULL);
        return 0;
    }
    if (wf_people_profile(wf_worker_store(intake->worker), intake->person_key, holding->id, &packed,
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

static int add_choice(const struct holding *holding, const struct person_standing *standing,
                      json_t *choices, struct wf_error *error)
{
    const struct intake *intake = holding->intake;
    char handle[WF_HANDLE_TEXT];
    struct wf_load load = {.kind = "listing", .id = handle};
    struct listing listing = {0};
    struct wf_buffer place = {0};
    wf_people_handle(intake->person_key, standing->association, holding->id, standing->category,
                     standing->age_line, handle);
    int result = wf_store_load(wf_worker_store(intake->worker), &load, 1, error);
    if (result == 0)
        result = listing_read(&load.fields, &listing, error);
    if (result == 0)
        result = wf_personal_open_place(wf_worker_store(intake->worker), intake->person_key,
                                        holding->id, listing.choice.place, &place, error);
    if (place.length > 0 || listing.choice.shows_number)
        (void)json_array_append_new(choices,
                                    json_pack("{s:s* s:b}", "place",
                                              place.length ? wf_buffer_string(&place) : NULL,
                                              "showsNumber", listing.choice.shows_number));
    wf_buffer_fini(&place);
    wf_fields_fini(&load.fields);
    return result;
}

static int add_choices(const struct holding *holding, json_t *person, struct wf_error *error)
{
    json_t *choices = json_array();
    wf_put(person, "registryChoices", choices);
    for (int32_t i = 0; i < holding->state->standing_count; i++) {
        const struct person_standing *standing = &holding->state->standings[i];
        if (is_here(holding, standing->association) &&
            add_choice(holding, standing, choices, error))
            return -1;
    }
    return 0;
}

static json_t *period_json(const struct holding *holding, const struct person_span *span)
{
    json_t *row = json_object();
    if (span->category)
        wf_put_optional(row, "title",
                        wf_category_title(holding->edition, span->category, span->age_line));
    else
        wf_put_flag(row, "vetted", true);
    wf_put(row, "fromOn", json_date(span->from));
    wf_put(row, "untilOn", json_date(span->until));
    return row;
}

static void add_periods(const struct holding *holding, json_t *person)
{
    const struct person_state *state = holding->state;
    json_t *verified = json_array(), *reviews = json_array();
    for (int32_t i = 0; i < state->span_count; i++) {
        if (state->spans[i].is_verified && is_here(holding, state->spans[i].association))
            (void)json_array_append_new(verified, period_json(holding, &state->spans[i]));
    }
    for (int32_t i = 0; i < state->enrolment_count; i++) {
        const struct person_enrolment *one = &state->enrolments[i];
        if (is_here(holding, one->association))
            (void)json_array_append_new(
                reviews,
                json_pack("{s:s s:o*}", "title",
                          wf_category_title(holding->edition, one->category, one->age_line),
                          "untilOn", json_date(one->until)));
    }
    wf_put(person, "verified", verified);
    wf_put(person, "reviews", reviews);
}

static json_t *hours_json(const struct holding *holding, const struct person_activity *entry)
{
    static const char *const topics[] = {"", "infant-mental-health", "diversity-and-inclusion",
                                         "providing-reflective-supervision"};
    json_t *row = json_pack("{s:o* s:o*}", "fromOn", json_date(entry->from), "untilOn",
                            json_date(entry->until));
    if (entry->training > 0)
        wf_put_number(row, "trainingHundredths", entry->training);
    if ((size_t)entry->topic < G_N_ELEMENTS(topics))
        wf_put_optional(row, "topic", topics[entry->topic]);
    if (entry->rsc > 0)
        wf_put_number(row, "supervisionHundredths", entry->rsc);
    wf_put(row, "peer", entry->peer ? json_true() : NULL);
    wf_put(row, "reviewing", entry->reviewing ? json_true() : NULL);
    wf_put_optional(row, "provider",
                    person_cards_name(holding->intake, entry->provider, holding->association->id));
    return row;
}

/* The applications are other people's, so only the roles are told. */
static json_t *roles_json(const struct holding *holding)
{
    static const char *const names[LINKED_SUPERVISED + 1] = {[LINKED_RATER] = TEXT_AS_RATER,
                                                             [LINKED_REVIEWER] = TEXT_AS_REVIEWER,
                                                             [LINKED_PROVIDER] = TEXT_AS_PROVIDER};
    json_t *roles = json_array();
    bool is_told[G_N_ELEMENTS(names)] = {false};
    for (int32_t i = 0; i < holding->state->link_count; i++) {
        const struct person_link *link = &holding->state->links[i];
        if (!is_here(holding, link->association) || !names[link->role] || is_told[link->role])
            continue;
        is_told[link->role] = true;
        (void)json_array_append_new(roles, json_string(names[link->role]));
    }
    return roles;
}

/* The ID of a record that only another association had is not this one's to tell. */
static int add_joined_ids(const struct holding *holding, json_t *ids, struct wf_error *error)
{
    struct person_state *ended = g_new(struct person_state, 1);
    int result = person_check_refresh(holding->intake, error);
    for (int32_t i = 0; i < holding->state->other_count && result == 0; i++) {
        struct wf_load load = {.kind = "person", .id = holding->state->others[i].id};
        struct person_associations keeper_serves;
        memset(ended, 0, sizeof *ended);
        result = wf_store_load(wf_worker_store(holding->intake->worker), &load, 1, error);
        if (result == 0 && person_read(&load.fields, ended, &(struct wf_error){0}) == 0) {
            person_served_by(holding->intake, ended->keeper, &keeper_serves);
            if (person_was_known_at(ended, holding->association->id, &keeper_serves))
                (void)json_array_append_new(ids, json_string(load.id));
        }
        wf_fields_fini(&load.fields);
    }
    g_free(ended);
    return result;
}

static json_t *contact_json(const struct holding *holding)
{
    const struct person_state *state = holding->state;
    const struct person_entry *entry = person_directory_get(holding->intake, holding->id);
    json_t *ids = json_pack("[s]", holding->id), *person = json_object();
    wf_put_optional(person, "name", entry->name);
    wf_put(person, "ids", ids);
    if (!holding->is_open)
        return person;
    wf_put_optional(person, "email", entry->email);
    wf_put_optional(person, "region", state->region);
    wf_put_optional(person, "country", state->country);
    return person;
}

/* What the gathering needs, and then takes out: every record of theirs, with the requests that it declined. */
static int add_records(const struct holding *holding, json_t *records, struct wf_error *error)
{
    for (int32_t i = -1; i < holding->state->other_count; i++) {
        const char *id = i < 0 ? holding->id : holding->state->others[i].id;
        json_t *declined = json_array();
        (void)json_array_append_new(records,
                                    json_pack("{s:s s:o}", "id", id, "declined", declined));
        if (read_files_declined(holding->intake, id, holding->association->id, declined, error))
            return -1;
    }
    return 0;
}

json_t *read_held_person(struct intake *intake, const char *association, const char *id,
                         const struct person_state *state, struct wf_error *error)
{
    const struct wf_association *here = wf_policy_association(intake->policy.book, association);
    if (!here) {
        (void)wf_fail(error, WF_NOT_FOUND, "there is no such association");
        return NULL;
    }
    wf_date today = wf_policy_local_date(intake->policy.book, here, wf_worker_now(intake->worker));
    struct holding holding = {
        intake, here,  wf_policy_edition(here, today),
        id,     state, person_entry_is_open_to(person_directory_get(intake, id), association)};
    const struct person_membership *membership = person_membership_at(state, association);
    json_auto_t *person = contact_json(&holding);
    json_auto_t *records = json_array();
    if ((holding.is_open && add_profile(&holding, person, error)) ||
        add_joined_ids(&holding, json_object_get(person, "ids"), error) ||
        add_choices(&holding, person, error) || add_records(&holding, records, error))
        return NULL;
    json_t *hours = json_array();
    for (int32_t i = 0; i < state->activity_count && holding.is_open; i++)
        (void)json_array_append_new(hours, hours_json(&holding, &state->activities[i]));
    wf_put(person, "memberUntilOn", membership ? json_date(membership->until) : NULL);
    wf_put(person, "hours", hours);
    wf_put(person, "namedAs", roles_json(&holding));
    add_periods(&holding, person);
    return json_pack("{s:s s:s s:o s:s s:s s:O s:O}", "association", association, "associationName",
                     here->name, "madeOn", json_date(today), "locale", here->locale, "currency",
                     holding.edition->currency, "person", person, "records", records);
}
