/* Finds two things that staff should know about materials, the texts such as codes of ethics, rating forms, and exams.
 * The first is where an association's new work would still get one of the invented samples that Endorse ships.  The
 * second is which files in the operator's folders do not do what their author meant, because they are not read, fit no
 * association, or lose to another version.  Both ask which material would be chosen for each need: a category and age
 * line that the association offers. */
#include "material_notices.h"

#include "account_acts.h"
#include "wf_category_names.h"
#include "wf_conf_folder.h"
#include "wf_config.h"
#include "wf_exam_scoring.h"
#include "wf_format_text.h"
#include "wf_materials.h"
#include "wf_member.h"

#include <glib.h>
#include <string.h>

#include "notice_texts.def"

enum { NEEDS_MAX = WF_CATEGORIES * WF_AGE_LINES, FILES_MAX = 100 };

static bool is_needed(const struct wf_edition *edition, int category, enum wf_material_kind kind)
{
    const bool needs[WF_MATERIAL_KINDS] = {
        [WF_MATERIAL_ETHICS] = edition->code_of_ethics || edition->renewal_ethics,
        [WF_MATERIAL_AGREEMENT] = edition->agreement,
        [WF_MATERIAL_COMPETENCIES] = true,
        [WF_MATERIAL_RATING] = edition->categories[category].ratings > 0,
        [WF_MATERIAL_EXAM] = edition->categories[category].exam};
    return needs[kind];
}

/* The association's work that needs this kind today, or on a later day `from`.  What was just published counts already. */
static size_t list_needs(const struct intake *intake, const struct wf_association *association,
                         enum wf_material_kind kind, wf_date from,
                         struct wf_material_need needs[static NEEDS_MAX])
{
    wf_time now = wf_worker_now(intake->worker) + WF_MATERIAL_DELAY;
    wf_date today = wf_policy_local_date(intake->policy.book, association, now),
            on = MAX(today, from);
    const struct wf_edition *edition = wf_policy_edition(association, on);
    size_t count = 0;
    for (int category = 1; category < WF_CATEGORIES; category++) {
        for (int line = 1; line < WF_AGE_LINES; line++) {
            if (wf_policy_offers(edition, category, line) && is_needed(edition, category, kind))
                needs[count++] =
                    (struct wf_material_need){association->id, category, line, on, now};
        }
    }
    return count;
}

/* ---- samples ---- */

/* By kind, whose new work gets a sample and whose an own text, as the bits of wf_category_format_short(). */
struct sample_use {
    unsigned sample[WF_MATERIAL_KINDS], own[WF_MATERIAL_KINDS];
    unsigned awaited;                 /* bits of the kinds whose sample is withheld */
    const struct wf_edition *edition; /* names the categories; NULL for several associations */
};

static void add_use(const struct intake *intake, const char *code, struct sample_use *use)
{
    const struct wf_association *association = wf_policy_association(intake->policy.book, code);
    for (enum wf_material_kind kind = 0; association && kind < WF_MATERIAL_KINDS; kind++) {
        struct wf_material_need needs[NEEDS_MAX];
        size_t count = list_needs(intake, association, kind, 0, needs);
        for (const struct wf_material_need *need = needs; need < needs + count; need++) {
            const struct wf_material *chosen = wf_material_first(intake->materials, kind, need);
            unsigned *bits =
                chosen && chosen->origin == WF_MATERIAL_SAMPLE ? use->sample : use->own;
            if (chosen)
                bits[kind] |= 1u << (need->category * WF_AGE_LINES + need->age_line);
            if (wf_material_is_withheld(intake->materials, chosen, code, need->now))
                use->awaited |= 1u << kind;
            use->edition = wf_policy_edition(association, need->on);
        }
    }
}

/* Names the categories too, if others have an own text of this kind. */
static void format_kind(const struct sample_use *use, enum wf_material_kind kind,
                        struct wf_buffer *out)
{
    bool has_categories = kind != WF_MATERIAL_ETHICS && kind != WF_MATERIAL_AGREEMENT;
    if (!has_categories || !(use->own[kind] & ~use->sample[kind])) {
        wf_buffer_text(out, wf_material_kind_name(kind));
        return;
    }
    struct wf_buffer categories = {0};
    wf_category_format_short(use->edition, use->sample[kind], use->own[kind], &categories);
    wf_format_text(out, TEXT_NOTICE_ONLY_FOR, {"kind", wf_material_kind_name(kind)},
                   {"categories", wf_buffer_string(&categories)});
    wf_buffer_fini(&categories);
}

static json_t *kinds_json(const struct sample_use *use, unsigned only)
{
    struct wf_buffer list = {0}, phrases[WF_MATERIAL_KINDS] = {0};
    const char *names[WF_MATERIAL_KINDS] = {0};
    json_t *codes = json_array();
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        if (!use->sample[kind] || !(only >> kind & 1))
            continue;
        wf_append(codes, json_string(wf_material_kind_code(kind)));
        format_kind(use, kind, &phrases[kind]);
        names[kind] = wf_buffer_string(&phrases[kind]);
    }
    wf_format_list(&list, names, WF_MATERIAL_KINDS);
    json_t *answer = json_pack("{so ss sb}", "kinds", codes, "names", wf_buffer_string(&list),
                               "waits", (use->awaited & only) != 0);
    for (size_t i = 0; i < WF_MATERIAL_KINDS; i++)
        wf_buffer_fini(&phrases[i]);
    wf_buffer_fini(&list);
    return answer;
}

