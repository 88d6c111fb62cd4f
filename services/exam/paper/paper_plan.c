/* Turns a decision of a paper (paper_core.c) into what is committed with it.  It creates seats and sends them orders,
 * tells the pool which readers the paper has and needs, and tells intake its status, result, and feedback.  It also
 * stores or drops the sealed text, and starts the job of the release gate.  paper_plan, at the end, gives the order. */
#include "office_board.h"

#include "wf_seal.h"

#include <stdio.h>
#include <string.h>

struct outgoing {
    struct exam_service *service;
    const struct paper_event *event;
    const struct paper *after;
    const struct paper_effects *effects;
    const char *handle;
    struct wf_plan *plan;
};

/* The text is stored in an index, so that the state stays small.  The member "text" is a packed
 * SeatTextReplaced without its key; "key" is never journaled, and is deleted when the paper is
 * void. */

void exam_text_index(const char *handle, char name[static EXAM_INDEX_MAX])
{
    (void)snprintf(name, EXAM_INDEX_MAX, "text:%s", handle);
}

static const char text_member[] = "text", key_member[] = EXAM_KEY_MEMBER;

static void change_member(const struct outgoing *out, const char *member, struct wf_bytes value)
{
    char name[EXAM_INDEX_MAX];
    exam_text_index(out->handle, name);
    struct wf_index index = {.op = out->effects->put_text ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                             .name = wf_bytes_of(name),
                             .member = wf_bytes_of(member),
                             .value = value};
    wf_plan_index(out->plan, &index);
}

static void change_text(const struct outgoing *out)
{
    struct wf_buffer packed = {0};
    const struct exam_text *text = &out->event->text;
    Endorse__V1__SeatTextReplaced kept = ENDORSE__V1__SEAT_TEXT_REPLACED__INIT;
    if (out->effects->put_text) {
        kept.text_version = text->version;
        kept.text_sha256 = exam_binary(text->sha256, sizeof text->sha256);
        kept.sealed_text = exam_binary(text->sealed, text->length);
        wf_pack(&kept.base, &packed);
    }
    change_member(out, text_member, wf_buffer_bytes(&packed));
    change_member(out, key_member,
                  out->effects->put_text ? wf_plan_aside(out->plan) : (struct wf_bytes){0});
    wf_buffer_fini(&packed);
}

struct stored {
    struct wf_buffer text, key;
};

static void take_member(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct stored *stored = context;
    bool is_key = member.length == sizeof key_member - 1 &&
                  memcmp(member.data, key_member, member.length) == 0;
    struct wf_buffer *to = is_key ? &stored->key : &stored->text;
    wf_buffer_clear(to);
    wf_buffer_append(to, value.data, value.length);
}

/* Loads the paper's sealed text into the service's arena, which the caller clears.  Its key is in
 * `stored`, which the caller frees. */
static Endorse__V1__SeatTextReplaced *stored_text(const struct outgoing *out, struct stored *stored,
                                                  struct wf_error *error)
{
    char name[EXAM_INDEX_MAX];
    exam_text_index(out->handle, name);
    if (wf_store_hash(out->service->store, wf_partition(out->handle), name, take_member, stored,
                      error))
        return NULL;
    Endorse__V1__SeatTextReplaced *text = (Endorse__V1__SeatTextReplaced *)wf_unpack(
        &endorse__v1__seat_text_replaced__descriptor, wf_buffer_bytes(&stored->text),
        &out->service->arena);
    if (!text || !stored->text.length || !stored->key.length) {
        (void)wf_fail(error, WF_BROKEN, "the text of a paper is gone");
        return NULL;
    }
    text->sealed_key = exam_binary(stored->key.data, stored->key.length);
    return text;
}

/* ---- seats ---- */

/* The fields that are the same for every seat of the paper. */
static Endorse__V1__SeatWanted wanted_seat(const struct outgoing *out,
                                           const Endorse__V1__SeatTextReplaced *text,
                                           const struct wf_buffer *pack)
{
    Endorse__V1__SeatWanted message = ENDORSE__V1__SEAT_WANTED__INIT;
    message.handle = out->handle;
    message.form = out->after->form;
    message.language = out->after->language;
    message.text_version = text->text_version;
    message.text_sha256 = text->text_sha256;
    message.sealed_text = text->sealed_text;
    message.sealed_key = text->sealed_key;
    message.pack = exam_binary(pack->data, pack->length);
    return message;
}

