/* "Find my category": someone gives their education, work, training, and supervision in a few figures, and learns
 * which categories of endorsement they fit and what the others lack.  serve_find() is the public form, and
 * serve_fit() is the same question in the portals' API.  Both check the figures, collect them in the JSON object
 * `profile`, and ask intake, which judges them and stores nothing.  Other public pages get their fees from the same
 * question, through find_ask_fees(). */
#include "apply_find.h"

#include "api.h"
#include "apply.h"
#include "import_list.h"
#include "registry_pages.h"
#include "wf_category_names.h"
#include "wf_locale.h"

#include "endorse/v1/events.pb-c.h"

#include "apply_find_api_texts.def"
#include "apply_find_texts.def"

enum { FEES_TIMEOUT_MS = 500, NEAR_MISSING = 2 /* a category that lacks more is folded up */ };
enum unit {
    WHOLE = 1,
    YEARS = 12,
    HOURS = 100
}; /* API units per typed unit: months per year, hundredths per hour */

enum figure_id {
#define FIGURE(name, ...) FIGURE_##name,
#include "apply_find.def"
#undef FIGURE
    FIGURES
};
static const struct figure {
    const char *name;
    int32_t max;
    const char *field;
    enum unit unit;
    const char *part, *label, *hint;
} figures[FIGURES] = {
#define FIGURE(name, max, field, unit, part, label, hint, matters)                                 \
    {#name, max, field, unit, part, label, hint},
#include "apply_find.def"
#undef FIGURE
};

/* The kinds of work that the page asks about, with the categories that are for each.  The last goes with any other. */
#define FOR(category) (1u << ENDORSE__V1__CATEGORY__##category)
static const struct work {
    const char *value, *label;
    unsigned categories;
} works[] = {{"care", TEXT_FIND_CARE, FOR(FA)},
             {"support", TEXT_FIND_SUPPORT, FOR(FS) | FOR(FRS) | FOR(ERS)},
             {"therapy", TEXT_FIND_THERAPY, FOR(MHS) | FOR(MHM_C) | FOR(ERS)},
             {"policy", TEXT_FIND_POLICY, FOR(MHM_P)},
             {"research", TEXT_FIND_RESEARCH, FOR(MHM_RF)},
             {"supervising", TEXT_FIND_SUPERVISING, 0}};

/* ---- the question ---- */

/* A bit for each figure that some requirement of this association depends on. */
static unsigned figures_that_matter(const struct wf_edition *edition)
{
    unsigned bits = 0;
    for (const struct wf_category_policy *own = edition->categories + 1;
         own < edition->categories + WF_CATEGORIES; own++) {
#define FIGURE(name, max, field, unit, part, label, hint, matters)                                 \
    bits |= (unsigned)(own->offered && (matters)) << FIGURE_##name;
#include "apply_find.def"
#undef FIGURE
    }
    return bits;
}

static int64_t figure_of(const json_t *profile, enum figure_id id)
{
    return wf_number_in(profile, figures[id].name);
}

/* The first figure that is missing or contradicts the others, such as total training hours below
 * the sum of their parts.  Sets the sentence for the visitor.  NULL: all is consistent. */
static const struct figure *find_fault(const struct wf_edition *edition, const json_t *profile,
                                       const char **sentence)
{
    const struct {
        bool is_so;
        enum figure_id id;
        const char *sentence;
    } faults[] = {
        {figures_that_matter(edition) >> FIGURE_sinceEducationMonths & 1 &&
             json_object_get(profile, "education") &&
             !json_object_get(profile, figures[FIGURE_sinceEducationMonths].name),
         FIGURE_sinceEducationMonths, TEXT_FIND_ENTER_SINCE},
        {figure_of(profile, FIGURE_diversityHundredths) +
                 figure_of(profile, FIGURE_givingRscHundredths) >
             figure_of(profile, FIGURE_trainingHundredths),
         FIGURE_trainingHundredths, TEXT_FIND_TRAINING_PARTS},
        {figure_of(profile, FIGURE_rscAboutGivenHundredths) >
             figure_of(profile, FIGURE_rscHundredths),
         FIGURE_rscHundredths, TEXT_FIND_RSC_PARTS},
        {figure_of(profile, FIGURE_rscHundredths) && !figure_of(profile, FIGURE_rscMonths),
         FIGURE_rscMonths, TEXT_FIND_ENTER_MONTHS}};
    for (size_t i = 0; i < G_N_ELEMENTS(faults); i++) {
        *sentence = faults[i].sentence;
        if (faults[i].is_so)
            return &figures[faults[i].id];
    }
    return NULL;
}

static bool take_age_line(json_t *profile, const struct wf_edition *edition, const char *code)
{
    int line = wf_age_line_find(code);
    wf_put_text(profile, "ageLine", wf_age_line_code(line));
    return line && edition->age_lines >> line & 1;
}

static bool take_education(json_t *profile, const char *code)
{
    const ProtobufCEnumValue *level = protobuf_c_enum_descriptor_get_value_by_name(
        &endorse__v1__education_level__descriptor, code);
    if (level && level->value)
        wf_put_text(profile, "education", code);
    return !code[0] || (level && level->value);
}

static const struct page_answer *ask(struct page *page, const struct wf_association *association,
                                     json_t *profile, wf_time timeout)
{
    wf_put_text(profile, "association", association->id);
    wf_put_optional(profile, "locale", page->web.locale);
    return page_query(page, &(struct page_call){.message = WF_MESSAGE_FIT_ASKED,
                                                .to = "intake",
                                                .data = json_incref(profile),
                                                .timeout = timeout,
                                                .is_optional = true});
}

/* ---- for portals ---- */

static bool read_parameters(struct page *page, const struct wf_edition *edition, json_t *profile)
{
    const char *sentence = NULL;
    if (!take_age_line(profile, edition, page_field(page, "ageLine")))
        return api_refuse(page, 400, TEXT_FIT_BAD_AGE_LINE, "ageLine", "invalid");
    if (!take_education(profile, page_field(page, "education")))
        return api_refuse(page, 400, TEXT_FIT_BAD_EDUCATION, "education", "invalid");
    for (const struct figure *one = figures; one < figures + FIGURES; one++) {
        int64_t number = -1;
        const char *rule = page_format_text(page, TEXT_FIT_BAD_NUMBER,
                                            {"most", page_format(page, "%d", one->max)});
        if (!api_number(page, one->name, 0, one->max, rule, &number))
            return false;
        if (number >= 0)
            wf_put_number(profile, one->name, number);
    }
    const struct figure *wrong = find_fault(edition, profile, &sentence);
    return !wrong || api_refuse(page, 400, TEXT_FIT_DISAGREES, wrong->name, "invalid");
}

void serve_fit(struct page *page)
{
    static const char names[] = "ageLine education"
#define FIGURE(name, ...) " " #name
#include "apply_find.def"
#undef FIGURE
        ;
    const struct wf_association *association =
        wf_policy_association(page->gateway->policies, page->web.params.values[0]);
    json_t *profile = page_keep(page, json_object());
    if (!api_query_only(page, names) || !api_admit(page, 1, PORTAL_CREDIT, NULL))
        return;
    if (!association || !portal_may_speak_for(page->portal_slot, association->id)) {
        (void)api_refuse(page, 404, TEXT_FIT_NO_ASSOCIATION, NULL, "not-found");
        return;
    }
    if (!read_parameters(page, gateway_edition(page->gateway, association), profile))
        return;
    const struct page_answer *answer = ask(page, association, profile, 0);
    if (answer->is_ok && answer->json)
        api_send(page, 200, json_incref(answer->json));
    else if (answer->has_come)
        (void)api_busy(page, 503, GATEWAY_ASK_MS, NULL);
}

/* ---- fees ---- */

const json_t *find_ask_fees(struct page *page, int age_line)
{
    json_t *profile = page_keep(page, json_pack("{s:s}", "ageLine", wf_age_line_code(age_line)));
    return registry_may_ask(page) ? ask(page, page->frame.policy, profile, FEES_TIMEOUT_MS)->json
                                  : NULL;
}

json_t *find_fees_model(struct page *page, const json_t *answer, int category)
{
    static const struct wf_value kinds[] = {{"FEE_REGISTRATION", TEXT_FIND_REGISTRATION_FEE},
                                            {"FEE_PROCESSING", TEXT_FIND_PROCESSING_FEE},
                                            {"FEE_RENEWAL", TEXT_FIND_RENEWAL_FEE}};
    const json_t *category_fit = wf_array_find(json_object_get(answer, "categories"), "category",
                                               wf_category_code(category));
    json_t *rows = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        const json_t *fee =
            wf_array_find(json_object_get(category_fit, "fees"), "kind", kinds[i].name);
        if (fee)
            wf_append(rows,
                      json_pack("{s:s s:s}", "what", wf_in(page->web.locale, kinds[i].value),
                                "words",
                                wf_money(page->web.locale, wf_required_text(answer, "currency"),
                                         wf_required_number(fee, "amountMinor"))));
    }
    return rows;
}

