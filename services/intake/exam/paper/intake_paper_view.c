/* Answers operators' read-only queries about papers: which ones wait for a redactor, a paper's unredacted answers with
 * the passages found in them, and who wrote a paper once two operators have agreed to unblind it.  A query from the
 * terminal about one paper carries the operator's signature (`seal`).  A query from the desk carries the pass from a
 * redactor's emailed link.  See SPEC.md, "Redaction". */
#include "intake_paper_view.h"

#include "intake_paper_codec.h"
#include "intake_paper_gather.h"
#include "intake_paper_queue.h"
#include "intake_paper_redact.h"
#include "operator_desk.h"
#include "operator_seal.h"
#include "reader_examinees.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_messages.h"
#include "wf_people.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { ANSWERS_ARENA = 256 * 1024, LISTED = 500, LISTED_AT_DESK = 50 };

static void append_paper(void *context, struct wf_bytes member, int64_t score)
{
    Endorse__V1__RedactionPage page = ENDORSE__V1__REDACTION_PAGE__INIT;
    Endorse__V1__RedactionRow row = ENDORSE__V1__REDACTION_ROW__INIT;
    Endorse__V1__RedactionRow *rows[] = {&row};
    char handle[WF_ID_MAX + 1] = "";
    if (member.length > WF_ID_MAX)
        return;
    memcpy(handle, member.data, member.length);
    row.handle = handle;
    row.since_ms = score;
    page.n_papers = 1;
    page.papers = rows;
    wf_pack(&page.base, context); /* concatenated pages parse as one */
}

int intake_paper_list_redactions(void *service, struct wf_worker *worker,
                                 const ProtobufCMessage *payload, const char *id, const void *state,
                                 struct wf_buffer *reply, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    unsigned instances = wf_config_instances(config, WF_INTAKE);
    unsigned instance = (unsigned)wf_config_number(config, "instance");
    (void)service, (void)payload, (void)id, (void)state;
    for (unsigned partition = instance; partition < WF_PARTITIONS; partition += instances) {
        if (wf_store_zset(wf_worker_store(worker), partition, INTAKE_PAPER_INDEX_WAITING, 0, LISTED,
                          append_paper, reply, error) < 0)
            return -1;
    }
    return 0;
}

static int check(const struct intake *intake, enum wf_message message, const char *handle,
                 const ProtobufCMessage *act, const Endorse__V1__OperatorSeal *seal,
                 struct intake_paper_signer *signer, struct wf_error *error)
{
    struct wf_address self = wf_address_make(WF_INTAKE, "paper", handle);
    return operator_check(intake, wf_message_row(message)->type, &self, act, seal, signer, error);
}

/* The answers, prompt by prompt. */
static void show_answers(const struct intake_paper_state *paper,
                         const Endorse__V1__EssaySubmitted *essay, Endorse__V1__PaperAnswer *rows,
                         Endorse__V1__PaperAnswer **list, Endorse__V1__RedactionShown *shown)
{
    for (int32_t i = 0; i < paper->prompt_count; i++) {
        endorse__v1__paper_answer__init(&rows[i]);
        rows[i].prompt = paper->prompts[i].id;
        rows[i].text = intake_paper_answer_to(essay, i, rows[i].prompt);
        if (rows[i].text)
            list[shown->n_answers++] = &rows[i];
    }
    shown->answers = list;
}

int intake_paper_show_answers(const struct intake *intake, const char *handle,
                              const struct intake_paper_state *paper, struct wf_buffer *reply,
                              struct wf_error *error)
{
    Endorse__V1__RedactionShown shown = ENDORSE__V1__REDACTION_SHOWN__INIT;
    Endorse__V1__PaperAnswer rows[INTAKE_PAPER_PROMPTS];
    Endorse__V1__PaperAnswer *list[INTAKE_PAPER_PROMPTS];
    g_autofree struct intake_paper_hit_rows *hits = g_new(struct intake_paper_hit_rows, 1);
    struct wf_arena arena;
    wf_arena_init(&arena, ANSWERS_ARENA);
    const Endorse__V1__EssaySubmitted *essay =
        intake_paper_open_answers(intake, handle, paper, &arena, error);
    if (essay) {
        show_answers(paper, essay, rows, list, &shown);
        shown.hits = intake_paper_pack_hits(paper, paper->hits, paper->hit_count, hits);
        for (int32_t i = 0; i < paper->hit_count; i++) {
            const struct intake_paper_hit *hit = &paper->hits[i];
            shown.hits[i]->certain = intake_paper_hit_is_final(paper, hit);
            shown.hits[i]->removed = intake_paper_hit_goes(hit);
            shown.hits[i]->kept = !shown.hits[i]->removed && hit->judgement != HIT_OPEN;
            if (!hit->blank)
                shown.hits[i]->placeholder = redact_placeholder((enum redact_kind)hit->kind);
        }
        shown.form = paper->form;
        shown.gathering = paper->gathered;
        shown.n_hits = (size_t)paper->hit_count;
        shown.text_version = paper->text.version + 1;
        shown.questioned = paper->questioned;
        wf_pack(&shown.base, reply);
    }
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return essay ? 0 : -1;
}

