/* Jobs that run after a commit: choosing readers, checking a result, logging a seed's hash.  Results
 * come back as acts.  If a crash loses a job, the machine's deadline starts it again. */
#include "exam_service.h"

#include "wf_config.h"
#include "wf_log.h"
#include "wf_seal.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

/* Loads the state of an aggregate as it is stored now. */
static int load(struct wf_store *store, const struct wf_machine *machine, const char *id,
                void *state, struct wf_error *error)
{
    struct wf_load wanted = {.kind = machine->kind, .id = id};
    int result = wf_store_load(store, &wanted, 1, error);
    if (result == 0)
        result = machine->read(&wanted.fields, state, error);
    wf_fields_fini(&wanted.fields);
    return result;
}

static void submit(struct wf_worker *worker, enum wf_message message, const struct wf_address *to,
                   const struct wf_buffer *packed)
{
    const struct wf_act act = {.message = message,
                               .to = *to,
                               .actor = "exam",
                               .key = "",
                               .message_id = "job",
                               .payload = wf_buffer_bytes(packed)};
    (void)wf_worker_submit(worker, &act); /* if the queue is full, the deadline retries */
}

/* ---- choosing readers ---- */

void exam_pack_plan(struct pool_event *planned, struct wf_buffer *packed)
{
    static Endorse__V1__PlannedSlot slots[POOL_ROWS_MAX], *slot_rows[POOL_ROWS_MAX];
    static Endorse__V1__PlannedLack lacks[POOL_LACKS_MAX], *lack_rows[POOL_LACKS_MAX];
    Endorse__V1__PoolPlanned message = ENDORSE__V1__POOL_PLANNED__INIT;
    for (int32_t i = 0; i < planned->row_count; i++) {
        endorse__v1__planned_slot__init(&slots[i]);
        slots[i].handle = planned->rows[i].handle;
        slots[i].place = (uint32_t)planned->rows[i].place;
        slots[i].reader = planned->rows[i].reader;
        slot_rows[i] = &slots[i];
    }
    for (int32_t i = 0; i < planned->lack_count; i++) {
        endorse__v1__planned_lack__init(&lacks[i]);
        lacks[i].handle = planned->lacks[i].handle;
        lacks[i].certificate = planned->lacks[i].certificate;
        lack_rows[i] = &lacks[i];
    }
    char made_on[WF_DATE_TEXT];
    wf_date_format(planned->made_on, made_on);
    message.plan = planned->plan;
    message.made_on = made_on;
    message.repaired = planned->repaired;
    message.calibration_percent = (uint32_t)planned->calibration_percent;
    message.rules = (uint32_t)planned->rules.version;
    message.respond_days = (uint32_t)planned->rules.respond_days;
    message.due_days = (uint32_t)planned->rules.due_days;
    message.slots = slot_rows;
    message.n_slots = (size_t)planned->row_count;
    message.lacking = lack_rows;
    message.n_lacking = (size_t)planned->lack_count;
    wf_pack(&message.base, packed);
}

/* Whether the last plan already covers this job.  In a burst, every paper and every stale plan asks
 * for a new plan, and one that was made after they asked serves them all. */
static bool is_planned(const struct exam_service *service, const struct exam_job *job,
                       wf_date today)
{
    return !job->is_due && job->changes <= service->last_plan.changes &&
           job->repair == service->last_plan.repair && today == service->last_plan.on;
}

static int choose(struct exam_service *service, struct wf_worker *worker,
                  const struct wf_address *address, const struct exam_job *job,
                  struct wf_error *error)
{
    wf_date today = wf_time_to_utc_date(wf_worker_now(worker));
    if (is_planned(service, job, today))
        return 0;
    g_autofree struct pool *pool = g_new0(struct pool, 1);
    g_autofree struct pool_event *planned = g_new0(struct pool_event, 1);
    struct wf_buffer packed = {0};
    if (load(service->store, &pool_machine, address->id, pool, error))
        return -1;
    pool->rules = pool_newest_rules(&service->policy);
    pool_choose(pool, today, job->repair, planned);
    service->last_plan.changes = pool->changes;
    service->last_plan.on = today;
    service->last_plan.repair = job->repair;
    planned->calibration_percent = service->policy.calibration_percent;
    exam_pack_plan(planned, &packed);
    submit(worker, WF_MESSAGE_POOL_PLANNED, address, &packed);
    wf_buffer_fini(&packed);
    return 0;
}

