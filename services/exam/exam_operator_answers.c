/* Answers to `endorsectl exam`.  They never link a reader to a paper, and only a request for a
 * correction reveals that a sheet is locked. */
#include "office_board.h"

#include "office_scales.h"
#include "pool_loads.h"
#include "wf_config.h"
#include "wf_member.h"
#include "wf_seal.h"

#include <jansson.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ANSWER_MAX = 90 * 1024, PAGE_ROWS = 200, PAGE_BYTES = 32 * 1024 };

/* Packs `value` as the reply, and frees it. In a paged question, `from` is 0 for everything at once, or else 1 plus
 * the position to start at. `next` is the `from` of the following page, or 0 after the last. */
static int reply_with_page(json_t *value, uint32_t next, struct wf_buffer *reply,
                           struct wf_error *error)
{
    Endorse__V1__ExamAnswer answer = ENDORSE__V1__EXAM_ANSWER__INIT;
    char *text = json_dumps(value, JSON_COMPACT);
    json_decref(value);
    WF_ASSERT(text);
    int result = 0;
    answer.json = text;
    answer.next = next;
    if (strlen(text) > ANSWER_MAX)
        result = wf_fail(error, WF_LIMIT, "the answer is too long");
    else
        wf_pack(&answer.base, reply);
    free(text);
    return result;
}

static int reply_with(json_t *value, struct wf_buffer *reply, struct wf_error *error)
{
    return reply_with_page(value, 0, reply, error);
}

/* Adds what a paper waits for, but not the short wait for readers that every paper has. */
static void add_waits(json_t *row, const struct board_paper *paper)
{
    struct wf_buffer words = {0};
    unsigned waits = paper ? office_waits(paper) : 0;
    for (int i = 0; waits >> i; i++)
        if (waits >> i & 1 && (i != PAPER_WAITS_READER || paper->state == PAPER_UNASSIGNABLE))
            wf_buffer_format(&words, "%s%s", words.length ? ", " : "", office_wait_words[i]);
    wf_put_optional(row, "waits_for", wf_buffer_string(&words));
    wf_buffer_fini(&words);
}

/* ---- list ---- */

/* Adds a row for one entry of the index "papers", which paper_plan.c writes as "STATE SINCE CATEGORY FORM". */
static void take_paper(void *context, struct wf_bytes member, struct wf_bytes value)
{
    char word[16], since[16], form[EXAM_NAME_MAX + 1], text[160];
    int category = 0;
    if (value.length >= sizeof text)
        return;
    memcpy(text, value.data, value.length);
    text[value.length] = '\0';
    if (sscanf(text, "%15s %15s %d %40s", word, since, &category, form) != 4)
        return; /* a void paper has no status to list */
    wf_append(context, json_pack("{s:s% s:s s:s s:i s:s}", "handle", (const char *)member.data,
                                 member.length, "state", word, "since", since, "category", category,
                                 "form", form));
}

static int answer_list(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    struct exam_service *exam = service;
    const struct wf_config *config = wf_worker_config(worker);
    unsigned instances = wf_config_instances(config, WF_EXAM);
    unsigned first = (unsigned)wf_config_number(config, "instance");
    unsigned from = ((const Endorse__V1__ExamList *)payload)->from;
    unsigned partition = from > 1 ? from - 1 : first;
    GTree *board = office_board(exam, error);
    if (!board)
        return -1;
    json_t *rows = json_array();
    (void)id;
    (void)state;
    for (; partition < WF_PARTITIONS && (!from || json_array_size(rows) < PAGE_ROWS);
         partition += instances)
        if (wf_store_hash(exam->store, partition, "papers", take_paper, rows, error)) {
            json_decref(rows);
            return -1;
        }
    FOR_EACH_IN (row, rows) {
        const struct board_paper *paper = g_tree_lookup(board, wf_text_in(row, "handle"));
        add_waits(row, paper);
        office_scales_mark(exam, paper, row);
    }
    return reply_with_page(rows, partition < WF_PARTITIONS ? partition + 1 : 0, reply, error);
}

