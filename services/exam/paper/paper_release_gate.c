/* The release gate: before a result is released, a second implementation of the scoring rules (recheck/) must arrive at
 * the same one.  This file reads the journals of the paper and its seats, writes their raw events and the rule pack as
 * JSON, and compares the answer with the paper's own result.  exam_gate_agrees, at the end, is the entry point.  A
 * journal that cannot be read counts as disagreement. */
#include "exam_service.h"

#include "wf_journal.h"
#include "wf_member.h"

#include <glib.h>
#include <jansson.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- the pack ---- */

static const char *const cusps[] = {
#define WF_X(symbol, name) [symbol] = name,
    ADJUDICATE_CUSP(WF_X)
#undef WF_X
};
static const char *const withins[] = {
#define WF_X(symbol, name) [symbol] = name,
    ADJUDICATE_WITHIN(WF_X)
#undef WF_X
};
static const char *const combines[] = {
#define WF_X(symbol, name) [symbol] = name,
    ADJUDICATE_COMBINE(WF_X)
#undef WF_X
};
static const char *const unaskeds[] = {
#define WF_X(symbol, name) [symbol] = name,
    ADJUDICATE_UNASKED(WF_X)
#undef WF_X
};

json_t *exam_gate_pack(const struct adjudicate_pack *pack)
{
    json_t *criteria = json_array();
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        const struct adjudicate_criterion *row = &pack->criteria[i];
        wf_append(criteria, json_pack("{s:s s:i s:i s:i s:i s:b}", "name", row->name, "least",
                                      row->min, "most", row->max, "weight", row->weight, "floor",
                                      row->floor, "core", row->core));
    }
    return json_pack("{s:s s:i s:o s:i s:b s:b s:i s:i s:s s:i s:s s:s s:s s:i s:i s:b}", "name",
                     pack->name, "version", pack->version, "criteria", criteria, "total_most",
                     pack->total_max, "unit_criterion", pack->unit_criterion, "unit_total",
                     pack->unit_total, "criterion_tolerance", pack->criterion_tolerance,
                     "total_tolerance", pack->total_tolerance, "cusp", cusps[pack->cusp],
                     "cusp_level", pack->cusp_level, "within", withins[pack->within], "combine",
                     combines[pack->combine], "third_unasked", unaskeds[pack->unasked],
                     "committee_span", pack->committee_span, "pass_percent", pack->pass_percent,
                     "never_lower", pack->never_lower);
}

/* ---- events from the journal ---- */

static json_t *scores_json(Endorse__V1__SeatScore **rows, size_t count)
{
    json_t *scores = json_object();
    for (size_t i = 0; i < count; i++)
        wf_put_number(scores, rows[i]->criterion, rows[i]->points);
    return scores;
}

static json_t *submitted_json(const Endorse__V1__SeatSubmitted *from)
{
    char hex[65];
    (void)sodium_bin2hex(hex, sizeof hex, from->sheet_sha256.data,
                         from->sheet_sha256.len < 32 ? from->sheet_sha256.len : 32);
    return json_pack("{s:s s:i s:o s:s}", "type", "submitted", "sheet_version",
                     (int)from->sheet_version, "scores", scores_json(from->scores, from->n_scores),
                     "sha256", hex);
}

static json_t *plain(const char *type)
{
    return type ? json_pack("{s:s}", "type", type) : NULL;
}

static json_t *ordered_json(const Endorse__V1__SeatOrdered *from)
{
    static const char *const types[] = {
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_CLOSE] = "closed",
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_SET_ASIDE] = "set-aside",
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_COUNT] = "counted",
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_PAUSE] = "paused",
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_RESUME] = "resumed",
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_CORRECT] = "correct",
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_WITHDRAW] = NULL, /* only calibrations get it */
    };
    return (size_t)from->kind < G_N_ELEMENTS(types) ? plain(types[from->kind]) : NULL;
}

static json_t *wanted_json(const Endorse__V1__SeatWanted *from)
{
    return json_pack("{s:s s:i s:i s:s}", "type", "wanted", "place", (int)from->place, "round",
                     (int)from->round, "reader", from->reader);
}

static json_t *known_json(const Endorse__V1__SeatWriterKnown *from)
{
    const char *word = from->known == ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_YES       ? "yes"
                       : from->known == ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_SUSPECT ? "suspect"
                                                                                        : "no";
    return json_pack("{s:s s:s}", "type", "known", "known", word);
}