/* ---- the gate ---- */

static int ask_gate(struct exam_service *service, struct wf_worker *worker,
                    const struct wf_address *address, struct wf_error *error)
{
    char why[EXAM_CERTIFICATE_MAX + 1];
    Endorse__V1__PaperGated message = ENDORSE__V1__PAPER_GATED__INIT;
    g_autofree struct paper *paper = g_new0(struct paper, 1);
    struct wf_buffer packed = {0};
    int result = load(service->store, &paper_machine, address->id, paper, error);
    if (result == 0 && paper->result.decided) {
        message.resolution = paper->resolution + 1;
        message.agrees = exam_gate_agrees(service, address->id, paper, why);
        message.why = why;
        if (!message.agrees)
            wf_log(WF_LOG_EXAM_GATE, "paper=%s resolution=%u", address->id, message.resolution);
        wf_pack(&message.base, &packed);
        submit(worker, WF_MESSAGE_PAPER_GATED, address, &packed);
    }
    wf_buffer_fini(&packed);
    return result;
}

static void publish_seed(const uint8_t sha256[static 32])
{
    char hex[65];
    (void)sodium_bin2hex(hex, sizeof hex, sha256, 32);
    wf_log(WF_LOG_EXAM_SEED, "sha256=%s", hex);
}

/* The pool learns the settings only from a plan.  Without one now, it could give out another calibration first. */
static void end_calibration(struct exam_service *service, struct wf_worker *worker)
{
    const struct wf_address pool = {.service = WF_EXAM, .kind = "pool", .id = EXAM_POOL};
    const struct exam_job job = {.kind = EXAM_JOB_PLAN, .is_due = true};
    exam_perform(service, worker, &pool, &job, sizeof job);
}

void exam_start_pool(struct exam_service *service, struct wf_worker *worker)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct wf_error error = {0};
    uint8_t digest[32];
    if (wf_partition(EXAM_POOL) % wf_config_instances(config, WF_EXAM) !=
        (unsigned)wf_config_number(config, "instance"))
        return;
    g_autofree struct pool *pool = g_new0(struct pool, 1);
    if (load(service->store, &pool_machine, EXAM_POOL, pool, &error) < 0) {
        wf_log(WF_LOG_EFFECT_FAILED, "job=%d reason=%s", (int)EXAM_JOB_SEED,
               wf_error_name(error.code));
    } else if (pool->seed_count > 0) {
        wf_sha256((struct wf_bytes){pool->seeds[pool->seed_count - 1].bytes, POOL_SEED}, digest);
        publish_seed(digest);
        if (service->policy.calibration_percent == 0 && pool_is_calibrating(pool))
            end_calibration(service, worker);
    }
}

void exam_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                  const void *job, size_t size)
{
    struct exam_job given;
    struct wf_error error = {0};
    int result = 0;
    WF_ASSERT(size == sizeof given);
    memcpy(&given, job, sizeof given);
    if (given.kind == EXAM_JOB_PLAN)
        result = choose(service, worker, aggregate, &given, &error);
    else if (given.kind == EXAM_JOB_GATE)
        result = ask_gate(service, worker, aggregate, &error);
    else
        publish_seed(given.seed_sha256);
    if (result < 0) /* the machine's deadline retries the job */
        wf_log(WF_LOG_EFFECT_FAILED, "job=%d reason=%s", (int)given.kind,
               wf_error_name(error.code));
}
