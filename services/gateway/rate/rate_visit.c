#include "rate_visit.h"

#include "wf_branding.h"
#include "wf_locale.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

#include "rate_texts.def"

enum { PAGE_ARENA = 256 * 1024 };

struct gateway_frame rate_frame(const struct gateway *gateway,
                                const struct wf_http_request *request)
{
    struct gateway_frame frame = gateway_visitor_frame(gateway, request, TEXT_RATING);
    frame.quiet = true;
    frame.style = "rate.css";
    return frame;
}

const char *rate_posted(const struct rate_visit *visit, const char *name)
{
    const char *value = http_form_value(&visit->post, name);
    return value ? value : "";
}

/* ---- the owner's answer ---- */

static const struct wf_association *association_of(const struct rate_visit *visit)
{
    return wf_policy_association(visit->gateway->policies, visit->page->association);
}

static const char *applicant_name(struct rate_visit *visit)
{
    struct gateway *gateway = visit->gateway;
    struct wf_person_card *card = &visit->applicant;
    struct wf_error error = {0};
    (void)g_strlcpy(card->id, visit->page->applicant_id, sizeof card->id);
    if (wf_id_is_valid(card->id) && !gateway->intake.lost && visit->want != WANT_AUTOSAVE)
        (void)gateway_read_went(
            gateway, &gateway->intake,
            wf_people_read(gateway->intake.store, gateway->person_key, card, 1, &error), &error);
    return card->name[0] ? card->name : wf_in(visit->frame.locale, TEXT_THE_APPLICANT);
}

static void make_view(struct rate_visit *visit)
{
    struct gateway *gateway = visit->gateway;
    const Endorse__V1__RatingPage *page = visit->page;
    const struct wf_association *association = association_of(visit);
    const struct wf_branding *branding =
        association ? gateway_branding(gateway, association) : NULL;
    const struct wf_form *form =
        wf_form_named(gateway->forms, page->form, (int32_t)page->form_version);
    visit->view = (struct rate_view){
        .token = visit->token,
        .association = branding ? branding->name : page->association,
        .locale = visit->frame.locale,
        .edition = association ? gateway_edition(gateway, association) : NULL,
        .applicant = applicant_name(visit),
        .category = (int)page->category,
        .age_line = (int)page->age_line,
        .role = (int)page->role,
        .waived = page->waived,
        .promise = (enum wf_form_promise)page->promise,
        .due = WF_NO_DATE,
        .form = form ? wf_form_in(gateway->forms, form, visit->frame.locale) : NULL,
        .contact = branding ? &branding->contact : NULL,
        .answered_on = page->answered_on,
        .device_key = visit->device_key,
        .may_change = page->may_change};
    (void)wf_date_parse(page->due_on, &visit->view.due);
}

bool rate_visit_read(struct rate_visit *visit, struct wf_bytes page)
{
    if (!visit->arena.memory)
        wf_arena_init(&visit->arena, PAGE_ARENA);
    wf_arena_clear(&visit->arena);
    rate_merge_fini(&visit->merge);
    visit->findings.count = 0;
    visit->page = (const Endorse__V1__RatingPage *)wf_unpack(&endorse__v1__rating_page__descriptor,
                                                             page, &visit->arena);
    if (!visit->page)
        return false;
    if (!visit->frame.chosen)
        visit->frame.chosen = wf_language_known(visit->page->language);
    return rate_visit_refresh(visit);
}

bool rate_visit_refresh(struct rate_visit *visit)
{
    gateway_frame_for(visit->gateway, &visit->frame, association_of(visit));
    make_view(visit);
    visit->merge.form = visit->view.form;
    visit->merge.locale = visit->view.locale;
    return visit->view.form || visit->page->door;
}

/* ---- replies ---- */

static void finish(struct rate_visit *visit)
{
    http_form_fini(&visit->post);
    rate_merge_fini(&visit->merge);
    if (visit->arena.memory)
        wf_arena_fini(&visit->arena);
    explicit_bzero(visit, sizeof *visit);
    g_free(visit);
}

