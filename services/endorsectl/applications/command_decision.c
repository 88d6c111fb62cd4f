/* endorsectl decision explain: what was decided about a case, by which rules, and on what evidence.  The program
 * that owns the case replays its journal and returns a row for each line (ctl_replay.h).  In a row, "was" and the
 * members that end in "Was" are what was recorded, and "now" and those in "Now" are what the replay decides.  A
 * difference reveals a changed journal, core, or rule.  Unless it is excused (mark_recorded_only), the command exits
 * with CTL_DISAGREES, as it does if lines are missing. */
#include "command_policy.h"
#include "ctl_installation.h"
#include "ctl_locale.h"
#include "ctl_replay.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "story_texts.def"

/* ---- printing ---- */

/* A recorded reason is "FS IMH: renewed", a reviewer's code, or words that a person wrote. */
static const char *reason_words(const char *reason)
{
    char category[16], age_line[16], result[32];
    if (sscanf(reason, "%15s %15[A-Z]: %31s", category, age_line, result) == 3 &&
        *ctl_category_name(category, age_line))
        return ctl_format("%s: %s", ctl_category_name(category, age_line),
                          ctl_name("result", result));
    return ctl_fill(TEXT_REASON,
                    {"reason", strchr(reason, ' ') ? reason : ctl_name("requirement", reason)});
}

static void print_differences(const struct ctl *ctl, const json_t *was, const json_t *now)
{
    size_t index = 0;
    json_t *changed = json_array(), *rule = NULL;
    json_array_foreach(json_object_get(now, "rules"), index, rule)
    {
        if (!json_equal(json_array_get(json_object_get(was, "rules"), index), rule))
            (void)json_array_append(changed, rule);
    }
    if (json_array_size(changed))
        (void)printf("\n%s\n", TEXT_DIFFERENCES);
    ctl_print_requirements(ctl, changed, true);
    json_decref(changed);
}

/* Releases may interpret the same rules differently.  From an earlier release's decision to the next checkpoint, a
 * difference is therefore not a fault, and the recorded decision is shown. */
static bool is_recorded_only(const json_t *row)
{
    return wf_flag_in(row, "recordedOnly");
}

static bool is_erased(const json_t *row)
{
    return strcmp(wf_text_in(row, "now"), "erased") == 0;
}

/* Prints whether the replay agrees with the recorded decision. */
static void print_check(const struct ctl *ctl, const json_t *row, const char *rules)
{
    const char *digest = wf_text_in(row, "rulesWas");
    bool has_other_files = *digest && strcmp(digest, rules) != 0;
    bool is_tampered = *wf_text_in(row, "problem");
    if (has_other_files)
        ctl_print_text(TEXT_OTHER_FILES, {"digest", digest});
    if (wf_flag_in(row, "behindGap"))
        (void)puts(TEXT_BEHIND_GAP);
    else if (is_erased(row) && !is_tampered)
        (void)puts(TEXT_ERASED_SINCE);
    else if (is_recorded_only(row))
        (void)puts(wf_flag_in(row, "earlier") ? TEXT_EARLIER_RELEASE : TEXT_BUILDS_ON_EARLIER);
    else if (wf_flag_in(row, "agrees"))
        (void)puts(TEXT_AGREES);
    else
        ctl_print_text(has_other_files && !is_tampered ? TEXT_DIFFERS_BY_FILES : TEXT_DISAGREES,
                       {"result", ctl_name("result", wf_text_in(row, "now"))},
                       {"edition", ctl_locale_day(ctl, wf_text_in(row, "editionNow"))});
    if (is_tampered)
        (void)puts(TEXT_TAMPERED);
}

