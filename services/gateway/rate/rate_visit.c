/* The replies to a rater, for the routes in rate_routes.c.  rate_visit_read() unpacks what endorse-reference says
 * about the link into visit->link, and prepares the view from which the pages are drawn.  Each rate_send_ function
 * then answers the request: with a page, or with JSON or one sentence if the autosave script sent it.  The "door" is
 * the page that a link shows in place of the form once it is answered or closed. */
#include "rate_visit.h"

#include "page_mail.h"
#include "wf_json.h"
#include "wf_locale.h"

#include <glib.h>
#include <sodium.h>

#include "rate_texts.def"

void rate_frame(struct page *page)
{
    page->frame.quiet = true;
    page->frame.style = "rate.css";
}

/* ---- the owner's answer ---- */

static const struct wf_association *association_of(const struct rate_visit *visit)
{
    return wf_policy_association(visit->page->gateway->policies, visit->link->association);
}

static const char *applicant_name(struct rate_visit *visit)
{
    struct gateway *gateway = visit->page->gateway;
    struct wf_person_card *card = &visit->applicant;
    struct wf_error error = {0};
    (void)g_strlcpy(card->id, visit->link->applicant_id, sizeof card->id);
    if (wf_id_is_valid(card->id) && !gateway->intake.lost && visit->want != WANT_AUTOSAVE)
        (void)gateway_read_went(
            gateway, &gateway->intake,
            wf_people_read(gateway->intake.store, gateway->person_key, card, 1, &error), &error);
    return card->name[0] ? card->name : wf_in(visit->page->web.locale, TEXT_THE_APPLICANT);
}

static void make_view(struct rate_visit *visit)
{
    struct gateway *gateway = visit->page->gateway;
    const Endorse__V1__RatingPage *page = visit->link;
    const struct wf_association *association = association_of(visit);
    const struct wf_branding *branding =
        association ? gateway_branding(gateway, association) : NULL;
    const struct wf_form *form = wf_form_named(gateway_materials(visit->page->gateway), page->form,
                                               (int32_t)page->form_version);
    if (form)
        form = wf_form_select(wf_material_in(form->material, visit->page->web.locale),
                              (int)page->form_category, (int)page->form_age_line, &visit->form);
    visit->view =
        (struct rate_view){.token = visit->token,
                           .association = branding ? branding->name : page->association,
                           .locale = visit->page->web.locale,
                           .edition = association ? gateway_edition(gateway, association) : NULL,
                           .applicant = applicant_name(visit),
                           .category = (int)page->category,
                           .age_line = (int)page->age_line,
                           .role = (int)page->role,
                           .waived = page->waived,
                           .promise = (enum wf_form_promise)page->promise,
                           .due = WF_NO_DATE,
                           .form = form,
                           .contact = branding ? &branding->contact : NULL,
                           .answered_on = page->answered_on,
                           .device_key = visit->device_key,
                           .may_change = page->may_change,
                           .uncounted_from = page->uncounted_from};
    if (page->due_on[0])
        visit->view.due = wf_day_to_look_up(page->due_on);
}

bool rate_visit_read(struct rate_visit *visit, const struct page_answer *answer)
{
    struct page *page = visit->page;
    rate_merge_fini(&visit->merge);
    visit->findings.count = 0;
    visit->link = page_unpack(answer, &endorse__v1__rating_page__descriptor);
    if (!visit->link)
        return false;
    if (!page->frame.chosen)
        page->frame.chosen = wf_language_known(visit->link->language);
    gateway_page_for(page, association_of(visit));
    make_view(visit);
    visit->merge.form = visit->view.form;
    visit->merge.locale = visit->view.locale;
    return visit->view.form || visit->link->door;
}

/* ---- replies ---- */

/* For the autosave script, which shows it. */
static void send_sentence(struct rate_visit *visit, unsigned status, const char *english)
{
    (void)page_send(visit->page, status, "text/plain; charset=utf-8",
                    wf_bytes_of(wf_in(visit->page->web.locale, english)));
}

void rate_send_page(struct rate_visit *visit, unsigned status, const char *name, json_t *model)
{
    page_show_status(visit->page, status, name,
                     visit->findings.count ? TEXT_CHECK_ANSWERS : TEXT_RATING, model);
}

void rate_show_dead_link(struct page *page)
{
    page->frame = page->first_frame; /* drops what an earlier look put into the frame */
    page->web.locale = page->frame.locale;
    page->gateway->counters[GATEWAY_LINKS_DEAD]++;
    rate_frame(page);
    gateway_show_message(page, 404, TEXT_DEAD_LINK, TEXT_DEAD_LINK_WHY, TEXT_DEAD_LINK_HELP);
}

/* Answers with 503.  Except after a request for a new link, a post gets a form that repeats it.  That form keeps the
 * posted values in hidden fields, since the rating form's definition may not be known.  The wants before WANT_BEGIN
 * are not posts. */
void rate_send_unavailable(struct rate_visit *visit)
{
    static const char *const endings[WANT_SUBMIT + 1] = {
        [WANT_BEGIN] = "/begin", [WANT_DECLINE] = "/decline"};
    struct page *page = visit->page;
    if (visit->want == WANT_LINK)
        gateway_show_message(page, 503, TEXT_TRY_AGAIN, TEXT_LINK_NOT_SENT, NULL);
    else if (visit->want < WANT_BEGIN)
        gateway_show_message(page, 503, TEXT_TRY_AGAIN, TEXT_FORM_UNAVAILABLE, NULL);
    else
        page_show_status(
            page, 503, "rate_again.html", TEXT_RATING,
            json_pack("{s:s s:s}", "action",
                      page_own(page, g_strconcat(visit->path, endings[visit->want], NULL)), "form",
                      page_carry_form(page)));
}

