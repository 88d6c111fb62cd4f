/* The scholarships of a period by fund, as a page or a spreadsheet: the coordinator's report to a funder.  A
 * scholarship ("award") is the waiver of an application's fees, with an amount and perhaps the name of the fund that
 * pays, or the waiver of a renewal's fee that names a fund.  Intake has the first kind, and renewal the second.
 *
 * Renewal matches a waived debt with its charge by the day.  If two such waivers share a day or a charge, one fund gets
 * both amounts. */
#include "book.h"

#include "people/people.h"

#include "book_texts.def"

static const struct wf_value statuses[] = {{"open", TEXT_IN_PROGRESS},
                                           {"endorsed", TEXT_ENDORSED},
                                           {"renewed", TEXT_RENEWED},
                                           {"closed", TEXT_CLOSED},
                                           {NULL, ""}};

/* People type a fund's name in more than one way.  Only its letters and digits tell it from another, and stand in addresses. */
static const char *key_of(struct page *page, const json_t *row)
{
    g_autofree char *folded = g_utf8_casefold(wf_text_in(row, "fund"), -1);
    g_autoptr(GString) letters = g_string_new(NULL);
    for (const char *at = folded; *at; at = g_utf8_next_char(at)) {
        if (g_unichar_isalnum(g_utf8_get_char(at)))
            g_string_append_unichar(letters, g_utf8_get_char(at));
    }
    return page_format(
        page, "%.12s",
        page_own(page, g_compute_checksum_for_string(G_CHECKSUM_SHA256, letters->str, -1)));
}

static bool is_of_application(const json_t *award)
{
    return wf_text_in(award, "application")[0];
}

/* The part of an award that went to someone who will not finish. */
static int64_t closed_part(const json_t *award)
{
    return staff_is(award, "status", "closed") ? wf_required_number(award, "minor") : 0;
}

/* One row for each scholarship of the period.  Intake has one for each fee that it covers, and those are adjacent. */
static json_t *awards_of(struct page *page, const json_t *parts, struct book_period period)
{
    json_t *awards = page_keep(page, json_array()), *last = NULL;
    FOR_EACH_IN (part, parts) {
        if (people_int(part, "on") < period.from || people_int(part, "on") > period.until)
            continue;
        if (last && is_of_application(part) &&
            staff_is(last, "application", wf_text_in(part, "application")) &&
            staff_is(last, "id", wf_text_in(part, "id"))) {
            wf_put_more(last, "minor", wf_required_number(part, "minor"));
            continue;
        }
        wf_append(awards, last = json_copy(part));
        wf_put_text(last, "key", key_of(page, part));
        wf_put_text(last, "fund",
                    wf_text_in(part, "fund")[0] ? wf_text_in(part, "fund") : TEXT_NO_FUND);
    }
    return staff_sorted(page, awards, "on");
}

/* A fund counts each application or renewal once, however many scholarships it got. */
static json_t *funds_of(struct page *page, const json_t *awards)
{
    json_t *funds = page_keep(page, json_array()), *seen = page_keep(page, json_object());
    FOR_EACH_IN (award, awards) {
        const char *key = wf_text_in(award, "key"),
                   *pair = page_format(page, "%s %s %s %d", key, wf_text_in(award, "application"),
                                       wf_text_in(award, "person"), people_int(award, "due"));
        if (!wf_array_find(funds, "key", key))
            wf_append(funds, json_pack("{s:s s:s s:i s:i s:i s:i}", "key", key, "fund",
                                       wf_text_in(award, "fund"), "open", 0, "endorsed", 0,
                                       "renewed", 0, "closed", 0));
        json_t *fund = wf_array_find(funds, "key", key);
        wf_put_more(fund, "minor", wf_required_number(award, "minor"));
        wf_put_more(fund, "closed_minor", closed_part(award));
        wf_put_more(fund, wf_text_in(award, "status"), !json_object_get(seen, pair));
        wf_put_flag(seen, pair, true);
    }
    FOR_EACH_IN (fund, funds) {
        wf_put_text(fund, "amount", staff_money(page, wf_required_number(fund, "minor")));
        wf_put_text(fund, "closed_amount",
                    staff_money(page, wf_required_number(fund, "closed_minor")));
    }
    return staff_sorted(page, funds, "fund");
}

static const char *purpose_of(struct page *page, const json_t *award)
{
    wf_date due = people_int(award, "due");
    if (is_of_application(award))
        return TEXT_FOR_APPLICATION;
    if (wf_flag_in(award, "isReturn"))
        return TEXT_FOR_REINSTATEMENT;
    return due != 0 ? page_format_text(page, TEXT_FOR_RENEWAL_DUE, {"day", staff_day(page, due)})
                    : TEXT_FOR_RENEWAL;
}

