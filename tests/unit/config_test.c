/* links: wf_runtime wf_wire */
/* Settings: file, then environment, then flags; a mistake is named with its place. */
#include "check_main.h"
#include "wf_config.h"
#include "wf_keyring.h"
#include "wf_ready.h"

#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

static const struct wf_setting own[] = {
    {"smtp_url", WF_SETTING_TEXT, "", 0, 0, "The relay."},
    {"credit", WF_SETTING_NUMBER, "10", 1, 100, "How many."},
};
static const struct wf_domain domain = {.service = WF_COURIER,
                                        .program = "endorse-courier",
                                        .summary = "a test",
                                        .settings = own,
                                        .setting_count = 2};
static char path[] = "/tmp/endorse-config-XXXXXX";
static char secrets[] = "/tmp/endorse-secret-XXXXXX";

static void write_file(char *name, const char *text)
{
    int fd = open(name, O_WRONLY);
    ck_assert_int_ge(fd, 0);
    ck_assert_int_eq(ftruncate(fd, 0), 0);
    ck_assert_int_gt(dprintf(fd, "%s", text), 0);
    (void)close(fd);
}

static int read_with(const char *text, char *flag, char *value, struct wf_config **config,
                     struct wf_error *error)
{
    char *argv[] = {(char *)"courier",
                    (char *)"--config",
                    path,
                    (char *)"--secrets-file",
                    secrets,
                    flag,
                    value,
                    NULL};
    write_file(path, text);
    return wf_config_read(config, &domain, flag ? (value ? 7 : 6) : 5, argv, error);
}

static void setup(void)
{
    (void)close(mkstemp(path));
    (void)close(mkstemp(secrets));
    write_file(secrets, "redis-password abc\n# comment\nlink-key "
                        "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f\n");
}

START_TEST(later_source_wins)
{
    struct wf_config *config = NULL;
    struct wf_error error;
    ck_assert_int_eq(
        read_with("credit = 20\nsmtp_url = \"smtp://file\"\n", NULL, NULL, &config, &error), 0);
    ck_assert_int_eq(wf_config_number(config, "credit"), 20);
    wf_config_destroy(&config);
    (void)setenv("ENDORSE_CREDIT", "30", 1);
    ck_assert_int_eq(read_with("credit = 20\n", NULL, NULL, &config, &error), 0);
    ck_assert_int_eq(wf_config_number(config, "credit"), 30);
    wf_config_destroy(&config);
    ck_assert_int_eq(read_with("credit = 20\n", (char *)"--credit", (char *)"40", &config, &error),
                     0);
    ck_assert_int_eq(wf_config_number(config, "credit"), 40);
    ck_assert_str_eq(wf_config_text(config, "run_dir"), "var/run");
    ck_assert_str_eq(wf_config_text(config, "redis_socket"), "var/run/redis.sock");
    wf_config_destroy(&config);
    (void)unsetenv("ENDORSE_CREDIT");
}
END_TEST

