/* A standing in words: lists of what is missing, and the story.  No names: the courier adds those. */
#include "standing_rules.h"
#include "standing_service.h"

#include "wf_category_names.h"
#include "wf_ethics.h"
#include "wf_language.h"
#include "wf_locale.h"
#include "wf_say.h"

#include <string.h>

#include "standing_letter_texts.def"
#include "standing_texts.def"

/* A standing stores a missing date as 0. */
#define day_at(at, date) wf_day((at)->association->locale, (date) != 0 ? (date) : WF_NO_DATE)

/* ---- lists ---- */

static struct wf_buffer *item(struct standing_items *items)
{
    WF_ASSERT(items->count < STANDING_ITEMS_MAX);
    return &items->rows[items->count++];
}

static const char *in(const struct standing_items *items, const char *english)
{
    return wf_in(items->language, english);
}

void standing_items_say(struct standing_items *items, struct wf_buffer *sentence,
                        struct wf_buffer *lines)
{
    const char *parts[STANDING_ITEMS_MAX] = {NULL};
    for (size_t i = 0; i < items->count; i++) {
        parts[i] = wf_buffer_string(&items->rows[i]);
        if (lines != NULL)
            wf_buffer_format(lines, "%s- %s", i > 0 ? "\n" : "", parts[i]);
    }
    wf_say_list(sentence, parts, items->count);
    while (items->count > 0)
        wf_buffer_fini(&items->rows[--items->count]);
}

/* An association's own name for a category has no abbreviation. */
struct standing_items standing_category_items(const struct standing_case *at, uint16_t designations)
{
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    struct standing_items items = {0};
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        const struct standing_designation *one = &at->standing->designations[i];
        if ((designations >> i & 1) == 0)
            continue;
        const char *name = wf_category_title(edition, one->category, one->age_line);
        if (strcmp(name, wf_category_name(one->category, one->age_line)) == 0)
            wf_say(item(&items), TEXT_CATEGORY, {"name", name},
                   {"abbreviation", wf_category_short(one->category, one->age_line)});
        else
            wf_buffer_text(item(&items), name);
    }
    return items;
}

/* ---- what is missing ---- */

/* Hours and fees serve all designations at once, so the largest gap is what is missing.  NULL: no gap. */
static const Endorse__V1__JudgedRule *gap_of(const Endorse__V1__Judgement *judgement,
                                             enum standing_need need)
{
    const Endorse__V1__JudgedRule *gap = NULL;
    for (size_t i = 0; i < judgement->n_rules; i++) {
        const Endorse__V1__JudgedRule *rule = judgement->rules[i];
        if (standing_need_of(rule) == need &&
            wf_judged_short(rule) > (gap != NULL ? wf_judged_short(gap) : 0))
            gap = rule;
    }
    return gap;
}

static void list_text(struct standing_items *items, bool is_missing, const char *text)
{
    if (is_missing)
        wf_buffer_text(item(items), in(items, text));
}

static void list_day(struct standing_items *items, const struct standing_case *at, const char *text,
                     wf_date date)
{
    const char *locale = items->language != NULL
                             ? wf_language_locale(items->language, at->association, NULL)
                             : at->association->locale;
    wf_say(item(items), in(items, text), {"date", wf_day(locale, date)});
}

static void list_hours(struct standing_items *items, const Endorse__V1__JudgedRule *gap,
                       const char *subject)
{
    if (gap == NULL)
        return;
    if (gap->have == 0)
        wf_say(item(items), in(items, TEXT_ALL_HOURS),
               {"hours", wf_hundredths(gap->needed, in(items, TEXT_HOUR), in(items, TEXT_HOURS))},
               {"subject", in(items, subject)});
    else
        wf_say(item(items), in(items, TEXT_SOME_HOURS),
               {"hours", wf_hundredths(wf_judged_short(gap), in(items, TEXT_MORE_HOUR),
                                       in(items, TEXT_MORE_HOURS))},
               {"subject", in(items, subject)}, {"have", wf_hundredths(gap->have, "", "")},
               {"needed", wf_hundredths(gap->needed, "", "")});
}