static void add_words(struct page *page, json_t *award)
{
    book_add_person(page, award);
    wf_put_text(award, "day", people_short_day(page, people_int(award, "on")));
    wf_put_text(award, "endorsement", is_of_application(award) ? people_title(page, award) : "");
    wf_put_text(award, "purpose", purpose_of(page, award));
    wf_put_text(award, "state", staff_look_up(statuses, wf_text_in(award, "status")));
    wf_put_text(award, "amount", staff_money(page, wf_required_number(award, "minor")));
    bool can_undo = wf_text_in(award, "url")[0] && wf_text_in(award, "id")[0];
    wf_put_flag(award, "can_undo", can_undo && is_of_application(award));
    wf_put_flag(award, "can_undo_waiver", can_undo && !is_of_application(award));
}

static void download(struct page *page, const json_t *awards, const json_t *model)
{
    const json_t *unlisted = people_unlisted(page);
    if (!unlisted)
        return;
    struct wf_sheet *sheet = wf_sheet_create(TEXT_SCHOLARSHIPS);
    people_sheet_row(sheet,
                     page_join(page, TEXT_SCHOLARSHIP_COLUMNS, "|", people_unlisted_heading()));
    FOR_EACH_IN (award, awards) {
        wf_sheet_text(sheet, wf_text_in(award, "fund"));
        wf_sheet_text(sheet, wf_text_in(award, "name"));
        wf_sheet_text(sheet, wf_text_in(award, "endorsement"));
        wf_sheet_text(sheet, wf_text_in(award, "state"));
        wf_sheet_date(sheet, staff_iso(page, people_int(award, "on")));
        wf_sheet_number(sheet, (double)wf_required_number(award, "minor") / 100);
        wf_sheet_number(sheet, (double)closed_part(award) / 100);
        wf_sheet_text(sheet, wf_text_in(award, "purpose"));
        people_mark_unlisted(sheet, wf_flag_in(unlisted, wf_text_in(award, "person")));
        wf_sheet_end_row(sheet);
    }
    people_download(page,
                    page_format(page, "scholarships-%s-to-%s-as-of", wf_text_in(model, "from"),
                                wf_text_in(model, "until")),
                    &sheet);
}

void book_scholarships_page(struct page *page)
{
    json_t *model = page_keep(page, json_object());
    struct book_period period = book_read_period(page, model);
    const json_t *lists[] = {
        staff_ask_list(page, WF_MESSAGE_FILES_ASKED, "intake",
                       json_pack("{s:s}", "view", "scholarships")),
        people_view_list(page, WF_MESSAGE_RENEWALS_READ, "scholarships", json_object())};
    if (!lists[0] || !lists[1])
        return;
    json_t *parts = page_keep(page, json_array());
    bool is_incomplete = false;
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        (void)json_array_extend(parts, json_object_get(lists[i], "rows"));
        is_incomplete |= wf_flag_in(lists[i], "isIncomplete");
    }
    const char *chosen = page_field(page, "fund");
    const json_t *all = awards_of(page, parts, period);
    json_t *funds = funds_of(page, all),
           *awards =
               page_keep(page, THOSE_IN(one, all, !chosen[0] || staff_is(one, "key", chosen)));
    FOR_EACH_IN (award, awards) {
        wf_put_text(award, "fund",
                    wf_text_in(wf_array_find(funds, "key", wf_text_in(award, "key")), "fund"));
        add_words(page, award);
    }
    if (page_is_waiting(page))
        return;
    if (page_field(page, "format")[0] && !page_has_problems(page) && !is_incomplete) {
        download(page, awards, model);
        return;
    }
    wf_put(model, "funds",
           chosen[0] ? THOSE_IN(one, funds, staff_is(one, "key", chosen)) : json_incref(funds));
    wf_put(model, "awards", json_incref(awards));
    wf_put_text(model, "awarded_by", page->policy->name);
    wf_put_text(model, "chosen_fund",
                chosen[0] ? wf_text_in(json_array_get(awards, 0), "fund") : "");
    wf_put_flag(model, "is_incomplete", is_incomplete);
    wf_put_flag(model, "can_choose", ANY_IN(one, awards, wf_flag_in(one, "can_undo")));
    wf_put_flag(model, "has_erased_renewal",
                ANY_IN(one, awards, staff_is(one, "status", "closed") && !is_of_application(one)));
    wf_put_flag(model, "has_closed", ANY_IN(one, awards, staff_is(one, "status", "closed")));
    page_show(page, "book_scholarships.html", TEXT_SCHOLARSHIPS, json_incref(model));
}
