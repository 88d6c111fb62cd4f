/* Hides the names and email addresses that an association's staff may not read.  Staff can name any ID, as a rater for
 * example, and must not learn from that who another association's person is.  person_cards_fill() reads each
 * person's record for their name and address, and blanks or replaces what is withheld.  A name that is "in doubt",
 * because the ID may be mistyped or mean someone else, is replaced by the ID. */
#include "person_visible_names.h"

#include "intake.h"
#include "outcome_plan.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_directory.h"
#include "person_sender.h"
#include "wf_people.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

static void hide_name_and_email(json_t *row, bool shows_name, bool shows_email,
                                bool are_letters_held)
{
    if (!shows_name)
        wf_put(row, "name", json_string(""));
    if (!shows_email && wf_text_in(row, "email")[0])
        wf_put(row, "email",
               json_string(are_letters_held ? PERSON_EMAIL_HELD : PERSON_EMAIL_WITHHELD));
}

/* Decodes the loaded record into `state`.  If it was joined into another, reads that one instead, unless the person
 * is erased at the association.  A damaged record gives a zeroed state, which belongs to no association. */
static int read_person(struct intake *intake, const char *association, const struct wf_load *load,
                       struct person_state *state, struct wf_error *error)
{
    struct wf_error damage = {0};
    char joined[WF_ID_MAX + 1];
    wf_sparse_clear(&person_layout, state);
    if (strcmp(load->kind, "person") != 0 || person_read(&load->fields, state, &damage))
        memset(state, 0, sizeof *state);
    memcpy(joined, state->joined, sizeof joined);
    return joined[0] && !person_is_erased_at(state, association)
               ? person_check_read(intake, joined, state, error)
               : 0;
}

static bool is_in_doubt(const struct intake *intake, const struct person_state *state,
                        const char *association)
{
    struct person_associations keeper_serves, serves, proven = {0};
    for (int32_t i = 0; i < state->known.claim_count; i++) {
        const struct person_claim *claim = &state->known.claims[i];
        if (claim->association[0] || claim->finding != PERSON_SAME)
            continue;
        person_served_by(intake, claim->portal, &serves);
        if (person_associations_have(&serves, association))
            person_associations_add(&proven, association);
    }
    person_served_by(intake, state->keeper, &keeper_serves);
    return person_name_is_in_doubt(state, association, &keeper_serves, &proven);
}

const char *person_cards_name(struct intake *intake, const char *id, const char *association)
{
    const char *name = person_directory_name(intake, id, association);
    if (!name[0] || person_entry_is_known_at(person_directory_get(intake, id), association))
        return name;
    struct person_state *state = g_new0(struct person_state, 1);
    struct wf_error error = {0};
    if (person_check_refresh(intake, &error) || person_check_read(intake, id, state, &error) ||
        is_in_doubt(intake, state, association))
        name = id;
    g_free(state);
    return name;
}

int person_cards_fill(struct intake *intake, const char *association, json_t *rows,
                      struct wf_error *error)
{
    size_t count = json_array_size(rows);
    struct wf_load *loads = g_new0(struct wf_load, count + 1);
    struct person_state *state = g_malloc0(sizeof *state);
    struct wf_person_card *cards = g_new0(struct wf_person_card, count + 1);
    FOR_EACH_IN (row, rows)
        (void)g_strlcpy(cards[row_at].id, wf_text_in(row, "id"), sizeof cards->id);
    int result = person_check_refresh(intake, error);
    if (result == 0)
        result = wf_people_load(wf_worker_store(intake->worker), intake->person_key, cards, loads,
                                count, error);
    for (size_t i = 0; i < count; i++) {
        struct person_associations keeper_serves;
        json_t *row = json_array_get(rows, i);
        wf_put(row, "name", json_string(cards[i].name));
        wf_put(row, "email", json_string(cards[i].email));
        if (wf_is_staff_account(cards[i].id)) {
            /* A staff account shows its name, but not its address. */
            hide_name_and_email(row, true, false, false);
        } else if (result == 0 &&
                   (result = read_person(intake, association, &loads[i], state, error)) == 0) {
            person_served_by(intake, state->keeper, &keeper_serves);
            bool is_held =
                person_is_held_at(state, association) && !person_is_mistaken_at(state, association);
            hide_name_and_email(row, person_shows_name(state, association, &keeper_serves),
                                person_tie_to(state, association, &keeper_serves) >= PERSON_ENTERED,
                                is_held);
            /* Staff need the ID in order to ask their portal or operations about it. */
            if (wf_text_in(row, "name")[0] ? is_in_doubt(intake, state, association)
                                           : is_held && person_is_unproven_at(state, association))
                wf_put(row, "name", json_string(loads[i].id));
        }
        wf_fields_fini(&loads[i].fields);
    }
    g_free(state);
    g_free(loads);
    g_free(cards);
    return result;
}
