/* links: wf_toy wf_kit */
/* What a worker rarely meets: lost outcomes, odd frames, a store that fails at the start, and its limits. */
#include "check_main.h"
#include "heard_log.h"
#include "toy_asker.h"

#include "wf_arena.h"
#include "wf_letter.h"
#include "wf_outcomes.h"
#include "wf_prelude.h"
#include "wf_seal.h"
#include "wf_share.h"
#include "wf_upkeep.h"

#include "endorse/v1/archive.pb-c.h"
#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#define COUNT(name) intake->worker->metrics.counts[WF_METRIC_##name]

static struct toy_world world;
static struct toy_program *intake;
static struct wf_domain domain;
static struct wf_arena arena;
static struct wf_buffer told;

static void open_world(void)
{
    forget_log();
    domain = toy_intake;
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &domain, NULL, 0);
    wf_arena_init(&arena, 1 << 20);
}

static void close_world(void)
{
    toy_world_close(&world);
    wf_arena_fini(&arena);
    wf_buffer_fini(&told);
}

/* ---- outcomes ---- */

enum {
    LOG_FIRST = 10,
    LOG_LAST = 1300,
    DAMAGED_END,
    OUTCOME_BYTES = 5,
    STORE_FAILS = 2000,
    UNSHOWN = 50
};

#define ANCHORS "ask 10 209 408 607 806 1005; "
static const struct reading {
    uint64_t after;
    size_t limit, room;
    uint64_t gap_first, gap_last; /* what the copy lacks */
    const char *told;
} readings[] =
    {
        {9, 2, 9, 0, 0, "10 11 "},
        {9, 9, 3, 0, 0, "10 11 12 "},
        {9, 9, 0, 0, 0, "10 "},
        {8, 4, 9, 0, 0, "ask; 9 10 11 12 "},
        {0, 3, 9, 0, 0, "ask; ask; 1 2 3 "},
        {0, 9, 9, 2, 4, "ask; ask; 1 "},
        {1, 9, 9, 2, 4, "ask; " ANCHORS "away, lost before 5"},
        {1, 9, 9, 2, 20, "ask; " ANCHORS "away, lost before 10"},
        {1, 9, 9, 2, LOG_LAST, "ask; away"},
        {1, 9, 9, 2, DAMAGED_END, "ask; " ANCHORS "away, lost before 10"},
        {STORE_FAILS, 9, 9, 0, 0, "failed"},
        {UNSHOWN - 2, 3, 9, 0, 0, "failed"},
},
  *reading;

static Endorse__V1__Outcome outcome_of(uint64_t sequence)
{
    Endorse__V1__Outcome outcome = ENDORSE__V1__OUTCOME__INIT;
    outcome.sequence = sequence;
    outcome.id = "o";
    return outcome;
}

static uint64_t sequence_in(struct wf_bytes packed)
{
    return ((Endorse__V1__Outcome *)wf_unpack(&endorse__v1__outcome__descriptor, packed, &arena))
        ->sequence;
}

static int read_log(struct wf_store *store, unsigned partition, const char *name, uint64_t after,
                    size_t limit, wf_store_log_f *each, void *context, uint64_t *last,
                    struct wf_error *error)
{
    (void)store, (void)partition, (void)name;
    *last = LOG_LAST;
    for (uint64_t n = MAX(after + 1, LOG_FIRST); n <= LOG_LAST && limit; n++, limit--) {
        Endorse__V1__Outcome outcome = outcome_of(n);
        uint8_t packed[16];
        each(context, n, (struct wf_bytes){packed, protobuf_c_message_pack(&outcome.base, packed)});
    }
    return after == STORE_FAILS ? wf_fail(error, WF_AGAIN, "gone") : 0;
}

/* The copy gives two outcomes at a time. */
static int read_copy(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__OutcomesWanted *wanted = (const void *)payload;
    Endorse__V1__OutcomesPage page = ENDORSE__V1__OUTCOMES_PAGE__INIT;
    Endorse__V1__Outcome outcomes[2], *list[] = {outcomes, outcomes + 1};
    uint8_t hash[32];
    (void)service, (void)worker, (void)id, (void)state, (void)error;
    ck_assert_uint_eq(wanted->after + wanted->limit, reading->after + reading->limit);
    wf_sha256(wf_bytes_of("o"), hash);
    wf_buffer_text(&told, "ask");
    for (size_t i = 0; i < wanted->n_anchors; i++) {
        wf_buffer_format(&told, " %u", (unsigned)wanted->anchors[i]->sequence);
        ck_assert_mem_eq(wanted->anchors[i]->id_hash.data, hash, sizeof hash);
    }
    wf_buffer_text(&told, "; ");
    for (uint64_t n = wanted->after + 1; n <= LOG_LAST && page.n_outcomes < 2; n++) {
        if (n < reading->gap_first || n > reading->gap_last)
            outcomes[page.n_outcomes++] = outcome_of(n);
    }
    if (reading->gap_last == DAMAGED_END)
        outcomes[page.n_outcomes++] = outcome_of(0);
    page.outcomes = list;
    wf_pack(&page.base, reply);
    return 0;
}

