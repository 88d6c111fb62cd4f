/* application_exam_rules.h - what the files with the exam's rules share.  The rules are pure: each application_rule_
 * function changes work->after and queues outcomes and letters.
 *
 * An integer `earlier` counts the earlier attempts from 1, with 0 for the current one.  Sets of parts are bits
 * (EXAM_ONE, EXAM_TWO), while EXAM_PART_ONE and EXAM_PART_TWO are the numbers in events. */
#ifndef APPLICATION_EXAM_RULES_H
#define APPLICATION_EXAM_RULES_H

#include "application_rules.h"

#include "application_exam.h"
#include "wf_material.h"

#include <string.h>

static inline int32_t *part_of(struct application_exam *exam, int32_t part)
{
    return part == EXAM_PART_ONE ? &exam->part_one : &exam->part_two;
}

static inline bool is_current(const struct application_exam *exam, const char *id)
{
    return exam->id[0] && strcmp(exam->id, id) == 0;
}

static inline bool has_results(const struct application_exam *exam)
{
    return exam->step == EXAM_SCORING;
}

static inline bool has_passed(const struct application_exam *exam)
{
    return exam->part_one == EXAM_PASSED && exam->part_two == EXAM_PASSED;
}

/* ---- application_exam_core.c ---- */

void exam_extend_eligibility(struct application_work *work, int32_t more_days);
void exam_forget_scores(struct application_exam *exam);
void exam_forget_essays(struct application_exam *exam);
void exam_remember_attempt(struct application_work *work, bool with_paper);
struct application_attempt *exam_earlier_attempt(struct application_work *work, const char *id);
int32_t exam_earlier_with_id(const struct application_attempts *attempts, const char *id);
void exam_tag_effects_with_attempt(struct application_work *work, int32_t first, int32_t earlier);
void exam_call_off_request(struct application_work *work);
void exam_begin_waiting(struct application_work *work);
void exam_date_result(struct application_work *work);
void exam_send_result(struct application_work *work);
void exam_endorse(struct application_work *work);
void exam_decide(struct application_work *work);
void exam_begin_scoring(struct application_work *work);

/* ---- application_exam_sitting_core.c ---- */

const struct wf_material *exam_material_named(const struct application_work *work,
                                              const char *name);
bool exam_form_is_available(const struct application_work *work, const struct wf_material *form);
void exam_cancel_sitting(struct application_work *work, enum application_mail_id mail);

/* ---- application_exam_carry_core.c ---- */

wf_date exam_drop_request(struct application_exam *exam, int32_t part);
void exam_announce_again(struct application_work *work);
void exam_return_to_last_attempt(struct application_work *work);
void exam_settle(struct application_work *work);

/* ---- application_exam_corrections_core.c ---- */

void exam_take_endorsement_back(struct application_work *work);
void exam_reopen_parts(struct application_work *work, int32_t parts);
void exam_reopen_if_late(struct application_work *work, int32_t part);
void exam_mail_amendment(struct application_work *work, struct application_attempt *attempt,
                         int32_t news);
void exam_reopen_earlier(struct application_work *work, struct application_attempt *attempt,
                         int32_t part);
struct wf_verdict exam_miss_earlier(struct application_work *work,
                                    struct application_attempt *attempt);
struct wf_verdict exam_score_earlier(struct application_work *work,
                                     struct application_attempt *attempt);
struct wf_verdict exam_unrecord_earlier(struct application_work *work);

/* ---- application_exam_waits_core.c ---- */

void exam_explain_reading(struct application_work *work, int32_t part_two);

#endif
