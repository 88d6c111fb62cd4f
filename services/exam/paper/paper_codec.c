/* Messages -> events of a paper. */
#include "exam_service.h"

#include "rubric_core.h"
#include "rule_pack_file.h"

#include <glib.h>
#include <string.h>

static void take_rubric(struct wf_payload_reader *reader, const Endorse__V1__PaperSealed *from,
                        struct rubric *rubric)
{
    if (from->n_criteria > WF_EXAM_CRITERIA_MAX || from->pass_percent > 100)
        exam_complain(reader, "the rubric has too many criteria, or an invalid pass mark");
    for (size_t i = 0; i < from->n_criteria && !reader->bad; i++) {
        struct rubric_criterion *criterion = &rubric->criteria[rubric->criterion_count++];
        EXAM_NEED(reader, criterion->name, from->criteria[i], criterion);
        criterion->min = from->criteria[i]->min;
        criterion->max = from->criteria[i]->max;
        criterion->floor = from->criteria[i]->floor;
        if (criterion->floor < 0 || criterion->floor > criterion->max || criterion->min < 0 ||
            criterion->max < MAX(criterion->min, 1) || criterion->max > ADJUDICATE_POINTS_MAX)
            exam_complain(reader, "a criterion has an invalid range");
    }
    rubric->pass_percent = (int32_t)from->pass_percent;
}

static void take_pack(struct wf_payload_reader *reader, const struct exam_service *service,
                      const Endorse__V1__PaperSealed *from, struct adjudicate_pack *pack)
{
    const struct adjudicate_pack *named = rule_pack_named(service->packs, from->rule_pack);
    struct rubric rubric = {0};
    take_rubric(reader, from, &rubric);
    if (reader->bad)
        return;
    if (!named) {
        (void)wf_fail(reader->error, WF_INVALID,
                      "there is no rule pack '%s': add its file, reload, retry", from->rule_pack);
        reader->bad = true;
        return;
    }
    *pack = *named;
    pack->absent = ADJUDICATE_ABSENT_WAIT; /* a live paper always waits for its third */
    if (rubric.criterion_count == 0)       /* An earlier release sealed it. */
        return;
    rubric_apply(&rubric, pack);
    if (pack->pass_percent < 0)
        exam_complain(
            reader,
            "neither form nor rule pack has a pass mark: add one to the pack, reload, retry");
}

static void decode_sealed(struct wf_payload_reader *reader, const struct exam_service *service,
                          const Endorse__V1__PaperSealed *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_SEALED;
    event->category = (int32_t)from->category;
    event->age_line = (int32_t)from->age_line;
    if (!wf_id_is_valid(from->form) || !wf_id_is_valid(from->language) ||
        strlen(event->meta.self.id) > EXAM_ID_MAX)
        exam_complain(reader, "handle, form or language is not a valid ID");
    PAYLOAD_FIELD(reader, event->form, reader_qualification, from, form);
    PAYLOAD_FIELD(reader, event->language, essay_submitted, from, language);
    take_pack(reader, service, from, &event->pack);
    exam_take_tokens(reader, from->tokens, from->n_tokens, event->tokens, &event->token_count);
    exam_take_text(reader, from->text_version, from->text_sha256, from->sealed_text, &event->text);
}

static void decode_chosen(struct wf_payload_reader *reader, const Endorse__V1__ReadersChosen *from,
                          struct paper_event *event)
{
    event->kind = PAPER_EVENT_CHOSEN;
    event->choice = from->choice;
    event->round = from->round;
    if (from->n_slots > EXAM_SLOTS)
        exam_complain(reader, "there are more slots than places");
    for (size_t i = 0; i < from->n_slots && !reader->bad; i++) {
        struct paper_slot *slot = &event->slots[event->slot_count++];
        slot->place = (int32_t)from->slots[i]->place;
        if (slot->place < 1 || slot->place > EXAM_SLOTS)
            exam_complain(reader, "a slot has an invalid place");
        PAYLOAD_TEXT(reader, slot->reader, from->slots[i], reader);
        PAYLOAD_TEXT(reader, slot->why, from->slots[i], why);
    }
    PAYLOAD_TEXT(reader, event->lacking, from, lacking);
}

