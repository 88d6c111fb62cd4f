/* links: wf_courier wf_courier_core wf_runtime wf_port wf_wire wf_base */
/* What the settings of the relay mean.  Nothing connects. */
#include "bounce_mailbox.h"
#include "check_main.h"
#include "courier.h"
#include "heard_log.h"
#include "mail_probe_report.h"
#include "relay_login.h"
#include "relay_login_check.h"
#include "relay_provider.h"
#include "relay_settings.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

static struct wf_config *config_of(const char *url, const char *flag, const char *value,
                                   const char *other_flag, const char *other_value)
{
    static struct wf_domain domain = {
        .service = WF_COURIER, .program = "endorse-courier", .settings = courier_settings};
    const char *words[] = {"courier",   "--config",   "/dev/null", "--secrets-file",
                           "/dev/null", "--smtp-url", url,         flag,
                           value,       other_flag,   other_value, NULL};
    struct wf_config *config = NULL;
    struct wf_error error = {0};
    domain.setting_count = courier_setting_count;
    ck_assert_msg(!wf_config_read(&config, &domain, 11, (char **)words, &error), "%s", error.text);
    return config;
}

START_TEST(spec_5_2_when_a_login_needs_tls)
{
    static const struct {
        const char *url, *user, *tls;
        bool needs;
    } rows[] = {
        {"smtp://relay.example", "ann", "auto", true},
        {"smtp://relay.example", "ann", "offered", true},
        {"smtp://relay.example", "ann", "unchecked", true},
        {"smtp://relay.example", "ann", "never", false},
        {"smtp://relay.example", "", "auto", false},
        {"smtp://ann:invented@relay.example", "", "auto", true},
        {"smtp://localhost:invented@relay.example", "", "auto", true},
        {"smtp://127.0.0.1:25", "ann", "auto", false},
        {"smtp://ann@localhost:50%@relay.example", "", "auto", true},
        {"smtp://ann:50%@LOCALHOST", "", "auto", false},
        {"smtp://ann:invented@[::1", "", "auto", true},
        {"", "ann", "auto", false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct wf_config *config =
            config_of(rows[i].url, "--smtp-user", rows[i].user, "--smtp-tls", rows[i].tls);
        ck_assert_msg(mail_relay_login_needs_tls(config) == rows[i].needs, "row %zu", i);
        wf_config_destroy(&config);
    }
}
END_TEST

START_TEST(spec_5_2_a_full_name_for_ehlo)
{
    static const struct {
        const char *url, *machine, *expected;
    } rows[] = {
        {"smtp://r.example:587", "box", "smtp://r.example:587/office.example"},
        {"smtp://r.example/", "box.example", "smtp://r.example/box.example"},
        {"smtps://[::1]", "localhost.localdomain", "smtps://[::1]/office.example"},
        {"smtp://r.example/own.example", "box.example", "smtp://r.example/own.example"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct wf_buffer url = {0};
        mail_relay_write_url(rows[i].url, rows[i].machine, "office.example", &url);
        ck_assert_str_eq(wf_buffer_string(&url), rows[i].expected);
        wf_buffer_fini(&url);
    }
}
END_TEST

START_TEST(spec_5_4_connections)
{
    static const struct {
        const char *url, *provider, *setting;
        unsigned expected;
    } rows[] = {
        {"smtp://relay.example", "auto", "0", 16},
        {"smtp://relay.example", "microsoft", "0", 3},
        {"smtp://relay.example", "microsoft", "5", 5},
        {"smtp://SMTP.office365.com:587/office.example", "auto", "0", 3},
        {"smtp://smtp.office365.com", "other", "0", 16},
        {"smtp://smtp.office365.com.example", "auto", "0", 16},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct wf_config *config = config_of(rows[i].url, "--mail-provider", rows[i].provider,
                                             "--smtp-connections", rows[i].setting);
        ck_assert_msg(mail_relay_connections(config) == rows[i].expected, "row %zu", i);
        wf_config_destroy(&config);
    }
}
END_TEST

START_TEST(spec_5_4_limits)
{
    static const struct {
        const char *url, *user, *setting;
        unsigned per_minute, per_day;
    } rows[] = {
        {"", "", "auto", 0, 0},
        {"smtp://relay.example", "", "auto", 0, 0},
        {"smtp://relay.example", "", "300", 0, 300},
        {"smtp://smtp.office365.com", "", "auto", 30, 10000},
        {"smtp://smtp.office365.com", "", "none", 30, 0},
        {"smtp://smtp.gmail.com", "office@endorse.example", "auto", 0, 2000},
        {"smtp://smtp.gmail.com", "invented_name@Gmail.com", "auto", 0, 500},
        {"smtp://email-smtp.us-east-1.amazonaws.com", "", "auto", 60, 0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct wf_config *config =
            config_of(rows[i].url, "--smtp-user", rows[i].user, "--mails-per-day", rows[i].setting);
        ck_assert_uint_eq(mail_provider_of(config).per_minute, rows[i].per_minute);
        ck_assert_uint_eq(mail_provider_of(config).per_day, rows[i].per_day);
        wf_config_destroy(&config);
    }
    struct wf_config *config = config_of("", "--mails-per-minute", "0", "--smtp-tls", "auto");
    ck_assert_int_eq(mail_relay_check(config, &(struct wf_error){0}), -1);
    wf_config_destroy(&config);
}
END_TEST

START_TEST(spec_5_4_an_unknown_provider)
{
    struct wf_error error = {0};
    struct wf_config *config = config_of("", "--mail-provider", "mircosoft", "--smtp-tls", "auto");
    ck_assert_int_eq(mail_relay_check(config, &error), -1);
    ck_assert_str_eq(error.text,
                     "mail_provider must be auto, microsoft, gmail, google, ses or other");
    wf_config_destroy(&config);
}
END_TEST

START_TEST(oauth_follows_from_the_provider)
{
    struct wf_config *config =
        config_of("", "--oauth-tenant", "office.example", "--smtp-user", "ann");
    struct wf_mail_login login = mail_login_of(config);
    ck_assert_str_eq(login.token_url,
                     "https://login.microsoftonline.com/office.example/oauth2/v2.0/token");
    wf_config_destroy(&config);
    config = config_of("smtp://smtp.gmail.com", "--oauth-scope", "own", "--smtp-user", "ann");
    login = mail_login_of(config);
    ck_assert_str_eq(login.token_url, "https://oauth2.googleapis.com/token");
    ck_assert_str_eq(login.scope, "own");
    wf_config_destroy(&config);
}
END_TEST

START_TEST(a_mistake_in_the_login_names_its_fix)
{
    static const struct {
        const char *url, *user, *setting, *said;
    } rows[] = {
        {"smtp://relay.example", "", "--oauth-tenant=t", "set smtp_user"},
        {"smtp://relay.example", "ann", "--smtp-tls=auto", "needs oauth_tenant"},
        {"smtp://relay.example", "ann", "--oauth-tenant=t", "smtp-client-secret VALUE"},
        {"smtp://relay.example", "ann", "--oauth-tenant=t/x", "directory (tenant) ID"},
        {"smtp://relay.example", "ann", "--oauth-token-url=http://t.example", "https://"},
        {"smtp://relay.example", "ann", "--mail-ca-file=/no/such.pem", "mail_ca_file"},
        {"smtp://smtp.gmail.com", "ann", "--smtp-tls=auto", "smtp-refresh-token VALUE"},
        {"smtp://smtp.gmail.com", "ann", "--oauth-tenant=t", "remove it for Google"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct wf_error error = {0};
        struct wf_config *config = config_of(rows[i].url, "--smtp-user", rows[i].user,
                                             "--oauth-client-id=c", rows[i].setting);
        ck_assert_int_eq(mail_login_check(config, &error), -1);
        ck_assert_msg(strstr(error.text, rows[i].said), "row %zu: %s", i, error.text);
        wf_config_destroy(&config);
    }
}
END_TEST

/* The settings are separated by spaces. */
static struct wf_config *config_with(const char *settings)
{
    static struct wf_domain domain = {
        .service = WF_COURIER, .program = "endorse-courier", .settings = courier_settings};
    g_autofree char *line =
        g_strconcat("courier --config=/dev/null --secrets-file=/dev/null ", settings, NULL);
    g_auto(GStrv) words = g_strsplit(line, " ", 0);
    struct wf_config *config = NULL;
    struct wf_error error = {0};
    domain.setting_count = courier_setting_count;
    ck_assert_msg(!wf_config_read(&config, &domain, (int)g_strv_length(words), words, &error), "%s",
                  error.text);
    return config;
}

START_TEST(settings_pass_or_name_their_mistake)
{
    static const char *const rows[][2] = {
        {"--smtp-tls=always", ""},
        {"--smtp-tls=sometimes", "smtp_tls must *"},
        {"--smtp-url=http://r.example", "smtp_url must *"},
        {"--smtp-url=smtps://r.example", "mail_from must *"},
        {"--smtp-url=smtp://r.example --mail-from=a@b.example --mail-provider=other "
         "--mail-ca-file=/dev/null",
         ""},
        {"--imap-url=imap://r.example --smtp-user=ann --mail-ca-file=.", "mail_ca_file must *"},
        {"--imap-url=imap://r.example --smtp-user=ann", "* no smtp-password*"},
        {"--imap-url=imap://r.example --imap-user=ann", "*imap-password VALUE*"},
        {"--imap-url=none --imap-user=ann", ""},
        {"--imap-url=imap://r.example/", "imap_url needs a login*"},
        {"--imap-url=imap://r.example/a%22b", "imap_url must *"},
        {"--imap-url=imap://ann@r.example", "imap_url must *"},
        {"--imap-url=imap://r.example --smtp-user=ann --oauth-client-id=c "
         "--oauth-token-url=https://t.example",
         "*smtp-client-secret VALUE*"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        struct wf_error error = {0};
        struct wf_config *config = config_with(rows[i][0]);
        bool fails = mail_relay_check(config, &error) || mail_hosted_check(config, &error);
        ck_assert_msg(g_pattern_match_simple(rows[i][1], fails ? error.text : ""), "row %zu: %s", i,
                      error.text);
        wf_config_destroy(&config);
    }
    struct wf_config *config = config_with("--imap-url=imap://r.example/ --smtp-tls=never");
    struct curl_mailbox_settings box = mail_hosted_of(config);
    ck_assert(box.tls == CURL_MAILER_TLS_NEVER && !box.login_needs_tls &&
              !strcmp(box.folder, "INBOX"));
    wf_config_destroy(&config);
}
END_TEST

#define GOOGLE "imaps://imap.gmail.com"
#define MICROSOFT "imaps://outlook.office365.com"
#define AT(host) "--smtp-user=ann --smtp-url=smtp://" host
START_TEST(bounces_are_read_or_missed_unless_the_operator_says_otherwise)
{
    static const struct {
        const char *settings, *mailbox;
        bool is_missed;
    } rows[] = {
        {AT("smtp.gmail.com:587"), GOOGLE, false},
        {AT("smtp-relay.gmail.com") " --oauth-client-id=c", GOOGLE, false},
        {AT("smtp.googlemail.com") " --mail-provider=other", GOOGLE, false},
        {AT("smtp.gmail.com") " --imap-user=bob", GOOGLE, false},
        {AT("SMTP.Office365.com:587/office.example"), MICROSOFT, false},
        {AT("smtp-mail.outlook.com"), MICROSOFT, false},
        {AT("smtp.gmail.com") " --imap-url=none", "", false},
        {AT("smtp.gmail.com") " --imap-url=imaps://r.example", "imaps://r.example", false},
        {"--smtp-url=smtp://smtp.gmail.com", "", true},
        {AT("r.example") " --mail-provider=google", "", true},
        {AT("r.example") " --mail-provider=microsoft", "", true},
        {AT("smtp.gmail.com.example"), "", true},
        {AT("smtp.notgmail.com"), "", true},
        {AT("smtp.gmail.com@r.example"), "", true},
        {AT("r.example/smtp.office365.com"), "", true},
        {AT("r.example") " --imap-url=none", "", false},
        {AT("r.example") " --bounce-maildir=m", "", false},
        {"--smtp-user=ann", "", false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        struct wf_error error = {0};
        struct wf_config *config = config_with(rows[i].settings);
        struct curl_mailbox_settings box = mail_hosted_of(config);
        ck_assert_msg(!strcmp(box.url, rows[i].mailbox), "row %zu: %s", i, box.url);
        ck_assert_msg(mail_ignores_bounces(config) == rows[i].is_missed, "row %zu", i);
        if (box.url[0] && !strstr(rows[i].settings, "--imap-url"))
            ck_assert_msg(box.is_default && box.login_needs_tls && !strcmp(box.folder, "INBOX") &&
                              !strcmp(box.login.user, "ann") && !mail_hosted_check(config, &error),
                          "row %zu: %s", i, error.text);
        wf_config_destroy(&config);
    }
}
END_TEST

static struct wf_mail_answer answer_to_login;

static struct wf_mail_answer probe(const struct curl_mailer_settings *settings)
{
    return settings->login.user ? answer_to_login
                                : (struct wf_mail_answer){.fault = WF_FAULT_LOGIN_WITHHELD};
}

#define CHECKED                                                                                    \
    "--check-config=yes --check-relay=yes --smtp-url=smtp://r.example "                            \
    "--public-url=https://p.example --desk-url=https://d.example --staff-url=https://s.example"
START_TEST(spec_5_2_the_check_before_an_upgrade)
{
    static const struct {
        const char *settings, *said;
        struct wf_mail_answer answer;
    } rows[] = {
        {CHECKED, "", {0}},
        {CHECKED " --smtp-user=ann --check-relay=no", "", {0}},
        {CHECKED " --smtp-user=ann --check-config=no", "", {0}},
        {CHECKED " --smtp-user=ann", "", {.result = WF_MAIL_ACCEPTED}},
        {CHECKED " --smtp-user=ann", "note: the relay could not * it can\n", {0}},
        {CHECKED " --smtp-user=ann", "note: signing in *\n", {.step = WF_MAIL_STEP_LOGIN}},
        {CHECKED " --smtp-user=ann",
         "the relay * its password *",
         {.fault = WF_FAULT_LOGIN_WITHHELD}},
        {CHECKED " --oauth-client-id=c",
         "note: signing in * its token would *",
         {.step = WF_MAIL_STEP_TOKEN, .fault = WF_FAULT_NO_TOKEN}},
        {CHECKED " --desk-url=http://localhost", "note: emails link to desk_url*", {0}},
        {CHECKED " --mail-provider=google", "", {0}},
        {CHECKED " --mail-bounce-domain=b --mail-provider=google", "note: this provider *", {0}},
        {CHECKED " --mail-bounce-domain=b --mail-provider=microsoft", "note: this provider *", {0}},
        {CHECKED " --mail-bounce-domain=b", "* nothing reads bounces*", {0}},
        {CHECKED " --mail-bounce-domain=b --bounce-maildir=m", "", {0}},
        {CHECKED " --mail-bounce-domain=b --imap-url=i", "", {0}},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        char said[2000] = "";
        struct wf_error error = {0};
        struct wf_config *config = config_with(rows[i].settings);
        struct courier courier = {.config = config,
                                  .bounce_domain = wf_config_text(config, "mail_bounce_domain")};
        FILE *real = stdout;
        answer_to_login = rows[i].answer;
        stdout = fmemopen(said, sizeof said, "w");
        if (mail_check_relay(&courier, probe, &error))
            (void)fputs(error.text, stdout);
        (void)fclose(stdout);
        stdout = real;
        ck_assert_msg(g_pattern_match_simple(rows[i].said, said), "row %zu: %s", i, said);
        wf_config_destroy(&config);
    }
}
END_TEST

#define ANSWER(how, ...) .stage = MAIL_PROBE_ANSWERED, .answer = {WF_MAIL_##how, __VA_ARGS__}
START_TEST(spec_6_the_report_of_a_test_email)
{
    static const struct {
        struct mail_probe_facts facts;
        const char *report;
    } rows[] = {
        {{.stage = MAIL_PROBE_WAITING}, "*'underway','summary':'Waiting for a free*'advice':[]}"},
        {{.stage = MAIL_PROBE_SENDING}, "*'underway','summary':'Waiting for the mail*'advice':[]}"},
        {{.stage = MAIL_PROBE_CROWDED_OUT, .is_paused = true},
         "*'busy'*other emails held*['The mail server is slow*is paused*restart Endorse.']}"},
        {{ANSWER(ACCEPTED, .detail = ""), .file = "f"},
         "*'no-relay'*no mail server is set*['It is in the file `f`.','Set `smtp_url`*'file':'f'}"},
        {{ANSWER(FAILED, .detail = "full"), .file = "f"}, "*'no-relay'*either (full)*]}"},
        {{ANSWER(ACCEPTED, .detail = "250"), .has_login = true, .is_relay_here = true},
         "*accepted the email*'Login','state':'skipped','note':'we did*'code':'250'*['The setting "
         "`smtp_user`*`mailq`*If it is missing*"},
        {{ANSWER(ACCEPTED, .detail = "250", .passed = ~0u), .has_login = true},
         "*'passed','note':'250'}]*['If it is missing*"},
        {{ANSWER(ACCEPTED, .detail = "250"), .has_returned = true, .returned = "5.1.1"},
         "*'returned'*says 5.1.1*'code':'5.1.1'*['This code*Check the spelling*"},
        {{ANSWER(ACCEPTED, .detail = "250"), .has_returned = true}, "*Check the address. If*"},
        {{ANSWER(REFUSED_US, .detail = "tls", .step = WF_MAIL_STEP_CERTIFICATE)},
         "*'Greeting','state':'untried'*'TLS','state':'unfinished'*'failed','note':'tls'*'Login','"
         "state':'untried'*'failedStep':'certificate'*"},
        {{ANSWER(UNCERTAIN, .detail = "timeout", .step = WF_MAIL_STEP_MESSAGE)},
         "*'uncertain'*confirm it (timeout)*'TLS','state':'skipped'*'unfinished'*is slow*"},
        {{ANSWER(REFUSED_US, .detail = "token: tls: certificate refused",
                 .step = WF_MAIL_STEP_TOKEN, .fault = WF_FAULT_NO_TOKEN)},
         "*'meaning':'*.','advice':['*','The token server's certificate*"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        json_auto_t *report = mail_probe_report(&rows[i].facts);
        g_autofree char *text = g_strdelimit(json_dumps(report, JSON_COMPACT), "\"", '\'');
        ck_assert_msg(g_pattern_match_simple(rows[i].report, text), "row %zu: %s", i, text);
    }
}
END_TEST

START_TEST(the_log_says_how_mail_leaves)
{
    static const char *const rows[][2] = {
        {"--smtp-tls=auto", "none mailbox=sandbox"},
        {"--smtp-url=smtp://localhost", "here tls=when-offered certificate=any connections=16"},
        {"--smtp-url=smtp://[::1] --smtp-tls=never", "here tls=never connections=16"},
        {"--smtp-url=smtp://127.example --smtp-tls=never", "elsewhere tls=never *"},
        {"--smtp-url=smtp://r.example", "elsewhere tls=when-offered certificate=valid *"},
        {"--smtp-url=smtp://r.example --smtp-tls=always", "* tls=always certificate=valid *"},
        {"--smtp-url=smtp://r.example --smtp-user=ann", "* tls=always certificate=valid *"},
        {"--smtp-url=smtps://r.example --smtp-tls=never", "* tls=always certificate=valid *"},
        {"--smtp-url=smtp://r.example --smtp-tls=unchecked",
         "* tls=when-offered certificate=any *"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        struct wf_config *config = config_with(rows[i][0]);
        g_autofree char *line = g_strdup_printf("MAIL-WAY relay=%s;", rows[i][1]);
        mail_relay_log(config);
        assert_logged(line);
        wf_config_destroy(&config);
    }
}
END_TEST

START_TEST(spec_6_each_failure_has_its_advice)
{
    static const struct {
        enum wf_mail_step step;
        const char *detail, *advice;
    } rows[] = {
        {WF_MAIL_STEP_TOKEN, "timeout", "your provider by HTTPS"},
        {WF_MAIL_STEP_LOOKUP, "unknown host", "name was not found"},
        {WF_MAIL_STEP_CONNECT, "timeout", "Nothing took the connection"},
        {WF_MAIL_STEP_GREETING, "421 4.7.0", "turns this machine away"},
        {WF_MAIL_STEP_GREETING, "421", "out of service"},
        {WF_MAIL_STEP_GREETING, "timeout", "no mail server greeted us"},
        {WF_MAIL_STEP_TLS, "454", "Encryption could not be started"},
        {WF_MAIL_STEP_CERTIFICATE, "tls", "is for another name"},
        {WF_MAIL_STEP_LOGIN, "454 4.7.0", "cannot check logins now"},
        {WF_MAIL_STEP_LOGIN, "535 5.7.8", "an app password"},
        {WF_MAIL_STEP_SENDER, "530 5.7.0", "and its secret"},
        {WF_MAIL_STEP_SENDER, "550", "this account may send from. If"},
        {WF_MAIL_STEP_RECIPIENT, "554 5.7.1", "send to that address"},
        {WF_MAIL_STEP_RECIPIENT, "450", "cannot take it now"},
        {WF_MAIL_STEP_MESSAGE, "550 5.4.5", "to raise it"},
        {WF_MAIL_STEP_MESSAGE, "554 5.2.0", "is the mailbox of"},
        {WF_MAIL_STEP_MESSAGE, "554 5.2.2", "Make room"},
        {WF_MAIL_STEP_MESSAGE, "554", "a content filter"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        struct mail_probe_facts facts = {ANSWER(REFUSED_US, .step = rows[i].step)};
        (void)g_strlcpy(facts.answer.detail, rows[i].detail, WF_MAIL_DETAIL);
        json_auto_t *report = mail_probe_report(&facts);
        g_autofree char *text = json_dumps(json_object_get(report, "advice"), 0);
        ck_assert_msg(strstr(text, rows[i].advice), "row %zu: %s", i, text);
    }
}
END_TEST

TEST_MAIN("settings");
