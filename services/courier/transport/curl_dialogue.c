/* One SMTP session with the mail relay, which a sender thread of curl_mailer.c uses for letter after letter.
 * curl_dialogue_send blocks until it has an answer.  It tries again if a reused connection was stale, or if the relay
 * rejected an OAuth token.
 *
 * libcurl does not say how far a conversation got, so its callbacks follow the commands and replies.  They track a
 * "phase", which selects the timeout, and a "step", which tells an operator where a failure happened.  judge() turns
 * the result into a struct wf_mail_answer; a letter that was sent in full but not confirmed is WF_MAIL_UNCERTAIN. */
#include "curl_dialogue.h"

#include "curl_engine.h"
#include "wf_mail_judge.h"

#include <glib.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* The timeout of each stage, from RFC 5321 4.5.3.2.  After `noticed` the wait is reported: a working
 * relay answers sooner, though it may scan a message before accepting it. */
enum phase { RESTING, CONNECTING, GREETING, SENDER, RECIPIENT, DATA, MESSAGE, END, QUITTING };
static const struct {
    wf_time longest, noticed;
} waits[] = {
    [RESTING] = {WF_NEVER, WF_NEVER},
    [CONNECTING] = {10 * WF_SECOND, 10 * WF_SECOND}, /* time for three SYN packets */
    [GREETING] = {5 * WF_MINUTE, 10 * WF_SECOND},    /* includes TLS and the login */
    [SENDER] = {5 * WF_MINUTE, 10 * WF_SECOND},
    [RECIPIENT] = {5 * WF_MINUTE, 10 * WF_SECOND},
    [DATA] = {2 * WF_MINUTE, 10 * WF_SECOND},
    [MESSAGE] = {3 * WF_MINUTE, WF_MINUTE},
    [END] = {10 * WF_MINUTE, WF_MINUTE},
    [QUITTING] = {WF_SECOND, WF_NEVER},
};

enum { SOCKETS = 4 }; /* libcurl tries two addresses at once */
#define LONGEST_TEST (30 * WF_SECOND)

struct curl_dialogue {
    const struct curl_mailer_settings *settings;
    struct curl_login *login;
    CURL *easy;
    unsigned token; /* serial number of the OAuth token in `easy`; 0: none */
    struct connection {
        bool offers_utf8, offers_oauth, has_tried_login;
    } connection;

    pthread_mutex_t lock; /* for what is below */
    int sockets[SOCKETS]; /* -1: none */
    enum phase phase;
    wf_time since; /* monotonic */
    bool is_cut;
};

/* One letter. */
struct transfer {
    struct curl_dialogue *dialogue;
    struct wf_bytes message;
    size_t given;    /* bytes of `message` that libcurl has taken */
    wf_time ends_at; /* monotonic */
    enum phase furthest;
    enum wf_mail_step step;
    unsigned steps;                 /* a bit for each step that was reached */
    struct wf_mail_answer no_token; /* the failure, if no OAuth token could be had */
    bool needs_utf8, lacks_utf8; /* the address needs SMTPUTF8; and the relay does not offer it */
    bool all_given, timed_out;
    struct wf_mail_reply reply; /* the last one before quitting */
};

static wf_time monotonic(void)
{
    return g_get_monotonic_time() / 1000;
}

/* ---- phases ---- */

/* Returns the timeout of a phase. A setting can only shorten it, and a setting of 0 means none. */
static wf_time longest(const struct curl_dialogue *dialogue, enum phase phase)
{
    const struct curl_mailer_settings *settings = dialogue->settings;
    wf_time max = phase == CONNECTING ? settings->connect_timeout : settings->timeout;
    return max && max < waits[phase].longest ? max : waits[phase].longest;
}

static void enter_phase(struct curl_dialogue *dialogue, enum phase phase)
{
    pthread_mutex_lock(&dialogue->lock);
    dialogue->phase = phase;
    dialogue->since = monotonic();
    pthread_mutex_unlock(&dialogue->lock);
}

static void advance_phase(struct transfer *transfer, enum phase phase)
{
    if (phase != QUITTING && phase > transfer->furthest)
        transfer->furthest = phase;
    enter_phase(transfer->dialogue, phase);
}

static void reach_step(struct transfer *transfer, enum wf_mail_step step)
{
    transfer->step = step;
    /* A relay may refuse STARTTLS and go on without it, so only note_tls counts that step. */
    if (step != WF_MAIL_STEP_TLS)
        transfer->steps |= 1u << step;
}

