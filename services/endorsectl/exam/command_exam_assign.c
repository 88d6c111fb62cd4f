/* endorsectl exam assign: assigns readers to the exams of a problem file, without a running installation.  answer()
 * has the assignment library make a plan, and the rest of this file reports it as text or JSON.  If some readings
 * cannot be filled, each "certificate" proves a shortage: it names exams that want more readings than their possible
 * readers have room for.  "Reviewer" here means an exam reader, and "severity" is how harshly one scores. */
#include "command_exam.h"

#include "assignment_problem.h"

#include <stdio.h>
#include <stdlib.h>

#include "exam_files_texts.def"

static json_t *quality_json(const struct assignment_plan *plan,
                            const struct assignment_problem *problem,
                            const struct assignment_quality *quality)
{
    uint32_t *load = calloc((size_t)problem->reviewer_count + 1, sizeof *load), max = 0;
    WF_ASSERT(load);
    for (uint32_t exam = 0; exam < problem->exam_count; exam++)
        for (uint32_t i = 0; i < problem->exams[exam].demand; i++) {
            uint32_t reader = assignment_readers(plan, exam)[i];
            if (reader != ASSIGNMENT_NOBODY && ++load[reader] > max)
                max = load[reader];
        }
    free(load);
    json_t *value = json_pack(
        "{s:I,s:I,s:I,s:i,s:i,s:i,s:I,s:I}", "readings", (json_int_t)quality->readings,
        "violations", (json_int_t)quality->violations, "unfilled", (json_int_t)quality->unfilled,
        "max_load", (int)max, "max_pair", (int)quality->max_pair, "pair_95", (int)quality->pair_95,
        "moves", (json_int_t)quality->moves, "swaps", (json_int_t)quality->swaps);
    ctl_exam_set(value, "max_utilisation", quality->max_utilisation);
    ctl_exam_set(value, "optimum", quality->optimum);
    ctl_exam_set(value, "ratio_to_optimum",
                 quality->optimum > 0 ? quality->max_utilisation / quality->optimum : 1);
    ctl_exam_set(value, "jain", quality->jain);
    return value;
}

static const char *shortage_text(const struct assignment_problem *problem,
                                 const struct assignment_certificate *found, const json_t *exams,
                                 const json_t *reviewers)
{
    const char *category = assignment_problem_category(problem, found->exams[0]);
    for (uint32_t i = 1; i < found->exam_count; i++)
        if (problem->exams[found->exams[i]].category != problem->exams[found->exams[0]].category)
            category = "";
    return ctl_fill(
        TEXT_SHORTAGE, {"exams", ctl_list(exams)},
        {"shortage", wf_counted(found->shortage, "reading is", "readings are")},
        {"wanted", wf_number(found->wanted)}, {"category", category},
        {"elsewhere", found->elsewhere ? wf_number(found->elsewhere) : ""},
        {"names", ctl_list(reviewers)}, {"room", wf_number(found->room)},
        {"pairings", found->barred ? wf_counted(found->barred, "assignment", "assignments") : ""});
}

static json_t *certificate_json(const struct assignment_problem *problem,
                                const struct assignment_certificate *certificate)
{
    json_t *exams = json_array(), *reviewers = json_array();
    for (uint32_t i = 0; i < certificate->exam_count; i++)
        wf_append(exams, json_string(assignment_problem_exam(problem, certificate->exams[i])));
    for (uint32_t i = 0; i < certificate->reviewer_count; i++)
        wf_append(reviewers,
                  json_string(assignment_problem_reviewer(problem, certificate->reviewers[i])));
    return json_pack("{s:s,s:I,s:I,s:I,s:I,s:I,s:o,s:o}", "text",
                     shortage_text(problem, certificate, exams, reviewers), "shortage",
                     (json_int_t)certificate->shortage, "wanted", (json_int_t)certificate->wanted,
                     "elsewhere", (json_int_t)certificate->elsewhere, "room",
                     (json_int_t)certificate->room, "barred_pairs", (json_int_t)certificate->barred,
                     "exams", exams, "reviewers", reviewers);
}

/* Marks the exams that a certificate of shortage names. Returns whether all were marked already. */
static bool take_marks(const struct assignment_certificate *certificate, uint8_t *marked)
{
    bool all = true;
    for (uint32_t i = 0; i < certificate->exam_count; i++) {
        all = all && marked[certificate->exams[i]];
        marked[certificate->exams[i]] = 1;
    }
    return all;
}

/* A later search may cover all the exams of an earlier one.  Its certificate then includes the earlier
 * shortage and replaces that certificate. */
static json_t *certificates_json(struct assignment_plan *plan,
                                 const struct assignment_problem *problem)
{
    json_t *values = json_array();
    size_t count = 0, room = 16;
    struct assignment_certificate *found = calloc(room, sizeof *found);
    uint8_t *seen = calloc((size_t)problem->exam_count + 1, 1);
    uint8_t *marked = calloc((size_t)problem->exam_count + 1, 1);
    WF_ASSERT(found && seen && marked);
    while (assignment_certificate(plan, seen, &found[count])) {
        if (++count == room) {
            room *= 2;
            found = reallocarray(found, room, sizeof *found);
            WF_ASSERT(found);
        }
    }
    /* From the newest back, this frees each certificate whose exams are all named by later ones.  The next loop
     * skips those, since their exam_count is then 0. */
    for (size_t i = count; i > 0; i--)
        if (take_marks(&found[i - 1], marked))
            assignment_certificate_free(&found[i - 1]);
    for (size_t i = 0; i < count; i++) {
        if (found[i].exam_count)
            wf_append(values, certificate_json(problem, &found[i]));
        assignment_certificate_free(&found[i]);
    }
    free(found);
    free(seen);
    free(marked);
    return values;
}

