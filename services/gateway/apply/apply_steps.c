/* The smaller pages of an application: signing, fees, messages to the coordinator ("notices"), checking and
 * submitting, changing the category, withdrawing, and the exam.  Each page function opens the application, which
 * loads it into visit.model; on a POST it sends events to intake; and it ends by showing its template.  That last
 * step also follows a successful POST, where the redirect of apply_done() has already answered the request. */
#include "apply_trainings.h"

#include "pay.h"
#include "renew_ethics.h"
#include "wf_labels.h"
#include "wf_locale.h"

#include "apply_texts.def"

enum { NOTE_MAX = 2000, UNFOLDED_MAX = 5, HEADING_LEVEL = 3, CATCH_UP_TRIES = 50 };

static bool lacks(const struct visit *visit, const char *code)
{
    const json_t *requirement = apply_requirement(visit, code);
    return requirement && !wf_flag_in(requirement, "met");
}

static const char *read_note(struct page *page, bool is_needed)
{
    return is_needed || page_field(page, "note")[0]
               ? page_required(page, "note", NOTE_MAX, TEXT_WRITE_NOTE)
               : "";
}

/* Sends the coordinator a message about `topic`.  With `ends`, it takes the earlier message back instead. */
static bool give_notice(struct visit *visit, const char *topic, const char *note, bool ends)
{
    json_t *data = json_pack("{s:s s:b}", "topic", topic, "ends", ends);
    wf_put_optional(data, "note", note);
    return apply_send(visit, NOTICE_GIVEN, data);
}

/* A second message replaces one that the coordinator has not answered, so the form starts with that text. */
static void offer_waiting_note(struct visit *visit)
{
    const json_t *notice = json_object_get(visit->model, "notice");
    const char *waiting_note = wf_flag_in(notice, "answered") ? "" : wf_text_in(notice, "note");
    apply_merge(visit, json_pack("{s:s*}", "note", waiting_note[0] ? waiting_note : NULL));
    wf_put_text(visit->model, "typed_note", waiting_note);
}

/* ---- signing ---- */

/* The checkbox carries the version that was shown. */
static void check_box(struct page *page, const struct wf_material *text, const char *unchecked,
                      const char *changed)
{
    const char *field = wf_material_kind_code(text->kind), *shown = page_field(page, field);
    if (strcmp(shown, text->name) != 0)
        page_problem(page, field, shown[0] ? changed : unchecked);
}

static const struct wf_material *owed_text(struct visit *visit, enum wf_material_kind kind,
                                           const char *requirement)
{
    return wf_flag_in(visit->model, "can_edit") && lacks(visit, requirement)
               ? gateway_text_to_sign(visit->page, kind)
               : NULL;
}

static json_t *signature(struct visit *visit, const struct wf_material *text)
{
    return json_pack("{s:s s:s}", "version", text->name, "signedOn",
                     apply_iso(visit, visit->today));
}

/* The statement is about the person, and reaches the application through renewal.  This waits a moment for that, so
 * that the next page does not ask for it again. */
static bool sign_statement(struct visit *visit)
{
    struct page *page = visit->page;
    const char *person = wf_text_in(visit->person, "id");
    apply_act_as(visit, person);
    if (!apply_act(visit, (struct page_call){.message = WF_MESSAGE_NO_SANCTION_ATTESTED,
                                             .to = page_format(page, "intake/person/%s", person),
                                             .data = json_pack("{s:s s:s}", "association",
                                                               visit->association->id, "attestedOn",
                                                               apply_iso(visit, visit->today))}))
        return false;
    apply_act_as(visit, wf_text_in(visit->model, "applicant"));
    const json_t *file = visit->model;
    const char *to = page_format(page, "intake/application/%s", wf_text_in(file, "id"));
    for (unsigned n = 1; n < CATCH_UP_TRIES && wf_flag_in(file, "owes_statement"); n++) {
        struct page_call call = {.message = WF_MESSAGE_OWN_FILE_ASKED,
                                 .to = to,
                                 .data = json_object(),
                                 .number = n,
                                 .delay = n};
        file = page_query(page, &call)->json;
    }
    return true;
}

