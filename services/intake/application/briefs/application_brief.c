/* A brief is a summary of one application, small enough to keep in memory for the lists of staff.  read_brief_new()
 * makes it from the state, as one allocation: the struct, then its reviewers, its exam if it has one, and its
 * questions for the coordinator.  So two briefs can be compared byte by byte.
 *
 * read_progress_of() works out from a brief where the application stands today: its stage, what it waits for, who
 * can move it on, since when, and until when.  These are codes that the workspace puts into words, and the side "me"
 * is the coordinator.  A "file" is an application. */
#include "application_briefs.h"

#include "application_statement.h"
#include "hash/wf_fnv.h"
#include "person_directory.h"

#include <glib.h>
#include <string.h>

/* How long a file without a deadline waits for its applicant before the coordinator is told.  Both are assumed. */
enum { ANSWER_DAYS = 30, DRAFT_DAYS = 180 };

/* ---- from the state ---- */

uint32_t read_brief_person_hash(const char *person)
{
    uint32_t hash = wf_fnv32_text(WF_FNV32_START, person);
    return hash ? hash : 1;
}

/* Replacing a rater who declined marks the request canceled here, so both states may mean that. */
static bool may_have_declined(const struct application_rater *rater)
{
    return rater->state == RATING_IS_DECLINED || rater->state == RATING_IS_CANCELLED;
}

static void add_rater(struct read_brief *brief, const struct application_rater *rater)
{
    wf_time named = rater->named_at ? rater->named_at : rater->at;
    brief->against += application_rating_is_against(rater);
    if (rater->replaced || application_rating_is_set_aside(rater))
        return;
    if (rater->state == RATING_IS_COMPLETED) {
        /* A rating on paper is dated the end of its day, which can be after it was entered. */
        brief->rated_at[brief->ratings++] = rater->kept_by[0] ? MIN(rater->at, named) : rater->at;
    } else if (application_rater_awaits_proof(rater)) {
        memcpy(brief->unproven, rater->id, sizeof brief->unproven);
        brief->unproven_since = named;
    } else if (rater->state == RATING_IS_BOUNCED || rater->state == RATING_IS_SILENT) {
        memcpy(brief->troubled, rater->id, sizeof brief->troubled);
        brief->trouble = application_rater_is_unreached(rater) ? RATING_IS_BOUNCED : rater->state;
        brief->troubled_since = named;
    } else if (application_rating_is_open(rater) && brief->awaited++ == 0) {
        memcpy(brief->rater, rater->id, sizeof brief->rater);
        brief->awaited_since = named;
    }
}

static void add_reviewer(struct read_brief *brief, const struct application_state *state,
                         const struct application_reviewer *from)
{
    struct read_reviewer *reviewer = &brief->reviewers[brief->reviewer_count++];
    memcpy(reviewer->id, from->id, sizeof reviewer->id);
    reviewer->by_staff = from->by_staff;
    reviewer->has_left = from->withdrawn;
    reviewer->is_refused = from->enrolled != 0 && from->enrolled != REVIEWER_IS_ENROLLED;
    reviewer->is_held = strcmp(state->pending.reviewer, from->id) == 0;
    reviewer->decision = reviewer->is_held ? state->pending.ruling.decision : from->decision;
    reviewer->decided_on = reviewer->is_held ? state->pending.ruling.on : from->decided_on;
    reviewer->due = from->due;
    reviewer->drafted_at = from->drafted_at;
}

