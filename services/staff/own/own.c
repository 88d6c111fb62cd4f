/* No one on the staff may work on their own case, so each staff account is "tied" to the person records that are its
 * holder's.  These pages keep the ties right.  At /my-records, staff say which records are theirs, and whether a record
 * with their name (a "namesake") is someone else's.  A coordinator confirms such a denial at /namesakes, and corrects a
 * colleague's ties at /records-of.  Intake stores the ties and enforces them.
 *
 * The last section asks the question above a page, and adds lines to Today, the home page, such as for a coordinator's
 * own case that has no one to handle it. */
#include "staff_page.h"

#include "people/people.h"
#include "wf_validate.h"

#include "own_texts.def"

static const char *list_of(const json_t *record)
{
    if (staff_is(record, "how", "tied") || staff_is(record, "how", "address"))
        return "tied";
    return staff_is(record, "how", "namesake") ? "namesakes"
           : json_object_get(record, "ask")    ? "waiting"
                                               : "others";
}

static const char *whom_to_ask(struct page *page, const json_t *record)
{
    const json_t *names = json_object_get(record, "ask");
    const char *all = "";
    for (size_t i = 0; i < json_array_size(names); i++)
        all = page_format(page, "%s%s%s", all, i ? ", " : "",
                          json_string_value(json_array_get(names, i)));
    return all;
}

/* Puts each record into the model's list "tied", "namesakes", "waiting", or "others".  False: not yet. */
static bool add_records(struct page *page, const char *account, json_t *model)
{
    const json_t *records =
        json_object_get(staff_own_view(page, account, "records", NULL), "records");
    (void)json_object_update_new(model, json_pack("{s:[] s:[] s:[] s:[] s:b}", "tied", "namesakes",
                                                  "waiting", "others", "narrow", true));
    FOR_EACH_IN (record, records) {
        const char *list = list_of(record);
        json_t *row =
            json_pack("{s:s s:s s:s s:b}", "id", wf_text_in(record, "id"), "title",
                      wf_text_in(record, "name"), "address", wf_text_in(record, "address"),
                      "is_here", wf_flag_in(record, "isHere"));
        wf_put_flag(row, page_format(page, "is_%s", wf_text_in(record, "how")), true);
        wf_put_flag(row, "is_alone", wf_flag_in(record, "isAlone"));
        wf_put_text(row, "ask", whom_to_ask(page, record));
        wf_put_text(row, "about", page_render(page, "own_record.html", row));
        wf_put_flag(model, page_format(page, "has_%s", list), true);
        wf_append(json_object_get(model, list), row);
    }
    return records != NULL;
}

static bool is_listed(const json_t *model, const char *list, const char *id)
{
    return wf_array_find(json_object_get(model, list), "id", id) != NULL;
}

/* The IDs that the field "record" means, as a number or as an email address. */
static const json_t *typed_records(struct page *page, const char *account)
{
    const char *typed = page_field(page, "record");
    if (wf_id_is_valid(typed))
        return page_keep(page, json_pack("[s]", typed));
    if (wf_typed_address(typed, NULL).verdict == WF_TYPED_PROBLEM) {
        page_problem(page, "record", TEXT_BAD_RECORD);
        return NULL;
    }
    const json_t *ids = json_object_get(
        staff_own_view(page, account, "addressed", json_pack("{s:s}", "email", typed)), "ids");
    if (ids && json_array_size(ids) == 0)
        page_problem(page, "record", TEXT_NO_SUCH_ADDRESS);
    return ids;
}

static void enter_record_on(struct page *page, const char *account, const char *what,
                            const json_t *ids)
{
    const char *first = json_string_value(json_array_get(ids, 0));
    json_t *people = page_keep(page, json_array());
    FOR_EACH_IN (id, ids)
        wf_append(people, json_pack("{s:O}", "id", id));
    staff_record(page,
                 &(struct staff_record_entry){
                     .what = page_format_text(page, what, {"number", first ? first : ""}),
                     .about = page_format(page, "account/%s", account),
                     .people = people,
                     .reason = strcmp(account, page->account) == 0 ? NULL : staff_reason(page)});
}