static bool sign(struct visit *visit, const struct wf_material *code,
                 const struct wf_material *agreement)
{
    bool owes_statement = wf_flag_in(visit->model, "owes_statement");
    if (owes_statement && !page_field(visit->page, "statement")[0])
        page_problem(visit->page, "statement", TEXT_CHECK_STATEMENT);
    if (code)
        check_box(visit->page, code, TEXT_CHECK_ETHICS, TEXT_ETHICS_CHANGED);
    if (agreement)
        check_box(visit->page, agreement, TEXT_CHECK_AGREEMENT, TEXT_AGREEMENT_CHANGED);
    return !page_has_problems(visit->page) &&
           (!code || apply_send(visit, ETHICS_SIGNED, signature(visit, code))) &&
           (!agreement || apply_send(visit, AGREEMENT_SIGNED, signature(visit, agreement))) &&
           (!owes_statement || sign_statement(visit));
}

/* The text that the applicant signed, or NULL if it is not known.  Staff enter a signature on paper under the
 * version in force, which cannot be the signed text if it was published after that day. */
static const struct wf_material *signed_text(struct visit *visit, enum wf_material_kind kind,
                                             const char *version, const char *day)
{
    const struct wf_material *text = wf_ethics_signed(gateway_materials(visit->page->gateway), kind,
                                                      visit->association->id, version);
    if (wf_material_is_withheld(gateway_materials(visit->page->gateway), text,
                                visit->association->id, visit->page->web.now))
        return NULL;
    return text && wf_day_to_look_up(day) >= gateway_published_on(visit->page, text) ? text : NULL;
}

void apply_sign(struct page *page)
{
    struct visit visit;
    if (!apply_open_file(page, &visit))
        return;
    json_t *model = visit.model;
    /* A sanction can come and go after the submission, so the statement needs no draft. */
    bool owes_statement = wf_flag_in(model, "owes_statement");
    if (!owes_statement && !apply_require_draft(&visit))
        return;
    const struct wf_material *code = owed_text(&visit, WF_MATERIAL_ETHICS, "code-of-ethics");
    const struct wf_material *agreement = owed_text(&visit, WF_MATERIAL_AGREEMENT, "agreement");
    if (page->web.is_post && sign(&visit, code, agreement))
        apply_done(&visit, "?after=sign", TEXT_SIGNED_NOW);
    apply_add_section(&visit, "sign");
    wf_put_flag(model, "has_ethics", apply_requirement(&visit, "code-of-ethics"));
    wf_put_flag(model, "has_agreement", apply_requirement(&visit, "agreement"));
    wf_put_flag(model, "awaits_ethics",
                wf_flag_in(apply_requirement(&visit, "code-of-ethics"), "is_withheld"));
    wf_put_flag(model, "awaits_agreement",
                wf_flag_in(apply_requirement(&visit, "agreement"), "is_withheld"));
    wf_put_flag(model, "owes_ethics", code);
    wf_put_flag(model, "owes_agreement", agreement);
    wf_put_flag(model, "can_sign", code || agreement || owes_statement);
    wf_put_text(model, "texts_of", visit.association->id);
    if (!code)
        code = signed_text(&visit, WF_MATERIAL_ETHICS, wf_text_in(model, "signed_ethics"),
                           wf_text_in(model, "ethicsOn"));
    if (!agreement)
        agreement =
            signed_text(&visit, WF_MATERIAL_AGREEMENT, wf_text_in(model, "signed_agreement"),
                        wf_text_in(model, "agreementOn"));
    wf_put(model, "ethics_text", code ? gateway_ethics(page, code, HEADING_LEVEL) : NULL);
    wf_put(model, "agreement_text",
           agreement ? gateway_ethics(page, agreement, HEADING_LEVEL) : NULL);
    apply_show(&visit, "apply_sign.html", TEXT_TASK_SIGN);
}

/* ---- fees, and other things that the coordinator confirms ---- */

/* The requirement "processing-fee" is met by a payment of the kind FEE_PROCESSING. */
static const char *fee_kind(struct page *page, const json_t *requirement)
{
    const char *code = wf_text_in(requirement, "code");
    return page_format(page, "FEE_%s",
                       page_own(page, g_ascii_strup(code, (gssize)strcspn(code, "-"))));
}

json_t *apply_fees_owed(struct page *page, const json_t *file)
{
    json_t *unpaid = page_keep(page, json_array());
    FOR_EACH_IN (one, json_object_get(file, "requirements")) {
        if (wf_number_in(one, "unpaid") > 0)
            wf_append(unpaid, pay_fee(fee_kind(page, one),
                                      wf_in(page->web.locale,
                                            wf_label("requirement", wf_text_in(one, "code"), "")),
                                      wf_number_in(one, "unpaid")));
    }
    return unpaid;
}

