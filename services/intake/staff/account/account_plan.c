/* Sends the emails and starts the jobs that follow from a decision about a staff account.  The account's core picks the
 * letter to its holder.  The event's `coordinators` lists the other staff who are told, whom account_seal.c chose
 * before it was journaled.  After the commit, account_perform() destroys an erased account's key, and rechecks the exam
 * readers, whose conflicts depend on staff roles. */
#include "account_acts.h"

#include "application_briefs.h"
#include "erasure.h"
#include "office.h"
#include "outcome_plan.h"
#include "reader_staff.h"
#include "wf_format_text.h"
#include "wf_health.h"
#include "wf_log.h"
#include "wf_plan_mail.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <stdio.h>

#include "account_mail_texts.def"

enum { ARGUMENTS = 3, CONDITIONS_MAX = 9 /* so many fit one argument of a letter */ };

struct letter {
    const char *name;
    const char *to;          /* NULL: the account itself */
    const char *association; /* NULL: that of the event */
    bool signs_in;
    struct wf_value values[ARGUMENTS];
};

static void send_letter(struct outcome_plan *outcomes, const struct account_event *event,
                        struct letter letter)
{
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    struct wf_value given[ARGUMENTS] = {0};
    size_t count = 0;
    for (size_t i = 0; i < ARGUMENTS && letter.values[i].name; i++) {
        if (letter.values[i].value[0])
            given[count++] = letter.values[i];
    }
    mail.template_name = letter.name;
    mail.about_person_id = event->meta.self.id;
    mail.to_person_id = letter.to ? letter.to : mail.about_person_id;
    mail.association = letter.association ? letter.association : event->grant.association;
    mail.link_application = mail.to_person_id;
    mail.link_purpose = ENDORSE__V1__LINK_PURPOSE__LINK_STAFF;
    if (letter.signs_in) {
        mail.link_request = wf_account_link_end(event->wall);
        mail.link_generation = wf_account_link_number(event->meta.entropy, false);
    }
    wf_plan_mail(outcomes->plan, outcomes->ordinal++, mail, given, count);
}

static bool has_line(const struct account_event *event, uint32_t line)
{
    for (int32_t i = 0; i < event->line_count; i++) {
        if (event->lines[i] == line)
            return true;
    }
    return false;
}

/* Emails the conditions that the act lists.  The act has only their numbers, so no detail can reach the letter. */
static void send_conditions(struct outcome_plan *outcomes, const struct account_event *event)
{
    struct wf_buffer list = {0};
    unsigned count = 0;
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        enum wf_condition condition = (enum wf_condition)i;
        const struct wf_condition_row *row = wf_condition_row(condition);
        if (has_line(event, wf_condition_line(condition)) && count++ < CONDITIONS_MAX)
            wf_buffer_format(&list, "%s%s (%s)\n%s", list.length ? "\n\n" : "", row->sentence,
                             row->id, wf_health_remedy(condition, wf_snapshot_is_container()));
    }
    g_autofree char *text = g_strdup(wf_buffer_string(&list));
    if (count)
        send_letter(outcomes, event,
                    (struct letter){
                        .name = "staff-conditions",
                        .values = {{"conditions", g_strdelimit(text, "`", '"')},
                                   {"more", count > CONDITIONS_MAX ? TEXT_MORE_CONDITIONS : ""}}});
    wf_buffer_fini(&list);
}

