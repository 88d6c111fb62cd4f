/* Builds what an application sends out about its exam.  The first half has the messages to its paper, the record in
 * which the essays are scored: the sealed essays with the people who must not read them, an appeal, and the paper's
 * end.  The second half makes the JSON data of the exam's outcomes for the portal. */
#include "application_exam_plan.h"

#include "application_exam.h"
#include "outcome_plan.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

enum { PEOPLE = APPLICATION_RATERS + APPLICATION_REVIEWERS + 1 + APPLICATION_ENTRIES };

/* ---- to the paper ---- */

struct people {
    Endorse__V1__PaperPerson rows[PEOPLE];
    Endorse__V1__PaperPerson *list[PEOPLE];
    size_t count;
};

static void add_person(struct people *people, const char *id, Endorse__V1__PaperRole role)
{
    for (size_t i = 0; i < people->count; i++) {
        if (strcmp(people->rows[i].person_id, id) == 0)
            return;
    }
    if (!id[0] || people->count == PEOPLE)
        return;
    Endorse__V1__PaperPerson *row = &people->rows[people->count];
    endorse__v1__paper_person__init(row);
    row->person_id = id;
    row->role = role;
    people->list[people->count++] = row;
}

/* Includes replaced raters and withdrawn reviewers: no one who knew the application may read its paper. */
static void collect_people(struct people *people, const struct application_state *state)
{
    FOR_EACH (rater, raters, state)
        add_person(people, rater->id, ENDORSE__V1__PAPER_ROLE__PAPER_RATER);
    FOR_EACH (reviewer, reviewers, state)
        add_person(people, reviewer->id, ENDORSE__V1__PAPER_ROLE__PAPER_REVIEWER);
    add_person(people, state->advisor, ENDORSE__V1__PAPER_ROLE__PAPER_ADVISOR);
    for (int32_t i = 0; i < state->entry_count; i++)
        add_person(people, state->entries[i].provider, ENDORSE__V1__PAPER_ROLE__PAPER_SUPERVISOR);
}

void application_send_paper(struct wf_plan *plan, const struct application_state *after,
                            const struct application_event *event)
{
    const struct application_essay *essay = &event->is.essay;
    const struct application_registration *registration = &after->registration;
    Endorse__V1__PaperReceived message = ENDORSE__V1__PAPER_RECEIVED__INIT;
    struct people people = {.count = 0};
    collect_people(&people, after);
    message.application_id = event->meta.self.id;
    message.person_id = registration->person;
    message.association = registration->association;
    message.category = (Endorse__V1__Category)registration->category;
    message.age_line = (Endorse__V1__AgeLine)registration->age_line;
    message.form = essay->form;
    message.language = essay->language;
    message.sealed_answers =
        (ProtobufCBinaryData){.len = essay->sealed_size, .data = (uint8_t *)essay->sealed};
    message.n_people = people.count;
    message.people = people.list;
    wf_plan_send(plan, WF_MESSAGE_PAPER_RECEIVED, essay->handle, &message.base);
}

void application_appeal_paper(struct wf_plan *plan, const char *handle, int32_t kind)
{
    Endorse__V1__PaperAppealWanted message = ENDORSE__V1__PAPER_APPEAL_WANTED__INIT;
    message.kind = (Endorse__V1__AppealKind)kind;
    wf_plan_send(plan, WF_MESSAGE_PAPER_APPEAL_WANTED, handle, &message.base);
}

void application_end_paper(struct wf_plan *plan, const char *handle,
                           enum application_state_id state)
{
    Endorse__V1__PaperEnded message = ENDORSE__V1__PAPER_ENDED__INIT;
    message.reason =
        application_state_name(application_state_is_final(state) ? state : APPLICATION_WITHDRAWN);
    wf_plan_send(plan, WF_MESSAGE_PAPER_ENDED, handle, &message.base);
}

/* ---- to the portal ---- */

const char *const application_part_words[] = {
    [EXAM_OPEN] = "open", [EXAM_PASSED] = "passed", [EXAM_NOT_PASSED] = "not-passed"};

static json_t *points(int32_t hundredths)
{
    return json_real((double)hundredths / 100.0);
}

