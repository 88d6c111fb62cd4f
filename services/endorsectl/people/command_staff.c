/* endorsectl staff: adds the workspace's first account, gives a sign-in link when email does not work, and makes the
 * changes that no colleague can.  An account's ID is derived from its email address (find_member), and each change
 * is an AccountAct to intake and an entry in the Record.  A role has a scope, which is one association or "ops".  To
 * "tie" a person's record to an account says that it is the staff member's own, which keeps them off their own case. */
#include "ctl_drop.h"
#include "ctl_installation.h"
#include "ctl_record.h"
#include "ctl_rows.h"

#include "wf_account.h"
#include "wf_link.h"
#include "wf_restored.h"
#include "wf_slice.h"
#include "wf_validate.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <sodium.h>
#include <unistd.h>

#include "ctl_staff_texts.def"

#define KIND(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name

struct member {
    uint8_t link_key[32];
    char id[STAFF_ACCOUNT_LENGTH + 1];
    const char *email, *address, *about;
};

static int find_member(struct ctl *ctl, const char *typed, struct member *member,
                       struct wf_error *error)
{
    struct wf_typed address = wf_typed_address(typed, NULL);
    const char *email = address.text;
    if (ctl_installation_read(ctl, error) ||
        ctl_signing_key(ctl, "staff-link-key", member->link_key, error))
        return -1;
    if (address.verdict == WF_TYPED_PROBLEM)
        return wf_fail(error, WF_INVALID, "%s", TEXT_STAFF_BAD_EMAIL);
    wf_account_id(member->link_key, email, member->id);
    const json_t *account =
        ctl_view(ctl, WF_MESSAGE_ACCOUNT_ASKED, ctl_address(WF_INTAKE, "account", member->id),
                 STAFF_OPS, 0, json_pack("{s:s}", "email", email), error);
    if (wf_text_in(account, "storedAs")[0])
        (void)g_strlcpy(member->id, wf_text_in(account, "storedAs"), sizeof member->id);
    member->email = ctl_format("%s", email);
    member->address = ctl_address(WF_INTAKE, "account", member->id);
    member->about = ctl_format("account/%s", member->id);
    /* A damaged account refuses the question.  The command's own request then says how to mend it. */
    return account || error->code == WF_INVALID ? 0 : -1;
}

struct team_request {
    struct ctl *ctl;
    const char *association;
    struct wf_error *error;
};

static json_t *ask(void *context, enum wf_message message, const char *to, json_t *arguments)
{
    const struct team_request *team_request = context;
    return ctl_view(team_request->ctl, message, to, team_request->association, 0, arguments,
                    team_request->error);
}

/* Appends the roles of these kinds: all, or those of one account or association; each filter may be NULL. */
static int read_team(struct ctl *ctl, const char *account, const char *association, uint32_t roles,
                     json_t *team, struct wf_error *error)
{
    struct team_request team_request = {ctl, association ? association : STAFF_OPS, error};
    json_auto_t *list = wf_slices_ask(ask, &team_request, WF_MESSAGE_TEAM_ASKED, "intake",
                                      json_pack("{s:i s:b s:s*}", "roles", (int)roles, "everywhere",
                                                !association, "needs", account));
    const json_t *rows = json_object_get(list, "rows");
    FOR_EACH_IN (row, rows) {
        wf_put_text(row, "role", wf_role_code((uint32_t)wf_number_in(row, "role")));
        if (!account || strcmp(account, wf_text_in(row, "account")) == 0)
            json_array_append(team, row);
    }
    return list ? 0 : -1;
}

static int print_link(const struct ctl *ctl, const struct member *member)
{
    char token[WF_LINK_TEXT];
    uint8_t random[4];
    randombytes_buf(random, sizeof random);
    struct wf_link link = {.request = wf_account_link_end(ctl_wall_clock()),
                           .generation = wf_account_link_number(random, /* is_printed */ true)};
    strcpy(link.id, member->id);
    g_autofree char *restored = NULL;
    const char *file = ctl_format("%s/restored-ms", ctl->state_dir);
    if (!g_file_get_contents(file, &restored, NULL, NULL) && g_file_test(file, G_FILE_TEST_EXISTS))
        return ctl_refuse(CTL_NO, ctl_format("Cannot read %s, which a link needs.", file));
    wf_restored_link_make(restored ? g_ascii_strtoll(restored, NULL, 10) : 0, member->link_key,
                          &link, token);
    const char *url = ctl_format("%s/staff/enter/%s", ctl_installation_text(ctl, "staff"), token);
    if (ctl->json)
        ctl_json_new(json_pack("{s:s, s:s}", "account", member->id, "link", url));
    else
        (void)puts(url);
    return CTL_OK;
}

/* ---- own records ---- */

