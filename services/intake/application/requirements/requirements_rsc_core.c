/* Judges the hours of reflective supervision/consultation (RSC) that an applicant has received.  judge_rsc(), at the
 * end, works in two steps.  sift() drops the entries that cannot count, such as those of a provider who did not
 * qualify, and records a doubt that says why.  Then, since a category can limit the months and the number of
 * providers, best_window() tries a window from each entry's first day and keeps the best.  An entry counts only if
 * all of it lies in the window.  If the hours fall short, the judgement also suggests a period that would have more
 * if entries were divided. */
#include "requirements_rules.h"
#include "wf_pick.h"

#include <string.h>

/* The totals of one time window.  If providers are limited, only those with the most hours count. */
struct rsc_window {
    int64_t hours, hours_of_all, about_given;
    int32_t providers, months;
    wf_date last; /* of the hours that count; 0: there are none */
    struct requirement_set by, about;
};

/* A compact copy of the countable entries, with numbered providers.  The search is quadratic: each entry
 * starts a window, and each window scans all entries. */
struct rsc_hours {
    wf_date from, until;
    struct wf_hours hours;
    int16_t provider,
        entry_index; /* the provider's number, and the entry's index in the application */
    bool about_given;
};
struct rsc_file {
    struct rsc_hours list[APPLICATION_ENTRIES];
    const char *who[APPLICATION_ENTRIES]; /* by the provider's number */
    int32_t count, providers;
};

struct rsc_provider {
    struct wf_hours hours, about_given;
    wf_date first, last;
    bool taken;
};
struct rsc_providers { /* of a window, in the order of their first entries in it */
    struct rsc_provider list[APPLICATION_ENTRIES];
    int16_t
        slot[APPLICATION_ENTRIES]; /* by the provider's number: 1 + index in the list; 0: none */
    int32_t count;
};

/* ---- a provider whose category only the application gives ---- */

bool requirements_is_confirmation(const struct application_exception *exception)
{
    return strcmp(exception->requirement,
                  requirement_doubt_row(REQUIREMENT_DOUBT_PROVIDER_CLAIMED)->code) == 0;
}

/* A confirmation covers every entry with the same provider and category. */
static bool is_settled(const struct application_state *state, const struct application_entry *entry)
{
    FOR_EACH (exception, exceptions, state) {
        if (strcmp(exception->entry, entry->id) == 0)
            return true;
        for (int32_t n = 0; requirements_is_confirmation(exception) && n < state->entry_count;
             n++) {
            const struct application_entry *other = &state->entries[n];
            if (strcmp(other->id, exception->entry) == 0 &&
                strcmp(other->provider, entry->provider) == 0 &&
                other->provider_category == entry->provider_category)
                return true;
        }
    }
    return false;
}

static bool has_claim(const struct application_entry *entry)
{
    return entry->provider[0] && entry->provider_category > 0 &&
           entry->provider_category < WF_CATEGORIES;
}

bool requirements_is_open_claim(const struct application_state *state,
                                const struct application_entry *entry)
{
    return entry->kind == ENTRY_RSC && !entry->withdrawn && !entry->peer && has_claim(entry) &&
           !application_has_history(state, entry->provider) && !is_settled(state, entry);
}

bool requirements_confirm_claims(const struct wf_association *association,
                                 wf_date spared_rules_after)
{
    const struct wf_edition *edition = application_first_edition(association, spared_rules_after);
    return edition && edition->rsc_claims_confirmed;
}

/* ---- who may provide ---- */

static bool was_ever_vetted(const struct application_state *state, const char *person)
{
    return ANY(span, spans, state, application_was_vetted(state, person, span->from, span->from));
}

static enum requirement_doubt_id
doubt_claim(const struct judging *judging, const struct application_entry *entry, uint16_t allowed)
{
    if (allowed != 0 && !(allowed >> entry->provider_category & 1))
        return REQUIREMENT_DOUBT_PROVIDER_CATEGORY;
    return judging->list->confirms_claims && !is_settled(judging->state, entry)
               ? REQUIREMENT_DOUBT_PROVIDER_CLAIMED
               : REQUIREMENT_DOUBT_NONE;
}

/* The provider's record must show them endorsed or vetted for the whole period.  Without any endorsement there,
 * the portal's claim counts if the edition allows it. */
