/* Destroys the key of a person's record, and has the store rewrite its log, which still holds destroyed keys. */
#include "erasure.h"

#include "erasure_floor.h"
#include "person_codec.h"
#include "person_plan.h"
#include "wf_current.h"
#include "wf_log.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#define REWRITE_AFTER_PAPER (10 * WF_MINUTE)

/* Carries out an erasure and reports it to the record.  On failure, the record's deadline
 * retries. */
static void destroy_key(struct intake *intake, const struct wf_address *person,
                        const char *association)
{
    Endorse__V1__PersonKeyDestroyed message = ENDORSE__V1__PERSON_KEY_DESTROYED__INIT;
    struct wf_error error = {0};
    if (erasure_carry_out(intake, person->id, association, &error) < 0) {
        wf_log(WF_LOG_ERASURE, "person=%s cause=%s", person->id, error.text);
        return;
    }
    message.association = (char *)association;
    (void)intake_submit(intake, WF_MESSAGE_PERSON_KEY_DESTROYED, *person, "key-destroyed",
                        &message.base);
}

/* Destroys the key of a record that an import's Undo removed, unless the ID is in use again. */
static void drop_key(struct intake *intake, const char *person)
{
    struct wf_error error = {0};
    g_autofree struct person_state *state = g_new(struct person_state, 1);
    if (wf_current_read(intake->worker, &person_machine, person, state, &error) ||
        (state->state == PERSON_NONE &&
         wf_people_forget(wf_worker_store(intake->worker), person, &error)))
        wf_log(WF_LOG_ERASURE, "person=%s cause=%s", person, error.text);
}

void erasure_person_job(struct intake *intake, const struct wf_address *person, const void *job)
{
    if (strcmp(job, PERSON_REMOVED) == 0)
        drop_key(intake, person->id);
    else
        destroy_key(intake, person, job);
}

void erasure_rewrite_soon(struct intake *intake)
{
    intake->erasure->paper_forgotten = true;
}

/* Has Redis rewrite its log daily, and sooner after a paper's key was destroyed.  See
 * person/SPEC-erasure.md, "Erasure". */
wf_time erasure_rewrite_turn(struct intake *intake, wf_time now)
{
    struct erasure_floor *own = intake->erasure;
    struct wf_error error = {0};
    if (!own->rewrite_at)
        own->rewrite_at = now + WF_HOUR;
    if (own->paper_forgotten && own->rewrite_at > now + REWRITE_AFTER_PAPER)
        own->rewrite_at = now + REWRITE_AFTER_PAPER;
    if (own->owes_rewrite && own->rewrite_at > now + WF_SECOND)
        own->rewrite_at = now + WF_SECOND;
    own->paper_forgotten = own->owes_rewrite = false;
    if (now < own->rewrite_at)
        return own->rewrite_at;
    own->rewrite_at = now + WF_DAY;
    if (wf_store_rewrite(wf_worker_store(intake->worker), 0, &error) == 0)
        return own->rewrite_at;
    own->rewrite_at = now + (error.code == WF_AGAIN ? 5 * WF_SECOND : WF_MINUTE);
    if (error.code != WF_AGAIN)
        wf_log(WF_LOG_REWRITE, "cause=%s", error.text);
    return own->rewrite_at;
}
