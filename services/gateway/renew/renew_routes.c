/* The routes under /renew, where endorsed people renew through a mailed link, without signing in.  The link names a
 * "standing", "<association>~<person>", which holds all of that person's endorsements there.  renew_open() checks
 * the link, and reads the person and their hours from intake and the standing from renewal, into a struct renewal.
 * Signing and sending becomes a series of "facts" for the standing, which are the events that a portal would send.
 * A page function runs again when its answers have arrived (page.h), so NULL or false can mean "not yet". */
#include "renew.h"

#include "http_guard.h"
#include "pay.h"
#include "registry_pages.h"
#include "renew_ethics.h"
#include "wf_json.h"
#include "wf_language.h"
#include "wf_people.h"
#include "wf_slice.h"

#include "endorse/v1/internal.pb-c.h"

#include "renew_texts.def"

enum { CATCH_UP_TRIES = 50, SHARERS_MAX = 4 /* people with one address */, FACT_ARENA = 4096 };

const char *renew_person(const struct renewal *renewal)
{
    return strchr(renewal->link.id, '~') + 1;
}

void renew_start(struct gateway *gateway)
{
    static struct page_style style;
    style = gateway_style;
    style.restores_choices = true;
    gateway->renew_site = (struct page_site){.style = &style,
                                             .worker = gateway->worker,
                                             .http = gateway->site.http,
                                             .failed = gateway->site.failed,
                                             .is_secure = gateway->is_https};
    /* The IDs of supervisors' records come from this key. */
    memcpy(gateway->renew_site.key, gateway->site.key, sizeof gateway->site.key);
}

void renew_close(struct gateway *gateway)
{
    while (gateway->renew_site.pages.head)
        page_give_up(gateway->renew_site.pages.head->data);
}

void renew_serve(struct gateway *gateway, const struct wf_http_request *request,
                 const struct http_params *params, page_f *serve)
{
    /* A tab before the first pasted cell is an empty column. */
    gateway_serve_at(gateway, &gateway->renew_site, request, params, serve,
                     serve != serve_renew_paste);
}

void renew_admit_sheet(struct gateway *gateway, const struct http_params *params,
                       struct wf_http_slot *slot)
{
    struct wf_link link;
    if (!wf_renew_link_open(gateway->person_key, params->values[0], &link) ||
        wf_time_to_utc_date(wf_worker_now(gateway->worker)) > (wf_date)link.request) {
        slot->share = GATEWAY_PUBLIC;
        return;
    }
    slot->client = g_str_hash(link.id);
    slot->longest_body = HTTP_UPLOAD_MAX;
    slot->is_slow = true;
}

static void begin(struct renewal *renewal, struct page *page, const char *association)
{
    const struct wf_policy_book *book = page->gateway->policies;
    *renewal = (struct renewal){
        .page = page, .path = "", .association = wf_policy_association(book, association)};
    page->actor = "self"; /* intake's PERSON_SELF */
    page->frame.quiet = true;
    page->frame.style = "renew.css";
    gateway_page_for(page, renewal->association);
    if (gateway_lacks_rules(page->gateway, association)) /* the first answer counts */
        gateway_show_unread(page);
    if (renewal->association)
        renewal->today = wf_policy_local_date(book, renewal->association, page->web.now);
    renewal->visit = (struct visit){.page = page,
                                    .association = renewal->association,
                                    .today = renewal->today,
                                    .model = page_keep(page, json_object()),
                                    .renewal = renewal};
    /* For apply_id_for().  Hours count at every association, so a row has the same ID through any link. */
    wf_put_text(renewal->visit.model, "id", "renewal");
}

/* NULL while the answer has not come, and if its owner is away, which is then a problem of the form. */
static const struct page_answer *settled(struct renewal *renewal, const struct page_answer *answer)
{
    if (!gateway_is_unread(answer))
        return answer->has_come ? answer : NULL;
    renewal->status = 503;
    page_problem(renewal->page, "send", TEXT_RENEW_AWAY);
    return NULL;
}

