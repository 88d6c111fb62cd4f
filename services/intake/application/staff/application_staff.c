/* Connects the workspace to an application.  Many acts of staff arrive as one message, FileAct, whose fields mean
 * different things for each kind of act.  application_seal_act() encrypts its free text before it is journaled, and
 * application_decode_act() makes the event by the table `acts`.  After the step, application_notify_of_staff() tells
 * the portal what staff did, and tells reviewers when their turn begins or ends. */
#include "application_staff.h"

#include "application_codec.h"
#include "application_details.h"
#include "application_judge.h"
#include "erasure_texts.h"
#include "wf_arena.h"
#include "wf_payload.h"
#include "wf_staff.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <string.h>

enum { ACT_ARENA = 32 * 1024 };
static_assert(WF_SEALED_MAX(WF_MAX_file_act_words) <= APPLICATION_WORDS,
              "sealed words fit the state");

/* ---- sealing ---- */

typedef int read_f(const struct wf_fields *fields, void *state, struct wf_error *error);

static int pack_sealed(const struct intake *intake, const char *id, Endorse__V1__FileAct act,
                       struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_buffer why = {0}, words = {0};
    struct wf_about about = {0};
    int result = 0;
    if (act.why[0] || act.words[0])
        result = erasure_find_owner(intake, "application", id, false, &about, error);
    if (result == 0)
        result = erasure_seal(intake, &about, act.why, &why, error);
    if (result == 0)
        result = erasure_seal(intake, &about, act.words, &words, error);
    act.why = act.words = "";
    Endorse__V1__FileWordsKept sealed = ENDORSE__V1__FILE_WORDS_KEPT__INIT;
    act.kept = &sealed;
    sealed.why = wf_buffer_string(&why);
    sealed.words = wf_buffer_string(&words);
    if (result == 0)
        wf_pack(&act.base, kept);
    wf_buffer_fini(&why);
    wf_buffer_fini(&words);
    return result;
}

int application_seal_act(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                         struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_arena arena;
    wf_arena_init(&arena, ACT_ARENA);
    const Endorse__V1__FileAct *act =
        (const void *)wf_unpack(&endorse__v1__file_act__descriptor, payload, &arena);
    int result = act ? pack_sealed(service, meta->self.id, *act, kept, error)
                     : wf_fail(error, WF_INVALID, "payload is no FileAct");
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return result;
}

/* ---- decoding ---- */

typedef void fill_f(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                    struct application_event *event);

static void fill_act(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                     struct application_event *event)
{
    struct application_act *act = &event->is.act;
    PAYLOAD_FIELD(reader, act->decision.reviewer, file_act, from, reviewer_id);
    act->decision.decision = (int32_t)from->decision;
    for (size_t i = 0; i < from->n_reasons && i < APPLICATION_REASONS; i++)
        PAYLOAD_ITEM(reader, act->decision.reasons[i], file_act, from, reasons, i);
    if (from->until_on[0])
        PAYLOAD_DATE(reader, act->answer_by, from, until_on);
    act->seen = from->seen_ms;
    act->request = from->request;
    act->role = (int32_t)from->role;
    act->is_undone = from->undone;
    act->makes_way = strcmp(from->requirement, "rated-again") == 0;
}

static void fill_exception(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                           struct application_event *event)
{
    struct application_exception *exception = &event->is.exception;
    PAYLOAD_FIELD(reader, exception->id, file_act, from, item_id);
    PAYLOAD_FIELD(reader, exception->requirement, file_act, from, requirement);
    PAYLOAD_FIELD(reader, exception->entry, file_act, from, entry_id);
    PAYLOAD_FIELD(reader, exception->fund, file_act, from, fund);
    if (from->until_on[0])
        PAYLOAD_DATE(reader, exception->on, from, until_on);
    exception->amount_minor = from->amount_minor;
    (void)g_strlcpy(exception->reason, APPLICATION_STAFF_REASON, sizeof exception->reason);
    (void)g_strlcpy(exception->by, wf_staff_account(event->meta.actor), sizeof exception->by);
}

static void fill_correction(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                            struct application_event *event)
{
    struct application_correction *correction = &event->is.correction;
    PAYLOAD_FIELD(reader, correction->id, file_act, from, item_id);
    PAYLOAD_DATE(reader, correction->on, from, until_on);
    (void)g_strlcpy(correction->reason, APPLICATION_STAFF_REASON, sizeof correction->reason);
    (void)g_strlcpy(correction->by, wf_staff_account(event->meta.actor), sizeof correction->by);
}