static enum requirement_doubt_id doubt_record(const struct judging *judging,
                                              const struct application_entry *entry,
                                              const struct wf_edition *edition, bool vetting_counts)
{
    const struct application_state *state = judging->state;
    uint16_t allowed = edition->categories[judging->rules->category].rsc_provider_categories;
    struct application_asked asked = {
        .person = entry->provider, .from = entry->from, .until = entry->until};
    bool is_vetted = application_was_vetted(state, entry->provider, entry->from, entry->until);
    bool has_history = application_has_history(state, entry->provider);
    if (vetting_counts && is_vetted)
        return REQUIREMENT_DOUBT_NONE;
    if (application_was_endorsed(state, &asked)) {
        asked.categories = allowed;
        return application_was_endorsed(state, &asked) ? REQUIREMENT_DOUBT_NONE
                                                       : REQUIREMENT_DOUBT_PROVIDER_CATEGORY;
    }
    if (!has_history && has_claim(entry) && !wf_is_pick(entry->provider) &&
        (edition->endorsement_claims_count || judging->list->confirms_claims))
        return doubt_claim(judging, entry, allowed);
    if (is_vetted)
        return REQUIREMENT_DOUBT_PROVIDER_VETTED;
    if (has_history || was_ever_vetted(state, entry->provider))
        return REQUIREMENT_DOUBT_PROVIDER_NOT_ENDORSED;
    return wf_is_pick(entry->provider) ? REQUIREMENT_DOUBT_PROVIDER_CLAIMED
                                       : REQUIREMENT_DOUBT_PROVIDER_UNKNOWN;
}

static enum requirement_doubt_id doubt_provider(const struct judging *judging,
                                                const struct application_entry *entry,
                                                const struct wf_edition **provider_edition)
{
    struct wf_rsc_rule rule = wf_policy_rsc_rule(judging->rules->association,
                                                 judging->state->registration.on, entry->from);
    *provider_edition = rule.edition;
    return rule.anybody ? REQUIREMENT_DOUBT_NONE
                        : doubt_record(judging, entry, rule.edition, rule.vetted);
}

static bool same_provider(const struct application_state *state, const char *one, const char *other)
{
    return strcmp(one, other) == 0 || strcmp(application_who_provided(state, one),
                                             application_who_provided(state, other)) == 0;
}

static bool same_hours(const struct application_state *state, const struct application_entry *a,
                       const struct application_entry *b)
{
    return a->kind == b->kind && a->from == b->from && a->until == b->until &&
           a->hours_hundredths == b->hours_hundredths &&
           a->provider_category == b->provider_category && a->group == b->group &&
           a->peer == b->peer && a->about_given == b->about_given &&
           same_provider(state, a->provider, b->provider);
}

/* Whether an earlier entry has the same details under another ID. */
static bool is_duplicate_entry(const struct application_state *state, int32_t index)
{
    for (int32_t i = 0; i < index; i++) {
        if (!state->entries[i].withdrawn &&
            same_hours(state, &state->entries[i], &state->entries[index]))
            return true;
    }
    return false;
}

static enum requirement_doubt_id doubt_hours(const struct judging *judging, int32_t index,
                                             wf_date degree,
                                             const struct wf_edition **provider_edition)
{
    const struct application_entry *entry = &judging->state->entries[index];
    *provider_edition = NULL;
    if (judging_excepts(judging, entry))
        return REQUIREMENT_DOUBT_NONE;
    if (application_is_own_provider(judging->state, entry->provider))
        return REQUIREMENT_DOUBT_PROVIDER_OWN;
    if (is_duplicate_entry(judging->state, index))
        return REQUIREMENT_DOUBT_TWICE;
    if (entry->peer && !judging->rules->edition->rsc_peer_counts)
        return REQUIREMENT_DOUBT_PEER;
    if (judging_category(judging)->rsc_after_degree &&
        (degree == WF_NO_DATE || entry->from < degree))
        return REQUIREMENT_DOUBT_BEFORE_DEGREE;
    enum requirement_doubt_id why = doubt_provider(judging, entry, provider_edition);
    int32_t months = judging_category(judging)->rsc_months_max;
    /* Confirming the provider cannot help an entry that is longer than any window.  Let it pass
     * here, so that it gets the reason "outside-window". */
    bool is_too_long = months > 0 && entry->from < wf_date_add_months(entry->until, -months);
    return why == REQUIREMENT_DOUBT_PROVIDER_CLAIMED && is_too_long ? REQUIREMENT_DOUBT_NONE : why;
}

