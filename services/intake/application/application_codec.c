/* Writes an application's state to the store, and reads it back.  Each table gives the members of one struct the
 * numbers under which they are stored.  The field "head" has the single values, a few optional fields have the exam
 * and the coordinator's decisions, and each list, such as the raters, is a collection.  The collections of an ended
 * application whose entries have details are folded, which means compressed.  Never change or reuse a number or a
 * name. */
#include "application_codec.h"

#include "record_collection.h"

static const char *state_name(int value)
{
    return application_state_name((enum application_state_id)value);
}
static const char *event_name(int value)
{
    return application_event_name((enum application_event_id)value);
}

static const struct record_member head[] = {
    RECORD_ENUM(1, application_state, state, state_name, APPLICATION_STATE_COUNT),
    RECORD(2, TEXT, application_state, portal),
    RECORD(3, TEXT, application_state, registration.association),
    RECORD(4, TEXT, application_state, registration.person),
    RECORD(5, INT, application_state, registration.category),
    RECORD(6, INT, application_state, registration.age_line),
    RECORD(7, DATE, application_state, registration.on),
    RECORD(8, TEXT, application_state, edition),
    RECORD(9, LONG, application_state, since),
    RECORD(10, LONG, application_state, due),
    RECORD(11, INT, application_state, round),
    RECORD(12, BOOL, application_state, split),
    RECORD(13, DATE, application_state, submitted_on),
    RECORD(14, DATE, application_state, decided_on),
    RECORD(15, DATE, application_state, eligible_until),
    RECORD(16, TEXT, application_state, advisor),
    RECORD(17, TEXT, application_state, ethics),
    RECORD(18, DATE, application_state, ethics_on),
    RECORD(19, TEXT, application_state, agreement),
    RECORD(20, DATE, application_state, agreement_on),
    RECORD(21, BOOL, application_state, member_known),
    RECORD(22, DATE, application_state, member_until),
    RECORD(23, TEXT, application_state, region),
    RECORD(24, TEXT, application_state, country),
    RECORD(25, INT, application_state, amendments),
    RECORD(26, TEXT, application_state, registration.transfer_from),
    RECORD(27, TEXT, application_state, earlier),
    RECORD(28, DATE, application_state, review_opens),
    RECORD(29, BOOL, application_state, partial),
    RECORD(30, BOOL, application_state, emerging),
    RECORD(31, DATE, application_state, emerging_until),
    RECORD(32, LONG, application_state, emerging_ends),
    RECORD(33, TEXT, application_state, form.event),
    RECORD(34, DATE, application_state, form.on),
    RECORD(35, LONG, application_state, form.notify_by),
    RECORD(36, BOOL, application_state, form.amends),
    RECORD(37, DATE, application_state, earlier_ended),
    RECORD(38, BOOL, application_state, recheck),
    RECORD_ENUM(39, application_state, left.state, state_name, APPLICATION_STATE_COUNT),
    RECORD(40, LONG, application_state, left.due),
    RECORD(41, BOOL, application_state, left.emerging),
    RECORD(210, LONG, application_state, paper_ends_at),
    RECORD(42, DATE, application_state, extension.until),
    RECORD(43, TEXT, application_state, extension.reason),
    RECORD(44, TEXT, application_state, extension.by),
    RECORD(45, BOOL, application_state, registration.returning),
    RECORD(46, BOOL, application_state, registration.imported),
    RECORD(47, TEXT, application_state, late_letter),
    RECORD(48, LONG, application_state, late_ends),
    RECORD(49, INT, application_state, registration.sector),
    RECORD(50, TEXT, application_state, registration.discipline),
    RECORD(51, LONG, application_state, remind_at),
    RECORD(52, INT, application_state, extension.was),
    RECORD(53, LONG, application_state, overtaken_at),
    RECORD(54, LONG, application_state, nudge_at),
    RECORD(55, LONG, application_state, nudged_at),
    RECORD(56, INT, application_state, first_submitted_on),
    RECORD(57, INT, application_state, deferred_on),
    RECORD(58, INT, application_state, pending.kind),
    RECORD(59, LONG, application_state, pending.until),
    RECORD(60, TEXT, application_state, pending.reviewer),
    RECORD(61, BOOL, application_state, is_mistaken),
    RECORD(62, INT, application_state, pending.look),
    RECORD(70, INT, application_state, spared_rules_after),
    RECORD(71, INT, application_state, sanction.state),
    RECORD(72, INT, application_state, sanction.ended_on),
    RECORD(73, LONG, application_state, sanction.as_of),
    RECORD(74, INT, application_state, notified_bar),
    RECORD(180, INT, application_state, mailed_bar),
    RECORD(181, LONG, application_state, bar_letter_at),
    RECORD(182, LONG, application_state, no_transfer_at),
    RECORD(75, BOOL, application_state, owes_welcome),
    RECORD(230, BOOL, application_state, was_emailed),
    RECORD(76, BOOL, application_state, contested),
    RECORD(77, INT, application_state, grant.asked),
    RECORD(78, BOOL, application_state, grant.is_awaited),
    RECORD(79, TEXT, application_state, grant.event),
    RECORD(80, BOOL, application_state, grant.was_emerging),
    RECORD(81, LONG, application_state, grant.emerging_ends),
    RECORD(82, INT, application_state, grant.decided_on),
    RECORD(83, BOOL, application_state, is_stopped),
    RECORD(171, INT, application_state, undone_round),
    RECORD(84, LONG, application_state, free_from),
    RECORD(85, INT, application_state, trust),
    RECORD(90, INT, application_state, ratings_removed_on),
    RECORD(91, INT, application_state, removed_on),
    RECORD(110, BOOL, application_state, has_died),
    RECORD(111, BOOL, application_state, is_recategorized),
    RECORD(112, LONG, application_state, added_at),
    RECORD(113, LONG, application_state, unreached_at),
    RECORD(114, LONG, application_state, noted_at),
    RECORD(115, TEXT, application_state, continues_as),
    RECORD(116, INT, application_state, grant.endorsed_since),
    RECORD(165, BOOL, application_state, grant.is_unlisted),
    RECORD(192, BOOL, application_state, grant.is_marked),
    RECORD(166, LONG, application_state, noticed_at[NOTICE_FOR_ADVISOR]),
    RECORD(167, LONG, application_state, noticed_at[NOTICE_FOR_COORDINATOR]),
    RECORD(168, LONG, application_state, advisor_asked_at),
    RECORD(169, INT, application_state, message_count),
    RECORD(170, BOOL, application_state, has_lost_cover),
    RECORD(117, INT, application_state, grant.endorsed_until),
    RECORD(118, BOOL, application_state, takes_later_checks),
    RECORD(119, LONG, application_state, registered_at),
    RECORD(120, LONG, application_state, submitted_at),
    RECORD(121, BOOL, application_state, was_resident),
    RECORD(122, TEXT, application_state, registration.competencies),
    RECORD(130, LONG, application_state, advice_at),
    RECORD(140, BOOL, application_state, by_applicant),
    RECORD(141, LONG, application_state, noticed_at[NOTICE_FEES]),
    RECORD(142, LONG, application_state, noticed_at[NOTICE_MEMBERSHIP]),
    RECORD(143, LONG, application_state, noticed_at[NOTICE_TRANSCRIPTS]),
    RECORD(144, LONG, application_state, noticed_at[NOTICE_SUPERVISION]),
    RECORD(145, LONG, application_state, noticed_at[NOTICE_RATERS]),
    RECORD(146, LONG, application_state, noticed_at[NOTICE_EXAM]),
    RECORD(147, LONG, application_state, late_since),
    RECORD(148, LONG, application_state, extended_at),
    RECORD(160, LONG, application_state, gathered.until),
    RECORD(162, INT, application_state, gathered.fees),
    RECORD(163, BOOL, application_state, gathered.has_answer),
    RECORD(164, TEXT, application_state, gathered.known),
    RECORD(190, INT, application_state, awaited_materials),
    RECORD(191, LONG, application_state, materials_held_at),
};
static const struct record_member exam[] = {
    RECORD(1, INT, application_exam, step),
    RECORD(2, INT, application_exam, attempt),
    RECORD(3, TEXT, application_exam, id),
    RECORD(4, DATE, application_exam, sitting_on),
    RECORD(5, INT, application_exam, part_one),
    RECORD(6, INT, application_exam, part_two),
    RECORD(7, INT, application_exam, sat_one),
    RECORD(8, INT, application_exam, correct),
    RECORD(9, INT, application_exam, items),
    RECORD(10, TEXT, application_exam, paper),
    RECORD(11, TEXT, application_exam, form),
    RECORD(12, DATE, application_exam, retake_from),
    RECORD(13, DATE, application_exam, retake_on),
    RECORD(14, INT, application_exam, retake_parts),
    RECORD(15, INT, application_exam, appeals),
    RECORD(16, INT, application_exam, resolution),
    RECORD(17, INT, application_exam, score_hundredths),
    RECORD(18, INT, application_exam, max),
    RECORD(19, DATE, application_exam, resolved_on),
    RECORD(20, INT, application_exam, essays_on),
    RECORD(21, INT, application_exam, parts),
    RECORD(22, INT, application_exam, missed),
    RECORD(23, INT, application_exam, hold),
    RECORD(24, BOOL, application_exam, is_one_unreleased),
    RECORD(25, BOOL, application_exam, is_paper_gone),
    RECORD(26, INT, application_exam, owed_on),
    RECORD(27, INT, application_exam, ready_on),
    RECORD(28, INT, application_exam, result_on),
    RECORD(29, INT, application_exam, appealed_on),
    RECORD(30, BOOL, application_exam, are_essays_lost),
    RECORD(31, BOOL, application_exam, is_doubted),
    RECORD(32, INT, application_exam, lost_resolutions),
    RECORD(33, INT, application_exam, spared),
    RECORD(34, BOOL, application_exam, was_absent),
    RECORD(35, BOOL, application_exam, is_two_unreleased),
    RECORD(36, INT, application_exam, first_result_on),
    RECORD(37, TEXT, application_exam, venue.time),
    RECORD(38, TEXT, application_exam, venue.location),
    RECORD(39, TEXT, application_exam, sitting_form),
    RECORD(45, INT, application_exam, pass_percent),
    RECORD(46, INT, application_exam, admitted_from),
};
static const struct record_member attempt[] = {
    RECORD(1, INT, application_attempt, number),
    RECORD(2, INT, application_attempt, parts),
    RECORD(3, INT, application_attempt, part_one),
    RECORD(4, INT, application_attempt, part_two),
    RECORD(5, INT, application_attempt, correct),
    RECORD(6, INT, application_attempt, items),
    RECORD(7, INT, application_attempt, score_hundredths),
    RECORD(8, INT, application_attempt, max),
    RECORD(9, INT, application_attempt, appeals),
    RECORD(10, INT, application_attempt, sitting_on),
    RECORD(11, INT, application_attempt, essays_on),
    RECORD(12, INT, application_attempt, result_on),
    RECORD(13, BOOL, application_attempt, is_elsewhere),
    RECORD(14, BOOL, application_attempt, is_lapsed),
    RECORD(15, TEXT, application_attempt, form),
    RECORD(16, TEXT, application_attempt, id),
    RECORD(17, TEXT, application_attempt, paper),
    RECORD(18, INT, application_attempt, resolution),
    RECORD(19, BOOL, application_attempt, is_doubted),
    RECORD(20, BOOL, application_attempt, is_appealed),
    RECORD(21, INT, application_attempt, unsent_news),
    RECORD(22, TEXT, application_attempt, essays),
    RECORD(23, INT, application_attempt, gained),
    RECORD(24, INT, application_attempt, spared),
    RECORD(25, INT, application_attempt, resolved_on),
    RECORD(26, INT, application_attempt, appealed_on),
    RECORD(27, INT, application_attempt, first_result_on),
    RECORD(28, TEXT, application_attempt, sitting_form),
};
static const struct record_member absence[] = {
    RECORD(1, INT, application_absence, on),
};
static const struct record_member feedback[] = {
    RECORD(1, TEXT, application_feedback, paper),
    RECORD(2, INT, application_feedback, pass_percent),
};
static const struct record_member kept_result[] = {
    RECORD(1, TEXT, application_paper_result, handle),
    RECORD(2, INT, application_paper_result, resolution),
    RECORD(3, BOOL, application_paper_result, passed),
    RECORD(4, BOOL, application_paper_result, is_doubted),
    RECORD(5, INT, application_paper_result, score_hundredths),
    RECORD(6, INT, application_paper_result, max),
    RECORD(7, INT, application_paper_result, pass_percent),
};
static const struct record_member written_feedback[] = {
    RECORD(1, TEXT, application_written_feedback, paper),
    RECORD(2, BOOL, application_written_feedback, is_sent),
    RECORD(3, BOOL, application_written_feedback, replaces),
    RECORD(4, TEXT, application_written_feedback, text),
};
static const struct record_member criterion[] = {
    RECORD(1, TEXT, application_criterion, id),
    RECORD(2, INT, application_criterion, hundredths),
    RECORD(3, INT, application_criterion, max),
    RECORD(4, INT, application_criterion, floor),
};
static const struct record_member comment[] = {
    RECORD(1, TEXT, application_comment, code),
};
static const struct record_member provider[] = {
    RECORD(1, TEXT, application_provider, id),
    RECORD(2, BOOL, application_provider, known),
    RECORD(3, BOOL, application_provider, is_checked),
    RECORD(4, TEXT, application_provider, continues_as),
    RECORD(5, BOOL, application_provider, is_dated),
    RECORD(6, BOOL, application_provider, is_unproven),
};
static const struct record_member span[] = {
    RECORD(1, TEXT, application_span, person),      RECORD(2, TEXT, application_span, association),
    RECORD(3, INT, application_span, category),     RECORD(4, INT, application_span, age_line),
    RECORD(5, DATE, application_span, from),        RECORD(6, DATE, application_span, until),
    RECORD(7, BOOL, application_span, is_given_up),
};
static const struct record_member foretold[] = {
    RECORD(1, TEXT, application_foretold, rater),
    RECORD(2, BOOL, application_foretold, waived),
    RECORD(3, BOOL, application_foretold, vetted),
    RECORD(4, DATE, application_foretold, vetted_until),
};
static const struct record_member rater[] = {
    RECORD(1, INT, application_rater, request),
    RECORD(2, TEXT, application_rater, id),
    RECORD(3, INT, application_rater, role),
    RECORD(4, BOOL, application_rater, endorsed),
    RECORD(5, INT, application_rater, endorsed_category),
    RECORD(6, BOOL, application_rater, vetted),
    RECORD(7, DATE, application_rater, vetted_until),
    RECORD(8, BOOL, application_rater, waived),
    RECORD(9, BOOL, application_rater, replaced),
    RECORD(10, INT, application_rater, state),
    RECORD(11, INT, application_rater, not_enough_information),
    RECORD(12, BOOL, application_rater, recommended),
    RECORD(13, LONG, application_rater, at),
    RECORD(14, LONG, application_rater, valid_until),
    RECORD(15, BOOL, application_rater, asked),
    RECORD(16, BOOL, application_rater, closed),
    RECORD(17, TEXT, application_rater, kept_by),
    RECORD(18, BOOL, application_rater, marked),
    RECORD(19, LONG, application_rater, notify_at),
    RECORD(20, BOOL, application_rater, discounted),
    RECORD(21, LONG, application_rater, named_at),
    RECORD(22, LONG, application_rater, ask_at),
    RECORD(23, BOOL, application_rater, was_against),
    RECORD(24, TEXT, application_rater, continues_as),
    RECORD(25, INT, application_rater, repeats),
    RECORD(26, INT, application_rater, reminders),
    RECORD(27, LONG, application_rater, reminded_at),
    RECORD(28, BOOL, application_rater, is_notified),
    RECORD(29, BOOL, application_rater, had_bounced),
    RECORD(30, BOOL, application_rater, is_checked),
    RECORD(31, TEXT, application_rater, language),
    RECORD(32, BOOL, application_rater, was_overdue),
    RECORD(33, BOOL, application_rater, is_unproven),
    RECORD(34, BOOL, application_rater, is_held),
    RECORD(200, INT, application_rater, former_role),
    RECORD(201, INT, application_rater, corrections),
};
#define REASONS(ROW, first, object, path)                                                          \
    ROW(first, TEXT, object, path[0]), ROW(first + 1, TEXT, object, path[1]),                      \
        ROW(first + 2, TEXT, object, path[2]), ROW(first + 3, TEXT, object, path[3]),              \
        ROW(first + 4, TEXT, object, path[4]), ROW(first + 5, TEXT, object, path[5]),              \
        ROW(first + 6, TEXT, object, path[6]), ROW(first + 7, TEXT, object, path[7])
