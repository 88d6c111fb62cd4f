/* Finds a translation that may have gone stale: a draft that changes a field in one language and leaves it in the other.
 * It compares what was typed, because the generated Spanish text has codes that are made from the English words. */
#include "materials.h"

#include "wf_outline.h"

#include "materials_texts.def"

/* Each field with its translation.  The main text comes first. */
static const struct wf_value pairs[] = {
    {"outline", "spanish"}, {"scale", "spanishScale"}, {"title", "spanishTitle"}};

/* A file's fields have never been prepared, and a version's may have been prepared by other rules. */
static const json_t *prepared(struct page *page, const struct materials_version *version)
{
    json_t *typed = materials_typed(page, version);
    wf_outline_prepare(version->kind, typed);
    return typed;
}

static const char *without_spaces(struct page *page, const char *text)
{
    g_auto(GStrv) words = g_strsplit_set(text, " \t\r\n", -1);
    return page_own(page, g_strjoinv("", words));
}

static bool differs(struct page *page, const json_t *now, const json_t *before, const char *field)
{
    return strcmp(without_spaces(page, wf_text_in(now, field)),
                  without_spaces(page, wf_text_in(before, field))) != 0;
}

/* Compares the first `count` pairs with those of the version `key`. */
static const char *compare(struct page *page, const struct materials_version *draft,
                           const char *key, size_t count)
{
    struct materials_version earlier;
    if (!materials_open_other(page, draft, key, &earlier) || !earlier.spanish[0])
        return NULL;
    const json_t *now = prepared(page, draft), *before = prepared(page, &earlier);
    for (const struct wf_value *pair = pairs; pair < pairs + count; pair++) {
        bool has_new_english = differs(page, now, before, pair->name);
        if (wf_text_in(now, pair->value)[0] && wf_text_in(before, pair->value)[0] &&
            has_new_english != differs(page, now, before, pair->value))
            return page_format_text(
                page, has_new_english ? TEXT_ONLY_ENGLISH : TEXT_ONLY_SPANISH,
                {"title", earlier.title[0] ? earlier.title : materials_kind_name(draft->kind)});
    }
    return NULL;
}

const char *materials_lone_change(struct page *page, const struct materials_version *draft,
                                  const json_t *replaced)
{
    if (!draft->is_draft || !draft->spanish[0])
        return NULL;
    const char *source = wf_text_in(materials_typed(page, draft), "startedFrom");
    const char *sentence = compare(page, draft, source, G_N_ELEMENTS(pairs));
    /* Unrelated versions often share a title or a scale, so only their main texts are compared. */
    FOR_EACH_IN (row, replaced) {
        if (!sentence)
            sentence = compare(page, draft, wf_text_in(row, "key"), 1);
    }
    return sentence;
}
