/* endorsectl staff: the first person of the workspace, and the way in when no email leaves. */
#include "ctl_installation.h"
#include "ctl_record.h"
#include "ctl_rows.h"

#include "wf_account.h"
#include "wf_link.h"
#include "wf_validate.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <sodium.h>

#include "staff_texts.def"

struct member {
    uint8_t link_key[32];
    char id[STAFF_ACCOUNT_LENGTH + 1];
    const char *address, *about;
};

static int find_member(struct ctl *ctl, const char *email, struct member *member,
                       struct wf_error *error)
{
    if (ctl_installation_read(ctl, error) ||
        ctl_signing_key(ctl, "staff-link-key", member->link_key, error))
        return -1;
    wf_account_id(member->link_key, email, member->id);
    member->address = ctl_address(WF_INTAKE, "account", member->id);
    member->about = ctl_format("account/%s", member->id);
    return wf_email_is_valid(email) ? 0 : wf_fail(error, WF_INVALID, "%s", TEXT_STAFF_BAD_EMAIL);
}

/* Appends all roles, or those of one account, association, or kind; each filter may be NULL. */
static int read_team(struct ctl *ctl, const char *account, const char *association,
                     const char *role, json_t *team, struct wf_error *error)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    question.association = (char *)(association ? association : STAFF_OPS);
    for (int from = 0;; from += STAFF_NAMES_MOST) {
        struct ctl_answer answer = {0};
        question.json = (char *)ctl_format("{\"roles\":%u,\"everywhere\":%s,\"from\":%d}",
                                           role ? wf_role_of(role) : STAFF_ANY_ROLE,
                                           association ? "false" : "true", from);
        if (ctl_ask(ctl, WF_MESSAGE_TEAM_ASKED, "intake", 0, NULL, &question.base, &answer, error))
            return -1;
        if (!answer.ok)
            return wf_fail(error, WF_INVALID, "%s", answer.text);
        json_auto_t *rows =
            json_loadb((const char *)answer.payload.data, answer.payload.length, 0, NULL);
        for (size_t i = 0; i < json_array_size(rows); i++) {
            json_t *row = json_array_get(rows, i);
            ctl_set_text(row, "role", wf_role_code((uint32_t)ctl_number(row, "role")));
            if (!account || strcmp(account, ctl_text(row, "account")) == 0)
                json_array_append(team, row);
        }
        if (json_array_size(rows) < STAFF_NAMES_MOST)
            return 0;
    }
}

static int print_link(const struct ctl *ctl, const struct member *member)
{
    char token[WF_LINK_TEXT];
    uint8_t random[4];
    randombytes_buf(random, sizeof random);
    struct wf_link link = {.request = wf_account_link_end(ctl_wall_clock()),
                           .generation = wf_account_link_number(random, true)};
    strcpy(link.id, member->id);
    wf_link_make(member->link_key, &link, token);
    const char *url = ctl_format("%s/staff/enter/%s", ctl_installation_text(ctl, "staff"), token);
    if (ctl->json)
        ctl_json_new(json_pack("{s:s, s:s}", "account", member->id, "link", url));
    else
        (void)puts(url);
    return CTL_OK;
}

static char *option_or(int *argc, char **argv, const char *name, const char *otherwise)
{
    const char *value = ctl_option(argc, argv, name, true);
    return (char *)(value ? value : otherwise);
}

int ctl_staff_add(struct ctl *ctl, int argc, char **argv)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct wf_error error = {0};
    struct member member = {0};
    const char *reason = ctl_option(&argc, argv, "--reason", true);
    act.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_GRANT;
    act.role = wf_role_of(option_or(&argc, argv, "--role", ""));
    act.association = option_or(&argc, argv, "--association", STAFF_OPS);
    act.name = option_or(&argc, argv, "--name", "");
    act.person = option_or(&argc, argv, "--person", "");
    act.is_quiet = ctl_option(&argc, argv, "--no-email", false) != NULL;
    if (argc != 1)
        return ctl_usage(ctl);
    if (!act.role)
        return ctl_refuse(CTL_USAGE, TEXT_STAFF_BAD_ROLE);
    act.email = argv[0];
    if (find_member(ctl, act.email, &member, &error) ||
        ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, member.address, &act.base, &error))
        return ctl_complain(&error);
    ctl_record(ctl, act.association, ctl_fill(TEXT_DEED_GRANTED, {"role", wf_role_code(act.role)}),
               member.about, reason);
    if (!ctl->json)
        ctl_line(0, TEXT_STAFF_ADDED);
    return print_link(ctl, &member);
}

int ctl_staff_list(struct ctl *ctl, int argc, char **argv)
{
    static const char *const columns[] = {"name", "NAME",        "email",       "EMAIL", "role",
                                          "ROLE", "association", "ASSOCIATION", NULL};
    struct wf_error error = {0};
    json_auto_t *team = json_array();
    const char *association = ctl_option(&argc, argv, "--association", true);
    if (argc)
        return ctl_usage(ctl);
    if (read_team(ctl, NULL, association, NULL, team, &error))
        return ctl_complain(&error);
    ctl_sort(team, "since");
    ctl_table(ctl, team, TEXT_STAFF_NO_ONE, columns);
    return CTL_OK;
}

int ctl_staff_link(struct ctl *ctl, int argc, char **argv)
{
    struct wf_error error = {0};
    struct member member = {0};
    json_auto_t *roles = json_array();
    const char *reason = ctl_option(&argc, argv, "--reason", true);
    if (argc != 1)
        return ctl_usage(ctl);
    if (find_member(ctl, argv[0], &member, &error) ||
        read_team(ctl, member.id, NULL, NULL, roles, &error))
        return ctl_complain(&error);
    if (!json_array_size(roles))
        return ctl_refuse(CTL_NO, TEXT_STAFF_UNKNOWN);
    for (size_t i = 0; i < json_array_size(roles); i++)
        ctl_record(ctl, ctl_text(json_array_get(roles, i), "association"), TEXT_DEED_LINK,
                   member.about, reason);
    return print_link(ctl, &member);
}

int ctl_staff_end(struct ctl *ctl, int argc, char **argv)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct wf_error error = {0};
    struct member member = {0};
    json_auto_t *roles = json_array();
    const char *reason = ctl_option(&argc, argv, "--reason", true);
    const char *association = ctl_option(&argc, argv, "--association", true);
    const char *role = ctl_option(&argc, argv, "--role", true);
    if (argc != 1 || !reason)
        return ctl_usage(ctl);
    if (find_member(ctl, argv[0], &member, &error) ||
        read_team(ctl, member.id, association, role, roles, &error))
        return ctl_complain(&error);
    act.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_END;
    for (size_t i = 0; i < json_array_size(roles); i++) {
        act.association = (char *)ctl_text(json_array_get(roles, i), "association");
        act.role = wf_role_of(ctl_text(json_array_get(roles, i), "role"));
        if (ctl_send(ctl, WF_MESSAGE_ACCOUNT_ACT, member.address, &act.base, &error))
            return ctl_complain(&error);
        ctl_record(ctl, act.association,
                   ctl_fill(TEXT_DEED_ENDED, {"role", wf_role_code(act.role)}), member.about,
                   reason);
    }
    return json_array_size(roles) ? ctl_done(ctl, TEXT_STAFF_ENDED)
                                  : ctl_refuse(CTL_NO, TEXT_STAFF_UNKNOWN);
}
