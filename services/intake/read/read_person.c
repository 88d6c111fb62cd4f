/* A person as their portal reads them: references only.  The gateway adds their renewals. */
#include "read_view.h"

#include "badge.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_sender.h"

#include <glib.h>
#include <string.h>

/* Whether the portal keeps this record, or is listed in it other than by mistake. */
static bool is_own(const struct person_state *state, const char *portal)
{
    bool own = read_is_portal(state->keeper, portal);
    FOR_EACH (known, portals, state)
        own |= read_is_portal(known->portal, portal) &&
               !person_is_mistaken(state, known->portal, known->association);
    return own;
}

/* True if the portal had the person only where they were erased.  It must not learn of others. */
static bool is_erased_for(const struct person_state *person, const Endorse__V1__PortalRead *asked)
{
    bool is_erased = false,
         is_still_theirs = read_is_portal(person->keeper, asked->portal) && !person->joined[0];
    for (size_t i = 0; i < asked->n_associations; i++) {
        is_erased |= person_is_erased_at(person, asked->associations[i]);
        is_still_theirs |= person_belongs_to(person, asked->associations[i]);
    }
    return is_erased && !is_still_theirs;
}

static json_t *person_json(const struct intake_policy *policy, const Endorse__V1__PortalRead *asked,
                           const char *id, const void *state)
{
    const struct person_state *person = state;
    (void)policy;
    if (!person || !is_own(person, asked->portal))
        return NULL;
    return person_view((struct person_showing){.audience = TO_PORTAL,
                                               .id = id,
                                               .state = person,
                                               .portal = asked,
                                               .is_erased = is_erased_for(person, asked)});
}

/* Whether the portal has shown that it means this person: at the association `only`, or with NULL at any of its own.
 * Call person_check_refresh() first. */
static bool is_proven(struct intake *intake, const Endorse__V1__PortalRead *asked,
                      const struct person_state *person, const char *only)
{
    struct person_associations keeper_serves;
    bool is_keeper = read_is_portal(person->keeper, asked->portal), is_open = is_keeper && !only;
    person_served_by(intake, person->keeper, &keeper_serves);
    for (size_t i = 0; i < asked->n_associations; i++) {
        if (!only || strcmp(only, asked->associations[i]) == 0)
            is_open |= is_keeper || person_tie_to(person, asked->associations[i], &keeper_serves) >=
                                        PERSON_ENTERED;
    }
    return is_open && !is_erased_for(person, asked);
}

/* A portal that has not shown that it means this person gets none of their hours. */
static int reply_with_hours(struct intake *intake, const Endorse__V1__PortalRead *asked,
                            const char *id, const struct person_state *person,
                            struct wf_buffer *reply, struct wf_error *error)
{
    struct person_showing at = {.audience = TO_PORTAL,
                                .id = id,
                                .state = person,
                                .portal = asked,
                                .intake = intake,
                                .is_open = true};
    json_t *slice = is_proven(intake, asked, person, NULL)
                        ? person_hours_view(at, HOURS_WHOLE, asked->after, asked->limit, error)
                        : json_pack("{s:[] s:n}", "hours", "next");
    return slice ? wf_read_reply(slice, NULL, reply, error)
                 : read_refuses_cursor(error, error->text, reply);
}

static int reply_with_credential(struct intake *intake, const Endorse__V1__PortalRead *asked,
                                 const char *id, const struct person_state *person,
                                 struct wf_buffer *reply, struct wf_error *error)
{
    const char *association = read_parameter(asked, "association");
    if (!association || !is_proven(intake, asked, person, association))
        return wf_read_reply(NULL, NULL, reply, error);
    g_autofree char *held =
        g_strjoin("-", read_parameter(asked, "category"), read_parameter(asked, "ageLine"), NULL);
    json_t *copy = badge_holders_copy(intake, id, person, association, held, error);
    return copy ? wf_read_reply(copy, NULL, reply, error) : -1;
}

int read_person(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    const struct intake *intake = service;
    const Endorse__V1__PortalRead *asked = (const Endorse__V1__PortalRead *)payload;
    const char *part = read_parameter(asked, "part");
    (void)worker;
    if (!part || !state || !is_own(state, asked->portal))
        return wf_read_reply(person_json(&intake->policy, asked, id, state), NULL, reply, error);
    if (person_check_refresh(service, error))
        return -1;
    return (strcmp(part, "credential") == 0 ? reply_with_credential : reply_with_hours)(
        service, asked, id, state, reply, error);
}

static bool standing_matches(const Endorse__V1__PortalRead *asked, const json_t *standing)
{
    static const char *const members[] = {"association", "status", "category", "ageLine"};
    const char *by = read_parameter(asked, "renewalDueBy");
    const char *due = json_string_value(json_object_get(standing, "renewalDue"));
    bool all = !by || (due && strcmp(due, by) <= 0); /* such dates sort as text */
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++)
        all &= read_matches(asked, members[i], json_object_get(standing, members[i]));
    return all;
}

/* One standing must pass all filters. */
static bool matches(const Endorse__V1__PortalRead *asked, const json_t *row)
{
    const json_t *standings = json_object_get(row, "standings");
    bool any = asked->n_parameters == 0;
    for (size_t i = 0; i < json_array_size(standings); i++)
        any |= standing_matches(asked, json_array_get(standings, i));
    return any;
}

int read_people(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    static const struct read_list list = {&person_machine, PERSON_PORTALS_INDEX, person_json,
                                          matches};
    (void)worker, (void)id, (void)state;
    return read_slice(&list, service, payload, reply, error);
}
