/* Answers the workspace's questions about papers that wait for a check of their redaction, and authorizes a registrar's
 * check.  The waiting papers of the asker's scope are split into those that they may check (`theirs`) and the rest
 * (`others`), of which they learn at most the number and the age.  A registrar may not check their own paper, or one
 * whose exam they could need to take. */
#include "intake_paper_registrar.h"

#include "intake_paper_gather.h"
#include "intake_paper_queue.h"
#include "intake_paper_view.h"
#include "office.h"
#include "operator_desk.h"
#include "own_case.h"
#include "person_directory.h"
#include "wf_check.h"
#include "wf_slice.h"
#include "wf_views.h"

enum { ROWS_MAX = 100, ROWS_OF_ONE_PARTITION = 500 };

static bool may_check(const struct own *own, const char *association, const char *writer)
{
    return account_roles_at(&own->member->state, own->scope) & STAFF_REGISTRAR &&
           wf_office_serves(own->scope, association) && own_relation(own, writer) == OWN_OTHER;
}

/* ---- lists ---- */

struct viewing {
    struct own own;
    GPtrArray *theirs, *others; /* in this scope: what the asker may check, and the rest */
    bool has_secret;            /* the asker could need the form of one of the rest */
};

static json_t *tally_of(const GPtrArray *papers)
{
    const struct intake_paper_queued *oldest = papers->len ? papers->pdata[0] : NULL;
    return oldest ? json_pack("{s:i,s:I}", "count", (int)papers->len, "since",
                              (json_int_t)oldest->since)
                  : json_null();
}

/* Finds the earliest time in an index, among the members of associations in this scope. */
struct earliest {
    const char *scope;
    wf_time since;
};

static void take_earliest(void *context, struct wf_bytes member, int64_t score)
{
    struct earliest *first = context;
    g_autofree char *association = g_strndup((const char *)member.data, member.length);
    association[strcspn(association, "/")] = '\0';
    if (wf_office_serves(first->scope, association) && (!first->since || score < first->since))
        first->since = score;
}

/* Whether to tell the asker of papers that they cannot check: a registrar at once; a coordinator
 * when the oldest is late, or at once if no one has the role to check it. */
static int is_stalled(const struct viewing *viewing, bool *stalled, struct wf_error *error)
{
    const struct own *own = &viewing->own;
    const struct intake_paper_queued *oldest = viewing->others->pdata[0];
    struct operator_redactors redactors;
    *stalled = account_roles_at(&own->member->state, own->scope) & STAFF_REGISTRAR ||
               wf_worker_now(own->intake->worker) - oldest->since >= INTAKE_PAPER_CHECK_TIMEOUT;
    if (*stalled || intake_paper_has_registrar(own->members, own->scope))
        return 0;
    int result = operator_find_redactors(own->intake, &redactors, error);
    *stalled = !redactors.has_any;
    return result;
}

/* Answers {hasPapers, hasSecret, theirs, others: {count, since} or null, heldSince}.  A hold comes without the
 * writer's name, because whoever placed it knows the paper's handle. */
static json_t *view_summary(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    struct earliest holds = {.scope = viewing->own.scope}, papers = holds;
    bool stalled = false;
    (void)asked;
    if ((viewing->others->len && is_stalled(viewing, &stalled, error)) ||
        wf_store_zsets(wf_worker_store(viewing->own.intake->worker), NULL, INTAKE_PAPER_INDEX_HELD,
                       0, ROWS_OF_ONE_PARTITION, take_earliest, &holds, error) ||
        wf_store_zsets(wf_worker_store(viewing->own.intake->worker), NULL,
                       INTAKE_PAPER_INDEX_EXAMINING, 0, ROWS_OF_ONE_PARTITION, take_earliest,
                       &papers, error))
        return NULL;
    return json_pack("{s:b,s:b,s:o,s:o,s:I}", "hasSecret", viewing->has_secret, "hasPapers",
                     papers.since != 0, "theirs", tally_of(viewing->theirs), "others",
                     stalled ? tally_of(viewing->others) : json_null(), "heldSince",
                     (json_int_t)holds.since);
}

static json_t *row_of(struct intake *intake, const struct intake_paper_queued *paper)
{
    const struct wf_exam_form *form = wf_exam_form_named(intake->materials, paper->form);
    return json_pack(
        "{s:s,s:s,s:s,s:s,s:s,s:I,s:b}", "application", paper->application, "alias", paper->alias,
        "name",
        person_directory_get(intake, person_directory_continued(intake, paper->person))->name,
        "association", paper->association, "formTitle", form ? form->title : paper->form, "since",
        (json_int_t)paper->since, "isQuestioned", paper->is_questioned);
}