static void write_to_account(struct outcome_plan *outcomes, const struct account_event *event,
                             const struct account_state *after,
                             const struct account_effects *effects)
{
    char day[WF_DATE_TEXT] = "", review[9] = "";
    if (event->line)
        (void)snprintf(review, sizeof review, "%x", event->line);
    switch (effects->mail) {
    case ACCOUNT_MAIL_NONE:
        break;
    case ACCOUNT_MAIL_INVITATION:
        send_letter(outcomes, event,
                    (struct letter){.name = "staff-invited",
                                    .signs_in = true,
                                    .values = {{"role", wf_role_words(event->grant.role)}}});
        break;
    case ACCOUNT_MAIL_LINK:
        send_letter(outcomes, event,
                    (struct letter){.name = "staff-link",
                                    .signs_in = true,
                                    .association = after->grants[0].association});
        break;
    case ACCOUNT_MAIL_WAITING:
        if (!effects->new_lines) {
            send_letter(outcomes, event, (struct letter){.name = "staff-still-waiting"});
            break;
        }
        send_letter(
            outcomes, event,
            (struct letter){
                .name = "staff-waiting",
                .values = {{"new", wf_counted(effects->new_lines, TEXT_NEW_ITEM, TEXT_NEW_ITEMS)},
                           {"all", wf_counted(event->line, TEXT_ITEM, TEXT_ITEMS)},
                           {"registrar",
                            event->grant.role == STAFF_REGISTRAR ? TEXT_LACKS_REGISTRAR : ""}}});
        break;
    case ACCOUNT_MAIL_REVIEW:
        if (event->day != WF_NO_DATE)
            wf_date_format(event->day, day);
        send_letter(outcomes, event,
                    (struct letter){.name = "staff-review",
                                    .values = {{"news", event->is_reminder ? TEXT_REVIEW_DUE
                                                                           : TEXT_REVIEW_CAME},
                                               {"due-date", day},
                                               {"case", review}}});
        break;
    case ACCOUNT_MAIL_REVIEW_OVER:
        send_letter(outcomes, event,
                    (struct letter){.name = "staff-review-over", .values = {{"case", review}}});
        break;
    case ACCOUNT_MAIL_CONDITIONS:
        send_conditions(outcomes, event);
        break;
    case ACCOUNT_MAIL_PRINTED:
        send_letter(outcomes, event,
                    (struct letter){.name = "staff-printed-link",
                                    .association = after->grants[0].association});
        break;
    }
}

static struct letter letter_to_others(const struct account_event *event, const char *scope)
{
    bool is_at_ops = strcmp(event->grant.association, STAFF_OPS) == 0;
    if (event->kind == ACCOUNT_EVENT_TELL_WEBHOOK)
        return (struct letter){.name = "staff-webhook-changed",
                               .values = {{"portal", event->portal}}};
    if (event->kind == ACCOUNT_EVENT_UNTIE)
        return (struct letter){.name = event->is_alone ? "staff-namesake-alone" : "staff-namesake",
                               .association = scope};
    if (event->is_concerned)
        return (struct letter){.name = "staff-role-near-own-case",
                               .values = {{"role", wf_role_words(event->grant.role)}}};
    if (is_at_ops && event->grant.role == STAFF_AUDITOR)
        return (struct letter){.name = "staff-auditor-added"};
    if (event->grant.role == STAFF_COORDINATOR && wf_is_staff_of(event->meta.actor, STAFF_OPS))
        return (struct letter){.name = "staff-first-coordinator"};
    return (struct letter){.name = "staff-role-given",
                           .values = {{"role", wf_role_words(event->grant.role)}}};
}

/* Sessions and Today change often, and no one else needs them. */
static bool changes_team(enum account_event_id kind)
{
    return kind != ACCOUNT_EVENT_MAIL_LINK && kind != ACCOUNT_EVENT_SIGN_IN &&
           kind != ACCOUNT_EVENT_SIGN_OUT && kind != ACCOUNT_EVENT_VISIT &&
           kind != ACCOUNT_EVENT_SET_ASIDE && kind != ACCOUNT_EVENT_TELL_WAITING &&
           kind != ACCOUNT_EVENT_TELL_REVIEW && kind != ACCOUNT_EVENT_TELL_CONDITIONS;
}

struct leaving {
    struct wf_plan *plan;
    const char *advisor;
};

static void leave_file(void *context, const char *id, const struct read_brief *brief)
{
    const struct leaving *leaving = context;
    Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
    message.person_id = leaving->advisor;
    if (brief->state != APPLICATION_ENDORSED && strcmp(brief->advisor, leaving->advisor) == 0)
        wf_plan_send(leaving->plan, WF_MESSAGE_HELPER_DROPPED, id, &message.base);
}