static int show_outcome(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                        struct wf_error *error)
{
    (void)service;
    wf_buffer_format(shown, "%u ", (unsigned)sequence_in(stored));
    return sequence_in(stored) == UNSHOWN ? wf_fail(error, WF_AGAIN, "no key") : 0;
}

static void take_rows(void *calls, const struct wf_outcome_rows *rows, const struct wf_error *error)
{
    ++*(unsigned *)calls;
    for (size_t i = 0; i < rows->count; i++)
        wf_buffer_append(&told, rows->rows[i].value.data, rows->rows[i].value.length);
    if (error)
        wf_buffer_text(&told, rows->is_copy_away ? "away" : "failed");
    if (error && rows->is_lost) {
        g_autofree char *range =
            g_strdup_printf("after 1, up to %u.", (unsigned)rows->after_lost - 1);
        ck_assert_ptr_nonnull(strstr(error->text, range));
        wf_buffer_format(&told, ", lost before %u", (unsigned)rows->after_lost);
    }
}

START_LOOP_TEST(outcomes_come_without_a_gap_or_the_gap_is_named, 0, G_N_ELEMENTS(readings))
{
    static const struct wf_question question = {.message = WF_MESSAGE_OUTCOMES_WANTED,
                                                .answer = read_copy};
    static struct wf_domain audit;
    struct wf_store store = {.ops = &(struct wf_store_ops){.log = read_log}};
    unsigned calls = 0;
    audit = (struct wf_domain){.service = WF_AUDIT,
                               .program = "endorse-audit",
                               .policy = domain.policy,
                               .questions = &question,
                               .question_count = 1};
    (void)toy_world_add(&world, &audit, NULL, 0);
    domain.show_outcome = show_outcome;
    reading = &readings[_i];
    wf_outcomes_read(intake->worker, &store, "P1", reading->after, reading->limit,
                     reading->room * OUTCOME_BYTES, take_rows, &calls);
    for (unsigned i = 0; i < 50; i++)
        toy_world_turn(&world, 1);
    ck_assert_str_eq(wf_buffer_string(&told), reading->told);
    ck_assert_uint_eq(calls, 1);
}
END_TEST

/* ---- requests (SPEC 4.6) ---- */

#define SIXTEEN "aaaaaaaaaaaaaaaa"
#define LONGEST SIXTEEN SIXTEEN SIXTEEN SIXTEEN
#define OR(text, usual) ((text) ? (text) : (usual))
#define MALFORMED WF_REPLY_INVALID, "the request is malformed"
#define NOBODY WF_REPLY_NOT_FOUND, "nothing here has that ID"
#define DENIED WF_REPLY_DENIED, "this program may not ask for that"

/* Each row says how it differs from a portal's good fee. */
static const struct {
    enum wf_reply reply;
    const char *text, *from, *actor, *key, *trace, *to, *type, *dry_key;
} requests[] = {
    {WF_REPLY_OK, "", .key = LONGEST, .trace = LONGEST,
     .actor = "portal/123456789" SIXTEEN SIXTEEN SIXTEEN},
    {WF_REPLY_OK, "", .from = "intake"},
    {MALFORMED, .key = LONGEST "a"},
    {MALFORMED, .actor = LONGEST "a"},
    {MALFORMED, .trace = LONGEST "a"},
    {MALFORMED, .key = "a\n"},
    {MALFORMED, .actor = "a\n"},
    {MALFORMED, .from = "nobody"},
    {DENIED, .actor = "portal"},
    {DENIED, .from = "courier"},
    {DENIED, .from = "staff"},
    {NOBODY, .to = "intake"},
    {NOBODY, .to = "exam/application/MA-1"},
    {NOBODY, .to = "intake/portal/MA-1"},
    {WF_REPLY_INVALID, "an act needs an idempotency key", .key = ""},
    {WF_REPLY_INVALID, "the type is unknown", .type = "a.b"},
    {WF_REPLY_INVALID, "another program answers this",
     .type = "endorse.archive.outcomes.wanted.v1"},
    {WF_REPLY_INVALID, "only a portal's event can have a dry run", .actor = "", .dry_key = "k"},
    {WF_REPLY_BUSY, WF_SHARE_TEXT, .actor = "portal/P2"},
    {WF_REPLY_BUSY, WF_SHARE_TEXT, .actor = "portal/P3"},
};

