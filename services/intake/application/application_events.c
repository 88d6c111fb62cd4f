/* Decodes the protobuf messages that an application receives into struct application_event, which the pure rules
 * take.  application_decode() looks the message up in the table `decodings` near the end, which names the kind of
 * event and the function that copies its fields.  The PAYLOAD_ macros note a bad field in the reader, so there is
 * one check at the end.  A message can also carry findings: what intake looked up in other records when it arrived. */
#include "application_codec.h"

#include "application_details.h"
#include "application_staff.h"
#include "person_sender.h"
#include "wf_messages.h"
#include "wf_payload.h"
#include "wf_staff.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

/* The core has its own constants so that it needs no generated code.  They must match the protocol. */
#define SAME(ours, theirs)                                                                         \
    static_assert((int)(ours) == (int)ENDORSE__V1__##theirs, "the protocol has other numbers")
SAME(FEE_KIND_REGISTRATION, FEE_KIND__FEE_REGISTRATION);
SAME(FEE_KIND_PROCESSING, FEE_KIND__FEE_PROCESSING);
SAME(FEE_KIND_REINSTATEMENT, FEE_KIND__FEE_REINSTATEMENT);
SAME(EDUCATION_LEVELS - 1, EDUCATION_LEVEL__EDUCATION_LICENCE);
SAME(EDUCATION_LICENSE, EDUCATION_LEVEL__EDUCATION_LICENCE);
SAME(NOTICE_FEES, NOTICE_TOPIC__NOTICE_FEES);
SAME(NOTICE_ANSWER, NOTICE_TOPIC__NOTICE_ANSWER);
SAME(NOTICE_FOR_COORDINATOR, NOTICE_TOPIC__NOTICE_FOR_COORDINATOR);
SAME(TOPIC_DEI, TRAINING_TOPIC__TRAINING_DEI);
SAME(TOPIC_GIVING_RSC, TRAINING_TOPIC__TRAINING_GIVING_RSC);
SAME(RATER_ROLES - 1, RATER_ROLE__RATER_OTHER);
SAME(RATING_IS_REQUESTED, RATING_STATE__RATING_REQUESTED);
SAME(RATING_IS_BOUNCED, RATING_STATE__RATING_BOUNCED);
SAME(RATING_IS_OPENED, RATING_STATE__RATING_OPENED);
SAME(RATING_IS_COMPLETED, RATING_STATE__RATING_COMPLETED);
SAME(RATING_IS_NOT_COUNTABLE, RATING_STATE__RATING_NOT_COUNTABLE);
SAME(RATING_IS_DECLINED, RATING_STATE__RATING_DECLINED);
SAME(RATING_IS_CANCELLED, RATING_STATE__RATING_CANCELLED);
SAME(RATING_IS_SILENT, RATING_STATE__RATING_SILENT);
SAME(RATING_IS_EXPIRED, RATING_STATE__RATING_EXPIRED);
SAME(DECIDES_APPROVE, DECISION__DECISION_APPROVE);
SAME(DECIDES_MORE_INFORMATION, DECISION__DECISION_MORE_INFORMATION);
SAME(DECIDES_DEFER, DECISION__DECISION_DEFER);
SAME(ROLE_APPLICANT, LINK_ROLE__LINK_APPLICANT);
SAME(ROLE_RATER, LINK_ROLE__LINK_RATER);
SAME(ROLE_REVIEWER, LINK_ROLE__LINK_REVIEWER);
SAME(ROLE_PROVIDER, LINK_ROLE__LINK_PROVIDER);
SAME(WORK_IS_PRACTICE, WORK_KIND__WORK_KIND_UNSPECIFIED);
SAME(WORK_IS_GIVING_RSC, WORK_KIND__WORK_GIVING_RSC);
SAME(WORK_IS_LEADERSHIP, WORK_KIND__WORK_LEADERSHIP);
SAME(WORK_IS_INTERNSHIP, WORK_KIND__WORK_INTERNSHIP);
SAME(WORK_IS_VOLUNTEER, WORK_KIND__WORK_VOLUNTEER);
SAME(MAIL_IS_SENT, MAIL_STATE__MAIL_SENT);
SAME(MAIL_IS_NO_ADDRESS, MAIL_STATE__MAIL_NO_ADDRESS);
SAME(MAIL_IS_UNKNOWN, MAIL_STATE__MAIL_UNKNOWN);
SAME(MAIL_IS_LATE, MAIL_STATE__MAIL_LATE);
SAME(MAIL_IS_WITHDRAWN, MAIL_STATE__MAIL_WITHDRAWN);
SAME(APPEAL_CLERICAL, APPEAL_KIND__APPEAL_CLERICAL);
SAME(APPEAL_RESCORE, APPEAL_KIND__APPEAL_RESCORE);

typedef void decode_f(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      struct application_event *event);

/* DECODING(name, message) { ... }: `from` is the message, `is` the content to fill. */
#define DECODING(name, message)                                                                    \
    static void fill_##name(struct wf_payload_reader *reader, const Endorse__V1__##message *from,  \
                            union application_content *is, struct application_event *event);       \
    static void decode_##name(struct wf_payload_reader *reader, const ProtobufCMessage *payload,   \
                              struct application_event *event)                                     \
    {                                                                                              \
        fill_##name(reader, (const Endorse__V1__##message *)payload, &event->is, event);           \
    }                                                                                              \
    static void fill_##name(struct wf_payload_reader *reader, const Endorse__V1__##message *from,  \
                            union application_content *is,                                         \
                            __attribute__((unused)) struct application_event *event)

