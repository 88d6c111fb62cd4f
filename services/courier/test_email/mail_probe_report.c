/* Builds the JSON report on a test email: a result, a summary, the state of each step from getting a token to handing
 * over the message, and advice.  The advice for a failure is the remedy of its condition if the fault is a known one,
 * and otherwise the first row of mail_probe_fixes.def that matches. */
#include "mail_probe_report.h"

#include "wf_mail_condition.h"
#include "wf_mail_judge.h"
#include "wf_member.h"

#include <glib.h>
#include <string.h>

#include "mail_probe_texts.def"

static const struct {
    const char *name, *label;
    const char *without; /* NULL: no email leaves without this step */
} steps[] = {
    [WF_MAIL_STEP_TOKEN] = {"token", TEXT_STEP_TOKEN, TEXT_WITHOUT_TOKEN},
    [WF_MAIL_STEP_LOOKUP] = {"lookup", TEXT_STEP_LOOKUP, NULL},
    [WF_MAIL_STEP_CONNECT] = {"connect", TEXT_STEP_CONNECT, NULL},
    [WF_MAIL_STEP_GREETING] = {"greeting", TEXT_STEP_GREETING, NULL},
    [WF_MAIL_STEP_TLS] = {"tls", TEXT_STEP_TLS, TEXT_WITHOUT_TLS},
    [WF_MAIL_STEP_CERTIFICATE] = {"certificate", TEXT_STEP_CERTIFICATE, TEXT_WITHOUT_CERTIFICATE},
    [WF_MAIL_STEP_LOGIN] = {"login", TEXT_STEP_LOGIN, TEXT_WITHOUT_LOGIN},
    [WF_MAIL_STEP_SENDER] = {"sender", TEXT_STEP_SENDER, NULL},
    [WF_MAIL_STEP_RECIPIENT] = {"recipient", TEXT_STEP_RECIPIENT, NULL},
    [WF_MAIL_STEP_MESSAGE] = {"message", TEXT_STEP_MESSAGE, NULL},
};

static const struct {
    enum wf_mail_step step;
    enum wf_mail_result result;
    const char *detail, *text;
} fixes[] = {
#define MAIL_FIX(step, result, detail, text) {WF_MAIL_STEP_##step, result, detail, text},
#include "mail_probe_fixes.def"
#undef MAIL_FIX
};

/* ---- steps ---- */

/* Whether the step is optional and the attempt went past it without passing it. */
static bool is_skipped(const struct wf_mail_answer *answer, enum wf_mail_step step)
{
    return steps[step].without && !(answer->passed & 1u << step) &&
           (answer->result == WF_MAIL_ACCEPTED || step < answer->step);
}

static json_t *step_json(const struct wf_mail_answer *answer, enum wf_mail_step step)
{
    const char *state = "untried", *note = "";
    if (step == answer->step) {
        state = answer->result == WF_MAIL_UNCERTAIN ? "unfinished" : "failed";
        note = answer->detail;
    } else if (answer->passed & 1u << step) {
        state = "passed";
        note = step == WF_MAIL_STEP_MESSAGE ? answer->detail : "";
    } else if (step == WF_MAIL_STEP_TLS && answer->step == WF_MAIL_STEP_CERTIFICATE) {
        state = "unfinished";
    } else if (is_skipped(answer, step)) {
        state = "skipped";
        note = steps[step].without;
    }
    return json_pack("{s:s,s:s,s:s,s:s}", "step", steps[step].name, "label", steps[step].label,
                     "state", state, "note", note);
}

/* ---- advice ---- */

static void advise(json_t *report, const char *sentence)
{
    if (sentence[0])
        wf_append(json_object_get(report, "advice"), json_string(sentence));
}

static void advise_with(json_t *report, const char *text, struct wf_value value)
{
    struct wf_buffer sentence = {0};
    wf_format_values(&sentence, text, &value, 1);
    advise(report, wf_buffer_string(&sentence));
    wf_buffer_fini(&sentence);
}

/* Adds the code and its meaning to the report.  `detail` is usually an SMTP reply such as "550 5.1.1".  A bounce may
 * have only "5.1.1", which is read as "500 5.1.1".  A detail such as "timeout" has no code. */
static void explain_code(json_t *report, const char *detail)
{
    struct wf_mail_reply reply = {0};
    g_autofree char *line = detail[0] && detail[1] == '.'
                                ? g_strdup_printf("%c00 %s", detail[0], detail)
                                : g_strdup(detail);
    wf_mail_reply_line(&reply, line, strlen(line));
    const char *why = reply.code >= 400 ? wf_mail_why(&reply) : "";
    wf_put_text(report, "code", detail);
    wf_put_text(report, "meaning", why);
    advise_with(report, TEXT_TEST_MEANING, (struct wf_value){"why", why});
}

static const char *fix_of(const struct wf_mail_answer *answer)
{
    for (size_t i = 0; i < G_N_ELEMENTS(fixes); i++) {
        if ((!fixes[i].step || fixes[i].step == answer->step) &&
            (!fixes[i].result || fixes[i].result == answer->result) &&
            g_pattern_match_simple(fixes[i].detail, answer->detail))
            return fixes[i].text;
    }
    return TEXT_FIX_SLOW;
}

