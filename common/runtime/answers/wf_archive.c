/* Fetches old journal lines from endorse-audit, which has them after they are trimmed from Redis.  The worker's loop
 * must not wait for another program, so a question that needs such lines is suspended: it is copied into a struct
 * wf_archive_kept, and the lines are requested page by page.  When they have come, or audit has failed to answer,
 * wf_archive_resume queues the question again, and it runs from the start with `archived` set. */
#include "wf_archive.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BYTES_MAX = 4 << 20, CANDIDATES_MAX = 1000 }; /* per question */
static const wf_time archive_timeout = 3 * WF_SECOND;

/* A suspended question.  Its texts and payload follow it in the same allocation. */
struct wf_archive_kept {
    struct wf_archived archived; /* first: wf_archive_release casts back from it */
    struct wf_archive_kept *next;
    struct wf_worker *worker;
    struct wf_ask_in ask;
    size_t lines; /* how many are wanted; 0: one page */
    bool is_newest_first;
    uint32_t partition;
    char aggregate[WF_ADDRESS_MAX + 1];
    uint64_t until_ms, until_n;
    bool (*is_candidate)(enum wf_message message); /* NULL: all lines are kept */
};

/* ---- lines ---- */

struct wf_bytes wf_archived_line(const struct wf_archived *archived, size_t index)
{
    size_t begin = index ? archived->ends[index - 1] : 0;
    return (struct wf_bytes){archived->bytes.data + begin, archived->ends[index] - begin};
}

void wf_archived_clear(struct wf_archived *archived)
{
    wf_buffer_fini(&archived->bytes);
    free(archived->ends);
    free(archived->is_unproved);
    *archived = (struct wf_archived){0};
}

static void add_line(struct wf_archived *archived, const ProtobufCBinaryData *line,
                     bool is_unproved)
{
    if (archived->count == archived->capacity) {
        archived->capacity = archived->capacity ? archived->capacity * 2 : 64;
        archived->ends = realloc(archived->ends, archived->capacity * sizeof *archived->ends);
        archived->is_unproved = realloc(archived->is_unproved, archived->capacity * sizeof(bool));
        WF_ASSERT(archived->ends && archived->is_unproved);
    }
    wf_buffer_append(&archived->bytes, line->data, line->len);
    archived->is_unproved[archived->count] = is_unproved;
    archived->ends[archived->count++] = archived->bytes.length;
}

/* Returns NULL unless the line applied a message of the wanted kind.  The caller frees the line. */
static Endorse__V1__JournalLine *unpack_candidate(struct wf_bytes bytes,
                                                  bool (*is_candidate)(enum wf_message))
{
    Endorse__V1__JournalLine *line =
        endorse__v1__journal_line__unpack(NULL, bytes.length, bytes.data);
    if (line && line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED &&
        is_candidate(wf_message_find(line->type)))
        return line;
    endorse__v1__journal_line__free_unpacked(line, NULL);
    return NULL;
}

static bool wants_line(const struct wf_archive_kept *kept, const ProtobufCBinaryData *bytes)
{
    if (!kept->is_candidate)
        return true;
    Endorse__V1__JournalLine *line =
        unpack_candidate((struct wf_bytes){bytes->data, bytes->len}, kept->is_candidate);
    bool is_kept = line != NULL;
    endorse__v1__journal_line__free_unpacked(line, NULL);
    return is_kept;
}

/* ---- asking ---- */

/* Reads the secret that proves this program's identity to endorse-audit. False if it has none. */
static bool read_proof(const struct wf_worker *worker, uint8_t proof[static 32])
{
    char name[WF_SERVICE_MAX + 12];
    struct wf_error error = {0};
    (void)snprintf(name, sizeof name, "archive-%s", wf_service_name(worker->domain->service));
    return worker->config && wf_config_key(worker->config, name, proof, &error) == 0;
}

bool wf_archive_is_there(const struct wf_worker *worker)
{
    uint8_t proof[32];
    bool is_there = read_proof(worker, proof);
    sodium_memzero(proof, sizeof proof);
    return is_there;
}

void wf_archive_ask(struct wf_worker *worker, enum wf_message message,
                    const ProtobufCMessage *wanted, ProtobufCBinaryData *its_proof,
                    wf_act_done_f *done, void *context)
{
    uint8_t proof[32] = {0};
    struct wf_buffer packed = {0};
    (void)read_proof(worker, proof);
    *its_proof = (ProtobufCBinaryData){.data = proof, .len = sizeof proof};
    wf_pack(wanted, &packed);
    *its_proof = (ProtobufCBinaryData){0};
    const struct wf_ask ask = {.message = message,
                               .to = wf_service_name(WF_AUDIT),
                               .actor = "",
                               .key = "",
                               .traceparent = "",
                               .payload = wf_buffer_bytes(&packed),
                               .timeout = archive_timeout,
                               .done = done,
                               .context = context};
    wf_worker_ask(worker, &ask);
    sodium_memzero(proof, sizeof proof);
    sodium_memzero(packed.data, packed.length);
    wf_buffer_fini(&packed);
}

