/* Looks up in other records what the pure rules need to know about an event for an application or a person.
 * Chiefly, that is which associations its sender serves, and whether the sender means the same person by an ID as
 * the record does.  person_check_add() wraps a handler's seal step, which prepares a payload for the journal.
 * seal_and_check() then appends the findings (`found`) to the payload as one more protobuf field, so a replay
 * decides the same way.
 *
 * A person's keeper is the portal that can change their record.  A portal's card has its settings, including the
 * associations that it serves.
 * See SPEC.md, "Whose person it is". */
#include "person_sender_check.h"

#include "admission_tier.h"
#include "application_codec.h"
#include "application_core.h"
#include "application_same_reviewer.h"
#include "competency_lists.h"
#include "intake.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_directory.h"
#include "person_seal.h"
#include "portal_admit.h"
#include "wf_applicant.h"
#include "wf_arena.h"
#include "wf_current.h"
#include "wf_named_field.h"
#include "wf_names.h"
#include "wf_people.h"
#include "wf_wipe.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

enum { LENGTH_DELIMITED = 2, CHECK_ARENA = 128 * 1024 };

/* The member in which an application's event names a person.  "" stands for the applicant on record: these events
 * could reopen a closed application or send a letter about it, and a closed one hears nothing from the person. */
static const char *const person_member[WF_MESSAGE_COUNT] = {
    [WF_MESSAGE_APPLICATION_REGISTERED] = "person_id",
    [WF_MESSAGE_ADVISOR_ASSIGNED] = "advisor_id",
    [WF_MESSAGE_WORK_ADDED] = "supervisor_id",
    [WF_MESSAGE_RSC_ADDED] = "provider_id",
    [WF_MESSAGE_RATER_NAMED] = "rater_id",
    [WF_MESSAGE_RATER_REPLACED] = "new_rater_id",
    [WF_MESSAGE_RATING_RECEIVED] = "rater_id",
    [WF_MESSAGE_REVIEWER_ASSIGNED] = "reviewer_id",
    [WF_MESSAGE_FEE_PAID] = "",
    [WF_MESSAGE_APPLICATION_REOPENED] = "",
    [WF_MESSAGE_APPLICATION_EXTENDED] = "",
    [WF_MESSAGE_DECISION_WITHDRAWN] = "",
    [WF_MESSAGE_EXAM_PART_WITHDRAWN] = "",
    [WF_MESSAGE_APPEAL_REQUESTED] = "",
    [WF_MESSAGE_CONFIRMATION_REQUESTED] = "",
    [WF_MESSAGE_CONFIRMATION_ORDERED] = "",
    [WF_MESSAGE_FILE_ACT] = "",
    [WF_MESSAGE_APPLICATION_HOLD_ENDED] = "",
};

struct checking {
    struct intake *intake;
    const struct wf_event_meta *meta;
    const ProtobufCMessage *message;
    struct person_state *person;
    struct person_sender sender;
    Endorse__V1__SenderChecked found;
    struct competency_lists lists;
    const char *serves[PERSON_ASSOCIATIONS], *keeper_serves[PERSON_ASSOCIATIONS];
    char unproven_at[32];
    Endorse__V1__TranscriptOrigin origin;
    struct application_transcript transcript; /* holds the texts of `origin` */
};

/* True for what renewal or a joined record reports to a person, of which only the audience is looked up. */
static bool is_a_report(enum wf_message message)
{
    return message == WF_MESSAGE_STANDING_CHANGED || message == WF_MESSAGE_RENEWAL_NOTED ||
           message == WF_MESSAGE_STANDING_FACT_ANSWERED || message == WF_MESSAGE_PERSON_SAID;
}

static bool is_of_application(enum wf_message message)
{
    return person_member[message] || portal_vendor_sends(message) ||
           message == WF_MESSAGE_APPLICATION_CATEGORY_CHANGED ||
           message == WF_MESSAGE_TRANSCRIPT_RECEIVED;
}

