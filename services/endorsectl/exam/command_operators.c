/* endorsectl operators: who may act on exams. Each has a signing key, whose public half and roles
 * intake keeps. */
#include "command_exam.h"
#include "ctl_installation.h"
#include "ctl_operator.h"

#include "wf_operator_seal.h"

#include "endorse/v1/exam.pb-c.h"

#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { ROLES = 4 };
/* The index is the number of the role in Endorse__V1__OperatorRole. */
static const char *const role_names[ROLES + 1] = {"", "coordinator", "redactor", "auditor",
                                                  "operations"};

static int read_roles(const char *list, Endorse__V1__OperatorPut *put, struct wf_error *error)
{
    char text[120];
    char *rest = NULL;
    (void)snprintf(text, sizeof text, "%s", list);
    for (char *name = strtok_r(text, ",", &rest); name; name = strtok_r(NULL, ",", &rest)) {
        int role = 1;
        while (role <= ROLES && strcmp(role_names[role], name) != 0)
            role++;
        if (role > ROLES)
            return wf_fail(error, WF_CONFIG,
                           "There is no role \"%s\". The roles are coordinator, redactor, auditor, "
                           "and operations.",
                           name);
        for (size_t i = 0; i < put->n_roles; i++) {
            if ((int)put->roles[i] == role)
                return wf_fail(error, WF_CONFIG, "Give the role \"%s\" only once.", name);
        }
        put->roles[put->n_roles++] = (Endorse__V1__OperatorRole)role;
    }
    return 0;
}

/* Called before the operator is added, so that no one is registered with a key that was not saved. */
static int write_key(const char *path, const uint8_t *secret, struct wf_error *error)
{
    char hex[2 * WF_OPERATOR_SECRET + 1];
    int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (file < 0)
        return wf_fail(error, WF_CONFIG,
                       "Cannot create %s. It already exists, or you do not have permission.", path);
    (void)sodium_bin2hex(hex, sizeof hex, secret, WF_OPERATOR_SECRET);
    int written = dprintf(file, "secret %s\n", hex);
    sodium_memzero(hex, sizeof hex);
    (void)close(file);
    return written > 0 ? 0 : wf_fail(error, WF_AGAIN, "Cannot write %s.", path);
}

/* Operators can make their own key, so that the person who adds them never sees it. */
int ctl_operators_key(struct ctl *ctl, struct wf_error *error)
{
    uint8_t public_key[WF_OPERATOR_PUBLIC], secret_key[WF_OPERATOR_SECRET];
    char hex[2 * WF_OPERATOR_PUBLIC + 1];
    wf_operator_keys(public_key, secret_key);
    int result = write_key(ctl->words[0], secret_key, error);
    sodium_memzero(secret_key, sizeof secret_key);
    (void)sodium_bin2hex(hex, sizeof hex, public_key, sizeof public_key);
    if (result == 0)
        (void)printf(ctl->json ? "{\"public\":\"%s\"}\n" : "%s\n", hex);
    return result;
}

static int read_public(const char *hex, uint8_t public_key[static WF_OPERATOR_PUBLIC],
                       struct wf_error *error)
{
    size_t length = 0;
    if (sodium_hex2bin(public_key, WF_OPERATOR_PUBLIC, hex, strlen(hex), NULL, &length, NULL) ||
        length != WF_OPERATOR_PUBLIC)
        return wf_fail(error, WF_CONFIG,
                       "After --public, give the 64 digits that `operators key FILE` printed.");
    return 0;
}

/* Sends the new operator to intake. With --first, the act is not signed and `who` is not read. */
static int send_put(struct ctl *ctl, const char *id, bool is_first, const struct ctl_operator *who,
                    Endorse__V1__OperatorPut *put, struct wf_error *error)
{
    const char *to = ctl_address(WF_INTAKE, "operator", id);
    return is_first ? ctl_send(ctl, WF_MESSAGE_OPERATOR_PUT, to, &put->base, error)
                    : ctl_operator_act(ctl, who, WF_MESSAGE_OPERATOR_PUT, to, &put->base, error);
}

