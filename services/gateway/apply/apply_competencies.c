/* The pages on which an applicant says which of their entries (education, work, training, supervision) show each
 * competency.  They go through one area of competencies at a time, or through one competency (an "item") at a time,
 * and check a box for each entry that shows it.  The codes of competencies are stored on the entries, so saving
 * sends each changed entry to intake again with its new list.  apply_competencies() chooses the page. */
#include "apply_trainings.h"
#include "wf_competencies.h"
#include "wf_locale.h"

#include "apply_texts.def"

enum { UNPICKED_MAX = 5 }; /* entries; with so few, picking them first would only add a page */

json_t *apply_add_competencies(struct visit *visit, bool is_counted)
{
    const json_t *list =
        apply_part(visit, json_pack("{s:s s:b}", "part", "competencies", "counted", is_counted));
    json_t *items = page_keep(visit->page, json_deep_copy(json_object_get(list, "items")));
    json_t *gaps = json_array();
    FOR_EACH_IN (item, items) {
        bool is_covered = wf_number_in(item, "entries") > 0;
        wf_put_flag(item, "is_covered", is_covered);
        if (!is_covered)
            wf_append(gaps, json_incref(item));
    }
    size_t total = json_array_size(items), lacking = json_array_size(gaps);
    bool is_unsure = wf_number_in(list, "entriesLost") > 0;
    wf_put(visit->model, "areas", wf_competencies_areas(items));
    wf_put(visit->model, "gaps", gaps);
    wf_put_flag(visit->model, "has_gaps", lacking > 0 && !is_unsure);
    wf_put_flag(visit->model, "is_sample", wf_flag_in(list, "is_sample"));
    wf_put_flag(visit->model, "is_unsure", is_unsure);
    wf_put_number(visit->model, "total", (int64_t)total);
    wf_put_number(visit->model, "covered", (int64_t)(total - lacking));
    return items;
}

static bool covers(const json_t *entry, const char *code)
{
    return wf_array_has(json_object_get(entry, "competencies"), code) &&
           !wf_flag_in(entry, "dropped");
}

/* An event replaces all details of its entry, so an entry whose details cannot be read is left alone. */
static bool can_change(const json_t *entry)
{
    return entry && !wf_flag_in(entry, "dropped") && !wf_flag_in(entry, "detailsLost");
}

/* ---- saving ---- */

/* Sends the entry as it is now, with other competencies.  Without "replaces", intake refuses figures that have changed
 * meanwhile, and keeps a degree's transcript official.  Only the removal of an entry's last detail needs that flag. */
static bool send_codes(struct visit *visit, const json_t *entry, json_t *codes)
{
    json_t *data = apply_entry_data(entry);
    wf_put_flag(data, "replaces", json_array_size(codes) == 0 && !wf_text_in(entry, "title")[0]);
    wf_put(data, "competencies", json_incref(codes));
    /* The number comes from the ID, since the entry may have another index in the list when the form is sent again. */
    return apply_act(visit, (struct page_call){.message = apply_message_of(entry),
                                               .data = data,
                                               .number = g_str_hash(wf_text_in(entry, "entryId"))});
}

/* The form's list `name` for one competency.  Those of an area's page end in the competency's code. */
static const json_t *boxes_of(struct page *page, const char *name, const json_t *item)
{
    return page_fields(page, page_field(page, "area")[0]
                                 ? page_format(page, "%s-%s", name, wf_text_in(item, "code"))
                                 : name);
}

/* The entry's new list of competency codes, or NULL if it needs no change.  The form lists in "entry" the boxes that
 * are checked now, and in "was" those that were checked when it was drawn.  A box is saved only if it differs from
 * both "was" and the stored entry, so an older tab undoes nothing. */
static json_t *codes_wanted(struct page *page, const json_t *entry, const json_t *items)
{
    const char *id = wf_text_in(entry, "entryId");
    const json_t *had = json_object_get(entry, "competencies");
    json_auto_t *changed = THOSE_IN(item, items,
                                    wf_array_has(boxes_of(page, "entry", item), id) !=
                                            wf_array_has(boxes_of(page, "was", item), id) &&
                                        wf_array_has(boxes_of(page, "entry", item), id) !=
                                            covers(entry, wf_text_in(item, "code")));
    if (json_array_size(changed) == 0)
        return NULL;
    json_t *codes = THOSE_IN(code, had, !wf_array_find(changed, "code", json_string_value(code)));
    FOR_EACH_IN (item, changed) {
        if (!covers(entry, wf_text_in(item, "code")))
            (void)json_array_append(codes, json_object_get(item, "code"));
    }
    return codes;
}

