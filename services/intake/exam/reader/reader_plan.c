/* Turns the effects of a decision about an exam reader into messages: emails with a sign-in link, and the card from
 * which the exam program learns the reader's terms and conflict tokens under their random name.  reader_perform() is
 * the job that computes those tokens after the commit, and reports them to the reader as an event. */
#include "conflict_tokens.h"
#include "exam_tier.h"
#include "intake_paper_codec.h"
#include "operator_desk.h"
#include "outcome_plan.h"
#include "reader_associations.h"
#include "reader_codec.h"
#include "reader_people.h"
#include "reader_roll.h"
#include "reader_staff.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_messages.h"
#include "wf_plan_mail.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

#include "reader_texts.def"

/* A ReaderCard message, with the storage that its members point to. */
struct card {
    Endorse__V1__ReaderCard message;
    struct intake_paper_token_rows tokens, avoids, offices;
    Endorse__V1__ReaderQualification qualifications[READER_QUALIFICATIONS],
        *qualification_list[READER_QUALIFICATIONS];
    Endorse__V1__DaySpan spans[READER_SPANS], *span_list[READER_SPANS];
    const char *languages[READER_LANGUAGES];
    char days[READER_QUALIFICATIONS + 2 * READER_SPANS + 1][WF_DATE_TEXT];
    int32_t day_count;
};

static char *format_day(struct card *card, wf_date day)
{
    char *text = card->days[card->day_count++];
    wf_date_format(day, text);
    return text;
}

static void fill_enrolment(struct card *card, const struct reader_enrolment *enrolment)
{
    for (int32_t i = 0; i < enrolment->qualification_count; i++) {
        Endorse__V1__ReaderQualification *row = &card->qualifications[i];
        endorse__v1__reader_qualification__init(row);
        row->category = (Endorse__V1__Category)enrolment->qualifications[i].category;
        row->form = enrolment->qualifications[i].form;
        row->until_on = format_day(card, enrolment->qualifications[i].until);
        card->qualification_list[i] = row;
    }
    for (int32_t i = 0; i < enrolment->span_count; i++) {
        Endorse__V1__DaySpan *row = &card->spans[i];
        endorse__v1__day_span__init(row);
        row->from_on = format_day(card, enrolment->spans[i].from);
        row->until_on = format_day(card, enrolment->spans[i].until);
        card->span_list[i] = row;
    }
    for (int32_t i = 0; i < enrolment->language_count; i++)
        card->languages[i] = enrolment->languages[i].code;
    card->message.n_qualifications = (size_t)enrolment->qualification_count;
    card->message.qualifications = card->qualification_list;
    card->message.n_unavailable = (size_t)enrolment->span_count;
    card->message.unavailable = card->span_list;
    card->message.n_languages = (size_t)enrolment->language_count;
    card->message.languages = card->languages;
    card->message.capacity = (uint32_t)enrolment->capacity;
    card->message.window_days = (uint32_t)enrolment->window_days;
}

static void send_card(struct wf_plan *plan, const char *reader, const struct reader_state *after)
{
    struct card card;
    memset(&card, 0, sizeof card);
    endorse__v1__reader_card__init(&card.message);
    fill_enrolment(&card, &after->enrolment);
    card.message.reader = reader;
    card.message.has_left = after->erased || after->has_ended || after->is_registrar;
    card.message.active = reader_gets_papers(after);
    if (after->answered_at)
        card.message.answered_on = format_day(&card, wf_time_to_utc_date(after->answered_at));
    card.message.n_avoids = (size_t)after->avoid_count;
    card.message.avoids = intake_paper_pack_tokens(after->avoids, after->avoid_count, &card.avoids);
    card.message.n_tokens = (size_t)after->token_count;
    card.message.tokens = intake_paper_pack_tokens(after->tokens, after->token_count, &card.tokens);
    card.message.has_offices = reader_has_offices(after);
    card.message.n_offices = (size_t)after->office_count;
    card.message.offices =
        intake_paper_pack_tokens(after->offices, after->office_count, &card.offices);
    wf_plan_send(plan, WF_MESSAGE_READER_CARD, "readers", &card.message.base);
}

