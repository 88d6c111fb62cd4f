/* Turns a decision about a letter (an "effect") into what is committed with it: the job for the next attempt, reports
 * to the "asker" that requested the letter, and its row in the operators' list of undelivered letters.  effect_plan, at
 * the end, is the entry point.  A letter that names a deadline and leaves late gives the lost days back: the printed
 * date moves, and the asker is told how far.  Letters of the exam desk are not listed, since that would reveal who is a
 * reader.  Those to examinees are listed only for the staff who know the result. */
#include "courier_pending.h"
#include "deliveries.h"
#include "effect_codec.h"
#include "news_other_letters.h"
#include "pace_queue_stored.h"
#include "undelivered_of_person.h"
#include "wf_arena.h"
#include "wf_days.h"
#include "wf_entry.h"
#include "wf_mail_cause.h"
#include "wf_mail_return.h"
#include "wf_staff.h"

#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

/* ---- reports ---- */

static Endorse__V1__MailState reported_state(const struct effect *after,
                                             const struct effect_effects *effects)
{
    static const Endorse__V1__MailState states[EFFECT_STATE_COUNT] = {
        [EFFECT_SENT] = ENDORSE__V1__MAIL_STATE__MAIL_SENT,
        [EFFECT_BOUNCED] = ENDORSE__V1__MAIL_STATE__MAIL_BOUNCED,
        [EFFECT_GIVEN_UP] = ENDORSE__V1__MAIL_STATE__MAIL_GIVEN_UP,
        [EFFECT_NO_ADDRESS] = ENDORSE__V1__MAIL_STATE__MAIL_NO_ADDRESS,
        [EFFECT_UNCERTAIN] = ENDORSE__V1__MAIL_STATE__MAIL_UNKNOWN,
        [EFFECT_WITHDRAWN] = ENDORSE__V1__MAIL_STATE__MAIL_WITHDRAWN};
    if (effects->notifies_late)
        return ENDORSE__V1__MAIL_STATE__MAIL_LATE;
    if (effects->ask_anew)
        return ENDORSE__V1__MAIL_STATE__MAIL_WANTED_AGAIN;
    return states[after->state];
}

/* WF_MESSAGE_TICK if this asker gets no reports. */
static enum wf_message report_message_for(const struct wf_address *asker)
{
    if (asker->service == WF_REFERENCE && strcmp(asker->kind, "ratings") == 0)
        return WF_MESSAGE_MAIL_REPORTED_RATINGS;
    if (asker->service == WF_INTAKE && strcmp(asker->kind, "application") == 0)
        return WF_MESSAGE_MAIL_REPORTED_APPLICATION;
    if (asker->service == WF_RENEWAL && strcmp(asker->kind, "standing") == 0)
        return WF_MESSAGE_MAIL_REPORTED_STANDING;
    return WF_MESSAGE_TICK;
}

static void report(const struct effect_event *event, const struct effect *before,
                   const struct effect *after, const struct effect_effects *effects,
                   struct wf_plan *plan)
{
    const struct effect_mail *sent = &after->mail;
    enum wf_message message = report_message_for(&sent->asker);
    /* Lost days are reported once, and not again when a sent letter bounces later. */
    int32_t days = effects->report && !effect_ended(before->state) ? effect_days_late(after) : 0;
    bool names_day = event->named.last || event->named.on_time;
    if (message == WF_MESSAGE_TICK ||
        (message == WF_MESSAGE_MAIL_REPORTED_STANDING && !after->late && !days && !names_day &&
         after->state != EFFECT_BOUNCED))
        return; /* a standing does nothing with a letter that left in time */
    bool doubtful = after->state == EFFECT_SENT && after->possibly_twice;
    Endorse__V1__MailReported reported = ENDORSE__V1__MAIL_REPORTED__INIT;
    reported.effect_id = event->meta.self.id;
    /* "Given up" would make the asker doubt the address, so an unfit letter reads "withdrawn". */
    reported.state =
        event->is_unfit ? ENDORSE__V1__MAIL_STATE__MAIL_WITHDRAWN : reported_state(after, effects);
    reported.at_ms = wf_plan_now(plan);
    reported.detail = doubtful ? "possibly sent twice" : after->detail;
    reported.to_person_id = sent->to_person;
    reported.template_name = sent->template_name;
    reported.link_request = sent->link_request;
    reported.link_generation = sent->link_generation;
    reported.days_late = (uint32_t)days;
    Endorse__V1__NamedDays named = effect_news_named(event->named);
    reported.named = names_day ? &named : NULL;
    reported.is_retry = effect_is_resent(after);
    if (message == WF_MESSAGE_MAIL_REPORTED_STANDING && after->state == EFFECT_BOUNCED)
        reported.sent_at_ms = after->begun;
    wf_plan_send(plan, message, sent->asker.id, &reported.base);
}

