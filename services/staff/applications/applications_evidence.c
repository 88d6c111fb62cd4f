/* The part of an application's ("file's") pages that sets each requirement beside what the applicant has of it.
 * Coordinators, reviewers, and advisors all see it.  Intake does the judging; this file words the result, and sorts it
 * into an open table, with what is missing first, and a folded one.
 *
 * applications_add_evidence(), at the end, asks for the evidence and the entries, and adds them and their HTML to the file's
 * model.  The forms also take their choices of what can be waived from there.  applications_add_lapses() and
 * applications_add_request() add hints from renewal about the applicant's other endorsements. */
#include "applications.h"

#include "documents/documents_area.h"

#include "people/people.h"
#include "people/person_payment.h"

#include "wf_labels.h"

#include "applications_texts.def"

static const char *label_of(const json_t *requirement)
{
    const char *code = wf_text_in(requirement, "code");
    return wf_label("requirement", code, code);
}

static const char *amount(struct page *page, const json_t *file, const char *unit, int64_t number)
{
    const char *text =
        strcmp(unit, "minor-units") == 0
            ? wf_money(page->locale, wf_required_text(file, "currency"), number)
            : wf_hundredths(strcmp(unit, "hour-hundredths") == 0 ? number : 100 * number,
                            applications_name("one", unit), applications_name("many", unit));
    return page_format(page, "%s", text);
}

/* The requirements that a reviewer judges stay in sight when they are met.  Each links to its section. */
static const struct wf_value sections[] = {{"education", "education"},
                                           {"education-or-work", "education"},
                                           {"work", "work"},
                                           {"rsc-given", "work"},
                                           {"leadership", "work"},
                                           {"rsc", "rsc"},
                                           {"training", "training"},
                                           {"recent-training", "training"},
                                           {"ratings", "ratings"},
                                           {"new-ratings", "ratings"},
                                           {0}};

static bool is_yes_or_no(const json_t *requirement)
{
    return staff_is(requirement, "unit", "yes") ||
           staff_is(requirement, "code", "education-or-work");
}

const char *applications_through(struct page *page, const char *day, bool is_enough)
{
    return page_format_text(page, is_enough ? TEXT_THROUGH : TEXT_ONLY_THROUGH, {"date", day});
}

/* In words, what the file has of the requirement. */
static const char *state_of(struct page *page, const json_t *file, const json_t *requirement)
{
    int64_t have = wf_number_in(requirement, "have");
    if (json_object_get(requirement, "through_day"))
        return applications_through(page, wf_text_in(requirement, "through_day"),
                                    wf_flag_in(requirement, "met"));
    if (json_object_get(requirement, "signed_day"))
        return page_format_text(page, TEXT_SIGNED, {"date", wf_text_in(requirement, "signed_day")});
    if (json_object_get(requirement, "rater_name"))
        return wf_text_in(requirement, "rater_name");
    if (is_yes_or_no(requirement))
        return have > 0 ? ""
                        : wf_label("lacking", wf_text_in(requirement, "code"), TEXT_NOTHING_YET);
    return amount(page, file, wf_text_in(requirement, "unit"), have);
}

static void add_words(struct page *page, const json_t *file, json_t *requirement)
{
    json_t *waiver = staff_find(json_object_get(file, "exceptions"), "exception",
                                json_object_get(requirement, "exception"));
    const char *needed =
        amount(page, file, wf_text_in(requirement, "unit"), wf_number_in(requirement, "needed"));
    if (staff_is(requirement, "unit", "persons-at-most"))
        needed = page_format_text(page, TEXT_AT_MOST, {"needed", needed});
    wf_put_text(requirement, "asked", is_yes_or_no(requirement) ? "" : needed);
    wf_put_optional(requirement, "section",
                    staff_look_up(sections, wf_text_in(requirement, "code")));
    wf_put_text(requirement, "label", label_of(requirement));
    wf_put_text(requirement, "there", state_of(page, file, requirement));
    wf_put_flag(requirement, "needs_reading",
                (staff_is(requirement, "code", "ratings") ||
                 staff_is(requirement, "code", "new-ratings")) &&
                    wf_flag_in(file, "has_against"));
    wf_put(requirement, "waiver", json_incref(waiver));
    wf_put_text(requirement, "scholarship",
                payment_money(page, wf_number_in(requirement, "covered")));
}

