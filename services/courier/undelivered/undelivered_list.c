/* Answers operators' questions about undelivered letters, and holds the table of all questions that the courier
 * answers.  Ordinary letters are listed a page at a time.  Failed confidential letters could reveal a reader or
 * a result, so they are only counted by week, with small counts hidden, and are retried all together. */
#include "undelivered_list.h"

#include "cards.h"
#include "courier_acts.h"
#include "deliveries.h"
#include "last_refusals.h"
#include "mail_preview.h"
#include "mail_probe.h"
#include "pace_wait.h"
#include "undelivered_causes.h"
#include "webhook_deliveries.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_store_after.h"
#include "wf_worker.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

/* ---- what is listed ---- */

enum { PAGE = 250, DESK_FEW = 3, DESK_WEEKS = 8 };

static void free_row(gpointer row)
{
    endorse__v1__mail_row__free_unpacked(row, NULL);
}

static int answer_list(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const Endorse__V1__MailList *asked = (const Endorse__V1__MailList *)payload;
    Endorse__V1__MailPage message = ENDORSE__V1__MAIL_PAGE__INIT;
    (void)id;
    (void)state;
    if (asked->partition >= WF_PARTITIONS)
        return wf_fail(error, WF_INVALID, "partition: there is none of this number");
    g_autoptr(GTree) ids =
        wf_store_after(wf_worker_store(worker), asked->partition, "mails", asked->after, error);
    if (!ids)
        return -1;
    g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func(free_row);
    GTreeNode *node = g_tree_node_first(ids);
    for (; node && rows->len < PAGE; node = g_tree_node_next(node)) {
        struct wf_bytes value = wf_store_after_value(node);
        Endorse__V1__MailRow *row = endorse__v1__mail_row__unpack(NULL, value.length, value.data);
        if (row)
            g_ptr_array_add(rows, row);
    }
    for (guint i = 0; i < rows->len; i++)
        mail_pace_correct_row(service, g_ptr_array_index(rows, i));
    message.more = node != NULL;
    message.n_mails = rows->len;
    message.mails = (Endorse__V1__MailRow **)rows->pdata;
    wf_pack(&message.base, reply);
    return 0;
}

/* ---- the exam desk: by week, and all together ---- */

struct desk {
    struct wf_worker *worker;
    bool retry;
    wf_date mondays[DESK_WEEKS];
    unsigned counts[DESK_WEEKS], weeks;
};

/* Counts one failed letter in its week, and retries it if that was asked.  Once DESK_WEEKS different weeks are
 * known, letters of other weeks are skipped. */
static void take_desk(void *context, struct wf_bytes member, int64_t score)
{
    static const Endorse__V1__MailRetried retried = ENDORSE__V1__MAIL_RETRIED__INIT;
    struct desk *desk = context;
    char id[WF_ID_MAX + 1] = "";
    wf_date day = wf_time_to_utc_date(score);
    wf_date monday = day - (day + 3) % 7; /* January 1, 1970 was a Thursday. */
    unsigned i = 0;
    while (i < desk->weeks && desk->mondays[i] != monday)
        i++;
    if (i == DESK_WEEKS || member.length > WF_ID_MAX)
        return;
    desk->weeks += i == desk->weeks;
    desk->mondays[i] = monday;
    desk->counts[i]++;
    memcpy(id, member.data, member.length);
    if (desk->retry)
        courier_submit(desk->worker, WF_MESSAGE_MAIL_RETRIED, "effect", id, "retried",
                       &retried.base);
}

static void write_desk(const struct desk *desk, struct wf_buffer *reply)
{
    Endorse__V1__DeskMailsTold message = ENDORSE__V1__DESK_MAILS_TOLD__INIT;
    Endorse__V1__DeskMailWeek weeks[DESK_WEEKS], *list[DESK_WEEKS];
    char mondays[DESK_WEEKS][WF_DATE_TEXT];
    for (unsigned i = 0; i < desk->weeks; i++) {
        endorse__v1__desk_mail_week__init(&weeks[i]);
        wf_date_format(desk->mondays[i], mondays[i]);
        weeks[i].monday = mondays[i];
        weeks[i].count = desk->counts[i] < DESK_FEW ? 0 : desk->counts[i];
        list[i] = &weeks[i];
    }
    message.n_weeks = desk->weeks;
    message.weeks = list;
    wf_pack(&message.base, reply);
}

static int answer_desk(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    unsigned instances = wf_config_instances(config, WF_COURIER);
    struct desk desk = {.worker = worker,
                        .retry = ((const Endorse__V1__DeskMails *)payload)->retry};
    (void)service;
    (void)id;
    (void)state;
    unsigned partition = (unsigned)wf_config_number(config, "instance");
    for (; partition < WF_PARTITIONS; partition += instances) {
        if (wf_store_zset(wf_worker_store(worker), partition, "watch:desk-mails-failed", 0,
                          SIZE_MAX, take_desk, &desk, error))
            return -1;
    }
    write_desk(&desk, reply);
    return 0;
}

const struct wf_question effect_questions[] = {
    {WF_MESSAGE_MAIL_LIST, NULL, NULL, answer_list},
    {WF_MESSAGE_MAIL_DESK, NULL, NULL, answer_desk},
    {WF_MESSAGE_MAIL_CAUSES, NULL, NULL, mail_causes_answer},
    {WF_MESSAGE_TIMELINE_DELIVERIES, NULL, NULL, deliveries_answer},
    {WF_MESSAGE_MAIL_PACE, NULL, NULL, mail_pace_answer},
    {WF_MESSAGE_MAIL_RESEND, NULL, NULL, mail_resend_answer},
    {WF_MESSAGE_MAIL_TEST, NULL, NULL, mail_probe_answer},
    {WF_MESSAGE_MAIL_TEST_OWN, NULL, NULL, mail_probe_answer_own},
    {WF_MESSAGE_LAST_REFUSALS, NULL, NULL, last_refusals_answer},
    {WF_MESSAGE_LETTERS_ASKED, NULL, NULL, mail_answer_letters},
    {WF_MESSAGE_LETTER_PREVIEW, NULL, NULL, mail_answer_preview},
    {WF_MESSAGE_DELIVERIES_WANTED, &endpoint_machine, NULL, webhook_deliveries_answer},
    {WF_MESSAGE_CARD_ORDER_ASKED, &payer_machine, NULL, card_answer_order},
    {WF_MESSAGE_CARDS_OFFERED, NULL, NULL, card_answer_offered},
    {WF_MESSAGE_CARDS_READ, NULL, NULL, card_answer_list},
    {WF_MESSAGE_CARDS_TEST, NULL, NULL, card_answer_test},
};
const struct wf_watched effect_watched[] = {
    {.condition = WF_CONDITION_MAILS_FAILED, .noun = "letter"},
    {.condition = WF_CONDITION_MAILS_MISADDRESSED, .noun = "letter"},
    {.condition = WF_CONDITION_MAILS_RETURNED, .noun = "letter"},
    {.condition = WF_CONDITION_MAILS_PACED, .noun = "letter"},
    {.condition = WF_CONDITION_DESK_MAILS_FAILED, .is_number_secret = true},
    /* Letters of the exam desk are among these. */
    {.condition = WF_CONDITION_MAILS_STALLED, .is_number_secret = true},
    {.condition = WF_CONDITION_WEBHOOK_STALLED, .noun = "webhook"},
};
const size_t effect_watched_count = sizeof effect_watched / sizeof effect_watched[0];
const size_t effect_question_count = sizeof effect_questions / sizeof effect_questions[0];
