/* Fills in an application's letters.  application_letter() takes a mail effect and the state, and gives the name of
 * the template, the recipient, and the named texts (arguments) that the courier puts into the template.
 * put_arguments(), near the end, has a case for each letter.  A struct draft is the letter being written, not a
 * draft application: a longer argument is built in draft->text, and put_text() moves it into the arguments.
 *
 * The templates are in deploy/mail, and services/courier/letter/templates/templates_application.def lists the
 * arguments of each. */
#include "application_words.h"

#include "application_details.h"
#include "application_exam.h"
#include "application_judge.h"
#include "application_outcomes.h"
#include "application_scores.h"
#include "application_statement.h"
#include "outcome_plan.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_exam_scoring.h"
#include "wf_fees.h"
#include "wf_format_text.h"
#include "wf_language.h"
#include "wf_locale.h"
#include "wf_renewal_hours.h"
#include "wf_renewal_rules.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "applicant_texts.def"
#include "checked_texts.def"

enum { VALUE_MAX = 3000 }; /* the courier refuses a longer argument */

/* Only the courier knows the reader's language.  It translates fixed sentences, and what is put together here also goes
 * along as "<name>-es". */
#define SPANISH "es-US"

struct draft {
    const struct intake_policy *policy;
    const struct wf_association *association; /* NULL if it has left the policy folder */
    const struct application_state *state;
    int32_t earlier;              /* as the effect counts attempts */
    struct application_exam exam; /* that attempt */
    wf_time now;
    wf_date today;
    bool spares_raters; /* one line stands for all that awaited raters can supply */
    json_t *arguments;
    struct wf_buffer text; /* the argument being written */
};

static const struct wf_edition *edition_on(const struct draft *draft, wf_date day)
{
    return draft->association ? wf_policy_edition(draft->association, day) : NULL;
}

static void put(struct draft *draft, const char *name, const char *value)
{
    wf_put(draft->arguments, name, json_string(value));
}

/* The courier writes the date in the association's locale, and moves a deadline if the letter leaves late. */
static void put_day(struct draft *draft, const char *name, wf_date day)
{
    char text[WF_DATE_TEXT];
    wf_date_format(day, text);
    put(draft, name, text);
}

static void put_sitting(struct draft *draft, wf_date day)
{
    put_day(draft, "sitting-on", day);
    wf_put_optional(draft->arguments, "sitting-time", draft->state->exam.venue.time);
    wf_put_optional(draft->arguments, "sitting-place", draft->state->exam.venue.location);
}

/* Moves draft->text into an argument.  A list that is too long ends after a whole item and says so. */
static void put_text(struct draft *draft, const char *name)
{
    struct wf_buffer *text = &draft->text;
    if (text->length > VALUE_MAX) {
        text->length = VALUE_MAX - sizeof TEXT_LIST_TOO_LONG;
        while (text->length > 0 && text->data[text->length - 1] != '\n')
            text->length--;
        wf_buffer_text(text, TEXT_LIST_TOO_LONG);
    }
    put(draft, name, wf_buffer_string(text));
    wf_buffer_clear(text);
}

static struct wf_buffer *next_item(struct draft *draft)
{
    wf_buffer_text(&draft->text, draft->text.length ? "\n- " : "- ");
    return &draft->text;
}

/* From this, the courier makes the links to the rating questions and to the person's entry on the registry. */
static void put_designation(struct draft *draft)
{
    const struct application_registration *registration = &draft->state->registration;
    wf_buffer_format(&draft->text, "%s-%s", wf_category_code(registration->category),
                     wf_age_line_code(registration->age_line));
    put_text(draft, "designation");
    if (draft->state->grant.is_unlisted) {
        wf_buffer_text(&draft->text, "yes");
        put_text(draft, "unlisted");
    }
}

/* Only if the application takes ratings, and its category has a page of questions today. */
static void put_questions(struct draft *draft)
{
    const struct application_registration *registration = &draft->state->registration;
    const struct wf_edition *edition = edition_on(draft, draft->today);
    struct requirement_list list;
    bool takes_ratings = false;
    if (!edition || !wf_policy_offers(edition, registration->category, registration->age_line) ||
        application_lacks_material(draft->policy, draft->state, WF_MATERIAL_RATING, draft->now) ||
        !application_judge(draft->policy, draft->state, draft->now, &list))
        return;
    for (int32_t i = 0; i < list.count; i++)
        takes_ratings |= requirement_row(list.results[i].id)->of == REQUIREMENT_OF_RATERS;
    if (takes_ratings)
        put_designation(draft);
}

/* ---- the review ---- */

static void put_state(struct draft *draft)
{
    static const char *const states[APPLICATION_STATE_COUNT] = {
#define APPLICATION_STATE(symbol, name, final) TEXT_IS_##symbol,
#include "application_states.def"
#undef APPLICATION_STATE
    };
    put(draft, "state", states[draft->state->state]);
}

/* Lists what a submission would lack today.  `is_coming` adds a line about awaited raters, and `is_reported` one
 * about notices that await confirmation. */
static void format_missing(struct draft *draft, const struct requirement_list *list,
                           bool is_reported, bool is_coming)
{
    requirements_format_missing(draft->state, list, &draft->text);
    if (is_coming)
        wf_buffer_text(next_item(draft), wf_in(list->locale, TEXT_AWAITS_RATERS));
    if (is_reported)
        wf_buffer_text(next_item(draft), wf_in(list->locale, TEXT_AWAITS_CONFIRMATION));
    if (application_needs(draft->policy, draft->state, draft->now).materials)
        wf_buffer_text(next_item(draft), wf_in(list->locale, TEXT_AWAITS_MATERIALS));
    requirements_format_uncounted(draft->state, list, &draft->text);
}

static void put_missing(struct draft *draft)
{
    struct requirement_list list;
    if (!application_judge(draft->policy, draft->state, draft->now, &list))
        return;
    /* The applicant's record may not have answered yet, so do not ask for what it may show. */
    for (int32_t i = 0; !draft->state->member_known && i < list.count; i++) {
        enum requirement_id id = list.results[i].id;
        list.results[i].met |= id == REQUIREMENT_MEMBERSHIP || id == REQUIREMENT_RESIDENCE ||
                               id == REQUIREMENT_TRANSFER || id == REQUIREMENT_HOLDS ||
                               id == REQUIREMENT_LAPSED;
    }
    /* Do not ask for what the applicant has reported in a notice, least of all a payment. */
    bool is_reported = application_count_waiting(draft->policy, draft->state, draft->now,
                                                 draft->state->by_applicant, &list);
    bool is_coming = false;
    list.lists_roles = true;
    for (int32_t i = 0; draft->spares_raters && i < list.count; i++) {
        if (!list.results[i].met &&
            application_is_coming(draft->policy, draft->state, draft->now, &list, i))
            is_coming = list.results[i].met = true;
    }
    format_missing(draft, &list, is_reported, is_coming);
    put_text(draft, "missing");
    memcpy(list.locale, SPANISH, sizeof SPANISH);
    format_missing(draft, &list, is_reported, is_coming);
    put_text(draft, "missing-es");
    for (int32_t i = 0; i < list.count; i++) {
        if (!list.results[i].met && requirement_row(list.results[i].id)->of == REQUIREMENT_OF_FEES)
            put(draft, "owes-fee", "yes");
    }
}