static void add_dates(struct read_brief *brief, const struct application_state *state)
{
    brief->since = state->since;
    brief->due = state->state == APPLICATION_EMERGING ? state->emerging_ends : state->due;
    brief->overtaken_at = state->overtaken_at;
    brief->registered_on = state->registration.on;
    brief->submitted_on = state->submitted_on;
    brief->registered_at = state->registered_at;
    brief->submitted_at = state->submitted_at;
    brief->applied_on = state->first_submitted_on ? state->first_submitted_on : state->submitted_on;
    brief->endorsed_on =
        state->state == APPLICATION_ENDORSED || state->emerging ? state->decided_on : 0;
    brief->deferred_on =
        state->state == APPLICATION_DEFERRED ? brief->tally.last : state->deferred_on;
    brief->is_answer_held =
        state->state == APPLICATION_MORE_INFORMATION && state->ruling.late_letter[0];
    brief->answer_by = brief->is_answer_held ? 0 : state->ruling.answer_by;
    brief->essays_on = state->exam.essays_on;
    brief->added_at = state->added_at;
    brief->unreached_at = state->unreached_at;
    brief->followed_at =
        MAX(MAX(state->nudged_at, state->nudge_at - WF_UNDO_WINDOW), state->noted_at);
}

/* Notes when things will end (`ends`) and when they did (`ended`).  Ratings matter only while the applicant can
 * still name raters. */
static void add_ends(struct read_brief *brief, const struct application_state *state)
{
    bool is_draft = application_is_draft(state->state);
    if (state->state == APPLICATION_EXPIRED)
        brief->ended[READ_END_FILE] = state->since;
    else if ((is_draft && state->state != APPLICATION_EMERGING) ||
             (state->state == APPLICATION_EXAM_ELIGIBLE && !exam_is_under_way(&state->exam) &&
              !exam_is_appealed(&state->exam) && !state->exam.retake_parts))
        brief->ends[READ_END_FILE] = state->due;
    if (state->emerging)
        brief->ends[READ_END_EMERGING] = application_emerging_ends(state);
    else if (state->state != APPLICATION_WITHDRAWN && state->state != APPLICATION_ENDORSED)
        brief->emerging_ended_on = MAX(state->emerging_until, 0);
    for (int32_t i = 0; is_draft && i < state->rater_count; i++) {
        const struct application_rater *rater = &state->raters[i];
        wf_time *next = &brief->ends[READ_END_RATING];
        if (rater->replaced || application_rating_is_set_aside(rater))
            continue;
        if (rater->state == RATING_IS_COMPLETED && rater->valid_until &&
            (!*next || rater->valid_until < *next))
            *next = rater->valid_until;
        if (rater->state == RATING_IS_EXPIRED)
            brief->ended[READ_END_RATING] = MAX(brief->ended[READ_END_RATING], rater->at);
        if (rater->state == RATING_IS_SILENT)
            brief->ended[READ_END_RATER] = MAX(brief->ended[READ_END_RATER], rater->at);
    }
}

static void add_payments(struct read_brief *brief, const struct application_state *state)
{
    for (int32_t i = 0; i < state->fee_count; i++) {
        const struct application_fee *fee = &state->fees[i];
        brief->payments[i].on = fee->paid_on;
        struct wf_payment money = application_fee_money(fee);
        brief->payments[i].minor = (int32_t)MIN(wf_payment_net(&money), INT32_MAX);
        (void)g_strlcpy(brief->payments[i].currency, fee->currency, sizeof fee->currency);
    }
    brief->payment_count = state->fee_count;
    brief->scholarship_count = 0;
    FOR_EACH (one, exceptions, state)
        brief->scholarship_count += application_is_scholarship(one);
}

/* The surplus that belongs on Today, where it stays for a year after the last payment. */
static int64_t overpaid(const struct read_brief *brief, const struct intake_policy *policy,
                        const struct application_state *state, wf_time now)
{
    enum { NEWS_DAYS = 365 };
    struct requirement_list list;
    wf_date last = 0;
    for (int32_t i = 0; i < state->fee_count; i++)
        last = MAX(last, brief->payments[i].on);
    wf_date on = application_is_draft(state->state) ? WF_NO_DATE : state->submitted_on;
    if (state->fee_count == 0 || brief->is_removed || brief->bar != SANCTION_NONE ||
        application_day(policy, state, now) > last + NEWS_DAYS ||
        !application_judge_on(policy, state, on, now, &list))
        return 0;
    return application_is_overpaid(state, &list) ? application_surplus(state, &list) : 0;
}

