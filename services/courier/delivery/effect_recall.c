/* The machine `recall` (id = effect id) withdraws a letter.  A letter accepts only one message from
 * its asker, so the withdrawal needs an aggregate of its own.  It passes the withdrawal on and ends
 * after a day. */
#include "effect_codec.h"
#include "record_collection.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"

#include "courier_texts.def"

struct recall {
    wf_time due; /* 0: nothing was withdrawn */
};
struct recall_event {
    struct wf_event_meta meta;
    bool is_withdrawn;
};
struct recall_effects {
    bool pass_on;
};

static struct wf_verdict step(const void *policy, const void *before, const void *event_at,
                              wf_time now, void *after, void *effects_at)
{
    const struct recall *was = before;
    const struct recall_event *event = event_at;
    struct recall_effects *effects = effects_at;
    (void)policy;
    /* There are two events.  A withdrawal applies only the first time, and is passed on.  The other is the timer,
     * which applies once it is due, and plan_recall then ends the aggregate. */
    if (event->is_withdrawn ? was->due != 0 : was->due == 0 || now < was->due)
        return wf_ignored();
    ((struct recall *)after)->due = event->is_withdrawn ? now + WF_DAY : was->due;
    effects->pass_on = event->is_withdrawn;
    return wf_applied();
}

static wf_time next_deadline(const void *policy, const void *state)
{
    const struct recall *recall = state;
    (void)policy;
    return recall->due ? recall->due : WF_NEVER;
}

static bool is_valid(const void *state, const char **broken)
{
    (void)state;
    *broken = NULL;
    return true;
}

static const struct record_member head[] = {RECORD(1, LONG, recall, due)};

static void write_recall(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
}

static int read_recall(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    return field ? record_read(RECORD_TABLE(head), field->value, state, error) : 0;
}

static int plan_recall(void *service, const void *before, const void *event_at,
                       struct wf_verdict verdict, const void *after, const void *effects_at,
                       struct wf_plan *plan, struct wf_error *error)
{
    const struct recall_event *event = event_at;
    const struct recall_effects *effects = effects_at;
    Endorse__V1__MailWithdrawn message = ENDORSE__V1__MAIL_WITHDRAWN__INIT;
    (void)service;
    (void)before;
    (void)after;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    if (effects->pass_on)
        wf_plan_send(plan, WF_MESSAGE_MAIL_TAKEN_BACK, event->meta.self.id, &message.base);
    else
        wf_plan_end(plan);
    return 0;
}

static void format_event(const void *event_at, const char *locale, struct wf_buffer *out)
{
    const struct recall_event *event = event_at;
    (void)locale;
    wf_buffer_text(out, event->is_withdrawn ? TEXT_MAIL_ON_WITHDRAWN : TEXT_MAIL_ON_TICK);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    (void)policy;
    (void)state;
    wf_buffer_text(out, TEXT_RECALL_DONE);
}

static void show(const void *state, struct wf_buffer *json)
{
    (void)state;
    wf_buffer_text(json, "{}");
}

int recall_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error)
{
    (void)service;
    (void)payload;
    (void)error;
    ((struct recall_event *)event)->is_withdrawn = true;
    return 0;
}

const struct wf_machine recall_machine = {
    .kind = "recall",
    .state_size = sizeof(struct recall),
    .event_size = sizeof(struct recall_event),
    .effects_size = sizeof(struct recall_effects),
    .one_shot = true,
    .step = step,
    .next_deadline = next_deadline,
    .is_valid = is_valid,
    .read = read_recall,
    .write = write_recall,
    .plan = plan_recall,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = show,
};
