/* Turns a decision about a person into messages, outcomes for portals, and index rows, all of which are committed with
 * the new state.  The runtime calls person_plan(), at the end of this file, with the states before and after the event
 * and the effects that the core listed.  carry_out() hands each effect to a function above it, and those are grouped by
 * receiver.  A link is a subscription to this record by an application, a paper, or another person, and links that do
 * not fit the record are on pages.  A span is a period of endorsement.  A standing holds the person's endorsements at
 * one association; the renewal program keeps it under the ID "<association>~<person>". */
#include "person_plan.h"

#include "badge_index.h"
#include "intake.h"
#include "outcome_plan.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_death_plan.h"
#include "person_directory.h"
#include "person_email_change_plan.h"
#include "person_hours_archive.h"
#include "person_hours_details.h"
#include "person_log.h"
#include "wf_arena.h"
#include "wf_bulk_key.h"
#include "wf_format_text.h"
#include "wf_messages.h"
#include "wf_provider_bits.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "person_texts.def"

/* More entries than this may not fit a PersonSaid unless they are compressed. */
enum { UNFOLDED_HOURS_MAX = 128 };

struct person_planning {
    struct outcome_plan outcomes;
    const struct person_event *event;
    const struct person_state *before, *after;
    const char *id; /* of the person */
    const struct wf_policy_book *book;
    const struct intake *intake;
};

/* ---- applications, papers, and other people ---- */

/* A PersonFacts message with storage for its texts. */
struct facts {
    Endorse__V1__PersonFacts message;
    Endorse__V1__EndorsedSpan rows[PERSON_SPANS];
    Endorse__V1__EndorsedSpan *list[PERSON_SPANS];
    char from[PERSON_SPANS][WF_DATE_TEXT], until[PERSON_SPANS][WF_DATE_TEXT];
    const char *mistaken[PERSON_CLAIMS], *opposed[PERSON_OPPOSED_SENT_MAX];
    const char *unproven[PERSON_ASSOCIATIONS], *held[PERSON_ASSOCIATIONS];
    char member_until[WF_DATE_TEXT], enrolled_until[WF_DATE_TEXT];
    Endorse__V1__SanctionTold sanction;
    char sanction_ended[WF_DATE_TEXT];
    Endorse__V1__PersonRecognized answers[PERSON_RECOGNITIONS], *recognized[PERSON_RECOGNITIONS];
};

/* Lists their periods of endorsement. */
static void fill_spans(struct facts *facts, const struct person_state *state,
                       const char *association)
{
    for (int32_t i = 0; i < state->span_count; i++) {
        struct person_span span = state->spans[i];
        if (!person_cut_span_for(state, association, &span))
            continue;
        Endorse__V1__EndorsedSpan *row = &facts->rows[i];
        endorse__v1__endorsed_span__init(row);
        wf_date_format(span.from, facts->from[i]);
        wf_date_format(span.until, facts->until[i]);
        row->category = (Endorse__V1__Category)state->spans[i].category;
        row->age_line = (Endorse__V1__AgeLine)state->spans[i].age_line;
        row->from_on = facts->from[i];
        row->until_on = facts->until[i];
        row->association = state->spans[i].association;
        row->vetted = state->spans[i].category == 0;
        row->linked_at = state->spans[i].linked_at;
        /* What an association verified without proof may be about someone else, so it counts only there. */
        if (span.is_verified && !span.linked_at[0] &&
            person_is_unproven_at(state, span.association))
            row->linked_at = row->association;
        row->is_given_up = person_has_given_up(state, &state->spans[i]);
        facts->list[facts->message.n_endorsed++] = row;
    }
    facts->message.endorsed = facts->list;
}

/* Lists who the associations say this rater or provider is.  A link to an endorsed professional is
 * left out until that professional's record has sent its periods. */
static void fill_recognized(struct facts *facts, const struct person_state *state)
{
    facts->message.recognized = facts->recognized;
    for (int32_t i = 0; i < state->recognition_count; i++) {
        const struct person_recognition *one = &state->recognitions[i];
        endorse__v1__person_recognized__init(&facts->answers[i]);
        facts->answers[i].association = one->association;
        facts->answers[i].endorsed_id = one->goes_on_as;
        if (!one->as[0] || one->goes_on_as[0])
            facts->recognized[facts->message.n_recognized++] = &facts->answers[i];
    }
}

static void fill_facts(struct facts *facts, const struct person_planning *person,
                       const char *association)
{
    const struct person_state *state = person->after;
    const struct person_enrolment *enrolment = person_enrolment_at(state, association);
    Endorse__V1__PersonFacts *message = &facts->message;
    endorse__v1__person_facts__init(message);
    wf_date_format(person_member_until(person->book, state, association,
                                       wf_time_to_utc_date(wf_plan_now(person->outcomes.plan))),
                   facts->member_until);
    wf_date_format(enrolment ? enrolment->until : WF_NO_DATE, facts->enrolled_until);
    message->erased = person_is_erased_at(state, association);
    message->has_died = person_died_on(state, association) != WF_NO_DATE;
    message->person_id = person->id;
    message->continues_as = person_continues_as(state);
    message->member_until_on = facts->member_until;
    message->residence_region = message->erased ? "" : state->region;
    message->residence_country = message->erased ? "" : state->country;
    message->enrolled = enrolment != NULL;
    message->enrolled_until_on = facts->enrolled_until;
    fill_spans(facts, state, association);
    fill_recognized(facts, state);
    message->unchecked_at = person_unchecked_at(state);
    message->mistaken = facts->mistaken;
    for (int32_t i = 0; i < state->known.claim_count; i++) {
        if (state->known.claims[i].finding == PERSON_DIFFERENT)
            facts->mistaken[message->n_mistaken++] = person_claim_party(&state->known.claims[i]);
    }
    message->held = facts->held;
    for (int32_t i = 0; i < state->known.hold_count; i++)
        facts->held[message->n_held++] = state->known.holds[i].association;
    message->unproven = facts->unproven;
    for (int32_t i = 0; i < state->known.unproven_count; i++) {
        if (person_is_unproven_at(state, state->known.unproven[i].association))
            facts->unproven[message->n_unproven++] = state->known.unproven[i].association;
    }
}

static void send_touched(struct wf_plan *plan, const Endorse__V1__PersonFacts *facts,
                         const char *paper, bool answer)
{
    Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
    message.person_id = facts->person_id;
    message.answer = answer;
    message.erased = facts->erased;
    wf_plan_send(plan, WF_MESSAGE_PERSON_TOUCHED_PAPER, paper, &message.base);
}

/* Filters the periods that this record has through a link to an endorsed professional.  They go
 * only to applications at the linking association that name the person as rater or provider, and to
 * people whom the person supervised, whose records filter for themselves. */