START_LOOP_TEST(a_request_is_answered_by_what_is_wrong_with_it, 0, G_N_ELEMENTS(requests))
{
    Endorse__V1__Request request = ENDORSE__V1__REQUEST__INIT;
    Endorse__V1__FeePaid fee = ENDORSE__V1__FEE_PAID__INIT;
    struct wf_bus *bus = fake_bus_create(world.network, WF_GATEWAY, 0);
    struct wf_frame frame;
    struct wf_bytes body;
    uint8_t packed[64];
    ck_assert(!wf_store_beat(world.anchor, "endorse-audit.0",
                             wf_bytes_of("{\"store\":{\"over\":[\"P2\",7,\"P3\"]}}"), NULL));
    fee.payment_id = fee.currency = "USD";
    fee.kind = ENDORSE__V1__FEE_KIND__FEE_PROCESSING;
    fee.amount_minor = 100;
    fee.paid_on = "2026-01-01";
    request.payload = (ProtobufCBinaryData){protobuf_c_message_pack(&fee.base, packed), packed};
    request.from = OR(requests[_i].from, "gateway");
    request.actor = OR(requests[_i].actor, "portal/P1");
    request.key = OR(requests[_i].key, "k");
    request.dry_key = OR(requests[_i].dry_key, "");
    request.traceparent = OR(requests[_i].trace, "");
    request.to = OR(requests[_i].to, "intake/application/MA-1");
    request.type = OR(requests[_i].type, wf_message_row(WF_MESSAGE_FEE_PAID)->type);
    wf_prelude_append(&told, WF_KIND_REQUEST);
    wf_pack(&request.base, &told);
    ck_assert(!wf_bus_send(bus, WF_INTAKE, 0, wf_buffer_bytes(&told), NULL));
    for (unsigned i = 0; i < 5; i++)
        toy_world_turn(&world, 1);
    ck_assert(wf_bus_receive(bus, &frame));
    ck_assert_int_eq(wf_prelude_read(frame.bytes, &body), WF_KIND_REPLY);
    const Endorse__V1__Reply *reply =
        (const void *)wf_unpack(&endorse__v1__reply__descriptor, body, &arena);
    enum wf_reply expected = requests[_i].reply;
    ck_assert_str_eq(reply->text, requests[_i].text);
    ck_assert_int_eq(reply->status, expected);
    ck_assert_int_eq(reply->retry_after_ms, expected == WF_REPLY_BUSY ? WF_BUSY_MS : 0);
    ck_assert_uint_eq(COUNT(BUSY), expected == WF_REPLY_BUSY);
    ck_assert_uint_eq(COUNT(DENIED), expected == WF_REPLY_DENIED);
    ck_assert_uint_eq(COUNT(INVALID), expected == WF_REPLY_INVALID);
    wf_bus_destroy(&bus);
}
END_TEST

/* ---- starting ---- */

static const struct wf_store_ops *sound;
static int calls_left;

#define FAILING(name, parameters, ...)                                                             \
    static int failing_##name parameters                                                           \
    {                                                                                              \
        return calls_left-- ? sound->name(__VA_ARGS__, e) : wf_fail(e, WF_AGAIN, "gone");          \
    }
FAILING(clock_offset, (struct wf_store * s, wf_time *t, struct wf_error *e), s, t)
FAILING(rows, (struct wf_store * s, const char *k, wf_store_beat_f *f, void *c, struct wf_error *e),
        s, k, f, c)
FAILING(outbox,
        (struct wf_store * s, unsigned p, wf_store_outbox_f *f, void *c, struct wf_error *e), s, p,
        f, c)
FAILING(dead, (struct wf_store * s, unsigned p, wf_store_dead_f *f, void *c, struct wf_error *e), s,
        p, f, c)
FAILING(timers,
        (struct wf_store * s, unsigned p, wf_time t, size_t n, wf_store_timer_f *f, void *c,
         struct wf_error *e),
        s, p, t, n, f, c)

