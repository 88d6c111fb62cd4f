#include "wf_ethics.h"

#include <string.h>

const struct wf_ethics *wf_ethics_of(const struct wf_materials *book, const char *association,
                                     wf_time now)
{
    const struct wf_material *material =
        wf_material_first(book, WF_MATERIAL_ETHICS,
                          &(struct wf_material_need){.association = association, .now = now});
    return material ? material->body : NULL;
}

const struct wf_material *wf_ethics_signed(const struct wf_materials *book,
                                           enum wf_material_kind kind, const char *association,
                                           const char *version)
{
    const struct wf_material *found = NULL;
    FOR_EACH_MATERIAL (material, book, kind) {
        if (!wf_material_serves(material, association) || strcmp(material->name, version) != 0)
            continue;
        /* Two files can have the same version, as when one began as a copy of the other. */
        const struct wf_ethics *code = material->body;
        if (found && strcmp(((const struct wf_ethics *)found->body)->text, code->text) != 0)
            return NULL;
        found = material;
    }
    return found;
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
