/* import_store.h - the record of each import, in <state>/imports/<id>.json.  It holds the person IDs that
 * release and undo need, but no names. */
#ifndef IMPORT_STORE_H
#define IMPORT_STORE_H

#include "ctl.h"

#include "wf_time.h"

/* Members of a record: import, association, endorsements, imported_ms, released_ms, undone_ms (0: not yet; business
 * time), people: array of ids.  Owned by the caller. */
json_t *import_store_read(const struct ctl *ctl, const char *id, struct wf_error *error);
/* Writes atomically. */
int import_store_write(const struct ctl *ctl, const json_t *record,
                       struct wf_error *error) WF_MUST_CHECK;
/* Every record, the newest last. */
json_t *import_store_all(const struct ctl *ctl);

/* The installation's secret key, so that no one else can derive the IDs of people and imports. */
struct import_key {
    uint8_t bytes[32];
};
int import_key_read(const struct ctl *ctl, struct import_key *key,
                    struct wf_error *error) WF_MUST_CHECK;
/* "<before><2 * bytes hexadecimal digits>": the same for the same text. */
void import_key_name(const struct import_key *key, const char *before, struct wf_bytes text,
                     size_t bytes, char *name, size_t size);

#endif