DECODING(registration, ApplicationRegistered)
{
    PAYLOAD_FIELD(reader, is->registration.association, application_registered, from, association);
    PAYLOAD_FIELD(reader, is->registration.person, application_registered, from, person_id);
    is->registration.category = (int32_t)from->category;
    is->registration.age_line = (int32_t)from->age_line;
    PAYLOAD_DATE(reader, is->registration.on, from, registered_on);
    PAYLOAD_FIELD(reader, is->registration.transfer_from, application_registered, from,
                  transfer_from);
    is->registration.returning = from->returning;
    is->registration.imported = from->imported;
    is->registration.sector = (int32_t)from->sector;
    PAYLOAD_FIELD(reader, is->registration.discipline, application_registered, from, discipline);
}
DECODING(category, ApplicationCategoryChanged)
{
    is->category.category = (int32_t)from->category;
    is->category.age_line = (int32_t)from->age_line;
    PAYLOAD_DATE(reader, is->category.on, from, changed_on);
}
DECODING(dropped, PersonTouched)
{
    PAYLOAD_TEXT(reader, is->person.id, from, person_id);
}

DECODING(advisor, AdvisorAssigned)
{
    PAYLOAD_FIELD(reader, is->person.id, advisor_assigned, from, advisor_id);
}
DECODING(fee, FeePaid)
{
    PAYLOAD_FIELD(reader, is->fee.payment, fee_paid, from, payment_id);
    is->fee.kind = (int32_t)from->kind;
    is->fee.amount_minor = from->amount_minor;
    PAYLOAD_DATE(reader, is->fee.paid_on, from, paid_on);
    is->fee.set_aside_minor = from->set_aside_minor;
    is->fee.method = (int32_t)from->method;
    is->fee.refunded_on = WF_NO_DATE;
    is->fee.covers_return = from->kind == ENDORSE__V1__FEE_KIND__FEE_REINSTATEMENT;
}
DECODING(education, EducationAdded)
{
    is->entry.kind = ENTRY_EDUCATION;
    PAYLOAD_FIELD(reader, is->entry.id, education_added, from, entry_id);
    is->entry.replaces = from->replaces;
    PAYLOAD_FIELD(reader, is->entry.slug, education_added, from, field);
    is->entry.level = (int32_t)from->level;
    is->entry.from = WF_NO_DATE;
    PAYLOAD_DATE(reader, is->entry.until, from, completed_on);
}
DECODING(work, WorkAdded)
{
    is->entry.kind = ENTRY_WORK;
    PAYLOAD_FIELD(reader, is->entry.id, work_added, from, entry_id);
    is->entry.replaces = from->replaces;
    PAYLOAD_FIELD(reader, is->entry.slug, work_added, from, role);
    PAYLOAD_DATE(reader, is->entry.from, from, from_on);
    PAYLOAD_DATE(reader, is->entry.until, from, until_on);
    is->entry.hours_per_week = from->hours_per_week;
    is->entry.week_hundredths = from->hours_per_week_hundredths;
    is->entry.paid = from->paid;
    is->entry.level = (int32_t)from->kind;
    is->entry.families = from->families;
    PAYLOAD_FIELD(reader, is->entry.provider, work_added, from, supervisor_id);
}
DECODING(training, TrainingAdded)
{
    is->entry.kind = ENTRY_TRAINING;
    PAYLOAD_FIELD(reader, is->entry.id, training_added, from, entry_id);
    is->entry.replaces = from->replaces;
    is->entry.level = (int32_t)from->topic;
    is->entry.month_only = from->month_only;
    is->entry.hours_hundredths = from->hours_hundredths;
    is->entry.from = WF_NO_DATE;
    PAYLOAD_DATE(reader, is->entry.until, from, completed_on);
}
DECODING(rsc, RscAdded)
{
    is->entry.kind = ENTRY_RSC;
    PAYLOAD_FIELD(reader, is->entry.id, rsc_added, from, entry_id);
    is->entry.replaces = from->replaces;
    PAYLOAD_FIELD(reader, is->entry.provider, rsc_added, from, provider_id);
    is->entry.provider_category = (int32_t)from->provider_category;
    is->entry.provider_age_line = (int32_t)from->provider_age_line;
    is->entry.hours_hundredths = from->hours_hundredths;
    PAYLOAD_DATE(reader, is->entry.from, from, from_on);
    PAYLOAD_DATE(reader, is->entry.until, from, until_on);
    is->entry.group = from->group;
    is->entry.peer = from->peer;
    is->entry.about_given = from->about_given_rsc;
}
DECODING(entry_withdrawn, EntryWithdrawn)
{
    PAYLOAD_FIELD(reader, is->entry.id, entry_withdrawn, from, entry_id);
    is->entry.from = WF_NO_DATE;
    is->entry.until = WF_NO_DATE;
}
DECODING(transcript, TranscriptReceived)
{
    PAYLOAD_FIELD(reader, is->transcript.entry, transcript_received, from, entry_id);
    is->transcript.official = from->official;
}
DECODING(ethics, EthicsSigned)
{
    PAYLOAD_FIELD(reader, is->signature.version, ethics_signed, from, version);
    PAYLOAD_DATE(reader, is->signature.on, from, signed_on);
}
DECODING(agreement, AgreementSigned)
{
    PAYLOAD_FIELD(reader, is->signature.version, agreement_signed, from, version);
    PAYLOAD_DATE(reader, is->signature.on, from, signed_on);
}
DECODING(rater_named, RaterNamed)
{
    event->typed_name = from->typed_name;
    event->typed_email = from->typed_email;
    PAYLOAD_FIELD(reader, is->rater.rater, rater_named, from, rater_id);
    PAYLOAD_FIELD(reader, is->rater.language, rater_named, from, language);
    is->rater.role = (int32_t)from->role;
    is->rater.endorsed = from->endorsed;
    is->rater.endorsed_category = (int32_t)from->endorsed_category;
    is->rater.until = WF_NO_DATE;
}
DECODING(rater_replaced, RaterReplaced)
{
    event->typed_name = from->typed_name;
    event->typed_email = from->typed_email;
    PAYLOAD_FIELD(reader, is->rater.rater, rater_replaced, from, rater_id);
    PAYLOAD_FIELD(reader, is->rater.new_rater, rater_replaced, from, new_rater_id);
    PAYLOAD_FIELD(reader, is->rater.language, rater_replaced, from, language);
    is->rater.role = (int32_t)from->role;
    is->rater.endorsed = from->endorsed;
    is->rater.endorsed_category = (int32_t)from->endorsed_category;
    is->rater.until = WF_NO_DATE;
}
DECODING(rating_received, RatingReceived)
{
    PAYLOAD_FIELD(reader, is->rater.rater, rating_received, from, rater_id);
    PAYLOAD_FIELD(reader, is->rater.kept_by, rating_received, from, kept_by);
    PAYLOAD_DATE(reader, is->rater.until, from, received_on);
    is->rater.role = (int32_t)from->role;
    is->rater.yes = from->recommended;
    is->rater.endorsed = from->endorsed;
    is->rater.endorsed_category = (int32_t)from->endorsed_category;
}
DECODING(rater_vetted, RaterVetted)
{
    PAYLOAD_FIELD(reader, is->rater.rater, rater_vetted, from, rater_id);
    is->rater.yes = from->vetted;
    PAYLOAD_DATE(reader, is->rater.until, from, until_on);
}
DECODING(rater_reminded, RaterReminded)
{
    PAYLOAD_FIELD(reader, is->rater.rater, rater_reminded, from, rater_id);
}
DECODING(notice, NoticeGiven)
{
    is->notice = (struct application_notice){.topic = (int32_t)from->topic, .ends = from->ends};
    PAYLOAD_FIELD(reader, is->notice.section, notice_given, from, section);
    /* Fees and ratings are no sections of the advisor's, whatever the sender chose. */
    if (is->notice.topic == NOTICE_FOR_ADVISOR && from->section[0] &&
        application_section_named(from->section) < 0)
        is->notice.topic = NOTICE_FOR_COORDINATOR;
    event->note = from->note;
}
DECODING(waiver, WaiverChosen)
{
    PAYLOAD_FIELD(reader, is->rater.rater, waiver_chosen, from, rater_id);
    is->rater.yes = from->waived;
    is->rater.until = WF_NO_DATE;
}
DECODING(submitted, ApplicationSubmitted)
{
    PAYLOAD_DATE(reader, is->submission.on, from, submitted_on);
}
DECODING(reviewer_assigned, ReviewerAssigned)
{
    PAYLOAD_FIELD(reader, is->person.id, reviewer_assigned, from, reviewer_id);
}
DECODING(reviewer_withdrawn, ReviewerWithdrawn)
{
    PAYLOAD_FIELD(reader, is->person.id, reviewer_withdrawn, from, reviewer_id);
    event->knows_applicant = strcmp(from->reason, "knows-applicant") == 0;
}
DECODING(decision, DecisionRecorded)
{
    PAYLOAD_FIELD(reader, is->decision.reviewer, decision_recorded, from, reviewer_id);
    is->decision.decision = (int32_t)from->decision;
    PAYLOAD_DATE(reader, is->decision.on, from, decided_on);
    for (size_t i = 0; i < from->n_reasons && i < APPLICATION_REASONS; i++)
        PAYLOAD_ITEM(reader, is->decision.reasons[i], decision_recorded, from, reasons, i);
}
DECODING(rating_reported, RatingReported)
{
    is->report.request = from->request;
    PAYLOAD_TEXT(reader, is->report.rater, from, rater_id);
    is->report.state = (int32_t)from->state;
    is->report.role = (int32_t)from->role;
    is->report.not_enough_information = from->not_enough_information;
    is->report.recommended = from->recommended;
    is->report.marked = from->marked;
    is->report.is_retry = from->is_retry;
    is->report.is_overdue = from->is_overdue;
    is->report.at = from->at_ms;
    is->report.valid_until = from->valid_until_ms;
}
static void fill_span(struct wf_payload_reader *reader, const Endorse__V1__EndorsedSpan *from,
                      struct application_span *span)
{
    span->category = from->vetted ? 0 : (int32_t)from->category;
    span->age_line = (int32_t)from->age_line;
    span->is_given_up = from->is_given_up;
    PAYLOAD_TEXT(reader, span->association, from, association);
    PAYLOAD_DATE(reader, span->from, from, from_on);
    PAYLOAD_DATE(reader, span->until, from, until_on);
}

