/* The chief reader's pages about exam readers: the list, one reader, and the lines on Today, the home page.  Intake
 * knows who the readers are, with their status and qualifications.  The exam program knows each one's "load" of papers,
 * and the pages do without that if it is silent.  The forms are in readers_forms.c. */
#include "readers.h"

#include "wf_category_names.h"

static const struct {
    const char *code, *label, *meaning, *todo;
} statuses[] = {
    {"reading", TEXT_IS_READING, TEXT_MEANS_READING, NULL},
    {"away", TEXT_IS_AWAY, TEXT_MEANS_AWAY, NULL},
    {"invited", TEXT_IS_INVITED, TEXT_MEANS_INVITED, NULL},
    {"silent", TEXT_IS_SILENT, TEXT_MEANS_SILENT, TEXT_TODO_SILENT},
    {"bounced", TEXT_IS_BOUNCED, TEXT_MEANS_BOUNCED, TEXT_TODO_BOUNCED},
    {"unqualified", TEXT_IS_UNQUALIFIED, TEXT_MEANS_UNQUALIFIED, TEXT_TODO_UNQUALIFIED},
    {"double", TEXT_IS_DOUBLE, TEXT_MEANS_DOUBLE, TEXT_TODO_DOUBLE},
    {"registrar", TEXT_IS_REGISTRAR, TEXT_MEANS_REGISTRAR, TEXT_TODO_REGISTRAR},
    {"paused", TEXT_IS_PAUSED, TEXT_MEANS_PAUSED, NULL},
    {"inactive", TEXT_IS_INACTIVE, TEXT_MEANS_INACTIVE, NULL},
    {"ended", TEXT_IS_ENDED, TEXT_MEANS_ENDED, NULL},
};

const char *readers_qualification(struct page *page, const json_t *qualification)
{
    const char *name = wf_category_name(wf_category_find(wf_text_in(qualification, "category")),
                                        wf_age_line_find("IMH"));
    /* A qualification holds for both age lines. */
    name += g_str_has_prefix(name, "Infant ") ? strlen("Infant ") : 0;
    const char *form = wf_text_in(qualification, "form");
    return form[0] ? page_format_text(page, TEXT_ONE_FORM, {"category", name}, {"form", form})
                   : name;
}

static void put_day(struct page *page, json_t *row, const char *name, const char *member)
{
    wf_date day = 0;
    wf_put_text(row, name,
                wf_date_parse(wf_text_in(row, member), &day) ? staff_day(page, day) : "");
}

static void add_words(struct page *page, json_t *reader)
{
    struct wf_buffer languages = {0};
    json_t *row = NULL;
    size_t i = 0;
    for (i = 0; i < G_N_ELEMENTS(statuses); i++) {
        if (strcmp(statuses[i].code, wf_text_in(reader, "status")) != 0)
            continue;
        wf_put_text(reader, "state", statuses[i].label);
        wf_put_text(reader, "meaning", statuses[i].meaning);
        wf_put_flag(reader, page_format(page, "is_%s", statuses[i].code), true);
    }
    for (i = 0; (row = json_array_get(json_object_get(reader, "qualifications"), i)); i++) {
        wf_put_text(row, "label", readers_qualification(page, row));
        if (strcmp(wf_text_in(row, "untilOn"), READERS_NO_END) != 0)
            put_day(page, row, "until", "untilOn");
    }
    for (i = 0; (row = json_array_get(json_object_get(reader, "unavailable"), i)); i++) {
        put_day(page, row, "from", "fromOn");
        put_day(page, row, "until", "untilOn");
    }
    for (i = 0; (row = json_array_get(json_object_get(reader, "readsLanguages"), i)); i++)
        wf_buffer_format(&languages, "%s%s", i ? ", " : "",
                         wf_reader_language(page, json_string_value(row)));
    wf_put_text(reader, "reads", i ? page_own_buffer(page, &languages) : TEXT_ANY_LANGUAGE);
    wf_put_text(reader, "url", staff_url(page, "/readers/%s", wf_text_in(reader, "reader")));
    if (!wf_text_in(reader, "name")[0])
        wf_put_text(reader, "name", TEXT_NAMELESS);
}

