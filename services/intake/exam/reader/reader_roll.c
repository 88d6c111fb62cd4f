/* The roll: every account of the exam desk, readers and redactors, in memory with the decrypted name and address of its
 * person.  The store has those only sealed, so searches by name or address use the roll.  A mirror (wf_mirror.h)
 * reloads the entries that changed.  The last section finds out whether two entries, or an entry and a staff account,
 * are the same person. */
#include "reader_roll.h"

#include "exam_tier.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "reader_codec.h"
#include "wf_email.h"
#include "wf_mirror.h"

struct reader_roll {
    struct wf_mirror *mirror;
    GPtrArray *entries;
    GHashTable *by_id;
    bool is_seeded;
};

static void free_entry(void *entry)
{
    g_free(((struct reader_entry *)entry)->sort_key);
    explicit_bzero(entry, sizeof(struct reader_entry));
    g_free(entry);
}

static struct reader_entry *entry_of(struct reader_roll *roll, const char *id)
{
    struct reader_entry *entry = g_hash_table_lookup(roll->by_id, id);
    if (!entry) {
        entry = g_new0(struct reader_entry, 1);
        (void)g_strlcpy(entry->id, id, sizeof entry->id);
        g_ptr_array_add(roll->entries, entry);
        (void)g_hash_table_insert(roll->by_id, entry->id, entry);
    }
    return entry;
}

static int read_entry(const struct intake *intake, const struct wf_load *load,
                      struct reader_entry *entry, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    memset(&entry->state, 0, sizeof entry->state);
    explicit_bzero(&entry->card, sizeof entry->card);
    if (reader_read(&load->fields, &entry->state, error))
        return -1;
    if (entry->state.state != READER_KNOWN) /* their person's record was committed first */
        return 0;
    memcpy(entry->card.id, entry->state.person, sizeof entry->card.id);
    struct person_state *person = g_new0(struct person_state, 1);
    bool failed = wf_people_read(store, intake->person_key, &entry->card, 1, error) ||
                  intake_load(intake, &person_machine, entry->state.person, person, error);
    memcpy(entry->enroller, person->enroller[0] ? person->enroller : person->keeper,
           sizeof entry->enroller);
    person_associations(person, &entry->belongs_to);
    g_free(person);
    g_free(entry->sort_key);
    entry->sort_key = g_str_to_ascii(entry->card.name, "C");
    return failed ? -1 : 0;
}

/* Reloads the entries that changed, and leaves a damaged one empty.  A damaged record must not hide everyone else. */
static int take(void *context, const struct wf_load *loads, size_t count, struct wf_error *error)
{
    const struct intake *intake = context;
    for (size_t i = 0; i < count; i++) {
        struct wf_error failure = {0};
        struct reader_entry *entry = entry_of(intake->exam->readers, loads[i].id);
        if (read_entry(intake, &loads[i], entry, &failure) == 0)
            continue;
        memset(&entry->state, 0, sizeof entry->state);
        if (failure.code != WF_BROKEN)
            return wf_fail(error, failure.code, "%s", failure.text);
        wf_mirror_damaged(intake->exam->readers->mirror, entry->id);
    }
    return 0;
}

static const struct wf_mirror_source source = {
    .kind = "reader", .index = "desk-roll", .take = take};

void reader_roll_touch(struct wf_plan *plan, const char *id)
{
    wf_mirror_touch(plan, &source, id);
}

static struct reader_roll *roll_of(struct intake *intake)
{
    if (!intake->exam->readers) {
        intake->exam->readers = g_new0(struct reader_roll, 1);
        intake->exam->readers->mirror = wf_mirror_create(&source, intake);
        intake->exam->readers->entries = g_ptr_array_new_with_free_func(free_entry);
        intake->exam->readers->by_id = g_hash_table_new(g_str_hash, g_str_equal);
    }
    return intake->exam->readers;
}

void reader_roll_meet(struct intake *intake, const char *id)
{
    if (id[0] && !g_hash_table_contains(roll_of(intake)->by_id, id))
        wf_mirror_invalidate(intake->exam->readers->mirror, id);
}

static int seed(struct intake *intake, struct wf_error *error)
{
    g_auto(GStrv) accounts = reader_index(intake, READER_INDEX, error);
    for (size_t i = 0; accounts && accounts[i]; i++)
        reader_roll_meet(intake, accounts[i]);
    intake->exam->readers->is_seeded = accounts != NULL;
    return accounts ? 0 : -1;
}

const GPtrArray *reader_roll(struct intake *intake, struct wf_error *error)
{
    if ((!roll_of(intake)->is_seeded && seed(intake, error)) ||
        wf_mirror_refresh(intake->exam->readers->mirror, wf_worker_store(intake->worker), error))
        return NULL;
    return intake->exam->readers->entries;
}

const struct reader_entry *reader_roll_find(struct intake *intake, const char *id,
                                            struct wf_error *error)
{
    if (!reader_roll(intake, error))
        return NULL;
    const struct reader_entry *entry = g_hash_table_lookup(intake->exam->readers->by_id, id);
    if (entry && entry->state.state == READER_KNOWN)
        return entry;
    (void)wf_fail(error, WF_NOT_FOUND, "there is no such reader");
    return NULL;
}

void reader_roll_close(struct intake *intake)
{
    if (!intake->exam->readers)
        return;
    wf_mirror_destroy(&intake->exam->readers->mirror);
    g_hash_table_destroy(intake->exam->readers->by_id);
    g_ptr_array_unref(intake->exam->readers->entries);
    g_clear_pointer(&intake->exam->readers, g_free);
}

/* ---- who is who ---- */

bool reader_has_address(const struct reader_entry *entry, const char *email)
{
    return email[0] && (wf_email_is_same(entry->card.email, email) ||
                        wf_email_is_same(entry->card.sign_in, email));
}

/* Whether another entry with the same sign-in address is a redactor's or already has tokens, and a chief reader
 * invited one of the two.  Of two entries with the same address, the one that could read first keeps getting papers,
 * since the pool knows what it has seen.  Two that portals enrolled are left for the portals to join. */
bool reader_is_double(const struct intake *intake, const struct reader_entry *reader)
{
    const GPtrArray *roll = intake->exam->readers->entries;
    for (guint i = 0; i < roll->len; i++) {
        const struct reader_entry *other = roll->pdata[i];
        const struct reader_state *state = &other->state;
        if (other != reader && (state->office[0] || reader->state.office[0]) &&
            (state->redacts || (state->token_count > 0 && !state->is_double)) &&
            reader->card.sign_in[0] && wf_email_is_same(other->card.sign_in, reader->card.sign_in))
            return true;
    }
    return false;
}

bool reader_is_account_of(const struct account_member *member, const struct wf_person_card *person)
{
    return account_tie_of(&member->state, person->id) == ACCOUNT_TIED ||
           (person->email[0] && wf_email_is_same(member->card.email, person->email)) ||
           (person->sign_in[0] && wf_email_is_same(member->card.email, person->sign_in));
}

char **reader_names_of_account(struct intake *intake, const struct account_member *member,
                               struct wf_error *error)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    const GPtrArray *roll = reader_roll(intake, error);
    for (guint i = 0; roll && i < roll->len; i++) {
        const struct reader_entry *entry = roll->pdata[i];
        if (!entry->state.redacts && reader_is_account_of(member, &entry->card))
            g_strv_builder_add(names, entry->id);
    }
    return roll ? g_strv_builder_end(names) : NULL;
}
