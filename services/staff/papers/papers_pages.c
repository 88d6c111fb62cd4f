/* The chief reader's list, one paper, and what they do about its readers.  None of it goes into the Record. */
#include "papers.h"

#include "wf_labels.h"

#define DIRECTION(name) ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_##name

void papers_list(struct page *page)
{
    const char *kind = wf_id_is_valid(page_field(page, "kind")) ? page_field(page, "kind") : "open";
    json_t *list = papers_ask_list(page, kind);
    if (!list)
        return;
    wf_put(list, "tabs", papers_tabs(page, list, kind));
    wf_put_flag(list, "is_of_reader", wf_id_is_valid(page_field(page, "reader")));
    page_show(page, "papers_list.html", TEXT_PAPERS, list);
}

void papers_show(struct page *page)
{
    json_t *paper = papers_ask_one(page, "one");
    if (!paper)
        return;
    const char *language = wf_text_in(paper, "language");
    const char *title = wf_text_in(papers_ask_form(page, wf_text_in(paper, "examForm")), "title");
    wf_put_text(paper, "form_title", title[0] ? title : wf_text_in(paper, "examForm"));
    wf_put_text(paper, "language_name", wf_label("language", language, language));
    page_show(page, "papers_paper.html", page_format(page, "%s", wf_text_in(paper, "paper")),
              paper);
}

static void act(struct page *page, const struct page_call *call, const char *done)
{
    if (page_act(page, call)->is_ok)
        page_done(page, staff_url(page, "/papers/%s", page->id), done);
    else
        papers_show(page);
}

void papers_direct(struct page *page)
{
    static const struct {
        const char *word, *done;
    } directions[] = {[DIRECTION(REMIND)] = {"remind", TEXT_REMINDED},
                      [DIRECTION(TAKE_BACK)] = {"take-back", TEXT_TAKEN_BACK},
                      [DIRECTION(ALLOW)] = {"allow", TEXT_ALLOWED},
                      [DIRECTION(DECLINE)] = {"decline", TEXT_DECLINED},
                      [DIRECTION(RESCORE)] = {"rescore", TEXT_RESCORED},
                      [DIRECTION(GIVE_TIME)] = {"give-time", TEXT_TIME_GIVEN}};
    Endorse__V1__SeatDirected directed = ENDORSE__V1__SEAT_DIRECTED__INIT;
    const char *code = page_field(page, "code");
    directed.handle = page->id;
    for (unsigned i = 1; i < G_N_ELEMENTS(directions); i++)
        if (strcmp(directions[i].word, page_field(page, "do")) == 0)
            directed.direction = i;
    if (directed.direction == DIRECTION(GIVE_TIME))
        directed.days =
            7 * (uint32_t)CLAMP(g_ascii_digit_value(page_field(page, "weeks")[0]), 1, 9);
    if (!directed.direction || !wf_id_is_valid(code))
        page_problem(page, NULL, TEXT_USE_BUTTONS);
    act(page,
        &(struct page_call){.message = WF_MESSAGE_SEAT_DIRECTED,
                            .to = page_format(page, "exam/seat/%s", code),
                            .payload = &directed.base},
        directions[directed.direction].done);
}

void papers_call(struct page *page)
{
    Endorse__V1__CommitteeCalled called = ENDORSE__V1__COMMITTEE_CALLED__INIT;
    called.rereads = strcmp(page_field(page, "do"), "reread") == 0;
    act(page,
        &(struct page_call){.message = WF_MESSAGE_COMMITTEE_CALLED,
                            .to = page_format(page, "exam/paper/%s", page->id),
                            .payload = &called.base},
        called.rereads ? TEXT_RESCORED : TEXT_CALLED);
}
