/* Makes an association's rules from two parsed files: its own <association>.conf, laid over the shared network.conf.
 * Each file has dated "edition" sections, which need to state only what changes.  For every date in either file,
 * editions_make() builds a complete edition: it applies the network's sections up to that date, and then the
 * association's, so the association's own value always wins.  Missing and contradictory values are added to the file's
 * mistakes. */
#include "policy_layers.h"

#include "policy_words.h"
#include "policy_zone.h"
#include "wf_category_names.h"
#include "wf_text.h"

#include <string.h>

enum { CODE_MAX = 16 };

/* Leaves out the values that were refused, so that the rest of a file with mistakes is still checked. */
static void section_apply(const struct wf_policy_source *source, cfg_t *section,
                          const struct wf_policy_keys *keys, void *target)
{
    for (size_t i = 0; section != NULL && i < keys->count; i++) {
        /* The options were made from these rows, in order.  cfg_getnopt would count them all each time. */
        cfg_opt_t *option = &section->opts[i];
        for (unsigned n = 0;
             n < cfg_opt_size(option) && !g_hash_table_contains(source->refused, option); n++) {
            int status =
                wf_policy_key_put(&keys->rows[i], target, n, cfg_opt_getnstr(option, n), NULL);
            WF_ASSERT(status == 0);
        }
    }
}

wf_date wf_policy_edition_date(cfg_t *section)
{
    wf_date date = WF_NO_DATE;
    return wf_date_parse(cfg_title(section), &date) ? date : WF_NO_DATE;
}

/* The file's first edition after a date; NULL if there is none. */
static cfg_t *edition_after(cfg_t *file, wf_date after)
{
    cfg_t *best = NULL;
    for (unsigned i = 0; i < cfg_size(file, "edition"); i++) {
        cfg_t *section = cfg_getnsec(file, "edition", i);
        wf_date date = wf_policy_edition_date(section);
        if (date > after && (best == NULL || date < wf_policy_edition_date(best)))
            best = section;
    }
    return best;
}

/* Walks the editions that are in force on a date, earliest first; `last` starts as NULL. */
static cfg_t *edition_next(cfg_t *file, cfg_t *last, wf_date on)
{
    cfg_t *next = edition_after(file, last ? wf_policy_edition_date(last) : WF_NO_DATE);
    return next && wf_policy_edition_date(next) <= on ? next : NULL;
}

/* "every" goes first, wherever it stands in the file, so that a category's own figure wins. */
static void layer_apply(const struct wf_policy_source *source, struct wf_edition *edition)
{
    for (cfg_t *section = NULL; (section = edition_next(source->file, section, edition->from));) {
        cfg_t *every = cfg_gettsec(section, "category", WF_POLICY_EVERY);
        section_apply(source, section, &wf_edition_keys, edition);
        for (int c = 1; c < WF_CATEGORIES; c++) {
            section_apply(source, every, &wf_category_keys, &edition->categories[c]);
            section_apply(source, cfg_gettsec(section, "category", wf_category_code(c)),
                          &wf_category_keys, &edition->categories[c]);
        }
    }
}

cfg_t *wf_policy_section_setting(cfg_t *file, wf_date on, int category, const char *key,
                                 cfg_t **edition)
{
    cfg_t *found = NULL;
    cfg_opt_t *editions = cfg_getopt(file, "edition");
    wf_date newest = WF_NO_DATE;
    /* Editions may come in any order, but the newest is usually last. */
    for (unsigned i = cfg_opt_size(editions); i > 0; i--) {
        cfg_t *section = cfg_opt_getnsec(editions, i - 1);
        wf_date date = wf_policy_edition_date(section);
        if (date <= newest || date > on)
            continue;
        cfg_t *giver =
            category ? cfg_gettsec(section, "category", wf_category_code(category)) : section;
        if (category && !wf_policy_gives(giver, key))
            giver = cfg_gettsec(section, "category", WF_POLICY_EVERY);
        if (wf_policy_gives(giver, key)) {
            found = giver;
            newest = date;
            *edition = section;
        }
    }
    return found;
}

/* ---- values that contradict each other ---- */

/* Later editions inherit a mistake; it is reported for the first one only. */
static void contradiction(struct wf_policy_source *own, const struct wf_edition *edition,
                          int category, const char *what)
{
    g_autofree char *reason =
        category ? g_strdup_printf("category %s has %s", wf_category_code(category), what)
                 : g_strdup(what);
    for (guint i = 0; i < own->mistakes->len; i++) {
        if (g_str_has_suffix(own->mistakes->pdata[i], reason))
            return;
    }
    wf_policy_mistake(own, 0, "edition %s: %s", edition->name, reason);
}

static void edition_check(struct wf_policy_source *own, const struct wf_edition *edition)
{
    if (edition->exam_part1_pass > edition->exam_part1_items)
        contradiction(own, edition, 0, "exam_part1_pass is more than exam_part1_items");
    if (edition->renewal == WF_RENEWAL_ANNUAL && edition->cycle_years != 1)
        contradiction(own, edition, 0, "an annual renewal has cycle_years = 1");
    if (edition->review_windows == WF_WINDOWS_DATES && edition->review_date_count == 0)
        contradiction(own, edition, 0, "review_windows = dates needs review_dates");
    for (int c = 1; c < WF_CATEGORIES; c++) {
        const struct wf_category_policy *category = &edition->categories[c];
        if (category->role_slots > category->ratings)
            contradiction(own, edition, c, "more rater_roles than ratings");
        if (category->rsc_months_max != 0 && category->rsc_months_min > category->rsc_months_max)
            contradiction(own, edition, c, "rsc_months_min above rsc_months_max");
    }
    for (int32_t i = 1; i < edition->renewal_reminders; i++) {
        if (edition->renewal_reminder_days[i] >= edition->renewal_reminder_days[i - 1])
            contradiction(own, edition, 0, "renewal_reminder_days must fall, as in {60, 30, 7}");
    }
}