static size_t size_with(int32_t reviewers, bool has_exam)
{
    return sizeof(struct read_brief) + (size_t)reviewers * sizeof(struct read_reviewer) +
           (has_exam ? sizeof(struct read_exam) : 0);
}

const struct read_exam *read_exam_of(const struct read_brief *brief)
{
    return brief->has_exam ? (const void *)&brief->reviewers[brief->reviewer_count] : NULL;
}

static struct read_question *questions_of(const struct read_brief *brief)
{
    return (void *)((char *)brief + size_with(brief->reviewer_count, brief->has_exam));
}

static size_t size_of(const struct read_brief *brief)
{
    return size_with(brief->reviewer_count, brief->has_exam) +
           (size_t)brief->question_count * sizeof(struct read_question);
}

/* Adds a question for the coordinator, once per person and role.  May reallocate the brief. */
static struct read_brief *add_question(struct read_brief *brief, const char *person, bool is_rater,
                                       enum requirement_question kind)
{
    struct read_question question = {.is_rater = is_rater,
                                     .needs_suggestion = kind != QUESTION_OPEN};
    if (kind == QUESTION_NONE)
        return brief;
    for (int32_t i = 0; i < brief->question_count; i++) {
        struct read_question *known = &questions_of(brief)[i];
        if (known->is_rater == is_rater && strcmp(known->person, person) == 0) {
            known->needs_suggestion &= question.needs_suggestion;
            return brief;
        }
    }
    (void)g_strlcpy(question.person, person, sizeof question.person);
    brief = g_realloc(brief, size_of(brief) + sizeof question);
    questions_of(brief)[brief->question_count++] = question;
    return brief;
}

static struct read_brief *add_questions(struct read_brief *brief,
                                        const struct intake_policy *policy,
                                        const struct application_state *state, wf_time now)
{
    struct requirement_list list;
    if (!application_is_draft(state->state) || state->rater_count + state->provider_count == 0 ||
        !application_judge(policy, state, now, &list))
        return brief;
    brief->judged_on = application_day(policy, state, now);
    for (int32_t i = 0; i < state->entry_count; i++)
        brief = add_question(brief, state->entries[i].provider, false,
                             requirements_question_of_entry(state, &list, i));
    for (int32_t i = 0; i < state->rater_count; i++)
        brief = add_question(brief, state->raters[i].id, true,
                             requirements_question_of_rater(state, &list, i));
    return brief;
}

static bool needs_consent(const struct intake_policy *policy, const struct application_state *state,
                          wf_time now)
{
    struct requirement_list list;
    bool needs = false;
    for (int32_t i = 0; i < state->entry_count; i++)
        needs |= state->entries[i].kind == ENTRY_EDUCATION && state->entries[i].withdrawn;
    if (!needs || !application_is_draft(state->state) ||
        !application_judge(policy, state, now, &list))
        return false;
    for (int32_t i = 0; i < list.count; i++) {
        if (list.results[i].id == REQUIREMENT_DEGREE_WITHDRAWN)
            return !list.results[i].met;
    }
    return false;
}

static void add_exam(struct read_brief *brief, const struct application_state *state)
{
    struct read_exam *summary = (void *)&brief->reviewers[brief->reviewer_count];
    brief->has_exam = true;
    memcpy(&summary->exam, &state->exam, sizeof summary->exam);
    memcpy(&summary->attempts, &state->attempts, sizeof summary->attempts);
    summary->eligible_until = state->eligible_until;
    summary->has_portal = state->portal[0];
    summary->can_reopen = !state->ratings_removed_on;
}

