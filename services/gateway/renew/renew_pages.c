/* Draws the overview that a renewal link opens, and the form that asks for such a link.  renew_routes.c has already
 * read the person and their "standing": renewal's JSON about their endorsements at one association.  Its "needs"
 * give, for each requirement, what is needed and what the person has.  The amount, the last day, and the next step
 * are renewal's too (standing_owing.h).  Each put_ function turns one part of that
 * into members of the template's model.  A "return" makes a lapsed endorsement active again, and a "notice" makes
 * the deadline wait until the office has confirmed a fee or a membership. */
#include "renew.h"

#include "page_mail.h"
#include "pay.h"
#include "registry_pages.h"
#include "renew_ethics.h"
#include "wf_category_names.h"
#include "wf_language.h"
#include "wf_locale.h"

#include "renew_texts.def"

static const json_t *need_of(const struct renewal *renewal, const char *requirement)
{
    return json_object_get(json_object_get(renewal->standing, "needs"), requirement);
}

bool renew_lacks(const struct renewal *renewal, const char *requirement)
{
    const json_t *need = need_of(renewal, requirement);
    return wf_number_in(need, "have") < wf_number_in(need, "needed");
}

static bool is_open(const struct renewal *renewal)
{
    return wf_flag_in(renewal->standing, "isOwing") || wf_flag_in(renewal->standing, "isReturn");
}

bool renew_can_sign_code(const struct renewal *renewal)
{
    return renew_lacks(renewal, "code-of-ethics") &&
           gateway_text_to_sign(renewal->page, WF_MATERIAL_ETHICS);
}

static bool has_boxes(const struct renewal *renewal)
{
    return wf_flag_in(renewal->standing, "lacksForm") || renew_can_sign_code(renewal) ||
           renew_lacks(renewal, "no-sanction");
}

/* After the office's "no", the deadline waits for no new notice, but the office hears of one at once. */
static bool takes_notice(const struct renewal *renewal)
{
    return wf_flag_in(renewal->standing, "takesFeeNotice") ||
           wf_flag_in(renewal->standing, "takesMemberNotice");
}

bool renew_can_send(const struct renewal *renewal)
{
    return is_open(renewal) && (has_boxes(renewal) || takes_notice(renewal));
}

bool renew_can_correct(const struct renewal *renewal)
{
    const json_t *standing = renewal->standing;
    return wf_flag_in(standing, "isOwing") && !wf_flag_in(standing, "lacksForm") &&
           !wf_flag_in(standing, "isAttested") && wf_flag_in(standing, "givesRsc") &&
           renew_lacks(renewal, "training-giving-rsc");
}

static void put_day(const struct renewal *renewal, json_t *model, const char *name, int64_t date)
{
    wf_put_text(model, name, date != 0 ? wf_day(renewal->page->web.locale, (wf_date)date) : "");
}

void renew_show(struct renewal *renewal, const char *name, const char *title)
{
    unsigned usual = page_has_problems(renewal->page) ? 422 : 200;
    json_t *model = renewal->visit.model;
    wf_put_flag(model, "renews", true);
    wf_put_text(model, "path", renewal->path);
    wf_put_text(model, "list_url", renewal->path);
    wf_put_text(model, "item_field", "entry");
    wf_put_flag(model, "has_new_language", renewal->has_new_language);
    page_show_status(renewal->page, renewal->status ? renewal->status : usual, name, title,
                     json_incref(model));
}

/* Takes the model. */
static void show(struct renewal *renewal, const char *name, json_t *model)
{
    (void)json_object_update_new(renewal->visit.model, model);
    renew_show(renewal, name,
               wf_flag_in(renewal->standing, "isReturn") ? TEXT_RENEW_RETURN_TITLE
                                                         : TEXT_RENEW_TITLE);
}

/* ---- what is owed ---- */

/* "" for nothing. */
static void put_money(const struct renewal *renewal, json_t *model, const char *name, int64_t minor)
{
    const char *currency = gateway_edition(renewal->page->gateway, renewal->association)->currency;
    wf_put_text(model, name, minor > 0 ? wf_money(renewal->page->web.locale, currency, minor) : "");
}

static void put_need(const struct renewal *renewal, json_t *model, const char *name,
                     const char *requirement)
{
    if (need_of(renewal, requirement))
        wf_put(model, name, json_pack("{s:b}", "is_met", !renew_lacks(renewal, requirement)));
}