static void fill_sanction(struct wf_payload_reader *reader, const Endorse__V1__SanctionTold *from,
                          struct application_sanction *sanction)
{
    if (!from)
        return;
    sanction->state = (int32_t)from->state;
    sanction->as_of = from->as_of_ms;
    if (from->ended_on[0])
        PAYLOAD_DATE(reader, sanction->ended_on, from, ended_on);
}
DECODING(grant_answered, GrantAnswered)
{
    is->answer.asked = from->asked;
    is->answer.is_unlisted = from->is_unlisted;
    fill_sanction(reader, from->stopped_by, &is->answer.stopped_by);
    if (!from->held_since_on[0])
        return;
    PAYLOAD_DATE(reader, is->answer.endorsed_since, from, held_since_on);
    PAYLOAD_DATE(reader, is->answer.endorsed_until, from, renewal_due_on);
}
/* Without proof, all may be a stranger's but what the application's own association has put on the record. */
static void fill_unproven(const Endorse__V1__PersonFacts *from, struct application_facts *facts)
{
    bool is_unproven = false;
    for (size_t i = 0; i < from->n_unproven; i++)
        is_unproven |= strcmp(from->unproven[i], from->member_of) == 0;
    for (int32_t i = 0; is_unproven && i < facts->span_count; i++) {
        const Endorse__V1__EndorsedSpan *span = from->endorsed[i];
        if (!span->linked_at[0] && strcmp(span->association, from->member_of) != 0)
            facts->unproven_spans |= 1u << i;
    }
    facts->is_join_unproven =
        is_unproven && (from->n_recognized == 0 || !from->recognized[0]->endorsed_id[0]);
}
DECODING(person_facts, PersonFacts)
{
    is->facts.role = (int32_t)from->role;
    is->facts.erased = from->erased;
    is->facts.has_died = from->has_died;
    PAYLOAD_TEXT(reader, is->facts.person, from, person_id);
    PAYLOAD_DATE(reader, is->facts.member_until, from, member_until_on);
    PAYLOAD_TEXT(reader, is->facts.region, from, residence_region);
    PAYLOAD_TEXT(reader, is->facts.country, from, residence_country);
    is->facts.enrolled = from->enrolled;
    PAYLOAD_DATE(reader, is->facts.enrolled_until, from, enrolled_until_on);
    PAYLOAD_TEXT(reader, is->facts.earlier, from, earlier_application);
    PAYLOAD_TEXT(reader, is->facts.continues_as, from, continues_as);
    is->facts.is_checked = from->n_recognized > 0;
    if (from->n_recognized > 0 && from->recognized[0]->endorsed_id[0]) {
        memset(is->facts.continues_as, 0, sizeof is->facts.continues_as);
        PAYLOAD_TEXT(reader, is->facts.continues_as, from->recognized[0], endorsed_id);
    }
    fill_sanction(reader, from->sanction, &is->facts.sanction);
    for (size_t i = 0; i < from->n_opposed && i < APPLICATION_OPPOSED; i++)
        PAYLOAD_TEXT(reader, is->facts.opposed.files[i].id, from, opposed[i]);
    is->facts.opposed.count =
        (int32_t)(from->n_opposed < APPLICATION_OPPOSED ? from->n_opposed : APPLICATION_OPPOSED);
    for (size_t i = 0; i < from->n_endorsed && i < APPLICATION_FACT_SPANS; i++)
        fill_span(reader, from->endorsed[i], &is->facts.spans[is->facts.span_count++]);
    fill_unproven(from, &is->facts);
    for (size_t i = 0; i < from->n_held; i++)
        is->facts.is_held |= strcmp(from->held[i], from->member_of) == 0;
}
DECODING(mail_reported, MailReported)
{
    is->mail.state = (int32_t)from->state;
    PAYLOAD_TEXT(reader, is->mail.person, from, to_person_id);
    PAYLOAD_TEXT(reader, is->mail.template_name, from, template_name);
    PAYLOAD_TEXT(reader, is->mail.detail, from, detail);
    PAYLOAD_TEXT(reader, is->mail.letter, from, effect_id);
    is->mail.named = from->named ? from->named->last : 0;
    is->mail.is_retry = from->is_retry;
    is->mail.days = from->days_late < INT16_MAX ? (int32_t)from->days_late : INT16_MAX;
}

