/* Puts an application into sentences.  application_format_event() describes one event for the application's story,
 * its history as people read it.  application_format_waiting() says what the application waits for and until when.
 * Letters and pages also use the descriptions of categories, entries, fees, and reasons.  The TEXT_ names are
 * templates from application_texts.def, whose blanks wf_format_text() fills.  People appear by ID only. */
#include "application_words.h"

#include "application_exam.h"
#include "application_judge.h"
#include "application_outcomes.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_language.h"
#include "wf_locale.h"
#include "wf_materials.h"
#include "wf_sector.h"

#include <glib.h>
#include <string.h>

#include "applicant_texts.def"
#include "application_texts.def"

/* The text for a number of the protocol, which counts from 1; "" if there is none. */
#define NTH(texts, number) ((size_t)(number)-1 < G_N_ELEMENTS(texts) ? (texts)[(number)-1] : "")

/* Starts another sentence. */
static struct wf_buffer *spaced(struct wf_buffer *out)
{
    wf_buffer_text(out, " ");
    return out;
}

/* "social-work" as "social work"; the caller frees it. */
static char *words_of(const char *code)
{
    return g_strdelimit(g_strdup(code), "-", ' ');
}

const char *application_locale(const void *policy, const void *state)
{
    const struct intake_policy *rules = policy;
    const struct application_state *application = state;
    const struct wf_association *association =
        wf_policy_association(rules->book, application->registration.association);
    return association ? association->locale : "en-US";
}

void application_format_category(const struct wf_edition *edition, int32_t category,
                                 int32_t age_line, struct wf_buffer *out)
{
    const char *name = wf_category_title(edition, category, age_line);
    if (strcmp(name, wf_category_name(category, age_line)) == 0)
        wf_format_text(out, TEXT_CATEGORY, {"name", name},
                       {"abbreviation", wf_category_short(category, age_line)});
    else
        wf_format_text(out, strchr("AEIOU", name[0]) ? TEXT_OWN_CATEGORY_VOWEL : TEXT_OWN_CATEGORY,
                       {"name", name});
}

void application_format_reason_in(const char *code, const char *locale, struct wf_buffer *out)
{
    static const struct wf_value usual[] = {{"training-short", TEXT_WHY_TRAINING},
                                            {"rsc-short", TEXT_WHY_RSC},
                                            {"work-short", TEXT_WHY_WORK},
                                            {"education-missing", TEXT_WHY_EDUCATION},
                                            {"transcript-missing", TEXT_WHY_TRANSCRIPT},
                                            {"training-question", TEXT_ABOUT_TRAINING},
                                            {"rsc-question", TEXT_ABOUT_RSC},
                                            {"work-question", TEXT_ABOUT_WORK},
                                            {"education-question", TEXT_ABOUT_EDUCATION},
                                            {"transcript-question", TEXT_ABOUT_TRANSCRIPT},
                                            {"references-question", TEXT_ABOUT_REFERENCES},
                                            {"another-reason", TEXT_WHY_OTHER},
                                            {REASON_RATING, TEXT_WHY_RATING}};
    for (size_t i = 0; i < G_N_ELEMENTS(usual); i++) {
        if (strcmp(code, usual[i].name) == 0) {
            wf_buffer_text(out, wf_in(locale, usual[i].value));
            return;
        }
    }
    char *words = words_of(code);
    wf_buffer_text(out, words);
    g_free(words);
}

void application_format_reason(const char *code, struct wf_buffer *out)
{
    application_format_reason_in(code, NULL, out);
}

static void list_reason(const char *code, const char *locale, struct wf_buffer *list)
{
    if (list->length)
        wf_buffer_text(list, "; ");
    application_format_reason_in(code, locale, list);
}

void application_format_reasons_in(const char codes[APPLICATION_REASONS][APPLICATION_CODE + 1],
                                   const char *locale, struct wf_buffer *list)
{
    for (int i = 0; i < APPLICATION_REASONS && codes[i][0]; i++)
        list_reason(codes[i], locale, list);
}

void application_format_reasons(const char codes[APPLICATION_REASONS][APPLICATION_CODE + 1],
                                struct wf_buffer *list)
{
    application_format_reasons_in(codes, NULL, list);
}

/* ---- what happened ---- */

