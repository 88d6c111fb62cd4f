/* Tells the workspace which exam forms a sitting can use: when a registrar schedules examinees, and when they import
 * the essays.  A sitting is the examinees of one day, in groups by association and category, and an offer is a form
 * that a group may be given.  An import gets a form's questions so that it can recognize them in a file, but not before
 * the sitting's day (`is_early`), and not if the asker could need to take that exam (`is_secret`). */
#include "report_forms.h"

#include "application_briefs.h"
#include "application_exam.h"
#include "own_case.h"
#include "wf_format_text.h"
#include "wf_locale.h"
#include "wf_slice.h"

#include "report_forms_texts.def"

/* An import offers only the newest forms.  An older one must be chosen for the sitting first. */
enum { TITLES_AT_ONCE = 60, IMPORT_OFFERS_MAX = 8 };

/* ---- titles ---- */

/* Files have no `since`, so they follow the published versions, by name. */
static int newest_first(const void *left, const void *right)
{
    const struct wf_material *one = *(const struct wf_material *const *)left,
                             *other = *(const struct wf_material *const *)right;
    if (one->since != other->since)
        return one->since > other->since ? -1 : 1;
    return strcmp(one->name, other->name);
}

static bool is_spanish(const struct wf_material *form)
{
    return g_str_has_prefix(((const struct wf_exam_form *)form->body)->language, "es");
}

json_t *report_form_label(const struct intake *intake, const char *name)
{
    const struct wf_material *form =
        wf_material_named(intake->materials, WF_MATERIAL_EXAM, name, 0);
    if (!form)
        return json_string(name);
    const struct wf_policy_book *book = intake->policy.book;
    const struct wf_association *owner = wf_policy_association(book, form->association);
    wf_date day =
        owner ? wf_policy_local_date(book, owner, form->since) : (wf_date)(form->since / WF_DAY);
    int version = wf_material_number(intake->materials, form);
    const char *text = form->origin == WF_MATERIAL_SAMPLE ? TEXT_FORM_SAMPLE
                       : version == 0                     ? TEXT_FORM_FILE
                       : version == 1                     ? TEXT_FORM_PUBLISHED
                                                          : TEXT_FORM_REPUBLISHED;
    struct wf_buffer words = {0};
    wf_format_text(&words, text, {"title", form->title}, {"name", name},
                   {"number", wf_number(version)}, {"owner", owner ? owner->id : TEXT_FORM_NETWORK},
                   {"date", wf_day(owner ? owner->locale : "", day)});
    if (is_spanish(form))
        wf_buffer_text(&words, TEXT_FORM_SPANISH);
    if (form->until)
        wf_buffer_text(&words, TEXT_FORM_RETIRED);
    json_t *label = json_string(wf_buffer_string(&words));
    wf_buffer_fini(&words);
    return label;
}

static struct wf_slice slice_of(const json_t *asked, const GPtrArray *forms, size_t max)
{
    uint32_t mark = 0;
    for (guint i = 0; i < forms->len; i++)
        mark = wf_slice_mark(mark, ((const struct wf_material *)forms->pdata[i])->name);
    return wf_slice_of(asked, forms->len, max, mark);
}

json_t *report_view_forms(void *context, const json_t *asked, struct wf_error *error)
{
    const struct report_viewing *viewing = context;
    g_autoptr(GPtrArray) forms = g_ptr_array_new();
    (void)error;
    FOR_EACH_MATERIAL (material, viewing->intake->materials, WF_MATERIAL_EXAM) {
        if (material->origin != WF_MATERIAL_CANARY &&
            (!material->association[0] ||
             wf_office_serves(viewing->question->association, material->association)))
            g_ptr_array_add(forms, (void *)material);
    }
    struct wf_slice slice = slice_of(asked, forms, TITLES_AT_ONCE);
    for (size_t i = slice.from; i < slice.to; i++) {
        const struct wf_exam_form *form = ((const struct wf_material *)forms->pdata[i])->body;
        json_t *criteria = json_object();
        for (int32_t k = 0; k < form->criterion_count; k++)
            wf_put_text(criteria, form->criteria[k].id, form->criteria[k].title);
        wf_append(slice.rows, json_pack("{s:s s:s s:o}", "name", form->name, "title", form->title,
                                        "criteria", criteria));
    }
    return slice.answer;
}

/* ---- who sits on a day ---- */

/* The examinees of one association and category. */
struct group {
    const struct wf_association *association;
    int category;
    GPtrArray *forms; /* those that they were scheduled with, or have answered */
    bool lacks_form;  /* one of them was scheduled without a form */
};

struct sitting {
    struct intake *intake;
    wf_date on; /* 0: it has no day yet */
    wf_time now;
    GPtrArray *groups;
};

static void free_group(void *group)
{
    g_ptr_array_unref(((struct group *)group)->forms);
    g_free(group);
}

static struct group *group_of(const struct sitting *sitting,
                              const struct wf_association *association, int category)
{
    for (guint i = 0; i < sitting->groups->len; i++) {
        struct group *group = sitting->groups->pdata[i];
        if (group->association == association && group->category == category)
            return group;
    }
    struct group *group = g_new(struct group, 1);
    *group = (struct group){association, category, .forms = g_ptr_array_new()};
    g_ptr_array_add(sitting->groups, group);
    return group;
}

