/* endorsectl portals: registers and manages portals, the outside systems that publish events and read "outcomes"
 * (the numbered reports of what happened).  The commands list and show portals, add, change, and revoke them, rotate
 * their keys, and push outcomes to a webhook again.  Intake keeps each portal, and each changed setting is an act of
 * its own.  A portal has up to two CURVE keys (ZeroMQ) and two bearer tokens (HTTP), so that it can rotate them.
 * They are made here and shown once; intake stores only the public key and the hash of the token. */
#include "ctl.h"
#include "ctl_installation.h"
#include "ctl_portals.h"
#include "ctl_record.h"
#include "ctl_rows.h"

#include "wf_email.h"
#include "wf_outcomes.h"
#include "wf_webhook.h"
#include "zmq_portal.h"

#include "endorse/v1/internal.pb-c.h"

#include <fcntl.h>
#include <glib.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "portals_texts.def"
#include "repair_texts.def"

/* The first outcome that a webhook did not get, as a number; null where it got everything, or there is none. */
static json_t *undelivered_from(const Endorse__V1__PortalRow *row)
{
    bool behind = row->webhook_url[0] && row->delivered < row->outcomes;
    return behind ? json_integer((json_int_t)row->delivered + 1) : json_null();
}

static json_t *row_json(const Endorse__V1__PortalRow *row)
{
    json_t *associations = json_array();
    for (size_t i = 0; i < row->n_associations; i++)
        wf_append(associations, json_string(row->associations[i]));
    return json_pack(
        "{s:s,s:o,s:i,s:i,s:s,s:b,s:b,s:I,s:I,s:b,s:o,s:s,s:i,s:I,s:b,s:b,s:I,s:s,s:b s:b,s:s}",
        "id", row->id, "associations", associations, "keys", (int)row->keys, "tokens",
        (int)row->tokens, "webhook", row->webhook_url, "webhook_off", (int)row->webhook_off,
        "revoked", (int)row->revoked, "outcomes", (json_int_t)row->outcomes, "delivered",
        (json_int_t)row->delivered, "reads_ratings", (int)row->reads_ratings, "undelivered_from",
        undelivered_from(row), "webhook_answer", row->webhook_answer, "webhook_secret",
        (int)row->webhook_secret, "former_secret_until_ms", (json_int_t)row->former_secret_until_ms,
        "webhook_secret_chosen", (int)row->webhook_secret_chosen, "webhook_failing",
        (int)row->webhook_failing, "last_heard_ms", (json_int_t)row->last_heard_ms, "id_prefix",
        row->id_prefix, "enrolls_readers", (int)!row->bars_readers, "vendor", (int)row->is_vendor,
        "contact", row->contact);
}

static void add_rows(json_t *rows, const void *answer)
{
    const Endorse__V1__PortalPage *page = answer;
    for (size_t i = 0; i < page->n_portals; i++)
        wf_append(rows, row_json(page->portals[i]));
}

static int portals_collect(struct ctl *ctl, json_t *rows, struct wf_error *error)
{
    Endorse__V1__PortalList question = ENDORSE__V1__PORTAL_LIST__INIT;
    return ctl_query_each(ctl, WF_MESSAGE_PORTAL_LIST, WF_INTAKE, &question.base,
                          &endorse__v1__portal_page__descriptor, add_rows, rows, error);
}

/* Sets *row to a new reference, or to NULL if there is no such portal. */
static int portals_find(struct ctl *ctl, const char *portal, json_t **row, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    int result = portals_collect(ctl, rows, error);
    *row = json_incref(wf_array_find(rows, "id", portal));
    return result;
}

json_t *ctl_portal_row(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    json_t *row = NULL;
    if (portals_find(ctl, portal, &row, error) == 0 && !row)
        (void)wf_fail(error, WF_NOT_FOUND, "There is no portal %s. See `endorsectl portals list`.",
                      portal);
    return row;
}

