/* The page "Rules and dates", which shows a coordinator the main figures of the association's policy, whether each is
 * its own or the network's, and when it changes.  rules_shown.def lists the keys.  A rule is read either by day or by
 * renewal, and rules_timeline.c gives the periods of both sorts.  A row has the value of the first period, and a note
 * for each period in which the value changes.
 *
 * Values and their sources are read from the policy files.  Fees also take in the changes that were made in the
 * workspace. */
#include "staff_page.h"

#include "association/association_pages.h"
#include "rules_timeline.h"
#include "wf_config.h"
#include "wf_labels.h"
#include "wf_locale.h"
#include "wf_policy_figures.h"

#include "rules_texts.def"

enum part { APPLYING, RENEWING, KEEPING, CATEGORY };
enum basis { BY_DAY, BY_RENEWAL };

/* ---- values in a coordinator's words ---- */

struct value {
    const char *text; /* as `endorsectl policy show` prints it */
    const struct wf_edition *edition;
};

static const char *format_cycle(struct page *page, struct value value)
{
    int32_t years = value.edition->cycle_years;
    return years == 1 ? TEXT_EVERY_YEAR
                      : page_format_text(page, TEXT_EVERY_YEARS, {"years", wf_number(years)});
}

/* A list may begin with "none", which has no label. */
static const char *format_degrees(struct page *page, struct value value)
{
    g_auto(GStrv) codes = g_strsplit(value.text, ", ", -1);
    const char *degrees = "";
    int count = 0;
    for (char **code = codes; *code; code++) {
        const char *words = wf_label("degree", page_format(page, "EDUCATION_%s", *code), NULL);
        if (words)
            degrees = page_format(page, "%s%s%s", degrees, count++ ? ", " : "", words);
    }
    return count > 1 ? page_format_text(page, TEXT_ONE_OF, {"degrees", degrees}) : degrees;
}

/* "12-31" as "December 31": a date of a leap year, without the year. */
static const char *format_day(struct page *page, struct value value)
{
    wf_date date = WF_NO_DATE;
    if (!wf_date_parse(page_format(page, "2000-%s", value.text), &date))
        return value.text;
    g_autoptr(GString) day = g_string_new(staff_day(page, date));
    (void)g_string_replace(day, ", 2000", "", 1);
    (void)g_string_replace(day, " 2000", "", 1);
    return page_format(page, "%s", day->str);
}

/* "America/New_York" is read as "New York". */
static const char *format_zone(struct page *page, struct value value)
{
    g_autofree char *city = g_path_get_basename(value.text);
    return page_format(page, "%s", g_strdelimit(city, "_", ' '));
}

static const char *format_kept(struct page *page, struct value value)
{
    return page->policy->keep_files_months > 0 ? value.text : TEXT_NO_LIMIT;
}

/* Ratings go with their file at the latest. */
static const char *format_ratings_kept(struct page *page, struct value value)
{
    int32_t own = page->policy->keep_ratings_months, file = page->policy->keep_files_months;
    if (own > 0 && (file == 0 || own <= file))
        return value.text;
    return file > 0 ? TEXT_WITH_THE_FILE : TEXT_NO_LIMIT;
}

static const struct rule {
    const char *key;
    enum part part;
    enum basis basis;
    const char *(*format)(struct page *page, struct value value); /* NULL: as it is */
} rules[] = {
#define RULE(part, key, basis, format) {#key, part, basis, format},
#include "rules_shown.def"
#undef RULE
};

/* ---- what applies in one period ---- */

struct reading {
    struct page *page;
    const struct wf_policy_files *files;
    struct rules_timeline timeline;
    json_t *figures[WF_EDITIONS_MAX]; /* of each edition, once it is needed */
};

static void keep_figure(void *figures, const struct wf_policy_figure *figure)
{
    g_autofree char *name = g_strdup_printf("%d/%s", figure->category, figure->key);
    bool is_own = figure->line > 0 && strcmp(figure->file, "network.conf") != 0;
    wf_put(figures, name,
           json_pack("{s:s s:s s:b s:b}", "rule", figure->whole, "value", figure->value, "is_own",
                     is_own, "is_assumed", strstr(figure->source, "assumed") != NULL));
}

static const json_t *figure_in(struct reading *reading, const struct rules_period *period,
                               const struct rule *rule, int category)
{
    struct page *page = reading->page;
    json_t **figures = &reading->figures[period->at.edition - page->policy->editions];
    if (!*figures) {
        *figures = page_keep(page, json_object());
        int status = wf_policy_figures(reading->files, page->association, period->at.edition->from,
                                       keep_figure, *figures, NULL);
        WF_ASSERT(status == 0);
    }
    g_autofree char *name = g_strdup_printf("%d/%s", category, rule->key);
    return json_object_get(*figures, name);
}

/* True for a value that turns a rule off.  Shown as it is, "Expires after 0 days" would say the opposite. */
static bool is_unused(const char *value)
{
    static const char *const nothing[] = {"", "none", "0", "0%", TEXT_NO_FEE, TEXT_UNUSED, NULL};
    return g_strv_contains(nothing, value) || g_str_has_prefix(value, "0 ");
}

static const char *value_in(struct reading *reading, const struct rules_period *period,
                            const struct rule *rule, int category)
{
    struct page *page = reading->page;
    const struct wf_edition *edition = period->at.edition;
    enum wf_fee_kind fee = wf_fee_of_key(rule->key);
    if (fee) {
        int64_t minor = wf_fee_of(&period->at, fee, category).minor;
        return minor > 0 ? page_format(page, "%s", wf_money(page->locale, edition->currency, minor))
                         : TEXT_NO_FEE;
    }
    const char *text = wf_text_in(figure_in(reading, period, rule, category), "value");
    if (rule->format)
        text = rule->format(page, (struct value){text, edition});
    return is_unused(text) ? TEXT_UNUSED : text;
}

