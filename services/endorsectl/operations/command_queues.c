/* endorsectl queues list, pause, drain, and resume. See proto/SPEC.md, "Pause and drain". */
#include "ctl_installation.h"
#include "ctl_record.h"
#include "ctl_rows.h"
#include "wf_queue_list_gather.h"

#include "endorse/v1/ops.pb-c.h"

#include <string.h>

#include "repair_texts.def"
#include "wf_queue_texts.def"

#define MODE(name) ENDORSE__V1__FLOW_MODE__FLOW_##name

static const enum wf_service owners[] = {WF_INTAKE, WF_REFERENCE, WF_EXAM,
                                         WF_DESK,   WF_RENEWAL,   WF_COURIER};

/* A name is that of a queue or of a program. */
static bool names_program(const char *name, enum wf_service program)
{
    enum wf_queue queue = wf_queue_find(name);
    return queue ? program >= wf_queue_row(queue)->first && program <= wf_queue_row(queue)->last
                 : strcmp(name, wf_service_name(program)) == 0;
}

static const char *all_words(void)
{
    json_auto_t *words = json_array();
    FOR_EACH_QUEUE (queue)
        wf_append(words, json_string(wf_queue_row(queue)->word));
    return ctl_list(words);
}

/* The programs that the names stand for, or all with a queue if there are no names. */
static json_t *queues_named(int count, char **names)
{
    json_t *programs = json_array();
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        bool is_named = count == 0;
        for (int k = 0; k < count; k++)
            is_named |= names_program(names[k], owners[i]);
        if (is_named)
            wf_append(programs, json_string(wf_service_name(owners[i])));
    }
    return programs;
}

static const char *first_unknown(int count, char **names)
{
    for (int i = 0; i < count; i++) {
        json_auto_t *found = queues_named(1, names + i);
        if (!json_array_size(found))
            return names[i];
    }
    return NULL;
}

/* The queues of these programs by name. Exams has two programs, so a change that reached only one of them says so. */
static const char *in_words(const json_t *programs)
{
    unsigned bits = 0, whole = 0;
    const char *left_out = NULL;
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++)
        bits |= wf_array_has(programs, wf_service_name(owners[i])) ? 1U << owners[i] : 0;
    FOR_EACH_QUEUE (queue)
        whole |= bits & wf_queue_programs(queue) ? wf_queue_programs(queue) : 0;
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        if (whole & ~bits & 1U << owners[i])
            left_out = wf_service_name(owners[i]);
    }
    return left_out ? ctl_fill(TEXT_PART_OF_QUEUE, {"queues", wf_queue_names(bits)},
                               {"program", left_out})
                    : ctl_format("%s", wf_queue_names(bits));
}

/* Sends the change to each program. One that does not answer does not stop the others. */
static int send_each(struct ctl *ctl, const json_t *programs, const Endorse__V1__FlowSet *set,
                     json_t *changed, struct wf_error *error)
{
    int code = CTL_OK;
    FOR_EACH_IN (program, programs) {
        if (ctl_send(ctl, WF_MESSAGE_FLOW_SET,
                     ctl_format("%s/queue/all", json_string_value(program)), &set->base, error))
            code = ctl_complain(error);
        else
            (void)json_array_append(changed, program);
    }
    return code;
}

