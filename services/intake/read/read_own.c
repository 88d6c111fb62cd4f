/* Answers the gateway's questions for an applicant's own pages.  read_session() says which of the association's
 * people have the email address that signed in, with their applications and endorsements.  read_own_file() returns a
 * part of one application (a "file"), if it is the asker's.  A comment that begins with {names} lists the JSON
 * arguments of a question. */
#include "read_view.h"

#include "application_staff.h"
#include "person_directory.h"
#include "person_sender.h"
#include "watcher_codec.h"
#include "wf_applicant.h"
#include "wf_current.h"
#include "wf_sign_in.h"
#include "wf_validate.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

/* Only the gateway asks, and it names no role. */
static int open_asked(struct read_asked *asked, struct intake *intake,
                      const ProtobufCMessage *payload, struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    if (person_directory_refresh(intake, error))
        return -1;
    return read_asked_begin(asked, intake, question, error);
}

/* ---- a session ---- */

struct gathering {
    const struct intake *intake;
    json_t *people; /* by ID */
};

/* Adds the application to its applicant's list, newest first, since the newest one's entries are those that another
 * application is offered. */
static void add_application(void *context, const char *id, const struct read_brief *brief)
{
    const struct gathering *gathering = context;
    const json_t *person = json_object_get(
        gathering->people, person_directory_continued(gathering->intake, brief->applicant));
    if (!person || brief->is_mistaken)
        return;
    json_t *rows = json_object_get(person, "applications"),
           *row = json_pack("{s:s s:s s:i s:i s:b s:b s:o}", "id", id, "state",
                            application_state_name(brief->state), "category", brief->category,
                            "age_line", brief->age_line, "is_open",
                            !application_state_is_final(brief->state), "is_return",
                            brief->is_return, "registeredOn", json_date(brief->registered_on));
    size_t index = 0;
    while (strcmp(wf_text_in(json_array_get(rows, index), "registeredOn"),
                  wf_text_in(row, "registeredOn")) > 0)
        index++;
    (void)json_array_insert_new(rows, index, row);
}

static json_t *person_json(const struct read_asked *asked, const struct person_entry *entry,
                           const struct person_state *state)
{
    json_t *standings = json_array();
    FOR_EACH (one, standings, state) {
        if (strcmp(one->association, asked->association->id) == 0 && one->status)
            wf_append(standings, json_pack("{s:i s:i s:i s:o*}", "category", one->category,
                                           "age_line", one->age_line, "status", one->status,
                                           "dueOn", json_date(one->renewal_due)));
    }
    return json_pack("{s:s s:s s:s s:s s:s s:b s:b s:o s:[]}", "id", entry->id, "name", entry->name,
                     "email", entry->email, "region", state->region, "language", state->language,
                     "is_portals", state->keeper[0] != '\0', "may_rename",
                     person_may_rename_self(state), "standings", standings, "applications");
}

static int gather_people(const struct read_asked *asked, const char *email, json_t *people,
                         struct wf_error *error)
{
    struct person_state *state = g_new0(struct person_state, 1);
    int result = 0;
    const char *here = asked->association->id;
    for (const GSList *one = person_directory_ever_at(asked->intake, email); one && !result;
         one = one->next) {
        const struct person_entry *entry = one->data;
        if (!wf_email_is_same(entry->email, email) || entry->has_died ||
            !person_entry_is_known_at(entry, here) || !person_entry_is_open_to(entry, here))
            continue;
        result = person_check_read(asked->intake, entry->id, state, error);
        wf_put(people, entry->id, person_json(asked, entry, state));
    }
    g_free(state);
    return result || json_object_size(people) == 0
               ? result
               : read_files_each(asked->intake, here, add_application,
                                 &(struct gathering){asked->intake, people}, error);
}

static json_t *rows_of(json_t *people)
{
    json_t *rows = json_array(), *person = NULL;
    const char *id = NULL;
    json_object_foreach(people, id, person)
    {
        wf_put_flag(person, "has_case",
                    json_array_size(json_object_get(person, "standings")) > 0 ||
                        json_array_size(json_object_get(person, "applications")) > 0);
        (void)json_array_append(rows, person);
    }
    return rows;
}

/* {email, move}: for a change of address to `email`.  {mover} is the person whose ID and current address give the
 * token `move` (wf_sign_in_move()), and {is_in_use} says whether someone already has the new address. */
