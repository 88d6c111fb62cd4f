/* The coordinator's page of one application (a "file"), and its smaller pages for raters, exceptions, and what arrives
 * on paper.  applications_page() collects the parts that other files make, such as the ratings, the story, and the evidence.
 * It adds the steps that show how far the application is, and the "points" that need the coordinator's judgment. */
#include "applications.h"

#include "wf_names.h"

#include "applications_texts.def"

enum { MEMBERSHIP_NOTICE_DAYS = 30 };
enum step {
    STEP_APPLIED,
    STEP_SUBMITTED,
    STEP_REVIEW,
    STEP_DECISION,
    STEP_EXAM,
    STEP_REGISTRY,
    STEPS
};

static enum step step_of(const json_t *file)
{
    if (staff_is(file, "state", "endorsed"))
        return STEPS;
    if (staff_is(file, "state", "exam-eligible"))
        return STEP_EXAM;
    if (wf_required_flag(file, "is_draft"))
        return STEP_SUBMITTED;
    return staff_is(file, "stage", "decision") ? STEP_DECISION : STEP_REVIEW;
}

static json_t *steps_of(struct page *page, const json_t *file)
{
    json_t *steps = applications_choices("step", ""); /* each one's value names its date */
    size_t now = step_of(file);
    for (size_t i = 0; i < STEPS; i++) {
        json_t *step = json_array_get(steps, i);
        wf_put_flag(step, "is_past", i < now);
        wf_put_flag(step, "is_now", i == now);
        if (i < now)
            wf_put_text(step, "when", wf_text_in(file, wf_text_in(step, "value")));
        if (i == now) {
            wf_put_text(step, "label", applications_stage_name(file));
            wf_put_text(step, "when", staff_age(page, wf_number_in(file, "since_at")));
        }
    }
    if (now != STEP_EXAM)
        (void)json_array_remove(steps, STEP_EXAM);
    return steps;
}

static void add_point(json_t *points, const char *anchor, const char *text)
{
    wf_append(points, json_pack("{s:s s:s}", "anchor", anchor, "text", text));
}

/* Adds a point for each reviewer of an open file whose name is like that of someone involved in it. A portal assigns
 * reviewers without the question that the workspace asks. */
static void add_namesakes(struct page *page, const json_t *file, json_t *points)
{
    const json_t *reviews = json_object_get(file, "reviews"),
                 *involved = json_object_get(file, "involved");
    for (size_t i = 0; wf_flag_in(file, "is_open") && i < json_array_size(reviews); i++) {
        const char *name = wf_text_in(json_array_get(reviews, i), "reviewer_name");
        bool is_alike = false;
        FOR_EACH_IN (person_id, involved)
            is_alike |= wf_names_are_alike(name, staff_name(page, json_string_value(person_id)));
        if (is_alike)
            add_point(points, "reviews",
                      page_format_text(page, TEXT_POINT_NAMESAKE, {"person", name}));
    }
}

/* What the coordinator should weigh, each with the anchor of its section on the page. */
static json_t *points_of(struct page *page, const json_t *file)
{
    const json_t *raters = json_object_get(file, "raters");
    int64_t member = wf_number_in(file, "member_on");
    json_t *points = json_array();
    FOR_EACH_IN (rater, raters) {
        if (wf_flag_in(rater, "gave_way") && wf_flag_in(rater, "discounted"))
            continue; /* it was entered by mistake */
        if (wf_flag_in(rater, "is_against") || wf_flag_in(rater, "is_low"))
            add_point(points, "ratings",
                      page_format_text(page,
                                       wf_flag_in(rater, "is_against") ? TEXT_POINT_AGAINST
                                                                       : TEXT_POINT_LOW,
                                       {"person", wf_text_in(rater, "rater_name")}));
    }
    add_namesakes(page, file, points);
    if (wf_flag_in(file, "split") && wf_flag_in(file, "is_in_review"))
        add_point(points, "reviews", TEXT_SPLIT);
    if (wf_flag_in(file, "has_missing") && !wf_flag_in(file, "would_be_emerging") &&
        (wf_flag_in(file, "is_in_review") || json_object_get(file, "short_on")))
        add_point(points, "requirements", TEXT_POINT_SHORT);
    if (wf_flag_in(file, "is_open") && member && member - page->today <= MEMBERSHIP_NOTICE_DAYS)
        add_point(points, "requirements",
                  page_format_text(page, TEXT_POINT_MEMBERSHIP,
                                   {"date", wf_text_in(file, "member_day")}));
    if (json_object_get(file, "overtaken_at"))
        add_point(points, "story",
                  page_format_text(page, TEXT_POINT_OVERTAKEN,
                                   {"date", wf_text_in(file, "overtaken_day")}));
    return points;
}

