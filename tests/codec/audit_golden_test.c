/* links: wf_audit_kit wf_audit */
/* endorse-audit turn by turn, in virtual time and on journals in memory.  services/audit/SPEC.md.
 *
 * told/audit.txt has an act on each line, and under it what the program logged, counted, and reported.  This file
 * stands in for the worker and the log.  GOLDEN_WRITE=1 writes the transcript anew. */
#include "audit.h"
#include "audit_repair.h"
#include "audit_streams.h"
#include "check_main.h"
#include "wf_config.h"
#include "wf_journal.h"
#include "wf_log.h"
#include "wf_seal.h"

#include "endorse/v1/archive.pb-c.h"
#include "endorse/v1/door.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

static GString *told;
static struct wf_worker {
    struct audit_copier copier;
    struct wf_journals_ops ops;
    struct wf_journals_memory memory;
    struct wf_config *config;
    struct audit *audit;
    struct wf_error error;
    wf_time now;
    bool is_draining;
    unsigned reports, counts[WF_METRIC_COUNT], changes, outcomes;
    char conditions[WF_CONDITION_COUNT][300], heartbeat[1000];
} world;
static struct audit_kit *const kit = &world.copier.kit;
static struct audit_streams *const streams = &world.copier.streams;
#define SAY(...) g_string_append_printf(told, __VA_ARGS__)

/* ---- the stand-ins ---- */

static wf_time wall(struct wf_clock *clock)
{
    (void)clock;
    return kit->now;
}

static wf_time monotonic(struct wf_clock *clock)
{
    (void)clock;
    return world.now;
}

struct wf_clock *wf_worker_clock(struct wf_worker *worker)
{
    static struct wf_clock clock = {.wall = wall, .monotonic = monotonic};
    (void)worker;
    return &clock;
}

const struct wf_config *wf_worker_config(const struct wf_worker *worker)
{
    return worker->config;
}

bool wf_worker_is_draining(const struct wf_worker *worker)
{
    return worker->is_draining;
}

wf_time wf_worker_now(const struct wf_worker *worker)
{
    return worker->copier.kit.now;
}

void wf_worker_report(struct wf_worker *worker)
{
    worker->reports++;
}

void wf_worker_count(struct wf_worker *worker, enum wf_metric metric)
{
    worker->counts[metric]++;
}

void wf_worker_condition(struct wf_worker *worker, enum wf_condition condition, const char *detail)
{
    if (strcmp(worker->conditions[condition], detail ? detail : "") != 0)
        SAY("  %s: %s\n", wf_condition_row(condition)->id, detail ? detail : "ended");
    (void)g_strlcpy(worker->conditions[condition], detail ? detail : "",
                    sizeof *worker->conditions);
}

void wf_log(enum wf_log_id id, const char *format, ...)
{
    va_list arguments;
    (void)id;
    va_start(arguments, format);
    g_autofree char *line = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    SAY("  logs %s\n", line);
}

static int read_memory(struct wf_journals *journals, struct wf_journals_memory *memory,
                       struct wf_error *error)
{
    (void)journals;
    (void)error;
    *memory = world.memory;
    return 0;
}

static void keep_journals(struct wf_journals **journals)
{
    *journals = NULL;
}

/* ---- acts ---- */

static bool succeeds(int status)
{
    if (status)
        SAY("  %s: %s\n", wf_error_name(world.error.code), world.error.text);
    return !status;
}