static const char *fix_of_returned(const char *code)
{
    static const struct {
        const char *code, *text;
    } rows[] = {{"*5.1.1", TEXT_FIX_ADDRESS},  {"*5.1.2", TEXT_FIX_ADDRESS},
                {"*5.1.10", TEXT_FIX_ADDRESS}, {"*5.1.90", TEXT_FIX_LIMIT},
                {"*.4.5", TEXT_FIX_LIMIT},     {"*.7.*", TEXT_FIX_DISTRUSTED}};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (g_pattern_match_simple(rows[i].code, code))
            return rows[i].text;
    }
    return TEXT_FIX_RETURNED;
}

/* ---- results: each of these fills the report, and returns its "result" ---- */

static const char *report_failure(json_t *report, const struct wf_mail_answer *answer)
{
    bool is_uncertain = answer->result == WF_MAIL_UNCERTAIN;
    wf_put_text(report, "failedStep", steps[answer->step].name);
    wf_put_formatted(report, "summary", is_uncertain ? TEXT_TEST_UNCERTAIN : TEXT_TEST_FAILED,
                     {"step", steps[answer->step].label}, {"code", answer->detail});
    if (answer->fault) {
        const struct wf_condition_row *row = wf_condition_row(wf_mail_conditions[answer->fault]);
        wf_put_text(report, "meaning", row->sentence);
        advise(report, row->sentence);
        bool is_untrusted = strcmp(answer->detail, "token: tls: certificate refused") == 0;
        advise(report, is_untrusted ? TEXT_FIX_TOKEN_CERTIFICATE : row->remedy);
    } else {
        explain_code(report, answer->detail);
        advise(report, fix_of(answer));
    }
    return is_uncertain ? "uncertain" : "failed";
}

static const char *report_no_relay(json_t *report, const struct mail_probe_facts *facts)
{
    wf_put_text(report, "summary", TEXT_TEST_NO_RELAY);
    if (facts->answer.result == WF_MAIL_ACCEPTED) {
        wf_put_text(report, "file", facts->file);
        advise_with(report, TEXT_TEST_KEPT, (struct wf_value){"file", facts->file});
    } else {
        advise_with(report, TEXT_TEST_NOT_KEPT, (struct wf_value){"code", facts->answer.detail});
    }
    advise(report, TEXT_FIX_NO_RELAY);
    return "no-relay";
}

static const char *report_answer(json_t *report, const struct mail_probe_facts *facts)
{
    const struct wf_mail_answer *answer = &facts->answer;
    for (enum wf_mail_step step = WF_MAIL_STEP_TOKEN; step <= WF_MAIL_STEP_MESSAGE; step++)
        wf_append(json_object_get(report, "steps"), step_json(answer, step));
    wf_put_text(report, "code", answer->detail);
    if (facts->has_login && is_skipped(answer, WF_MAIL_STEP_LOGIN))
        advise(report, TEXT_TEST_LOGIN_UNUSED);
    if (facts->has_returned) {
        wf_put_formatted(report, "summary", TEXT_TEST_RETURNED, {"code", facts->returned});
        explain_code(report, facts->returned);
        advise(report, fix_of_returned(facts->returned));
        return "returned";
    }
    if (answer->result != WF_MAIL_ACCEPTED)
        return report_failure(report, answer);
    wf_put_text(report, "summary", TEXT_TEST_ACCEPTED);
    advise(report, facts->is_relay_here ? TEXT_TEST_QUEUED_HERE : "");
    advise(report, TEXT_TEST_IF_MISSING);
    return "accepted";
}

static const char *report_end(json_t *report, const struct mail_probe_facts *facts)
{
    if (facts->stage == MAIL_PROBE_ANSWERED)
        return facts->file ? report_no_relay(report, facts) : report_answer(report, facts);
    wf_put_text(report, "summary", TEXT_TEST_CROWDED_OUT);
    advise(report, TEXT_FIX_CROWDED);
    return "busy";
}

json_t *mail_probe_report(const struct mail_probe_facts *facts)
{
    json_t *report =
        json_pack("{s:s,s:s,s:[],s:s,s:s,s:s,s:[]}", "result", "underway", "summary",
                  facts->stage == MAIL_PROBE_WAITING ? TEXT_TEST_WAITING : TEXT_TEST_SENDING,
                  "steps", "failedStep", "", "code", "", "meaning", "", "advice");
    if (facts->stage <= MAIL_PROBE_SENDING)
        return report;
    wf_put_text(report, "result", report_end(report, facts));
    if (facts->missing)
        advise_with(report, TEXT_TEST_OTHERS_WAIT, (struct wf_value){"setting", facts->missing});
    advise(report, facts->is_paused ? TEXT_TEST_PAUSED : "");
    advise(report, TEXT_TEST_RESTART);
    return report;
}
