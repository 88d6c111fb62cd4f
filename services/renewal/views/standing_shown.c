/* Makes the JSON of a standing for one audience, such as a portal, a coordinator, or the renewing person. The members
 * and their audiences are the rows of standing_members.def, which is included near the end and expands into view
 * functions, with head_view() at the top. The static functions above that line are called from those rows, for values
 * that do not fit one. standing_shown() first computes what the rows share, into a struct showing. */
#include "standing_migrations.h"
#include "standing_payable.h"
#include "standing_roster.h"
#include "standing_statement.h"

#include "wf_category_names.h"
#include "wf_format_text.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "standing_texts.def"

#define SHOWING struct showing
#define wf_put_nonzero(object, name, number) wf_put(object, name, nonzero(number))
#define wf_put_day(object, name, date) wf_put(object, name, (date) ? json_date(date) : NULL)
#define wf_put_day_or_null(object, name, date) wf_put(object, name, standing_date_json(date))

struct showing {
    enum wf_audience audience;
    const struct standing_case *of;
    const struct standing *standing;
    /* For the workspace and the renewal page. */
    wf_time now;
    struct standing_summary summary;
    struct standing_work work;
    const struct standing_owing *owing; /* the summary's */
    wf_date missed_due;
    /* Not in lists: that renewal and its first designation, or else the way back. */
    Endorse__V1__Judgement *judgement;
    struct standing_statement *statement;
    int32_t first;
};

static const struct {
    const char *to_operator, *in_copy;
} statuses[] = {[STANDING_IS_NOTHING] = {"none", ""},
                [STANDING_IS_ACTIVE] = {"active", "active"},
                [STANDING_IS_LAPSED] = {"lapsed", "lapsed"},
                [STANDING_IS_ON_LEAVE] = {"on leave", "on-leave"},
                [STANDING_IS_SANCTIONED] = {"sanctioned", "inactive-after-a-sanction"},
                [STANDING_IS_ARCHIVED] = {"archived", "archived"},
                [STANDING_IS_EMERITUS] = {"emeritus", "emeritus"},
                [STANDING_IS_ERASED] = {"erased", "erased"}},
  audits[] = {[STANDING_AUDIT_NONE] = {"none", ""},
              [STANDING_AUDIT_NEXT] = {"next renewal", ""},
              [STANDING_AUDIT_ASKED] = {"asked", "open"},
              [STANDING_AUDIT_FAILED] = {"failed", "not-passed"}};
static const char *const endings[] = {"", "death", "resignation", "retirement", "move"};
static const char *const next_steps[] = {"nothing", "hours", "send", "pay", "join", "audit"};
static const char *const signatures[] = {[STANDING_DOUBTED_WAITS] = "waits",
                                         [STANDING_DOUBTED_ACCEPTED] = "accepted",
                                         [STANDING_DOUBTED_REFUSED] = "refused"};

static json_t *nonzero(int64_t number)
{
    return number != 0 ? json_integer(number) : NULL;
}

/* Returns the text as a JSON string, and frees the buffer. */
static json_t *take_as_json(struct wf_buffer *words)
{
    json_t *text = json_string(wf_buffer_string(words));
    wf_buffer_fini(words);
    return text;
}

static json_t *waiting(const SHOWING *at)
{
    struct wf_buffer words = {0};
    standing_format_waiting_on(at->of, &words);
    return take_as_json(&words);
}

static json_t *reopened(const SHOWING *at, const struct standing_designation *one)
{
    struct wf_buffer words = {0};
    standing_format_reopened(at->of, one, &words);
    return take_as_json(&words);
}

static json_t *planned_words(const SHOWING *at)
{
    struct wf_buffer words = {0};
    standing_format_planned(at->of, &at->standing->planned, &words);
    return take_as_json(&words);
}

static struct standing_removal removal(const SHOWING *at, enum standing_kind kind, const char *id)
{
    return at->audience == TO_COORDINATOR ? standing_removal(at->of, kind, id, at->now)
                                          : (struct standing_removal){0};
}