/* Finds the countable entries and records why the others do not count. */
static void sift(struct judging *judging, struct requirement_set *countable)
{
    wf_date degree = judging_degree(judging);
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        const struct wf_edition *provider_edition = NULL;
        if (!judging_takes(judging, entry, ENTRY_RSC) || entry->until == WF_NO_DATE ||
            entry->from > entry->until)
            continue;
        enum requirement_doubt_id why = doubt_hours(judging, i, degree, &provider_edition);
        struct requirement_doubt doubt = {.index = i, .why = why, .providers = provider_edition};
        if (why == REQUIREMENT_DOUBT_BEFORE_DEGREE && degree != WF_NO_DATE)
            doubt.from = degree, doubt.until = judging->rules->on;
        if (why == REQUIREMENT_DOUBT_PEER)
            doubt.providers = judging->rules->edition;
        if (why == REQUIREMENT_DOUBT_NONE)
            requirement_set_add(countable, i);
        else
            judging_doubt_hours(judging, doubt, provider_edition);
    }
}

static int16_t number_of_provider(const struct judging *judging, struct rsc_file *file,
                                  const char *id)
{
    const char *who = application_who_provided(judging->state, id);
    for (int32_t i = 0; i < file->providers; i++) {
        if (strcmp(file->who[i], who) == 0)
            return (int16_t)i;
    }
    file->who[file->providers] = who;
    return (int16_t)file->providers++;
}

static void collect(const struct judging *judging, const struct requirement_set *countable,
                    struct rsc_file *file)
{
    file->count = file->providers = 0;
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (!requirement_set_has(countable, i))
            continue;
        struct rsc_hours hours = {.from = entry->from,
                                  .until = entry->until,
                                  .hours = wf_hours_of(entry->hours_hundredths),
                                  .provider = number_of_provider(judging, file, entry->provider),
                                  .entry_index = (int16_t)i,
                                  .about_given = entry->about_given};
        file->list[file->count++] = hours;
    }
}

static bool lies_within(const struct rsc_hours *hours, wf_date start, wf_date end)
{
    return hours->from >= start && hours->until < end;
}

static struct rsc_provider *provider_of(struct rsc_providers *providers,
                                        const struct rsc_hours *hours)
{
    int16_t *slot = &providers->slot[hours->provider];
    if (*slot == 0) {
        providers->list[providers->count++] =
            (struct rsc_provider){.first = hours->from, .last = hours->until};
        *slot = (int16_t)providers->count;
    }
    return &providers->list[*slot - 1];
}

static void group_by_provider(const struct rsc_file *file, wf_date start, wf_date end,
                              struct rsc_providers *providers)
{
    providers->count = 0;
    memset(providers->slot, 0, (size_t)file->providers * sizeof providers->slot[0]);
    for (int32_t i = 0; i < file->count; i++) {
        const struct rsc_hours *hours = &file->list[i];
        if (!lies_within(hours, start, end))
            continue;
        struct rsc_provider *provider = provider_of(providers, hours);
        wf_hours_add(&provider->hours, hours->hours);
        if (hours->about_given)
            wf_hours_add(&provider->about_given, hours->hours);
        if (hours->from < provider->first)
            provider->first = hours->from;
        if (hours->until > provider->last)
            provider->last = hours->until;
    }
}

static struct rsc_provider *best_provider(struct rsc_providers *providers)
{
    struct rsc_provider *best = NULL;
    for (int32_t i = 0; i < providers->count; i++) {
        struct rsc_provider *provider = &providers->list[i];
        if (!provider->taken && (!best || provider->hours.ticks > best->hours.ticks))
            best = provider;
    }
    return best;
}