static void note_tls(struct transfer *transfer)
{
    transfer->steps |= 1u << WF_MAIL_STEP_TLS;
    if (transfer->dialogue->settings->tls != CURL_MAILER_TLS_UNCHECKED)
        transfer->steps |= 1u << WF_MAIL_STEP_CERTIFICATE;
}

static bool begins_with_tls(const struct curl_dialogue *dialogue)
{
    return strncmp(dialogue->settings->url, "smtps:", 6) == 0;
}

bool curl_dialogue_is_open(const struct curl_dialogue *dialogue)
{
    struct sockaddr_storage peer;
    for (unsigned i = 0; i < SOCKETS; i++) {
        socklen_t length = sizeof peer;
        if (dialogue->sockets[i] >= 0 &&
            getpeername(dialogue->sockets[i], (struct sockaddr *)&peer, &length) == 0)
            return true;
    }
    return false;
}

/* Enforces the timeout of the current phase. libcurl calls this at least once a second, even while
 * it waits after the final dot. */
static int enforce_timeout(void *context, curl_off_t a, curl_off_t b, curl_off_t c, curl_off_t d)
{
    (void)a, (void)b, (void)c, (void)d;
    struct transfer *transfer = context;
    struct curl_dialogue *dialogue = transfer->dialogue;
    if (dialogue->phase == CONNECTING && curl_dialogue_is_open(dialogue)) {
        advance_phase(transfer, GREETING);
        if (transfer->step <= WF_MAIL_STEP_CONNECT)
            reach_step(transfer,
                       begins_with_tls(dialogue) ? WF_MAIL_STEP_TLS : WF_MAIL_STEP_GREETING);
    }
    pthread_mutex_lock(&dialogue->lock);
    bool is_over = monotonic() - dialogue->since >= longest(dialogue, dialogue->phase) ||
                   monotonic() >= transfer->ends_at;
    bool is_cut = dialogue->is_cut;
    pthread_mutex_unlock(&dialogue->lock);
    transfer->timed_out = transfer->timed_out || is_over;
    return is_over || is_cut;
}

wf_time curl_dialogue_timeout(struct curl_dialogue *dialogue)
{
    pthread_mutex_lock(&dialogue->lock);
    wf_time noticed = waits[dialogue->phase].noticed;
    wf_time left = noticed == WF_NEVER ? WF_NEVER : dialogue->since + noticed - monotonic();
    pthread_mutex_unlock(&dialogue->lock);
    return left < 0 ? 0 : left;
}

/* ---- sockets, which are tracked so that another thread can shut them down ---- */

static curl_socket_t open_socket(void *context, curlsocktype purpose, struct curl_sockaddr *address)
{
    (void)purpose;
    struct transfer *transfer = context;
    struct curl_dialogue *dialogue = transfer->dialogue;
    curl_socket_t made = CURL_SOCKET_BAD;
    pthread_mutex_lock(&dialogue->lock);
    for (unsigned i = 0; i < SOCKETS && made == CURL_SOCKET_BAD && !dialogue->is_cut; i++) {
        if (dialogue->sockets[i] < 0)
            made = dialogue->sockets[i] =
                socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
    }
    pthread_mutex_unlock(&dialogue->lock);
    dialogue->connection = (struct connection){0};
    reach_step(transfer, WF_MAIL_STEP_CONNECT);
    return made;
}

static int close_socket(void *context, curl_socket_t socket)
{
    struct curl_dialogue *dialogue = context;
    pthread_mutex_lock(&dialogue->lock);
    for (unsigned i = 0; i < SOCKETS; i++) {
        if (dialogue->sockets[i] == socket)
            dialogue->sockets[i] = -1;
    }
    int result = close(socket);
    pthread_mutex_unlock(&dialogue->lock);
    return result;
}

/* Shuts down the open sockets. SHUT_RD only ends a wait for a reply; SHUT_RDWR also cuts the dialogue for good. */
static void shut(struct curl_dialogue *dialogue, int how)
{
    pthread_mutex_lock(&dialogue->lock);
    for (unsigned i = 0; i < SOCKETS; i++) {
        if (dialogue->sockets[i] >= 0)
            (void)shutdown(dialogue->sockets[i], how);
    }
    dialogue->is_cut = dialogue->is_cut || how == SHUT_RDWR;
    pthread_mutex_unlock(&dialogue->lock);
}

