/* The registrar's lists of exam sittings and of examinees, and the page of one of each.  A sitting is the examinees of
 * one day, and that date is its ID.  sittings_ask() fetches a view from intake and adds words to its rows, also for the
 * other files of this folder.  An examinee's row is one attempt at the exam, which has two parts: questions (one) and
 * essays (two). */
#include "sittings.h"

#include "wf_labels.h"

#include "sittings_texts.def"

wf_date sittings_date(const char *text)
{
    wf_date day = wf_day_to_look_up(text);
    return day != WF_NO_DATE ? day : 0;
}

/* ---- words for intake's rows ---- */

static void add_stages(json_t *counted)
{
    json_t *tally = json_array();
    for (const struct wf_label *stage = NULL; (stage = wf_label_next("examinee", stage));) {
        json_t *count = json_object_get(json_object_get(counted, "stages"), stage->code);
        if (count)
            wf_append(tally, json_pack("{s:s s:O}", "label", stage->words, "figure", count));
    }
    wf_put(counted, "tally", tally);
}

static const char *part_words(struct page *page, const json_t *row, bool is_part_one)
{
    const char *result = wf_text_in(row, is_part_one ? "partOne" : "partTwo");
    int64_t max = wf_number_in(row, is_part_one ? "items" : "most");
    int64_t score =
        is_part_one ? 100 * wf_number_in(row, "correct") : wf_number_in(row, "scoreHundredths");
    if (strcmp(result, "open") == 0 && strcmp(wf_text_in(row, "stage"), "absent") == 0)
        return wf_label("examinee", "absent", "");
    if (strcmp(result, "open") == 0)
        return !is_part_one && wf_flag_in(row, "hasEssays") ? TEXT_ESSAYS_IN : TEXT_NOT_IN;
    const char *text = wf_flag_in(row, "isElsewhere")                        ? TEXT_PART_PLAIN
                       : !wf_flag_in(row, is_part_one ? "satOne" : "satTwo") ? TEXT_PART_EARLIER
                       : max                                                 ? TEXT_PART_SCORED
                                                                             : TEXT_PART_UNSAT;
    return page_format_text(page, text, {"result", wf_label("examinee", result, "")},
                            {"score", wf_hundredths(score, "", "")}, {"most", wf_number(max)});
}

/* It never says who doubts the scoring, or what is done about it. */
static void add_doubt(struct page *page, json_t *row)
{
    const char *stage = wf_text_in(row, "stage");
    wf_put_text(
        row, "second_part",
        page_format_text(page, TEXT_PART_IN_DOUBT, {"result", wf_text_in(row, "second_part")}));
    if (strcmp(stage, "scoring") != 0 && strcmp(stage, "not-passed") != 0)
        return;
    wf_put_text(row, "stage_name", TEXT_IN_DOUBT);
    wf_put_text(row, "advice", TEXT_IN_DOUBT_MORE);
}

static void dress(struct page *page, json_t *row)
{
    static const char *const days[][2] = {{"on", "day"},
                                          {"essaysOn", "essays_day"},
                                          {"resultOn", "result_day"},
                                          {"eligibleUntil", "last_day"},
                                          {"retakeFrom", "earliest_day"},
                                          {"retakeOn", "retake_day"},
                                          {"appealedOn", "appeal_day"}};
    for (size_t i = 0; i < G_N_ELEMENTS(days); i++) {
        wf_date day = sittings_date(wf_text_in(row, days[i][0]));
        wf_put_text(row, days[i][1], day ? staff_day(page, day) : "");
    }
    if (json_object_get(row, "stages")) {
        add_stages(row);
        return;
    }
    (void)json_object_del(row, "form"); /* the name of the essays' form would hide {{&form}} */
    wf_put_text(row, "stage_name", wf_label("examinee", wf_text_in(row, "stage"), ""));
    wf_put_text(row, "endorsement", wf_label("category", wf_text_in(row, "category"), ""));
    wf_put_text(row, "belongs_to", page->policy ? "" : wf_text_in(row, "association"));
    if (json_object_get(row, "partOne")) {
        wf_put_text(row, "first_part", part_words(page, row, /* is_part_one */ true));
        wf_put_text(row, "second_part", part_words(page, row, /* is_part_one */ false));
    }
    if (wf_flag_in(row, "isInDoubt"))
        add_doubt(page, row);
}

json_t *sittings_ask(struct page *page, const char *view, json_t *arguments)
{
    wf_put_text(arguments, "view", view);
    json_t *list = staff_ask_list(page, WF_MESSAGE_EXAMINEES_ASKED, "intake", arguments);
    const json_t *rows = json_object_get(list, "rows");
    if (!list)
        return NULL;
    FOR_EACH_IN (row, rows)
        dress(page, row);
    wf_put_flag(list, "has_own", wf_number_in(list, "own") > 0);
    return list;
}