START_TEST(a_start_fails_with_any_of_its_reads)
{
    struct wf_store_ops failing = *(sound = intake->store->ops);
    failing.clock_offset = failing_clock_offset;
    failing.rows = failing_rows;
    failing.outbox = failing_outbox;
    failing.dead = failing_dead;
    failing.timers = failing_timers;
    intake->store->ops = &failing;
    for (int good = 0; good < 10; good++) {
        calls_left = good;
        int result = wf_resume_all(intake->worker, &(struct wf_error){0});
        ck_assert_msg(result == -1 && calls_left == -1, "after %d good reads", good);
    }
    intake->store->ops = sound;
}
END_TEST

START_TEST(many_dead_letters_of_one_partition_are_counted_and_listed_after_a_start)
{
    enum { LETTERS = 70 };
    struct toy_program *asker = toy_world_add(&world, &toy_asker, NULL, 0);
    Endorse__V1__DeadList wanted = ENDORSE__V1__DEAD_LIST__INIT;
    struct toy_answer answer = {0};
    wf_time first = world.clock.wall_now;
    for (unsigned i = 0, parked = 0; parked < LETTERS; i++) {
        g_autofree char *id = g_strdup_printf("MA-%u", i);
        if (wf_partition(id) == 0) {
            ck_assert_int_eq(toy_pay_now(&world, intake, id, id, TOY_AMOUNT_BREAKS), WF_REPLY_OK);
            parked++;
        }
    }
    toy_world_kill(intake);
    toy_world_start(&world, intake);
    ck_assert_uint_eq(intake->worker->dead_count, LETTERS);
    ck_assert_uint_eq(intake->worker->parked_count, LETTERS);
    ck_assert_int_eq(intake->worker->stuck_since, first);
    wanted.limit = LETTERS;
    toy_ask(&world, asker, WF_MESSAGE_DEAD_LIST, "intake", "", &wanted.base, &answer);
    const Endorse__V1__DeadPage *page = (const void *)wf_unpack(
        &endorse__v1__dead_page__descriptor, wf_buffer_bytes(&answer.payload), &arena);
    ck_assert_uint_eq(page->n_letters, LETTERS);
    wf_buffer_fini(&answer.payload);
}
END_TEST

/* ---- a personal text that cannot be sealed ---- */

static bool is_key_damaged;

static int seal_text(void *service, const struct wf_event_meta *meta,
                     const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                     struct wf_error *error)
{
    (void)service, (void)meta, (void)message, (void)text;
    wf_buffer_text(sealed, "sealed:");
    return is_key_damaged ? wf_fail(error, WF_BROKEN, "the key does not open") : 0;
}

static void take_reply(void *context, const struct wf_outcome *outcome)
{
    *(enum wf_reply *)context = outcome->reply;
}

static enum wf_reply pay_with_a_reference(void)
{
    Endorse__V1__FeePaid fee = ENDORSE__V1__FEE_PAID__INIT;
    enum wf_reply reply = 0;
    fee.payment_id = "payment-1";
    fee.kind = ENDORSE__V1__FEE_KIND__FEE_PROCESSING;
    fee.amount_minor = 100;
    fee.currency = "USD";
    fee.paid_on = "2026-01-01";
    fee.reference = "check of Ann Example";
    wf_buffer_clear(&told);
    wf_pack(&fee.base, &told);
    struct wf_act act = {.message = WF_MESSAGE_FEE_PAID,
                         .to = wf_address_make(WF_INTAKE, "application", "MA-1"),
                         .actor = "portal/P1",
                         .key = "k",
                         .message_id = "k",
                         .payload = wf_buffer_bytes(&told),
                         .done = take_reply,
                         .context = &reply};
    ck_assert(wf_worker_submit(intake->worker, &act));
    for (unsigned i = 0; i < 1000 && !reply; i++)
        toy_world_turn(&world, 1);
    return reply;
}

START_TEST(a_text_that_cannot_be_sealed_stays_with_its_sender)
{
    domain.seal_text = seal_text;
    is_key_damaged = true;
    forget_log();
    ck_assert_int_eq(pay_with_a_reference(), WF_REPLY_BUSY);
    ck_assert_uint_eq(intake->worker->dead_count + intake->worker->parked_count, 0);
    ck_assert_int_ne(intake->worker->conditions[WF_CONDITION_RECORD_LOST].since, 0);
    assert_logged("PARKED aggregate=application/MA-1 cause=the key does not open;*");
    is_key_damaged = false;
    ck_assert_int_eq(pay_with_a_reference(), WF_REPLY_OK);
}
END_TEST

