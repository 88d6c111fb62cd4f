/* Answers the workspace's questions about one application (a "file"), in parts that each fit a frame.
 * read_one_file() checks that the asker may read it, chooses the audience by their role, and leaves the JSON to
 * application_view().  The part "trial" previews a decision: it runs the real rules on copies of the state, through
 * the time for Undo, and returns the resulting state and letter.  The part "redated" previews a corrected registration
 * in the same way. */
#include "read_view.h"

#include "application_staff.h"
#include "application_statement.h"
#include "application_words.h"
#include "person_directory.h"
#include "person_sender_check.h"
#include "wf_prelude.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

enum { WORKBOOK_BYTES = WF_FRAME_MAX - 1024 }; /* leaves room for the Reply around it */

/* ---- what a decision would lead to ---- */

struct trial {
    struct application_event event;
    /* The states after the decision, after its time for Undo, and after renewal's answer to a grant. */
    struct application_state held, after, listed;
    struct application_effects effects;
};

/* Builds the event for a dry run of a decision, or without one, of recalling the last decision. */
static void fill_trial(const struct read_asked *asked, struct application_event *event)
{
    const json_t *reasons = json_object_get(asked->arguments, "reasons");
    struct application_decision *decision = &event->is.act.decision;
    json_int_t wanted = wf_number_in(asked->arguments, "decision");
    decision->decision = (int32_t)CLAMP(wanted, DECIDES_NOTHING, DECIDES_DEFER);
    event->kind = decision->decision ? APPLICATION_EVENT_RULING : APPLICATION_EVENT_RECALL;
    event->is.act.answer_by = (wf_date)wf_number_in(asked->arguments, "answer_on");
    event->is.act.seen = wf_number_in(asked->arguments, "seen");
    for (size_t i = 0; i < APPLICATION_REASONS && json_is_string(json_array_get(reasons, i)); i++)
        (void)g_strlcpy(decision->reasons[i], json_string_value(json_array_get(reasons, i)),
                        sizeof decision->reasons[i]);
}

static json_t *letter_json(const struct application_showing *file, const struct trial *trial)
{
    for (int32_t i = 0; i < trial->effects.count; i++) {
        const struct application_effect *effect = &trial->effects.list[i];
        if (effect->kind != APPLICATION_MAIL || effect->mail.id == APPLICATION_MAIL_ADVISOR_UPDATE)
            continue;
        struct application_letter letter = application_letter(file->policy, file->id, &trial->after,
                                                              effect, trial->held.pending.until);
        return json_pack("{s:s s:o}", "template", letter.template_name, "arguments",
                         letter.arguments);
    }
    return NULL;
}

/* Simulates renewal's answer to a grant, since only that answer brings the endorsement's letter. */
static void answer_grant(const struct application_showing *file, struct trial *trial)
{
    wf_time until = trial->held.pending.until;
    if (!trial->after.grant.is_awaited)
        return;
    trial->event = (struct application_event){.kind = APPLICATION_EVENT_GRANT_ANSWERED,
                                              .is.answer.asked = trial->after.grant.asked};
    (void)application_step(file->policy, &trial->after, &trial->event, until, &trial->listed,
                           &trial->effects);
}

/* Gives the dry run the findings that the real event would get, if the person's record loads. */
static void check_grant(const struct application_showing *file, struct application_event *event)
{
    struct person_state *person = g_malloc0(sizeof *person);
    struct wf_error error = {0};
    event->has_findings = true;
    if (event->kind == APPLICATION_EVENT_RECALL &&
        person_check_read(file->asked->intake, file->state->registration.person, person, &error) ==
            0)
        person_check_grant(person, file->id, file->state, &event->grant_has_moved,
                           &event->grant_is_superseded);
    g_free(person);
}

/* A dry run of the decision on a copy of the state.  Returns {state, is_emerging, letter} or {refusal}. */
static json_t *trial_json(const struct application_showing *file)
{
    struct trial *trial = g_new0(struct trial, 1);
    json_t *answer = json_object();
    fill_trial(file->asked, &trial->event);
    check_grant(file, &trial->event);
    struct wf_verdict verdict = application_step(file->policy, file->state, &trial->event,
                                                 file->asked->now, &trial->held, &trial->effects);
    if (verdict.step == WF_APPLIED) {
        trial->event.kind = APPLICATION_EVENT_TICK;
        (void)application_step(file->policy, &trial->held, &trial->event, trial->held.pending.until,
                               &trial->after, &trial->effects);
        answer_grant(file, trial);
        wf_put_optional(answer, "state", application_state_name(trial->after.state));
        wf_put_mark(answer, "is_emerging",
                    trial->after.emerging && !trial->event.grant_is_superseded);
        wf_put(answer, "letter", letter_json(file, trial));
    } else {
        wf_put_optional(answer, "refusal", application_reasons[verdict.reason].text);
    }
    g_free(trial);
    return answer;
}

