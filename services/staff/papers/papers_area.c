/* The routes of the pages on which the chief reader and the committee see exam papers.  The table `kinds` has the
 * things that a paper can wait for.  The exam program counts the papers of each kind, and each count becomes a tab of
 * the list and a line on Today, the home page. */
#include "papers.h"

static const struct kind {
    const char *word, *tab, *one, *many, *detail;
} kinds[] = {
    {"correction", TEXT_CORRECTION_TAB, TEXT_CORRECTION_ONE, TEXT_CORRECTION_MANY,
     TEXT_CORRECTION_DETAIL},
    {"reader", TEXT_READER_TAB, TEXT_READER_ONE, TEXT_READER_MANY, TEXT_READER_DETAIL},
    {"late", TEXT_LATE_TAB, TEXT_LATE_ONE, TEXT_LATE_MANY, TEXT_LATE_DETAIL},
    {"overdue", TEXT_OVERDUE_TAB, TEXT_OVERDUE_ONE, TEXT_OVERDUE_MANY, TEXT_OVERDUE_DETAIL},
    {"answer", TEXT_ANSWER_TAB, TEXT_ANSWER_ONE, TEXT_ANSWER_MANY, TEXT_ANSWER_DETAIL},
    {"short", TEXT_SHORT_TAB, TEXT_SHORT_ONE, TEXT_SHORT_MANY, TEXT_SHORT_DETAIL},
    {"committee", TEXT_COMMITTEE_TAB, TEXT_COMMITTEE_ONE, TEXT_COMMITTEE_MANY,
     TEXT_COMMITTEE_DETAIL},
    {"gate", TEXT_GATE_TAB, TEXT_GATE_ONE, TEXT_GATE_MANY, TEXT_GATE_DETAIL},
    {"hold", TEXT_HOLD_TAB, TEXT_HOLD_ONE, TEXT_HOLD_MANY, TEXT_HOLD_DETAIL},
    {"redactor", TEXT_REDACTOR_TAB, TEXT_REDACTOR_ONE, TEXT_REDACTOR_MANY, TEXT_REDACTOR_DETAIL},
    {"feedback", TEXT_FEEDBACK_TAB, TEXT_FEEDBACK_ONE, TEXT_FEEDBACK_MANY, TEXT_FEEDBACK_DETAIL},
    {"edited", .tab = TEXT_EDITED_TAB}, /* It waits for nothing, so it has no line on Today. */
};

static int64_t count_of(const json_t *list, const char *kind)
{
    return wf_number_in(json_object_get(list, kind), "count");
}

json_t *papers_tabs(struct page *page, const json_t *list, const char *current)
{
    json_t *tabs = json_array();
    const char *reader = page_field(page, "reader");
    /* Tab 0 has all open papers, and tab i is kinds[i - 1].  An empty tab is left out, unless it is the first or the
     * current one. */
    for (size_t i = 0; i <= G_N_ELEMENTS(kinds); i++) {
        const char *word = i ? kinds[i - 1].word : "open";
        bool is_current = strcmp(word, current) == 0;
        if (!i || is_current || count_of(list, word))
            wf_append(tabs, json_pack("{s:s s:s s:s s:s s:b}", "kind", word, "reader",
                                      wf_id_is_valid(reader) ? reader : "", "label",
                                      i ? kinds[i - 1].tab : TEXT_ALL_OPEN, "count",
                                      wf_number(count_of(list, word)), "is_current", is_current));
    }
    return tabs;
}

/* Adds a line to Today if papers of this kind wait.  It has no age, which would give the order of arrival away.  Its
 * key has the kind's "news", so a line that was set aside comes back when that number changes. */
static void add_line(struct page *page, const json_t *list, const struct kind *kind,
                     const char *url)
{
    int64_t count = count_of(list, kind->word),
            news = wf_number_in(json_object_get(list, kind->word), "news");
    if (count && kind->one)
        staff_todo(page, &(struct staff_todo){.key = page_format(page, "papers/%s/%lld", kind->word,
                                                                 (long long)news),
                                              .title = wf_counted(count, kind->one, kind->many),
                                              .detail = kind->detail,
                                              .url = url,
                                              .button = TEXT_SEE_PAPERS});
}

static void today(struct page *page)
{
    static const struct kind vote = {"vote", NULL, TEXT_VOTE_ONE, TEXT_VOTE_MANY, TEXT_VOTE_DETAIL};
    const json_t *list =
        page_ask(page, WF_MESSAGE_PAPERS_READ, PAPERS_OWNER, json_pack("{s:s}", "view", "list"));
    add_line(page, list, &vote, staff_url(page, "/committee"));
    if (page->role != STAFF_CHIEF_READER)
        return;
    /* The line for "committee" is left out unless it counts more papers than the line for "vote" above. */
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (strcmp(kinds[i].word, "committee") != 0 ||
            count_of(list, "committee") > count_of(list, "vote"))
            add_line(page, list, &kinds[i], staff_url(page, "/papers?kind=%s", kinds[i].word));
    if (count_of(list, "open"))
        staff_beside(page, &(struct staff_beside){.side = STAFF_OTHERS,
                                                  .label = TEXT_ALL_OPEN,
                                                  .url = staff_url(page, "/papers"),
                                                  .figure = wf_number(count_of(list, "open"))});
    else if (wf_number_in(list, "members") < wf_number_in(list, "quorum"))
        staff_beside(
            page, &(struct staff_beside){.side = STAFF_FIRST_STEPS,
                                         .label = TEXT_STEP_COMMITTEE,
                                         .url = staff_url(page, "/staff"),
                                         .figure = page_format_text(
                                             page, TEXT_STEP_COMMITTEE_WHY,
                                             {"quorum", wf_number(wf_number_in(list, "quorum"))})});
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/papers", STAFF_CHIEF_READER, papers_list},
    {STAFF_GET, "/A/papers/{}", STAFF_CHIEF_READER, papers_show},
    {STAFF_POST, "/A/papers/{}", STAFF_CHIEF_READER, papers_direct},
    {STAFF_POST, "/A/papers/{}/committee", STAFF_CHIEF_READER, papers_call},
    STAFF_GET_AND_POST("/A/papers/{}/feedback", STAFF_CHIEF_READER, papers_feedback),
    {STAFF_GET, "/A/reader-agreement", STAFF_CHIEF_READER, papers_agreement},
    {STAFF_GET, "/A/committee", STAFF_BLIND, committee_list},
    {STAFF_GET, "/A/committee/{}", STAFF_BLIND, committee_show},
    {STAFF_POST, "/A/committee/{}", STAFF_BLIND, committee_show},
    {0},
};
static const struct staff_link links[] = {
    {STAFF_MENU, 60, "/A/papers", TEXT_PAPERS, NULL},
    {STAFF_MENU, 64, "/A/committee", TEXT_COMMITTEE, NULL},
    {STAFF_MENU, 65, "/A/reader-agreement", TEXT_AGREEMENT_MENU, NULL},
    {0},
};

const struct staff_area papers_area = {
    .routes = routes, .links = links, .today = today, .exam_roles = STAFF_BLIND};
