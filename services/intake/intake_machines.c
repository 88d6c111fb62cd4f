#include "intake_machines.h"

#include "intake_exam_machines.h"

#include "application_codec.h"
#include "application_essay.h"
#include "person_codec.h"
#include "person_plan.h"
#include "portal_codec.h"

#include <string.h>

static bool fill(struct wf_handler *handler, enum wf_message message)
{
    const struct wf_message_row *row = wf_message_row(message);
    *handler = (struct wf_handler){.message = message};
    if (row->to != WF_INTAKE || message == WF_MESSAGE_BADGE_ASKED) /* a question */
        return false;
    if (strcmp(row->kind, application_machine.kind) == 0) {
        handler->machine = &application_machine;
        handler->decode = application_decode;
        if (message == WF_MESSAGE_ESSAY_SUBMITTED) {
            handler->decode = application_decode_essay;
            handler->seal = application_seal_essay;
        }
    } else if (strcmp(row->kind, person_machine.kind) == 0) {
        handler->machine = &person_machine;
        handler->decode = person_decode;
        handler->seal = person_sealing(message);
    } else if (strcmp(row->kind, page_machine.kind) == 0) {
        handler->machine = &page_machine;
        handler->decode = page_decode;
    } else if (strcmp(row->kind, portal_machine.kind) == 0) {
        handler->machine = &portal_machine;
        handler->decode = portal_decode;
    } else if (message != WF_MESSAGE_REDACTION_VIEW && message != WF_MESSAGE_UNBLIND_VIEW) {
        intake_exam_handler(row, handler); /* those two are questions */
    }
    return handler->machine != NULL;
}

const struct wf_handler *intake_handlers(size_t *count)
{
    static struct wf_handler handlers[WF_MESSAGE_COUNT];
    *count = 0;
    for (unsigned message = 1; message < WF_MESSAGE_COUNT; message++)
        *count += fill(&handlers[*count], (enum wf_message)message);
    return handlers;
}