/* ---- reviewers who know the applicant ---- */

static void note_id(void *ids, const char *id, const struct read_brief *brief)
{
    if (!brief->is_removed)
        g_ptr_array_add(ids, (char *)id);
}

/* {rows: [{by, person, knows, is_other}]} for each time that a reviewer may have handed back an application of this
 * person here, with those of this application first.  Releases before 0.9 did not log `knows`, so their rows include
 * every reviewer whom staff unassigned. */
static json_t *handed_back_json(const struct application_showing *file)
{
    const struct application_registration *registration = &file->state->registration;
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    json_auto_t *rows = json_array();
    if (person_directory_refresh(file->intake, file->error) < 0 ||
        read_files_of(file->intake, registration->association,
                      person_directory_continued(file->intake, registration->person), note_id, ids,
                      file->error))
        return NULL;
    for (guint i = 0; i < ids->len; i++) {
        json_auto_t *log = json_array();
        bool is_other = strcmp(ids->pdata[i], file->id) != 0;
        if (application_log_read(wf_worker_store(file->intake->worker), ids->pdata[i], log,
                                 file->error) &&
            file->error->code != WF_BROKEN)
            return NULL;
        FOR_EACH_IN (step, log) {
            if (strcmp(wf_text_in(step, "did"), "reviewer-withdrawn") == 0 &&
                !json_is_false(json_object_get(step, "knows")))
                (void)json_array_insert_new(
                    rows, is_other ? json_array_size(rows) : 0,
                    json_pack("{s:s s:s s:b s:b}", "by", wf_text_in(step, "by"), "person",
                              wf_text_in(step, "person"), "knows", wf_flag_in(step, "knows"),
                              "is_other", is_other));
        }
    }
    return json_pack("{s:O}", "rows", rows);
}

/* ---- what another day of registration would change ---- */

/* What depends on that day.  The state is a copy and loses its sanction, which would hide the fees. */
static json_t *terms_json(const struct application_showing *file, struct application_state *state)
{
    struct requirement_list list;
    g_autofree struct application_statement *statement = g_new0(struct application_statement, 1);
    state->sanction.state = SANCTION_NONE;
    if (!application_judge(file->policy, state, file->now, &list))
        return NULL;
    application_statement_of(file->policy, state, &list, statement);
    bool has_exam = state->state == APPLICATION_EXAM_ELIGIBLE ||
                    application_outlook(file->policy, state, file->asked->today).has_exam;
    bool is_draft = state->state == APPLICATION_REGISTERED;
    return json_pack("{s:I s:I s:b s:b s:i s:s}", "owed", (json_int_t)statement->owed, "surplus",
                     (json_int_t)application_surplus(state, &list), "has_exam", has_exam,
                     "is_draft", is_draft, "last",
                     is_draft ? application_last_day(file->policy, state) : WF_NO_DATE, "edition",
                     list.edition);
}

/* A dry run of the correction.  Returns the terms as {before, after}, or {} if it would be refused. */
static json_t *redated_json(const struct application_showing *file)
{
    const json_t *wish = file->asked->arguments;
    g_autofree struct trial *trial = g_new0(struct trial, 1);
    trial->event.kind = APPLICATION_EVENT_CATEGORY;
    trial->event.is.category =
        (struct application_category_change){.category = (int32_t)wf_number_in(wish, "category"),
                                             .age_line = (int32_t)wf_number_in(wish, "age_line"),
                                             .on = WF_NO_DATE,
                                             .is_whole = true,
                                             .returning = wf_flag_in(wish, "returning")};
    (void)wf_date_parse(wf_text_in(wish, "on"), &trial->event.is.category.arrived_on);
    (void)g_snprintf(trial->event.meta.actor, sizeof trial->event.meta.actor, STAFF_ACTOR "%s/",
                     file->state->registration.association);
    struct wf_verdict verdict = application_step(file->policy, file->state, &trial->event,
                                                 file->now, &trial->after, &trial->effects);
    if (verdict.step != WF_APPLIED)
        return json_object();
    trial->held = *file->state;
    return json_pack("{s:o* s:o*}", "before", terms_json(file, &trial->held), "after",
                     terms_json(file, &trial->after));
}

/* ---- the answer ---- */

/* Once a file has left a reviewer, they can read only what they wrote.  NULL: it was never theirs, or still is. */
static const struct application_reviewer *former_reviewer(const struct application_state *state,
                                                          const char *person)
{
    if (state->removed_on || application_reading_reviewer(state, person))
        return NULL;
    return FIRST(one, reviewers, state, strcmp(one->id, person) == 0);
}

/* True if the asker may read the application.  For a reviewer it also sets file->own.  `is_written` means the part
 * "written", which only a former reviewer can read, and which is all that they can read. */