static void take_answer(void *context, const struct wf_outcome *outcome);

static void ask_page(struct wf_archive_kept *kept)
{
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    Endorse__V1__LinesPlace after = ENDORSE__V1__LINES_PLACE__INIT;
    wanted.owner = wf_service_name(kept->worker->domain->service);
    wanted.partition = kept->partition;
    wanted.aggregate = kept->aggregate;
    wanted.newest_first = kept->is_newest_first;
    wanted.limit = (uint32_t)(kept->lines ? kept->lines - kept->archived.count : 0);
    wanted.until_ms = kept->until_ms;
    wanted.until_n = kept->until_n;
    after.aggregate = kept->archived.next.aggregate;
    after.line = kept->archived.next.line;
    wanted.after = after.line ? &after : NULL;
    wf_archive_ask(kept->worker, WF_MESSAGE_LINES_WANTED, &wanted.base, &wanted.proof, take_answer,
                   kept);
}

static void take_page(struct wf_archive_kept *kept, const Endorse__V1__LinesGiven *page)
{
    struct wf_archived *archived = &kept->archived;
    bool is_first = !archived->through_ms;
    for (size_t i = 0, next = 0; i < page->n_lines; i++) {
        bool is_unproved = next < page->n_unproved && page->unproved[next] == i;
        next += is_unproved;
        if (wants_line(kept, &page->lines[i]))
            add_line(archived, &page->lines[i], is_unproved);
    }
    archived->has_gaps = page->has_gaps;
    archived->has_next = page->next != NULL;
    if (page->next) {
        archived->next.aggregate = page->next->aggregate;
        archived->next.line = page->next->line;
    }
    if (is_first) { /* later lines are still in the store */
        archived->through_ms = page->through_ms;
        archived->through_n = page->through_n;
    }
}

static void take_answer(void *context, const struct wf_outcome *outcome)
{
    struct wf_archive_kept *kept = context;
    struct wf_archived *archived = &kept->archived;
    Endorse__V1__LinesGiven *page =
        outcome->reply == WF_REPLY_OK
            ? endorse__v1__lines_given__unpack(NULL, outcome->payload.length, outcome->payload.data)
            : NULL;
    if (page)
        take_page(kept, page);
    else if (outcome->reply == WF_REPLY_DENIED)
        archived->is_refused = true;
    else
        archived->is_away = true;
    bool goes_on = page && archived->has_next && archived->count < kept->lines &&
                   archived->bytes.length < BYTES_MAX;
    if (page)
        endorse__v1__lines_given__free_unpacked(page, NULL);
    if (goes_on) {
        ask_page(kept);
        return;
    }
    kept->next = kept->worker->archive_ready;
    kept->worker->archive_ready = kept;
}

static const char *copy(uint8_t **at, const void *data, size_t length)
{
    uint8_t *begin = *at;
    if (length)
        memcpy(begin, data, length);
    begin[length] = '\0';
    *at += length + 1;
    return (const char *)begin;
}

static struct wf_archive_kept *copy_question(struct wf_worker *worker, const struct wf_ask_in *ask,
                                             const Endorse__V1__LinesWanted *wanted, size_t lines)
{
    size_t actor = strlen(ask->actor), key = strlen(ask->key);
    struct wf_archive_kept *kept = calloc(1, sizeof *kept + actor + key + ask->payload.length + 3);
    WF_ASSERT(kept);
    uint8_t *at = (uint8_t *)(kept + 1);
    kept->worker = worker;
    kept->ask = *ask;
    kept->ask.actor = copy(&at, ask->actor, actor);
    kept->ask.key = copy(&at, ask->key, key);
    kept->ask.payload.data = (const uint8_t *)copy(&at, ask->payload.data, ask->payload.length);
    kept->ask.archived = &kept->archived;
    kept->lines = lines;
    kept->is_newest_first = wanted->newest_first;
    kept->partition = wanted->partition;
    kept->until_ms = wanted->until_ms;
    kept->until_n = wanted->until_n;
    (void)snprintf(kept->aggregate, sizeof kept->aggregate, "%s", wanted->aggregate);
    if (wanted->after) {
        kept->archived.next.aggregate = wanted->after->aggregate;
        kept->archived.next.line = wanted->after->line;
    }
    return kept;
}

