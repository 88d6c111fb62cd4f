/* Chooses the papers that the report on the exam readers' agreement counts.  report_note_result() adds a paper to an
 * index when it is first scored, and report_pass_on() turns that index into groups for the exam service to count.
 *
 * Papers of one rubric form groups of STAFF_REPORT_GROUP in the order in which they were first scored, and only full
 * groups are reported.  The index is only added to, so no retake, erasure, or replaced essay changes a full group.
 * Two reports thus differ by whole groups or not at all, and comparing them cannot single out a paper. */
#include "application_scored_papers.h"

#include "wf_arena.h"
#include "wf_exam_scoring.h"
#include "wf_json.h"
#include "wf_member.h"
#include "wf_staff.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define SCORED "scored-papers"
#define DEFAULT_PACK "endorsement"
/* Marks the second entry of a paper that was taken back.  It replaces the association and prefixes
 * the handle. */
#define TAKEN_BACK "~"
enum { GROUPS_MAX = 150 }; /* as many as fit in one question to exam */
enum { RUN = 25 * STAFF_REPORT_GROUP, RUNS_PAPERS_MAX = 5 * RUN }; /* these leave room for marks */
enum { KEY_LENGTH = 16 };
/* The words of an entry.  The handle is its member in the index. */
enum { RUBRIC, TIME, ASSOCIATION, SITTING, HANDLE, WORDS };

struct attempt_paper {
    const char *handle, *form;
    wf_date sitting_on;
    bool is_scored;
};

