#include "audit_index_pages.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

enum { PAGE = 4096, SMALLEST_PAGE = 512, SUM = crypto_shorthash_BYTES };

/* SQLite's default VFS, and our copy of it, which checksums the pages that it reads and writes. */
static struct {
    sqlite3_vfs system;
    sqlite3_io_methods file;
} plain, checked;

static void sum_of(const uint8_t *page, sqlite3_int64 offset, uint8_t sum[static SUM])
{
    uint8_t key[crypto_shorthash_KEYBYTES] = {0};
    memcpy(key, &offset, sizeof offset);
    (void)crypto_shorthash(sum, page, PAGE - SUM, key);
}

static int read_page(sqlite3_file *file, void *bytes, int length, sqlite3_int64 offset)
{
    uint8_t sum[SUM];
    sqlite3_int64 size = 0;
    int status = plain.file.xRead(file, bytes, length, offset);
    if (length < SMALLEST_PAGE ||
        (status && !offset && !plain.file.xFileSize(file, &size) && !size))
        return status; /* a look at the header, or a new file */
    if (status || length != PAGE)
        return SQLITE_CORRUPT;
    sum_of(bytes, offset, sum);
    return memcmp(sum, (uint8_t *)bytes + PAGE - SUM, SUM) == 0 ? SQLITE_OK : SQLITE_CORRUPT;
}

static int write_page(sqlite3_file *file, const void *bytes, int length, sqlite3_int64 offset)
{
    uint8_t page[PAGE];
    if (length != PAGE)
        return SQLITE_CORRUPT;
    memcpy(page, bytes, PAGE);
    sum_of(page, offset, page + PAGE - SUM);
    return plain.file.xWrite(file, page, length, offset);
}

static int open_file(sqlite3_vfs *system, const char *name, sqlite3_file *file, int flags,
                     int *used)
{
    int status = plain.system.xOpen(system, name, file, flags, used);
    if (status || !name || !g_str_has_suffix(name, ".sqlite"))
        return status;
    checked.file = plain.file = *file->pMethods;
    checked.file.xRead = read_page;
    checked.file.xWrite = write_page;
    file->pMethods = &checked.file;
    return SQLITE_OK;
}

int audit_pages_open(const char *path, sqlite3 **data)
{
    int reserved = SUM;
    if (!checked.system.zName) {
        checked.system = plain.system = *sqlite3_vfs_find(NULL);
        checked.system.zName = "checked";
        checked.system.xOpen = open_file;
        (void)sqlite3_vfs_register(&checked.system, 0);
    }
    int status = sqlite3_open_v2(path, data, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE,
                                 checked.system.zName);
    if (!status)
        status = sqlite3_exec(*data, "PRAGMA page_size = 4096", NULL, NULL, NULL);
    return status ? status
                  : sqlite3_file_control(*data, "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved);
}