static void list_renewal_hours(struct standing_items *items,
                               const Endorse__V1__Judgement *judgement)
{
    const Endorse__V1__JudgedRule *months = gap_of(judgement, STANDING_NEED_RSC_MONTHS);
    list_hours(items, gap_of(judgement, STANDING_NEED_TRAINING), TEXT_TRAINING);
    list_hours(items, gap_of(judgement, STANDING_NEED_DEI), TEXT_DEI);
    list_hours(items, gap_of(judgement, STANDING_NEED_RSC_TRAINING), TEXT_RSC_TRAINING);
    list_hours(items, gap_of(judgement, STANDING_NEED_RSC), TEXT_RSC);
    if (months != NULL)
        wf_say(
            item(items), in(items, TEXT_RSC_MONTHS),
            {"months", wf_counted(months->needed, in(items, TEXT_MONTH), in(items, TEXT_MONTHS))});
}

/* Hours that end after a form count only with a new one.  The person has them all the same, so the gaps are those
 * that a new form would leave. */
static void list_entered_hours(struct standing_items *items, const struct standing_case *at,
                               const struct standing_mail *about)
{
    struct standing again = *at->standing;
    struct standing_case then = *at;
    wf_date form_on = 0, new_on = at->today < about->until ? at->today : about->until;
    then.standing = &again;
    for (int32_t i = 0; i < again.designation_count; i++) {
        struct standing_term *term = &again.designations[i].term;
        if ((about->designations >> i & 1) == 0 ||
            standing_form_of(at->policy, at->standing, i) != STANDING_FORM_SHORT ||
            term->renewal_on >= standing_held_until(at->standing, i))
            continue;
        form_on = form_on == 0 || term->renewal_on < form_on ? term->renewal_on : form_on;
        term->renewal_on = new_on > term->renewal_on ? new_on : term->renewal_on;
    }
    Endorse__V1__Judgement *judgement = standing_judge_cycle(&then, about);
    list_renewal_hours(items, judgement);
    wf_judgement_free(judgement);
    if (form_on != 0)
        list_day(items, at, TEXT_FORM_AGAIN, form_on);
}

/* Where the form attests the hours, they are not entered, so they are no items of their own. */
static void list_form(struct standing_items *items, const struct standing_case *at,
                      const struct standing_mail *about, const Endorse__V1__Judgement *judgement)
{
    struct standing_items parts = {.language = items->language};
    struct wf_buffer words = {0}, categories = {0};
    unsigned lacking = 0;
    int64_t fee = 0;
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        if (standing_missing(at->policy, at->standing, i, at->today, &fee) & WF_NEED_SUBMISSION)
            lacking |= about->designations & 1u << i;
    }
    if (standing_edition(at->association, about->cycle_due)->renewal_attested)
        list_renewal_hours(&parts, judgement);
    standing_items_say(&parts, &words, NULL);
    const char *text = words.length > 0 ? TEXT_FORM_ATTESTING : TEXT_FORM;
    if (lacking != 0 && lacking != about->designations) {
        struct standing_items some = standing_category_items(at, (uint16_t)lacking);
        standing_items_say(&some, &categories, NULL);
        text = words.length > 0 ? TEXT_FORM_FOR_ATTESTING : TEXT_FORM_FOR;
    }
    wf_say(item(items), in(items, text), {"hours", wf_buffer_string(&words)},
           {"categories", wf_buffer_string(&categories)});
    wf_buffer_fini(&words);
    wf_buffer_fini(&categories);
}

static void list_fee(struct standing_items *items, const struct standing_case *at,
                     const struct wf_edition *edition, const Endorse__V1__JudgedRule *gap,
                     const char *text)
{
    items->has_fee |= gap != NULL;
    if (gap != NULL)
        wf_say(
            item(items), in(items, gap->have > 0 ? TEXT_FEE_REST : text),
            {"amount", wf_money(at->association->locale, edition->currency, wf_judged_short(gap))});
}