/* Only for associations that review on set dates, and for applications that need a review. */
static void put_next_review(struct draft *draft)
{
    const struct wf_edition *edition = edition_on(draft, draft->today + 1);
    if (edition && edition->review_windows != WF_WINDOWS_ROLLING &&
        application_route(draft->policy, draft->state, draft->today) == ROUTE_REVIEW)
        put_day(draft, "review-on", wf_policy_review_opens(edition, draft->today + 1));
}

static void put_outlook(struct draft *draft)
{
    struct application_outlook outlook =
        application_outlook(draft->policy, draft->state, draft->today);
    if (outlook.review_weeks)
        put(draft, "review-weeks", wf_number(outlook.review_weeks));
    if (outlook.has_exam)
        put(draft, "exam", TEXT_EXAM_AHEAD);
}

/* The courier pairs a receipt with its withdrawal by `case`.  That is a hash, because the payment's
 * ID may be a bank's reference. */
static void put_payment(struct draft *draft, const struct application_effect *effect)
{
    put(draft, "amount",
        wf_money(application_locale(draft->policy, draft->state), effect->mail.payment.currency,
                 effect->mail.payment.minor));
    put(draft, "fee", application_fee_name(effect->mail.payment.kind));
    if (effect->mail.id == APPLICATION_MAIL_RECEIPT &&
        wf_method_name(effect->mail.payment.method)[0])
        put(draft, "method", wf_method_name(effect->mail.payment.method));
    if (effect->mail.id == APPLICATION_MAIL_RECEIPT && effect->mail.payment.set_aside_minor > 0)
        put(draft, "set-aside",
            wf_money(application_locale(draft->policy, draft->state), effect->mail.payment.currency,
                     effect->mail.payment.set_aside_minor));
    put_day(draft, "paid-on", effect->mail.day);
    if (effect->mail.payment.returned_on)
        put_day(draft, "returned-on", effect->mail.payment.returned_on);
    put(draft, "case", wf_number(g_str_hash(effect->mail.payment.id)));
}

static bool owes_fee(const struct draft *draft)
{
    struct requirement_list list;
    if (application_may_owe(draft->state))
        return application_owed(draft->policy, draft->state, draft->now) > 0;
    if (application_state_is_final(draft->state->state) ||
        !application_judge(draft->policy, draft->state, draft->now, &list))
        return false;
    for (int32_t i = 0; i < list.count; i++) {
        if (application_unpaid(&list.results[i]) > 0)
            return true;
    }
    return false;
}

/* Names what is still owed of a returned check's refunds. */
static void put_paid_back(struct draft *draft, const struct application_fee *fee)
{
    struct requirement_list list;
    g_autofree struct application_statement *statement = g_new(struct application_statement, 1);
    if (!(application_may_owe(draft->state) ? application_judge_approval : application_judge)(
            draft->policy, draft->state, draft->now, &list))
        return;
    application_statement_of(draft->policy, draft->state, &list, statement);
    if (statement->owed > 0)
        put(draft, "paid-back",
            wf_money(application_locale(draft->policy, draft->state), fee->currency,
                     MIN(fee->refunded_minor, statement->owed)));
}

/* The courier makes the paragraph {{returned-check}} of these. */
static void put_returned_check(struct draft *draft, const struct application_effect *effect)
{
    const struct application_fee *fee =
        FIRST(one, fees, draft->state, strcmp(one->payment, effect->mail.payment.id) == 0);
    put(draft, "amount",
        wf_money(application_locale(draft->policy, draft->state), effect->mail.payment.currency,
                 effect->mail.payment.minor));
    put_day(draft, "paid-on", effect->mail.day);
    if (fee && fee->refunded_minor > 0)
        put_paid_back(draft, fee);
    if (fee && fee->reference[0])
        put(draft, "sealed-check-number", fee->reference);
    if (fee && fee->writer[0])
        put(draft, "sealed-check-writer", fee->writer);
    if (owes_fee(draft))
        put(draft, "owes-fee", "yes");
}

/* Fills the arguments named `checked` and `payments` of the collected letter.  `news` has one bit for each pair of a
 * topic and how it now stands: bit 5 * topic + stand. */
static void put_gathered(struct draft *draft, int32_t news, const char *checked,
                         const char *payments, const char *locale)
{
    static const char *const topics[] = {TEXT_CHECKED_FEES, TEXT_CHECKED_MEMBERSHIP,
                                         TEXT_CHECKED_TRANSCRIPT, TEXT_CHECKED_PROVIDER,
                                         TEXT_CHECKED_RATER};
    static const char *const stands[] = {TEXT_NOW_TAKEN_BACK, TEXT_NOW_LACKS, TEXT_NOW_WAITS,
                                         TEXT_NOW_DENIED, TEXT_NOW_COUNTS};
    const struct application_state *state = draft->state;
    for (size_t bit = 0; bit < G_N_ELEMENTS(topics) * G_N_ELEMENTS(stands); bit++) {
        if (news >> bit & 1)
            wf_buffer_format(next_item(draft), "%s: %s",
                             wf_in(locale, topics[bit / G_N_ELEMENTS(stands)]),
                             wf_in(locale, stands[bit % G_N_ELEMENTS(stands)]));
    }
    if (state->gathered.has_answer)
        wf_buffer_text(next_item(draft), wf_in(locale, TEXT_CHECKED_MESSAGE));
    put_text(draft, checked);
    for (int32_t i = MAX(state->fee_count - state->gathered.fees, 0); i < state->fee_count; i++)
        application_describe_fee(&state->fees[i], locale, next_item(draft));
    put_text(draft, payments);
}