struct read_brief *read_brief_new(const struct intake_policy *policy,
                                  const struct application_state *state, wf_time now)
{
    bool has_exam = state->state == APPLICATION_EXAM_ELIGIBLE || state->exam.attempt > 0;
    struct read_brief *brief = g_malloc0(size_with(state->reviewer_count, has_exam));
    memcpy(brief->association, state->registration.association, sizeof brief->association);
    memcpy(brief->applicant, state->registration.person, sizeof brief->applicant);
    brief->state = state->state;
    memcpy(brief->advisor, state->advisor, sizeof brief->advisor);
    for (int32_t i = 0; i < state->advice_count; i++)
        brief->advised_on = MAX(brief->advised_on, state->advice[i].on);
    brief->is_advisor_asked = state->advisor_asked_at || state->noticed_at[NOTICE_FOR_ADVISOR];
    brief->asked_topics = (uint8_t)((state->noticed_at[NOTICE_FOR_ADVISOR] != 0) +
                                    (state->noticed_at[NOTICE_FOR_COORDINATOR] != 0));
    brief->category = state->registration.category;
    brief->age_line = state->registration.age_line;
    brief->sector = state->registration.sector;
    (void)g_strlcpy(brief->discipline, state->registration.discipline, sizeof brief->discipline);
    brief->exam_step = state->exam.step;
    brief->by_hand = !state->portal[0] && !state->by_applicant;
    brief->by_applicant = state->by_applicant;
    brief->noticed_at = application_first_notice(state);
    brief->needs_consent = needs_consent(policy, state, now);
    brief->is_scored = state->exam.step == EXAM_SCORING && state->exam.paper[0];
    brief->is_held = state->pending.kind != PENDING_NOTHING;
    brief->review_held_until = state->pending.kind == PENDING_REVIEW ? state->pending.until : 0;
    brief->is_contested = state->contested || state->is_stopped;
    brief->is_opposed_before = state->opposed.count > 0;
    brief->bar = application_state_is_final(state->state) ? SANCTION_NONE : requirements_bar(state);
    brief->is_mistaken = state->is_mistaken && !application_state_is_final(state->state);
    brief->has_ratings = state->rater_count > 0 && !state->ratings_removed_on;
    brief->is_removed = state->removed_on != 0;
    brief->tally = application_count_decisions(state);
    brief->is_return = state->registration.returning;
    brief->is_transfer = state->registration.transfer_from[0];
    add_dates(brief, state);
    add_ends(brief, state);
    if (state->materials_held_at)
        brief->due = brief->ends[READ_END_FILE] = brief->ends[READ_END_EMERGING] = 0;
    add_payments(brief, state);
    for (int32_t i = 0; i < state->rater_count; i++) {
        if (!application_rater_awaits_form(state, &state->raters[i]))
            add_rater(brief, &state->raters[i]);
        if (may_have_declined(&state->raters[i]) && brief->has_ratings && !brief->is_removed)
            brief->decliners[i] = read_brief_person_hash(state->raters[i].id);
    }
    FOR_EACH (reviewer, reviewers, state) {
        if (!reviewer->withdrawn || reviewer->drafted_at || reviewer->decision != DECIDES_NOTHING)
            add_reviewer(brief, state, reviewer);
    }
    if (has_exam)
        add_exam(brief, state);
    if (application_is_draft(state->state) &&
        (brief->awaited || brief->trouble || brief->unproven[0] || brief->by_hand ||
         state->awaited_materials)) {
        brief->needs = application_needs(policy, state, now);
        brief->judged_on = application_day(policy, state, now);
    }
    if (application_may_owe(state)) {
        brief->owed = application_owed(policy, state, now);
        brief->judged_on = application_day(policy, state, now);
    }
    /* A negative `owed` is an overpayment. */
    if (brief->owed == 0)
        brief->owed = -overpaid(brief, policy, state, now);
    if (brief->owed < 0)
        brief->judged_on = application_day(policy, state, now);
    return add_questions(brief, policy, state, now);
}

bool read_brief_equal(const struct read_brief *one, const struct read_brief *other)
{
    return size_of(one) == size_of(other) && memcmp(one, other, size_of(one)) == 0;
}

