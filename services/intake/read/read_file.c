/* One application for the workspace, in parts that each fit a frame.  Nothing here tells of an exam but its stage.
 * SPEC 15.5. */
#include "read_held.h"

#include "application_outcomes.h"
#include "application_retention.h"
#include "application_staff.h"
#include "application_words.h"
#include "person_check.h"
#include "person_directory.h"
#include "requirements_words.h"
#include "wf_ethics.h"
#include "wf_personal.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

enum { LOG_BYTES = 96 * 1024 };

struct file {
    const struct read_asked *asked;
    const struct intake_policy *policy;
    const char *id;
    const struct application_state *state;
    const struct application_reviewer *own; /* NULL unless a reviewer asks */
    json_t *log;
    struct wf_error *error;
    bool has_failed;
};

/* ---- the log ---- */

static struct wf_about owner_of(const struct file *file)
{
    struct wf_about about = {0};
    (void)g_strlcpy(about.application, file->id, sizeof about.application);
    (void)g_strlcpy(about.person, file->state->registration.person, sizeof about.person);
    (void)g_strlcpy(about.association, file->state->registration.association,
                    sizeof about.association);
    return about;
}

/* "" if there is none, or it was erased. */
static json_t *open_text(struct file *file, const char *sealed, const char *what)
{
    const struct intake *intake = file->asked->intake;
    struct wf_about about = owner_of(file);
    struct wf_buffer text = {0};
    if (!file->has_failed)
        file->has_failed =
            wf_personal_open_words(wf_worker_store(intake->worker), intake->person_key, &about,
                                   what, sealed, &text, file->error) < 0;
    json_t *opened = json_string(wf_buffer_string(&text));
    wf_buffer_fini(&text);
    return opened;
}

static void put_reason(struct file *file, json_t *object, const char *stored)
{
    const struct intake *intake = file->asked->intake;
    struct wf_about about = owner_of(file);
    struct wf_buffer text = {0};
    if (!file->has_failed)
        file->has_failed = wf_personal_show(wf_worker_store(intake->worker), intake->person_key,
                                            &about, stored, &text, file->error) < 0;
    wf_put_optional(object, "why", wf_buffer_string(&text));
    wf_buffer_fini(&text);
}

static void put_why(struct file *file, json_t *object, const json_t *entry)
{
    wf_put(object, "why", open_text(file, wf_text_in(entry, "why"), APPLICATION_SEALED_WHY));
    read_put_when(object, "done_at", wf_number_in(entry, "at"));
}

/* The newest entry of that act with all the members of `pattern`, which is taken. */
static const json_t *find_entry(const struct file *file, enum application_event_id did,
                                json_t *pattern)
{
    const json_t *found = NULL;
    wf_put_optional(pattern, "did", application_event_name(did));
    for (size_t i = 0; !found && i < json_array_size(file->log); i++) {
        const json_t *entry = json_array_get(file->log, i);
        const char *name;
        json_t *value;
        found = entry;
        json_object_foreach(pattern, name, value)
        {
            if (!json_equal(value, json_object_get(entry, name)))
                found = NULL;
        }
    }
    json_decref(pattern);
    return found;
}

/* Drafts are their writers' own. */
static json_t *log_json(struct file *file)
{
    json_t *entries = json_array();
    size_t bytes = 0, i = 0;
    for (; i < json_array_size(file->log) && bytes < LOG_BYTES; i++) {
        /* The log itself stays sealed, since other parts of an answer open its entries too. */
        json_auto_t *entry = json_copy(json_array_get(file->log, i));
        if (strcmp(wf_text_in(entry, "did"), application_event_name(APPLICATION_EVENT_DRAFT)) == 0)
            continue;
        put_why(file, entry, entry);
        wf_put(entry, "words",
               open_text(file, wf_text_in(entry, "words"), APPLICATION_SEALED_WORDS));
        bytes += json_dumpb(entry, NULL, 0, JSON_COMPACT);
        (void)json_array_append(entries, entry);
    }
    return json_pack("{s:o s:b}", "log", entries, "log_is_cut", i < json_array_size(file->log));
}

