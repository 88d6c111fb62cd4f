/* links: wf_mail wf_base */
/* Reports of mail servers about letters that came back.
 *
 * The invented reports follow the structure of real ones in github.com/sisimai/set-of-emails (18e585c).  Of its 92
 * readable RFC 3464 reports of an unknown or moved user or an unknown host, by the labels of
 * github.com/sisimai/p5-sisimai, 84 count as a dead address.  None that names a block list, a limit, or a passing
 * fault does.  The tables were written with these reports at hand, so others may fare worse. */
#include "check_main.h"
#include "wf_mail_return.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ID "00112233445566778899aabbccddeeff"

static struct wf_mail_return read_text(const char *text)
{
    struct wf_mail_return result;
    wf_mail_return_read((struct wf_bytes){(const uint8_t *)text, strlen(text)}, &result);
    return result;
}

/* Reports as servers write them: the corpus of the fuzzer. */
static const struct sample {
    const char *name;
    enum wf_mail_return_kind kind;
    const char *detail;
} samples[] = {
    {"postfix", WF_MAIL_RETURN_FAILED, "550 5.1.1"},
    {"exim", WF_MAIL_RETURN_FAILED, "550 5.0.0"},
    {"exchange", WF_MAIL_RETURN_FAILED, "550 5.1.10"},
    {"gmail-folded", WF_MAIL_RETURN_FAILED, "550 5.1.1"},
    {"hosted-gmail", WF_MAIL_RETURN_FAILED, "550 5.1.1"},
    {"hosted-exchange", WF_MAIL_RETURN_FAILED, "550 5.1.10"},
    {"hosted-ses", WF_MAIL_RETURN_FAILED, "550 5.1.1"},
    {"prose", WF_MAIL_RETURN_NONE, ""},
    {"prose-limit", WF_MAIL_RETURN_FAILED, "over limit"},
    {"expired", WF_MAIL_RETURN_FAILED, "4.4.7"},
    {"delayed", WF_MAIL_RETURN_NO_NEWS, "4.4.1"},
    {"away", WF_MAIL_RETURN_NO_NEWS, ""},
};

START_LOOP_TEST(spec_5_3_reports, 0, sizeof samples / sizeof samples[0])
{
    const struct sample *sample = &samples[_i];
    char path[512], text[16384];
    (void)snprintf(path, sizeof path, "%s/tests/fuzz/corpus/return/%s", WF_SOURCE_DIR,
                   sample->name);
    FILE *file = fopen(path, "r");
    ck_assert_msg(file != NULL, "%s", path);
    text[fread(text, 1, sizeof text - 1, file)] = '\0';
    (void)fclose(file);
    struct wf_mail_return result = read_text(text);
    ck_assert_msg(result.kind == sample->kind, "%s: %d", sample->name, (int)result.kind);
    ck_assert_str_eq(result.detail, sample->detail);
    ck_assert_str_eq(result.id, ID);
}
END_TEST

START_TEST(spec_5_3_a_failed_copy_blames_no_one)
{
    static const char *const recipients[] = {"WREN@inner.example", "assistant@far.example"};
    for (size_t i = 0; i < 2; i++) {
        char text[512];
        (void)snprintf(
            text, sizeof text,
            "To: " ID "@x.example\nContent-Type: multipart/report; boundary=b\n\n"
            "--b\nContent-Type: message/delivery-status\n\n"
            "Final-Recipient: rfc822; %s\nAction: failed\nStatus: 5.1.1\n\n"
            "--b\nContent-Type: text/rfc822-headers\n\nTo: W <wren+a@home.example>\n\n--b--\n",
            recipients[i]);
        ck_assert_int_eq(read_text(text).kind, i ? WF_MAIL_RETURN_NONE : WF_MAIL_RETURN_FAILED);
    }
}
END_TEST