static void decode_lent(struct wf_payload_reader *reader,
                        const Endorse__V1__CalibrationChosen *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_LENT;
    event->choice = from->choice;
    EXAM_NEED(reader, event->reader, from, reader);
    PAYLOAD_TEXT(reader, event->why, from, why);
}

static void decode_told(struct wf_payload_reader *reader, const Endorse__V1__SeatTold *from,
                        struct paper_event *event)
{
    static const enum paper_event_kind kinds[] = {
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_UNSPECIFIED] = PAPER_EVENT_COUNT,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_OPENED] = PAPER_EVENT_OPENED,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_SUBMITTED] = PAPER_EVENT_SUBMITTED,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_GONE] = PAPER_EVENT_GONE,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_KNOWN] = PAPER_EVENT_KNOWN,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_QUESTIONED] = PAPER_EVENT_QUESTIONED,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_CORRECTION] = PAPER_EVENT_ALLOWED,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_ASKED] = PAPER_EVENT_ASKED,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_ALLOWED] = PAPER_EVENT_ALLOWED,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_KEPT] = PAPER_EVENT_KEPT,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_RESCORE] = PAPER_EVENT_RESCORE,
        [ENDORSE__V1__SEAT_TOLD_KIND__SEAT_TOLD_UNSEEN] = PAPER_EVENT_UNSEEN,
    };
    if ((size_t)from->kind >= sizeof kinds / sizeof kinds[0] ||
        kinds[from->kind] == PAPER_EVENT_COUNT) {
        exam_complain(reader, "kind is missing or unknown");
        return;
    }
    event->kind = kinds[from->kind];
    event->known = (int32_t)from->known;
    event->has_feedback = from->has_feedback;
    event->text_version = from->text_version;
    PAYLOAD_TEXT(reader, event->why, from, why);
    PAYLOAD_FIELD(reader, event->prompt, seat_act, from, prompt);
    if (event->kind != PAPER_EVENT_SUBMITTED)
        return;
    if (from->sheet)
        exam_take_sheet(reader, from->sheet, &event->sheet, &event->scores);
    else
        exam_complain(reader, "sheet is missing");
}

static void decode_split(struct wf_payload_reader *reader, const Endorse__V1__SplitDecided *from,
                         struct paper_event *event)
{
    event->kind = PAPER_EVENT_SPLIT;
    if (from->n_members > PAPER_MEMBERS_MAX)
        exam_complain(reader, "the committee has too many members");
    for (size_t i = 0; i < from->n_members && !reader->bad; i++)
        PAYLOAD_ITEM(reader, event->members[event->member_count++].id, split_decided, from, members,
                     i);
    exam_take_by(reader, from->seal, from->checked, &event->by);
    exam_take_scores(reader, from->scores, from->n_scores, &event->scores);
}

static void decode_voted(struct wf_payload_reader *reader, const Endorse__V1__CommitteeVoted *from,
                         struct paper_event *event)
{
    event->kind = PAPER_EVENT_VOTED;
    event->proposal = from->proposal;
    event->quorum = from->checked ? from->checked->quorum : 0;
    PAYLOAD_TEXT(reader, event->reason, from, reason);
    PAYLOAD_FIELD(reader, event->marks, committee_voted, from, marks);
    PAYLOAD_FIELD(reader, event->seated, committee_voted, from, seated);
    exam_take_by(reader, from->seal, from->checked, &event->by);
    exam_take_scores(reader, from->scores, from->n_scores, &event->scores);
}

static void decode_feedback(struct wf_payload_reader *reader,
                            const Endorse__V1__FeedbackEdited *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_FEEDBACK;
    event->action = (enum paper_feedback_step)from->action;
    event->feedback_version = from->version;
    if (from->text[0])
        exam_complain(reader, "text must come sealed");
    PAYLOAD_FIELD(reader, event->feedback, feedback_edited, from, sealed_text);
    PAYLOAD_FIELD(reader, event->marks, feedback_edited, from, marks);
    exam_take_by(reader, from->seal, from->checked, &event->by);
}

