/* The words of application_script.h: one verb, one event. */
#include "application_verbs.h"

#include "wf_error.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- words ---- */

enum { WORDS = 10, WORD = WF_ID_MAX + 1 };
struct words {
    char word[WORDS][WORD];
    int count;
};

static void split(const char *text, struct words *words)
{
    *words = (struct words){.count = 0};
    while (*text) {
        size_t length = strcspn(text, " ");
        WF_ASSERT(words->count < WORDS && length < WORD);
        if (length > 0)
            memcpy(words->word[words->count++], text, length);
        text += length;
        text += strspn(text, " ");
    }
}

/* The n-th word, or what stands there by default. */
static const char *word_or(const struct words *words, int n, const char *fallback)
{
    return n < words->count ? words->word[n] : fallback;
}

static void copy_word(char *to, const struct words *words, int n, const char *fallback)
{
    (void)snprintf(to, WF_ID_MAX + 1, "%s", word_or(words, n, fallback));
}

static wf_date date_or_none(const char *text)
{
    wf_date date = WF_NO_DATE;
    WF_ASSERT(!text[0] || wf_date_parse(text, &date));
    return date;
}

static int32_t number_of(const char *word, const char *const *names, int count)
{
    for (int i = 0; i < count; i++) {
        if (names[i] && strcmp(word, names[i]) == 0)
            return i;
    }
    fprintf(stderr, "application_script: no such word: %s\n", word);
    abort();
}
#define NUMBER_OF(word, names) number_of(word, names, (int)(sizeof(names) / sizeof(names)[0]))

static const char *const roles[] = {"none",      "supervisor", "provider", "teacher",
                                    "colleague", "supervisee", "parent",   "other"};
static const char *const ratings[] = {"none",      "requested",     "bounced",  "opened",
                                      "completed", "not-countable", "declined", "cancelled",
                                      "silent",    "expired"};
static const char *const decisions[] = {"none", "approve", "more", "defer"};
static const char *const categories[] = {"none", "FA",    "FS",    "FRS",   "ERS",
                                         "MHS",  "MHM_C", "MHM_P", "MHM_RF"};
static const char *const levels[] = {"none",   "cda",       "associate", "bachelor",
                                     "master", "doctorate", "licence"};
static const char *const topics[] = {"none", "imh", "dei", "giving"};

/* ---- verbs ---- */

typedef void verb_f(const struct words *words, struct application_event *event);

static void verb_register(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_REGISTERED;
    event->is.registration.category = NUMBER_OF(word_or(words, 1, "FA"), categories);
    (void)snprintf(event->is.registration.association, sizeof event->is.registration.association,
                   "%.31s", word_or(words, 2, "One"));
    copy_word(event->is.registration.person, words, 3, "p1");
    event->is.registration.age_line = atoi(word_or(words, 5, "1"));
    event->is.registration.on = date_or_none(word_or(words, 4, ""));
}
/* registertransfer <category> <association> <from> */
static void verb_transfer(const struct words *words, struct application_event *event)
{
    verb_register(words, event);
    (void)snprintf(event->is.registration.person, sizeof event->is.registration.person, "p1");
    (void)snprintf(event->is.registration.transfer_from,
                   sizeof event->is.registration.transfer_from, "%.31s", word_or(words, 3, "Two"));
}
/* return, import: as register, after a lapse and half way */
static void verb_return(const struct words *words, struct application_event *event)
{
    verb_register(words, event);
    event->is.registration.returning = true;
}
static void verb_import(const struct words *words, struct application_event *event)
{
    verb_register(words, event);
    event->is.registration.imported = true;
}
/* category <category> <age line> <day> */
static void verb_category(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_CATEGORY;
    event->is.category.category = NUMBER_OF(word_or(words, 1, "FS"), categories);
    event->is.category.age_line = atoi(word_or(words, 2, "1"));
    event->is.category.on = date_or_none(word_or(words, 3, ""));
}
/* correct <category> new|return <day of arrival> */
static void verb_correct(const struct words *words, struct application_event *event)
{
    wf_date arrived = date_or_none(word_or(words, 3, ""));
    event->kind = APPLICATION_EVENT_CATEGORY;
    event->is.category = (struct application_category_change){
        .category = NUMBER_OF(word_or(words, 1, "FS"), categories),
        .age_line = 1,
        .on = WF_NO_DATE,
        .is_whole = true,
        .arrived_on = arrived == WF_NO_DATE ? 0 : arrived,
        .returning = strcmp(word_or(words, 2, ""), "return") == 0};
}
static void person_event(const struct words *words, struct application_event *event,
                         enum application_event_id kind, const char *fallback)
{
    event->kind = kind;
    copy_word(event->is.person.id, words, 1, fallback);
}
static void verb_advisor(const struct words *words, struct application_event *event)
{
    person_event(words, event, APPLICATION_EVENT_ADVISOR, "a1");
}
static void verb_dismiss(const struct words *words, struct application_event *event)
{
    person_event(words, event, APPLICATION_EVENT_DROPPED, "v1");
}
static void verb_assign(const struct words *words, struct application_event *event)
{
    person_event(words, event, APPLICATION_EVENT_REVIEWER_ASSIGNED, "v1");
}
static void verb_unassign(const struct words *words, struct application_event *event)
{
    person_event(words, event, APPLICATION_EVENT_REVIEWER_WITHDRAWN, "v1");
}
/* fee <payment> registration|processing|other <minor> <currency> <day> */
static void verb_fee(const struct words *words, struct application_event *event)
{
    static const char *const kinds[] = {"none",  "registration", "processing",
                                        "other", "late",         "reinstatement"};
    event->kind = APPLICATION_EVENT_FEE;
    copy_word(event->is.fee.payment, words, 1, "pay1");
    event->is.fee.kind = NUMBER_OF(word_or(words, 2, "registration"), kinds);
    event->is.fee.covers_return = event->is.fee.kind == FEE_KIND_REINSTATEMENT;
    event->is.fee.amount_minor = atoi(word_or(words, 3, "1500"));
    (void)snprintf(event->is.fee.currency, sizeof event->is.fee.currency, "%.3s",
                   word_or(words, 4, "USD"));
    event->is.fee.refunded_on = WF_NO_DATE;
    event->is.fee.paid_on = date_or_none(word_or(words, 5, "2026-01-05"));
    event->is.fee.set_aside_minor = atoi(word_or(words, 6, "0"));
    event->is.fee.has_no_surcharge = strncmp(event->is.fee.payment, "check", 5) == 0;
}
static void entry_event(const struct words *words, struct application_event *event,
                        enum application_entry_kind kind)
{
    event->kind = APPLICATION_EVENT_ENTRY;
    event->is.entry.kind = (uint8_t)kind;
    copy_word(event->is.entry.id, words, 1, "x1");
    event->is.entry.from = WF_NO_DATE;
    event->is.entry.until = WF_NO_DATE;
}
/* education <entry> <level> <completed> */
static void verb_education(const struct words *words, struct application_event *event)
{
    entry_event(words, event, ENTRY_EDUCATION);
    event->is.entry.level = NUMBER_OF(word_or(words, 2, "master"), levels);
    event->is.entry.until = date_or_none(word_or(words, 3, "2015-06-30"));
}
static const char *const kinds_of_work[] = {"paid",       "giving",    "leading",
                                            "internship", "volunteer", "unpaid"};

