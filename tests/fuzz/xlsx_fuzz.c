/* links: wf_table wf_base */
/* The XML parts of a workbook. */
#include "fuzz_files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_buffer file = {0};
    fuzz_pack(data, size, &file);
    struct wf_table *table = fuzz_table(wf_buffer_bytes(&file));
    wf_table_free(&table);
    wf_buffer_fini(&file);
    return 0;
}