/* The person is not asked for a signature while one of theirs waits for the coordinator. */
static void list_ethics(struct standing_items *items, const struct standing_case *at,
                        const Endorse__V1__Judgement *judgement, wf_date due)
{
    enum standing_doubted_state state = standing_cycle_of(at->standing, due)->doubted.state;
    list_text(items, gap_of(judgement, STANDING_NEED_ETHICS) && state != STANDING_DOUBTED_WAITS,
              state == STANDING_DOUBTED_REFUSED ? TEXT_ETHICS_REFUSED : TEXT_ETHICS);
}

/* After the due date, membership must reach the date of the form, which may not exist yet. */
static void list_membership(struct standing_items *items, const struct standing_case *at,
                            const struct standing_mail *about, bool is_missing)
{
    wf_date due = about->cycle_due, deadline = at->today > due ? about->until : about->due;
    wf_date member_until = at->standing->member_until;
    bool lacks_form = (about->missing & WF_NEED_SUBMISSION) != 0;
    bool is_undated = lacks_form && at->today > due;
    /* Once the last day is over, a form that still comes is an old one, and can be from before the due date. */
    if (lacks_form && at->today > about->until && about->until != 0) {
        if (is_missing && member_until < due)
            list_day(items, at, TEXT_MEMBERSHIP, due);
        return;
    }
    if (is_missing)
        list_day(items, at, is_undated ? TEXT_MEMBERSHIP_NOW : TEXT_MEMBERSHIP,
                 about->member_through);
    if (lacks_form && deadline > due && !(is_missing && is_undated) &&
        (standing_needs_by(at->policy, at->standing, due, deadline).missing & WF_NEED_MEMBERSHIP) !=
            0)
        list_day(items, at, TEXT_MEMBERSHIP_FOR_FORM, is_missing ? due : member_until);
}

/* A judgement shows the form and the hours even where they are not required, so the core's `missing` says
 * whether to ask for them. */
struct standing_items standing_renewal_items(const struct standing_case *at,
                                             const struct standing_mail *about,
                                             const char *language)
{
    const struct wf_edition *edition = standing_edition(at->association, about->cycle_due);
    struct standing_work view = standing_view(at->policy, at->standing, at->today);
    bool costs_more =
        standing_is_late(&view, about->cycle_due) && standing_late_fee(&view, about->cycle_due) > 0;
    Endorse__V1__Judgement *judgement = standing_judge_cycle(at, about);
    struct standing_items items = {.language = language};
    if ((about->missing & WF_NEED_SUBMISSION) != 0)
        list_form(&items, at, about, judgement);
    if (!edition->renewal_attested &&
        (about->missing & (WF_NEED_SUBMISSION | WF_NEED_TRAINING | WF_NEED_RSC)) != 0)
        list_entered_hours(&items, at, about);
    list_ethics(&items, at, judgement, about->cycle_due);
    list_text(&items, gap_of(judgement, STANDING_NEED_NO_SANCTION), TEXT_NO_SANCTION);
    list_text(&items, gap_of(judgement, STANDING_NEED_AUDIT), TEXT_AUDIT);
    list_fee(&items, at, edition, gap_of(judgement, STANDING_NEED_FEE),
             costs_more ? TEXT_FEE_LATE : TEXT_FEE);
    list_membership(&items, at, about, gap_of(judgement, STANDING_NEED_MEMBERSHIP) != NULL);
    wf_judgement_free(judgement);
    return items;
}

/* A request cannot bring back one endorsement while another is active. */
bool standing_returns_by_application(const struct standing_case *at)
{
    return at->standing->cycle.due != 0 ||
           standing_return_needs(at->policy, at->standing, at->today).is_by_application;
}

/* Bits of the designations that need a reinstatement, and for which one can or cannot apply today. */
static unsigned returning(const struct standing_case *at, bool is_offered)
{
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    unsigned bits = 0;
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        const struct standing_designation *one = &at->standing->designations[i];
        if ((one->status == STANDING_IS_LAPSED || one->status == STANDING_IS_SANCTIONED) &&
            wf_policy_offers(edition, one->category, one->age_line) == is_offered)
            bits |= 1u << i;
    }
    return bits;
}