static json_t *split_json(const Endorse__V1__SplitDecided *from)
{
    json_t *members = json_array();
    for (size_t i = 0; i < from->n_members; i++)
        wf_append(members, json_string(from->members[i]));
    return json_pack("{s:s s:o s:o}", "type", "split", "scores",
                     scores_json(from->scores, from->n_scores), "members", members);
}

static json_t *voted_json(const Endorse__V1__CommitteeVoted *from)
{
    return json_pack("{s:s s:o* s:s s:i}", "type", "voted", "scores",
                     from->n_scores ? scores_json(from->scores, from->n_scores) : NULL, "member",
                     from->seal->operator_, "quorum", (int)from->checked->quorum);
}

static json_t *appealed_json(bool rescore, bool by_office)
{
    return json_pack("{s:s s:s s:b}", "type", "appealed", "kind", rescore ? "rescore" : "clerical",
                     "by_office", by_office);
}

/* An event as the second implementation reads it; NULL if the result does not depend on it. */
static json_t *event_json(enum wf_message message, const ProtobufCMessage *payload)
{
    static const char *const plain_types[WF_MESSAGE_COUNT] = {
        [WF_MESSAGE_PAPER_SEALED] = "sealed",
        [WF_MESSAGE_PAPER_VOIDED] = "voided",
        [WF_MESSAGE_SEAT_ACCEPTED] = "accepted",
        [WF_MESSAGE_SEAT_DECLINED] = "declined",
        [WF_MESSAGE_SEAT_OPENED] = "opened",
        [WF_MESSAGE_SEAT_RECUSED] = "recused",
        [WF_MESSAGE_SEAT_QUESTIONED] = "questioned",
        [WF_MESSAGE_SEAT_CORRECTION_REQUESTED] = "correction-requested",
        [WF_MESSAGE_CORRECTION_APPROVED] = "correction-approved",
    };
    switch ((int)message) {
    case WF_MESSAGE_PAPER_APPEALED: {
        const Endorse__V1__PaperAppealed *from = (const void *)payload;
        return appealed_json(from->kind == ENDORSE__V1__APPEAL_KIND__APPEAL_RESCORE, false);
    }
    case WF_MESSAGE_SEAT_TOLD: {
        const Endorse__V1__SeatTold *from = (const void *)payload;
        return from->kind == ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_RESCORE
                   ? appealed_json(/* rescore */ true, /* by_office */ true)
                   : NULL;
    }
    case WF_MESSAGE_COMMITTEE_CALLED:
        return ((const Endorse__V1__CommitteeCalled *)payload)->rereads ? plain("reread") : NULL;
    case WF_MESSAGE_COMMITTEE_VOTED:
        return voted_json((const void *)payload);
    case WF_MESSAGE_SPLIT_DECIDED:
        return split_json((const void *)payload);
    case WF_MESSAGE_SEAT_WANTED:
        return wanted_json((const void *)payload);
    case WF_MESSAGE_SEAT_ORDERED:
        return ordered_json((const void *)payload);
    case WF_MESSAGE_SEAT_SUBMITTED:
        return submitted_json((const void *)payload);
    case WF_MESSAGE_SEAT_WRITER_KNOWN:
        return known_json((const void *)payload);
    default:
        return plain(plain_types[message]);
    }
}

/* ---- reading the journals ---- */

struct history {
    struct exam_service *service;
    char aggregate[WF_KIND_MAX + WF_ID_MAX + 2];
    json_t *events;
    bool broken;
};

static bool take_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct history *history = context;
    size_t length = strlen(history->aggregate);
    (void)ms;
    (void)n;
    /* Skips lines of other aggregates without unpacking them. A packed line starts with its aggregate: one byte of
     * tag, one of length, and then the name. */
    if (bytes.length < length + 2 || bytes.data[1] != length ||
        memcmp(bytes.data + 2, history->aggregate, length) != 0)
        return true;
    struct wf_arena *arena = &history->service->arena;
    wf_arena_clear(arena);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, arena);
    history->broken = history->broken || !line;
    if (!line || line->step != ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED)
        return true;
    enum wf_message message = wf_message_find(line->type);
    const ProtobufCMessage *payload = NULL;
    if (message != WF_MESSAGE_TICK)
        payload = wf_unpack(wf_message_row(message)->descriptor,
                            (struct wf_bytes){line->payload.data, line->payload.len}, arena);
    json_t *event = payload ? event_json(message, payload) : NULL;
    if (event) {
        wf_put_number(event, "at", line->time_ms);
        wf_append(history->events, event);
    }
    return true;
}

