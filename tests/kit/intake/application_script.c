#include "application_script.h"
#include "wf_bulk_key.h"
#include "wf_card.h"

#include "application_policies.h"
#include "application_verbs.h"

#include "wf_error.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void application_script_open(struct application_script *script)
{
    *script = (struct application_script){.book = application_policies_create()};
    script->policy =
        (struct intake_policy){.book = script->book, .keep_text_days = 400, .held_days = 30};
    application_script_reset(script);
}

void application_script_open_with(struct application_script *script, struct wf_policy_book *book)
{
    *script = (struct application_script){.book = book, .is_borrowed = true};
    script->policy = (struct intake_policy){.book = book, .keep_text_days = 400, .held_days = 30};
    application_script_reset(script);
}

void application_script_close(struct application_script *script)
{
    if (!script->is_borrowed)
        free(script->book);
    script->book = NULL;
}

void application_script_reset(struct application_script *script)
{
    memset(&script->state, 0, sizeof script->state);
    memset(&script->effects, 0, sizeof script->effects);
    script->verdict = (struct wf_verdict){0};
    script->events = 0;
    script->is_standing_slow = false;
    WF_ASSERT(wf_time_parse("2026-03-02T12:00:00Z", &script->now));
}

/* Ways that many tests take. */
static const struct {
    const char *scene, *events;
} scenes[] = {
    {"ready", "member; ethics; agreement; fee; training t1; rater r1 supervisor endorsed; "
              "known r1; report 1 completed"},
    {"ready by staff", "member; S: ethics; S: agreement; S: fee; S: training t1; "
                       "S: rater r1 supervisor endorsed; known r1; report 1 completed"},
    {"decidable", "S: register FA Chair; ready by staff; S: submit"},
    {"asked here", "decidable; S: rule more; released"},
    {"in none", ""},
    {"in held", "ethics"},
    {"in registered", "register"},
    {"in submitted", "register; ready; submit"},
    {"in under-review", "in submitted; assign; enrolled"},
    {"in more-information", "in under-review; decide v1 more"},
    {"in deferred", "in under-review; decide v1 defer"},
    {"in exam-eligible", "register MHM_P; ready; submit; assign; enrolled; decide v1 approve"},
    {"in emerging", "register ERS; ready; submit; assign; enrolled; decide v1 approve"},
    {"in endorsed", "in under-review; decide v1 approve"},
    {"in withdrawn", "register; withdraw"},
    {"advised", "register FA Chair; ready; submit; assign; enrolled; decide v1 approve"},
    {"two reviewers",
     "register FA Two; ready; submit; assign v1; assign v2; enrolled v1; enrolled v2"},
    {"split", "two reviewers; decide v1 approve; decide v2 defer"},
    {"two asked", "in submitted; S: assign v1; S: assign v2"},
    {"one answered", "two asked; S: review approve v1"},
    {"released", "+30; tick"},
    {"recalled", "S: recall; released; looked tick"},
    {"to return", "return; former; ethics; agreement; rater r1; known r1"},
    {"to transfer", "transfer FA One Two; ethics; agreement; was applicant p1 FA 2020-01-01 - Two"},
    {"transferred", "to transfer; submit"},
    {"lifted", "in under-review; sanction force; decide v1 approve; sanction none 2"},
    {"contested", "to return; against 1; submit"},
    {"waiting", "register; ready; member none; submit"},
    {"scoring", "in exam-eligible; sit; part; essay"},
    {"failed by delay", "in exam-eligible; sit; part; @2026-04-02; miss; stored as lapsed"},
    {"expired by delay",
     "in exam-eligible; sit; stored with a deadline; @2026-04-02; withdraw; stored as expired"},
    {"withheld", "in exam-eligible; sit; S: withhold; part; essay; result"},
    {"failed two", "scoring; result ex1 fail"},
    {"in expired", "register; @2026-07-01; tick; @2026-07-01"},
};

/* ---- playing ---- */

static void trim_copy(char *to, size_t size, const char *from, size_t length)
{
    while (length > 0 && *from == ' ') {
        from++;
        length--;
    }
    while (length > 0 && from[length - 1] == ' ')
        length--;
    WF_ASSERT(length < size);
    memcpy(to, from, length);
    to[length] = '\0';
}