/* ---- the pages ---- */

static void show_list(struct page *page, const char *name, const char *title, json_t *list)
{
    wf_put_text(list, "pages", staff_pages(page, (size_t)wf_number_in(list, "total")));
    page_show(page, name, title, json_incref(list));
}

void sittings_list(struct page *page)
{
    json_t *list = sittings_ask(page, "sittings", staff_this_page(page));
    const json_t *waiting = sittings_ask(page, "waiting", json_pack("{s:i}", "limit", 1));
    if (!list || !waiting)
        return;
    wf_put_text(list, "waiting",
                wf_counted(wf_number_in(waiting, "total"), TEXT_WAITS_ONE, TEXT_WAITS_MANY));
    show_list(page, "sittings_list.html", TEXT_SITTINGS, list);
}

void sittings_one(struct page *page)
{
    wf_date on = sittings_date(page->id);
    if (!on) {
        page_not_found(page);
        return;
    }
    json_t *arguments = staff_this_page(page);
    wf_put_text(arguments, "on", page->id);
    wf_put_flag(arguments, "withAbsences", true);
    wf_put_flag(arguments, "withForms", true);
    wf_put_text(arguments, "stage",
                wf_label("examinee", page_field(page, "stage"), NULL) ? page_field(page, "stage")
                                                                      : "");
    json_t *list = sittings_ask(page, "sitting", arguments);
    if (!list)
        return;
    add_stages(list);
    wf_put_text(list, "on", page->id);
    wf_put_text(list, "heading",
                page_format_text(page, TEXT_SITTING, {"date", staff_day(page, on)}));
    wf_put_text(list, "only", wf_label("examinee", page_field(page, "stage"), ""));
    wf_put_text(list, "advice", wf_label("examinee-next", page_field(page, "stage"), ""));
    wf_put_flag(list, "has_begun", on <= page->today);
    show_list(page, "sittings_one.html", wf_text_in(list, "heading"), list);
}

void sittings_examinees(struct page *page)
{
    enum { FIND_MAX = 200 };
    const char *find = page->web.is_post && page_field(page, "name")[0]
                           ? page_required(page, "name", FIND_MAX, "")
                           : "";
    json_t *arguments = staff_this_page(page);
    wf_put_text(arguments, "find", page_has_problems(page) ? "" : find);
    json_t *list = sittings_ask(page, "found", arguments);
    if (!list || (find[0] && !page_has_problems(page) && !wf_flag_in(list, "has_own") &&
                  staff_open_only(page, json_object_get(list, "rows"), "examinees", "id")))
        return;
    wf_put_flag(list, "shows_days", true);
    wf_put_flag(list, "is_cut", find[0] && wf_number_in(list, "total") > STAFF_PAGE_ROWS);
    show_list(page, "sittings_examinees.html", TEXT_EXAMINEES, list);
}

json_t *sittings_open_examinee(struct page *page)
{
    json_t *rows = json_object_get(
        sittings_ask(page, "one", json_pack("{s:s}", "application", page->id)), "rows");
    if (rows && json_array_size(rows) == 0)
        page_not_found(page);
    if (json_array_size(rows) == 0)
        return NULL;
    /* Each row gets these flags even if they are false.  Otherwise the template would take a flag that an earlier
     * attempt lacks from the current attempt. */
    static const char *const flags[] = {"isElsewhere",   "satTwo",       "canAppeal",
                                        "askedClerical", "askedRescore", "askedFree"};
    FOR_EACH_IN (row, rows) {
        for (size_t k = 0; k < G_N_ELEMENTS(flags); k++)
            wf_put_flag(row, flags[k], wf_flag_in(row, flags[k]));
    }
    json_t *examinee = page_keep(page, json_copy(json_array_get(rows, 0))),
           *earlier = json_copy(rows);
    (void)json_array_remove(earlier, 0);
    wf_put(examinee, "earlier", earlier);
    wf_put_text(examinee, "url", staff_url(page, "/examinees/%s", page->id));
    return examinee;
}

void sittings_examinee(struct page *page)
{
    json_t *examinee = sittings_open_examinee(page);
    if (!examinee)
        return;
    wf_date on = sittings_date(wf_text_in(examinee, "on"));
    json_auto_t *attempts = json_pack("[O]", examinee);
    (void)json_array_extend(attempts, json_object_get(examinee, "earlier"));
    sittings_mark_undelivered(page, attempts);
    wf_put_flag(examinee, "has_begun", on && on <= page->today);
    if (!json_object_get(examinee, "advice"))
        wf_put_text(examinee, "advice",
                    wf_label("examinee-next", wf_text_in(examinee, "stage"), ""));
    page_show(page, "sittings_examinee.html", wf_text_in(examinee, "name"), json_incref(examinee));
}