static int set_flow(struct ctl *ctl, Endorse__V1__FlowMode mode, const char *logged,
                    struct wf_error *error)
{
    Endorse__V1__FlowSet set = ENDORSE__V1__FLOW_SET__INIT;
    const char *reason = ctl_value(ctl, "--reason");
    bool is_all = ctl_flag(ctl, "--all");
    if (is_all == (ctl->word_count > 0) || (!reason && mode != MODE(RUNNING)))
        return ctl_usage(ctl);
    const char *unknown = first_unknown(ctl->word_count, ctl->words);
    json_auto_t *programs = queues_named(ctl->word_count, ctl->words), *changed = json_array();
    if (unknown)
        return ctl_refuse(CTL_USAGE,
                          ctl_fill(TEXT_NO_QUEUE, {"name", unknown}, {"queues", all_words()}));
    set.mode = mode;
    set.reason = reason ? reason : "";
    int code = send_each(ctl, programs, &set, changed, error);
    const char *done = ctl_fill(logged, {"queue", in_words(changed)});
    if (json_array_size(changed))
        ctl_record(ctl, "ops", done, "", set.reason);
    if (ctl->json)
        ctl_json_new(json_pack("{s:b,s:O}", "done", code == CTL_OK, "programs", changed));
    else if (json_array_size(changed))
        ctl_line(0, ctl_format("%s.", done));
    if (!ctl->json && mode == MODE(PAUSED) && !is_all && wf_array_has(changed, "courier"))
        ctl_line(0, TEXT_PAUSE_COURIER);
    return code;
}

int ctl_queues_pause(struct ctl *ctl, struct wf_error *error)
{
    return set_flow(ctl, MODE(PAUSED), TEXT_DID_PAUSE, error);
}

int ctl_queues_drain(struct ctl *ctl, struct wf_error *error)
{
    return set_flow(ctl, MODE(DRAINING), TEXT_DID_DRAIN, error);
}

int ctl_queues_resume(struct ctl *ctl, struct wf_error *error)
{
    return set_flow(ctl, MODE(RUNNING), TEXT_DID_RESUME, error);
}

/* ---- the records behind a figure ---- */

static json_t *ask_for_list(void *ctl, enum wf_message message, enum wf_service service,
                            unsigned instance, const ProtobufCMessage *question)
{
    return ctl_ask_json(ctl, message, wf_service_name(service), instance, NULL, question,
                        &(struct wf_error){0});
}

static void print_list(const struct ctl *ctl, const json_t *list)
{
    static const char *const columns[] = {"record", "record", "age",   "age", "what", "what",
                                          "portal", "portal", "cause", "why", NULL};
    ctl_line(0, ctl_format("%s: %s", wf_text_in(list, "name"), wf_text_in(list, "heading")));
    ctl_table(ctl, json_object_get(list, "rows"), TEXT_LIST_EMPTY, columns);
    if (wf_flag_in(list, "more"))
        ctl_line(0, TEXT_LIST_OLDEST);
    (void)puts("");
}

int ctl_queues_list(struct ctl *ctl, struct wf_error *error)
{
    const char *name = ctl->words[0], *wanted = ctl->words[1];
    enum wf_queue queue = wf_queue_find(name);
    struct wf_health health;
    json_auto_t *rows = json_array(), *lists = json_array();
    if (!queue)
        return ctl_refuse(CTL_USAGE,
                          ctl_fill(TEXT_NO_QUEUE, {"name", name}, {"queues", all_words()}));
    if (wf_queue_row(queue)->is_blind)
        return ctl_refuse(CTL_NO, TEXT_LIST_BLIND);
    if (wanted && !wf_column_find(wanted))
        return ctl_usage(ctl);
    if (ctl_rows_collect(ctl, rows, error) < 0)
        return -1;
    ctl_rows_judge(rows, &health);
    FOR_EACH_COLUMN (column) {
        if (!wanted || wf_column_find(wanted) == column)
            wf_append(lists, wf_queue_list_gather(&health, name, wf_column_word(column),
                                                  ask_for_list, ctl));
    }
    if (ctl->json) {
        ctl_json(lists);
    } else {
        FOR_EACH_IN (list, lists)
            print_list(ctl, list);
        ctl_prose(stdout, 0, TEXT_LIST_LEAVES_OUT);
    }
    return ANY_IN(list, lists, wf_flag_in(list, "incomplete"))
               ? ctl_refuse(CTL_UNAVAILABLE, TEXT_LIST_INCOMPLETE)
               : CTL_OK;
}