bool standing_cannot_apply(const struct standing_case *at)
{
    return standing_returns_by_application(at) && returning(at, false) != 0 &&
           returning(at, true) == 0;
}

static void list_not_offered(struct standing_items *items, const struct standing_case *at,
                             unsigned designations)
{
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    struct wf_buffer names = {0};
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        const struct standing_designation *one = &at->standing->designations[i];
        if ((designations >> i & 1) != 0)
            wf_buffer_format(&names, "%s%s", *wf_buffer_string(&names) != 0 ? "; " : "",
                             wf_category_title(edition, one->category, one->age_line));
    }
    if (designations != 0)
        wf_say(item(items), in(items, TEXT_RETURN_NOT_OFFERED),
               {"categories", wf_buffer_string(&names)});
    wf_buffer_fini(&names);
}

/* Each application has the fee of its own category.  What was paid here is not for one of them in particular. */
static void list_application_fees(struct standing_items *items, const struct standing_case *at,
                                  const struct wf_edition *edition)
{
    const char *locale = at->association->locale;
    struct wf_buffer each = {0};
    struct standing alone = *at->standing;
    int64_t paid = standing_return_paid(at->standing), sum = 0;
    alone.designation_count = 1;
    alone.payment_count = 0;
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        const struct standing_designation *one = &at->standing->designations[i];
        if ((returning(at, true) >> i & 1) == 0)
            continue;
        alone.designations[0] = *one;
        int64_t fee = standing_return_needs(at->policy, &alone, at->today).fee_missing_minor;
        wf_buffer_format(&each, "%s%s: %s", *wf_buffer_string(&each) != 0 ? "; " : "",
                         wf_category_title(edition, one->category, one->age_line),
                         wf_money(locale, edition->currency, fee));
        sum += fee;
    }
    items->has_fee |= sum > paid;
    if (sum > paid)
        wf_say(item(items), in(items, paid > 0 ? TEXT_FEE_REST : TEXT_RETURN_FEES),
               {"amount", wf_money(locale, edition->currency, sum - paid)},
               {"fees", wf_buffer_string(&each)});
    wf_buffer_fini(&each);
}

/* An application has hours and waivers of its own, but the standing decides about the statement on sanctions.  A fee
 * that was paid here is for staff to move, so it is not asked for again. */
static struct standing_return return_needs_on(const struct standing_case *at, wf_date day)
{
    if (!standing_returns_by_application(at))
        return standing_return_needs(at->policy, at->standing, day);
    struct standing bare = *at->standing;
    bare.activity_count = bare.exception_count = 0;
    struct standing_return needs = standing_return_needs(at->policy, &bare, day);
    needs.is_by_application = true;
    if (!standing_owes_statement(at->policy, at->standing, day))
        needs.missing &= (uint16_t)~WF_NEED_NO_SANCTION;
    return needs;
}

/* Membership must reach the day on which the return is complete. */
static void list_return_membership(struct standing_items *items, const struct standing_case *at,
                                   const struct standing_return *needs)
{
    enum { USUAL_DAYS = 90 }; /* for a return that has no deadline */
    wf_date until = at->standing->leave_until;
    if ((needs->missing & WF_NEED_MEMBERSHIP) != 0)
        list_text(items, true, TEXT_MEMBERSHIP_NOW);
    else if (at->standing->member_until >= at->today &&
             (return_needs_on(at, until != 0 ? until : at->today + USUAL_DAYS).missing &
              WF_NEED_MEMBERSHIP) != 0)
        list_day(items, at, TEXT_MEMBERSHIP_FOR_RETURN, at->standing->member_until);
}

/* A return costs what it did on the day it began, and people keep these letters for months. */
static void list_fee_change(struct standing_items *items, const struct standing_case *at,
                            int64_t owed)
{
    const struct wf_fees *fees = &at->association->fees;
    for (int32_t i = 0; at->standing->return_on == 0 && i < fees->count; i++) {
        wf_date from = fees->changes[i].from, until = at->standing->leave_until;
        if (from > at->today && (until == 0 || from <= until) &&
            return_needs_on(at, from).fee_missing_minor != owed) {
            list_day(items, at, TEXT_FEES_CHANGE, from);
            return;
        }
    }
}

