/* A coordinator's decision on an application (a "file"): approve, ask for more information, or defer.  applications_decision()
 * shows the form, applications_check() has intake try the decision and shows the whole email, and applications_record() sends it.
 * Intake holds a decision for a while, during which applications_undo() takes it back.  After that it takes
 * applications_correction().
 *
 * The reviewers' form (applications_review.c) shares applications_fill_verdict() and applications_read_verdict().  In an act, "words" are
 * for the applicant, and "why" is the reason that stays with staff. */
#include "applications.h"

#include "endorse/v1/internal.pb-c.h"

#include "applications_texts.def"

enum decision { NO_DECISION, APPROVE, MORE, DEFER, DECISIONS }; /* as the protocol numbers them */
static const struct {
    const char *value, *name;
} decisions[DECISIONS] = {{"none", NULL},
                          {"approve", "DECISION_APPROVE"},
                          {"more", "DECISION_MORE_INFORMATION"},
                          {"defer", "DECISION_DEFER"}};

/* ---- the form ---- */

static enum decision decision_sent(struct page *page)
{
    for (enum decision decision = APPROVE; decision < DECISIONS; decision++) {
        if (strcmp(page_field(page, "decision"), decisions[decision].value) == 0)
            return decision;
    }
    return NO_DECISION;
}

/* Returns a new string with the code as the form offers it: "x-short" and "x-missing" become "x-question". An
 * earlier release had the same boxes under those codes. */
static json_t *as_offered(const json_t *code)
{
    const char *text = json_is_string(code) ? json_string_value(code) : "";
    if (!g_str_has_suffix(text, "-short") && !g_str_has_suffix(text, "-missing"))
        return json_string(text);
    return json_sprintf("%.*s-question", (int)(strrchr(text, '-') - text), text);
}

static json_t *reasons_among(const json_t *codes)
{
    json_t *reasons = applications_choices("about", "");
    FOR_EACH_IN (one, codes) {
        json_auto_t *code = as_offered(one);
        json_t *reason = staff_find(reasons, "value", code);
        if (reason)
            wf_put_flag(reason, "chosen", true);
    }
    return reasons;
}

void applications_fill_verdict(struct page *page, json_t *file)
{
    const json_t *last = page->web.is_post ? NULL : json_object_get(file, "last_form");
    wf_put_flag(file, decisions[wf_number_in(last, "decision") % DECISIONS].value, true);
    wf_put_text(file, "typed_why", wf_text_in(last, "why"));
    wf_put_text(file, "typed_words", wf_text_in(last, "words"));
    wf_put(file, "reasons", reasons_among(json_object_get(last, "reasons")));
}

json_t *applications_read_verdict(struct page *page, const json_t *file, const char *kind)
{
    enum decision decision = decision_sent(page);
    bool is_final = strcmp(kind, "FILE_DRAFT") != 0;
    const json_t *reasons = page_keep(page, reasons_among(page_fields(page, "about")));
    json_t *codes = json_array();
    for (size_t i = 0; decision != APPROVE && i < json_array_size(reasons); i++) {
        if (wf_flag_in(json_array_get(reasons, i), "chosen"))
            (void)json_array_append(codes, json_object_get(json_array_get(reasons, i), "value"));
    }
    if (is_final && decision == NO_DECISION)
        page_problem(page, "decision", TEXT_CHOOSE_DECISION);
    /* Raters are promised that only a deferral may tell of their ratings. */
    if (is_final && decision == MORE &&
        wf_flag_in(wf_array_find(reasons, "value", "reference-rating"), "chosen"))
        page_problem(page, "about", TEXT_RATINGS_ONLY_DEFER);
    if (is_final && decision == APPROVE && wf_flag_in(file, "has_against") &&
        !page_field(page, "read")[0])
        page_problem(page, "read", TEXT_CONFIRM_READ);
    return page_keep(page,
                     json_pack("{s:s s:s* s:o s:I}", "kind", kind, "decision",
                               decisions[decision].name, "reasons", codes, "seenMs",
                               (json_int_t)g_ascii_strtoll(page_field(page, "seen"), NULL, 10)));
}