static bool needs_check(enum wf_message message)
{
    const struct wf_message_row *row = wf_message_row(message);
    return is_of_application(message) || is_a_report(message) ||
           message == WF_MESSAGE_PERSON_JOINING || message == WF_MESSAGE_PERSON_FORWARDED ||
           (strcmp(row->kind, person_machine.kind) == 0 &&
            row->from & (WF_FROM_PORTAL | WF_FROM_STAFF | WF_FROM_ENDORSECTL));
}

/* Fills `sender` with the associations that `actor` and the keeper serve.  An actor of "" asks only for the
 * keeper's. */
static int look_up_served(struct checking *checking, const char *actor, struct wf_error *error)
{
    if ((person_is_portal(actor) || checking->person->keeper[0]) &&
        person_check_refresh(checking->intake, error))
        return -1;
    person_served_by(checking->intake, actor, &checking->sender.serves);
    person_served_by(checking->intake, checking->person->keeper, &checking->sender.keeper_serves);
    return 0;
}

/* Notes that an ID needs proof at the association, unless it can only mean the person in `checking->person`.  An
 * unused ID needs it too, because another portal may use it tomorrow.  Where no association is known, as before an
 * application is registered, the portal's first stands in. */
static int check_bare_id(struct checking *checking, const char *actor, const char *id,
                         const char *association, struct wf_error *error)
{
    if (!person_is_portal(actor) || strcmp(checking->person->keeper, actor) == 0)
        return 0;
    if (look_up_served(checking, actor, error))
        return -1;
    const struct person_sender *sender = &checking->sender;
    bool is_own = false;
    for (int32_t i = 0; i < sender->serves.count; i++)
        is_own |= person_is_home(checking->person, sender->serves.ids[i], &sender->keeper_serves);
    if (is_own || !portal_id_may_clash(portal_cards_as_read(checking->intake), actor, id))
        return 0;
    if (!association[0] && sender->serves.count > 0)
        association = sender->serves.ids[0];
    (void)g_strlcpy(checking->unproven_at, association, sizeof checking->unproven_at);
    checking->found.unproven_at = checking->unproven_at;
    return 0;
}

/* ---- events of applications ---- */

/* Whether the event makes us email the person whom it names, or rely on their endorsements as a supervisor's.  A
 * reviewer sees nothing by an ID alone, since only the association's staff can tie an account to it. */
static bool relies_on_id(const struct checking *checking)
{
    const Endorse__V1__RatingReceived *rating = (const void *)checking->message;
    switch (checking->meta->message) {
    case WF_MESSAGE_RATING_RECEIVED:
        return rating->role == ENDORSE__V1__RATER_ROLE__RATER_SUPERVISOR ||
               rating->role == ENDORSE__V1__RATER_ROLE__RATER_RSC_PROVIDER;
    case WF_MESSAGE_REVIEWER_ASSIGNED:
    case WF_MESSAGE_APPLICATION_REGISTERED: /* check_registration() has its own rule */
        return false;
    default:
        return person_member[checking->meta->message][0] != '\0';
    }
}

static int check_registration(struct checking *checking, struct wf_error *error)
{
    const Endorse__V1__ApplicationRegistered *wish = (const void *)checking->message;
    const char *actor = checking->meta->actor;
    enum person_reason_id reason = person_may_enter(checking->person, actor, &checking->sender,
                                                    wish->association, wish->transfer_from);
    /* Most registrations are the keeper's, and need no portal's card. */
    if (reason != PERSON_REASON_NONE) {
        if (look_up_served(checking, actor, error))
            return -1;
        reason = person_may_enter(checking->person, actor, &checking->sender, wish->association,
                                  wish->transfer_from);
    }
    checking->found.is_different = reason == PERSON_REASON_DIFFERENT_PERSON;
    checking->found.is_unrecognized = reason && !checking->found.is_different;
    return 0;
}

static int check_rater(struct checking *checking, const char *association, struct wf_error *error)
{
    const struct wf_event_meta *meta = checking->meta;
    const struct person_associations *keeper_serves = &checking->sender.keeper_serves;
    /* Most raters are the portal's own, and need no portal's card.  An ID that needs proof waits for that. */
    if ((meta->message != WF_MESSAGE_RATER_NAMED && meta->message != WF_MESSAGE_RATER_REPLACED) ||
        checking->unproven_at[0] ||
        !person_is_undescribed(checking->person, meta->actor, association, keeper_serves))
        return 0;
    if (look_up_served(checking, meta->actor, error))
        return -1;
    checking->found.is_undescribed =
        person_is_undescribed(checking->person, meta->actor, association, keeper_serves);
    return 0;
}