/* Says that the draft can be submitted, from `ready_on`, or without that day what it lacks. */
static void put_readiness(struct draft *draft, wf_date ready_on)
{
    put_day(draft, ready_on != WF_NO_DATE ? "complete-on" : "confirmed-on", draft->today);
    if (ready_on > draft->today)
        put_day(draft, "submit-from", ready_on);
    draft->spares_raters = true;
    if (ready_on == WF_NO_DATE && application_is_draft(draft->state->state))
        put_missing(draft);
}

static void put_checked(struct draft *draft, int32_t news, wf_date ready_on)
{
    if (news == CHECKED_CONSENT) {
        put(draft, "checked", TEXT_CHECKED_CONSENT);
    } else {
        put_gathered(draft, news, "checked", "payments",
                     application_locale(draft->policy, draft->state));
        put_gathered(draft, news, "checked-es", "payments-es", SPANISH);
    }
    put_readiness(draft, ready_on);
}

/* A new application has no degree yet, so the list of what it lacks names no transcript. */
static void put_transcripts(struct draft *draft)
{
    struct requirement_list list;
    if (!application_judge(draft->policy, draft->state, draft->now, &list))
        return;
    for (int32_t i = 0; i < list.count; i++) {
        if (list.results[i].id == REQUIREMENT_TRANSCRIPTS)
            put(draft, "transcripts",
                edition_on(draft, draft->today)->transcripts_official ? TEXT_ORDER_OFFICIAL
                                                                      : TEXT_ORDER_TRANSCRIPTS);
    }
}

static void put_reminder(struct draft *draft, const struct application_effect *effect)
{
    const struct application_state *state = draft->state;
    bool is_asked = state->state == APPLICATION_MORE_INFORMATION;
    put_day(draft, "until", state->materials_held_at ? WF_NO_DATE : effect->mail.day);
    put(draft, "task",
        !application_is_draft(state->state)                             ? TEXT_TASK_EXAM
        : application_needs(draft->policy, state, draft->now).materials ? TEXT_TASK_MEANWHILE
        : effect->mail.was_complete                                     ? TEXT_TASK_COMPLETE_AGAIN
        : is_asked                                                      ? TEXT_TASK_ANSWER
        : effect->mail.ends_hold                                        ? TEXT_TASK_GO_ON
                                                                        : TEXT_TASK_SUBMIT);
    if (is_asked && state->ruling.answer_by >= draft->today && !state->ruling.late_letter[0])
        put_day(draft, "answer-by", state->ruling.answer_by);
    if (effect->mail.id == APPLICATION_MAIL_REMINDER && state->emerging &&
        state->grant.endorsed_since == 0 && !state->materials_held_at)
        put_day(draft, "emerging-until", state->emerging_until);
    if (application_is_draft(state->state))
        put_missing(draft);
}

/* True if the ratings are a reason too; the list leaves that one out.  Where the letter has someone's own words, those
 * say what "another-reason" stands for. */
static bool put_reasons(struct draft *draft, bool has_words)
{
    json_t *codes = application_sent_reasons(draft->policy, draft->state, NULL);
    bool has_ratings = false;
    for (size_t i = 0; i < json_array_size(codes); i++) {
        const char *code = json_string_value(json_array_get(codes, i));
        if (strcmp(code, REASON_RATING) == 0)
            has_ratings = true;
        else if (!has_words || strcmp(code, "another-reason") != 0)
            application_format_reason(code, next_item(draft));
    }
    json_decref(codes);
    put_text(draft, "reasons");
    return has_ratings;
}

/* The last whole day on which all ratings that count now still count. */
static wf_date ratings_valid_through(const struct draft *draft)
{
    wf_time first = WF_NEVER;
    FOR_EACH (rater, raters, draft->state) {
        if (rater->state == RATING_IS_COMPLETED && rater->valid_until > draft->now &&
            rater->valid_until < first)
            first = rater->valid_until;
    }
    return first == WF_NEVER ? WF_NO_DATE : application_day(draft->policy, draft->state, first) - 1;
}

/* Whether every rating was waived.  If not, the letter must not deny the right to read one. */
static bool waived_all(const struct application_state *state)
{
    bool has_kept = false;
    FOR_EACH (one, raters, state)
        has_kept |= one->state == RATING_IS_COMPLETED && !one->waived;
    return application_waived_any(state) && !has_kept;
}

static void put_sent_back(struct draft *draft)
{
    static const char *const names[APPLICATION_VOICES] = {"sealed-words", "sealed-words-2",
                                                          "sealed-words-3", "sealed-words-4"};
    const char *words[APPLICATION_VOICES];
    int32_t voices = application_words_sent(draft->state, words);
    /* A coordinator's decision always has words, though a preview gets them only later. */
    if (put_reasons(draft, voices > 0 || draft->state->ruling.decision != DECIDES_NOTHING))
        wf_buffer_text(&draft->text,
                       waived_all(draft->state) ? TEXT_RATINGS_LOW_WAIVED : TEXT_RATINGS_LOW);
    put_text(draft, "ratings");
    put_missing(draft);
    put_day(draft, "ratings-until", ratings_valid_through(draft));
    put(draft, "advisor", draft->state->advisor[0] ? TEXT_ASK_ADVISOR : "");
    for (int32_t i = voices; i-- > 0;)
        put(draft, names[i], words[i]);
    if (!draft->state->portal[0])
        put(draft, "by-hand", TEXT_SEND_TO_US);
}

/* The courier puts the comments into `words`, each under its heading. */
static void put_advice(struct draft *draft)
{
    put(draft, "sealed-words", "");
    for (int32_t i = 0; i < draft->state->advice_count; i++) {
        g_autofree char *name = g_strconcat("sealed-", application_sections[i], NULL);
        if (draft->state->advice[i].is_news)
            put(draft, name, draft->state->advice[i].words);
    }
}

static wf_date due_after(const struct draft *draft, wf_date due)
{
    return wf_policy_next_due(edition_on(draft, due + 1), due);
}

/* The WF_NEED_... bits from which the renewal due on `due` is exempt. */
static unsigned exempt_needs(const struct draft *draft, wf_date due)
{
    return wf_policy_first_free(edition_on(draft, due), draft->state->submitted_on,
                                draft->state->decided_on, due);
}

