/* Screens an act for a person or an application before anything of it is stored.  portal_admit(), at the end, goes
 * by the portals' cards, which hold what operators have set for each portal.  A testing vendor may send only exam
 * events, for its own associations.  A portal can be barred from enrolling exam readers.  A new ID, of the subject
 * or of anyone named, must begin with the sending portal's prefix and must not use one that is reserved for another. */
#include "portal_admit.h"

#include "application_codec.h"
#include "application_core.h"
#include "intake.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_plan.h"
#include "wf_applicant.h"
#include "wf_current.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"
#include "wf_pick.h"

#include <glib.h>
#include <string.h>

#include "portal_admit_texts.def"

struct act {
    struct wf_worker *worker;
    const struct portal_cards *cards;
    const struct portal_card *sender; /* NULL unless a portal acts */
    const char *association;          /* for which staff or an import act, or "" */
    const char **reason;
};

/* ---- whether an ID is new ---- */

/* A person is new if there is no record.  With `must_be_owned`, so is one whose record no one has claimed: being
 * named by an application makes a record, but does not make it anyone's. */
static int is_new_person(const struct act *act, const char *id, bool must_be_owned, bool *is_new,
                         struct wf_error *error)
{
    g_autofree struct person_state *person = g_new0(struct person_state, 1);
    if (wf_current_read(act->worker, &person_machine, id, person, error))
        return -1;
    *is_new = person->state == PERSON_NONE ||
              (must_be_owned && person->state == PERSON_KNOWN && person_is_unclaimed(person));
    return 0;
}

static int is_new_application(const struct act *act, const char *id, bool *is_new,
                              struct wf_error *error)
{
    g_autofree struct application_state *application = g_new0(struct application_state, 1);
    if (wf_current_read(act->worker, &application_machine, id, application, error))
        return -1;
    *is_new = !application->registration.person[0];
    return 0;
}

/* ---- one ID ---- */

/* The forms that the workspace and imports give to random IDs, which can clash with no one's. */
static bool is_made_here(const char *id)
{
    return wf_is_pick(id) ||
           g_regex_match_simple("^(e-[0-9a-f]{20}|P-[0-9a-f]{12}|[0-9]{4}-[0-9a-f]{8})$", id, 0, 0);
}

/* True if the ID begins with the prefix of a portal other than the sender.  Actors that are not portals can still
 * use it for an association of that portal, or if it has the form of an ID that is made here. */
static bool is_reserved_for_other(const struct act *act, const char *id)
{
    const struct portal_card *owner = portal_prefix_owner(act->cards, id);
    if (!owner || owner == act->sender)
        return false;
    return act->sender ||
           !(portal_card_allows_association(owner, act->association) || is_made_here(id));
}

bool portal_id_may_clash(const struct portal_cards *cards, const char *actor, const char *id)
{
    const struct portal_card *sender = portal_cards_of_actor(cards, actor);
    return sender && !sender->id_prefix[0] && !portal_prefix_owner(cards, id) && !is_made_here(id);
}

/* Refuses a new ID that breaks a portal's prefix.  Only an ID that breaks one is looked up. */
static int admit_id(const struct act *act, const char *kind, const char *id, bool is_subject,
                    struct wf_error *error)
{
    bool is_reserved = is_reserved_for_other(act, id);
    bool is_outside = act->sender && !g_str_has_prefix(id, act->sender->id_prefix);
    bool is_person = strcmp(kind, "person") == 0, is_new = false;
    if (!is_reserved && !is_outside)
        return 0;
    if (is_person ? is_new_person(act, id, is_reserved && is_subject, &is_new, error)
                  : is_new_application(act, id, &is_new, error))
        return error->code == WF_BROKEN ? 0 : -1; /* a damaged record is not new */
    if (!is_new)
        return 0;
    struct wf_buffer text = {0};
    wf_format_text(&text, is_outside ? TEXT_OUTSIDE : TEXT_RESERVED, {"id", id},
                   {"prefix", is_outside ? act->sender->id_prefix
                                         : portal_prefix_owner(act->cards, id)->id_prefix});
    *act->reason = is_outside ? "id-outside-prefix" : "id-reserved";
    (void)wf_fail(error, WF_DENIED, "%s", wf_buffer_string(&text));
    wf_buffer_fini(&text);
    return -1;
}