/* ---- show ---- */

static json_t *result_json(const struct paper *paper)
{
    json_t *criteria = json_object();
    for (int32_t i = 0; i < paper->pack.criteria_count; i++)
        wf_put_number(criteria, paper->pack.criteria[i].name, paper->result.criteria[i]);
    return json_pack("{s:i s:I s:i s:o s:b}", "resolution", (int)paper->resolution,
                     "score_hundredths", (json_int_t)paper->result.score, "most",
                     paper_max(&paper->pack), "criteria", criteria, "passed", paper->result.passed);
}

static void add_corrections(json_t *answer, const struct board_paper *paper)
{
    json_auto_t *asked = json_object();
    for (guint i = 0; paper && i < paper->seats->len; i++) {
        const struct board_seat *seat = &g_array_index(paper->seats, struct board_seat, i);
        const char *text = !seat->is_final        ? TEXT_ASKED
                           : seat->is_calibration ? TEXT_ASKED_IN_VAIN
                           : seat->knows_writer   ? TEXT_KNOWS_LATE
                                                  : TEXT_ASKED_LATE;
        if (seat->is_asking)
            wf_put_formatted(asked, seat->code, text, {"code", seat->code});
    }
    if (json_object_size(asked))
        (void)json_object_set(answer, "corrections", asked);
}

static int answer_show(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const struct paper *paper = state;
    char since[WF_DATE_TEXT];
    json_auto_t *reasons = json_array();
    (void)worker;
    (void)payload;
    if (!paper || paper->state == PAPER_UNKNOWN)
        return wf_fail(error, WF_NOT_FOUND, "there is no paper with this handle");
    GTree *board = office_board(service, error);
    if (!board || exam_list_reasons(service, id, reasons, error))
        return -1;
    wf_date_format(wf_time_to_utc_date(paper->since), since);
    json_t *answer = json_pack(
        "{s:s s:s s:s s:i s:s s:s s:s s:i s:b s:b s:i s:i}", "handle", id, "state",
        paper->state == PAPER_VOID ? "void" : paper_word(paper), "since", since, "category",
        paper->category, "form", paper->form, "language", paper->language, "rule_pack",
        paper->pack.name, "rule_pack_version", paper->pack.version, "suspended", paper->suspended,
        "text_questioned", paper->paused, "text_version", (int)paper->text_version, "appeals",
        (int)(paper->resolution > 0 ? paper->resolution - 1 : 0));
    add_waits(answer, g_tree_lookup(board, id));
    office_scales_mark(service, g_tree_lookup(board, id), answer);
    add_corrections(answer, g_tree_lookup(board, id));
    if (json_array_size(reasons))
        (void)json_object_set(answer, "reasons", reasons);
    if (paper->state == PAPER_UNASSIGNABLE)
        wf_put(answer, "certificate", json_string(paper->certificate));
    if (paper->state == PAPER_HELD)
        wf_put(answer, "held_because", json_string(paper->gate_why));
    if (paper->state == PAPER_RELEASED)
        wf_put(answer, "result", result_json(paper));
    return reply_with(answer, reply, error);
}

/* ---- the pool ---- */

static json_t *workload_json(const struct pool *pool, int32_t from, int32_t until, wf_date today)
{
    json_t *rows = json_array();
    for (int32_t i = from; i < until; i++) {
        const struct pool_reader *reader = &pool->readers[i];
        json_t *categories = json_array();
        for (int32_t j = 0; j < reader->card.qualification_count; j++)
            wf_append(categories, json_integer(reader->card.qualifications[j].category));
        wf_append(rows, json_pack("{s:s s:b s:i s:i s:i s:i s:o s:i s:i s:b}", "reader", reader->id,
                                  "active", reader->card.active, "given", pool_load(reader, today),
                                  "capacity", reader->card.capacity, "window_days",
                                  reader->card.window_days, "seats", reader->seats, "categories",
                                  categories, "calibrations", reader->calibrations, "within",
                                  reader->within, "recalibrating", reader->recalibrating));
    }
    return rows;
}

