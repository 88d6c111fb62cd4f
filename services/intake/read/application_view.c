/* Makes the JSON of an application for one audience, such as a portal, a coordinator, a reviewer, or the applicant.
 * application_members.def and own_members.def list each member with who may see it.  They are included near the end,
 * where they expand into the functions named *_view.  Most functions above them compute a value that does not fit in
 * a row, so their callers are in those lists.  application_view() prepares what the wanted part needs, and picks its
 * view.
 *
 * `at` is the struct application_showing of this answer, and a step is an entry of the application's log, which is
 * newest first.  A helper that fails sets at->has_failed, which voids the whole answer. */
#include "application_statement.h"
#include "read_view.h"
#include "wf_pick.h"

#include "account.h"
#include "application_details.h"
#include "application_emerging.h"
#include "application_exam_plan.h"
#include "application_outcomes.h"
#include "application_retention.h"
#include "application_scores.h"
#include "application_staff.h"
#include "application_words.h"
#include "person_directory.h"
#include "person_visible_names.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_json.h"
#include "wf_json_array.h"
#include "wf_labels.h"
#include "wf_material.h"
#include "wf_people.h"
#include "wf_personal.h"
#include "wf_sector.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

#include "read_texts.def"

enum { WAITING_BYTES = 8 * 1024 };                /* of the unanswered questions in one notice */
enum { MESSAGE_BYTES = 40 * 1024 };               /* of all questions and answers */
enum { ID_BYTES = 16000, LOG_BYTES = 96 * 1024 }; /* keep the fullest application within a frame */

#define SHOWING struct application_showing
/* Calls `say` with at->text as its last argument, and gives the text that it wrote.  The next SAID() or open_text()
 * overwrites that text. */
#define SAID(say, ...)                                                                             \
    (wf_buffer_clear(&at->text), say(__VA_ARGS__, &at->text), wf_buffer_string(&at->text))

static const char *const entry_kinds[] = {[ENTRY_EDUCATION] = "education",
                                          [ENTRY_WORK] = "work",
                                          [ENTRY_TRAINING] = "training",
                                          [ENTRY_RSC] = "rsc"};
static const char *const enrollments[] = {"not known yet", "no", "yes"};
static const char *const routes[] = {[ROUTE_REVIEW] = "review",
                                     [ROUTE_DECISION] = "decision",
                                     [ROUTE_EXAM] = "exam",
                                     [ROUTE_REGISTRY] = "registry"};
static const char *const exam_steps[] = {[EXAM_ELIGIBLE] = "eligible",
                                         [EXAM_SCHEDULED] = "scheduled",
                                         [EXAM_SCORING] = "scoring",
                                         [EXAM_FAILED] = "failed",
                                         [EXAM_OVER] = "over"};
static const char *const exam_statuses[] = {[EXAM_ELIGIBLE] = "canceled",
                                            [EXAM_SCHEDULED] = "scheduled",
                                            [EXAM_SCORING] = "being-scored",
                                            [EXAM_FAILED] = "not-passed",
                                            [EXAM_OVER] = "passed"};

/* ---- sealed texts and the log ---- */

/* Decrypts a stored text.  `label` is the label of a coordinator's text, which opens as "" once erased, or NULL for
 * any other text. */
static const char *open_text(SHOWING *at, const char *stored, const char *label)
{
    const struct application_registration *registration = &at->state->registration;
    struct wf_about about = {0};
    if (at->has_failed || !stored[0])
        return "";
    struct wf_store *store = wf_worker_store(at->intake->worker);
    const uint8_t *key = at->intake->person_key;
    (void)g_strlcpy(about.application, at->id, sizeof about.application);
    (void)g_strlcpy(about.person, registration->person, sizeof about.person);
    (void)g_strlcpy(about.association, registration->association, sizeof about.association);
    wf_buffer_clear(&at->text);
    at->has_failed =
        (label ? wf_personal_open_words(store, key, &about, label, stored, &at->text, at->error)
               : wf_personal_show(store, key, &about, stored, &at->text, at->error)) < 0;
    return wf_buffer_string(&at->text);
}
/* A field that fields.def calls SEALED, and the two texts of a step in the log. */
#define opened(at, sealed) open_text(at, sealed, NULL)
#define why_of(at, step) open_text(at, wf_text_in(step, "why"), APPLICATION_SEALED_WHY)
#define words_of(at, step) open_text(at, wf_text_in(step, "words"), APPLICATION_SEALED_WORDS)