/* Whether the renewal due on `due` is open and complete, so that it is accepted with the grant. */
static bool is_renewed_at_once(const struct draft *draft, wf_date due)
{
    const struct wf_edition *edition = edition_on(draft, due);
    wf_date opens = wf_policy_window_opens(edition, due);
    int64_t fee = wf_fee_of(&(struct wf_fee_case){&draft->association->fees, edition,
                                                  wf_fee_cycle_begins(edition, due), draft->today},
                            WF_FEE_RENEWAL, draft->state->registration.category)
                      .minor;
    unsigned needs = WF_NEED_SUBMISSION | (fee > 0 ? WF_NEED_FEE : 0u) |
                     (edition->renewal_ethics ? WF_NEED_ETHICS : 0u);
    return opens != WF_NO_DATE && draft->today >= opens &&
           (needs & ~exempt_needs(draft, due)) == 0 &&
           (!edition->membership_required || draft->state->member_until >= due);
}

/* Names the hours of the renewal due on `due`, and returns false if it needs none. */
static bool put_renewal_hours(struct draft *draft, wf_date due)
{
    const struct wf_edition *edition = edition_on(draft, due);
    int32_t category = draft->state->registration.category;
    struct wf_renewal_hours hours = wf_policy_renewal_hours(
        edition, category, category == ENDORSE__V1__CATEGORY__ERS, draft->state->decided_on, due);
    wf_policy_exempt_hours(&hours, exempt_needs(draft, due));
    int32_t months = edition->categories[category].renewal_rsc_months_min;
    wf_renewal_hours_list(&hours, months, NULL, &draft->text);
    if (draft->text.length == 0)
        return false;
    wf_date first = wf_policy_hours_begin(edition, due);
    wf_renewal_hours_period(first, due, draft->association, NULL, &draft->text);
    put_text(draft, "hours-needed");
    wf_renewal_hours_list(&hours, months, SPANISH, &draft->text);
    wf_renewal_hours_period(first, due, draft->association, SPANISH, &draft->text);
    put_text(draft, "hours-needed-es");
    put_day(draft, "hours-by", due);
    return true;
}

/* Names their other endorsements here.  A first renewal may need nothing while those need a year's hours. */
static void put_others_held(struct draft *draft)
{
    const struct application_registration *own = &draft->state->registration;
    FOR_EACH (span, spans, draft->state) {
        if (strcmp(span->person, own->person) == 0 &&
            strcmp(span->association, own->association) == 0 && span->category > 0 &&
            span->until == WF_NO_DATE &&
            (span->category != own->category || span->age_line != own->age_line))
            wf_buffer_format(
                &draft->text, "%s%s", draft->text.length ? "; " : "",
                wf_category_title(edition_on(draft, draft->today), span->category, span->age_line));
    }
    if (draft->text.length > 0)
        put_text(draft, "still-held");
}

/* `renew-by` is the first due date, which the registry shows.  If that renewal needs no form, as
 * where only membership is checked, `full-renewal-by` names the first one that does. */
static void put_first_renewal(struct draft *draft)
{
    wf_date submitted = draft->state->submitted_on, endorsed = draft->state->decided_on;
    if (!draft->association)
        return;
    wf_date due = wf_policy_first_due(edition_on(draft, endorsed), submitted, endorsed);
    while (due < draft->today || is_renewed_at_once(draft, due))
        due = due_after(draft, due);
    put_day(draft, "renew-by", due);
    if (exempt_needs(draft, due) & WF_NEED_SUBMISSION)
        put_day(draft, "full-renewal-by", due_after(draft, due));
    if (!put_renewal_hours(draft, due))
        (void)put_renewal_hours(draft, due_after(draft, due));
    put_others_held(draft);
}

/* The association that a transfer comes from.  It may have left the policy folder. */
static void put_other_association(struct draft *draft)
{
    const char *id = draft->state->registration.transfer_from;
    const struct wf_association *other = wf_policy_association(draft->policy->book, id);
    put(draft, "other-association", other && other->name[0] ? other->name : id);
    if (other)
        put(draft, "other-contact",
            other->contact.email[0] ? other->contact.email : other->contact.phone);
}

/* Never says why a rater declined, or what they answered. */
static void put_rater(struct draft *draft, const struct application_rater *rater)
{
    static const char *const problems[] = {[RATING_IS_REQUESTED] = TEXT_RATER_OVERDUE,
                                           [RATING_IS_OPENED] = TEXT_RATER_OVERDUE,
                                           [RATING_IS_BOUNCED] = TEXT_RATER_BOUNCED,
                                           [RATING_IS_NOT_COUNTABLE] = TEXT_RATER_NOT_COUNTABLE,
                                           [RATING_IS_DECLINED] = TEXT_RATER_DECLINED,
                                           [RATING_IS_CANCELLED] = TEXT_RATER_GONE,
                                           [RATING_IS_SILENT] = TEXT_RATER_SILENT,
                                           [RATING_IS_EXPIRED] = TEXT_RATER_EXPIRED};
    put(draft, "role", requirements_role_name(rater->role));
    put(draft, "problem",
        rater->had_bounced && rater->state == RATING_IS_SILENT ? TEXT_RATER_NEVER_REACHED
                                                               : problems[rater->state]);
}

/* ---- exam results: never the number of readers, and never a reader's own words ---- */

/* `score` and `mark` are in hundredths.  `max` is 0 if no result arrived, `mark` is 0 if it is not known. */
static void format_part(struct draft *draft, const char *locale, const char *text, int32_t part,
                        int32_t score, int32_t max, int32_t mark)
{
    const struct application_exam *exam = &draft->exam;
    struct wf_buffer *out = &draft->text;
    wf_format_text(out, wf_in(locale, text),
                   {"result", wf_in(locale, part == EXAM_PASSED ? TEXT_PASSED : TEXT_NOT_PASSED)},
                   {"score", wf_hundredths(score, "", "")}, {"most", max ? wf_number(max) : ""},
                   {"mark", max && mark ? wf_hundredths(mark, "", "") : ""});
    if (!max && part != EXAM_PASSED && !application_exam_is_recorded(exam))
        wf_buffer_format(out, " %s",
                         wf_in(locale, exam->missed ? TEXT_PART_MISSED : TEXT_PART_ABSENT));
}

static const struct wf_exam_form *form_of(const struct draft *draft)
{
    const struct intake_policy *policy = draft->policy;
    return policy->materials ? wf_exam_form_named(policy->materials, draft->exam.form) : NULL;
}

static const char *title_of(const struct draft *draft,
                            const struct application_criterion *criterion)
{
    const struct wf_exam_form *form = form_of(draft);
    int32_t index = form ? wf_exam_criterion_find(form, criterion->id) : -1;
    return index >= 0 ? form->criteria[index].title : criterion->id;
}