static void format_registration(const struct application_registration *registration,
                                struct wf_buffer *out)
{
    struct wf_buffer category = {0};
    application_format_category(NULL, registration->category, registration->age_line, &category);
    char *discipline = words_of(registration->discipline);
    wf_format_text(out, TEXT_REGISTERED, {"person", registration->person},
                   {"association", registration->association},
                   {"category", wf_buffer_string(&category)},
                   {"sector", registration->sector ? wf_sector(registration->sector)->name : ""},
                   {"discipline", discipline});
    g_free(discipline);
    wf_buffer_fini(&category);
}

static void format_category_change(const struct application_category_change *change,
                                   const char *locale, struct wf_buffer *out)
{
    struct wf_buffer category = {0};
    application_format_category(NULL, change->category, change->age_line, &category);
    wf_format_text(out, TEXT_CATEGORY_CHANGED, {"category", wf_buffer_string(&category)});
    if (change->arrived_on != 0) {
        wf_buffer_text(out, " ");
        wf_format_text(out, TEXT_ARRIVED, {"date", wf_day(locale, change->arrived_on)});
    }
    if (change->is_whole) {
        wf_buffer_text(out, " ");
        wf_buffer_text(out, change->returning ? TEXT_IS_RETURN : TEXT_IS_NO_RETURN);
    }
    wf_buffer_fini(&category);
}

/* With `is_event`, the sentence reports that the entry was added, for the story.  Otherwise it describes the entry
 * as it stands (the TEXT_FILED_ templates). */
static void format_entry(const struct application_entry *entry, bool is_event, const char *locale,
                         struct wf_buffer *out)
{
    static const char *const degrees[] = {TEXT_DEGREE_CDA,       TEXT_DEGREE_ASSOCIATE,
                                          TEXT_DEGREE_BACHELOR,  TEXT_DEGREE_MASTER,
                                          TEXT_DEGREE_DOCTORATE, TEXT_DEGREE_LICENSE};
    static const char *const topics[] = {TEXT_TOPIC_IMH, TEXT_TOPIC_DEI, TEXT_TOPIC_RSC};
    static const char *const kinds[] = {TEXT_TOPIC_RSC, TEXT_WORK_LEADERSHIP, TEXT_WORK_INTERNSHIP,
                                        TEXT_WORK_VOLUNTEER};
    const char *rsc_added = entry->peer ? TEXT_RSC_PEER : TEXT_RSC;
    const char *rsc_filed = entry->peer ? TEXT_FILED_PEER : TEXT_FILED_RSC;
    const char *training_added = entry->month_only ? TEXT_TRAINING_IN : TEXT_TRAINING;
    const char *training_filed = entry->month_only ? TEXT_FILED_TRAINING_IN : TEXT_FILED_TRAINING;
    const char *from = wf_day(locale, entry->from);
    const char *until =
        entry->month_only ? wf_month(locale, entry->until) : wf_day(locale, entry->until);
    int32_t week = entry->week_hundredths ? entry->week_hundredths : 100 * entry->hours_per_week;
    const char *hours =
        wf_hundredths(entry->hours_hundredths, wf_in(locale, TEXT_HOUR), wf_in(locale, TEXT_HOURS));
    char *slug = words_of(entry->slug);
    if (entry->kind == ENTRY_EDUCATION)
        wf_format_text(out, wf_in(locale, is_event ? TEXT_EDUCATION : TEXT_FILED_EDUCATION),
                       {"entry", entry->id}, {"degree", wf_in(locale, NTH(degrees, entry->level))},
                       {"field", slug}, {"date", until});
    else if (entry->kind == ENTRY_WORK)
        wf_format_text(out,
                       wf_in(locale, is_event  ? TEXT_WORK
                                     : slug[0] ? TEXT_FILED_WORK
                                               : TEXT_FILED_JOB),
                       {"entry", entry->id},
                       {"pay", wf_in(locale, entry->paid ? TEXT_PAID : TEXT_UNPAID)},
                       {"from", from}, {"until", until}, {"role", slug},
                       {"kind", wf_in(locale, NTH(kinds, entry->level))},
                       {"families", entry->families ? wf_number(entry->families) : ""},
                       {"hours", week ? wf_hundredths(week, "", "") : ""});
    else if (entry->kind == ENTRY_TRAINING)
        wf_format_text(out, wf_in(locale, is_event ? training_added : training_filed),
                       {"entry", entry->id}, {"hours", hours},
                       {"topic", wf_in(locale, NTH(topics, entry->level))}, {"date", until});
    else
        wf_format_text(out, wf_in(locale, is_event ? rsc_added : rsc_filed), {"entry", entry->id},
                       {"hours", hours}, {"from", from}, {"until", until},
                       {"person", entry->provider});
    g_free(slug);
}

