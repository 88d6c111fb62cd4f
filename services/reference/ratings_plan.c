/* Turns an applied step of the machine `ratings` into what the runtime commits with it. The core's effects have a slot
 * for each request. From those, ratings_plan() makes reports to intake, letters to raters, withdrawals of unsent
 * letters, and changes to the index of sealed drafts ("papers"). A letter carries only the application, request, and
 * generation of its link, and never the token. */
#include "ratings_service.h"

#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_mail_facts.h"
#include "wf_plan_mail.h"

#include <stdio.h>
#include <string.h>

#include "ratings_texts.def"

/* The context for planning one request's messages. */
struct outgoing {
    struct ratings_service *service;
    const struct ratings_event *event;
    const struct ratings_state *after;
    const struct ratings_request *request;
    const char *application;
    struct wf_plan *plan;
};

void ratings_paper_index(const char *application, char name[static RATINGS_INDEX_MAX])
{
    (void)snprintf(name, RATINGS_INDEX_MAX, "papers:%s", application);
}

static void report(const struct outgoing *out, bool is_overdue)
{
    const struct ratings_request *request = out->request;
    bool answered = request->recommendation != WF_FORM_NO_RECOMMENDATION;
    Endorse__V1__RatingReported message = ENDORSE__V1__RATING_REPORTED__INIT;
    message.request = request->number;
    message.rater_id = request->rater_id;
    message.state = (Endorse__V1__RatingState)request->state;
    /* An answer keeps its original time when a changed mark reports it again. */
    bool given = request->state == RATINGS_COMPLETED || request->state == RATINGS_NOT_COUNTABLE;
    message.at_ms = given ? request->answered_at : wf_plan_now(out->plan);
    message.marked = request->marked;
    message.is_overdue = is_overdue;
    message.is_retry = out->event->kind == RATINGS_EVENT_AGAIN ||
                       out->event->kind == RATINGS_EVENT_RESENT ||
                       out->event->kind == RATINGS_EVENT_CORRECTED;
    if (answered) {
        message.role = (Endorse__V1__RaterRole)request->role;
        message.not_enough_information = request->not_enough;
        message.recommended = request->recommendation == WF_FORM_RECOMMEND;
        message.valid_until_ms = request->valid_until == WF_NEVER ? 0 : request->valid_until;
    }
    wf_plan_send(out->plan, WF_MESSAGE_RATING_REPORTED, out->application, &message.base);
}

/* ---- mail ---- */

static const char *const templates[RATINGS_MAIL_COUNT] = {
    [RATINGS_MAIL_REQUEST] = "rating-request",     [RATINGS_MAIL_REMINDER] = "rating-reminder",
    [RATINGS_MAIL_THANKS] = "rating-thanks",       [RATINGS_MAIL_LINK] = "rating-link",
    [RATINGS_MAIL_WITHDRAWN] = "rating-withdrawn", [RATINGS_MAIL_ROLE] = "rating-role",
};

/* The edition in force on the day the link was sent; NULL if the association's policy is gone. */
static const struct wf_edition *edition_of(const struct outgoing *out)
{
    const struct ratings_policy *policy = &out->service->policy;
    const struct wf_association *association =
        wf_policy_association(policy->book, out->after->association);
    wf_date sent = ratings_local_date(policy, out->after, out->request->link_at);
    return association ? wf_policy_edition(association, sent) : NULL;
}

static const char *privacy_in(const struct outgoing *out, const char *language)
{
    const struct wf_materials *forms = out->service->policy.forms;
    const struct ratings_request *request = out->request;
    const struct wf_form *form = wf_form_named(forms, request->form, request->form_version);
    return form ? wf_form_privacy(wf_material_in(form->material, language), request->waived,
                                  request->promise)
                : "";
}