void curl_dialogue_cut(struct curl_dialogue *dialogue)
{
    shut(dialogue, SHUT_RDWR);
}

/* ---- the SMTP conversation ---- */

static size_t give_message(char *buffer, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;
    size_t left = transfer->message.length - transfer->given, room = size * count;
    size_t length = left < room ? left : room;
    memcpy(buffer, transfer->message.data + transfer->given, length);
    transfer->given += length;
    /* Set with the last byte: libcurl knows the length and may not call again. */
    transfer->all_given = transfer->given == transfer->message.length;
    advance_phase(transfer, transfer->all_given ? END : MESSAGE);
    return length;
}

static bool begins(const char *data, size_t size, const char *word)
{
    return size >= strlen(word) && memcmp(data, word, strlen(word)) == 0;
}

/* Notes what the relay offers, from a line of its greeting such as "250-SMTPUTF8". The words follow four characters
 * of code. */
static void note_greeting(struct transfer *transfer, const char *line, size_t length)
{
    struct connection *connection = &transfer->dialogue->connection;
    if (!(transfer->steps & 1u << WF_MAIL_STEP_GREETING))
        reach_step(transfer, WF_MAIL_STEP_GREETING);
    if (begins_with_tls(transfer->dialogue))
        note_tls(transfer);
    if (length > 4 && begins(line + 4, length - 4, "SMTPUTF8"))
        connection->offers_utf8 = true;
    if (length > 4 && begins(line + 4, length - 4, "AUTH "))
        connection->offers_oauth = memmem(line, length, "XOAUTH2", 7) != NULL;
}

/* libcurl calls this for each line that the server sends. */
static size_t take_reply(char *line, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;
    struct curl_dialogue *dialogue = transfer->dialogue;
    size_t length = size * count;
    if (dialogue->phase == QUITTING) /* the "221" for QUIT must not replace an error */
        return length;
    wf_mail_reply_line(&transfer->reply, line, length);
    if (dialogue->phase <= GREETING)
        note_greeting(transfer, line, length);
    /* Aborts the transfer, by returning 0, before a non-ASCII address goes to a relay without SMTPUTF8. libcurl would
     * still send it, against RFC 6531 3.2. */
    transfer->lacks_utf8 =
        transfer->needs_utf8 && !dialogue->connection.offers_utf8 && dialogue->phase == SENDER;
    return transfer->lacks_utf8 ? 0 : length;
}

static void note_step(struct transfer *transfer, const char *command, size_t size)
{
    static const struct {
        const char *command;
        enum wf_mail_step step;
    } steps[] = {{"EHLO ", WF_MAIL_STEP_GREETING},     {"STARTTLS\r\n", WF_MAIL_STEP_TLS},
                 {"AUTH ", WF_MAIL_STEP_LOGIN},        {"MAIL FROM:", WF_MAIL_STEP_SENDER},
                 {"RCPT TO:", WF_MAIL_STEP_RECIPIENT}, {"DATA\r\n", WF_MAIL_STEP_MESSAGE}};
    if (transfer->step == WF_MAIL_STEP_TLS && begins(command, size, "EHLO "))
        note_tls(transfer);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (begins(command, size, steps[i].command))
            reach_step(transfer, steps[i].step);
    }
    if (transfer->step == WF_MAIL_STEP_LOGIN)
        transfer->dialogue->connection.has_tried_login = true;
}

/* libcurl's debug callback, which shows what command is sent. Passwords and tokens pass through
 * here, so nothing of `data` may be kept. */
static int follow_commands(CURL *easy, curl_infotype type, char *data, size_t size, void *context)
{
    (void)easy;
    struct transfer *transfer = context;
    if (type != CURLINFO_HEADER_OUT)
        return 0;
    note_step(transfer, data, size);
    if (begins(data, size, "MAIL FROM:"))
        advance_phase(transfer, SENDER);
    else if (begins(data, size, "RCPT TO:"))
        advance_phase(transfer, RECIPIENT);
    else if (begins(data, size, "DATA\r\n") && transfer->furthest == RECIPIENT)
        advance_phase(transfer, DATA);
    else if (begins(data, size, "QUIT\r\n")) {
        advance_phase(transfer, QUITTING);
        shut(transfer->dialogue, SHUT_RD); /* do not wait for the reply to QUIT */
    } else {
        advance_phase(transfer, GREETING);
    }
    return 0;
}

