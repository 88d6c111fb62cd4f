/* What staff keep about a person beside their case: a phone number, a mailing address, and notes. */
#include "person_rules.h"

#include <string.h>

static int32_t find(const struct person_state *state, const char *association)
{
    int32_t index = 0;
    while (index < state->contact_count &&
           strcmp(state->contacts[index].association, association) != 0)
        index++;
    return index;
}

const struct person_contact *person_contact_at(const struct person_state *state,
                                               const char *association)
{
    int32_t index = find(state, association);
    return index < state->contact_count ? &state->contacts[index] : NULL;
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
    int32_t index = find(state, contact->association);
    bool is_empty = !contact->phone[0] && !contact->postal[0];
    if (index == PERSON_CONTACTS)
        return is_empty;
    if (!is_empty) {
        state->contacts[index] = *contact;
        state->contact_count += index == state->contact_count;
    } else if (index < state->contact_count) {
        state->contacts[index] = state->contacts[--state->contact_count];
        memset(&state->contacts[state->contact_count], 0, sizeof *contact);
    }
    return true;
}

struct wf_verdict person_rule_contact(struct person_work *work)
{
    struct person_state *after = work->after;
    struct person_contact contact = work->event->is.contact.texts;
    int32_t index = find(after, contact.association);
    if (!wf_policy_association(work->policy->book, contact.association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (index < after->contact_count && !work->event->is.contact.removes)
        fill(&contact, &after->contacts[index]);
    if (!person_set_contact(after, &contact))
        return person_refuse(PERSON_REASON_CONTACTS_FULL);
    person_set_known_and_keeper(work);
    return wf_applied();
}

/* The texts stay sealed under the ended record's key.  That is safe: erasing either erases both. */
void person_take_contacts(struct person_state *after, const struct person_state *joined)
{
    for (int32_t i = 0; i < joined->contact_count; i++) {
        int32_t index = find(after, joined->contacts[i].association);
        if (index < after->contact_count)
            fill(&after->contacts[index], &joined->contacts[i]);
        else if (index < PERSON_CONTACTS)
            after->contacts[after->contact_count++] = joined->contacts[i];
    }
}

/* No rule reads a note, so only the log keeps it (person_log.c). */
struct wf_verdict person_rule_remark(struct person_work *work)
{
    (void)work;
    return wf_applied();
}
