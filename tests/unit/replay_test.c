/* links: wf_toy wf_kit */
/* SPEC 9: rules are read anew while all runs, and the journal is decided again under them or under others.  The
 * toy's rule is a number: the highest fee that is taken. */
#include "check_main.h"
#include "toy_asker.h"
#include "toy_machines.h"

#include "wf_arena.h"
#include "wf_config.h"
#include "wf_worker_state.h"

#include "endorse/v1/archive.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { REASON_TOO_MUCH = 1, SLICE_STEPS = 64 };

/* What the service holds; the machine gets it as policy. */
struct ruled {
    const long *max;
};
static const char *configured_folder; /* "150": so much is the most; other words are a mistake */
static bool is_core_changed;
static char digest[32];

static int rules_open(const struct wf_config *config, const char *folder, void **rules,
                      struct wf_error *error)
{
    char *end = NULL;
    const char *text = folder ? folder : configured_folder;
    long max = strtol(text, &end, 10);
    (void)config;
    *rules = NULL;
    if (*end)
        return wf_fail(error, WF_CONFIG, "toy.conf:1: \"%s\" is no number", text);
    long *made = malloc(sizeof *made);
    ck_assert_ptr_nonnull(made);
    *made = max;
    *rules = made;
    return 0;
}

static void use_rules(void *service, const void *book)
{
    ((struct ruled *)service)->max = book;
}

static const char *rules_digest(const void *max)
{
    (void)snprintf(digest, sizeof digest, "most-%ld", *(const long *)max);
    return digest;
}

static int open_ruled(struct wf_worker *worker, void **service, struct wf_error *error)
{
    struct ruled *ruled = calloc(1, sizeof *ruled);
    (void)worker;
    ck_assert_ptr_nonnull(ruled);
    *service = ruled;
    (void)error;
    return 0;
}

static void close_ruled(void **service)
{
    struct ruled *ruled = *service;
    free(ruled);
    *service = NULL;
}

static const void *policy(void *service)
{
    return service;
}

static struct wf_verdict step(const void *rules, const void *before, const void *event, wf_time now,
                              void *after, void *effects)
{
    const struct toy_event *told = event;
    bool is_fee = told->meta.message == WF_MESSAGE_FEE_PAID;
    if (is_fee && told->amount > *((const struct ruled *)rules)->max)
        return wf_refused(REASON_TOO_MUCH);
    if (is_fee && is_core_changed && told->amount == 77)
        return wf_refused(REASON_TOO_MUCH);
    struct wf_verdict verdict = toy_application.step(NULL, before, event, now, after, effects);
    if (told->meta.message == WF_TICK && now - told->meta.happened >= WF_DAY)
        ((struct toy_state *)after)->ticked += 700; /* The state shows that it met an outage. */
    return verdict;
}

static void show(const void *state, struct wf_buffer *json)
{
    const struct toy_state *toy = state;
    wf_buffer_format(json, "{\"paid\":%u,\"ticked\":%u,\"association\":\"MassAIMH\"}", toy->paid,
                     toy->ticked);
}

static unsigned reads, wet_plans;

static int counted_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    reads++;
    return toy_application.read(fields, state, error);
}

static int counted_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    wet_plans += !wf_plan_is_dry(plan);
    return toy_application.plan(service, before, event, verdict, after, effects, plan, error);
}

static struct wf_machine machine;
static struct wf_handler handlers[8];
static struct wf_domain domain;
static const struct wf_rules rules = {.open = rules_open, .digest = rules_digest};

static void make_domain(void)
{
    machine = toy_application;
    machine.is_ruled = true;
    machine.step = step;
    machine.show = show;
    machine.read = counted_read;
    machine.plan = counted_plan;
    domain = toy_intake;
    memcpy(handlers, toy_intake.handlers, toy_intake.handler_count * sizeof *handlers);
    for (size_t i = 0; i < toy_intake.handler_count; i++) {
        if (handlers[i].machine == &toy_application)
            handlers[i].machine = &machine;
    }
    domain.handlers = handlers;
    domain.open = open_ruled;
    domain.close = close_ruled;
    domain.policy = policy;
    domain.use_rules = use_rules;
    domain.rules = &rules;
    configured_folder = "1000";
    is_core_changed = false;
}

