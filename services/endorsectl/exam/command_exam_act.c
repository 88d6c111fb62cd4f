/* The exam commands that need an operator's signature (ctl_operator.h).  `pin` clears a reader of a conflict with a
 * paper, `split` records the committee's scores, `correct` answers a reader who wants to change their scores, `hold`
 * and `resume` stop and free a result, and `unblind` reveals who wrote a paper.  Each checks its arguments and sends
 * one signed message; exam or intake decides whether the operator may do it. */
#include "command_exam.h"
#include "ctl_operator.h"
#include "wf_exam_criteria.h"

#include "endorse/v1/exam.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MEMBERS_MAX = 8 };

int ctl_exam_pin(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__NonConflictPinned act = ENDORSE__V1__NON_CONFLICT_PINNED__INIT;
    struct ctl_operator who;
    const char *reason = ctl_value(ctl, "--reason");
    if (ctl_operator_option(ctl, &who, error) < 0)
        return -1;
    if (!reason || !wf_id_is_valid(ctl->words[0]) || !wf_id_is_valid(ctl->words[1]))
        return ctl_usage(ctl);
    if (ctl_exam_reader(ctl, ctl->words[1], error) < 0)
        return -1;
    const char *to = ctl_address(WF_EXAM, "paper", ctl->words[0]);
    act.reader = ctl->words[1];
    act.reason = reason;
    if (ctl_operator_act(ctl, &who, WF_MESSAGE_NON_CONFLICT_PINNED, to, &act.base, error) < 0)
        return -1;
    return ctl_done(ctl, "Recorded. The reader is cleared once a second operator with a different "
                         "role has done the same.");
}

/* Parses "trait1=3,trait2=4". */
static bool read_scores(char *list, Endorse__V1__SeatScore *scores, Endorse__V1__SeatScore **rows,
                        size_t *count)
{
    char *rest = NULL;
    for (char *part = strtok_r(list, ",", &rest); part; part = strtok_r(NULL, ",", &rest)) {
        char *equals = strchr(part, '=');
        char *end = NULL;
        if (*count == WF_EXAM_CRITERIA_MAX || !equals || equals == part)
            return false;
        long points = strtol(equals + 1, &end, 10);
        if (end == equals + 1 || *end || points < 0 || points > 1000)
            return false;
        *equals = '\0';
        endorse__v1__seat_score__init(&scores[*count]);
        scores[*count].criterion = part;
        scores[*count].points = (int32_t)points;
        rows[*count] = &scores[*count];
        (*count)++;
    }
    return *count > 0;
}

/* False if there are too many members. */
static bool read_members(char *list, const char **members, size_t *count)
{
    char *rest = NULL;
    for (char *part = strtok_r(list, ",", &rest); part; part = strtok_r(NULL, ",", &rest)) {
        if (*count == MEMBERS_MAX)
            return false;
        members[(*count)++] = part;
    }
    return true;
}

int ctl_exam_split(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__SplitDecided act = ENDORSE__V1__SPLIT_DECIDED__INIT;
    Endorse__V1__SeatScore scores[WF_EXAM_CRITERIA_MAX], *rows[WF_EXAM_CRITERIA_MAX];
    const char *members[MEMBERS_MAX];
    char list[500];
    struct ctl_operator who;
    const char *reason = ctl_value(ctl, "--reason");
    const char *people = ctl_value(ctl, "--members");
    if (ctl_operator_option(ctl, &who, error) < 0)
        return -1;
    if (!reason || !people || !wf_id_is_valid(ctl->words[0]) || strlen(people) >= sizeof list)
        return ctl_usage(ctl);
    if (!read_scores(ctl->words[1], scores, rows, &act.n_scores))
        return act.n_scores < WF_EXAM_CRITERIA_MAX
                   ? ctl_usage(ctl)
                   : wf_fail(error, WF_INVALID, "a rubric has at most %d criteria",
                             WF_EXAM_CRITERIA_MAX);
    const char *to = ctl_address(WF_EXAM, "paper", ctl->words[0]);
    (void)snprintf(list, sizeof list, "%s", people);
    act.scores = rows;
    act.members = members;
    if (!read_members(list, members, &act.n_members))
        return ctl_usage(ctl);
    act.reason = reason;
    if (ctl_operator_act(ctl, &who, WF_MESSAGE_SPLIT_DECIDED, to, &act.base, error) < 0)
        return -1;
    return ctl_done(
        ctl,
        "The committee's scores are recorded. They will be checked before the result is released.");
}