/* Whether the letter goes to an address that the person had before. */
bool effect_is_to_former(const struct effect_mail *mail)
{
    return strcmp(mail->template_name, "address-changed") == 0 ||
           strcmp(mail->template_name, "records-joined") == 0;
}

/* Reports a bounce to the recipient's record.  A bounce of an exam desk letter would reveal who is
 * a reader, so it goes only to the reader's own aggregate.  That of a result would show operations
 * staff when it was released, so only the application hears of it. */
static void report_bounce(const struct effect *before, const struct effect *after,
                          struct wf_plan *plan)
{
    const struct effect_mail *mail = &after->mail;
    Endorse__V1__MailReported reported = ENDORSE__V1__MAIL_REPORTED__INIT;
    if (after->state != EFFECT_BOUNCED || before->state == EFFECT_BOUNCED ||
        wf_is_staff_account(mail->to_person) || wf_is_watcher(mail->to_person))
        return;
    reported.state = ENDORSE__V1__MAIL_STATE__MAIL_BOUNCED;
    reported.at_ms = after->begun;
    if (strcmp(mail->asker.kind, "reader") == 0) {
        reported.link_generation = mail->link_generation;
        wf_plan_send(plan, WF_MESSAGE_MAIL_REPORTED_READER, mail->asker.id, &reported.base);
    } else if (!effect_is_confidential(mail)) {
        wf_plan_send(plan, WF_MESSAGE_MAIL_REPORTED_PERSON, mail->to_person, &reported.base);
    }
}

/* This report goes on to exam, so it names no person, letter, or answer of the relay. */
static void report_delay(const struct effect *before, const struct effect *after,
                         const struct effect_effects *effects, struct wf_plan *plan)
{
    const struct effect_mail *mail = &after->mail;
    Endorse__V1__NoticeDelayed message = ENDORSE__V1__NOTICE_DELAYED__INIT;
    bool ends = effects->report && !effect_ended(before->state);
    bool was_late = after->late || effect_days_late(after) > 0;
    if (!effects->notifies_late && !(ends && was_late))
        return;
    if (effect_value(mail, "due_on"))
        message.due_on = effect_value(mail, "due_on");
    message.reader = mail->asker.id;
    message.waiting = !ends;
    message.days = ends ? (uint32_t)effect_days_late(after) : 0;
    wf_plan_send(plan, WF_MESSAGE_NOTICE_DELAYED_READER, mail->asker.id, &message.base);
}

/* A replacement tells the letter it replaced how it ended. */
static void notify_replaced(const struct effect *after, const struct effect_effects *effects,
                            struct wf_plan *plan)
{
    Endorse__V1__MailReplaced message = ENDORSE__V1__MAIL_REPLACED__INIT;
    if (!after->mail.instead_of[0] || !effects->report)
        return;
    message.state = reported_state(after, effects);
    message.detail = after->detail;
    wf_plan_send(plan, WF_MESSAGE_MAIL_REPLACED, after->mail.instead_of, &message.base);
}

/* ---- the list of what has not left ---- */

bool effect_is_confidential(const struct effect_mail *mail)
{
    return strncmp(mail->template_name, "exam-", 5) == 0;
}

bool effect_tells_result(const char *template_name)
{
    static const char *const results[] = {"exam-feedback",
                                          "exam-written-feedback",
                                          "exam-corrected",
                                          "application-exam-amended",
                                          "application-exam-rescored",
                                          NULL};
    return g_strv_contains(results, template_name);
}