START_TEST(mistakes_are_named_with_their_line)
{
    static const struct {
        const char *text, *says;
    } cases[] = {{"# fine\n\ncredit = 0\n", ":3: credit takes a number from 1 to 100"},
                 {"credit = many\n", ":1: credit takes a number"},
                 {"sandbox = perhaps\n", ":1: sandbox takes yes or no"},
                 {"# one\nsmpt_url = \"x\"\n", ":2: no such option 'smpt_url'"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct wf_config *config = NULL;
        struct wf_error error;
        ck_assert_int_eq(read_with(cases[i].text, NULL, NULL, &config, &error), -1);
        ck_assert_int_eq(error.code, WF_CONFIG);
        ck_assert_msg(strstr(error.text, cases[i].says), "'%s' lacks '%s'", error.text,
                      cases[i].says);
    }
}
END_TEST

START_TEST(a_bad_value_is_named_with_its_flag)
{
    struct wf_config *config = NULL;
    struct wf_error error;
    ck_assert_int_eq(read_with("\n", (char *)"--credit", (char *)"0", &config, &error), -1);
    ck_assert_msg(strstr(error.text, "--credit: "), "%s", error.text);
}
END_TEST

START_TEST(another_programs_setting_is_no_mistake)
{
    struct wf_config *config = NULL;
    struct wf_error error;
    ck_assert_int_eq(read_with("http_port = 8080\n", NULL, NULL, &config, &error), 0);
    wf_config_destroy(&config);
}
END_TEST

START_TEST(secrets_are_read_and_checked)
{
    struct wf_config *config = NULL;
    struct wf_error error;
    uint8_t key[32];
    ck_assert_int_eq(read_with("credit = 2\n", NULL, NULL, &config, &error), 0);
    ck_assert_str_eq(wf_config_secret(config, "redis-password"), "abc");
    ck_assert_ptr_null(wf_config_secret(config, "person-key"));
    ck_assert_int_eq(wf_config_key(config, "link-key", key, &error), 0);
    ck_assert_int_eq(key[31], 0x1f);
    ck_assert_int_eq(wf_config_key(config, "person-key", key, &error), -1);
    ck_assert_msg(strstr(error.text, "lacks 'person-key'"), "%s", error.text);
    ck_assert_int_eq(wf_config_key(config, "redis-password", key, &error), -1);
    wf_config_destroy(&config);
}
END_TEST

START_TEST(instances_are_counted)
{
    struct wf_config *config = NULL;
    struct wf_error error;
    ck_assert_int_eq(read_with("instances = \"reference=3,courier=2\"\ninstance = 1\n", NULL, NULL,
                               &config, &error),
                     0);
    ck_assert_uint_eq(wf_config_instances(config, WF_REFERENCE), 3);
    ck_assert_uint_eq(wf_config_instances(config, WF_INTAKE), 1);
    wf_config_destroy(&config);
    ck_assert_int_eq(read_with("instance = 1\n", NULL, NULL, &config, &error), -1);
    ck_assert_int_eq(read_with("instances = \"courier=99\"\n", NULL, NULL, &config, &error), -1);
}
END_TEST

static const struct {
    const char *flag, *value;
    bool is_good;
} flags[] = {
    {"--credit=1", NULL, true},
    {"--credit=0", NULL, false},
    {"--credit", "100", true},
    {"--credit", "101", false},
    {"--credit", "1x", false},
    {"--drain-ms=", NULL, false},
    {"--smtp-url", NULL, false},
    {"--smtp-url", "--a", true},
    {"--sandbox", NULL, true},
    {"--sandbox", "--credit=5", true},
    {"--sandbox", "0", true},
    {"--sandbox", "2", false},
    {"--instances", "intake=1,exam=16", true},
    {"--instances", "exam=17", false},
    {"--instances", "exams=0", true},
};

START_LOOP_TEST(a_flag_is_taken_up_to_its_bounds, 0, G_N_ELEMENTS(flags))
{
    struct wf_config *config = NULL;
    write_file(secrets, "\n");
    int failed = read_with("\n", (char *)flags[_i].flag, (char *)flags[_i].value, &config,
                           &(struct wf_error){0});
    ck_assert_int_eq(!failed, flags[_i].is_good);
    wf_config_destroy(&config);
}
END_TEST

START_LOOP_TEST(a_secret_is_taken_up_to_its_length, 0, 3)
{
    struct wf_config *config = NULL;
    g_autofree char *line =
        g_strdup_printf("%0*d %0*d\n", 31 + (_i == 1), 0, WF_KEYRING_TEXT - (_i != 2), 0);
    write_file(secrets, line);
    ck_assert_int_eq(read_with("\n", NULL, NULL, &config, &(struct wf_error){0}), _i ? -1 : 0);
    wf_config_destroy(&config);
}
END_TEST

START_TEST(only_mail_secrets_go_by_their_last_line_and_bad_keys_are_refused)
{
    struct wf_config *config = NULL;
    uint8_t key[32];
    g_autofree char *lines = g_strdup_printf(
        "smtp-a 1\nimap-a 1\nkey 1\nsmtp-a 2\nimap-a 2\nkey 2\n"
        "a %065d\nb %063dx\nc %064d\nc.signs 00\nd %064d\nd.wraps \ne %064d\ne.seals %064dx\n",
        1, 2, 3, 4, 5, 6);
    write_file(secrets, lines);
    ck_assert_int_eq(read_with("\n", NULL, NULL, &config, NULL), 0);
    ck_assert_str_eq(wf_config_secret(config, "smtp-a"), "2");
    ck_assert_str_eq(wf_config_secret(config, "imap-a"), "2");
    ck_assert_str_eq(wf_config_secret(config, "key"), "1");
    for (char name[] = "a"; *name <= 'e'; ++*name)
        ck_assert_int_eq(wf_config_key(config, name, key, NULL), -1);
    wf_config_destroy(&config);
}
END_TEST

/* The socket is the test's own: a file, or an abstract name. */
START_LOOP_TEST(the_supervisor_hears_of_start_life_and_stop, 0, 2)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    char heard[64] = "";
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK, 0);
    int length =
        snprintf(address.sun_path, sizeof address.sun_path, "%s%s.sock", _i ? "@" : "", path);
    (void)setenv("NOTIFY_SOCKET", address.sun_path, 1);
    address.sun_path[0] = _i ? '\0' : '/';
    ck_assert(
        !bind(fd, (struct sockaddr *)&address, (socklen_t)(sizeof(sa_family_t) + (size_t)length)));
    wf_ready_notify(-1);
    (void)setenv("WATCHDOG_USEC", "1", 1);
    wf_ready_notify_alive(-1);
    (void)unsetenv("WATCHDOG_USEC");
    wf_ready_notify_alive(-1);
    wf_ready_notify_stopping();
    (void)unsetenv("NOTIFY_SOCKET");
    (void)unlink(address.sun_path);
    while (read(fd, heard + strlen(heard), sizeof heard - 1 - strlen(heard)) > 0)
        continue;
    (void)close(fd);
    ck_assert_str_eq(heard, "READY=1WATCHDOG=1STOPPING=1");
}
END_TEST

static void unload(void)
{
    (void)unlink(path);
    (void)unlink(secrets);
}

TEST_MAIN("config", .unload = unload, .before_all = setup);