int ctl_portals_list(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"id",
                                          "portal",
                                          "id_prefix",
                                          "ID prefix",
                                          "keys",
                                          "keys",
                                          "tokens",
                                          "tokens",
                                          "outcomes",
                                          "outcomes",
                                          "delivered",
                                          "delivered",
                                          "undelivered_from",
                                          "not delivered from",
                                          "revoked",
                                          "revoked",
                                          "reads_ratings",
                                          "reads ratings",
                                          "webhook",
                                          "webhook",
                                          "webhook_off",
                                          "given up",
                                          NULL};
    json_auto_t *rows = json_array();
    int result = portals_collect(ctl, rows, error);
    if (!result)
        ctl_table(ctl, rows,
                  "There are no portals yet. Add one with `endorsectl portals add ID "
                  "--associations MassAIMH --id-prefix PREFIX`.",
                  columns);
    return result;
}

/* ---- one portal ---- */

static void print_webhook(const json_t *row, const json_t *endpoint)
{
    const char *portal = wf_text_in(row, "id");
    json_int_t from = wf_number_in(row, "undelivered_from"), last = wf_number_in(row, "outcomes");
    if (!wf_text_in(row, "webhook")[0]) {
        (void)puts(wf_flag_in(row, "revoked")
                       ? "  webhook       none"
                       : "  webhook       none; the portal reads GET /v1/outcomes");
        return;
    }
    (void)printf("  webhook       %s\n", wf_text_in(row, "webhook"));
    if (!from)
        (void)puts("  delivered     everything");
    else if (from == last)
        (void)printf("  NOT delivered outcome %lld\n", (long long)last);
    else
        (void)printf("  NOT delivered outcomes %lld to %lld\n", (long long)from, (long long)last);
    /* Earlier releases stored our own trouble as the receiver's answer. */
    bool has_stalled = wf_number_in(endpoint, "stalls") > 0;
    const char *answer =
        has_stalled ? wf_text_in(endpoint, "trouble") : wf_text_in(endpoint, "detail");
    bool is_stuck =
        has_stalled || wf_flag_in(row, "webhook_off") || wf_number_in(endpoint, "failures");
    if (is_stuck && strncmp(answer, WF_OUTCOMES_LOST, strlen(WF_OUTCOMES_LOST)) == 0)
        (void)printf(
            "  held up       The audit copy lacked the next outcome. After a repair, push from "
            "%lld.\n"
            "                If it was given up, tell the portal's team, and skip the gap:\n"
            "                endorsectl portals push %s --from %s\n",
            (long long)from, portal, answer + strlen(WF_OUTCOMES_LOST));
    else if (wf_flag_in(row, "webhook_off"))
        (void)printf("  given up      The last answer was \"%s\". Fix the cause, then run:\n       "
                     "         endorsectl portals push %s --from %lld\n",
                     wf_text_in(row, "webhook_answer"), portal, (long long)from);
    else if (has_stalled)
        (void)printf("  held up       on our side since %s: \"%s\"; next attempt at %s\n",
                     ctl_moment(wf_number_in(endpoint, "stalledSinceMs")), answer,
                     ctl_moment(wf_number_in(endpoint, "dueMs")));
    else if (wf_number_in(endpoint, "failures"))
        (void)printf("  failing       since %s: \"%s\"; next attempt at %s\n",
                     ctl_moment(wf_number_in(endpoint, "failingSinceMs")),
                     wf_text_in(endpoint, "detail"), ctl_moment(wf_number_in(endpoint, "dueMs")));
    if (json_object_get(row, "last_refusal"))
        (void)printf("  it answered   %s\n",
                     wf_text_in(json_object_get(row, "last_refusal"), "words"));
    if (wf_number_in(row, "former_secret_until_ms"))
        (void)printf("  signed with   its newest secret, and the one before until %s\n",
                     ctl_moment(wf_number_in(row, "former_secret_until_ms")));
}

