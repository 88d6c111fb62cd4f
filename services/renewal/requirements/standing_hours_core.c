/* Keeps a person's hours of training and of reflective supervision (RSC), and counts them for a renewal. An entry
 * (struct standing_activity) is stored once, and counted anew for each designation. standing_hours_for() finds the
 * term's first and last day, sets what the policy and any waivers require, and adds up the entries. An entry that
 * reaches beyond those days is divided by days. One that does not count in full gets a doubt, which says why. Hours are
 * in hundredths. */
#include "standing_rules.h"

#include "wf_hours.h"
#include "wf_renewal_rules.h"

#include <string.h>

/* Endorsed Reflective Supervisor, by the number of the protocol's Category. */
enum { ERS = 4 };

/* ---- keeping ---- */

struct standing_activity *standing_oldest_hours(struct standing *standing)
{
    struct standing_activity *first = standing->activities;
    FOR_EACH (one, activities, standing) {
        if (one->until < first->until ||
            (one->until == first->until && strcmp(one->id, first->id) < 0))
            first = one;
    }
    return first;
}

/* Drops what intake has archived, except an entry that an exception makes count.  The person's record has the same limit,
 * so a standing that is still full has an entry that the record has let go of. */
static void make_room(struct standing *standing, wf_date closed_before)
{
    for (int32_t i = standing->activity_count; i-- > 0;) {
        struct standing_activity *hours = &standing->activities[i];
        if (hours->until < closed_before &&
            !ANY(one, exceptions, standing, strcmp(standing_excepted_entry(one), hours->id) == 0))
            DROP(hours, activities, standing);
    }
    if (standing->activity_count == STANDING_ACTIVITIES_MAX) {
        struct standing_activity *first = standing_oldest_hours(standing);
        DROP(first, activities, standing);
    }
}

static void insert(struct standing *standing, const struct standing_activity *activity)
{
    struct standing_activity *activities = standing->activities;
    int32_t index = standing->activity_count++;
    while (index > 0 && (activities[index - 1].from > activity->from ||
                         (activities[index - 1].from == activity->from &&
                          strcmp(activities[index - 1].id, activity->id) > 0))) {
        activities[index] = activities[index - 1];
        index--;
    }
    activities[index] = *activity;
    standing_find_awaited(standing);
}

bool standing_has_same_figures(const struct standing_activity *a, const struct standing_activity *b)
{
    return a->topic == b->topic && a->training_hundredths == b->training_hundredths &&
           a->rsc_hundredths == b->rsc_hundredths && a->from == b->from && a->until == b->until &&
           a->peer == b->peer && a->reviewing == b->reviewing &&
           a->provider_named == b->provider_named;
}

/* Applies an edit as a withdrawal and a new entry in one step, so a renewal that still has its
 * hours stays complete. An exception for the entry ends if the figures change. */
static struct wf_verdict replace(struct standing_work *work, struct standing_activity *kept)
{
    struct standing *after = work->after;
    const struct standing_activity *activity = &work->event->hours.entry, was = *kept;
    DROP(kept, activities, after);
    insert(after, activity);
    for (int32_t i = after->exception_count; i-- > 0;) {
        if (strcmp(standing_excepted_entry(&after->exceptions[i]), was.id) == 0 &&
            !standing_has_same_figures(&was, activity))
            DROP(&after->exceptions[i], exceptions, after);
    }
    standing_audit_schedule_recount(work, &was);
    standing_audit_schedule_recount(work, activity);
    standing_recheck_last_renewal(work, STANDING_LOST_HOURS);
    standing_try(work);
    return wf_applied();
}

/* Marks an entry of hours as a coordinator's act if it has no sender and changes whether its provider is
 * unchecked. The coordinator answers on the provider's record, so the event itself names no one. */
