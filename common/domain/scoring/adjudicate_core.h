/* adjudicate_core.h - from two or three score sheets to a result, by a rule pack.
 * See services/exam/SPEC.md, "Rule packs".
 *
 * Pure.  Scores are whole points of the rubric; results are hundredths of a point, rounded once,
 * half up.  A rule pack is checked by rule_pack_file.h before it comes here. */
#ifndef ADJUDICATE_CORE_H
#define ADJUDICATE_CORE_H

#include "wf_exam_criteria.h"

#include <stdint.h>

enum { ADJUDICATE_NAME = 48, ADJUDICATE_CRITERION_NAME = 41, ADJUDICATE_POINTS_MAX = 1000 };

/* How two sheets within the tolerance become one score. */
#define ADJUDICATE_WITHIN(X)                                                                       \
    X(ADJUDICATE_WITHIN_MEAN, "mean")                                                              \
    X(ADJUDICATE_WITHIN_SUM, "sum")                                                                \
    X(ADJUDICATE_WITHIN_HIGHER, "higher")                                                          \
    X(ADJUDICATE_WITHIN_FIRST, "first")

/* Whether two sheets within the tolerance still need a third when they straddle the pass mark. */
#define ADJUDICATE_CUSP(X)                                                                         \
    X(ADJUDICATE_CUSP_OFF, "off")                                                                  \
    X(ADJUDICATE_CUSP_SIDES, "sides")                                                              \
    X(ADJUDICATE_CUSP_CORE, "core")

/* How a third sheet is combined with the first two. */
#define ADJUDICATE_COMBINE(X)                                                                      \
    X(ADJUDICATE_COMBINE_NONE, "none")                                                             \
    X(ADJUDICATE_COMBINE_MEDIAN, "median")                                                         \
    X(ADJUDICATE_COMBINE_REPLACE, "replace")                                                       \
    X(ADJUDICATE_COMBINE_MEAN3, "mean3")                                                           \
    X(ADJUDICATE_COMBINE_NEAREST_PAIR, "nearest_pair")

/* What to do when a score file lacks a required third sheet. */
#define ADJUDICATE_ABSENT(X)                                                                       \
    X(ADJUDICATE_ABSENT_WAIT, "wait")                                                              \
    X(ADJUDICATE_ABSENT_PAIR, "pair")

/* What to do with a third sheet that no rule required. */
#define ADJUDICATE_UNASKED(X)                                                                      \
    X(ADJUDICATE_UNASKED_COUNTS, "counts")                                                         \
    X(ADJUDICATE_UNASKED_IGNORED, "ignored")

#define ADJUDICATE_X(symbol, name) symbol,
enum adjudicate_within { ADJUDICATE_WITHIN(ADJUDICATE_X) };
enum adjudicate_cusp { ADJUDICATE_CUSP(ADJUDICATE_X) };
enum adjudicate_combine { ADJUDICATE_COMBINE(ADJUDICATE_X) };
enum adjudicate_absent { ADJUDICATE_ABSENT(ADJUDICATE_X) };
enum adjudicate_unasked { ADJUDICATE_UNASKED(ADJUDICATE_X) };

/* How a result came about, and what it still waits for. */
#define ADJUDICATE_PATHS(X)                                                                        \
    X(ADJUDICATE_PATH_INCOMPLETE, "incomplete")   /* fewer than two whole sheets */                \
    X(ADJUDICATE_PATH_PAIR, "pair")               /* two sheets within tolerance */                \
    X(ADJUDICATE_PATH_PAIR_STANDS, "pair-stands") /* third wanted, none recorded, pair stands */   \
    X(ADJUDICATE_PATH_THIRD_WANTED, "third-wanted")                                                \
    X(ADJUDICATE_PATH_THIRD, "third")                                                              \
    X(ADJUDICATE_PATH_COMMITTEE_WANTED, "committee-wanted")
enum adjudicate_path { ADJUDICATE_PATHS(ADJUDICATE_X) };
#undef ADJUDICATE_X