/* ---- people ---- */

static json_t *raters_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->rater_count; i++) {
        const struct application_rater *rater = &state->raters[i];
        const ProtobufCEnumValue *is = protobuf_c_enum_descriptor_get_value(
            &endorse__v1__rating_state__descriptor, rater->state);
        bool is_answered = rater->state == RATING_IS_COMPLETED;
        json_t *object =
            json_pack("{s:i s:s s:s s:b}", "request", (int)rater->request, "rater_id", rater->id,
                      "role", requirements_role_name(rater->role), is ? is->name : "", true);
        read_put_when(object, "changed_at", rater->at);
        read_put_when(object, "named_at", rater->named_at ? rater->named_at : rater->at);
        wf_put_flag(object, "elsewhere", rater->kept_by[0]);
        wf_put_flag(object, "discounted", rater->discounted);
        wf_put_flag(object, "is_against",
                    application_rating_is_against(rater) || (is_answered && !rater->recommended));
        wf_put_flag(object, "is_low", is_answered && rater->recommended && rater->marked);
        wf_put_flag(object, "vetted", rater->vetted);
        wf_put_flag(object, "can_resend", application_can_resend(rater));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *review_json(struct file *file, const struct application_reviewer *reviewer)
{
    const struct application_pending *pending = &file->state->pending;
    bool is_held = strcmp(pending->reviewer, reviewer->id) == 0;
    int32_t decision = is_held ? pending->ruling.decision : reviewer->decision;
    struct wf_buffer reasons = {0};
    json_t *object = json_pack("{s:s s:i s:b}", "reviewer_id", reviewer->id, "decision", decision,
                               "is_own", reviewer == file->own);
    application_say_reasons(is_held ? pending->ruling.reasons : reviewer->reasons, &reasons);
    wf_put_optional(object, "about", wf_buffer_string(&reasons));
    read_put_when(object, "reviewed_on", is_held ? pending->ruling.on : reviewer->decided_on);
    read_put_when(object, "expected_on", reviewer->due);
    wf_put_flag(object, "not_enrolled",
                reviewer->enrolled && reviewer->enrolled != REVIEWER_IS_ENROLLED);
    put_why(file, object,
            find_entry(file, APPLICATION_EVENT_REVIEW,
                       json_pack("{s:s s:i s:i}", "person", reviewer->id, "round",
                                 file->state->round, "decision", decision)));
    wf_buffer_fini(&reasons);
    return object;
}

/* A reviewer sees the others only once their own review counts. */
static json_t *reviews_json(struct file *file)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < file->state->reviewer_count; i++) {
        const struct application_reviewer *reviewer = &file->state->reviewers[i];
        bool is_hidden =
            file->own && file->own != reviewer && file->own->decision == DECIDES_NOTHING;
        if (!reviewer->withdrawn && !is_hidden)
            (void)json_array_append_new(list, review_json(file, reviewer));
    }
    return list;
}

/* What was last typed into the form of a review or a decision in this round, even if it was undone. */
static json_t *last_form_json(struct file *file)
{
    json_t *pattern = json_pack("{s:i s:s*}", "round", file->state->round, "person",
                                file->own ? file->own->id : NULL);
    const json_t *draft =
        file->own ? find_entry(file, APPLICATION_EVENT_DRAFT, json_copy(pattern)) : NULL;
    const json_t *sent =
        find_entry(file, file->own ? APPLICATION_EVENT_REVIEW : APPLICATION_EVENT_RULING, pattern);
    const json_t *entry =
        wf_number_in(draft, "version") > wf_number_in(sent, "version") ? draft : sent;
    json_t *object = json_pack("{s:I s:O*}", "decision", wf_number_in(entry, "decision"), "reasons",
                               json_object_get(entry, "reasons"));
    put_why(file, object, entry);
    wf_put(object, "words", open_text(file, wf_text_in(entry, "words"), APPLICATION_SEALED_WORDS));
    return object;
}

