/* An application's competencies: each item of the association's list beside the entries that name it, and the
 * reviewers' marks.  A review's marks are a text with a "1" (met) or a "0" for each item, in the list's order.
 *
 * The middle section turns the unmarked items into a bulleted list in a request for more information.  That list is
 * plain text that people may edit, so it is found again by its heading, TEXT_UNMET. */
#include "applications.h"

#include "applications_texts.def"

static bool is_marked(const char *marks, size_t index)
{
    return index < strlen(marks) && marks[index] == '1';
}

/* Someone who checked nothing did not use the list. */
static bool has_marks(const json_t *review)
{
    return strchr(wf_text_in(review, "marks"), '1') != NULL;
}

static const json_t *list_of(struct page *page)
{
    return applications_part(page, json_pack("{s:s}", "part", "competencies"));
}

json_t *applications_competencies(struct page *page)
{
    return json_object_get(list_of(page), "items");
}

json_t *applications_areas(json_t *items)
{
    json_t *areas = json_array(), *area = NULL;
    FOR_EACH_IN (item, items) {
        if (!staff_is(area, "area", wf_text_in(item, "area"))) {
            area = json_pack("{s:s s:s s:[]}", "area", wf_text_in(item, "area"), "area_title",
                             wf_text_in(item, "areaTitle"), "items");
            wf_append(areas, area);
        }
        (void)json_array_append(json_object_get(area, "items"), item);
        wf_put_flag(area, "has_several", json_array_size(json_object_get(area, "items")) > 1);
        if (wf_number_in(item, "entries") == 0) {
            wf_put_flag(area, "has_gaps", true);
            wf_put_more(area, "gaps", 1);
        }
        wf_put_more(area, "item_count", 1);
        wf_put_more(area, "checked_count", wf_flag_in(item, "is_checked"));
        if (wf_flag_in(item, "is_checked"))
            wf_put_flag(area, "has_checked", true);
        if (wf_flag_in(item, "is_shifted"))
            wf_put_flag(area, "has_shifted", true);
    }
    return areas;
}

void applications_check_competencies(json_t *items, const json_t *codes)
{
    FOR_EACH_IN (item, items) {
        wf_put_flag(item, "is_checked", wf_array_has(codes, wf_text_in(item, "code")));
    }
}

const char *applications_read_marks(struct page *page, const json_t *items)
{
    if (wf_text_in(list_of(page), "lost_list")[0])
        return "";
    g_autoptr(GString) marks = g_string_new("");
    FOR_EACH_IN (item, items) {
        bool is_met = wf_array_has(page_fields(page, "met"), wf_text_in(item, "code")) ||
                      wf_array_has(page_fields(page, "all_met"), wf_text_in(item, "area"));
        (void)g_string_append_c(marks, is_met ? '1' : '0');
    }
    return page_format(page, "%s", marks->str);
}

/* ---- the request for more information ---- */

/* The words without the list that an earlier press of the button added. */
static const char *without_list(struct page *page, const char *words)
{
    g_auto(GStrv) lines = g_strsplit(words, "\n", -1);
    g_autoptr(GString) rest = g_string_new("");
    bool is_list = false;
    for (char **line = lines; *line; line++) {
        is_list = g_str_has_prefix(*line, TEXT_UNMET) ||
                  (is_list &&
                   (g_str_has_prefix(*line, "- ") || g_str_has_prefix(*line, TEXT_UNMET_MORE)));
        if (!is_list)
            g_string_append_printf(rest, "%s\n", *line);
    }
    return page_format(page, "%s", g_strstrip(rest->str));
}

/* Whether a line of the list names a competency that is marked as met. One label can begin another, so the line
 * means the longest that it begins with. */
static bool names_met(const json_t *items, const char *marks, const char *line)
{
    size_t met = 0, unmet = 0;
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char *text = wf_text_in(json_array_get(items, i), "text");
        size_t *longest = is_marked(marks, i) ? &met : &unmet;
        if (g_str_has_prefix(line, text))
            *longest = MAX(*longest, strlen(text));
    }
    return met > unmet;
}

bool applications_asks_for_met(const json_t *items, const char *marks, const char *words)
{
    static const char bullet[] = "\n- ";
    for (const char *at = strstr(words, TEXT_UNMET); at && (at = strstr(at + 1, bullet));) {
        if (names_met(items, marks, at + strlen(bullet)))
            return true;
    }
    return false;
}

const char *applications_format_unmet(struct page *page, const json_t *items, const char *marks,
                                      const char *typed)
{
    enum { ROOM_FOR_REST = 80 };
    const char *words = without_list(page, typed);
    g_autoptr(GString) request = g_string_new(words);
    size_t left_out = 0;
    if (!strchr(marks, '0') || !strchr(marks, '1'))
        return words;
    g_string_append_printf(request, "%s%s", words[0] ? "\n\n" : "", TEXT_UNMET);
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char *text = wf_text_in(json_array_get(items, i), "text");
        if (is_marked(marks, i))
            continue;
        if (left_out > 0 || request->len + strlen(text) + ROOM_FOR_REST > APPLICATIONS_WORDS_MAX)
            left_out++;
        else
            g_string_append_printf(request, "\n- %s", text);
    }
    if (left_out > 0)
        g_string_append_printf(request, "\n%s", TEXT_UNMET_MORE);
    return page_format(page, "%s", request->str);
}

