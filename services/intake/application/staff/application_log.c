/* Writes the log of an application (a "file"), which its pages show.  A step adds at most one JSON entry,
 * with what the state does not keep: who on the staff did what and why, what the applicant typed, and which letters
 * went out.  Reasons and other free text arrive sealed and are stored that way.  The log is a ring (wf_activity.h), so
 * keep() stores some entries under names of their own, where ordinary steps do not overwrite them. */
#include "application_staff.h"

#include "application_exam.h"
#include "application_judge.h"
#include "application_words.h"
#include "wf_activity.h"
#include "wf_member.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

enum { LOG_MESSAGES = 400 }; /* questions and answers, which only later ones overwrite */
enum { LOG_STEPS = 1000 };   /* an entry is overwritten this many steps later at the earliest */

static void put_text(json_t *entry, const char *name, const char *text)
{
    if (text && text[0])
        wf_put(entry, name, json_string(text));
}

static void put_decision(json_t *entry, const struct application_decision *decision, int32_t round)
{
    json_t *reasons = json_array();
    for (int i = 0; i < APPLICATION_REASONS && decision->reasons[i][0]; i++)
        wf_append(reasons, json_string(decision->reasons[i]));
    put_text(entry, "person", decision->reviewer);
    wf_put_number(entry, "decision", decision->decision);
    wf_put(entry, "reasons", reasons);
    wf_put_number(entry, "round", round);
}

/* Whom or what the act was about. */
static void put_object(json_t *entry, const struct application_event *event,
                       const struct application_state *after)
{
    const union application_content *is = &event->is;
    enum application_event_id kind = event->kind;
    if (kind == APPLICATION_EVENT_RULING || kind == APPLICATION_EVENT_REVIEW ||
        kind == APPLICATION_EVENT_DRAFT)
        put_decision(entry, &is->act.decision, after->round);
    else if (kind == APPLICATION_EVENT_REVIEWER_ASSIGNED ||
             kind == APPLICATION_EVENT_REVIEWER_WITHDRAWN || kind == APPLICATION_EVENT_ADVISOR)
        put_text(entry, "person", is->person.id);
    else if (kind == APPLICATION_EVENT_RATER_NAMED || kind == APPLICATION_EVENT_RATER_REPLACED ||
             kind == APPLICATION_EVENT_RATING_RECEIVED || kind == APPLICATION_EVENT_RATER_VETTED ||
             kind == APPLICATION_EVENT_WAIVER)
        put_text(entry, "person", is->rater.rater);
    else if (kind == APPLICATION_EVENT_RESEND || kind == APPLICATION_EVENT_DISCOUNT ||
             kind == APPLICATION_EVENT_RATER_ROLE)
        put_text(entry, "person", after->raters[is->act.request - 1].id);
    else if (kind == APPLICATION_EVENT_EXCEPTION)
        put_text(entry, "item", is->exception.id);
    else if (kind == APPLICATION_EVENT_ENTRY_WITHDRAWN || kind == APPLICATION_EVENT_ENTRY ||
             kind == APPLICATION_EVENT_ENTRY_RESTORED)
        put_text(entry, "item", is->entry.id);
    if (kind == APPLICATION_EVENT_REVIEWER_WITHDRAWN)
        wf_put_flag(entry, "knows", event->knows_applicant);
    /* Marks the acts that take something back under the same kind of event as the act itself. */
    if (((kind == APPLICATION_EVENT_NUDGE || kind == APPLICATION_EVENT_DISCOUNT) &&
         is->act.is_undone) ||
        ((kind == APPLICATION_EVENT_FEE_REFUNDED || kind == APPLICATION_EVENT_FEE_RETURNED) &&
         is->correction.is_undone) ||
        (kind == APPLICATION_EVENT_TRANSCRIPT && !is->transcript.official) ||
        ((kind == APPLICATION_EVENT_ETHICS || kind == APPLICATION_EVENT_AGREEMENT) &&
         !is->signature.version[0]) ||
        (kind == APPLICATION_EVENT_EXAM_HOLD && !is->sitting.is_held))
        wf_put_flag(entry, "undone", true);
}