static void put_account(const struct renewal *renewal, json_t *model)
{
    const json_t *account = json_object_get(renewal->standing, "account"),
                 *check = json_object_get(renewal->standing, "returnedCheck");
    put_money(renewal, model, "amount", wf_number_in(renewal->standing, "feeMinor"));
    put_money(renewal, model, "to_pay", wf_number_in(renewal->standing, "toPayMinor"));
    put_money(renewal, model, "credit", wf_number_in(account, "creditMinor"));
    put_money(renewal, model, "debt", wf_number_in(account, "debtMinor"));
    put_money(renewal, model, "check_amount", wf_number_in(check, "amount"));
    put_day(renewal, model, "check_day", wf_number_in(check, "on"));
}

/* Returns a list of one fee: what an open renewal or return still lacks, plus any debt.  It goes to the account as
 * one payment, and the account divides it among its charges. */
json_t *renew_fees_owed(const struct renewal *renewal)
{
    int64_t total = wf_number_in(renewal->standing, "toPayMinor"),
            debt = wf_required_number(json_object_get(renewal->standing, "account"), "debtMinor");
    bool is_return = total > debt && wf_flag_in(renewal->standing, "isReturn");
    const char *name = debt > 0    ? TEXT_RENEW_FEE_WITH_DEBT
                       : is_return ? TEXT_RENEW_FEE_RETURN
                       : wf_number_in(renewal->standing, "due") < renewal->today
                           ? TEXT_RENEW_FEE_LATE
                           : TEXT_RENEW_FEE;
    return page_keep(renewal->page,
                     json_pack("[o]", pay_fee(is_return ? "FEE_REINSTATEMENT" : "FEE_RENEWAL",
                                              wf_in(renewal->page->web.locale, name), total)));
}

json_t *renew_card_fees(const struct renewal *renewal)
{
    json_t *fees = renew_fees_owed(renewal);
    return pay_is_offered(renewal->page, fees) ? fees : NULL;
}

static void put_paying(const struct renewal *renewal, json_t *model)
{
    const struct wf_paying *paying =
        &gateway_branding(renewal->page->gateway, renewal->association)->paying;
    g_auto(GStrv) texts = g_strsplit(paying->text, "\n", 0);
    const json_t *by_card = renew_card_fees(renewal);
    bool has_other_way =
        renew_lacks(renewal, "renewal-fee") && (paying->text[0] || paying->link[0]);
    put_money(renewal, model, "by_card", by_card ? pay_total(by_card) : 0);
    wf_put(model, "invoice",
           invoice_offer(renewal->page, renew_person(renewal), wf_text_in(renewal->person, "name"),
                         "", renew_fees_owed(renewal)));
    wf_put_flag(model, "tells_of_joining",
                by_card || has_other_way || !renew_lacks(renewal, "renewal-fee"));
    if (!has_other_way)
        return;
    json_t *lines = json_array();
    for (char **text = texts; *text; text++)
        wf_append(lines, json_string(*text));
    wf_put(model, "paying", json_pack("{s:o s:s}", "lines", lines, "pay_link", paying->link));
}

/* Adds to the model of a need how its notice stands.  True if that waits for an answer. */
static bool put_notice(json_t *model, const char *name, const json_t *notice)
{
    json_t *need = json_object_get(model, name);
    bool waits = wf_flag_in(notice, "waits"), holds = wf_flag_in(notice, "holds");
    if (need)
        (void)json_object_update_new(
            need, json_pack("{s:b s:b s:b}", "is_refused", notice && !waits, "holds", holds,
                            "was_on_time", wf_flag_in(notice, "costsMoreNow")));
    return waits;
}

static void put_notices(const struct renewal *renewal, json_t *model)
{
    const json_t *standing = renewal->standing;
    bool fee_waits = put_notice(model, "fee", json_object_get(standing, "feeNotice")),
         member_waits = put_notice(model, "membership", json_object_get(standing, "memberNotice"));
    wf_put_flag(model, "notice_waits", fee_waits || member_waits);
    wf_put_flag(model, "takes_notice", takes_notice(renewal));
    wf_put_flag(model, "needs_notice", wf_flag_in(standing, "needsNotice"));
    wf_put_text(model, "join_link",
                gateway_branding(renewal->page->gateway, renewal->association)->paying.join_link);
}

