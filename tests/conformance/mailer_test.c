/* links: wf_kit wf_curl_mailer wf_maildir wf_zmq_bus wf_port wf_base jansson */
/* The mailers alone, against a real SMTP server, driven by the real bus.
 * Here, and not with the other parts of the courier, so that the sanitizers see its threads. */
#include "check_main.h"
#include "child_server.h"
#include "curl_mailer.h"
#include "maildir_mailer.h"
#include "zmq_bus.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static char folder[64];
static struct child_server smtp;
static struct wf_bus *bus;
static struct wf_error error;
static enum curl_mailer_tls tls;
static const char *user;

static wf_time monotonic(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (wf_time)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void make_folder(void)
{
    strcpy(folder, "/tmp/endorse-courier-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
}
static void start_server_there(void)
{
    smtp = child_server_start("mail_server.py", folder);
    ck_assert_msg(smtp.port, "the server of tests/kit did not come up");
}
static void start_server(void)
{
    make_folder();
    start_server_there();
}
static void stop_server(void)
{
    char command[128];
    child_server_stop(&smtp);
    (void)snprintf(command, sizeof command, "rm -rf %s", folder);
    (void)!system(command);
}
static void open_bus(void)
{
    struct zmq_bus_settings settings = {.run_dir = folder, .service = WF_COURIER};
    ck_assert_msg(zmq_bus_open(&bus, &settings, &error) == 0, "%s", error.text);
}
static void close_bus(void)
{
    wf_bus_destroy(&bus);
}

/* Lines of a server's file; each a new reference in a list. */
static json_t *lines_of(const char *name)
{
    static char line[2000000];
    char path[128];
    json_t *list = json_array();
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "r");
    while (file && fgets(line, sizeof line, file))
        json_array_append_new(list, json_loads(line, 0, NULL));
    if (file)
        fclose(file);
    return list;
}
static const char *text_of(json_t *list, size_t index, const char *name)
{
    return json_string_value(json_object_get(json_array_get(list, index), name));
}

static size_t count_accepted(void)
{
    json_t *list = lines_of("accepted.jsonl");
    size_t count = json_array_size(list);
    json_decref(list);
    return count;
}

struct told {
    unsigned count;
    struct wf_mail_answer last;
    char id[65];
};

static void mail_done(void *context, const char *id, uint32_t attempt,
                      const struct wf_mail_answer *answer)
{
    struct told *told = context;
    ck_assert_uint_eq(attempt, 3);
    told->count++;
    told->last = *answer;
    strcpy(told->id, id);
}

static struct wf_mailer *open_mailer(wf_time timeout)
{
    char url[64];
    struct wf_mailer *mailer = NULL;
    (void)snprintf(url, sizeof url, "smtp://127.0.0.1:%u/courier.example", smtp.port);
    struct curl_mailer_settings settings = {.url = url,
                                            .tls = tls,
                                            .login = {.user = user, .password = "wrong"},
                                            .max = 4,
                                            .timeout = timeout};
    ck_assert_msg(curl_mailer_create(&mailer, bus, &settings, &error) == 0, "%s", error.text);
    return mailer;
}

/* Without a line that begins with a dot libcurl knows beforehand how long the message is. */
static const char plain_message[] = "From: a@b.example\r\nTo: x\r\nSubject: s\r\n\r\nbody\r\n";
static const char message[] =
    "From: a@b.example\r\nTo: x\r\nSubject: s\r\n\r\n.one dot\r\nbody\r\n";

static int give(struct wf_mailer *mailer, const char *id, const char *to, const char *return_path,
                struct told *told)
{
    struct wf_mail mail = {.id = id,
                           .attempt = 3,
                           .return_path = return_path,
                           .to = to,
                           .message = {(const uint8_t *)message, sizeof message - 1}};
    if (strstr(to, "plain"))
        mail.message = (struct wf_bytes){(const uint8_t *)plain_message, sizeof plain_message - 1};
    return wf_mailer_send(mailer, &mail, mail_done, told, &error);
}

static void drive_mailer(struct wf_mailer *mailer, struct told *told, unsigned until)
{
    wf_time end = monotonic() + 2 * WF_MINUTE;
    while (told->count < until) {
        wf_time now = monotonic(), next = wf_mailer_turn(mailer, now);
        ck_assert_msg(now < end, "the mailer never told how it ended");
        wf_time wait = next == WF_NEVER ? 1000 : next - now;
        if (told->count < until)
            ck_assert_int_eq(wf_bus_wait(bus, wait < 1000 ? wait : 1000, &error), 0);
    }
}

static const struct mail_case {
    const char *to, *return_path;
    enum wf_mail_result result;
    const char *detail;
} mail_cases[] = {
    {"ok@mail.example", "e1@bounce.example.org", WF_MAIL_ACCEPTED, "250 2.0.0"},
    {"gone@mail.example", "e1@bounce.example.org", WF_MAIL_REJECTED, "550 5.1.1"},
    {"later@mail.example", "e1@bounce.example.org", WF_MAIL_FAILED, "451 4.2.0"},
    {"full@mail.example", "e1@bounce.example.org", WF_MAIL_REJECTED, "554 5.6.0"},
    {"drop@mail.example", "e1@bounce.example.org", WF_MAIL_UNCERTAIN, NULL},
    {"drop.plain@mail.example", "e1@bounce.example.org", WF_MAIL_UNCERTAIN, NULL},
    /* a refused sender says nothing about the recipient */
    {"ok@mail.example", "e1@closed.example", WF_MAIL_REFUSED_US, "550 5.7.1"},
};

START_LOOP_TEST(spec_2_3_the_servers_answers, 0, sizeof mail_cases / sizeof mail_cases[0])
{
    const struct mail_case *expected = &mail_cases[_i];
    struct told told = {0};
    struct wf_mailer *mailer = open_mailer(10000);
    ck_assert_int_eq(give(mailer, "e1", expected->to, expected->return_path, &told), 0);
    drive_mailer(mailer, &told, 1);
    ck_assert_msg(told.last.result == expected->result, "result %d, %s", (int)told.last.result,
                  told.last.detail);
    if (expected->detail)
        ck_assert_str_eq(told.last.detail, expected->detail);
    ck_assert_ptr_null(strchr(told.last.detail, '@'));
    wf_mailer_destroy(&mailer);
}
END_TEST

START_TEST(spec_2_2_one_recipient_and_an_opaque_return_path)
{
    struct told told = {0};
    struct wf_mailer *mailer = open_mailer(10000);
    ck_assert_int_eq(give(mailer, "e9", "unique9@mail.example", "e9@bounce.example.org", &told), 0);
    drive_mailer(mailer, &told, 1);
    json_t *list = lines_of("accepted.jsonl");
    size_t last = json_array_size(list) - 1;
    ck_assert_str_eq(text_of(list, last, "from"), "e9@bounce.example.org");
    json_t *to = json_object_get(json_array_get(list, last), "to");
    ck_assert_uint_eq(json_array_size(to), 1);
    ck_assert_str_eq(json_string_value(json_array_get(to, 0)), "unique9@mail.example");
    ck_assert_str_eq(text_of(list, last, "data"), message);
    json_decref(list);
    wf_mailer_destroy(&mailer);
}
END_TEST

START_TEST(spec_2_2_a_newline_in_an_address_never_reaches_a_server)
{
    struct told told = {0};
    struct wf_mailer *mailer = open_mailer(10000);
    ck_assert_int_eq(give(mailer, "e1", "a@b.example>\r\nRSET", "e1@x.example", &told), -1);
    ck_assert_int_eq(error.code, WF_INVALID);
    ck_assert_int_eq(give(mailer, "e1", "a@b.example", "e1@x.example>\nDATA", &told), -1);
    wf_mailer_destroy(&mailer);
}
END_TEST

/* On a busy machine the server may be late with an earlier answer already: then a longer timeout shows it. */
static void check_silence(const char *to, enum wf_mail_result result)
{
    struct told told = {0};
    for (wf_time timeout = 500; told.last.result != result; timeout *= 2) {
        ck_assert_int_lt(timeout, 16001);
        struct wf_mailer *mailer = open_mailer(timeout);
        ck_assert_int_eq(give(mailer, "e1", to, "e1@x.example", &told), 0);
        drive_mailer(mailer, &told, told.count + 1);
        ck_assert_str_eq(told.last.detail, "timeout");
        ck_assert(told.last.is_silence);
        wf_mailer_destroy(&mailer);
    }
}

START_TEST(spec_2_3_no_server_and_a_silent_server)
{
    check_silence("slow@mail.example", WF_MAIL_FAILED);
    check_silence("silent@mail.example", WF_MAIL_UNCERTAIN);
    struct told told = {0};
    struct wf_mailer *mailer = NULL;
    struct curl_mailer_settings nobody = {.url = "smtp://127.0.0.1:1", .max = 1};
    ck_assert_int_eq(curl_mailer_create(&mailer, bus, &nobody, &error), 0);
    ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "e1@x.example", &told), 0);
    drive_mailer(mailer, &told, 1);
    ck_assert_int_eq(told.last.result, WF_MAIL_REFUSED_US);
    ck_assert_str_eq(told.last.detail, "no connection");
    wf_mailer_destroy(&mailer);
}
END_TEST

