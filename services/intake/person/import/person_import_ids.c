/* Chooses the record ID for a row of an imported list.  All associations share one space of IDs, so the number on a
 * list may already be someone else's.  person_number_of() uses that number if its record can be this row's person, and
 * otherwise makes an ID from a keyed hash of the number, or of the name and address, so that a later list finds the
 * same record.  The last section answers the terminal's questions about whose an ID is. */
#include "person_import_ids.h"

#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_sender.h"
#include "person_tier.h"
#include "portal_cards.h"
#include "wf_email.h"
#include "wf_people.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

enum { NEW_ID_DIGITS = 20 };

struct import_row {
    const struct intake *intake;
    const struct portal_cards *cards;
    const char *association, *name, *email;
};

static bool is_known_here(const struct import_row *row, const char *id)
{
    return person_entry_is_known_at(person_directory_get(row->intake, id), row->association);
}

static bool has_address(const struct import_row *row, const char *id)
{
    const char *email = person_directory_get(row->intake, id)->email;
    return email[0] && wf_email_is_same(email, row->email);
}

const char *person_row_name(const json_t *row)
{
    return wf_text_in(row, wf_text_in(row, "bare")[0] ? "bare" : "name");
}

/* True if the record has the row's address, has no name, or has a name that does not contradict the row's. */
static bool may_be_same_person(const struct import_row *row, const char *id)
{
    const char *name = person_directory_get(row->intake, id)->name;
    return has_address(row, id) || !name[0] || wf_name_compare(row->name, name) != WF_NAME_OTHER ||
           wf_name_compare(name, row->name) != WF_NAME_OTHER;
}

/* ---- a record that the association does not know ---- */

/* True if every link of the record is from this association, or from a supervised person whom it knows. */
static bool is_named_only_here(const struct import_row *row, const struct person_state *state)
{
    return !ANY(link, links, state,
                link->role == LINKED_SUPERVISED ? !is_known_here(row, link->application)
                                                : strcmp(link->association, row->association) != 0);
}

/* True if the erased person was this association's.  The row then keeps the ID and is refused, so
 * that an import cannot bring them back under a new one. */
static bool was_known_here(const struct import_row *row, const struct person_state *state)
{
    return ANY(portal, portals, state, strcmp(portal->association, row->association) == 0);
}

/* True if the row may take the ID of a record that the association does not know.  An erased person's ID counts as
 * usable where the row is to be refused.  A record that has a portal, a standing, or a membership, or whose ID has
 * the prefix of another association's portal, is someone else's. */
static bool is_usable(const struct import_row *row, const char *id,
                      const struct person_state *state)
{
    const struct portal_card *owner = portal_prefix_owner(row->cards, id);
    const struct portal_card *keeper = portal_cards_of_actor(row->cards, state->keeper);
    if (state->state == PERSON_ERASED)
        return was_known_here(row, state);
    if (person_is_erased_at(state, row->association))
        return true; /* The row is refused too if the erasure was only at this association. */
    if (state->state == PERSON_JOINED)
        return is_known_here(row, state->joined) && may_be_same_person(row, id);
    if ((owner && !portal_card_allows_association(owner, row->association)) ||
        state->portal_count + state->standing_count + state->membership_count > 0)
        return false;
    if (state->keeper[0])
        return keeper && portal_card_allows_association(keeper, row->association) &&
               may_be_same_person(row, id);
    return has_address(row, id) || (is_named_only_here(row, state) && may_be_same_person(row, id));
}

/* Sets `may` to whether the row can have this ID.  The ID of its standing, "<association>~<id>", must fit too. */
static int may_use(const struct import_row *row, const char *id, bool *may, struct wf_error *error)
{
    *may = wf_id_is_valid(id) && strlen(id) + 1 + strlen(row->association) <= WF_ID_MAX;
    if (!*may || is_known_here(row, id)) {
        *may = *may && may_be_same_person(row, id);
        return 0;
    }
    struct wf_load load = {.kind = "person", .id = id};
    struct person_state *state = g_new0(struct person_state, 1);
    int result = wf_store_load(wf_worker_store(row->intake->worker), &load, 1, error);
    *may = !result && !person_read(&load.fields, state, &(struct wf_error){0}) &&
           is_usable(row, id, state);
    g_free(state);
    wf_fields_fini(&load.fields);
    return result;
}

/* ---- IDs of our own making ---- */

/* The same text always gives the same ID at one association, and no one without the key can tell whose it is. */
static void make_id(const struct import_row *row, const char *text, char id[static WF_ID_MAX + 1])
{
    char handle[WF_HANDLE_TEXT];
    wf_people_handle(row->intake->person_key, row->association, text, 0, 0, handle);
    (void)g_snprintf(id, WF_ID_MAX + 1, "e-%.*s", NEW_ID_DIGITS, handle);
}

