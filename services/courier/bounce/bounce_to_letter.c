/* Reads bounces that arrive by email, and reports each to the letter that caused it.  There are two sources, a local
 * maildir and a hosted mailbox, and each gives at most one message in a turn of the loop.  Every message is settled
 * with a fate: it is done, not understood ("unread"), another instance's, or to be tried again later.  Trouble with a
 * source becomes a condition for operators. */
#include "bounce_to_letter.h"

#include "bounce_mailbox.h"
#include "effect_codec.h"
#include "mail_probe.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_current.h"
#include "wf_mail_return.h"
#include "wf_mailbox.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sys/eventfd.h>

struct source {
    struct courier *courier;
    struct wf_mailbox_watch *watch; /* NULL: it is not set up */
    bool is_shared;                 /* the mailbox also gets people's own mail */
    struct wf_mailbox_scan found;
};

struct mail_returns {
    struct source maildir, hosted;
    bool are_ignored;
};

/* ---- one report ---- */

static void settle(const struct source *source, enum wf_mailbox_fate fate)
{
    if (fate == WF_MAILBOX_UNREAD)
        wf_worker_count(source->courier->worker, WF_METRIC_BOUNCES_UNREAD);
    wf_mailbox_watch_settle(source->watch, fate);
}

static void take_outcome(void *context, const struct wf_outcome *outcome)
{
    const struct source *source = context;
    enum wf_reply reply = outcome->reply;
    if (reply == WF_REPLY_OK)
        wf_worker_count(source->courier->worker, WF_METRIC_MAILS_RETURNED);
    /* A conflict means that an earlier release took the report, and judged it differently. */
    if (reply == WF_REPLY_OK || reply == WF_REPLY_DUPLICATE || reply == WF_REPLY_CONFLICT)
        settle(source, WF_MAILBOX_DONE);
    else
        settle(source, reply == WF_REPLY_BUSY ? WF_MAILBOX_LATER : WF_MAILBOX_UNREAD);
}

static void report_bounce(struct source *source, const struct wf_mail_return *found)
{
    Endorse__V1__MailReturned payload = ENDORSE__V1__MAIL_RETURNED__INIT;
    struct wf_buffer packed = {0};
    char detail[WF_MAIL_DETAIL];
    wf_mail_return_encode(found, detail);
    payload.detail = detail;
    wf_pack(&payload.base, &packed);
    struct wf_act act = {.message = WF_MESSAGE_MAIL_RETURNED,
                         .to = wf_address_make(WF_COURIER, effect_machine.kind, found->id),
                         .actor = "",
                         .key = found->key,
                         .message_id = found->key,
                         .happened = wf_worker_now(source->courier->worker),
                         .payload = wf_buffer_bytes(&packed),
                         .done = take_outcome,
                         .context = source};
    if (!wf_worker_submit(source->courier->worker, &act))
        settle(source, WF_MAILBOX_LATER);
    wf_buffer_fini(&packed);
}

static bool is_test(const struct wf_mail_return *found)
{
    return g_str_has_prefix(found->id, WF_MAIL_TEST_ID);
}

/* Every instance sees every bounce.  The instance that owns the letter handles it, and instance 0
 * handles the rest. */
static bool is_mine(const struct wf_config *config, const struct wf_mail_return *found)
{
    unsigned partition = found->id[0] && !is_test(found) ? wf_partition(found->id) : 0;
    return partition % wf_config_instances(config, WF_COURIER) ==
           wf_config_number(config, "instance");
}

static int read_state(struct courier *courier, const char *id, enum effect_state *state)
{
    struct effect *letter = g_new(struct effect, 1);
    struct wf_error error = {0};
    int result = wf_current_read(courier->worker, &effect_machine, id, letter, &error);
    *state = letter->state;
    g_free(letter);
    return result;
}

/* Returns true if the bounce must go to its letter.  Otherwise `fate` says what happens to it. */
static bool judge(const struct source *source, const struct wf_mail_return *found,
                  enum wf_mailbox_fate *fate)
{
    struct courier *courier = source->courier;
    enum effect_state state = EFFECT_NONE;
    *fate = WF_MAILBOX_NOT_MINE;
    if (!is_mine(courier->config, found))
        return false;
    if (is_test(found) && found->kind == WF_MAIL_RETURN_FAILED)
        mail_probe_returned(courier, found->id, found->detail);
    *fate = WF_MAILBOX_LATER;
    if (found->id[0] && read_state(courier, found->id, &state))
        return false;
    /* Try later: a bounce can arrive before the relay's "accepted", and would then be ignored. */
    if (state == EFFECT_SENDING || wf_worker_is_draining(courier->worker))
        return false;
    /* Other mail programs make Message-IDs that look like ours. */
    bool is_ours = state != EFFECT_NONE;
    bool is_unread = found->kind == WF_MAIL_RETURN_NONE && (is_ours || !source->is_shared);
    *fate = is_unread ? WF_MAILBOX_UNREAD : WF_MAILBOX_DONE;
    return is_ours && found->kind == WF_MAIL_RETURN_FAILED;
}