START_TEST(spec_4_many_at_once_up_to_the_bound)
{
    struct told told = {0};
    struct wf_mailer *mailer = open_mailer(10000);
    char to[32];
    for (unsigned i = 0; i < 4; i++) {
        (void)snprintf(to, sizeof to, "many%u@mail.example", i);
        ck_assert_int_eq(give(mailer, "e1", to, "e1@x.example", &told), 0);
    }
    ck_assert_int_eq(give(mailer, "e1", "many5@mail.example", "e1@x.example", &told), -1);
    ck_assert_int_eq(error.code, WF_LIMIT);
    drive_mailer(mailer, &told, 4);
    ck_assert_int_eq(told.last.result, WF_MAIL_ACCEPTED);
    /* destroying with one on the way leaks nothing and calls nobody */
    ck_assert_int_eq(give(mailer, "e1", "slow@mail.example", "e1@x.example", &told), 0);
    (void)wf_mailer_turn(mailer, monotonic());
    wf_mailer_destroy(&mailer);
    ck_assert_uint_eq(told.count, 4);
}
END_TEST

START_TEST(spec_5_4_an_open_connection_is_used_first)
{
    struct told told = {0};
    struct wf_mailer *mailer = open_mailer(10000);
    /* Four senders start, and each loses its connection. */
    for (unsigned i = 0; i < 4; i++)
        ck_assert_int_eq(give(mailer, "e1", "drop@mail.example", "e1@x.example", &told), 0);
    drive_mailer(mailer, &told, 4);
    size_t first = count_accepted();
    for (unsigned i = 0; i < 8; i++) {
        ck_assert_int_eq(give(mailer, "e1", "next@mail.example", "e1@x.example", &told), 0);
        drive_mailer(mailer, &told, told.count + 1);
    }
    json_t *list = lines_of("accepted.jsonl");
    for (size_t i = 1; i < 8; i++)
        ck_assert_str_eq(text_of(list, first + i, "peer"), text_of(list, first, "peer"));
    json_decref(list);
    wf_mailer_destroy(&mailer);
}
END_TEST

