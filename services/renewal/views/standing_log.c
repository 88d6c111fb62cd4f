/* Writes and reads the log of steps and letters that staff see on a person's page (wf_activity.h). For an applied step,
 * standing_log_plan() stores one JSON entry: a sentence for the event, one for each renewal, reopening, or lapse that
 * followed, the names of the letters, and what the page needs to offer an Undo. A step with nothing to say gets no
 * entry. The functions at the end answer questions from the log. */
#include "standing_roster.h"
#include "standing_rules.h"
#include "wf_activity.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_locale.h"

#include <string.h>

#include "standing_texts.def"

#define LOG "steps"
enum { LOG_STEPS = 300, SLICE_ROWS = 40 };

static const struct wf_edition *edition_of(const struct standing_case *at)
{
    return wf_policy_edition(at->association, at->today);
}

static void add_sentence(json_t *sentences, struct wf_buffer *text)
{
    if (text->length > 0)
        wf_append(sentences, json_string(wf_buffer_string(text)));
    wf_buffer_fini(text);
}

/* Whether this step is a return: it made a designation active that was not, as of today or of the day that it stored
 * in `before_return.on`. The Undo of a lapse or a leave is not one. */
static bool is_return(const struct standing_case *at, const struct standing *before)
{
    wf_date return_on = at->standing->before_return.on != before->before_return.on
                            ? at->standing->before_return.on
                            : at->today;
    unsigned newly_active = THOSE(one, at->standing,
                                  one->status == STANDING_IS_ACTIVE &&
                                      (one->since == at->today || one->since == return_on));
    return (newly_active & standing_with_status(before, ~STANDING_BIT(ACTIVE))) != 0;
}

static bool is_moving_back(const struct standing_case *at, const struct standing *before,
                           const struct standing_event *event)
{
    return ANY(was, designations, before,
               IS_SAME_KIND(was, event) && standing_undoes_move(event, was, at->today));
}

/* Describes the event for the log. Internal messages, and what intake logs itself, are left out. */
static void format_event(const struct standing_case *at, const struct standing *before,
                         const struct standing_event *event, struct wf_buffer *out)
{
    const char *locale = at->association->locale;
    const struct standing_activity *hours = &event->hours.entry;
    wf_date until = at->standing->member_until;
    switch ((int)event->kind) {
    case STANDING_ON_TICK:
    case STANDING_ON_MAIL:
    case STANDING_ON_INDEXED:
    case STANDING_ON_EMERGING_MARKED:
    case STANDING_ON_JOINED:
    case STANDING_ON_SANCTION_ASKED:
    case STANDING_ON_ADDRESS_REPLACED:
        break;
    case STANDING_ON_PAPER:
        if (event->is_undone)
            standing_format_event_in(edition_of(at), event, locale, out);
        break;
    case STANDING_ON_GRANTED:
        if (event->grant.is_transfer)
            wf_format_text(
                out, is_moving_back(at, before, event) ? TEXT_LOG_MOVED_BACK : TEXT_LOG_MOVED_IN,
                {"category", wf_category_title(edition_of(at), event->category, event->age_line)});
        else
            standing_format_event_in(edition_of(at), event, locale, out);
        break;
    case STANDING_ON_MEMBER:
    case STANDING_ON_MEMBER_ENDED:
        wf_format_text(out, TEXT_LOG_MEMBER,
                       {"until", wf_day(locale, until != 0 ? until : WF_NO_DATE)});
        break;
    case STANDING_ON_ACTIVITY:
        if (!WITH_ID(activities, before, hours->id) || event->hours.replaces)
            wf_format_text(
                out,
                WITH_ID(activities, before, hours->id) ? TEXT_LOG_HOURS_EDITED : TEXT_LOG_HOURS,
                {"from", wf_day(locale, hours->from)},
                {"hours",
                 wf_hundredths(hours->training_hundredths + hours->rsc_hundredths, "", "")});
        break;
    default:
        standing_format_event_in(edition_of(at), event, locale, out);
    }
}

