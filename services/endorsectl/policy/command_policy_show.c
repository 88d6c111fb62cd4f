/* endorsectl policy show: the rules of an association on a date, as a page. */
#include "command_policy.h"

#include "ctl_installation.h"
#include "wf_fees.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

enum { WORDS_WIDTH = 50, VALUE_WIDTH = 32, PLACE_WIDTH = 18 };

/* A long value pushes the rest of its line to the right; only the disclaimer is cut. */
static void print_row(const json_t *row)
{
    const char *value = wf_text_in(row, "value");
    const char *edition = wf_text_in(row, "edition");
    long long line = wf_number_in(row, "line");
    char place[64] = "not set";
    if (line)
        (void)snprintf(place, sizeof place, "%s:%lld", wf_text_in(row, "file"), line);
    else if (!wf_text_in(row, "file")[0])
        (void)snprintf(place, sizeof place, "workspace");
    bool is_long =
        strcmp(wf_text_in(row, "key"), "disclaimer") == 0 && strlen(value) > 2 * VALUE_WIDTH;
    (void)printf("  %-*s  %-*.*s%s  %-*s  %-10s  %s  (%s)\n", WORDS_WIDTH, wf_text_in(row, "words"),
                 is_long ? VALUE_WIDTH - 3 : VALUE_WIDTH, is_long ? VALUE_WIDTH - 3 : INT_MAX,
                 value, is_long ? "..." : "", PLACE_WIDTH, place, edition,
                 wf_text_in(row, "source"), wf_text_in(row, "key"));
}

struct page {
    const struct wf_policy_files *files;
    const char *association;
    wf_date on;
    const char *category; /* NULL: all that are offered */
};

/* The page shows the general figures and the offered categories, or only the category asked for. */
static bool is_shown(const struct page *page, const json_t *row)
{
    const char *category = wf_text_in(row, "category");
    if (page->category)
        return strcmp(category, page->category) == 0;
    const struct wf_association *association =
        wf_policy_association(wf_policy_files_book(page->files), page->association);
    const struct wf_edition *edition = wf_policy_edition(association, page->on);
    return !wf_category_find(category) || edition->categories[wf_category_find(category)].offered;
}

static void print_heading(const struct page *page, const char *category)
{
    if (category[0])
        (void)printf(
            "\n%s (%s)\n",
            ctl_policy_label(page->files, page->association, page->on, wf_category_find(category)),
            category);
    else
        (void)puts("\nFor everyone");
}

static void print_page(const struct page *page, const json_t *rows)
{
    const struct wf_association *association =
        wf_policy_association(wf_policy_files_book(page->files), page->association);
    char on[WF_DATE_TEXT];
    const char *before = NULL;
    wf_date_format(page->on, on);
    (void)printf(
        "%s (%s): the rules on %s, edition %s\n"
        "Files: network.conf and %s.conf, digest %s.  Each line: rule, value, place, in the "
        "file since, source, (key).\n",
        association->name, association->id, on, wf_policy_edition(association, page->on)->name,
        association->id, association->digest);
    FOR_EACH_IN (row, rows) {
        const char *category = wf_text_in(row, "category");
        if (!is_shown(page, row))
            continue;
        if (!before || strcmp(before, category) != 0)
            print_heading(page, category);
        before = category;
        print_row(row);
    }
}

static void print_json(const struct page *page, json_t *rows)
{
    const struct wf_association *association =
        wf_policy_association(wf_policy_files_book(page->files), page->association);
    char on[WF_DATE_TEXT];
    json_t *figures = json_array();
    wf_date_format(page->on, on);
    FOR_EACH_IN (row, rows) {
        if (is_shown(page, row))
            (void)json_array_append(figures, row);
    }
    ctl_json_new(json_pack("{s:s,s:s,s:s,s:s,s:s,s:o}", "association", association->id, "name",
                           association->name, "on", on, "edition",
                           wf_policy_edition(association, page->on)->name, "digest",
                           association->digest, "figures", figures));
}

static bool is_category(const char *name)
{
    for (int c = 1; c < WF_CATEGORIES; c++)
        if (strcmp(name, wf_category_code(c)) == 0)
            return true;
    return false;
}

/* Adds the fees that were set in the workspace. Without an installation there are none. If the
 * installation does not answer, it warns that the fees may differ. */
static void add_fees(struct ctl *ctl, struct wf_policy_files *files, const char *association)
{
    struct wf_error error = {0};
    struct wf_fees fees = {0};
    if (!wf_policy_association(wf_policy_files_book(files), association) ||
        ctl_installation_read(ctl, &error) < 0)
        return;
    const json_t *kept =
        ctl_view(ctl, WF_MESSAGE_FEES_ASKED, ctl_address(WF_INTAKE, "fees", association),
                 association, 0, json_object(), &error);
    const json_t *changes = json_object_get(kept, "changes");
    if (!kept)
        ctl_prose(stderr, 0, TEXT_POLICY_FEES_UNKNOWN);
    for (size_t i = 0; i < json_array_size(changes); i++)
        (void)wf_fees_take(&fees, wf_text_in(json_array_get(changes, i), "line"));
    wf_policy_files_amend(files, association, &fees);
}

int ctl_policy_show(struct ctl *ctl, struct wf_error *error)
{
    struct wf_policy_files *files = NULL;
    struct page page = {0};
    const char *folder = ctl_policy_folder(ctl);
    if (!ctl_policy_date(ctl, "--on", &page.on))
        return CTL_USAGE;
    page.category = ctl_value(ctl, "--category");
    if (page.category && !is_category(page.category))
        return ctl_refuse(CTL_USAGE, TEXT_POLICY_BAD_CATEGORY);
    page.association = ctl->words[0];
    json_auto_t *rows = json_array();
    int result = wf_policy_files_open(folder, &files, error);
    page.files = files;
    if (!result)
        add_fees(ctl, files, page.association);
    if (!result)
        result = ctl_policy_rows(files, page.association, page.on, rows, error);
    if (!result && ctl->json)
        print_json(&page, rows);
    else if (!result)
        print_page(&page, rows);
    wf_policy_files_close(&files);
    return result ? -1 : CTL_OK;
}
