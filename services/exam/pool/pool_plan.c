/* Decisions of the pool -> messages to papers and readers. */
#include "exam_service.h"

#include "wf_seal.h"

static const char *const why_words[] = {[POOL_WHY_NONE] = "",
                                        [POOL_WHY_CONFLICT] = "conflict",
                                        [POOL_WHY_UNQUALIFIED] = "unqualified",
                                        [POOL_WHY_MOVED] = "moved",
                                        [POOL_WHY_LEFT] = "left",
                                        [POOL_WHY_AVOIDS] = "avoids",
                                        [POOL_WHY_CALIBRATION_OFF] = "calibration-off"};

static void send_chosen_readers(const struct pool_event *event, const struct pool *pool,
                                const struct pool_effects *effects, int32_t paper_index,
                                struct wf_plan *plan)
{
    const struct pool_paper *paper = &pool->papers[paper_index];
    Endorse__V1__ReadersChosen message = ENDORSE__V1__READERS_CHOSEN__INIT;
    Endorse__V1__PaperSlot slots[EXAM_SLOTS], *rows[EXAM_SLOTS];
    for (int32_t place = 0; place < EXAM_SLOTS; place++) {
        if (!effects->changed[paper_index][place])
            continue;
        Endorse__V1__PaperSlot *slot = &slots[message.n_slots];
        int32_t reader = paper->slots[place].reader;
        endorse__v1__paper_slot__init(slot);
        slot->place = (uint32_t)(place + 1);
        slot->why = why_words[effects->why[paper_index][place]];
        if (reader != POOL_NOBODY)
            slot->reader = pool->readers[reader].id;
        rows[message.n_slots++] = slot;
    }
    message.choice = paper->choice;
    message.round = paper->round;
    message.slots = rows;
    /* `lack` is 1 + an index into the event's `lacks`, or 0 if the paper has no row there. */
    if (effects->lack[paper_index])
        message.lacking = event->lacks[effects->lack[paper_index] - 1].certificate;
    wf_plan_send(plan, WF_MESSAGE_READERS_CHOSEN, paper->handle, &message.base);
}

static void send_calibration(const struct pool *pool, const struct pool_lending *lending,
                             struct wf_plan *plan)
{
    Endorse__V1__CalibrationChosen message = ENDORSE__V1__CALIBRATION_CHOSEN__INIT;
    message.reader = pool->readers[lending->reader].id;
    message.why = why_words[lending->why];
    message.choice = lending->choice;
    wf_plan_send(plan, WF_MESSAGE_CALIBRATION_CHOSEN, pool->papers[lending->paper].handle,
                 &message.base);
}

static void send_reader_notice(const struct pool_event *event, struct wf_plan *plan)
{
    char due[WF_DATE_TEXT], scores_due[WF_DATE_TEXT];
    Endorse__V1__ReaderNotice message = ENDORSE__V1__READER_NOTICE__INIT;
    wf_date_format((wf_date)event->due, due);
    wf_date_format(event->scores_due, scores_due);
    message.kind = (Endorse__V1__ReaderNoticeKind)event->notice;
    message.due_on = due;
    message.scores_due_on = scores_due;
    wf_plan_send(plan, WF_MESSAGE_READER_NOTICE, event->reader, &message.base);
}

static void answer_overdue(const struct pool_event *event, bool replaces, struct wf_plan *plan)
{
    Endorse__V1__SeatOrdered message = ENDORSE__V1__SEAT_ORDERED__INIT;
    message.kind = replaces ? ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_REPLACE
                            : ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_STAY;
    wf_plan_send(plan, WF_MESSAGE_SEAT_ORDERED, event->meta.from.id, &message.base);
}

int pool_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
              const void *after, const void *effects, struct wf_plan *plan, struct wf_error *error)
{
    const struct pool *pool = after;
    const struct pool_effects *done = effects;
    (void)service;
    (void)before;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    for (int32_t i = 0; i < pool->paper_count; i++)
        if (done->chosen[i])
            send_chosen_readers(event, pool, done, i, plan);
    for (int32_t i = 0; i < done->lending_count; i++)
        send_calibration(pool, &done->lendings[i], plan);
    for (int32_t i = 0; i < pool->paper_count; i++)
        if (done->delayed[i])
            exam_send_delay(plan, WF_MESSAGE_NOTICE_DELAYED_PAPER, pool->papers[i].handle,
                            &done->delay);
    if (done->notice)
        send_reader_notice(event, plan);
    if (((const struct pool_event *)event)->kind == POOL_EVENT_OVERDUE)
        answer_overdue(event, done->replaces, plan);
    if (done->plan) {
        struct exam_job job = {.kind = EXAM_JOB_PLAN,
                               .repair = done->repair,
                               .is_due =
                                   ((const struct pool_event *)event)->kind == POOL_EVENT_TICK,
                               .changes = pool->changes};
        wf_plan_perform(plan, &job, sizeof job);
    }
    if (done->seeded) {
        struct exam_job job = {.kind = EXAM_JOB_SEED};
        wf_sha256((struct wf_bytes){pool->seeds[pool->seed_count - 1].bytes, POOL_SEED},
                  job.seed_sha256);
        wf_plan_perform(plan, &job, sizeof job);
    }
    return 0;
}
