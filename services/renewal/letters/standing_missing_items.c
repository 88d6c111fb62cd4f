/* Says in words what a renewal or a return (reinstatement) still lacks, for letters and pages. The two main functions,
 * standing_renewal_items() and standing_return_items(), get a judgement, which has a needed and an actual amount for
 * each requirement, and turn each gap into one item of a struct standing_items. A list has a language, and translate()
 * translates a text into it. standing_items_format() makes a sentence or lines of the list, and frees it. The last
 * section words a single requirement. No text here has a person's name, since the courier adds those. */
#include "standing_owing.h"
#include "standing_rules.h"

#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_language.h"
#include "wf_locale.h"
#include "wf_locale_choice.h"

#include <string.h>

#include "renewal_hours_texts.def"
#include "standing_letter_texts.def"
#include "standing_texts.def"

/* ---- lists ---- */

static struct wf_buffer *add_item(struct standing_items *items)
{
    WF_ASSERT(items->count < STANDING_ITEMS_MAX);
    return &items->rows[items->count++];
}

static const char *translate(const struct standing_items *items, const char *english)
{
    return wf_in(items->language, english);
}

void standing_items_format(struct standing_items *items, struct wf_buffer *sentence,
                           struct wf_buffer *lines)
{
    const char *parts[STANDING_ITEMS_MAX] = {NULL};
    for (size_t i = 0; i < items->count; i++) {
        parts[i] = wf_buffer_string(&items->rows[i]);
        if (lines != NULL)
            wf_buffer_format(lines, "%s- %s", i > 0 ? "\n" : "", parts[i]);
    }
    wf_format_list_in(items->language, sentence, parts, items->count);
    while (items->count > 0)
        wf_buffer_fini(&items->rows[--items->count]);
}

/* An association's own name for a category has no abbreviation. */
struct standing_items standing_category_items(const struct standing_case *at, uint16_t designations)
{
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    struct standing_items items = {0};
    FOR_EACH_OF (one, at->standing, designations) {
        const char *name = wf_category_title(edition, one->category, one->age_line);
        if (strcmp(name, wf_category_name(one->category, one->age_line)) == 0)
            wf_format_text(add_item(&items), TEXT_CATEGORY, {"name", name},
                           {"abbreviation", wf_category_short(one->category, one->age_line)});
        else
            wf_buffer_text(add_item(&items), name);
    }
    return items;
}

/* ---- what is missing ---- */

/* The rule for `need` that falls short by the most, or NULL if none does. Hours and fees serve all designations
 * at once, so the largest gap is what is missing. */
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
        wf_buffer_text(add_item(items), translate(items, text));
}

static const char *locale_of(const struct standing_items *items, const struct standing_case *at)
{
    return items->language != NULL ? wf_locale_choose(items->language, at->association, NULL)
                                   : at->association->locale;
}

static void list_day(struct standing_items *items, const struct standing_case *at, const char *text,
                     wf_date date)
{
    wf_format_text(add_item(items), translate(items, text),
                   {"date", wf_day(locale_of(items, at), date)});
}

static void list_hours(struct standing_items *items, const Endorse__V1__JudgedRule *gap,
                       const char *subject)
{
    if (gap == NULL)
        return;
    if (gap->have == 0)
        wf_format_text(add_item(items), translate(items, TEXT_ALL_HOURS),
                       {"hours", wf_hundredths(gap->needed, translate(items, TEXT_HOUR),
                                               translate(items, TEXT_HOURS))},
                       {"subject", translate(items, subject)});
    else
        wf_format_text(
            add_item(items), translate(items, TEXT_SOME_HOURS),
            {"hours", wf_hundredths(wf_judged_short(gap), translate(items, TEXT_MORE_HOUR),
                                    translate(items, TEXT_MORE_HOURS))},
            {"subject", translate(items, subject)}, {"have", wf_hundredths(gap->have, "", "")},
            {"needed", wf_hundredths(gap->needed, "", "")});
}

