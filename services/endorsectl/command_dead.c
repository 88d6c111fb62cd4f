/* endorsectl dead: messages that could not be applied. */
#include "ctl_installation.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

static const enum wf_service owners[] = {WF_INTAKE,  WF_REFERENCE, WF_EXAM,
                                         WF_RENEWAL, WF_COURIER,   WF_DESK};

static void add_letters(json_t *rows, enum wf_service service, unsigned instance,
                        struct wf_bytes payload)
{
    Endorse__V1__DeadPage *page =
        endorse__v1__dead_page__unpack(NULL, payload.length, payload.data);
    for (size_t i = 0; page && i < page->n_letters; i++) {
        const Endorse__V1__DeadLetter *letter = page->letters[i];
        (void)json_array_append_new(
            rows, json_pack("{s:s,s:s,s:i,s:s,s:I,s:s,s:s,s:s,s:s,s:i}", "id", letter->id,
                            "program", wf_service_name(service), "instance", (int)instance, "time",
                            ctl_moment(letter->time_ms), "time_ms", (json_int_t)letter->time_ms,
                            "aggregate", letter->aggregate, "type", letter->type, "from",
                            letter->from, "cause", letter->cause, "behind", (int)letter->behind));
    }
    if (page)
        endorse__v1__dead_page__free_unpacked(page, NULL);
}

static int collect_letters(struct ctl *ctl, json_t *rows, struct wf_error *error)
{
    Endorse__V1__DeadList question = ENDORSE__V1__DEAD_LIST__INIT;
    struct ctl_answer answer;
    question.limit = 500;
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        for (unsigned instance = 0; instance < ctl_instances(ctl, owners[i]); instance++) {
            if (ctl_ask_instance(ctl, WF_MESSAGE_DEAD_LIST, owners[i], instance, instance, NULL,
                                 &question.base, &answer, error) < 0)
                return -1;
            add_letters(rows, owners[i], instance, answer.payload);
        }
    }
    return 0;
}

static const json_t *find_letter(const json_t *rows, const char *id)
{
    size_t index = 0;
    const json_t *row = NULL;
    json_array_foreach(rows, index, row)
    {
        if (strcmp(ctl_text(row, "id"), id) == 0)
            return row;
    }
    return NULL;
}

static int act_on_letter(struct ctl *ctl, enum wf_message message, const json_t *letter,
                         const char *reason, struct wf_error *error)
{
    Endorse__V1__DeadAct act = ENDORSE__V1__DEAD_ACT__INIT;
    struct ctl_answer answer;
    enum wf_service service = WF_ANY;
    char key[128];
    const char *id = json_string_value(json_object_get(letter, "id"));
    WF_ASSERT(wf_service_find(ctl_text(letter, "program"), &service));
    act.id = (char *)(uintptr_t)id;
    act.reason = (char *)(uintptr_t)reason;
    (void)snprintf(key, sizeof key, "%s-%lld", id, (long long)time(NULL));
    unsigned instance = (unsigned)ctl_number(letter, "instance");
    if (ctl_ask_instance(ctl, message, service, instance, instance, key, &act.base, &answer,
                         error) < 0)
        return -1;
    if (!answer.ok)
        return wf_fail(error, WF_INVALID, "%s: %s", id, answer.text);
    (void)printf("%s: done\n", id);
    return 0;
}

int ctl_dead(struct ctl *ctl, int argc, char **argv)
{
    static const char *const columns[] = {"id",    "id",        "program",   "program", "time",
                                          "since", "aggregate", "aggregate", "type",    "type",
                                          "cause", "cause",     "behind",    "behind",  NULL};
    struct wf_error error = {0};
    const char *reason = ctl_option(&argc, argv, "--reason", true);
    const char *what = argc > 0 ? argv[0] : "list";
    json_t *rows = json_array();
    int code = CTL_OK;
    const json_t *letter = NULL;
    if (ctl_installation_read(ctl, &error) < 0 || collect_letters(ctl, rows, &error) < 0) {
        code = ctl_complain(&error);
    } else if (strcmp(what, "list") == 0) {
        ctl_table(ctl, rows, "There are no dead letters.", columns);
    } else if (argc != 2 || !(letter = find_letter(rows, argv[1]))) {
        code =
            ctl_refuse(CTL_NO, "Please give the ID of a dead letter. See `endorsectl dead list`.");
    } else if (strcmp(what, "show") == 0) {
        ctl_json(letter);
    } else if (strcmp(what, "retry") == 0 || strcmp(what, "discard") == 0) {
        bool retry = what[0] == 'r';
        if (!retry && !reason)
            code = ctl_usage(ctl);
        else if (act_on_letter(ctl, retry ? WF_MESSAGE_DEAD_RETRY : WF_MESSAGE_DEAD_DISCARD, letter,
                               reason ? reason : "", &error) < 0)
            code = ctl_complain(&error);
    } else {
        code = ctl_usage(ctl);
    }
    json_decref(rows);
    return code;
}
