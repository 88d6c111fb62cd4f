/* Keeps the list of records that may mix two people, because two portals or associations used one ID.  Operators read
 * it with `endorsectl people mixed`, and it raises the condition `people-mixed`.  The list is in memory and is
 * refreshed every few seconds.  A row's finding is "unproven" (nothing shows yet that the association means this
 * person), "left" (it means someone else, but still has an open case here), or "refused" (a portal was found to mean
 * someone else).  See SPEC.md, "One ID, two people". */
#include "person_mixed_records.h"

#include "intake.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_directory.h"
#include "person_sender.h"
#include "person_tier.h"
#include "policy_watch.h"
#include "wf_config.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_mirror.h"

#include <glib.h>
#include <string.h>

enum { NAMED_MAX = 8, PAGE_ROWS = 200 };
static const wf_time look_every = 5 * WF_SECOND;

struct person_doubts {
    struct wf_mirror_source source;
    struct wf_mirror *mirror;
    GTree *records; /* person's ID -> JSON array of rows; only those that have any */
    wf_time look_at;
    struct person_state state; /* room to read one record */
};

static struct person_doubts *doubts_of(struct intake *intake);

static json_t *cases_at(const struct person_state *state, const char *association)
{
    json_t *cases = json_array();
    FOR_EACH (link, links, state) {
        if (link->role == LINKED_APPLICANT && strcmp(link->association, association) == 0)
            wf_append(cases, json_string(link->application));
    }
    return cases;
}

static const char *portal_at(const struct person_state *state, const char *association)
{
    FOR_EACH (known, portals, state) {
        if (person_is_portal(known->portal) && strcmp(known->association, association) == 0)
            return strchr(known->portal, '/') + 1;
    }
    const char *holder = person_held_by(state, association);
    return holder[0] ? strchr(holder, '/') + 1 : "";
}

static json_t *rows_of(const struct intake *intake, const char *id,
                       const struct person_state *state)
{
    struct person_associations all, keeper_serves;
    json_t *rows = json_array();
    person_associations_on_record(state, &all);
    for (int32_t i = 0; i < state->known.hold_count; i++) {
        if (!person_is_erased_at(state, state->known.holds[i].association))
            person_associations_add(&all, state->known.holds[i].association);
    }
    person_served_by(intake, state->keeper, &keeper_serves);
    for (int32_t i = 0; i < all.count; i++) {
        enum person_doubt doubt = person_doubt_at(state, all.ids[i], &keeper_serves);
        if (doubt != PERSON_NO_DOUBT)
            wf_append(rows,
                      json_pack("{s:s s:s s:s s:s s:o s:b}", "person", id, "finding",
                                doubt == PERSON_DOUBT_LEFT ? "left" : "unproven", "association",
                                all.ids[i], "portal", portal_at(state, all.ids[i]), "applications",
                                cases_at(state, all.ids[i]), "lettersHeld",
                                person_is_held_at(state, all.ids[i])));
    }
    for (int32_t i = 0; i < state->known.claim_count && state->state == PERSON_KNOWN; i++) {
        const struct person_claim *claim = &state->known.claims[i];
        if (claim->finding == PERSON_DIFFERENT && !claim->association[0] && !claim->is_ruled)
            wf_append(rows, json_pack("{s:s s:s s:s s:s s:[]}", "person", id, "finding", "refused",
                                      "association", "", "portal", strchr(claim->portal, '/') + 1,
                                      "applications"));
    }
    return rows;
}

void person_doubts_note(struct intake *intake, const char *id, const struct person_state *state)
{
    json_auto_t *rows = rows_of(intake, id, state);
    policy_watch_person(intake, state); /* saves it a scan of all people */
    if (json_array_size(rows) > 0)
        g_tree_insert(doubts_of(intake)->records, g_strdup(id), json_incref(rows));
    else
        (void)g_tree_remove(doubts_of(intake)->records, id);
}

static int take_people(void *context, const struct wf_load *loads, size_t count,
                       struct wf_error *error)
{
    struct intake *intake = context;
    struct person_doubts *doubts = intake->person->doubts;
    if (person_check_refresh(intake, error))
        return -1;
    for (size_t i = 0; i < count; i++) {
        struct wf_error damage = {0};
        wf_sparse_clear(&person_layout, &doubts->state);
        if (person_read(&loads[i].fields, &doubts->state, &damage))
            wf_mirror_damaged(doubts->mirror, loads[i].id);
        else
            person_doubts_note(intake, loads[i].id, &doubts->state);
    }
    return 0;
}

