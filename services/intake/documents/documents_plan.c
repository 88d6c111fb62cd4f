/* Deletes the files of documents from the disk.  When a step gives documents up, its plan asks for a job after the
 * commit.  That job, documents_perform(), deletes the file of each GOING document on the shelf and reports it back
 * as an event.  An erasure deletes all files of a shelf directly, and then sends the shelf a message.  It also
 * destroys the key that seals the files' keys, so a copy that is left anywhere stays closed.  The plan also tells
 * renewal of proof that a person has uploaded. */
#include "documents.h"

#include "wf_config.h"
#include "wf_current.h"
#include "wf_log.h"
#include "wf_staff.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

/* Deletes one file, or all files of the shelf if `file` is "".  Logs a failure. */
static int delete_files(struct intake *intake, const char *shelf, const char *file,
                        struct wf_error *error)
{
    const char *state_dir = wf_config_text(wf_worker_config(intake->worker), "state_dir");
    int result = wf_document_delete((struct wf_document_location){state_dir, shelf, file}, error);
    if (result)
        wf_log(WF_LOG_DOCUMENT, "cause=%s", error->text);
    return result;
}

int documents_delete(struct intake *intake, struct wf_documents_of of, struct wf_error *error)
{
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(of, shelf);
    return delete_files(intake, shelf, "", error);
}

/* Failures are not reported: the document stays GOING, and its deadline runs this job again. */
void documents_perform(struct intake *intake, const struct wf_address *shelf, const void *job)
{
    (void)job;
    g_autofree struct documents *documents = g_new(struct documents, 1);
    struct wf_error error = {0};
    if (wf_current_read(intake->worker, &documents_machine, shelf->id, documents, &error))
        return;
    for (int32_t i = 0; i < documents->count; i++) {
        struct document *document = &documents->list[i];
        Endorse__V1__DocumentNamed deleted = ENDORSE__V1__DOCUMENT_NAMED__INIT;
        if (document->state != DOCUMENT_GOING ||
            delete_files(intake, shelf->id, document->file, &error))
            continue;
        deleted.document_id = document->id;
        deleted.file = document->file;
        (void)intake_submit(intake, WF_MESSAGE_DOCUMENT_DELETED, *shelf, "file-deleted",
                            &deleted.base);
    }
}

void documents_plan_erasure(struct wf_plan *plan, struct wf_documents_of of)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(of, shelf);
    wf_plan_send(plan, WF_MESSAGE_DOCUMENTS_ERASED, shelf, &empty.base);
}

/* Only renewal knows whether an audit is open, so it hears of each upload by the person or their portal. */
static void report_proof(const struct documents_event *event, struct wf_plan *plan)
{
    if (!event->person[0] || wf_is_staff(event->meta.actor))
        return;
    g_autofree char *standing = g_strconcat(event->association, "~", event->person, NULL);
    Endorse__V1__AuditRecords records = ENDORSE__V1__AUDIT_RECORDS__INIT;
    Endorse__V1__StandingFact fact = ENDORSE__V1__STANDING_FACT__INIT;
    struct wf_buffer packed = {0};
    records.association = event->association;
    wf_pack(&records.base, &packed);
    fact.type = wf_message_row(WF_MESSAGE_AUDIT_RECORDS_RECEIVED)->type;
    fact.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    wf_plan_send(plan, WF_MESSAGE_STANDING_FACT, standing, &fact.base);
    wf_buffer_fini(&packed);
}

static int documents_plan(void *service, const void *before, const void *event,
                          struct wf_verdict verdict, const void *after, const void *effects,
                          struct wf_plan *plan, struct wf_error *error)
{
    (void)service, (void)before, (void)after, (void)error;
    if (verdict.step == WF_APPLIED && ((const struct documents_effects *)effects)->is_uploaded)
        report_proof(event, plan);
    if (verdict.step == WF_APPLIED && ((const struct documents_effects *)effects)->deletes) {
        wf_plan_erase(plan);
        /* The job reads the shelf itself, so its one byte of data means nothing. */
        wf_plan_perform(plan, "", 1);
    }
    return 0;
}

const struct wf_machine documents_machine = {
    .kind = "documents",
    .discreet = true,
    .state_size = sizeof(struct documents),
    .event_size = sizeof(struct documents_event),
    .effects_size = sizeof(struct documents_effects),
    .step = documents_step,
    .next_deadline = documents_next_deadline,
    .is_valid = documents_is_valid,
    .reasons = documents_reasons,
    .reason_count = DOCUMENTS_REASON_COUNT,
    .read = documents_read,
    .write = documents_write,
    .plan = documents_plan,
};