DECODING(sitting, ExamScheduled)
{
    PAYLOAD_FIELD(reader, is->sitting.exam, exam_scheduled, from, exam_id);
    PAYLOAD_FIELD(reader, is->sitting.venue.time, exam_scheduled, from, sitting_time);
    PAYLOAD_FIELD(reader, is->sitting.venue.location, exam_scheduled, from, sitting_place);
    PAYLOAD_FIELD(reader, is->sitting.form, exam_scheduled, from, form);
    is->sitting.is_held = from->hold_results;
    PAYLOAD_DATE(reader, is->sitting.on, from, sitting_on);
}
DECODING(part, ExamPartResult)
{
    PAYLOAD_FIELD(reader, is->part.exam, exam_part_result, from, exam_id);
    is->part.part = from->part;
    is->part.correct = from->correct;
    is->part.items = from->items;
}
DECODING(missed, ExamMissed)
{
    PAYLOAD_FIELD(reader, is->correction.id, exam_missed, from, exam_id);
    PAYLOAD_FIELD(reader, is->correction.reason, exam_missed, from, reason);
    is->correction.on = WF_NO_DATE;
}
DECODING(exam_hold, ExamHoldChanged)
{
    PAYLOAD_DATE(reader, is->sitting.on, from, sitting_on);
    is->sitting.is_held = from->held;
}
DECODING(retake, RetakeRequested)
{
    is->retake.part = from->part;
    PAYLOAD_DATE(reader, is->retake.requested_on, from, requested_on);
    PAYLOAD_DATE(reader, is->retake.sitting_on, from, sitting_on);
    is->retake.has_reason = from->reason[0];
}
DECODING(appeal, AppealRequested)
{
    PAYLOAD_FIELD(reader, is->appeal.exam, appeal_requested, from, exam_id);
    is->appeal.kind = (int32_t)from->kind;
}
DECODING(paper_result, PaperResult)
{
    struct application_paper_result *result = &is->paper_result;
    PAYLOAD_TEXT(reader, result->handle, from, handle);
    result->resolution = from->resolution;
    result->is_doubted = from->is_doubted;
    result->passed = from->passed;
    result->score_hundredths = from->score_hundredths;
    result->max = from->most;
    result->pass_percent = from->pass_percent;
    for (size_t i = 0; i < from->n_criteria && i < WF_EXAM_CRITERIA_MAX; i++) {
        PAYLOAD_TEXT(reader, result->criteria[i].id, from->criteria[i], criterion);
        result->criteria[i].hundredths = from->criteria[i]->hundredths;
        result->criteria[i].max = from->criteria[i]->most;
        result->criteria[i].floor = from->criteria[i]->floor;
        result->criterion_count++;
    }
    for (size_t i = 0; i < from->n_comments && i < EXAM_COMMENTS; i++) {
        PAYLOAD_TEXT(reader, result->comments[i].code, from, comments[i]);
        result->comment_count++;
    }
}

