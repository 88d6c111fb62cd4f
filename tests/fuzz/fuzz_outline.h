/* fuzz_outline.h - what wf_outline.h promises of any input. */
#ifndef FUZZ_OUTLINE_H
#define FUZZ_OUTLINE_H

#include "wf_materials.h"
#include "wf_member.h"
#include "wf_outline.h"
#include "wf_table.h"

#include <glib.h>
#include <string.h>

/* The material of a result of wf_outline_convert(), or NULL if that has problems. */
static inline struct wf_material *fuzz_material(enum wf_material_kind kind, const json_t *typed,
                                                const json_t *result)
{
    const char *text = wf_text_in(result, "text"), *spanish = wf_text_in(result, "spanish");
    const json_t *problems = json_object_get(result, "problems");
    char id[WF_MATERIAL_NAME_MAX + 1];
    struct wf_error error = {0};
    WF_ASSERT(!text[0] == (json_array_size(problems) > 0));
    FOR_EACH_IN (problem, problems)
        WF_ASSERT(wf_text_in(problem, "field")[0] && wf_text_in(problem, "message")[0]);
    if (!text[0])
        return NULL;
    WF_ASSERT(json_dumpb(typed, NULL, 0, JSON_COMPACT) + strlen(text) + strlen(spanish) <=
              WF_MATERIAL_BYTES_MAX);
    wf_material_make_id(kind, "seed", id);
    struct wf_material *material = wf_material_parse(id, text, spanish, &error);
    if (!material)
        g_printerr("%s\n%s\n%s\n", error.text, text, spanish);
    WF_ASSERT(material);
    return material;
}

/* Fields with which a sound outline of any kind has no problems. */
static inline json_t *fuzz_fields(void)
{
    return json_pack("{s:s s:s s:s s:s s:s}", "title", "Invented", "categories", "FS", "scale",
                     "1 = No\n2 = Yes", "rubric", "Criterion | 0 | 1\nCare | None | Some", "pass",
                     "75%");
}

static inline void fuzz_outline(const char *name, struct wf_bytes file)
{
    json_auto_t *uploaded = fuzz_fields();
    json_decref(
        wf_outline_upload(uploaded, "outline", name, file, &(struct wf_encoding){.name = ""}));
    if (file.length % 2)
        wf_put_text(uploaded, "rubric", wf_text_in(uploaded, "outline"));
    for (enum wf_material_kind kind = WF_MATERIAL_AGREEMENT; kind < WF_MATERIAL_KINDS; kind++) {
        json_auto_t *typed = json_deep_copy(uploaded);
        wf_outline_prepare(kind, typed);
        json_auto_t *result = wf_outline_convert(kind, typed);
        wf_material_free(fuzz_material(kind, typed, result));
    }
}

#endif