/* ---- the page ---- */

/* Period 0 is today, or the next renewal.  NULL behind the last one. */
static const struct rules_period *period_at(const struct reading *reading, enum basis basis,
                                            guint index)
{
    const GArray *periods =
        basis == BY_RENEWAL ? reading->timeline.renewals : reading->timeline.days;
    return index < periods->len ? &g_array_index(periods, struct rules_period, index) : NULL;
}

static json_t *changes_model(struct reading *reading, const struct rule *rule, int category)
{
    struct page *page = reading->page;
    json_t *changes = json_array();
    const struct rules_period *period =
        rule->basis == BY_RENEWAL ? &reading->timeline.last_renewal : period_at(reading, BY_DAY, 0);
    const char *before = value_in(reading, period, rule, category);
    for (guint i = 0; (period = period_at(reading, rule->basis, i)); i++) {
        const char *value = value_in(reading, period, rule, category);
        if (strcmp(value, before) == 0)
            continue;
        const char *day = staff_day(page, period->day), *change = NULL;
        if (rule->basis == BY_DAY)
            change = page_format_text(page, TEXT_FROM_DAY, {"day", day}, {"value", value});
        else if (i == 0)
            change = page_format_text(page, TEXT_NEW_WITH_RENEWAL, {"day", day}, {"value", before});
        else
            change = page_format_text(page, TEXT_FROM_RENEWAL, {"day", day}, {"value", value});
        wf_append(changes, json_pack("{s:s}", "change", change));
        before = value;
    }
    return changes;
}

static void add_row(struct reading *reading, const struct rule *rule, int category, json_t *rows)
{
    const struct rules_period *now = period_at(reading, rule->basis, 0);
    const json_t *figure = figure_in(reading, now, rule, category);
    const char *value = value_in(reading, now, rule, category);
    json_auto_t *changes = changes_model(reading, rule, category);
    if (!figure || (is_unused(value) && json_array_size(changes) == 0))
        return;
    json_t *row = json_deep_copy(figure);
    wf_put_text(row, "value", value);
    wf_put(row, "changes", json_incref(changes));
    enum wf_fee_kind fee = wf_fee_of_key(rule->key);
    if (fee && wf_fee_of(&now->at, fee, category).by) {
        wf_put_flag(row, "is_own", true);
        wf_put_flag(row, "is_assumed", false);
    }
    wf_append(rows, row);
}

static json_t *part_model(struct reading *reading, const char *heading, enum part part,
                          int category)
{
    json_t *rows = json_array();
    bool has_changes = false;
    for (size_t i = 0; i < G_N_ELEMENTS(rules); i++) {
        if (rules[i].part == part)
            add_row(reading, &rules[i], category, rows);
    }
    FOR_EACH_IN (row, rows)
        has_changes |= json_array_size(json_object_get(row, "changes")) > 0;
    return json_pack("{s:s s:o s:b s:b}", "heading", heading, "rows", rows, "is_open",
                     part == RENEWING, "has_changes", has_changes);
}

static json_t *parts_model(struct reading *reading)
{
    const struct wf_edition *edition = staff_edition(reading->page);
    json_t *parts = json_pack("[o o o]", part_model(reading, TEXT_RENEWING, RENEWING, 0),
                              part_model(reading, TEXT_APPLYING, APPLYING, 0),
                              part_model(reading, TEXT_KEEPING, KEEPING, 0));
    for (int category = 1; category < WF_CATEGORIES; category++) {
        const char *label = edition->categories[category].label;
        if (edition->categories[category].offered)
            wf_append(parts, part_model(reading, label, CATEGORY, category));
    }
    return parts;
}

/* Only the files know the sources.  NULL if they do not hold the rules in force, as before a reload. */
static struct wf_policy_files *open_files(struct page *page)
{
    const char *folder = wf_config_text(wf_worker_config(page->web.worker), "policy_dir");
    struct wf_error error = {0};
    struct wf_policy_files *files = NULL;
    if (wf_policy_files_open(folder, &files, &error))
        return NULL;
    const struct wf_association *written =
        wf_policy_association(wf_policy_files_book(files), page->association);
    if (!written || strcmp(written->digest, page->policy->digest) != 0)
        wf_policy_files_close(&files);
    return files;
}

static void show_rules(struct page *page)
{
    g_autofree struct wf_fees *fees = g_new0(struct wf_fees, 1);
    if (!fees_ask(page, fees))
        return;
    struct wf_policy_files *files = open_files(page);
    struct reading reading = {.page = page,
                              .files = files,
                              .timeline = rules_timeline_make(page->policy, fees, page->today)};
    page_show(page, "rules.html", TEXT_TITLE,
              json_pack("{s:s s:s s:s s:o}", "day", staff_day(page, page->today), "due",
                        staff_day(page, period_at(&reading, BY_RENEWAL, 0)->day), "new_calendar",
                        staff_day(page, reading.timeline.new_calendar), "parts",
                        files ? parts_model(&reading) : json_array()));
    rules_timeline_fini(&reading.timeline);
    wf_policy_files_close(&files);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/more/rules", STAFF_COORDINATOR | STAFF_AUDITOR, show_rules}, {0}};
static const struct staff_link links[] = {
    {STAFF_MORE_ASSOCIATION, 30, "/A/more/rules", TEXT_TITLE, TEXT_HINT}, {0}};

const struct staff_area rules_area = {.routes = routes, .links = links};
