/* Lists an association's rules for people to read, as "figures": each value in words, with the file and line that set
 * it and the source that the line's comment names.  It reads the parsed files, since the policy book that decides keeps
 * no origins; a test checks that the two match.  A fee that was changed in the workspace replaces the file's.
 * wf_policy_unsourced() lists the figures that neither cite a source nor say "assumed". */
#include "policy_layers.h"
#include "policy_plain.h"
#include "wf_fees.h"
#include "wf_format_text.h"

#include <string.h>

struct walk {
    const struct wf_policy_files *files;
    const struct wf_policy_source *own;
    const struct wf_association *association; /* NULL: only what the files say */
    const char *currency;
    wf_date on;
    wf_policy_figure_f *each;
    void *context;
};

void wf_policy_files_amend(struct wf_policy_files *files, const char *association,
                           const struct wf_fees *fees)
{
    const struct wf_association *found = wf_policy_association(&files->book, association);
    if (found != NULL)
        files->book.associations[found - files->book.associations].fees = *fees;
}

/* Replaces the figure of a fee with the amount that was set in the workspace, if there is one. */
static void amend(const struct walk *walk, struct wf_policy_figure *figure)
{
    enum wf_fee_kind kind = wf_fee_of_key(figure->key);
    if (kind == 0 || walk->association == NULL)
        return;
    struct wf_fee_case fee_case =
        wf_fee_case_on(walk->association, &walk->association->fees, kind, walk->on);
    struct wf_fee fee = wf_fee_of(&fee_case, kind, figure->category);
    if (fee.by == NULL)
        return;
    figure->file = "";
    figure->line = 0;
    wf_date_format(fee.by->from, figure->edition);
    (void)g_snprintf(figure->value, sizeof figure->value, "%s %.*f", fee.by->currency,
                     fee.minor % 100 ? 2 : 0, (double)fee.minor / 100);
    (void)g_snprintf(figure->source, sizeof figure->source, "set in the workspace; change %d",
                     fee.by->number);
}

static void report_figure(const struct walk *walk, const struct wf_policy_source *source,
                          cfg_t *section, const char *edition, const struct wf_policy_key *key,
                          int category)
{
    struct wf_policy_figure figure = {.key = key->name,
                                      .words = wf_policy_plain_key(key->name),
                                      .category = category,
                                      .is_association = edition[0] == '\0',
                                      .file = source->name,
                                      .line = wf_policy_source_line(source, section, key->name)};
    wf_policy_plain_whole(key->name, figure.whole, sizeof figure.whole);
    (void)g_strlcpy(figure.edition, edition, sizeof figure.edition);
    if (figure.line == 0)
        (void)g_strlcpy(
            figure.source,
            wf_policy_key_is_optional(key) ? "" : "assumed: the file is older than this rule",
            sizeof figure.source);
    else
        wf_policy_source_comment(source, figure.line, figure.source, sizeof figure.source);
    wf_policy_plain_value(key, cfg_getopt(section, key->name), walk->currency, figure.value,
                          sizeof figure.value);
    amend(walk, &figure);
    walk->each(walk->context, &figure);
}

static bool report_if_set(const struct walk *walk, const struct wf_policy_source *source,
                          const struct wf_policy_key *key, int category)
{
    cfg_t *edition = NULL;
    cfg_t *section =
        wf_policy_section_setting(source->file, walk->on, category, key->name, &edition);
    if (section != NULL)
        report_figure(walk, source, section, cfg_title(edition), key, category);
    return section != NULL;
}

static void report_keys(const struct walk *walk, const struct wf_policy_keys *keys, int category)
{
    for (size_t i = 0; i < keys->count; i++) {
        if (!report_if_set(walk, walk->own, &keys->rows[i], category))
            (void)report_if_set(walk, &walk->files->network, &keys->rows[i], category);
    }
}

int wf_policy_figures(const struct wf_policy_files *files, const char *association, wf_date on,
                      wf_policy_figure_f *each, void *context, struct wf_error *error)
{
    const struct wf_association *found = wf_policy_association(&files->book, association);
    if (found == NULL)
        return wf_fail(error, WF_NOT_FOUND, "there is no association %s", association);
    const struct wf_edition *edition = wf_policy_edition(found, on);
    struct walk walk = {.files = files,
                        .own = &files->own[found - files->book.associations],
                        .association = found,
                        .currency = edition->currency,
                        .on = edition->from > on ? edition->from : on,
                        .each = each,
                        .context = context};
    cfg_t *section = cfg_getnsec(walk.own->file, "association", 0);
    for (size_t i = 0; i < wf_association_keys.count; i++)
        report_figure(&walk, walk.own, section, "", &wf_association_keys.rows[i], 0);
    report_keys(&walk, &wf_edition_keys, 0);
    for (int c = 1; c < WF_CATEGORIES; c++)
        report_keys(&walk, &wf_category_keys, c);
    return 0;
}

/* ---- what has no source ---- */

/* Names need no source. */
static bool is_a_name(const char *key)
{
    return strcmp(key, "name") == 0 || strcmp(key, "label") == 0;
}

static void only_unsourced(void *context, const struct wf_policy_figure *figure)
{
    const struct walk *walk = context;
    bool sourced = is_a_name(figure->key) || strchr(figure->source, '[') != NULL ||
                   strstr(figure->source, "assumed") != NULL;
    if (!sourced)
        walk->each(walk->context, figure);
}

static void section_unsourced(struct walk *walk, const struct wf_policy_source *source,
                              cfg_t *section, const char *edition,
                              const struct wf_policy_keys *keys)
{
    int category = keys == &wf_category_keys ? wf_policy_category_find(cfg_title(section)) : 0;
    struct walk inner = *walk;
    inner.each = only_unsourced;
    inner.context = walk;
    for (size_t i = 0; i < keys->count; i++) {
        if (wf_policy_gives(section, keys->rows[i].name) &&
            !wf_policy_key_is_optional(&keys->rows[i]))
            report_figure(&inner, source, section, edition, &keys->rows[i], category);
    }
}

static void file_unsourced(struct walk *walk, const struct wf_policy_source *source)
{
    cfg_t *file = source->file;
    for (unsigned i = 0; i < cfg_size(file, "association"); i++)
        section_unsourced(walk, source, cfg_getnsec(file, "association", i), "",
                          &wf_association_keys);
    for (unsigned i = 0; i < cfg_size(file, "edition"); i++) {
        cfg_t *edition = cfg_getnsec(file, "edition", i);
        section_unsourced(walk, source, edition, cfg_title(edition), &wf_edition_keys);
        for (unsigned c = 0; c < cfg_size(edition, "category"); c++)
            section_unsourced(walk, source, cfg_getnsec(edition, "category", c), cfg_title(edition),
                              &wf_category_keys);
    }
}

void wf_policy_unsourced(const struct wf_policy_files *files, wf_policy_figure_f *each,
                         void *context)
{
    struct walk walk = {.files = files, .currency = "", .each = each, .context = context};
    file_unsourced(&walk, &files->network);
    for (int32_t i = 0; i < files->book.count; i++)
        file_unsourced(&walk, &files->own[i]);
}
