/* Look-ups for the checks that run before an event reaches a person's core, which is pure and cannot read other
 * records: the associations that a portal or a staff member serves, and the current state of a record, followed through
 * its joins.  What a check finds is journaled as an extra field of the event, which person_check_take() reads back. */
#include "person_sender.h"

#include "person_belonging_core.h"
#include "person_codec.h"
#include "portal_cards.h"
#include "wf_applicant.h"
#include "wf_current.h"

#include "wf_config.h"

#include <string.h>

static_assert((int)PORTAL_ASSOCIATIONS <= (int)PERSON_ASSOCIATIONS, "a portal's associations fit");

/* A sole worker knows when a portal changes.  With several, the check must not rely on cards that are a second old. */
int person_check_refresh(struct intake *intake, struct wf_error *error)
{
    if (wf_config_instances(wf_worker_config(intake->worker), WF_INTAKE) == 1)
        return portal_cards_now(intake, error) ? 0 : -1;
    return portal_cards_refresh(portal_cards_as_read(intake), wf_worker_store(intake->worker),
                                error);
}

void person_served_by(const struct intake *intake, const char *actor,
                      struct person_associations *list)
{
    char code[STAFF_SCOPE_MAX + 1];
    const struct portal_cards *cards = portal_cards_as_read(intake);
    list->count = 0;
    if (wf_actor_association(actor, code)[0])
        person_associations_add(list, code);
    for (size_t i = 0; i < cards->count && person_is_portal(actor); i++) {
        const struct portal_card *card = &cards->list[i];
        if (strcmp(card->id, strchr(actor, '/') + 1) != 0)
            continue;
        FOR_EACH (association, associations, card)
            person_associations_add(list, association->id);
    }
}

int person_check_record(struct intake *intake, const struct wf_machine *machine, const char *id,
                        void *state, struct wf_error *error)
{
    if (wf_current_read(intake->worker, machine, id, state, error) == 0)
        return 0;
    memset(state, 0, machine->state_size);
    return error->code == WF_BROKEN ? 0 : -1;
}

int person_check_read(struct intake *intake, const char *id, struct person_state *state,
                      struct wf_error *error)
{
    char next[WF_ID_MAX + 1];
    int result = person_check_record(intake, &person_machine, id, state, error);
    for (int i = 0; result == 0 && state->state == PERSON_JOINED && i < PERSON_OTHERS; i++) {
        memcpy(next, state->joined, sizeof next);
        result = person_check_record(intake, &person_machine, next, state, error);
    }
    return result;
}

Endorse__V1__SenderChecked *person_check_take(const ProtobufCMessage *payload)
{
    if (payload->n_unknown_fields != 1 || payload->unknown_fields[0].tag != PERSON_CHECKED_FIELD)
        return NULL;
    const ProtobufCMessageUnknownField *field = &payload->unknown_fields[0];
    size_t length = 1; /* of the varint that the field begins with */
    while (length < field->len && field->data[length - 1] & 0x80)
        length++;
    ((ProtobufCMessage *)payload)->n_unknown_fields = 0; /* they live in the payload's arena */
    return endorse__v1__sender_checked__unpack(NULL, field->len - length, field->data + length);
}