/* ---- for people ---- */

static void read_figure(struct page *page, const struct figure *one, json_t *profile)
{
    const char *typed = page_field(page, one->field);
    /* Nothing is saved, so a question is left unasked.  Years and counts are written as amounts are. */
    struct wf_typed read =
        wf_typed_amount(typed, (struct wf_plausible_amount){.takes_zero = true}, NULL);
    if (one->unit == HOURS && read.verdict == WF_TYPED_PROBLEM)
        read = wf_typed_hours(typed, (struct wf_plausible_hours){0}, NULL);
    int64_t hundredths = read.hundredths, number = hundredths * one->unit / 100;
    if (!typed[0])
        return;
    if (read.verdict != WF_TYPED_PROBLEM && number <= one->max &&
        (one->unit != WHOLE || hundredths % 100 == 0))
        wf_put_number(profile, one->name, number);
    else
        page_problem(
            page, one->field,
            page_format_text(page,
                             wf_in(page->web.locale, one->unit == WHOLE ? TEXT_FIND_ENTER_WHOLE
                                                                        : TEXT_FIND_ENTER_NUMBER),
                             {"most", page_format(page, "%d", one->max / (int)one->unit)}));
}

static json_t *read_form(struct page *page, const struct wf_edition *edition)
{
    json_t *profile = page_keep(page, json_object());
    unsigned asked = figures_that_matter(edition);
    const char *sentence = NULL;
    if (!take_age_line(profile, edition, page_field(page, "ages")))
        page_problem(page, "ages", TEXT_FIND_CHOOSE_AGES);
    if (!take_education(profile, page_field(page, "education")))
        page_problem(page, "education", TEXT_FIND_CHOOSE_EDUCATION);
    for (int i = 0; i < FIGURES; i++) {
        if (asked >> i & 1)
            read_figure(page, &figures[i], profile);
    }
    const struct figure *wrong =
        page_has_problems(page) ? NULL : find_fault(edition, profile, &sentence);
    if (wrong)
        page_problem(page, wrong->field, sentence);
    return profile;
}