void wf_archive_suspend(struct wf_worker *worker, const struct wf_ask_in *ask,
                        const Endorse__V1__LinesWanted *wanted, size_t lines)
{
    ask_page(copy_question(worker, ask, wanted, lines));
}

/* ---- one payload ---- */

struct search_state {
    const struct wf_payload_search *search;
    char aggregate[WF_KIND_MAX + WF_ID_MAX + 2];
    bool is_found;
};

static bool search_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct search_state *state = context;
    const struct wf_payload_search *search = state->search;
    Endorse__V1__JournalLine *line = unpack_candidate(bytes, search->is_candidate);
    (void)ms;
    (void)n;
    if (line && strcmp(line->aggregate, state->aggregate) == 0)
        state->is_found = search->take(search->context, wf_message_find(line->type),
                                       (struct wf_bytes){line->payload.data, line->payload.len});
    endorse__v1__journal_line__free_unpacked(line, NULL);
    return !state->is_found;
}

static void wait_for_candidates(struct wf_worker *worker, struct search_state *state)
{
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    wanted.partition = wf_partition(worker->asking->to.id);
    wanted.aggregate = state->aggregate;
    struct wf_archive_kept *kept = copy_question(worker, worker->asking, &wanted, CANDIDATES_MAX);
    kept->is_candidate = state->search->is_candidate;
    worker->asking = NULL; /* tells wf_questions_run to send no reply yet */
    ask_page(kept);
}

/* Whether to begin with the audit copy.  Redis is searched by reading a whole partition's journal, and by default it
 * no longer has a line of this age. */
static bool is_long_ago(const struct wf_worker *worker, wf_time applied_by)
{
    return applied_by && wf_worker_now(worker) - applied_by > 30 * WF_DAY &&
           wf_archive_is_there(worker);
}

/* Searches Redis first for recent lines, so that they never depend on endorse-audit. A line that has left
 * Redis is in the audit copy, because only signed lines are trimmed. Lines that no signed
 * checkpoint covers are searched too, since the caller knows the digest of the payload it wants. */
int wf_worker_find_payload(struct wf_worker *worker, const struct wf_payload_search *search,
                           struct wf_error *error)
{
    const struct wf_ask_in *ask = worker->asking;
    WF_ASSERT(ask);
    const struct wf_archived *old = ask->archived;
    struct search_state state = {.search = search};
    (void)snprintf(state.aggregate, sizeof state.aggregate, "%s/%s", ask->to.kind, ask->to.id);
    for (size_t i = 0; old && i < old->count && !state.is_found; i++)
        (void)search_line(&state, 0, 0, wf_archived_line(old, i));
    if (!state.is_found && (old || !is_long_ago(worker, search->applied_by)) &&
        wf_store_journal(worker->store, wf_partition(ask->to.id), 0, search_line, &state, error))
        return -1;
    if (state.is_found)
        return 0;
    /* The line is lost if audit has already replied, or if there is no audit to ask. Otherwise a first run suspends
     * the question, and its error is never sent. Only a second run, with audit away, shows that error. */
    if (old ? !old->is_away : !wf_archive_is_there(worker))
        return wf_fail(error, WF_BROKEN, "a line is missing from the journal of %s",
                       state.aggregate);
    if (!old)
        wait_for_candidates(worker, &state);
    return wf_fail(
        error, WF_AGAIN,
        "Older records come from endorse-audit, which is not answering. Please try again.");
}

/* ---- for the loop ---- */

bool wf_archive_is_ready(const struct wf_worker *worker)
{
    return worker->archive_ready != NULL;
}

void wf_archive_resume(struct wf_worker *worker)
{
    while (worker->archive_ready && worker->ask_count < WF_QUESTIONS_MAX) {
        struct wf_archive_kept *kept = worker->archive_ready;
        worker->archive_ready = kept->next;
        worker->asks[worker->ask_count++] = kept->ask;
    }
}

void wf_archive_release(const struct wf_ask_in *ask)
{
    struct wf_archive_kept *kept = (struct wf_archive_kept *)(void *)ask->archived;
    if (!kept)
        return;
    wf_archived_clear(&kept->archived);
    free(kept);
}

void wf_archive_close(struct wf_worker *worker)
{
    while (worker->archive_ready) {
        struct wf_archive_kept *kept = worker->archive_ready;
        worker->archive_ready = kept->next;
        wf_archive_release(&kept->ask);
    }
}
