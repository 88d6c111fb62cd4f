/* The coordinator's pages about people: the search, and one person's page.
 * A `person` here is the JSON of people_one(), which merges intake's record (who they are) with renewal's
 * standing (their endorsements and account).  The *_model() and add_*() functions turn it into what a template shows.
 *
 * A question returns NULL until its answer has come; the page function then returns, and is run again (page.h). */
#include "people.h"
#include "person_payment.h"
#include "wf_pick.h"

#include "applications/applications.h"
#include "import_person_and_events.h"
#include "wf_labels.h"

#include "people_texts.def"

enum { FILES_FOR_MAX = 10 };

/* `filter` is "person" or "find". */
json_t *people_files_by(struct page *page, const char *filter, const char *value)
{
    json_t *asked = json_pack("{s:s s:s s:s}", "view", "list", filter, value, "stage", "any");
    json_t *rows = json_object_get(page_ask(page, WF_MESSAGE_FILES_ASKED, "intake", asked), "rows");
    FOR_EACH_IN (row, rows)
        wf_put_text(row, "stage_name", applications_stage_name(row));
    return rows;
}

/* ---- the search ---- */

static GPtrArray *search(struct page *page, const char *how, bool *is_incomplete)
{
    const char *typed = page_field(page, "find");
    if (strlen(typed) > PEOPLE_TYPED_MAX)
        return g_ptr_array_new();
    return people_ids_noting(page, WF_MESSAGE_PEOPLE_READ,
                             json_pack("{s:s s:b}", how, typed, "once", true), is_incomplete);
}

/* The near matches that are not among `found`.  A linked record or a former name can lead to one who is. */
static GPtrArray *search_near(struct page *page, const GPtrArray *found, bool *is_incomplete)
{
    GPtrArray *near =
        page_field(page, "find")[0] ? search(page, "near", is_incomplete) : g_ptr_array_new();
    for (guint i = 0; near && found && i < found->len; i++) {
        guint index = 0;
        if (g_ptr_array_find_with_equal_func(near, found->pdata[i], g_str_equal, &index))
            (void)g_ptr_array_remove_index(near, index);
    }
    return near;
}

static const char *table_of(struct page *page, const json_t *people, bool with_files)
{
    json_t *rows = people_row_models(page, people);
    for (size_t i = 0; with_files && i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        (void)json_object_set(row, "files", people_files_by(page, "person", wf_text_in(row, "id")));
    }
    json_t *model = page_keep(page, json_pack("{s:o}", "rows", rows));
    return json_array_size(rows) > 0 ? page_render(page, "people_table.html", model) : "";
}

/* A search has no pages, because their addresses would hold the name. */
void people_page(struct page *page)
{
    const char *typed = page_field(page, "find");
    bool is_incomplete = false;
    g_autoptr(GPtrArray) found = search(page, "find", &is_incomplete);
    g_autoptr(GPtrArray) near = search_near(page, found, &is_incomplete);
    /* What is no one's name may be the number of an application, or of a renewal's invoice. */
    bool is_nameless = found && near && found->len + near->len == 0 && typed[0] &&
                       strlen(typed) <= PEOPLE_TYPED_MAX;
    json_t *files = is_nameless ? people_files_by(page, "find", typed) : NULL;
    if (files && json_array_size(files) == 0) {
        g_ptr_array_unref(found);
        found = search(page, "quoted", &is_incomplete);
    }
    const json_t *rows =
        people_rows(page, found, typed[0] ? 0 : staff_offset(page), staff_page_rows(page));
    const json_t *near_rows = people_rows(page, near, 0, STAFF_PAGE_ROWS);
    if (!found || !near || !rows || !near_rows)
        return;
    /* A similar name or a damaged record may be the one that was meant, so then the list stays. */
    if (typed[0] && !is_incomplete && near->len == 0 &&
        (staff_open_only(page, rows, "people", "id") ||
         staff_open_only(page, files, "applications", "id")))
        return;
    json_t *model = json_pack("{s:s s:s s:O*}", "search", typed, "people",
                              people_counted(page, found->len), "file", files);
    wf_put_text(model, "found", table_of(page, rows, typed[0] && found->len <= FILES_FOR_MAX));
    wf_put_text(model, "near", table_of(page, near_rows, false));
    wf_put_text(model, "pages", typed[0] ? "" : staff_pages(page, found->len));
    wf_put_flag(model, "is_incomplete", is_incomplete);
    wf_put_flag(model, "is_only_near", found->len == 0 && near->len > 0);
    wf_put_flag(model, "is_cut", typed[0] && found->len > staff_page_rows(page));
    page_show(page, "people_list.html", TEXT_PEOPLE_TITLE, model);
}

