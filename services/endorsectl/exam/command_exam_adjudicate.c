/* endorsectl exam adjudicate: a rule pack over a file of recorded readings. */
#include "command_exam.h"

#include "rule_pack_apply.h"
#include "rule_pack_file.h"

#include <stdio.h>
#include <stdlib.h>

#include "exam_files_texts.def"

static const char *const path_names[] = {
#define X(symbol, name) name,
    ADJUDICATE_PATHS(X)
#undef X
};
enum { PATHS = sizeof path_names / sizeof *path_names };

static void set_count(json_t *object, const char *key, size_t count)
{
    wf_put_number(object, key, (json_int_t)count);
}

static json_t *counts_json(const struct adjudicate_pack *pack, const struct rules_counts *counts)
{
    json_t *value =
        json_pack("{s:s,s:i,s:i}", "rules", pack->name, "version", pack->version, "set", pack->set);
    json_t *paths = json_object(), *third = json_object();
    set_count(value, "rows", counts->rows);
    set_count(value, "resolved", counts->resolved);
    set_count(value, "compared", counts->compared);
    set_count(value, "matched", counts->matched);
    set_count(value, "pairs_compared", counts->pairs_compared);
    set_count(value, "pairs_matched", counts->pairs_matched);
    if (pack->pass_percent >= 0)
        set_count(value, "passed", counts->passed);
    for (size_t i = 0; i < PATHS; i++)
        set_count(paths, path_names[i], counts->paths[i]);
    wf_put(value, "paths", paths);
    set_count(third, "wanted", counts->third_wanted);
    set_count(third, "by_criterion", counts->by_criterion);
    set_count(third, "by_total", counts->by_total);
    set_count(third, "by_cusp", counts->by_cusp);
    set_count(third, "read", counts->third_read);
    set_count(third, "wanted_and_read", counts->third_wanted_and_read);
    set_count(third, "wanted_not_read", counts->third_wanted_not_read);
    set_count(third, "unasked", counts->third_unasked);
    wf_put(value, "third", third);
    return value;
}

static const char *const path_texts[PATHS] = {TEXT_PATH_INCOMPLETE,  TEXT_PATH_PAIR,
                                              TEXT_PATH_PAIR_STANDS, TEXT_PATH_THIRD_WANTED,
                                              TEXT_PATH_THIRD,       TEXT_PATH_COMMITTEE};

/* Says in words why the rules decided the exam in this way. */
static const char *explain(const struct adjudicate_pack *pack,
                           const struct adjudicate_result *result)
{
    const char *text = path_texts[result->path];
    if (result->triggers & ADJUDICATE_BY_CRITERION)
        text = ctl_format("%s %s", text, TEXT_BY_CRITERION);
    if (result->triggers & ADJUDICATE_BY_TOTAL)
        text = ctl_format("%s %s", text, TEXT_BY_TOTAL);
    if (result->triggers & ADJUDICATE_BY_CUSP)
        text = ctl_format("%s %s", text, TEXT_BY_CUSP);
    if (result->path == ADJUDICATE_PATH_THIRD && pack->combine == ADJUDICATE_COMBINE_REPLACE)
        text = ctl_format("%s %s", text, TEXT_THIRD_REPLACES);
    return text;
}

static json_t *result_json(const struct adjudicate_pack *pack, const struct scores_row *row,
                           const struct adjudicate_result *result)
{
    json_t *line = json_pack("{s:s,s:i,s:s,s:s}", "essay", row->essay, "set", row->set, "path",
                             path_names[result->path], "explanation", explain(pack, result));
    if (!result->decided)
        return line;
    json_auto_t *criteria = json_object();
    ctl_exam_set(line, "score", (double)result->score / 100);
    for (int32_t i = 0; i < pack->criteria_count; i++)
        ctl_exam_set(criteria, pack->criteria[i].name, (double)result->criteria[i] / 100);
    if (result->detailed)
        wf_put(line, "criteria", json_incref(criteria));
    if (pack->pass_percent >= 0)
        wf_put_flag(line, "passed", result->passed);
    return line;
}

static void print_counts(const struct adjudicate_pack *pack, const struct rules_counts *counts)
{
    ctl_print_text(TEXT_RESOLVED, {"name", pack->name}, {"version", wf_number(pack->version)},
                   {"count", wf_number(counts->resolved)},
                   {"exams", wf_counted(counts->rows, "exam", "exams")});
    for (size_t i = 0; i < PATHS; i++)
        if (counts->paths[i])
            (void)printf("%7zu  %s\n", counts->paths[i], path_texts[i]);
    ctl_print_text(TEXT_THIRD_READINGS, {"needed", wf_number(counts->third_wanted)},
                   {"recorded", wf_number(counts->third_read)},
                   {"both", wf_number(counts->third_wanted_and_read)},
                   {"unasked", wf_number(counts->third_unasked)});
    if (counts->compared)
        ctl_print_text(TEXT_MATCHED, {"count", wf_number(counts->matched)},
                       {"total", wf_number(counts->compared)});
}

static int answer(const struct ctl *ctl, const struct adjudicate_pack *pack,
                  struct scores_file *file, struct wf_error *error)
{
    struct rules_counts counts;
    struct adjudicate_result *results = calloc(file->count, sizeof *results);
    size_t *indexes = calloc(file->count, sizeof *indexes);
    WF_ASSERT(results && indexes);
    int code = CTL_OK;
    if (rules_apply(pack, file, results, indexes, &counts, error)) {
        code = -1;
    } else if (!ctl->json) {
        ctl_exam_warn(file, NULL);
        print_counts(pack, &counts);
    } else {
        json_t *value = counts_json(pack, &counts), *lines = json_array();
        for (size_t i = 0; i < counts.rows; i++)
            wf_append(lines, result_json(pack, &file->rows[indexes[i]], &results[i]));
        wf_put(value, "results", lines);
        ctl_exam_warn(file, value);
        ctl_json_new(value);
    }
    free(results);
    free(indexes);
    return code;
}

int ctl_exam_adjudicate(struct ctl *ctl, struct wf_error *error)
{
    struct adjudicate_pack pack;
    struct scores_file file;
    const char *rules = ctl_value(ctl, "--rules");
    const char *scores = ctl_value(ctl, "--scores");
    if (!rules || !scores)
        return ctl_usage(ctl);
    if (rules_file_read(rules, &pack, error) ||
        scores_file_read(scores, ctl_value_or(ctl, "--encoding", ""), &file, error))
        return -1;
    int code = answer(ctl, &pack, &file, error);
    scores_file_free(&file);
    return code;
}