static void print_portal(const json_t *row, const json_t *endpoint)
{
    size_t i = 0;
    const json_t *association = NULL;
    (void)printf("Portal %s%s\n  associations  ", wf_text_in(row, "id"),
                 wf_flag_in(row, "revoked") ? " (revoked)" : "");
    json_array_foreach(json_object_get(row, "associations"), i, association)(void)
        printf("%s%s", i ? ", " : "", json_string_value(association));
    (void)printf("\n  keys          %lld for ZeroMQ, %lld for HTTP\n  outcomes      %lld\n",
                 (long long)wf_number_in(row, "keys"), (long long)wf_number_in(row, "tokens"),
                 (long long)wf_number_in(row, "outcomes"));
    (void)printf("  ID prefix     %s\n  exam readers  %s\n",
                 wf_text_in(row, "id_prefix")[0] ? wf_text_in(row, "id_prefix") : "none",
                 wf_flag_in(row, "enrolls_readers") ? "may enroll them" : "may not enroll them");
    if (wf_flag_in(row, "vendor"))
        (void)printf("  vendor        %s\n", TEXT_IS_VENDOR);
    if (wf_text_in(row, "contact")[0])
        (void)printf("  contact       %s\n", wf_text_in(row, "contact"));
    (void)printf("  last heard    %s\n", ctl_moment(wf_number_in(row, "last_heard_ms")));
    print_webhook(row, endpoint);
}

/* Adds the courier's state of the webhook to the row, and returns it.  NULL: see the error. */
static json_t *add_endpoint(struct ctl *ctl, json_t *row, struct wf_error *error)
{
    /* The courier refuses the question if the portal has never had a webhook. */
    json_t *endpoint =
        ctl_state_of(ctl, ctl_address(WF_COURIER, "endpoint", wf_text_in(row, "id")), error);
    if (!endpoint && error->code != WF_INVALID)
        return NULL;
    wf_put(row, "endpoint", endpoint ? endpoint : json_object());
    return json_object_get(row, "endpoint");
}

/* The courier knows of a failure at once, and intake only after several. */
static bool is_failing(const json_t *row, const json_t *endpoint)
{
    return wf_flag_in(row, "webhook_off") || wf_number_in(endpoint, "failures");
}

static int portals_show(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    json_auto_t *row = ctl_portal_row(ctl, portal, error);
    const json_t *endpoint = row ? add_endpoint(ctl, row, error) : NULL;
    if (!endpoint)
        return -1;
    json_t *refusal = is_failing(row, endpoint) && wf_text_in(row, "webhook")[0]
                          ? ctl_last_refusal(ctl, ctl_format("portal/%s", portal))
                          : NULL;
    if (refusal)
        wf_put(row, "last_refusal", refusal);
    if (ctl->json)
        ctl_json(row);
    else
        print_portal(row, endpoint);
    return CTL_OK;
}

/* ---- keys and tokens ---- */

/* LIST_MAX is above what intake takes, so that it refuses a list that split() has cut. */
enum { TOKEN_BYTES = 32, LIST_MAX = 100, TOKEN_TEXT = WF_ID_MAX + 48 };

struct fresh_keys {
    char public_key[ZMQ_PORTAL_KEY];
    char secret_key[ZMQ_PORTAL_KEY];
    char token[TOKEN_TEXT];
    uint8_t token_hash[crypto_hash_sha256_BYTES];
    char webhook_secret[WF_WEBHOOK_SECRET_TEXT]; /* not fresh: derived from its number */
};

static void make_keys(const char *portal, const char *own_public_key, struct fresh_keys *keys)
{
    uint8_t random[TOKEN_BYTES];
    char text[64];
    *keys = (struct fresh_keys){0};
    if (own_public_key)
        (void)snprintf(keys->public_key, sizeof keys->public_key, "%s", own_public_key);
    else
        zmq_portal_new_keys(keys->public_key, keys->secret_key);
    randombytes_buf(random, sizeof random);
    sodium_bin2base64(text, sizeof text, random, sizeof random,
                      sodium_base64_VARIANT_URLSAFE_NO_PADDING);
    (void)snprintf(keys->token, sizeof keys->token, "%s.%s", portal, text);
    crypto_hash_sha256(keys->token_hash, (const uint8_t *)keys->token, strlen(keys->token));
}