/* ---- one person ---- */

static const char *amount_of(struct page *page, const json_t *person, const char *code,
                             const json_t *need)
{
    const char *unit = wf_text_in(need, "unit");
    int64_t have = wf_number_in(need, "have"), needed = wf_number_in(need, "needed");
    if (strcmp(unit, "minor-units") == 0)
        return page_format_text(
            page, have < needed ? TEXT_TO_PAY : TEXT_PAID,
            {"amount", staff_money(page, have < needed ? needed - have : have)});
    wf_date member_until = people_int(person, "memberUntil");
    if (strcmp(code, "membership") == 0 && have < needed && member_until != 0 &&
        member_until < MAX(page->today, people_int(person, "due")))
        return applications_through(page, staff_day(page, member_until), false);
    have = MIN(have, needed);
    if (strcmp(unit, "months") == 0)
        return page_format_text(page, TEXT_HAVE, {"have", wf_number(have)},
                                {"needed", wf_number(needed)});
    if (strcmp(unit, "yes") == 0)
        return strcmp(code, "rsc") == 0 ? TEXT_NAMES_PROVIDER : "";
    return page_format_text(page, TEXT_HAVE, {"have", wf_hundredths(have, "", "")},
                            {"needed", wf_hundredths(needed, TEXT_HOUR, TEXT_HOURS)});
}

static json_t *needs_model(struct page *page, const json_t *person)
{
    json_t *needs = json_array();
    const char *code = NULL;
    const json_t *need = NULL;
    json_object_foreach(json_object_get(person, "needs"), code, need)
    {
        bool is_hours = g_str_has_prefix(code, "training") || g_str_has_prefix(code, "rsc");
        bool is_attested = is_hours && wf_flag_in(person, "isAttested");
        /* A supervisor who provides no supervision must not have to confirm that training on the form. */
        bool is_waivable = !is_attested || strcmp(code, "training-giving-rsc") == 0;
        wf_append(needs, json_pack("{s:s s:s s:b s:s s:b s:b s:b}", "code", code, "label",
                                   people_need(code), "waits", wf_flag_in(need, "waits"), "amount",
                                   amount_of(page, person, code, need), "is_met",
                                   wf_number_in(need, "have") >= wf_number_in(need, "needed"),
                                   "is_attested", is_attested, "is_waivable", is_waivable));
    }
    return needs;
}

typedef json_t *item_f(struct page *page, const json_t *person, const json_t *item);

json_t *people_hours_model(struct page *page, const json_t *person, const json_t *entry)
{
    const char *id = wf_text_in(entry, "id");
    enum import_topic topic = import_topic_of(people_int(entry, "topic"), wf_flag_in(entry, "peer"),
                                              wf_flag_in(entry, "reviewing"));
    const json_t *doubt = json_object_get(json_object_get(person, "notCounted"), id);
    int32_t counted = people_int(doubt, "counted");
    json_auto_t *typed = import_hours_typed(entry);
    json_t *model = json_pack(
        "{s:s s:s s:s s:s s:s s:s s:s s:s s:b}", "counted",
        counted ? wf_hundredths(counted, TEXT_HOUR, TEXT_HOURS) : "", "entry", id, "label",
        import_topic_name(topic), "amount",
        wf_hundredths(people_int(entry, "training") + people_int(entry, "rsc"), TEXT_HOUR,
                      TEXT_HOURS),
        "from", people_day(page, entry, "from"), "until",
        people_int(entry, "until") > people_int(entry, "from") ? people_day(page, entry, "until")
                                                               : "",
        "supervisor", wf_text_in(entry, "provider"), "doubt",
        wf_text_in(json_object_get(person, "doubtTexts"), wf_text_in(doubt, "why")), "is_others",
        wf_flag_in(entry, "isOthers"));
    wf_put_text(
        model, "would_count",
        wf_text_in(json_object_get(json_object_get(person, "wouldCount"), wf_text_in(doubt, "why")),
                   "en"));
    wf_put_flag(model, "can_edit", typed != NULL);
    wf_put_text(model, "hours_title", wf_text_in(entry, "title"));
    wf_put_text(model, "presenter", wf_text_in(entry, "presenter"));
    wf_put_text(model, "format", wf_label("format", wf_text_in(entry, "format"), ""));
    wf_put_text(model, "provider_name", wf_text_in(entry, "providerName"));
    wf_put_text(model, "frequency", wf_text_in(entry, "frequency"));
    wf_put_text(model, "description", wf_text_in(entry, "description"));
    return model;
}