void apply_fees(struct page *page)
{
    struct visit visit;
    if (!apply_open_draft(page, &visit))
        return;
    const json_t *all = json_object_get(visit.model, "requirements");
    const char *currency = wf_required_text(visit.model, "currency"), *locale = page->web.locale;
    json_t *fees = json_array(), *unpaid = apply_fees_owed(page, visit.model);
    FOR_EACH_IN (one, all) {
        int64_t covered = wf_number_in(one, "covered");
        if (wf_number_in(one, "cost") == 0)
            continue;
        wf_put_text(one, "label",
                    apply_in(&visit, wf_label("requirement", wf_text_in(one, "code"), "")));
        wf_put_text(one, "amount", wf_money(locale, currency, wf_number_in(one, "cost")));
        if (wf_number_in(one, "paidBack") > 0)
            wf_put_text(one, "paid_back",
                        wf_money(locale, currency, wf_number_in(one, "paidBack")));
        wf_put_text(one, "scholarship", covered ? wf_money(locale, currency, covered) : "");
        (void)json_array_append(fees, one);
    }
    bool takes_cards = pay_is_offered(page, unpaid);
    if (page->web.is_post && takes_cards)
        pay_begin(page, wf_text_in(visit.person, "id"), wf_text_in(visit.model, "id"), unpaid,
                  currency);
    else if (page->web.is_post)
        apply_done(&visit, "/fees", NULL);
    wf_put_flag(visit.model, "takes_cards", takes_cards);
    apply_add_section(&visit, "fees");
    wf_put(visit.model, "fees", fees);
    wf_put_text(visit.model, "owed", wf_money(locale, currency, pay_total(unpaid)));
    wf_put(visit.model, "invoice",
           invoice_offer(page, wf_text_in(visit.person, "id"), wf_text_in(visit.person, "name"),
                         wf_text_in(visit.model, "id"), unpaid));
    wf_put_text(visit.model, "pay_text", page->frame.branding->paying.text);
    wf_put_text(visit.model, "pay_link", page->frame.branding->paying.link);
    apply_show(&visit, "apply_fees.html", TEXT_TASK_FEES);
}

void apply_message(struct page *page)
{
    static const struct wf_value topics[] = {{"NOTICE_FEES", "fees"},
                                             {"NOTICE_MEMBERSHIP", "membership"},
                                             {"NOTICE_TRANSCRIPTS", "documents"},
                                             {"NOTICE_SUPERVISION", "rsc"},
                                             {"NOTICE_RATERS", "raters"}};
    struct visit visit;
    const struct wf_value *topic = topics;
    if (!apply_open_draft(page, &visit))
        return;
    while (topic < topics + G_N_ELEMENTS(topics) &&
           strcmp(topic->name, page_field(page, "topic")) != 0)
        topic++;
    if (topic == topics + G_N_ELEMENTS(topics)) {
        page_not_found(page);
        return;
    }
    bool ends = page_field(page, "ends")[0];
    bool is_question = strcmp(topic->value, "rsc") == 0 || strcmp(topic->value, "raters") == 0;
    apply_add_section(&visit, topic->value);
    offer_waiting_note(&visit);
    if (page->web.is_post &&
        give_notice(&visit, topic->name, ends ? "" : read_note(page, is_question), ends))
        apply_done(&visit, ends ? "" : page_format(page, "?after=%s", topic->value),
                   ends ? TEXT_NOTICE_TAKEN_BACK : TEXT_NOTICE_SENT);
    wf_put_flag(visit.model, page_format(page, "about_%s", topic->value), true);
    wf_put_flag(visit.model, "is_question", is_question);
    wf_put_text(visit.model, "website", page->frame.branding->contact.website);
    apply_show(&visit, "apply_message.html", wf_text_in(visit.model, "heading"));
}

/* ---- submitting ---- */

/* Sends the applicant's answer to the reviewers, if there is one, and then submits.  In that order, the reviewers
 * never see the application without it. */
