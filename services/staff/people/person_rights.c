/* The coordinator's pages for what a person may ask of their association: a copy of their data, and its erasure.  Both
 * gather what the programs hold about the person, one for the download and the other to show what would go.  An erasure
 * is only scheduled, and can be undone until it is due; meanwhile it has a line on Today, the home page. */
#include "people.h"
#include "person_payment.h"

#include "wf_own_data_page.h"

#include "rights_texts.def"

static json_t *ask(void *page, enum wf_message message, const char *to, json_t *arguments)
{
    return page_ask(page, message, page_format(page, "%s", to), arguments);
}

/* NULL until it has come.  A record that was joined leads to the one that continues. */
static const json_t *gather(struct page *page, const json_t **person, bool is_copy)
{
    *person = people_one(page, page->id);
    if (json_object_get(*person, "joinedTo"))
        page_done(page, staff_url(page, "/people/%s", wf_text_in(*person, "joinedTo")), NULL);
    if (!*person || json_object_get(*person, "joinedTo"))
        return NULL;
    json_t *own_data = wf_own_data_gather(&(struct wf_own_data_source){
        ask, page, page->book, page->policy, page->id, is_copy ? wf_own_data_read_rating : NULL});
    return own_data ? page_keep(page, own_data) : NULL;
}

static const char *about(struct page *page)
{
    return page_format(page, "person/%s", page->id);
}

/* ---- the copy ---- */

void person_copy_page(struct page *page)
{
    const json_t *person = people_one(page, page->id);
    if (!person)
        return;
    json_t *model = people_row_model(page, person);
    wf_put(model, "kinds", wf_own_data_kinds());
    wf_put_flag(model, "narrow", true);
    page_show(page, "people_copy.html", TEXT_COPY_TITLE, model);
}

void person_copy_download(struct page *page)
{
    const json_t *person = NULL, *own_data = gather(page, &person, true);
    if (!own_data)
        return;
    struct wf_own_data_file file = wf_own_data_file(page, own_data, people_name(page, person));
    staff_record(page,
                 &(struct staff_record_entry){.what = TEXT_RECORD_COPY, .about = about(page)});
    staff_download(page, file.name, file.type, wf_bytes_of(file.text));
}

/* The holder's copy, for someone who cannot fetch it from their own page. */
void person_credential_download(struct page *page)
{
    const json_t *copy =
        people_view(page, WF_MESSAGE_PEOPLE_READ, "credential",
                    json_pack("{s:s s:s}", "person", page->id, "held", page_field(page, "held")));
    if (!copy)
        return;
    staff_record(
        page, &(struct staff_record_entry){.what = TEXT_RECORD_CREDENTIAL, .about = about(page)});
    staff_download(page, wf_text_in(copy, "fileName"), "application/vc+jwt",
                   wf_bytes_of(wf_text_in(copy, "credential")));
}

/* ---- erasure ---- */

static const struct page_answer *send_erasure(struct page *page, bool is_undone)
{
    struct page_call call = {.message = WF_MESSAGE_ERASURE_SCHEDULED,
                             .data = json_pack("{s:b}", "isUndone", is_undone)};
    return people_act(page, page->id, call);
}

static bool erase(struct page *page)
{
    if (!page_field(page, "checked")[0])
        page_problem(page, "checked", TEXT_CONFIRM_REQUEST);
    staff_record(page, &(struct staff_record_entry){.what = TEXT_RECORD_ERASE,
                                                    .about = about(page),
                                                    .reason = staff_reason(page)});
    return send_erasure(page, /* is_undone */ false)->is_ok;
}