static void put(const char *name, const char *text)
{
    time_t now = kit->now / WF_SECOND;
    ck_assert(g_file_set_contents_full(name, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    ck_assert(!utime(name, &(struct utimbuf){now, now}));
}

static int remove_one(const char *path, const struct stat *status, int kind, struct FTW *place)
{
    (void)status;
    (void)kind;
    (void)place;
    return remove(path);
}

static void stop(void)
{
    audit_destroy(&world.audit);
    wf_config_destroy(&world.config);
    world.is_draining = false;
    memset(world.conditions, 0, sizeof world.conditions);
}

static void clear(void)
{
    stop();
    if (kit->now) {
        ck_assert(!chdir("/") && !nftw(kit->folder, remove_one, 8, FTW_DEPTH | FTW_PHYS));
        audit_copier_close(&world.copier);
    }
    memset(&world, 0, sizeof world);
}

static void install(void)
{
    g_autofree char *secrets = g_strdup_printf("audit-key 07%062d\narchive-intake %064d\n", 0, 0);
    clear();
    audit_copier_open(&world.copier);
    world.ops = *streams->base.ops;
    world.ops.memory = read_memory;
    world.ops.destroy = keep_journals;
    streams->base.ops = &world.ops;
    world.now = WF_SECOND;
    ck_assert(!chdir(kit->folder) && !mkdir("damage", 0700));
    put("secrets", secrets);
}

static void start(const char *flag)
{
    static struct wf_domain domain = {
        .service = WF_AUDIT, .program = "endorse-audit", .settings = audit_settings};
    const char *words[] = {"audit",
                           "--config=/dev/null",
                           "--secrets-file=secrets",
                           "--state-dir=.",
                           "--run-dir=.",
                           flag,
                           NULL};
    struct wf_journals *journals = &streams->base;
    domain.setting_count = audit_setting_count;
    stop();
    ck_assert_msg(
        !wf_config_read(&world.config, &domain, *flag ? 6 : 5, (char **)words, &world.error), "%s",
        world.error.text);
    ck_assert_msg(!audit_create(&world.audit, &world, &world.error), "%s", world.error.text);
    (void)succeeds(audit_start(world.audit, &journals, &world.error));
    ck_assert(!journals);
}

/* Lets time pass, and gives turns until the program wants to rest. */
static void pass(int64_t count, const char *unit)
{
    wf_time time = count * (*unit == 'd'   ? WF_DAY
                            : *unit == 'h' ? WF_HOUR
                            : *unit == 's' ? WF_SECOND
                                           : 1);
    struct wf_buffer json = {0};
    unsigned turns = 0;
    kit->now += time;
    kit->ids = MAX(kit->ids, (uint64_t)kit->now);
    wf_time next = world.now += time;
    for (; next <= world.now && turns < 100; turns++)
        next = audit_turn(world.audit, world.now);
    SAY("  turns %u, rests %" PRId64
        ", reports %u, rounds %u, lines %u, checkpoints %u, alarms %u, failures %u; Redis ",
        turns, next - world.now, world.reports, world.counts[WF_METRIC_AUDIT_ROUNDS],
        world.counts[WF_METRIC_AUDIT_LINES], world.counts[WF_METRIC_AUDIT_CHECKPOINTS],
        world.counts[WF_METRIC_AUDIT_ALARMS], world.counts[WF_METRIC_AUDIT_FAILED]);
    for (size_t i = 0; i < streams->count; i++)
        SAY("%c", streams->is_gone[i] ? '-' : 'L');
    SAY(".\n");
    world.reports = 0;
    memset(world.counts, 0, sizeof world.counts);
    audit_report(world.audit, &json);
    if (strcmp(world.heartbeat, wf_buffer_string(&json)) != 0)
        SAY("  %s\n", wf_buffer_string(&json) + 1);
    (void)g_strlcpy(world.heartbeat, wf_buffer_string(&json), sizeof world.heartbeat);
    wf_buffer_fini(&json);
}

static void happen(int64_t count, const char *actor)
{
    while (count--) {
        Endorse__V1__JournalLine line = ENDORSE__V1__JOURNAL_LINE__INIT;
        line.aggregate = "application/A-0";
        line.version = ++kit->people[0].version;
        line.actor = actor;
        line.time_ms = kit->now;
        streams->entries[streams->count++] =
            (struct audit_entry){WF_INTAKE * WF_PARTITIONS + wf_partition("A-0"), ++kit->ids, 1,
                                 wf_journal_encode(&kit->pool, &line, kit->people[0].head)};
    }
}

static void *ask(enum wf_message message, const ProtobufCMessage *question,
                 const ProtobufCMessageDescriptor *kind)
{
    const struct wf_question *row = audit_questions;
    struct wf_buffer reply = {0};
    void *answer = NULL;
    while (row->message != message)
        row++;
    if (succeeds(row->answer(world.audit, &world, question, "", NULL, &reply, &world.error)))
        answer = protobuf_c_message_unpack(kind, NULL, reply.length, reply.data);
    wf_buffer_fini(&reply);
    return answer;
}

static void ask_state(enum wf_message message, int64_t number)
{
    Endorse__V1__AuditAcknowledge wanted = ENDORSE__V1__AUDIT_ACKNOWLEDGE__INIT;
    wanted.number = (uint64_t)number;
    wanted.by = "ann";
    Endorse__V1__AuditState *state =
        ask(message, &wanted.base, &endorse__v1__audit_state__descriptor);
    if (!state)
        return;
    SAY("  %s (%s), generation %" PRIu64 ", followed %" PRId64 "\n", state->state, state->error,
        state->generation, state->followed_ms);
    for (size_t i = 0; i < state->n_alarms; i++) {
        const Endorse__V1__AuditAlarm *alarm = state->alarms[i];
        SAY("  %" PRIu64 " at %" PRId64 ": %s %s %s, missing %" PRId64 ", %s (%.20s)\n",
            alarm->number, alarm->time_ms, alarm->kind, alarm->stream, alarm->entry, alarm->missing,
            alarm->detail, alarm->meaning);
    }
    protobuf_c_message_free_unpacked(&state->base, NULL);
}

/* With `until`, the lines end at the millisecond of that entry, and its number `n`. */
static void ask_lines(int64_t until, int64_t n)
{
    uint8_t proof[AUDIT_HASH] = {0};
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    wanted.owner = "intake";
    wanted.aggregate = "application/A-0";
    wanted.partition = wf_partition("A-0");
    wanted.proof = (ProtobufCBinaryData){sizeof proof, proof};
    wanted.until_ms = until ? streams->entries[until - 1].ms : 0;
    wanted.until_n = (uint64_t)n;
    Endorse__V1__LinesGiven *given =
        ask(WF_MESSAGE_LINES_WANTED, &wanted.base, &endorse__v1__lines_given__descriptor);
    if (!given)
        return;
    SAY("  %zu lines through %" PRIu64 "-%" PRIu64 "%s\n", given->n_lines, given->through_ms,
        given->through_n, given->has_gaps ? ", with gaps" : "");
    for (size_t i = 0; i < given->n_unproved; i++)
        SAY("  unproved: %u\n", given->unproved[i]);
    protobuf_c_message_free_unpacked(&given->base, NULL);
}

/* A portal's lines: "o" is an outcome and "x" is not.  One in capitals is lost before it is copied. */
static void record(const char *kinds)
{
    for (; *kinds; kinds++) {
        Endorse__V1__JournalLine line = ENDORSE__V1__JOURNAL_LINE__INIT;
        Endorse__V1__OutcomeRecorded outcome = ENDORSE__V1__OUTCOME_RECORDED__INIT;
        uint8_t packed[100];
        if (g_ascii_tolower(*kinds) == 'o') {
            outcome.id = wf_pool_format(&kit->pool, "o%u", ++world.outcomes);
            line.type = wf_message_row(WF_MESSAGE_OUTCOME_RECORDED)->type;
        }
        line.aggregate = "portal/a";
        line.version = ++kit->people[1].version;
        line.step = ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED;
        line.time_ms = kit->now;
        line.payload =
            (ProtobufCBinaryData){protobuf_c_message_pack(&outcome.base, packed), packed};
        streams->is_gone[streams->count] = g_ascii_isupper(*kinds);
        streams->entries[streams->count++] =
            (struct audit_entry){WF_INTAKE * WF_PARTITIONS + wf_partition("a"), ++kit->ids, 1,
                                 wf_journal_encode(&kit->pool, &line, kit->people[1].head)};
    }
}

/* Redis still has the outcome `known`, unless that is 0. */
static void ask_outcomes(int64_t after, int64_t known)
{
    uint8_t proof[AUDIT_HASH] = {0}, hash[AUDIT_HASH];
    Endorse__V1__OutcomesWanted wanted = ENDORSE__V1__OUTCOMES_WANTED__INIT;
    Endorse__V1__OutcomeAnchor anchor = ENDORSE__V1__OUTCOME_ANCHOR__INIT, *anchors[] = {&anchor};
    wf_sha256(wf_bytes_of(wf_pool_format(&kit->pool, "o%" PRId64, known)), hash);
    anchor.sequence = (uint64_t)known;
    anchor.id_hash = (ProtobufCBinaryData){known ? sizeof hash : 0, hash};
    wanted.asker = "intake";
    wanted.proof = (ProtobufCBinaryData){sizeof proof, proof};
    wanted.portal = "a";
    wanted.after = (uint64_t)after;
    wanted.limit = 6;
    wanted.anchors = anchors;
    wanted.n_anchors = 1;
    Endorse__V1__OutcomesPage *page =
        ask(WF_MESSAGE_OUTCOMES_WANTED, &wanted.base, &endorse__v1__outcomes_page__descriptor);
    if (!page)
        return;
    SAY("  last %" PRIu64 ":", page->last);
    for (size_t i = 0; i < page->n_outcomes; i++)
        SAY(" %" PRIu64 "=%s", page->outcomes[i]->sequence, page->outcomes[i]->id);
    SAY("\n");
    protobuf_c_message_free_unpacked(&page->base, NULL);
}

static bool count_line(void *context, const struct audit_line *line, bool fits)
{
    *(unsigned *)context += fits && !line->is_unproved;
    return true;
}

static void tell_break(const struct audit_break *found)
{
    if (found->is_found)
        SAY("; %s at %" PRIu64 ": %s%s", found->file, found->offset, found->reason,
            found->is_given_up ? " (given up)" : "");
    SAY("\n");
}

static void verify(void)
{
    struct audit_copy *copy = NULL;
    struct audit_report report;
    struct audit_break in_stream = {0}, in_aggregate = {0};
    unsigned lines = 0, proved = 0;
    ck_assert(!audit_copy_open(&copy, "audit", NULL));
    ck_assert(!audit_copy_verify(copy, kit->key.public, (struct wf_bytes){0}, &report, NULL));
    ck_assert(
        !audit_copy_lines(copy, NULL, "application/A-0", count_line, &lines, &in_stream, NULL));
    ck_assert(!audit_copy_lines(copy, NULL, "application/A-1", count_line, &lines, NULL, NULL));
    ck_assert(!audit_copy_lines(copy, "exam:0", NULL, count_line, &lines, NULL, NULL));
    ck_assert(!audit_copy_aggregate(copy, "intake/application/A-0", count_line, &proved,
                                    &in_aggregate, NULL));
    SAY("  files %" PRIu64 ", bytes %" PRIu64 ", records %" PRIu64 ", unwritten %" PRIu64
        ", alarms %" PRIu64,
        report.files, report.bytes, report.records, report.unwritten, report.alarms);
    tell_break(&report.breaks);
    SAY("  %u lines in order", lines);
    tell_break(&in_stream);
    SAY("  %u proved", proved);
    tell_break(&in_aggregate);
    audit_copy_close(&copy);
}

/* Without a source, the damage is given up. */
static void repair(const char *folder, const char *source)
{
    struct audit_survey survey;
    g_autoptr(GArray) repaired = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    audit_survey_init(&survey);
    (void)mkdir(folder, 0700);
    (void)mkdir("replaced", 0700);
    if (succeeds(*source
                     ? audit_repair(folder, source, "replaced", kit->key.public, repaired, &survey,
                                    &world.error)
                     : audit_give_up(folder, &kit->key, 0, kit->now, "ann", &survey, &world.error)))
        SAY("  mended %u, damaged %u\n", repaired->len, survey.damage->len);
    audit_survey_fini(&survey);
}

/* The file gets a time of its own, because the system's may be that of the last write. */
static void flip(const char *name, int64_t at)
{
    audit_kit_flip(kit, name, (uint64_t)at);
    ck_assert(!utime(name, &(struct utimbuf){1, ++world.changes}));
}

#define IS(name) (strcmp(words[0], name) == 0)
static void change_files(char words[3][100], int64_t second)
{
    char chain[AUDIT_HEX];
    if (IS("put"))
        put(words[1], words[2]);
    else if (IS("move"))
        ck_assert(!rename(words[1], words[2]));
    else if (IS("flip"))
        flip(words[1], second);
    else if (IS("append"))
        audit_kit_add(kit, words[1], wf_bytes_of(words[2]));
    else if (IS("mend") || IS("give-up"))
        repair(words[1], words[2]);
    else {
        ck_assert_str_eq(words[0], "hold");
        audit_hex(audit_writer_state(world.audit->writer)->last.chain, chain);
        put("audit-held", chain);
    }
}

static void act(const char *line)
{
    char words[3][100] = {""};
    (void)sscanf(line, "%99s %99s %99[^\n]", words[0], words[1], words[2]);
    int64_t first = strtoll(words[1], NULL, 10);
    int64_t second = strtoll(words[2], NULL, 10);
    if (IS("=="))
        install();
    else if (IS("start"))
        start(words[1]);
    else if (IS("+"))
        pass(first, words[2]);
    else if (IS("happen"))
        happen(first, words[2]);
    else if (IS("lose"))
        streams->is_gone[first - 1] = true;
    else if (IS("away"))
        streams->is_away = true;
    else if (IS("drain"))
        world.is_draining = true;
    else if (IS("memory"))
        world.memory = (struct wf_journals_memory){(uint64_t)first << 20, (uint64_t)second << 20};
    else if (IS("state"))
        ask_state(WF_MESSAGE_AUDIT_STATE, 0);
    else if (IS("acknowledge"))
        ask_state(WF_MESSAGE_AUDIT_ACKNOWLEDGE, first);
    else if (IS("lines"))
        ask_lines(first, second);
    else if (IS("record"))
        record(words[1]);
    else if (IS("outcomes"))
        ask_outcomes(first, second);
    else if (IS("verify"))
        verify();
    else
        change_files(words, second);
    if (world.audit && audit_is_engaged(world.audit))
        SAY("  engaged\n");
}

START_TEST(the_story_is_told_as_it_was)
{
    const char *path = WF_SOURCE_DIR "/tests/codec/golden/audit.txt";
    g_autofree char *text = NULL;
    ck_assert(g_file_get_contents(path, &text, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(text, "\n", 0);
    told = g_string_new("");
    for (char **line = lines; **line; line++) {
        if (**line == ' ')
            continue;
        size_t begin = told->len;
        SAY("%s\n", *line);
        act(*line);
        ck_assert_msg(getenv("GOLDEN_WRITE") || g_str_has_prefix(text, told->str), "line %td: %s",
                      line - lines + 1, told->str + begin);
    }
    clear();
    ck_assert(getenv("GOLDEN_WRITE") ? g_file_set_contents(path, told->str, -1, NULL)
                                     : !strcmp(text, told->str));
    (void)g_string_free(told, TRUE);
}
END_TEST

TEST_MAIN("stories", .timeout = 120);