static struct toy_world world;
static struct toy_program *intake, *asker;
static struct wf_arena arena;
static struct toy_answer answer;

static void open_world(void)
{
    make_domain();
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &domain, NULL, 0);
    (void)toy_world_add(&world, &toy_reference, NULL, 0);
    (void)toy_world_add(&world, &toy_courier, NULL, 0);
    asker = toy_world_add(&world, &toy_asker, NULL, 0);
    wf_arena_init(&arena, 1 << 20);
}

static void close_world(void)
{
    toy_world_close(&world);
    wf_arena_fini(&arena);
    wf_buffer_fini(&answer.payload);
}

static enum wf_reply pay(const char *id, const char *key, int64_t amount)
{
    return toy_pay_now(&world, intake, id, key, amount);
}

/* ---- reading anew ---- */

static void ask_reload(const char *folder)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    configured_folder = folder;
    toy_ask(&world, asker, WF_MESSAGE_RELOAD, "intake", "", &empty.base, &answer);
}

static const char *row(void)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    toy_ask(&world, asker, WF_MESSAGE_STATUS, "intake", "", &empty.base, &answer);
    wf_arena_clear(&arena);
    const Endorse__V1__WorkerStatus *status = (const void *)wf_unpack(
        &endorse__v1__worker_status__descriptor, wf_buffer_bytes(&answer.payload), &arena);
    ck_assert_ptr_nonnull(status);
    return status->row_json;
}

START_TEST(rules_with_a_mistake_leave_the_old_ones_in_force_until_they_are_repaired)
{
    ck_assert_int_eq(pay("MA-1", "e1", 900), WF_REPLY_OK);
    ask_reload("nine \"hundred\"");
    ck_assert_int_eq(answer.reply, WF_REPLY_REFUSED);
    ck_assert_ptr_nonnull(strstr(answer.text, "toy.conf:1: "));
    ck_assert_ptr_nonnull(strstr(row(), "\"digest\":\"most-1000\""));
    ck_assert_ptr_nonnull(strstr(row(), "\"error\":\"toy.conf:1: "));
    ck_assert_int_eq(pay("MA-1", "e2", 900), WF_REPLY_OK);
    ask_reload("500");
    ck_assert_int_eq(answer.reply, WF_REPLY_OK);
    ck_assert_ptr_nonnull(strstr(row(), "\"digest\":\"most-500\""));
    ck_assert_ptr_nonnull(strstr(row(), "\"error\":\"\""));
    ck_assert_int_eq(pay("MA-1", "e3", 900), WF_REPLY_REFUSED);
    ck_assert_int_eq(pay("MA-1", "e1", 900), WF_REPLY_DUPLICATE); /* decided then, and for good */
}
END_TEST

START_TEST(a_program_without_rules_has_nothing_to_reload_and_nothing_to_replay)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    toy_ask(&world, asker, WF_MESSAGE_RELOAD, "reference", "", &empty.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_OK);
    wanted.folder = "5";
    toy_ask(&world, asker, WF_MESSAGE_REPLAY, "reference", "", &wanted.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_INVALID);
}
END_TEST

/* ---- deciding again ---- */

struct replayed {
    unsigned pages, lines, disagreeing, ends;
    uint64_t read, max_at_once;
    char first[400]; /* of the first line that is told: was and now */
    char last[400];
};

static void take_page(const Endorse__V1__ReplayPage *page, struct replayed *all)
{
    all->pages++;
    all->max_at_once =
        page->lines - all->read > all->max_at_once ? page->lines - all->read : all->max_at_once;
    all->read = page->lines;
    for (size_t i = 0; i < page->n_told; i++) {
        const Endorse__V1__ReplayedLine *line = page->told[i];
        (void)snprintf(all->last, sizeof all->last, "%s: %s, %s", line->aggregate, line->was,
                       line->now);
        if (!all->lines++)
            memcpy(all->first, all->last, sizeof all->first);
        all->disagreeing += !line->agrees;
        all->ends += line->version == 0;
    }
}