/* ---- frames of other programs ---- */

static void send_frame(enum wf_frame_kind kind, const ProtobufCMessage *message)
{
    struct wf_bus *bus = fake_bus_create(world.network, WF_REFERENCE, 0);
    wf_buffer_clear(&told);
    wf_prelude_append(&told, kind);
    if (message)
        wf_pack(message, &told);
    else
        wf_buffer_text(&told, "\xff");
    ck_assert(!wf_bus_send(bus, WF_INTAKE, 0, wf_buffer_bytes(&told), NULL));
    for (unsigned i = 0; i < 5; i++)
        toy_world_turn(&world, 1);
    wf_bus_destroy(&bus);
}

START_TEST(an_unreadable_frame_is_counted)
{
    send_frame(WF_KIND_ENVELOPE, NULL);
    send_frame(WF_KIND_REQUEST, NULL);
    send_frame(WF_KIND_REPLY, NULL);
    ck_assert_uint_eq(COUNT(FRAMES_BAD), 3);
    assert_logged("FRAME-BAD why=envelope total=1;");
    toy_world_turn(&world, intake->worker->next_bad_log - world.clock.monotonic_now);
    send_frame(WF_KIND_REPLY, NULL);
    assert_logged("FRAME-BAD why=kind total=4;");
}
END_TEST

#define IN(member) offsetof(Endorse__V1__Envelope, member)
#define UNKNOWN "type is unknown"

/* An envelope with this text becomes a dead letter, or a bad frame if there is no cause. */
static const struct {
    size_t member;
    const char *text, *cause;
    bool is_confidential;
} envelopes[] = {
    {IN(from), "reference", NULL, false},
    {IN(to), "intake", NULL, false},
    {IN(to), "exam/portal/P1", NULL, false},
    {IN(message_id), LONGEST "a", NULL, false},
    {IN(causation_id), LONGEST "a", NULL, false},
    {IN(correlation_id), LONGEST "a", NULL, false},
    {IN(traceparent), LONGEST "a", NULL, false},
    {IN(type), LONGEST LONGEST "a", NULL, false},
    {IN(type), LONGEST LONGEST, UNKNOWN, false},
    {IN(type), "endorse.ops.show.v1", "type is not handled here", false},
    {IN(type), "org.endorse.application.fee.paid.v1", "sender is not allowed", false},
    {IN(type), "endorse.rating.reported.v1", "type is for another kind of aggregate", false},
    {IN(type), "a.exam.b", UNKNOWN, true},
    {IN(type), "a.paper.b", UNKNOWN, true},
    {IN(type), "a.reader.b", UNKNOWN, true},
    {IN(from), "exam/a/1", UNKNOWN, true},
    {IN(from), "desk/a/1", UNKNOWN, true},
    {IN(from), "intake/paper/1", UNKNOWN, true},
    {IN(from), "intake/reader/1", UNKNOWN, true},
};

START_LOOP_TEST(a_stray_envelope_is_dropped_or_buried_with_its_cause, 0, G_N_ELEMENTS(envelopes))
{
    Endorse__V1__Envelope envelope = ENDORSE__V1__ENVELOPE__INIT;
    g_autoptr(GArray) letters = g_array_new(FALSE, FALSE, sizeof(struct wf_letter));
    envelope.from = "reference/ratings/MA-1";
    envelope.to = "intake/portal/P1";
    envelope.type = "a.b";
    envelope.incarnation = envelope.sequence = 1;
    envelope.message_id = envelope.causation_id = envelope.correlation_id = envelope.traceparent =
        LONGEST;
    G_STRUCT_MEMBER(const char *, &envelope, envelopes[_i].member) = envelopes[_i].text;
    send_frame(WF_KIND_ENVELOPE, &envelope.base);
    ck_assert(!wf_letters_all(intake->worker, letters, NULL));
    ck_assert_uint_eq(COUNT(FRAMES_BAD), !envelopes[_i].cause);
    struct wf_letter letter =
        letters->len ? g_array_index(letters, struct wf_letter, 0) : (struct wf_letter){0};
    ck_assert_pstr_eq(letter.cause, envelopes[_i].cause);
    ck_assert_int_eq(letter.is_confidential, envelopes[_i].is_confidential);
    assert_logged(letter.cause ? "PARKED aggregate=portal/P1 type=* dead=??* cause=??*;"
                               : "FRAME-BAD why=* total=1;");
}
END_TEST

