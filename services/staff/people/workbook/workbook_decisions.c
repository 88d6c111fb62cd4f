/* The sheet "Decisions": an application's reviews, the coordinator's decisions, and their results, oldest first.  As on
 * the application's page, they come from its log and its head.  The log has only what staff recorded, so a portal's
 * reviews come from the head.  Nothing here reads a reason or a reviewer's words, which may quote a rating. */
#include "workbook.h"

#include "applications/applications.h"

#include "workbook_texts.def"

/* The acts in the log that get a row, and their kinds. */
static const struct wf_value acts[] = {{"reviewed", TEXT_CELL_REVIEW},
                                       {"decided", TEXT_CELL_DECISION},
                                       {"decision-corrected", TEXT_CELL_CORRECTION},
                                       {"undone", TEXT_CELL_CORRECTION},
                                       {0}};

static void add_line(struct page *page, json_t *lines, wf_time at, const char *kind,
                     const char *decision, const char *text)
{
    json_t *line = applications_add_line(page, lines, at, text);
    wf_put_text(line, "kind", kind);
    wf_put_text(line, "decision_name", decision);
}

static void add_result(struct page *page, json_t *lines, wf_time at, const char *state)
{
    if (applications_name("entered", state)[0])
        add_line(page, lines, at, TEXT_CELL_RESULT, applications_name("state", state),
                 applications_name("entered", state));
}

static void add_act(struct page *page, json_t *lines, const json_t *step)
{
    const char *kind = staff_look_up(acts, wf_text_in(step, "did"));
    if (!kind)
        return;
    json_t *dressed = page_keep(page, json_deep_copy(step));
    applications_dress(page, dressed);
    add_line(page, lines, wf_number_in(step, "at"), kind,
             applications_name("decision", wf_number(wf_number_in(step, "decision"))),
             applications_format_act(page, dressed));
}

static void add_unlogged_review(struct page *page, json_t *lines, const json_t *review,
                                const json_t *log)
{
    const char *reviewer = wf_text_in(review, "reviewer_id");
    int64_t decision = wf_number_in(review, "decision");
    if (!decision ||
        ANY_IN(step, log,
               staff_is(step, "did", "reviewed") && staff_is(step, "person", reviewer) &&
                   wf_number_in(step, "decision") == decision))
        return;
    const char *verdict = applications_name("decision", wf_number(decision));
    add_line(page, lines,
             wf_policy_midnight(page->book, page->policy, people_int(review, "reviewed_on")),
             TEXT_CELL_REVIEW, verdict,
             page_format_text(page, applications_name("did", "reviewed"),
                              {"who", applications_person(page, reviewer)}, {"decision", verdict}));
}

void workbook_add_decisions(struct page *page, struct workbook *book, const json_t *file,
                            const json_t *head, const json_t *log)
{
    json_t *lines = page_keep(page, json_array());
    add_result(page, lines, wf_number_in(head, "seen"), wf_text_in(head, "state"));
    FOR_EACH_IN (step, log) {
        add_act(page, lines, step);
        add_result(page, lines, wf_number_in(step, "since"), wf_text_in(step, "left"));
    }
    FOR_EACH_IN (review, json_object_get(head, "reviews"))
        add_unlogged_review(page, lines, review, log);
    for (size_t i = json_array_size(lines); i-- > 0;) {
        const json_t *line = json_array_get(lines, i);
        ADD_ROW(book, DECISIONS, "[s ss i sss]", wf_text_in(file, "id"), APPLICANT(file),
                staff_date_of(page, wf_number_in(line, "at")), wf_text_in(line, "decision_name"),
                wf_text_in(line, "text"), wf_text_in(line, "kind"));
    }
}