/* One role of the person here, or an account whose roles have ended.  The link leads to the next step on Staff. */
static json_t *account_model(struct page *page, const json_t *member)
{
    const char *account = wf_text_in(member, "account");
    unsigned role = (unsigned)wf_required_number(member, "role");
    bool is_former = role == STAFF_FORMER;
    wf_time erase_at = wf_number_in(member, "eraseAt");
    const char *url = is_former ? staff_url(page, "/former-staff/%s", account)
                                : staff_url(page, "/staff/%s/%s", account, wf_role_code(role));
    return json_pack("{s:s s:s s:s s:b s:s s:s}", "name", wf_text_in(member, "name"), "email",
                     wf_text_in(member, "email"), "role", is_former ? "" : staff_role_name(role),
                     "is_namesake", wf_flag_in(member, "isNamesake"), "erased_at",
                     erase_at ? staff_undo_clock(page, erase_at, WF_UNDO_PLAIN) : "", "url",
                     erase_at || page->is_stand_in ? "" : url);
}

void person_erase_page(struct page *page)
{
    const json_t *person = NULL, *own_data = gather(page, &person, false);
    if (!own_data)
        return;
    /* Go to the person's page once an erasure is scheduled, whether by this POST or before this GET. */
    if (page->web.is_post ? erase(page) : json_object_get(person, "erasesAt") != NULL) {
        page_done(page, staff_url(page, "/people/%s", page->id), NULL);
        return;
    }
    bool is_incomplete = false;
    g_autoptr(GPtrArray) ids = people_ids_noting(
        page, WF_MESSAGE_PEOPLE_READ, json_pack("{s:s}", "besides", page->id), &is_incomplete);
    const json_t *others = people_rows(page, ids, 0, PEOPLE_BULK_MAX);
    const json_t *accounts = staff_ask_rows(
        page, WF_MESSAGE_TEAM_ASKED, "intake",
        json_pack("{s:i s:s}", "roles", STAFF_ANY_ROLE | STAFF_FORMER, "person", page->id));
    if (!others || !accounts)
        return;
    json_t *model = people_row_model(page, person);
    (void)json_object_update_new(model, wf_own_data_erasure(own_data));
    wf_put(model, "accounts", staff_models(page, accounts, account_model));
    wf_put_flag(model, "is_contact", json_object_get(own_data, "asContact") != NULL);
    wf_put_text(model, "contact_url",
                page->is_stand_in ? "" : staff_url(page, "/more/association"));
    wf_put(model, "others", people_row_models(page, others));
    wf_put_flag(model, "is_incomplete", is_incomplete);
    int64_t left = payment_sum(person, "creditMinor") + payment_sum(person, "surplusMinor");
    wf_put_text(model, "money_left", payment_money(page, left));
    wf_put_text(model, "money_owed", payment_money(page, payment_sum(person, "owedMinor")));
    wf_put_flag(model, "narrow", true);
    page_show(page, "people_erase.html", TEXT_ERASE_TITLE, model);
}

/* Asks nothing first, because someone who is erased by now has no page to show the refusal on. */
void person_undo_erasure(struct page *page)
{
    staff_record(page, &(struct staff_record_entry){.what = TEXT_RECORD_KEEP,
                                                    .about = about(page),
                                                    .undoes = TEXT_RECORD_ERASE});
    const struct page_answer *answer = send_erasure(page, /* is_undone */ true);
    if (answer->is_ok)
        page_done(page, staff_url(page, "/people/%s", page->id),
                  answer->is_unchanged ? TEXT_NONE_WAITED : TEXT_KEPT);
    else
        page_show(page, "people_not_undone.html", TEXT_NOT_UNDONE, json_pack("{s:b}", "narrow", 1));
}

void person_erasures_today(struct page *page)
{
    const json_t *rows =
        json_object_get(people_view(page, WF_MESSAGE_PEOPLE_READ, "erasures", NULL), "rows");
    FOR_EACH_IN (row, rows) {
        wf_time at = wf_number_in(row, "erasesAt");
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "erasure/%s", wf_text_in(row, "id")),
                             .title = page_format_text(page, TEXT_TODO_ERASURE,
                                                       {"name", people_name(page, row)},
                                                       {"time", staff_clock(page, at)}),
                             .detail = TEXT_TODO_ERASURE_DETAIL,
                             .url = staff_url(page, "/people/%s", wf_text_in(row, "id")),
                             .button = TEXT_TODO_OPEN,
                             .person = wf_text_in(row, "id"),
                             .name = people_name(page, row),
                             .due = staff_date_of(page, at)});
    }
}