static json_t *move_json(const struct read_asked *asked, const char *email)
{
    const GPtrArray *all = person_directory_sorted(asked->intake, "");
    const char *mover = NULL;
    bool is_in_use = false;
    char move[WF_MOVE_TEXT];
    for (guint i = 0; i < all->len; i++) {
        const struct person_entry *entry = all->pdata[i];
        if (entry->has_died || !person_entry_is_open_to(entry, asked->association->id))
            continue;
        wf_sign_in_move(asked->intake->person_key, entry->id, entry->email, move);
        if (strcmp(move, wf_text_in(asked->arguments, "move")) == 0)
            mover = entry->id;
        is_in_use |= wf_email_is_same(entry->email, email);
    }
    return json_pack("{s:s* s:b}", "mover", mover, "is_in_use", is_in_use);
}

/* {email, number}: the {people} of the association who have that address now, or {is_over} after a sign-out. */
static json_t *session_json(const struct read_asked *asked, struct wf_error *error)
{
    const char *email = wf_text_in(asked->arguments, "email");
    struct watcher watcher = {0};
    json_auto_t *people = json_object();
    if (!wf_email_is_valid(email)) {
        (void)wf_fail(error, WF_INVALID, "email is no address");
        return NULL;
    }
    if (wf_text_in(asked->arguments, "move")[0])
        return move_json(asked, email);
    g_autofree char *id =
        wf_sign_in_watcher(asked->intake->person_key, asked->association->id, email);
    if (wf_current_read(asked->intake->worker, &watcher_machine, id, &watcher, error))
        return NULL;
    if (wf_number_in(asked->arguments, "number") <= watcher.signed_out)
        return json_pack("{s:b}", "is_over", true);
    return gather_people(asked, email, people, error)
               ? NULL
               : json_pack("{s:o}", "people", rows_of(people));
}

int read_session(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                 const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    struct read_asked asked;
    (void)worker, (void)id, (void)state;
    return open_asked(&asked, service, payload, error)
               ? -1
               : read_asked_reply(&asked, session_json(&asked, error), reply);
}

/* ---- an application ---- */

/* Tests whether a submission would be accepted, by a dry run on a copy of the state. */
bool read_own_can_submit(const struct application_showing *at)
{
    const struct application_registration *whose = &at->state->registration;
    g_autofree struct application_event *event = g_new0(struct application_event, 1);
    g_autofree struct application_state *after = g_new0(struct application_state, 1);
    g_autofree struct application_effects *effects = g_new0(struct application_effects, 1);
    event->kind = APPLICATION_EVENT_SUBMITTED;
    event->is.submission.on = at->asked->today;
    (void)g_snprintf(event->meta.actor, sizeof event->meta.actor, APPLICANT_ACTOR "%s/%s",
                     whose->association, whose->person);
    return application_step(at->policy, at->state, event, at->now, after, effects).step ==
           WF_APPLIED;
}

/* Whether this person has an open or completed rating request, other than the one that the new request {replaces}. */
static bool has_live_request(const struct application_showing *at, const char *person)
{
    for (int32_t i = 0; person[0] && i < at->state->rater_count; i++) {
        const struct application_rater *rater = &at->state->raters[i];
        if ((application_rating_is_open(rater) || rater->state == RATING_IS_COMPLETED) &&
            rater->request != wf_number_in(at->asked->arguments, "replaces") &&
            strcmp(person_directory_continued(at->intake, rater->id),
                   person_directory_continued(at->intake, person)) == 0)
            return true;
    }
    return false;
}

/* The one endorsed professional, of any association, who has this address and to whom the name leads; or "". */
static const char *endorsed_with(const struct read_asked *asked)
{
    const char *email = wf_text_in(asked->arguments, "email"), *found = "";
    g_autoptr(GPtrArray) entries = person_directory_suggest(
        asked->intake, wf_text_in(asked->arguments, "find"), asked->association->id, "");
    int count = 0;
    for (guint i = 0; email[0] && i < entries->len; i++) {
        const struct person_entry *entry = entries->pdata[i];
        if (wf_email_is_same(entry->email, email) && count++ == 0)
            found = entry->id;
    }
    return count == 1 ? found : "";
}