/* One slice; the session of the next, empty at the end. */
static const char *slice(const char *session, const char *folder, const char *id,
                         struct replayed *all)
{
    static char next[33];
    char current[33];
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    (void)snprintf(current, sizeof current, "%s", session);
    wanted.session = current;
    wanted.folder = folder;
    if (id[0]) {
        wanted.kind = "application";
        wanted.id = id;
    }
    toy_ask(&world, asker, WF_MESSAGE_REPLAY, "intake", "", &wanted.base, &answer);
    next[0] = '\0';
    if (answer.reply != WF_REPLY_OK)
        return next;
    wf_arena_clear(&arena);
    const Endorse__V1__ReplayPage *page = (const void *)wf_unpack(
        &endorse__v1__replay_page__descriptor, wf_buffer_bytes(&answer.payload), &arena);
    ck_assert_ptr_nonnull(page);
    (void)snprintf(next, sizeof next, "%s", page->session);
    take_page(page, all);
    return next;
}

static struct replayed replay(const char *folder, const char *id)
{
    struct replayed all = {0};
    const char *session = "";
    do {
        session = slice(session, folder, id, &all);
        ck_assert_int_eq(answer.reply, WF_REPLY_OK);
    } while (session[0]);
    return all;
}

static void pay_some(void)
{
    ck_assert_int_eq(pay("MA-1", "e1", 100), WF_REPLY_OK);
    ck_assert_int_eq(pay("MA-1", "e2", 800), WF_REPLY_OK);
    ck_assert_int_eq(pay("MA-2", "e3", 77), WF_REPLY_OK);
    ck_assert_int_eq(pay("MA-2", "e4", TOY_AMOUNT_REFUSED), WF_REPLY_REFUSED);
    ck_assert(toy_world_settle(&world, 60000));
    for (unsigned i = 0; i < 80; i++)
        toy_world_turn(&world, WF_MINUTE); /* their deadlines come */
    ck_assert(toy_world_settle(&world, 60000));
}

START_TEST(the_journal_decided_again_agrees_with_itself)
{
    pay_some();
    struct replayed all = replay("", "MA-1");
    ck_assert_uint_ge(all.lines, 5); /* two fees, two reports, a deadline */
    ck_assert_uint_eq(all.disagreeing, 0);
    all = replay("", "MA-2");
    ck_assert_uint_eq(all.disagreeing, 0);
}
END_TEST

START_TEST(a_changed_core_is_told)
{
    pay_some();
    is_core_changed = true;
    struct replayed all = replay("", "MA-2");
    ck_assert_uint_ge(all.disagreeing, 1);
    ck_assert_str_eq(all.first, "application/MA-2: applied, refused: thirteen");
    ck_assert_uint_eq(replay("", "MA-1").disagreeing, 0);
}
END_TEST

START_TEST(the_same_rules_change_nobodys_case)
{
    pay_some();
    struct replayed all = replay("1000", "");
    ck_assert_uint_eq(all.lines, 0);
    ck_assert_uint_ge(all.read, 8);
}
END_TEST

START_TEST(a_comparison_reads_a_state_once_for_each_way_and_its_plans_are_dry)
{
    enum { READS_AT_THE_END = 2 * 4 }; /* Two cases are each shown four times. */
    pay_some();
    reads = wet_plans = 0;
    struct replayed all = replay("1000", "");
    ck_assert_msg(reads <= 2 * all.read + READS_AT_THE_END && wet_plans == 0,
                  "%u reads, and %u plans that are not dry", reads, wet_plans);
}
END_TEST