void standing_follow_provider_answer(const struct standing *standing, struct standing_event *event)
{
    if (event->kind != STANDING_ON_ACTIVITY || event->fact_portal[0] != '\0')
        return;
    const struct standing_activity *kept = WITH_ID(activities, standing, event->hours.entry.id);
    if (kept == NULL || standing_is_unchecked(kept) == standing_is_unchecked(&event->hours.entry))
        return;
    event->is_by_staff = event->is_by_coordinator = true;
    event->is_undone = standing_is_unchecked(&event->hours.entry);
}

/* Stores a new entry, or updates a known one. Intake sends an entry again when it is edited, when it learns more
 * about the provider, and when a join finds its twin. */
struct wf_verdict standing_activity_keep(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing_activity *activity = &work->event->hours.entry;
    struct standing_activity *kept = WITH_ID(activities, after, activity->id);
    if (kept != NULL) {
        /* The coordinator's answer about a provider, and its Undo, are judged like an edit. */
        bool is_answer = standing_is_unchecked(kept) != standing_is_unchecked(activity);
        if (is_answer)
            standing_schedule_missing_letter(work);
        if (is_answer || (work->event->hours.replaces &&
                          (!standing_has_same_figures(kept, activity) ||
                           kept->provider_categories != activity->provider_categories)))
            return replace(work, kept);
        if (kept->provider_categories == activity->provider_categories &&
            memcmp(&kept->former, &activity->former, sizeof kept->former) == 0)
            return wf_ignored();
        kept->former = activity->former;
        standing_find_awaited(after);
        kept->provider_categories = activity->provider_categories;
        standing_try(work);
        return wf_applied();
    }
    make_room(after, work->event->hours.closed_before);
    insert(after, activity);
    standing_audit_schedule_recount(work, activity);
    standing_try(work);
    return wf_applied();
}

struct wf_verdict standing_activity_drop(struct standing_work *work)
{
    struct standing_activity *named = WITH_ID(activities, work->after, work->event->hours.entry.id);
    if (named == NULL)
        return wf_ignored();
    const struct standing_activity gone = *named;
    DROP(named, activities, work->after);
    standing_audit_schedule_recount(work, &gone);
    standing_recheck_last_renewal(work, STANDING_LOST_HOURS);
    standing_audit_undo_with_import(work);
    return wf_applied();
}

/* ---- dividing ---- */

/* The share of `hundredths` that falls on the entry's days through `day`. Each part of a divided
 * entry is the difference of two such sums, so the parts add up to the whole despite rounding. */
static int32_t sum_through(const struct standing_activity *activity, int32_t hundredths,
                           wf_date day)
{
    if (day < activity->from)
        return 0;
    if (day >= activity->until)
        return hundredths;
    return (int32_t)((int64_t)hundredths * (day - activity->from + 1) /
                     (activity->until - activity->from + 1));
}

/* The part of an entry that falls on the days from `first` through `last`.  It may have no hours. */
static struct standing_activity part_of(const struct standing_activity *whole, wf_date first,
                                        wf_date last)
{
    struct standing_activity part = *whole;
    part.from = whole->from > first ? whole->from : first;
    part.until = whole->until < last ? whole->until : last;
    part.training_hundredths = sum_through(whole, whole->training_hundredths, last) -
                               sum_through(whole, whole->training_hundredths, first - 1);
    part.rsc_hundredths = sum_through(whole, whole->rsc_hundredths, last) -
                          sum_through(whole, whole->rsc_hundredths, first - 1);
    return part;
}

/* ---- a year back, for reinstatements ---- */

static struct standing_activity part_of_a_year(const struct standing_work *work,
                                               const struct standing_activity *whole)
{
    return part_of(whole, standing_return_hours_from(work->after, work->today), work->today);
}

int32_t standing_training_of_a_year(const struct standing_work *work)
{
    struct wf_hours sum = {0};
    FOR_EACH (one, activities, work->after) {
        if (!one->reviewing)
            wf_hours_add(&sum, wf_hours_of(part_of_a_year(work, one).training_hundredths));
    }
    return (int32_t)wf_hours_total(sum);
}