static bool submit(struct visit *visit)
{
    const char *note = read_note(visit->page, false), *today = apply_iso(visit, visit->today);
    return (!note[0] || give_notice(visit, "NOTICE_ANSWER", note, false)) &&
           apply_send(visit, APPLICATION_SUBMITTED, json_pack("{s:s}", "submittedOn", today));
}

static json_t *by_kind(struct visit *visit, const json_t *entries)
{
    static const struct wf_value kinds[] = {{"education", TEXT_TASK_EDUCATION},
                                            {"work", TEXT_TASK_WORK},
                                            {"training", TEXT_TASK_TRAINING},
                                            {"rsc", TEXT_TASK_RSC}};
    json_t *groups = json_array();
    for (size_t n = 0; n < G_N_ELEMENTS(kinds); n++) {
        json_t *kept = THOSE_IN(entry, entries,
                                !wf_flag_in(entry, "dropped") &&
                                    strcmp(wf_text_in(entry, "kind_of_entry"), kinds[n].name) == 0);
        if (apply_is_short(visit) && json_array_size(kept) == 0) {
            json_decref(kept);
            continue;
        }
        /* A long list is folded before submitting, unless one of its entries needs a look. */
        bool folds = json_array_size(kept) > UNFOLDED_MAX && wf_flag_in(visit->model, "can_edit") &&
                     !ANY_IN(one, kept,
                             wf_text_in(one, "doubt")[0] || wf_flag_in(one, "is_repeated") ||
                                 json_object_get(one, "differs"));
        wf_append(groups, json_pack("{s:s s:s s:b s:i s:o}", "of", kinds[n].name, "group_title",
                                    apply_in(visit, kinds[n].value), "folds", folds, "count",
                                    (int)json_array_size(kept), "kept", kept));
    }
    return groups;
}

/* The page for checking and submitting a draft.  It also shows an application once it has been submitted. */
void apply_check(struct page *page)
{
    struct visit visit;
    if (!apply_open_file(page, &visit))
        return;
    json_t *model = visit.model;
    if (wf_required_flag(model, "is_portals") || !wf_flag_in(model, "is_kept") ||
        (page->web.is_post && !wf_required_flag(model, "can_edit"))) {
        apply_done(&visit, "", NULL);
        return;
    }
    if (page->web.is_post && submit(&visit))
        apply_done(&visit, "", TEXT_SUBMITTED_NOW);
    (void)apply_add_documents(&visit);
    const json_t *entries = apply_all_entries(&visit);
    if (wf_required_flag(model, "can_edit"))
        apply_compare_copies(&visit, entries);
    wf_put(model, "groups", by_kind(&visit, entries));
    apply_add_tasks(&visit);
    wf_put_flag(model, "shows_documents",
                !apply_is_short(&visit) ||
                    json_array_size(json_object_get(model, "documents")) > 0);
    wf_put_flag(model, "is_sent_back", json_object_get(model, "reasons"));
    wf_put_text(model, "typed_note", wf_text_in(model, "answer"));
    apply_show(&visit, "apply_check.html", TEXT_MY_APPLICATION);
}

void apply_category(struct page *page)
{
    struct visit visit;
    if (!apply_open_draft(page, &visit))
        return;
    json_auto_t *data = json_pack("{s:s}", "changedOn", apply_iso(&visit, visit.today));
    const json_t *all = json_object_get(visit.person, "applications");
    apply_merge(&visit, json_pack("{s:[s]}", "category", apply_category_code(&visit, visit.model)));
    for (size_t i = 0; page->web.is_post && i < json_array_size(all); i++) {
        const json_t *other = json_array_get(all, i);
        if (wf_required_flag(other, "is_open") &&
            strcmp(wf_text_in(other, "id"), wf_text_in(visit.model, "id")) != 0 &&
            strcmp(apply_category_code(&visit, other), page_field(page, "category")) == 0)
            page_problem(page, "category", TEXT_STARTED_BEFORE);
    }
    apply_check_standing(&visit);
    if (page->web.is_post && apply_read_category(&visit, data) &&
        apply_send(&visit, APPLICATION_CATEGORY_CHANGED, json_incref(data)))
        apply_done(&visit, "", TEXT_CATEGORY_SAVED);
    apply_fill(page, "category", apply_category_code(&visit, visit.model));
    wf_put(visit.model, "categories", apply_categories(&visit));
    apply_show(&visit, "apply_category.html", TEXT_CHANGE_CATEGORY);
}