/* work <entry> <from> <until|-> paid|unpaid|giving|leading|internship|volunteer <supervisor> <families> */
static void verb_work(const struct words *words, struct application_event *event)
{
    entry_event(words, event, ENTRY_WORK);
    event->is.entry.from = date_or_none(word_or(words, 2, "2020-01-01"));
    const char *until = word_or(words, 3, "-");
    int32_t kind = NUMBER_OF(word_or(words, 4, "paid"), kinds_of_work);
    event->is.entry.until = date_or_none(strcmp(until, "-") == 0 ? "" : until);
    event->is.entry.hours_per_week = 40;
    event->is.entry.paid = kind == 0;
    event->is.entry.level = kind > WORK_IS_VOLUNTEER ? WORK_IS_PRACTICE : kind;
    copy_word(event->is.entry.provider, words, 5, "");
    event->is.entry.families = atoi(word_or(words, 6, "0"));
}
/* training <entry> <hundredths> <topic> <completed> */
static void verb_training(const struct words *words, struct application_event *event)
{
    entry_event(words, event, ENTRY_TRAINING);
    event->is.entry.hours_hundredths = atoi(word_or(words, 2, "3000"));
    event->is.entry.level = NUMBER_OF(word_or(words, 3, "imh"), topics);
    event->is.entry.until = date_or_none(word_or(words, 4, "2025-05-01"));
}
/* rsc <entry> <provider> <hundredths> <from> <until> own|given|peer <category> */
static void verb_rsc(const struct words *words, struct application_event *event)
{
    const char *manner = word_or(words, 6, "own");
    entry_event(words, event, ENTRY_RSC);
    copy_word(event->is.entry.provider, words, 2, "s1");
    event->is.entry.hours_hundredths = atoi(word_or(words, 3, "2400"));
    event->is.entry.from = date_or_none(word_or(words, 4, "2024-01-01"));
    event->is.entry.until = date_or_none(word_or(words, 5, "2024-12-31"));
    event->is.entry.about_given = strcmp(manner, "given") == 0;
    event->is.entry.peer = strcmp(manner, "peer") == 0;
    event->is.entry.provider_category = NUMBER_OF(word_or(words, 7, "MHM_C"), categories);
}
static void verb_drop(const struct words *words, struct application_event *event)
{
    entry_event(words, event, ENTRY_NONE);
    event->kind = APPLICATION_EVENT_ENTRY_WITHDRAWN;
}
/* transcript <entry> official|copy */
static void verb_transcript(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_TRANSCRIPT;
    copy_word(event->is.transcript.entry, words, 1, "edu1");
    event->is.transcript.official = strcmp(word_or(words, 2, "official"), "official") == 0;
}
static void sign(const struct words *words, struct application_event *event,
                 enum application_event_id kind)
{
    event->kind = kind;
    (void)snprintf(event->is.signature.version, sizeof event->is.signature.version, "2024");
    event->is.signature.on = date_or_none(word_or(words, 1, "2026-01-10"));
}
static void verb_ethics(const struct words *words, struct application_event *event)
{
    sign(words, event, APPLICATION_EVENT_ETHICS);
}
static void verb_confirmation(const struct words *words, struct application_event *event)
{
    (void)words;
    event->kind = APPLICATION_EVENT_CONFIRMATION;
}