void application_describe_entry(const struct application_entry *entry, const char *locale,
                                struct wf_buffer *out)
{
    format_entry(entry, false, locale, out);
}

const char *application_fee_name(int32_t kind)
{
    static const char *const fees[] = {TEXT_FEE_REGISTRATION, TEXT_FEE_PROCESSING, TEXT_FEE_RENEWAL,
                                       TEXT_FEE_LATE, TEXT_FEE_REINSTATEMENT};
    return NTH(fees, kind);
}

static void format_fee(const char *text, const struct application_fee *fee, const char *locale,
                       struct wf_buffer *out)
{
    wf_format_text(
        out, text, {"date", wf_day(locale, fee->paid_on)},
        {"refund", fee->refunded_minor ? wf_money(locale, fee->currency, fee->refunded_minor) : ""},
        {"refunded-on", fee->refunded_minor ? wf_day(locale, fee->refunded_on) : ""},
        {"method", wf_in(locale, wf_method_name(application_fee_method(fee)))},
        {"set-aside",
         fee->set_aside_minor ? wf_money(locale, fee->currency, fee->set_aside_minor) : ""},
        {"returned-on", fee->returned_on ? wf_day(locale, fee->returned_on) : ""},
        {"fee", wf_in(locale, application_fee_name(fee->kind))}, {"payment", fee->payment},
        {"amount", wf_money(locale, fee->currency, fee->amount_minor)});
}

void application_describe_fee(const struct application_fee *fee, const char *locale,
                              struct wf_buffer *out)
{
    format_fee(wf_in(locale, TEXT_FILED_FEE), fee, locale, out);
}

static void format_rater(const char *text, const struct application_rating_change *change,
                         struct wf_buffer *out)
{
    wf_format_text(out, text, {"rater", change->rater}, {"new-rater", change->new_rater},
                   {"role", requirements_role_name(change->role)}, {"keeper", change->kept_by});
}

static void format_report(const struct application_rating_report *report, struct wf_buffer *out)
{
    static const char *const texts[] = {
        TEXT_RATING_REQUESTED, TEXT_RATING_BOUNCED,       TEXT_RATING_OPENED,
        TEXT_RATING_COMPLETED, TEXT_RATING_NOT_COUNTABLE, TEXT_RATING_DECLINED,
        TEXT_RATING_CANCELLED, TEXT_RATING_SILENT,        TEXT_RATING_EXPIRED};
    wf_format_text(out, report->is_overdue ? TEXT_RATING_OVERDUE : NTH(texts, report->state),
                   {"number", wf_number(report->request)}, {"rater", report->rater});
}

static void format_decision(const struct application_decision *decision, struct wf_buffer *out)
{
    static const char *const texts[] = {TEXT_DECIDED_APPROVE, TEXT_DECIDED_MORE,
                                        TEXT_DECIDED_DEFER};
    struct wf_buffer reasons = {0};
    application_format_reasons(decision->reasons, &reasons);
    wf_format_text(out, NTH(texts, decision->decision), {"reviewer", decision->reviewer},
                   {"reasons", wf_buffer_string(&reasons)});
    wf_buffer_fini(&reasons);
}

static void format_facts(const struct application_facts *facts, const char *locale,
                         struct wf_buffer *out)
{
    const char *text = facts->role == ROLE_RATER ? TEXT_RATER_KNOWN : TEXT_PROVIDER_KNOWN;
    int32_t endorsements = 0;
    FOR_EACH (span, spans, facts)
        endorsements += span->category > 0;
    if (facts->erased)
        text = TEXT_ERASED;
    else if (facts->has_died)
        text = TEXT_DIED;
    else if (facts->role == ROLE_APPLICANT)
        text = facts->member_until == WF_NO_DATE ? TEXT_NOT_MEMBER : TEXT_MEMBER;
    else if (facts->role == ROLE_REVIEWER)
        text = facts->enrolled ? TEXT_ENROLLED : TEXT_NOT_ENROLLED;
    wf_format_text(out, text, {"person", facts->person},
                   {"date", wf_day(locale, facts->member_until)},
                   {"count", wf_number(endorsements)});
}