static void print_line(const struct ctl *ctl, const json_t *row, const char *rules)
{
    const json_t *judgement = json_object_get(row, "judgementWas");
    const json_t *reasons = json_object_get(judgement, "reasons");
    const char *decision = wf_text_in(judgement, "decision");
    (void)printf("\n== %s\n",
                 ctl_fill(TEXT_VERSION, {"version", wf_number(wf_number_in(row, "version"))},
                          {"time", ctl_locale_moment(ctl, wf_number_in(row, "time_ms"))},
                          {"release", wf_text_in(row, "release")}));
    ctl_print_text(TEXT_DECIDED,
                   {"decision", *decision
                                    ? ctl_name("judgement", decision)
                                    : ctl_fill(TEXT_EVENT, {"type", wf_text_in(row, "type")})},
                   {"result", ctl_name("result", wf_text_in(row, "was"))},
                   {"association", wf_text_in(judgement, "association")},
                   {"date", ctl_locale_day(ctl, wf_text_in(judgement, "judgedOn"))},
                   {"edition", ctl_locale_day(ctl, *decision ? wf_text_in(judgement, "edition")
                                                             : wf_text_in(row, "editionWas"))});
    for (size_t i = 0; i < json_array_size(reasons); i++)
        ctl_line(2, reason_words(json_string_value(json_array_get(reasons, i))));
    print_check(ctl, row, rules);
    ctl_print_requirements(ctl, json_object_get(judgement, "rules"), true);
    ctl_print_doubts(ctl, json_object_get(judgement, "doubts"), strcmp(decision, "standing") == 0,
                     true);
    if (!wf_flag_in(row, "agrees") && !is_recorded_only(row))
        print_differences(ctl, judgement, json_object_get(row, "judgementNow"));
}

/* With a `version`, only that row is shown.  Otherwise, a row is shown if it has a recorded judgement, or if it is
 * not recorded-only and the replay judges it or disagrees. */
static bool is_shown(const json_t *row, int64_t version)
{
    if (version > 0)
        return wf_number_in(row, "version") == version;
    if (json_is_object(json_object_get(row, "judgementWas")) || is_recorded_only(row))
        return json_is_object(json_object_get(row, "judgementWas"));
    return json_is_object(json_object_get(row, "judgementNow")) || !wf_flag_in(row, "agrees");
}

/* ---- the command ---- */

struct explanation {
    json_t *rows, *shown, *total;
    size_t disagreeing, recorded_only;
    json_t *missing; /* the first missing version, or NULL; borrowed */
};

/* Sets "recordedOnly" on a row whose difference is excused: an earlier release decided it or what it builds on, its
 * data is erased, or it follows a gap.  A tampered entry (one with a "problem") is never excused, whichever release
 * wrote it. */
static void mark_recorded_only(json_t *row)
{
    bool is_earlier = wf_flag_in(row, "earlier") || wf_flag_in(row, "buildsOnEarlier");
    bool differs = !wf_flag_in(row, "agrees") && !wf_text_in(row, "problem")[0];
    wf_put_flag(row, "recordedOnly",
                (is_earlier || is_erased(row) || wf_flag_in(row, "behindGap")) && differs);
}

static void choose(struct explanation *all, int64_t version)
{
    FOR_EACH_IN (row, all->rows) {
        mark_recorded_only(row);
        bool agrees = wf_flag_in(row, "agrees") || is_recorded_only(row);
        bool is_selected = version == 0 || wf_number_in(row, "version") == version;
        all->disagreeing += is_selected && !agrees;
        all->recorded_only += is_selected && is_recorded_only(row);
        if (is_shown(row, version))
            (void)json_array_append(all->shown, row);
    }
}

static void print_all(struct ctl *ctl, const char *id, const struct explanation *all)
{
    size_t index = 0;
    const json_t *row = NULL;
    const char *rules = wf_text_in(all->total, "rules");
    if (ctl->json) {
        ctl_json_new(json_pack("{s:s,s:b,s:i,s:s,s:O,s:O*}", "id", id, "agrees",
                               !all->disagreeing && !all->missing, "lines",
                               (int)json_array_size(all->rows), "rules", rules, "decisions",
                               all->shown, "firstMissing", all->missing));
        return;
    }
    json_array_foreach(all->rows, index, row)
        ctl_locale_use(ctl, wf_text_in(json_object_get(row, "judgementWas"), "association"));
    ctl_print_text(TEXT_CHECKED,
                   {"entries", wf_counted(json_array_size(all->rows), "entry", "entries")},
                   {"id", id});
    json_array_foreach(all->shown, index, row) print_line(ctl, row, rules);
    (void)puts("");
    if (all->disagreeing)
        ctl_print_text(TEXT_SOME_DIFFER, {"count", wf_number(all->disagreeing)});
    else if (all->recorded_only && !all->missing)
        ctl_print_text(TEXT_SOME_RECORDED, {"count", wf_number(all->recorded_only)});
    else if (!all->missing)
        (void)puts(TEXT_ALL_AGREE);
    if (all->missing)
        ctl_print_text(TEXT_ENTRIES_MISSING,
                       {"version", wf_number(json_integer_value(all->missing))});
}

