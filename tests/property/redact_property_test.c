/* links: wf_intake wf_intake_core wf_people wf_runtime wf_base wf_port */
/* Random essays with planted identities through the whole redactor: nothing certain is left, what was not
 * planted stays, and without the dictionary everything is still there (intake SPEC 10). */
#include "check_main.h"
#include "conflict_tokens.h"
#include "intake_paper_redact.h"
#include "redact_fold.h"
#include "wf_arena.h"
#include "wf_seal.h"

#include "endorse/v1/exam.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ESSAYS = 200 / WF_FEWER, WORDS_EACH = 120, TEXT = 8000 };

static const char *const plain[] = {"the",    "baby",    "looked", "away",  "and",    "her",
                                    "mother", "waited",  "while",  "Maud",  "spoke",  "softly",
                                    "about",  "nights,", "sleep",  "and",   "tears.", "Über",
                                    "naïve",  "hopes",   "we",     "held,", "then",   "paused"};
/* Ways in which people write what gives them away. */
static const char *const planted[] = {"Wilhelmina Ostrander-Probe",
                                      "WILHELMINA",
                                      "Ostrander",
                                      "OstranderProbe",
                                      "Ostrander-Probe's",
                                      "Wílhelmína",
                                      "Minchen",
                                      "Tenfold Meadow Agency",
                                      "tenfold-Meadow agency",
                                      "Probeville",
                                      "w.probe@tenfold.example",
                                      "(555) 010-3344",
                                      "Balthasar Quorum"};
static const char *const tells[] = {"ilhelmin", "ostrander", "probe",  "minchen",   "tenfold",
                                    "010-3344", "alth",      "quorum", "\xc3\xadlh"};

static uint64_t seed;
static unsigned below(unsigned max)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(seed >> 33) % max;
}

static Endorse__V1__PersonProfileChanged profile;
static struct intake_paper_record writer;
static struct wf_exam_form form;
static struct redact_dictionary *dictionary;
static struct intake_paper_state *state;
static struct redact_result *result;

static void open_writer(void)
{
    static const char *nicknames[] = {NULL}, *employers[] = {NULL}, *places[] = {NULL},
                      *supervisors[] = {NULL}, *phones[] = {NULL};
    nicknames[0] = "Minchen";
    employers[0] = "Tenfold Meadow Agency";
    places[0] = "Probeville";
    supervisors[0] = "Balthasar Quorum";
    phones[0] = "+1 555 010 3344";
    endorse__v1__person_profile_changed__init(&profile);
    profile.n_nicknames = profile.n_employers = profile.n_places = profile.n_supervisors =
        profile.n_phones = 1;
    profile.nicknames = nicknames;
    profile.employers = employers;
    profile.places = places;
    profile.supervisors = supervisors;
    profile.phones = phones;
    memset(&writer, 0, sizeof writer);
    writer.profile = &profile;
    (void)snprintf(writer.card.id, sizeof writer.card.id, "p-1");
    (void)snprintf(writer.card.name, sizeof writer.card.name, "Wilhelmina Ostrander-Probe");
    (void)snprintf(writer.card.email, sizeof writer.card.email, "w.probe@tenfold.example");
    form.prompt_count = 1;
    (void)snprintf(form.prompts[0].id, sizeof form.prompts[0].id, "vignette-1");
    (void)snprintf(form.prompts[0].names[0], sizeof form.prompts[0].names[0], "Maud");
    form.prompts[0].name_count = 1;
    dictionary = calloc(1, sizeof *dictionary);
    state = calloc(1, sizeof *state);
    result = calloc(1, sizeof *result);
    ck_assert(dictionary && state && result);
}
static void close_writer(void)
{
    redact_result_fini(result);
    free(dictionary);
    free(state);
    free(result);
}

static void write_essay(char *text, unsigned *plants)
{
    size_t used = 0;
    *plants = 0;
    for (unsigned i = 0; i < WORDS_EACH; i++) {
        bool plant = below(8) == 0;
        const char *word = plant ? planted[below(sizeof planted / sizeof planted[0])]
                                 : plain[below(sizeof plain / sizeof plain[0])];
        *plants += plant;
        used += (size_t)snprintf(text + used, TEXT - used, "%s%s", word,
                                 below(12) == 0 ? ".\n\n" : " ");
    }
}

