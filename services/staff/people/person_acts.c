/* What a coordinator enters by hand about one person, and how it is undone. */
#include "people.h"

#include "import_acts.h"
#include "wf_json.h"

#include "people_texts.def"

struct act;
struct acting {
    struct page *page;
    const struct act *act;
    const json_t *person;
    unsigned sent;
    bool has_changed; /* one of its events was news to the record */
    const char *done; /* what the page says then */
};

struct act {
    const char *name; /* in the address, and of its section in the template */
    const char *title, *logged, *done;
    bool (*send)(struct acting *acting); /* true: it went through */
    enum wf_message message;
    const char *member, *value; /* of the event: see `send` */
    bool needs_reason;
    const char *undoes;
};

static const struct page_answer *send_call(struct acting *acting, struct page_call call)
{
    const struct page_answer *answer = people_act(acting->page, acting->page->id, call);
    acting->has_changed |= !answer->is_unchanged;
    return answer;
}

static bool send_event(struct acting *acting, enum wf_message message, json_t *data)
{
    struct page_call call = {.message = message, .data = data, .number = acting->sent++};
    return send_call(acting, call)->is_ok;
}

static const char *date_in(struct page *page, const char *field)
{
    return people_iso(page, page_date_field(page, field));
}

static int32_t amount_in(struct page *page)
{
    int32_t hundredths = import_hundredths(page_field(page, "amount"));
    if (hundredths == 0)
        page_problem(page, "amount", TEXT_ENTER_AMOUNT);
    return hundredths;
}

static json_t *kind_json(const json_t *endorsement)
{
    Endorse__V1__CategoryChanged kind = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    kind.category = (Endorse__V1__Category)people_int(endorsement, "category");
    kind.age_line = (Endorse__V1__AgeLine)people_int(endorsement, "ageLine");
    return wf_json_write(&kind.base);
}

/* ---- facts ---- */

static bool send_contact(struct acting *acting)
{
    struct page *page = acting->page;
    const char *name = page_required(page, "name", PEOPLE_NAME_MAX, TEXT_ENTER_NAME);
    const char *email = page_field(page, "email");
    if ((email[0] || wf_text_in(acting->person, "email")[0]) && !wf_email_is_valid(email))
        page_problem(page, "email", TEXT_ENTER_EMAIL);
    return send_event(acting, WF_MESSAGE_PERSON_NAME_CHANGED,
                      json_pack("{s:s}", "displayName", name)) &&
           (!email[0] || send_event(acting, WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                                    json_pack("{s:s}", "email", email)));
}

/* Renewal keeps the latest date that was ever verified, so an earlier one is sent as an expiration. */
static bool send_membership(struct acting *acting)
{
    struct page *page = acting->page;
    wf_date until = page_date_field(page, "until");
    if (until != WF_NO_DATE && until < people_int(acting->person, "memberUntil"))
        return send_event(acting, WF_MESSAGE_MEMBERSHIP_EXPIRED,
                          json_pack("{s:s}", "expiredOn", people_iso(page, until + 1)));
    return send_event(acting, WF_MESSAGE_MEMBERSHIP_VERIFIED,
                      json_pack("{s:s}", "untilOn", people_iso(page, until)));
}

static bool send_payment(struct acting *acting)
{
    struct page *page = acting->page;
    int32_t amount = amount_in(page);
    bool is_return = strcmp(page_field(page, "fee"), "reinstatement") == 0;
    json_t *data = json_pack("{s:s s:s s:i s:s s:s}", "paymentId", page->web.form_id, "kind",
                             is_return ? "FEE_REINSTATEMENT" : "FEE_RENEWAL", "amountMinor", amount,
                             "currency", wf_policy_edition(page->policy, page->today)->currency,
                             "paidOn", date_in(page, "on"));
    const struct page_answer *answer = send_call(
        acting, (struct page_call){.message = WF_MESSAGE_STANDING_FEE_PAID, .data = data});
    if (strcmp(answer->reason, "paid-already") == 0) {
        acting->has_changed = true;
        acting->done = TEXT_PAID_TWICE;
    }
    return answer->is_ok;
}

static void read_supervisor(struct page *page, struct import_row *row)
{
    const char *problem = NULL;
    const char *id = people_supervisor(page, page_field(page, "supervisor"), &problem);
    if (id && !id[0])
        page_problem(page, "supervisor", problem);
    (void)g_strlcpy(row->provider_id, id ? id : "", sizeof row->provider_id);
}