/* Parses "application/A-1" or a bare ID. A bare ID with a tilde is a standing's. */
static bool read_case(const char *text, enum wf_service *service, char *kind, size_t size,
                      const char **id)
{
    static const struct {
        const char *kind;
        enum wf_service service;
    } homes[] = {{"application", WF_INTAKE}, {"standing", WF_RENEWAL}, {"ratings", WF_REFERENCE}};
    const char *slash = strchr(text, '/');
    const char *wanted = strchr(text, '~') ? "standing" : "application";
    (void)snprintf(kind, size, "%.*s", slash ? (int)(slash - text) : (int)strlen(wanted),
                   slash ? text : wanted);
    *id = slash ? slash + 1 : text;
    for (size_t i = 0; i < sizeof homes / sizeof *homes; i++) {
        if (strcmp(homes[i].kind, kind) != 0)
            continue;
        *service = homes[i].service;
        return wf_id_is_valid(*id);
    }
    return false;
}

static int explain(struct ctl *ctl, const char *text, int64_t version, const char *folder,
                   struct explanation *all, struct wf_error *error)
{
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    char kind[32];
    const char *id = NULL;
    enum wf_service service = WF_ANY;
    if (!read_case(text, &service, kind, sizeof kind, &id))
        return ctl_usage(ctl);
    wanted.kind = kind;
    wanted.id = id;
    wanted.folder = folder;
    if (ctl_installation_read(ctl, error) < 0)
        return -1;
    unsigned instances = ctl_instances(ctl, service);
    unsigned instance = instances ? wf_partition(id) % instances : 0;
    if (ctl_replay(ctl, service, instance, &wanted, all->rows, all->total, error))
        return -1;
    choose(all, version);
    /* "incomplete" has at most this one case.  A gap after the version that was asked for does not matter. */
    all->missing =
        json_object_iter_value(json_object_iter(json_object_get(all->total, "incomplete")));
    if (version && version < json_integer_value(all->missing))
        all->missing = NULL;
    if (!all->missing &&
        (json_array_size(all->rows) == 0 || (version > 0 && json_array_size(all->shown) == 0)))
        return wf_fail(error, WF_NOT_FOUND, "%s",
                       ctl_fill(json_array_size(all->rows) ? TEXT_NO_VERSION : TEXT_NO_RECORD,
                                {"id", text}, {"version", ctl_format("%lld", (long long)version)}));
    print_all(ctl, id, all);
    return 0;
}

int ctl_decision_explain(struct ctl *ctl, struct wf_error *error)
{
    char folder[PATH_MAX] = "";
    char *end = (char *)(uintptr_t) "";
    const char *given = ctl_value(ctl, "--policy");
    int64_t version = ctl->words[1] ? strtoll(ctl->words[1], &end, 10) : 0;
    if (*end || version < 0 || (ctl->words[1] && version == 0))
        return ctl_usage(ctl);
    if (given && !realpath(given, folder))
        return ctl_refuse(CTL_NO, ctl_fill(TEXT_NO_FOLDER, {"folder", given}));
    json_auto_t *rows = json_array(), *shown = json_array(), *total = json_object();
    struct explanation all = {.rows = rows, .shown = shown, .total = total};
    int result = explain(ctl, ctl->words[0], version,
                         given ? ctl_policy_completed(ctl, folder) : "", &all, error);
    return result ? result : all.disagreeing || all.missing ? CTL_DISAGREES : CTL_OK;
}
