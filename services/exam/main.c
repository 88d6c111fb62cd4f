/* endorse-exam: wiring only.  See SPEC.md. */
#include "exam_service.h"

#include "office_scales.h"
#include "office_unreleased.h"
#include "recheck.h"
#include "wf_config.h"
#include "wf_shared_settings.h"
#include "wf_worker.h"

#include <malloc.h>
#include <stdlib.h>

static const struct wf_setting settings[] = {
    WF_SHARED_RULES_DIR,
    WF_SHARED_EXAM_FORMS_DIR_OR(""),
    {"respond_days", WF_SETTING_NUMBER, "5", 1, 90, "days a reader has to accept a seat"},
    {"due_days", WF_SETTING_NUMBER, "21", 1, 365, "days a reader has to lock their scores"},
    {"grace_days", WF_SETTING_NUMBER, "3", 0, 60,
     "days after the due date before another reader may take over"},
    {"attestation_hours", WF_SETTING_NUMBER, "72", 0, 720,
     "longest wait for a reader to say whether they know the writer"},
    {"gate_hold_hours", WF_SETTING_NUMBER, "0", 0, 8760,
     "shortest time between a result and its release"},
    {"committee_members", WF_SETTING_NUMBER, "3", 1, 8, "fewest members of a committee"},
    WF_SHARED_CALIBRATION_PERCENT,
    WF_SHARED_KEEP_TEXT_DAYS,
};

static const struct wf_watched watched[] = {
    {.condition = WF_CONDITION_PAPER_UNASSIGNABLE, .is_number_secret = true},
    {.condition = WF_CONDITION_PAPER_UNANSWERED, .is_number_secret = true},
    {.condition = WF_CONDITION_PAPER_COMMITTEE, .is_number_secret = true},
    {.condition = WF_CONDITION_PAPER_CORRECTION, .is_number_secret = true},
    {.condition = WF_CONDITION_PAPER_GATE, .is_number_secret = true},
};

static int open_exam(struct wf_worker *worker, void **service, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct exam_service *exam = calloc(1, sizeof *exam);
    WF_ASSERT(exam != NULL);
    (void)mallopt(M_MMAP_THRESHOLD, 1 << 20); /* return a job's copy of the pool to the system */
    *service = exam;
    exam->worker = worker;
    exam->policy = (struct exam_policy){
        .respond_days = (int32_t)wf_config_number(config, "respond_days"),
        .due_days = (int32_t)wf_config_number(config, "due_days"),
        .grace_days = (int32_t)wf_config_number(config, "grace_days"),
        .attestation_hours = (int32_t)wf_config_number(config, "attestation_hours"),
        .gate_hold_hours = (int32_t)wf_config_number(config, "gate_hold_hours"),
        .committee_members = (int32_t)wf_config_number(config, "committee_members"),
        .calibration_percent = (int32_t)wf_config_number(config, "calibration_percent"),
        .keep_text_days = (int32_t)wf_config_number(config, "keep_text_days"),
    };
    exam->recheck = recheck;
    if (exam_service_init(exam, wf_config_text(config, "rules_dir"), error))
        return -1;
    exam->scales = office_scales_read(wf_config_text(config, "exam_forms_dir"), error);
    return exam->scales ? 0 : -1;
}

static int start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    ((struct exam_service *)service)->store = wf_worker_store(worker);
    exam_start_pool(service, worker);
    return office_unreleased_recall(service, error);
}

static wf_time turn(void *service, struct wf_worker *worker, wf_time now)
{
    wf_time next_check = office_scales_turn(service, worker, now);
    wf_time next_count = office_unreleased_turn(service, now);
    return MIN(next_check, next_count);
}

static int reload(void *service, struct wf_error *error)
{
    struct exam_service *exam = service;
    const struct wf_config *config = wf_worker_config(exam->worker);
    struct exam_scales *scales =
        office_scales_read(wf_config_text(config, "exam_forms_dir"), error);
    if (!scales || exam_service_reload(exam, wf_config_text(config, "rules_dir"), error)) {
        office_scales_free(scales);
        return -1;
    }
    office_scales_free(exam->scales);
    exam->scales = scales;
    return 0;
}

static void close_exam(void **service)
{
    if (*service == NULL)
        return;
    exam_service_fini(*service);
    free(*service);
    *service = NULL;
}

static const void *policy(void *service)
{
    return &((struct exam_service *)service)->policy;
}

int main(int argc, char **argv)
{
    const struct wf_domain domain = {
        .service = WF_EXAM,
        .program = "endorse-exam",
        .is_discreet = true,
        .summary = "assigns anonymous papers to exam readers and releases a verified result",
        .handlers = exam_handlers,
        .handler_count = exam_handler_count,
        .questions = exam_questions,
        .question_count = exam_question_count,
        .settings = settings,
        .setting_count = sizeof settings / sizeof settings[0],
        .watched = watched,
        .watched_count = sizeof watched / sizeof watched[0],
        .open = open_exam,
        .start = start,
        .close = close_exam,
        .policy = policy,
        .reload = reload,
        .turn = turn,
        .report = office_unreleased_report,
        .perform = exam_perform,
        .aside = exam_lay_aside,
        .seal_text = exam_seal_reason,
    };
    return wf_program_main(&domain, argc, argv);
}