DECODING(paper_feedback, PaperFeedback)
{
    PAYLOAD_TEXT(reader, is->written_feedback.paper, from, handle);
    PAYLOAD_TEXT(reader, is->written_feedback.text, from, text);
}

/* Corrections: what is taken back, and why. */
DECODING(fee_withdrawn, FeeWithdrawn)
{
    PAYLOAD_FIELD(reader, is->correction.id, fee_withdrawn, from, payment_id);
    PAYLOAD_FIELD(reader, is->correction.reason, fee_withdrawn, from, reason);
    PAYLOAD_DATE(reader, is->correction.on, from, returned_on);
}
DECODING(fee_refunded, FeeRefunded)
{
    PAYLOAD_FIELD(reader, is->correction.id, fee_refunded, from, payment_id);
    PAYLOAD_FIELD(reader, is->correction.reason, fee_refunded, from, reason);
    PAYLOAD_DATE(reader, is->correction.on, from, refunded_on);
    is->correction.amount_minor = from->amount_minor;
    is->correction.is_of_set_aside = from->of_set_aside;
}
DECODING(decision_withdrawn, DecisionWithdrawn)
{
    PAYLOAD_FIELD(reader, is->correction.id, decision_withdrawn, from, reviewer_id);
    PAYLOAD_FIELD(reader, is->correction.reason, decision_withdrawn, from, reason);
    is->correction.on = WF_NO_DATE;
}
DECODING(reopened, ApplicationReopened)
{
    PAYLOAD_FIELD(reader, is->correction.reason, application_reopened, from, reason);
    is->correction.on = WF_NO_DATE;
}
DECODING(part_withdrawn, ExamPartWithdrawn)
{
    PAYLOAD_FIELD(reader, is->correction.id, exam_part_withdrawn, from, exam_id);
    PAYLOAD_FIELD(reader, is->correction.reason, exam_part_withdrawn, from, reason);
    is->correction.part = from->part;
    is->correction.on = WF_NO_DATE;
}
/* Extensions and exceptions: what was decided, why, and by whom. */
DECODING(extended, TimeExtended)
{
    PAYLOAD_DATE(reader, is->correction.on, from, until_on);
    PAYLOAD_FIELD(reader, is->correction.reason, time_extended, from, reason);
    PAYLOAD_FIELD(reader, is->correction.by, time_extended, from, decided_by);
}
DECODING(exception, ExceptionGranted)
{
    PAYLOAD_FIELD(reader, is->exception.id, exception_granted, from, exception_id);
    PAYLOAD_FIELD(reader, is->exception.requirement, exception_granted, from, requirement);
    PAYLOAD_FIELD(reader, is->exception.entry, exception_granted, from, entry_id);
    PAYLOAD_FIELD(reader, is->exception.by, exception_granted, from, decided_by);
    PAYLOAD_FIELD(reader, is->exception.fund, exception_granted, from, fund);
}
DECODING(exception_withdrawn, ExceptionWithdrawn)
{
    PAYLOAD_FIELD(reader, is->correction.id, exception_withdrawn, from, exception_id);
    PAYLOAD_FIELD(reader, is->correction.reason, exception_withdrawn, from, reason);
    is->correction.on = WF_NO_DATE;
}

