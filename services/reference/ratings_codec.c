/* Decodes messages into events of the machine `ratings`; ratings_decode(), at the end, is the entry point. A bad field
 * from another program is a bug and parks the aggregate. A rater's mistake goes on to the core, which refuses it with a
 * reason. A rater's act arrives here as ratings_seal() left it, with their words sealed in `kept`, so answers are
 * unsealed for the core to check. ratings_pin_form() runs before a request is stored, and writes into it which version
 * of the form applies. */
#include "ratings_service.h"

#include "wf_form_message.h"
#include "wf_payload.h"
#include "wf_seal.h"
#include "wf_staff.h"
#include "wf_wipe.h"

#include <stdio.h>
#include <string.h>

#define CHECK_WIRE(symbol)                                                                         \
    static_assert((int)RATINGS_##symbol == (int)ENDORSE__V1__RATING_STATE__RATING_##symbol,        \
                  "the states are the wire's")
static_assert((int)WF_FORM_PROMISE_FORM == (int)ENDORSE__V1__RATING_PROMISE__RATING_PROMISE_FORM,
              "the promises are the wire's");
CHECK_WIRE(REQUESTED);
CHECK_WIRE(BOUNCED);
CHECK_WIRE(OPENED);
CHECK_WIRE(COMPLETED);
CHECK_WIRE(NOT_COUNTABLE);
CHECK_WIRE(DECLINED);
CHECK_WIRE(CANCELLED);
CHECK_WIRE(SILENT);
CHECK_WIRE(EXPIRED);

/* Copies a required ID. */
static void take_id(struct wf_payload_reader *reader, char id[static WF_ID_MAX + 1],
                    const char *from, const char *member)
{
    wf_payload_text(reader, id, WF_ID_MAX + 1, from, member);
    if (reader->bad || wf_id_is_valid(from))
        return;
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s is not a valid ID", member);
}

static void choose_form(const struct ratings_policy *policy, Endorse__V1__RatingRequested *request,
                        wf_time now)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, request->association);
    if (!association)
        return;
    const struct wf_material_need need = {
        request->association, (int)request->category, (int)request->age_line,
        wf_policy_local_date(policy->book, association, now), now};
    const struct wf_form *form = wf_form_for(policy->forms, &need);
    request->form = form ? form->name : "";
    request->form_version = form ? form->version : 0;
}

int ratings_pin_form(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                     struct wf_buffer *kept, struct wf_error *error)
{
    struct ratings_service *ratings = service;
    Endorse__V1__RatingRequested *request = (Endorse__V1__RatingRequested *)wf_unpack(
        &endorse__v1__rating_requested__descriptor, payload, &ratings->arena);
    if (request) {
        choose_form(&ratings->policy, request, meta->happened);
        wf_pack(&request->base, kept);
    }
    wf_arena_clear(&ratings->arena);
    return request ? 0 : wf_fail(error, WF_INVALID, "The payload cannot be read.");
}

static int decode_asked(const struct ratings_service *service,
                        const Endorse__V1__RatingRequested *from, struct ratings_event *event,
                        struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    take_id(&reader, event->rater_id, from->rater_id, "raterId");
    take_id(&reader, event->applicant_id, from->applicant_id, "applicantId");
    PAYLOAD_TEXT(&reader, event->association, from, association);
    Endorse__V1__RatingRequested pinned = *from;
    /* A request that was parked before an upgrade names no form, and must not be lost. */
    if (!pinned.form[0])
        choose_form(&service->policy, &pinned, event->meta.happened);
    PAYLOAD_TEXT(&reader, event->form, &pinned, form);
    if (!reader.bad && !wf_id_is_valid(event->association))
        return wf_fail(error, WF_INVALID, "association is not a valid ID");
    event->kind = RATINGS_EVENT_ASKED;
    event->request = from->request;
    event->category = (int32_t)from->category;
    event->age_line = (int32_t)from->age_line;
    event->form_version = pinned.form_version;
    event->role = (int32_t)from->role;
    event->waived = from->waived;
    event->is_corrected = from->is_corrected;
    event->may_change = from->may_change;
    event->not_before = from->not_before_ms;
    PAYLOAD_TEXT(&reader, event->language, from, language);
    return reader.bad ? -1 : 0;
}

static int decode_address(const Endorse__V1__RaterAddressChanged *from, struct ratings_event *event,
                          struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = from->erased ? RATINGS_EVENT_RATER_GONE : RATINGS_EVENT_ADDRESS;
    take_id(&reader, event->rater_id, from->rater_id, "raterId");
    return reader.bad ? -1 : 0;
}