json_t *material_samples(struct intake *intake, const char *association, unsigned only,
                         struct wf_error *error)
{
    struct sample_use use = {0};
    if (association[0]) {
        add_use(intake, association, &use);
        return kinds_json(&use, only);
    }
    json_auto_t *served = account_served(intake, error);
    for (void *at = json_object_iter(served); at; at = json_object_iter_next(served, at))
        add_use(intake, json_object_iter_key(at), &use);
    use.edition = NULL;
    return served ? kinds_json(&use, only) : NULL;
}

/* Whether a copy of the sample would be used, and would replace no own text. */
static bool can_adopt(const struct intake *intake, const struct wf_association *association,
                      const struct wf_material *sample)
{
    struct wf_material_need needs[NEEDS_MAX];
    size_t count = list_needs(intake, association, sample->kind, 0, needs);
    bool is_used = false;
    for (const struct wf_material_need *need = needs; need < needs + count; need++) {
        const struct wf_material *first = wf_material_first(intake->materials, sample->kind, need);
        if (wf_material_fits(sample, need) && first->origin != WF_MATERIAL_SAMPLE)
            return false;
        is_used |= first == sample;
    }
    return is_used;
}

json_t *material_adoptable(const struct intake *intake, const struct wf_association *association)
{
    json_t *rows = json_array();
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        FOR_EACH_MATERIAL (sample, intake->materials, kind) {
            if (sample->origin == WF_MATERIAL_SAMPLE && can_adopt(intake, association, sample))
                wf_append(rows, json_pack("{ss ss si ss}", "kind", wf_material_kind_code(kind),
                                          "id", sample->name, "number", sample->version, "title",
                                          sample->title));
        }
    }
    return json_pack("{so}", "rows", rows);
}

/* ---- files ---- */

struct survey {
    const struct intake *intake;
    json_t *rows;
    const char *unread; /* why a file in the folder at hand is not read */
};

static void add_file(const struct survey *survey, const char *path, const char *reason,
                     bool is_unused)
{
    g_autofree char *name = g_utf8_make_valid(path, -1);
    if (json_array_size(survey->rows) < FILES_MAX)
        wf_append(survey->rows,
                  json_pack("{ss ss sb}", "file", name, "reason", reason, "isUnused", is_unused));
}

/* Returns the file itself if some new work gets it, a version that comes first if none does, or NULL if no work fits it. */
static const struct wf_material *winner_for(const struct intake *intake,
                                            const struct wf_material *file)
{
    const struct wf_policy_book *book = intake->policy.book;
    const struct wf_material *winner = NULL;
    for (int32_t at = 0; at < book->count && winner != file; at++) {
        struct wf_material_need needs[NEEDS_MAX];
        size_t count = list_needs(intake, &book->associations[at], file->kind, file->from, needs);
        for (size_t i = 0; i < count && winner != file; i++) {
            /* A registrar can choose any exam that is offered. */
            if (wf_material_is_offered(intake->materials, file, &needs[i]))
                winner = file->kind == WF_MATERIAL_EXAM
                             ? file
                             : wf_material_choose(intake->materials, file->kind, &needs[i]);
        }
    }
    return winner;
}

static void check_read_file(const struct survey *survey, const struct wf_material *file)
{
    const struct wf_material *winner = winner_for(survey->intake, file);
    bool is_unused = file->association[0] &&
                     !wf_policy_association(survey->intake->policy.book, file->association);
    struct wf_buffer reason = {0};
    if (is_unused && (file->kind == WF_MATERIAL_ETHICS || file->kind == WF_MATERIAL_AGREEMENT))
        wf_format_text(&reason, TEXT_NOTICE_MISNAMED, {"ending", wf_material_ending(file->kind)});
    else if (is_unused)
        wf_format_text(&reason, TEXT_NOTICE_NO_ASSOCIATION, {"association", file->association});
    else if (!winner)
        wf_buffer_text(&reason, TEXT_NOTICE_NOT_NEEDED);
    else if (winner != file)
        wf_format_text(
            &reason, TEXT_NOTICE_REPLACED,
            {"other", winner->source.path ? winner->source.path : TEXT_NOTICE_PUBLISHED});
    else if (file->poses_as_sample)
        wf_buffer_text(&reason, file->kind == WF_MATERIAL_COMPETENCIES ? TEXT_NOTICE_SAMPLES_DATE
                                                                       : TEXT_NOTICE_SAMPLES_NAME);
    if (reason.length)
        add_file(survey, file->source.path, wf_buffer_string(&reason), is_unused);
    wf_buffer_fini(&reason);
}

