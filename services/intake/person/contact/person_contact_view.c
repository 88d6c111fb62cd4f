/* Gathers what a person's page shows beside the record itself: the mailing address and phone number that one
 * association keeps, and their claim to an earlier record, all decrypted, and the records that were joined into this one. */
#include "person_contact_view.h"

#include "intake.h"
#include "person_core.h"
#include "person_tier.h"
#include "wf_member.h"
#include "wf_personal.h"

#include <string.h>

static int put_opened(const struct intake *intake, json_t *opened, const char *name,
                      const char *sealed, struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result =
        wf_personal_open(wf_worker_store(intake->worker), intake->person_key, sealed, &text, error);
    wf_put_optional(opened, name, wf_buffer_string(&text));
    wf_buffer_fini(&text);
    return result;
}

static json_t *ended_json(const struct intake *intake, const char *association, const char *id)
{
    g_autoptr(GPtrArray) records = person_directory_joined(intake, id, association);
    json_t *rows = records->len ? json_array() : NULL;
    for (guint i = 0; i < records->len; i++) {
        const struct person_entry *one = records->pdata[i];
        wf_append(rows, json_pack("{s:s s:s s:s}", "id", one->id, "name", one->ended->name, "email",
                                  one->ended->email));
    }
    return rows;
}

int person_open(const struct intake *intake, const char *association,
                const struct person_entry *entry, const struct person_state *state, json_t *opened,
                struct wf_error *error)
{
    for (char **pair = entry->postals; pair && *pair; pair += 2) {
        if (strcmp(pair[0], association) == 0 &&
            put_opened(intake, opened, "postal", pair[1], error))
            return -1;
    }
    if (!state)
        return 0;
    const struct person_contact *contact = person_contact_at(state, association);
    wf_put(opened, "ended", ended_json(intake, association, entry->id));
    const struct person_history_claim *claim = &state->history_claim;
    if (strcmp(claim->association, association) == 0) {
        wf_put_number(opened, "claimedAt", claim->at);
        if (put_opened(intake, opened, "claimedName", claim->name, error) ||
            put_opened(intake, opened, "claimedEmail", claim->email, error))
            return -1;
    }
    return contact ? put_opened(intake, opened, "phone", contact->phone, error) : 0;
}