static void send_mail(const struct outgoing *out, enum ratings_mail kind, unsigned ordinal)
{
    const struct ratings_request *request = out->request;
    char due_on[WF_DATE_TEXT];
    wf_date_format(ratings_due_on(&out->service->policy, out->after, request), due_on);
    struct wf_form copy;
    const struct wf_form *form = ratings_asked_form(&out->service->policy, request, &copy);
    struct wf_value pairs[] = {{"category", wf_category_title(edition_of(out), out->after->category,
                                                              out->after->age_line)},
                               {"role", ratings_role_words(request->role)},
                               {"due_on", due_on},
                               {"waiver", request->waived ? TEXT_WAIVED : TEXT_KEPT},
                               {"privacy", privacy_in(out, "en")},
                               {"privacy-es", privacy_in(out, "es")},
                               {"minutes", form ? wf_number(wf_form_minutes(form)) : ""}};
    enum { PAIRS = sizeof pairs / sizeof pairs[0] };
    bool has_link = kind != RATINGS_MAIL_THANKS && kind != RATINGS_MAIL_WITHDRAWN;
    /* A letter without a link gets only the first pair, "category".  A thank-you may reuse the second slot. */
    size_t count = has_link ? PAIRS : 1;
    if (kind == RATINGS_MAIL_THANKS && request->may_change)
        pairs[count++] = (struct wf_value){"change-until", TEXT_UNTIL_SUBMITTED};
    Endorse__V1__MailRequested message = ENDORSE__V1__MAIL_REQUESTED__INIT;
    message.template_name = templates[kind];
    message.to_person_id = request->rater_id;
    message.about_person_id = out->after->applicant_id;
    message.association = out->after->association;
    message.language = request->language;
    if (has_link) {
        message.link_application = out->application;
        message.link_request = request->number;
        message.link_generation = request->generation;
    }
    message.not_before_ms = out->event->not_before;
    if (out->event->kind == RATINGS_EVENT_AGAIN)
        message.instead_of = out->event->letter;
    wf_plan_mail(out->plan, ordinal, message, pairs, count);
}

/* The oldest generation of the link that still works, or UINT32_MAX if none does.  0 if the first
 * link was never replaced, so the ordinary case writes nothing. */
static uint32_t first_good_link(const struct ratings_request *request)
{
    if (!request || request->state == RATINGS_DECLINED || request->state == RATINGS_CANCELLED ||
        request->state == RATINGS_SILENT)
        return UINT32_MAX;
    return request->generation > 1 ? request->generation : 0;
}

/* Tells the courier which links are dead, so that it does not retry a returned letter with one. */
static void note_links(const struct outgoing *out, const struct ratings_state *before)
{
    for (int32_t i = 0; i < before->request_count; i++) {
        const struct ratings_request *was = &before->requests[i];
        uint32_t first = first_good_link(ratings_numbered(out->after, was->number));
        char member[24], value[12];
        if (first == first_good_link(was) || (first == UINT32_MAX && was->answered_at))
            continue;
        (void)snprintf(member, sizeof member, WF_FACT_LINK, was->number);
        (void)snprintf(value, sizeof value, "%u", first);
        wf_plan_mail_fact(out->plan, out->application, member, value);
    }
}

/* ---- papers ---- */

static void change_paper(const struct outgoing *out, enum ratings_paper_change change)
{
    char name[RATINGS_INDEX_MAX], member[12];
    if (change == RATINGS_PAPER_KEEP)
        return;
    /* Only drafts are indexed.  A final answer is read from its journal line, and leaves Redis with it. */
    if (out->event->kind != RATINGS_EVENT_DRAFT)
        change = RATINGS_PAPER_DROP;
    ratings_paper_index(out->application, name);
    (void)snprintf(member, sizeof member, "%u", out->request->number);
    struct wf_index index = {.op = change == RATINGS_PAPER_PUT ? WF_INDEX_HASH_PUT
                                                               : WF_INDEX_HASH_DROP,
                             .name = wf_bytes_of(name),
                             .member = wf_bytes_of(member)};
    if (change == RATINGS_PAPER_PUT)
        index.value = (struct wf_bytes){out->event->paper_bytes, out->event->paper.length};
    wf_plan_index(out->plan, &index);
}

static void name_edition(const struct outgoing *out)
{
    const struct wf_edition *edition = edition_of(out);
    if (edition)
        wf_plan_edition(out->plan, edition->name);
}

int ratings_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                 const void *after, const void *effects, struct wf_plan *plan,
                 struct wf_error *error)
{
    static const Endorse__V1__MailWithdrawn withdrawn = ENDORSE__V1__MAIL_WITHDRAWN__INIT;
    const struct ratings_effects *done = effects;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0; /* the acknowledgement and the answer carry the reason */
    struct outgoing out = {.service = service, .event = event, .after = after, .plan = plan};
    out.application = out.event->meta.self.id;
    note_links(&out, before);
    if (out.event->kind == RATINGS_EVENT_ERASED)
        wf_plan_erase(plan);
    const struct ratings_state *listed = out.event->kind == RATINGS_EVENT_ERASED ? before : after;
    for (unsigned i = 0; i < (unsigned)listed->request_count; i++) {
        out.request = &listed->requests[i];
        if (done->report[i] || done->overdue[i]) {
            report(&out, done->overdue[i]);
            name_edition(&out);
        }
        if (done->mail[i] != RATINGS_MAIL_NONE)
            send_mail(&out, done->mail[i], i);
        change_paper(&out, done->paper[i]);
        for (int n = 0; n < 2; n++) {
            if (done->recall[i][n][0])
                wf_plan_send(plan, WF_MESSAGE_MAIL_WITHDRAWN, done->recall[i][n], &withdrawn.base);
        }
    }
    return 0;
}
