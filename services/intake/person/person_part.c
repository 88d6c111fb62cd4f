/* People's records.  Higher tiers seal hours and readers' terms, destroy keys, and show a record. */
#include "intake_part.h"

#include "person_codec.h"
#include "person_death_plan.h"
#include "person_directory.h"
#include "person_import_ids.h"
#include "person_mixed_records.h"
#include "person_plan.h"
#include "person_seal.h"
#include "person_tier.h"
#include "policy_watch.h"

static const struct intake_machine machines[] = {
    {&person_machine, .decode = person_decode},
    {&page_machine, .decode = page_decode},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_PERSON_NAME_CHANGED, .seal = person_seal_name},
    {WF_MESSAGE_PERSON_NAMED, .seal = person_seal_name},
    {WF_MESSAGE_PERSON_ADDRESS_CHANGED, .seal = person_seal_address},
    {WF_MESSAGE_PERSON_ADDRESSED, .seal = person_seal_address},
    {WF_MESSAGE_PERSON_PROFILE_CHANGED, .seal = person_seal_profile},
    {WF_MESSAGE_READER_INVITED, .seal = person_seal_invited},
    {WF_MESSAGE_DEATH_RECORDED, .seal = person_seal_death},
    {WF_MESSAGE_PERSON_SAID, .seal = person_seal_from_joined},
    {WF_MESSAGE_PERSON_FORWARDED, .seal = person_seal_forwarded},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_NUMBERS_ASKED, NULL, NULL, person_numbers_answer},
    {WF_MESSAGE_DOUBTS_ASKED, NULL, NULL, person_doubts_answer},
    {WF_MESSAGE_POLICY_GIVEN_UP, NULL, NULL, policy_watch_give_up},
    {0},
};

const struct intake_part person_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct person_tier),
    .turns = {person_directory_turn},
    .door_turns = {policy_watch_turn, person_doubts_turn},
    .closes = {person_directory_close, person_doubts_close, policy_watch_close,
               person_earlier_names_close},
};
