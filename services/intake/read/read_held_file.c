/* An application in its applicant's copy.  It has nothing that a rater answered, no reviewer, and no essay's result
 * before its release. */
#include "read_held.h"

#include "application_exam_plan.h"
#include "application_outcomes.h"
#include "application_words.h"
#include "person_cards.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_sector.h"

#include <glib.h>
#include <string.h>

static json_t *day_json(const struct read_asked *asked, wf_time at)
{
    return json_date(wf_policy_local_date(asked->intake->policy.book, asked->association, at));
}

static const char *name_of(const struct read_asked *asked, const char *person)
{
    return person_cards_name(asked->intake, person, asked->association->id);
}

/* Moves the text into the list. */
static void add_said(json_t *list, struct wf_buffer *text)
{
    (void)json_array_append_new(list, json_string(wf_buffer_string(text)));
    wf_buffer_fini(text);
}

static void add_evidence(const struct read_asked *asked, const struct application_state *state,
                         json_t *file)
{
    json_t *entries = json_array(), *withdrawn = json_array(), *fees = json_array();
    struct wf_buffer text = {0};
    for (int32_t i = 0; i < state->entry_count; i++) {
        const struct application_entry *entry = &state->entries[i];
        if (entry->kind == ENTRY_NONE)
            continue;
        application_describe_entry(entry, asked->association->locale, &text);
        if (name_of(asked, entry->provider)[0])
            wf_buffer_format(&text, " (%s)", name_of(asked, entry->provider));
        add_said(entry->withdrawn ? withdrawn : entries, &text);
    }
    for (int32_t i = 0; i < state->fee_count; i++) {
        application_describe_fee(&state->fees[i], asked->association->locale, &text);
        add_said(fees, &text);
    }
    wf_put(file, "entries", entries);
    wf_put(file, "withdrawnEntries", withdrawn);
    wf_put(file, "transcripts",
           state->transcript_count ? json_integer(state->transcript_count) : NULL);
    wf_put(file, "fees", fees);
    wf_put(file, "ethicsOn", json_date(state->ethics_on));
    wf_put(file, "agreementOn", json_date(state->agreement_on));
}

static json_t *raters_json(const struct read_asked *asked, const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->rater_count; i++) {
        const struct application_rater *rater = &state->raters[i];
        json_t *row = json_object();
        wf_put_optional(row, "rater", name_of(asked, rater->id));
        wf_put_optional(row, "role", requirements_role_name(rater->role));
        wf_put_flag(row, "waived", rater->waived);
        (void)json_array_append_new(list, row);
    }
    return list;
}

static json_t *reasons_json(const struct read_asked *asked, const struct application_state *state)
{
    json_auto_t *codes = application_told_reasons(&asked->intake->policy, state, NULL);
    json_t *list = json_array();
    struct wf_buffer text = {0};
    for (size_t i = 0; i < json_array_size(codes); i++) {
        application_say_reason(json_string_value(json_array_get(codes, i)), &text);
        add_said(list, &text);
    }
    return list;
}

static void add_exam(const struct read_asked *asked, const struct application_state *state,
                     json_t *file)
{
    static const struct application_effect told = {.outcome = INTAKE_OUTCOME_EXAM_RESULT};
    const struct application_exam *exam = &state->exam;
    if (exam->attempt == 0)
        return;
    json_t *row =
        json_pack("{s:i s:o*}", "attempt", exam->attempt, "sittingOn", json_date(exam->sitting_on));
    wf_put(file, "exam", row);
    /* The portal reported part one, so it does not wait for the essays' release. */
    if (exam->items) {
        wf_put_optional(row, "partOne", exam->part_one == EXAM_PASSED ? "passed" : "not-passed");
        wf_put_number(row, "correct", exam->correct);
        wf_put_number(row, "questions", exam->items);
    }
    if (exam->step != EXAM_FAILED && exam->step != EXAM_OVER)
        return;
    json_auto_t *result = application_exam_outcome(asked->intake->policy.forms, state, &told);
    json_t *criteria = json_object_get(result, "criteria");
    wf_put_optional(row, "result", exam->step == EXAM_OVER ? "passed" : "not-passed");
    wf_put(row, "points", json_incref(json_object_get(result, "score")));
    wf_put(row, "mostPoints", json_incref(json_object_get(result, "most")));
    for (size_t i = 0; i < json_array_size(criteria); i++)
        (void)json_object_del(json_array_get(criteria, i), "criterion");
    wf_put(file, "examScores", json_incref(criteria));
    wf_put(file, "examComments", json_incref(json_object_get(result, "comments")));
}

