/* Builds the bulk acts that bring in a sitting's scores and essays, and the steps that take them back.  An item is one
 * part of one examinee's exam, and its steps are sent in order; a step that is refused ends its item.  Each imported
 * item also stores what it brought and the score that it replaced, for the Undo in sitting_result.c. */
#include "sitting_import.h"

#include "wf_exam_form.h"

#include "endorse/v1/events.pb-c.h"

static void add_step(struct wf_bulk *bulk, enum wf_message message, const ProtobufCMessage *payload)
{
    wf_bulk_add_step(bulk,
                     &(struct wf_bulk_step){message, payload, .when = WF_BULK_WHEN(AFTER_SUCCESS)});
}

void sitting_add_withdrawal(struct wf_bulk *bulk, const struct exam_record *examinee,
                            enum sitting_part part, const char *reason)
{
    Endorse__V1__ExamPartWithdrawn withdrawn = ENDORSE__V1__EXAM_PART_WITHDRAWN__INIT;
    withdrawn.exam_id = examinee->exam_id;
    withdrawn.part = (int32_t)part;
    withdrawn.reason = reason;
    add_step(bulk, WF_MESSAGE_EXAM_PART_WITHDRAWN, &withdrawn.base);
}

bool sitting_needs_withdrawal(const struct exam_record *examinee, int64_t other)
{
    int64_t pass_mark = examinee->pass_mark;
    return !examinee->is_earlier && (examinee->correct >= pass_mark) != (other >= pass_mark);
}

void sitting_add_score(struct wf_bulk *bulk, const struct exam_record *examinee, int64_t correct)
{
    Endorse__V1__ExamPartResult result = ENDORSE__V1__EXAM_PART_RESULT__INIT;
    result.exam_id = examinee->exam_id;
    result.part = SITTING_SCORE;
    result.correct = (int32_t)correct;
    result.items = (int32_t)examinee->items;
    add_step(bulk, WF_MESSAGE_EXAM_PART_RESULT, &result.base);
}

static void add_essays(struct wf_bulk *bulk, const json_t *ready)
{
    Endorse__V1__EssaySubmitted essay = ENDORSE__V1__ESSAY_SUBMITTED__INIT;
    const json_t *answers = json_object_get(ready, "answers");
    const char *texts[WF_EXAM_PROMPTS_MAX], *prompts[WF_EXAM_PROMPTS_MAX];
    essay.exam_id = wf_text_in(ready, "examId");
    essay.form = wf_text_in(ready, "form");
    essay.language = wf_text_in(ready, "language");
    essay.answers = texts;
    essay.n_answers = MIN(json_array_size(answers), WF_EXAM_PROMPTS_MAX);
    essay.prompts = prompts;
    essay.n_prompts = essay.n_answers;
    for (size_t i = 0; i < essay.n_answers; i++) {
        texts[i] = wf_text_in(json_array_get(answers, i), "text");
        prompts[i] = wf_text_in(json_array_get(answers, i), "promptId");
    }
    add_step(bulk, WF_MESSAGE_ESSAY_SUBMITTED, &essay.base);
}

/* Adds the steps for one score or set of essays. What it brought is stored as "<part> <mark>" for essays, and as
 * "<part> <correct> [<replaced score>]" for a score. */
static void add_item(struct wf_bulk *bulk, const json_t *ready, enum sitting_part part)
{
    unsigned row = (unsigned)wf_bulk_items(bulk) + 1;
    g_autoptr(GString) brought = g_string_new(NULL);
    struct exam_record before = {.exam_id = wf_text_in(ready, "examId"),
                                 .correct = wf_number_in(ready, "before"),
                                 .items = wf_number_in(ready, "items"),
                                 .pass_mark = wf_number_in(ready, "passMark"),
                                 .is_earlier = wf_flag_in(ready, "isEarlier")};
    int64_t correct = wf_number_in(ready, "correct");
    bool replaces = wf_flag_in(ready, "replaces");
    wf_bulk_add_item(bulk, wf_text_in(ready, "id"), row);
    if (replaces && (part == SITTING_ESSAYS || sitting_needs_withdrawal(&before, correct)))
        sitting_add_withdrawal(bulk, &before, part, TEXT_SITTING_REPLACED);
    if (part == SITTING_ESSAYS) {
        add_essays(bulk, ready);
        g_string_printf(brought, "%d %s", part, wf_text_in(ready, "mark"));
    } else {
        sitting_add_score(bulk, &before, correct);
        g_string_printf(brought, "%d %d", part, (int)correct);
        if (replaces)
            g_string_append_printf(brought, " %d", (int)before.correct);
    }
    wf_bulk_add_shared(bulk, wf_text_in(ready, "id"), row, brought->str, 0);
}

/* Essays go first, so that a new score does not complete an exam whose essays are about to be replaced. */
struct wf_bulk *sitting_bulk_of(const json_t *trial)
{
    struct wf_bulk *bulk = wf_bulk_create();
    const json_t *essays = json_object_get(trial, "essays"),
                 *scores = json_object_get(trial, "scores");
    FOR_EACH_IN (essay, essays)
        add_item(bulk, essay, SITTING_ESSAYS);
    FOR_EACH_IN (score, scores)
        add_item(bulk, score, SITTING_SCORE);
    return bulk;
}