/* Adds the rows by person ID. Where several scopes have the same person, a row with "isHere" wins. */
static void add_records(json_t *records, const json_t *rows)
{
    FOR_EACH_IN (row, rows) {
        if (wf_flag_in(row, "isHere") || !json_object_get(records, wf_text_in(row, "id")))
            (void)json_object_set(records, wf_text_in(row, "id"), row);
    }
}

/* Fills `roles` with the member's roles, and `records`, by person ID, with the records that may be the member's own
 * in the scope of each role. */
static int read_records(struct ctl *ctl, const struct member *member, json_t *roles,
                        json_t *records, struct wf_error *error)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    question.json = "{\"view\":\"records\"}";
    if (read_team(ctl, member->id, NULL, STAFF_ANY_ROLE, roles, error))
        return -1;
    for (size_t i = 0; i < json_array_size(roles); i++) {
        question.association = wf_text_in(json_array_get(roles, i), "association");
        json_auto_t *view = ctl_ask_json(ctl, WF_MESSAGE_ACCOUNT_ASKED, member->address, 0, NULL,
                                         &question.base, error);
        if (!view)
            return -1;
        add_records(records, json_object_get(view, "records"));
    }
    return json_array_size(roles) ? 0 : wf_fail(error, WF_INVALID, "%s", TEXT_STAFF_UNKNOWN);
}

/* Warns on standard error of records with the member's name, and if the record `person` is in the scope of none of
 * their roles. It prints nothing with --json, or if the records cannot be read. */
static void warn_of_records(struct ctl *ctl, const struct member *member, const char *person)
{
    json_auto_t *roles = json_array();
    json_auto_t *records = json_object();
    const char *id = NULL;
    const json_t *record = NULL;
    struct wf_error error = {0};
    if (ctl->json || read_records(ctl, member, roles, records, &error))
        return;
    json_object_foreach(records, id, record)
    {
        if (strcmp(wf_text_in(record, "how"), "namesake") == 0)
            ctl_prose(stderr, 0, ctl_fill(TEXT_STAFF_NAMESAKE, {"id", id}));
        else if (strcmp(id, person) == 0 && !wf_flag_in(record, "isHere"))
            ctl_prose(stderr, 0, ctl_fill(TEXT_STAFF_NOT_HERE, {"id", id}));
    }
}

static int send_tie(struct ctl *ctl, const struct member *member, Endorse__V1__AccountActKind kind,
                    const char *person, struct wf_error *error)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = kind;
    act.person = person;
    return ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, member->address, &act.base, error);
}

/* Writes one entry to the Record of each association at which the member has one of these roles. */
static void record_at_each(struct ctl *ctl, const json_t *roles, const char *what,
                           const struct member *member, const json_t *people, const char *reason)
{
    g_autoptr(GHashTable) scopes = g_hash_table_new(g_str_hash, g_str_equal);
    for (size_t i = 0; i < json_array_size(roles); i++) {
        const char *scope = wf_text_in(json_array_get(roles, i), "association");
        if (g_hash_table_add(scopes, (char *)scope))
            ctl_record_group(ctl, scope, what, member->about, people, reason);
    }
    if (!json_array_size(roles))
        ctl_record(ctl, STAFF_OPS, what, member->about, reason);
}

static int change_tie(struct ctl *ctl, bool ties, struct wf_error *error)
{
    struct member member = {0};
    json_auto_t *roles = json_array();
    const char *reason = ctl_value(ctl, "--reason");
    const char *person = ctl_value(ctl, "--person");
    if (!person || (!ties && !reason))
        return ctl_usage(ctl);
    if (!wf_id_is_valid(person))
        return ctl_refuse(CTL_USAGE, TEXT_STAFF_BAD_PERSON);
    if (find_member(ctl, ctl->words[0], &member, error) ||
        read_team(ctl, member.id, NULL, STAFF_ANY_ROLE, roles, error))
        return -1;
    if (!json_array_size(roles))
        return ctl_refuse(CTL_NO, TEXT_STAFF_UNKNOWN);
    if (send_tie(ctl, &member, ties ? KIND(TIE) : KIND(UNTIE), person, error))
        return -1;
    json_auto_t *people = json_pack("[s]", person);
    record_at_each(ctl, roles,
                   ctl_fill(ties ? TEXT_RECORD_TIED : TEXT_RECORD_UNTIED, {"number", person}),
                   &member, people, reason);
    warn_of_records(ctl, &member, ties ? person : "");
    return ctl_done(ctl, ties ? TEXT_STAFF_TIED : TEXT_STAFF_UNTIED);
}

int ctl_staff_tie(struct ctl *ctl, struct wf_error *error)
{
    return change_tie(ctl, true, error);
}

int ctl_staff_untie(struct ctl *ctl, struct wf_error *error)
{
    return change_tie(ctl, false, error);
}

