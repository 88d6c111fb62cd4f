/* Answers the operators' requests: show the audit's state, and acknowledge alarms. */
#include "audit.h"

#include "wf_arena.h"
#include "wf_log.h"

#include "endorse/v1/internal.pb-c.h"

#include <inttypes.h>
#include <stdio.h>

enum { LISTED_ALARMS_MAX = 200 }; /* an answer lists at most this many alarms, oldest first */

struct listed_alarm {
    Endorse__V1__AuditAlarm row;
    char stream[AUDIT_STREAM_NAME], entry[48];
};

static void fill_alarm(struct listed_alarm *report, const struct audit_alarm *alarm)
{
    endorse__v1__audit_alarm__init(&report->row);
    audit_stream_name(alarm->stream, report->stream);
    (void)snprintf(report->entry, sizeof report->entry, "%" PRIu64 "-%" PRIu64, alarm->ms,
                   alarm->n);
    report->row.number = alarm->number;
    report->row.time_ms = alarm->time;
    report->row.kind = audit_alarm_name(alarm->kind);
    report->row.meaning = audit_alarm_sentence(alarm->kind);
    report->row.stream = report->stream;
    report->row.entry = report->entry;
    report->row.missing = alarm->missing;
    report->row.detail = alarm->detail;
}

static void answer_state(const struct audit *audit, struct wf_buffer *reply)
{
    struct listed_alarm report[LISTED_ALARMS_MAX];
    Endorse__V1__AuditAlarm *rows[LISTED_ALARMS_MAX];
    Endorse__V1__AuditState answer = ENDORSE__V1__AUDIT_STATE__INIT;
    bool has_state = audit->writer && !audit->is_reading;
    answer.state = audit_word(audit);
    answer.error = audit->error;
    answer.followed_ms = audit->followed;
    answer.alarms = rows;
    if (has_state) {
        const struct audit_state *state = audit_writer_state(audit->writer);
        answer.generation = state->generation;
        for (size_t i = 0; i < state->open_count && i < LISTED_ALARMS_MAX; i++) {
            fill_alarm(&report[i], &state->open[i]);
            rows[answer.n_alarms++] = &report[i].row;
        }
    }
    wf_pack(&answer.base, reply);
}

static int ask_state(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    (void)worker;
    (void)payload;
    (void)id;
    (void)state;
    (void)error;
    answer_state(service, reply);
    return 0;
}

static int acknowledge(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    struct audit *audit = service;
    const Endorse__V1__AuditAcknowledge *wanted = (const Endorse__V1__AuditAcknowledge *)payload;
    (void)worker;
    (void)id;
    (void)state;
    if (!audit->writer || audit->is_reading)
        return wf_fail(error, WF_AGAIN, "the copy is still being read; try again");
    const struct audit_state *known = audit_writer_state(audit->writer);
    if (!wanted->number || wanted->number > known->alarm_number)
        return wf_fail(error, WF_INVALID, "number: the last alarm is %" PRIu64,
                       known->alarm_number);
    wf_log(WF_LOG_OPERATOR,
           "actor=operator/%s type=endorse.ops.audit.acknowledge.v1 number=%" PRIu64, wanted->by,
           wanted->number);
    if (audit_acknowledge(audit, wanted->number, wanted->by, error))
        return -1;
    answer_state(audit, reply);
    return 0;
}

const struct wf_question audit_questions[] = {
    {.message = WF_MESSAGE_AUDIT_STATE, .answer = ask_state},
    {.message = WF_MESSAGE_AUDIT_ACKNOWLEDGE, .answer = acknowledge},
    {.message = WF_MESSAGE_LINES_WANTED, .answer = audit_answer_lines},
    {.message = WF_MESSAGE_OUTCOMES_WANTED, .answer = audit_answer_outcomes},
};
const size_t audit_question_count = sizeof audit_questions / sizeof *audit_questions;
