/* The pure machine of a staff account.  An account is active while it has a grant, which is one role in one scope: an
 * association, operations, or the network's exam office.  The sections below give and end roles, record ties (which
 * people's records are the holder's own), erase an account, sign in by an emailed link that works once, and keep what
 * Today, the page of waiting work, remembers.  A line is the number of one item of that work.  Links and sessions go by
 * the event's `wall` time, because a sandbox can move `now`.  account_transitions.def names the rule for each event and
 * state. */
#include "account_core.h"

#include "intake_policy.h"
#include "wf_grid.h"

#include <string.h>

enum { LINKS_MAILED_MAX = 5 /* per lifetime of a link */ };

const struct wf_reason account_reasons[ACCOUNT_REASON_COUNT] = {
#define ACCOUNT_REASON(symbol, its_code, its_text)                                                 \
    [ACCOUNT_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "account_reasons.def"
#undef ACCOUNT_REASON
};

struct work {
    const struct intake_policy *policy;
    const struct account_event *event;
    wf_time now;
    struct account_state *after;
    struct account_effects *effects;
};

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_unknown(struct work *work)
{
    (void)work;
    return wf_refused(ACCOUNT_REASON_UNKNOWN);
}

static struct wf_verdict rule_refuse_link(struct work *work)
{
    (void)work;
    return wf_refused(ACCOUNT_REASON_LINK);
}

static struct wf_verdict rule_refuse_active(struct work *work)
{
    (void)work;
    return wf_refused(ACCOUNT_REASON_ACTIVE);
}

/* ---- ties: which people's records are the holder's own ---- */

/* Returns the index of the tie, or `tie_count` if there is none. */
static int32_t find_tie(const struct account_state *account, const char *person)
{
    int32_t index = 0;
    while (index < account->tie_count && strcmp(account->ties[index].person, person) != 0)
        index++;
    return index;
}

/* Earlier releases kept a record's ID only with the role. */
enum account_tie_kind account_tie_of(const struct account_state *account, const char *person)
{
    int32_t index = find_tie(account, person);
    if (index < account->tie_count)
        return (enum account_tie_kind)account->ties[index].kind;
    for (int32_t i = 0; person[0] && i < account->grant_count; i++) {
        if (strcmp(account->grants[i].person, person) == 0)
            return ACCOUNT_TIED;
    }
    return ACCOUNT_UNSAID;
}

/* Records whether a person's record is the holder's own.  False: there is no room. */
static bool set_tie(struct account_state *after, const char person[static WF_ID_MAX + 1],
                    enum account_tie_kind kind)
{
    int32_t index = find_tie(after, person);
    if (!person[0] || index == ACCOUNT_TIES)
        return !person[0];
    after->tie_count += index == after->tie_count;
    memcpy(after->ties[index].person, person, sizeof after->ties[index].person);
    after->ties[index].kind = kind;
    return true;
}

/* ---- roles ---- */

/* "Here" is the scope that the event names. */
static bool is_here(const struct work *work, const char *association)
{
    return strcmp(association, work->event->grant.association) == 0;
}

static struct account_grant *grant_here(struct work *work, uint32_t role)
{
    return FIRST(grant, grants, work->after,
                 grant->role == role && is_here(work, grant->association));
}

uint32_t account_roles(const struct account_state *account)
{
    uint32_t roles = 0;
    FOR_EACH (grant, grants, account)
        roles |= grant->role;
    return roles;
}

uint32_t account_roles_at(const struct account_state *account, const char *association)
{
    uint32_t roles = 0;
    FOR_EACH (grant, grants, account) {
        if (strcmp(grant->association, association) == 0)
            roles |= grant->role;
    }
    return roles;
}

static bool is_by_owner(const struct account_event *event)
{
    return strcmp(wf_staff_account(event->meta.actor), event->meta.self.id) == 0;
}

/* In an association, operations names the first coordinator and does nothing else.  It also staffs the network's exam
 * office. */
static uint16_t check_actor(const struct work *work)
{
    const struct account_event *event = work->event;
    bool names_coordinator =
        event->kind == ACCOUNT_EVENT_GRANT && event->grant.role == STAFF_COORDINATOR;
    const char *actor = event->meta.actor;
    if (!wf_is_staff(actor))
        return ACCOUNT_REASON_NONE; /* the terminal */
    /* A coordinator may make themselves registrar: they know the examinees, and often work
     * alone. */
    bool may_be_own = event->grant.role == STAFF_REGISTRAR &&
                      account_roles_at(work->after, event->grant.association) & STAFF_COORDINATOR;
    if (is_by_owner(event) && !may_be_own)
        return ACCOUNT_REASON_OWN;
    if (!wf_is_staff_of(actor, event->grant.association) &&
        !((names_coordinator || strcmp(event->grant.association, STAFF_NETWORK) == 0) &&
          wf_is_staff_of(actor, STAFF_OPS)))
        return ACCOUNT_REASON_ELSEWHERE;
    return ACCOUNT_REASON_NONE;
}

static bool role_fits_scope(const struct work *work)
{
    const struct account_grant *grant = &work->event->grant;
    if (is_here(work, STAFF_OPS))
        return grant->role == STAFF_OPERATIONS || grant->role == STAFF_AUDITOR;
    bool is_for_exams = grant->role == STAFF_REGISTRAR || grant->role == STAFF_CHIEF_READER ||
                        grant->role == STAFF_COMMITTEE;
    if (is_here(work, STAFF_NETWORK))
        return is_for_exams;
    return wf_policy_association(work->policy->book, grant->association) &&
           (is_for_exams || grant->role == STAFF_COORDINATOR || grant->role == STAFF_REVIEWER ||
            grant->role == STAFF_AUDITOR || grant->role == STAFF_STAND_IN ||
            grant->role == STAFF_ADVISOR);
}

static bool is_everywhere(const char *scope)
{
    return strcmp(scope, STAFF_OPS) == 0 || strcmp(scope, STAFF_NETWORK) == 0;
}

/* True if the grant and `roles` together would let one person link an exam paper to its writer.  A
 * role that sees papers conflicts with a registrar anywhere, and in the same scope with the roles
 * that see when an application's exam changes. */
static bool unblinds(const struct account_grant *grant, uint32_t roles, const char *scope)
{
    uint32_t identifying_roles = STAFF_REGISTRAR;
    if (is_everywhere(scope) || is_everywhere(grant->association) ||
        strcmp(scope, grant->association) == 0)
        identifying_roles |= STAFF_COORDINATOR | STAFF_STAND_IN | STAFF_AUDITOR | STAFF_OPERATIONS;
    return (grant->role & STAFF_BLIND && roles & identifying_roles) ||
           (grant->role & identifying_roles && roles & STAFF_BLIND);
}

/* Refuses a role that conflicts with a current one.  Staff also cannot grant one that conflicts
 * with a former role, since its holder remembers names.  An operator can, after the sitting. */
static uint16_t check_blindness(const struct work *work)
{
    const struct account_state *account = work->after;
    const struct account_grant *grant = &work->event->grant;
    FOR_EACH (one, grants, account) {
        if (unblinds(grant, one->role, one->association))
            return ACCOUNT_REASON_UNBLINDS;
    }
    for (int32_t i = 0; wf_is_staff(work->event->meta.actor) && i < account->former_count; i++) {
        if (unblinds(grant, account->former[i].roles, account->former[i].association))
            return ACCOUNT_REASON_CHANGES_SIDES;
    }
    return ACCOUNT_REASON_NONE;
}

static struct wf_verdict rule_grant(struct work *work)
{
    const struct account_event *event = work->event;
    uint16_t refusal = check_actor(work);
    if (refusal)
        return wf_refused(refusal);
    if (!role_fits_scope(work))
        return wf_refused(ACCOUNT_REASON_PLACE);
    if (grant_here(work, event->grant.role))
        return wf_ignored();
    uint32_t roles_here = account_roles_at(work->after, event->grant.association);
    /* A stand-in can have no other role in the same scope. */
    if (roles_here && (roles_here | event->grant.role) & STAFF_STAND_IN)
        return wf_refused(ACCOUNT_REASON_STAND_IN);
    refusal = check_blindness(work);
    if (refusal)
        return wf_refused(refusal);
    if (work->after->grant_count == ACCOUNT_GRANTS)
        return wf_refused(ACCOUNT_REASON_ROLES_FULL);
    if (!set_tie(work->after, event->grant.person, ACCOUNT_TIED))
        return wf_refused(ACCOUNT_REASON_TIES_FULL);
    struct account_grant *grant = &work->after->grants[work->after->grant_count++];
    *grant = event->grant;
    grant->since = work->now;
    grant->notified_on = WF_NO_DATE;
    work->effects->mail = ACCOUNT_MAIL_INVITATION;
    return wf_applied();
}

/* Only the first invitation names a person: the Record of other associations shows that name. */
static struct wf_verdict rule_open(struct work *work)
{
    struct account_state *after = work->after;
    if (after->erase_at || after->key_due)
        return wf_refused(ACCOUNT_REASON_ERASING);
    if (!after->name.length) {
        after->name = work->event->name;
        after->email = work->event->email;
    }
    if (!after->name.length || !after->email.length)
        return wf_refused(ACCOUNT_REASON_NAMELESS);
    return rule_grant(work);
}

static void forget_marks_here(const struct work *work, struct account_mark *marks, int32_t *count)
{
    for (int32_t i = *count - 1; i >= 0; i--) {
        if (is_here(work, marks[i].association))
            wf_drop(&marks[i], &marks[--*count], sizeof *marks);
    }
}

static void remember_former_role(const struct work *work)
{
    struct account_state *after = work->after;
    int32_t index = 0;
    while (index < after->former_count && !is_here(work, after->former[index].association))
        index++;
    if (index == ACCOUNT_GRANTS)
        return;
    after->former_count += index == after->former_count;
    memcpy(after->former[index].association, work->event->grant.association,
           sizeof after->former[0].association);
    after->former[index].roles |= work->event->grant.role;
}

static struct wf_verdict rule_end(struct work *work)
{
    struct account_state *after = work->after;
    struct account_grant *grant = grant_here(work, work->event->grant.role);
    uint16_t refusal = check_actor(work);
    if (refusal || !grant)
        return wf_refused(refusal ? refusal : ACCOUNT_REASON_UNKNOWN);
    /* A tie that only this grant records is copied into `ties`, so that it outlasts the grant. */
    if (!set_tie(after, grant->person, account_tie_of(after, grant->person)))
        return wf_refused(ACCOUNT_REASON_TIES_FULL);
    remember_former_role(work);
    if (grant->role & (STAFF_WITH_TODAY | STAFF_OPERATIONS)) {
        forget_marks_here(work, after->aside, &after->aside_count);
        forget_marks_here(work, after->emailed, &after->notified_count);
    }
    DROP(grant, grants, after);
    memset(after->sessions, 0, sizeof after->sessions);
    after->session_count = 0;
    return wf_applied();
}

/* ---- the owner's own records ---- */

/* Sets the tie to the event's person.  Staff other than the holder can do so only if the account has a role in their
 * scope, or is an auditor in operations. */
static struct wf_verdict record_tie(struct work *work, enum account_tie_kind kind)
{
    const struct account_event *event = work->event;
    char scope[STAFF_SCOPE_MAX + 1];
    if (wf_is_staff(event->meta.actor) && !is_by_owner(event) &&
        !account_roles_at(work->after, wf_staff_association(event->meta.actor, scope)) &&
        !(account_roles_at(work->after, STAFF_OPS) & STAFF_AUDITOR))
        return wf_refused(ACCOUNT_REASON_ELSEWHERE);
    if (!event->grant.person[0] || account_tie_of(work->after, event->grant.person) == kind)
        return wf_ignored();
    return set_tie(work->after, event->grant.person, kind) ? wf_applied()
                                                           : wf_refused(ACCOUNT_REASON_TIES_FULL);
}

static struct wf_verdict rule_tie(struct work *work)
{
    return record_tie(work, ACCOUNT_TIED);
}

/* Someone else can undo a tie.  The holder can only deny one about which nothing is recorded yet. */
static struct wf_verdict rule_untie(struct work *work)
{
    enum account_tie_kind current = account_tie_of(work->after, work->event->grant.person);
    if (!is_by_owner(work->event))
        return record_tie(work, ACCOUNT_UNTIED);
    if (current == ACCOUNT_TIED)
        return wf_refused(ACCOUNT_REASON_OWN_TIE);
    return current == ACCOUNT_UNSAID ? record_tie(work, ACCOUNT_DENIED) : wf_ignored();
}

static struct wf_verdict rule_answer(struct work *work)
{
    if (!is_by_owner(work->event) || work->after->answered_at)
        return wf_ignored();
    work->after->answered_at = work->now;
    return wf_applied();
}

/* ---- erasure ---- */

/* An erasure removes the name everywhere, so staff erase only those who worked in their scope. */
static uint16_t check_eraser(const struct work *work)
{
    const struct account_state *after = work->after;
    const char *actor = work->event->meta.actor;
    int32_t here = 0;
    FOR_EACH (former, former, after)
        here += wf_is_staff_of(actor, former->association);
    if (!after->name.length || (wf_is_staff(actor) && !here))
        return ACCOUNT_REASON_NO_ACCOUNT;
    return wf_is_staff(actor) && here < after->former_count ? ACCOUNT_REASON_WORKED_ELSEWHERE
                                                            : ACCOUNT_REASON_NONE;
}

static struct wf_verdict rule_erase(struct work *work)
{
    uint16_t refusal = check_eraser(work);
    if (refusal)
        return wf_refused(refusal);
    if (work->after->erase_at)
        return wf_ignored();
    work->after->erase_at = work->now + WF_UNDO_WINDOW;
    return wf_applied();
}

static struct wf_verdict rule_keep(struct work *work)
{
    uint16_t refusal = check_eraser(work);
    if (refusal)
        return wf_refused(refusal);
    if (!work->after->erase_at)
        return wf_ignored();
    work->after->erase_at = 0;
    return wf_applied();
}

wf_time account_next_deadline(const void *policy, const void *state)
{
    const struct account_state *account = state;
    (void)policy;
    if (account->erase_at)
        return account->erase_at;
    return account->key_due ? account->key_due : WF_NEVER;
}

/* Clears the account and destroys its key.  `key_due` retries until that is confirmed. */
static struct wf_verdict forget(struct work *work, wf_time erased_at)
{
    struct account_state *after = work->after;
    memset(after, 0, sizeof *after);
    after->erased_at = erased_at;
    after->key_due = work->now + WF_MINUTE;
    work->effects->destroys_key = true;
    return wf_applied();
}

static struct wf_verdict rule_forget(struct work *work)
{
    const struct account_state *after = work->after;
    if (account_next_deadline(work->policy, after) > work->now ||
        wf_undo_is_held(&work->event->meta.undo, after->erase_at))
        return wf_ignored();
    return forget(work, after->erase_at ? work->now : after->erased_at);
}

/* Repeats an erasure after a restore.  Its time is stored even if the backup lacks the account, so
 * that a later restore does not erase someone who was invited again since. */
static struct wf_verdict rule_erase_again(struct work *work)
{
    /* For this event, `link.until` carries the time of the erasure. */
    wf_time erased_at = work->event->link.until;
    if (wf_is_staff(work->event->meta.actor))
        return wf_refused(ACCOUNT_REASON_NO_ACCOUNT);
    return work->after->erased_at < erased_at ? forget(work, erased_at) : wf_ignored();
}

static struct wf_verdict rule_key_gone(struct work *work)
{
    if (!work->after->key_due)
        return wf_ignored();
    work->after->key_due = 0;
    return wf_applied();
}

/* ---- links and sessions ---- */

static int32_t mailed_lately(const struct account_state *account, wf_time wall)
{
    bool is_lately = wall > account->mailed_since - STAFF_LINK_LIFE &&
                     wall < account->mailed_since + STAFF_LINK_LIFE;
    return is_lately ? account->mailed : 0;
}

bool account_mails_link(const struct account_state *account, wf_time wall)
{
    return account->grant_count && mailed_lately(account, wall) < LINKS_MAILED_MAX;
}

static struct wf_verdict rule_mail_link(struct work *work)
{
    struct account_state *after = work->after;
    wf_time wall = work->event->wall;
    if (!account_mails_link(after, wall))
        return wf_ignored();
    after->mailed = mailed_lately(after, wall) + 1;
    if (after->mailed == 1)
        after->mailed_since = wall;
    work->effects->mail = ACCOUNT_MAIL_LINK;
    return wf_applied();
}

bool account_takes_link(const struct account_state *account, struct account_link link, wf_time wall)
{
    for (int32_t i = 0; i < account->used_count; i++) {
        if (account->used[i].number == link.number)
            return false;
    }
    return account->grant_count && link.until > wall && link.until > account->links_after;
}

/* When the list of used links is full, the oldest goes, and `links_after` keeps it from being used again. */
static void use_link(struct account_state *after, struct account_link link)
{
    if (after->used_count == ACCOUNT_LINKS) {
        if (after->used[0].until > after->links_after)
            after->links_after = after->used[0].until;
        DROP(after->used, used, after);
    }
    after->used[after->used_count++] = link;
}

static struct wf_verdict rule_sign_in(struct work *work)
{
    struct account_state *after = work->after;
    if (!account_takes_link(after, work->event->link, work->event->wall))
        return wf_refused(ACCOUNT_REASON_LINK);
    /* An operator can sign in as anyone by a printed link, so its use is emailed, except at
     * first. */
    if (work->event->link.number & STAFF_LINK_PRINTED && after->used_count)
        work->effects->mail = ACCOUNT_MAIL_PRINTED;
    use_link(after, work->event->link);
    if (after->session_count == ACCOUNT_SESSIONS)
        DROP(after->sessions, sessions, after);
    struct account_session *session = &after->sessions[after->session_count++];
    memcpy(session->sha256, work->event->session, sizeof session->sha256);
    session->until = work->event->wall + STAFF_SESSION_LIFE;
    return wf_applied();
}

static int32_t find_session(const struct account_state *account, const uint8_t sha256[static 32])
{
    for (int32_t i = 0; i < account->session_count; i++) {
        if (memcmp(account->sessions[i].sha256, sha256, 32) == 0)
            return i;
    }
    return -1;
}

bool account_has_session(const struct account_state *account, const uint8_t sha256[static 32],
                         wf_time wall)
{
    int32_t index = find_session(account, sha256);
    return index >= 0 && wall < account->sessions[index].until;
}

static struct wf_verdict rule_sign_out(struct work *work)
{
    int32_t index = find_session(work->after, work->event->session);
    if (index < 0)
        return wf_ignored();
    DROP(&work->after->sessions[index], sessions, work->after);
    return wf_applied();
}

/* ---- Today, and emails about work ---- */

/* Of the account's roles here that have a Today page, the one with the lowest bit, or 0. */
uint32_t account_today_role(const struct account_state *account, const char *association)
{
    uint32_t roles = account_roles_at(account, association) & STAFF_WITH_TODAY;
    return roles & -roles;
}

static struct account_grant *grant_with_today(struct work *work)
{
    return grant_here(work, account_today_role(work->after, work->event->grant.association));
}

static struct wf_verdict rule_visit(struct work *work)
{
    struct account_grant *grant = grant_with_today(work);
    if (!grant)
        return wf_ignored();
    if (work->now - grant->visit >= STAFF_VISIT_PAUSE)
        grant->visit_before = grant->visit;
    grant->visit = work->now;
    return wf_applied();
}

static struct account_mark mark_here(const struct work *work, uint32_t line)
{
    struct account_mark mark = {.line = line, .until = work->event->day};
    memcpy(mark.association, work->event->grant.association, sizeof mark.association);
    return mark;
}

/* Sets a line aside until the event's day or, without a day, brings it back.  Expired marks are dropped too. */
static struct wf_verdict rule_set_aside(struct work *work)
{
    struct account_state *after = work->after;
    if (!grant_with_today(work))
        return wf_refused(ACCOUNT_REASON_UNKNOWN);
    for (int32_t i = after->aside_count - 1; i >= 0; i--) {
        const struct account_mark *mark = &after->aside[i];
        if ((mark->line == work->event->line && is_here(work, mark->association)) ||
            mark->until < wf_time_to_utc_date(work->now))
            DROP(&after->aside[i], aside, after);
    }
    if (work->event->day == WF_NO_DATE)
        return wf_applied();
    if (after->aside_count == ACCOUNT_MARKS)
        return wf_refused(ACCOUNT_REASON_ASIDE_FULL);
    after->aside[after->aside_count++] = mark_here(work, work->event->line);
    return wf_applied();
}

static struct wf_verdict rule_choose(struct work *work)
{
    work->after->mails_off = work->event->mails_off;
    if (!work->event->name.length)
        return wf_applied();
    /* The invited name is kept, because a new one must not end the question about a namesake. */
    if (!work->after->invited_name.length)
        work->after->invited_name = work->after->name;
    work->after->name = work->event->name;
    return wf_applied();
}

static bool was_emailed(const struct work *work, uint32_t line)
{
    for (int32_t i = 0; i < work->after->notified_count; i++) {
        if (work->after->emailed[i].line == line &&
            is_here(work, work->after->emailed[i].association))
            return true;
    }
    return false;
}

enum { REMINDER_DAYS = 7 };

static int32_t count_news(const struct work *work)
{
    int32_t news = 0;
    for (int32_t i = 0; i < work->event->line_count; i++)
        news += !was_emailed(work, work->event->lines[i]);
    return news;
}

static void remember_emailed(struct work *work)
{
    struct account_state *after = work->after;
    forget_marks_here(work, after->emailed, &after->notified_count);
    for (int32_t i = 0; i < work->event->line_count && after->notified_count < ACCOUNT_MARKS; i++)
        after->emailed[after->notified_count++] = mark_here(work, work->event->lines[i]);
}

/* Emails about waiting work at most once a day: if a line is new, or as a reminder after REMINDER_DAYS. */
static struct wf_verdict rule_tell_waiting(struct work *work)
{
    const struct account_event *event = work->event;
    struct account_state *after = work->after;
    struct account_grant *grant = grant_with_today(work);
    int32_t news = count_news(work);
    if (!grant || grant->notified_on >= event->day || after->mails_off & STAFF_MAIL_WAITING)
        return wf_ignored();
    if (!news && !(event->is_reminder && grant->notified_on + REMINDER_DAYS <= event->day))
        return wf_ignored();
    grant->notified_on = event->day;
    remember_emailed(work);
    *work->effects = (struct account_effects){.mail = ACCOUNT_MAIL_WAITING, .new_lines = news};
    return wf_applied();
}

/* Emails operations about conditions.  An ended condition is forgotten, so it is reported again if
 * it returns.  No one can turn these emails off. */
static struct wf_verdict rule_tell_conditions(struct work *work)
{
    const struct account_event *event = work->event;
    struct account_grant *grant = grant_here(work, STAFF_OPERATIONS);
    int32_t known = work->after->notified_count;
    if (!grant || grant->notified_on >= event->day)
        return wf_ignored();
    bool is_due =
        count_news(work) || (event->line_count && grant->notified_on + REMINDER_DAYS <= event->day);
    remember_emailed(work);
    if (!is_due)
        return work->after->notified_count < known ? wf_applied() : wf_ignored();
    grant->notified_on = event->day;
    work->effects->mail = ACCOUNT_MAIL_CONDITIONS;
    return wf_applied();
}

static struct wf_verdict rule_tell_review(struct work *work)
{
    uint32_t which = work->event->is_reminder ? STAFF_MAIL_DUE : STAFF_MAIL_FILE;
    if (!grant_here(work, STAFF_REVIEWER) || work->after->mails_off & which)
        return wf_ignored();
    work->effects->mail = work->event->is_over ? ACCOUNT_MAIL_REVIEW_OVER : ACCOUNT_MAIL_REVIEW;
    return wf_applied();
}

/* Changes nothing.  The plan emails the people whom the event lists. */
static struct wf_verdict rule_tell_others(struct work *work)
{
    return work->event->coordinator_count ? wf_applied() : wf_ignored();
}

typedef struct wf_verdict rule_f(struct work *work);
static rule_f *const transitions[ACCOUNT_EVENT_COUNT][ACCOUNT_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(ACCOUNT_STATE_COUNT, rule_, __VA_ARGS__),
#include "account_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict account_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects)
{
    struct work work = {
        .policy = policy, .event = event, .now = now, .after = after, .effects = effects};
    *work.after = *(const struct account_state *)before;
    enum account_state_id state = work.after->grant_count ? ACCOUNT_ACTIVE : ACCOUNT_NONE;
    struct wf_verdict verdict = transitions[work.event->kind][state](&work);
    if (verdict.step != WF_APPLIED)
        memset(after, 0, sizeof *work.after);
    else if (work.event->is_quiet)
        work.effects->mail = ACCOUNT_MAIL_NONE;
    return verdict;
}

bool account_is_valid(const void *state, const char **broken)
{
    const struct account_state *account = state;
    *broken = "no one without a role is signed in";
    return account->grant_count || !account->session_count;
}