static_assert((int)APPLICATION_MISTAKEN == (int)PERSON_CLAIMS, "a record's refusals fit");

/* The list of mistaken senders stays outside the union, which would enlarge every held event. */
static void decode_facts_and_mistaken(struct wf_payload_reader *reader,
                                      const ProtobufCMessage *payload,
                                      struct application_event *event)
{
    const Endorse__V1__PersonFacts *from = (const Endorse__V1__PersonFacts *)payload;
    decode_person_facts(reader, payload, event);
    for (size_t i = 0; i < from->n_mistaken && i < APPLICATION_MISTAKEN; i++)
        (void)snprintf(event->mistaken[event->mistaken_count++], sizeof event->mistaken[0], "%s",
                       from->mistaken[i]);
}

DECODING(removal, ApplicationRemoval)
{
    (void)reader;
    is->removal = (struct application_removal){from->ended_ms, from->ratings_only};
}

static void decode_nothing(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct application_event *event)
{
    (void)reader, (void)payload;
    event->is.submission.on = WF_NO_DATE;
}

/* Decodes a tick that the application sent itself, so that intake looked up the applicant first. */
static void decode_hold_ended(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                              struct application_event *event)
{
    (void)reader, (void)payload;
    event->has_findings = true;
}

struct decoding {
    enum application_event_id kind;
    decode_f *decode; /* NULL: not a message of the application */
};
static const struct decoding decodings[WF_MESSAGE_COUNT] = {
    [WF_MESSAGE_APPLICATION_REGISTERED] = {APPLICATION_EVENT_REGISTERED, decode_registration},
    [WF_MESSAGE_ADVISOR_ASSIGNED] = {APPLICATION_EVENT_ADVISOR, decode_advisor},
    [WF_MESSAGE_HELPER_DROPPED] = {APPLICATION_EVENT_DROPPED, decode_dropped},
    [WF_MESSAGE_FEE_PAID] = {APPLICATION_EVENT_FEE, decode_fee},
    [WF_MESSAGE_EDUCATION_ADDED] = {APPLICATION_EVENT_ENTRY, decode_education},
    [WF_MESSAGE_WORK_ADDED] = {APPLICATION_EVENT_ENTRY, decode_work},
    [WF_MESSAGE_TRAINING_ADDED] = {APPLICATION_EVENT_ENTRY, decode_training},
    [WF_MESSAGE_RSC_ADDED] = {APPLICATION_EVENT_ENTRY, decode_rsc},
    [WF_MESSAGE_ENTRY_WITHDRAWN] = {APPLICATION_EVENT_ENTRY_WITHDRAWN, decode_entry_withdrawn},
    [WF_MESSAGE_TRANSCRIPT_RECEIVED] = {APPLICATION_EVENT_TRANSCRIPT, decode_transcript},
    [WF_MESSAGE_ETHICS_SIGNED] = {APPLICATION_EVENT_ETHICS, decode_ethics},
    [WF_MESSAGE_AGREEMENT_SIGNED] = {APPLICATION_EVENT_AGREEMENT, decode_agreement},
    [WF_MESSAGE_RATER_NAMED] = {APPLICATION_EVENT_RATER_NAMED, decode_rater_named},
    [WF_MESSAGE_RATER_REPLACED] = {APPLICATION_EVENT_RATER_REPLACED, decode_rater_replaced},
    [WF_MESSAGE_RATING_RECEIVED] = {APPLICATION_EVENT_RATING_RECEIVED, decode_rating_received},
    [WF_MESSAGE_RATER_VETTED] = {APPLICATION_EVENT_RATER_VETTED, decode_rater_vetted},
    [WF_MESSAGE_RATER_REMINDED] = {APPLICATION_EVENT_RATER_REMINDED, decode_rater_reminded},
    [WF_MESSAGE_NOTICE_GIVEN] = {APPLICATION_EVENT_NOTICE, decode_notice},
    [WF_MESSAGE_WAIVER_CHOSEN] = {APPLICATION_EVENT_WAIVER, decode_waiver},
    [WF_MESSAGE_APPLICATION_SUBMITTED] = {APPLICATION_EVENT_SUBMITTED, decode_submitted},
    [WF_MESSAGE_APPLICATION_AMENDED] = {APPLICATION_EVENT_AMENDED, decode_nothing},
    [WF_MESSAGE_APPLICATION_WITHDRAWN] = {APPLICATION_EVENT_WITHDRAWN, decode_nothing},
    [WF_MESSAGE_REVIEWER_ASSIGNED] = {APPLICATION_EVENT_REVIEWER_ASSIGNED,
                                      decode_reviewer_assigned},
    [WF_MESSAGE_REVIEWER_WITHDRAWN] = {APPLICATION_EVENT_REVIEWER_WITHDRAWN,
                                       decode_reviewer_withdrawn},
    [WF_MESSAGE_DECISION_RECORDED] = {APPLICATION_EVENT_DECISION, decode_decision},
    [WF_MESSAGE_APPLICATION_CATEGORY_CHANGED] = {APPLICATION_EVENT_CATEGORY, decode_category},
    [WF_MESSAGE_CONFIRMATION_REQUESTED] = {APPLICATION_EVENT_CONFIRMATION, decode_nothing},
    [WF_MESSAGE_CONFIRMATION_ORDERED] = {APPLICATION_EVENT_CONFIRMATION, decode_nothing},
    [WF_MESSAGE_EXAM_SCHEDULED] = {APPLICATION_EVENT_EXAM_SCHEDULED, decode_sitting},
    [WF_MESSAGE_EXAM_PART_RESULT] = {APPLICATION_EVENT_EXAM_PART, decode_part},
    [WF_MESSAGE_EXAM_MISSED] = {APPLICATION_EVENT_EXAM_MISSED, decode_missed},
    [WF_MESSAGE_EXAM_HOLD_CHANGED] = {APPLICATION_EVENT_EXAM_HOLD, decode_exam_hold},
    [WF_MESSAGE_RETAKE_REQUESTED] = {APPLICATION_EVENT_EXAM_RETAKE, decode_retake},
    [WF_MESSAGE_APPEAL_REQUESTED] = {APPLICATION_EVENT_EXAM_APPEAL, decode_appeal},
    [WF_MESSAGE_SANDBOX_SCORED] = {APPLICATION_EVENT_PAPER_RESULT, decode_paper_result},
    [WF_MESSAGE_PAPER_FEEDBACK] = {APPLICATION_EVENT_PAPER_FEEDBACK, decode_paper_feedback},
    [WF_MESSAGE_PAPER_RESULT] = {APPLICATION_EVENT_PAPER_RESULT, decode_paper_result},
    [WF_MESSAGE_APPLICATION_FEE_WITHDRAWN] = {APPLICATION_EVENT_FEE_WITHDRAWN,
                                              decode_fee_withdrawn},
    [WF_MESSAGE_APPLICATION_FEE_REFUNDED] = {APPLICATION_EVENT_FEE_REFUNDED, decode_fee_refunded},
    [WF_MESSAGE_DECISION_WITHDRAWN] = {APPLICATION_EVENT_DECISION_WITHDRAWN,
                                       decode_decision_withdrawn},
    [WF_MESSAGE_APPLICATION_REOPENED] = {APPLICATION_EVENT_REOPENED, decode_reopened},
    [WF_MESSAGE_APPLICATION_EXTENDED] = {APPLICATION_EVENT_EXTENDED, decode_extended},
    [WF_MESSAGE_APPLICATION_EXCEPTION_GRANTED] = {APPLICATION_EVENT_EXCEPTION, decode_exception},
    [WF_MESSAGE_APPLICATION_EXCEPTION_WITHDRAWN] = {APPLICATION_EVENT_EXCEPTION_WITHDRAWN,
                                                    decode_exception_withdrawn},
    [WF_MESSAGE_EXAM_PART_WITHDRAWN] = {APPLICATION_EVENT_PART_WITHDRAWN, decode_part_withdrawn},
    [WF_MESSAGE_RATING_REPORTED] = {APPLICATION_EVENT_RATING_REPORTED, decode_rating_reported},
    [WF_MESSAGE_GRANT_ANSWERED] = {APPLICATION_EVENT_GRANT_ANSWERED, decode_grant_answered},
    [WF_MESSAGE_APPLICATION_REMOVAL] = {APPLICATION_EVENT_REMOVAL, decode_removal},
    [WF_MESSAGE_APPLICATION_HOLD_ENDED] = {APPLICATION_EVENT_TICK, decode_hold_ended},
    [WF_MESSAGE_PERSON_FACTS] = {APPLICATION_EVENT_PERSON_FACTS, decode_facts_and_mistaken},
    [WF_MESSAGE_MAIL_REPORTED_APPLICATION] = {APPLICATION_EVENT_MAIL_REPORTED,
                                              decode_mail_reported},
};

