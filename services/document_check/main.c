/* endorse-shelves: says which documents the store lists, and opens each with its key.  It runs beside intake, with
 * intake's options and credential, so that reading holds up no work, and so that it also serves a stopped installation.
 *
 * For each line "list SHELF" or "open SHELF", it prints one line with a JSON array.
 * See services/admin/README.md, "Repairs". */
#include "documents.h"

#include "intake_service.h"
#include "redis_store.h"
#include "wf_config.h"
#include "wf_member.h"
#include "wf_personal.h"

#include <glib.h>
#include <sodium.h>
#include <stdio.h>
#include <sysexits.h>

enum { TIMEOUT_MS = 30000 };

struct reader {
    struct wf_config *config;
    struct wf_store *store;
    uint8_t person_key[32];
    struct wf_error error;
};

static bool can_open(struct wf_document_location location, const char *key_base64)
{
    uint8_t key[32];
    struct wf_buffer content = {0};
    struct wf_error error = {0};
    bool is_whole = sodium_base642bin(key, sizeof key, key_base64, strlen(key_base64), NULL, NULL,
                                      NULL, sodium_base64_VARIANT_ORIGINAL) == 0 &&
                    wf_document_read(location, key, &content, &error) == 0;
    wf_buffer_fini(&content);
    return is_whole;
}

/* Adds a document's row, unless an erasure has destroyed its key.  A document whose key is damaged
 * is listed, but cannot be opened. */
static void add_row(struct reader *reader, const char *shelf, const struct document *document,
                    bool tries_opening, json_t *rows)
{
    struct wf_document_location location = {wf_config_text(reader->config, "state_dir"), shelf,
                                            document->file};
    struct wf_buffer key = {0};
    struct wf_about about = {0};
    bool has_failed =
        wf_personal_open(reader->store, reader->person_key, document->key, &key, &reader->error);
    (void)wf_personal_owner(document->key, &about);
    if (has_failed || key.length)
        wf_append(
            rows,
            json_pack("{s:s++ s:s s:s s:s s:i s:b s:b}", "name", shelf, "-", document->file,
                      "association", about.association, "person", about.person, "application",
                      about.application, "size", document->size, "is_removed",
                      document->state == DOCUMENT_REMOVED, "is_whole",
                      tries_opening && !has_failed && can_open(location, wf_buffer_string(&key))));
    wf_buffer_fini(&key);
}

/* Prints the shelf's rows, or null if its record cannot be read. Without `tries_opening`, "is_whole" is false in
 * every row. Returns -1, and prints nothing, if the store answers WF_AGAIN. */
static int print_shelf(struct reader *reader, const char *shelf, bool tries_opening)
{
    struct wf_load load = {.kind = documents_machine.kind, .id = shelf};
    struct documents *documents = g_new0(struct documents, 1);
    json_auto_t *rows = json_array();
    reader->error = (struct wf_error){0};
    bool is_read = !wf_store_load(reader->store, &load, 1, &reader->error) &&
                   !documents_read(&load.fields, documents, &reader->error);
    wf_fields_fini(&load.fields);
    for (int32_t i = 0; is_read && reader->error.code != WF_AGAIN && i < documents->count; i++) {
        const struct document *one = &documents->list[i];
        if (one->state == DOCUMENT_KEPT || one->state == DOCUMENT_REMOVED)
            add_row(reader, shelf, one, tries_opening, rows);
    }
    g_free(documents);
    if (reader->error.code == WF_AGAIN)
        return -1;
    (void)json_dumpf(is_read ? rows : json_null(), stdout, JSON_ENCODE_ANY);
    (void)puts("");
    return 0;
}

int main(int argc, char **argv)
{
    struct reader reader = {0};
    char verb[sizeof "open"], shelf[WF_DOCUMENT_HEX + 1];
    struct wf_domain domain = *intake_domain();
    domain.program = "endorse-shelves";
    domain.summary = "opens documents for `endorsectl repair`, with the settings of intake";
    if (wf_config_read(&reader.config, &domain, argc, argv, &reader.error)) {
        (void)fprintf(stderr, "%s\n", reader.error.text);
        return EX_CONFIG;
    }
    bool has_failed =
        sodium_init() < 0 ||
        wf_config_key(reader.config, "person-key", reader.person_key, &reader.error) ||
        redis_store_open(&reader.store, WF_INTAKE, wf_config_text(reader.config, "redis_socket"),
                         wf_service_name(WF_INTAKE),
                         wf_config_secret(reader.config, "redis-password"), TIMEOUT_MS,
                         &reader.error);
    while (!has_failed && scanf("%4s %32s", verb, shelf) == 2)
        has_failed = print_shelf(&reader, shelf, strcmp(verb, "open") == 0);
    if (has_failed)
        (void)fprintf(stderr, "%s\n", reader.error.text);
    wf_store_destroy(&reader.store);
    wf_config_destroy(&reader.config);
    return has_failed;
}