json_t *people_waiver_model(struct page *page, const json_t *person, const json_t *waiver)
{
    const char *by = wf_text_in(waiver, "by");
    (void)person;
    return json_pack("{s:s s:s s:s s:s s:s s:s}", "entry", wf_text_in(waiver, "id"), "fund",
                     wf_text_in(waiver, "fund"), "label",
                     people_need(wf_text_in(waiver, "requirement")), "reason",
                     wf_text_in(waiver, "reason"), "by",
                     wf_is_staff_account(by) ? staff_name(page, by) : "", "day",
                     people_day(page, waiver, "due"));
}

static json_t *sanction_model(struct page *page, const json_t *person, const json_t *sanction)
{
    (void)person;
    return json_pack("{s:s s:s}", "day", people_day(page, sanction, "on"), "lifted",
                     people_day(page, sanction, "liftedOn"));
}

static void add_items(struct page *page, json_t *model, const json_t *person, const char *name,
                      item_f *make)
{
    const json_t *items = json_object_get(person, name);
    json_t *models = json_array();
    FOR_EACH_IN (item, items)
        wf_append(models, make(page, person, item));
    wf_put_flag(model, page_format(page, "has_%s", name), json_array_size(items) > 0);
    wf_put(model, name, models);
}

static bool is_plainly_owed(const json_t *person)
{
    return wf_flag_in(person, "isOwing") && !wf_flag_in(person, "isUnreleased") &&
           !wf_flag_in(person, "isAudited") && !wf_flag_in(person, "isAuditOnHold") &&
           !wf_flag_in(person, "isWaiting");
}

/* What the person's renewal waits for.  For an open renewal this gives only the dates, since the
 * page lists what is missing. */
static const char *waiting_for(struct page *page, const json_t *person)
{
    wf_date due = people_int(person, "due");
    if (wf_flag_in(person, "isUnreleased"))
        return TEXT_UNRELEASED;
    if (!is_plainly_owed(person))
        return wf_text_in(person, "waiting");
    return page_format_text(page, due < page->today ? TEXT_WAS_DUE : TEXT_IS_DUE,
                            {"due", staff_day(page, due)},
                            {"late", people_day(page, person, "lateUntil")});
}

/* Which acts fit the person now. */
static void add_offers(struct page *page, json_t *model, const json_t *person)
{
    const struct wf_edition *edition = staff_edition(page);
    const json_t *endorsements = json_object_get(person, "endorsements");
    bool is_active = ANY_IN(one, endorsements, people_is_active(one));
    bool has_leave = ANY_IN(one, endorsements, people_int(one, "leaveEndsOn"));
    bool is_overdue = ANY_IN(one, endorsements, wf_flag_in(one, "isOverdue"));
    bool is_open = is_active && people_int(person, "opensOn") <= page->today;
    wf_put_flag(model, page_format(page, "in_%s", wf_text_in(person, "state")), true);
    wf_put_flag(model, "has_standing", json_array_size(endorsements) > 0);
    wf_put_flag(model, "is_unlisted", wf_flag_in(person, "unlisted"));
    wf_put_flag(model, "is_owing", wf_flag_in(person, "isOwing"));
    wf_put_flag(model, "is_waiting", wf_flag_in(person, "isWaiting"));
    wf_put_flag(model, "is_audited", wf_flag_in(person, "isAudited"));
    wf_put_flag(model, "is_overdue", people_is_overdue(person));
    wf_put_flag(model, "has_due", people_is_overdue(person) || people_int(person, "due") != 0);
    bool lacks_request = wf_flag_in(person, "isReturn") && wf_flag_in(person, "lacksForm");
    wf_put_flag(model, "lacks_request", lacks_request);
    wf_put_flag(model, "has_needs",
                !payment_return_file(person)[0] && !staff_is(person, "stage", "leaving") &&
                    (lacks_request || (json_object_size(json_object_get(person, "needs")) > 0 &&
                                       (is_open || !is_active))));
    payment_add_return_files(page, person, model);
    wf_put_flag(model, "can_waive",
                people_int(person, "due") != 0 ||
                    (payment_request_of(person).is_open && wf_text_in(person, "missing")[0]));
    wf_put_flag(model, "can_renew", is_open || people_is_overdue(person));
    wf_put_flag(model, "can_return", wf_flag_in(person, "isReturn"));
    wf_put_flag(model, "can_use_link",
                people_int(person, "due") != 0 || wf_flag_in(person, "isReturn"));
    wf_put_flag(model, "can_leave", (is_active || is_overdue) && edition->leave_months_max > 0);
    wf_put_flag(model, "has_leave", has_leave);
    wf_put_flag(model, "has_endless_leave",
                is_active &&
                    staff_find(endorsements, "status",
                               page_keep(page, json_integer(PEOPLE_STATUS(INACTIVE_VOLUNTARY)))));
    wf_put_text(model, "returned_on", people_day(page, person, "returnedOn"));
    wf_put_flag(model, "can_retire", (is_active || is_overdue) && edition->emeritus);
}