/* ---- where the application stands ---- */

static wf_time start_of(const struct read_asked *asked, wf_date day)
{
    return wf_policy_midnight(asked->intake->policy.book, asked->association, day);
}

static wf_date last_day(const struct read_asked *asked, const struct read_brief *brief)
{
    return brief->due ? wf_policy_local_date(asked->intake->policy.book, asked->association,
                                             brief->due - 1)
                      : 0;
}

/* Only reference knows a rater's own last day, so the warning goes by the usual time to answer. */
wf_time read_end_of(const struct read_asked *asked, const struct read_brief *brief,
                    enum read_end kind, bool is_past)
{
    if (is_past && kind == READ_END_EMERGING)
        return brief->emerging_ended_on ? start_of(asked, brief->emerging_ended_on + 1) : 0;
    if (!is_past && kind == READ_END_RATER && brief->awaited > 0 &&
        application_is_draft(brief->state))
        return brief->awaited_since +
               wf_policy_edition(asked->association, asked->today)->rating_link_days * WF_DAY;
    return is_past ? brief->ended[kind] : brief->ends[kind];
}

int32_t read_ratings_needed(const struct read_asked *asked, const struct read_brief *brief)
{
    wf_date on = brief->submitted_on != WF_NO_DATE ? brief->submitted_on : asked->today;
    if (asked->association->judged_by == WF_JUDGED_BY_REGISTRATION)
        on = brief->registered_on;
    const struct wf_edition *edition = wf_policy_edition(asked->association, on);
    if (brief->is_return)
        return edition->reinstate_ratings;
    return brief->is_transfer ? 0 : edition->categories[brief->category].ratings;
}

const struct read_question *read_question_at(const struct read_asked *asked,
                                             const struct read_brief *brief, int32_t index)
{
    const struct read_question *question = &questions_of(brief)[index];
    const char *here = asked->association->id;
    if (!question->needs_suggestion)
        return question;
    if (!person_directory_is_read(asked->intake))
        return NULL;
    const char *id = person_directory_continued(asked->intake, question->person);
    g_autoptr(GPtrArray) suggested = person_directory_suggest(
        asked->intake, person_directory_name(asked->intake, id, here), here, id);
    return suggested->len > 0 ? question : NULL;
}

/* When evidence arrived that staff must send back to the reviewers; 0: none did.  A new rating
 * counts only if staff keep the application; otherwise the applicant hears of it and submits. */
static wf_time answered_at(const struct read_brief *brief)
{
    bool is_sent_back =
        brief->state == APPLICATION_MORE_INFORMATION || brief->state == APPLICATION_DEFERRED;
    wf_time at = brief->added_at;
    for (int32_t i = 0; is_sent_back && brief->by_hand && i < brief->ratings; i++) {
        if (brief->rated_at[i] > MAX(brief->since, brief->followed_at))
            at = MAX(at, brief->rated_at[i]);
    }
    return at;
}

/* Whether the coordinator must follow up a rater who was not reached or did not answer.  One who
 * was named after the application was sent back may be what the reviewers asked for. */
static bool needs_rater_follow_up(const struct read_asked *asked, const struct read_brief *brief)
{
    if (brief->needs.ratings && (brief->awaited == 0 || brief->ratings + brief->awaited <
                                                            read_ratings_needed(asked, brief)))
        return true;
    return brief->state != APPLICATION_REGISTERED && brief->troubled_since >= brief->since &&
           !answered_at(brief);
}

/* The first case that applies wins.  Here and below, a struct read_progress is written in the order stage, wait,
 * side, person, since, and the day that is due (0: none). */