static void enter_record(struct page *page, const char *account, const char *what,
                         const char *person)
{
    enter_record_on(page, account, what, page_keep(page, json_pack("[s]", person)));
}

static bool tie_typed(struct page *page, const char *account)
{
    const json_t *ids = typed_records(page, account);
    bool is_done = json_array_size(ids) > 0;
    enter_record_on(page, account, TEXT_RECORD_TIED, ids);
    for (size_t i = 0; i < json_array_size(ids); i++)
        is_done &= staff_send_account_act(page, account, ACCOUNT_ACT(TIE),
                                          json_string_value(json_array_get(ids, i)), i);
    return is_done;
}

/* ---- the owner ---- */

/* "This record is not mine" is accepted only for a record that is still in question.  Someone
 * cannot untie a record that is already tied to their own account. */
static bool deny(struct page *page, const json_t *model)
{
    const char *id = page_field(page, "record");
    if (!is_listed(model, "namesakes", id) && !is_listed(model, "waiting", id) &&
        !is_listed(model, "others", id))
        page_problem(page, NULL, TEXT_NO_QUESTION);
    enter_record(page, page->account, TEXT_RECORD_DENIED, id);
    return staff_send_account_act(page, page->account, ACCOUNT_ACT(UNTIE), id, 0);
}

static bool finish(struct page *page, const json_t *model)
{
    if (wf_flag_in(model, "has_namesakes"))
        page_problem(page, NULL, TEXT_QUESTION_OPEN);
    enter_record(page, page->account, TEXT_RECORD_ANSWERED, "");
    return staff_send_account_act(page, page->account, ACCOUNT_ACT(ANSWER), "", 0);
}

static void my_records(struct page *page)
{
    json_t *model = page_keep(page, json_object());
    const char *answer = page->web.is_post ? page_field(page, "answer") : "";
    const char *here = staff_url(page, "/my-records");
    if (!add_records(page, page->account, model))
        return;
    if (strcmp(answer, "mine") == 0 && tie_typed(page, page->account))
        page_done(page, here, TEXT_TIED_MINE);
    else if (strcmp(answer, "other") == 0 && deny(page, model))
        page_done(page, here, TEXT_DENIED);
    else if (strcmp(answer, "all") == 0 && finish(page, model))
        page_done(page, staff_home(page, page->association, page->role), TEXT_ANSWERED);
    wf_put_flag(model, "is_blind", page->role & STAFF_BLIND);
    wf_put_flag(model, "is_unanswered", wf_flag_in(page->me, "isUnanswered"));
    wf_put_text(model, "email", wf_text_in(page->me, "email"));
    wf_put_flag(model, "can_invite", page->role == STAFF_COORDINATOR && !page->is_stand_in);
    page_show(page, "own_mine.html", TEXT_TITLE_MINE, json_incref(model));
}

/* ---- a colleague ---- */

static const json_t *find_colleague(struct page *page)
{
    const json_t *colleague =
        wf_array_find(staff_team(page, STAFF_ANY_ROLE, true), "account", page->id);
    if (!colleague)
        page_not_found(page);
    return colleague;
}

/* Unties the record in the field "untie" from a colleague's account.  Without that field, ties the one that was
 * typed. */
static bool correct(struct page *page, const json_t *model)
{
    const char *id = page_field(page, "untie");
    if (!id[0])
        return tie_typed(page, page->id);
    if (!is_listed(model, "tied", id) && !is_listed(model, "namesakes", id) &&
        !is_listed(model, "waiting", id))
        page_problem(page, "untie", TEXT_NOT_TIED);
    enter_record(page, page->id, TEXT_RECORD_UNTIED, id);
    return staff_send_account_act(page, page->id, ACCOUNT_ACT(UNTIE), id, 0);
}

