/* links: intake_kit wf_intake wf_intake_core wf_courier wf_courier_core wf_language wf_materials wf_policy wf_wire wf_port wf_base PkgConfig::GLIB */
/* Seeded rubrics, rule packs, and sheets, from the scoring to the letter that the courier fills in.  The test reads
 * the letter as its examinee would: the lines add up or it says why not, and each score has the rubric's sentence.
 * intake SPEC 2.10. */
#include "application_exam_plan.h"
#include "application_script.h"
#include "application_words.h"
#include "check_main.h"
#include "effect_codec.h"
#include "mail_letter.h"
#include "mail_template.h"
#include "wf_exam_scoring.h"
#include "wf_materials.h"
#include "wf_messages.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { SEEDS = 400 / WF_FEWER };

static GRand *dice;
static struct application_script script;
static struct wf_exam_form form = {.name = "ours", .rule_pack = "ours"};
static struct wf_material material = {
    .kind = WF_MATERIAL_EXAM, .name = "ours", .categories = UINT16_MAX, .body = &form};
static struct wf_materials exams = {.all = (struct wf_material *[]){&material}, .count = 1}, ethics;
static struct rule_packs packs = {.count = 1};
static struct adjudicate_pack *const pack = &packs.all[0];
static struct courier courier = {.materials = &ethics, .public_url = "https://e.example"};

static int32_t between(int32_t min, int32_t max)
{
    return g_rand_int_range(dice, min, max + 1);
}

/* The longest text has characters of three bytes, so that the end of an argument falls inside one. */
static void write_text(char *to, size_t size, const char *kind, int32_t number, bool is_longest)
{
    (void)g_snprintf(to, size, "%s %d.", kind, number);
    while (is_longest && strlen(to) + 1 < size)
        (void)g_strlcat(to, strlen(to) + strlen("’") < size ? "’" : "z", size);
}

static void invent_exam(bool is_longest)
{
    *pack = (struct adjudicate_pack){
        .name = "ours",
        .unit_criterion = true,
        .unasked = ADJUDICATE_UNASKED_IGNORED,
        .criterion_tolerance = is_longest ? 1 : between(0, 2),
        .within = is_longest ? ADJUDICATE_WITHIN_MEAN : between(0, ADJUDICATE_WITHIN_FIRST),
        .combine = between(ADJUDICATE_COMBINE_MEDIAN, ADJUDICATE_COMBINE_NEAREST_PAIR),
        .pass_percent = is_longest ? 100 : between(30, 80)};
    bool has_weights = between(0, 5) == 0;
    form.has_rubric_in_letter = is_longest || between(0, 3);
    pack->criteria_count = form.criterion_count =
        is_longest ? WF_EXAM_CRITERIA_MAX : between(1, WF_EXAM_CRITERIA_MAX);
    for (int32_t i = 0; i < form.criterion_count; i++) {
        struct wf_exam_criterion *criterion = &form.criteria[i];
        criterion->min = is_longest ? 990 : between(0, 1);
        criterion->max = criterion->min + between(1, WF_EXAM_LEVELS_MAX - 1);
        write_text(criterion->id, sizeof criterion->id, "id", i, false);
        write_text(criterion->title, sizeof criterion->title, "Title", i, is_longest);
        for (int32_t k = 0; k < WF_EXAM_LEVELS_MAX; k++)
            write_text(criterion->levels[k], sizeof criterion->levels[k], "Level", 100 * i + k,
                       is_longest);
        pack->criteria[i] = (struct adjudicate_criterion){.min = criterion->min,
                                                          .max = criterion->max,
                                                          .weight = has_weights ? between(1, 3) : 1,
                                                          .floor = -1};
        memcpy(pack->criteria[i].name, criterion->id, sizeof criterion->id);
        pack->total_max += pack->criteria[i].weight * criterion->max;
    }
    form.comment_count = is_longest ? WF_EXAM_COMMENTS_MAX : 0;
    for (int32_t i = 0; i < form.comment_count; i++) {
        write_text(form.comments[i].id, sizeof form.comments[i].id, "id", i, false);
        write_text(form.comments[i].text, sizeof form.comments[i].text, "Comment", i, true);
    }
}