static_assert(APPLICATION_REASONS == 8, "REASONS lists them one by one");
static const struct record_member reviewer[] = {
    RECORD(1, TEXT, application_reviewer, id),
    RECORD(2, BOOL, application_reviewer, withdrawn),
    RECORD(3, BYTE, application_reviewer, enrolled),
    RECORD(4, INT, application_reviewer, decision),
    RECORD(5, DATE, application_reviewer, decided_on),
    REASONS(RECORD, 6, application_reviewer, reasons),
    RECORD(14, BOOL, application_reviewer, by_staff),
    RECORD(15, INT, application_reviewer, due),
    RECORD(16, LONG, application_reviewer, remind_at),
    RECORD(17, LONG, application_reviewer, drafted_at),
    RECORD(18, TEXT, application_reviewer, words),
};
static const struct record_member advice[] = {
    RECORD(1, INT, application_advice, digest), RECORD(2, INT, application_advice, on),
    RECORD(3, TEXT, application_advice, by),    RECORD(4, BOOL, application_advice, is_news),
    RECORD(5, TEXT, application_advice, words),
};
static const struct record_member ruling[] = {
    RECORD(1, INT, application_ruling, decision),
    RECORD(2, INT, application_ruling, on),
    RECORD(3, INT, application_ruling, answer_by),
    RECORD(4, TEXT, application_ruling, actor),
    RECORD(5, TEXT, application_ruling, words),
    REASONS(RECORD, 6, application_ruling, reasons),
    RECORD(40, TEXT, application_ruling, late_letter),
};

