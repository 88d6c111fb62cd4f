/* Tells the courier what changed, so that it can correct or drop letters that are still unsent. A letter can wait long
 * after its values were filled in. For each applied step, standing_mail_facts() compares the standing before and after,
 * and writes "mail facts" that the courier reads before it sends: the deadlines that moved, the letters that an Undo
 * canceled, the endorsements that came, went, were renamed, reopened, or are not active, whether the person is listed,
 * and the present amounts and missing items. */
#include "standing_service.h"

#include "standing_rules.h"
#include "wf_json.h"
#include "wf_mail_facts.h"

#include <glib.h>
#include <inttypes.h>

static bool is_there(const struct standing_designation *one)
{
    return one->status != STANDING_IS_NOTHING && one->status != STANDING_IS_ARCHIVED;
}

static bool is_active(const struct standing_designation *one)
{
    return one->status == STANDING_IS_ACTIVE;
}

/* Bits of the designations that count only in the first standing. */
static unsigned only_in(const struct standing *first, const struct standing *second,
                        bool (*counts)(const struct standing_designation *))
{
    return THOSE(one, first,
                 counts(one) &&
                     !ANY(other, designations, second, counts(other) && IS_SAME_KIND(other, one)));
}

static void add_title(const struct standing_case *at, unsigned bits, struct wf_buffer *out)
{
    struct standing_items items = standing_category_items(at, (uint16_t)bits);
    standing_items_format(&items, out, NULL);
}

/* Sets the fact about each designation in `bits` to `value`. An empty value removes the fact. For a designation
 * that is gone, the value is the time, followed by the title under which it goes on, if any. */
static void note_titles(const struct standing_case *at, const char *fact, unsigned bits,
                        const char *value, const char *id, struct wf_plan *plan)
{
    for (; bits != 0; bits &= bits - 1) {
        struct wf_buffer member = {0};
        wf_buffer_text(&member, fact);
        add_title(at, bits & -bits, &member);
        wf_plan_mail_fact(plan, id, wf_buffer_string(&member), value);
        wf_buffer_fini(&member);
    }
}

enum { DUE, LATE, LISTED, AUDIT_END, LEAVE, DEADLINES };
enum { LONG_AGO = 1 }; /* stands for the last delay if there was none */
struct days {
    char values[DEADLINES][40];
};

static void put_day(struct days *days, int which, wf_date first, wf_date day, wf_date moved_on)
{
    if (day != 0 && moved_on != 0)
        (void)snprintf(days->values[which], sizeof days->values[which], "%d %d %d", first, day,
                       moved_on);
}

/* The deadlines that may have moved. The courier adds the days of a delay that is still running. */
static struct days days_of(const struct standing_case *at, bool is_last)
{
    const struct standing *standing = at->standing;
    const struct standing_cycle *cycle = is_last ? &standing->last : &standing->cycle;
    struct days days = {0};
    if (standing->phase == STANDING_ERASED)
        return days;
    struct standing_dates dates = standing_dates_of(standing, cycle->due);
    wf_date given_on = MAX(standing->late[STANDING_END_RENEWAL].given_on, dates.lost_until);
    if (cycle->due != 0 && (given_on != 0 || dates.last_day > cycle->due)) {
        g_autofree struct standing *settled = g_memdup2(standing, sizeof *standing);
        settled->late[STANDING_END_RENEWAL].letter[0] = '\0';
        struct standing_mail needs = standing_needs_by(at->policy, settled, cycle->due, at->today);
        const wf_date ends[] = {
            [DUE] = needs.due, [LATE] = needs.until, [LISTED] = needs.listed_until};
        for (int i = DUE; i <= LISTED; i++)
            put_day(&days, i, cycle->due, ends[i], MAX(given_on, LONG_AGO));
    }
    if (!is_last && standing_audit_last_day(standing) != 0)
        put_day(&days, AUDIT_END, 0, standing->audit_until,
                standing->late[STANDING_END_AUDIT].given_on);
    if (!is_last)
        put_day(&days, LEAVE, 0, standing->leave_until,
                standing->late[STANDING_END_LEAVE].given_on);
    return days;
}

static void note_days(const struct standing_case *was, const struct standing_case *at,
                      const char *id, struct wf_plan *plan)
{
    static const char *const names[DEADLINES] = {"due", "late", "listed", "audit", "leave"};
    /* 0 is the running cycle, and 1 is the last one. */
    for (int cycle = 0; cycle < 2; cycle++) {
        struct days old = days_of(was, cycle), new = days_of(at, cycle);
        for (int i = 0; i < DEADLINES; i++) {
            if (strcmp(old.values[i], new.values[i]) == 0)
                continue;
            g_autofree char *member = g_strdup_printf(WF_FACT_DAY, names[i], cycle);
            wf_plan_mail_fact(plan, id, member, new.values[i]);
        }
    }
}

/* Withdraws the letters that an Undo canceled. A courier that was paused finds each request before
 * its withdrawal, so the IDs are also noted as a fact, which it reads before it sends. */
