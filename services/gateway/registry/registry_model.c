/* Turns entries of the public registry into JSON: registry_page_model() for the template of an association's list,
 * registry_entry_model() for the page of one entry, and registry_json() for the public API.  An entry is one
 * endorsement, and its "handle" is its public ID.  The caller has already run the search; struct registry_page
 * brings the query, the result, and the association's settings.  A "line" is an age line: 1 is infant (IMH), 2 is
 * early childhood (ECMH), and 0 in a query means both. */
#include "registry_model.h"

#include "gateway_page.h"
#include "http_text.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_locale.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "registry_texts.def"

enum { LINE_IMH = 1, LINE_ECMH = 2 };

static const struct {
    const char *id, *title, *subtitle;
} lists[WF_AGE_LINES] = {{"both", TEXT_BOTH_LISTS, TEXT_BOTH_AGES},
                         {"imh", TEXT_IMH, TEXT_IMH_AGES},
                         {"ecmh", TEXT_ECMH, TEXT_ECMH_AGES}};

static bool is_active(const struct registry_entry *entry)
{
    return strcmp(entry->row.status, "active") == 0;
}

/* "/registry/MassAIMH/entry/<handle>": base, association, what, handle. */
static void add_address(json_t *object, const char *name, const char *base, const char *what,
                        const struct registry_entry *entry)
{
    char text[160];
    (void)snprintf(text, sizeof text, "%s/%s/%s/%s", base, entry->row.association, what,
                   entry->handle);
    wf_put_text(object, name, *entry->handle ? text : "");
}

static void add_category(json_t *model, const struct registry_page *page,
                         const struct registry_entry *entry)
{
    wf_put_text(model, "label",
                wf_category_title(page->edition, entry->row.category, entry->row.line));
    wf_put_text(model, "short",
                wf_category_abbreviation(page->edition, entry->row.category, entry->row.line));
}

static const char *locale_of(const struct registry_page *page)
{
    return page->locale ? page->locale : "en-US";
}

/* The details that both the association and the person have agreed to show. */
static struct registry_listing agreed_listing(const struct registry_page *page,
                                              const struct registry_entry *entry)
{
    struct registry_listing listing =
        *registry_preferences_listing(page->preferences, entry->handle);
    listing.shows_number &= page->namesakes_by == WF_NAMESAKES_BY_NUMBER;
    if (page->namesakes_by != WF_NAMESAKES_BY_LOCATION || entry->row.is_unlisted)
        listing.location[0] = '\0';
    return listing;
}

/* Adds what tells this person from another of the same name: their number or location, and the date of an active
 * endorsement.  In a list that is not a search by name, only namesakes get the date. */
static void add_apart(json_t *row, const struct registry_page *page,
                      const struct registry_entry *entry)
{
    char number[WF_ENTRY_NUMBER];
    struct registry_listing listing = agreed_listing(page, entry);
    struct wf_buffer text = {0};
    wf_buffer_text(&text, listing.shows_number ? wf_entry_number(entry->handle, number)
                                               : listing.location);
    if (is_active(entry) && entry->row.since != WF_NO_DATE &&
        (!page->query || *page->query->name || registry_has_namesake(entry))) {
        wf_buffer_text(&text, text.length ? "\n" : "");
        if (entry->row.first)
            wf_format_text(&text, wf_in(page->locale, TEXT_FIRST_AND_SINCE),
                           {"first", wf_day(locale_of(page), entry->row.first)},
                           {"since", wf_day(locale_of(page), entry->row.since)});
        else
            wf_format_text(&text, wf_in(page->locale, TEXT_ENDORSED_SINCE),
                           {"date", wf_day(locale_of(page), entry->row.since)});
    }
    wf_put_optional(row, "apart", wf_buffer_string(&text));
    wf_buffer_fini(&text);
}

static json_t *held_model(const struct registry_page *page, const struct registry_entry *entry)
{
    json_t *row = json_object();
    wf_put_text(row, "name", entry->name);
    add_address(row, "entry", "/registry", "entry", entry);
    add_category(row, page, entry);
    add_apart(row, page, entry);
    /* The registry shows that an endorsement is inactive, but never why. */
    wf_put_flag(row, "inactive", !is_active(entry));
    wf_put_flag(row, "emerging", entry->row.is_emerging);
    return row;
}