/* Adds a row for each requirement of hours that applies, and "lacks_training" if that is among what is short.  Figures
 * in other units than hundredths of an hour are scaled by 100 for wf_hundredths(). */
static void put_hours_needed(const struct renewal *renewal, json_t *model)
{
    const struct wf_value rules[] = {{"training", TEXT_RENEW_ALL_TRAINING},
                                     {"training-diversity", import_topic_name(IMPORT_DIVERSITY)},
                                     {"training-giving-rsc", import_topic_name(IMPORT_PROVIDING)},
                                     {"rsc", import_topic_name(IMPORT_SUPERVISION)},
                                     {"rsc-months", TEXT_RENEW_MONTHS}};
    json_t *rows = json_array();
    bool lacks_training = false, provider_waits = false;
    for (size_t i = 0; i < G_N_ELEMENTS(rules); i++) {
        const json_t *need = need_of(renewal, rules[i].name);
        bool is_hours = strcmp(wf_text_in(need, "unit"), "hour-hundredths") == 0;
        int64_t scale = is_hours ? 1 : 100;
        int64_t have = MIN(wf_number_in(need, "have"), wf_number_in(need, "needed"));
        bool is_provider = strcmp(wf_text_in(need, "unit"), "yes") == 0;
        bool is_rsc = g_str_has_prefix(rules[i].name, "rsc"),
             lacks = renew_lacks(renewal, rules[i].name), waits = wf_flag_in(need, "waits");
        provider_waits |= waits;
        lacks_training |= lacks && !is_rsc;
        if (need)
            wf_append(rows, json_pack("{s:s s:s s:s s:b s:b}", "label",
                                      wf_in(renewal->page->web.locale,
                                            is_provider ? TEXT_RENEW_PROVIDER : rules[i].value),
                                      "have", wf_hundredths(scale * have, "", ""), "needed",
                                      wf_hundredths(scale * wf_number_in(need, "needed"), "", ""),
                                      "is_met", !lacks, "waits", waits));
    }
    wf_put(model, "hours_needed", rows);
    wf_put_flag(model, "lacks_training", lacks_training);
    wf_put_flag(model, "provider_waits", provider_waits);
}

static void put_endorsements(const struct renewal *renewal, json_t *model)
{
    const json_t *endorsements = json_object_get(renewal->standing, "endorsements");
    const struct wf_edition *edition =
        gateway_edition(renewal->page->gateway, renewal->association);
    json_t *titles = json_array(), *lapsed = json_array();
    FOR_EACH_IN (one, endorsements) {
        bool is_being_renewed =
            wf_flag_in(one, "isDue") ||
            (wf_flag_in(renewal->standing, "isReturn") && !wf_flag_in(one, "isArchived"));
        if (is_being_renewed || wf_flag_in(one, "isMissed"))
            wf_append(is_being_renewed ? titles : lapsed,
                      json_string(wf_category_title(edition, (int)wf_number_in(one, "category"),
                                                    (int)wf_number_in(one, "ageLine"))));
    }
    wf_put(model, "endorsements", titles);
    wf_put(model, "lapsed", lapsed);
}

json_t *renew_held_model(const struct renewal *renewal, const json_t *one)
{
    const struct wf_edition *edition =
        gateway_edition(renewal->page->gateway, renewal->association);
    int category = (int)wf_number_in(one, "category"), line = (int)wf_number_in(one, "ageLine");
    return json_pack("{s:s s:o s:b}", "title", wf_category_title(edition, category, line), "code",
                     json_sprintf("%s-%s", wf_category_code(category), wf_age_line_code(line)),
                     "is_active", wf_flag_in(one, "isActive"));
}

const struct registry_entry *renew_entry_of(const struct renewal *renewal, const json_t *one)
{
    return registry_entry_held(renewal->page, renew_person(renewal),
                               (int)wf_number_in(one, "category"),
                               (int)wf_number_in(one, "ageLine"));
}

