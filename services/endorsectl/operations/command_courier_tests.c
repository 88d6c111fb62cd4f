/* endorsectl mails test and cards test: the running courier tries each step, and this prints its report. */
#include "ctl_record.h"
#include "wf_validate.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "repair_texts.def"

/* The courier ends a test sooner than this. */
enum { TIMEOUT_MS = 60000, POLL_MS = 100, PROGRESS_MS = 5000 };

static json_t *ask(struct ctl *ctl, json_t *arguments, struct wf_error *error)
{
    return ctl_view(ctl, WF_MESSAGE_MAIL_TEST, "courier", "", 0, arguments, error);
}

static bool has_result(const json_t *report, const char *result)
{
    return strcmp(wf_text_in(report, "result"), result) == 0;
}

static json_t *send_and_follow(struct ctl *ctl, const char *address, struct wf_error *error)
{
    const char *key = ctl_random_key();
    json_t *report = ask(ctl, json_pack("{s:s,s:s}", "key", key, "to", address), error);
    if (!report)
        return NULL;
    if (!ctl->json)
        (void)fprintf(stderr, "%s\n", TEXT_TEST_SENDING);
    ctl_record(ctl, "ops", TEXT_RECORD_TEST, NULL, NULL);
    int64_t begun = ctl_monotonic_ms(), waited = 0, printed_at = 0;
    while (has_result(report, "underway") && waited < TIMEOUT_MS) {
        if (!ctl->json && waited - printed_at >= PROGRESS_MS) {
            (void)fprintf(stderr, "%3d s  %s\n", (int)(waited / 1000),
                          wf_text_in(report, "summary"));
            printed_at = waited;
        }
        g_usleep(POLL_MS * G_TIME_SPAN_MILLISECOND);
        report = ask(ctl, json_pack("{s:s}", "key", key), error);
        waited = ctl_monotonic_ms() - begun;
    }
    return report;
}

static void print(const json_t *report)
{
    const json_t *steps = json_object_get(report, "steps"), *row = NULL;
    size_t i = 0;
    json_array_foreach(steps, i, row)
    {
        g_autofree char *line = g_strdup_printf("  %-12s %-10s %s", wf_text_in(row, "label"),
                                                wf_text_in(row, "state"), wf_text_in(row, "note"));
        (void)printf("%s\n%s", g_strchomp(line), i + 1 == json_array_size(steps) ? "\n" : "");
    }
    ctl_prose(stdout, 0, wf_text_in(report, "summary"));
    json_array_foreach(json_object_get(report, "advice"), i, row)
    {
        (void)puts("");
        ctl_prose(stdout, 0, json_string_value(row));
    }
    if (g_getenv("ENDORSE_CONTAINER") && !has_result(report, "accepted")) {
        (void)puts("");
        ctl_prose(stdout, 0, TEXT_TEST_IN_CONTAINER);
    }
}

static int conclude(const struct ctl *ctl, const json_t *report)
{
    if (ctl->json)
        ctl_json(report);
    else
        print(report);
    if (has_result(report, "underway"))
        return CTL_UNAVAILABLE;
    return has_result(report, "accepted") ? CTL_OK : CTL_NO;
}

int ctl_mails_test(struct ctl *ctl, struct wf_error *error)
{
    bool is_last = ctl_flag(ctl, "--last");
    /* The command takes either --last or an address. */
    if (is_last == (ctl->word_count == 1))
        return ctl_usage(ctl);
    if (!is_last && wf_typed_address(ctl->words[0], NULL).verdict == WF_TYPED_PROBLEM)
        return ctl_refuse(CTL_USAGE, TEXT_TEST_NOT_AN_ADDRESS);
    const json_t *report = is_last ? ask(ctl, json_pack("{s:b}", "last", true), error)
                                   : send_and_follow(ctl, ctl->words[0], error);
    if (!report)
        return -1;
    if (is_last && !ctl->json)
        ctl_print_text(TEXT_TEST_OF, {"time", ctl_moment(wf_number_in(report, "askedAtMs"))});
    return conclude(ctl, report);
}

int ctl_cards_test(struct ctl *ctl, struct wf_error *error)
{
    const char *key = ctl_random_key();
    int64_t begun = ctl_monotonic_ms();
    const json_t *report = NULL;
    if (!ctl->json)
        (void)fprintf(stderr, "%s\n", TEXT_TEST_CARDS);
    do {
        g_usleep(report ? POLL_MS * G_TIME_SPAN_MILLISECOND : 0);
        report = ctl_view(ctl, WF_MESSAGE_CARDS_TEST, "courier", ctl->words[0], 0,
                          json_pack("{s:s}", "key", key), error);
    } while (has_result(report, "underway") && ctl_monotonic_ms() - begun < TIMEOUT_MS);
    return report ? conclude(ctl, report) : -1;
}
