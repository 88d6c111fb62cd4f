/* Remembers what imports replaced in a person's record, and restores it when an import is undone.
 * person_track_import_changes() runs after each applied rule.  For an import's event, it saves the former value of each
 * changed part (membership, phone number, mailing address, email address, or name) as a struct person_change.  When
 * another event changes or confirms a part, the saved value is forgotten, so that an Undo never overwrites newer data.
 * PERSON_PART_RECORD marks a record that the import itself created. */
#include "person_rules.h"
#include "wf_bulk_key.h"

#include <string.h>

/* The Undo is offered for 30 days, counted from the import's day. */
#define KEPT_FOR (32 * WF_DAY)

static const char digits[] = "0123456789abcdef";

static_assert(WF_SEALED_MAX(200) <= 2 * PERSON_SEALED, "a sealed mailing address fits");

static void remove_change(struct person_state *state, int32_t index)
{
    state->change_count--;
    memmove(&state->changes[index], &state->changes[index + 1],
            (size_t)(state->change_count - index) * sizeof state->changes[0]);
    memset(&state->changes[state->change_count], 0, sizeof state->changes[0]);
}

/* Each association has its own membership, phone number, and mailing address.  The rest is shared. */
static bool is_about(const struct person_change *change, int32_t part, const char *association)
{
    return change->part == part &&
           (part >= PERSON_PART_EMAIL || strcmp(change->association, association) == 0);
}

/* The next change of that part from `index` on, or change_count.  A NULL import means any. */
static int32_t find_change(const struct person_state *state, int32_t index, int32_t part,
                           const char *association, const char *import)
{
    while (index < state->change_count &&
           !(is_about(&state->changes[index], part, association) &&
             (!import || strcmp(state->changes[index].import, import) == 0)))
        index++;
    return index;
}

static bool has_change(const struct person_state *state, int32_t part, const char *association,
                       const char *import)
{
    return find_change(state, 0, part, association, import) < state->change_count;
}

/* ---- keeping what was replaced ---- */

static void write_hex(char *text, const struct person_sealed *sealed)
{
    for (size_t i = 0; i < sealed->length; i++) {
        text[2 * i] = digits[sealed->bytes[i] >> 4];
        text[2 * i + 1] = digits[sealed->bytes[i] & 15];
    }
}

static struct person_sealed read_hex(const char *text)
{
    struct person_sealed sealed = {.length = (uint16_t)(strlen(text) / 2)};
    for (size_t i = 0; i < 2 * (size_t)sealed.length; i++)
        sealed.bytes[i / 2] = (uint8_t)(sealed.bytes[i / 2] << 4 |
                                        (text[i] < 'a' ? text[i] - '0' : text[i] - 'a' + 10));
    return sealed;
}

/* Copies the state's value of the part into `change`, which must have no value yet: a text is written without a
 * NUL. */
static void read_part(const struct person_state *state, struct person_change *change)
{
    const struct person_membership *membership = person_membership_at(state, change->association);
    const struct person_contact *contact = person_contact_at(state, change->association);
    if (change->part == PERSON_PART_MEMBERSHIP && membership)
        change->membership = *membership;
    else if (change->part == PERSON_PART_PHONE && contact)
        memcpy(change->former, contact->phone, sizeof contact->phone);
    else if (change->part == PERSON_PART_POSTAL && contact)
        memcpy(change->former, contact->postal, sizeof contact->postal);
    else if (change->part == PERSON_PART_EMAIL || change->part == PERSON_PART_NAME)
        write_hex(change->former, change->part == PERSON_PART_NAME ? &state->name : &state->email);
}

static void save_change(struct person_work *work, const struct person_change *change)
{
    struct person_state *after = work->after;
    if (after->change_count == PERSON_CHANGES)
        remove_change(after, 0);
    after->changes[after->change_count++] = *change;
}

static void forget_changes(struct person_state *state, int32_t part, const char *association)
{
    while (has_change(state, part, association, NULL))
        remove_change(state, find_change(state, 0, part, association, NULL));
}

/* True if the event states this part again.  Even the same value then keeps an Undo from it. */
static bool confirms(const struct person_event *event, int32_t part, const char *association)
{
    if (event->kind == PERSON_EVENT_MEMBERSHIP_VERIFIED)
        return part == PERSON_PART_MEMBERSHIP &&
               strcmp(event->is.fact.association, association) == 0;
    return (event->kind == PERSON_EVENT_ADDRESS && part == PERSON_PART_EMAIL) ||
           (event->kind == PERSON_EVENT_NAME && part == PERSON_PART_NAME);
}