START_TEST(spec_5_3_reports_are_judged_as_replies_are)
{
    static const char *const rows[][3] = {
        {"5.7.1", "smtp; 550 5.7.1 Blocked by recipient policy", "came back 550 5.7.1"},
        {"5.7.1", "smtp; 554 5.7.1 Relay access denied", "sender refused 554 5.7.1"},
        {"5.7.26", "smtp; 550-5.7.26 Unauthenticated", "sender refused 550 5.7.26"},
        {"5.0.0", "smtp;550 5.4.5 No more today", "sender refused 550 5.4.5"},
        {"5.0.0", "smtp; 550 Unknown\n    user", "550 5.0.0"},
        {"5.0.0", "smtp; 550 No", "came back 550 5.0.0"},
        {"5.2.2", "smtp; 552 5.2.2 Full", "came back 552 5.2.2"},
        {"5.4.4", "X-Postfix; Host not found", "5.4.4"},
        {"5.3.4", "smtp; 552 5.3.4 Too long", "letter refused 552 5.3.4"},
        {"5.0.0", "smtp; 552 1 Requested mail action aborted, mailbox not found", "552 5.0.0"},
        {"5.4.310", "smtp;550 5.4.310 DNS domain b.example does not exist", "550 5.4.310"},
        {"4.0.0", "smtp; DNS Error: NXDOMAIN\n Domain name not found: b.example", "4.0.0"},
        {"4.0.0", "smtp; DNS Error: SERVFAIL", "came back 4.0.0"},
        {"4.4.3", "X-Postfix; Host or domain name not found, try again", "came back 4.4.3"},
        {"5.4.4", "X-Postfix; Malformed name server reply", "came back 5.4.4"},
        {"5.0.0", "X-Local; relay.example gave up", "came back 5.0.0"},
        {"4.1.1", "smtp; 450 4.1.1 User unknown", "450 4.1.1"},
        {"4.1.1", "smtp; 450 4.1.1 Not verified yet", "came back 450 4.1.1"},
        {"5.1.3", "smtp; 553 See spamhaus.example about 192.0.2.7", "sender refused 553 5.1.3"},
        {"5.1.1", "smtp; 550 5.1.1 Too many this hour", "sender refused 550 5.1.1"},
        {"5.1.1", "smtp; 550 5.1.1 Over quota", "came back 550 5.1.1"},
        {"5.0.0", "smtp; 554 delivery error: mailbox is disabled (554.30)", "554 5.0.0"},
        {"5.7.1", "smtp; 550 5.7.1 On our block list (S3150)", "sender refused 550 5.7.1"},
        {"5.7.1", "smtp; 550 5.7.1 Listed at SpamCop", "sender refused 550 5.7.1"},
        {"5.2.2", "smtp; 554 5.2.2 Quota exceeded", "came back 554 5.2.2"},
        {"5.2.2", "smtp; 554 5.2.2 Full; STOREDRV.Submission", "sender refused 554 5.2.2"},
        {"4.4.7", "", "came back 4.4.7"},
        {"", "smtp;", "came back"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char text[512], told[WF_MAIL_DETAIL];
        (void)snprintf(text, sizeof text,
                       "To: " ID "@x.example\nContent-Type: message/delivery-status\n\n"
                       "Action: failed\nStatus: %s\nDiagnostic-Code: %s\n",
                       rows[i][0], rows[i][1]);
        struct wf_mail_return found = read_text(text);
        wf_mail_return_encode(&found, told);
        ck_assert_str_eq(told, rows[i][2]);
    }
    /* Older journals hold only codes, and every return in them was a bounce. */
    ck_assert_int_eq(wf_mail_return_decode("550 5.7.26"), WF_MAIL_BLAME_ADDRESS);
}
END_TEST

START_TEST(spec_5_3_prose_counts_only_without_a_diagnosis)
{
    static const char *const diagnoses[] = {"", "Diagnostic-Code: smtp; 550 No\n"};
    for (size_t i = 0; i < 2; i++) {
        char text[512];
        (void)snprintf(text, sizeof text,
                       "To: " ID "@x.example\nContent-Type: multipart/report; boundary=b\n\n"
                       "--b\n\nSorry, that domain does\n  not exist.\n"
                       "--b\nContent-Type: message/delivery-status\n\n"
                       "Action: failed\nStatus: 5.0.0\n%s\n--b--\n",
                       diagnoses[i]);
        ck_assert_int_eq(read_text(text).blame, i ? WF_MAIL_BLAME_EITHER : WF_MAIL_BLAME_ADDRESS);
    }
}
END_TEST

/* A relay's pipe puts an mbox line first, and RFC 6533 lets the report be encoded. */
START_TEST(spec_5_3_a_piped_and_encoded_report)
{
    struct wf_mail_return result = read_text(
        "From MAILER-DAEMON  Mon Dec 21 01:00:00 2026\nTo: " ID "@x.example\n"
        "Content-Type: multipart/signed; protocol=\"application/pgp-signature\"; boundary=b\n\n"
        "--b\nContent-Type: message/global-delivery-status\n"
        "Content-Transfer-Encoding: quoted-printable\n\n\nReporting-MTA: dns; a\n\n\n"
        "Action: delayed\n\nDiagnostic-Code: x\nnot folded\nAction: fai=\nled\nStatus: "
        "5.1.1\n\nAction: delivered\n--b--\n");
    ck_assert_int_eq(result.kind, WF_MAIL_RETURN_FAILED);
    ck_assert_str_eq(result.detail, "5.1.1");
}
END_TEST

/* GMime's parser of addresses would overflow the stack on groups within groups. */
START_LOOP_TEST(spec_5_3_addresses_are_not_parsed, 0, 3)
{
    static const char *const heads[] = {"", "Content-Type: message/rfc822\n\n",
                                        "Content-Type: message/global\n\n"};
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "%sCc: ", heads[_i]);
    while (text.length < WF_MAIL_RETURN_MAX - 100)
        wf_buffer_text(&text, "a:");
    wf_buffer_text(&text, "\n\n");
    ck_assert_int_eq(read_text(wf_buffer_string(&text)).kind, WF_MAIL_RETURN_NONE);
    wf_buffer_fini(&text);
}
END_TEST