int intake_paper_view_redaction(void *service, struct wf_worker *worker,
                                const ProtobufCMessage *payload, const char *id, const void *state,
                                struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__RedactionView *view = (const Endorse__V1__RedactionView *)payload;
    const struct intake_paper_state *paper = state;
    struct intake_paper_signer signer;
    (void)worker;
    if (check(service, WF_MESSAGE_REDACTION_VIEW, id, payload, view->seal, &signer, error) < 0)
        return -1;
    enum intake_paper_reason_id reason = intake_paper_may_redact(paper, &signer);
    if (reason != INTAKE_PAPER_REASON_NONE)
        return wf_fail(error, WF_DENIED, "%s", intake_paper_reasons[reason].text);
    if (!paper->answers.length)
        return wf_fail(error, WF_NOT_FOUND, "there is no such paper, or it is void");
    if (examinee_check_redactor(service, signer.id, paper->form, error))
        return -1;
    return intake_paper_show_answers(service, id, paper, reply, error);
}

int intake_paper_view_unblinded(void *service, struct wf_worker *worker,
                                const ProtobufCMessage *payload, const char *id, const void *state,
                                struct wf_buffer *reply, struct wf_error *error)
{
    const struct intake *intake = service;
    const Endorse__V1__UnblindView *view = (const Endorse__V1__UnblindView *)payload;
    const struct intake_paper_state *paper = state;
    Endorse__V1__UnblindShown shown = ENDORSE__V1__UNBLIND_SHOWN__INIT;
    struct wf_person_card card = {.id = ""};
    struct intake_paper_signer signer;
    if (check(intake, WF_MESSAGE_UNBLIND_VIEW, id, payload, view->seal, &signer, error) < 0)
        return -1;
    if (!intake_paper_is_unblinded_for(paper, signer.id, wf_worker_now(worker)))
        return wf_fail(error, WF_DENIED, "you need an approval from the last hour to see this");
    memcpy(card.id, paper->person, sizeof card.id);
    if (wf_people_read(wf_worker_store(worker), intake->person_key, &card, 1, error) < 0)
        return -1;
    shown.application_id = paper->application;
    shown.person_id = card.id;
    shown.name = card.name;
    shown.until_ms = paper->unblinding.approved + INTAKE_PAPER_UNBLIND_LIFE;
    wf_pack(&shown.base, reply);
    explicit_bzero(&card, sizeof card);
    return 0;
}

/* ---- at the desk ---- */

/* 1 if the paper waits for this redactor, 0 if not, and -1 if the store fails. */
static int waits_for(struct intake *intake, const char *handle,
                     const struct intake_paper_state *paper,
                     const struct intake_paper_signer *signer, struct wf_error *error)
{
    if (paper->state != INTAKE_PAPER_CHECKING || intake_paper_is_canary(paper) ||
        intake_paper_may_redact(paper, signer) != INTAKE_PAPER_REASON_NONE)
        return 0;
    if (operator_check_not_writer(intake, signer->id, handle, error) == 0 &&
        examinee_check_redactor(intake, signer->id, paper->form, error) == 0)
        return 1;
    return error->code == WF_DENIED ? 0 : -1;
}

/* Appends a page with this paper's row.  With `more`, the page has no row and only says that the list was cut off.
 * Concatenated pages parse as one. */
static void append_check(char *handle, struct intake_paper_state *paper, bool more,
                         struct wf_buffer *reply)
{
    Endorse__V1__RedactionPage page = ENDORSE__V1__REDACTION_PAGE__INIT;
    Endorse__V1__RedactionRow row = ENDORSE__V1__REDACTION_ROW__INIT;
    Endorse__V1__RedactionRow *rows[] = {&row};
    row.handle = handle;
    row.since_ms = paper->since;
    row.form = paper->form;
    row.questioned = paper->questioned[0] != '\0';
    page.papers = rows;
    page.n_papers = !more;
    page.more = more;
    wf_pack(&page.base, reply);
}

int intake_paper_list_checks(void *service, struct wf_worker *worker,
                             const ProtobufCMessage *payload, const char *id, const void *state,
                             struct wf_buffer *reply, struct wf_error *error)
{
    struct intake_paper_signer signer = {0};
    (void)worker, (void)id, (void)state;
    if (operator_check_pass(service, ((const Endorse__V1__CheckList *)payload)->pass, &signer,
                            error) < 0)
        return -1;
    g_autoptr(GPtrArray) queue = intake_paper_queue_read(service, error);
    if (!queue)
        return -1;
    for (guint i = 0, listed = 0; i < queue->len && listed <= LISTED_AT_DESK; i++) {
        char *handle = ((struct intake_paper_queued *)queue->pdata[i])->handle;
        g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
        if (intake_paper_load(service, handle, paper, error) < 0)
            return -1;
        int waits = waits_for(service, handle, paper, &signer, error);
        if (waits < 0)
            return -1;
        if (waits)
            append_check(handle, paper, listed++ == LISTED_AT_DESK, reply);
    }
    return 0;
}

int intake_paper_view_check(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error)
{
    struct intake_paper_signer signer = {0};
    (void)worker;
    if (operator_check_pass(service, ((const Endorse__V1__CheckView *)payload)->pass, &signer,
                            error) < 0)
        return -1;
    int waits = waits_for(service, id, state, &signer, error);
    if (waits < 0)
        return -1;
    if (!waits)
        return wf_fail(error, WF_NOT_FOUND, "%s",
                       intake_paper_reasons[INTAKE_PAPER_REASON_NOT_CHECKING].text);
    return intake_paper_show_answers(service, id, state, reply, error);
}
