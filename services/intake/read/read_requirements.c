/* Tells a portal what an association requires on a given day, in the names and units of the portal's events.
 * rules_json() builds the answer: the association's general settings, and for each category on offer its fees,
 * requirements, exam, and hours for renewal.  Two editions of the rules can be involved: that of the day, and that
 * of the next renewal. */
#include "read.h"

#include "application_judge.h"
#include "application_outcomes.h"
#include "intake.h"
#include "outcome_plan.h"
#include "requirements_words.h"
#include "wf_branding.h"
#include "wf_category_names.h"
#include "wf_ethics.h"
#include "wf_exam_scoring.h"
#include "wf_fees.h"

#include <glib.h>

struct rules {
    const struct intake_policy *policy;
    const struct wf_association *association;
    wf_time now;
    wf_date on, renewal_due;
    const struct wf_edition *edition, *renewing; /* in force on those two days */
    struct wf_branding branding;
};

/* In a policy, 0 means no limit. */
static json_t *limit_json(int32_t limit)
{
    return limit > 0 ? json_integer(limit) : NULL;
}

static json_t *categories_json(uint16_t bits)
{
    return read_names(&endorse__v1__category__descriptor, bits);
}

static struct application_registration registration_for(const struct rules *rules, int32_t category)
{
    struct application_registration registration = {.category = category, .on = rules->on};
    (void)g_strlcpy(registration.association, rules->association->id,
                    sizeof registration.association);
    return registration;
}

/* Judges an empty application, so the list cannot differ from what a real one is judged by. */
static json_t *requirements_json(const struct rules *rules, int32_t category)
{
    static const char *const members[] = {"requirement", "text", "unit", "needed", "rule", "roles"};
    struct application_state *empty = g_new0(struct application_state, 1);
    struct requirement_list list;
    json_t *judged = json_object(), *rows = json_array();
    empty->registration = registration_for(rules, category);
    wf_time midnight = wf_policy_midnight(rules->policy->book, rules->association, rules->on);
    if (application_judge_on(rules->policy, empty, rules->on, midnight, &list))
        requirements_put_outcome(judged, empty, &list, 0);
    const json_t *results = json_object_get(judged, "requirements");
    FOR_EACH_IN (result, results) {
        json_t *row = json_object();
        for (size_t m = 0; m < G_N_ELEMENTS(members); m++)
            wf_put(row, members[m], json_incref(json_object_get(result, members[m])));
        wf_append(rows, row);
    }
    json_decref(judged);
    g_free(empty);
    return rows;
}

static json_t *names_json(const struct rules *rules, int32_t category)
{
    struct application_registration registration = registration_for(rules, category);
    json_t *names = json_array();
    for (int32_t line = ENDORSE__V1__AGE_LINE__IMH; line <= ENDORSE__V1__AGE_LINE__ECMH; line++) {
        if (!(rules->edition->age_lines >> line & 1))
            continue;
        json_t *name = json_object();
        registration.age_line = line;
        wf_put(name, "ageLine", json_age_line(line));
        wf_put(name, "name", json_string(wf_category_title(rules->edition, category, line)));
        wf_put(name, "abbreviation", json_string(wf_category_short(category, line)));
        wf_put(name, "questions", application_questions_json(&registration));
        wf_append(names, name);
    }
    return names;
}

json_t *read_fees(const struct wf_association *association, wf_date on, int32_t category)
{
    json_t *fees = json_array();
    for (enum wf_fee_kind kind = WF_FEE_REGISTRATION; kind < WF_FEE_KINDS; kind++) {
        struct wf_fee_case at = wf_fee_case_on(association, &association->fees, kind, on);
        int64_t minor = wf_fee_of(&at, kind, category).minor;
        if (minor == 0)
            continue;
        json_t *fee = json_object();
        wf_put(fee, "kind", json_enum_name(&endorse__v1__fee_kind__descriptor, (int32_t)kind));
        wf_put_number(fee, "amountMinor", minor);
        wf_append(fees, fee);
    }
    return fees;
}

/* Names a form and its prompts, but never their words. */
static json_t *exam_form_json(const struct wf_exam_form *form, const struct rule_packs *packs)
{
    json_t *prompts = json_array();
    bool are_all_required = form->answer_count == form->prompt_count;
    for (int32_t i = 0; i < form->prompt_count; i++)
        wf_append(prompts, json_pack("{s:s s:b}", "id", form->prompts[i].id, "required",
                                     are_all_required || form->prompts[i].is_required));
    json_t *object =
        json_pack("{s:s s:s s:s s:i s:o s:o*}", "form", form->name, "title", form->title,
                  "language", form->language, "answers", form->answer_count, "prompts", prompts,
                  "sample", form->material->origin == WF_MATERIAL_SAMPLE ? json_true() : NULL);
    struct adjudicate_pack scoring;
    if (wf_exam_scoring(form, packs, &scoring))
        wf_put_number(object, "passPercent", scoring.pass_percent);
    return object;
}