static json_t *read_history(struct exam_service *service, const char *kind, const char *id,
                            struct wf_error *error)
{
    struct history history = {.service = service, .events = json_array()};
    (void)snprintf(history.aggregate, sizeof history.aggregate, "%s/%s", kind, id);
    int result = wf_store_journal(service->store, wf_partition(id), 0, take_line, &history, error);
    wf_arena_clear(&service->arena);
    if (result == 0 && !history.broken)
        return history.events;
    json_decref(history.events);
    if (result == 0)
        (void)wf_fail(error, WF_BROKEN, "a journal line of %s cannot be read", kind);
    return NULL;
}

int exam_gate_input(struct exam_service *service, const char *handle, const struct paper *paper,
                    struct wf_buffer *json, struct wf_error *error)
{
    json_auto_t *seats = json_array(), *events = read_history(service, "paper", handle, error);
    if (!events)
        return -1;
    for (int32_t i = 0; i < paper->seat_count; i++) {
        json_t *seat = read_history(service, "seat", paper->seats[i].code, error);
        if (!seat)
            return -1;
        wf_append(seats, json_pack("{s:s s:o}", "code", paper->seats[i].code, "events", seat));
    }
    json_auto_t *whole = json_pack("{s:s s:o s:O s:O}", "handle", handle, "pack",
                                   exam_gate_pack(&paper->pack), "paper", events, "seats", seats);
    char *text = json_dumps(whole, JSON_COMPACT);
    if (!text)
        return wf_fail(error, WF_BROKEN, "the events of a paper cannot be written as JSON");
    wf_buffer_append(json, text, strlen(text) + 1);
    free(text);
    return 0;
}

/* ---- comparing ---- */

static const char *path_of(const struct paper *paper)
{
    if (paper->result.by_committee)
        return "committee";
    return paper->result.path == ADJUDICATE_PATH_THIRD ? "third" : "pair";
}

/* The paper's own result, in the second implementation's output format. */
static json_t *own_result(const struct paper *paper)
{
    json_t *counted = json_array(), *criteria = json_array();
    for (int32_t place = 1; place <= EXAM_SLOTS && !paper->result.by_committee; place++) {
        int32_t seat = paper_seat_at(paper, place);
        if (seat >= 0 && paper->seats[seat].counted)
            wf_append(counted, json_string(paper->seats[seat].code));
    }
    for (int32_t i = 0; i < paper->pack.criteria_count; i++)
        wf_append(criteria, json_integer(paper->result.criteria[i]));
    return json_pack("{s:s s:o s:I s:o s:b}", "path", path_of(paper), "counted", counted, "score",
                     (json_int_t)paper->result.score, "criteria", criteria, "passed",
                     paper->result.passed);
}

bool exam_gate_compare(const struct paper *paper, const char *answer, struct wf_buffer *why)
{
    json_auto_t *theirs = json_loads(answer, 0, NULL), *ours = own_result(paper);
    const char *member;
    json_t *value;
    bool same = wf_flag_in(theirs, "sound");
    if (!same) {
        const char *reason = json_string_value(json_object_get(theirs, "why"));
        wf_format_text(why, TEXT_GATE_UNSOUND, {"reason", reason});
    }
    json_object_foreach(ours, member, value)
    {
        if (!same || json_equal(value, json_object_get(theirs, member)))
            continue;
        wf_format_text(why, TEXT_GATE_DIFFERS, {"member", member});
        same = false;
    }
    return same;
}

bool exam_gate_agrees(struct exam_service *service, const char *handle, const struct paper *paper,
                      char why[static EXAM_CERTIFICATE_MAX + 1])
{
    struct wf_buffer json = {0}, reason = {0};
    struct wf_error error = {0};
    bool agrees = false;
    if (!service->recheck)
        wf_buffer_text(&reason, TEXT_GATE_MISSING);
    else if (exam_gate_input(service, handle, paper, &json, &error))
        wf_format_text(&reason, TEXT_GATE_UNREADABLE, {"reason", error.text});
    else {
        char *answer = service->recheck((const char *)json.data);
        agrees = answer && exam_gate_compare(paper, answer, &reason);
        free(answer);
    }
    (void)snprintf(why, EXAM_CERTIFICATE_MAX + 1, "%s", wf_buffer_string(&reason));
    wf_buffer_fini(&reason);
    wf_buffer_fini(&json);
    return agrees;
}