/* ---- deadlines ---- */

static struct wf_verdict verdict;
static unsigned steps;

static struct wf_verdict step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    (void)policy, (void)before, (void)event, (void)now, (void)after, (void)effects;
    steps++;
    return verdict;
}

START_LOOP_TEST(a_deadline_that_is_not_applied_comes_again_in_a_minute, 0, 3)
{
    static struct wf_machine machine;
    static struct wf_handler handlers[4];
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-1", "k", 100), WF_REPLY_OK);
    toy_world_kill(intake);
    domain.handlers = memcpy(handlers, toy_intake.handlers, sizeof handlers);
    machine = *handlers[0].machine;
    machine.step = step;
    handlers[0].machine = handlers[1].machine = &machine;
    verdict = (struct wf_verdict[]){wf_ignored(), wf_refused(1), wf_later(5)}[_i];
    steps = 0;
    toy_world_turn(&world, WF_HOUR);
    toy_world_start(&world, intake);
    for (unsigned second = 0; second < 130; second++) {
        toy_world_turn(&world, WF_SECOND);
        ck_assert_uint_eq(steps, 1 + second / 60);
    }
}
END_TEST

/* ---- limits ---- */

static int take_commits(struct wf_store *store, struct wf_commit *commits, size_t count,
                        struct wf_error *error)
{
    (void)store, (void)error;
    ck_assert_uint_eq(count, 1);
    commits->result = WF_COMMIT_OK;
    return 0;
}

START_LOOP_TEST(each_list_of_a_commit_has_the_same_limit, 0, 5)
{
    static struct wf_field fields[WF_COMMIT_ROWS_MAX + 1];
    static struct wf_index indexes[WF_COMMIT_ROWS_MAX + 1];
    struct wf_store store = {.ops = &(struct wf_store_ops){.commit = take_commits}};
    struct wf_commit commits[2];
    for (size_t i = 0; i <= WF_COMMIT_ROWS_MAX; i++)
        fields[i].name = indexes[i].name = wf_bytes_of("a");
    for (size_t i = 0; i < 2; i++) {
        struct wf_commit *one = &commits[i];
        size_t *counts[] = {&one->put_count, &one->drop_count, &one->outgoing_count,
                            &one->trim_count, &one->index_count};
        *one = (struct wf_commit){.puts = fields, .indexes = indexes};
        *counts[_i] = WF_COMMIT_ROWS_MAX + 1 - i;
    }
    ck_assert(!wf_store_queue(&store, commits, 2) && !wf_store_commit(&store, commits, 2, NULL));
    ck_assert(commits[0].result == WF_COMMIT_BROKEN && commits[1].result == WF_COMMIT_OK);
}
END_TEST

START_TEST(an_act_with_too_long_a_name_is_not_taken)
{
    for (int i = 0; i < 4; i++) {
        static const char name[] = LONGEST "a";
        struct wf_act act = {.message = WF_MESSAGE_FEE_PAID,
                             .actor = &name[i != 1],
                             .key = &name[i != 2],
                             .message_id = &name[i != 3]};
        ck_assert_int_eq(wf_worker_submit(intake->worker, &act), i == 0);
    }
}
END_TEST

START_TEST(a_pool_formats_texts_of_any_length)
{
    for (int length = 250; length < 260; length++)
        ck_assert_uint_eq(strlen(wf_pool_format(&intake->worker->pool, "%*s", length, "")),
                          (size_t)length);
}
END_TEST

/* ---- conditions (SPEC 8) ---- */

static bool holds_at(wf_time monotonic, enum wf_condition condition)
{
    intake->worker->business += monotonic - intake->worker->monotonic;
    intake->worker->monotonic = monotonic;
    ck_assert(!wf_watch_turn(intake->worker, NULL));
    return intake->worker->conditions[condition].since != 0;
}

