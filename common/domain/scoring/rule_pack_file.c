/* Reads rule packs with libconfuse.  A pack says how readers' score sheets become an exam result (adjudicate_core.c):
 * the criteria, the tolerance between two readers, when a third is called, and the pass mark.
 *
 * The check_* callbacks test single values during parsing, and read_pack() then tests how they fit together.  A key
 * that the other rules need is never assumed: without it, the pack has a "gap".  A key that would have no effect is
 * refused too.  See services/exam/SPEC.md, "Rule packs". */
#include "rule_pack_file.h"

#include "wf_conf_file.h"
#include "wf_conf_folder.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

enum { UNSET = -1 }; /* the value of a number that the file does not give */

/* The integer keys of a pack and their ranges. */
#define NUMBERS(X)                                                                                 \
    X("version", 1, 1000000)                                                                       \
    X("set", 0, 64)                                                                                \
    X("criterion_tolerance", 0, ADJUDICATE_POINTS_MAX)                                             \
    X("total_tolerance", 0, ADJUDICATE_POINTS_MAX)                                                 \
    X("total_tolerance_percent", 0, 100)                                                           \
    X("cusp_level", 0, ADJUDICATE_POINTS_MAX)                                                      \
    X("pass_percent", 0, 100)                                                                      \
    X("part_one_percent", 0, 100)

/* The enumerated keys of a pack; a word's value is its index. */
#define X(symbol, name) name,
static const char *const within_words[] = {ADJUDICATE_WITHIN(X) NULL};
static const char *const cusp_words[] = {ADJUDICATE_CUSP(X) NULL};
static const char *const combine_words[] = {ADJUDICATE_COMBINE(X) NULL};
static const char *const absent_words[] = {ADJUDICATE_ABSENT(X) NULL};
static const char *const unasked_words[] = {ADJUDICATE_UNASKED(X) NULL};
#undef X
static const struct {
    const char *key;
    const char *const *words;
} word_keys[] = {{"within", within_words},
                 {"cusp", cusp_words},
                 {"combine", combine_words},
                 {"third_absent", absent_words},
                 {"third_unasked", unasked_words}};
enum { WORD_KEYS = sizeof word_keys / sizeof *word_keys };

static int word_index(const char *const *words, const char *word)
{
    for (int i = 0; words[i]; i++)
        if (strcmp(words[i], word) == 0)
            return i;
    return UNSET;
}

static int check_number(cfg_t *cfg, cfg_opt_t *option)
{
    long value = cfg_opt_getnint(option, cfg_opt_size(option) - 1);
#define X(key, min, max)                                                                           \
    if (strcmp(option->name, key) == 0 && (value < (min) || value > (max))) {                      \
        cfg_error(cfg, "%s must be %d to %d", option->name, min, max);                             \
        return -1;                                                                                 \
    }
    NUMBERS(X)
#undef X
    return 0;
}

/* In a criterion and a total: points of the rubric. */
static int check_points(cfg_t *cfg, cfg_opt_t *option)
{
    long value = cfg_opt_getnint(option, cfg_opt_size(option) - 1);
    if (value >= 0 && value <= ADJUDICATE_POINTS_MAX)
        return 0;
    cfg_error(cfg, "%s must be 0 to %d", option->name, ADJUDICATE_POINTS_MAX);
    return -1;
}

static int check_span(cfg_t *cfg, cfg_opt_t *option)
{
    double value = cfg_opt_getnfloat(option, cfg_opt_size(option) - 1);
    if (value == 0 || (value >= 1 && value <= 100))
        return 0;
    cfg_error(cfg, "%s must be 0 (never) or 1 to 100", option->name);
    return -1;
}

