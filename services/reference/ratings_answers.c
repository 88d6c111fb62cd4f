/* Gives what raters wrote, as JSON, to those who review the application. ratings_send() answers with one page of
 * ratings, in the order of their request numbers. An earlier act must have recorded the reader, so that the journal
 * shows who read what. Each response (a "paper") is fetched, unsealed, and laid out by the sections of its form. One
 * that is damaged or lost is listed as not readable. */
#include "ratings_service.h"

#include "wf_member.h"
#include "wf_wipe.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

/* Of JSON, which also holds the questions.  An answer is never split, so a longer one has a page to itself. */
enum { PAGE_BYTES = 64 * 1024 };

struct reading {
    struct ratings_service *service;
    const struct ratings_state *state;
    const char *application;
    const Endorse__V1__RatingsWanted *wanted;
    wf_time now;
};

/* ---- an answer ---- */

static const char *label_of(const struct wf_form *form, int32_t score)
{
    if (score == WF_FORM_NOT_ENOUGH)
        return form->not_enough_label;
    for (int32_t i = 0; i < form->scale_count; i++) {
        if (form->scale[i].value == score)
            return form->scale[i].label;
    }
    return "";
}

static json_t *answer_json(const struct wf_form *form, const struct wf_form_item *item,
                           const Endorse__V1__RatingAnswer *answer)
{
    json_t *object = json_object();
    wf_put_text(object, "item", item->id);
    wf_put_text(object, "question", item->text);
    wf_put(object, "score",
           answer->score == WF_FORM_NOT_ENOUGH ? json_null() : json_integer(answer->score));
    wf_put_text(object, "answer", label_of(form, answer->score));
    wf_put_text(object, "remark", answer->remark);
    return object;
}

static json_t *domain_json(const struct wf_form *form, int section,
                           const Endorse__V1__RatingForm *given)
{
    json_t *object = json_object();
    json_t *answers = json_array();
    int32_t sum = 0, scored = 0;
    for (size_t i = 0; i < given->n_answers; i++) {
        const struct wf_form_item *item = wf_form_item_find(form, given->answers[i]->item);
        if (!item || item->section != section)
            continue;
        wf_append(answers, answer_json(form, item, given->answers[i]));
        sum += given->answers[i]->score;
        scored += given->answers[i]->score != WF_FORM_NOT_ENOUGH;
    }
    wf_put_text(object, "id", form->sections[section].id);
    wf_put_text(object, "domain", form->sections[section].title);
    int32_t hundredths = scored ? sum * 100 / scored : 0;
    wf_put(object, "mean", scored ? json_real(hundredths / 100.0) : json_null());
    wf_put(object, "answers", answers);
    return object;
}

static void put_form(json_t *object, const struct wf_form *form,
                     const Endorse__V1__RatingForm *given)
{
    json_t *domains = json_array();
    bool recommends = strcmp(given->recommendation, "recommend") == 0;
    for (int section = 0; section < form->section_count; section++) {
        json_auto_t *domain = domain_json(form, section, given);
        if (json_array_size(json_object_get(domain, "answers")) > 0)
            wf_append(domains, json_incref(domain));
    }
    wf_put_text(object, "recommendation", given->recommendation);
    wf_put_text(object, "recommendationText",
                recommends ? form->recommend_label : form->do_not_recommend_label);
    wf_put_text(object, "remarks", given->remarks);
    wf_put_text(object, "form", form->name);
    wf_put_number(object, "min", form->scale[0].value);
    wf_put_number(object, "most", form->scale[form->scale_count - 1].value);
    wf_put(object, "domains", domains);
}

/* ---- a request ---- */

static json_t *head_json(const struct reading *reading, const struct ratings_request *request)
{
    static const char *const learns[] = {[WF_FORM_PROMISE_NOTHING] = "nothing",
                                         [WF_FORM_PROMISE_REASONS] = "reasons",
                                         [WF_FORM_PROMISE_FORM] = "form"};
    char answered[WF_TIME_TEXT];
    json_t *object = json_object();
    wf_time_format(request->answered_at, answered);
    wf_put_number(object, "request", request->number);
    wf_put_text(object, "raterId", request->rater_id);
    wf_put_text(object, "role", ratings_role_words(request->role));
    if (request->former_role)
        wf_put_text(object, "formerRole", ratings_role_words(request->former_role));
    wf_put_text(object, "state", ratings_state_text(request->state));
    wf_put_text(object, "answeredAt", answered);
    wf_put_flag(object, "marked", request->marked);
    wf_put_flag(object, "waived", request->waived);
    wf_put_text(object, "applicantMayLearn",
                learns[ratings_applicant_learns(&reading->service->policy, reading->state, request,
                                                reading->now)]);
    return object;
}

static const char *reason_of(const struct ratings_request *request,
                             const Endorse__V1__RatingDecline *given)
{
    return request->is_reason_erased && given->reason[0] ? WF_ERASED_TEXT : given->reason;
}

/* The reason for declining is meant for staff.  Reviewers see it only if the form said they
 * would. */
