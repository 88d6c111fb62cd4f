/* GET /v1/applications/<id>/ratings?reviewer=<person>: what raters wrote.  Intake confirms that the
 * reviewer is assigned; reference records the access and only then answers. */

#include "api.h"

#include "endorse/v1/internal.pb-c.h"

#include "gateway_texts.def"

enum { REQUESTS_MAX = 12 };

/* False while the answer has not come, and after a failure, which is answered. */
static bool is_granted(struct page *page, const struct page_answer *answer)
{
    if (answer->reply == WF_REPLY_BUSY)
        return api_busy(page, 503, answer->retry_after_ms, NULL);
    return answer->is_ok || api_refuse(page, 403, answer->text, "reviewer", "not-assigned");
}

static void send_ratings(struct page *page, const char *ratings_json, uint32_t next)
{
    json_t *ratings = json_loads(ratings_json, 0, NULL);
    json_t *object =
        json_pack("{s:s s:s s:o}", "application", page->web.params.values[0], "reviewer",
                  page_field(page, "reviewer"), "ratings", ratings ? ratings : json_array());
    api_put_next(object, next ? page_format(page, "%u", next) : NULL);
    api_send(page, 200, object);
}

static void read_ratings(struct page *page, const char *application, uint32_t after)
{
    Endorse__V1__ReviewerAsked asked = ENDORSE__V1__REVIEWER_ASKED__INIT;
    Endorse__V1__RatingsRead read = ENDORSE__V1__RATINGS_READ__INIT;
    Endorse__V1__RatingsWanted wanted = ENDORSE__V1__RATINGS_WANTED__INIT;
    const char *ratings = page_format(page, "reference/ratings/%s", application);
    asked.reviewer_id = read.reviewer_id = wanted.reviewer_id = page_field(page, "reviewer");
    asked.portal = page->portal_slot->id;
    wanted.after = after;
    api_act_as_portal(page);
    if (!is_granted(page, page_query(page, &(struct page_call){
                                               .message = WF_MESSAGE_REVIEWER_ASKED,
                                               .to = page_format(page, "intake/application/%s",
                                                                 application),
                                               .payload = &asked.base,
                                               .is_optional = true})))
        return;
    const struct page_answer *answer = page_side_act(
        page, &(struct page_call){
                  .message = WF_MESSAGE_RATINGS_READ, .to = ratings, .payload = &read.base});
    if (answer->reply == WF_REPLY_REFUSED) /* no rater has answered */
        send_ratings(page, "[]", 0);
    if (!is_granted(page, answer))
        return;
    answer = page_query(page, &(struct page_call){.message = WF_MESSAGE_RATINGS_WANTED,
                                                  .to = ratings,
                                                  .payload = &wanted.base,
                                                  .is_optional = true});
    const Endorse__V1__RatingsText *text =
        page_unpack(answer, &endorse__v1__ratings_text__descriptor);
    if (text)
        send_ratings(page, text->ratings_json, text->next);
    else /* another reviewer started reading in between; the portal must retry */
        (void)api_busy(page, 503, answer->retry_after_ms, NULL);
}

void serve_ratings(struct page *page)
{
    const char *application = page->web.params.values[0];
    int64_t after = 0;
    if (!api_query_only(page, "reviewer after"))
        return;
    if (!page->portal_slot->card->reads_ratings)
        (void)api_refuse(page, 403, TEXT_RATINGS_NOT_ALLOWED, NULL, "ratings-not-allowed");
    else if (!wf_id_is_valid(application) || !wf_id_is_valid(page_field(page, "reviewer")))
        (void)api_refuse(page, 400, TEXT_REVIEWER_NEEDED,
                         wf_id_is_valid(application) ? "reviewer" : "application", "invalid");
    else if (api_number(page, "after", 0, REQUESTS_MAX, TEXT_REVIEWER_NEEDED, &after) &&
             api_admit(page, 1, PORTAL_CREDIT, NULL))
        read_ratings(page, application, (uint32_t)after);
}