START_LOOP_TEST(crowded_doors_are_told_after_ten_seconds_unless_there_is_another_cause, 0, 5)
{
    struct wf_worker *worker = intake->worker;
    wf_time start = worker->crowded_at = worker->monotonic + 1;
    worker->is_store_lost = _i == 1;
    worker->is_draining = _i == 2;
    worker->is_stopping = _i == 3;
    worker->full_until = start + (_i == 4);
    ck_assert(!holds_at(start, WF_CONDITION_EVENTS_REFUSED));
    worker->crowded_at = start + 9000;
    ck_assert(!holds_at(start + 9999, WF_CONDITION_EVENTS_REFUSED));
    ck_assert_int_eq(holds_at(start + 10000, WF_CONDITION_EVENTS_REFUSED), _i == 0);
    ck_assert(!holds_at(start + 12000, WF_CONDITION_EVENTS_REFUSED) && !worker->refusing_since);
    ck_assert(holds_at(worker->full_until + WF_MINUTE - 1, WF_CONDITION_STORE_FULL));
    ck_assert(!holds_at(worker->full_until + WF_MINUTE, WF_CONDITION_STORE_FULL));
}
END_TEST

START_LOOP_TEST(a_wait_is_counted_when_its_timeout_ends, 0, 2)
{
    static struct wf_watched watched = {.condition = WF_CONDITION_CLOCK_MOVED,
                                        .index = "waits",
                                        .noun = "cases",
                                        .timeout = 20 * WF_SECOND};
    wf_time start = intake->worker->monotonic, now = intake->worker->business;
    struct wf_index waits[] = {
        {WF_INDEX_ZSET_PUT, wf_bytes_of("waits"), wf_bytes_of("a"), .score = now},
        {WF_INDEX_ZSET_PUT, wf_bytes_of("waits"), wf_bytes_of("b"), .score = now + 1}};
    struct wf_commit commit = {"application", "MA-1", .indexes = waits, .index_count = 2};
    ck_assert(!wf_store_commit(world.anchor, &commit, 1, NULL));
    watched.is_number_secret = _i;
    domain.watched = &watched;
    domain.watched_count = 1;
    for (int second = 0; second <= 30; second++) {
        ck_assert_int_eq(holds_at(start + second * WF_SECOND, watched.condition), second >= 20);
        ck_assert_int_eq(intake->worker->conditions[watched.condition].count,
                         _i ? 0 : (second >= 20) + (second >= 30));
    }
}
END_TEST

START_TEST(the_age_of_a_refusal_outlasts_restarts_for_a_minute)
{
    wf_time since = world.clock.wall_now;
    wf_worker_condition(intake->worker, WF_CONDITION_STORE_FULL, "");
    for (int i = 0; i < 2; i++) {
        wf_worker_report(intake->worker);
        ck_assert(!wf_beat_turn(intake->worker, NULL));
        toy_world_kill(intake);
        toy_world_start(&world, intake);
    }
    toy_world_turn(&world, WF_MINUTE - 1);
    toy_world_turn(&world, 1);
    ck_assert_int_eq(intake->worker->conditions[WF_CONDITION_STORE_FULL].earlier, since);
    toy_world_turn(&world, 0);
    ck_assert_int_eq(intake->worker->conditions[WF_CONDITION_STORE_FULL].earlier, 0);
}
END_TEST

/* ---- cards (SPEC 11.1) ---- */

static const char *cards_after_burying(const char *from, const char *find)
{
    Endorse__V1__Envelope envelope = ENDORSE__V1__ENVELOPE__INIT;
    Endorse__V1__DeadCards wanted = ENDORSE__V1__DEAD_CARDS__INIT;
    struct toy_answer answer = {0};
    envelope.from = envelope.message_id = from;
    envelope.to = "intake/portal/P1";
    envelope.incarnation = envelope.sequence = 1;
    send_frame(WF_KIND_ENVELOPE, &envelope.base);
    wanted.find = find;
    toy_ask(&world, intake + 1, WF_MESSAGE_DEAD_CARDS, "intake", "", &wanted.base, &answer);
    wf_buffer_fini(&told);
    told = answer.payload;
    return wf_buffer_string(&told);
}

START_TEST(cards_count_confidential_letters_from_three_on_and_find_others_by_sender)
{
    (void)toy_world_add(&world, &toy_asker, NULL, 0);
    ck_assert(strstr(cards_after_burying("exam/a/1", ""), "\"letters\":[]"));
    ck_assert(strstr(cards_after_burying("exam/a/2", ""), "{\"2025-12-29\":0}"));
    ck_assert(strstr(cards_after_burying("exam/a/3", ""), "{\"2025-12-29\":3}"));
    ck_assert(strstr(cards_after_burying("renewal/a/4", "a/5"), "\"letters\":[]"));
    ck_assert(
        strstr(cards_after_burying("renewal/a/5", "a/5"), "\"cause\":\"stray\",\"behind\":0"));
}
END_TEST

/* ---- the queue of acts ---- */

