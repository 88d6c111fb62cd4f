/* The page that joins two records of one person.  Intake and renewal first try the join on copies, so that the coordinator
 * sees the result and says whether payments and hours that are on both records are duplicates.  One record `stays` and
 * the other `ends`.  A `person` is the JSON of people_one(). */
#include "people/people.h"
#include "people/person_payment.h"
#include "wf_email.h"
#include "wf_labels.h"
#include "wf_names.h"

#include "people/people_texts.def"

static void offer_others(struct page *page, const json_t *person)
{
    json_t *model = people_row_model(page, person);
    wf_put(model, "others",
           people_row_models(page, person_join_candidates(page, person, page_field(page, "find"))));
    wf_put_flag(model, "narrow", true);
    person_add_history_claim(page, model, person);
    page_show(page, "people_join.html", TEXT_JOIN_TITLE, model);
}

/* Payments and hours can be on both records.  Each name is a member of a person, and the field of its question. */
enum { PAYMENTS, HOURS, KINDS };
static const char *const kinds[KINDS] = {"payments", "hours"};

static const char *line_of(struct page *page, int kind, const json_t *person, const json_t *entry)
{
    const json_t *entry_model =
        page_keep(page, (kind == HOURS ? people_hours_model : payment_model)(page, person, entry));
    return page_format_text(
        page,
        kind == PAYMENTS                      ? TEXT_JOIN_PAYMENT
        : wf_text_in(entry_model, "until")[0] ? TEXT_JOIN_SPAN
                                              : TEXT_JOIN_HOURS,
        {"amount", wf_text_in(entry_model, "amount")}, {"day", wf_text_in(entry_model, "day")},
        {"label", wf_text_in(entry_model, "label")}, {"from", wf_text_in(entry_model, "from")},
        {"until", wf_text_in(entry_model, "until")});
}

/* The entries of `one` and `other` (may be NULL) that `joined` lacks.  A join can change IDs, so words are compared. */
static json_t *lacking(struct page *page, int kind, const json_t *one, const json_t *other,
                       const json_t *joined)
{
    const json_t *const all[] = {joined, one, other};
    json_t *unmatched = page_keep(page, json_object()), *lines = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        const json_t *entries = json_object_get(all[i], kinds[kind]);
        FOR_EACH_IN (entry, entries) {
            const char *line = line_of(page, kind, all[i], entry);
            /* Each entry of `joined` counts its line up, and each of the others down.  Below zero, an entry has no
             * match. */
            wf_put_more(unmatched, line, i == 0 ? 1 : -1);
            if (wf_number_in(unmatched, line) < 0)
                wf_append(lines, json_pack("{s:s}", "line", line));
        }
    }
    return lines;
}

/* Asks whether entries that are on both records are duplicates.  The answer includes their count,
 * so it does not cover an entry that was added since.  NULL: no entries are alike. */
static json_t *question_of(struct page *page, int kind, const json_t *keeping_both,
                           const json_t *merging_alike)
{
    json_t *alike = page_keep(page, lacking(page, kind, keeping_both, NULL, merging_alike));
    const char *answer = page_field(page, kinds[kind]),
               *same = page_format(page, "once-%zu", json_array_size(alike)),
               *two = page_format(page, "both-%zu", json_array_size(alike));
    return json_array_size(alike) == 0
               ? NULL
               : json_pack("{s:O s:s s:s s:b s:b}", "alike", alike, "same", same, "two", two,
                           "is_same", strcmp(answer, same) == 0, "is_two",
                           strcmp(answer, two) == 0);
}

/* True if the person has an active endorsement of the category and age line of `like`, or of any if `like` is NULL. */
static bool has_active(const json_t *person, const json_t *like)
{
    const json_t *held = json_object_get(person, "endorsements");
    return ANY_IN(one, held,
                  people_is_active(one) &&
                      (!like || (people_int(one, "category") == people_int(like, "category") &&
                                 people_int(one, "ageLine") == people_int(like, "ageLine"))));
}