/* Adds a checkbox to "works" for each kind of work for which the association has a category.  Returns a bit for each
 * offered category that suits the checked kinds.  A category that asks for giving reflective supervision, or for
 * training in that, suits only someone who checked "supervising". */
static unsigned put_works(struct page *page, const struct wf_edition *edition, json_t *model)
{
    unsigned offered = 0, supervising = 0, chosen = 0;
    const json_t *checked = page_fields(page, "does");
    json_t *rows = json_array();
    for (int i = 1; i < WF_CATEGORIES; i++) {
        const struct wf_category_policy *own = &edition->categories[i];
        offered |= (unsigned)own->offered << i;
        supervising |= (unsigned)(own->rsc_given_months || own->training_rsc_hundredths) << i;
    }
    for (const struct work *one = works; one < works + G_N_ELEMENTS(works); one++) {
        bool is_checked = wf_array_has(checked, one->value);
        chosen |= is_checked ? one->categories : 0;
        if (offered & (one->categories ? one->categories : supervising))
            wf_append(rows,
                      json_pack("{s:s s:s s:b}", "value", one->value, "label",
                                wf_in(page->web.locale, one->label), "is_checked", is_checked));
    }
    wf_put(model, "works", rows);
    if (!wf_array_has(checked, "supervising"))
        return offered & chosen & ~supervising;
    return offered & (chosen ? chosen : supervising);
}