static json_t *words_told(SHOWING *at, const json_t *step)
{
    const json_t *sealed = json_object_get(step, "told");
    json_t *words = sealed ? json_array() : NULL;
    for (size_t i = 0; i < json_array_size(sealed); i++)
        wf_append(words, json_string(open_text(at, json_string_value(json_array_get(sealed, i)),
                                               APPLICATION_SEALED_WORDS)));
    return words;
}

/* Returns the newest step of the kind `did` that has the given members, or NULL.  `format` and what follows it are
 * as for json_pack(): "{s:i}", "round", 2 finds a step of round 2. */
static const json_t *find_step(SHOWING *at, enum application_event_id did, const char *format, ...)
{
    const json_t *found = NULL;
    va_list members;
    va_start(members, format);
    json_auto_t *pattern = json_vpack_ex(NULL, 0, format, members);
    va_end(members);
    wf_put_optional(pattern, "did", application_event_name(did));
    for (size_t i = 0; !found && i < json_array_size(at->log); i++) {
        const json_t *step = json_array_get(at->log, i);
        const char *name;
        json_t *value;
        found = step;
        json_object_foreach(pattern, name, value)
        {
            if (!json_equal(value, json_object_get(step, name)))
                found = NULL;
        }
    }
    return found;
}

static const json_t *step_by(const char *by, const json_t *step)
{
    return strcmp(wf_text_in(step, "by"), by) == 0 ? step : NULL;
}

static const json_t *extending_step(SHOWING *at)
{
    return step_by(at->state->extension.by, find_step(at, APPLICATION_EVENT_EXTENDED, "{}"));
}

static const char *why_extended(SHOWING *at)
{
    const json_t *step = extending_step(at);
    return step ? why_of(at, step) : opened(at, at->state->extension.reason);
}

static const json_t *own_step(SHOWING *at, enum application_event_id did, int32_t round)
{
    return find_step(at, did, "{s:i s:s}", "round", round, "person", at->own->id);
}

static bool is_draft_step(const json_t *step)
{
    return strcmp(wf_text_in(step, "did"), application_event_name(APPLICATION_EVENT_DRAFT)) == 0;
}

/* What was last typed into the form of a review or a decision in this round, even if it was undone. */
static const json_t *last_form(SHOWING *at)
{
    int32_t round = at->state->round;
    if (!at->own)
        return find_step(at, APPLICATION_EVENT_RULING, "{s:i}", "round", round);
    const json_t *draft = own_step(at, APPLICATION_EVENT_DRAFT, round);
    const json_t *sent = own_step(at, APPLICATION_EVENT_REVIEW, round);
    return wf_number_in(draft, "version") > wf_number_in(sent, "version") ? draft : sent;
}

/* The newest step by which staff changed this entry, or with NULL any, during the review. */
static const json_t *amending_step(const SHOWING *at, const char *entry)
{
    wf_time began = application_is_with_reviewers(at->state->state) ? at->state->submitted_at : 0;
    for (size_t i = 0; began && i < json_array_size(at->log); i++) {
        const json_t *step = json_array_get(at->log, i);
        if (wf_number_in(step, "at") > began &&
            g_str_has_prefix(wf_text_in(step, "did"), "entry") &&
            (!entry || strcmp(wf_text_in(step, "item"), entry) == 0))
            return step;
    }
    return NULL;
}

static const json_t *earlier_review(SHOWING *at)
{
    const json_t *step = NULL;
    for (int32_t round = at->state->round - 1; !step && round > 0; round--) {
        step = own_step(at, APPLICATION_EVENT_REVIEW, round);
        step = step ? step : own_step(at, APPLICATION_EVENT_DRAFT, round);
    }
    return step;
}

/* The reviewer's last review of its round, or a draft that no review has replaced. */
static bool is_own_last_word(SHOWING *at, const json_t *step)
{
    int32_t round = (int32_t)wf_number_in(step, "round");
    const json_t *sent = own_step(at, APPLICATION_EVENT_REVIEW, round);
    return step == sent || (step == own_step(at, APPLICATION_EVENT_DRAFT, round) &&
                            wf_number_in(step, "version") > wf_number_in(sent, "version"));
}

/* The state's name for a reviewer.  Once the exam has begun it stays APPLICATION_EXAM_ELIGIBLE, so that they do not
 * learn the result. */
static const char *state_for_reviewer(const struct read_brief *brief)
{
    return application_state_name(brief->exam_step != EXAM_ELIGIBLE ? APPLICATION_EXAM_ELIGIBLE
                                                                    : brief->state);
}

