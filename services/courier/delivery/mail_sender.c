/* Carries out the attempts that a letter's machine (effect_core.c) has decided on.  Each attempt is a `struct job`,
 * which waits until a connection to the relay is free.  The sender then reads the recipient's record, checks that the
 * letter is not outdated, writes it, and hands it to the mailer.  The result goes back to the machine as a
 * MailAttempted message, also when the attempt ends before the relay has it.  The relay's answers also set the pace of
 * the queue, and raise or end the operators' conditions about the relay. */
#include "mail_sender.h"

#include "courier_acts.h"
#include "courier_codec.h"
#include "effect_codec.h"
#include "last_refusals.h"
#include "mail_letter.h"
#include "mail_probe.h"
#include "missing_settings.h"
#include "news_facts.h"
#include "news_other_letters.h"
#include "pace_queue.h"
#include "relay_refusals.h"
#include "relay_settings.h"
#include "webhook_notice.h"
#include "wf_clock.h"
#include "wf_log.h"
#include "wf_mail_condition.h"
#include "wf_people.h"
#include "wf_personal.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "letter_texts.def"

/* A letter in progress reports this often, or its attempt would count as lost and be repeated. */
#define PROGRESS_REPORT_EVERY (45 * WF_SECOND)
/* After this long without a letter leaving, status says that the relay does not answer. */
#define SILENCE_SHOWN_AFTER (10 * WF_SECOND)
/* A refusal must last this long to be shown: a busy relay may refuse one letter and take the next. */
#define REFUSAL_SHOWN_AFTER (2 * WF_SECOND)
/* A limit of rate or connections is trouble only if slowing down this often has not helped. */
enum { SLOWDOWNS_MAX = 3 };

struct job {
    struct mail_sender *sender;
    char id[WF_ID_MAX + 1];
    char address[WF_EMAIL_SMTP];       /* of the recipient, while it is on the way */
    char names[2 * (WF_NAME_MAX + 1)]; /* those in the letter, which the relay may repeat */
    wf_time begun, progress_reported;  /* monotonic */
    bool has_turn;                     /* the queue (pace_queue.c) has released it */
    bool is_link;                      /* it carries a link that someone waits for */
    struct effect effect;
    struct news_verdict news;
    wf_mail_done_f *test_done; /* only of a test email, which has no effect */
    void *test;
};

struct mail_sender {
    struct courier *courier;
    unsigned at_once;
    GQueue waiting, on_the_way;    /* of jobs */
    struct pace_queue *release;    /* the courier's */
    wf_time accepted;              /* monotonic: the relay took a letter */
    wf_time refused;               /* ... and has refused us since then */
    struct wf_mail_answer refusal; /* the latest refusal; result 0 if none */
    struct relay_refusals history;
};

typedef Endorse__V1__AttemptResult attempt_result;

struct mail_sender *mail_sender_create(struct courier *courier)
{
    struct mail_sender *sender = calloc(1, sizeof *sender);
    WF_ASSERT(sender);
    sender->courier = courier;
    sender->release = courier->release;
    mail_relay_log(courier->config);
    sender->at_once = mail_relay_connections(courier->config);
    return sender;
}

static wf_time monotonic(const struct mail_sender *sender)
{
    struct wf_clock *clock = wf_worker_clock(sender->courier->worker);
    return clock->monotonic(clock);
}

/* ---- reports ---- */