static int64_t owed_for(const SHOWING *at, wf_date due)
{
    const struct standing_line *line = standing_line_of(&at->statement->account, due);
    return line != NULL && !line->is_open ? line->owed : 0;
}

/* What a waiver of the fee would forgive.  Until a return is requested, that is the fee of a missed renewal. */
static int64_t fee_owed(const SHOWING *at)
{
    if (at->summary.due != 0 || at->standing->phase == STANDING_RETURNING)
        return at->owing->fee_minor;
    return standing_owed_for(at->of, at->missed_due);
}

static json_t *listed(struct standing_items items)
{
    struct wf_buffer words = {0};
    standing_items_format(&items, &words, NULL);
    return take_as_json(&words);
}

static struct standing_items renewal_items(const SHOWING *at, wf_date due)
{
    struct standing_mail needs =
        standing_needs_by(at->of->policy, at->standing, due, at->of->today);
    return standing_renewal_items(at->of, &needs, NULL);
}

/* NULL: nothing is missing. */
static json_t *missing_words(const SHOWING *at)
{
    struct standing_items items = {0};
    if (at->summary.is_owing)
        items = renewal_items(at, at->summary.due);
    else if (at->summary.is_missed_paid ||
             (at->missed_due != 0 && standing_is_missed_charged(at->of)) ||
             (standing_noticed_since(&at->work) != 0 && at->missed_due != 0))
        items = renewal_items(at, at->missed_due);
    else if (at->standing->phase == STANDING_RETURNING || at->summary.paid_return_on != 0)
        items = standing_return_items(at->of, NULL);
    return items.count > 0 ? listed(items) : NULL;
}

static json_t *as_rows(struct standing_items items)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < items.count; i++)
        wf_append(rows, take_as_json(&items.rows[i]));
    return rows;
}

static json_t *return_steps(const SHOWING *at, const char *language)
{
    return as_rows(standing_return_items(at->of, language));
}

static struct standing_mail missed_needs(const SHOWING *at)
{
    return standing_needs_by(at->of->policy, at->standing, at->missed_due, at->of->today);
}

static int64_t paid_toward(const SHOWING *at, const struct standing_mail *needs)
{
    const struct standing_designation *first =
        FIRST(one, designations, at->standing, standing_is_open(one, needs->cycle_due));
    return first != NULL ? standing_fee_line(&at->work, first, false).paid : 0;
}

/* Hours that the form attests need no entries, so they are never missing. */
static json_t *missing_codes(const json_t *requirements, bool is_attested)
{
    json_t *codes = json_array();
    FOR_EACH_IN (row, requirements) {
        const char *unit = json_string_value(json_object_get(row, "unit"));
        bool is_hours = strcmp(unit, "hour-hundredths") == 0 || strcmp(unit, "months") == 0;
        if (json_is_false(json_object_get(row, "met")) && !(is_hours && is_attested))
            (void)json_array_append(codes, json_object_get(row, "requirement"));
    }
    return codes;
}

static json_t *renewals(SHOWING *at, wf_show_f *view)
{
    json_t *list = json_array();
    for (int32_t i = 0; at->of->association && i < at->standing->designation_count; i++) {
        const struct standing_designation *one = &at->standing->designations[i];
        if (one->status == STANDING_IS_ACTIVE || one->overdue)
            wf_append(list, view(at, i));
    }
    return list;
}

static json_t *newest_first(SHOWING *at, wf_show_f *view, int32_t count)
{
    json_t *list = json_array();
    while (count-- > 0)
        wf_append(list, view(at, count));
    return list;
}

static json_t *with_old_sanction(SHOWING at, wf_show_f *view)
{
    struct standing listed = *at.standing;
    standing_list_old_sanction(&listed);
    at.standing = &listed;
    return wf_each(&at, view, listed.sanction_count);
}

/* Returns an object with one rule for each kind of need, keyed by its requirement. Hours and fees serve all
 * designations at once, so the rule with the largest gap is chosen. */