static const struct page_answer *ask_people(struct renewal *renewal, const char *view,
                                            const char *name, const char *value)
{
    return settled(renewal, page_query(renewal->page,
                                       &(struct page_call){.message = WF_MESSAGE_PEOPLE_READ,
                                                           .to = "intake",
                                                           .data = json_pack("{s:s s:s}", "view",
                                                                             view, name, value),
                                                           .is_optional = true}));
}

const struct page_answer *renew_act(struct renewal *renewal, const char *id, struct page_call call)
{
    const struct wf_message_row *row = wf_message_row(call.message);
    call.to = page_format(renewal->page, "%s/%s/%s", wf_service_name(row->to), row->kind, id);
    call.is_optional = true;
    return settled(renewal, page_act(renewal->page, &call));
}

void renew_lead_back(struct renewal *renewal, const char *done)
{
    page_done(renewal->page, page_format(renewal->page, "%s?done=%s", renewal->path, done), NULL);
}

/* ---- a new link.  Known and unknown addresses get the same answer. ---- */

/* Asks renewal to mail a link, unless the limits on emails are used up.  The act's key changes once an hour, so no
 * one can fill a mailbox or a journal. */
static void mail_link(struct renewal *renewal, const char *standing)
{
    static const Endorse__V1__Empty nothing = ENDORSE__V1__EMPTY__INIT;
    struct page *page = renewal->page;
    if (gateway_take_link(page, NULL) || gateway_take(page, LIMIT_RESERVE, NULL, 1))
        (void)renew_act(
            renewal, standing,
            (struct page_call){
                .message = WF_MESSAGE_RENEWAL_LINK_WANTED,
                .payload = &nothing.base,
                .key = page_format(page, "link-%lld", (long long)(page->web.now / WF_HOUR))});
}

/* Counts the request against the limit on links, and leads to the page that says one was sent.  An unknown address
 * counts too, or the limit would reveal whom we know. */
static void lead_to_sent(struct renewal *renewal)
{
    if (page_has_problems(renewal->page))
        return;
    if (!gateway_take_link(renewal->page, NULL))
        page_show_status(renewal->page, 429, "links_limited.html", TEXT_RENEW_TITLE,
                         json_pack("{s:s}", "mail_delay", ""));
    else
        page_done(
            renewal->page,
            page_format(renewal->page, "/renew?done=link&association=%s", renewal->association->id),
            NULL);
}

static void mail_links(struct renewal *renewal, const char *email)
{
    const struct page_answer *found = ask_people(renewal, "ids", "find", email);
    const json_t *ids = found ? json_object_get(found->json, "rows") : NULL;
    for (size_t i = 0; i < MIN(json_array_size(ids), SHARERS_MAX); i++) {
        const char *standing = page_format(renewal->page, "%s~%s", renewal->association->id,
                                           json_string_value(json_array_get(ids, i)));
        if (wf_id_is_valid(standing))
            mail_link(renewal, standing);
    }
    lead_to_sent(renewal);
}

void serve_renew_request(struct page *page)
{
    struct renewal renewal;
    begin(&renewal, page, page_field(page, "association"));
    if (page->web.is_post && !renewal.association)
        page_problem(page, "association", TEXT_RENEW_CHOOSE_ASSOCIATION);
    const char *email = page->web.is_post ? page_address_field(page, "email") : "";
    if (page->web.is_post && renewal.association && !page_has_problems(page))
        mail_links(&renewal, email);
    renew_show_request(&renewal);
}

/* ---- opening a link ---- */

/* True if hours were just saved and the standing does not know them all yet.  They reach renewal a moment after the
 * person's record.  All of the period are checked, because those of a spreadsheet can overtake each other:
 * supervision first waits for its provider's record. */
