/* Answers the questions about a rater's link, and changes nothing. For a link that works, ratings_page() gives the data
 * of the rater's page, with their unsealed draft. For one that no longer works, ratings_dead_page() says why (its
 * `door`), and whether the rater can ask for another. ratings_link_text() makes the token for an operator who has just
 * recorded that they copy the link. */
#include "ratings_service.h"

#include "wf_link.h"
#include "wf_wipe.h"

#include <string.h>

/* The draft in the service's arena, or NULL if there is none. */
static int read_draft(struct ratings_service *service, const char *application,
                      const struct ratings_request *request, Endorse__V1__RatingForm **draft,
                      struct wf_error *error)
{
    struct wf_buffer plain = {0};
    *draft = NULL;
    if (!request->paper.length)
        return 0;
    struct ratings_request newest = *request;
    if (request->change.length) { /* an unsent change is stored like a draft */
        newest.paper = request->change;
        newest.answered_at = 0;
    }
    int result = ratings_open_paper(service, application, &newest, &plain, error);
    if (!result) {
        *draft = (Endorse__V1__RatingForm *)wf_unpack(&endorse__v1__rating_form__descriptor,
                                                      wf_buffer_bytes(&plain), &service->arena);
        if (!*draft)
            result = wf_fail(error, WF_BROKEN, "request %u of %s: the draft is not a form",
                             request->number, application);
    }
    wf_buffer_wipe(&plain);
    return result;
}

/* "" if nothing was sent. */
static char *answered_on(const struct ratings_service *service, const struct ratings_state *state,
                         const struct ratings_request *request, char text[static WF_DATE_TEXT])
{
    text[0] = '\0';
    if (request->answered_at)
        wf_date_format(ratings_local_date(&service->policy, state, request->answered_at), text);
    return text;
}

static void pack_page(const struct ratings_service *service, const struct ratings_state *state,
                      const struct ratings_request *request, Endorse__V1__RatingForm *draft,
                      struct wf_buffer *reply)
{
    const struct ratings_paper *newest = ratings_newest_paper(request);
    char due_on[WF_DATE_TEXT], answered[WF_DATE_TEXT];
    Endorse__V1__RatingPage page = ENDORSE__V1__RATING_PAGE__INIT;
    wf_date_format(ratings_due_on(&service->policy, state, request), due_on);
    page.applicant_id = state->applicant_id;
    page.association = state->association;
    page.category = (Endorse__V1__Category)state->category;
    page.age_line = (Endorse__V1__AgeLine)state->age_line;
    page.role = (Endorse__V1__RaterRole)request->role;
    page.waived = request->waived;
    page.due_on = due_on;
    page.form = request->form;
    page.form_version = (uint32_t)request->form_version;
    page.form_category = (Endorse__V1__Category)request->category;
    page.form_age_line = (Endorse__V1__AgeLine)request->age_line;
    page.begun = request->state == RATINGS_OPENED || request->answered_at;
    page.revision = (ProtobufCBinaryData){sizeof newest->sha256, (uint8_t *)newest->sha256};
    page.answered_on = answered_on(service, state, request, answered);
    page.may_change = request->may_change;
    page.has_changes = request->change.length > 0;
    page.language = request->language;
    page.promise = (Endorse__V1__RatingPromise)request->promise;
    page.uncounted_from = (uint32_t)ratings_uncounted_from(&service->policy, state, request);
    page.draft = draft;
    wf_pack(&page.base, reply);
}

int ratings_link_text(struct ratings_service *service, const struct ratings_state *state,
                      const char *application, uint32_t number, wf_time now,
                      struct wf_buffer *reply, struct wf_error *error)
{
    Endorse__V1__RatingLinkText message = ENDORSE__V1__RATING_LINK_TEXT__INIT;
    struct wf_link link = {.request = number};
    char token[WF_LINK_TEXT];
    if (!ratings_may_read_link(state, number, now))
        return ratings_link_gone(error);
    for (int32_t i = 0; i < state->request_count; i++) {
        if (state->requests[i].number == number)
            link.generation = state->requests[i].generation;
    }
    /* The initializer has zeroed `link.id`, which terminates the copy. */
    memcpy(link.id, application, strlen(application));
    wf_link_make(service->link_key, &link, token);
    message.token = token;
    wf_pack(&message.base, reply);
    explicit_bzero(token, sizeof token);
    return 0;
}

int ratings_page(struct ratings_service *service, const struct ratings_state *state,
                 const char *application, const char *token, wf_time now, struct wf_buffer *reply,
                 struct wf_error *error)
{
    struct wf_link link;
    Endorse__V1__RatingForm *draft;
    if (!wf_link_open(service->link_key, token, &link) || strcmp(link.id, application) != 0)
        return ratings_link_gone(error);
    const struct ratings_request *request =
        ratings_by_link(state, link.request, link.generation, now);
    if (!request)
        return ratings_link_gone(error);
    int result = read_draft(service, application, request, &draft, error);
    if (!result)
        pack_page(service, state, request, draft, reply);
    wf_arena_clear(&service->arena);
    return result;
}

static Endorse__V1__RatingDoor door_of(const struct ratings_request *request)
{
    if (request->state == RATINGS_DECLINED)
        return ENDORSE__V1__RATING_DOOR__RATING_DOOR_DECLINED;
    if (request->state == RATINGS_CANCELLED)
        return ENDORSE__V1__RATING_DOOR__RATING_DOOR_NOT_NEEDED;
    if (request->state == RATINGS_EXPIRED || (request->answered_at && !request->may_change))
        return ENDORSE__V1__RATING_DOOR__RATING_DOOR_ANSWERED;
    return ENDORSE__V1__RATING_DOOR__RATING_DOOR_EXPIRED;
}

bool ratings_dead_page(const struct ratings_service *service, const struct ratings_state *state,
                       const char *token, wf_time now, struct wf_buffer *reply)
{
    Endorse__V1__RatingPage page = ENDORSE__V1__RATING_PAGE__INIT;
    char due_on[WF_DATE_TEXT], answered[WF_DATE_TEXT];
    struct wf_link link;
    if (!wf_link_open(service->link_key, token, &link) ||
        ratings_by_link(state, link.request, link.generation, now))
        return false;
    const struct ratings_request *request = ratings_numbered(state, link.request);
    if (!request || link.generation > request->generation)
        return false;
    const struct ratings_request *latest = ratings_latest(state, request);
    enum ratings_reason refused = ratings_renewal_refused(latest, now);
    page.association = state->association;
    page.language = latest->language;
    page.offers_link = refused == RATINGS_NO_REASON;
    page.link_just_sent = refused == RATINGS_LINK_JUST_SENT;
    /* A replaced link may have gone to a stranger, so it tells only whether an answer is still needed. */
    page.door = latest->state == RATINGS_CANCELLED ? door_of(latest)
                                                   : ENDORSE__V1__RATING_DOOR__RATING_DOOR_REPLACED;
    if (latest == request && link.generation == request->generation) {
        wf_date_format(ratings_due_on(&service->policy, state, request), due_on);
        page.door = door_of(request);
        page.due_on = due_on;
        page.answered_on = answered_on(service, state, request, answered);
    }
    wf_pack(&page.base, reply);
    return true;
}