/* Derives the portal's webhook secret; "" if the portal chose its own.  *row gets a new reference to the portal's row. */
static int find_webhook_secret(struct ctl *ctl, const char *portal,
                               char secret[static WF_WEBHOOK_SECRET_TEXT], json_t **row,
                               struct wf_error *error)
{
    uint8_t key[32];
    if (portals_find(ctl, portal, row, error) < 0)
        return -1;
    if (ctl_signing_key(ctl, "webhook-key", key, error) < 0)
        return -1;
    secret[0] = '\0';
    if (!wf_flag_in(*row, "webhook_secret_chosen"))
        wf_webhook_secret(key, portal, (uint32_t)wf_number_in(*row, "webhook_secret"), "", secret);
    sodium_memzero(key, sizeof key);
    return 0;
}

/* Saves a secret key that was made here, so that `publish --portal ID` can use it. */
static int keep_secret_key(const struct ctl *ctl, const char *portal, const struct fresh_keys *keys,
                           struct wf_error *error)
{
    if (!keys->secret_key[0])
        return 0;
    const char *path = ctl_format("%s/secrets/portal-%s.key", ctl->state_dir, portal);
    int file = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (file < 0)
        return wf_fail(error, WF_CONFIG,
                       "Cannot write %s. Run this with sudo, or as the user who started Endorse.",
                       path);
    int written = dprintf(file, "secret %s\ntoken %s\n", keys->secret_key, keys->token);
    (void)close(file);
    return written > 0 ? 0 : wf_fail(error, WF_AGAIN, "Cannot write %s.", path);
}

static int show_keys(const struct ctl *ctl, const char *portal, const struct fresh_keys *keys)
{
    if (ctl->json) {
        ctl_json_new(json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:s}", "portal", portal, "token",
                               keys->token, "public_key", keys->public_key, "secret_key",
                               keys->secret_key, "door", ctl_installation_text(ctl, "door"),
                               "door_public_key", ctl_installation_text(ctl, "door_public"),
                               "webhook_secret", keys->webhook_secret));
        return CTL_OK;
    }
    (void)printf("Portal %s may publish.  These are shown once:\n"
                 "  HTTP door    %s/v1/events\n  bearer token %s\n"
                 "  ZeroMQ door  %s\n  door's key   %s\n  public key   %s\n  secret key   %s\n"
                 "  webhooks are signed with %s\n",
                 portal, ctl_installation_text(ctl, "http"), keys->token,
                 ctl_installation_text(ctl, "door"), ctl_installation_text(ctl, "door_public"),
                 keys->public_key, keys->secret_key[0] ? keys->secret_key : "(kept by the portal)",
                 keys->webhook_secret[0] ? keys->webhook_secret
                                         : "(a secret that the portal chose)");
    return CTL_OK;
}

static unsigned split(char *list, const char **parts)
{
    unsigned count = 0;
    char *rest = NULL;
    for (char *part = strtok_r(list, ",", &rest); part && count < LIST_MAX;
         part = strtok_r(NULL, ",", &rest))
        parts[count++] = part;
    return count;
}

static int send_to_portal(struct ctl *ctl, enum wf_message message, const char *portal,
                          const ProtobufCMessage *payload, struct wf_error *error)
{
    return ctl_send(ctl, message, ctl_address(WF_INTAKE, "portal", portal), payload, error);
}

/* ---- changing a portal ---- */

static int set_part(struct ctl *ctl, const char *portal, Endorse__V1__PortalPart part,
                    const char *value, struct wf_error *error)
{
    const char *parts[LIST_MAX];
    g_autofree char *text = g_strdup(strcmp(value, "none") == 0 ? "" : value);
    Endorse__V1__PortalSet set = ENDORSE__V1__PORTAL_SET__INIT;
    set.part = part;
    if (part == ENDORSE__V1__PORTAL_PART__PORTAL_ASSOCIATIONS) {
        set.n_associations = split(text, parts);
        set.associations = parts;
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_ALLOWED_TYPES) {
        set.n_allowed_types = split(text, parts);
        set.allowed_types = parts;
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK) {
        set.webhook_url = text;
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_RATINGS) {
        set.reads_ratings = strcmp(value, "yes") == 0;
        if (!set.reads_ratings && strcmp(value, "no") != 0)
            return wf_fail(error, WF_CONFIG, "Write --ratings yes or --ratings no.");
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_ID_PREFIX) {
        set.id_prefix = text;
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_CONTACT) {
        set.contact = text;
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_READERS) {
        set.bars_readers = strcmp(value, "no") == 0;
        if (!set.bars_readers && strcmp(value, "yes") != 0)
            return wf_fail(error, WF_CONFIG, "Write --readers yes or --readers no.");
    } else if (part == ENDORSE__V1__PORTAL_PART__PORTAL_VENDOR) {
        set.is_vendor = strcmp(value, "yes") == 0;
        if (!set.is_vendor && strcmp(value, "no") != 0)
            return wf_fail(error, WF_CONFIG, "Write --vendor yes or --vendor no.");
    }
    return send_to_portal(ctl, WF_MESSAGE_PORTAL_SET, portal, &set.base, error);
}

