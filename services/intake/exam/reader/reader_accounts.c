/* Finds who signs in at the desk with an email address. */
#include "reader_codec.h"
#include "reader_roll.h"
#include "wf_arena.h"
#include "wf_email.h"
#include "wf_people.h"

#include "endorse/v1/exam.pb-c.h"

#include <glib.h>
#include <string.h>

/* Anyone can type a reader's address, so such requests get only half of the day's links.  The rest
 * are kept for offers. */
enum { LINKS_BY_ADDRESS = READER_LINKS_A_DAY / 2, OF_ONE_PARTITION = 500 };

static void take_account(void *context, struct wf_bytes account, int64_t score)
{
    g_autofree char *id = g_strndup((const char *)account.data, account.length);
    (void)score;
    g_strv_builder_add(context, id);
}

char **reader_index(const struct intake *intake, const char *name, struct wf_error *error)
{
    g_autoptr(GStrvBuilder) accounts = g_strv_builder_new();
    if (wf_store_zsets(wf_worker_store(intake->worker), NULL, name, 0, OF_ONE_PARTITION,
                       take_account, accounts, error))
        return NULL;
    return g_strv_builder_end(accounts);
}

int reader_load(const struct intake *intake, const char *account, struct reader_state *state,
                struct wf_error *error)
{
    return intake_load(intake, &reader_machine, account, state, error);
}

static int add_if_theirs(const struct intake *intake, const char *account, const char *email,
                         struct wf_buffer *reply, struct wf_error *error)
{
    Endorse__V1__AccountsFound found = ENDORSE__V1__ACCOUNTS_FOUND__INIT;
    struct wf_store *store = wf_worker_store(intake->worker);
    struct reader_state state = {0};
    struct wf_person_card card = {.id = ""};
    bool failed = reader_load(intake, account, &state, error);
    memcpy(card.id, state.person, sizeof card.id);
    if (failed || wf_people_read(store, intake->person_key, &card, 1, error))
        return -1;
    bool has_links = state.links_on != wf_time_to_utc_date(wf_worker_now(intake->worker)) ||
                     state.links_today < LINKS_BY_ADDRESS;
    found.accounts = &account;
    found.n_accounts = 1;
    if (has_links && wf_email_is_same(card.sign_in, email))
        wf_pack(&found.base, reply); /* concatenated messages parse as one */
    explicit_bzero(&card, sizeof card);
    return 0;
}

int reader_find_accounts(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    const char *email = ((const Endorse__V1__AccountsAsked *)payload)->email;
    const GPtrArray *roll = reader_roll(service, error);
    (void)worker, (void)id, (void)state;
    if (!roll)
        return -1;
    for (guint i = 0; i < roll->len; i++) {
        struct reader_entry *entry = roll->pdata[i];
        if ((entry->state.redacts || reader_has_address(entry, email)) &&
            add_if_theirs(service, entry->id, email, reply, error) < 0)
            return -1;
    }
    return 0;
}
