/* endorsectl policy new and check, and the helpers that all policy commands share.  A policy folder has a file for
 * each association, and network.conf with the rules that they inherit.  A folder without network.conf is "completed"
 * to the search path "<folder>:<installed folder>".  A "figure" is one value of a rule, with the file, line, and
 * source that it comes from. */
#include "command_policy.h"

#include "ctl_installation.h"
#include "ctl_rows.h"
#include "policy_authoring.h"
#include "wf_conf_folder.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* ---- what the sub-commands share ---- */

/* Returns the installation's policy folder, or else the shipped one. If that is ./deploy/policy, it returns this
 * short form. */
static const char *installed_folder(struct ctl *ctl)
{
    static const char relative[] = "deploy/policy";
    struct wf_error ignored = {0};
    const char *folder =
        ctl_installation_read(ctl, &ignored) ? "" : ctl_installation_text(ctl, "policy_dir");
    folder = *folder ? folder : ctl_shipped("policy");
    g_autofree char *absolute = g_canonicalize_filename(relative, NULL);
    return strcmp(folder, absolute) != 0 ? folder : relative;
}

const char *ctl_policy_over_installed(struct ctl *ctl, const char *folder)
{
    g_autofree char *rest = g_canonicalize_filename(installed_folder(ctl), NULL);
    return ctl_format("%s:%s", folder, rest);
}

const char *ctl_policy_completed(struct ctl *ctl, const char *folder)
{
    g_autofree char *network = wf_conf_folder_find(folder, "network.conf");
    return g_file_test(network, G_FILE_TEST_EXISTS) ? folder
                                                    : ctl_policy_over_installed(ctl, folder);
}

const char *ctl_policy_usual(struct ctl *ctl)
{
    const char *folder = getenv("ENDORSE_POLICY_DIR");
    return folder ? ctl_policy_completed(ctl, folder) : installed_folder(ctl);
}

const char *ctl_policy_folder(struct ctl *ctl)
{
    const char *folder = ctl_value(ctl, "--policy");
    return folder ? ctl_policy_completed(ctl, folder) : ctl_policy_usual(ctl);
}

bool ctl_policy_date(const struct ctl *ctl, const char *name, wf_date *date)
{
    const char *text = ctl_value(ctl, name);
    *date = text ? wf_day_to_look_up(text) : wf_time_to_utc_date(ctl_wall_clock());
    if (*date != WF_NO_DATE)
        return true;
    (void)ctl_refuse(CTL_USAGE, ctl_fill(TEXT_POLICY_BAD_DATE, {"option", name}));
    return false;
}

static void add_row(void *context, const struct wf_policy_figure *figure)
{
    const char *category = wf_category_code(figure->category);
    json_t *row = json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:s,s:i,s:s}", "category", category, "key",
                            figure->key, "words", figure->words, "whole", figure->whole, "value",
                            figure->value, "file", figure->file, "edition", figure->edition, "line",
                            figure->line, "source", figure->source);
    wf_put_flag(row, "inherited", strcmp(figure->file, "network.conf") == 0);
    wf_append(context, row);
}

/* Lists the associations on standard error, because there are too many for the text of an error. */
static void print_associations(const struct wf_policy_files *files)
{
    const struct wf_policy_book *book = wf_policy_files_book(files);
    for (int32_t i = 0; i < book->count; i++)
        (void)fprintf(stderr, "%s%s%s",
                      i ? "" : "Associations with a policy: ", book->associations[i].id,
                      i + 1 < book->count ? ", " : ".\n");
}

int ctl_policy_rows(const struct wf_policy_files *files, const char *association, wf_date on,
                    json_t *rows, struct wf_error *error)
{
    if (wf_policy_figures(files, association, on, add_row, rows, error) == 0)
        return 0;
    print_associations(files);
    return -1;
}

const char *ctl_policy_label(const struct wf_policy_files *files, const char *association,
                             wf_date on, int category)
{
    const struct wf_association *found =
        wf_policy_association(wf_policy_files_book(files), association);
    return found ? wf_policy_edition(found, on)->categories[category].label : "";
}

/* ---- new ---- */

static int create_file(const char *path, const struct wf_buffer *text, struct wf_error *error)
{
    FILE *file = fopen(path, "wxe");
    if (!file)
        return wf_fail(error, WF_CONFIG, "cannot create %s: %s", path, strerror(errno));
    bool written = fwrite(text->data, 1, text->length, file) == text->length;
    if (fclose(file) == 0 && written)
        return 0;
    (void)wf_fail(error, WF_CONFIG, "cannot write %s: %s", path, strerror(errno));
    (void)remove(path); /* half a file would keep the programs from starting */
    return -1;
}

