/* Intake is built of tiers: folders that each declare their machines, handlers, questions, and hooks in a struct
 * intake_part.  intake_declare() joins these into the tables that the runtime takes.  Each message for a machine
 * gets a handler with that machine's decoder, unless it is a question.  A tier's own row can then change the
 * handler, and any tier's guard can wrap it.  The other functions pass a call on to the tiers that have a hook for
 * it. */
#include "intake_part.h"

#include <string.h>

/* Loops over the array `list` of every tier.  An array may be NULL, and ends at a row whose member `first` is 0. */
#define EACH_ROW(row, parts, list, first)                                                          \
    for (size_t at = 0; at < INTAKE_TIERS; at++)                                                   \
        for (typeof(*(*(parts))->list) *row = (parts)[at]->list; (row) && (row)->first; (row)++)

enum { MACHINES_MAX = 32 };

/* Copies a machine for the runtime, and gives each of its messages a handler.  It is a copy so that a higher tier
 * can replace its `show`. */
static void add_machine(const struct intake_part *const *parts,
                        const struct intake_machine *declared, struct wf_machine *copy,
                        struct wf_handler *by_message)
{
    *copy = *declared->machine;
    EACH_ROW(row, parts, machines, machine)
    {
        if (row->machine == declared->machine && row->show)
            copy->show = row->show;
    }
    for (enum wf_message message = 1; message < WF_MESSAGE_COUNT; message++) {
        const struct wf_message_row *row = wf_message_row(message);
        if (row->to == WF_INTAKE && strcmp(row->kind, copy->kind) == 0)
            by_message[message] = (struct wf_handler){
                .message = message,
                .machine = copy,
                .decode = declared->decode,
                .seal = row->from & WF_FROM_ENDORSECTL ? declared->operator_seal : NULL};
    }
}

void intake_declare(const struct intake_part *const *parts, struct wf_domain *domain)
{
    static struct wf_machine machines[MACHINES_MAX];
    static struct wf_handler handlers[WF_MESSAGE_COUNT];
    static struct wf_question questions[WF_MESSAGE_COUNT];
    struct wf_handler by_message[WF_MESSAGE_COUNT] = {0};
    size_t machine_count = 0;
    EACH_ROW(row, parts, machines, machine)
    {
        WF_ASSERT(machine_count < MACHINES_MAX);
        if (row->decode)
            add_machine(parts, row, &machines[machine_count++], by_message);
    }
    EACH_ROW(row, parts, questions, message)
    {
        by_message[row->message].machine = NULL;
        questions[domain->question_count++] = *row;
    }
    EACH_ROW(row, parts, handlers, message)
    {
        struct wf_handler *handler = &by_message[row->message];
        WF_ASSERT(handler->machine);
        handler->seal = row->seal;
        handler->decode = row->decode ? row->decode : handler->decode;
    }
    for (size_t message = 0; message < WF_MESSAGE_COUNT; message++) {
        if (!by_message[message].machine)
            continue;
        for (size_t i = 0; i < INTAKE_TIERS; i++) {
            if (parts[i]->guard)
                parts[i]->guard(&by_message[message]);
        }
        handlers[domain->handler_count++] = by_message[message];
    }
    domain->handlers = handlers;
    domain->questions = questions;
}

intake_owner_f *intake_owner_finder(const struct intake *intake, const char *kind)
{
    EACH_ROW(row, intake->parts, machines, machine)
    {
        if (row->find_owner && strcmp(row->machine->kind, kind) == 0)
            return row->find_owner;
    }
    return NULL;
}

void intake_meet_person(struct intake *intake, const struct person_state *person)
{
    for (size_t i = 0; i < INTAKE_TIERS; i++) {
        if (intake->parts[i]->meet_person)
            intake->parts[i]->meet_person(intake, person);
    }
}

void intake_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                    const void *job, size_t size)
{
    struct intake *intake = service;
    (void)worker;
    EACH_ROW(row, intake->parts, machines, machine)
    {
        if (row->perform && strcmp(row->machine->kind, aggregate->kind) == 0) {
            WF_ASSERT(!row->job_size || size == row->job_size);
            row->perform(intake, aggregate, job);
            return;
        }
    }
    WF_ASSERT(!"a machine with jobs has a row that performs them");
}

static wf_time take_turns(struct intake *intake, intake_turn_f *const *turns, wf_time now,
                          wf_time next)
{
    for (size_t i = 0; i < INTAKE_STEPS && turns[i]; i++) {
        wf_time wanted = turns[i](intake, now);
        next = wanted < next ? wanted : next;
    }
    return next;
}

wf_time intake_turn(void *service, struct wf_worker *worker, wf_time now)
{
    struct intake *intake = service;
    wf_time next = WF_NEVER;
    (void)worker;
    for (size_t i = 0; i < INTAKE_TIERS; i++) {
        next = take_turns(intake, intake->parts[i]->turns, now, next);
        if (intake->owns_door)
            next = take_turns(intake, intake->parts[i]->door_turns, now, next);
    }
    return next;
}