static bool send_hours(struct acting *acting)
{
    struct page *page = acting->page;
    struct import_row row = {.topic = import_topic_read(page_field(page, "topic"))};
    struct import_act event;
    if (row.topic == IMPORT_NO_TOPIC)
        page_problem(page, "topic", TEXT_CHOOSE_TOPIC);
    row.hundredths = amount_in(page);
    row.on = page_date_field(page, "on");
    row.until = page_field(page, "until")[0] ? page_date_field(page, "until") : row.on;
    if (row.topic >= IMPORT_SUPERVISION && page_field(page, "supervisor")[0])
        read_supervisor(page, &row);
    if (page_has_problems(page) || page_is_waiting(page))
        return false;
    import_act_fill(&event, &row, IMPORT_PART_FACT, &(struct import_terms){.kind = IMPORT_HOURS});
    event.payload.hours.activity_id = (char *)page->web.form_id;
    return send_call(acting,
                     (struct page_call){.message = event.message, .payload = &event.payload.base})
        ->is_ok;
}

/* ---- a renewal or a return on paper ---- */

static bool send_signatures(struct acting *acting, const char *on)
{
    struct page *page = acting->page;
    bool has_ethics = page_field(page, "ethics")[0],
         has_statement = page_field(page, "statement")[0];
    if (!has_ethics && !has_statement && !page_field(page, "endorsement")[0] &&
        !page_field(page, "request")[0])
        page_problem(page, "parts", TEXT_CHOOSE_PARTS);
    if (has_ethics && !send_event(acting, WF_MESSAGE_RENEWAL_ETHICS_SIGNED,
                                  json_pack("{s:s s:s}", "version", "paper", "signedOn", on)))
        return false;
    if (has_statement &&
        !send_event(acting, WF_MESSAGE_NO_SANCTION_ATTESTED, json_pack("{s:s}", "attestedOn", on)))
        return false;
    return !page_has_problems(page);
}

/* A form that is short of hours is kept, and the person's page says what it lacks. */
static bool is_form_kept(const struct page_answer *answer)
{
    return answer->is_ok || g_str_has_suffix(answer->reason, "-short") ||
           strcmp(answer->reason, "rsc-spread") == 0;
}

static bool send_renewal(struct acting *acting)
{
    struct page *page = acting->page;
    const json_t *kinds = page_fields(page, "endorsement");
    const char *on = date_in(page, "on");
    bool is_kept = send_signatures(acting, on);
    for (unsigned i = 0; is_kept && i < json_array_size(kinds); i++) {
        struct page_call call = {
            .message = WF_MESSAGE_RENEWAL_SUBMITTED, .number = i, .is_optional = true};
        call.data = kind_json(people_kind_read(page, json_string_value(json_array_get(kinds, i))));
        wf_put_text(call.data, "submittedOn", on);
        wf_put_flag(call.data, "givesRsc", page_field(page, "supervises")[0]);
        const struct page_answer *answer = send_call(acting, call);
        is_kept = is_form_kept(answer);
        if (!is_kept && answer->has_come)
            page_problem(page, NULL, answer->text);
    }
    return is_kept;
}

static bool send_return(struct acting *acting)
{
    const char *on = date_in(acting->page, "on");
    if (page_field(acting->page, "request")[0] &&
        !send_event(acting, WF_MESSAGE_REINSTATEMENT_REQUESTED,
                    json_pack("{s:s}", "requestedOn", on)))
        return false;
    return send_signatures(acting, on);
}

/* ---- changes of status, and undoing ---- */

/* `member` is the event's date. */
static bool send_dated(struct acting *acting)
{
    return send_event(acting, acting->act->message,
                      json_pack("{s:s}", acting->act->member, date_in(acting->page, "on")));
}

static bool holds_endorsement(const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    for (size_t i = 0; i < json_array_size(held); i++) {
        if (people_int(json_array_get(held, i), "status") != PEOPLE_STATUS(ARCHIVED))
            return true;
    }
    return false;
}

/* A sanction is known by its date, so reporting it again does not take a lift back. */
static bool send_sanction(struct acting *acting)
{
    struct page *page = acting->page;
    const json_t *sanctions = json_object_get(acting->person, "sanctions");
    const char *lifted = "";
    if (!holds_endorsement(acting->person))
        acting->done = TEXT_DONE_SANCTION_ALONE;
    if (!send_dated(acting))
        return false;
    for (size_t i = 0; !acting->has_changed && i < json_array_size(sanctions); i++) {
        const json_t *one = json_array_get(sanctions, i);
        if (people_int(one, "on") == page_date_field(page, "on"))
            lifted = people_day(page, one, "liftedOn");
    }
    if (lifted[0])
        page_problem(page, "on", page_say(page, TEXT_SANCTION_LIFTED_BEFORE, {"lifted", lifted}));
    return true;
}

static bool send_lift(struct acting *acting)
{
    if (!send_dated(acting))
        return false;
    if (!acting->has_changed)
        page_problem(acting->page, "on", TEXT_LIFTED_BEFORE);
    return true;
}