static void put_form(struct page *page, const struct wf_edition *edition, const json_t *profile,
                     json_t *model)
{
    unsigned asked = figures_that_matter(edition);
    for (int i = 0; i < FIGURES; i++) {
        const struct figure *one = &figures[i];
        const char *typed = page_field(page, one->field);
        if (!(asked >> i & 1))
            continue;
        if (!json_object_get(model, one->part))
            wf_put(model, one->part, json_pack("{s:[]}", "figures"));
        json_t *part = json_object_get(model, one->part);
        wf_put_flag(part, "is_used", wf_flag_in(part, "is_used") || typed[0]);
        wf_append(json_object_get(part, "figures"),
                  json_pack("{s:s s:s s:s s:s s:s s:s}", "field", one->field, "label",
                            wf_in(page->web.locale, one->label), "hint",
                            one->hint[0] ? wf_in(page->web.locale, one->hint) : "", "typed", typed,
                            "problem", page_error_of(page, one->field), "marks",
                            page_invalid_of(page, one->field)));
    }
    bool has_infants = edition->age_lines >> 1 & 1, has_older = edition->age_lines >> 2 & 1;
    int line = wf_age_line_find(page_field(page, "ages"));
    wf_put_flag(model, "has_infants", has_infants);
    wf_put_flag(model, "has_older", has_older);
    wf_put_flag(model, "chose_infants", line == 1 || !has_older);
    wf_put_flag(model, "chose_older", line == 2 || !has_infants);
    wf_put_flag(model, page_format(page, "chose_%s", wf_text_in(profile, "education")), true);
}

static json_t *titles_of(const struct wf_edition *edition, const json_t *codes, int line)
{
    json_t *titles = json_array_size(codes) ? json_array() : NULL;
    FOR_EACH_IN (code, codes) {
        int category = wf_category_find(json_string_value(code));
        wf_append(titles, json_string(wf_category_title(edition, category, line)));
    }
    return titles ? json_pack("{s:o}", "titles", titles) : NULL;
}

/* An application judges hours by the rules of the day on which they began, and takes a supervisor of either age line.
 * So this is a list of {titles}, latest first, of which the earlier ones say {before} which day they hold. */
static json_t *supervisors_model(struct page *page, const struct wf_edition *current, int category)
{
    const struct wf_association *association = page->frame.policy;
    wf_date today = wf_policy_local_date(page->gateway->policies, association, page->web.now);
    json_t *periods = json_array();
    unsigned later = UINT_MAX;
    for (const struct wf_edition *edition = current; edition >= association->editions; edition--) {
        wf_date last = edition == current ? today : edition[1].from - 1;
        unsigned allowed = wf_policy_rsc_rule(association, today, last).anybody
                               ? 0
                               : edition->categories[category].rsc_provider_categories;
        if (!allowed)
            break;
        json_auto_t *titles = json_array();
        for (int bit = 0; bit < WF_CATEGORIES * 2; bit++) {
            json_auto_t *title = json_string(wf_category_title(current, bit / 2, 1 + bit % 2));
            if (allowed >> bit / 2 & 1 && !wf_array_has_value(titles, title))
                (void)json_array_append(titles, title);
        }
        if (allowed != later)
            wf_append(periods,
                      json_pack("{s:O s:s}", "titles", titles, "before",
                                edition == current ? "" : wf_day(page->web.locale, last + 1)));
        later = allowed;
    }
    return periods;
}