/* A letter to a reader never names a paper's code, title, or writer. */
static void send_mail(struct wf_plan *plan, const struct intake *intake, const char *reader,
                      const struct reader_state *after, const struct reader_effects *effects)
{
    static const char *const templates[] = {[READER_NOTICE_OFFERED] = "exam-reader-offered",
                                            [READER_NOTICE_REMINDER] = "exam-reader-reminder",
                                            [READER_NOTICE_LAST] = "exam-reader-last",
                                            [READER_NOTICE_UNLOCKED] = "exam-reader-unlocked",
                                            [READER_NOTICE_ANSWERED] = "exam-reader-answered",
                                            [READER_NOTICE_CLOSED] = "exam-reader-closed",
                                            [READER_NOTICE_OVERDUE] = "exam-reader-overdue",
                                            [READER_NOTICE_EXTENDED] = "exam-reader-extended",
                                            [READER_NOTICE_LINK] = "exam-reader-link",
                                            [READER_NOTICE_WELCOME] = "exam-redactor-welcome",
                                            [READER_NOTICE_CHECK] = "exam-redactor-waiting",
                                            [READER_NOTICE_INVITED] = "exam-reader-welcome",
                                            [READER_NOTICE_DETAILS] = "exam-reader-details",
                                            [READER_NOTICE_ENDED] = "exam-reader-ended"};
    Endorse__V1__MailRequested message = ENDORSE__V1__MAIL_REQUESTED__INIT;
    char until[WF_DATE_TEXT], due[WF_DATE_TEXT], scores_due[WF_DATE_TEXT];
    char pass[WF_ID_MAX + 1];
    wf_date_format(effects->until, until);
    wf_date_format(effects->due, due);
    wf_date_format(effects->scores_due, scores_due);
    struct wf_value values[4] = {{"until_on", until}};
    size_t count = 1;
    if (effects->notice <= READER_NOTICE_UNLOCKED || effects->notice == READER_NOTICE_OVERDUE ||
        effects->notice == READER_NOTICE_EXTENDED)
        values[count++] = (struct wf_value){"due_on", due};
    if (effects->notice == READER_NOTICE_OFFERED || effects->notice == READER_NOTICE_REMINDER ||
        effects->notice == READER_NOTICE_EXTENDED)
        values[count++] = (struct wf_value){"scores_due_on", scores_due};
    if (effects->notice == READER_NOTICE_REMINDER || effects->notice == READER_NOTICE_EXTENDED)
        values[count++] = (struct wf_value){"task", scores_due[0] ? TEXT_ANSWER : TEXT_SCORE};
    message.template_name = templates[effects->notice];
    message.to_person_id = after->person;
    bool has_association = after->office[0] && strcmp(after->office, STAFF_NETWORK) != 0;
    message.association = has_association ? after->office : intake->exam_office;
    if (after->redacts)
        operator_pass(intake, reader, after->confirmations, effects->until, pass);
    message.link_application = after->redacts ? pass : reader;
    message.link_request = (uint32_t)effects->until;
    message.link_generation = after->link;
    message.link_purpose = ENDORSE__V1__LINK_PURPOSE__LINK_DESK;
    wf_plan_mail(plan, 0, message, values, count);
}

static void send_delay(struct wf_plan *plan, const struct reader_event *event)
{
    char due[WF_DATE_TEXT];
    Endorse__V1__NoticeDelayed message = ENDORSE__V1__NOTICE_DELAYED__INIT;
    wf_date_format(event->is.delay.due, due);
    message.reader = event->meta.self.id;
    message.due_on = due;
    message.waiting = event->is.delay.waiting;
    message.days = event->is.delay.days;
    wf_plan_send(plan, WF_MESSAGE_NOTICE_DELAYED_POOL, "readers", &message.base);
}

static void end_links(struct wf_plan *plan, const char *reader, const struct reader_state *after)
{
    Endorse__V1__ReaderLinksEnded message = ENDORSE__V1__READER_LINKS_ENDED__INIT;
    message.through = after->former_link;
    wf_plan_send(plan, WF_MESSAGE_READER_LINKS_ENDED, reader, &message.base);
}

/* Indexes the account without its person ID, because the gateway can read intake's indexes. */
static void list_account(struct wf_plan *plan, const char *account)
{
    struct wf_index index = {.op = WF_INDEX_ZSET_PUT,
                             .name = wf_bytes_of(READER_INDEX),
                             .member = wf_bytes_of(account),
                             .score = 1};
    wf_plan_index(plan, &index);
}

