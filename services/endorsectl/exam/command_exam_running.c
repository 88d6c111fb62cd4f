/* endorsectl exam list, show, workload, seed and stats: questions to endorse-exam. Its answers
 * never link a reader to a paper or say how many sheets are in. */
#include "command_exam.h"
#include "ctl_installation.h"
#include "ctl_judged.h"
#include "stats_pairs.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/exam.pb-c.h"

#include <stdio.h>
#include <string.h>

static json_t *category_name(const json_t *number)
{
    const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(
        &endorse__v1__category__descriptor, (int)json_integer_value(number));
    return value ? json_string(value->name) : json_null();
}

/* Replaces category numbers by the codes that portals use. */
static void name_categories(json_t *value)
{
    const char *key;
    size_t index;
    json_t *member;
    void *next;
    json_array_foreach(value, index, member)
    {
        name_categories(member);
    }
    json_object_foreach_safe(value, next, key, member)
    {
        name_categories(member);
        if (json_is_integer(member) && strcmp(key, "category") == 0)
            wf_put(value, key, category_name(member));
    }
    json_t *list = json_object_get(value, "categories");
    json_array_foreach(list, index, member)
    {
        if (json_is_integer(member))
            (void)json_array_set_new(list, index, category_name(member));
    }
}

static void add_rows(json_t *rows, const void *answer)
{
    json_auto_t *value = json_loads(((const Endorse__V1__ExamAnswer *)answer)->json, 0, NULL);
    name_categories(value);
    (void)json_array_extend(rows, value);
}

/* Appends every page of an answer.  `from` is the question's own field for the first row wanted. */
static int ask_pages(struct ctl *ctl, enum wf_message message, const char *to, unsigned partition,
                     const ProtobufCMessage *question, uint32_t *from, json_t *rows,
                     struct wf_error *error)
{
    for (*from = 1; *from;) {
        const Endorse__V1__ExamAnswer *page = ctl_query(
            ctl, message, to, partition, question, &endorse__v1__exam_answer__descriptor, error);
        if (!page)
            return -1;
        add_rows(rows, page);
        *from = page->next;
    }
    return 0;
}

static json_t *ask_papers(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__ExamList question = ENDORSE__V1__EXAM_LIST__INIT;
    json_auto_t *rows = json_array();
    int result = ctl_installation_read(ctl, error);
    for (unsigned i = 0; !result && i < ctl_instances(ctl, WF_EXAM); i++)
        result = ask_pages(ctl, WF_MESSAGE_EXAM_LIST, "exam", i, &question.base, &question.from,
                           rows, error);
    return result ? NULL : json_incref(rows);
}

static json_t *ask_stats(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__ExamStats question = ENDORSE__V1__EXAM_STATS__INIT;
    json_auto_t *rows = json_array();
    int result = ctl_installation_read(ctl, error);
    for (unsigned i = 0; !result && i < ctl_instances(ctl, WF_EXAM); i++)
        result = ask_pages(ctl, WF_MESSAGE_EXAM_STATS, "exam", i, &question.base, &question.from,
                           rows, error);
    return result ? NULL : json_incref(rows);
}

static int table(struct ctl *ctl, json_t *rows, const char *empty, const char *const *columns)
{
    if (!rows)
        return -1;
    for (size_t i = 0; !ctl->json && i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        wf_put_text(row, "category", ctl_name("category", wf_text_in(row, "category")));
        if (wf_flag_in(row, "wrong_scale"))
            wf_put(row, "form", json_sprintf("%s (wrong scale)", wf_text_in(row, "form")));
    }
    ctl_table(ctl, rows, empty, columns);
    json_decref(rows);
    return CTL_OK;
}

int ctl_exam_list(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"handle",    "paper",     "state",    "status", "since",
                                          "since",     "category",  "category", "form",   "form",
                                          "waits_for", "waits for", NULL};
    return table(ctl, ask_papers(ctl, error), "There are no exam papers yet.", columns);
}

/* One field per line; those of a nested object are indented. */
static void print_fields(json_t *object, int margin)
{
    const char *key;
    json_t *value;
    json_object_foreach(object, key, value)
    {
        if (json_is_object(value)) {
            ctl_line(margin, key);
            print_fields(value, margin + 2);
            continue;
        }
        char *dumped = json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);
        const char *text = json_is_string(value)  ? json_string_value(value)
                           : json_is_true(value)  ? "yes"
                           : json_is_false(value) ? "no"
                                                  : dumped;
        ctl_line(margin, ctl_format("%-*s %s", 18 - margin, key,
                                    strcmp(key, "category") == 0 ? ctl_name(key, text) : text));
        free(dumped);
    }
}