/* The redacted answer; lives until the next one. */
static const char *redacted(const char *text)
{
    static char kept[2 * TEXT];
    Endorse__V1__EssaySubmitted essay = ENDORSE__V1__ESSAY_SUBMITTED__INIT;
    const char *answers[] = {text};
    essay.n_answers = 1;
    essay.answers = answers;
    redact_result_fini(result);
    memset(result, 0, sizeof *result);
    redact_essay(dictionary, &form, state, &essay, result);
    Endorse__V1__PaperText *out =
        endorse__v1__paper_text__unpack(NULL, result->text.length, result->text.data);
    ck_assert_ptr_nonnull(out);
    ck_assert_uint_eq(out->n_answers, 1);
    (void)snprintf(kept, sizeof kept, "%s", out->answers[0]->text);
    endorse__v1__paper_text__free_unpacked(out, NULL);
    return kept;
}

static unsigned count_tells(const char *text)
{
    char folded[2 * TEXT];
    unsigned count = 0;
    size_t i = 0;
    for (; text[i]; i++)
        folded[i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] + 32 : text[i]);
    folded[i] = '\0';
    for (size_t k = 0; k < sizeof tells / sizeof tells[0]; k++)
        count += strstr(folded, tells[k]) != NULL;
    return count;
}

START_LOOP_TEST(nothing_planted_is_left_and_the_vignette_stays, 0, ESSAYS)
{
    char text[TEXT];
    unsigned plants = 0;
    seed = (uint64_t)_i * 7919 + 17;
    redact_learn_writer(dictionary, &writer);
    write_essay(text, &plants);
    const char *out = redacted(text);
    ck_assert_msg(count_tells(out) == 0, "seed %d left something in:\n%s", _i, out);
    ck_assert_msg(!strstr(text, "Maud") || strstr(out, "Maud"), "the client's name went:\n%s", out);
    for (size_t w = 0; w < sizeof plain / sizeof plain[0]; w++)
        ck_assert_msg(!strstr(text, plain[w]) || strstr(out, plain[w]), "\"%s\" went:\n%s",
                      plain[w], out);
}
END_TEST

/* Positive control: the same check finds all of it when the redactor knows nothing. */
START_TEST(the_check_sees_what_an_idle_redactor_leaves)
{
    char text[TEXT];
    unsigned plants = 0;
    unsigned seen = 0;
    for (seed = 1; plants == 0;)
        write_essay(text, &plants);
    seen = count_tells(redacted(text));
    ck_assert_uint_gt(seen, 0);
}
END_TEST

START_TEST(a_mailing_address_goes_by_its_parts_and_leaves_common_words)
{
    const char *addresses[] = {"12 Quince Hollow Road, Apt 4, Fictionburg, IN 46000"};
    profile.addresses = addresses;
    profile.n_addresses = 1;
    redact_learn_writer(dictionary, &writer);
    ck_assert_str_eq(redacted("In May we met at Quince Hollow Road in Fictionburg, an apt place."),
                     "In May we met at [PLACE] in [PLACE], an apt place.");
}
END_TEST

START_TEST(spec_10_3_an_emptied_answer_is_a_value)
{
    redact_learn_writer(dictionary, &writer);
    ck_assert_str_eq(redacted("Wilhelmina"), "[NAME]");
    state->hit_count = 1;
    state->hits[0] = (struct intake_paper_hit){
        .end = 10, .rule = REDACT_BY_HUMAN, .judgement = HIT_GOES, .blank = true};
    dictionary->count = dictionary->short_count = 0;
    ck_assert_str_eq(redacted("Wilhelmina"), "[REMOVED]");
    ck_assert_str_eq(redacted("Wilhelmina\n"), "[REMOVED]");
    ck_assert_str_eq(redacted("Wilhelmina and"), " and");
}
END_TEST