static bool standing_lacks_new_hours(const struct renewal *renewal)
{
    const json_t *known = json_object_get(renewal->standing, "hoursKnown");
    return strcmp(page_field(renewal->page, "done"), "hours") == 0 &&
           (import_hours_lag(renewal->hours, known) ||
            ANY_IN(one, renewal->hours,
                   wf_number_in(one, "from") >= renew_hours_from(renewal) &&
                       !json_object_get(known, wf_text_in(one, "id"))));
}

/* Empties the standing if the person could return in two ways and already has an open application to return.  The
 * page then has nothing to send, since a request beside that application would ask for the fee again. */
static void hide_standing_if_applied(struct renewal *renewal)
{
    renewal->has_applied =
        wf_flag_in(renewal->standing, "hasTwoWays") && wf_text_in(renewal->person, "openReturn")[0];
    if (renewal->has_applied)
        renewal->standing = page_keep(renewal->page, json_object());
}

static bool read_standing(struct renewal *renewal)
{
    struct page_call call = {
        .message = WF_MESSAGE_RENEWAL_READ,
        .to = page_format(renewal->page, "renewal/standing/%s", renewal->link.id),
        .is_optional = true};
    const struct page_answer *answer = NULL;
    do {
        answer = settled(renewal, page_query(renewal->page, &call));
        renewal->standing = answer ? answer->json : NULL;
        call.delay = call.number; /* The tries take over a second in all. */
    } while (answer && standing_lacks_new_hours(renewal) && ++call.number < CATCH_UP_TRIES);
    renewal->is_unlisted = wf_flag_in(renewal->standing, "unlisted");
    hide_standing_if_applied(renewal);
    return answer != NULL;
}

static json_t *ask_slice(void *renewal, enum wf_message message, const char *to, json_t *arguments)
{
    const struct page_answer *answer = settled(
        renewal,
        page_query(((struct renewal *)renewal)->page,
                   &(struct page_call){
                       .message = message, .to = to, .data = arguments, .is_optional = true}));
    return answer ? answer->json : NULL;
}

static bool read_hours(struct renewal *renewal)
{
    renewal->hours = json_object_get(renewal->person, "hours");
    if (json_array_size(renewal->hours) > 0)
        renewal->hours = json_object_get(
            page_keep(renewal->page,
                      wf_slices_ask(ask_slice, renewal, WF_MESSAGE_PEOPLE_READ, "intake",
                                    json_pack("{s:s s:s}", "view", "hours", "person",
                                              renew_person(renewal)))),
            "rows");
    return renewal->hours != NULL;
}

static bool refuse_link(struct renewal *renewal, unsigned status)
{
    renewal->status = status;
    renew_show_request(renewal);
    return false;
}

/* Intake gives no address for someone who is erased, and none if it is damaged. */
static bool is_address_unread(const struct renewal *renewal)
{
    const struct gateway *gateway = renewal->page->gateway;
    struct wf_person_card card = {0};
    (void)g_strlcpy(card.id, renew_person(renewal), sizeof card.id);
    bool is_unread = gateway->intake.lost ||
                     wf_people_read(gateway->intake.store, gateway->person_key, &card, 1,
                                    &(struct wf_error){0}) ||
                     card.is_damaged;
    explicit_bzero(&card, sizeof card);
    return is_unread;
}

