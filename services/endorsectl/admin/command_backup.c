/* endorsectl backup announce: tells the running programs of a restore.  The scripts in services/admin/backup handle
 * the files, and pass this command a JSON "order" on standard input.  It notifies the portals, repeats the erasures
 * that the backup lacks, cancels acts that were waiting for an Undo, repeats revocations ("endings"), and gives each
 * association its list of lost work.  It prints what it erased, canceled, and revoked as JSON. */
#include "audit_erasure_list.h"
#include "ctl_drop.h"
#include "ctl_installation.h"
#include "ctl_locale.h"
#include "ctl_record.h"
#include "wf_arena.h"
#include "wf_json.h"
#include "wf_policy.h"
#include "wf_staff.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <string.h>

#include "ctl_staff_texts.def"

static int notify_portals(struct ctl *ctl, const json_t *order, struct wf_error *error)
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

/* Repeats an erasure after a restore.  `detail` is the association for a person, and the time of the erasure for a
 * staff account.  Returns 1 if it erased someone, 0 if they are already erased, unknown, or damaged, and -1 on
 * failure. */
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
    /* One damaged record must not keep the others from being erased. */
    if (strcmp(answer.reason, "parked") == 0)
        ctl_prose(stderr, 0, ctl_format("%s: %s", id, answer.text));
    else if (!answer.ok && strcmp(answer.reason, "erased") != 0 &&
             strcmp(answer.reason, "person-unknown") != 0)
        return wf_fail(error, WF_INVALID, "Cannot erase %s: %s", id, answer.text);
    return answer.ok;
}

/* Repeats the erasures that a restore undid, and adds those that took effect to `erased`. An entry
 * "P-1/MassAIMH" is an erasure at one association. For a staff account, the part after the slash is
 * the time of the erasure. */
static int repeat_erasures(struct ctl *ctl, const json_t *people, json_t *erased,
                           struct wf_error *error)
{
    for (size_t i = 0; i < json_array_size(people); i++) {
        const char *entry = json_string_value(json_array_get(people, i));
        g_auto(GStrv) parts = g_strsplit(entry ? entry : "", "/", 2);
        if (!parts[0] || !wf_id_is_valid(parts[0]))
            return wf_fail(error, WF_INVALID, "Erasure %zu does not name a person.", i + 1);
        int done = erase_again(ctl, parts[0], parts[1] ? parts[1] : (char *)"", error);
        if (done < 0)
            return -1;
        if (done)
            wf_append(erased, json_string(entry));
    }
    return 0;
}

/* Sends intake an act whose payload is given as JSON. */
static int send_json(struct ctl *ctl, enum wf_message message, const char *id, const json_t *data,
                     struct ctl_answer *answer, struct wf_error *error)
{
    const struct wf_message_row *row = wf_message_row(message);
    char path[WF_PATH_MAX];
    struct wf_arena arena;
    if (!wf_id_is_valid(id))
        return wf_fail(error, WF_INVALID, "\"%s\" is not an ID.", id);
    wf_arena_init(&arena, 256 * WF_KIB);
    const ProtobufCMessage *act = wf_json_read(data, row->descriptor, &arena, path, error);
    int result =
        act ? ctl_ask(ctl, message, ctl_address(WF_INTAKE, row->kind, id), 0,
                      ctl_format(AUDIT_REPEATED "%s", ctl_random_key()), act, answer, error)
            : -1;
    wf_arena_fini(&arena);
    return result;
}

/* Repeats the revocations that a restore undid. Each is {kind, id, data}, and gets an answer {ok,
 * reason, text}. */