static void add_exceptions(const json_t *opened, json_t *file)
{
    const json_t *granted = json_object_get(opened, "exceptions"),
                 *extension = json_object_get(opened, "extension");
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(granted); i++) {
        const json_t *one = json_array_get(granted, i);
        json_t *row = json_object();
        wf_put_optional(row, "requirement", wf_text_in(one, "entry"));
        wf_put_optional(row, "requirement", wf_text_in(one, "code"));
        wf_put_optional(row, "reason", wf_text_in(one, "why"));
        (void)json_array_append_new(list, row);
    }
    wf_put(file, "exceptions", list);
    if (extension)
        wf_put(file, "extendedUntilOn", json_date((wf_date)wf_number_in(extension, "extended_on")));
    wf_put_optional(file, "extensionReason", wf_text_in(extension, "why"));
}

static bool did(const json_t *entry, enum application_event_id step)
{
    return strcmp(wf_text_in(entry, "did"), application_event_name(step)) == 0;
}

/* The reason for any other step can tell of a rating or a review. */
static bool is_about_applicant(const json_t *entry)
{
    static const enum application_event_id steps[] = {APPLICATION_EVENT_NOTE,
                                                      APPLICATION_EVENT_ENTRY_WITHDRAWN,
                                                      APPLICATION_EVENT_ENTRY_RESTORED,
                                                      APPLICATION_EVENT_FEE_WITHDRAWN,
                                                      APPLICATION_EVENT_FEE_REFUNDED,
                                                      APPLICATION_EVENT_WITHDRAWN,
                                                      APPLICATION_EVENT_REOPENED,
                                                      APPLICATION_EVENT_EXTENDED,
                                                      APPLICATION_EVENT_EXTENSION_UNDONE,
                                                      APPLICATION_EVENT_EXCEPTION,
                                                      APPLICATION_EVENT_EXCEPTION_WITHDRAWN};
    bool is = false;
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        is |= did(entry, steps[i]);
    return is;
}

/* The log is newest first.  No one outside may learn of a decision that is held or was undone. */
static void add_log(const struct read_asked *asked, const struct application_state *state,
                    const json_t *opened, json_t *file)
{
    const json_t *log = json_object_get(opened, "log");
    json_t *notes = json_array(), *emails = json_array();
    bool is_void = state->pending.kind == PENDING_RULING;
    for (size_t i = 0; i < json_array_size(log); i++) {
        const json_t *entry = json_array_get(log, i), *letters = json_object_get(entry, "letters");
        wf_time at = wf_number_in(entry, "at");
        bool is_ruling = did(entry, APPLICATION_EVENT_RULING);
        const char *text = is_about_applicant(entry) ? wf_text_in(entry, "why")
                           : is_ruling && !is_void   ? wf_text_in(entry, "words")
                                                     : "";
        is_void = did(entry, APPLICATION_EVENT_UNDO) || (is_void && !is_ruling);
        if (text[0])
            (void)json_array_append_new(notes,
                                        json_pack("{s:o s:s s:s}", "doneOn", day_json(asked, at),
                                                  "step", wf_text_in(entry, "did"), "note", text));
        for (size_t n = 0; n < json_array_size(letters); n++) {
            const char *letter = json_string_value(json_array_get(letters, n));
            if (!g_str_has_prefix(letter, "advisor-"))
                (void)json_array_append_new(
                    emails, json_pack("{s:o s:s}", "doneOn", day_json(asked, at), "about", letter));
        }
    }
    wf_put(file, "notes", notes);
    wf_put(file, "emails", emails);
    wf_put(file, "isCut", wf_flag_in(opened, "log_is_cut") ? json_true() : NULL);
}

json_t *read_held_file(const struct read_asked *asked, const char *id,
                       const struct application_state *state, const json_t *opened)
{
    const struct application_registration *registration = &state->registration;
    json_t *file = json_pack("{s:s s:s s:s}", "applicationId", id, "endorsement",
                             wf_category_title(wf_policy_edition(asked->association, asked->today),
                                               registration->category, registration->age_line),
                             "status", application_state_name(state->state));
    wf_put(file, "registeredOn", json_date(registration->on));
    wf_put(file, "submittedOn", json_date(state->submitted_on));
    wf_put(file, "decidedOn", json_date(state->decided_on));
    if (application_state_is_final(state->state))
        wf_put(file, "endedOn", day_json(asked, state->since));
    if (state->removed_on)
        wf_put(file, "removedOn", json_date(state->removed_on));
    wf_put_optional(file, "sector",
                    registration->sector ? wf_sector(registration->sector)->option : "");
    wf_put_optional(file, "discipline", registration->discipline);
    wf_put_optional(file, "advisor", name_of(asked, state->advisor));
    add_evidence(asked, state, file);
    wf_put(file, "raters", raters_json(asked, state));
    if (state->state == APPLICATION_MORE_INFORMATION || state->state == APPLICATION_DEFERRED)
        wf_put(file, "reasons", reasons_json(asked, state));
    add_exam(asked, state, file);
    add_exceptions(opened, file);
    add_log(asked, state, opened, file);
    return file;
}