/* For the autosave script, which shows it. */
static void send_sentence(struct rate_visit *visit, unsigned status, const char *english)
{
    const char *text = wf_in(visit->frame.locale, english);
    struct wf_http_response response = {
        .status = status, .type = "text/plain; charset=utf-8", .body = wf_bytes_of(text)};
    wf_http_answer(visit->gateway->site.http, visit->ticket, &response);
    finish(visit);
}

void rate_send_page(struct rate_visit *visit, unsigned status, const char *name, json_t *model)
{
    gateway_send_html(visit->gateway, visit->ticket, status, name, model, &visit->frame);
    finish(visit);
}

void rate_send_message(struct rate_visit *visit, unsigned status, const char *heading,
                       const char *text)
{
    gateway_send_message(visit->gateway, visit->ticket, status, &visit->frame, heading, text, NULL);
    finish(visit);
}

static void send_dead_link(struct gateway *gateway, uint64_t ticket, struct gateway_frame frame)
{
    frame.path = NULL;
    gateway->counters[GATEWAY_LINKS_DEAD]++;
    gateway_send_message(gateway, ticket, 404, &frame, TEXT_DEAD_LINK, TEXT_DEAD_LINK_WHY,
                         TEXT_DEAD_LINK_HELP);
}

void gateway_send_dead_link(struct gateway *gateway, const struct wf_http_request *request)
{
    send_dead_link(gateway, request->ticket, rate_frame(gateway, request));
}

void rate_send_unknown(struct rate_visit *visit)
{
    send_dead_link(visit->gateway, visit->ticket, visit->frame);
    finish(visit);
}

/* Without the form's definition, posted answers are kept in hidden fields. */
void rate_send_unavailable(struct rate_visit *visit)
{
    static const char *const endings[WANT_SUBMIT + 1] = {
        [WANT_BEGIN] = "/begin", [WANT_DECLINE] = "/decline"};
    g_autofree char *action = g_strconcat(visit->path, endings[visit->want], NULL);
    if (visit->want == WANT_LINK)
        rate_send_message(visit, 503, TEXT_TRY_AGAIN, TEXT_LINK_NOT_SENT);
    else if (visit->want >= WANT_BEGIN)
        rate_send_page(visit, 503, "rate_again.html", rate_again_model(action, &visit->post));
    else
        rate_send_message(visit, 503, TEXT_TRY_AGAIN, TEXT_FORM_UNAVAILABLE);
}

void rate_send_door(struct rate_visit *visit, const char *problem)
{
    const Endorse__V1__RatingPage *page = visit->page;
    bool is_dead = page->door && page->door != ENDORSE__V1__RATING_DOOR__RATING_DOOR_ANSWERED &&
                   !page->link_just_sent;
    unsigned status = is_dead ? 404 : 200;
    visit->gateway->counters[GATEWAY_LINKS_DEAD] += is_dead;
    if (visit->want == WANT_AUTOSAVE)
        send_sentence(visit, 404, TEXT_LINK_ENDED);
    else
        rate_send_page(visit, problem ? 503 : status, "rate_door.html",
                       rate_door_model(&visit->view, page, &visit->post, problem));
}

/* Only a page whose save may have got through keeps its number. */
static void send_form(struct rate_visit *visit, unsigned status, struct rate_notice notice)
{
    const struct rate_merge *merge = &visit->merge;
    char seen[RATE_SEEN];
    uint32_t page = notice.is_unsaved && merge->page ? merge->page : randombytes_random() | 1;
    rate_seen(merge->form, notice.is_unsaved ? &merge->stored : &merge->merged, page, seen);
    notice.seen = seen;
    visit->frame.script = "rate.js";
    if (visit->findings.count)
        visit->frame.title = TEXT_CHECK_ANSWERS;
    visit->gateway->counters[GATEWAY_RATINGS_REFUSED] += status != 200;
    rate_send_page(visit, status, "rate_form.html",
                   rate_form_model(&visit->view, &merge->merged, &visit->findings, notice));
}

