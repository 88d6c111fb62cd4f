/* The data for a rater's page.  Reading it changes nothing.  SPEC 4, 5. */
#include "ratings_service.h"

#include "wf_link.h"

#include <stdio.h>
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
    int result = ratings_open_paper(service, application, request, &plain, error);
    if (!result) {
        *draft = (Endorse__V1__RatingForm *)wf_unpack(&endorse__v1__rating_form__descriptor,
                                                      wf_buffer_bytes(&plain), &service->arena);
        explicit_bzero(plain.data, plain.length);
        if (!*draft)
            result = wf_fail(error, WF_BROKEN, "request %u of %s: the draft is not a form",
                             request->number, application);
    }
    wf_buffer_fini(&plain);
    return result;
}

static void pack_page(const struct ratings_service *service, const struct ratings_state *state,
                      const struct ratings_request *request, Endorse__V1__RatingForm *draft,
                      struct wf_buffer *reply)
{
    char due_on[WF_DATE_TEXT];
    Endorse__V1__RatingPage page = ENDORSE__V1__RATING_PAGE__INIT;
    wf_date_format(ratings_due_on(&service->policy, state, request), due_on);
    page.applicant_id = (char *)state->applicant_id;
    page.association = (char *)state->association;
    page.category = (Endorse__V1__Category)state->category;
    page.age_line = (Endorse__V1__AgeLine)state->age_line;
    page.role = (Endorse__V1__RaterRole)request->role;
    page.waived = request->waived;
    page.due_on = due_on;
    page.form = (char *)request->form;
    page.form_version = (uint32_t)request->form_version;
    page.begun = request->state == RATINGS_OPENED;
    page.promise = (Endorse__V1__RatingPromise)request->promise;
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