static void filter_linked_periods(Endorse__V1__PersonFacts *facts, const struct person_link *link,
                                  Endorse__V1__EndorsedSpan *kept[static PERSON_SPANS])
{
    const Endorse__V1__PersonFacts all = *facts;
    bool is_rater_or_provider = link->role == LINKED_RATER || link->role == LINKED_PROVIDER;
    facts->endorsed = kept;
    facts->n_endorsed = facts->n_recognized = 0;
    for (size_t i = 0; i < all.n_endorsed && i < PERSON_SPANS; i++) {
        const char *at = all.endorsed[i]->linked_at;
        if (!at[0] || link->role == LINKED_SUPERVISED ||
            (is_rater_or_provider && strcmp(at, link->association) == 0))
            kept[facts->n_endorsed++] = all.endorsed[i];
    }
    for (size_t i = 0; is_rater_or_provider && i < all.n_recognized; i++) {
        if (strcmp(all.recognized[i]->association, link->association) != 0)
            continue;
        facts->recognized = &all.recognized[i];
        facts->n_recognized = 1;
    }
}

void person_send_facts(struct wf_plan *plan, const Endorse__V1__PersonFacts *facts,
                       const struct person_link *link)
{
    Endorse__V1__PersonFacts message = *facts;
    Endorse__V1__ProviderTold periods = ENDORSE__V1__PROVIDER_TOLD__INIT;
    Endorse__V1__EndorsedSpan *kept[PERSON_SPANS];
    filter_linked_periods(&message, link, kept);
    message.unchecked_at = ""; /* An application gets its own association's answer. */
    switch (link->role) {
    case LINKED_PAPER:
        send_touched(plan, facts, link->application, false);
        break;
    case LINKED_SUPERVISED:
    case LINKED_RECOGNIZED:
        periods.provider_id = facts->person_id;
        periods.endorsed = message.endorsed;
        periods.n_endorsed = message.n_endorsed;
        periods.unchecked_at = facts->unchecked_at;
        periods.unproven = facts->unproven;
        periods.n_unproven = facts->n_unproven;
        periods.linked_at = link->association;
        periods.continues_as = link->association[0] ? facts->continues_as : "";
        wf_plan_send(plan, WF_MESSAGE_PROVIDER_TOLD, link->application, &periods.base);
        break;
    default:
        message.role = (Endorse__V1__LinkRole)link->role;
        message.member_of = link->association;
        if (link->role == LINKED_REVIEWER)
            message.n_endorsed = 0;
        wf_plan_send(plan, WF_MESSAGE_PERSON_FACTS, link->application, &message.base);
        break;
    }
}

void person_send_moved(struct wf_plan *plan, const char *person, const struct person_link *link,
                       bool is_erased)
{
    Endorse__V1__RaterAddressChanged message = ENDORSE__V1__RATER_ADDRESS_CHANGED__INIT;
    message.rater_id = person;
    message.erased = is_erased;
    wf_plan_send(plan, WF_MESSAGE_RATER_ADDRESS_CHANGED, link->application, &message.base);
}

/* Returns the record's link at `index`.  A negative index means the link that the event itself carries. */
static const struct person_link *link_of(const struct person_planning *person, int32_t index)
{
    if (index >= 0)
        return &person->after->links[index];
    return person->event->kind == PERSON_EVENT_PROVIDER_ASKED ? &person->event->is.asked.link
                                                              : &person->event->is.linked.link;
}

static void ask_about_sanction(struct person_planning *person, const char *association)
{
    Endorse__V1__SanctionAsked message = ENDORSE__V1__SANCTION_ASKED__INIT;
    char standing[32 + WF_ID_MAX + 2];
    (void)snprintf(standing, sizeof standing, "%s~%s", association, person->id);
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_SANCTION_ASKED, standing, &message.base);
}

static bool is_sanctioned_at(const struct person_state *state, const char *association)
{
    return ANY(standing, standings, state,
               standing->status == PERSON_SANCTIONED &&
                   strcmp(standing->association, association) == 0);
}

static bool is_emerging(const struct person_state *state, const Endorse__V1__EndorsedSpan *span)
{
    return ANY(standing, standings, state,
               standing->is_emerging && standing->category == (int32_t)span->category &&
                   standing->age_line == (int32_t)span->age_line &&
                   strcmp(standing->association, span->association) == 0);
}

/* Drops the periods that cannot support the person's own application: those at an association that
 * erased them and, with `drops_sanctioned`, those at another one that has sanctioned them.  Emerging status
 * at another one is dropped too, since `transferFrom` would make it full without a review. */
static void drop_unfit_spans(struct facts *facts, const struct person_state *state,
                             const char *association, bool drops_sanctioned)
{
    size_t kept = 0;
    for (size_t i = 0; i < facts->message.n_endorsed && !facts->message.erased; i++) {
        const char *at = facts->list[i]->association;
        bool is_barred =
            strcmp(at, association) != 0 && ((drops_sanctioned && is_sanctioned_at(state, at)) ||
                                             is_emerging(state, facts->list[i]));
        if (!is_barred && !person_is_erased_at(state, at))
            facts->list[kept++] = facts->list[i];
    }
    facts->message.n_endorsed = kept;
}

/* Lists the person's other applications with a negative rating at this association, newest
 * first. */
static void fill_opposed(struct facts *facts, const struct person_state *state,
                         const struct person_link *link)
{
    facts->message.opposed = facts->opposed;
    for (int32_t i = state->opposed_count;
         i-- > 0 && facts->message.n_opposed < PERSON_OPPOSED_SENT_MAX;) {
        const struct person_link *other = &state->opposed[i];
        if (strcmp(other->association, link->association) == 0 &&
            strcmp(other->application, link->application) != 0)
            facts->opposed[facts->message.n_opposed++] = other->application;
    }
}

/* Only their own applications hear of a sanction, and only of the one with their association. */
static void fill_applicant(struct facts *facts, struct person_planning *person,
                           const struct person_link *link)
{
    struct person_sanction sanction = person_sanction_at(person->after, link->association);
    endorse__v1__sanction_told__init(&facts->sanction);
    wf_date_format(sanction.ended_on, facts->sanction_ended);
    facts->sanction.state = (Endorse__V1__SanctionState)sanction.state;
    facts->sanction.ended_on = facts->sanction_ended;
    facts->sanction.as_of_ms = sanction.as_of;
    facts->message.sanction = &facts->sanction;
    drop_unfit_spans(facts, person->after, link->association, true);
    fill_opposed(facts, person->after, link);
    facts->message.earlier_application = person_earlier_application(person->after, link);
    if (sanction.state == SANCTION_BEING_ASKED)
        ask_about_sanction(person, link->association);
}