static struct rsc_window fill_window(struct rsc_providers *providers, int32_t providers_max)
{
    struct rsc_window window = {.providers = providers->count};
    struct wf_hours all = {0}, hours = {0}, about_given = {0};
    wf_date first = 0;
    wf_date last = 0;
    int32_t taken = 0;
    for (int32_t i = 0; i < providers->count; i++)
        wf_hours_add(&all, providers->list[i].hours);
    for (struct rsc_provider *provider = best_provider(providers);
         provider && (providers_max == 0 || taken < providers_max);
         provider = best_provider(providers)) {
        provider->taken = true;
        wf_hours_add(&hours, provider->hours);
        wf_hours_add(&about_given, provider->about_given);
        first = taken == 0 || provider->first < first ? provider->first : first;
        last = taken == 0 || provider->last > last ? provider->last : last;
        taken++;
    }
    window.hours_of_all = wf_hours_total(all);
    window.hours = wf_hours_total(hours);
    window.about_given = wf_hours_total(about_given);
    window.last = last;
    if (taken > 0)
        window.months = wf_date_months_between(first, last + 1);
    return window;
}

/* More hours first, then the longer span: a window that is short of hours fails whatever its span.
 */
static bool is_better(const struct rsc_window *window, const struct rsc_window *best,
                      const struct wf_category_policy *category)
{
    bool enough = window->hours >= category->rsc_hundredths &&
                  window->about_given >= category->rsc_about_given_hundredths;
    bool best_enough = best->hours >= category->rsc_hundredths &&
                       best->about_given >= category->rsc_about_given_hundredths;
    if (enough != best_enough)
        return enough;
    if (enough && window->months != best->months)
        return window->months > best->months;
    return window->hours > best->hours;
}

static bool is_taken(const struct rsc_providers *providers, int16_t number)
{
    int16_t slot = providers->slot[number];
    return slot > 0 && providers->list[slot - 1].taken;
}

/* Records that an entry lies outside the window.  Unless another period is better, it suggests one
 * that has all the hours that count, and as late a part of this entry as fits. */
static void doubt_outside(struct judging *judging, const struct rsc_hours *hours, wf_date last,
                          wf_date end)
{
    wf_date until = last != 0 && hours->until >= end ? end - 1 : hours->until;
    until = until > last ? until : last;
    const struct requirement_period *better = &judging->list->better_period;
    judging_doubt_hours(
        judging,
        (struct requirement_doubt){
            .index = hours->entry_index,
            .why = REQUIREMENT_DOUBT_OUTSIDE_WINDOW,
            .from = better->until
                        ? better->from
                        : wf_date_add_months(until, -judging_category(judging)->rsc_months_max),
            .until = better->until ? better->until : until},
        NULL);
}

/* Credits the entries of the best window, and records why the others do not count. */
static void credit_entries(struct judging *judging, const struct rsc_file *file,
                           const struct rsc_providers *providers, wf_date start, wf_date end,
                           struct rsc_window *window)
{
    for (int32_t i = 0; i < file->count; i++) {
        const struct rsc_hours *hours = &file->list[i];
        if (!lies_within(hours, start, end)) {
            doubt_outside(judging, hours, window->last, end);
        } else if (!is_taken(providers, hours->provider)) {
            judging_doubt(judging, REQUIREMENT_OF_ENTRIES, hours->entry_index,
                          REQUIREMENT_DOUBT_PROVIDER_BEYOND, NULL);
        } else {
            requirement_set_add(&window->by, hours->entry_index);
            if (hours->about_given)
                requirement_set_add(&window->about, hours->entry_index);
        }
    }
}

/* The day after the window.  Both ends count: 24 months from December 15, 2023 run through December
 * 15, 2025, and from February 28, 2022 through February 29, 2024. */
static wf_date end_of_window(const struct wf_category_policy *category, wf_date start)
{
    if (category->rsc_months_max <= 0)
        return INT32_MAX;
    wf_date end = wf_date_add_months(start, category->rsc_months_max) + 1;
    while (wf_date_add_months(end, -category->rsc_months_max) <= start)
        end++;
    return end;
}

/* The hours that would count from `from` through `until`, if the entries that cross either day were divided there. */
static struct requirement_period divided_at(const struct rsc_file *file, wf_date from,
                                            wf_date until, int32_t providers_max)
{
    struct requirement_period period = {.from = from, .until = until};
    struct rsc_file parts = {.providers = file->providers};
    struct rsc_providers providers;
    for (int32_t i = 0; i < file->count; i++) {
        struct rsc_hours part = file->list[i];
        if (part.until < from || part.from > until)
            continue;
        if (!lies_within(&part, from, until + 1)) {
            part.hours = wf_hours_of(
                wf_hours_within(wf_hours_total(part.hours), part.from, part.until, from, until));
            part.from = part.from > from ? part.from : from;
            part.until = part.until < until ? part.until : until;
            requirement_set_add(&period.crossing, part.entry_index);
        }
        parts.list[parts.count++] = part;
    }
    group_by_provider(&parts, from, until + 1, &providers);
    period.hundredths = fill_window(&providers, providers_max).hours;
    return period;
}

