/* audit_compare_core.h - compares a stream in Redis with its copy.  Pure.  See SPEC.md, "Following the journals". */
#ifndef AUDIT_COMPARE_CORE_H
#define AUDIT_COMPARE_CORE_H

#include <stdint.h>

/* The length is read after the lines, so a line that arrives in between can only make a stream look too long.  A shorter
 * stream therefore raises an alarm at once, and a longer one only when it stays so. */
enum { AUDIT_LOOKS = 3 }; /* checks in a row that must find the same surplus */

struct audit_facts {
    uint64_t copied; /* lines, including those just read */
    int64_t missing; /* copied lines that Redis was already known to lack */
    uint64_t length; /* of the stream, measured after the read */
    bool is_full;    /* the page was full, so there may be more */
    int64_t surplus; /* extra lines at the previous check, and how many checks in a row saw them */
    unsigned looks;
};

enum audit_finding {
    AUDIT_AS_COPIED,
    AUDIT_READ_ON,
    AUDIT_LOOK_AGAIN,
    AUDIT_SHORTER,
    AUDIT_VANISHED,
    AUDIT_LONGER
};

struct audit_verdict {
    enum audit_finding finding;
    int64_t missing; /* the new count of copied lines that Redis lacks */
    int64_t surplus; /* passed to the next check, with `looks` */
    unsigned looks;
};
struct audit_verdict audit_core_compare(const struct audit_facts *facts);

#endif