/* Money that carries over is shown once, with the fee that it pays.  No other surplus pays for a fee that is missing. */
static void explain_fees(struct page *page, const json_t *file, const json_t *requirements)
{
    int64_t surplus = wf_number_in(json_object_get(file, "account"), "surplusMinor");
    FOR_EACH_IN (one, requirements) {
        int64_t carried = wf_number_in(one, "carried");
        if (json_object_get(one, "paid_for"))
            wf_put_number(one, "have", wf_number_in(one, "paid_for"));
        if (carried > 0)
            wf_put_text(one, "carried_over", amount(page, file, "minor-units", carried));
        if (surplus > 0 && wf_number_in(one, "unpaid") > 0)
            wf_put_text(one, "surplus", amount(page, file, "minor-units", surplus));
    }
}

/* True for a requirement that is met only because it does not apply, such as transcripts without a
 * degree, a fee of nothing, or a limit on providers without any. */
static bool asks_nothing(const json_t *requirement)
{
    return wf_flag_in(requirement, "met") && wf_number_in(requirement, "have") == 0 &&
           !json_object_get(requirement, "exception") && !json_object_get(requirement, "covered") &&
           (wf_number_in(requirement, "needed") == 0 ||
            staff_is(requirement, "unit", "persons-at-most"));
}

static const char *table_of(struct page *page, const json_t *file, json_t *rows,
                            const char *caption)
{
    FOR_EACH_IN (row, rows) {
        const json_t *section = json_object_get(row, "section");
        wf_put_flag(
            row, "has_section",
            staff_find(json_object_get(file, "groups"), "anchor", section) ||
                (staff_is(row, "section", "ratings") && json_object_get(file, "ratings_part")));
    }
    json_t *model = page_keep(page, json_pack("{s:O s:s s:s}", "rows", rows, "caption", caption,
                                              "file_url", wf_text_in(file, "file_url")));
    return json_array_size(rows) > 0 ? page_render(page, "applications_requirements.html", model)
                                     : "";
}

/* What is missing comes first, then the main requirements and what needs a look.  The rest is folded. */
static void add_tables(struct page *page, json_t *file, const json_t *requirements)
{
    json_t *open = page_keep(page, json_array()), *folded = page_keep(page, json_array());
    size_t missing = 0;
    FOR_EACH_IN (one, requirements) {
        if (!wf_flag_in(one, "met"))
            (void)json_array_insert(open, missing++, one);
        else if (json_object_get(one, "waiver") || wf_flag_in(one, "needs_reading") ||
                 (json_object_get(one, "section") && !asks_nothing(one)))
            (void)json_array_append(open, one);
        else if (!asks_nothing(one))
            (void)json_array_append(folded, one);
    }
    wf_put_flag(file, "has_missing", missing > 0);
    wf_put_number(file, "missing_count", (int64_t)missing);
    wf_put_text(file, "folded_count",
                wf_counted(json_array_size(folded), TEXT_MET_ONE, TEXT_MET_MANY));
    wf_put_text(file, "open_part", table_of(page, file, open, TEXT_TO_LOOK_AT));
    wf_put_text(file, "folded_part", table_of(page, file, folded, TEXT_ALL_MET));
}

static void name_exception(json_t *file, json_t *exception)
{
    json_t *entry =
        staff_find(json_object_get(file, "entries"), "entry", json_object_get(exception, "entry"));
    wf_put_text(exception, "label", entry ? wf_text_in(entry, "text") : label_of(exception));
    if (entry)
        wf_put(entry, "waiver", json_incref(exception));
}

/* The person's endorsements and account at renewal.  They are only a hint, so the page does not wait long. */
static const json_t *standing_of(struct page *page, const char *person)
{
    const char *id = page_format(page, "%s~%s", page->association, person);
    struct page_call call = {.message = WF_MESSAGE_RENEWAL_READ,
                             .to = page_format(page, "renewal/standing/%s", id),
                             .is_optional = true,
                             .timeout = WF_SECOND};
    return wf_id_is_valid(id) ? page_query(page, &call)->json : NULL;
}

void applications_add_request(struct page *page, json_t *model, const char *person)
{
    const json_t *standing = standing_of(page, person);
    struct payment_request request = payment_request_of(standing);
    int64_t credit =
        request.is_enough || request.paid > 0 ? 0 : payment_sum(standing, "creditMinor");
    if (request.is_open || request.paid > 0 || credit > 0)
        wf_put(model, "other_way",
               json_pack("{s:s s:b s:b s:s s:s}", "requester", person, "is_requested",
                         request.is_open, "is_enough", request.is_enough, "paid_there",
                         payment_money(page, request.paid), "credit_there",
                         payment_money(page, credit)));
}

void applications_add_lapses(struct page *page, json_t *model, const char *person)
{
    const json_t *endorsements = json_object_get(standing_of(page, person), "endorsements");
    json_t *lapses = staff_put_list(model, "lapses"), *holds = staff_put_list(model, "holds");
    FOR_EACH_IN (one, endorsements) {
        if (people_int(one, "status") == PEOPLE_STATUS(LAPSED))
            wf_append(lapses, json_pack("{s:s s:s s:s}", "lapsed", people_title(page, one),
                                        "lapsed_on", people_since(page, one), "lapsed_id", person));
        if (people_is_active(one))
            wf_append(holds, json_pack("{s:s s:s s:s}", "held", people_title(page, one), "kind",
                                       people_kind_of(page, one), "holder", person));
    }
}

