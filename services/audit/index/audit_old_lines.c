/* Answers other programs that need what has been trimmed from Redis: old journal lines for the program that owns them,
 * and a portal's old outcomes.  The asker must prove its name.  Each answer is one page, found through the index and
 * written field by field into the reply.  While the index is being built, the asker is told to try again.  See SPEC.md,
 * "What it serves". */
#include "audit.h"

#include "wf_arena.h"
#include "wf_config.h"
#include "wf_journal.h"

#include "endorse/v1/archive.pb-c.h"
#include "endorse/v1/door.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

enum {
    PAGE_BYTES = 100 * 1024, /* of the 128 KiB of a frame */
    LINE_LENGTH_MAX = 120 * 1024,
    LINES_MAX = 1000
};

/* A program can claim any name on the bus.  A secret that only it and the audit hold proves the name. */
static int check_asker(struct wf_worker *worker, const char *asker,
                       const ProtobufCBinaryData *offered, struct wf_error *error)
{
    char name[WF_SERVICE_MAX + 12];
    uint8_t proof[AUDIT_HASH];
    struct wf_error reason = {0};
    (void)snprintf(name, sizeof name, "archive-%.*s", WF_SERVICE_MAX, asker);
    bool is_good = wf_config_key(wf_worker_config(worker), name, proof, &reason) == 0 &&
                   offered->len == sizeof proof &&
                   sodium_memcmp(offered->data, proof, offered->len) == 0;
    sodium_memzero(proof, sizeof proof);
    return is_good ? 0
                   : wf_fail(error, WF_DENIED, "the caller did not prove that it is %.40s", asker);
}

/* If the copy has gaps, updates the index first, because a repair may just have filled them. */
static bool is_index_ready(struct audit *audit)
{
    struct wf_error error = {0};
    if (audit->followed && audit_has_gaps(audit) && audit_follow_index(audit, &error))
        return false;
    return audit->index && audit_index_is_built(audit->index);
}

/* If the read met a changed block or a damaged index page, has the damage assessed again. */
static int after_reading(struct audit *audit, int status)
{
    audit->is_judged = audit->is_judged && audit_index_is_current(audit->index);
    return status;
}

/* ---- lines ---- */

struct page {
    struct wf_buffer *reply;
    size_t begin;
    uint64_t until_ms, until_n;
    struct audit_location last;
    bool is_full;
    uint32_t count, unproved[LINES_MAX];
    size_t unproved_count;
};

/* Appends `item` as a length-delimited protobuf field (wire type 2), whose number must be below 16.  Concatenated
 * packed fields form a valid packed message. */
