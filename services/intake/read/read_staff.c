#include "read_view.h"

#include "wf_json.h"
#include "wf_staff.h"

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

json_t *read_member(const json_t *object, const char *name)
{
    return json_incref(json_object_get(object, name));
}
