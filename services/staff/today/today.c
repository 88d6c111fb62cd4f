/* Today, the home page of coordinators and the exam office: it lists what only they can move.  today_lines.c gathers
 * the lines.  This file shows them, with each person's lines together, notes the visit, and has the forms that set a
 * line aside and bring it back.  The visits and the lines that are set aside are stored in the staff account.
 * See SPEC.md, "Today". */
#include "today.h"

#include "today_texts.def"

enum { ASIDE_DAYS_MAX = 366, ASIDE_DAYS_USUAL = 7 };
static const wf_time visit_noted_every = 10 * WF_MINUTE;

static void add_sides(struct page *page, json_t *model)
{
    static const char *const names[] = {
        [STAFF_CHANGED] = "changed",   [STAFF_OTHERS] = "others",
        [STAFF_DATES] = "dates",       [STAFF_FIRST_STEPS] = "first_steps",
        [STAFF_UNCHOSEN] = "unchosen", [STAFF_SAMPLES] = "samples",
        [STAFF_UNDOABLE] = "undoable"};
    const json_t *rows = staff_sorted(page, visit_of(page)->run.besides, "date");
    FOR_EACH_IN (row, rows) {
        const char *name = names[wf_number_in(row, "side")];
        if (!json_object_get(model, name))
            wf_put(model, name, json_pack("{s:[]}", "rows"));
        json_array_append(json_object_get(json_object_get(model, name), "rows"), row);
    }
}

static void note_visit(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = ACCOUNT_ACT(VISIT);
    act.association = page->association;
    if (page->role & STAFF_WITH_TODAY &&
        page->web.now - wf_number_in(page->me, "visit") >= visit_noted_every)
        (void)page_side_act(
            page, &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ACT,
                                      .to = page_format(page, "intake/account/%s", page->account),
                                      .payload = &act.base,
                                      .timeout = WF_SECOND});
}

/* A person's other lines follow their most urgent one. */
static json_t *by_person(struct page *page, const json_t *lines)
{
    json_t *groups = page_keep(page, json_object()), *all = page_keep(page, json_array()), *group;
    const char *key;
    FOR_EACH_IN (line, lines) {
        key = wf_text_in(line, "person")[0] ? wf_text_in(line, "person")
                                            : page_format(page, "%p", (void *)line);
        group = json_object_get(groups, key);
        wf_put_flag(line, "is_again", group != NULL);
        (void)json_array_append(group ? group : staff_put_list(groups, key), line);
    }
    json_object_foreach(groups, key, group)(void) json_array_extend(all, group);
    return all;
}

static void show_today(struct page *page)
{
    struct today_lines lines = today_gather(page);
    size_t count = json_array_size(lines.open), offset = staff_offset(page);
    wf_time visit = today_visit_before(page);
    json_t *shown = json_array(), *open = by_person(page, lines.open);
    /* The first line of each page repeats the person's name. */
    if (offset < count)
        wf_put_flag(json_array_get(open, offset), "is_again", false);
    for (size_t i = offset; i < MIN(count, offset + staff_page_rows(page)); i++)
        json_array_append(shown, json_array_get(open, i));
    json_t *model = json_pack("{s:o, s:O, s:b}", "lines", shown, "aside", lines.aside, "is_whole",
                              lines.is_whole);
    wf_put_text(model, "today", staff_day(page, page->today));
    wf_put_text(model, "pages", staff_pages(page, count));
    wf_put_optional(model, "count",
                    count ? wf_counted(count, TEXT_THING_WAITS, TEXT_THINGS_WAIT) : NULL);
    wf_put_optional(model, "aside_count",
                    json_array_size(lines.aside) ? wf_number(json_array_size(lines.aside)) : NULL);
    wf_put_optional(model, "visit", visit ? staff_day_of(page, visit) : NULL);
    wf_put_flag(model, "tells_news", !(page->role & STAFF_EXAM_OFFICE));
    add_sides(page, model);
    note_visit(page);
    page_show(page, "today.html", TEXT_TITLE, model);
}

static uint32_t line_of(const struct page *page)
{
    return (uint32_t)(g_ascii_strtoull(page->id, NULL, 10) & INT32_MAX);
}

static void show_aside(struct page *page)
{
    const json_t *open = today_gather(page).open;
    const char *usual = staff_iso(page, page->today + ASIDE_DAYS_USUAL);
    FOR_EACH_IN (line, open) {
        if (wf_number_in(line, "line") == line_of(page))
            page_show(
                page, "aside.html", TEXT_TITLE_ASIDE,
                json_pack("{s:b, s:O, s:s}", "narrow", true, "line", line, "typed_until", usual));
    }
    page_done(page, staff_url(page, "/today"), TEXT_GONE);
}

static bool mark(struct page *page, wf_date until)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = ACCOUNT_ACT(SET_ASIDE);
    act.association = page->association;
    act.line = line_of(page);
    act.day = until != WF_NO_DATE ? staff_iso(page, until) : "";
    return staff_account_act(page, page->account, &act)->is_ok;
}

static void set_aside(struct page *page)
{
    wf_date latest = page->today + ASIDE_DAYS_MAX;
    wf_date until = page_field(page, "open-ended")[0]
                        ? latest
                        : page_date_field(page, "until", page_days(page, WF_ANY_DAY));
    if (until != WF_NO_DATE && (until <= page->today || until > latest))
        page_problem(page, "until", TEXT_BAD_DAY);
    if (mark(page, until))
        page_done_undo(page, staff_url(page, "/today"),
                       page_format_text(page, TEXT_SET_ASIDE, {"date", staff_day(page, until)}),
                       staff_url(page, "/today/%s/back", page->id));
    else
        show_aside(page);
}

static void bring_back(struct page *page)
{
    if (mark(page, WF_NO_DATE))
        page_done(page, staff_url(page, "/today"), TEXT_BACK);
    else
        show_today(page);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/today", STAFF_COORDINATOR | STAFF_EXAM_OFFICE | STAFF_AUDITOR, show_today},
    {STAFF_GET, "/A/today/{}/aside", STAFF_COORDINATOR | STAFF_EXAM_OFFICE, show_aside},
    {STAFF_POST, "/A/today/{}/aside", STAFF_COORDINATOR | STAFF_EXAM_OFFICE, set_aside},
    {STAFF_POST, "/A/today/{}/back", STAFF_COORDINATOR | STAFF_EXAM_OFFICE, bring_back},
    {0},
};
static const struct staff_link links[] = {{STAFF_MENU, 10, "/A/today", TEXT_TITLE, NULL}, {0}};

const struct staff_area today_area = {.routes = routes, .links = links};