/* ---- exceptions ---- */

/* A portal's reason is in the state, a coordinator's in the log. */
static void put_granted(struct file *file, json_t *object, const char *by, const char *reason,
                        const json_t *entry)
{
    if (entry && strcmp(wf_text_in(entry, "by"), by) == 0) {
        wf_put_optional(object, "granter_id", by);
        put_why(file, object, entry);
    } else {
        put_reason(file, object, reason);
    }
}

static json_t *exceptions_json(struct file *file)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < file->state->exception_count; i++) {
        const struct application_exception *from = &file->state->exceptions[i];
        bool confirms = requirements_is_confirmation(from);
        json_t *object = json_pack("{s:s s:s s:s s:b}", "exception", from->id, "code",
                                   confirms ? "" : from->requirement, "entry", from->entry,
                                   "confirms", confirms);
        put_granted(
            file, object, from->by, from->reason,
            find_entry(file, APPLICATION_EVENT_EXCEPTION, json_pack("{s:s}", "item", from->id)));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *extension_json(struct file *file)
{
    const struct application_extension *from = &file->state->extension;
    if (from->until == WF_NO_DATE)
        return NULL;
    bool can_undo = from->was >= file->asked->today &&
                    from->until == application_last_day(file->policy, file->state);
    json_t *object = json_pack("{s:i s:b}", "extended_on", from->until, "can_undo", can_undo);
    put_granted(file, object, from->by, from->reason,
                find_entry(file, APPLICATION_EVENT_EXTENDED, json_object()));
    return object;
}

/* ---- the head ---- */

static json_t *pending_json(const struct application_pending *pending)
{
    if (!pending->kind)
        return NULL;
    json_t *object =
        json_pack("{s:I s:i s:s}", "until", (json_int_t)pending->until, "decision",
                  pending->ruling.decision, "holder_id", wf_staff_account(pending->ruling.actor));
    wf_put_flag(object, "is_review", pending->kind == PENDING_REVIEW);
    wf_put_flag(object, "is_resumption", pending->kind == PENDING_RESUMPTION);
    return object;
}

static json_t *reminded_json(const struct file *file)
{
    const struct application_state *state = file->state;
    struct application_reminded whom = application_whom_to_remind(file->policy, state);
    json_t *list = json_array();
    if (whom.applicant)
        (void)json_array_append_new(list, json_string(state->registration.person));
    for (int32_t i = 0; i < state->rater_count; i++) {
        if (whom.raters >> i & 1)
            (void)json_array_append_new(list, json_string(state->raters[i].id));
    }
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (whom.reviewers >> i & 1)
            (void)json_array_append_new(list, json_string(state->reviewers[i].id));
    }
    return list;
}

/* Those who may not review it. */
static json_t *involved_json(const struct application_state *state)
{
    json_t *list =
        json_pack("[s s*]", state->registration.person, state->advisor[0] ? state->advisor : NULL);
    for (int32_t i = 0; i < state->rater_count; i++)
        (void)json_array_append_new(list, json_string(state->raters[i].id));
    for (int32_t i = 0; i < state->provider_count; i++)
        (void)json_array_append_new(list, json_string(state->providers[i].id));
    return list;
}

static json_t *opposed_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->opposed.count; i++)
        (void)json_array_append_new(list, json_pack("{s:s}", "other", state->opposed.files[i].id));
    return list;
}

