/* Readers' agreement for the registrar's report, counted only over whole groups of papers.
 * See services/staff/SPEC.md, "The exam's report". */
#include "exam_agreement.h"

#include "exam_stored_fields.h"
#include "wf_staff.h"
#include "wf_views.h"

#include <glib.h>
#include <stdlib.h>

/* `counted` is no help, because a committee's result counts no sheet. */
const struct paper_seat *agreement_first_seat(const struct paper *paper, int32_t place)
{
    for (int32_t i = paper->seat_count; i-- > 0;) {
        const struct paper_seat *seat = &paper->seats[i];
        if (seat->round == 1 && seat->place == place && seat->sheet.version)
            return seat;
    }
    return NULL;
}

json_t *agreement_member(json_t *object, const char *name)
{
    if (!json_object_get(object, name))
        wf_put(object, name, json_object());
    return json_object_get(object, name);
}

void agreement_count(json_t *group, const char *score, int32_t gap, int32_t tolerance)
{
    json_t *counts = agreement_member(agreement_member(group, "criteria"), score);
    wf_put_more(counts, "papers", 1);
    wf_put_more(counts, "same", gap == 0);
    wf_put_more(counts, "near", abs(gap) <= tolerance);
}

static void count_paper(void *group, const struct paper *paper)
{
    const struct paper_seat *one = agreement_first_seat(paper, 1),
                            *other = agreement_first_seat(paper, 2);
    wf_put_flag(agreement_member(group, "forms"), paper->form, true);
    for (int32_t i = 0; one && other && i < paper->pack.criteria_count; i++)
        agreement_count(group, paper->pack.criteria[i].name,
                        one->sheet.points[i] - other->sheet.points[i], 1);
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

void agreement_add_group(json_t *rubric, const json_t *group)
{
    const char *name = NULL;
    const json_t *counts = NULL;
    (void)json_object_update(agreement_member(rubric, "forms"), json_object_get(group, "forms"));
    json_object_foreach(json_object_get(group, "criteria"), name, counts)
    {
        int64_t unknown = STAFF_REPORT_GROUP - wf_number_in(counts, "papers");
        json_t *sum = agreement_member(agreement_member(rubric, "criteria"), name);
        wf_put_more(sum, "papers", STAFF_REPORT_GROUP);
        add_range(agreement_member(sum, "same"), wf_number_in(counts, "same"), unknown);
        add_range(agreement_member(sum, "near"), wf_number_in(counts, "near"), unknown);
    }
}

int agreement_each_paper(const struct exam_service *service, const json_t *handles,
                         void (*take)(void *context, const struct paper *paper), void *context,
                         struct wf_error *error)
{
    g_autofree struct paper *paper = g_new(struct paper, 1);
    bool fails = false;
    for (size_t at = 0; !fails && at < json_array_size(handles); at += STAFF_REPORT_GROUP) {
        struct wf_load loads[STAFF_REPORT_GROUP] = {0};
        size_t count = MIN(json_array_size(handles) - at, STAFF_REPORT_GROUP);
        for (size_t i = 0; i < count; i++) {
            loads[i].kind = "paper";
            loads[i].id = json_string_value(json_array_get(handles, at + i));
            if (!loads[i].id)
                return wf_fail(error, WF_INVALID, "a paper's handle is not a text");
        }
        fails = wf_store_load(service->store, loads, count, error);
        for (size_t i = 0; i < count; i++) {
            memset(paper, 0, sizeof *paper);
            fails = fails || paper_read(&loads[i].fields, paper, error);
            wf_fields_fini(&loads[i].fields);
            if (!fails && paper->pack.name[0])
                take(context, paper);
        }
    }
    return fails ? -1 : 0;
}

/* Returns intake's numbers, plus {papers, rubrics: {key: {forms, criteria}}}; or NULL on failure. */
static json_t *report_of(const struct exam_service *service, const json_t *asked,
                         struct wf_error *error)
{
    json_auto_t *answer = json_object();
    const json_t *groups = json_object_get(asked, "groups");
    for (size_t i = 0; i < json_array_size(groups); i++) {
        const char *key = json_string_value(json_array_get(json_object_get(asked, "keys"), i));
        json_auto_t *group = json_object();
        if (json_array_size(json_array_get(groups, i)) != STAFF_REPORT_GROUP) {
            (void)wf_fail(error, WF_INVALID, "a group of papers is not full");
            return NULL;
        }
        if (agreement_each_paper(service, json_array_get(groups, i), count_paper, group, error))
            return NULL;
        agreement_add_group(agreement_member(agreement_member(answer, "rubrics"), key ? key : ""),
                            group);
    }
    wf_put_number(answer, "papers", STAFF_REPORT_GROUP * (int64_t)json_array_size(groups));
    wf_put_number(answer, "counted", wf_number_in(asked, "counted"));
    wf_put_number(answer, "waiting", wf_number_in(asked, "waiting"));
    wf_put_number(answer, "beyond", wf_number_in(asked, "beyond"));
    return json_incref(answer);
}

int exam_answer_agreement(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    json_t *answer = question->role & STAFF_CHIEF_READER ? exam_partners(service, asked, error)
                                                         : report_of(service, asked, error);
    (void)worker, (void)id, (void)state;
    return answer ? wf_view_reply(answer, reply, error) : -1;
}