static void list_renewal_hours(struct standing_items *items,
                               const Endorse__V1__Judgement *judgement, const char *supervision)
{
    const Endorse__V1__JudgedRule *months = gap_of(judgement, STANDING_NEED_RSC_MONTHS);
    size_t first_row = items->count;
    list_hours(items, gap_of(judgement, STANDING_NEED_TRAINING), TEXT_TRAINING);
    list_hours(items, gap_of(judgement, STANDING_NEED_DEI), TEXT_DEI);
    list_hours(items, gap_of(judgement, STANDING_NEED_RSC_TRAINING), TEXT_RSC_TRAINING);
    list_hours(items, gap_of(judgement, STANDING_NEED_RSC), supervision);
    if (months != NULL)
        wf_format_text(add_item(items), translate(items, TEXT_RSC_MONTHS),
                       {"months", wf_counted(months->needed, translate(items, TEXT_MONTH),
                                             translate(items, TEXT_MONTHS))});
    items->has_hours |= items->count > first_row;
}

static void format_providers(const struct standing_case *at, const struct standing_designation *one,
                             wf_date given, const char *language, struct wf_buffer *out)
{
    const struct wf_edition *edition =
        wf_policy_rsc_rule(at->association, one->applied_on, given).edition;
    struct wf_buffer names = {0};
    wf_category_format_any(edition, edition->categories[one->category].rsc_provider_categories,
                           wf_in(language, TEXT_COUNTS_OR), &names);
    wf_format_text(
        out, wf_in(language, names.length > 0 ? TEXT_COUNTS_PROVIDERS : TEXT_COUNTS_ANY_PROVIDER),
        {"categories", wf_buffer_string(&names)});
    wf_buffer_fini(&names);
}

void standing_format_would_count(const struct standing_case *at, const struct standing_mail *about,
                                 const char *id, const char *language, struct wf_buffer *out)
{
    const char *locale = locale_of(&(struct standing_items){.language = language}, at);
    const struct standing_activity *named = WITH_ID(activities, at->standing, id);
    for (int32_t i = at->standing->designation_count; i-- > 0 && out->length == 0;) {
        const struct standing_designation *one = &at->standing->designations[i];
        if ((about->designations >> i & 1) == 0 || one->term.due != about->cycle_due)
            continue;
        struct standing_hours hours = standing_hours_of(at->policy, at->standing, i, false);
        enum standing_doubt why = hours.doubts[INDEX_OF(named, activities, at->standing)];
        int32_t credit =
            standing_edition(at->association, one->term.due)->reviewer_credit_hundredths;
        if (why == STANDING_DOUBT_BEFORE || why == STANDING_DOUBT_AFTER ||
            why == STANDING_DOUBT_DIVIDED)
            wf_format_text(out, wf_in(language, TEXT_COUNTS_DAYS),
                           {"from", wf_day(locale, hours.first)},
                           {"until", wf_day(locale, hours.last)});
        else if (why == STANDING_DOUBT_CREDIT)
            wf_format_text(out, wf_in(language, TEXT_COUNTS_CREDIT),
                           {"hours", wf_hundredths(credit, wf_in(language, TEXT_HOUR),
                                                   wf_in(language, TEXT_HOURS))});
        else if (why == STANDING_DOUBT_PEER || why == STANDING_DOUBT_PROVIDER)
            format_providers(at, one, named->from, language, out);
    }
}

/* Adds a remark to the parentheses that end an item.  False: the item has it already. */
static bool add_remark(struct wf_buffer *row, const char *text, const char *hours)
{
    struct wf_buffer remark = {0};
    wf_format_text(&remark, text, {"hours", hours});
    bool is_new = !strstr(wf_buffer_string(row), wf_buffer_string(&remark));
    if (is_new) {
        bool has_bracket = row->data[row->length - 1] == ')';
        row->length -= has_bracket;
        wf_buffer_format(row, "%s%s)", has_bracket ? "; " : " (", wf_buffer_string(&remark));
    }
    wf_buffer_fini(&remark);
    return is_new;
}

/* Appends to an item about hours which hours would count, if some entries do not. Entries from an
 * earlier renewal are skipped, since they were never meant for this one. */
static void add_would_count(struct standing_items *items, struct wf_buffer *row,
                            const struct standing_case *at, const struct standing_mail *about,
                            const Endorse__V1__Judgement *judgement, bool is_rsc)
{
    enum { COUNT_MAX = 3 };
    wf_date earlier = at->standing->designations[__builtin_ctz(about->designations)].last.due;
    for (size_t i = 0, count = 0; i < judgement->n_doubts && count < COUNT_MAX; i++) {
        const Endorse__V1__JudgedDoubt *doubt = judgement->doubts[i];
        const struct standing_activity *one = WITH_ID(activities, at->standing, doubt->id);
        struct wf_buffer hours = {0};
        if (one->until <= earlier || (is_rsc ? one->rsc_hundredths : one->training_hundredths) == 0)
            continue;
        if (is_rsc && one->provider_named && one->provider_categories == 0 &&
            strcmp(doubt->why, "provider") == 0)
            (void)add_remark(row, translate(items, TEXT_UNCONFIRMED), "");
        standing_format_would_count(at, about, one->id, items->language, &hours);
        if (hours.length > 0)
            count += add_remark(row, translate(items, TEXT_WE_COUNT), wf_buffer_string(&hours));
        wf_buffer_fini(&hours);
    }
}

