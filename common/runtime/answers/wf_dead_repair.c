/* Carries out an operator's act on a dead letter, the report of a message that could not be applied.  Later messages
 * for the same aggregate wait behind that one in its parked list.
 *
 * A trial stores nothing.  A retry applies the message again, and a repair first rebuilds a damaged aggregate from its
 * journal.  A discard drops the message, and a restore brings a discarded letter back.  Every act but a trial is first
 * recorded in the aggregate's journal.  Once the head of the list is gone, the messages behind it are applied in order.
 * See proto/SPEC.md, "Mending". */
#include "wf_letter.h"

#include <string.h>

#define STEP(name) ENDORSE__V1__MEND_STEP__MEND_##name

enum { STEPS_MAX = 10000 /* parked messages in one turn */, INDEXES_MAX = 3 };
static const wf_time resume_after = WF_SECOND;

/* One operator's act on one dead letter, and its progress. */
struct repair {
    struct wf_worker *worker;
    const struct wf_ask_in *ask;
    Endorse__V1__MendStep step;
    struct wf_letter letter;
    bool is_first, is_last; /* in the parked list; a dead letter that is not first is in no list */
    bool is_repaired;
    struct wf_replayed rebuilt;
    unsigned taken;              /* parked messages handled so far, counting this one */
    struct wf_obstacle obstacle; /* why the next one cannot be applied */
};

/* ---- the parked list ---- */

/* Begins a batch with the aggregate's first parked message. *work is NULL if none is parked. */
static int take_first(struct wf_worker *worker, const struct wf_address *aggregate,
                      struct wf_work **work, struct wf_error *error)
{
    struct wf_buffer frame = {0};
    size_t count = 0;
    *work = NULL;
    int result =
        wf_store_parked_first(worker->store, aggregate->kind, aggregate->id, &frame, &count, error);
    struct wf_bytes bytes = wf_pool_copy(&worker->pool, wf_buffer_bytes(&frame));
    wf_buffer_fini(&frame);
    if (result || !count)
        return result;
    worker->work_count = 0;
    *work = wf_work_new(worker);
    if (!wf_parking_restore(worker, bytes, *work))
        return wf_fail(error, WF_BROKEN, "a parked message cannot be read");
    (*work)->is_last_parked = count == 1;
    return 0;
}

/* Gives the dead letter ID of the first parked message, whether or not that letter exists yet. ""
 * if none is parked. */
static int peek(struct repair *repair, char id[static WF_DEAD_ID], struct wf_error *error)
{
    struct wf_work *work = NULL;
    id[0] = '\0';
    if (take_first(repair->worker, &repair->letter.aggregate, &work, error))
        return -1;
    if (work)
        wf_draft_dead_id(work, id);
    repair->is_last = work && work->is_last_parked;
    repair->worker->work_count = 0;
    return 0;
}

/* Runs the batch of one parked message, and either counts it as taken or notes its obstacle. */
static int step_one(struct repair *repair, struct wf_work *work, struct wf_error *error)
{
    work->dead_since = repair->taken ? 0 : repair->letter.since;
    if (wf_batch_run(repair->worker, error))
        return -1;
    if (work->end == WF_END_PARKED || work->end == WF_END_INVALID)
        repair->obstacle = (struct wf_obstacle){REPAIR_FAILS_AGAIN, work->text};
    else if (work->end == WF_END_BUSY)
        repair->obstacle = (struct wf_obstacle){REPAIR_BUSY, ""};
    else
        repair->taken++;
    return 0;
}

/* Retries the parked messages in order, until none is left or one fails. If an error or STEPS_MAX
 * stops the loop first, wf_repair_turn resumes it later. */
static int step_list(struct repair *repair, struct wf_error *error)
{
    struct wf_worker *worker = repair->worker;
    wf_time planned = worker->next_repair;
    worker->next_repair = worker->monotonic + resume_after;
    while (repair->taken < STEPS_MAX && !repair->obstacle.code) {
        struct wf_work *work = NULL;
        wf_arena_clear(&worker->frames);
        if (take_first(worker, &repair->letter.aggregate, &work, error) ||
            (work && step_one(repair, work, error)))
            return -1;
        if (!work || work->end == WF_END_PARKED) {
            worker->next_repair = planned;
            break;
        }
    }
    return 0;
}