/* An application has signatures of its own, whatever the standing has on record. */
struct standing_items standing_return_items(const struct standing_case *at, const char *language)
{
    struct standing_return needs = return_needs_on(at, at->today);
    const struct wf_edition *edition = needs.edition;
    struct standing_items items = {.language = language};
    unsigned closed = needs.is_by_application ? returning(at, false) : 0;
    bool are_several = needs.is_by_application && __builtin_popcount(returning(at, true)) > 1;
    if (standing_cannot_apply(at)) {
        list_not_offered(&items, at, closed);
        return items;
    }
    if (at->standing->return_on == 0) {
        const char *application = are_several ? TEXT_RETURN_APPLICATIONS : TEXT_RETURN_APPLICATION;
        list_text(&items, true, needs.is_by_application ? application : TEXT_RETURN_REQUEST);
    }
    if (needs.is_by_application) {
        list_text(&items, edition->reinstate_ratings > 0,
                  wf_counted(edition->reinstate_ratings, in(&items, TEXT_RATING),
                             in(&items, TEXT_RATINGS)));
        list_text(&items, edition->reinstate_review, TEXT_RETURN_REVIEW);
        list_text(&items, edition->reinstate_exam, TEXT_RETURN_EXAM);
    }
    Endorse__V1__Judgement *judgement = standing_judge_return(at, &needs);
    list_hours(&items, gap_of(judgement, STANDING_NEED_TRAINING), TEXT_RETURN_TRAINING);
    list_text(&items, gap_of(judgement, STANDING_NEED_RSC), TEXT_RETURN_PROVIDER);
    if (needs.is_by_application) {
        list_text(&items, edition->code_of_ethics, TEXT_ETHICS);
        list_text(&items, edition->agreement, TEXT_RETURN_AGREEMENT);
    } else {
        list_ethics(&items, at, judgement, 0);
    }
    list_text(&items, gap_of(judgement, STANDING_NEED_NO_SANCTION), TEXT_NO_SANCTION);
    if (are_several || closed != 0)
        list_application_fees(&items, at, edition);
    else
        list_fee(&items, at, edition, gap_of(judgement, STANDING_NEED_FEE), TEXT_RETURN_FEE);
    list_fee_change(&items, at, needs.fee_missing_minor);
    list_return_membership(&items, at, &needs);
    list_not_offered(&items, at, closed);
    wf_judgement_free(judgement);
    return items;
}

/* ---- the story ---- */

const char *standing_locale(const void *policy, const void *state)
{
    const struct wf_association *association = standing_case_at(policy, state, 0).association;
    return association != NULL ? association->locale : "en-US";
}

void standing_say_event(const void *event, const char *locale, struct wf_buffer *out)
{
    standing_say_event_in(NULL, event, locale, out);
}

void standing_say_event_in(const struct wf_edition *edition, const struct standing_event *what,
                           const char *locale, struct wf_buffer *out)
{
    static const char *const texts[STANDING_EVENT_COUNT] = {
#define WF_CELLS(name, ...) TEXT_ON_##name,
#include "standing_cells.def"
#undef WF_CELLS
    };
    static const char *const endings[] = {TEXT_RESIGNATION, TEXT_DEATH, TEXT_RESIGNATION,
                                          TEXT_RETIREMENT, TEXT_MOVE};
    wf_say(out,
           what->change == STANDING_CHANGE_LIFT                        ? TEXT_LIFT_WITHDRAWN
           : what->change == STANDING_CHANGE_LEAVE                     ? TEXT_LEAVE_WITHDRAWN
           : what->change == STANDING_CHANGE_RETIREMENT                ? TEXT_RETIREMENT_WITHDRAWN
           : what->change == STANDING_CHANGE_AUDIT_RESULT              ? TEXT_RESULT_WITHDRAWN
           : what->change == STANDING_CHANGE_RETURN                    ? TEXT_RETURN_WITHDRAWN
           : what->kind == STANDING_ON_MISTAKEN && what->is_undone     ? TEXT_PUT_BACK
           : what->kind == STANDING_ON_FEE_REFUNDED && what->is_undone ? TEXT_REFUND_WITHDRAWN
                                                                       : texts[what->kind],
           {"category", wf_category_title(edition, what->category, what->age_line)},
           {"amount", wf_money(locale, what->currency, what->amount_minor)},
           {"until", wf_day(locale, what->until)}, {"ending", endings[what->ending]},
           {"decided", what->satisfied ? TEXT_ACCEPTED : TEXT_REFUSED});
}