json_t *person_summary_model(struct page *page, const json_t *person)
{
    json_t *model = people_row_model(page, person);
    wf_put(model, "needs", needs_model(page, person));
    wf_put_text(model, "waiting", waiting_for(page, person));
    wf_put_text(model, "member_until", people_day(page, person, "memberUntil"));
    add_items(page, model, person, "hours", people_hours_model);
    add_items(page, model, person, "payments", payment_model);
    add_offers(page, model, person);
    return model;
}

void person_add_ended(struct page *page, json_t *model, const json_t *person)
{
    json_t *ended = json_object_get(person, "endedRecords");
    wf_put(model, "ended", ended ? json_incref(ended) : json_array());
    FOR_EACH_IN (record, ended) {
        json_t *files = people_files_by(page, "person", wf_text_in(record, "id"));
        FOR_EACH_IN (file, files) {
            if (!staff_find(json_object_get(model, "files"), "id", json_object_get(file, "id")))
                (void)json_array_append(json_object_get(model, "files"), file);
        }
    }
}

/* A new array with the sum of the hours for each provider whose ID is in an entry's `member`. */
static json_t *sum_by_provider(struct page *page, const json_t *hours, const char *member)
{
    json_t *providers = json_array();
    FOR_EACH_IN (entry, hours) {
        const char *id = wf_text_in(entry, member);
        if (!id[0] || wf_array_find(providers, "provider_id", id))
            continue;
        json_auto_t *theirs = THOSE_IN(one, hours, staff_is(one, member, id));
        json_t *sum = applications_sum_waiting(page, theirs);
        wf_put_text(sum, "provider_id", id);
        wf_put_flag(sum, "is_pick", wf_is_pick(id));
        wf_put_text(sum, "supervisor", wf_text_in(entry, "provider"));
        wf_append(providers, sum);
    }
    return providers;
}

/* The providers whom the coordinator has yet to check, and those whom they could not confirm.  That
 * answer stays in sight until the renewal is complete, since a lapse may be its result. */
static void add_providers(struct page *page, json_t *model, const json_t *person)
{
    const json_t *hours = json_object_get(person, "hours");
    const json_t *doubts = json_object_get(person, "notCounted");
    json_auto_t *current =
        THOSE_IN(one, hours,
                 !staff_is(json_object_get(doubts, wf_text_in(one, "id")), "why", "before-cycle"));
    wf_put(model, "providers", sum_by_provider(page, hours, "uncheckedProvider"));
    wf_put(model, "confirmed_picks", sum_by_provider(page, hours, "confirmedPick"));
    if (wf_flag_in(model, "has_due"))
        wf_put(model, "denied_providers", sum_by_provider(page, current, "deniedProvider"));
}