/* The paper at `index`: those of the earlier attempts come first, then that of the current one. */
static struct attempt_paper paper_at(const struct application_state *state, int32_t index)
{
    const struct application_exam *exam = &state->exam;
    if (index == state->attempts.count)
        return (struct attempt_paper){exam->paper, exam->form, exam->sitting_on,
                                      exam->resolution > 0};
    const struct application_attempt *attempt = &state->attempts.list[index];
    return (struct attempt_paper){attempt->paper, attempt->form, attempt->sitting_on,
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

/* Forms share a rubric if their criteria have the same titles and ranges.  A sample, or a file with a pack that was
 * written for it, goes by the pack's name, under which its groups are stored. */
static char *rubric_key(const struct intake *intake, const struct wf_exam_form *form)
{
    const struct adjudicate_pack *pack = rule_pack_named(intake->policy.packs, form->rule_pack);
    struct rubric rubric = wf_exam_rubric(form);
    if (form->material->origin == WF_MATERIAL_SAMPLE ||
        (pack && strcmp(pack->name, DEFAULT_PACK) != 0 && rubric_matches(&rubric, pack)))
        return g_strdup(form->rule_pack);
    g_autoptr(GString) text = g_string_new(NULL);
    for (int32_t i = 0; i < form->criterion_count; i++) {
        const struct wf_exam_criterion *criterion = &form->criteria[i];
        g_string_append_printf(text, "%s %d %d %s\n", criterion->id, criterion->min, criterion->max,
                               criterion->title);
    }
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text->str, -1);
    return g_strndup(digest, KEY_LENGTH);
}

static void index_paper(const struct intake *intake, struct wf_plan *plan,
                        const struct attempt_paper *paper, const char *association,
                        const char *prefix)
{
    char sitting[WF_DATE_TEXT];
    const struct wf_exam_form *form = wf_exam_form_named(intake->materials, paper->form);
    if (!form || strcmp(form->name, REPORT_CANARY_FORM) == 0)
        return;
    wf_date_format(paper->sitting_on, sitting);
    g_autofree char *member = g_strconcat(prefix, paper->handle, NULL);
    g_autofree char *rubric = rubric_key(intake, form);
    g_autofree char *entry = g_strdup_printf("%s %016" G_GINT64_FORMAT " %s %s", rubric,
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
        struct attempt_paper paper = paper_at(before, i);
        bool was_scored = has_scored(before, paper.handle),
             is_scored = has_scored(after, paper.handle);
        if (!paper.handle[0] || was_scored == is_scored)
            continue;
        if (is_scored)
            index_paper(intake, plan, &paper, after->registration.association, "");
        else if (event == APPLICATION_EVENT_PART_WITHDRAWN)
            index_paper(intake, plan, &paper, TAKEN_BACK, TAKEN_BACK);
    }
}

static void take_entry(void *entries, struct wf_bytes handle, struct wf_bytes value)
{
    g_ptr_array_add(entries,
                    g_strdup_printf("%.*s %.*s", (int)value.length, (const char *)value.data,
                                    (int)handle.length, (const char *)handle.data));
}

/* Compares what follows the rubric. */
static int by_time(const void *one, const void *other)
{
    return strcmp(strchr(*(char *const *)one, ' '), strchr(*(char *const *)other, ' '));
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

/* Removes a paper from a group that is not full.  That is safe, since no report has shown it.  All are searched,
 * because an upgrade or an edit can change the key of its form. */
static void leave_group(json_t *open_groups, const char *handle)
{
    for (void *at = json_object_iter(open_groups); at;
         at = json_object_iter_next(open_groups, at)) {
        json_t *papers = json_object_iter_value(at);
        for (size_t i = json_array_size(papers); i-- > 0;) {
            if (g_strcmp0(json_string_value(json_array_get(papers, i)), handle) == 0)
                (void)json_array_remove(papers, i);
        }
    }
}

/* {groups: [[handle]], keys: [rubric], counted, waiting, beyond}.  The numbers say how many of the period's papers are in these
 * groups, in one that is not full yet, and in those that do not fit. */
static json_t *groups_of(const GPtrArray *entries, const char *scope, const json_t *asked)
{
    json_t *groups = json_array(), *keys = json_array();
    json_t *result = json_pack("{s:o s:o}", "groups", groups, "keys", keys);
    json_auto_t *open_groups = json_object(), *own_counts = json_object(),
                *taken_back = taken_back_of(entries);
    for (guint i = 0; i < entries->len; i++) {
        g_auto(GStrv) words = g_strsplit(entries->pdata[i], " ", 0);
        if (g_strv_length(words) != WORDS)
            continue;
        if (strcmp(words[ASSOCIATION], TAKEN_BACK) == 0) {
            leave_group(open_groups, words[HANDLE] + 1);
            continue;
        }
        /* A paper is "own" if the report asks for it: its association is in the scope, its sitting is in the period,
         * and it was not taken back.  A full group is reported only if it has such a paper. */
        bool is_own = !wf_flag_in(taken_back, words[HANDLE]) &&
                      wf_office_serves(scope, words[ASSOCIATION]) &&
                      strcmp(words[SITTING], wf_required_text(asked, "from")) >= 0 &&
                      strcmp(words[SITTING], wf_required_text(asked, "until")) <= 0;
        if (!json_object_get(open_groups, words[RUBRIC]))
            wf_put(open_groups, words[RUBRIC], json_array());
        json_t *papers = json_object_get(open_groups, words[RUBRIC]);
        wf_append(papers, json_string(words[HANDLE]));
        wf_put_more(own_counts, words[RUBRIC], is_own);
        wf_put_more(result, "waiting", is_own);
        if (json_array_size(papers) < STAFF_REPORT_GROUP)
            continue;
        int64_t count = wf_number_in(own_counts, words[RUBRIC]);
        bool fits = json_array_size(groups) < GROUPS_MAX;
        if (count && fits) {
            (void)json_array_append(groups, papers);
            wf_append(keys, json_string(words[RUBRIC]));
        }
        wf_put_more(result, fits ? "counted" : "beyond", count);
        wf_put_more(result, "waiting", -count);
        wf_put_number(own_counts, words[RUBRIC], 0);
        wf_put(open_groups, words[RUBRIC], json_array());
    }
    return result;
}

/* The entries in the order of their times, or NULL on failure. */
static GPtrArray *read_entries(const struct intake *intake, struct wf_error *error)
{
    g_autoptr(GPtrArray) entries = g_ptr_array_new_with_free_func(g_free);
    bool everywhere[WF_PARTITIONS];
    memset(everywhere, true, sizeof everywhere);
    if (wf_store_hashes(wf_worker_store(intake->worker), everywhere, SCORED, take_entry, entries,
                        error))
        return NULL;
    g_ptr_array_sort(entries, by_time);
    return g_steal_pointer(&entries);
}

json_t *report_runs(const struct intake *intake, const char *scope, struct wf_error *error)
{
    g_autoptr(GPtrArray) entries = read_entries(intake, error);
    g_autoptr(GPtrArray) by_age = g_ptr_array_new(); /* the runs, by their latest papers */
    json_auto_t *runs = json_object();
    size_t papers = 0;
    for (guint i = 0; entries && i < entries->len; i++) {
        g_auto(GStrv) words = g_strsplit(entries->pdata[i], " ", 0);
        if (g_strv_length(words) != WORDS || strcmp(words[ASSOCIATION], TAKEN_BACK) == 0 ||
            !wf_office_serves(scope, words[ASSOCIATION]))
            continue;
        if (!json_object_get(runs, words[RUBRIC]))
            wf_put(runs, words[RUBRIC], json_pack("[[]]"));
        json_t *list = json_object_get(runs, words[RUBRIC]),
               *run = json_array_get(list, json_array_size(list) - 1);
        if (json_array_size(run) == RUN)
            wf_append(list, run = json_array());
        wf_append(run, json_string(words[HANDLE]));
        (void)g_ptr_array_remove(by_age, run);
        g_ptr_array_add(by_age, run);
        papers++;
    }
    for (guint i = 0; papers > RUNS_PAPERS_MAX; i++) {
        papers -= json_array_size(by_age->pdata[i]);
        (void)json_array_clear(by_age->pdata[i]);
    }
    return entries ? json_incref(runs) : NULL;
}

int report_pass_on(struct intake *intake, struct wf_staff_request *request, struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
    Endorse__V1__StaffQuestion passed = *question;
    g_autoptr(GPtrArray) entries = read_entries(intake, error);
    struct wf_buffer text = {0};
    if (!entries)
        return -1;
    json_auto_t *asked = json_loads(question->json, 0, NULL),
                *groups = groups_of(entries, question->association, asked);
    wf_json_dump(groups, &text);
    passed.json = wf_buffer_string(&text);
    passed.association = passed.person = "";
    wf_pack(&passed.base, request->passed);
    wf_buffer_fini(&text);
    return 0;
}
