/* wf_fnv.h - the hash FNV-1a, in 32 and 64 bits.  Pure, and the same on every machine.  It has no secret, so it is only
 * for uses in which a forced collision gains nothing.  Each function continues `hash`, which begins as a START.
 * Stored data is found by these values (tests/unit/stored_hashes_test.c). */
#ifndef WF_FNV_H
#define WF_FNV_H

#include <stdint.h>

#define WF_FNV32_START UINT32_C(2166136261)
#define WF_FNV64_START UINT64_C(14695981039346656037)

static inline uint32_t wf_fnv32_byte(uint32_t hash, uint8_t byte)
{
    return (hash ^ byte) * UINT32_C(16777619);
}

static inline uint32_t wf_fnv32_text(uint32_t hash, const char *text)
{
    for (; *text; text++)
        hash = wf_fnv32_byte(hash, (uint8_t)*text);
    return hash;
}

static inline uint64_t wf_fnv64_byte(uint64_t hash, uint8_t byte)
{
    return (hash ^ byte) * UINT64_C(1099511628211);
}

static inline uint64_t wf_fnv64_text(uint64_t hash, const char *text)
{
    for (; *text; text++)
        hash = wf_fnv64_byte(hash, (uint8_t)*text);
    return hash;
}

#endif