bool standing_provider_of_a_year(const struct standing_work *work)
{
    return ANY(one, activities, work->after,
               one->provider_named && part_of_a_year(work, one).rsc_hundredths > 0);
}

/* ---- counting ---- */

struct counting {
    const struct wf_association *association;
    const struct standing *standing;
    const struct standing_designation *designation;
    const struct wf_edition *edition;
    struct standing_hours *hours;
    struct wf_hours training, dei, rsc_training, reviewing, rsc; /* counted so far */
    wf_date first_rsc, last_rsc; /* of what counts; 0: nothing yet */
};

/* The due date of the cycle for which an exception makes this entry count in full, preferably this one; 0: none. */
static wf_date excepted_for(const struct counting *counting,
                            const struct standing_activity *activity)
{
    wf_date due = 0;
    FOR_EACH (one, exceptions, counting->standing) {
        if (one->due != 0 && due != counting->designation->term.due &&
            strcmp(standing_excepted_entry(one), activity->id) == 0)
            due = one->due;
    }
    return due;
}

static void count_training(struct counting *counting, const struct standing_activity *activity,
                           int32_t index, bool is_excepted)
{
    struct standing_hours *hours = counting->hours;
    int32_t counted = activity->training_hundredths;
    if (activity->reviewing && !is_excepted) {
        int32_t left = counting->edition->reviewer_credit_hundredths -
                       (int32_t)wf_hours_total(counting->reviewing);
        counted = counted < left ? counted : left;
        wf_hours_add(&counting->reviewing, wf_hours_of(counted));
        if (counted < activity->training_hundredths)
            hours->doubts[index] = STANDING_DOUBT_CREDIT;
    }
    if (counted <= 0)
        return;
    hours->counted_training[index / 32] |= 1u << (index % 32);
    hours->training = (int32_t)wf_hours_count(&counting->training, counted);
    hours->counted[index] += counted;
    if (activity->topic == STANDING_TOPIC_DEI)
        hours->dei = (int32_t)wf_hours_count(&counting->dei, counted);
    if (activity->topic == STANDING_TOPIC_GIVING_RSC)
        hours->rsc_training = (int32_t)wf_hours_count(&counting->rsc_training, counted);
}

/* Peer hours need no provider.  Other hours need one who held a qualifying endorsement or was
 * vetted. */
static bool rsc_counts(const struct counting *counting, const struct standing_activity *activity)
{
    if (activity->peer)
        return counting->hours->needed.peer_counts;
    return wf_policy_provider_counts(
        counting->association, counting->designation->category, counting->designation->applied_on,
        activity->from, activity->provider_categories & ~(unsigned)WF_PROVIDER_UNCHECKED);
}

static void count_rsc(struct counting *counting, const struct standing_activity *activity,
                      int32_t index, bool is_excepted)
{
    if (activity->rsc_hundredths == 0)
        return;
    if (!is_excepted && !rsc_counts(counting, &counting->standing->activities[index])) {
        counting->hours->doubts[index] = activity->peer ? STANDING_DOUBT_PEER
                                         : standing_is_unchecked(activity)
                                             ? STANDING_DOUBT_UNCHECKED
                                             : STANDING_DOUBT_PROVIDER;
        return;
    }
    counting->hours->counted_rsc[index / 32] |= 1u << (index % 32);
    counting->hours->rsc = (int32_t)wf_hours_count(&counting->rsc, activity->rsc_hundredths);
    counting->hours->counted[index] += activity->rsc_hundredths;
    counting->first_rsc = (wf_date)wf_earlier(counting->first_rsc, activity->from);
    counting->last_rsc = standing_later(counting->last_rsc, activity->until);
}

static void waive(const struct counting *counting, const char *requirement, int32_t *needed)
{
    if (standing_waiver(counting->standing, counting->designation->term.due, requirement) != NULL)
        *needed = 0;
}