static int by_id(const void *left, const void *right, void *context)
{
    (void)context;
    return strcmp(left, right);
}

static void free_rows(void *rows)
{
    json_decref(rows);
}

static struct person_doubts *doubts_of(struct intake *intake)
{
    if (!intake->person->doubts) {
        struct person_doubts *doubts = g_new0(struct person_doubts, 1);
        doubts->source = person_directory_source;
        doubts->source.take = take_people;
        doubts->mirror = wf_mirror_create(&doubts->source, intake);
        doubts->records = g_tree_new_full(by_id, NULL, g_free, free_rows);
        intake->person->doubts = doubts;
    }
    return intake->person->doubts;
}

/* Raises `people-mixed`.  A record whose only rows are "refused" (listed last) mixes no one. */
static void report_condition(struct intake *intake)
{
    struct wf_buffer ids = {0};
    int count = 0;
    for (GTreeNode *at = g_tree_node_first(intake->person->doubts->records); at;
         at = g_tree_node_next(at)) {
        const json_t *first = json_array_get(g_tree_node_value(at), 0);
        if (strcmp(json_string_value(json_object_get(first, "finding")), "refused") != 0 &&
            ++count <= NAMED_MAX)
            wf_buffer_format(&ids, "%sperson/%s", count > 1 ? ", " : "",
                             (const char *)g_tree_node_key(at));
    }
    if (count > NAMED_MAX)
        wf_buffer_format(&ids, ", and %d more", count - NAMED_MAX);
    wf_worker_condition(intake->worker, WF_CONDITION_PEOPLE_MIXED,
                        count ? wf_buffer_string(&ids) : NULL);
    wf_buffer_fini(&ids);
}

/* Once the directory is loaded, it reports each changed record here, which saves a second read. */
static int refresh(struct intake *intake, struct wf_error *error)
{
    struct wf_mirror *own = doubts_of(intake)->mirror;
    if (person_directory_is_read(intake)
            ? person_directory_refresh(intake, error)
            : wf_mirror_refresh(own, wf_worker_store(intake->worker), error))
        return -1;
    if (wf_config_number(wf_worker_config(intake->worker), "instance") == 0)
        report_condition(intake);
    return 0;
}

wf_time person_doubts_turn(struct intake *intake, wf_time now)
{
    struct person_doubts *doubts = doubts_of(intake);
    struct wf_error error = {0};
    if (!wf_worker_is_time(intake->worker, doubts->look_at))
        return doubts->look_at;
    doubts->look_at = now + look_every;
    if (wf_worker_is_busy(intake->worker) ||
        (refresh(intake, &error) == 0 && policy_watch_look(intake, &error) == 0))
        return doubts->look_at;
    if (error.code == WF_AGAIN)
        doubts->look_at = now + WF_SECOND;
    else
        wf_log(WF_LOG_STORE_LOST, "cause=%s", error.text);
    return doubts->look_at;
}

void person_doubts_look(struct intake *intake)
{
    doubts_of(intake)->look_at = 0;
    (void)person_doubts_turn(intake, 0);
}

int person_doubts_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    struct intake *intake = service;
    const char *after = ((const Endorse__V1__DoubtsAsked *)payload)->after;
    (void)worker, (void)id, (void)state;
    if (refresh(intake, error))
        return -1;
    json_auto_t *rows = json_array();
    GTreeNode *at = g_tree_upper_bound(intake->person->doubts->records, after);
    for (; at && json_array_size(rows) < PAGE_ROWS; at = g_tree_node_next(at)) {
        (void)json_array_extend(rows, g_tree_node_value(at));
        after = g_tree_node_key(at);
    }
    json_auto_t *page = json_pack("{s:O s:s}", "rows", rows, "next", at ? after : "");
    wf_json_dump(page, reply);
    return 0;
}

void person_doubts_close(struct intake *intake)
{
    if (!intake->person->doubts)
        return;
    wf_mirror_destroy(&intake->person->doubts->mirror);
    g_tree_destroy(intake->person->doubts->records);
    g_free(intake->person->doubts);
    intake->person->doubts = NULL;
}