void standing_format_reopened(const struct standing_case *at,
                              const struct standing_designation *one, struct wf_buffer *out)
{
    static const char *const losses[] = {[STANDING_LOST_HOURS] = TEXT_LOST_HOURS,
                                         [STANDING_LOST_PAYMENT] = TEXT_LOST_PAYMENT,
                                         [STANDING_LOST_FORM] = TEXT_LOST_FORM,
                                         [STANDING_LOST_EXCEPTION] = TEXT_LOST_EXCEPTION,
                                         [STANDING_LOST_SIGNATURE] = TEXT_LOST_SIGNATURE,
                                         [STANDING_LOST_AUDIT] = TEXT_LOST_AUDIT,
                                         [STANDING_LOST_DATE] = TEXT_LOST_DATE,
                                         [STANDING_LOST_MEMBERSHIP] = TEXT_LOST_MEMBERSHIP};
    wf_format_text(out, TEXT_REOPENED,
                   {"category", wf_category_title(edition_of(at), one->category, one->age_line)},
                   {"date", wf_day(at->association->locale, one->reopened.on)},
                   {"loss", losses[one->reopened.lost]});
}

/* Writes the sentence for a designation that this step lapsed, renewed, made active again, or reopened, and
 * otherwise nothing. These changes follow from other facts, so no event describes them. */
static void format_change(const struct standing_case *at, const struct standing_designation *was,
                          const struct standing_designation *is, struct wf_buffer *out)
{
    bool is_active = is->status == STANDING_IS_ACTIVE;
    const char *text = "";
    if ((was->status == STANDING_IS_ACTIVE && is->status == STANDING_IS_LAPSED) ||
        (was->status == STANDING_IS_ON_LEAVE && standing_leave_ran_out(at->standing, is)))
        text = TEXT_LOG_LAPSED;
    else if (is_active && was->term.due != 0 && is->last.due == was->term.due &&
             is->term.due > was->term.due)
        text = TEXT_LOG_RENEWED;
    else if (is_active && was->status != STANDING_IS_ACTIVE && was->status != STANDING_IS_NOTHING)
        text = TEXT_LOG_ACTIVE;
    else if (standing_is_reopened(is) && is->term.due == was->last.due)
        standing_format_reopened(at, is, out);
    wf_date until = standing_valid_until(at->standing, (int32_t)(is - at->standing->designations));
    if (text[0])
        wf_format_text(out, text,
                       {"category", wf_category_title(edition_of(at), is->category, is->age_line)},
                       {"until", wf_day(at->association->locale, until)});
}

/* Adds "did", the kind of act, and "id", the item that it concerns, so that a page can offer Undo beside the step.
 * An edit of hours gets neither. Nor does a forwarded event (`sent_to`), since a join may have changed its ID. */