/* Lists the hours that are missing even if every provider who waits for the coordinator is confirmed. */
static void list_entered_hours(struct standing_items *items, const struct standing_case *at,
                               const struct standing_mail *about,
                               const Endorse__V1__Judgement *judgement)
{
    struct standing trusting;
    struct standing_case then = *at;
    Endorse__V1__Judgement *trusted = NULL;
    if (standing_has_unchecked(at->standing)) {
        trusting = *at->standing;
        then.standing = &trusting;
        standing_trust_providers(&trusting);
        judgement = trusted = standing_judge_cycle(&then, about);
    }
    size_t first_row = items->count;
    list_renewal_hours(items, judgement,
                       standing_has_unchecked(at->standing) ? TEXT_RSC_BESIDES : TEXT_RSC);
    /* The rows about training come first, and up to two about supervision last. The first row of
     * each group gets the remark. */
    size_t first_rsc_row = items->count - (gap_of(judgement, STANDING_NEED_RSC) != NULL) -
                           (gap_of(judgement, STANDING_NEED_RSC_MONTHS) != NULL);
    if (first_row < first_rsc_row)
        add_would_count(items, &items->rows[first_row], &then, about, judgement, false);
    if (first_rsc_row < items->count)
        add_would_count(items, &items->rows[first_rsc_row], &then, about, judgement, true);
    if (trusted)
        wf_judgement_free(trusted);
}