void rate_send_draft(struct rate_visit *visit)
{
    rate_input_from_draft(visit->view.form, visit->page->draft, &visit->merge.merged);
    send_form(visit, 200, (struct rate_notice){0});
}

static void say_saved(const struct rate_visit *visit, struct wf_buffer *out)
{
    const struct wf_association *association = association_of(visit);
    const char *locale = visit->frame.locale;
    wf_time now = wf_worker_now(visit->gateway->worker);
    if (association)
        now += wf_policy_offset(visit->gateway->policies, association, now) * WF_SECOND;
    wf_say(out, wf_in(locale, TEXT_SAVED),
           {"time", wf_clock_time(locale, (int)(now % WF_DAY / WF_MINUTE))});
    if (visit->merge.has_pulled)
        wf_buffer_format(out, " %s", wf_in(locale, TEXT_MERGED));
}

void rate_send_saved(struct rate_visit *visit)
{
    struct wf_buffer saved = {0};
    if (visit->want == WANT_AUTOSAVE) {
        gateway_send_json(visit->gateway, visit->ticket, 200, rate_merge_json(&visit->merge));
        finish(visit);
        return;
    }
    say_saved(visit, &saved);
    send_form(visit, visit->findings.count ? 422 : 200,
              (struct rate_notice){.done = wf_buffer_string(&saved),
                                   .problem = visit->merge.disputes.count ? TEXT_DISPUTED : NULL});
    wf_buffer_fini(&saved);
}

void rate_send_unsaved(struct rate_visit *visit, unsigned status, const char *problem)
{
    if (visit->want != WANT_AUTOSAVE)
        send_form(visit, status, (struct rate_notice){.problem = problem, .is_unsaved = true});
    else if (visit->merge.disputes.count)
        send_sentence(visit, status, TEXT_SAVE_TO_COMPARE);
    else
        send_sentence(visit, status, problem ? problem : visit->findings.rows[0].text);
}

void rate_send_back_to_link(struct rate_visit *visit)
{
    gateway_redirect(visit->gateway, visit->ticket, visit->path);
    finish(visit);
}

/* ---- the last pages, which name no one ---- */

void rate_send_farewell(struct rate_visit *visit, const char *page)
{
    g_autofree char *location = g_strdup_printf(
        "/rated/%s?for=%s&in=%.2s&draft=%s%s", page, visit->page->association, visit->frame.locale,
        visit->device_key, visit->page->may_change ? "&open=1" : "");
    gateway_redirect(visit->gateway, visit->ticket, location);
    finish(visit);
}

static void serve_farewell(struct gateway *gateway, const struct wf_http_request *request,
                           bool is_declined)
{
    struct gateway_frame frame = rate_frame(gateway, request);
    struct http_form query = {0};
    if (!gateway_query_read(gateway, request, &query))
        return;
    const char *association = http_form_value(&query, "for");
    json_t *model = json_object();
    if (!frame.chosen)
        frame.chosen = wf_language_known(http_form_value(&query, "in"));
    gateway_frame_for(gateway, &frame,
                      association ? wf_policy_association(gateway->policies, association) : NULL);
    wf_put_text(model, "heading",
                wf_in(frame.locale, is_declined ? TEXT_DECLINED : TEXT_THANK_YOU));
    wf_put_text(model, "text",
                wf_in(frame.locale, is_declined ? TEXT_DECLINE_RECEIVED : TEXT_RATING_RECEIVED));
    wf_put_text(model, "device_key", http_form_value(&query, "draft"));
    wf_put_flag(model, "may_change", !is_declined && http_form_value(&query, "open"));
    gateway_send_html(gateway, request->ticket, 200, "rate_farewell.html", model, &frame);
    http_form_fini(&query);
}

void serve_rate_thanks(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    (void)params;
    serve_farewell(context, request, false);
}

void serve_rate_declined(void *context, const struct wf_http_request *request,
                         const struct http_params *params)
{
    (void)params;
    serve_farewell(context, request, true);
}
