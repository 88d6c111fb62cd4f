/* Rating requests in words and as JSON for operators.  Never shows what a rater wrote or how they
 * rated. */
#include "ratings_service.h"

#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_locale.h"
#include "wf_staff.h"

#include <jansson.h>

#include "ratings_texts.def"

static const char *const state_texts[RATINGS_STATE_COUNT] = {
#define RATINGS_STATE(symbol, name) [RATINGS_##symbol] = (name),
#include "ratings_states.def"
#undef RATINGS_STATE
};

const char *ratings_state_text(enum ratings_state_name state)
{
    return state < RATINGS_STATE_COUNT ? state_texts[state] : state_texts[RATINGS_UNKNOWN];
}

const char *ratings_role_words(int32_t role)
{
    static const char *const words[] = {
        [ENDORSE__V1__RATER_ROLE__RATER_ROLE_UNSPECIFIED] = TEXT_ROLE_OTHER,
        [ENDORSE__V1__RATER_ROLE__RATER_SUPERVISOR] = TEXT_ROLE_SUPERVISOR,
        [ENDORSE__V1__RATER_ROLE__RATER_RSC_PROVIDER] = TEXT_ROLE_RSC_PROVIDER,
        [ENDORSE__V1__RATER_ROLE__RATER_TEACHER] = TEXT_ROLE_TEACHER,
        [ENDORSE__V1__RATER_ROLE__RATER_COLLEAGUE] = TEXT_ROLE_COLLEAGUE,
        [ENDORSE__V1__RATER_ROLE__RATER_SUPERVISEE] = TEXT_ROLE_SUPERVISEE,
        [ENDORSE__V1__RATER_ROLE__RATER_PARENT] = TEXT_ROLE_PARENT,
        [ENDORSE__V1__RATER_ROLE__RATER_OTHER] = TEXT_ROLE_OTHER,
    };
    bool known = role >= 0 && (size_t)role < sizeof words / sizeof words[0];
    return words[known ? role : ENDORSE__V1__RATER_ROLE__RATER_OTHER];
}

/* ---- the story ---- */

static const struct wf_association *association_of(const struct ratings_policy *policy,
                                                   const struct ratings_state *state)
{
    return wf_policy_association(policy->book, state->association);
}

const char *ratings_locale(const void *policy, const void *state)
{
    const struct wf_association *association = association_of(policy, state);
    return association ? association->locale : "en-US";
}

void ratings_format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[RATINGS_EVENT_COUNT] = {
#define WF_TRANSITIONS(name, ...) TEXT_ON_##name,
#include "ratings_transitions.def"
#undef WF_TRANSITIONS
    };
    const struct ratings_event *what = event;
    bool reads_all = what->kind == RATINGS_EVENT_READ && !what->request;
    struct wf_buffer reader = {0};
    (void)locale;
    const char *unnamed = wf_is_staff(what->meta.actor) ? TEXT_STAFF : TEXT_OPERATOR;
    wf_format_text(&reader, what->reader[0] ? TEXT_REVIEWER : unnamed, {"id", what->reader});
    wf_format_text(out, reads_all ? TEXT_READ_ALL : texts[what->kind],
                   {"number", wf_number(what->request)}, {"reason", what->reason},
                   {"reader", wf_buffer_string(&reader)});
    wf_buffer_fini(&reader);
}

/* The request whose deadline comes first; NULL if none has one. */
static const struct ratings_request *earliest(const struct ratings_policy *policy,
                                              const struct ratings_state *state, wf_time *due)
{
    const struct ratings_request *first = NULL;
    *due = WF_NEVER;
    for (int32_t i = 0; i < state->request_count; i++) {
        wf_time at = ratings_request_deadline(policy, state, &state->requests[i]);
        if (at < *due) {
            *due = at;
            first = &state->requests[i];
        }
    }
    return first;
}

static void format_request(const struct ratings_policy *policy, const struct ratings_state *state,
                           const struct ratings_request *request, wf_time due,
                           struct wf_buffer *out)
{
    const char *locale = ratings_locale(policy, state);
    if (request->state == RATINGS_COMPLETED) {
        wf_format_text(
            out, TEXT_WAITS_EXPIRY, {"number", wf_number(request->number)},
            {"since", wf_day(locale, ratings_local_date(policy, state, request->answered_at))},
            {"until", wf_day(locale, ratings_local_date(policy, state, due - 1))});
        return;
    }
    wf_date reminder =
        due < request->link_until ? ratings_local_date(policy, state, due) : WF_NO_DATE;
    wf_format_text(out, request->state == RATINGS_BOUNCED ? TEXT_WAITS_ADDRESS : TEXT_WAITS_RATER,
                   {"number", wf_number(request->number)}, {"rater", request->rater_id},
                   {"since", wf_day(locale, ratings_local_date(policy, state, request->link_at))},
                   {"reminder", wf_day(locale, reminder)},
                   {"until", wf_day(locale, ratings_due_on(policy, state, request))});
}

void ratings_format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    const struct ratings_state *ratings = state;
    wf_time due;
    const struct ratings_request *request = earliest(policy, ratings, &due);
    if (request) {
        format_request(policy, ratings, request, due, out);
        return;
    }
    for (int32_t i = 0; i < ratings->request_count; i++) {
        request = &ratings->requests[i];
        if (request->late_letter[0]) {
            wf_format_text(out, TEXT_WAITS_LETTER, {"number", wf_number(request->number)},
                           {"rater", request->rater_id});
            return;
        }
    }
    wf_buffer_text(out, TEXT_WAITS_NOTHING);
}

/* ---- the head, for operations ---- */

static json_t *time_json(wf_time time)
{
    char text[WF_TIME_TEXT];
    if (!time || time == WF_NEVER)
        return json_null();
    wf_time_format(time, text);
    return json_string(text);
}

static json_t *request_json(const struct ratings_request *request)
{
    return json_pack(
        "{s:I s:s s:s s:s s:b s:I s:i s:o s:o s:o s:o s:o s:o s:s s:i}", "request",
        (json_int_t)request->number, "state", ratings_state_text(request->state), "rater",
        request->rater_id, "role", ratings_role_words(request->role), "waived", request->waived,
        "generation", (json_int_t)request->generation, "reminders", request->reminders, "asked",
        time_json(request->asked_at), "mailed", time_json(request->mailed_at), "copied",
        time_json(request->copied_at), "linkUntil", time_json(request->link_until), "answered",
        time_json(request->answered_at), "validUntil", time_json(request->valid_until), "form",
        request->form, "formVersion", request->form_version);
}

void ratings_show(const void *state, struct wf_buffer *json)
{
    const struct ratings_state *ratings = state;
    json_t *requests = json_array();
    for (int32_t i = 0; i < ratings->request_count; i++)
        wf_append(requests, request_json(&ratings->requests[i]));
    json_auto_t *head =
        json_pack("{s:s s:s s:i s:i s:o}", "applicant", ratings->applicant_id, "association",
                  ratings->association, "category", ratings->category, "ageLine", ratings->age_line,
                  "requests", requests);
    wf_json_dump(head, json);
}
