/* links: wf_kit wf_curl_mailer wf_zmq_bus wf_port wf_base PkgConfig::GLIB */
/* The mailer signs in at tests/kit/mail_provider.py, and names the step that fails. */
#include "check_main.h"
#include "child_server.h"
#include "curl_mailer.h"
#include "zmq_bus.h"

#include <glib.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char folder[] = "/tmp/endorse-login-XXXXXX", url[128], ca_file[128];
static struct child_server smtp;
static struct curl_mailer_settings settings;
static struct wf_mail mail;
static struct wf_bus *bus;
static struct wf_mailer *mailer;
static struct wf_mail_answer last;
static unsigned answers, accepted;

/* Without a text, it removes the file. */
static void put(const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(folder, name, NULL);
    if (text)
        ck_assert(g_file_set_contents(path, text, -1, NULL));
    else
        (void)remove(path);
}

static char *contents(const char *name)
{
    g_autofree char *path = g_build_filename(folder, name, NULL);
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? text : g_strdup("");
}

static unsigned lines(const char *name)
{
    g_autofree char *text = contents(name);
    unsigned count = 0;
    for (const char *at = text; *at; at++)
        count += *at == '\n';
    return count;
}

static void start_server(void)
{
    ck_assert_ptr_nonnull(mkdtemp(folder));
    put("oauth", "");
    smtp = child_server_start("mail_server.py", folder);
    ck_assert(smtp.port);
}

static void stop_server(void)
{
    char command[128];
    child_server_stop(&smtp);
    (void)snprintf(command, sizeof command, "rm -rf %s", folder);
    (void)!system(command);
}

static void set_up(void)
{
    static const char *const files[] = {"token-requests.jsonl", "logins.jsonl", "google",
                                        "mailbox-closed",       "lifetime",     "lenient",
                                        "token-silent",         "token-down",   "quotes"};
    g_autofree char *token_url = contents("token-url");
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++)
        put(files[i], NULL);
    (void)snprintf(url, sizeof url, "smtp://127.0.0.1:%u/courier.example", smtp.port);
    (void)snprintf(ca_file, sizeof ca_file, "%s/tls.pem", folder);
    settings =
        (struct curl_mailer_settings){.url = url,
                                      .tls = CURL_MAILER_TLS_OFFERED,
                                      .max = 4,
                                      .login = {.user = "no-reply@endorse.test",
                                                .ca_file = ca_file,
                                                .client_id = "invented-client",
                                                .client_secret = "invented~secret+&=%",
                                                .scope = "https://outlook.office365.com/.default"}};
    (void)g_strlcpy(settings.login.token_url, token_url, sizeof settings.login.token_url);
    mail = (struct wf_mail){.id = "e1",
                            .return_path = settings.login.user,
                            .to = "ok@mail.example",
                            .message = {(const uint8_t *)"\r\nbody\r\n", 8},
                            .is_test = true};
    ck_assert(!zmq_bus_open(
        &bus, &(struct zmq_bus_settings){.run_dir = folder, .service = WF_COURIER}, NULL));
}

static void tear_down(void)
{
    wf_mailer_destroy(&mailer);
    wf_bus_destroy(&bus);
}

static void note(void *context, const char *id, uint32_t attempt,
                 const struct wf_mail_answer *answer)
{
    (void)context, (void)id, (void)attempt;
    last = *answer;
    answers++;
    accepted += answer->result == WF_MAIL_ACCEPTED;
}

static void give(unsigned count)
{
    answers = accepted = 0;
    ck_assert(mailer || !curl_mailer_create(&mailer, bus, &settings, NULL));
    for (unsigned i = 0; i < count; i++)
        ck_assert(!wf_mailer_send(mailer, &mail, note, NULL, NULL));
}

static void turn(void)
{
    ck_assert(!wf_bus_wait(bus, 50, NULL));
    (void)wf_mailer_turn(mailer, 0);
}

/* Returns how many were accepted. */
static unsigned send_at_once(unsigned count)
{
    for (give(count); answers < count;)
        turn();
    return accepted;
}

static void fails_at(enum wf_mail_step step, enum wf_login_fault fault, const char *detail)
{
    ck_assert_uint_eq(send_at_once(1), 0);
    ck_assert_str_eq(last.detail, detail);
    ck_assert_msg(last.step == step && last.fault == fault && !(last.passed & 1u << step),
                  "%s: step %d, fault %d", detail, last.step, last.fault);
    ck_assert(!fault || (last.result == WF_MAIL_REFUSED_US && !last.is_unsure && !last.is_silence));
    wf_mailer_destroy(&mailer);
}

START_LOOP_TEST(threads_share_a_token_and_its_renewal, 0, 2)
{
    bool is_google = _i;
    put("google", is_google ? "" : NULL);
    settings.login.refresh_token = is_google ? "1//invented-refresh" : NULL;
    ck_assert_uint_eq(send_at_once(4), 4);
    ck_assert_uint_eq(lines("token-requests.jsonl"), 1);
    put("tokens.jsonl", NULL);
    ck_assert_uint_eq(send_at_once(4), 4);
    ck_assert_uint_eq(lines("token-requests.jsonl"), 2);
    put("mailbox-closed", "");
    fails_at(WF_MAIL_STEP_LOGIN, WF_FAULT_TOKEN_REFUSED, is_google ? "login refused" : "535 5.7.3");
}
END_TEST

START_TEST(a_refused_login_keeps_its_words_unless_they_may_quote_it)
{
    put("mailbox-closed", "");
    ck_assert_uint_eq(send_at_once(1), 0);
    ck_assert_str_eq(last.text, "535 5.7.3 Authentication unsuccessful");
    put("quotes", "");
    ck_assert_uint_eq(send_at_once(1), 0);
    ck_assert_str_eq(last.detail, "501 5.5.2");
    ck_assert_str_eq(last.text, "");
}
END_TEST