static void put_letters(json_t *entry, const struct application_effects *effects,
                        const struct application_event *event)
{
    json_t *letters = json_array();
    for (int32_t i = 0; i < effects->count; i++) {
        const struct application_effect *effect = &effects->list[i];
        if (effect->kind == APPLICATION_MAIL) {
            wf_append(letters, json_string(application_mail_name(effect->mail.id)));
        } else if (application_outcome_of(effect) == INTAKE_OUTCOME_MAIL_FAILED) {
            put_text(entry, "failed", event->is.mail.template_name);
            put_text(entry, "failed_id", event->is.mail.letter);
        }
    }
    if (json_array_size(letters) > 0)
        wf_put(entry, "letters", json_incref(letters));
    json_decref(letters);
}

/* Logs an exam's result in the step that emails it, so that the log never tells more than the examinee knows. */
static void put_results(json_t *entry, const struct application_news *news)
{
    json_auto_t *results = json_array();
    for (int32_t i = 0; i < news->effects->count; i++) {
        const struct application_effect *effect = &news->effects->list[i];
        if (effect->kind != APPLICATION_MAIL || effect->mail.id != APPLICATION_MAIL_EXAM_FEEDBACK)
            continue;
        struct application_exam exam = application_exam_at(news->after, effect->attempt);
        wf_append(results,
                  json_pack("{s:i s:b s:i s:i s:b s:b}", "sitting_on", exam.sitting_on, "passed",
                            exam.part_one == EXAM_PASSED && exam.part_two == EXAM_PASSED, "score",
                            exam.score_hundredths, "most", exam.max, "is_appeal",
                            effect->mail.exam_news & EXAM_NEWS_APPEAL, "is_unchanged",
                            effect->mail.exam_news & EXAM_NEWS_UNCHANGED));
    }
    if (json_array_size(results) > 0)
        wf_put(entry, "results", json_incref(results));
}

/* Logs what the examinee's other emails of this step say: which appeal we have, or why the essays were read again. */
static void put_readings(json_t *entry, const struct application_effects *effects)
{
    for (int32_t i = 0; i < effects->count; i++) {
        const struct application_mail_effect *mail = &effects->list[i].mail;
        if (effects->list[i].kind != APPLICATION_MAIL)
            continue;
        if (mail->id == APPLICATION_MAIL_EXAM_APPEAL)
            put_text(entry, "appeal",
                     mail->appeal_kind == APPEAL_CLERICAL ? "clerical" : "rescore");
        else if (mail->id == APPLICATION_MAIL_EXAM_RESCORED)
            wf_put(entry, "reading",
                   json_pack("{s:b s:b}", "is_appeal", mail->exam_news & EXAM_NEWS_APPEAL, "passed",
                             mail->exam_news & EXAM_NEWS_PASS));
    }
}

/* Logs the reviewers' words that this step sends to the applicant; the state does not record
 * that. */
static void put_words_sent(json_t *entry, const struct application_news *news)
{
    const struct application_state *after = news->after;
    const char *words[APPLICATION_VOICES];
    bool is_sent_back =
        news->before->state == APPLICATION_UNDER_REVIEW &&
        after->ruling.decision == DECIDES_NOTHING &&
        (after->state == APPLICATION_MORE_INFORMATION || after->state == APPLICATION_DEFERRED);
    int32_t count = is_sent_back ? application_words_sent(after, words) : 0;
    if (count > 0)
        wf_put(entry, "told", json_array());
    for (int32_t i = 0; i < count; i++)
        wf_append(json_object_get(entry, "told"), json_string(words[i]));
}

/* Logs what the applicant typed, so that their pages show that and never a person's record. */
static void put_typed(json_t *entry, const struct application_news *news,
                      const struct application_event *event)
{
    if (event->kind == APPLICATION_EVENT_NOTICE && !application_is_unchanged(news)) {
        wf_put_number(entry, "topic", event->is.notice.topic);
        wf_put_number(entry, "round", news->after->round);
        wf_put_flag(entry, "ends", event->is.notice.ends);
        put_text(entry, "note", event->note);
        put_text(entry, "section", event->is.notice.section);
    }
    if (event->typed_name && event->typed_name[0] &&
        news->after->rater_count > news->before->rater_count) {
        wf_put_number(entry, "request", news->after->rater_count);
        put_text(entry, "name", event->typed_name);
        put_text(entry, "email", event->typed_email);
    }
}