static bool send_leave(struct acting *acting)
{
    const char *from = date_in(acting->page, "on");
    return send_event(
        acting, WF_MESSAGE_LEAVE_STARTED,
        json_pack("{s:s s:s}", "fromOn", from, "untilOn", date_in(acting->page, "until")));
}

static bool send_audit(struct acting *acting)
{
    struct page *page = acting->page;
    bool is_satisfied =
        strcmp(page_required(page, "result", WF_ID_MAX, TEXT_CHOOSE_RESULT), "satisfied") == 0;
    return send_event(acting, WF_MESSAGE_AUDIT_ANSWERED,
                      json_pack("{s:b s:s}", "satisfied", is_satisfied, "answeredOn",
                                people_iso(page, page->today)));
}

static bool send_plain(struct acting *acting)
{
    return send_event(acting, acting->act->message, NULL);
}

static bool send_link(struct acting *acting)
{
    struct page *page = acting->page;
    if (!wf_text_in(acting->person, "email")[0])
        page_problem(page, NULL, TEXT_NO_EMAIL);
    acting->has_changed = true;
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_RENEWAL_LINK_WANTED,
                                              .data = json_object(),
                                              .to = page_format(page, "renewal/standing/%s~%s",
                                                                page->association, page->id)})
        ->is_ok;
}

/* `member` says what is undone: `value`, or else the entry that the form names. */
static bool send_undo(struct acting *acting)
{
    const struct act *act = acting->act;
    const char *what = act->value ? act->value : page_field(acting->page, "entry");
    return send_event(
        acting, act->message,
        act->member ? json_pack("{s:s s:s}", act->member, what, "reason", TEXT_SEE_RECORD) : NULL);
}

static bool send_undo_form(struct acting *acting)
{
    json_t *data = kind_json(people_kind_read(acting->page, page_field(acting->page, "entry")));
    wf_put_text(data, "reason", TEXT_SEE_RECORD);
    return send_event(acting, WF_MESSAGE_RENEWAL_WITHDRAWN, data);
}

#define ACT(name, WORD, ...)                                                                       \
    {                                                                                              \
        name, TEXT_ACT_##WORD, TEXT_RECORD_##WORD, TEXT_DONE_##WORD, __VA_ARGS__                   \
    }
#define UNDO(name, WORD, send, message, member, value)                                             \
    {                                                                                              \
        name, TEXT_UNDO_##WORD, TEXT_UNDID_##WORD, TEXT_UNDONE, send, message, member, value,      \
            true, TEXT_RECORD_##WORD                                                               \
    }

static const struct act acts[] = {
    ACT("contact", CONTACT, .send = send_contact, .needs_reason = true),
    ACT("membership", MEMBERSHIP, .send = send_membership),
    ACT("payment", PAYMENT, .send = send_payment),
    ACT("hours", HOURS, .send = send_hours),
    ACT("renewal", RENEWAL, .send = send_renewal),
    ACT("return", RETURN, .send = send_return),
    ACT("link", LINK, .send = send_link),
    ACT("audit", AUDIT, .send = send_audit),
    ACT("accept-signature", ACCEPT, send_plain, WF_MESSAGE_RENEWAL_SIGNATURE_ACCEPTED,
        .needs_reason = true),
    ACT("refuse-signature", REFUSE, send_plain, WF_MESSAGE_RENEWAL_SIGNATURE_REFUSED,
        .needs_reason = true),
    ACT("leave", LEAVE, .send = send_leave),
    ACT("retirement", RETIREMENT, send_dated, WF_MESSAGE_RETIRED, .member = "on"),
    ACT("sanction", SANCTION, send_sanction, WF_MESSAGE_SANCTION_REPORTED, "reportedOn",
        .needs_reason = true),
    ACT("lift", LIFT, send_lift, WF_MESSAGE_SANCTION_LIFTED, "liftedOn", .needs_reason = true),
    UNDO("undo-sanction", SANCTION, send_undo, WF_MESSAGE_STANDING_CHANGE_WITHDRAWN, "change",
         "CHANGE_SANCTION"),
    UNDO("undo-lift", LIFT, send_undo, WF_MESSAGE_STANDING_CHANGE_WITHDRAWN, "change",
         "CHANGE_LIFT"),
    UNDO("undo-leave", LEAVE, send_undo, WF_MESSAGE_STANDING_CHANGE_WITHDRAWN, "change",
         "CHANGE_LEAVE"),
    UNDO("undo-retirement", RETIREMENT, send_undo, WF_MESSAGE_STANDING_CHANGE_WITHDRAWN, "change",
         "CHANGE_RETIREMENT"),
    UNDO("undo-payment", PAYMENT, send_undo, WF_MESSAGE_STANDING_FEE_WITHDRAWN, "paymentId", NULL),
    UNDO("undo-hours", HOURS, send_undo, WF_MESSAGE_ACTIVITY_WITHDRAWN, "activityId", NULL),
    UNDO("undo-waiver", WAIVE, send_undo, WF_MESSAGE_STANDING_EXCEPTION_WITHDRAWN, "exceptionId",
         NULL),
    UNDO("undo-extension", EXTEND, send_undo, WF_MESSAGE_STANDING_EXTENSION_WITHDRAWN, NULL, NULL),
    UNDO("undo-renewal", RENEWAL, send_undo_form, WF_MESSAGE_RENEWAL_WITHDRAWN, NULL, NULL),
};