static void format_missed_minimums(const struct draft *draft, const char *locale,
                                   struct wf_buffer *out)
{
    for (int32_t i = 0; i < draft->exam.criterion_count; i++) {
        const struct application_criterion *criterion = &draft->exam.criteria[i];
        if (criterion->hundredths >= 100 * criterion->floor)
            continue;
        wf_buffer_text(out, "\n");
        wf_format_text(out, wf_in(locale, TEXT_MINIMUM_MISSED),
                       {"title", title_of(draft, criterion)},
                       {"minimum", wf_number(criterion->floor)},
                       {"score", wf_hundredths(criterion->hundredths, "", "")});
    }
}

/* The percentage and the scale are those by which the paper was judged, since its form may have changed. */
static int32_t pass_mark_of(const struct draft *draft)
{
    const struct wf_exam_form *form = form_of(draft);
    struct adjudicate_pack pack;
    bool is_known = form && wf_exam_scoring(form, draft->policy->packs, &pack);
    return adjudicate_lowest_pass(draft->exam.pass_percent, draft->exam.max,
                                  is_known ? pack.combine : ADJUDICATE_COMBINE_MEAN3);
}

static void format_part_two(struct draft *draft, const char *locale)
{
    const struct application_exam *exam = &draft->exam;
    struct wf_buffer missed = {0};
    bool has_passed = exam->part_two == EXAM_PASSED;
    bool has_total = exam->score_hundredths >= exam->pass_percent * exam->max;
    if (!has_passed)
        format_missed_minimums(draft, locale, &missed);
    /* A result of an earlier release does not name the floor that failed it, and the mark alone would mislead. */
    bool is_explained = has_total == has_passed || missed.length;
    format_part(draft, locale, TEXT_PART_TWO, exam->part_two, exam->score_hundredths, exam->max,
                is_explained ? pass_mark_of(draft) : 0);
    if (missed.length && has_total)
        wf_buffer_format(&draft->text, " %s", wf_in(locale, TEXT_ONLY_MINIMUM_MISSED));
    wf_buffer_text(&draft->text, wf_buffer_string(&missed));
    wf_buffer_fini(&missed);
}

static void put_parts(struct draft *draft, const char *name, const char *locale, int32_t news)
{
    const struct application_exam *exam = &draft->exam;
    const struct wf_edition *edition = edition_on(draft, exam->sitting_on);
    if (draft->earlier) {
        wf_format_text(
            &draft->text, wf_in(locale, TEXT_OF_EARLIER),
            {"date", wf_day(locale ? locale : application_locale(draft->policy, draft->state),
                            exam->sitting_on)});
        wf_buffer_text(&draft->text, "\n");
    }
    if (news & EXAM_NEWS_APPEAL) {
        wf_buffer_text(&draft->text, wf_in(locale, TEXT_APPEAL_ANSWERED));
        if (news & EXAM_NEWS_UNCHANGED)
            wf_buffer_format(&draft->text, " %s", wf_in(locale, TEXT_APPEAL_UNCHANGED));
        wf_buffer_text(&draft->text, "\n");
    }
    format_part(draft, locale, TEXT_PART_ONE, exam->part_one, 100 * exam->correct, exam->items,
                edition && exam->sat_one == exam->attempt ? 100 * edition->exam_part1_pass : 0);
    wf_buffer_text(&draft->text, "\n");
    format_part_two(draft, locale);
    put_text(draft, name);
}

static void put_criteria(struct draft *draft, const char *name, const char *locale)
{
    const struct application_exam *exam = &draft->exam;
    for (int32_t i = 0; i < exam->criterion_count; i++) {
        const struct application_criterion *criterion = &exam->criteria[i];
        wf_format_text(next_item(draft), wf_in(locale, TEXT_CRITERION),
                       {"title", title_of(draft, criterion)},
                       {"score", wf_hundredths(criterion->hundredths, "", "")},
                       {"most", wf_number(criterion->max)});
        if (!criterion->floor)
            continue;
        wf_buffer_text(&draft->text, " ");
        wf_format_text(&draft->text, wf_in(locale, TEXT_MINIMUM),
                       {"minimum", wf_number(criterion->floor)});
    }
    const char *note = application_scores_note(exam);
    if (note[0])
        wf_buffer_format(&draft->text, "\n%s", wf_in(locale, note));
    put_text(draft, name);
}

static void put_feedback(struct draft *draft)
{
    const struct application_exam *exam = &draft->exam;
    const struct wf_exam_form *form = form_of(draft);
    bool is_in_second_argument = false; /* the comments may take two arguments */
    for (int32_t i = 0; form && i < exam->comment_count; i++) {
        int32_t index = wf_exam_comment_find(form, exam->comments[i].code);
        if (index < 0)
            continue;
        const char *comment = form->comments[index].text;
        if (!is_in_second_argument &&
            draft->text.length + strlen("\n- ") + strlen(comment) > VALUE_MAX) {
            put_text(draft, "feedback");
            is_in_second_argument = true;
        }
        wf_buffer_text(next_item(draft), comment);
    }
    if (!is_in_second_argument)
        put_text(draft, "feedback");
    put_text(draft, "feedback-more");
}

/* A sealed text that is too long for one argument continues in "sealed-more-1" and so on. */
void application_put_written_feedback(json_t *arguments,
                                      const struct application_written_feedback *feedback)
{
    size_t length = strlen(feedback->text);
    for (size_t at = 0; at < length; at += VALUE_MAX) {
        g_autofree char *name = g_strdup_printf("sealed-more-%zu", at / VALUE_MAX);
        wf_put(arguments, at ? name : "sealed-words",
               json_stringn(feedback->text + at, MIN(length - at, VALUE_MAX)));
    }
    if (feedback->replaces)
        wf_put_text(arguments, "replaces", TEXT_FEEDBACK_REPLACES);
}

static void put_retake(struct draft *draft, const char *next, const char *notice,
                       const char *locale)
{
    const struct application_exam *exam = &draft->exam;
    const struct wf_edition *edition = edition_on(draft, draft->today);
    wf_format_text(&draft->text,
                   wf_in(locale, exam->part_one == EXAM_PASSED   ? TEXT_RETAKE_TWO
                                 : exam->part_two == EXAM_PASSED ? TEXT_RETAKE_ONE
                                                                 : TEXT_RETAKE_BOTH),
                   {"date", wf_day(locale, exam->retake_from)});
    /* A wait of about a year gets a sentence about next year's sitting. */
    if (edition && abs(edition->exam_retake_wait_days - 365) < EXAM_EARLY_DAYS)
        wf_buffer_format(&draft->text, " %s", wf_in(locale, TEXT_RETAKE_NEXT_YEAR));
    put_text(draft, next);
    if (edition && edition->exam_retake_notice_days > 0)
        put(draft, notice,
            wf_counted(edition->exam_retake_notice_days, wf_in(locale, TEXT_DAY),
                       wf_in(locale, TEXT_DAYS)));
}

