/* Judges an applicant's education and work: a degree, months of practice, families served, and months of leadership
 * or of providing supervision.  judge_background(), at the end, adds those that the category asks for.  Months are
 * counted by walking the work entries in order of time and merging those that overlap, so two jobs at once count
 * once.  An entry's `level` is the degree for education, and the kind (WORK_IS_...) for work. */
#include "requirements_rules.h"

/* ---- education ---- */

static bool is_degree(const struct judging *judging, const struct application_entry *entry)
{
    return judging_takes(judging, entry, ENTRY_EDUCATION) && entry->level < EDUCATION_LEVELS &&
           ((judging_category(judging)->education_levels >> entry->level & 1) ||
            judging_excepts(judging, entry));
}

wf_date judging_degree(const struct judging *judging)
{
    wf_date first = WF_NO_DATE;
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (is_degree(judging, entry) && (first == WF_NO_DATE || entry->until < first))
            first = entry->until;
    }
    return first;
}

static void count_degrees(const struct judging *judging, struct requirement_result *result)
{
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        if (is_degree(judging, &judging->state->entries[i]))
            judging_count(result, i);
    }
}

/* ---- time in work ---- */

/* Which work counts: by its kinds (bits), from a day on. */
struct work_wanted {
    uint32_t kinds;
    wf_date since;  /* WF_NO_DATE: any time */
    bool needs_pay; /* of practice */
};

enum { PRACTICE = 1 << WORK_IS_PRACTICE, INTERNSHIP = 1 << WORK_IS_INTERNSHIP };
enum { VOLUNTEER = 1 << WORK_IS_VOLUNTEER };

static wf_date begin_of(const struct judging *judging, const struct application_entry *entry,
                        const struct work_wanted *wanted)
{
    return entry->from < wanted->since && !judging_excepts(judging, entry) ? wanted->since
                                                                           : entry->from;
}

static wf_date end_of(const struct application_entry *entry, wf_date on)
{
    return entry->until == WF_NO_DATE || entry->until > on ? on : entry->until;
}

static bool is_supervised(const struct judging *judging, const struct application_entry *entry)
{
    struct application_asked asked = {.person = entry->provider,
                                      .categories =
                                          judging_category(judging)->internship_supervisors,
                                      .from = entry->from,
                                      .until = end_of(entry, judging->rules->on)};
    return entry->provider[0] && !application_is_own_provider(judging->state, entry->provider) &&
           application_was_endorsed(judging->state, &asked);
}

/* Whether the entry is work of a wanted kind.  An entry with an exception counts as practice and as its own kind,
 * without the checks of supervision and pay.  A level above 31 would not fit the bits of `kinds`. */
static bool counts_as_work(const struct judging *judging, const struct application_entry *entry,
                           const struct work_wanted *wanted)
{
    if (entry->kind != ENTRY_WORK || entry->withdrawn || entry->level < 0 || entry->level > 31)
        return false;
    if (judging_excepts(judging, entry))
        return wanted->kinds & (PRACTICE | 1u << entry->level);
    if (!(wanted->kinds >> entry->level & 1))
        return false;
    if (entry->level == WORK_IS_INTERNSHIP)
        return is_supervised(judging, entry);
    return entry->level != WORK_IS_PRACTICE || entry->paid || !wanted->needs_pay;
}

/* Orders work entries by start date; on a tie, the longer one comes first. */
static bool begins_before(const struct judging *judging, const struct work_wanted *wanted,
                          int32_t index, int32_t other)
{
    const struct application_entry *a = &judging->state->entries[index];
    const struct application_entry *b = &judging->state->entries[other];
    wf_date on = judging->rules->on;
    if (begin_of(judging, a, wanted) != begin_of(judging, b, wanted))
        return begin_of(judging, a, wanted) < begin_of(judging, b, wanted);
    return end_of(a, on) > end_of(b, on);
}

/* The earliest-starting work entry that ends after `after`, or -1.  Walking in time merges periods without
 * sorting. */
static int32_t next_work(const struct judging *judging, const struct work_wanted *wanted,
                         wf_date after)
{
    wf_date on = judging->rules->on;
    int32_t first = -1;
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (!counts_as_work(judging, entry, wanted) || end_of(entry, on) <= after ||
            begin_of(judging, entry, wanted) > end_of(entry, on))
            continue;
        if (first < 0 || begins_before(judging, wanted, i, first))
            first = i;
    }
    return first;
}

/* Whole months of the work, overlapping periods once; `result` may be NULL. */
static int32_t months_of(const struct judging *judging, const struct work_wanted *wanted,
                         struct requirement_result *result)
{
    int32_t months = 0;
    wf_date begun = 0;
    wf_date reached = WF_NO_DATE; /* last day counted so far */
    bool open = false;
    for (int32_t i = next_work(judging, wanted, reached); i >= 0;
         i = next_work(judging, wanted, reached)) {
        const struct application_entry *entry = &judging->state->entries[i];
        wf_date from = begin_of(judging, entry, wanted);
        if (open && from > reached + 1) {
            months += wf_date_months_between(begun, reached + 1);
            open = false;
        }
        if (!open)
            begun = from;
        open = true;
        reached = end_of(entry, judging->rules->on);
        if (result)
            judging_count(result, i);
    }
    if (open)
        months += wf_date_months_between(begun, reached + 1);
    return months;
}