static void send_facts_to_link(struct person_planning *person, const struct person_effect *effect)
{
    const struct person_link *link = link_of(person, effect->index);
    struct facts facts;
    fill_facts(&facts, person, link->association);
    if (person->event->kind == PERSON_EVENT_LINKED)
        facts.message.asked = person->event->is.linked.asked;
    /* A new rater counts as dead whichever association recorded it, since no email reaches them. */
    if (person->event->kind == PERSON_EVENT_LINKED && link->role == LINKED_RATER)
        facts.message.has_died = person->after->death_count > 0;
    if (link->role == LINKED_APPLICANT)
        fill_applicant(&facts, person, link);
    person_send_facts(person->outcomes.plan, &facts.message, link);
}

/* After the Undo of a death, reopens an application that the death had ended.  The application then
 * subscribes again and gets the remaining facts. */
static void reopen_application(struct person_planning *person, const struct person_effect *effect)
{
    struct person_link link = {.role = LINKED_APPLICANT};
    struct facts facts;
    memcpy(link.application, effect->portal, sizeof link.application);
    memcpy(link.association, effect->association, sizeof link.association);
    fill_facts(&facts, person, link.association);
    drop_unfit_spans(&facts, person->after, link.association, false);
    person_send_facts(person->outcomes.plan, &facts.message, &link);
}

static void send_address_change(struct person_planning *person, const struct person_effect *effect)
{
    const struct person_link *link = link_of(person, effect->index);
    person_send_moved(person->outcomes.plan, person->id, link,
                      person_is_erased_at(person->after, link->association));
}

static void notify_paper(struct person_planning *person, const struct person_effect *effect)
{
    struct facts facts;
    fill_facts(&facts, person, link_of(person, effect->index)->association);
    send_touched(person->outcomes.plan, &facts.message, link_of(person, effect->index)->application,
                 effect->categories != 0);
}

/* ---- pages ---- */

static void send_to_page(struct person_planning *person, int32_t page,
                         Endorse__V1__LinksTold *message)
{
    char id[WF_ID_MAX + 1];
    page_id(person->id, page, id);
    message->person_id = person->id;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_LINKS_TOLD, id, &message->base);
}

static void person_keep_on_page(struct person_planning *person, const struct person_effect *effect)
{
    const struct person_link *link = link_of(person, -1);
    Endorse__V1__LinksTold message = ENDORSE__V1__LINKS_TOLD__INIT;
    Endorse__V1__ApplicationLinked linked = ENDORSE__V1__APPLICATION_LINKED__INIT;
    linked.application_id = link->application;
    linked.association = link->association;
    linked.role = (Endorse__V1__LinkRole)link->role;
    linked.ended = person->event->kind == PERSON_EVENT_LINKED ? person->event->is.linked.ended
                                                              : person->event->is.asked.ended;
    message.link = &linked;
    send_to_page(person, effect->page, &message);
}

static void notify_pages(struct person_planning *person, const struct person_effect *effect)
{
    Endorse__V1__LinksTold message = ENDORSE__V1__LINKS_TOLD__INIT;
    struct facts facts;
    fill_facts(&facts, person, effect->association);
    message.facts = &facts.message;
    message.association = effect->association;
    /* Bit 0 of `categories` means that the address has changed.  The other bits are the roles that get the facts. */
    message.roles = effect->categories & ~1u;
    message.moved = (effect->categories & 1u) != 0;
    for (int32_t page = 0; page < PERSON_PAGES; page++) {
        if (person->after->pages >> page & 1)
            send_to_page(person, page, &message);
    }
}

/* ---- who gave hours ---- */

/* Subscribes to another record's periods, or unsubscribes: a provider's or a linked person's. */
static void send_subscription(const struct person_planning *person, const char *record,
                              const struct person_activity *hours, const char *linked_at, bool ends)
{
    Endorse__V1__ProviderAsked message = ENDORSE__V1__PROVIDER_ASKED__INIT;
    char on[WF_DATE_TEXT];
    wf_date_format(hours ? hours->from : WF_NO_DATE, on);
    message.person_id = person->id;
    message.activity_id = hours ? hours->id : "";
    message.on = on;
    message.linked_at = linked_at;
    if (hours && hours->unproven_at[0] && person_is_portal(person->event->meta.actor)) {
        message.unproven_at = hours->unproven_at;
        message.portal = person->event->meta.actor;
    }
    message.ended = ends;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PROVIDER_ASKED, record, &message.base);
}

/* The ID to which the association linked this record, or "".  A joined record subscribes to
 * none. */
static const char *followed_at(const struct person_state *state, const char *association)
{
    const struct person_recognition *one = person_recognition_at(state, association);
    return one && state->state == PERSON_KNOWN ? one->as : "";
}

/* Subscribes to (or with `ends`, leaves) each linked person whom `state` has and `other` lacks. */
static void follow_linked(struct person_planning *person, const struct person_state *state,
                          const struct person_state *other, bool ends)
{
    for (int32_t i = 0; i < state->recognition_count; i++) {
        const char *at = state->recognitions[i].association, *linked = followed_at(state, at);
        if (linked[0] && strcmp(linked, followed_at(other, at)) != 0)
            send_subscription(person, linked, NULL, at, ends);
    }
}

/* ---- standings in renewal ---- */

static void standing_id(const struct person_planning *person, const char *association,
                        char id[static WF_ID_MAX + 1])
{
    (void)snprintf(id, WF_ID_MAX + 1, "%s~%s", association, person->id);
}

static bool is_first_at_association(const struct person_state *state, int32_t index)
{
    for (int32_t i = 0; i < index; i++) {
        if (strcmp(state->standings[i].association, state->standings[index].association) == 0)
            return false;
    }
    return true;
}

/* Sends a fact to the standing at the association, in the form of the portal event `as`.  `is_senders_event` says
 * that the fact is the event being handled, so that renewal's answer goes back to its sender.  `hours` is the entry
 * that the fact is about, or NULL.  Nothing is sent where the person is erased. */