/* True while work waits for the association's choice, and otherwise absent. */
static json_t *waits_json(const struct rules *rules, enum wf_material_kind kind,
                          const struct wf_material_need *need)
{
    return wf_material_is_awaited(rules->policy->materials, kind, need) ? json_true() : NULL;
}

static json_t *exam_json(const struct rules *rules, int32_t category)
{
    const struct wf_materials *book = rules->policy->materials;
    json_t *exam = json_object(), *forms = json_array();
    struct wf_material_need need = {rules->association->id, category, 0, rules->on, rules->now};
    const struct wf_material *proposed = wf_material_choose(book, WF_MATERIAL_EXAM, &need);
    FOR_EACH_MATERIAL (material, book, WF_MATERIAL_EXAM) {
        if (wf_material_is_offered(book, material, &need))
            (void)json_array_insert_new(forms, material == proposed ? 0 : json_array_size(forms),
                                        exam_form_json(material->body, rules->policy->packs));
    }
    wf_put_number(exam, "items", rules->edition->exam_part1_items);
    wf_put_number(exam, "itemsToPass", rules->edition->exam_part1_pass);
    wf_put(exam, "eligibleDays", limit_json(rules->edition->exam_eligibility_days));
    wf_put_number(exam, "retakeWaitDays", rules->edition->exam_retake_wait_days);
    wf_put(exam, "forms", forms);
    wf_put(exam, "waits", waits_json(rules, WF_MATERIAL_EXAM, &need));
    return exam;
}

/* {sample}, which is true if any age line gets one.  NULL: the category has no such text. */
static json_t *material_json(const struct rules *rules, enum wf_material_kind kind,
                             int32_t category)
{
    bool has_any = false, is_sample = false, waits = false;
    for (int line = 1; line < WF_AGE_LINES; line++) {
        struct wf_material_need need = {rules->association->id, category, line, rules->on,
                                        rules->now};
        const struct wf_material *chosen = wf_material_first(rules->policy->materials, kind, &need);
        if (chosen && wf_policy_offers(rules->edition, category, line)) {
            has_any = true;
            is_sample |= chosen->origin == WF_MATERIAL_SAMPLE;
            waits |= wf_material_is_awaited(rules->policy->materials, kind, &need);
        }
    }
    return has_any
               ? json_pack("{s:b s:o*}", "sample", is_sample, "waits", waits ? json_true() : NULL)
               : NULL;
}

static json_t *renewal_hours_json(const struct wf_category_policy *own)
{
    json_t *hours = json_object();
    wf_put_number(hours, "trainingHundredths", own->renewal_training_hundredths);
    wf_put_number(hours, "diversityHundredths", own->renewal_dei_hundredths);
    wf_put_number(hours, "givingRscHundredths", own->renewal_rsc_training_hundredths);
    wf_put_number(hours, "rscHundredths", own->renewal_rsc_hundredths);
    return hours;
}

static json_t *category_json(const struct rules *rules, int32_t category)
{
    const struct wf_category_policy *own = &rules->edition->categories[category];
    json_t *object = json_object();
    wf_put(object, "category", json_category(category));
    wf_put(object, "names", names_json(rules, category));
    wf_put(object, "fees", read_fees(rules->association, rules->on, category));
    wf_put(object, "requirements", requirements_json(rules, category));
    wf_put(object, "educationLevels",
           read_names(&endorse__v1__education_level__descriptor, own->education_levels));
    wf_put(object, "workMonths", limit_json(own->work_months));
    wf_put(object, "holdsOneOf", categories_json(own->holds_one_of));
    wf_put(object, "rscProviderCategories", categories_json(own->rsc_provider_categories));
    wf_put(object, "endorsedRaterCategories", categories_json(own->endorsed_rater_categories));
    wf_put(object, "rscWithinMonths", limit_json(own->rsc_months_max));
    wf_put_flag(object, "emerging", own->emerging);
    wf_put(object, "competencyList", material_json(rules, WF_MATERIAL_COMPETENCIES, category));
    if (own->ratings > 0)
        wf_put(object, "ratingForm", material_json(rules, WF_MATERIAL_RATING, category));
    if (own->exam)
        wf_put(object, "exam", exam_json(rules, category));
    wf_put(object, "renewal", renewal_hours_json(&rules->renewing->categories[category]));
    return object;
}