static int admit_named(const struct act *act, const ProtobufCMessage *payload,
                       struct wf_error *error)
{
    static const char *const people[] = {"person_id",   "advisor_id",      "supervisor_id",
                                         "provider_id", "rater_id",        "new_rater_id",
                                         "reviewer_id", "other_person_id", NULL};
    for (unsigned i = 0; i < payload->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &payload->descriptor->fields[i];
        if (field->type != PROTOBUF_C_TYPE_STRING || !g_strv_contains(people, field->name))
            continue;
        const char *id = *(char *const *)((const char *)payload + field->offset);
        if (id[0] && !wf_is_staff_account(id) && admit_id(act, "person", id, false, error))
            return -1;
    }
    return 0;
}

/* ---- a pick from the registry ---- */

/* The gateway's copy of the registry may be behind.  One answer covers every reason, so that it tells nothing. */
static int admit_pick(const struct act *act, const Endorse__V1__PersonRecognized *pick,
                      struct wf_error *error)
{
    struct person_state *person = g_new0(struct person_state, 1);
    int result = pick->endorsed_id[0] ? wf_current_read(act->worker, &person_machine,
                                                        pick->endorsed_id, person, error)
                                      : 0;
    bool is_active = person->state == PERSON_KNOWN &&
                     ANY(one, standings, person, one->status == STANDING_ACTIVE);
    g_free(person);
    if (result || is_active)
        return result;
    *act->reason = "not-on-registry";
    return wf_fail(error, WF_DENIED, "%s", TEXT_NOT_ON_REGISTRY);
}

/* ---- a testing vendor ---- */

bool portal_vendor_sends(enum wf_message message)
{
    return message == WF_MESSAGE_EXAM_SCHEDULED || message == WF_MESSAGE_EXAM_PART_RESULT ||
           message == WF_MESSAGE_EXAM_PART_WITHDRAWN || message == WF_MESSAGE_ESSAY_SUBMITTED ||
           message == WF_MESSAGE_EXAM_MISSED;
}

/* One answer covers an unknown application and another association's, so that a vendor cannot probe for them. */
static int admit_vendor(const struct act *act, const struct wf_event_meta *meta,
                        struct wf_error *error)
{
    if (!portal_vendor_sends((enum wf_message)meta->message)) {
        *act->reason = "exam-events-only";
        return wf_fail(error, WF_DENIED, "%s", TEXT_EXAM_EVENTS_ONLY);
    }
    g_autofree struct application_state *application = g_new0(struct application_state, 1);
    if (wf_current_read(act->worker, &application_machine, meta->self.id, application, error))
        return -1;
    for (int32_t i = 0; i < act->sender->vendor_count; i++) {
        if (strcmp(act->sender->vendor_for[i].id, application->registration.association) == 0)
            return 0;
    }
    *act->reason = "examinee-unknown";
    return wf_fail(error, WF_DENIED, "%s", TEXT_EXAMINEE_UNKNOWN);
}

/* ---- one act ---- */

int portal_admit(void *service, const struct wf_event_meta *meta, const ProtobufCMessage *payload,
                 const char **reason, struct wf_error *error)
{
    struct intake *intake = service;
    char scope[STAFF_SCOPE_MAX + 1];
    if (meta->message == WF_MESSAGE_PORTAL_PUT || meta->message == WF_MESSAGE_PORTAL_SET)
        return portal_prefix_admit(intake, meta, payload, reason, error);
    if (!meta->actor[0] ||
        (strcmp(meta->self.kind, "person") != 0 && strcmp(meta->self.kind, "application") != 0))
        return 0;
    struct act act = {.worker = intake->worker,
                      .cards = portal_cards_now(intake, error),
                      .association = wf_actor_association(meta->actor, scope),
                      .reason = reason};
    if (!act.cards)
        return -1;
    act.sender = portal_cards_of_actor(act.cards, meta->actor);
    if (act.sender && act.sender->vendor_count)
        return admit_vendor(&act, meta, error);
    if (meta->message == WF_MESSAGE_SUPERVISOR_PICKED &&
        admit_pick(&act, (const void *)payload, error))
        return -1;
    if (payload->descriptor == &endorse__v1__import_claimed__descriptor)
        act.association = ((const Endorse__V1__ImportClaimed *)payload)->association;
    if (meta->message == WF_MESSAGE_EXAM_READER_ENROLLED && act.sender &&
        act.sender->bars_readers) {
        *reason = "readers-not-allowed";
        return wf_fail(error, WF_DENIED, "%s", TEXT_NO_READERS);
    }
    return admit_id(&act, meta->self.kind, meta->self.id, true, error) ||
                   admit_named(&act, payload, error)
               ? -1
               : 0;
}