int ctl_staff_records(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"id", "PERSON", "text", "WHOSE", NULL};
    static const struct wf_value ways[] = {{"tied", TEXT_STAFF_HOW_TIED},
                                           {"address", TEXT_STAFF_HOW_ADDRESS},
                                           {"namesake", TEXT_STAFF_HOW_NAMESAKE},
                                           {"denied", TEXT_STAFF_HOW_DENIED},
                                           {"untied", TEXT_STAFF_HOW_UNTIED}};
    struct member member = {0};
    json_auto_t *roles = json_array();
    json_auto_t *records = json_object();
    json_auto_t *rows = json_array();
    const char *id = NULL;
    const json_t *record = NULL;
    if (find_member(ctl, ctl->words[0], &member, error) ||
        read_records(ctl, &member, roles, records, error))
        return -1;
    json_object_foreach(records, id, record)
    {
        for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
            if (strcmp(ways[i].name, wf_text_in(record, "how")) == 0)
                wf_append(rows, json_pack("{s:s, s:s, s:s}", "id", id, "how", ways[i].name, "text",
                                          ways[i].value));
        }
    }
    ctl_table(ctl, rows, TEXT_STAFF_NO_RECORDS, columns);
    return CTL_OK;
}

/* ---- roles ---- */

/* Asks at the terminal for the ID of the member's own record. Without a terminal it does not ask,
 * so that a script never blocks. */
static char *ask_for_record(const struct ctl *ctl, const char *email)
{
    char line[2 * WF_ID_MAX];
    if (ctl->json)
        return (char *)"";
    if (!isatty(STDIN_FILENO) || !isatty(STDERR_FILENO)) {
        ctl_prose(stderr, 0, ctl_fill(TEXT_STAFF_IF_RECORD, {"email", email}));
        return (char *)"";
    }
    (void)fprintf(stderr, "%s ", TEXT_STAFF_ASK_RECORD);
    return (char *)ctl_format("%s", fgets(line, sizeof line, stdin) ? g_strstrip(line) : "");
}

int ctl_staff_add(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct member member = {0};
    const char *reason = ctl_value(ctl, "--reason");
    act.kind = KIND(GRANT);
    act.role = wf_role_of(ctl_value_or(ctl, "--role", ""));
    act.association = ctl_value_or(ctl, "--association", STAFF_OPS);
    act.name = ctl_value_or(ctl, "--name", "");
    act.person = ctl_value_or(ctl, "--person", "");
    act.is_quiet = ctl_flag(ctl, "--no-email");
    if (!act.role)
        return ctl_refuse(CTL_USAGE, TEXT_STAFF_BAD_ROLE);
    bool is_sure = ctl_flag(ctl, "--yes");
    if (find_member(ctl, ctl->words[0], &member, error) ||
        ctl_typed(wf_typed_address(member.email, NULL), is_sure, error) ||
        (act.name[0] && ctl_typed(wf_typed_name(act.name, NULL), is_sure, error)))
        return -1;
    act.email = member.email;
    if (!act.person[0] && act.role != STAFF_OPERATIONS)
        act.person = ask_for_record(ctl, act.email);
    if (act.person[0] && !wf_id_is_valid(act.person))
        return ctl_refuse(CTL_USAGE, TEXT_STAFF_BAD_PERSON);
    /* The role may be there already, and then only the second act ties the record. */
    if (ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, member.address, &act.base, error) ||
        (act.person[0] && send_tie(ctl, &member, KIND(TIE), act.person, error)))
        return -1;
    warn_of_records(ctl, &member, act.person);
    ctl_record(ctl, act.association,
               ctl_fill(TEXT_RECORD_GRANTED, {"role", wf_role_code(act.role)}), member.about,
               reason);
    if (!ctl->json)
        ctl_line(0, TEXT_STAFF_ADDED);
    return print_link(ctl, &member);
}

int ctl_staff_list(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"name", "NAME",        "email",       "EMAIL", "role",
                                          "ROLE", "association", "ASSOCIATION", NULL};
    json_auto_t *team = json_array();
    const char *association = ctl_value(ctl, "--association");
    if (read_team(ctl, NULL, association, STAFF_ANY_ROLE, team, error))
        return -1;
    ctl_sort(team, "since");
    ctl_table(ctl, team, TEXT_STAFF_NO_ONE, columns);
    return CTL_OK;
}

int ctl_staff_link(struct ctl *ctl, struct wf_error *error)
{
    struct member member = {0};
    json_auto_t *roles = json_array();
    const char *reason = ctl_value(ctl, "--reason");
    if (find_member(ctl, ctl->words[0], &member, error) ||
        read_team(ctl, member.id, NULL, STAFF_ANY_ROLE, roles, error))
        return -1;
    if (!json_array_size(roles))
        return ctl_refuse(CTL_NO, TEXT_STAFF_UNKNOWN);
    record_at_each(ctl, roles, TEXT_RECORD_LINK, &member, NULL, reason);
    return print_link(ctl, &member);
}

