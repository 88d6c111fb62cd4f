/* In a sandbox, a portal scores its own applicants' essays. */
#include "application_essay.h"

#include "application_codec.h"
#include "intake.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_current.h"
#include "wf_exam_scoring.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

/* Makes up top scores for a pass and bottom scores for a failure, which hold under any rule pack.
 * A failed appeal keeps its scores. */
static void pack_scores(const struct application_exam *exam, const struct adjudicate_pack *pack,
                        bool passed, struct wf_buffer *kept)
{
    Endorse__V1__SandboxScored scored = ENDORSE__V1__SANDBOX_SCORED__INIT;
    Endorse__V1__PaperResult result = ENDORSE__V1__PAPER_RESULT__INIT;
    Endorse__V1__CriterionResult rows[WF_EXAM_CRITERIA_MAX], *list[WF_EXAM_CRITERIA_MAX];
    result.handle = exam->paper;
    result.resolution = (uint32_t)exam->resolution + 1;
    result.passed = passed;
    result.pass_percent = pack->pass_percent;
    result.criteria = list;
    int32_t sheets = pack->within == ADJUDICATE_WITHIN_SUM ? 2 : 1;
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        const struct adjudicate_criterion *criterion = &pack->criteria[i];
        endorse__v1__criterion_result__init(&rows[i]);
        rows[i].criterion = criterion->name;
        rows[i].most = sheets * criterion->max;
        rows[i].floor = adjudicate_result_floor(pack, i);
        rows[i].hundredths = MAX(100 * sheets * (passed ? criterion->max : criterion->min),
                                 exam->criteria[i].hundredths);
        result.score_hundredths += criterion->weight * rows[i].hundredths;
        result.most += criterion->weight * rows[i].most;
        list[result.n_criteria++] = &rows[i];
    }
    scored.kept = &result;
    wf_pack(&scored.base, kept);
}

int portal_seal_scores(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                       struct wf_buffer *kept, struct wf_error *error)
{
    const struct intake *intake = service;
    g_autofree struct application_state *file = g_new0(struct application_state, 1);
    if (wf_current_read(intake->worker, &application_machine, meta->self.id, file, error))
        return -1;
    const struct application_exam *exam = &file->exam;
    const struct wf_exam_form *form = wf_exam_form_named(intake->materials, exam->form);
    bool waits = file->state == APPLICATION_EXAM_ELIGIBLE && exam->paper[0] &&
                 (exam->part_two == EXAM_OPEN || exam->appealed_on);
    if (!wf_config_flag(wf_worker_config(intake->worker), "sandbox") ||
        strcmp(file->portal, meta->actor) != 0 || !waits || !form)
        return wf_fail(error, WF_DENIED, "this portal has no essays here that wait for a result");
    struct adjudicate_pack pack;
    if (!wf_exam_scoring(form, intake->policy.packs, &pack))
        return wf_fail(error, WF_DENIED,
                       "the form of these essays has no rule pack or no pass mark");
    Endorse__V1__SandboxScored *wanted =
        endorse__v1__sandbox_scored__unpack(NULL, payload.length, payload.data);
    WF_ASSERT(wanted); /* the runtime has validated it */
    pack_scores(exam, &pack, wanted->passed, kept);
    endorse__v1__sandbox_scored__free_unpacked(wanted, NULL);
    return 0;
}

int portal_decode_scores(void *service, const ProtobufCMessage *payload, void *event,
                         struct wf_error *error)
{
    const Endorse__V1__SandboxScored *scored = (const void *)payload;
    if (!scored->kept)
        return wf_fail(error, WF_INVALID, "the scores came unsealed");
    return application_decode(service, &scored->kept->base, event, error);
}
