/* Portals: their records, their door, and the outcomes that they are told. */
#include "intake_part.h"

#include "door.h"
#include "portal_codec.h"
#include "portal_plan.h"
#include "portal_tier.h"
#include "wf_config.h"
#include "wf_log.h"

/* Updates the condition about failing webhooks.  A failure is only logged, so that work goes on. */
static void watch_portals(struct wf_worker *worker)
{
    struct wf_error error = {0};
    if (portal_watch(worker, &error) < 0)
        wf_log(WF_LOG_STORE_LOST, "cause=%s", error.text);
}

static int start(struct intake *intake, const struct wf_config *config, struct wf_error *error)
{
    const char *endpoint = wf_config_text(config, "door_endpoint");
    const char *secret = wf_config_secret(config, "door-secret-key");
    watch_portals(intake->worker);
    if (!endpoint[0])
        return 0;
    if (wf_config_number(config, "instance") != 0) {
        intake->portal->changed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return 0;
    }
    if (!secret)
        return wf_fail(error, WF_CONFIG, "the door needs door-secret-key in intake's secrets");
    if (door_open(&intake->portal->door, intake, endpoint, secret, error))
        return -1;
    intake->owns_door = true;
    return 0;
}

static void follow_change(struct intake *intake, const struct wf_address *portal, const void *job)
{
    door_news_add(intake, portal->id);
    if (*(const enum portal_job *)job != PORTAL_JOB_CARD)
        return;
    portal_cards_doubt(intake);
    if (intake->owns_door)
        door_cards_changed(intake->portal->door);
    watch_portals(intake->worker);
}

void portal_at_door(void *service, struct wf_worker *worker, const void *frame)
{
    const struct intake *intake = service;
    (void)worker;
    if (intake->owns_door)
        door_frame(intake->portal->door, frame);
}

static wf_time turn(struct intake *intake, wf_time now)
{
    wf_time door = door_turn(intake->portal->door, now);
    wf_time silence = portal_silence_turn(&intake->portal->silence, intake->worker, now);
    return door < silence ? door : silence;
}

static void close_tier(struct intake *intake)
{
    door_close(&intake->portal->door);
    portal_cards_fini(&intake->portal->served);
    g_clear_pointer(&intake->portal->changed, g_hash_table_destroy);
}

static const struct intake_machine machines[] = {
    {&portal_machine, .decode = portal_decode, .perform = follow_change,
     .job_size = sizeof(enum portal_job)},
    {&request_key_machine, .decode = request_key_decode},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_WEBHOOK_ORDERED, .seal = portal_seal_order},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_PORTAL_LIST, NULL, NULL, portal_list},
    {WF_MESSAGE_PORTAL_CHANGED, NULL, NULL, door_news_answer},
    {WF_MESSAGE_WEBHOOK_WANTED, &portal_machine, NULL, portal_webhook_answer},
    {0},
};

const struct intake_part portal_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct portal_tier),
    .start = start,
    .turns = {door_news_turn},
    .door_turns = {turn},
    .closes = {close_tier},
};
