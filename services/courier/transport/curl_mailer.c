/* Sends letters to an SMTP relay without blocking the worker's loop (wf_mailer.h).  The loop's thread puts each letter
 * in the `waiting` queue.  A sender, which is a thread with a connection of its own (curl_dialogue.c), takes it, sends
 * it, and puts it in the `answered` queue.  An eventfd then wakes the loop, and turn() calls the letter's callback.
 * Senders start on demand, and keep an idle connection for a short while. */
#include "curl_mailer.h"

#include "curl_dialogue.h"

#include <curl/curl.h>
#include <glib.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

enum { REST_SECONDS = 10 }; /* relays close idle connections, so old ones are not reused */

struct letter {
    char *id, *return_path, *to;
    uint32_t attempt;
    bool is_test, needs_new_token;
    struct wf_buffer message;
    wf_mail_done_f *done;
    void *context;
    struct wf_mail_answer answer;
    GList link; /* in one of the mailer's queues */
};

struct sender {
    struct curl_mailer *mailer;
    struct curl_dialogue *dialogue;
    pthread_t thread;
    bool is_ready; /* under the lock: it is idle, and its connection is open */
};

struct curl_mailer {
    struct wf_mailer port;
    struct wf_bus *bus;
    struct curl_mailer_settings settings; /* with a copy of the URL */
    struct curl_login *login;
    int wake;
    unsigned in_flight, sender_count; /* the loop's thread alone */
    struct sender *senders;

    pthread_mutex_t lock; /* for what is below */
    pthread_cond_t work;
    GQueue waiting, answered;
    bool is_ending;
};

static struct letter *take_first(GQueue *letters)
{
    GList *link = g_queue_pop_head_link(letters);
    return link ? link->data : NULL;
}

static void letter_free(struct letter *letter)
{
    g_free(letter->id);
    g_free(letter->return_path);
    g_free(letter->to);
    wf_buffer_fini(&letter->message);
    free(letter);
}

/* ---- a sender's thread ---- */

/* Whether this sender should wake up: to take a letter, or because the mailer is ending. A sender without an open
 * connection skips one waiting letter for each idle sender that has one. So it connects only for a letter that no
 * open connection can take, because relays count idle connections too. */
static bool has_work(const struct sender *sender)
{
    const struct curl_mailer *mailer = sender->mailer;
    const GList *letter = mailer->waiting.head;
    for (unsigned i = 0; letter && !sender->is_ready && i < mailer->settings.max; i++) {
        if (mailer->senders[i].is_ready)
            letter = letter->next;
    }
    return letter || mailer->is_ending;
}

/* Waits until has_work() is true, and hangs up after REST_SECONDS without a letter. The caller holds the lock. */
static void wait_for_work(struct sender *sender)
{
    struct curl_mailer *mailer = sender->mailer;
    struct timespec until;
    clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_sec += REST_SECONDS;
    int is_over = 0;
    while (!has_work(sender) && !is_over)
        is_over = pthread_cond_timedwait(&mailer->work, &mailer->lock, &until);
    if (has_work(sender))
        return;
    sender->is_ready = false;
    pthread_mutex_unlock(&mailer->lock);
    curl_dialogue_hang_up(sender->dialogue);
    pthread_mutex_lock(&mailer->lock);
    while (!has_work(sender))
        pthread_cond_wait(&mailer->work, &mailer->lock);
}

/* Waits for the next letter. NULL: the mailer is shutting down. */
static struct letter *next_letter(struct sender *sender)
{
    struct curl_mailer *mailer = sender->mailer;
    pthread_mutex_lock(&mailer->lock);
    wait_for_work(sender);
    sender->is_ready = false;
    struct letter *letter = mailer->is_ending ? NULL : take_first(&mailer->waiting);
    pthread_mutex_unlock(&mailer->lock);
    return letter;
}

