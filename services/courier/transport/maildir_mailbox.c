/* Reads returned mail from a local Maildir folder (wf_mailbox.h).  A scan offers each file in new/ to a callback, whose
 * answer decides its fate: the file is deleted, left for the next scan, or moved to cur/ if it was not understood. */
#include "maildir_mailbox.h"

#include "wf_mail_return.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

struct maildir {
    struct wf_mailbox port;
    const char *path;
    atomic_bool is_cut;
    uint8_t text[WF_MAIL_RETURN_MAX];
};

static int read_file(struct maildir *box, int folder, const char *name, struct wf_bytes *text)
{
    int file = openat(folder, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    ssize_t length = 0;
    *text = (struct wf_bytes){.data = box->text};
    while (file >= 0 && text->length < sizeof box->text &&
           (length = read(file, box->text + text->length, sizeof box->text - text->length)) > 0)
        text->length += (size_t)length;
    if (file >= 0)
        (void)close(file);
    return file < 0 || length < 0 ? -1 : 0;
}

static int settle(int folder, const char *name, enum wf_mailbox_fate fate)
{
    char kept[NAME_MAX + 16];
    (void)snprintf(kept, sizeof kept, "../cur/%s:2,", name);
    if (fate == WF_MAILBOX_UNREAD)
        return renameat(folder, name, folder, kept);
    return fate == WF_MAILBOX_DONE ? unlinkat(folder, name, 0) : 0;
}

static DIR *open_folder(const struct maildir *box, const char *name)
{
    g_autofree char *path = g_build_filename(box->path, name, NULL);
    return opendir(path);
}

/* Returns 0 if every message could be read and settled, or else an errno. */
static int offer_new(struct maildir *box, wf_mailbox_offer_f *offer, void *context)
{
    DIR *folder = open_folder(box, "new");
    if (!folder)
        return errno;
    int cause = faccessat(dirfd(folder), ".", W_OK, 0) ? errno : 0;
    bool is_writable = !cause;
    for (const struct dirent *entry; is_writable && !box->is_cut && (entry = readdir(folder));) {
        struct wf_bytes text;
        if (entry->d_name[0] == '.')
            continue;
        if (read_file(box, dirfd(folder), entry->d_name, &text))
            cause = errno == ENOENT ? cause : errno; /* another instance has taken it */
        else if (settle(dirfd(folder), entry->d_name, offer(context, text)))
            cause = errno;
    }
    (void)closedir(folder);
    return cause;
}

static void name_cause(int cause, char *text, size_t size)
{
    if (cause == EROFS)
        (void)g_strlcpy(text, "read-only: add it to ReadWritePaths of endorse@courier", size);
    else if (cause == ENOENT || cause == ENOTDIR)
        (void)g_strlcpy(text, "missing: check its spelling, and that it has new and cur", size);
    else if (cause == EACCES || cause == EPERM)
        (void)snprintf(text, size, "no access: give it and its files to user %.22s",
                       g_get_user_name());
    else if (cause == ELOOP || cause == EISDIR)
        (void)g_strlcpy(text, "not a file: remove links and folders from new", size);
    else if (cause)
        (void)g_strlcpy(text, g_strerror(cause), size);
}

static void scan(struct wf_mailbox *port, wf_mailbox_offer_f *offer, void *context,
                 struct wf_mailbox_scan *found)
{
    struct maildir *box = (struct maildir *)port;
    unsigned count = 0;
    name_cause(offer_new(box, offer, context), found->trouble, sizeof found->trouble);
    DIR *folder = open_folder(box, "cur");
    if (!folder)
        return;
    for (const struct dirent *entry; (entry = readdir(folder));)
        count += entry->d_name[0] != '.';
    (void)closedir(folder);
    if (count)
        (void)snprintf(found->unread, sizeof found->unread, "%u in cur", count);
}

static void cut(struct wf_mailbox *port)
{
    ((struct maildir *)port)->is_cut = true;
}

static void destroy(struct wf_mailbox *port)
{
    g_free(port);
}

struct wf_mailbox *maildir_mailbox_create(const char *path)
{
    struct maildir *box = g_new0(struct maildir, 1);
    box->port = (struct wf_mailbox){.scan = scan, .cut = cut, .destroy = destroy};
    box->path = path;
    return &box->port;
}
