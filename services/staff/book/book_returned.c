/* The page on which a coordinator records that the bank returned a check, or undoes that.  One check can have paid for
 * several people or fees, and each such "part" is a payment of its own.  parts_of() starts from the payment that the
 * link names, and finds the others by the check's number and a near date.  The coordinator chooses among them, and each
 * chosen part gets its own act, to its application or to the person's record. */
#include "book.h"

#include "people/people.h"
#include "wf_payment.h"

#include "book_texts.def"

/* The parts of one check can have been entered with different dates. */
enum { NEAR_DAYS = 31 };

static const char *owner_of(const json_t *payment)
{
    const char *application = wf_text_in(payment, "application");
    return application[0] ? application : wf_text_in(payment, "person");
}

static const char *url_of(struct page *page, const char *owner, const char *id, wf_date paid_on)
{
    return staff_url(page, "/payments/returned?of=%s&entry=%s&paid=%s", owner, id,
                     staff_iso(page, paid_on));
}

const char *book_returned_url(struct page *page, const json_t *payment)
{
    return url_of(page, owner_of(payment), wf_text_in(payment, "id"),
                  people_int(payment, "paidOn"));
}

/* Whether `one` may be a part of the same check as `chosen`. It must be able to bounce, have an ID and the same
 * number, and be returned if and only if `chosen` is. Without a number, both must also be for one application and of
 * one day. */
static bool is_same_check(const json_t *one, const json_t *chosen)
{
    if (!wf_method_can_bounce((enum wf_method)people_int(one, "method")) ||
        !wf_text_in(one, "id")[0] ||
        !people_int(one, "returnedOn") != !people_int(chosen, "returnedOn"))
        return false;
    if (wf_text_in(one, "number")[0] || wf_text_in(chosen, "number")[0])
        return wf_is_same_check_number(wf_text_in(one, "number"), wf_text_in(chosen, "number"));
    return wf_text_in(chosen, "application")[0] &&
           staff_is(one, "application", wf_text_in(chosen, "application")) &&
           people_int(one, "paidOn") == people_int(chosen, "paidOn");
}

/* The payments that may be parts of one check, beginning with the one that is named.  It is empty if that is not on
 * record.  NULL: they have not come. */
static json_t *parts_of(struct page *page, const char *owner, const char *id, wf_date paid_on)
{
    json_t *parts = page_keep(page, json_array());
    const json_t *lines = book_ask_lines(
        page, (struct book_period){paid_on - NEAR_DAYS, paid_on + NEAR_DAYS}, owner, NULL);
    const json_t *payments =
        page_keep(page, THOSE_IN(one, lines, people_int(one, "cashKind") == WF_CASH_PAYMENT));
    if (!lines || !book_open_numbers(page, payments))
        return NULL;
    json_t *chosen = FIRST_IN(
        one, payments, id[0] && staff_is(one, "id", id) && strcmp(owner_of(one), owner) == 0);
    (void)json_array_append(parts, chosen);
    FOR_EACH_IN (one, chosen ? payments : NULL) {
        if (one != chosen && is_same_check(one, chosen))
            (void)json_array_append(parts, one);
    }
    return parts;
}

bool book_offers_whole_check(struct page *page, const char *person, const json_t *payment)
{
    const char *id = wf_text_in(payment, "id");
    if (!wf_text_in(payment, "reference")[0])
        return false;
    const json_t *parts = parts_of(page, person, id, people_int(payment, "on"));
    if (json_array_size(parts) > 1)
        page_done(page, url_of(page, person, id, people_int(payment, "on")), NULL);
    return !parts || json_array_size(parts) > 1;
}

/* Adds what the page shows of a part, and whether it is chosen. Two people's own checks can have one number, so only
 * parts of the same person or the same day as `first` start out chosen. */
static void add_words(struct page *page, json_t *part, const json_t *first)
{
    const char *key = page_format(page, "%s/%s", owner_of(part), wf_text_in(part, "id"));
    book_add_person(page, part);
    wf_put_text(part, "key", key);
    wf_put_text(part, "purpose", book_purpose(part));
    wf_put_text(part, "day", people_day(page, part, "paidOn"));
    wf_put_text(part, "amount", book_money(page, wf_required_number(part, "minor")));
    const char *person = wf_text_in(first, "person");
    bool is_likely = (person[0] && staff_is(part, "person", person)) ||
                     people_int(part, "paidOn") == people_int(first, "paidOn");
    wf_put_flag(part, "is_chosen",
                page->web.is_post ? wf_array_has(page_fields(page, "part"), key) : is_likely);
}

void book_put_check_key(json_t *data, const char *number)
{
    g_autofree char *key = g_ascii_strdown(wf_check_number_bare(number), -1);
    wf_put_optional(data, "checkKey", key);
}