static int step_unlisted_letter(struct repair *repair, struct wf_error *error)
{
    repair->worker->work_count = 0;
    struct wf_work *work = wf_work_new(repair->worker);
    if (!wf_parking_restore(repair->worker, repair->letter.frame, work))
        return wf_fail(error, WF_BROKEN, "the dead letter cannot be read");
    work->is_unlisted_letter = true;
    return step_one(repair, work, error);
}

/* ---- recording the operator's act in the aggregate's journal ---- */

/* Adds `member` to a sorted set under the present time, and cuts off members older than WF_DISCARDED_KEPT. */
static void add_to_recent_index(struct wf_worker *worker, struct wf_work *work, const char *index,
                                const char *member)
{
    wf_time now = worker->clock->wall(worker->clock);
    wf_time min = now > WF_DISCARDED_KEPT ? now - WF_DISCARDED_KEPT : 0;
    work->indexes[work->index_count++] = (struct wf_index){
        .op = WF_INDEX_ZSET_PUT,
        .name = wf_bytes_of(index),
        .member = wf_bytes_of(member),
        .value = wf_bytes_of(wf_pool_format(&worker->pool, "%lld", (long long)min)),
        .score = now};
}

/* Stores the copy of a discarded letter, which expires after `life`. An empty copy counts as none. */
static void put_copy(struct repair *repair, struct wf_work *work, struct wf_bytes copy,
                     wf_time life)
{
    work->indexes[work->index_count++] = (struct wf_index){
        .op = WF_INDEX_VALUE_PUT,
        .name = wf_bytes_of(wf_letter_copy_name(repair->worker, repair->letter.id)),
        .value = copy,
        .score = life / WF_SECOND};
}

/* Prepares the commit that discards a dead letter and keeps a copy. A confidential one gets no
 * copy, because it may hold a key that has to be destroyable. */
static void prepare_discard(struct repair *repair, struct wf_work *work)
{
    struct wf_worker *worker = repair->worker;
    struct wf_work parked = wf_work_blank;
    char key[WF_ACT_KEY];
    work->operator_act = WF_OPERATOR_DISCARDS;
    work->is_open_discard = !repair->letter.is_confidential &&
                            !wf_plan_is_one_shot(work->self.service, work->self.kind);
    if (wf_parking_restore(worker, repair->letter.frame, &parked) && parked.key[0]) {
        wf_work_act_key(parked.actor, &parked.self, parked.key, key);
        work->dead_act = wf_pool_text(&worker->pool, key);
    }
    if (repair->letter.is_confidential || parked.aside.length)
        return;
    put_copy(repair, work, wf_letter_pack(worker, &repair->letter), WF_DISCARDED_KEPT);
    add_to_recent_index(worker, work, WF_DISCARDED_INDEX, repair->letter.id);
}

/* Prepares the commit that restores a discarded dead letter. It does not rejoin the parked list, so
 * it blocks no other message. */
static void prepare_restore(struct repair *repair, struct wf_work *work)
{
    repair->letter.cause = WF_CAUSE_RESTORED;
    work->restored = wf_letter_pack(repair->worker, &repair->letter);
    put_copy(repair, work, wf_bytes_of(""), WF_SECOND);
}

/* Returns the request without the operator's reason, which must not enter a person's journal. The
 * Record keeps the reason. */
static struct wf_bytes without_reason(struct wf_worker *worker, const struct wf_ask_in *ask)
{
    Endorse__V1__DeadMend *act =
        (void *)wf_unpack(&endorse__v1__dead_mend__descriptor, ask->payload, &worker->frames);
    WF_ASSERT(act); /* it was read before */
    act->reason = "";
    return wf_pool_pack(&worker->pool, &act->base);
}