json_t *registry_row_model(const struct registry_page *page, const struct registry_query *query,
                           const struct registry_entry *entry)
{
    const struct registry_entry *held[REGISTRY_HELD_MAX];
    size_t count = registry_held(entry, query, held);
    json_t *row = held_model(page, held[0]), *several = json_array();
    for (size_t i = 0; count > 1 && i < count; i++)
        wf_append(several, held_model(page, held[i]));
    if (count > 1) /* Each has its own date and number. */
        (void)json_object_del(row, "apart");
    wf_put(row, "several", several);
    return row;
}

/* People of both lines share one table, so that no one has two rows. */
static void add_list(json_t *model, const struct registry_page *page)
{
    const struct registry_result *result = page->result;
    int line = page->query->line;
    if (!result->count)
        return;
    if (!line && !(result->by_line[LINE_IMH] && result->by_line[LINE_ECMH]))
        line = result->rows[0]->row.line;
    json_t *list = json_object(), *entries = json_array();
    for (size_t i = 0; i < result->count; i++)
        wf_append(entries, registry_row_model(page, page->query, result->rows[i]));
    wf_put_text(list, "id", lists[line].id);
    wf_put_text(list, "title", wf_in(page->locale, lists[line].title));
    wf_put_text(list, "subtitle", wf_in(page->locale, lists[line].subtitle));
    wf_put(list, "entries", entries);
    wf_put(model, "list", list);
}

static void add_near(json_t *model, const struct registry_page *page)
{
    json_t *entries = json_array();
    for (size_t i = 0; i < page->result->near_count; i++)
        wf_append(entries, registry_row_model(page, page->query, page->result->near[i]));
    wf_put(model, "near", entries);
    wf_put_flag(model, "has_near", page->result->near_count > 0);
}

/* Adds the options of the category filter.  A label has the abbreviations of both age lines, a dash, and the name
 * without "Infant ".  A category that has no abbreviation in the edition is shown by its title. */
static void add_categories(json_t *model, const struct registry_page *page)
{
    json_t *array = json_array();
    /* Titles are those of the first age line that the edition offers. */
    int line = page->edition && !(page->edition->age_lines >> LINE_IMH & 1) ? LINE_ECMH : LINE_IMH;
    for (int i = 1; i < WF_CATEGORIES; i++) {
        char label[160];
        json_t *row = json_object();
        const char *infant = wf_category_short(i, LINE_IMH),
                   *early = wf_category_short(i, LINE_ECMH);
        bool same = strcmp(infant, early) == 0;
        (void)snprintf(label, sizeof label, "%s%s%s \xe2\x80\x93 %s", infant, same ? "" : " / ",
                       same ? "" : early,
                       strstr(wf_category_name(i, LINE_IMH), "Infant ")
                           ? wf_category_name(i, LINE_IMH) + strlen("Infant ")
                           : wf_category_name(i, LINE_IMH));
        wf_put_text(row, "code", wf_category_code(i));
        wf_put_text(row, "label",
                    *wf_category_abbreviation(page->edition, i, line)
                        ? label
                        : wf_category_title(page->edition, i, line));
        wf_put_flag(row, "chosen", i == page->query->category);
        wf_append(array, row);
    }
    wf_put(model, "categories", array);
}

static size_t pages_of(const struct registry_page *page)
{
    size_t limit = page->query->limit ? page->query->limit : 1;
    return page->result->total ? (page->result->total + limit - 1) / limit : 1;
}

/* The same search at another page, or in another list. */
static void add_page_link(json_t *model, const char *name, const char *base,
                          const struct registry_page *page, int line, size_t number)
{
    const struct registry_query *query = page->query;
    struct wf_buffer url = {0};
    wf_buffer_format(&url, "%s/%s%s?page=%zu", base, page->id, page->is_embedded ? "/embed" : "",
                     number);
    if (page->is_embedded) /* a frame on another site gets no cookies */
        wf_buffer_format(&url, "&lang=%s", wf_language_known(locale_of(page)));
    if (*query->name) {
        wf_buffer_text(&url, "&name=");
        http_url_component(&url, query->name);
    }
    if (query->category)
        wf_buffer_format(&url, "&category=%s", wf_category_code(query->category));
    if (line)
        wf_buffer_format(&url, "&line=%s", wf_age_line_code(line));
    if (page->status && *page->status)
        wf_buffer_format(&url, "&status=%s", page->status);
    if (query->limit != REGISTRY_PAGE_ROWS)
        wf_buffer_format(&url, "&limit=%zu", query->limit);
    wf_buffer_append(&url, "", 1);
    wf_put_text(model, name, (char *)url.data);
    wf_buffer_fini(&url);
}