static void verb_agreement(const struct words *words, struct application_event *event)
{
    sign(words, event, APPLICATION_EVENT_AGREEMENT);
}
/* rater <person> <role> endorsed|plain */
static void verb_rater(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATER_NAMED;
    copy_word(event->is.rater.rater, words, 1, "r1");
    event->is.rater.role = NUMBER_OF(word_or(words, 2, "supervisor"), roles);
    event->is.rater.endorsed = strcmp(word_or(words, 3, "plain"), "endorsed") == 0;
    event->is.rater.until = WF_NO_DATE;
}
/* replace <old> <new> <role> <language> */
static void verb_replace(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATER_REPLACED;
    copy_word(event->is.rater.rater, words, 1, "r1");
    copy_word(event->is.rater.new_rater, words, 2, "r9");
    event->is.rater.role = NUMBER_OF(word_or(words, 3, "supervisor"), roles);
    (void)snprintf(event->is.rater.language, sizeof event->is.rater.language, "%.2s",
                   word_or(words, 4, ""));
    event->is.rater.until = WF_NO_DATE;
}
/* role <request> <role> */
static void verb_role(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATER_ROLE;
    event->is.act.request = (uint32_t)atoi(word_or(words, 1, "1"));
    event->is.act.role = NUMBER_OF(word_or(words, 2, "teacher"), roles);
}
/* received <person> <role> <day> <who keeps it>: a rating that came elsewhere */
static void verb_received(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATING_RECEIVED;
    copy_word(event->is.rater.rater, words, 1, "r1");
    event->is.rater.role = NUMBER_OF(word_or(words, 2, "supervisor"), roles);
    event->is.rater.until = date_or_none(word_or(words, 3, "2026-02-01"));
    copy_word(event->is.rater.kept_by, words, 4, "office");
    event->is.rater.yes = event->is.rater.endorsed = true;
}
/* vet <person> yes|no <until> */
static void verb_vet(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATER_VETTED;
    copy_word(event->is.rater.rater, words, 1, "r1");
    event->is.rater.yes = strcmp(word_or(words, 2, "yes"), "yes") == 0;
    event->is.rater.until = date_or_none(word_or(words, 3, ""));
}
static void verb_waive(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_WAIVER;
    copy_word(event->is.rater.rater, words, 1, "r1");
    event->is.rater.yes = strcmp(word_or(words, 2, "yes"), "yes") == 0;
    event->is.rater.until = WF_NO_DATE;
}
static void verb_submit(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_SUBMITTED;
    event->is.submission.on = date_or_none(word_or(words, 1, ""));
}
static void verb_amend(const struct words *words, struct application_event *event)
{
    (void)words;
    event->kind = APPLICATION_EVENT_AMENDED;
    event->is.submission.on = WF_NO_DATE;
}
static void verb_withdraw(const struct words *words, struct application_event *event)
{
    (void)words;
    event->kind = APPLICATION_EVENT_WITHDRAWN;
}
/* decide <reviewer> approve|more|defer <day> <reason> */
static void verb_decide(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_DECISION;
    copy_word(event->is.decision.reviewer, words, 1, "v1");
    event->is.decision.decision = NUMBER_OF(word_or(words, 2, "approve"), decisions);
    event->is.decision.on = date_or_none(word_or(words, 3, ""));
    copy_word(event->is.decision.reasons[0], words, 4, "");
    copy_word(event->is.decision.reasons[1], words, 5, "");
}
/* sit <exam> <day> <place> <form> */
static void verb_sit(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXAM_SCHEDULED;
    copy_word(event->is.sitting.exam, words, 1, "ex1");
    copy_word(event->is.sitting.form, words, 4, "");
    event->is.sitting.on = date_or_none(word_or(words, 2, "2026-03-02"));
    (void)snprintf(event->is.sitting.venue.location, sizeof event->is.sitting.venue.location, "%s",
                   word_or(words, 3, ""));
}
/* part <exam> <correct> <items> <part> */
static void verb_part(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXAM_PART;
    copy_word(event->is.part.exam, words, 1, "ex1");
    event->is.part.correct = atoi(word_or(words, 2, "48"));
    event->is.part.items = atoi(word_or(words, 3, "60"));
    event->is.part.part = atoi(word_or(words, 4, "1"));
}
/* essay <exam> <answers> known|unknown <form> */
static void verb_essay(const struct words *words, struct application_event *event)
{
    struct application_essay *essay = &event->is.essay;
    event->kind = APPLICATION_EVENT_EXAM_ESSAY;
    copy_word(essay->exam, words, 1, "ex1");
    (void)snprintf(essay->handle, sizeof essay->handle, "H%.20s", essay->exam);
    if (atoi(word_or(words, 2, "2")) != 2)
        essay->refusal = APPLICATION_REASON_ANSWERS_DIFFER;
    essay->form_known = strcmp(word_or(words, 3, "known"), "known") == 0;
    (void)snprintf(essay->form, sizeof essay->form, "%.40s", word_or(words, 4, ""));
    essay->form_categories = 1 << 7;
}
/* retake <part> <asked> <sitting> */
static void verb_retake(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXAM_RETAKE;
    event->is.retake.part = atoi(word_or(words, 1, "2"));
    event->is.retake.requested_on = date_or_none(word_or(words, 2, "2026-03-02"));
    event->is.retake.sitting_on = date_or_none(word_or(words, 3, "2027-03-02"));
    event->is.retake.has_reason = words->count > 4;
}
/* appeal <exam> clerical|rescore */
static void verb_appeal(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXAM_APPEAL;
    copy_word(event->is.appeal.exam, words, 1, "ex1");
    event->is.appeal.kind = strcmp(word_or(words, 2, "rescore"), "rescore") == 0 ? 2 : 1;
}
/* result <exam> pass|fail <resolution> */
static void verb_result(const struct words *words, struct application_event *event)
{
    struct application_paper_result *result = &event->is.paper_result;
    event->kind = APPLICATION_EVENT_PAPER_RESULT;
    (void)snprintf(result->handle, sizeof result->handle, "H%.20s", word_or(words, 1, "ex1"));
    result->passed = strcmp(word_or(words, 2, "pass"), "pass") == 0;
    result->resolution = (uint32_t)atoi(word_or(words, 3, "1"));
    result->is_doubted = strcmp(word_or(words, 2, ""), "doubted") == 0;
    result->score_hundredths = atoi(word_or(words, 4, result->passed ? "1700" : "1450"));
    result->max = 20;
    result->pass_percent = 80;
    if (strcmp(word_or(words, 2, ""), "itemized") == 0)
        result->criteria[result->criterion_count++] =
            (struct application_criterion){.id = "trait1", .hundredths = 350, .max = 5};
    if (strcmp(word_or(words, 2, ""), "below-floor") == 0)
        result->criteria[result->criterion_count++] =
            (struct application_criterion){.id = "trait1", .hundredths = 150, .max = 5, .floor = 2};
}
/* feedback <exam> <text>; "-" withdraws it */
static void verb_feedback(const struct words *words, struct application_event *event)
{
    struct application_written_feedback *feedback = &event->is.written_feedback;
    event->kind = APPLICATION_EVENT_PAPER_FEEDBACK;
    (void)snprintf(feedback->paper, sizeof feedback->paper, "H%.20s", word_or(words, 1, "ex1"));
    if (strcmp(word_or(words, 2, ""), "-") != 0)
        (void)snprintf(feedback->text, sizeof feedback->text, "%.20s", word_or(words, 2, "first"));
}
/* report <request> <state> <not enough> <rater> <valid until> */
static void verb_report(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATING_REPORTED;
    event->is.report.request = (uint32_t)atoi(word_or(words, 1, "1"));
    event->is.report.is_overdue = strcmp(word_or(words, 2, ""), "overdue") == 0;
    if (!event->is.report.is_overdue)
        event->is.report.state = NUMBER_OF(word_or(words, 2, "completed"), ratings);
    event->is.report.not_enough_information = atoi(word_or(words, 3, "0"));
    (void)snprintf(event->is.report.rater, sizeof event->is.report.rater, "r%.60s",
                   word_or(words, 1, "1"));
    if (words->count > 4)
        copy_word(event->is.report.rater, words, 4, "");
    event->is.report.recommended = true;
    wf_date valid = date_or_none(word_or(words, 5, ""));
    event->is.report.valid_until = valid == WF_NO_DATE ? 0 : wf_time_from_utc_date(valid);
}
/* answered <request> <the role that it was given in> [marked] */
static void verb_answered(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATING_REPORTED;
    event->is.report.request = (uint32_t)atoi(word_or(words, 1, "1"));
    (void)snprintf(event->is.report.rater, sizeof event->is.report.rater, "r%.60s",
                   word_or(words, 1, "1"));
    event->is.report.state = RATING_IS_COMPLETED;
    event->is.report.role = NUMBER_OF(word_or(words, 2, "supervisor"), roles);
    event->is.report.recommended = true;
    event->is.report.marked = words->count > 3;
}
/* member <until> <person>;  "member none" ends it */
static void verb_member(const struct words *words, struct application_event *event)
{
    const char *until = word_or(words, 1, "2026-12-31");
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = ROLE_APPLICANT;
    copy_word(event->is.facts.person, words, 2, "p1");
    event->is.facts.member_until = date_or_none(strcmp(until, "none") == 0 ? "" : until);
    event->is.facts.enrolled_until = WF_NO_DATE;
}
static const char *const sanctions[] = {"none", "force", "statement", "asking"};