static void decode_called(struct wf_payload_reader *reader,
                          const Endorse__V1__CommitteeCalled *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_CALLED;
    event->rescore = from->rereads;
    exam_take_by(reader, from->seal, from->checked, &event->by);
}

static void decode_pinned(struct wf_payload_reader *reader,
                          const Endorse__V1__NonConflictPinned *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_PINNED;
    PAYLOAD_FIELD(reader, event->reader, non_conflict_pinned, from, reader);
    exam_take_by(reader, from->seal, from->checked, &event->by);
}

static void decode_text(struct wf_payload_reader *reader,
                        const Endorse__V1__PaperTextReplaced *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_TEXT;
    exam_take_text(reader, from->text_version, from->text_sha256, from->sealed_text, &event->text);
}

static void decode_appealed(struct wf_payload_reader *reader,
                            const Endorse__V1__PaperAppealed *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_APPEALED;
    event->rescore = from->kind == ENDORSE__V1__APPEAL_KIND__APPEAL_RESCORE;
    if (from->kind == ENDORSE__V1__APPEAL_KIND__APPEAL_KIND_UNSPECIFIED)
        exam_complain(reader, "kind is missing or unknown");
}

static void decode_gated(struct wf_payload_reader *reader, const Endorse__V1__PaperGated *from,
                         struct paper_event *event)
{
    event->kind = PAPER_EVENT_GATED;
    event->resolution = from->resolution;
    event->agrees = from->agrees;
    PAYLOAD_TEXT(reader, event->gate_why, from, why);
}

static void decode_tokens(struct wf_payload_reader *reader,
                          const Endorse__V1__PaperTokensChanged *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_TOKENS;
    exam_take_tokens(reader, from->tokens, from->n_tokens, event->tokens, &event->token_count);
}

static void decode_excluded(struct wf_payload_reader *reader,
                            const Endorse__V1__OperatorExcluded *from, struct paper_event *event)
{
    event->kind = PAPER_EVENT_EXCLUDED;
    EXAM_NEED(reader, event->operator_id, from, operator_);
}

int paper_decode(void *service, const ProtobufCMessage *payload, void *event,
                 struct wf_error *error)
{
    struct paper_event *paper = event;
    struct wf_payload_reader reader = {.error = error};
    switch (paper->meta.message) {
    case WF_MESSAGE_PAPER_SEALED:
        decode_sealed(&reader, service, (const void *)payload, paper);
        break;
    case WF_MESSAGE_PAPER_TEXT_REPLACED:
        decode_text(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_PAPER_TOKENS_CHANGED:
        decode_tokens(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_PAPER_HELD:
        paper->kind = PAPER_EVENT_HELD;
        paper->held = ((const Endorse__V1__PaperHeld *)payload)->held;
        break;
    case WF_MESSAGE_PAPER_VOIDED:
        paper->kind = PAPER_EVENT_VOIDED;
        break;
    case WF_MESSAGE_PAPER_APPEALED:
        decode_appealed(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_OPERATOR_EXCLUDED:
        decode_excluded(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_READERS_CHOSEN:
        decode_chosen(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_CALIBRATION_CHOSEN:
        decode_lent(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_SEAT_TOLD:
        decode_told(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_SPLIT_DECIDED:
        decode_split(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_COMMITTEE_VOTED:
        decode_voted(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_FEEDBACK_EDITED:
        decode_feedback(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_COMMITTEE_CALLED:
        decode_called(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_NON_CONFLICT_PINNED:
        decode_pinned(&reader, (const void *)payload, paper);
        break;
    case WF_MESSAGE_NOTICE_DELAYED_PAPER:
        paper->kind = PAPER_EVENT_DELAYED;
        exam_take_delay(&reader, (const void *)payload, &paper->delay);
        break;
    case WF_MESSAGE_PAPER_GATED:
        decode_gated(&reader, (const void *)payload, paper);
        break;
    default:
        exam_complain(&reader, "this message is not for a paper");
    }
    return reader.bad ? -1 : 0;
}