/* The first day on which work counts.  If it must follow a degree and there is none, no work counts. */
static wf_date work_since(const struct judging *judging)
{
    if (!judging_category(judging)->work_after_degree)
        return WF_NO_DATE;
    wf_date degree = judging_degree(judging);
    return degree == WF_NO_DATE ? INT32_MAX : degree;
}

/* Months of practice, including volunteer work and internships as far as the category allows. */
static int32_t practice_months(const struct judging *judging, struct requirement_result *result)
{
    const struct wf_category_policy *category = judging_category(judging);
    int32_t max_interned = category->internship_months;
    struct work_wanted wanted = {
        .kinds = PRACTICE, .since = work_since(judging), .needs_pay = true};
    struct work_wanted interned = {.kinds = INTERNSHIP, .since = WF_NO_DATE};
    if (category->volunteer_work)
        wanted.kinds |= VOLUNTEER;
    if (max_interned == 0)
        return months_of(judging, &wanted, result);
    /* Internships add at most `max_interned` months, and time that overlaps practice counts once. */
    int32_t practice = months_of(judging, &wanted, NULL);
    int32_t internship = months_of(judging, &interned, NULL);
    wanted.kinds |= INTERNSHIP;
    int32_t whole = months_of(judging, &wanted, result);
    int32_t max = practice + (internship < max_interned ? internship : max_interned);
    return whole < max ? whole : max;
}

static enum requirement_doubt_id doubt_work(const struct judging *judging,
                                            const struct application_entry *entry)
{
    const struct wf_category_policy *category = judging_category(judging);
    if (judging_excepts(judging, entry))
        return REQUIREMENT_DOUBT_NONE;
    if (entry->level == WORK_IS_VOLUNTEER && !category->volunteer_work)
        return REQUIREMENT_DOUBT_VOLUNTEER;
    if (entry->level == WORK_IS_INTERNSHIP &&
        (category->internship_months == 0 || !is_supervised(judging, entry)))
        return REQUIREMENT_DOUBT_INTERNSHIP;
    if (entry->level == WORK_IS_PRACTICE && !entry->paid)
        return REQUIREMENT_DOUBT_UNPAID;
    if (end_of(entry, judging->rules->on) < work_since(judging))
        return REQUIREMENT_DOUBT_WORK_BEFORE_DEGREE;
    return REQUIREMENT_DOUBT_NONE;
}

static void doubt_all_work(struct judging *judging)
{
    judging->list->takes_internships = judging_category(judging)->internship_months > 0;
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (entry->kind != ENTRY_WORK || entry->withdrawn)
            continue;
        enum requirement_doubt_id why = doubt_work(judging, entry);
        if (why != REQUIREMENT_DOUBT_NONE)
            judging_doubt(judging, REQUIREMENT_OF_ENTRIES, i, why, NULL);
    }
}

/* ---- what is asked for ---- */

static void judge_either(struct judging *judging)
{
    const struct wf_category_policy *category = judging_category(judging);
    struct requirement_result *result = judging_add(judging, REQUIREMENT_EDUCATION_OR_WORK, 1, 0);
    count_degrees(judging, result);
    result->have = result->items;
    int32_t months = practice_months(judging, result);
    result->have += category->work_months > 0 && months >= category->work_months;
    result->met = result->have >= 1;
}

static void judge_education(struct judging *judging)
{
    if (!judging_category(judging)->education_levels)
        return;
    struct requirement_result *result = judging_add(judging, REQUIREMENT_EDUCATION, 1, 0);
    count_degrees(judging, result);
    result->have = result->items;
    result->met = result->have >= 1;
}

static void judge_practice(struct judging *judging)
{
    int32_t needed = judging_category(judging)->work_months;
    if (needed <= 0)
        return;
    struct requirement_result *result = judging_add(judging, REQUIREMENT_WORK, needed, 0);
    result->have = practice_months(judging, result);
    result->met = result->have >= needed;
}

static void judge_kind(struct judging *judging, enum requirement_id id, int32_t kind,
                       int32_t needed)
{
    struct work_wanted wanted = {.kinds = 1u << kind, .since = work_since(judging)};
    if (needed <= 0)
        return;
    struct requirement_result *result = judging_add(judging, id, needed, 0);
    result->have = months_of(judging, &wanted, result);
    result->met = result->have >= needed;
}

static void judge_families(struct judging *judging)
{
    const struct wf_category_policy *category = judging_category(judging);
    struct work_wanted wanted = {.kinds = PRACTICE | VOLUNTEER | INTERNSHIP, .since = WF_NO_DATE};
    if (category->families <= 0)
        return;
    struct requirement_result *result =
        judging_add(judging, REQUIREMENT_FAMILIES, category->families, 0);
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (!counts_as_work(judging, entry, &wanted) || entry->families <= 0 ||
            entry->from > judging->rules->on)
            continue;
        result->have += entry->families;
        judging_count(result, i);
    }
    result->met = result->have >= result->needed;
}

void judge_background(struct judging *judging)
{
    const struct wf_category_policy *category = judging_category(judging);
    if (category->education_or_work) {
        judge_either(judging);
    } else {
        judge_education(judging);
        judge_practice(judging);
    }
    judge_families(judging);
    judge_kind(judging, REQUIREMENT_RSC_GIVEN, WORK_IS_GIVING_RSC, category->rsc_given_months);
    judge_kind(judging, REQUIREMENT_LEADERSHIP, WORK_IS_LEADERSHIP, category->leadership_months);
    doubt_all_work(judging);
}