static void report(const struct job *job, attempt_result result, const char *detail,
                   Endorse__V1__NamedDays *named)
{
    struct wf_worker *worker = job->sender->courier->worker;
    Endorse__V1__MailAttempted payload = ENDORSE__V1__MAIL_ATTEMPTED__INIT;
    payload.attempt = job->effect.attempt;
    payload.result = result;
    payload.named = named;
    payload.detail = detail;
    bool accepted = result == ATTEMPT(ACCEPTED);
    /* A letter that is unwanted has not failed, nor has one that goes back to the queue without a relay's answer. */
    bool failed =
        !accepted && result != ATTEMPT(UNWANTED) && (result != ATTEMPT(PACED) || detail[0]);
    if (accepted || failed)
        wf_worker_count(worker, accepted                     ? WF_METRIC_MAILS_ACCEPTED
                                : result == ATTEMPT(STALLED) ? WF_METRIC_ATTEMPTS_STALLED
                                                             : WF_METRIC_MAILS_FAILED);
    if (failed) {
        char word[WF_MAIL_DETAIL];
        (void)snprintf(word, sizeof word, "%s", detail);
        (void)g_strdelimit(word, " ", '_'); /* the log's values hold no spaces */
        wf_log(WF_LOG_EFFECT_FAILED, "effect=%s attempt=%u detail=%s", job->id, payload.attempt,
               word);
    }
    pace_queue_done(job->sender->release, job->id);
    courier_report(worker, WF_MESSAGE_MAIL_ATTEMPTED, "effect", job->id, payload.attempt,
                   &payload.base);
}

/* Reports an attempt that ends before the relay has it.  Returns false, so that such a path is one line. */
static bool end_early(const struct job *job, attempt_result result, const char *detail)
{
    report(job, result, detail, NULL);
    return false;
}

static void report_underway(struct mail_sender *sender, const struct job *job)
{
    Endorse__V1__MailAttempted payload = ENDORSE__V1__MAIL_ATTEMPTED__INIT;
    payload.attempt = job->effect.attempt;
    payload.result = ATTEMPT(UNDERWAY);
    courier_report(sender->courier->worker, WF_MESSAGE_MAIL_ATTEMPTED, "effect", job->id,
                   job->effect.attempt, &payload.base);
}

/* Raises the condition that explains `refusal`, and ends the others.  It stays until a letter has left. */
static void report_trouble(struct mail_sender *sender, const struct wf_mail_answer *refusal)
{
    for (size_t i = 0; i < WF_MAIL_CONDITIONS; i++) {
        if (wf_mail_conditions[i] == WF_CONDITION_MAIL_SETTING_MISSING)
            continue; /* a test email that leaves does not end this one */
        bool holds = refusal && wf_mail_condition(refusal) == wf_mail_conditions[i];
        wf_worker_condition(sender->courier->worker, wf_mail_conditions[i],
                            holds ? refusal->detail : NULL);
    }
}

/* Whether operators should hear of this refusal.  One that names no limit counts only if it is surely about us, and no
 * letter was accepted since this attempt began. */
static bool is_trouble(struct mail_sender *sender, const struct job *job,
                       const struct wf_mail_answer *refusal)
{
    if (refusal->limit == WF_MAIL_LIMIT_NONE)
        return sender->accepted <= job->begun && relay_refusals_is_sure(&sender->history, refusal);
    return refusal->limit == WF_MAIL_LIMIT_DAY ||
           pace_queue_pace(sender->release)->refusals > SLOWDOWNS_MAX;
}

static void note_answer(struct mail_sender *sender, const struct job *job,
                        const struct wf_mail_answer *answer)
{
    /* An acceptance that was in flight when the relay began to refuse does not end the trouble. */
    if (answer->result == WF_MAIL_ACCEPTED && !pace_queue_pace(sender->release)->refusals) {
        sender->accepted = monotonic(sender);
        sender->refusal.result = 0;
        report_trouble(sender, NULL);
    } else if (answer->result == WF_MAIL_REFUSED_US && is_trouble(sender, job, answer)) {
        sender->refused = sender->refusal.result ? sender->refused : monotonic(sender);
        sender->refusal = *answer;
    }
}

/* A confidential letter neither leaves words nor takes any away, so nothing shows that there was one. */
static void note_words(struct mail_sender *sender, const struct job *job,
                       const struct wf_mail_answer *answer)
{
    if (!job->test_done && !last_refusals_may_show(job->effect.mail.template_name))
        return;
    if (answer->result != WF_MAIL_ACCEPTED && !relay_refusals_is_about_us(&sender->history, answer))
        return;
    g_autofree char *personal = g_strconcat(job->address, " ", job->names, NULL);
    last_refusals_note_relay(sender->courier, answer, personal, job->begun);
}