/* A mail that is being given when the program ends must not arrive cut short, wherever it is cut. */
START_TEST(spec_4_a_mail_cut_off_by_the_end_is_not_taken)
{
    enum { LONG = 1024 * 1024, CUTS = 40 };
    struct told told = {0};
    struct wf_buffer text = {0};
    wf_buffer_text(&text, "Subject: cut-me\r\n\r\n");
    while (text.length < LONG)
        wf_buffer_text(&text, "0123456789 0123456789 0123456789 0123456789 0123456789\r\n");
    wf_buffer_text(&text, "whole\r\n");
    struct wf_mail mail = {.id = "e1",
                           .attempt = 3,
                           .return_path = "e1@x.example",
                           .to = "cut@mail.example",
                           .message = wf_buffer_bytes(&text)};
    for (unsigned cut = 0; cut < CUTS; cut++) {
        struct wf_mailer *mailer = open_mailer(10000);
        ck_assert_int_eq(wf_mailer_send(mailer, &mail, mail_done, &told, &error), 0);
        for (unsigned turn = 0; turn < cut; turn++) {
            (void)wf_mailer_turn(mailer, monotonic());
            ck_assert_int_eq(wf_bus_wait(bus, 5, &error), 0);
        }
        wf_mailer_destroy(&mailer);
    }
    wf_buffer_fini(&text);
    /* a later mail shows that the server has dealt with the others */
    struct wf_mailer *mailer = open_mailer(10000);
    unsigned before = told.count;
    ck_assert_int_eq(give(mailer, "e2", "after-cut@mail.example", "e2@x.example", &told), 0);
    drive_mailer(mailer, &told, before + 1);
    json_t *list = lines_of("accepted.jsonl");
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *data = text_of(list, i, "data");
        ck_assert(!strstr(data, "cut-me") || strstr(data, "whole"));
    }
    json_decref(list);
    wf_mailer_destroy(&mailer);
}
END_TEST