/* Joins the words of the reviewers who object, and adds a list of the items that any of them left unmarked. The
 * marks of a reviewer who marked nothing, or whose words have a list already, are skipped. Whoever approves may have
 * checked only a few, so their blank boxes are no gaps. */
const char *applications_format_requests(struct page *page, const json_t *items,
                                         const json_t *reviews)
{
    const char *request = "";
    char *met_by_all = NULL;
    FOR_EACH_IN (review, reviews) {
        const char *marks = wf_text_in(review, "marks"), *words = wf_text_in(review, "asks");
        if (!wf_flag_in(review, "objects"))
            continue;
        request = page_join(page, request, "\n\n", words);
        if (!has_marks(review) || strstr(words, TEXT_UNMET))
            continue;
        met_by_all = met_by_all ? met_by_all : (char *)page_format(page, "%s", marks);
        for (size_t n = 0; met_by_all[n]; n++)
            met_by_all[n] = is_marked(marks, n) ? met_by_all[n] : '0';
    }
    /* A list that a reviewer has worded stays as it is. */
    const char *list = applications_format_unmet(page, items, met_by_all ? met_by_all : "",
                                                 strstr(request, TEXT_UNMET) ? "" : request);
    return strstr(request, TEXT_UNMET) ? page_join(page, request, "\n\n", list) : list;
}

/* ---- the section ---- */

static void add_entries(json_t *items, const json_t *entries)
{
    json_auto_t *by_code = json_object();
    FOR_EACH_IN (item, items) {
        json_t *covering = json_array();
        wf_put(item, "covered_by", covering);
        wf_put(by_code, wf_text_in(item, "code"), json_incref(covering));
    }
    FOR_EACH_IN (entry, entries) {
        const json_t *codes = json_object_get(entry, "competencies");
        const char *name = applications_entry_name(entry);
        for (size_t n = 0; !wf_flag_in(entry, "dropped") && n < json_array_size(codes); n++)
            wf_append(json_object_get(by_code, json_string_value(json_array_get(codes, n))),
                      json_pack("{s:s s:s s:b}", "entry", wf_text_in(entry, "entry"), "name", name,
                                "is_doubted", wf_text_in(entry, "doubt")[0] != '\0'));
    }
}

static json_t *verdicts_on(const json_t *reviews, size_t index)
{
    json_t *verdicts = json_array();
    FOR_EACH_IN (review, reviews) {
        if (has_marks(review) && !wf_flag_in(review, "is_own"))
            wf_append(verdicts, json_pack("{s:s s:b}", "name", wf_text_in(review, "reviewer_name"),
                                          "is_met", is_marked(wf_text_in(review, "marks"), index)));
    }
    return verdicts;
}

static bool has_lost_details(const json_t *entries)
{
    return ANY_IN(entry, entries,
                  wf_flag_in(entry, "detailsLost") && !wf_flag_in(entry, "dropped"));
}

bool applications_add_competencies(struct page *page, json_t *file, const char *own_marks)
{
    json_t *items = applications_competencies(page);
    const char *lost = wf_text_in(list_of(page), "lost_list");
    size_t gaps = 0;
    add_entries(items, json_object_get(file, "entries"));
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_t *item = json_array_get(items, i);
        wf_put_number(item, "entries",
                      (int64_t)json_array_size(json_object_get(item, "covered_by")));
        gaps += wf_number_in(item, "entries") == 0;
        wf_put_flag(item, "is_checked", own_marks && is_marked(own_marks, i));
        wf_put_flag(item, "is_shifted", applications_has_shifted(file, item));
        wf_put(item, "verdicts", verdicts_on(json_object_get(file, "reviews"), i));
    }
    json_t *model = page_keep(
        page,
        json_pack("{s:o s:b s:b s:s}", "areas", applications_areas(items), "can_mark",
                  own_marks && !lost[0], "is_unused", gaps == json_array_size(items), "covered",
                  page_format_text(page, TEXT_COVERED,
                                   {"have", wf_number((int64_t)(json_array_size(items) - gaps))},
                                   {"all", wf_number((int64_t)json_array_size(items))})));
    wf_put_text(model, "lost_list", lost);
    wf_put_flag(model, "is_unsure", has_lost_details(json_object_get(file, "entries")));
    wf_put_text(file, "competencies_part",
                json_array_size(items) || lost[0]
                    ? page_render(page, "applications_competencies.html", model)
                    : "");
    return items != NULL;
}