/* A draft replaces the reviewer's last one.  The steps that replace an advisor or name a rater are never overwritten. */
static void keep(const struct application_news *news, const struct application_event *event,
                 json_t *entry)
{
    g_autofree char *member = event->kind == APPLICATION_EVENT_DRAFT
                                  ? g_strconcat("draft:", event->is.act.decision.reviewer, NULL)
                                  : NULL;
    if (json_object_get(entry, "former_advisor"))
        member = g_strdup_printf("advisor:%" G_GUINT64_FORMAT,
                                 (guint64)wf_plan_version(news->outcomes->plan));
    /* The topics after NOTICE_ANSWER are questions.  They and their answers have a ring of their own. */
    if (wf_number_in(entry, "topic") > NOTICE_ANSWER)
        member = g_strdup_printf("message:%d", news->after->message_count % LOG_MESSAGES);
    if (json_object_get(entry, "request"))
        member = g_strdup_printf("rater:%d", (int)wf_number_in(entry, "request"));
    wf_activity_put(news->outcomes->plan, "file", event->meta.self.id, member, LOG_STEPS, entry);
}

void application_log_plan(const struct application_news *news,
                          const struct application_event *event)
{
    const struct application_state *before = news->before;
    json_t *entry = json_object();
    /* An advisor's comments are not logged, to save room: the log outlives the application's
     * end. */
    if (wf_is_staff(event->meta.actor) && !application_is_unchanged(news) &&
        event->kind != APPLICATION_EVENT_ADVICE) {
        bool edits = event->kind == APPLICATION_EVENT_ENTRY && event->is.entry.replaces;
        bool keeps_request = event->kind == APPLICATION_EVENT_RATER_REPLACED &&
                             news->after->rater_count == before->rater_count;
        put_text(entry, "did",
                 edits ? "entry-edited"
                       : application_event_name(keeps_request ? APPLICATION_EVENT_RATER_ROLE
                                                              : event->kind));
        put_text(entry, "by", wf_staff_account(event->meta.actor));
        put_text(entry, "why", event->why);
        put_text(entry, "words", event->words);
        put_text(entry, "marks", event->marks);
        put_object(entry, event, news->after);
    }
    if (before->has_died != news->after->has_died) {
        put_text(entry, "did", "died");
        if (before->has_died)
            wf_put_flag(entry, "undone", true);
    }
    if (before->state != news->after->state && before->state > APPLICATION_UNDER_REVIEW &&
        event->kind != APPLICATION_EVENT_GRANT_ANSWERED) {
        put_text(entry, "left", application_state_name(before->state));
        wf_put_number(entry, "since", before->since);
    }
    bool has_other_advisor = strcmp(before->advisor, news->after->advisor) != 0;
    if (event->kind == APPLICATION_EVENT_DROPPED) {
        put_text(entry, "did", has_other_advisor ? "advisor-left" : "reviewer-barred");
        put_text(entry, "person", event->is.person.id);
    }
    if (has_other_advisor &&
        (event->kind == APPLICATION_EVENT_ADVISOR || event->kind == APPLICATION_EVENT_DROPPED))
        put_text(entry, "former_advisor", before->advisor);
    put_typed(entry, news, event);
    put_letters(entry, news->effects, event);
    put_results(entry, news);
    put_readings(entry, news->effects);
    put_words_sent(entry, news);
    if (json_object_size(entry) > 0)
        keep(news, event, entry);
    json_decref(entry);
}

/* Skipped once the log has wrapped around, when folding could drop a new entry instead of an old
 * one. */
void application_log_fold(struct wf_plan *plan, struct wf_store *store, const char *id)
{
    if (wf_plan_version(plan) < LOG_STEPS)
        wf_activity_fold(plan, store, "file", id, "draft:");
}

int application_log_read(struct wf_store *store, const char *id, json_t *entries,
                         struct wf_error *error)
{
    return wf_activity_read(store, "file", id, entries, error);
}

const json_t *application_log_rater(const json_t *entries, const struct application_state *state,
                                    int32_t index)
{
    const json_t *typed = NULL;
    for (int32_t i = index; i >= 0 && !typed; i--) {
        if (strcmp(state->raters[i].id, state->raters[index].id) == 0)
            typed = FIRST_IN(entry, entries, wf_number_in(entry, "request") == i + 1);
    }
    return typed;
}

void application_log_drop_private(json_t *entries)
{
    FOR_EACH_IN (entry, entries) {
        if (wf_number_in(entry, "topic") == NOTICE_FOR_COORDINATOR)
            (void)json_object_del(entry, "note");
    }
}