/* Lists the form. If the form attests the hours, they are named in its item, and not separately. */
static void list_form(struct standing_items *items, const struct standing_case *at,
                      const struct standing_mail *about, const Endorse__V1__Judgement *judgement)
{
    struct standing_items parts = {.language = items->language};
    struct wf_buffer words = {0}, categories = {0};
    unsigned lacking =
        about->designations &
        THOSE(one, at->standing,
              standing_is_open(one, one->term.due) &&
                  (standing_lacks(VIEW_OF(at), one, NULL) & WF_NEED_SUBMISSION) != 0);
    if (standing_edition(at->association, about->cycle_due)->renewal_attested)
        list_renewal_hours(&parts, judgement, TEXT_RSC);
    items->has_hours |= parts.has_hours;
    standing_items_format(&parts, &words, NULL);
    const char *text = words.length > 0 ? TEXT_FORM_ATTESTING : TEXT_FORM;
    if (lacking != 0 && lacking != about->designations) {
        struct standing_items some = standing_category_items(at, (uint16_t)lacking);
        some.language = items->language;
        standing_items_format(&some, &categories, NULL);
        text = words.length > 0 ? TEXT_FORM_FOR_ATTESTING : TEXT_FORM_FOR;
    }
    wf_format_text(add_item(items), translate(items, text), {"hours", wf_buffer_string(&words)},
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
        wf_format_text(
            add_item(items), translate(items, gap->have > 0 ? TEXT_FEE_REST : text),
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

/* Lists the membership. After the due date, it must last through the date of the form, which may
 * not have been sent yet. */
static void list_membership(struct standing_items *items, const struct standing_case *at,
                            const struct standing_mail *about, bool is_missing)
{
    wf_date due = about->cycle_due, deadline = at->today > due ? about->until : about->due;
    wf_date member_until = at->standing->member_until;
    bool lacks_form = (about->missing & WF_NEED_SUBMISSION) != 0;
    bool is_undated = lacks_form && at->today > due;
    /* After the last day, only a form dated earlier can count, so ask only for the due date. */
    if (lacks_form && at->today > about->until && about->until != 0) {
        bool began_late = standing_cycle_of(at->standing, due)->member_from > about->until;
        if (is_missing && (member_until < due || began_late))
            list_day(items, at, TEXT_MEMBERSHIP, due);
        return;
    }
    if (is_missing)
        list_day(items, at, is_undated ? TEXT_MEMBERSHIP_NOW : TEXT_MEMBERSHIP,
                 about->member_through);
    /* Warn if the membership would not cover a form that is sent on the deadline. */
    if (lacks_form && deadline > due && !(is_missing && is_undated) &&
        (standing_needs_by(at->policy, at->standing, due, deadline).missing & WF_NEED_MEMBERSHIP) !=
            0)
        list_day(items, at, TEXT_MEMBERSHIP_FOR_FORM, is_missing ? due : member_until);
}

/* How things stand with the fee or the membership of a renewal; NULL: there is nothing to say. */
static const char *remark_on(const struct standing_case *at, wf_date due, int topic)
{
    const struct standing_cycle *cycle = standing_cycle_of(at->standing, due);
    bool is_fee = topic == STANDING_NOTICE_FEE;
    if (cycle->notices[topic].state == STANDING_NOTICE_GIVEN)
        return !cycle->notices[topic].pauses_deadline ? TEXT_NOT_YET_FOUND
               : is_fee                               ? TEXT_IF_ON_ITS_WAY
                                                      : TEXT_IF_JOINED;
    if (standing_office_said_no(at->standing, cycle, topic))
        return TEXT_NOT_FOUND;
    return is_fee && ANY(one, payments, at->standing, one->returned_on != 0) &&
                   standing_owing_for(at, due).is_fee_returned
               ? TEXT_CHECK_RETURNED
               : NULL;
}

/* The remark goes on the item at `row`, if one was added there. */
static void add_remark_on(struct standing_items *items, size_t row, const struct standing_case *at,
                          wf_date due, int topic)
{
    const char *remark = row < items->count ? remark_on(at, due, topic) : NULL;
    if (remark != NULL)
        wf_buffer_format(&items->rows[row], " (%s)", translate(items, remark));
}

/* Lists what a renewal lacks, except the needs in `left_out`. A judgement shows the form and the hours even where they
 * are not required, so the core's `missing` says whether to ask for them. */
static struct standing_items list_renewal(const struct standing_case *at,
                                          const struct standing_mail *about, unsigned left_out,
                                          const char *language)
{
    const struct wf_edition *edition = standing_edition(at->association, about->cycle_due);
    bool costs_more = standing_is_late(VIEW_OF(at), about->cycle_due) &&
                      standing_late_fee(VIEW_OF(at), about->cycle_due) > 0;
    Endorse__V1__Judgement *judgement = standing_judge_cycle(at, about);
    struct standing_items items = {.language = language};
    if ((about->missing & WF_NEED_SUBMISSION) != 0)
        list_form(&items, at, about, judgement);
    if (!edition->renewal_attested &&
        (about->missing & (WF_NEED_SUBMISSION | WF_NEED_TRAINING | WF_NEED_RSC)) != 0)
        list_entered_hours(&items, at, about, judgement);
    list_ethics(&items, at, judgement, about->cycle_due);
    list_text(&items, gap_of(judgement, STANDING_NEED_NO_SANCTION), TEXT_NO_SANCTION);
    list_text(&items, gap_of(judgement, STANDING_NEED_AUDIT), TEXT_AUDIT);
    size_t first = items.count;
    if ((left_out & WF_NEED_FEE) == 0)
        list_fee(&items, at, edition, gap_of(judgement, STANDING_NEED_FEE),
                 costs_more ? TEXT_FEE_LATE : TEXT_FEE);
    add_remark_on(&items, first, at, about->cycle_due, STANDING_NOTICE_FEE);
    first = items.count;
    if ((left_out & WF_NEED_MEMBERSHIP) == 0)
        list_membership(&items, at, about, gap_of(judgement, STANDING_NEED_MEMBERSHIP) != NULL);
    add_remark_on(&items, first, at, about->cycle_due, STANDING_NOTICE_MEMBERSHIP);
    wf_judgement_free(judgement);
    return items;
}

struct standing_items standing_renewal_items(const struct standing_case *at,
                                             const struct standing_mail *about,
                                             const char *language)
{
    const struct standing_cycle *cycle = standing_cycle_of(at->standing, about->cycle_due);
    return list_renewal(at, about, standing_noticed_needs(cycle), language);
}

struct standing_items standing_letter_items(const struct standing_case *at,
                                            const struct standing_mail *about, const char *language)
{
    return list_renewal(at, about, 0, language);
}

struct standing_items standing_awaited_items(const struct standing_case *at,
                                             const struct standing_owing *owing)
{
    const char *currency = wf_policy_edition(at->association, at->today)->currency;
    struct standing_items items = {0};
    list_text(&items, owing->awaited & WF_NEED_ETHICS, TEXT_CLAIM_SIGNATURE);
    list_text(&items, owing->awaited & WF_NEED_RSC, TEXT_CLAIM_PROVIDER);
    if ((owing->awaited & WF_NEED_FEE) != 0)
        wf_format_text(add_item(&items),
                       owing->kind == OWED_RENEWAL && owing->fee_minor > 0 ? TEXT_CLAIM_AMOUNT
                                                                           : TEXT_CLAIM_FEE,
                       {"amount", wf_money(at->association->locale, currency, owing->fee_minor)});
    list_text(&items, owing->awaited & WF_NEED_MEMBERSHIP, TEXT_CLAIM_MEMBERSHIP);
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
    return THOSE(one, at->standing,
                 (one->status == STANDING_IS_LAPSED || one->status == STANDING_IS_SANCTIONED) &&
                     wf_policy_offers(edition, one->category, one->age_line) == is_offered);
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
    FOR_EACH_OF (one, at->standing, designations)
        wf_buffer_format(&names, "%s%s", *wf_buffer_string(&names) != 0 ? "; " : "",
                         wf_category_title(edition, one->category, one->age_line));
    if (designations != 0)
        wf_format_text(add_item(items), translate(items, TEXT_RETURN_NOT_OFFERED),
                       {"categories", wf_buffer_string(&names)});
    wf_buffer_fini(&names);
}

/* The sum of the application fees, one for each category, less what was paid here for a return. */
static int64_t application_fees_on(const struct standing_case *at, wf_date day,
                                   struct wf_buffer *each)
{
    const struct wf_edition *edition = wf_policy_edition(at->association, day);
    struct standing alone = *at->standing;
    int64_t paid = standing_return_paid(at->standing), sum = 0;
    alone.designation_count = 1;
    alone.payment_count = alone.charge_count = 0;
    FOR_EACH_OF (one, at->standing, returning(at, true)) {
        alone.designations[0] = *one;
        int64_t fee = standing_return_needs(at->policy, &alone, day).fee_missing_minor;
        if (each != NULL)
            wf_buffer_format(each, "%s%s: %s", *wf_buffer_string(each) != 0 ? "; " : "",
                             wf_category_title(edition, one->category, one->age_line),
                             wf_money(at->association->locale, edition->currency, fee));
        sum += fee;
    }
    return sum > paid ? sum - paid : 0;
}

static void list_application_fees(struct standing_items *items, const struct standing_case *at,
                                  const struct wf_edition *edition)
{
    struct wf_buffer each = {0};
    int64_t owed = application_fees_on(at, at->today, &each);
    items->has_fee |= owed > 0;
    if (owed > 0)
        wf_format_text(add_item(items),
                       translate(items, standing_return_paid(at->standing) > 0 ? TEXT_FEE_REST
                                                                               : TEXT_RETURN_FEES),
                       {"amount", wf_money(at->association->locale, edition->currency, owed)},
                       {"fees", wf_buffer_string(&each)});
    wf_buffer_fini(&each);
}

/* The needs of a return. For one by application, hours and waivers on record here do not count,
 * except for the statement on sanctions. A fee paid here is not asked for again: staff move it. */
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

static int64_t return_fees_on(const struct standing_case *at, wf_date day, bool is_each)
{
    return is_each ? application_fees_on(at, day, NULL)
                   : return_needs_on(at, day).fee_missing_minor;
}

/* Announces a coming fee change, since people keep these letters for months and a return costs the
 * fee of the day it begins. The note is added to the fee's item, so that it does not read as
 * another fee. */
static void list_fee_change(struct standing_items *items, const struct standing_case *at,
                            const struct wf_edition *edition, bool is_each)
{
    const struct wf_fees *fees = &at->association->fees;
    int64_t owed = return_fees_on(at, at->today, is_each);
    for (int32_t i = 0; at->standing->return_on == 0 && i < fees->count; i++) {
        wf_date from = fees->changes[i].from, until = at->standing->leave_until;
        if (from <= at->today || (until != 0 && from > until) ||
            return_fees_on(at, from, is_each) == owed)
            continue;
        struct wf_buffer *row = items->has_fee ? &items->rows[items->count - 1] : add_item(items);
        wf_buffer_text(row, items->has_fee ? " " : "");
        wf_format_text(row, translate(items, items->has_fee ? TEXT_FEES_CHANGE : TEXT_FEES_BEGIN),
                       {"amount", wf_money(at->association->locale, edition->currency,
                                           return_fees_on(at, from, is_each))},
                       {"date", wf_day(locale_of(items, at), from)});
        return;
    }
}

/* Lists what a return lacks. For one by application, it lists the signatures that the policy asks of an
 * application, whatever the standing has on record. */
struct standing_items standing_return_items(const struct standing_case *at, const char *language)
{
    struct standing_return needs = return_needs_on(at, at->today);
    const struct wf_edition *edition = needs.edition;
    struct standing_items items = {.language = language};
    unsigned not_offered = needs.is_by_application ? returning(at, false) : 0;
    bool are_several = needs.is_by_application && __builtin_popcount(returning(at, true)) > 1;
    if (standing_cannot_apply(at)) {
        list_not_offered(&items, at, not_offered);
        return items;
    }
    if (at->standing->return_on == 0) {
        const char *application = are_several ? TEXT_RETURN_APPLICATIONS : TEXT_RETURN_APPLICATION;
        list_text(&items, true, needs.is_by_application ? application : TEXT_RETURN_REQUEST);
    }
    if (needs.is_by_application) {
        list_text(&items, edition->reinstate_ratings > 0,
                  wf_counted(edition->reinstate_ratings, translate(&items, TEXT_RATING),
                             translate(&items, TEXT_RATINGS)));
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
    if (are_several || not_offered != 0)
        list_application_fees(&items, at, edition);
    else
        list_fee(&items, at, edition, gap_of(judgement, STANDING_NEED_FEE), TEXT_RETURN_FEE);
    list_fee_change(&items, at, edition, are_several || not_offered != 0);
    list_return_membership(&items, at, &needs);
    list_not_offered(&items, at, not_offered);
    wf_judgement_free(judgement);
    return items;
}

/* ---- one requirement ---- */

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
        wf_format_text(add_item(items), TEXT_RSC_MONTHS,
                       {"months", wf_counted(rule->needed, TEXT_MONTH, TEXT_MONTHS)});
    else if (need == STANDING_NEED_RSC && how.is_return)
        wf_buffer_text(add_item(items), TEXT_RETURN_PROVIDER);
    else if (strcmp(rule->unit, "yes") == 0)
        wf_buffer_text(add_item(items), texts[need]);
    else
        list_hours(items, rule, texts[need]);
}

/* The sentence for a met requirement. If nothing was asked for, "it is signed" would be untrue. */
static const char *met_text(const Endorse__V1__JudgedRule *rule)
{
    enum standing_need need = standing_need_of(rule);
    bool is_handed_in = need == STANDING_NEED_FEE ||
                        (strcmp(rule->unit, "yes") == 0 && need != STANDING_NEED_AUDIT);
    return is_handed_in && rule->have == 0 ? TEXT_IS_NOT_NEEDED : standing_need_rows[need].text;
}

void standing_format_rule(const Endorse__V1__JudgedRule *rule, struct standing_wording how,
                          struct wf_buffer *out)
{
    struct standing_items items = {0};
    struct wf_buffer lack = {0};
    if (rule->met) {
        wf_buffer_text(out, how.is_waived ? TEXT_IS_WAIVED : met_text(rule));
        return;
    }
    const struct standing_doubted *doubted = &standing_cycle_of(how.at->standing, how.due)->doubted;
    if (standing_need_of(rule) == STANDING_NEED_ETHICS &&
        doubted->state == STANDING_DOUBTED_WAITS) {
        wf_format_text(out, TEXT_SIGNATURE_WAITS, {"version", doubted->version});
        return;
    }
    bool is_hours = strcmp(rule->unit, "hour-hundredths") == 0 || strcmp(rule->unit, "months") == 0;
    bool is_attested = is_hours && !how.is_return && how.edition->renewal_attested;
    list_lack(&items, rule, how);
    standing_items_format(&items, &lack, NULL);
    wf_format_text(out, is_attested ? TEXT_IS_ATTESTED : TEXT_IS_MISSING,
                   {"item", wf_buffer_string(&lack)});
    wf_buffer_fini(&lack);
}