int ctl_policy_new(struct ctl *ctl, struct wf_error *error)
{
    struct wf_policy_files *files = NULL;
    struct wf_buffer text = {0};
    const char *folder = ctl_policy_folder(ctl);
    g_autofree char *path = wf_conf_folder_find(folder, ctl_format("%s.conf", ctl->words[0]));
    bool failed = wf_policy_files_open(folder, &files, error) ||
                  wf_policy_template(files, ctl->words[0], ctl_value(ctl, "--like"),
                                     wf_time_to_utc_date(ctl_wall_clock()), &text, error) ||
                  create_file(path, &text, error);
    if (failed && files && error->code == WF_NOT_FOUND)
        print_associations(files);
    wf_policy_files_close(&files);
    wf_buffer_fini(&text);
    return failed ? -1 : ctl_done(ctl, ctl_fill(TEXT_POLICY_WROTE, {"file", path}));
}

/* ---- check ---- */

struct check {
    json_t *files;
    int wrong;
};

static void add_checked(void *context, const char *file, const char *const *mistakes, size_t count)
{
    struct check *check = context;
    json_t *errors = json_array();
    check->wrong += count > 0;
    for (size_t i = 0; i < count; i++)
        wf_append(errors, json_string(mistakes[i]));
    wf_append(check->files, json_pack("{s:s,s:b,s:s,s:o}", "file", file, "good", count == 0,
                                      "error", count ? mistakes[0] : "", "errors", errors));
}

static void add_idle(void *context, const char *file, int line, const char *key, const char *why)
{
    wf_append(context,
              json_pack("{s:s,s:i,s:s,s:s}", "file", file, "line", line, "key", key, "why", why));
}

static void print_idle(const json_t *idle)
{
    FOR_EACH_IN (row, idle) {
        (void)printf("%s:%lld: warning: this value of %s changes nothing: %s\n",
                     wf_text_in(row, "file"), (long long)wf_number_in(row, "line"),
                     wf_text_in(row, "key"), wf_text_in(row, "why"));
    }
}

static void print_check(const char *folder, const json_t *files, const json_t *unsourced, int wrong)
{
    FOR_EACH_IN (row, files) {
        const json_t *errors = json_object_get(row, "errors");
        for (size_t i = 0; i < json_array_size(errors); i++)
            (void)puts(json_string_value(json_array_get(errors, i)));
    }
    FOR_EACH_IN (row, unsourced) {
        (void)printf("%s:%lld: %s has no source and is not marked \"# assumed\"\n",
                     wf_text_in(row, "file"), (long long)wf_number_in(row, "line"),
                     wf_text_in(row, "key"));
    }
    ctl_print_text(TEXT_POLICY_CHECKED,
                   {"files", wf_counted(json_array_size(files), "file", "files")},
                   {"folder", folder}, {"wrong", wf_number(wrong)},
                   {"unsourced", wrong ? "" : wf_number(json_array_size(unsourced))});
}

/* Splits the path of a file into its folder and its name, so that it is checked beside that folder's network.conf.
 * Any other path is taken as a folder, and *file is NULL. */
static void split_path(const char *path, char *folder, size_t size, const char **file)
{
    struct stat status;
    bool is_file = stat(path, &status) == 0 && S_ISREG(status.st_mode);
    const char *slash = strrchr(path, '/');
    *file = is_file ? (slash ? slash + 1 : path) : NULL;
    if (is_file)
        (void)snprintf(folder, size, "%.*s", slash ? (int)(slash - path) : 1, slash ? path : ".");
    else
        (void)snprintf(folder, size, "%s", path);
}

static void keep_file(json_t *rows, const char *only)
{
    for (size_t i = json_array_size(rows); only && i > 0; i--) {
        if (strcmp(wf_text_in(json_array_get(rows, i - 1), "file"), only) != 0)
            (void)json_array_remove(rows, i - 1);
    }
}

/* Warnings about files that have no mistakes. */
static void add_remarks(const char *folder, const char *only, json_t *unsourced, json_t *idle)
{
    struct wf_policy_files *files = NULL;
    struct wf_error error = {0};
    if (wf_policy_files_open(folder, &files, &error) != 0)
        return;
    wf_policy_unsourced(files, add_row, unsourced);
    wf_policy_idle(files, add_idle, idle);
    keep_file(unsourced, only);
    keep_file(idle, only);
    wf_policy_files_close(&files);
}

int ctl_policy_check(struct ctl *ctl, struct wf_error *error)
{
    char named[512];
    const char *only = NULL;
    const char *fallback = ctl_policy_folder(ctl);
    bool strict = ctl_flag(ctl, "--strict");
    json_auto_t *files = json_array(), *unsourced = json_array(), *idle = json_array();
    struct check check = {.files = files};
    split_path(ctl->word_count ? ctl->words[0] : fallback, named, sizeof named, &only);
    const char *folder = ctl_policy_completed(ctl, named);
    if (wf_policy_check(folder, only, add_checked, &check, error) < 0)
        return -1;
    if (!check.wrong)
        add_remarks(folder, only, unsourced, idle);
    bool good = !check.wrong && !(strict && json_array_size(unsourced) > 0);
    if (ctl->json) {
        ctl_json_new(json_pack("{s:b,s:s,s:O,s:O,s:O}", "good", good, "folder", folder, "files",
                               check.files, "unsourced", unsourced, "warnings", idle));
    } else {
        print_idle(idle);
        print_check(folder, check.files, unsourced, check.wrong);
    }
    return good ? CTL_OK : CTL_NO;
}