/* Sets libcurl's options for one letter. Without a recipient (`to` is NULL), it only connects and signs in. */
static void set_up(struct transfer *transfer, const struct wf_mail *mail, struct curl_slist *to)
{
    static const long tls[] = {[CURL_MAILER_TLS_NEVER] = CURLUSESSL_NONE,
                               [CURL_MAILER_TLS_OFFERED] = CURLUSESSL_TRY,
                               [CURL_MAILER_TLS_ALWAYS] = CURLUSESSL_ALL,
                               [CURL_MAILER_TLS_UNCHECKED] = CURLUSESSL_TRY};
    struct curl_dialogue *dialogue = transfer->dialogue;
    const struct curl_mailer_settings *settings = dialogue->settings;
    CURL *easy = dialogue->easy;
    curl_easy_reset(easy); /* the connection stays */
    curl_easy_setopt(easy, CURLOPT_URL, settings->url);
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    curl_engine_set_basics(easy);
    curl_easy_setopt(easy, CURLOPT_USE_SSL,
                     settings->login_needs_tls ? (long)CURLUSESSL_ALL : tls[settings->tls]);
    if (settings->tls == CURL_MAILER_TLS_UNCHECKED) {
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 0L);
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 0L);
    }
    /* enforce_timeout enforces the real timeouts, but cannot extend libcurl's own. */
    curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT_MS, (long)(30 * WF_MINUTE));
    curl_easy_setopt(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, (long)(30 * WF_MINUTE / WF_SECOND));
    curl_easy_setopt(easy, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(easy, CURLOPT_XFERINFOFUNCTION, enforce_timeout);
    curl_easy_setopt(easy, CURLOPT_XFERINFODATA, transfer);
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, open_socket);
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, transfer);
    curl_easy_setopt(easy, CURLOPT_CLOSESOCKETFUNCTION, close_socket);
    curl_easy_setopt(easy, CURLOPT_CLOSESOCKETDATA, dialogue);
    curl_easy_setopt(easy, CURLOPT_MAIL_FROM, mail->return_path);
    curl_easy_setopt(easy, CURLOPT_MAIL_RCPT, to);
    curl_easy_setopt(easy, CURLOPT_CONNECT_ONLY, to ? 0L : 1L);
    curl_easy_setopt(easy, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(easy, CURLOPT_INFILESIZE_LARGE, (curl_off_t)mail->message.length);
    curl_easy_setopt(easy, CURLOPT_READFUNCTION, give_message);
    curl_easy_setopt(easy, CURLOPT_READDATA, transfer);
    curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, take_reply);
    curl_easy_setopt(easy, CURLOPT_HEADERDATA, transfer);
    curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, take_reply);
    curl_easy_setopt(easy, CURLOPT_WRITEDATA, transfer);
    curl_easy_setopt(easy, CURLOPT_DEBUGFUNCTION, follow_commands);
    curl_easy_setopt(easy, CURLOPT_DEBUGDATA, transfer);
    curl_easy_setopt(easy, CURLOPT_VERBOSE, 1L);
}

/* ---- the answer ---- */

static struct wf_mail_answer judge_reply(const struct transfer *transfer, CURLcode code)
{
    const struct wf_mail_reply *reply = &transfer->reply;
    bool recipient_named = transfer->furthest >= RECIPIENT;
    if (transfer->lacks_utf8)
        return (struct wf_mail_answer){.result = WF_MAIL_REJECTED, .detail = "553 5.6.7"};
    if (code != CURLE_OK && reply->code >= 400 && reply->code <= 599)
        return wf_mail_judge(recipient_named ? WF_MAIL_RECIPIENT_NAMED : WF_MAIL_BEFORE_RECIPIENT,
                             reply);
    struct wf_mail_answer answer = {.result = WF_MAIL_ACCEPTED};
    if (code == CURLE_OK) {
        (void)snprintf(answer.detail, sizeof answer.detail, "%d%s%s", reply->code % 1000,
                       reply->enhanced[0] ? " " : "", reply->enhanced);
        return answer;
    }
    answer.result = transfer->all_given ? WF_MAIL_UNCERTAIN
                    : recipient_named   ? WF_MAIL_FAILED
                                        : WF_MAIL_REFUSED_US;
    (void)snprintf(answer.detail, sizeof answer.detail, "%s",
                   transfer->timed_out ? "timeout" : curl_engine_word(code));
    answer.is_silence = strncmp(answer.detail, "tls", 3) != 0 && code != CURLE_LOGIN_DENIED;
    return answer;
}