START_TEST(spec_10_3_newer_rules_bring_nothing_back)
{
    state->text.version = 1;
    state->hit_count = 2;
    state->hits[0] = (struct intake_paper_hit){.end = 4, .rule = REDACT_BY_PART, .certain = true};
    state->hits[1] = (struct intake_paper_hit){
        .begin = 9, .end = 13, .rule = REDACT_BY_LOWER, .judgement = HIT_GOES};
    ck_assert(redact_learn(dictionary, REDACT_NAME, "Hope Example", true));
    ck_assert_str_eq(redacted("Hope has hope too."), "[NAME] has [NAME] too.");
}
END_TEST

START_TEST(a_text_that_readers_have_keeps_the_old_mark_until_it_changes)
{
    Endorse__V1__PaperAnswer answer = ENDORSE__V1__PAPER_ANSWER__INIT, *list[] = {&answer};
    Endorse__V1__PaperText stored = ENDORSE__V1__PAPER_TEXT__INIT;
    struct wf_buffer packed = {0};
    answer.prompt = "vignette-1";
    answer.text = "In [PROGRAMME] with Zorvane";
    stored.answers = list;
    stored.n_answers = 1;
    wf_pack(&stored.base, &packed);
    wf_sha256(wf_buffer_bytes(&packed), state->text.sha256);
    wf_buffer_fini(&packed);
    state->text.version = 1;
    ck_assert(redact_learn(dictionary, REDACT_PROGRAMME, "Tiny Lanterns", false));
    ck_assert_str_eq(redacted("In Tiny Lanterns with Zorvane"), answer.text);
    ck_assert(redact_learn(dictionary, REDACT_PERSON, "Zorvane", true));
    ck_assert_str_eq(redacted("In Tiny Lanterns with Zorvane"), "In [PROGRAM] with [PERSON]");
}
END_TEST

START_TEST(spec_10_3_a_span_never_cuts_a_letter)
{
    state->hit_count = 1;
    state->hits[0] = (struct intake_paper_hit){
        .begin = 1, .end = 3, .kind = REDACT_NAME, .rule = REDACT_BY_HUMAN, .judgement = HIT_GOES};
    ck_assert_str_eq(redacted("a\xc3\xa9\xc3\xa9z"), "a[NAME]\xc3\xa9z");
    state->hits[0].end = 2;
    ck_assert_str_eq(redacted("a\xc3\xa9\xc3\xa9z"), "a[NAME]\xc3\xa9z");
}
END_TEST

/* ---- conflict tokens, SPEC 13 ---- */

static bool meets(const struct conflict_set *a, const struct conflict_set *b)
{
    for (int32_t i = 0; i < a->count; i++) {
        for (int32_t k = 0; k < b->count; k++) {
            if (memcmp(&a->tokens[i], &b->tokens[k], sizeof a->tokens[i]) == 0)
                return true;
        }
    }
    return false;
}

static bool conflicts(const char *name, const char *employer, const char *email,
                      const char *supervisor, const char *phone)
{
    static const uint8_t key[32] = {7};
    struct conflict_set paper = {.key = key};
    struct conflict_set reader = {.key = key};
    Endorse__V1__PersonProfileChanged own = ENDORSE__V1__PERSON_PROFILE_CHANGED__INIT;
    const char *employers[] = {employer}, *supervisors[] = {supervisor}, *phones[] = {phone};
    struct intake_paper_record record;
    own.n_employers = own.n_supervisors = own.n_phones = 1;
    own.employers = employers;
    own.supervisors = supervisors;
    own.phones = phones;
    memset(&record, 0, sizeof record);
    record.profile = &own;
    (void)snprintf(record.card.id, sizeof record.card.id, "reader-1");
    (void)snprintf(record.card.name, sizeof record.card.name, "%s", name);
    (void)snprintf(record.card.email, sizeof record.card.email, "%s", email);
    conflict_of_writer(&paper, &writer);
    conflict_of_reader(&reader, &record);
    return meets(&paper, &reader);
}

