/* links: wf_outline wf_office_files wf_base */
/* The XML parts of a Word document.  Each "@@" becomes a deleted and a hidden run with a word that must not show. */
#include "fuzz_files.h"
#include "fuzz_outline.h"

#include "wf_unpack_file.h"

struct seen {
    const char *secret;
    unsigned files;
};

static void take(void *context, const struct wf_unpacked *file)
{
    struct seen *seen = context;
    seen->files++;
    WF_ASSERT(!!file->fault + !!file->text + !!file->table == 1);
    if (!file->text)
        return;
    WF_ASSERT(fuzz_is_text(file->text) && strlen(file->text) <= WF_UNPACK_TEXT_MAX);
    /* Within CDATA, the runs are no markup, and show with their tags. */
    WF_ASSERT(!strstr(file->text, seen->secret) || strstr(file->text, "<del>"));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    /* The fuzzer would learn a fixed word from the comparison, and write it as visible text. */
    g_autofree char *secret = g_compute_checksum_for_data(G_CHECKSUM_MD5, data, size);
    g_autofree char *runs = g_strdup_printf(
        "<del><r><t>%s</t></r></del><r><rPr><vanish/></rPr><t>%s</t></r>", secret, secret);
    g_autoptr(GString) parts = g_string_new_len((const char *)data, (gssize)size);
    struct seen seen = {.secret = secret};
    struct wf_buffer file = {0};
    (void)g_string_replace(parts, "@@", runs, 8);
    fuzz_pack((const uint8_t *)parts->str, parts->len, &file);
    wf_unpack_file(&(struct wf_unpacking){.take = take, .context = &seen}, "essay.docx",
                   wf_buffer_bytes(&file));
    WF_ASSERT(seen.files == 1);
    wf_unpack_file(&(struct wf_unpacking){take, &seen, .as_outline = true}, "code.docx",
                   wf_buffer_bytes(&file));
    fuzz_outline("code.docx", wf_buffer_bytes(&file));
    wf_buffer_fini(&file);
    return 0;
}