/* False unless all changes are saved. */
static bool save(struct visit *visit, const json_t *entries, const json_t *items)
{
    bool is_saved = true;
    FOR_EACH_IN (entry, entries) {
        json_auto_t *codes = can_change(entry) ? codes_wanted(visit->page, entry, items) : NULL;
        is_saved &= !codes || send_codes(visit, entry, codes);
    }
    return is_saved;
}

/* Saves the form, and leads to the "item" or "area" `next`, or with "" to the task list. */
static void save_and_go_on(struct visit *visit, const json_t *entries, const json_t *items,
                           const char *kind, const char *next)
{
    const char *sentence = next[0] ? NULL : TEXT_COMPETENCIES_SAVED;
    FOR_EACH_IN (item, items) {
        const json_t *checked = boxes_of(visit->page, "entry", item);
        if (ANY_IN(id, checked,
                   !can_change(wf_array_find(entries, "entryId", json_string_value(id)))))
            sentence = TEXT_CHECKED_IS_REMOVED;
    }
    if (save(visit, entries, items))
        apply_done(visit,
                   next[0] ? page_format(visit->page, "/competencies?%s=%s", kind, next)
                           : "?after=competencies",
                   sentence);
}

/* ---- showing ---- */

static int latest_first(const void *one, const void *other)
{
    return strcmp(wf_text_in(*(json_t *const *)other, "completedOn"),
                  wf_text_in(*(json_t *const *)one, "completedOn"));
}

static void add_box(json_t *groups, const char *title, json_t *entry, const char *line)
{
    if (!wf_array_find(groups, "group_title", title))
        wf_append(groups, json_pack("{s:s s:[]}", "group_title", title, "boxes"));
    wf_put_text(entry, "line", line);
    wf_append(json_object_get(wf_array_find(groups, "group_title", title), "boxes"),
              json_incref(entry));
}

/* The few entries of other kinds come first, and then the trainings by year. */
static json_t *groups_of(struct visit *visit, const json_t *entries)
{
    struct page *page = visit->page;
    g_autoptr(GPtrArray) trainings = g_ptr_array_new();
    json_t *groups = json_array();
    FOR_EACH_IN (entry, entries) {
        if (can_change(entry) && apply_message_of(entry) == WF_MESSAGE_TRAINING_ADDED)
            g_ptr_array_add(trainings, entry);
        else if (can_change(entry))
            add_box(groups, apply_in(visit, TEXT_OTHER_ENTRIES), entry, wf_text_in(entry, "text"));
    }
    g_ptr_array_sort(trainings, latest_first);
    for (guint i = 0; i < trainings->len; i++) {
        json_t *entry = trainings->pdata[i];
        wf_date day = WF_NO_DATE;
        bool is_dated = wf_date_parse(wf_text_in(entry, "completedOn"), &day);
        add_box(groups,
                page_format(page, "%s %.4s", apply_in(visit, TEXT_TASK_TRAINING),
                            wf_text_in(entry, "completedOn")),
                entry,
                page_format(page, "%s · %s", is_dated ? wf_month(page->web.locale, day) : "",
                            apply_hours_words(visit, wf_number_in(entry, "hoursHundredths"))));
    }
    return groups;
}

/* Lists the member `name` of each entry that covers the competency, or its "text" (its figures in words) if that
 * member is empty. */
static json_t *covering(const json_t *entries, const char *code, const char *name)
{
    json_t *list = json_array();
    FOR_EACH_IN (entry, entries) {
        if (covers(entry, code))
            wf_append(list,
                      json_string(wf_text_in(entry, wf_text_in(entry, name)[0] ? name : "text")));
    }
    return list;
}

static void serve_one(struct visit *visit, const json_t *entries, json_t *items, size_t index)
{
    struct page *page = visit->page;
    json_t *model = visit->model, *item = json_array_get(items, index);
    const char *code = wf_text_in(item, "code");
    if (!page->web.has_form) {
        wf_put(page->web.fields, "entry", covering(entries, code, "entryId"));
        wf_put(page->web.fields, "was", covering(entries, code, "entryId"));
    } else if (page->web.is_post) {
        save_and_go_on(visit, entries, page_keep(page, json_pack("[O]", item)), "item",
                       wf_text_in(json_array_get(items, index + 1), "code"));
    }
    wf_put_flag(item, "is_here", true);
    wf_put(model, "track", json_incref(items));
    wf_put(model, "competency", json_incref(item));
    wf_put(model, "before", index ? json_incref(json_array_get(items, index - 1)) : NULL);
    wf_put_text(model, "after", wf_text_in(json_array_get(items, index + 1), "code"));
    wf_put_number(model, "place", (int64_t)index + 1);
    wf_put(model, "was", json_copy(page_fields(page, "was")));
    wf_put(model, "groups", groups_of(visit, entries));
    wf_put_flag(model, "has_boxes", ANY_IN(entry, entries, can_change(entry)));
    apply_show(visit, "apply_competency.html",
               page_format_text(page, apply_in(visit, TEXT_COMPETENCY_PLACE),
                                {"place", wf_number((int64_t)index + 1)},
                                {"total", wf_number(wf_number_in(model, "total"))}));
}

