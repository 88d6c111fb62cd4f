/* The associations' keys, and calls to Stripe's API.  No other file reads a key. */
#include "cards.h"

#include "wf_config.h"
#include "wf_wipe.h"

#include "card_texts.def"

#define STRIPE_VERSION "2026-12-16.endive"
enum { ANSWER_MAX = 8 * 1024 * 1024 }; /* a list of 100 checkouts has about 400 KiB */
enum { NAME_MAX_BYTES = 80 };          /* of an error's code or parameter */

static const char *key_of(const struct courier *courier, const char *association)
{
    g_autofree char *code = g_ascii_strdown(association, -1),
                    *name = g_strconcat("stripe-key-", code, NULL);
    return wf_config_secret(courier->config, name);
}

static const char *why_unfit(const struct courier *courier, const char *key)
{
    bool is_sandbox = wf_config_flag(courier->config, "sandbox");
    bool is_live = g_str_has_prefix(key, "rk_live_");
    if (courier->is_rehearsal)
        return TEXT_KEY_IN_REHEARSAL;
    if (strcmp(key, CARD_PRETEND) == 0 || g_str_has_prefix(key, "rk_test_"))
        return is_sandbox ? NULL : TEXT_KEY_NOT_LIVE;
    if (!is_live || key[strspn(key, "_" G_CSET_DIGITS G_CSET_A_2_Z G_CSET_a_2_z)])
        return TEXT_KEY_NOT_RESTRICTED;
    return is_sandbox ? TEXT_KEY_LIVE : NULL;
}

bool cards_are_offered(const struct courier *courier, const char *association)
{
    const char *key = key_of(courier, association);
    return key && !why_unfit(courier, key);
}

struct stripe_account *stripe_account_of(struct courier *courier, const char *association)
{
    struct stripe_account *account = g_hash_table_lookup(courier->stripe_accounts, association);
    const char *key = account ? NULL : key_of(courier, association);
    if (!key)
        return account;
    account = g_new(struct stripe_account, 1);
    *account = (struct stripe_account){.courier = courier,
                                       .key = key,
                                       .unfit = why_unfit(courier, key),
                                       .is_pretend = strcmp(key, CARD_PRETEND) == 0};
    (void)g_strlcpy(account->association, association, sizeof account->association);
    g_hash_table_insert(courier->stripe_accounts, account->association, account);
    return account;
}

void stripe_report(struct courier *courier)
{
    const char *refused = NULL, *silent = NULL;
    GHashTableIter all;
    g_hash_table_iter_init(&all, courier->stripe_accounts);
    for (void *each; g_hash_table_iter_next(&all, NULL, &each);) {
        const struct stripe_account *account = each;
        refused = account->unfit           ? account->association
                  : account->refused[0][0] ? account->refused[0]
                  : account->refused[1][0] ? account->refused[1]
                                           : refused;
        silent = account->silent[0] ? account->silent : silent;
    }
    wf_worker_condition(courier->worker, WF_CONDITION_STRIPE_REFUSES, refused);
    wf_worker_condition(courier->worker, WF_CONDITION_STRIPE_UNREACHABLE, silent);
}

struct call {
    struct stripe_account *account;
    bool writes;         /* it is a POST; also the index into account->refused */
    bool names_checkout; /* its path is that of one checkout */
    stripe_done_f *done;
    max_align_t context[];
};

/* Updates the account's texts for stripe_report: `silent` if Stripe gave no usable answer, and `refused` (one for
 * reads, one for writes) if it refused the call.
 * A call about one checkout is special.  Its 400 or 404 is no fault of the key, since the checkout may have been
 * paid just before we closed it.  And its success does not clear `refused`, since it does not show that the key may
 * read the lists. */
static void note_trouble(const struct call *call, const struct stripe_answer *answer)
{
    struct stripe_account *account = call->account;
    char *refused = account->refused[call->writes],
         *trouble = answer->result == STRIPE_SILENT ? account->silent : refused;
    account->silent[0] = '\0';
    if (answer->result == STRIPE_OK && !call->names_checkout)
        refused[0] = '\0';
    if (answer->result != STRIPE_OK &&
        !(call->names_checkout && (answer->status == 400 || answer->status == 404)))
        (void)g_snprintf(trouble, sizeof account->silent, "%s: %s", account->association,
                         answer->detail);
}

/* Stripe's message may quote the key, so only its code and its parameter are passed on. */
static char *explain(const char *detail, const json_t *error)
{
    static const char *const members[] = {"code", "param"};
    GString *text = g_string_new(detail);
    for (size_t i = 0; i < G_N_ELEMENTS(members); i++) {
        const char *value = wf_text_in(error, members[i]);
        if (value[0] && strlen(value) <= NAME_MAX_BYTES &&
            !value[strspn(value, "_[]." G_CSET_DIGITS G_CSET_a_2_z)])
            g_string_append_printf(text, ", %s %s", i == 0 ? "code" : "parameter", value);
    }
    return g_string_free(text, FALSE);
}

static void answered(void *context, const struct wf_http_answer *got)
{
    struct call *call = context;
    json_auto_t *json = json_loadb((const char *)got->body.data, got->body.length, 0, NULL);
    g_autofree char *detail = explain(got->detail, json_object_get(json, "error"));
    struct stripe_answer answer = {STRIPE_SILENT, got->status, json, detail};
    if (got->status == 200 && json_is_object(json))
        answer.result = STRIPE_OK;
    else if (got->status / 100 == 4 && got->status != 409 && got->status != 429)
        answer.result = STRIPE_REFUSED;
    note_trouble(call, &answer);
    call->done(call->account, call->context, &answer);
    (void)g_hash_table_remove(call->account->courier->stripe_calls, call);
}

void stripe_call(struct stripe_account *account, const char *path, const char *form,
                 stripe_done_f *done, const void *context, size_t size)
{
    struct courier *courier = account->courier;
    struct wf_buffer login = {0};
    struct call *call = g_malloc(sizeof *call + size);
    *call =
        (struct call){account, form != NULL, g_str_has_prefix(path, STRIPE_CHECKOUTS "/"), done};
    memcpy(call->context, context, size);
    (void)g_hash_table_add(courier->stripe_calls, call);
    wf_buffer_format(&login, "Authorization: Bearer %s", account->key);
    g_autofree char *url = g_strconcat(wf_config_text(courier->config, "stripe_url"), path, NULL);
    const char *const headers[] = {wf_buffer_string(&login), "Stripe-Version: " STRIPE_VERSION};
    struct wf_http_post post = {.url = url,
                                .headers = headers,
                                .header_count = G_N_ELEMENTS(headers),
                                .body = wf_bytes_of(form ? form : ""),
                                .is_get = !form,
                                .answer_max = ANSWER_MAX};
    WF_ASSERT(!account->unfit && !account->is_pretend);
    if (wf_http_client_post(courier->stripe, &post, answered, call, &(struct wf_error){0}))
        answered(call, &(struct wf_http_answer){.detail = "too many calls at once"});
    wf_buffer_wipe(&login);
}
