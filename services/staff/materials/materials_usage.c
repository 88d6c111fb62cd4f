/* Works out which version of a material each category gets, as wf_material_choose() decides it for the programs.  An
 * "audience" is a category with an age line, numbered category * WF_AGE_LINES + age_line, and a set of audiences is a
 * mask of those bits.  Exams go by category alone (age line 0), and the Code of Ethics and the agreement have the one
 * audience 0. */
#include "materials.h"

#include "wf_labels.h"

#include "materials_texts.def"

static uint32_t bit_of(int category, int age_line)
{
    return 1u << (category * WF_AGE_LINES + age_line);
}

uint32_t materials_audiences_of(int category)
{
    return bit_of(category, 0) | bit_of(category, 1) | bit_of(category, 2);
}

static uint32_t needed_by(const struct wf_edition *edition, enum wf_material_kind kind)
{
    uint32_t needed = 0;
    for (int category = 1; category < WF_CATEGORIES; category++) {
        for (int line = 1; line < WF_AGE_LINES; line++) {
            if (!wf_policy_offers(edition, category, line))
                continue;
            if (kind != WF_MATERIAL_EXAM)
                needed |= bit_of(category, line);
            else if (edition->categories[category].exam)
                needed |= bit_of(category, 0);
        }
    }
    return needed;
}

static uint32_t needed_here(const struct page *page, enum wf_material_kind kind)
{
    uint32_t needed = 0;
    if (kind == WF_MATERIAL_ETHICS || kind == WF_MATERIAL_AGREEMENT)
        return bit_of(0, 0);
    if (page->policy)
        return needed_by(staff_edition(page), kind);
    for (int i = 0; i < page->book->count; i++)
        needed |= needed_by(wf_policy_edition(&page->book->associations[i], page->today), kind);
    return needed;
}

wf_time materials_soon(const struct page *page)
{
    return page->web.now + WF_HOUR;
}

struct wf_material_need materials_need(const struct page *page, int audience)
{
    return (struct wf_material_need){.association = page->policy ? page->association : "",
                                     .category = audience / WF_AGE_LINES,
                                     .age_line = audience % WF_AGE_LINES,
                                     .on = page->today,
                                     .now = materials_soon(page)};
}

struct materials_usage materials_usage(const struct page *page, const struct wf_materials *book,
                                       enum wf_material_kind kind)
{
    struct materials_usage usage = {.needed = needed_here(page, kind)};
    for (int i = 0; i < MATERIALS_AUDIENCES; i++) {
        struct wf_material_need need = materials_need(page, i);
        if (usage.needed >> i & 1)
            usage.chosen[i] = wf_material_choose(book, kind, &need);
    }
    return usage;
}

uint32_t materials_audiences(const struct page *page, const struct wf_materials *book,
                             const struct materials_usage *usage, const struct wf_material *head)
{
    uint32_t audiences = 0;
    for (int i = 0; i < MATERIALS_AUDIENCES; i++) {
        struct wf_material_need need = materials_need(page, i);
        /* A category can have several exams, among which the registrar chooses. */
        if (usage->chosen[i] == head ||
            (head && head->kind == WF_MATERIAL_EXAM && wf_material_is_offered(book, head, &need)))
            audiences |= 1u << i;
    }
    return audiences & usage->needed;
}

const char *materials_category_name(const struct page *page, int category, int age_line)
{
    const char *title =
        wf_category_title(page->policy ? staff_edition(page) : NULL, category, age_line);
    return title[0] ? title : wf_label("category", wf_category_code(category), "");
}

/* Gives an exam's audiences the age lines in which their categories are offered, or both if there is none. */
static uint32_t with_age_lines(const struct page *page, uint32_t audiences)
{
    uint32_t offered = needed_here(page, WF_MATERIAL_COMPETENCIES);
    for (int category = 1; category < WF_CATEGORIES; category++) {
        uint32_t lines = materials_audiences_of(category);
        if (audiences & bit_of(category, 0))
            audiences |= offered & lines ? offered & lines : lines;
    }
    return audiences;
}

const char *materials_audience_names(struct page *page, const struct materials_usage *usage,
                                     uint32_t audiences)
{
    size_t count = 0;
    struct wf_buffer list = {0};
    for (int category = 1; category < WF_CATEGORIES; category++)
        count += (audiences & materials_audiences_of(category)) != 0;
    if (count > 1 && audiences == usage->needed)
        return TEXT_ALL_CATEGORIES;
    wf_category_format_short(page->policy ? staff_edition(page) : NULL,
                             with_age_lines(page, audiences), with_age_lines(page, usage->needed),
                             &list);
    return page_own_buffer(page, &list);
}

const char *materials_unexamined(struct page *page, const struct wf_material *exam)
{
    struct materials_usage usage = {.needed = needed_here(page, WF_MATERIAL_EXAM)};
    uint32_t audiences = 0;
    for (int category = 1; category < WF_CATEGORIES; category++)
        audiences |= exam->categories >> category & 1 ? bit_of(category, 0) : 0;
    return materials_audience_names(page, &usage, audiences & ~usage.needed);
}

bool materials_would_displace(const struct page *page, const struct materials_usage *usage,
                              const struct wf_material *sample)
{
    const struct wf_materials alone = {.all = (struct wf_material **)&sample, .count = 1};
    struct materials_usage its = materials_usage(page, &alone, sample->kind);
    for (int i = 0; i < MATERIALS_AUDIENCES && sample->kind != WF_MATERIAL_EXAM; i++) {
        if (its.chosen[i] && usage->chosen[i] && usage->chosen[i]->origin != WF_MATERIAL_SAMPLE)
            return true;
    }
    return false;
}