/* While exam is silent, the rows have no "load". */
static void complete(struct page *page, const json_t *rows)
{
    json_t *names = json_array();
    FOR_EACH_IN (row, rows) {
        if (!wf_flag_in(row, "isGuest")) /* their load is another office's business */
            (void)json_array_append(names, json_object_get(row, "reader"));
    }
    const struct page_answer *loads =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_READER_LOADS_READ,
                                             .to = "exam/pool/readers",
                                             .data = json_pack("{s:o}", "readers", names),
                                             .is_optional = true});
    FOR_EACH_IN (row, rows) {
        json_t *load = json_object_get(loads->json, wf_text_in(row, "reader"));
        add_words(page, row);
        if (load)
            wf_put(row, "load", json_incref(load));
    }
}

json_t *readers_open_any(struct page *page)
{
    const json_t *found = page_ask(page, WF_MESSAGE_READERS_READ, "intake",
                                   json_pack("{s:s s:s}", "view", "one", "reader", page->id));
    if (!found)
        return NULL;
    json_t *reader = json_deep_copy(found);
    wf_time answered_at = wf_number_in(reader, "answeredAt");
    complete(page, page_keep(page, json_pack("[o]", reader)));
    wf_put_text(reader, "answered",
                answered_at ? staff_day(page, staff_date_of(page, answered_at)) : "");
    wf_put_flag(reader, "is_stopped",
                wf_flag_in(reader, "is_paused") || wf_flag_in(reader, "is_ended") ||
                    wf_flag_in(reader, "is_inactive"));
    wf_put_flag(reader, "narrow", true);
    return page_is_waiting(page) ? NULL : reader;
}

json_t *readers_open(struct page *page)
{
    json_t *reader = readers_open_any(page);
    if (!wf_flag_in(reader, "isGuest"))
        return reader;
    page_not_found(page);
    return NULL;
}

void readers_show(struct page *page)
{
    json_t *reader = readers_open_any(page);
    if (!reader)
        return;
    wf_put_flag(reader, "has_many", json_array_size(json_object_get(reader, "agreements")) > 1);
    page_show(page, wf_flag_in(reader, "isGuest") ? "readers_guest.html" : "readers_one.html",
              TEXT_READER, json_incref(reader));
}

static void show_list(struct page *page)
{
    const char *find = page_field(page, "find"), *status = page_field(page, "status");
    json_t *asked = staff_this_page(page);
    wf_put_text(asked, "view", "list");
    wf_put_text(asked, "find", page_own(page, g_utf8_make_valid(find, (gssize)strnlen(find, 254))));
    wf_put_text(asked, "status", wf_id_is_valid(status) ? status : "");
    const json_t *found = staff_ask_list(page, WF_MESSAGE_READERS_READ, "intake", asked);
    if (!found ||
        (find[0] && staff_open_only(page, json_object_get(found, "rows"), "readers", "reader")))
        return;
    json_t *model = json_deep_copy(found);
    size_t total = (size_t)wf_number_in(found, "total");
    complete(page, json_object_get(model, "rows"));
    wf_put_flag(model, "any", total > 0);
    wf_put_flag(model, "is_narrowed", find[0] || status[0]);
    wf_put_flag(model, "is_cut", find[0] && total > STAFF_PAGE_ROWS);
    wf_put_text(model, "pages", find[0] ? "" : staff_pages(page, total));
    page_show(page, "readers_list.html", TEXT_READERS, model);
}

/* Exam knows which readers let offers expire unanswered.  Intake gives the names of those who read
 * for this exam office. */