/* Returns when to check again. */
static wf_time judge_trouble(struct mail_sender *sender, wf_time now)
{
    if (sender->refusal.result && now - sender->refused >= REFUSAL_SHOWN_AFTER) {
        report_trouble(sender, &sender->refusal);
    } else if (sender->refusal.result) {
        return sender->refused + REFUSAL_SHOWN_AFTER;
    } else if (wf_mailer_is_stuck(sender->courier->mailer) &&
               now - sender->accepted >= SILENCE_SHOWN_AFTER) {
        report_trouble(sender, &(struct wf_mail_answer){.detail = "no answer", .is_silence = true});
    }
    return WF_NEVER;
}

static attempt_result result_of(const struct job *job, const struct wf_mail_answer *answer)
{
    static const attempt_result results[] = {[WF_MAIL_ACCEPTED] = ATTEMPT(ACCEPTED),
                                             [WF_MAIL_FAILED] = ATTEMPT(FAILED),
                                             [WF_MAIL_REJECTED] = ATTEMPT(REJECTED),
                                             [WF_MAIL_UNCERTAIN] = ATTEMPT(UNCERTAIN),
                                             [WF_MAIL_REFUSED_US] = ATTEMPT(REFUSED_US)};
    if (answer->result == WF_MAIL_REJECTED && answer->is_unfit)
        return ATTEMPT(UNFIT);
    /* A letter that hits a limit goes back to the queue.  At the daily limit it counts as refused,
     * except a link that someone waits for, since only the queue drops those when they expire. */
    if (answer->limit != WF_MAIL_LIMIT_NONE && (answer->limit != WF_MAIL_LIMIT_DAY || job->is_link))
        return ATTEMPT(PACED);
    return results[answer->result];
}

static void answered(void *context, const char *id, uint32_t attempt,
                     const struct wf_mail_answer *given)
{
    struct job *job = context;
    struct mail_sender *sender = job->sender;
    struct wf_mail_answer answer = *given;
    (void)attempt;
    answer.result = relay_refusals_judge(&sender->history, id, job->address, given);
    pace_queue_answered(sender->release, id, &answer);
    note_answer(sender, job, &answer);
    note_words(sender, job, &answer);
    if (answer.result == WF_MAIL_REJECTED && answer.is_unfit) /* worded as for a bounce */
        (void)snprintf(answer.detail, sizeof answer.detail, "letter refused %.20s", given->detail);
    Endorse__V1__NamedDays named = effect_news_named(news_facts_named(&job->effect.mail));
    bool may_arrive = answer.result == WF_MAIL_ACCEPTED || answer.result == WF_MAIL_UNCERTAIN;
    bool is_delayed = job->effect.late || job->news.has_moved || effect_days_late(&job->effect);
    report(job, result_of(job, &answer), answer.detail, may_arrive && is_delayed ? &named : NULL);
    (void)g_queue_remove(&sender->on_the_way, job);
    free(job);
}

/* ---- one mail ---- */

/* A sealed text that is too long for one argument continues in "sealed-more-1" and so on. */
static void append_rest(const struct effect_mail *mail, GString *sealed)
{
    for (int number = 1;; number++) {
        g_autofree char *name = g_strdup_printf("sealed-more-%d", number);
        const char *more = effect_value(mail, name);
        if (!more)
            return;
        g_string_append(sealed, more);
    }
}

/* What a coordinator wrote to the recipient, and a former address, travel sealed under the recipient's key. */
static int open_argument(struct courier *courier, const struct effect_mail *mail, const char *name,
                         const char *label, struct wf_buffer *words, struct wf_error *error)
{
    const char *first = effect_value(mail, name);
    struct wf_about about = {0};
    if (!first)
        return 0;
    g_autoptr(GString) sealed = g_string_new(first);
    if (strcmp(name, "sealed-words") == 0)
        append_rest(mail, sealed);
    memcpy(about.person, mail->to_person, sizeof about.person);
    memcpy(about.association, mail->association, sizeof about.association);
    return wf_personal_open_words(courier->people, courier->person_key, &about, label, sealed->str,
                                  words, error);
}