/* Flags each entry with the same title and text as an earlier one. The file's "repeated" gets the last entry that
 * repeats or overlaps another. Two sessions of a day can look the same, so the rules count both, and people are
 * asked. */
static void mark_repeats(struct page *page, json_t *file, const json_t *entries)
{
    json_auto_t *seen = json_object();
    FOR_EACH_IN (entry, entries) {
        const char *same =
            page_format(page, "%s\n%s", wf_text_in(entry, "title"), wf_text_in(entry, "text"));
        if (wf_flag_in(entry, "overlaps"))
            wf_put_text(file, "repeated", wf_text_in(entry, "entry"));
        if (wf_flag_in(entry, "dropped") || json_object_get(entry, "doubt") ||
            json_object_get(entry, "provider_id") || wf_flag_in(entry, "detailsLost"))
            continue;
        wf_put_flag(entry, "is_repeated", json_object_get(seen, same));
        if (json_object_get(seen, same))
            wf_put_text(file, "repeated", wf_text_in(entry, "entry"));
        wf_put_flag(seen, same, true);
    }
}

/* Whether the page has a section on what has changed. An advisor gets it only if there are changes: they do not see
 * what was taken out, so their page cannot say that nothing has changed. */
static bool has_history(struct page *page, const json_t *file)
{
    if (page->role == STAFF_ADVISOR)
        return json_array_size(json_object_get(file, "changes")) > 0;
    return json_object_get(file, "round_ended_at") || json_object_get(file, "earlier_review") ||
           (page->role == STAFF_REVIEWER &&
            (json_object_get(file, "last_request") || json_object_get(file, "answer")));
}

void applications_ask_beside_evidence(struct page *page, json_t *file)
{
    wf_put(file, "competency_items", json_incref(applications_competencies(page)));
    (void)documents_add_part(page, file);
}

bool applications_add_evidence(struct page *page, json_t *file)
{
    json_t *evidence = applications_part(page, json_pack("{s:s}", "part", "evidence"));
    json_t *entries = applications_entries(page);
    if (!evidence || !entries)
        return false;
    wf_put(file, "entries", json_incref(entries));
    json_t *requirements = json_object_get(evidence, "requirements"),
           *exceptions = json_object_get(file, "exceptions");
    (void)json_object_update(file, evidence);
    if (json_object_get(file, "documents") && !documents_add_part(page, file))
        return false;
    /* The choices of the form that waives a requirement. */
    json_t *missing = json_array();
    mark_repeats(page, file, entries);
    explain_fees(page, file, requirements);
    FOR_EACH_IN (exception, exceptions) {
        name_exception(file, exception);
        wf_put_text(exception, "covers",
                    payment_money(page, wf_number_in(exception, "coversMinor")));
    }
    FOR_EACH_IN (requirement, requirements) {
        json_t *code = json_object_get(requirement, "code");
        add_words(page, file, requirement);
        if (!wf_flag_in(requirement, "met") && !wf_flag_in(requirement, "is_binding") &&
            (wf_flag_in(file, "is_open") || wf_flag_in(requirement, "can_waive_late")) &&
            !staff_find(missing, "value", code))
            staff_add_choice(missing, json_string_value(code), label_of(requirement));
    }
    if (wf_array_find(missing, "value", "processing-fee") &&
        (wf_array_find(missing, "value", "registration-fee") ||
         wf_array_find(missing, "value", "reinstatement-fee")))
        staff_add_choice(missing, "fees", TEXT_ALL_FEES);
    applications_group_entries(page, file);
    add_tables(page, file, requirements);
    wf_put_flag(file, "is_reviewer", page->role == STAFF_REVIEWER);
    wf_put_flag(file, "has_history", has_history(page, file));
    wf_put_flag(file, "can_waive", json_array_size(missing) > 0);
    wf_put(file, "missing", missing);
    if (wf_flag_in(file, "is_new_draft"))
        applications_add_lapses(page, file, wf_text_in(file, "applicant_id"));
    if (wf_flag_in(file, "is_open") && wf_text_in(file, "entered_return")[0])
        applications_add_request(page, file, wf_text_in(file, "applicant_id"));
    wf_put_text(file, "sanction_part", page_render(page, "applications_sanction.html", file));
    wf_put_text(file, "evidence_part", page_render(page, "applications_evidence.html", file));
    return true;
}
