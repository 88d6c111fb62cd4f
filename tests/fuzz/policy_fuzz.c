/* links: wf_policy wf_conf wf_base */
/* An association's policy file, on top of the shipped network.conf. */
#include "fuzz.h"

#include "policy_layers.h"

#include <sys/mman.h>
#include <unistd.h>

static struct wf_policy_files files;

/* The reader takes a path, so the input becomes a file in memory. */
static void read_own(const uint8_t *data, size_t size, struct wf_policy_source *own)
{
    int fd = memfd_create("policy", 0);
    g_autofree char *name = g_strdup_printf("%d", fd);
    WF_ASSERT(fd >= 0 && write(fd, data, size) == (ssize_t)size);
    wf_policy_source_read("/proc/self/fd", name, &files.network, own);
    (void)close(fd);
    g_free(own->name);
    own->name = g_strdup("Example.conf");
}

/* GLib would open such a time zone as a file, and the fuzzer must not pick files of the machine. */
static bool names_a_path(cfg_t *file)
{
    cfg_t *head = cfg_size(file, "association") ? cfg_getnsec(file, "association", 0) : NULL;
    const char *zone = wf_policy_gives(head, "time_zone") ? cfg_getstr(head, "time_zone") : "";
    return zone[0] == '/' || zone[0] == ':' || strstr(zone, "..");
}

static void check_figure(void *context, const struct wf_policy_figure *figure)
{
    (void)context;
    WF_ASSERT(fuzz_is_text(figure->value) && fuzz_is_text(figure->source));
}

static void check_taken(const struct wf_association *association)
{
    wf_date last = WF_NO_DATE;
    WF_ASSERT(association->edition_count > 0 && fuzz_is_text(association->name));
    WF_ASSERT(files.book.zones[0].count > 0);
    for (int32_t i = 0; i < association->edition_count; i++) {
        const struct wf_edition *edition = &association->editions[i];
        WF_ASSERT(edition->from > last && edition->cycle_years > 0);
        WF_ASSERT(edition->exam_part1_pass <= edition->exam_part1_items);
        last = edition->from;
    }
    WF_ASSERT(wf_policy_figures(&files, "Example", last, check_figure, NULL, NULL) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_policy_source *own = &files.own[0];
    if (!files.network.file) {
        wf_policy_source_read(FUZZ_DEPLOY "/policy", WF_POLICY_NETWORK_FILE, NULL, &files.network);
        wf_policy_network_check(&files.network);
    }
    files.book.count = files.book.zones[0].count = 0;
    memset(&files.book.associations[0], 0, sizeof files.book.associations[0]);
    read_own(data, size, own);
    if (own->file && names_a_path(own->file))
        wf_policy_mistake(own, 0, "not tried");
    else if (own->file)
        wf_policy_association_make(&files.network, own, &files.book);
    WF_ASSERT(files.book.count == (own->mistakes->len == 0));
    for (guint i = 0; i < own->mistakes->len; i++)
        WF_ASSERT(fuzz_is_text(own->mistakes->pdata[i]));
    if (files.book.count)
        check_taken(&files.book.associations[0]);
    wf_policy_source_free(own);
    return 0;
}