/* Each reviewer's words are a paragraph, and so is each of an advisor's comments. */
static int open_words(struct courier *courier, const struct effect_mail *mail,
                      struct wf_buffer *words, struct wf_error *error)
{
    static const struct {
        const char *name, *heading;
    } names[] = {{"sealed-words", ""},
                 {"sealed-words-2", ""},
                 {"sealed-words-3", ""},
                 {"sealed-words-4", ""},
                 {"sealed-overall", TEXT_ON_OVERALL},
                 {"sealed-education", TEXT_ON_EDUCATION},
                 {"sealed-work", TEXT_ON_WORK},
                 {"sealed-training", TEXT_ON_TRAINING},
                 {"sealed-rsc", TEXT_ON_RSC},
                 {"sealed-competencies", TEXT_ON_COMPETENCIES},
                 {"sealed-documents", TEXT_ON_DOCUMENTS}};
    struct wf_buffer one = {0};
    int result = 0;
    for (size_t i = 0; result == 0 && i < G_N_ELEMENTS(names); i++) {
        wf_buffer_clear(&one);
        result = open_argument(courier, mail, names[i].name, "words", &one, error);
        if (one.length > 0)
            wf_buffer_format(words, "%s%s%s%s", words->length ? "\n\n" : "", names[i].heading,
                             names[i].heading[0] ? "\n" : "", wf_buffer_string(&one));
    }
    wf_buffer_fini(&one);
    return result;
}

/* A name that the recipient typed stands in for the record's.  It is sealed for the recipient, so the erasure of the
 * person whom it names must be looked up. */
static int open_about(struct courier *courier, const struct effect_mail *mail,
                      struct wf_buffer *name, struct wf_error *error)
{
    struct wf_about about = {0};
    bool is_erased = false;
    memcpy(about.person, mail->about_person, sizeof about.person);
    memcpy(about.association, mail->association, sizeof about.association);
    if (wf_personal_is_erased(courier->people, &about, &is_erased, error))
        return -1;
    return is_erased ? 0 : open_argument(courier, mail, "sealed-about", "words", name, error);
}

/* False if the letter cannot be written.  The failed attempt is then already reported. */
static bool write_letter(struct job *job, struct mail_letter letter, struct wf_buffer *message)
{
    struct courier *courier = job->sender->courier;
    struct wf_error error = {0};
    struct wf_buffer words = {0}, typed = {0}, number = {0}, writer = {0};
    struct wf_person_card joined = {0};
    bool is_typed = effect_value(&job->effect.mail, "sealed-about") != NULL;
    letter.look = mail_look_of(courier, &job->effect.mail, &error);
    /* The registry's link needs the ID of the surviving record. */
    bool needs_entry = effect_value(&job->effect.mail, "designation") &&
                       strcmp(job->effect.mail.asker.kind, "application") == 0;
    bool is_read =
        letter.look && !open_words(courier, &job->effect.mail, &words, &error) &&
        (!is_typed || !open_about(courier, &job->effect.mail, &typed, &error)) &&
        !open_argument(courier, &job->effect.mail, "sealed-check-number", "words", &number,
                       &error) &&
        !open_argument(courier, &job->effect.mail, "sealed-check-writer", "words", &writer,
                       &error) &&
        (!needs_entry || !effect_news_joined(courier, &job->effect.mail, &joined, &error));
    letter.joined = joined.id[0] ? joined.id : NULL;
    letter.words = wf_buffer_string(&words);
    letter.check_number = wf_buffer_string(&number);
    letter.check_writer = wf_buffer_string(&writer);
    if (is_typed)
        letter.about_name = wf_buffer_string(&typed);
    (void)g_snprintf(job->names, sizeof job->names, "%s %s", letter.name, letter.about_name);
    bool is_written = is_read && mail_letter_write(courier, &letter, message);
    wf_buffer_fini(&writer);
    wf_buffer_fini(&number);
    wf_buffer_fini(&typed);
    wf_buffer_fini(&words);
    if (!is_read)
        return end_early(job, ATTEMPT(STALLED), "records not readable");
    return is_written || end_early(job, ATTEMPT(UNFIT), "no template");
}

