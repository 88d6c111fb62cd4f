/* links: wf_outline wf_import */
/* Seeded outlines of every kind.  One without problems is accepted by its reader, and each of its lines is either
 * published word for word or reported as unused. */
#include "check_main.h"

#include "../fuzz/fuzz_outline.h"

enum { SEEDS = 250 };

static GRand *dice;
static GPtrArray *phrases; /* of this outline */

#define PICK(array) (array)[g_rand_int_range(dice, 0, G_N_ELEMENTS(array))]

static bool one_in(int count)
{
    return g_rand_int_range(dice, 0, count) == 0;
}

/* Mostly a few, and sometimes about as many as a limit allows. */
static int how_many(int limit)
{
    return one_in(15) ? limit + g_rand_int_range(dice, -1, 2) : g_rand_int_range(dice, 1, 4);
}

static const char *new_phrase(void)
{
    static const char *const pieces[] = {"\"",    "'",  "\\", "\\n", "\\x41", "${NAME}", "${",
                                         "$",     "#",  "//", "/*",  "*/",    "{",       "}",
                                         "{{a}}", "%s", "=",  "ñ",   "’",     "😀",       " word"};
    static const size_t limits[] = {100,  120,  160,  200,   319,   400,  600,
                                    1000, 1200, 4000, 10000, 32768, 50000};
    GString *text = g_string_new(NULL);
    g_string_printf(text, "Phrase%uq", phrases->len);
    for (int i = 0; i < 4; i++)
        g_string_append(text, PICK(pieces));
    for (size_t length = one_in(40) ? PICK(limits) + one_in(2) : 0; text->len < length;)
        g_string_append_c(text, 'z');
    g_ptr_array_add(phrases, g_string_free(text, FALSE));
    return phrases->pdata[phrases->len - 1];
}

/* Each "@" becomes a new phrase. */
static void put(json_t *typed, const char *field, const char *pattern)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (; *pattern; pattern++)
        g_string_append(text, *pattern == '@' ? new_phrase() : (char[]){*pattern, 0});
    wf_put_text(typed, field, text->str);
}

static json_t *new_fields(enum wf_material_kind kind)
{
    static const char *const items[] = {"- @\n", "•\t@\r\n", "a) @\n", "  2.\t@\x01\n"};
    static const char *const odd[] = {"@\n",
                                      "\n",
                                      "# @\n",
                                      "Title: @\n",
                                      "1.1 @\n",
                                      "| @\n",
                                      "@ | @\n",
                                      "Questions:\n",
                                      "Sheet: IFS\n",
                                      "____\n",
                                      "#\n",
                                      "-\n",
                                      "Item | IFA | ECFS\n@ | x | x\n@ | | x\n"};
    g_autoptr(GString) box = g_string_new(one_in(2) ? "@\n" : "");
    json_t *typed = fuzz_fields();
    for (int headings = how_many(kind == WF_MATERIAL_EXAM ? 6 : 12); headings > 0; headings--) {
        g_string_append(box, "# @\n@\n");
        for (int count = how_many(kind == WF_MATERIAL_RATING ? 80 : 128); count > 0; count--)
            g_string_append(box, one_in(8) ? PICK(odd) : PICK(items));
    }
    put(typed, "title", "@");
    put(typed, "outline", box->str);
    if (kind == WF_MATERIAL_RATING)
        put(typed, "scale", "1 = @\n2 = @");
    if (kind == WF_MATERIAL_EXAM) {
        g_string_assign(box, "Criterion | Look for | 1 | 2 | Comment\n");
        for (int count = how_many(6); count > 0; count--)
            g_string_append(box, one_in(12) ? PICK(odd) : "@ | @ | @ | @ | @\n");
        put(typed, "rubric", box->str);
    } else if (one_in(3)) {
        put(typed, "spanish", box->str);
        put(typed, "spanishTitle", kind == WF_MATERIAL_COMPETENCIES ? "" : "@");
        put(typed, "spanishScale", kind == WF_MATERIAL_RATING ? "@\n@" : "");
    }
    return typed;
}

/* All that was published, and each line that was reported. */
static GString *accounted_for(const struct wf_material *material, const json_t *typed,
                              const json_t *result)
{
    GString *all = g_string_new(NULL);
    json_auto_t *fields = wf_outline_of(material);
    const char *name;
    json_t *value;
    json_object_foreach(fields, name, value) g_string_append(all, json_string_value(value));
    FOR_EACH_IN (finding, json_object_get(result, "unused")) {
        g_auto(GStrv) lines = g_strsplit(wf_text_in(typed, wf_text_in(finding, "field")), "\n", -1);
        g_string_append(all, lines[wf_number_in(finding, "line") - 1]);
    }
    return all;
}

START_LOOP_TEST(nothing_is_refused_later_or_lost, WF_MATERIAL_AGREEMENT, WF_MATERIAL_KINDS)
{
    enum wf_material_kind kind = (enum wf_material_kind)_i;
    int accepted = 0;
    for (guint32 seed = 0; seed < SEEDS; seed++) {
        dice = g_rand_new_with_seed(seed);
        phrases = g_ptr_array_new_with_free_func(g_free);
        json_auto_t *typed = new_fields(kind);
        wf_outline_prepare(kind, typed);
        json_auto_t *result = wf_outline_convert(kind, typed);
        struct wf_material *material = fuzz_material(kind, typed, result);
        g_autoptr(GString) all = material ? accounted_for(material, typed, result) : NULL;
        for (guint i = 0; all && i < phrases->len; i++)
            ck_assert_msg(strstr(all->str, phrases->pdata[i]), "seed %u lost %.40s of\n%.2000s",
                          seed, (char *)phrases->pdata[i], wf_text_in(typed, "outline"));
        accepted += material != NULL;
        wf_material_free(material);
        g_ptr_array_unref(phrases);
        g_rand_free(dice);
    }
    ck_assert_int_gt(accepted, SEEDS / 4);
    ck_assert_int_lt(accepted, SEEDS);
}
END_TEST

TEST_MAIN("outline", .timeout = 120);