/* With a day, this event would be the return of a check. */
static void fill_dropped_fee(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                             struct application_event *event)
{
    fill_correction(reader, from, event);
    event->is.correction.on = WF_NO_DATE;
}

static void fill_refund(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                        struct application_event *event)
{
    fill_correction(reader, from, event);
    event->is.correction.amount_minor = from->amount_minor;
    event->is.correction.is_undone = from->undone;
    event->is.correction.is_of_set_aside = from->of_set_aside;
    PAYLOAD_FIELD(reader, event->is.correction.writer, file_act, from, check_writer);
}

static void fill_registration(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                              struct application_event *event)
{
    struct application_category_change *change = &event->is.category;
    change->category = (int32_t)from->category;
    change->age_line = (int32_t)from->age_line;
    change->on = WF_NO_DATE;
    change->is_whole = true;
    change->returning = from->returning;
    if (from->until_on[0])
        PAYLOAD_DATE(reader, change->arrived_on, from, until_on);
}

static void fill_entry(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                       struct application_event *event)
{
    PAYLOAD_FIELD(reader, event->is.entry.id, file_act, from, entry_id);
}

/* With the requirement of a signature, the act takes that out.  It is then a signature without a version. */
static void fill_dropped(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                         struct application_event *event)
{
    if (strcmp(from->requirement, requirement_row(REQUIREMENT_ETHICS)->code) == 0)
        event->kind = APPLICATION_EVENT_ETHICS;
    else if (strcmp(from->requirement, requirement_row(REQUIREMENT_AGREEMENT)->code) == 0)
        event->kind = APPLICATION_EVENT_AGREEMENT;
    else
        fill_entry(reader, from, event);
}

static bool is_answer(const Endorse__V1__FileAct *act)
{
    return strcmp(act->item_id, "answer") == 0 && act->reviewer_id[0];
}

/* Decodes an advisor's comment on the section `item_id`.  If that is "answer", the act answers the applicant's
 * question instead, and becomes a notice. */
static void fill_advice(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                        struct application_event *event)
{
    if (is_answer(from)) {
        event->kind = APPLICATION_EVENT_NOTICE;
        event->is.notice = (struct application_notice){.topic = NOTICE_FOR_ADVISOR, .ends = true};
        PAYLOAD_FIELD(reader, event->is.notice.advisor, file_act, from, reviewer_id);
        event->note = g_steal_pointer(&event->words);
        return;
    }
    PAYLOAD_FIELD(reader, event->is.advice.advisor, file_act, from, reviewer_id);
    event->is.advice.section = application_section_named(from->item_id);
    event->is.advice.digest = event->words ? application_digest(event->words) : 0;
}

/* The bits of the parts that were passed.  -1: there is no such result. */
static int32_t parts_passed(const char *code)
{
    static const char *const codes[] = {"neither", "part-one", "part-two", "both"};
    int32_t index = G_N_ELEMENTS(codes) - 1;
    while (index >= 0 && strcmp(codes[index], code) != 0)
        index--;
    return index < 0 ? -1 : index << EXAM_PART_ONE;
}

static void fill_exam(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                      struct application_event *event)
{
    fill_correction(reader, from, event);
    event->is.correction.part = parts_passed(from->requirement);
}

/* With the item "retake", the act calls off a retake.  Otherwise it takes back the results from elsewhere. */
static void fill_exam_undone(struct wf_payload_reader *reader, const Endorse__V1__FileAct *from,
                             struct application_event *event)
{
    fill_correction(reader, from, event);
    if (strcmp(from->item_id, "retake") == 0)
        event->kind = APPLICATION_EVENT_RETAKE_CALLED_OFF;
}