/* Leaves the address to which the letter goes in the card's `email`.  A former address that differs
 * only in letter case is still in use, and gets no letter. */
static int choose_address(struct courier *courier, const struct effect_mail *mail,
                          struct wf_person_card *to)
{
    struct wf_buffer former = {0};
    if (mail->link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_DESK)
        memcpy(to->email, to->sign_in, sizeof to->email);
    else if (to->is_in_doubt && !effect_is_to_former(mail))
        to->email[0] = '\0';
    if (!effect_is_to_former(mail))
        return 0;
    int result =
        open_argument(courier, mail, "sealed-address", "email", &former, &(struct wf_error){0});
    const char *address = wf_buffer_string(&former);
    (void)g_strlcpy(to->email, wf_email_is_same(address, to->email) ? "" : address,
                    sizeof to->email);
    wf_buffer_fini(&former);
    return result;
}

/* False if the letter is outdated or cannot be checked.  The attempt is then already reported. */
static bool check_news(struct mail_sender *sender, struct job *job)
{
    if (effect_news_judge(sender->courier, job->id, &job->effect, &job->news,
                          &(struct wf_error){0}))
        return end_early(job, ATTEMPT(STALLED), "records not readable");
    return !job->news.is_dropped || end_early(job, ATTEMPT(UNWANTED), "outdated");
}

/* The same for a letter to a portal's contact, whose address it puts into `to`. */
static bool check_notice(struct job *job, struct wf_person_card *to)
{
    bool is_outdated = false;
    if (webhook_notice_is(&job->effect.mail) &&
        webhook_notice_prepare(job->sender->courier, &job->effect.mail, to, &is_outdated,
                               &(struct wf_error){0}))
        return end_early(job, ATTEMPT(STALLED), "records not readable");
    return !is_outdated || end_early(job, ATTEMPT(UNWANTED), "outdated");
}

/* False if it failed before sending; that is then already reported. */
static bool send_one(struct mail_sender *sender, struct job *job, const struct wf_person_card *to,
                     const struct wf_person_card *about)
{
    struct courier *courier = sender->courier;
    char address[WF_EMAIL_SMTP];
    struct wf_error error = {0};
    if (to->has_died)
        return end_early(job, ATTEMPT(UNWANTED), "not wanted");
    if (!to->email[0])
        return end_early(job, ATTEMPT(NO_ADDRESS),
                         to->is_in_doubt ? "person in doubt" : "no address");
    g_autofree char *seen = wf_email_read(to->email);
    if (!wf_email_for_smtp(seen, address))
        return end_early(job, ATTEMPT(REJECTED), "address refused");
    const char *setting = missing_setting_report(courier->worker, &job->effect.mail);
    if (setting) {
        g_autofree char *detail = g_strconcat(setting, " not set", NULL);
        return end_early(job, ATTEMPT(REFUSED_US), detail);
    }
    if (!job->effect.mail.language[0])
        memcpy(job->effect.mail.language, to->language, sizeof to->language);
    g_autofree char *own_path = g_strconcat(job->id, "@", courier->bounce_domain, NULL);
    struct wf_buffer message = {0};
    struct mail_letter letter = {.id = job->id,
                                 .effect = &job->effect,
                                 .address = address,
                                 .name = to->name,
                                 .about_name = about->name,
                                 .about_email = about->email,
                                 .news = job->news};
    if (!write_letter(job, letter, &message))
        return false;
    struct wf_mail mail = {.id = job->id,
                           .attempt = job->effect.attempt,
                           .return_path =
                               courier->bounce_domain[0] ? own_path : courier->mail_address,
                           .to = address,
                           .message = wf_buffer_bytes(&message)};
    if (job->effect.possibly_twice)
        wf_worker_count(courier->worker, WF_METRIC_MAILS_REPEATED);
    int failed = wf_mailer_send(courier->mailer, &mail, answered, job, &error);
    wf_buffer_fini(&message);
    if (failed && error.code == WF_INVALID)
        return end_early(job, ATTEMPT(REJECTED), "address refused");
    if (failed)
        return end_early(job, ATTEMPT(STALLED), "could not start");
    (void)g_strlcpy(job->address, address, sizeof job->address);
    return true;
}

