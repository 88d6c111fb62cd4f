#include "undo_result.h"

struct import_undo import_undo_new(void)
{
    return (struct import_undo){.bulk = wf_bulk_create(),
                                .items = json_array(),
                                .letters = json_object(),
                                .kept = json_object(),
                                .asked = json_object(),
                                .losing = json_object(),
                                .lapsing = json_object(),
                                .joined_since = json_object(),
                                .joined = json_object(),
                                .applications = json_object(),
                                .applicants = json_object(),
                                .reinstated = json_object(),
                                .moved = json_object(),
                                .built_on = json_array()};
}

void import_undo_free(struct import_undo *undo)
{
    wf_bulk_free(&undo->bulk);
    json_decref(undo->items);
    json_decref(undo->letters);
    json_decref(undo->kept);
    json_decref(undo->asked);
    json_decref(undo->losing);
    json_decref(undo->lapsing);
    json_decref(undo->joined_since);
    json_decref(undo->joined);
    json_decref(undo->applications);
    json_decref(undo->applicants);
    json_decref(undo->reinstated);
    json_decref(undo->moved);
    json_decref(undo->built_on);
    *undo = (struct import_undo){0};
}

const char *import_whom(const struct import_undo *undo, const char *id)
{
    return json_object_get(undo->joined, id) ? wf_text_in(undo->joined, id) : id;
}

void import_undo_add_item(struct import_undo *undo, json_t *listed, const char *id,
                          bool is_application)
{
    const char *whom = import_whom(undo, id);
    wf_bulk_add_item(undo->bulk, id, 0);
    if (!wf_flag_in(listed, whom))
        wf_append(undo->items, json_pack("{s:s s:b}", "id", whom, "isApplication", is_application));
    wf_put_flag(listed, whom, true);
    if (is_application)
        wf_put_flag(undo->applications, whom, true);
}

void import_undo_add_to_group(json_t *groups, const char *group, const char *id)
{
    if (!json_object_get(groups, group))
        wf_put(groups, group, json_object());
    wf_put_flag(json_object_get(groups, group), id, true);
}
