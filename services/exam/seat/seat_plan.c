/* Turns a decision of a seat (seat_core.c) into messages: to the desk, where the reader works; to the seat's paper; and
 * to the pool, which also passes on emails to the reader.  Only seats write to the desk, under their random codes, so
 * no address that it sees names a paper. */
#include "office_board.h"

struct outgoing {
    const struct seat_event *event;
    const struct seat *after;
    const struct seat_effects *effects;
    const char *code;
    struct wf_plan *plan;
};

static void format_last_day(wf_time until, char text[static WF_DATE_TEXT])
{
    wf_date_format(wf_time_to_utc_date(until - 1), text);
}

struct pass_rule {
    Endorse__V1__PassRule message;
    Endorse__V1__CriterionRule criteria[WF_EXAM_CRITERIA_MAX], *rows[WF_EXAM_CRITERIA_MAX];
};

static Endorse__V1__PassRule *pass_rule_of(const struct adjudicate_pack *pack,
                                           struct pass_rule *rule)
{
    endorse__v1__pass_rule__init(&rule->message);
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        endorse__v1__criterion_rule__init(&rule->criteria[i]);
        rule->criteria[i].criterion = pack->criteria[i].name;
        rule->criteria[i].weight = pack->criteria[i].weight;
        rule->criteria[i].floor = pack->criteria[i].floor;
        rule->rows[i] = &rule->criteria[i];
    }
    rule->message.pass_percent = pack->pass_percent;
    rule->message.total_max = pack->total_max;
    rule->message.criteria = rule->rows;
    rule->message.n_criteria = (size_t)pack->criteria_count;
    return &rule->message;
}

static void send_offer(const struct outgoing *out)
{
    const struct exam_text *text = &out->event->text;
    char respond_by[WF_DATE_TEXT], due[WF_DATE_TEXT];
    Endorse__V1__SeatOffered message = ENDORSE__V1__SEAT_OFFERED__INIT;
    struct pass_rule rule;
    format_last_day(out->after->respond_until, respond_by);
    format_last_day(out->after->due_until, due);
    message.reader = out->after->reader;
    message.form = out->event->form;
    message.language = out->event->language;
    message.text_version = text->version;
    message.text_sha256 = exam_binary(text->sha256, sizeof text->sha256);
    message.sealed_text = exam_binary(text->sealed, text->length);
    message.sealed_key = exam_aside_key(out->plan);
    message.respond_by_on = respond_by;
    message.due_on = due;
    message.pass_rule = pass_rule_of(&out->after->pack, &rule);
    wf_plan_send(out->plan, WF_MESSAGE_SEAT_OFFERED, out->code, &message.base);
}

static void replace_text(const struct outgoing *out)
{
    const struct exam_text *text = &out->event->text;
    Endorse__V1__SeatTextReplaced message = ENDORSE__V1__SEAT_TEXT_REPLACED__INIT;
    message.text_version = text->version;
    message.text_sha256 = exam_binary(text->sha256, sizeof text->sha256);
    message.sealed_text = exam_binary(text->sealed, text->length);
    message.sealed_key = exam_aside_key(out->plan);
    wf_plan_send(out->plan, WF_MESSAGE_SEAT_TEXT_REPLACED, out->code, &message.base);
}

static void send_new_deadlines(const struct outgoing *out)
{
    char respond_by[WF_DATE_TEXT], due[WF_DATE_TEXT];
    Endorse__V1__SeatExtended message = ENDORSE__V1__SEAT_EXTENDED__INIT;
    format_last_day(out->after->respond_until, respond_by);
    format_last_day(out->after->due_until, due);
    message.respond_by_on = respond_by;
    message.due_on = due;
    wf_plan_send(out->plan, WF_MESSAGE_SEAT_EXTENDED, out->code, &message.base);
}

static void send_to_desk(const struct outgoing *out)
{
    Endorse__V1__SeatPaused paused = ENDORSE__V1__SEAT_PAUSED__INIT;
    Endorse__V1__SeatClosed closed = ENDORSE__V1__SEAT_CLOSED__INIT;
    Endorse__V1__SeatCorrectionAllowed allowed = ENDORSE__V1__SEAT_CORRECTION_ALLOWED__INIT;
    Endorse__V1__SeatCorrectionAnswered answered = ENDORSE__V1__SEAT_CORRECTION_ANSWERED__INIT;
    switch (out->effects->desk) {
    case SEAT_DESK_NOTHING:
        return;
    case SEAT_DESK_OFFERED:
        send_offer(out);
        return;
    case SEAT_DESK_TEXT:
        replace_text(out);
        return;
    case SEAT_DESK_PAUSED:
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_PAUSED, out->code, &paused.base);
        return;
    case SEAT_DESK_CLOSED:
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_CLOSED, out->code, &closed.base);
        return;
    case SEAT_DESK_ANSWER:
        answered.answer = out->effects->why;
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_CORRECTION_ANSWERED, out->code, &answered.base);
        return;
    case SEAT_DESK_CORRECTION:
        allowed.sheet_version = out->after->sheet.version + 1;
        wf_plan_send(out->plan, WF_MESSAGE_SEAT_CORRECTION_ALLOWED, out->code, &allowed.base);
        return;
    }
}