static wf_date opening_of(const struct standing_case *at)
{
    struct standing alone = *at->standing;
    alone.audit = STANDING_AUDIT_NONE; /* no other deadline may come first */
    alone.asks_at = alone.reminds_at = 0;
    wf_time opens = standing_next_deadline(at->policy, &alone);
    return opens == WF_NEVER ? 0 : wf_policy_local_date(at->policy->book, at->association, opens);
}

/* 0 unless the next renewal is a first one that takes no form. */
static wf_date first_full_due(const struct standing_case *at)
{
    wf_date due = at->standing->cycle.due;
    unsigned free = due != 0 ? WF_NEED_SUBMISSION : 0;
    for (int32_t i = 0; free != 0 && i < at->standing->designation_count; i++) {
        const struct standing_designation *one = &at->standing->designations[i];
        if (standing_is_open(one, due))
            free &= one->began_earlier
                        ? 0
                        : wf_policy_first_free(standing_edition(at->association, due),
                                               one->applied_on, one->endorsed_on, due);
    }
    return free != 0 ? standing_due_after(at->association, due) : 0;
}

/* An undo enters a state anew, so the first day of an inactive one is read from the facts. */
static wf_date state_since(const struct standing *standing)
{
    enum standing_phase phase = standing->phase;
    wf_date since = phase == STANDING_LIFTED ? standing->lifted_on : standing->return_on;
    for (int32_t i = 0; phase == STANDING_SANCTIONED && i < standing->sanction_count; i++) {
        const struct standing_sanction *one = &standing->sanctions[i];
        if (one->lifted_on == 0 && (since == 0 || one->on < since))
            since = one->on;
    }
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        bool is_its = (phase == STANDING_LAPSED && one->status != STANDING_IS_NOTHING) ||
                      (phase == STANDING_LEAVE && one->status == STANDING_IS_ON_LEAVE) ||
                      (phase == STANDING_EMERITUS && one->status == STANDING_IS_EMERITUS);
        if (is_its && one->since > since)
            since = one->since;
    }
    return since != 0 ? since : standing->phase_since;
}

/* Whether all that they held here went to another association. */
static bool has_moved_away(const struct standing *standing)
{
    bool has_moved = false;
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        if (standing_has_moved(one))
            has_moved = true;
        else if (one->status != STANDING_IS_NOTHING)
            return false;
    }
    return has_moved && standing->phase == STANDING_LAPSED && standing->joined_to[0] == '\0';
}

/* The story has no clock, so it judges on the day that the state began. */
static void say_state(const struct standing_case *at, struct wf_buffer *out)
{
    static const char *const texts[STANDING_STATE_COUNT] = {
#define STANDING_STATE(symbol, name) TEXT_IN_##symbol,
#include "standing_states.def"
#undef STANDING_STATE
    };
    const struct standing *standing = at->standing;
    struct standing_mail cycle = {0};
    struct standing_items items = {0};
    struct wf_buffer missing = {0};
    if (standing->cycle.due != 0) {
        cycle = standing_cycle_needs(at->policy, standing, at->today);
        items = standing_renewal_items(at, &cycle, NULL);
    } else if (standing->phase == STANDING_RETURNING) {
        items = standing_return_items(at, NULL);
    }
    bool is_complete = standing->phase == STANDING_OPEN && items.count == 0;
    wf_date opens = standing->phase == STANDING_CURRENT ? opening_of(at) : 0;
    wf_date late_until = cycle.until > cycle.due ? cycle.until : 0;
    standing_items_say(&items, &missing, NULL);
    const char *text = has_moved_away(standing) ? TEXT_HAS_MOVED : texts[standing->phase];
    struct standing_work view = standing_view(at->policy, standing, at->today);
    wf_date missed = standing->phase == STANDING_LAPSED ? standing_owed_due(&view) : 0;
    if (missed != 0) {
        text = TEXT_IS_LATE;
        late_until = standing_last_day(&view, missed);
    }
    wf_say(out, is_complete ? TEXT_COMPLETE : text, {"since", day_at(at, state_since(standing))},
           {"due", day_at(at, cycle.due)}, {"opens", day_at(at, opens)},
           {"missing", wf_buffer_string(&missing)}, {"late-until", day_at(at, late_until)},
           {"listed-until", day_at(at, cycle.listed_until)},
           {"leave-until", day_at(at, standing->leave_until)},
           {"full", day_at(at, first_full_due(at))});
    wf_buffer_fini(&missing);
}