static void format_mail(const struct application_mail *mail, struct wf_buffer *out)
{
    const char *text = mail->state == MAIL_IS_SENT         ? TEXT_MAIL_SENT
                       : mail->state == MAIL_IS_LATE       ? TEXT_MAIL_LATE
                       : mail->state == MAIL_IS_NO_ADDRESS ? TEXT_MAIL_NO_ADDRESS
                       : mail->state == MAIL_IS_UNKNOWN    ? TEXT_MAIL_UNKNOWN
                                                           : TEXT_MAIL_FAILED;
    wf_format_text(out, text, {"letter", mail->template_name}, {"person", mail->person},
                   {"detail", mail->detail});
}

/* The event of a refund names no currency, so its amount is a bare figure. */
static void format_correction(const char *text, const struct application_correction *correction,
                              const char *locale, struct wf_buffer *out)
{
    char *amount = g_strdup_printf("%lld.%02d", (long long)correction->amount_minor / 100,
                                   (int)(correction->amount_minor % 100));
    wf_format_text(out, text, {"id", correction->id}, {"reason", correction->reason},
                   {"by", correction->by}, {"date", wf_day(locale, correction->on)},
                   {"amount", amount});
    g_free(amount);
}

static void format_exception(const struct application_exception *exception, struct wf_buffer *out)
{
    const struct requirement_row *waived = requirement_find(exception->requirement);
    wf_format_text(
        out,
        requirements_is_confirmation(exception) ? TEXT_CONFIRMED
        : application_is_scholarship(exception) ? TEXT_SCHOLARSHIP
                                                : TEXT_EXCEPTION,
        {"amount", exception->amount_minor ? wf_hundredths(exception->amount_minor, "", "") : ""},
        {"id", exception->id}, {"by", exception->by}, {"entry", exception->entry},
        {"requirement", waived ? waived->text : ""});
}

