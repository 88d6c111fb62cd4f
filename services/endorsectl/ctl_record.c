/* Enters what operators do in the terminal into the Record, the log of staff's and operators' acts that the
 * workspace shows.  An entry is a Deed message to intake, for one association or for "ops".  Some commands make
 * their own entries.  For those in the table below, ctl_run_recorded() makes one after the command has succeeded. */
#include "ctl_record.h"

#include "ctl_rows.h"
#include "wf_staff.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#include "ctl_staff_texts.def"

enum { IDS_IN_ENTRY = 1500 }; /* as many of the longest IDs as one message takes */

/* Commands whose entry in the Record is made here, and not by the command itself. Acts on exam
 * papers get no entry, because their times could reveal whose paper it is. */
static const struct recorded {
    const char *command, *what;
    bool names_application;
} recorded[] = {
    {"ratings show", TEXT_RECORD_RATINGS, true},
    {"ratings link", TEXT_RECORD_RATER_LINK, true},
    {"confirm", TEXT_RECORD_CONFIRM, true},
    {"policy reload", TEXT_RECORD_POLICY, false},
    {"import endorsed", TEXT_RECORD_IMPORT, false},
    {"import memberships", TEXT_RECORD_MEMBERSHIPS, false},
    {"import payments", TEXT_RECORD_PAYMENTS, false},
    {"import hours", TEXT_RECORD_HOURS, false},
    {"audit acknowledge", TEXT_RECORD_ALARM, false},
    {"operators add", TEXT_RECORD_OPERATOR_ADD, false},
    {"operators revoke", TEXT_RECORD_OPERATOR_REVOKE, false},
    {0},
};

static int enter(struct ctl *ctl, const char *association, Endorse__V1__Deed logged,
                 const char *what, const char *reason, struct wf_error *error)
{
    logged.id = ctl_random_key();
    logged.state = ENDORSE__V1__DEED_STATE__DEED_DONE;
    logged.what = what;
    logged.reason = reason ? reason : "";
    logged.wall_ms = ctl_wall_clock();
    struct ctl_answer answer = {0};
    if (ctl_ask(ctl, WF_MESSAGE_DEED_ENTERED, ctl_address(WF_INTAKE, "deeds", association), 0,
                ctl_random_key(), &logged.base, &answer, error) < 0)
        return -1;
    /* A parked entry is stored, and a damaged Record must not stand in the way of its own repair. */
    if (answer.ok || strcmp(answer.reason, "parked") == 0)
        return 0;
    return wf_fail(error, WF_INVALID, "%s%s", answer.text,
                   answer.reason[0] ? ctl_format(" (%s)", answer.reason) : "");
}

int ctl_record_first(struct ctl *ctl, const char *association, const char *what, const char *about,
                     const char *reason, struct wf_error *error)
{
    Endorse__V1__Deed logged = ENDORSE__V1__DEED__INIT;
    logged.about = about ? about : "";
    return enter(ctl, association, logged, what, reason, error);
}

void ctl_record(struct ctl *ctl, const char *association, const char *what, const char *about,
                const char *reason)
{
    struct wf_error error = {0};
    if (ctl_record_first(ctl, association, what, about, reason, &error))
        ctl_prose(stderr, 0, ctl_fill(TEXT_NOT_RECORDED, {"cause", error.text}));
}

void ctl_record_group(struct ctl *ctl, const char *association, const char *what, const char *about,
                      const json_t *ids, const char *reason)
{
    Endorse__V1__Deed logged = ENDORSE__V1__DEED__INIT;
    struct wf_error error = {0};
    size_t count = reason && reason[0] ? json_array_size(ids) : 0, next = 0;
    g_autofree const char **people = logged.people = g_new(const char *, IDS_IN_ENTRY);
    logged.about = about ? about : "";
    do {
        for (logged.n_people = 0; logged.n_people < IDS_IN_ENTRY && next < count; next++)
            people[logged.n_people++] = json_string_value(json_array_get(ids, next));
        if (enter(ctl, association, logged, what, reason, &error))
            ctl_prose(stderr, 0, ctl_fill(TEXT_NOT_RECORDED, {"cause", error.text}));
    } while (next < count);
}

/* Finds an application's association, so that its coordinators see the entry. NULL if intake does
 * not say. */
static const char *association_of(struct ctl *ctl, const char *application)
{
    json_auto_t *state =
        ctl_state_of(ctl, ctl_format("intake/%s", application), &(struct wf_error){0});
    return state ? ctl_format("%s", wf_text_in(state, "association")) : NULL;
}

int ctl_run_recorded(struct ctl *ctl, ctl_command_f *run)
{
    const struct recorded *row = recorded;
    while (row->command && strcmp(row->command, ctl->command) != 0)
        row++;
    struct wf_error error = {0};
    int code = run(ctl, &error);
    if (code < 0)
        return ctl_complain(&error);
    if (!row->command || code != CTL_OK || ctl_flag(ctl, "--dry-run"))
        return code;
    const char *about = row->names_application ? ctl_format("application/%s", ctl->words[0]) : NULL;
    const char *association = about ? association_of(ctl, about) : ctl_value(ctl, "--association");
    ctl_record(ctl, association && wf_id_is_valid(association) ? association : STAFF_OPS, row->what,
               about, ctl_value(ctl, "--reason"));
    return code;
}