static int decode_corrected(const Endorse__V1__RatingCorrected *from, struct ratings_event *event,
                            struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = RATINGS_EVENT_CORRECTED;
    event->request = from->request;
    event->role = (int32_t)from->role;
    event->addressed_at = from->addressed_ms;
    event->not_before = from->not_before_ms;
    event->is_after_answer = from->is_after_answer;
    PAYLOAD_TEXT(&reader, event->language, from, language);
    return reader.bad ? -1 : 0;
}

static int decode_copied(const Endorse__V1__RatingLinkCopy *from, struct ratings_event *event,
                         struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = RATINGS_EVENT_COPIED;
    event->request = from->request;
    PAYLOAD_FIELD(&reader, event->reason, rating_link_copy, from, reason);
    return reader.bad ? -1 : 0;
}

/* A portal must name the reviewer it reads for.  Operators read only for themselves. */
static int decode_read(const Endorse__V1__RatingsRead *from, struct ratings_event *event,
                       struct wf_error *error)
{
    bool by_portal = strncmp(event->meta.actor, "portal/", 7) == 0;
    event->kind = RATINGS_EVENT_READ;
    event->request = from->request;
    if (!wf_is_staff(event->meta.actor) && by_portal != (from->reviewer_id[0] != '\0'))
        return wf_fail(error, WF_INVALID,
                       "reviewerId must be set by a portal, and only by a portal");
    struct wf_payload_reader reader = {.error = error};
    PAYLOAD_FIELD(&reader, event->reader, ratings_read, from, reviewer_id);
    return reader.bad ? -1 : 0;
}

/* Maps the courier's delivery reports to events. */
static enum ratings_event_kind kind_of_report(Endorse__V1__MailState state)
{
    switch (state) {
    case ENDORSE__V1__MAIL_STATE__MAIL_BOUNCED:
    case ENDORSE__V1__MAIL_STATE__MAIL_GIVEN_UP:
    case ENDORSE__V1__MAIL_STATE__MAIL_NO_ADDRESS:
        return RATINGS_EVENT_MAIL_FAILED;
    case ENDORSE__V1__MAIL_STATE__MAIL_LATE:
        return RATINGS_EVENT_LATE;
    case ENDORSE__V1__MAIL_STATE__MAIL_WANTED_AGAIN:
        return RATINGS_EVENT_AGAIN;
    case ENDORSE__V1__MAIL_STATE__MAIL_SENT:
    case ENDORSE__V1__MAIL_STATE__MAIL_UNKNOWN:
    case ENDORSE__V1__MAIL_STATE__MAIL_WITHDRAWN:
    case ENDORSE__V1__MAIL_STATE__MAIL_STATE_UNSPECIFIED:
    case _ENDORSE__V1__MAIL_STATE_IS_INT_SIZE:
        break;
    }
    return RATINGS_EVENT_MAILED;
}

static int decode_mail(const Endorse__V1__MailReported *from, struct ratings_event *event,
                       struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->request = from->link_request;
    event->generation = from->link_generation;
    event->days = from->days_late < INT16_MAX ? (int32_t)from->days_late : INT16_MAX;
    event->named = from->named ? from->named->last : 0;
    event->kind = kind_of_report(from->state);
    PAYLOAD_TEXT(&reader, event->letter, from, effect_id);
    if (from->state == ENDORSE__V1__MAIL_STATE__MAIL_UNKNOWN ||
        from->state == ENDORSE__V1__MAIL_STATE__MAIL_WITHDRAWN)
        event->generation = 0; /* matches no link, so every state ignores it */
    return reader.bad ? -1 : 0;
}

/* ---- the acts of a rater ---- */

static int take_paper(const Endorse__V1__RatingKept *kept, struct ratings_event *event,
                      struct wf_error *error)
{
    if (!kept->sealed.len || kept->sealed.len > sizeof event->paper_bytes)
        return wf_fail(error, WF_INVALID, "kept.sealed has an invalid size");
    memcpy(event->paper_bytes, kept->sealed.data, kept->sealed.len);
    event->paper.length = (uint32_t)kept->sealed.len;
    wf_sha256((struct wf_bytes){kept->sealed.data, kept->sealed.len}, event->paper.sha256);
    return 0;
}

static void take_answers(const Endorse__V1__RatingForm *form, struct ratings_event *event)
{
    (void)wf_form_answers_from(form, &event->answers, &event->problem);
    event->is_merged = form->based_on.len == sizeof event->based_on;
    if (event->is_merged)
        memcpy(event->based_on, form->based_on.data, sizeof event->based_on);
}