/* ---- afterward ---- */

void apply_withdraw(struct page *page)
{
    struct visit visit;
    if (!apply_open_file(page, &visit))
        return;
    if (!wf_required_flag(visit.model, "is_open") || wf_required_flag(visit.model, "is_portals") ||
        (page->web.is_post && apply_send(&visit, APPLICATION_WITHDRAWN, json_object())))
        apply_done(&visit, "", NULL);
    apply_add_raters(&visit);
    apply_show(&visit, "apply_withdraw.html", TEXT_WITHDRAW);
}

/* Requests a retake of each part of the exam that is owed.  It then sends the coordinator a message with the day,
 * because no portal books the sitting.  What is in the box stays above the day, since it may ask for an accommodation. */
static bool ask_for_retake(struct visit *visit, const json_t *exam)
{
    static const char *const owed[] = {[1] = "owes_one", [2] = "owes_two"};
    struct page *page = visit->page;
    wf_date sitting = page_date_field(page, "sitting", page_days(page, WF_COMING));
    if (page_has_problems(page))
        return false;
    const char *wish = page_format_text(page, apply_in(visit, TEXT_RETAKE_NOTE),
                                        {"date", wf_day(page->web.locale, sitting)});
    const char *note =
        page_field(page, "note")[0]
            ? page_required(page, "note", NOTE_MAX - strlen(wish) - 1, TEXT_WRITE_NOTE)
            : "";
    for (unsigned part = 1; part < G_N_ELEMENTS(owed); part++) {
        if (page_has_problems(page) ||
            (wf_flag_in(exam, owed[part]) &&
             !apply_act(visit, (struct page_call){
                                   .message = WF_MESSAGE_RETAKE_REQUESTED,
                                   .data = json_pack("{s:i s:s s:s}", "part", (int)part,
                                                     "requestedOn", apply_iso(visit, visit->today),
                                                     "sittingOn", apply_iso(visit, sitting)),
                                   .number = part})))
            return false;
    }
    return give_notice(visit, "NOTICE_EXAM", page_join(page, note, "\n", wish), false);
}

/* Also sends the message in the box, if it is new. */
static bool appeal_result(struct visit *visit, const json_t *exam, const char *kind)
{
    const char *note = read_note(visit->page, false);
    const char *id = wf_text_in(exam, json_object_get(exam, "appealId") ? "appealId" : "examId");
    return apply_send(visit, APPEAL_REQUESTED,
                      json_pack("{s:s s:s s:s}", "examId", id, "kind", kind, "requestedOn",
                                apply_iso(visit, visit->today))) &&
           (!note[0] || strcmp(note, wf_text_in(visit->model, "typed_note")) == 0 ||
            give_notice(visit, "NOTICE_EXAM", note, false));
}

void apply_exam(struct page *page)
{
    struct visit visit;
    if (!apply_open_file(page, &visit))
        return;
    json_t *exam = json_object_get(visit.model, "exam");
    const char *appeal = page_field(page, "appeal"), *sitting = page_field(page, "sitting");
    bool retakes = page_field(page, "retake")[0];
    /* Only its own button asks for a retake.  After the others, the day stays in its box. */
    const char *back =
        !retakes &&
                wf_typed_day(sitting, page_days(page, WF_ANY_DAY), NULL).verdict == WF_TYPED_GOOD
            ? page_format(page, "/exam?sitting=%s", sitting)
            : "/exam";
    wf_put(visit.model, "notice",
           json_incref(
               wf_array_find(json_object_get(visit.model, "notices"), "topic", "NOTICE_EXAM")));
    offer_waiting_note(&visit);
    if (!exam || wf_required_flag(visit.model, "is_portals"))
        apply_done(&visit, "", NULL);
    else if (page->web.is_post && appeal[0] && appeal_result(&visit, exam, appeal))
        apply_done(&visit, back, TEXT_APPEAL_SENT);
    else if (page->web.is_post && !appeal[0] &&
             (retakes ? ask_for_retake(&visit, exam)
                      : give_notice(&visit, "NOTICE_EXAM", read_note(page, true), false)))
        apply_done(&visit, back, TEXT_NOTICE_SENT);
    wf_put_flag(visit.model, page_format(page, "step_%s", wf_text_in(exam, "step")), true);
    apply_show(&visit, "apply_exam.html", TEXT_EXAM);
}
