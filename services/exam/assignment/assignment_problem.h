/* assignment_problem.h - an assignment problem as a JSON file. */
#ifndef ASSIGNMENT_PROBLEM_H
#define ASSIGNMENT_PROBLEM_H

#include "assignment.h"

#include <jansson.h>

struct assignment_problem {
    json_t *root; /* names of exams and reviewers are read here */
    struct assignment_exam *exams;
    struct assignment_reviewer *reviewers;
    uint32_t exam_count, reviewer_count;
    int32_t *severities; /* for assignment_balance */
    bool severity_given; /* of one reviewer at least */
    uint8_t seed[ASSIGNMENT_SEED];
    char commitment[65]; /* SHA-256 of the seed, which can be published in advance */
    uint32_t *lists;     /* storage for every assignment_list */
    size_t listed;
    json_t *exam_indexes, *reviewer_indexes, *categories, *tokens;
};

/* Zeroes and fills `problem`; free it with assignment_problem_free even after a failure.
 * WF_INVALID names where the mistake is: a line of the file, or exams[3].excluded[2]. */
int assignment_problem_read(const char *path, const char *encoding,
                            struct assignment_problem *problem,
                            struct wf_error *error) WF_MUST_CHECK;
void assignment_problem_free(struct assignment_problem *problem);
const char *assignment_problem_exam(const struct assignment_problem *problem, uint32_t exam);
const char *assignment_problem_reviewer(const struct assignment_problem *problem,
                                        uint32_t reviewer);
/* The name of an exam's category; "" if the file gives none. */
const char *assignment_problem_category(const struct assignment_problem *problem, uint32_t exam);

#endif