static unsigned open_files(void)
{
    g_autoptr(GDir) files = g_dir_open("/proc/self/fd", 0, NULL);
    unsigned count = 0;
    while (g_dir_read_name(files))
        count++;
    return count;
}

START_TEST(an_early_renewal_leaves_no_connection_behind)
{
    put("lifetime", "1");
    put("lenient", "");
    mail.is_test = false;
    ck_assert_uint_eq(send_at_once(1), 1);
    unsigned before = open_files();
    while (lines("token-requests.jsonl") < 2)
        ck_assert_uint_eq(send_at_once(1), 1);
    ck_assert_uint_eq(lines("logins.jsonl"), 2);
    ck_assert_uint_eq(open_files(), before);
}
END_TEST

START_TEST(a_silent_token_server_holds_up_neither_the_loop_nor_the_end)
{
    put("token-silent", "");
    for (give(4); !lines("token-requests.jsonl");)
        turn();
    wf_mailer_destroy(&mailer);
    ck_assert_uint_eq(answers, 0);
    ck_assert_uint_eq(lines("token-requests.jsonl"), 1);
}
END_TEST

START_TEST(only_steps_that_took_place_have_passed)
{
    unsigned all = (2u << WF_MAIL_STEP_MESSAGE) - (1u << WF_MAIL_STEP_TOKEN);
    ck_assert(send_at_once(1) && !last.step);
    ck_assert_uint_eq(last.passed, all);
    wf_mailer_destroy(&mailer);
    settings.tls = CURL_MAILER_TLS_UNCHECKED;
    ck_assert(send_at_once(1));
    ck_assert_uint_eq(last.passed, all - (1u << WF_MAIL_STEP_CERTIFICATE));
}
END_TEST

START_TEST(the_letters_steps_fail)
{
    mail.to = "full@mail.example";
    fails_at(WF_MAIL_STEP_MESSAGE, WF_FAULT_NONE, "554 5.6.0");
    mail.to = "gone@mail.example";
    fails_at(WF_MAIL_STEP_RECIPIENT, WF_FAULT_NONE, "550 5.1.1");
    mail.return_path = "e1@closed.example";
    fails_at(WF_MAIL_STEP_SENDER, WF_FAULT_NONE, "550 5.7.1");
    settings.tls = CURL_MAILER_TLS_NEVER;
    fails_at(WF_MAIL_STEP_SENDER, WF_FAULT_LOGIN_NOT_OFFERED, "530 5.7.0");
}
END_TEST

START_TEST(the_token_fails)
{
    settings.login.refresh_token = "revoked";
    fails_at(WF_MAIL_STEP_TOKEN, WF_FAULT_GRANT_REVOKED, "token: invalid_grant");
    settings.login.refresh_token = NULL;
    settings.login.client_secret = "expired";
    fails_at(WF_MAIL_STEP_TOKEN, WF_FAULT_SECRET_REFUSED, "token: AADSTS7000222");
    put("token-down", "");
    fails_at(WF_MAIL_STEP_TOKEN, WF_FAULT_NO_TOKEN, "token: HTTP 503");
    put("token-huge", "");
    fails_at(WF_MAIL_STEP_TOKEN, WF_FAULT_NO_TOKEN, "token: failed");
    settings.login.ca_file = NULL;
    settings.tls = CURL_MAILER_TLS_UNCHECKED;
    fails_at(WF_MAIL_STEP_TOKEN, WF_FAULT_NO_TOKEN, "token: tls: certificate refused");
    ck_assert_uint_eq(lines("token-requests.jsonl"), 4);
}
END_TEST

/* The test holds it, and does not listen. */
static unsigned closed_port(void)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t length = sizeof address;
    int held = socket(AF_INET, SOCK_STREAM, 0);
    ck_assert(!bind(held, (struct sockaddr *)&address, length));
    ck_assert(!getsockname(held, (struct sockaddr *)&address, &length));
    return ntohs(address.sin_port);
}

START_TEST(the_connections_steps_fail)
{
    const char *token_port = strrchr(settings.login.token_url, ':');
    settings.login.client_id = NULL;
    settings.login.password = "invented";
    fails_at(WF_MAIL_STEP_LOGIN, WF_FAULT_OAUTH_NEEDED, "relay takes no password");
    settings.login.ca_file = NULL;
    fails_at(WF_MAIL_STEP_CERTIFICATE, WF_FAULT_NONE, "tls: certificate refused");
    (void)snprintf(url, sizeof url, "smtps://127.0.0.1:%u", smtp.port);
    fails_at(WF_MAIL_STEP_TLS, WF_FAULT_NONE, "tls: no agreement");
    /* A label of this length fits into no DNS query, so none is sent. */
    (void)snprintf(url, sizeof url, "smtp://x%070d.invalid", 0);
    fails_at(WF_MAIL_STEP_LOOKUP, WF_FAULT_NONE, "unknown host");
    (void)snprintf(url, sizeof url, "smtp://127.0.0.1:%u", closed_port());
    fails_at(WF_MAIL_STEP_CONNECT, WF_FAULT_NONE, "no connection");
    /* The token server waits for TLS in silence, as port 465 does. */
    (void)snprintf(url, sizeof url, "smtp://127.0.0.1%s", token_port);
    settings.timeout = 1;
    fails_at(WF_MAIL_STEP_GREETING, WF_FAULT_NONE, "timeout");
}
END_TEST

TEST_MAIN("a relay with OAuth", .before_all = start_server, .after_all = stop_server,
          .before_each = set_up, .after_each = tear_down, .timeout = 120);