static void take_nothing(void *context, const struct wf_outcome *outcome)
{
    (void)context, (void)outcome;
}

START_TEST(doors_are_busy_at_three_quarters_and_only_own_acts_pass_a_full_queue)
{
    struct wf_worker *worker = intake->worker;
    size_t *used[] = {&worker->act_count, &worker->act_bytes};
    const size_t max[] = {WF_ACTS_MAX, WF_ACT_BYTES_MAX};
    for (int i = 0; i < 2; i++) {
        *used[i] = max[i] / 4 * 3 - 1;
        ck_assert(!wf_worker_is_busy(worker));
        ++*used[i];
        ck_assert(wf_worker_is_busy(worker));
        *used[i] = max[i] - 1;
        ck_assert(toy_pay(intake, "MA-1", "k", 100, take_nothing, NULL));
        *used[i] = max[i];
        ck_assert(!toy_pay(intake, "MA-1", "k", 100, take_nothing, NULL));
        ck_assert(toy_pay(intake, "MA-1", "k", 100, NULL, NULL));
        *used[i] = 0;
    }
}
END_TEST

/* ---- the log ---- */

static int find_full(struct wf_store *store, struct wf_commit *commits, size_t count,
                     struct wf_error *error)
{
    (void)store, (void)error;
    while (count--)
        commits[count].result = WF_COMMIT_FULL;
    return 0;
}

START_TEST(a_full_store_is_logged_once_and_counted_each_time)
{
    static struct wf_store_ops full;
    full = *(sound = intake->store->ops);
    full.commit = find_full;
    full.send = NULL;
    intake->store->ops = &full;
    ck_assert(toy_pay(intake, "MA-1", "k", 100, take_nothing, NULL));
    ck_assert(toy_pay(intake, "MA-3", "k", 100, take_nothing, NULL));
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-2", "k", 100), WF_REPLY_BUSY);
    assert_logged("STORE-FULL retry_after_ms=5000;");
    ck_assert_uint_eq(COUNT(STORE_FULL), 3);
    ck_assert(wf_worker_is_busy(intake->worker));
    intake->worker->monotonic += WF_SECOND;
    ck_assert(!wf_worker_is_busy(intake->worker));
    intake->store->ops = sound;
}
END_TEST

START_TEST(a_gap_in_a_lane_and_a_stop_are_logged)
{
    Endorse__V1__Envelope envelope = ENDORSE__V1__ENVELOPE__INIT;
    envelope.from = "reference/ratings/MA-1";
    envelope.to = "intake/application/MA-1";
    envelope.type = "endorse.rating.reported.v1";
    envelope.incarnation = 1;
    envelope.sequence = 3;
    send_frame(WF_KIND_ENVELOPE, &envelope.base);
    assert_logged(
        "LANE-GAP from=reference/ratings/MA-1 to=application/MA-1 incarnation=1 sequence=3;");
    wf_worker_stop(intake->worker);
    ck_assert(!wf_worker_run(intake->worker, &(struct wf_error){0}));
    assert_logged("DRAIN acts=0;");
}
END_TEST

static int reload(void *service, struct wf_error *error)
{
    (void)service;
    return calls_left-- > 0 ? wf_fail(error, WF_CONFIG, "a typo") : 0;
}

START_TEST(reloads_are_logged_and_a_refusal_dates_from_the_first)
{
    struct wf_worker *worker = intake->worker;
    struct toy_program *asker = toy_world_add(&world, &toy_asker, NULL, 0);
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    struct toy_answer answer = {0};
    wf_time first = world.clock.wall_now;
    domain.reload = reload;
    calls_left = 2;
    for (int i = 0; i < 2; i++) {
        ck_assert(wf_worker_reload(worker, &(struct wf_error){0}));
        assert_logged("RELOAD-REFUSED text=a typo;");
        ck_assert(worker->refused_at == first && !worker->next_beat);
        toy_world_turn(&world, 1);
    }
    toy_ask(&world, asker, WF_MESSAGE_RELOAD, "intake", "k", &empty.base, &answer);
    assert_logged("OPERATOR actor=operator/* type=*reload*;RELOAD digest=none;");
    ck_assert(COUNT(RELOADS_REFUSED) == 2 && COUNT(RELOADS) == 1);
    ck_assert(!worker->rules_error[0] && worker->rules_since > first);
    wf_buffer_fini(&answer.payload);
}
END_TEST

TEST_MAIN("edges", .before_each = open_world, .after_each = close_world, .timeout = 60);