static void send_standing_fact(struct person_planning *person, const char *association,
                               enum wf_message as, struct wf_bytes data, bool is_senders_event,
                               const struct person_activity *hours)
{
    const struct wf_event_meta *meta = &person->event->meta;
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    char standing[WF_ID_MAX + 1];
    if (person_is_erased_at(person->after, association))
        return;
    message.type = wf_message_row(as)->type;
    message.data = (ProtobufCBinaryData){.data = (uint8_t *)data.data, .len = data.length};
    message.provider_categories = hours ? hours->categories : 0;
    if (hours && strcmp(hours->unchecked_at, association) == 0)
        message.provider_categories |= WF_PROVIDER_UNCHECKED;
    if (hours && wf_former_is_set(hours->former.ids[0]))
        message.former_ids =
            (ProtobufCBinaryData){.data = (uint8_t *)&hours->former, .len = sizeof hours->former};
    char closed_before[WF_DATE_TEXT] = "";
    if (hours && person->after->closed_before != 0)
        wf_date_format(person->after->closed_before, closed_before);
    message.closed_before_on = closed_before;
    /* Only renewal can resolve the former IDs of payments and exceptions, so it needs `sent_to`. */
    if (person->event->kind == PERSON_EVENT_STANDING_FACT && is_senders_event)
        message.sent_to = person->event->sent_to;
    message.corrects_date = as == WF_MESSAGE_MEMBERSHIP_EXPIRED && !person_is_portal(meta->actor);
    message.undoes_import = wf_is_bulk_step(meta->actor, meta->message_id) &&
                            !wf_bulk_import(meta->actor, meta->message_id)[0];
    message.event_id = is_senders_event ? meta->message_id : "";
    message.portal = is_senders_event ? meta->actor : "";
    standing_id(person, association, standing);
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_STANDING_FACT, standing, &message.base);
}

/* Packs a fact for one standing, or with an empty `association` for each. */
static void send_to_standings(struct person_planning *person, const char *association,
                              enum wf_message as, const ProtobufCMessage *fact,
                              bool is_senders_event, const struct person_activity *hours)
{
    const struct person_state *state = person->after;
    struct wf_buffer packed = {0};
    wf_pack(fact, &packed);
    struct wf_bytes data = wf_buffer_bytes(&packed);
    if (association[0])
        send_standing_fact(person, association, as, data, is_senders_event, hours);
    for (int32_t i = 0; i < state->standing_count && !association[0]; i++) {
        if (is_first_at_association(state, i))
            send_standing_fact(person, state->standings[i].association, as, data, is_senders_event,
                               hours);
    }
    wf_buffer_fini(&packed);
}

/* Passes the event on unchanged. */
static void person_pass_fact(struct person_planning *person)
{
    const struct person_event *event = person->event;
    struct wf_bytes data = {.data = event->is.fact.data, .length = event->is.fact.size};
    send_standing_fact(person, event->is.fact.association, (enum wf_message)event->meta.message,
                       data, true, NULL);
}

/* Sends the end date of the membership that now counts there. */
static void person_pass_member(struct person_planning *person, const struct person_effect *effect)
{
    const struct person_event *event = person->event;
    Endorse__V1__MembershipVerified verified = ENDORSE__V1__MEMBERSHIP_VERIFIED__INIT;
    Endorse__V1__MembershipExpired expired = ENDORSE__V1__MEMBERSHIP_EXPIRED__INIT;
    bool ended = effect->cuts_back;
    bool is_senders_event =
        (event->kind == PERSON_EVENT_MEMBERSHIP_VERIFIED ||
         event->kind == PERSON_EVENT_MEMBERSHIP_EXPIRED ||
         (event->kind == PERSON_EVENT_STANDING_FACT && event->is.fact.restores_membership)) &&
        strcmp(event->is.fact.association, effect->association) == 0;
    char day[WF_DATE_TEXT], bought[WF_DATE_TEXT] = "";
    if (is_senders_event && !ended && event->kind == PERSON_EVENT_MEMBERSHIP_VERIFIED &&
        event->is.fact.bought != WF_NO_DATE)
        wf_date_format(event->is.fact.bought, bought);
    verified.bought_on = bought;
    wf_date first_without = effect->until == WF_NO_DATE ? event->is.fact.until : effect->until + 1;
    wf_date_format(ended ? first_without : effect->until, day);
    verified.association = expired.association = effect->association;
    verified.until_on = expired.expired_on = day;
    send_to_standings(person, effect->association,
                      ended ? WF_MESSAGE_MEMBERSHIP_EXPIRED : WF_MESSAGE_MEMBERSHIP_VERIFIED,
                      ended ? &expired.base : &verified.base, is_senders_event, NULL);
}

/* Sends the hours together with the provider's endorsements. */
static void person_pass_hours(struct person_planning *person, const struct person_effect *effect)
{
    const struct person_activity *activity = &person->after->activities[effect->index];
    Endorse__V1__ActivityAdded data = ENDORSE__V1__ACTIVITY_ADDED__INIT;
    char from[WF_DATE_TEXT];
    char until[WF_DATE_TEXT];
    wf_date_format(activity->from, from);
    wf_date_format(activity->until, until);
    data.activity_id = activity->id;
    data.topic = (Endorse__V1__TrainingTopic)activity->topic;
    data.training_hundredths = activity->training;
    data.rsc_hundredths = activity->rsc;
    data.peer = activity->peer;
    data.reviewing = activity->reviewing;
    data.from_on = from;
    data.until_on = until;
    data.provider_id = activity->provider;
    data.replaces = activity->is_edited;
    send_to_standings(person, effect->association, WF_MESSAGE_ACTIVITY_ADDED, &data.base,
                      person->event->kind == PERSON_EVENT_ACTIVITY, activity);
}

static void person_pass_withdrawn(struct person_planning *person,
                                  const struct person_effect *effect)
{
    const struct person_event *event = person->event;
    Endorse__V1__ActivityWithdrawn data = ENDORSE__V1__ACTIVITY_WITHDRAWN__INIT;
    data.activity_id = person->before->activities[effect->index].id;
    if (event->kind != PERSON_EVENT_STANDING_FACT) /* the Undo of a paper renewal has none */
        data.reason = event->is.withdrawn.reason;
    send_to_standings(person, "", WF_MESSAGE_ACTIVITY_WITHDRAWN, &data.base, true, NULL);
}

/* Moves the standing to the continuing record. */
static void person_hand_standing(struct person_planning *person, const char *association)
{
    Endorse__V1__PersonJoined data = ENDORSE__V1__PERSON_JOINED__INIT;
    data.other_person_id = person->after->joined;
    /* The sender can declare duplicate payments only at the associations that it serves. */
    const struct person_associations *serves = &person->event->sender.serves;
    data.same_payments = person->event->same_payments &&
                         (serves->count == 0 || person_associations_have(serves, association));
    send_to_standings(person, association, WF_MESSAGE_PERSON_JOINED, &data.base, false, NULL);
}

static void person_pass_erased(struct person_planning *person, const char *association)
{
    Endorse__V1__PersonErased message = ENDORSE__V1__PERSON_ERASED__INIT;
    char standing[WF_ID_MAX + 1];
    message.person_id = person->id;
    standing_id(person, association, standing);
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PERSON_ERASED, standing, &message.base);
}

/* ---- the exam reader ---- */

