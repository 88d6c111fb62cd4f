/* The mailbox of a sandbox, which saves emails in a maildir instead of sending them, and its pages at /sandbox/mail.
 * gateway_mail_keys() queues a visitor for a scan of the maildir, which gateway_mail_turn() carries out in small
 * steps.  The visitor's callback gets one key for each email, newest first: the file's time in MAIL_KEY_DIGITS
 * digits, a hyphen, and its name.  See SPEC.md, "Sandbox mail, clock, and scores". */

#include "sandbox_mailbox.h"

#include "wf_format_text.h"
#include "wf_slice.h"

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

struct mail_file {
    wf_time changed;
    char file[];
};
struct visitor {
    gateway_mail_keys_f *done;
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
    const struct mail_file *a = left, *b = right;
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

static void add_file(struct mail_scan *scan, const char *file)
{
    struct stat status;
    if (!mail_file_is_valid(file) ||
        fstatat(dirfd(scan->folder), file, &status, AT_SYMLINK_NOFOLLOW) != 0 ||
        !S_ISREG(status.st_mode))
        return;
    struct mail_file *found = g_malloc(sizeof *found + strlen(file) + 1);
    found->changed = (wf_time)status.st_mtim.tv_sec * 1000 + status.st_mtim.tv_nsec / 1000000;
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

static char **keys_of(GSequence *all)
{
    char **keys = g_malloc0_n((size_t)g_sequence_get_length(all) + 1, sizeof *keys), **key = keys;
    for (GSequenceIter *at = g_sequence_get_begin_iter(all); !g_sequence_iter_is_end(at);
         at = g_sequence_iter_next(at)) {
        const struct mail_file *found = g_sequence_get(at);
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
    scan->visitors[0].done(scan->visitors[0].context, keys_of(scan->found));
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

bool gateway_mail_keys(struct gateway *gateway, gateway_mail_keys_f *done, void *context)
{
    if (!gateway->mail_scan)
        gateway->mail_scan = g_malloc0(sizeof *gateway->mail_scan);
    struct mail_scan *scan = gateway->mail_scan;
    if (scan->waiting == VISITORS_MAX)
        return false;
    scan->visitors[scan->waiting++] = (struct visitor){done, context};
    return true;
}

/* ---- the pages ---- */

static void free_keys(void *keys)
{
    g_strfreev(keys);
}

static void on_keys(void *page, char **keys)
{
    page_stash(page, keys, free_keys);
    page_pause(page, 0);
}

static json_t *list_model(struct page *page, char **keys)
{
    size_t count = g_strv_length(keys), shown = 0;
    size_t pages = count ? (count + MAIL_PAGE_ROWS - 1) / MAIL_PAGE_ROWS : 1;
    size_t number = CLAMP(wf_slice_page(page_field(page, "page")), 1, pages);
    struct mail *mails = g_malloc0_n(MAIL_PAGE_ROWS, sizeof *mails);
    for (size_t i = (number - 1) * MAIL_PAGE_ROWS; i < count && i < number * MAIL_PAGE_ROWS; i++)
        shown +=
            gateway_mail_read(page->gateway, keys[i] + MAIL_KEY_DIGITS + 1, &mails[shown], NULL);
    json_t *model = mail_list_model(mails, shown, number, pages, count);
    g_free(mails);
    return model;
}

static void show_list(struct page *page)
{
    gateway_page_in_english(page, "/sandbox/mail");
    if (page_stashed(page))
        page_show(page, "mail_list.html", TEXT_SANDBOX_MAIL, list_model(page, page_stashed(page)));
    else if (gateway_mail_keys(page->gateway, on_keys, page))
        page_pause(page, WF_NEVER);
    else
        gateway_show_message(page, 503, TEXT_PAGE_AWAY, TEXT_PAGE_AWAY_HELP, NULL);
}

static void show_mail(struct page *page)
{
    struct mail mail = {0};
    struct wf_buffer body = {0};
    gateway_page_in_english(page, "/sandbox/mail");
    if (gateway_mail_read(page->gateway, page->web.params.values[0], &mail, &body))
        page_show(page, "mail.html", TEXT_SANDBOX_MAIL, mail_model(&mail, wf_buffer_bytes(&body)));
    else
        gateway_show_message(page, 404, TEXT_NO_MAIL, TEXT_NO_MAIL_HELP, NULL);
    wf_buffer_fini(&body);
}

void serve_mail(void *context, const struct wf_http_request *request,
                const struct http_params *params)
{
    struct gateway *gateway = context;
    bool is_list = strcmp(request->path, "/sandbox/mail") == 0;
    if (!gateway->sandbox_mail)
        gateway_send_not_found(gateway, request);
    else
        ops_serve(gateway, request, params, is_list ? show_list : show_mail);
}
