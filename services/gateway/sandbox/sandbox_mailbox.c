/* /sandbox/mail: emails that were saved instead of sent.  GATEWAY 6. */

#include "sandbox_mailbox.h"

#include "wf_say.h"

#include <dirent.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gateway_texts.def"

static const char *const boxes[] = {"new", "cur"};
enum { BOXES = 2, FILES_PER_TURN = 128, VISITORS_MAX = 64 };

struct found {
    wf_time changed;
    unsigned box;
    char file[];
};
struct visitor {
    uint64_t ticket;
    size_t page;
    struct gateway_frame frame;
    gateway_mail_keys_f *done; /* instead of a page */
    void *context;
};
/* Sorting by date takes a stat() of every file, which can take seconds.  So the maildir is read a few files per
 * turn, and other requests are served in between.  A visitor who arrives during a scan waits for the next one,
 * which will include every email that was there when they asked. */
struct mail_scan {
    DIR *folder; /* of boxes[box], or NULL */
    unsigned box;
    GSequence *found;         /* newest first; NULL between scans */
    unsigned waiting, served; /* this scan is for the first `served` visitors */
    struct visitor visitors[VISITORS_MAX];
};

static int newest_first(const void *left, const void *right, void *unused)
{
    (void)unused;
    const struct found *a = left, *b = right;
    if (a->changed != b->changed)
        return a->changed < b->changed ? 1 : -1;
    return strcmp(b->file, a->file);
}

/* Returns false if the file cannot be read or is a symbolic link. */
static bool read_mail(const struct gateway *gateway, unsigned box, const char *file,
                      struct mail *mail, struct wf_buffer *body)
{
    char path[sizeof gateway->mail_folder + MAIL_FILE_MAX + 8];
    uint8_t *bytes = malloc(MAIL_BYTES_MAX);
    WF_ASSERT(bytes);
    (void)snprintf(path, sizeof path, "%s/%s/%s", gateway->mail_folder, boxes[box], file);
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    ssize_t got = fd >= 0 ? read(fd, bytes, MAIL_BYTES_MAX) : -1;
    if (fd >= 0)
        (void)close(fd);
    if (got >= 0) {
        mail_read((struct wf_bytes){.data = bytes, .length = (size_t)got}, mail, body);
        (void)snprintf(mail->file, sizeof mail->file, "%s", file);
    }
    free(bytes);
    return got >= 0;
}

bool gateway_mail_read(const struct gateway *gateway, const char *file, struct mail *mail,
                       struct wf_buffer *body)
{
    bool found = false;
    for (unsigned box = 0; box < BOXES && !found; box++)
        found = mail_file_is_valid(file) && read_mail(gateway, box, file, mail, body);
    return found;
}

/* True if the page exists for this visitor; otherwise it has been answered. */
static bool is_served(struct gateway *gateway, const struct wf_http_request *request,
                      struct gateway_frame *frame)
{
    *frame = gateway_public_frame(gateway, request, TEXT_SANDBOX_MAIL, "/sandbox/mail");
    if (gateway->sandbox_mail)
        return gateway_admits_operator(gateway, request);
    gateway_send_message(gateway, request->ticket, 404, frame, TEXT_NOT_FOUND, TEXT_NOT_FOUND_HELP,
                         NULL);
    return false;
}

static void add_file(struct mail_scan *scan, const char *file)
{
    struct stat status;
    if (!mail_file_is_valid(file) ||
        fstatat(dirfd(scan->folder), file, &status, AT_SYMLINK_NOFOLLOW) != 0 ||
        !S_ISREG(status.st_mode))
        return;
    struct found *found = g_malloc(sizeof *found + strlen(file) + 1);
    found->changed = (wf_time)status.st_mtim.tv_sec * 1000 + status.st_mtim.tv_nsec / 1000000;
    found->box = scan->box;
    memcpy(found->file, file, strlen(file) + 1);
    (void)g_sequence_insert_sorted(scan->found, found, newest_first, NULL);
}

static void scan_next(const struct gateway *gateway, struct mail_scan *scan)
{
    if (!scan->folder) {
        char *path = g_build_filename(gateway->mail_folder, boxes[scan->box], NULL);
        scan->folder = opendir(path);
        g_free(path);
    }
    const struct dirent *entry = scan->folder ? readdir(scan->folder) : NULL;
    if (entry) {
        add_file(scan, entry->d_name);
        return;
    }
    if (scan->folder)
        (void)closedir(scan->folder);
    scan->folder = NULL;
    scan->box++;
}

