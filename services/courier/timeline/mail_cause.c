/* Why an email has not left, for the workspace and the terminal alike. */
#include "deliveries.h"

#include "effect_codec.h"
#include "mail_sender.h"

#include <glib.h>

#include "deliveries_texts.def"

enum {
    REFUSED = 1 << EFFECT_REFUSED,
    FAILED = 1 << EFFECT_WAITING | 1 << EFFECT_GIVEN_UP | 1 << EFFECT_NO_ADDRESS,
    WITHDRAWN = 1 << EFFECT_WITHDRAWN
};

/* The first row that fits the state and the last result counts. */
static const struct cause {
    unsigned states;
    const char *result, *text;
} causes[] = {
    {REFUSED, "*tls*", TEXT_WHY_TLS},
    {REFUSED, "53*", TEXT_WHY_LOGIN},
    {REFUSED, "login*", TEXT_WHY_LOGIN},
    {REFUSED, "*token*", TEXT_WHY_LOGIN},
    {REFUSED, "*password*", TEXT_WHY_LOGIN},
    {REFUSED, "* 5.4.5", TEXT_WHY_LIMIT},
    {REFUSED, "* 5.1.90", TEXT_WHY_LIMIT},
    {REFUSED, "4*", TEXT_WHY_REFUSED},
    {REFUSED, "5*", TEXT_WHY_REFUSED},
    {REFUSED, "*", TEXT_WHY_DOWN},
    {FAILED, "person in doubt", TEXT_WHY_IN_DOUBT},
    {FAILED, "no address", TEXT_WHY_NO_ADDRESS},
    {FAILED, "no template", TEXT_WHY_UNWRITTEN},
    {FAILED, "records not readable", TEXT_WHY_UNWRITTEN},
    {FAILED, "no result", TEXT_WHY_UNCERTAIN},
    {FAILED, "letter refused*", TEXT_WHY_UNFIT},
    {FAILED, "sender refused*", TEXT_WHY_REFUSED},
    {FAILED, "* ?.2.2", TEXT_WHY_FULL},
    {FAILED, "came back*", TEXT_WHY_CAME_BACK},
    {WITHDRAWN, "outdated", TEXT_WHY_OUTDATED},
    {WITHDRAWN, "link expired", TEXT_WHY_EXPIRED},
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
    for (size_t i = 0; i < G_N_ELEMENTS(causes); i++) {
        if (causes[i].states & 1u << letter->state &&
            g_pattern_match_simple(causes[i].result, letter->detail))
            return causes[i].text;
    }
    return states[letter->state].cause;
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
    const char *more = has_timer && is_paused    ? TEXT_WHY_PAUSED
                       : state == EFFECT_REFUSED ? TEXT_PROBING
                                                 : NULL;
    g_autofree char *cause =
        g_strjoin(" ", state == EFFECT_PACED && holdup ? holdup : own_cause(letter), more, NULL);
    wf_put_flag(row, "isInOutbox", false);
    wf_put_text(row, "state", states[state].name);
    wf_put_text(row, "tone", states[state].tone);
    wf_put_said(row, "cause", cause, {"result", letter->detail},
                {"tries", letter->attempt > 1 ? wf_number(letter->attempt) : ""});
    wf_put_flag(row, "canRetry",
                (awaits_retry || effect_failed(state)) && !effect_is_to_former(&letter->mail));
    if (has_timer && !more)
        wf_put_number(row, "nextTry", letter->due);
    if (effect_ended(state) && state != EFFECT_ASKED_ANEW)
        wf_put_number(row, "ended", letter->due - EFFECT_RETENTION);
}
