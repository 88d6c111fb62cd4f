/* Answers a portal's reads of applications: one application or a part of it, and the list.  A portal gets only those
 * that it owns; another's is answered like one that does not exist.  Before the registration, it sees only the
 * events that it sent and that are held.  The first section gives the public codes for what an application waits
 * for. */
#include "read_view.h"

#include "application_codec.h"
#include "application_exam.h"
#include "application_staff.h"
#include "wf_format_text.h"
#include "wf_json_array.h"

#include <glib.h>

#include "read_texts.def"

/* ---- what it waits for ---- */

/* The codes are public: never change one. */
static const char window[] = "review-window";
static const char *const state_waits[APPLICATION_STATE_COUNT] = {
    [APPLICATION_REGISTERED] = "submission", [APPLICATION_SUBMITTED] = "reviewer",
    [APPLICATION_UNDER_REVIEW] = "decision", [APPLICATION_MORE_INFORMATION] = "information",
    [APPLICATION_DEFERRED] = "submission",   [APPLICATION_EMERGING] = "submission",
};
static const char *const exam_waits[EXAM_OVER + 1] = {
    [EXAM_ELIGIBLE] = "exam-scheduling",
    [EXAM_SCHEDULED] = "exam-sitting",
    [EXAM_SCORING] = "exam-result",
    [EXAM_FAILED] = "exam-retake",
};

static void add_once(json_t *codes, const char *code)
{
    if (code && !wf_array_has(codes, code))
        wf_append(codes, json_string(code));
}

json_t *read_waits(void)
{
    json_t *codes = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(state_waits); i++)
        add_once(codes, state_waits[i]);
    add_once(codes, window);
    for (size_t i = 0; i < G_N_ELEMENTS(exam_waits); i++)
        add_once(codes, exam_waits[i]);
    return codes;
}

json_t *read_waiting(const struct intake_policy *policy, const struct application_state *state)
{
    const char *code = state_waits[state->state];
    wf_date until = state->state == APPLICATION_EMERGING ? state->emerging_until : WF_NO_DATE;
    /* An appellant waits for a result too, and does not expire meanwhile. */
    bool is_appealed = state->state == APPLICATION_EXAM_ELIGIBLE && exam_is_appealed(&state->exam);
    if (state->state == APPLICATION_EXAM_ELIGIBLE)
        code = exam_waits[is_appealed ? EXAM_SCORING : state->exam.step];
    if (state->due != 0 && state->due != WF_NEVER && !is_appealed) {
        until = application_day(policy, state, state->due - 1);
        code = state->state == APPLICATION_SUBMITTED ? window : code;
    }
    if (application_lacks_only_grant(policy, state))
        code = state_waits[APPLICATION_UNDER_REVIEW];
    if (!code)
        return NULL;
    if (requirements_bar(state) != SANCTION_NONE)
        code = requirements_bar(state) == BAR_NOT_NEEDED ? state_waits[APPLICATION_UNDER_REVIEW]
                                                         : "sanction";
    wf_date since = application_is_being_scored(state)
                        ? state->exam.essays_on
                        : application_day(policy, state, state->since);
    if (is_appealed && state->exam.appealed_on)
        since = state->exam.appealed_on;
    json_t *materials = state->awaited_materials ? json_array() : NULL;
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        if (state->awaited_materials >> kind & 1)
            wf_append(materials, json_string(wf_material_kind_code(kind)));
    }
    return json_pack("{s:s s:o s:o* s:o*}", "for", code, "since", json_date(since), "until",
                     json_date(state->materials_held_at ? WF_NO_DATE : until), "materials",
                     materials);
}

json_t *read_missing(const struct requirement_list *list)
{
    json_t *codes = json_array();
    for (int32_t i = 0; i < list->count; i++) {
        if (!list->results[i].met)
            add_once(codes, requirement_row(list->results[i].id)->code);
    }
    return codes;
}

/* ---- the whole ---- */

