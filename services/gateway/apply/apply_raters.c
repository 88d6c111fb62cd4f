/* The pages on which an applicant names, reminds, and replaces raters, the people who give a reference rating.
 * apply_raters() lists each request with its state, and apply_rater() is the form.  A rater with a known name and
 * address keeps their record in intake, and anyone else gets a new one.  With each rater, the applicant chooses
 * whether to waive seeing the rating.  These pages show only what the applicant typed, never a rater's record or
 * answers. */
#include "apply.h"

#include "page_mail.h"
#include "wf_entry.h"
#include "wf_labels.h"
#include "wf_names.h"

#include "endorse/v1/events.pb-c.h"

#include "apply_texts.def"

static const struct rating_state {
    const char *code, *words, *tone;
} states[] = {{"RATING_REQUESTED", TEXT_RATING_ASKED, "waits"},
              {"RATING_OPENED", TEXT_RATING_ASKED, "waits"},
              {"RATING_COMPLETED", TEXT_RATING_IN, "met"},
              {"RATING_BOUNCED", TEXT_RATING_BOUNCED, "todo"},
              {"RATING_DECLINED", TEXT_RATING_DECLINED, "todo"},
              {"RATING_SILENT", TEXT_RATING_SILENT, "todo"},
              {"RATING_EXPIRED", TEXT_RATING_OLD, "todo"},
              {NULL, TEXT_RATING_UNCOUNTED, "todo"}};

/* Adds "rules", a row for each requirement about raters.  A role has the words of the form on which a rater is
 * named. */
static void add_rules(struct visit *visit)
{
    const json_t *all = json_object_get(visit->model, "requirements");
    json_t *rules = json_array();
    FOR_EACH_IN (one, all) {
        if (strcmp(wf_text_in(one, "unit"), "ratings") != 0)
            continue;
        json_t *choices = json_array();
        const char *joined = "";
        for (unsigned i = 0; i < endorse__v1__rater_role__descriptor.n_values; i++) {
            const ProtobufCEnumValue *role = &endorse__v1__rater_role__descriptor.values[i];
            const char *words = apply_in(visit, wf_label("role", role->name, ""));
            if (!(wf_number_in(one, "roles") >> role->value & 1))
                continue;
            wf_append(choices, json_string(words));
            joined = page_join(visit->page, joined, " / ", words);
        }
        if (joined[0])
            wf_put_formatted(one, "missing", apply_in(visit, TEXT_LACKS_ROLE), {"roles", joined});
        wf_put_flag(one, "is_role", joined[0]);
        wf_put_flag(one, "is_choice", json_array_size(choices) > 1);
        wf_put_flag(one, "is_endorsed", strcmp(wf_text_in(one, "code"), "endorsed-raters") == 0);
        wf_put(one, "choices", choices);
        wf_append(rules, json_incref(one));
    }
    wf_put_flag(visit->model, "has_rules_open", ANY_IN(one, rules, !wf_flag_in(one, "met")));
    wf_put(visit->model, "rules", rules);
}

void apply_add_raters(struct visit *visit)
{
    const json_t *raters = json_object_get(visit->model, "raters");
    add_rules(visit);
    FOR_EACH_IN (rater, raters) {
        const struct rating_state *state = states;
        /* A rating that is set aside, or whose state is not listed, gets the last row of `states`. */
        while (state->code && (wf_flag_in(rater, "set_aside") ||
                               strcmp(state->code, wf_text_in(rater, "state")) != 0))
            state++;
        if (wf_flag_in(rater, "is_erased"))
            wf_put_text(rater, "rater", apply_in(visit, TEXT_RATER_ERASED));
        wf_put_text(
            rater, "status",
            apply_in(visit, wf_flag_in(rater, "is_unsent") ? TEXT_RATING_UNSENT : state->words));
        wf_put_text(rater, "tone", state->tone);
        wf_put_text(rater, "role_words",
                    apply_in(visit, wf_label("role", wf_text_in(rater, "role"), "")));
        wf_put_flag(rater, "is_awaited", strcmp(state->tone, "waits") == 0);
        wf_put_flag(rater, "has_answered",
                    strcmp(wf_text_in(rater, "state"), "RATING_COMPLETED") == 0);
    }
    wf_put_flag(
        visit->model, "awaits_rating",
        ANY_IN(rater, raters, wf_flag_in(rater, "is_awaited") && !wf_flag_in(rater, "is_unsent")));
}

static bool open_raters(struct page *page, struct visit *visit)
{
    if (!apply_open_draft(page, visit))
        return false;
    apply_add_section(visit, "raters");
    apply_add_raters(visit);
    wf_put_text(visit->model, "questions_url",
                page_format(page, "/questions/%s/%s", visit->association->id,
                            apply_category_code(visit, visit->model)));
    wf_put_flag(visit->model, "has_requests_left", wf_number_in(visit->model, "requests_left") > 0);
    return true;
}