/* ---- to the paper ---- */

static void fill_sheet(const struct seat *seat, Endorse__V1__SeatSubmitted *sheet,
                       Endorse__V1__SeatScore *scores, Endorse__V1__SeatScore **rows,
                       const char **comments)
{
    for (int32_t i = 0; i < seat->pack.criteria_count; i++) {
        endorse__v1__seat_score__init(&scores[i]);
        scores[i].criterion = seat->pack.criteria[i].name;
        scores[i].points = seat->sheet.points[i];
        rows[i] = &scores[i];
    }
    for (int32_t i = 0; i < seat->sheet.comment_count; i++)
        comments[i] = seat->sheet.comments[i].code;
    sheet->sheet_version = seat->sheet.version;
    sheet->text_version = seat->sheet.text_version;
    sheet->scores = rows;
    sheet->n_scores = (size_t)seat->pack.criteria_count;
    sheet->comments = comments;
    sheet->n_comments = (size_t)seat->sheet.comment_count;
    sheet->sheet_sha256 = exam_binary(seat->sheet.sha256, sizeof seat->sheet.sha256);
}

static void send_to_paper(const struct outgoing *out)
{
    Endorse__V1__SeatTold message = ENDORSE__V1__SEAT_TOLD__INIT;
    Endorse__V1__SeatSubmitted sheet = ENDORSE__V1__SEAT_SUBMITTED__INIT;
    Endorse__V1__SeatScore scores[WF_EXAM_CRITERIA_MAX], *rows[WF_EXAM_CRITERIA_MAX];
    const char *comments[EXAM_COMMENTS_MAX];
    if (out->effects->notice_kind == SEAT_NOTICE_NOTHING)
        return;
    message.kind = (Endorse__V1__SeatToldKind)out->effects->notice_kind;
    message.place = out->after->place;
    message.why = out->effects->why;
    message.known = (Endorse__V1__WriterKnown)out->after->known;
    message.text_version = out->after->text_version;
    message.prompt = out->event->prompt;
    if (out->effects->notice_kind == SEAT_NOTICE_SUBMITTED) {
        fill_sheet(out->after, &sheet, scores, rows, comments);
        message.sheet = &sheet;
        message.has_feedback = out->after->words.feedback[0] != '\0';
    }
    wf_plan_send(out->plan, WF_MESSAGE_SEAT_TOLD, out->after->handle, &message.base);
}

/* ---- to the pool ---- */

static void send_to_pool(const struct outgoing *out)
{
    static const Endorse__V1__ReaderToldKind calibrations[] = {
        [SEAT_CALIBRATION_OPENED] = ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_OPENED,
        [SEAT_CALIBRATION_GONE] = ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_GONE,
        [SEAT_CALIBRATION_WITHIN] = ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_CALIBRATION,
        [SEAT_CALIBRATION_OUTSIDE] = ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_CALIBRATION};
    char due[WF_DATE_TEXT], scores_due[WF_DATE_TEXT] = "";
    Endorse__V1__ReaderTold message = ENDORSE__V1__READER_TOLD__INIT;
    Endorse__V1__ReaderNotice notice = ENDORSE__V1__READER_NOTICE__INIT;
    message.reader = out->after->reader;
    if (out->effects->notice) {
        bool offered = out->after->state == SEAT_OFFERED;
        format_last_day(seat_until(out->after), due);
        if (offered)
            format_last_day(out->after->due_until, scores_due);
        notice.kind = (Endorse__V1__ReaderNoticeKind)out->effects->notice;
        notice.due_on = due;
        notice.scores_due_on = scores_due;
        message.kind = ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_NOTICE;
        message.notice = &notice;
        wf_plan_send(out->plan, WF_MESSAGE_READER_TOLD, EXAM_POOL, &message.base);
    }
    message.notice = NULL;
    message.handle = out->after->handle;
    if (out->effects->pool != SEAT_POOL_NOTHING) {
        message.kind = out->effects->pool == SEAT_POOL_OVERDUE
                           ? ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_OVERDUE
                           : ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_DECLINED;
        wf_plan_send(out->plan, WF_MESSAGE_READER_TOLD, EXAM_POOL, &message.base);
    }
    if (out->effects->calibration != SEAT_CALIBRATION_NOTHING) {
        message.kind = calibrations[out->effects->calibration];
        message.within = out->effects->calibration == SEAT_CALIBRATION_WITHIN;
        wf_plan_send(out->plan, WF_MESSAGE_READER_TOLD, EXAM_POOL, &message.base);
    }
}

int seat_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
              const void *after, const void *effects, struct wf_plan *plan, struct wf_error *error)
{
    const struct seat *was = before;
    (void)service;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    struct outgoing out = {.event = event, .after = after, .effects = effects, .plan = plan};
    out.code = out.event->meta.self.id;
    send_to_desk(&out);
    if (was->state != SEAT_UNKNOWN && was->due_until != out.after->due_until)
        send_new_deadlines(&out);
    send_to_paper(&out);
    send_to_pool(&out);
    office_plan_seat(plan, out.code, was, out.after);
    return 0;
}
