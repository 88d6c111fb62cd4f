/* Finds out whether a reviewer is already on an application under another ID (a twin), as its applicant, advisor,
 * rater, provider, or reviewer.  That can happen because a portal knows people by its own IDs, and the workspace by
 * their accounts.  Two IDs are twins if they have the same email address and their names are alike; the address is
 * not enough, since a family or an office can share one. */
#include "application_same_reviewer.h"

#include "account.h"
#include "person_codec.h"
#include "person_core.h"
#include "wf_current.h"
#include "wf_email.h"
#include "wf_member.h"
#include "wf_names.h"

#include <glib.h>
#include <string.h>

static int open_field(const struct intake *intake, const char *id, const char *name,
                      const struct person_sealed *sealed, json_t *card, struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result =
        sealed->length
            ? wf_people_open(wf_worker_store(intake->worker), intake->person_key, id, name,
                             (struct wf_bytes){sealed->bytes, sealed->length}, &text, error)
            : 0;
    wf_put_text(card, name, wf_buffer_string(&text));
    wf_buffer_fini(&text);
    return result;
}

/* A new array of the {name, email} of the record and of its accounts, or NULL.  The record is read as it is now, since a
 * portal may describe and assign a reviewer in one batch. */
static json_t *cards_of(struct intake *intake, const char *id, struct wf_error *error)
{
    struct person_state *person = g_new0(struct person_state, 1);
    json_auto_t *cards = json_pack("[{}]");
    json_t *own = json_array_get(cards, 0);
    bool has_failed = wf_current_read(intake->worker, &person_machine, id, person, error) ||
                      open_field(intake, id, "name", &person->name, own, error) ||
                      open_field(intake, id, "email", &person->email, own, error);
    g_free(person);
    if (has_failed && error->code != WF_BROKEN)
        return NULL;
    GHashTableIter all;
    void *value = NULL;
    g_hash_table_iter_init(&all, account_members_read(intake));
    while (g_hash_table_iter_next(&all, NULL, &value)) {
        const struct account_member *member = value;
        if (strcmp(member->card.id, id) == 0 || account_tie_of(&member->state, id) == ACCOUNT_TIED)
            wf_append(cards, json_pack("{s:s s:s}", "name", member->card.name, "email",
                                       member->card.email));
    }
    return json_incref(cards);
}

/* Sets `*is_twin` if any card in `ours` matches any card of the person `id`, and never clears it.  The one loop runs
 * over all pairs.  Returns -1 if the cards cannot be read. */
static int compare(struct intake *intake, const json_t *ours, const char *id, bool *is_twin,
                   struct wf_error *error)
{
    json_auto_t *theirs = id[0] ? cards_of(intake, id, error) : json_array();
    for (size_t i = 0; i < json_array_size(ours) * json_array_size(theirs); i++) {
        const json_t *one = json_array_get(ours, i % json_array_size(ours)),
                     *other = json_array_get(theirs, i / json_array_size(ours));
        *is_twin |= wf_text_in(one, "email")[0] &&
                    wf_email_is_same(wf_text_in(one, "email"), wf_text_in(other, "email")) &&
                    wf_names_are_alike(wf_text_in(one, "name"), wf_text_in(other, "name"));
    }
    return theirs ? 0 : -1;
}

int application_find_twins(struct intake *intake, const struct application_state *file,
                           const char *reviewer, struct application_twins *twins,
                           struct wf_error *error)
{
    json_auto_t *ours = account_members(intake, error) ? cards_of(intake, reviewer, error) : NULL;
    bool has_failed = !ours ||
                      compare(intake, ours, file->registration.person, &twins->has_part, error) ||
                      compare(intake, ours, file->advisor, &twins->has_part, error);
    for (int32_t i = 0; !has_failed && i < file->rater_count; i++)
        has_failed = (!file->raters[i].replaced || file->raters[i].state == RATING_IS_COMPLETED) &&
                     (compare(intake, ours, file->raters[i].id, &twins->has_part, error) ||
                      compare(intake, ours, file->raters[i].continues_as, &twins->has_part, error));
    for (int32_t i = 0; !has_failed && i < file->entry_count; i++)
        has_failed = !file->entries[i].withdrawn &&
                     compare(intake, ours, file->entries[i].provider, &twins->has_part, error);
    for (int32_t i = 0; !has_failed && i < file->provider_count; i++)
        has_failed =
            compare(intake, ours, file->providers[i].continues_as, &twins->has_part, error);
    for (int32_t i = 0; !has_failed && i < file->reviewer_count; i++)
        has_failed = !file->reviewers[i].withdrawn &&
                     compare(intake, ours, file->reviewers[i].id, &twins->is_assigned, error);
    return has_failed ? -1 : 0;
}
