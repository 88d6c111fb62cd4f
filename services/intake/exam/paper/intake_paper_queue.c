/* The queue of papers that wait for a person to check their redaction, and who is there to do it: a redactor at the
 * desk, or the association's registrar.  intake_paper_queue_read() lists the waiting papers, oldest first, each with an alias
 * that stands for its handle in the workspace.  intake_paper_check_now() resolves the policy that asks for a check of every
 * paper only if there is a checker.  intake_paper_queue_look() warns operators when there is none.  See SPEC.md, "Redaction".
 *
 * The policy's current edition decides whether a paper waits, until someone has checked the paper or its text has
 * gone to exam. Redactors are told by email, and registrars on Today. After three days, coordinators are told too. */
#include "intake_paper_queue.h"

#include "account.h"
#include "exam_tier.h"
#include "intake_paper_gather.h"
#include "operator_desk.h"
#include "wf_seal.h"
#include "wf_staff.h"

#include <sodium.h>

enum { OF_ONE_PARTITION = 500, ALIAS_BYTES = 10 };

/* ---- what waits ---- */

/* A cache of the waiting papers.  A paper is large, so it is loaded only once while it waits. */
struct paper_queue {
    GHashTable *rows; /* by handle */
};

static void take_row(void *context, struct wf_bytes member, int64_t score)
{
    struct intake_paper_queued *row = g_new0(struct intake_paper_queued, 1);
    memcpy(row->handle, member.data, MIN(member.length, WF_ID_MAX));
    row->since = score;
    (void)g_hash_table_replace(context, row->handle, row);
}

static int fill_row(const struct intake *intake, struct intake_paper_queued *row,
                    struct wf_error *error)
{
    const struct intake_paper_queued *known =
        intake->exam->checks ? g_hash_table_lookup(intake->exam->checks->rows, row->handle) : NULL;
    if (known && known->since == row->since && known->person[0]) {
        *row = *known;
        return 0;
    }
    uint8_t digest[32];
    g_autofree char *label = g_strconcat("alias/", row->handle, NULL);
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    if (intake_paper_load(intake, row->handle, paper, error) < 0)
        return -1;
    wf_hmac(intake->essay_key, wf_bytes_of(label), digest);
    (void)sodium_bin2hex(row->alias, sizeof row->alias, digest, ALIAS_BYTES);
    (void)g_strlcpy(row->application, paper->application, sizeof row->application);
    memcpy(row->person, paper->person, sizeof row->person);
    memcpy(row->association, paper->association, sizeof row->association);
    memcpy(row->form, paper->form, sizeof row->form);
    row->is_questioned = paper->questioned[0];
    row->is_canary = intake_paper_is_canary(paper);
    return 0;
}

static int oldest_first(const void *one, const void *other)
{
    const struct intake_paper_queued *a = *(void *const *)one, *b = *(void *const *)other;
    if (a->since != b->since)
        return a->since < b->since ? -1 : 1;
    return strcmp(a->alias, b->alias);
}

/* A damaged paper is skipped, so that it does not hide the others.  It stays in the index, so the
 * condition paper-unchecked reports it in time. */
GPtrArray *intake_paper_queue_read(struct intake *intake, struct wf_error *error)
{
    g_autoptr(GHashTable) rows = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    g_autoptr(GPtrArray) list = g_ptr_array_new();
    if (wf_store_zsets(wf_worker_store(intake->worker), NULL, INTAKE_PAPER_INDEX_WAITING, 0,
                       OF_ONE_PARTITION, take_row, rows, error))
        return NULL;
    g_autoptr(GList) all = g_hash_table_get_values(rows);
    for (const GList *each = all; each; each = each->next) {
        struct intake_paper_queued *row = each->data;
        struct wf_error failure = {0};
        if (fill_row(intake, row, &failure) && failure.code != WF_BROKEN) {
            (void)wf_fail(error, failure.code, "%s", failure.text);
            return NULL;
        }
        if (row->person[0] && !row->is_canary)
            g_ptr_array_add(list, row);
    }
    intake_paper_queue_close(intake);
    intake->exam->checks = g_new(struct paper_queue, 1);
    intake->exam->checks->rows = g_steal_pointer(&rows);
    g_ptr_array_sort(list, oldest_first);
    return g_steal_pointer(&list);
}

void intake_paper_queue_close(struct intake *intake)
{
    if (intake->exam->checks)
        g_hash_table_unref(intake->exam->checks->rows);
    g_clear_pointer(&intake->exam->checks, g_free);
}