/* Returns {log, is_cut, next?}: the newest steps, as `view` shows them, until LOG_BYTES is reached.  With `next` as the
 * argument `after`, it goes on with older steps.  That cursor is a step's version, which new steps do not shift. */
static json_t *open_log(SHOWING *at, wf_show_f *view)
{
    json_t *steps = json_array();
    size_t bytes = 0, i = 0, count = json_array_size(at->log);
    int64_t first = at->after && at->after[0] ? g_ascii_strtoll(at->after, NULL, 10) : INT64_MAX;
    while (i < count && wf_number_in(json_array_get(at->log, i), "version") > first)
        i++;
    for (; i < count && bytes < LOG_BYTES; i++) {
        json_t *step = view(at, (int32_t)i);
        bytes += json_dumpb(step, NULL, 0, JSON_COMPACT);
        wf_append(steps, step);
    }
    return json_pack("{s:o s:b s:s*}", "log", steps, "is_cut", i < count, "next",
                     i < count ? wf_number(wf_number_in(json_array_get(at->log, i), "version"))
                               : NULL);
}

/* ---- evidence ---- */

static const char *doubt_of(const struct requirement_list *list, enum requirement_of of,
                            int32_t index)
{
    for (int32_t i = list->doubt_count; i-- > 0;) {
        if (list->doubts[i].of == of && list->doubts[i].index == index)
            return requirement_doubt_row(list->doubts[i].why)->text;
    }
    return NULL;
}

static void say_entry_doubt(const SHOWING *at, int32_t index, const char *locale,
                            struct wf_buffer *text)
{
    FOR_EACH (doubt, doubts, at->list) {
        if (doubt->of == REQUIREMENT_OF_ENTRIES && doubt->index == index)
            requirements_format_doubt(at->state, at->list, doubt, locale, text);
    }
}

/* True if an earlier supervision entry overlaps this one.  The rules count both, so it is
 * flagged. */
static bool overlaps_earlier(const SHOWING *at, int32_t index)
{
    const struct application_entry *all = at->state->entries, *entry = &all[index];
    for (int32_t i = 0; entry->kind == ENTRY_RSC && !entry->withdrawn && i < index; i++) {
        if (all[i].kind == ENTRY_RSC && !all[i].withdrawn && all[i].group == entry->group &&
            all[i].from <= entry->until && entry->from <= all[i].until &&
            !doubt_of(at->list, REQUIREMENT_OF_ENTRIES, i) &&
            strcmp(application_who_provided(at->state, all[i].provider),
                   application_who_provided(at->state, entry->provider)) == 0)
            return !doubt_of(at->list, REQUIREMENT_OF_ENTRIES, index);
    }
    return false;
}

/* The text of the doubt RATING_NOT_NEW, or NULL. A rater's other doubts show in other members. */
static const char *age_doubt_of(const struct requirement_list *list, int32_t index)
{
    const char *text = requirement_doubt_row(REQUIREMENT_DOUBT_RATING_NOT_NEW)->text;
    return list && doubt_of(list, REQUIREMENT_OF_RATERS, index) == text ? text : NULL;
}

static bool is_vetted_on_record(const SHOWING *at, const struct application_rater *rater)
{
    wf_date day = application_day(at->policy, at->state, rater->at);
    return application_was_vetted(at->state, rater->id, day, day);
}

static int32_t doubts_left_out(const SHOWING *at)
{
    size_t named = json_array_size(json_object_get(at->reported, "notCounted"));
    return at->list ? at->list->doubt_count - (int32_t)named : 0;
}

static bool has_transcript(const struct application_state *state,
                           const struct application_entry *entry, bool official)
{
    FOR_EACH (transcript, transcripts, state) {
        if (strcmp(transcript->entry, entry->id) == 0)
            return transcript->official == official;
    }
    return false;
}

static const struct application_transcript *reused_transcript(const struct application_state *state,
                                                              const struct application_entry *entry)
{
    return FIRST(one, transcripts, state, one->origin[0] && strcmp(one->entry, entry->id) == 0);
}

/* Returns the ID of the last rater who meets a requirement for a role, or NULL. */
static const char *rater_for(const struct application_state *state,
                             const struct requirement_result *result)
{
    for (int32_t i = state->rater_count; result->roles && i-- > 0;) {
        if (requirement_set_has(&result->by, i))
            return state->raters[i].id;
    }
    return NULL;
}