int ctl_staff_end(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct member member = {0};
    json_auto_t *roles = json_array();
    const char *reason = ctl_value(ctl, "--reason");
    const char *association = ctl_value(ctl, "--association");
    const char *role = ctl_value(ctl, "--role");
    if (!reason)
        return ctl_usage(ctl);
    if (find_member(ctl, ctl->words[0], &member, error) ||
        read_team(ctl, member.id, association, role ? wf_role_of(role) : STAFF_ANY_ROLE, roles,
                  error))
        return -1;
    act.kind = KIND(END);
    for (size_t i = 0; i < json_array_size(roles); i++) {
        act.association = wf_text_in(json_array_get(roles, i), "association");
        act.role = wf_role_of(wf_text_in(json_array_get(roles, i), "role"));
        if (ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, member.address, &act.base, error))
            return -1;
        ctl_record(ctl, act.association,
                   ctl_fill(TEXT_RECORD_ENDED, {"role", wf_role_code(act.role)}), member.about,
                   reason);
    }
    return json_array_size(roles) ? ctl_done(ctl, TEXT_STAFF_ENDED)
                                  : ctl_refuse(CTL_NO, TEXT_STAFF_UNKNOWN);
}

/* Refuses to erase someone whom an association still gives as its contact.  Returns the command's code, or 0 to go on. */
static int refuse_contact(struct ctl *ctl, const struct member *member, struct wf_error *error)
{
    json_auto_t *list =
        wf_slices_ask(ask, &(struct team_request){ctl, STAFF_OPS, error}, WF_MESSAGE_TEAM_ASKED,
                      "intake", json_pack("{s:b s:b}", "leftContacts", true, "everywhere", true));
    const json_t *rows = json_object_get(list, "rows");
    FOR_EACH_IN (row, rows) {
        bool is_named = wf_flag_in(row, "isNamed");
        if (strcmp(wf_text_in(row, "account"), member->id) == 0 &&
            (is_named || !ctl_flag(ctl, "--shared-mailbox")))
            return ctl_refuse(CTL_NO,
                              ctl_fill(is_named ? TEXT_STAFF_IS_CONTACT : TEXT_STAFF_IS_MAILBOX,
                                       {"association", wf_text_in(row, "association")}));
    }
    return list ? 0 : -1;
}

int ctl_staff_erase(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct member member = {0};
    json_auto_t *roles = json_array();
    const char *reason = ctl_value(ctl, "--reason");
    bool undoes = ctl_flag(ctl, "--undo");
    if (!reason && !undoes)
        return ctl_usage(ctl);
    if (find_member(ctl, ctl->words[0], &member, error) ||
        read_team(ctl, member.id, NULL, STAFF_ANY_ROLE | STAFF_FORMER, roles, error))
        return -1;
    if (!undoes && wf_text_in(json_array_get(roles, 0), "role")[0])
        return ctl_refuse(CTL_NO, TEXT_STAFF_STILL_WORKS);
    int code = undoes ? 0 : refuse_contact(ctl, &member, error);
    if (code)
        return code;
    act.kind = undoes ? KIND(KEEP) : KIND(ERASE);
    if (ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, member.address, &act.base, error))
        return -1;
    record_at_each(ctl, roles, undoes ? TEXT_RECORD_STAFF_KEPT : TEXT_RECORD_STAFF_ERASED, &member,
                   NULL, reason);
    return ctl_done(ctl, undoes ? TEXT_STAFF_KEPT : TEXT_STAFF_ERASING);
}

int ctl_drop_staff_erasures(struct ctl *ctl, json_t *dropped, struct wf_error *error)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    json_auto_t *former_roles = json_array();
    act.kind = KIND(KEEP);
    if (read_team(ctl, NULL, NULL, STAFF_FORMER, former_roles, error))
        return -1;
    FOR_EACH_IN (former_role, former_roles) {
        const char *id = wf_text_in(former_role, "account"),
                   *association = wf_text_in(former_role, "association");
        if (!wf_number_in(former_role, "eraseAt"))
            continue;
        if (ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, ctl_address(WF_INTAKE, "account", id), &act.base,
                     error))
            return -1;
        ctl_record(ctl, association, TEXT_RECORD_STAFF_KEPT, ctl_format("account/%s", id),
                   TEXT_STAFF_RESTORE_DROPPED);
        wf_append(dropped, json_pack("{s:s s:s s:s}", "kind", "staff account", "id", id,
                                     "association", association));
    }
    return 0;
}
