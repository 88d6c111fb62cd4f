/* A mailer (wf_mailer.h) that writes each letter into a Maildir folder instead of sending it.  It answers in the next
 * turn, with the codes that a relay would give.  To try out failures, mail to the domain bounce.example is rejected,
 * and mail to defer.example fails temporarily. */
#include "maildir_mailer.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct answer_row {
    char id[65];
    uint32_t attempt;
    struct wf_mail_answer answer;
    wf_mail_done_f *done;
    void *context;
};

struct maildir_mailer {
    struct wf_mailer port;
    int tmp, fresh;  /* folders */
    GArray *answers; /* written; reported in the next turn */
};

static const struct wf_mail_answer not_writable = {
    .result = WF_MAIL_REFUSED_US, .detail = "maildir not writable", .is_silence = true};

static bool ends_in_domain(const char *address, const char *domain)
{
    const char *at = strchr(address, '@');
    size_t length = strlen(address), wanted = strlen(domain);
    if (!at || strlen(at) <= wanted)
        return false;
    const char *end = address + length - wanted;
    return strcasecmp(end, domain) == 0 && (end[-1] == '@' || end[-1] == '.');
}

static int write_all(int file, struct wf_bytes bytes)
{
    for (size_t done = 0; done < bytes.length;) {
        ssize_t length = write(file, bytes.data + done, bytes.length - done);
        if (length < 0 && errno == EINTR)
            continue;
        if (length < 0)
            return -1;
        done += (size_t)length;
    }
    return 0;
}

/* Writes the mail to tmp/, and then moves it to new/ under the same name. So a reader never sees
 * half a mail, and a repeat does not make a second one. */
static int deliver(const struct maildir_mailer *mailer, const struct wf_mail *mail)
{
    int file = openat(mailer->tmp, mail->id, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
    if (file < 0)
        return -1;
    int failed = write_all(file, mail->message) || fsync(file);
    if (close(file) || failed)
        return -1;
    return renameat(mailer->tmp, mail->id, mailer->fresh, mail->id);
}

static int send_mail(struct wf_mailer *port, const struct wf_mail *mail, wf_mail_done_f *done,
                     void *context, struct wf_error *error)
{
    struct maildir_mailer *mailer = (struct maildir_mailer *)port;
    if (!wf_mail_address_is_safe(mail->to) || !wf_mail_address_is_safe(mail->return_path))
        return wf_fail(error, WF_INVALID, "mail %s: an address is not valid for SMTP", mail->id);
    struct answer_row row = {.attempt = mail->attempt, .done = done, .context = context};
    (void)snprintf(row.id, sizeof row.id, "%s", mail->id);
    if (ends_in_domain(mail->to, "bounce.example"))
        row.answer = (struct wf_mail_answer){.result = WF_MAIL_REJECTED, .detail = "550 5.1.1"};
    else if (ends_in_domain(mail->to, "defer.example"))
        row.answer = (struct wf_mail_answer){.result = WF_MAIL_FAILED, .detail = "451 4.3.0"};
    else if (deliver(mailer, mail))
        row.answer = not_writable;
    else
        row.answer = (struct wf_mail_answer){.result = WF_MAIL_ACCEPTED, .detail = "250 2.0.0"};
    g_array_append_val(mailer->answers, row);
    return 0;
}

static wf_time turn(struct wf_mailer *port, wf_time now)
{
    struct maildir_mailer *mailer = (struct maildir_mailer *)port;
    guint count = mailer->answers->len;
    if (!count)
        return WF_NEVER;
    bool is_on_disk = fsync(mailer->fresh) == 0; /* one flush covers the names of all */
    for (size_t i = 0; i < count; i++) {
        struct answer_row row = g_array_index(mailer->answers, struct answer_row, i);
        if (!is_on_disk && row.answer.result == WF_MAIL_ACCEPTED)
            row.answer = not_writable;
        row.done(row.context, row.id, row.attempt, &row.answer);
    }
    g_array_remove_range(mailer->answers, 0, count);
    return mailer->answers->len ? now : WF_NEVER;
}

static void destroy(struct wf_mailer **port)
{
    struct maildir_mailer *mailer = (struct maildir_mailer *)*port;
    *port = NULL;
    close(mailer->tmp);
    close(mailer->fresh);
    g_array_unref(mailer->answers);
    free(mailer);
}

static int open_folder(int parent, const char *name)
{
    if (mkdirat(parent, name, 0770) && errno != EEXIST)
        return -1;
    return openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

int maildir_mailer_create(struct wf_mailer **mailer_at, const char *folder, struct wf_error *error)
{
    static const struct wf_mailer_ops ops = {.send = send_mail, .turn = turn, .destroy = destroy};
    int parent = open_folder(AT_FDCWD, folder);
    int tmp = parent < 0 ? -1 : open_folder(parent, "tmp");
    int fresh = tmp < 0 ? -1 : open_folder(parent, "new");
    int cur = fresh < 0 ? -1 : open_folder(parent, "cur");
    int reason = errno;
    if (parent >= 0)
        close(parent);
    if (cur < 0) {
        if (tmp >= 0)
            close(tmp);
        if (fresh >= 0)
            close(fresh);
        return wf_fail(error, WF_CONFIG, "the maildir %s cannot be used: %s", folder,
                       strerror(reason));
    }
    close(cur);
    struct maildir_mailer *mailer = calloc(1, sizeof *mailer);
    WF_ASSERT(mailer);
    mailer->port.ops = &ops;
    mailer->tmp = tmp;
    mailer->fresh = fresh;
    mailer->answers = g_array_new(FALSE, FALSE, sizeof(struct answer_row));
    *mailer_at = &mailer->port;
    return 0;
}