static json_t *advice_of(SHOWING *at)
{
    json_t *advice = at->has_failed ? NULL : read_advice(at);
    at->has_failed = !advice;
    return advice;
}

/* Reviewers and advisors are volunteers from the same profession, and money has no part in their work. */
static bool hides_money(const SHOWING *at, const char *requirement)
{
    return at->audience & (TO_REVIEWER | TO_ADVISOR) && g_str_has_suffix(requirement, "-fee");
}

/* The applicant and their advisor see each other's name and address, as their letters have them. */
static json_t *from_card(SHOWING *at, const char *person, bool is_email)
{
    struct wf_person_card card = {.association = at->state->registration.association};
    (void)g_strlcpy(card.id, person, sizeof card.id);
    at->has_failed = at->has_failed ||
                     (person[0] && wf_people_read(wf_worker_store(at->intake->worker),
                                                  at->intake->person_key, &card, 1, at->error));
    const char *text = is_email ? card.email : card.name;
    return text[0] ? json_string(text) : NULL;
}

static json_t *name_of_staff(SHOWING *at, const char *account)
{
    json_t *name = from_card(at, account, false);
    return name ? name : json_string(TEXT_FORMER_STAFF);
}

/* read_file.c has taken out the words that this reader may not see. */
static bool is_message(const json_t *step)
{
    return json_object_get(step, "note") && wf_number_in(step, "topic") > NOTICE_ANSWER;
}

static const json_t *last_message(const SHOWING *at)
{
    return FIRST_IN(step, at->log, is_message(step));
}

/* When it was asked, or 0. */
static wf_time newest_question(const SHOWING *at)
{
    return wf_number_in(FIRST_IN(step, at->log, is_message(step) && !wf_flag_in(step, "ends")),
                        "at");
}

/* The newest questions and answers that fit a frame, with the oldest of them first. */
static json_t *newest_messages(SHOWING *at, wf_show_f *view, bool *is_cut)
{
    json_t *list = json_array();
    size_t bytes = 0;
    for (size_t i = 0; i < json_array_size(at->log) && !*is_cut; i++) {
        json_auto_t *message = view(at, (int32_t)i);
        *is_cut = message && bytes > MESSAGE_BYTES;
        if (message && !*is_cut) {
            bytes += json_dumpb(message, NULL, 0, JSON_COMPACT);
            (void)json_array_insert(list, 0, message);
        }
    }
    return list;
}

static bool advisor_reads(SHOWING *at)
{
    if (!application_advisor_reads(at->state, at->state->advisor))
        return false;
    json_auto_t *team = account_team(at->intake, at->state->registration.association, STAFF_ADVISOR,
                                     &(struct wf_error){0});
    return wf_array_find(team, "person", at->state->advisor) != NULL;
}

/* Ratings are among these, because even a count of them can tell what a rater answered. */
static bool is_confidential(enum requirement_id id)
{
    return requirement_row(id)->of == REQUIREMENT_OF_RATERS || id == REQUIREMENT_SANCTION ||
           id == REQUIREMENT_STATEMENT;
}

static const char *version_in_force(const SHOWING *at, enum wf_material_kind kind)
{
    struct wf_material_need need = {.association = at->brief->association, .now = at->now};
    const struct wf_material *text = wf_material_first(at->policy->materials, kind, &need);
    return text ? text->name : "paper";
}

/* The day as of which the requirements are judged.  WF_NO_DATE means today. */
static wf_date day_to_judge(const SHOWING *at)
{
    if (application_is_draft(at->state->state))
        return WF_NO_DATE;
    return at->state->submitted_on != WF_NO_DATE
               ? at->state->submitted_on
               : application_day(at->policy, at->state, at->state->since);
}

static void judge_for_portal(SHOWING *at, struct requirement_list *list)
{
    if (at->state->removed_on) { /* Nothing is left to judge, but portals expect the members. */
        at->reported = json_pack("{s:[] s:[]}", "requirements", "notCounted");
    } else if (application_judge_on(at->policy, at->state, day_to_judge(at), at->now, list)) {
        at->list = list;
        at->reported = json_object();
        requirements_put_outcome(at->reported, at->state, list, ID_BYTES);
    }
}

static void judge_for_staff(SHOWING *at, struct requirement_list *list)
{
    const struct application_state *state = at->state;
    if (application_is_draft(state->state) || state->submitted_on == WF_NO_DATE)
        (void)application_judge(at->policy, state, at->now, list);
    else
        (void)application_judge_approval(at->policy, state, at->now, list);
    at->list = list;
}