bool renew_open(struct page *page, struct renewal *renewal)
{
    const char *token = page->web.params.values[0];
    struct wf_link link = {0};
    bool is_ours = wf_renew_link_open(page->gateway->person_key, token, &link);
    begin(renewal, page, is_ours ? page_own(page, g_strndup(link.id, strcspn(link.id, "~"))) : "");
    renewal->link = link;
    renewal->visit.url = renewal->path = is_ours ? page_format(page, "/renew/%s", token) : "";
    if (!renewal->association)
        return refuse_link(renewal, 404);
    const struct page_answer *person = ask_people(renewal, "one", "person", renew_person(renewal));
    if (person && json_object_get(person->json, "joinedTo")) {
        (void)g_snprintf(renewal->link.id, sizeof renewal->link.id, "%s~%s",
                         renewal->association->id, wf_text_in(person->json, "joinedTo"));
        person = ask_people(renewal, "one", "person", renew_person(renewal));
    }
    if (!person)
        return false;
    renewal->person = person->json;
    const char *email = wf_text_in(person->json, "email");
    if (!email[0] && is_address_unread(renewal))
        gateway_show_unread(page);
    if (!email[0])
        return refuse_link(renewal, 404);
    if (page->web.is_post && page_field(page, "again")[0]) {
        mail_link(renewal, renewal->link.id);
        lead_to_sent(renewal);
        return false;
    }
    if (!wf_renew_link_is_valid(&link, email, page->web.now))
        return refuse_link(renewal, 410);
    bool has_email = wf_email_is_valid(wf_text_in(person->json, "email"));
    if (page->web.is_post)
        (void)gateway_allows(page, LIMIT_FORMS, has_email ? email : NULL, 1);
    renewal->has_new_language = has_email && gateway_share_language(page, person->json);
    return read_hours(renewal) && read_standing(renewal);
}

bool renew_ask_owed(struct page *page, const char **person, json_t **fees, wf_date *due)
{
    struct renewal renewal;
    begin(&renewal, page, page->frame.policy->id);
    const struct page_answer *found = ask_people(&renewal, "one", "person", *person);
    if (found && json_object_get(found->json, "joinedTo"))
        found =
            ask_people(&renewal, "one", "person", *person = wf_text_in(found->json, "joinedTo"));
    if (!found)
        return false;
    renewal.person = found->json;
    (void)g_snprintf(renewal.link.id, sizeof renewal.link.id, "%s~%s", renewal.association->id,
                     *person);
    if (!read_standing(&renewal))
        return false;
    *fees = renew_fees_owed(&renewal);
    *due = (wf_date)wf_number_in(renewal.standing, "due");
    return true;
}

json_t *renew_ask(void *renewal, enum wf_message owner, const char *view, json_t *arguments)
{
    wf_put_text(arguments, "view", view);
    return ask_slice(renewal, owner, "intake", arguments);
}

/* ---- signing and sending ---- */

/* Takes `data`, which is that of a portal's event, and appends it to `facts`.  It adds the association, and today's
 * date as `date_member` unless that is NULL. */
static void add_fact(const struct renewal *renewal, json_t *facts, enum wf_message message,
                     const char *date_member, json_t *data)
{
    if (date_member)
        wf_put(data, date_member, json_date(renewal->today));
    wf_put_text(data, "association", renewal->association->id);
    wf_append(facts, json_pack("{s:i s:o}", "message", (int)message, "data", data));
}

static void add_forms(const struct renewal *renewal, json_t *facts)
{
    const json_t *endorsements = json_object_get(renewal->standing, "endorsements");
    FOR_EACH_IN (one, endorsements) {
        Endorse__V1__RenewalSubmitted form = ENDORSE__V1__RENEWAL_SUBMITTED__INIT;
        form.category = (Endorse__V1__Category)wf_number_in(one, "category");
        form.age_line = (Endorse__V1__AgeLine)wf_number_in(one, "ageLine");
        form.gives_rsc = page_field(renewal->page, "supervises")[0] != '\0';
        if (!wf_flag_in(one, "isDue"))
            continue;
        add_fact(renewal, facts, WF_MESSAGE_RENEWAL_SUBMITTED, "submittedOn",
                 wf_json_write(&form.base));
        if (!wf_flag_in(renewal->standing, "hasFormEach") &&
            wf_number_in(one, "formOn") < wf_number_in(renewal->standing, "hoursFrom"))
            return; /* a first form covers all */
    }
}