static const struct record_member early[] = {
    RECORD(1, LONG, application_early, until),
    RECORD(2, TEXT, application_early, event),
    RECORD_ENUM(3, application_early, kind, event_name, APPLICATION_EVENT_COUNT),
    RECORD(4, TEXT, application_early, is.reviewer),
    RECORD(5, INT, application_early, is.decision),
    RECORD(6, DATE, application_early, is.on),
    REASONS(RECORD, 7, application_early, is.reasons),
};

/* The fields of every held event.  Its content follows, from number 16 up. */
static const struct record_member held[] = {
    RECORD(1, LONG, application_held, at),
    RECORD(2, LONG, application_held, happened),
    RECORD(3, TEXT, application_held, event),
    RECORD(4, TEXT, application_held, portal),
    RECORD_ENUM(5, application_held, kind, event_name, APPLICATION_EVENT_COUNT),
    RECORD(6, BOOL, application_held, names_unproven),
};

/* Defines the tables held_entry, listed_entry, and so on. */
/* clang-format off */
#define HELD_ROW(number, type, object, member) \
    {number, RECORD_##type, offsetof(struct application_held, is) + offsetof(struct object, member), \
     sizeof(((struct object *)0)->member), NULL, 0, #member}
#define CONTENT(content) static const struct record_member held_##content[] = {
#define FIELD(content, held, listed, type, name) HELD_ROW(held, type, application_##content, name),
#define FIELD_TEXT(content, held, listed, max, name) FIELD(content, held, listed, TEXT, name)
#define FIELD_CODES(content, held, listed, name) REASONS(HELD_ROW, held, application_##content, name),
#define CONTENT_END };
#include "application_fields.def"

#define CONTENT(content) static const struct record_member listed_##content[] __attribute__((unused)) = {
#define FIELD(content, held, listed, type, name) RECORD(listed, type, application_##content, name),
#define FIELD_TEXT(content, held, listed, max, name) FIELD(content, held, listed, TEXT, name)
#define FIELD_CODES(content, held, listed, name) REASONS(RECORD, listed, application_##content, name),
#define CONTENT_END };
#include "application_fields.def"
/* clang-format on */

static struct record_table held_content(const void *item)
{
    static const struct record_table contents[APPLICATION_EVENT_COUNT] = {
#define HELD(content) held_##content, sizeof held_##content / sizeof held_##content[0]
#define NEVER_HELD NULL, 0
#define APPLICATION_EVENT(symbol, name, content) [APPLICATION_EVENT_##symbol] = {content},
#include "application_events.def"
#undef APPLICATION_EVENT
    };
    return contents[((const struct application_held *)item)->kind];
}

static const struct record_member opposed[] = {RECORD(1, TEXT, application_person_named, id)};
static const struct record_member removed[] = {WF_REMOVED_RECORD};

static const struct record_collection collections[] = {
    RECORD_COLLECTION("opposed", application_state, opposed.count, opposed.files,
                      APPLICATION_OPPOSED, opposed, NULL),
    RECORD_COLLECTION("entry", application_state, entry_count, entries, APPLICATION_ENTRIES,
                      listed_entry, NULL),
    RECORD_COLLECTION("transcript", application_state, transcript_count, transcripts,
                      APPLICATION_TRANSCRIPTS, listed_transcript, NULL),
    RECORD_COLLECTION("fee", application_state, fee_count, fees, APPLICATION_FEES, listed_fee,
                      NULL),
    RECORD_COLLECTION("rater", application_state, rater_count, raters, APPLICATION_RATERS, rater,
                      NULL),
    RECORD_COLLECTION("foretold", application_state, foretold_count, foretold, APPLICATION_RATERS,
                      foretold, NULL),
    RECORD_COLLECTION("reviewer", application_state, reviewer_count, reviewers,
                      APPLICATION_REVIEWERS, reviewer, NULL),
    RECORD_COLLECTION("advice", application_state, advice_count, advice, APPLICATION_SECTIONS,
                      advice, NULL),
    RECORD_COLLECTION("provider", application_state, provider_count, providers,
                      APPLICATION_PROVIDERS, provider, NULL),
    RECORD_COLLECTION("span", application_state, span_count, spans, APPLICATION_SPANS, span, NULL),
    RECORD_COLLECTION("exception", application_state, exception_count, exceptions,
                      APPLICATION_EXCEPTIONS, listed_exception, NULL),
    RECORD_COLLECTION("exam-criterion", application_state, exam.criterion_count, exam.criteria,
                      WF_EXAM_CRITERIA_MAX, criterion, NULL),
    RECORD_COLLECTION("exam-comment", application_state, exam.comment_count, exam.comments,
                      EXAM_COMMENTS, comment, NULL),
    RECORD_COLLECTION("early", application_state, early_count, early, APPLICATION_EARLY_STEPS,
                      early, NULL),
    RECORD_COLLECTION("held", application_state, held_count, held, APPLICATION_HELD_EVENTS, held,
                      held_content),
    RECORD_COLLECTION("removed", application_state, removed_fees.count, removed_fees.entries,
                      WF_REMOVED_MAX, removed, NULL),
    RECORD_COLLECTION("attempt", application_state, attempts.count, attempts.list, EXAM_EARLIER,
                      attempt, NULL),
    RECORD_COLLECTION("absence", application_state, attempts.absence_count, attempts.absences,
                      EXAM_EARLIER, absence, NULL),
    RECORD_COLLECTION("feedback-criterion", application_state, feedback.criterion_count,
                      feedback.criteria, WF_EXAM_CRITERIA_MAX, criterion, NULL),
    RECORD_COLLECTION("feedback-comment", application_state, feedback.comment_count,
                      feedback.comments, EXAM_COMMENTS, comment, NULL),
    RECORD_COLLECTION("kept-criterion", application_state, kept_result.criterion_count,
                      kept_result.criteria, WF_EXAM_CRITERIA_MAX, criterion, NULL),
    RECORD_COLLECTION("kept-comment", application_state, kept_result.comment_count,
                      kept_result.comments, EXAM_COMMENTS, comment, NULL),
    RECORD_COLLECTION("here-criterion", application_state, exam_here.criterion_count,
                      exam_here.criteria, WF_EXAM_CRITERIA_MAX, criterion, NULL),
    RECORD_COLLECTION("here-comment", application_state, exam_here.comment_count,
                      exam_here.comments, EXAM_COMMENTS, comment, NULL),
};
enum { COLLECTIONS = sizeof collections / sizeof collections[0] };

bool application_is_folded(const struct application_state *state)
{
    bool has_details = false;
    for (int32_t i = 0; i < state->entry_count; i++)
        has_details |= state->entries[i].details != 0;
    return has_details && application_state_is_final(state->state);
}

void application_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    const struct application_state *application = state;
    const struct application_exam *sitting = &application->exam;
    if (application->ruling.decision != DECIDES_NOTHING)
        record_write_field(RECORD_TABLE(ruling), "ruling", &application->ruling, fields);
    if (application->pending.kind)
        record_write_field(RECORD_TABLE(ruling), "pending", &application->pending.ruling, fields);
    if (sitting->attempt > 0 || sitting->sitting_on != WF_NO_DATE)
        record_write_field(RECORD_TABLE(exam), "exam", sitting, fields);
    if (application->feedback.paper[0])
        record_write_field(RECORD_TABLE(feedback), "feedback", &application->feedback, fields);
    if (application->written_feedback.paper[0])
        record_write_field(RECORD_TABLE(written_feedback), "written-feedback",
                           &application->written_feedback, fields);
    if (application->kept_result.handle[0])
        record_write_field(RECORD_TABLE(kept_result), "kept-result", &application->kept_result,
                           fields);
    if (application->exam_here.attempt > 0)
        record_write_field(RECORD_TABLE(exam), "exam-here", &application->exam_here, fields);
    (application_is_folded(state) ? record_fold_collections : record_write_collections)(
        collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

static int read_optional(const struct wf_fields *fields, const char *name,
                         struct record_table table, void *into, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, name);
    return field ? record_read(table, field->value, into, error) : 0;
}

int application_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *head_field = wf_fields_find(fields, "head");
    const struct wf_field *exam_field = wf_fields_find(fields, "exam");
    struct application_state *application = state;
    if (fields->count == 0)
        return 0;
    if (!head_field)
        return wf_fail(error, WF_BROKEN, "application has fields but no head");
    if (record_read(RECORD_TABLE(head), head_field->value, state, error) < 0 ||
        record_read(RECORD_TABLE(exam), exam_field ? exam_field->value : (struct wf_bytes){0},
                    &application->exam, error) < 0)
        return -1;
    if (read_optional(fields, "feedback", RECORD_TABLE(feedback), &application->feedback, error) ||
        read_optional(fields, "written-feedback", RECORD_TABLE(written_feedback),
                      &application->written_feedback, error) ||
        read_optional(fields, "kept-result", RECORD_TABLE(kept_result), &application->kept_result,
                      error) ||
        read_optional(fields, "exam-here", RECORD_TABLE(exam), &application->exam_here, error) ||
        read_optional(fields, "ruling", RECORD_TABLE(ruling), &application->ruling, error) ||
        read_optional(fields, "pending", RECORD_TABLE(ruling), &application->pending.ruling, error))
        return -1;
    return record_read_collections(collections, COLLECTIONS, fields, state, error);
}
