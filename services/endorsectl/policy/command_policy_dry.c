/* endorsectl policy dry-run: which real cases would have gone differently under the rules in another folder.
 * Intake, reference, and renewal replay their own journals with those rules, and report where what was recorded
 * ("was") differs from the replay ("now").  A row with version 0 holds a case's final state on both sides.  This
 * file folds the rows into one entry for each case, and prints cases that change alike together.  `policy diff`
 * compares only the files. */
#include "command_policy.h"
#include "ctl_installation.h"
#include "ctl_replay.h"

#include <glib.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const enum wf_service owners[] = {WF_INTAKE, WF_REFERENCE, WF_RENEWAL};

/* ---- differences in the final state ---- */

static json_t *value_text(const json_t *value)
{
    g_autofree char *dumped =
        json_is_string(value) ? NULL : json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);
    return json_string(json_is_string(value)            ? json_string_value(value)
                       : dumped && !json_is_null(value) ? dumped
                                                        : "nothing");
}

static void add_difference(json_t *changes, const char *where, const json_t *was, const json_t *now)
{
    wf_append(changes, json_pack("{s:s,s:o,s:o}", "what", where, "was", value_text(was), "now",
                                 value_text(now)));
}

/* Collects the members that differ.  Edition names are left out: a new edition that decides the same changes
 * no case. */
static void compare(json_t *changes, const char *where, const json_t *was, const json_t *now)
{
    const char *name = strrchr(where, '.');
    if (json_equal(was, now) || strcmp(name ? name + 1 : where, "edition") == 0)
        return;
    char inner[160];
    if (json_is_object(was) && json_is_object(now)) {
        const char *key = NULL;
        json_t *value = NULL;
        json_object_foreach((json_t *)(uintptr_t)was, key, value)
        {
            (void)snprintf(inner, sizeof inner, "%s%s%s", where, where[0] ? "." : "", key);
            compare(changes, inner, value, json_object_get(now, key));
        }
        json_object_foreach((json_t *)(uintptr_t)now, key, value)
        {
            (void)snprintf(inner, sizeof inner, "%s%s%s", where, where[0] ? "." : "", key);
            if (!json_object_get(was, key))
                compare(changes, inner, NULL, value);
        }
    } else if (json_is_array(was) && json_is_array(now) &&
               json_array_size(was) == json_array_size(now)) {
        for (size_t i = 0; i < json_array_size(was); i++) {
            (void)snprintf(inner, sizeof inner, "%s %zu", where, i + 1);
            compare(changes, inner, json_array_get(was, i), json_array_get(now, i));
        }
    } else {
        add_difference(changes, where, was, now);
    }
}

static json_t *changes_at_the_end(const json_t *row)
{
    json_auto_t *was = json_loads(wf_text_in(row, "was"), 0, NULL);
    json_auto_t *now = json_loads(wf_text_in(row, "now"), 0, NULL);
    json_t *changes = json_array();
    if (was && now)
        compare(changes, "", was, now);
    else
        add_difference(changes, "state", was, now);
    return changes;
}

/* ---- cases ---- */

/* Lists in words the rules in which two judgements of one event differ. Whole rules are compared,
 * not names, since one rule can give several requirements, such as a rating from each role. */
static json_t *rules_behind(const json_t *was, const json_t *now)
{
    json_t *words = json_array();
    char text[400];
    const json_t *shown = json_is_object(now) ? now : was;
    const json_t *other = shown == now ? was : now;
    FOR_EACH_IN (rule, json_object_get(shown, "rules")) {
        /* If only one side has a judgement, all its rules count as differences. */
        if (wf_array_has_value(json_object_get(other, "rules"), rule))
            continue;
        ctl_judged_rule_words(rule, text, sizeof text);
        wf_append(words, json_string(text));
    }
    return words;
}

/* Inserts the case, and keeps the list sorted by aggregate. */
static void add_case(json_t *cases, json_t *added)
{
    size_t index = json_array_size(cases);
    while (index > 0 && strcmp(wf_text_in(json_array_get(cases, index - 1), "aggregate"),
                               wf_text_in(added, "aggregate")) > 0)
        index--;
    (void)json_array_insert_new(cases, index, added);
}

