/* The questions of wf_own_data.h, for a person who fetches their own copy.
 *
 * Each gets the answer that a coordinator would, so the two copies cannot differ.  It must be about
 * the asker, and a list keeps only the members that the copy uses. */
#include "read.h"

#include "application_codec.h"
#include "person_directory.h"
#include "wf_current.h"
#include "wf_json.h"
#include "wf_personal.h"
#include "wf_staff.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

struct copy_request {
    struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
    const char *id; /* of the aggregate that is asked, or "" */
    json_t *arguments;
    struct wf_error *error;
};

static bool is_asker(const struct copy_request *request, const char *person)
{
    return person[0] && strcmp(person_directory_continued(request->intake, person),
                               request->question->person) == 0;
}

static bool is_their_application(const struct copy_request *request, const char *id)
{
    struct application_state *state = g_new0(struct application_state, 1);
    bool is_askers = wf_id_is_valid(id) &&
                     wf_current_read(request->intake->worker, &application_machine, id, state,
                                     request->error) == 0 &&
                     is_asker(request, state->registration.person);
    g_free(state);
    return is_askers;
}

static bool has_one_of(const struct copy_request *request, const char *name,
                       const char *const *values)
{
    return g_strv_contains(values, wf_text_in(request->arguments, name));
}

/* Deletes all members of `object` but those in `names`, a list like " view person ". */
static void keep_only(json_t *object, const char *names)
{
    const char *name = NULL;
    json_t *value = NULL;
    void *next = NULL;
    json_object_foreach_safe(object, next, name, value)
    {
        g_autofree char *spaced = g_strconcat(" ", name, " ", NULL);
        if (!strstr(names, spaced))
            (void)json_object_del(object, name);
    }
}

/* True if every sealed text in `value` is about the asker. */
static bool are_their_texts(const struct copy_request *request, json_t *value)
{
    struct wf_about about = {0};
    const char *name = NULL;
    json_t *member = NULL;
    bool are_theirs = !json_is_string(value) ||
                      !wf_personal_owner(json_string_value(value), &about) ||
                      is_asker(request, about.person);
    json_object_foreach(value, name, member) are_theirs &= are_their_texts(request, member);
    for (size_t i = 0; i < json_array_size(value); i++)
        are_theirs &= are_their_texts(request, json_array_get(value, i));
    return are_theirs;
}

/* True if the question is about the asker.  Also drops the arguments that no copy needs, and sets
 * `kept` to the members that the answer's rows keep, if not all. */
static bool is_theirs(const struct copy_request *request, enum wf_message message,
                      const char **kept)
{
    const char *person = wf_text_in(request->arguments, "person");
    const char *application = wf_text_in(request->arguments, "application");
    enum wf_view view = wf_view_asked(message, request->arguments);
    switch ((int)message) {
    case WF_MESSAGE_PEOPLE_READ:
        keep_only(request->arguments, " view person after ");
        *kept = view == WF_VIEW_PEOPLE_LOG ? " at note " : NULL;
        return is_asker(request, person) && wf_view_row(view)->is_in_own_copy;
    case WF_MESSAGE_FILES_ASKED:
        keep_only(request->arguments, " person stage after ");
        *kept = " id ";
        return is_asker(request, person);
    case WF_MESSAGE_FILE_ASKED:
        return has_one_of(request, "part", (const char *const[]){"held", "held-entries", NULL}) &&
               is_their_application(request, request->id);
    case WF_MESSAGE_DOCUMENTS_ASKED:
        keep_only(request->arguments, " application person association ");
        return application[0] ? is_their_application(request, application)
                              : is_asker(request, person);
    case WF_MESSAGE_DEEDS_ASKED:
        keep_only(request->arguments, " about after ");
        *kept = " state time what reason ";
        person = wf_text_in(request->arguments, "about");
        return g_str_has_prefix(person, "person/") && is_asker(request, person + strlen("person/"));
    default:
        return message == WF_MESSAGE_TEXTS_ASKED && are_their_texts(request, request->arguments);
    }
}

static json_t *ask_as_coordinator(const struct copy_request *request, const struct wf_question *row)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    struct wf_buffer arguments = {0}, reply = {0};
    struct wf_worker *worker = request->intake->worker;
    g_autofree void *state = row->machine ? g_malloc0(row->machine->state_size) : NULL;
    wf_json_dump(request->arguments, &arguments);
    question.association = request->question->association;
    question.role = STAFF_COORDINATOR;
    question.json = wf_buffer_string(&arguments);
    bool has_failed =
        (state && wf_current_read(worker, row->machine, request->id, state, request->error)) ||
        row->answer(request->intake, worker, &question.base, request->id, state, &reply,
                    request->error);
    json_t *answer = has_failed ? NULL : json_loads(wf_buffer_string(&reply), 0, NULL);
    wf_buffer_fini(&arguments);
    wf_buffer_fini(&reply);
    return answer;
}

json_t *read_own_copy(struct intake *intake, const Endorse__V1__StaffQuestion *question,
                      const json_t *asked, struct wf_error *error)
{
    const struct wf_domain *domain = wf_worker_domain(intake->worker);
    json_auto_t *arguments = json_deep_copy(json_object_get(asked, "arguments"));
    struct copy_request request = {intake, question, wf_text_in(asked, "id"), arguments, error};
    const char *kept = NULL;
    for (size_t i = 0; i < domain->question_count; i++) {
        const struct wf_question *row = &domain->questions[i];
        if (strcmp(wf_message_row(row->message)->type, wf_text_in(asked, "type")) != 0 ||
            (row->machine && !wf_id_is_valid(request.id)) ||
            !is_theirs(&request, row->message, &kept))
            continue;
        json_t *answer = ask_as_coordinator(&request, row), *rows = json_object_get(answer, "rows");
        for (size_t n = 0; kept && n < json_array_size(rows); n++)
            keep_only(json_array_get(rows, n), kept);
        if (kept)
            keep_only(answer, " rows next isAnew ");
        return answer;
    }
    (void)wf_fail(error, WF_DENIED, "this is no part of the asker's own copy");
    return NULL;
}