static json_t *read_decision(struct page *page, const json_t *file, wf_date *answer_by)
{
    enum decision decision = decision_sent(page);
    json_t *act = applications_read_verdict(page, file, "FILE_DECIDE");
    *answer_by = 0;
    if (decision == MORE || decision == DEFER)
        wf_put_text(act, "words",
                    applications_prose(page, "words", APPLICATIONS_WORDS_MAX, TEXT_WRITE_WORDS));
    if (decision == MORE && page_field(page, "until")[0]) {
        *answer_by = page_date_field(page, "until", page_days(page, WF_COMING));
        if (*answer_by != WF_NO_DATE && *answer_by <= page->today)
            page_problem(page, "until", TEXT_CHOOSE_LATER);
        wf_put_text(act, "untilOn", staff_iso(page, *answer_by));
    }
    wf_put_text(act, "why", staff_reason(page));
    return act;
}

static void fill_from_reviews(struct page *page, json_t *file, const json_t *items)
{
    const json_t *reviews = json_object_get(file, "reviews");
    json_auto_t *topics = json_array();
    FOR_EACH_IN (review, reviews)
        (void)json_array_extend(topics, json_object_get(review, "topics"));
    wf_put(file, "reasons", reasons_among(topics));
    wf_put_text(file, "typed_words", applications_format_requests(page, items, reviews));
}

/* Notes whether the coordinator has rated, supervised, or advised the applicant.  False: there is no answer yet. */
static bool add_own_part(struct page *page, json_t *file)
{
    const json_t *conflict =
        staff_own_view(page, page->account, "conflict", json_pack("{s:s}", "file", page->id));
    wf_put_flag(file, "has_own_part", conflict && wf_required_flag(conflict, "isInvolved"));
    return conflict != NULL;
}

void applications_decision(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file)
        return;
    const json_t *approval =
        applications_part(page, json_pack("{s:s s:i}", "part", "trial", "decision", APPROVE));
    const json_t *items = applications_competencies(page);
    bool is_part_known = add_own_part(page, file);
    if (!applications_add_evidence(page, file) || !approval || !items || !is_part_known)
        return;
    applications_add_ratings(page, file); /* Only a reading shows which of them are lost. */
    applications_fill_verdict(page, file);
    if (!page->web.is_post && !wf_text_in(file, "typed_words")[0])
        fill_from_reviews(page, file, items);
    wf_put_text(file, "typed_reason", wf_text_in(file, "typed_why"));
    wf_put_text(file, "approval", applications_name("approval", wf_text_in(approval, "state")));
    wf_put_text(file, "refusal", wf_text_in(approval, "refusal"));
    wf_put_text(file, "stage_name", applications_stage_name(file));
    wf_put_flag(file, "is_early", staff_is(file, "stage", "review"));
    wf_put_flag(file, "has_form",
                wf_required_flag(file, "can_decide") ||
                    page->web.is_post); /* nothing typed is lost */
    wf_put_flag(file, "narrow", true);
    applications_show(page, "applications_decision.html", TEXT_DECISION, file);
}

/* ---- the email ---- */

/* The courier writes it as it will write the real one. */
static json_t *letter_model(struct page *page, const json_t *file, const json_t *letter)
{
    Endorse__V1__LetterPreview preview = ENDORSE__V1__LETTER_PREVIEW__INIT;
    json_t *values = json_object_get(letter, "arguments"), *value;
    Endorse__V1__MailArgument *arguments =
        g_new(Endorse__V1__MailArgument, json_object_size(values));
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    const char *name;
    mail.arguments = g_new(Endorse__V1__MailArgument *, json_object_size(values));
    json_object_foreach(values, name, value)
    {
        Endorse__V1__MailArgument *argument = &arguments[mail.n_arguments];
        endorse__v1__mail_argument__init(argument);
        argument->name = name;
        argument->value = json_string_value(value);
        mail.arguments[mail.n_arguments++] = argument;
    }
    mail.template_name = wf_text_in(letter, "template");
    mail.association = page->association;
    mail.to_person_id = mail.about_person_id = wf_text_in(file, "applicant_id");
    mail.has_no_portal = wf_flag_in(file, "by_hand") || wf_flag_in(file, "by_applicant");
    preview.name = preview.about_name = staff_name(page, mail.to_person_id);
    preview.application_id = page->id;
    const Endorse__V1__LetterShown *shown = staff_preview(page, &mail.base, &preview);
    g_free(mail.arguments);
    g_free(arguments);
    return json_pack("{s:s s:s}", "subject", shown ? shown->subject : "", "body",
                     shown ? shown->body : "");
}

/* `letter` is NULL if the decision has none. */
static void add_letter(struct page *page, json_t *file, const json_t *letter)
{
    if (letter)
        wf_put(file, "letter", letter_model(page, file, letter));
    wf_put_text(file, "applicant_email", staff_email(page, wf_text_in(file, "applicant_id")));
    wf_put_text(file, "letter_part", page_render(page, "applications_letter.html", file));
}