/* What stands in the way, or else what submitting it today would do. */
static void put_way(const struct file *file, json_t *head, const struct read_brief *brief)
{
    static const char *const routes[] = {[ROUTE_REVIEW] = "review",
                                         [ROUTE_DECISION] = "decision",
                                         [ROUTE_EXAM] = "exam",
                                         [ROUTE_REGISTRY] = "registry"};
    const struct application_state *state = file->state;
    wf_put_flag(head, "is_sanctioned", brief->bar == SANCTION_IN_FORCE);
    wf_put_flag(head, "owes_statement", brief->bar == SANCTION_STATEMENT_OWED);
    wf_put_flag(head, "is_not_needed", brief->bar == BAR_NOT_NEEDED);
    wf_put_flag(head, "is_quiet", state->registration.imported && state->round == 0);
    wf_put_flag(head, "is_contested", state->contested);
    wf_put_flag(head, "is_stopped", state->is_stopped);
    wf_put(head, "opposed", opposed_json(state));
    if (brief->bar == SANCTION_NONE)
        wf_put_optional(head, "route",
                        routes[application_route(file->policy, state, file->asked->today)]);
}

/* What was deleted, or when it will be. */
static void put_removal(struct file *file, json_t *head, const struct read_brief *brief)
{
    const struct application_state *state = file->state;
    const struct wf_association *association = file->asked->association;
    wf_date ended = application_day(file->policy, state, state->since);
    read_put_when(head, "removed_on", state->removed_on);
    read_put_when(head, "ratings_removed_on", state->ratings_removed_on);
    if (!application_state_is_final(state->state))
        return;
    wf_date contents = application_removal_day(association, ended, false), first = WF_NO_DATE;
    wf_date ratings = application_removal_day(association, ended, true);
    if (ratings != WF_NO_DATE &&
        application_retention_first_day(file->asked->intake, association, &first, file->error))
        file->has_failed = true;
    read_put_when(head, "removal_on", contents == WF_NO_DATE ? contents : MAX(contents, first));
    if (brief->has_ratings)
        read_put_when(head, "ratings_removal_on", MAX(ratings, first));
}

static void put_coordinators(struct file *file, json_t *head, const struct read_brief *brief)
{
    const struct application_state *state = file->state;
    const struct wf_ethics *code =
        file->policy->ethics ? wf_ethics_of(file->policy->ethics, brief->association) : NULL;
    bool is_decided =
        state->state > APPLICATION_UNDER_REVIEW && state->state <= APPLICATION_ENDORSED;
    wf_date decided_on =
        application_passed_undecided(state) ? state->decided_on : brief->tally.last;
    put_way(file, head, brief);
    wf_put_flag(head, "can_confirm",
                application_is_draft(state->state) || application_is_with_reviewers(state->state));
    put_removal(file, head, brief);
    wf_put_flag(head, "by_hand", brief->by_hand);
    wf_put_flag(head, "can_decide",
                !brief->is_held && brief->bar != BAR_NOT_NEEDED &&
                    application_is_coordinators(file->policy, state));
    wf_put_flag(head, "can_correct",
                !brief->is_held && is_decided && !state->ratings_removed_on &&
                    decided_on != WF_NO_DATE && state->exam.step != EXAM_SCORING);
    wf_put(head, "pending", pending_json(&state->pending));
    wf_put(head, "extension", extension_json(file));
    wf_put(head, "reminded", reminded_json(file));
    wf_put(head, "involved", involved_json(state));
    wf_put_optional(head, "advisor_id", state->advisor);
    wf_put_optional(head, "ethics_version", code ? code->version : "paper");
    read_put_when(head, "last_on", application_last_day(file->policy, state));
    read_put_when(head, "decided_on", is_decided ? decided_on : 0);
    read_put_when(head, "endorsed_on", brief->endorsed_on);
    read_put_when(head, "member_on", state->member_until);
    read_put_when(head, "overtaken_at", state->overtaken_at);
    read_put_when(head, "nudge_at", state->nudge_at);
    read_put_when(head, "short_on", state->form.event[0] ? state->form.on : 0);
}