/* <state> <as of> <ended on>.  An <as of> of "12:10" is on the script's first day, which begins at 12:00. */
static void fill_sanction(const struct words *words, struct application_sanction *sanction)
{
    sanction->state = NUMBER_OF(word_or(words, 1, "none"), sanctions);
    const char *as_of = word_or(words, 2, "1");
    sanction->as_of = atoi(as_of);
    if (strchr(as_of, ':'))
        sanction->as_of = wf_time_from_utc_date(date_or_none("2026-03-02")) +
                          atoi(as_of) * WF_HOUR + atoi(strchr(as_of, ':') + 1) * WF_MINUTE;
    if (words->count > 3)
        sanction->ended_on = date_or_none(words->word[3]);
}
/* sanction <state> <as of> <ended on>: the record of a member, who once held FA with "One" if the verb is `former` */
static void verb_sanction(const struct words *words, struct application_event *event)
{
    verb_member(&(struct words){0}, event);
    fill_sanction(words, &event->is.facts.sanction);
    if (strcmp(words->word[0], "former") == 0)
        event->is.facts.spans[event->is.facts.span_count++] =
            (struct application_span){.association = "One",
                                      .category = 1,
                                      .age_line = 1,
                                      .from = date_or_none("2020-01-01"),
                                      .until = date_or_none("2025-12-31")};
}
/* active <state> <as of>: like `former`, but they still hold it */
static void verb_active(const struct words *words, struct application_event *event)
{
    struct words former;
    split("former", &former);
    verb_sanction(&former, event);
    fill_sanction(words, &event->is.facts.sanction);
    event->is.facts.spans[0].until = WF_NO_DATE;
}
/* opposed: like `former`, and another application of theirs has a rating against them.  `opposed new`: they never
 * held an endorsement. */