/* A form cannot tell "no" from no answer, so an Endorsed Reflective Supervisor always counts as providing
 * supervision. One who provides none needs an exception. */
bool standing_gives_rsc(const struct standing *standing, const struct standing_event *form)
{
    return (form != NULL ? form->form.gives_rsc : standing->gives_rsc) ||
           ANY(one, designations, standing,
               one->category == ERS && standing_is_open(one, one->term.due));
}

/* The hours required. If a renewal was due within a multi-year cycle, as after an import, only the
 * share for the remaining years is needed, and a partial year counts as one. */
static struct wf_renewal_hours required(const struct counting *counting, bool gives_rsc)
{
    const struct standing_designation *one = counting->designation;
    wf_date last = one->term.hours_from - 1, from = wf_date_add_months(last, -12) + 2;
    if (from > one->endorsed_on &&
        wf_policy_edition(counting->association, last)->renewal == WF_RENEWAL_FIXED)
        return wf_policy_renewal_share(counting->edition, one->category, gives_rsc,
                                       one->endorsed_on, from, one->term.due);
    return wf_policy_renewal_hours(counting->edition, one->category, gives_rsc, one->endorsed_on,
                                   one->term.due);
}

/* Sets the required hours.  They are zero if waived, or if a first renewal is exempt. */
static void set_needed_hours(struct counting *counting, bool gives_rsc)
{
    const struct standing_designation *one = counting->designation;
    struct standing_hours *hours = counting->hours;
    hours->needed = required(counting, gives_rsc);
    wf_policy_exempt_hours(&hours->needed, standing_first_exemptions(one, counting->edition));
    if (hours->needed.rsc > 0)
        hours->rsc_months_needed =
            counting->edition->categories[one->category].renewal_rsc_months_min;
    waive(counting, "training", &hours->needed.training);
    waive(counting, "training-diversity", &hours->needed.dei);
    waive(counting, "training-giving-rsc", &hours->needed.rsc_training);
    waive(counting, "rsc", &hours->needed.rsc);
    waive(counting, "rsc-months", &hours->rsc_months_needed);
}

static enum standing_reason first_lack(const struct standing_hours *hours)
{
    if (hours->training < hours->needed.training)
        return STANDING_BECAUSE_TRAINING_SHORT;
    if (hours->dei < hours->needed.dei)
        return STANDING_BECAUSE_DEI_SHORT;
    if (hours->rsc_training < hours->needed.rsc_training)
        return STANDING_BECAUSE_RSC_TRAINING_SHORT;
    if (hours->rsc < hours->needed.rsc)
        return STANDING_BECAUSE_RSC_SHORT;
    if (hours->rsc_months < hours->rsc_months_needed)
        return STANDING_BECAUSE_RSC_SPREAD;
    return STANDING_BECAUSE_NONE;
}

/* The day by which an entry must end, or 0.  Hours count until the renewal is complete.  That needs a limit only if
 * they were attested, so that later hours do not settle the audit of what was claimed. */
static wf_date closed_on(const struct counting *counting)
{
    const struct standing_designation *one = counting->designation;
    if (one->term.renewal_on == 0)
        return 0;
    if (one->overdue && !one->takes_later_hours)
        return one->term.renewal_on;
    return one->term.due == one->last.due && counting->edition->renewal_attested
               ? standing_later(one->term.renewal_on, one->last_done_on)
               : 0;
}

/* Why an entry does not count in full because of its dates, or NONE. `part` is what falls within the period. */
static enum standing_doubt day_doubt(const struct counting *counting,
                                     const struct standing_activity *whole,
                                     const struct standing_activity *part)
{
    bool is_divided = part->from != whole->from || part->until != whole->until;
    if (is_divided && part->from > part->until)
        return part->from > whole->from ? STANDING_DOUBT_BEFORE : STANDING_DOUBT_AFTER;
    if (is_divided && excepted_for(counting, whole) != 0)
        return STANDING_DOUBT_ELSEWHERE;
    if (closed_on(counting) != 0 && part->until > closed_on(counting))
        return STANDING_DOUBT_AFTER_FORM;
    return is_divided ? STANDING_DOUBT_DIVIDED : STANDING_DOUBT_NONE;
}