static void add_rater_words(struct page *page, json_t *file)
{
    const json_t *raters = json_object_get(file, "raters");
    FOR_EACH_IN (rater, raters) {
        const char *email = staff_email(page, wf_text_in(rater, "rater_id"));
        wf_put_text(rater, "email", email);
        /* In place of an address that is not theirs to see or change, staff get a few words. */
        wf_put_flag(rater, "is_withheld", email[0] && !strchr(email, '@'));
        wf_put_formatted(rater, "status",
                         applications_name("rating", wf_flag_in(rater, "is_unreached")
                                                         ? "RATING_BOUNCED"
                                                         : wf_text_in(rater, "state")),
                         {"date", wf_text_in(rater, "changed_day")});
        if (wf_flag_in(rater, "is_unsent") && !wf_flag_in(rater, "is_canceled"))
            wf_put_text(rater, "status", TEXT_RATER_AWAITS_FORM);
        if (wf_flag_in(rater, "waitsForProof"))
            wf_put_text(rater, "status", TEXT_RATER_AWAITS_PROOF);
    }
}

void applications_page(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file)
        return;
    applications_add_ratings(page, file);
    applications_add_story(page, file);
    applications_add_advice(page, file);
    wf_put_flag(file, "awaits_confirmation",
                json_array_size(json_object_get(file, "notices")) +
                        json_array_size(json_object_get(file, "questions")) >
                    0);
    applications_ask_beside_evidence(page, file);
    if (!applications_add_evidence(page, file) ||
        !applications_add_competencies(page, file, NULL) || page_is_waiting(page))
        return;
    add_rater_words(page, file);
    const json_t *emails = json_object_get(file, "emails");
    wf_put_flag(file, "has_mail_trouble",
                staff_find(emails, "failed", json_true()) ||
                    staff_find(emails, "is_marked", json_true()));
    wf_put(file, "points", points_of(page, file));
    wf_put_flag(file, "has_points",
                json_array_size(json_object_get(file, "points")) > 0 ||
                    wf_flag_in(file, "is_opposed_before"));
    wf_put_flag(file, "is_withdrawn", staff_is(file, "state", "withdrawn"));
    wf_put_flag(file, "is_expired", staff_is(file, "state", "expired"));
    wf_put_flag(file, "has_answer", staff_is(file, "wait", "answered"));
    wf_put_flag(file, "is_sent_back",
                wf_flag_in(file, "has_answer") || staff_is(file, "state", "more-information"));
    wf_put_flag(file, "needs_reviewer",
                staff_is(file, "wait", "assignment") || staff_is(file, "wait", "gone"));
    wf_put_flag(file, "can_remind", json_array_size(json_object_get(file, "reminded")) > 0);
    wf_put_flag(file, "is_registrar", staff_roles_here(page) & STAFF_REGISTRAR);
    wf_put_flag(file, "can_invite", page->role == STAFF_COORDINATOR && !page->is_stand_in);
    wf_put(file, "steps", steps_of(page, file));
    wf_put_text(file, "waits_for", applications_format_wait(page, file));
    wf_put_text(file, "applicant_email", staff_email(page, wf_text_in(file, "applicant_id")));
    if (json_object_get(file, "nudge_at"))
        wf_put_text(file, "nudge_clock",
                    staff_undo_clock(page, wf_number_in(file, "nudge_at"), WF_UNDO_PLAIN));
    wf_put_text(file, "reviews_part", page_render(page, "applications_verdicts.html", file));
    applications_show(page, "applications_page.html", wf_text_in(file, "applicant_name"), file);
}

void applications_note(struct page *page)
{
    if (!applications_open(page))
        return;
    const char *note = applications_prose(page, "note", APPLICATIONS_WHY_MAX, TEXT_WRITE_NOTE);
    applications_log(page, (struct staff_record_entry){.what = TEXT_DID_NOTE});
    if (applications_act(page, json_pack("{s:s s:s}", "kind", "FILE_NOTE", "why", note)))
        page_done(page, applications_url(page, ""), TEXT_NOTED);
    else if (!page_is_waiting(page))
        applications_page(page);
}

void applications_raters(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file)
        return;
    add_rater_words(page, file);
    applications_show(page, "applications_raters.html", TEXT_RATERS, file);
}

void applications_exceptions(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file || !applications_add_evidence(page, file))
        return;
    wf_put_flag(file, "can_extend",
                json_object_get(file, "last_on") || staff_is(file, "state", "expired"));
    applications_show(page, "applications_exceptions.html", TEXT_EXCEPTIONS, file);
}

void applications_enter(struct page *page)
{
    json_t *file = applications_open(page);
    if (file && applications_add_evidence(page, file))
        applications_show(page, "applications_enter.html", TEXT_ENTER, file);
}
