/* links: golden_kit wf_intake wf_intake_core */
/* What redaction marks in each line of told/redaction.txt, and in the practice essays.  The rules of intake SPEC 10.5
 * are guesses, so the files hold what they do, misses included.  What must hold is in unit/redact_test.c. */
#include "check_main.h"
#include "golden_words.h"
#include "redact_fold.h"

#include <glib.h>

static struct redact_dictionary dictionary;
static struct redact_allowed allowed;

/* One word of each class that the rules tell apart.  No two are the same word, since they share an answer. */
static const char fillers[] =
    "Zorvane|Denise|Kettle|Copper Gate|Holly|Will|Resilience|Bowlby|QV|QXZ|"
    "K|J.K.|Mill Creek|Family Clinic|Hope|Faith|grace|lantern|daisy|"
    "brenda|thaxby|freind|unheld";

static void setup(void)
{
    dictionary.count = dictionary.short_count = allowed.count = 0;
    ck_assert(redact_learn(&dictionary, REDACT_PERSON, "Faith Quillon-Li-van-Oxe", true) &&
              redact_learn(&dictionary, REDACT_NAME, "Hope Grace Quillon", true) &&
              redact_learn(&dictionary, REDACT_PERSON, "Sæthor Brown Baker March", true) &&
              redact_learn(&dictionary, REDACT_EMPLOYER, "Early Care Partners", false) &&
              redact_learn(&dictionary, REDACT_EMPLOYER, "Lakeside Baker House", false) &&
              redact_learn_phone(&dictionary, "010-4477"));
    redact_allow(&allowed, "Rosalind Teo");
}

static GArray *spans_of(const char *text)
{
    struct redact_tokens cut = {0};
    redact_cut(wf_bytes_of(text), &cut);
    redact_look_up(wf_bytes_of(text), NULL, &cut);
    struct redact_text words = {cut.tokens, cut.count};
    g_autofree struct redact_span *spans = g_new0(struct redact_span, cut.count + 1);
    uint32_t found = redact(&dictionary, &allowed, &words, spans);
    uint32_t count = redact_propose(&allowed, &words, spans, found);
    for (uint32_t i = 0; i < count; i++)
        ck_assert(redact_is_proposal(spans[i].rule) ==
                  (i >= found || spans[i].rule == REDACT_BY_SHORT));
    redact_tokens_fini(&cut);
    return g_array_append_vals(g_array_new(false, false, sizeof *spans), spans, count);
}

static GString *marks_between(const char *text, const GArray *spans, size_t from, size_t to)
{
    GString *marks = g_string_new("");
    for (guint i = 0; i < spans->len; i++) {
        struct redact_span span = g_array_index(spans, struct redact_span, i);
        if (span.begin >= from && span.begin < to)
            g_string_append_printf(marks, " <%.*s: %s %s%s>", (int)(span.end - span.begin),
                                   text + span.begin, redact_kind_name(span.kind),
                                   redact_rule_name(span.rule), span.certain ? "!" : "");
    }
    (void)g_string_replace(marks, "\n", "\\n", 0);
    (void)g_string_replace(marks, " looks-like-a-name", "", 0);
    return marks;
}

/* Fillers with the same marks are listed together. */
static void tell_line(const char *line, GString *golden)
{
    g_auto(GStrv) words = g_strsplit(strchr(line, '%') ? fillers : "%", "|", 0);
    g_autoptr(GString) text = g_string_new(""), said = g_string_new("");
    size_t begins[32] = {0};
    for (size_t i = 0; words[i]; i++) {
        g_string_append_printf(text, "%s%s", i ? "\n\n" : "", line);
        (void)g_string_replace(text, "%", words[i], 0);
        (void)g_string_replace(text, "\\n", "\n", 0);
        begins[i + 1] = text->len;
    }
    g_autoptr(GArray) spans = spans_of(text->str);
    for (size_t i = 0; words[i]; i++) {
        g_autoptr(GString) marks = marks_between(text->str, spans, begins[i], begins[i + 1]);
        if (!marks->len)
            continue;
        (void)g_string_replace(marks, words[i], "%", 0);
        g_autofree char *old = g_strconcat(" =", marks->str, ";", NULL);
        g_autofree char *more = g_strconcat(", ", words[i], old, NULL);
        if (!g_string_replace(said, old, more, 1))
            g_string_append(said, words[1] ? more + 1 : marks->str);
    }
    g_string_append_printf(golden, "%s\n%s%s%s", line, said->len ? " " : "", said->str,
                           said->len ? "\n" : "");
}

START_TEST(spec_10_each_class_of_word_in_each_setting)
{
    const char *path = WF_SOURCE_DIR "/tests/codec/golden/redaction.txt";
    g_autofree char *kept = NULL;
    g_autoptr(GString) golden = g_string_new("");
    ck_assert(g_file_get_contents(path, &kept, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(kept, "\n", 0);
    for (char **line = lines; *line; line++) {
        if (**line == '#')
            g_string_append_printf(golden, "%s\n", *line);
        else if (**line && **line != ' ')
            tell_line(*line, golden);
    }
    ck_assert(golden_is_as_kept(path, golden->str));
}
END_TEST

START_TEST(spec_10_5_whole_essays_without_a_record)
{
    const char *paths[] = {WF_SOURCE_DIR "/tests/bench/redaction/practice.json",
                           WF_SOURCE_DIR "/tests/bench/redaction/practice_more.json"};
    g_autoptr(GString) golden = g_string_new("");
    dictionary.count = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(paths); i++) {
        json_auto_t *essays = json_load_file(paths[i], 0, NULL);
        for (size_t k = 0; k < json_array_size(essays); k++) {
            const char *text =
                json_string_value(json_object_get(json_array_get(essays, k), "text"));
            g_autoptr(GArray) spans = spans_of(text);
            g_autoptr(GString) marks = marks_between(text, spans, 0, SIZE_MAX);
            g_string_append_printf(golden, "%zu.%zu%s\n", i + 1, k + 1, marks->str);
        }
    }
    ck_assert(
        golden_is_as_kept(WF_SOURCE_DIR "/tests/codec/golden/redaction_practice.txt", golden->str));
}
END_TEST

START_TEST(spec_10_1_the_dictionary_stops_at_its_limits)
{
    dictionary.count = REDACT_ENTRIES - 2;
    ck_assert(redact_learn(&dictionary, REDACT_PLACE, "a b c d e f g h i j k", false));
    ck_assert_int_eq(dictionary.entries[REDACT_ENTRIES - 2].count, REDACT_WORDS);
    ck_assert(redact_learn_phone(&dictionary, "123456"));
    ck_assert(redact_learn_phone(&dictionary, "123456789012345678901234567890123"));
    ck_assert_int_eq(dictionary.entries[REDACT_ENTRIES - 1].words[0].length, REDACT_WORD);
    ck_assert(!redact_learn_phone(&dictionary, "1234567"));
    for (int room = 0; room <= 5; room++) {
        dictionary.count = REDACT_ENTRIES - room;
        ck_assert(redact_learn(&dictionary, REDACT_NAME, "Ann Fable-Sample", true) == (room == 5));
    }
    allowed.count = REDACT_ALLOWED - 1;
    redact_allow(&allowed, "Ann Bea");
    ck_assert_int_eq(allowed.count, REDACT_ALLOWED);
    ck_assert(!redact_rule_find("none", &(uint8_t){0}));
}
END_TEST

/* In one process, the spellers are loaded only once. */
TEST_MAIN("marks", .before_each = setup, .is_unforked = true);
