/* links: wf_runtime_api */
/* Every text, refusal, and letter, said with long, short, and missing values: none shows a code, a hole, or a
 * cut list.  ALL_TEXTS_PRINT=1 prints them for reading. */
#include "check_main.h"
#include "wf_format_text.h"

#include <ftw.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STRING "\"(?:[^\"\\\\]|\\\\.)*\""

enum kind { PHRASE = 1, SENTENCE = 2, LETTER = 4, ANY = 7 };
enum { VALUES_MAX = 48 };

static struct {
    int kinds;
    const char *fault, *pattern, *example;
    GRegex *compiled;
} faults[] = {
    {ANY, "a hole", "\\{\\{|\\}\\}|%[sdu]\\b|\\(\\)|\\w [,.;](\\s|$)", "It is due on {{Day}}.",
     NULL},
    {LETTER, "a heading without its list", ":\\s*\\z", "Still missing:\n{{items}}\n", NULL},
    {ANY, "a cut list", ", \\.\\.\\.|, …", "Add the fee, the form, ... and sign.", NULL},
    {ANY, "a code",
     "\\b(MHM_\\w+|FA|FS|FRS|MHS|[a-z]+-(short|missing)|minor-units|hour-hundredths)\\b",
     "You are an MHM_P.", NULL},
    {LETTER, "a date for machines", "\\d{4}-\\d\\d-\\d\\d", "It is due on 2026-12-31.", NULL},
    {SENTENCE | LETTER, "a small first letter", "\\A\\s*[a-z]|\\n\\n[a-z]", "it is due.", NULL},
    {ANY, "a word that is not ours",
     "(?i)\\b(somebody|nobody|anybody|she|herself|the own|licence|behaviour|adviser|a "
     "mail|\\w+n't)\\b",
     "Nobody rates herself.", NULL},
};

static const char long_value[] =
    "Infant Mental Health Mentor - Research/Faculty (IMHM-R/F), Early Childhood Family "
    "Reflective Supervisor (ECFRS), and Early Childhood Mental Health Specialist (ECMHS) of the "
    "Invented "
    "Association for Infant and Early Childhood Mental Health, Northern and Western Islands "
    "Chapter";

static GRegex *row, *joint, *typed;
static int failures, counts[ANY];

static const char *fault_of(enum kind kind, const char *text, const struct wf_value *values,
                            size_t count)
{
    struct wf_buffer out = {0};
    const char *fault = NULL;
    wf_format_values(&out, text, values, count);
    char *said = g_regex_replace_literal(typed, wf_buffer_string(&out), -1, 0, "COMMAND", 0, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(faults); i++) {
        if ((faults[i].kinds & (int)kind) && g_regex_match(faults[i].compiled, said, 0, NULL))
            fault = faults[i].fault;
    }
    if (getenv("ALL_TEXTS_PRINT") && out.length)
        (void)puts(wf_buffer_string(&out));
    g_free(said);
    wf_buffer_fini(&out);
    return fault;
}

/* NULL: it reads well with all values long, with all short, and without each one. */
static const char *try_text(enum kind kind, const char *text)
{
    char names[VALUES_MAX][WF_PLACEHOLDER_MAX + 1];
    struct wf_value values[VALUES_MAX] = {0};
    size_t count = 0;
    for (const char *begin, *at = text; wf_next_placeholder(at, &begin, &at, names[count]);
         count++) {
        values[count] = (struct wf_value){names[count], long_value};
        ck_assert_uint_lt(count + 1, VALUES_MAX);
    }
    const char *fault = fault_of(kind, text, values, count);
    for (size_t missing = 0; count && !fault && missing <= count; missing++) {
        for (size_t i = 0; i < count; i++)
            values[i].value = i == missing ? NULL : "X";
        fault = fault_of(kind, text, values, count);
    }
    return fault;
}

static void judge(const char *path, enum kind kind, const char *text)
{
    const char *fault = try_text(kind, text);
    counts[kind]++;
    failures += fault != NULL;
    if (fault)
        (void)fprintf(stderr, "%s: %s: %.100s\n", path + sizeof WF_SOURCE_DIR, fault, text);
}

/* A row's text is its last argument. */
static void judge_rows(const char *path, const char *content)
{
    GMatchInfo *match = NULL;
    ck_assert_msg(g_regex_match(row, content, 0, &match), "%s has no texts", path);
    do {
        char *macro = g_match_info_fetch(match, 1), *pieces = g_match_info_fetch(match, 2);
        char *joined = g_regex_replace(joint, pieces, -1, 0, "\\1", 0, NULL);
        char *text = g_strcompress(joined);
        judge(path, strcmp(macro, "WF_PHRASE") == 0 ? PHRASE : SENTENCE, text);
        g_free(text);
        g_free(joined);
        g_free(pieces);
        g_free(macro);
    } while (g_match_info_next(match, NULL));
    g_match_info_free(match);
}

static int judge_file(const char *path, const struct stat *status, int type)
{
    char *content = NULL;
    bool is_letter = strstr(path, "/deploy/mail/") && g_str_has_suffix(path, ".txt");
    (void)status;
    if (type != FTW_F || !(is_letter || g_str_has_suffix(path, "_texts.def") ||
                           g_str_has_suffix(path, "_reasons.def")))
        return 0;
    ck_assert(g_file_get_contents(path, &content, NULL, NULL));
    if (is_letter)
        judge(path, LETTER, content);
    else
        judge_rows(path, content);
    g_free(content);
    return 0;
}

START_TEST(every_text_reads_well_with_any_values)
{
    ck_assert_int_eq(ftw(WF_SOURCE_DIR "/common", judge_file, 8), 0);
    ck_assert_int_eq(ftw(WF_SOURCE_DIR "/services", judge_file, 8), 0);
    ck_assert_int_eq(ftw(WF_SOURCE_DIR "/deploy/mail", judge_file, 8), 0);
    (void)printf("%d sentences, %d phrases, %d letters\n", counts[SENTENCE], counts[PHRASE],
                 counts[LETTER]);
    ck_assert(counts[SENTENCE] > 0 && counts[LETTER] > 0);
    ck_assert_int_eq(failures, 0);
}
END_TEST

START_LOOP_TEST(each_kind_of_fault_is_noticed, 0, G_N_ELEMENTS(faults))
{
    ck_assert_pstr_eq(try_text(LETTER, faults[_i].example), faults[_i].fault);
}
END_TEST

static void load(void)
{
    row = g_regex_new("^(\\w+)\\((?:\\s*(?:\\w+|" STRING "),)+((?:\\s*" STRING ")+)\\)",
                      G_REGEX_MULTILINE, 0, NULL);
    joint = g_regex_new("\\s*\"((?:[^\"\\\\]|\\\\.)*)\"", 0, 0, NULL);
    typed = g_regex_new("`[^`]*`", 0, 0, NULL); /* what people type is no code */
    for (size_t i = 0; i < G_N_ELEMENTS(faults); i++)
        faults[i].compiled = g_regex_new(faults[i].pattern, 0, 0, NULL);
}

TEST_MAIN("texts", .load = load);
