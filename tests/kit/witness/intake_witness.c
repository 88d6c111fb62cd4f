/* The witness of endorse-intake.  Plans and views that look at other records find an empty store. */
#include "account_acts.h"
#include "bulk.h"
#include "documents.h"
#include "intake_paper_codec.h"
#include "intake_world.h"
#include "operator_codec.h"
#include "person_directory.h"
#include "portal_codec.h"
#include "read_view.h"
#include "reader_codec.h"
#include "witness.h"

#include <glib.h>

static struct intake intake = {.exam_office = "Alliance"};

static void *service(const void *policy)
{
    if (policy)
        intake.policy = *(const struct intake_policy *)policy;
    return &intake;
}

/* The words of entries are in no journal here. */
typeof(wf_worker_find_payload) find_nothing __asm__("__wrap_wf_worker_find_payload");
int find_nothing(struct wf_worker *worker, const struct wf_payload_search *search,
                 struct wf_error *error)
{
    (void)worker, (void)search, (void)error;
    return 0;
}

static void application_views(const void *policy, const void *application, wf_time now)
{
    static const struct {
        const char *name;
        enum wf_audience audience;
    } readers[] = {{"coordinator", TO_COORDINATOR},
                   {"list", TO_COORDINATOR_LIST},
                   {"portal", TO_PORTAL},
                   {"copy", TO_APPLICANT},
                   {"page", TO_SELF}};
    static const Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    const struct application_state *state = application;
    struct read_asked asked = {.intake = service(policy), .question = &question, .now = now};
    asked.association = wf_policy_association(intake.policy.book, state->registration.association);
    if (!asked.association)
        return;
    asked.today = wf_policy_local_date(intake.policy.book, asked.association, now);
    g_autofree struct read_brief *brief = read_brief_new(policy, state, now);
    json_auto_t *log = json_array();
    struct application_showing at = {.id = "MA-1",
                                     .state = state,
                                     .policy = policy,
                                     .intake = &intake,
                                     .asked = &asked,
                                     .brief = brief,
                                     .progress = read_progress_of(&asked, brief),
                                     .log = log,
                                     .after = "",
                                     .locale = "en-US",
                                     .now = now,
                                     .error = &(struct wf_error){0}};
    for (size_t i = 0; i < G_N_ELEMENTS(readers); i++) {
        at.audience = readers[i].audience;
        witness_view(readers[i].name, application_view(at, READ_HEAD));
    }
    at.audience = TO_COORDINATOR;
    witness_view("evidence", application_view(at, READ_EVIDENCE));
}

/* The runtime's copies of these two have the read floor's `show`. */
static const struct wf_machine *as_declared(const char *kind)
{
    const struct wf_handler *handler = intake_domain()->handlers;
    while (strcmp(handler->machine->kind, kind) != 0)
        handler++;
    return handler->machine;
}
#define application_machine (*as_declared("application"))
#define person_machine (*as_declared("person"))

WITNESS(application, service, application_views);
WITNESS(person, service, NULL);
WITNESS(portal, service, NULL);
WITNESS(intake_paper, service, NULL);
WITNESS(reader, service, NULL);
WITNESS(operator, service, NULL);
WITNESS(account, service, NULL);
WITNESS(bulk, NULL, NULL);
WITNESS(documents, service, NULL);

enum wf_service witness_open(void)
{
    static struct intake_world world;
    static struct wf_materials forms;
    intake_world_open(&world);
    intake_add_tiers(&intake, intake_parts);
    intake.worker = world.worker;
    intake.materials = &forms;
    WF_ASSERT(person_directory_refresh(&intake, &(struct wf_error){0}) == 0);
    return WF_INTAKE;
}