static void pack_fact(const struct wf_message_row *row, const json_t *data,
                      struct wf_buffer *packed)
{
    struct wf_arena arena;
    struct wf_error error = {0};
    char path[WF_PATH_MAX];
    wf_arena_init(&arena, FACT_ARENA);
    const ProtobufCMessage *fact = wf_json_read(data, row->descriptor, &arena, path, &error);
    WF_ASSERT(fact); /* nothing in it was typed */
    wf_pack(fact, packed);
    wf_arena_fini(&arena);
}

/* Each waits for the one before it, since a refusal ends the renewal.  True: all are stored. */
static bool send_facts(struct renewal *renewal, const json_t *facts)
{
    for (size_t i = 0; i < json_array_size(facts); i++) {
        Endorse__V1__StandingFact fact = ENDORSE__V1__STANDING_FACT__INIT;
        const json_t *next = json_array_get(facts, i);
        const struct wf_message_row *row =
            wf_message_row((enum wf_message)wf_number_in(next, "message"));
        struct wf_buffer packed = {0};
        pack_fact(row, json_object_get(next, "data"), &packed);
        fact.type = row->type;
        fact.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
        const struct page_answer *answer = renew_act(
            renewal, renewal->link.id,
            (struct page_call){
                .message = WF_MESSAGE_STANDING_FACT, .payload = &fact.base, .number = (unsigned)i});
        wf_buffer_fini(&packed);
        if (answer && !answer->is_ok && strcmp(answer->reason, "already-renewed") != 0)
            page_problem(renewal->page, "send", TEXT_RENEW_REFUSED);
        if (!answer || page_has_problems(renewal->page))
            return false;
    }
    return true;
}

bool renew_send_fact(struct renewal *renewal, enum wf_message message, json_t *data)
{
    json_t *facts = page_keep(renewal->page, json_array());
    add_fact(renewal, facts, message, NULL, data);
    return send_facts(renewal, facts);
}

/* Adds a problem to the form if the box is needed and not checked.  Returns `is_needed`. */
static bool require_box(struct renewal *renewal, bool is_needed, const char *field,
                        const char *if_unchecked)
{
    if (is_needed && !page_field(renewal->page, field)[0])
        page_problem(renewal->page, field, if_unchecked);
    return is_needed;
}

/* Makes the renewal wait for whichever of its fee and membership the office has not entered.  This goes before the
 * form, since that may complete the renewal, and a notice would then be for the next.  A refusal only means that the
 * page was out of date.  False: not yet. */
static bool ask_to_wait(struct renewal *renewal)
{
    Endorse__V1__RenewalNotice notice = ENDORSE__V1__RENEWAL_NOTICE__INIT;
    notice.association = renewal->association->id;
    notice.about_fee = wf_flag_in(renewal->standing, "takesFeeNotice");
    notice.about_membership = wf_flag_in(renewal->standing, "takesMemberNotice");
    if (!notice.about_fee && !notice.about_membership)
        return true;
    struct page_call call = {.message = WF_MESSAGE_RENEWAL_NOTICE_GIVEN, .payload = &notice.base};
    return renew_act(renewal, renewal->link.id, call) != NULL;
}

