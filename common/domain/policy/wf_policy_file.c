/* Reads a folder of policy files, such as deploy/policy, into the policy book: network.conf first, and then a file for
 * each association.  policy_source.c parses a file, and policy_layers.c makes an association of it.
 *
 * All entry points go through folder_read().  wf_policy_check() reports every mistake, wf_policy_files_open() keeps the
 * parsed files for those who show them, and wf_policy_read() and wf_policy_open() keep only the book. */
#include "policy_layers.h"
#include "wf_conf_folder.h"
#include "wf_log.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* Zeroed memory for a book, most of which is never used.  calloc() would touch all of a block that it reuses, and
 * huge pages would make the gaps resident. */
static void *sparse_new(size_t size)
{
    size_t page = (size_t)sysconf(_SC_PAGESIZE), rounded = (size + page - 1) / page * page;
    void *memory = aligned_alloc(page, rounded);
    WF_ASSERT(memory != NULL);
    (void)madvise(memory, rounded, MADV_NOHUGEPAGE);
    if (madvise(memory, rounded, MADV_DONTNEED) != 0)
        memset(memory, 0, rounded);
    return memory;
}

static int add_name(void *names, const char *path, const char *name, struct wf_error *error)
{
    (void)path;
    (void)error;
    if (strcmp(name, WF_POLICY_NETWORK_FILE) != 0)
        g_ptr_array_add(names, g_strdup(name));
    return 0;
}

/* The first 16 digits of SHA-256 over network.conf and then the association's file, byte by byte. */
static void digest_make(const struct wf_policy_files *files, const struct wf_policy_source *own,
                        char digest[static WF_POLICY_DIGEST + 1])
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_checksum_update(sum, (const guchar *)files->network.text, -1);
    g_checksum_update(sum, (const guchar *)own->text, -1);
    (void)g_strlcpy(digest, g_checksum_get_string(sum), WF_POLICY_DIGEST + 1);
}

/* The folder's digest covers the digests of its associations. */
static void book_digest(struct wf_policy_book *book)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    for (int32_t i = 0; i < book->count; i++)
        g_checksum_update(sum, (const guchar *)book->associations[i].digest, -1);
    (void)g_strlcpy(book->digest, g_checksum_get_string(sum), sizeof book->digest);
}

/* One reading of a folder. */
struct reading {
    const char *folder;
    const char *only;
    wf_policy_checked_f *each;
    void *context;
    struct wf_policy_files *files;
    int wrong;
};

static bool is_good(struct reading *reading, const struct wf_policy_source *source)
{
    reading->each(reading->context, source->name, (const char *const *)source->mistakes->pdata,
                  source->mistakes->len);
    reading->wrong += source->mistakes->len > 0;
    return source->mistakes->len == 0;
}

static void own_read(struct reading *reading, const char *name)
{
    struct wf_policy_files *files = reading->files;
    struct wf_policy_source own;
    int32_t index = files->book.count;
    wf_policy_source_read(reading->folder, name, &files->network, &own);
    if (own.file != NULL)
        wf_policy_association_make(&files->network, &own, &files->book);
    if (!is_good(reading, &own)) {
        wf_policy_source_free(&own);
        return;
    }
    files->own[index] = own;
    digest_make(files, &own, files->book.associations[index].digest);
}

/* The associations' files build on network.conf, so they are read only if it is good. */
static int folder_read(struct reading *reading, struct wf_error *error)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    if (wf_policy_each_file(reading->folder, add_name, names, error) != 0)
        return -1;
    reading->files = sparse_new(sizeof *reading->files);
    struct wf_policy_source *network = &reading->files->network;
    wf_policy_source_read(reading->folder, WF_POLICY_NETWORK_FILE, NULL, network);
    if (network->file != NULL)
        wf_policy_network_check(network);
    bool has_base = is_good(reading, network);
    for (guint i = 0; has_base && i < names->len; i++) {
        if (reading->only == NULL || strcmp(reading->only, names->pdata[i]) == 0)
            own_read(reading, names->pdata[i]);
    }
    book_digest(&reading->files->book);
    return reading->wrong;
}

int wf_policy_each_file(const char *folder, wf_conf_each_f *each, void *context,
                        struct wf_error *error)
{
    return wf_conf_folder_read(folder, ".conf", each, context, error);
}

int wf_policy_check(const char *folder, const char *only, wf_policy_checked_f *each, void *context,
                    struct wf_error *error)
{
    struct reading reading = {.folder = folder, .only = only, .each = each, .context = context};
    int wrong = folder_read(&reading, error);
    wf_policy_files_close(&reading.files);
    return wrong;
}