static struct read_progress progress_of_draft(const struct read_asked *asked,
                                              const struct read_brief *brief)
{
    bool is_first_draft = brief->state == APPLICATION_REGISTERED;
    const char *rater = brief->awaited > 0 && brief->needs.ratings ? brief->rater : NULL;
    const char *stage = is_first_draft ? "ratings" : "information";
    wf_date due = brief->answer_by ? brief->answer_by : last_day(asked, brief);
    if (brief->unreached_at > brief->added_at)
        return (struct read_progress){stage, "untold", "me", NULL, brief->unreached_at, due};
    if (brief->trouble && needs_rater_follow_up(asked, brief) && !brief->by_applicant)
        return (struct read_progress){stage,
                                      brief->trouble == RATING_IS_SILENT ? "silent" : "unreached",
                                      "me",
                                      brief->troubled,
                                      brief->troubled_since,
                                      due};
    if (brief->unproven[0] &&
        (brief->needs.ratings || (!is_first_draft && brief->unproven_since >= brief->since)))
        return (struct read_progress){
            stage, "unproven", "me", brief->unproven, brief->unproven_since, due};
    if (is_first_draft && !rater)
        stage = "filling";
    for (int32_t i = 0; i < brief->question_count; i++) {
        const struct read_question *question = read_question_at(asked, brief, i);
        if (question)
            return (struct read_progress){
                stage,        question->is_rater ? "endorsed-rater" : "provider",
                "me",         question->person,
                brief->since, due};
    }
    if (brief->needs_consent)
        return (struct read_progress){stage, "consent", "me", NULL, brief->since, due};
    if (rater && !brief->needs.applicant)
        return (struct read_progress){stage, "rater", "rater", rater, brief->awaited_since, due};
    wf_time since = is_first_draft
                        ? MIN(brief->since, start_of(asked, brief->registered_on + 1) - 1)
                        : brief->since;
    if (application_needs_only_materials(brief->needs))
        return (struct read_progress){stage, "materials", "me", NULL, since, 0};
    if (brief->by_hand && (is_first_draft || brief->state == APPLICATION_EMERGING) &&
        !brief->needs.ratings && !brief->needs.applicant)
        return (struct read_progress){stage, "ready", "me", NULL, since, due};
    if (is_first_draft)
        return (struct read_progress){stage,
                                      brief->by_hand ? "paper" : "applicant",
                                      brief->by_hand ? "me" : "applicant",
                                      rater,
                                      since,
                                      due};
    if (answered_at(brief))
        return (struct read_progress){stage, "answered", "me", NULL, answered_at(brief), 0};
    bool is_late = brief->answer_by && brief->answer_by < asked->today;
    return (struct read_progress){
        stage, is_late ? "late-answer" : "applicant", is_late ? "me" : "applicant", rater, since,
        due};
}

static bool can_review(const struct read_asked *asked, const struct read_reviewer *reviewer)
{
    const json_t *invited = json_object_get(asked->arguments, "reviewers");
    return !reviewer->is_refused &&
           (!reviewer->by_staff || !invited || json_object_get(invited, reviewer->id));
}

/* Whether the reviews so far are enough for a decision, even if more are awaited. */
static bool has_enough_reviews(const struct wf_edition *edition, const struct read_brief *brief)
{
    return brief->is_contested || application_advice(edition, &brief->tally) != DECIDES_NOTHING;
}

bool read_can_go_on(const struct read_asked *asked, const struct read_brief *brief)
{
    const struct wf_edition *edition =
        application_review_edition(asked->association, &brief->tally, brief->submitted_on);
    return brief->tally.awaited > 0 && brief->tally.decided > 0 &&
           (edition->decided_by == WF_DECIDED_BY_COORDINATOR || has_enough_reviews(edition, brief));
}

enum { SLOW_REVIEW_DAYS = 90 }; /* assumed */