/* ---- words ---- */

static const char *name_of(const SHOWING *at, const char *person)
{
    return person_cards_name(at->intake, person, at->brief->association);
}

static void say_code(const char *code, struct wf_buffer *text)
{
    g_autofree char *words = g_strdelimit(g_strdup(code), "-", ' ');
    wf_buffer_text(text, words);
}

/* Appends codes that are not on the list of competencies.  Those like "TF-3" stay, and the others become words. */
static void say_unlisted(const json_t *codes, struct wf_buffer *text)
{
    FOR_EACH_IN (code, codes) {
        wf_buffer_text(text, text->length ? ", " : "");
        if (strpbrk(json_string_value(code), G_CSET_A_2_Z "."))
            wf_buffer_text(text, json_string_value(code));
        else
            say_code(json_string_value(code), text);
    }
}

/* "MHS-IMH" */
static void say_claim(const struct application_entry *entry, int32_t age_line,
                      struct wf_buffer *text)
{
    wf_buffer_format(
        text, "%s-%s", wf_category_code(entry->provider_category),
        wf_age_line_code(entry->provider_age_line ? entry->provider_age_line : age_line));
}

static void format_waiting(const SHOWING *at, struct wf_buffer *text)
{
    json_auto_t *reasons = application_sent_reasons(at->policy, at->state, NULL);
    application_format_waiting_with(at->policy, at->state, reasons, text);
}

static void format_item(const json_t *item, struct wf_buffer *text)
{
    const json_t *facts = json_object_get(item, "facts");
    wf_buffer_text(text, wf_text_in(item, "text"));
    if (json_object_get(item, "provider"))
        wf_buffer_format(text, " (%s)", wf_text_in(item, "provider"));
    for (size_t i = 0; i < json_array_size(facts); i++)
        wf_buffer_format(text, " (%s: %s)", wf_text_in(json_array_get(facts, i), "label"),
                         wf_text_in(json_array_get(facts, i), "text"));
}

/* A person's copy has a sentence in place of each entry or fee. */
static json_t *in_words(SHOWING *at, json_t *items)
{
    for (size_t i = 0; i < json_array_size(items); i++)
        (void)json_array_set_new(items, i,
                                 json_string(SAID(format_item, json_array_get(items, i))));
    return items;
}

static json_t *entries_in_words(SHOWING *at, wf_show_f *view, bool withdrawn)
{
    json_t *items = json_array();
    for (int32_t i = 0; i < at->state->entry_count; i++) {
        if (at->state->entries[i].withdrawn == withdrawn)
            wf_append(items, view(at, i));
    }
    return in_words(at, items);
}

static json_t *reasons_in_words(SHOWING *at)
{
    json_auto_t *codes = application_sent_reasons(at->policy, at->state, NULL);
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(codes); i++)
        wf_append(list, json_string(SAID(application_format_reason_in,
                                         json_string_value(json_array_get(codes, i)), at->locale)));
    return list;
}

/* ---- the review, the exam, and the end ---- */

static bool owes_answer(const struct application_state *state)
{
    return state->state == APPLICATION_MORE_INFORMATION || state->state == APPLICATION_DEFERRED;
}

static const struct wf_edition *review_edition(const SHOWING *at)
{
    wf_date on = at->state->round > 0 ? at->state->submitted_on : at->asked->today;
    return application_review_edition(at->asked->association, &at->brief->tally, on);
}

static wf_date decided_on(const SHOWING *at)
{
    if (at->state->state <= APPLICATION_UNDER_REVIEW || at->state->state > APPLICATION_ENDORSED)
        return WF_NO_DATE;
    return application_passed_undecided(at->state) ? at->state->decided_on : at->brief->tally.last;
}

static json_t *reminded(const SHOWING *at)
{
    const struct application_state *state = at->state;
    struct application_reminded whom = application_whom_to_remind(at->policy, state, at->now);
    json_t *list = json_pack("[s*]", whom.applicant ? state->registration.person : NULL);
    for (int32_t i = 0; i < state->rater_count; i++) {
        if (whom.raters >> i & 1)
            wf_append(list, json_string(state->raters[i].id));
    }
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (whom.reviewers >> i & 1)
            wf_append(list, json_string(state->reviewers[i].id));
    }
    return list;
}

