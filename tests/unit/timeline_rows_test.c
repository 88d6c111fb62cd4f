/* links: wf_courier wf_courier_core wf_health wf_wire wf_base PkgConfig::JANSSON */
/* services/staff/SPEC.md: what a row says about an email, and which rows stay out. */
#include "check_main.h"
#include "deliveries.h"
#include "wf_health.h"

#include <glib.h>
#include <string.h>

static const struct {
    enum effect_state state;
    const char *result, *holdup, *words;
} causes[] = {{EFFECT_REFUSED, "no connection", NULL, "could not reach"},
              {EFFECT_REFUSED, "token: invalid_grant", NULL, "could not sign in"},
              {EFFECT_REFUSED, "tls: not offered", NULL, "secure connection"},
              {EFFECT_REFUSED, "550 5.4.5", NULL, "sending limit"},
              {EFFECT_REFUSED, "550 5.7.1", NULL, "refuses our email"},
              {EFFECT_PACED, "", NULL, "sending limit"},
              {EFFECT_PACED, "", "An outage.", "An outage."},
              {EFFECT_HELD, "", "An outage.", "Undo"},
              {EFFECT_WAITING, "no address", NULL, "no email address"},
              {EFFECT_WAITING, "came back 554 5.4.7", NULL, "may be right"},
              {EFFECT_WAITING, "came back 554 5.2.2", NULL, "mailbox is full"},
              {EFFECT_WAITING, "sender refused 550 5.7.1", NULL, "block list"},
              {EFFECT_GIVEN_UP, "452 4.2.2", NULL, "mailbox is full"},
              {EFFECT_GIVEN_UP, "letter refused 552", NULL, "size or content"},
              {EFFECT_WITHDRAWN, "outdated", NULL, "out of date"},
              {EFFECT_WITHDRAWN, "no connection", NULL, "no longer needed"}};

START_LOOP_TEST(an_email_has_its_true_cause, 0, G_N_ELEMENTS(causes))
{
    static struct effect letter;
    json_auto_t *row = json_object();
    letter.state = causes[_i].state;
    (void)g_strlcpy(letter.detail, causes[_i].result, sizeof letter.detail);
    mail_cause_put(row, &letter, causes[_i].holdup, false);
    ck_assert_msg(strstr(wf_text_in(row, "cause"), causes[_i].words), "%s",
                  wf_text_in(row, "cause"));
}
END_TEST

/* The answer for the emails of one step. */
static char *answer_for(const char *first, const char *second)
{
    json_auto_t *answer = json_object(), *rows = json_array();
    struct wf_buffer reply = {0};
    wf_append(rows, wf_timeline_email("e1", first, 0, 1));
    if (second)
        wf_append(rows, wf_timeline_email("e2", second, 0, 1));
    wf_timeline_reply(answer, rows, &reply);
    char *text = g_strdup(wf_buffer_string(&reply));
    wf_buffer_fini(&reply);
    return text;
}

START_TEST(decisions_look_like_any_other_email)
{
    static const char *const decisions[] = {"application-deferred", "application-endorsed",
                                            "application-exam-eligible", "sanction-recorded",
                                            "audit-failed"};
    g_autofree char *plain = answer_for("application-reminder", NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(decisions); i++) {
        g_autofree char *told = answer_for(decisions[i], NULL);
        ck_assert_str_eq(told, plain);
    }
}
END_TEST

START_TEST(an_exam_result_leaves_no_row)
{
    g_autofree char *told = answer_for("application-endorsed", "exam-feedback");
    ck_assert_str_eq(told, "{\"rows\":[]}");
}
END_TEST

static const struct {
    bool is_running;
    const char *mode;
    int64_t ready;
    const char *words;
} waits[] = {{false, "paused", 9, "is down"},
             {true, "paused", 9, "is paused"},
             {true, "draining", 9, "backlog of 9 messages"},
             {true, NULL, 9, "backlog of 9 messages"},
             {true, NULL, 0, "has not reached it"}};

START_LOOP_TEST(waiting_work_has_its_true_cause, 0, G_N_ELEMENTS(waits))
{
    static struct wf_health health;
    json_auto_t *rows = json_array(), *beats = json_pack("[{}]");
    json_auto_t *halt = json_pack("{s:s*}", "mode", waits[_i].mode);
    health.rows = beats;
    health.queues[WF_QUEUE_RATINGS] = (struct wf_queue_health){
        .is_running = waits[_i].is_running, .halt = halt, .ready = waits[_i].ready};
    wf_timeline_add_waiting(rows, WF_QUEUE_RATINGS, 1);
    wf_health_explain_waiting(&health, rows);
    const char *cause = wf_text_in(json_array_get(rows, 0), "cause");
    ck_assert_msg(strstr(cause, waits[_i].words), "%s", cause);
}
END_TEST

START_TEST(a_queue_has_one_row_whoever_sent_how_many_messages)
{
    json_auto_t *rows = json_array(), *others = json_array(), *one = json_array();
    json_auto_t *answer = json_pack("{s:O}", "rows", others);
    wf_timeline_add_waiting(rows, WF_QUEUE_APPLICATIONS, 7);
    wf_timeline_add_waiting(rows, WF_QUEUE_APPLICATIONS, 9);
    wf_timeline_add_waiting(others, WF_QUEUE_APPLICATIONS, 5);
    wf_timeline_merge(rows, answer);
    wf_timeline_add_waiting(one, WF_QUEUE_APPLICATIONS, 5);
    ck_assert(json_equal(rows, one));
}
END_TEST

START_TEST(a_renewal_on_paper_is_not_of_the_exam)
{
    ck_assert(!wf_type_is_of_exam("endorse.renewal.paper.entered.v1"));
    ck_assert(wf_type_is_of_exam("endorse.paper.result.v1"));
}
END_TEST

TEST_MAIN("timeline");