/* ---- who checks ---- */

static gboolean is_registrar(void *id, void *member, void *association)
{
    const struct account_state *account = &((const struct account_member *)member)->state;
    (void)id;
    return ((account_roles_at(account, association) | account_roles_at(account, STAFF_NETWORK)) &
            STAFF_REGISTRAR) != 0;
}

bool intake_paper_has_registrar(GHashTable *members, const char *association)
{
    return g_hash_table_find(members, is_registrar, (char *)association) != NULL;
}

/* Whether a redactor or a registrar is there to check the association's papers.  A redactor whose new address is
 * unconfirmed still counts.  Otherwise a portal could turn off the checks by changing that address. */
static bool is_staffed(GHashTable *members, const struct operator_redactors *redactors,
                       const char *association)
{
    return redactors->has[OPERATOR_CHECKS] || redactors->has[OPERATOR_UNCONFIRMED] ||
           intake_paper_has_registrar(members, association);
}

/* Whether the text has gone to exam, or someone has decided on one of its passages.  Such a paper
 * does not need another check when the association gets its first registrar. */
static bool is_settled(const struct intake_paper_state *paper)
{
    bool settled = paper->text.version > 0;
    FOR_EACH (hit, hits, paper)
        settled |= hit->judgement != HIT_OPEN;
    return settled;
}

int intake_paper_check_now(struct intake *intake, const struct intake_paper_state *paper,
                           enum wf_redaction_check *check, struct wf_error *error)
{
    struct operator_redactors redactors;
    *check = is_settled(paper) ? paper->check
                               : intake_paper_check_policy(intake->policy.book, paper->association,
                                                           wf_worker_now(intake->worker));
    if (*check != WF_CHECK_STAFFED)
        return 0;
    GHashTable *members = account_members(intake, error);
    if (!members || operator_find_redactors(intake, &redactors, error))
        return -1;
    /* A paper that already waits for a check keeps waiting if the last checker leaves. */
    *check = paper->check == WF_CHECK_ALWAYS || is_staffed(members, &redactors, paper->association)
                 ? WF_CHECK_ALWAYS
                 : WF_CHECK_DOUBTS;
    return 0;
}

/* ---- the conditions ---- */

static void take_association(void *context, struct wf_bytes member, int64_t score)
{
    (void)score;
    (void)g_hash_table_add(context, g_strndup((const char *)member.data, member.length));
}

static bool has_paper_of(const GPtrArray *queue, const char *association)
{
    for (guint i = 0; i < queue->len; i++) {
        if (strcmp(((const struct intake_paper_queued *)queue->pdata[i])->association,
                   association) == 0)
            return true;
    }
    return false;
}

int intake_paper_queue_look(struct intake *intake, struct wf_error *error)
{
    struct operator_redactors redactors;
    const struct wf_policy_book *book = intake->policy.book;
    g_autoptr(GHashTable) examining = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GPtrArray) queue = intake_paper_queue_read(intake, error);
    GHashTable *members = queue ? account_members(intake, error) : NULL;
    if (!members || operator_find_redactors(intake, &redactors, error) ||
        wf_store_zsets(wf_worker_store(intake->worker), NULL, INTAKE_PAPER_INDEX_EXAMINING, 0,
                       OF_ONE_PARTITION, take_association, examining, error))
        return -1;
    g_autoptr(GString) unstaffed = g_string_new("");
    bool is_stuck = false;
    /* A redactor with access serves all associations, so neither condition can apply then.  Otherwise an association
     * is stuck if a paper waits and it has no registrar.  It is unstaffed if it has had papers and no checker, so
     * that its policy falls back to checking only doubts. */
    for (int32_t i = 0; i < book->count && !redactors.has[OPERATOR_CHECKS]; i++) {
        const char *code = book->associations[i].id;
        is_stuck |= has_paper_of(queue, code) && !intake_paper_has_registrar(members, code);
        if (g_hash_table_contains(examining, code) && !is_staffed(members, &redactors, code) &&
            intake_paper_check_policy(book, code, wf_worker_now(intake->worker)) ==
                WF_CHECK_STAFFED)
            g_string_append_printf(unstaffed, "%s%s", unstaffed->len ? ", " : "", code);
    }
    wf_worker_condition(intake->worker, WF_CONDITION_DESK_NO_REDACTOR, is_stuck ? "" : NULL);
    wf_worker_condition(intake->worker, WF_CONDITION_ONLY_DOUBTS_CHECKED,
                        unstaffed->len ? unstaffed->str : NULL);
    return 0;
}