START_TEST(other_rules_tell_whose_decision_would_change_and_what_would_be_today)
{
    pay_some();
    struct replayed all = replay("500", "");
    ck_assert_uint_eq(all.lines, 2);
    ck_assert_str_eq(all.first, "application/MA-1: applied, refused: thirteen");
    ck_assert_uint_eq(all.ends, 1);
    ck_assert_ptr_nonnull(strstr(all.last, "\"paid\":2"));
    ck_assert_ptr_nonnull(strstr(all.last, "\"paid\":1"));
    ck_assert_int_eq(pay("MA-1", "e9", 900), WF_REPLY_OK); /* those in force were never touched */
    all = replay("500", "MA-1");
    ck_assert_uint_ge(all.disagreeing, 1);
}
END_TEST

START_TEST(deadlines_come_by_the_rules_of_their_own_way)
{
    pay_some();
    struct replayed all = replay("50", ""); /* nobody would have paid, so nobody would wait */
    ck_assert_ptr_nonnull(strstr(all.last, "\"ticked\":1"));
    ck_assert_uint_eq(all.ends, 2);
}
END_TEST

START_TEST(a_replay_comes_in_slices_and_the_program_goes_on_between_them)
{
    char key[16];
    for (unsigned i = 0; i < 300; i++) {
        (void)snprintf(key, sizeof key, "k%u", i);
        ck_assert_int_eq(pay("MA-1", key, 100), WF_REPLY_OK);
    }
    ck_assert(toy_world_settle(&world, 60000));
    struct replayed all = {0};
    char session[33];
    (void)snprintf(session, sizeof session, "%s", slice("", "50", "", &all));
    ck_assert_str_ne(session, "");
    ck_assert_int_eq(pay("MA-2", "between", 100), WF_REPLY_OK);
    while (session[0])
        (void)snprintf(session, sizeof session, "%s", slice(session, "50", "", &all));
    ck_assert_uint_ge(all.pages, 10);
    ck_assert_uint_le(all.max_at_once, 1000);
    ck_assert_uint_ge(all.read, 600);
    all = (struct replayed){0};
    (void)snprintf(session, sizeof session, "%s", slice("", "", "MA-1", &all));
    while (session[0])
        (void)snprintf(session, sizeof session, "%s", slice(session, "", "MA-1", &all));
    ck_assert_uint_ge(all.pages, 600 / SLICE_STEPS);
    ck_assert_uint_eq(all.disagreeing, 0);
}
END_TEST

START_TEST(one_replay_at_a_time_and_one_that_nobody_asks_for_is_given_up)
{
    char key[16];
    struct replayed all = {0};
    for (unsigned i = 0; i < 100; i++) {
        (void)snprintf(key, sizeof key, "k%u", i);
        ck_assert_int_eq(pay("MA-1", key, 100), WF_REPLY_OK);
    }
    char session[33];
    (void)snprintf(session, sizeof session, "%s", slice("", "50", "", &all));
    ck_assert_str_ne(session, "");
    (void)slice("", "60", "", &all);
    ck_assert_int_eq(answer.reply, WF_REPLY_BUSY);
    for (unsigned i = 0; i < 31; i++)
        toy_world_turn(&world, WF_SECOND);
    (void)slice("", "60", "", &all);
    ck_assert_int_eq(answer.reply, WF_REPLY_OK);
    (void)slice(session, "50", "", &all);
    ck_assert_int_eq(answer.reply, WF_REPLY_NOT_FOUND);
}
END_TEST

START_TEST(what_cannot_be_replayed_is_refused)
{
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    toy_ask(&world, asker, WF_MESSAGE_REPLAY, "intake", "", &wanted.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_INVALID); /* neither an aggregate nor other rules */
    wanted.folder = "many";
    toy_ask(&world, asker, WF_MESSAGE_REPLAY, "intake", "", &wanted.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_INVALID);
    ck_assert_ptr_nonnull(strstr(answer.text, "toy.conf:1: "));
    wanted.kind = "paper";
    wanted.id = "MA-1";
    toy_ask(&world, asker, WF_MESSAGE_REPLAY, "intake", "", &wanted.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_INVALID);
    wanted.kind = "application";
    wanted.id = "no id!";
    toy_ask(&world, asker, WF_MESSAGE_REPLAY, "intake", "", &wanted.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_INVALID);
}
END_TEST

