/* Judges one line of "Enter checks", the page on which a coordinator types a stack of checks.  Nothing is saved here:
 * checks_add_line() builds the line's model, and checks_page.c shows it or sends its "payments".
 *
 * judge() takes three steps.  It finds whose check it is.  It finds what the check is for, either an application's fees
 * or the person's account for renewals.  Then it reads the payment (payment_entry.h) and works out what that does, with
 * the lines above counted as paid.  A step that cannot go on calls put_problem() or ask(), which mark the line.
 * Amounts are in minor units, and a "return" is the reinstatement of a lapsed endorsement. */
#include "checks.h"

#include "import_entries_on_record.h"
#include "people/import_trial.h"
#include "people/payment/payment_entry.h"
#include "people/person_payment.h"
#include "wf_invoice_number.h"

#include "checks_texts.def"

#define FEE(name) ENDORSE__V1__FEE_KIND__FEE_##name
#define FOR_ACCOUNT "account"

struct check {
    struct page *page;
    json_t *line;
    const json_t *earlier; /* the lines above it */
    struct payment_fields fields;
    struct payment_entry entry;
    const json_t *person;
    json_t *fees; /* those that their applications owe, less what earlier lines pay */
};

const char *checks_field(struct page *page, const char *name, const json_t *line)
{
    return page_format(page, "%s-%d", name, people_int(line, "line"));
}

static const char *typed(const struct check *check, const char *name)
{
    return page_field(check->page, checks_field(check->page, name, check->line));
}

/* Returns false, so that a step can end with it. */
static bool put_problem(const struct check *check, const char *name, const char *sentence)
{
    page_problem(check->page, checks_field(check->page, name, check->line), sentence);
    return false;
}

static void note(const struct check *check, const char *sentence)
{
    if (sentence[0])
        wf_append(json_object_get(check->line, "notes"), json_string(sentence));
}

/* Shows the question in the line, and takes the choices.  Returns the answer, or NULL. */
static const char *ask(const struct check *check, const char *name, const char *question,
                       json_t *choices)
{
    wf_append(json_object_get(check->line, "questions"),
              json_pack("{s:s s:s s:o}", "name", checks_field(check->page, name, check->line),
                        "question", question, "choices", choices));
    if (wf_array_find(choices, "value", typed(check, name)))
        return typed(check, name);
    (void)put_problem(check, name, question);
    return NULL;
}

/* ---- whose it is ---- */

/* The line is matched as the row of a list of payments is, and then as an invoice's number.  NULL: that is not known. */
static const char *find_payer(const struct check *check)
{
    struct page *page = check->page;
    const char *words = typed(check, "person"), *id = NULL;
    bool is_address = strchr(words, '@');
    struct import_row row = import_row_new(0);
    row.name = is_address ? "" : words;
    row.email = is_address ? words : "";
    struct import_source source = people_source(page);
    g_autoptr(GArray) rows = g_array_append_val(g_array_new(false, false, sizeof row), row);
    const json_t *one = NULL,
                 *found = json_array_get(
                     page_keep(page, import_ask_matches(&source, IMPORT_PAYMENTS,
                                                        &(struct import_list){.rows = rows})),
                     0);
    struct import_match match =
        import_match_of(&(struct import_answers){.kind = IMPORT_PAYMENTS}, &row, found);
    if (match.is_there && match.similar)
        return match.id;
    if (found && !is_address && !match.has_name) {
        g_autoptr(GPtrArray) owners = people_ids(
            page, WF_MESSAGE_PEOPLE_READ, json_pack("{s:s s:b}", "quoted", words, "once", true));
        if (!owners)
            return NULL;
        if (owners->len == 1)
            return page_format(page, "%s", (const char *)owners->pdata[0]);
    }
    if (!match.similar) {
        (void)put_problem(check, "person", TEXT_CHECK_NO_ONE);
        return NULL;
    }
    json_t *choices = json_array();
    json_object_foreach(json_object_get(found, "matches"), id, one)
    {
        const char *email = wf_text_in(one, "email");
        staff_add_choice(
            choices, id,
            page_format(page, "%s (%s)", wf_text_in(one, "name"), email[0] ? email : id));
    }
    return ask(check, "who",
               match.has_name || match.has_email ? TEXT_CHECK_SEVERAL : TEXT_CHECK_ALIKE, choices);
}

