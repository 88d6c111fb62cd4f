#include "import_store.h"

#include "ctl_installation.h"

#include "wf_address.h"
#include "wf_seal.h"

#include <dirent.h>
#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "import_texts.def"

enum { PATH_SIZE = 600 };

static void path_of(const struct ctl *ctl, const char *name, char path[static PATH_SIZE])
{
    (void)snprintf(path, PATH_SIZE, "%.400s/imports/%.100s", ctl->state_dir, name);
}

json_t *import_store_read(const struct ctl *ctl, const char *id, struct wf_error *error)
{
    char path[PATH_SIZE], name[WF_ID_MAX + 6];
    json_t *record = NULL;
    if (wf_id_is_valid(id)) {
        (void)snprintf(name, sizeof name, "%s.json", id);
        path_of(ctl, name, path);
        record = json_load_file(path, 0, NULL);
    }
    if (!record)
        (void)wf_fail(error, WF_NOT_FOUND, "%s", ctl_fill(TEXT_NO_IMPORT, {"id", id}));
    return record;
}

int import_store_write(const struct ctl *ctl, const json_t *record, struct wf_error *error)
{
    char path[PATH_SIZE], fresh[PATH_SIZE + 8], name[WF_ID_MAX + 6];
    path_of(ctl, "", path);
    (void)mkdir(path, 0700);
    (void)snprintf(name, sizeof name, "%s.json", wf_text_in(record, "import"));
    path_of(ctl, name, path);
    (void)snprintf(fresh, sizeof fresh, "%s.new", path);
    if (json_dump_file(record, fresh, JSON_COMPACT) == 0 && rename(fresh, path) == 0)
        return 0;
    return wf_fail(error, WF_CONFIG,
                   "Cannot write %.100s. Run this with sudo, or as the user who started Endorse.",
                   path);
}

json_t *import_store_all(const struct ctl *ctl)
{
    char path[PATH_SIZE];
    json_t *all = json_array();
    path_of(ctl, "", path);
    DIR *folder = opendir(path);
    for (const struct dirent *entry; folder && (entry = readdir(folder));) {
        size_t length = strlen(entry->d_name);
        if (length < 6 || strcmp(entry->d_name + length - 5, ".json") != 0)
            continue;
        path_of(ctl, entry->d_name, path);
        json_t *record = json_load_file(path, 0, NULL);
        if (record)
            (void)json_array_append_new(all, record);
    }
    if (folder)
        (void)closedir(folder);
    ctl_sort(all, "imported_ms");
    return all;
}

/* ---- names that only this installation can make ---- */

int import_key_read(const struct ctl *ctl, struct import_key *key, struct wf_error *error)
{
    char hex[80];
    size_t length = 0;
    if (ctl_secret_line(ctl, "endorsectl.secrets", "import-key", hex, sizeof hex, error))
        return -1;
    if (sodium_hex2bin(key->bytes, sizeof key->bytes, hex, strlen(hex), NULL, &length, NULL) ||
        length != sizeof key->bytes)
        return wf_fail(error, WF_CONFIG,
                       "The import-key in endorsectl.secrets is not a valid key.");
    return 0;
}

void import_key_name(const struct import_key *key, const char *before, struct wf_bytes text,
                     size_t bytes, char *name, size_t size)
{
    uint8_t digest[32];
    size_t length = strlen(before);
    WF_ASSERT(length + 2 * bytes < size && bytes <= sizeof digest);
    wf_hmac(key->bytes, text, digest);
    memcpy(name, before, length);
    (void)sodium_bin2hex(name + length, size - length, digest, bytes);
}