const char *application_event_type(enum application_event_id kind, uint8_t entry)
{
    static const enum wf_message entries[] = {[ENTRY_EDUCATION] = WF_MESSAGE_EDUCATION_ADDED,
                                              [ENTRY_WORK] = WF_MESSAGE_WORK_ADDED,
                                              [ENTRY_TRAINING] = WF_MESSAGE_TRAINING_ADDED,
                                              [ENTRY_RSC] = WF_MESSAGE_RSC_ADDED};
    if (kind == APPLICATION_EVENT_ENTRY && entry > ENTRY_NONE && entry <= ENTRY_RSC)
        return wf_message_row(entries[entry])->type;
    for (unsigned message = 1; message < WF_MESSAGE_COUNT; message++) {
        if (decodings[message].decode && decodings[message].kind == kind)
            return wf_message_row((enum wf_message)message)->type;
    }
    return application_event_name(kind);
}

static void decode_origin(const Endorse__V1__TranscriptOrigin *from,
                          struct application_transcript *to)
{
    (void)g_strlcpy(to->origin, from->application_id, sizeof to->origin);
    (void)g_strlcpy(to->origin_entry, from->entry_id, sizeof to->origin_entry);
    (void)g_strlcpy(to->confirmed_by, from->confirmed_by, sizeof to->confirmed_by);
    to->confirmed_at = from->confirmed_at;
}