/* The pages name a rater by the number of their request, since an ID could tell whose record it is. */
static const json_t *rater_of(const struct visit *visit, const char *request)
{
    const json_t *raters = json_object_get(visit->model, "raters");
    return FIRST_IN(one, raters,
                    wf_number_in(one, "request") == g_ascii_strtoll(request, NULL, 10));
}

void apply_raters(struct page *page)
{
    struct visit visit;
    if (!open_raters(page, &visit))
        return;
    const json_t *rater = rater_of(&visit, page_field(page, "item"));
    const char *id = wf_text_in(rater, "raterId");
    bool reminds = page_field(page, "remind")[0];
    if (page->web.is_post && !rater)
        page_problem(page, "send", TEXT_NOT_TAKEN);
    else if (page->web.is_post &&
             (reminds ? apply_send(&visit, RATER_REMINDED, json_pack("{s:s}", "raterId", id))
                      : apply_send(&visit, WAIVER_CHOSEN,
                                   json_pack("{s:s s:b}", "raterId", id, "waived",
                                             strcmp(page_field(page, "waived"), "yes") == 0))))
        apply_done(&visit, "/raters", reminds ? TEXT_RATER_REMINDED : TEXT_WAIVER_SAVED);
    if (!page->web.is_post && wf_flag_in(visit.model, "awaits_rating"))
        wf_put_text(visit.model, "mail_delay", page_mail_letter_delay(page, "rating-request"));
    wf_put_flag(
        visit.model, "has_rating",
        ANY_IN(one, json_object_get(visit.model, "raters"), wf_flag_in(one, "has_answered")));
    apply_show(&visit, "apply_raters.html", TEXT_TASK_RATERS);
}

/* ---- naming one ---- */

/* Letter case and "+tags" lead to the same mailbox. */
static bool is_same_mailbox(struct page *page, const char *one, const char *other)
{
    const uint8_t *key = page->gateway->person_key;
    return wf_typed_address(other, NULL).verdict != WF_TYPED_PROBLEM &&
           strcmp(page_own(page, wf_watcher_id(key, one)),
                  page_own(page, wf_watcher_id(key, other))) == 0;
}

/* Whether this rater is already awaited or has answered.  It compares addresses, or names if `email` is NULL. */
static bool is_asked(struct visit *visit, const char *name, const char *email,
                     const json_t *replaced)
{
    const json_t *raters = json_object_get(visit->model, "raters");
    return ANY_IN(rater, raters,
                  rater != replaced &&
                      (wf_flag_in(rater, "is_awaited") || wf_flag_in(rater, "has_answered")) &&
                      (email ? is_same_mailbox(visit->page, email, wf_text_in(rater, "address"))
                             : wf_names_differ_only_in_titles(name, wf_text_in(rater, "rater"))));
}

/* Returns the ID of the person who has this name and address, "" if there is none, or NULL while the page waits.  A
 * known rater keeps their record, because their endorsements count.  Adds a problem if the rater is the applicant,
 * or has been asked already. */
static const char *recognize(struct visit *visit, const char *name, const char *email,
                             const json_t *replaced)
{
    struct page *page = visit->page;
    const json_t *known = apply_recognize(visit, name, email, wf_number_in(replaced, "request"));
    if (!known)
        return NULL;
    if (wf_flag_in(known, "is_applicants") ||
        is_same_mailbox(page, email, page->session->sign_in.email))
        page_problem(page, "email", TEXT_OWN_ADDRESS);
    else if (wf_names_differ_only_in_titles(name, wf_text_in(visit->person, "name")))
        page_problem(page, "name", TEXT_OWN_NAME);
    else if (wf_flag_in(known, "is_asked") || is_asked(visit, name, email, replaced))
        page_problem(page, "email", TEXT_ASKED_ALREADY);
    else if (is_asked(visit, name, NULL, replaced))
        page_problem(page, "name", TEXT_SAME_RATER);
    return wf_text_in(known, "person");
}

/* Whether the form leaves the name and the address as they were shown.  It then means the same record, which the
 * coordinator may have entered or corrected, and must not change it. */
static bool keeps_rater(struct page *page, const json_t *replaced)
{
    return replaced && !wf_flag_in(replaced, "is_erased") &&
           strcmp(page_field(page, "name"), wf_text_in(replaced, "rater")) == 0 &&
           strcmp(page_field(page, "email"), wf_text_in(replaced, "address")) == 0;
}

/* The rater's record is created only if intake would accept the request.  The applicant's waiver is
 * saved before the request, so that the rater never sees an outdated choice. */
