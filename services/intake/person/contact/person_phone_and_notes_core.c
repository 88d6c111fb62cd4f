/* What staff keep about a person beside their case: a phone number, a mailing address, and notes.
 * See SPEC.md, "Phone, mailing address, and notes". */
#include "person_rules.h"

#include <string.h>

static int32_t find(const struct person_state *state, const char *association)
{
    int32_t place = 0;
    while (place < state->contact_count &&
           strcmp(state->contacts[place].association, association) != 0)
        place++;
    return place;
}

const struct person_contact *person_contact_at(const struct person_state *state,
                                               const char *association)
{
    int32_t place = find(state, association);
    return place < state->contact_count ? &state->contacts[place] : NULL;
}

static void fill(struct person_contact *contact, const struct person_contact *from)
{
    if (!contact->phone[0])
        memcpy(contact->phone, from->phone, sizeof contact->phone);
    if (!contact->postal[0])
        memcpy(contact->postal, from->postal, sizeof contact->postal);
}

bool person_set_contact(struct person_state *state, const struct person_contact *contact)
{
    int32_t place = find(state, contact->association);
    bool is_empty = !contact->phone[0] && !contact->postal[0];
    if (place == PERSON_CONTACTS)
        return is_empty;
    if (!is_empty) {
        state->contacts[place] = *contact;
        state->contact_count += place == state->contact_count;
    } else if (place < state->contact_count) {
        state->contacts[place] = state->contacts[--state->contact_count];
        memset(&state->contacts[state->contact_count], 0, sizeof *contact);
    }
    return true;
}

struct wf_verdict person_rule_contact(struct person_work *work)
{
    struct person_state *after = work->after;
    struct person_contact contact = work->event->is.contact.texts;
    int32_t place = find(after, contact.association);
    if (!wf_policy_association(work->policy->book, contact.association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (place < after->contact_count && !work->event->is.contact.removes)
        fill(&contact, &after->contacts[place]);
    if (!person_set_contact(after, &contact))
        return person_refuse(PERSON_REASON_CONTACTS_FULL);
    person_set_known_and_keeper(work);
    return wf_applied();
}

/* The texts stay sealed under the ended record's key.  That is safe: erasing either erases both. */
void person_take_contacts(struct person_state *after, const struct person_state *said)
{
    for (int32_t i = 0; i < said->contact_count; i++) {
        int32_t place = find(after, said->contacts[i].association);
        if (place < after->contact_count)
            fill(&after->contacts[place], &said->contacts[i]);
        else if (place < PERSON_CONTACTS)
            after->contacts[after->contact_count++] = said->contacts[i];
    }
}

/* No rule reads a note, so only the log keeps it (person_log.c). */
struct wf_verdict person_rule_remark(struct person_work *work)
{
    (void)work;
    return wf_applied();
}