bool effect_is_of_desk(const struct effect_mail *mail)
{
    return effect_is_confidential(mail) && !effect_tells_result(mail->template_name);
}

static struct wf_bytes list_of(const struct effect *effect)
{
    return wf_bytes_of(effect_is_confidential(&effect->mail) ? EFFECT_EXAMINEES_MAILS : "mails");
}

static void write_row(const char *id, const struct effect *after, struct wf_plan *plan)
{
    char asker[WF_ADDRESS_MAX + 1] = "";
    struct wf_buffer packed = {0};
    Endorse__V1__MailRow row = ENDORSE__V1__MAIL_ROW__INIT;
    if (after->mail.asker.kind[0])
        wf_address_format(&after->mail.asker, asker);
    row.id = id;
    row.state = effect_state_name(after->state);
    row.template_name = after->mail.template_name;
    row.association = after->mail.association;
    row.asker = asker;
    row.detail = after->detail;
    row.at_ms = wf_plan_now(plan);
    row.instead_of = after->mail.instead_of;
    row.attempt = after->attempt;
    wf_pack(&row.base, &packed);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = list_of(after),
                                           .member = wf_bytes_of(id),
                                           .value = wf_buffer_bytes(&packed)});
    wf_buffer_fini(&packed);
}

/* When the letter failed, or WF_NEVER if it has not or is being removed.  An ended letter is due EFFECT_RETENTION
 * after its end. */
static wf_time failed_since(const struct effect *effect, bool is_removed)
{
    return effect_failed(effect->state) && !is_removed ? effect->due - EFFECT_RETENTION : WF_NEVER;
}

/* When the attempt began that the relay returned through our fault, if the letter awaits a retry; else WF_NEVER. */
static wf_time returned_since(const struct effect *effect)
{
    bool waits = effect->state == EFFECT_WAITING &&
                 wf_mail_return_decode(effect->detail) == WF_MAIL_BLAME_US;
    return waits ? effect->begun : WF_NEVER;
}

/* The index needs only a time that has passed and that stays the same. */
static wf_time stalled_since(const struct effect *effect)
{
    return effect_is_stalled(effect) ? effect->asked : WF_NEVER;
}

/* Whether a coordinator has to find another address.  Operations staff have no coordinator. */
static bool is_misaddressed(const struct effect *effect)
{
    const char *association = effect->mail.association;
    bool is_full =
        wf_mail_cause_of(effect_state_name(effect->state), effect->detail) == WF_CAUSE_FULL;
    return (is_full || effect->state == EFFECT_BOUNCED || effect->state == EFFECT_NO_ADDRESS) &&
           association[0] && strcmp(association, STAFF_OPS) != 0 &&
           strcmp(association, STAFF_NETWORK) != 0;
}

/* Feeds `endorsectl status`.  For a confidential letter, this is all that operations staff learn of its failure. */
static void update_conditions(const struct effect *before, const struct effect *after,
                              bool is_removed, struct wf_plan *plan)
{
    wf_time was = failed_since(before, false), since = failed_since(after, is_removed);
    if (effect_is_confidential(&after->mail)) {
        wf_plan_watch(plan, WF_CONDITION_DESK_MAILS_FAILED, was, since);
        return;
    }
    if (was == since && before->state == after->state)
        return;
    /* Stored data of format 5 has every failed letter in the first index, so each is dropped there. */
    wf_plan_watch(plan, WF_CONDITION_MAILS_FAILED, was, is_misaddressed(after) ? WF_NEVER : since);
    wf_plan_watch(plan, WF_CONDITION_MAILS_MISADDRESSED, is_misaddressed(before) ? was : WF_NEVER,
                  is_misaddressed(after) ? since : WF_NEVER);
}

/* When a queued letter starts to need attention.  Links do so sooner, since someone waits for
 * each. */
static wf_time paced_too_long_from(const struct effect *effect)
{
    if (effect->state != EFFECT_PACED)
        return WF_NEVER;
    bool is_link = pace_rank_of(effect->mail.template_name) < PACE_CASE;
    return effect->begun + (is_link ? EFFECT_PACED_LATE_AFTER : 2 * WF_HOUR);
}