enum { READER_ARENA = 512 * 1024 }; /* the worst case for 4 KiB: 2,000 empty spans */

static void touch_reader(const struct person_planning *person)
{
    Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
    message.person_id = person->id;
    message.erased = person->after->state == PERSON_ERASED;
    message.readdressed = person_ends_sign_ins(person->before, person->after);
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PERSON_TOUCHED_READER, person->after->reader,
                 &message.base);
}

static void amend_reader(const struct person_planning *person)
{
    const struct person_amendment *amendment = &person->event->is.amendment;
    Endorse__V1__ReaderPut message = ENDORSE__V1__READER_PUT__INIT;
    Endorse__V1__ReaderChange change = ENDORSE__V1__READER_CHANGE__INIT;
    Endorse__V1__ReaderAgreement agreement = ENDORSE__V1__READER_AGREEMENT__INIT;
    agreement.association = amendment->papers_of;
    agreement.agrees = amendment->agrees;
    change.agreement = amendment->papers_of[0] ? &agreement : NULL;
    change.sets_active = amendment->sets_active;
    change.active = amendment->active;
    change.sets_capacity = amendment->sets_capacity;
    change.capacity = amendment->capacity;
    message.person_id = person->id;
    message.change = &change;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_READER_PUT, person->after->reader,
                 &message.base);
}

static void put_reader(struct wf_plan *plan, const struct person_state *after,
                       const struct person_event *event)
{
    Endorse__V1__ReaderPut message = ENDORSE__V1__READER_PUT__INIT;
    struct wf_arena arena;
    struct wf_bytes data = {.data = event->is.reader.data, .length = event->is.reader.size};
    char office[STAFF_SCOPE_MAX + 1];
    message.office = wf_staff_association(after->enroller, office);
    message.is_limited = person_is_portal(after->enroller);
    wf_arena_init(&arena, READER_ARENA);
    message.person_id = event->meta.self.id;
    message.enrolled = (Endorse__V1__ExamReaderEnrolled *)wf_unpack(
        &endorse__v1__exam_reader_enrolled__descriptor, data, &arena);
    if (message.enrolled) /* always: the decoder packed it */
        wf_plan_send(plan, WF_MESSAGE_READER_PUT, after->reader, &message.base);
    wf_arena_fini(&arena);
}

/* Deactivates a joined record's exam reader, so that one person reads under one name.  A reader who keeps their own
 * sign-in address stays with the record that has it. */
static void person_end_reader(struct wf_plan *plan, const struct person_event *event)
{
    const struct person_state *joined = &event->joined;
    Endorse__V1__ReaderPut message = ENDORSE__V1__READER_PUT__INIT;
    Endorse__V1__ExamReaderEnrolled none = ENDORSE__V1__EXAM_READER_ENROLLED__INIT; /* not active */
    message.person_id = joined->sign_in.length > 0 ? event->meta.from.id : event->meta.self.id;
    message.enrolled = &none;
    wf_plan_send(plan, WF_MESSAGE_READER_PUT, joined->reader, &message.base);
}

/* ---- the other record of a joined person ---- */

static void person_send_joining(struct person_planning *person)
{
    Endorse__V1__PersonJoining message = ENDORSE__V1__PERSON_JOINING__INIT;
    const char *erased[PERSON_ERASURES];
    FOR_EACH (erasure, erasures, person->after)
        erased[message.n_erased_at++] = erasure->association;
    message.erased_at = erased;
    struct person_associations own;
    const char *belongs_to[PERSON_ASSOCIATIONS];
    person_associations(person->after, &own);
    for (int32_t i = 0; i < own.count; i++)
        belongs_to[message.n_belongs_to++] = own.ids[i];
    message.belongs_to = belongs_to;
    message.same_payments = person->event->same_payments;
    message.same_hours = person->event->same_hours;
    if (wf_is_staff(person->event->meta.actor)) {
        message.has_waited = person->event->is.join.has_waited;
        message.holdings = person_holdings(person->after, person->event->meta.actor);
    }
    message.portal = person->event->meta.actor;
    message.event_id = person->event->meta.message_id;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PERSON_JOINING, person->event->is.join.person,
                 &message.base);
}

/* Sends staff's order once more to the record that continues, so that both records check it as they are now. */
static void repeat_join(struct person_planning *person)
{
    const struct person_join_order *order = &person->after->join_order;
    Endorse__V1__PersonJoined data = ENDORSE__V1__PERSON_JOINED__INIT;
    Endorse__V1__PersonForwarded message = ENDORSE__V1__PERSON_FORWARDED__INIT;
    struct wf_buffer packed = {0};
    data.other_person_id = message.person_id = message.sent_to = person->id;
    data.same_payments = order->same_payments;
    data.same_hours = order->same_hours;
    wf_pack(&data.base, &packed);
    message.type = wf_message_row(WF_MESSAGE_PERSON_JOINED)->type;
    message.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    message.event_id = order->event;
    message.portal = order->actor;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PERSON_FORWARDED, order->into, &message.base);
    wf_buffer_fini(&packed);
}

/* Sends the record without its standings, and of its links only the open applications.  Only a record that ends sends
 * its hours, since the ended ones keep none. */
static void send_record(struct person_planning *person, const struct person_state *state,
                        const char *to)
{
    Endorse__V1__PersonSaid message = ENDORSE__V1__PERSON_SAID__INIT;
    struct wf_fields fields = {0};
    struct person_state *joined = malloc(sizeof *joined);
    WF_ASSERT(joined);
    *joined = *state;
    person_take_applications(joined, state);
    joined->link_count = joined->standing_count = joined->other_count = joined->change_count = 0;
    if (strcmp(to, joined->joined) != 0)
        joined->activity_count = 0;
    if (joined->activity_count > UNFOLDED_HOURS_MAX)
        person_write_folded(joined, &fields);
    else
        person_write(joined, &fields);
    free(joined);
    Endorse__V1__StoredField *rows = calloc(fields.count, sizeof *rows);
    Endorse__V1__StoredField **list = calloc(fields.count, sizeof *list);
    WF_ASSERT(rows && list);
    for (size_t i = 0; i < fields.count; i++) {
        const struct wf_field *field = &fields.rows[i];
        endorse__v1__stored_field__init(&rows[i]);
        rows[i].name =
            (ProtobufCBinaryData){.data = (uint8_t *)field->name.data, .len = field->name.length};
        rows[i].value =
            (ProtobufCBinaryData){.data = (uint8_t *)field->value.data, .len = field->value.length};
        list[message.n_fields++] = &rows[i];
    }
    message.person_id = person->id;
    message.fields = list;
    message.alike_are_same =
        person->event->kind == PERSON_EVENT_JOINING && person->event->same_hours;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PERSON_SAID, to, &message.base);
    free(rows);
    free(list);
    wf_fields_fini(&fields);
}