static void put_decline(json_t *object, const struct wf_form *form, const struct reading *reading,
                        const char *reason)
{
    bool is_shown = !reading->wanted->reviewer_id[0] || (form && form->reviewers_read_declines);
    wf_put_text(object, "reason", is_shown ? reason : "");
    wf_put_flag(object, "reasonWithheld", !is_shown);
}

/* Returns false if the paper cannot be read or its form is gone.  The other answers are still
 * returned. */
static bool put_content(json_t *object, const struct reading *reading,
                        const struct ratings_request *request, struct wf_bytes plain)
{
    struct ratings_service *service = reading->service;
    const struct wf_form *form =
        wf_form_named(service->policy.forms, request->form, request->form_version);
    bool declined = request->state == RATINGS_DECLINED;
    const ProtobufCMessage *given = wf_unpack(declined ? &endorse__v1__rating_decline__descriptor
                                                       : &endorse__v1__rating_form__descriptor,
                                              plain, &service->arena);
    if (given && declined)
        put_decline(object, form, reading,
                    reason_of(request, (const Endorse__V1__RatingDecline *)given));
    else if (given && form)
        put_form(object, form, (const Endorse__V1__RatingForm *)given);
    wf_arena_clear(&service->arena);
    return given && (declined || form);
}

/* Appends the request's answer to `list`.  One that is damaged or lost (WF_BROKEN) is appended as not readable, and
 * any other failure is returned. */
static int add_rating(const struct reading *reading, const struct ratings_request *request,
                      json_t *list, struct wf_error *error)
{
    struct wf_buffer plain = {0};
    struct wf_error cause = {0};
    struct wf_buffer sealed = {0};
    bool is_lost =
        ratings_read_paper(reading->service, reading->application, request, &sealed, &cause) != 0;
    int open_result =
        is_lost ? -1
                : ratings_unseal_text(reading->service, reading->application, request->number,
                                      wf_buffer_bytes(&sealed), &plain, &cause);
    wf_buffer_fini(&sealed);
    if (open_result && cause.code != WF_BROKEN) {
        wf_buffer_fini(&plain);
        return wf_fail(error, cause.code, "%s", cause.text);
    }
    json_t *object = head_json(reading, request);
    bool readable = !open_result && put_content(object, reading, request, wf_buffer_bytes(&plain));
    wf_put_flag(object, "readable", readable);
    if (is_lost)
        wf_put_flag(object, "lost", true);
    wf_append(list, object);
    wf_buffer_wipe(&plain);
    return 0;
}

/* ---- a page ---- */

/* The wanted request with the lowest number above `after` for which a reader is recorded, or NULL.  Requests are
 * stored as they arrived, but pages go by number. */
static const struct ratings_request *next_wanted(const struct reading *reading, uint32_t after)
{
    const struct ratings_request *next = NULL;
    uint32_t only = reading->wanted->request;
    for (int32_t i = 0; reading->state && i < reading->state->request_count; i++) {
        const struct ratings_request *request = &reading->state->requests[i];
        bool is_open_to_someone = ratings_may_read(request, request->reader, reading->now);
        if (is_open_to_someone && request->number > after && (!only || only == request->number) &&
            (!next || request->number < next->number))
            next = request;
    }
    return next;
}

static int deny(struct wf_error *error)
{
    return wf_fail(error, WF_DENIED, "Record who is reading before you ask for the answers.");
}

static void pack(json_t *list, uint32_t next, struct wf_buffer *reply)
{
    Endorse__V1__RatingsText text = ENDORSE__V1__RATINGS_TEXT__INIT;
    char *json = json_dumps(list, JSON_COMPACT | JSON_REAL_PRECISION(5));
    WF_ASSERT(json);
    text.ratings_json = json;
    text.next = next;
    wf_pack(&text.base, reply);
    explicit_bzero(json, strlen(json));
    free(json);
}

int ratings_send(struct ratings_service *service, const struct ratings_state *state,
                 const char *application, const Endorse__V1__RatingsWanted *wanted, wf_time now,
                 struct wf_buffer *reply, struct wf_error *error)
{
    struct reading reading = {service, state, application, wanted, now};
    json_t *list = json_array();
    const struct ratings_request *request = next_wanted(&reading, wanted->after);
    uint32_t last = 0;
    int result = next_wanted(&reading, 0) ? 0 : deny(error);
    for (; !result && request; request = next_wanted(&reading, last)) {
        /* Fail if another reader was recorded meanwhile: skipping the answer would hide the gap. */
        result = ratings_may_read(request, wanted->reviewer_id, now)
                     ? add_rating(&reading, request, list, error)
                     : deny(error);
        if (last && json_dumpb(list, NULL, 0, JSON_COMPACT) > PAGE_BYTES) {
            (void)json_array_remove(list, json_array_size(list) - 1);
            break;
        }
        last = request->number;
    }
    if (!result)
        pack(list, request ? last : 0, reply);
    json_decref(list);
    return result;
}
