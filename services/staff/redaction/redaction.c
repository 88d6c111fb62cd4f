/* The registrar checks exam papers for details that identify their writers, before readers get them.  This file has the
 * list of papers that wait, the page that checks one, a page that explains delays, and the lines on Today, the home
 * page.  Intake finds the suspect passages ("hits").  check_choose() reads from the form which of them to remove, and
 * whether to preview or release the paper. */
#include "staff_page.h"
#include "wf_check.h"
#include "wf_format_text.h"

#include "redaction_texts.def"

enum { RETURN_DAYS = 30 };

static json_t *ask_summary(struct page *page)
{
    return page_ask(page, WF_MESSAGE_CHECKS_READ, "intake", json_pack("{s:s}", "view", "summary"));
}

static const char *day_of(struct page *page, wf_time time)
{
    return time ? staff_day(page, staff_date_of(page, time)) : "";
}

/* ---- what waits ---- */

/* What no chief reader attends to.  An office without papers does not depend on exam, and gets NULL. */
static const json_t *ask_unattended(struct page *page, const json_t *summary)
{
    if (!wf_flag_in(summary, "hasPapers"))
        return NULL;
    return page_ask(page, WF_MESSAGE_PAPERS_READ, "exam/office/papers",
                    json_pack("{s:s}", "view", "unattended"));
}

static bool has_old_feedback(const struct page *page, const json_t *unattended)
{
    return staff_roles_here(page) & STAFF_REGISTRAR && wf_flag_in(unattended, "hasOldFeedback");
}

static json_t *delays_model(struct page *page, const json_t *summary)
{
    json_t *model = json_object();
    wf_put_optional(model, "stalled_since",
                    day_of(page, wf_number_in(json_object_get(summary, "others"), "since")));
    wf_put_optional(model, "held_since", day_of(page, wf_number_in(summary, "heldSince")));
    wf_put_flag(model, "is_secret", wf_flag_in(summary, "hasSecret"));
    wf_put_flag(model, "checks", staff_roles_here(page) & STAFF_REGISTRAR);
    wf_put_flag(model, "invites", staff_roles_here(page) & STAFF_COORDINATOR);
    wf_put_flag(model, "at_network", !page->policy);
    return model;
}

static void serve_delays(struct page *page)
{
    const json_t *summary = ask_summary(page);
    if (!summary)
        return;
    json_t *model = delays_model(page, summary);
    const json_t *unattended = ask_unattended(page, summary);
    wf_put_flag(model, "is_unattended", wf_number_in(unattended, "news"));
    wf_put_flag(model, "has_old_feedback", has_old_feedback(page, unattended));
    page_show(page, "redaction_delays.html", TEXT_REDACTION_DELAYS, model);
}

static void serve_list(struct page *page)
{
    json_t *arguments = staff_this_page(page);
    wf_put_text(arguments, "view", "rows");
    const json_t *list = staff_ask_list(page, WF_MESSAGE_CHECKS_READ, "intake", arguments);
    const json_t *summary = ask_summary(page);
    if (!list || !summary)
        return;
    json_t *model = delays_model(page, summary),
           *rows = json_deep_copy(json_object_get(list, "rows"));
    FOR_EACH_IN (row, rows) {
        wf_put_text(row, "day", day_of(page, wf_number_in(row, "since")));
    }
    wf_put_flag(model, "any", wf_number_in(list, "total") > 0);
    wf_put_text(model, "pages", staff_pages(page, (size_t)wf_number_in(list, "total")));
    wf_put(model, "rows", rows);
    page_show(page, "redaction.html", TEXT_REDACTION, model);
}

/* ---- one paper ---- */

static bool release(struct page *page, const json_t *row, struct check_choice *choice)
{
    Endorse__V1__CheckDone done = check_act(choice);
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_CHECK_ENTERED,
                                              .to = wf_text_in(row, "address"),
                                              .payload = &done.base})
        ->is_ok;
}

/* The page kit restores checkboxes as they were sent.  But the passages have been renumbered since,
 * so the sent values are replaced by the current choice. */
static void forget_sent_boxes(struct page *page, const struct check_choice *choice)
{
    json_t *numbers = json_array();
    for (size_t i = 0; i < choice->paper->n_hits; i++) {
        if (choice->chosen[i])
            wf_append(numbers, json_sprintf("%zu", i));
    }
    wf_put(page->web.fields, "remove", numbers);
}

static void show_paper(struct page *page, const json_t *row, struct check_choice *choice)
{
    json_t *model = check_model(json_object_get(row, "form"), choice);
    wf_put_text(model, "writer", wf_text_in(row, "name"));
    wf_put_text(model, "application", wf_text_in(row, "application"));
    wf_put_flag(model, "is_preview", choice->step == CHECK_PREVIEW);
    wf_put_flag(model, "narrow", true);
    if (choice->stale)
        forget_sent_boxes(page, choice);
    if (choice->step == CHECK_WRONG)
        page_show_status(page, 422, "redaction_check.html", TEXT_REDACTION_CHECK, model);
    else
        page_show(page, "redaction_check.html", TEXT_REDACTION_CHECK, model);
}