static int open_answers(struct ratings_service *service, struct ratings_event *event,
                        struct wf_error *error)
{
    struct wf_buffer plain = {0};
    struct wf_bytes sealed = {event->paper_bytes, event->paper.length};
    int result =
        ratings_unseal_text(service, event->meta.self.id, event->request, sealed, &plain, error);
    if (!result) {
        const ProtobufCMessage *form = wf_unpack(&endorse__v1__rating_form__descriptor,
                                                 wf_buffer_bytes(&plain), &service->arena);
        if (form)
            take_answers((const Endorse__V1__RatingForm *)form, event);
        else
            result = wf_fail(error, WF_BROKEN, "the sealed answers are not a form");
        wf_arena_clear(&service->arena);
    }
    wf_buffer_wipe(&plain);
    return result;
}

static int decode_act(struct ratings_service *service, const ProtobufCMessage *payload,
                      struct ratings_event *event, struct wf_error *error)
{
    const Endorse__V1__RatingKept *kept = ratings_kept(payload);
    if (!kept)
        return wf_fail(error, WF_INVALID, "kept is missing");
    event->request = kept->request;
    event->generation = kept->generation;
    (void)snprintf(event->language, sizeof event->language, "%.2s", kept->language);
    if (event->kind == RATINGS_EVENT_BEGUN || event->kind == RATINGS_EVENT_RENEWED)
        return 0;
    if (take_paper(kept, event, error))
        return -1;
    return event->kind == RATINGS_EVENT_DECLINED ? 0 : open_answers(service, event, error);
}

/* ---- the table ---- */

int ratings_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error)
{
    static const enum ratings_event_kind acts[WF_MESSAGE_COUNT] = {
        [WF_MESSAGE_RATING_BEGUN] = RATINGS_EVENT_BEGUN,
        [WF_MESSAGE_RATING_LINK_RENEWED] = RATINGS_EVENT_RENEWED,
        [WF_MESSAGE_RATING_DRAFT_SAVED] = RATINGS_EVENT_DRAFT,
        [WF_MESSAGE_RATING_SUBMITTED] = RATINGS_EVENT_SUBMITTED,
        [WF_MESSAGE_RATING_DECLINED] = RATINGS_EVENT_DECLINED,
    };
    struct ratings_event *ratings = event;
    switch (ratings->meta.message) {
    case WF_MESSAGE_RATING_REQUESTED:
        return decode_asked(service, (const Endorse__V1__RatingRequested *)payload, ratings, error);
    case WF_MESSAGE_RATING_WAIVER_CHANGED:
        ratings->kind = RATINGS_EVENT_WAIVER;
        ratings->request = ((const Endorse__V1__RatingWaiverChanged *)payload)->request;
        ratings->waived = ((const Endorse__V1__RatingWaiverChanged *)payload)->waived;
        return 0;
    case WF_MESSAGE_RATING_CORRECTED:
        return decode_corrected((const Endorse__V1__RatingCorrected *)payload, ratings, error);
    case WF_MESSAGE_RATING_CANCELLED:
        ratings->kind = RATINGS_EVENT_CANCELLED;
        ratings->request = ((const Endorse__V1__RatingCancelled *)payload)->request;
        ratings->is_withdrawn =
            strcmp(((const Endorse__V1__RatingCancelled *)payload)->reason, "withdrawn") == 0;
        return 0;
    case WF_MESSAGE_RATINGS_CLOSED:
        ratings->kind = RATINGS_EVENT_CLOSED;
        return 0;
    case WF_MESSAGE_RATINGS_ERASED:
        ratings->kind = RATINGS_EVENT_ERASED;
        return 0;
    case WF_MESSAGE_RATING_RESENT:
        ratings->kind = RATINGS_EVENT_RESENT;
        ratings->request = ((const Endorse__V1__RatingLinkWanted *)payload)->request;
        ratings->addressed_at = ((const Endorse__V1__RatingLinkWanted *)payload)->addressed_ms;
        return 0;
    case WF_MESSAGE_RATER_ADDRESS_CHANGED:
        return decode_address((const Endorse__V1__RaterAddressChanged *)payload, ratings, error);
    case WF_MESSAGE_RATING_LINK_COPIED:
        return decode_copied((const Endorse__V1__RatingLinkCopy *)payload, ratings, error);
    case WF_MESSAGE_RATINGS_READ:
        return decode_read((const Endorse__V1__RatingsRead *)payload, ratings, error);
    case WF_MESSAGE_MAIL_REPORTED_RATINGS:
        return decode_mail((const Endorse__V1__MailReported *)payload, ratings, error);
    default:
        ratings->kind = acts[ratings->meta.message];
        return decode_act(service, payload, ratings, error);
    }
}