static bool may_read(struct application_showing *file, bool is_written)
{
    const Endorse__V1__StaffQuestion *question = file->asked->question;
    const struct application_state *state = file->state;
    if (!state || strcmp(state->registration.association, question->association) != 0)
        return false;
    if (question->role == STAFF_ADVISOR)
        return !is_written && application_advisor_reads(state, question->person);
    if (question->role != STAFF_REVIEWER)
        return !is_written;
    file->own = is_written ? former_reviewer(state, question->person)
                           : application_reading_reviewer(state, question->person);
    return file->own != NULL;
}

static const struct part {
    const char *name;
    enum read_part part;
    bool is_copy; /* the applicant's */
} parts[] = {{"", READ_HEAD, false},
             {"after", READ_HEAD, false},
             {"evidence", READ_EVIDENCE, false},
             {"entries", READ_ENTRIES, false},
             {"competencies", READ_COMPETENCIES, false},
             {"advice", READ_ADVICE, false},
             {"log", READ_LOG, false},
             {"workbook", READ_LOG, false}, /* for those who may read the log */
             {"written", READ_WRITTEN, false},
             {"held", READ_HEAD, true},
             {"held-entries", READ_ENTRIES, true},
             {0}};

/* Five parts in one answer, each with only the members that "Download everything" has.  A damaged part is left out, and so
 * are all of them if they do not fit a frame together.  The workspace asks for such a part alone. */
static json_t *workbook_json(struct application_showing at)
{
    static const struct part wanted[] = {{"competencies", READ_COMPETENCIES, false},
                                         {"head", READ_HEAD, false},
                                         {"evidence", READ_EVIDENCE, false},
                                         {"log", READ_LOG, false},
                                         {"entries", READ_ENTRIES, false}};
    json_auto_t *answer = json_object();
    at.audience = TO_WORKBOOK;
    for (size_t i = 0; i < G_N_ELEMENTS(wanted); i++) {
        json_t *part = application_view(at, wanted[i].part);
        if (!part && at.error->code != WF_BROKEN)
            return NULL;
        wf_put(answer, wanted[i].name, part);
    }
    return json_incref(answer);
}

static json_t *part_json(struct application_showing *file)
{
    const char *part = wf_text_in(file->asked->arguments, "part");
    bool is_advisor = file->asked->question->role == STAFF_ADVISOR;
    if (!may_read(file, strcmp(part, "written") == 0)) {
        (void)wf_fail(file->error, WF_NOT_FOUND, "no such application");
        return NULL;
    }
    if (strcmp(part, "trial") == 0 && !file->own && !is_advisor)
        return trial_json(file);
    if (strcmp(part, "handed-back") == 0 && !file->own && !is_advisor)
        return handed_back_json(file);
    if (strcmp(part, "redated") == 0 && !file->own && !is_advisor)
        return redated_json(file);
    const struct part *row = parts;
    while (row->name && strcmp(row->name, part) != 0)
        row++;
    /* Reviewers and advisors get neither the applicant's copy nor the log. */
    if (!row->name || ((file->own || is_advisor) && (row->is_copy || row->part == READ_LOG))) {
        (void)wf_fail(file->error, WF_INVALID, "there is no such part");
        return NULL;
    }
    bool is_copy = row->is_copy;
    if ((!file->state->removed_on && application_log_read(wf_worker_store(file->intake->worker),
                                                          file->id, file->log, file->error) < 0) ||
        (is_copy && person_directory_refresh(file->intake, file->error) < 0))
        return NULL;
    /* Every part is made from this log, so none can show those words to an auditor or an advisor. */
    if (file->asked->question->role != STAFF_COORDINATOR)
        application_log_drop_private(file->log);
    g_autofree struct read_brief *brief = read_brief_new(file->policy, file->state, file->now);
    struct application_showing at = *file;
    at.audience = is_copy      ? TO_APPLICANT
                  : file->own  ? TO_REVIEWER
                  : is_advisor ? TO_ADVISOR
                               : TO_COORDINATOR;
    at.brief = brief;
    at.progress = read_progress_of(file->asked, brief);
    at.after = wf_text_in(file->asked->arguments, "after");
    return strcmp(part, "workbook") == 0 ? workbook_json(at) : application_view(at, row->part);
}

int read_one_file(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error)
{
    struct read_asked asked;
    (void)worker;
    if (read_asked_open(&asked, service, payload, error) < 0)
        return -1;
    json_auto_t *log = json_array();
    struct application_showing file = {.id = id,
                                       .state = state,
                                       .policy = &asked.intake->policy,
                                       .intake = asked.intake,
                                       .asked = &asked,
                                       .log = log,
                                       .now = asked.now,
                                       .error = error};
    bool is_workbook = strcmp(wf_text_in(asked.arguments, "part"), "workbook") == 0;
    int result = read_asked_reply(&asked, part_json(&file), reply);
    if (is_workbook && reply->length > WORKBOOK_BYTES) {
        wf_buffer_clear(reply);
        wf_buffer_text(reply, "{}");
    }
    return result;
}