void person_check_grant(const struct person_state *person, const char *id,
                        const struct application_state *file, bool *has_moved, bool *is_superseded)
{
    const struct application_registration *wish = &file->registration;
    if ((file->state != APPLICATION_ENDORSED && file->state != APPLICATION_EMERGING) ||
        file->grant.is_awaited)
        return;
    bool has_left = false, is_active_elsewhere = false;
    FOR_EACH (one, standings, person) {
        bool is_from_this_application = strcmp(one->application, id) == 0;
        bool is_here = strcmp(one->association, wish->association) == 0;
        has_left |= is_here && is_from_this_application && one->has_moved;
        is_active_elsewhere |= !is_here && one->status == STANDING_ACTIVE;
        if (one->category != wish->category || one->age_line != wish->age_line)
            continue;
        if (is_here)
            *is_superseded = !is_from_this_application && (wish->returning || one->status != 0);
        else if (is_from_this_application && one->status == STANDING_ACTIVE)
            *has_moved = true;
    }
    /* The other association may have corrected its category, or united it with one of its own. */
    *has_moved |= has_left && is_active_elsewhere;
}

static bool is_same_degree(const struct application_entry *one,
                           const struct application_entry *other)
{
    return one->kind == ENTRY_EDUCATION && other->kind == ENTRY_EDUCATION && !one->withdrawn &&
           !other->withdrawn && one->level == other->level && one->until == other->until &&
           strcmp(one->slug, other->slug) == 0;
}

/* Looks for the official transcript of `degree` in the application `other`.  Two degrees can differ only in what is
 * sealed, so the origin is noted only if the ID is the same or nothing else fits. */
static void find_official(struct checking *checking, const char *id,
                          const struct application_state *other,
                          const struct application_entry *degree)
{
    const struct application_transcript *found = NULL;
    int32_t count = 0;
    FOR_EACH (one, transcripts, other) {
        bool fits = false;
        for (int32_t i = 0; one->official && i < other->entry_count; i++)
            fits |= strcmp(other->entries[i].id, one->entry) == 0 &&
                    is_same_degree(&other->entries[i], degree);
        count += fits;
        if (fits && (!found || strcmp(one->entry, degree->id) == 0))
            found = one;
    }
    checking->found.is_confirmed = found != NULL;
    if (!found || (count > 1 && strcmp(found->entry, degree->id) != 0))
        return;
    const struct application_transcript *kept = memcpy(&checking->transcript, found, sizeof *found);
    checking->origin.application_id = kept->origin[0] ? kept->origin : id;
    checking->origin.entry_id = kept->origin[0] ? kept->origin_entry : kept->entry;
    checking->origin.confirmed_by = kept->confirmed_by;
    checking->origin.confirmed_at = kept->confirmed_at;
    checking->found.origin = &checking->origin;
}

/* Whether this association has confirmed the transcript of this person's degree in the application that the event names.
 * The school is sealed, so the gateway names one only for a degree that it has just copied whole. */
static int check_transcript(struct checking *checking, struct wf_error *error)
{
    const Endorse__V1__TranscriptReceived *sent = (const void *)checking->message;
    struct intake *intake = checking->intake;
    if (!sent->confirmed_in[0])
        return 0;
    g_autofree struct application_state *file = g_malloc0(sizeof *file);
    g_autofree struct application_state *other = g_malloc0(sizeof *other);
    if (person_check_record(intake, &application_machine, checking->meta->self.id, file, error) ||
        person_check_record(intake, &application_machine, sent->confirmed_in, other, error) ||
        person_directory_refresh(intake, error))
        return -1;
    if (other->is_mistaken ||
        strcmp(file->registration.association, other->registration.association) != 0 ||
        strcmp(person_directory_continued(intake, file->registration.person),
               person_directory_continued(intake, other->registration.person)) != 0)
        return 0;
    for (int32_t i = 0; i < file->entry_count; i++) {
        if (strcmp(file->entries[i].id, sent->entry_id) == 0)
            find_official(checking, sent->confirmed_in, other, &file->entries[i]);
    }
    return 0;
}

