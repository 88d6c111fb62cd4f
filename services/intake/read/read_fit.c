/* Finds the categories that fit a visitor's answers.  It builds an application from them in memory,
 * and judges it by the real rules.  Nothing is stored. */
#include "read.h"

#include "application_judge.h"
#include "intake.h"
#include "outcome_plan.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_views.h"

#include <glib.h>

enum { MONTHS_MAX = 1200, RSC_MONTHS_MAX = 60, AMOUNT_MAX = 1000000, TOPIC_OTHER = 1 };
static const char provider[] = "provider";

/* A visitor's answers, and the application (`state`) that is built from them. */
struct visitor {
    const struct intake_policy *policy;
    const struct wf_association *association;
    const struct wf_edition *edition;
    const json_t *answers;
    const char *locale;
    wf_time now;
    wf_date today;
    int32_t age_line;
    struct application_state *state;
};

/* ---- the application ---- */

/* The number that the visitor gave for `name`, clamped to 0 through `max`. */
static int32_t answered_number(const struct visitor *visitor, const char *name, int32_t max)
{
    return (int32_t)CLAMP(wf_number_in(visitor->answers, name), 0, max);
}

/* The first day of a period of so many months that ends today. */
static wf_date months_ago(const struct visitor *visitor, int32_t months)
{
    return wf_date_add_months(visitor->today + 1, -months);
}

static struct application_entry *add_entry(const struct visitor *visitor,
                                           enum application_entry_kind kind, int32_t level,
                                           wf_date from, wf_date until)
{
    struct application_entry *entry = &visitor->state->entries[visitor->state->entry_count++];
    *entry = (struct application_entry){
        .kind = (uint8_t)kind, .level = level, .from = from, .until = until};
    (void)g_snprintf(entry->id, sizeof entry->id, "%d", visitor->state->entry_count);
    return entry;
}

/* Adds a period of work that ended `ago` months before today. */
static void add_work(const struct visitor *visitor, int32_t kind, int32_t months, int32_t ago,
                     int32_t families)
{
    if (months == 0)
        return;
    wf_date after = months_ago(visitor, ago);
    struct application_entry *entry =
        add_entry(visitor, ENTRY_WORK, kind, wf_date_add_months(after, -months), after - 1);
    entry->paid = kind != WORK_IS_VOLUNTEER;
    entry->families = families;
}

static void add_background(const struct visitor *visitor)
{
    const ProtobufCEnumValue *level = protobuf_c_enum_descriptor_get_value_by_name(
        &endorse__v1__education_level__descriptor, wf_text_in(visitor->answers, "education"));
    int32_t paid = answered_number(visitor, "workMonths", MONTHS_MAX),
            families = answered_number(visitor, "families", AMOUNT_MAX);
    wf_date finished =
        months_ago(visitor, answered_number(visitor, "sinceEducationMonths", MONTHS_MAX));
    if (level && level->value)
        (void)add_entry(visitor, ENTRY_EDUCATION, level->value, WF_NO_DATE,
                        MIN(finished, visitor->today));
    add_work(visitor, WORK_IS_PRACTICE, paid, 0, families);
    add_work(visitor, WORK_IS_VOLUNTEER, answered_number(visitor, "volunteerMonths", MONTHS_MAX),
             paid, paid ? 0 : families);
    add_work(visitor, WORK_IS_GIVING_RSC, answered_number(visitor, "givingRscMonths", MONTHS_MAX),
             0, 0);
    add_work(visitor, WORK_IS_LEADERSHIP, answered_number(visitor, "leadershipMonths", MONTHS_MAX),
             0, 0);
}

static void add_training(const struct visitor *visitor)
{
    int32_t rest = answered_number(visitor, "trainingHundredths", AMOUNT_MAX);
    int32_t diversity = answered_number(visitor, "diversityHundredths", rest),
            giving = answered_number(visitor, "givingRscHundredths", rest - diversity);
    add_entry(visitor, ENTRY_TRAINING, TOPIC_DEI, WF_NO_DATE, visitor->today)->hours_hundredths =
        diversity;
    add_entry(visitor, ENTRY_TRAINING, TOPIC_GIVING_RSC, WF_NO_DATE, visitor->today)
        ->hours_hundredths = giving;
    add_entry(visitor, ENTRY_TRAINING, TOPIC_OTHER, WF_NO_DATE, visitor->today)->hours_hundredths =
        rest - diversity - giving;
}

/* Spreads `hours` (in hundredths) over an entry for each month, since an entry counts only if all of it lies within
 * the months that count together.  The shares are multiples of 5 hundredths (three minutes), and the last month
 * takes the rest.  `is_about_given`: the supervision was about the supervision that the visitor gives. */
static void add_monthly(const struct visitor *visitor, int64_t hours, bool is_about_given)
{
    int32_t months = answered_number(visitor, "rscMonths", RSC_MONTHS_MAX);
    wf_date first = months_ago(visitor, months);
    for (int32_t i = 0; i < months && hours > 0; i++) {
        struct application_entry *entry =
            add_entry(visitor, ENTRY_RSC, 0, wf_date_add_months(first, i),
                      wf_date_add_months(first, i + 1) - 1);
        entry->hours_hundredths =
            (int32_t)((i + 1 == months ? hours : hours * (i + 1) / months / 5 * 5) -
                      hours * i / months / 5 * 5);
        entry->about_given = is_about_given;
        memcpy(entry->provider, provider, sizeof provider);
    }
}