/* True if this step changed the part that `was` names.  It also fills `was` with the value before the step. */
static bool has_changed(const struct person_work *work, const struct person_state *before,
                        struct person_change *was)
{
    struct person_change current = *was;
    read_part(before, was);
    read_part(work->after, &current);
    return strcmp(was->former, current.former) != 0 ||
           was->membership.until != current.membership.until ||
           was->membership.association[0] != current.membership.association[0];
}

/* Finds the importing association: the acting staff's, or else the one that the event names. */
static void name_association(const struct person_event *event, char association[static 32])
{
    if (wf_staff_association(event->meta.actor, association)[0])
        return;
    if (event->kind == PERSON_EVENT_CONTACT)
        memcpy(association, event->is.contact.texts.association, 32);
    else if (event->kind == PERSON_EVENT_IMPORT_CLAIMED ||
             event->kind == PERSON_EVENT_MEMBERSHIP_VERIFIED ||
             event->kind == PERSON_EVENT_MEMBERSHIP_EXPIRED)
        memcpy(association, event->is.fact.association, 32);
}

static void note_import(struct person_work *work, const struct person_state *before,
                        const char *import)
{
    struct person_change change = {.part = PERSON_PART_RECORD, .at = work->now};
    name_association(work->event, change.association);
    memcpy(change.import, import, strlen(import));
    if (before->state == PERSON_NONE)
        save_change(work, &change);
    /* A new person's name and address are not saved: an Undo removes the whole record or keeps
     * both. */
    bool is_created_by_import = has_change(work->after, PERSON_PART_RECORD, "", import);
    for (int32_t part = PERSON_PART_MEMBERSHIP;
         part < (is_created_by_import ? PERSON_PART_EMAIL : PERSON_PART_RECORD); part++) {
        struct person_change was = change;
        was.part = part;
        if (has_changed(work, before, &was) &&
            !has_change(work->after, part, was.association, import))
            save_change(work, &was);
    }
}

/* True for the events that leave the saved changes alone.  They keep an Undo from removing the record only through
 * is_needed(). */
static bool leaves_untouched(enum person_event_id kind)
{
    return kind == PERSON_EVENT_TICK || kind == PERSON_EVENT_STANDING_FACT ||
           kind == PERSON_EVENT_STANDING_CHANGED || kind == PERSON_EVENT_SANCTION_TOLD ||
           kind == PERSON_EVENT_FACT_ANSWERED || kind == PERSON_EVENT_NOTED ||
           kind == PERSON_EVENT_ACTIVITY || kind == PERSON_EVENT_ACTIVITY_WITHDRAWN ||
           kind == PERSON_EVENT_PROVIDER_ASKED || kind == PERSON_EVENT_PROVIDER_TOLD ||
           kind == PERSON_EVENT_BOUNCED || kind == PERSON_EVENT_IMPORT_UNDONE;
}

/* After an event that is no import's, forgets the saved value of each part that it changed or confirmed, and the
 * mark that an import created the record. */
static void forget_overwritten(struct person_work *work, const struct person_state *before)
{
    struct person_state *after = work->after;
    for (int32_t i = 0; i < before->change_count; i++) {
        struct person_change was = {.part = before->changes[i].part};
        memcpy(was.association, before->changes[i].association, sizeof was.association);
        if (was.part == PERSON_PART_RECORD || confirms(work->event, was.part, was.association) ||
            has_changed(work, before, &was))
            forget_changes(after, was.part, was.association);
    }
}

void person_track_import_changes(struct person_work *work, const struct person_state *before)
{
    struct person_state *after = work->after;
    const char *import = wf_bulk_import(work->event->meta.actor, work->event->meta.message_id);
    if (import[0] && after->state == PERSON_KNOWN)
        note_import(work, before, import);
    else if (!leaves_untouched(work->event->kind))
        forget_overwritten(work, before);
    for (int32_t i = after->change_count; i-- > 0;) {
        const struct person_change *change = &after->changes[i];
        if (after->state != PERSON_KNOWN || work->now > change->at + KEPT_FOR ||
            person_is_erased_at(after, change->association))
            remove_change(after, i);
    }
}

/* ---- the Undo ---- */