static void send_list(struct gateway *gateway, GSequence *all, const struct visitor *visitor)
{
    size_t count = (size_t)g_sequence_get_length(all), shown = 0;
    size_t pages = count ? (count + MAIL_PAGE_ROWS - 1) / MAIL_PAGE_ROWS : 1;
    size_t page = MIN(visitor->page, pages);
    struct mail *mails = g_malloc0_n(MAIL_PAGE_ROWS, sizeof *mails);
    for (size_t i = (page - 1) * MAIL_PAGE_ROWS; i < count && i < page * MAIL_PAGE_ROWS; i++) {
        const struct found *found = g_sequence_get(g_sequence_get_iter_at_pos(all, (int)i));
        shown += read_mail(gateway, found->box, found->file, &mails[shown], NULL);
    }
    gateway_send_html(gateway, visitor->ticket, 200, "mail_list.html",
                      mail_list_model(mails, shown, page, pages, count), &visitor->frame);
    g_free(mails);
}

static char **keys_of(GSequence *all)
{
    char **keys = g_malloc0_n((size_t)g_sequence_get_length(all) + 1, sizeof *keys), **key = keys;
    for (GSequenceIter *at = g_sequence_get_begin_iter(all); !g_sequence_iter_is_end(at);
         at = g_sequence_iter_next(at)) {
        const struct found *found = g_sequence_get(at);
        *key++ =
            g_strdup_printf("%0*lld-%s", MAIL_KEY_DIGITS, (long long)found->changed, found->file);
    }
    return keys;
}

bool gateway_mail_turn(struct gateway *gateway)
{
    struct mail_scan *scan = gateway->mail_scan;
    if (!scan || !scan->waiting)
        return false;
    if (!scan->found) {
        scan->found = g_sequence_new(g_free);
        scan->box = 0;
        scan->served = scan->waiting;
    }
    for (unsigned i = 0; i < FILES_PER_TURN && scan->box < BOXES; i++)
        scan_next(gateway, scan);
    if (scan->box < BOXES)
        return true;
    if (scan->visitors[0].done)
        scan->visitors[0].done(scan->visitors[0].context, keys_of(scan->found));
    else
        send_list(gateway, scan->found, &scan->visitors[0]);
    scan->waiting--;
    memmove(&scan->visitors[0], &scan->visitors[1], scan->waiting * sizeof scan->visitors[0]);
    if (--scan->served == 0) {
        g_sequence_free(scan->found);
        scan->found = NULL;
    }
    return true; /* the connection may have another request queued */
}

void gateway_mail_close(struct gateway *gateway)
{
    struct mail_scan *scan = gateway->mail_scan;
    if (scan && scan->folder)
        (void)closedir(scan->folder);
    if (scan && scan->found)
        g_sequence_free(scan->found);
    g_free(scan);
    gateway->mail_scan = NULL;
}

static bool add_visitor(struct gateway *gateway, struct visitor visitor)
{
    if (!gateway->mail_scan)
        gateway->mail_scan = g_malloc0(sizeof *gateway->mail_scan);
    struct mail_scan *scan = gateway->mail_scan;
    if (scan->waiting == VISITORS_MAX)
        return false;
    scan->visitors[scan->waiting++] = visitor;
    return true;
}

bool gateway_mail_keys(struct gateway *gateway, gateway_mail_keys_f *done, void *context)
{
    return add_visitor(gateway, (struct visitor){.done = done, .context = context});
}

void serve_mail_list(void *context, const struct wf_http_request *request,
                     const struct http_params *params)
{
    struct gateway *gateway = context;
    struct gateway_frame frame;
    guint64 page = 1; /* also for a number that cannot be read */
    (void)params;
    if (!is_served(gateway, request, &frame))
        return;
    if (g_str_has_prefix(request->query, "page="))
        (void)g_ascii_string_to_unsigned(request->query + strlen("page="), 10, 1, G_MAXINT, &page,
                                         NULL);
    if (!add_visitor(gateway,
                     (struct visitor){.ticket = request->ticket, .page = page, .frame = frame}))
        gateway_send_busy(gateway, request->ticket, 503, WF_SECOND, TEXT_BUSY);
}

void serve_mail(void *context, const struct wf_http_request *request,
                const struct http_params *params)
{
    struct gateway *gateway = context;
    struct gateway_frame frame;
    struct mail mail = {0};
    struct wf_buffer body = {0};
    if (!is_served(gateway, request, &frame))
        return;
    if (gateway_mail_read(gateway, params->values[0], &mail, &body))
        gateway_send_html(gateway, request->ticket, 200, "mail.html",
                          mail_model(&mail, wf_buffer_bytes(&body)), &frame);
    else
        gateway_send_message(gateway, request->ticket, 404, &frame, TEXT_NO_MAIL, TEXT_NO_MAIL_HELP,
                             NULL);
    wf_buffer_fini(&body);
}