/* Makes the findings for an application's event.  `member` comes from person_member[]:
 *   NULL    no person is read; a transcript and a change of category have findings of their own
 *   ""      the applicant on record is read, and the application's grant is checked
 *   a name  the person whom that member of the event names is read, if it names one */
static int check_application(struct checking *checking, struct wf_error *error)
{
    const struct wf_event_meta *meta = checking->meta;
    const char *member = person_member[meta->message];
    /* portal_admit has just let the event in by these cards. */
    const struct portal_card *card =
        portal_cards_of_actor(portal_cards_as_read(checking->intake), meta->actor);
    checking->found.is_vendor = card && card->vendor_count;
    if (meta->message == WF_MESSAGE_TRANSCRIPT_RECEIVED)
        return check_transcript(checking, error);
    if (!member && meta->message != WF_MESSAGE_APPLICATION_CATEGORY_CHANGED)
        return 0;
    const char *id = member ? wf_named_text(checking->message, member) : "";
    if (member && member[0] && !id[0])
        return 0;
    struct application_state *file = &checking->intake->admission->application;
    if (person_check_record(checking->intake, &application_machine, meta->self.id, file, error))
        return -1;
    competency_lists_choose(checking->intake, file, checking->message, &checking->lists);
    checking->found.lists = checking->lists.all;
    checking->found.n_lists = checking->lists.count;
    if (!member)
        return 0;
    id = member[0] ? id : file->registration.person;
    if (!id[0])
        return 0;
    struct application_twins twins = {0};
    if ((meta->message == WF_MESSAGE_REVIEWER_ASSIGNED &&
         application_find_twins(checking->intake, file, id, &twins, error)) ||
        person_check_read(checking->intake, id, checking->person, error))
        return -1;
    if (relies_on_id(checking) &&
        check_bare_id(checking, meta->actor, id, file->registration.association, error))
        return -1;
    checking->found.has_part = twins.has_part;
    checking->found.is_assigned = twins.is_assigned;
    /* Flag a new application of an erased person, or it would store their data again. */
    checking->found.is_erased =
        meta->message == WF_MESSAGE_APPLICATION_REGISTERED && !file->registration.person[0] &&
        person_is_erased_at(checking->person, wf_named_text(checking->message, "association"));
    if (checking->person->state != PERSON_KNOWN)
        return 0;
    if (meta->message == WF_MESSAGE_APPLICATION_REGISTERED)
        return check_registration(checking, error);
    checking->found.is_different =
        person_is_mistaken(checking->person, file->portal[0] ? file->portal : meta->actor,
                           file->registration.association);
    /* An advisor and the applicant are sent each other's address at once, so this event cannot wait for proof. */
    checking->found.is_unrecognized =
        meta->message == WF_MESSAGE_ADVISOR_ASSIGNED && checking->unproven_at[0] &&
        !checking->found.is_different &&
        person_needs_proof(checking->person, meta->actor, checking->unproven_at);
    bool has_moved = false, is_superseded = false;
    if (!member[0])
        person_check_grant(checking->person, meta->self.id, file, &has_moved, &is_superseded);
    checking->found.has_moved = has_moved;
    checking->found.is_superseded = is_superseded;
    return check_rater(checking, file->registration.association, error);
}

/* ---- events of people ---- */

/* Addresses must be equal but for case, and names must match in both directions.  Nothing is like an empty `stored`. */
static bool is_alike(const char *sent, const char *stored, bool is_name)
{
    if (!is_name || !stored[0])
        return stored[0] && g_ascii_strcasecmp(sent, stored) == 0;
    return wf_name_compare(sent, stored) != WF_NAME_OTHER &&
           wf_name_compare(stored, sent) != WF_NAME_OTHER;
}