static int create_seats(const struct outgoing *out, struct wf_error *error)
{
    struct wf_buffer pack = {0};
    struct stored stored = {0};
    if (out->effects->opened_count == 0 && !out->effects->lends)
        return 0;
    const Endorse__V1__SeatTextReplaced *text = stored_text(out, &stored, error);
    exam_pack_write(&out->after->pack, &pack);
    for (int32_t i = 0; text && i < out->effects->opened_count; i++) {
        const struct paper_seat *seat = &out->after->seats[out->effects->opened[i]];
        Endorse__V1__SeatWanted message = wanted_seat(out, text, &pack);
        message.place = (uint32_t)seat->place;
        message.round = seat->round;
        message.reader = seat->reader;
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_WANTED, seat->code, &message.base);
    }
    if (text && out->effects->lends) {
        const struct paper_lent *lent = &out->after->lent[out->after->lent_count - 1];
        Endorse__V1__SeatWanted message = wanted_seat(out, text, &pack);
        message.reader = lent->reader;
        message.calibration = true;
        message.key_hundredths = paper_key_total(out->after);
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_WANTED, lent->code, &message.base);
    }
    wf_buffer_fini(&pack);
    wf_buffer_fini(&stored.text);
    wf_buffer_fini(&stored.key);
    wf_arena_clear(&out->service->arena);
    return text ? 0 : -1;
}

static void order_seats(const struct outgoing *out)
{
    const struct exam_text *text = &out->event->text;
    Endorse__V1__SeatTextReplaced replaced = ENDORSE__V1__SEAT_TEXT_REPLACED__INIT;
    replaced.text_version = text->version;
    replaced.text_sha256 = exam_binary(text->sha256, sizeof text->sha256);
    replaced.sealed_text = exam_binary(text->sealed, text->length);
    replaced.sealed_key = exam_aside_key(out->plan);
    for (int32_t i = 0; i < out->effects->order_count; i++) {
        const struct paper_order *order = &out->effects->orders[i];
        Endorse__V1__SeatOrdered message = ENDORSE__V1__SEAT_ORDERED__INIT;
        message.kind = (Endorse__V1__SeatOrderKind)order->kind;
        message.why = order->why;
        if (order->kind == PAPER_ORDER_RESUME)
            message.text = &replaced;
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_ORDERED, order->code, &message.base);
    }
}

/* ---- the pool ---- */

/* Lists every place that has a reader or needs one. */
static size_t fill_slots(const struct paper *paper, Endorse__V1__PaperSlot *slots,
                         Endorse__V1__PaperSlot **rows)
{
    size_t count = 0;
    for (int32_t place = 1; place <= EXAM_SLOTS && !paper_is_in_recount(paper); place++) {
        int32_t seat = paper_seat_at(paper, place);
        bool wanted = paper_is_reading(paper) && !paper->paused &&
                      paper->seat_count < PAPER_SEATS_MAX &&
                      (place < 3 || (paper->third && !paper->third_lost));
        if (seat < 0 && !wanted)
            continue;
        Endorse__V1__PaperSlot *slot = &slots[count];
        endorse__v1__paper_slot__init(slot);
        slot->place = (uint32_t)place;
        if (seat >= 0) {
            slot->reader = paper->seats[seat].reader;
            slot->opened = paper->seats[seat].state != PAPER_SEAT_OFFERED;
        }
        rows[count++] = slot;
    }
    return count;
}

/* Storage for the lists in a PaperNeeds. */
struct needs_rows {
    Endorse__V1__PaperSlot slots[EXAM_SLOTS], *slot_rows[EXAM_SLOTS];
    Endorse__V1__ConflictToken tokens[EXAM_TOKENS_MAX], *token_rows[EXAM_TOKENS_MAX];
    const char *held[PAPER_SEATS_MAX + EXAM_LENT_MAX], *pinned[PAPER_PINS_MAX];
};