/* The most hours lie in a period that begins or ends with some entry.  Of equal ones the latest wins, since new hours
 * can extend it. */
static void find_better_period(struct judging *judging, const struct rsc_file *file,
                               int64_t counted)
{
    const struct wf_category_policy *category = judging_category(judging);
    struct requirement_period *best = &judging->list->better_period;
    /* Tries two periods for each entry: one that ends with it (even `i`), and one that begins with it (odd `i`). */
    for (int32_t i = 0; i < 2 * file->count; i++) {
        const struct rsc_hours *hours = &file->list[i / 2];
        wf_date from =
            i % 2 ? hours->from : wf_date_add_months(hours->until, -category->rsc_months_max);
        wf_date until = i % 2 ? end_of_window(category, from) - 1 : hours->until;
        struct requirement_period period =
            divided_at(file, from, until, category->rsc_providers_max);
        if (until <= judging->rules->on && period.hundredths > counted &&
            (period.hundredths > best->hundredths ||
             (period.hundredths == best->hundredths && until > best->until)))
            *best = period;
    }
}

static struct rsc_window best_window(struct judging *judging,
                                     const struct requirement_set *countable)
{
    const struct wf_category_policy *category = judging_category(judging);
    struct rsc_file file;
    struct rsc_providers providers;
    struct rsc_window best = {0};
    wf_date start = WF_NO_DATE;
    collect(judging, countable, &file);
    for (int32_t i = 0; i < file.count; i++) {
        wf_date from = file.list[i].from;
        if (i > 0 && from == file.list[i - 1].from)
            continue; /* the same window */
        group_by_provider(&file, from, end_of_window(category, from), &providers);
        struct rsc_window window = fill_window(&providers, category->rsc_providers_max);
        if (start == WF_NO_DATE || is_better(&window, &best, category)) {
            best = window;
            start = from;
        }
    }
    if (start == WF_NO_DATE)
        return best;
    wf_date end = end_of_window(category, start);
    group_by_provider(&file, start, end, &providers);
    (void)fill_window(&providers, category->rsc_providers_max);
    if (best.hours < category->rsc_hundredths && category->rsc_months_max > 0)
        find_better_period(judging, &file, best.hours);
    credit_entries(judging, &file, &providers, start, end, &best);
    return best;
}

static struct requirement_result *add_by(struct judging *judging, enum requirement_id id,
                                         int64_t needed, int64_t have,
                                         const struct requirement_set *by)
{
    struct requirement_result *result = judging_add(judging, id, needed, have);
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        if (requirement_set_has(by, i))
            judging_count(result, i);
    }
    return result;
}

void judge_rsc(struct judging *judging)
{
    const struct wf_category_policy *category = judging_category(judging);
    struct requirement_set countable = {{0}};
    if (category->rsc_hundredths <= 0)
        return;
    judging->list->confirms_claims =
        judging->state->by_applicant ||
        requirements_confirm_claims(judging->rules->association,
                                    judging->state->spared_rules_after);
    sift(judging, &countable);
    struct rsc_window best = best_window(judging, &countable);
    (void)add_by(judging, REQUIREMENT_RSC, category->rsc_hundredths, best.hours, &best.by);
    if (category->rsc_about_given_hundredths > 0)
        (void)add_by(judging, REQUIREMENT_RSC_ABOUT_GIVEN, category->rsc_about_given_hundredths,
                     best.about_given, &best.about);
    if (category->rsc_months_min > 0)
        (void)add_by(judging, REQUIREMENT_RSC_MONTHS, category->rsc_months_min, best.months,
                     &best.by);
    if (category->rsc_providers_max > 0) {
        struct requirement_result *result =
            add_by(judging, REQUIREMENT_RSC_PROVIDERS, category->rsc_providers_max, best.providers,
                   &best.by);
        /* The limit on providers is unmet only if it is the reason why the hours fall short. */
        result->met = best.providers <= category->rsc_providers_max ||
                      best.hours >= category->rsc_hundredths ||
                      best.hours_of_all < category->rsc_hundredths;
    }
}
