/* endorsectl backup: services/admin/backup handles the files, and comes back here for its messages to intake. */
#include "ctl_erasures.h"
#include "ctl_installation.h"
#include "wf_staff.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <string.h>

int ctl_backup(struct ctl *ctl)
{
    return ctl_run_shipped(ctl, "backup/main.py");
}

static int tell_portals(struct ctl *ctl, const json_t *order, struct wf_error *error)
{
    const char *portal = NULL;
    const json_t *last_kept = NULL;
    json_object_foreach(json_object_get(order, "last_kept"), portal, last_kept)
    {
        Endorse__V1__Restore restored = ENDORSE__V1__RESTORE__INIT;
        Endorse__V1__PortalSet change = ENDORSE__V1__PORTAL_SET__INIT;
        restored.restored_ms = wf_number_in(order, "restored_ms");
        restored.resend_since_ms = wf_number_in(order, "resend_since_ms");
        restored.last_kept = (uint64_t)json_integer_value(last_kept);
        change.part = ENDORSE__V1__PORTAL_PART__PORTAL_RESTORED;
        change.restored = &restored;
        if (ctl_send(ctl, WF_MESSAGE_PORTAL_SET, ctl_address(WF_INTAKE, "portal", portal),
                     &change.base, error))
            return -1;
    }
    return 0;
}

/* Returns 1 if they were erased now.  Someone who is erased in the backup needs nothing. */
static int erase_again(struct ctl *ctl, const char *id, char *detail, struct wf_error *error)
{
    Endorse__V1__ErasureScheduled erasure = ENDORSE__V1__ERASURE_SCHEDULED__INIT;
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct ctl_answer answer;
    bool is_account = wf_is_staff_account(id);
    erasure.association = detail;
    act.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_ERASE_AGAIN;
    act.until_ms = g_ascii_strtoll(detail, NULL, 10);
    if (ctl_ask(ctl, is_account ? WF_MESSAGE_ACCOUNT_ACT : WF_MESSAGE_ERASURE_REPEATED,
                ctl_address(WF_INTAKE, is_account ? "account" : "person", id), 0, ctl_random_key(),
                is_account ? &act.base : &erasure.base, &answer, error))
        return -1;
    if (!answer.ok && strcmp(answer.reason, "erased") != 0 &&
        strcmp(answer.reason, "person-unknown") != 0)
        return wf_fail(error, WF_INVALID, "Cannot erase %s: %s", id, answer.text);
    return answer.ok;
}

/* Returns how many were erased.  "P-1/MassAIMH" is an erasure at one association; an account has its time there. */
static int repeat_erasures(struct ctl *ctl, const json_t *people, struct wf_error *error)
{
    int erased = 0;
    for (size_t i = 0; i < json_array_size(people); i++) {
        const char *entry = json_string_value(json_array_get(people, i));
        g_auto(GStrv) parts = g_strsplit(entry ? entry : "", "/", 2);
        if (!parts[0] || !wf_id_is_valid(parts[0]))
            return wf_fail(error, WF_INVALID, "Erasure %zu does not name a person.", i + 1);
        int done = erase_again(ctl, parts[0], parts[1] ? parts[1] : (char *)"", error);
        if (done < 0)
            return -1;
        erased += done;
    }
    return erased;
}

int ctl_backup_announce(struct ctl *ctl)
{
    struct wf_error error = {0};
    json_auto_t *order = isatty(STDIN_FILENO) ? NULL : json_loadf(stdin, 0, NULL);
    if (!order)
        return ctl_usage(ctl);
    if (tell_portals(ctl, order, &error))
        return ctl_complain(&error);
    int erased = repeat_erasures(ctl, json_object_get(order, "erasures"), &error);
    if (erased < 0)
        return ctl_complain(&error);
    json_auto_t *dropped = json_array();
    if (json_object_get(order, "restored_ms") && (ctl_drop_people_erasures(ctl, dropped, &error) ||
                                                  ctl_drop_staff_erasures(ctl, dropped, &error)))
        return ctl_complain(&error);
    ctl_json_new(json_pack("{s:i s:O}", "erased", erased, "dropped", dropped));
    return CTL_OK;
}
