/* recheck_inner.h - what the parser hands to the rules. */
#ifndef RECHECK_INNER_H
#define RECHECK_INNER_H

#include "wf_exam_criteria.h"

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

enum {
    RECHECK_SLOTS = 3,
    RECHECK_ROUNDS = 16,
    RECHECK_SEATS = 256, /* far more than rounds times places: takeovers, declines */
    RECHECK_VOTERS = 16,
    RECHECK_NAME = 80,
    RECHECK_POINTS = 1000000 /* largest absolute value in a pack or sheet */
};

struct recheck_criterion {
    char name[RECHECK_NAME];
    int64_t min, max, weight, floor;
    bool core;
};

struct recheck_pack {
    struct recheck_criterion criteria[WF_EXAM_CRITERIA_MAX];
    size_t criteria_count;
    int64_t total_max, criterion_tolerance, total_tolerance, cusp_level, committee_span,
        pass_percent;
    bool unit_criterion, unit_total, never_lower;
    char cusp[RECHECK_NAME], within[RECHECK_NAME], combine[RECHECK_NAME], unasked[RECHECK_NAME];
};

struct recheck_points {
    int64_t of[WF_EXAM_CRITERIA_MAX]; /* in the pack's order */
};

struct recheck_seat {
    char code[RECHECK_NAME], reader[RECHECK_NAME];
    int64_t place, round;
    bool is_out, has_sheet;
    struct recheck_points sheet;
};

struct recheck_round {
    bool has_split, is_appealed;
    bool is_reread, is_dropped;
    json_int_t appealed_at; /* time of the latest appeal */
    struct recheck_points split, proposed;
    const char *voters[RECHECK_VOTERS]; /* of the current proposal; borrowed from the input */
    size_t voter_count;
    const struct recheck_seat *in[RECHECK_SLOTS]; /* NULL: no sheet counts there */
};

struct recheck_exam {
    struct recheck_pack pack;
    struct recheck_round rounds[RECHECK_ROUNDS];
    size_t round_count;
    struct recheck_seat seats[RECHECK_SEATS];
    size_t seat_count;
    char why[256]; /* empty while everything is sound */
};

/* The result of one round, or of the paper after all rounds. */
struct recheck_result {
    const char *path;
    bool exists, passed, kept;
    int64_t score, max;
    int64_t criteria[WF_EXAM_CRITERIA_MAX];
    const struct recheck_seat *counted[RECHECK_SLOTS];
    size_t counted_count;
};

/* Records the first reason why the input is unsound.  Always returns false. */
bool recheck_unsound(struct recheck_exam *exam, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Reads the rule pack; on failure, sets exam->why. */
bool recheck_read(const json_t *json, struct recheck_exam *exam);
bool recheck_read_pack(const json_t *json, struct recheck_exam *exam);
/* Points for every criterion of the pack, in its range, and for nothing else. */
bool recheck_read_points(const json_t *json, struct recheck_exam *exam,
                         struct recheck_points *points);
/* Puts the sheets that count into their rounds. */
bool recheck_settle(struct recheck_exam *exam);
/* Computes the result of the last round and of the paper. */
struct recheck_result recheck_rules(const struct recheck_exam *exam);

#endif