void rate_send_door(struct rate_visit *visit, const char *problem)
{
    const Endorse__V1__RatingPage *page = visit->link;
    bool is_dead = page->door && page->door != ENDORSE__V1__RATING_DOOR__RATING_DOOR_ANSWERED &&
                   !page->link_just_sent;
    unsigned status = is_dead ? 404 : 200;
    visit->page->gateway->counters[GATEWAY_LINKS_DEAD] += is_dead;
    if (visit->want == WANT_AUTOSAVE) {
        send_sentence(visit, 404, TEXT_LINK_ENDED);
        return;
    }
    json_t *model = rate_door_model(&visit->view, page, visit->page->web.fields, problem);
    if (page->link_just_sent)
        wf_put_text(model, "mail_delay", page_mail_delay(visit->page, PAGE_PUBLIC_LINK));
    rate_send_page(visit, problem ? 503 : status, "rate_door.html", model);
}

/* Each drawn form has a random number, by which the draft knows which page wrote a field.  A form
 * keeps its number only if its save may have been stored (rate_merge.h). */
static void send_form(struct rate_visit *visit, unsigned status, struct rate_notice notice)
{
    const struct rate_merge *merge = &visit->merge;
    char seen[RATE_SEEN];
    /* The `| 1` avoids 0, which means that a post has no number. */
    uint32_t page = notice.is_unsaved && merge->page ? merge->page : randombytes_random() | 1;
    rate_seen(merge->form, notice.is_unsaved ? &merge->stored : &merge->merged, page, seen);
    if (!notice.seen)
        notice.seen = seen;
    notice.is_changed = visit->link->has_changes || merge->has_news || notice.is_unsaved;
    visit->page->frame.script = "rate.js";
    visit->page->gateway->counters[GATEWAY_RATINGS_REFUSED] += status != 200;
    rate_send_page(visit, status, "rate_form.html",
                   rate_form_model(&visit->view, &merge->merged, &visit->findings, notice));
}

void rate_send_draft(struct rate_visit *visit)
{
    rate_input_from_draft(visit->view.form, visit->link->draft, &visit->merge.merged);
    send_form(visit, 200, (struct rate_notice){0});
}

void rate_send_posted(struct rate_visit *visit)
{
    visit->merge.merged = visit->merge.posted;
    send_form(visit, 200,
              (struct rate_notice){.seen = page_field(visit->page, "seen"),
                                   .is_unsaved = visit->merge.has_news});
}

static void format_saved(const struct rate_visit *visit, struct wf_buffer *out)
{
    const struct wf_association *association = association_of(visit);
    const char *locale = visit->page->web.locale;
    wf_time now = wf_worker_now(visit->page->gateway->worker);
    if (association)
        now += wf_policy_offset(visit->page->gateway->policies, association, now) * WF_SECOND;
    wf_format_text(out, wf_in(locale, TEXT_SAVED),
                   {"time", wf_clock_time(locale, (int)(now % WF_DAY / WF_MINUTE))});
    if (visit->merge.has_pulled)
        wf_buffer_format(out, " %s", wf_in(locale, TEXT_MERGED));
}

void rate_send_saved(struct rate_visit *visit)
{
    struct wf_buffer saved = {0};
    if (visit->want == WANT_AUTOSAVE) {
        wf_json_dump(page_keep(visit->page, rate_merge_json(&visit->merge)), &saved);
        (void)page_send(visit->page, 200, "application/json", wf_buffer_bytes(&saved));
        wf_buffer_fini(&saved);
        return;
    }
    if (visit->is_only_saved) {
        send_form(visit, 200, (struct rate_notice){.problem = TEXT_HELD_BACK});
        return;
    }
    format_saved(visit, &saved);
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

/* ---- the last pages, which name no one ---- */

void rate_send_farewell(struct rate_visit *visit, const char *name)
{
    struct page *page = visit->page;
    page_done(page,
              page_format(page, "/rated/%s?for=%s&in=%.2s&draft=%s%s", name,
                          visit->link->association, page->web.locale, visit->device_key,
                          visit->link->may_change ? "&open=1" : ""),
              NULL);
}

static void show_farewell(struct page *page, const char *heading, const char *text, bool may_change)
{
    json_t *model = json_object();
    rate_frame(page);
    if (!page->frame.chosen)
        page->frame.chosen = wf_language_known(page_field(page, "in"));
    gateway_page_for(page, wf_policy_association(page->gateway->policies, page_field(page, "for")));
    wf_put_text(model, "heading", wf_in(page->web.locale, heading));
    wf_put_text(model, "text", wf_in(page->web.locale, text));
    wf_put_text(model, "device_key", page_field(page, "draft"));
    wf_put_flag(model, "may_change", may_change);
    page_show(page, "rate_farewell.html", TEXT_RATING, model);
}

void serve_rate_thanks(struct page *page)
{
    show_farewell(page, TEXT_THANK_YOU, TEXT_RATING_RECEIVED, page_field(page, "open")[0]);
}

void serve_rate_declined(struct page *page)
{
    show_farewell(page, TEXT_DECLINED, TEXT_DECLINE_RECEIVED, false);
}
