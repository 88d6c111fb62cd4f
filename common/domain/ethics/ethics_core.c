#include "wf_ethics.h"

#include <string.h>

const struct wf_ethics *wf_ethics_of(const struct wf_materials *book, const char *association,
                                     wf_time now)
{
    const struct wf_material *material =
        wf_material_choose(book, WF_MATERIAL_ETHICS,
                           &(struct wf_material_need){.association = association, .now = now});
    return material ? material->body : NULL;
}

static bool lists(const struct wf_ethics *code, const char *version)
{
    size_t length = strlen(version);
    const char *at = code->earlier;
    while (*at && (strcspn(at, " ") != length || strncmp(at, version, length) != 0)) {
        at += strcspn(at, " ");
        at += strspn(at, " ");
    }
    return *at || strcmp(code->version, version) == 0;
}

bool wf_ethics_was_in_force(const struct wf_materials *book, const char *association,
                            const char *version)
{
    bool has_codes = false;
    FOR_EACH_MATERIAL (material, book, WF_MATERIAL_ETHICS) {
        if (wf_material_serves(material, association) && lists(material->body, version))
            return true;
        has_codes = true;
    }
    return !has_codes;
}