/* Offers only the kinds of appeal that would still be accepted. */
static void put_appeal(struct draft *draft)
{
    const struct application_state *state = draft->state;
    int32_t holder = application_essays_attempt(&state->exam, &state->attempts, draft->earlier);
    const struct application_exam appealable = application_exam_at(state, holder),
                                  *exam = &appealable;
    wf_date last = exam_appeal_until(exam, draft->policy->keep_text_days);
    bool clerical = !(exam->appeals >> APPEAL_CLERICAL & 1);
    bool rescore =
        !(exam->appeals >> APPEAL_RESCORE & 1) && (last == WF_NO_DATE || last >= draft->today);
    if (exam->appealed_on ||
        !application_has_failed_reading(&state->exam, &state->attempts, holder))
        return;
    if (rescore) {
        put(draft, "appeal", clerical ? TEXT_APPEAL_BOTH : TEXT_APPEAL_RESCORE);
        wf_date expires = draft->state->eligible_until;
        put_day(draft, "appeal-until",
                expires != WF_NO_DATE && (last == WF_NO_DATE || expires < last) ? expires : last);
    } else if (clerical && (!exam->is_paper_gone || last == WF_NO_DATE || last >= draft->today)) {
        put(draft, "appeal", TEXT_APPEAL_CLERICAL);
    }
}

static void put_retake_and_appeal(struct draft *draft)
{
    put_retake(draft, "next", "retake-notice", application_locale(draft->policy, draft->state));
    put_retake(draft, "next-es", "retake-notice-es", SPANISH);
    put_day(draft, "retake-until", draft->state->eligible_until);
    put_appeal(draft);
}

/* Says what follows a correction of the exam.  Undoing a result from elsewhere brings no new
 * one. */
static void put_what_stands(struct draft *draft, const struct application_effect *effect)
{
    if (draft->exam.step == EXAM_ELIGIBLE) {
        put(draft, "next", TEXT_STILL_APPROVED);
        put_day(draft, "retake-until", draft->state->eligible_until);
    } else if (draft->exam.step == EXAM_FAILED &&
               effect->mail.correction.by == APPLICATION_EVENT_EXAM_UNRECORDED) {
        put_day(draft, "stands-on", draft->exam.sitting_on);
        put_retake_and_appeal(draft);
    } else {
        put(draft, "next", TEXT_RESULT_FOLLOWS);
    }
}

static void put_exam(struct draft *draft, int32_t news)
{
    const struct application_exam *exam = &draft->exam;
    bool passed = exam->part_one == EXAM_PASSED && exam->part_two == EXAM_PASSED;
    put(draft, "result", passed ? TEXT_PASSED : TEXT_NOT_PASSED);
    put_parts(draft, "parts", NULL, news);
    put_parts(draft, "parts-es", SPANISH, news);
    put_criteria(draft, "criteria", NULL);
    put_criteria(draft, "criteria-es", SPANISH);
    put_feedback(draft);
    if (passed) {
        put(draft, "congratulations", TEXT_CONGRATULATIONS);
        put(draft, "next",
            requirements_bar(draft->state) == SANCTION_NONE ? TEXT_EXAM_DONE : TEXT_EXAM_PAUSED);
    } else if (draft->earlier) {
        put(draft, "next", TEXT_LATER_STAYS);
        put_appeal(draft);
    } else if (exam->retake_parts) {
        put(draft, "next", TEXT_REQUEST_STANDS);
        put_day(draft, "retake-on", exam->retake_on);
        put_appeal(draft);
    } else {
        put_retake_and_appeal(draft);
    }
}

/* The letter about a new reading names no result of part one, which may be held. */
static void put_rescored(struct draft *draft, const struct application_effect *effect)
{
    const struct application_exam *exam = &draft->state->exam;
    bool passed = effect->mail.exam_news & EXAM_NEWS_PASS;
    put_day(draft, effect->mail.exam_news & EXAM_NEWS_APPEAL ? "decided-on" : "rescored-on",
            draft->today);
    put(draft, "result", passed ? TEXT_PASSED : TEXT_NOT_PASSED);
    if (effect->mail.exam_news & EXAM_NEWS_UNCHANGED)
        put(draft, "unchanged", TEXT_APPEAL_UNCHANGED);
    put_day(draft, "retake-on", effect->mail.day);
    if (passed)
        put_day(draft, "sitting-on", exam_is_under_way(exam) ? exam->sitting_on : exam->retake_on);
    else if (exam->step == EXAM_SCHEDULED && exam->sitting_on >= draft->today)
        put_day(draft, "stays-on", exam->sitting_on);
}

static void put_part_names(struct draft *draft, const char *name, int32_t parts)
{
    put(draft, name,
        parts == EXAM_ONE   ? TEXT_NAME_ONE
        : parts == EXAM_TWO ? TEXT_NAME_TWO
                            : TEXT_NAME_BOTH);
}

static void put_amended(struct draft *draft, const struct application_effect *effect)
{
    const struct application_exam *exam = &draft->state->exam;
    bool has_result = effect->mail.exam_changes & (EXAM_NOW_PASSED | EXAM_NOW_NOT_PASSED);
    put_day(draft, "sitting-on", effect->mail.day);
    put_part_names(draft, has_result ? "part" : "taken-back",
                   effect->mail.exam_changes & EXAM_BOTH);
    if (effect->mail.exam_changes & EXAM_APPEAL_ENDS)
        put_day(draft, "appeal-ended-on", draft->today);
    if (has_result)
        put(draft, "result",
            effect->mail.exam_changes & EXAM_NOW_PASSED ? TEXT_PASSED : TEXT_NOT_PASSED);
    if (exam->step == EXAM_SCHEDULED && exam->sitting_on >= draft->today) {
        put_day(draft, "stays-on", exam->sitting_on);
        put_part_names(draft, "covers", exam_parts_owed(exam));
    }
}

static void put_called_off(struct draft *draft, wf_date day)
{
    const struct application_exam *exam = &draft->state->exam;
    put_day(draft, exam->step == EXAM_OVER ? "needless-on" : "retake-on", day);
    if (exam->step != EXAM_FAILED)
        return;
    const struct wf_edition *edition = edition_on(draft, draft->today);
    put_day(
        draft, "retake-from",
        MAX(exam->retake_from, draft->today + (edition ? edition->exam_retake_notice_days : 0)));
    put_day(draft, "eligible-until", draft->state->eligible_until);
}