static json_t *needs_by_code(SHOWING *at, wf_show_f *view)
{
    Endorse__V1__JudgedRule **rules = at->judgement->rules, **widest[STANDING_NEED_COUNT] = {NULL};
    json_t *needs = json_object();
    for (size_t i = 0; i < at->judgement->n_rules; i++) {
        enum standing_need need = standing_need_of(rules[i]);
        bool is_asked = rules[i]->needed > 0 || (need == STANDING_NEED_FEE && rules[i]->have > 0);
        if (is_asked &&
            (!widest[need] || wf_judged_short(rules[i]) > wf_judged_short(*widest[need])))
            widest[need] = &rules[i];
    }
    /* If the form is exempt or waived, its hours are not required either. */
    bool is_formless = at->summary.due != 0 &&
                       at->standing->designations[at->first].term.renewal_on == 0 &&
                       (at->owing->lacks & WF_NEED_SUBMISSION) == 0;
    for (int need = is_formless ? STANDING_NEED_RSC_MONTHS + 1 : 0; need < STANDING_NEED_COUNT;
         need++) {
        if (widest[need])
            wf_put(needs, (*widest[need])->requirement, view(at, (int32_t)(widest[need] - rules)));
    }
    return needs;
}

static bool is_of_last_period(const SHOWING *at, const Endorse__V1__JudgedDoubt *doubt)
{
    return at->audience == TO_COORDINATOR && standing_is_of_last_period(at->of, at->first, doubt);
}

/* The code under which a doubt's sentences are shown.  Each is sent once, or a full standing would not fit an answer. */
static const char *why_of(const SHOWING *at, const Endorse__V1__JudgedDoubt *doubt)
{
    return is_of_last_period(at, doubt) ? "last-period" : doubt->why;
}

static json_t *doubt_texts(const SHOWING *at)
{
    json_t *texts = json_object();
    for (size_t i = 0; i < at->judgement->n_doubts; i++) {
        const Endorse__V1__JudgedDoubt *doubt = at->judgement->doubts[i];
        wf_put_text(texts, why_of(at, doubt),
                    is_of_last_period(at, doubt) ? TEXT_OF_LAST_PERIOD
                                                 : standing_doubt_text(doubt));
    }
    return texts;
}

static json_t *doubts_by_entry(SHOWING *at, wf_show_f *view)
{
    json_t *doubts = json_object();
    for (size_t i = 0; i < at->judgement->n_doubts; i++)
        wf_put(doubts, at->judgement->doubts[i]->id, view(at, (int32_t)i));
    return doubts;
}

/* For each code of a doubt, which hours would count, in each language. The latest entry is used. */
static json_t *would_count(const SHOWING *at)
{
    json_t *all = json_object();
    for (size_t i = at->judgement->n_doubts; i-- > 0;) {
        const Endorse__V1__JudgedDoubt *doubt = at->judgement->doubts[i];
        struct wf_buffer english = {0}, spanish = {0};
        const char *why = why_of(at, doubt);
        if (json_object_get(all, why))
            continue;
        standing_format_would_count(at->of, &at->owing->renewal, doubt->id, "en", &english);
        standing_format_would_count(at->of, &at->owing->renewal, doubt->id, "es", &spanish);
        wf_put(all, why,
               json_pack("{s:o s:o}", "en", take_as_json(&english), "es", take_as_json(&spanish)));
    }
    return all;
}

/* Each entry's ID with a checksum, by which import_hours_lag() detects a pending edit. */
static json_t *hours_known(const struct standing *standing)
{
    json_t *ids = json_object();
    FOR_EACH (one, activities, standing)
        wf_put_number(ids, one->id,
                      (int64_t)one->training_hundredths + one->rsc_hundredths + one->from +
                          one->until + one->topic);
    return ids;
}

