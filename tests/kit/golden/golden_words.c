#include "golden_words.h"

#include "wf_error.h"
#include "wf_seal.h"

#include <check.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

const char *golden_type(const char *type, char text[static 80])
{
    const char *from = strncmp(type, "org.endorse.", 12) == 0 ? type + 12
                       : strncmp(type, "endorse.", 8) == 0    ? type + 8
                                                              : type;
    (void)snprintf(text, 80, "%s", from);
    size_t length = strlen(text);
    if (length > 3 && strcmp(text + length - 3, ".v1") == 0)
        text[length - 3] = '\0';
    return text;
}

enum wf_message told_message(const char *name)
{
    char text[80];
    for (int i = 1; i < WF_MESSAGE_COUNT; i++)
        if (strcmp(golden_type(wf_message_row((enum wf_message)i)->type, text), name) == 0)
            return (enum wf_message)i;
    ck_abort_msg("there is no message %s", name);
}

static void golden_digest(struct wf_bytes bytes, char text[static 40])
{
    uint8_t sha256[32];
    wf_sha256(bytes, sha256);
    (void)snprintf(text, 40, "#%02x%02x%02x %zu", sha256[0], sha256[1], sha256[2], bytes.length);
}

json_t *golden_shortened(const json_t *value)
{
    char text[40];
    const char *key;
    json_t *member, *copy;
    size_t i;
    if (json_is_string(value) && json_string_length(value) > SHORT_TEXT) {
        golden_digest(
            (struct wf_bytes){(const uint8_t *)json_string_value(value), json_string_length(value)},
            text);
        return json_string(text);
    }
    if (json_is_array(value)) {
        copy = json_array();
        json_array_foreach(value, i, member)(void)
            json_array_append_new(copy, golden_shortened(member));
        return copy;
    }
    if (!json_is_object(value))
        return json_deep_copy(value);
    copy = json_object();
    json_object_foreach((json_t *)(uintptr_t)value, key, member)(void)
        json_object_set_new(copy, key, golden_shortened(member));
    return copy;
}

static char *diff_with_file(const char *path, const char *text)
{
    g_autofree char *actual = NULL;
    char *differences = NULL;
    int file = g_file_open_tmp("endorse-golden-XXXXXX", &actual, NULL);
    WF_ASSERT(file >= 0);
    (void)close(file);
    const char *words[] = {"diff", "--text", "--new-file", "--unified=1", path, actual, NULL};
    g_auto(GStrv) command = g_strdupv((char **)(uintptr_t)words);
    bool has_run = g_file_set_contents(actual, text, -1, NULL) &&
                   g_spawn_sync(NULL, command, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, &differences,
                                NULL, NULL, NULL);
    (void)unlink(actual);
    return has_run ? differences : g_strdup("diff could not be run\n");
}

bool golden_is_as_kept(const char *path, const char *text)
{
    g_autofree char *kept = NULL;
    if (getenv("GOLDEN_WRITE"))
        (void)g_file_set_contents(path, text, -1, NULL);
    (void)g_file_get_contents(path, &kept, NULL, NULL);
    if (strcmp(kept ? kept : "", text) == 0)
        return true;
    g_autofree char *differences = diff_with_file(path, text);
    (void)fprintf(stderr, "%s differs; if that is right, run this with GOLDEN_WRITE=1\n%s", path,
                  differences);
    return false;
}

/* Check runs each test in a process of its own, so the count is in shared memory. */
static unsigned *differing;
static pid_t runner;

__attribute__((constructor)) static void share_count(void)
{
    runner = getpid();
    differing =
        mmap(NULL, sizeof *differing, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    WF_ASSERT(differing != MAP_FAILED);
}

__attribute__((destructor)) static void fail_if_any_differed(void)
{
    if (getpid() != runner || *differing == 0)
        return;
    (void)fflush(stdout);
    (void)fprintf(stderr, "Error: golden files that differ: %u\n", *differing);
    _exit(EXIT_FAILURE);
}

void golden_expect(const char *path, const char *text)
{
    *differing += !golden_is_as_kept(path, text);
}