/* ---- the form ---- */

/* Where one form covers all endorsements, only the first is offered. */
static json_t *forms_model(struct page *page, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    json_t *forms = json_array();
    bool is_each = wf_flag_in(person, "hasFormEach");
    for (size_t i = 0; i < json_array_size(held) && (is_each || json_array_size(forms) == 0); i++) {
        const json_t *one = json_array_get(held, i);
        if (wf_flag_in(one, "isDue"))
            (void)json_array_append_new(
                forms, json_pack("{s:s s:s}", "kind",
                                 people_kind(page, people_int(one, "category"),
                                             people_int(one, "ageLine")),
                                 "endorsement", is_each ? people_title(page, one) : ""));
    }
    return forms;
}

static void show_form(struct page *page, const struct act *act, const json_t *person)
{
    const json_t *needs = json_object_get(person, "needs"),
                 *fee = json_object_get(needs, "renewal-fee");
    int64_t owed = wf_number_in(fee, "needed") - wf_number_in(fee, "have");
    json_t *model = people_row_model(page, person), *topics = json_array();
    for (enum import_topic topic = IMPORT_TRAINING; topic < IMPORT_TOPIC_COUNT; topic++)
        (void)json_array_append_new(topics, json_string(import_topic_name(topic)));
    (void)json_object_update_new(model, json_pack("{s:o s:o s:b s:s}", "topics", topics, "forms",
                                                  forms_model(page, person), "narrow", true,
                                                  "heading", act->title));
    wf_put_flag(model, g_strdelimit((char *)page_format(page, "is_%s", act->name), "-", '_'), true);
    wf_put_flag(model, "needs_reason", act->needs_reason);
    wf_put_flag(model, "undoes_change", act->value != NULL);
    wf_put_flag(model, "has_standing", holds_endorsement(person));
    wf_put_flag(model, "has_portal", wf_flag_in(person, "hasPortal"));
    wf_put_flag(model, "is_inactive", people_int(person, "due") == 0);
    wf_put_flag(model, "needs_statement", json_object_get(needs, "no-sanction") != NULL);
    wf_put_text(model, "version", wf_text_in(json_object_get(person, "signature"), "version"));
    wf_put_text(model, "entry", page_field(page, "entry"));
    wf_put_text(model, "member_until", people_day(page, person, "memberUntil"));
    wf_put_text(model, "typed_name", wf_text_in(person, "name"));
    wf_put_text(model, "typed_email", wf_text_in(person, "email"));
    wf_put_text(model, "typed_on", act->send == send_hours ? "" : people_iso(page, page->today));
    wf_put_text(model, "typed_amount",
                act->send == send_payment && owed > 0 ? wf_hundredths(owed, "", "") : "");
    page_show(page, "people_act.html", act->title, model);
}

/* Returns what to tell the coordinator, or NULL if the form is to be shown again. */
static const char *carry_out(struct page *page, const struct act *act, const json_t *person)
{
    struct acting acting = {.page = page, .act = act, .person = person, .done = act->done};
    const char *reason = act->needs_reason ? staff_reason(page) : NULL;
    staff_record(page,
                 &(struct staff_record_entry){.what = act->logged,
                                              .about = page_format(page, "person/%s", page->id),
                                              .reason = reason,
                                              .undoes = act->undoes});
    if (!act->send(&acting))
        return NULL;
    if (acting.has_changed)
        return acting.done;
    staff_record_result(page, TEXT_UNCHANGED);
    return page_has_problems(page) ? NULL : TEXT_UNCHANGED;
}

void person_act_page(struct page *page)
{
    const struct act *act = acts, *end = acts + G_N_ELEMENTS(acts);
    const json_t *person = people_one(page, page->id);
    while (act < end && strcmp(act->name, page->second_id) != 0)
        act++;
    if (json_object_get(person, "joinedTo")) /* this record passes the act on */
        person = people_one(page, wf_text_in(person, "joinedTo"));
    if (!person)
        return;
    const char *done = act != end && page->web.is_post ? carry_out(page, act, person) : NULL;
    if (act == end)
        page_not_found(page);
    else if (done)
        page_done(page, staff_url(page, "/people/%s", wf_text_in(person, "id")), done);
    else
        show_form(page, act, person);
}
