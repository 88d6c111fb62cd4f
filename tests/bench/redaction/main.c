/* deploy/bench redaction [FILE] [--misses]: the real redactor on essays whose identifying details are known.
 * The file, by default essays.json, is a list of {"name", "profile": {"employers", "programs", "places", "supervisors"},
 * "text", "details"}, where the details are the exact passages that identify the writer.  The essays of ordinary.json are
 * always measured too.  tests/bench/README.md explains the figures. */
#include "intake_paper_redact.h"
#include "redact_fold.h"
#include "wf_materials.h"
#include "wf_member.h"

#include <stdio.h>

enum { PROFILE_ROWS = 32, EXIT_USAGE = 78 };

struct tally {
    bool tells_misses;
    bool
        is_unattended; /* as under `redaction_check = never`, where every mark is removed unasked */
    int essays, details, caught, covered, false_alarms, harmless_words;
};

static size_t take_texts(const json_t *profile, const char *name,
                         const char *texts[static PROFILE_ROWS])
{
    const json_t *list = json_object_get(profile, name);
    size_t count = 0;
    for (; count < PROFILE_ROWS && json_is_string(json_array_get(list, count)); count++)
        texts[count] = json_string_value(json_array_get(list, count));
    return count;
}

static void redact_one(const json_t *essay, const struct wf_exam_form *form,
                       struct redact_result *result)
{
    Endorse__V1__PersonProfileChanged profile = ENDORSE__V1__PERSON_PROFILE_CHANGED__INIT;
    Endorse__V1__EssaySubmitted submitted = ENDORSE__V1__ESSAY_SUBMITTED__INIT;
    const char *employers[PROFILE_ROWS], *places[PROFILE_ROWS], *supervisors[PROFILE_ROWS];
    const char *programs[PROFILE_ROWS], *text = wf_text_in(essay, "text");
    const json_t *given = json_object_get(essay, "profile");
    struct intake_paper_record writer = {.profile = &profile};
    struct redact_dictionary *dictionary = g_new0(struct redact_dictionary, 1);
    static struct intake_paper_state unchecked;
    profile.n_employers = take_texts(given, "employers", profile.employers = employers);
    profile.n_programmes = take_texts(given, "programs", profile.programmes = programs);
    profile.n_places = take_texts(given, "places", profile.places = places);
    profile.n_supervisors = take_texts(given, "supervisors", profile.supervisors = supervisors);
    (void)g_strlcpy(writer.card.name, wf_text_in(essay, "name"), sizeof writer.card.name);
    submitted.answers = &text;
    submitted.n_answers = 1;
    redact_learn_writer(dictionary, &writer);
    redact_essay(dictionary, form, &unchecked, &submitted, result);
    g_free(dictionary);
}

/* ---- counting: `marked` and `telling` have a byte for each of the text's ---- */

static bool is_letter(const char *at)
{
    return at && g_unichar_isalnum(g_utf8_get_char(at));
}

/* "Ana" is not in "Analysis". */
static const char *find_whole(const char *text, const char *from, const char *detail)
{
    const char *at = strstr(from, detail);
    while (at && (is_letter(g_utf8_find_prev_char(text, at)) || is_letter(at + strlen(detail))))
        at = strstr(at + 1, detail);
    return at;
}

static void count_detail(struct tally *tally, const char *text, const char *detail,
                         const char *marked, char *telling)
{
    size_t length = strlen(detail);
    const char *at = find_whole(text, text, detail);
    bool is_caught = true, is_covered = true;
    for (at = at ? at : strstr(text, detail); at; at = find_whole(text, at + length, detail)) {
        memset(telling + (at - text), 1, length);
        is_caught &= memchr(marked + (at - text), 1, length) != NULL;
        for (const char *letter = at; letter < at + length; letter = g_utf8_next_char(letter))
            is_covered &= marked[letter - text] || !is_letter(letter);
    }
    tally->details++;
    tally->caught += is_caught;
    tally->covered += is_covered;
    if (tally->tells_misses && !is_covered)
        (void)printf("essay %d: %s: %s\n", tally->essays, is_caught ? "in part" : "missed", detail);
}

/* Counts the marked words that are in no detail. */
static int count_harmless_words(const char *text, const char *marked, const char *telling)
{
    int count = 0;
    for (const char *at = text; *at; at = g_utf8_next_char(at))
        count += marked[at - text] && !telling[at - text] && is_letter(at) &&
                 !is_letter(g_utf8_find_prev_char(text, at));
    return count;
}