static void name_silent_readers(struct page *page)
{
    const struct page_answer *loads =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_READER_LOADS_READ,
                                             .to = "exam/pool/readers",
                                             .data = json_pack("{s:b}", "wantsSilent", true),
                                             .is_optional = true});
    json_t *silent = json_object_get(loads->json, "silentUntil"), *value = NULL;
    const char *id = NULL;
    if (!json_object_size(silent))
        return;
    json_t *ids = json_array();
    json_object_foreach(silent, id, value)
    {
        wf_append(ids, json_string(id));
    }
    json_t *names =
        json_object_get(page_ask(page, WF_MESSAGE_READERS_READ, "intake",
                                 json_pack("{s:s s:o}", "view", "names", "readers", ids)),
                        "names");
    json_object_foreach(names, id, value)
    {
        const char *name = json_string_length(value) ? json_string_value(value) : TEXT_NAMELESS;
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "readers/unopened/%s/%d", id,
                                                (int)wf_number_in(silent, id)),
                             .title = page_format_text(page, TEXT_TODO_UNOPENED, {"name", name}),
                             .detail = TEXT_MEANS_UNOPENED,
                             .url = staff_url(page, "/readers/%s", id),
                             .button = TEXT_SEE_READER});
    }
}

static void today(struct page *page)
{
    name_silent_readers(page);
    const json_t *counts =
        page_ask(page, WF_MESSAGE_READERS_READ, "intake", json_pack("{s:s}", "view", "counts"));
    /* The answer is empty only if the office has no readers, and cannot rely on the network's. */
    if (counts && !json_object_size(counts))
        staff_beside(page, &(struct staff_beside){.side = STAFF_FIRST_STEPS,
                                                  .label = TEXT_FIRST_STEP,
                                                  .url = staff_url(page, "/readers/invite")});
    for (size_t i = 0; i < G_N_ELEMENTS(statuses); i++) {
        int count = (int)wf_number_in(counts, statuses[i].code);
        if (count && statuses[i].todo)
            staff_todo(page, &(struct staff_todo){
                                 .key = page_format(page, "readers/%s/%d", statuses[i].code, count),
                                 .title = page_format_text(page, statuses[i].todo,
                                                           {"count", wf_number(count)}),
                                 .detail = statuses[i].meaning,
                                 .url = staff_url(page, "/readers?status=%s", statuses[i].code),
                                 .button = TEXT_SEE});
    }
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/readers", STAFF_CHIEF_READER, show_list},
    {STAFF_SEARCH, "/A/readers", STAFF_CHIEF_READER, show_list},
    {STAFF_GET, "/A/readers/invite", STAFF_CHIEF_READER, readers_invite},
    {STAFF_POST, "/A/readers/invite", STAFF_CHIEF_READER, readers_invite},
    {STAFF_GET, "/A/readers/{}", STAFF_CHIEF_READER, readers_show},
    {STAFF_POST, "/A/readers/{}", STAFF_CHIEF_READER, readers_order},
    {STAFF_GET, "/A/readers/{}/details", STAFF_CHIEF_READER, readers_change},
    {STAFF_POST, "/A/readers/{}/details", STAFF_CHIEF_READER, readers_change},
    {STAFF_GET, "/A/readers/{}/address", STAFF_CHIEF_READER, readers_correct},
    {STAFF_POST, "/A/readers/{}/address", STAFF_CHIEF_READER, readers_correct},
    {STAFF_GET, "/A/readers/{}/end", STAFF_CHIEF_READER, readers_end},
    {STAFF_GET, "/A/readers/{}/erase", STAFF_CHIEF_READER, readers_erase},
    {STAFF_POST, "/A/readers/{}/erase", STAFF_CHIEF_READER, readers_erase},
    {0},
};
static const struct staff_link links[] = {{STAFF_MENU, 62, "/A/readers", TEXT_READERS, NULL}, {0}};

const struct staff_area readers_area = {
    .routes = routes, .links = links, .today = today, .exam_roles = STAFF_CHIEF_READER};