static enum wf_mail_step failed_step(const struct transfer *transfer, CURLcode code)
{
    if (code == CURLE_OK)
        return WF_MAIL_STEP_NONE;
    if (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE)
        return WF_MAIL_STEP_CERTIFICATE;
    if (code == CURLE_USE_SSL_FAILED || code == CURLE_SSL_CONNECT_ERROR)
        return WF_MAIL_STEP_TLS;
    if (code == CURLE_LOGIN_DENIED)
        return WF_MAIL_STEP_LOGIN;
    return transfer->lacks_utf8 ? WF_MAIL_STEP_RECIPIENT : transfer->step;
}

/* Whether the relay refused the login because of our OAuth token. That is a 5xx, or Google's second challenge, 334,
 * at which libcurl gives up. A 4xx is not about the token. */
static bool is_token_rejected(const struct transfer *transfer, CURLcode code)
{
    return code == CURLE_LOGIN_DENIED && transfer->dialogue->token &&
           (transfer->reply.code == 334 || transfer->reply.code >= 500);
}

/* Tells an operator what is wrong with the login, if anything, after the relay has refused us. */
static enum wf_login_fault fault_of(const struct transfer *transfer, CURLcode code)
{
    const struct curl_dialogue *dialogue = transfer->dialogue;
    const char *user = dialogue->settings->login.user;
    if (code == CURLE_USE_SSL_FAILED && dialogue->settings->login_needs_tls)
        return WF_FAULT_LOGIN_WITHHELD;
    if (is_token_rejected(transfer, code))
        return WF_FAULT_TOKEN_REFUSED;
    /* Microsoft may offer a password login, and then answer that it no longer supports
     * passwords. */
    if (code == CURLE_LOGIN_DENIED && strcmp(transfer->reply.enhanced, "5.7.30") == 0)
        return WF_FAULT_OAUTH_NEEDED;
    if (dialogue->connection.has_tried_login)
        return WF_FAULT_NONE;
    if (code == CURLE_LOGIN_DENIED)
        return dialogue->connection.offers_oauth ? WF_FAULT_OAUTH_NEEDED
                                                 : WF_FAULT_LOGIN_NOT_OFFERED;
    /* Where no login is offered at all, libcurl goes on without one, and the relay then answers 530 or x.7.1. */
    bool wants_login =
        transfer->reply.code == 530 || strcmp(transfer->reply.enhanced + 1, ".7.1") == 0;
    return user && user[0] && wants_login ? WF_FAULT_LOGIN_NOT_OFFERED : WF_FAULT_NONE;
}

static struct wf_mail_answer judge(const struct transfer *transfer, CURLcode code)
{
    if (transfer->no_token.result)
        return transfer->no_token;
    struct wf_mail_answer answer = judge_reply(transfer, code);
    answer.step = failed_step(transfer, code);
    answer.fault = answer.result == WF_MAIL_REFUSED_US ? fault_of(transfer, code) : WF_FAULT_NONE;
    answer.passed = transfer->steps & ~(1u << answer.step);
    /* A relay that does not understand a command (50x) may quote it, and a login holds our password. */
    if (answer.step == WF_MAIL_STEP_LOGIN && transfer->reply.code / 10 == 50)
        explicit_bzero(answer.text, sizeof answer.text);
    if (answer.fault == WF_FAULT_LOGIN_WITHHELD)
        (void)snprintf(answer.detail, sizeof answer.detail, "%s withheld: relay offers no TLS",
                       transfer->dialogue->token ? "token" : "password");
    else if (code == CURLE_LOGIN_DENIED && !transfer->dialogue->connection.has_tried_login)
        (void)snprintf(answer.detail, sizeof answer.detail, "relay takes no %s",
                       transfer->dialogue->token ? "token" : "password");
    return answer;
}

/* ---- one letter ---- */

void curl_dialogue_hang_up(struct curl_dialogue *dialogue)
{
    if (!dialogue->easy)
        return;
    curl_easy_setopt(dialogue->easy, CURLOPT_VERBOSE,
                     0L); /* the letter its callbacks use is gone */
    shut(dialogue, SHUT_RD);
    curl_easy_cleanup(dialogue->easy);
    dialogue->easy = NULL;
    dialogue->token = 0;
}

