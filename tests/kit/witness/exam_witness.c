/* The witness of endorse-exam. */
#include "exam_service.h"
#include "mem_store.h"
#include "witness.h"

static struct exam_service exam;

static void *service(const void *policy)
{
    if (policy)
        exam.policy = *(const struct exam_policy *)policy;
    return &exam;
}

WITNESS(paper, service, NULL);
WITNESS(seat, service, NULL);
WITNESS(pool, service, NULL);

enum wf_service witness_open(void)
{
    WF_ASSERT(exam_service_init(&exam, WF_SOURCE_DIR "/deploy/exam/rules", &(struct wf_error){0}) ==
              0);
    exam.store = mem_store_create(WF_EXAM);
    return WF_EXAM;
}
