/* Answers the questions of the workspace's pages for exam sittings.  Its own view gives fingerprints ("marks") of the
 * stored essays, by which an import can tell whether a file has the same ones without being shown their text.  The
 * other views are in report_forms.c. */
#include "report.h"

#include "intake_paper_gather.h"
#include "paper_key.h"
#include "report_forms.h"
#include "wf_arena.h"
#include "wf_exam_answer_mark.h"
#include "wf_seal.h"
#include "wf_views.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>

enum { MARKS_AT_ONCE = 50, ESSAY_ARENA = 256 * 1024 };

/* Adds the fingerprint of all the essays, and one for each answer if `marks` has "answerMarks".  The answers count in the
 * form's order, with an empty one for each prompt that was not chosen. */
static void add_marks(const struct intake *intake, const Endorse__V1__EssaySubmitted *essay,
                      json_t *marks)
{
    const struct wf_exam_form *form =
        essay->n_prompts ? wf_exam_form_named(intake->materials, essay->form) : NULL;
    size_t count = form ? (size_t)form->prompt_count : MIN(essay->n_answers, WF_EXAM_PROMPTS_MAX);
    const char *answers[WF_EXAM_PROMPTS_MAX];
    char mark[WF_EXAM_MARK + 1];
    json_t *each = json_object_get(marks, "answerMarks");
    for (size_t i = 0; i < count; i++) {
        answers[i] = form ? "" : essay->answers[i];
        for (size_t k = 0; form && k < essay->n_prompts; k++) {
            if (strcmp(essay->prompts[k], form->prompts[i].id) == 0)
                answers[i] = essay->answers[k];
        }
    }
    wf_exam_essays_mark(essay->form, essay->language, answers, count, mark);
    wf_put_text(marks, "essaysMark", mark);
    wf_put_text(marks, "essaysLanguage", essay->language);
    for (size_t i = 0; each && i < count; i++) {
        wf_exam_answer_mark(answers[i], mark);
        wf_append(each, json_string(mark));
    }
}

/* Adds nothing if the essays are destroyed, or are still on their way to the paper. */
static int mark_of(const struct intake *intake, const char *handle, json_t *marks,
                   struct wf_error *error)
{
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    struct wf_arena arena;
    wf_arena_init(&arena, ESSAY_ARENA);
    const Endorse__V1__EssaySubmitted *essay =
        intake_paper_load(intake, handle, paper, error)
            ? NULL
            : intake_paper_open_answers(intake, handle, paper, &arena, error);
    if (essay)
        add_marks(intake, essay, marks);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return essay || error->code == WF_NOT_FOUND || error->code == WF_BROKEN ? 0 : -1;
}

struct search {
    wf_date on;
    json_t *handles; /* by application */
    json_t *earlier; /* by application: the last essays before that day */
};

/* For an application that was asked about, notes the paper of the sitting on that day, or else its current paper.
 * Also notes the last paper from before that day. */
static void note_handle(void *context, const char *id, const struct read_brief *brief)
{
    const struct search *search = context;
    const struct read_exam *kept = read_exam_of(brief);
    if (!kept || !json_object_get(search->handles, id))
        return;
    const char *handle = kept->exam.paper;
    for (int32_t i = 0; i < kept->attempts.count; i++) {
        if (kept->attempts.list[i].sitting_on == search->on && kept->attempts.list[i].essays[0])
            handle = kept->attempts.list[i].essays;
        if (kept->attempts.list[i].sitting_on < search->on && kept->attempts.list[i].essays[0])
            wf_put_text(search->earlier, id, kept->attempts.list[i].essays);
    }
    wf_put_text(search->handles, id, handle);
}

/* Answers "marks" {on, applications, isBrief} with {application: {essaysMark, essaysLanguage,
 * answerMarks, earlierMarks}}, for the first 50 applications. */
static json_t *view_marks(void *context, const json_t *asked, struct wf_error *error)
{
    const struct report_viewing *viewing = context;
    json_auto_t *handles = json_object(), *earlier = json_object(), *marks = json_object();
    struct search search = {.handles = handles, .earlier = earlier};
    if (!wf_date_parse(wf_text_in(asked, "on"), &search.on))
        return json_object();
    bool is_brief = wf_flag_in(asked, "isBrief");
    const char *id = NULL;
    const json_t *handle = NULL;
    for (size_t i = 0;
         i < MARKS_AT_ONCE &&
         (id = json_string_value(json_array_get(json_object_get(asked, "applications"), i)));
         i++)
        wf_put_text(handles, id, "");
    if (read_files_each(viewing->intake, viewing->question->association, note_handle, &search,
                        error))
        return NULL;
    json_object_foreach(handles, id, handle)
    {
        json_t *own = json_pack("{s:s s:o*}", "essaysMark", "", "answerMarks",
                                is_brief ? NULL : json_array());
        wf_put(marks, id, own);
        if (json_string_length(handle) &&
            mark_of(viewing->intake, json_string_value(handle), own, error))
            return NULL;
    }
    if (is_brief)
        return json_incref(marks);
    json_object_foreach(earlier, id, handle)
    {
        json_auto_t *old = json_pack("{s:[]}", "answerMarks");
        if (mark_of(viewing->intake, json_string_value(handle), old, error))
            return NULL;
        (void)json_object_set(json_object_get(marks, id), "earlierMarks",
                              json_object_get(old, "answerMarks"));
    }
    return json_incref(marks);
}

int report_essays_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_ESSAYS_FORMS, report_view_forms},
                                                   {WF_VIEW_ESSAYS_OFFERS, report_view_offers},
                                                   {WF_VIEW_ESSAYS_SITTING, report_view_sitting},
                                                   {WF_VIEW_ESSAYS_MARKS, view_marks},
                                                   {0}};
    struct report_viewing viewing = {service, (const void *)payload};
    (void)worker, (void)id, (void)state;
    return wf_view_answer(views, &viewing, viewing.question, reply, error);
}