/* Fills in what decides who may read the paper, for real work and for a calibration alike. */
static void describe(const struct paper *paper, struct needs_rows *rows,
                     Endorse__V1__PaperNeeds *message)
{
    message->category = (Endorse__V1__Category)paper->category;
    message->form = paper->form;
    message->language = paper->language;
    for (int32_t i = 0; i < paper->token_count; i++) {
        endorse__v1__conflict_token__init(&rows->tokens[i]);
        rows->tokens[i].kind = (Endorse__V1__TokenKind)paper->tokens[i].kind;
        rows->tokens[i].token = exam_binary(paper->tokens[i].bytes, EXAM_TOKEN);
        rows->token_rows[i] = &rows->tokens[i];
    }
    message->tokens = rows->token_rows;
    message->n_tokens = (size_t)paper->token_count;
    message->held = rows->held;
    for (int32_t i = 0; i < paper->seat_count; i++)
        rows->held[message->n_held++] = paper->seats[i].reader;
    for (int32_t i = 0; i < paper->lent_count; i++)
        rows->held[message->n_held++] = paper->lent[i].reader;
    message->pinned = rows->pinned;
    for (int32_t i = 0; i < paper->pin_count; i++)
        if (paper->pins[i].settled)
            rows->pinned[message->n_pinned++] = paper->pins[i].reader;
}

/* Sends the pool the paper's current needs. A round of 0 tells it that the paper is released or void, and needs no
 * readers. */
static void notify_pool(const struct outgoing *out)
{
    const struct paper *paper = out->after;
    Endorse__V1__PaperNeeds message = ENDORSE__V1__PAPER_NEEDS__INIT;
    struct needs_rows rows;
    bool over = paper->state == PAPER_VOID || paper->state == PAPER_RELEASED;
    message.seen = paper->seen;
    message.calibrates = paper_calibrates(paper);
    message.resting = message.calibrates && paper->paused;
    message.lent = (uint32_t)paper->lent_count;
    if (!over || message.calibrates)
        describe(paper, &rows, &message);
    if (!over) {
        message.round = paper->round;
        message.slots = rows.slot_rows;
        message.n_slots = fill_slots(paper, rows.slots, rows.slot_rows);
    }
    wf_plan_send(out->plan, WF_MESSAGE_PAPER_NEEDS, EXAM_POOL, &message.base);
}

/* ---- intake ---- */

/* Computes the hash that ties the result to the counted sheets and the rule pack. */
static void hash_result(const struct outgoing *out, uint8_t digest[static 32])
{
    const struct paper *paper = out->after;
    struct wf_buffer bytes = {0};
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (paper->seats[i].counted && paper->seats[i].round == paper->round)
            wf_buffer_append(&bytes, paper->seats[i].sheet.sha256, 32);
    exam_pack_write(&paper->pack, &bytes);
    wf_buffer_format(&bytes, "%d %lld", (int)paper->result.passed, (long long)paper->result.score);
    wf_sha256(wf_buffer_bytes(&bytes), digest);
    wf_buffer_fini(&bytes);
}

/* Collects the comments of the counted sheets, or of those that the committee saw, without duplicates. */
static size_t fill_comments(const struct paper *paper, const char **codes, size_t max)
{
    size_t count = 0;
    for (int32_t i = 0; i < paper->seat_count; i++) {
        const struct paper_seat *seat = &paper->seats[i];
        for (int32_t j = 0; paper_rests_on(paper, seat) && j < seat->sheet.comment_count; j++) {
            bool is_skipped = count == max;
            for (size_t k = 0; k < count && !is_skipped; k++)
                is_skipped = strcmp(codes[k], seat->sheet.comments[j].code) == 0;
            if (!is_skipped)
                codes[count++] = seat->sheet.comments[j].code;
        }
    }
    return count;
}

static void send_result(const struct outgoing *out)
{
    const struct paper *paper = out->after;
    const struct adjudicate_pack *pack = &paper->pack;
    Endorse__V1__ExamResolved message = ENDORSE__V1__EXAM_RESOLVED__INIT;
    Endorse__V1__CriterionResult criteria[WF_EXAM_CRITERIA_MAX], *rows[WF_EXAM_CRITERIA_MAX];
    const char *comments[EXAM_SLOTS * EXAM_COMMENTS_MAX];
    uint8_t proof[32];
    int32_t scale = paper_max(pack) / pack->total_max;
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        endorse__v1__criterion_result__init(&criteria[i]);
        criteria[i].criterion = pack->criteria[i].name;
        criteria[i].hundredths = (int32_t)paper->result.criteria[i];
        criteria[i].most = pack->criteria[i].max * scale;
        criteria[i].floor = adjudicate_result_floor(pack, i);
        rows[i] = &criteria[i];
    }
    hash_result(out, proof);
    message.resolution = paper->resolution;
    message.passed = paper->result.passed;
    message.score_hundredths = (int32_t)paper->result.score;
    message.most = paper_max(pack);
    message.pass_percent = pack->pass_percent > 0 ? pack->pass_percent : 0;
    message.criteria = rows;
    message.n_criteria = (size_t)pack->criteria_count;
    message.comments = comments;
    message.n_comments = fill_comments(paper, comments, sizeof comments / sizeof comments[0]);
    message.rule_pack = pack->name;
    message.rule_pack_version = (uint32_t)pack->version;
    message.proof_sha256 = exam_binary(proof, sizeof proof);
    wf_plan_send(out->plan, WF_MESSAGE_EXAM_RESOLVED, out->handle, &message.base);
}

