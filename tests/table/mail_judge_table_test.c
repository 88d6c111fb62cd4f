/* links: courier_cases wf_courier wf_courier_core wf_mail wf_wire wf_base */
/* What a refusal says about the recipient, and what only others' letters can tell. */
#include "case_table.h"
#include "check_main.h"
#include "relay_refusals.h"
#include "wf_mail_judge.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum { US = WF_MAIL_REFUSED_US, DEAD = WF_MAIL_REJECTED, LATER = WF_MAIL_FAILED };

static struct case_table table;

static struct wf_mail_reply read_reply(const char *text)
{
    struct wf_mail_reply reply = {0};
    wf_mail_reply_line(&reply, "250-of an earlier command", 25);
    wf_mail_reply_line(&reply, "250 OK, relay", 13);
    while (*text) {
        size_t length = strcspn(text, "\n");
        length += text[length] == '\n';
        wf_mail_reply_line(&reply, text, length);
        text += length;
    }
    return reply;
}

START_LOOP_TEST(spec_5_1_refusals, 0, table.count)
{
    static const char *const meanings[] = {[US] = "us", [DEAD] = "dead", [LATER] = "later"};
    const struct case_row *row = &table.rows[_i];
    g_autofree char *lines = g_strcompress(row->column[1]);
    struct wf_mail_reply reply = read_reply(lines);
    bool named = strcmp(row->column[2], "RCPT") == 0,
         either = strcmp(row->column[3], "either") == 0;
    struct wf_mail_answer answer =
        wf_mail_judge(named ? WF_MAIL_RECIPIENT_NAMED : WF_MAIL_BEFORE_RECIPIENT, &reply);
    static const char *const limits[] = {"", ", connections", ", rate", ", day"};
    g_autofree char *meaning = g_strconcat(answer.is_unfit ? "unfit" : meanings[answer.result],
                                           limits[answer.limit], NULL);
    ck_assert_msg(g_strcmp0(meaning, either ? "us" : row->column[3]) == 0 &&
                      answer.is_unsure == either,
                  "line %d: result %d", row->line, (int)answer.result);
    ck_assert_ptr_null(strchr(answer.detail, '@'));
}
END_TEST

START_TEST(spec_5_1_codes_are_told_and_words_are_not)
{
    struct wf_mail_reply reply = read_reply("550-5.7.1 more\r\n550 5.7.1 <a@b.example>: no");
    ck_assert_str_eq(wf_mail_judge(WF_MAIL_RECIPIENT_NAMED, &reply).detail, "550 5.7.1");
    static const char *const odd[] = {
        "",         "5",        "550",           "550 ",      "550 5.",
        "550 5.1",  "550 5.1.", "550 5.12345.1", "550 4.1.1", "550 5.1.1234",
        "550 5..1", "no number"};
    for (size_t i = 0; i < sizeof odd / sizeof odd[0]; i++) {
        reply = (struct wf_mail_reply){0};
        wf_mail_reply_line(&reply, odd[i], strlen(odd[i]));
        ck_assert_msg(!reply.enhanced[0], "%s: %s", odd[i], reply.enhanced);
    }
}
END_TEST

/* ---- what others got ---- */

static struct relay_refusals history;

static int judge(const char *id, const char *to, const char *line)
{
    struct wf_mail_reply reply = read_reply(line);
    struct wf_mail_answer answer = {.result = WF_MAIL_ACCEPTED, .detail = "250"};
    if (reply.code >= 400)
        answer = wf_mail_judge(WF_MAIL_RECIPIENT_NAMED, &reply);
    return (int)relay_refusals_judge(&history, id, to, &answer);
}

static void forget(void)
{
    memset(&history, 0, sizeof history);
}

START_TEST(spec_5_1_a_doubtful_refusal_is_believed_when_others_have_left_since)
{
    ck_assert_int_eq(judge("e0", "x@a.example", "250 ok"), WF_MAIL_ACCEPTED);
    ck_assert_int_eq(judge("e1", "x@b.example", "550 no"), US);
    ck_assert_int_eq(judge("e1", "x@b.example", "550 no"), US);
    ck_assert_int_eq(judge("e2", "x@c.example", "250 ok"), WF_MAIL_ACCEPTED);
    ck_assert_int_eq(judge("e3", "x@d.example", "550 no"), US);
    ck_assert_int_eq(judge("e1", "x@b.example", "550 no"), LATER);
}
END_TEST