static void check(struct page *page, const json_t *row)
{
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_CHECK_TEXT_READ,
                                             .to = wf_text_in(row, "address"),
                                             .data = json_object()});
    const Endorse__V1__RedactionShown *paper =
        page_unpack(answer, &endorse__v1__redaction_shown__descriptor);
    if (!paper)
        return;
    g_autofree struct check_choice *choice = g_new0(struct check_choice, 1);
    check_choose(paper, page->web.is_post ? page->web.fields : NULL, choice);
    if (choice->step == CHECK_RELEASE && release(page, row, choice))
        page_done(page, staff_url(page, "/redaction"),
                  paper->text_version > 1 ? TEXT_REDACTION_REPLACED : TEXT_REDACTION_SENT);
    else
        show_paper(page, row, choice);
    wf_buffer_fini(&choice->mistake);
}

static void serve_paper(struct page *page)
{
    const json_t *row = page_ask(page, WF_MESSAGE_CHECKS_READ, "intake",
                                 json_pack("{s:s,s:s}", "view", "paper", "alias", page->id));
    if (json_object_size(row))
        check(page, row);
    else if (row)
        page_show_status(page, 404, "redaction_gone.html", TEXT_REDACTION_GONE, json_object());
}

/* ---- Today ---- */

/* Adds the line to Today, unless its `since` is 0, which means that nothing waits. */
static void add_line(struct page *page, struct staff_todo line, const char *path)
{
    line.url = line.button_url = staff_url(page, "%s", path);
    if (line.since)
        staff_todo(page, &line);
}

static const char *counted(struct page *page, const json_t *tally, const char *one,
                           const char *many)
{
    int count = (int)wf_number_in(tally, "count");
    return count == 1 ? one
                      : page_format_text(page, many, {"count", page_format(page, "%d", count)});
}

static void today(struct page *page)
{
    const json_t *summary = ask_summary(page);
    const json_t *theirs = json_object_get(summary, "theirs"),
                 *others = json_object_get(summary, "others");
    add_line(
        page,
        (struct staff_todo){.key = "redaction/check",
                            .title = counted(page, theirs, TEXT_REDACTION_ONE, TEXT_REDACTION_MANY),
                            .detail = TEXT_REDACTION_WHY,
                            .button = TEXT_REDACTION_START,
                            .since = wf_number_in(theirs, "since")},
        "/redaction");
    add_line(page,
             (struct staff_todo){.key = "redaction/stalled",
                                 .title = counted(page, others, TEXT_REDACTION_STALLED,
                                                  TEXT_REDACTION_STALLED_MANY),
                                 .detail = TEXT_REDACTION_WHY,
                                 .button = TEXT_REDACTION_HELP,
                                 .since = wf_number_in(others, "since")},
             "/redaction/delays");
    add_line(page,
             (struct staff_todo){.key = "redaction/held",
                                 .title = TEXT_REDACTION_HELD,
                                 .detail = TEXT_REDACTION_HELD_WHY,
                                 .button = TEXT_REDACTION_HELP,
                                 .since = wf_number_in(summary, "heldSince")},
             "/redaction/delays");
    const json_t *unattended = ask_unattended(page, summary);
    int news = (int)wf_number_in(unattended, "news");
    if (news)
        staff_todo(page,
                   &(struct staff_todo){.key = page_format(page, "redaction/unattended/%d", news),
                                        .title = TEXT_UNATTENDED,
                                        .detail = TEXT_UNATTENDED_WHY,
                                        .button = TEXT_REDACTION_HELP,
                                        .url = staff_url(page, "/redaction/delays")});
    /* A line that was set aside comes back by the calendar.  One that came back with each paper would count them. */
    if (has_old_feedback(page, unattended))
        staff_todo(page, &(struct staff_todo){.key = page_format(page, "redaction/feedback/%d",
                                                                 page->today / RETURN_DAYS),
                                              .title = TEXT_OLD_FEEDBACK,
                                              .detail = TEXT_OLD_FEEDBACK_WHY,
                                              .button = TEXT_REDACTION_HELP,
                                              .url = staff_url(page, "/redaction/delays")});
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/redaction", STAFF_REGISTRAR, serve_list},
    {STAFF_GET, "/A/redaction/delays", STAFF_REGISTRAR | STAFF_COORDINATOR, serve_delays},
    {STAFF_GET, "/A/redaction/{}", STAFF_REGISTRAR, serve_paper},
    {STAFF_POST, "/A/redaction/{}", STAFF_REGISTRAR, serve_paper},
    {0}};
static const struct staff_link links[] = {{STAFF_MENU, 62, "/A/redaction", TEXT_REDACTION, NULL},
                                          {0}};

const struct staff_area redaction_area = {.routes = routes,
                                          .links = links,
                                          .today = today,
                                          .exam_roles = STAFF_REGISTRAR | STAFF_COORDINATOR};