/* Commits the operator's act. Returns 1 if it repeats an earlier one. */
static int note_act(struct repair *repair, struct wf_error *error)
{
    struct wf_worker *worker = repair->worker;
    char aggregate[WF_ADDRESS_MAX + 1];
    struct wf_work *work = wf_operator_begin(worker, repair->ask, &repair->letter.aggregate);
    work->payload = without_reason(worker, repair->ask);
    work->dead_id = repair->letter.id;
    work->is_unlisted_letter = !repair->is_first;
    work->is_last_parked = repair->is_last;
    work->fields = repair->is_repaired ? &repair->rebuilt.fields : NULL;
    work->indexes = wf_pool_take(&worker->pool, INDEXES_MAX * sizeof *work->indexes);
    wf_address_format(&work->self, aggregate);
    add_to_recent_index(worker, work, WF_REPAIRED_INDEX, aggregate);
    worker->was_repaired[wf_partition(work->self.id)] = true;
    if (repair->step == STEP(DISCARD))
        prepare_discard(repair, work);
    if (repair->step == STEP(RESTORE))
        prepare_restore(repair, work);
    return wf_operator_commit(worker, work, error);
}

/* Records the operator's act, and then applies the messages that it frees:
 *   retry, repair  the parked list if the letter heads it, and otherwise the letter alone
 *   discard        the rest of the list, if the letter headed it and the act is no repeat
 *   restore        none */
static int act(struct repair *repair, struct wf_error *error)
{
    char first[WF_DEAD_ID];
    if (peek(repair, first, error))
        return -1;
    repair->is_first = strcmp(first, repair->letter.id) == 0;
    int repeated = note_act(repair, error);
    if (repeated < 0)
        return -1;
    if (repair->step == STEP(DISCARD) || repair->step == STEP(RESTORE)) {
        repair->taken = 1;
        return repair->is_first && !repeated && repair->step == STEP(DISCARD)
                   ? step_list(repair, error)
                   : 0;
    }
    return repair->is_first ? step_list(repair, error) : step_unlisted_letter(repair, error);
}

/* Returns 1 if the question was suspended until old journal lines arrive. */
static int rebuild_if_damaged(struct repair *repair, bool may_wait, struct wf_error *error)
{
    const struct wf_address *aggregate = &repair->letter.aggregate;
    bool is_damaged = false;
    if (wf_repair_is_needed(repair->worker, aggregate, &is_damaged, error))
        return -1;
    if (!is_damaged)
        return 0;
    if (wf_repair_rebuild(repair->worker, aggregate, repair->ask->archived, &repair->rebuilt,
                          &repair->obstacle, error))
        return -1;
    repair->is_repaired = !repair->obstacle.code;
    return !repair->is_repaired && may_wait &&
           wf_repair_awaits_lines(repair->worker, repair->ask, aggregate);
}

/* Carries out repair->step. Returns 0 even if an obstacle stops it, and -1 on an error. With `may_wait`, it returns
 * 1 if the question was suspended until old journal lines arrive. */
static int run(struct repair *repair, bool may_wait, struct wf_error *error)
{
    bool is_trial = repair->step == STEP(TRIAL);
    int result =
        is_trial || repair->step == STEP(REPAIR) ? rebuild_if_damaged(repair, may_wait, error) : 0;
    bool is_ready = !result && !repair->obstacle.code;
    if (is_ready && is_trial) {
        repair->obstacle = wf_repair_try(repair->worker, &repair->letter,
                                         repair->is_repaired ? &repair->rebuilt : NULL);
        repair->taken = !repair->obstacle.code;
    } else if (is_ready) {
        result = act(repair, error);
    }
    wf_fields_fini(&repair->rebuilt.fields);
    return result;
}

/* ---- requests ---- */

/* Repairs all confidential dead letters. The answer says whether any succeeded and whether any
 * failed, but not how many. */