static void restore(struct person_work *work, const struct person_change *change)
{
    const struct person_contact *kept = person_contact_at(work->after, change->association);
    struct person_contact contact = kept ? *kept : (struct person_contact){0};
    struct person_sealed text = read_hex(change->former);
    memcpy(contact.association, change->association, sizeof contact.association);
    if (change->part == PERSON_PART_PHONE)
        memcpy(contact.phone, change->former, sizeof contact.phone);
    if (change->part == PERSON_PART_POSTAL)
        memcpy(contact.postal, change->former, sizeof contact.postal);
    if (change->part == PERSON_PART_MEMBERSHIP)
        person_restore_membership(work, change->association, &change->membership);
    else if (change->part == PERSON_PART_EMAIL)
        person_set_address(work, &text);
    else if (change->part == PERSON_PART_NAME)
        person_set_name(work, &text);
    else if (person_set_contact(work->after, &contact))
        person_touch_papers(work);
}

static bool is_needed(const struct person_state *state, const char *association)
{
    bool is_in_use = state->keeper[0] || state->link_count || state->pages ||
                     state->standing_count || state->activity_count || state->archived_count ||
                     state->span_count || state->membership_count || state->contact_count;
    FOR_EACH (portal, portals, state)
        is_in_use |= strcmp(portal->association, association) != 0;
    return is_in_use;
}

/* Removes a record that the import added.  If it is still in use, as by a later import, it stays
 * and is marked so that the association's next Undo can remove it. */
static struct wf_verdict undo_record(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *association = work->event->is.fact.association;
    int32_t index = find_change(after, 0, PERSON_PART_RECORD, "", NULL);
    if (index == after->change_count)
        return wf_ignored();
    struct person_change *added = &after->changes[index];
    if (strcmp(added->association, association) != 0 ||
        (added->import[0] && strcmp(added->import, work->event->is.fact.import) != 0))
        return wf_ignored();
    memset(added->import, 0, sizeof added->import);
    if (is_needed(after, association))
        return wf_applied();
    wf_sparse_clear(&person_layout, after);
    person_push(work, PERSON_DROP_KEY, 0);
    return wf_applied();
}

bool person_undo_follows_join(const struct person_event *event)
{
    return event->sent_to[0] && wf_is_bulk_step(event->meta.actor, event->meta.message_id) &&
           (event->kind == PERSON_EVENT_ACTIVITY_WITHDRAWN ||
            (event->kind == PERSON_EVENT_STANDING_FACT && event->is.fact.withdraws_fee));
}

struct wf_verdict person_rule_import_undone(struct person_work *work)
{
    static const enum person_reason_id stays[] = {[PERSON_PART_MEMBERSHIP] =
                                                      PERSON_REASON_MEMBERSHIP_STAYS,
                                                  [PERSON_PART_PHONE] = PERSON_REASON_PHONE_STAYS,
                                                  [PERSON_PART_POSTAL] = PERSON_REASON_POSTAL_STAYS,
                                                  [PERSON_PART_EMAIL] = PERSON_REASON_EMAIL_STAYS,
                                                  [PERSON_PART_NAME] = PERSON_REASON_NAME_STAYS};
    struct person_state *after = work->after;
    const char *association = work->event->is.fact.association;
    int32_t part = work->event->is.fact.part;
    if (work->event->meta.from.kind[0]) /* a record that ended in this one has passed it on */
        return person_refuse(PERSON_REASON_JOINED_STAYS);
    if (part == PERSON_PART_RECORD)
        return undo_record(work);
    int32_t index = find_change(after, 0, part, association, work->event->is.fact.import);
    /* No name or address was saved for a record that this import created, so there is nothing to restore. */
    if (index == after->change_count && part >= PERSON_PART_EMAIL &&
        has_change(after, PERSON_PART_RECORD, "", work->event->is.fact.import))
        return wf_ignored();
    if (index == after->change_count)
        return person_refuse(stays[part]);
    struct person_change change = after->changes[index];
    if (change.association[0] && strcmp(change.association, association) != 0)
        return person_refuse(PERSON_REASON_OTHER_ASSOCIATION);
    remove_change(after, index);
    index = find_change(after, index, part, association, NULL);
    if (index == after->change_count) {
        restore(work, &change);
        return wf_applied();
    }
    /* A later import replaced the value again.  Its value stays, and its Undo restores the
     * oldest. */
    memcpy(after->changes[index].former, change.former, sizeof change.former);
    after->changes[index].membership = change.membership;
    return wf_applied();
}