/* Before the registration there is no owner, and each portal sees only the events that it sent. */
static json_t *held_json(const struct intake_policy *policy, const char *portal, const char *id,
                         const struct application_state *state)
{
    const wf_time kept_for = policy->held_days * WF_DAY;
    json_t *events = NULL, *waiting = NULL;
    FOR_EACH (held, held, state) {
        uint8_t entry = held->kind == APPLICATION_EVENT_ENTRY ? held->is.entry.kind : 0;
        if (!read_is_portal(held->portal, portal))
            continue;
        if (!events) {
            events = json_array();
            waiting = json_pack("{s:s s:o s:o}", "for", "registration", "since",
                                json_date(wf_time_to_utc_date(held->at)), "until",
                                json_date(wf_time_to_utc_date(held->at + kept_for)));
        }
        json_t *event = json_pack("{s:s s:s}", "event", held->event, "type",
                                  application_event_type(held->kind, entry));
        wf_put(event, "until", json_time(held->at + kept_for));
        wf_append(events, event);
    }
    if (!events)
        return NULL;
    return json_pack("{s:s s:s s:o s:s s:o}", "id", id, "state",
                     application_state_name(state->state), "waiting", waiting, "text", TEXT_HELD,
                     "heldEvents", events);
}

static int reply_with_entries(struct application_showing at, const Endorse__V1__PortalRead *asked,
                              struct wf_buffer *reply)
{
    at.after = asked->after;
    at.limit = asked->limit;
    json_t *page = application_view(at, READ_ENTRIES);
    return page ? wf_read_reply(page, NULL, reply, at.error)
                : read_refuses_cursor(at.error, TEXT_NOT_AN_ENTRY, reply);
}

int read_application(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    struct intake *intake = service;
    const Endorse__V1__PortalRead *asked = (const Endorse__V1__PortalRead *)payload;
    const char *portal = asked->portal, *part = read_parameter(asked, "part");
    struct application_showing at = {.audience = TO_PORTAL,
                                     .id = id,
                                     .state = state,
                                     .policy = &intake->policy,
                                     .intake = intake,
                                     .now = wf_worker_now(worker),
                                     .error = error};
    if (!state || !read_is_portal(at.state->portal, portal))
        return wf_read_reply(state && !part ? held_json(at.policy, portal, id, state) : NULL, NULL,
                             reply, error);
    if (g_strcmp0(part, "entries") == 0)
        return reply_with_entries(at, asked, reply);
    json_auto_t *log = at.log = json_array();
    if ((!part || strcmp(part, "advice") == 0) && !at.state->removed_on &&
        application_log_read(wf_worker_store(worker), id, log, error))
        return -1;
    json_t *object = application_view(at, !part                         ? READ_HEAD
                                          : strcmp(part, "advice") == 0 ? READ_ADVICE
                                                                        : READ_COMPETENCIES);
    return object ? wf_read_reply(object, NULL, reply, error) : -1;
}

/* ---- the list ---- */

static json_t *row_json(const struct intake_policy *policy, const Endorse__V1__PortalRead *asked,
                        const char *id, const void *state)
{
    struct application_showing at = {
        .audience = TO_PORTAL_LIST, .id = id, .state = state, .policy = policy};
    return read_is_portal(at.state->portal, asked->portal) ? application_view(at, READ_HEAD) : NULL;
}

static bool matches(const Endorse__V1__PortalRead *asked, const json_t *row)
{
    static const char *const members[] = {"association", "personId", "state", "category",
                                          "ageLine"};
    for (size_t i = 0; i < G_N_ELEMENTS(members); i++) {
        if (!read_matches(asked, members[i], json_object_get(row, members[i])))
            return false;
    }
    return read_matches(asked, "waitingFor",
                        json_object_get(json_object_get(row, "waiting"), "for"));
}

int read_applications(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    static const struct read_list list = {&application_machine, APPLICATION_INDEX, row_json,
                                          matches};
    (void)worker, (void)id, (void)state;
    return read_slice(&list, service, payload, reply, error);
}