static int check_word(cfg_t *cfg, cfg_opt_t *option)
{
    const char *word = cfg_opt_getnstr(option, cfg_opt_size(option) - 1);
    for (size_t i = 0; i < WORD_KEYS; i++)
        if (strcmp(word_keys[i].key, option->name) == 0 &&
            word_index(word_keys[i].words, word) == UNSET) {
            cfg_error(cfg, "%s: there is no \"%.40s\"", option->name, word);
            return -1;
        }
    return 0;
}

static int fail_gap(const cfg_t *cfg, struct wf_error *error, const char *what)
{
    return wf_conf_wrong(cfg, error, "the rule pack has a gap: %s", what);
}

static int fail_missing(const cfg_t *cfg, struct wf_error *error, const char *key)
{
    return wf_conf_wrong(cfg, error, "the rule pack has a gap: %s is missing", key);
}

static int fail_needless(const cfg_t *cfg, struct wf_error *error, const char *what)
{
    return wf_conf_wrong(cfg, error, "%s has no effect in this rule pack", what);
}

/* Fails if the integer `key` is missing although it is needed, or is given although it is not. */
static int check_presence(cfg_t *cfg, const char *key, bool is_needed, struct wf_error *error)
{
    bool is_given = cfg_opt_getnint(cfg_getopt(cfg, key), 0) != UNSET;
    if (is_given && !is_needed)
        return fail_needless(cfg, error, key);
    return is_given || !is_needed ? 0 : fail_missing(cfg, error, key);
}

/* Fails if the boolean `key` is missing, which is not the same as false. */
static int require_flag(cfg_t *cfg, const char *key, struct wf_error *error)
{
    return cfg_size(cfg, key) ? 0 : fail_missing(cfg, error, key);
}

/* Reads an enumerated key as the index of its word. The key must be given if and only if it is needed. One that is
 * not needed reads as index 0. */
static int read_word(cfg_t *cfg, const char *key, bool is_needed, int *index,
                     struct wf_error *error)
{
    const char *word = cfg_getstr(cfg, key);
    if (word && !is_needed)
        return fail_needless(cfg, error, key);
    if (!word && is_needed)
        return fail_missing(cfg, error, key);
    *index = 0;
    for (size_t i = 0; word && i < WORD_KEYS; i++)
        if (strcmp(word_keys[i].key, key) == 0)
            *index = word_index(word_keys[i].words, word);
    return 0;
}

static int32_t number(cfg_t *cfg, const char *key)
{
    return (int32_t)cfg_getint(cfg, key);
}

static int read_unit(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    for (unsigned i = 0; i < cfg_size(cfg, "unit"); i++) {
        const char *unit = cfg_getnstr(cfg, "unit", i);
        bool criterion = strcmp(unit, "criterion") == 0;
        if (!criterion && strcmp(unit, "total") != 0)
            return wf_conf_wrong(cfg, error, "unit: there is no \"%.40s\"", unit);
        pack->unit_criterion |= criterion;
        pack->unit_total |= !criterion;
    }
    if (pack->unit_criterion && pack->criteria_count == 0)
        return fail_gap(cfg, error, "the unit is a criterion, and no criterion is there");
    return 0;
}

static int read_criterion(cfg_t *section, struct adjudicate_criterion *to, struct wf_error *error)
{
    const char *name = cfg_title(section);
    int trait = 0, used = 0;
    if (sscanf(name, "trait%2d%n", &trait, &used) != 1 || name[used] || trait < 1 ||
        trait > WF_EXAM_CRITERIA_MAX)
        return wf_conf_wrong(section, error, "criterion \"%.40s\": use trait1 to trait%d", name,
                             WF_EXAM_CRITERIA_MAX);
    (void)snprintf(to->name, sizeof to->name, "%s", name);
    to->min = number(section, "least");
    to->max = number(section, "most");
    to->weight = number(section, "weight");
    to->floor = number(section, "floor");
    to->core = cfg_getbool(section, "core") == cfg_true;
    if (to->min == UNSET || to->max == UNSET || to->min >= to->max)
        return fail_gap(section, error, "a criterion needs least and most, ascending");
    if (to->floor != UNSET && (to->floor < to->min || to->floor > to->max))
        return wf_conf_wrong(section, error, "floor must be %d to %d", to->min, to->max);
    return 0;
}