/* Whether to retry on a new connection: a relay may have dropped a reused one. */
static bool is_stale_connection(const struct transfer *transfer, CURLcode code)
{
    long new_connections = 0;
    curl_easy_getinfo(transfer->dialogue->easy, CURLINFO_NUM_CONNECTS, &new_connections);
    return code != CURLE_OK && new_connections == 0 && transfer->furthest < RECIPIENT &&
           !transfer->timed_out && !transfer->no_token.result;
}

/* Sets up the transfer of one letter. Returns false if no OAuth token could be had. */
static bool prepare(struct transfer *transfer, const struct wf_mail *mail, struct curl_slist *to)
{
    struct curl_dialogue *dialogue = transfer->dialogue;
    if (!dialogue->easy)
        dialogue->easy = curl_easy_init();
    WF_ASSERT(dialogue->easy);
    set_up(transfer, mail, to);
    return curl_login_apply(dialogue->login, dialogue->easy, &dialogue->token, &transfer->no_token);
}

static CURLcode try_once(struct transfer *transfer, const struct wf_mail *mail,
                         struct curl_slist *to)
{
    struct curl_dialogue *dialogue = transfer->dialogue;
    unsigned old_token = dialogue->token;
    *transfer = (struct transfer){.dialogue = dialogue,
                                  .message = mail->message,
                                  .ends_at = transfer->ends_at,
                                  .needs_utf8 = to && !g_str_is_ascii(mail->to)};
    bool is_ready = prepare(transfer, mail, to);
    /* Starts over if the token has changed. libcurl would keep the old token's connection beside the new one, and
     * relays count connections. */
    if (old_token && dialogue->token != old_token) {
        curl_dialogue_hang_up(dialogue);
        is_ready = prepare(transfer, mail, to);
    }
    if (!is_ready)
        return CURLE_AUTH_ERROR;
    transfer->no_token.result = 0;
    if (dialogue->token)
        reach_step(transfer, WF_MAIL_STEP_TOKEN);
    reach_step(transfer, WF_MAIL_STEP_LOOKUP);
    enter_phase(dialogue, CONNECTING);
    CURLcode code = curl_easy_perform(dialogue->easy);
    enter_phase(dialogue, RESTING);
    return code;
}

void curl_dialogue_send(struct curl_dialogue *dialogue, const struct wf_mail *mail,
                        struct wf_mail_answer *answer)
{
    struct transfer transfer = {.dialogue = dialogue,
                                .ends_at = mail->is_test ? monotonic() + LONGEST_TEST : WF_NEVER};
    if (mail->needs_new_token && !curl_login_renew(dialogue->login, answer))
        return;
    struct curl_slist *to = mail->to ? curl_slist_append(NULL, mail->to) : NULL;
    WF_ASSERT(to || !mail->to);
    if (mail->is_test)
        curl_dialogue_hang_up(dialogue);
    CURLcode code = try_once(&transfer, mail, to);
    if (is_stale_connection(&transfer, code)) {
        curl_dialogue_hang_up(dialogue);
        code = try_once(&transfer, mail, to);
    }
    if (is_token_rejected(&transfer, code) && curl_login_reject(dialogue->login, dialogue->token))
        code = try_once(&transfer, mail, to);
    *answer = judge(&transfer, code);
    if (!to)
        curl_dialogue_hang_up(dialogue);
    curl_slist_free_all(to);
}

struct curl_dialogue *curl_dialogue_create(const struct curl_mailer_settings *settings,
                                           struct curl_login *login)
{
    struct curl_dialogue *dialogue = calloc(1, sizeof *dialogue);
    WF_ASSERT(dialogue && pthread_mutex_init(&dialogue->lock, NULL) == 0);
    dialogue->settings = settings;
    dialogue->login = login;
    for (unsigned i = 0; i < SOCKETS; i++)
        dialogue->sockets[i] = -1;
    return dialogue;
}

void curl_dialogue_destroy(struct curl_dialogue **dialogue)
{
    curl_dialogue_hang_up(*dialogue);
    pthread_mutex_destroy(&(*dialogue)->lock);
    free(*dialogue);
    *dialogue = NULL;
}
