/* Destroys the key of a person's record, and has the store rewrite its log, which still holds destroyed keys. */
#include "erasure.h"

#include "erasure_tier.h"
#include "person_codec.h"
#include "person_plan.h"
#include "wf_current.h"
#include "wf_log.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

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
    message.association = association;
    (void)intake_submit(intake, WF_MESSAGE_PERSON_KEY_DESTROYED, *person, "key-destroyed",
                        &message.base);
}

/* `job` is a string: PERSON_REMOVED after an import's Undo, or else the association at which to erase the person. */
void erasure_person_job(struct intake *intake, const struct wf_address *person, const void *job)
{
    if (strcmp(job, PERSON_REMOVED) == 0)
        intake->erasure->removed = g_slist_prepend(intake->erasure->removed, g_strdup(person->id));
    else
        destroy_key(intake, person, job);
}

/* Destroys the keys of the records that an import's Undo removed in this turn, unless an ID is in use again. */
wf_time erasure_removed_turn(struct intake *intake, wf_time now)
{
    (void)now;
    if (!intake->erasure->removed)
        return WF_NEVER;
    struct wf_error error = {0};
    size_t count = 0, max = g_slist_length(intake->erasure->removed);
    g_autofree struct person_state *state = g_new0(struct person_state, 1);
    g_autofree struct wf_secret_read *keys = g_new0(struct wf_secret_read, max);
    g_autofree char *names = g_malloc_n(max, WF_KEY_NAME);
    for (const GSList *id = intake->erasure->removed; id; id = id->next) {
        if (wf_current_read(intake->worker, &person_machine, id->data, state, &error)) {
            wf_log(WF_LOG_ERASURE, "person=%s cause=%s", (const char *)id->data, error.text);
        } else if (state->state == PERSON_NONE) {
            char *name = names + count * WF_KEY_NAME;
            wf_people_key_name(name, id->data);
            keys[count++] =
                (struct wf_secret_read){.partition = wf_partition(id->data), .name = name};
        }
    }
    if (count && wf_store_forget_all(wf_worker_store(intake->worker), keys, count, &error)) {
        for (size_t i = 0; i < count; i++)
            wf_log(WF_LOG_ERASURE, "person=%s cause=%s", strchr(keys[i].name, ':') + 1, error.text);
    }
    g_clear_slist(&intake->erasure->removed, g_free);
    return WF_NEVER;
}

void erasure_rewrite_soon(struct intake *intake)
{
    intake->erasure->paper_forgotten = true;
}

/* Has Redis rewrite its log daily, and sooner after a paper's key was destroyed.  See
 * SPEC.md, "Erasure". */
wf_time erasure_rewrite_turn(struct intake *intake, wf_time now)
{
    struct erasure_tier *own = intake->erasure;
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