static void records_of(struct page *page)
{
    json_t *model = page_keep(page, json_object());
    if (strcmp(page->id, page->account) == 0) {
        page_done(page, staff_url(page, "/my-records"),
                  page->web.is_post ? TEXT_NOT_YOURSELF : NULL);
        return;
    }
    const json_t *colleague = find_colleague(page);
    if (!colleague || !add_records(page, page->id, model))
        return;
    if (page->web.is_post && correct(page, model))
        page_done(page, staff_url(page, "/records-of/%s", page->id), TEXT_SAVED);
    wf_put_text(model, "name", wf_text_in(colleague, "name"));
    page_show(page, "own_theirs.html", TEXT_TITLE_THEIRS, json_incref(model));
}

static void settle(struct page *page, const json_t *questions)
{
    const char *account = page_field(page, "account"), *id = page_field(page, "record"),
               *answer = page_field(page, "answer");
    bool is_other = strcmp(answer, "other") == 0;
    bool is_open =
        ANY_IN(one, questions, staff_is(one, "account", account) && staff_is(one, "id", id));
    if (!is_open || (!is_other && strcmp(answer, "same") != 0)) {
        page_problem(page, NULL, TEXT_SETTLED);
        return;
    }
    staff_record(page,
                 &(struct staff_record_entry){
                     .what = page_format_text(
                         page, is_other ? TEXT_RECORD_CONFIRMED : TEXT_RECORD_TIED, {"number", id}),
                     .about = page_format(page, "account/%s", account)});
    if (staff_send_account_act(page, account, is_other ? ACCOUNT_ACT(UNTIE) : ACCOUNT_ACT(TIE), id,
                               0))
        page_done(page, staff_url(page, "/namesakes"),
                  is_other ? TEXT_CONFIRMED : TEXT_TIED_THEIRS);
}

static void namesakes(struct page *page)
{
    json_t *questions =
        json_object_get(staff_own_view(page, page->account, "records", NULL), "toConfirm");
    if (!questions)
        return;
    if (page->web.is_post)
        settle(page, questions);
    page_show(page, "own_namesakes.html", TEXT_TITLE_NAMESAKES,
              json_pack("{s:b s:O}", "narrow", true, "questions", questions));
}

/* ---- the question, and Today ---- */

/* Asks staff which records are their own.  The question appears on the first page after a sign-in
 * and on the home page, and blocks nothing. */
static void ask_about_own_records(struct page *page)
{
    bool is_first = page_cookie(page, "new")[0];
    const char *url = staff_url(page, "/my-records");
    if (is_first)
        page_set_cookie(page, "new", "", 0);
    if (page->web.is_post || page->role == STAFF_OPERATIONS || !page->association[0] ||
        g_str_has_suffix(page->web.path, "/my-records") ||
        (!is_first && strcmp(page->web.path, staff_home(page, page->association, page->role)) != 0))
        return;
    if (wf_flag_in(page->me, "isUnanswered")) {
        staff_question(page, TEXT_QUESTION, url);
        return;
    }
    const struct page_answer *answer = page_query(
        page, &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ASKED,
                                  .to = page_format(page, "intake/account/%s", page->account),
                                  .data = json_pack("{s:s}", "view", "records"),
                                  .timeout = 2 * WF_SECOND,
                                  .is_optional = true});
    const json_t *records = json_object_get(answer->json, "records");
    FOR_EACH_IN (record, records) {
        if (staff_is(record, "how", "namesake"))
            staff_question(page, TEXT_QUESTION_NAME, url);
    }
}

static bool is_on_list(struct page *page, const char *list, const char *person)
{
    g_autoptr(GPtrArray) ids =
        people_ids(page, WF_MESSAGE_RENEWALS_READ, json_pack("{s:s}", "list", list));
    return ids && g_ptr_array_find_with_equal_func(ids, person, g_str_equal, NULL);
}

static bool waits_for_coordinator(struct page *page, const char *person)
{
    static const char *const lists[] = {"noticed",   "unconfirmed", "to-confirm",
                                        "to-decide", "to-check",    "audited"};
    bool waits = false;
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
        waits |= is_on_list(page, lists[i], person);
    return waits;
}