START_TEST(colleague_supervisor_and_same_domain_meet_strangers_do_not)
{
    ck_assert(!conflicts("Somebody Else", "Farfield", "x@far.example", "No One", "555 999 0000"));
    ck_assert(
        conflicts("Somebody Else", "The Tenfold-Meadow AGENCY, Inc.", "x@far.example", "N O", "1"));
    ck_assert(!conflicts("Somebody Else", "Farhill Meadow Agency", "x@far.example", "N O", "1"));
    ck_assert(conflicts("Somebody Else", "Farfield", "x@TENFOLD.example", "N O", "1"));
    ck_assert(conflicts("balthasar QUORUM", "Farfield", "x@far.example", "N O", "1"));
    ck_assert(
        conflicts("Somebody Else", "Farfield", "x@far.example", "Wilhelmina Ostrander Probe", "1"));
    ck_assert(conflicts("Somebody Else", "Farfield", "x@far.example", "N O", "(555)010-3344"));
    (void)snprintf(writer.card.email, sizeof writer.card.email, "w@gmail.com");
    ck_assert(!conflicts("Somebody Else", "Farfield", "x@gmail.com", "N O", "1"));
}
END_TEST

static bool is_known_as(const char *name, const char *line)
{
    static const uint8_t key[32];
    struct conflict_set paper = {.key = key}, reader = {.key = key};
    (void)snprintf(writer.card.name, sizeof writer.card.name, "%s", name);
    conflict_of_writer(&paper, &writer);
    conflict_of_nicknames(&paper, &writer);
    conflict_of_acquaintances(&reader, line, INTAKE_PAPER_TOKENS);
    return meets(&paper, &reader);
}

START_TEST(a_known_person_is_found_however_either_side_writes_the_name)
{
    static const char *const names[] = {"Hugo Ilvarez",        "Dr. Hugo Ilv\u00e1rez",
                                        "Hugo M. Ilvarez",     "Prof Hugo Mateo Ilvarez Jr.",
                                        "ILVAREZ, Hugo M.",    "Hugo Ilvarez, Ph.D., IMH-E",
                                        "Hugo Ilvarez MPH",    "Ilvarez Soto, Dr. Hugo",
                                        "Hugo de Ilvarez-Soto"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        for (size_t j = 0; j < G_N_ELEMENTS(names); j++)
            ck_assert_msg(is_known_as(names[i], names[j]), "%s as %s", names[i], names[j]);
        ck_assert(!is_known_as(names[i], "Dr. Hugo M. de Quill, Ph.D.\nDr. Odile Ilvarez\n\n,"));
    }
}
END_TEST

START_TEST(a_known_person_is_found_by_a_nickname)
{
    ck_assert(is_known_as("Robert Ilvarez", "Bob Ilvarez"));
    ck_assert(is_known_as("Bob Ilvarez", "Dr. Robert M. Ilvarez"));
    ck_assert(is_known_as("Elizabeth Ilvarez-Quill", "Liz Quill"));
    ck_assert(is_known_as("ILVAREZ, Elizabeth", "Beth Ilvarez"));
    ck_assert(!is_known_as("Robert Ilvarez", "Bob Quill\nLiz Ilvarez"));
}
END_TEST

START_TEST(nicknames_displace_no_token)
{
    static const uint8_t key[32];
    struct conflict_set paper = {.key = key};
    (void)snprintf(writer.card.name, sizeof writer.card.name, "Elizabeth Ilvarez");
    for (char id[8]; paper.count < INTAKE_PAPER_TOKENS - 1; conflict_of_id(&paper, id))
        (void)snprintf(id, sizeof id, "p%d", (int)paper.count % 1000);
    struct conflict_set before = paper;
    conflict_of_nicknames(&paper, &writer);
    ck_assert_int_eq(paper.count, INTAKE_PAPER_TOKENS);
    ck_assert_mem_eq(paper.tokens, before.tokens,
                     (INTAKE_PAPER_TOKENS - 1) * sizeof paper.tokens[0]);
}
END_TEST

/* In one process, the spellers are loaded only once. */
TEST_MAIN("essays", .before_each = open_writer, .after_each = close_writer, .is_unforked = true);
