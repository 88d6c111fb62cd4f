/* The pages of the committee, which decides an exam paper that its readers' scores do not settle: its list, and one paper with the
 * readers' score sheets.  A member either proposes scores with a reason, or confirms the open proposal.  The exam
 * program has the sheets and takes the votes.  Only intake can open the paper's text, and does so for the ticket that
 * comes with the paper. */
#include "papers.h"

#include "wf_exam_criteria.h"

enum { POINTS_MAX = 1000, PROPOSALS_MAX = 1000000, REASON_MAX = 200 }; /* as in fields.def */

void committee_list(struct page *page)
{
    bool is_chief = page->role == STAFF_CHIEF_READER;
    json_t *list = papers_ask_list(page, is_chief ? "committee" : "mine");
    if (!list)
        return;
    wf_put_flag(list, "is_chief", is_chief);
    wf_put_flag(list, "is_small", wf_number_in(list, "members") < wf_number_in(list, "quorum"));
    page_show(page, "committee_list.html", TEXT_COMMITTEE, list);
}

static guint64 number_field(struct page *page, const char *name, guint64 max, const char *if_none)
{
    guint64 number = 0;
    if (!g_ascii_string_to_unsigned(page_field(page, name), 10, 0, max, &number, NULL))
        page_problem(page, name, if_none);
    return number;
}

static bool vote(struct page *page, const json_t *criteria)
{
    Endorse__V1__CommitteeVoted voted = ENDORSE__V1__COMMITTEE_VOTED__INIT;
    Endorse__V1__SeatScore scores[WF_EXAM_CRITERIA_MAX], *rows[WF_EXAM_CRITERIA_MAX];
    bool proposes = strcmp(page_field(page, "do"), "confirm") != 0;
    voted.proposal = (uint32_t)number_field(page, "proposal", PROPOSALS_MAX, TEXT_USE_BUTTONS);
    voted.scores = rows;
    voted.n_scores = proposes ? json_array_size(criteria) : 0;
    WF_ASSERT(voted.n_scores <= WF_EXAM_CRITERIA_MAX); /* Intake reads no form with more. */
    for (size_t i = 0; i < voted.n_scores; i++) {
        const json_t *criterion = json_array_get(criteria, i);
        rows[i] = &scores[i];
        endorse__v1__seat_score__init(rows[i]);
        scores[i].criterion = wf_text_in(criterion, "id");
        scores[i].points = (int32_t)number_field(
            page, scores[i].criterion, POINTS_MAX,
            page_format_text(page, TEXT_NO_POINTS, {"criterion", wf_text_in(criterion, "title")}));
    }
    if (proposes)
        voted.reason = page_required(page, "reason", REASON_MAX, TEXT_NO_GROUNDS);
    bool is_ok =
        page_act(page, &(struct page_call){.message = WF_MESSAGE_COMMITTEE_VOTED,
                                           .to = page_format(page, "exam/paper/%s", page->id),
                                           .payload = &voted.base})
            ->is_ok;
    if (is_ok)
        page_done(page, page->web.path, proposes ? TEXT_PROPOSED : TEXT_CONFIRMED);
    return is_ok;
}

/* The sheets are sorted by their totals, so that their order names no reader. */
static void add_scores(struct page *page, json_t *paper)
{
    json_t *sheets = staff_sorted(page, json_object_get(paper, "sheets"), "total"), *sheet;
    const json_t *proposed = json_object_get(json_object_get(paper, "proposed"), "scores");
    size_t n;
    (void)json_object_set(paper, "sheets", sheets);
    FOR_EACH_IN (criterion, json_object_get(paper, "criteria")) {
        const char *id = wf_text_in(criterion, "id");
        json_t *given = json_array();
        json_array_foreach(sheets, n, sheet)
        {
            wf_put_number(sheet, "number", (int64_t)n + 1);
            wf_append(given, json_pack("{s:i s:O?}", "number", (int)n + 1, "points",
                                       json_object_get(json_object_get(sheet, "scores"), id)));
        }
        wf_put(criterion, "given", given);
        int64_t floor = wf_number_in(json_object_get(paper, "floors"), id);
        wf_put_flag(criterion, "has_floor", floor > 0);
        wf_put_number(criterion, "floor", floor);
        wf_put_number(criterion, "proposed_points", wf_number_in(proposed, id));
        wf_put_text(criterion, "mistake", page_error_of(page, id));
    }
    FOR_EACH_IN (voter, json_object_get(paper, "voters"))
        (void)json_string_set(voter, staff_name(page, json_string_value(voter)));
}

static void add_text(struct page *page, json_t *paper)
{
    const json_t *text = page_ask(page, WF_MESSAGE_PAPER_TEXT_READ, "intake",
                                  json_pack("{s:s s:s s:s}", "view", "text", "handle", page->id,
                                            "ticket", wf_text_in(paper, "ticket")));
    json_t *answered = json_array();
    FOR_EACH_IN (prompt, json_object_get(paper, "prompts")) {
        wf_put_text(prompt, "written", wf_text_in(text, wf_text_in(prompt, "id")));
        if (json_object_get(text, wf_text_in(prompt, "id")))
            (void)json_array_append(answered, prompt);
    }
    wf_put(paper, "prompts", answered);
}

/* Adds each reader's feedback and note to their sheet.  This must come before add_scores() sorts the sheets, since
 * intake answers in their first order. */
static void add_words(struct page *page, json_t *paper)
{
    const json_t *opened = json_object_get(papers_ask_words(page, paper, false), "sheets");
    json_t *sheets = json_object_get(paper, "sheets");
    for (size_t i = 0; i < json_array_size(opened); i++)
        (void)json_object_update(json_array_get(sheets, i), json_array_get(opened, i));
}

void committee_show(struct page *page)
{
    json_auto_t *paper = papers_ask_one(page, "sheets");
    const json_t *form = paper ? page_ask(page, WF_MESSAGE_PAPER_TEXT_READ, "intake",
                                          json_pack("{s:s s:s}", "view", "form", "form",
                                                    wf_text_in(paper, "examForm")))
                               : NULL;
    if (!form || (page->web.is_post && vote(page, json_object_get(form, "criteria"))))
        return;
    if (wf_flag_in(form, "isSecret") && !wf_flag_in(paper, "isScored") &&
        !wf_flag_in(paper, "isReleased")) {
        page_show(page, "committee_secret.html", wf_text_in(paper, "paper"), json_incref(paper));
        return;
    }
    if (wf_flag_in(paper, "is_mine")) {
        (void)json_object_update_new(paper, json_deep_copy(form));
        add_text(page, paper);
        add_words(page, paper);
        add_scores(page, paper);
    }
    page_show(page, "committee_paper.html", wf_text_in(paper, "paper"), json_incref(paper));
}