START_TEST(a_deadline_comes_that_only_the_other_rules_would_have_set)
{
    wf_time due = world.clock.wall_now + WF_HOUR;
    ck_assert_int_eq(pay("MA-1", "e1", 2000), WF_REPLY_REFUSED);
    struct replayed all = replay("2000", "");
    ck_assert_ptr_null(strstr(all.last, "\"ticked\":1"));
    toy_world_turn(&world, due - world.clock.wall_now);
    all = replay("2000", "");
    ck_assert_ptr_nonnull(strstr(all.last, "\"paid\":1,\"ticked\":1"));
    toy_world_turn(&world, WF_HOUR);
    ck_assert_int_eq(pay("MA-1", "e2", 2000), WF_REPLY_REFUSED);
    toy_world_turn(&world, WF_HOUR);
    all = replay("2000", "");
    ck_assert_ptr_nonnull(strstr(all.last, "\"paid\":2,\"ticked\":2"));
}
END_TEST

START_TEST(a_deadline_that_fired_late_is_as_late_on_both_ways)
{
    ck_assert_int_eq(pay("MA-1", "e1", 100), WF_REPLY_OK);
    ck_assert_int_eq(pay("MA-1", "e2", 2000), WF_REPLY_REFUSED);
    toy_world_turn(&world, 3 * WF_DAY);
    ck_assert(toy_world_settle(&world, 60000));
    struct replayed all = replay("2000", "");
    ck_assert_msg(strstr(all.last, "\"paid\":2,\"ticked\":701"), "%s", all.last);
    ck_assert_uint_eq(replay("1000", "").ends, 0);
}
END_TEST

static const void *ask(enum wf_message message, const ProtobufCMessage *wanted,
                       const ProtobufCMessageDescriptor *type)
{
    toy_ask(&world, asker, message, "intake", "", wanted, &answer);
    ck_assert_msg(answer.reply == WF_REPLY_OK, "%s", answer.text);
    return wf_unpack(type, wf_buffer_bytes(&answer.payload), &arena);
}

/* The version of each row, and the problem that it has. */
static const char *rows_of(const char *id, const char *folder, const char *association)
{
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    g_autoptr(GString) rows = g_string_new("");
    wanted.kind = id[0] ? "application" : "";
    wanted.id = id;
    wanted.folder = folder;
    wanted.association = association;
    do {
        const Endorse__V1__ReplayPage *page =
            ask(WF_MESSAGE_REPLAY, &wanted.base, &endorse__v1__replay_page__descriptor);
        for (size_t i = 0; i < page->n_told; i++)
            g_string_append_printf(rows, "%s%u%s", rows->len ? " " : "",
                                   (unsigned)page->told[i]->version, page->told[i]->problem);
        wanted.session = page->session;
    } while (wanted.session[0]);
    return g_intern_string(rows->str);
}

START_TEST(a_case_belongs_to_the_association_in_its_state_or_in_its_id)
{
    g_autofree char *longest = g_strnfill(WF_ID_MAX, 'a');
    ck_assert_int_eq(pay("Other~1", "e1", 100), WF_REPLY_OK);
    ck_assert_str_eq(rows_of("", "50", "MassAIMH"), "1 0");
    ck_assert_str_eq(rows_of("", "50", "Other"), "1 0");
    ck_assert_str_eq(rows_of("", "50", "Othe"), "");
    ck_assert_str_eq(rows_of("", "50", "Third"), "");
    ck_assert_str_eq(rows_of("", "50", longest), "");
}
END_TEST

/* ---- lines that have left the store ---- */