static json_t *find_case(json_t *cases, const json_t *row)
{
    json_t *found = wf_array_find(cases, "aggregate", wf_text_in(row, "aggregate"));
    if (found)
        return found;
    found = json_pack("{s:O,s:O}", "program", json_object_get(row, "program"), "aggregate",
                      json_object_get(row, "aggregate"));
    add_case(cases, found);
    return found;
}

/* One object for each aggregate: the first decision that would differ, and what would differ today. */
static json_t *make_cases(const json_t *rows)
{
    json_t *cases = json_array();
    FOR_EACH_IN (row, rows) {
        bool is_end = wf_number_in(row, "version") == 0;
        json_auto_t *changes = is_end ? changes_at_the_end(row) : NULL;
        if (is_end && json_array_size(changes) == 0)
            continue;
        json_t *found = find_case(cases, row);
        if (is_end) {
            wf_put(found, "today", json_incref(changes));
            continue;
        }
        static const char *const copied[] = {"version", "time_ms", "type", "was", "now"};
        for (size_t i = 0; i < sizeof copied / sizeof *copied; i++)
            (void)json_object_set(found, copied[i], json_object_get(row, copied[i]));
        wf_put(found, "rules",
               rules_behind(json_object_get(row, "judgementWas"),
                            json_object_get(row, "judgementNow")));
    }
    return cases;
}

/* Only state, status, due date, and charges are printed, unless nothing else differs; --json has everything. */
static bool is_main_member(const char *what)
{
    const char *dot = strrchr(what, '.');
    const char *name = dot ? dot + 1 : what;
    return strcmp(name, "state") == 0 || strcmp(name, "status") == 0 || strcmp(name, "due") == 0 ||
           g_str_has_prefix(what, "charges");
}

/* Whether an earlier change says the same at the top level, as "due" does for a designation's "due". A standing and
 * its designation both carry that date, and it is printed once. */
static bool is_repeated(const json_t *changes, size_t index)
{
    const json_t *item = json_array_get(changes, index);
    const char *dot = strrchr(wf_text_in(item, "what"), '.');
    for (size_t i = 0; dot && i < index; i++) {
        const json_t *other = json_array_get(changes, i);
        if (strcmp(wf_text_in(other, "what"), dot + 1) == 0 &&
            json_equal(json_object_get(other, "was"), json_object_get(item, "was")) &&
            json_equal(json_object_get(other, "now"), json_object_get(item, "now")))
            return true;
    }
    return false;
}

static void print_today(const json_t *changes)
{
    size_t index = 0;
    const json_t *item = NULL;
    bool has_main_member = false;
    json_array_foreach(changes, index, item)
    {
        has_main_member = has_main_member || is_main_member(wf_text_in(item, "what"));
    }
    json_array_foreach(changes, index, item)
    {
        if (is_main_member(wf_text_in(item, "what")) == has_main_member &&
            !is_repeated(changes, index))
            (void)printf("  today %s: %s, would be %s\n", wf_text_in(item, "what"),
                         wf_text_in(item, "was"), wf_text_in(item, "now"));
    }
}

/* Whether two cases change alike, whoever and whenever it was. */
static bool is_alike(const json_t *one, const json_t *other)
{
    static const char *const members[] = {"type", "was", "now", "rules", "today"};
    for (size_t i = 0; i < sizeof members / sizeof *members; i++) {
        const json_t *a = json_object_get(one, members[i]);
        const json_t *b = json_object_get(other, members[i]);
        if (a != b && !json_equal(a, b))
            return false;
    }
    return true;
}

/* A corrected rule can change hundreds of cases the same way, so they share one entry. */
static void print_alike(const json_t *cases, size_t first)
{
    const json_t *row = json_array_get(cases, first);
    (void)printf("\n%s", wf_text_in(row, "aggregate"));
    for (size_t i = first + 1; i < json_array_size(cases); i++)
        if (is_alike(row, json_array_get(cases, i)))
            (void)printf(", %s", wf_text_in(json_array_get(cases, i), "aggregate"));
    (void)putchar('\n');
}