static bool count_essay(struct tally *tally, const json_t *essay,
                        const struct redact_result *result)
{
    const char *text = wf_text_in(essay, "text");
    const json_t *details = json_object_get(essay, "details");
    const struct intake_paper_hit *end = result->hits + result->hit_count;
    char marked[WF_EXAM_ANSWER_MAX] = "", telling[WF_EXAM_ANSWER_MAX] = "";
    if (strlen(text) > WF_EXAM_ANSWER_MAX)
        return false;
    tally->essays++;
    for (const struct intake_paper_hit *hit = result->hits; hit < end; hit++)
        memset(marked + hit->begin, 1, hit->end - hit->begin);
    for (size_t i = 0; i < json_array_size(details); i++) {
        const char *detail = json_string_value(json_array_get(details, i));
        if (!detail || !detail[0] || !strstr(text, detail))
            return false;
        count_detail(tally, text, detail, marked, telling);
    }
    for (const struct intake_paper_hit *hit = result->hits; hit < end; hit++) {
        if (memchr(telling + hit->begin, 1, hit->end - hit->begin))
            continue;
        tally->false_alarms++;
        if (tally->tells_misses)
            (void)printf("essay %d: false alarm (%s): %.*s\n", tally->essays,
                         redact_rule_name(hit->rule), (int)(hit->end - hit->begin),
                         text + hit->begin);
    }
    tally->harmless_words += count_harmless_words(text, marked, telling);
    return text[0] && json_is_array(details);
}

static int measure(const char *path, struct tally *tally, struct wf_error *error)
{
    json_error_t problem;
    json_auto_t *essays = json_load_file(path, 0, &problem);
    static struct wf_materials book;
    static bool has_book;
    if (!json_array_size(essays))
        return wf_fail(error, WF_INVALID, "%s",
                       essays ? "the file must be a list of essays" : problem.text);
    if (!has_book &&
        (redact_find_spellers(error) ||
         wf_materials_read(&book,
                           (struct wf_material_folders){.exam = WF_SOURCE_DIR "/deploy/exam/forms"},
                           error)))
        return -1;
    has_book = true;
    for (size_t i = 0; i < json_array_size(essays); i++) {
        struct redact_result result = {.unattended = tally->is_unattended};
        redact_one(json_array_get(essays, i), wf_exam_form_named(&book, "mentor-clinical-1"),
                   &result);
        bool is_sound = count_essay(tally, json_array_get(essays, i), &result);
        redact_result_fini(&result);
        if (!is_sound)
            return wf_fail(
                error, WF_INVALID,
                "essay %zu needs a text of up to 60,000 bytes, and details that are in it", i + 1);
    }
    return 0;
}

int main(int argc, char **argv)
{
    struct tally tally = {0}, unattended = {.is_unattended = true}, ordinary = unattended;
    struct wf_error error = {0};
    const char *path = NULL;
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--misses") == 0) {
            tally.tells_misses = ordinary.tells_misses = true;
        } else if (argv[i][0] == '-' || path) {
            (void)puts("usage: deploy/bench redaction [FILE] [--misses]");
            return strcmp(argv[i], "--help") == 0 ? 0 : EXIT_USAGE;
        } else {
            path = argv[i];
        }
    }
    path = path ? path : WF_SOURCE_DIR "/tests/bench/essays.json";
    if (measure(path, &tally, &error) || measure(path, &unattended, &error) ||
        measure(WF_SOURCE_DIR "/tests/bench/redaction/ordinary.json", &ordinary, &error)) {
        (void)fprintf(stderr, "%s\n", error.text);
        return EXIT_USAGE;
    }
    (void)printf("{\"bench\":\"redaction\",\"essays\":%d,\"details\":%d,\"caught\":%d,\"covered_"
                 "whole\":%d,\"false_alarms\":%d,\"caught_unchecked\":%d,",
                 tally.essays, tally.details, tally.caught, tally.covered, tally.false_alarms,
                 unattended.caught);
    (void)printf("\"ordinary_essays\":%d,\"ordinary_details\":%d,\"ordinary_caught\":%d,\"removed_"
                 "unasked\":%d}\n",
                 ordinary.essays, ordinary.details, ordinary.caught, ordinary.harmless_words);
    return 0;
}
