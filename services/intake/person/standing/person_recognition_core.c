/* The rules for linking the record of a rater or a provider to an endorsed professional's, as when someone was named
 * with another email address.  A recognition is one association's answer to who this person is: `as` is the
 * professional's ID, or empty if the association cannot confirm an endorsement.  The record then copies that
 * professional's periods of endorsement (spans), marked with `linked_at`.  See SPEC.md, "Endorsements of raters and
 * providers". */
#include "person_rules.h"
#include "wf_applicant.h"

#include <string.h>

static int32_t find(const struct person_state *state, const char *association)
{
    int32_t index = 0;
    while (index < state->recognition_count &&
           strcmp(state->recognitions[index].association, association) != 0)
        index++;
    return index;
}

const struct person_recognition *person_recognition_at(const struct person_state *state,
                                                       const char *association)
{
    int32_t index = find(state, association);
    return index < state->recognition_count ? &state->recognitions[index] : NULL;
}

static void drop_linked_spans(struct person_state *state, const char *association)
{
    for (int32_t i = state->span_count; i-- > 0;) {
        if (strcmp(state->spans[i].linked_at, association) == 0)
            person_drop_span(state, i);
    }
}

/* Stores or undoes who the association says this person is.  Applications hear of a new link only
 * when its periods arrive, or they would conclude that the person was never endorsed. */
struct wf_verdict person_rule_recognized(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_recognition *recognition = &work->event->is.recognized.entry;
    bool is_undone = work->event->is.recognized.is_undone;
    int32_t index = find(after, recognition->association);
    bool is_first_answer = index == after->recognition_count;
    if (strcmp(recognition->as, work->event->meta.self.id) == 0)
        return person_refuse(PERSON_REASON_LINKED_TO_SELF);
    /* Nothing changes for an Undo of an answer that was never given, or for the same answer again. */
    if (is_first_answer ? is_undone
                        : !is_undone && strcmp(after->recognitions[index].as, recognition->as) == 0)
        return wf_applied();
    if (index == PERSON_RECOGNITIONS)
        return person_refuse(PERSON_REASON_RECOGNITIONS_FULL);
    drop_linked_spans(after, recognition->association);
    /* A first answer is appended, and a later one replaces it.  An Undo moves the last answer into the gap. */
    after->recognition_count += is_first_answer - is_undone;
    after->recognitions[index] =
        is_undone ? after->recognitions[after->recognition_count] : *recognition;
    if (is_undone)
        memset(&after->recognitions[after->recognition_count], 0, sizeof *recognition);
    if (is_undone || !recognition->as[0])
        person_send_spans(work);
    return wf_applied();
}

/* Stores whom the sender picked.  That links nothing, since only the association's answer does. */
struct wf_verdict person_rule_picked(struct person_work *work)
{
    struct person_pick *pick = &work->after->pick;
    const struct person_recognition *picked = &work->event->is.recognized.entry;
    const char *by = wf_applicant_person(work->event->meta.actor);
    if (strcmp(picked->as, by) == 0)
        return person_refuse(PERSON_REASON_PROVIDER_IS_SELF);
    if (pick->by[0] && (strcmp(pick->by, by) != 0 || strcmp(pick->supervisor, picked->as) != 0 ||
                        strcmp(pick->association, picked->association) != 0))
        return person_refuse(PERSON_REASON_NOT_OWN_WORD);
    work->after->state = PERSON_KNOWN;
    memcpy(pick->association, picked->association, sizeof pick->association);
    memcpy(pick->by, by, strnlen(by, WF_ID_MAX));
    memcpy(pick->supervisor, picked->as, sizeof pick->supervisor);
    return wf_applied();
}

/* The sender leaves out periods that it has through links itself, so links never chain or loop. */
struct wf_verdict person_take_linked(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_event *event = work->event;
    int32_t index = find(after, event->is.provided.linked_at);
    if (index == after->recognition_count ||
        strcmp(after->recognitions[index].as, event->is.provided.provider) != 0)
        return wf_ignored();
    struct person_recognition *link = &after->recognitions[index];
    memcpy(link->goes_on_as,
           event->is.provided.continues_as[0] ? event->is.provided.continues_as : link->as,
           sizeof link->goes_on_as);
    drop_linked_spans(after, link->association);
    for (int32_t i = 0; i < event->is.provided.span_count && after->span_count < PERSON_SPANS;
         i++) {
        struct person_span *span = &after->spans[after->span_count++];
        *span = event->is.provided.spans[i];
        memcpy(span->linked_at, link->association, sizeof span->linked_at);
    }
    person_notify_links(work, PERSON_FACTS, LINKED_RATER, link->association);
    person_notify_links(work, PERSON_FACTS, LINKED_PROVIDER, link->association);
    person_notify_links(work, PERSON_FACTS, LINKED_SUPERVISED, NULL);
    if (after->other_count > 0)
        person_push(work, PERSON_SEND_OTHERS, 0);
    return wf_applied();
}