static void update_undelivered_list(const char *id, const struct effect *before,
                                    const struct effect *after, bool is_removed,
                                    struct wf_plan *plan)
{
    update_conditions(before, after, is_removed, plan);
    if (effect_is_of_desk(&after->mail))
        return;
    if (!effect_is_confidential(&after->mail)) {
        wf_plan_watch(plan, WF_CONDITION_MAILS_RETURNED, returned_since(before),
                      returned_since(after));
        wf_plan_watch(plan, WF_CONDITION_MAILS_PACED, paced_too_long_from(before),
                      paced_too_long_from(after));
    }
    if (after->listed && !is_removed) {
        write_row(id, after, plan);
    } else if (before->listed) {
        wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_DROP,
                                               .name = list_of(after),
                                               .member = wf_bytes_of(id)});
    }
}

/* ---- the attempt ---- */

/* Extends a reader's sign-in link, and its date in the letter, by the days that the letter is
 * late. */
static void extend_sign_in(struct effect *job)
{
    struct effect_mail *mail = &job->mail;
    wf_time since = job->asked && job->asked < job->requested ? job->asked : job->requested;
    int32_t days = wf_days_lost(since, job->begun);
    mail->link_request += (uint32_t)days;
    if (days && effect_value(mail, "until_on"))
        wf_date_format((wf_date)mail->link_request, effect_value(mail, "until_on"));
}

/* A late letter names the extended deadline. */
static void extend_printed_deadlines(struct effect *job)
{
    struct effect_mail *mail = &job->mail;
    int32_t days = effect_days_late(job);
    const char *name;
    if (mail->link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_DESK)
        extend_sign_in(job);
    for (unsigned n = 0; days && (name = effect_deadline(mail->template_name, n)); n++) {
        char *value = effect_value(mail, name);
        wf_date date;
        if (value && wf_date_parse(value, &date))
            wf_date_format(date + days, value);
    }
}

int effect_plan(void *service, const void *before, const void *event_at, struct wf_verdict verdict,
                const void *after_at, const void *effects_at, struct wf_plan *plan,
                struct wf_error *error)
{
    (void)service;
    (void)error;
    const struct effect_event *event = event_at;
    const struct effect *after = after_at;
    const struct effect_effects *effects = effects_at;
    if (verdict.step != WF_APPLIED)
        return 0;
    if (effects->send) {
        struct effect job = *after;
        extend_printed_deadlines(&job);
        wf_plan_perform(plan, &job, sizeof job);
    } else if ((after->listed && after->state != EFFECT_SENDING && !effects->end) ||
               effect_is_queued(((const struct effect *)before)->state)) {
        wf_plan_perform(plan, after, sizeof *after); /* for the queue and mail_erasure.c */
    }
    struct wf_pending pending = effect_pending(after, wf_plan_now(plan));
    pending.server_failed = effect_shows_server_failing(event, after);
    wf_plan_pending(plan, pending, event->kind == EFFECT_ON_ACCEPTED);
    pace_queue_stored_plan(event, before, after, plan);
    effect_unsent_plan(event->meta.self.id, before, after, plan);
    deliveries_plan(event, after, effects->end, plan);
    effect_news_plan(event, after, effects->end, plan);
    if (effects->report && !effect_ended(((const struct effect *)before)->state))
        effect_news_keep_days(event->meta.self.id, after, plan);
    if (effects->end)
        wf_plan_end(plan);
    wf_plan_watch(plan, WF_CONDITION_MAILS_STALLED, stalled_since(before), stalled_since(after));
    if (effect_is_to_former(&after->mail))
        return 0; /* its failure says nothing about the current address */
    report_bounce(before, after, plan);
    if (strcmp(after->mail.asker.kind, "reader") == 0)
        report_delay(before, after, effects, plan);
    else if (effects->report || effects->notifies_late || effects->ask_anew)
        report(event, before, after, effects, plan);
    notify_replaced(after, effects, plan);
    update_undelivered_list(event->meta.self.id, before, after, effects->end, plan);
    return 0;
}
