/* Works out what bars an exam reader from papers (struct reader_bars), above all if they are also staff.  Someone who
 * could see applications by name must not read those applicants' papers, so the reader gets conflict tokens for the
 * scopes and IDs of their staff accounts.  A registrar sees every text under its writer's name, and can never be a
 * reader.  reader_recheck() compares the bars with the stored ones, and has a reader update them if they differ. */
#include "reader_staff.h"

#include "account.h"
#include "exam_tier.h"
#include "person_directory.h"
#include "reader_examinees.h"
#include "reader_knows.h"
#include "reader_roll.h"
#include "wf_arena.h"
#include "wf_email.h"
#include "wf_format_text.h"
#include "wf_log.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "reader_texts.def"

/* ---- registrars, who see each text under its writer's name ---- */

static bool was_ever_registrar(const struct account_state *account)
{
    uint32_t roles = account_roles(account);
    FOR_EACH (former, former, account)
        roles |= former->roles;
    return roles & STAFF_REGISTRAR;
}

bool reader_address_is_registrars(GHashTable *team, const char *email)
{
    g_autoptr(GList) all = g_hash_table_get_values(team);
    for (const GList *at = all; at; at = at->next) {
        const struct account_member *member = at->data;
        if (wf_email_is_same(member->card.email, email) && was_ever_registrar(&member->state))
            return true;
    }
    return false;
}

/* Why a reader cannot become a registrar, or NULL.  An unanswered invitation brought no papers, and
 * only needs to be ended.  Other readers get one refusal, whether or not they had papers. */
static const char *why_no_registrar(const struct reader_state *reader)
{
    if (!reader->invited_at || reader->answered_at)
        return TEXT_READER_NO_REGISTRAR;
    return reader->has_ended ? NULL : TEXT_READER_END_FIRST;
}

int reader_admit_registrar(struct intake *intake, const char *account, const char *email,
                           const char *person, struct wf_error *error)
{
    GHashTable *team = account_members(intake, error);
    const GPtrArray *roll = team ? reader_roll(intake, error) : NULL;
    if (!roll)
        return -1;
    const struct account_member *member = g_hash_table_lookup(team, account);
    for (guint i = 0; i < roll->len; i++) {
        const struct reader_entry *entry = roll->pdata[i];
        const char *why = why_no_registrar(&entry->state);
        if (why && entry->state.state == READER_KNOWN && !entry->state.redacts &&
            (reader_has_address(entry, email) || strcmp(entry->state.person, person) == 0 ||
             (member && reader_is_account_of(member, &entry->card))))
            return wf_fail(error, WF_INVALID, "%s", why);
    }
    return 0;
}

/* ---- who is staff ---- */

static void add_scope(struct conflict_set *set, const char *scope)
{
    conflict_of_staff(set, strcmp(scope, STAFF_NETWORK) == 0 ? STAFF_OPS : scope);
}

/* Adds the conflicts of a staff account.  Former roles count too, since people remember what they
 * read.  Applications name a reviewer or advisor by the account's ID, or by one tied to it. */
static void add_account(struct reader_bars *bars, const struct account_member *member)
{
    uint32_t roles_seeing_names = STAFF_COORDINATOR | STAFF_STAND_IN | STAFF_AUDITOR |
                                  (bars->is_for_committee ? STAFF_REGISTRAR : 0);
    struct conflict_set *set = &bars->conflicts;
    const struct account_state *account = &member->state;
    FOR_EACH (grant, grants, account) {
        if (grant->role & (roles_seeing_names | STAFF_OPERATIONS))
            add_scope(set, grant->association);
    }
    FOR_EACH (former, former, account) {
        if (former->roles & roles_seeing_names)
            add_scope(set, former->association);
    }
    conflict_of_id(set, member->card.id);
    for (int32_t i = 0; i < account->grant_count; i++)
        conflict_of_id(set, account->grants[i].person);
    FOR_EACH (tie, ties, account) {
        if (tie->kind == ACCOUNT_TIED)
            conflict_of_id(set, tie->person);
    }
}

/* A chief reader gets no papers of their own office.  They see which papers wait, and could tell
 * that those never offered to them are by people they know. */
static void add_offices(struct conflict_set *set, const struct account_state *account)
{
    FOR_EACH (grant, grants, account) {
        if (grant->role == STAFF_CHIEF_READER)
            add_scope(set, grant->association);
    }
}

/* Adds the conflicts of a person's record and of their staff accounts.  The accounts are taken in the order of their
 * IDs, so that recheck_one() can compare the tokens with memcmp(). */
