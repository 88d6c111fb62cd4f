/* Rules and dates: the main figures of the association's policy, and whose they are. */
#include "staff_page.h"

#include "association/association_pages.h"
#include "wf_config.h"
#include "wf_policy_figures.h"

#include "rules_texts.def"

enum part { APPLYING, RENEWING, KEEPING, CATEGORY };

/* "USD 12.50" as the association writes it; "" if there is nothing to pay. */
static const char *say_money(struct page *page, const char *value)
{
    const char *amount = strchr(value, ' ');
    int64_t minor = (int64_t)(g_ascii_strtod(amount ? amount : value, NULL) * 100 + 0.5);
    return minor > 0 ? staff_money(page, minor) : "";
}

/* "12-31" as "December 31": a date of a leap year, without the year. */
static const char *say_day(struct page *page, const char *value)
{
    wf_date date = WF_NO_DATE;
    if (!wf_date_parse(page_format(page, "2000-%s", value), &date))
        return value;
    g_autoptr(GString) day = g_string_new(staff_day(page, date));
    (void)g_string_replace(day, ", 2000", "", 1);
    (void)g_string_replace(day, " 2000", "", 1);
    return page_format(page, "%s", day->str);
}

/* "America/New_York" is read as "New York". */
static const char *say_zone(struct page *page, const char *value)
{
    g_autofree char *city = g_path_get_basename(value);
    return page_format(page, "%s", g_strdelimit(city, "_", ' '));
}

static const char *say_kept(struct page *page, const char *value)
{
    return page->policy->keep_files_months > 0 ? value : TEXT_NO_LIMIT;
}

/* Ratings go with their file at the latest. */
static const char *say_ratings_kept(struct page *page, const char *value)
{
    int32_t own = page->policy->keep_ratings_months, file = page->policy->keep_files_months;
    if (own > 0 && (file == 0 || own <= file))
        return value;
    return file > 0 ? TEXT_WITH_THE_FILE : TEXT_NO_LIMIT;
}

static const struct rule {
    enum part part;
    const char *key;
    const char *(*say)(struct page *page, const char *value); /* NULL: as it is */
} rules[] = {
#define RULE(part, key, say) {part, #key, say},
#include "rules_shown.def"
#undef RULE
};

static void keep_figure(void *figures, const struct wf_policy_figure *figure)
{
    g_autofree char *name = g_strdup_printf("%d/%s", figure->category, figure->key);
    bool is_own =
        figure->is_of_workspace || (figure->line > 0 && strcmp(figure->file, "network.conf") != 0);
    wf_put(figures, name,
           json_pack("{s:s s:s s:b s:b}", "rule", figure->whole, "value", figure->value, "is_own",
                     is_own, "is_assumed", strstr(figure->source, "assumed") != NULL));
}

/* Only the files know the sources.  NULL if they do not hold the rules in force, as before a reload. */
static json_t *read_figures(struct page *page, const struct wf_fees *fees)
{
    const char *folder = wf_config_text(wf_worker_config(page->web.worker), "policy_dir");
    struct wf_error error = {0};
    struct wf_policy_files *files = NULL;
    if (wf_policy_files_open(folder, &files, &error))
        return NULL;
    json_t *figures = page_keep(page, json_object());
    const struct wf_association *written =
        wf_policy_association(wf_policy_files_book(files), page->association);
    if (written)
        wf_policy_files_amend(files, page->association, fees);
    bool is_read =
        written && strcmp(written->digest, page->policy->digest) == 0 &&
        !wf_policy_figures(files, page->association, page->today, keep_figure, figures, &error);
    wf_policy_files_close(&files);
    return is_read ? figures : NULL;
}

/* "Expires after 0 days" would say the opposite of what it means. */
static bool is_unused(const char *value)
{
    static const char *const nothing[] = {"", "none", "0", "0%", NULL};
    return g_strv_contains(nothing, value) || g_str_has_prefix(value, "0 ");
}

static json_t *part_model(struct page *page, const json_t *figures, const char *heading,
                          enum part part, int category)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(rules); i++) {
        json_t *row = json_object_get(figures, page_format(page, "%d/%s", category, rules[i].key));
        if (!row || rules[i].part != part)
            continue;
        if (rules[i].say)
            wf_put_text(row, "value", rules[i].say(page, wf_text_in(row, "value")));
        if (!is_unused(wf_text_in(row, "value")))
            (void)json_array_append(rows, row);
    }
    return json_pack("{s:s s:o s:b}", "heading", heading, "rows", rows, "is_open",
                     part == RENEWING);
}

static json_t *parts_model(struct page *page, const json_t *figures)
{
    const struct wf_edition *edition = staff_edition(page);
    json_t *parts = json_pack("[o o o]", part_model(page, figures, TEXT_RENEWING, RENEWING, 0),
                              part_model(page, figures, TEXT_APPLYING, APPLYING, 0),
                              part_model(page, figures, TEXT_KEEPING, KEEPING, 0));
    for (int category = 1; category < WF_CATEGORIES; category++) {
        const char *label = edition->categories[category].label;
        if (edition->categories[category].offered)
            wf_append(parts, part_model(page, figures, label, CATEGORY, category));
    }
    return parts;
}

static void show_rules(struct page *page)
{
    g_autofree struct wf_fees *fees = g_new0(struct wf_fees, 1);
    if (!fees_ask(page, fees))
        return;
    const json_t *figures = read_figures(page, fees);
    page_show(page, "rules.html", TEXT_TITLE,
              json_pack("{s:s s:o}", "day", staff_day(page, page->today), "parts",
                        figures ? parts_model(page, figures) : json_array()));
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/more/rules", STAFF_COORDINATOR | STAFF_AUDITOR, show_rules}, {0}};
static const struct staff_link links[] = {
    {STAFF_MORE_ASSOCIATION, 30, "/A/more/rules", TEXT_TITLE, TEXT_HINT}, {0}};

const struct staff_area rules_area = {.routes = routes, .links = links};