/* Takes the account off its applicants' files at each association where this step ended its role as an advisor.  A
 * former advisor must not hear how they fare. */
static int leave_applicants(struct intake *intake, const char *id,
                            const struct account_state *before, const struct account_state *after,
                            struct wf_plan *plan, struct wf_error *error)
{
    for (int32_t i = 0; intake && intake->worker && i < before->grant_count; i++) {
        const struct account_grant *grant = &before->grants[i];
        struct leaving leaving = {plan, grant->person[0] ? grant->person : id};
        if (grant->role == STAFF_ADVISOR &&
            !(account_roles_at(after, grant->association) & STAFF_ADVISOR) &&
            read_files_each(intake, grant->association, leave_file, &leaving, error))
            return -1;
    }
    return 0;
}

static int account_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    const struct account_event *act = event;
    struct outcome_plan outcomes = {.plan = plan, .meta = &act->meta};
    char scope[STAFF_SCOPE_MAX + 1];
    if (verdict.step != WF_APPLIED)
        return 0;
    if (changes_team(act->kind))
        account_team_touch(plan, act->meta.self.id);
    bool destroys_key = ((const struct account_effects *)effects)->destroys_key;
    wf_time erased_at = destroys_key ? ((const struct account_state *)after)->erased_at : 0;
    if (destroys_key)
        wf_plan_erase(plan);
    if (act->kind == ACCOUNT_EVENT_GRANT || act->kind == ACCOUNT_EVENT_END ||
        act->kind == ACCOUNT_EVENT_TIE || act->kind == ACCOUNT_EVENT_UNTIE || destroys_key)
        wf_plan_perform(plan, &erased_at, sizeof erased_at);
    if (act->grant.role & STAFF_BLIND)
        office_plan_card(service, plan, act->meta.self.id, after);
    write_to_account(&outcomes, act, after, effects);
    for (int32_t i = 0; i < act->coordinator_count; i++) {
        struct letter letter = letter_to_others(act, wf_staff_association(act->meta.actor, scope));
        letter.to = act->coordinators[i];
        send_letter(&outcomes, act, letter);
    }
    return leave_applicants(service, act->meta.self.id, before, after, plan, error);
}

/* Destroys an erased account's key.  On failure, the account's deadline retries. */
static void destroy_key(struct intake *intake, const struct wf_address *account, wf_time erased_at)
{
    Endorse__V1__AccountAct done = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct wf_error error = {0};
    if (erasure_carry_out(intake, account->id, "", &error) < 0) {
        wf_log(WF_LOG_ERASURE, "person=%s cause=%s", account->id, error.text);
        return;
    }
    done.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_KEY_DESTROYED;
    done.until_ms = erased_at;
    (void)intake_submit(intake, WF_MESSAGE_ACCOUNT_ACT, *account, "key-destroyed", &done.base);
}

void account_perform(struct intake *intake, const struct wf_address *account, const void *job)
{
    wf_time erased_at = *(const wf_time *)job; /* 0: only a role or a tie has changed */
    if (erased_at)
        destroy_key(intake, account, erased_at);
    reader_recheck(intake, NULL);
}

static void name_waits(void *state, struct wf_waits *waits)
{
    wf_waits_add(waits, &((struct account_state *)state)->erase_at, NULL, WF_UNDO_PLAIN);
}

const struct wf_machine account_machine = {
    .kind = "account",
    .discreet = true,
    .state_size = sizeof(struct account_state),
    .event_size = sizeof(struct account_event),
    .effects_size = sizeof(struct account_effects),
    .step = account_step,
    .next_deadline = account_next_deadline,
    .waits = name_waits,
    .is_valid = account_is_valid,
    .reasons = account_reasons,
    .reason_count = ACCOUNT_REASON_COUNT,
    .read = account_read,
    .write = account_write,
    .plan = account_plan,
};