static struct wf_buffer *then(struct wf_buffer *out)
{
    wf_buffer_text(out, " ");
    return out;
}

static void say_more(const struct standing_case *at, struct wf_buffer *out)
{
    const struct standing *standing = at->standing;
    struct standing_work view = standing_view(at->policy, standing, at->today);
    const struct standing_cycle *doubted = standing_to_decide(&view);
    wf_date missed = 0;
    bool is_unsent = false;
    for (int32_t i = 0; i < standing->designation_count && missed == 0; i++)
        missed = standing->designations[i].overdue ? standing->designations[i].term.due : 0;
    for (int i = 0; i < STANDING_END_COUNT; i++)
        is_unsent |= standing->late[i].letter[0] != '\0';
    if (standing->phase == STANDING_LAPSED && missed != 0 &&
        at->today <= standing_next_due(&view, missed))
        wf_say(then(out), TEXT_STILL_COUNTS, {"due", day_at(at, missed)},
               {"until", day_at(at, standing_next_due(&view, missed))});
    if (standing->audit == STANDING_AUDIT_ASKED)
        wf_say(then(out), TEXT_AUDIT_ASKED, {"until", day_at(at, standing->audit_until)});
    if (standing->audit == STANDING_AUDIT_ASKED && standing->is_audit_short)
        wf_buffer_text(then(out), TEXT_AUDIT_SHORT);
    if (standing->audit == STANDING_AUDIT_FAILED)
        wf_buffer_text(then(out), TEXT_AUDIT_FAILED);
    else if (standing_audit_outlasts_lapse(standing))
        wf_buffer_text(then(out), standing_owed_due(&view) != 0 ? TEXT_AUDIT_FAILED
                                                                : TEXT_AUDIT_FAILED_LAPSED);
    if (standing->aside.audit == STANDING_AUDIT_ASKED && !has_moved_away(standing))
        wf_buffer_text(then(out), TEXT_AUDIT_WAITS);
    if (doubted != NULL)
        wf_say(then(out), TEXT_SIGNATURE_WAITS, {"version", doubted->doubted.version});
    if (is_unsent)
        wf_buffer_text(then(out), TEXT_LETTER_UNSENT);
}

void standing_say_waiting_on(const struct standing_case *at, struct wf_buffer *out)
{
    const struct standing *standing = at->standing;
    if (at->association != NULL && standing_has_ended(standing)) {
        wf_date died_on = standing->died_on;
        wf_say(
            out, died_on != 0 ? TEXT_HAS_DIED : TEXT_HAS_ENDED,
            {"since", day_at(at, died_on != 0 ? died_on : standing_last_ended(standing)->since)});
        return;
    }
    for (int32_t i = 0; i < standing->designation_count; i++) {
        if (standing->designations[i].unreleased) {
            wf_say(out, TEXT_UNRELEASED, {"import", standing->designations[i].application});
            return;
        }
    }
    if (at->association == NULL) {
        wf_buffer_text(out, TEXT_NO_POLICY);
        return;
    }
    if (standing_is_paused(at->policy, standing))
        wf_buffer_text(out, TEXT_PAUSED);
    else
        say_state(at, out);
    say_more(at, out);
}