START_TEST(spec_2_9_the_sandboxs_mailbox)
{
    char mails[128], path[256];
    struct told told = {0};
    struct wf_mailer *mailer = NULL;
    struct stat found;
    (void)snprintf(mails, sizeof mails, "%s/mail", folder);
    ck_assert_msg(maildir_mailer_create(&mailer, mails, &error) == 0, "%s", error.text);
    ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "e1@x.example", &told), 0);
    ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "e1@x.example", &told), 0);
    (void)wf_mailer_turn(mailer, 0);
    ck_assert_uint_eq(told.count, 2);
    ck_assert_int_eq(told.last.result, WF_MAIL_ACCEPTED);
    (void)snprintf(path, sizeof path, "%s/new/e1", mails);
    ck_assert_int_eq(stat(path, &found), 0);
    ck_assert_int_eq(found.st_size, sizeof message - 1);
    (void)snprintf(path, sizeof path, "%s/tmp/e1", mails);
    ck_assert_int_ne(stat(path, &found), 0);

    ck_assert_int_eq(give(mailer, "e2", "who@bounce.example", "e2@x.example", &told), 0);
    (void)wf_mailer_turn(mailer, 0);
    ck_assert_int_eq(told.last.result, WF_MAIL_REJECTED);
    ck_assert_str_eq(told.last.detail, "550 5.1.1");
    ck_assert_int_eq(give(mailer, "e3", "who@a.defer.example", "e3@x.example", &told), 0);
    ck_assert_int_eq(give(mailer, "e4", "who@not-bounce.example", "e4@x.example", &told), 0);
    (void)wf_mailer_turn(mailer, 0);
    ck_assert_int_eq(told.last.result, WF_MAIL_ACCEPTED);
    (void)snprintf(path, sizeof path, "%s/new/e3", mails);
    ck_assert_int_ne(stat(path, &found), 0);
    wf_mailer_destroy(&mailer);
    (void)snprintf(mails, sizeof mails, "%s/none/mail", folder);
    ck_assert_int_eq(maildir_mailer_create(&mailer, mails, &error), -1);
}
END_TEST