static void withdraw_canceled(const struct standing *before, unsigned canceled, const char *id,
                              struct wf_plan *plan)
{
    static const Endorse__V1__MailWithdrawn withdrawn = ENDORSE__V1__MAIL_WITHDRAWN__INIT;
    g_autoptr(GString) letters = g_string_new(NULL);
    for (; canceled != 0; canceled &= canceled - 1) {
        const struct standing_recent_act *act = &before->recent_acts[__builtin_ctz(canceled)];
        for (int32_t i = 0; i < act->letter_count; i++) {
            char letter[33];
            standing_letter_id(act, i, letter);
            wf_plan_send(plan, WF_MESSAGE_MAIL_WITHDRAWN, letter, &withdrawn.base);
            g_string_append_printf(letters, "%s ", letter);
        }
    }
    if (letters->len > 0)
        wf_plan_mail_fact(plan, id, WF_FACT_CANCELED, letters->str);
}

/* Notes what decides whether a letter may call the person endorsed or listed. The courier also reads this for the
 * letters of their applications, and of a record that was joined to this one. */
static void note_status(const struct standing_case *was, const struct standing_case *at,
                        const struct standing_effects *effects, const char *id,
                        struct wf_plan *plan)
{
    const struct standing *before = was->standing, *after = at->standing;
    g_autofree char *since = g_strdup_printf("%" PRId64 " ", wf_plan_now(plan));
    note_titles(was, WF_FACT_REOPENED, only_in(before, after, standing_is_reopened), "", id, plan);
    note_titles(at, WF_FACT_REOPENED, only_in(after, before, standing_is_reopened), since, id,
                plan);
    if (after->phase == STANDING_ERASED) {
        note_titles(was, WF_FACT_INACTIVE, (1u << before->designation_count) - 1, "", id, plan);
        wf_plan_mail_fact(plan, id, WF_FACT_LISTING, "");
        return;
    }
    if (before->is_unlisted != after->is_unlisted)
        wf_plan_mail_fact(plan, id, WF_FACT_LISTING, after->is_unlisted ? "unlisted" : "listed");
    unsigned active = THOSE(one, after, is_active(one));
    unsigned stopped = effects->hands_on ? 0 : only_in(before, after, is_active);
    unsigned came_inactive = only_in(after, before, is_there) & ~active;
    note_titles(was, WF_FACT_INACTIVE, stopped, since, id, plan);
    note_titles(at, WF_FACT_INACTIVE, came_inactive, since, id, plan);
    /* Two age lines can share a title, which stays true while either is active. */
    if ((stopped | came_inactive) != 0)
        note_titles(at, WF_FACT_INACTIVE, active, "", id, plan);
    else if (before->association[0] != '\0') /* a new standing has no facts */
        note_titles(at, WF_FACT_INACTIVE, only_in(after, before, is_active), "", id, plan);
}

/* Compares the values themselves, so that no rule has to know which letters it outdates. */
static void note_present(const struct standing_case *was, const struct standing_case *at,
                         const char *id, struct wf_plan *plan)
{
    json_auto_t *old = standing_present_values(was), *new = standing_present_values(at);
    if (json_equal(old, new))
        return;
    struct wf_buffer value = {0};
    wf_buffer_format(&value, "%" PRId64 " ", wf_plan_now(plan));
    wf_json_dump(new, &value);
    wf_plan_mail_fact(plan, id, WF_FACT_PRESENT, wf_buffer_string(&value));
    wf_buffer_fini(&value);
}

void standing_mail_facts(const struct standing_case *at, const struct standing *before,
                         const struct standing_effects *effects, const char *id,
                         struct wf_plan *plan)
{
    struct standing_case was = *at;
    was.standing = before;
    if (at->association == NULL)
        return;
    note_status(&was, at, effects, id, plan);
    if (before->association[0] == '\0')
        return;
    note_days(&was, at, id, plan);
    withdraw_canceled(before, effects->canceled, id, plan);
    if (at->standing->phase == STANDING_ERASED) {
        note_titles(&was, WF_FACT_TITLE, (1u << before->designation_count) - 1, "", id, plan);
        wf_plan_mail_fact(plan, id, WF_FACT_CANCELED, "");
        wf_plan_mail_fact(plan, id, WF_FACT_PRESENT, "");
        return;
    }
    /* A record that is joined to another hands its payments on, and their receipts stay true. */
    if (!effects->hands_on && !standing_is_unreleased(at->standing))
        note_present(&was, at, id, plan);
    unsigned gone = only_in(before, at->standing, is_there);
    unsigned arrived = only_in(at->standing, before, is_there);
    note_titles(at, WF_FACT_TITLE, arrived, "", id, plan);
    g_autofree char *now = g_strdup_printf("%" PRId64, wf_plan_now(plan));
    if ((arrived & THOSE(one, before, standing_has_moved(one))) != 0)
        wf_plan_mail_fact(plan, id, WF_FACT_RETURNED, now);
    for (; gone != 0; gone &= gone - 1) {
        struct wf_buffer value = {0};
        wf_buffer_format(&value, "%s ", now);
        if (effects->hands_on) /* it goes on in the person's other record */
            add_title(&was, gone & -gone, &value);
        else if (effects->corrected != 0)
            add_title(at, arrived, &value);
        note_titles(&was, WF_FACT_TITLE, gone & -gone, wf_buffer_string(&value), id, plan);
        wf_buffer_fini(&value);
    }
}