static int repair_confidential(const struct repair *model, struct wf_buffer *reply,
                               struct wf_error *error)
{
    bool is_any_done = false, is_any_left = false;
    if (model->step != STEP(TRIAL) && model->step != STEP(REPAIR))
        return wf_fail(error, WF_INVALID, "id: this step takes one dead letter");
    g_autoptr(GArray) letters = g_array_new(FALSE, FALSE, sizeof(struct wf_letter));
    if (wf_letters_all(model->worker, letters, error))
        return -1;
    for (guint i = 0; i < letters->len; i++) {
        struct repair repair = *model;
        struct wf_error unreported = {0};
        repair.letter = g_array_index(letters, struct wf_letter, i);
        if (!repair.letter.is_confidential)
            continue;
        is_any_left |= run(&repair, /* may_wait */ false, &unreported) || repair.obstacle.code;
        is_any_done |= repair.taken > 0;
    }
    wf_letter_reply(json_pack("{s:b,s:b}", "done", is_any_done, "stuck", is_any_left), reply);
    return 0;
}

/* The cause of a later message is left out, because that message may be confidential. */
static json_t *result_of(const struct repair *repair)
{
    static const struct {
        const char *code, *text, *help;
    } reasons[] = {
#define REPAIR_REASON(symbol, code, text, help) {code, text, help},
#include "repair_reasons.def"
#undef REPAIR_REASON
    };
    bool is_done = repair->taken > 0;
    enum wf_repair_reason why = is_done ? REPAIR_NONE : repair->obstacle.code;
    g_autofree char *detail = g_utf8_make_valid(why ? repair->obstacle.detail : "", -1);
    return json_pack("{s:b,s:b,s:b,s:b,s:I,s:s,s:s,s:s,s:s}", "confidential",
                     repair->letter.is_confidential, "done", is_done, "repaired",
                     repair->is_repaired, "stuck", repair->obstacle.code != REPAIR_NONE, "followed",
                     (json_int_t)(repair->taken - is_done), "why", reasons[why].code, "text",
                     reasons[why].text, "help", reasons[why].help, "detail", detail);
}

int wf_repair_answer(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__DeadMend *wanted = wf_operator_payload(worker, ask, error);
    if (!wanted)
        return -1;
    struct repair repair = {.worker = worker, .ask = ask, .step = wanted->step};
    if (!wanted->id[0])
        return repair_confidential(&repair, reply, error);
    if (wf_letter_find(worker, wanted->id, repair.step == STEP(RESTORE), &repair.letter, error))
        return -1;
    if (repair.letter.is_confidential && ask->from != WF_ENDORSECTL)
        return wf_fail(error, WF_NOT_FOUND, "there is no such dead letter");
    int result = run(&repair, /* may_wait */ true, error);
    if (!result)
        wf_letter_reply(result_of(&repair), reply);
    return result;
}

/* ---- an interrupted retry: its dead letter is gone, but messages are still parked ---- */

static void take_address(void *addresses, struct wf_bytes member, int64_t score)
{
    struct wf_address address;
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    (void)score;
    if (wf_address_parse(text, &address))
        g_array_append_val(addresses, address);
}

/* Goes on with an aggregate's parked list if its first message has no dead letter, and so waits for no operator. */
static int resume_if_interrupted(struct wf_worker *worker, const struct wf_address *aggregate,
                                 struct wf_error *error)
{
    struct repair repair = {.worker = worker, .letter.aggregate = *aggregate};
    struct wf_letter letter;
    char first[WF_DEAD_ID];
    if (peek(&repair, first, error))
        return -1;
    if (!first[0] || wf_letter_find(worker, first, /* is_discarded */ false, &letter, error) == 0)
        return 0;
    return error->code == WF_NOT_FOUND ? step_list(&repair, error) : -1;
}

int wf_repair_turn(struct wf_worker *worker, struct wf_error *error)
{
    if (!worker->next_repair || worker->monotonic < worker->next_repair)
        return 0;
    worker->next_repair = 0;
    g_autoptr(GArray) repaired = g_array_new(FALSE, FALSE, sizeof(struct wf_address));
    if (wf_flight_land(worker, WF_FLIGHT_ALL, error))
        return -1;
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (worker->was_repaired[p] && wf_store_zset(worker->store, p, WF_REPAIRED_INDEX, 0,
                                                     SIZE_MAX, take_address, repaired, error))
            return -1;
    }
    for (guint i = 0; i < repaired->len; i++) {
        if (resume_if_interrupted(worker, &g_array_index(repaired, struct wf_address, i), error) &&
            error->code != WF_BROKEN)
            return -1;
    }
    return 0;
}