START_TEST(spec_5_3_a_report_may_name_the_letter_by_its_message_id)
{
    struct wf_mail_return result = read_text(
        "To: no-reply@office.example\nContent-Type: multipart/report; boundary=b\n\n"
        "--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; a\n\nAction: failed\n"
        "Status: 5.1.1\n\n--b\nContent-Type: message/rfc822\n\nSubject: x\n"
        "Message-ID: <" ID "@office.example>\n\nbody\n--b--\n");
    ck_assert_int_eq(result.kind, WF_MAIL_RETURN_FAILED);
    ck_assert_str_eq(result.id, ID);
    ck_assert_str_eq(result.detail, "5.1.1");
}
END_TEST

#define ANSWER "In-Reply-To: <" ID "@x.example>\n"
#define REPORT "Content-Type: multipart/report; boundary=b\n\n--b\n"
#define FAILURE "Content-Type: message/delivery-status\n\nAction: failed\n\n--b\n"

START_TEST(spec_5_3_only_a_servers_answer_names_a_letter)
{
    ck_assert_int_eq(read_text(ANSWER REPORT FAILURE).kind, WF_MAIL_RETURN_FAILED);
    ck_assert(!read_text(ANSWER "\nThank you.\n").id[0]);
    ck_assert(
        !read_text(ANSWER REPORT FAILURE "Content-Type: message/rfc822\n\nMessage-ID: <own@x>\n\n")
             .id[0]);
    ck_assert_int_eq(
        read_text(ANSWER REPORT "Content-Type: message/disposition-notification\n\n").kind,
        WF_MAIL_RETURN_NO_NEWS);
}
END_TEST

static bool is_same_report(const char *one, const char *other)
{
    return strcmp(read_text(one).key, read_text(other).key) == 0;
}

START_TEST(spec_5_3_a_report_has_one_key)
{
    ck_assert(is_same_report("Message-ID: <1@x>\n\na", "Message-ID: <1@x>\r\n\r\nb"));
    ck_assert(!is_same_report("Message-ID: <1@x>\n\na", "Message-ID: <2@x>\n\na"));
    ck_assert(!is_same_report("Subject: x\n\na", "Subject: x\n\nb"));
}
END_TEST