static void add_stand_in_case(struct page *page, const char *person)
{
    const char *url = staff_url(page, "/people/%s", person), *name = staff_name(page, person);
    staff_beside(page, &(struct staff_beside){
                           .side = STAFF_OTHERS,
                           .url = url,
                           .label = page_format_text(page, TEXT_RECORD_OF, {"name", name})});
    /* A coordinator confirms many renewals at her own pace, but a stand-in was invited for this one. */
    bool has_line = is_on_list(page, "noticed", person);
    if (is_on_list(page, "unconfirmed", person) && !has_line)
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "own/%s", person),
                             .title = page_format_text(page, TEXT_TODO_SENT, {"name", name}),
                             .detail = TEXT_TODO_SENT_MORE,
                             .url = staff_url(page, "/renewals/notices?person=%s", person),
                             .button = TEXT_DO_OPEN});
}

static void add_questions(struct page *page, const json_t *own)
{
    const json_t *theirs = json_object_get(own, "toConfirm"),
                 *mine = json_object_get(own, "records");
    FOR_EACH_IN (question, theirs) {
        staff_todo(page,
                   &(struct staff_todo){
                       .key = page_format(page, "namesake/%s/%s", wf_text_in(question, "account"),
                                          wf_text_in(question, "id")),
                       .title = page_format_text(page, TEXT_TODO_CONFIRM,
                                                 {"name", wf_text_in(question, "colleague")}),
                       .detail = TEXT_TODO_CONFIRM_MORE,
                       .url = staff_url(page, "/namesakes"),
                       .button = TEXT_DO_ANSWER});
    }
    FOR_EACH_IN (record, mine) {
        if (wf_flag_in(record, "isAlone"))
            staff_todo(page, &(struct staff_todo){
                                 .key = page_format(page, "namesake/%s", wf_text_in(record, "id")),
                                 .title = TEXT_TODO_OPERATOR,
                                 .detail = TEXT_TODO_OPERATOR_MORE,
                                 .url = staff_url(page, "/my-records"),
                                 .button = TEXT_DO_OPEN});
    }
}

/* A stand-in gets the lines of their cases from the areas of people and of files, as a coordinator does. */
static void add_lines(struct page *page)
{
    if (page->role != STAFF_COORDINATOR)
        return;
    const json_t *own = staff_own_view(page, page->account, "records", NULL);
    const json_t *cases = json_object_get(own, "cases");
    add_questions(page, own);
    FOR_EACH_IN (person_id, cases) {
        const char *person = json_string_value(person_id);
        if (page->is_stand_in)
            add_stand_in_case(page, person);
        else if (!wf_flag_in(own, "hasColleague") && waits_for_coordinator(page, person))
            staff_todo(page,
                       &(struct staff_todo){.key = page_format(page, "own/%s", person),
                                            .title = TEXT_TODO_ALONE,
                                            .detail = TEXT_TODO_ALONE_MORE,
                                            .url = staff_url(page, "/staff/invite?role=stand-in"),
                                            .button = TEXT_DO_INVITE});
    }
}

enum {
    OWNERS = STAFF_COORDINATOR | STAFF_REVIEWER | STAFF_ADVISOR | STAFF_AUDITOR | STAFF_EXAM_OFFICE
};

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/my-records", OWNERS, my_records},
    {STAFF_PERSONAL, "/A/my-records", OWNERS, my_records},
    {STAFF_GET, "/ops/my-records", STAFF_AUDITOR, my_records},
    {STAFF_PERSONAL, "/ops/my-records", STAFF_AUDITOR, my_records},
    STAFF_GET_AND_POST("/A/namesakes", STAFF_COORDINATOR, namesakes),
    STAFF_GET_AND_POST("/A/records-of/{}", STAFF_COORDINATOR, records_of),
    {0},
};

const struct staff_area own_area = {
    .routes = routes, .today = add_lines, .is_for_stand_ins = true, .frame = ask_about_own_records};