/* The card at the top of the page, and what stays in sight below it because it is not settled. */
static void add_card(struct page *page, json_t *model, const json_t *person)
{
    const json_t *needs = json_object_get(model, "needs"), *files = json_object_get(model, "files");
    const char *heading = wf_flag_in(person, "isReturn") ? TEXT_CARD_RETURN : TEXT_CARD_RENEWAL;
    const char *lead = wf_text_in(model, "waiting"),
               *stage = page_format(page, "%s. ", wf_text_in(model, "stage"));
    wf_date due = people_int(person, "due");
    int64_t met = SUM_IN(need, needs, wf_flag_in(need, "is_met"));
    bool has_open = wf_flag_in(person, "waitsForLetter") || json_object_get(person, "signature");
    if (is_plainly_owed(person)) {
        heading = page_format_text(page, due < page->today ? TEXT_CARD_WAS_DUE : TEXT_CARD_DUE,
                                   {"due", staff_day(page, due)});
        lead =
            page_format_text(page, TEXT_CARD_LATE, {"late", people_day(page, person, "lateUntil")});
        if (due > page->today)
            wf_put_text(model, "days_left",
                        wf_counted(due - page->today, TEXT_DAY_LEFT, TEXT_DAYS_LEFT));
    }
    wf_put_text(model, "heading", heading);
    wf_put_text(model, "lead", g_str_has_prefix(lead, stage) ? lead + strlen(stage) : lead);
    wf_put_text(model, "met", met ? wf_counted(met, TEXT_ONE_IS_MET, TEXT_MANY_ARE_MET) : "");
    FOR_EACH_IN (file, files) {
        bool is_over = staff_is(file, "stage", "closed");
        wf_put_flag(file, "is_over", is_over);
        has_open |= !is_over;
    }
    wf_put_flag(model, "has_open", has_open);
}

void person_page(struct page *page)
{
    json_t *person = people_one(page, page->id);
    json_t *files = people_files_by(page, "person", page->id);
    json_t *joins = page_keep(page, person_join_orders(page, page->id));
    if (!person || !files)
        return;
    if (json_object_get(person, "joinedTo")) {
        page_done(page, staff_url(page, "/people/%s", wf_text_in(person, "joinedTo")), NULL);
        return;
    }
    if (!people_open_hours(page, person))
        return;
    json_t *model = person_summary_model(page, person);
    wf_put(model, "files", json_copy(files));
    person_add_ended(page, model, person);
    payment_add_debts(page, json_object_get(model, "files"), model);
    add_providers(page, model, person);
    wf_put(model, "joins", json_incref(joins));
    person_add_history_claim(page, model, person);
    wf_put(model, "reversals", people_reversals(page, person));
    if (json_object_get(person, "erasesAt"))
        wf_put_text(model, "erases_at",
                    staff_undo_clock(page, wf_number_in(person, "erasesAt"), WF_UNDO_PLAIN));
    wf_put_text(model, "email_language", wf_label("language", wf_text_in(person, "language"), ""));
    wf_put_text(model, "phone", wf_text_in(person, "phone"));
    wf_put_text(model, "postal", wf_text_in(person, "postal"));
    wf_put_text(model, "invoice_number", wf_text_in(person, "invoiceNumber"));
    wf_put_text(model, "earlier_invoice_number", wf_text_in(person, "earlierInvoiceNumber"));
    wf_put_flag(model, "is_member_elsewhere", wf_flag_in(person, "isMemberElsewhere"));
    wf_put_text(model, "extended", people_day(page, person, "extendedUntil"));
    wf_put_flag(model, "waits_for_letter", wf_flag_in(person, "waitsForLetter"));
    if (people_int(person, "daysGivenBack"))
        wf_put_text(model, "given_back", wf_number(people_int(person, "daysGivenBack")));
    if (json_object_get(person, "missedLacks"))
        wf_put(model, "missed",
               json_pack("{s:b s:s s:s}", "holds_other", people_int(person, "due") != 0, "lacks",
                         wf_text_in(person, "missedLacks"), "last_day",
                         people_day(page, person, "missedUntil")));
    add_items(page, model, person, "exceptions", people_waiver_model);
    add_items(page, model, person, "sanctions", sanction_model);
    const json_t *signature = json_object_get(person, "signature");
    if (signature)
        wf_put(model, "signature",
               json_pack("{s:s s:s s:b}", "version", wf_text_in(signature, "version"), "day",
                         people_day(page, signature, "on"),
                         page_format(page, "is_%s", wf_text_in(signature, "state")), true));
    wf_put_flag(model, "can_undo_lift",
                staff_find(json_object_get(person, "sanctions"), "isLastLift", json_true()));
    add_card(page, model, person);
    people_add_ends(page, model, person);
    person_add_account(page, model, person);
    person_add_story(page, model, person);
    page_show(page, "people_person.html", people_name(page, person), model);
}
