/* Makes the JSON of a person's record, and of their hours of training and supervision, for one audience.
 * person_members.def lists each member with who may see it.  It is included in the middle, where it expands into
 * head_view, hours_view, and the like.  The functions above it compute values for its rows, and those below it
 * return a whole person or one slice of hours.  `at` is the struct person_showing of this answer. */
#include "read_view.h"
#include "wf_pick.h"

#include "application_details.h"
#include "person_belonging_core.h"
#include "person_directory.h"
#include "person_hours_archive.h"
#include "person_hours_details.h"
#include "person_plan.h"
#include "person_sender.h"
#include "person_visible_names.h"
#include "wf_category_names.h"
#include "wf_competencies.h"
#include "wf_json.h"
#include "wf_labels.h"
#include "wf_slice.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

#include "read_texts.def"

#define SHOWING struct person_showing

enum { ARCHIVE_SLICE_MAX = 256 }; /* entries whose details are opened for one answer */

static const char *const topics[] = {"", "infant-mental-health", "diversity-and-inclusion",
                                     "providing-reflective-supervision"};

/* Only operators see every association. */
static bool is_shown(const SHOWING *at, const char *association)
{
    for (size_t i = 0; at->portal && i < at->portal->n_associations; i++) {
        if (strcmp(at->portal->associations[i], association) == 0)
            return true;
    }
    return at->audience == TO_OPERATOR || g_strcmp0(at->association, association) == 0;
}

static bool manages(const SHOWING *at, const struct person_activity *hours)
{
    struct person_associations keeper_serves;
    person_served_by(at->intake, at->state->keeper, &keeper_serves);
    if (!at->portal)
        return person_manages_hours(at->state, hours, at->association, &keeper_serves);
    bool manages_any = false;
    for (size_t i = 0; i < at->portal->n_associations; i++)
        manages_any |=
            person_manages_hours(at->state, hours, at->portal->associations[i], &keeper_serves);
    return manages_any;
}

/* Whether this association answered that it cannot confirm the provider's endorsement. */
static bool is_provider_denied(const SHOWING *at, const struct person_activity *hours)
{
    const struct person_entry *provider = person_directory_get(at->intake, hours->provider);
    return g_strcmp0(person_entry_recognized_as(provider, at->association), "") == 0;
}

static bool is_pick_confirmed(const SHOWING *at, const struct person_activity *hours)
{
    const char *linked = person_entry_recognized_as(
        person_directory_get(at->intake, hours->provider), at->association);
    return wf_is_pick(hours->provider) && linked && linked[0];
}

/* Names the competencies of an entry, or returns NULL.  An entry does not store which list its codes are from, so
 * its `day` chooses among the lists that have the code. */
static json_t *competencies_in_words(const SHOWING *at, wf_date day, const json_t *codes)
{
    struct wf_buffer line = {0};
    struct wf_material_need need = {
        .association = at->association, .on = day, .now = (day + 1) * WF_DAY};
    wf_competencies_format(at->intake->materials, NULL, &need, codes, &line);
    json_t *text = line.length ? json_string(wf_buffer_string(&line)) : NULL;
    wf_buffer_fini(&line);
    return text;
}

/* The one date that this association's rules go by. */
static wf_date member_until(const SHOWING *at)
{
    return person_member_until(at->intake->policy.book, at->state, at->association,
                               wf_time_to_utc_date(wf_worker_now(at->intake->worker)));
}

static bool is_member_elsewhere(const SHOWING *at)
{
    const struct person_membership *own = person_membership_at(at->state, at->association);
    return member_until(at) > (own ? own->until : WF_NO_DATE);
}

static size_t size_of(const json_t *row)
{
    return row ? json_dumpb(row, NULL, 0, JSON_COMPACT) : 0;
}

/* As many of the hours as leave room for the rest of the person in one answer. */
static json_t *newest_first(const SHOWING *person, wf_show_f *view)
{
    SHOWING at = *person;
    json_t *rows = json_array();
    size_t bytes = 0;
    for (int32_t i = at.state->activity_count; i-- > 0 && bytes < READ_PAGE_BYTES;) {
        at.hours = &at.state->activities[i];
        json_t *row = view(&at, 0);
        bytes += size_of(row);
        wf_append(rows, row);
    }
    return rows;
}

static json_t *other_records(const struct person_state *person)
{
    json_t *list = json_array();
    FOR_EACH (other, others, person)
        wf_append(list, json_string(other->id));
    return list;
}

/* The applications are other people's, so only the roles are told. */
static json_t *roles(const SHOWING *at)
{
    static const char *const names[LINKED_RECOGNIZED + 1] = {[LINKED_RATER] = TEXT_AS_RATER,
                                                             [LINKED_REVIEWER] = TEXT_AS_REVIEWER,
                                                             [LINKED_PROVIDER] = TEXT_AS_PROVIDER};
    json_t *roles = json_array();
    bool is_listed[G_N_ELEMENTS(names)] = {false};
    FOR_EACH (link, links, at->state) {
        if (!is_shown(at, link->association) || !names[link->role] || is_listed[link->role])
            continue;
        is_listed[link->role] = true;
        wf_append(roles, json_string(names[link->role]));
    }
    return roles;
}