static json_t *criteria_json(const struct wf_exam_form *form, const struct application_exam *exam)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < exam->criterion_count; i++) {
        const struct application_criterion *criterion = &exam->criteria[i];
        int32_t index = form ? wf_exam_criterion_find(form, criterion->id) : -1;
        json_t *object = json_object();
        wf_put(object, "criterion", json_string(criterion->id));
        if (index >= 0)
            wf_put(object, "title", json_string(form->criteria[index].title));
        wf_put(object, "score", points(criterion->hundredths));
        wf_put_number(object, "most", criterion->max);
        if (criterion->floor)
            wf_put_number(object, "minimum", criterion->floor);
        wf_append(list, object);
    }
    return list;
}

static json_t *comments_json(const struct wf_exam_form *form, const struct application_exam *exam)
{
    json_t *list = json_array();
    for (int32_t i = 0; form && i < exam->comment_count; i++) {
        int32_t index = wf_exam_comment_find(form, exam->comments[i].code);
        if (index >= 0)
            wf_append(list, json_string(form->comments[index].text));
    }
    return list;
}

static json_t *result_json(const struct wf_materials *forms, const struct application_state *state,
                           const struct application_exam *exam)
{
    const struct wf_exam_form *form = forms ? wf_exam_form_named(forms, exam->form) : NULL;
    json_t *data = json_object();
    wf_put(data, "examId", json_string(exam->id));
    wf_put_flag(data, "passed", exam->part_one == EXAM_PASSED && exam->part_two == EXAM_PASSED);
    wf_put(data, "partOne", json_string(application_part_words[exam->part_one]));
    wf_put(data, "partTwo", json_string(application_part_words[exam->part_two]));
    if (exam->resolution > 0) {
        wf_put(data, "score", points(exam->score_hundredths));
        wf_put_number(data, "most", exam->max);
        if (exam->pass_percent)
            wf_put_number(data, "passPercent", exam->pass_percent);
        wf_put(data, "criteria", criteria_json(form, exam));
        wf_put(data, "comments", comments_json(form, exam));
        wf_put_number(data, "resolution", exam->resolution);
    }
    if (exam->step == EXAM_FAILED) {
        wf_put(data, "retakeFrom", json_date(exam->retake_from));
        wf_put(data, "eligibleUntil", json_date(state->eligible_until));
    }
    return data;
}

static json_t *retake_json(const struct application_exam *exam)
{
    json_t *data = json_object();
    json_t *parts = json_array();
    for (int32_t part = EXAM_PART_ONE; part <= EXAM_PART_TWO; part++) {
        if (exam->retake_parts >> part & 1)
            wf_append(parts, json_integer(part));
    }
    wf_put(data, "parts", parts);
    wf_put(data, "sittingOn", json_date(exam->retake_on));
    return data;
}

static json_t *json_with_exam_id(const struct application_exam *exam)
{
    json_t *data = json_object();
    wf_put(data, "examId", json_string(exam->id));
    return data;
}

json_t *application_exam_outcome(const struct wf_materials *forms,
                                 const struct application_state *state,
                                 const struct application_effect *effect)
{
    const struct application_exam meant = application_exam_at(state, effect->attempt),
                                  *exam = &meant;
    if (effect->outcome.id == INTAKE_OUTCOME_EXAM_RESULT)
        return result_json(forms, state, exam);
    if (effect->outcome.id == INTAKE_OUTCOME_EXAM_RETAKE)
        return retake_json(exam);
    json_t *data = json_with_exam_id(exam);
    if (effect->outcome.id == INTAKE_OUTCOME_EXAM_SITTING) {
        wf_put_number(data, "attempt", exam->attempt);
        wf_put(data, "sittingOn", json_date(exam->sitting_on));
        wf_put_optional(data, "form", exam->sitting_form);
    } else if (effect->outcome.id == INTAKE_OUTCOME_EXAM_PART) {
        wf_put_number(data, "part", EXAM_PART_ONE);
        wf_put_flag(data, "passed", exam->part_one == EXAM_PASSED);
        wf_put_number(data, "correct", exam->correct);
        wf_put_number(data, "items", exam->items);
    } else if (effect->outcome.id == INTAKE_OUTCOME_EXAM_APPEAL) {
        const ProtobufCEnumValue *kind = protobuf_c_enum_descriptor_get_value(
            &endorse__v1__appeal_kind__descriptor, effect->outcome.appeal_kind);
        wf_put(data, "kind", kind ? json_string(kind->name) : NULL);
        wf_put_optional(data, "essaysNeededFor", exam_lacking_essays(state));
    }
    return data;
}
