/* The rows that a program's outbox adds to a timeline, and to a queue's list. */
#include "wf_answers.h"
#include "wf_queue_list.h"

#include <string.h>

/* Lanes and entries, so that one question cannot hold the program up. */
enum { LOOKS_MAX = 50000 };

struct waiting {
    const Endorse__V1__Envelope *envelope;
    struct wf_address from, to;
};

/* The envelope lives in the worker's arena for payloads. */
static bool unpack(struct wf_worker *worker, struct wf_bytes packed, struct waiting *waiting)
{
    wf_arena_clear(&worker->payload);
    waiting->envelope =
        (const void *)wf_unpack(&endorse__v1__envelope__descriptor, packed, &worker->payload);
    return waiting->envelope && wf_address_parse(waiting->envelope->from, &waiting->from) &&
           wf_address_parse(waiting->envelope->to, &waiting->to);
}

static const void *payload_of(struct wf_worker *worker, const Endorse__V1__Envelope *envelope,
                              const ProtobufCMessageDescriptor *type)
{
    return wf_unpack(type, (struct wf_bytes){envelope->payload.data, envelope->payload.len},
                     &worker->payload);
}

/* The courier's report on an email of the exam follows no step of the exam, but would show that the email exists. */
static bool reports_exam_email(struct wf_worker *worker, const Endorse__V1__Envelope *envelope)
{
    const ProtobufCMessageDescriptor *report = &endorse__v1__mail_reported__descriptor;
    if (wf_message_row(wf_message_find(envelope->type))->descriptor != report)
        return false;
    const Endorse__V1__MailReported *reported = payload_of(worker, envelope, report);
    return !reported || wf_template_is_of_exam(reported->template_name);
}

static void add_row(struct wf_worker *worker, enum wf_queue queue, const struct waiting *waiting,
                    json_t *rows)
{
    const Endorse__V1__Envelope *envelope = waiting->envelope;
    if (queue != WF_QUEUE_EMAIL) {
        if (!envelope->follows_exam && !reports_exam_email(worker, envelope))
            wf_timeline_add_waiting(rows, queue, envelope->time_ms);
        return;
    }
    const Endorse__V1__MailRequested *mail =
        payload_of(worker, envelope, &endorse__v1__mail_requested__descriptor);
    if (mail)
        wf_append(rows, wf_timeline_email(waiting->to.id, mail->template_name, mail->link_request,
                                          envelope->time_ms));
}

/* ---- of one record ---- */

struct of_record {
    struct wf_worker *worker;
    const char *record;
    json_t *rows;
};

static bool is_part(const struct wf_address *aggregate, const char *record)
{
    g_autofree char *whole = wf_timeline_record(aggregate);
    return g_strcmp0(whole, record) == 0;
}

static void take_of_record(void *context, enum wf_queue queue, struct wf_bytes packed)
{
    const struct of_record *search = context;
    struct waiting waiting;
    if (unpack(search->worker, packed, &waiting) &&
        (is_part(&waiting.from, search->record) || is_part(&waiting.to, search->record)))
        add_row(search->worker, queue, &waiting, search->rows);
}

bool wf_timeline_outbox(struct wf_worker *worker, const char *record, json_t *rows)
{
    return wf_outbox_visit(&worker->outbox, strchr(record, '/') + 1, LOOKS_MAX, take_of_record,
                           &(struct of_record){worker, record, rows});
}

/* ---- of one queue ---- */

struct of_queue {
    struct wf_worker *worker;
    struct wf_queue_list *list;
    wf_time at;
    json_t *
        timelines; /* by record, of that one instant: an exam's email hides the others of its step */
};

/* A message between an application and a person is listed only under the application.  Two rows of one age would tell
 * whose application it is, or who rates it. */
static char *record_of(const struct waiting *waiting)
{
    g_autofree char *from = wf_timeline_record(&waiting->from),
                    *to = wf_timeline_record(&waiting->to);
    bool is_from = !to || (from && g_str_has_prefix(from, "application/") &&
                           !g_str_has_prefix(to, "application/"));
    return is_from ? g_steal_pointer(&from) : g_steal_pointer(&to);
}

static void offer_instant(struct of_queue *search)
{
    const char *record = NULL;
    json_t *rows = NULL;
    json_object_foreach(search->timelines, record, rows)
        wf_queue_list_offer(search->list, record, rows);
    (void)json_object_clear(search->timelines);
}

static bool take_of_queue(void *context, struct wf_bytes packed)
{
    struct of_queue *search = context;
    struct waiting waiting;
    g_autofree char *record = unpack(search->worker, packed, &waiting) ? record_of(&waiting) : NULL;
    if (!record)
        return true;
    if (waiting.envelope->time_ms != search->at)
        offer_instant(search);
    search->at = waiting.envelope->time_ms;
    if (wf_queue_list_is_full(search->list))
        return false;
    if (json_object_get(search->list->rows, record))
        return true;
    if (!json_object_get(search->timelines, record))
        wf_put(search->timelines, record, json_array());
    add_row(search->worker, search->list->queue, &waiting,
            json_object_get(search->timelines, record));
    return true;
}

void wf_timeline_outbox_list(struct wf_worker *worker, struct wf_queue_list *list)
{
    json_auto_t *timelines = json_object();
    struct of_queue search = {.worker = worker, .list = list, .timelines = timelines};
    list->is_cut = !wf_outbox_visit_oldest(&worker->outbox, list->queue, take_of_queue, &search);
    offer_instant(&search);
}
