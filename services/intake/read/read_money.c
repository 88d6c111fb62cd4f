/* The applications' part of the cash book (wf_cash_row.h), and their scholarships.  The briefs say which applications
 * have any, and only those of one slice are read from the store. */
#include "read_view.h"

#include "application_codec.h"
#include "application_statement.h"
#include "own_case.h"
#include "person_directory.h"
#include "wf_cash_row.h"
#include "wf_sorted_list.h"
#include "wf_staff.h"
#include "wf_views.h"

#include <string.h>

static bool asks_for(const struct read_asked *asked, enum wf_view view)
{
    return wf_view_asked(WF_MESSAGE_FILES_ASKED, asked->arguments) == view;
}

bool read_is_about_money(const struct read_asked *asked)
{
    return (asks_for(asked, WF_VIEW_FILES_BOOK) || asks_for(asked, WF_VIEW_FILES_SCHOLARSHIPS)) &&
           (asked->question->role == STAFF_COORDINATOR || asked->question->role == STAFF_AUDITOR);
}

/* How many rows the application can add to the view: its scholarships, or its payments if their dates are asked for. */
static int32_t count_in(const struct read_asked *asked, const struct read_brief *brief)
{
    if (asks_for(asked, WF_VIEW_FILES_SCHOLARSHIPS))
        return brief->scholarship_count;
    return wf_cash_is_asked(asked->arguments, brief->cash_first_on, brief->cash_last_on)
               ? brief->payment_count
               : 0;
}

/* A row is an application, with the index of one of its payments or scholarships. */
static int find_sources(void *context, struct wf_sorted_list *sources, struct wf_error *error)
{
    const struct read_asked *asked = context;
    struct own own;
    GHashTableIter files;
    void *id, *item;
    GHashTable *shelf = read_files_shelf(asked, error);
    if (!shelf ||
        own_open(&own, asked->intake, asked->question->account, asked->association->id, error) < 0)
        return -1;
    for (g_hash_table_iter_init(&files, shelf); g_hash_table_iter_next(&files, &id, &item);) {
        const struct read_brief *brief = item;
        int32_t count = count_in(asked, brief);
        if (count == 0 || own_person(&own, brief->applicant) == OWN_OUTSIDE)
            continue;
        for (int32_t i = 0; i < count; i++)
            wf_sorted_list_add(sources, id, i);
    }
    own_close(&own);
    wf_sorted_list_by_key(sources);
    return 0;
}

/* The cash book's row for fees[index], or NULL.  Like the board's figures, the book leaves out what an earlier
 * release took in another currency. */
static json_t *payment_row(const struct read_asked *asked, const struct application_state *state,
                           int32_t index)
{
    const struct application_fee *fee = &state->fees[index];
    struct wf_payment money = application_fee_money(fee);
    if (index >= state->fee_count ||
        strcmp(fee->currency, wf_policy_edition(asked->association, asked->today)->currency) != 0)
        return NULL;
    json_t *row = wf_cash_row(asked->arguments, state->removed_on ? "" : fee->payment,
                              application_fee_method(fee), &money);
    wf_put_number(row, "kind", fee->kind);
    wf_put_optional(row, "reference", fee->reference);
    return row;
}

/* Where the fees cannot be judged, the whole amount stands. */
static int64_t covered_by(const struct read_asked *asked, const struct application_state *state,
                          const struct application_exception *scholarship)
{
    struct requirement_list list;
    if (state->removed_on || requirements_bar(state) != SANCTION_NONE ||
        !application_judge(&asked->intake->policy, state, wf_worker_now(asked->intake->worker),
                           &list))
        return scholarship->amount_minor;
    return application_covered_by(state, &list, scholarship);
}

/* {id, fund, on, minor, status, category, ageLine} */
static json_t *scholarship_row(const struct read_asked *asked,
                               const struct application_state *state, int32_t index)
{
    const char *status = state->state == APPLICATION_ENDORSED       ? "endorsed"
                         : application_state_is_final(state->state) ? "closed"
                                                                    : "open";
    FOR_EACH (one, exceptions, state) {
        if (application_is_scholarship(one) && index-- == 0)
            return json_pack("{s:s s:s s:i s:I s:s s:i s:i}", "id", one->id, "fund", one->fund,
                             "on", one->on, "minor", (json_int_t)covered_by(asked, state, one),
                             "status", status, "category", state->registration.category, "ageLine",
                             state->registration.age_line);
    }
    return NULL;
}

static int load(const struct read_asked *asked, const char *id, struct application_state *state,
                struct wf_error *error)
{
    struct wf_load wanted = {.kind = "application", .id = id};
    memset(state, 0, sizeof *state);
    int result = wf_store_load(wf_worker_store(asked->intake->worker), &wanted, 1, error) ||
                 application_read(&wanted.fields, state, error);
    wf_fields_fini(&wanted.fields);
    return result ? -1 : 0;
}

json_t *read_money(const struct read_asked *asked, struct wf_error *error)
{
    const char *loaded = NULL;
    struct wf_slice slice;
    struct wf_sorted_source from = {.max = WF_CASH_ROWS_MAX, find_sources, (void *)asked};
    if (!read_files_shelf(asked, error) || person_directory_refresh(asked->intake, error))
        return NULL;
    g_autoptr(wf_sorted_list) sources = read_files_slice(asked, from, &slice, error);
    if (!sources)
        return NULL;
    json_auto_t *answer = slice.answer;
    g_autofree struct application_state *state = g_new0(struct application_state, 1);
    for (size_t i = slice.from; i < slice.to; i++) {
        const struct wf_sorted_row *source = wf_sorted_list_at(sources, i);
        if (g_strcmp0(source->key, loaded) != 0 && load(asked, loaded = source->key, state, error))
            return NULL;
        json_t *row = asks_for(asked, WF_VIEW_FILES_BOOK)
                          ? payment_row(asked, state, source->index)
                          : scholarship_row(asked, state, source->index);
        if (!row)
            continue;
        wf_put_text(row, "application", source->key);
        const char *person = person_directory_continued(asked->intake, state->registration.person);
        wf_put_text(row, "person", person);
        wf_append(slice.rows, row);
    }
    if (read_files_are_incomplete(asked->intake))
        wf_put_flag(answer, "isIncomplete", true);
    return json_incref(answer);
}
