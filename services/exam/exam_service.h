/* exam_service.h - what the parts of endorse-exam share outside the pure cores.  See SPEC.md. */
#ifndef EXAM_SERVICE_H
#define EXAM_SERVICE_H

#include "exam_stored_fields.h"

#include "wf_arena.h"
#include "wf_domain.h"
#include "wf_format_text.h"
#include "wf_payload.h"
#include "wf_worker.h"

#include "exam_texts.def"

#include "endorse/v1/exam.pb-c.h"

#include <jansson.h>

struct exam_unreleased {
    wf_time midnight;      /* as of which they were counted; 0: there is no count yet */
    int64_t papers, weeks; /* both 0: only a few */
};

struct exam_service {
    struct wf_worker *worker; /* borrowed; NULL in tests without one */
    struct wf_store *store;   /* borrowed: texts, cards of operators, journals */
    struct exam_policy policy;
    struct rule_packs *packs;   /* owned */
    struct exam_scales *scales; /* owned; may be NULL */
    struct wf_arena arena;      /* for what is unpacked here */
    struct office_board *board; /* owned; made when first needed */
    struct {
        uint64_t changes;
        wf_date on;
        bool repair;
    } last_plan;
    struct exam_unreleased unreleased;
    wf_time next_count_try; /* monotonic */
    /* The second implementation; NULL: there is none, and nothing is released. */
    char *(*recheck)(const char *json);
};
/* Reads the rule packs and makes the arena; worker, store and policy are set by the caller. */
int exam_service_init(struct exam_service *service, const char *rules_folder,
                      struct wf_error *error) WF_MUST_CHECK;
/* On error the old packs stay in force. */
int exam_service_reload(struct exam_service *service, const char *rules_folder,
                        struct wf_error *error) WF_MUST_CHECK;
void exam_service_fini(struct exam_service *service);

/* The machines and their tables, for main.c and for tests. */
extern const struct wf_machine paper_machine, seat_machine, pool_machine, exam_operator_machine;
extern const struct wf_handler exam_handlers[];
extern const size_t exam_handler_count;
/* A page of `exam workload` as a packed ExamAnswer; `from` as in ExamPool. */
int exam_workload_page(const struct pool *pool, uint32_t from, wf_date today,
                       struct wf_buffer *reply, struct wf_error *error) WF_MUST_CHECK;
extern const struct wf_question exam_questions[];
extern const size_t exam_question_count;

/* ---- messages -> events ---- */
int paper_decode(void *service, const ProtobufCMessage *payload, void *event,
                 struct wf_error *error);
int seat_decode(void *service, const ProtobufCMessage *payload, void *event,
                struct wf_error *error);
int pool_decode(void *service, const ProtobufCMessage *payload, void *event,
                struct wf_error *error);
int exam_operator_decode(void *service, const ProtobufCMessage *payload, void *event,
                         struct wf_error *error);
/* wf_handler.seal of operators' acts: checks the signature and keeps whose it is. */
int exam_seal_act(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                  struct wf_buffer *kept, struct wf_error *error);

/* ---- exam_decoding.c: parts of messages.  The wf_payload_reader keeps the first error ---- */
void exam_complain(struct wf_payload_reader *reader, const char *what);
/* A required ID.  It must be valid, because it may become part of an address. */
#define EXAM_NEED(reader, to, message, member)                                                     \
    do {                                                                                           \
        PAYLOAD_TEXT(reader, to, message, member);                                                 \
        if (!wf_id_is_valid((message)->member))                                                    \
            exam_complain(reader, #member " is not a valid ID");                                   \
    } while (0)
void exam_take_tokens(struct wf_payload_reader *reader, Endorse__V1__ConflictToken **rows,
                      size_t count, struct exam_token *tokens, int32_t *token_count);
void exam_take_text(struct wf_payload_reader *reader, uint32_t version, ProtobufCBinaryData sha256,
                    ProtobufCBinaryData text, struct exam_text *to);
void exam_take_scores(struct wf_payload_reader *reader, Endorse__V1__SeatScore **rows, size_t count,
                      struct exam_scores *scores);
void exam_take_sheet(struct wf_payload_reader *reader, const Endorse__V1__SeatSubmitted *from,
                     struct exam_sheet *sheet, struct exam_scores *scores);
void exam_take_by(struct wf_payload_reader *reader, const Endorse__V1__OperatorSeal *seal,
                  const Endorse__V1__OperatorChecked *checked, struct exam_operator *by);
void exam_take_delay(struct wf_payload_reader *reader, const Endorse__V1__NoticeDelayed *from,
                     struct exam_delay *delay);
void exam_send_delay(struct wf_plan *plan, enum wf_message type, const char *to,
                     const struct exam_delay *delay);
/* wf_domain.aside: takes a text's key out of a message, so that it is never journaled.
 * See SPEC.md, "The sealed text". */
int exam_lay_aside(void *service, enum wf_message message, ProtobufCMessage *payload,
                   struct wf_buffer *aside, struct wf_error *error);

/* ---- decisions -> messages ---- */
static inline ProtobufCBinaryData exam_binary(const void *data, size_t length)
{
    return (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)data, .len = length};
}
/* The text's key, passed on from the incoming message. */
static inline ProtobufCBinaryData exam_aside_key(struct wf_plan *plan)
{
    struct wf_bytes aside = wf_plan_aside(plan);
    return exam_binary(aside.data, aside.length);
}