/* With `are_halves`, the two readers are one point apart on every criterion. */
static struct adjudicate_result read_paper(bool are_halves)
{
    struct adjudicate_sheet sheets[3] = {{0}};
    struct adjudicate_result result;
    for (int32_t s = 0; s < 3; s++) {
        for (int32_t i = 0; i < form.criterion_count; i++)
            sheets[s].criteria[i] = are_halves
                                        ? form.criteria[i].min + s % 2
                                        : between(form.criteria[i].min, form.criteria[i].max);
        sheets[s].whole = sheets[s].detailed = true;
        sheets[s].total = adjudicate_total(pack, sheets[s].criteria);
    }
    adjudicate_combine(pack, sheets, &result);
    ck_assert(result.decided);
    return result;
}

static int32_t sheets_summed(void)
{
    return pack->within == ADJUDICATE_WITHIN_SUM ? 2 : 1;
}

/* Returns the effect that sends the letter. */
static const struct application_effect *deliver(const struct adjudicate_result *scored,
                                                uint32_t resolution)
{
    struct application_event event;
    struct application_paper_result *result = &event.is.paper_result;
    ck_assert(application_script_event(&script, "result", &event));
    result->resolution = resolution;
    result->passed = scored->passed;
    result->score_hundredths = (int32_t)scored->score;
    result->max = sheets_summed() * pack->total_max;
    result->criterion_count = form.criterion_count;
    for (int32_t i = 0; i < form.criterion_count; i++) {
        memcpy(result->criteria[i].id, form.criteria[i].id, sizeof form.criteria[i].id);
        result->criteria[i].hundredths = (int32_t)scored->criteria[i];
        result->criteria[i].max = sheets_summed() * form.criteria[i].max;
        result->criteria[i].floor = adjudicate_result_floor(pack, i);
    }
    result->comment_count = form.comment_count;
    for (int32_t i = 0; i < form.comment_count; i++)
        memcpy(result->comments[i].code, form.comments[i].id, sizeof form.comments[i].id);
    application_script_step(&script, &event);
    ck_assert_int_eq(script.verdict.step, WF_APPLIED);
    const struct application_effect *effect = script.effects.list;
    while (effect->kind != APPLICATION_MAIL || effect->mail.id != APPLICATION_MAIL_EXAM_FEEDBACK)
        ck_assert(++effect < script.effects.list + script.effects.count);
    return effect;
}

static bool quotes_rubric(const json_t *json)
{
    g_autofree char *text = json_dumps(json, 0);
    return strstr(text, "Level ") != NULL;
}