/* ---- check, record, undo ---- */

void applications_check(struct page *page)
{
    json_t *file = applications_open(page), *trial = NULL;
    wf_date answer_by = 0;
    if (!file)
        return;
    json_t *act = read_decision(page, file, &answer_by), *codes = json_object_get(act, "reasons");
    if (!page_has_problems(page))
        trial =
            applications_part(page, json_pack("{s:s s:i s:O s:i s:O}", "part", "trial", "decision",
                                              decision_sent(page), "reasons", codes, "answer_on",
                                              answer_by, "seen", json_object_get(act, "seenMs")));
    if (json_object_get(trial, "refusal"))
        page_problem(page, NULL, wf_text_in(trial, "refusal"));
    if (page_has_problems(page))
        applications_decision(page);
    if (page_has_problems(page) || !trial)
        return;
    json_t *letter = json_object_get(trial, "letter");
    if (letter)
        wf_put_optional(json_object_get(letter, "arguments"), "words", wf_text_in(act, "words"));
    add_letter(page, file, letter);
    wf_put(file, "reasons", reasons_among(codes));
    wf_put_flag(file, "has_reasons", json_array_size(codes) > 0);
    wf_put_text(file, "verdict", applications_name("decision", wf_number(decision_sent(page))));
    wf_put_text(file, "approval", applications_name("approval", wf_text_in(trial, "state")));
    wf_put_text(file, "answer_day", answer_by ? staff_day(page, answer_by) : "");
    wf_put_flag(file, "narrow", true);
    applications_show(page, "applications_check.html", TEXT_CHECK, file);
}

/* The file's page then says what is held, with the button that undoes it. */
void applications_record(struct page *page)
{
    const json_t *file = applications_open(page);
    wf_date answer_by = 0;
    if (!file)
        return;
    if (page_field(page, "confirmed")[0]) {
        json_t *act = read_decision(page, file, &answer_by);
        applications_log(page, (struct staff_record_entry){.what = TEXT_DID_DECIDE,
                                                           .reason = wf_text_in(act, "why")});
        if (applications_act(page, json_incref(act))) {
            page_done(page, applications_url(page, ""), NULL);
            return;
        }
    }
    if (!page_is_waiting(page))
        applications_decision(page);
}

void applications_undo(struct page *page)
{
    const json_t *file = applications_open(page);
    if (!file)
        return;
    bool is_review = wf_flag_in(json_object_get(file, "pending"), "is_review");
    const char *undone = wf_flag_in(file, "is_in_review") ? TEXT_DID_DECIDE : TEXT_DID_CORRECT;
    /* The review itself stays, so the Record does not show it as undone. */
    applications_log(
        page, is_review ? (struct staff_record_entry){.what = TEXT_DID_UNDO_REVIEWERS}
                        : (struct staff_record_entry){.what = TEXT_DID_UNDO, .undoes = undone});
    if (applications_act(
            page, json_pack("{s:s s:s}", "kind", "FILE_UNDO", "seenMs", page_field(page, "seen"))))
        page_done(page, applications_url(page, ""),
                  is_review ? TEXT_REVIEWERS_UNDONE : TEXT_UNDONE);
    else if (!page_is_waiting(page))
        applications_page(page);
}

static bool record_correction(struct page *page)
{
    const char *reason = staff_reason(page);
    applications_log(page, (struct staff_record_entry){.what = TEXT_DID_CORRECT, .reason = reason});
    return applications_act(page, json_pack("{s:s s:s s:s}", "kind", "FILE_RECALL", "why", reason,
                                            "seenMs", page_field(page, "seen")));
}

void applications_correction(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file)
        return;
    if (page->web.is_post && record_correction(page)) {
        page_done(page, applications_url(page, ""), NULL);
        return;
    }
    const json_t *trial =
        page_is_waiting(page) ? NULL : applications_part(page, json_pack("{s:s}", "part", "trial"));
    if (!trial || !add_own_part(page, file))
        return;
    add_letter(page, file, json_object_get(trial, "letter"));
    wf_put_text(file, "refusal", wf_text_in(trial, "refusal"));
    wf_put_flag(file, "stays_emerging", wf_flag_in(trial, "is_emerging"));
    wf_put_text(file, "state_name", applications_name("state", wf_required_text(file, "state")));
    wf_put_flag(file, "narrow", true);
    applications_show(page, "applications_correction.html", TEXT_CORRECTION, file);
}