/* If the number is taken, an ID made from it lets the association's later lists find the same record. */
int person_number_of(struct intake *intake, const char *association, const json_t *row,
                     struct person_number *number, struct wf_error *error)
{
    const char *given = wf_text_in(row, "id");
    struct import_row listed = {intake, portal_cards_now(intake, error), association,
                                person_row_name(row), wf_text_in(row, "email")};
    g_autofree char *text = g_strdup_printf("%s\n%s", wf_text_in(row, "name"), listed.email);
    g_autofree char *folded = g_utf8_casefold(text, -1);
    char by_name[WF_ID_MAX + 1], by_number[WF_ID_MAX + 1];
    make_id(&listed, folded, by_name);
    make_id(&listed, given, by_number);
    /* The IDs to try, in order.  may_use() rejects "".
     *   1. the ID made from the number, if the association already knows it
     *   2. the number itself
     *   3. the ID made from the name and address if the association knows it, or else the one made from the number */
    const char *const candidates[] = {is_known_here(&listed, by_number) ? by_number : "", given,
                                      is_known_here(&listed, by_name) ? by_name : by_number};
    const char *number_owner =
        person_directory_continued(intake, candidates[0][0] ? by_number : given);
    number->is_of_number = false;
    (void)g_strlcpy(number->owner,
                    given[0] && is_known_here(&listed, number_owner) ? number_owner : "",
                    sizeof number->owner);
    if (!listed.cards)
        return -1;
    /* If someone else here has the row's number, skip the last candidate, the ID made from the name. */
    bool is_disputed = number->owner[0] && is_known_here(&listed, by_name) &&
                       strcmp(person_directory_continued(intake, by_name), number->owner) != 0;
    for (size_t i = 0; given[0] && i < G_N_ELEMENTS(candidates) - is_disputed; i++) {
        if (may_use(&listed, candidates[i], &number->is_of_number, error))
            return -1;
        if (number->is_of_number) {
            (void)g_strlcpy(number->id, candidates[i], sizeof number->id);
            if (is_known_here(&listed, person_directory_continued(intake, number->id)))
                number->owner[0] = '\0';
            return 0;
        }
    }
    memcpy(number->id, by_name, sizeof number->id);
    return 0;
}

/* ---- the terminal's questions ---- */

static json_t *whose_json(const struct intake *intake, const char *association, const char *id,
                          const struct person_state *state)
{
    const struct person_entry *entry = person_directory_get(intake, id);
    bool is_there = entry->name[0] || entry->email[0];
    entry = entry->joined[0] ? person_directory_get(intake, entry->joined) : entry;
    struct person_associations associations;
    g_autoptr(GString) names = g_string_new(NULL);
    bool is_erased = state->state == PERSON_ERASED || person_is_erased_at(state, association);
    person_associations(state, &associations);
    if (associations.count == 0)
        person_served_by(intake, state->keeper, &associations);
    for (int32_t i = 0; i < associations.count; i++) {
        if (strcmp(associations.ids[i], association) != 0)
            g_string_append_printf(names, "%s%s", names->len ? ", " : "", associations.ids[i]);
    }
    return json_pack("{s:b s:b s:b s:b s:s}", "isListed", person_entry_is_at(entry, association),
                     "isOwn", person_entry_is_known_at(entry, association), "isThere", is_there,
                     "isErased", is_erased, "others", names->str);
}

struct namesake {
    struct import_row row;
    const struct name_words *words; /* of the row's name */
    const struct person_entry *best;
};

/* Whether a row's name is this person's, and not just a part of it. */
static bool has_name(const struct person_entry *entry, const struct name_words *name)
{
    return name_words_compare(name, entry->words) == WF_NAME_MATCHES &&
           name_words_compare(entry->bare_words, name) != WF_NAME_OTHER;
}

/* Picks a namesake at another association, preferring one who also has the row's address. */
static void take_namesake(void *context, void *found, enum wf_name_match match)
{
    struct namesake *search = context;
    const struct person_entry *entry = found;
    if (match == WF_NAME_MATCHES && !entry->joined[0] && !is_known_here(&search->row, entry->id) &&
        !person_entry_is_erased_at(entry, search->row.association) &&
        (!search->best || has_address(&search->row, entry->id)) && has_name(entry, search->words))
        search->best = entry;
}

static int put_whose(struct intake *intake, const char *association, json_t *answer,
                     const char *name, const char *id, struct wf_error *error)
{
    if (!wf_id_is_valid(id))
        return 0;
    g_autofree struct person_state *state = g_new0(struct person_state, 1);
    if (person_check_read(intake, id, state, error))
        return -1;
    wf_put(answer, name, whose_json(intake, association, id, state));
    return 0;
}

static int answer_row(struct intake *intake, const char *association, const json_t *row,
                      json_t *answer, struct wf_error *error)
{
    g_autofree struct name_words *words = name_words_read(person_row_name(row));
    struct namesake search = {
        .row = {intake, NULL, association, person_row_name(row), wf_text_in(row, "email")},
        .words = words};
    if (wf_flag_in(row, "seeksNamesake") && search.row.name[0])
        person_directory_search_whole(intake, search.row.name, take_namesake, &search);
    const char *id = search.best ? search.best->id : "";
    if (put_whose(intake, association, answer, "id", wf_text_in(row, "id"), error) ||
        put_whose(intake, association, answer, "answer", wf_text_in(row, "answer"), error) ||
        put_whose(intake, association, answer, "namesake", id, error))
        return -1;
    if (search.best)
        (void)json_object_update_new(
            json_object_get(answer, "namesake"),
            json_pack("{s:s s:b}", "id", id, "hasEmail", has_address(&search.row, id)));
    return 0;
}

int person_numbers_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL), *answers = json_array();
    const json_t *rows = json_object_get(asked, "rows");
    (void)worker, (void)id, (void)state;
    if (person_directory_refresh(service, error) || person_check_refresh(service, error))
        return -1;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        wf_append(answers, json_object());
        if (answer_row(service, question->association, json_array_get(rows, i),
                       json_array_get(answers, i), error))
            return -1;
    }
    return wf_view_reply(json_pack("{s:O}", "rows", answers), reply, error);
}