/* Takes the letter through the limits of the message and of the courier.  Free the result with g_free(). */
static char *body_of(const struct application_effect *effect, const char *language)
{
    static struct effect_event event;
    static struct effect queued;
    struct application_letter letter =
        application_letter(&script.policy, "MA-1", &script.state, effect, script.now);
    ck_assert_msg(!quotes_rubric(letter.arguments), "staff see previews of these arguments");
    application_letter_add_rubric(&script.policy, &script.state, effect, &letter);
    ck_assert(quotes_rubric(letter.arguments) == form.has_rubric_in_letter);

    Endorse__V1__MailRequested message = ENDORSE__V1__MAIL_REQUESTED__INIT;
    Endorse__V1__MailArgument rows[EFFECT_ARGUMENTS_MAX], *list[EFFECT_ARGUMENTS_MAX];
    struct wf_error error = {0};
    const char *name;
    json_t *value;
    ck_assert_uint_le(json_object_size(letter.arguments), EFFECT_ARGUMENTS_MAX);
    json_object_foreach(letter.arguments, name, value)
    {
        Endorse__V1__MailArgument *row = &rows[message.n_arguments];
        endorse__v1__mail_argument__init(row);
        row->name = name;
        row->value = json_string_value(value);
        list[message.n_arguments++] = row;
    }
    message.arguments = list;
    message.template_name = letter.template_name;
    message.to_person_id = letter.to;
    message.association = script.state.registration.association;
    message.language = language;
    ck_assert_uint_le(protobuf_c_message_get_packed_size(&message.base),
                      wf_message_row(WF_MESSAGE_MAIL_REQUESTED)->bytes_max);
    memset(&event, 0, sizeof event);
    ck_assert_msg(!effect_decode_requested(&courier, &message.base, &event, &error), "%s",
                  error.text);
    json_decref(letter.arguments);

    struct mail_look look;
    queued.mail = event.mail;
    mail_look_standard(&courier, &queued.mail, &look);
    struct mail_filled *filled = mail_letter_fill(
        &courier,
        &(struct mail_letter){
            .effect = &queued, .address = "", .name = "", .about_name = "", .look = &look});
    char *body = g_strdup(wf_buffer_string(&filled->body));
    mail_filled_free(filled);
    return body;
}

/* The number between the last space before `end` and `end`, in hundredths. */
static int32_t hundredths_before(const char *end)
{
    ck_assert_ptr_nonnull(end);
    while (end[-1] != ' ')
        end--;
    return (int32_t)(100 * g_ascii_strtod(end, NULL) + 0.5);
}

static void check_sentences(const char *body, const struct wf_exam_criterion *criterion,
                            int32_t score)
{
    int32_t step = 100 * sheets_summed();
    g_autoptr(GString) expected = g_string_new(NULL);
    g_string_printf(expected, "\n\n%s\n", criterion->title);
    for (int32_t level = criterion->min; level <= criterion->max; level++) {
        if (ABS(level * step - score) < step)
            g_string_append_printf(expected, "- %d: %s\n", level * sheets_summed(),
                                   criterion->levels[level - criterion->min]);
    }
    g_string_append_c(expected, '\n');
    ck_assert_msg(!strstr(body, expected->str) == !form.has_rubric_in_letter,
                  "%.1500s\nin\n%.2000s", expected->str, body);
}

/* Returns whether the lines add up. */
static bool check_letter(const struct application_effect *effect,
                         const struct adjudicate_result *stands, bool is_spanish)
{
    g_autofree char *body = body_of(effect, is_spanish ? "es" : "en");
    const char *of = is_spanish ? " de " : " of ";
    const char *part_two = strstr(body, is_spanish ? "Obtuvo" : "You scored");
    ck_assert_msg(part_two, "%.2000s", body);
    int32_t total = hundredths_before(strstr(part_two, of)), sum = 0;
    ck_assert_int_eq(total, stands->score);
    for (int32_t i = 0; i < form.criterion_count; i++) {
        const char *line = strstr(body, form.criteria[i].title);
        ck_assert_ptr_nonnull(line);
        int32_t score = hundredths_before(strstr(line, of));
        ck_assert_int_eq(score, stands->criteria[i]);
        check_sentences(body, &form.criteria[i], score);
        sum += score;
    }
    ck_assert_msg(!strstr(body, is_spanish ? "por separado" : "settled separately") ==
                      (sum == total),
                  "%.3000s", body);
    ck_assert(!strstr(body, is_spanish ? "se aplica al total" : "applies to your stated total") ==
              (sum == total));
    ck_assert(
        !strstr(body, is_spanish ? "Lo que dice la rúbrica" : "What the scoring rubric says") ==
        !form.has_rubric_in_letter);
    ck_assert_msg(
        !g_regex_match_simple("third|three|middle|median|committee|tercer|tres|comité", body, 0, 0),
        "%.3000s", body);
    return sum == total;
}