static void send_renewal(struct renewal *renewal)
{
    json_t *facts = page_keep(renewal->page, json_array());
    const struct wf_material *code = gateway_text_to_sign(renewal->page, WF_MATERIAL_ETHICS);
    const char *version = code ? code->name : "";
    if (require_box(renewal, renew_can_sign_code(renewal), "ethics", TEXT_RENEW_SIGN_ETHICS))
        add_fact(renewal, facts, WF_MESSAGE_RENEWAL_ETHICS_SIGNED, "signedOn",
                 json_pack("{s:s}", "version", version));
    if (page_field(renewal->page, "ethics")[0] &&
        strcmp(page_field(renewal->page, "ethics"), version) != 0)
        page_problem(renewal->page, "ethics", TEXT_RENEW_NEW_ETHICS);
    if (require_box(renewal, renew_lacks(renewal, "no-sanction"), "statement",
                    TEXT_RENEW_SIGN_STATEMENT))
        add_fact(renewal, facts, WF_MESSAGE_NO_SANCTION_ATTESTED, "attestedOn", json_object());
    if (require_box(renewal, wf_flag_in(renewal->standing, "lacksForm"), "truth",
                    TEXT_RENEW_CONFIRM)) {
        if (wf_flag_in(renewal->standing, "isReturn"))
            add_fact(renewal, facts, WF_MESSAGE_REINSTATEMENT_REQUESTED, "requestedOn",
                     json_object());
        else
            add_forms(renewal, facts);
    }
    if (!page_has_problems(renewal->page) && ask_to_wait(renewal) && send_facts(renewal, facts))
        renew_lead_back(renewal, "sent");
}

/* Sends the form again, without the word that the person provides supervision. */
static void correct_form(struct renewal *renewal)
{
    json_t *facts = page_keep(renewal->page, json_array());
    if (renew_can_correct(renewal))
        add_forms(renewal, facts);
    if (send_facts(renewal, facts))
        renew_lead_back(renewal, "");
}

static void pay_by_card(struct renewal *renewal)
{
    json_t *fees = renew_card_fees(renewal);
    if (fees)
        pay_begin(renewal->page, renew_person(renewal), "", fees,
                  gateway_edition(renewal->page->gateway, renewal->association)->currency);
    else
        renew_lead_back(renewal, ""); /* it was paid in another tab */
}

void serve_renew(struct page *page)
{
    struct renewal renewal;
    bool is_posted = renew_open(page, &renewal) && page->web.is_post;
    if (is_posted && page_field(page, "remove")[0])
        renew_remove_hours(&renewal, page_field(page, "remove"));
    else if (is_posted && page_field(page, "pay")[0])
        pay_by_card(&renewal);
    else if (is_posted && page_field(page, "correct")[0])
        correct_form(&renewal);
    else if (is_posted && renew_can_send(&renewal))
        send_renewal(&renewal);
    else if (is_posted)
        renew_lead_back(&renewal, ""); /* sent twice, or too late: the page says which */
    renew_show_overview(&renewal);
}

/* ---- being listed on the registry ---- */

static void choose_listing(struct renewal *renewal, bool is_unlisted)
{
    if (renew_send_fact(
            renewal, WF_MESSAGE_REGISTRY_CHOSEN,
            json_pack("{s:s}", "choice", is_unlisted ? "REGISTRY_UNLISTED" : "REGISTRY_LISTED")))
        page_done(renewal->page, page_format(renewal->page, "%s/listing?done=1", renewal->path),
                  NULL);
}

void serve_renew_listing(struct page *page)
{
    struct renewal renewal;
    if (!renew_open(page, &renewal)) {
        renew_show_overview(&renewal);
        return;
    }
    if (page->web.is_post)
        choose_listing(&renewal, strcmp(page_field(page, "choice"), "listed") != 0);
    wf_put_text(renewal.visit.model, "name", wf_text_in(renewal.person, "name"));
    wf_put_flag(renewal.visit.model, "is_unlisted", renewal.is_unlisted);
    wf_put_flag(renewal.visit.model, "is_saved", page_field(page, "done")[0] != '\0');
    renew_show(&renewal, "renew_listing.html", TEXT_RENEW_LISTING);
}

void serve_renew_credential(struct page *page)
{
    struct renewal renewal;
    if (!renew_open(page, &renewal)) {
        renew_show_overview(&renewal);
        return;
    }
    registry_send_holders_copy(
        page, page_ask(page, WF_MESSAGE_PEOPLE_READ, "intake",
                       json_pack("{s:s s:s s:s}", "view", "credential", "person",
                                 renew_person(&renewal), "held", page_field(page, "held"))));
}