static void person_pass_link(struct person_planning *person)
{
    const struct person_event *event = person->event;
    Endorse__V1__ApplicationLinked message = ENDORSE__V1__APPLICATION_LINKED__INIT;
    message.application_id = event->is.linked.link.application;
    message.association = event->is.linked.link.association;
    message.portal = event->is.linked.portal;
    message.role = (Endorse__V1__LinkRole)event->is.linked.link.role;
    message.ended = event->is.linked.ended;
    message.is_opposed = event->is.linked.is_opposed;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_APPLICATION_LINKED, person->after->joined,
                 &message.base);
}

static void person_send_forwarded(struct person_planning *person)
{
    const struct person_event *event = person->event;
    Endorse__V1__PersonForwarded message = ENDORSE__V1__PERSON_FORWARDED__INIT;
    message.person_id = person->id;
    message.type = wf_message_row((enum wf_message)event->meta.message)->type;
    message.data = (ProtobufCBinaryData){.data = (uint8_t *)event->raw, .len = event->raw_size};
    message.event_id = event->meta.message_id;
    message.portal = event->meta.actor;
    message.happened_ms = event->meta.happened;
    message.sent_to = event->sent_to[0] ? event->sent_to : person->id;
    wf_plan_send(person->outcomes.plan, WF_MESSAGE_PERSON_FORWARDED, person->after->joined,
                 &message.base);
}

/* ---- indexes for the registry and for imports ---- */

static bool name_changed(const struct person_state *before, const struct person_state *after)
{
    return before->name.length != after->name.length ||
           memcmp(before->name.bytes, after->name.bytes, after->name.length) != 0;
}

/* Returns the same standing in `state`, or NULL. */
static const struct person_standing *standing_in(const struct person_state *state,
                                                 const struct person_standing *standing)
{
    return FIRST(one, standings, state,
                 one->category == standing->category && one->age_line == standing->age_line &&
                     strcmp(one->association, standing->association) == 0);
}

static int32_t status_in(const struct person_state *state, const struct person_standing *standing)
{
    const struct person_standing *one = standing_in(state, standing);
    return one ? one->status : STANDING_WITHDRAWN;
}

/* Updates the index of credentials for standings that changed status, were added, or were removed.  If `ended`
 * changed and the status did not, a date was corrected: the standing is indexed as withdrawn, which revokes the old
 * credential, and then as it is. */
static void index_standings(const struct person_state *before, const struct person_state *after,
                            const char *person, struct wf_plan *plan)
{
    FOR_EACH (standing, standings, after) {
        struct person_standing revoked = *standing;
        const struct person_standing *former = standing_in(before, standing);
        bool is_redated =
            former && former->status == standing->status && former->ended != standing->ended;
        revoked.status = STANDING_WITHDRAWN;
        if (is_redated)
            badge_index(&revoked, person, plan);
        if (is_redated || status_in(before, standing) != standing->status)
            badge_index(standing, person, plan);
    }
    for (int32_t i = 0; i < before->standing_count; i++) {
        struct person_standing gone = before->standings[i];
        gone.ended += gone.status == STANDING_ACTIVE;
        gone.status = STANDING_WITHDRAWN;
        if (status_in(after, &gone) == STANDING_WITHDRAWN)
            badge_index(&gone, person, plan);
    }
}

/* Maintains the index in which imports look for existing people. */
static void list_person(const char *person, bool is_listed, struct wf_plan *plan)
{
    struct wf_index row = {.op = is_listed ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                           .name = wf_bytes_of("people"),
                           .member = wf_bytes_of(person),
                           .value = wf_bytes_of(is_listed ? "1" : "")};
    wf_plan_index(plan, &row);
}

/* Updates the indexes of credentials and people.  Increments `name-mark`, which makes the gateway
 * reload all names, when someone with a standing is renamed or gains a standing.  A standing from
 * an import is exempt, or a long list would cause a reload for each row. */
static void person_registry_plan(const struct person_state *before,
                                 const struct person_state *after, const char *person,
                                 struct wf_plan *plan)
{
    index_standings(before, after, person, plan);
    if (before->is_listed != after->is_listed)
        list_person(person, after->is_listed, plan);
    /* A death counts as a renaming, because the gateway loads both together. */
    bool renamed = (after->standing_count > 0 || after->unreleased[0]) &&
                   (name_changed(before, after) || before->death_count != after->death_count);
    if (!renamed &&
        (after->standing_count <= before->standing_count ||
         strcmp(after->standings[after->standing_count - 1].association, after->unreleased) == 0))
        return;
    struct wf_index mark = {.op = WF_INDEX_COUNT_UP, .name = wf_bytes_of("name-mark")};
    wf_plan_index(plan, &mark);
}

/* ---- portals, and the plan ---- */

/* Adds an outcome for the portal.  Takes ownership of `data`. */
static void add_outcome(struct person_planning *person, enum intake_outcome outcome,
                        const char *portal, const char *cause, json_t *data)
{
    outcome_plan_add(&person->outcomes,
                     (struct outcome_report){
                         .outcome = outcome, .portal = portal, .cause = cause, .data = data});
}

/* Has a job destroy a key after the commit.  `association` is the association whose key it is, "" for the person's
 * own, or PERSON_REMOVED for a record that an import's Undo removed. */
static void destroy_key(struct person_planning *person, const char *association)
{
    wf_plan_erase(person->outcomes.plan);
    wf_plan_perform(person->outcomes.plan, association, strlen(association) + 1);
}

/* Sends `person.erased`.  Only the portal that asked for it gets its event named as the cause. */
static void report_erased(struct person_planning *person, const struct person_effect *effect)
{
    const struct person_state *before = person->before;
    const char *cause = effect->index >= 0 ? before->erasures[effect->index].event
                        : strcmp(effect->portal, before->keeper) == 0 ? before->erasure
                                                                      : "";
    add_outcome(person, INTAKE_OUTCOME_PERSON_ERASED, effect->portal, cause, json_object());
}

static json_t *fact_refusal_json(const struct person_event *event)
{
    json_t *data = outcome_plan_refusal(event->is.answer.event, event->is.answer.type,
                                        event->is.answer.reason, event->is.answer.text);
    if (event->is.answer.edition[0])
        wf_put(data, "edition", json_string(event->is.answer.edition));
    if (event->is.answer.requirements[0])
        wf_put(data, "requirements", json_loads(event->is.answer.requirements, 0, NULL));
    if (event->is.answer.not_counted[0])
        wf_put(data, "notCounted", json_loads(event->is.answer.not_counted, 0, NULL));
    return data;
}

