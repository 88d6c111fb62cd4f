/* links: wf_courier wf_courier_core wf_port wf_wire wf_base */
/* The bytes of a mail; addresses. */
#include "check_main.h"
#include "mail_message.h"
#include "relay_settings.h"
#include "wf_mailer.h"

#include <stdlib.h>
#include <string.h>

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

static const char *written(const char *subject, const char *body)
{
    static struct wf_buffer message;
    struct mail_parts parts = {.from_name = "Example, Inc.",
                               .from = "no-reply@endorse.example",
                               .to = "avery@mail.example",
                               .id = "00112233445566778899aabbccddeeff",
                               .domain = "endorse.example",
                               .date = 1763711891123,
                               .subject = bytes_of(subject),
                               .body = bytes_of(body)};
    wf_buffer_clear(&message);
    mail_message_write(&parts, &message);
    wf_buffer_append(&message, "", 1);
    return (const char *)message.data;
}

START_TEST(spec_2_2_headers)
{
    static const char expected[] =
        "From: \"Example, Inc.\" <no-reply@endorse.example>\r\n"
        "To: avery@mail.example\r\n"
        "Subject: Hello\r\n"
        "Date: Fri, 21 Nov 2025 07:58:11 +0000\r\n"
        "Message-ID: <00112233445566778899aabbccddeeff@endorse.example>\r\n"
        "X-Endorse-Letter: 00112233445566778899aabbccddeeff@endorse.example\r\n"
        "Auto-Submitted: auto-generated\r\n"
        "MIME-Version: 1.0\r\n"
        "Content-Type: text/plain; charset=utf-8\r\n"
        "Content-Transfer-Encoding: quoted-printable\r\n"
        "\r\n"
        "Dear you,\r\n\r\n1 =3D 1\r\n";
    ck_assert_str_eq(written("Hello", "Dear you,\n\n1 = 1\n"), expected);
}
END_TEST

START_TEST(spec_2_2_quoted_printable)
{
    const char *text = written("x", "caf\xc3\xa9 \nend\t\n");
    ck_assert_ptr_nonnull(strstr(text, "\r\n\r\ncaf=C3=A9=20\r\nend=09\r\n"));
    char line[301];
    memset(line, 'a', 300);
    line[300] = '\0';
    text = strstr(written("x", line), "\r\n\r\n") + 4;
    size_t letters = 0;
    while (*text) {
        size_t length = strcspn(text, "\r");
        ck_assert_uint_le(length, 76);
        letters += strspn(text, "a");
        text += length + (text[length] ? 2 : 0);
    }
    ck_assert_uint_eq(letters, 300);
}
END_TEST

START_TEST(spec_2_2_subject_beyond_ascii_is_encoded_in_whole_characters)
{
    const char *text =
        written("\xc2\xa1Hola, \xe2\x82\xac\xe2\x82\xac\xe2\x82\xac\xe2\x82\xac\xe2\x82\xac"
                "\xe2\x82\xac\xe2\x82\xac\xe2\x82\xac\xe2\x82\xac!",
                "x");
    const char *subject = strstr(text, "Subject: ");
    ck_assert_int_eq(strncmp(subject, "Subject: =?UTF-8?Q?=C2=A1=48", 28), 0);
    const char *second = strstr(subject, "?=\r\n =?UTF-8?Q?");
    ck_assert_ptr_nonnull(second);
    ck_assert_uint_le(strcspn(subject, "\r"), 76);
}
END_TEST

static const char *const safe[] = {"a@b", "avery.example+x@mail.example", "e0f@bounce.example"};
static const char *const unsafe[] = {
    "",      "a",       "@b",   "a@",    "a@b@c", "a b@c",   "a@b\nRSET",     "a@b\r\nX:", "a@b\tc",
    "<a@b>", "\"a\"@b", "a@b>", "a,b@c", "a;b@c", "a\x7f@b", "a@caf\xc3\xa9", "a\\b@c",    "a(x)@b",
};

START_TEST(spec_2_2_addresses)
{
    char address[255];
    for (size_t i = 0; i < sizeof safe / sizeof safe[0]; i++)
        ck_assert_msg(wf_mail_address_is_safe(safe[i]), "%s", safe[i]);
    for (size_t i = 0; i < sizeof unsafe / sizeof unsafe[0]; i++)
        ck_assert_msg(!wf_mail_address_is_safe(unsafe[i]), "case %zu", i);
    char endless[400] = "a@";
    memset(endless + 2, 'b', 300);
    ck_assert(!wf_mail_address_is_safe(endless));
    ck_assert(mail_header_address("Endorse <x@y.example>", address));
    ck_assert_str_eq(address, "x@y.example");
    ck_assert(mail_header_address("x@y.example", address));
    ck_assert(!mail_header_address("Endorse <x@y.example> more", address));
    ck_assert(!mail_header_address("x@y.example>", address));
    ck_assert(!mail_header_address("Endorse\r\nBcc: z@y <x@y.example>", address));
}
END_TEST

START_TEST(spec_5_2_a_relay_on_this_machine)
{
    static const char *const here[] = {"smtp://localhost", "smtp://localhost:25/a.example",
                                       "smtps://127.0.0.1:465", "smtp://127.0.1.1/x",
                                       "smtp://[::1]:25"};
    static const char *const elsewhere[] = {"smtp://localhost.example",
                                            "smtp://127.example",
                                            "smtp://relay.example/localhost",
                                            "smtp://[::11]",
                                            "smtp://localhost@x.example",
                                            "imaps://mail.example",
                                            ""};
    for (size_t i = 0; i < sizeof here / sizeof here[0]; i++)
        ck_assert_msg(mail_relay_is_here(here[i]), "%s", here[i]);
    for (size_t i = 0; i < sizeof elsewhere / sizeof elsewhere[0]; i++)
        ck_assert_msg(!mail_relay_is_here(elsewhere[i]), "%s", elsewhere[i]);
}
END_TEST

TEST_MAIN("SPEC 2.2");