struct adjudicate_criterion {
    char name
        [ADJUDICATE_CRITERION_NAME]; /* the column of a score file without its reader: "trait1" */
    int32_t min, max;
    int32_t weight; /* in the total, when the total is a weighted sum */
    int32_t floor;  /* a result below it never passes; -1: none */
    bool core;      /* counts for cusp = core */
};

struct adjudicate_pack {
    char name[ADJUDICATE_NAME];
    int32_t version;
    int32_t set; /* rows of a score file with this essay_set; 0: every row */
    int32_t criteria_count;
    struct adjudicate_criterion criteria[WF_EXAM_CRITERIA_MAX];
    int32_t total_column; /* 1, 2: the readers' own domain score; 0: weighted sum of the criteria */
    int32_t total_min, total_max;
    bool unit_criterion, unit_total;
    int32_t criterion_tolerance; /* points */
    int32_t total_tolerance;     /* hundredths of a point */
    enum adjudicate_cusp cusp;
    int32_t cusp_level;
    enum adjudicate_within within;
    enum adjudicate_combine combine;
    enum adjudicate_absent absent;
    enum adjudicate_unasked unasked;
    int32_t committee_span;   /* times the tolerance, in hundredths; 0: no limit */
    int32_t pass_percent;     /* of the maximum; -1: no pass mark */
    int32_t part_one_percent; /* -1: there is no Part One */
    bool carry_forward;
    bool never_lower;
};

/* One reader's sheet.  `whole` is false where a score that the pack needs is missing. */
struct adjudicate_sheet {
    bool whole;
    bool detailed; /* every criterion is there; needed only by rules that look at criteria */
    int32_t total;
    int32_t criteria[WF_EXAM_CRITERIA_MAX];
};

/* Why a third sheet is wanted: bits. */
enum { ADJUDICATE_BY_CRITERION = 1, ADJUDICATE_BY_TOTAL = 2, ADJUDICATE_BY_CUSP = 4 };

struct adjudicate_result {
    enum adjudicate_path path;
    unsigned triggers;
    bool third_read; /* a whole third sheet was there */
    bool decided;
    int64_t score; /* hundredths; on a doubled scale if `within` is "sum" */
    bool detailed; /* the deciding sheets have every criterion */
    int64_t criteria[WF_EXAM_CRITERIA_MAX];
    bool passed; /* valid only with a pass mark */
};

/* The sum of each criterion times its weight. */
int32_t adjudicate_total(const struct adjudicate_pack *pack, const int32_t *criteria);
/* The lowest total with which a sheet passes. */
int32_t adjudicate_pass_mark(const struct adjudicate_pack *pack);
/* The pass mark of a result out of `max` points, as people are told it, in hundredths. */
int32_t adjudicate_lowest_pass(int32_t percent, int32_t max, enum adjudicate_combine combine);
/* The points that a result needs for that criterion, or 0 if its lowest score is enough. */
int32_t adjudicate_result_floor(const struct adjudicate_pack *pack, int32_t index);
/* Whether one sheet reaches the pass mark and every floor. */
bool adjudicate_passes(const struct adjudicate_pack *pack, const struct adjudicate_sheet *sheet);
/* Combines the sheets, or says that a third reader or a committee is needed.  sheets: reader 1,
 * reader 2, and the third, complete or not. */
void adjudicate(const struct adjudicate_pack *pack, const struct adjudicate_sheet sheets[3],
                struct adjudicate_result *result);
/* The same, but the result stands even if most of the sheets have the other verdict. */
void adjudicate_combine(const struct adjudicate_pack *pack, const struct adjudicate_sheet sheets[3],
                        struct adjudicate_result *result);
/* Whether the earlier result stands after an appeal, since the pack forbids lowering it.  A pass ranks above any
 * failure, because a higher total can fail by a floor. */
bool adjudicate_keeps_earlier(const struct adjudicate_pack *pack, bool had_passed,
                              int64_t had_score, bool passed, int64_t score);

#endif
