/* Warns operators of papers whose rule pack does not match the rubric or pass mark of their exam form.  The forms'
 * scales are read from their files, and compared with all papers every few seconds.  Only a form in a file can differ
 * from its papers: a published one never changes, and its papers all came with its numbers.  See exam/SPEC.md, "Rule
 * packs". */
#include "office_scales.h"

#include "wf_config.h"
#include "wf_exam_scoring.h"
#include "wf_materials.h"
#include "wf_member.h"

enum {
    CHECK_SECONDS = 5,
    DETAIL_MAX = 145 /* A condition's detail has room for ", and more" after that. */
};

struct form_scale {
    struct rubric rubric;
    char pack[WF_EXAM_ID_MAX + 1];
    bool is_own;
};
struct exam_scales {
    GHashTable *forms; /* name -> struct form_scale */
    wf_time check_at;  /* monotonic */
};

struct exam_scales *office_scales_read(const char *folders, struct wf_error *error)
{
    struct wf_materials *book = wf_materials_new();
    if (folders[0] &&
        wf_materials_read(book, (struct wf_material_folders){.exam = folders}, error)) {
        wf_materials_free(book);
        return NULL;
    }
    struct exam_scales *scales = g_new0(struct exam_scales, 1);
    scales->forms = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    FOR_EACH_MATERIAL (material, book, WF_MATERIAL_EXAM) {
        const struct wf_exam_form *form = material->body;
        struct form_scale *scale = g_new0(struct form_scale, 1);
        scale->rubric = wf_exam_rubric(form);
        memcpy(scale->pack, form->rule_pack, sizeof scale->pack);
        scale->is_own = material->origin == WF_MATERIAL_FILE;
        g_hash_table_insert(scales->forms, g_strdup(form->name), scale);
    }
    wf_materials_free(book);
    return scales;
}

void office_scales_free(struct exam_scales *scales)
{
    if (scales)
        g_hash_table_unref(scales->forms);
    g_free(scales);
}

static bool differs(const struct exam_scales *scales, const struct board_paper *paper)
{
    const struct form_scale *scale =
        scales ? g_hash_table_lookup(scales->forms, paper->form) : NULL;
    return scale && paper->state != PAPER_VOID && !rubric_is_applied(&scale->rubric, &paper->pack);
}

void office_scales_mark(const struct exam_service *service, const struct board_paper *paper,
                        json_t *row)
{
    if (paper && differs(service->scales, paper))
        wf_put_flag(row, "wrong_scale", true);
}

/* An installation with only the shipped forms and packs need not load its papers. */
static bool needs_check(const struct exam_service *exam)
{
    g_autoptr(GList) forms = g_hash_table_get_values(exam->scales->forms);
    for (const GList *at = forms; at; at = at->next) {
        const struct form_scale *scale = at->data;
        const struct adjudicate_pack *pack = rule_pack_named(exam->packs, scale->pack);
        if (scale->is_own || !pack || !rubric_matches(&scale->rubric, pack))
            return true;
    }
    return false;
}

static void list_papers(const struct exam_scales *scales, GTree *board, GString *detail)
{
    for (GTreeNode *node = g_tree_node_first(board); node; node = g_tree_node_next(node)) {
        const struct board_paper *paper = g_tree_node_value(node);
        if (paper->is_forgotten || !differs(scales, paper))
            continue;
        g_autofree char *entry =
            g_strdup_printf("%s%s (%s)", detail->len ? ", " : "", paper->handle, paper->form);
        if (detail->len + strlen(entry) > DETAIL_MAX) {
            g_string_append(detail, ", and more");
            return;
        }
        g_string_append(detail, entry);
    }
}

wf_time office_scales_turn(void *service, struct wf_worker *worker, wf_time now)
{
    struct exam_service *exam = service;
    struct exam_scales *scales = exam->scales;
    if (scales->check_at == WF_NEVER || !wf_worker_is_time(worker, scales->check_at))
        return scales->check_at;
    g_autoptr(GString) detail = g_string_new(NULL);
    scales->check_at = WF_NEVER;
    if (wf_config_number(wf_worker_config(worker), "instance") == 0 && needs_check(exam)) {
        GTree *board = office_board(exam, &(struct wf_error){0});
        scales->check_at = now + CHECK_SECONDS * WF_SECOND;
        if (!board)
            return scales->check_at;
        list_papers(scales, board, detail);
    }
    wf_worker_condition(worker, WF_CONDITION_PAPER_SCALE, detail->len ? detail->str : NULL);
    return scales->check_at;
}