static void verb_opposed(const struct words *words, struct application_event *event)
{
    struct words former;
    split(words->count > 1 ? "sanction" : "former", &former);
    verb_sanction(&former, event);
    event->is.facts.opposed = (struct application_opposed){.count = 1, .files = {{"app-0"}}};
}
/* answer <state> <as of>, or answer held: the standing answers the latest grant; application_script.c fills in its number */
static void verb_answer(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_GRANT_ANSWERED;
    if (words->count > 1 && strcmp(words->word[1], "held") == 0) {
        (void)wf_date_parse("2011-03-25", &event->is.answer.endorsed_since);
        (void)wf_date_parse("2028-12-31", &event->is.answer.endorsed_until);
    } else {
        fill_sanction(words, &event->is.answer.stopped_by);
    }
}
/* against <request> <state>: a report of a rater who does not recommend */
static void verb_against(const struct words *words, struct application_event *event)
{
    verb_report(words, event);
    event->is.report.recommended = false;
}
/* remove [ratings|file|stale]: alone, for an erasure.  The script puts the application's end in place of 1. */
static void verb_remove(const struct words *words, struct application_event *event)
{
    const char *what = words->count > 1 ? words->word[1] : "";
    event->kind = APPLICATION_EVENT_REMOVAL;
    event->is.removal.ended = !what[0] ? 0 : strcmp(what, "stale") == 0 ? 2 : 1;
    event->is.removal.ratings_only = strcmp(what, "ratings") == 0;
}
/* erased <person>: as an applicant */
static void verb_erased(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = ROLE_APPLICANT;
    event->is.facts.erased = true;
    copy_word(event->is.facts.person, words, 1, "p1");
    event->is.facts.member_until = WF_NO_DATE;
    event->is.facts.enrolled_until = WF_NO_DATE;
}
/* died <person>: p1 is the applicant, and anyone else a rater */
static void verb_died(const struct words *words, struct application_event *event)
{
    verb_erased(words, event);
    event->is.facts.erased = false;
    event->is.facts.has_died = true;
    if (strcmp(event->is.facts.person, "p1") != 0)
        event->is.facts.role = ROLE_RATER;
}
/* enrolled <person> yes|no <until> */
static void verb_enrolled(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = ROLE_REVIEWER;
    copy_word(event->is.facts.person, words, 1, "v1");
    event->is.facts.enrolled = strcmp(word_or(words, 2, "yes"), "yes") == 0;
    event->is.facts.enrolled_until = date_or_none(word_or(words, 3, ""));
    event->is.facts.member_until = WF_NO_DATE;
}
/* known <person>: a rater's person has the link */
static void verb_known(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = ROLE_RATER;
    copy_word(event->is.facts.person, words, 1, "r1");
    event->is.facts.member_until = WF_NO_DATE;
    event->is.facts.enrolled_until = WF_NO_DATE;
}
/* joined <person> <the record that goes on>: p1 is the applicant, and anyone else a rater */
static void verb_joined(const struct words *words, struct application_event *event)
{
    if (strcmp(word_or(words, 1, "r1"), "p1") == 0)
        verb_member(&(struct words){0}, event);
    else
        verb_known(words, event);
    copy_word(event->is.facts.continues_as, words, 2, "");
}
static void add_span(const struct words *words, int first, struct application_facts *facts)
{
    const char *until = word_or(words, first + 2, "-");
    const char *category = word_or(words, first, "MHM_C");
    struct application_span *span = &facts->spans[facts->span_count++];
    span->category = NUMBER_OF(strcmp(category, "vetted") == 0 ? "none" : category, categories);
    span->age_line = atoi(word_or(words, first + 4, "1"));
    span->from = date_or_none(word_or(words, first + 1, "2015-01-01"));
    span->until = date_or_none(strcmp(until, "-") == 0 ? "" : until);
    (void)snprintf(span->association, sizeof span->association, "%.31s",
                   word_or(words, first + 3, span->category ? "Two" : ""));
}
/* was provider|rater|applicant <person> <category>|vetted <from> <until|-> <association>;  without a
 * category: was nothing.  A vetting is the application's association's unless it names another. */