int ctl_exam_correct(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__SeatDirected act = ENDORSE__V1__SEAT_DIRECTED__INIT;
    bool declines = ctl_flag(ctl, "--decline"), rescores = ctl_flag(ctl, "--rescore");
    struct ctl_operator who;
    if (ctl_operator_option(ctl, &who, error) < 0)
        return -1;
    if (!wf_id_is_valid(ctl->words[0]) || (declines && rescores))
        return ctl_usage(ctl);
    const char *to = ctl_address(WF_EXAM, "seat", ctl->words[0]);
    act.direction = declines   ? ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_DECLINE
                    : rescores ? ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_RESCORE
                               : ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_ALLOW;
    if (ctl_operator_act(ctl, &who, WF_MESSAGE_SEAT_DIRECTED, to, &act.base, error) < 0)
        return -1;
    return ctl_done(
        ctl,
        declines ? "The scores stay as they are. We will tell the reader."
        : rescores
            ? "New readers will score the paper. We will tell the reader."
            : "The reader may now correct their scores, unless the result is already released.");
}

/* ---- hold and resume ---- */

static int set_hold(struct ctl *ctl, bool is_on_hold, struct wf_error *error)
{
    Endorse__V1__PaperHoldOrdered act = ENDORSE__V1__PAPER_HOLD_ORDERED__INIT;
    struct ctl_operator who;
    const char *handle = ctl->words[0];
    const char *reason = ctl_value(ctl, "--reason");
    if (ctl_operator_option(ctl, &who, error) < 0)
        return -1;
    if (!wf_id_is_valid(handle) || !reason)
        return ctl_usage(ctl);
    const char *to = ctl_address(WF_INTAKE, "paper", handle);
    act.held = is_on_hold;
    act.reason = reason;
    if (ctl_operator_act(ctl, &who, WF_MESSAGE_PAPER_HOLD_ORDERED, to, &act.base, error) < 0)
        return -1;
    return ctl_done(ctl, is_on_hold ? "The result is on hold. Readers can keep scoring."
                                    : "The hold is lifted.");
}

int ctl_exam_hold(struct ctl *ctl, struct wf_error *error)
{
    return set_hold(ctl, true, error);
}

int ctl_exam_resume(struct ctl *ctl, struct wf_error *error)
{
    return set_hold(ctl, false, error);
}

/* ---- unblind: two operators, one paper, one hour ---- */

static int request(struct ctl *ctl, const struct ctl_operator *who, const char *handle,
                   struct wf_error *error)
{
    Endorse__V1__UnblindRequested act = ENDORSE__V1__UNBLIND_REQUESTED__INIT;
    const char *to = ctl_address(WF_INTAKE, "paper", handle);
    act.reason = ctl_value(ctl, "--reason");
    if (!act.reason)
        return ctl_usage(ctl);
    if (ctl_operator_act(ctl, who, WF_MESSAGE_UNBLIND_REQUESTED, to, &act.base, error) < 0)
        return -1;
    return ctl_done(ctl, "Your request is recorded. An operator who shares no role with you can "
                         "approve it within an hour.");
}

static int approve(struct ctl *ctl, const struct ctl_operator *who, const char *handle,
                   struct wf_error *error)
{
    Endorse__V1__UnblindApproved act = ENDORSE__V1__UNBLIND_APPROVED__INIT;
    const char *to = ctl_address(WF_INTAKE, "paper", handle);
    if (ctl_operator_act(ctl, who, WF_MESSAGE_UNBLIND_APPROVED, to, &act.base, error) < 0)
        return -1;
    return ctl_done(
        ctl, "Approved for one hour. Neither of you can make decisions on this paper from now on.");
}

static int view(struct ctl *ctl, const struct ctl_operator *who, const char *handle,
                struct wf_error *error)
{
    Endorse__V1__UnblindView question = ENDORSE__V1__UNBLIND_VIEW__INIT;
    const char *to = ctl_address(WF_INTAKE, "paper", handle);
    const Endorse__V1__UnblindShown *shown =
        ctl_operator_ask(ctl, who, WF_MESSAGE_UNBLIND_VIEW, to, &question.base,
                         &endorse__v1__unblind_shown__descriptor, error);
    if (!shown)
        return -1;
    if (ctl->json) {
        ctl_json_new(json_pack("{s:s,s:s,s:s,s:I}", "application", shown->application_id, "person",
                               shown->person_id, "name", shown->name, "until_ms",
                               (json_int_t)shown->until_ms));
    } else {
        (void)printf("The writer is %s (person %s, application %s). You can see this until %s.\n",
                     shown->name, shown->person_id, shown->application_id,
                     ctl_moment(shown->until_ms));
    }
    return CTL_OK;
}

int ctl_exam_unblind_request(struct ctl *ctl, struct wf_error *error)
{
    return ctl_on_paper(ctl, request, error);
}

int ctl_exam_unblind_approve(struct ctl *ctl, struct wf_error *error)
{
    return ctl_on_paper(ctl, approve, error);
}

int ctl_exam_unblind_view(struct ctl *ctl, struct wf_error *error)
{
    return ctl_on_paper(ctl, view, error);
}