static struct read_progress progress_with_reviewer(const struct read_asked *asked,
                                                   const struct read_brief *brief,
                                                   const struct read_reviewer *reviewer)
{
    struct read_progress progress = {"review", "", "me", reviewer->id, brief->since, reviewer->due};
    /* A portal's reviewers have no due date here. */
    if (!reviewer->due && asked->now - brief->since > SLOW_REVIEW_DAYS * WF_DAY)
        progress.wait = "slow-review";
    else if (reviewer->due && reviewer->due <= asked->today && read_can_go_on(asked, brief))
        progress.wait = "last-review";
    else if (reviewer->due && reviewer->due < asked->today)
        progress.wait = "late-review";
    else
        progress.wait = progress.side = "reviewer";
    return progress;
}

static struct read_progress progress_in_review(const struct read_asked *asked,
                                               const struct read_brief *brief)
{
    const struct wf_edition *edition =
        application_review_edition(asked->association, &brief->tally, brief->submitted_on);
    const struct read_reviewer *first = NULL, *unable = NULL;
    bool has_enough = has_enough_reviews(edition, brief);
    int32_t coming = 0;
    if (brief->due)
        return (struct read_progress){"review", "window",     "reviewer",
                                      NULL,     brief->since, last_day(asked, brief) + 1};
    if (has_enough && brief->tally.awaited == 0) {
        wf_time last = brief->tally.decided > 0 ? start_of(asked, brief->tally.last) : 0;
        return (struct read_progress){"decision", "decision", "me", NULL, MAX(brief->since, last),
                                      0};
    }
    /* Of the reviewers still awaited, `coming` counts those who can review, `first` is the first of them, and
     * `unable` is the first who cannot.  Once there are enough reviews, only those whom staff assigned are awaited. */
    FOR_EACH (reviewer, reviewers, brief) {
        if (reviewer->decision != DECIDES_NOTHING || reviewer->has_left ||
            (has_enough && !reviewer->by_staff))
            continue;
        if (!can_review(asked, reviewer))
            unable = unable ? unable : reviewer;
        else if (coming++ == 0)
            first = reviewer;
    }
    bool lacks_reviewer =
        !first || (!has_enough && brief->tally.decided + coming < edition->reviewers);
    /* In sequential mode, a reviewer who can no longer review blocks the later ones. */
    if (unable &&
        (lacks_reviewer || (edition->review_mode != WF_REVIEW_PARALLEL && unable < first)))
        return (struct read_progress){"review", "gone", "me", unable->id, brief->since, 0};
    if (lacks_reviewer)
        return (struct read_progress){"review", "assignment", "me", NULL, brief->since, 0};
    return progress_with_reviewer(asked, brief, first);
}

/* An exam step is the coordinator's if it is overdue, or if no registrar or portal would take
 * it. */
static struct read_progress progress_in_exam(const struct read_asked *asked,
                                             const struct read_brief *brief)
{
    const struct read_exam *summary = read_exam_of(brief);
    const struct application_exam *exam = &summary->exam;
    bool has_no_exam_office = !asked->has_registrar && !summary->has_portal;
    wf_date late_if_by = asked->today - EXAM_LATE_DAYS,
            owed_on = exam->owed_on ? exam->owed_on : exam->sitting_on;
    if (exam_parts_lapsed(exam))
        return (struct read_progress){
            "exam", "exam-lapsed", "me", NULL, start_of(asked, exam->sitting_on), 0};
    if (exam->are_essays_lost)
        return (struct read_progress){"exam", "exam-lost", "me", NULL, brief->since, 0};
    if ((exam->owed_on || (exam_is_under_way(exam) && exam_parts_owed(exam))) &&
        owed_on < asked->today)
        return (struct read_progress){"exam",
                                      "exam-results",
                                      has_no_exam_office || owed_on <= late_if_by ? "me" : "exam",
                                      NULL,
                                      start_of(asked, owed_on),
                                      0};
    if (exam->ready_on && (has_no_exam_office || exam->ready_on <= late_if_by))
        return (struct read_progress){
            "exam", "exam-held", "me", NULL, start_of(asked, exam->ready_on), 0};
    if (exam_is_appealed(exam))
        return (struct read_progress){"exam",
                                      "appeal",
                                      "exam",
                                      NULL,
                                      exam->appealed_on ? start_of(asked, exam->appealed_on)
                                                        : brief->since,
                                      0};
    /* The coordinator must arrange a sitting or a retake if there is no exam office, and any retake that is overdue. */
    if (exam->retake_parts ? has_no_exam_office || exam->retake_on <= late_if_by
                           : has_no_exam_office && exam->step == EXAM_ELIGIBLE)
        return (struct read_progress){
            "exam", "exam-office", "me",
            NULL,   brief->since,  exam->retake_parts ? exam->retake_on : last_day(asked, brief)};
    if (brief->is_scored)
        return (struct read_progress){"exam",
                                      "scoring",
                                      "exam",
                                      NULL,
                                      brief->essays_on ? start_of(asked, brief->essays_on)
                                                       : brief->since,
                                      0};
    return (struct read_progress){
        "exam",       brief->exam_step == EXAM_FAILED ? "retake" : "sitting",
        "exam",       NULL,
        brief->since, last_day(asked, brief)};
}

