/* Why an email has not left, for the workspace and the terminal alike. */
#include "deliveries.h"

#include "effect_codec.h"
#include "mail_sender.h"
#include "wf_mail_cause.h"

#include <glib.h>

#include "deliveries_texts.def"

static const char *const causes[WF_CAUSE_COUNT] = {
    [WF_CAUSE_RELAY_DOWN] = TEXT_WHY_DOWN,      [WF_CAUSE_TLS] = TEXT_WHY_TLS,
    [WF_CAUSE_LOGIN] = TEXT_WHY_LOGIN,          [WF_CAUSE_LIMIT] = TEXT_WHY_LIMIT,
    [WF_CAUSE_BLOCKED] = TEXT_WHY_BLOCKED,      [WF_CAUSE_FULL] = TEXT_WHY_FULL,
    [WF_CAUSE_CAME_BACK] = TEXT_WHY_CAME_BACK,  [WF_CAUSE_UNFIT] = TEXT_WHY_UNFIT,
    [WF_CAUSE_NO_RESULT] = TEXT_WHY_NO_RESULT,  [WF_CAUSE_NO_ADDRESS] = TEXT_WHY_NO_ADDRESS,
    [WF_CAUSE_IN_DOUBT] = TEXT_WHY_IN_DOUBT,    [WF_CAUSE_NO_TEMPLATE] = TEXT_WHY_UNWRITTEN,
    [WF_CAUSE_UNREADABLE] = TEXT_WHY_UNWRITTEN, [WF_CAUSE_OUTDATED] = TEXT_WHY_OUTDATED,
    [WF_CAUSE_EXPIRED] = TEXT_WHY_EXPIRED,      [WF_CAUSE_NOT_STARTED] = TEXT_WHY_NOT_STARTED,
    [WF_CAUSE_SETTING] = TEXT_WHY_SETTING,
};

static const struct state {
    const char *name, *tone, *cause;
} states[EFFECT_STATE_COUNT] = {
    [EFFECT_NONE] = {TEXT_IS_UNKNOWN, "none", ""},
    [EFFECT_HELD] = {TEXT_IS_WAITING, "none", TEXT_WHY_HELD},
    [EFFECT_SENDING] = {TEXT_IS_WAITING, "none", TEXT_WHY_SENDING},
    [EFFECT_WAITING] = {TEXT_IS_WAITING, "watch", TEXT_WHY_DEFERRED},
    [EFFECT_REFUSED] = {TEXT_IS_WAITING, "watch", TEXT_WHY_REFUSED},
    [EFFECT_PACED] = {TEXT_IS_WAITING, "watch", TEXT_WHY_LIMIT},
    [EFFECT_SENT] = {TEXT_IS_SENT, "ok", TEXT_WHY_SENT},
    [EFFECT_BOUNCED] = {TEXT_IS_FAILED, "bad", TEXT_WHY_BOUNCED},
    [EFFECT_GIVEN_UP] = {TEXT_IS_FAILED, "bad", TEXT_WHY_GIVEN_UP},
    [EFFECT_NO_ADDRESS] = {TEXT_IS_FAILED, "bad", TEXT_WHY_NO_ADDRESS},
    [EFFECT_UNCERTAIN] = {TEXT_IS_UNKNOWN, "watch", TEXT_WHY_UNCERTAIN},
    [EFFECT_ASKED_ANEW] = {TEXT_IS_REPLACED, "none", TEXT_WHY_REPLACED},
    [EFFECT_WITHDRAWN] = {TEXT_IS_WITHDRAWN, "none", TEXT_WHY_WITHDRAWN},
};

static const char *own_cause(const struct effect *letter)
{
    enum wf_mail_cause cause = wf_mail_cause_of(effect_state_name(letter->state), letter->detail);
    return cause ? causes[cause] : states[letter->state].cause;
}

const char *mail_cause_of_all(struct courier *courier)
{
    if (wf_worker_is_paused(courier->worker))
        return TEXT_WHY_PAUSED;
    bool is_down =
        mail_sender_is_refused(courier->mail_sender) || wf_mailer_is_stuck(courier->mailer);
    return is_down ? TEXT_WHY_OUTAGE : NULL;
}

void mail_cause_put(json_t *row, const struct effect *letter, const char *holdup, bool is_paused)
{
    enum effect_state state = letter->state;
    bool awaits_retry = state == EFFECT_WAITING || state == EFFECT_REFUSED;
    bool has_timer = awaits_retry || state == EFFECT_HELD;
    bool is_held = wf_mail_cause_of(effect_state_name(state), letter->detail) == WF_CAUSE_SETTING;
    const char *more = has_timer && is_paused    ? TEXT_WHY_PAUSED
                       : is_held                 ? TEXT_AWAITS_SETTING
                       : state == EFFECT_REFUSED ? TEXT_PROBING
                                                 : NULL;
    g_autofree char *cause =
        g_strjoin(" ", state == EFFECT_PACED && holdup ? holdup : own_cause(letter), more, NULL);
    wf_put_flag(row, "isInOutbox", false);
    wf_put_text(row, "state", states[state].name);
    wf_put_text(row, "tone", states[state].tone);
    wf_put_formatted(row, "cause", cause, {"result", letter->detail});
    wf_put_flag(row, "canRetry",
                (awaits_retry || effect_failed(state)) && !effect_is_to_former(&letter->mail));
    if (has_timer && !more && letter->due != WF_NEVER)
        wf_put_number(row, "nextTry", letter->due);
    if (effect_ended(state) && state != EFFECT_ASKED_ANEW)
        wf_put_number(row, "ended", letter->due - EFFECT_RETENTION);
}