/* Adds each leave, retirement, or ending of this record that the other one's active endorsement overrides. */
static void add_overridden(struct page *page, const json_t *person, const json_t *joined,
                           json_t *lines)
{
    const json_t *held = json_object_get(person, "endorsements");
    FOR_EACH_IN (one, held) {
        int status = people_int(one, "status");
        if (status != PEOPLE_STATUS(ACTIVE) && status != PEOPLE_STATUS(LAPSED) &&
            has_active(joined, has_active(person, NULL) ? one : NULL))
            wf_append(lines,
                      json_pack("{s:s s:s s:s}", "endorsement", people_title(page, one), "status",
                                people_status(one), "since", people_since(page, one)));
    }
}

static bool ends_lapse(const json_t *person, const json_t *joined)
{
    const json_t *held = json_object_get(person, "endorsements");
    return ANY_IN(one, held,
                  people_int(one, "status") == PEOPLE_STATUS(LAPSED) && has_active(joined, one));
}

/* The owners try the join on copies.  Returns the result with its questions, or NULL until they have answered. */
static json_t *try_join(struct page *page, const json_t *stays, const json_t *ends)
{
    const char *id = wf_text_in(stays, "id"), *other = wf_text_in(ends, "id");
    const json_t *keeping_both = people_joined(page, id, other, false, false),
                 *merging_alike = people_joined(page, id, other, true, true);
    if (!keeping_both || !merging_alike)
        return NULL;
    json_t *asked = page_keep(page, json_object());
    bool is_same[KINDS];
    for (int kind = 0; kind < KINDS; kind++) {
        json_t *question = question_of(page, kind, keeping_both, merging_alike);
        is_same[kind] = wf_flag_in(question, "is_same");
        json_t *left = lacking(page, kind, stays, ends, keeping_both);
        wf_put_flag(asked, page_format(page, "has_%s_left", kinds[kind]),
                    json_array_size(left) > 0);
        wf_put(asked, page_format(page, "%s_left", kinds[kind]), left);
        if (!question)
            continue;
        wf_put(asked, page_format(page, "ask_%s", kinds[kind]), question);
        wf_put_flag(asked, "has_question", true);
    }
    const json_t *joined = people_joined(page, id, other, is_same[PAYMENTS], is_same[HOURS]);
    if (!joined)
        return NULL;
    json_t *result = page_keep(page, person_summary_model(page, joined));
    json_t *overridden = page_keep(page, json_array());
    wf_put_flag(result, "ends_lapse",
                (ends_lapse(stays, joined) && ends_lapse(stays, ends)) ||
                    (ends_lapse(ends, joined) && ends_lapse(ends, stays)));
    wf_put_text(result, "half_removed", people_day(page, joined, "halfRemovedOn"));
    add_overridden(page, stays, joined, overridden);
    add_overridden(page, ends, joined, overridden);
    if (json_array_size(overridden) > 0)
        wf_put(result, "ask_active",
               json_pack("{s:O s:b}", "overridden", overridden, "is_confirmed",
                         page_field(page, "active")[0]));
    (void)json_object_update(result, asked);
    return result;
}

static bool read_duplicate_answer(struct page *page, const json_t *result, int kind)
{
    const json_t *question = json_object_get(result, page_format(page, "ask_%s", kinds[kind]));
    if (question && !wf_flag_in(question, "is_same") && !wf_flag_in(question, "is_two"))
        page_problem(page, kinds[kind],
                     kind == HOURS ? TEXT_CHOOSE_SAME_HOURS : TEXT_CHOOSE_SAME_PAYMENTS);
    return wf_flag_in(question, "is_same");
}

