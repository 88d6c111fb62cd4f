/* Converts a staff account to and from its stored fields, and decodes its events.  Every act arrives as one message,
 * AccountAct, whose `kind` picks the event.  The name and the email address are already sealed.  Stored numbers must
 * never change. */
#include "account.h"

#include "record_collection.h"
#include "wf_payload.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define KIND(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name

static const enum account_event_id events[] = {
    [KIND(GRANT)] = ACCOUNT_EVENT_GRANT,
    [KIND(END)] = ACCOUNT_EVENT_END,
    [KIND(MAIL_LINK)] = ACCOUNT_EVENT_MAIL_LINK,
    [KIND(SIGN_IN)] = ACCOUNT_EVENT_SIGN_IN,
    [KIND(SIGN_OUT)] = ACCOUNT_EVENT_SIGN_OUT,
    [KIND(VISIT)] = ACCOUNT_EVENT_VISIT,
    [KIND(SET_ASIDE)] = ACCOUNT_EVENT_SET_ASIDE,
    [KIND(CHOOSE)] = ACCOUNT_EVENT_CHOOSE,
    [KIND(TELL_WAITING)] = ACCOUNT_EVENT_TELL_WAITING,
    [KIND(TELL_REVIEW)] = ACCOUNT_EVENT_TELL_REVIEW,
    [KIND(TIE)] = ACCOUNT_EVENT_TIE,
    [KIND(UNTIE)] = ACCOUNT_EVENT_UNTIE,
    [KIND(ANSWER)] = ACCOUNT_EVENT_ANSWER,
    [KIND(ERASE)] = ACCOUNT_EVENT_ERASE,
    [KIND(KEEP)] = ACCOUNT_EVENT_KEEP,
    [KIND(KEY_DESTROYED)] = ACCOUNT_EVENT_KEY_GONE,
    [KIND(TELL_WEBHOOK)] = ACCOUNT_EVENT_TELL_WEBHOOK,
    [KIND(ERASE_AGAIN)] = ACCOUNT_EVENT_ERASE_AGAIN,
    [KIND(TELL_CONDITIONS)] = ACCOUNT_EVENT_TELL_CONDITIONS,
};

static const struct record_member head[] = {
    RECORD(1, INT, account_state, mails_off),     RECORD(2, LONG, account_state, links_after),
    RECORD(3, LONG, account_state, mailed_since), RECORD(4, INT, account_state, mailed),
    RECORD(5, LONG, account_state, answered_at),  RECORD(6, LONG, account_state, erase_at),
    RECORD(7, LONG, account_state, key_due),      RECORD(8, LONG, account_state, erased_at),
};
static const struct record_member grant[] = {
    RECORD(1, TEXT, account_grant, association), RECORD(2, INT, account_grant, role),
    RECORD(3, TEXT, account_grant, person),      RECORD(4, LONG, account_grant, since),
    RECORD(5, LONG, account_grant, visit),       RECORD(6, LONG, account_grant, visit_before),
    RECORD(7, DATE, account_grant, notified_on), RECORD(8, TEXT, account_grant, given_by),
};
static const struct record_member session[] = {
    RECORD(1, BYTES, account_session, sha256),
    RECORD(2, LONG, account_session, until),
};
static const struct record_member used[] = {
    RECORD(1, INT, account_link, number),
    RECORD(2, LONG, account_link, until),
};
static const struct record_member mark[] = {
    RECORD(1, TEXT, account_mark, association),
    RECORD(2, INT, account_mark, line),
    RECORD(3, DATE, account_mark, until),
};
static const struct record_member tie[] = {
    RECORD(1, TEXT, account_tie, person),
    RECORD(2, INT, account_tie, kind),
};
static const struct record_member scope[] = {RECORD(1, TEXT, account_scope, association),
                                             RECORD(2, INT, account_scope, roles)};
static const struct record_collection collections[] = {
    RECORD_COLLECTION("tie", account_state, tie_count, ties, ACCOUNT_TIES, tie, NULL),
    RECORD_COLLECTION("former", account_state, former_count, former, ACCOUNT_GRANTS, scope, NULL),
    RECORD_COLLECTION("grant", account_state, grant_count, grants, ACCOUNT_GRANTS, grant, NULL),
    RECORD_COLLECTION("session", account_state, session_count, sessions, ACCOUNT_SESSIONS, session,
                      NULL),
    RECORD_COLLECTION("used", account_state, used_count, used, ACCOUNT_LINKS, used, NULL),
    RECORD_COLLECTION("aside", account_state, aside_count, aside, ACCOUNT_MARKS, mark, NULL),
    RECORD_COLLECTION("told", account_state, notified_count, emailed, ACCOUNT_MARKS, mark, NULL),
};