static void add_once(GPtrArray *forms, const struct wf_material *form)
{
    if (!g_ptr_array_find(forms, form, NULL))
        g_ptr_array_add(forms, (void *)form);
}

static void add_attempt(const struct sitting *sitting, const struct read_brief *brief,
                        const struct application_attempt *attempt, bool has_essays)
{
    const struct wf_association *association =
        wf_policy_association(sitting->intake->policy.book, brief->association);
    if (!association || !attempt->number || attempt->is_elsewhere ||
        attempt->sitting_on != sitting->on)
        return;
    const struct wf_material *form =
        wf_material_named(sitting->intake->materials, WF_MATERIAL_EXAM,
                          has_essays ? attempt->form : attempt->sitting_form, 0);
    struct group *group = group_of(sitting, association, brief->category);
    group->lacks_form |= !attempt->sitting_form[0];
    if (form && form->origin != WF_MATERIAL_CANARY)
        add_once(group->forms, form);
}

static void add_examinee(void *sitting, const char *id, const struct read_brief *brief)
{
    const struct read_exam *kept = read_exam_of(brief);
    struct application_attempt current;
    (void)id;
    if (!kept)
        return;
    application_sum_up_attempt(&kept->exam, &current);
    add_attempt(sitting, brief, &current,
                exam_parts_in(&kept->exam) & EXAM_TWO || kept->exam.are_essays_lost);
    for (int32_t i = 0; i < kept->attempts.count; i++)
        add_attempt(sitting, brief, &kept->attempts.list[i], kept->attempts.list[i].essays[0]);
}

static int read_sitting(struct sitting *sitting, const char *scope, const json_t *asked,
                        struct wf_error *error)
{
    sitting->now = wf_worker_now(sitting->intake->worker);
    if (!wf_date_parse(wf_text_in(asked, "on"), &sitting->on))
        return 0;
    return read_files_each(sitting->intake, scope, add_examinee, sitting, error);
}

static wf_time start_of(const struct sitting *sitting, const struct group *group)
{
    return wf_policy_midnight(sitting->intake->policy.book, group->association, sitting->on);
}

/* ---- scheduling ---- */

static struct wf_material_need need_of(const struct group *group, wf_time when)
{
    return (struct wf_material_need){group->association->id, group->category, .now = when};
}

/* Returns a new array of the forms on offer to the group, newest first.  For a day that has begun, it also has the
 * forms that were on offer when that day ended (`then`), or that were retired during it (`last`). */
static GPtrArray *offers_to(const struct sitting *sitting, const struct group *group)
{
    const struct wf_materials *book = sitting->intake->materials;
    wf_time start = sitting->on ? MIN(start_of(sitting, group), sitting->now) : sitting->now;
    struct wf_material_need then = need_of(group, MIN(start + WF_DAY, sitting->now)),
                            now = need_of(group, sitting->now);
    GPtrArray *offers = g_ptr_array_new();
    FOR_EACH_MATERIAL (form, book, WF_MATERIAL_EXAM) {
        /* A form is often retired right after its sitting, on the same day. */
        struct wf_material_need last = need_of(group, MIN(form->until - 1, then.now));
        if (wf_material_is_offered(book, form, &now) ||
            wf_material_is_offered(book, form, form->until > start ? &last : &then))
            g_ptr_array_add(offers, (void *)form);
    }
    g_ptr_array_sort(offers, newest_first);
    return offers;
}

/* Returns the form to preselect, or NULL.  If the group has exactly one form and that is on offer, it is that one,
 * since whoever joins a sitting most likely gets the form that the others have. */
static const struct wf_material *propose(const struct sitting *sitting, const struct group *group,
                                         GPtrArray *offers)
{
    struct wf_material_need need = need_of(group, sitting->now);
    if (group->forms->len == 1 && g_ptr_array_find(offers, group->forms->pdata[0], NULL))
        return group->forms->pdata[0];
    /* A translation is newer than its original, but does not replace it. */
    for (guint i = 1; i < offers->len; i++) {
        if (is_spanish(offers->pdata[i]) != is_spanish(offers->pdata[0]))
            return NULL;
    }
    return wf_material_choose(sitting->intake->materials, WF_MATERIAL_EXAM, &need);
}