static bool is_read(const struct wf_materials *book, const char *path)
{
    for (size_t i = 0; i < book->count; i++) {
        if (g_strcmp0(book->all[i]->source.path, path) == 0 ||
            g_strcmp0(book->all[i]->spanish_source.path, path) == 0)
            return true;
    }
    return false;
}

static int check_entry(void *context, const char *path, const char *name, struct wf_error *error)
{
    const struct survey *survey = context;
    if (strcmp(name, "es") == 0)
        return wf_conf_folder_read(
            path, "", check_entry,
            &(struct survey){survey->intake, survey->rows, TEXT_NOTICE_UNREAD_SPANISH}, error);
    if (!is_read(survey->intake->materials, path))
        add_file(survey, path, survey->unread, true);
    return 0;
}

/* Looks only at the operator's own folder, which is the first of the setting. */
static void check_folder(struct survey survey, const char *setting, const char *unread)
{
    g_auto(GStrv) folders =
        wf_conf_folder_split(wf_config_text(wf_worker_config(survey.intake->worker), setting));
    struct wf_error error = {0};
    survey.unread = unread;
    if (folders[0] && wf_conf_folder_read(folders[0], "", check_entry, &survey, &error))
        add_file(&survey, folders[0], error.text, true);
}

static void check_scoring(const struct survey *survey, const struct wf_exam_form *form)
{
    const struct rule_packs *packs = survey->intake->policy.packs;
    const char *path = form->material->source.path;
    struct adjudicate_pack scoring;
    struct wf_buffer reason = {0};
    if (!packs || wf_exam_scoring(form, packs, &scoring))
        return;
    wf_format_text(&reason,
                   rule_pack_named(packs, form->rule_pack) ? TEXT_NOTICE_NO_PASS_MARK
                                                           : TEXT_NOTICE_NO_PACK,
                   {"pack", form->rule_pack});
    add_file(survey, path ? path : form->name, wf_buffer_string(&reason), true);
    wf_buffer_fini(&reason);
}

static int check_pack(void *context, const char *path, const char *name, struct wf_error *error)
{
    const struct survey *survey = context;
    struct adjudicate_pack pack;
    bool is_used = false, is_overlaid = false;
    if (!g_str_has_suffix(name, ".conf")) {
        add_file(survey, path, TEXT_NOTICE_UNREAD_PACK, true);
        return 0;
    }
    if (rules_file_read(path, &pack, error))
        return -1;
    FOR_EACH_MATERIAL (material, survey->intake->materials, WF_MATERIAL_EXAM) {
        const struct wf_exam_form *form = material->body;
        struct rubric rubric = wf_exam_rubric(form);
        if (strcmp(form->rule_pack, pack.name) != 0)
            continue;
        is_used = true;
        is_overlaid |= material->origin == WF_MATERIAL_FILE && !rubric_matches(&rubric, &pack);
    }
    if (!is_used || is_overlaid)
        add_file(survey, path, is_used ? TEXT_NOTICE_PACK_OVERLAID : TEXT_NOTICE_PACK_UNUSED,
                 !is_used);
    return 0;
}

/* Checks the scoring of each exam, and the rule packs in the operator's own folder, the first of the setting.  If
 * there is only one folder, it is the shipped one and is skipped: no form names its packs for score files. */
static void check_packs(struct survey *survey)
{
    g_auto(GStrv) folders =
        wf_conf_folder_split(wf_config_text(wf_worker_config(survey->intake->worker), "rules_dir"));
    struct wf_error error = {0};
    FOR_EACH_MATERIAL (material, survey->intake->materials, WF_MATERIAL_EXAM)
        check_scoring(survey, material->body);
    if (g_strv_length(folders) > 1 &&
        wf_conf_folder_read(folders[0], "", check_pack, survey, &error))
        add_file(survey, folders[0], error.text, true);
}

static json_t *files_json(const struct intake *intake)
{
    struct survey survey = {.intake = intake, .rows = json_array()};
    check_folder(survey, "ethics_dir", TEXT_NOTICE_UNREAD_ETHICS);
    check_folder(survey, "forms_dir", TEXT_NOTICE_UNREAD_FORM);
    check_folder(survey, "exam_forms_dir", TEXT_NOTICE_UNREAD_EXAM);
    check_packs(&survey);
    for (size_t i = 0; i < intake->materials->count; i++) {
        if (intake->materials->all[i]->origin == WF_MATERIAL_FILE)
            check_read_file(&survey, intake->materials->all[i]);
    }
    return survey.rows;
}

json_t *material_notices(struct intake *intake, struct wf_error *error)
{
    json_auto_t *served = account_served(intake, error);
    if (!served)
        return NULL;
    json_t *samples = json_array();
    for (int32_t i = 0; i < intake->policy.book->count; i++) {
        const char *code = intake->policy.book->associations[i].id;
        json_auto_t *row =
            json_object_get(served, code) ? material_samples(intake, code, ~0u, error) : NULL;
        if (!wf_text_in(row, "names")[0])
            continue;
        wf_put_text(row, "association", code);
        wf_append(samples, json_incref(row));
    }
    return json_pack("{so so}", "samples", samples, "files", files_json(intake));
}
