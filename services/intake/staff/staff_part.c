/* Acts on staff's accounts, the gate of the workspace, the Record, branding, materials, and notices of a restore. */
#include "intake_part.h"

#include "account_acts.h"
#include "branding_codec.h"
#include "material.h"
#include "own_witness.h"
#include "restores.h"
#include "staff_log.h"
#include "staff_tier.h"

static void close_tier(struct intake *intake)
{
    g_strfreev(intake->staff->gate_closed);
}

static const struct intake_machine machines[] = {
    {&account_machine, .decode = account_decode, .perform = account_perform},
    {&staff_log_machine, .decode = staff_log_decode},
    {&branding_machine, .decode = branding_decode},
    {&wording_machine, .decode = wording_decode},
    {&fees_machine, .decode = fees_decode},
    {&material_machine, .decode = material_decode},
    {&restores_machine, .decode = restores_decode},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_ACCOUNT_ACT, .seal = account_seal},
    {WF_MESSAGE_DEED_ENTERED, .seal = staff_log_seal},
    {WF_MESSAGE_STAFF_REVIEW_NOTED, .seal = staff_log_seal},
    {WF_MESSAGE_MATERIAL_SAVED, .seal = material_seal},
    {WF_MESSAGE_SAMPLE_ADOPTED, .seal = material_seal_adopted},
    {WF_MESSAGE_RESTORE_NOTED, .seal = restores_seal},
    {WF_MESSAGE_OPERATOR_ENDED_AGAIN, .seal = restores_admit_unsigned},
    {WF_MESSAGE_READER_ENDED_AGAIN, .seal = restores_admit_unsigned},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_ACCOUNT_ASKED, &account_machine, NULL, account_answer},
    {WF_MESSAGE_TEAM_ASKED, NULL, NULL, account_team_answer},
    {WF_MESSAGE_NAMES_ASKED, NULL, NULL, account_names_answer},
    {WF_MESSAGE_RESULT_ASKED, NULL, NULL, account_result_answer},
    {WF_MESSAGE_SERVED_ASKED, NULL, NULL, account_served_answer},
    {WF_MESSAGE_DEEDS_ASKED, &staff_log_machine, NULL, staff_log_answer},
    {WF_MESSAGE_RESTORES_ASKED, &restores_machine, NULL, restores_answer},
    {WF_MESSAGE_WORDING_ASKED, &wording_machine, NULL, wording_answer},
    {WF_MESSAGE_FEES_ASKED, &fees_machine, NULL, fees_answer},
    {WF_MESSAGE_MATERIAL_ASKED, &material_machine, NULL, material_answer},
    {WF_MESSAGE_MATERIALS_ASKED, NULL, NULL, materials_answer},
    {0},
};

const struct intake_part staff_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct staff_tier),
    .turns = {own_turn},
    .closes = {close_tier},
};
