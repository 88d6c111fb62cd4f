/* `materials adopt` does for an association what its staff do with "Use this as ours" on the Materials page. */
#include "ctl.h"

#include "ctl_record.h"
#include "wf_materials.h"
#include "wf_member.h"
#include "wf_staff.h"

#include "endorse/v1/face.pb-c.h"

#include <stdio.h>

#include "adopt_texts.def"

static int adopt(struct ctl *ctl, const char *association, const json_t *sample,
                 struct wf_error *error)
{
    enum wf_material_kind kind = wf_material_kind_of(wf_text_in(sample, "kind"));
    const char *title = wf_text_in(sample, "title");
    Endorse__V1__SampleAdopted act = ENDORSE__V1__SAMPLE_ADOPTED__INIT;
    char id[WF_MATERIAL_NAME_MAX + 1];
    act.association = (char *)association;
    act.name = (char *)wf_text_in(sample, "id");
    act.version = (int32_t)wf_number_in(sample, "number");
    wf_material_make_id(kind, ctl_random_key(), id);
    if (ctl_send(ctl, WF_MESSAGE_SAMPLE_ADOPTED, ctl_address(WF_INTAKE, "material", id), &act.base,
                 error))
        return -1;
    ctl_record(ctl, association,
               ctl_fill(TEXT_RECORD_ADOPTED, {"material", wf_material_kind_name(kind)}),
               ctl_format("material/%s", id), NULL);
    if (!ctl->json)
        (void)puts(ctl_fill(TEXT_ADOPTED_ROW, {"association", association},
                            {"title", title[0] ? title : wf_material_kind_name(kind)}));
    return 0;
}

int ctl_materials_adopt(struct ctl *ctl, struct wf_error *error)
{
    const char *association = ctl->words[0], *only = ctl_value(ctl, "--kind");
    if (!association[0] || (only && wf_material_kind_of(only) == WF_MATERIAL_KINDS))
        return ctl_usage(ctl);
    const json_t *samples =
        ctl_view(ctl, WF_MESSAGE_MATERIALS_ASKED, "intake", STAFF_OPS, 0,
                 json_pack("{ss ss}", "view", "notices", "association", association), error);
    if (!samples)
        return error->code == WF_NOT_FOUND
                   ? wf_fail(error, WF_NOT_FOUND, "%s", TEXT_NO_SUCH_ASSOCIATION)
                   : -1;
    unsigned adopted = 0;
    FOR_EACH_IN (sample, json_object_get(samples, "rows")) {
        enum wf_material_kind kind = wf_material_kind_of(wf_text_in(sample, "kind"));
        if (only && kind != wf_material_kind_of(only))
            continue;
        if (adopt(ctl, association, sample, error))
            return -1;
        adopted |= 1u << kind;
    }
    if (adopted >> WF_MATERIAL_EXAM & 1 && !ctl->json)
        (void)puts(TEXT_ADOPTED_EXAM);
    return ctl_done(ctl, adopted ? TEXT_ADOPTED : TEXT_NOTHING_TO_ADOPT);
}