static void put_reviewers(const struct file *file, json_t *head)
{
    static const char *const of_others[] = {"split",      "stage",  "wait",    "side",
                                            "awaited_id", "due_on", "since_at"};
    const struct application_state *state = file->state;
    int32_t place = (int32_t)(file->own - state->reviewers);
    bool is_turn = file->own->decision != DECIDES_NOTHING ||
                   application_is_reviewers_turn(file->policy, state, place);
    for (size_t i = 0; i < G_N_ELEMENTS(of_others); i++)
        (void)json_object_del(head, of_others[i]);
    read_put_when(head, "due_on", file->own->due);
    read_put_when(head, "opens_at", state->due);
    wf_put_flag(head, "is_turn", is_turn);
    wf_put_flag(head, "has_sent", file->own->decision != DECIDES_NOTHING);
    if (strcmp(state->pending.reviewer, file->own->id) == 0)
        wf_put(head, "pending", pending_json(&state->pending));
}

static json_t *head_json(struct file *file)
{
    const struct application_state *state = file->state;
    struct read_brief *brief = read_brief_new(state);
    const struct wf_edition *edition =
        application_review_edition(file->asked->association, &brief->tally,
                                   state->round > 0 ? state->submitted_on : file->asked->today);
    json_t *head = read_brief_json(file->asked, file->id, brief);
    wf_put_number(head, "seen", state->since);
    wf_put_flag(head, "is_draft", application_is_draft(state->state));
    wf_put_flag(head, "is_in_review", application_is_with_reviewers(state->state));
    wf_put_flag(head, "coordinator_decides",
                edition->decided_by == WF_DECIDED_BY_COORDINATOR ||
                    application_needs_coordinator(state));
    wf_put_number(head, "reviews_needed", MAX(edition->reviewers, 1));
    wf_put_flag(head, "may_disclose",
                edition->waiver_disclosure != WF_DISCLOSE_NOTHING &&
                    !application_waived_any(state));
    wf_put(head, "raters", raters_json(state));
    wf_put(head, "reviews", reviews_json(file));
    wf_put(head, "exceptions", exceptions_json(file));
    wf_put(head, "last_form", last_form_json(file));
    if (file->own)
        put_reviewers(file, head);
    else
        put_coordinators(file, head, brief);
    g_free(brief);
    return head;
}

static json_t *evidence_json(struct file *file)
{
    const struct application_state *state = file->state;
    struct requirement_list list;
    wf_date on =
        state->recheck && state->decided_on != WF_NO_DATE ? state->decided_on : state->submitted_on;
    if (application_is_with_reviewers(state->state))
        (void)application_judge_approval(file->policy, state, file->asked->now, &list);
    else
        (void)application_judge_on(file->policy, state,
                                   application_is_draft(state->state) ? WF_NO_DATE : on,
                                   file->asked->now, &list);
    json_t *evidence = read_evidence_json(state, &list),
           *entries = json_object_get(evidence, "entries");
    for (size_t i = 0; i < json_array_size(entries); i++) {
        json_t *entry = json_array_get(entries, i);
        if (wf_flag_in(entry, "dropped"))
            put_why(file, entry,
                    find_entry(file, APPLICATION_EVENT_ENTRY_WITHDRAWN,
                               json_pack("{s:s}", "item", wf_text_in(entry, "entry"))));
    }
    return evidence;
}

/* The applicant's copy chooses from what is opened here. */
static json_t *held_json(struct file *file)
{
    if (person_directory_refresh(file->asked->intake, file->error) < 0)
        return NULL;
    json_auto_t *opened = log_json(file);
    wf_put(opened, "exceptions", exceptions_json(file));
    wf_put(opened, "extension", extension_json(file));
    return read_held_file(file->asked, file->id, file->state, opened);
}

/* ---- what a decision would lead to ---- */

struct trial {
    struct application_event event;
    struct application_state held, after, listed;
    struct application_effects effects;
};

/* Without a decision it tries the correction of the last one. */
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