static void editions_make(const struct wf_policy_source *network, struct wf_policy_source *own,
                          struct wf_association *association)
{
    for (wf_date date = WF_NO_DATE;;) {
        cfg_t *shared = edition_after(network->file, date), *next = edition_after(own->file, date);
        if (!next || (shared && wf_policy_edition_date(shared) < wf_policy_edition_date(next)))
            next = shared;
        if (!next)
            return;
        if (association->edition_count == WF_EDITIONS_MAX) {
            wf_policy_mistake(own, 0,
                              "more than %d editions, counting those of %s; merge the oldest ones, "
                              "and check the effect with `endorsectl policy dry-run`",
                              WF_EDITIONS_MAX, WF_POLICY_NETWORK_FILE);
            return;
        }
        struct wf_edition *edition = &association->editions[association->edition_count++];
        edition->from = date = wf_policy_edition_date(next);
        wf_date_format(date, edition->name);
        layer_apply(network, edition);
        layer_apply(own, edition);
        edition_check(own, edition);
        edition->membership_required = edition->membership != WF_MEMBER_ENCOURAGED;
    }
}

/* ---- completeness ---- */

/* One of the two sections must set each key that has no default. */
static void section_complete(struct wf_policy_source *source, cfg_t *section, cfg_t *other,
                             const struct wf_policy_keys *keys, const char *where)
{
    for (size_t i = 0; i < keys->count; i++) {
        const struct wf_policy_key *key = &keys->rows[i];
        const char *fallback = wf_policy_key_default(key);
        if (wf_policy_gives(section, key->name) || wf_policy_gives(other, key->name))
            continue;
        if (fallback && (section || other))
            (void)cfg_setstr(section ? section : other, key->name, fallback);
        else if (key->kind == WF_KEY_CHOICE)
            wf_policy_mistake(source, 0, "%s%s is missing; use one of %s", where, key->name,
                              key->words);
        else
            wf_policy_mistake(source, 0, "%s%s is missing", where, key->name);
    }
}

void wf_policy_network_check(struct wf_policy_source *network)
{
    cfg_t *edition = edition_after(network->file, WF_NO_DATE);
    if (edition == NULL) {
        wf_policy_mistake(network, 0, "there is no edition");
        return;
    }
    g_autofree char *where = g_strdup_printf("edition %s: ", cfg_title(edition));
    section_complete(network, edition, NULL, &wf_edition_keys, where);
    for (int c = 1; c < WF_CATEGORIES; c++) {
        g_autofree char *inner = g_strdup_printf("%scategory %s: ", where, wf_category_code(c));
        section_complete(network, cfg_gettsec(edition, "category", wf_category_code(c)),
                         cfg_gettsec(edition, "category", WF_POLICY_EVERY), &wf_category_keys,
                         inner);
    }
}

/* ---- an association ---- */

int wf_policy_id_check(const char *id, struct wf_error *error)
{
    static_assert(CODE_MAX < sizeof((struct wf_association *)0)->id, "a code fits");
    if (strlen(id) <= CODE_MAX && wf_text_is_code(id))
        return 0;
    return wf_fail(error, WF_CONFIG,
                   "association \"%.40s\": 1 to %d letters, digits or hyphens, the first a letter",
                   id, CODE_MAX);
}

static void head_make(struct wf_policy_source *own, struct wf_association *association,
                      struct wf_zone *zone)
{
    struct wf_error reason = {.code = WF_OK};
    cfg_t *section = cfg_getnsec(own->file, "association", 0);
    const char *id = cfg_title(section);
    g_autofree char *name = g_strconcat(id, ".conf", NULL);
    if (wf_policy_id_check(id, &reason) != 0)
        wf_policy_mistake(own, section->line, "%s", reason.text);
    else if (strcmp(name, own->name) != 0)
        wf_policy_mistake(own, section->line, "association \"%s\" belongs in a file named %s", id,
                          name);
    (void)g_strlcpy(association->id, id, sizeof association->id);
    section_complete(own, section, NULL, &wf_association_keys, "");
    section_apply(own, section, &wf_association_keys, association);
    if (association->time_zone[0] &&
        wf_policy_zone_read(association->time_zone, zone, &reason) != 0)
        wf_policy_mistake(own, wf_policy_source_line(own, section, "time_zone"), "%s", reason.text);
}

void wf_policy_association_make(const struct wf_policy_source *network,
                                struct wf_policy_source *own, struct wf_policy_book *book)
{
    if (book->count == WF_ASSOCIATIONS_MAX) {
        wf_policy_mistake(own, 0, "more than %d associations", WF_ASSOCIATIONS_MAX);
        return;
    }
    struct wf_association *association = &book->associations[book->count];
    if (cfg_size(own->file, "association") == 0)
        wf_policy_mistake(own, 0, "there is no association");
    else
        head_make(own, association, &book->zones[book->count]);
    editions_make(network, own, association);
    if (own->mistakes->len == 0)
        book->count++;
    else
        memset(association, 0, sizeof *association); /* the next file reuses this slot */
}