static const char *why_category_stays(const struct application_state *state)
{
    bool is_late = state->state != APPLICATION_REGISTERED && state->round > 0;
    return is_late ? application_reasons[APPLICATION_REASON_CATEGORY_LATE].text : "";
}

/* The people who may not review the application: applicant, advisor, raters, and providers. */
static json_t *involved(const struct application_state *state)
{
    json_t *list =
        json_pack("[s s*]", state->registration.person, state->advisor[0] ? state->advisor : NULL);
    FOR_EACH (rater, raters, state)
        wf_append(list, json_string(rater->id));
    FOR_EACH (provider, providers, state)
        wf_append(list, json_string(provider->id));
    return list;
}

/* False before the result's release, and for operators. */
static bool has_exam_result(const SHOWING *at)
{
    const struct application_exam *exam = &at->state->exam;
    return at->policy && exam->attempt && (exam->step == EXAM_FAILED || exam->step == EXAM_OVER);
}

static const char *exam_status(const SHOWING *at)
{
    const struct application_exam *exam = &at->state->exam;
    if (!has_exam_result(at) && at->state->state != APPLICATION_EXAM_ELIGIBLE)
        return exam_statuses[EXAM_ELIGIBLE];
    return exam->step == EXAM_SCORING && exam->are_essays_lost ? "essays-needed"
                                                               : exam_statuses[exam->step];
}

static json_t *exam_result(const SHOWING *at)
{
    static const struct application_effect result_effect = {.outcome.id =
                                                                INTAKE_OUTCOME_EXAM_RESULT};
    if (!has_exam_result(at))
        return NULL;
    return application_exam_outcome(at->policy->materials, at->state, &result_effect);
}

/* A list of the result, without the codes of the criteria. */
static json_t *of_exam_result(const SHOWING *at, const char *name)
{
    json_auto_t *result = exam_result(at);
    const json_t *criteria = json_object_get(result, "criteria");
    for (size_t i = 0; i < json_array_size(criteria); i++)
        (void)json_object_del(json_array_get(criteria, i), "criterion");
    return read_member(result, name);
}

/* The day on which its contents or its ratings will be deleted. */
static wf_date removal_on(SHOWING *at, bool of_ratings)
{
    wf_date first = WF_NO_DATE, ended = application_day(at->policy, at->state, at->state->since);
    wf_date day = application_removal_day(at->asked->association, ended, of_ratings);
    if (!application_state_is_final(at->state->state) || day == WF_NO_DATE)
        return WF_NO_DATE;
    if (application_retention_first_day(at->intake, at->asked->association, &first, at->error))
        at->has_failed = true;
    return MAX(day, first);
}

/* ---- notices, and the applicant's own pages ---- */

static bool is_erased_here(SHOWING *at, const char *person)
{
    bool is_erased = false;
    at->has_failed = at->has_failed || application_named_is_erased(
                                           at->intake, person, at->state->registration.association,
                                           &is_erased, at->error);
    return is_erased;
}

/* The newest step with that number in a member. */
static const json_t *step_with(const SHOWING *at, const char *name, int64_t number)
{
    for (size_t i = 0; number && i < json_array_size(at->log); i++) {
        if (wf_number_in(json_array_get(at->log, i), name) == number)
            return json_array_get(at->log, i);
    }
    return NULL;
}
#define newest_notice(at, topic) step_with(at, "topic", topic)

/* The applicant's newest message on the topic, or NULL if a later notice, such as an uploaded
 * transcript, came without one. */
static const json_t *current_notice(SHOWING *at, int32_t topic)
{
    const json_t *step = newest_notice(at, topic);
    return wf_number_in(step, "at") < at->state->noticed_at[topic] - WF_SECOND ? NULL : step;
}

/* The applicant's note on a topic.  For a topic of questions, it joins all those since the last answer. */
static json_t *note_of(SHOWING *at, int32_t topic)
{
    g_autoptr(GString) all = g_string_new(
        topic < NOTICE_ANSWER ? opened(at, wf_text_in(current_notice(at, topic), "note")) : "");
    for (size_t i = 0;
         topic > NOTICE_ANSWER && i < json_array_size(at->log) && all->len < WAITING_BYTES; i++) {
        const json_t *step = json_array_get(at->log, i);
        if (wf_number_in(step, "topic") != topic)
            continue;
        if (wf_flag_in(step, "ends"))
            break;
        g_string_prepend(all, all->len ? "\n\n" : "");
        g_string_prepend(all, opened(at, wf_text_in(step, "note")));
    }
    return all->len ? json_string(all->str) : NULL;
}