static void verb_was(const struct words *words, struct application_event *event)
{
    static const char *const who[] = {"none", "applicant", "rater", "x", "y", "provider"};
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = NUMBER_OF(word_or(words, 1, "provider"), who);
    copy_word(event->is.facts.person, words, 2, "s1");
    event->is.facts.member_until = WF_NO_DATE;
    if (event->is.facts.role == ROLE_APPLICANT)
        event->is.facts.member_until = date_or_none("2026-12-31");
    event->is.facts.enrolled_until = WF_NO_DATE;
    if (words->count > 3)
        add_span(words, 3, &event->is.facts);
}
/* stranger provider|rater|applicant <person> <the portal or association that means someone else by the ID> */
static void verb_stranger(const struct words *words, struct application_event *event)
{
    struct words who = *words;
    who.count = 3;
    verb_was(&who, event);
    copy_word(event->mistaken[event->mistaken_count++], words, 3, "One");
}

/* ask <day>: the coordinator asks for more information by then */
static void verb_ask(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RULING;
    event->is.act.decision.decision = NUMBER_OF("more", decisions);
    event->is.act.answer_by = date_or_none(word_or(words, 1, "2026-04-01"));
    event->words = "sealed-one";
    event->has_findings = true;
}

/* applicant <region> <member until|-> <earlier|-> <category> <from> <until|-> <association> <line>: all of it */
static void verb_applicant(const struct words *words, struct application_event *event)
{
    const char *until = word_or(words, 2, "-");
    const char *earlier = word_or(words, 3, "-");
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = ROLE_APPLICANT;
    (void)snprintf(event->is.facts.person, sizeof event->is.facts.person, "p1");
    event->is.facts.member_until = date_or_none(strcmp(until, "-") == 0 ? "" : until);
    event->is.facts.enrolled_until = WF_NO_DATE;
    (void)snprintf(event->is.facts.region, sizeof event->is.facts.region, "%.11s",
                   word_or(words, 1, "US-MA"));
    if (strcmp(earlier, "-") != 0)
        copy_word(event->is.facts.earlier, words, 3, "");
    if (words->count > 4)
        add_span(words, 4, &event->is.facts);
}
/* lives <region> <earlier application> */
static void verb_lives(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_PERSON_FACTS;
    event->is.facts.role = ROLE_APPLICANT;
    (void)snprintf(event->is.facts.person, sizeof event->is.facts.person, "p1");
    event->is.facts.member_until = date_or_none("2026-12-31");
    event->is.facts.enrolled_until = WF_NO_DATE;
    (void)snprintf(event->is.facts.region, sizeof event->is.facts.region, "%.11s",
                   word_or(words, 1, "US-MA"));
    copy_word(event->is.facts.earlier, words, 2, "");
}
/* mail <state> <person> <template> <days late> <the day that it named> */
static void verb_mail(const struct words *words, struct application_event *event)
{
    static const char *const states[] = {"none",       "sent",    "bounced", "given-up",
                                         "no-address", "unknown", "late",    "withdrawn"};
    event->kind = APPLICATION_EVENT_MAIL_REPORTED;
    event->is.mail.state = NUMBER_OF(word_or(words, 1, "bounced"), states);
    copy_word(event->is.mail.person, words, 2, "p1");
    copy_word(event->is.mail.template_name, words, 3, "");
    (void)snprintf(event->is.mail.letter, sizeof event->is.mail.letter, "%.32s",
                   word_or(words, 3, ""));
    event->is.mail.days = atoi(word_or(words, 4, "0"));
    if (words->count > 5)
        event->is.mail.named = date_or_none(words->word[5]);
}
static void correct(const struct words *words, struct application_event *event,
                    enum application_event_id kind, const char *id)
{
    event->kind = kind;
    copy_word(event->is.correction.id, words, 1, id);
    (void)snprintf(event->is.correction.reason, sizeof event->is.correction.reason, "a slip");
    event->is.correction.on = WF_NO_DATE;
}
#define TAKING_BACK(verb, kind, id)                                                                \
    static void verb_##verb(const struct words *words, struct application_event *event)            \
    {                                                                                              \
        correct(words, event, APPLICATION_EVENT_##kind, id);                                       \
    }
TAKING_BACK(unpay, FEE_WITHDRAWN, "pay1")
TAKING_BACK(reopen, REOPENED, "")
/* Reopens it while another application of the person is open. */
static void verb_reopen_second(const struct words *words, struct application_event *event)
{
    verb_reopen(words, event);
    event->is_second = true;
}
TAKING_BACK(unexcept, EXCEPTION_WITHDRAWN, "x1")
/* undecide <reviewer>: "-" names none */
static void verb_undecide(const struct words *words, struct application_event *event)
{
    correct(words, event, APPLICATION_EVENT_DECISION_WITHDRAWN, "v1");
    if (strcmp(event->is.correction.id, "-") == 0)
        event->is.correction.id[0] = '\0';
}
/* objected <rater>: like `received`, and they do not recommend */
static void verb_objected(const struct words *words, struct application_event *event)
{
    verb_received(words, event);
    event->is.rater.yes = false;
}
/* refund <payment> <minor> <day> */
static void verb_refund(const struct words *words, struct application_event *event)
{
    correct(words, event, APPLICATION_EVENT_FEE_REFUNDED, "pay1");
    event->is.correction.amount_minor = atoi(word_or(words, 2, "1500"));
    event->is.correction.on = date_or_none(word_or(words, 3, "2026-03-02"));
}
/* repay <payment> <minor> <day> undone: a refund as the workspace sends it */
static void verb_repay(const struct words *words, struct application_event *event)
{
    verb_refund(words, event);
    (void)snprintf(event->is.correction.by, sizeof event->is.correction.by, "coordinator");
    event->is.correction.is_undone = words->count > 4;
}
/* bounce [payment] [day | undo] */
static void verb_bounce(const struct words *words, struct application_event *event)
{
    const char *day = word_or(words, 2, "2026-01-05");
    correct(words, event, APPLICATION_EVENT_FEE_RETURNED, "pay1");
    event->is.correction.is_undone = strcmp(day, "undo") == 0;
    event->is.correction.on = date_or_none(event->is.correction.is_undone ? "" : day);
}
/* scholarship [id] [requirement] [cents] [day] */
static void verb_scholarship(const struct words *words, struct application_event *event)
{
    struct application_exception *wish = &event->is.exception;
    event->kind = APPLICATION_EVENT_EXCEPTION;
    copy_word(wish->id, words, 1, "x1");
    copy_word(wish->requirement, words, 2, "fees");
    wish->amount_minor = atoi(word_or(words, 3, "0"));
    wish->on = words->count > 4 ? date_or_none(word_or(words, 4, "")) : 0;
    (void)snprintf(wish->fund, sizeof wish->fund, "Example Fund");
}
static void verb_unpart(const struct words *words, struct application_event *event)
{
    correct(words, event, APPLICATION_EVENT_PART_WITHDRAWN, "ex1");
    event->is.correction.part = atoi(word_or(words, 2, "1"));
}
/* miss <exam> */
static void verb_miss(const struct words *words, struct application_event *event)
{
    correct(words, event, APPLICATION_EVENT_EXAM_MISSED, "ex1");
}
/* withhold yes|no <day> */
static void verb_withhold(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXAM_HOLD;
    event->is.sitting.is_held = strcmp(word_or(words, 1, "yes"), "yes") == 0;
    event->is.sitting.on = date_or_none(word_or(words, 2, "2026-03-02"));
}
/* record [bits of the parts passed] [day] */
static void verb_record(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXAM_RECORDED;
    event->is.correction.part = atoi(word_or(words, 1, "6"));
    (void)wf_date_parse(word_or(words, 2, "2026-03-01"), &event->is.correction.on);
}
/* extend <last day> */
static void verb_extend(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_EXTENDED;
    event->is.correction.on = date_or_none(word_or(words, 1, "2027-12-31"));
    (void)snprintf(event->is.correction.reason, sizeof event->is.correction.reason, "illness");
    copy_word(event->is.correction.by, words, 2, "coordinator");
}
/* except <exception> <requirement|-> <entry> */
static void verb_except(const struct words *words, struct application_event *event)
{
    const char *requirement = word_or(words, 2, "training");
    event->kind = APPLICATION_EVENT_EXCEPTION;
    copy_word(event->is.exception.id, words, 1, "x1");
    if (strcmp(requirement, "-") != 0)
        copy_word(event->is.exception.requirement, words, 2, "training");
    copy_word(event->is.exception.entry, words, 3, "");
    (void)snprintf(event->is.exception.reason, sizeof event->is.exception.reason, "a flood");
    (void)snprintf(event->is.exception.by, sizeof event->is.exception.by, "coordinator");
}
/* Staff's acts: rule|review|draft <decision> <reviewer> stale;  undo none <reviewer> */
static void decide_here(const struct words *words, struct application_event *event,
                        const char *reviewer)
{
    event->is.act.decision.decision = NUMBER_OF(word_or(words, 1, "approve"), decisions);
    copy_word(event->is.act.decision.reviewer, words, 2, reviewer);
    event->is.act.seen = words->count > 3;
    event->has_findings = true;
}
#define DECIDING(verb, its_kind, reviewer)                                                         \
    static void verb_##verb(const struct words *words, struct application_event *event)            \
    {                                                                                              \
        event->kind = APPLICATION_EVENT_##its_kind;                                                \
        decide_here(words, event, reviewer);                                                       \
    }
DECIDING(rule, RULING, "")
DECIDING(review, REVIEW, "v1")
DECIDING(draft, DRAFT, "v1")
DECIDING(undo, UNDO, "")
/* <verb> <request> undone */
#define ACTING(verb, its_kind)                                                                     \
    static void verb_##verb(const struct words *words, struct application_event *event)            \
    {                                                                                              \
        event->kind = APPLICATION_EVENT_##its_kind;                                                \
        event->is.act.request = (uint32_t)atoi(word_or(words, 1, "1"));                            \
        event->is.act.is_undone = words->count > 2;                                                \
    }
ACTING(recall, RECALL)
ACTING(note, NOTE)
ACTING(nudge, NUDGE)
ACTING(resend, RESEND)
ACTING(unrecord, EXAM_UNRECORDED)
ACTING(unretake, RETAKE_CALLED_OFF)
ACTING(discount, DISCOUNT)
ACTING(unextend, EXTENSION_UNDONE)
/* advise [advisor] [section] [words, or - for none] */
static void verb_advise(const struct words *words, struct application_event *event)
{
    const char *said = word_or(words, 3, "one");
    event->kind = APPLICATION_EVENT_ADVICE;
    copy_word(event->is.advice.advisor, words, 1, "a1");
    event->is.advice.section = atoi(word_or(words, 2, "0"));
    event->words = said[0] == '-' ? NULL : said[0] == 'o' ? "sealed-one" : "sealed-two";
    event->is.advice.digest = event->words ? said[0] : 0;
}
/* notice [topic, by its number] [ends] [the advisor who answers] */
static void verb_notice(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_NOTICE;
    event->is.notice.topic = atoi(word_or(words, 1, "1"));
    event->is.notice.ends = word_or(words, 2, "")[0];
    copy_word(event->is.notice.advisor, words, 3, "");
    event->note = event->is.notice.topic > NOTICE_ANSWER ? "sealed-one" : NULL;
}
static void verb_remind(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_RATER_REMINDED;
    copy_word(event->is.rater.rater, words, 1, "r9");
}
static void verb_restore(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_ENTRY_RESTORED;
    copy_word(event->is.entry.id, words, 1, "t1");
}
/* looked tick [moved|superseded]: the deadline comes with findings from the applicant's record. */
static void verb_looked(const struct words *words, struct application_event *event)
{
    event->kind = APPLICATION_EVENT_TICK;
    event->has_findings = true;
    event->grant_has_moved = strcmp(word_or(words, 2, ""), "moved") == 0;
    event->grant_is_superseded = strcmp(word_or(words, 2, ""), "superseded") == 0;
}

static void verb_tick(const struct words *words, struct application_event *event)
{
    (void)words;
    event->kind = APPLICATION_EVENT_TICK;
}

static const struct {
    const char *verb;
    verb_f *play;
    bool ours; /* sent by one of our programs, not by a portal */
} verbs[] = {
    {"register", verb_register, false},
    {"transfer", verb_transfer, false},
    {"category", verb_category, false},
    {"correct", verb_correct, false},
    {"return", verb_return, false},
    {"import", verb_import, false},
    {"received", verb_received, false},
    {"unpay", verb_unpay, false},
    {"refund", verb_refund, false},
    {"repay", verb_repay, false},
    {"bounce", verb_bounce, false},
    {"scholarship", verb_scholarship, false},
    {"undecide", verb_undecide, false},
    {"reopen", verb_reopen, false},
    {"reopen-second", verb_reopen_second, false},
    {"unpart", verb_unpart, false},
    {"extend", verb_extend, false},
    {"except", verb_except, false},
    {"unexcept", verb_unexcept, false},
    {"advisor", verb_advisor, false},
    {"assign", verb_assign, false},
    {"unassign", verb_unassign, false},
    {"fee", verb_fee, false},
    {"education", verb_education, false},
    {"work", verb_work, false},
    {"training", verb_training, false},
    {"rsc", verb_rsc, false},
    {"drop", verb_drop, false},
    {"transcript", verb_transcript, false},
    {"ethics", verb_ethics, false},
    {"agreement", verb_agreement, false},
    {"confirmation", verb_confirmation, false},
    {"rater", verb_rater, false},
    {"replace", verb_replace, false},
    {"vet", verb_vet, false},
    {"waive", verb_waive, false},
    {"submit", verb_submit, false},
    {"amend", verb_amend, false},
    {"withdraw", verb_withdraw, false},
    {"decide", verb_decide, false},
    {"rule", verb_rule, false},
    {"review", verb_review, false},
    {"draft", verb_draft, false},
    {"undo", verb_undo, false},
    {"recall", verb_recall, false},
    {"looked", verb_looked, false},
    {"note", verb_note, false},
    {"nudge", verb_nudge, false},
    {"advise", verb_advise, false},
    {"record", verb_record, false},
    {"dismiss", verb_dismiss, true},
    {"unrecord", verb_unrecord, false},
    {"unretake", verb_unretake, false},
    {"notice", verb_notice, false},
    {"remind", verb_remind, false},
    {"resend", verb_resend, false},
    {"discount", verb_discount, false},
    {"role", verb_role, false},
    {"unextend", verb_unextend, false},
    {"restore", verb_restore, false},
    {"sit", verb_sit, false},
    {"part", verb_part, false},
    {"essay", verb_essay, false},
    {"miss", verb_miss, false},
    {"withhold", verb_withhold, false},
    {"retake", verb_retake, false},
    {"appeal", verb_appeal, false},
    {"result", verb_result, true},
    {"feedback", verb_feedback, true},
    {"report", verb_report, true},
    {"answered", verb_answered, true},
    {"member", verb_member, true},
    {"sanction", verb_sanction, true},
    {"former", verb_sanction, true},
    {"active", verb_active, true},
    {"objected", verb_objected, false},
    {"opposed", verb_opposed, true},
    {"answer", verb_answer, true},
    {"against", verb_against, true},
    {"erased", verb_erased, true},
    {"died", verb_died, true},
    {"remove", verb_remove, true},
    {"enrolled", verb_enrolled, true},
    {"mail", verb_mail, true},
    {"tick", verb_tick, true},
    {"known", verb_known, true},
    {"joined", verb_joined, true},
    {"was", verb_was, true},
    {"stranger", verb_stranger, true},
    {"ask", verb_ask, false},
    {"lives", verb_lives, true},
    {"applicant", verb_applicant, true},
};

bool application_verb(const char *text, struct application_event *event)
{
    struct words words;
    split(text, &words);
    for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++) {
        if (strcmp(words.word[0], verbs[i].verb) != 0)
            continue;
        verbs[i].play(&words, event);
        return !verbs[i].ours;
    }
    fprintf(stderr, "application_script: no such verb: %s\n", text);
    abort();
}
