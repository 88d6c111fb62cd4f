/* Relays the workspace's requests to the exam program.  Exam knows no association or person, so intake limits each
 * question to the asker's papers, and signs each act.  office_pass_on() checks that a named paper belongs to the
 * asker's office and is not their own, adds the committee's members and their conflicts ("marks", from office_marks.c),
 * and writes the request to send into `request->passed`.  STAFF_BLIND stands for the roles that see papers without
 * names: chief reader and committee. */
#include "office.h"

#include "intake_paper_gather.h"
#include "reader_roll.h"
#include "report.h"
#include "wf_arena.h"
#include "wf_member.h"
#include "wf_views.h"

#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include "office_texts.def"

/* Sets "seated": the current committee members of this association and of the network. */
static void put_seated(const struct own *own, const char *scope, json_t *asked)
{
    g_autoptr(GList) all = g_hash_table_get_values(own->members);
    g_autoptr(GString) seated = g_string_new("");
    for (const GList *at = all; at; at = at->next) {
        const struct account_member *member = at->data;
        uint32_t roles = strcmp(scope, STAFF_NETWORK) == 0
                             ? account_roles(&member->state)
                             : account_roles_at(&member->state, scope) |
                                   account_roles_at(&member->state, STAFF_NETWORK);
        if (roles & STAFF_BLIND)
            g_string_append_printf(seated, "%s%s", seated->len ? " " : "", member->card.id);
    }
    wf_put_text(asked, "seated", seated->str);
}

/* Refuses a paper of another office, and sets "seated" for the paper's association.  The asker's own paper is
 * refused like an unknown one, because another answer would reveal its writer. */
static int check_paper(const struct own *own, const char *handle, json_t *asked,
                       struct wf_error *error)
{
    if (!wf_id_is_valid(handle))
        return wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_NO_PAPER);
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    if (intake_paper_load(own->intake, handle, paper, error))
        return -1;
    if (!wf_office_serves(own->scope, paper->association) ||
        own_relation(own, paper->person) != OWN_OTHER)
        return wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_NO_PAPER);
    put_seated(own, paper->association, asked);
    return 0;
}

static void pack_question(struct wf_staff_request *request, const json_t *asked)
{
    Endorse__V1__StaffQuestion question = *(const Endorse__V1__StaffQuestion *)request->payload;
    question.association = "";
    question.person = "";
    char *json = json_dumps(asked, JSON_COMPACT);
    question.json = json;
    wf_pack(&question.base, request->passed);
    free(json);
}

static int pass_question(const struct own *own, struct wf_staff_request *request,
                         struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
    json_auto_t *given = json_loads(question->json, 0, NULL), *asked = json_object();
    const char *handle = wf_text_in(given, "handle");
    if (question->role & STAFF_BLIND) {
        (void)json_object_update(asked, given);
        put_seated(own, own->scope, asked);
        if ((handle[0] && check_paper(own, handle, asked, error)) ||
            office_mark_question(own, asked, error))
            return -1;
    } else if (wf_view_asked(WF_MESSAGE_PAPERS_READ, given) == WF_VIEW_PAPERS_UNATTENDED) {
        wf_put_text(asked, "view", "unattended");
        office_mark_chiefs(own, asked);
    } else {
        return wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_NOT_THEIR_ROLE);
    }
    pack_question(request, asked);
    return 0;
}

/* Adds the asker's marks to a question about readers, so that exam can tell which of those is the asker. */
static int pass_loads(const struct own *own, struct wf_staff_request *request,
                      struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL), *marks = json_object();
    if (!json_object_get(asked, "readers"))
        return 0;
    if (office_mark_question(own, marks, error))
        return -1;
    wf_put_text(asked, "marks",
                wf_text_in(json_object_get(marks, "members"), wf_staff_account(request->actor)));
    pack_question(request, asked);
    return 0;
}

/* Asks how the office's readers agree.  Nothing of the asker's question is passed on, so they choose no period.  An
 * erased reader may have been the asker, and so is among their marks. */