static bool open_payer(struct check *check)
{
    const char *id = find_payer(check);
    const json_t *barred = people_barred(check->page);
    if (!id || !barred)
        return false;
    if (wf_text_in(barred, id)[0])
        return put_problem(check, "person", wf_text_in(barred, id));
    check->person = people_one(check->page, id);
    check->entry.person = id;
    wf_put_text(check->line, "id", id);
    return check->person != NULL;
}

/* The payments that the lines above will send for this person, and for one application or for "", their account. */
static json_t *paid_above(const struct check *check, const char *application)
{
    json_t *paid = page_keep(check->page, json_array());
    FOR_EACH_IN (line, check->earlier) {
        if (staff_is(line, "id", check->entry.person) && staff_is(line, "application", application))
            (void)json_array_extend(paid, json_object_get(line, "payments"));
    }
    return paid;
}

/* Finds the fees that the payer's open or approved applications owe.  False: not yet, or the line was saved before. */
static bool open_fees(struct check *check)
{
    struct import_source source = people_source(check->page);
    const json_t *found = json_array_get(
        page_keep(check->page, import_ask_rows(&source, WF_MESSAGE_PEOPLE_READ, "entries",
                                               json_pack("{s:s s:[{s:s s:s}]}", "of", "payments",
                                                         "rows", "person", check->entry.person,
                                                         "entry", check->entry.id))),
        0);
    const json_t *fees = json_object_get(found, "fees");
    if (wf_array_find(json_object_get(found, "alike"), "id", check->entry.id) ||
        wf_array_find(json_object_get(check->person, "payments"), "id", check->entry.id)) {
        wf_put_text(check->line, "does", TEXT_CHECK_SAVED_BEFORE);
        note(check, TEXT_CHECK_TO_CORRECT);
        return false;
    }
    check->fees = page_keep(check->page, json_array());
    FOR_EACH_IN (one, fees) {
        json_t *fee = page_keep(check->page, json_copy(one));
        const json_t *paid = paid_above(check, wf_text_in(fee, "application"));
        FOR_EACH_IN (payment, paid) {
            if (wf_number_in(payment, "kind") == wf_number_in(fee, "kind"))
                wf_put_more(fee, "owed", -wf_number_in(payment, "amount"));
        }
        if (wf_required_number(fee, "owed") > 0 &&
            (!wf_flag_in(fee, "isClosed") || wf_flag_in(fee, "isDebt")))
            (void)json_array_append(check->fees, fee);
    }
    return found != NULL;
}

/* ---- what it pays ---- */

/* The ID of an application, or FOR_ACCOUNT.  NULL: the line asks. */
static const char *find_purpose(const struct check *check)
{
    json_t *choices = page_keep(check->page, json_array());
    FOR_EACH_IN (fee, check->fees) {
        const char *id = wf_text_in(fee, "application");
        if (wf_number_is_quoted(typed(check, "person"), id))
            return id;
        if (!wf_array_find(choices, "value", id))
            staff_add_choice(choices, id,
                             page_format_text(check->page, TEXT_CHECK_FOR_APPLICATION,
                                              {"endorsement", people_title(check->page, fee)}));
    }
    bool is_owing =
        wf_flag_in(check->person, "isOwing") || payment_sum(check->person, "debtMinor") > 0;
    if (json_array_size(choices) == 0 || (is_owing && payment_sum(check->person, "owedMinor") > 0))
        staff_add_choice(choices, FOR_ACCOUNT, TEXT_CHECK_FOR_ACCOUNT);
    return json_array_size(choices) == 1
               ? wf_text_in(json_array_get(choices, 0), "value")
               : ask(check, "for", TEXT_CHECK_FOR_WHAT, json_incref(choices));
}