/* What the applicant wrote in answer to the latest request. */
static const char *answer_to_reviewers(SHOWING *at)
{
    const json_t *step = newest_notice(at, NOTICE_ANSWER);
    /* Resubmitting starts a new round, so the answer is then in the round before. */
    int32_t round = at->state->round - !application_is_draft(at->state->state);
    return step && wf_number_in(step, "round") == round ? opened(at, wf_text_in(step, "note")) : "";
}

static json_t *messages_of(SHOWING *at)
{
    json_t *list = json_array();
    for (size_t i = json_array_size(at->log); i-- > 0;) {
        const json_t *step = json_array_get(at->log, i);
        if (json_object_get(step, "topic") && json_object_get(step, "note"))
            wf_append(list, json_string(opened(at, wf_text_in(step, "note"))));
    }
    return list;
}

/* What the applicant was asked before this round.  NULL if no request had words. */
static json_t *last_request(SHOWING *at)
{
    bool was_asked = at->state->round > 1 && application_is_with_reviewers(at->state->state);
    for (size_t i = 0; was_asked && i < json_array_size(at->log); i++) {
        const json_t *step = json_array_get(at->log, i);
        if (json_object_get(step, "told"))
            return words_told(at, step);
        if (strcmp(wf_text_in(step, "did"), application_event_name(APPLICATION_EVENT_RULING)) ==
                0 &&
            wf_number_in(step, "round") == at->state->round - 1 && json_object_get(step, "words"))
            return json_pack("[s]", words_of(at, step));
    }
    return NULL;
}

static json_t *words_to_applicant(SHOWING *at)
{
    const char *words[APPLICATION_VOICES];
    int32_t count = application_words_sent(at->state, words);
    json_t *list = json_array();
    for (int32_t i = 0; i < count; i++)
        wf_append(list, json_string(open_text(at, words[i], APPLICATION_SEALED_WORDS)));
    return list;
}

/* Writes what the requirement at `index` lacks.  It counts what still waits for the coordinator as confirmed,
 * unless the requirement would then be met.  All others are marked as met, so that only this one is written. */
static void say_missing(const SHOWING *at, int32_t index, struct wf_buffer *text)
{
    struct requirement_list one = *at->list;
    (void)application_count_waiting(at->policy, at->state, at->now, true, &one);
    if (one.results[index].met)
        one = *at->list;
    for (int32_t i = 0; i < one.count; i++)
        one.results[i].met = i != index;
    (void)g_strlcpy(one.locale, at->locale, sizeof one.locale);
    requirements_format_missing(at->state, &one, text);
}

static bool is_in_question(const SHOWING *at, const char *person, bool is_rater)
{
    for (int32_t i = 0; i < at->brief->question_count; i++) {
        const struct read_question *question = read_question_at(at->asked, at->brief, i);
        if (question && question->is_rater == is_rater && strcmp(question->person, person) == 0)
            return true;
    }
    return false;
}

/* A question that only the supervisor's name raises is left out, or it would tell that someone unlisted is endorsed. */
static bool is_entry_in_question(const SHOWING *at, int32_t index)
{
    return requirements_question_of_entry(at->state, at->list, index) == QUESTION_OPEN &&
           is_in_question(at, at->state->entries[index].provider, false);
}

static bool is_rater_in_question(const SHOWING *at, int32_t index)
{
    return requirements_miss_endorsement(at->list, index) &&
           is_in_question(at, at->state->raters[index].id, true);
}

/* True if the coordinator's confirmation of a rater or provider could meet this requirement. */
static bool is_with_coordinator(const SHOWING *at, int32_t index)
{
    enum requirement_id id = at->list->results[index].id;
    struct requirement_list if_confirmed = *at->list;
    bool has_rater_in_question = false;
    for (int32_t i = 0; id == REQUIREMENT_ENDORSED_RATERS && i < at->state->rater_count; i++)
        has_rater_in_question |= is_rater_in_question(at, i);
    return has_rater_in_question ||
           (at->brief->question_count > 0 && id != REQUIREMENT_ENDORSED_RATERS &&
            !application_is_reported(at->state, application_topic_of(id)) &&
            application_count_waiting(at->policy, at->state, at->now, true, &if_confirmed) &&
            if_confirmed.results[index].met);
}

