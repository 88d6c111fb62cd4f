/* A question of staff about applications, while it is answered. */
#include "application_briefs.h"

#include "account.h"
#include "wf_json.h"
#include "wf_staff.h"

/* The accounts are current, because the permission check has just read them. */
static bool has_registrar(struct intake *intake, const char *association)
{
    GHashTable *members = account_members_read(intake);
    GHashTableIter all;
    void *member;
    if (!members)
        return false;
    g_hash_table_iter_init(&all, members);
    while (g_hash_table_iter_next(&all, NULL, &member)) {
        const struct account_state *account = &((struct account_member *)member)->state;
        if ((account_roles_at(account, association) | account_roles_at(account, STAFF_NETWORK)) &
            STAFF_REGISTRAR)
            return true;
    }
    return false;
}

int read_asked_begin(struct read_asked *asked, struct intake *intake,
                     const Endorse__V1__StaffQuestion *question, struct wf_error *error)
{
    *asked = (struct read_asked){
        .intake = intake,
        .question = question,
        .association = wf_policy_association(intake->policy.book, question->association),
        .now = wf_worker_now(intake->worker)};
    if (!asked->association)
        return wf_fail(error, WF_NOT_FOUND, "no such association");
    asked->today = wf_policy_local_date(intake->policy.book, asked->association, asked->now);
    asked->has_registrar = has_registrar(intake, question->association);
    asked->arguments = json_loads(question->json, 0, NULL);
    return 0;
}

int read_asked_open(struct read_asked *asked, void *service, const ProtobufCMessage *payload,
                    struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    if (!(question->role & (STAFF_COORDINATOR | STAFF_REVIEWER | STAFF_ADVISOR | STAFF_AUDITOR)))
        return wf_fail(error, WF_NOT_FOUND, "no such association");
    return read_asked_begin(asked, service, question, error);
}

int read_asked_reply(struct read_asked *asked, json_t *answer, struct wf_buffer *reply)
{
    json_decref(asked->arguments);
    if (!answer)
        return -1;
    wf_json_dump(answer, reply);
    json_decref(answer);
    return 0;
}