static int open_text(const struct checking *checking, const char *id, bool is_name,
                     const struct person_sealed *sealed, struct wf_buffer *text,
                     struct wf_error *error)
{
    const struct intake *intake = checking->intake;
    return sealed->length == 0
               ? 0
               : wf_people_open(wf_worker_store(intake->worker), intake->person_key, id,
                                is_name ? "name" : "email",
                                (struct wf_bytes){sealed->bytes, sealed->length}, text, error);
}

/* Sets `found.is_alike` if the name or address in the event is like the stored one.  `sealed_for` is the joined
 * record that passed the event on, or NULL if its text is still plain. */
static int compare_with_stored(struct checking *checking, const char *actor,
                               const ProtobufCMessage *event, const char *sealed_for,
                               struct wf_error *error)
{
    bool is_name = event->descriptor == &endorse__v1__person_name_changed__descriptor;
    if (!is_name && event->descriptor != &endorse__v1__person_address_changed__descriptor)
        return 0;
    const struct person_sealed *stored = person_compared_with(checking->person, actor, is_name);
    if (!stored)
        return 0;
    const char *sent = wf_named_text(event, is_name ? "display_name" : "email");
    struct wf_buffer theirs = {0}, ours = {0};
    struct person_sealed passed = {0};
    int result = open_text(checking, checking->meta->self.id, is_name, stored, &ours, error);
    if (result == 0 && sealed_for && person_from_hex(sent, &passed)) {
        result = open_text(checking, sealed_for, is_name, &passed, &theirs, error);
        sent = wf_buffer_string(&theirs);
    }
    checking->found.is_alike = result == 0 && is_alike(sent, wf_buffer_string(&ours), is_name);
    wf_buffer_wipe(&theirs);
    wf_buffer_wipe(&ours);
    return result;
}

/* The keeper's everyday events pass without a look at any portal, and so does a person's first. */
static bool needs_no_cards(const struct checking *checking, const char *actor,
                           enum wf_message message)
{
    const struct person_state *person = checking->person;
    if (!person_is_portal(actor) || message == WF_MESSAGE_ERASURE_REQUESTED ||
        message == WF_MESSAGE_ACTIVITY_WITHDRAWN || message == WF_MESSAGE_PERSON_JOINING)
        return false;
    return (strcmp(person->keeper, actor) == 0 && person->known.claim_count == 0) ||
           (person->state == PERSON_KNOWN && person_is_unclaimed(person) &&
            person->erasure_count == 0 && person->known.unproven_count == 0);
}

/* Hours name no association, so this is the first of the portal's that has the person, or else its first. */
static int find_association_of_hours(struct checking *checking, const char *actor,
                                     char association[static 32], struct wf_error *error)
{
    const struct person_associations *serves = &checking->sender.serves;
    if (person_check_read(checking->intake, checking->meta->self.id, checking->person, error) ||
        look_up_served(checking, actor, error))
        return -1;
    for (int32_t i = serves->count; i-- > 0;) {
        if (person_belongs_to(checking->person, serves->ids[i]) || (i == 0 && !association[0]))
            memcpy(association, serves->ids[i], sizeof serves->ids[i]);
    }
    return 0;
}

/* Flags hours whose sender means someone else by the provider's ID, so that they are refused, or may mean someone
 * else. */
static int check_provider(struct checking *checking, const char *actor,
                          const ProtobufCMessage *hours, struct wf_error *error)
{
    const char *provider = wf_named_text(hours, "provider_id");
    char association[32] = "";
    if (!provider[0])
        return 0;
    if ((person_is_portal(actor) &&
         find_association_of_hours(checking, actor, association, error)) ||
        person_check_read(checking->intake, provider, checking->person, error))
        return -1;
    checking->found.is_different = person_is_mistaken(checking->person, actor, "");
    return check_bare_id(checking, actor, provider, association, error);
}

static size_t list_of(struct person_associations *list, const char **texts)
{
    for (int32_t i = 0; i < list->count; i++)
        texts[i] = list->ids[i];
    return (size_t)list->count;
}