static int add_tokens(struct intake *intake, GHashTable *team, const char *person,
                      struct reader_bars *bars, struct wf_error *error)
{
    struct intake_paper_record record;
    if (intake_paper_record_open(intake, person, &record, error) < 0)
        return -1;
    g_autoptr(GList) ids = g_list_sort(g_hash_table_get_keys(team), (GCompareFunc)strcmp);
    for (const GList *id = ids; id; id = id->next) {
        const struct account_member *member = g_hash_table_lookup(team, id->data);
        if (!reader_is_account_of(member, &record.card))
            continue;
        add_account(bars, member);
        bars->is_registrar |= was_ever_registrar(&member->state);
        add_offices(&bars->avoids, &member->state);
    }
    conflict_of_reader(&bars->conflicts, &record);
    intake_paper_record_close(&record);
    return 0;
}

int reader_tokens_among(struct intake *intake, GHashTable *team, const char *person,
                        struct conflict_set *set, struct wf_error *error)
{
    struct reader_bars bars = {.conflicts = *set, .avoids.key = set->key, .is_for_committee = true};
    int result = add_tokens(intake, team, person, &bars, error);
    *set = bars.conflicts;
    return result;
}

/* Adds the conflicts of every record that has or had this email address.  An invited reader may be on record
 * already, as an applicant, a rater, or a supervisor. */
static int add_other_records(struct intake *intake, GHashTable *team, const char *email,
                             struct reader_bars *bars, struct wf_error *error)
{
    if (person_directory_refresh(intake, error))
        return -1;
    for (const GSList *at = person_directory_ever_at(intake, email); at; at = at->next) {
        if (add_tokens(intake, team, ((const struct person_entry *)at->data)->id, bars, error))
            return -1;
    }
    return 0;
}

static int find_bars(struct intake *intake, GHashTable *team, const struct reader_entry *reader,
                     struct reader_bars *bars, struct wf_error *error)
{
    const struct reader_state *state = &reader->state;
    *bars = (struct reader_bars){.conflicts.key = intake->exam->conflict_key,
                                 .avoids.key = intake->exam->conflict_key,
                                 .is_double = reader_is_double(intake, reader)};
    if (add_tokens(intake, team, state->person, bars, error) ||
        (state->office[0] && !state->erased &&
         add_other_records(intake, team, reader->card.email, bars, error)))
        return -1;
    if (examinee_person_tokens(intake, state->person, reader->card.email, &bars->avoids, error) ||
        reader_knows_tokens(intake, &state->knows, &bars->avoids, error))
        return -1;
    conflict_add_short_names(&bars->conflicts, INTAKE_PAPER_TOKENS);
    conflict_add_short_names(&bars->avoids, READER_AVOIDS);
    return 0;
}

int reader_find_bars(struct intake *intake, const char *reader, struct reader_bars *bars,
                     struct wf_error *error)
{
    GHashTable *team = account_members(intake, error);
    const struct reader_entry *entry = team ? reader_roll_find(intake, reader, error) : NULL;
    return entry ? find_bars(intake, team, entry, bars, error) : -1;
}

/* ---- when roles change ---- */

void reader_touch(const struct intake *intake, const char *reader, char *person, bool erased)
{
    Endorse__V1__PersonTouched message = ENDORSE__V1__PERSON_TOUCHED__INIT;
    g_autofree char *to = g_strconcat("intake/reader/", reader, NULL);
    message.person_id = person;
    message.erased = message.readdressed = erased;
    intake_request(intake, WF_MESSAGE_PERSON_TOUCHED_READER, "account", to, &message.base);
}

static int recheck_one(struct intake *intake, GHashTable *team, struct reader_entry *reader,
                       struct wf_error *error)
{
    struct reader_state *state = &reader->state;
    struct reader_bars bars;
    if (state->state != READER_KNOWN || state->redacts || state->erased || state->invited_at)
        return 0;
    if (find_bars(intake, team, reader, &bars, error) < 0)
        return -1;
    /* A running job may have read the old roles, so it is restarted too. */
    if (state->due != 0 || bars.is_double != state->is_double ||
        bars.is_registrar != state->is_registrar ||
        memcmp(bars.conflicts.tokens, state->tokens, sizeof state->tokens) != 0 ||
        memcmp(bars.avoids.tokens, state->avoids, sizeof state->avoids) != 0)
        reader_touch(intake, reader->id, state->person, false);
    return 0;
}

/* A reader who cannot be loaded does not stop the check of the others. */
void reader_recheck(struct intake *intake, const char *reader)
{
    struct wf_error error = {0};
    GHashTable *team = account_members(intake, &error);
    const GPtrArray *roll = team ? reader_roll(intake, &error) : NULL;
    int result = roll ? 0 : -1;
    for (guint i = 0; roll && i < roll->len; i++) {
        struct reader_entry *entry = roll->pdata[i];
        if (!reader || entry->state.is_double || strcmp(entry->id, reader) == 0)
            result |= recheck_one(intake, team, entry, &error);
    }
    if (result < 0)
        wf_log(WF_LOG_PAPER_JOB, "cause=%s", error.text);
}