/* Stored records hold states that no event leads to. */
static void store_as(struct application_script *script, const char *how)
{
    struct application_state *state = &script->state;
    struct application_exam *exam = &state->exam;
    if (strcmp(how, "as spared") == 0) {
        state->takes_later_checks = false;
    } else if (strcmp(how, "unmarked") == 0) {
        state->grant.is_marked = false;
    } else if (strcmp(how, "without its place") == 0) {
        state->left = (struct application_left){};
    } else if (strcmp(how, "as expired") == 0) {
        state->state = APPLICATION_EXPIRED;
    } else if (strcmp(how, "without the appeal's day") == 0) {
        exam->appealed_on = 0;
    } else if (strcmp(how, "with a deadline") == 0) {
        exam->parts = exam->owed_on = 0;
        state->due = wf_time_from_utc_date(exam->sitting_on + script->policy.held_days + 1);
    } else {
        WF_ASSERT(strcmp(how, "as lapsed") == 0); /* a deadline failed the part that was missed */
        exam->parts = exam->missed = exam->result_on = exam->first_result_on = 0;
    }
}

/* As intake does it, for the events that name a person or may reopen the application, and for staff's acts. */
static bool is_looked_up(const struct application_event *event, const char *actor)
{
    switch ((int)event->kind) {
    case APPLICATION_EVENT_ENTRY:
        return event->is.entry.kind == ENTRY_WORK || event->is.entry.kind == ENTRY_RSC;
    case APPLICATION_EVENT_REGISTERED:
    case APPLICATION_EVENT_ADVISOR:
    case APPLICATION_EVENT_RATER_NAMED:
    case APPLICATION_EVENT_RATER_REPLACED:
    case APPLICATION_EVENT_RATING_RECEIVED:
    case APPLICATION_EVENT_REVIEWER_ASSIGNED:
    case APPLICATION_EVENT_FEE:
    case APPLICATION_EVENT_REOPENED:
    case APPLICATION_EVENT_EXTENDED:
    case APPLICATION_EVENT_DECISION_WITHDRAWN:
    case APPLICATION_EVENT_PART_WITHDRAWN:
    case APPLICATION_EVENT_EXAM_APPEAL:
    case APPLICATION_EVENT_CONFIRMATION:
        return true;
    default:
        return strncmp(actor, "staff/", 6) == 0;
    }
}

static bool set_scene(struct application_script *script, const char *text)
{
    wf_date date = 0;
    if (!text[0])
        return true;
    if (strcmp(text, "slowly") == 0) {
        script->is_standing_slow = true;
        return true;
    }
    if (strncmp(text, "stored ", 7) == 0) {
        store_as(script, text + 7);
        return true;
    }
    if (text[0] == '+') { /* minutes */
        script->now += atoi(text + 1) * WF_MINUTE;
        return true;
    }
    if (text[0] == '@') {
        WF_ASSERT(wf_date_parse(text + 1, &date));
        script->now = wf_time_from_utc_date(date) + 12 * WF_HOUR;
        return true;
    }
    for (size_t i = 0; i < sizeof scenes / sizeof scenes[0]; i++) {
        if (strcmp(text, scenes[i].scene) == 0) {
            application_script_play(script, scenes[i].events);
            return true;
        }
    }
    return false;
}