/* Whoever writes a report can nest it as deep and make it as long as he likes. */
START_TEST(spec_5_3_depth_and_size_have_bounds)
{
    struct wf_buffer text = {0};
    wf_buffer_text(&text, "To: " ID "@x.example\n");
    for (unsigned i = 0; i < 2000; i++)
        wf_buffer_format(&text, "Content-Type: multipart/mixed; boundary=b%u\n\n--b%u\n", i, i);
    wf_buffer_text(&text, "Content-Type: message/delivery-status\n\nAction: failed\n\n");
    struct wf_mail_return result;
    wf_mail_return_read(wf_buffer_bytes(&text), &result);
    ck_assert_int_eq(result.kind, WF_MAIL_RETURN_NONE);
    wf_buffer_clear(&text);
    wf_buffer_text(&text, "To: " ID "@x.example\nSubject: ");
    while (text.length < WF_MAIL_RETURN_MAX)
        wf_buffer_text(&text, "long ");
    wf_buffer_text(&text, "\nContent-Type: message/delivery-status\n\nAction: failed\n\n");
    wf_mail_return_read(wf_buffer_bytes(&text), &result);
    ck_assert_int_ne(result.kind, WF_MAIL_RETURN_FAILED);
    wf_buffer_fini(&text);
}
END_TEST

#define TO "To: " ID "@x.example\n"
#define STATUS(blocks)                                                                             \
    TO "Content-Type: multipart/report; boundary=b\n\n--b\nContent-Type: "                         \
       "message/delivery-status\n\n" blocks "\n\n--b"
#define SAID(reply) STATUS("Action: failed\nDiagnostic-Code: smtp; " reply) "--\n"
#define DEAD(who, to)                                                                              \
    STATUS("Action: failed\nStatus: 5.1.1\nFinal-Recipient: " who)                                 \
    "\nContent-Type: message/rfc822\n\nTo: " to "\n\n--b--\n"
START_TEST(spec_5_3_each_sign_decides_alone)
{
    static const char *const kinds[] = {"none", "no news", "failed"};
    static const char *const rows[][2] = {
        {"To: 00112233445566778899AABBCCDDEEFF@x.example\n\n", "none " ID " "},
        {"To: F" ID "@x.example\n\n", "none  "},
        {"To: 00112233445566778899aabbccddeefg@x.example\n\n", "none  "},
        {"X-Failed-Recipients: a\nIn-Reply-To: <" ID "@x>\n\n", "none " ID " "},
        {"From: postmaster@x\nIn-Reply-To: <" ID "@x>\n\n", "none " ID " "},
        {TO "From: postmaster@x\n\nSender address rejected\n", "none " ID " "},
        {TO "Content-Type: message/disposition-notification\n\nA: b\n", "no news " ID " "},
        {SAID("399"), "failed " ID " "},
        {SAID("400"), "failed " ID " 400"},
        {SAID("599 5.123.456"), "failed " ID " 599 5.123.456"},
        {SAID("600"), "failed " ID " "},
        {SAID("550 4.1.1"), "failed " ID " 550"},
        {SAID("550 5-1.1"), "failed " ID " 550"},
        {SAID("550 5..1"), "failed " ID " 550"},
        {SAID("550 5.1-1"), "failed " ID " 550"},
        {SAID("550 5.1."), "failed " ID " 550"},
        {SAID("550 5.1234.1"), "failed " ID " 550"},
        {SAID("550 5.1.1234"), "failed " ID " 550"},
        {SAID("55A"), "failed " ID " "},
        {SAID("4A0"), "failed " ID " "},
        {SAID("550\n\nAction: delayed"), "failed " ID " 550"},
        {DEAD("unknown", "wren@x"), "failed " ID " 5.1.1"},
        {DEAD("other@x", "wren"), "failed " ID " 5.1.1"},
        {DEAD("other@x", "wrén@x"), "failed " ID " 5.1.1"},
        {DEAD("wren@x", "wren@x, other@x"), "failed " ID " 5.1.1"},
        {DEAD("other@x", "wren@x"), "none " ID " 5.1.1"},
    };
    static const char *const headers[] = {"From: wren@x", "From: MAILER-DAEMON",
                                          "Content-Type: multipart/report",
                                          "X-Failed-Recipients: a"};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char said[300];
        struct wf_mail_return found = read_text(rows[i][0]);
        (void)snprintf(said, sizeof said, "%s %s %s", kinds[found.kind], found.id, found.detail);
        ck_assert_msg(strcmp(said, rows[i][1]) == 0, "row %zu: %s", i, said);
    }
    for (size_t i = 0; i < sizeof headers / sizeof headers[0]; i++)
        ck_assert(wf_mail_return_is_likely(wf_bytes_of(headers[i])) == (i > 0));
}
END_TEST

TEST_MAIN("SPEC 5.3");