static int end_again(struct ctl *ctl, const json_t *endings, json_t *answers,
                     struct wf_error *error)
{
    static const struct {
        const char *name;
        enum wf_message message;
    } kinds[] = {{"account", WF_MESSAGE_ACCOUNT_ACT},
                 {"portal", WF_MESSAGE_PORTAL_REVOKE},
                 {"keys", WF_MESSAGE_PORTAL_KEYS_REPLACED},
                 {"operator", WF_MESSAGE_OPERATOR_ENDED_AGAIN},
                 {"reader", WF_MESSAGE_READER_ENDED_AGAIN}};
    FOR_EACH_IN (ending, endings) {
        struct ctl_answer answer = {0};
        for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++) {
            if (strcmp(kinds[k].name, wf_text_in(ending, "kind")) == 0 &&
                send_json(ctl, kinds[k].message, wf_text_in(ending, "id"),
                          json_object_get(ending, "data"), &answer, error))
                return -1;
        }
        wf_append(answers, json_pack("{s:b s:s s:s}", "ok", answer.ok, "reason", answer.reason,
                                     "text", answer.text));
    }
    return 0;
}

/* Tells an association of the restore and of its lost work. If intake refuses part of the list, the
 * restore goes on, and the page says that the list is incomplete. */
static int notify_association(struct ctl *ctl, const json_t *order, const char *association,
                              const json_t *notice, struct wf_error *error)
{
    Endorse__V1__RestoreNoted noted = ENDORSE__V1__RESTORE_NOTED__INIT;
    const json_t *parts = json_object_get(notice, "parts");
    struct ctl_answer answer = {.ok = true};
    for (size_t i = 0; answer.ok && i < json_array_size(parts); i++) {
        if (send_json(ctl, WF_MESSAGE_LOST_WORK_LISTED, association, json_array_get(parts, i),
                      &answer, error))
            return -1;
    }
    ctl_locale_use(ctl, association);
    noted.restored_ms = wf_number_in(order, "restored_ms");
    noted.since_ms = wf_number_in(order, "since_ms");
    noted.since_words = ctl_locale_moment(ctl, noted.since_ms);
    noted.is_listed = answer.ok && wf_flag_in(notice, "is_listed");
    noted.replaces = wf_flag_in(order, "replaces");
    if (ctl_send(ctl, WF_MESSAGE_RESTORE_NOTED, ctl_address(WF_INTAKE, "restores", association),
                 &noted.base, error))
        return -1;
    return ctl_record_first(ctl, association,
                            ctl_fill(TEXT_RECORD_RESTORED, {"since", noted.since_words}),
                            ctl_format("restore/%lld", (long long)noted.restored_ms), NULL, error);
}

static int drop_waiting(struct ctl *ctl, json_t *dropped, struct wf_error *error)
{
    if (ctl_installation_read(ctl, error) || ctl_policies_open(ctl, error))
        return -1;
    for (int32_t i = 0; i < ctl->policies->count; i++) {
        const char *association = ctl->policies->associations[i].id;
        if (ctl_drop_people_erasures(ctl, association, dropped, error) ||
            ctl_drop_joins_and_decisions(ctl, association, dropped, error))
            return -1;
    }
    return ctl_drop_staff_erasures(ctl, dropped, error);
}

static int notify_staff(struct ctl *ctl, const json_t *order, struct wf_error *error)
{
    const char *association = NULL;
    const json_t *notice = NULL;
    json_object_foreach(json_object_get(order, "notices"), association, notice)
    {
        if (notify_association(ctl, order, association, notice, error))
            return -1;
    }
    return 0;
}

int ctl_backup_announce(struct ctl *ctl, struct wf_error *error)
{
    json_auto_t *order = isatty(STDIN_FILENO) ? NULL : json_loadf(stdin, 0, NULL);
    if (!order)
        return ctl_usage(ctl);
    if (notify_portals(ctl, order, error))
        return -1;
    json_auto_t *erased = json_array();
    if (repeat_erasures(ctl, json_object_get(order, "erasures"), erased, error))
        return -1;
    json_auto_t *dropped = json_array();
    if (wf_flag_in(order, "drops") && drop_waiting(ctl, dropped, error))
        return -1;
    json_auto_t *answers = json_array();
    if (end_again(ctl, json_object_get(order, "endings"), answers, error) ||
        notify_staff(ctl, order, error))
        return -1;
    ctl_json_new(json_pack("{s:i s:O s:O s:O}", "erased", (int)json_array_size(erased),
                           "erased_ids", erased, "dropped", dropped, "endings", answers));
    return CTL_OK;
}
