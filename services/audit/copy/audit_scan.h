/* audit_scan.h - reads the records of one generation in order, and stops at the first damage. See
 * SPEC.md, "The files". */
#ifndef AUDIT_SCAN_H
#define AUDIT_SCAN_H

#include "audit_record.h"

#include "wf_error.h"

enum { AUDIT_FILE_NAME = 32 };

struct audit_generation {
    uint64_t generation;
    uint64_t files; /* the highest file number */
};
/* Lists the folder's generations, lowest first, and ignores other files.  The caller frees *rows. */
int audit_scan_list(int folder, struct audit_generation **rows, size_t *count,
                    struct wf_error *error) WF_MUST_CHECK;
void audit_file_name(uint64_t generation, uint64_t number, char name[static AUDIT_FILE_NAME]);
bool audit_file_parse(const char *name, uint64_t *generation, uint64_t *number);

struct audit_scan {
    int folder; /* borrowed */
    struct audit_generation generation;
    uint64_t number; /* of the file, 0 before the first */
    uint64_t begin;  /* where in it the last record began */
    uint64_t offset; /* where the next one begins */
    int file;        /* -1: none */
    struct wf_buffer window;
    size_t at;
    char reason[120]; /* of AUDIT_SCAN_BREAK */
};
void audit_scan_open(struct audit_scan *scan, int folder,
                     const struct audit_generation *generation);
void audit_scan_close(struct audit_scan *scan);

enum audit_scanned {
    AUDIT_SCAN_RECORD, /* its body is borrowed until the next call */
    AUDIT_SCAN_END,    /* number and offset say where the next record belongs */
    AUDIT_SCAN_BREAK   /* no complete record starts at `begin`, or a file is missing */
};
enum audit_scanned audit_scan_next(struct audit_scan *scan, struct audit_record *record);

/* Whether a crash can explain the break at `begin`: it is in the last file, and no checkpoint
 * signed with our key follows it. See SPEC.md, "Damage". */
bool audit_scan_is_torn(struct audit_scan *scan, const uint8_t public_key[static AUDIT_HASH]);

#endif