static int add(struct ctl *ctl, const char *id, struct wf_error *error)
{
    Endorse__V1__OperatorPut put = ENDORSE__V1__OPERATOR_PUT__INIT;
    Endorse__V1__OperatorRole roles[ROLES];
    uint8_t public_key[WF_OPERATOR_PUBLIC];
    uint8_t secret_key[WF_OPERATOR_SECRET];
    struct ctl_operator who;
    const char *list = ctl_value(ctl, "--role");
    const char *person = ctl_value(ctl, "--person");
    const char *own_public_key = ctl_value(ctl, "--public");
    bool is_first = ctl_flag(ctl, "--first");
    if (!list)
        return ctl_usage(ctl);
    put.roles = roles;
    if (read_roles(list, &put, error) < 0 ||
        (!is_first && ctl_operator_option(ctl, &who, error) < 0))
        return -1;
    wf_operator_keys(public_key, secret_key);
    if (own_public_key && read_public(own_public_key, public_key, error) < 0)
        return -1;
    put.public_key = (ProtobufCBinaryData){.data = public_key, .len = sizeof public_key};
    put.person_id = person ? person : "";
    const char *path = ctl_format("%s/secrets/operator-%s.key", ctl->state_dir, id);
    int result = own_public_key ? 0 : write_key(path, secret_key, error);
    sodium_memzero(secret_key, sizeof secret_key);
    if (result == 0 && send_put(ctl, id, is_first, &who, &put, error) < 0) {
        if (!own_public_key)
            (void)unlink(path);
        result = -1;
    }
    if (result)
        return -1;
    return ctl_done(
        ctl, own_public_key
                 ? ctl_format("Operator %s is added with their own key.", id)
                 : ctl_format("Operator %s is added. Give them the key %s, then delete it here.",
                              id, path));
}

static int revoke_operator(struct ctl *ctl, const char *id, struct wf_error *error)
{
    Endorse__V1__OperatorRevoke message = ENDORSE__V1__OPERATOR_REVOKE__INIT;
    struct ctl_operator who;
    const char *reason = ctl_value(ctl, "--reason");
    if (!reason)
        return ctl_usage(ctl);
    message.reason = reason;
    const char *to = ctl_address(WF_INTAKE, "operator", id);
    if (ctl_operator_option(ctl, &who, error) < 0 ||
        ctl_operator_act(ctl, &who, WF_MESSAGE_OPERATOR_REVOKE, to, &message.base, error) < 0)
        return -1;
    return ctl_done(ctl, ctl_format("Operator %s no longer has access.", id));
}

static void add_rows(json_t *rows, const void *answer)
{
    const Endorse__V1__OperatorPage *page = answer;
    for (size_t i = 0; i < page->n_operators; i++) {
        const Endorse__V1__OperatorRow *row = page->operators[i];
        char roles[120] = "";
        for (size_t k = 0; k < row->n_roles; k++) {
            size_t used = strlen(roles);
            const char *name = (int)row->roles[k] <= ROLES ? role_names[row->roles[k]] : "?";
            (void)snprintf(roles + used, sizeof roles - used, "%s%s", used ? "," : "", name);
        }
        wf_append(rows, json_pack("{s:s,s:s,s:s,s:b}", "id", row->id, "roles", roles, "person",
                                  row->person_id, "revoked", (int)row->revoked));
    }
}

static const char *access_text(const char *access)
{
    static const char *const texts[][2] = {{"unconfirmed", "no: new address not confirmed"},
                                           {"erased", "no: person erased"},
                                           {"reads", "no: exam reader"}};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (strcmp(access, texts[i][0]) == 0)
            return texts[i][1];
    }
    return "yes";
}

/* Adds "access" to the row of each operator whom the desk knows: whether they can check papers. */
static int add_access(struct ctl *ctl, json_t *rows, struct wf_error *error)
{
    json_auto_t *people = ctl_desk_people(ctl, "", error);
    FOR_EACH_IN (one, people) {
        const char *access = wf_text_in(one, "access");
        FOR_EACH_IN (row, rows) {
            if (strcmp(wf_text_in(row, "id"), wf_text_in(one, "operator")) == 0)
                wf_put_text(row, "access", ctl->json ? access : access_text(access));
        }
    }
    return people ? 0 : -1;
}

int ctl_operators_list(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"id",     "operator",      "roles",   "roles",
                                          "person", "person",        "revoked", "revoked",
                                          "access", "checks papers", NULL};
    Endorse__V1__OperatorList question = ENDORSE__V1__OPERATOR_LIST__INIT;
    json_auto_t *rows = json_array();
    if (ctl_query_each(ctl, WF_MESSAGE_OPERATOR_LIST, WF_INTAKE, &question.base,
                       &endorse__v1__operator_page__descriptor, add_rows, rows, error) ||
        add_access(ctl, rows, error))
        return -1;
    ctl_table(ctl, rows,
              "There are no operators yet. Add one with `endorsectl operators add ID --role "
              "coordinator --first`.",
              columns);
    return CTL_OK;
}

static int on_operator(struct ctl *ctl,
                       int (*act)(struct ctl *ctl, const char *id, struct wf_error *error),
                       struct wf_error *error)
{
    if (!wf_id_is_valid(ctl->words[0]) || strlen(ctl->words[0]) > WF_OPERATOR_ID_MAX)
        return ctl_usage(ctl);
    return ctl_installation_read(ctl, error) ? -1 : act(ctl, ctl->words[0], error);
}

int ctl_operators_add(struct ctl *ctl, struct wf_error *error)
{
    return on_operator(ctl, add, error);
}

int ctl_operators_revoke(struct ctl *ctl, struct wf_error *error)
{
    return on_operator(ctl, revoke_operator, error);
}
