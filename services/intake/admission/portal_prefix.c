/* Decides whether a portal can reserve a prefix of IDs, when its settings (its card) are stored or changed.  The
 * prefix must not overlap that of another portal that is not revoked, and no person or application of someone else's
 * may already have an ID that begins with it.  The second check walks the indexes of every partition. */
#include "portal_admit.h"

#include "application_codec.h"
#include "intake.h"
#include "person_codec.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "portal_prefix_texts.def"

struct reservation {
    struct wf_store *store;
    const struct portal_cards *cards;
    struct portal_card wanted; /* its ID, prefix, and associations */
    GHashTable *ids; /* with the prefix, of one partition -> whether it is known to be its own */
};

static int deny(struct wf_buffer *text, struct wf_error *error)
{
    (void)wf_fail(error, WF_DENIED, "%s", wf_buffer_string(text));
    wf_buffer_fini(text);
    return -1;
}

static int check_overlap(const struct reservation *reservation, struct wf_error *error)
{
    const char *prefix = reservation->wanted.id_prefix;
    for (size_t i = 0; i < reservation->cards->count; i++) {
        const struct portal_card *card = &reservation->cards->list[i];
        if (card->revoked || !card->id_prefix[0] || strcmp(card->id, reservation->wanted.id) == 0 ||
            !(g_str_has_prefix(prefix, card->id_prefix) ||
              g_str_has_prefix(card->id_prefix, prefix)))
            continue;
        struct wf_buffer text = {0};
        wf_format_text(&text, TEXT_OVERLAPS, {"prefix", prefix}, {"other", card->id_prefix},
                       {"portal", card->id});
        return deny(&text, error);
    }
    return 0;
}

/* ---- IDs in use ---- */

/* True if the actor is another portal that is not revoked.  A portal that replaces a revoked one may have its
 * prefix. */
static bool is_other_portal(const struct reservation *reservation, const char *actor)
{
    const struct portal_card *card = portal_cards_of_actor(reservation->cards, actor);
    return card && !card->revoked && strcmp(card->id, reservation->wanted.id) != 0;
}

/* A person with a keeper is someone else's if that is another portal.  One without is if the record lists
 * associations and this portal serves none of them.  An erased or unreadable record is no one's. */
static bool is_others_person(const struct reservation *reservation, const struct wf_fields *fields)
{
    g_autofree struct person_state *person = g_new0(struct person_state, 1);
    if (person_read(fields, person, &(struct wf_error){0}) || person->state == PERSON_ERASED)
        return false;
    if (person->keeper[0])
        return is_other_portal(reservation, person->keeper);
    bool is_served = person->portal_count == 0;
    FOR_EACH (portal, portals, person)
        is_served |= portal_card_allows_association(&reservation->wanted, portal->association);
    return !is_served;
}

static bool is_others_application(const struct reservation *reservation,
                                  const struct wf_fields *fields)
{
    g_autofree struct application_state *application = g_new0(struct application_state, 1);
    return application_read(fields, application, &(struct wf_error){0}) == 0 &&
           is_other_portal(reservation, application->portal);
}

static const struct kind {
    const char *name, *indexes[3];
    bool (*is_others)(const struct reservation *reservation, const struct wf_fields *fields);
} kinds[] = {{"person", {"people", "person-portals"}, is_others_person},
             {"application", {APPLICATION_INDEX}, is_others_application}};

/* Notes an ID that has the prefix.  Its value in `ids` is not NULL if the index names this portal as an owner, which
 * saves loading the record. */
static void take_id(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reservation *reservation = context;
    const char *prefix = reservation->wanted.id_prefix;
    if (member.length < strlen(prefix) || memcmp(member.data, prefix, strlen(prefix)) != 0)
        return;
    g_autofree char *owners = g_strdup_printf(" %.*s ", (int)value.length, value.data);
    g_autofree char *own = g_strdup_printf(" portal/%s ", reservation->wanted.id);
    (void)g_hash_table_insert(reservation->ids, g_strndup((const char *)member.data, member.length),
                              strstr(owners, own) ? reservation : NULL);
}

static int check_record(const struct reservation *reservation, const struct kind *kind,
                        const char *id, struct wf_error *error)
{
    struct wf_load load = {.kind = kind->name, .id = id};
    int result = wf_store_load(reservation->store, &load, 1, error);
    bool is_used = !result && kind->is_others(reservation, &load.fields);
    wf_fields_fini(&load.fields);
    if (!is_used)
        return result;
    struct wf_buffer text = {0};
    wf_format_text(&text, TEXT_IN_USE, {"kind", kind->name}, {"id", id},
                   {"prefix", reservation->wanted.id_prefix});
    return deny(&text, error);
}

static int check_partition(struct reservation *reservation, const struct kind *kind,
                           unsigned partition, struct wf_error *error)
{
    GHashTableIter each;
    gpointer id = NULL, is_own = NULL;
    g_hash_table_remove_all(reservation->ids);
    for (const char *const *index = kind->indexes; *index; index++) {
        if (wf_store_hash(reservation->store, partition, *index, take_id, reservation, error))
            return -1;
    }
    g_hash_table_iter_init(&each, reservation->ids);
    while (g_hash_table_iter_next(&each, &id, &is_own)) {
        if (!is_own && check_record(reservation, kind, id, error))
            return -1;
    }
    return 0;
}

static int check_use(struct reservation *reservation, struct wf_error *error)
{
    g_autoptr(GHashTable) ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    reservation->ids = ids;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
            if (check_partition(reservation, &kinds[i], partition, error))
                return -1;
        }
    }
    return 0;
}

/* ---- the act ---- */

static void read_wanted(const ProtobufCMessage *payload, struct portal_card *wanted)
{
    const Endorse__V1__PortalPut *put = (const void *)payload;
    const Endorse__V1__PortalSet *set = (const void *)payload;
    bool is_put = payload->descriptor == &endorse__v1__portal_put__descriptor;
    (void)g_strlcpy(wanted->id_prefix, is_put ? put->id_prefix : set->id_prefix,
                    sizeof wanted->id_prefix);
    if (!is_put)
        return;
    wanted->association_count = (int32_t)MIN(put->n_associations, PORTAL_ASSOCIATIONS);
    for (int32_t i = 0; i < wanted->association_count; i++)
        (void)g_strlcpy(wanted->associations[i].id, put->associations[i],
                        sizeof wanted->associations[i].id);
}

int portal_prefix_admit(struct intake *intake, const struct wf_event_meta *meta,
                        const ProtobufCMessage *payload, const char **reason,
                        struct wf_error *error)
{
    g_autofree char *actor = g_strconcat("portal/", meta->self.id, NULL);
    portal_cards_doubt(intake); /* another instance may just have reserved one */
    struct reservation reservation = {.store = wf_worker_store(intake->worker),
                                      .cards = portal_cards_now(intake, error)};
    if (!reservation.cards)
        return -1;
    const struct portal_card *known = portal_cards_of_actor(reservation.cards, actor);
    if (known)
        reservation.wanted = *known;
    (void)g_strlcpy(reservation.wanted.id, meta->self.id, sizeof reservation.wanted.id);
    read_wanted(payload, &reservation.wanted);
    if (!reservation.wanted.id_prefix[0] ||
        (known && !known->revoked && strcmp(known->id_prefix, reservation.wanted.id_prefix) == 0))
        return 0;
    *reason = "prefix-taken";
    return check_overlap(&reservation, error) || check_use(&reservation, error) ? -1 : 0;
}