static void *run_sender(void *context)
{
    struct sender *sender = context;
    struct curl_mailer *mailer = sender->mailer;
    for (struct letter *letter = next_letter(sender); letter; letter = next_letter(sender)) {
        struct wf_mail mail = {.id = letter->id,
                               .attempt = letter->attempt,
                               .return_path = letter->return_path,
                               .to = letter->to,
                               .is_test = letter->is_test,
                               .needs_new_token = letter->needs_new_token,
                               .message = wf_buffer_bytes(&letter->message)};
        curl_dialogue_send(sender->dialogue, &mail, &letter->answer);
        /* libcurl may keep a connection that has broken, or that the relay counts as one too many. */
        if (letter->answer.result == WF_MAIL_UNCERTAIN ||
            letter->answer.limit == WF_MAIL_LIMIT_CONNECTIONS)
            curl_dialogue_hang_up(sender->dialogue);
        bool is_open = curl_dialogue_is_open(sender->dialogue);
        pthread_mutex_lock(&mailer->lock);
        sender->is_ready = is_open;
        g_queue_push_tail_link(&mailer->answered, &letter->link);
        pthread_mutex_unlock(&mailer->lock);
        (void)eventfd_write(mailer->wake, 1);
    }
    return NULL;
}

/* Starts a sender thread with signals blocked, since the main loop handles them. */
static int start_sender(struct curl_mailer *mailer, struct wf_error *error)
{
    struct sender *sender = &mailer->senders[mailer->sender_count];
    sigset_t all, before;
    sender->mailer = mailer;
    sender->dialogue = curl_dialogue_create(&mailer->settings, mailer->login);
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    int failed = pthread_create(&sender->thread, NULL, run_sender, sender);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (failed) {
        curl_dialogue_destroy(&sender->dialogue);
        return wf_fail(error, WF_AGAIN, "no thread for a mail: %s", strerror(failed));
    }
    mailer->sender_count++;
    return 0;
}

/* ---- the port, on the loop's thread ---- */

static int send_mail(struct wf_mailer *port, const struct wf_mail *mail, wf_mail_done_f *done,
                     void *context, struct wf_error *error)
{
    struct curl_mailer *mailer = (struct curl_mailer *)port;
    if (!wf_mail_address_is_safe(mail->to) || !wf_mail_address_is_safe(mail->return_path))
        return wf_fail(error, WF_INVALID, "mail %s: an address is not valid for SMTP", mail->id);
    if (mailer->in_flight >= mailer->settings.max)
        return wf_fail(error, WF_LIMIT, "the limit of %u emails in flight is reached",
                       mailer->in_flight);
    /* Starts another sender if all are busy. A failure counts only if there is no sender at all; otherwise the letter
     * waits for one. */
    if (mailer->in_flight >= mailer->sender_count && start_sender(mailer, error) &&
        mailer->sender_count == 0)
        return -1;
    struct letter *letter = calloc(1, sizeof *letter);
    WF_ASSERT(letter);
    letter->id = g_strdup(mail->id);
    letter->return_path = g_strdup(mail->return_path);
    letter->to = g_strdup(mail->to);
    letter->attempt = mail->attempt;
    letter->is_test = mail->is_test;
    letter->needs_new_token = mail->needs_new_token;
    letter->done = done;
    letter->context = context;
    letter->link.data = letter;
    wf_buffer_append(&letter->message, mail->message.data, mail->message.length);
    mailer->in_flight++;
    pthread_mutex_lock(&mailer->lock);
    g_queue_push_tail_link(&mailer->waiting, &letter->link);
    pthread_cond_broadcast(&mailer->work);
    pthread_mutex_unlock(&mailer->lock);
    return 0;
}

/* Returns how long it is until some sender's wait for the relay counts as stuck: 0 if one does, or WF_NEVER. */
static wf_time time_left(struct curl_mailer *mailer)
{
    wf_time min = WF_NEVER;
    for (unsigned i = 0; i < mailer->sender_count; i++) {
        wf_time left = curl_dialogue_timeout(mailer->senders[i].dialogue);
        min = left < min ? left : min;
    }
    return min;
}

static bool is_stuck(struct wf_mailer *port)
{
    return time_left((struct curl_mailer *)port) == 0;
}

static wf_time turn(struct wf_mailer *port, wf_time now)
{
    struct curl_mailer *mailer = (struct curl_mailer *)port;
    pthread_mutex_lock(&mailer->lock);
    GQueue answered = mailer->answered;
    g_queue_init(&mailer->answered);
    pthread_mutex_unlock(&mailer->lock);
    for (struct letter *letter; (letter = take_first(&answered));) {
        mailer->in_flight--;
        letter->done(letter->context, letter->id, letter->attempt, &letter->answer);
        letter_free(letter);
    }
    wf_time min = mailer->in_flight ? time_left(mailer) : WF_NEVER;
    /* Asks for a turn when a sender would become stuck, and once a second while one is. */
    return min == WF_NEVER ? WF_NEVER : now + (min ? min : WF_SECOND);
}