static void put_held(const struct renewal *renewal, json_t *model)
{
    const json_t *endorsements = json_object_get(renewal->standing, "endorsements");
    json_t *credentials = json_array(), *emerging = json_array();
    FOR_EACH_IN (one, endorsements) {
        if (wf_flag_in(one, "isActive") &&
            registry_shown(renew_entry_of(renewal, one)) == WF_SHOWN_ACTIVE)
            wf_append(credentials, renew_held_model(renewal, one));
        if (wf_flag_in(one, "isEmerging"))
            wf_append(emerging, renew_held_model(renewal, one));
    }
    wf_put(model, "emerging", emerging);
    wf_put(model, "credentials", credentials);
    wf_put_flag(model, "is_inactive", !ANY_IN(one, endorsements, wf_flag_in(one, "isActive")));
    wf_put_flag(model, "has_spare", ANY_IN(one, endorsements, wf_flag_in(one, "mayGiveUp")));
}

static void put_signing(const struct renewal *renewal, json_t *model)
{
    const struct wf_material *code = gateway_text_to_sign(renewal->page, WF_MATERIAL_ETHICS);
    wf_put(model, "code", code ? gateway_ethics(renewal->page, code, 3) : NULL);
    wf_put_text(model, "version", code ? code->name : "");
    wf_put_flag(model, "awaits_code", !code && renew_lacks(renewal, "code-of-ethics"));
    wf_put_flag(model, "can_send", renew_can_send(renewal));
    wf_put_flag(model, "can_correct", renew_can_correct(renewal));
    wf_put_flag(model, "has_boxes", has_boxes(renewal));
    wf_put_flag(model, "lacks_form", wf_flag_in(renewal->standing, "lacksForm"));
    wf_put_flag(model, "lacks_ethics", renew_can_sign_code(renewal));
    wf_put_flag(model, "lacks_statement", renew_lacks(renewal, "no-sanction"));
    wf_put_flag(model, "supervises",
                renewal->page->web.has_form ? page_field(renewal->page, "supervises")[0] != '\0'
                                            : wf_flag_in(renewal->standing, "givesRsc"));
}

static void put_dates(const struct renewal *renewal, json_t *model)
{
    int64_t due = wf_number_in(renewal->standing, "due"),
            opens = wf_number_in(renewal->standing, "opensOn");
    put_day(renewal, model, "due", due);
    put_day(renewal, model, due < renewal->today ? "late_until" : "finish_by",
            wf_number_in(renewal->standing, "finishBy"));
    put_day(renewal, model, "missed_until", wf_number_in(renewal->standing, "missedUntil"));
    put_day(renewal, model, "opens", opens > renewal->today ? opens : 0);
    put_day(renewal, model, "hours_from", wf_number_in(renewal->standing, "hoursFrom"));
    int64_t hours_until = wf_number_in(renewal->standing, "hoursUntil");
    put_day(renewal, model, "hours_until", hours_until);
    wf_put_flag(model, "are_hours_over", hours_until != 0 && hours_until < renewal->today);
    put_day(renewal, model, "member_through", wf_number_in(renewal->standing, "memberThrough"));
}

static bool is_leaving(const struct renewal *renewal)
{
    return wf_flag_in(json_object_get(renewal->standing, "planned"), "sparesRenewal");
}

/* A change that staff entered ahead of its day.  Its kind names the member that has the day. */
static void put_planned(const struct renewal *renewal, json_t *model)
{
    const json_t *planned = json_object_get(renewal->standing, "planned");
    wf_put_flag(model, "is_leaving", is_leaving(renewal));
    put_day(renewal, model, "planned_until", wf_number_in(planned, "until"));
    if (planned)
        put_day(renewal, model, page_format(renewal->page, "%s_on", wf_text_in(planned, "change")),
                wf_number_in(planned, "on"));
}

/* Adds the steps and the link for applying again, as in the letter about a lapse, if the standing gives steps. */
static void put_applying(const struct renewal *renewal, json_t *model)
{
    json_t *steps = json_object_get(json_object_get(renewal->standing, "steps"),
                                    wf_language_known(renewal->page->web.locale));
    if (!steps)
        return;
    g_autofree char *person = g_uri_escape_string(strchr(renewal->link.id, '~') + 1, NULL, FALSE);
    json_t *applying = json_pack("{s:O}", "steps", steps);
    wf_put_formatted(
        applying, "portal",
        gateway_branding(renewal->page->gateway, renewal->association)->contact.new_application_url,
        {"person", person});
    wf_put(model, "applying", applying);
}