/* Each of four lines is in the [s]tore, [p]roved or [u]nproved in the copy, in [b]oth, or lost. */
static const struct history {
    const char *places, *story, *explained, *compared, *trial;
    int refusal;
} histories[] =
    {
        {"pbss", "1 2 3 4", "1 2 3 4", "", "\"repaired\":true", 0},
        {"upus", "1 2 3 4", "1 2 3 4", "", "\"repaired\":true", 0},
        {"ppuu", "1 2 3 4", "1 2 3 4", "", "\"repaired\":true", 0},
        {"-pps", "1(1) 2 3 4", "1missing 2 3 4", "1missing 0gaps", "journal-broken", 0},
        {"p--s", "1 2(2) 4", "1 2missing 4", "2missing 0gaps", "journal-broken", 0},
        {"pu-s", "1 2(2) 4", "1 2 2missing 4", "2missing 0gaps", "journal-broken", 0},
        {"-u-p", "1(3) 4", "1missing 2 1missing 4", "1missing 1missing 0gaps", "journal-broken", 0},
        {"ppp-", "1 2 3 4(1)", "1 2 3 4missing", "4missing 0gaps", "journal-broken", 0},
        {"----", "1(4)", "1missing", "0gaps", "journal-broken", 0},
        {"ppss", "1(?) 3 4", NULL, NULL, "audit-away", WF_INVALID},
        {"ppss", "3 4", NULL, NULL, "journal-withheld", WF_DENIED},
},
  *history;
enum { LINES = 4, LINES_MS = 7 };
static struct wf_buffer lines[LINES];

static bool keep_line(void *count, uint64_t ms, uint64_t n, struct wf_bytes line)
{
    (void)ms, (void)n;
    wf_buffer_append(&lines[*(int *)count], line.data, line.length);
    return ++*(int *)count < LINES;
}

static int trimmed_journal(struct wf_store *store, unsigned partition, uint64_t ms,
                           wf_store_journal_f *each, void *context, struct wf_error *error)
{
    (void)store, (void)ms, (void)error;
    for (unsigned i = 0; i < LINES && partition == wf_partition("MA-1"); i++) {
        if (strchr("sb", history->places[i]))
            (void)each(context, LINES_MS, i, wf_buffer_bytes(&lines[i]));
    }
    return 0;
}

/* Each page has one line. */
static int read_copy(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__LinesWanted *wanted = (const void *)payload;
    Endorse__V1__LinesGiven page = ENDORSE__V1__LINES_GIVEN__INIT;
    Endorse__V1__LinesPlace next = ENDORSE__V1__LINES_PLACE__INIT;
    ProtobufCBinaryData line;
    (void)service, (void)worker, (void)id, (void)state;
    page.lines = &line;
    page.unproved = &(uint32_t){0};
    page.has_gaps = strchr(history->places, '-') != NULL;
    page.through_ms = LINES_MS;
    page.through_n = strcspn(history->places, "s") - 1;
    ck_assert(!wanted->after || wanted->after->aggregate == wanted->after->line);
    for (int64_t n = wanted->after ? wanted->after->line : 0; n < LINES; n++) {
        int64_t i = wanted->newest_first ? LINES - 1 - n : n;
        if (wanted->partition != wf_partition("MA-1") || strchr("s-", history->places[i]))
            continue;
        if (page.n_lines) {
            next.aggregate = next.line = n;
            page.next = &next;
            break;
        }
        page.lines[page.n_lines++] = (ProtobufCBinaryData){lines[i].length, lines[i].data};
        page.n_unproved = history->places[i] == 'u';
    }
    wf_pack(&page.base, reply);
    return history->refusal ? wf_fail(error, history->refusal, "no") : 0;
}

static struct wf_config *config_with_archive(void)
{
    struct wf_config *config = NULL;
    int ends[2];
    ck_assert(!pipe(ends) &&
              dprintf(ends[1], "fingerprint-key %064d\narchive-intake %064d\n", 1, 2) &&
              !close(ends[1]));
    g_autofree char *flag = g_strdup_printf("--secrets-fd=%d", ends[0]);
    ck_assert(!wf_config_read(&config, &domain, 2, (char *[]){flag, flag}, NULL));
    return config;
}