/* A line's first payment has the line's own ID, by which a saved line is recognized.  Further
 * payments add a number to it. */
static void add_payment(const struct check *check, json_t *payments, int64_t kind, int64_t amount)
{
    size_t index = json_array_size(payments);
    const char *id = check->entry.id;
    wf_append(payments,
              json_pack("{s:s s:s s:I s:I s:i}", "person", check->entry.person, "id",
                        index ? page_format(check->page, "%s-%zu", id, index) : id, "kind",
                        (json_int_t)kind, "amount", (json_int_t)amount, "on", check->entry.on));
}

/* The dues stay with the line's last payment. */
static void add_dues(const struct check *check, json_t *payments)
{
    json_t *last = json_array_get(payments, json_array_size(payments) - 1);
    wf_put_more(last, "amount", check->entry.aside);
    wf_put_number(last, "setAside", check->entry.aside);
}

static void suggest_dues(const struct check *check, int64_t extra)
{
    if (extra > 0 && extra < check->entry.amount && check->entry.aside == 0)
        note(check, page_format_text(check->page, TEXT_MAY_BE_DUES,
                                     {"amount", staff_money(check->page, extra)}));
}

/* Says what the check does, and marks the line as one that the coordinator should look at. */
static void warn_of_result(const struct check *check, const char *sentence)
{
    wf_put_text(check->line, "does", sentence);
    wf_put_flag(check->line, "needs_heed", true);
}

/* Divides the check among the fees of one application, since a payment counts for only one. A fee of exactly that
 * amount goes first, and the last fee takes any excess. */
static void pay_application(const struct check *check, json_t *payments)
{
    struct page *page = check->page;
    json_t *fees = page_keep(page, json_array());
    int64_t rest = check->entry.amount - check->entry.aside, left = check->entry.owed - rest;
    FOR_EACH_IN (fee, check->fees) {
        if (!staff_is(fee, "application", check->entry.application))
            continue;
        (void)json_array_insert(
            fees, wf_required_number(fee, "owed") == rest ? 0 : json_array_size(fees), fee);
    }
    for (size_t i = 0; rest > 0 && i < json_array_size(fees); i++) {
        const json_t *fee = json_array_get(fees, i);
        int64_t part =
            i + 1 < json_array_size(fees) ? MIN(rest, wf_required_number(fee, "owed")) : rest;
        add_payment(check, payments, wf_number_in(fee, "kind"), part);
        note(check, page_format(page, "%s: %s.", import_fee_name(wf_number_in(fee, "kind")),
                                staff_money(page, part)));
        rest -= part;
    }
    add_dues(check, payments);
    wf_put_text(check->line, "application", check->entry.application);
    wf_put_text(check->line, "does", TEXT_PAYS_APPLICATION);
    if (left != 0)
        warn_of_result(check, page_format_text(page,
                                               left > 0 ? TEXT_LEAVES_ON_APPLICATION
                                                        : TEXT_OVERPAYS_APPLICATION,
                                               {"amount", staff_money(page, ABS(left))}));
    suggest_dues(check, -left);
}

/* Whether the check pays for a return: one is owed that needs no application, and the check is dated on or after its
 * "since". A check that is dated in time for a missed renewal is for that renewal instead. */
static bool is_for_return(const struct check *check)
{
    const json_t *way_back = json_object_get(check->person, "wayBack");
    return wf_number_in(way_back, "owed") > 0 && !wf_flag_in(way_back, "isByApplication") &&
           check->entry.on >= people_int(way_back, "since") &&
           check->entry.on > people_int(check->person, "missedUntil");
}

/* Adds a note if the check is dated after the due date, and a late fee of this renewal explains all that is still
 * `owed`. */
static void note_late(const struct check *check, int64_t owed)
{
    const json_t *entries = json_object_get(json_object_get(check->person, "account"), "entries");
    wf_date due = people_int(check->person, "due");
    for (size_t i = 0; due != 0 && check->entry.on > due && i < json_array_size(entries); i++) {
        const json_t *one = json_array_get(entries, i);
        if (staff_is(one, "item", "late-fee") &&
            people_int(one, "due") >= people_int(check->person, "opensOn") &&
            owed <= wf_required_number(one, "chargedMinor"))
            note(check, page_format_text(check->page, TEXT_CHECK_LATE,
                                         {"due", staff_day(check->page, due)}));
    }
}