static int read_total(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    int32_t weighted_count = 0, min = 0, max = 0;
    if (cfg_size(cfg, "total") == 0)
        return fail_gap(cfg, error, "the section total is missing");
    if (cfg_size(cfg, "total") > 1)
        return wf_conf_wrong(cfg, error, "the section total is there twice");
    cfg_t *section = cfg_getsec(cfg, "total");
    const char *column = cfg_getstr(section, "column");
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        const struct adjudicate_criterion *criterion = &pack->criteria[i];
        weighted_count += criterion->weight != UNSET;
        min += criterion->weight * criterion->min;
        max += criterion->weight * criterion->max;
    }
    pack->total_min = number(section, "least");
    pack->total_max = number(section, "most");
    if (!column || pack->total_min == UNSET || pack->total_min >= pack->total_max)
        return fail_gap(section, error, "a total needs column, least and most, ascending");
    if (strcmp(column, "domain1") == 0 || strcmp(column, "domain2") == 0) {
        pack->total_column = column[6] - '0';
        return weighted_count ? fail_needless(section, error, "the weight of a criterion") : 0;
    }
    if (strcmp(column, "weighted") != 0)
        return wf_conf_wrong(section, error, "column: there is no \"%.40s\"", column);
    if (!weighted_count || weighted_count != pack->criteria_count)
        return fail_gap(section, error, "a weighted total needs a weight for every criterion");
    if (min != pack->total_min || max != pack->total_max)
        return wf_conf_wrong(section, error, "the criteria give totals from %d to %d", min, max);
    return 0;
}

static int read_criteria(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "criterion");
    if (count > WF_EXAM_CRITERIA_MAX)
        return wf_conf_wrong(cfg, error, "a pack has at most %d criteria", WF_EXAM_CRITERIA_MAX);
    for (unsigned i = 0; i < count; i++)
        if (read_criterion(cfg_getnsec(cfg, "criterion", i), &pack->criteria[i], error))
            return -1;
    pack->criteria_count = (int32_t)count;
    return 0;
}

static int read_tolerance(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    int32_t points = number(cfg, "total_tolerance");
    int32_t percent = number(cfg, "total_tolerance_percent");
    if (check_presence(cfg, "criterion_tolerance", pack->unit_criterion, error))
        return -1;
    if (points != UNSET && percent != UNSET)
        return wf_conf_wrong(cfg, error, "total_tolerance is points or percent, not both");
    if (check_presence(cfg, percent == UNSET ? "total_tolerance" : "total_tolerance_percent",
                       pack->unit_total, error))
        return -1;
    pack->criterion_tolerance = number(cfg, "criterion_tolerance");
    /* Both forms give hundredths of a point. The percentage is of the total's range. */
    pack->total_tolerance =
        percent == UNSET ? 100 * points : percent * (pack->total_max - pack->total_min);
    return 0;
}

static int read_cusp(cfg_t *cfg, struct adjudicate_pack *pack, bool allows_third,
                     struct wf_error *error)
{
    int cusp = 0, cores = 0;
    if (read_word(cfg, "cusp", allows_third, &cusp, error))
        return -1;
    pack->cusp = (enum adjudicate_cusp)cusp;
    if (check_presence(cfg, "cusp_level", pack->cusp == ADJUDICATE_CUSP_CORE, error))
        return -1;
    for (int32_t i = 0; i < pack->criteria_count; i++)
        cores += pack->criteria[i].core;
    pack->cusp_level = number(cfg, "cusp_level");
    if (pack->cusp != ADJUDICATE_CUSP_CORE && cores > 0)
        return fail_needless(cfg, error, "core");
    if (pack->cusp == ADJUDICATE_CUSP_CORE && cores == 0)
        return fail_gap(cfg, error, "cusp is core, and no criterion is core");
    if (pack->cusp == ADJUDICATE_CUSP_SIDES && pack->pass_percent == UNSET)
        return fail_gap(cfg, error, "cusp is sides, and there is no pass_percent");
    return 0;
}