static void collect(void *all, const char *file, const char *const *mistakes, size_t count)
{
    (void)file;
    for (size_t i = 0; i < count; i++)
        g_ptr_array_add(all, g_strdup(mistakes[i]));
}

/* An error holds one mistake.  Advice behind its ";" that does not fit is left out whole. */
static int fail_with_first(const GPtrArray *mistakes, struct wf_error *error)
{
    const char *first = mistakes->pdata[0];
    if (mistakes->len == 1 && strlen(first) < sizeof error->text)
        return wf_fail(error, WF_CONFIG, "%s", first);
    g_autofree char *more =
        mistakes->len > 1 ? g_strdup_printf("and %u more; ", mistakes->len - 1) : g_strdup("");
    g_autofree char *hint = g_strdup_printf(" (%ssee `endorsectl policy check`)", more);
    bool fits = strlen(first) + strlen(hint) < sizeof error->text;
    return wf_fail(error, WF_CONFIG, "%.*s%s", (int)strcspn(first, fits ? "" : ";"), first, hint);
}

int wf_policy_files_open(const char *folder, struct wf_policy_files **files, struct wf_error *error)
{
    g_autoptr(GPtrArray) mistakes = g_ptr_array_new_with_free_func(g_free);
    struct reading reading = {.folder = folder, .each = collect, .context = mistakes};
    int wrong = folder_read(&reading, error);
    if (wrong > 0)
        (void)fail_with_first(mistakes, error);
    if (wrong != 0)
        wf_policy_files_close(&reading.files);
    *files = reading.files;
    return wrong == 0 ? 0 : -1;
}

void wf_policy_files_close(struct wf_policy_files **result)
{
    struct wf_policy_files *files = *result;
    if (files == NULL)
        return;
    *result = NULL;
    wf_policy_source_free(&files->network);
    for (size_t i = 0; i < WF_ASSOCIATIONS_MAX; i++)
        wf_policy_source_free(&files->own[i]);
    free(files);
}

const struct wf_policy_book *wf_policy_files_book(const struct wf_policy_files *files)
{
    return &files->book;
}

static void log_skipped(const struct wf_policy_source *source)
{
    for (guint i = 0; i < source->skipped->len; i++) {
        const struct wf_policy_skipped *one =
            &g_array_index(source->skipped, struct wf_policy_skipped, i);
        wf_log(WF_LOG_POLICY_KEY_SKIPPED, "key=%s file=%s line=%d", one->key, source->name,
               one->line);
    }
}

/* Writes nothing to the pages of unused editions and fees. */
static void association_copy(struct wf_association *to, const struct wf_association *from)
{
    memcpy(to, from, offsetof(struct wf_association, editions));
    memcpy(to->editions, from->editions, (size_t)from->edition_count * sizeof from->editions[0]);
    if (to->fees.count != 0)
        to->fees.count = 0;
}

int wf_policy_read(const char *folder, struct wf_policy_book *book, struct wf_error *error)
{
    struct wf_policy_files *files = NULL;
    if (wf_policy_files_open(folder, &files, error) != 0)
        return -1;
    size_t count = (size_t)files->book.count;
    log_skipped(&files->network);
    for (size_t i = 0; i < count; i++)
        log_skipped(&files->own[i]);
    book->count = files->book.count;
    memcpy(book->digest, files->book.digest, sizeof book->digest);
    for (size_t i = 0; i < count; i++)
        association_copy(&book->associations[i], &files->book.associations[i]);
    memcpy(book->zones, files->book.zones, count * sizeof book->zones[0]);
    wf_policy_files_close(&files);
    return 0;
}

void wf_policy_withhold(struct wf_policy_book *book, const char *id)
{
    if (book->gone_count < (int32_t)G_N_ELEMENTS(book->gone))
        (void)g_strlcpy(book->gone[book->gone_count++], id, sizeof book->gone[0]);
    const struct wf_association *found = wf_policy_association(book, id);
    if (!found)
        return;
    book->count--;
    for (ptrdiff_t i = found - book->associations; i < book->count; i++) {
        association_copy(&book->associations[i], &book->associations[i + 1]);
        book->zones[i] = book->zones[i + 1];
    }
    book_digest(book);
}

int wf_policy_open(const char *folder, struct wf_policy_book **book, struct wf_error *error)
{
    *book = sparse_new(sizeof **book);
    if (wf_policy_read(folder, *book, error) == 0)
        return 0;
    free(*book);
    *book = NULL;
    return -1;
}