static void count_entry(struct counting *counting, int32_t index)
{
    const struct standing_term *term = &counting->designation->term;
    const struct standing_activity *whole = &counting->standing->activities[index];
    bool is_excepted = term->due != 0 && excepted_for(counting, whole) == term->due;
    struct standing_activity part =
        is_excepted ? *whole : part_of(whole, counting->hours->first, counting->hours->last);
    enum standing_doubt doubt =
        is_excepted ? STANDING_DOUBT_NONE : day_doubt(counting, whole, &part);
    counting->hours->doubts[index] = (uint8_t)doubt;
    if (doubt != STANDING_DOUBT_NONE && doubt != STANDING_DOUBT_DIVIDED)
        return;
    counting->hours->is_entered |=
        part.until == whole->until && (term->renewal_on == 0 || part.until <= term->renewal_on);
    count_training(counting, &part, index, is_excepted);
    count_rsc(counting, &part, index, is_excepted);
}

static struct standing_hours count_days(const struct standing_policy *policy,
                                        const struct standing *standing,
                                        const struct standing_designation *one, bool gives_rsc,
                                        wf_date first, wf_date last)
{
    struct standing_hours hours = {.first = first, .last = last};
    struct counting counting = {.standing = standing, .designation = one, .hours = &hours};
    counting.association = wf_policy_association(policy->book, standing->association);
    if (counting.association == NULL)
        return hours;
    counting.edition = standing_edition(counting.association, one->term.due);
    set_needed_hours(&counting, gives_rsc);
    for (int32_t i = 0; i < standing->activity_count; i++)
        count_entry(&counting, i);
    if (counting.first_rsc != 0)
        hours.rsc_months = wf_date_months_between(counting.first_rsc, counting.last_rsc + 1);
    hours.lacks = first_lack(&hours);
    return hours;
}

/* The first day whose hours count for this term. If the last renewal was extended, it takes hours
 * from the extension only until it has enough, and this term gets the rest. */
static wf_date first_day(const struct standing_policy *policy, const struct standing *standing,
                         const struct standing_designation *one)
{
    wf_date due = one->last.due, last_used_day = one->last_hours_until;
    if (last_used_day == 0 || one->term.hours_from != due + 1)
        return one->term.hours_from;
    struct standing_designation was = *one;
    was.term = one->last;
    /* Find the earliest day by which the last renewal had enough hours. The candidates are its
     * due date (`i` is -1) and the last day of each entry. */
    for (int32_t i = -1; i < standing->activity_count; i++) {
        wf_date day = i < 0 ? due : standing->activities[i].until;
        if (day >= due && day < last_used_day &&
            count_days(policy, standing, &was, was.term.gives_rsc, was.term.hours_from, day)
                    .lacks == STANDING_BECAUSE_NONE)
            last_used_day = day;
    }
    return last_used_day + 1;
}

struct standing_hours standing_hours_for(const struct standing_policy *policy,
                                         const struct standing *standing,
                                         const struct standing_designation *one, bool gives_rsc)
{
    /* Hours count through the due date or its extension. */
    wf_date last = standing_dates_of(standing, one->term.due).held_until;
    return count_days(policy, standing, one, gives_rsc, first_day(policy, standing, one), last);
}

struct standing_hours standing_hours_of(const struct standing_policy *policy,
                                        const struct standing *standing, int32_t designation,
                                        bool gives_rsc)
{
    return standing_hours_for(policy, standing, &standing->designations[designation], gives_rsc);
}