static void describe_effect(const struct check *check, const json_t *effect)
{
    struct page *page = check->page;
    int64_t left = wf_number_in(effect, "left"), owed = wf_number_in(effect, "owed");
    const char *credit =
        page_format_text(page, TEXT_LEAVES_CREDIT, {"amount", staff_money(page, left)});
    bool is_return = is_for_return(check);
    if (wf_flag_in(effect, "completes")) {
        wf_put_text(check->line, "does",
                    is_return ? TEXT_COMPLETES_RETURN : TEXT_COMPLETES_RENEWAL);
        note(check, left > 0 ? page_format(page, "%s.", credit) : "");
        note(check, wf_flag_in(effect, "paysTwice") ? TEXT_DOUBT_PAID : "");
    } else if (wf_flag_in(effect, "paysTwice")) {
        warn_of_result(check, TEXT_PAYS_TWICE);
        note(check,
             page_format_text(page, TEXT_EXTRA_ON_TODAY, {"amount", staff_money(page, left)}));
    } else if (left > 0) {
        warn_of_result(check, credit);
        if (people_int(check->person, "due") == 0)
            note(check, TEXT_PAYER_INACTIVE);
        else if (left == check->entry.amount && owed == 0)
            note(
                check,
                page_format_text(
                    page, TEXT_OWE_NOTHING,
                    {"date",
                     people_day(page, json_array_get(json_object_get(check->person, "payments"), 0),
                                "on")}));
    } else if (owed > 0) {
        warn_of_result(
            check, page_format_text(page, TEXT_LEAVES_OWED, {"amount", staff_money(page, owed)}));
        note_late(check, owed);
    } else {
        wf_put_text(check->line, "does",
                    payment_sum(check->person, "debtMinor") > 0 ? TEXT_PAYS_DEBT
                    : is_return                                 ? TEXT_PAYS_RETURN
                                                                : TEXT_PAYS_RENEWAL);
    }
    if (left == 0 && !wf_flag_in(effect, "completes") &&
        people_int(check->person, "missedUntil") != 0 && people_int(check->person, "due") == 0)
        note(check, TEXT_PAYER_LAPSED);
    if (wf_text_in(effect, "missing")[0] && wf_flag_in(check->person, "lacksForm") &&
        !wf_flag_in(check->person, "isReturn"))
        note(check, TEXT_FORM_MISSING);
    else if (wf_text_in(effect, "missing")[0])
        note(check,
             page_format_text(page, TEXT_STILL_MISSING, {"items", wf_text_in(effect, "missing")}));
    else if (owed > 0 && (left > 0 || wf_flag_in(effect, "completes")))
        note(check, page_format_text(page, TEXT_STILL_OWED, {"amount", staff_money(page, owed)}));
}

/* Renewal does a dry run of this check after the person's earlier checks in the stack.  The question
 * gets a copy, since the payments may still change. */
static const json_t *try_on_account(const struct check *check, json_t *payments)
{
    json_t *tried = paid_above(check, "");
    (void)json_array_extend(tried, payments);
    return json_array_get(
        json_object_get(people_view(check->page, WF_MESSAGE_RENEWALS_READ, "fees",
                                    json_pack("{s:o s:s}", "rows", json_deep_copy(tried),
                                              "currency", people_source(check->page).currency)),
                        "rows"),
        json_array_size(tried) - 1);
}