/* Tabs choose one of the two lists, or both. */
static void add_tabs(json_t *model, const struct registry_page *page)
{
    static const char *const texts[WF_AGE_LINES] = {TEXT_BOTH_LISTS, "IMH-E", "ECMH-E"};
    const size_t *by_line = page->result->by_line;
    json_t *tabs = json_array();
    for (int line = 0; line < WF_AGE_LINES; line++) {
        char count[24];
        json_t *tab = json_object();
        (void)snprintf(count, sizeof count, "%zu", by_line[line]);
        wf_put_text(tab, "text", wf_in(page->locale, texts[line]));
        wf_put_text(tab, "number", count);
        add_page_link(tab, "href", "/registry", page, line, 1);
        wf_put_flag(tab, "here", page->query->line == line);
        wf_append(tabs, tab);
    }
    wf_put(model, "tabs", tabs);
}

/* The status filter appears only if the association lists inactive endorsements. */
static void add_statuses(json_t *model, const struct registry_page *page)
{
    static const char *const rows[][2] = {
        {"", TEXT_ACTIVE}, {"inactive", TEXT_INACTIVE}, {"all", TEXT_ALL}};
    json_t *array = json_array();
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        json_t *row = json_object();
        wf_put_text(row, "code", rows[i][0]);
        wf_put_text(row, "label", wf_in(page->locale, rows[i][1]));
        wf_put_flag(row, "chosen", strcmp(page->status ? page->status : "", rows[i][0]) == 0);
        wf_append(array, row);
    }
    json_t *choice = json_object();
    wf_put(choice, "options", array);
    if (page->shows_inactive)
        wf_put(model, "statuses", choice);
    else
        json_decref(choice);
}

static bool is_inactive_list(const struct registry_page *page)
{
    return g_strcmp0(page->status, "inactive") == 0;
}

static void add_empty(json_t *model, const struct registry_page *page)
{
    json_t *empty = json_object();
    if (page->result->all || is_inactive_list(page)) {
        wf_put_text(empty, "heading", wf_in(page->locale, TEXT_NO_MATCHES));
        wf_put_text(empty, "text",
                    wf_in(page->locale,
                          is_inactive_list(page) ? TEXT_NO_INACTIVE_HELP : TEXT_NO_MATCHES_HELP));
    } else {
        wf_put_text(empty, "heading", wf_in(page->locale, TEXT_NO_NAMES));
        wf_put_text(empty, "text", wf_in(page->locale, TEXT_NO_NAMES_HELP));
    }
    wf_put(model, "empty", empty);
}

static void add_tally(json_t *model, const struct registry_page *page, bool filtered)
{
    const char *all = wf_counted(page->result->all, wf_in(page->locale, TEXT_LISTED_PERSON),
                                 wf_in(page->locale, TEXT_LISTED_PEOPLE));
    if (filtered)
        wf_put_formatted(model, "tally", wf_in(page->locale, TEXT_SOME_OF),
                         {"count", wf_number(page->result->total)}, {"all", all});
    else
        wf_put_text(model, "tally", all);
}

static void add_association(json_t *model, const struct registry_page *page)
{
    wf_put_text(model, "code", page->id);
    wf_put_text(model, "disclaimer", wf_in(page->locale, page->disclaimer));
    wf_put_text(model, "language", wf_language_known(locale_of(page)));
    wf_put_text(model, "public_url", page->public_url);
}

static void add_search(json_t *model, const struct registry_page *page)
{
    const struct registry_query *query = page->query;
    g_autofree char *path =
        g_strconcat("/registry/", page->id, page->is_embedded ? "/embed" : "", NULL);
    g_autofree char *escaped = g_uri_escape_string(query->name, NULL, FALSE);
    wf_put_text(model, "path", path);
    wf_put_text(model, "escaped", escaped);
    wf_put_text(model, "anchor",
                page->is_embedded ? "" : "#results"); /* it would scroll the outer site */
    wf_put_text(model, "query_name", query->name);
    wf_put_text(model, "query_line", wf_age_line_code(query->line));
    wf_put_flag(model, "is_embedded", page->is_embedded);
    wf_put_flag(model, "answers_first", page->is_embedded || *query->name);
    wf_put_flag(model, "has_filter", query->category || g_strcmp0(page->status, "all") == 0);
    wf_put_flag(model, "is_inactive_list", is_inactive_list(page));
    wf_put_flag(model, "has_inactive_list", page->shows_inactive);
}