/* Passes on what renewal made of a portal's event. */
static void report_renewals_answer(struct person_planning *person)
{
    const struct person_event *event = person->event;
    const char *portal = event->is.answer.portal, *id = event->is.answer.event;
    enum intake_outcome outcome =
        event->is.answer.unchanged ? INTAKE_OUTCOME_EVENT_UNCHANGED : INTAKE_OUTCOME_EVENT_REFUSED;
    if (event->is.answer.applied)
        outcome_plan_applied(&person->outcomes, portal, id, event->is.answer.type);
    else
        add_outcome(person, outcome, portal, id, fact_refusal_json(event));
}

static bool has_effect(const struct person_effects *effects, enum person_effect_id kind)
{
    for (int32_t i = 0; i < effects->count; i++) {
        if (effects->list[i].kind == kind)
            return true;
    }
    return false;
}

/* Marks an event as pending if renewal or another record will decide it, or reports as applied an
 * event that another record passed to this one. */
static void report_progress(struct person_planning *person, const struct person_effects *effects)
{
    const struct person_event *event = person->event;
    const struct wf_event_meta *meta = &event->meta;
    bool is_forwarded = meta->from.kind[0] && meta->actor[0];
    if (has_effect(effects, PERSON_FORWARD))
        outcome_plan_pending(&person->outcomes, person->after->joined);
    else if (has_effect(effects, PERSON_JOIN_OTHER))
        outcome_plan_pending(&person->outcomes, event->is.join.person);
    else if (event->kind == PERSON_EVENT_STANDING_FACT || event->kind == PERSON_EVENT_TRANSFERRED)
        outcome_plan_pending(&person->outcomes, NULL);
    else if (event->kind == PERSON_EVENT_JOINING)
        outcome_plan_applied(&person->outcomes, event->is.join.portal, event->is.join.event,
                             wf_message_row(WF_MESSAGE_PERSON_JOINED)->type);
    else if (is_forwarded && !has_effect(effects, PERSON_NOTIFY_UNCHANGED) &&
             !has_effect(effects, PERSON_NOTIFY_REFUSED))
        outcome_plan_applied(&person->outcomes, meta->actor, meta->message_id,
                             wf_message_row((enum wf_message)meta->message)->type);
}

static enum intake_outcome outcome_of_note(const char *about)
{
    if (strcmp(about, "opened") == 0)
        return INTAKE_OUTCOME_RENEWAL_OPENED;
    return strcmp(about, "audit") == 0 ? INTAKE_OUTCOME_AUDIT_CHANGED
                                       : INTAKE_OUTCOME_RENEWAL_JUDGED;
}

static void report_note(struct person_planning *person, const char *portal)
{
    json_t *data = json_loads(person->event->is.note.data, 0, NULL);
    if (data == NULL) /* renewal always writes valid JSON */
        return;
    add_outcome(person, outcome_of_note(person->event->is.note.about), portal, "", data);
}

static void report_unchanged(struct person_planning *person, const char *why)
{
    const struct wf_event_meta *meta = &person->event->meta;
    const char *type = wf_message_row((enum wf_message)meta->message)->type;
    add_outcome(person, INTAKE_OUTCOME_EVENT_UNCHANGED, meta->actor, meta->message_id,
                outcome_plan_refusal(meta->message_id, type, "unchanged", why));
}

static void report_staff_act(struct person_planning *person, const char *portal)
{
    const struct person_event *event = person->event;
    enum wf_message message = event->kind == PERSON_EVENT_JOINING
                                  ? WF_MESSAGE_PERSON_JOINED
                                  : (enum wf_message)event->meta.message;
    outcome_plan_staff_act(&person->outcomes, portal, person_actor_of(event),
                           event->kind == PERSON_EVENT_FACT_ANSWERED
                               ? event->is.answer.type
                               : wf_message_row(message)->type);
}

/* Sends the continuing record this record's data as it was before the join. */
static void send_whole_record(struct person_planning *person)
{
    struct person_state *all = malloc(sizeof *all);
    WF_ASSERT(all);
    *all = *person->before;
    all->state = person->after->state;
    all->sign_in = person->after->sign_in;
    memcpy(all->joined, person->after->joined, sizeof all->joined);
    send_record(person, all, all->joined);
    free(all);
}

/* If this record refuses to be joined, the portal gets that as the refusal of its person.joined event. */
static void report_refusal(struct person_planning *person, enum person_reason_id reason)
{
    const struct person_event *event = person->event;
    bool is_joining = event->kind == PERSON_EVENT_JOINING;
    const char *id = is_joining ? event->is.join.event : event->meta.message_id;
    enum wf_message message =
        is_joining ? WF_MESSAGE_PERSON_JOINED : (enum wf_message)event->meta.message;
    add_outcome(person, INTAKE_OUTCOME_EVENT_REFUSED,
                is_joining ? event->is.join.portal : event->meta.actor, id,
                outcome_plan_refusal(id, wf_message_row(message)->type, person_reasons[reason].code,
                                     person_reasons[reason].text));
}