json_t *read_named(const struct read_asked *asked, struct wf_error *error)
{
    json_t *known = read_recognize(asked, error);
    if (known && !wf_text_in(known, "person")[0])
        wf_put_text(known, "person", endorsed_with(asked));
    const struct person_entry *registered = person_directory_registered(
        asked->intake, wf_text_in(known, "person"), asked->association->id);
    if (!registered)
        return known;
    /* Only the gateway knows whom the registry shows, so it also gets the answer without them. */
    wf_put_flag(asked->arguments, "unregistered", true);
    json_auto_t *other = read_recognize(asked, error);
    wf_put(known, "registered",
           json_pack("{s:s s:s s:s}", "id", registered->id, "name", registered->name, "otherwise",
                     wf_text_in(other, "person")));
    if (!other)
        g_clear_pointer(&known, json_decref);
    return known;
}

/* {find, email, replaces}: the ID of the {person} who has that name and address, which the pages never show. */
static json_t *rater_json(const struct application_showing *at)
{
    wf_put_text(at->asked->arguments, "applicant", at->state->registration.person);
    json_auto_t *known = read_named(at->asked, at->error);
    return known ? json_pack("{s:s s:O* s:b s:b}", "person", wf_text_in(known, "person"),
                             "registered", json_object_get(known, "registered"), "is_applicants",
                             wf_flag_in(known, "is_applicants"), "is_asked",
                             has_live_request(at, wf_text_in(known, "addressed")))
                 : NULL;
}

/* Returns the {part} of the application that is asked for:
 *   none        the head, with the advisor's comments
 *   "rater"     rater_json()
 *   "messages"  the view READ_ADVICE
 *   "entries"   a page of entries
 *   any other   the competencies */
static json_t *file_json(struct application_showing at)
{
    const struct application_state *state = at.state;
    const char *part = wf_text_in(at.asked->arguments, "part");
    if (wf_view_asked(WF_MESSAGE_OWN_FILE_ASKED, at.asked->arguments) == WF_VIEW_OWN_FILE_OWN_COPY)
        return read_own_copy(at.intake, at.asked->question, at.asked->arguments, at.error);
    if (!state || state->is_mistaken ||
        strcmp(state->registration.association, at.asked->association->id) != 0 ||
        strcmp(person_directory_continued(at.intake, state->registration.person),
               at.asked->question->person) != 0) {
        (void)wf_fail(at.error, WF_NOT_FOUND, "no such application");
        return NULL;
    }
    if (strcmp(part, "rater") == 0)
        return rater_json(&at);
    if ((!part[0] || strcmp(part, "messages") == 0) && !state->removed_on &&
        application_log_read(wf_worker_store(at.intake->worker), at.id, at.log, at.error))
        return NULL;
    if (strcmp(part, "messages") == 0)
        return application_view(at, READ_ADVICE);
    g_autofree struct read_brief *brief = read_brief_new(at.policy, state, at.now);
    at.brief = brief;
    json_auto_t *advice = part[0] || state->removed_on ? json_array() : read_advice(&at);
    if (!advice)
        return NULL;
    json_t *answer = application_view(at, !part[0]                       ? READ_HEAD
                                          : strcmp(part, "entries") == 0 ? READ_ENTRIES
                                                                         : READ_COMPETENCIES);
    if (answer && !part[0])
        wf_put(answer, "advice", json_incref(advice));
    return answer;
}

int read_own_file(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error)
{
    struct read_asked asked;
    (void)worker;
    if (open_asked(&asked, service, payload, error))
        return -1;
    json_auto_t *log = json_array();
    const char *locale = wf_text_in(asked.arguments, "locale");
    json_t *answer = file_json(
        (struct application_showing){.audience = TO_SELF,
                                     .id = id,
                                     .state = state,
                                     .policy = &asked.intake->policy,
                                     .intake = asked.intake,
                                     .asked = &asked,
                                     .log = log,
                                     .after = wf_text_in(asked.arguments, "after"),
                                     .kind = (int32_t)wf_number_in(asked.arguments, "kind"),
                                     .entry = wf_text_in(asked.arguments, "entry"),
                                     .locale = locale[0] ? locale : asked.association->locale,
                                     .now = asked.now,
                                     .error = error});
    return read_asked_reply(&asked, answer, reply);
}