static int read_third(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    int combine = 0, absent = 0, unasked = 0;
    if (read_word(cfg, "combine", true, &combine, error))
        return -1;
    pack->combine = (enum adjudicate_combine)combine;
    bool allows_third = pack->combine != ADJUDICATE_COMBINE_NONE;
    bool has_tolerance = pack->unit_criterion || pack->unit_total;
    if (has_tolerance && !allows_third)
        return fail_gap(cfg, error, "a tolerance has no effect when combine is none");
    if (read_cusp(cfg, pack, allows_third, error))
        return -1;
    if (allows_third && !has_tolerance && pack->cusp == ADJUDICATE_CUSP_OFF)
        return fail_gap(cfg, error, "combine is set, but no rule asks for a third sheet");
    if (read_word(cfg, "third_absent", allows_third, &absent, error) ||
        read_word(cfg, "third_unasked", allows_third, &unasked, error))
        return -1;
    pack->absent = (enum adjudicate_absent)absent;
    pack->unasked = (enum adjudicate_unasked)unasked;
    double span = cfg_getfloat(cfg, "committee_span");
    if (span < 0 && allows_third)
        return fail_gap(cfg, error, "committee_span is missing");
    if (span >= 0 && !allows_third)
        return fail_needless(cfg, error, "committee_span");
    if (span > 0 && !has_tolerance)
        return fail_gap(cfg, error, "committee_span needs a tolerance");
    pack->committee_span = span > 0 ? (int32_t)(100 * span + 0.5) : 0;
    return 0;
}

static int read_pass(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    pack->pass_percent = number(cfg, "pass_percent");
    pack->part_one_percent = number(cfg, "part_one_percent");
    pack->carry_forward = cfg_getbool(cfg, "carry_forward") == cfg_true;
    pack->never_lower = cfg_getbool(cfg, "never_lower_on_appeal") == cfg_true;
    if (pack->pass_percent != UNSET) {
        if (check_presence(cfg, "part_one_percent", true, error) ||
            require_flag(cfg, "carry_forward", error))
            return -1;
        return require_flag(cfg, "never_lower_on_appeal", error);
    }
    for (int32_t i = 0; i < pack->criteria_count; i++)
        if (pack->criteria[i].floor != UNSET)
            return fail_gap(cfg, error, "a criterion has a floor, and there is no pass_percent");
    if (pack->part_one_percent != UNSET || cfg_size(cfg, "carry_forward") ||
        cfg_size(cfg, "never_lower_on_appeal"))
        return fail_gap(
            cfg, error,
            "Part One, carry_forward or never_lower_on_appeal is there, and there is no "
            "pass_percent");
    return 0;
}

