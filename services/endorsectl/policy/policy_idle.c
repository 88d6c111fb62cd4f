/* Finds the values in policy files that have no effect, for the warnings of `endorsectl policy check`.  policy_idle.def
 * lists two kinds: keys of which only certain values work, and keys that another key makes ineffective.  It is included
 * three times: for a function for each condition, and for a table of each kind. */
#include "policy_authoring.h"
#include "policy_layers.h"
#include "policy_words.h"

#include <glib.h>

#define WF_POLICY_IDLE(key, condition, why)                                                        \
    static bool idle_##key(const struct wf_edition *edition,                                       \
                           const struct wf_category_policy *category)                              \
    {                                                                                              \
        (void)edition;                                                                             \
        (void)category;                                                                            \
        return condition;                                                                          \
    }
#include "policy_idle.def"

static const struct {
    const char *key, *words, *why;
} only[] = {
#define WF_POLICY_ONLY(key, words, why) {#key, words, why},
#include "policy_idle.def"
};

static const struct {
    const char *key, *why;
    bool (*is_idle)(const struct wf_edition *edition, const struct wf_category_policy *category);
} idle[] = {
#define WF_POLICY_IDLE(key, condition, why) {#key, why, idle_##key},
#include "policy_idle.def"
};

struct file_check {
    const struct wf_policy_source *source;
    const struct wf_association *association; /* NULL: network.conf, which must give every key */
    wf_policy_idle_f *each;
    void *context;
};

static void report_idle(const struct file_check *check, cfg_t *section, const char *key,
                        const char *why)
{
    check->each(check->context, check->source->name,
                wf_policy_source_line(check->source, section, key), key, why);
}

static bool is_word(const char *words, const char *value)
{
    g_auto(GStrv) list = g_strsplit(words, "|", -1);
    return g_strv_contains((const char *const *)list, value);
}

static void check_only(const struct file_check *check, cfg_t *section)
{
    for (size_t i = 0; i < sizeof only / sizeof only[0]; i++) {
        if (wf_policy_gives(section, only[i].key) &&
            !is_word(only[i].words, cfg_getstr(section, only[i].key)))
            report_idle(check, section, only[i].key, only[i].why);
    }
}

/* In the section "every", a value is idle only if it is idle for all categories. */
static bool is_idle(size_t row, const struct wf_edition *edition, int category)
{
    bool all = true;
    if (category > 0)
        return idle[row].is_idle(edition, &edition->categories[category]);
    for (int c = 1; c < WF_CATEGORIES; c++)
        all = all && idle[row].is_idle(edition, &edition->categories[c]);
    return all;
}

static void check_section(const struct file_check *check, cfg_t *section, wf_date from,
                          int category)
{
    check_only(check, section);
    for (size_t i = 0; check->association != NULL && i < sizeof idle / sizeof idle[0]; i++) {
        if (wf_policy_gives(section, idle[i].key) &&
            is_idle(i, wf_policy_edition(check->association, from), category))
            report_idle(check, section, idle[i].key, idle[i].why);
    }
}

static void check_file(const struct file_check *check)
{
    cfg_t *file = check->source->file;
    for (guint i = 0; i < check->source->skipped->len; i++) {
        const struct wf_policy_skipped *one =
            &g_array_index(check->source->skipped, struct wf_policy_skipped, i);
        check->each(check->context, check->source->name, one->line, one->key,
                    "new_keys lists it, but this version of Endorse does not know it");
    }
    for (unsigned i = 0; i < cfg_size(file, "association"); i++)
        check_only(check, cfg_getnsec(file, "association", i));
    for (unsigned i = 0; i < cfg_size(file, "edition"); i++) {
        cfg_t *edition = cfg_getnsec(file, "edition", i);
        wf_date from = wf_policy_edition_date(edition);
        check_section(check, edition, from, 0);
        for (unsigned c = 0; c < cfg_size(edition, "category"); c++) {
            cfg_t *category = cfg_getnsec(edition, "category", c);
            check_section(check, category, from, wf_policy_category_find(cfg_title(category)));
        }
    }
}

void wf_policy_idle(const struct wf_policy_files *files, wf_policy_idle_f *each, void *context)
{
    struct file_check check = {.source = &files->network, .each = each, .context = context};
    check_file(&check);
    for (int32_t i = 0; i < files->book.count; i++) {
        check.source = &files->own[i];
        check.association = &files->book.associations[i];
        check_file(&check);
    }
}