static json_t *letter_json(const struct file *file, const struct trial *trial)
{
    for (int32_t i = 0; i < trial->effects.count; i++) {
        const struct application_effect *effect = &trial->effects.list[i];
        if (effect->kind != APPLICATION_MAIL || effect->mail == APPLICATION_MAIL_ADVISOR_UPDATE)
            continue;
        struct application_letter letter = application_letter(file->policy, file->id, &trial->after,
                                                              effect, trial->held.pending.until);
        return json_pack("{s:s s:o}", "template", letter.template_name, "arguments",
                         letter.arguments);
    }
    return NULL;
}

/* The letter of an endorsement follows the standing's answer. */
static void answer_grant(const struct file *file, struct trial *trial)
{
    wf_time until = trial->held.pending.until;
    if (!trial->after.grant.is_awaited)
        return;
    trial->event = (struct application_event){.kind = APPLICATION_EVENT_GRANT_ANSWERED,
                                              .is.answer.asked = trial->after.grant.asked};
    (void)application_step(file->policy, &trial->after, &trial->event, until, &trial->listed,
                           &trial->effects);
}

/* The real event gets the same findings.  If the record cannot be read now, it is read again then. */
static void check_grant(const struct file *file, struct application_event *event)
{
    struct person_state *person = g_malloc(sizeof *person);
    struct wf_error error = {0};
    if (event->kind == APPLICATION_EVENT_RECALL &&
        person_check_read(file->asked->intake, file->state->registration.person, person, &error) ==
            0)
        person_check_grant(person, file->id, file->state, &event->grant_has_moved,
                           &event->grant_is_superseded);
    g_free(person);
}

/* Takes the real steps on a copy: {state, letter} or {refusal}. */
static json_t *trial_json(const struct file *file)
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
        wf_put(answer, "letter", letter_json(file, trial));
    } else {
        wf_put_optional(answer, "refusal", application_reasons[verdict.reason].text);
    }
    g_free(trial);
    return answer;
}

/* ---- the answer ---- */

/* A reviewer reads a file only while it is in review with them. */
static bool may_read(struct file *file)
{
    const Endorse__V1__StaffQuestion *question = file->asked->question;
    const struct application_state *state = file->state;
    if (!state || strcmp(state->registration.association, question->association) != 0)
        return false;
    if (question->role != STAFF_REVIEWER)
        return true;
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (!state->reviewers[i].withdrawn && strcmp(state->reviewers[i].id, question->person) == 0)
            file->own = &state->reviewers[i];
    }
    return file->own && application_is_with_reviewers(state->state);
}

static json_t *part_json(struct file *file)
{
    const char *part = wf_text_in(file->asked->arguments, "part");
    if (!may_read(file)) {
        (void)wf_fail(file->error, WF_NOT_FOUND, "no such application");
        return NULL;
    }
    if (strcmp(part, "trial") == 0 && !file->own)
        return trial_json(file);
    if (!file->state->removed_on &&
        application_log_read(wf_worker_store(file->asked->intake->worker), file->id, file->log,
                             file->error) < 0)
        return NULL;
    json_t *answer = strcmp(part, "evidence") == 0             ? evidence_json(file)
                     : strcmp(part, "held") == 0 && !file->own ? held_json(file)
                     : strcmp(part, "log") == 0 && !file->own  ? log_json(file)
                                                               : head_json(file);
    if (!file->has_failed)
        return answer;
    json_decref(answer);
    return NULL;
}

int read_one_file(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error)
{
    struct read_asked asked;
    (void)worker;
    if (read_asked_open(&asked, service, payload, error) < 0)
        return -1;
    struct file file = {.asked = &asked,
                        .policy = &asked.intake->policy,
                        .id = id,
                        .state = state,
                        .log = json_array(),
                        .error = error};
    json_t *answer = part_json(&file);
    json_decref(file.log);
    return read_asked_reply(&asked, answer, reply);
}