void application_decode_check(const ProtobufCMessage *payload, struct application_event *event)
{
    Endorse__V1__SenderChecked *found = person_check_take(payload);
    if (!found)
        return;
    event->has_findings = true;
    event->is_by_vendor = found->is_vendor;
    event->is_confirmed = found->is_confirmed;
    if (found->origin)
        decode_origin(found->origin, &event->is.transcript);
    event->names_different = found->is_different;
    event->names_unrecognized = found->is_unrecognized;
    event->names_erased = found->is_erased;
    event->names_undescribed = found->is_undescribed;
    event->names_unproven = found->unproven_at[0] != '\0';
    event->names_involved = found->has_part;
    event->names_assigned = found->is_assigned;
    event->grant_has_moved = found->has_moved;
    event->grant_is_superseded = found->is_superseded;
    event->list_count = (int32_t)MIN(found->n_lists, APPLICATION_LISTS);
    for (int32_t i = 0; i < event->list_count; i++) {
        struct application_list *list = &event->lists[i];
        list->category = (int32_t)found->lists[i]->category;
        list->age_line = (int32_t)found->lists[i]->age_line;
        (void)g_strlcpy(list->id, found->lists[i]->id, sizeof list->id);
    }
    endorse__v1__sender_checked__free_unpacked(found, NULL);
}

static void copy_text(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      const char *name, char *to, size_t size)
{
    unsigned offset =
        protobuf_c_message_descriptor_get_field_by_name(payload->descriptor, name)->offset;
    wf_payload_text(reader, to, size,
                    *(char *const *)(const void *)((const char *)payload + offset), name);
}

/* Copies the texts that application_fields.def marks with FIELD_SENT for this message.  The DECODING functions do
 * not repeat those. */
static void decode_sent(struct wf_payload_reader *reader, const ProtobufCMessage *payload, void *is)
{
/* clang-format off */
#define CONTENT(content)
#define FIELD(...)
#define FIELD_TEXT(...)
#define FIELD_CODES(...)
#define FIELD_SENT(content, held, listed, max, name, message) \
    static_assert((int)(max) >= WF_MAX_##message##_##name, #message "." #name " may be longer"); \
    if (payload->descriptor == &endorse__v1__##message##__descriptor) \
        copy_text(reader, payload, #name, ((struct application_##content *)is)->name, (max) + 1);
#define CONTENT_END
#include "application_fields.def"
    /* clang-format on */
}

int application_decode(void *service, const ProtobufCMessage *payload, void *event,
                       struct wf_error *error)
{
    struct application_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    const struct decoding *decoding = &decodings[decoded->meta.message];
    (void)service;
    if (!decoding->decode)
        return wf_fail(error, WF_INVALID, "no application takes this message");
    decoded->kind = decoding->kind;
    application_decode_check(payload, decoded);
    decode_sent(&reader, payload, &decoded->is);
    decoding->decode(&reader, payload, decoded);
    /* The exam office's reason may name a held score or another examinee, so a fixed sentence
     * replaces it.  Only the Record shows the real one. */
    if (wf_is_staff(decoded->meta.actor) && (decoded->kind == APPLICATION_EVENT_PART_WITHDRAWN ||
                                             decoded->kind == APPLICATION_EVENT_EXAM_MISSED))
        strcpy(decoded->is.correction.reason, APPLICATION_STAFF_REASON);
    if (decoded->kind == APPLICATION_EVENT_FEE) {
        enum wf_method method = wf_method_to_store(decoded->is.fee.method, decoded->meta.actor);
        decoded->is.fee.method = method;
        decoded->is.fee.has_no_surcharge = wf_method_has_no_surcharge(method);
    }
    if (decoded->kind == APPLICATION_EVENT_ENTRY)
        application_details_decode(payload, decoded);
    return reader.bad ? -1 : 0;
}