static void put_undo_members(const struct standing_event *event, json_t *entry)
{
    static const char *const acts[STANDING_EVENT_COUNT] = {
        [STANDING_ON_FEE] = "payment",           [STANDING_ON_FEE_RETURNED] = "returned",
        [STANDING_ON_FEE_REFUNDED] = "refund",   [STANDING_ON_CREDIT_DECIDED] = "credit",
        [STANDING_ON_ACTIVITY] = "hours",        [STANDING_ON_EXCEPTION] = "waiver",
        [STANDING_ON_SUBMITTED] = "form",        [STANDING_ON_EXTENDED] = "extension",
        [STANDING_ON_LEAVE] = "leave",           [STANDING_ON_SANCTIONED] = "sanction",
        [STANDING_ON_LIFTED] = "lift",           [STANDING_ON_RETIRED] = "retirement",
        [STANDING_ON_REINSTATEMENT] = "request", [STANDING_ON_ENDED] = "ending",
        [STANDING_ON_AUDIT_ORDERED] = "audit",   [STANDING_ON_AUDIT] = "audit-result",
        [STANDING_ON_FORM_WITHDRAWN] = "undo",   [STANDING_ON_CHANGE_WITHDRAWN] = "undo",
        [STANDING_ON_END_WITHDRAWN] = "undo",    [STANDING_ON_EXTENSION_WITHDRAWN] = "undo",
        [STANDING_ON_AUDIT_WITHDRAWN] = "undo",  [STANDING_ON_PAPER] = "undo",
        [STANDING_ON_AUDIT_RECORDS] = "records"};
    bool is_gift = event->kind == STANDING_ON_CREDIT_DECIDED && event->credit.is_gift;
    bool is_edit = event->kind == STANDING_ON_ACTIVITY && event->hours.replaces;
    bool is_upload = event->kind == STANDING_ON_AUDIT_RECORDS && event->records.is_upload;
    const char *did = is_gift ? "gift" : acts[event->kind];
    g_autofree char *form = NULL;
    if (did == NULL || is_edit || is_upload || event->sent_to[0] != '\0')
        return;
    if (event->is_undone || strcmp(did, "undo") == 0) {
        wf_put_text(entry, "did", "undo");
        return;
    }
    if (event->kind == STANDING_ON_SUBMITTED)
        form = g_strconcat(wf_category_code(event->category), "-",
                           wf_age_line_code(event->age_line), NULL);
    wf_put_text(entry, "did", did);
    wf_put_optional(entry, "id",
                    form != NULL                           ? form
                    : event->kind == STANDING_ON_ACTIVITY  ? event->hours.entry.id
                    : event->kind == STANDING_ON_EXCEPTION ? event->exception.id
                                                           : standing_payment_named(event));
}

/* Describes a step that planned a change, undid the plan, or found it refused.  False: it did none of these. */
static bool format_planning(const struct standing_case *at, const struct standing *before,
                            const struct standing_event *event, uint16_t reason,
                            struct wf_buffer *out)
{
    const struct standing *after = at->standing;
    if (standing_undoes_plan(before, event)) {
        wf_buffer_text(out, TEXT_LOG_UNPLANNED);
        return true;
    }
    if (after->planned.on == 0 || standing_has_plan(after) == standing_has_plan(before) ||
        event->kind == STANDING_ON_JOINED)
        return false;
    standing_format_planned(at, &after->planned, out);
    if (after->planned.is_refused)
        wf_buffer_format(out, " %s", standing_machine.reasons[reason].text);
    return true;
}

void standing_log_plan(const struct standing_case *at, const struct standing *before,
                       const struct standing_event *event, const struct standing_effects *effects,
                       struct wf_plan *plan)
{
    if (at->association == NULL || at->standing->phase == STANDING_ERASED ||
        effects->reason == STANDING_BECAUSE_UNCHANGED)
        return;
    /* The tick that carried out a plan is logged as that act, with its Undo. */
    struct standing_event act = standing_planned_act(&before->planned, event);
    if (event->kind == STANDING_ON_TICK && standing_has_plan(before) &&
        at->standing->planned.on == 0)
        event = &act;
    json_auto_t *sentences = json_array();
    json_auto_t *letters = json_array();
    struct wf_buffer text = {0};
    bool is_refused =
        event->kind == STANDING_ON_FEE && effects->reason != 0 && !effects->reported_unchanged;
    bool is_planning = format_planning(at, before, event, effects->reason, &text);
    if (is_refused)
        wf_format_text(&text, TEXT_LOG_FEE_REFUSED,
                       {"amount", wf_money(at->association->locale, event->payment.currency,
                                           event->payment.amount_minor)});
    else if (!is_planning)
        format_event(at, before, event, &text);
    if (effects->outage_until != 0)
        wf_format_text(&text, TEXT_LOG_OUTAGE,
                       {"until", wf_day(at->association->locale, effects->outage_until)});
    add_sentence(sentences, &text);
    for (int32_t i = 0; i < before->designation_count; i++) {
        struct wf_buffer change = {0};
        format_change(at, &before->designations[i], &at->standing->designations[i], &change);
        add_sentence(sentences, &change);
    }
    for (int32_t i = 0; i < effects->mail_count; i++)
        wf_append(letters, json_string(standing_template_name(effects->mails[i].template)));
    bool is_bounce = event->kind == STANDING_ON_MAIL && event->mail.is_bounced;
    if (json_array_size(sentences) + json_array_size(letters) == 0 && !is_bounce)
        return;
    json_auto_t *entry = json_pack("{s:O s:O}", "said", sentences, "letters", letters);
    wf_put_optional(entry, "actor",
                    event->fact_portal[0] != '\0' ? event->fact_portal : event->meta.actor);
    if (!is_refused && !is_planning)
        put_undo_members(event, entry);
    const char *paper = at->standing->paper.id;
    if (standing_paper_part(at->standing, event) != 0)
        wf_put_text(entry, "paper", paper);
    if (effects->not_before != 0 && effects->mail_count > 0)
        wf_put_number(entry, "lettersAt", effects->not_before);
    if (is_return(at, before))
        wf_put_flag(entry, "isReturn", true);
    if (is_bounce) {
        wf_put_text(entry, "failed", standing_template_name(event->mail.letter));
        wf_put_text(entry, "failed_id", event->mail.id);
    }
    wf_activity_put(plan, LOG, event->meta.self.id, NULL, LOG_STEPS, entry);
}