static json_t *assignment_json(const struct assignment_plan *plan,
                               const struct assignment_problem *problem)
{
    json_t *lines = json_array();
    for (uint32_t exam = 0; exam < problem->exam_count; exam++) {
        json_t *readers = json_array();
        for (uint32_t i = 0; i < problem->exams[exam].demand; i++) {
            uint32_t reader = assignment_readers(plan, exam)[i];
            if (reader != ASSIGNMENT_NOBODY)
                wf_append(readers, json_string(assignment_problem_reviewer(problem, reader)));
        }
        wf_append(lines, json_pack("{s:s,s:o}", "exam", assignment_problem_exam(problem, exam),
                                   "readers", readers));
    }
    return lines;
}

/* The mean absolute severity of a pair, in points, before and after balancing. */
struct lottery {
    double before, after;
    uint64_t swaps;
};

/* NULL unless the file gives severities. */
static json_t *lottery_json(const struct assignment_problem *problem, const struct lottery *lottery)
{
    if (!problem->severity_given)
        return NULL;
    json_t *value = json_pack("{s:I}", "swaps", (json_int_t)lottery->swaps);
    ctl_exam_set(value, "before", lottery->before);
    ctl_exam_set(value, "after", lottery->after);
    return value;
}

static void print_readers(const struct ctl *ctl, const struct assignment_plan *plan,
                          const struct assignment_problem *problem)
{
    static const char *const columns[] = {"exam", "exam", "names", "readers", NULL};
    json_t *lines = assignment_json(plan, problem), *line;
    size_t exam;
    json_array_foreach(lines, exam, line)
    {
        const json_t *readers = json_object_get(line, "readers");
        const char *names = json_array_size(readers) ? ctl_list(readers) : TEXT_NO_ONE;
        size_t missing = problem->exams[exam].demand - json_array_size(readers);
        if (missing)
            names = ctl_fill(TEXT_READERS_SHORT, {"names", names}, {"count", wf_number(missing)});
        wf_put_text(line, "names", names);
    }
    ctl_table(ctl, lines, TEXT_NO_EXAMS, columns);
    (void)puts("");
    json_decref(lines);
}

static void print_quality(const struct assignment_quality *quality, const json_t *certificates)
{
    ctl_print_text(TEXT_ASSIGNED, {"count", wf_number(quality->readings - quality->unfilled)},
                   {"readings", wf_counted(quality->readings, "reading", "readings")},
                   {"violations", wf_counted(quality->violations, "violation", "violations")});
    ctl_print_text(TEXT_LOAD, {"percent", ctl_format("%.4g", 100 * quality->max_utilisation)},
                   {"least", ctl_format("%.4g", 100 * quality->optimum)});
    ctl_print_text(
        TEXT_FAIRNESS, {"index", ctl_format("%.4f", quality->jain)},
        {"exams", quality->max_pair ? wf_counted(quality->max_pair, "exam", "exams") : ""});
    for (size_t i = 0; i < json_array_size(certificates); i++)
        (void)puts(wf_text_in(json_array_get(certificates, i), "text"));
}

static int answer(const struct ctl *ctl, const struct assignment_problem *problem)
{
    struct assignment_quality quality;
    struct lottery lottery = {0};
    struct assignment_plan *plan = assignment_new(problem->reviewers, problem->reviewer_count,
                                                  problem->exam_count, problem->seed);
    for (uint32_t exam = 0; exam < problem->exam_count; exam++)
        (void)assignment_add(plan, &problem->exams[exam]);
    assignment_gather(plan);
    assignment_repair(plan);
    if (problem->severity_given) {
        lottery.before = assignment_lottery(plan, problem->severities);
        lottery.swaps = assignment_balance(plan, problem->severities);
        lottery.after = assignment_lottery(plan, problem->severities);
    }
    assignment_quality(plan, &quality);
    json_t *certificates = certificates_json(plan, problem);
    if (ctl->json) {
        ctl_json_new(json_pack("{s:b,s:s,s:o,s:o*,s:o,s:o}", "feasible", quality.unfilled == 0,
                               "seed_sha256", problem->commitment, "quality",
                               quality_json(plan, problem, &quality), "severity_lottery",
                               lottery_json(problem, &lottery), "certificates", certificates,
                               "assignment", assignment_json(plan, problem)));
    } else {
        print_readers(ctl, plan, problem);
        print_quality(&quality, certificates);
        if (problem->severity_given)
            ctl_print_text(TEXT_BALANCED, {"after", ctl_format("%.2f", lottery.after)},
                           {"before", ctl_format("%.2f", lottery.before)});
        json_decref(certificates);
    }
    assignment_free(plan);
    return quality.unfilled == 0 ? CTL_OK : CTL_NO;
}

int ctl_exam_assign(struct ctl *ctl, struct wf_error *error)
{
    struct assignment_problem problem;
    const char *path = ctl_value(ctl, "--problem");
    const char *encoding = ctl_value_or(ctl, "--encoding", "");
    if (!path)
        return ctl_usage(ctl);
    int code =
        assignment_problem_read(path, encoding, &problem, error) ? -1 : answer(ctl, &problem);
    assignment_problem_free(&problem);
    return code;
}