static void pay_account(const struct check *check, json_t *payments)
{
    struct page *page = check->page;
    add_payment(check, payments, is_for_return(check) ? FEE(REINSTATEMENT) : FEE(RENEWAL),
                check->entry.amount - check->entry.aside);
    add_dues(check, payments);
    wf_put_flag(json_array_get(payments, 0), "isForEarlier", check->entry.is_for_earlier);
    const json_t *effect = try_on_account(check, payments);
    if (!wf_flag_in(effect, "isTaken")) {
        (void)put_problem(check, "amount", wf_text_in(effect, "text"));
        return;
    }
    if (check->entry.is_for_earlier) {
        wf_put_text(check->line, "does", TEXT_COUNTS_IN_FIGURES);
    } else if (json_array_size(json_object_get(check->person, "endorsements")) > 0) {
        describe_effect(check, effect);
    } else {
        warn_of_result(
            check, page_format_text(
                       page, TEXT_LEAVES_CREDIT,
                       {"amount", staff_money(page, check->entry.amount - check->entry.aside)}));
        note(check, TEXT_NEVER_ENDORSED);
    }
    suggest_dues(check, wf_number_in(effect, "left"));
    if (people_unreachable(check->person)[0])
        note(check, wf_flag_in(check->person, "hasDied") ? TEXT_PAYER_DIED : TEXT_NO_RECEIPT);
}

/* ---- the line ---- */

static bool read_payment(struct check *check, const char *purpose)
{
    struct payment_entry *entry = &check->entry;
    entry->above = page_keep(check->page, THOSE_IN(line, check->earlier,
                                                   staff_is(line, "id", entry->person) &&
                                                       json_object_get(line, "payments")));
    FOR_EACH_IN (fee, check->fees) {
        if (!staff_is(fee, "application", purpose))
            continue;
        entry->application = purpose;
        entry->applied_on = people_int(fee, "registeredOn");
        entry->owed += wf_required_number(fee, "owed");
    }
    return payment_read(check->page, check->fields, entry, check->line);
}

static void judge(struct check *check)
{
    struct page *page = check->page;
    /* The check number is part of the ID, so a saved line whose number is edited becomes a new
     * check. */
    check->entry.id =
        checks_mark(page, page_keep(page, json_pack("[s s]", wf_text_in(check->line, "key"),
                                                    typed(check, "number"))));
    if (!(typed(check, "person")[0] ? open_payer(check)
                                    : put_problem(check, "person", TEXT_CHECK_WHOSE)))
        return;
    const char *purpose = open_fees(check) ? find_purpose(check) : NULL;
    if (!purpose || !read_payment(check, purpose))
        return;
    /* A line with a question also says what it would do, since the answer may depend on that. */
    json_t *payments = page_keep(page, json_array());
    (check->entry.application ? pay_application : pay_account)(check, payments);
    if (page_has_problems(page))
        return;
    wf_put(check->line, "payments", json_incref(payments));
    wf_put_number(check->line, "sum", check->entry.amount);
    wf_put_text(check->line, "method", check->entry.method);
    wf_put_text(check->line, "number", check->entry.number);
}

void checks_add_line(struct page *page, json_t *lines, int number, const char *first_day)
{
    struct check check = {page, json_pack("{s:i s:[] s:[]}", "line", number, "notes", "questions"),
                          .earlier = lines,
                          .fields = payment_line_fields(page, wf_number(number),
                                                        page_format(page, "line %d", number))};
    const char *person = checks_field(page, "person", check.line);
    check.fields.first_day = first_day;
    wf_put_text(check.line, "person", page_field(page, person));
    wf_put_text(check.line, "date", page_field(page, check.fields.day));
    wf_put_text(check.line, "key", checks_key(page, checks_field(page, "key", check.line)));
    if (page_field(page, person)[0] || payment_is_typed(page, check.fields))
        judge(&check);
    else
        wf_put_flag(check.line, "is_empty", true);
    if (check.person && strcmp(people_name(page, check.person), page_field(page, person)) != 0)
        wf_put_text(check.line, "payer", people_name(page, check.person));
    wf_put_text(check.line, "payment", payment_draw(page, check.fields, check.line));
    wf_put_text(check.line, "person_problem", page_error_of(page, person));
    wf_put_text(check.line, "person_marks", page_invalid_of(page, person));
    payment_hold_problems(page, check.line);
    wf_append(lines, check.line);
}