/* Where the rest of a busy person's links are: `endorsectl show links/<page>`. */
static json_t *link_pages(uint32_t pages)
{
    json_t *list = json_array();
    for (int page = 0; page < PERSON_PAGES; page++) {
        if (pages >> page & 1)
            wf_append(list, json_integer(page));
    }
    return list;
}

/* The portals and associations with this finding, or NULL if there are none. */
static json_t *claims(const struct person_state *person, enum person_finding finding)
{
    json_auto_t *list = json_array();
    for (int32_t i = 0; i < person->known.claim_count; i++) {
        const struct person_claim *claim = &person->known.claims[i];
        if (claim->finding == (int32_t)finding)
            wf_append(list, json_string(person_claim_party(claim)));
    }
    return json_array_size(list) ? json_incref(list) : NULL;
}

#include "person_members.def"

json_t *person_view(struct person_showing at)
{
    return head_view(&at, 0);
}

/* Gives hours whose provider was not typed the name on the provider's record.  It may be empty, so that the erasure
 * of a provider shows in every case. */
static void name_provider(const SHOWING *at)
{
    const char *id = at->hours->provider;
    if (!at->is_open || !id[0] || wf_text_in(at->details, "providerName")[0])
        return;
    const char *name = person_cards_name(at->intake, id, at->association);
    wf_put_text(at->details, "providerName", strcmp(name, id) == 0 ? "" : name);
}

/* Appends the row of `at->hours`, and adds its size to `bytes`. */
static int add_hours(SHOWING *at, wf_show_f *view, json_t *rows, size_t *bytes,
                     struct wf_error *error)
{
    if (view == rsc_view)
        name_provider(at);
    if (view != training_view && json_object_size(at->details) > 0 &&
        application_details_hide_erased(at->intake, at->hours->provider, at->association,
                                        at->details, error))
        return -1;
    json_t *row = view(at, 0);
    *bytes += size_of(row);
    wf_append(rows, row);
    return 0;
}

/* Returns one slice of the hours, from the last entry backward.  `after` is the ID of the last entry of the
 * previous slice, or "", and a `limit` of 0 means none.  Without `is_open`, the asker may mean someone else by the
 * person's ID, and gets no details. */
json_t *person_hours_view(struct person_showing at, enum person_hours_form form, const char *after,
                          size_t limit, struct wf_error *error)
{
    static wf_show_f *const views[] = {[HOURS_WHOLE] = hours_view,
                                       [HOURS_AS_TRAININGS] = training_view,
                                       [HOURS_AS_RSC] = rsc_view};
    int32_t i = after[0] ? person_find_activity(at.state, after) : at.state->activity_count;
    if (i < 0) {
        (void)wf_fail(error, WF_INVALID, "%s", TEXT_NOT_HOURS);
        return NULL;
    }
    json_auto_t *none = json_object();
    json_auto_t *details = at.is_open ? person_details_open(at.intake, at.id, at.state,
                                                            at.state->activities, (size_t)i, error)
                                      : json_array();
    if (!details)
        return NULL;
    json_t *rows = json_array();
    json_auto_t *slice = at.portal ? json_pack("{s:o s:n}", "hours", rows, "next")
                                   : json_pack("{s:o}", "rows", rows);
    for (size_t bytes = 0; i-- > 0;) {
        if (bytes >= READ_PAGE_BYTES || (limit && json_array_size(rows) == limit)) {
            wf_put_text(slice, "next", at.state->activities[i + 1].id);
            break;
        }
        at.hours = &at.state->activities[i];
        at.details = at.is_open ? json_array_get(details, (size_t)i) : none;
        if (add_hours(&at, views[form], rows, &bytes, error))
            return NULL;
    }
    return json_incref(slice);
}

json_t *person_archive_view(struct person_showing at, const json_t *asked, struct wf_error *error)
{
    g_autoptr(GArray) all = person_archive_read(at.intake, at.id, at.state, error);
    if (!all)
        return NULL;
    const struct person_activity *entries = (const void *)all->data;
    struct wf_slice slice = wf_slice_of(asked, all->len, ARCHIVE_SLICE_MAX, all->len);
    json_auto_t *answer = slice.answer;
    if (slice.from == slice.to)
        return json_incref(answer);
    json_auto_t *details = person_details_open(at.intake, at.id, at.state, entries + slice.from,
                                               slice.to - slice.from, error);
    size_t i = slice.from;
    for (size_t bytes = 0; details && i < slice.to && bytes < READ_PAGE_BYTES; i++) {
        at.hours = &entries[i];
        at.details = json_array_get(details, i - slice.from);
        if (add_hours(&at, hours_view, slice.rows, &bytes, error))
            return NULL;
    }
    if (!details)
        return NULL;
    /* The frame may have filled early, so the answer is that of a slice with as many rows as fit. */
    struct wf_slice fitting = wf_slice_of(asked, all->len, i - slice.from, all->len);
    (void)json_array_extend(fitting.rows, slice.rows);
    return fitting.answer;
}

void person_show(const void *state, struct wf_buffer *json)
{
    json_auto_t *object = person_view((SHOWING){.audience = TO_OPERATOR, .state = state});
    wf_json_dump(object, json);
}