static void note_served(struct checking *checking)
{
    checking->found.serves = checking->serves;
    checking->found.n_serves = list_of(&checking->sender.serves, checking->serves);
    checking->found.keeper_serves = checking->keeper_serves;
    checking->found.n_keeper_serves =
        list_of(&checking->sender.keeper_serves, checking->keeper_serves);
}

/* For PERSON_SAID from a record that was joined to this one, that record's keeper counts as the sender of the data.
 * If the two keepers differ, this notes the associations that each serves. */
static int check_joined_record(struct checking *checking, struct wf_error *error)
{
    struct person_state *person = checking->person;
    char former[sizeof person->keeper];
    if (person_check_record(checking->intake, &person_machine, checking->meta->from.id, person,
                            error))
        return -1;
    memcpy(former, person->keeper, sizeof former);
    if (!former[0] || strcmp(person->joined, checking->meta->self.id) != 0)
        return 0;
    if (person_check_record(checking->intake, &person_machine, checking->meta->self.id, person,
                            error))
        return -1;
    if (strcmp(former, person->keeper) == 0)
        return 0;
    if (look_up_served(checking, former, error))
        return -1;
    note_served(checking);
    return 0;
}

static bool describes_person(enum wf_message message)
{
    return message == WF_MESSAGE_PERSON_NAME_CHANGED ||
           message == WF_MESSAGE_PERSON_ADDRESS_CHANGED ||
           message == WF_MESSAGE_PERSON_PROFILE_CHANGED;
}

/* Finds out whether the keeper serves the report's association.  If not, it gets no outcome. */
static int check_report(struct checking *checking, struct wf_error *error)
{
    struct person_state *person = checking->person;
    struct person_associations *serves = &checking->sender.keeper_serves;
    char scope[STAFF_SCOPE_MAX + 1];
    if (checking->meta->message == WF_MESSAGE_PERSON_SAID)
        return check_joined_record(checking, error);
    const char *association = wf_named_text(checking->message, "association");
    if (!association[0])
        association = wf_staff_association(wf_named_text(checking->message, "portal"), scope);
    if (!association[0])
        return 0;
    if (person_check_record(checking->intake, &person_machine, checking->meta->self.id, person,
                            error))
        return -1;
    /* A transfer is proof only if the person was the first association's own, which may be through the keeper. */
    if (checking->meta->message == WF_MESSAGE_STANDING_CHANGED &&
        ((const Endorse__V1__StandingChanged *)checking->message)->transfer) {
        if (look_up_served(checking, "", error))
            return -1;
        checking->found.keeper_serves = checking->keeper_serves;
        checking->found.n_keeper_serves = list_of(serves, checking->keeper_serves);
    }
    if (!person->keeper[0] || person_has_portal(person, person->keeper, association))
        return 0;
    /* On a day of many lapses, reading the cards for each would be most of the work. */
    person_served_by(checking->intake, person->keeper, serves);
    if (!person_associations_have(serves, association) && look_up_served(checking, "", error))
        return -1;
    /* A keeper whose card cannot be read must not lose its outcomes. */
    checking->found.passes_keeper =
        serves->count > 0 && !person_associations_have(serves, association);
    return 0;
}