START_TEST(spec_4_a_relay_silent_after_the_final_dot_stops_nobody_else)
{
    struct told told = {0}, other = {0};
    size_t before = count_accepted();
    struct wf_mailer *mailer = open_mailer(0);
    ck_assert_int_eq(give(mailer, "e1", "silent@mail.example", "e1@x.example", &told), 0);
    wf_time end = monotonic() + 2 * WF_MINUTE;
    while (count_accepted() == before)
        ck_assert_int_lt(monotonic(), end);
    ck_assert_int_eq(give(mailer, "e2", "ok@mail.example", "e2@x.example", &other), 0);
    while (!other.count) {
        wf_time now = monotonic();
        (void)wf_mailer_turn(mailer, now);
        ck_assert_int_lt(monotonic() - now, 2 * WF_MINUTE); /* the relay takes ten */
        ck_assert_int_eq(wf_bus_wait(bus, 100, &error), 0);
    }
    ck_assert_int_eq(other.last.result, WF_MAIL_ACCEPTED);
    ck_assert_uint_eq(told.count, 0);
    wf_time before_end = monotonic();
    wf_mailer_destroy(&mailer);                                /* waits for no relay */
    ck_assert_int_lt(monotonic() - before_end, 2 * WF_MINUTE); /* the relay takes ten */
}
END_TEST

START_TEST(spec_2_2_an_address_beyond_ascii_needs_a_relay_that_takes_it)
{
    struct told told = {0};
    struct wf_mailer *mailer = open_mailer(10000);
    ck_assert_int_eq(
        give(mailer, "e1", "\xd0\xb8\xd1\x80\xd0\xb0@mail.example", "e1@x.example", &told), 0);
    drive_mailer(mailer, &told, 1);
    ck_assert_int_eq(told.last.result, WF_MAIL_REJECTED);
    ck_assert_str_eq(told.last.detail, "553 5.6.7");
    ck_assert_int_eq(give(mailer, "e1", "o'neil+x@mail.example", "e1@x.example", &told), 0);
    drive_mailer(mailer, &told, 2);
    ck_assert_int_eq(told.last.result, WF_MAIL_ACCEPTED);
    wf_mailer_destroy(&mailer);
}
END_TEST

/* ---- a relay as Debian's Postfix is set up: STARTTLS with its own certificate, SMTPUTF8 ---- */

static void start_modern_server(void)
{
    static const char *const has[] = {"tls", "utf8"};
    make_folder();
    for (size_t i = 0; i < 2; i++) {
        char path[128];
        (void)snprintf(path, sizeof path, "%s/%s", folder, has[i]);
        FILE *file = fopen(path, "w");
        ck_assert(file && fclose(file) == 0);
    }
    start_server_there();
}

START_TEST(spec_5_2_a_password_is_withheld_without_tls)
{
    char url[64];
    struct told told = {0};
    struct wf_mailer *mailer = NULL;
    (void)snprintf(url, sizeof url, "smtp://127.0.0.1:%u/courier.example", smtp.port);
    struct curl_mailer_settings settings = {.url = url,
                                            .tls = CURL_MAILER_TLS_OFFERED,
                                            .login = {.user = "endorse", .password = "invented"},
                                            .login_needs_tls = true,
                                            .max = 1};
    ck_assert_int_eq(curl_mailer_probe(&settings).fault, WF_FAULT_LOGIN_WITHHELD);
    ck_assert_int_eq(curl_mailer_create(&mailer, bus, &settings, &error), 0);
    ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "e1@x.example", &told), 0);
    drive_mailer(mailer, &told, 1);
    ck_assert_int_eq(told.last.result, WF_MAIL_REFUSED_US);
    ck_assert_str_eq(told.last.detail, "password withheld: relay offers no TLS");
    ck_assert(!told.last.is_silence);
    wf_mailer_destroy(&mailer);
}
END_TEST

TEST_CASE("mailers", .before_all = start_server, .after_all = stop_server, .before_each = open_bus,
          .after_each = close_bus, .timeout = 300);

