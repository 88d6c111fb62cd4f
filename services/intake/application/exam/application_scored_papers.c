/* Papers of one rule pack form groups in the order in which they were first scored.  The index is only added to, so no
 * retake, erasure, or replaced essay changes a full group, and two reports differ by whole groups or not at all. */
#include "application_scored_papers.h"

#include "wf_arena.h"
#include "wf_exam_form.h"
#include "wf_json.h"
#include "wf_member.h"
#include "wf_staff.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define SCORED "scored-papers"
/* Marks the second entry of a paper that was taken back.  It replaces the association and prefixes
 * the handle. */
#define TAKEN_BACK "~"
enum { GROUPS_MOST = 150 }; /* as many as fit in one question to exam */
/* The words of an entry.  The handle is its member in the index. */
enum { PACK, TIME, ASSOCIATION, SITTING, HANDLE, WORDS };

struct held_paper {
    const char *handle, *form;
    wf_date sitting_on;
    bool is_scored;
};

/* The paper at `index`: those of the earlier attempts come first, then that of the current one. */
static struct held_paper paper_at(const struct application_state *state, int32_t index)
{
    const struct application_exam *exam = &state->exam;
    if (index == state->attempts.count)
        return (struct held_paper){exam->paper, exam->form, exam->sitting_on, exam->resolution > 0};
    const struct application_attempt *attempt = &state->attempts.list[index];
    return (struct held_paper){attempt->paper, attempt->form, attempt->sitting_on,
                               attempt->resolution > 0};
}

/* Searches all attempts, since a paper can move between them, as after a successful appeal. */
static bool has_scored(const struct application_state *state, const char *handle)
{
    for (int32_t i = 0; i <= state->attempts.count; i++) {
        if (paper_at(state, i).is_scored && strcmp(paper_at(state, i).handle, handle) == 0)
            return true;
    }
    return false;
}

static void note(const struct intake *intake, struct wf_plan *plan, const struct held_paper *paper,
                 const char *association, const char *prefix)
{
    char sitting[WF_DATE_TEXT];
    const struct wf_exam_form *form = wf_exam_form_named(intake->materials, paper->form);
    if (!form || strcmp(form->name, REPORT_CANARY_FORM) == 0)
        return;
    wf_date_format(paper->sitting_on, sitting);
    g_autofree char *member = g_strconcat(prefix, paper->handle, NULL);
    g_autofree char *entry = g_strdup_printf("%s %016" G_GINT64_FORMAT " %s %s", form->rule_pack,
                                             wf_plan_now(plan), association, sitting);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of(SCORED),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(entry)});
}

void report_note_result(const struct intake *intake, struct wf_plan *plan,
                        enum application_event_id event, const struct application_state *before,
                        const struct application_state *after)
{
    for (int32_t i = 0; intake->materials && i <= before->attempts.count; i++) {
        struct held_paper paper = paper_at(before, i);
        bool was = has_scored(before, paper.handle), is = has_scored(after, paper.handle);
        if (!paper.handle[0] || was == is)
            continue;
        if (is)
            note(intake, plan, &paper, after->registration.association, "");
        else if (event == APPLICATION_EVENT_PART_WITHDRAWN)
            note(intake, plan, &paper, TAKEN_BACK, TAKEN_BACK);
    }
}

static void take_entry(void *entries, struct wf_bytes handle, struct wf_bytes value)
{
    g_ptr_array_add(entries,
                    g_strdup_printf("%.*s %.*s", (int)value.length, (const char *)value.data,
                                    (int)handle.length, (const char *)handle.data));
}

static int by_text(const void *one, const void *other)
{
    return strcmp(*(char *const *)one, *(char *const *)other);
}

static json_t *taken_back_of(const GPtrArray *entries)
{
    json_t *handles = json_object();
    for (guint i = 0; i < entries->len; i++) {
        const char *mark = strrchr(entries->pdata[i], TAKEN_BACK[0]);
        if (mark)
            wf_put_flag(handles, mark + 1, true);
    }
    return handles;
}

/* Removes a paper from a group that is not full.  That is safe, since no report has shown it. */
static void leave_group(json_t *papers, const char *handle)
{
    for (size_t i = json_array_size(papers); i-- > 0;) {
        if (g_strcmp0(json_string_value(json_array_get(papers, i)), handle) == 0)
            (void)json_array_remove(papers, i);
    }
}

/* {groups: [[handle]], counted, waiting, beyond}.  The numbers say how many of the period's papers are in these
 * groups, in one that is not full yet, and in those that do not fit. */
static json_t *groups_of(const GPtrArray *entries, const char *place, const json_t *asked)
{
    json_t *groups = json_array(), *passed = json_pack("{s:o}", "groups", groups);
    json_auto_t *open = json_object(), *own = json_object(), *taken_back = taken_back_of(entries);
    for (guint i = 0; i < entries->len; i++) {
        g_auto(GStrv) words = g_strsplit(entries->pdata[i], " ", 0);
        if (g_strv_length(words) != WORDS)
            continue;
        if (strcmp(words[ASSOCIATION], TAKEN_BACK) == 0) {
            leave_group(json_object_get(open, words[PACK]), words[HANDLE] + 1);
            continue;
        }
        bool is_own = !wf_flag_in(taken_back, words[HANDLE]) &&
                      wf_office_serves(place, words[ASSOCIATION]) &&
                      strcmp(words[SITTING], wf_text_in(asked, "from")) >= 0 &&
                      strcmp(words[SITTING], wf_text_in(asked, "until")) <= 0;
        if (!json_object_get(open, words[PACK]))
            wf_put(open, words[PACK], json_array());
        json_t *papers = json_object_get(open, words[PACK]);
        wf_append(papers, json_string(words[HANDLE]));
        wf_put_more(own, words[PACK], is_own);
        wf_put_more(passed, "waiting", is_own);
        if (json_array_size(papers) < STAFF_REPORT_GROUP)
            continue;
        int64_t count = wf_number_in(own, words[PACK]);
        bool fits = json_array_size(groups) < GROUPS_MOST;
        if (count && fits)
            (void)json_array_append(groups, papers);
        wf_put_more(passed, fits ? "counted" : "beyond", count);
        wf_put_more(passed, "waiting", -count);
        wf_put_number(own, words[PACK], 0);
        wf_put(open, words[PACK], json_array());
    }
    return passed;
}

int report_pass_on(struct intake *intake, struct wf_staff_request *request, struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
    Endorse__V1__StaffQuestion passed = *question;
    g_autoptr(GPtrArray) entries = g_ptr_array_new_with_free_func(g_free);
    struct wf_buffer text = {0};
    bool everywhere[WF_PARTITIONS];
    memset(everywhere, true, sizeof everywhere);
    if (wf_store_hashes(wf_worker_store(intake->worker), everywhere, SCORED, take_entry, entries,
                        error))
        return -1;
    g_ptr_array_sort(entries, by_text);
    json_auto_t *asked = json_loads(question->json, 0, NULL),
                *groups = groups_of(entries, question->association, asked);
    wf_json_dump(groups, &text);
    passed.json = (char *)wf_buffer_string(&text);
    passed.association = passed.person = (char *)"";
    wf_pack(&passed.base, request->passed);
    wf_buffer_fini(&text);
    return 0;
}
