/* The applications' part of the cash book (wf_cash_row.h), and their scholarships.  The mirror says which applications
 * have any, and only those of one slice are read from the store. */
#include "read_view.h"

#include "application_codec.h"
#include "application_statement.h"
#include "own_case.h"
#include "person_directory.h"
#include "wf_cash_list.h"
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

/* Like the board's figures, the book leaves out what an earlier release took in another currency. */
static void add_lines(const struct read_asked *asked, const char *id,
                      const struct read_brief *brief, struct wf_cash_list *lines)
{
    const char *currency = wf_policy_edition(asked->association, asked->today)->currency;
    const GArray *items = read_files_cash(asked->intake, id);
    for (guint i = 0; i < items->len; i++) {
        const struct wf_cash_item *item = &g_array_index(items, struct wf_cash_item, i);
        if (strcmp(brief->payments[item->payment].currency, currency) == 0)
            wf_cash_list_add(lines, id, item);
    }
}

/* A row is a line of the book, or an application with the index of one of its scholarships. */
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
    bool is_book = asks_for(asked, WF_VIEW_FILES_BOOK);
    struct wf_cash_list lines = is_book ? wf_cash_list_begin(sources, asked->arguments)
                                        : (struct wf_cash_list){.list = sources};
    for (g_hash_table_iter_init(&files, shelf); g_hash_table_iter_next(&files, &id, &item);) {
        const struct read_brief *brief = item;
        int32_t count = is_book ? brief->payment_count : brief->scholarship_count;
        if (count == 0 || own_is_outside(&own, brief->applicant))
            continue;
        if (is_book)
            add_lines(asked, id, brief, &lines);
        for (int32_t i = 0; !is_book && i < count; i++)
            wf_sorted_list_add(sources, id, i);
    }
    own_close(&own);
    wf_cash_list_end(&lines);
    return 0;
}

/* NULL: the application has changed since the list was made, and has no such line. */
static json_t *payment_row(const struct application_state *state, struct wf_cash_source source)
{
    const struct application_fee *fee = &state->fees[source.payment];
    struct wf_payment money = application_fee_money(fee);
    json_t *row = source.payment < state->fee_count
                      ? wf_cash_row(state->removed_on ? "" : fee->payment,
                                    application_fee_method(fee), &money, source.position)
                      : NULL;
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

static const char *record_at(bool is_book, const struct wf_sorted_list *sources, size_t index)
{
    return is_book ? wf_cash_list_at(sources, index).record
                   : wf_sorted_list_at(sources, index)->key;
}

/* Adds the slice's rows, whose applications it loads in one round trip. */
static int add_rows(const struct read_asked *asked, const struct wf_sorted_list *sources,
                    struct wf_slice slice, struct wf_error *error)
{
    struct application_state *state = g_new0(struct application_state, 1);
    struct wf_load loads[WF_CASH_ROWS_MAX] = {0};
    bool is_book = asks_for(asked, WF_VIEW_FILES_BOOK);
    size_t count = 0;
    for (size_t i = slice.from; i < slice.to; i++) {
        const char *id = record_at(is_book, sources, i);
        if (count == 0 || strcmp(id, loads[count - 1].id) != 0)
            loads[count++] = (struct wf_load){.kind = "application", .id = id};
    }
    int result =
        count ? wf_store_load(wf_worker_store(asked->intake->worker), loads, count, error) : 0;
    size_t i = slice.from;
    for (struct wf_load *load = loads; load < loads + count; load++) {
        wf_sparse_clear(&application_layout, state);
        result = result ? result : application_read(&load->fields, state, error);
        for (; !result && i < slice.to && strcmp(record_at(is_book, sources, i), load->id) == 0;
             i++) {
            json_t *row = is_book
                              ? payment_row(state, wf_cash_list_at(sources, i))
                              : scholarship_row(asked, state, wf_sorted_list_at(sources, i)->index);
            wf_put_text(row, "application", load->id);
            const char *person =
                person_directory_continued(asked->intake, state->registration.person);
            wf_put_text(row, "person", person);
            wf_append(slice.rows, row);
        }
        wf_fields_fini(&load->fields);
    }
    g_free(state);
    return result;
}

json_t *read_money(const struct read_asked *asked, struct wf_error *error)
{
    struct wf_slice slice;
    struct wf_sorted_source from = {.max = WF_CASH_ROWS_MAX, find_sources, (void *)asked};
    if (!read_files_shelf(asked, error) || person_directory_refresh(asked->intake, error))
        return NULL;
    g_autoptr(wf_sorted_list) sources = read_files_slice(asked, from, &slice, error);
    if (!sources)
        return NULL;
    json_auto_t *answer = slice.answer;
    if (add_rows(asked, sources, slice, error))
        return NULL;
    (void)json_object_update(answer, sources->counts);
    if (read_files_are_incomplete(asked->intake))
        wf_put_flag(answer, "isIncomplete", true);
    return json_incref(answer);
}