static void append_field(struct wf_buffer *bytes, unsigned field, struct wf_bytes item)
{
    uint8_t head[11] = {(uint8_t)(field << 3 | 2)};
    size_t length = 1;
    size_t rest = item.length;
    do {
        head[length++] = (uint8_t)((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
        rest >>= 7;
    } while (rest);
    wf_buffer_append(bytes, head, length);
    wf_buffer_append(bytes, item.data, item.length);
}

static bool take_line(void *context, const struct audit_line *line,
                      const struct audit_location *location)
{
    struct page *page = context;
    size_t used = page->reply->length - page->begin;
    bool is_after_until =
        page->until_ms && !line->is_unproved &&
        (line->ms > page->until_ms || (line->ms == page->until_ms && line->n > page->until_n));
    page->is_full = used > 0 && used + line->line.length > PAGE_BYTES;
    if (page->is_full)
        return false;
    if (!is_after_until && line->line.length <= LINE_LENGTH_MAX) {
        append_field(page->reply, 1, line->line);
        if (line->is_unproved)
            page->unproved[page->unproved_count++] = page->count;
        page->count++;
    }
    page->last = *location;
    return true;
}

static int find_stream(const Endorse__V1__LinesWanted *wanted, unsigned *stream,
                       struct wf_error *error)
{
    enum wf_service service = WF_ANY;
    if (!wf_service_find(wanted->owner, &service) || wanted->partition >= WF_PARTITIONS)
        return wf_fail(error, WF_INVALID, "there is no such journal");
    if (wanted->aggregate[0] && !audit_answers(service, wanted->aggregate))
        return wf_fail(error, WF_DENIED, "the audit does not serve these lines of %s",
                       wanted->owner);
    *stream = (unsigned)service * WF_PARTITIONS + wanted->partition;
    return 0;
}

/* While the index catches up, it may lack lines that Redis no longer has.  An answer would then pass for
 * complete.  The cuts are known only once the copy has been read. */
static bool index_has_gap(const struct audit *audit, unsigned stream)
{
    uint64_t ms = 0, n = 0;
    if (audit->followed && !audit->is_index_behind)
        return false;
    audit_index_through(audit->index, stream, &ms, &n);
    if (!audit->writer || audit->is_reading)
        return ms == 0;
    return audit_state_is_cut(&audit_writer_state(audit->writer)->streams[stream], ms, n + 1);
}

int audit_answer_lines(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    struct audit *audit = service;
    const Endorse__V1__LinesWanted *wanted = (const Endorse__V1__LinesWanted *)payload;
    struct audit_query query = {.aggregate = wanted->aggregate,
                                .is_newest_first = wanted->newest_first,
                                .max = wanted->limit && wanted->limit < LINES_MAX ? wanted->limit
                                                                                  : LINES_MAX};
    struct page page = {.reply = reply,
                        .begin = reply->length,
                        .until_ms = wanted->until_ms,
                        .until_n = wanted->until_n};
    Endorse__V1__LinesGiven end = ENDORSE__V1__LINES_GIVEN__INIT;
    Endorse__V1__LinesPlace next = ENDORSE__V1__LINES_PLACE__INIT;
    bool is_all = false;
    (void)id;
    (void)state;
    if (check_asker(worker, wanted->owner, &wanted->proof, error) ||
        find_stream(wanted, &query.stream, error))
        return -1;
    if (!is_index_ready(audit) || index_has_gap(audit, query.stream))
        return wf_fail(error, WF_AGAIN, "the index of the audit copy is being built");
    if (wanted->after)
        query.after = (struct audit_location){wanted->after->aggregate, wanted->after->line};
    if (after_reading(audit,
                      audit_index_lines(audit->index, &query, take_line, &page, &is_all, error)))
        return -1;
    audit_index_through(audit->index, query.stream, &end.through_ms, &end.through_n);
    next.aggregate = page.last.aggregate;
    next.line = page.last.line;
    end.unproved = page.unproved;
    end.n_unproved = page.unproved_count;
    end.has_gaps = audit_has_gaps(audit);
    end.next = is_all ? NULL : &next;
    wf_pack(&end.base, reply);
    return 0;
}

/* ---- outcomes ---- */

struct outcomes {
    struct wf_buffer *reply;
    size_t begin;
    struct wf_arena arena;
};

/* Rebuilds the entry of the portal's log from its journal line. */
static bool take_outcome(void *context, uint64_t sequence, const struct audit_line *found)
{
    struct outcomes *outcomes = context;
    Endorse__V1__Outcome outcome = ENDORSE__V1__OUTCOME__INIT;
    struct wf_buffer packed = {0};
    wf_arena_clear(&outcomes->arena);
    const Endorse__V1__JournalLine *line = wf_journal_decode(found->line, &outcomes->arena);
    const Endorse__V1__OutcomeRecorded *from =
        line ? (const Endorse__V1__OutcomeRecorded *)wf_unpack(
                   &endorse__v1__outcome_recorded__descriptor,
                   (struct wf_bytes){line->payload.data, line->payload.len}, &outcomes->arena)
             : NULL;
    if (!from)
        return false;
    outcome.sequence = sequence;
    outcome.id = from->id;
    outcome.type = from->type;
    outcome.subject = from->subject;
    outcome.number = from->number;
    outcome.time_ms = from->time_ms;
    outcome.cause = from->cause;
    outcome.data_json = from->data_json;
    wf_pack(&outcome.base, &packed);
    size_t used = outcomes->reply->length - outcomes->begin;
    bool fits = !used || used + packed.length <= PAGE_BYTES;
    if (fits)
        append_field(outcomes->reply, 1, wf_buffer_bytes(&packed));
    wf_buffer_fini(&packed);
    return fits;
}

static struct audit_outcomes_query outcomes_query(const Endorse__V1__OutcomesWanted *wanted)
{
    struct audit_outcomes_query query = {.portal = wanted->portal,
                                         .after = wanted->after,
                                         .max = wanted->limit ? wanted->limit : LINES_MAX};
    for (size_t i = 0; i < MIN(wanted->n_anchors, G_N_ELEMENTS(query.anchors)); i++) {
        if (wanted->anchors[i]->id_hash.len != AUDIT_HASH)
            continue;
        query.anchors[query.anchor_count].sequence = wanted->anchors[i]->sequence;
        memcpy(query.anchors[query.anchor_count++].id_hash, wanted->anchors[i]->id_hash.data,
               AUDIT_HASH);
    }
    return query;
}

int audit_answer_outcomes(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    struct audit *audit = service;
    const Endorse__V1__OutcomesWanted *wanted = (const Endorse__V1__OutcomesWanted *)payload;
    Endorse__V1__OutcomesPage end = ENDORSE__V1__OUTCOMES_PAGE__INIT;
    struct outcomes outcomes = {.reply = reply, .begin = reply->length};
    (void)id;
    (void)state;
    if (check_asker(worker, wanted->asker, &wanted->proof, error))
        return -1;
    if (!wf_id_is_valid(wanted->portal))
        return wf_fail(error, WF_INVALID, "portal: there is no such portal");
    if (!is_index_ready(audit))
        return wf_fail(error, WF_AGAIN, "the index of the audit copy is being built");
    wf_arena_init(&outcomes.arena, LINE_LENGTH_MAX * 2);
    struct audit_outcomes_query query = outcomes_query(wanted);
    int status = after_reading(audit, audit_index_outcomes(audit->index, &query, take_outcome,
                                                           &outcomes, &end.last, error));
    /* If nothing was found although the index is current, and the copy has gaps, send one empty Outcome.  It tells
     * the asker that there are no more (archive.proto). */
    if (!status && reply->length == outcomes.begin && audit_has_gaps(audit) && audit->followed &&
        !audit->error[0] && !audit->is_index_behind)
        append_field(reply, 1, wf_bytes_of(""));
    wf_arena_fini(&outcomes.arena);
    if (!status)
        wf_pack(&end.base, reply);
    return status;
}