START_TEST(spec_5_1_the_same_refusal_for_everybody_is_about_us)
{
    static const char refusal[] = "550 5.1.1 unknown";
    ck_assert_int_eq(judge("e1", "x@a.example", refusal), DEAD);
    ck_assert_int_eq(judge("e2", "y@A.example", refusal), DEAD); /* one mistyped domain */
    ck_assert_int_eq(judge("e3", "x@b.example", refusal), DEAD);
    ck_assert_int_eq(judge("e4", "x@c.example", refusal), US);
    ck_assert_int_eq(judge("e5", "x@a.example", refusal), US);
    ck_assert_int_eq(judge("e6", "x@d.example", "250 ok"), WF_MAIL_ACCEPTED);
    ck_assert_int_eq(judge("e4", "x@c.example", refusal), DEAD);
    for (unsigned i = 0; i < 3; i++) {
        static const char *const to[] = {"x@a", "x@b", "x@c"};
        ck_assert_int_eq(judge("e7", to[i], "450 4.2.0 later"), i == 2 ? US : LATER);
    }
}
END_TEST

START_TEST(spec_5_1_one_doubtful_refusal_is_no_alarm)
{
    struct wf_mail_answer unsure = {
        .result = WF_MAIL_REFUSED_US, .detail = "550", .is_unsure = true};
    struct wf_mail_answer sure = {.result = WF_MAIL_REFUSED_US, .detail = "550 5.7.1"};
    (void)relay_refusals_judge(&history, "e1", "x@a.example", &unsure);
    ck_assert(!relay_refusals_is_sure(&history, &unsure));
    ck_assert(relay_refusals_is_sure(&history, &sure));
    (void)relay_refusals_judge(&history, "e2", "x@b.example", &unsure);
    ck_assert(relay_refusals_is_sure(&history, &unsure));
}
END_TEST

static const char blocked[] = "550 5.7.1 blocked by recipient policy";

START_TEST(spec_5_1_a_blocked_address_fails_alone_until_it_gets_mail)
{
    ck_assert_int_eq(judge("e1", "x@a", blocked), US);
    (void)judge("e2", "x@b", "250 ok");
    ck_assert_int_eq(judge("e1", "x@a", blocked), LATER);
    ck_assert_int_eq(judge("e3", "x@a", blocked), LATER);
    (void)judge("e3", "x@a", "250 ok");
    ck_assert_int_eq(judge("e4", "x@a", blocked), US);
    ck_assert_int_eq(judge("e1", "x@a", blocked), LATER);
}
END_TEST

START_TEST(spec_5_1_our_own_trouble_never_uses_up_a_letter)
{
    static const char *const ours[] = {
        "550 5.4.5 no",
        "550 5.1.90 no",
        "421 4.7.0 no",
        "530 5.7.0 no",
        "554 5.2.0 no",
        "550 5.7.26 no",
        "550 5.7.1 Part of their network is on our block list (S3150)",
        "554 5.7.1 Your IP is blacklisted",
        "554 5.7.1 Listed in an RBL",
        "554 5.7.1 Relay access denied",
        "550 Hourly quota exceeded"};
    (void)judge("e1", "x@a", blocked);
    (void)judge("e2", "x@b", "250 ok");
    for (size_t i = 0; i < G_N_ELEMENTS(ours); i++)
        ck_assert_msg(judge("e1", "x@a", ours[i]) == US, "%s", ours[i]);
}
END_TEST

START_TEST(spec_5_1_mail_to_one_domain_does_not_hide_denied_relaying)
{
    static const char *const to[] = {"x@a", "x@b", "x@c"};
    for (size_t i = 0; i < G_N_ELEMENTS(to); i++) {
        (void)judge(to[i], to[i], blocked);
        (void)judge("e1", "x@own", "250 ok");
    }
    ck_assert_int_eq(judge(to[0], to[0], blocked), US);
    (void)judge("e2", "x@d", "250 ok");
    for (size_t i = 0; i < G_N_ELEMENTS(to); i++)
        ck_assert_int_eq(judge(to[i], to[i], blocked), LATER);
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/mail_judge.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

TEST_MAIN("SPEC 5.1", .load = load, .unload = unload, .before_each = forget);