static bool name_rater(struct visit *visit, const json_t *replaced)
{
    struct page *page = visit->page;
    bool keeps = keeps_rater(page, replaced);
    const char *name = keeps ? page_field(page, "name") : page_name_field(page, "name");
    const char *email = keeps ? page_field(page, "email") : page_address_field(page, "email");
    const char *role = page_field(page, "role");
    const char *waived = page_required(page, "waived", WF_ID_MAX, TEXT_CHOOSE_WAIVER);
    if (!wf_label("role", role, NULL))
        page_problem(page, "role", TEXT_CHOOSE_ROLE);
    if (page_has_problems(page))
        return false;
    const char *known =
        keeps ? wf_text_in(replaced, "raterId") : recognize(visit, name, email, replaced);
    if (!known || page_has_problems(page))
        return false;
    const char *id = known[0] ? known : apply_id_for(visit, name, email);
    json_auto_t *data =
        json_pack("{s:s s:s}", replaced ? "newRaterId" : "raterId", id, "role", role);
    wf_put_optional(data, "typedName", name);
    wf_put_optional(data, "typedEmail", email);
    const char *language = page_field(page, "language");
    if (strcmp(language, "en") == 0 || strcmp(language, "es") == 0)
        wf_put_text(data, "language", language);
    struct page_call call = {.message =
                                 replaced ? WF_MESSAGE_RATER_REPLACED : WF_MESSAGE_RATER_NAMED,
                             .data = json_copy(data),
                             .is_dry = true};
    if (replaced) {
        wf_put_text(data, "raterId", wf_text_in(replaced, "raterId"));
        wf_put_text(call.data, "raterId", wf_text_in(replaced, "raterId"));
    }
    return apply_act(visit, call) &&
           gateway_allows(page, LIMIT_REQUESTS, email[0] ? email : id, 1) &&
           gateway_allows(page, LIMIT_LETTERS, page->session->sign_in.email, 1) &&
           (known[0] || apply_add_person(visit, id, name, email)) &&
           apply_send(
               visit, WAIVER_CHOSEN,
               json_pack("{s:s s:b}", "raterId", id, "waived", strcmp(waived, "yes") == 0)) &&
           apply_act(visit, (struct page_call){.message = call.message, .data = json_copy(data)});
}

/* Whether the form names a rater who is already awaited, as when it is sent again after a cut connection. */
static bool is_repeat(struct visit *visit, const json_t *replaced)
{
    struct page *page = visit->page;
    const json_t *rater = keeps_rater(page, replaced)
                              ? replaced
                              : wf_array_find(json_object_get(visit->model, "raters"), "address",
                                              page_field(page, "email"));
    return wf_flag_in(rater, "is_awaited") &&
           strcmp(wf_text_in(rater, "rater"), page_field(page, "name")) == 0 &&
           strcmp(wf_text_in(rater, "role"), page_field(page, "role")) == 0 &&
           (!page_field(page, "item")[0] ||
            strcmp(wf_text_in(rater, "language"), page_field(page, "language")) == 0);
}

void apply_rater(struct page *page)
{
    struct visit visit;
    if (!open_raters(page, &visit))
        return;
    const json_t *replaced = rater_of(&visit, page_field(page, "item"));
    bool is_erased = wf_flag_in(replaced, "is_erased");
    bool is_correction = replaced && !is_erased && page_field(page, "correct")[0];
    if (page->web.is_post && is_repeat(&visit, replaced)) {
        apply_done(&visit, "/raters", TEXT_ASKED_BEFORE);
    } else if (page_field(page, "item")[0] && (!replaced || wf_flag_in(replaced, "has_answered"))) {
        apply_done(&visit, "/raters", TEXT_RATER_MOVED_ON);
    } else if (page->web.is_post) {
        if (name_rater(&visit, replaced))
            apply_done(&visit, "/raters",
                       wf_flag_in(visit.model, "lacks_rating_form") ? TEXT_RATER_SAVED_FOR_LATER
                       : is_correction                              ? TEXT_RATER_CORRECTED
                                                                    : TEXT_RATER_ASKED);
    } else if (is_correction) {
        apply_fill(page, "name", wf_text_in(replaced, "rater"));
        apply_fill(page, "email", wf_text_in(replaced, "address"));
        apply_fill(page, "role", wf_text_in(replaced, "role"));
        apply_fill(page, "language", wf_text_in(replaced, "language"));
        apply_fill(page, "waived", wf_flag_in(replaced, "waived") ? "yes" : "no");
    }
    apply_fill(page, "language", wf_language_known(page->web.locale));
    wf_put_text(visit.model, "replaced", is_erased ? "" : wf_text_in(replaced, "rater"));
    bool corrects = is_correction && wf_flag_in(replaced, "can_correct");
    wf_put_flag(visit.model, "is_correction", is_correction);
    wf_put_flag(visit.model, "corrects", corrects);
    wf_put_flag(visit.model, "has_own_language", corrects && !wf_text_in(replaced, "language")[0]);
    wf_put(visit.model, "roles", apply_choices(&visit, "role"));
    apply_show(&visit, "apply_rater.html", is_correction ? TEXT_CORRECT_REQUEST : TEXT_NAME_RATER);
}
