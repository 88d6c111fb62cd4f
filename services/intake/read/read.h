/* read.h - what portals, staff, and applicants read of applications, people, and the rules.  See
 * SPEC.md, "Reads". */
#ifndef READ_H
#define READ_H

#include "application_briefs.h"
#include "person_core.h"
#include "wf_read.h"

intake_answer_f read_application, read_applications, read_person, read_people, read_requirements,
    read_fit;

/* The fees of a category for someone who asks on that day. */
json_t *read_fees(const struct wf_association *association, wf_date on, int32_t category);

intake_answer_f read_one_file, read_files, read_examinees, read_own_file, read_session,
    application_list_answer;
/* Answers PEOPLE_READ, only ever about the people of the question's association. */
intake_answer_f person_views_answer;
/* {type, id, arguments}: a question of wf_own_data.h, whose answer must be about the question's person.  NULL: see the error. */
json_t *read_own_copy(struct intake *intake, const Endorse__V1__StaffQuestion *question,
                      const json_t *asked, struct wf_error *error);
/* Whom the arguments `find` and `email` mean.  NULL: see the error. */
json_t *read_recognize(const struct read_asked *asked, struct wf_error *error);
/* The same for the pages of applicants and renewals, where the endorsed professionals of all associations count. */
json_t *read_named(const struct read_asked *asked, struct wf_error *error);
/* What the page that confirms a rater or a provider shows of this record.  NULL: see the error. */
json_t *read_endorsed(const struct read_asked *asked, const char *person, struct wf_error *error);
/* Someone else on the association's list who has or had this person's name, or their address; or "". */
const char *read_other_record(const struct read_asked *asked, const char *person, bool by_address);
/* The ID under which the application names this person, which a join does not change; or NULL. */
const char *read_id_in_file(const struct read_asked *asked, const char *person);
/* 2 for someone with a case or a part in this application, 1 if they were only entered, and 0 for a stranger. */
struct person_entry;
int read_closeness(const struct read_asked *asked, const struct person_entry *entry);
/* ---- read_query.c ---- */

/* Whether an actor ("portal/MA") is the portal with this ID ("MA"). */
bool read_is_portal(const char *actor, const char *portal);
/* NULL: the query does not have it. */
const char *read_parameter(const Endorse__V1__PortalRead *asked, const char *name);
/* True if the query has no such parameter, or its value is the JSON string. */
bool read_matches(const Endorse__V1__PortalRead *asked, const char *name, const json_t *value);
/* True if a parameter has a value that nothing can match.  The reply then says what would be right. */
bool read_refuses(const Endorse__V1__PortalRead *asked, struct wf_buffer *reply);
/* Replies that `after` is wrong if the error is WF_INVALID, and otherwise fails with it. */
int read_refuses_cursor(const struct wf_error *error, const char *text, struct wf_buffer *reply);
/* The names of the values whose bits are set. */
json_t *read_names(const ProtobufCEnumDescriptor *descriptor, uint32_t bits);
/* Everything that an application can wait for. */
json_t *read_waits(void);

/* ---- read_list.c ---- */

struct read_list {
    const struct wf_machine *machine;
    /* A hash of IDs.  Each value lists "portal/<id>" for the owners and "person/<id>" for an applicant, with
     * spaces between them.  It only saves loading; "1" says nothing. */
    const char *index;
    /* NULL: not the portal's own. */
    json_t *(*row)(const struct intake_policy *policy, const Endorse__V1__PortalRead *asked,
                   const char *id, const void *state);
    bool (*matches)(const Endorse__V1__PortalRead *asked, const json_t *row);
};
/* Answers with one slice of the list, and says where the next one starts. */
int read_slice(const struct read_list *list, void *service, const ProtobufCMessage *payload,
               struct wf_buffer *reply, struct wf_error *error) WF_MUST_CHECK;

#endif