/* Whether the requirement is unmet only until the office has answered. */
static bool need_waits(const SHOWING *at, const Endorse__V1__JudgedRule *rule)
{
    static const unsigned bits[STANDING_NEED_COUNT] = {[STANDING_NEED_RSC] = WF_NEED_RSC,
                                                       [STANDING_NEED_RSC_MONTHS] = WF_NEED_RSC,
                                                       [STANDING_NEED_FEE] = WF_NEED_FEE,
                                                       [STANDING_NEED_ETHICS] = WF_NEED_ETHICS,
                                                       [STANDING_NEED_MEMBERSHIP] =
                                                           WF_NEED_MEMBERSHIP};
    return !rule->met &&
           (bits[standing_need_of(rule)] & at->owing->awaited & ~at->owing->owes) != 0;
}

/* What the renewal due on `due` lacks if it is paid on `day`, which decides the late fee. */
static int64_t owed_on(struct standing_case then, wf_date due, wf_date day)
{
    then.today = day;
    return standing_owed_for(&then, due);
}

/* The last day of a membership bought on the day of the notice, or else the least that will do. */
static wf_date proposed_membership(const SHOWING *at, const struct standing_cycle *cycle)
{
    wf_date on = cycle->notices[STANDING_NOTICE_MEMBERSHIP].on;
    return standing_later(
        wf_policy_membership_end(wf_policy_edition(at->of->association, on), on),
        standing_needs_by(at->of->policy, at->standing, cycle->due, on).member_through);
}

static bool is_urgent(struct standing_work work, wf_time now)
{
    work.now = now;
    return standing_is_urgent(&work);
}

static json_t *reminder(const SHOWING *at)
{
    struct standing_mail mail = at->owing->renewal;
    mail.template = STANDING_MAIL_REMINDER;
    return standing_letter_json(at->of, &mail);
}

#include "standing_members.def"

/* Fills `at->judgement` for the renewal at `summary.due`, or else for a return by request. */
static void judge(SHOWING *at)
{
    if (at->summary.due != 0) {
        at->first = __builtin_ctz(at->owing->renewal.designations);
        at->judgement = standing_judge_cycle(at->of, &at->owing->renewal);
    } else if (at->owing->kind == OWED_RETURN) {
        struct standing_return needs =
            standing_return_needs(at->of->policy, at->standing, at->of->today);
        at->judgement = standing_judge_return(at->of, &needs);
    }
}

json_t *standing_shown_with(const struct standing_case *of, const struct standing_summary *summary,
                            enum wf_audience audience, wf_time now)
{
    SHOWING at = {.audience = audience, .of = of, .standing = of->standing, .now = now};
    at.owing = &at.summary.owing;
    if (audience & (TO_COORDINATORS | TO_BULK_CHECK | TO_RENEWING | TO_APPLICANT)) {
        at.summary = summary ? *summary : standing_summarize(of);
        at.missed_due = standing_missed_due(of);
        at.work = standing_view(of->policy, of->standing, of->today);
    }
    if (audience & (TO_COORDINATOR | TO_RENEWING))
        judge(&at);
    if (of->association &&
        (audience & (TO_COORDINATOR | TO_PORTAL | TO_APPLICANT | TO_RENEWING | TO_WORKBOOK)))
        at.statement = standing_statement_new(of);
    json_t *shown = head_view(&at, 0);
    g_free(at.statement);
    if (at.judgement)
        wf_judgement_free(at.judgement);
    /* The person's copy is an empty object if they have no endorsement, payment, or sanction here. */
    if (audience == TO_APPLICANT && json_array_size(json_object_get(shown, "endorsements")) == 0 &&
        of->standing->payment_count == 0 && of->standing->sanction_count == 0)
        (void)json_object_clear(shown);
    return shown;
}

json_t *standing_shown(const struct standing_case *of, enum wf_audience audience, wf_time now)
{
    return standing_shown_with(of, NULL, audience, now);
}

json_t *standing_renewal_shown(const struct standing_case *of, int32_t index)
{
    return renewal_view(&(SHOWING){.audience = TO_PORTAL, .of = of, .standing = of->standing},
                        index);
}
