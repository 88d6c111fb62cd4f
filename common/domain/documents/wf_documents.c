/* Writes, reads, and deletes the encrypted files of uploaded documents.  A file's name begins with its "shelf", a
 * digest of the application or the person that it belongs to.
 *
 * A file is a head, and then a secret stream of libsodium.  It is sealed piece by piece, so an upload is in memory only
 * once.  The head lets backups and other machines check the file without its key.  Older files have none. */
#include "wf_documents.h"

#include "wf_seal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <sodium.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define STREAM(name) crypto_secretstream_xchacha20poly1305_##name
enum { PIECE = 64 * 1024, SEALED_PIECE = PIECE + STREAM(ABYTES) }; /* stored: never change them */

#define MARK "EndDoc2\n"
struct head {
    char mark[sizeof MARK - 1];
    uint8_t digest[crypto_hash_sha256_BYTES]; /* of the stream */
};

void wf_documents_shelf(struct wf_documents_of of, char shelf[static WF_DOCUMENT_HEX + 1])
{
    g_autofree char *name = of.application[0]
                                ? g_strconcat("application/", of.application, NULL)
                                : g_strconcat("person/", of.person, "/", of.association, NULL);
    uint8_t digest[32];
    wf_sha256(wf_bytes_of(name), digest);
    (void)sodium_bin2hex(shelf, WF_DOCUMENT_HEX + 1, digest, WF_DOCUMENT_HEX / 2);
}

static char *folder_of(struct wf_document_location location)
{
    return g_strdup_printf("%s/documents/%c", location.state_dir, location.shelf[0]);
}

static char *path_of(struct wf_document_location location)
{
    g_autofree char *folder = folder_of(location);
    return g_strdup_printf("%s/%s-%s", folder, location.shelf, location.file);
}

static bool sync_folder(struct wf_document_location location)
{
    g_autofree char *path = folder_of(location);
    int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool is_synced = folder >= 0 && fsync(folder) == 0;
    if (folder >= 0)
        (void)close(folder);
    return is_synced;
}

static bool put(int file, const uint8_t *bytes, size_t length)
{
    while (length) {
        ssize_t took = write(file, bytes, length);
        if (took < 0 && errno != EINTR)
            return false;
        bytes += MAX(took, 0);
        length -= (size_t)MAX(took, 0);
    }
    return true;
}

static bool put_sealed(int file, const uint8_t key[static 32], struct wf_bytes content)
{
    STREAM(state) stream;
    uint8_t sealed[SEALED_PIECE];
    (void)STREAM(init_push)(&stream, sealed, key);
    struct head head = {0};
    crypto_hash_sha256_state hash;
    (void)crypto_hash_sha256_init(&hash);
    (void)crypto_hash_sha256_update(&hash, sealed, STREAM(HEADERBYTES));
    bool is_put = lseek(file, sizeof head, SEEK_SET) > 0 && put(file, sealed, STREAM(HEADERBYTES));
    for (size_t at = 0; is_put && at < content.length; at += PIECE) {
        size_t length = MIN(content.length - at, (size_t)PIECE);
        (void)STREAM(push)(&stream, sealed, NULL, content.data + at, length, NULL, 0,
                           at + length == content.length ? STREAM(TAG_FINAL) : 0);
        (void)crypto_hash_sha256_update(&hash, sealed, length + STREAM(ABYTES));
        is_put = put(file, sealed, length + STREAM(ABYTES));
    }
    explicit_bzero(&stream, sizeof stream);
    memcpy(head.mark, MARK, sizeof head.mark);
    (void)crypto_hash_sha256_final(&hash, head.digest);
    return is_put && lseek(file, 0, SEEK_SET) == 0 &&
           put(file, (const uint8_t *)&head, sizeof head);
}

int wf_document_write(struct wf_document_location location, const uint8_t key[static 32],
                      struct wf_bytes content, struct wf_error *error)
{
    g_autofree char *path = path_of(location), *part = g_strconcat(path, ".XXXXXX", NULL);
    int file = mkostemp(part, O_CLOEXEC);
    /* Gateway and workspace run as different users of one group. */
    bool is_written = file >= 0 && fchmod(file, 0640) == 0 && put_sealed(file, key, content) &&
                      fsync(file) == 0 && rename(part, path) == 0 && sync_folder(location);
    int cause = errno;
    if (file >= 0) {
        (void)close(file);
        (void)unlink(part);
    }
    return is_written ? 0
                      : wf_fail(error, WF_AGAIN, "cannot write %s: %s", path, g_strerror(cause));
}

int wf_document_read(struct wf_document_location location, const uint8_t key[static 32],
                     struct wf_buffer *content, struct wf_error *error)
{
    g_autofree char *path = path_of(location);
    uint8_t sealed[SEALED_PIECE];
    STREAM(state) stream;
    uint8_t tag = 0;
    FILE *file = fopen(path, "rbe");
    if (!file)
        return wf_fail(error, WF_BROKEN, "cannot read %s: %s", path, g_strerror(errno));
    /* The encrypted stream authenticates itself, so the head's digest is not checked here. */
    bool has_head =
        fread(sealed, sizeof(struct head), 1, file) == 1 && memcmp(sealed, MARK, strlen(MARK)) == 0;
    bool is_good = (has_head || fseek(file, 0, SEEK_SET) == 0) &&
                   fread(sealed, STREAM(HEADERBYTES), 1, file) == 1 &&
                   STREAM(init_pull)(&stream, sealed, key) == 0;
    while (is_good && tag != STREAM(TAG_FINAL)) {
        unsigned long long opened = 0;
        size_t length = fread(sealed, 1, SEALED_PIECE, file);
        wf_buffer_reserve(content, PIECE);
        is_good = STREAM(pull)(&stream, content->data + content->length, &opened, &tag, sealed,
                               length, NULL, 0) == 0;
        content->length += opened;
    }
    explicit_bzero(&stream, sizeof stream);
    (void)fclose(file);
    return is_good ? 0 : wf_fail(error, WF_BROKEN, "%s is damaged", path);
}

bool wf_document_is_lost(struct wf_document_location location)
{
    g_autofree char *path = path_of(location);
    g_autofree char *mark = g_strdup_printf("%s/damage/documents/%s-%s", location.state_dir,
                                            location.shelf, location.file);
    return (access(path, F_OK) != 0 && errno == ENOENT) || access(mark, F_OK) == 0;
}

void wf_document_ask_for_check(struct wf_document_location location, const char *run_dir)
{
    g_autofree char *path = g_strdup_printf("%s/check-%s", run_dir, location.shelf);
    int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (file >= 0)
        (void)close(file);
}

int wf_document_delete(struct wf_document_location location, struct wf_error *error)
{
    g_autofree char *path = folder_of(location);
    g_autofree char *prefix = g_strconcat(location.shelf, "-", location.file, NULL);
    DIR *folder = opendir(path);
    int cause = folder || errno == ENOENT ? 0 : errno;
    bool has_any = false;
    for (const struct dirent *entry; folder && (entry = readdir(folder));) {
        if (!g_str_has_prefix(entry->d_name, prefix))
            continue;
        has_any = true;
        if (unlinkat(dirfd(folder), entry->d_name, 0) != 0 && errno != ENOENT)
            cause = errno;
    }
    if (folder)
        (void)closedir(folder);
    if (has_any && !sync_folder(location))
        cause = errno;
    return cause ? wf_fail(error, WF_AGAIN, "cannot delete in %s: %s", path, g_strerror(cause)) : 0;
}