static void add_dates(json_t *object, const struct rules *rules)
{
    const struct wf_edition *edition = rules->edition;
    wf_date due = rules->renewal_due, late = wf_policy_grace_end(rules->renewing, due);
    json_t *ratings = json_object(), *review = json_object(), *renewal = json_object();
    wf_put_number(ratings, "answerDays", edition->rating_link_days);
    wf_put(ratings, "validDays", limit_json(edition->rating_valid_days));
    wf_put_number(review, "reviewers", edition->reviewers);
    wf_put_flag(review, "consensus", edition->consensus);
    wf_put(review, "opensOn", json_date(wf_policy_review_opens(edition, rules->on)));
    wf_put_number(renewal, "cycleYears", rules->renewing->cycle_years);
    wf_put(renewal, "renewalDue", json_date(due));
    wf_put(renewal, "opensOn", json_date(wf_policy_window_opens(rules->renewing, due)));
    wf_put(renewal, "lateUntil", late > due ? json_date(late) : NULL);
    wf_put_flag(renewal, "attested", rules->renewing->renewal_attested);
    wf_put(object, "draftDays", limit_json(edition->draft_expiry_days));
    wf_put(object, "ratings", ratings);
    wf_put(object, "review", review);
    wf_put(object, "renewal", renewal);
}

static json_t *ethics_json(const struct rules *rules, enum wf_material_kind kind)
{
    struct wf_material_need need = {.association = rules->association->id, .now = rules->now};
    const struct wf_material *text = wf_material_first(rules->policy->materials, kind, &need);
    if (!text)
        return NULL;
    return json_pack("{s:s s:s s:o s:o* s:o*}", "version", text->name, "title", text->title, "url",
                     json_sprintf("/%s/%s", wf_material_kind_code(kind), need.association),
                     "sample", text->origin == WF_MATERIAL_SAMPLE ? json_true() : NULL, "waits",
                     waits_json(rules, kind, &need));
}

static json_t *rules_json(const struct rules *rules)
{
    const struct wf_association *association = rules->association;
    json_t *object =
        json_pack("{s:s s:s}", "association", association->id, "name", association->name);
    json_t *editions = json_array(), *categories = json_array();
    for (int32_t i = 0; i < association->edition_count; i++)
        wf_append(editions, json_string(association->editions[i].name));
    for (int32_t category = 1; category < WF_CATEGORIES; category++) {
        if (rules->edition->categories[category].offered)
            wf_append(categories, category_json(rules, category));
    }
    wf_put(object, "on", json_date(rules->on));
    wf_put(object, "edition", json_string(rules->edition->name));
    wf_put(object, "editions", editions);
    wf_put(object, "timeZone", json_string(association->time_zone));
    wf_put(object, "currency", json_string(rules->edition->currency));
    wf_put_optional(object, "howToPay", rules->branding.paying.text);
    wf_put_optional(object, "payUrl", rules->branding.paying.link);
    wf_put(object, "ageLines",
           read_names(&endorse__v1__age_line__descriptor, rules->edition->age_lines));
    wf_put(object, "raterRoles", read_names(&endorse__v1__rater_role__descriptor, UINT32_MAX));
    wf_put(object, "ethics", ethics_json(rules, WF_MATERIAL_ETHICS));
    wf_put(object, "agreement", ethics_json(rules, WF_MATERIAL_AGREEMENT));
    add_dates(object, rules);
    wf_put(object, "categories", categories);
    return object;
}

int read_requirements(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    const Endorse__V1__PortalRead *asked = (const Endorse__V1__PortalRead *)payload;
    const char *on = read_parameter(asked, "on");
    struct rules rules = {.policy = &((const struct intake *)service)->policy,
                          .now = wf_worker_now(worker)};
    (void)id, (void)state;
    if (asked->n_associations == 1)
        rules.association = wf_policy_association(rules.policy->book, asked->associations[0]);
    if (!rules.association)
        return wf_read_reply(NULL, NULL, reply, error);
    if (read_refuses(asked, reply))
        return 0;
    if (wf_branding_read(wf_worker_store(worker), rules.association, &rules.branding, error))
        return -1;
    if (!on || !wf_date_parse(on, &rules.on))
        rules.on =
            wf_policy_local_date(rules.policy->book, rules.association, wf_worker_now(worker));
    rules.edition = wf_policy_edition(rules.association, rules.on);
    rules.renewal_due = wf_policy_next_due(rules.edition, rules.on - 1);
    rules.renewing = wf_policy_edition(rules.association, rules.renewal_due);
    if (wf_policy_next_due(rules.renewing, rules.renewal_due - 1) != rules.renewal_due)
        rules.renewing = rules.edition; /* the later edition has no such deadline */
    return wf_read_reply(rules_json(&rules), NULL, reply, error);
}