static bool covers_any(const json_t *entry, const json_t *items)
{
    return ANY_IN(item, items, covers(entry, wf_text_in(item, "code")));
}

/* Each competency of the area gets a box for each entry that is picked, or that already names one of them. */
static void add_picked(struct visit *visit, const json_t *entries, const json_t *items,
                       bool takes_all)
{
    struct page *page = visit->page;
    json_t *picked = THOSE_IN(
        one, entries,
        can_change(one) && (takes_all || covers_any(one, items) ||
                            wf_array_has(page_fields(page, "pick"), wf_text_in(one, "entryId"))));
    FOR_EACH_IN (item, items) {
        const char *code = wf_text_in(item, "code");
        if (!page_field(page, "save")[0] && !page_field(page, "has-picked")[0]) {
            wf_put(page->web.fields, page_format(page, "entry-%s", code),
                   covering(entries, code, "entryId"));
            wf_put(page->web.fields, page_format(page, "was-%s", code),
                   covering(entries, code, "entryId"));
        }
        wf_put(item, "was", json_copy((json_t *)boxes_of(page, "was", item)));
    }
    wf_put(visit->model, "picked", picked);
}

/* An area takes two steps: picking the entries that bear on it, which saves nothing, and checking its competencies. */
static void serve_area(struct visit *visit, const json_t *entries, const json_t *areas,
                       size_t index)
{
    struct page *page = visit->page;
    json_t *model = visit->model, *area = json_array_get(areas, index),
           *items = json_object_get(area, "items");
    const char *next = wf_text_in(json_array_get(areas, index + 1), "area");
    bool are_few = SUM_IN(one, entries, can_change(one)) <= UNPICKED_MAX;
    if (page->web.is_post && page_field(page, "save")[0])
        save_and_go_on(visit, entries, items, "area", next);
    wf_put(model, "groups", groups_of(visit, entries));
    bool has_picked = page->web.is_post || are_few || page_field(page, "has-picked")[0];
    if (has_picked) {
        add_picked(visit, entries, items, are_few);
    } else if (!page->web.has_form) {
        json_t *picks = json_array();
        FOR_EACH_IN (one, entries) {
            if (covers_any(one, items))
                (void)json_array_append(picks, json_object_get(one, "entryId"));
        }
        wf_put(page->web.fields, "pick", picks);
    }
    wf_put_flag(model, "is_picking", !has_picked);
    wf_put_flag(model, "can_pick", !are_few);
    wf_put(model, "this_area", json_incref(area));
    wf_put_text(model, "next_area", next);
    wf_put_number(model, "place", (int64_t)index + 1);
    wf_put_number(model, "area_count", (int64_t)json_array_size(areas));
    apply_show(visit, "apply_area.html", wf_text_in(area, "area_title"));
}

/* Without an area or an item, or once the application is submitted, the page lists all competencies. */
void apply_competencies(struct page *page)
{
    struct visit visit;
    if (!(page->web.is_post ? apply_open_draft : apply_open_file)(page, &visit))
        return;
    json_t *items = apply_add_competencies(&visit, true);
    const json_t *entries = apply_all_entries(&visit);
    if (!entries)
        return;
    apply_add_section(&visit, "competencies");
    const json_t *areas = json_object_get(visit.model, "areas");
    for (size_t i = 0; wf_required_flag(visit.model, "can_edit") && i < json_array_size(areas);
         i++) {
        if (strcmp(wf_text_in(json_array_get(areas, i), "area"), page_field(page, "area")) == 0) {
            serve_area(&visit, entries, areas, i);
            return;
        }
    }
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char *code = wf_text_in(json_array_get(items, i), "code");
        if (wf_required_flag(visit.model, "can_edit") &&
            strcmp(code, page_field(page, "item")) == 0) {
            serve_one(&visit, entries, items, i);
            return;
        }
        wf_put(json_array_get(items, i), "by", covering(entries, code, "name"));
    }
    wf_put_text(visit.model, "gap_area",
                wf_text_in(json_array_get(json_object_get(visit.model, "gaps"), 0), "area"));
    if (page->web.is_post)
        page_problem(page, NULL, TEXT_COMPETENCY_GONE);
    apply_show(&visit, "apply_competencies.html", TEXT_TASK_COMPETENCIES);
}