static int check_person(struct checking *checking, struct wf_arena *arena, struct wf_error *error)
{
    enum wf_message message = (enum wf_message)checking->meta->message;
    const ProtobufCMessage *event = checking->message;
    const char *actor = checking->meta->actor, *sealed_for = NULL, *sent_to = "";
    char ruled_portal[WF_ID_MAX + 1];
    checking->found.clock_ahead_ms = wf_worker_clock_ahead(checking->intake->worker);
    if (message == WF_MESSAGE_PERSON_JOINING || message == WF_MESSAGE_PERSON_FORWARDED)
        actor = wf_named_text(event, "portal");
    if (message == WF_MESSAGE_PERSON_FORWARDED) {
        const Endorse__V1__PersonForwarded *from = (const void *)event;
        message = wf_message_find(from->type);
        sealed_for = from->person_id;
        sent_to = from->sent_to;
        event = wf_unpack(wf_message_row(message)->descriptor,
                          (struct wf_bytes){from->data.data, from->data.len}, arena);
        WF_ASSERT(event); /* its seal step has read it */
    }
    if (message == WF_MESSAGE_ACTIVITY_ADDED && check_provider(checking, actor, event, error))
        return -1;
    /* For a name, address, or profile that was sent directly, a damaged record is an error, and the sender will
     * retry: such a record cannot show who may change the person. */
    const char *id = checking->meta->self.id;
    if (describes_person(message) && !sealed_for
            ? wf_current_read(checking->intake->worker, &person_machine, id, checking->person,
                              error)
            : person_check_record(checking->intake, &person_machine, id, checking->person, error))
        return -1;
    if ((message == WF_MESSAGE_EXAM_READER_ENROLLED ||
         event->descriptor == &endorse__v1__endorsement_verified__descriptor) &&
        !person_is_unclaimed(checking->person) &&
        check_bare_id(checking, actor, id, wf_named_text(event, "association"), error))
        return -1;
    bool may_edit = message == WF_MESSAGE_ACTIVITY_ADDED &&
                    person_find_activity_by_sent_id(checking->person, sent_to,
                                                    wf_named_text(event, "activity_id")) >= 0;
    if (!may_edit && needs_no_cards(checking, actor, message))
        return 0;
    (void)g_snprintf(ruled_portal, sizeof ruled_portal, "portal/%s",
                     wf_named_text(event, "portal"));
    if (look_up_served(checking, message == WF_MESSAGE_PERSON_RULED ? ruled_portal : actor, error))
        return -1;
    note_served(checking);
    checking->found.passes_keeper = wf_is_staff(actor) && wf_named_text(event, "association")[0] &&
                                    !person_associations_have(&checking->sender.keeper_serves,
                                                              wf_named_text(event, "association"));
    return compare_with_stored(checking, actor, event, sealed_for, error);
}

/* ---- in the journal ---- */

static void append_varint(struct wf_buffer *bytes, size_t number)
{
    do {
        uint8_t byte = (uint8_t)((number & 0x7f) | (number > 0x7f ? 0x80 : 0));
        wf_buffer_append(bytes, &byte, 1);
        number >>= 7;
    } while (number);
}

/* The seal steps of the handlers themselves. */
static intake_seal_f *own_seals[WF_MESSAGE_COUNT];

static int seal_and_check(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                          struct wf_buffer *kept, struct wf_error *error)
{
    struct intake *intake = service;
    if (!own_seals[meta->message])
        wf_buffer_append(kept, payload.data, payload.length);
    else if (own_seals[meta->message](intake, meta, payload, kept, error))
        return -1;
    struct wf_arena arena;
    wf_arena_init(&arena, CHECK_ARENA);
    if (meta->message == WF_MESSAGE_PERSON_SAID) /* a whole record may not fit, and is not needed */
        payload.length = 0;
    struct checking checking = {
        .intake = intake,
        .meta = meta,
        .message = wf_unpack(wf_message_row(meta->message)->descriptor, payload, &arena),
        .person = &intake->admission->person,
        .origin = ENDORSE__V1__TRANSCRIPT_ORIGIN__INIT,
        .found = ENDORSE__V1__SENDER_CHECKED__INIT};
    WF_ASSERT(checking.message); /* the runtime has validated it */
    bool is_report = is_a_report((enum wf_message)meta->message);
    bool is_person = !is_report && !is_of_application((enum wf_message)meta->message);
    int result = is_person   ? check_person(&checking, &arena, error)
                 : is_report ? check_report(&checking, error)
                             : check_application(&checking, error);
    size_t size = protobuf_c_message_get_packed_size(&checking.found.base);
    /* Empty findings are journaled too, so the application knows that the check was made. */
    if (result == 0 && (person_member[meta->message] || size > 0)) {
        append_varint(kept, PERSON_CHECKED_FIELD << 3 | LENGTH_DELIMITED);
        append_varint(kept, size);
        wf_pack(&checking.found.base, kept);
    }
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return result;
}

void person_check_add(struct wf_handler *handler)
{
    if (!needs_check(handler->message))
        return;
    own_seals[handler->message] = handler->seal;
    handler->seal = seal_and_check;
}