void application_format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct application_event *decoded = event;
    const union application_content *is = &decoded->is;
    switch (decoded->kind) {
    case APPLICATION_EVENT_TICK:
        wf_buffer_text(out, TEXT_TICK);
        break;
    case APPLICATION_EVENT_REMOVAL:
        wf_buffer_text(out, !is->removal.ended         ? TEXT_REMOVAL_ERASED
                            : is->removal.ratings_only ? TEXT_REMOVAL_RATINGS
                                                       : TEXT_REMOVAL);
        break;
    case APPLICATION_EVENT_SUBMITTED:
        wf_buffer_text(out, TEXT_SUBMITTED);
        break;
    case APPLICATION_EVENT_AMENDED:
        wf_buffer_text(out, TEXT_AMENDED);
        break;
    case APPLICATION_EVENT_WITHDRAWN:
        wf_buffer_text(out, TEXT_WITHDRAWN);
        break;
    case APPLICATION_EVENT_CONFIRMATION:
        wf_buffer_text(out, TEXT_CONFIRMATION);
        break;
    case APPLICATION_EVENT_EXAM_PART:
        wf_buffer_text(out, TEXT_EXAM_PART);
        break;
    case APPLICATION_EVENT_EXAM_ESSAY:
        wf_buffer_text(out, TEXT_EXAM_ESSAY);
        break;
    case APPLICATION_EVENT_EXAM_APPEAL:
        wf_buffer_text(out, TEXT_EXAM_APPEAL);
        break;
    case APPLICATION_EVENT_PAPER_FEEDBACK:
        wf_buffer_text(out, TEXT_PAPER_FEEDBACK);
        break;
    case APPLICATION_EVENT_PAPER_RESULT:
        wf_buffer_text(out, is->paper_result.resolution ? TEXT_PAPER_RESULT : TEXT_PAPER_NEWS);
        break;
    case APPLICATION_EVENT_ADVISOR:
        wf_format_text(out, TEXT_ADVISOR, {"id", is->person.id});
        break;
    case APPLICATION_EVENT_REVIEWER_ASSIGNED:
        wf_format_text(out, TEXT_REVIEWER_ASSIGNED, {"id", is->person.id});
        break;
    case APPLICATION_EVENT_REVIEWER_WITHDRAWN:
        wf_format_text(out, TEXT_REVIEWER_WITHDRAWN, {"id", is->person.id});
        break;
    case APPLICATION_EVENT_ETHICS:
        wf_format_text(out,
                       !is->signature.version[0]                  ? TEXT_ETHICS_TAKEN_OUT
                       : wf_material_is_id(is->signature.version) ? TEXT_PUBLISHED_ETHICS
                                                                  : TEXT_ETHICS,
                       {"version", is->signature.version},
                       {"date", wf_day(locale, is->signature.on)});
        break;
    case APPLICATION_EVENT_AGREEMENT:
        wf_format_text(out,
                       !is->signature.version[0]                  ? TEXT_AGREEMENT_TAKEN_OUT
                       : wf_material_is_id(is->signature.version) ? TEXT_PUBLISHED_AGREEMENT
                                                                  : TEXT_AGREEMENT,
                       {"version", is->signature.version},
                       {"date", wf_day(locale, is->signature.on)});
        break;
    case APPLICATION_EVENT_REGISTERED:
        format_registration(&is->registration, out);
        break;
    case APPLICATION_EVENT_CATEGORY:
        format_category_change(&is->category, locale, out);
        break;
    case APPLICATION_EVENT_ENTRY:
        format_entry(&is->entry, true, locale, out);
        break;
    case APPLICATION_EVENT_ENTRY_WITHDRAWN:
        wf_format_text(out, TEXT_ENTRY_WITHDRAWN, {"id", is->entry.id});
        break;
    case APPLICATION_EVENT_TRANSCRIPT:
        wf_format_text(out,
                       is->transcript.official ? TEXT_TRANSCRIPT_OFFICIAL : TEXT_TRANSCRIPT_COPY,
                       {"id", is->transcript.entry});
        break;
    case APPLICATION_EVENT_FEE:
        format_fee(TEXT_FEE_PAID, &is->fee, locale, out);
        break;
    case APPLICATION_EVENT_RATER_NAMED:
        format_rater(is->rater.endorsed ? TEXT_RATER_NAMED_ENDORSED : TEXT_RATER_NAMED, &is->rater,
                     out);
        break;
    case APPLICATION_EVENT_RATER_REPLACED:
        format_rater(strcmp(is->rater.rater, is->rater.new_rater) == 0 ? TEXT_RATER_NAMED_AGAIN
                                                                       : TEXT_RATER_REPLACED,
                     &is->rater, out);
        break;
    case APPLICATION_EVENT_RATING_RECEIVED:
        format_rater(TEXT_RATING_RECEIVED, &is->rater, out);
        break;
    case APPLICATION_EVENT_RATER_VETTED:
        format_rater(is->rater.yes ? TEXT_RATER_VETTED : TEXT_RATER_UNVETTED, &is->rater, out);
        break;
    case APPLICATION_EVENT_WAIVER:
        format_rater(is->rater.yes ? TEXT_WAIVED : TEXT_NOT_WAIVED, &is->rater, out);
        break;
    case APPLICATION_EVENT_RATING_REPORTED:
        format_report(&is->report, out);
        break;
    case APPLICATION_EVENT_DECISION:
        format_decision(&is->decision, out);
        break;
    case APPLICATION_EVENT_PERSON_FACTS:
        format_facts(&is->facts, locale, out);
        break;
    case APPLICATION_EVENT_GRANT_ANSWERED:
        wf_buffer_text(out, is->answer.stopped_by.state == SANCTION_NONE ? TEXT_GRANT_LISTED
                                                                         : TEXT_GRANT_STOPPED);
        break;
    case APPLICATION_EVENT_MAIL_REPORTED:
        format_mail(&is->mail, out);
        break;
    case APPLICATION_EVENT_EXAM_SCHEDULED:
        wf_format_text(out, TEXT_EXAM_SCHEDULED, {"date", wf_day(locale, is->sitting.on)});
        break;
    case APPLICATION_EVENT_EXAM_MISSED:
        format_correction(TEXT_EXAM_MISSED, &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_EXAM_HOLD:
        wf_buffer_text(out, is->sitting.is_held ? TEXT_EXAM_HELD : TEXT_EXAM_RELEASED);
        break;
    case APPLICATION_EVENT_EXAM_RETAKE:
        wf_format_text(out, TEXT_EXAM_RETAKE, {"date", wf_day(locale, is->retake.sitting_on)});
        break;
    case APPLICATION_EVENT_EXCEPTION:
        format_exception(&is->exception, out);
        wf_format_text(spaced(out), TEXT_EXCEPTION_REASON, {"reason", is->exception.reason});
        break;
    case APPLICATION_EVENT_FEE_WITHDRAWN:
        format_correction(is->correction.on > 0 ? TEXT_FEE_RETURNED : TEXT_FEE_WITHDRAWN,
                          &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_FEE_REFUNDED:
        format_correction(is->correction.is_undone ? TEXT_REFUND_UNDONE : TEXT_FEE_REFUNDED,
                          &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_FEE_RETURNED:
        format_correction(is->correction.is_undone ? TEXT_RETURN_UNDONE : TEXT_FEE_RETURNED,
                          &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_DECISION_WITHDRAWN:
        format_correction(is->correction.id[0] ? TEXT_DECISION_WITHDRAWN : TEXT_GRANT_WITHDRAWN,
                          &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_EXCEPTION_WITHDRAWN:
        format_correction(TEXT_EXCEPTION_WITHDRAWN, &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_PART_WITHDRAWN:
        format_correction(is->correction.part == EXAM_PART_TWO ? TEXT_ESSAYS_WITHDRAWN
                                                               : TEXT_PART_WITHDRAWN,
                          &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_REOPENED:
        format_correction(TEXT_REOPENED, &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_EXTENDED:
        format_correction(TEXT_EXTENDED, &is->correction, locale, out);
        break;
    case APPLICATION_EVENT_REVIEW:
        format_decision(&is->act.decision, out);
        break;
    case APPLICATION_EVENT_RULING:
        wf_buffer_text(out, TEXT_RULING);
        break;
    case APPLICATION_EVENT_RECALL:
        wf_buffer_text(out, TEXT_RECALL);
        break;
    case APPLICATION_EVENT_DRAFT:
        wf_format_text(out, TEXT_DRAFT, {"id", is->act.decision.reviewer});
        break;
    case APPLICATION_EVENT_UNDO:
        wf_buffer_text(out, TEXT_UNDO);
        break;
    case APPLICATION_EVENT_NOTE:
        wf_buffer_text(out, TEXT_NOTE);
        break;
    case APPLICATION_EVENT_ADVICE:
        wf_format_text(out, TEXT_ADVICE, {"id", is->advice.advisor});
        break;
    case APPLICATION_EVENT_EXAM_RECORDED:
        wf_format_text(out, TEXT_EXAM_RECORDED, {"date", wf_day(locale, is->correction.on)});
        break;
    case APPLICATION_EVENT_RETAKE_CALLED_OFF:
        wf_buffer_text(out, TEXT_RETAKE_CALLED_OFF);
        break;
    case APPLICATION_EVENT_EXAM_UNRECORDED:
        wf_buffer_text(out, TEXT_EXAM_UNRECORDED);
        break;
    case APPLICATION_EVENT_DROPPED:
        wf_format_text(out, TEXT_DROPPED, {"id", is->person.id});
        break;
    case APPLICATION_EVENT_NUDGE:
        wf_buffer_text(out, is->act.is_undone ? TEXT_NUDGE_UNDONE : TEXT_NUDGE);
        break;
    case APPLICATION_EVENT_RESEND:
        wf_format_text(out, TEXT_RESEND, {"number", wf_number(is->act.request)});
        break;
    case APPLICATION_EVENT_RATER_ROLE:
        wf_format_text(out, TEXT_RATER_ROLE, {"number", wf_number(is->act.request)},
                       {"role", requirements_role_name(is->act.role)});
        break;
    case APPLICATION_EVENT_DISCOUNT:
        wf_format_text(out, is->act.is_undone ? TEXT_DISCOUNT_UNDONE : TEXT_DISCOUNT,
                       {"number", wf_number(is->act.request)});
        break;
    case APPLICATION_EVENT_NOTICE:
        wf_buffer_text(out, is->notice.ends ? TEXT_NOTICE_ENDED : TEXT_NOTICE);
        break;
    case APPLICATION_EVENT_RATER_REMINDED:
        wf_format_text(out, TEXT_RATER_REMINDED, {"rater", is->rater.rater});
        break;
    case APPLICATION_EVENT_ENTRY_RESTORED:
        wf_format_text(out, TEXT_ENTRY_RESTORED, {"id", is->entry.id});
        break;
    case APPLICATION_EVENT_EXTENSION_UNDONE:
        wf_buffer_text(out, TEXT_EXTENSION_UNDONE);
        break;
    case APPLICATION_EVENT_COUNT:
        break;
    }
}

/* ---- what it waits for ---- */

static const char *waiting_text(const struct intake_policy *policy,
                                const struct application_state *state)
{
    static const char *const texts[APPLICATION_STATE_COUNT] = {
#define APPLICATION_STATE(symbol, name, final) TEXT_WAIT_##symbol,
#include "application_states.def"
#undef APPLICATION_STATE
    };
    static const char *const exam_steps[] = {TEXT_WAIT_SITTING, TEXT_WAIT_SCORING,
                                             TEXT_WAIT_RETAKE};
    const char *step = NTH(exam_steps, state->exam.step);
    if (requirements_bar(state) == BAR_NOT_NEEDED && !application_state_is_final(state->state))
        return TEXT_WAIT_NOT_NEEDED;
    if (state->state == APPLICATION_EXAM_ELIGIBLE && exam_is_appealed(&state->exam))
        return TEXT_WAIT_APPEAL;
    if (state->state == APPLICATION_EXAM_ELIGIBLE && state->exam.retake_parts)
        return TEXT_WAIT_RETAKE_SITTING;
    if (application_is_being_scored(state))
        return exam_parts_owed(&state->exam) & EXAM_ONE ? TEXT_WAIT_PART_ONE
                                                        : TEXT_WAIT_BEING_SCORED;
    if (state->pending.kind == PENDING_RESUMPTION)
        return TEXT_WAIT_RESUMPTION;
    if (state->state == APPLICATION_EXAM_ELIGIBLE && state->exam.step == EXAM_OVER)
        return TEXT_WAIT_PASSED;
    if (requirements_bar(state) != SANCTION_NONE && application_lacks_only_grant(policy, state))
        return requirements_bar(state) == SANCTION_IN_FORCE ? TEXT_WAIT_LIFT : TEXT_WAIT_STATEMENT;
    if (application_is_with_reviewers(state->state) &&
        (state->contested ||
         (application_needs_coordinator(state) && application_is_coordinators(policy, state))))
        return TEXT_WAIT_CONTESTED;
    if (state->state == APPLICATION_EXAM_ELIGIBLE && step[0])
        return step;
    return state->state == APPLICATION_SUBMITTED && state->due != 0 ? TEXT_WAIT_WINDOW
                                                                    : texts[state->state];
}

/* True if the coordinator decides, and either no review is awaited or the edition always leaves the decision to
 * them.  Elsewhere they may go on without the last reviewers, but that does not make those reviews advice. */
static bool is_only_advised(const struct intake_policy *policy,
                            const struct application_state *state)
{
    struct application_tally tally = application_count_decisions(state);
    const struct wf_association *association =
        wf_policy_association(policy->book, state->registration.association);
    return application_is_coordinators(policy, state) &&
           (tally.awaited == 0 ||
            application_review_edition(association, &tally, state->submitted_on)->decided_by ==
                WF_DECIDED_BY_COORDINATOR);
}

static void format_awaited_materials(const struct application_state *state, struct wf_buffer *out)
{
    const char *names[WF_MATERIAL_KINDS] = {0};
    struct wf_buffer list = {0};
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++)
        names[kind] = state->awaited_materials >> kind & 1 ? wf_material_kind_name(kind) : NULL;
    wf_format_list(&list, names, WF_MATERIAL_KINDS);
    wf_format_text(spaced(out), TEXT_MATERIALS_AWAITED, {"names", wf_buffer_string(&list)});
    wf_buffer_fini(&list);
    if (state->materials_held_at)
        wf_buffer_text(spaced(out), TEXT_MATERIALS_HOLD);
}

static void format_open_work(const struct intake_policy *policy,
                             const struct application_state *state, const char *locale,
                             struct wf_buffer *out)
{
    int32_t ratings = 0;
    FOR_EACH (rater, raters, state)
        ratings +=
            application_rating_is_open(rater) && !application_rater_awaits_form(state, rater);
    int32_t bar = requirements_bar(state);
    if (bar != SANCTION_NONE && bar != BAR_NOT_NEEDED)
        wf_buffer_text(spaced(out),
                       bar == SANCTION_IN_FORCE ? TEXT_BAR_SANCTION : TEXT_BAR_STATEMENT);
    if (application_emerging_ends(state) != 0)
        wf_format_text(spaced(out), TEXT_EMERGING_ENDS,
                       {"date", wf_day(locale, state->emerging_until)});
    if (state->awaited_materials)
        format_awaited_materials(state, out);
    if (state->late_letter[0] || state->ruling.late_letter[0])
        wf_buffer_text(spaced(out), TEXT_LETTER_LATE);
    else if (state->ruling.answer_by && state->state == APPLICATION_MORE_INFORMATION)
        wf_format_text(spaced(out), TEXT_ANSWER_ASKED,
                       {"date", wf_day(locale, state->ruling.answer_by)});
    else if (application_public_deadline(state) == WF_NEVER && !state->materials_held_at &&
             state->pending.kind != PENDING_RESUMPTION)
        wf_buffer_text(spaced(out), TEXT_NO_DEADLINE);
    if (state->form.event[0])
        wf_format_text(spaced(out), state->form.notify_by ? TEXT_FORM_CHECKING : TEXT_FORM_SHORT,
                       {"date", wf_day(locale, state->form.on)});
    if (state->early_count > 0)
        wf_format_text(
            spaced(out), TEXT_EARLY_STEPS, {"count", wf_number(state->early_count)},
            {"date", wf_day(locale, application_day(policy, state, state->early[0].until))});
    if (ratings > 0)
        wf_format_text(spaced(out), TEXT_RATINGS_OUT, {"count", wf_number(ratings)});
    FOR_EACH (one, raters, state) {
        if (one->notify_at != 0)
            wf_format_text(spaced(out), TEXT_UNREACHED, {"rater", one->id});
    }
    if (state->split && state->state == APPLICATION_UNDER_REVIEW)
        wf_buffer_text(spaced(out), TEXT_SPLIT);
    else if (is_only_advised(policy, state) && !state->contested &&
             !application_needs_coordinator(state) &&
             !application_lacks_only_grant(policy, state) &&
             requirements_bar(state) == SANCTION_NONE)
        wf_buffer_text(spaced(out), TEXT_COORDINATOR_DECIDES);
}

/* What else a coordinator should know: an extension, exceptions, and refunds. */
static void format_special_cases(const struct application_state *state, const char *locale,
                                 struct wf_buffer *out)
{
    if (state->removed_on)
        wf_format_text(spaced(out), TEXT_REMOVED, {"date", wf_day(locale, state->removed_on)});
    if (state->ratings_removed_on)
        wf_format_text(spaced(out), TEXT_RATINGS_REMOVED,
                       {"date", wf_day(locale, state->ratings_removed_on)});
    if (state->extension.until != WF_NO_DATE)
        wf_format_text(spaced(out), TEXT_MORE_TIME,
                       {"date", wf_day(locale, state->extension.until)});
    FOR_EACH (exception, exceptions, state)
        format_exception(exception, spaced(out));
    FOR_EACH (fee, fees, state) {
        if (fee->refunded_minor > 0)
            wf_format_text(spaced(out), TEXT_REFUND, {"id", fee->payment},
                           {"amount", wf_money(locale, fee->currency, fee->refunded_minor)});
    }
}

void application_format_waiting_with(const struct intake_policy *policy,
                                     const struct application_state *state, const json_t *codes,
                                     struct wf_buffer *out)
{
    const char *locale = application_locale(policy, state);
    wf_date last = state->due && !state->materials_held_at
                       ? application_day(policy, state, state->due - 1)
                       : WF_NO_DATE;
    struct wf_buffer reasons = {0};
    for (size_t i = 0; i < json_array_size(codes); i++)
        list_reason(json_string_value(json_array_get(codes, i)), NULL, &reasons);
    wf_format_text(out, waiting_text(policy, state),
                   {"since", wf_day(locale, application_day(policy, state, state->since))},
                   {"essays", wf_day(locale, state->exam.essays_on)},
                   {"last", wf_day(locale, last)}, {"decided", wf_day(locale, state->decided_on)},
                   {"reasons", wf_buffer_string(&reasons)});
    wf_buffer_fini(&reasons);
    if (state->state == APPLICATION_NONE)
        return;
    if (!application_state_is_final(state->state))
        format_open_work(policy, state, locale, out);
    format_special_cases(state, locale, out);
}

void application_format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    json_t *codes = application_decision_reasons(state);
    application_format_waiting_with(policy, state, codes, out);
    if (((const struct application_state *)state)->is_mistaken)
        wf_buffer_text(spaced(out), TEXT_MISTAKEN);
    if (((const struct application_state *)state)->pending.kind)
        wf_buffer_text(spaced(out), TEXT_PENDING);
    json_decref(codes);
}