/* The versions, and after a gap how many lines it lacks. */
static const char *story_of(uint32_t limit)
{
    Endorse__V1__Show show = ENDORSE__V1__SHOW__INIT;
    g_autoptr(GString) rows = g_string_new("");
    show.id = "application/MA-1";
    show.limit = limit;
    const Endorse__V1__Story *story =
        ask(WF_MESSAGE_SHOW, &show.base, &endorse__v1__story__descriptor);
    for (size_t i = 0; i < story->n_lines; i++) {
        const char *count = strpbrk(story->lines[i]->text, "1234");
        g_string_append_printf(rows, " %u", (unsigned)story->lines[i]->version);
        if (strcmp(story->lines[i]->result, "missing") == 0)
            g_string_append_printf(rows, "(%c)", count ? *count : '?');
        ck_assert_int_gt(story->lines[i]->time_ms, 0);
    }
    return g_intern_string(g_strchug(rows->str));
}

static const char *trial_after_damage(void)
{
    Endorse__V1__DeadList list = ENDORSE__V1__DEAD_LIST__INIT;
    Endorse__V1__DeadMend repair = ENDORSE__V1__DEAD_MEND__INIT;
    struct wf_entity *entity = wf_cache_get(&intake->worker->cache, "application", "MA-1");
    struct wf_field put = {wf_bytes_of("head"), wf_bytes_of("no state of ours")};
    struct wf_commit commit = {"application", "MA-1",       entity->stamp,
                               entity->stamp, .puts = &put, .put_count = 1};
    ck_assert(!wf_store_commit(world.anchor, &commit, 1, NULL));
    wf_entity_forget(entity);
    ck_assert_int_eq(pay("MA-1", "parked", 100), WF_REPLY_OK);
    const Endorse__V1__DeadPage *page =
        ask(WF_MESSAGE_DEAD_LIST, &list.base, &endorse__v1__dead_page__descriptor);
    repair.id = page->letters[0]->id;
    repair.step = ENDORSE__V1__MEND_STEP__MEND_TRIAL;
    toy_ask(&world, asker, WF_MESSAGE_DEAD_MEND, "intake", "k", &repair.base, &answer);
    return wf_buffer_string(&answer.payload);
}

START_LOOP_TEST(every_reader_of_old_lines_says_which_are_missing, 0, G_N_ELEMENTS(histories))
{
    static const struct wf_question question = {WF_MESSAGE_LINES_WANTED, .answer = read_copy};
    static const struct wf_domain audit = {.service = WF_AUDIT,
                                           .program = "endorse-audit",
                                           .policy = policy,
                                           .questions = &question,
                                           .question_count = 1};
    struct wf_config *config = config_with_archive();
    history = &histories[_i];
    toy_world_kill(intake);
    toy_world_kill(intake + 1); /* Reports of reference would add lines. */
    intake = toy_world_add(&world, &domain, config, 0);
    (void)toy_world_add(&world, &audit, NULL, 0);
    for (int i = 0; i < LINES; i++)
        (void)pay("MA-1", &"keys"[i], i == 2 ? TOY_AMOUNT_REFUSED : 100);
    ck_assert(!wf_store_journal(world.anchor, wf_partition("MA-1"), 0, keep_line, &(int){0}, NULL));
    struct wf_store_ops trimmed = *intake->store->ops;
    trimmed.journal = trimmed_journal;
    intake->store->ops = &trimmed;
    ck_assert_str_eq(story_of(0), history->story);
    ck_assert(g_str_has_suffix(history->story, story_of(1)));
    if (!history->refusal) {
        ck_assert_str_eq(rows_of("MA-1", "", ""), history->explained);
        ck_assert_str_eq(rows_of("", "1000", ""), history->compared);
    }
    const char *trial = trial_after_damage();
    ck_assert_msg(strstr(trial, history->trial), "%s", trial);
    toy_world_kill(intake);
    wf_config_destroy(&config);
    for (int i = 0; i < LINES; i++)
        wf_buffer_fini(&lines[i]);
}
END_TEST

TEST_MAIN("rules", .before_each = open_world, .after_each = close_world, .timeout = 30);