/* The seed in use is shown by its hash alone. */
static json_t *seed_json(const struct pool *pool)
{
    json_t *rows = json_array();
    for (int32_t i = 0; i < pool->seed_count; i++) {
        const struct pool_seed *seed = &pool->seeds[i];
        uint8_t digest[32];
        char text[65], since[WF_TIME_TEXT];
        wf_sha256((struct wf_bytes){seed->bytes, POOL_SEED}, digest);
        (void)sodium_bin2hex(text, sizeof text, digest, sizeof digest);
        wf_time_format(seed->since, since);
        json_t *row =
            json_pack("{s:s s:s s:i}", "sha256", text, "since", since, "plans", seed->plans);
        (void)sodium_bin2hex(text, sizeof text, seed->bytes, sizeof seed->bytes);
        if (i + 1 < pool->seed_count)
            wf_put(row, "seed", json_string(text));
        wf_append(rows, row);
    }
    return rows;
}

int exam_workload_page(const struct pool *pool, uint32_t from, wf_date today,
                       struct wf_buffer *reply, struct wf_error *error)
{
    int32_t count = pool->reader_count;
    int32_t first = from == 0 || from > (uint32_t)count ? 0 : (int32_t)from - 1;
    int32_t until = from == 0 || count - first <= PAGE_ROWS ? count : first + PAGE_ROWS;
    return reply_with_page(workload_json(pool, first, until, today),
                           until < count ? (uint32_t)until + 1 : 0, reply, error);
}

static int answer_pool(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const Endorse__V1__ExamPool *asked = (const void *)payload;
    (void)service;
    (void)id;
    if (!state)
        return reply_with(json_array(), reply, error);
    if (strcmp(asked->what, "seed") == 0)
        return reply_with(seed_json(state), reply, error);
    if (strcmp(asked->what, "workload") == 0)
        return exam_workload_page(state, asked->from, (wf_date)(wf_worker_now(worker) / WF_DAY),
                                  reply, error);
    return wf_fail(error, WF_INVALID, "what: \"workload\" or \"seed\"");
}

static int answer_stats(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    json_auto_t *rows = exam_stats(service, worker, error);
    uint32_t from = ((const Endorse__V1__ExamStats *)payload)->from, at = from ? from - 1 : 0;
    (void)id;
    (void)state;
    if (!rows)
        return -1;
    json_t *page = json_array();
    for (size_t bytes = 0; at < json_array_size(rows) && (!from || bytes < PAGE_BYTES); at++) {
        bytes += json_dumpb(json_array_get(rows, at), NULL, 0, JSON_COMPACT);
        (void)json_array_append(page, json_array_get(rows, at));
    }
    return reply_with_page(page, at < json_array_size(rows) ? at + 1 : 0, reply, error);
}

const struct wf_question exam_questions[] = {
    {WF_MESSAGE_EXAM_AGREEMENT_ASKED, NULL, NULL, exam_answer_agreement},
    {WF_MESSAGE_EXAM_STATS, NULL, NULL, answer_stats},
    {WF_MESSAGE_EXAM_LIST, NULL, NULL, answer_list},
    {WF_MESSAGE_READER_LOADS_READ, &pool_machine, NULL, pool_answer_loads},
    {WF_MESSAGE_PAPERS_READ, NULL, NULL, office_answer},
    {WF_MESSAGE_EXAM_SHOW, &paper_machine, NULL, answer_show},
    {WF_MESSAGE_EXAM_POOL, &pool_machine, NULL, answer_pool},
};
const size_t exam_question_count = sizeof exam_questions / sizeof exam_questions[0];