void standing_say_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    const struct standing *standing = state;
    struct standing_case at = standing_case_at(policy, standing, 0);
    at.today = standing->phase_since;
    standing_say_waiting_on(&at, out);
}

/* ---- one requirement ---- */

/* The current version comes first, so it always fits. */
void standing_say_versions(const struct standing_case *at, struct wf_buffer *out)
{
    struct wf_buffer all = {0};
    wf_ethics_say_versions(at->policy->ethics, at->standing->association, &all);
    wf_buffer_text(then(out), TEXT_VERSIONS);
    for (const char *version = wf_buffer_string(&all); *version != '\0';
         version += strspn(version, " ")) {
        size_t length = strcspn(version, " ");
        if (out->length + 1 + length > STANDING_SENTENCE_MAX)
            break;
        wf_buffer_append(then(out), version, length);
        version += length;
    }
    wf_buffer_fini(&all);
}

static void list_lack(struct standing_items *items, const Endorse__V1__JudgedRule *rule,
                      struct standing_wording how)
{
    const char *const texts[STANDING_NEED_COUNT] = {
        [STANDING_NEED_FORM] = TEXT_FORM,
        [STANDING_NEED_TRAINING] = how.is_return ? TEXT_RETURN_TRAINING : TEXT_TRAINING,
        [STANDING_NEED_DEI] = TEXT_DEI,
        [STANDING_NEED_RSC_TRAINING] = TEXT_RSC_TRAINING,
        [STANDING_NEED_RSC] = TEXT_RSC,
        [STANDING_NEED_ETHICS] = TEXT_ETHICS,
        [STANDING_NEED_NO_SANCTION] = TEXT_NO_SANCTION,
        [STANDING_NEED_MEMBERSHIP] = how.is_return ? TEXT_MEMBERSHIP_NOW : TEXT_MEMBERSHIP_DUE,
        [STANDING_NEED_AUDIT] = TEXT_AUDIT,
    };
    enum standing_need need = standing_need_of(rule);
    if (need == STANDING_NEED_FEE)
        list_fee(items, how.at, how.edition, rule, TEXT_RETURN_FEE); /* it may include a late fee */
    else if (need == STANDING_NEED_RSC_MONTHS)
        wf_say(item(items), TEXT_RSC_MONTHS,
               {"months", wf_counted(rule->needed, TEXT_MONTH, TEXT_MONTHS)});
    else if (need == STANDING_NEED_RSC && how.is_return)
        wf_buffer_text(item(items), TEXT_RETURN_PROVIDER);
    else if (strcmp(rule->unit, "yes") == 0)
        wf_buffer_text(item(items), texts[need]);
    else
        list_hours(items, rule, texts[need]);
}

void standing_say_rule(const Endorse__V1__JudgedRule *rule, struct standing_wording how,
                       struct wf_buffer *out)
{
    struct standing_items items = {0};
    struct wf_buffer lack = {0};
    if (rule->met) {
        wf_buffer_text(out, how.is_waived ? TEXT_IS_WAIVED
                                          : standing_need_rows[standing_need_of(rule)].text);
        return;
    }
    const struct standing_doubted *doubted = &standing_cycle_of(how.at->standing, how.due)->doubted;
    if (standing_need_of(rule) == STANDING_NEED_ETHICS &&
        doubted->state == STANDING_DOUBTED_WAITS) {
        wf_say(out, TEXT_SIGNATURE_WAITS, {"version", doubted->version});
        return;
    }
    bool is_hours = strcmp(rule->unit, "hour-hundredths") == 0 || strcmp(rule->unit, "months") == 0;
    bool is_attested = is_hours && !how.is_return && how.edition->renewal_attested;
    list_lack(&items, rule, how);
    standing_items_say(&items, &lack, NULL);
    wf_say(out, is_attested ? TEXT_IS_ATTESTED : TEXT_IS_MISSING,
           {"item", wf_buffer_string(&lack)});
    wf_buffer_fini(&lack);
}
