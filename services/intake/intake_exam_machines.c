#include "intake_exam_machines.h"

#include "operator_codec.h"
#include "operator_seal.h"
#include "paper_codec.h"
#include "paper_gather.h"
#include "paper_plan.h"
#include "reader_codec.h"

#include <string.h>

void intake_exam_handler(const struct wf_message_row *row, struct wf_handler *handler)
{
    bool sealed = (row->from & WF_FROM_ENDORSECTL) != 0;
    if (strcmp(row->kind, paper_machine.kind) == 0) {
        handler->machine = &paper_machine;
        handler->decode = paper_decode;
    } else if (strcmp(row->kind, reader_machine.kind) == 0) {
        handler->machine = &reader_machine;
        handler->decode = reader_decode;
    } else if (strcmp(row->kind, operator_machine.kind) == 0) {
        handler->machine = &operator_machine;
        handler->decode = operator_decode;
    }
    if (handler->machine && sealed)
        handler->seal = operator_seal_act;
}

bool intake_exam_perform(struct intake *intake, const struct wf_address *aggregate, const void *job,
                         size_t size)
{
    if (strcmp(aggregate->kind, paper_machine.kind) == 0) {
        WF_ASSERT(size == sizeof(struct paper_job));
        paper_perform(intake, aggregate, job);
        return true;
    }
    if (strcmp(aggregate->kind, reader_machine.kind) == 0) {
        WF_ASSERT(size == sizeof(struct reader_job));
        reader_perform(intake, aggregate, job);
        return true;
    }
    return false;
}
