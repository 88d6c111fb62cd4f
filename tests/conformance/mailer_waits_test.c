/* links: wf_kit wf_curl_mailer wf_maildir wf_zmq_bus wf_port wf_base jansson */
/* The mailer waits for a slow relay as long as RFC 5321 4.5.3.2 says, and no longer.  The minutes pass by a
 * clock of this test, which libcurl reads too. */
#include "check_main.h"
#include "child_server.h"
#include "curl_mailer.h"
#include "zmq_bus.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const struct {
    const char *to, *sign; /* the server writes the file `sign` before it falls silent */
    int minutes;
    enum wf_mail_result result;
} waits[] = {{"slow@mail.example", "recipients.jsonl", 5, WF_MAIL_FAILED},
             {"silent@mail.example", "accepted.jsonl", 10, WF_MAIL_UNCERTAIN}};

static char folder[] = "/tmp/endorse-waits-XXXXXX";
static struct child_server smtp;
static atomic_int skipped_minutes;

__attribute__((visibility("default"))) int clock_gettime(clockid_t clock, struct timespec *time)
{
    int result = (int)syscall(SYS_clock_gettime, clock, time);
    if (clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_RAW)
        time->tv_sec += 60L * skipped_minutes;
    return result;
}

static void done(void *result, const char *id, uint32_t attempt,
                 const struct wf_mail_answer *answer)
{
    (void)id;
    (void)attempt;
    *(enum wf_mail_result *)result = answer->result;
}

static void turn(struct wf_bus *bus, struct wf_mailer *mailer)
{
    ck_assert_int_eq(wf_bus_wait(bus, 100, NULL), 0);
    (void)wf_mailer_turn(mailer, 0);
}

START_LOOP_TEST(an_answer_is_awaited_for_its_minutes, 0, sizeof waits / sizeof waits[0])
{
    static const char text[] = "Subject: s\r\n\r\nbody\r\n";
    char url[64], sign[128];
    struct wf_bus *bus = NULL;
    struct wf_mailer *mailer = NULL;
    enum wf_mail_result result = 0;
    (void)snprintf(url, sizeof url, "smtp://127.0.0.1:%u/courier.example", smtp.port);
    (void)snprintf(sign, sizeof sign, "%s/%s", folder, waits[_i].sign);
    struct zmq_bus_settings place = {.run_dir = folder, .service = WF_COURIER};
    struct curl_mailer_settings relay = {.url = url, .max = 1};
    struct wf_mail mail = {.id = "e",
                           .attempt = 1,
                           .return_path = "e@x.example",
                           .to = waits[_i].to,
                           .message = {(const uint8_t *)text, sizeof text - 1}};
    ck_assert_int_eq(zmq_bus_open(&bus, &place, NULL), 0);
    ck_assert_int_eq(curl_mailer_create(&mailer, bus, &relay, NULL), 0);
    ck_assert_int_eq(wf_mailer_send(mailer, &mail, done, &result, NULL), 0);
    while (access(sign, F_OK) != 0)
        turn(bus, mailer);
    for (int i = 0; i < 30; i++) { /* libcurl looks at the clock once a second */
        skipped_minutes += i == 10 ? waits[_i].minutes - 1 : 0;
        turn(bus, mailer);
    }
    ck_assert_msg(!result, "gave up a minute early");
    skipped_minutes++;
    while (!result)
        turn(bus, mailer);
    ck_assert_int_eq(result, waits[_i].result);
    wf_mailer_destroy(&mailer);
    wf_bus_destroy(&bus);
}
END_TEST

static void load(void)
{
    WF_ASSERT(mkdtemp(folder));
    smtp = child_server_start("mail_server.py", folder);
    WF_ASSERT(smtp.port);
}

static void unload(void)
{
    char command[64];
    child_server_stop(&smtp);
    (void)snprintf(command, sizeof command, "rm -r %s", folder);
    WF_ASSERT(system(command) == 0);
}

TEST_MAIN("RFC 5321", .load = load, .unload = unload, .timeout = 50);