json_t *registry_page_model(const struct registry_page *page)
{
    size_t pages = pages_of(page);
    const struct registry_query *query = page->query;
    bool searched = *query->name || query->category ||
                    (page->status && *page->status && !is_inactive_list(page));
    json_t *model = json_object();
    add_association(model, page);
    add_search(model, page);
    wf_put_flag(model, "filtered", searched || query->line);
    add_categories(model, page);
    add_statuses(model, page);
    add_tabs(model, page);
    add_tally(model, page, searched || query->line);
    add_list(model, page);
    add_near(model, page);
    wf_put_flag(model, "is_incomplete", page->result->is_incomplete);
    if (!page->result->count && !page->result->near_count && !page->result->is_incomplete)
        add_empty(model, page);
    wf_put_flag(model, "paged", pages > 1);
    wf_put_number(model, "page", (int64_t)page->page);
    wf_put_number(model, "pages", (int64_t)pages);
    if (page->page > 1 && page->page <= pages)
        add_page_link(model, "previous", "/registry", page, query->line, page->page - 1);
    if (page->page < pages)
        add_page_link(model, "next", "/registry", page, query->line, page->page + 1);
    return model;
}

static json_t *entry_json(const struct registry_page *page, const struct registry_entry *entry)
{
    struct registry_listing listing = agreed_listing(page, entry);
    char number[WF_ENTRY_NUMBER], since[WF_DATE_TEXT], due[WF_DATE_TEXT];
    json_t *row = json_object();
    wf_date_format(entry->row.since, since);
    wf_date_format(entry->row.due, due);
    wf_put_text(row, "name", entry->name);
    wf_put_text(row, "category", wf_category_code(entry->row.category));
    wf_put_text(row, "abbreviation", wf_category_short(entry->row.category, entry->row.line));
    wf_put_text(row, "label", wf_category_name(entry->row.category, entry->row.line));
    wf_put_text(row, "ageLine", wf_age_line_code(entry->row.line));
    wf_put_text(row, "status", is_active(entry) ? "active" : "inactive");
    if (entry->row.is_emerging)
        wf_put_flag(row, "emerging", true);
    wf_put_optional(row, "since", since);
    wf_put_optional(row, "renewalDue", page->hides_due ? "" : due);
    wf_put_optional(row, "place", listing.location);
    wf_put_optional(row, "number",
                    listing.shows_number ? wf_entry_number(entry->handle, number) : "");
    if (is_active(entry) && *entry->handle)
        add_address(row, "credential", "/v1/registry", "credentials", entry);
    return row;
}

static void add_moment(json_t *model, const struct registry_page *page)
{
    g_autoptr(GTimeZone) zone =
        g_time_zone_new_identifier(page->time_zone ? page->time_zone : "UTC");
    g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc(page->now / WF_SECOND);
    g_autoptr(GDateTime) there = zone ? g_date_time_to_timezone(utc, zone) : g_date_time_ref(utc);
    wf_time local = page->now + g_date_time_get_utc_offset(there) / G_TIME_SPAN_MILLISECOND;
    g_autofree char *time =
        g_strjoin(" ", wf_clock_time(locale_of(page), (int)(local % WF_DAY / WF_MINUTE)),
                  g_date_time_get_timezone_abbreviation(there), NULL);
    wf_put_text(model, "today", wf_day(locale_of(page), wf_time_to_utc_date(local)));
    wf_put_text(model, "time", time);
}