struct changes {
    const char *associations, *types, *webhook, *secret, *ratings, *prefix, *readers, *vendor,
        *contact; /* NULL: stays */
};

/* Reads the options that `portals add` and `portals set` share. */
static struct changes take_changes(const struct ctl *ctl)
{
    const char *typed = ctl_value(ctl, "--contact");
    g_autofree char *contact = typed ? wf_email_read(typed) : NULL;
    return (struct changes){.contact = contact ? ctl_format("%s", contact) : NULL,
                            .associations = ctl_value(ctl, "--associations"),
                            .types = ctl_value(ctl, "--allow"),
                            .webhook = ctl_value(ctl, "--webhook"),
                            .prefix = ctl_value(ctl, "--id-prefix")};
}

/* Comes before any act, so that a mistyped address leaves nothing half done. */
static int check_contact(const struct ctl *ctl, const struct changes *changes,
                         struct wf_error *error)
{
    if (!changes->contact || strcmp(changes->contact, "none") == 0)
        return 0;
    struct wf_typed contact = wf_typed_address(changes->contact, NULL);
    if (contact.verdict != WF_TYPED_PROBLEM)
        return ctl_typed(contact, ctl_flag(ctl, "--yes"), error);
    return wf_fail(error, WF_CONFIG, "%s", TEXT_CONTACT_INVALID);
}

static int make_changes(struct ctl *ctl, const char *portal, const struct changes *changes,
                        struct wf_error *error)
{
    const struct {
        const char *value;
        Endorse__V1__PortalPart part;
    } rows[] = {{changes->associations, ENDORSE__V1__PORTAL_PART__PORTAL_ASSOCIATIONS},
                {changes->prefix, ENDORSE__V1__PORTAL_PART__PORTAL_ID_PREFIX},
                {changes->readers, ENDORSE__V1__PORTAL_PART__PORTAL_READERS},
                {changes->vendor, ENDORSE__V1__PORTAL_PART__PORTAL_VENDOR},
                {changes->types, ENDORSE__V1__PORTAL_PART__PORTAL_ALLOWED_TYPES},
                {changes->webhook, ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK},
                {changes->secret, ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK_SECRET},
                {changes->contact, ENDORSE__V1__PORTAL_PART__PORTAL_CONTACT},
                {changes->ratings, ENDORSE__V1__PORTAL_PART__PORTAL_RATINGS}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (rows[i].value && set_part(ctl, portal, rows[i].part, rows[i].value, error) < 0)
            return -1;
    }
    return 0;
}

/* Prints which outcomes a new webhook will get, since undelivered ones follow automatically. */
static void print_next_outcomes(const char *portal, const json_t *row)
{
    json_int_t from = wf_number_in(row, "undelivered_from"), last = wf_number_in(row, "outcomes");
    if (from)
        (void)printf("Outcomes %lld to %lld were not delivered and follow now, in order.\n",
                     (long long)from, (long long)last);
    else
        (void)printf("Outcomes from number %lld on are pushed to the webhook. For earlier ones, "
                     "run `endorsectl portals push %s --from 1`.\n",
                     (long long)last + 1, portal);
}

static void print_new_secret(const char *secret, const json_t *row)
{
    (void)printf("Webhooks are signed with %s from now on. The old secret also works until %s, so "
                 "please update the portal by then.\n",
                 secret, ctl_moment(wf_number_in(row, "former_secret_until_ms")));
}