static struct read_progress progress_by_state(const struct read_asked *asked,
                                              const struct read_brief *brief)
{
    if (brief->is_held)
        return (struct read_progress){"decision", "held", "", NULL, brief->since, 0};
    if (application_is_draft(brief->state))
        return progress_of_draft(asked, brief);
    if (application_is_with_reviewers(brief->state))
        return progress_in_review(asked, brief);
    if (brief->state != APPLICATION_EXAM_ELIGIBLE)
        return (struct read_progress){
            "closed", application_state_name(brief->state), "", NULL, brief->since, 0};
    return progress_in_exam(asked, brief);
}

/* Overrides the progress of the state with what is more urgent, in this order: a mistaken application, a notice, and
 * a bar such as a sanction. */
static struct read_progress progress_by_bar(const struct read_asked *asked,
                                            const struct read_brief *brief)
{
    struct read_progress progress = progress_by_state(asked, brief);
    if (brief->is_mistaken)
        return (struct read_progress){progress.stage, "mistaken", "me", NULL, progress.since, 0};
    /* A message must not hide that a review waits for the coordinator.  The file shows both. */
    bool is_review_stuck =
        application_is_with_reviewers(brief->state) && strcmp(progress.side, "me") == 0;
    if (brief->noticed_at && !brief->is_held && !is_review_stuck)
        return (struct read_progress){progress.stage, "notice", "me", NULL, brief->noticed_at, 0};
    if (brief->bar == SANCTION_NONE || brief->is_held)
        return progress;
    if (brief->bar == BAR_NOT_NEEDED)
        return (struct read_progress){progress.stage, "not-needed", "me", NULL, progress.since, 0};
    bool is_in_force = brief->bar == SANCTION_IN_FORCE;
    progress.wait = is_in_force ? "sanction" : "statement";
    progress.side = is_in_force || brief->by_hand ? "me" : "applicant";
    progress.person = NULL;
    return progress;
}

/* A wait for the applicant that has no deadline becomes the coordinator's after ANSWER_DAYS or
 * DRAFT_DAYS, because nothing else would end it. */
struct read_progress read_progress_of(const struct read_asked *asked,
                                      const struct read_brief *brief)
{
    struct read_progress progress = progress_by_bar(asked, brief);
    bool is_statement = strcmp(progress.wait, "statement") == 0;
    bool has_deadline =
        brief->answer_by || brief->is_answer_held || (brief->due && brief->due != WF_NEVER);
    wf_time days =
        is_statement || brief->state == APPLICATION_MORE_INFORMATION ? ANSWER_DAYS : DRAFT_DAYS;
    if (strcmp(progress.side, "applicant") != 0 || has_deadline ||
        asked->now < MAX(brief->since, brief->followed_at) + days * WF_DAY)
        return progress;
    progress.wait = is_statement ? progress.wait : "long";
    progress.side = "me";
    return progress;
}