static bool join(struct page *page, const char *other, const json_t *result, bool has_claim)
{
    const char *stays = page_field(page, "stays");
    const char *ends = strcmp(stays, other) == 0 ? page->id : other;
    bool is_chosen = strcmp(stays, other) == 0 || strcmp(stays, page->id) == 0;
    if (!is_chosen)
        page_problem(page, "stays", TEXT_CHOOSE_RECORD);
    bool same_payments = read_duplicate_answer(page, result, PAYMENTS),
         same_hours = read_duplicate_answer(page, result, HOURS);
    if (json_object_get(result, "ask_active") && !page_field(page, "active")[0])
        page_problem(page, "active", TEXT_CONFIRM_ACTIVE);
    if (has_claim && !page_field(page, "reason")[0])
        page_problem(page, "reason", TEXT_SAY_HOW_CONFIRMED);
    const char *reason = has_claim && page_has_problems(page) ? "" : staff_reason(page);
    if (page_has_problems(page))
        return false;
    const json_t *both = page_keep(page, json_pack("[{s:s} {s:s}]", "id", stays, "id", ends));
    staff_record(page, &(struct staff_record_entry){
                           .what = TEXT_RECORD_JOIN,
                           .people = both,
                           .about = page_format(page, "person/%s", stays),
                           .reason = has_claim ? page_format_text(page, TEXT_CLAIM_CONFIRMED,
                                                                  {"how", reason})
                                               : reason});
    json_t *data = json_pack("{s:s s:s s:b s:b}", "otherPersonId", ends, "reason", TEXT_SEE_RECORD,
                             "samePayments", same_payments, "sameHours", same_hours);
    return people_act(page, stays,
                      (struct page_call){.message = WF_MESSAGE_PERSON_JOINED, .data = data})
        ->is_ok;
}

static const char *held_in_words(struct page *page, const json_t *record)
{
    const json_t *held = json_object_get(record, "endorsements");
    const char *words = "";
    FOR_EACH_IN (one, held) {
        const char *line = page_format_text(
            page, wf_text_in(one, "since")[0] ? TEXT_DIFFERS_HOLDS : TEXT_DIFFERS_HOLDS_UNDATED,
            {"endorsement", wf_text_in(one, "endorsement")}, {"status", wf_text_in(one, "status")},
            {"since", wf_text_in(one, "since")});
        words = page_format(page, "%s%s%s", words, words[0] ? "; " : "", line);
    }
    return words;
}

/* A new array of {label, value}, with the same labels for every person.  `record` is their row's model. */
static json_t *facts_to_compare(struct page *page, const json_t *person, const json_t *record)
{
    const char *const facts[][2] = {
        {TEXT_DIFFERS_NAME, wf_text_in(person, "name")},
        {TEXT_DIFFERS_EMAIL, wf_text_in(person, "email")},
        {TEXT_DIFFERS_TOWN, wf_text_in(person, "place")},
        {TEXT_DIFFERS_PHONE, wf_text_in(person, "phone")},
        {TEXT_DIFFERS_POSTAL, wf_text_in(person, "enteredPostal")},
        {TEXT_DIFFERS_HELD, held_in_words(page, record)},
        {TEXT_DIFFERS_REGISTRY,
         wf_flag_in(person, "unlisted") ? TEXT_DIFFERS_UNLISTED : TEXT_DIFFERS_LISTED},
        {TEXT_DIFFERS_MEMBER, people_day(page, person, "memberUntil")},
        {TEXT_DIFFERS_LANGUAGE, wf_label("language", wf_text_in(person, "language"), "")}};
    json_t *list = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(facts); i++)
        wf_append(list, json_pack("{s:s s:s}", "label", facts[i][0], "value", facts[i][1]));
    return list;
}

/* Adds the facts in which the records differ, and whether nothing but the coordinator's word makes them one person. */
static void add_differences(struct page *page, json_t *model, const json_t *const both[static 2],
                            const json_t *records)
{
    json_auto_t *first = facts_to_compare(page, both[0], json_array_get(records, 0));
    json_auto_t *second = facts_to_compare(page, both[1], json_array_get(records, 1));
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(first); i++) {
        const json_t *one = json_array_get(first, i), *other = json_array_get(second, i);
        if (!json_equal(one, other))
            wf_append(rows,
                      json_pack("{s:s s:s s:s}", "label", wf_text_in(one, "label"), "first",
                                wf_text_in(one, "value"), "second", wf_text_in(other, "value")));
    }
    const char *email = wf_text_in(both[0], "email");
    wf_put(model, "differences", rows);
    wf_put_flag(model, "may_be_two",
                !wf_names_are_alike(wf_text_in(both[0], "name"), wf_text_in(both[1], "name")));
    wf_put_flag(model, "shares_address",
                email[0] && wf_email_is_same(email, wf_text_in(both[1], "email")));
}