json_t *report_view_offers(void *context, const json_t *asked, struct wf_error *error)
{
    const struct report_viewing *viewing = context;
    const struct wf_association *association =
        wf_policy_association(viewing->intake->policy.book, wf_text_in(asked, "association"));
    g_autoptr(GPtrArray) groups = g_ptr_array_new_with_free_func(free_group);
    struct sitting sitting = {viewing->intake, .groups = groups};
    if (!association || !wf_office_serves(viewing->question->association, association->id)) {
        (void)wf_fail(error, WF_NOT_FOUND, "there is no such association");
        return NULL;
    }
    if (read_sitting(&sitting, association->id, asked, error))
        return NULL;
    const struct group *group =
        group_of(&sitting, association, (int)wf_number_in(asked, "categoryNumber"));
    g_autoptr(GPtrArray) offers = offers_to(&sitting, group);
    struct wf_slice slice = slice_of(asked, offers, TITLES_AT_ONCE);
    for (size_t i = slice.from; i < slice.to; i++) {
        const struct wf_material *form = offers->pdata[i];
        wf_append(slice.rows, json_pack("{s:s s:o}", "name", form->name, "label",
                                        report_form_label(viewing->intake, form->name)));
    }
    const struct wf_material *proposed = propose(&sitting, group, offers);
    wf_put_text(slice.answer, "proposed", proposed ? proposed->name : "");
    return slice.answer;
}

/* ---- importing ---- */

/* Adds the offers to each group that needs them, and returns a new array of all groups' forms.  It has the other offers
 * too, whose headings reveal a wrong choice, and the samples, since a file may name one. */
static GPtrArray *gather_forms(const struct sitting *sitting)
{
    GPtrArray *forms = g_ptr_array_new();
    for (guint i = 0; i < sitting->groups->len; i++) {
        const struct group *group = sitting->groups->pdata[i];
        g_autoptr(GPtrArray) offers = offers_to(sitting, group);
        for (guint k = 0; k < offers->len; k++) {
            const struct wf_material *form = offers->pdata[k];
            if (k < IMPORT_OFFERS_MAX || form->origin != WF_MATERIAL_PUBLISHED)
                add_once(group->lacks_form ? group->forms : forms, form);
        }
        for (guint k = 0; k < group->forms->len; k++)
            add_once(forms, group->forms->pdata[k]);
    }
    FOR_EACH_MATERIAL (form, sitting->intake->materials, WF_MATERIAL_EXAM) {
        if (form->origin == WF_MATERIAL_SAMPLE)
            add_once(forms, form);
    }
    g_ptr_array_sort(forms, newest_first);
    return forms;
}

static json_t *prompt_titles(const struct wf_exam_form *form)
{
    json_t *titles = json_array();
    for (int32_t i = 0; i < form->prompt_count; i++)
        wf_append(titles, json_string(form->prompts[i].title));
    return titles;
}

static void add_texts(json_t *row, const struct wf_exam_form *form)
{
    json_t *ids = json_array(), *vignettes = json_array(), *questions = json_array();
    int required = 0;
    for (int32_t i = 0; i < form->prompt_count; i++) {
        wf_append(ids, json_string(form->prompts[i].id));
        wf_append(vignettes, json_string(form->prompts[i].vignette));
        wf_append(questions, json_string(form->prompts[i].question));
        required |= form->prompts[i].is_required << i;
    }
    (void)json_object_update_new(
        row, json_pack("{s:o s:o s:o s:s s:i s:i}", "promptIds", ids, "texts", vignettes,
                       "questions", questions, "introduction", form->introduction, "required",
                       required, "spare", form->prompt_count - form->answer_count));
}

static json_t *import_row(const struct sitting *sitting, const struct wf_material *form,
                          bool is_secret)
{
    json_t *offered = json_object();
    bool is_early = form->origin != WF_MATERIAL_SAMPLE;
    for (guint i = 0; i < sitting->groups->len; i++) {
        const struct group *group = sitting->groups->pdata[i];
        if (!g_ptr_array_find(group->forms, form, NULL))
            continue;
        wf_put_more(offered, group->association->id, 1 << group->category);
        is_early &= sitting->now < start_of(sitting, group);
    }
    json_t *row = json_pack("{s:s s:s s:o s:s s:i s:o s:b s:b}", "name", form->name, "title",
                            form->title, "label", report_form_label(sitting->intake, form->name),
                            "association", form->association, "categories", form->categories,
                            "offeredTo", offered, "isSecret", is_secret, "isEarly", is_early);
    if (!is_secret)
        wf_put(row, "prompts", prompt_titles(form->body));
    if (!is_secret && !is_early)
        add_texts(row, form->body);
    return row;
}

json_t *report_view_sitting(void *context, const json_t *asked, struct wf_error *error)
{
    const struct report_viewing *viewing = context;
    const char *scope = viewing->question->association;
    g_autoptr(GPtrArray) groups = g_ptr_array_new_with_free_func(free_group);
    struct sitting sitting = {viewing->intake, .groups = groups};
    struct own own;
    if (read_sitting(&sitting, scope, asked, error) ||
        own_open(&own, viewing->intake, viewing->question->account, scope, error))
        return NULL;
    g_autoptr(GPtrArray) forms = gather_forms(&sitting);
    struct wf_slice slice = slice_of(asked, forms, 1); /* A reply has room for one form's texts. */
    json_auto_t *answer = slice.answer;
    int result = 0;
    for (size_t i = slice.from; i < slice.to && result == 0; i++) {
        bool is_secret = true;
        result = own_could_need(&own, forms->pdata[i], &is_secret, error);
        wf_append(slice.rows, import_row(&sitting, forms->pdata[i], is_secret));
    }
    own_close(&own);
    return result == 0 ? json_incref(answer) : NULL;
}
