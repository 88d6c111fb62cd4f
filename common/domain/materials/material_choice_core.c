/* Chooses among the versions of a material, such as a rating form or an exam.  These functions only read the book.
 * wf_material_choose() takes the versions that fit the need (association, category, age line, and time), and picks the
 * best by rank().  A version is a shipped sample, a file, or a text that was published in the workspace.  Outside a
 * sandbox, a sample is "withheld" until the association chooses it, and the work that needs it waits. */
#include "wf_material.h"

#include <string.h>

const struct wf_material *wf_material_next(const struct wf_materials *book,
                                           enum wf_material_kind kind,
                                           const struct wf_material *const **cursor)
{
    if (!book || book->count == 0)
        return NULL;
    const struct wf_material *const *all = (const struct wf_material *const *)book->all;
    for (*cursor = *cursor ? *cursor + 1 : all; *cursor < all + book->count; ++*cursor) {
        if ((**cursor)->kind == kind)
            return **cursor;
    }
    return NULL;
}

bool wf_material_serves(const struct wf_material *material, const char *association)
{
    return !material->association[0] || strcmp(material->association, association) == 0;
}

/* Whether the set `bits`, which has room for `count` members, has this one. An empty set stands for all. */
static bool includes(unsigned bits, int index, int count)
{
    return index >= 0 && index < count && (bits == 0 || (bits >> index & 1) != 0);
}

static bool is_in_force(const struct wf_material *material, wf_time now)
{
    return material->since <= now && (material->until == 0 || now < material->until);
}

bool wf_material_fits(const struct wf_material *material, const struct wf_material_need *need)
{
    return material->origin != WF_MATERIAL_CANARY &&
           wf_material_serves(material, need->association) &&
           includes(material->categories, need->category, 16) &&
           includes(material->age_lines, need->age_line, 8) &&
           !(material->gaps[need->age_line] >> need->category & 1) &&
           is_in_force(material, need->now);
}

enum { CRITERIA = 7 };

/* The first criterion in which two versions differ decides, and the higher value wins. */
static void rank(const struct wf_material *material, wf_date on, int64_t values[static CRITERIA])
{
    bool is_published = material->origin == WF_MATERIAL_PUBLISHED;
    bool has_begun = material->from <= on;
    int fit = (material->categories ? 2 : 0) + (material->age_lines ? 1 : 0);
    values[0] = material->origin != WF_MATERIAL_SAMPLE;
    values[1] = has_begun;
    values[2] = material->association[0] != '\0';
    values[3] = is_published;
    /* Whoever publishes a version expects it to replace the earlier ones wherever it fits. */
    values[4] = is_published ? material->since : fit;
    values[5] = has_begun ? material->from : -material->from;
    values[6] = material->version;
}

static bool is_better(const struct wf_material *material, const struct wf_material *best,
                      wf_date on)
{
    int64_t its[CRITERIA], bests[CRITERIA];
    rank(material, on, its);
    rank(best, on, bests);
    for (size_t i = 0; i < CRITERIA; i++) {
        if (its[i] != bests[i])
            return its[i] > bests[i];
    }
    /* Programs load published versions in any order, but files always in the same. */
    return material->origin == WF_MATERIAL_PUBLISHED && strcmp(material->name, best->name) < 0;
}

const struct wf_material *wf_material_first(const struct wf_materials *book,
                                            enum wf_material_kind kind,
                                            const struct wf_material_need *need)
{
    const struct wf_material *best = NULL;
    FOR_EACH_MATERIAL (material, book, kind) {
        if (wf_material_fits(material, need) && (!best || is_better(material, best, need->on)))
            best = material;
    }
    return best;
}

static bool had_work(const struct wf_materials *book, const char *association)
{
    for (const char *at = book->had_work; at && *at; at += strspn(at, " ")) {
        size_t length = strcspn(at, " ");
        if (length == strlen(association) && strncmp(at, association, length) == 0)
            return true;
        at += length;
    }
    return false;
}

bool wf_material_is_withheld(const struct wf_materials *book, const struct wf_material *material,
                             const char *association, wf_time now)
{
    if (!material || material->origin != WF_MATERIAL_SAMPLE || !book->withholds_samples ||
        had_work(book, association))
        return false;
    /* Choosing a sample publishes a copy under another name, and essays may still name the original. */
    FOR_EACH_MATERIAL (copy, book, material->kind) {
        if (copy->origin == WF_MATERIAL_PUBLISHED && copy->sample == material->sample &&
            wf_material_serves(copy, association) && is_in_force(copy, now))
            return false;
    }
    return true;
}

bool wf_material_is_awaited(const struct wf_materials *book, enum wf_material_kind kind,
                            const struct wf_material_need *need)
{
    return book && book->withholds_samples &&
           wf_material_is_withheld(book, wf_material_first(book, kind, need), need->association,
                                   need->now);
}

const struct wf_material *wf_material_choose(const struct wf_materials *book,
                                             enum wf_material_kind kind,
                                             const struct wf_material_need *need)
{
    const struct wf_material *first = wf_material_first(book, kind, need);
    return wf_material_is_withheld(book, first, need->association, need->now) ? NULL : first;
}

bool wf_material_is_offered(const struct wf_materials *book, const struct wf_material *material,
                            const struct wf_material_need *need)
{
    if (!wf_material_fits(material, need) ||
        wf_material_is_withheld(book, material, need->association, need->now))
        return false;
    return material->origin != WF_MATERIAL_SAMPLE ||
           wf_material_first(book, material->kind, need)->origin == WF_MATERIAL_SAMPLE;
}

const struct wf_material *wf_material_named(const struct wf_materials *book,
                                            enum wf_material_kind kind, const char *name,
                                            int32_t version)
{
    FOR_EACH_MATERIAL (material, book, kind) {
        if (material->version == version && strcmp(material->name, name) == 0)
            return material;
    }
    return NULL;
}

int wf_material_number(const struct wf_materials *book, const struct wf_material *material)
{
    int number = 0;
    FOR_EACH_MATERIAL (other, book, material->kind) {
        bool is_later = other->since != material->since ? other->since > material->since
                                                        : strcmp(other->name, material->name) < 0;
        number +=
            other->origin == WF_MATERIAL_PUBLISHED && !is_later &&
            strcmp(other->association, material->association) == 0 &&
            (material->kind != WF_MATERIAL_EXAM || strcmp(other->title, material->title) == 0);
    }
    return number;
}

const void *wf_material_in(const struct wf_material *material, const char *locale)
{
    return material->spanish && strncmp(locale, "es", 2) == 0 ? material->spanish : material->body;
}

const char *wf_material_kind_code(enum wf_material_kind kind)
{
    static const char codes[WF_MATERIAL_KINDS][16] = {"ethics", "agreement", "competencies",
                                                      "rating", "exam"};
    return codes[kind];
}

enum wf_material_kind wf_material_kind_of(const char *id)
{
    size_t length = strcspn(id, "-");
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        const char *code = wf_material_kind_code(kind);
        if (strlen(code) == length && strncmp(code, id, length) == 0)
            return kind;
    }
    return WF_MATERIAL_KINDS;
}