static void compare(struct page *page, const json_t *person, const json_t *other)
{
    const json_t *both[] = {person, other};
    const char *other_id = wf_text_in(other, "id"), *chosen = page_field(page, "stays");
    /* `stays` is the index in `both` of the record that stays: one that must stay, else the chosen one, else
     * `person`. */
    size_t stays = wf_flag_in(other, "mustStay") ||
                   (!wf_flag_in(person, "mustStay") && strcmp(chosen, other_id) == 0);
    json_t *result = try_join(page, both[stays], both[!stays]);
    const json_t *claimant = wf_flag_in(other, "claimsHistory") ? other : person;
    bool has_claim = wf_flag_in(claimant, "claimsHistory");
    if (!result)
        return;
    if (page->web.is_post && !page_field(page, "look")[0] &&
        join(page, other_id, result, has_claim)) {
        page_done(page, staff_url(page, "/people/%s", chosen),
                  json_object_get(result, "ask_active") ? TEXT_JOINED_ACTIVE : NULL);
        return;
    }
    json_t *model = people_row_model(page, person), *records = json_array();
    size_t with_files = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(both); i++) {
        json_t *record = people_row_model(page, both[i]);
        wf_put_flag(record, "must_stay", wf_flag_in(both[i], "mustStay"));
        wf_put_flag(record, "must_end", wf_flag_in(both[!i], "mustStay"));
        wf_put_flag(record, "is_chosen", strcmp(chosen, wf_text_in(both[i], "id")) == 0);
        wf_put_flag(record, "has_portal", wf_flag_in(both[i], "hasPortal"));
        wf_put_text(record, "phone", wf_text_in(both[i], "phone"));
        wf_put_text(record, "postal", wf_text_in(both[i], "enteredPostal"));
        wf_put(record, "payments",
               json_incref(json_object_get(page_keep(page, person_summary_model(page, both[i])),
                                           "payments")));
        json_t *files = people_files_by(page, "person", wf_text_in(both[i], "id"));
        wf_put(record, "files", files ? json_copy(files) : json_array());
        person_add_ended(page, record, both[i]);
        with_files += json_array_size(json_object_get(record, "files")) > 0;
        wf_append(records, record);
    }
    add_differences(page, model, both, records);
    person_add_history_claim(page, model, claimant);
    wf_put_flag(model, "is_barred",
                wf_flag_in(other, "mustStay") && wf_flag_in(person, "mustStay"));
    wf_put_flag(result, "has_files", with_files > 0);
    wf_put_flag(result, "both_have_files", with_files > 1);
    (void)json_object_update_new(model, json_pack("{s:O s:o s:s s:b}", "result", result, "records",
                                                  records, "other", other_id, "narrow", true));
    page_show(page, "people_join.html", TEXT_JOIN_TITLE, model);
}

void person_join_page(struct page *page)
{
    const char *other_id = page_field(page, "other");
    const json_t *person = people_one(page, page->id);
    const json_t *other = wf_id_is_valid(other_id) && strcmp(other_id, page->id) != 0
                              ? people_one(page, other_id)
                              : NULL;
    /* The result of a second join cannot be shown before the first is done. */
    const char *busy = person_awaits_join(page, page->id)            ? page->id
                       : other && person_awaits_join(page, other_id) ? other_id
                                                                     : NULL;
    if (!person || page_is_waiting(page))
        return;
    if (json_object_get(person, "joinedTo") || json_object_get(other, "joinedTo"))
        page_done(page, staff_url(page, "/people/%s", page->id), TEXT_JOINED_BEFORE);
    else if (busy)
        page_done(page, staff_url(page, "/people/%s", busy), TEXT_JOIN_ANOTHER_WAITS);
    else if (!other)
        offer_others(page, person);
    else
        compare(page, person, other);
}