/* The entry's page shows its status, but never the reason for it. */
static void add_status(json_t *model, const struct registry_page *page,
                       const struct registry_entry *entry)
{
    static const struct {
        const char *status, *verdict;
    } words[] = {[WF_SHOWN_ACTIVE] = {TEXT_ACTIVE, TEXT_IS_VALID},
                 [WF_SHOWN_INACTIVE] = {TEXT_INACTIVE, TEXT_IS_INACTIVE},
                 [WF_SHOWN_NOT] = {TEXT_NO_ENTRY, TEXT_HAS_ENDED}};
    const char *locale = locale_of(page);
    enum wf_shown shown = registry_shown(entry);
    wf_put_text(model, "status", wf_in(locale, words[shown].status));
    bool is_undated = shown == WF_SHOWN_NOT && entry->row.due == WF_NO_DATE;
    wf_put_formatted(model, "verdict",
                     wf_in(locale, is_undated ? TEXT_HAS_ENDED_UNDATED : words[shown].verdict),
                     {"date", wf_day(locale, entry->row.due)});
    wf_put_flag(model, "is_active", shown == WF_SHOWN_ACTIVE);
    wf_put_flag(model, "has_ended", shown == WF_SHOWN_NOT);
    wf_put_optional(model, "since", wf_day(locale, entry->row.since));
    if (entry->row.first)
        wf_put_text(model, "first", wf_day(locale, entry->row.first));
    if (shown != WF_SHOWN_ACTIVE)
        return;
    add_address(model, "credential", "/v1/registry", "credentials", entry);
    /* Someone who is unlisted cannot make the list hide its dates.  Hiding only theirs, and only when they are late,
     * would give them away, so their entry never has one. */
    if (!page->hides_due && !entry->row.is_unlisted)
        wf_put_optional(model, "due", wf_day(locale, entry->row.due));
}

/* Adds the person's other active endorsements, so that someone who moved up a category does not look unendorsed to
 * whoever has the old link.  `alike` leads around the ring of entries with the same name. */
static void add_others(json_t *model, const struct registry_page *page,
                       const struct registry_entry *entry)
{
    json_t *others = json_array();
    for (const struct registry_entry *other = entry->alike; other && other != entry;
         other = other->alike) {
        if (strcmp(other->row.person, entry->row.person) == 0 && is_active(other))
            wf_append(others, held_model(page, other));
    }
    wf_put(model, "others", others);
}

json_t *registry_entry_model(const struct registry_entry *entry, const struct registry_page *page)
{
    char number[WF_ENTRY_NUMBER];
    struct registry_listing listing = agreed_listing(page, entry);
    json_t *model = held_model(page, entry);
    add_association(model, page);
    add_status(model, page, entry);
    add_moment(model, page);
    add_others(model, page, entry);
    wf_put_text(model, "association_name", page->name);
    wf_put_text(model, "line", wf_in(page->locale, lists[entry->row.line].title));
    wf_put_text(model, "number", wf_entry_number(entry->handle, number));
    wf_put_text(model, "place", listing.location);
    wf_put_flag(model, "shows_number", listing.shows_number);
    wf_put_flag(model, "has_namesake", registry_has_namesake(entry));
    wf_put_flag(model, "is_listed", !entry->row.is_unlisted);
    wf_put_flag(model, "may_choose",
                page->namesakes_by != WF_NAMESAKES_BY_DATE && !entry->row.is_unlisted);
    wf_put_flag(model, "by_place", page->namesakes_by == WF_NAMESAKES_BY_LOCATION);
    wf_put(model, "issuer", json_sprintf("/v1/registry/%s/issuer", entry->row.association));
    wf_put(model, "url",
           json_sprintf("%s/registry/%s/entry/%s", page->public_url ? page->public_url : "",
                        entry->row.association, entry->handle));
    return model;
}

json_t *registry_json(const struct registry_page *page)
{
    json_t *object = json_object();
    json_t *entries = json_array();
    wf_put_text(object, "association", page->id);
    for (size_t i = 0; i < page->result->count; i++)
        wf_append(entries, entry_json(page, page->result->rows[i]));
    wf_put(object, "entries", entries);
    if (*page->query->name) {
        json_t *near = json_array();
        for (size_t i = 0; i < page->result->near_count; i++)
            wf_append(near, entry_json(page, page->result->near[i]));
        wf_put(object, "didYouMean", near);
    }
    if (page->result->is_incomplete)
        wf_put_flag(object, "incomplete", true);
    wf_put_number(object, "total", (int64_t)page->result->total);
    wf_put_number(object, "page", (int64_t)page->page);
    wf_put_number(object, "pages", (int64_t)pages_of(page));
    if (page->page < pages_of(page))
        add_page_link(object, "next", "/v1/registry", page, page->query->line, page->page + 1);
    return object;
}