/* Adds the supervision hours.  The visitor is not asked about the provider, so a fully qualified
 * one is assumed. */
static void add_supervision(const struct visitor *visitor)
{
    int32_t hours = answered_number(visitor, "rscHundredths", AMOUNT_MAX),
            about = answered_number(visitor, "rscAboutGivenHundredths", hours);
    add_monthly(visitor, hours - about, false);
    add_monthly(visitor, about, true);
    for (int32_t category = 1; category < WF_CATEGORIES; category++) {
        struct application_span *span = &visitor->state->spans[visitor->state->span_count++];
        *span = (struct application_span){.category = category, .until = WF_NO_DATE};
        memcpy(span->person, provider, sizeof provider);
    }
}

/* ---- the answer ---- */

static bool was_asked(enum requirement_id id)
{
    return requirement_row(id)->of == REQUIREMENT_OF_ENTRIES && id != REQUIREMENT_TRANSCRIPTS &&
           id != REQUIREMENT_RSC_PROVIDERS;
}

/* Takes the requirements that no one was asked about out of the list.  They are named, but not judged. */
static json_t *take_others(struct requirement_list *list)
{
    json_t *others = json_array();
    int32_t kept = 0;
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *result = &list->results[i];
        const struct requirement_row *row = requirement_row(result->id);
        if (was_asked(result->id))
            list->results[kept++] = *result;
        else if (result->needed > 0)
            wf_append(others,
                      json_pack("{s:s s:s s:s s:I}", "requirement", row->code, "text", row->text,
                                "unit", row->unit, "needed", (json_int_t)result->needed));
    }
    list->count = kept;
    return others;
}

static json_t *missing_json(const struct visitor *visitor, const struct requirement_list *list)
{
    struct wf_buffer text = {0};
    json_t *items = json_array();
    requirements_format_missing(visitor->state, list, &text);
    g_auto(GStrv) lines = g_strsplit(wf_buffer_string(&text), "\n", 0);
    for (char **line = lines; *line; line++)
        wf_append(items, json_string(*line + strlen("- ")));
    wf_buffer_fini(&text);
    return items;
}

static json_t *category_json(const struct visitor *visitor, int32_t category)
{
    const struct wf_category_policy *rules = &visitor->edition->categories[category];
    struct requirement_list list;
    visitor->state->registration.category = category;
    if (!application_judge_on(visitor->policy, visitor->state, visitor->today, visitor->now, &list))
        return NULL;
    if (visitor->locale[0])
        (void)g_strlcpy(list.locale, visitor->locale, sizeof list.locale);
    json_t *object = json_object(), *others = take_others(&list);
    wf_put(object, "category", json_category(category));
    wf_put_text(object, "name", wf_category_title(visitor->edition, category, visitor->age_line));
    wf_put_flag(object, "fits", requirements_met(&list));
    wf_put_flag(object, "fitsEmerging",
                rules->emerging && requirements_met_but(&list, rules->emerging_without));
    wf_put(object, "missing", missing_json(visitor, &list));
    wf_put(object, "alsoNeeded", others);
    wf_put_flag(object, "exam", rules->exam); /* Whoever asks would be a new applicant. */
    wf_put(object, "holdsOneOf",
           read_names(&endorse__v1__category__descriptor, rules->holds_one_of));
    wf_put(object, "rscProviderCategories",
           read_names(&endorse__v1__category__descriptor, rules->rsc_provider_categories));
    wf_put(object, "fees", read_fees(visitor->association, visitor->today, category));
    return object;
}

static json_t *fit_json(struct visitor *visitor)
{
    struct application_registration *registration = &visitor->state->registration;
    json_t *categories = json_array();
    registration->on = visitor->today;
    registration->age_line = visitor->age_line =
        wf_age_line_find(wf_text_in(visitor->answers, "ageLine"));
    memcpy(registration->association, visitor->association->id, sizeof registration->association);
    add_background(visitor);
    add_training(visitor);
    add_supervision(visitor);
    for (int32_t category = 1; category < WF_CATEGORIES; category++) {
        if (wf_policy_offers(visitor->edition, category, visitor->age_line))
            wf_append(categories, category_json(visitor, category));
    }
    return json_pack("{s:s s:o s:s s:s s:o}", "association", visitor->association->id, "on",
                     json_date(visitor->today), "edition", visitor->edition->name, "currency",
                     visitor->edition->currency, "categories", categories);
}

int read_fit(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
             const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    json_auto_t *asked = json_loads(((const Endorse__V1__StaffQuestion *)payload)->json, 0, NULL);
    struct visitor visitor = {.policy = &((const struct intake *)service)->policy,
                              .answers = asked,
                              .locale = wf_text_in(asked, "locale"),
                              .now = wf_worker_now(worker)};
    (void)id, (void)state;
    visitor.association =
        wf_policy_association(visitor.policy->book, wf_text_in(asked, "association"));
    if (!visitor.association)
        return wf_fail(error, WF_NOT_FOUND, "there is no such association");
    visitor.today = wf_policy_local_date(visitor.policy->book, visitor.association, visitor.now);
    visitor.edition = wf_policy_edition(visitor.association, visitor.today);
    visitor.state = g_new0(struct application_state, 1);
    int result = wf_view_reply(fit_json(&visitor), reply, error);
    g_free(visitor.state);
    return result;
}
