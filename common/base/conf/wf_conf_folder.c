#include "wf_conf_folder.h"

#include <dirent.h>
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <sys/stat.h>

static bool is_wanted(const char *name, const char *ending)
{
    size_t length = strlen(name);
    size_t end = strlen(ending);
    return name[0] != '.' && length > end && strcmp(name + length - end, ending) == 0;
}

char **wf_conf_folder_split(const char *folders)
{
    return g_strsplit(folders, ":", g_file_test(folders, G_FILE_TEST_IS_DIR) ? 1 : 0);
}

char *wf_conf_folder_find(const char *folders, const char *name)
{
    g_auto(GStrv) list = wf_conf_folder_split(folders);
    for (char **folder = list; *folder; folder++) {
        struct stat status;
        g_autofree char *path = g_build_filename(*folder, name, NULL);
        /* A broken link is a mistake to report, and no reason to use the shipped file. */
        if (lstat(path, &status) == 0 || errno != ENOENT)
            return g_steal_pointer(&path);
    }
    return g_build_filename(list[0] ? list[0] : "", name, NULL);
}

static int add_names(const char *folder, const char *ending, GPtrArray *names,
                     struct wf_error *error)
{
    DIR *listing = opendir(folder);
    if (!listing)
        return wf_fail(error, WF_CONFIG, "the folder %s cannot be read: %s", folder,
                       strerror(errno));
    for (const struct dirent *entry = readdir(listing); entry; entry = readdir(listing)) {
        if (is_wanted(entry->d_name, ending) &&
            !g_ptr_array_find_with_equal_func(names, entry->d_name, g_str_equal, NULL))
            g_ptr_array_add(names, g_strdup(entry->d_name));
    }
    (void)closedir(listing);
    return 0;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

int wf_conf_folder_read(const char *folders, const char *ending, wf_conf_each_f *each,
                        void *context, struct wf_error *error)
{
    g_auto(GStrv) list = wf_conf_folder_split(folders);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    int result = *list ? 0 : wf_fail(error, WF_CONFIG, "a folder without a name cannot be read");
    for (char **folder = list; !result && *folder; folder++)
        result = add_names(*folder, ending, names, error);
    g_ptr_array_sort(names, by_name);
    for (guint i = 0; !result && i < names->len; i++) {
        g_autofree char *path = wf_conf_folder_find(folders, names->pdata[i]);
        result = each(context, path, names->pdata[i], error);
    }
    return result;
}