bool application_script_event(struct application_script *script, const char *text,
                              struct application_event *event)
{
    const char *portal = "portal/A";
    memset(event, 0, sizeof *event);
    if (set_scene(script, text))
        return false;
    if (strncmp(text, "B: ", 3) == 0) { /* another portal says it */
        portal = "portal/B";
        text += 3;
    }
    if (strncmp(text, "V: ", 3) == 0) { /* a testing vendor */
        portal = "portal/V";
        event->is_by_vendor = true;
        text += 3;
    }
    if (strncmp(text, "C: ", 3) == 0) { /* the courier, with a card payment */
        portal = "staff/One/" CARD_ACCOUNT;
        text += 3;
    }
    char staff[WF_ID_MAX + 1];
    if (strncmp(text, "S: ", 3) == 0 ||
        strncmp(text, "X: ", 3) == 0) { /* its staff, or another's */
        const char *own = script->state.registration.association;
        (void)snprintf(staff, sizeof staff, "staff/%.16s/staff.00000000000000000001",
                       text[0] == 'X'           ? "Other"
                       : own[0]                 ? own
                       : strstr(text, " Chair") ? "Chair" /* they register it there */
                                                : "One");
        portal = staff;
        text += 3;
    }
    if (strncmp(text, "A: ", 3) == 0) { /* the applicant p1, on their own pages */
        const char *at = script->state.registration.association;
        portal = strstr(text, " Strict") || strcmp(at, "Strict") == 0     ? "self/Strict/p1"
                 : strstr(text, " Quarter") || strcmp(at, "Quarter") == 0 ? "self/Quarter/p1"
                                                                          : "self/One/p1";
        text += 3;
    }
    bool is_bulk = strncmp(text, "bulk ", 5) == 0; /* as in an import, or its Undo */
    text += is_bulk ? 5 : 0;
    bool is_bare = strncmp(text, "bare ", 5) == 0; /* it comes without findings */
    bool portals = application_verb(text + (is_bare ? 5 : 0), event);
    if (event->kind == APPLICATION_EVENT_PERSON_FACTS && event->is.facts.span_count > 0 &&
        !event->is.facts.spans[0].association[0])
        memcpy(event->is.facts.spans[0].association, script->state.registration.association,
               sizeof event->is.facts.spans[0].association);
    event->has_findings |= !is_bare && is_looked_up(event, portal);
    if (event->kind == APPLICATION_EVENT_REMOVAL && event->is.removal.ended == 1)
        event->is.removal.ended = script->state.since;
    if (event->kind == APPLICATION_EVENT_GRANT_ANSWERED)
        event->is.answer.asked = script->state.grant.asked;
    event->meta.self = wf_address_make(WF_INTAKE, "application", "MA-1");
    (void)snprintf(event->meta.message_id, sizeof event->meta.message_id, "%se%u%s",
                   is_bulk ? WF_BULK_KEY : "", ++script->events,
                   is_bulk && event->kind == APPLICATION_EVENT_FEE ? ":import" : "");
    if (portals)
        (void)snprintf(event->meta.actor, sizeof event->meta.actor, "%s", portal);
    return true;
}

/* Where a step writes, all of it each time.  Under a sanitizer, new memory of this size costs more than the step. */
static struct application_state after;

void application_script_step(struct application_script *script,
                             const struct application_event *event)
{
    memset(&script->effects, 0, sizeof script->effects);
    script->verdict = application_step(&script->policy, &script->state, event, script->now, &after,
                                       &script->effects);
    if (script->verdict.step == WF_APPLIED)
        script->state = after;
}

/* The standing lists the endorsement at once.  The effects are those of both steps. */
static void answer_grant(struct application_script *script)
{
    if (!script->state.grant.is_awaited || script->is_standing_slow ||
        script->verdict.step != WF_APPLIED)
        return;
    struct application_event event = {.kind = APPLICATION_EVENT_GRANT_ANSWERED,
                                      .is.answer.asked = script->state.grant.asked};
    struct application_effects effects = script->effects;
    if (application_step(&script->policy, &script->state, &event, script->now, &after, &effects)
            .step == WF_APPLIED) {
        script->state = after;
        script->effects = effects;
    }
}

void application_script_play(struct application_script *script, const char *text)
{
    char one[200];
    struct application_event event;
    while (*text) {
        size_t length = strcspn(text, ";");
        trim_copy(one, sizeof one, text, length);
        if (application_script_event(script, one, &event)) {
            application_script_step(script, &event);
            answer_grant(script);
        }
        text += length;
        text += *text == ';';
    }
}

/* ---- telling ---- */