/* ---- each letter ---- */

static void put_arguments(struct draft *draft, const struct application_effect *effect)
{
    const struct application_state *state = draft->state;
    switch (effect->mail.id) {
    case APPLICATION_MAIL_REGISTERED:
        put_day(draft, "registered-on", state->registration.on);
        put_day(draft, "draft-until", effect->mail.day);
        put_transcripts(draft);
        put_questions(draft);
        put_missing(draft);
        put_next_review(draft);
        put_outlook(draft);
        break;
    case APPLICATION_MAIL_RECEIPT:
    case APPLICATION_MAIL_RECEIPT_WITHDRAWN:
        put_payment(draft, effect);
        break;
    case APPLICATION_MAIL_CHECK_RETURNED:
        put_returned_check(draft, effect);
        break;
    case APPLICATION_MAIL_CONFIRMATION:
        put_day(draft, "registered-on", state->registration.on);
        put_day(draft, "confirmed-on", effect->mail.day);
        put_state(draft);
        break;
    case APPLICATION_MAIL_RATER:
        put_rater(draft, &state->raters[effect->mail.rater]);
        put_questions(draft);
        break;
    case APPLICATION_MAIL_SUBMITTED:
        put_day(draft, "submitted-on", effect->mail.day);
        if (state->review_opens > draft->today)
            put_day(draft, "review-on", state->review_opens);
        put_outlook(draft);
        if (state->emerging && state->grant.endorsed_since == 0)
            put(draft, "status", TEXT_EMERGING_WAITS);
        break;
    case APPLICATION_MAIL_MORE_INFORMATION:
        put_sent_back(draft);
        if (state->portal[0]) /* reuses `by-hand`: the letter has no argument to spare */
            put(draft, "by-hand", TEXT_ANSWER_IN_PORTAL);
        if (state->ruling.answer_by != 0)
            put_day(draft, "answer-by", state->ruling.answer_by);
        break;
    case APPLICATION_MAIL_DEFERRED:
        put_sent_back(draft);
        put_next_review(draft);
        break;
    case APPLICATION_MAIL_EXAM_ELIGIBLE:
        put_day(draft, "eligible-until", effect->mail.day);
        (void)put_reasons(draft, false);
        break;
    case APPLICATION_MAIL_EXAM_MOVED:
        put_sitting(draft, effect->mail.day);
        break;
    case APPLICATION_MAIL_EXAM_COUNTED:
        put_day(draft, "sitting-on", effect->mail.day);
        break;
    case APPLICATION_MAIL_EXAM_SCHEDULED:
        put_sitting(draft, effect->mail.day);
        if (state->exam.attempt > 1)
            put_part_names(draft, "covers", exam_parts_owed(&state->exam));
        break;
    case APPLICATION_MAIL_EXAM_RETAKE:
        put_day(draft, "sitting-on", effect->mail.day);
        put_part_names(draft, "part", exam_parts_to_pass(&state->exam));
        break;
    case APPLICATION_MAIL_EXAM_AMENDED:
        put_amended(draft, effect);
        break;
    case APPLICATION_MAIL_EXAM_CALLED_OFF:
        put_called_off(draft, effect->mail.day);
        break;
    case APPLICATION_MAIL_EXAM_UNCOUNTED:
        put_day(draft, "sitting-on", effect->mail.day);
        if (state->exam.step == EXAM_ELIGIBLE)
            put_day(draft, "eligible-until", state->eligible_until);
        break;
    case APPLICATION_MAIL_EXAM_CANCELED:
        put_day(draft, "sitting-on", effect->mail.day);
        put_day(draft, "eligible-until", state->eligible_until);
        break;
    case APPLICATION_MAIL_EXAM_APPEAL:
        put_day(draft, "appealed-on", effect->mail.day);
        if (draft->exam.is_doubted)
            put(draft, "free", TEXT_APPEAL_FREE);
        put(draft, "appeal",
            effect->mail.appeal_kind == APPEAL_CLERICAL ? TEXT_APPEAL_CLERICAL
                                                        : TEXT_APPEAL_RESCORE);
        put_day(draft, "retake-on", state->exam.retake_on);
        break;
    case APPLICATION_MAIL_EXAM_RESCORED:
        put_rescored(draft, effect);
        break;
    case APPLICATION_MAIL_EXAM_FEEDBACK:
        put_exam(draft, effect->mail.exam_news);
        break;
    case APPLICATION_MAIL_WRITTEN_FEEDBACK:
        if (!effect->mail.is_in_event)
            application_put_written_feedback(draft->arguments, &draft->state->written_feedback);
        break;
    case APPLICATION_MAIL_ENDORSED:
        put_designation(draft);
        put_day(draft, "endorsed-on",
                state->grant.was_emerging ? state->grant.decided_on : effect->mail.day);
        (void)put_reasons(draft, false);
        if (state->grant.was_emerging) /* the endorsement keeps its first day and its renewals */
            put_day(draft, "full-on", effect->mail.day);
        else
            put_first_renewal(draft);
        if (state->registration.transfer_from[0])
            put_other_association(draft);
        break;
    case APPLICATION_MAIL_HELD:
        put_designation(draft);
        put_day(draft, "approved-on", effect->mail.day);
        put_day(draft, "endorsed-on", state->grant.endorsed_since);
        if (state->grant.endorsed_until >= draft->today)
            put_day(draft, "renew-by", state->grant.endorsed_until);
        break;
    case APPLICATION_MAIL_EMERGING:
        put_designation(draft);
        put_day(draft, "endorsed-on", state->decided_on);
        put_day(draft, "emerging-until", effect->mail.day);
        (void)put_reasons(draft, false);
        put_missing(draft);
        break;
    case APPLICATION_MAIL_EMERGING_ENDED:
        put_day(draft, "ended-on", effect->mail.day);
        put_missing(draft);
        if (state->state == APPLICATION_EXPIRED)
            put_day(draft, "expired-on", draft->today);
        else
            put_state(draft);
        break;
    case APPLICATION_MAIL_EXPIRING:
    case APPLICATION_MAIL_REMINDER:
        put_reminder(draft, effect);
        break;
    case APPLICATION_MAIL_EXPIRED:
        put_day(draft, "expired-on", effect->mail.day);
        put(draft, "why",
            state->left.state == APPLICATION_REGISTERED ? TEXT_EXPIRED_DRAFT : TEXT_EXPIRED_EXAM);
        break;
    case APPLICATION_MAIL_WITHDRAWN:
        put_day(draft, "withdrawn-on", draft->today);
        break;
    case APPLICATION_MAIL_REOPENED:
    case APPLICATION_MAIL_ESSAYS_NEEDED:
        put_day(draft, "reopened-on", effect->mail.day);
        break;
    case APPLICATION_MAIL_EXAM_CORRECTED:
    case APPLICATION_MAIL_CORRECTED:
        put_day(draft, "corrected-on", effect->mail.day);
        if (effect->mail.id == APPLICATION_MAIL_EXAM_CORRECTED)
            put_what_stands(draft, effect);
        if (effect->mail.correction.ends_appeal)
            put_day(draft, "appeal-ended-on", draft->today);
        else if (effect->mail.correction.revokes_grant)
            put(draft, "revoked",
                effect->mail.correction.stays_endorsed ? TEXT_REVOKED_HELD
                : state->emerging                      ? TEXT_REVOKED_EMERGING
                : state->registration.transfer_from[0] ? TEXT_REVOKED_TRANSFER
                : !state->registration.returning       ? TEXT_REVOKED
                : state->sanction.ended_on             ? TEXT_REVOKED_INACTIVE
                                                       : TEXT_REVOKED_LAPSED);
        break;
    case APPLICATION_MAIL_EXTENDED:
        put_day(draft, "until", effect->mail.day);
        if (state->emerging && state->grant.endorsed_since == 0 &&
            state->emerging_until == effect->mail.day)
            put(draft, "status", TEXT_EMERGING_TOO);
        break;
    case APPLICATION_MAIL_PAUSED:
        put(draft, "why",
            state->notified_bar == SANCTION_IN_FORCE ? TEXT_PAUSED_SANCTION
                                                     : TEXT_PAUSED_STATEMENT);
        break;
    case APPLICATION_MAIL_RESUMED:
        if (state->pending.kind == PENDING_RESUMPTION)
            put(draft, "state", TEXT_IS_RESUMING);
        else
            put_state(draft);
        if (application_is_draft(state->state))
            put_missing(draft);
        break;
    case APPLICATION_MAIL_ADVICE:
        put_advice(draft);
        break;
    case APPLICATION_MAIL_RATED:
        put_readiness(draft, effect->mail.day);
        break;
    case APPLICATION_MAIL_HAS_ADVISOR:
        put(draft, "shares-address", "yes");
        break;
    case APPLICATION_MAIL_ADVISOR_ASSIGNED:
        put(draft, "shares-address", "yes");
        put_questions(draft);
        put_state(draft);
        break;
    case APPLICATION_MAIL_ADVISOR_UPDATE:
        put_state(draft);
        break;
    case APPLICATION_MAIL_NO_TRANSFER:
        put_other_association(draft);
        break;
    case APPLICATION_MAIL_NOT_NEEDED:
        put_designation(draft);
        break;
    case APPLICATION_MAIL_READY:
        if (effect->mail.day > draft->today)
            put_day(draft, "submit-from", effect->mail.day);
        put_day(draft, "until", application_last_day(draft->policy, state));
        break;
    case APPLICATION_MAIL_CHECKED:
        put_checked(draft, effect->mail.checked_news, effect->mail.day);
        break;
    case APPLICATION_MAIL_ANSWERED:
    case APPLICATION_MAIL_REPLIED:
    case APPLICATION_MAIL_ADVISOR_QUESTION:
    case APPLICATION_MAIL_ETHICS:
    case APPLICATION_MAIL_COUNT:
        break;
    }
}