static void note_answers(void *context, int fd, int ready)
{
    eventfd_t count;
    (void)context;
    (void)ready;
    (void)eventfd_read(fd, &count); /* this only clears the wake-up; turn() collects the answers */
}

/* Cut the connections first, so half a message is never accepted and no thread waits for a relay. */
static void end_senders(struct curl_mailer *mailer)
{
    pthread_mutex_lock(&mailer->lock);
    mailer->is_ending = true;
    pthread_cond_broadcast(&mailer->work);
    pthread_mutex_unlock(&mailer->lock);
    for (unsigned i = 0; i < mailer->sender_count; i++)
        curl_dialogue_cut(mailer->senders[i].dialogue);
    curl_login_cut(mailer->login);
    for (unsigned i = 0; i < mailer->sender_count; i++) {
        (void)pthread_join(mailer->senders[i].thread, NULL);
        curl_dialogue_destroy(&mailer->senders[i].dialogue);
    }
}

static void destroy(struct wf_mailer **port)
{
    struct curl_mailer *mailer = (struct curl_mailer *)*port;
    *port = NULL;
    end_senders(mailer);
    curl_login_destroy(&mailer->login);
    for (struct letter *letter; (letter = take_first(&mailer->waiting));)
        letter_free(letter);
    for (struct letter *letter; (letter = take_first(&mailer->answered));)
        letter_free(letter);
    wf_bus_watch(mailer->bus, mailer->wake, 0, note_answers, mailer);
    close(mailer->wake);
    pthread_cond_destroy(&mailer->work);
    pthread_mutex_destroy(&mailer->lock);
    curl_global_cleanup();
    g_free((char *)mailer->settings.url);
    free(mailer->senders);
    free(mailer);
}

struct wf_mail_answer curl_mailer_probe(const struct curl_mailer_settings *settings)
{
    struct curl_mailer_settings brief = *settings;
    struct wf_mail_answer answer;
    brief.timeout = 10 * WF_SECOND;
    WF_ASSERT(curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
    struct curl_login *login = curl_login_create(&brief.login);
    struct curl_dialogue *dialogue = curl_dialogue_create(&brief, login);
    curl_dialogue_send(dialogue, &(struct wf_mail){.is_test = true}, &answer);
    curl_dialogue_destroy(&dialogue);
    curl_login_destroy(&login);
    curl_global_cleanup();
    return answer;
}

static void init_lock(struct curl_mailer *mailer)
{
    pthread_condattr_t attributes;
    int failed = pthread_condattr_init(&attributes);
    failed |= pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    failed |= pthread_cond_init(&mailer->work, &attributes);
    failed |= pthread_mutex_init(&mailer->lock, NULL);
    WF_ASSERT(!failed);
    pthread_condattr_destroy(&attributes);
}

int curl_mailer_create(struct wf_mailer **mailer_at, struct wf_bus *bus,
                       const struct curl_mailer_settings *settings, struct wf_error *error)
{
    static const struct wf_mailer_ops ops = {
        .send = send_mail, .turn = turn, .is_stuck = is_stuck, .destroy = destroy};
    if (strncmp(settings->url, "smtp://", 7) != 0 && strncmp(settings->url, "smtps://", 8) != 0)
        return wf_fail(error, WF_CONFIG, "smtp_url must begin with smtp:// or smtps://");
    int wake = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (wake < 0)
        return wf_fail(error, WF_AGAIN, "no eventfd for the mailer");
    struct curl_mailer *mailer = calloc(1, sizeof *mailer);
    WF_ASSERT(mailer && curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
    mailer->senders = calloc(settings->max, sizeof *mailer->senders);
    WF_ASSERT(mailer->senders);
    mailer->port.ops = &ops;
    mailer->bus = bus;
    mailer->wake = wake;
    mailer->settings = *settings;
    mailer->settings.url = g_strdup(settings->url);
    mailer->login = curl_login_create(&settings->login);
    init_lock(mailer);
    wf_bus_watch(bus, wake, WF_WATCH_READ, note_answers, mailer);
    *mailer_at = &mailer->port;
    return 0;
}