#define KIND(name) ENDORSE__V1__FILE_ACT_KIND__FILE_##name
static const struct act_row {
    Endorse__V1__FileActKind kind;
    bool undone;
    enum application_event_id event;
    fill_f *fill;
} acts[] = {
    {KIND(DECIDE), false, APPLICATION_EVENT_RULING, fill_act},
    {KIND(RECALL), false, APPLICATION_EVENT_RECALL, fill_act},
    {KIND(REVIEW), false, APPLICATION_EVENT_REVIEW, fill_act},
    {KIND(DRAFT), false, APPLICATION_EVENT_DRAFT, fill_act},
    {KIND(UNDO), false, APPLICATION_EVENT_UNDO, fill_act},
    {KIND(NOTE), false, APPLICATION_EVENT_NOTE, fill_act},
    {KIND(ADVISE), false, APPLICATION_EVENT_ADVICE, fill_advice},
    {KIND(REMIND), false, APPLICATION_EVENT_NUDGE, fill_act},
    {KIND(REMIND), true, APPLICATION_EVENT_NUDGE, fill_act},
    {KIND(RESEND), false, APPLICATION_EVENT_RESEND, fill_act},
    {KIND(DISCOUNT), false, APPLICATION_EVENT_DISCOUNT, fill_act},
    {KIND(DISCOUNT), true, APPLICATION_EVENT_DISCOUNT, fill_act},
    {KIND(ROLE), false, APPLICATION_EVENT_RATER_ROLE, fill_act},
    {KIND(EXCEPT), false, APPLICATION_EVENT_EXCEPTION, fill_exception},
    {KIND(EXCEPT), true, APPLICATION_EVENT_EXCEPTION_WITHDRAWN, fill_correction},
    {KIND(EXTEND), false, APPLICATION_EVENT_EXTENDED, fill_correction},
    {KIND(EXTEND), true, APPLICATION_EVENT_EXTENSION_UNDONE, fill_correction},
    {KIND(DROP_ENTRY), false, APPLICATION_EVENT_ENTRY_WITHDRAWN, fill_dropped},
    {KIND(DROP_ENTRY), true, APPLICATION_EVENT_ENTRY_RESTORED, fill_entry},
    {KIND(DROP_FEE), false, APPLICATION_EVENT_FEE_WITHDRAWN, fill_dropped_fee},
    {KIND(REFUND), false, APPLICATION_EVENT_FEE_REFUNDED, fill_refund},
    {KIND(REFUND), true, APPLICATION_EVENT_FEE_REFUNDED, fill_refund},
    {KIND(RETURN_CHECK), false, APPLICATION_EVENT_FEE_RETURNED, fill_refund},
    {KIND(RETURN_CHECK), true, APPLICATION_EVENT_FEE_RETURNED, fill_refund},
    {KIND(EXAM), false, APPLICATION_EVENT_EXAM_RECORDED, fill_exam},
    {KIND(EXAM), true, APPLICATION_EVENT_EXAM_UNRECORDED, fill_exam_undone},
    {KIND(REOPEN), false, APPLICATION_EVENT_REOPENED, fill_correction},
    {KIND(CORRECT), false, APPLICATION_EVENT_CATEGORY, fill_registration},
};

int application_decode_act(void *service, const ProtobufCMessage *payload, void *event,
                           struct wf_error *error)
{
    const Endorse__V1__FileAct *from = (const Endorse__V1__FileAct *)payload;
    struct application_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    if ((from->kind == KIND(DECIDE) || from->kind == KIND(REVIEW)) && !from->decision)
        return wf_fail(error, WF_INVALID, "decision is missing");
    if (from->kind == KIND(ROLE) && !from->role)
        return wf_fail(error, WF_INVALID, "role is missing");
    if (from->kind == KIND(ADVISE) && !is_answer(from) &&
        application_section_named(from->item_id) < 0)
        return wf_fail(error, WF_INVALID, "item_id is no section");
    if (from->kind == KIND(EXAM) && !from->undone &&
        (!from->until_on[0] || parts_passed(from->requirement) < 0))
        return wf_fail(error, WF_INVALID, "until_on is missing, or requirement is no result");
    if (!from->kept || strlen(from->kept->words) > APPLICATION_WORDS)
        return wf_fail(error, WF_INVALID, "words is unsealed or too long");
    application_decode_check(payload, decoded);
    decoded->is_second = from->is_second;
    decoded->marks = from->marks;
    decoded->why = from->kept->why[0] ? from->kept->why : NULL;
    decoded->words = from->kept->words[0] ? from->kept->words : NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(acts); i++) {
        if (acts[i].kind != from->kind || acts[i].undone != (bool)from->undone)
            continue;
        decoded->kind = acts[i].event;
        acts[i].fill(&reader, from, decoded);
        return reader.bad ? -1 : 0;
    }
    return wf_fail(error, WF_INVALID, "kind is no act, or cannot be undone");
}

/* A restore undoes the waiting decision as a coordinator would. */
int application_decode_drop(void *service, const ProtobufCMessage *payload, void *event,
                            struct wf_error *error)
{
    (void)service, (void)payload, (void)error;
    ((struct application_event *)event)->kind = APPLICATION_EVENT_UNDO;
    return 0;
}

/* ---- news ---- */

