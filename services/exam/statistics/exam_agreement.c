/* Readers' agreement for the registrar's report, counted only over whole groups of papers.
 * See services/staff/SPEC.md, "The exam's report". */
#include "exam_service.h"

#include "exam_stored_fields.h"
#include "wf_staff.h"
#include "wf_views.h"

#include <glib.h>
#include <stdlib.h>

/* The last sheet that was locked in this place in the first round, which no appeal or withdrawal
 * changes.  `counted` is no help, because a committee's result counts no sheet. */
static const struct exam_sheet *first_sheet(const struct paper *paper, int32_t place)
{
    for (int32_t i = paper->seat_count; i-- > 0;) {
        const struct paper_seat *seat = &paper->seats[i];
        if (seat->round == 1 && seat->place == place && seat->sheet.version)
            return &seat->sheet;
    }
    return NULL;
}

static json_t *ensure_object(json_t *object, const char *name)
{
    if (!json_object_get(object, name))
        wf_put(object, name, json_object());
    return json_object_get(object, name);
}

static void count_paper(json_t *criteria, const struct paper *paper)
{
    const struct exam_sheet *one = first_sheet(paper, 1), *other = first_sheet(paper, 2);
    for (int32_t i = 0; one && other && i < paper->pack.criteria_count; i++) {
        json_t *counts = ensure_object(criteria, paper->pack.criteria[i].name);
        wf_put_more(counts, "papers", 1);
        wf_put_more(counts, "same", one->points[i] == other->points[i]);
        wf_put_more(counts, "near", abs(one->points[i] - other->points[i]) <= 1);
    }
}

/* Adds a group's count to the range "least" to "most".  Counts of 0 and 1 both become 0 to 1, and ALL - 1 and ALL
 * both become ALL - 1 to ALL, because an exact count of all or none would reveal each paper.  `unknown` papers had
 * no two sheets and could count either way, so they raise only "most". */
static void add_range(json_t *range, int64_t count, int64_t unknown)
{
    enum { ALL = STAFF_REPORT_GROUP };
    wf_put_more(range, "least", count <= 1 ? 0 : count == ALL ? ALL - 1 : count);
    count += unknown;
    wf_put_more(range, "most", count >= ALL - 1 ? ALL : count == 0 ? 1 : count);
}

static void add_counts(json_t *rubric, json_t *criteria)
{
    const char *name = NULL;
    const json_t *counts = NULL;
    json_object_foreach(criteria, name, counts)
    {
        int64_t unknown = STAFF_REPORT_GROUP - wf_number_in(counts, "papers");
        json_t *sum = ensure_object(ensure_object(rubric, "criteria"), name);
        wf_put_more(sum, "papers", STAFF_REPORT_GROUP);
        add_range(ensure_object(sum, "same"), wf_number_in(counts, "same"), unknown);
        add_range(ensure_object(sum, "near"), wf_number_in(counts, "near"), unknown);
    }
}

static int add_group(const struct exam_service *service, const json_t *handles, struct paper *paper,
                     json_t *rubric, struct wf_error *error)
{
    struct wf_load loads[STAFF_REPORT_GROUP] = {0};
    json_auto_t *criteria = json_object();
    for (size_t i = 0; i < STAFF_REPORT_GROUP; i++) {
        loads[i] =
            (struct wf_load){.kind = "paper", .id = json_string_value(json_array_get(handles, i))};
        if (!loads[i].id)
            return wf_fail(error, WF_INVALID, "a group of papers is not full");
    }
    bool fails = wf_store_load(service->store, loads, STAFF_REPORT_GROUP, error);
    for (size_t i = 0; i < STAFF_REPORT_GROUP; i++) {
        memset(paper, 0, sizeof *paper);
        fails = fails || paper_read(&loads[i].fields, paper, error);
        wf_fields_fini(&loads[i].fields);
        if (fails || !paper->pack.name[0])
            continue;
        count_paper(criteria, paper);
        wf_put_flag(ensure_object(rubric, "forms"), paper->form, true);
    }
    add_counts(rubric, criteria);
    return fails ? -1 : 0;
}

/* Returns intake's numbers, plus {papers, rubrics: {key: {forms, criteria: {id: {papers, same,
 * near}}}}}. */
int exam_answer_agreement(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL), *answer = json_object();
    const json_t *groups = json_object_get(asked, "groups");
    g_autofree struct paper *paper = g_new0(struct paper, 1);
    int result = 0;
    (void)worker, (void)id, (void)state;
    for (size_t i = 0; !result && i < json_array_size(groups); i++) {
        const char *key = json_string_value(json_array_get(json_object_get(asked, "keys"), i));
        json_t *rubric = ensure_object(ensure_object(answer, "rubrics"), key ? key : "");
        result = add_group(service, json_array_get(groups, i), paper, rubric, error);
    }
    wf_put_number(answer, "papers", STAFF_REPORT_GROUP * (int64_t)json_array_size(groups));
    wf_put_number(answer, "counted", wf_number_in(asked, "counted"));
    wf_put_number(answer, "waiting", wf_number_in(asked, "waiting"));
    wf_put_number(answer, "beyond", wf_number_in(asked, "beyond"));
    return result ? -1 : wf_view_reply(json_incref(answer), reply, error);
}