static json_t *view_rows(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const GPtrArray *papers = viewing->theirs;
    uint32_t mark = 0;
    (void)error;
    for (guint i = 0; i < papers->len; i++)
        mark = wf_slice_mark(mark, ((const struct intake_paper_queued *)papers->pdata[i])->alias);
    struct wf_slice slice = wf_slice_of(asked, papers->len, ROWS_MAX, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, row_of(viewing->own.intake, papers->pdata[i]));
    wf_put_number(slice.answer, "total", papers->len);
    return slice.answer;
}

/* Answers {alias} with the paper's row, its form, and the address for the page's own requests; or
 * with {} if the paper does not wait for this asker. */
static json_t *view_paper(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    (void)error;
    for (guint i = 0; i < viewing->theirs->len; i++) {
        const struct intake_paper_queued *paper = viewing->theirs->pdata[i];
        if (strcmp(paper->alias, wf_text_in(asked, "alias")) != 0)
            continue;
        json_t *row = row_of(viewing->own.intake, paper);
        wf_put(row, "address", json_sprintf("intake/paper/%s", paper->handle));
        wf_put(row, "form", check_form_words(viewing->own.intake->materials, paper->form));
        return row;
    }
    return json_object();
}

/* Splits the queue's papers of this scope into `theirs` and `others`. */
static int sort_papers(struct viewing *viewing, const GPtrArray *queue, struct wf_error *error)
{
    json_auto_t *secrets = json_object(); /* by form, since each answer reads the store */
    for (guint i = 0; i < queue->len; i++) {
        struct intake_paper_queued *paper = queue->pdata[i];
        if (!wf_office_serves(viewing->own.scope, paper->association))
            continue;
        bool may = may_check(&viewing->own, paper->association, paper->person);
        bool is_secret = wf_flag_in(secrets, paper->form);
        if (may && !json_object_get(secrets, paper->form)) {
            if (office_is_secret(&viewing->own, paper->form, &is_secret, error))
                return -1;
            wf_put_flag(secrets, paper->form, is_secret);
        }
        viewing->has_secret |= is_secret;
        g_ptr_array_add(may && !is_secret ? viewing->theirs : viewing->others, paper);
    }
    return 0;
}

int intake_paper_checks_answer(void *service, struct wf_worker *worker,
                               const ProtobufCMessage *payload, const char *id, const void *state,
                               struct wf_buffer *reply, struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_CHECKS_SUMMARY, view_summary},
                                                   {WF_VIEW_CHECKS_ROWS, view_rows},
                                                   {WF_VIEW_CHECKS_PAPER, view_paper},
                                                   {0}};
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    g_autoptr(GPtrArray) queue = intake_paper_queue_read(service, error);
    g_autoptr(GPtrArray) theirs = g_ptr_array_new(), others = g_ptr_array_new();
    struct viewing viewing = {.theirs = theirs, .others = others};
    (void)worker, (void)id, (void)state;
    if (!queue || own_open(&viewing.own, service, question->account, question->association, error))
        return -1;
    if (queue->len)
        own_find_namesakes(&viewing.own);
    int result = sort_papers(&viewing, queue, error)
                     ? -1
                     : wf_view_answer(views, &viewing, question, reply, error);
    own_close(&viewing.own);
    return result;
}

/* ---- one paper ---- */

static int admit(struct intake *intake, const char *account, const char *scope,
                 const struct intake_paper_state *paper, struct wf_error *error)
{
    struct own own;
    if (own_open(&own, intake, account, scope, error))
        return -1;
    int result = may_check(&own, paper->association, paper->person)
                     ? office_check_secrecy(&own, paper->form, error)
                     : wf_fail(error, WF_DENIED, "%s",
                               intake_paper_reasons[INTAKE_PAPER_REASON_UNKNOWN].text);
    own_close(&own);
    return result;
}

int intake_paper_check_text_answer(void *service, struct wf_worker *worker,
                                   const ProtobufCMessage *payload, const char *id,
                                   const void *state, struct wf_buffer *reply,
                                   struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    const struct intake_paper_state *paper = state;
    (void)worker;
    if (admit(service, question->account, question->association, paper, error))
        return -1;
    if (paper->state != INTAKE_PAPER_CHECKING)
        return wf_fail(error, WF_NOT_FOUND, "%s",
                       intake_paper_reasons[INTAKE_PAPER_REASON_NOT_CHECKING].text);
    return intake_paper_show_answers(service, id, paper, reply, error);
}

int intake_paper_registrar_sign(struct intake *intake, const struct wf_event_meta *meta,
                                struct intake_paper_signer *signer, struct wf_error *error)
{
    char scope[STAFF_SCOPE_MAX + 1];
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    (void)g_strlcpy(signer->id, wf_staff_account(meta->actor), sizeof signer->id);
    if (intake_paper_load(intake, meta->self.id, paper, error))
        return -1;
    return admit(intake, signer->id, wf_staff_association(meta->actor, scope), paper, error);
}