static void carry_out(struct person_planning *person, const struct person_effect *effect)
{
    switch (effect->kind) {
    case PERSON_FACTS:
        send_facts_to_link(person, effect);
        break;
    case PERSON_ADDRESS_MOVED:
        send_address_change(person, effect);
        break;
    case PERSON_TOUCHED:
        notify_paper(person, effect);
        break;
    case PERSON_KEEP_ON_PAGE:
        person_keep_on_page(person, effect);
        break;
    case PERSON_NOTIFY_PAGES:
        notify_pages(person, effect);
        break;
    case PERSON_TOUCH_READER:
        touch_reader(person);
        break;
    case PERSON_PUT_READER:
        if (person->event->kind == PERSON_EVENT_READER_AMENDED)
            amend_reader(person);
        else
            put_reader(person->outcomes.plan, person->after, person->event);
        break;
    case PERSON_NOTIFY_FORMER:
    case PERSON_PASS_FORMER:
    case PERSON_PASS_ADDRESS:
    case PERSON_NOTIFY_CLAIMANT:
    case PERSON_END_LISTING_LINKS:
        person_address_plan(person->intake, person->before, person->event, effect,
                            person->outcomes.plan);
        break;
    case PERSON_END_READER:
        person_end_reader(person->outcomes.plan, person->event);
        break;
    case PERSON_PASS_ON:
        person_pass_fact(person);
        break;
    case PERSON_NOTIFY_STANDING:
        add_outcome(person, INTAKE_OUTCOME_STANDING_CHANGED, effect->portal, "",
                    person_standing_json(&person->event->is.standing));
        break;
    case PERSON_NOTIFY_ANSWER:
        report_renewals_answer(person);
        break;
    case PERSON_NOTIFY_UNCHANGED:
        report_unchanged(person, effect->is_outdated ? TEXT_OUTDATED : TEXT_UNCHANGED);
        break;
    case PERSON_NOTIFY_REFUSED:
        report_refusal(person, effect->reason);
        break;
    case PERSON_NOTIFY_STAFF_ACT:
        report_staff_act(person, effect->portal);
        break;
    case PERSON_NOTIFY_NOTE:
        report_note(person, effect->portal);
        break;
    case PERSON_PASS_MEMBERSHIP:
        person_pass_member(person, effect);
        break;
    case PERSON_PASS_ACTIVITY:
        person_pass_hours(person, effect);
        break;
    case PERSON_PASS_WITHDRAWN:
        person_pass_withdrawn(person, effect);
        break;
    case PERSON_ASK_PROVIDER:
        send_subscription(person, person->after->activities[effect->index].provider,
                          &person->after->activities[effect->index], "", false);
        break;
    case PERSON_LEAVE_PROVIDER:
        send_subscription(person, effect->portal, NULL, "", true);
        break;
    case PERSON_JOIN_OTHER:
        person_send_joining(person);
        break;
    case PERSON_REPEAT_JOIN:
        repeat_join(person);
        break;
    case PERSON_SEND_ALL:
        send_whole_record(person);
        break;
    case PERSON_SEND_OTHERS:
        FOR_EACH (other, others, person->after)
            send_record(person, person->after, other->id);
        break;
    case PERSON_PASS_LINK:
        person_pass_link(person);
        break;
    case PERSON_FORWARD:
        person_send_forwarded(person);
        break;
    case PERSON_HAND_STANDING:
        person_hand_standing(person, effect->association);
        break;
    case PERSON_ERASE_STANDING:
        person_pass_erased(person, effect->association);
        break;
    case PERSON_PASS_DEATH:
    case PERSON_NOTIFY_WATCHER:
        person_death_plan(person->after, person->event, effect, person->outcomes.plan);
        break;
    case PERSON_NOTIFY_CLOSED:
        reopen_application(person, effect);
        break;
    case PERSON_DESTROY_KEY:
        destroy_key(person, effect->association);
        break;
    case PERSON_DROP_KEY:
        destroy_key(person, PERSON_REMOVED);
        break;
    case PERSON_NOTIFY_ERASED:
        report_erased(person, effect);
        break;
    case PERSON_ARCHIVE_OWN: /* person_archive_plan() numbers these */
    case PERSON_ARCHIVE_THEIRS:
    case PERSON_EFFECT_NONE:
        break;
    }
}

static void list_owners(const struct person_state *state, struct wf_buffer *out)
{
    wf_buffer_text(out, state->keeper);
    FOR_EACH (portal, portals, state) {
        const char *actor = portal->portal;
        if (person_is_portal(actor) && strcmp(actor, state->keeper) != 0)
            wf_buffer_format(out, "%s%s", out->length ? " " : "", actor);
    }
}

/* Maintains the index from which portals list their people. */
static void index_portals(struct wf_plan *plan, const char *id, const struct person_state *before,
                          const struct person_state *after)
{
    struct wf_buffer were = {0}, are = {0};
    list_owners(before, &were);
    list_owners(after, &are);
    if (are.length > 0 && strcmp(wf_buffer_string(&were), wf_buffer_string(&are)) != 0) {
        struct wf_index row = {.op = WF_INDEX_HASH_PUT,
                               .name = wf_bytes_of(PERSON_PORTALS_INDEX),
                               .member = wf_bytes_of(id),
                               .value = wf_buffer_bytes(&are)};
        wf_plan_index(plan, &row);
    }
    wf_buffer_fini(&were);
    wf_buffer_fini(&are);
}

int person_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error)
{
    const struct person_event *person_event = event;
    const struct person_effects *list = effects;
    struct person_planning planning = {.outcomes = {.plan = plan, .meta = &person_event->meta},
                                       .event = person_event,
                                       .before = before,
                                       .after = after,
                                       .id = person_event->meta.self.id,
                                       .intake = service,
                                       .book = ((const struct intake *)service)->policy.book};
    (void)error;
    if (!person_event->meta.from.kind[0]) /* a forwarded event is listed where it first arrived */
        outcome_plan_accept(&planning.outcomes);
    if (verdict.step == WF_REFUSED) {
        report_refusal(&planning, (enum person_reason_id)verdict.reason);
        /* Sealing the refused event created a new key, which must go too. */
        if (planning.before->state == PERSON_ERASED)
            destroy_key(&planning, "");
        return 0;
    }
    for (int32_t i = 0; i < list->count; i++)
        carry_out(&planning, &list->list[i]);
    if (verdict.step == WF_APPLIED) {
        /* Leaves the linked people whom the step removed, and then subscribes to those whom it added. */
        follow_linked(&planning, before, after, true);
        follow_linked(&planning, after, before, false);
    }
    report_progress(&planning, list);
    outcome_plan_answer_retried(&planning.outcomes);
    if (person_only_reads(after))
        return 0;
    person_registry_plan(before, after, person_event->meta.self.id, plan);
    person_directory_plan(plan, person_event->meta.self.id, before, after);
    person_details_plan(plan, person_event, before, after, list);
    person_archive_plan(plan, person_event, before, after, list);
    person_log_plan(plan, person_event, before, after, list);
    index_portals(plan, person_event->meta.self.id, before, after);
    return 0;
}

static void name_waits(void *state, struct wf_waits *waits)
{
    struct person_state *person = state;
    char association[STAFF_SCOPE_MAX + 1];
    if (person_join_due(person) != WF_NEVER)
        wf_waits_add(waits, &person->join_order.due,
                     wf_staff_association(person->join_order.actor, association), WF_UNDO_PLAIN);
    FOR_EACH (erasure, erasures, person)
        wf_waits_add(waits, &erasure->due, erasure->association, WF_UNDO_PLAIN);
}

const struct wf_machine person_machine = {
    .kind = "person",
    .state_size = sizeof(struct person_state),
    .event_size = sizeof(struct person_event),
    .effects_size = sizeof(struct person_effects),
    .event_tail = sizeof(struct person_event) - offsetof(struct person_event, joined),
    .effects_tail = sizeof(struct person_effects) - offsetof(struct person_effects, list),
    .layout = &person_layout,
    .step = person_step,
    .next_deadline = person_next_deadline,
    .waits = name_waits,
    .is_valid = person_is_valid,
    .reasons = person_reasons,
    .reason_count = PERSON_REASON_COUNT,
    .read = person_read,
    .write = person_write,
    .plan = person_plan,
    .format_event = person_format_event,
    .format_waiting = person_format_waiting,
};