/* ---- many mails ---- */

static int read_cards(struct courier *courier, struct wf_person_card *cards, size_t count,
                      struct wf_error *error)
{
    if (!wf_people_read(courier->people, courier->person_key, cards, count, error))
        return 0;
    if (error->code == WF_AGAIN && !wf_store_reconnect(courier->people, error))
        return wf_people_read(courier->people, courier->person_key, cards, count, error);
    return -1;
}

/* Two cards for each job: the recipient, and the person the letter is about. */
static void name_cards(const struct job *job, struct wf_person_card cards[static 2])
{
    const struct effect_mail *mail = &job->effect.mail;
    memset(cards, 0, 2 * sizeof *cards);
    cards[0].association = cards[1].association = mail->association;
    memcpy(cards[0].id, mail->to_person, sizeof cards[0].id);
    memcpy(cards[1].id, mail->about_person[0] ? mail->about_person : mail->to_person,
           sizeof cards[1].id);
}

static void send_batch(struct mail_sender *sender, struct job *const *jobs, size_t count)
{
    struct wf_person_card cards[2 * COURIER_MAILS_AT_ONCE];
    struct wf_error error = {0};
    for (size_t i = 0; i < count; i++)
        name_cards(jobs[i], &cards[2 * i]);
    bool is_batch_read = !read_cards(sender->courier, cards, 2 * count, &error);
    for (size_t i = 0; i < count; i++) {
        /* One unreadable record must not hold up the rest of the batch. */
        bool opened = is_batch_read ||
                      (error.code == WF_BROKEN &&
                       !read_cards(sender->courier, &cards[2 * i], 2, &(struct wf_error){0}));
        opened = opened && !choose_address(sender->courier, &jobs[i]->effect.mail, &cards[2 * i]);
        if (!opened)
            (void)end_early(jobs[i], ATTEMPT(STALLED), "records not readable");
        if (opened && check_news(sender, jobs[i]) && check_notice(jobs[i], &cards[2 * i]) &&
            send_one(sender, jobs[i], &cards[2 * i], &cards[2 * i + 1])) {
            g_queue_push_tail(&sender->on_the_way, jobs[i]);
        } else {
            free(jobs[i]);
        }
    }
    explicit_bzero(cards, sizeof cards);
}

void mail_sender_add(struct mail_sender *sender, const char *id, const struct effect *effect,
                     bool has_turn)
{
    struct job *job = calloc(1, sizeof *job);
    WF_ASSERT(job && strlen(id) < sizeof job->id);
    memcpy(job->id, id, strlen(id) + 1);
    job->sender = sender;
    job->effect = *effect;
    job->progress_reported = monotonic(sender);
    job->has_turn = has_turn;
    job->is_link = pace_rank_of(effect->mail.template_name) < PACE_CASE;
    /* A link goes after the other links and before all other letters.  Any other job goes last (`behind` is NULL). */
    GList *behind = job->is_link ? sender->waiting.head : NULL;
    while (behind && ((const struct job *)behind->data)->is_link)
        behind = behind->next;
    g_queue_insert_before(&sender->waiting, behind, job);
}

/* ---- test emails ---- */

/* Only success counts for the letters: a failure may be due to the typed address. */
static void test_answered(void *context, const char *id, uint32_t attempt,
                          const struct wf_mail_answer *answer)
{
    struct job *job = context;
    struct mail_sender *sender = job->sender;
    if (answer->result == WF_MAIL_ACCEPTED) {
        (void)relay_refusals_judge(&sender->history, id, job->address, answer);
        pace_queue_answered(sender->release, "", answer);
        note_answer(sender, job, answer);
    }
    note_words(sender, job, answer);
    job->test_done(job->test, id, attempt, answer);
    (void)g_queue_remove(&sender->on_the_way, job);
    free(job);
}