static int change(struct ctl *ctl, const char *portal, const struct changes *changes,
                  struct wf_error *error)
{
    char secret[WF_WEBHOOK_SECRET_TEXT] = "";
    json_auto_t *row = NULL;
    if (check_contact(ctl, changes, error) || make_changes(ctl, portal, changes, error) ||
        (changes->secret ? find_webhook_secret(ctl, portal, secret, &row, error)
                         : portals_find(ctl, portal, &row, error)))
        return -1;
    if (ctl->json) {
        json_t *done = json_pack("{s:b}", "done", 1);
        if (changes->secret)
            wf_put_text(done, "webhook_secret", secret);
        ctl_json_new(done);
    } else {
        (void)printf(
            "Portal %s is updated. Its token, keys, and other settings have not changed.\n",
            portal);
        if (changes->prefix && wf_text_in(row, "id_prefix")[0])
            ctl_print_text(TEXT_PREFIX_SET, {"prefix", wf_text_in(row, "id_prefix")});
        if (changes->vendor && wf_flag_in(row, "vendor"))
            (void)puts(TEXT_IS_VENDOR);
        if (changes->readers && !wf_flag_in(row, "enrolls_readers"))
            (void)puts(TEXT_READERS_BARRED);
        if (changes->webhook && strcmp(changes->webhook, "none") != 0)
            print_next_outcomes(portal, row);
        if (changes->secret)
            print_new_secret(secret, row);
    }
    return CTL_OK;
}

static int set(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    struct changes changes = take_changes(ctl);
    changes.secret = ctl_value(ctl, "--new-webhook-secret");
    changes.ratings = ctl_value(ctl, "--ratings");
    changes.readers = ctl_value(ctl, "--readers");
    changes.vendor = ctl_value(ctl, "--vendor");
    if (!(changes.associations || changes.types || changes.webhook || changes.secret ||
          changes.ratings || changes.prefix || changes.readers || changes.vendor ||
          changes.contact))
        return ctl_usage(ctl);
    return change(ctl, portal, &changes, error);
}

static int push_from(struct ctl *ctl, const char *portal, int64_t number, struct wf_error *error)
{
    Endorse__V1__PortalSet set = ENDORSE__V1__PORTAL_SET__INIT;
    set.part = ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK_NEXT;
    set.webhook_next = (uint64_t)number;
    return send_to_portal(ctl, WF_MESSAGE_PORTAL_SET, portal, &set.base, error);
}

/* `targets` has the last outcome that each portal should get.  Returns how many are not there yet, or -1. */
static json_int_t count_missing(struct ctl *ctl, const json_t *targets, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    json_int_t missing = 0;
    if (portals_collect(ctl, rows, error))
        return -1;
    FOR_EACH_IN (row, rows) {
        missing +=
            MAX(0, wf_number_in(targets, wf_text_in(row, "id")) - wf_number_in(row, "delivered"));
    }
    return missing;
}

static int follow_pushes(struct ctl *ctl, const json_t *targets, json_int_t total,
                         struct wf_error *error)
{
    enum { LOOKS = 50, PAUSE_US = 300 * 1000 };
    json_int_t missing = total;
    for (int look = 0; missing > 0 && look < LOOKS; look++) {
        g_usleep(PAUSE_US);
        missing = count_missing(ctl, targets, error);
    }
    if (missing < 0)
        return -1;
    if (ctl->json)
        ctl_json_new(json_pack("{s:I,s:I}", "sentAgain", total, "arrived", total - missing));
    else
        ctl_print_text(TEXT_PUSHED, {"done", wf_number(total - missing)},
                       {"total", wf_number(total)});
    return missing ? CTL_NO : CTL_OK;
}

static int push_all(struct ctl *ctl, struct wf_error *error)
{
    json_auto_t *rows = json_array(), *targets = json_object();
    json_int_t total = 0;
    if (portals_collect(ctl, rows, error))
        return -1;
    FOR_EACH_IN (row, rows) {
        const char *portal = wf_text_in(row, "id");
        json_int_t from = wf_number_in(row, "undelivered_from");
        if (!from)
            continue;
        const json_t *endpoint = add_endpoint(ctl, row, error);
        if (!endpoint)
            return -1;
        if (!is_failing(row, endpoint))
            continue;
        if (push_from(ctl, portal, from, error))
            return -1;
        ctl_record(ctl, "ops", ctl_fill(TEXT_RECORD_PORTAL_PUSH, {"portal", portal}), NULL, NULL);
        (void)json_object_set(targets, portal, json_object_get(row, "outcomes"));
        total += wf_number_in(row, "outcomes") - from + 1;
    }
    return follow_pushes(ctl, targets, total, error);
}