/* `day` is NULL to undo the return. */
static const struct page_answer *send_return(struct page *page, const json_t *part, const char *day,
                                             unsigned number)
{
    const char *application = wf_text_in(part, "application"), *id = wf_text_in(part, "id");
    const char *writer = day && page_field(page, "writer")[0] ? page_field(page, "writer") : NULL;
    struct page_call call = {
        .message = WF_MESSAGE_STANDING_PAYMENT_RETURNED, .number = number, .is_optional = true};
    if (!application[0]) {
        call.data = json_pack("{s:s s:s* s:b s:s*}", "paymentId", id, "returnedOn", day, "isUndone",
                              !day, "checkWriter", writer);
        if (day && json_object_get(part, "reference"))
            book_put_check_key(call.data, wf_text_in(part, "number"));
        return people_act(page, wf_text_in(part, "person"), call);
    }
    call.message = WF_MESSAGE_FILE_ACT;
    call.to = page_format(page, "intake/application/%s", application);
    call.data = json_pack("{s:s s:s s:s* s:b s:s*}", "kind", "FILE_RETURN_CHECK", "itemId", id,
                          "untilOn", day, "undone", !day, "checkWriter", writer);
    return page_act(page, &call);
}

static void record(struct page *page, const json_t *chosen, bool is_undo)
{
    const json_t *first = json_array_get(chosen, 0);
    json_t *people = page_keep(page, json_array());
    FOR_EACH_IN (part, chosen)
        wf_append(people, json_pack("{s:s}", "id", wf_text_in(part, "person")));
    staff_record(page, &(struct staff_record_entry){
                           .what = is_undo ? TEXT_RECORD_UNRETURNED : TEXT_RECORD_RETURNED,
                           .undoes = is_undo ? TEXT_RECORD_RETURNED : NULL,
                           .people = people,
                           .about = page_format(page, "%s/%s",
                                                wf_text_in(first, "application")[0] ? "application"
                                                                                    : "person",
                                                owner_of(first))});
}

static void save(struct page *page, const json_t *parts, bool is_undo)
{
    const json_t *chosen = page_keep(page, THOSE_IN(part, parts, wf_flag_in(part, "is_chosen")));
    wf_date on = is_undo ? 0 : page_date_field(page, "on", page_days(page, WF_RECENT));
    json_t *problems = page_keep(page, json_array());
    if (json_array_size(chosen) == 0)
        page_problem(page, "part", TEXT_CHOOSE_PART);
    if (strlen(page_field(page, "writer")) > PEOPLE_CHECK_WRITER_MAX)
        page_problem(page, "writer", TEXT_WRITER_TOO_LONG);
    if (page_has_problems(page) || page_is_waiting(page))
        return;
    record(page, chosen, is_undo);
    FOR_EACH_IN (part, chosen) {
        const struct page_answer *answer = send_return(
            page, part, is_undo ? NULL : staff_iso(page, on), g_str_hash(wf_text_in(part, "key")));
        wf_put_flag(part, "is_saved", answer->is_ok);
        if (!answer->is_ok)
            wf_append(problems,
                      json_string(page_format(page, "%s: %s", wf_text_in(part, "name"),
                                              answer->text[0] ? answer->text : TEXT_NOT_SAVED)));
    }
    if (page_is_waiting(page))
        return;
    FOR_EACH_IN (problem, problems)
        page_problem(page, NULL, json_string_value(problem));
    int64_t minor = 0;
    FOR_EACH_IN (part, chosen)
        minor += wf_required_number(part, "minor");
    if (!page_has_problems(page))
        page_done(page, wf_text_in(json_array_get(parts, 0), "url"),
                  page_format_text(page, is_undo ? TEXT_DONE_UNRETURNED : TEXT_DONE_RETURNED,
                                   {"amount", staff_money(page, minor)}));
}

void book_returned_page(struct page *page)
{
    wf_date paid_on = wf_day_to_look_up(page_field(page, "paid"));
    const json_t *parts = paid_on != WF_NO_DATE ? parts_of(page, page_field(page, "of"),
                                                           page_field(page, "entry"), paid_on)
                                                : page_keep(page, json_array());
    const json_t *first = json_array_get(parts, 0);
    if (parts && !first)
        page_not_found(page);
    if (!first)
        return;
    /* A form says which way it was drawn, so that sending it twice does not undo it. */
    bool is_returned = people_int(first, "returnedOn") != 0,
         is_undo = page->web.is_post ? page_field(page, "undo")[0] : is_returned;
    FOR_EACH_IN (part, parts)
        add_words(page, part, first);
    if (page->web.is_post)
        save(page, parts, is_undo);
    json_t *model = json_pack(
        "{s:O s:s s:b s:b s:s s:s s:b}", "parts", parts, "check_number",
        wf_text_in(first, "number"), "is_undo", is_undo, "has_others", json_array_size(parts) > 1,
        "back", wf_text_in(first, "url"), "returned_on",
        page->web.is_post ? page_field(page, "on") : staff_iso(page, page->today), "narrow", true);
    page_show(page, "book_returned.html", is_undo ? TEXT_UNRETURN_TITLE : TEXT_RETURN_TITLE, model);
}