int mail_sender_send_test(struct mail_sender *sender, const struct wf_mail *mail,
                          wf_mail_done_f *done, void *context, struct wf_error *error)
{
    if (sender->on_the_way.length >= sender->at_once)
        return wf_fail(error, WF_LIMIT, "no connection is free");
    struct job *job = calloc(1, sizeof *job);
    WF_ASSERT(job);
    job->sender = sender;
    (void)g_strlcpy(job->address, mail->to, sizeof job->address);
    job->begun = monotonic(sender);
    job->test_done = done;
    job->test = context;
    if (wf_mailer_send(sender->courier->mailer, mail, test_answered, job, error)) {
        free(job);
        return -1;
    }
    g_queue_push_tail(&sender->on_the_way, job);
    return 0;
}

/* ---- turns ---- */

static wf_time earlier(wf_time one, wf_time other)
{
    return one < other ? one : other;
}

/* Reports that these jobs are still in progress.  Returns when the next report is due. */
static wf_time report_progress(struct mail_sender *sender, const GQueue *list, wf_time now)
{
    wf_time next = WF_NEVER;
    for (const GList *at = list->head; at; at = at->next) {
        struct job *job = at->data;
        if (job->test_done)
            continue;
        if (now - job->progress_reported >= PROGRESS_REPORT_EVERY) {
            report_underway(sender, job);
            job->progress_reported = now;
        }
        next = earlier(next, job->progress_reported + PROGRESS_REPORT_EVERY);
    }
    return next;
}

/* Under a sending limit, puts the waiting jobs that have no turn, such as retries, into the
 * queue. */
static void requeue_waiting(struct mail_sender *sender)
{
    for (GList *at = sender->waiting.head, *next; at; at = next) {
        struct job *job = at->data;
        next = at->next;
        if (job->has_turn)
            continue;
        if (check_news(sender, job))
            (void)end_early(job, ATTEMPT(PACED), "");
        g_queue_delete_link(&sender->waiting, at);
        free(job);
    }
}

static void begin_waiting(struct mail_sender *sender, wf_time now)
{
    struct job *jobs[COURIER_MAILS_AT_ONCE];
    size_t count = 0, room = sender->at_once - sender->on_the_way.length;
    while (count < room && sender->waiting.length) {
        struct job *job = jobs[count++] = g_queue_pop_head(&sender->waiting);
        job->begun = now;
    }
    send_batch(sender, jobs, count);
}

wf_time mail_sender_turn(struct mail_sender *sender, wf_time now)
{
    struct wf_mailer *mailer = sender->courier->mailer;
    wf_time next = wf_mailer_turn(mailer, now);
    next = earlier(next, mail_probe_turn(sender->courier, now));
    bool begins = false;
    if (pace_is_limited(pace_queue_pace(sender->release)))
        requeue_waiting(sender);
    while (sender->waiting.length && sender->on_the_way.length < sender->at_once) {
        begin_waiting(sender, now);
        begins = true; /* a new transfer needs another turn at once */
    }
    next = earlier(next, judge_trouble(sender, now));
    next = earlier(next, report_progress(sender, &sender->waiting, now));
    next = earlier(next, report_progress(sender, &sender->on_the_way, now));
    next = earlier(next, pace_queue_turn(sender->release, now));
    return begins ? now : next;
}

unsigned mail_sender_in_hand(const struct mail_sender *sender)
{
    return sender->waiting.length + sender->on_the_way.length;
}

bool mail_sender_is_refused(const struct mail_sender *sender)
{
    return sender->refusal.result != 0 || missing_setting(sender->courier->config, NULL);
}

bool mail_sender_is_engaged(const struct mail_sender *sender)
{
    return (mail_sender_in_hand(sender) || pace_queue_is_engaged(sender->release)) &&
           !wf_mailer_is_stuck(sender->courier->mailer);
}

void mail_sender_destroy(struct mail_sender **sender)
{
    if (!*sender)
        return;
    g_queue_clear_full(&(*sender)->waiting, free);
    g_queue_clear_full(&(*sender)->on_the_way, free);
    free(*sender);
    *sender = NULL;
}
