/* endorsectl policy reload and use-shipped.  Each program checks all files before it uses any. */
#include "command_policy.h"

#include "ctl_installation.h"
#include "ctl_materials.h"
#include "ctl_record.h"
#include "ctl_rows.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

static const enum wf_service deciders[] = {WF_INTAKE,  WF_REFERENCE, WF_RENEWAL,
                                           WF_GATEWAY, WF_STAFF,     WF_COURIER};

static bool reload_one(struct ctl *ctl, enum wf_service service, unsigned instance, json_t *rows)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    struct ctl_answer answer = {0};
    struct wf_error error = {0};
    json_t *row =
        json_pack("{s:s}", "name", ctl_format("%s.%u", wf_service_name(service), instance));
    bool heard = ctl_ask_instance(ctl, WF_MESSAGE_RELOAD, service, instance, instance, NULL,
                                  &empty.base, &answer, &error) == 0;
    json_auto_t *beat = ctl_row_in(&answer);
    (void)json_object_set(row, "digest", json_object_get(json_object_get(beat, "rules"), "digest"));
    FOR_EACH_IN (raised, json_object_get(beat, "conditions")) {
        if (strcmp(wf_text_in(raised, "id"), "rules-gone") == 0)
            wf_put_text(row, "gone", wf_text_in(raised, "detail"));
    }
    (void)json_object_set(row, "missing", json_object_get(beat, "policies_missing"));
    wf_put(row, "result",
           json_string(!heard      ? "silent"
                       : answer.ok ? "in force"
                                   : "kept the old rules"));
    wf_put(row, "text", json_string(!heard ? error.text : answer.text));
    wf_append(rows, row);
    return heard && answer.ok;
}

/* Exam and desk read exam rules and forms.  They have no policies and no digest, so only a failure gets a row. */
static bool reload_exam_files(struct ctl *ctl, enum wf_service service, json_t *rows)
{
    size_t before = json_array_size(rows);
    for (unsigned instance = 0; instance < ctl_instances(ctl, service); instance++)
        if (reload_one(ctl, service, instance, rows))
            (void)json_array_remove(rows, json_array_size(rows) - 1);
    return json_array_size(rows) == before;
}

/* The digests differ if a file changed while the programs were reading. */
static bool is_one_digest(const json_t *rows)
{
    const char *first = wf_text_in(json_array_get(rows, 0), "digest");
    for (size_t i = 1; i < json_array_size(rows); i++)
        if (json_object_get(json_array_get(rows, i), "digest") &&
            strcmp(first, wf_text_in(json_array_get(rows, i), "digest")) != 0)
            return false;
    return true;
}

/* Prints the policy files that are gone or missing, from intake's row. Returns false if there are any. */
static bool report_lost_files(const json_t *intake)
{
    const char *gone = wf_text_in(intake, "gone"), *missing = wf_text_in(intake, "missing");
    if (gone[0])
        (void)ctl_refuse(CTL_NO, ctl_fill(TEXT_POLICY_GONE, {"files", gone}));
    if (missing[0])
        (void)ctl_refuse(CTL_NO, ctl_fill(TEXT_POLICY_MISSING, {"files", missing}));
    return !gone[0] && !missing[0];
}

static void warn_of_idle_files(struct ctl *ctl)
{
    const json_t *files = json_object_get(ctl_material_notices(ctl), "files");
    FOR_EACH_IN (row, files)
        (void)ctl_refuse(CTL_OK,
                         ctl_format("%s: %s", wf_text_in(row, "file"), wf_text_in(row, "reason")));
}

int ctl_policy_reload(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"name",   "program", "result", "result", "digest",
                                          "digest", "text",    "reason", NULL};
    if (ctl_installation_read(ctl, error) < 0)
        return -1;
    json_auto_t *rows = json_array();
    bool good = true;
    for (size_t i = 0; i < sizeof deciders / sizeof *deciders; i++)
        for (unsigned instance = 0; instance < ctl_instances(ctl, deciders[i]); instance++)
            good = reload_one(ctl, deciders[i], instance, rows) && good;
    good = reload_exam_files(ctl, WF_EXAM, rows) && good;
    good = reload_exam_files(ctl, WF_DESK, rows) && good;
    ctl_table(ctl, rows, "No program runs here.", columns);
    if (good && !is_one_digest(rows)) {
        (void)ctl_refuse(CTL_NO, TEXT_POLICY_CHANGED_MEANWHILE);
        good = false;
    }
    if (good)
        warn_of_idle_files(ctl);
    good = report_lost_files(json_array_get(rows, 0)) && good;
    return good ? CTL_OK : CTL_NO;
}

int ctl_policy_use_shipped(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__PolicyGivenUp act = ENDORSE__V1__POLICY_GIVEN_UP__INIT;
    act.association = ctl->words[0];
    if (g_str_has_suffix(act.association, ".conf")) /* as `status` names it */
        act.association =
            ctl_format("%.*s", (int)(strlen(act.association) - strlen(".conf")), act.association);
    if (ctl_send(ctl, WF_MESSAGE_POLICY_GIVEN_UP, "intake", &act.base, error))
        return -1;
    ctl_record(ctl, STAFF_OPS, ctl_fill(TEXT_POLICY_GIVEN_UP, {"association", act.association}),
               NULL, NULL);
    return ctl_policy_reload(ctl, error);
}