json_t *standing_log_answer(struct wf_store *store, const struct standing *standing, const char *id,
                            const json_t *asked, struct wf_error *error)
{
    json_auto_t *steps = json_array();
    if (standing->phase != STANDING_ERASED && wf_activity_read(store, LOG, id, steps, error))
        return NULL;
    return wf_activity_slice(asked, steps, SLICE_ROWS);
}

/* Appends the time of each return since `since`. */
static int find_returns(struct wf_store *store, const char *kind, const char *id, wf_time since,
                        json_t *returns, struct wf_error *error)
{
    json_auto_t *steps = json_array();
    int result = wf_activity_read(store, kind, id, steps, error);
    FOR_EACH_IN (step, steps) {
        if (wf_flag_in(step, "isReturn") && wf_number_in(step, "at") >= since)
            (void)json_array_append(returns, json_object_get(step, "at"));
    }
    return result;
}

/* Appends the end of the last day on which a designation left with a completed renewal, unless it is back. */
static void append_move_time(const struct standing_case *at, json_t *moves)
{
    wf_date last = 0;
    FOR_EACH (one, designations, at->standing) {
        if (standing_has_moved(one) && one->left_last.due != 0)
            last = standing_later(last, MAX(one->moved.on, one->since));
    }
    if (last != 0)
        wf_append(moves, json_integer(standing_midnight(VIEW_OF(at), last + 1)));
}

/* Answers {rows: [person], since} with one list for each person. A flag of the question chooses what it holds:
 *   "moves"     the time that append_move_time() finds, if any
 *   "returns"   the times of their returns
 *   neither     their letters
 * ask_log() in undo_facts.c sets these flags. */
json_t *standing_view_letters(void *context, const json_t *asked, struct wf_error *error)
{
    const struct roster *roster = context;
    const json_t *rows = json_object_get(asked, "rows");
    json_auto_t *answers = json_array();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const char *person = json_string_value(json_array_get(rows, i));
        g_autofree char *id = g_strconcat(roster->at.association->id, "~", person, NULL);
        json_t *found = json_array();
        wf_append(answers, found);
        if (!person || !roster_open(roster, person) ||
            roster->at.standing->phase == STANDING_ERASED)
            continue;
        if (wf_flag_in(asked, "moves"))
            append_move_time(&roster->at, found);
        else if ((wf_flag_in(asked, "returns") ? find_returns : wf_activity_letters)(
                     roster->store, LOG, id, wf_number_in(asked, "since"), found, error))
            return NULL;
    }
    return json_pack("{s:O}", "rows", answers);
}