static bool is_counted(const struct requirement_list *list, int32_t entry)
{
    bool counts = false;
    for (int32_t i = 0; i < list->count; i++)
        counts |= requirement_row(list->results[i].id)->of == REQUIREMENT_OF_ENTRIES &&
                  list->results[i].id != REQUIREMENT_TRANSCRIPTS &&
                  requirement_set_has(&list->results[i].by, entry);
    return counts;
}

/* Returns the net amount of a payment, in minor units. */
static int64_t held_of(const struct application_fee *fee)
{
    struct wf_payment money = application_fee_money(fee);
    return wf_payment_net(&money);
}

static json_t *count_entries(const struct application_state *state)
{
    json_t *counts = json_object();
    for (int32_t i = 0; i < state->entry_count; i++) {
        if (!state->entries[i].withdrawn && state->entries[i].kind != ENTRY_NONE)
            wf_put_more(counts, entry_kinds[state->entries[i].kind], 1);
    }
    return counts;
}

#include "application_members.def"
#include "own_members.def"

/* A person's copy has the figures of all entries in its head, so this adds only those with details. */
static json_t *entry_in_words(void *showing, int32_t i)
{
    SHOWING *at = showing;
    json_auto_t *entry = at->state->entries[i].details ? entry_view(at, i) : NULL;
    return entry ? json_string(SAID(format_item, entry)) : NULL;
}

/* A portal reads back every field that it sent. */
static json_t *entry_for_portal(void *showing, int32_t i)
{
    json_t *entry = entry_view(showing, i);
    json_auto_t *sent = entry ? as_sent_view(showing, i) : NULL;
    (void)json_object_update_missing(entry, sent);
    return entry;
}

static json_t *portfolio_view(SHOWING *at, enum read_part part)
{
    if (part == READ_COMPETENCIES)
        return read_competencies(at);
    return read_entries(at, at->audience == TO_APPLICANT ? entry_in_words
                            : at->audience == TO_PORTAL  ? entry_for_portal
                            : at->audience == TO_SELF    ? own_entry_view
                                                         : entry_view);
}

/* Advice on the best period takes for granted the supervisors whom the coordinator has yet to confirm. */
static void assume_confirmed_for_period(const SHOWING *at, struct requirement_list *list)
{
    if (at->brief->question_count == 0)
        return;
    struct requirement_list if_confirmed = *list;
    (void)application_count_waiting(at->policy, at->state, at->now, true, &if_confirmed);
    list->better_period = if_confirmed.better_period;
}

json_t *application_view(struct application_showing at, enum read_part part)
{
    static wf_show_f *const views[] = {[READ_HEAD] = head_view,
                                       [READ_EVIDENCE] = evidence_view,
                                       [READ_LOG] = log_view,
                                       [READ_ADVICE] = advice_view,
                                       [READ_WRITTEN] = written_view};
    struct requirement_list list;
    bool is_own = at.audience == TO_SELF && part != READ_ADVICE;
    if (part == READ_EVIDENCE || is_own || (part == READ_ENTRIES && at.audience & TO_READERS))
        judge_for_staff(&at, &list);
    g_autofree struct application_statement *statement = NULL;
    if (part == READ_EVIDENCE && at.audience & (TO_COORDINATOR | TO_WORKBOOK)) {
        at.statement = statement = g_new(struct application_statement, 1);
        application_statement_of(at.policy, at.state, &list, statement);
    }
    if (is_own)
        assume_confirmed_for_period(&at, &list);
    if ((part == READ_EVIDENCE || part == READ_ENTRIES) && at.audience & TO_READERS) {
        at.reviewed = application_reviewed_open(at.intake, at.id, at.state, at.error);
        if (!at.reviewed)
            return NULL;
    }
    if (part == READ_HEAD && at.audience == TO_PORTAL)
        judge_for_portal(&at, &list);
    if (part == READ_LOG || (part == READ_HEAD && at.audience == TO_APPLICANT))
        at.steps = open_log(&at, step_view);
    json_auto_t *object = part >= READ_ENTRIES ? portfolio_view(&at, part)
                          : is_own             ? own_view(&at, 0)
                                               : views[part](&at, 0);
    json_decref(at.details);
    json_decref(at.competencies);
    json_decref(at.reviewed);
    json_decref(at.reported);
    json_decref(at.steps);
    wf_buffer_fini(&at.text);
    return at.has_failed ? NULL : json_incref(object);
}

void application_show(const void *state, struct wf_buffer *json)
{
    struct application_showing at = {.audience = TO_OPERATOR, .state = state};
    json_auto_t *object = application_view(at, READ_HEAD);
    wf_json_dump(object, json);
}