static void send_waiting(const struct outgoing *out, const char *state)
{
    char since[WF_DATE_TEXT];
    Endorse__V1__PaperWaiting waiting = ENDORSE__V1__PAPER_WAITING__INIT;
    wf_date_format(wf_time_to_utc_date(out->after->since), since);
    waiting.state = state;
    waiting.since_on = since;
    wf_plan_send(out->plan, WF_MESSAGE_PAPER_WAITING, out->handle, &waiting.base);
}

static void notify_intake(const struct outgoing *out)
{
    Endorse__V1__PaperQuestioned questioned = ENDORSE__V1__PAPER_QUESTIONED__INIT;
    if (out->effects->questioned) {
        questioned.text_version = out->after->text_version;
        questioned.prompt = out->event->prompt;
        wf_plan_send(out->plan, WF_MESSAGE_PAPER_QUESTIONED, out->handle, &questioned.base);
    }
    if (out->effects->waiting)
        send_waiting(out, paper_word(out->after));
    if (out->effects->released)
        send_result(out);
    if (out->effects->feedback || out->effects->withdraws) {
        Endorse__V1__FeedbackApproved approved = ENDORSE__V1__FEEDBACK_APPROVED__INIT;
        approved.text = out->effects->withdraws ? "" : out->after->feedback.text;
        wf_plan_send(out->plan, WF_MESSAGE_FEEDBACK_APPROVED, out->handle, &approved.base);
    }
}

/* The entry for `exam list`: a status, never how many sheets are in. */
static void write_list_entry(const struct outgoing *out)
{
    char value[WF_ID_MAX + EXAM_NAME_MAX + 64];
    char since[WF_DATE_TEXT];
    wf_date_format(wf_time_to_utc_date(out->after->since), since);
    int length = snprintf(value, sizeof value, "%s %s %d %s", paper_word(out->after), since,
                          (int)out->after->category, out->after->form);
    struct wf_index index = {.op = WF_INDEX_HASH_PUT,
                             .name = {(const uint8_t *)"papers", 6},
                             .member = wf_bytes_of(out->handle),
                             .value = {(const uint8_t *)value, (size_t)length}};
    wf_plan_index(out->plan, &index);
}

int paper_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
               const void *after, const void *effects, struct wf_plan *plan, struct wf_error *error)
{
    if (verdict.step != WF_APPLIED)
        return 0;
    struct outgoing out = {
        .service = service, .event = event, .after = after, .effects = effects, .plan = plan};
    out.handle = out.event->meta.self.id;
    if (create_seats(&out, error))
        return -1;
    order_seats(&out);
    if (out.effects->delayed[0])
        exam_send_delay(plan, WF_MESSAGE_NOTICE_DELAYED_SEAT, out.effects->delayed,
                        &out.event->delay);
    if (out.effects->put_text || out.effects->drop_text)
        change_text(&out);
    if (out.effects->needs)
        notify_pool(&out);
    notify_intake(&out);
    /* This comes after the result, so that intake never releases the old result in between. */
    if (paper_is_doubted(before) != paper_is_doubted(after))
        send_waiting(&out, paper_is_doubted(after) ? "doubted" : "settled");
    if (out.effects->waiting || out.after->state == PAPER_VOID)
        write_list_entry(&out);
    office_plan_paper(plan, out.handle, before, after);
    if (out.effects->gate) {
        struct exam_job job = {.kind = EXAM_JOB_GATE};
        wf_plan_perform(plan, &job, sizeof job);
    }
    return 0;
}
