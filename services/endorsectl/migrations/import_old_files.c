/* Earlier releases kept a file for each import from the terminal.  Only that file has such an import's time, whether it
 * was undone, and its people in the order of the imported list. */
#include "import.h"

#include <string.h>

void import_take_old_file(const struct import_run *run, json_t *import)
{
    json_auto_t *file =
        json_load_file(ctl_format("%s/imports/%s.json", run->ctl->state_dir, run->id), 0, NULL);
    if (strcmp(wf_text_in(file, "association"), run->association) != 0)
        return;
    int64_t on_record = wf_number_in(import, "endorsements"),
            count = on_record ? on_record : wf_number_in(import, "undone"),
            listed = wf_number_in(file, "endorsements");
    wf_put_number(import, "at", wf_number_in(file, "imported_ms"));
    if (count == 0 && wf_number_in(file, "undone_ms"))
        wf_put_number(import, "undone", MAX(listed, 1));
    if (count == 0 || count == listed)
        wf_put(import, "file", json_incref(file));
}

void import_list_old_files(const struct import_run *run, json_t *ids)
{
    g_autoptr(GDir) folder = g_dir_open(ctl_format("%s/imports", run->ctl->state_dir), 0, NULL);
    for (const char *name; folder && (name = g_dir_read_name(folder));) {
        if (g_str_has_suffix(name, ".json") && g_str_has_prefix(name, run->association))
            wf_append(ids, json_stringn(name, strlen(name) - strlen(".json")));
    }
}