static bool take_sealed(struct account_sealed *to, const uint8_t *bytes, size_t length)
{
    if (length > sizeof to->bytes)
        return false;
    if (length)
        memcpy(to->bytes, bytes, length);
    to->length = (uint32_t)length;
    return true;
}

/* Name and email are stored as wf_people.h reads them. */
void account_write(const void *state, struct wf_fields *fields)
{
    const struct account_state *account = state;
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    wf_fields_add(fields, wf_bytes_of("name"),
                  (struct wf_bytes){account->name.bytes, account->name.length});
    wf_fields_add(fields, wf_bytes_of("email"),
                  (struct wf_bytes){account->email.bytes, account->email.length});
    if (account->invited_name.length)
        wf_fields_add(fields, wf_bytes_of("invited"),
                      (struct wf_bytes){account->invited_name.bytes, account->invited_name.length});
    record_write_collections(collections, G_N_ELEMENTS(collections), state, fields);
    wf_fields_sort(fields);
}

int account_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct account_state *account = state;
    const struct wf_field *first = wf_fields_find(fields, "head");
    const struct wf_field *name = wf_fields_find(fields, "name");
    const struct wf_field *email = wf_fields_find(fields, "email");
    const struct wf_field *invited = wf_fields_find(fields, "invited");
    if (!first || !name || !email ||
        (invited &&
         !take_sealed(&account->invited_name, invited->value.data, invited->value.length)) ||
        !take_sealed(&account->name, name->value.data, name->value.length) ||
        !take_sealed(&account->email, email->value.data, email->value.length))
        return wf_fail(error, WF_BROKEN, "account lacks its head, name, or email");
    if (record_read(RECORD_TABLE(head), first->value, state, error))
        return -1;
    return record_read_collections(collections, G_N_ELEMENTS(collections), fields, state, error);
}

/* ---- what the journal keeps ---- */

int account_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error)
{
    const Endorse__V1__AccountAct *act = (const void *)payload;
    struct account_event *to = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    if ((unsigned)act->kind >= G_N_ELEMENTS(events) || act->n_lines > ACCOUNT_MARKS ||
        act->n_coordinators > ACCOUNT_COORDINATORS ||
        !take_sealed(&to->name, act->sealed_name.data, act->sealed_name.len) ||
        !take_sealed(&to->email, act->sealed_email.data, act->sealed_email.len))
        return wf_fail(error, WF_INVALID, "the act does not fit an account");
    to->kind = events[act->kind];
    to->wall = act->wall_ms;
    PAYLOAD_FIELD(&reader, to->grant.association, account_act, act, association);
    PAYLOAD_FIELD(&reader, to->grant.person, account_act, act, person);
    wf_payload_text(&reader, to->grant.given_by, sizeof to->grant.given_by, act->given_by,
                    "given_by");
    PAYLOAD_FIELD(&reader, to->portal, account_act, act, portal);
    PAYLOAD_DATE(&reader, to->day, act, day);
    to->grant.role = act->role;
    to->is_concerned = act->is_concerned;
    to->is_alone = act->is_alone;
    to->is_quiet = act->is_quiet;
    to->is_reminder = act->is_reminder;
    to->is_over = act->is_over;
    to->link = (struct account_link){act->link, act->until_ms};
    to->line = act->line;
    to->mails_off = act->mails_off;
    if (act->session_sha256.len == sizeof to->session)
        memcpy(to->session, act->session_sha256.data, sizeof to->session);
    for (size_t i = 0; i < act->n_lines; i++)
        to->lines[to->line_count++] = act->lines[i];
    for (size_t i = 0; i < act->n_coordinators; i++)
        wf_payload_text(&reader, to->coordinators[to->coordinator_count++],
                        sizeof to->coordinators[0], act->coordinators[i], "coordinators");
    return reader.bad ? -1 : 0;
}