static int read_pack(cfg_t *cfg, struct adjudicate_pack *pack, struct wf_error *error)
{
    int within = 0;
    const char *name = cfg_getstr(cfg, "name");
    if (!name || !*name || strlen(name) >= sizeof pack->name ||
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")])
        return fail_gap(cfg, error, "name is 1 to 47 of a-z, 0-9 and -");
    (void)snprintf(pack->name, sizeof pack->name, "%s", name);
    if (check_presence(cfg, "version", true, error) || check_presence(cfg, "set", true, error))
        return -1;
    pack->version = number(cfg, "version");
    pack->set = number(cfg, "set");
    if (read_criteria(cfg, pack, error) || read_total(cfg, pack, error) ||
        read_unit(cfg, pack, error) || read_tolerance(cfg, pack, error) ||
        read_pass(cfg, pack, error) || read_word(cfg, "within", true, &within, error))
        return -1;
    pack->within = (enum adjudicate_within)within;
    return read_third(cfg, pack, error);
}

static void prepare(cfg_t *file)
{
    static const char *const points[] = {"criterion|least", "criterion|most", "criterion|weight",
                                         "criterion|floor", "total|least",    "total|most"};
#define X(key, min, max) (void)cfg_set_validate_func(file, key, check_number);
    NUMBERS(X)
#undef X
    for (size_t i = 0; i < WORD_KEYS; i++)
        (void)cfg_set_validate_func(file, word_keys[i].key, check_word);
    for (size_t i = 0; i < sizeof points / sizeof *points; i++)
        (void)cfg_set_validate_func(file, points[i], check_points);
    (void)cfg_set_validate_func(file, "committee_span", check_span);
}

int rules_file_read(const char *path, struct adjudicate_pack *pack, struct wf_error *error)
{
    static cfg_opt_t criterion_options[] = {
        CFG_INT("least", UNSET, CFGF_NONE),     CFG_INT("most", UNSET, CFGF_NONE),
        CFG_INT("weight", UNSET, CFGF_NONE),    CFG_INT("floor", UNSET, CFGF_NONE),
        CFG_BOOL("core", cfg_false, CFGF_NONE), CFG_END()};
    static cfg_opt_t total_options[] = {CFG_STR("column", NULL, CFGF_NONE),
                                        CFG_INT("least", UNSET, CFGF_NONE),
                                        CFG_INT("most", UNSET, CFGF_NONE), CFG_END()};
    static const cfg_opt_t options[] = {
#define X(key, min, max) CFG_INT(key, UNSET, CFGF_NONE),
        NUMBERS(X)
#undef X
            CFG_STR("name", NULL, CFGF_NONE),
        CFG_STR_LIST("unit", NULL, CFGF_NONE),
        CFG_STR("cusp", NULL, CFGF_NONE),
        CFG_STR("within", NULL, CFGF_NONE),
        CFG_STR("combine", NULL, CFGF_NONE),
        CFG_STR("third_absent", NULL, CFGF_NONE),
        CFG_STR("third_unasked", NULL, CFGF_NONE),
        CFG_FLOAT("committee_span", UNSET, CFGF_NONE),
        CFG_BOOL("carry_forward", cfg_false, CFGF_NODEFAULT),
        CFG_BOOL("never_lower_on_appeal", cfg_false, CFGF_NODEFAULT),
        CFG_SEC("criterion", criterion_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES),
        CFG_SEC("total", total_options, CFGF_MULTI),
        CFG_END()};
    static const struct wf_conf_kind kind = {options, prepare};
    struct adjudicate_pack fresh = {0};
    cfg_t *file = NULL;
    if (wf_conf_file_read(path, path, &kind, NULL, &file, error))
        return -1;
    int result = read_pack(file, &fresh, error);
    (void)cfg_free(file);
    if (!result)
        *pack = fresh;
    return result;
}

static int add_file(void *context, const char *path, const char *name, struct wf_error *error)
{
    struct rule_packs *packs = context;
    (void)name;
    if (packs->count == RULE_PACKS_MAX)
        return wf_fail(error, WF_CONFIG, "%s: there are more than %d rule packs", path,
                       RULE_PACKS_MAX);
    return rules_file_read(path, &packs->all[packs->count++], error);
}

struct rule_packs *rule_packs_read(const char *folders, struct wf_error *error)
{
    g_autofree struct rule_packs *packs = g_new0(struct rule_packs, 1);
    if (wf_conf_folder_read(folders, ".conf", add_file, packs, error))
        return NULL;
    return g_steal_pointer(&packs);
}

const struct adjudicate_pack *rule_pack_named(const struct rule_packs *packs, const char *name)
{
    for (size_t i = 0; packs && i < packs->count; i++)
        if (strcmp(packs->all[i].name, name) == 0)
            return &packs->all[i];
    return NULL;
}