static int pass_partners(const struct own *own, struct wf_staff_request *request,
                         struct wf_error *error)
{
    json_auto_t *marks = json_object(), *runs = report_runs(own->intake, own->scope, error);
    if (!runs || office_mark_question(own, marks, error))
        return -1;
    const GPtrArray *roll = reader_roll(own->intake, error);
    if (!roll)
        return -1;
    g_autoptr(GString) left_out = g_string_new(
        wf_text_in(json_object_get(marks, "members"), wf_staff_account(request->actor)));
    for (guint i = 0; i < roll->len; i++) {
        const struct reader_entry *reader = roll->pdata[i];
        if (reader->state.erased)
            g_string_append_printf(left_out, " %s", reader->id);
    }
    json_auto_t *asked = json_pack("{s:O s:s s:s}", "runs", runs, "marks", left_out->str, "own",
                                   wf_text_in(marks, "own"));
    pack_question(request, asked);
    return 0;
}

/* Returns the actor's marks, for an act that depends on reading the paper.  The string belongs to `marks`.  Returns
 * NULL on failure, as when the paper's form is secret from the actor. */
static const char *marks_of_actor(const struct own *own, const struct wf_staff_request *request,
                                  json_t *marks, struct wf_error *error)
{
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    if (intake_paper_load(own->intake, request->to.id, paper, error) ||
        office_check_secrecy(own, paper->form, error) || office_mark_question(own, marks, error))
        return NULL;
    return wf_text_in(json_object_get(marks, "members"), wf_staff_account(request->actor));
}

static int pass_feedback(const struct own *own, const struct wf_staff_request *request,
                         json_t *marks, struct wf_error *error)
{
    Endorse__V1__FeedbackEdited edited = *(const Endorse__V1__FeedbackEdited *)request->payload;
    struct wf_staff_request marked = *request;
    struct wf_buffer sealed = {0};
    edited.marks = marks_of_actor(own, request, marks, error);
    if (!edited.marks ||
        office_seal_feedback(own->intake, request->to.id, edited.text, &sealed, error))
        return -1;
    edited.text = "";
    edited.sealed_text = wf_buffer_string(&sealed);
    marked.payload = &edited.base;
    office_sign(own->intake, &marked, request->passed);
    wf_buffer_fini(&sealed);
    return 0;
}

static int pass_vote(const struct own *own, const struct wf_staff_request *request, json_t *marks,
                     struct wf_error *error)
{
    Endorse__V1__CommitteeVoted vote = *(const Endorse__V1__CommitteeVoted *)request->payload;
    struct wf_staff_request marked = *request;
    vote.marks = marks_of_actor(own, request, marks, error);
    if (!vote.marks)
        return -1;
    vote.seated = wf_text_in(marks, "seated");
    marked.payload = &vote.base;
    office_sign(own->intake, &marked, request->passed);
    return 0;
}

int office_pass_on(const struct own *own, struct wf_staff_request *request, struct wf_error *error)
{
    if (request->message == WF_MESSAGE_EXAM_AGREEMENT_ASKED) {
        const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
        return question->role & STAFF_CHIEF_READER ? pass_partners(own, request, error)
                                                   : report_pass_on(own->intake, request, error);
    }
    if (request->message == WF_MESSAGE_PAPERS_READ)
        return pass_question(own, request, error);
    if (request->message == WF_MESSAGE_READER_LOADS_READ)
        return pass_loads(own, request, error);
    /* Only acts that have a member "seal" are checked and signed here. */
    if (!protobuf_c_message_descriptor_get_field_by_name(request->payload->descriptor, "seal"))
        return 0;
    const Endorse__V1__SeatDirected *directed = (const void *)request->payload;
    json_auto_t *marks = json_object();
    if (check_paper(
            own, request->message == WF_MESSAGE_SEAT_DIRECTED ? directed->handle : request->to.id,
            marks, error))
        return -1;
    if (request->message == WF_MESSAGE_COMMITTEE_VOTED)
        return pass_vote(own, request, marks, error);
    if (request->message == WF_MESSAGE_FEEDBACK_EDITED)
        return pass_feedback(own, request, marks, error);
    office_sign(own->intake, request, request->passed);
    return 0;
}