static int push(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    const char *from = ctl_value(ctl, "--from");
    char *end = NULL;
    long long number = from ? strtoll(from, &end, 10) : 0;
    if (number < 1 || *end)
        return ctl_usage(ctl);
    if (push_from(ctl, portal, number, error) < 0)
        return -1;
    return ctl_done(
        ctl,
        "The outcomes are being sent again, in order. Follow them with `endorsectl portals show`.");
}

/* Confirms the ID prefix of a new portal. If it has none and another portal is active, advises one. With --json the
 * advice goes to standard error, since scripts expect nothing but the keys. */
static int advise_on_prefix(struct ctl *ctl, const char *portal, const char *prefix,
                            struct wf_error *error)
{
    json_auto_t *rows = json_array();
    bool has_other = false;
    if (prefix[0] && !ctl->json)
        ctl_print_text(TEXT_PREFIX_SET, {"prefix", prefix});
    if (!prefix[0] && portals_collect(ctl, rows, error))
        return -1;
    FOR_EACH_IN (row, rows) {
        has_other |= !wf_flag_in(row, "revoked") && strcmp(wf_text_in(row, "id"), portal) != 0;
    }
    if (has_other)
        (void)fprintf(ctl->json ? stderr : stdout, "%s\n",
                      ctl_fill(TEXT_PREFIX_ADVISED, {"portal", portal}));
    return 0;
}

static int put_new(struct ctl *ctl, const char *portal, const struct changes *asked,
                   const char *public_key, struct wf_error *error)
{
    g_autofree char *associations = g_strdup(asked->associations);
    g_autofree char *types = g_strdup(asked->types ? asked->types : "");
    const char *association_parts[LIST_MAX], *type_parts[LIST_MAX];
    struct fresh_keys keys;
    json_auto_t *row = NULL;
    Endorse__V1__PortalPut put = ENDORSE__V1__PORTAL_PUT__INIT;
    make_keys(portal, public_key, &keys);
    put.n_associations = split(associations, association_parts);
    put.associations = association_parts;
    put.n_allowed_types = split(types, type_parts);
    put.allowed_types = type_parts;
    put.curve_public_key = keys.public_key;
    put.token_sha256 =
        (ProtobufCBinaryData){.data = keys.token_hash, .len = sizeof keys.token_hash};
    put.webhook_url = asked->webhook ? asked->webhook : "";
    put.id_prefix = strcmp(asked->prefix, "none") == 0 ? "" : asked->prefix;
    if (check_contact(ctl, asked, error) ||
        send_to_portal(ctl, WF_MESSAGE_PORTAL_PUT, portal, &put.base, error) ||
        find_webhook_secret(ctl, portal, keys.webhook_secret, &row, error) ||
        keep_secret_key(ctl, portal, &keys, error))
        return -1;
    int code = show_keys(ctl, portal, &keys);
    if (make_changes(ctl, portal, &(struct changes){.contact = asked->contact}, error))
        return -1;
    return advise_on_prefix(ctl, portal, put.id_prefix, error) ? -1 : code;
}

/* Adds a portal, or changes one that is active. A new one needs --associations, and an active one needs any option
 * to change. */
static int add(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    const char *public_key = ctl_value(ctl, "--public-key");
    struct changes changes = take_changes(ctl);
    json_auto_t *row = NULL;
    if (portals_find(ctl, portal, &row, error) < 0)
        return -1;
    /* A revoked portal starts over with new keys, and keeps its prefix. */
    bool is_active = row && !wf_flag_in(row, "revoked");
    if (!(changes.associations || (is_active && (changes.types || changes.webhook ||
                                                 changes.prefix || changes.contact || public_key))))
        return ctl_usage(ctl);
    if (!is_active && !changes.prefix)
        changes.prefix = wf_text_in(row, "id_prefix");
    if (!is_active)
        return put_new(ctl, portal, &changes, public_key, error);
    if (public_key) /* replacing the keys would lock out the running portal */
        return wf_fail(error, WF_CONFIG,
                       "Portal %s already exists. To change its key, run `endorsectl portals "
                       "rotate %s --public-key Z85`.",
                       portal, portal);
    return change(ctl, portal, &changes, error);
}