const char *application_mail_name(enum application_mail_id mail)
{
    static const char *const templates[APPLICATION_MAIL_COUNT] = {
#define X(symbol, name) name,
        APPLICATION_MAILS(X)
#undef X
    };
    return templates[mail];
}

struct application_letter application_letter(const struct intake_policy *policy, const char *id,
                                             const struct application_state *state,
                                             const struct application_effect *effect, wf_time now)
{
    const struct application_registration *registration = &state->registration;
    struct draft draft = {.policy = policy,
                          .association =
                              wf_policy_association(policy->book, registration->association),
                          .state = state,
                          .earlier = effect->attempt,
                          .exam = application_exam_at(state, effect->attempt),
                          .now = now,
                          .today = application_day(policy, state, now),
                          .arguments = json_object()};
    put(&draft, "application", id);
    application_format_category(edition_on(&draft, draft.today), registration->category,
                                registration->age_line, &draft.text);
    put_text(&draft, "category");
    wf_put(draft.arguments, "age-line", json_age_line(registration->age_line));
    put_arguments(&draft, effect);
    wf_buffer_fini(&draft.text);
    bool to_advisor = effect->mail.id == APPLICATION_MAIL_ADVISOR_ASSIGNED ||
                      effect->mail.id == APPLICATION_MAIL_ADVISOR_UPDATE ||
                      effect->mail.id == APPLICATION_MAIL_ADVISOR_QUESTION;
    const char *about =
        effect->mail.id == APPLICATION_MAIL_HAS_ADVISOR ? state->advisor : registration->person;
    /* Names no rater who may be erased (the courier would withdraw the letter), or whom the
     * applicant typed in (that would reveal the name on the record).  The plan adds a typed name. */
    if (effect->mail.id == APPLICATION_MAIL_RATER)
        about =
            state->raters[effect->mail.rater].state == RATING_IS_CANCELLED || state->by_applicant
                ? ""
                : state->raters[effect->mail.rater].id;
    return (struct application_letter){.template_name = application_mail_name(effect->mail.id),
                                       .to = to_advisor ? state->advisor : registration->person,
                                       .about = about,
                                       .arguments = draft.arguments};
}

/* The rubric is in the form's language, so one text continues both "criteria" and "criteria-es". */
void application_letter_add_rubric(const struct intake_policy *policy,
                                   const struct application_state *state,
                                   const struct application_effect *effect,
                                   struct application_letter *letter)
{
    const struct application_exam exam = application_exam_at(state, effect->attempt);
    struct wf_buffer rubric = {0};
    application_format_rubric(policy, &exam, &rubric);
    const char *rest = wf_buffer_string(&rubric);
    for (int number = 1; *rest; number++) {
        g_autofree char *name = g_strdup_printf("criteria-more-%d", number);
        const char *end = rest + strnlen(rest, VALUE_MAX);
        if (*end)
            end = g_utf8_prev_char(end + 1); /* An argument ends between two characters. */
        wf_put(letter->arguments, name, json_stringn(rest, (size_t)(end - rest)));
        rest = end;
    }
    wf_buffer_fini(&rubric);
}