static int reader_plan(void *service, const void *before, const void *event,
                       struct wf_verdict verdict, const void *after, const void *effects,
                       struct wf_plan *plan, struct wf_error *error)
{
    const struct reader_event *reader_event = event;
    const struct reader_state *reader = after;
    const struct reader_effects *list = effects;
    (void)error;
    if (verdict.step == WF_APPLIED) {
        list_account(plan, reader_event->meta.self.id);
        reader_roll_touch(plan, reader_event->meta.self.id);
        reader_people_plan(plan, reader_event->meta.self.id, before, reader);
    }
    for (int32_t i = 0; verdict.step == WF_APPLIED && i < list->count; i++) {
        struct reader_job job;
        memset(&job, 0, sizeof job);
        switch (list->list[i]) {
        case READER_GATHER:
            job.gathering = reader->gathering;
            memcpy(job.person, reader->person, sizeof job.person);
            wf_plan_perform(plan, &job, sizeof job);
            break;
        case READER_SEND_CARD:
            send_card(plan, reader_event->meta.self.id, reader);
            job.rechecks = true; /* an erased reader's double may now get papers */
            if (reader->erased)
                wf_plan_perform(plan, &job, sizeof job);
            break;
        case READER_MAIL:
            send_mail(plan, service, reader_event->meta.self.id, reader, list);
            job.rechecks = true; /* a crash can lose the notice of a new role */
            if (!reader->redacts)
                wf_plan_perform(plan, &job, sizeof job);
            break;
        case READER_SEND_DELAY:
            send_delay(plan, reader_event);
            break;
        case READER_END_LINKS:
            end_links(plan, reader_event->meta.self.id, reader);
            break;
        case READER_EFFECT_NONE:
            break;
        }
    }
    return 0;
}

/* Runs one of two jobs.  With `rechecks`, it has reader_recheck() look for outdated bars.  Otherwise it computes the
 * reader's tokens and reports them. */
void reader_perform(struct intake *intake, const struct wf_address *reader, const void *given)
{
    const struct reader_job *job = given;
    Endorse__V1__ReaderGathered message = ENDORSE__V1__READER_GATHERED__INIT;
    struct intake_paper_token_rows tokens, avoids, offices;
    struct reader_bars bars;
    struct conflict_set served;
    struct wf_error error = {0};
    if (job->rechecks) {
        reader_recheck(intake, reader->id);
        return;
    }
    bool is_unconfirmed = false;
    if (reader_find_bars(intake, reader->id, &bars, &error) < 0 ||
        reader_find_offices(intake, reader->id, &served, &error) < 0 ||
        reader_is_unconfirmed(intake, job->person, &is_unconfirmed, &error) < 0) {
        wf_log(WF_LOG_PAPER_JOB, "cause=%s", error.text);
        return; /* the reader's deadline retries the job */
    }
    message.n_avoids = (size_t)bars.avoids.count;
    message.avoids = intake_paper_pack_tokens(bars.avoids.tokens, bars.avoids.count, &avoids);
    message.n_offices = (size_t)served.count;
    message.offices = intake_paper_pack_tokens(served.tokens, served.count, &offices);
    message.is_double = bars.is_double;
    message.is_registrar = bars.is_registrar;
    message.gathering = job->gathering;
    message.is_unconfirmed = is_unconfirmed;
    message.n_tokens = (size_t)bars.conflicts.count;
    message.tokens = intake_paper_pack_tokens(bars.conflicts.tokens, bars.conflicts.count, &tokens);
    (void)intake_submit(intake, WF_MESSAGE_READER_GATHERED, *reader, "gathered", &message.base);
}

/* Never reveals who the reader is. */
static void reader_show(const void *state, struct wf_buffer *json)
{
    const struct reader_state *reader = state;
    json_auto_t *object = json_object();
    wf_put(object, "state", json_string(reader_state_name(reader->state)));
    wf_put_flag(object, "active", reader->enrolment.active);
    wf_put_number(object, "capacity", reader->enrolment.capacity);
    wf_put_number(object, "windowDays", reader->enrolment.window_days);
    wf_put_number(object, "qualifications", reader->enrolment.qualification_count);
    wf_json_dump(object, json);
}

const struct wf_machine reader_machine = {
    .kind = "reader",
    .discreet = true, /* its story would join a random name with a person */
    .state_size = sizeof(struct reader_state),
    .event_size = sizeof(struct reader_event),
    .effects_size = sizeof(struct reader_effects),
    .step = reader_step,
    .next_deadline = reader_next_deadline,
    .is_valid = reader_is_valid,
    .reasons = reader_reasons,
    .reason_count = READER_REASON_COUNT,
    .read = reader_read,
    .write = reader_write,
    .plan = reader_plan,
    .show = reader_show,
};
