/* Applies the sending limits outside the queue itself.  mail_pace_mark runs before a request for a letter is journaled,
 * and writes into it whether the letter must be queued, so that the letter's machine stays pure.  mail_pace_answer
 * tells staff how long a number of letters would take, by simulating the queue on a copy. */
#include "pace_wait.h"

#include "courier.h"
#include "effect_codec.h"
#include "mail_sender.h"
#include "pace_queue.h"
#include "relay_provider.h"
#include "wf_arena.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include <glib.h>

static void mark(struct courier *courier, Endorse__V1__MailRequested *request)
{
    const struct pace *pace = pace_queue_pace(courier->release);
    enum pace_rank rank = pace_rank_of(request->template_name);
    /* Links are always queued, because the queue lets them pass when the sender is full. */
    request->is_paced = pace_is_limited(pace) || rank < PACE_CASE;
    request->is_delayed =
        request->is_paced && pace_delays(pace, rank, pace_queue_expect(courier->release, rank));
}

int mail_pace_mark(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error)
{
    struct courier *courier = service;
    (void)meta;
    /* The request is kept unchanged if there is no queue yet, or if no limit applies and the sender has room. */
    if (!courier->release || (!pace_is_limited(pace_queue_pace(courier->release)) &&
                              mail_sender_in_hand(courier->mail_sender) < courier->in_hand_max)) {
        wf_buffer_append(kept, payload.data, payload.length);
        return 0;
    }
    Endorse__V1__MailRequested *request =
        endorse__v1__mail_requested__unpack(NULL, payload.length, payload.data);
    if (!request)
        return wf_fail(error, WF_INVALID, "the payload is no MailRequested message");
    mark(courier, request);
    wf_pack(&request->base, kept);
    endorse__v1__mail_requested__free_unpacked(request, NULL);
    return 0;
}

void mail_pace_correct_row(struct courier *courier, Endorse__V1__MailRow *row)
{
    if (strcmp(row->state, effect_state_name(EFFECT_REFUSED)) != 0 ||
        mail_sender_is_refused(courier->mail_sender) ||
        !pace_delays(pace_queue_pace(courier->release), pace_rank_of(row->template_name), 0))
        return;
    /* The caller owns and frees the row's texts, so they change in place. */
    (void)g_strlcpy((char *)row->state, effect_state_name(EFFECT_PACED), strlen(row->state) + 1);
    if (row->detail[0])
        *(char *)row->detail = '\0';
}

/* Returns how long it takes until the last letter of `rank` has left, with `more` letters added to that rank.  If
 * `more` is 0, it returns how long all waiting letters of every rank take. */
static wf_time estimate(struct pace_queue *release, enum pace_rank rank, unsigned more)
{
    struct pace copy = *pace_queue_pace(release);
    g_autofree struct pace_use *log = g_memdup2(copy.log, copy.log_size * sizeof *log);
    unsigned waiting[PACE_RANKS];
    copy.log = log;
    for (enum pace_rank each = 0; each < PACE_RANKS; each++)
        waiting[each] = pace_queue_waiting(release, each) + (each == rank ? more : 0);
    wf_time wait = pace_estimate(&copy, waiting, rank);
    for (enum pace_rank each = 0; !more && each < PACE_RANKS; each++)
        wait += pace_estimate(&copy, waiting, each);
    return wait;
}

/* Letters spread evenly over the instances, so this instance's queue gives the estimate. */
int mail_pace_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__MailPace *asked = (const Endorse__V1__MailPace *)payload;
    Endorse__V1__MailPaceTold answer = ENDORSE__V1__MAIL_PACE_TOLD__INIT;
    struct courier *courier = service;
    struct mail_provider provider = mail_provider_of(courier->config);
    enum pace_rank rank = asked->template_name[0] ? pace_rank_of(asked->template_name) : PACE_BULK;
    (void)worker, (void)id, (void)state, (void)error;
    answer.wait_ms =
        estimate(courier->release, rank, mail_provider_part(courier->config, asked->count));
    answer.per_minute = provider.per_minute;
    answer.per_day = provider.per_day;
    answer.is_refused =
        mail_sender_is_refused(courier->mail_sender) || wf_mailer_is_stuck(courier->mailer);
    wf_pack(&answer.base, reply);
    return 0;
}
