/* Checks a request from the workspace against the roles of the exam office: registrar, chief reader, and committee.
 * office_rights.def lists the roles that may send each message.  A request needs such a right if the message is the
 * office's alone, goes to the exam program, is made in the network's scope, or comes from someone whose only roles
 * there are the office's.  This keeps those who know papers apart from those who know examinees' names. */
#include "office.h"

#include "reader_office.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include "office_texts.def"

static const struct {
    uint32_t roles;
    bool is_only_theirs;
} rights[WF_MESSAGE_COUNT] = {
#define OFFICE_ONLY(message, roles) [WF_MESSAGE_##message] = {roles, true},
#define OFFICE_TOO(message, roles) [WF_MESSAGE_##message] = {roles, false},
#include "office_rights.def"
};

static bool staffs_committee(const struct wf_staff_request *request)
{
    const Endorse__V1__AccountAct *act = (const void *)request->payload;
    return request->message == WF_MESSAGE_ACCOUNT_ACT && act->role == STAFF_COMMITTEE &&
           !act->person[0] &&
           (act->kind == ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_GRANT ||
            act->kind == ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_END);
}

static bool records_exam(const struct wf_staff_request *request)
{
    const Endorse__V1__FileAct *act = (const void *)request->payload;
    return request->message == WF_MESSAGE_FILE_ACT &&
           act->kind == ENDORSE__V1__FILE_ACT_KIND__FILE_EXAM;
}

/* The roles that a request acts with.  A question is answered for the scope, account, and role that
 * it names, so it gets no role unless all three are the asker's own. */
static uint32_t roles_used(const struct own *own, const struct wf_staff_request *request,
                           uint32_t held)
{
    const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
    if (request->payload->descriptor != &endorse__v1__staff_question__descriptor)
        return held;
    bool is_theirs = strcmp(question->association, own->scope) == 0 &&
                     strcmp(question->account, wf_staff_account(request->actor)) == 0 &&
                     !(question->role & ~held);
    return is_theirs ? question->role : 0;
}

int office_admit(const struct own *own, const struct wf_staff_request *request,
                 struct wf_error *error)
{
    uint32_t held = account_roles_at(&own->member->state, own->scope);
    uint32_t allowed = staffs_committee(request) ? STAFF_CHIEF_READER
                       : records_exam(request)   ? STAFF_REGISTRAR
                                                 : rights[request->message].roles;
    bool audits_all = account_roles_at(&own->member->state, STAFF_OPS) & STAFF_AUDITOR;
    bool needs_right = rights[request->message].is_only_theirs || request->to.service == WF_EXAM ||
                       strcmp(own->scope, STAFF_NETWORK) == 0 ||
                       (held && !(held & ~(uint32_t)STAFF_EXAM_OFFICE) && !audits_all);
    if (needs_right && !(roles_used(own, request, held) & allowed))
        return wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_NOT_THEIR_ROLE);
    return reader_admit(own->intake, own->scope, request, error);
}