static int rotate(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    struct fresh_keys keys;
    json_auto_t *row = NULL;
    Endorse__V1__PortalRotate change = ENDORSE__V1__PORTAL_ROTATE__INIT;
    const char *public_key = ctl_value(ctl, "--public-key");
    make_keys(portal, public_key, &keys);
    change.curve_public_key = keys.public_key;
    change.token_sha256 =
        (ProtobufCBinaryData){.data = keys.token_hash, .len = sizeof keys.token_hash};
    if (send_to_portal(ctl, WF_MESSAGE_PORTAL_ROTATE, portal, &change.base, error) ||
        find_webhook_secret(ctl, portal, keys.webhook_secret, &row, error) ||
        keep_secret_key(ctl, portal, &keys, error) < 0)
        return -1;
    if (!ctl->json)
        (void)puts("The old key and token stay valid until the next rotation.");
    return show_keys(ctl, portal, &keys);
}

static int revoke_portal(struct ctl *ctl, const char *portal, struct wf_error *error)
{
    Endorse__V1__PortalRevoke change = ENDORSE__V1__PORTAL_REVOKE__INIT;
    const char *reason = ctl_value(ctl, "--reason");
    if (!reason)
        return ctl_usage(ctl);
    change.reason = reason;
    if (send_to_portal(ctl, WF_MESSAGE_PORTAL_REVOKE, portal, &change.base, error) < 0)
        return -1;
    ctl_record(ctl, "ops", ctl_fill(TEXT_RECORD_PORTAL_REVOKE, {"portal", portal}), NULL, reason);
    return ctl_done(
        ctl, ctl_format("Portal %s can no longer publish events or receive webhooks.", portal));
}

/* Runs `step` on the portal that the command names.  Without `logged`, nothing is entered in the Record here. */
static int on_portal(struct ctl *ctl,
                     int (*step)(struct ctl *ctl, const char *portal, struct wf_error *error),
                     const char *logged, struct wf_error *error)
{
    if (!wf_id_is_valid(ctl->words[0]))
        return ctl_usage(ctl);
    int code = ctl_installation_read(ctl, error) ? -1 : step(ctl, ctl->words[0], error);
    if (code == CTL_OK && logged)
        ctl_record(ctl, "ops", ctl_fill(logged, {"portal", ctl->words[0]}), NULL, NULL);
    return code;
}

int ctl_portals_show(struct ctl *ctl, struct wf_error *error)
{
    return on_portal(ctl, portals_show, NULL, error);
}

int ctl_portals_add(struct ctl *ctl, struct wf_error *error)
{
    return on_portal(ctl, add, TEXT_RECORD_PORTAL_ADD, error);
}

int ctl_portals_set(struct ctl *ctl, struct wf_error *error)
{
    return on_portal(ctl, set, TEXT_RECORD_PORTAL_SET, error);
}

int ctl_portals_rotate(struct ctl *ctl, struct wf_error *error)
{
    return on_portal(ctl, rotate, TEXT_RECORD_PORTAL_ROTATE, error);
}

int ctl_portals_revoke(struct ctl *ctl, struct wf_error *error)
{
    return on_portal(ctl, revoke_portal, NULL, error);
}

int ctl_portals_push(struct ctl *ctl, struct wf_error *error)
{
    bool is_all = ctl_flag(ctl, "--all");
    /* The command takes either --all alone, or a portal with --from. */
    if (is_all == ctl_flag(ctl, "--from") || is_all == (ctl->word_count > 0))
        return ctl_usage(ctl);
    return is_all ? push_all(ctl, error) : on_portal(ctl, push, TEXT_RECORD_PORTAL_PUSH, error);
}
