/* The list: for each kind, what is in use, the drafts, and the other versions. */
#include "materials.h"

#include "samples/samples.h"

#include "materials_texts.def"

enum { USED_SHOWN = 16 /* one for each category and age line */, DRAFTS_SHOWN = 3 };

static json_t *draft_row(struct page *page, const json_t *draft)
{
    const char *title = wf_text_in(draft, "title");
    wf_time saved = wf_number_in(draft, "savedAt");
    json_t *row =
        json_pack("{ss sb}", "title", title[0] ? title : TEXT_UNTITLED, "is_unpublished", true);
    wf_put_text(row, "url", staff_url(page, "/materials/%s", wf_text_in(draft, "id")));
    wf_put_formatted(row, "history", TEXT_SAVED_ON, {"date", staff_day_of(page, saved)},
                     {"time", staff_clock(page, saved)});
    wf_put_number(row, "age", page->web.now - saved);
    return row;
}

/* The newest come first, and all after `shown` are folded. */
static void add_group(struct page *page, json_t *model, const json_t *rows, size_t shown,
                      const char *fold)
{
    json_t *group = json_object();
    json_t *first = staff_put_list(group, "shown"), *rest = staff_put_list(group, "folded");
    const json_t *sorted = staff_sorted(page, rows, "age");
    FOR_EACH_IN (row, sorted)
        wf_append(json_array_size(first) < shown ? first : rest, json_incref(row));
    wf_put_text(group, "fold", page_format(page, "%s (%zu)", fold, json_array_size(rest)));
    wf_append(staff_list_in(model, "groups"), group);
}

static json_t *section_of(struct page *page, const struct materials_catalog *catalog,
                          enum wf_material_kind kind)
{
    const struct wf_materials *book = &catalog->book;
    struct materials_usage usage = materials_usage(page, book, kind);
    json_auto_t *used = json_array(), *drafts = json_array(), *others = json_array();
    json_t *model = materials_kind_model(page, kind);
    FOR_EACH_MATERIAL (head, book, kind) {
        json_t *row = materials_status_row(page, book, &usage, head);
        wf_append(wf_flag_in(row, "is_used") ? used : others, row);
    }
    FOR_EACH_IN (draft, catalog->drafts) {
        if (staff_is(draft, "kind", wf_material_kind_code(kind)))
            wf_append(drafts, draft_row(page, draft));
    }
    add_group(page, model, used, USED_SHOWN, TEXT_MORE_IN_USE);
    add_group(page, model, drafts, DRAFTS_SHOWN, TEXT_OLDER_DRAFTS);
    add_group(page, model, others, 0, TEXT_NOT_IN_USE);
    wf_put_text(
        model, "unserved",
        materials_audience_names(page, &usage, materials_audiences(page, book, &usage, NULL)));
    wf_put_flag(model, "is_needed", usage.needed != 0);
    wf_put_flag(model, "has_only_titles",
                kind == WF_MATERIAL_EXAM && page->role != STAFF_CHIEF_READER);
    return model;
}

void materials_list(struct page *page)
{
    struct materials_catalog catalog;
    bool is_chief = page->role == STAFF_CHIEF_READER;
    const json_t *chiefs =
        page->policy && !is_chief ? staff_colleagues(page, STAFF_CHIEF_READER) : NULL;
    if (!materials_ask_catalog(page, &catalog))
        return;
    json_t *model =
        json_pack("{sb sb sb}", "narrow", true, "is_for_all", !page->policy, "is_chief", is_chief);
    const char *names = "";
    FOR_EACH_IN (chief, chiefs)
        names = page_join(page, names, ", ", wf_text_in(chief, "name"));
    wf_put_text(model, "chiefs", names);
    wf_put_flag(model, "waits", wf_flag_in(samples_ask(page), "waits"));
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        if (!is_chief || kind == WF_MATERIAL_EXAM)
            wf_append(staff_list_in(model, "kinds"), section_of(page, &catalog, kind));
    }
    page_show(page, "materials_list.html", TEXT_MATERIALS, model);
}
