/* The inactive registry is an association's list of people whose endorsements are inactive.  On this page the
 * coordinator sees the names as the public would, and decides whether the public sees them.  The decision is stored
 * with the association's branding.  Until it is made, Today, the home page, has a line that asks for it. */
#include "people.h"

#include "wf_branding.h"

#include "inactive_texts.def"

/* As the public would see them: a name and its categories, and nothing about why or when. */
static json_t *names_model(struct page *page, const json_t *people)
{
    json_t *rows = json_array();
    FOR_EACH_IN (person, people) {
        const json_t *held = json_object_get(person, "endorsements");
        if (wf_flag_in(person, "hasDied"))
            continue;
        json_t *titles = json_array();
        FOR_EACH_IN (endorsement, held) {
            if (wf_flag_in(endorsement, "isInactive"))
                wf_append(titles, json_string(people_title(page, endorsement)));
        }
        wf_append(rows, json_pack("{s:s s:s s:o}", "id", wf_text_in(person, "id"), "name",
                                  people_name(page, person), "titles", titles));
    }
    return rows;
}

/* All names are on one page, since the button below them publishes all. */
static void show(struct page *page)
{
    struct wf_branding branding;
    g_autoptr(GPtrArray) ids = people_list(page, "inactive-registry");
    const json_t *people = people_rows(page, ids, 0, ids ? ids->len : 0);
    if (!people)
        return;
    bool is_read = staff_read_branding(page, &branding);
    if (!is_read)
        page_problem(page, NULL, TEXT_INACTIVE_UNREAD);
    json_t *rows = names_model(page, people);
    json_t *model = json_pack("{s:o s:b s:b}", "rows", rows, "narrow", true, "is_offered",
                              page->policy->shows_inactive);
    wf_put_flag(model, "is_known", is_read);
    wf_put_flag(model, "is_shown", branding.inactive_list == WF_INACTIVE_LIST_SHOWN);
    wf_put_flag(model, "is_undecided", branding.inactive_list == WF_INACTIVE_LIST_UNDECIDED);
    wf_put_text(model, "people",
                json_array_size(rows) ? people_counted(page, (int64_t)json_array_size(rows)) : "");
    page_show(page, "people_inactive.html", TEXT_INACTIVE_REGISTRY, model);
}

static bool decide(struct page *page, bool shows)
{
    if (shows && !staff_index_old_standings(page)) {
        if (!page_is_waiting(page))
            page_problem(page, NULL, TEXT_INACTIVE_NOT_WHOLE);
        return false;
    }
    staff_record(page, &(struct staff_record_entry){.what = shows ? TEXT_RECORD_SHOW_INACTIVE
                                                                  : TEXT_RECORD_HIDE_INACTIVE});
    struct page_call call = {.message = shows ? WF_MESSAGE_INACTIVE_LIST_SHOWN
                                              : WF_MESSAGE_INACTIVE_LIST_HIDDEN,
                             .data = json_object(),
                             .to = page_format(page, "intake/face/%s", page->association)};
    return page_act(page, &call)->is_ok;
}

void inactive_page(struct page *page)
{
    bool shows = strcmp(page_field(page, "list"), "show") == 0;
    bool is_decided = page->web.is_post && page->policy->shows_inactive &&
                      (shows || strcmp(page_field(page, "list"), "hide") == 0);
    if (is_decided && decide(page, shows))
        page_done(page, staff_url(page, "/inactive-registry"),
                  shows ? TEXT_INACTIVE_SHOWN : TEXT_INACTIVE_HIDDEN);
    else if (!page_is_waiting(page))
        show(page);
}

void inactive_today(struct page *page, const json_t *summary)
{
    struct wf_branding branding;
    if (!page->policy->shows_inactive || !staff_read_branding(page, &branding) ||
        branding.inactive_list != WF_INACTIVE_LIST_UNDECIDED)
        return;
    const char *people = people_counted(page, people_count(summary, "inactive-registry"));
    staff_todo(page, &(struct staff_todo){.key = "inactive-registry",
                                          .title = TEXT_TODO_INACTIVE,
                                          .detail = page_format_text(
                                              page, TEXT_TODO_INACTIVE_DETAIL, {"people", people}),
                                          .url = staff_url(page, "/inactive-registry"),
                                          .button = TEXT_SEE_NAMES});
}