void application_note_review(struct wf_plan *plan, const struct application_state *state,
                             int32_t index, bool is_reminder)
{
    const struct application_reviewer *reviewer = &state->reviewers[index];
    Endorse__V1__StaffReviewNoted message = ENDORSE__V1__STAFF_REVIEW_NOTED__INIT;
    char due[WF_DATE_TEXT];
    wf_date_format(reviewer->due ? reviewer->due : WF_NO_DATE, due);
    message.person = reviewer->id;
    message.due_date = due;
    message.is_reminder = is_reminder;
    wf_plan_send(plan, WF_MESSAGE_STAFF_REVIEW_NOTED, state->registration.association,
                 &message.base);
}

/* Tells a reviewer whose turn has ended without their review. */
static void note_review_over(const struct application_news *news,
                             const struct application_event *event, int32_t index)
{
    const struct application_reviewer *reviewer = &news->after->reviewers[index];
    Endorse__V1__StaffReviewNoted message = ENDORSE__V1__STAFF_REVIEW_NOTED__INIT;
    if (reviewer->decision != DECIDES_NOTHING ||
        strcmp(news->after->pending.reviewer, reviewer->id) == 0)
        return;
    message.person = news->before->reviewers[index].id;
    message.is_over = true;
    if (wf_is_staff(event->meta.actor))
        message.ended_by = wf_staff_account(event->meta.actor);
    wf_plan_send(news->outcomes->plan, WF_MESSAGE_STAFF_REVIEW_NOTED,
                 news->after->registration.association, &message.base);
}

/* Whether the portal is not told of this act: held acts, their Undo, and staff's own words. */
static bool is_private(const struct application_news *news, const struct application_event *event)
{
    enum application_event_id kind = event->kind;
    if (kind == APPLICATION_EVENT_EXAM_MISSED) /* would reveal a held failure */
        return news->after->exam.hold && news->after->exam.missed;
    if (kind == APPLICATION_EVENT_REVIEW)
        return strcmp(news->after->pending.reviewer, event->is.act.decision.reviewer) == 0;
    return kind == APPLICATION_EVENT_RULING || kind == APPLICATION_EVENT_RECALL ||
           kind == APPLICATION_EVENT_UNDO || kind == APPLICATION_EVENT_DRAFT ||
           kind == APPLICATION_EVENT_NOTE || kind == APPLICATION_EVENT_NUDGE ||
           kind == APPLICATION_EVENT_ADVICE;
}

/* Tells the portal what staff did, unless the act is private or changed nothing.  A held act is reported on the tick
 * that releases it, in the name of whoever made it. */
static void report_act_to_portal(const struct application_news *news,
                                 const struct application_event *event)
{
    const struct application_pending *released = &news->before->pending;
    enum application_event_id kind = event->kind;
    const char *actor = event->meta.actor;
    if (kind == APPLICATION_EVENT_TICK && released->kind) {
        if (released->look != LOOK_NONE && news->after->state == news->before->state)
            return; /* the correction still waits for the record, or was dropped */
        kind = released->kind == PENDING_RECALL ? APPLICATION_EVENT_DECISION_WITHDRAWN
                                                : APPLICATION_EVENT_DECISION;
        actor = released->ruling.actor;
    } else if (kind == APPLICATION_EVENT_REVIEW) {
        kind = APPLICATION_EVENT_DECISION;
    }
    if (wf_is_staff(actor) && !is_private(news, event) && !application_is_unchanged(news))
        outcome_plan_staff_act(news->outcomes, news->after->portal, actor,
                               application_event_type(kind, kind == APPLICATION_EVENT_ENTRY
                                                                ? event->is.entry.kind
                                                                : 0));
}

void application_notify_of_staff(const struct application_news *news,
                                 const struct application_event *event)
{
    report_act_to_portal(news, event);
    for (int32_t i = 0; i < news->after->reviewer_count; i++) {
        bool was_awaited = application_awaits_reviewer(news->policy, news->before, i),
             is_awaited = application_awaits_reviewer(news->policy, news->after, i);
        if (is_awaited && !was_awaited)
            application_note_review(news->outcomes->plan, news->after, i, /*is_reminder=*/false);
        else if (was_awaited && !is_awaited)
            note_review_over(news, event, i);
    }
}

const struct application_reviewer *
application_reading_reviewer(const struct application_state *state, const char *person)
{
    const struct application_reviewer *found = NULL;
    FOR_EACH (reviewer, reviewers, state) {
        if (!reviewer->withdrawn && strcmp(reviewer->id, person) == 0)
            found = reviewer;
    }
    return application_is_with_reviewers(state->state) ? found : NULL;
}

bool application_advisor_reads(const struct application_state *state, const char *person)
{
    return application_is_draft(state->state) && state->advisor[0] && !state->is_mistaken &&
           strcmp(state->advisor, person) == 0;
}