START_TEST(spec_5_2_a_certificate_of_its_own)
{
    static const struct {
        enum curl_mailer_tls tls;
        enum wf_mail_result result;
        const char *detail;
    } cases[] = {
        {CURL_MAILER_TLS_NEVER, WF_MAIL_ACCEPTED, "250 2.0.0"},
        {CURL_MAILER_TLS_UNCHECKED, WF_MAIL_ACCEPTED, "250 2.0.0"},
        {CURL_MAILER_TLS_OFFERED, WF_MAIL_REFUSED_US, "tls: certificate refused"},
        {CURL_MAILER_TLS_ALWAYS, WF_MAIL_REFUSED_US, "tls: certificate refused"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct told told = {0};
        tls = cases[i].tls;
        struct wf_mailer *mailer = open_mailer(10000);
        ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "e1@x.example", &told), 0);
        drive_mailer(mailer, &told, 1);
        ck_assert_msg(told.last.result == cases[i].result, "case %zu: %s", i, told.last.detail);
        ck_assert_str_eq(told.last.detail, cases[i].detail);
        ck_assert(!told.last.is_silence);
        wf_mailer_destroy(&mailer);
    }
    json_t *list = lines_of("accepted.jsonl");
    ck_assert(json_is_false(json_object_get(json_array_get(list, 0), "tls")));
    ck_assert(json_is_true(json_object_get(json_array_get(list, 1), "tls")));
    json_decref(list);
}
END_TEST

START_TEST(spec_5_1_a_refused_login_is_about_us)
{
    struct told told = {0};
    tls = CURL_MAILER_TLS_UNCHECKED;
    user = "endorse";
    struct wf_mailer *mailer = open_mailer(10000);
    ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "e1@x.example", &told), 0);
    drive_mailer(mailer, &told, 1);
    ck_assert_int_eq(told.last.result, WF_MAIL_REFUSED_US);
    ck_assert_str_eq(told.last.detail, "535 5.7.8");
    ck_assert(!told.last.is_silence);
    wf_mailer_destroy(&mailer);
    user = NULL;
}
END_TEST

/* The second letter on a kept connection may be one too many. */
START_TEST(spec_5_1_a_worn_out_connection_is_replaced)
{
    struct told told = {0};
    tls = CURL_MAILER_TLS_NEVER;
    struct wf_mailer *mailer = open_mailer(10000);
    for (unsigned n = 1; n <= 4; n++) {
        ck_assert_int_eq(give(mailer, "e1", "ok@mail.example", "twice@worn.example", &told), 0);
        drive_mailer(mailer, &told, n);
        ck_assert_msg(told.last.result == WF_MAIL_ACCEPTED, "%u: %s", n, told.last.detail);
    }
    wf_mailer_destroy(&mailer);
}
END_TEST

START_TEST(spec_2_2_an_address_beyond_ascii_is_announced)
{
    static const char address[] = "\xd0\xb8\xd1\x80\xd0\xb0@mail.example";
    struct told told = {0};
    tls = CURL_MAILER_TLS_UNCHECKED;
    struct wf_mailer *mailer = open_mailer(10000);
    for (unsigned n = 1; n <= 2; n++) { /* the second on the same connection */
        ck_assert_int_eq(give(mailer, "e1", address, "e1@x.example", &told), 0);
        drive_mailer(mailer, &told, n);
        ck_assert_msg(told.last.result == WF_MAIL_ACCEPTED, "%s", told.last.detail);
    }
    json_t *list = lines_of("accepted.jsonl");
    json_t *last = json_array_get(list, json_array_size(list) - 1);
    ck_assert_str_eq(json_string_value(json_array_get(json_object_get(last, "to"), 0)), address);
    bool announced = false;
    for (size_t i = 0; i < json_array_size(json_object_get(last, "options")); i++)
        announced = announced ||
                    strcmp(json_string_value(json_array_get(json_object_get(last, "options"), i)),
                           "SMTPUTF8") == 0;
    ck_assert(announced);
    json_decref(list);
    wf_mailer_destroy(&mailer);
}
END_TEST

TEST_MAIN("a relay with TLS and SMTPUTF8", .before_all = start_modern_server,
          .after_all = stop_server, .before_each = open_bus, .after_each = close_bus,
          .timeout = 300);