int ctl_exam_show(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__ExamShow question = ENDORSE__V1__EXAM_SHOW__INIT;
    if (!wf_id_is_valid(ctl->words[0]))
        return ctl_usage(ctl);
    const Endorse__V1__ExamAnswer *answer =
        ctl_query(ctl, WF_MESSAGE_EXAM_SHOW, ctl_address(WF_EXAM, "paper", ctl->words[0]), 0,
                  &question.base, &endorse__v1__exam_answer__descriptor, error);
    if (!answer)
        return -1;
    json_auto_t *paper = json_loads(answer->json, 0, NULL);
    name_categories(paper);
    if (ctl->json)
        ctl_json(paper);
    else
        print_fields(paper, 0);
    return CTL_OK;
}

static json_t *ask_pool(struct ctl *ctl, const char *what, struct wf_error *error)
{
    Endorse__V1__ExamPool question = ENDORSE__V1__EXAM_POOL__INIT;
    json_auto_t *rows = json_array();
    question.what = what;
    int result = ask_pages(ctl, WF_MESSAGE_EXAM_POOL, "exam/pool/readers", 0, &question.base,
                           &question.from, rows, error);
    return result ? NULL : json_incref(rows);
}

int ctl_exam_reader(struct ctl *ctl, const char *reader, struct wf_error *error)
{
    json_auto_t *workload = ask_pool(ctl, "workload", error);
    if (!workload)
        return -1;
    if (wf_array_find(workload, "reader", reader))
        return 0;
    return wf_fail(error, WF_INVALID,
                   "In this pool, no reader is called %s. See `endorsectl exam workload`.", reader);
}

int ctl_exam_workload(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"reader",   "reader",   "given",         "given",
                                          "capacity", "capacity", "window_days",   "days",
                                          "active",   "active",   "calibrations",  "calibrations",
                                          "within",   "within",   "recalibrating", "recalibrating",
                                          NULL};
    return table(ctl, ask_pool(ctl, "workload", error), "No reader is enrolled yet.", columns);
}

int ctl_exam_seed(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {
        "sha256", "SHA-256 of the seed", "since", "since", "plans", "plans", "seed", "seed", NULL};
    return table(ctl, ask_pool(ctl, "seed", error),
                 "No reader is enrolled yet, so no seed is in use.", columns);
}

/* Appends the lines of one of a form's lists, each with the form's name. */
static void gather(json_t *lines, const json_t *form, const char *list)
{
    FOR_EACH_IN (line, json_object_get(form, list)) {
        json_t *copy = json_copy(line);
        (void)json_object_set(copy, "form", json_object_get(form, "form"));
        wf_append(lines, copy);
    }
}

/* Uses the same shape as the statistics of a file, so that one page can show both. */
static json_t *page_value(json_t *forms)
{
    json_t *agreement = json_array(), *severity = json_array();
    json_int_t papers = 0;
    FOR_EACH_IN (form, forms) {
        gather(agreement, form, "agreement");
        gather(severity, form, "severity");
        papers += wf_number_in(form, "papers");
    }
    return json_pack("{s:O,s:I,s:i,s:o,s:o}", "forms", forms, "papers", papers, "few_below",
                     STATS_FEW, "agreement", agreement, "severity", severity);
}

static int write_page(const struct ctl *ctl, json_t *forms, const char *path,
                      struct wf_error *error)
{
    json_auto_t *value = forms ? page_value(forms) : NULL;
    int result = value ? ctl_exam_page(value, path, error) : -1;
    if (result == 0 && ctl->json)
        ctl_json(forms);
    else if (result == 0)
        (void)printf("Wrote %s\n", path);
    json_decref(forms);
    return result;
}

int ctl_exam_stats_running(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {
        "form",     "form",       "category",       "category",   "papers",
        "released", "third_read", "third readings", "committees", "committees",
        "passed",   "passed",     "language",       "language",   NULL};
    const char *page = ctl_value(ctl, "--page");
    if (page)
        return write_page(ctl, ask_stats(ctl, error), page, error);
    return table(ctl, ask_stats(ctl, error), "No result has been released yet.", columns);
}