static void handle_message(struct source *source, struct wf_bytes message)
{
    struct wf_mail_return found;
    enum wf_mailbox_fate fate;
    wf_mail_return_read(message, &found);
    if (judge(source, &found, &fate))
        report_bounce(source, &found);
    else
        settle(source, fate);
}

/* ---- the two sources ---- */

/* Returns whether a scan has ended. */
static bool poll_source(struct source *source)
{
    struct wf_bytes message;
    if (!source->watch)
        return false;
    if (wf_mailbox_watch_take(source->watch, &message))
        handle_message(source, message);
    return wf_mailbox_watch_result(source->watch, &source->found);
}

static void set_condition(const struct source *source, enum wf_condition condition,
                          const char *detail)
{
    wf_worker_condition(source->courier->worker, condition, detail[0] ? detail : NULL);
}

static void report_unread(const struct mail_returns *returns)
{
    const char *one = returns->maildir.found.unread, *other = returns->hosted.found.unread;
    g_autofree char *both = g_strconcat(one, one[0] && other[0] ? "; " : "", other, NULL);
    set_condition(&returns->maildir, WF_CONDITION_BOUNCES_UNREAD, both);
}

void mail_returns_turn(struct mail_returns *returns)
{
    struct source *maildir = &returns->maildir, *hosted = &returns->hosted;
    wf_worker_condition(maildir->courier->worker, WF_CONDITION_BOUNCES_IGNORED,
                        returns->are_ignored ? "" : NULL);
    if (poll_source(maildir)) {
        set_condition(maildir, WF_CONDITION_BOUNCES_CLOSED, maildir->found.trouble);
        report_unread(returns);
    }
    if (poll_source(hosted)) {
        const struct wf_mailbox_scan *found = &hosted->found;
        set_condition(hosted, WF_CONDITION_MAILBOX_REFUSED,
                      found->is_refused ? found->trouble : "");
        set_condition(hosted, WF_CONDITION_MAILBOX_UNREACHABLE,
                      found->is_refused ? "" : found->trouble);
        report_unread(returns);
    }
}

static void wake(void *context, int fd, int ready)
{
    eventfd_t count;
    (void)context;
    (void)ready;
    (void)eventfd_read(fd, &count); /* the next turn takes what there is */
}

static void start(struct source *source, struct wf_mailbox *mailbox, wf_time usual_pause)
{
    wf_time pause = wf_config_number(source->courier->config, "bounce_scan_seconds") * WF_SECOND;
    if (!mailbox)
        return;
    source->watch = wf_mailbox_watch_create(mailbox, pause ? pause : usual_pause);
    wf_bus_watch(wf_worker_bus(source->courier->worker), wf_mailbox_watch_fd(source->watch),
                 WF_WATCH_READ, wake, NULL);
}

static void stop(struct source *source)
{
    if (!source->watch)
        return;
    wf_bus_watch(wf_worker_bus(source->courier->worker), wf_mailbox_watch_fd(source->watch), 0,
                 wake, NULL);
    wf_mailbox_watch_destroy(&source->watch);
}

struct mail_returns *mail_returns_create(struct courier *courier, struct wf_mailbox *maildir,
                                         struct wf_mailbox *hosted)
{
    struct mail_returns *returns = g_new0(struct mail_returns, 1);
    returns->maildir = (struct source){.courier = courier};
    returns->hosted = (struct source){.courier = courier, .is_shared = true};
    returns->are_ignored = mail_ignores_bounces(courier->config);
    start(&returns->maildir, maildir, 10 * WF_SECOND);
    start(&returns->hosted, hosted, WF_MINUTE);
    return returns;
}

void mail_returns_destroy(struct mail_returns **returns)
{
    if (!*returns)
        return;
    stop(&(*returns)->maildir);
    stop(&(*returns)->hosted);
    g_clear_pointer(returns, g_free);
}