static void print_case(const json_t *row)
{
    size_t index = 0;
    const json_t *item = NULL;
    if (json_object_get(row, "was"))
        (void)printf("  %s  %s: %s, would be: %s\n", ctl_moment(wf_number_in(row, "time_ms")),
                     wf_text_in(row, "type"), wf_text_in(row, "was"), wf_text_in(row, "now"));
    json_array_foreach(json_object_get(row, "rules"), index, item)(void)
        printf("    under %s\n", json_string_value(item));
    print_today(json_object_get(row, "today"));
}

static void print_cases(const json_t *cases, const json_t *total)
{
    size_t index = 0;
    const json_t *row = NULL;
    ctl_print_text(TEXT_POLICY_DRY_RUN, {"changed", wf_number(json_array_size(cases))},
                   {"cases", wf_number(wf_number_in(total, "aggregates"))},
                   {"lines", wf_number(wf_number_in(total, "lines"))});
    json_t *incomplete = json_object_get(total, "incomplete");
    for (void *at = json_object_iter(incomplete); at; at = json_object_iter_next(incomplete, at))
        ctl_print_text(TEXT_POLICY_CASE_INCOMPLETE, {"case", json_object_iter_key(at)});
    const json_t *strayed = json_object_get(total, "notReproduced");
    if (json_array_size(strayed))
        (void)puts(TEXT_POLICY_NOT_REPRODUCED);
    json_array_foreach(strayed, index, row) ctl_line(2, json_string_value(row));
    if (wf_flag_in(total, "copyHasGaps"))
        (void)puts(TEXT_POLICY_COPY_GAPS);
    json_array_foreach(cases, index, row)
    {
        size_t before = 0;
        while (before < index && !is_alike(json_array_get(cases, before), row))
            before++;
        if (before < index)
            continue;
        print_alike(cases, index);
        print_case(row);
    }
    if (json_array_size(cases) > 0)
        (void)printf("\n%s\n", TEXT_POLICY_SEE_DIFF);
}

static int replay_all(struct ctl *ctl, const Endorse__V1__Replay *wanted, json_t *rows,
                      json_t *total, struct wf_error *error)
{
    if (ctl_installation_read(ctl, error) < 0)
        return -1;
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++)
        for (unsigned instance = 0; instance < ctl_instances(ctl, owners[i]); instance++)
            if (ctl_replay(ctl, owners[i], instance, wanted, rows, total, error))
                return -1;
    return 0;
}

/* Reports mistakes once here, instead of once from each program. */
static int check_folder(const char *folder, const char *association, struct wf_error *error)
{
    struct wf_policy_files *files = NULL;
    if (wf_policy_files_open(folder, &files, error))
        return -1;
    bool known = !association || wf_policy_association(wf_policy_files_book(files), association);
    wf_policy_files_close(&files);
    return known ? 0 : wf_fail(error, WF_NOT_FOUND, "there is no association %s", association);
}

int ctl_policy_dry_run(struct ctl *ctl, struct wf_error *error)
{
    char folder[PATH_MAX];
    const char *given = ctl_value(ctl, "--policy");
    const char *association = ctl_value(ctl, "--association");
    if (!given)
        return ctl_usage(ctl);
    if (!realpath(given, folder))
        return ctl_refuse(CTL_NO, ctl_fill(TEXT_POLICY_NO_FOLDER, {"folder", given}));
    const char *folders = ctl_policy_over_installed(ctl, folder);
    if (check_folder(folders, association, error))
        return -1;
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    wanted.folder = folders;
    if (association)
        wanted.association = association;
    json_auto_t *rows = json_array(), *total = json_pack("{s:[]}", "notReproduced");
    if (replay_all(ctl, &wanted, rows, total, error))
        return -1;
    wf_put(total, "cases", make_cases(rows));
    if (ctl->json)
        ctl_json(total);
    else
        print_cases(json_object_get(total, "cases"), total);
    return CTL_OK;
}