/* A missed renewal that is partly done leads the page, since finishing it spares them a reinstatement. */
static void put_missed(const struct renewal *renewal, json_t *model)
{
    const json_t *part = json_object_get(renewal->standing, "missedPart");
    json_t *items = json_object_get(part, wf_language_known(renewal->page->web.locale));
    if (json_array_size(items) == 0 || renewal->has_applied)
        return;
    wf_put(model, "missed", json_pack("{s:O}", "items", items));
    put_money(renewal, model, "missed_paid", wf_number_in(part, "paidMinor"));
}

/* Sets one flag "next_...", for the step that the page opens with.  Paying and joining share a section. */
static void put_next_step(const struct renewal *renewal, json_t *model)
{
    const char *step = wf_text_in(renewal->standing, "next");
    bool is_owed = strcmp(step, "pay") == 0 || strcmp(step, "join") == 0;
    wf_put_flag(model, page_format(renewal->page, "next_%s", is_owed ? "owed" : step),
                is_open(renewal));
}

void renew_show_overview(struct renewal *renewal)
{
    if (!renewal->standing || !renewal->association) {
        show(renewal, "message.html",
             gateway_message(&renewal->page->frame, TEXT_RENEW_TITLE, TEXT_RENEW_RELOAD, NULL));
        return;
    }
    /* renew_lead_back() puts "done" into the query.  "?done=sent" sets the flag "done_sent", and so on. */
    g_autofree char *done = g_strconcat("done_", page_field(renewal->page, "done"), NULL);
    json_t *model =
        json_pack("{s:s s:b s:b s:b s:b}", "name", wf_text_in(renewal->person, "name"), "is_open",
                  is_open(renewal), "is_return", wf_flag_in(renewal->standing, "isReturn"),
                  "is_attested", wf_flag_in(renewal->standing, "isAttested"), done, true);
    wf_put_flag(model, "is_waiting", wf_flag_in(renewal->standing, "isWaiting"));
    wf_put_flag(model, "has_lapsed", wf_flag_in(renewal->standing, "hasLapsed"));
    wf_put_flag(model, "signature_waits", wf_number_in(renewal->standing, "doubtedSince") != 0);
    wf_put_flag(model, "has_applied", renewal->has_applied);
    if (gateway_branding(renewal->page->gateway, renewal->association)->has_own_pages)
        wf_put_text(model, "home", page_format(renewal->page, "/my/%s", renewal->association->id));
    put_dates(renewal, model);
    put_planned(renewal, model);
    put_endorsements(renewal, model);
    put_held(renewal, model);
    put_applying(renewal, model);
    put_missed(renewal, model);
    put_hours_needed(renewal, model);
    wf_put_flag(model, "has_period",
                !is_leaving(renewal) && renew_hours_from(renewal) != 0 &&
                    renew_hours_from(renewal) <= renewal->today);
    wf_put(model, "lists", renew_lists(renewal));
    put_signing(renewal, model);
    put_need(renewal, model, "fee", "renewal-fee");
    put_paying(renewal, model);
    put_account(renewal, model);
    put_need(renewal, model, "membership", "membership");
    put_need(renewal, model, "audit", "audit");
    put_notices(renewal, model);
    wf_put_flag(model, "has_confirmations",
                need_of(renewal, "renewal-fee") || need_of(renewal, "membership") ||
                    need_of(renewal, "audit"));
    put_next_step(renewal, model);
    show(renewal, "renew.html", model);
}

/* ---- asking for a link ---- */

void renew_show_request(struct renewal *renewal)
{
    const char *chosen = renewal->association ? renewal->association->id : "";
    json_t *associations = gateway_served(renewal->page);
    FOR_EACH_IN (one, associations) {
        wf_put_flag(one, "is_chosen",
                    json_array_size(associations) == 1 ||
                        strcmp(wf_text_in(one, "id"), chosen) == 0);
    }
    bool is_sent = strcmp(page_field(renewal->page, "done"), "link") == 0;
    json_t *model =
        json_pack("{s:o s:b s:b s:b}", "associations", associations, "is_unknown",
                  renewal->status == 404, "has_ended", renewal->status == 410, "is_sent", is_sent);
    wf_put_flag(model, "is_incomplete", gateway_may_serve_more(renewal->page->gateway));
    if (is_sent)
        wf_put_text(model, "mail_delay", page_mail_delay(renewal->page, PAGE_PUBLIC_LINK));
    renewal->page->frame.quiet = renewal->path[0] != '\0';
    show(renewal, "renew_request.html", model);
}