static const char *outcome_name(enum intake_outcome outcome)
{
    static const char *const types[INTAKE_OUTCOME_COUNT] = {
#define INTAKE_OUTCOME(symbol, type, members) [INTAKE_OUTCOME_##symbol] = type,
#include "outcomes.def"
#undef INTAKE_OUTCOME
    };
    return types[outcome] + strlen("org.endorse.");
}

static void tell_effect(const struct application_effect *effect, char *text, size_t size)
{
    static const char *const linked[] = {"", "applicant", "rater", "reviewer", "", "provider"};
    static const char *const causes[] = {"replaced", "withdrawn", "closed"};
    static const char *const mails[] = {
#define X(symbol, name) name,
        APPLICATION_MAILS(X)
#undef X
    };
    switch (effect->kind) {
    case APPLICATION_SEND_OUTCOME:
        if (effect->outcome.id == INTAKE_OUTCOME_EVENT_REFUSED)
            (void)snprintf(text, size, "tell %s %s", effect->event,
                           application_reasons[effect->outcome.reason].code);
        else if (effect->outcome.id == INTAKE_OUTCOME_EVENT_UNCHANGED)
            (void)snprintf(text, size, "tell %s unchanged %s", effect->event,
                           application_reasons[effect->outcome.reason].code);
        else
            (void)snprintf(text, size, "tell %.*s",
                           (int)strlen(outcome_name(effect->outcome.id)) - 3,
                           outcome_name(effect->outcome.id));
        break;
    case APPLICATION_ASK_RATER:
        (void)snprintf(text, size, "ask %d", effect->rater + 1);
        break;
    case APPLICATION_CHANGE_WAIVER:
        (void)snprintf(text, size, "waiver %d", effect->rater + 1);
        break;
    case APPLICATION_CORRECT_RATER:
        (void)snprintf(text, size, "correct %d", effect->rater + 1);
        break;
    case APPLICATION_CANCEL_RATER:
        (void)snprintf(text, size, "cancel %d %s", effect->cancel.rater + 1,
                       causes[effect->cancel.cause]);
        break;
    case APPLICATION_RESEND:
        (void)snprintf(text, size, "resend %d", effect->rater + 1);
        break;
    case APPLICATION_REMIND_REVIEWER:
        (void)snprintf(text, size, "remind reviewer %d", effect->reviewer + 1);
        break;
    case APPLICATION_LINK:
        (void)snprintf(text, size, "%s %s %d", effect->link.ended ? "unlink" : "link",
                       linked[effect->link.role], effect->link.index + 1);
        break;
    case APPLICATION_PAPER:
        (void)snprintf(text, size, "paper");
        break;
    case APPLICATION_PAPER_APPEAL:
        (void)snprintf(text, size, "appeal %d", (int)effect->appeal_kind);
        break;
    case APPLICATION_PAPER_END:
        (void)snprintf(text, size, "paper ends");
        break;
    case APPLICATION_GRANT:
        (void)snprintf(text, size, "grant");
        break;
    case APPLICATION_UNGRANT:
        (void)snprintf(text, size, "ungrant");
        break;
    case APPLICATION_MARK:
        (void)snprintf(text, size, "mark");
        break;
    case APPLICATION_ARCHIVE:
        (void)snprintf(text, size, "archive");
        break;
    case APPLICATION_MAIL:
        (void)snprintf(text, size, "mail %s", mails[effect->mail.id]);
        break;
    case APPLICATION_EFFECT_NONE:
        (void)snprintf(text, size, "nothing");
        break;
    }
}

void application_script_tell(const struct application_script *script, char *text, size_t size)
{
    size_t used;
    if (script->verdict.step == WF_IGNORED) {
        (void)snprintf(text, size, "ignored");
        return;
    }
    if (script->verdict.step == WF_REFUSED) {
        (void)snprintf(text, size, "refused %s", application_reasons[script->verdict.reason].code);
        return;
    }
    used = (size_t)snprintf(text, size, "applied %s", application_state_name(script->state.state));
    for (int32_t i = 0; i < script->effects.count && used < size; i++) {
        char one[120];
        tell_effect(&script->effects.list[i], one, sizeof one);
        used += (size_t)snprintf(text + used, size - used, "%s%s", i ? ", " : ": ", one);
    }
}