static void check_portal_gets_no_sentence(void)
{
    json_auto_t *told = application_exam_outcome(
        &exams, &script.state,
        &(struct application_effect){.outcome.id = INTAKE_OUTCOME_EXAM_RESULT});
    ck_assert_uint_eq(json_array_size(json_object_get(told, "criteria")),
                      (size_t)form.criterion_count);
    ck_assert(!quotes_rubric(told));
}

static void begin(guint32 seed, bool is_longest)
{
    g_rand_set_seed(dice, seed);
    invent_exam(is_longest);
    application_script_reset(&script);
    application_script_play(&script, "in exam-eligible; sit; part; essay ex1 2 known ours");
    ck_assert_int_eq(script.verdict.step, WF_APPLIED);
}

START_TEST(the_lines_add_up_or_the_letter_says_why_not)
{
    int adding_up = 0, appeals = 0;
    for (guint32 seed = 0; seed < SEEDS; seed++) {
        begin(seed, false);
        struct adjudicate_result first = read_paper(false), second = read_paper(false);
        adding_up += check_letter(deliver(&first, 1), &first, seed % 2);
        check_portal_gets_no_sentence();
        if (first.passed)
            continue;
        appeals++;
        application_script_play(&script, "appeal");
        (void)check_letter(deliver(&second, 2),
                           !second.passed && second.score < first.score ? &first : &second,
                           seed % 2);
    }
    ck_assert(adding_up > SEEDS / 10 && adding_up < SEEDS - SEEDS / 10 && appeals > SEEDS / 10);
}
END_TEST

START_LOOP_TEST(the_longest_rubric_arrives_whole, 0, 2)
{
    begin(0, true);
    struct adjudicate_result halves = read_paper(true);
    ck_assert_int_eq(halves.criteria[0] % 100, 50);
    (void)check_letter(deliver(&halves, 1), &halves, _i);
}
END_TEST

START_TEST(the_longest_letter_has_room_for_its_missed_minimums)
{
    begin(0, true);
    for (int32_t i = 0; i < pack->criteria_count; i++)
        pack->criteria[i].floor = pack->criteria[i].max;
    struct adjudicate_result halves = read_paper(true);
    g_autofree char *body = body_of(deliver(&halves, 1), "es");
    ck_assert(strstr(body, "Obtuvo") && strstr(body, "un puntaje de al menos"));
}
END_TEST

START_TEST(a_sentence_with_hidden_characters_does_not_stop_the_letter)
{
    begin(0, true);
    struct adjudicate_result halves = read_paper(true);
    strcpy(form.criteria[0].levels[0], "One\ntwo\x7fthree.");
    g_autofree char *body = body_of(deliver(&halves, 1), "en");
    ck_assert_ptr_nonnull(strstr(body, ": One two three.\n"));
}
END_TEST

START_TEST(a_scale_that_was_edited_since_gets_no_sentence)
{
    begin(0, true);
    struct adjudicate_result halves = read_paper(true);
    const struct application_effect *effect = deliver(&halves, 1);
    form.criteria[0].max++;
    form.criteria[1].min++;
    g_autofree char *body = body_of(effect, "en");
    ck_assert(!strstr(body, "Level 0.") && !strstr(body, "Level 100.") &&
              strstr(body, "Level 200."));
}
END_TEST

static void setup(void)
{
    struct wf_error error = {0};
    dice = g_rand_new();
    application_script_open(&script);
    script.policy.materials = &exams;
    script.policy.packs = &packs;
    courier.policies = script.book;
    WF_ASSERT(!wf_materials_read(
        &ethics, (struct wf_material_folders){.ethics = WF_SOURCE_DIR "/deploy/ethics"}, &error));
    WF_ASSERT(!mail_templates_load(&courier.templates, WF_SOURCE_DIR "/deploy/mail", &error));
}

static void teardown(void)
{
    mail_templates_free(&courier.templates);
    application_script_close(&script);
    g_rand_free(dice);
}

TEST_MAIN("exam letter", .before_all = setup, .after_all = teardown, .timeout = 60);