static json_t *category_model(struct page *page, const struct wf_edition *edition,
                              const json_t *answer, json_t *category_fit, const json_t *profile)
{
    int category = wf_category_find(wf_text_in(category_fit, "category")),
        line = wf_age_line_find(wf_text_in(profile, "ageLine"));
    const struct wf_category_policy *own = &edition->categories[category];
    const json_t *others = json_object_get(category_fit, "alsoNeeded");
    json_t *model = registry_category_model(edition, category, line, page->web.locale);
    bool has_supervision = own->rsc_hundredths && figure_of(profile, FIGURE_rscHundredths);
    (void)json_object_update(model, category_fit);
    wf_put_text(model, "code",
                page_format(page, "%s-%s", wf_category_code(category), wf_age_line_code(line)));
    wf_put(model, "base", titles_of(edition, json_object_get(category_fit, "holdsOneOf"), line));
    wf_put_flag(model, "has_supervision", has_supervision);
    wf_put(model, "providers", supervisors_model(page, edition, category));
    wf_put_flag(model, "is_after_degree", own->work_after_degree);
    wf_put_flag(model, "is_supervised_after_degree", has_supervision && own->rsc_after_degree);
    if (own->rsc_months_max && has_supervision &&
        figure_of(profile, FIGURE_rscMonths) > own->rsc_months_max)
        wf_put_number(model, "within", own->rsc_months_max);
    if (wf_array_find(others, "requirement", "ratings"))
        wf_put_number(model, "ratings",
                      wf_number_in(wf_array_find(others, "requirement", "ratings"), "needed"));
    wf_put(model, "fees", find_fees_model(page, answer, category));
    return model;
}

static json_t *answer_model(struct page *page, const struct wf_edition *edition,
                            const json_t *answer, const json_t *profile, unsigned work_categories)
{
    const json_t *categories = json_object_get(answer, "categories"),
                 *others = json_object_get(json_array_get(categories, 0), "alsoNeeded");
    json_t *fitting = json_array(), *lacking = json_array(), *rest = json_array();
    FOR_EACH_IN (category_fit, categories) {
        json_t *card = category_model(page, edition, answer, category_fit, profile);
        bool suits_work =
            work_categories >> wf_category_find(wf_text_in(category_fit, "category")) & 1;
        wf_put_flag(card, "is_far",
                    !suits_work &&
                        json_array_size(json_object_get(category_fit, "missing")) > NEAR_MISSING);
        wf_append(work_categories && !suits_work     ? rest
                  : wf_flag_in(category_fit, "fits") ? fitting
                                                     : lacking,
                  card);
    }
    json_t *model =
        json_pack("{s:o s:o s:o}", "fitting", fitting, "lacking", lacking, "rest", rest);
    wf_put_flag(model, "needs_cohort", edition->cohorts);
    wf_put_flag(model, "knows_work", work_categories);
    FOR_EACH_IN (other, others) {
        const char *flag = page_format(page, "needs_%s", wf_text_in(other, "requirement"));
        wf_put_flag(model, g_strdelimit((char *)flag, "-", '_'), true);
    }
    return model;
}

void serve_find(struct page *page)
{
    const struct wf_association *association = gateway_open_association(page);
    if (!association)
        return;
    const struct wf_edition *edition = gateway_edition(page->gateway, association);
    const struct page_answer *answer = NULL;
    json_t *model = json_pack("{s:s}", "id", association->id);
    json_t *profile =
        json_object_get(page->web.fields, "education") ? read_form(page, edition) : NULL;
    unsigned work_categories = put_works(page, edition, model);
    bool asks = profile && !page_has_problems(page);
    if (asks && registry_may_ask(page))
        answer = ask(page, association, profile, 0);
    if (answer && answer->is_ok && answer->json)
        wf_put(model, "answer",
               answer_model(page, edition, answer->json, profile, work_categories));
    else if (asks)
        page_problem(page, "send", TEXT_FIND_AWAY);
    wf_put_flag(model, "has_own_pages", page->frame.branding->has_own_pages);
    put_form(page, edition, profile, model);
    page->frame.style = "apply_find.css";
    page->frame.is_unlisted = profile != NULL;
    page_show_status(page,
                     !page_has_problems(page) ? 200
                     : asks                   ? 503
                                              : 422,
                     "apply_find.html", TEXT_FIND_TITLE, model);
}