int paper_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
               const void *after, const void *effects, struct wf_plan *plan,
               struct wf_error *error);
int seat_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
              const void *after, const void *effects, struct wf_plan *plan, struct wf_error *error);
int pool_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
              const void *after, const void *effects, struct wf_plan *plan, struct wf_error *error);
int exam_operator_plan(void *service, const void *before, const void *event,
                       struct wf_verdict verdict, const void *after, const void *effects,
                       struct wf_plan *plan, struct wf_error *error);

/* ---- jobs (wf_domain.perform) ---- */
enum exam_job_kind { EXAM_JOB_PLAN = 1, EXAM_JOB_GATE, EXAM_JOB_SEED };
struct exam_job {
    enum exam_job_kind kind;
    bool repair;      /* for a plan: whether it is the nightly one */
    bool is_due;      /* for a plan: a deadline asks, perhaps because the last plan was lost */
    uint64_t changes; /* for a plan: the pool's change count when it asked */
    uint8_t seed_sha256[32]; /* for a seed */
};
void exam_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                  const void *job, size_t size);
/* At startup: logs the current seed's hash, in case a crash lost the job that announces it, and tells the pool if
 * calibration was turned off. */
void exam_start_pool(struct exam_service *service, struct wf_worker *worker);
/* Chooses readers for the pool's empty places, as rows in `planned`.  It is deterministic. */
void pool_choose(const struct pool *pool, wf_date today, bool repair, struct pool_event *planned);
/* Appends the packed PoolPlanned. */
void exam_pack_plan(struct pool_event *planned, struct wf_buffer *packed);
/* Appends the raw events of a paper and its seats as JSON.  WF_NOT_FOUND: no such paper. */
int exam_gate_input(struct exam_service *service, const char *handle, const struct paper *paper,
                    struct wf_buffer *json, struct wf_error *error) WF_MUST_CHECK;
json_t *exam_gate_pack(const struct adjudicate_pack *pack); /* the "pack" of that JSON */
/* Whether `answer`, from the second implementation, matches the paper's own result. */
bool exam_gate_compare(const struct paper *paper, const char *answer, struct wf_buffer *why);
/* Runs the release gate.  True if the second implementation agrees; else `why` says what
 * differs. */
bool exam_gate_agrees(struct exam_service *service, const char *handle, const struct paper *paper,
                      char why[static EXAM_CERTIFICATE_MAX + 1]);

/* Statistics of released papers, one row per form; NULL if the store did not answer. */
json_t *exam_stats(struct exam_service *service, struct wf_worker *worker, struct wf_error *error);
/* exam_agreement.c */
int exam_answer_agreement(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);

/* Name of the index that holds the sealed text of a paper and its wrapped key: members "text" and "key". */
enum { EXAM_INDEX_MAX = WF_ID_MAX + 8 };
void exam_text_index(const char *handle, char name[static EXAM_INDEX_MAX]);
#define EXAM_KEY_MEMBER "key" /* in that index */

/* ---- paper_staff_reasons.c ---- */
/* wf_domain.seal_text */
int exam_seal_reason(void *service, const struct wf_event_meta *meta,
                     const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                     struct wf_error *error);
/* Appends the reasons of the pins and of the committee's decision, oldest first; none once the text is gone. */
int exam_list_reasons(const struct exam_service *service, const char *handle, json_t *list,
                      struct wf_error *error) WF_MUST_CHECK;
/* Adds the "ticket", with which intake decrypts a paper's text and what was written about it. */
int exam_add_ticket(const struct exam_service *service, const char *handle, json_t *answer,
                    struct wf_error *error) WF_MUST_CHECK;
/* Adds what a paper's committee may see: the ticket, and the "reason" of the current proposal. */
int exam_open_to_committee(const struct exam_service *service, const char *handle,
                           const struct paper *paper, json_t *answer,
                           struct wf_error *error) WF_MUST_CHECK;
#define EXAM_POOL "readers" /* id of the one pool */

#endif
